// Provides the broker and the topics.

import assert from "node:assert/strict";
import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import {
  connectCluster,
  connectConsumer,
  connectProducer,
  throwOnError,
  type TopicPartition,
} from "kafka-wire";
import { groupByLeader } from "kafka-wire/client-parts";
import { CreateTopics, DeleteTopics, ListOffsets, OffsetSpec } from "kafka-wire/messages";
import { Broker } from "../interop/broker.ts";
import { createKey, createValue, list } from "./data.ts";

type ValueFactory = (id: number, size: number) => string | Uint8Array;

const timeoutMs = 60_000;

/** By default, broker.sh limits the JIT compiler and the heap to start quickly. */
const ENVIRONMENT = { KAFKA_HEAP: "1g", KAFKA_JVM_ARGS: "-XX:TieredStopAtLevel=4" };
const PROPERTIES = [
  "log.segment.delete.delay.ms=0",
  // A new share group gets its partitions with a later heartbeat.
  "group.share.min.heartbeat.interval.ms=1000",
  "group.share.heartbeat.interval.ms=1000",
];

/** Returns `KAFKA_BOOTSTRAP`, or the address of a broker that runs until `stack` is disposed of. */
export async function provideKafka(stack: AsyncDisposableStack): Promise<string> {
  if (process.env["KAFKA_BOOTSTRAP"]) return process.env["KAFKA_BOOTSTRAP"];
  return `127.0.0.1:${(await startBroker(stack)).port}`;
}

/** Returns a broker that runs until `stack` is disposed of. */
export async function startBroker(
  stack: AsyncDisposableStack,
  ...properties: string[]
): Promise<Broker> {
  const KAFKA_EXTRA = [...PROPERTIES, ...properties].join("\n");
  const broker = await Broker.start({ ...ENVIRONMENT, KAFKA_EXTRA });
  // Ctrl-C does not reach the broker. It ends the workers, and their failure stops the broker.
  const ignore = () => {};
  process.on("SIGINT", ignore);
  stack.defer(() => broker.stop().then(() => void process.off("SIGINT", ignore)));
  return broker;
}

/** A new broker creates its offsets topic for the first group, which has to retry meanwhile. */
export async function startCoordinator(bootstrapServers: string): Promise<void> {
  await using topic = await createBacklog(bootstrapServers, 1, 100);
  await using consumer = await connectConsumer({
    bootstrapServers,
    groupId: topic.name,
    topics: topic.names,
    acknowledgementMode: "implicit",
  });
  for await (const _ of consumer) break;
}

/** Creates topics with one replica. The first is called `name`. Disposal deletes them. */
export async function createTopics(bootstrapServers: string, { topics = 1, partitions = 6 } = {}) {
  const prefix = `bench-${crypto.randomUUID().slice(0, 8)}`;
  const names = list(topics, (index) => `${prefix}-${index}`);
  const client = await connectCluster({ bootstrapServers });
  const created = names.map((name) => ({ name, numPartitions: partitions, replicationFactor: 1 }));
  throwOnError(await client.call(CreateTopics, { topics: created, timeoutMs }, { timeoutMs }));
  client.useTopics(names);
  const all = names.flatMap((topic) => list(partitions, (partition) => ({ topic, partition })));

  /** Repeats its requests until every partition has a leader that responds. */
  async function countRecords(): Promise<number> {
    for (const end = performance.now() + timeoutMs;; await sleep(100)) {
      try {
        let total = 0;
        for (const { route, topics } of groupByLeader(await client.refreshMetadata(), all)) {
          const response = await client.call(ListOffsets, toListOffsets(topics), { route });
          const results = throwOnError(response).topics.flatMap(({ partitions }) => partitions);
          for (const { offset } of results) total += Number(offset);
        }
        return total;
      } catch (error) {
        if (performance.now() > end) throw error;
      }
    }
  }

  assert.equal(await countRecords(), 0);
  return {
    name: names[0]!,
    names,
    partitions,
    countRecords,
    async [Symbol.asyncDispose]() {
      const request = { topicNames: names, timeoutMs };
      throwOnError(await client.call(DeleteTopics, request, { version: 5, timeoutMs }));
      await client.close();
    },
  };
}

export type Topics = Awaited<ReturnType<typeof createTopics>>;

function toListOffsets(
  topics: readonly { topic: string; partitions: readonly TopicPartition[] }[],
) {
  const timestamp = OffsetSpec.LATEST;
  return {
    replicaId: -1,
    topics: topics.map(({ topic, partitions }) => ({
      name: topic,
      partitions: partitions.map(({ partition }) => ({ partitionIndex: partition, timestamp })),
    })),
  };
}

/** Creates a topic with a backlog of `count` records. */
export async function createBacklog(
  bootstrapServers: string,
  count: number,
  valueBytes: number,
  partitions = 6,
  toValue: ValueFactory = createValue,
) {
  const topic = await createTopics(bootstrapServers, { partitions });
  // The batches have the Java producer's default size.
  await using producer = await connectProducer({ bootstrapServers, batchSize: 16_384 });
  for (let first = 0; first < count; first += 10_000) {
    await Promise.all(list(Math.min(10_000, count - first), (index) => {
      return producer.send(createRecord(topic, first + index, valueBytes, toValue));
    }));
  }
  assert.equal(await topic.countRecords(), count);
  return topic;
}

/**
 * Creates topics whose partitions have been written to. The first batches of a partition cost the
 * broker more than twice as much as later ones, and the library that runs first would pay for that.
 */
export async function createUsedTopics(
  bootstrapServers: string,
  layout: Parameters<typeof createTopics>[1],
) {
  const topics = await createTopics(bootstrapServers, layout);
  await using producer = await connectProducer({ bootstrapServers });
  const value = createValue(0, 500);
  const records = topics.names.flatMap((topic) =>
    list(topics.partitions, (partition) => ({ topic, partition, value }))
  );
  // Many small batches also let the JVM compile the code for requests with many partitions.
  for (let i = 0; i < 50; i++) await Promise.all(records.map((it) => producer.send(it)));
  return topics;
}

/** Sends about 90 records a second to a topic, one at a time, until it is disposed of. */
export async function startTrickle(bootstrapServers: string, topic: Topics, valueBytes: number) {
  const producer = await connectProducer({ bootstrapServers });
  let id = 0;
  const timer = setInterval(() => producer.send(createRecord(topic, id++, valueBytes)), 11);
  return {
    [Symbol.asyncDispose]() {
      clearInterval(timer);
      return producer.close();
    },
  };
}

function createRecord(
  { name, partitions }: Topics,
  id: number,
  valueBytes: number,
  toValue: ValueFactory = createValue,
) {
  const value = toValue(id, valueBytes);
  return { topic: name, partition: id % partitions, key: createKey(id), value };
}
