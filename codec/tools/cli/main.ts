// The entry point of the CLI, for Node and Deno.

import process from "node:process";
import { createProcessIo, exitProcess } from "./process_io.ts";
import { run } from "./run.ts";

exitProcess(await run(process.argv.slice(2), createProcessIo()));
