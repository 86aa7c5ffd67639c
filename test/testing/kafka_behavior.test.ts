// Edge cases whose expected bytes and error codes were observed on a Kafka 4.4 broker.

import { describe, expect, it } from "vitest";
import { encodeRequestFrame } from "kafka-wire";
import {
  ApiVersions,
  DescribeCluster,
  DescribeConfigs,
  IncrementalAlterConfigs,
} from "kafka-wire/messages";
import { FakeBroker } from "kafka-wire/testing";
import { Metadata } from "kafka-wire/messages/metadata";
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
});

describe("FakeBroker closes the connection without a response for", () => {
  const rows: [what: string, hex: string, reason: string][] = [
    [
      "the unknown API key 193",
      "0000000a 00c1 0000 00000007 ffff",
      "Unsupported API key 193",
    ],
    [
      "Metadata v99",
      "0000000b 0003 0063 00000007 ffff 00",
      `Unsupported Metadata v99: the broker supports versions 0 to ${Metadata.maxVersion}`,
    ],
    [
      "Produce v2",
      "00000010 0000 0002 00000007 ffff 0001 00000000",
      "Unsupported Produce v2: the broker supports versions 3 to 13",
    ],
    [
      "a controller-only API",
      "0000000a 003e 0000 00000007 ffff",
      "Unsupported API key 62 (BrokerRegistration)",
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
});
