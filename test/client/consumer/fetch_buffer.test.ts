import { describe, expect, it } from "vitest";
import { encodeBatch, encodePlainBatch } from "kafka-wire/records";
import { FetchBuffer } from "../../../codec/client/consumer/fetching/fetch_buffer.ts";
import { MemoryBudget } from "../../../codec/client/consumer/shared/memory_budget.ts";
import type { FetchedRecord } from "../../../codec/client/consumer/shared/record.ts";
import { concatBytes } from "../../../codec/protocol/records/concat_bytes.ts";
import { P0 } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";
import { encodeOffsets } from "./fixtures.ts";

const ownership = { owner: P0, signal: new AbortController().signal };

function add(buffer: FetchBuffer, ...batches: Uint8Array[]): void {
  buffer.add({ records: concatBytes(batches) }, 0, () => {}, true);
}

/** Decodes one batch at a time, and takes all records. */
async function drain(buffer: FetchBuffer): Promise<FetchedRecord[]> {
  const records = [];
  while (buffer.hasBatches) {
    await buffer.decode(ownership, { count: 1, maxBytes: Infinity, endOffset: undefined }, {});
    while (buffer.decodedCount > 0) records.push(buffer.take());
  }
  return records;
}

async function drainOffsets(buffer: FetchBuffer): Promise<number[]> {
  return (await drain(buffer)).map(({ offset }) => Number(offset));
}

describe("FetchBuffer", () => {
  it("returns each record once if responses overlap, and then counts no bytes", async () => {
    const buffer = new FetchBuffer(3n, new MemoryBudget(1).open());
    const [a, b, c, d] = [0, 2, 4, 6].map((first) => encodeOffsets([first, first + 1]));
    add(buffer, a!, b!, c!.subarray(0, 30));
    add(buffer, a!);
    add(buffer, a!, b!, c!, d!, c!);
    expect(buffer.fetchOffset).toBe(8n);
    expect(await drainOffsets(buffer)).toEqual(range(3, 8));
    expect(buffer).toMatchObject({ position: 8n, bytes: 0, error: undefined });
  });

  it("drops what follows a batch that it cannot decode, and then counts no bytes", async () => {
    const buffer = new FetchBuffer(0n, new MemoryBudget(1).open());
    const records = [{ timestamp: 0n }];
    const compressors = { gzip: () => Uint8Array.of(1) };
    const damaged = await encodeBatch({ baseOffset: 1n, records, codec: "gzip" }, { compressors });
    add(buffer, encodeOffsets([0]), damaged, encodeOffsets([2]));
    add(buffer, encodeOffsets([3]));
    expect(await drainOffsets(buffer)).toEqual([0]);
    expect(buffer).toMatchObject({ position: 1n, bytes: 0, error: expect.any(Object) });
  });

  it("does not keep a batch alive that the broker has cut", async () => {
    const buffer = new FetchBuffer(0n, new MemoryBudget(1).open());
    const [whole, cut] = [1, 100_000].map((bytes, i) => {
      const records = [{ timestamp: 0n, value: new Uint8Array(bytes) }];
      return encodePlainBatch({ baseOffset: BigInt(i), records });
    });
    add(buffer, whole!, cut!.subarray(0, 90_000));
    for (const _ of range(2)) buffer.detachOld(ownership);
    const [record] = await drain(buffer);
    expect(record!.value!.buffer.byteLength).toBeLessThan(1_000);
  });

  it("does not keep a large response alive for each of a slow partition's records", async () => {
    const buffer = new FetchBuffer(0n, new MemoryBudget(1).open());
    const responseBytes = 100_000;
    for (const i of range(0, 50)) {
      const records = [{ timestamp: 0n, value: Uint8Array.of(i) }];
      const batch = encodePlainBatch({ baseOffset: BigInt(i), records });
      const response = new Uint8Array(responseBytes);
      response.set(batch);
      buffer.add({ records: response.subarray(0, batch.length) }, 0, () => {}, true);
    }
    const values = (await drain(buffer)).map(({ value }) => value!);
    expect(values.map(([byte]) => byte)).toEqual(range(0, 50));
    const retainedBytes = values.reduce((sum, { buffer }) => sum + buffer.byteLength, 0);
    expect(retainedBytes).toBeLessThan(3 * responseBytes);
  });
});

describe("The memory of a FetchBuffer", () => {
  const RECORD_BYTES = 100_000;

  /** Returns a buffer with batches of these many large records, from one response. */
  function create(...counts: number[]) {
    const budget = new MemoryBudget(1);
    const memory = budget.open();
    const buffer = new FetchBuffer(0n, memory);
    let offset = 0n;
    const createRecord = () => (
      { offset: offset++, timestamp: 0n, value: new Uint8Array(RECORD_BYTES) }
    );
    const batches = counts
      .map((count) =>
        encodePlainBatch({ baseOffset: offset, records: range(0, count).map(createRecord) })
      );
    add(buffer, ...batches);
    const decode = (count: number) =>
      buffer.decode(ownership, { count, maxBytes: Infinity, endOffset: undefined }, {});
    const countRecords = (bytes = budget.bufferedBytes) => Math.round(bytes / RECORD_BYTES);
    return { buffer, memory, decode, countRecords };
  }

  it("counts a decoded batch until its last record is taken", async () => {
    const { buffer, decode, countRecords } = create(2, 3);
    await decode(2);
    expect(buffer.decodedCount).toBe(2);
    for (const expected of [5, 3]) {
      buffer.take();
      buffer.releaseDecoded();
      expect(countRecords()).toBe(expected);
    }
  });

  it("counts only the records that are left over when it decodes more", async () => {
    const { buffer, decode, countRecords } = create(4, 3);
    await decode(1);
    for (const _ of range(0, 3)) buffer.take();
    await decode(2);
    expect(countRecords()).toBe(4);
  });

  it("is estimated from the largest batch of the last response", () => {
    const { buffer, memory, countRecords } = create(2, 3, 1);
    expect(countRecords(memory.batchBytes)).toBe(3);
    add(buffer, encodeOffsets([6]));
    expect(countRecords(memory.batchBytes)).toBe(0);
  });

  it("is free once the application has transferred it", async () => {
    const { buffer, decode, countRecords } = create(2, 3);
    await decode(1);
    const { value } = buffer.take();
    structuredClone(value, { transfer: [value!.buffer as ArrayBuffer] });
    expect([buffer.canTake(), countRecords()]).toEqual([false, 0]);
  });
});
