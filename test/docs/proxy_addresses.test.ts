// Tests the example proxy's address rewriting, and the assumptions it makes about Kafka's schemas.

import { describe, expect, it } from "vitest";
import type { StructShape } from "../../codec/protocol/json/mod.ts";
import { shapes } from "../../codec/protocol/catalog/shapes.ts";
import { messages } from "../../codec/protocol/catalog/registry.ts";
import { parseRedirector } from "../../codec/client/redirect/mod.ts";
import { rewriteAddresses } from "../../docs/examples/proxy/addresses.ts";
import { getMessageVersion, type Plan, type PlannedField } from "../support/plan.ts";

/** The paths of all structs that have a host and a port. */
const ADDRESSES = {
  brokersInResponses: [
    "BeginQuorumEpochResponse.nodeEndpoints",
    "DescribeClusterResponse.brokers",
    "DescribeQuorumResponse.nodes.listeners",
    "EndQuorumEpochResponse.nodeEndpoints",
    "FetchResponse.nodeEndpoints",
    "FetchSnapshotResponse.nodeEndpoints",
    "FindCoordinatorResponse",
    "FindCoordinatorResponse.coordinators",
    "MetadataResponse.brokers",
    "ProduceResponse.nodeEndpoints",
    "ShareAcknowledgeResponse.nodeEndpoints",
    "ShareFetchResponse.nodeEndpoints",
    "UpdateRaftVoterResponse.currentLeader",
    "VoteResponse.nodeEndpoints",
  ],
  streamsInstancesInResponses: [
    "StreamsGroupDescribeResponse.groups.members.userEndpoint",
    "StreamsGroupHeartbeatResponse.partitionsByUserEndpoint.userEndpoint",
  ],
  inRequests: [
    "AddRaftVoterRequest.listeners",
    "BeginQuorumEpochRequest.leaderEndpoints",
    "BrokerRegistrationRequest.listeners",
    "ControllerRegistrationRequest.listeners",
    "EndQuorumEpochRequest.leaderEndpoints",
    "LeaderAndIsrRequest.liveLeaders",
    "StreamsGroupHeartbeatRequest.userEndpoint",
    "UpdateMetadataRequest.liveBrokers",
    "UpdateMetadataRequest.liveBrokers.endpoints",
    "UpdateRaftVoterRequest.listeners",
  ],
  inRecords: [
    "RegisterBrokerRecord.endPoints",
    "RegisterControllerRecord.endPoints",
    "StreamsGroupMemberMetadataValue.userEndpoint",
    "VotersRecord.voters.endpoints",
  ],
};

/** The other fields whose name suggests an address. None of them refers to a broker. */
const OTHER_HOST_FIELDS = [
  // A client's address, as the broker sees it.
  "ConsumerGroupDescribeResponse.groups.members.clientHost",
  "ConsumerGroupMemberMetadataValue.clientHost",
  "DescribeGroupsResponse.groups.members.clientHost",
  "EnvelopeRequest.clientHostAddress",
  "GroupMetadataValue.members.clientHost",
  "ShareGroupDescribeResponse.groups.members.clientHost",
  "ShareGroupMemberMetadataValue.clientHost",
  "StreamsGroupDescribeResponse.groups.members.clientHost",
  "StreamsGroupMemberMetadataValue.clientHost",
  // The host of an ACL.
  "AccessControlEntryRecord.host",
  "CreateAclsRequest.creations.host",
  "DeleteAclsRequest.filters.hostFilter",
  "DeleteAclsResponse.filterResults.matchingAcls.host",
  "DescribeAclsRequest.hostFilter",
  "DescribeAclsResponse.resources.acls.host",
  // A Kafka Streams instance, encoded as opaque bytes.
  "SubscriptionInfoData.userEndPoint",
];

const RULES = parseRedirector("b1.internal:9092 => proxy.example.com:19092");
const INVERSE_RULES = parseRedirector("proxy.example.com:19092 => b1.internal:9092");

interface Found {
  readonly addresses: string[];
  readonly others: string[];
}

function collectAddressFields(path: string, { fields }: StructShape, found: Found): Found {
  const hasField = (pattern: RegExp) => fields.some(({ name }) => pattern.test(name));
  const scalars = fields.filter(({ struct }) => !struct);
  if (hasField(/host(?:name)?$/i) && hasField(/port$/i)) found.addresses.push(path);
  else {
    const named = scalars.filter(({ name }) => /host|port$|address|end_?point$/i.test(name));
    found.others.push(...named.map(({ name }) => `${path}.${name}`));
  }
  for (const { name, struct } of fields) {
    if (struct) collectAddressFields(`${path}.${name}`, struct, found);
  }
  return found;
}

describe("Kafka's schemas", () => {
  const found = shapes.reduce((found, shape) => collectAddressFields(shape.name, shape, found), {
    addresses: [],
    others: [],
  } as Found);

  it("contain addresses only in the listed fields", () => {
    expect(found.addresses.sort()).toEqual(Object.values(ADDRESSES).flat().sort());
    expect(found.others.sort()).toEqual([...OTHER_HOST_FIELDS].sort());
  });

  it("use fields named host and port for every broker address in a response", () => {
    const names = ADDRESSES.brokersInResponses.map((path) => {
      const [message = "", ...fields] = path.split(".");
      let struct: StructShape | undefined = shapes.find(({ name }) => name === message);
      for (const field of fields) struct = struct?.fields.find((f) => f.name === field)?.struct;
      return struct?.fields.map(({ name, type }) => `${name} ${type}`) ?? [];
    });
    for (const fields of names) {
      expect(fields).toContain("host string");
      expect(fields.find((field) => field.startsWith("port "))).toMatch(/^port (?:int32|uint16)$/);
    }
  });
});

/** Returns a message with every field set and two elements in every array. */
function createFullMessage({ fields }: Plan): Record<string, unknown> {
  return Object.fromEntries(
    fields.filter(({ present }) => present).map((f) => [f.name, createValue(f)]),
  );
}

function createValue(field: PlannedField): unknown {
  if (field.list) return [createElement(field), createElement(field)];
  return createElement(field);
}

function createElement({ name, type, struct }: PlannedField): unknown {
  if (struct) return createFullMessage(struct);
  if (name === "host") return "b1.internal";
  if (name === "port") return 9092;
  return SAMPLE_VALUES[type] ?? 1;
}

const SAMPLE_VALUES: Readonly<Record<string, unknown>> = {
  bool: true,
  int64: 1n,
  uuid: "AAAAAAAAAAAAAAAAAAAAAQ",
  string: "x",
  bytes: Uint8Array.of(1),
  records: Uint8Array.of(1),
};

interface Host {
  readonly path: string;
  readonly address: string;
}

/** Returns the addresses in a message. It skips empty hosts, which are absent from the version. */
function findHosts(message: unknown, path: string): Host[] {
  if (Array.isArray(message)) return message.flatMap((element) => findHosts(element, path));
  if (typeof message !== "object" || message === null || ArrayBuffer.isView(message)) return [];
  const { host, port } = message as { host?: string; port?: number };
  const own = host && port !== undefined ? [{ path, address: `${host}:${port}` }] : [];
  return [
    ...own,
    ...Object.entries(message).flatMap(([name, inner]) => findHosts(inner, `${path}.${name}`)),
  ];
}

describe("rewriteAddresses", () => {
  it("rewrites only the broker addresses, in every version of every response", () => {
    const [rewritten, kept] = [new Set<string>(), new Set<string>()];
    for (const codec of messages.filter(({ type }) => type === "response")) {
      for (let version = codec.minVersion; version <= codec.maxVersion; version++) {
        const { plan } = getMessageVersion(codec, version);
        const roundTrip = (message: object) =>
          codec.decode(codec.encode(message, version), version);
        const original = roundTrip(createFullMessage(plan));
        const message = roundTrip(createFullMessage(plan));
        const changed = rewriteAddresses(message, RULES);
        const after = findHosts(roundTrip(message), codec.name);
        const moved = after.filter(({ address }) => address === "proxy.example.com:19092");
        expect([codec.name, version, changed]).toEqual([codec.name, version, moved.length]);
        for (const host of after) (moved.includes(host) ? rewritten : kept).add(host.path);
        expect(after.length).toBe(findHosts(original, codec.name).length);
        rewriteAddresses(message, INVERSE_RULES);
        expect(message).toEqual(original);
      }
    }
    expect([...rewritten].sort()).toEqual(ADDRESSES.brokersInResponses);
    expect([...kept].sort()).toEqual(ADDRESSES.streamsInstancesInResponses);
  });

  const advertised = (...brokers: object[]) => ({ brokers });
  const broker = { nodeId: 2, host: "b1.internal", port: 9092, rack: "r1", pod: "canary" };

  it("lets rules match on the node's ID, rack and pod", () => {
    for (const selector of ["node:2", "rack:r1", "pod:canary", "purpose:broker", "b1.internal"]) {
      const message = advertised({ ...broker });
      expect(rewriteAddresses(message, parseRedirector(`${selector} => gw:1`))).toBe(1);
      expect(message).toEqual(advertised({ ...broker, host: "gw", port: 1 }));
    }
    const byId = advertised({ ...broker });
    rewriteAddresses(byId, parseRedirector("node:1-3 => gw:{nodeId}+9000"));
    expect(byId).toEqual(advertised({ ...broker, host: "gw", port: 9002 }));
    const quorum = { nodes: [{ nodeId: 3, listeners: [{ host: "b1.internal", port: 9093 }] }] };
    expect(rewriteAddresses(quorum, parseRedirector("node:3 => gw:1"))).toBe(1);
    expect(quorum.nodes[0]?.listeners).toEqual([{ host: "gw", port: 1 }]);
    const cluster = advertised({ brokerId: 4, host: "::1", port: 9092 });
    expect(rewriteAddresses(cluster, parseRedirector("node:4 & ::/0 => [::2]:1"))).toBe(1);
    expect(cluster).toEqual(advertised({ brokerId: 4, host: "::2", port: 1 }));
    const leader = { currentLeader: { leaderId: 5, host: "b", port: 9093 } };
    expect(rewriteAddresses(leader, parseRedirector("node:5 => :+1"))).toBe(1);
    expect(leader.currentLeader).toEqual({ leaderId: 5, host: "b", port: 9094 });
  });

  it("uses the first of several targets, and does not count unchanged addresses", () => {
    const message = advertised({ ...broker }, { ...broker, host: "b2" }, { ...broker, host: "b3" });
    const rules = parseRedirector("b1.internal => a:1 | b:2; b2 => keep");
    expect(rewriteAddresses(message, rules)).toBe(1);
    const [first, ...rest] = message.brokers;
    expect(first).toEqual({ ...broker, host: "a", port: 1 });
    expect(rest).toEqual([{ ...broker, host: "b2" }, { ...broker, host: "b3" }]);
    expect(rewriteAddresses(message, parseRedirector("* => {host}:{port}"))).toBe(0);
  });

  it("ignores the empty placeholder address in an error response", () => {
    const message = { errorCode: 15, nodeId: -1, host: "", port: -1 };
    expect(rewriteAddresses(message, parseRedirector('* => reject "no"'))).toBe(0);
    expect(message).toEqual({ errorCode: 15, nodeId: -1, host: "", port: -1 });
  });

  it("throws if a rule rejects an address or produces an invalid port", () => {
    const rejecting = parseRedirector('* => reject "use the tunnel"');
    expect(() => rewriteAddresses(advertised({ ...broker }), rejecting)).toThrow(
      new Error("Cannot pass on the address b1.internal:9092: use the tunnel"),
    );
    const overflowing = parseRedirector("* => :+60000");
    expect(() => rewriteAddresses(advertised({ ...broker }), overflowing)).toThrow(
      "Cannot pass on the address b1.internal:9092: ",
    );
  });
});
