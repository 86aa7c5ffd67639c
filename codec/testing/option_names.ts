// Test runners seldom check types. With `sals` in place of `sasl`, a test would pass against a broker that asks
// for no password.

/** Every name of some options: the compiler sees that none is missing. */
export type Names<Options> = { readonly [name in keyof Required<Options>]: true };

/** @throws {TypeError} If an option for making `what` has none of these names. */
export function checkNames(what: string, options: object, ...names: object[]): void {
  const stray = Object.keys(options).find((name) =>
    !names.some((some) => Object.hasOwn(some, name))
  );
  if (stray === undefined) return;
  throw new TypeError(`Cannot make ${what}: expected the name of an option, found ${stray}`);
}

/** The options of these names, to be handed on. */
export function only<Options extends object>(
  names: Names<Options>,
  options: NoInfer<Options>,
): Options {
  return Object.fromEntries(
    Object.entries(options).filter(([name]) => Object.hasOwn(names, name)),
  ) as Options;
}
