// The ways in which each rival is tried in each case. The page shows the best. To make a rival
// faster, add a line here.
//
// A usage may choose any documented API, size of call or option, as long as the job stays the same:
// the acknowledgements, idempotence, no compression, the commits, and the broker's default limits.

import { JAVASCRIPT_CLIENTS, type Library } from "./measure.ts";
import type { Acks, Usage } from "./peers/client.ts";

const KIB = 1_024;
const MIB = 1_024 * KIB;

type Choices = { readonly [library in Library]?: readonly Omit<Usage, "library">[] };

/** Returns kafka-wire's usage first. A JavaScript client without choices has its defaults. */
function listUsages(choices: Choices): Usage[] {
  const defaults: Choices = Object.fromEntries(JAVASCRIPT_CLIENTS.map((it) => [it, [{}]]));
  return Object.entries({ ...defaults, ...choices }).flatMap(([library, usages]) =>
    usages.map((it) => ({ library: library as Library, ...it }))
  );
}

/** Returns a usage as Markdown, or "" for the defaults. */
export function describeUsage({ api, calls, client, producer, consumer }: Usage): string {
  const options = Object.entries({ ...client, ...producer, ...consumer });
  return [
    api && `\`${api}\``,
    calls && `${calls.map((it) => it.toLocaleString("en")).join(" × ")} records`,
    ...options.map(([name, value]) => `\`${name}: ${value}\``),
  ].filter(Boolean).join(", ");
}

export const DEFAULTS = listUsages({});

export const COLD_START = listUsages({ "@kafkats/client": [{}, { api: "require" }] });

/** kafkajs and @kafkats/client cannot combine calls, whatever their options. */
export const SEND_EACH = listUsages({
  "@platformatic/kafka": [1_000, 2_500].map((batchSize) => ({
    api: "asStream",
    producer: { batchSize, batchTime: 0, highWaterMark: 5_000 },
  })),
  "kafka-ts": [1_000, 5_000].map((maxBatchSize) => ({ producer: { maxBatchSize } })),
  "Confluent": [{}, { api: "KafkaJS" }],
  "Java": [{}, { producer: { "batch.size": 256 * KIB } }],
}).map((usage): Usage => ({ calls: [5_000, 1], ...usage }));

/** At most 10,000 records are outstanding. */
export const SEND_IN_BULK = listUsages({
  "kafka-wire": [{ calls: [5, 1_000] }],
  "@platformatic/kafka": [{ calls: [5, 1_000] }, { calls: [2, 5_000] }],
  "kafkajs": [{ calls: [5, 1_000] }, { calls: [2, 5_000] }],
  "kafka-ts": [{ calls: [5, 1_000] }, { calls: [2, 5_000] }],
  "@kafkats/client": [{ calls: [5, 1_000] }, { calls: [2, 5_000] }],
  "Confluent": [{ calls: [10, 1_000] }, { api: "KafkaJS", calls: [10, 1_000] }],
  "Java": [{ calls: [10_000, 1] }, { calls: [10_000, 1], producer: { "batch.size": 256 * KIB } }],
});

export const SEND_TO_TOPICS = listUsages({
  "@kafkats/client": [{}, { client: { maxInFlightRequests: 100 } }],
});

export const SEND_TO_HANDLER = listUsages({
  "@platformatic/kafka": [{}, { api: "asStream", producer: { batchTime: 0 } }],
});

export const CONSUME = listUsages({
  "@platformatic/kafka": [MIB, 4 * MIB].map((maxBytes) => ({ consumer: { maxBytes } })),
  "kafkajs": [{}, { consumer: { maxBytesPerPartition: 256 * KIB } }],
  "kafka-ts": [{}, { consumer: { partitionMaxBytes: 256 * KIB } }],
  "@kafkats/client": [
    { consumer: { maxRecords: 5_000 } },
    { consumer: { maxRecords: 5_000, maxBytesPerPartition: 256 * KIB } },
  ],
  "Confluent": [{}, { api: "KafkaJS", consumer: { "js.consumer.max.batch.size": -1 } }],
  "Java": [{}, { consumer: { "max.poll.records": 5_000, "receive.buffer.bytes": -1 } }],
});

/**
 * Most rivals have one batch of a partition in flight, so the largest call is the best. The
 * JavaScript clients do not split a call, and the broker accepts 1,000 of these records in a batch.
 */
export function listWideLinkProducers(acks: Acks, partitions: number): Usage[] {
  const calls: Usage["calls"] = partitions === 1 ? [20, 1_000] : [4, 5_000];
  return listUsages({
    "@platformatic/kafka": [{ calls }],
    "kafkajs": [{ calls }],
    "kafka-ts": acks === "all" ? [{ calls }] : [],
    "@kafkats/client": [{ calls }],
    "Confluent": [{
      calls: [20, 1_000],
      producer: { "linger.ms": 500, "batch.size": MIB, "message.max.bytes": MIB },
    }],
    "Java": [{ producer: { "batch.size": 1_000_000 } }],
  });
}

/**
 * One fetch for the whole backlog needs the fewest round trips. If those are short, some clients do
 * better with smaller fetches, because they decode one while the next is on its way.
 */
export function listWideLinkConsumers(partitions: number): Usage[] {
  const whole = 32 * MIB;
  const trySizes = (option: string) =>
    [whole, 6 * MIB / partitions].map((bytes) => ({ consumer: { [option]: bytes } }));
  return listUsages({
    "@platformatic/kafka": trySizes("maxBytesPerPartition"),
    "kafkajs": [{ consumer: { maxBytesPerPartition: whole, maxBytes: whole } }],
    "kafka-ts": trySizes("partitionMaxBytes"),
    "@kafkats/client": [{ consumer: { maxBytesPerPartition: whole, maxRecords: 5_000 } }],
    "Confluent": trySizes("max.partition.fetch.bytes"),
    "Java": [{ consumer: { "max.partition.fetch.bytes": whole } }],
  });
}

/** Long enough for the whole backlog to cross the narrow link in one request or response. */
const LONG_TIMEOUT_MS = 240_000;

/** Confluent's and Java's clients fill the link with small requests too. */
export function listNarrowLinkProducers(acks: Acks): Usage[] {
  const calls = [1, 5_000] as const;
  const choices = [{ calls, client: { requestTimeout: LONG_TIMEOUT_MS } }];
  return listUsages({
    "@platformatic/kafka": choices,
    "kafkajs": choices,
    "kafka-ts": acks === "all" ? choices : [],
    "@kafkats/client": [{ calls, client: { requestTimeoutMs: LONG_TIMEOUT_MS } }],
    "Confluent": [{ calls: [6, 100] }],
    "Java": [{ calls: [600, 1] }],
  });
}

export const NARROW_LINK_CONSUMERS = listUsages({
  "@platformatic/kafka": [{ client: { requestTimeout: LONG_TIMEOUT_MS } }],
  "kafkajs": [{
    client: { requestTimeout: LONG_TIMEOUT_MS },
    consumer: { sessionTimeout: LONG_TIMEOUT_MS },
  }],
  "kafka-ts": [{ client: { requestTimeout: LONG_TIMEOUT_MS } }],
  "@kafkats/client": [{ client: { requestTimeoutMs: LONG_TIMEOUT_MS } }],
  "Confluent": [{ consumer: { "socket.timeout.ms": LONG_TIMEOUT_MS } }],
  "Java": [{ consumer: { "request.timeout.ms": LONG_TIMEOUT_MS } }],
});

export const FIRST_RECORD_PRODUCERS = listUsages({
  "Confluent": [{}, { api: "KafkaJS" }],
  "Java": [{}],
});

/** Joining a group takes one request with the protocol of KIP-848, and three with the classic one. */
export const FIRST_RECORD_CONSUMERS = listUsages({
  "@platformatic/kafka": [{ consumer: { groupProtocol: "consumer" } }],
  "kafka-ts": [{ consumer: { groupProtocol: "consumer" } }],
  "Confluent": [{}, { consumer: { "group.protocol": "consumer" } }],
  "Java": [{ consumer: { "group.protocol": "consumer" } }],
});
