// Measures complete producers and consumers on a real broker. Each run is a new process.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import process from "node:process";
import { promisify } from "node:util";
import type { Job, Outcome, Workload } from "./client_worker.ts";
import { createTopic, provideKafka } from "./kafka.ts";
import {
  APPLICATION,
  compare,
  type Library,
  type Row,
  type Runtime,
  type Settings,
} from "./measure.ts";
import { CLIENTS } from "./peers/clients.ts";

/** How long to measure. `scale` multiplies the sizes of the backlogs. */
const EFFORT = {
  full: { warmUpMs: 1_000, sampleMs: 750, rounds: 3, scale: 1 },
  quick: { warmUpMs: 100, sampleMs: 150, rounds: 1, scale: 0.1 },
};
/** A measurement of this length is steady enough to be used for all rounds, which saves time. */
const LONG_RUN_MS = 2_000;
const RUN_TIMEOUT_MS = 60_000;

const EACH: Workload = { kind: "produce", recordsPerCall: 1, concurrency: 5_000 };
const BULK: Workload = { kind: "produce", recordsPerCall: 1_000, concurrency: 5 };
const CASES: readonly [name: string, valueBytes: number, workload: Workload][] = [
  ["send each, 100 B", 100, EACH],
  ["send each, 1 kB", 1_000, EACH],
  ["send 1,000 per call, 100 B", 100, BULK],
  ["send 1,000 per call, 1 kB", 1_000, BULK],
  ["await each send, 100 B", 100, { ...EACH, concurrency: 1 }],
  ["consume, 100 B", 100, { kind: "consume", count: 500_000 }],
  ["consume, 1 kB", 1_000, { kind: "consume", count: 150_000 }],
  ["send to handler, 100 B", 100, { kind: "latency" }],
];

/** Measures the selected cases on every runtime, and throws unless every record arrived. */
export async function* measureClients(settings: Settings): AsyncGenerator<Row> {
  const cases = CASES.filter(([name]) => name.includes(settings.only));
  if (cases.length === 0) return;
  const { rounds, scale, ...durations } = EFFORT[settings.effort];
  await using brokerStack = new AsyncDisposableStack();
  const servers = await provideKafka(brokerStack);
  // Otherwise, the first library would share the processor with the JVM's compiler.
  brokerStack.use(await createTopic(servers, 100_000 * scale, 1_000));

  for (const [name, valueBytes, workload] of cases) {
    await using stack = new AsyncDisposableStack();
    const backlogs = [];
    if (workload.kind === "consume") {
      for (const count of [workload.count * scale / 5, workload.count * scale]) {
        backlogs.push({
          topic: stack.use(await createTopic(servers, count, valueBytes)).name,
          count,
        });
      }
    }
    const job = { ...durations, brokers: servers.split(","), valueBytes, workload, backlogs };
    for (const runtime of settings.runtimes) {
      const samplers = new Map((Object.keys(CLIENTS) as Library[]).map((library) => {
        let last: Outcome | undefined;
        return [library, async () => {
          if (!last || last.elapsedMs < LONG_RUN_MS) last = await run(runtime, { ...job, library });
          return last.sample;
        }];
      }));
      const results = await compare(rounds, samplers);
      yield { section: "clients", name, runtime: runtime.name, results };
    }
  }
}

async function run({ name, command }: Runtime, job: Omit<Job, "topic">): Promise<Outcome> {
  // A new topic for each run frees the disk.
  await using topic = await createTopic(job.brokers.join());
  const { stdout } = await promisify(execFile)(
    command[0]!,
    [...command.slice(1), "client_worker.js", JSON.stringify({ ...job, topic: topic.name })],
    { cwd: APPLICATION, env: { ...process.env, NODE_NO_WARNINGS: "1" }, timeout: RUN_TIMEOUT_MS },
  ).catch(({ killed, stderr }) => {
    const reason = killed ? `Not all records arrived within ${RUN_TIMEOUT_MS} ms` : stderr;
    throw new Error(`${job.library} failed on ${name}: ${reason}`);
  });
  const outcome: Outcome = JSON.parse(stdout.split("\n").at(-1)!);
  assert.equal(await topic.countRecords(), outcome.sent, `${job.library} lost or repeated records`);
  return outcome;
}
