// The `pod` tagged field of KIP-1095, including its compatibility with codecs that lack it.

import { describe, expect, it } from "vitest";
import {
  decodeBrokerRegistrationRequest,
  encodeBrokerRegistrationRequest,
} from "../../../codec/protocol/messages/broker-registration.ts";
import {
  decodeDescribeClusterResponse,
  encodeDescribeClusterResponse,
} from "../../../codec/protocol/messages/describe-cluster.ts";
import {
  decodeMetadataResponse,
  encodeMetadataResponse,
} from "../../../codec/protocol/messages/metadata.ts";
import {
  decodeRegisterBrokerRecord,
  encodeRegisterBrokerRecord,
} from "../../../codec/protocol/messages/register-broker-record.ts";
import { formatJson } from "../../../codec/protocol/json/mod.ts";
import { describeClusterResponseShape } from "../../../codec/protocol/messages/describe-cluster.ts";
import * as oldCluster from "../../support/synthetic/describe_cluster_without_overlay.ts";
import * as oldRecord from "../../support/synthetic/register_broker_record_without_overlay.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import {
  BROKER_RECORD,
  clusterResponse,
  DIR,
  metadataResponse,
  metadataResponseAt,
  REGISTRATION,
  registrationAt,
} from "./sample_messages.ts";
import { POD, VECTORS } from "./sample_vectors.ts";
import { catchDecodeError, catchEncodeError } from "../../support/codec_errors.ts";

const CANARY = "canary-broker";
const CANARY_HEX = "0e 63616e6172792d62726f6b6572"; // a compact string of 13 bytes
const UNKNOWN = fromHex(CANARY_HEX);

describe("a pod in BrokerRegistrationRequest", () => {
  const rows = [["X1", 0, CANARY], ["X2", 4, CANARY], ["X3", 4, ""]] as const;
  for (const [id, version, pod] of rows) {
    it(`round-trips as "${pod}" in v${version}`, () => {
      expect(toHex(encodeBrokerRegistrationRequest({ ...REGISTRATION, pod }, version))).toBe(
        POD[id],
      );
      const request = decodeBrokerRegistrationRequest(fromHex(POD[id]), version);
      expect(request).toEqual({ ...registrationAt(version), pod });
    });
  }
});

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

describe("a pod in DescribeClusterResponse", () => {
  for (const [id, version] of [["X9", 0], ["X10", 1], ["X11", 2]] as const) {
    it(`round-trips in v${version}`, () => {
      const response = clusterResponse(false, CANARY);
      expect(toHex(encodeDescribeClusterResponse(response, version))).toBe(POD[id]);
      expect(decodeDescribeClusterResponse(fromHex(POD[id]), version)).toEqual(response);
    });
  }

  it("is encoded at the end of its own broker", () => {
    const [broker] = clusterResponse(false, "a").brokers;
    const brokers = [broker!, { ...broker!, pod: null }, { ...broker!, pod: "b" }];
    const hex = toHex(encodeDescribeClusterResponse({ ...clusterResponse(false), brokers }, 2));
    const one = "00000001 0268 00002384 037231 00";
    const array = `04 ${one} 01 00 02 0261 ${one} 00 ${one} 01 00 02 0262`;
    expect(hex).toContain(toHex(fromHex(array)));
  });
});

describe("a pod in MetadataResponse", () => {
  for (const [id, version] of [["X12", 11], ["X12", 12], ["X13", 13]] as const) {
    it(`round-trips in v${version}`, () => {
      expect(toHex(encodeMetadataResponse(metadataResponse(CANARY), version))).toBe(POD[id]);
      const response = decodeMetadataResponse(fromHex(POD[id]), version);
      expect(response).toEqual(metadataResponseAt(version, CANARY));
    });
  }

  it("is dropped before v11 because it is ignorable", () => {
    for (const version of [0, 1, 2, 3, 5, 7, 8, 9, 10] as const) {
      expect(toHex(encodeMetadataResponse(metadataResponse(CANARY), version))).toBe(
        VECTORS[`P${version}`],
      );
    }
  });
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

  it("decode an explicit null, and omit it when re-encoding", () => {
    const request = decodeBrokerRegistrationRequest(
      fromHex(`${VECTORS.BR4.slice(0, -2)} 01 00 01 00`),
      4,
    );
    expect(request.pod).toBe(null);
    expect(toHex(encodeBrokerRegistrationRequest(request, 4))).toBe(VECTORS.BR4);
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

  it("are rejected at 32768 UTF-8 bytes by both encoder and decoder", () => {
    for (const pod of ["a".repeat(32768), "é".repeat(16384)]) {
      expect(catchEncodeError(() => encodeTaggedSection(pod)).path).toEqual(["pod"]);
    }
    const section = toHex(fromHex(`01 00 838002 818002 ${"61".repeat(32768)}`));
    expect(catchDecodeError(() => podIn(section))).toMatchObject({
      reason: "length-out-of-range",
      path: ["pod"],
      expected: "at most 32767 bytes",
      found: "32768",
    });
  });

  it("appear in JSON unless they are null", () => {
    const toJson = (pod: string | null) =>
      formatJson(describeClusterResponseShape, clusterResponse(true, pod), 2);
    expect(toJson(CANARY)).toContain('"isFenced":true,"pod":"canary-broker"}');
    expect(toJson("")).toContain('"isFenced":true,"pod":""}');
    expect(toJson(null)).toContain('"isFenced":true}');
  });
});

describe("a codec without the pod field", () => {
  it("preserves the pod of a DescribeCluster broker as an unknown tagged field", () => {
    for (const [id, version] of [["X9", 0], ["X10", 1], ["X11", 2]] as const) {
      const response = oldCluster.decodeDescribeClusterResponse(fromHex(POD[id]), version);
      const { pod: _, ...broker } = clusterResponse(false).brokers[0]!;
      expect(response).toEqual({
        ...clusterResponse(false),
        brokers: [{ ...broker, unknownTaggedFields: [{ tag: 0, data: UNKNOWN }] }],
      });
      expect(toHex(oldCluster.encodeDescribeClusterResponse(response, version))).toBe(POD[id]);
    }
  });

  it("preserves the pod of a RegisterBrokerRecord next to its known tags", () => {
    const rows = [["X4", 0], ["X5", 1], ["X6", 2], ["X6", 3], ["X7", 3], ["X8", 4]] as const;
    for (const [id, version] of rows) {
      const record = oldRecord.decodeRegisterBrokerRecord(fromHex(POD[id]), version);
      expect(record.unknownTaggedFields).toEqual([{ tag: 2, data: UNKNOWN }]);
      expect(record.logDirs).toEqual(version >= 3 && id !== "X6" ? [DIR] : []);
      expect(toHex(oldRecord.encodeRegisterBrokerRecord(record, version))).toBe(POD[id]);
    }
  });

  it("writes the same bytes as the full codec if there is no pod", () => {
    for (const version of [0, 1, 2, 3, 4]) {
      const { pod: _, ...record } = BROKER_RECORD;
      const bytes = oldRecord.encodeRegisterBrokerRecord(record, version);
      expect(bytes).toEqual(encodeRegisterBrokerRecord(record, version));
    }
  });

  it("treats tag 1 as unknown in RegisterBrokerRecord v3, like the full codec", () => {
    const bytes = fromHex(`${VECTORS.K3.slice(0, -2)} 01 01 01 01`);
    for (const codec of [oldRecord, { decodeRegisterBrokerRecord, encodeRegisterBrokerRecord }]) {
      const record = codec.decodeRegisterBrokerRecord(bytes, 3);
      expect(record.cordonedLogDirs).toBe(null);
      expect(record.unknownTaggedFields).toEqual([{ tag: 1, data: Uint8Array.of(1) }]);
    }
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

  it("rejects a pod that an older codec preserved as an unknown tag", () => {
    const response = oldCluster.decodeDescribeClusterResponse(fromHex(POD.X11), 2);
    const inCluster = catchEncodeError(() => encodeDescribeClusterResponse(response, 2));
    expect(inCluster.path).toEqual(["brokers", 0, "unknownTaggedFields"]);
    const record = oldRecord.decodeRegisterBrokerRecord(fromHex(POD.X7), 3);
    const inRecord = catchEncodeError(() => encodeRegisterBrokerRecord(record, 3));
    expect(inRecord.path).toEqual(["unknownTaggedFields"]);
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
    expect(catchDecodeError(() => decodeBrokerRegistrationRequest(bytes, 4))).toMatchObject({
      reason: "tag-size",
      path: ["pod"],
      expected: "2 bytes",
      found: "17 bytes",
    });
  });

  it("reject version 5, in which Kafka's trunk had that field", () => {
    const { reason, expected } = catchDecodeError(() =>
      decodeBrokerRegistrationRequest(fromHex(VECTORS.BR4), 5)
    );
    expect([reason, expected]).toEqual(["unsupported-version", "version 0 to 4"]);
  });
});
