// Byte helpers that all capture layers share.

import { getInt32 } from "../protocol/frame/frame_size.ts";
import { type ByteSource, readChunks } from "../protocol/records/byte_source.ts";

export { getInt32 };

/** Like {@linkcode getInt32}, for a uint32. */
export function getUint32(bytes: Uint8Array, at: number): number {
  return getInt32(bytes, at) >>> 0;
}

/** Like {@linkcode getInt32}, for a uint16. */
export function getUint16(bytes: Uint8Array, at: number): number {
  return bytes[at]! << 8 | bytes[at + 1]!;
}

/** Copies bytes that are a view of a much larger buffer, so that they do not keep it alive. */
export function detachBytes(bytes: Uint8Array): Uint8Array {
  return bytes.buffer.byteLength <= 2 * bytes.length ? bytes : new Uint8Array(bytes);
}

/** Like `readChunks`, for a source that never reuses a chunk. The chunks need not be copied. */
export function borrowChunks(source: ByteSource): AsyncIterable<Uint8Array> {
  return Symbol.asyncIterator in source ? source : readChunks(source);
}
