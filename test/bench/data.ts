// Generates the messages and records that the benchmarks share.

import { Buffer } from "node:buffer";
import type { MetadataResponseInit } from "kafka-wire/messages/metadata";

export const BASE_TIMESTAMP = 1_700_000_000_000;

/** The same work for each library's codec. */
export interface CodecCase {
  readonly name: string;
  /** The records in one operation. Defaults to 1. */
  readonly units?: number;
  /** For each library that can do the work, verifies its result and returns the code to time. */
  readonly setups: Readonly<Record<string, () => Promise<() => unknown>>>;
}

/** The batches that are written and read. */
export const BATCH_SHAPES = [
  { name: "1,000 × 100 B", count: 1_000, valueBytes: 100 },
  { name: "500 × 1 kB", count: 500, valueBytes: 1_000 },
] as const;

export interface BatchShape {
  readonly name: string;
  readonly count: number;
  readonly valueBytes: number;
}

export interface SampleRecord {
  readonly key: Buffer;
  readonly value: Buffer;
  readonly timestamp: bigint;
}

/**
 * Creates records whose values are JSON text, truncated to the size. They share a timestamp, like
 * the records of a burst. Timestamps that are far apart would slow down only the peers.
 */
export function createRecords({ count, valueBytes }: BatchShape): SampleRecord[] {
  return list(count, (i) => {
    const items = list(valueBytes / 10, (k) => ({ sku: (i * 31 + k * 17) % 10_007, qty: k % 5 }));
    const order = JSON.stringify({ id: i * 7_919, user: `user-${i % 977}`, items });
    return {
      key: Buffer.from(`key-${i}`),
      value: Buffer.from(order.slice(0, valueBytes)),
      timestamp: BigInt(BASE_TIMESTAMP),
    };
  });
}

const ID_START = '{"id":"'.length;
const ID_DIGITS = 8;

/** Returns one of 1,000 keys. */
export function createKey(id: number): string {
  return `${id % 1_000}`;
}

/** Returns JSON text of exactly `size` bytes, from which {@linkcode readId} reads `id`. */
export function createValue(id: number, size: number): string {
  const start = `{"id":"${`${id}`.padStart(ID_DIGITS, "0")}","total":${id % 997},"note":"`;
  return `${start.padEnd(size - 2, "ring twice, ")}"}`;
}

/** Returns `size` bytes that are not UTF-8. */
export function createBinaryValue(id: number, size: number): Uint8Array {
  return new Uint8Array(size).map((_, index) => id + 37 * index);
}

export function readId(value: Uint8Array | string): number {
  let id = 0;
  for (let i = ID_START; i < ID_START + ID_DIGITS; i++) {
    id = id * 10 + (typeof value === "string" ? value.charCodeAt(i) : value[i]!) - 0x30;
  }
  return id;
}

/** The numbers of brokers, topics and partitions per topic. */
const CLUSTERS = {
  small: { brokers: 3, topics: 1, partitions: 3 },
  medium: { brokers: 30, topics: 200, partitions: 12 },
  large: { brokers: 30, topics: 300, partitions: 12 },
};
export type ClusterSize = keyof typeof CLUSTERS;

/** Creates a Metadata response with the fields of version 6. */
export function createMetadata(size: ClusterSize): MetadataResponseInit {
  const { brokers, topics, partitions } = CLUSTERS[size];
  return {
    brokers: list(brokers, (nodeId) => ({
      nodeId,
      host: `b-${nodeId}.kafka-prod.eu-west-1.example.internal`,
      port: 9092,
      rack: `eu-west-1${"abc"[nodeId % 3]}`,
    })),
    clusterId: "x7Fq3mQzT0a2bC9dE1gH4w",
    controllerId: 1,
    topics: list(topics, (topic) => ({
      errorCode: 0,
      name: getTopicName(topic),
      partitions: list(partitions, (partitionIndex) => {
        const replicaNodes = list(3, (k) => (topic + partitionIndex + k) % brokers);
        return {
          errorCode: 0,
          partitionIndex,
          leaderId: replicaNodes[0]!,
          replicaNodes,
          isrNodes: replicaNodes,
          offlineReplicas: [],
        };
      }),
    })),
  };
}

export function getTopicName(index: number): string {
  return `team-${index % 37}.orders.payment-events.${index}`;
}

export function list<T>(length: number, create: (index: number) => T): T[] {
  return Array.from({ length }, (_, index) => create(index));
}
