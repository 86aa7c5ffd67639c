// Fixed vectors for the five codecs of the root entry.

import { describe, expect, it } from "vitest";
import {
  decodeBrokerRegistrationRequest,
  decodeBrokerRegistrationResponse,
  encodeBrokerRegistrationRequest,
  encodeBrokerRegistrationResponse,
} from "../../../codec/protocol/messages/broker-registration.ts";
import {
  decodeDescribeClusterRequest,
  decodeDescribeClusterResponse,
  encodeDescribeClusterRequest,
  encodeDescribeClusterResponse,
} from "../../../codec/protocol/messages/describe-cluster.ts";
import {
  decodeDescribeConfigsRequest,
  decodeDescribeConfigsResponse,
  encodeDescribeConfigsRequest,
  encodeDescribeConfigsResponse,
} from "../../../codec/protocol/messages/describe-configs.ts";
import {
  decodeMetadataRequest,
  decodeMetadataResponse,
  encodeMetadataRequest,
  encodeMetadataResponse,
} from "../../../codec/protocol/messages/metadata.ts";
import {
  decodeRegisterBrokerRecord,
  encodeRegisterBrokerRecord,
} from "../../../codec/protocol/messages/register-broker-record.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import {
  BROKER_RECORD,
  clusterResponse,
  CONFIGS_RESPONSE,
  configsResponseAt,
  DIR,
  ID,
  metadataResponse,
  metadataResponseAt,
  REGISTRATION,
  REGISTRATION_RESPONSE,
  registrationAt,
  ZERO,
} from "./sample_messages.ts";
import { VECTORS } from "./sample_vectors.ts";
import { catchEncodeError } from "../../support/codec_errors.ts";

type Vector = keyof typeof VECTORS;

describe("BrokerRegistration", () => {
  for (const version of [0, 1, 2, 3, 4] as const) {
    const hex = VECTORS[`BR${version}`];
    it(`encodes and decodes request v${version}`, () => {
      expect(toHex(encodeBrokerRegistrationRequest(REGISTRATION, version))).toBe(hex);
      expect(decodeBrokerRegistrationRequest(fromHex(hex), version)).toEqual(
        registrationAt(version),
      );
    });
    it(`encodes and decodes response v${version}`, () => {
      expect(toHex(encodeBrokerRegistrationResponse(REGISTRATION_RESPONSE, version))).toBe(
        VECTORS.BR5,
      );
      const decodedResponse = decodeBrokerRegistrationResponse(fromHex(VECTORS.BR5), version);
      expect(decodedResponse).toEqual(REGISTRATION_RESPONSE);
    });
  }
});

describe("RegisterBrokerRecord", () => {
  const rows: readonly [id: Vector, version: number, logDirs: readonly string[]][] = [
    ["K0", 0, []],
    ["K1", 1, []],
    ["K2", 2, []],
    ["K3", 3, []],
    ["K3", 4, []],
    ["K4", 3, [DIR]],
  ];
  for (const [id, version, logDirs] of rows) {
    it(`encodes and decodes v${version} with ${logDirs.length} log directories`, () => {
      const record = { ...BROKER_RECORD, logDirs };
      expect(toHex(encodeRegisterBrokerRecord(record, version))).toBe(VECTORS[id]);
      expect(decodeRegisterBrokerRecord(fromHex(VECTORS[id]), version)).toEqual(record);
    });
  }

  it("rejects log directories in v2", () => {
    const { path } = catchEncodeError(() =>
      encodeRegisterBrokerRecord({ ...BROKER_RECORD, logDirs: [DIR] }, 2)
    );
    expect(path).toEqual(["logDirs"]);
  });
});

describe("MetadataRequest", () => {
  const all = {
    topics: null,
    allowAutoTopicCreation: true,
    includeClusterAuthorizedOperations: false,
    includeTopicAuthorizedOperations: false,
  };
  const none = { ...all, topics: [] };
  const one = { ...all, topics: [{ topicId: ZERO, name: "t" }] };
  const byId = {
    ...all,
    topics: [{ topicId: ID, name: null }],
    allowAutoTopicCreation: false,
  };
  const flags = {
    ...one,
    includeClusterAuthorizedOperations: true,
    includeTopicAuthorizedOperations: true,
  };
  const rows = [
    ["Q0", 0, none],
    ["Q1", 1, all],
    ["Q2", 1, none],
    ["Q3", 4, one],
    ["Q4", 8, one],
    ["Q5", 9, one],
    ["Q6", 9, all],
    ["Q7", 12, byId],
    ["Q8", 10, flags],
    ["Q9", 13, all],
  ] as const;
  for (const [id, version, request] of rows) {
    it(`encodes and decodes v${version}: ${VECTORS[id]}`, () => {
      expect(toHex(encodeMetadataRequest(request, version))).toBe(VECTORS[id]);
      expect(decodeMetadataRequest(fromHex(VECTORS[id]), version)).toEqual(request);
    });
  }

  it("rejects null topics in v0, and allowAutoTopicCreation: false in v3", () => {
    expect(catchEncodeError(() => encodeMetadataRequest(all, 0)).path).toEqual(["topics"]);
    const request = { ...one, allowAutoTopicCreation: false };
    expect(catchEncodeError(() => encodeMetadataRequest(request, 3)).path).toEqual([
      "allowAutoTopicCreation",
    ]);
  });
});

describe("MetadataResponse", () => {
  for (const version of [0, 1, 2, 3, 5, 7, 8, 9, 10, 11, 12, 13] as const) {
    const hex = VECTORS[`P${version}`];
    it(`encodes and decodes v${version}`, () => {
      expect(toHex(encodeMetadataResponse(metadataResponse(), version))).toBe(hex);
      expect(decodeMetadataResponse(fromHex(hex), version)).toEqual(metadataResponseAt(version));
    });
  }
});

describe("DescribeCluster", () => {
  const requests = [
    ["C0q", 0, false, 1, false],
    ["C1q", 1, true, 2, false],
    ["C2q", 2, false, 1, true],
  ] as const;
  for (const [id, version, operations, endpointType, includeFencedBrokers] of requests) {
    it(`encodes and decodes request v${version}`, () => {
      const request = {
        includeClusterAuthorizedOperations: operations,
        endpointType,
        includeFencedBrokers,
      };
      expect(toHex(encodeDescribeClusterRequest(request, version))).toBe(VECTORS[id]);
      expect(decodeDescribeClusterRequest(fromHex(VECTORS[id]), version)).toEqual(request);
    });
  }

  const responses = [["C1", 0, false], ["C2", 1, false], ["C3", 2, false], [
    "C4",
    2,
    true,
  ]] as const;
  for (const [id, version, isFenced] of responses) {
    it(`encodes and decodes response v${version} with isFenced ${isFenced}`, () => {
      const response = clusterResponse(isFenced);
      expect(toHex(encodeDescribeClusterResponse(response, version))).toBe(VECTORS[id]);
      expect(decodeDescribeClusterResponse(fromHex(VECTORS[id]), version)).toEqual(response);
    });
  }

  it("rejects a fenced broker in response v1", () => {
    const { path } = catchEncodeError(() =>
      encodeDescribeClusterResponse(clusterResponse(true), 1)
    );
    expect(path).toEqual(["brokers", 0, "isFenced"]);
  });
});

describe("DescribeConfigs", () => {
  const createRequest = (
    configurationKeys: readonly string[] | null,
    includeSynonyms: boolean,
  ) => ({
    resources: [{ resourceType: 4, resourceName: "1", configurationKeys }],
    includeSynonyms,
    includeDocumentation: false,
  });
  const requests = [
    ["D0q", 0, createRequest(null, false)],
    ["D1q", 1, createRequest(null, false)],
    ["D3q", 3, createRequest(null, false)],
    ["D4q", 4, createRequest(null, false)],
    ["D5q", 4, createRequest(["a", "b"], true)],
  ] as const;
  for (const [id, version, request] of requests) {
    it(`encodes and decodes request v${version}: ${VECTORS[id]}`, () => {
      expect(toHex(encodeDescribeConfigsRequest(request, version))).toBe(VECTORS[id]);
      expect(decodeDescribeConfigsRequest(fromHex(VECTORS[id]), version)).toEqual(request);
    });
  }

  for (const version of [0, 1, 3, 4] as const) {
    const hex = VECTORS[`D${version}`];
    it(`encodes and decodes response v${version}`, () => {
      expect(toHex(encodeDescribeConfigsResponse(CONFIGS_RESPONSE, version))).toBe(hex);
      expect(decodeDescribeConfigsResponse(fromHex(hex), version)).toEqual(
        configsResponseAt(version),
      );
    });
  }
});
