// UUIDs are strings in the form of Kafka's `Uuid.toString()`: 22 characters of unpadded base64url.
// These fixed-length versions of base64 avoid allocation, since large responses hold many UUIDs.

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const DIGITS = /* @__PURE__ */ Uint8Array.from(ALPHABET, (char) => char.charCodeAt(0));
const VALUES = /* @__PURE__ */ Int32Array.from({ length: 128 }, (_, code) => DIGITS.indexOf(code));

/** The all-zero UUID, Kafka's `Uuid.ZERO_UUID`. In most fields it means that there is no ID. */
export const ZERO_UUID = "AAAAAAAAAAAAAAAAAAAAAA";

/**
 * Formats the 16 bytes at offset `p`. A single `fromCharCode` call creates a flat string, whereas
 * concatenation would retain five times as much memory.
 */
export function formatUuid(b: Uint8Array, p: number): string {
  const d = DIGITS;
  let w: number; // Three bytes, which become four characters.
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

/** Writes the 16 bytes of `text` at offset `p`. Returns `false` if `text` is not a valid UUID. */
export function parseUuidInto(text: string, b: Uint8Array, p: number): boolean {
  if (text.length !== 22) return false;
  let allBits = 0; // Becomes negative if a character is invalid.
  for (let i = 0; i < 20; i += 4) {
    const w = decodePair(text, i) << 12 | decodePair(text, i + 2);
    allBits |= w;
    b[p++] = w >> 16;
    b[p++] = w >> 8;
    b[p++] = w;
  }
  const last = decodePair(text, 20);
  b[p] = last >> 4;
  return (allBits | last) >= 0 && (last & 15) === 0;
}

/** Returns the 12 bits of the characters at `i` and `i + 1`, or a negative number if invalid. */
function decodePair(text: string, i: number): number {
  return (VALUES[text.charCodeAt(i)] ?? -1) << 6 | (VALUES[text.charCodeAt(i + 1)] ?? -1);
}
