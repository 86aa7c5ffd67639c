import { tryBuiltin } from "./builtins.ts";

/** Returns a controller whose signal can have any number of listeners without a warning from Node. */
export function createSharedController(): AbortController {
  type Module = { setMaxListeners(count: number, target: AbortSignal): void };
  const controller = new AbortController();
  // Node rejects the signals of a test environment such as jsdom, and does not count theirs.
  tryBuiltin(
    "node:events",
    (events: Module) => events.setMaxListeners(Infinity, controller.signal),
  );
  return controller;
}
