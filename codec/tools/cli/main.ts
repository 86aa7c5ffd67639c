// The entry point of the CLI, for Node and Deno.

import process from "node:process";
import { ExitStatus } from "./errors.ts";
import { createProcessIo } from "./process_io.ts";
import { run } from "./run.ts";

const status = await run(process.argv.slice(2), createProcessIo());
// After Ctrl-C, a pending read of standard input would keep the process alive.
if (process.exitCode === ExitStatus.INTERRUPTED) process.exit();
process.exitCode = status;
