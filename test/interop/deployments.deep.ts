// Replaces the members of groups one after another on real nodes, while their work is uneven.
// The durations are only printed.

import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import {
  connectAdmin,
  connectCluster,
  connectConsumer,
  connectProducer,
  type Consumer,
  type ConsumerOptions,
} from "../../mod.ts";
import { FindCoordinator, OffsetFetch } from "../../codec/protocol/catalog/mod.ts";
import { range } from "../support/lists.ts";
import { Program } from "../support/program.ts";
import { callUntilSuccess } from "../support/until_success.ts";
import { Broker, Cluster } from "./broker.ts";
import { Copiers } from "./deployments/copiers.ts";
import { type Loop, Service, type Work } from "./deployments/service.ts";
import { eventually } from "../support/eventually.ts";
import { JavaClients } from "./mixed_groups/java_clients.ts";
import { Group, java, kafkajs, type Member } from "./mixed_groups/members.ts";

const PARTITIONS = 6;
/** Each member then has more partitions than handlers, so that its batches span them. */
const BATCH_PARTITIONS = 24;
const MEMBERS = 3;
const DEPLOYMENTS = 6;
const TIMEOUT_MS = 120_000;
const QUICK_HEARTBEATS = [
  "group.consumer.heartbeat.interval.ms=500",
  "group.consumer.min.heartbeat.interval.ms=500",
];

type Protocol = Partial<ConsumerOptions>;

const classic = (strategy: "range" | "cooperative-sticky" | "RoundRobinAssigner"): Protocol => (
  { partitionAssignmentStrategy: [strategy], heartbeatIntervalMs: 500 }
);
const PROTOCOLS = {
  eager: classic("range"),
  cooperative: classic("cooperative-sticky"),
  consumer: { groupProtocol: "consumer" },
} satisfies Record<string, Protocol>;

const cluster = await Cluster.start({ KAFKA_EXTRA: QUICK_HEARTBEATS.join("\n") });

/** Creates a topic, and returns the service that reads it. The test's end closes all clients. */
async function setUp(
  ports: readonly number[],
  name: string,
  protocol: Protocol,
  loop: Loop = "forEach",
  chooseWork?: (index: number) => Work,
) {
  const bootstrapServers = `127.0.0.1:${ports[0]}`;
  const admin = await connectAdmin({ bootstrapServers });
  const client = await connectCluster({ bootstrapServers });
  const producer = await connectProducer({ bootstrapServers });
  const service = new Service(name, { bootstrapServers, ...protocol }, loop, chooseWork);
  onTestFinished(async () => {
    await service.closeAll();
    await Promise.all([admin.close(), client.close(), producer.close()]);
    console.log(service.formatCounts());
  });
  const partitions = loop === "forEach" ? PARTITIONS : BATCH_PARTITIONS;
  const sizes = { partitions, replicationFactor: ports.length };
  const names = loop === "copy" ? [name, service.output] : [name];
  await admin.createTopics(names.map((name) => ({ name, ...sizes })));
  // This creates the offsets topic, for which kafkajs would not wait long enough.
  await callUntilSuccess(client, FindCoordinator, { coordinatorKeys: [name] });

  async function readCommits() {
    const partitionIndexes = Array.from({ length: partitions }, (_, i) => i);
    const groups = [{ groupId: name, topics: [{ name, partitionIndexes }] }];
    const route = { coordinator: "group", key: name } as const;
    const response = await callUntilSuccess(client, OffsetFetch, { groups }, { route });
    return response.groups[0]!.topics[0]!.partitions;
  }
  return { bootstrapServers, service, producer, readCommits };
}

type Site = Awaited<ReturnType<typeof setUp>>;

/**
 * Works through a backlog and live traffic while it replaces each member twice, and then until the
 * group has committed everything.
 *
 * @param afterEach Runs after each replacement.
 */
async function deploy(site: Site, afterEach: (round: number) => unknown): Promise<void> {
  const { service, producer, readCommits } = site;
  await service.produce(producer, 6_000);
  let isLive = true;
  const produceLive = async () => {
    for (; isLive; await sleep(100)) await service.produce(producer, 20);
  };
  const replaceMembers = async () => {
    for (let i = 0; i < MEMBERS; i++) await service.startMember();
    for (let round = 0; round < DEPLOYMENTS; round++) {
      await sleep(1_000);
      // Some deployments start the new member first, and others close the old one first.
      if (round % 2 === 0) await service.closeOldestMember();
      const member = await service.startMember();
      await eventually(() => expect(member.assignment()).not.toEqual([]), TIMEOUT_MS);
      if (round % 2 === 1) await service.closeOldestMember();
      await afterEach(round);
    }
  };
  await Promise.all([produceLive(), replaceMembers().finally(() => isLive = false)]);
  service.endOutage();
  await eventually(async () => {
    const offsets = (await readCommits()).map(({ committedOffset }) => Number(committedOffset));
    expect(offsets.reduce((sum, offset) => sum + offset)).toBe(service.produced.length);
  }, TIMEOUT_MS);
  await service.closeAll();
  expect(service.errors).toEqual([]);
  expect(service.overlapping.slice(0, 20)).toEqual([]);
}

describe("a rolling deployment loses, repeats and reorders nothing", () => {
  for (const [name, protocol] of Object.entries(PROTOCOLS)) {
    it(`with the ${name} protocol`, async () => {
      const site = await setUp(cluster.ports, name, protocol);
      const { service } = site;
      let longestMetadata = 0;
      await deploy(site, async () => {
        const lengths = (await site.readCommits()).map(({ metadata }) => metadata?.length ?? 0);
        longestMetadata = Math.max(longestMetadata, ...lengths);
      });
      console.log(`The longest metadata had ${longestMetadata} characters.`);
      expect(service.listUnfinished().slice(0, 20)).toEqual([]);
      expect(service.repeated).toBe(0);
      expect(service.reordered.slice(0, 20)).toEqual([]);
      expect(longestMetadata).toBeGreaterThan(0);
    });
  }

  async function deployBatches(loop: Loop, protocol: Protocol): Promise<Site> {
    const site = await setUp(cluster.ports, loop, protocol, loop);
    const { service } = site;
    await deploy(site, () => {});
    expect(service.listUnfinished().slice(0, 20)).toEqual([]);
    expect(service.repeated).toBe(0);
    expect(service.reordered.slice(0, 20)).toEqual([]);
    expect(Math.max(...service.batchSpans)).toBeGreaterThan(1);
    return site;
  }

  it("with concurrent batches", async () => {
    await deployBatches("forEachBatch", PROTOCOLS.cooperative);
  });

  it("with concurrent batches that are copied in transactions", async () => {
    const { service, bootstrapServers } = await deployBatches("copy", PROTOCOLS.consumer);
    const copies: string[] = [];
    // The markers of the last transaction can follow its commit.
    await eventually(async () => {
      copies.length = 0;
      await using reader = await connectConsumer({
        bootstrapServers,
        topics: [service.output],
        isolationLevel: "read_committed",
        until: "end",
      });
      for await (const record of reader) copies.push(record.text());
      expect(copies.length).toBe(service.produced.length);
    });
    expect(copies.sort()).toEqual(service.produced.toSorted());
    expect(service.retries).toBeGreaterThan(0);
  });
});

describe("a rolling deployment loses nothing in a group that it shares with", () => {
  let jvm: JavaClients | undefined;
  const startJava = (assignor?: string) => java(jvm ??= new JavaClients(cluster), assignor);
  const PEERS: readonly (readonly [string, Protocol, () => Member])[] = [
    ["kafkajs", classic("RoundRobinAssigner"), kafkajs],
    ["java-cooperative", PROTOCOLS.cooperative, () => startJava("CooperativeStickyAssignor")],
    ["java-consumer", PROTOCOLS.consumer, startJava],
  ];
  for (const [name, protocol, createPeer] of PEERS) {
    it(name, async () => {
      const site = await setUp(cluster.ports, name, protocol);
      const group = new Group(name, site.bootstrapServers);
      const peer = createPeer();
      let leave: () => Promise<unknown>;
      // The other client comes and goes, so that partitions pass in both directions.
      await deploy(site, async (round) => {
        if (round % 2 === 1) return await leave();
        const { length } = group.consumed;
        leave = await peer.join(group);
        await eventually(() => expect(group.consumed.length).toBeGreaterThan(length), TIMEOUT_MS);
      });
      console.log(`${name} has read ${group.consumed.length} records.`);
      const theirs = new Set(group.consumed);
      const lost = site.service.listUnfinished().filter((id) => !theirs.has(id));
      expect(lost.slice(0, 20)).toEqual([]);
    });
  }
});

describe("after a close with one busy key and handlers of 100 ms", () => {
  /** Closes the only member when nothing but the busy key is left of a backlog. */
  async function closeEarly(name: string): Promise<Site> {
    const site = await setUp(cluster.ports, name, {}, "forEach", () => ({ durationMs: 100 }));
    const { service } = site;
    await service.produce(site.producer, 5_000);
    await service.startMember();
    await eventually(() => expect(service.finished.length).toBeGreaterThan(4_520), TIMEOUT_MS);
    await service.closeAll();
    console.log(`${name}: ${service.finished.length} records were finished at the close.`);
    expect(service.listUnfinished()).not.toEqual([]);
    return site;
  }

  async function finish(service: Service): Promise<void> {
    await service.startMember();
    await eventually(() => expect(service.listUnfinished().length).toBe(0), TIMEOUT_MS);
    await service.closeAll();
    expect(service.errors).toEqual([]);
  }

  it("the next owner repeats nothing", async () => {
    const { service } = await closeEarly("busy-key");
    await finish(service);
    expect(service.repeated).toBe(0);
  });

  it("Kafka's reset to the current offsets makes everything after them come again", async () => {
    const { service, bootstrapServers, readCommits } = await closeEarly("reset");
    const commits = await readCommits();
    const expected = service.produced.filter((id) => {
      const [partition, offset] = id.split("/").map(Number);
      return offset! >= commits.find((it) => it.partitionIndex === partition)!.committedOffset;
    });
    expect(expected.length).toBeGreaterThan(service.listUnfinished().length);
    await cluster.tool(
      "consumer-groups",
      ...["--bootstrap-server", bootstrapServers, "--group", "reset", "--topic", "reset"],
      ...["--reset-offsets", "--to-current", "--execute"],
    );
    const { length } = service.finished;
    await finish(service);
    expect(service.finished.slice(length).sort()).toEqual(expected.sort());
  });
});

describe("the guide's exactly-once loop copies every record once", () => {
  const bootstrapServers = `127.0.0.1:${cluster.ports[0]}`;

  for (const [name, protocol] of Object.entries(PROTOCOLS)) {
    for (const survivor of ["new", "old"]) {
      const event = survivor === "new" ? "replaces another" : "is rolled back";
      it(`with "latest", if an instance ${event} before the first record (${name})`, async () => {
        const topic = `latest-${name}-${survivor}`;
        await using copiers = await Copiers.create(bootstrapServers, topic, PARTITIONS);
        await copiers.write(range(100, 110)); // "latest" must leave these out.
        const options = { ...protocol, topics: [topic], autoOffsetReset: "latest" } as const;
        const awaitPartitions = (consumer: Consumer, count: number) =>
          eventually(() => expect(consumer.assignment()).toHaveLength(count), TIMEOUT_MS);

        const first = await copiers.connect(options);
        await copiers.startLoop(first, `${topic}-1`);
        await awaitPartitions(first, PARTITIONS);
        const second = await copiers.connect(options);
        await copiers.startLoop(second, `${topic}-2`);
        await awaitPartitions(second, PARTITIONS / 2);
        const [leaving, staying] = survivor === "new" ? [first, second] : [second, first];
        await leaving.close();
        await awaitPartitions(staying, PARTITIONS);

        await copiers.write(range(100));
        await copiers.awaitCommits(staying);
        expect(await copiers.finish()).toEqual({ copies: range(100), errors: [] });
      });
    }
  }

  for (const autoOffsetReset of ["earliest", "latest"] as const) {
    for (const before of [0, 30]) {
      const when = `a replacement connects after ${before} records`;
      it(`with partitions and "${autoOffsetReset}", if ${when} and takes over later`, async () => {
        const topic = `overlap-${autoOffsetReset}-${before}`;
        await using copiers = await Copiers.create(bootstrapServers, topic, PARTITIONS);
        const partitions = range(PARTITIONS).map((partition) => ({ topic, partition }));
        const first = await copiers.connect({ partitions, autoOffsetReset });
        await copiers.startLoop(first, topic);
        await copiers.write(range(before));
        await copiers.awaitCommits(first);

        const second = await copiers.connect({ partitions, autoOffsetReset });
        await copiers.write(range(before, 70));
        await copiers.awaitCommits(first);
        // The first instance keeps running, until it finds that this has fenced its producer.
        await copiers.startLoop(second, topic);
        await copiers.write(range(70, 100));
        await copiers.awaitCommits(second);
        await copiers.awaitEnd(first);
        expect(await copiers.finish()).toEqual({ copies: range(100), errors: ["PRODUCER_FENCED"] });
      });
    }
  }

  it("with partitions, if an instance takes over again with its old consumer", async () => {
    const topic = "failback";
    await using copiers = await Copiers.create(bootstrapServers, topic, PARTITIONS);
    const partitions = range(PARTITIONS).map((partition) => ({ topic, partition }));
    const connect = () => copiers.connect({ partitions });
    const first = await connect();
    for (const [i, consumer] of [first, await connect(), first, await connect()].entries()) {
      const lease = new AbortController();
      await copiers.startLoop(consumer, topic, lease.signal);
      await copiers.write(range(25 * i, 25 * (i + 1)));
      await copiers.awaitCommits(consumer);
      lease.abort();
      await copiers.awaitEnd(consumer);
    }
    expect(await copiers.finish()).toEqual({ copies: range(100), errors: ["STALE_RECORD"] });
  });
});

it("the test cluster shuts down and its directory is removed", async () => {
  await Program.killAll();
  await cluster.stop();
  expect(existsSync(cluster.directory)).toBe(false);
});

// This needs a broker of its own, because the limit cannot be changed while one runs.
it("commits succeed and nothing is lost if the broker accepts hardly any metadata", async () => {
  const broker = await Broker.start({
    KAFKA_EXTRA: [...QUICK_HEARTBEATS, "offset.metadata.max.bytes=8"].join("\n"),
  });
  onTestFinished(() => broker.stop());
  const site = await setUp([broker.port], "short-metadata", PROTOCOLS.consumer);
  await deploy(site, () => {});
  expect(site.service.listUnfinished().slice(0, 20)).toEqual([]);
  expect(site.service.repeated).toBeGreaterThan(0);
});
