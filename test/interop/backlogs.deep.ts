// Gives the same backlogs to Java's consumer and to ours, both with their default options, and
// compares what a backlog costs. The tests compare counts, because times depend on the machine.

import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { existsSync, writeFileSync } from "node:fs";
import type { Socket } from "node:net";
import { join as joinPath } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { connectAdmin, connectConsumer, connectProducer } from "../../mod.ts";
import { range } from "../support/lists.ts";
import { Program } from "../support/program.ts";
import { createOrders } from "./backlogs/orders.ts";
import { runJavaHandlers, runOurHandlers } from "./backlogs/programs.ts";
import { Cluster } from "./broker.ts";
import { eventually } from "../support/eventually.ts";
import { JavaClients } from "./mixed_groups/java_clients.ts";

/** How many times Java's figure ours may be. The aim is two, and the rest is a margin for chance. */
const MAX_FACTOR = 3;
const TIMEOUT_MS = 120_000;
/** Node publishes each new TCP connection of this process here. */
const SOCKET_CHANNEL = "net.client.socket";

/** A topic's records, and how long they take to handle. */
interface Backlog {
  readonly topic: string;
  readonly partitions: number;
  readonly recordsPerPartition: number;
  readonly recordBytes: number;
  /** The handler sleeps `sleepMs` after every `interval` records of a partition. */
  readonly sleepMs: number;
  readonly interval: number;
}

/** What the members of one group have done. */
interface Group {
  readonly id: string;
  readonly handled: { readonly partition: number; readonly offset: number }[];
  /** What the members have read from their sockets. It is complete once they have closed. */
  receivedBytes: number;
}

/** Starts a member, and returns a function that closes it. */
type Join = (backlog: Backlog, group: Group) => () => Promise<unknown>;

// Kafka's default delay lets the members that start together join in one rebalance.
const cluster = await Cluster.start({ KAFKA_EXTRA: "group.initial.rebalance.delay.ms=3000" });
const bootstrapServers = `127.0.0.1:${cluster.ports[0]}`;
const jvm = new JavaClients(cluster);
let memberCount = 0;

const joinJava: Join = ({ topic, sleepMs, interval }, group) => {
  const name = `member-${memberCount++}`;
  const running = jvm.run(["work", topic, group.id, name, `${sleepMs}`, `${interval}`], (line) => {
    const [type, first, second] = line.split(" ");
    if (type === "received") group.receivedBytes += Number(first);
    else group.handled.push({ partition: Number(first), offset: Number(second) });
  });
  return () => Promise.all([jvm.run(["leave", name]), running]);
};

const joinOurs: Join = ({ topic, sleepMs, interval }, group) => {
  const connecting = connectConsumer({ bootstrapServers, groupId: group.id, topics: [topic] });
  const running = connecting.then((consumer) =>
    consumer.forEach(({ partition, offset }) => {
      group.handled.push({ partition, offset: Number(offset) });
      return Number(offset) % interval === 0 ? sleep(sleepMs) : undefined;
    })
  );
  return () => Promise.all([connecting.then((consumer) => consumer.close()), running]);
};

async function write({ topic, partitions, recordsPerPartition, recordBytes }: Backlog) {
  const admin = await connectAdmin({ bootstrapServers });
  const producer = await connectProducer({ bootstrapServers, batchSize: 16_384 }); // As in Java.
  await admin.createTopics([{ name: topic, partitions, replicationFactor: 1 }]);
  const value = new Uint8Array(recordBytes);
  await producer.sendAll(function* () {
    for (let i = 0; i < partitions * recordsPerPartition; i++) {
      yield { topic, partition: i % partitions, value };
    }
  }());
  await Promise.all([admin.close(), producer.close()]);
}

/** Creates a topic, and lets kcat write the same values to each partition, compressed with lz4. */
async function writeWithKcat(topic: string, partitions: number, values: readonly string[]) {
  const admin = await connectAdmin({ bootstrapServers });
  await admin.createTopics([{ name: topic, partitions, replicationFactor: 1 }]);
  await admin.close();
  const file = joinPath(cluster.directory, `${topic}.txt`);
  writeFileSync(file, values.join("\n"));
  // With this linger, batches reach librdkafka's default size of 1 MB even on a busy machine.
  const args = ["-P", "-b", bootstrapServers, "-t", topic, "-z", "lz4", "-X", "linger.ms=1000"];
  const programs = range(partitions).map((partition) =>
    new Program("kcat", [...args, "-p", `${partition}`, "-l", file])
  );
  await Promise.all(programs.map((program) => program.finish()));
}

/**
 * Lets a new group handle `count` records, and checks that it has skipped none. At even intervals,
 * `replacements` of its members are closed and replaced.
 */
async function consume(
  join: Join,
  backlog: Backlog,
  { count, members, replacements }: Record<"count" | "members" | "replacements", number>,
): Promise<Group> {
  const group: Group = { id: `${backlog.topic}-${join.name}`, handled: [], receivedBytes: 0 };
  // `bytesReceived` would leave out what our consumer discards as soon as it arrives.
  const sockets: Socket[] = [];
  const addSocket = (message: unknown) => sockets.push((message as { socket: Socket }).socket);
  subscribe(SOCKET_CHANNEL, addSocket);
  const running = range(0, members).map(() => join(backlog, group));
  try {
    for (const step of range(1, replacements + 2)) {
      const due = step * count / (replacements + 1);
      await eventually(() => expect(group.handled.length).toBeGreaterThanOrEqual(due), TIMEOUT_MS);
      if (step > replacements) break;
      await running.shift()!();
      running.push(join(backlog, group));
    }
  } finally {
    unsubscribe(SOCKET_CHANNEL, addSocket);
    await Promise.all(running.map((close) => close()));
  }
  for (const { bytesRead } of sockets) group.receivedBytes += bytesRead;
  for (const partition of range(0, backlog.partitions)) {
    const records = group.handled.filter((it) => it.partition === partition);
    const offsets = new Set(records.map(({ offset }) => offset));
    expect(offsets.size, `records of partition ${partition}`).toBeGreaterThan(0);
    const skipped = range(0, offsets.size).filter((offset) => !offsets.has(offset));
    expect(skipped, `skipped offsets of partition ${partition}`).toEqual([]);
  }
  return group;
}

it("the last of 60 partitions with a backlog starts about as soon as in Java", async () => {
  const sizes = { partitions: 60, recordsPerPartition: 2_048, recordBytes: 4_000 };
  const backlog = { topic: "turns", ...sizes, sleepMs: 1, interval: 8 };
  const count = sizes.partitions * sizes.recordsPerPartition;
  await write(backlog);
  const measure = async (join: Join) => {
    const { handled } = await consume(join, backlog, { count, members: 1, replacements: 0 });
    expect(handled.length).toBe(count);
    return handled.findLastIndex(({ offset }) => offset === 0);
  };
  const java = await measure(joinJava);
  const ours = await measure(joinOurs);
  console.log(`Records before the last partition's first, of ${count}: Java ${java}, ours ${ours}`);
  expect(ours).toBeLessThanOrEqual(MAX_FACTOR * java);
});

it("a slow group whose members are replaced downloads about as much as Java's", async () => {
  // Each partition has more than a member could buffer.
  const sizes = { partitions: 6, recordsPerPartition: 40_000, recordBytes: 1_000 };
  const backlog = { topic: "replacements", ...sizes, sleepMs: 10, interval: 1 };
  await write(backlog);
  const measure = async (name: string, join: Join) => {
    const group = await consume(join, backlog, { count: 24_000, members: 6, replacements: 3 });
    const fetchedMb = group.receivedBytes / 1e6;
    const handledMb = group.handled.length * sizes.recordBytes / 1e6;
    console.log(`${name}: ${fetchedMb.toFixed()} MB fetched for ${handledMb.toFixed()} MB handled`);
    expect(fetchedMb).toBeGreaterThan(handledMb);
    return fetchedMb / handledMb;
  };
  const java = await measure("Java", joinJava);
  expect(await measure("Ours", joinOurs)).toBeLessThanOrEqual(MAX_FACTOR * java);
});

it("60 concurrent handlers download about as much as Java's thread pool", async () => {
  // The brokers store about 119 MB. One decompressed batch of each partition exceeds `fetchMaxBytes`.
  const [topic, partitions, recordsPerPartition, sleepMs] = ["handlers", 60, 3_500, 5];
  await writeWithKcat(topic, partitions, createOrders(recordsPerPartition));
  const args = [bootstrapServers, topic, partitions, recordsPerPartition, sleepMs].map(String);
  const measure = async (name: string, run: typeof runOurHandlers) => {
    const { offsets, receivedBytes, cpuMs, peakResidentBytes } = await run(args);
    console.log(
      `${name}: ${(receivedBytes / 1e6).toFixed()} MB fetched, with ${
        (cpuMs / 1e3).toFixed(1)
      } s ` +
        `of CPU time and at most ${(peakResidentBytes / 1e6).toFixed()} MB of resident memory`,
    );
    for (const partition of range(partitions)) {
      expect(offsets[partition], `${name}, partition ${partition}`).toEqual(
        range(recordsPerPartition),
      );
    }
    expect(receivedBytes, `${name}, bytes fetched`).toBeGreaterThan(100e6);
    return receivedBytes;
  };
  const java = await measure("Java", runJavaHandlers);
  expect(await measure("Ours", runOurHandlers)).toBeLessThanOrEqual(1.3 * java);
});

it("the test cluster shuts down and its directory is removed", async () => {
  await Program.killAll();
  await cluster.stop();
  expect(existsSync(cluster.directory)).toBe(false);
});
