// Loads the log fixtures in test/fixtures/captures/logs.

import { readRepoFile } from "../../support/read_file.ts";

/** Returns a log file that a real broker wrote. */
export function logFile(name: string): Promise<Uint8Array<ArrayBuffer>> {
  return readRepoFile(`test/fixtures/captures/logs/${name}`);
}

/** Returns the output of kafka-dump-log for a log file. */
export async function dumpLines(name: string): Promise<string[]> {
  const file = await logFile(`${name}.dump.txt.gz`);
  const text = await new Response(isGzip(file) ? gunzip(file) : file).text();
  return text.trimEnd().split("\n");
}

/**
 * A web server may have sent the file with Content-Encoding, so that it is already decompressed.
 */
function isGzip(file: Uint8Array): boolean {
  return file[0] === 0x1f && file[1] === 0x8b;
}

function gunzip(file: Uint8Array<ArrayBuffer>): ReadableStream {
  return new Blob([file]).stream().pipeThrough(new DecompressionStream("gzip"));
}
