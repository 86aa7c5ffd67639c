// Provides the broker and the topic for broker.ts.

import { readdirSync } from "node:fs";
import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import {
  type BrokerClient,
  connectBroker,
  connectCluster,
  findErrors,
  OffsetSpec,
  throwOnError,
} from "kafka-wire";
import { CreateTopics, DeleteTopics, ListOffsets, Metadata } from "kafka-wire/messages";
import { Broker } from "../interop/broker.ts";
import { broker, type Target } from "./broker.ts";
import type { Row, Settings } from "./measure.ts";
import { measureSuite, selectCases } from "./suite.ts";

const TIMEOUT_MS = 30_000;
const { KAFKA_BOOTSTRAP, KAFKA_LIB = "build/kafka-lib" } = process.env;

/** Measures the broker suite on `KAFKA_BOOTSTRAP`, or on a broker that it starts and stops. */
export async function* measureBroker(settings: Settings): AsyncGenerator<Row> {
  if (selectCases(broker, settings).length === 0) return;
  if (KAFKA_BOOTSTRAP) return yield* measureOn(KAFKA_BOOTSTRAP, settings);
  const kafka = await Broker.start();
  // Ctrl-C does not reach the broker. It ends the workers, and their failure stops the broker.
  const ignore = () => {};
  process.on("SIGINT", ignore);
  try {
    yield* measureOn(`127.0.0.1:${kafka.port}`, settings);
  } finally {
    await kafka.stop();
    process.off("SIGINT", ignore);
  }
}

/** Describes the broker that {@linkcode measureBroker} has used. */
export function describeBroker(): string {
  if (KAFKA_BOOTSTRAP) return "an existing broker (`KAFKA_BOOTSTRAP`)";
  const [, version] = /kafka-clients-([\d.]+)\.jar/.exec(readdirSync(KAFKA_LIB).join())!;
  return `Apache Kafka ${version}, one node on the same machine`;
}

async function* measureOn(bootstrapServers: string, settings: Settings): AsyncGenerator<Row> {
  const cluster = await connectCluster({ bootstrapServers });
  const { brokers } = await cluster.call(Metadata, { topics: [] }).finally(() => cluster.close());
  const { nodeId, host, port } = brokers[0]!;
  const client = await connectBroker({ host, port });
  const topic = `kafka-wire-bench-${Date.now()}`;
  try {
    const target: Target = {
      nodeId,
      host,
      port,
      topic,
      topicId: await createTopic(client, topic, nodeId),
    };
    yield* measureSuite(broker, settings, target);
  } finally {
    const request = { topicNames: [topic], timeoutMs: TIMEOUT_MS };
    await client.call(DeleteTopics, request, { version: 5 }).finally(() => client.close());
  }
}

/** Creates a topic with one partition on a broker, and returns its ID once it has a leader. */
async function createTopic(client: BrokerClient, name: string, nodeId: number): Promise<string> {
  const topic = {
    name,
    numPartitions: -1,
    replicationFactor: -1,
    assignments: [{ partitionIndex: 0, brokerIds: [nodeId] }],
    configs: [{ name: "retention.ms", value: "-1" }], // The records have old timestamps.
  };
  const created = await client.call(CreateTopics, { topics: [topic], timeoutMs: TIMEOUT_MS });
  const { topicId } = throwOnError(created).topics[0]!;
  const topics = [{ name, partitions: [{ partitionIndex: 0, timestamp: OffsetSpec.LATEST }] }];
  for (const deadline = Date.now() + TIMEOUT_MS; Date.now() < deadline; await sleep(100)) {
    const response = await client.call(ListOffsets, { replicaId: -1, topics });
    if (findErrors(response).length === 0) return topicId;
  }
  throw new Error(`The topic "${name}" has no leader after ${TIMEOUT_MS} ms`);
}
