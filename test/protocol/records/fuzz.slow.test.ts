// Tests of records with very large, random or randomly corrupted input.

import { describe, expect, it } from "vitest";
import { DecodeError } from "kafka-wire";
import { FenceBrokerRecordCodec, registry } from "kafka-wire/messages";
import {
  type BatchInit,
  encodeBatch,
  encodeMetadataRecord,
  encodePlainBatch,
  openBatch,
  readBatches,
  readRecords,
  type RecordInit,
} from "kafka-wire/records";
import { concat } from "../../support/bytes.ts";
import { readRegistrations } from "../../support/registrations.ts";
import { toHex } from "../../support/hex.ts";
import { Random } from "../../support/random.ts";
import { decompressors } from "./decompressors.ts";
import { logFile } from "./files.ts";
import { batchesIn, readEvents } from "./segment_events.ts";
import { outcome, readSingleBatch, referenceBatches, withBlock } from "./reference_batches.ts";

const { twoRecords } = referenceBatches;

it("readRecords() allows 1,000,000 elements by default", () => {
  const full = readSingleBatch(
    withBlock(twoRecords, 1_000_000, "0c000000010100".repeat(1_000_000)),
  );
  expect(readRecords(full).length).toBe(1_000_000);
  const over = readSingleBatch(
    withBlock(twoRecords, 1_000_001, "0c000000010100".repeat(1_000_001)),
  );
  expect(outcome(() => readRecords(over))).toMatchObject({ reason: "limit" });
  expect(readRecords(over, { limits: { elements: 2_000_000 } }).length).toBe(1_000_001);
});

it("readRecords() succeeds or throws a DecodeError for any changed byte under a valid checksum", () => {
  const random = new Random(50);
  const untyped: string[] = [];
  let rejected = 0;
  for (let i = 0; i < 20_000; i++) {
    const block = readSingleBatch(twoRecords).block.slice();
    block[random.below(block.length)] = random.uint32();
    const result = outcome(() =>
      readRecords({
        ...readSingleBatch(twoRecords),
        bytes: concat(new Uint8Array(61), block),
        block,
      })
    );
    if (result instanceof DecodeError && ["corrupt", "invalid-utf8"].includes(result.reason)) {
      rejected++;
    } else if (!Array.isArray(result)) untyped.push(`${toHex(block)}: ${result}`);
  }
  expect(untyped).toEqual([]);
  expect(rejected).toBeGreaterThan(100);
});

describe("readSegment() with a recorded log", () => {
  const names = [
    "payments-0",
    "payments-1",
    "orders-gzip-0",
    "orders-snappy-0",
    "orders-lz4-0",
    "orders-zstd-0",
  ];
  for (const name of names) {
    it(`does not throw, hang or lose other batches for a flipped bit in ${name}`, async () => {
      const log = await logFile(`${name}/00000000000000000000.log`);
      const whole = (batchesIn(await readEvents(log))).length;
      const random = new Random(6);
      for (let i = 0; i < 400; i++) {
        const flipped = log.slice();
        const bit = random.below(8 * log.length);
        flipped[bit >> 3]! ^= 1 << (bit & 7);
        const batches = batchesIn(await readEvents(flipped, { registry, decompressors }));
        const intact = batches.filter(({ crcValid }) => crcValid).length;
        expect(intact, `bit ${bit}`).toBeGreaterThanOrEqual(whole - 1);
      }
    });
  }
});

it("encodeBatch() round-trips random batches", async () => {
  const random = new Random(2_026);
  const wrong: string[] = [];
  for (let i = 0; i < 300; i++) {
    const init = randomInit(random);
    const bytes = await encodeBatch(init);
    const batches = [...readBatches(bytes)];
    const read = await Promise.all(batches.map((b) => openBatch(b)));
    const records = read.flat();
    const again = await encodeBatch({ ...init, ...batches[0], records });
    const expected = init.records.map(({ timestamp, key, value, headers }) => [
      timestamp,
      key,
      value,
      headers,
    ]);
    const found = records.map((
      { timestamp, key, value, headers },
    ) => [timestamp, key, value, headers]);
    if (toHex(again) !== toHex(bytes)) wrong.push(`${i}: other bytes`);
    expect(found).toEqual(expected);
  }
  expect(wrong).toEqual([]);
});

function randomInit(random: Random): BatchInit {
  const codec = random.one(["none", "gzip", "snappy", "lz4"] as const);
  const span = () =>
    random.chance(20) ? null : random.bytes(random.below(random.one([3, 70, 300])));
  const header = () => ({ key: random.one(["", "a", "trace", "ü"]), value: span() });
  const n = random.below(20);
  const records = Array.from({ length: n }, (): RecordInit => ({
    timestamp: BigInt(random.uint32()) * 1_000n,
    key: span(),
    value: span(),
    headers: Array.from({ length: random.below(4) }, header),
  }));
  const baseOffset = BigInt(random.uint32());
  return {
    codec,
    baseOffset,
    records,
    partitionLeaderEpoch: random.below(100),
    isTransactional: random.chance(50),
    producerId: random.int64(),
    producerEpoch: random.below(32_768),
    baseSequence: random.below(2_147_483_647),
  };
}

it("replayRegistrations() lists the records for 40,000 epochs of one broker", async () => {
  const fences = Array.from({ length: 40_000 }, (_, i) => ({
    timestamp: 0n,
    value: encodeMetadataRecord(FenceBrokerRecordCodec, { id: 1, epoch: BigInt(i) }, 0),
  }));
  const log = encodePlainBatch({ records: fences });
  const [broker] = await readRegistrations(log);
  expect([broker!.registrations.length, broker!.ignored.length]).toEqual([1, 39_999]);
});
