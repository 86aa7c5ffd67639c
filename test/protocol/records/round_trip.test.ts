import { describe, expect, it } from "vitest";
import {
  encodeBatch,
  encodePlainBatch,
  openBatch,
  readBatches,
  readRecords,
} from "kafka-wire/records";
import { fromHex } from "../../support/hex.ts";

describe("A batch with log append time", () => {
  it("is encoded again with the timestamps that its records store", () => {
    const bytes = fromHex(
      "0000000000000028000000440000000002d56b0876000800000001ffffffffffffffff00000168d4d079b8" +
        "ffffffffffffffffffffffffffff000000020e000000010261001400fab9d4030201026200",
    );
    const [batch] = readBatches(bytes);
    const records = readRecords(batch!);
    expect(records.map(({ timestamp }) => timestamp)).toEqual([1549758659000n, 1549758659000n]);
    expect(encodePlainBatch({ ...batch!, records })).toEqual(bytes);
  });

  it("keeps the producer's timestamps when compressed", async () => {
    const bytes = await encodeBatch({
      codec: "lz4",
      timestampType: "logAppend",
      maxTimestamp: 900n,
      records: [{ timestamp: 5n }, { timestamp: 7n }],
    });
    const [batch] = readBatches(bytes);
    const records = await openBatch(batch!);
    expect(records).toMatchObject([
      { timestamp: 900n, createTimestamp: 5n },
      { timestamp: 900n, createTimestamp: 7n },
    ]);
    expect(await encodeBatch({ ...batch!, records })).toEqual(bytes);
  });
});

describe("A Uint8Array that overstates its length", () => {
  class Overstated extends Uint8Array {
    override get length(): number {
      return 500;
    }
  }
  const bytes = new Overstated([1, 2, 3]);
  const records = {
    key: { key: bytes },
    value: { value: bytes },
    "header value": { headers: [{ key: "h", value: bytes }] },
  };
  for (const [name, record] of Object.entries(records)) {
    it(`is rejected as a record's ${name}`, () => {
      expect(() => encodePlainBatch({ records: [{ timestamp: 1n, ...record }] }))
        .toThrow(/Cannot encode Batch.*length/);
    });
  }

  it("is rejected as the result of a compressor", async () => {
    const init = { codec: "zstd", records: [{ timestamp: 1n }] } as const;
    await expect(encodeBatch(init, { compressors: { zstd: () => bytes } })).rejects.toThrow(
      TypeError,
    );
  });
});
