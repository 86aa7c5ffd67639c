import { describe, expect, it } from "vitest";
import { encodeMetadataRequest } from "kafka-wire";
import { toKafkaUuid } from "kafka-wire/messages";
import { randomUuid, toStandardUuid } from "../../codec/protocol/uuids.ts";

const STANDARD = "f81d4fae-7dec-11d0-a765-00a0c91e6bf6";

describe("UUIDs", () => {
  it("are generated with version 4 and never start with a hyphen", () => {
    const uuids = new Set(Array.from({ length: 1000 }, randomUuid));
    expect(uuids.size).toBe(1000);
    for (const uuid of uuids) {
      expect(`${uuid} ${toStandardUuid(uuid)}`).toMatch(/^\w[\w-]{21} .{14}4.{4}[89ab]/);
    }
  });

  it("are not converted from any other form", () => {
    const invalid = ["", "A".repeat(21), "B".repeat(22), `${STANDARD}\n`, new Uint8Array(15), null];
    for (const value of invalid) expect(() => toKafkaUuid(value as never)).toThrow("Invalid UUID");
  });

  it("in the standard form cause an encode error that names the converter", () => {
    const encode = (topicId: string) =>
      encodeMetadataRequest({ topics: [{ name: null, topicId }] }, 12);
    expect(() => encode(STANDARD)).toThrow(/topics\[0\]\.topicId: .*toKafkaUuid/);
    expect(encode(toKafkaUuid(STANDARD)).subarray(1, 3)).toEqual(Uint8Array.of(0xf8, 0x1d));
  });
});
