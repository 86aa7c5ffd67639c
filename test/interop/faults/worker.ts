// A process of the fault test. Its argument is `WorkerOptions` as JSON. It closes its clients at the
// end of its standard input, and until then follows these commands:
//
//   hold   Never finish the next record of each group. A copy leaves its transaction open.
//   pause  Stop with SIGSTOP. A signal from outside could arrive between the delivery of a record
//          and the recording of its time, which would look like a second owner.

import { openSync, writeSync } from "node:fs";
import process from "node:process";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import type { Observation } from "../../client/history/history.ts";
import { consume, produce } from "./recording_clients.ts";
import { INPUT, type Note, nowMs, PARTITIONS, type WorkerOptions } from "./workloads.ts";

const { bootstrapServers, file, name, slot, groups }: WorkerOptions = JSON.parse(process.argv[2]!);
const options = { bootstrapServers, requestTimeoutMs: 5_000, connectTimeoutMs: 2_000 };
const descriptor = openSync(file, "a");
const closing = new AbortController();
let isHolding = false;

/** Writes synchronously, so that the event survives a SIGKILL. */
function record(event: Observation | Omit<Note, "atMs">): void {
  writeSync(descriptor, `${JSON.stringify({ ...event, atMs: nowMs() })}\n`);
}

async function work(client: string, durationMs: number): Promise<void> {
  if (!isHolding) return await sleep(durationMs);
  record({ type: "note", client, what: "holding" });
  await new Promise(() => {});
}

createInterface({ input: process.stdin })
  .on("line", (command) => {
    if (command === "hold") isHolding = true;
    else process.kill(process.pid, "SIGSTOP");
  })
  .on("close", () => closing.abort());
const context = { options, name, slot, partitions: PARTITIONS, record, work };
if (groups.length === 0) await produce(context, INPUT, closing.signal);
await Promise.all(groups.map((group) => consume(context, group, closing.signal)));
