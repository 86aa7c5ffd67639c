// Runs the producer and consumer examples against a real broker, next to Kafka's own clients.

import { existsSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { callWithRetries, connectCluster } from "../../mod.ts";
import { decodeAssignment, type Route } from "../../codec/client/mod.ts";
import {
  ConsumerGroupDescribe,
  ConsumerGroupHeartbeat,
  CreateTopics,
  DeleteRecords,
  DescribeGroups,
  EndTxn,
  InitProducerId,
  LeaveGroup,
  ListOffsets,
  MemberEpoch,
  OffsetCommit,
  OffsetSpec,
  Produce,
} from "../../codec/protocol/catalog/mod.ts";
import { encodeBatch } from "../../codec/protocol/records/mod.ts";
import { Program } from "../support/program.ts";
import { Broker } from "./broker.ts";
import { eventually } from "./eventually.ts";

const broker = await Broker.start({
  KAFKA_EXTRA: [
    "group.consumer.heartbeat.interval.ms=500",
    "group.consumer.min.heartbeat.interval.ms=500",
  ].join("\n"),
});
const address = `127.0.0.1:${broker.port}`;
const bootstrap = ["--bootstrap-server", address];
const client = await connectCluster({ bootstrapServers: address });

function start(file: string, ...args: readonly string[]): Program {
  return Program.startExample(file, address, ...args);
}

function toGroup(key: string): { route: Route } {
  return { route: { coordinator: "group", key } };
}

/** Creates topics and waits until the broker serves all of their partitions. */
async function createTopics(numPartitions: number, ...names: readonly string[]): Promise<void> {
  const topics = names.map((name) => (
    { name, numPartitions, replicationFactor: 1 }
  ));
  await callWithRetries(client, CreateTopics, { topics, timeoutMs: 30_000 });
  const partitions = Array.from({ length: numPartitions }, (_, partitionIndex) => (
    { partitionIndex, timestamp: OffsetSpec.LATEST }
  ));
  const request = { replicaId: -1, topics: names.map((name) => ({ name, partitions })) };
  await callWithRetries(client, ListOffsets, request);
}

/** Produces 40 records whose keys cover the partitions, and returns their values. */
async function produce(topic: string, prefix: string): Promise<string[]> {
  const values = Array.from({ length: 40 }, (_, i) => `${prefix}-${i}`);
  await start("producer.ts", topic).write(values.map((value, i) => `${i}:${value}`)).finish();
  return values;
}

/** Returns the values that the examples, or the console consumer, printed. */
function getValues(lines: readonly string[]): string[] {
  return lines.map((line) => line.replace(/^\d+\/\d+: /, ""));
}

/** Produces records, and expects each to be printed once and each consumer to print some. */
async function expectToShare(topic: string, prefix: string, ...consumers: readonly Program[]) {
  const values = await produce(topic, prefix);
  const listPrinted = () =>
    consumers.map(({ lines }) => getValues(lines).filter((it) => it.startsWith(`${prefix}-`)));
  await eventually(() => expect(listPrinted().flat().sort()).toEqual(values.sort()));
  for (const printed of listPrinted()) expect(printed).not.toEqual([]);
}

async function readLag(groupId: string): Promise<string[]> {
  return (await start("lag.ts", groupId).finish()).slice(1).sort();
}

function waitUntilCommitted(groupId: string, partitionCount: number): Promise<void> {
  return eventually(async () => {
    const lags = (await readLag(groupId)).map((line) => line.split(" ")[4]);
    expect(lags).toEqual(Array(partitionCount).fill("0"));
  });
}

/** Returns a transactional producer that writes to partition 0 of a topic. */
async function createProducer(transactionalId: string, topic: string) {
  const options = { route: { coordinator: "transaction", key: transactionalId } } as const;
  const init = { transactionalId, transactionTimeoutMs: 300_000 };
  let { producerId, producerEpoch } = await callWithRetries(client, InitProducerId, init, options);
  let baseSequence = 0;
  return {
    async send(...values: readonly string[]): Promise<void> {
      const timestamp = BigInt(Date.now());
      const records = await encodeBatch({
        producerId,
        producerEpoch,
        baseSequence,
        isTransactional: true,
        codec: "lz4",
        records: values.map((value) => ({ timestamp, value: new TextEncoder().encode(value) })),
      });
      const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
      const request = { transactionalId, acks: -1, timeoutMs: 30_000, topicData };
      await callWithRetries(client, Produce, request, { route: { leader: topic, partition: 0 } });
      baseSequence += values.length;
    },
    async end(committed: boolean): Promise<void> {
      const request = { transactionalId, producerId, producerEpoch, committed };
      ({ producerId, producerEpoch } = await callWithRetries(client, EndTxn, request, options));
      baseSequence = 0;
    },
  };
}

it("producer.ts sends 10,000 keys to the same partitions as the Java producer", async () => {
  await createTopics(7, "keys-java", "keys-example");
  const lines = Array.from({ length: 10_000 }, (_, i) => `${"kä€".repeat(i % 5)}${i * 7919}:${i}`);
  const properties = [
    "--reader-property",
    "parse.key=true",
    "--reader-property",
    "key.separator=:",
  ];
  await Promise.all([
    broker.startTool("console-producer", ...bootstrap, "--topic", "keys-java", ...properties)
      .write(lines).finish(),
    start("producer.ts", "keys-example").write(lines).finish(),
  ]);
  const expected = await start("read_topic.ts", "keys-java").finish();
  expect(expected).toHaveLength(10_000);
  expect(await start("read_topic.ts", "keys-example").finish()).toEqual(expected);
});

it("classic_consumer.ts shares a group with the console consumer as leader and as follower", async () => {
  const groupId = "classic";
  await createTopics(4, "shared", "shared-java");
  /** Waits for a stable group whose members have this many partitions, and returns them. */
  const waitForMembers = (...counts: readonly number[]) =>
    eventually(async () => {
      const response = await client.call(DescribeGroups, { groups: [groupId] }, toGroup(groupId));
      const { groupState, members } = response.groups[0]!;
      const assigned = members.map(({ memberAssignment }) =>
        decodeAssignment(memberAssignment).assignedPartitions.flatMap((it) => it.partitions).length
      );
      expect([groupState, ...assigned.sort()]).toEqual(["Stable", ...counts]);
      return members;
    });

  // The first member is the leader until it leaves.
  const leader = start("classic_consumer.ts", "shared", groupId);
  await waitForMembers(4);
  const java = broker.startTool(
    "console-consumer",
    ...bootstrap,
    ...["--include", "shared|shared-java", "--group", groupId, "--from-beginning"],
    ...["--command-property", "group.protocol=classic"],
    ...["--command-property", "heartbeat.interval.ms=500"],
  );
  await waitForMembers(2, 6); // Only the console consumer subscribes to the second topic.
  await expectToShare("shared", "led", leader, java);
  await leader.interrupt();
  await waitForMembers(8);

  const follower = start("classic_consumer.ts", "shared", groupId);
  const members = await waitForMembers(2, 6);
  const { memberId } = members.find(({ clientId }) => clientId !== "console-consumer")!;
  await callWithRetries(client, LeaveGroup, { groupId, members: [{ memberId }] }, toGroup(groupId));
  await waitForMembers(2, 6); // A member that was removed joins again.
  await expectToShare("shared", "followed", follower, java);
  await follower.interrupt();
  await java.kill("SIGTERM");

  expect([...leader.lines, ...follower.lines, ...java.lines]).toHaveLength(80);
  await waitUntilCommitted(groupId, 8);
});

it("consumer.ts consumes, rebalances, commits and leaves its group (KIP-848)", async () => {
  const groupId = "modern";
  await createTopics(4, "events");
  const describeGroup = async () =>
    (await client.call(ConsumerGroupDescribe, { groupIds: [groupId] }, toGroup(groupId)))
      .groups[0]!;
  const waitForMembers = (...counts: readonly number[]) =>
    eventually(async () => {
      const { groupState, members } = await describeGroup();
      const assigned = members.map((it) => it.assignment.topicPartitions[0]?.partitions.length);
      expect([groupState, ...assigned]).toEqual(["Stable", ...counts]);
      return members;
    });

  const first = start("consumer.ts", "events", groupId);
  await expectToShare("events", "alone", first);
  await waitUntilCommitted(groupId, 4);
  const second = start("consumer.ts", "events", groupId);
  const [member] = await waitForMembers(2, 2);
  const leave = { groupId, memberId: member!.memberId, memberEpoch: MemberEpoch.LEAVE_GROUP };
  await callWithRetries(client, ConsumerGroupHeartbeat, leave, toGroup(groupId));
  await waitForMembers(2, 2); // A member that was removed joins again.
  await expectToShare("events", "together", first, second);
  await first.interrupt();
  await expectToShare("events", "remaining", second);
  await second.interrupt();

  expect([...first.lines, ...second.lines]).toHaveLength(120);
  expect(await describeGroup()).toMatchObject({ groupState: "Empty", members: [] });
  await waitUntilCommitted(groupId, 4);
});

describe("with interleaved commits and aborts,", () => {
  it("read_topic.ts prints what the console consumer prints under read_committed", async () => {
    await createTopics(1, "mixed");
    const producers = await Promise.all(["a", "b", "c"].map((id) => createProducer(id, "mixed")));
    // The values are large enough for transactions to span several Fetch responses.
    const padding = () =>
      Buffer.from(crypto.getRandomValues(new Uint8Array(15_000))).toString("hex");
    let committedCount = 0;
    for (let round = 0; round < 12; round++) {
      for (const producer of producers) await producer.send(`${round} ${padding()}`, padding());
      for (const [i, producer] of producers.entries()) {
        const length = i + 1; // In rounds
        if ((round + 1) % length > 0) continue;
        const isCommitted = ((round + 1) / length + i) % 2 === 0;
        await producer.end(isCommitted);
        if (isCommitted) committedCount += 2 * length;
      }
    }
    await start("producer.ts", "mixed").write(["last"]).finish();

    const expected = await broker.startTool(
      "console-consumer",
      ...bootstrap,
      ...["--topic", "mixed", "--partition", "0", "--offset", "earliest"],
      ...["--isolation-level", "read_committed", "--formatter-property", "print.offset=true"],
      ...["--max-messages", `${committedCount + 1}`],
    ).finish();
    expect(expected.at(-1)).toMatch(/\tlast$/);
    expect(await start("read_topic.ts", "mixed").finish())
      .toEqual(expected.map((line) => line.replace(/^Offset:(\d+)\t/, "0/$1: ")));
  });

  it("transactional_loop.ts copies each committed record once although it is killed", async () => {
    await createTopics(3, "input", "output");
    const source = await createProducer("source", "input");
    await source.send("aborted");
    await source.end(false);
    await source.send(...Array.from({ length: 250 }, (_, i) => `committed-${i}`));
    await source.end(true);
    // An earlier instance of the loop has left a transaction open.
    await (await createProducer("loop", "output")).send("unfinished");

    const producer = start("producer.ts", "input");
    let count = 0;
    const feeding = setInterval(() => producer.write([`streamed-${count++}`]), 10);
    try {
      const killed = start("transactional_loop.ts", "input", "output", "loop");
      await eventually(async () => expect(await readLag("loop")).toHaveLength(3));
      await killed.kill("SIGKILL");
    } finally {
      clearInterval(feeding);
    }
    await producer.write(["last"]).finish();
    const loop = start("transactional_loop.ts", "input", "output", "loop");
    await source.send("aborted"); // The loop must also commit offsets that contain no records.
    await source.end(false);
    await waitUntilCommitted("loop", 3);
    await loop.interrupt();

    const read = async (topic: string) =>
      (await start("read_topic.ts", topic).finish()).map((line) => line.replace(/\/\d+/, ""));
    const input = await read("input");
    expect(input).toHaveLength(250 + count + 1);
    expect(await read("output")).toEqual(input.map((line) => line.toUpperCase()));
  });
});

it("lag.ts prints what kafka-consumer-groups prints, and a consumer skips deleted records", async () => {
  const groupId = "lagging";
  await createTopics(3, "lag-a", "lag-b");
  await produce("lag-a", "a");
  await produce("lag-b", "b");
  await (await createProducer("open", "lag-b")).send("uncommitted");
  const topics = ["lag-a", "lag-b"].map((name, i) => ({
    name,
    partitions: [0, 2].map((index) => ({
      partitionIndex: index,
      committedOffset: BigInt(index + i),
    })),
  }));
  await callWithRetries(client, OffsetCommit, { groupId, topics }, toGroup(groupId));

  const table = await broker.tool(
    "consumer-groups",
    ...bootstrap,
    "--describe",
    "--group",
    groupId,
  );
  const expected = table.split("\n").filter((line) => line.startsWith(groupId))
    .map((line) => line.split(/ +/).slice(1, 6).join(" "));
  expect(expected).toHaveLength(4);
  expect(await readLag(groupId)).toEqual(expected.sort());

  const deleted = [{ name: "lag-a", partitions: [{ partitionIndex: 0, offset: 5n }] }];
  await callWithRetries(client, DeleteRecords, { topics: deleted, timeoutMs: 30_000 });
  const consumer = start("consumer.ts", "lag-a", groupId);
  await eventually(() => expect(consumer.lines).toHaveLength(40 - 5 - 2));
  await consumer.interrupt();
});

it("the test broker shuts down and its directory is removed", async () => {
  await Program.killAll();
  await client.close();
  await broker.stop();
  expect(existsSync(broker.directory)).toBe(false);
});
