// Kafka's text form of a uuid: the 16 bytes as base64url without padding, 22 characters.

// The codes of A to Z, a to z, 0 to 9, "-" and "_". Computed, since gzip cannot shorten an alphabet.
const DIGITS = /* @__PURE__ */ new Uint8Array(64).map((_, i) =>
  i + (i < 26 ? 65 : i < 52 ? 71 : i < 62 ? -4 : i < 63 ? -17 : 32)
);
const VALUES = /* @__PURE__ */ valuesOfDigits();

/** The uuid whose 16 bytes are zero: "no uuid" in most fields. */
export const ZERO_UUID = "AAAAAAAAAAAAAAAAAAAAAA";

/** The text of the 16 bytes at `p`. One call builds one flat string; joining pieces keeps five times the memory. */
export function formatUuid(b: Uint8Array, p: number): string {
  const d = DIGITS;
  let w: number; // three bytes, which are four digits
  // deno-fmt-ignore
  return String.fromCharCode(
    d[(w = b[p++]! << 16 | b[p++]! << 8 | b[p++]!) >> 18]!, d[w >> 12 & 63]!, d[w >> 6 & 63]!, d[w & 63]!,
    d[(w = b[p++]! << 16 | b[p++]! << 8 | b[p++]!) >> 18]!, d[w >> 12 & 63]!, d[w >> 6 & 63]!, d[w & 63]!,
    d[(w = b[p++]! << 16 | b[p++]! << 8 | b[p++]!) >> 18]!, d[w >> 12 & 63]!, d[w >> 6 & 63]!, d[w & 63]!,
    d[(w = b[p++]! << 16 | b[p++]! << 8 | b[p++]!) >> 18]!, d[w >> 12 & 63]!, d[w >> 6 & 63]!, d[w & 63]!,
    d[(w = b[p++]! << 16 | b[p++]! << 8 | b[p++]!) >> 18]!, d[w >> 12 & 63]!, d[w >> 6 & 63]!, d[w & 63]!,
    d[b[p]! >> 2]!, d[b[p]! << 4 & 63]!,
  );
}

/** Writes the 16 bytes of `text` at `p`; false if it is not the text of a uuid. */
export function parseUuidInto(text: string, b: Uint8Array, p: number): boolean {
  if (text.length !== 22) return false;
  let or = 0; // negative once a character is no digit
  for (let i = 0; i < 20; i += 4) {
    const w = twoDigits(text, i) << 12 | twoDigits(text, i + 2);
    or |= w;
    b[p++] = w >> 16;
    b[p++] = w >> 8;
    b[p++] = w;
  }
  const last = twoDigits(text, 20);
  b[p] = last >> 4;
  return (or | last) >= 0 && (last & 15) === 0;
}

/** The 12 bits of the digits at `i` and behind it; negative if one of them is none. */
function twoDigits(text: string, i: number): number {
  return (VALUES[text.charCodeAt(i)] ?? -1) << 6 | (VALUES[text.charCodeAt(i + 1)] ?? -1);
}

function valuesOfDigits(): Int32Array {
  const all = new Int32Array(128).fill(-1);
  for (let i = 0; i < 64; i++) all[DIGITS[i]!] = i;
  return all;
}
