// Imports a library, sends one record, and prints how long that took. It uses no built-in module
// or global before then, because the runtimes load many of them on first use.

// deno-lint-ignore-file no-process-global

import type { OutgoingRecord, Target, Usage } from "./peers/client.ts";
import { loadClient } from "./peers/load.ts";

export interface ColdStartJob {
  readonly usage: Usage;
  readonly target: Target;
  readonly record: OutgoingRecord;
}

const { usage, target, record }: ColdStartJob = JSON.parse(
  globalThis.Deno?.args[0] ?? process.argv[2]!,
);
const startMs = Date.now();
const client = await loadClient(target, usage);
const producer = await client.connectProducer("all");
await producer.send(record);
const startMicros = (Date.now() - startMs) * 1_000;
process.stdout.write(`\n${JSON.stringify({ startMicros })}`, () => process.exit());
