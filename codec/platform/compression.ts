// gzip and zstd from `node:zlib`, which Node.js, Deno and Bun provide.
//
// Decompression is synchronous: it takes a few milliseconds per megabyte, and `maxBytes` bounds it.
// Compressing with gzip is several times slower, so large inputs go to the thread pool.

import zlib from "node:zlib";
import type { Codec, Compress, Decompress } from "../protocol/records/batch.ts";
import { decompressGzip, estimateGzipSize } from "../protocol/records/compression/gzip.ts";
import { describeOutputLimit, OutputBuffer } from "../protocol/records/compression/output.ts";
import { decompressZstd, type ZstdFrame } from "../protocol/records/compression/zstd.ts";
import { DecodeError } from "../protocol/wire/errors.ts";

/** gzip takes a millisecond or two for this much, and a trip to the thread pool about 0.1 ms. */
const MAX_SYNC_INPUT = 65_536;
/** The default limit of libzstd, and therefore of Kafka. Level 22 needs all of it. */
const MAX_ZSTD_WINDOW = 134_217_728;
/** The smallest output chunk when the decompressed size is unknown. It is zlib's default. */
const MIN_CHUNK_SIZE = 16_384;

type SyncCodec = (bytes: Uint8Array, options: zlib.ZlibOptions) => Uint8Array;
type AsyncCodec = (
  bytes: Uint8Array,
  options: zlib.ZlibOptions,
  callback: (error: Error | null, result: Uint8Array) => void,
) => void;

/** Node.js has these functions since version 22.15. */
const { zstdCompress, zstdCompressSync, zstdDecompressSync } = zlib as {
  zstdCompress?: AsyncCodec;
  zstdCompressSync?: SyncCodec;
  zstdDecompressSync?: SyncCodec;
};

/**
 * The runtime's native compressors, for the `compressors` option: gzip, and zstd if `node:zlib` has
 * it (Node.js 22.15 or later, Deno and Bun). They use the same default levels as the Java producer.
 */
export const compressors: { readonly [codec in Codec]?: Compress } = {
  gzip: (bytes) => compress(bytes, zlib.gzipSync, zlib.gzip),
  ...zstdCompress && zstdCompressSync &&
    { zstd: (bytes) => compress(bytes, zstdCompressSync, zstdCompress) },
};

/**
 * The runtime's native decompressors, for the `decompressors` option: gzip, and zstd if `node:zlib`
 * has it (Node.js 22.15 or later, Deno and Bun). They throw a `DecodeError` with the reason
 * `corrupt`, or `limit` as soon as the output exceeds `maxBytes`.
 */
export const decompressors: { readonly [codec in Codec]?: Decompress } = {
  gzip: (block, { maxBytes }) => gunzip(block, maxBytes),
  ...zstdDecompressSync && {
    zstd: (block, { maxBytes }) =>
      decompressZstd(block, { maxBytes, maxWindow: MAX_ZSTD_WINDOW }, readZstdFrame),
  },
};

function compress(
  bytes: Uint8Array,
  compressSync: SyncCodec,
  compressAsync: AsyncCodec,
): Uint8Array | Promise<Uint8Array> {
  if (bytes.length <= MAX_SYNC_INPUT) return toOwnedBytes(compressSync(bytes, {}));
  return new Promise((resolve, reject) => {
    // Each chunk of output is another trip to the thread pool.
    compressAsync(bytes, { chunkSize: bytes.length >> 1 }, (error, block) => {
      if (error) reject(error);
      else resolve(toOwnedBytes(block));
    });
  });
}

function gunzip(block: Uint8Array, maxBytes: number): Uint8Array {
  const out = new OutputBuffer("gzip block", maxBytes);
  // The trailer has the size of the last member only, which may be small.
  const size = estimateGzipSize(block);
  const chunkSize = size >= block.length ? size : Math.max(block.length, MIN_CHUNK_SIZE);
  try {
    decompressInto(out, zlib.gunzipSync, block, chunkSize, 0);
    return out.finish();
  } catch (error) {
    if (error instanceof DecodeError) throw error;
    // zlib rejects trailing bytes and reserved flags, which Kafka ignores. The built-in inflater
    // either reads the block or reports the error in the same way on every runtime.
    return decompressGzip(block, { maxBytes });
  }
}

function readZstdFrame({ bytes, offset, contentSize }: ZstdFrame, out: OutputBuffer): void {
  const chunkSize = contentSize ?? Math.max(4 * bytes.length, MIN_CHUNK_SIZE);
  decompressInto(out, zstdDecompressSync!, bytes, chunkSize, offset);
}

/** Appends to `out`. If `chunkSize` is the exact size of a large output, it is never copied. */
function decompressInto(
  out: OutputBuffer,
  decompress: SyncCodec,
  block: Uint8Array,
  chunkSize: number,
  offset: number,
): void {
  const remaining = out.maxBytes - out.length;
  try {
    const bytes = decompress(block, {
      chunkSize: Math.max(Math.min(chunkSize, remaining), zlib.constants.Z_MIN_CHUNK),
      maxOutputLength: Math.max(remaining, 1), // 0 is not allowed.
    });
    out.adopt(toOwnedBytes(bytes), offset);
  } catch (error) {
    if ((error as { code?: unknown }).code !== "ERR_BUFFER_TOO_LARGE") throw error;
    throw out.limitExceeded(offset, describeOutputLimit(out.maxBytes));
  }
}

/**
 * Returns a plain `Uint8Array` that spans its whole `ArrayBuffer`. The rest of a Buffer's memory is
 * uninitialized or belongs to other Buffers, and records would expose it through `value.buffer`.
 */
function toOwnedBytes(buffer: Uint8Array): Uint8Array {
  return buffer.length === buffer.buffer.byteLength
    ? new Uint8Array(buffer.buffer)
    : new Uint8Array(buffer);
}
