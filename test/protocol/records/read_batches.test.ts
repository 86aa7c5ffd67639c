import { describe, expect, it } from "vitest";
import { DecodeError } from "kafka-wire";
import { type Batch, encodePlainBatch, readBatches, readRecords } from "kafka-wire/records";
import { concat } from "../../support/bytes.ts";
import { toHex } from "../../support/hex.ts";
import { sum } from "../../support/lists.ts";
import {
  outcome,
  patch,
  readSingleBatch,
  referenceBatches,
  withBlock,
  withChecksum,
} from "./reference_batches.ts";

const { leaderChange, twoRecords, snapshotHeader, snapshotData, snapshotFooter } = referenceBatches;

describe("The reference batches", () => {
  for (const [name, bytes] of Object.entries(referenceBatches)) {
    it(`re-encode to the same bytes: ${name}`, () => {
      const batch = readSingleBatch(bytes);
      const again = encodePlainBatch({ ...batch, records: readRecords(batch) });
      expect(toHex(again)).toBe(toHex(bytes));
    });
    it(`fail on a flipped bit in or after the checksum, but not in the leader epoch: ${name}`, () => {
      const wrong: string[] = [];
      for (let i = 12; i < bytes.length; i++) {
        for (let bit = 0; bit < 8; bit++) {
          const flipped = bytes.slice();
          flipped[i]! ^= 1 << bit;
          const result = outcome(() => [...readBatches(flipped)].length);
          if (i !== 16 && result !== 1 && !isCorrupt(result)) wrong.push(`byte ${i}: ${result}`);
          if ((i < 16) !== (result === 1)) wrong.push(`byte ${i}: ${result}`);
        }
      }
      expect(wrong).toEqual([]);
    });
  }
});

describe("readBatches()", () => {
  const three = concat(snapshotHeader, snapshotData, snapshotFooter);
  const ends = [0, 99, 99 + snapshotData.length, three.length];

  it("returns the complete batches and the partial size for every truncation", () => {
    const wrong: string[] = [];
    for (let cut = 0; cut <= three.length; cut++) {
      const batches = readBatches(three.subarray(0, cut));
      const whole = [...batches].length;
      const expected = ends.filter((end) => end > 0 && end <= cut).length;
      if (whole !== expected || batches.partial !== cut - ends[expected]!) {
        wrong.push(`${cut}: ${whole} batches, ${batches.partial} bytes`);
      }
    }
    expect(wrong).toEqual([]);
  });
  it("terminates on garbage at any position", () => {
    const wrong: string[] = [];
    for (let at = 0; at < three.length; at++) {
      for (const hex of ["00", "ff", "80000000", "00000000", "ffffffffffffffff"]) {
        if (at + hex.length / 2 > three.length) continue;
        for (const crc of ["throw", "report"] as const) {
          const batches = readBatches(patch(three, at, hex), { crc });
          const result = outcome(() => Array.from(batches, ({ bytes }) => bytes.length));
          const isTyped = Array.isArray(result) ? sum(result) + batches.partial : isCorrupt(result);
          if (isTyped !== true && isTyped !== three.length) {
            wrong.push(`${hex} at ${at}: ${result}`);
          }
        }
      }
    }
    expect(wrong).toEqual([]);
  });
  it("rejects an unknown magic", () => {
    for (const [hex, magic] of [["ff", -1], ["03", 3], ["7f", 127], ["80", -128]] as const) {
      expect(getMessage(patch(concat(leaderChange, twoRecords), 91 + 16, hex))).toBe(
        `Cannot decode Batch.magic at byte 91: expected 0 to 2, found ${magic} ` +
          "(batch at byte 91, base offset 1)",
      );
    }
  });
  it("rejects a magic 2 batch that is relabeled as magic 0 or 1", () => {
    for (const magic of ["00", "01"]) {
      const other = patch(twoRecords, 16, magic);
      expect(getMessage(other)).toContain("Cannot decode Batch.crc at byte 0: ");
      expect(isCorrupt(outcome(() => [...readBatches(withChecksum(other))]))).toBe(true);
    }
  });
  it("returns the last offset of an empty batch", () => {
    const batch = readSingleBatch(withBlock(twoRecords, 0, ""));
    expect(batch).toMatchObject({ baseOffset: 1n, lastOffset: 2n, count: 0 });
    expect(batch.bytes.length).toBe(61);
    expect(readRecords(batch)).toEqual([]);
  });
  it("includes the batch's offsets in a checksum error", () => {
    for (const at of [17, 21, 27, 43, 57, 61, twoRecords.length - 1]) {
      const set = concat(leaderChange, twoRecords, leaderChange);
      set[91 + at]! ^= 1;
      expect(getMessage(set)).toBe(
        "Cannot decode Batch.crc at byte 91: the checksum does not match the data " +
          "(batch at byte 91, offsets 1 to 2)",
      );
    }
  });
  it("rejects an invalid crc option instead of skipping the check", () => {
    const set = concat(leaderChange, twoRecords, leaderChange);
    set[91 + 61]! ^= 1;
    expect(() => [...readBatches(set, { crc: undefined as never })]).toThrow(
      "Cannot decode Batch.crc",
    );
    for (const crc of [null, false, "Skip", "none"]) {
      expect(() => readBatches(set, { crc: crc as never })).toThrow("Invalid crc");
    }
  });
  it("returns a corrupt batch and continues with crc: report", () => {
    const set = concat(leaderChange, twoRecords, leaderChange);
    set[91 + 100]! ^= 1;
    const batches = [...readBatches(set, { crc: "report" })];
    expect(batches.map(({ crcValid }) => crcValid)).toEqual([true, false, true]);
    expect(batches[1]!.crc).toBe(0x6e589485);
    expect(readRecords(batches[1]!).length).toBe(2);
  });
  it("ignores the checksum with crc: skip", () => {
    const set = concat(leaderChange, twoRecords, leaderChange);
    set[91 + 17]! ^= 1; // a byte of the checksum
    const batches = [...readBatches(set, { crc: "skip" })];
    expect(batches.map(({ crcValid }) => crcValid)).toEqual([null, null, null]);
    const wanted = [...readBatches(concat(leaderChange, twoRecords, leaderChange))].flatMap((
      batch,
    ) => readRecords(batch));
    expect(batches.flatMap((batch) => readRecords(batch))).toEqual(wanted);
  });
  it("rejects a wrong length even if the checksum is valid", () => {
    const wrong: string[] = [];
    for (let delta = -8; delta <= 8; delta++) {
      if (delta === 0) continue;
      const set = patch(
        concat(twoRecords, leaderChange),
        8,
        hexInt32(twoRecords.length - 12 + delta),
      );
      const wrongLength = withChecksum(set.subarray(0, twoRecords.length + delta));
      for (
        const bytes of [set, concat(wrongLength, set.subarray(wrongLength.length)), wrongLength]
      ) {
        const result = outcome(() => [...readBatches(bytes)].map((batch) => readRecords(batch)));
        if (!isCorrupt(result)) wrong.push(`${delta}: ${result}`);
      }
    }
    expect(wrong).toEqual([]);
  });
  it("rejects lengths below the minimum", () => {
    for (const length of [-2_147_483_648, -1, 0, 1, 13]) {
      expect(getMessage(patch(leaderChange, 8, hexInt32(length)))).toBe(
        `Cannot decode Batch.batchLength at byte 0: expected at least 14, found ${length} ` +
          "(batch at byte 0, base offset 0)",
      );
      expect(getMessage(patch(twoRecords, 8, hexInt32(length)).subarray(0, 12))).toContain(
        "least 14",
      );
    }
    for (const length of [14, 48]) {
      const short = patch(leaderChange, 8, hexInt32(length));
      expect(getMessage(short)).toContain(`expected at least 49, found ${length} (`);
      expect(getMessage(short.subarray(0, 17))).toContain(
        `expected at least 49, found ${length} (`,
      );
      expect(readAll(short.subarray(0, 16))).toEqual([0, 16]);
    }
    expect(getMessage(patch(leaderChange, 8, hexInt32(49)))).toContain("Batch.crc");
  });
  it("treats a length past the end of the input as a partial batch", () => {
    expect(readAll(patch(leaderChange, 8, "7fffffff"))).toEqual([0, 91]);
    expect(readAll(patch(leaderChange, 8, hexInt32(80)))).toEqual([0, 91]);
  });
  it("stops at the trailing zeros of a preallocated segment", () => {
    for (const zeros of [12, 13, 16, 17, 61, 100_000]) {
      expect(readAll(concat(leaderChange, new Uint8Array(zeros)))).toEqual([1, 0]);
    }
    expect(readAll(new Uint8Array(12))).toEqual([0, 0]);
  });
  it("treats a few trailing zeros as a partial batch", () => {
    for (let zeros = 1; zeros < 12; zeros++) {
      expect(readAll(concat(leaderChange, new Uint8Array(zeros)))).toEqual([1, zeros]);
    }
    expect(getMessage(concat(leaderChange, new Uint8Array(1_000), leaderChange))).toContain(
      "byte 91: expected at least 14",
    );
  });
  it("returns no batches for empty or null input", () => {
    expect(readAll(null)).toEqual([0, 0]);
    expect(readAll(new Uint8Array(0))).toEqual([0, 0]);
  });
  it("restarts on each iteration", () => {
    const batches = readBatches(three.subarray(0, -1));
    expect([...batches].length).toBe(2);
    expect(batches.partial).toBe(snapshotFooter.length - 1);
    for (const batch of batches) {
      expect(batch.offset).toBe(0);
      break;
    }
    expect(batches.partial).toBe(0);
    expect([...batches].length).toBe(2);
  });
  it("returns views of the input, at any offset in its buffer", () => {
    for (let shift = 0; shift < 8; shift++) {
      const buffer = concat(
        new Uint8Array(shift).fill(255),
        leaderChange,
        twoRecords,
        new Uint8Array(9).fill(255),
      );
      const window = buffer.subarray(shift, shift + leaderChange.length + twoRecords.length);
      const batches = [...readBatches(window)];
      expect(batches.map(({ bytes }) => bytes.byteOffset)).toEqual([shift, shift + 91]);
      for (const { bytes, block } of batches) {
        expect(bytes.buffer).toBe(buffer.buffer);
        expect(block.byteOffset).toBe(bytes.byteOffset + 61);
        expect(block.length).toBe(bytes.length - 61);
      }
      const records = batches.flatMap((batch) => readRecords(batch));
      expect(records.every(({ value }) => value!.buffer === buffer.buffer)).toBe(true);
    }
  });
  it("decodes the attribute bits", () => {
    const readAttributes = (hex: string) => {
      const { codec, timestampType, isTransactional, isControl, deleteHorizonMs } = readSingleBatch(
        withChecksum(patch(twoRecords, 21, hex)),
      );
      return [codec, timestampType, isTransactional, isControl, deleteHorizonMs];
    };
    expect(readAttributes("0000")).toEqual(["none", "create", false, false, null]);
    expect(readAttributes("0001")).toEqual(["gzip", "create", false, false, null]);
    expect(readAttributes("0002")).toEqual(["snappy", "create", false, false, null]);
    expect(readAttributes("0003")).toEqual(["lz4", "create", false, false, null]);
    expect(readAttributes("0004")).toEqual(["zstd", "create", false, false, null]);
    expect(readAttributes("0008")).toEqual(["none", "logAppend", false, false, null]);
    expect(readAttributes("0010")).toEqual(["none", "create", true, false, null]);
    expect(readAttributes("0020")).toEqual(["none", "create", false, true, null]);
    expect(readAttributes("0040")).toEqual(["none", "create", false, false, 1_700_000_000_000n]);
    expect(readAttributes("ff80")).toEqual(["none", "create", false, false, null]);
    expect(readAttributes("fffc")).toEqual([
      "zstd",
      "logAppend",
      true,
      true,
      1_700_000_000_000n,
    ]);
  });
  it("rejects an inconsistent header even if the checksum is valid", () => {
    expect(getMessage(withChecksum(patch(twoRecords, 21, "0005")))).toBe(
      "Cannot decode Batch.attributes at byte 0: unknown compression type 5 " +
        "(batch at byte 0, offsets 1 to 2)",
    );
    expect(getMessage(withChecksum(patch(twoRecords, 21, "0006")))).toContain("compression type 6");
    expect(getMessage(withChecksum(patch(twoRecords, 21, "0007")))).toContain("compression type 7");
    expect(getMessage(withChecksum(patch(twoRecords, 23, "ffffffff")))).toBe(
      "Cannot decode Batch.lastOffsetDelta at byte 0: the delta is negative " +
        "(batch at byte 0, offsets 1 to 0)",
    );
  });
  it("rejects a negative record count even if the checksum is valid", () => {
    for (const count of [-1, -2_147_483_648]) {
      const error = outcome(() =>
        readSingleBatch(withChecksum(patch(twoRecords, 57, hexInt32(count))))
      );
      expect(error).toBeInstanceOf(DecodeError);
      expect(error).toMatchObject({
        reason: "corrupt",
        path: ["recordsCount"],
        offset: 0,
        expected: "at least 0",
        found: `${count}`,
      });
    }
  });
  it("reads the extreme int32 and int64 values", () => {
    const edges = withChecksum(patch(
      twoRecords,
      0,
      "7fffffffffffffff000000a180000000026e5894850000" + "00000000" + "8000000000000000" +
        "7fffffffffffffff" + "7fffffffffffffff" + "7fff" + "7fffffff" + "00000002",
    ));
    expect(readSingleBatch(edges)).toMatchObject({
      baseOffset: 9_223_372_036_854_775_807n,
      lastOffset: 9_223_372_036_854_775_807n,
      partitionLeaderEpoch: -2_147_483_648,
      baseTimestamp: -9_223_372_036_854_775_808n,
      maxTimestamp: 9_223_372_036_854_775_807n,
      producerId: 9_223_372_036_854_775_807n,
      producerEpoch: 32_767,
      baseSequence: 2_147_483_647,
    });
  });
});

function isCorrupt(result: unknown): boolean {
  return result instanceof DecodeError && result.reason === "corrupt";
}

function getMessage(bytes: Uint8Array): string {
  const error = outcome(() => [...readBatches(bytes)]);
  return error instanceof DecodeError && error.reason === "corrupt" ? error.message : String(error);
}

function readAll(bytes: Uint8Array | null): [batches: number, partial: number] {
  const batches = readBatches(bytes);
  const list: Batch[] = [...batches];
  return [list.length, batches.partial];
}

function hexInt32(n: number): string {
  return (n >>> 0).toString(16).padStart(8, "0");
}
