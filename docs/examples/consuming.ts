// Fetches records and offsets of one topic. The consumer examples share this module.

import { setTimeout as sleep } from "node:timers/promises";
import {
  callWithRetries,
  type ClusterClient,
  ErrorCode,
  findErrors,
  IsolationLevel,
  OffsetSpec,
  throwOnError,
} from "kafka-wire";
import { groupByLeader } from "kafka-wire/client";
import { Fetch, ListOffsets, OffsetFetch } from "kafka-wire/messages";
import { type LogRecord, readFetchedRecords } from "kafka-wire/records";

const maxWaitMs = 500;

/** The next offset to fetch from each partition, or -1 to start at the beginning. */
export type Positions = Map<number, bigint>;

/** Returns the positions that a group has committed, once no transaction is about to move them. */
export async function fetchCommitted(
  client: ClusterClient,
  groupId: string,
  topic: string,
  partitionIndexes: readonly number[],
): Promise<Positions> {
  if (partitionIndexes.length === 0) return new Map();
  const route = { coordinator: "group", key: groupId } as const;
  const request = { groupId, topics: [{ name: topic, partitionIndexes }], requireStable: true };
  const response = await callWithRetries(client, OffsetFetch, request, { route });
  const { partitions } = response.topics[0]!;
  return new Map(partitions.map((it) => [it.partitionIndex, it.committedOffset]));
}

/** Fetches once from every leader, advances `positions`, and returns the partitions that moved. */
export async function poll(client: ClusterClient, topic: string, positions: Positions) {
  if (positions.size === 0) await sleep(maxWaitMs);
  const wanted = [...positions].map(([partition, fetchOffset]) => (
    { topic, partition, fetchOffset, partitionMaxBytes: 1 << 20 }
  ));
  const request = { maxWaitMs, minBytes: 1, isolationLevel: IsolationLevel.READ_COMMITTED };
  const calls = groupByLeader(client.view(), wanted).map(({ route, topics }) =>
    client.call(Fetch, { ...request, topics }, { route, idempotent: true })
  );
  const responses = await Promise.all(calls);
  const moved = [];
  for (const data of responses.flatMap((it) => it.responses[0]?.partitions ?? [])) {
    const { partitionIndex, errorCode } = data;
    if (errorCode === ErrorCode.OFFSET_OUT_OF_RANGE) { // Like auto.offset.reset=earliest
      const start = await listOffset(client, topic, partitionIndex, OffsetSpec.EARLIEST);
      positions.set(partitionIndex, start);
    } else if (findErrors(data)[0]?.retriable) {
      await sleep(100); // The client is refreshing its metadata, and the next poll regroups.
    } else {
      const fetched = readFetchedRecords(throwOnError(data), positions.get(partitionIndex)!);
      const records: LogRecord[] = [];
      for await (const record of fetched) records.push(record);
      if (fetched.nextOffset === positions.get(partitionIndex)) continue;
      positions.set(partitionIndex, fetched.nextOffset);
      moved.push({ partitionIndex, records, committedOffset: fetched.nextOffset });
    }
  }
  return moved;
}

/** Returns the offset for an `OffsetSpec`. Like the Java admin client, it ignores transactions. */
export async function listOffset(
  client: ClusterClient,
  topic: string,
  partition: number,
  timestamp: bigint,
): Promise<bigint> {
  const topics = [{ name: topic, partitions: [{ partitionIndex: partition, timestamp }] }];
  const route = { leader: topic, partition };
  const response = await callWithRetries(client, ListOffsets, { replicaId: -1, topics }, { route });
  return response.topics[0]!.partitions[0]!.offset;
}

/** Prints records as PARTITION/OFFSET: VALUE. */
export function print(partition: number, records: readonly LogRecord[]): void {
  for (const { offset, value } of records) {
    console.log(`${partition}/${offset}: ${new TextDecoder().decode(value ?? undefined)}`);
  }
}
