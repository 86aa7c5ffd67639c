// The UTF-8 decoder of Node, Deno and Bun. It reads a range in place, where `TextDecoder` needs a view
// of it and checks its options on each call. For a short string, that takes up to twice as long on
// Node, and six times as long on Deno.

/** Decodes a range of `this`, keeps U+FEFF and replaces invalid bytes with U+FFFD. */
export type DecodeRange = (
  this: Uint8Array,
  start: number,
  end: number,
) => string;

interface Runtime {
  readonly Buffer?: { readonly prototype: { readonly utf8Slice?: DecodeRange } };
  readonly process?: { readonly getBuiltinModule?: unknown };
}

/**
 * Returns `Buffer`'s `utf8Slice`, which accepts any `Uint8Array`, or `null`. `toString` calls it after
 * checking its arguments, which costs a message of long strings 5 % more time.
 */
export function findRangeDecoder(): DecodeRange | null {
  // Looking up `node:buffer` instead would take 2 ms more on Node, and 25 ms more on Deno.
  const { Buffer, process } = globalThis as Runtime;
  // A bundler's polyfill is slower than `TextDecoder`.
  return process?.getBuiltinModule ? Buffer?.prototype.utf8Slice ?? null : null;
}
