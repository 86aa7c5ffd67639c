// Edge cases whose expected bytes and error codes were observed on a Kafka 4.4 broker.

import { describe, expect, it } from "vitest";
import { encodeRequestFrame } from "../../codec/protocol/frame/mod.ts";
import { ApiVersions } from "../../codec/protocol/messages/api-versions.ts";
import { DescribeCluster } from "../../codec/protocol/messages/describe-cluster.ts";
import { DescribeConfigs } from "../../codec/protocol/messages/describe-configs.ts";
import { Fetch } from "../../codec/protocol/messages/fetch.ts";
import { IncrementalAlterConfigs } from "../../codec/protocol/messages/incremental-alter-configs.ts";
import { FakeBroker } from "../../codec/testing/mod.ts";
import { fromHex, toHex } from "../support/hex.ts";
import { call, responseHex, send } from "./requests.ts";

const MALFORMED =
  "This most likely occurs because of a request being malformed by the client library or the " +
  "message was sent to an incompatible broker. See the broker logs for more details.";

/** Returns the response as hex, or null if the broker closes the connection without one. */
function getResponse(bytes: Uint8Array, broker = new FakeBroker()): string | null {
  const session = broker.accept();
  const actions = session.receive(bytes);
  const [action] = actions;
  if (action?.type === "send") {
    expect(actions.length).toBe(1);
    return toHex(action.bytes);
  }
  expect(actions).toEqual([{ type: "close", afterMs: 0 }]);
  expect(broker.closeReasons.length).toBe(1);
  expect(session.receive(encodeRequestFrame(ApiVersions, { correlationId: 1 }, SOFTWARE, 0)))
    .toEqual(
      [],
    );
  return null;
}

const SOFTWARE = { clientSoftwareName: "test", clientSoftwareVersion: "1.0" };
const ALL_KEYS = { configurationKeys: null };

describe("FakeBroker ApiVersions", () => {
  it("returns UNSUPPORTED_VERSION in v0 format for an unknown version and stays open", () => {
    const session = new FakeBroker().accept();
    const [action] = session.receive(fromHex("0000000d 0012 0063 00000007 ffff 00 01 01"));
    expect(action).toEqual({
      type: "send",
      bytes: fromHex("00000010 00000007 0023 00000001 0012 0000 0005"),
      afterMs: 0,
    });
    expect(call(session, ApiVersions, SOFTWARE, 5).errorCode).toBe(0);
  });
  it("closes the connection for an unknown version with a non-flexible header", () => {
    expect(getResponse(fromHex("0000000a 0012 0063 00000007 ffff"))).toBe(null);
  });
  it("reports features with minimum version 0 only from v4", () => {
    const names = (version: number) =>
      call(new FakeBroker(), ApiVersions, SOFTWARE, version).supportedFeatures.map(({ name }) =>
        name
      );
    expect(names(2)).toEqual([]);
    expect(names(3)).toEqual(["metadata.version"]);
    expect(names(4)).toEqual([
      "eligible.leader.replicas.version",
      "group.version",
      "kraft.version",
      "metadata.version",
      "transaction.version",
    ]);
  });
  it("returns REBOOTSTRAP_REQUIRED for another cluster or node ID and stays open", () => {
    const broker = new FakeBroker({ nodeId: 3, clusterId: "a2Fma2Etd2lyZS10ZXN0MQ" });
    const cases: [clusterId: string, nodeId: number][] = [
      ["another-cluster-00000w", 3],
      ["a2Fma2Etd2lyZS10ZXN0MQ", 4],
    ];
    for (const [clusterId, nodeId] of cases) {
      const session = broker.accept();
      const actions = send(session, ApiVersions, { ...SOFTWARE, clusterId, nodeId }, 5);
      expect(responseHex(actions)).toBe(
        "0000000c00000007" + "0081" + "01" + "00000000" + "00",
      );
      const right = { ...SOFTWARE, clusterId: broker.cluster.clusterId, nodeId: 3 };
      expect(call(session, ApiVersions, right, 5).errorCode).toBe(0);
    }
  });
  it("returns INVALID_REQUEST for an invalid software name and stays open", () => {
    const session = new FakeBroker().accept();
    const bad = { ...SOFTWARE, clientSoftwareName: "bad name!" };
    const actions = send(session, ApiVersions, bad, 3);
    expect(responseHex(actions)).toBe(
      "0000000c00000007" + "002a" + "01" + "00000000" + "00",
    );
    expect(call(session, ApiVersions, SOFTWARE, 3).errorCode).toBe(0);
  });
  it("accepts a null client ID and unknown tagged fields", () => {
    const tags = [{ tag: 42, data: Uint8Array.of(1) }];
    const header = { correlationId: 7, clientId: null, unknownTaggedFields: tags };
    const body = { ...SOFTWARE, unknownTaggedFields: [{ tag: 9, data: Uint8Array.of(2) }] };
    expect(getResponse(encodeRequestFrame(ApiVersions, header, body, 3))).toMatch(
      /^[0-9a-f]{8}000000070000/,
    );
  });
  it("ignores trailing bytes", () => {
    const whole = getResponse(fromHex("0000000a 0012 0000 00000007 ffff"));
    expect(getResponse(fromHex("0000000d 0012 0000 00000007 ffff 010203"))).toBe(whole);
  });
  it("closes the connection for a truncated body", () => {
    expect(getResponse(fromHex("0000000d 0012 0003 00000007 ffff 00 02 61"))).toBe(null);
  });
  it("advertises the version ranges of Kafka 4.4", () => {
    const { apiKeys } = call(new FakeBroker(), ApiVersions, SOFTWARE, 5);
    expect(apiKeys.map(({ apiKey, minVersion, maxVersion }) => [apiKey, minVersion, maxVersion]))
      .toEqual([
        [0, 0, 13],
        [1, 4, 18],
        [2, 1, 11],
        [3, 0, 13],
        [8, 2, 10],
        [9, 1, 10],
        [10, 0, 6],
        [11, 0, 9],
        [12, 0, 4],
        [13, 0, 5],
        [14, 0, 5],
        [15, 0, 6],
        [16, 0, 5],
        [17, 0, 1],
        [18, 0, 5],
        [19, 2, 7],
        [20, 1, 6],
        [21, 0, 2],
        [22, 0, 5],
        [23, 2, 4],
        [24, 0, 5],
        [25, 0, 4],
        [26, 0, 5],
        [28, 0, 6],
        [29, 1, 3],
        [30, 1, 3],
        [31, 1, 3],
        [32, 1, 4],
        [33, 0, 2],
        [36, 0, 2],
        [37, 0, 3],
        [42, 0, 3],
        [43, 0, 2],
        [44, 0, 1],
        [45, 0, 1],
        [46, 0, 0],
        [47, 0, 0],
        [48, 0, 1],
        [49, 0, 1],
        [50, 0, 0],
        [51, 0, 0],
        [60, 0, 2],
        [61, 0, 0],
        [65, 0, 0],
        [66, 0, 2],
        [68, 0, 1],
        [69, 0, 1],
        [74, 0, 1],
        [75, 0, 0],
      ]);
  });
});

describe("FakeBroker closes the connection without a response for", () => {
  const rows: [what: string, hex: string, reason: string][] = [
    [
      "the unknown API key 193",
      "0000000a 00c1 0000 00000007 ffff",
      "Unsupported API key 193",
    ],
    [
      "API key -1",
      "0000000a ffff 0000 00000007 ffff",
      "Unsupported API key -1",
    ],
    [
      "Metadata v99",
      "0000000b 0003 0063 00000007 ffff 00",
      "Unsupported Metadata v99: the broker supports versions 0 to 13",
    ],
    [
      "Produce v2",
      "00000010 0000 0002 00000007 ffff 0001 00000000",
      "Unsupported Produce v2: the broker supports versions 3 to 13",
    ],
    [
      "LeaderAndIsr v0",
      "0000000a 0004 0000 00000007 ffff",
      "Unsupported API key 4 (LeaderAndIsr)",
    ],
    [
      "a controller-only API",
      "0000000a 003e 0000 00000007 ffff",
      "Unsupported API key 62 (BrokerRegistration)",
    ],
    [
      "a frame size of -1",
      "ffffffff",
      "Cannot decode frame at byte 0: expected frame size of at least 0, found -1",
    ],
    [
      "a frame size of 104,857,601",
      "06400001",
      "Cannot decode frame at byte 0: expected frame of at most 104857600 bytes, found 104857601",
    ],
    [
      "a frame size of 0",
      "00000000",
      "Cannot decode RequestHeader.requestApiKey at byte 4: expected int16 (2 bytes), found 0 bytes",
    ],
    [
      "a frame size of 3 and `abc`",
      "00000003 616263",
      "Cannot decode RequestHeader.requestApiVersion at byte 6: expected int16 (2 bytes), found 1 byte",
    ],
    [
      "an HTTP request",
      "47455420 2f20485454502f312e310d0a0d0a",
      "Cannot decode frame at byte 0: expected size of a Kafka frame, found an HTTP request",
    ],
    [
      "a TLS ClientHello",
      "16030100 05010000",
      "Cannot decode frame at byte 0: expected size of a Kafka frame, found a TLS record",
    ],
  ];
  for (const [what, hex, reason] of rows) {
    it(what, () => {
      const broker = new FakeBroker();
      expect(getResponse(fromHex(hex), broker)).toBe(null);
      expect(broker.closeReasons).toEqual([reason]);
    });
  }
  it("a request larger than socketRequestMaxBytes, but not one of exactly that size", () => {
    const broker = () => new FakeBroker({ socketRequestMaxBytes: 20_000 });
    const padded = (length: number) => {
      const frame = new Uint8Array(4 + length);
      frame.set(fromHex("0000000a 0012 0000 00000007 ffff"));
      new DataView(frame.buffer).setInt32(0, length);
      return frame;
    };
    expect(getResponse(padded(20_000), broker())).toMatch(/^[0-9a-f]{8}000000070000/);
    expect(getResponse(padded(20_001), broker())).toBe(null);
  });
});

describe("FakeBroker with several requests in one chunk", () => {
  const good = encodeRequestFrame(ApiVersions, { correlationId: 1 }, SOFTWARE, 0);
  const unknown = fromHex("0000000a 00c1 0000 00000002 ffff");
  it("responds up to the first invalid request and then closes the connection", () => {
    const actions = new FakeBroker().accept()
      .receive(Uint8Array.of(...good, ...unknown, ...good));
    expect(actions.map(({ type }) => type)).toEqual(["send", "close"]);
  });
  it("responds in request order", () => {
    const request = { includeClusterAuthorizedOperations: false };
    const second = encodeRequestFrame(DescribeCluster, { correlationId: 2 }, request, 2);
    const third = encodeRequestFrame(ApiVersions, { correlationId: 3 }, SOFTWARE, 4);
    const actions = new FakeBroker().accept()
      .receive(Uint8Array.of(...good, ...second, ...third));
    const ids = actions.map((a) => a.type === "send" && toHex(a.bytes.subarray(4, 8)));
    expect(ids).toEqual(["00000001", "00000002", "00000003"]);
  });
});

describe("FakeBroker DescribeConfigs", () => {
  const describeConfigs = (resources: [type: number, name: string][], version = 4) =>
    call(
      new FakeBroker({ rack: "r1" }),
      DescribeConfigs,
      {
        resources: resources.map(([resourceType, resourceName]) => ({
          configurationKeys: ["broker.rack"],
          resourceType,
          resourceName,
        })),
      },
      version,
    ).results;
  const failed = (errorCode: number, errorMessage: string, type: number, name: string) => ({
    errorCode,
    errorMessage,
    resourceType: type,
    resourceName: name,
    configs: [],
  });
  for (const type of [9, 0, 1, 3, 5, 64, 127, -1, -128]) {
    it(`returns INVALID_REQUEST for the unknown resource type ${type}`, () => {
      expect(describeConfigs([[type, "x"]])).toEqual([failed(42, MALFORMED, type, "x")]);
    });
  }
  it("fails every resource if one has an unknown type", () => {
    expect(describeConfigs([[9, "x"], [4, "1"]])).toEqual([
      failed(42, MALFORMED, 9, "x"),
      failed(42, MALFORMED, 4, "1"),
    ]);
  });
  const rows: [type: number, name: string, errorCode: number, message: string][] = [
    [2, "x", 3, ""],
    [4, "x", 42, "Broker id must be an integer, but it is: x"],
    [4, "2", 42, "Unexpected broker id, expected 1 or empty string, but received 2"],
    [8, "x", 42, "Broker id must be an integer, but it is: x"],
    [16, "x", 0, ""],
    [32, "x", 0, ""],
    [4, "", 0, ""],
  ];
  for (const [type, name, errorCode, message] of rows) {
    it(`returns error ${errorCode} for resource type ${type} with name "${name}"`, () => {
      expect(describeConfigs([[type, name]])).toEqual([failed(errorCode, message, type, name)]);
    });
  }
  it("returns two results for a repeated resource", () => {
    expect(describeConfigs([[4, "1"], [4, "1"]]).map(({ configs }) => configs.length)).toEqual([
      1,
      1,
    ]);
  });
  it("returns Kafka's exact bytes for an empty request", () => {
    const request = { resources: [], includeSynonyms: false };
    const frame = encodeRequestFrame(DescribeConfigs, { correlationId: 8 }, request, 4);
    expect(getResponse(frame)).toBe("0000000b" + "00000008" + "00" + "00000000" + "01" + "00");
  });
  it("returns Kafka's exact bytes for an unknown topic", () => {
    const request = { resources: [{ ...ALL_KEYS, resourceType: 2, resourceName: "x" }] };
    const frame = encodeRequestFrame(DescribeConfigs, { correlationId: 8 }, request, 4);
    expect(getResponse(frame)).toBe("00000013000000080000000000020003010202780100" + "00");
  });
  it("returns no configs for an unknown key", () => {
    const resource = { resourceType: 4, resourceName: "1", configurationKeys: ["no.such.key"] };
    const { results } = call(new FakeBroker(), DescribeConfigs, { resources: [resource] });
    expect(results[0]).toMatchObject({ errorCode: 0, configs: [] });
  });
  it("filters by key and includes synonyms on request, but no documentation", () => {
    const broker = new FakeBroker({ rack: "r1" });
    const { results } = call(broker, DescribeConfigs, {
      resources: [{ resourceType: 4, resourceName: "1", configurationKeys: ["broker.rack"] }],
      includeSynonyms: true,
      includeDocumentation: true,
    });
    expect(results[0]!.configs).toEqual([{
      name: "broker.rack",
      value: "r1",
      readOnly: true,
      isDefault: false,
      configSource: 4,
      isSensitive: false,
      synonyms: [{ name: "broker.rack", value: "r1", source: 4 }],
      configType: 2,
      documentation: null,
    }]);
  });
});

describe("FakeBroker IncrementalAlterConfigs", () => {
  it("fails only the resource that has an unknown type", () => {
    const configs = [{ name: "a", configOperation: 0, value: "1" }];
    const { responses } = call(new FakeBroker(), IncrementalAlterConfigs, {
      resources: [
        { resourceType: 9, resourceName: "x", configs },
        { resourceType: 4, resourceName: "1", configs },
      ],
      validateOnly: false,
    });
    expect(responses).toEqual([
      {
        errorCode: 42,
        errorMessage: "Unknown resource type 9",
        resourceType: 9,
        resourceName: "x",
      },
      { errorCode: 0, errorMessage: null, resourceType: 4, resourceName: "1" },
    ]);
  });
});

describe("FakeBroker DescribeCluster", () => {
  const base = { includeClusterAuthorizedOperations: false };
  it("returns MISMATCHED_ENDPOINT_TYPE for a request for controllers", () => {
    expect(call(new FakeBroker(), DescribeCluster, { ...base, endpointType: 2 })).toEqual({
      throttleTimeMs: 0,
      errorCode: 114,
      errorMessage:
        "The request was sent to an endpoint of type BROKER, but we wanted an endpoint of type CONTROLLER",
      endpointType: 1,
      clusterId: "",
      controllerId: -1,
      brokers: [],
      clusterAuthorizedOperations: -2147483648,
    });
  });
  it("returns UNSUPPORTED_ENDPOINT_TYPE for an unknown endpoint type", () => {
    for (const endpointType of [0, 9]) {
      const response = call(new FakeBroker(), DescribeCluster, { ...base, endpointType });
      expect(response.errorCode).toBe(115);
      expect(response.errorMessage).toBe(`Unsupported endpoint type ${endpointType}`);
    }
  });
  it("includes fenced brokers only on request", () => {
    const broker = new FakeBroker({
      rack: "r1",
      nodes: [{ nodeId: 9, host: "gone", port: 1, rack: "r9", isFenced: true }],
    });
    const fenced = { brokerId: 9, host: "gone", port: 1, rack: "r9", isFenced: true, pod: null };
    expect(call(broker, DescribeCluster, base).brokers.map(({ brokerId }) => brokerId)).toEqual([
      1,
    ]);
    const { brokers } = call(broker, DescribeCluster, { ...base, includeFencedBrokers: true });
    expect(brokers[1]).toEqual(fenced);
  });
  it("ignores unknown tagged fields", () => {
    const unknownTaggedFields = [{ tag: 5, data: Uint8Array.of(1) }];
    expect(call(new FakeBroker(), DescribeCluster, { ...base, unknownTaggedFields }).errorCode)
      .toBe(
        0,
      );
  });
});

describe("FakeBroker Fetch of the metadata log", () => {
  const fetchErrorCode = (topic: { topic?: string; topicId?: string }, version: number) => {
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1 << 20 }];
    const request = { maxWaitMs: 0, minBytes: 1, topics: [{ ...topic, partitions }] };
    return call(new FakeBroker(), Fetch, request, version).responses[0]!.partitions[0]!.errorCode;
  };
  it("returns UNKNOWN_TOPIC_ID by ID and UNKNOWN_TOPIC_OR_PARTITION by name", () => {
    expect(fetchErrorCode({ topicId: "AAAAAAAAAAAAAAAAAAAAAQ" }, 17)).toBe(100);
    expect(fetchErrorCode({ topic: "__cluster_metadata" }, 12)).toBe(3);
  });
});
