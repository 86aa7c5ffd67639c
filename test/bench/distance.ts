// Measures producers and consumers whose broker is far away. Each run has a process and a simulated
// link of its own, so that several can run at once.

import type { Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { connectConsumer } from "kafka-wire";
import { Fetch, Produce } from "kafka-wire/messages";
import { FrameReader } from "../../codec/protocol/frame/mod.ts";
import { Forwarder } from "../interop/cluster/forwarder.ts";
import { Link, type LinkOptions } from "../support/link.ts";
import { runWorker, WorkerError } from "./clients.ts";
import { createBacklog, createTopics, startBroker, type Topics } from "./kafka.ts";
import type { Library, Runtime, Settings } from "./measure.ts";
import { type Acks, CLIENTS, supportsAcks } from "./peers/clients.ts";

/** The results of one case. A library that lacks the case's options has none. */
export interface DistanceRow {
  readonly table: "wide" | "narrow" | "firstRecord";
  readonly name: string;
  readonly results: ReadonlyMap<Library, DistanceResult>;
}

/** Round trips in the table `firstRecord`, and otherwise records per second. */
export type DistanceResult = { readonly value: number } | { readonly failure: string };

interface Case {
  readonly table: DistanceRow["table"];
  readonly name: string;
  readonly link: LinkOptions;
  /** The producer's setting. A case without it is a consumer's. */
  readonly acks?: Acks;
  readonly partitions: number;
  readonly count: number;
  /** When a client that has not finished is stopped. That is a failure, unless the link is wide. */
  readonly limitMs: number;
}

const VALUE_BYTES = 1_000;
const WIDE_BITS_PER_SECOND = 50_000_000;
/** The longer the round trip, the less a busy processor matters, and the more run at once. */
const DISTANCES = [
  { roundTripMs: 400, concurrency: 5 },
  { roundTripMs: 80, concurrency: 3 },
  { roundTripMs: 10, concurrency: 2 },
];
/** How long the processes on the narrow links keep the processor busy while they start. */
const START_MS = 10_000;
/** The time for a process to start and exit, after which it is killed. */
const GRACE_MS = 60_000;
const ROLES = [
  { name: "send, acks=all", acks: "all" },
  { name: "send, acks=1", acks: 1 },
  { name: "consume" },
] as const;

const CASES: readonly Case[] = [
  ...ROLES.flatMap((role) =>
    [1, 6].flatMap((partitions) =>
      DISTANCES.toReversed().map(({ roundTripMs }): Case => ({
        ...role,
        table: "wide",
        name: `${role.name}, ${partitions} partition${
          partitions > 1 ? "s" : ""
        }, ${roundTripMs} ms`,
        link: { roundTripMs, bitsPerSecond: WIDE_BITS_PER_SECOND },
        partitions,
        count: 20_000,
        limitMs: 20_000,
      }))
    )
  ),
  // This backlog takes 160 s, which is longer than the default delivery timeout of 120 s.
  ...ROLES.map((role): Case => ({
    ...role,
    table: "narrow",
    name: `${role.name}, 256 kbit/s`,
    link: { roundTripMs: 80, bitsPerSecond: 256_000 },
    partitions: 6,
    count: 5_000,
    limitMs: 240_000,
  })),
  ...[{ name: "send", acks: "all" } as const, { name: "consume" }].map((role): Case => ({
    ...role,
    table: "firstRecord",
    name: `${role.name} the first record`,
    link: { roundTripMs: 400, bitsPerSecond: WIDE_BITS_PER_SECOND },
    partitions: 1,
    count: 1,
    limitMs: 20_000,
  })),
];

/** Measures the selected cases on Node. A client that fails has the reason as its result. */
export async function measureDistance(settings: Settings): Promise<DistanceRow[]> {
  const runtime = settings.runtimes.find(({ name }) => name === "Node");
  const scale = settings.effort === "quick" ? 0.1 : 1;
  const cases = CASES.filter(({ name }) => name.includes(settings.only)).map((it) => ({
    ...it,
    count: Math.ceil(it.count * scale),
    results: new Map<Library, DistanceResult>(),
  }));
  if (!runtime || cases.length === 0) return [];

  await using stack = new AsyncDisposableStack();
  const brokerPort = await startBroker(stack);
  const servers = `127.0.0.1:${brokerPort}`;
  const backlogs = new Map<Case, Topics>();
  for (const it of cases.filter(({ acks }) => acks === undefined)) {
    backlogs.set(it, stack.use(await createBacklog(servers, it.count, VALUE_BYTES, it.partitions)));
  }
  await startCoordinator(servers);
  const { signal } = stack.adopt(new AbortController(), (it) => it.abort());

  async function runAll(selected: typeof cases, concurrency = Infinity): Promise<void> {
    const runs = selected.flatMap((it) =>
      (Object.keys(CLIENTS) as Library[])
        .filter((library) => supportsAcks(library, it.acks ?? "all"))
        .map((library) => [it, library] as const)
    );
    const queue = runs.values();
    await Promise.all(
      runs.slice(0, concurrency).map(async () => {
        for (const [it, library] of queue) {
          await using runStack = new AsyncDisposableStack();
          const topic = backlogs.get(it) ??
            runStack.use(await createTopics(servers, { partitions: it.partitions }));
          it.results.set(
            library,
            await run(it, library, { runtime: runtime!, brokerPort, topic, signal }),
          );
        }
      }),
    );
  }

  const { firstRecord = [], narrow = [], wide = [] } = Object.groupBy(cases, (it) => it.table);
  async function runWideCases(): Promise<void> {
    if (narrow.length > 0) await sleep(START_MS);
    for (const { roundTripMs, concurrency } of DISTANCES) {
      await runAll(wide.filter(({ link }) => link.roundTripMs === roundTripMs), concurrency);
    }
  }
  await runAll(firstRecord, 2);
  // The narrow links take minutes but little CPU time.
  await Promise.all([runAll(narrow), runWideCases()]);
  return cases;
}

interface Environment {
  readonly runtime: Runtime;
  readonly brokerPort: number;
  readonly topic: Topics;
  readonly signal: AbortSignal;
}

async function run(
  { table, link: linkOptions, acks, partitions, count, limitMs }: Case,
  library: Library,
  { runtime, brokerPort, topic, signal }: Environment,
): Promise<DistanceResult> {
  const link = new Link(linkOptions);
  let firstRequestAtMs = Infinity;
  const forwarder = await Forwarder.start(brokerPort, (client, broker) => {
    link.carry(client, broker);
    onFirstProduceOrFetch(client, () => firstRequestAtMs = Math.min(firstRequestAtMs, Date.now()));
  });
  // Most peers put a whole call in one request, and 1,000 records would outlast their timeouts.
  const recordsPerCall = table === "narrow" ? 100 : 1_000;
  const transfer = { count, limitMs, forwarderPort: forwarder.port };
  try {
    const { sent, progress } = await runWorker(runtime, {
      library,
      brokers: [`127.0.0.1:${brokerPort}`],
      workload: acks === undefined
        ? { kind: "readBacklog", ...transfer }
        : { kind: "sendBacklog", ...transfer, acks, recordsPerCall },
      topics: topic.names,
      partitions,
      valueBytes: VALUE_BYTES,
      backlogs: [],
      warmUpMs: 0,
      sampleMs: 0,
      coldCount: 0,
    }, { timeoutMs: limitMs + GRACE_MS, signal });
    const { done, startedAtMs, endedAtMs } = progress!;
    if (done < (table === "wide" ? 1 : count)) {
      return { failure: `${done} of ${count} records arrived within ${limitMs / 1_000} s` };
    }
    if (firstRequestAtMs === Infinity) throw new Error(`${library} did not use the link`);
    if (acks !== undefined) {
      const written = await topic.countRecords();
      if (written < done || written > sent) {
        return {
          failure: `The log has ${written} records, of ${sent} sent and ${done} acknowledged`,
        };
      }
    }
    return table === "firstRecord"
      ? { value: (endedAtMs - startedAtMs) / linkOptions.roundTripMs }
      : { value: 1_000 * done / (endedAtMs - firstRequestAtMs) };
  } catch (error) {
    if (!(error instanceof WorkerError)) throw error;
    return { failure: error.reason };
  } finally {
    await forwarder.stop();
  }
}

function onFirstProduceOrFetch(client: Socket, notify: () => void): void {
  const reader = new FrameReader();
  client.on("data", function read(bytes: Uint8Array) {
    reader.push(bytes);
    for (let frame = reader.next(); frame; frame = reader.next()) {
      const apiKey = new DataView(frame.buffer, frame.byteOffset).getInt16(4);
      if (apiKey !== Produce.key && apiKey !== Fetch.key) continue;
      client.off("data", read);
      return notify();
    }
  });
}

/** A new broker creates its offsets topic for the first group, which has to retry meanwhile. */
async function startCoordinator(bootstrapServers: string): Promise<void> {
  await using topic = await createBacklog(bootstrapServers, 1, VALUE_BYTES);
  await using consumer = await connectConsumer({
    bootstrapServers,
    groupId: topic.name,
    topics: topic.names,
  });
  for await (const _ of consumer) break;
}
