import { findBuiltin } from "./builtins.ts";

/** Returns a controller whose signal can have any number of listeners without a warning from Node. */
export function createSharedController(): AbortController {
  type Module = { setMaxListeners?(count: number, target: AbortSignal): void };
  const controller = new AbortController();
  try {
    findBuiltin<Module>("node:events")?.setMaxListeners?.(Infinity, controller.signal);
  } catch {
    // Node rejects the signals of a test environment such as jsdom, and does not count theirs.
  }
  return controller;
}
