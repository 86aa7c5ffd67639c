// Reads the file of `--keylog`, which may still be growing during a live capture.

import { containsSecret, KeyLog } from "../../capture/tls/key_log.ts";
import type { ByteSource } from "../../protocol/records/byte_source.ts";
import type { Arguments } from "./arguments.ts";
import { CliError } from "./errors.ts";
import { describeFile, openFile, readSource } from "./files.ts";
import type { CliIo } from "./io.ts";

interface KeyLogFile {
  readonly keyLog: KeyLog;
  /** The name of the file, for messages. */
  readonly name: string;
  /** Passes on the chunks of a live capture, and reads any new secrets before each one. */
  follow(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array>;
}

/**
 * Reads the secrets that the file of `--keylog` has now, if the option is set.
 *
 * @throws {CliError} If the file cannot be read.
 */
export async function openKeyLog(args: Arguments, io: CliIo): Promise<KeyLogFile | undefined> {
  const path = args.get("keylog");
  if (path === undefined) return undefined;
  // Without this check, the error for a missing file would print the secrets.
  if (containsSecret(path)) {
    throw new CliError("--keylog takes the name of a file, not its contents.");
  }
  const file = await openFile(io, path);
  const name = describeFile(path);
  const keyLog = new KeyLog();
  let bytesRead = 0;
  async function read(source: ByteSource) {
    for await (const chunk of readSource(source, name)) {
      bytesRead += chunk.length;
      keyLog.push(chunk);
    }
  }
  async function* follow(chunks: AsyncIterable<Uint8Array>) {
    for await (const chunk of chunks) {
      if (file.readFrom) await read(file.readFrom(bytesRead));
      yield chunk;
    }
  }
  await read(file.source);
  return { keyLog, name, follow };
}
