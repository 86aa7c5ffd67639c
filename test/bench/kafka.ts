// Provides the brokers and the topics.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { readdirSync } from "node:fs";
import process from "node:process";
import {
  callWithRetries,
  type ClusterClient,
  connectCluster,
  OffsetSpec,
  throwOnError,
} from "kafka-wire";
import { CreateTopics, DeleteTopics, ListOffsets, Metadata, Produce } from "kafka-wire/messages";
import { encodeBatch } from "kafka-wire/records";
import { Broker, Cluster } from "../interop/broker.ts";
import { createKey, createValue, list, writeId } from "./data.ts";

const TIMEOUT_MS = 60_000;
/** The Java producer's default `batch.size`. */
const BATCH_BYTES = 16_384;
/** The approximate size of a record without its value. */
const OVERHEAD_BYTES = 13;
const { KAFKA_BOOTSTRAP, KAFKA_LIB = "build/kafka-lib" } = process.env;

/** By default, broker.sh limits the JIT compiler and the heap to start quickly. */
const ENVIRONMENT = {
  KAFKA_HEAP: "1g",
  KAFKA_JVM_ARGS: "-XX:TieredStopAtLevel=4",
  KAFKA_EXTRA: "log.segment.delete.delay.ms=0",
};

/** The running brokers. */
export interface Kafka extends AsyncDisposable {
  readonly brokers: string[];
  readonly client: ClusterClient;
}

/** Connects to `KAFKA_BOOTSTRAP`, or to brokers that it starts and that disposal stops. */
export async function openKafka(nodeCount: 1 | 3): Promise<Kafka> {
  await using stack = new AsyncDisposableStack();
  let brokers = KAFKA_BOOTSTRAP?.split(",");
  if (!brokers) {
    const nodes = await (nodeCount === 1 ? Broker : Cluster).start(ENVIRONMENT);
    // Ctrl-C does not reach the brokers. It ends the workers, and their failure stops the brokers.
    const ignore = () => {};
    process.on("SIGINT", ignore);
    stack.defer(() => nodes.stop().then(() => void process.off("SIGINT", ignore)));
    brokers = ("port" in nodes ? [nodes.port] : nodes.ports).map((port) => `127.0.0.1:${port}`);
  }
  const client = stack.use(await connectCluster({ bootstrapServers: brokers.join() }));
  const resources = stack.move();
  return { brokers, client, [Symbol.asyncDispose]: () => resources.disposeAsync() };
}

/** Describes the brokers that {@linkcode openKafka} has used. */
export function describeBroker(): string {
  if (KAFKA_BOOTSTRAP) return "an existing broker (`KAFKA_BOOTSTRAP`)";
  const [, version] = /kafka-clients-([\d.]+)\.jar/.exec(readdirSync(KAFKA_LIB).join())!;
  return `Apache Kafka ${version} on the same machine, with one node (three for the backlog)`;
}

/** Topics with one replica, which disposal deletes. */
export class Topics implements AsyncDisposable {
  readonly names: string[];
  readonly #kafka: Kafka;

  /** Creates topics, and waits until their partitions have leaders. */
  static async create(kafka: Kafka, count: number, numPartitions: number): Promise<Topics> {
    const created = new Topics(kafka, count);
    const topics = created.names.map((name) => ({ name, numPartitions, replicationFactor: 1 }));
    throwOnError(await kafka.client.call(CreateTopics, { topics, timeoutMs: TIMEOUT_MS }));
    await created.countRecords();
    return created;
  }

  private constructor(kafka: Kafka, count: number) {
    const prefix = `bench-${crypto.randomUUID().slice(0, 8)}`;
    this.names = list(count, (index) => `${prefix}-${index}`);
    this.#kafka = kafka;
  }

  /** Returns the brokers, and the partitions of these topics. */
  describe() {
    const request = { topics: this.names.map((name) => ({ name })), allowAutoTopicCreation: false };
    return callWithRetries(this.#kafka.client, Metadata, request);
  }

  /** Returns the sum of the end offsets. */
  async countRecords(): Promise<number> {
    const metadata = await this.describe();
    let count = 0;
    for (const { nodeId: node } of metadata.brokers) {
      const topics = metadata.topics.map(({ name, partitions }) => ({
        name: name!,
        partitions: partitions.filter(({ leaderId }) => leaderId === node)
          .map(({ partitionIndex }) => ({ partitionIndex, timestamp: OffsetSpec.LATEST })),
      }));
      const request = { replicaId: -1, topics };
      const options = { route: { node } };
      const response = await callWithRetries(this.#kafka.client, ListOffsets, request, options);
      for (const { offset } of response.topics.flatMap(({ partitions }) => partitions)) {
        count += Number(offset);
      }
    }
    return count;
  }

  /** Spreads `count` records evenly over the first `partitions` partitions of the topics. */
  async fill(count: number, valueBytes: number, partitions: number): Promise<void> {
    const { topics } = await this.describe();
    this.#kafka.client.useTopics(this.names);
    const perPartition = Math.floor(count / topics.length / partitions);
    const perBatch = Math.min(
      Math.floor(BATCH_BYTES / (valueBytes + OVERHEAD_BYTES)),
      perPartition,
    );
    let nextBatch = 0;
    await Promise.all(list(5, async () => {
      // Creating new records for each batch would take most of the time.
      const template = list(perBatch, (id) => ({
        key: Buffer.from(createKey(id)),
        value: Buffer.from(createValue(id, valueBytes)),
        timestamp: BigInt(Date.now()),
      }));
      while (nextBatch * perBatch < count) {
        const batch = nextBatch++;
        const records = template.slice(0, count - batch * perBatch);
        records.forEach(({ value }, index) => writeId(value, batch * perBatch + index));
        const { name, topicId } = topics[Math.floor(batch / partitions) % topics.length]!;
        const index = batch % partitions;
        const partitionData = [{ index, records: await encodeBatch({ codec: "none", records }) }];
        const topicData = [{ name: name!, topicId, partitionData }];
        const request = { acks: -1, timeoutMs: TIMEOUT_MS, topicData };
        const route = { leader: name!, partition: index };
        throwOnError(await this.#kafka.client.call(Produce, request, { route }));
      }
    }));
    assert.equal(await this.countRecords(), count);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const request = { topicNames: this.names, timeoutMs: TIMEOUT_MS };
    throwOnError(await this.#kafka.client.call(DeleteTopics, request, { version: 5 }));
  }
}
