// kafka-wire on Deno: deno run --allow-read codec/tools/cli/main_deno.ts decode FILE

import { run } from "./mod.ts";
import { denoIo } from "./deno.ts";

Deno.exitCode = await run(Deno.args, denoIo());
