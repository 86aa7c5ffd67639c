// Decompresses a gzip file. It may have several members (RFC 1952), as after `cat a.gz b.gz`, and
// the web's `DecompressionStream` reads only the first.

import { createGunzip } from "../../platform/zlib.ts";
import { gunzip, MAX_WRITE_BYTES } from "../../protocol/records/compression/gzip.ts";

const DAMAGED_GZIP = "The file is damaged. The gzip data is truncated or corrupt";
const UNREAD_GZIP: string = "The rest of the file is unread. Its gzip data is damaged, or has " +
  "several members, which this runtime cannot read. Decompress it with gunzip first";

/**
 * Decompresses chunks as they arrive. An error of `source` is passed on.
 *
 * @param onProblem Receives the reason if the output ends before the file does.
 */
export async function* gunzipFile(
  source: AsyncIterable<Uint8Array>,
  onProblem: (text: string) => void,
): AsyncGenerator<Uint8Array> {
  const stream = createGunzip();
  if (!stream) return yield* gunzip(source, () => onProblem(UNREAD_GZIP));
  // Iterating over the stream would lose the output that it has buffered when it fails.
  const output: Uint8Array[] = [];
  let isEnded = false;
  let resume = () => {};
  const end = () => {
    isEnded = true;
    resume();
  };
  stream.on("data", (chunk) => output.push(new Uint8Array(chunk)));
  stream.on("end", end);
  stream.on("error", () => {
    onProblem(DAMAGED_GZIP);
    end();
  });
  try {
    for await (const chunk of source) {
      for (let at = 0; at < chunk.length && !isEnded; at += MAX_WRITE_BYTES) {
        const part = chunk.subarray(at, at + MAX_WRITE_BYTES);
        await new Promise<void>((resolve) => stream.write(part, resume = resolve));
        yield* output.splice(0);
      }
      if (isEnded) break;
    }
    stream.end();
    if (!isEnded) await new Promise<void>((resolve) => resume = resolve);
    yield* output;
  } finally {
    stream.destroy();
  }
}
