// Builds the Kafka frames that the capture tests decode.

import { ApiVersions, ApiVersionsServer } from "../../../codec/protocol/messages/api-versions.ts";
import {
  BrokerRegistration,
  BrokerRegistrationServer,
} from "../../../codec/protocol/messages/broker-registration.ts";
import { Fetch, FetchServer } from "../../../codec/protocol/messages/fetch.ts";
import { Heartbeat, HeartbeatServer } from "../../../codec/protocol/messages/heartbeat.ts";
import { Metadata, MetadataServer } from "../../../codec/protocol/messages/metadata.ts";
import { Produce, ProduceServer } from "../../../codec/protocol/messages/produce.ts";
import {
  SaslHandshake,
  SaslHandshakeServer,
} from "../../../codec/protocol/messages/sasl-handshake.ts";
import { encodePlainBatch } from "../../../codec/protocol/records/mod.ts";
import type { TaggedField } from "../../../codec/protocol/wire/mod.ts";
import { encodeRequestFrame, encodeResponseFrame } from "../../../mod.ts";
import { concat } from "../../support/bytes.ts";
import { ascii, pack } from "../../support/capture_writer.ts";

/** Concatenates the parts and adds a size prefix. */
export function framed(...parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const rest = concat(...parts);
  return pack([[4, rest.length], rest]);
}

/** Builds a request with a version 1 header and an arbitrary body. */
export function request(
  apiKey: number,
  version: number,
  correlationId: number,
  body: Uint8Array = concat(),
  clientId = "made",
): Uint8Array<ArrayBuffer> {
  const name = new TextEncoder().encode(clientId);
  return framed(
    pack([[2, apiKey], [2, version], [4, correlationId], [2, name.length], name]),
    body,
  );
}

/** Builds a response with a version 0 header and an arbitrary body. */
export function response(
  correlationId: number,
  body: Uint8Array = concat(),
): Uint8Array<ArrayBuffer> {
  return framed(pack([[4, correlationId]]), body);
}

export function metadataRequest(
  correlationId: number,
  version = 12,
  clientId: string | null = "made",
) {
  return encodeRequestFrame(Metadata, { correlationId, clientId }, { topics: [] }, version);
}

export function metadataResponse(
  correlationId: number,
  version = 12,
  tag?: TaggedField,
  topics = 2,
) {
  const brokers = [1, 2].map((nodeId) => ({
    nodeId,
    host: `broker-${nodeId}`,
    port: 9092,
    rack: "r",
    ...(tag && { unknownTaggedFields: [tag] }),
  }));
  const message = {
    brokers,
    clusterId: "cluster",
    controllerId: 1,
    topics: Array.from({ length: topics }, (_, i) => ({
      errorCode: 0,
      name: `topic-${i}`,
      topicId: topicId(i),
      partitions: [],
    })),
  };
  const withoutTopicIds = {
    ...message,
    topics: message.topics.map(({ topicId: _, ...rest }) => rest),
  };
  const header = { correlationId };
  return encodeResponseFrame(
    MetadataServer,
    header,
    version >= 10 ? message : withoutTopicIds,
    version,
  );
}

export function topicId(i: number): string {
  return `AAAAAAAAAAAAAAAAAAAB${String.fromCharCode(65 + i % 26)}A`;
}

export function apiVersionsRequest(correlationId: number, version = 3) {
  const message = version >= 3 ? { clientSoftwareName: "made", clientSoftwareVersion: "1" } : {};
  return encodeRequestFrame(ApiVersions, { correlationId, clientId: "made" }, message, version);
}

export function apiVersionsResponse(correlationId: number, version = 3, errorCode = 0) {
  const message = { errorCode, apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: 3 }] };
  return encodeResponseFrame(ApiVersionsServer, { correlationId }, message, version);
}

export function heartbeatRequest(correlationId: number) {
  const message = { groupId: "g", generationId: 1, memberId: "m" };
  return encodeRequestFrame(Heartbeat, { correlationId, clientId: "made" }, message, 0);
}

export function heartbeatResponse(correlationId: number) {
  return encodeResponseFrame(HeartbeatServer, { correlationId }, { errorCode: 0 }, 0);
}

export function produceRequest(correlationId: number, acks: number, version = 9) {
  const message = { acks, timeoutMs: 1000, topicData: [] };
  return encodeRequestFrame(Produce, { correlationId, clientId: "made" }, message, version);
}

export function handshakeRequest(correlationId: number, mechanism: string, version = 0) {
  const header = { correlationId, clientId: "made" };
  return encodeRequestFrame(SaslHandshake, header, { mechanism }, version);
}

export function handshakeResponse(correlationId: number, version = 0) {
  const message = { errorCode: 0, mechanisms: ["PLAIN", "SCRAM-SHA-256"] };
  return encodeResponseFrame(SaslHandshakeServer, { correlationId }, message, version);
}

export function registrationRequest(correlationId: number, version = 4) {
  const message = {
    brokerId: 1,
    clusterId: "cluster",
    incarnationId: topicId(1),
    listeners: [{ name: "PLAINTEXT", host: "broker-1", port: 9092, securityProtocol: 0 }],
    features: [],
    rack: null,
  };
  const header = { correlationId, clientId: "1" };
  return encodeRequestFrame(BrokerRegistration, header, message, version);
}

export function registrationResponse(correlationId: number, version = 4) {
  const message = { throttleTimeMs: 0, errorCode: 0, brokerEpoch: 7n };
  return encodeResponseFrame(BrokerRegistrationServer, { correlationId }, message, version);
}

export function createBatch(...values: readonly string[]): Uint8Array {
  const records = values.map((value, i) => ({ timestamp: BigInt(1_000 + i), value: ascii(value) }));
  return encodePlainBatch({ records });
}

/** Identifies a topic by name or, in newer versions, by ID. */
export type Topic = { readonly topic: string } | { readonly topicId: string };

export function fetchRequest(correlationId: number, version: number, topic: Topic) {
  const partitions = [{ partition: 0, fetchOffset: 4n, partitionMaxBytes: 1_000 }];
  const message = { maxWaitMs: 500, minBytes: 1, topics: [{ ...topic, partitions }] };
  return encodeRequestFrame(Fetch, { correlationId, clientId: "made" }, message, version);
}

export function fetchResponse(
  correlationId: number,
  version: number,
  topic: Topic,
  records: Uint8Array | null,
  highWatermark = 9n,
) {
  const partition = { partitionIndex: 0, errorCode: 0, highWatermark, records };
  const message = { responses: [{ ...topic, partitions: [partition] }] };
  return encodeResponseFrame(FetchServer, { correlationId }, message, version);
}

export function produceRecordsRequest(
  correlationId: number,
  version: number,
  records: Uint8Array,
  topic = "orders",
) {
  const topicData = [{ name: topic, partitionData: [{ index: 3, records }] }];
  const message = { acks: -1, timeoutMs: 1_000, topicData };
  return encodeRequestFrame(Produce, { correlationId, clientId: "made" }, message, version);
}

export function produceRecordsResponse(correlationId: number, version: number, baseOffset = 40n) {
  const partitionResponses = [{ index: 3, errorCode: 0, baseOffset }];
  const message = { responses: [{ name: "orders", partitionResponses }] };
  return encodeResponseFrame(ProduceServer, { correlationId }, message, version);
}
