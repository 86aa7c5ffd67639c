// Encoding a field in a version that lacks it: ignorable fields are dropped, and others are errors.

import { describe, expect, it } from "vitest";
import { decodeDescribeClusterResponse, encodeDescribeClusterResponse } from "kafka-wire";
import { toHex } from "../../support/hex.ts";
import {
  BROKER_RECORD,
  clusterResponse,
  CONFIGS_RESPONSE,
  DIR,
  ID,
  metadataResponse,
  REGISTRATION,
} from "./sample_messages.ts";
import { known, listVersions } from "./catalog.ts";
import { catchEncodeError } from "../../support/codec_errors.ts";

/** A non-default value for a field, and the versions that lack the field. */
interface FieldCase {
  readonly message: string;
  readonly path: readonly (string | number)[];
  readonly value: unknown;
  readonly lacking: readonly number[];
}

const metadataRequest = { topics: [{ name: "t" }] };
const NOT_8_TO_10 = listVersions(known.get("MetadataRequest")!).filter((v) => v < 8 || v > 10);
const clusterRequest = { includeClusterAuthorizedOperations: false };
const configsRequest = {
  resources: [{ resourceType: 4, resourceName: "1", configurationKeys: null }],
};

/** Messages that are valid in every version. */
const PLAIN: Readonly<Record<string, object>> = {
  BrokerRegistrationRequest: { ...REGISTRATION, logDirs: [] },
  RegisterBrokerRecord: BROKER_RECORD,
  MetadataRequest: metadataRequest,
  MetadataResponse: {
    ...without(metadataResponse(), "throttleTimeMs", "clusterId", "controllerId", "errorCode"),
    topics: metadataResponse().topics.map((topic) => ({
      ...without(topic, "topicId"),
      partitions: topic.partitions.map((partition) => without(partition, "leaderEpoch")),
    })),
  },
  DescribeClusterRequest: clusterRequest,
  DescribeClusterResponse: clusterResponse(false),
  DescribeConfigsRequest: configsRequest,
  DescribeConfigsResponse: {
    ...CONFIGS_RESPONSE,
    results: CONFIGS_RESPONSE.results.map((result) => ({
      ...result,
      configs: result.configs.map((config) =>
        without(config, "configSource", "synonyms", "configType", "documentation")
      ),
    })),
  },
};

const OPERATIONS = 3400;

const INVALID: readonly FieldCase[] = [
  fieldCase("BrokerRegistrationRequest", ["isMigratingZkBroker"], true, [0]),
  fieldCase("RegisterBrokerRecord", ["isMigratingZkBroker"], true, upTo(1)),
  fieldCase("RegisterBrokerRecord", ["inControlledShutdown"], true, [0]),
  fieldCase("RegisterBrokerRecord", ["logDirs"], [DIR], upTo(2)),
  fieldCase("MetadataRequest", ["allowAutoTopicCreation"], false, upTo(3)),
  fieldCase("MetadataRequest", ["includeClusterAuthorizedOperations"], true, NOT_8_TO_10),
  fieldCase("MetadataRequest", ["includeTopicAuthorizedOperations"], true, upTo(7)),
  fieldCase("MetadataResponse", ["topics", 0, "topicAuthorizedOperations"], OPERATIONS, upTo(7)),
  fieldCase("MetadataResponse", ["clusterAuthorizedOperations"], OPERATIONS, NOT_8_TO_10),
  fieldCase("DescribeClusterRequest", ["endpointType"], 2, [0]),
  fieldCase("DescribeClusterResponse", ["endpointType"], 2, [0]),
  fieldCase("DescribeClusterRequest", ["includeFencedBrokers"], true, upTo(1)),
  fieldCase("DescribeClusterResponse", ["brokers", 0, "isFenced"], true, upTo(1)),
  fieldCase("DescribeConfigsRequest", ["includeSynonyms"], true, [0]),
  fieldCase("DescribeConfigsRequest", ["includeDocumentation"], true, upTo(2)),
  fieldCase("DescribeConfigsResponse", ["results", 0, "configs", 0, "isDefault"], true, [
    1,
    2,
    3,
    4,
  ]),
];

const DROPPED: readonly FieldCase[] = [
  fieldCase("BrokerRegistrationRequest", ["logDirs"], [DIR], upTo(1)),
  fieldCase("BrokerRegistrationRequest", ["previousBrokerEpoch"], 7n, upTo(2)),
  fieldCase("MetadataRequest", ["topics", 0, "topicId"], ID, upTo(9)),
  fieldCase("MetadataResponse", ["brokers", 0, "rack"], "r1", [0]),
  fieldCase("MetadataResponse", ["brokers", 0, "pod"], "p", upTo(10)),
  fieldCase("MetadataResponse", ["clusterId"], "c", upTo(1)),
  fieldCase("MetadataResponse", ["controllerId"], 1, [0]),
  fieldCase("MetadataResponse", ["throttleTimeMs"], 1, upTo(2)),
  fieldCase("MetadataResponse", ["topics", 0, "topicId"], ID, upTo(9)),
  fieldCase("MetadataResponse", ["topics", 0, "isInternal"], true, [0]),
  fieldCase("MetadataResponse", ["topics", 0, "partitions", 0, "leaderEpoch"], 5, upTo(6)),
  fieldCase("MetadataResponse", ["topics", 0, "partitions", 0, "offlineReplicas"], [1], upTo(4)),
  fieldCase("MetadataResponse", ["errorCode"], 41, upTo(12)),
  fieldCase("DescribeConfigsResponse", ["results", 0, "configs", 0, "configSource"], 5, [0]),
  fieldCase(
    "DescribeConfigsResponse",
    ["results", 0, "configs", 0, "synonyms"],
    [{ name: "k", value: "v", source: 5 }],
    [0],
  ),
  fieldCase("DescribeConfigsResponse", ["results", 0, "configs", 0, "configType"], 2, upTo(2)),
  fieldCase("DescribeConfigsResponse", ["results", 0, "configs", 0, "documentation"], "d", upTo(2)),
];

describe("a non-ignorable field in a version that lacks it", () => {
  for (const { message, path, value, lacking } of INVALID) {
    it(`is rejected: ${message} ${path.join(".")}`, () => {
      const codec = known.get(message)!;
      const given = withField(PLAIN[message]!, path, value);
      for (const version of listVersions(codec)) {
        if (lacking.includes(version)) {
          expect(catchEncodeError(() => codec.encode(given, version)).path).toEqual(path);
        } else expectSent(message, given, version);
      }
    });
  }
});

describe("an ignorable field in a version that lacks it", () => {
  for (const { message, path, value, lacking } of DROPPED) {
    it(`is dropped: ${message} ${path.join(".")}`, () => {
      const codec = known.get(message)!;
      const given = withField(PLAIN[message]!, path, value);
      for (const version of listVersions(codec)) {
        if (lacking.includes(version)) {
          expect(encoded(message, given, version)).toBe(plain(message, version));
        } else expectSent(message, given, version);
      }
    });
  }
});

function expectSent(message: string, given: object, version: number): void {
  expect(encoded(message, given, version)).not.toBe(plain(message, version));
}

function plain(message: string, version: number): string {
  return encoded(message, PLAIN[message]!, version);
}

function encoded(message: string, given: object, version: number): string {
  return toHex(known.get(message)!.encode(given, version));
}

function fieldCase(
  message: string,
  path: readonly (string | number)[],
  value: unknown,
  lacking: readonly number[],
): FieldCase {
  return { message, path, value, lacking };
}

/** Returns the versions from 0 to `version`. */
function upTo(version: number): number[] {
  return Array.from({ length: version + 1 }, (_, i) => i);
}

/** Returns a copy with the value at one path replaced. */
function withField(
  owner: object,
  [key, ...rest]: readonly (string | number)[],
  value: unknown,
): object {
  const copy = (Array.isArray(owner) ? [...owner] : { ...owner }) as Record<
    string | number,
    unknown
  >;
  copy[key!] = rest.length === 0 ? value : withField(copy[key!] as object, rest, value);
  return copy;
}

function without(owner: object, ...fields: string[]): object {
  return Object.fromEntries(Object.entries(owner).filter(([key]) => !fields.includes(key)));
}

describe("a response", () => {
  it("can omit the fields that report a problem, even if all its versions have them", () => {
    const bytes = encodeDescribeClusterResponse({ clusterId: "c", brokers: [] }, 0);
    expect(decodeDescribeClusterResponse(bytes, 0))
      .toMatchObject({ throttleTimeMs: 0, errorCode: 0, errorMessage: null });
  });
});
