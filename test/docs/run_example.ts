import { execFile } from "node:child_process";
import { promisify } from "node:util";

/** The arguments of `deno` that run an example program. */
export const DENO_RUN = ["run", "--no-check", "--allow-net", "--allow-sys", "--allow-read"];

/** Runs a program from docs/examples with Deno and returns its standard output. */
export async function runExample(file: string, ...args: readonly string[]): Promise<string> {
  const command = [...DENO_RUN, `docs/examples/${file}`, ...args];
  return (await promisify(execFile)("deno", command)).stdout;
}
