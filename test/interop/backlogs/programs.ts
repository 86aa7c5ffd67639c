// Runs each consumer in a process of its own, so that its CPU time and memory can be measured. Both
// programs are compiled beforehand, because a compiler in the same process would add to both figures.

import process from "node:process";
import { build } from "esbuild";
import { compileJava } from "../../support/java.ts";
import { Program } from "../../support/program.ts";
import type { Report } from "./handlers.ts";

/** Compiles Handlers.java and runs it. */
export function runJavaHandlers(args: readonly string[]): Promise<Report> {
  const program = compileJava("test/interop/backlogs", "Handlers");
  // The default heap limit, and with it the memory that Java uses, depends on the machine.
  return readReport(new Program(program.java, ["-Xmx1536m", ...program.args, ...args]));
}

/** Bundles handlers.ts and runs it. */
export async function runOurHandlers(args: readonly string[]): Promise<Report> {
  const entryPoints = ["test/interop/backlogs/handlers.ts"];
  const outfile = "build/backlogs/handlers.mjs";
  await build({ entryPoints, outfile, bundle: true, format: "esm", platform: "node" });
  return readReport(new Program(process.execPath, [outfile, ...args]));
}

async function readReport(program: Program): Promise<Report> {
  const lines = await program.finish();
  return JSON.parse(lines.at(-1)!);
}
