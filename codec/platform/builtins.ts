// The library imports no `node:` module, because a bundler for browsers would have to resolve it.
// It asks the runtime instead, when it first needs one. Each caller declares the few members that it
// uses, so that the library compiles without `@types/node`.

interface Runtime {
  readonly process?: { getBuiltinModule?(name: string): unknown };
}

/**
 * Returns a built-in module such as `node:net`, or `undefined` if the runtime lacks it. Node has
 * the lookup from 20.16 and 22.3, as do Deno, Bun and Workers with `nodejs_compat`.
 */
export function findBuiltin<Module>(name: string): Module | undefined {
  return (globalThis as Runtime).process?.getBuiltinModule?.(name) as Module | undefined;
}
