// kafka-wire on Node: what the bundle runs.

import { run } from "./mod.ts";
import { nodeIo } from "./process_io.ts";

process.exitCode = await run(process.argv.slice(2), nodeIo());
