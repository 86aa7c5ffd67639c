// Measures complete producers and consumers on a real broker. Each run is a new process.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import process from "node:process";
import { promisify } from "node:util";
import type { Job, Outcome, Workload } from "./client_worker.ts";
import {
  createBacklog,
  createTopics,
  createUsedTopics,
  provideKafka,
  startTrickle,
  type Topics,
} from "./kafka.ts";
import {
  APPLICATION,
  compare,
  type Library,
  type Row,
  type Runtime,
  type Settings,
  takeTurns,
} from "./measure.ts";
import { CLIENTS } from "./peers/clients.ts";

/** How long to measure. `scale` multiplies the sizes of the backlogs. */
const EFFORT = {
  full: { warmUpMs: 1_000, sampleMs: 750, coldCount: 2_000, rounds: 3, scale: 1 },
  quick: { warmUpMs: 100, sampleMs: 150, coldCount: 200, rounds: 1, scale: 0.1 },
};
/** To save time, a peer runs only once if it needs this many times the CPU of the best peer. */
const FAR_BEHIND = 1.25;
const RUN_TIMEOUT_MS = 60_000;

const EACH: Workload = { kind: "produce", recordsPerCall: 1, concurrency: 5_000 };
const BULK: Workload = { kind: "produce", recordsPerCall: 1_000, concurrency: 5 };
const WIDE = { partitions: 1_000 };
/**
 * The topics of a `layout` serve all runs, because creating them takes seconds. Those cases come
 * last, so that the broker does not have their partitions during the others.
 */
const CASES: readonly [name: string, valueBytes: number, workload: Workload, layout?: Layout][] = [
  ["send each, 100 B", 100, EACH],
  ["send 1,000 per call, 100 B", 100, BULK],
  ["send 1,000 per call, 1 kB", 1_000, BULK],
  ["await each send, 100 B", 100, { kind: "await" }],
  ["consume, 100 B", 100, { kind: "consume", count: 500_000 }],
  ["consume, 1 kB", 1_000, { kind: "consume", count: 150_000 }],
  ["send to handler, 100 B", 100, { kind: "latency" }],
  ["consume 90 per second", 100, { kind: "trickle" }, {}],
  ["consume 90 per second, 1,000 partitions", 100, { kind: "trickle" }, WIDE],
  ["send 1,000 per call, 100 B, 1,000 partitions", 100, BULK, WIDE],
  ["first send to 1,000 topics", 100, { kind: "firstRecords" }, { topics: 1_000, partitions: 1 }],
];

type Layout = Parameters<typeof createTopics>[1];

/** Measures the selected cases on every runtime, and throws unless every record arrived. */
export async function* measureClients(settings: Settings): AsyncGenerator<Row> {
  const cases = CASES.filter(([name]) => name.includes(settings.only));
  if (cases.length === 0) return;
  const { rounds, scale, ...durations } = EFFORT[settings.effort];
  await using brokerStack = new AsyncDisposableStack();
  const servers = await provideKafka(brokerStack);
  // Otherwise, the first library would share the processor with the JVM's compiler.
  brokerStack.use(await createBacklog(servers, 100_000 * scale, 1_000));

  const layouts = new Map<Layout, Topics>();
  for (const [name, valueBytes, workload, layout] of cases) {
    await using stack = new AsyncDisposableStack();
    const backlogs = [];
    if (workload.kind === "consume") {
      for (const count of [workload.count * scale / 5, workload.count * scale]) {
        backlogs.push({
          topic: stack.use(await createBacklog(servers, count, valueBytes)).name,
          count,
        });
      }
    }
    if (layout && !layouts.has(layout)) {
      layouts.set(layout, brokerStack.use(await createUsedTopics(servers, layout)));
    }
    const shared = layouts.get(layout);
    if (workload.kind === "trickle") stack.use(await startTrickle(servers, shared!, valueBytes));
    const job = { ...durations, brokers: servers.split(","), valueBytes, workload, backlogs };
    for (const runtime of settings.runtimes) {
      const outcomes = await sample(
        workload.kind === "trickle" ? 1 : rounds, // A round takes several seconds.
        (library) => run(runtime, { ...job, library }, shared),
      );
      const isTwofold = outcomes.get("kafka-wire")![0]!.samples.length > 1;
      for (const [phase, suffix] of (isTwofold ? [", cold", ", warm"] : [""]).entries()) {
        const samples = [...outcomes].map(([library, rounds]) =>
          [library, rounds.map(({ samples }) => samples[phase]!)] as const
        );
        const results = compare(new Map(samples));
        yield { section: "clients", name: name + suffix, runtime: runtime.name, results };
      }
    }
  }
}

/** Returns each library's outcome of each round. That of a peer which is far behind is repeated. */
function sample(rounds: number, run: (library: Library) => Promise<Outcome>) {
  const firsts = new Map<Library, Outcome>();
  const isFarBehind = ({ samples }: Outcome) =>
    samples.every(({ cpuMicros }, phase) =>
      [...firsts].some(([library, other]) =>
        library !== "kafka-wire" && cpuMicros > FAR_BEHIND * other.samples[phase]!.cpuMicros
      )
    );
  const samplers = (Object.keys(CLIENTS) as Library[]).map((library) =>
    [library, async () => {
      const first = firsts.get(library);
      if (first && library !== "kafka-wire" && isFarBehind(first)) return first;
      const outcome = await run(library);
      if (!first) firsts.set(library, outcome);
      return outcome;
    }] as const
  );
  return takeTurns(rounds, new Map(samplers));
}

async function run(
  runtime: Runtime,
  job: Omit<Job, "topics" | "partitions">,
  shared: Topics | undefined,
): Promise<Outcome> {
  await using stack = new AsyncDisposableStack();
  // A new topic for each run frees the disk.
  const { names: topics, partitions, countRecords } = shared ??
    stack.use(await createTopics(job.brokers.join()));
  const countBefore = shared ? await countRecords() : 0;
  const outcome = await runWorker(runtime, { ...job, topics, partitions });
  if (outcome.sent > 0) {
    const count = await countRecords() - countBefore;
    assert.equal(count, outcome.sent, `${job.library} lost or repeated records`);
  }
  return outcome;
}

/** A client has thrown an error, failed a check or not finished. */
export class WorkerError extends Error {
  /** The cause in one line. */
  readonly reason: string;

  constructor(subject: string, output: string) {
    super(`${subject}: ${output}`);
    this.reason = output.trim().split("\n").at(-1)!;
  }
}

/** Runs a job in a new process. */
export async function runWorker(
  { name, command }: Runtime,
  job: Job,
  { timeoutMs = RUN_TIMEOUT_MS, signal }: { timeoutMs?: number; signal?: AbortSignal } = {},
): Promise<Outcome> {
  const env = { ...process.env, NODE_NO_WARNINGS: "1" };
  const { stdout } = await promisify(execFile)(
    command[0]!,
    [...command.slice(1), "client_worker.js", JSON.stringify(job)],
    { cwd: APPLICATION, env, timeout: timeoutMs, signal },
  ).catch((error) => {
    if (error.signal === "SIGINT" || signal?.aborted) throw new Error("The run was interrupted");
    const output = error.killed ? `Not all records arrived within ${timeoutMs} ms` : error.stderr;
    throw new WorkerError(`${job.library} failed on ${name}`, output);
  });
  return JSON.parse(stdout.split("\n").at(-1)!);
}
