import { describe, expect, it } from "vitest";
import { DecodeError } from "kafka-wire";
import {
  encodeBatch,
  type LogRecord,
  openBatch,
  type OpenBatchOptions,
  readRecords,
} from "kafka-wire/records";
import { decompressAndRead } from "../../../codec/protocol/records/open_batch.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { varint } from "../../support/varint.ts";
import {
  outcome,
  patch,
  readSingleBatch,
  referenceBatches,
  withBlock,
  withChecksum,
} from "./reference_batches.ts";

const { twoRecords } = referenceBatches;
const LONGEST = "feffffffffffffffff01"; // 2⁶³ − 1

describe("readRecords()", () => {
  it("reads every field", () => {
    const block = "32" + "00" + "d00f" + "02" + "066b6579" + "0a76616c7565" + "06" +
      "0261" + "0278" + "00" + "00" + "04c3a9" + "01";
    const batch = readSingleBatch(
      withBlock(patch(twoRecords, 43, "00000000000007d2" + "0003" + "00000005"), 1, block),
    );
    expect(readRecords(batch)).toEqual([{
      offset: 2n,
      timestamp: 1_700_000_001_000n,
      sequence: 6,
      key: fromHex("6b6579"),
      value: fromHex("76616c7565"),
      headers: [
        { key: "a", value: fromHex("78") },
        { key: "", value: new Uint8Array(0) },
        { key: "é", value: null },
      ],
    }]);
  });
  it("adds the deltas to the batch's base offset and timestamp", () => {
    const records = recordsIn(3, "0c000100010100" + "0c000003010100" + "0c000206010100");
    expect(records.map(({ offset }) => offset)).toEqual([1n, -1n, 4n]);
    expect(records.map(({ timestamp }) => timestamp - 1_700_000_000_000n)).toEqual([-1n, 0n, 1n]);
  });
  it("uses the log append time if the broker set the timestamps", () => {
    const appended = patch(patch(twoRecords, 21, "0008"), 35, "0000018bcfe56bff");
    const [record] = readRecords(readSingleBatch(withBlock(appended, 1, "0c000a00010100")));
    expect(record!.timestamp).toBe(1_700_000_001_023n);
  });
  it("uses the delete horizon as the base timestamp", () => {
    const horizon = patch(twoRecords, 21, "0040");
    const batch = readSingleBatch(withBlock(horizon, 1, "0c00" + "0900" + "010100"));
    expect(batch.deleteHorizonMs).toBe(1_700_000_000_000n);
    expect(readRecords(batch)[0]!.timestamp).toBe(1_699_999_999_995n);
  });
  it("wraps sequence numbers after 2^31 - 1 and returns -1 without a producer", () => {
    const sequencesFrom = (hex: string) =>
      readRecords(readSingleBatch(withBlock(
        patch(twoRecords, 53, hex),
        3,
        "0c000000010100" + "0c000002010100" + "0c000004010100",
      ))).map(({ sequence }) => sequence);
    expect(sequencesFrom("7ffffffe")).toEqual([2_147_483_646, 2_147_483_647, 0]);
    expect(sequencesFrom("00000000")).toEqual([0, 1, 2]);
    expect(sequencesFrom("ffffffff")).toEqual([-1, -1, -1]);
  });
  it("ignores the unused record attributes", () => {
    expect(recordsIn(1, "0cff0000010100").length).toBe(1);
  });
  it("accepts non-minimal varints", () => {
    const [record] = recordsIn(1, "960000" + "8000" + "8000" + "8100" + "8100" + "8000");
    expect(record).toMatchObject({ offset: 1n, key: null, value: null, headers: [] });
  });
  it("rejects a compressed batch", () => {
    const error = outcome(() =>
      readRecords(readSingleBatch(withChecksum(patch(twoRecords, 21, "0004"))))
    );
    expect(error).toBeInstanceOf(DecodeError);
    expect(error).toMatchObject({
      reason: "missing-decompressor",
      found: "zstd",
      problem: 'no decompressor for "zstd". Use openBatch() to read compressed batches.',
    });
  });
});

describe("readRecords() rejects as corrupt", () => {
  const where = "(batch at byte 0, offsets 1 to 2)";
  for (
    const [what, count, block, message] of [
      [
        "a count that is too low",
        1,
        "0c000000010100" + "0c000002010100",
        "Batch at byte 68: expected end of message, found 7 bytes",
      ],
      [
        "a count that is too high",
        2,
        "0c000000010100" + "0c00000201",
        "Batch.records at byte 61: expected at most 1 element in the remaining 12 bytes, found 2",
      ],
      [
        "a count that includes a missing record",
        2,
        "1a00000001" + "0e01020304050607" + "00",
        "Batch.records[1] at byte 75: expected uvarint (1 byte), found 0 bytes",
      ],
      [
        "bytes without a record",
        0,
        "00",
        "Batch at byte 61: expected end of message, found 1 byte",
      ],
      [
        "a length below 0",
        1,
        "01000000010100",
        "Batch.records[0] at byte 61: expected record, found null",
      ],
      [
        "a length far below 0",
        1,
        "07000000010100",
        "Batch.records[0] at byte 61: expected at least -1, found -4",
      ],
      [
        "a length beyond the end",
        1,
        "0e000000010100",
        "Batch.records[0] at byte 61: expected at most the remaining 6 bytes, found 7",
      ],
      [
        "a length of 2³¹ − 1",
        1,
        "feffffff0f00000001",
        "Batch.records[0] at byte 61: expected at most the remaining 4 bytes, found 2147483647",
      ],
      [
        "a length of more than 32 bits",
        1,
        "feffffff1f00000001",
        "Batch.records[0] at byte 61: the varint has more than 32 bits",
      ],
      [
        "a record longer than its fields",
        1,
        "0e00000001010000",
        "Batch.records[0] at byte 61: the record declares 7 bytes, but its fields take 6 bytes, with 1 byte left over",
      ],
      [
        "a record shorter than its fields",
        2,
        "0a000000010100" + "0c000002010100",
        "Batch.records[0] at byte 61: the record declares 5 bytes, but its fields take 6 bytes",
      ],
      [
        "an empty record",
        1,
        "00000000010100",
        "Batch.records[0] at byte 61: the record declares 0 bytes, but its fields take 6 bytes",
      ],
      [
        "a timestamp varint that does not end",
        1,
        `1800${"ff".repeat(11)}`,
        "Batch.records[0] at byte 63: expected a varint of at most 64 bits, found a longer one",
      ],
      [
        "an offset varint that does not end",
        1,
        "0e0000ffffffffff",
        "Batch.records[0] at byte 64: the varint has more than 32 bits",
      ],
      [
        "a key length below -1",
        1,
        "0c000000030100",
        "Batch.records[0].key at byte 65: expected at least -1, found -2",
      ],
      [
        "a key beyond the end",
        1,
        "0c000000060100",
        "Batch.records[0].key at byte 65: expected at most the remaining 2 bytes, found 3",
      ],
      [
        "a key that leaves no bytes for the value",
        1,
        "0c000000040100",
        "Batch.records[0].value at byte 68: expected uvarint (1 byte), found 0 bytes",
      ],
      [
        "a value length below -1",
        1,
        "0c000000010300",
        "Batch.records[0].value at byte 66: expected at least -1, found -2",
      ],
      [
        "a value beyond the end",
        1,
        "0c000000010400",
        "Batch.records[0].value at byte 66: expected at most the remaining 1 byte, found 2",
      ],
      [
        "a negative number of headers",
        1,
        "0c000000010101",
        "Batch.records[0].headers at byte 67: expected array, found null",
      ],
      [
        "a very negative number of headers",
        1,
        "0c000000010103",
        "Batch.records[0].headers at byte 67: expected at least -1, found -2",
      ],
      [
        "more headers than bytes",
        1,
        "100000000101040001",
        "Batch.records[0].headers at byte 67: expected at most 1 element in the remaining 2 bytes, found 2",
      ],
      [
        "2³¹ − 1 headers",
        1,
        "140000000101feffffff0f",
        "Batch.records[0].headers at byte 67: expected at most 0 elements in the remaining 0 bytes, found 2147483647",
      ],
      [
        "a header whose key is null",
        1,
        "100000000101020101",
        "Batch.records[0].headers[0].key at byte 68: expected string, found null",
      ],
      [
        "a header key beyond the end",
        1,
        "100000000101020401",
        "Batch.records[0].headers[0].key at byte 68: expected at most the remaining 1 byte, found 2",
      ],
      [
        "a header value beyond the end",
        1,
        "100000000101020004",
        "Batch.records[0].headers[0].value at byte 69: expected at most the remaining 0 bytes, found 2",
      ],
    ] as const
  ) {
    it(what, () => {
      expect(toText(count, block)).toBe(`corrupt: Cannot decode ${message} ${where}`);
    });
  }
  it("a record of the wrong length, with both sizes in the error's fields", () => {
    expect(outcome(() => recordsIn(1, "0e00000001010000")))
      .toMatchObject({ expected: "7 bytes", found: "6 bytes" });
  });
  it("a count of 2^31 - 1 records", () => {
    expect(toText(2_147_483_647, "0c000000010100")).toBe(
      `corrupt: Cannot decode Batch.records at byte 61: expected at most 1 element in the remaining 7 bytes, found 2147483647 ${where}`,
    );
  });
  it("a count that cannot fit at 7 bytes per record", () => {
    const block = "0c000000010100".repeat(8);
    expect(recordsIn(8, block).length).toBe(8);
    expect(toText(9, block)).toContain(
      "records at byte 61: expected at most 8 elements in the remaining 56 bytes, found 9",
    );
    expect(toText(9, `${block}000000000000`)).toContain(
      "expected at most 8 elements in the remaining 62 bytes, found 9",
    );
    expect(toText(9, `${block}00000000000000`)).toContain(
      "records[8] at byte 117: the record declares 0 bytes",
    );
  });
  it("records truncated at any byte", () => {
    const { block, count } = readSingleBatch(twoRecords);
    const accepted: number[] = [];
    for (let length = 0; length < block.length; length++) {
      if (!toText(count!, toHex(block.subarray(0, length))).startsWith("corrupt: ")) {
        accepted.push(length);
      }
    }
    expect(accepted).toEqual([]);
  });
  it("a record with a wrong length prefix", () => {
    const record = "000000066b6579047676020261026278".slice(0, -2);
    const length = record.length / 2;
    expect(recordsIn(1, hexVarint(length) + record).length).toBe(1);
    const accepted: number[] = [];
    for (let lie = -length; lie <= 64; lie++) {
      if (lie === 0) continue;
      const text = toText(1, hexVarint(length + lie) + record + "00".repeat(64));
      if (!text.startsWith("corrupt: ")) accepted.push(lie);
    }
    expect(accepted).toEqual([]);
  });
});

describe("readRecords() with a header key that is not UTF-8", () => {
  const block = "160000000101" + "02" + "06ff6180" + "01";
  it("throws by default", () => {
    expect(toText(1, block)).toBe(
      "invalid-utf8: Cannot decode Batch.records[0].headers[0].key at byte 69: the key is not UTF-8. " +
        "Set replaceInvalidUtf8 to read it (batch at byte 0, offsets 1 to 2)",
    );
  });
  it("replaces it and keeps the raw bytes with replaceInvalidUtf8", () => {
    const [record] = recordsIn(1, block, { replaceInvalidUtf8: true });
    expect(record!.headers).toEqual([
      { key: "\u{fffd}a\u{fffd}", value: null, rawKey: fromHex("ff6180") },
    ]);
    const [good] = recordsIn(1, "160000000101" + "02" + "06efbbbf" + "01", {
      replaceInvalidUtf8: true,
    });
    expect(good!.headers).toEqual([{ key: "\u{feff}", value: null }]);
  });
});

describe("readRecords() limits", () => {
  const eight = "0c000000010100".repeat(8);
  it("count records and headers as elements", () => {
    const block = "140000000101" + "04" + "0001" + "0001";
    expect(recordsIn(1, block, { limits: { elements: 3 } }).length).toBe(1);
    expect(toText(1, block, { limits: { elements: 2 } })).toMatch(
      /^limit: Cannot decode Batch.records\[0\].headers at byte 68: .* \(batch at byte 0, offsets/,
    );
    expect(recordsIn(8, eight, { limits: { elements: 8 } }).length).toBe(8);
    expect(toText(8, eight, { limits: { elements: 7 } })).toMatch(
      /^limit: Cannot decode Batch.records at/,
    );
  });
  it("charge records, views, headers and strings to the budget", () => {
    const measureCost = (count: number, block: string) => {
      const batch = readSingleBatch(withBlock(twoRecords, count, block));
      for (let budget = 0;; budget++) {
        const result = outcome(() => readRecords(batch, { limits: { budget } }));
        if (Array.isArray(result)) return budget;
        if (!(result instanceof DecodeError) || result.reason !== "limit-memory") throw result;
      }
    };
    const list = 48;
    const spareCapacity = 96;
    expect(measureCost(1, "0c000000010100")).toBe(list + 152);
    expect(measureCost(8, eight)).toBe(list + spareCapacity + 8 * 152);
    expect(measureCost(1, "1000000002ff02ff00")).toBe(list + 152 + 2 * 208);
    expect(measureCost(1, "0c000000000000")).toBe(list + 152);
    expect(measureCost(1, "140000000101" + "04" + "0001" + "0001")).toBe(2 * list + 152 + 2 * 56);
    expect(measureCost(1, "160000000101" + "02" + "0461" + "61" + "02" + "ff"))
      .toBe(2 * list + 152 + 56 + 26 + 208);
    expect(measureCost(1, "120000000101" + "02" + "0261" + "01")).toBe(2 * list + 152 + 56 + 25);
  });
  it("allow many small headers but reject those with the highest memory amplification", () => {
    const recordsWith = (header: string, n: number) => {
      const record = `0000000101${(2 * n).toString(16).padStart(2, "0")}${header.repeat(n)}`;
      return withBlock(twoRecords, 2_000, `${record.length.toString(16)}${record}`.repeat(2_000));
    };
    expect(readRecords(readSingleBatch(recordsWith("0661626306616263", 5))).length).toBe(2_000);
    expect(readRecords(readSingleBatch(recordsWith("0000", 5))).length).toBe(2_000);
    expect(outcome(() => readRecords(readSingleBatch(recordsWith("000261", 5)))))
      .toMatchObject({ reason: "limit-memory" });
  });
});

it("readRecords() consumes every byte or throws, for any short block [slow]", () => {
  const untyped: string[] = [];
  for (let n = 0; n < 65_536; n += 7) {
    const block = Uint8Array.of(n >> 8, n, n & 15, n >> 4, 1, 1, 0);
    const result = outcome(() =>
      readRecords({ ...readSingleBatch(twoRecords), count: 1, bytes: framed(block), block })
    );
    if (!isCorrupt(result) && !Array.isArray(result)) untyped.push(`${toHex(block)}: ${result}`);
  }
  expect(untyped).toEqual([]);
  expect(recordsIn(1, `1e00${LONGEST}00010100`)[0]!.timestamp)
    .toBe(1_700_000_000_000n + 9_223_372_036_854_775_807n);
});

describe("reading a range of offsets", () => {
  const offsets = [10n, 11n, 13n, 14n, 15n, 19n, 20n, 21n];
  const records = offsets.map((offset, index) => ({
    offset,
    timestamp: 1_700_000_000_000n + offset * 1_000n,
    key: index % 2 ? Uint8Array.of(index) : null,
    value: new Uint8Array(40 * index).fill(index),
    headers: [{ key: "index", value: Uint8Array.of(index) }],
  }));

  for (const codec of ["none", "lz4"] as const) {
    it(`returns the same records as reading all (${codec})`, async () => {
      const batch = readSingleBatch(await encodeBatch({ codec, baseOffset: 10n, records }));
      const all = await openBatch(batch);
      expect(all.map(({ offset }) => offset)).toEqual(offsets);
      for (let first = 9n; first <= 22n; first++) {
        for (let last = first; last <= 22n; last++) {
          expect(await decompressAndRead(batch, {}, Uint8Array, { first, last }))
            .toEqual(all.filter(({ offset }) => offset >= first && offset <= last));
        }
      }
    });
  }

  it("copies a small part of a batch once, and does not copy a large part", async () => {
    const batch = readSingleBatch(await encodeBatch({ baseOffset: 10n, records }));
    const small = await decompressAndRead(batch, {}, Uint8Array, { first: 11n, last: 13n });
    expect(small[0]!.value!.buffer).toBe(small[1]!.value!.buffer);
    expect(small[0]!.value!.buffer.byteLength).toBeLessThan(200);
    const large = await decompressAndRead(batch, {}, Uint8Array, { first: 11n, last: 21n });
    expect(large[0]!.value!.buffer).toBe(batch.bytes.buffer);
  });

  it("rejects an invalid length of a record that it skips", () => {
    for (const length of [-2, 0, 2, 1_000]) {
      const block = `${hexVarint(length)}000000010100` + "0c000002010100";
      const batch = readSingleBatch(withBlock(twoRecords, 2, block));
      const read = () => decompressAndRead(batch, {}, Uint8Array, { first: 2n, last: 2n });
      expect(outcome(read)).toMatchObject({ reason: "corrupt", path: ["records", 0] });
    }
  });
});

function framed(block: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(61 + block.length);
  bytes.set(block, 61);
  return bytes;
}

function recordsIn(
  count: number,
  block: string,
  options?: OpenBatchOptions,
): readonly LogRecord[] {
  return readRecords(readSingleBatch(withBlock(twoRecords, count, block)), options);
}

function toText(count: number, block: string, options?: OpenBatchOptions): string {
  const error = outcome(() => recordsIn(count, block, options));
  return error instanceof DecodeError ? `${error.reason}: ${error.message}` : String(error);
}

function isCorrupt(result: unknown): boolean {
  return result instanceof DecodeError && result.reason === "corrupt";
}

/** Encodes a zigzag varint as hex. */
function hexVarint(n: number): string {
  const bits = n < 0 ? -2 * n - 1 : 2 * n;
  return toHex(Uint8Array.from(varint(bits)));
}
