import { findBuiltin } from "./builtins.ts";

interface ZlibOptions {
  readonly chunkSize?: number;
  readonly maxOutputLength?: number;
}

export type SyncCodec = (bytes: Uint8Array, options: ZlibOptions) => Uint8Array;
export type AsyncCodec = (
  bytes: Uint8Array,
  options: ZlibOptions,
  callback: (error: Error | null, result: Uint8Array) => void,
) => void;

/** The parts of `node:zlib` that the library uses. Node.js has zstd since version 22.15. */
interface Zlib {
  readonly gzip: AsyncCodec;
  readonly gzipSync: SyncCodec;
  readonly gunzipSync: SyncCodec;
  readonly zstdCompress?: AsyncCodec;
  readonly zstdCompressSync?: SyncCodec;
  readonly zstdDecompressSync?: SyncCodec;
}

/** Returns `node:zlib`, or `undefined` if the runtime lacks it. */
export function findZlib(): Zlib | undefined {
  return findBuiltin("node:zlib");
}
