// The values on both sides of each point at which a record batch becomes invalid.

import { describe, expect, it } from "vitest";
import { EncodeError } from "kafka-wire";
import { encodeBatch, readRecords } from "kafka-wire/records";
import { decodeRecords } from "../../../codec/protocol/records/read_records.ts";
import { errorMessage } from "../../support/codec_errors.ts";
import { readSingleBatch, referenceBatches, withBlock } from "./reference_batches.ts";

const RECORD = { timestamp: 0n, value: null };

describe("encodeBatch()", () => {
  it("keeps an offset after a gap of one, and up to 2³¹ − 1 above the base", async () => {
    const encode = (offset: bigint) => encodeBatch({ records: [RECORD, { ...RECORD, offset }] });
    for (const offset of [1n, 2n, 2n ** 31n - 1n]) {
      const records = readRecords(readSingleBatch(await encode(offset)));
      expect(records.map((record) => record.offset)).toEqual([0n, offset]);
    }
    await expect(encode(2n ** 31n)).rejects.toThrow(EncodeError);
  });
  it("names the record whose timestamp is just outside int64", async () => {
    for (const timestamp of [-(2n ** 63n) - 1n, 2n ** 63n]) {
      await expect(encodeBatch({ records: [RECORD, { ...RECORD, timestamp }] }))
        .rejects.toThrow("records[1].timestamp: expected int64");
    }
  });
  it("writes the header keys on both sides of the end of ASCII", async () => {
    const headers = ["\x7f", "\x80"].map((key) => ({ key, value: null }));
    const bytes = await encodeBatch({ records: [{ ...RECORD, headers }] });
    expect(readRecords(readSingleBatch(bytes))[0]!.headers).toEqual(headers);
  });
});

describe("the error for a batch that is one byte short", () => {
  const toBatch = (block: string) =>
    readSingleBatch(withBlock(referenceBatches.twoRecords, 1, block));

  it("names the count of the headers", () => {
    expect(errorMessage(() => readRecords(toBatch("0e0000000101" + "02" + "00"))))
      .toContain("expected at most 0 elements in the remaining 1 byte, found 1");
  });
  it("names a header's value if its key is complete", () => {
    expect(errorMessage(() => readRecords(toBatch("100000000101" + "02" + "0261"))))
      .toContain("headers[0].value");
  });
  it("names the length of a record that is skipped", () => {
    const batch = toBatch("0e000000010100");
    const range = { first: batch.lastOffset, last: batch.lastOffset };
    expect(errorMessage(() => decodeRecords(batch, batch.bytes, {}, Uint8Array, range)))
      .toContain("found 7");
  });
});
