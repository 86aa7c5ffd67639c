import { readChunks } from "../../protocol/records/byte_source.ts";
import { concatBytes } from "../../protocol/records/concat_bytes.ts";
import type { CliIo } from "./io.ts";

/**
 * Reads a whole UTF-8 file. The name `-` means standard input.
 *
 * @throws {Error} If the file cannot be read, is larger than `maxMiB` or is not UTF-8.
 */
export async function readText(io: CliIo, name: string, maxMiB: number): Promise<string> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of readChunks((await io.open(name)).source)) {
    if ((size += chunk.length) > maxMiB * 2 ** 20) {
      throw new Error(`it is larger than ${maxMiB} MiB`);
    }
    chunks.push(chunk);
  }
  return new TextDecoder("utf-8", { fatal: true }).decode(concatBytes(chunks));
}
