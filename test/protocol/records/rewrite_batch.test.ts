import { describe, expect, it } from "vitest";
import { DecodeError, EncodeError } from "kafka-wire";
import {
  type BatchInit,
  encodeBatch,
  encodePlainBatch,
  openBatch,
  readBatches,
  rewriteBatch,
} from "kafka-wire/records";
import {
  patch,
  readSingleBatch,
  referenceBatches,
  V1_GZIP,
  withChecksum,
} from "./reference_batches.ts";

const CHANGES = {
  baseOffset: 0n,
  partitionLeaderEpoch: 9,
  producerId: 2n ** 62n,
  producerEpoch: 3,
  baseSequence: 77,
  isTransactional: true,
  timestampType: "logAppend",
  maxTimestamp: 5_000n,
} as const;

const createInit = (valueSize = 3): BatchInit => ({
  baseOffset: 40n,
  maxTimestamp: 1_001n,
  records: [{ timestamp: 1_000n }, { timestamp: 1_001n, value: new Uint8Array(valueSize).fill(7) }],
});
const read = (bytes: Uint8Array, crc: "report" | "skip") => [...readBatches(bytes, { crc })][0]!;

describe("rewriteBatch", () => {
  it("returns what encodeBatch would with each field, and leaves its input alone", async () => {
    const init = { ...createInit(), codec: "lz4", deleteHorizonMs: 900n, isControl: true } as const;
    const batch = readSingleBatch(await encodeBatch(init));
    const singles = Object.entries(CHANGES).map(([name, value]) => ({ [name]: value }));
    for (const fields of [{}, CHANGES, ...singles]) {
      expect(rewriteBatch(batch, fields)).toEqual(await encodeBatch({ ...init, ...fields }));
    }
    expect(batch.bytes).toEqual(await encodeBatch(init));
  });

  it("writes zero, -1 and the limits of each number in place of another value", () => {
    const init = { ...createInit(), ...CHANGES, baseOffset: 40n };
    const batch = readSingleBatch(encodePlainBatch(init));
    const limits = {
      baseOffset: [0n, 2n ** 63n - 2n],
      partitionLeaderEpoch: [-1, 0, 2 ** 31 - 1],
      producerId: [-1n, 0n, 2n ** 63n - 1n],
      producerEpoch: [-1, 0, 2 ** 15 - 1],
      baseSequence: [-1, 0, 2 ** 31 - 1],
      maxTimestamp: [-1n, 0n, 2n ** 63n - 1n],
    };
    for (const [name, values] of Object.entries(limits)) {
      for (const fields of values.map((value) => ({ [name]: value }))) {
        expect(readSingleBatch(rewriteBatch(batch, fields))).toMatchObject(fields);
      }
    }
  });

  it("keeps a field that is undefined, and attribute bits that Kafka does not use yet", () => {
    const bytes = withChecksum(patch(referenceBatches.twoRecords, 21, "8180"));
    const copy = rewriteBatch(readSingleBatch(bytes), { producerId: undefined });
    expect(copy).toEqual(bytes);
    expect(copy.buffer).not.toBe(bytes.buffer);
  });

  it("clears both flags, which brings back the producer's timestamps", async () => {
    const batch = readSingleBatch(encodePlainBatch({ ...createInit(), ...CHANGES }));
    const fields = { isTransactional: false, timestampType: "create" } as const;
    const copy = readSingleBatch(rewriteBatch(batch, fields));
    expect(copy).toMatchObject(fields);
    expect((await openBatch(copy)).map(({ timestamp }) => timestamp)).toEqual([1_000n, 1_001n]);
  });

  it("writes the right checksum for batches of every size, verified before or not", () => {
    const sizes = Array.from({ length: 22 }, (_, bit) => [2 ** bit - 1, 2 ** bit]).flat();
    for (const init of [{ records: [] }, ...sizes.map(createInit)]) {
      const bytes = encodePlainBatch(init);
      for (const crc of ["report", "skip"] as const) {
        expect(read(rewriteBatch(read(bytes, crc), CHANGES), "report").crcValid).toBe(true);
      }
    }
  });

  it("rejects a damaged batch, even if its checksum was not verified", () => {
    const bytes = encodePlainBatch(createInit());
    bytes[bytes.length - 2]! ^= 1;
    for (const crc of ["report", "skip"] as const) {
      for (const fields of [{}, CHANGES]) {
        expect(() => rewriteBatch(read(bytes, crc), fields)).toThrow(DecodeError);
      }
    }
  });

  it("gives no valid checksum to bytes that were damaged after reading", () => {
    const original = encodePlainBatch(createInit());
    for (let i = 21; i < original.length; i++) {
      const bytes = original.slice();
      const batch = readSingleBatch(bytes);
      bytes[i]! ^= 1;
      expect([i, read(rewriteBatch(batch, CHANGES), "report").crcValid]).toEqual([i, false]);
    }
  });

  const INVALID: [fields: unknown, message: string][] = [
    [{ producer_id: 1n }, 'unknown field "producer_id". Did you mean "producerId"?'],
    [{ codec: "lz4" }, 'unknown field "codec"'],
    [{ baseOffset: 1 }, "Batch.baseOffset: expected int64 (bigint), found number"],
    [{ baseOffset: 2n ** 63n - 1n }, "Batch.lastOffset: expected int64"],
    [{ partitionLeaderEpoch: 0.5 }, "Batch.partitionLeaderEpoch: expected int32"],
    [{ producerId: 2n ** 63n }, "Batch.producerId: expected int64"],
    [{ producerEpoch: 2 ** 15 }, "Batch.producerEpoch: expected int16"],
    [{ baseSequence: 2 ** 31 }, "Batch.baseSequence: expected int32"],
    [{ isTransactional: 0 }, "Batch.isTransactional: expected bool"],
    [{ timestampType: "none" }, "Batch.timestampType: the timestamp type must be"],
    [{ maxTimestamp: null }, "Batch.maxTimestamp: expected int64"],
  ];
  for (const [fields, message] of INVALID) {
    it(`throws an EncodeError with ${message}`, () => {
      const batch = readSingleBatch(encodePlainBatch(createInit()));
      expect(() => rewriteBatch(batch, fields as never)).toThrow(EncodeError);
      expect(() => rewriteBatch(batch, fields as never)).toThrow(message);
    });
  }

  it("throws a TypeError if the fields are missing or not an object", () => {
    const batch = readSingleBatch(encodePlainBatch(createInit()));
    for (const fields of [undefined, null, 5, [], new Map(), Promise.resolve({})]) {
      expect(() => rewriteBatch(batch, fields as never)).toThrow(TypeError);
      expect(() => rewriteBatch(batch, fields as never)).toThrow("an object of header fields");
    }
  });

  it("writes a negative offset and sequence number, as encodeBatch does", async () => {
    const fields = { baseOffset: -5n, baseSequence: -7 };
    const batch = readSingleBatch(encodePlainBatch(createInit()));
    expect(rewriteBatch(batch, fields)).toEqual(await encodeBatch({ ...createInit(), ...fields }));
  });

  it("rejects an old format, and bytes in place of a batch", () => {
    expect(() => rewriteBatch(readSingleBatch(V1_GZIP), {})).toThrow("magic 1");
    expect(() => rewriteBatch(referenceBatches.twoRecords as never, {})).toThrow("readBatches()");
  });
});
