// Kafka's text form of a uuid: the 16 bytes as base64url without padding, 22 characters.

const DIGITS = /* @__PURE__ */ new TextEncoder().encode(
  "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_",
);
const VALUES = /* @__PURE__ */ valuesOfDigits();

/** The uuid whose 16 bytes are zero: "no uuid" in most fields. */
export const ZERO_UUID = "AAAAAAAAAAAAAAAAAAAAAA";

/** The text of the 16 bytes at `p`. One call builds one flat string; joining pieces keeps five times the memory. */
export function uuidText(b: Uint8Array, p: number): string {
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
export function putUuidText(text: string, b: Uint8Array, p: number): boolean {
  if (text.length !== 22) return false;
  let or = 0; // negative once a character is no digit
  let bits = 0;
  for (let i = 0; i < 22; i++) {
    const digit = VALUES[text.charCodeAt(i)] ?? -1;
    or |= digit;
    bits = bits << 6 | digit;
    if (i & 3) b[p++] = bits >> 6 - 2 * (i & 3); // of four digits, all but the first complete a byte
  }
  return or >= 0 && (bits & 15) === 0;
}

function valuesOfDigits(): Int32Array {
  const all = new Int32Array(128).fill(-1);
  for (let i = 0; i < 64; i++) all[DIGITS[i]!] = i;
  return all;
}
