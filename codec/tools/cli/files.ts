import { escapeControls } from "../../analysis/text/strings.ts";
import { borrowChunks } from "../../capture/bytes.ts";
import { findDenyingRuntime } from "../../platform/permissions.ts";
import type { ByteSource } from "../../protocol/records/byte_source.ts";
import { concatBytes } from "../../protocol/records/concat_bytes.ts";
import { CliError } from "./errors.ts";
import type { CliIo, InputFile } from "./io.ts";

/** Descriptions of system errors, by their `code` or by the runtime that has denied access. */
const SYSTEM_ERRORS: Readonly<Record<string, string>> = {
  ENOENT: "no such file",
  ENOTDIR: "no such file",
  EISDIR: "it is a directory",
  EACCES: "permission denied",
  EPERM: "permission denied",
  Node: "permission denied. Run Node with --allow-fs-read.",
  Deno: "permission denied. Run Deno with --allow-read.",
};

/** Returns the error for a file that cannot be read. */
export function readError(fileName: string, problem: string): CliError {
  return new CliError(`Cannot read ${fileName}: ${problem}`);
}

/** Returns the name of a file for messages. */
export function describeFile(name: string): string {
  return name === "-" ? "standard input" : escapeControls(name);
}

/** Opens a file. This and the functions below throw a `CliError` that names the file. */
export function openFile(io: CliIo, name: string): Promise<InputFile> {
  return io.open(name).catch((error) => Promise.reject(systemError(describeFile(name), error)));
}

/** Yields the contents of a file that is open. */
export async function* readSource(
  source: ByteSource,
  fileName: string,
): AsyncGenerator<Uint8Array> {
  try {
    yield* borrowChunks(source);
  } catch (error) {
    throw systemError(fileName, error);
  }
}

/** Opens a file and yields its contents. The name `-` means standard input. */
export async function* readFile(io: CliIo, name: string): AsyncGenerator<Uint8Array> {
  yield* readSource((await openFile(io, name)).source, describeFile(name));
}

/** Reads a whole file of at most `maxMiB`. */
export async function readBytes(io: CliIo, name: string, maxMiB: number): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of readFile(io, name)) {
    size += chunk.length;
    if (size > maxMiB * 2 ** 20) {
      throw readError(describeFile(name), `it is larger than ${maxMiB} MiB`);
    }
    chunks.push(chunk);
  }
  return concatBytes(chunks);
}

/** Reads a whole file, which must be UTF-8 of at most `maxMiB`. */
export async function readText(io: CliIo, name: string, maxMiB: number): Promise<string> {
  const bytes = await readBytes(io, name, maxMiB);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    throw readError(describeFile(name), "it is not UTF-8");
  }
}

function systemError(fileName: string, error: unknown): CliError {
  const { code = "", message } = error as Error & { code?: string };
  return readError(fileName, SYSTEM_ERRORS[findDenyingRuntime(error) ?? code] ?? message);
}
