// Measures complete producers and consumers with a real broker on the same machine.

import type { Job, Workload } from "./client_worker.ts";
import { listGroups } from "./highlights.ts";
import {
  createBacklog,
  createTopics,
  createUsedTopics,
  provideKafka,
  startTrickle,
  type Topics,
} from "./kafka.ts";
import {
  ClientFailure,
  OPTIONAL_CLIENTS,
  type Row,
  runContest,
  type Runtime,
  type Sample,
  type Settings,
} from "./measure.ts";
import type { Usage } from "./peers/client.ts";
import * as usages from "./usages.ts";
import { Workers } from "./workers.ts";

/** How long to measure. `scale` multiplies the sizes of the backlogs and the warm-up of the JVM. */
const EFFORT = {
  full: { warmUpMs: 1_000, sampleMs: 1_000, coldCount: 2_000, rounds: 5, scale: 1 },
  quick: { warmUpMs: 100, sampleMs: 150, coldCount: 200, rounds: 1, scale: 0.1 },
};
/** How long Java's client runs each case before the first round. */
const JVM_WARM_UP_MS = 15_000;

type Layout = Parameters<typeof createTopics>[1];
type Case = [name: string, valueBytes: number, Workload, readonly Usage[], layout?: Layout];

const SEND: Workload = { kind: "produce" };
const TRICKLE: Workload = { kind: "trickle" };
const MANY_PARTITIONS = { partitions: 1_000 };
const MANY_TOPICS = { topics: 1_000, partitions: 1 };
/**
 * The topics of a `layout` serve all runs, because creating them takes seconds. Those cases come
 * last, so that the broker does not have their partitions during the others.
 */
const CASES: readonly Case[] = [
  ["send each, 100 B", 100, SEND, usages.SEND_EACH],
  ["send in bulk, 100 B", 100, SEND, usages.SEND_IN_BULK],
  ["send in bulk, 1 kB", 1_000, SEND, usages.SEND_IN_BULK],
  ["await each send, 100 B", 100, { kind: "await" }, usages.DEFAULTS],
  ["consume, 100 B", 100, { kind: "consume", count: 500_000 }, usages.listLocalConsumers(100)],
  ["consume, 1 kB", 1_000, { kind: "consume", count: 150_000 }, usages.listLocalConsumers(1_000)],
  ["consume with for await, 100 B", 100, { kind: "consume", count: 500_000 }, usages.ITERATORS],
  ["send to handler, 100 B", 100, { kind: "latency" }, usages.SEND_TO_HANDLER],
  ["consume 90 per second", 100, TRICKLE, usages.DEFAULTS, {}],
  ["consume 90 per second, 1,000 partitions", 100, TRICKLE, usages.DEFAULTS, MANY_PARTITIONS],
  ["send in bulk, 1,000 partitions", 100, SEND, usages.SEND_TO_PARTITIONS, MANY_PARTITIONS],
  ["first send to 1,000 topics", 100, { kind: "manyTopics" }, usages.SEND_TO_TOPICS, MANY_TOPICS],
];

/** Measures the selected cases on every runtime, and checks that every record arrives. */
export async function measureClients(settings: Settings): Promise<void> {
  const cases = CASES.filter(([name]) => settings.isSelected(name));
  if (cases.length === 0) return;
  const { rounds, scale, ...durations } = EFFORT[settings.effort];
  await using brokerStack = new AsyncDisposableStack();
  const servers = await provideKafka(brokerStack);
  // Otherwise, the first library would share the processor with the JVM's compiler.
  brokerStack.use(await createBacklog(servers, 100_000 * scale, 1_000));
  const workers = brokerStack.use(new Workers());

  const layouts = new Map<Layout, Topics>();
  for (const [name, valueBytes, workload, allUsages, layout] of cases) {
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
    const target = { brokers: servers.split(","), clientId: "bench" };
    const job = { ...durations, target, valueBytes, workload, backlogs };
    const rows: Row[] = [];
    for (const runtime of settings.runtimes) {
      const selected = allUsages.filter(({ library }) =>
        settings.clients.includes(library) &&
        (runtime.name === "Node" || !OPTIONAL_CLIENTS.some((it) => it === library))
      );
      const contenders = selected.map((usage) => ({
        library: usage.library,
        usage: usages.describeUsage(usage),
        run: () => run(workers, runtime, { ...job, usage }, shared),
      }));
      const java = contenders.filter(({ library }) => library === "Java");
      const warmAtMs = performance.now() + JVM_WARM_UP_MS * scale;
      while (java.length > 0 && performance.now() < warmAtMs) await runContest(1, java);

      const phases = await runContest(rounds, contenders, listGroups(name));
      for (const [phase, results] of phases.entries()) {
        const suffix = phases.length > 1 ? [", cold", ", warm"][phase] : "";
        rows.push({ section: "clients", name: name + suffix, runtime: runtime.name, results });
      }
    }
    settings.report(name, rows);
  }
}

async function run(
  workers: Workers,
  runtime: Runtime,
  job: Omit<Job, "topics" | "partitions">,
  shared: Topics | undefined,
): Promise<readonly Sample[]> {
  await using stack = new AsyncDisposableStack();
  // A new topic for each run frees the disk.
  const { names: topics, partitions, countRecords } = shared ??
    stack.use(await createTopics(job.target.brokers.join()));
  const countBefore = shared ? await countRecords() : 0;
  const { samples, sent } = await workers.run(runtime, { ...job, topics, partitions });
  if (sent > 0) {
    const written = await countRecords() - countBefore;
    if (written !== sent) throw new ClientFailure(`The log has ${written} of ${sent} records`);
  }
  return samples;
}
