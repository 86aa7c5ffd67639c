// Lets a test write and read the records of a fake topic without a client.

import { partitionForKey } from "../../client/producer/partitioner.ts";
import {
  anInteger,
  aRecordOf,
  type Check,
  type Checks,
  findOptionIssues,
  invalidOption,
  throwOnErrors,
} from "../../protocol/options/validate.ts";
import type { LogRecord, RecordInit } from "../../protocol/records/batch.ts";
import { encodePlainBatch } from "../../protocol/records/encode_batch.ts";
import { readFetchedRecords } from "../../protocol/records/fetched_records.ts";
import type { OpenBatchOptions } from "../../protocol/records/options.ts";
import { parseBatch } from "../../protocol/records/read_batches.ts";
import { isBytes } from "../../protocol/wire/mod.ts";
import { BatchDecoder } from "./batch_codec.ts";
import type { FakeConfigValues } from "../configs/config_store.ts";
import type { FakePartition, FakeTopic } from "../metadata/topic.ts";
import { validateBatch } from "./log_validator.ts";

/** A record for `FakeCluster.appendRecords()`. Strings are encoded as UTF-8. */
export interface FakeRecordInit {
  /** The record key. Default `null`. */
  readonly key?: string | Uint8Array | null | undefined;
  /** The record value. Default `null`, a tombstone. */
  readonly value?: string | Uint8Array | null | undefined;
  /** The header values, keyed by name. */
  readonly headers?: Readonly<Record<string, string | Uint8Array | null>> | undefined;
  /** Default: the partition that the Java producer selects for the key, or 0 without a key. */
  readonly partition?: number | undefined;
  /** The timestamp in epoch milliseconds. Default `Date.now()`. */
  readonly timestamp?: number | undefined;
}

/** A record from `FakeCluster.readRecords()`, with its key, value and headers decoded as UTF-8. */
export interface FakeRecord {
  /** The partition index. */
  readonly partition: number;
  /** The offset in the partition. */
  readonly offset: bigint;
  /** The record key. */
  readonly key: string | null;
  /** The record value, or `null` for a tombstone. */
  readonly value: string | null;
  /** The last value of each header, keyed by name. */
  readonly headers: Readonly<Record<string, string | null>>;
  /** The record with its timestamp and its bytes, for data that is not text. */
  readonly raw: LogRecord;
}

const textOrBytes: Check = {
  expected: "a string, a Uint8Array or null",
  test: (value) => value === null || typeof value === "string" || isBytes(value),
};
const RECORD_CHECKS: Checks<FakeRecordInit> = {
  key: textOrBytes,
  value: textOrBytes,
  headers: aRecordOf(textOrBytes),
  partition: anInteger(0),
  timestamp: anInteger(0, Number.MAX_SAFE_INTEGER),
};

/** Appends one batch to each partition that has records. */
export function appendRecords(
  { name, partitions }: FakeTopic,
  configs: FakeConfigValues,
  records: readonly (string | FakeRecordInit)[],
): void {
  if (!Array.isArray(records)) throwOnErrors([invalidOption("records", "an array", records, true)]);
  const byPartition = new Map<FakePartition, RecordInit[]>();
  for (const [i, record] of records.entries()) {
    const init: FakeRecordInit = typeof record === "string" ? { value: record } : record;
    throwOnErrors(findOptionIssues(init, RECORD_CHECKS, `records[${i}]`));
    const key = toBytes(init.key);
    const index = init.partition ?? (key ? partitionForKey(key, partitions.length) : 0);
    const partition = partitions[index];
    if (!partition) throw new RangeError(`Partition ${name}-${index} does not exist.`);
    if (!byPartition.has(partition)) byPartition.set(partition, []);
    byPartition.get(partition)!.push({
      timestamp: BigInt(init.timestamp ?? Date.now()),
      key,
      value: toBytes(init.value),
      headers: Object.entries(init.headers ?? {})
        .map(([key, value]) => ({ key, value: toBytes(value) })),
    });
  }
  // Encoding and validation can fail, so they come before the first append.
  const batches = [...byPartition].map(([partition, records]) => {
    const partitionName = `${name}-${partition.index}`;
    const target = { partitionName, configs, nowMs: BigInt(Date.now()) };
    const batch = parseBatch(encodePlainBatch({ records }), 0, { crc: "skip" });
    const result = validateBatch(batch, target, new BatchDecoder());
    if (!("errorCode" in result)) return { partition, bytes: result.bytes };
    const reason = result.recordErrors?.[0]?.batchIndexErrorMessage ?? result.errorMessage;
    throw new RangeError(`Cannot append to ${partitionName}: ${reason}`);
  });
  for (const { partition, bytes } of batches) partition.log.append(bytes, partition.leaderEpoch);
}

/** Returns the committed records of all partitions. */
export async function readTopic(
  topic: FakeTopic,
  options?: OpenBatchOptions,
): Promise<FakeRecord[]> {
  const records: FakeRecord[] = [];
  for (const { index, log } of topic.partitions) {
    const bytes = log.read(log.startOffset, { endOffset: log.lastStableOffset });
    const abortedTransactions = log.findAborted(log.startOffset, bytes.length);
    const fetched = { records: bytes, abortedTransactions };
    for await (const raw of readFetchedRecords(fetched, log.startOffset, options)) {
      records.push({
        partition: index,
        offset: raw.offset,
        key: toText(raw.key),
        value: toText(raw.value),
        headers: Object.fromEntries(raw.headers.map(({ key, value }) => [key, toText(value)])),
        raw,
      });
    }
  }
  return records;
}

function toBytes(data: string | Uint8Array | null = null): Uint8Array | null {
  return typeof data === "string" ? new TextEncoder().encode(data) : data;
}

function toText(bytes: Uint8Array | null): string | null {
  return bytes && new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
}
