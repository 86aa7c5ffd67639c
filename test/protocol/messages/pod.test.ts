// The `pod` tagged field of KIP-1095. The golden vectors in pod.jsonl.gz cover its round trips.

import { describe, expect, it } from "vitest";
import { formatJson } from "kafka-wire/json";
import {
  decodeBrokerRegistrationRequest,
  encodeBrokerRegistrationRequest,
} from "kafka-wire/messages/broker-registration";
import { describeClusterResponseShape } from "kafka-wire/messages/describe-cluster";
import { decodeMetadataResponse, encodeMetadataResponse } from "kafka-wire/messages/metadata";
import {
  decodeRegisterBrokerRecord,
  encodeRegisterBrokerRecord,
} from "kafka-wire/messages/register-broker-record";
import { fromHex, toHex } from "../../support/hex.ts";
import { getCodec } from "../../support/vectors.ts";
import {
  BROKER_RECORD,
  clusterResponse,
  DIR,
  metadataResponse,
  REGISTRATION,
} from "./sample_messages.ts";
import { POD, VECTORS } from "./sample_vectors.ts";
import { catchEncodeError } from "../../support/codec_errors.ts";

const CANARY = "canary-broker";
const CANARY_HEX = "0e 63616e6172792d62726f6b6572"; // a compact string of 13 bytes
const UNKNOWN = fromHex(CANARY_HEX);

describe("a pod in RegisterBrokerRecord", () => {
  const named = { ...BROKER_RECORD, pod: CANARY };
  const rows = [
    ["X4", 0, named],
    ["X5", 1, named],
    ["X6", 2, named],
    ["X6", 3, named],
    ["X6", 4, named],
    ["X7", 3, { ...named, logDirs: [DIR] }],
    ["X8", 4, { ...named, logDirs: [DIR], cordonedLogDirs: [] }],
  ] as const;
  for (const [id, version, record] of rows) {
    it(`round-trips in v${version} with ${record.logDirs.length} log directories`, () => {
      expect(toHex(encodeRegisterBrokerRecord(record, version))).toBe(POD[id]);
      expect(decodeRegisterBrokerRecord(fromHex(POD[id]), version)).toEqual(record);
    });
  }

  it("is tag 2, after LogDirs and CordonedLogDirs", () => {
    const dirs = "00 11 02 101112131415161718191a1b1c1d1e1f";
    const section = fromHex(`03 ${dirs} 01 01 01 02 0e ${CANARY_HEX}`);
    expect(POD.X8.endsWith(toHex(section))).toBe(true);
  });
});

describe("a pod in MetadataResponse", () => {
  it("is dropped before v11 because it is ignorable", () => {
    for (const version of [0, 1, 2, 3, 5, 7, 8, 9, 10] as const) {
      expect(toHex(encodeMetadataResponse(metadataResponse(CANARY), version))).toBe(
        VECTORS[`P${version}`],
      );
    }
  });
});

// The golden vectors with pods cannot be made for a new version, because no release has the field.
describe("a pod in the newest version", () => {
  const rows = [
    ["BrokerRegistrationRequest", "00", { ...REGISTRATION, pod: CANARY }],
    ["RegisterBrokerRecord", "02", { ...BROKER_RECORD, pod: CANARY }],
    ["DescribeClusterResponse", "00", clusterResponse(false, CANARY)],
    ["MetadataResponse", "00", metadataResponse(CANARY)],
  ] as const;
  for (const [name, tag, sample] of rows) {
    it(`of ${name} has the same tag and bytes as before`, () => {
      const { encode, decode, maxVersion } = getCodec(name);
      const bytes = encode(sample, maxVersion);
      expect(toHex(bytes)).toContain(toHex(fromHex(`01 ${tag} 0e ${CANARY_HEX}`)));
      expect(decode(bytes, maxVersion)).toMatchObject(sample);
    });
  }
});

describe("pod values", () => {
  const encodeTaggedSection = (pod: string | null) =>
    toHex(encodeBrokerRegistrationRequest({ ...REGISTRATION, pod }, 4)).slice(
      VECTORS.BR4.length - 2,
    );
  const podIn = (section: string) =>
    decodeBrokerRegistrationRequest(fromHex(VECTORS.BR4.slice(0, -2) + section), 4).pod;

  it("omit the tag for null, and decode a missing tag as null", () => {
    expect(encodeTaggedSection(null)).toBe("00");
    expect(podIn("00")).toBe(null);
  });

  it("decode an explicit null, and keep its bytes, which could be another field", () => {
    const request = decodeBrokerRegistrationRequest(
      fromHex(`${VECTORS.BR4.slice(0, -2)} 01 00 01 00`),
      4,
    );
    expect(request.pod).toBe(null);
    expect(toHex(encodeBrokerRegistrationRequest(request, 4)))
      .toBe(`${VECTORS.BR4.slice(0, -2)}01000100`);
  });

  it("distinguish an empty string from null", () => {
    expect(encodeTaggedSection("")).toBe("01000101");
    expect(podIn("01000101")).toBe("");
  });

  const heads = [
    [126, "01 00 7f 7f"],
    [127, "01 00 8101 8001"], // Both the length and the size grow to two bytes here.
    [128, "01 00 8201 8101"],
    [32767, "01 00 828002 808002"],
  ] as const;
  for (const [length, head] of heads) {
    it(`round-trip at ${length} bytes`, () => {
      const section = toHex(fromHex(`${head} ${"61".repeat(length)}`));
      expect(encodeTaggedSection("a".repeat(length))).toBe(section);
      expect(podIn(section)).toBe("a".repeat(length));
    });
  }

  it("are neither encoded nor decoded at 32768 UTF-8 bytes", () => {
    for (const pod of ["a".repeat(32768), "é".repeat(16384)]) {
      expect(catchEncodeError(() => encodeTaggedSection(pod)).path).toEqual(["pod"]);
    }
    const section = toHex(fromHex(`01 00 838002 818002 ${"61".repeat(32768)}`));
    expect(podIn(section)).toBe(null);
  });

  it("appear in JSON unless they are null", () => {
    const toJson = (pod: string | null) =>
      formatJson(describeClusterResponseShape, clusterResponse(true, pod), 2);
    expect(toJson(CANARY)).toContain('"isFenced":true,"pod":"canary-broker"}');
    expect(toJson("")).toContain('"isFenced":true,"pod":""}');
    expect(toJson(null)).toContain('"isFenced":true}');
  });
});

describe("a codec with the pod field", () => {
  /** Returns a Metadata response with broker tag 0, in a flexible version that predates `pod`. */
  const tagged = (version: 9 | 10) => {
    const brokerEnd = "0268 00002384 00";
    const before = toHex(fromHex(`${brokerEnd} 00`));
    const after = toHex(fromHex(`${brokerEnd} 01 00 0e ${CANARY_HEX}`));
    return VECTORS[`P${version}`].replace(before, after);
  };

  it("treats broker tag 0 as unknown in Metadata v9 and v10", () => {
    for (const version of [9, 10] as const) {
      const response = decodeMetadataResponse(fromHex(tagged(version)), version);
      expect(tagged(version).length).toBe(VECTORS[`P${version}`].length + 2 * 16);
      expect(response.brokers[0]!.pod).toBe(null);
      expect(response.brokers[0]!.unknownTaggedFields).toEqual([{ tag: 0, data: UNKNOWN }]);
      expect(toHex(encodeMetadataResponse(response, version))).toBe(tagged(version));
    }
  });

  it("rejects that unknown tag when encoding v11 and later, where tag 0 is the pod", () => {
    const response = decodeMetadataResponse(fromHex(tagged(10)), 10);
    for (const version of [11, 12, 13]) {
      const { path } = catchEncodeError(() => encodeMetadataResponse(response, version));
      expect(path).toEqual(["brokers", 0, "unknownTaggedFields"]);
    }
  });

  it("rejects that unknown tag when encoding v8, which is not flexible", () => {
    const response = decodeMetadataResponse(fromHex(tagged(10)), 10);
    const { path } = catchEncodeError(() => encodeMetadataResponse(response, 8));
    expect(path).toEqual(["brokers", 0, "unknownTaggedFields"]);
  });
});

describe("other uses of BrokerRegistration tags", () => {
  it("preserve a fork's pod with tag 10000 as an unknown field", () => {
    const bytes = fromHex(`${VECTORS.BR4.slice(0, -2)} 01 904e 0e ${CANARY_HEX}`);
    const request = decodeBrokerRegistrationRequest(bytes, 4);
    expect(request).toEqual({
      ...REGISTRATION,
      unknownTaggedFields: [{ tag: 10000, data: UNKNOWN }],
    });
    expect(encodeBrokerRegistrationRequest(request, 4)).toEqual(bytes);
  });

  it("do not mistake CordonedLogDirs, briefly tag 0 in Kafka's trunk, for a pod", () => {
    const dirs = "02 20202020202020202020202020202020"; // Reads as a one-character string with 15 bytes left over.
    const bytes = fromHex(`${VECTORS.BR4.slice(0, -2)} 01 00 11 ${dirs}`);
    expect(decodeBrokerRegistrationRequest(bytes, 4)).toEqual({
      ...REGISTRATION,
      unknownTaggedFields: [{ tag: 0, data: fromHex(dirs) }],
    });
  });
});
