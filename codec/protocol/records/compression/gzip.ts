// gzip with the web's compression streams, for a runtime without `node:zlib`. They read one member.

import { concatBytes } from "../concat_bytes.ts";
import { OutputBuffer } from "./output.ts";

/** A browser decompresses each write completely, and this much expands to at most 16 MiB. */
const MAX_WRITE_BYTES = 16_384;

/**
 * Decompresses a gzip block.
 *
 * @throws {DecodeError} `corrupt`, or `limit` if the output exceeds `maxBytes` (default 64 MiB).
 */
export async function decompressGzip(
  block: Uint8Array,
  { maxBytes }: { readonly maxBytes?: number } = {},
): Promise<Uint8Array> {
  const out = new OutputBuffer("gzip block", maxBytes);
  const onCorrupt = () => {
    throw out.corrupt(0, "invalid gzip data");
  };
  for await (const chunk of gunzip([block], onCorrupt)) out.append(chunk, 0);
  return out.finish();
}

/**
 * Decompresses chunks as they arrive. An error of `source` is passed on.
 *
 * @param onCorrupt Called if the data is invalid or truncated, which ends the output.
 */
export async function* gunzip(
  source: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  onCorrupt: () => void,
): AsyncGenerator<Uint8Array> {
  const { readable, writable } = new DecompressionStream("gzip");
  const reader = readable.getReader();
  const writer = writable.getWriter();
  let failure: { readonly error: unknown } | undefined;
  writeAll(source, writer).catch((error) => {
    failure = { error };
    return writer.abort();
  }).catch(ignore);
  try {
    for (let next; !(next = await reader.read()).done;) yield next.value;
  } catch {
    if (failure) throw failure.error;
    onCorrupt();
  } finally {
    reader.cancel().catch(ignore);
  }
}

/** Compresses a block. */
export async function compressGzip(bytes: Uint8Array): Promise<Uint8Array> {
  const { readable, writable } = new CompressionStream("gzip");
  void writeAll([bytes], writable.getWriter());
  const reader = readable.getReader();
  const chunks: Uint8Array[] = [];
  for (let next; !(next = await reader.read()).done;) chunks.push(next.value);
  return concatBytes(chunks);
}

/** Rejects only with an error of `source`. If a write fails, so does the stream's reader. */
async function writeAll(
  source: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  writer: WritableStreamDefaultWriter,
): Promise<void> {
  for await (const chunk of source) {
    for (let at = 0; at < chunk.length; at += MAX_WRITE_BYTES) {
      // A copy, because the streams reject a view of a SharedArrayBuffer.
      const part = new Uint8Array(chunk.subarray(at, at + MAX_WRITE_BYTES));
      if (await writer.write(part).then(() => false, () => true)) return;
    }
  }
  await writer.close().catch(ignore);
}

function ignore(): void {}
