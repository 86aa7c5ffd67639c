import { fstatSync } from "node:fs";
import { open, readdir, stat } from "node:fs/promises";
import process from "node:process";
import { ExitStatus } from "./errors.ts";
import type { CliIo } from "./io.ts";

const CHUNK_BYTES = 262_144;
/** The size of a file's first read. It is small, because merging reads the start of every file. */
const FIRST_CHUNK_BYTES = 4_096;

/** Returns the files and standard streams of the current process. It works on Node and Deno. */
export function createProcessIo(): CliIo {
  const { stdout, stderr } = process;
  // Write errors reach the write callback. Without a listener they would also crash the process.
  for (const stream of [stdout, stderr]) stream.on("error", () => {});
  return {
    async open(name) {
      const stats = name === "-" ? fstatSync(0) : await stat(name);
      if (stats.isDirectory()) throw Object.assign(new Error("EISDIR"), { code: "EISDIR" });
      if (name === "-") return { source: readStandardInput() };
      // Files in /proc report a size of 0.
      const size = stats.isFile() && stats.size > 0 ? stats.size : undefined;
      const readFrom = (offset: number) => readFile(name, offset);
      return {
        source: size === undefined ? readFile(name) : readRegularFile(name),
        size,
        ...(stats.isFile() && { readFrom }),
      };
    },
    list: (name) => readdir(name),
    writeOutput: (bytes) =>
      new Promise((resolve, reject) => {
        stdout.write(bytes, (error) => error ? reject(error) : resolve());
      }),
    writeError: (text) => void stderr.write(text),
    isTerminal: { output: stdout.isTTY === true, error: stderr.isTTY === true },
    columns: stdout.isTTY && stdout.columns > 0 ? stdout.columns : undefined,
    hasColor: stdout.isTTY === true && !isColorDisabled(),
    onInterrupt(listener) {
      process.once("SIGINT", () => {
        process.exitCode = ExitStatus.INTERRUPTED;
        listener();
      });
    },
    getVariable: (name) => mayReadVariable(name) ? process.env[name] : undefined,
    nowMs: () => performance.now(),
  };
}

/**
 * Exits once standard error has been written. A command that has ended early can leave a read of
 * standard input or a write to a full pipe pending, which would keep the process alive.
 */
export function exitProcess(status: number): void {
  if (process.exitCode !== ExitStatus.INTERRUPTED) process.exitCode = status;
  process.stderr.write("", () => process.exit());
}

/** Follows https://no-color.org. Deno would ask for permission to read the environment. */
function isColorDisabled(): boolean {
  const { Deno } = globalThis as { Deno?: { noColor: boolean } };
  return Deno ? Deno.noColor : Boolean(process.env["NO_COLOR"]);
}

/** Returns whether a variable can be read without Deno asking for permission or throwing. */
function mayReadVariable(variable: string): boolean {
  type Query = (permission: { name: "env"; variable: string }) => { state: string };
  const { Deno } = globalThis as { Deno?: { permissions: { querySync: Query } } };
  return !Deno || Deno.permissions.querySync({ name: "env", variable }).state === "granted";
}

async function* readRegularFile(name: string): AsyncGenerator<Uint8Array> {
  const file = await open(name);
  const buffer = new Uint8Array(FIRST_CHUNK_BYTES);
  const { bytesRead } = await file.read(buffer, 0, buffer.length, 0).finally(() => file.close());
  yield buffer.subarray(0, bytesRead);
  yield* readFile(name, bytesRead);
}

async function* readFile(name: string, offset?: number): AsyncGenerator<Uint8Array> {
  const file = await open(name);
  try {
    for (;;) {
      const buffer = new Uint8Array(CHUNK_BYTES);
      const { bytesRead } = await file.read(buffer, 0, CHUNK_BYTES, offset ?? null);
      if (bytesRead === 0) return;
      if (offset !== undefined) offset += bytesRead;
      // A pipe may deliver one packet at a time, whose event must not keep the whole buffer alive.
      yield bytesRead === CHUNK_BYTES ? buffer : buffer.slice(0, bytesRead);
    }
  } finally {
    await file.close();
  }
}

async function* readStandardInput(): AsyncGenerator<Uint8Array> {
  // The decoder relies on `slice()` making a copy, which `Buffer.slice()` does not.
  // A chunk is copied because it may be a view of a much larger buffer.
  for await (const chunk of process.stdin as AsyncIterable<Uint8Array>) yield new Uint8Array(chunk);
}
