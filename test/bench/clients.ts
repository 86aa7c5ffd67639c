// Measures complete producers and consumers on real brokers. Each run is a new process.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import process from "node:process";
import { promisify } from "node:util";
import { broker } from "./broker.ts";
import type { Backlog, Job, Outcome, Workload } from "./client_worker.ts";
import { type Kafka, openKafka, Topics } from "./kafka.ts";
import {
  alternate,
  compare,
  isSelected,
  LIBRARIES,
  type Library,
  type Metric,
  type Row,
  type Runtime,
  type Sample,
  type Section,
  type Settings,
  summarize,
} from "./measure.ts";
import { BATCH_RECORDS, COMMIT_INTERVAL_MS } from "./peers/clients.ts";
import { APPLICATION, measureSuite, selectCases } from "./suite.ts";

/** How long to measure. `scale` multiplies the sizes of the backlogs. */
export const CLIENT_EFFORT = {
  full: { warmUpMs: 1_000, sampleMs: 750, rounds: 3, scale: 1 },
  quick: { warmUpMs: 100, sampleMs: 150, rounds: 1, scale: 0.1 },
};
/** A measurement of this length is steady enough to be used for all rounds, which saves time. */
export const LONG_RUN_MS = 2_000;
const RUN_TIMEOUT_MS = 60_000;

/** The numbers of topics, of partitions per topic, and of those that have a backlog. */
type Layout = readonly [topics: number, partitions: number, filled?: number];
const NARROW: Layout = [1, 6];
const WIDE: Layout = [100, 10];

/** Performs one run, and throws unless every record arrived. */
type Run = (runtime: Runtime, library: Library) => Promise<Outcome>;
/** Creates the topics that the runs of a case share. */
type Setup = (context: Context, layout: Layout) => Promise<Run>;

interface Context {
  readonly kafka: Kafka;
  readonly effort: typeof CLIENT_EFFORT.full;
  /** Is disposed of when the case ends. */
  readonly stack: AsyncDisposableStack;
}

interface Case {
  readonly name: string;
  readonly setup: Setup;
  /** Compares kafka-wire on two layouts, instead of comparing it with the peers. */
  readonly scaling?: { metric: Metric; layout: Layout; baseline: Layout };
}

const comparison: Section = {
  title: "Producers and consumers",
  description: `CPU time per record of each library's complete producer or consumer, with
    \`acks=all\`, idempotence and no compression. The topic has 6 partitions, and the records have
    keys and JSON values. kafka-wire has its default options, except that it commits every
    ${COMMIT_INTERVAL_MS} ms like the peers.`,
  notes: [
    `_send each_ makes one call per record, with 5,000 outstanding. kafkajs and @kafkats/client do
      not combine calls into batches, so this is their worst case. @platformatic/kafka uses
      \`asStream()\` with \`batchTime: 0\`, and the benchmark adds a promise per record. It and kafka-ts
      may put ${
      BATCH_RECORDS.toLocaleString("en")
    } records in a request, which is more than their defaults.`,
    `_send 1,000 per call_ passes 1,000 records per call, with 5 calls outstanding. kafka-wire has no such call,
      and uses \`Promise.all\` of \`send\`.`,
    "_await each send_ has one record outstanding. All libraries use their plain `send`.",
    `_consume_ connects, joins a group and reads a backlog of 16 kB batches with the default fetch
      sizes. kafka-wire uses \`for await\`, @platformatic/kafka \`data\` events, kafkajs
      \`eachMessage\`, @kafkats/client \`runEach\`, and kafka-ts \`onBatch\`. **Only kafka-wire and
      @kafkats/client verify checksums.** kafka-ts converts keys and values to strings, and commits
      after every fetch.`,
    `_send to handler_ has the producer of _send each_ and the consumer in one process, and sends 1,000
      records per second. Its CPU time includes both, and the timer that paces them.`,
    `The runs are short, so the two cases with few records (_await each send_ and _send to handler_)
      still include compilation. Peak memory grows in longer runs, because V8 enlarges its heap.`,
    `@platformatic/kafka and @kafkats/client compute checksums with the native addon @node-rs/crc32,
      which is installed.`,
    `@confluentinc/kafka-javascript is not measured, because its native addon needs an install script.
      Nor is Kafka's Java client.`,
  ],
};

const scaling: Section = {
  title: "Scaling",
  description: `kafka-wire alone, with values of 100 B. The ratio is the result divided by the
    baseline from the same run, so **here 1× means no extra cost, and lower is better**.`,
  notes: [
    "The 1,000 partitions are in 100 topics, and their baseline is one topic with 6 partitions.",
    `The backlog is on one of 6 partitions, and the other partitions and their brokers are idle. Its
      baseline is a topic with only that partition.`,
    "The idle consumer is in a group, has read all records, and has only default options.",
  ],
};

const wide = { layout: WIDE, baseline: NARROW };
const CASES: readonly Case[] = [
  { name: "send each, 100 B", setup: produce(100, 1, 5_000) },
  { name: "send each, 1 kB", setup: produce(1_000, 1, 5_000) },
  { name: "send 1,000 per call, 100 B", setup: produce(100, 1_000, 5) },
  { name: "send 1,000 per call, 1 kB", setup: produce(1_000, 1_000, 5) },
  { name: "await each send, 100 B", setup: produce(100, 1, 1) },
  { name: "consume, 100 B", setup: consume(100, 500_000) },
  { name: "consume, 1 kB", setup: consume(1_000, 150_000) },
  { name: "send to handler, 100 B", setup: send(100, (topics) => ({ kind: "latency", topics })) },
  {
    name: "send to 1,000 partitions",
    setup: produce(100, 1, 5_000),
    scaling: { metric: "cpuMicros", ...wide },
  },
  {
    name: "consume 1,000 partitions",
    setup: consume(100, 2_000_000),
    scaling: { metric: "cpuMicros", ...wide },
  },
  { name: "idle on 1,000 partitions", setup: idle, scaling: { metric: "coreShare", ...wide } },
];
const BACKLOG: Case = {
  name: "backlog on one partition",
  setup: consume(100, 200_000),
  scaling: { metric: "wallMicros", layout: [1, 6, 1], baseline: [1, 1] },
};

/** Measures the selected cases that need a broker. */
export async function* measureClients(settings: Settings): AsyncGenerator<Row> {
  const isWanted = (it: Case) => isSelected(settings, it.scaling ? scaling : comparison, it.name);
  const hasCalls = selectCases(broker, settings).length > 0;
  if (hasCalls || CASES.some(isWanted)) {
    await using kafka = await openKafka(1);
    if (!settings.isQuick) await warmUpBroker(kafka);
    const cases = CASES.filter(isWanted);
    for (const it of cases) if (!it.scaling) yield* measureCase(kafka, it, settings);
    if (hasCalls) yield* measureCalls(kafka, settings);
    for (const it of cases) if (it.scaling) yield* measureCase(kafka, it, settings);
  }
  if (isWanted(BACKLOG)) {
    await using kafka = await openKafka(3);
    yield* measureCase(kafka, BACKLOG, settings);
  }
}

/** Otherwise, the first library would share the processor with the JVM's compiler. */
async function warmUpBroker(kafka: Kafka): Promise<void> {
  await using topics = await Topics.create(kafka, 1, 6);
  await topics.fill(100_000, 1_000, 6);
}

async function* measureCalls(kafka: Kafka, settings: Settings): AsyncGenerator<Row> {
  await using topics = await Topics.create(kafka, 1, 1);
  const { nodeId, host, port } = (await topics.describe()).brokers[0]!;
  yield* measureSuite(broker, settings, { nodeId, host, port, topic: topics.names[0]! });
}

async function* measureCase(kafka: Kafka, it: Case, settings: Settings): AsyncGenerator<Row> {
  await using stack = new AsyncDisposableStack();
  const effort = CLIENT_EFFORT[settings.isQuick ? "quick" : "full"];
  const context = { kafka, effort, stack };
  const run = await it.setup(context, it.scaling?.layout ?? NARROW);
  const runBaseline = it.scaling && await it.setup(context, it.scaling.baseline);
  const [own, ...peers] = LIBRARIES;
  for (const runtime of settings.runtimes) {
    const samplers = new Map<string, () => Promise<Sample>>();
    for (const library of runBaseline ? [own] : LIBRARIES) {
      samplers.set(library, createSampler(() => run(runtime, library)));
    }
    if (runBaseline) {
      samplers.set(
        "baseline",
        createSampler(() => runBaseline(runtime, own)),
      );
    }
    const samples = await alternate(effort.rounds, samplers);
    const row = { name: it.name, runtime: runtime.name, own: summarize(samples.get(own)!) };
    if (it.scaling) {
      const baseline = { metric: it.scaling.metric, sample: summarize(samples.get("baseline")!) };
      yield { ...row, section: scaling, peers: {}, baseline };
    } else {
      const results = peers.map((peer) => [peer, compare(samples.get(peer)!, samples.get(own)!)]);
      yield { ...row, section: comparison, peers: Object.fromEntries(results) };
    }
  }
}

function createSampler(run: () => Promise<Outcome>): () => Promise<Sample> {
  let last: Outcome | undefined;
  return async () => {
    if (!last || last.elapsedMs < LONG_RUN_MS) last = await run();
    return last.sample;
  };
}

function produce(valueBytes: number, recordsPerCall: number, concurrency: number): Setup {
  return send(valueBytes, (topics) => ({ kind: "produce", topics, recordsPerCall, concurrency }));
}

function send(valueBytes: number, createWorkload: (topics: string[]) => Workload): Setup {
  return async (context, [count, partitions]) => {
    const create = () => Topics.create(context.kafka, count, partitions);
    // A new topic for each run frees the disk, but creating many topics takes seconds.
    const shared = count > 1 ? context.stack.use(await create()) : undefined;
    return async (runtime, library) => {
      await using temporary = shared ? undefined : await create();
      const topics = shared ?? temporary!;
      const before = await topics.countRecords();
      const workload = createWorkload(topics.names);
      const outcome = await runWorker(context, runtime, { library, valueBytes, workload });
      const written = await topics.countRecords() - before;
      assert(
        written === outcome.sent,
        `${library} sent ${outcome.sent} records but wrote ${written}`,
      );
      return outcome;
    };
  };
}

function consume(valueBytes: number, fullCount: number): Setup {
  return async (context, layout) => {
    const count = fullCount * context.effort.scale;
    const warmUp = await createBacklog(context, NARROW, count / 5, valueBytes);
    const backlog = await createBacklog(context, layout, count, valueBytes);
    const workload = { kind: "consume", warmUp, backlog } as const;
    return (runtime, library) => runWorker(context, runtime, { library, valueBytes, workload });
  };
}

async function idle(context: Context, layout: Layout): Promise<Run> {
  const valueBytes = 100;
  const backlog = await createBacklog(context, layout, 1_000, valueBytes);
  const workload = { kind: "idle", backlog } as const;
  return (runtime, library) => runWorker(context, runtime, { library, valueBytes, workload });
}

async function createBacklog(
  { kafka, stack }: Context,
  [topicCount, partitions, filled = partitions]: Layout,
  count: number,
  valueBytes: number,
): Promise<Backlog> {
  const topics = stack.use(await Topics.create(kafka, topicCount, partitions));
  await topics.fill(count, valueBytes, filled);
  return { topics: topics.names, count };
}

async function runWorker(
  { kafka: { brokers }, effort: { warmUpMs, sampleMs } }: Context,
  { name, command: [program, ...args] }: Runtime,
  task: Pick<Job, "library" | "valueBytes" | "workload">,
): Promise<Outcome> {
  const job: Job = { ...task, brokers, warmUpMs, sampleMs };
  const { stdout } = await promisify(execFile)(
    program!,
    [...args, "client_worker.js", JSON.stringify(job)],
    { cwd: APPLICATION, env: { ...process.env, NODE_NO_WARNINGS: "1" }, timeout: RUN_TIMEOUT_MS },
  ).catch(({ killed, stderr }) => {
    const reason = killed ? `Not all records arrived within ${RUN_TIMEOUT_MS} ms` : stderr;
    throw new Error(`${task.library} failed on ${name}: ${reason}`);
  });
  return JSON.parse(stdout.split("\n").at(-1)!);
}
