import { describe, expect, it } from "vitest";
import { createRegistry, registry } from "kafka-wire/messages";
import {
  type ByteSource,
  encodeBatch,
  encodePlainBatch,
  readSegment,
  type ReadSegmentOptions,
} from "kafka-wire/records";
import { concat } from "../../support/bytes.ts";
import { Random } from "../../support/random.ts";
import { withoutBuiltins } from "../../support/builtins.ts";
import { encodeLegacyMessage } from "../../support/legacy_message.ts";
import { range } from "../../support/lists.ts";
import { splitSweep } from "../../support/slow.ts";
import { logFile } from "./files.ts";
import {
  batchAt,
  batchesIn,
  chunked,
  first,
  readEvents,
  recordsIn,
  second,
  summarizeLog,
  third,
  warningsIn,
} from "./segment_events.ts";

describe("readSegment()", () => {
  it("numbers its events and emits each batch before its records", async () => {
    const events = await readEvents(concat(first, second));
    expect(events.map(({ kind, id }) => `${id} ${kind}`)).toEqual(
      ["1 batch", "2 record", "3 record", "4 batch", "5 record", "6 record"],
    );
    expect(recordsIn(events).map(({ batch, offset, time }) => [batch, offset, time])).toEqual([
      [1, 0n, 1_700_000_000_000n],
      [1, 1n, 1_700_000_000_001n],
      [4, 10n, 1_700_000_000_000n],
      [4, 11n, 1_700_000_000_001n],
    ]);
    const [, batch] = batchesIn(events);
    expect(batch).toMatchObject({
      fileOffset: first.length,
      crcValid: true,
      isControl: false,
      issues: [],
      count: 2,
      partitionLeaderEpoch: 3,
    });
  });
  it("reads an empty log", async () => {
    expect(await readEvents(new Uint8Array(0))).toEqual([]);
    expect(await readEvents(new Blob([]))).toEqual([]);
  });
  it("decompresses batches and reports a missing decompressor as an issue", async () => {
    const records = [{ timestamp: 0n, value: new Uint8Array(100) }];
    const zstd = (bytes: Uint8Array) => bytes;
    const log = await encodeBatch({ codec: "zstd", records }, { compressors: { zstd } });
    const events = await withoutBuiltins(() => readEvents(log));
    expect(recordsIn(events)).toEqual([]);
    expect(batchesIn(events)[0]!.issues).toMatchObject([
      { path: ["block"], offset: 0, what: expect.stringContaining("zstd") },
    ]);
    expect(recordsIn(await readEvents(log, { decompressors: { zstd } })).length).toBe(1);
    expect(recordsIn(await readEvents(await encodeBatch({ codec: "gzip", records }))).length).toBe(
      1,
    );
  });
});

describe("readSegment() record events", () => {
  const log = encodePlainBatch({
    timestampType: "logAppend",
    maxTimestamp: 900n,
    records: [{ timestamp: 0n }, { timestamp: 900n }],
  });

  it("have the producer's timestamp if it differs from the log append time", async () => {
    const records = recordsIn(await readEvents(log));
    expect(records.map(({ time, createTimestamp }) => [time, createTimestamp]))
      .toEqual([[900n, 0n], [900n, undefined]]);
  });

  it("have their fields in the order in which JSON shows them", async () => {
    const records = recordsIn(await readEvents(log));
    expect(records.map((record) => Object.keys(record).join(" "))).toEqual([
      "kind id batch offset sequence key value headers createTimestamp time issues",
      "kind id batch offset sequence key value headers time issues",
    ]);
  });
});

describe("readSegment() with the records option", () => {
  const log = concat(first, second);
  const kinds = async (source: ByteSource, options: ReadSegmentOptions) =>
    (await readEvents(source, options)).map(({ id, kind }) => `${id} ${kind}`);

  it("reads only batch headers but still verifies checksums", async () => {
    const damaged = concat(first, second);
    damaged[damaged.length - 1]! ^= 1;
    expect(await kinds(log, { records: "batches" })).toEqual(["1 batch", "2 batch"]);
    const events = batchesIn(await readEvents(damaged, { records: "batches" }));
    expect(events.map(({ crcValid, issues }) => [crcValid, issues.length])).toEqual([
      [true, 0],
      [false, 1],
    ]);
  });
  it("does not decompress when it reads only batch headers", async () => {
    const records = [{ timestamp: 0n, value: new Uint8Array(100) }];
    const compressors = { zstd: (bytes: Uint8Array) => bytes };
    const log = await encodeBatch({ codec: "zstd", records }, { compressors });
    const [batch] = batchesIn(await readEvents(log, { records: "batches" }));
    expect(batch).toMatchObject({ codec: "zstd", count: 1, issues: [] });
  });
  it('emits records only for the metadata log with "metadata"', async () => {
    const metadata = await logFile("__cluster_metadata-0/00000000000000000415.log");
    const options = { registry, records: "metadata" } as const;
    expect(await readEvents(metadata, options)).toEqual(await readEvents(metadata, { registry }));
    expect(await kinds(log, options)).toEqual(["1 batch", "2 batch"]);
    expect(await kinds(log, { ...options, topic: "orders" })).toEqual(["1 batch", "2 batch"]);
  });
});

describe("readSegment() with an invalid source", () => {
  for (
    const [found, name] of [
      [undefined, "undefined"],
      [null, "null"],
      ["file.log", "string"],
      [[first], "array"],
      [new ArrayBuffer(8), "ArrayBuffer"],
    ] as const
  ) {
    it(`throws for ${name}`, async () => {
      const expected = "a Uint8Array, a Blob, a ReadableStream or an async iterable";
      await expect(readEvents(found as never)).rejects.toThrow(
        new TypeError(`Cannot read the source: expected ${expected}, found ${name}`),
      );
    });
  }
  it("throws for a chunk that is not bytes and releases the source", async () => {
    let isOver = false;
    async function* texts() {
      try {
        yield await "text";
      } finally {
        isOver = true;
      }
    }
    await expect(readEvents(texts() as never)).rejects.toThrow(
      new TypeError("Cannot read the source: expected Uint8Array chunks, found string"),
    );
    expect(isOver).toBe(true);
  });
});

describe("readSegment() with a corrupt log", () => {
  it("reports a partial last batch for every truncation", async () => {
    for (let n = 1; n < second.length; n++) {
      expect(await summarizeLog(concat(first, second.subarray(0, n))), `${n} bytes`)
        .toEqual(["0", `partial ${first.length}+${n}`]);
    }
  });
  it("reports trailing zeros as preallocated", async () => {
    for (const n of [12, 17, 61, 5_000_000]) {
      expect(await summarizeLog(new Blob([first as Uint8Array<ArrayBuffer>, new Uint8Array(n)])))
        .toEqual(["0", `preallocated ${first.length}+${n}`]);
    }
  });
  it("finds the next batch after zeros", async () => {
    for (const n of [17, 100, 100_000]) {
      const log = concat(first, new Uint8Array(n), second);
      expect(await summarizeLog(log)).toEqual(["0", `corrupt ${first.length}+${n}`, "10"]);
    }
  });
  it("finds the next batch after garbage", async () => {
    const random = new Random(11);
    for (let n = 17; n < 400; n += 13) {
      const garbage = Array.from({ length: n }, () => 3 + random.below(250));
      expect(await summarizeLog(concat(first, garbage, second, third)), `${n} bytes`)
        .toEqual(["0", `corrupt ${first.length}+${n}`, "10", "20"]);
    }
  });
  it("reports a corrupt length or magic at its position in the log", async () => {
    for (const [at, field] of [[8, "batchLength"], [16, "magic"]] as const) {
      const broken = second.slice();
      broken[at] = 0x80;
      const [warning] = warningsIn(await readEvents(concat(first, broken, third)));
      expect(warning!.text).toContain(`Batch.${field} at byte ${first.length}:`);
      expect(warning!.text).toContain(`(batch at byte ${first.length}, base offset 10)`);
    }
  });
  it("names no offset for a batch that has been overwritten with zeros", async () => {
    const [warning] = warningsIn(await readEvents(concat(first, new Uint8Array(107), third)));
    expect(warning!.text).toContain(`found 0 (batch at byte ${first.length})`);
  });
  it("skips a batch with a corrupt length or magic", async () => {
    for (const [at, value] of [[8, 0x80], [11, 13], [8, 0x7f], [16, 3], [16, 0xff]] as const) {
      const broken = second.slice();
      if (at === 11) broken.fill(0, 8, 11);
      broken[at] = value;
      expect(await summarizeLog(concat(first, broken, third)), `byte ${at}`)
        .toEqual(["0", `corrupt ${first.length}+${broken.length}`, "20"]);
    }
  });
  it("emits a batch with a bad checksum, without records, if a batch follows it", async () => {
    const broken = second.slice();
    broken[broken.length - 3]! ^= 1;
    const events = await readEvents(concat(first, broken, third));
    expect(batchesIn(events).map(({ crcValid }) => crcValid)).toEqual([true, false, true]);
    expect(recordsIn(events).map(({ offset }) => offset)).toEqual([0n, 1n, 20n, 21n]);
    expect(batchesIn(events)[1]!.issues[0]!.what).toBe(
      "Cannot decode Batch.crc at byte 107: the checksum does not match the data " +
        "(batch at byte 107, offsets 10 to 11)",
    );
  });
  it("reports a corrupt record and continues", async () => {
    const other = encodePlainBatch({ baseOffset: 30n, records: [{ timestamp: 0n, value: null }] });
    const log = concat(first, other, third);
    const records = recordsIn(await readEvents(log, { registry, topic: "__cluster_metadata" }));
    expect(records.length).toBe(5);
    expect(records.every(({ issues, metadata }) => issues.length === 1 && metadata === undefined))
      .toBe(true);
    expect(records[2]!.issues[0]!.what).toBe(
      "Cannot decode MetadataRecord.frameVersion at byte 0: " +
        "expected uvarint (1 byte), found 0 bytes",
    );
  });
  it("returns the type, version and body of an unknown metadata record", async () => {
    const value = Uint8Array.of(1, 200, 1, 7, 9, 9); // type 200, version 7
    const log = encodePlainBatch({ records: [{ timestamp: 0n, value }] });
    const [record] = recordsIn(await readEvents(log, { registry, topic: "__cluster_metadata" }));
    expect(record!.metadata).toEqual({ type: 200, version: 7, body: Uint8Array.of(9, 9) });
    expect(record!.issues[0]!.what).toBe(
      "Cannot decode MetadataRecord.type at byte 1: expected a known type, found type 200",
    );
  });
  it("combines warnings after ten of one code", async () => {
    const garbage = new Uint8Array(20).fill(255);
    const parts = Array.from({ length: 25 }, (_, i) => [batchAt(i), garbage]).flat();
    const warnings = warningsIn(await readEvents(concat(...parts)));
    expect(warnings.length).toBe(11);
    expect(warnings.map(({ count }) => count)).toEqual([...new Array(10).fill(1), 15]);
    expect(warnings[10]).toMatchObject({ code: "corrupt", bytes: 15 * 20 });
  });
  it("skips a batch above limits.batchBytes, without calling it corrupt", async () => {
    const batchBytes = second.length - 1;
    const log = concat(second, encodePlainBatch({ baseOffset: 99n, records: [] }));
    expect(await summarizeLog(log, { limits: { batchBytes } })).toEqual([
      `too-large 0+${second.length}`,
      "99",
    ]);
    expect(await summarizeLog(log, { limits: { batchBytes: batchBytes + 1 } })).toEqual([
      "10",
      "99",
    ]);
  });
  it("tells batches above the limit from a corrupt length, however the log is chunked", async () => {
    const limits = { batchBytes: second.length - 1 };
    const last = encodePlainBatch({ baseOffset: 99n, records: [] });
    const wrongLength = last.slice();
    wrongLength[8] = 0x40;
    const [n, m] = [second.length, last.length];
    for (const size of [1, 50, 1_000]) {
      const read = (...parts: Uint8Array[]) =>
        summarizeLog(chunked(concat(...parts), size), { limits });
      expect(await read(second, second)).toEqual([`too-large 0+${n}`, `too-large ${n}+${n}`]);
      expect(await read(second.subarray(0, -1))).toEqual([`corrupt 0+${n - 1}`]);
      expect(await read(wrongLength, last)).toEqual([`corrupt 0+${m}`, "99"]);
    }
  });
});

describe("readSegment() still reads the intact batches of a log with", () => {
  const readBaseOffsets = async (log: Uint8Array) =>
    batchesIn(await readEvents(log)).filter(({ crcValid }) => crcValid).map(({ baseOffset }) =>
      baseOffset
    );
  it("a corrupt length that ends exactly at a later batch", async () => {
    const log = concat(first, second, third);
    new DataView(log.buffer).setInt32(8, first.length + second.length - 12);
    expect(await readBaseOffsets(log)).toEqual([10n, 20n]);
    new DataView(log.buffer).setInt32(8, log.length - 12);
    expect(await readBaseOffsets(log)).toEqual([10n, 20n]);
  });
  for (const [mark, bits] of splitSweep(range(8), 8)) {
    it(`a flipped bit in a message of magic 0 or 1${mark}`, async () => {
      for (const magic of [0, 1] as const) {
        const value = new Uint8Array(20);
        const sets = [0n, 1n, 2n, 3n].map((offset) =>
          encodeLegacyMessage(magic, value, { offset })
        );
        const log = concat(...sets);
        const { length } = sets[0]!;
        for (const bit of range(8, length).flatMap((byte) => bits.map((it) => 8 * byte + it))) {
          const flipped = log.slice();
          flipped[length + (bit >> 3)]! ^= 1 << (bit & 7);
          const offsets = await readBaseOffsets(flipped);
          expect(offsets, `magic ${magic}, bit ${bit}`).toEqual([0n, 2n, 3n]);
        }
      }
    });
  }
  it("a false header inside a value whose length exceeds the log", async () => {
    const value = new Uint8Array(100);
    const view = new DataView(value.buffer);
    view.setBigInt64(0, 1n);
    view.setInt32(8, 70_000_000);
    view.setInt8(16, 2);
    const broken = encodePlainBatch({ records: [{ timestamp: 0n, value }] });
    broken[9]! ^= 16;
    expect(await summarizeLog(concat(broken, second, third))).toEqual([
      `corrupt 0+${broken.length}`,
      "10",
      "20",
    ]);
  });
  it("a corrupt offset or count followed by a corrupt length", async () => {
    for (const [at, bit] of [[3, 1], [0, 128], [23, 64]] as const) {
      const [other, broken] = [first.slice(), second.slice()];
      other[at]! ^= bit;
      broken[9]! ^= 1;
      const events = await readEvents(concat(other, broken, third, batchAt(3)));
      const offsets = batchesIn(events).map(({ baseOffset }) => baseOffset);
      expect(offsets.slice(-2), `byte ${at}`).toEqual([20n, 30n]);
    }
  });
  it("an offset gap of more than 2^32", async () => {
    const far = encodePlainBatch({ baseOffset: 1n << 33n, records: [{ timestamp: 0n }] });
    const broken = second.slice();
    broken[9]! ^= 1;
    expect(await readBaseOffsets(concat(first, broken, far))).toEqual([0n, 1n << 33n]);
  });
  for (const [mark, sizes] of splitSweep(range(1, 140), 7)) {
    it(`a run of zeros at any chunk boundary${mark}`, async () => {
      for (const zeros of [12, 20, 30, 61, 100]) {
        const log = concat(new Uint8Array(zeros), batchAt(0), second);
        const whole = await summarizeLog(log);
        expect(whole).toEqual([`corrupt 0+${zeros}`, "0", "10"]);
        for (const size of sizes) {
          expect(await summarizeLog(chunked(log, size)), `${zeros} zeros, ${size} bytes`).toEqual(
            whole,
          );
        }
      }
    });
  }
});

describe("readSegment() with the topic option", () => {
  for (const topic of ["constructor", "__proto__", "toString", "orders"]) {
    it(`treats "${topic}" as an application topic`, async () => {
      const events = await readEvents(first, { registry, topic });
      expect(recordsIn(events).map(({ issues }) => issues)).toEqual([[], []]);
    });
  }
});

describe("readSegment() sources", () => {
  it("yield the same events as bytes, a Blob, a stream or an iterable", async () => {
    const log = await logFile("orders-none-0/00000000000000000000.log");
    const whole = await readEvents(log);
    const blob = new Blob([log]);
    expect(batchesIn(whole).length).toBe(3);
    expect(await readEvents(blob)).toEqual(whole);
    expect(await readEvents(blob.stream())).toEqual(whole);
    expect(await readEvents(chunked(log, 1000))).toEqual(whole);
  });
  it("are released when the iteration ends early", async () => {
    let isCancelled = false;
    const stream = new ReadableStream<Uint8Array>({
      pull: (controller) => controller.enqueue(first),
      cancel: () => {
        isCancelled = true;
      },
    });
    for await (const event of readSegment(stream)) if (event.id === 3) break;
    expect(isCancelled).toBe(true);
  });
  it("pass their errors on to the caller", async () => {
    const stream = new ReadableStream<Uint8Array>({
      start: (controller) => controller.error(new Error("read failed")),
    });
    await expect(readEvents(stream)).rejects.toThrow("read failed");
  });
});

describe("readSegment()", () => {
  it("reads all batches and records with an empty registry", async () => {
    const log = await logFile(
      "single/__cluster_metadata-0/00000000000000000000-0000000000.checkpoint",
    );
    const records = recordsIn(await readEvents(log, { registry: createRegistry([]) }));
    expect(records.length).toBe(12);
    expect(records.filter(({ issues }) => issues.length > 0).length).toBe(12);
  });
});
