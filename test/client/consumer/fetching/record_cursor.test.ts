// A consumer creates each record when it takes it. That must give the same records as decoding
// whole batches does, and never pass over a malformed one.

import { describe, expect, it } from "vitest";
import { type ConsumerRecord, DecodeError } from "kafka-wire";
import { FetchServer } from "kafka-wire/messages/fetch";
import { encodePlainBatch, type LogRecord, openBatch } from "kafka-wire/records";
import { FetchBuffer } from "../../../../codec/client/consumer/fetching/fetch_buffer.ts";
import { MemoryBudget } from "../../../../codec/client/consumer/shared/memory_budget.ts";
import { scanBatches } from "../../../../codec/protocol/records/fetched_records.ts";
import { V2_HEADER_SIZE } from "../../../../codec/protocol/records/layout.ts";
import { patch, withChecksum } from "../../../protocol/records/reference_batches.ts";
import { concat } from "../../../support/bytes.ts";
import { goldenLines } from "../../../support/golden.ts";
import { fromHex, toHex } from "../../../support/hex.ts";
import { type Deployment, ONE_PARTITION, P0, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { Random } from "../../../support/random.ts";
import { splitSweep } from "../../../support/slow.ts";
import { EAGER, encodeOffsets } from "../fixtures.ts";
import { createLog, OPTIONS, type RandomLog } from "./random_logs.ts";

const ownership = { owner: P0, signal: new AbortController().signal };

function describeRecord({ offset, timestamp, key, value, headers }: LogRecord | ConsumerRecord) {
  const parts = [key, value, ...headers.map((it) => it.value)].map((it) => it && toHex(it));
  return { offset, timestamp: Number(timestamp), parts, names: headers.map((it) => it.key) };
}

/** Reads a log through a buffer, with responses and steps of random sizes. */
async function readLazily(random: Random, log: RandomLog, start: bigint, endOffset?: bigint) {
  const buffer = new FetchBuffer(start, new MemoryBudget(1).open());
  const records = [];
  while (!buffer.isEmpty || !buffer.error && buffer.fetchOffset < log.endOffset) {
    const rest = log.batches.filter((it) => it.lastOffset >= buffer.fetchOffset);
    const bytes = concat(
      ...log.batches.slice(0, log.batches.length - rest.length + 2)
        .map((it) => it.bytes),
    );
    // The batches are a small part of the response, so that `detachOld` copies them.
    const response = concat(bytes, new Uint8Array(20_000)).subarray(0, bytes.length);
    buffer.add({ ...log, records: response }, 0, () => {}, true);
    await buffer.decode({ count: random.one([1, 5, 99]), maxBytes: Infinity, endOffset }, OPTIONS);
    for (const _ of range(random.below(8))) {
      if (random.chance(30)) buffer.detachOld();
      const { position, decodedCount } = buffer;
      const record = buffer.take(ownership);
      if (!record) {
        expect(buffer.error ? 0 : decodedCount).toBe(0);
        break;
      }
      expect(position).toBeLessThanOrEqual(record.offset);
      expect(buffer.position).toBeGreaterThan(record.offset);
      records.push(describeRecord(record));
    }
  }
  return { records, position: buffer.position, error: buffer.error?.cause };
}

/** Decodes whole batches, up to the first that is malformed. Returns that one's last offset too. */
async function readEagerly(log: RandomLog, start: bigint, end: bigint) {
  const records = [];
  for (const [i, { lastOffset }] of log.batches.entries()) {
    try {
      const bytes = concat(...log.batches.slice(0, i + 1).map((it) => it.bytes));
      const { batch, isVisible } = [...scanBatches({ ...log, records: bytes }, {})].at(-1)!;
      if (!isVisible || lastOffset < start) continue;
      const all = await openBatch(batch, OPTIONS);
      const bounds = [batch.magic < 2 ? -1n : batch.baseOffset - 1n, ...all.map((it) => it.offset)];
      if (bounds.some((it, j) => it >= (bounds[j + 1] ?? lastOffset + 1n))) {
        return { records, damagedOffset: lastOffset };
      }
      records.push(
        ...all.filter((it) => it.offset >= start && it.offset < end).map(describeRecord),
      );
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      return { records, damagedOffset: lastOffset };
    }
  }
  return { records };
}

describe("A FetchBuffer with a random log", () => {
  for (const [mark, seeds] of splitSweep(range(10_000), 40)) {
    it(`returns what whole batches have, and stops in a malformed one${mark}`, async () => {
      const outcomes = new Set<string>();
      for (const seed of seeds) {
        const random = new Random(seed);
        const log = createLog(random, random.chance(70));
        const chooseOffset = () => random.one(log.batches).lastOffset - BigInt(random.below(4));
        const start = random.chance(50) ? chooseOffset() : 0n;
        const end = random.chance(30) ? chooseOffset() : undefined;
        if (start < 0n) continue;
        const { records, position, error } = await readLazily(random, log, start, end);
        const expected = await readEagerly(log, start, end ?? log.endOffset);
        const { damagedOffset } = expected;
        const label = `seed ${seed}`;
        expect(records.slice(0, expected.records.length), label).toEqual(expected.records);
        if (damagedOffset === undefined) {
          expect([records.length, position, error], label)
            .toEqual([expected.records.length, log.endOffset, undefined]);
          outcomes.add("complete");
        } else if (end === undefined || end > damagedOffset) {
          expect(error, label).toBeInstanceOf(DecodeError);
          expect(position, label).toBeLessThanOrEqual(
            damagedOffset < start ? start : damagedOffset,
          );
          const isInBatch = records.length > expected.records.length;
          if (isInBatch) expect(position, label).toBe(records.at(-1)!.offset + 1n);
          outcomes.add(isInBatch ? "stopped in a batch" : "stopped before a batch");
        }
      }
      expect(outcomes.size).toBe(3);
    });
  }
});

describe("A FetchBuffer with the legacy message sets that Kafka's classes wrote", () => {
  it("returns their values and offsets, from any of those offsets", async () => {
    const limits = { count: Infinity, maxBytes: Infinity, endOffset: undefined };
    for (const line of await goldenLines("legacy-3.9")) {
      const { hex, baseOffset, records } = JSON.parse(line);
      const all = range(records.length).map((i) => [BigInt(baseOffset + i), records[i][1]]);
      for (const start of range(all.length)) {
        const buffer = new FetchBuffer(all[start]![0], new MemoryBudget(1).open());
        buffer.add({ records: fromHex(hex) }, 0, () => {}, true);
        await buffer.decode(limits, {});
        const taken = range(buffer.decodedCount).map(() => buffer.take(ownership)!);
        expect(taken.map(({ offset, value }) => [offset, value && `${value}`]))
          .toEqual(all.slice(start));
      }
    }
  });
});

describe("A batch with a right checksum", () => {
  /** Each record of `encodeOffsets` has 7 bytes: length, attributes, timestamp, offset and so on. */
  const at = (index: number, field: number) => V2_HEADER_SIZE + 7 * index + field;
  const [LENGTH, OFFSET, KEY] = [0, 3, 4];
  const LAST_COUNT_BYTE = V2_HEADER_SIZE - 1;
  const BATCH = encodeOffsets([0, 1, 2, 3]);

  /** Makes the broker return a batch of the offsets 0 to 3, and then a valid one with 4. */
  function serve(t: Deployment, batch: Uint8Array): void {
    t.append(5);
    t.on(FetchServer, (request, next) => {
      const response = next(request);
      const [result] = response?.responses?.[0]?.partitions ?? [];
      if (result && request.topics[0]!.partitions[0]!.fetchOffset < 4n) {
        Object.assign(result, { records: concat(withChecksum(batch), encodeOffsets([4])) });
      }
      return response;
    });
  }

  const damages: [name: string, batch: Uint8Array, offset: number][] = [
    ["a key that is too long", patch(BATCH, at(2, KEY), "7e"), 2],
    ["a record of the wrong length", patch(BATCH, at(2, LENGTH), "1a"), 2],
    ["an offset that repeats", patch(BATCH, at(2, OFFSET), "02"), 2],
    ["an offset that skips the next record's", patch(BATCH, at(2, OFFSET), "06"), 2],
    ["an offset beyond its end", patch(BATCH, at(3, OFFSET), "7e"), 3],
    ["a negative offset", patch(BATCH, at(0, OFFSET), "01"), 0],
    ["more records than its count", patch(BATCH, LAST_COUNT_BYTE, "03"), 2],
    ["records, but a count of 0", patch(BATCH, LAST_COUNT_BYTE, "00"), 0],
    ["a count that exceeds its offsets", patch(BATCH, LAST_COUNT_BYTE, "05"), 0],
  ];
  for (const [name, batch, offset] of damages) {
    scenario(`and ${name} is delivered and committed up to offset ${offset}`, async (t) => {
      serve(t, batch);
      const reader = await t.connect(EAGER);
      const error = { reason: "CORRUPT_BATCH", ...P0, offset: BigInt(offset) };
      for (const _ of range(2)) await expect(reader.read()).rejects.toMatchObject(error);
      await reader.consumer.commit();
      expect([reader.offsets(), t.committed() ?? 0]).toEqual([range(offset), offset]);
      reader.consumer.seek(P0, 4n);
      reader.read();
      await t.sleep(1_000);
      expect(reader.offsets()).toEqual([...range(offset), 4]);
    }, ONE_PARTITION);
  }

  scenario("names its malformed record, also after a seek past it", async (t) => {
    serve(t, patch(BATCH, at(1, KEY), "7e"));
    const reader = await t.connect();
    await expect(reader.read()).rejects.toThrow(/at offset 1 .*records\[1\]\.key.*offsets 0 to 3/);
    reader.consumer.seek(P0, 2n);
    await expect(reader.read()).rejects.toThrow(/at offset 2 .*records\[1\]\.key/);
  }, ONE_PARTITION);

  it("is not cut short at a malformed record before the offset to stop at", async () => {
    const buffer = new FetchBuffer(0n, new MemoryBudget(1).open());
    buffer.add({ records: withChecksum(patch(BATCH, at(1, KEY), "7e")) }, 0, () => {}, true);
    await buffer.decode({ count: 1, maxBytes: Infinity, endOffset: 3n }, {});
    while (buffer.take(ownership));
    expect(buffer).toMatchObject({ position: 1n, error: { cause: { reason: "corrupt" } } });
  });

  for (const ordering of ["key", "unordered"] as const) {
    scenario(`fails after the earlier handlers, with the ordering ${ordering}`, async (t) => {
      serve(t, patch(BATCH, at(2, KEY), "7e"));
      const reader = await t.connect(EAGER);
      await expect(reader.read(() => t.sleep(1_000), 4, ordering))
        .rejects.toMatchObject({ reason: "CORRUPT_BATCH", offset: 2n });
      await reader.consumer.commit();
      expect([reader.offsets(), t.committed()]).toEqual([[0, 1], 2]);
    }, ONE_PARTITION);
  }

  scenario("names an offset that is out of order", async (t) => {
    serve(t, patch(BATCH, at(2, OFFSET), "02"));
    const reader = await t.connect();
    await expect(reader.read()).rejects.toThrow(
      /records\[2\].* the offset 1, which is out of order/,
    );
  }, ONE_PARTITION);

  scenario("gives a batch handler the records before a malformed one", async (t) => {
    serve(t, patch(BATCH, at(2, KEY), "7e"));
    const { consumer } = await t.connect();
    const batches: bigint[][] = [];
    await expect(consumer.forEachBatch((it) => void batches.push(it.map(({ offset }) => offset))))
      .rejects.toMatchObject({ reason: "CORRUPT_BATCH", offset: 2n });
    expect(batches).toEqual([[0n, 1n]]);
  }, ONE_PARTITION);
});

describe("The limits of a FetchBuffer", () => {
  it("apply to each record, and not to its batch", async () => {
    const records = [...Array(100).fill(2), 3].map((count) => (
      { timestamp: 0n, headers: Array(count).fill({ key: "a", value: null }) }
    ));
    const limits = { count: 1, maxBytes: Infinity, endOffset: undefined };
    for (const limit of [{ elements: 2 }, { budget: 240 }]) {
      const buffer = new FetchBuffer(0n, new MemoryBudget(1).open());
      buffer.add({ records: encodePlainBatch({ records }) }, 0, () => {}, true);
      await buffer.decode(limits, { limits: limit });
      while (buffer.take(ownership));
      expect(buffer).toMatchObject({
        position: 100n,
        error: { cause: { reason: expect.stringContaining("limit") } },
      });
    }
  });
});
