import { describe, expect, it } from "vitest";
import type { DecodeReason } from "kafka-wire";
import { formatPath } from "kafka-wire/inspect";
import {
  decodeMetadataRequest,
  decodeMetadataResponse,
  encodeMetadataResponse,
  Metadata,
} from "kafka-wire/messages/metadata";
import {
  decodeRegisterBrokerRecord,
  encodeRegisterBrokerRecord,
} from "kafka-wire/messages/register-broker-record";
import { fromHex } from "../../support/hex.ts";
import { catchDecodeError, catchEncodeError } from "../../support/codec_errors.ts";

/** A large response: 50 topics of 12 partitions each. */
function large(): Uint8Array {
  const partitions = Array.from({ length: 12 }, (_, partitionIndex) => ({
    errorCode: 0,
    partitionIndex,
    leaderId: 1,
    replicaNodes: [1, 2, 3],
    isrNodes: [1, 2, 3],
  }));
  const topics = Array.from({ length: 50 }, (_, i) => ({
    errorCode: 0,
    name: `topic-${i + 10}`,
    partitions,
  }));
  return encodeMetadataResponse({ brokers: [], topics }, 12);
}

interface InvalidCase {
  readonly reason: DecodeReason;
  readonly path: readonly (string | number)[];
  readonly run: () => unknown;
  readonly expectedMessage: string;
}

const metadata = (hex: string, version: number) => () =>
  decodeMetadataResponse(fromHex(hex), version);
const register = (hex: string) => () => decodeRegisterBrokerRecord(fromHex(hex), 0);

// Broker 1, incarnation 0, epoch 2, no endpoints, no features, no rack, fenced.
const BROKER = "00000001 00000000000000000000000000000000 0000000000000002 01 01 00 01";

const INVALID: readonly InvalidCase[] = [
  {
    reason: "truncated",
    path: ["brokers", 1, "port"],
    run: metadata("00000002 00000001 0001 61 00002384 00000002 0001 62 0000", 0),
    expectedMessage: "Cannot decode MetadataResponse.brokers[1].port at byte 22: " +
      "expected int32 (4 bytes), found 2 bytes",
  },
  {
    reason: "length-out-of-range",
    path: ["topics"],
    run: metadata("00000000 7fffffff 0000000000000000", 0),
    expectedMessage: "Cannot decode MetadataResponse.topics at byte 4: " +
      "expected at most 1 element in the remaining 8 bytes, found 2147483647",
  },
  {
    reason: "length-out-of-range",
    path: ["brokers", 0, "host"],
    run: metadata("00000001 00000001 7fff 616263 00000000", 0),
    expectedMessage: "Cannot decode MetadataResponse.brokers[0].host at byte 8: " +
      "expected at most the remaining 7 bytes, found 32767",
  },
  {
    reason: "length-out-of-range",
    path: ["brokers", 0, "host"],
    run: metadata("00000001 00000001 fffe 0000000000000000", 0),
    expectedMessage: "Cannot decode MetadataResponse.brokers[0].host at byte 8: " +
      "expected at least -1, found -2",
  },
  {
    reason: "varint-range",
    path: ["brokers"],
    run: metadata("00000000 ffffffff1f", 9),
    expectedMessage: "Cannot decode MetadataResponse.brokers at byte 4: " +
      "the varint has more than 32 bits",
  },
  {
    reason: "null-not-allowed",
    path: ["brokers", 0, "host"],
    run: metadata("00000001 00000001 ffff 0000000000000000", 0),
    expectedMessage:
      "Cannot decode MetadataResponse.brokers[0].host at byte 8: expected string, found null",
  },
  {
    reason: "null-not-allowed",
    path: ["topics"],
    run: () => decodeMetadataRequest(fromHex("ffffffff"), 0),
    expectedMessage: "Cannot decode MetadataRequest.topics at byte 0: expected array, found null",
  },
  {
    reason: "invalid-utf8",
    path: ["topics", 0, "name"],
    run: metadata("00000000 00000001 0000 0002 fffe 00000000", 0),
    expectedMessage: "Cannot decode MetadataResponse.topics[0].name at byte 12: " +
      "the string is not valid UTF-8",
  },
  {
    reason: "tag-size",
    path: ["cordonedLogDirs"],
    // Version 4 also has a flag after the broker ID, and one at the end.
    run: () =>
      decodeRegisterBrokerRecord(fromHex(`${BROKER.replace(" ", " 00 ")} 00 01 01 03 01 6162`), 4),
    expectedMessage:
      "Cannot decode RegisterBrokerRecord.cordonedLogDirs at byte 36: the tagged field declares 3 bytes, but its value takes 1 byte",
  },
  {
    reason: "tag-duplicate",
    path: ["taggedFields"],
    run: register(`${BROKER} 02 02 02 0261 02 02 0261`),
    expectedMessage: "Cannot decode RegisterBrokerRecord.taggedFields at byte 37: " +
      "tag 2 appears twice",
  },
  {
    reason: "trailing-bytes",
    path: [],
    run: register(`${BROKER} 00 ffffffffffffffffffffffff`),
    expectedMessage:
      "Cannot decode RegisterBrokerRecord at byte 33: expected end of message, found 12 bytes",
  },
  {
    reason: "unsupported-version",
    path: [],
    run: metadata("", Metadata.maxVersion + 1),
    expectedMessage:
      `Cannot decode MetadataResponse at byte 0: expected version 0 to ${Metadata.maxVersion}, found version ${
        Metadata.maxVersion + 1
      }`,
  },
];

describe("DecodeError", () => {
  for (const { reason, path, run, expectedMessage } of INVALID) {
    it(`has reason ${reason} for ${expectedMessage.slice(14)}`, () => {
      const error = catchDecodeError(run);
      expect(error.message).toBe(expectedMessage);
      expect([error.reason, error.path]).toEqual([reason, path]);
      expect(error.message.split(/ at byte |: /).slice(1)).toEqual([
        `${error.offset}`,
        error.problem,
      ]);
    });
  }
  it("has only primitive and path properties, so it does not retain the input", () => {
    const own = Object.entries(catchDecodeError(metadata("00", 0)));
    const keys = ["reason", "path", "offset", "expected", "found"];
    expect(own.map(([key]) => key)).toEqual(expect.arrayContaining(keys));
    const kinds = own.map(([, value]) => Array.isArray(value) ? "path" : typeof value);
    expect(kinds.every((kind) => ["path", "string", "number"].includes(kind))).toBe(true);
  });
  it("does not affect later decode calls", () => {
    const body = large();
    const before = decodeMetadataResponse(body, 12);
    for (let n = 0; n < 50; n++) {
      catchDecodeError(() => decodeMetadataResponse(body.subarray(0, n * 7), 12));
    }
    expect(decodeMetadataResponse(body, 12)).toEqual(before);
  });
});

describe("EncodeError", () => {
  it("reports the path, the expected type and the kind of value found", () => {
    const broker = { nodeId: 1, host: "a", port: 1 };
    const error = catchEncodeError(() =>
      encodeMetadataResponse({ brokers: [broker, { ...broker, port: 2 ** 31 }], topics: [] }, 0)
    );
    expect(error.message).toBe(
      "Cannot encode MetadataResponse.brokers[1].port: expected int32, found integer out of range",
    );
    expect(error).toMatchObject({
      name: "EncodeError",
      path: ["brokers", 1, "port"],
      expected: "int32",
      found: "integer out of range",
    });
    expect("cause" in error).toBe(false);
  });
  it("reports an unsupported version", () => {
    const error = catchEncodeError(() =>
      encodeMetadataResponse({ brokers: [], topics: [] }, Metadata.maxVersion + 1)
    );
    expect(error.message).toBe(
      `Cannot encode MetadataResponse: expected version 0 to ${Metadata.maxVersion}, found version ${
        Metadata.maxVersion + 1
      }`,
    );
  });
  it("reports a non-default value in a field that the version lacks", () => {
    const message = {
      brokerId: 1,
      incarnationId: "AAAAAAAAAAAAAAAAAAAAAA",
      brokerEpoch: 2n,
      endPoints: [],
      features: [],
      rack: null,
      isMigratingZkBroker: true,
    };
    expect(catchEncodeError(() => encodeRegisterBrokerRecord(message, 0)).message).toBe(
      "Cannot encode RegisterBrokerRecord.isMigratingZkBroker: " +
        "the field exists only in versions 2+ and must have its default value in this one",
    );
  });
});

describe("formatPath()", () => {
  it("joins names with dots and puts indexes in brackets", () => {
    expect(formatPath([])).toBe("");
    expect(formatPath(["a"])).toBe("a");
    expect(formatPath(["a", 0, "b", 12, 3, "c"])).toBe("a[0].b[12][3].c");
  });
});
