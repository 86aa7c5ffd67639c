// The entry point of `npm start`. Without arguments it decodes the capture that example.md
// describes.

import process from "node:process";
import { fileURLToPath } from "node:url";
import { createProcessIo, exitProcess } from "./process_io.ts";
import { run } from "./run.ts";

const args = process.argv.slice(2);
const example = fileURLToPath(new URL("example.pcap", import.meta.url));

exitProcess(await run(args.length > 0 ? args : ["decode", example], createProcessIo()));
