// Pass this file to `node --import` to install the hooks in module_hooks.mjs.

import module from "node:module";

// `register` runs the hooks in another thread, which doubles the time to import the library. But
// Node 20 has no `registerHooks`.
if (module.registerHooks) module.registerHooks(await import("./module_hooks.mjs"));
else module.register("./module_hooks.mjs", import.meta.url);
