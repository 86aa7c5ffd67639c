import { describe, expect, it } from "vitest";
import { apis } from "../../../codec/protocol/frame/apis.ts";
import {
  chooseRequestHeader,
  chooseResponseHeader,
  findApi,
  isRemoved,
} from "../../../codec/protocol/frame/headers.ts";

const cases: [api: string, key: number, version: number, request: number, response: number][] = [
  ["Produce", 0, 8, 1, 0],
  ["Produce", 0, 9, 2, 1],
  ["Metadata", 3, 8, 1, 0],
  ["Metadata", 3, 9, 2, 1],
  ["CreateTopics", 19, 4, 1, 0],
  ["CreateTopics", 19, 5, 2, 1],
  ["ControlledShutdown", 7, 0, 0, 0],
  ["ControlledShutdown", 7, 1, 1, 0],
  ["ControlledShutdown", 7, 3, 2, 1],
  ["ApiVersions", 18, 0, 1, 0],
  ["ApiVersions", 18, 2, 1, 0],
  ["ApiVersions", 18, 3, 2, 0],
  ["ApiVersions", 18, 99, 2, 0],
  ["SaslHandshake", 17, 1, 1, 0],
  ["OffsetDelete", 47, 0, 1, 0],
  ["DescribeConfigs", 32, 3, 1, 0],
  ["DescribeConfigs", 32, 4, 2, 1],
  ["DescribeCluster", 60, 0, 2, 1],
  ["BrokerRegistration", 62, 0, 2, 1],
  ["Metadata", 3, 32767, 2, 1],
  ["Metadata", 3, -1, 1, 0],
];

describe("chooseRequestHeader() and chooseResponseHeader()", () => {
  for (const [name, key, version, request, response] of cases) {
    it(`return ${request} and ${response} for ${name} v${version}`, () => {
      const api = findApi(key)!;
      expect(api.name).toBe(name);
      expect(chooseRequestHeader(api, version)).toBe(request);
      expect(chooseResponseHeader(api, version)).toBe(response);
    });
  }

  it("prefer the schema's headerVersions to the flexible versions", () => {
    const listed = { key: 3, flexibleFrom: 9 };
    const requestHeaders: [number, number][] = [[0, 1], [9, 2], [14, 3]];
    const responseHeaders: [number, number][] = [[0, 0], [12, 1]];
    const listVersions = (version: number) => [
      chooseRequestHeader({ ...listed, requestHeaders }, version),
      chooseResponseHeader({ ...listed, responseHeaders }, version),
    ];
    expect([0, 8, 9, 11, 12, 13, 14, 99].map(listVersions)).toEqual([
      [1, 0],
      [1, 0],
      [2, 0],
      [2, 0],
      [2, 1],
      [2, 1],
      [3, 1],
      [3, 1],
    ]);
    expect(chooseResponseHeader({ key: 18, flexibleFrom: 3, responseHeaders }, 12)).toBe(0);
  });
});

describe("findApi()", () => {
  it("finds each API by its key", () => {
    expect(apis.length).toBeGreaterThan(90);
    for (const api of apis) expect(findApi(api.key)).toBe(api);
  });
  it("returns undefined for unknown keys", () => {
    for (const key of [-1, apis.at(-1)!.key + 1, 32767, 1.5, NaN]) {
      expect(findApi(key)).toBe(undefined);
    }
  });
});

describe("isRemoved()", () => {
  const removed = (name: string) => {
    const api = apis.find((api) => api.name === name)!;
    return listVersions(api.minVersion - 1, api.maxVersion + 1).filter((v) => isRemoved(api, v));
  };
  const rows: [api: string, versions: number[]][] = [ // KIP-896 and KIP-500
    ["Produce", [0, 1, 2]],
    ["Fetch", [0, 1, 2, 3]],
    ["ListOffsets", [0]],
    ["Metadata", []],
    ["OffsetCommit", [0, 1]],
    ["OffsetFetch", [0]],
    ["JoinGroup", []],
    ["ApiVersions", []],
    ["CreateTopics", [0, 1]],
    ["OffsetForLeaderEpoch", [0, 1]],
    ["DescribeConfigs", [0]],
    ["AlterConfigs", []],
    ["BrokerRegistration", []],
    ["LeaderAndIsr", [0, 1, 2, 3, 4, 5, 6, 7]],
    ["StopReplica", [0, 1, 2, 3, 4]],
    ["UpdateMetadata", [0, 1, 2, 3, 4, 5, 6, 7, 8]],
    ["ControlledShutdown", [0, 1, 2, 3]],
  ];
  for (const [name, versions] of rows) {
    it(`matches the versions of ${name} that Kafka 4 removed: ${versions.join(", ") || "none"}`, () => {
      expect(removed(name)).toEqual(versions);
    });
  }
  it("is true for as many versions as Kafka has removed", () => {
    const count = apis.flatMap(({ name }) => removed(name)).length;
    expect(count, "If a new release removes versions, update this count and the rows above").toBe(
      59,
    );
  });
});

function listVersions(lowest: number, highest: number): number[] {
  return Array.from({ length: highest - lowest + 1 }, (_, i) => lowest + i);
}
