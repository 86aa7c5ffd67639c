// Makes small calls on a real broker.

import assert from "node:assert/strict";
import { connectBroker, throwOnError } from "kafka-wire";
import { Metadata } from "kafka-wire/messages/metadata";
import { list } from "./data.ts";
import { kafkajs, kafkaTs, platformatic } from "./peers/mod.ts";
import type { Case, Suite } from "./suite.ts";

const IN_FLIGHT = 5;
const TIMEOUT_MS = 30_000;

/** A broker, and a topic with one partition. */
export interface Target {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly topic: string;
}

export const broker: Suite<Target> = {
  title: "Small calls",
  description: `CPU time per call to a real broker, over one plaintext connection. This compares
    only the lowest layer of each client: a connection that sends a request and decodes its
    response. The API versions differ between the libraries.`,
  reportsThroughput: true,
  cases: [
    createCase("Metadata call, one at a time", 1),
    createCase(`Metadata call, ${IN_FLIGHT} at a time`, IN_FLIGHT),
  ],
};

/** Requests the metadata of the target's topic, and returns its name. */
type Call = () => Promise<unknown>;

/** A process measures only one library, and uses one connection for all cases. */
let sharedCall: Call | undefined;

function createCase(name: string, concurrency: number): Case<Target> {
  const using = (connect: (target: Target) => Promise<Call>) => async (target: Target) => {
    const call = sharedCall ??= await connect(target);
    assert.equal(await call(), target.topic);
    return { run: concurrency === 1 ? call : () => Promise.all(list(concurrency, call)) };
  };
  return {
    name,
    units: concurrency,
    own: { "": using(connectKafkaWire) },
    peers: {
      "@platformatic/kafka": using(connectPlatformatic),
      "kafkajs": using(connectKafkajs),
      "kafka-ts": using(connectKafkaTs),
    },
  };
}

async function connectKafkaWire({ host, port, topic }: Target): Promise<Call> {
  const client = await connectBroker({ host, port });
  return async () => {
    const request = { topics: [{ name: topic }], allowAutoTopicCreation: false };
    return throwOnError(await client.call(Metadata, request)).topics[0]!.name;
  };
}

async function connectPlatformatic({ host, port, topic }: Target): Promise<Call> {
  const { Connection, metadataV12 } = platformatic;
  const connection = new Connection("bench", { maxInflights: IN_FLIGHT });
  await connection.connect(host, port);
  return async () =>
    (await metadataV12.api.async(connection, [topic], false, false)).topics[0]!.name;
}

async function connectKafkajs({ nodeId, host, port, topic }: Target): Promise<Call> {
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
  return async () => (await connection.metadata([topic])).topicMetadata[0].topic;
}

async function connectKafkaTs({ host, port, topic }: Target): Promise<Call> {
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
  return async () => {
    const request = { topics: [{ id: null, name: topic }], allowTopicAutoCreation: false };
    return (await connection.sendRequest(API.METADATA, request)).topics[0].name;
  };
}
