// Tests of the record readers with very large or randomly corrupted input.

import { describe, expect, it } from "vitest";
import { registry } from "../../../codec/protocol/catalog/registry.ts";
import { type BatchEvent, readRecords, readSegment } from "../../../codec/protocol/records/mod.ts";
import { DecodeError } from "../../../codec/protocol/wire/mod.ts";
import { concat } from "../../support/capture_writer.ts";
import { toHex } from "../../support/hex.ts";
import { Random } from "../../support/random.ts";
import { decompressors } from "./decompressors.ts";
import { logFile } from "./files.ts";
import { outcome, readSingleBatch, referenceBatches, withBlock } from "./specimens.ts";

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
      const whole = (await readBatchEvents(log)).length;
      const random = new Random(6);
      for (let i = 0; i < 400; i++) {
        const flipped = log.slice();
        const bit = random.below(8 * log.length);
        flipped[bit >> 3]! ^= 1 << (bit & 7);
        const start = performance.now();
        const batches = await readBatchEvents(flipped);
        expect(performance.now() - start, `bit ${bit}`).toBeLessThan(1_000);
        const intact = batches.filter(({ crcOk }) => crcOk).length;
        expect(intact, `bit ${bit}`).toBeGreaterThanOrEqual(whole - 1);
      }
    });
  }
});

async function readBatchEvents(log: Uint8Array): Promise<BatchEvent[]> {
  const batches: BatchEvent[] = [];
  for await (const event of readSegment(log, { registry, decompressors })) {
    if (event.kind === "batch") batches.push(event);
  }
  return batches;
}
