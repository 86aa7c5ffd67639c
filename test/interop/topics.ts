// Helpers for single-partition topics. They use API versions that identify topics by name.

import { expect } from "vitest";
import type { BrokerClient } from "kafka-wire";
import { CreateTopics } from "../../codec/protocol/messages/create-topics.ts";
import { DeleteTopics } from "../../codec/protocol/messages/delete-topics.ts";
import { Fetch } from "../../codec/protocol/messages/fetch.ts";
import { ListOffsets } from "../../codec/protocol/messages/list-offsets.ts";
import { Metadata } from "../../codec/protocol/messages/metadata.ts";
import { Produce } from "../../codec/protocol/messages/produce.ts";
import { eventually } from "../support/eventually.ts";

const CONSUMER_REPLICA_ID = -1;
const LATEST_TIMESTAMP = -1n;

/** Creates a topic on a single-node cluster and waits until the broker serves it. */
export async function createTopic(client: BrokerClient, name: string): Promise<void> {
  // Without this, retention could delete test records that have old timestamps.
  const configs = [{ name: "retention.ms", value: "-1" }];
  const topic = { name, numPartitions: 1, replicationFactor: 1, assignments: [], configs };
  const { topics } = await client.call(CreateTopics, { topics: [topic], timeoutMs: 30_000 });
  expect(topics.map(({ errorCode }) => errorCode)).toEqual([0]);
  await waitUntilServed(client, name);
}

/**
 * Waits until the broker serves partition 0. This polls ListOffsets, because Metadata names the
 * leader before the leader has opened its log.
 */
export function waitUntilServed(client: BrokerClient, name: string): Promise<void> {
  const partitions = [{ partitionIndex: 0, timestamp: LATEST_TIMESTAMP }];
  const request = { replicaId: CONSUMER_REPLICA_ID, topics: [{ name, partitions }] };
  return eventually(async () => {
    const { topics } = await client.call(ListOffsets, request, { version: 7 });
    expect(topics[0]!.partitions[0]!.errorCode).toBe(0);
  });
}

/** Produces a record batch and returns its base offset. */
export async function produce(
  client: BrokerClient,
  name: string,
  records: Uint8Array,
): Promise<bigint> {
  const topicData = [{ name, partitionData: [{ index: 0, records }] }];
  const request = { acks: -1, timeoutMs: 30_000, topicData };
  const { responses } = await client.call(Produce, request, { version: 12 });
  const { errorCode, baseOffset } = responses[0]!.partitionResponses[0]!;
  expect(errorCode).toBe(0);
  return baseOffset;
}

/** Fetches all record batches of a topic. */
export async function fetchRecords(client: BrokerClient, topic: string): Promise<Uint8Array> {
  const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 50_000_000 }];
  const request = { maxWaitMs: 1_000, minBytes: 1, topics: [{ topic, partitions }] };
  const { responses } = await client.call(Fetch, request, { version: 12 });
  const { errorCode, records } = responses[0]!.partitions[0]!;
  expect(errorCode).toBe(0);
  return records!;
}

/** Deletes a topic and waits until it is gone from the broker's metadata. */
export async function deleteTopic(client: BrokerClient, name: string): Promise<void> {
  const request = { topics: [{ name }], timeoutMs: 30_000 };
  const { responses } = await client.call(DeleteTopics, request);
  expect(responses.map(({ errorCode }) => errorCode)).toEqual([0]);
  await eventually(async () => {
    const { topics } = await client.call(Metadata, { topics: null });
    expect(topics.filter((topic) => topic.name === name)).toEqual([]);
  });
}
