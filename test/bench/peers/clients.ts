// Each library's producer and consumer, used as its documentation recommends. A library is imported
// on first use, so that the memory of a process includes no other library.

import { createRequire } from "node:module";
import type { Library } from "../measure.ts";

/** Shorter than the usual 5 s, so that every consumer commits during a run. */
const COMMIT_INTERVAL_MS = 500;
/** The records per request, for the peers that combine sends and limit them by number. */
const BATCH_RECORDS = 1_000;

export interface OutgoingRecord {
  readonly topic: string;
  readonly key: string;
  readonly value: string;
}

/** A producer is idempotent with `"all"`, which is the default. */
export type Acks = "all" | 1;

/** A producer whose promises resolve when the broker has acknowledged the records. */
export interface Producer {
  send(record: OutgoingRecord): Promise<unknown>;
  /** Sends records of one topic. */
  sendAll(records: OutgoingRecord[]): Promise<unknown>;
  /** Replaces `sendAll` for records of different topics, if that does not accept them. */
  readonly sendToTopics?: (records: OutgoingRecord[]) => Promise<unknown>;
  /** Replaces `send` for concurrent calls, if the library has a separate API that batches them. */
  readonly enqueue?: (record: OutgoingRecord) => Promise<unknown>;
  /** Waits until `send` accepts another record, if the library has backpressure. */
  readonly ready?: () => Promise<void>;
}

export interface Subscription {
  readonly brokers: string[];
  readonly groupId: string;
  readonly topics: string[];
  readonly from: "earliest" | "latest";
}

export type Handler = (key: Field, value: Field) => void;
type Field = Uint8Array | string | null;

export interface Client {
  connectProducer(brokers: string[], acks?: Acks): Promise<Producer>;
  /** Joins a group and reads. Returns a function that closes the consumer. */
  consume(subscription: Subscription, handle: Handler): Promise<() => Promise<unknown>>;
}

export const CLIENTS: Readonly<Record<Library, () => Client | Promise<Client>>> = {
  "kafka-wire": loadKafkaWire,
  "@platformatic/kafka": loadPlatformatic,
  "kafkajs": loadKafkajs,
  "kafka-ts": loadKafkaTs,
  "@kafkats/client": loadKafkats,
};

export function supportsAcks(library: Library, acks: Acks): boolean {
  return acks === "all" || library !== "kafka-ts";
}

const require = createRequire(import.meta.url);

async function loadKafkaWire(): Promise<Client> {
  const { connectConsumer, connectProducer } = await import("kafka-wire");
  return {
    async connectProducer(brokers, acks = "all") {
      const producer = await connectProducer({ bootstrapServers: brokers.join(), acks });
      const send = (record: OutgoingRecord) => producer.send(record);
      const ready = () => producer.ready();
      return { send, sendAll: (records) => Promise.all(records.map(send)), ready };
    },
    async consume({ brokers, groupId, topics, from }, handle) {
      const consumer = await connectConsumer({
        bootstrapServers: brokers.join(),
        groupId,
        topics,
        autoOffsetReset: from,
        autoCommitIntervalMs: COMMIT_INTERVAL_MS,
      });
      void (async () => {
        for await (const { key, value } of consumer) handle(key, value);
      })();
      return () => consumer.close();
    },
  };
}

async function loadPlatformatic(): Promise<Client> {
  const { Consumer, Producer, stringSerializers: serializers } = await import(
    "@platformatic/kafka"
  );
  return {
    connectProducer(bootstrapBrokers, acks = "all") {
      const idempotent = acks === "all";
      const options = {
        clientId: "bench",
        bootstrapBrokers,
        idempotent,
        acks: idempotent ? -1 : 1,
      };
      const producer = new Producer({ ...options, serializers });
      const batching = { batchSize: BATCH_RECORDS, batchTime: 0, highWaterMark: 5 * BATCH_RECORDS };
      const stream = producer.asStream(batching);
      // The stream reports acknowledgements by batch, in the order of the writes.
      const pending: (() => void)[] = [];
      stream.on("flush", ({ count }) => pending.splice(0, count).forEach((resolve) => resolve()));
      return Promise.resolve({
        send: (record) => producer.send({ messages: [record] }),
        sendAll: (messages) => producer.send({ messages }),
        enqueue: (record) =>
          new Promise<void>((resolve) => {
            pending.push(resolve);
            stream.write(record);
          }),
      });
    },
    async consume({ brokers: bootstrapBrokers, groupId, topics, from }, handle) {
      const options = { clientId: "bench", bootstrapBrokers, groupId };
      const consumer = new Consumer({ ...options, autocommit: COMMIT_INTERVAL_MS });
      const stream = await consumer.consume({ topics, mode: from });
      stream.on("data", ({ key, value }) => handle(key, value)); // Faster than its async iterator.
      return async () => await consumer.close(true);
    },
  };
}

function loadKafkajs(): Client {
  const { Kafka, logLevel }: typeof import("kafkajs") = require("kafkajs");
  const create = (brokers: string[]) => new Kafka({ brokers, logLevel: logLevel.NOTHING });
  return {
    async connectProducer(brokers, acksOption = "all") {
      const acks = acksOption === "all" ? -1 : 1;
      const producer = create(brokers).producer({ idempotent: acksOption === "all" });
      await producer.connect();
      const sendAll = (messages: OutgoingRecord[]) =>
        producer.send({ topic: messages[0]!.topic, acks, messages });
      const sendToTopics = (records: OutgoingRecord[]) => {
        const topicMessages = records.map((it) => ({ topic: it.topic, messages: [it] }));
        return producer.sendBatch({ acks, topicMessages });
      };
      return { send: (record) => sendAll([record]), sendAll, sendToTopics };
    },
    async consume({ brokers, groupId, topics, from }, handle) {
      const consumer = create(brokers).consumer({ groupId });
      await consumer.connect();
      await consumer.subscribe({ topics, fromBeginning: from === "earliest" });
      await consumer.run({
        autoCommitInterval: COMMIT_INTERVAL_MS,
        eachMessage: ({ message }) => Promise.resolve(handle(message.key, message.value)),
      });
      return () => consumer.disconnect();
    },
  };
}

/** kafka-ts always uses `acks=all` and idempotence, and commits after each fetch. */
function loadKafkaTs(): Client {
  const { createKafkaClient }: typeof import("kafka-ts") = require("kafka-ts");
  const create = (brokers: string[]) =>
    createKafkaClient({
      bootstrapServers: brokers.map((address) => {
        const { hostname, port } = new URL(`kafka://${address}`);
        return { host: hostname, port: Number(port) };
      }),
    });
  return {
    connectProducer(brokers) {
      const producer = create(brokers).createProducer({ maxBatchSize: BATCH_RECORDS });
      const sendAll = (records: OutgoingRecord[]) => producer.send(records);
      return Promise.resolve({ send: (record) => sendAll([record]), sendAll });
    },
    async consume({ brokers, groupId, topics, from }, handle) {
      const consumer = await create(brokers).startConsumer({
        groupId,
        topics,
        fromTimestamp: from === "earliest" ? -2n : -1n,
        onBatch: (records) => records.forEach(({ key, value }) => handle(key, value)),
      });
      return () => consumer.close();
    },
  };
}

async function loadKafkats(): Promise<Client> {
  const { codec, KafkaClient, topic } = await import("@kafkats/client");
  const codecs = { key: codec.string(), value: codec.string() };
  async function connect(brokers: string[]) {
    const client = new KafkaClient({ clientId: "bench", brokers, logLevel: "silent" });
    await client.connect();
    return client;
  }
  return {
    async connectProducer(brokers, acks = "all") {
      const idempotent = acks === "all";
      const client = await connect(brokers);
      const producer = client.producer({ acks: idempotent ? "all" : "leader", idempotent });
      const send = (record: OutgoingRecord) => producer.send(topic(record.topic, codecs), record);
      return {
        send,
        sendToTopics: (records) => Promise.all(records.map(send)),
        sendAll: (records) => producer.send(topic(records[0]!.topic, codecs), records),
      };
    },
    async consume({ brokers, groupId, topics, from }, handle) {
      const client = await connect(brokers);
      const consumer = client.consumer({ groupId, autoOffsetReset: from });
      const running = consumer.runEach(
        topics,
        ({ key, value }) => Promise.resolve(handle(key, value)),
        { autoCommitIntervalMs: COMMIT_INTERVAL_MS },
      );
      return async () => {
        consumer.stop();
        await running;
        await client.disconnect();
      };
    },
  };
}
