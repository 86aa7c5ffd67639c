// The gzip codec for record batches. Like Kafka, it reads concatenated members and ignores any
// bytes after the last one.

import { ChunkQueue } from "../chunk_queue.ts";
import { crc32 } from "../crc32.ts";
import {
  FHCRC,
  GzipReader,
  hasGzipMagic,
  HEADER_SIZE,
  matchesTrailer,
  TRAILER_SIZE,
} from "./gzip_reader.ts";
import { OutputBuffer, readUintLE, writeUint32LE } from "./output.ts";

const SUBJECT = "gzip block";
const MAX_STORED_BLOCK = 65_535;
/** Starting a native stream takes 0.1 to 0.3 ms, so it only pays off for large blocks. */
const MIN_NATIVE_SIZE = 65_536;
const MAX_WRITE_SIZE = 32_768;
const MIN_WRITE_SIZE = 1_024;
/** The highest ratio that DEFLATE can reach: 258 bytes from two bits. */
const MAX_RATIO = 1_032;

/**
 * Decompresses a gzip block.
 *
 * Large blocks use the runtime's `DecompressionStream`. Runtimes disagree about further members and
 * trailing bytes, so its output is accepted only if it matches the block's trailer. In every other
 * case, {@linkcode inflateGzip} decides.
 *
 * @throws {DecodeError} `corrupt`, or `limit` if the output exceeds `maxBytes` (default 64 MiB).
 */
export function decompressGzip(
  block: Uint8Array,
  { maxBytes }: { readonly maxBytes?: number } = {},
): Uint8Array | Promise<Uint8Array> {
  return canUseNativeStream(block)
    ? decompressNatively(block, maxBytes)
    : inflateGzip(block, maxBytes);
}

/** Like {@linkcode decompressGzip}, but synchronous and in plain JavaScript. */
export function inflateGzip(block: Uint8Array, maxBytes?: number): Uint8Array {
  const input = new ChunkQueue();
  const out = createOutput(block, maxBytes);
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

function createOutput(block: Uint8Array, maxBytes: number | undefined): OutputBuffer {
  return new OutputBuffer(SUBJECT, maxBytes, estimateGzipSize(block));
}

/** The native output can be verified only for a single member without a header checksum. */
function canUseNativeStream(block: Uint8Array): boolean {
  if (block.length < MIN_NATIVE_SIZE || typeof DecompressionStream === "undefined") return false;
  if (!hasGzipMagic(block, 0) || block[3]! & FHCRC) return false;
  for (let i = block.indexOf(0x1f, HEADER_SIZE); i >= 0; i = block.indexOf(0x1f, i + 1)) {
    if (hasGzipMagic(block, i)) return false;
  }
  return true;
}

async function decompressNatively(block: Uint8Array, maxBytes?: number): Promise<Uint8Array> {
  const out = createOutput(block, maxBytes);
  try {
    await pipe(block, new DecompressionStream("gzip"), out);
    const crc = crc32(out.bytes, 0, out.length);
    if (matchesTrailer(block.subarray(-TRAILER_SIZE), crc, out.length)) return out.finish();
  } catch {
    // The inflater below either succeeds or reports the error in the same way on every runtime.
  }
  return inflateGzip(block, maxBytes);
}

type NativeStream = Pick<CompressionStream, "readable" | "writable">;

async function pipe(bytes: Uint8Array, stream: NativeStream, out: OutputBuffer): Promise<void> {
  const reader = stream.readable.getReader();
  const failures: unknown[] = [];
  // The writes are not awaited: if the stream ends early, they never settle.
  writeInSlices(bytes, stream, out).catch((error) => {
    failures.push(error);
    return reader.cancel();
  }).catch(() => {}); // Cancelling a failed stream rejects.
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      out.append(next.value, 0);
    }
  } finally {
    reader.cancel().catch(() => {});
  }
  if (failures.length > 0) throw failures[0];
}

/**
 * Deno inflates a whole chunk before it emits any output, so each write is small enough that it
 * cannot exceed the limit. Close to the limit, this throws instead of making tiny writes.
 */
async function writeInSlices(bytes: Uint8Array, stream: NativeStream, out: OutputBuffer) {
  const writer = stream.writable.getWriter();
  for (let at = 0; at < bytes.length;) {
    await writer.ready;
    out.checkDeclaredSize(MIN_WRITE_SIZE * MAX_RATIO, at);
    const n = Math.min(MAX_WRITE_SIZE, Math.floor((out.maxBytes - out.length) / MAX_RATIO));
    await writer.write(bytes.subarray(at, at += n) as Uint8Array<ArrayBuffer>);
  }
  await writer.close();
}

/** Compresses with the runtime's `CompressionStream`, or stores the data if there is none. */
export async function compressGzip(bytes: Uint8Array): Promise<Uint8Array> {
  if (typeof CompressionStream === "undefined") return storeGzip(bytes);
  const out = new OutputBuffer(SUBJECT, Infinity, bytes.length >> 1);
  await pipe(bytes, new CompressionStream("gzip"), out);
  return out.finish();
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
