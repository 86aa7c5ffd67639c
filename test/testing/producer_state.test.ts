import { describe, expect, it } from "vitest";
import { type Batch, encodePlainBatch } from "kafka-wire/records";
import { parseBatch, PartitionLog } from "../../codec/testing/log/partition_log.ts";

const PRODUCER = { producerId: 7n, producerEpoch: 1 };
const RECORD = { timestamp: 1n, value: new Uint8Array(1) };

/** Returns a batch with this base sequence and record count. */
function batch(baseSequence: number, records = 1, producer = PRODUCER): Uint8Array {
  return encodePlainBatch({ ...producer, baseSequence, records: Array(records).fill(RECORD) });
}

/** Returns the base offset, or the error code if the batch is rejected. */
function append(log: PartitionLog, bytes: Uint8Array): bigint | number {
  const { errorCode, baseOffset } = log.tryAppend(parseBatch(bytes) as Batch, 0);
  return errorCode === 0 ? baseOffset : errorCode;
}

describe("PartitionLog with idempotent producers", () => {
  it("recognizes duplicates of the last five batches", () => {
    const log = new PartitionLog();
    for (let i = 0; i < 6; i++) expect(append(log, batch(2 * i, 2))).toBe(BigInt(2 * i));
    for (const i of [1, 2, 3, 4, 5]) expect(append(log, batch(2 * i, 2))).toBe(BigInt(2 * i));
    expect(append(log, batch(0, 2))).toBe(45);
    expect(log.endOffset).toBe(12n);
  });
  it("reports the timestamp of the original batch for a duplicate", () => {
    const log = new PartitionLog();
    log.append(batch(0));
    expect(log.tryAppend(parseBatch(batch(0)) as Batch, 0).logAppendTimeMs).toBe(RECORD.timestamp);
  });
  it("rejects an out-of-order sequence number and a stale epoch", () => {
    const log = new PartitionLog();
    expect(append(log, batch(5))).toBe(0n); // An unknown producer can start anywhere.
    expect(append(log, batch(7))).toBe(45);
    expect(append(log, batch(5, 2))).toBe(45); // Same base sequence, different last sequence.
    expect(append(log, batch(6))).toBe(1n);
    expect(append(log, batch(7, 1, { ...PRODUCER, producerEpoch: 0 }))).toBe(47);
    expect(append(log, batch(7, 1, { ...PRODUCER, producerEpoch: 2 }))).toBe(45);
    expect(append(log, batch(0, 1, { ...PRODUCER, producerEpoch: 2 }))).toBe(2n);
  });
  it("wraps sequence numbers around after 2^31 - 1", () => {
    const log = new PartitionLog();
    expect(append(log, batch(2 ** 31 - 2, 2))).toBe(0n);
    expect(append(log, batch(0))).toBe(2n);
  });
  it("does not deduplicate batches without a producer ID", () => {
    const log = new PartitionLog();
    const bytes = encodePlainBatch({ records: [RECORD] });
    expect([append(log, bytes), append(log, bytes)]).toEqual([0n, 1n]);
  });
  it("remembers only the 1,000 most recent producers", () => {
    const log = new PartitionLog();
    const from = (id: number, sequence: number) =>
      append(log, batch(sequence, 1, { producerId: BigInt(id), producerEpoch: 0 }));
    for (let id = 0; id <= 1000; id++) from(id, 0);
    expect([from(1, 5), from(0, 5)]).toEqual([45, 1001n]);
  });
});
