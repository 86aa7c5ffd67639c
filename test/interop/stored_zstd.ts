const MAX_BLOCK_SIZE = 131_072;

/** Wraps bytes in a zstd frame of uncompressed blocks (RFC 8878, section 3.1.1). */
export function storedZstd(bytes: Uint8Array): Uint8Array {
  const size = new Uint8Array(new Uint32Array([bytes.length]).buffer);
  const parts: number[] = [0x28, 0xb5, 0x2f, 0xfd, 0xa0, ...size];
  for (let at = 0; at === 0 || at < bytes.length; at += MAX_BLOCK_SIZE) {
    const block = bytes.subarray(at, at + MAX_BLOCK_SIZE);
    const header = block.length << 3 | (at + MAX_BLOCK_SIZE >= bytes.length ? 1 : 0);
    parts.push(header & 255, header >> 8 & 255, header >> 16);
    for (const byte of block) parts.push(byte);
  }
  return Uint8Array.from(parts);
}
