// Message sets of magic 0 and 1. The fixtures were built with Python's zlib and gzip modules.

import { describe, expect, it } from "vitest";
import { DecodeError } from "kafka-wire";
import { type LogRecord, openBatch, type OpenBatchOptions, readBatches } from "kafka-wire/records";
import { concat } from "../../support/bytes.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import {
  outcome,
  patch,
  readSingleBatch,
  referenceBatches,
  settled,
  V1_GZIP,
  withChecksum,
} from "./reference_batches.ts";

const V0 = fromHex("000000000000000500000011615054270000000000016b000000027631");
const V1 = fromHex(
  "000000000000000600000017c1672ac501000000018bcfe56800ffffffff0000000176",
);
const V1_APPENDED = fromHex(
  "000000000000000700000016cb57755001080000018bcfe5680100000000ffffffff",
);
/** a0, a1 and a2 at offsets 10 to 12. */
const V0_GZIP = fromHex(
  "000000000000000c0000004fd76bd6cf0001ffffffff000000411f8b0800000000000203636000032e2016b0937e7f" +
    "8881e13f1000794c89061029066e909ca7ccfd10243943a81c0f48ee8268df3b243923001fce397b54000000",
);
const T = 1_700_000_000_000n;

describe("readBatches() with magic 0 and 1", () => {
  it("returns each message as a batch", () => {
    const batches = [...readBatches(concat(V0, V1, V1_APPENDED))];
    expect(batches.map(({ offset, magic, baseOffset, lastOffset, count }) => [
      offset,
      magic,
      baseOffset,
      lastOffset,
      count,
    ])).toEqual([[0, 0, 5n, 5n, 1], [29, 1, 6n, 6n, 1], [64, 1, 7n, 7n, 1]]);
    expect(batches[0]).toEqual({
      offset: 0,
      bytes: V0,
      magic: 0,
      baseOffset: 5n,
      lastOffset: 5n,
      partitionLeaderEpoch: -1,
      crc: 0x61505427,
      crcValid: true,
      attributes: 0,
      codec: "none",
      timestampType: "none",
      isTransactional: false,
      isControl: false,
      deleteHorizonMs: null,
      baseTimestamp: -1n,
      maxTimestamp: -1n,
      producerId: -1n,
      producerEpoch: -1,
      baseSequence: -1,
      count: 1,
      block: fromHex("7631"),
    });
    expect(batches[1]).toMatchObject({
      timestampType: "create",
      baseTimestamp: T,
      maxTimestamp: T,
    });
    expect(batches[2]).toMatchObject({ timestampType: "logAppend", baseTimestamp: T + 1n });
    expect(batches[2]!.block.length).toBe(0);
  });
  it("has no record count for a compressed message set", () => {
    expect(readSingleBatch(V0_GZIP)).toMatchObject({
      magic: 0,
      codec: "gzip",
      count: null,
      baseOffset: 12n,
    });
    expect(readSingleBatch(V1_GZIP)).toMatchObject({
      magic: 1,
      codec: "gzip",
      count: null,
      baseOffset: 102n,
      lastOffset: 102n,
    });
    expect(toHex(readSingleBatch(V1_GZIP).block)).toMatch(/^1f8b/);
  });
  it("reads a log that mixes all three magics", () => {
    const mixed = [...readBatches(concat(V0, referenceBatches.twoRecords, V1_GZIP, V1))];
    expect(mixed.map(({ magic }) => magic)).toEqual([0, 2, 1, 1]);
  });
  it("returns the complete messages and the partial size for every truncation", () => {
    const set = concat(V0, V1, V1_APPENDED);
    const ends = [0, 29, 64, 98];
    const wrong: string[] = [];
    for (let cut = 0; cut <= set.length; cut++) {
      const batches = readBatches(set.subarray(0, cut));
      const whole = [...batches].length;
      const expected = ends.filter((end) => end > 0 && end <= cut).length;
      if (whole !== expected || batches.partial !== cut - ends[expected]!) wrong.push(`${cut}`);
    }
    expect(wrong).toEqual([]);
  });
  for (const [name, bytes] of Object.entries({ V0, V1, V1_APPENDED, V1_GZIP })) {
    it(`rejects any flipped bit in or after the checksum: ${name}`, () => {
      const accepted: number[] = [];
      for (let i = 12; i < bytes.length; i++) {
        for (let bit = 0; bit < 8; bit++) {
          const flipped = bytes.slice();
          flipped[i]! ^= 1 << bit;
          if (!isCorrupt(outcome(() => [...readBatches(flipped)]))) accepted.push(i);
        }
      }
      expect(accepted).toEqual([]);
    });
  }
  for (
    const [what, bytes, message] of [
      [
        "a length too small for magic 1",
        patch(V1, 8, "00000015"),
        "batchLength at byte 0: expected at least 22, found 21",
      ],
      [
        "a length too small for magic 0",
        patch(V0, 8, "0000000d"),
        "batchLength at byte 0: expected at least 14, found 13",
      ],
      [
        "zstd before magic 2",
        withChecksum(patch(V1, 17, "04")),
        "attributes at byte 0: compression type 4 is invalid for magic 1",
      ],
      [
        "an unknown codec",
        withChecksum(patch(V0, 17, "07")),
        "attributes at byte 0: compression type 7 is invalid for magic 0",
      ],
      [
        "a key length below -1",
        withChecksum(patch(V0, 18, "fffffffe")),
        "key at byte 0: the key length is out of range",
      ],
      [
        "a key beyond the message",
        withChecksum(patch(V0, 18, "00000004")),
        "key at byte 0: the key length is out of range",
      ],
      [
        "a key of 2³¹ − 1 bytes",
        withChecksum(patch(V0, 18, "7fffffff")),
        "key at byte 0: the key length is out of range",
      ],
      [
        "a value length below -1",
        withChecksum(patch(V0, 23, "fffffffe")),
        "value at byte 0: expected a length of 2, found -2",
      ],
      [
        "a null value with bytes",
        withChecksum(patch(V0, 23, "ffffffff")),
        "value at byte 0: expected a length of 2, found -1",
      ],
      [
        "a value shorter than the message",
        withChecksum(patch(V0, 23, "00000001")),
        "value at byte 0: expected a length of 2, found 1",
      ],
      [
        "a value longer than the message",
        withChecksum(patch(V0, 23, "00000003")),
        "value at byte 0: expected a length of 2, found 3",
      ],
      [
        "a compressed set that is null",
        withChecksum(patch(V1_APPENDED, 17, "01")),
        "value at byte 0: expected a length of 0, found -1",
      ],
    ] as const
  ) {
    it(`rejects ${what}`, () => {
      const offsets = message.startsWith("batchLength") ? "base offset \\d" : "offsets \\d to";
      expect(String(outcome(() => [...readBatches(bytes)]))).toMatch(
        new RegExp(
          `^DecodeError: Cannot decode Batch.${message} \\(batch at byte 0, ${offsets}`,
        ),
      );
    });
  }
});

describe("openBatch() with a compressed message set", () => {
  it("keeps the offset gaps that compaction leaves", async () => {
    const set = createSet([0n, 3n, 7n]);
    expect((await opened(107n, set) as LogRecord[]).map(({ offset }) => offset))
      .toEqual([100n, 103n, 107n]);
  });
  it("keeps the inner offsets if the wrapper has offset 0", async () => {
    expect((await opened(0n, createSet([0n, 1n, 2n])) as LogRecord[]).map(({ offset }) => offset))
      .toEqual([0n, 1n, 2n]);
  });
  it("applies the wrapper's log append time to every record", async () => {
    const appendedAt7 = patch(wrapper(1n, createSet([0n, 1n]), "09"), 18, "0000000000000007");
    const expected = { timestamp: 7n, createTimestamp: T };
    expect(await openBatch(readSingleBatch(withChecksum(appendedAt7)), inside))
      .toMatchObject([expected, expected]);
  });
  it("reads messages of magic 0 in a wrapper of magic 1", async () => {
    expect(await opened(40n, patch(V0, 0, "0000000000000000"))).toEqual([
      record(40n, -1n, "k", "v1"),
    ]);
  });
  it("rejects inner offsets above the wrapper's offset", async () => {
    expect(await toText(1n, createSet([0n, 1n, 2n]))).toBe(
      "corrupt: Cannot decode Batch.records at byte 0: an inner offset exceeds the wrapper's offset " +
        "(batch at byte 0, offsets 1 to 1)",
    );
  });
  it("rejects an empty message set", async () => {
    expect(await toText(1n, new Uint8Array(0))).toContain(
      "corrupt: Cannot decode Batch.records at byte",
    );
    expect(await toText(1n, new Uint8Array(0))).toContain(
      "the compressed message set is empty",
    );
  });
  it("rejects trailing zeros", async () => {
    expect(await toText(1n, new Uint8Array(40))).toContain(
      "corrupt: Cannot decode Batch.records[0] at byte 0",
    );
    const zeros = concat(createSet([0n, 1n]), new Uint8Array(40));
    expect(await toText(1n, zeros)).toContain(
      "Batch.records[2] at byte 70: expected a message, found 40 zeros",
    );
  });
  it("rejects an inner batch of magic 2", async () => {
    expect(await toText(1n, referenceBatches.twoRecords)).toBe(
      "corrupt: Cannot decode Batch.records[0] at byte 0: expected magic 0 or 1, found magic 2 " +
        "(batch at byte 0, offsets 1 to 1)",
    );
  });
  it("rejects nested compression", async () => {
    const set = concat(createSet([0n]), wrapper(1n, createSet([0n, 1n])));
    expect(await toText(1n, set)).toBe(
      "limit: Cannot decode Batch.records[1] at byte 35: nested compression is not supported " +
        "(batch at byte 0, offsets 1 to 1)",
    );
  });
  it("stops at the second of 10,000 nested wrappers", async () => {
    const set = nested(10_000);
    let calls = 0;
    const counting = { gzip: (block: Uint8Array) => (calls++, block) };
    const error = await settled(openBatch(readSingleBatch(set), { decompressors: counting }));
    expect(error).toMatchObject({ reason: "limit" });
    expect(calls).toBe(1);
  });
  it("reports a set that ends in the middle of a message as truncated", async () => {
    const set = createSet([0n, 1n, 2n]);
    const wrong: string[] = [];
    for (let cut = 1; cut < set.length; cut++) {
      if (cut % 35 === 0) continue;
      const text = await toText(2n, set.subarray(0, cut));
      const at = cut - cut % 35;
      if (
        !text.startsWith(
          `truncated: Cannot decode Batch.records[${
            at / 35
          }] at byte ${at}: the message ends after `,
        )
      ) {
        wrong.push(text);
      }
    }
    expect(wrong).toEqual([]);
    expect(await toText(2n, set.subarray(0, 40))).toContain(
      "the message ends after 5 bytes (batch at byte 0, offsets 2 to 2)",
    );
  });
  it("verifies the inner checksums unless the crc option disables that", async () => {
    const set = createSet([0n, 1n, 2n]);
    set[69]! ^= 1;
    expect(await toText(2n, set)).toMatch(
      /^corrupt: Cannot decode Batch.crc at byte 35: the checksum/,
    );
    const records = await openBatch(readSingleBatch(wrapper(2n, set)), {
      ...inside,
      crc: "report",
    });
    expect(records.length).toBe(3);
  });
  it("applies the decode limits to all messages together", async () => {
    const set = createSet([0n, 1n, 2n]);
    const reasonAt = async (limits: { elements?: number; budget?: number }) => {
      const result = await settled(
        openBatch(readSingleBatch(wrapper(2n, set)), { ...inside, limits }),
      );
      return result instanceof DecodeError ? result.reason : (result as LogRecord[]).length;
    };
    expect(await reasonAt({ elements: 3 })).toBe(3);
    expect(await reasonAt({ elements: 2 })).toBe("limit");
    expect(await reasonAt({ budget: 3 * (152 + 256) })).toBe(3);
    expect(await reasonAt({ budget: 3 * (152 + 256) - 1 })).toBe("limit-memory");
  });
});

/** Returns 35-byte messages of magic 1 at these offsets. */
function createSet(offsets: readonly bigint[]): Uint8Array {
  return concat(...offsets.map((offset) => {
    const copy = V1.slice();
    new DataView(copy.buffer).setBigInt64(0, offset);
    return copy;
  }));
}

/** Returns a magic 1 wrapper that is marked as gzip but holds its value uncompressed. */
function wrapper(offset: bigint, set: Uint8Array, attributes = "01"): Uint8Array {
  const message = concat(V1.subarray(0, 34), set);
  const view = new DataView(message.buffer);
  view.setBigInt64(0, offset);
  view.setInt32(8, message.length - 12);
  view.setInt32(30, set.length);
  return withChecksum(patch(message, 17, attributes));
}

/** Returns nested wrappers. Only the outer three have valid checksums, which is enough. */
function nested(depth: number): Uint8Array {
  const header = 34;
  const set = new Uint8Array(depth * header);
  for (let level = 0; level < depth; level++) set.set(V1.subarray(0, header), level * header);
  const view = new DataView(set.buffer);
  for (let level = 0; level < depth; level++) {
    const at = level * header;
    view.setBigInt64(at, 0n);
    view.setInt32(at + 8, set.length - at - 12);
    view.setInt8(at + 17, 1);
    view.setInt32(at + 30, set.length - at - header);
  }
  for (const level of [2, 1, 0]) {
    const at = level * header;
    set.set(withChecksum(set.subarray(at)), at);
  }
  return set;
}

const inside: OpenBatchOptions = { decompressors: { gzip: (block) => block } };

function opened(offset: bigint, set: Uint8Array): Promise<unknown> {
  return settled(openBatch(readSingleBatch(wrapper(offset, set)), inside));
}

async function toText(offset: bigint, set: Uint8Array): Promise<string> {
  const error = await opened(offset, set);
  return error instanceof DecodeError ? `${error.reason}: ${error.message}` : String(error);
}

function isCorrupt(result: unknown): boolean {
  return result instanceof DecodeError && result.reason === "corrupt";
}

function record(
  offset: bigint,
  timestamp: bigint,
  key: string | null,
  value: string | null,
): LogRecord {
  const bytes = (text: string | null) => text === null ? null : new TextEncoder().encode(text);
  return { offset, timestamp, sequence: -1, key: bytes(key), value: bytes(value), headers: [] };
}
