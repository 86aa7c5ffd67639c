// Runs programs in child processes.

import { build } from "esbuild";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";

export const DENO = "node_modules/.bin/deno";
const TIMEOUT_MS = 50_000;

export class Program {
  stdout = "";
  stderr = "";
  readonly #child: ChildProcess;
  readonly #closed: Promise<unknown>;

  /** Starts a process group, because the `deno` of npm is a wrapper around another process. */
  constructor(command: string, args: readonly string[], variables: Record<string, string> = {}) {
    const env = { ...process.env, ...variables };
    const child = spawn(command, args, { env, detached: true, stdio: ["ignore", "pipe", "pipe"] });
    child.stdout.on("data", (text) => this.stdout += text);
    child.stderr.on("data", (text) => this.stderr += text);
    this.#child = child;
    this.#closed = once(child, "close");
  }

  async waitForExit(): Promise<number | null> {
    const timer = setTimeout(() => this.stop(), TIMEOUT_MS);
    await this.#closed;
    clearTimeout(timer);
    return this.#child.exitCode;
  }

  async stop(): Promise<void> {
    process.kill(-this.#child.pid!, "SIGKILL");
    await this.#closed;
  }
}

/** Returns a program's output. It must exit by itself with status 0 and an empty stderr. */
export async function run(command: string, args: readonly string[]): Promise<string> {
  const program = new Program(command, args);
  const code = await program.waitForExit();
  const { stdout, stderr } = program;
  if (code === 0 && stderr === "") return stdout;
  throw new Error(`${command} exited with status ${code}.\n${stdout}\n${stderr}`);
}

/** Runs a program in Deno, with network access to this machine only. */
export function runDeno(program: string, ...args: readonly string[]): Promise<string> {
  const allowNet = "--allow-net=127.0.0.1,localhost,no-such-host.invalid";
  return run(DENO, ["run", "--no-prompt", "--no-check", allowNet, program, ...args]);
}

/** Bundles a TypeScript program and runs it in Node. */
export async function runNode(program: string, ...args: readonly string[]): Promise<string> {
  const outfile = `build/dialers/${program.replace(/.*\/|\.ts$/g, "")}.mjs`;
  await build({ entryPoints: [program], outfile, bundle: true, platform: "node", format: "esm" });
  return await run(process.execPath, [outfile, ...args]);
}
