// Tests how the proxy finds addresses, and what it assumes about Kafka's schemas.

import { describe, expect, it } from "vitest";
import type { StructShape } from "../../codec/protocol/json/mod.ts";
import { shapes } from "../../codec/protocol/catalog/shapes.ts";
import { messages } from "../../codec/protocol/catalog/registry.ts";
import { findAddressFields, removeUnknownAddresses } from "../../codec/proxy/addresses.ts";
import { utf8 } from "../support/bytes.ts";
import { range } from "../support/lists.ts";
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
    const advice = "List a new field in this file. The proxy must rewrite the addresses of brokers";
    expect(found.addresses.sort(), advice).toEqual(Object.values(ADDRESSES).flat().sort());
    expect(found.others.sort(), advice).toEqual([...OTHER_HOST_FIELDS].sort());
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

describe("findAddressFields", () => {
  it("finds exactly the brokers' addresses, in every version of every response", () => {
    const [found, kept] = [new Set<string>(), new Set<string>()];
    for (const codec of messages.filter(({ type }) => type === "response")) {
      for (let version = codec.minVersion; version <= codec.maxVersion; version++) {
        const { plan } = getMessageVersion(codec, version);
        const roundTrip = (message: object) =>
          codec.decode(codec.encode(message, version), version);
        const message = roundTrip(createFullMessage(plan));
        for (const { struct, broker } of findAddressFields(message).known) {
          expect(broker).toMatchObject({ nodeId: 1, host: "b1.internal", port: 9092 });
          Object.assign(struct, { host: "proxy", port: 1 });
        }
        for (const { path, address } of findHosts(roundTrip(message), codec.name)) {
          (address === "proxy:1" ? found : kept).add(path);
        }
      }
    }
    expect([...found].sort()).toEqual(ADDRESSES.brokersInResponses);
    expect([...kept].sort()).toEqual(ADDRESSES.streamsInstancesInResponses);
  });

  it("ignores the placeholder in an error response, but not an empty host with a port", () => {
    const count = (port: number) => findAddressFields({ nodeId: -1, host: "", port }).known.length;
    expect([-1, 0, 9092].map(count)).toEqual([0, 0, 1]);
  });
});

describe("removeUnknownAddresses", () => {
  it("removes the fields that it has no time to search, unless they are too short for a host", () => {
    const brokers = range(400).map((i) => ({ host: `broker-${i}.internal`, port: 9092 }));
    const texts = ["at broker-7.internal", "x".repeat(100), "x".repeat(300_000), "short"];
    const message = { unknownTaggedFields: texts.map((text, tag) => ({ tag, data: utf8(text) })) };
    expect(removeUnknownAddresses(findAddressFields(message), brokers)).toBe(true);
    expect(message.unknownTaggedFields.map(({ tag }) => tag)).toEqual([1, 3]);
  });

  it("removes a field that is nothing but the shortest host", () => {
    const brokers = ["b1", "broker-2"].map((host) => ({ host, port: 9092 }));
    const texts = ["b", "b1", "b2"];
    const message = { unknownTaggedFields: texts.map((text, tag) => ({ tag, data: utf8(text) })) };
    expect(removeUnknownAddresses(findAddressFields(message), brokers)).toBe(true);
    expect(message.unknownTaggedFields.map(({ tag }) => tag)).toEqual([0, 2]);
  });

  it("keeps a field whose search costs exactly the limit, but not one byte more", () => {
    // Searching 99,984 bytes, plus 16 for the start, for 1,000 hosts costs 100 million.
    const brokers = range(1_000).map((i) => ({ host: `broker-${i}`, port: 9092 }));
    const isRemoved = (length: number) => {
      const message = { unknownTaggedFields: [{ tag: 0, data: new Uint8Array(length) }] };
      return removeUnknownAddresses(findAddressFields(message), brokers);
    };
    expect([99_984, 99_985].map(isRemoved)).toEqual([false, true]);
  });

  it("keeps at most 1,000 fields of a struct", () => {
    const message = { unknownTaggedFields: range(1_001).map((tag) => ({ tag, data: utf8("") })) };
    expect(removeUnknownAddresses(findAddressFields(message), [])).toBe(true);
    expect(message.unknownTaggedFields.length).toBe(1_000);
  });
});
