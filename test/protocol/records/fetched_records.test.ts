import { describe, expect, it } from "vitest";
import {
  type BatchInit,
  encodeBatch,
  encodePlainBatch,
  readFetchedBatches,
  readFetchedRecords,
} from "kafka-wire/records";
import type { FetchedPartition } from "../../../codec/protocol/records/fetched_records.ts";
import { concat } from "../../support/bytes.ts";
import { V1_GZIP } from "./reference_batches.ts";

function toRecords(offsets: readonly number[]) {
  return offsets.map((offset) => ({ offset: BigInt(offset), timestamp: 0n }));
}

function batch(offsets: readonly number[], init: Partial<BatchInit> = {}): Uint8Array {
  const baseOffset = BigInt(offsets[0] ?? 0);
  return encodePlainBatch({ baseOffset, records: toRecords(offsets), ...init });
}

function transactional(producerId: bigint, offsets: number[], init: Partial<BatchInit> = {}) {
  const producer = { producerId, producerEpoch: 0, baseSequence: 0, isTransactional: true };
  return batch(offsets, { ...producer, ...init });
}

function marker(producerId: bigint, offset: number, type: "abort" | "commit"): Uint8Array {
  const key = Uint8Array.of(0, 0, 0, type === "abort" ? 0 : 1);
  const records = [{ timestamp: 0n, key, value: new Uint8Array(6) }];
  return transactional(producerId, [offset], { isControl: true, records });
}

async function read(partition: FetchedPartition, fetchOffset: number) {
  const fetched = readFetchedRecords(partition, BigInt(fetchOffset));
  const offsets: number[] = [];
  for await (const { offset } of fetched) offsets.push(Number(offset));
  return { offsets, next: Number(fetched.nextOffset) };
}

const log = concat(
  transactional(1n, [0, 1]),
  transactional(2n, [2]),
  batch([3]),
  marker(1n, 4, "abort"),
  transactional(1n, [5]),
  marker(2n, 6, "commit"),
  marker(1n, 7, "commit"),
  transactional(2n, [8]),
  transactional(1n, [9]),
  marker(2n, 10, "abort"),
  marker(1n, 11, "abort"),
);
const abortedTransactions = [
  { producerId: 2n, firstOffset: 8n },
  { producerId: 1n, firstOffset: 0n },
  { producerId: 1n, firstOffset: 9n },
];

describe("readFetchedRecords", () => {
  it("skips the start of a compressed batch", async () => {
    const init = { codec: "lz4", baseOffset: 5n, records: toRecords([5, 6, 7]) } as const;
    expect(await read({ records: await encodeBatch(init) }, 6))
      .toEqual({ offsets: [6, 7], next: 8 });
  });

  it("skips the start of a compressed message set of magic 1", async () => {
    expect(await read({ records: V1_GZIP }, 101)).toEqual({ offsets: [101, 102], next: 103 });
  });

  it("stays at the fetch offset if there is nothing after it", async () => {
    for (const records of [null, new Uint8Array(0), batch([1, 2])]) {
      expect(await read({ records }, 9)).toEqual({ offsets: [], next: 9 });
    }
  });

  it("advances past the offsets that compaction removed, and past empty batches", async () => {
    const compacted = batch([0, 2], { lastOffset: 4n });
    expect(await read({ records: compacted }, 3)).toEqual({ offsets: [], next: 5 });
    const empty = transactional(1n, [7], { records: [], lastOffset: 9n });
    expect(await read({ records: concat(compacted, empty) }, 0))
      .toEqual({ offsets: [0, 2], next: 10 });
  });

  it("leaves an incomplete last batch for the next fetch, but rejects it as the first", async () => {
    const partial = batch([2, 3]).subarray(0, 65);
    expect(await read({ records: concat(batch([0, 1]), partial) }, 0))
      .toEqual({ offsets: [0, 1], next: 2 });
    await expect(read({ records: partial }, 2)).rejects.toThrow("Increase partitionMaxBytes");
  });

  it("skips only the markers under read_uncommitted", async () => {
    expect(await read({ records: log, abortedTransactions: null }, 0))
      .toEqual({ offsets: [0, 1, 2, 3, 5, 8, 9], next: 12 });
  });

  it("skips aborted transactions from every fetch offset under read_committed", async () => {
    for (let start = 0; start <= 12; start++) {
      expect(await read({ records: log, abortedTransactions }, start))
        .toEqual({ offsets: [2, 3, 5].filter((offset) => offset >= start), next: 12 });
    }
  });

  it("does not end an aborted transaction at an empty control batch", async () => {
    const empty = transactional(1n, [1], { isControl: true, records: [], lastOffset: 1n });
    const records = concat(transactional(1n, [0]), empty, transactional(1n, [2]));
    expect(await read({ records, abortedTransactions }, 0)).toEqual({ offsets: [], next: 3 });
  });

  it("continues after a break, and stops in front of a corrupt batch", async () => {
    const corrupt = batch([3]);
    corrupt[corrupt.length - 1]! ^= 1;
    const fetched = readFetchedRecords({ records: concat(batch([0, 1, 2]), corrupt) }, 0n);
    for await (const _ of fetched) break;
    expect(fetched.nextOffset).toBe(1n);
    const offsets: bigint[] = [];
    const readRest = async () => {
      for await (const { offset } of fetched) offsets.push(offset);
    };
    await expect(readRest()).rejects.toMatchObject({ reason: "corrupt" });
    expect([offsets, fetched.nextOffset]).toEqual([[1n, 2n], 3n]);
  });

  it("returns every record in order to concurrent calls of next()", async () => {
    const records = concat(batch([0, 1]), batch([2]), batch([3, 4]));
    const iterator = readFetchedRecords({ records }, 0n)[Symbol.asyncIterator]();
    const results = await Promise.all(Array.from({ length: 6 }, () => iterator.next()));
    expect(results.map(({ value }) => value?.offset)).toEqual([0n, 1n, 2n, 3n, 4n, undefined]);
  });

  it("rejects a fetch offset that is not a bigint", () => {
    expect(() => readFetchedRecords({ records: null }, 0 as never)).toThrow("expected a bigint");
  });
});

describe("readFetchedBatches", () => {
  function readBaseOffsets(partition: FetchedPartition, fetchOffset: number) {
    const fetched = readFetchedBatches(partition, BigInt(fetchOffset));
    const offsets = Array.from(fetched, ({ baseOffset }) => Number(baseOffset));
    return { offsets, next: Number(fetched.nextOffset) };
  }

  it("skips markers and aborted transactions from every fetch offset", () => {
    for (let start = 0; start <= 13; start++) {
      expect(readBaseOffsets({ records: log, abortedTransactions }, start)).toEqual({
        offsets: [2, 3, 5].filter((offset) => offset >= start),
        next: Math.max(start, 12),
      });
    }
    expect(readBaseOffsets({ records: log }, 0).offsets).toEqual([0, 2, 3, 5, 8, 9]);
  });

  it("returns a batch whole and unopened if the fetch offset is inside it", async () => {
    const init = { codec: "gzip", baseOffset: 5n, records: toRecords([5, 6, 7]) } as const;
    const records = await encodeBatch(init, { compressors: { gzip: () => Uint8Array.of(1) } });
    expect(Array.from(readFetchedBatches({ records }, 7n), (it) => it.bytes)).toEqual([records]);
  });

  it("returns old formats and what compaction has left, but not an incomplete batch", () => {
    const empty = batch([110], { records: [], lastOffset: 112n });
    const partial = batch([113]).subarray(0, -1);
    const records = concat(V1_GZIP, batch([104], { lastOffset: 106n }), empty, partial);
    expect(readBaseOffsets({ records }, 101)).toEqual({ offsets: [102, 104, 110], next: 113 });
    expect(() => readBaseOffsets({ records: partial }, 113)).toThrow("Increase partitionMaxBytes");
  });

  it("continues after a break, and stops in front of a corrupt batch", () => {
    const corrupt = batch([3]);
    corrupt[corrupt.length - 1]! ^= 1;
    const fetched = readFetchedBatches({ records: concat(batch([0, 1]), batch([2]), corrupt) }, 0n);
    for (const _ of fetched) break;
    expect(fetched.nextOffset).toBe(2n);
    const offsets: bigint[] = [];
    expect(() => {
      for (const { baseOffset } of fetched) offsets.push(baseOffset);
    }).toThrow("checksum");
    expect([offsets, fetched.nextOffset]).toEqual([[2n], 3n]);
  });

  it("rejects a fetch offset that is not a bigint", () => {
    expect(() => readFetchedBatches({ records: null }, 0 as never)).toThrow("expected a bigint");
  });
});

describe("the partition of readFetchedRecords and readFetchedBatches", () => {
  it("causes a TypeError at once if it is something else", () => {
    const topic = { partitions: [{ records: log }] };
    const response = { errorCode: 0, responses: [topic] };
    const withoutBytes = ["abc", [...log], log.buffer].map((records) => ({ records }));
    for (
      const value of [undefined, null, log, response, topic, topic.partitions, ...withoutBytes]
    ) {
      for (const readFetched of [readFetchedRecords, readFetchedBatches]) {
        expect(() => readFetched(value as never, 0n)).toThrow(TypeError);
        expect(() => readFetched(value as never, 0n)).toThrow("a partition of a Fetch response");
      }
    }
  });

  it("may have no records", async () => {
    const empty = [null, undefined, new Uint8Array(0)].map((records) => ({ records }));
    for (const partition of [...empty, { partitionIndex: 0, errorCode: 0 }]) {
      expect(await read(partition as never, 3)).toEqual({ offsets: [], next: 3 });
      expect([...readFetchedBatches(partition as never, 3n)]).toEqual([]);
    }
  });
});

it("a partition that has failed is not read as an empty one", () => {
  const partition = { partitionIndex: 0, errorCode: 29, records: null };
  for (const read of [readFetchedRecords, readFetchedBatches]) {
    expect(() => read(partition, 0n)).toThrow("has failed with TOPIC_AUTHORIZATION_FAILED");
    expect(read({ ...partition, errorCode: 0 }, 5n).nextOffset).toBe(5n);
  }
});
