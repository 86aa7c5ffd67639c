// The options, batches and faults that the tests of the consumer share.

import { describe } from "vitest";
import { type ConsumerOptions, ErrorCode } from "kafka-wire";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { type BatchInit, encodeBatch, encodePlainBatch } from "kafka-wire/records";
import { V2_HEADER_SIZE } from "../../../codec/protocol/records/layout.ts";
import { ZERO_UUID } from "../../../codec/protocol/wire/mod.ts";
import type { Deployment } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";

/** It has a mode, so that a test can iterate. The next two groups leave the mode unset. */
export const EAGER = { groupId: "g", acknowledgementMode: "implicit" } as const;
export const COOPERATIVE: Partial<ConsumerOptions> = {
  groupId: "g",
  partitionAssignmentStrategy: ["cooperative-sticky"],
};
export const KIP_848 = { groupId: "g", groupProtocol: "consumer" } as const;
export const MANUAL = { ...EAGER, enableAutoCommit: false } as const;
export const LISTS = { commitFinishedOffsets: true };
export const RARE_COMMITS = { autoCommitIntervalMs: 100_000 };
export const LOADING = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;

/** Registers tests for each way of rebalancing. */
export function describeGroups(
  subject: string,
  body: (group: Partial<ConsumerOptions>) => void,
): void {
  const groups = { eager: EAGER, cooperative: COOPERATIVE, "KIP-848": KIP_848 };
  for (const [name, group] of Object.entries(groups)) {
    describe(`${subject} (${name})`, () => body(group));
  }
}

/** Encodes a batch with empty records at these offsets. */
export function encodeOffsets(offsets: number[], init?: Partial<BatchInit>): Uint8Array {
  const records = offsets.map((offset) => ({ offset: BigInt(offset), timestamp: 0n }));
  return encodePlainBatch({ baseOffset: records[0]?.offset ?? 0n, records, ...init });
}

/** Appends `r` as a record of one transactional producer, and `C` and `A` as its markers. */
export function appendTransactions(t: Deployment, script: string, producerId = 7n): void {
  const producer = { producerId, producerEpoch: 0, isTransactional: true };
  let baseSequence = 0;
  for (const step of script) {
    const key = Uint8Array.of(0, 0, 0, step === "C" ? 1 : 0);
    const marker = { isControl: true, records: [{ key, value: new Uint8Array(6), timestamp: 0n }] };
    const init = step === "r" ? { baseSequence: baseSequence++ } : marker;
    t.log().append(encodeOffsets([0], { ...producer, ...init }));
  }
}

/** Returns the records of a batch without its header, as a decompressor would. */
export function encodeRecords(records: BatchInit["records"]): Uint8Array {
  return encodePlainBatch({ records }).subarray(V2_HEADER_SIZE);
}

/**
 * Appends `count` batches of ten records to each partition of a topic, and returns the bytes that
 * the brokers have stored. With lz4, that is a little more than a tenth of the records' size.
 */
export async function appendBatches(
  t: Deployment,
  count: number,
  { topic = "orders", recordBytes = 10_000, codec = "none" as "none" | "lz4" } = {},
): Promise<number> {
  let seed = 1;
  const records = range(10).map(() => {
    const value = new Uint8Array(recordBytes);
    for (const i of range(recordBytes / 10)) value[i] = seed = seed * 48_271 % 2_147_483_647;
    return { timestamp: 0n, value };
  });
  const batch = await encodeBatch({ codec, records });
  const { partitions } = t.cluster.topic(topic)!;
  for (const { log } of partitions) for (const _ of range(count)) log.append(batch);
  return partitions.length * count * batch.length;
}

/** Returns the documented bound of a consumer's buffers. */
export function getMaxBufferedBytes(
  fetchMaxBytes: number,
  brokers: number,
  batchBytes: number,
): number {
  return 6 * fetchMaxBytes + brokers * batchBytes;
}

/** Deletes `orders`, and creates it again with one partition of `count` records. */
export function replaceTopic(t: Deployment, count: number): void {
  t.cluster.deleteTopic("orders");
  t.cluster.createTopic({ name: "orders" });
  t.append(count);
}

/** Makes the outcome of the next transaction unknown to its producer. */
export function obscureOutcome(t: Deployment, applied: boolean): void {
  const errorCode = ErrorCode.REQUEST_TIMED_OUT;
  t.cluster.injectFault({ kind: "error", api: "EndTxn", errorCode, applied });
  t.fail("EndTxn", ErrorCode.TRANSACTION_ABORTABLE);
}

/** Makes Metadata responses have an error for a topic, until the result is called. */
export function hide(t: Deployment, name: string, errorCode: number): () => void {
  let isHidden = true;
  t.on(MetadataServer, (request, next) => {
    const response = next(request)!;
    const topics = response.topics!.flatMap((topic) => {
      if (!isHidden || topic.name !== name) return topic;
      return request.topics ? { name, errorCode, partitions: [] } : [];
    });
    return { ...response, topics };
  });
  return () => isHidden = false;
}

/** Leaves the topic IDs out of the metadata. Returns a function that puts them back. */
export function hideTopicIds(t: Deployment): () => void {
  let isHidden = true;
  t.on(MetadataServer, (request, next) => {
    const response = next(request)!;
    const topics = response.topics!.map((it) => isHidden ? { ...it, topicId: ZERO_UUID } : it);
    return { ...response, topics };
  });
  return () => isHidden = false;
}
