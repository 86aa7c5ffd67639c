// Standard base64 with padding (RFC 4648, section 4). `atob` and `btoa` are not used because they
// work on strings, and `atob` accepts white space and missing padding.

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
const PADDING = 61; // "="

const CHAR_CODES = /* @__PURE__ */ Uint8Array.from(ALPHABET, (char) => char.charCodeAt(0));
const VALUES = /* @__PURE__ */ Int8Array.from(
  { length: 128 },
  (_, code) => CHAR_CODES.indexOf(code),
);
const ascii = /* @__PURE__ */ new TextDecoder();

/** Encodes bytes as padded base64 without line breaks. */
export function formatBase64(bytes: Uint8Array): string {
  const { length } = bytes;
  const out = new Uint8Array(Math.ceil(length / 3) * 4);
  for (let i = 0, p = 0; i < length; i += 3) {
    const bits = bytes[i]! << 16 | (bytes[i + 1] ?? 0) << 8 | (bytes[i + 2] ?? 0);
    out[p++] = CHAR_CODES[bits >> 18]!;
    out[p++] = CHAR_CODES[(bits >> 12) & 63]!;
    out[p++] = i + 1 < length ? CHAR_CODES[(bits >> 6) & 63]! : PADDING;
    out[p++] = i + 2 < length ? CHAR_CODES[bits & 63]! : PADDING;
  }
  return ascii.decode(out);
}

/**
 * Decodes padded base64, or returns `undefined` if `text` is anything else. Unused bits in the last
 * character are ignored.
 */
export function parseBase64(text: string): ReturnType<Uint8Array["slice"]> | undefined {
  if (text.length % 4 !== 0) return undefined;
  const end = text.length - (text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0);
  const valueAt = (i: number) => i < end ? VALUES[text.charCodeAt(i)] ?? -1 : 0;
  const out = new Uint8Array(Math.floor(end * 3 / 4));
  for (let i = 0, p = 0; i < end; i += 4) {
    const bits = valueAt(i) << 18 | valueAt(i + 1) << 12 | valueAt(i + 2) << 6 | valueAt(i + 3);
    if (bits < 0) return undefined;
    // In a padded group, the stores past the end of `out` have no effect.
    out[p++] = bits >> 16;
    out[p++] = bits >> 8;
    out[p++] = bits;
  }
  return out;
}
