// Measures producers and consumers whose broker is far away. Each run has a simulated link of its
// own, so that several can run at once.

import { setTimeout as sleep } from "node:timers/promises";
import { Forwarder } from "../interop/cluster/forwarder.ts";
import type { LinkOptions } from "../support/link.ts";
import { findFreePort } from "../support/ports.ts";
import { list } from "./data.ts";
import { listGroups } from "./highlights.ts";
import {
  createBacklog,
  createTopics,
  startBroker,
  startCoordinator,
  type Topics,
} from "./kafka.ts";
import {
  ClientFailure,
  type Contender,
  type Result,
  runContest,
  type Runtime,
  type Sample,
  type Settings,
} from "./measure.ts";
import type { Acks, Usage } from "./peers/client.ts";
import { Relay } from "./relay.ts";
import * as usages from "./usages.ts";
import { Workers } from "./workers.ts";

interface Case {
  readonly section: "wide" | "narrow" | "firstRecord";
  readonly name: string;
  readonly link: LinkOptions;
  /** The producer's setting. A case without it is a consumer's. */
  readonly acks?: Acks;
  readonly partitions: number;
  readonly count: number;
  /** A client fails if it has not finished after this time. */
  readonly limitMs: number;
}

/** `scale` multiplies the sizes of the backlogs. */
const EFFORT = {
  full: { rounds: 3, jvmWarmUps: 10, scale: 1 },
  quick: { rounds: 1, jvmWarmUps: 1, scale: 0.1 },
};
const VALUE_BYTES = 1_000;
const WIDE_BITS_PER_SECOND = 50_000_000;
const WARM_UP_LINK = { roundTripMs: 0, bitsPerSecond: 1e10 };
/** With more cases at once, the clients that need the most CPU time lose throughput on two cores. */
const DISTANCES = [
  { roundTripMs: 400, concurrency: 3 },
  { roundTripMs: 80, concurrency: 2 },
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
      // With six partitions and 10 ms, every client fills the link.
      DISTANCES.filter((it) => partitions === 1 || it.roundTripMs > 10).map((
        { roundTripMs },
      ): Case => ({
        ...role,
        section: "wide",
        name: `${role.name}, ${partitions} partition${
          partitions > 1 ? "s" : ""
        }, ${roundTripMs} ms`,
        link: { roundTripMs, bitsPerSecond: WIDE_BITS_PER_SECOND },
        partitions,
        count: 20_000,
        limitMs: 60_000,
      }))
    )
  ),
  // This backlog takes 160 s, which is longer than the default delivery timeout of 120 s.
  ...ROLES.map((role): Case => ({
    ...role,
    section: "narrow",
    name: `${role.name}, 256 kbit/s`,
    link: { roundTripMs: 80, bitsPerSecond: 256_000 },
    partitions: 6,
    count: 5_000,
    limitMs: 240_000,
  })),
  ...[{ name: "send", acks: "all" } as const, { name: "consume" }].map((role): Case => ({
    ...role,
    section: "firstRecord",
    name: `${role.name} the first record`,
    link: { roundTripMs: 400, bitsPerSecond: WIDE_BITS_PER_SECOND },
    partitions: 1,
    count: 1,
    limitMs: 20_000,
  })),
];

/** Measures the selected cases on Node. */
export async function measureDistance(settings: Settings): Promise<void> {
  const runtime = settings.runtimes.find(({ name }) => name === "Node");
  const { rounds, jvmWarmUps, scale } = EFFORT[settings.effort];
  const cases = CASES.filter(({ name }) => settings.isSelected(name))
    .map((it) => ({ ...it, count: Math.ceil(it.count * scale) }));
  if (!runtime || cases.length === 0) return;

  await using stack = new AsyncDisposableStack();
  const relay = new Relay();
  const relayPort = await findFreePort();
  const servers = `127.0.0.1:${relayPort}`;
  const broker = await startBroker(stack, `advertised.listeners=PLAINTEXT://${servers}`);
  const forwarder = await Forwarder.start(
    broker.port,
    (...ends) => relay.carry(...ends),
    relayPort,
  );
  stack.defer(() => forwarder.stop());
  const backlogs = new Map<string, Topics>();
  for (const { name, count, partitions } of cases.filter(({ acks }) => acks === undefined)) {
    backlogs.set(name, stack.use(await createBacklog(servers, count, VALUE_BYTES, partitions)));
  }
  await startCoordinator(servers);
  const environment = { runtime, servers, relay, backlogs, workers: stack.use(new Workers()) };

  const listContenders = (it: Case): Contender[] =>
    listUsages(it).filter(({ library }) => settings.clients.includes(library)).map((usage) => ({
      library: usage.library,
      usage: usages.describeUsage(usage),
      run: async () => [await run(it, usage, environment)],
    }));
  // One case of each kind warms up the JVMs of Java's client and of the broker.
  for (const [it] of Map.groupBy(cases, ({ section, acks }) => `${section} ${acks}`).values()) {
    const contenders = listContenders({ ...it!, link: WARM_UP_LINK });
    await runContest(jvmWarmUps, contenders.filter(({ library }) => library === "Java"));
  }

  const report = ({ section, name }: Case, results: Result[]) =>
    settings.report(name, [{ section, name, runtime: runtime.name, results }]);
  const { firstRecord = [], narrow = [], wide = [] } = Object.groupBy(cases, (it) => it.section);
  async function runCases(selected: readonly Case[], concurrency: number): Promise<void> {
    const queue = selected.values();
    await Promise.all(list(concurrency, async () => {
      for (const it of queue) {
        report(it, (await runContest(rounds, listContenders(it), listGroups(it.name))).flat());
      }
    }));
  }
  /** A narrow link takes minutes but little CPU time, so all clients run once and together. */
  async function runNarrowCase(it: Case): Promise<void> {
    const contests = listContenders(it).map((contender) => runContest(1, [contender]));
    report(it, (await Promise.all(contests)).flat(2));
  }
  async function runWideCases(): Promise<void> {
    if (narrow.length > 0) await sleep(START_MS);
    for (const { roundTripMs, concurrency } of DISTANCES) {
      await runCases(wide.filter(({ link }) => link.roundTripMs === roundTripMs), concurrency);
    }
  }
  // These times include the client's start, which any other work would slow down.
  await runCases(firstRecord, 1);
  await Promise.all([...narrow.map(runNarrowCase), runWideCases()]);
}

function listUsages({ section, acks, partitions }: Case): readonly Usage[] {
  switch (section) {
    case "wide":
      return acks
        ? usages.listWideLinkProducers(acks, partitions)
        : usages.listWideLinkConsumers(partitions);
    case "narrow":
      return acks ? usages.listNarrowLinkProducers(acks) : usages.NARROW_LINK_CONSUMERS;
    case "firstRecord":
      return acks ? usages.FIRST_RECORD_PRODUCERS : usages.FIRST_RECORD_CONSUMERS;
  }
}

interface Environment {
  readonly runtime: Runtime;
  readonly servers: string;
  readonly relay: Relay;
  readonly workers: Workers;
  /** The topic of each consumer's case, by the name of the case. */
  readonly backlogs: ReadonlyMap<string, Topics>;
}

async function run(
  { section, name, link, acks, partitions, count, limitMs }: Case,
  usage: Usage,
  { runtime, servers, relay, workers, backlogs }: Environment,
): Promise<Sample> {
  await using stack = new AsyncDisposableStack();
  const topic = backlogs.get(name) ?? stack.use(await createTopics(servers, { partitions }));
  const route = relay.addRoute(link);
  const { sent, progress } = await workers.run(runtime, {
    usage,
    target: { brokers: [servers], clientId: route.clientId },
    workload: acks === undefined
      ? { kind: "readBacklog", count, limitMs }
      : { kind: "sendBacklog", count, limitMs, acks },
    topics: topic.names,
    partitions,
    valueBytes: VALUE_BYTES,
    backlogs: [],
    warmUpMs: 0,
    sampleMs: 0,
    coldCount: 0,
  }, limitMs + GRACE_MS);
  const { done, startedAtMs, endedAtMs } = progress!;
  if (done < count) {
    throw new ClientFailure(`${done} of ${count} records arrived within ${limitMs / 1_000} s`);
  }
  if (!route.firstTransferAtMs) throw new Error(`${usage.library} did not use the link`);
  if (acks !== undefined) {
    const written = await topic.countRecords();
    if (written !== sent) throw new ClientFailure(`The log has ${written} of ${sent} records`);
  }
  return section === "firstRecord"
    ? { roundTrips: (endedAtMs - startedAtMs) / link.roundTripMs }
    : { wallMicros: 1_000 * (endedAtMs - route.firstTransferAtMs) / done };
}
