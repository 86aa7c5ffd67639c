// Replays recorded requests against fake brokers and compares the responses byte for byte.

import { describe, expect, it } from "vitest";
import { decodeResponseFrame } from "kafka-wire";
import { ApiVersions } from "kafka-wire/messages";
import codes from "../../schemas/codes.json" with { type: "json" };
import { FakeBroker, FakeCluster, type FakeSession } from "kafka-wire/testing";
import { ZERO_UUID } from "../../codec/protocol/wire/mod.ts";
import { fromHex, toHex } from "../support/hex.ts";
import { type Exchange, findTopics, isAdvertised, readExchanges } from "./recordings.ts";

const CLUSTER_ID = "a2Fma2Etd2lyZS10ZXN0MQ";

function replayRequest(session: FakeSession, { frame }: Exchange): string | undefined {
  const [action = session.resume(session.deadlineMs)[0]] = session.receive(frame);
  return action?.type === "send" ? toHex(action.bytes) : undefined;
}

/** Counts the matching responses per API and version, and collects the mismatches. */
class Tally {
  readonly equal: Record<string, number> = {};
  readonly mismatches: string[] = [];

  add({ apiName, apiVersion, responseFrame }: Exchange, found: string | undefined): void {
    const key = `${apiName} ${apiVersion}`;
    const expected = responseFrame && toHex(responseFrame);
    if (found === expected) this.equal[key] = (this.equal[key] ?? 0) + 1;
    else this.mismatches.push(`${key}: expected ${expected}, found ${found}`);
  }
}

const nodes = [
  { port: 19102, nodeId: 1, rack: "r1" },
  { port: 19112, nodeId: 2, rack: "r2" },
  { port: 19122, nodeId: 3, rack: "r3" },
];

describe("FakeBroker replaying errors.pcap", () => {
  const replayErrors = async () => {
    const exchanges = (await readExchanges("errors.pcap")).filter(({ port }) => port === 19092);
    return exchanges.map((exchange) => {
      const options = { clusterId: CLUSTER_ID, host: "127.0.0.1", port: 19092, rack: "r1" };
      return { exchange, found: replayRequest(new FakeBroker(options).accept(), exchange) };
    });
  };
  // Responses of these sizes depend on the real broker's state: its APIs, configs and fenced nodes.
  const statefulSizes = [170, 4667, 1986, 112018, 119];
  const dependsOnState = ({ apiName, responseFrame }: Exchange) =>
    statefulSizes.includes(responseFrame?.length ?? 0) ||
    (apiName === "ApiVersions" && (responseFrame?.length ?? 0) > 20);
  it("sends the same bytes as the real broker, and also no response where it sent none", async () => {
    const tally = new Tally();
    for (const { exchange, found } of await replayErrors()) {
      if (!dependsOnState(exchange)) tally.add(exchange, found);
    }
    expect(tally.mismatches).toEqual([]);
    expect(tally.equal).toEqual({
      "-1 0": 1,
      "193 0": 1,
      "ApiVersions 3": 2,
      "ApiVersions 5": 2,
      "ApiVersions 99": 2,
      "DescribeCluster 0": 1,
      "DescribeCluster 2": 4,
      "DescribeConfigs 4": 12,
      "LeaderAndIsr 0": 1,
      "Metadata 99": 1,
      "Produce 2": 1,
      "undefined undefined": 2,
    });
  });
  it("reports the same version ranges and features as the real broker", async () => {
    let compared = 0;
    for (const { exchange, found } of await replayErrors()) {
      const { apiName, apiVersion, responseFrame } = exchange;
      if (apiName !== "ApiVersions" || !dependsOnState(exchange)) continue;
      const real = decodeResponseFrame(ApiVersions, responseFrame!, apiVersion).body;
      const fake = decodeResponseFrame(ApiVersions, fromHex(found!), apiVersion).body;
      const keys = fake.apiKeys.map(({ apiKey }) => apiKey);
      // The fake also has the stable versions of releases that are newer than the recording.
      const ranges = real.apiKeys.filter(({ apiKey }) => keys.includes(apiKey)).map((range) => {
        const { highestStableVersion = 0 } = codes.apiKeys.find(({ id }) => id === range.apiKey)!;
        return { ...range, maxVersion: Math.max(range.maxVersion, highestStableVersion) };
      });
      expect(fake.apiKeys, "The ranges must match the recording, or else schemas/codes.json")
        .toEqual(sortedBy(ranges, "apiKey"));
      expect(sortedBy(real.supportedFeatures.filter(isAdvertised), "name")).toEqual(
        fake.supportedFeatures,
      );
      expect(sortedBy(real.finalizedFeatures.filter(isAdvertised), "name")).toEqual(
        fake.finalizedFeatures,
      );
      compared++;
    }
    expect(compared).toBe(6);
  });
});

function sortedBy<T, K extends keyof T>(all: readonly T[], key: K): T[] {
  return [...all].sort((a, b) => a[key] < b[key] ? -1 : 1);
}

const WRITE_APIS = ["Produce", "CreateTopics", "DeleteTopics", "IncrementalAlterConfigs"];

/** Replays a recording against three fake brokers and compares the responses of `apis`. */
async function replay(name: string, apis: readonly string[]): Promise<Tally> {
  const exchanges = await readExchanges(name);
  const replayed = [...WRITE_APIS, ...apis];
  const topics = findTopics(exchanges);
  const cluster = new FakeCluster({ brokers: 0, controllers: 0, clusterId: CLUSTER_ID });
  const brokers = nodes.map((node) => new FakeBroker({ cluster, host: "127.0.0.1", ...node }));
  for (const topic of topics.values()) {
    if (!getCreatedNames(exchanges).has(topic.name)) cluster.createTopic(topic);
  }
  const sessions = new Map<number, FakeSession>();
  const tally = new Tally();
  for (const exchange of exchanges) {
    const broker = brokers.find(({ port }) => port === exchange.port);
    if (!broker || !replayed.includes(exchange.apiName) || isReplicaFetch(exchange)) continue;
    if (!sessions.has(exchange.connection)) sessions.set(exchange.connection, broker.accept());
    cluster.controllerId = getControllerId(exchange);
    const found = replayRequest(sessions.get(exchange.connection)!, exchange);
    if (apis.includes(exchange.apiName) && !isNotComparable(exchange)) tally.add(exchange, found);
    for (const { name, topicId } of getCreatedTopics(exchange)) {
      cluster.deleteTopic(name); // Recreate it with the ID and replicas that the real cluster chose.
      cluster.createTopic({
        ...topics.get(name) ?? { name },
        ...topicId && topicId !== ZERO_UUID && { topicId },
      });
    }
  }
  return tally;
}

interface MessageFields {
  readonly replicaId?: number;
  readonly replicaState?: { readonly replicaId: number };
  readonly sessionEpoch?: number;
  readonly controllerId?: number;
  readonly validateOnly?: boolean;
  readonly responses?: readonly { readonly errorCode: number }[];
  readonly topics?:
    | readonly {
      readonly name: string;
      readonly topicId: string;
      readonly errorCode: number;
    }[]
    | null;
}

const getCreatedTopics = ({ apiName, request, response }: Exchange) =>
  apiName === "CreateTopics" && !(request as MessageFields).validateOnly
    ? (response as MessageFields).topics!.filter(({ errorCode }) => errorCode === 0)
    : [];

const getCreatedNames = (exchanges: readonly Exchange[]) =>
  new Set(exchanges.flatMap(getCreatedTopics).map(({ name }) => name));

/** Returns whether a request is a replica fetch between brokers. */
const isReplicaFetch = ({ request }: Exchange) => {
  const { replicaId = -1, replicaState } = (request ?? {}) as MessageFields;
  return replicaId >= 0 || (replicaState?.replicaId ?? -1) >= 0;
};

/** Returns whether the fake is known to differ, or the recording has no response. */
const isNotComparable = ({ apiName, request, response }: Exchange) => {
  const { sessionEpoch = -1, topics } = request as MessageFields;
  switch (apiName) {
    case "Fetch": // Kafka's session IDs are random, and some clients disconnected while waiting.
      return sessionEpoch > -1 || !response;
    case "Metadata": // The real broker lists all topics in an unspecified order.
      return topics === null || topics?.length === 0;
  }
  return false;
};

/** KRaft brokers report a random live broker as the controller, so copy it from the response. */
const getControllerId = ({ response }: Exchange) =>
  (response as MessageFields | undefined)?.controllerId ?? 1;

const records = ["Produce", "Fetch", "ListOffsets", "Metadata", "DescribeCluster"];
const oldClientApis = [...records, "CreateTopics"]; // These clients use CreateTopics before v5, which omits the configs.

const rows: readonly (readonly [name: string, apis: readonly string[], equal: object])[] = [
  ["client-kafkajs.pcap", oldClientApis, {
    "Metadata 6": 4,
    "CreateTopics 3": 1,
    "Produce 7": 2,
    "ListOffsets 3": 6,
    "Fetch 11": 7,
  }],
  ["client-kafka-python-old.pcap", oldClientApis, {
    "Metadata 1": 3,
    "CreateTopics 3": 1,
    "Produce 7": 2,
    "ListOffsets 1": 2,
    "Fetch 4": 22,
  }],
  ["client-librdkafka-old.pcapng", oldClientApis, {
    "Metadata 4": 3,
    "CreateTopics 4": 1,
    "Produce 7": 2,
    "ListOffsets 2": 2,
    "Fetch 11": 2,
  }],
  ["client-librdkafka.pcap", oldClientApis, {
    "Metadata 13": 2,
    "CreateTopics 4": 1,
    "Produce 10": 2,
    "ListOffsets 7": 2,
    "Fetch 16": 2,
  }],
  ["client-kafka-python.pcap", records, {
    "DescribeCluster 2": 1,
    "Metadata 13": 3,
    "Produce 9": 2,
    "ListOffsets 11": 2,
  }],
  ["client-franz.pcap", records, {
    "Metadata 13": 1,
    "Produce 13": 10,
    "ListOffsets 11": 2,
    "Fetch 18": 2,
  }],
  ["codecs.pcap", records, { "Metadata 13": 12, "Produce 13": 22 }],
  ["alter.pcap", ["Produce", "DeleteTopics", "IncrementalAlterConfigs"], {
    "DeleteTopics 6": 2,
    "IncrementalAlterConfigs 1": 8,
    "Produce 13": 6,
  }],
  ["describe.pcap", ["Metadata", "DescribeCluster"], { "Metadata 13": 1, "DescribeCluster 2": 3 }],
];

describe("FakeCluster sends the same bytes as the real cluster in a recording", () => {
  for (const [name, apis, equal] of rows) {
    it(name, async () => {
      const tally = await replay(name, apis);
      expect(tally.mismatches).toEqual([]);
      expect(tally.equal).toEqual(equal);
    });
  }
});

describe("FakeBroker replaying sasl.pcap", () => {
  const sasl = { users: { alice: "alice-secret" } };
  it("sends the same SaslHandshake and PLAIN responses for valid and invalid passwords", async () => {
    const tally = new Tally();
    const sessions = new Map<number, FakeSession>();
    for (const exchange of await readExchanges("sasl.pcap")) {
      const { connection, apiName, request } = exchange;
      if (!apiName.startsWith("Sasl")) continue;
      if (!sessions.has(connection)) sessions.set(connection, new FakeBroker({ sasl }).accept());
      const found = replayRequest(sessions.get(connection)!, exchange);
      const isScram = (request as { authBytes?: Uint8Array }).authBytes?.[0]! > 0;
      if (!isScram) tally.add(exchange, found);
    }
    expect(tally.mismatches).toEqual([]);
    expect(tally.equal).toEqual({ "SaslHandshake 1": 11, "SaslAuthenticate 2": 7 });
  });
});
