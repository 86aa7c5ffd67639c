// Retention and compaction. Kafka applies them to closed segments in the background. The fake
// applies them on demand, and treats every batch as a closed segment.

import type { Batch } from "../../protocol/records/batch.ts";
import { encodePlainBatch } from "../../protocol/records/encode_batch.ts";
import { V2_HEADER_SIZE } from "../../protocol/records/layout.ts";
import { readBatches } from "../../protocol/records/read_batches.ts";
import { BatchDecoder, compressBatch } from "./batch_codec.ts";
import type { FakeConfigValues } from "../configs/config_store.ts";
import type { PartitionLog } from "./partition_log.ts";

/** Deletes the oldest batches while they are beyond `retention.ms` or `retention.bytes`. */
export function applyRetention(log: PartitionLog, configs: FakeConfigValues, nowMs: number): void {
  if (log.batches.length === 0 || !configs.getList("cleanup.policy").includes("delete")) return;
  const [retentionMs, retentionBytes] = ["retention.ms", "retention.bytes"]
    .map((name) => configs.getNumber(name))
    .map((limit) => limit < 0 ? Infinity : limit) as [number, number];
  let size = log.batchBytes;
  const firstKept = log.batches.find(({ bytes, lastOffset, maxTimestamp }) => {
    size -= bytes.length;
    const isExpired = maxTimestamp >= 0n && nowMs - Number(maxTimestamp) > retentionMs;
    return !isExpired && size < retentionBytes || lastOffset >= log.highWatermark;
  });
  log.deleteBefore(firstKept?.baseOffset ?? log.endOffset);
}

/**
 * Keeps only the last committed record of each key, up to the first batch that is in an open
 * transaction or younger than `min.compaction.lag.ms`. The first compaction that keeps a tombstone
 * sets its delete horizon (KIP-534), and one after that time removes it.
 */
export function compactLog(log: PartitionLog, configs: FakeConfigValues, nowMs: number): void {
  const minLagMs = configs.getNumber("min.compaction.lag.ms");
  const retentionMs = BigInt(configs.getString("delete.retention.ms")!);
  const horizonMs = BigInt.asIntN(64, BigInt(nowMs) + retentionMs);
  const reader = new BatchDecoder();
  // Each batch is decoded twice, because the records of a whole log may not fit in memory.
  const readCommitted = (batch: Batch) =>
    log.isAborted(batch.baseOffset)
      ? []
      : reader.read(batch).records.filter(({ key }) => key !== null);
  const batches: Batch[] = [];
  const lastOffsets = new Map<string, bigint>();
  for (const batch of readBatches(log.read(log.startOffset, { endOffset: log.lastStableOffset }))) {
    if (minLagMs > 0 && Number(batch.maxTimestamp) > nowMs - minLagMs) break;
    if (batch.isControl) continue;
    for (const { key, offset } of readCommitted(batch)) lastOffsets.set(key!.join(), offset);
    batches.push(batch);
  }

  const replacements = new Map<bigint, Uint8Array | null>();
  for (const batch of batches) {
    const { codec, deleteHorizonMs, maxTimestamp, ...header } = batch;
    const keepsTombstones = deleteHorizonMs === null || nowMs < deleteHorizonMs;
    const records = readCommitted(batch).filter(({ key, value, offset }) =>
      lastOffsets.get(key!.join()) === offset && (value !== null || keepsTombstones)
    );
    // The last batch remains even if it is empty, so that consumers reach the end of the log.
    if (records.length === 0 && batch.lastOffset < log.lastStableOffset - 1n) {
      replacements.set(batch.baseOffset, null);
      continue;
    }
    const hasTombstone = records.some(({ value }) => value === null);
    const plain = encodePlainBatch({
      ...header,
      ...batch.timestampType === "logAppend" && { maxTimestamp },
      deleteHorizonMs: deleteHorizonMs ?? (hasTombstone ? horizonMs : null),
      records,
    });
    const payload = plain.subarray(V2_HEADER_SIZE);
    replacements.set(batch.baseOffset, records[0] ? compressBatch(plain, payload, codec) : plain);
  }
  log.replaceBatches(replacements);
}
