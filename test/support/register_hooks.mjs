// Pass this file to `node --import` to install the hooks in module_hooks.mjs.

import { register } from "node:module";

register("./module_hooks.mjs", import.meta.url);
