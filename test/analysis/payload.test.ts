import { describe, expect, it } from "vitest";
import { EventFormatter, formatEventAsJson } from "kafka-wire/analysis";
import { recognizePayload } from "../../codec/analysis/payload.ts";
import { utf8 } from "../support/bytes.ts";
import { record } from "./events.ts";

const withSchema = (id: number, contents: Iterable<number>) =>
  Uint8Array.of(0, 0, id >> 16, id >> 8 & 255, id & 255, ...contents);

describe("recognizePayload", () => {
  const cases: readonly [string, Uint8Array, format: string, schemaId?: number][] = [
    ["text with line breaks", utf8("grüße\r\n\tdu"), "text"],
    ["no bytes", utf8(""), "text"],
    ["a number in decimal", utf8("42"), "text"],
    ["a JSON object", utf8(' {"a": [1]}\n'), "json"],
    ["truncated JSON", utf8('{"a": [1'), "text"],
    ["invalid UTF-8", Uint8Array.of(0x61, 0xff), "bytes"],
    ["control characters", utf8("a\u001b[2J"), "bytes"],
    ["an int32", Uint8Array.of(0, 0, 0, 42), "bytes"],
    ["an int64 timestamp", Uint8Array.of(0, 0, 1, 0x8b, 0xcf, 0xe5, 0x68, 0), "bytes"],
    ["zeros", new Uint8Array(16), "bytes"],
    ["Avro with a schema ID", withSchema(100_001, utf8(" sixteen letters.")), "bytes", 100_001],
    ["JSON with a schema ID", withSchema(7, utf8('{"a":1}')), "json", 7],
  ];
  for (const [description, bytes, format, schemaId] of cases) {
    it(`recognises ${description} as ${format}`, () => {
      const payload = recognizePayload(bytes);
      expect([payload.format, payload.schemaId]).toEqual([format, schemaId]);
      expect(payload.bytes).toEqual(bytes.subarray(schemaId === undefined ? 0 : 5));
    });
  }
});

describe("A record that is not masked", () => {
  const event = record({
    key: withSchema(7, [2, 0xff]),
    value: utf8('{\n  "id": "\u202e"\n}'),
    headers: [{ key: "a", value: utf8("null") }, { key: "b", value: Uint8Array.of(1) }],
  });

  it("is printed in its format", () => {
    expect(new EventFormatter().format(event)).toEqual([
      `   2    #0  key=(schema 7) 0x02ff value={ "id": "\\u202e" } headers: a="null" b=0x01`,
    ]);
    const [line] = new EventFormatter().format(record({ value: utf8("x".repeat(5_000)) }));
    expect(line).toMatch(/ value="x{200}"… \(5,000 bytes\)$/);
  });

  it("has its recognised contents next to its bytes in JSON", () => {
    const { key, decodedKey, decodedValue, headers } = JSON.parse(formatEventAsJson(event));
    expect([key, decodedKey]).toEqual(["AAAAAAcC/w==", { format: "bytes", schemaId: 7 }]);
    expect(decodedValue).toEqual({ format: "json", text: '{\n  "id": "\u202e"\n}' });
    expect(headers).toEqual([
      { key: "a", value: "bnVsbA==", decodedValue: { format: "text", text: "null" } },
      { key: "b", value: "AQ==" },
    ]);
  });
});
