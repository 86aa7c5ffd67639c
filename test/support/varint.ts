// Unsigned varints, implemented independently of the library so that tests can check it.

/** Encodes an unsigned varint in its shortest form. */
export function varint(n: number): number[] {
  const bytes: number[] = [];
  for (; n > 127; n = Math.floor(n / 128)) bytes.push(n % 128 + 128);
  return [...bytes, n];
}

/** Decodes the unsigned varint at `offset`, and returns its value and the offset after it. */
export function varintAt(bytes: Uint8Array, offset: number): { value: number; end: number } {
  let value = 0;
  for (let i = 0;; i++) {
    const byte = bytes[offset + i] ?? 0;
    value += (byte & 127) * 2 ** (7 * i);
    if (byte < 128 || i === 4) return { value, end: offset + i + 1 };
  }
}
