import { Decompress } from "fzstd";
import { findNativeDecompressor } from "../../protocol/records/compression/native.ts";
import { createZstdDecompressor } from "../../protocol/records/mod.ts";

/** The CLI bundles fzstd for the runtimes that have no zstd. */
export const decompressors = {
  zstd: findNativeDecompressor("zstd") ??
    createZstdDecompressor((ondata) => new Decompress(ondata)),
};
