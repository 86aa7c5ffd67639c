import { describe, expect, it } from "vitest";
import { encodeBatch, encodePlainBatch } from "kafka-wire/records";
import { UnfinishedRecords } from "../../../../codec/client/consumer/delivery/unfinished_records.ts";
import { FetchBuffer } from "../../../../codec/client/consumer/fetching/fetch_buffer.ts";
import { MemoryBudget } from "../../../../codec/client/consumer/shared/memory_budget.ts";
import type { FetchedRecord } from "../../../../codec/client/consumer/shared/record.ts";
import { concatBytes } from "../../../../codec/protocol/records/concat_bytes.ts";
import { withChecksum } from "../../../protocol/records/reference_batches.ts";
import { P0 } from "../../../support/kit.ts";
import { encodeLegacyMessage } from "../../../support/legacy_message.ts";
import { range } from "../../../support/lists.ts";
import { encodeOffsets } from "../fixtures.ts";
import { OPTIONS } from "./random_logs.ts";

const ownership = { owner: P0, signal: new AbortController().signal };
const ALL = { count: Infinity, maxBytes: Infinity, endOffset: undefined };

/** Gives a batch the attribute of lz4. `OPTIONS` has a decompressor that only copies the block. */
function markCompressed(batch: Uint8Array): Uint8Array {
  const LZ4 = 3;
  batch[batch[16] === 2 ? 22 : 17]! |= LZ4;
  return withChecksum(batch);
}

function transfer(bytes: Uint8Array): void {
  structuredClone(bytes, { transfer: [bytes.buffer as ArrayBuffer] });
}

function add(buffer: FetchBuffer, ...batches: Uint8Array[]): void {
  buffer.add({ records: concatBytes(batches) }, 0, () => {}, true);
}

/** Decodes one batch at a time, and takes all records. */
async function drain(buffer: FetchBuffer): Promise<FetchedRecord[]> {
  const records = [];
  while (buffer.hasBatches) {
    await buffer.decode({ count: 1, maxBytes: Infinity, endOffset: undefined }, {});
    for (let record; (record = buffer.take(ownership));) records.push(record);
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
    for (const _ of range(2)) buffer.detachOld();
    const [record] = await drain(buffer);
    expect(record!.value!.buffer.byteLength).toBeLessThan(1_000);
  });

  it("does not keep a large response alive for a batch that it has begun to read", async () => {
    const buffer = new FetchBuffer(0n, new MemoryBudget(1).open());
    const records = range(3).map((i) => ({ timestamp: 0n, value: Uint8Array.of(i) }));
    const batch = encodePlainBatch({ records });
    const response = concatBytes([batch, new Uint8Array(100_000)]);
    buffer.add({ records: response.subarray(0, batch.length) }, 0, () => {}, true);
    await buffer.decode({ count: 1, maxBytes: Infinity, endOffset: undefined }, {});
    const values = range(3).map(() => {
      const { value } = buffer.take(ownership)!;
      buffer.detachOld();
      return [value![0], value!.buffer.byteLength];
    });
    expect(values).toEqual([[0, response.length], [1, response.length], [2, batch.length]]);
  });

  it("does not keep a decompressor's large Buffer alive", async () => {
    /** Like Node's `Buffer`, whose `slice` does not copy. */
    class SharingBytes extends Uint8Array {
      override slice(start?: number, end?: number) {
        return this.subarray(start, end);
      }
    }
    const lz4 = (block: Uint8Array) => {
      const bytes = new SharingBytes(100_000);
      bytes.set(block, 3);
      return bytes.subarray(3, 3 + block.length);
    };
    const buffer = new FetchBuffer(0n, new MemoryBudget(1).open());
    const records = [{ timestamp: 0n, value: Uint8Array.of(7) }];
    add(buffer, markCompressed(encodePlainBatch({ records })));
    await buffer.decode(ALL, { decompressors: { lz4 } });
    for (const _ of range(2)) buffer.detachOld();
    const { value } = buffer.take(ownership)!;
    expect([...value!]).toEqual([7]);
    expect(value!.buffer.byteLength).toBeLessThan(1_000);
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

describe("A FetchBuffer whose next record cannot be taken", () => {
  /** Returns a batch of two records whose values are empty, and so share an `ArrayBuffer`. */
  function encodeEmptyValues(): Uint8Array {
    const records = range(2).map(() => ({ timestamp: 0n, value: new Uint8Array(0) }));
    return encodePlainBatch({ records });
  }

  function fail(buffer: FetchBuffer): void {
    transfer(buffer.take(ownership)!.value!);
    expect(buffer.take(ownership)).toBeUndefined();
  }

  const STOPPED = { position: 1n, isEmpty: true, size: 0, error: { cause: expect.any(TypeError) } };

  it("stays at that record, and ignores a response that was in flight", async () => {
    const buffer = new FetchBuffer(0n, new MemoryBudget(1).open());
    add(buffer, encodeEmptyValues(), encodeOffsets([2]));
    await buffer.decode(ALL, {});
    fail(buffer);
    add(buffer, encodeOffsets([3]));
    expect(buffer).toMatchObject(STOPPED);
  });

  it("ignores a batch that was being decompressed", async () => {
    const buffer = new FetchBuffer(0n, new MemoryBudget(1).open());
    add(buffer, encodeEmptyValues(), markCompressed(encodeOffsets([2])));
    const decoding = buffer.decode(ALL, OPTIONS);
    fail(buffer);
    await decoding;
    expect(buffer).toMatchObject(STOPPED);
  });

  it("keeps its error if the decompression of a later batch fails too", async () => {
    const buffer = new FetchBuffer(0n, new MemoryBudget(1).open());
    add(buffer, encodeEmptyValues(), markCompressed(encodeOffsets([2])));
    const lz4 = () => Promise.reject(new Error("Damaged"));
    const decoding = buffer.decode(ALL, { decompressors: { lz4 } });
    fail(buffer);
    await decoding;
    expect(buffer).toMatchObject(STOPPED);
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
      buffer.decode({ count, maxBytes: Infinity, endOffset: undefined }, {});
    const countRecords = (bytes = budget.bufferedBytes) => Math.round(bytes / RECORD_BYTES);
    return { buffer, memory, decode, countRecords };
  }

  it("counts a decoded batch until its last record is taken", async () => {
    const { buffer, decode, countRecords } = create(2, 3);
    await decode(2);
    expect(buffer.decodedCount).toBe(2);
    for (const expected of [5, 3]) {
      buffer.take(ownership);
      buffer.releaseDecoded();
      expect(countRecords()).toBe(expected);
    }
  });

  it("counts only the records that are left over when it decodes more", async () => {
    const { buffer, decode, countRecords } = create(4, 3);
    await decode(1);
    for (const _ of range(0, 3)) buffer.take(ownership);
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
    const { value } = buffer.take(ownership)!;
    transfer(value!);
    expect([buffer.take(ownership), countRecords()]).toEqual([undefined, 0]);
  });

  it("does not shrink too fast when it decodes again and again", async () => {
    const { buffer, decode, countRecords } = create(8);
    await decode(1);
    for (const expected of [6, 4, 2]) {
      for (const _ of range(2)) buffer.take(ownership);
      await decode(1);
      expect(countRecords()).toBe(expected);
    }
  });

  it("includes the objects of small batches and of a legacy message set", async () => {
    const messages = range(100)
      .map((i) => encodeLegacyMessage(0, new Uint8Array(1), { offset: BigInt(i) }));
    const messageSet = encodeLegacyMessage(0, concatBytes(messages), { offset: 99n });
    for (
      const batches of [range(100).map((i) => encodeOffsets([i])), [markCompressed(messageSet)]]
    ) {
      const buffer = new FetchBuffer(0n, new MemoryBudget(1).open());
      add(buffer, ...batches);
      await buffer.decode(ALL, OPTIONS);
      expect(buffer.size / buffer.decodedCount).toBeGreaterThan(300);
    }
  });

  it("counts each finished record with its part of the stored batch", async () => {
    const { buffer, memory, decode, countRecords } = create(4);
    await decode(1);
    buffer.take(ownership);
    memory.addUnfinished(1);
    memory.removeUnfinished(1);
    expect(countRecords(memory.finishedBytes)).toBe(1);
  });
});

describe("The memory of a record that has left its FetchBuffer", () => {
  /** Starts the first of `count` records with the same key. The others have to wait for it. */
  async function start(count: number) {
    const budget = new MemoryBudget(1);
    const memory = budget.open();
    const buffer = new FetchBuffer(0n, memory);
    const records = range(count).map(() => ({ timestamp: 0n, key: Uint8Array.of(1) }));
    add(buffer, encodePlainBatch({ records }));
    await buffer.decode(ALL, {});
    const commits = { isFinishedByPreviousOwner: () => false, hasRecordsToSkip: false };
    const partition = { buffer, memory, commits, seekEpoch: ownership };
    const unfinished = new UnfinishedRecords(partition, { ordering: "key" }, () => {});
    return { budget, unfinished, entry: unfinished.start(0, Infinity)! };
  }

  it("is larger while it waits for its key, and is then all returned", async () => {
    const { budget, unfinished } = await start(2);
    const startedBytes = budget.unfinishedBytes;
    expect(unfinished.start(0, Infinity)).toBeUndefined();
    expect(budget.unfinishedBytes - startedBytes).toBeGreaterThan(2 * startedBytes);
    unfinished.dropFrom(0n);
    expect(budget.unfinishedBytes).toBe(0);
  });

  it("grows with its first retry only, and is then all returned", async () => {
    const { budget, unfinished, entry } = await start(1);
    const [first, second] = range(2).map(() => {
      const bytes = budget.unfinishedBytes;
      unfinished.retry(entry.record!, () => () => {});
      return budget.unfinishedBytes - bytes;
    });
    expect(first).toBeGreaterThan(1_000);
    unfinished.dropFrom(0n);
    expect([second, budget.unfinishedBytes]).toEqual([0, 0]);
  });
});
