// Produces, fetches and makes small calls on a real broker.

import assert from "node:assert/strict";
import { connectBroker, throwOnError } from "kafka-wire";
import { Fetch } from "kafka-wire/messages/fetch";
import { Metadata } from "kafka-wire/messages/metadata";
import { Produce } from "kafka-wire/messages/produce";
import { encodeBatch, readFetchedRecords } from "kafka-wire/records";
import { assertSameRecords, type ReadRecord, toKafkaTsBatch } from "./batches.ts";
import { BATCH_SHAPES, type BatchShape, createRecords, list, type SampleRecord } from "./data.ts";
import { kafkajs, kafkaTs, platformatic } from "./peers/mod.ts";
import type { Case, Operation, Suite } from "./suite.ts";

const IN_FLIGHT = 5;
const TIMEOUT_MS = 30_000;
const ACKS = -1;
/** A broker returns the first batch even if it exceeds the limit, so each fetch gets exactly one. */
const MAX_BYTES = 1;

/** A broker, and a topic with one partition that it leads. */
export interface Target {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly topic: string;
  readonly topicId: string;
}

export const broker: Suite<Target> = {
  title: "Real broker",
  description: `The client's CPU time per record or call, over one plaintext connection. **This
    compares only the lowest layer of each client**: a connection that sends a request and decodes
    its response. The producers and consumers, which add partitioning, retries, queues and groups,
    are bypassed. Each request produces (\`acks=all\`) or fetches
    one uncompressed batch, and waits for the response. Only kafka-wire verifies the checksums of
    fetched batches and yields the records through an iterator (\`readFetchedRecords\`). Throughput
    includes the time spent in the broker. The API versions differ between the libraries.`,
  reportsThroughput: true,
  cases: [
    createCallCase("Metadata call, one at a time", 1),
    createCallCase(`Metadata call, ${IN_FLIGHT} at a time`, IN_FLIGHT),
    ...BATCH_SHAPES.map(createProduceCase),
    ...BATCH_SHAPES.map(createFetchCase),
  ],
};

/** One library's connection to the target. */
interface Client {
  /** Returns a function that encodes and produces the records, and resolves to their offset. */
  prepareProduce(records: SampleRecord[]): () => Promise<bigint | string>;
  /** Fetches and decodes the batch at an offset. */
  fetch(offset: bigint): Promise<readonly ReadRecord[]>;
  /** Requests the topic's metadata, and returns its name. */
  describeTopic(): Promise<unknown>;
}

/** A process measures only one library, and uses one connection for all cases. */
let sharedClient: Client | undefined;

function createProduceCase(shape: BatchShape): Case<Target> {
  return createCase(`produce ${shape.name}`, shape.count, async (client) => {
    const { produce } = await produceAndVerify(client, shape);
    return { run: async () => ({ offset: await produce() }) };
  });
}

function createFetchCase(shape: BatchShape): Case<Target> {
  return createCase(`fetch ${shape.name}`, shape.count, async (client) => {
    const { offset } = await produceAndVerify(client, shape);
    return { run: () => client.fetch(offset) };
  });
}

function createCallCase(name: string, concurrency: number): Case<Target> {
  return createCase(name, concurrency, async (client, { topic }) => {
    assert.equal(await client.describeTopic(), topic);
    const callMany = () => Promise.all(list(concurrency, client.describeTopic));
    return { run: concurrency === 1 ? client.describeTopic : callMany };
  });
}

async function produceAndVerify(client: Client, shape: BatchShape) {
  const records = createRecords(shape);
  const produce = client.prepareProduce(records);
  const offset = BigInt(await produce());
  assertSameRecords(await client.fetch(offset), records);
  return { produce, offset };
}

function createCase(
  name: string,
  units: number,
  prepare: (client: Client, target: Target) => Promise<Operation>,
): Case<Target> {
  const using = (connect: (target: Target) => Promise<Client>) => async (target: Target) =>
    prepare(sharedClient ??= await connect(target), target);
  return {
    name,
    units,
    own: { "": using(connectKafkaWire) },
    peers: {
      "@platformatic/kafka": using(connectPlatformatic),
      "kafkajs": using(connectKafkajs),
      "kafka-ts": using(connectKafkaTs),
    },
  };
}

async function connectKafkaWire({ host, port, topic, topicId }: Target): Promise<Client> {
  const client = await connectBroker({ host, port });
  return {
    prepareProduce: (records) => async () => {
      const partitionData = [{ index: 0, records: await encodeBatch({ codec: "none", records }) }];
      const topicData = [{ name: topic, topicId, partitionData }];
      const response = await client.call(Produce, { acks: ACKS, timeoutMs: TIMEOUT_MS, topicData });
      return throwOnError(response).responses[0]!.partitionResponses[0]!.baseOffset;
    },
    async fetch(fetchOffset) {
      const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: MAX_BYTES }];
      const topics = [{ topic, topicId, partitions }];
      const request = { maxWaitMs: 0, minBytes: 1, maxBytes: MAX_BYTES, topics };
      const { responses } = throwOnError(await client.call(Fetch, request));
      const records = [];
      for await (const record of readFetchedRecords(responses[0]!.partitions[0]!, fetchOffset)) {
        records.push(record);
      }
      return records;
    },
    async describeTopic() {
      const request = { topics: [{ name: topic }], allowAutoTopicCreation: false };
      return throwOnError(await client.call(Metadata, request)).topics[0]!.name;
    },
  };
}

async function connectPlatformatic({ host, port, topic }: Target): Promise<Client> {
  const { Connection, fetchV17, metadataV12, produceV11 } = platformatic;
  const connection = new Connection("bench", { maxInflights: IN_FLIGHT });
  await connection.connect(host, port);
  const describe = () => metadataV12.api.async(connection, [topic], false, false);
  const { topicId } = (await describe()).topics[0]!;
  return {
    prepareProduce(records) {
      const messages = records.map(({ key, value, timestamp }) => (
        { topic, partition: 0, key, value, timestamp }
      ));
      return async () => {
        const response = await produceV11.api.async(connection, ACKS, TIMEOUT_MS, messages, {});
        assert(typeof response === "object");
        return response.responses[0]!.partitionResponses[0]!.baseOffset;
      };
    },
    async fetch(fetchOffset) {
      const partitions = [{
        partition: 0,
        currentLeaderEpoch: -1,
        fetchOffset,
        lastFetchedEpoch: -1,
        partitionMaxBytes: MAX_BYTES,
      }];
      const topics = [{ topicId, partitions }];
      const response = await fetchV17.api.async(
        connection,
        0,
        1,
        MAX_BYTES,
        0,
        0,
        -1,
        topics,
        [],
        "",
      );
      return response.responses[0]!.partitions[0]!.records![0]!.records;
    },
    describeTopic: async () => (await describe()).topics[0]!.name,
  };
}

async function connectKafkajs({ nodeId, host, port, topic }: Target): Promise<Client> {
  const Cluster = kafkajs("cluster");
  const cluster = new Cluster({
    logger: kafkajs("loggers").createLogger({ level: 0, logCreator: () => () => {} }),
    socketFactory: kafkajs("network/socketFactory")(),
    brokers: [`${host}:${port}`],
    connectionTimeout: TIMEOUT_MS,
    requestTimeout: TIMEOUT_MS,
    maxInFlightRequests: IN_FLIGHT,
  });
  await cluster.connect();
  await cluster.addTargetTopic(topic);
  const connection = await cluster.findBroker({ nodeId });
  return {
    prepareProduce(records) {
      const messages = records.map(({ key, value, timestamp }) => (
        { key, value, timestamp: Number(timestamp) }
      ));
      const topicData = [{ topic, partitions: [{ partition: 0, messages }] }];
      return async () => {
        const { topics } = await connection.produce({ acks: ACKS, timeout: TIMEOUT_MS, topicData });
        return topics[0].partitions[0].baseOffset;
      };
    },
    async fetch(offset) {
      const partitions = [{ partition: 0, fetchOffset: `${offset}`, maxBytes: MAX_BYTES }];
      const topics = [{ topic, partitions }];
      const request = { maxWaitTime: 0, maxBytes: MAX_BYTES, isolationLevel: 0, topics };
      return (await connection.fetch(request)).responses[0].partitions[0].messages;
    },
    describeTopic: async () => (await connection.metadata([topic])).topicMetadata[0].topic,
  };
}

async function connectKafkaTs({ host, port, topic }: Target): Promise<Client> {
  const { API } = kafkaTs();
  const { Broker } = kafkaTs("broker");
  const connection = new Broker({
    clientId: "bench",
    options: { host, port },
    sasl: null,
    ssl: null,
    requestTimeout: TIMEOUT_MS,
    connectTimeout: TIMEOUT_MS,
  });
  await connection.connect();
  const describe = () =>
    connection.sendRequest(API.METADATA, {
      topics: [{ id: null, name: topic }],
      allowTopicAutoCreation: false,
    });
  const { topicId } = (await describe()).topics[0];
  return {
    prepareProduce(records) {
      const topicData = [{ name: topic, topicId, partitionData: [toKafkaTsBatch(records)] }];
      const request = { transactionalId: null, acks: ACKS, timeoutMs: TIMEOUT_MS, topicData };
      return async () => {
        const { responses } = await connection.sendRequest(API.PRODUCE, request);
        return responses[0].partitionResponses[0].baseOffset;
      };
    },
    async fetch(fetchOffset) {
      const partitions = [{
        partition: 0,
        currentLeaderEpoch: -1,
        fetchOffset,
        lastFetchedEpoch: -1,
        logStartOffset: -1n,
        partitionMaxBytes: MAX_BYTES,
      }];
      const { responses } = await connection.sendRequest(API.FETCH, {
        maxWaitMs: 0,
        minBytes: 1,
        maxBytes: MAX_BYTES,
        isolationLevel: 0,
        sessionId: 0,
        sessionEpoch: -1,
        topics: [{ topicName: topic, topicId, partitions }],
        forgottenTopicsData: [],
        rackId: "",
      });
      return responses[0].partitions[0].records[0].records;
    },
    describeTopic: async () => (await describe()).topics[0].name,
  };
}
