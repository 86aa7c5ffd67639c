// Strings from bytes. The caller has checked that the bytes are there.

import type { Reader } from "./reader.ts";

const codes: number[][] = []; // a kept array for each length
const utf8 = /* @__PURE__ */ decoder(true);
const slab = /* @__PURE__ */ new Int32Array(65_536); // 16 words for each slot
const names = /* @__PURE__ */ new Array<string | undefined>(4_096);

/** How the `n` bytes at `p` become a string. `undefined`: they are not UTF-8. */
export type TextOf = (r: Reader, p: number, n: number) => string | undefined;

/** Short ASCII becomes one flat string, which is what V8 keeps smallest; the rest is decoded strictly. */
export function text(r: Reader, p: number, n: number): string | undefined {
  if (n <= 64) { // beyond that, the platform's decoder wins
    const run = codes[n] ??= [];
    let or = 0;
    for (let i = 0; i < n; i++) or |= run[i] = r.bytes[p + i]!;
    if (or < 128) return String.fromCharCode.apply(null, run);
  }
  try {
    return utf8.decode(r.bytes.slice(p, p + n)); // a copy: views of shared memory are refused
  } catch {
    return undefined;
  }
}

/** A decoder that keeps U+FEFF and either refuses or replaces what is not UTF-8. */
export function decoder(fatal: boolean): InstanceType<typeof TextDecoder> {
  return new TextDecoder("utf-8", { fatal, ignoreBOM: true });
}

/**
 * For names that repeat: equal bytes give the string that is already there, nothing is decoded.
 *
 * Each of 4,096 slots has the bytes that it saw last, compared four at a time; the last word overlaps the one before
 * it. Their string is kept on its second sight, so that names which never repeat are not promoted to old space, and
 * only if it is ASCII, so that its length is that of the bytes. Never for secret fields: what is kept outlives the
 * message.
 */
export function decodeCachedText(r: Reader, p: number, n: number): string | undefined {
  if (n < 4 || n > 64) return text(r, p, n);
  let hash = n;
  for (let i = 0; i < n; i += 4) {
    hash = Math.imul(hash ^ r.view.getInt32(p + Math.min(i, n - 4)), -1640531535);
  }
  const slot = hash >>> 20;
  let changed = 0;
  for (let i = 0, at = slot * 16; i < n; i += 4, at++) {
    changed |= slab[at]! ^ (slab[at] = r.view.getInt32(p + Math.min(i, n - 4)));
  }
  if (changed === 0 && names[slot]?.length === n) return names[slot];
  const fresh = text(r, p, n);
  names[slot] = changed === 0 && fresh?.length === n ? fresh : undefined;
  return fresh;
}
