// Equivalent producers for three clients: the same timeouts, acks=all and one record per request.

import { Producer as PlatformaticProducer, stringSerializers } from "@platformatic/kafka";
import { Kafka, logLevel, Partitioners } from "kafkajs";
import { connectCluster } from "../../../../codec/client/promises/mod.ts";
import { nodeDialer } from "../../../../codec/node.ts";
import { findTopic, Producer } from "../../../interop/cluster/producer.ts";

/** The destination, which is partition 0 of a topic. */
export interface Target {
  /** Bootstrap servers, as `host:port`. */
  readonly brokers: readonly string[];
  readonly topic: string;
  /** Whether to use idempotence with unlimited retries, instead of five retries. */
  readonly isIdempotent: boolean;
}

/** Produces one record and resolves when it is acknowledged. */
export type Write = (value: string) => Promise<unknown>;

/** The producers by name. */
export const producers: Readonly<Record<string, (target: Target) => Promise<Write>>> = {
  "kafka-wire": kafkaWire,
  "kafkajs": kafkajs,
  "@platformatic/kafka": platformatic,
};

/** Times are in milliseconds. All other settings keep each client's default. */
const REQUEST_TIMEOUT = 5000;
const CONNECT_TIMEOUT = 1000;
const BACKOFF = 100;
const BACKOFF_MAX = 1000;
const RETRIES = 5;

/** The maximum number of requests in flight. */
export const IN_FLIGHT = 5;

/** Retries a request that may have reached the broker only if the producer is idempotent. */
async function kafkaWire({ brokers, topic, isIdempotent }: Target): Promise<Write> {
  const client = await connectCluster(nodeDialer(), {
    bootstrapServers: brokers,
    requestTimeoutMs: REQUEST_TIMEOUT,
    connectTimeoutMs: CONNECT_TIMEOUT,
    retryBackoffMs: BACKOFF,
    retryBackoffMaxMs: BACKOFF_MAX,
  });
  const producer = new Producer(client, await findTopic(client, topic), isIdempotent);
  return (value) => producer.write(value);
}

async function kafkajs({ brokers, topic, isIdempotent }: Target): Promise<Write> {
  const retry = {
    initialRetryTime: BACKOFF,
    maxRetryTime: BACKOFF_MAX,
    retries: isIdempotent ? Number.MAX_SAFE_INTEGER : RETRIES,
  };
  const kafka = new Kafka({
    brokers: [...brokers],
    requestTimeout: REQUEST_TIMEOUT,
    connectionTimeout: CONNECT_TIMEOUT,
    logLevel: logLevel.NOTHING,
    retry,
  });
  const producer = kafka.producer({
    idempotent: isIdempotent,
    maxInFlightRequests: isIdempotent ? 1 : IN_FLIGHT,
    createPartitioner: Partitioners.DefaultPartitioner,
    retry,
  });
  await producer.connect();
  const settings = { topic, acks: -1, timeout: REQUEST_TIMEOUT };
  return (value) => producer.send({ ...settings, messages: [{ value, partition: 0 }] });
}

function platformatic({ brokers, topic, isIdempotent }: Target): Promise<Write> {
  Object.assign(Promise, { withResolvers }); // Polyfill for Node 20.
  const producer = new PlatformaticProducer({
    clientId: "bench",
    bootstrapBrokers: [...brokers],
    timeout: REQUEST_TIMEOUT,
    requestTimeout: REQUEST_TIMEOUT,
    connectTimeout: CONNECT_TIMEOUT,
    maxInflights: IN_FLIGHT,
    retries: isIdempotent ? true : RETRIES,
    retryDelay: BACKOFF,
    idempotent: isIdempotent,
    serializers: stringSerializers,
  });
  // This client uses acks=1 unless each send specifies otherwise.
  const write: Write = (value) =>
    producer.send({ acks: -1, messages: [{ topic, partition: 0, value }] });
  return Promise.resolve(write);
}

function withResolvers(): object {
  let resolve, reject;
  const promise = new Promise((...both) => [resolve, reject] = both);
  return { promise, resolve, reject };
}
