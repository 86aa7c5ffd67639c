// The entry point of the CLI, for Node and Deno.

import process from "node:process";
import { createProcessIo } from "./process_io.ts";
import { run } from "./run.ts";

process.exitCode = await run(process.argv.slice(2), createProcessIo());
