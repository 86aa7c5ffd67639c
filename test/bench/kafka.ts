// Provides the broker and the topics.

import assert from "node:assert/strict";
import process from "node:process";
import { connectCluster, connectProducer, throwOnError } from "kafka-wire";
import { CreateTopics, DeleteTopics, ListOffsets, OffsetSpec } from "kafka-wire/messages";
import { Broker } from "../interop/broker.ts";
import { createKey, createValue, list } from "./data.ts";

const PARTITIONS = 6;
const timeoutMs = 60_000;

/** By default, broker.sh limits the JIT compiler and the heap to start quickly. */
const ENVIRONMENT = {
  KAFKA_HEAP: "1g",
  KAFKA_JVM_ARGS: "-XX:TieredStopAtLevel=4",
  KAFKA_EXTRA: "log.segment.delete.delay.ms=0",
};

/** Returns `KAFKA_BOOTSTRAP`, or the address of a broker that runs until `stack` is disposed of. */
export async function provideKafka(stack: AsyncDisposableStack): Promise<string> {
  if (process.env["KAFKA_BOOTSTRAP"]) return process.env["KAFKA_BOOTSTRAP"];
  const broker = await Broker.start(ENVIRONMENT);
  // Ctrl-C does not reach the broker. It ends the workers, and their failure stops the broker.
  const ignore = () => {};
  process.on("SIGINT", ignore);
  stack.defer(() => broker.stop().then(() => void process.off("SIGINT", ignore)));
  return `127.0.0.1:${broker.port}`;
}

/** Creates a topic with one replica and a backlog of `count` records. Disposal deletes it. */
export async function createTopic(bootstrapServers: string, count = 0, valueBytes = 0) {
  const name = `bench-${crypto.randomUUID()}`;
  const client = await connectCluster({ bootstrapServers });
  const topics = [{ name, numPartitions: PARTITIONS, replicationFactor: 1 }];
  throwOnError(await client.call(CreateTopics, { topics, timeoutMs }));

  async function countRecords(): Promise<number> {
    let total = 0;
    for (let partition = 0; partition < PARTITIONS; partition++) {
      const partitions = [{ partitionIndex: partition, timestamp: OffsetSpec.LATEST }];
      const request = { replicaId: -1, topics: [{ name, partitions }] };
      const response = await client.call(ListOffsets, request, {
        route: { leader: name, partition },
      });
      total += Number(throwOnError(response).topics[0]!.partitions[0]!.offset);
    }
    return total;
  }

  // The batches have the Java producer's default size.
  await using producer = await connectProducer({ bootstrapServers, batchSize: 16_384 });
  for (let first = 0; first < count; first += 10_000) {
    await Promise.all(list(Math.min(10_000, count - first), (index) => {
      const id = first + index;
      const value = createValue(id, valueBytes);
      return producer.send({ topic: name, partition: id % PARTITIONS, key: createKey(id), value });
    }));
  }
  assert.equal(await countRecords(), count); // This also waits for the leaders.
  return {
    name,
    countRecords,
    async [Symbol.asyncDispose]() {
      const request = { topicNames: [name], timeoutMs };
      throwOnError(await client.call(DeleteTopics, request, { version: 5 }));
      await client.close();
    },
  };
}
