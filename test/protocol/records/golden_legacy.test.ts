// Message sets of magic 0 and 1 that Kafka's own classes wrote.

import { describe, expect, it } from "vitest";
import { type LogRecord, openBatch, readBatches } from "kafka-wire/records";
import { goldenLines } from "../../support/golden.ts";
import { fromHex } from "../../support/hex.ts";

interface Line {
  readonly magic: 0 | 1;
  readonly codec: string;
  readonly baseOffset: number;
  readonly timestampType: string;
  readonly records: readonly (readonly [key: string | null, value: string | null])[];
  readonly hex: string;
}

const FIRST = 1_700_000_000_000;
const APPENDED = 1_700_000_000_099n;
const lines: Line[] = (await goldenLines("legacy-3.9")).map((line) => JSON.parse(line));

it("The golden message sets cover both magics and every codec", () => {
  const kinds = new Set(lines.map(({ magic, codec }) => `${magic} ${codec}`));
  expect(lines.length).toBe(36);
  expect([...kinds].sort()).toEqual(
    ["0 gzip", "0 lz4", "0 none", "0 snappy", "1 gzip", "1 lz4", "1 none", "1 snappy"],
  );
});

describe("readBatches() and openBatch() read the golden message set", () => {
  for (const line of lines) {
    it(getName(line), async () => {
      const batches = [...readBatches(fromHex(line.hex))];
      expect(batches.length).toBe(line.codec === "none" ? line.records.length : 1);
      const records: LogRecord[] = [];
      for (const batch of batches) {
        expect(batch).toMatchObject({ magic: line.magic, codec: line.codec, crcValid: true });
        records.push(...await openBatch(batch));
      }
      expect(records.map(({ key, value }) => [toText(key), toText(value)])).toEqual(line.records);
      expect(records.map(({ offset }) => offset)).toEqual(
        line.records.map((_, i) => BigInt(line.baseOffset + i)),
      );
      expect(records.map(({ timestamp }) => timestamp)).toEqual(
        line.records.map((_, i) => getTimestamp(line, i)),
      );
    });
  }
});

function getName({ magic, codec, baseOffset, timestampType, records }: Line): string {
  return `magic ${magic}, ${codec}, ${records.length} from ${baseOffset}, ${timestampType}`;
}

function getTimestamp({ magic, timestampType }: Line, i: number): bigint {
  if (magic === 0) return -1n;
  return timestampType === "LogAppendTime" ? APPENDED : BigInt(FIRST + i);
}

function toText(bytes: Uint8Array | null): string | null {
  return bytes && new TextDecoder().decode(bytes);
}
