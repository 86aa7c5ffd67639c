// Runs the CLI in memory.

import type { CliIo, InputFile } from "../../../codec/tools/cli/io.ts";
import { run } from "../../../codec/tools/cli/run.ts";
import { readRepoFile } from "../../support/read_file.ts";

/** The outcome of a CLI run. */
export interface CliResult {
  readonly status: number;
  readonly out: string;
  readonly err: string;
  /** The text of each write to standard output. */
  readonly writes: readonly string[];
}

/** File contents by name. An error is thrown when the file is opened. `-` is standard input. */
export type Files = Readonly<Record<string, Uint8Array | InputFile | Error>>;

/** Runs the CLI on in-memory files. `overrides` replaces parts of its I/O. */
export async function runCli(
  args: readonly string[],
  files: Files = {},
  overrides: Partial<CliIo> = {},
): Promise<CliResult> {
  const writes: string[] = [];
  let err = "";
  const status = await run(args, {
    open(name) {
      const file = files[name] ?? systemError("ENOENT");
      if (file instanceof Error) return Promise.reject(file);
      return Promise.resolve(
        file instanceof Uint8Array ? { source: file, size: file.length } : file,
      );
    },
    writeOutput: (bytes) => Promise.resolve(void writes.push(new TextDecoder().decode(bytes))),
    writeError: (text) => void (err += text),
    isTerminal: { output: false, error: false },
    nowMs: () => 0,
    ...overrides,
  });
  return { status, out: writes.join(""), err, writes };
}

/** Returns an error like those of `node:fs`. */
export function systemError(code: string, description = "failed"): Error {
  return Object.assign(new Error(`${code}: ${description}`), { code });
}

/** Returns the capture that `npm start` decodes. */
export function readExample(): Promise<Uint8Array<ArrayBuffer>> {
  return readRepoFile("codec/tools/cli/example.pcap");
}

/** Returns a capture that was recorded against Kafka 4.4. */
export function readRecording(name: string): Promise<Uint8Array<ArrayBuffer>> {
  return readRepoFile(`test/fixtures/captures/broker-4.4/${name}`);
}

/** Splits output into lines, ignoring the final newline. */
export function splitLines(text: string): string[] {
  return text.replace(/\n$/, "").split("\n");
}
