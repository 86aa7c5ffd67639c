// Fixed vectors for metadata log records, which start with three varints.

import { describe, expect, it } from "vitest";
import { decodeNoOpRecord } from "../../../codec/protocol/messages/no-op-record.ts";
import { registry } from "../../../codec/protocol/catalog/registry.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { BROKER_RECORD, DIR } from "./sample_messages.ts";
import { LOG } from "./sample_vectors.ts";
import { catchDecodeError } from "../../support/codec_errors.ts";

const FRAME = 3; // one byte each: frame version, key, version

describe("metadata log records", () => {
  const level = { name: "metadata.version", featureLevel: 20 };
  const rows = [
    ["L1", "RegisterBrokerRecord", 3, { ...BROKER_RECORD, logDirs: [DIR] }],
    ["L2", "RegisterBrokerRecord", 3, { ...BROKER_RECORD, logDirs: [DIR], pod: "canary-broker" }],
    ["L3", "NoOpRecord", 0, {}],
    ["L4", "FeatureLevelRecord", 0, level],
  ] as const;
  for (const [id, name, version, record] of rows) {
    it(`encode and decode ${name} v${version} (vector ${id})`, () => {
      const value = fromHex(LOG[id]);
      const body = value.subarray(FRAME);
      const codec = registry.record(value[1]!)!;
      expect([value[0], codec.name, value[2]]).toEqual([1, name, version]);
      expect(codec.decode(body, version)).toEqual(record);
      expect(toHex(codec.encode(record, version))).toBe(toHex(body));
    });
  }

  it("are rejected if they have a trailing byte", () => {
    const body = fromHex(`${LOG.L3} 00`).subarray(FRAME);
    expect(catchDecodeError(() => decodeNoOpRecord(body, 0))).toMatchObject({
      reason: "trailing-bytes",
      path: [],
      offset: 1,
      expected: "end of message",
      found: "1 byte",
    });
  });

  it("are rejected if their type or version is unknown", () => {
    expect(registry.record(16383)).toBeUndefined();
    const codec = registry.record(8)!;
    expect(catchDecodeError(() => codec.decode(new Uint8Array(0), 268435455))).toMatchObject({
      reason: "unsupported-version",
      expected: `version ${codec.minVersion} to ${codec.maxVersion}`,
      found: "version 268435455",
    });
  });
});
