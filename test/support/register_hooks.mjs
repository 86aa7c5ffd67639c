// For `node --import`.

import { register } from "node:module";

register("./module_hooks.mjs", import.meta.url);
