// The gzip codec for record batches. Like Kafka, it reads concatenated members and ignores any
// bytes after the last one.

import { ChunkQueue } from "../chunk_queue.ts";
import { concatBytes } from "../concat_bytes.ts";
import { crc32 } from "../crc32.ts";
import { GzipReader, HEADER_SIZE, TRAILER_SIZE } from "./gzip_reader.ts";
import { OutputBuffer, readUintLE, writeUint32LE } from "./output.ts";

const SUBJECT = "gzip block";
const MAX_STORED_BLOCK = 65_535;

/**
 * Decompresses a gzip block. It does not use `DecompressionStream`, which is barely faster and
 * treats further members and trailing bytes differently in each runtime.
 *
 * @throws {DecodeError} `corrupt`, or `limit` if the output exceeds `maxBytes` (default 64 MiB).
 */
export function decompressGzip(
  block: Uint8Array,
  { maxBytes }: { readonly maxBytes?: number } = {},
): Uint8Array {
  const input = new ChunkQueue();
  const out = new OutputBuffer(SUBJECT, maxBytes, estimateGzipSize(block));
  const reader = new GzipReader(input, out);
  input.push(block);
  reader.endInput();
  // All input is available and the output can grow, so every pause is an error.
  const status = reader.read().next().value;
  const offset = Math.min(input.offset, block.length);
  if (status === "truncated") throw out.corrupt(offset, "the compressed data is truncated");
  if (status === "corrupt") throw out.corrupt(offset, "invalid DEFLATE data");
  if (status === "bad-checksum") {
    throw out.corrupt(
      offset - TRAILER_SIZE,
      "the CRC-32 or size in the trailer does not match the data",
    );
  }
  if (reader.members === 0) throw out.corrupt(0, "invalid gzip header");
  return out.finish();
}

/** Returns the size in the last trailer, but does not trust it beyond a ratio of 32. */
export function estimateGzipSize(block: Uint8Array): number {
  return Math.min(readUintLE(block, block.length - 4, 4), 32 * block.length);
}

/** Compresses with the runtime's `CompressionStream`, or stores the data if there is none. */
export async function compressGzip(bytes: Uint8Array): Promise<Uint8Array> {
  if (typeof CompressionStream === "undefined") return storeGzip(bytes);
  const { readable, writable } = new CompressionStream("gzip");
  const writer = writable.getWriter();
  // The write settles only as its output is read. If it fails, so does the read.
  writer.write(bytes as Uint8Array<ArrayBuffer>).then(() => writer.close()).catch(() => {});
  const reader = readable.getReader();
  const chunks: Uint8Array[] = [];
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    chunks.push(next.value);
  }
  return concatBytes(chunks);
}

/** Wraps data in a valid gzip member without compressing it. */
export function storeGzip(bytes: Uint8Array): Uint8Array {
  const blocks = Math.ceil(bytes.length / MAX_STORED_BLOCK) || 1;
  const block = new Uint8Array(HEADER_SIZE + 5 * blocks + bytes.length + TRAILER_SIZE);
  block.set([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 255]);
  let at = HEADER_SIZE;
  for (let i = 1, start = 0; i <= blocks; i++, start += MAX_STORED_BLOCK) {
    const part = bytes.subarray(start, start + MAX_STORED_BLOCK);
    const n = part.length;
    block.set([i === blocks ? 1 : 0, n & 255, n >> 8, ~n & 255, ~n >> 8 & 255], at);
    block.set(part, at + 5);
    at += 5 + n;
  }
  writeUint32LE(block, at, crc32(bytes));
  writeUint32LE(block, at + 4, bytes.length);
  return block;
}
