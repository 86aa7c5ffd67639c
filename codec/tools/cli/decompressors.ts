import type { Decompress } from "../../protocol/records/batch.ts";
import { findNativeDecompressor } from "../../protocol/records/compression/native.ts";
import { createZstdDecompressor } from "../../protocol/records/mod.ts";

/**
 * The CLI bundles fzstd for the runtimes that have no zstd. The others never load it, so they can
 * run the CLI from a clone in which nothing is installed. Loading does not wait for the first zstd
 * batch, because any error from a decompressor is reported as corrupt data.
 */
export const decompressors = { zstd: findNativeDecompressor("zstd") ?? await loadFzstd() };

async function loadFzstd(): Promise<Decompress> {
  const fzstd = await import("fzstd");
  return createZstdDecompressor((ondata) => new fzstd.Decompress(ondata));
}
