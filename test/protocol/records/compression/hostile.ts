// Helpers that corrupt compressed blocks and classify the result of decompressing them.

import { DecodeError } from "../../../../codec/protocol/wire/mod.ts";

export type Decompressor = (block: Uint8Array) => Uint8Array | Promise<Uint8Array>;

/** Returns the output as text, or `<reason>` for a `DecodeError`. */
export async function outcome(open: Decompressor, block: Uint8Array): Promise<string> {
  try {
    return latin1(await open(block));
  } catch (error) {
    return error instanceof DecodeError ? `<${error.reason}>` : `untyped ${error}`;
  }
}

/** Decodes one character per byte. */
export function latin1(bytes: Uint8Array): string {
  let text = "";
  for (let i = 0; i < bytes.length; i += 8_192) {
    text += String.fromCharCode(...bytes.subarray(i, i + 8_192));
  }
  return text;
}

/** Returns the truncations that are neither rejected as corrupt nor accepted by `isAllowed`. */
export async function findUnrejectedTruncations(
  open: Decompressor,
  block: Uint8Array,
  isAllowed: (length: number) => boolean = () => false,
): Promise<string[]> {
  const bad: string[] = [];
  for (let n = 0; n < block.length; n++) {
    const result = await outcome(open, block.slice(0, n));
    if (result !== "<corrupt>" && !isAllowed(n)) bad.push(`${n} bytes: ${result.slice(0, 80)}`);
  }
  return bad;
}

/** Returns the single-bit errors that cause an untyped error. */
export async function findMishandledBitFlips(
  open: Decompressor,
  block: Uint8Array,
): Promise<string[]> {
  const bad: string[] = [];
  for (let bit = 0; bit < 8 * block.length; bit++) {
    const flipped = block.slice();
    flipped[bit >> 3]! ^= 1 << (bit & 7);
    const result = await outcome(open, flipped);
    if (result.startsWith("untyped")) bad.push(`bit ${bit}: ${result}`);
  }
  return bad;
}

/** Repeats `part` `n` times. */
export function repeated(part: Uint8Array, n: number): Uint8Array {
  const bytes = new Uint8Array(n * part.length);
  bytes.set(part);
  for (let k = part.length; k < bytes.length; k *= 2) bytes.copyWithin(k, 0, k);
  return bytes;
}

/** Returns inputs of varying compressibility, with sizes around the chunk and block boundaries. */
export function samples(bytes: (n: number) => Uint8Array): Uint8Array[] {
  const lengths = [0, 1, 3, 4, 11, 12, 13, 60, 61, 64, 65, 255, 256, 257, 1_000];
  const long = [32_767, 32_768, 32_769, 65_535, 65_536, 65_537, 200_000];
  return [...lengths, ...long].flatMap((n) => [bytes(n), new Uint8Array(n), rows(n), mixed(n)]);

  function mixed(n: number): Uint8Array {
    const half = rows(n);
    half.set(bytes(n >> 1));
    return half;
  }
}

/** Returns `n` bytes of JSON that compresses like typical records. */
export function rows(n: number): Uint8Array {
  let text = "";
  for (let i = 0; text.length < n; i++) text += `{"id":${i},"key":"user-${(i * 7_919) % 1_009}"}`;
  return new TextEncoder().encode(text.slice(0, n));
}
