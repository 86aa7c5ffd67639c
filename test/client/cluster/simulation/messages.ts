// The requests of the simulation. Each contains a unique token, so that the invariant checks can
// recognise a call on the wire and at the broker.

import { decodeRequestFrame } from "kafka-wire";
import type { CallCommand, Route } from "kafka-wire/client-parts";
import { CreateTopics, CreateTopicsServer } from "kafka-wire/messages/create-topics";
import { DescribeConfigs, DescribeConfigsServer } from "kafka-wire/messages/describe-configs";
import { Heartbeat, HeartbeatServer } from "kafka-wire/messages/heartbeat";
import { Produce, ProduceServer } from "kafka-wire/messages/produce";
import { encodePlainBatch } from "kafka-wire/records";
import type { ServerApi } from "kafka-wire/runtime";
import type { FakeCluster } from "kafka-wire/testing";

// deno-lint-ignore no-explicit-any
type AnyMessage = any;

const SERVER_APIS: readonly ServerApi<AnyMessage, AnyMessage>[] = [
  CreateTopicsServer,
  DescribeConfigsServer,
  HeartbeatServer,
  ProduceServer,
];

/** Returns a request that only the right kind of node accepts. */
export function createRequest(
  route: Route,
  token: number,
  kafka: FakeCluster,
): Pick<CallCommand, "api" | "message"> {
  if (route === "controller") {
    const topic = {
      name: `${token}`,
      numPartitions: 1,
      replicationFactor: 1,
      assignments: [],
      configs: [],
    };
    return { api: CreateTopics, message: { topics: [topic], timeoutMs: 1_000 } };
  }
  if (typeof route === "object" && "coordinator" in route) {
    return {
      api: Heartbeat,
      message: { groupId: route.key, generationId: 1, memberId: `${token}` },
    };
  }
  if (typeof route === "object" && "leader" in route) {
    const { name, topicId } = kafka.topic(route.leader)!;
    const value = new Uint8Array(4);
    new DataView(value.buffer).setInt32(0, token);
    const records = encodePlainBatch({ records: [{ timestamp: 0n, value }] });
    const topicData = [{ name, topicId, partitionData: [{ index: route.partition, records }] }];
    return { api: Produce, message: { acks: -1, timeoutMs: 1_000, topicData } };
  }
  const resources = [{ resourceType: 4, resourceName: `${token}`, configurationKeys: null }];
  return { api: DescribeConfigs, message: { resources } };
}

export function readToken(apiKey: number, request: AnyMessage): number {
  if (apiKey === DescribeConfigs.key) return Number(request.resources[0].resourceName);
  if (apiKey === CreateTopics.key) return Number(request.topics[0].name);
  if (apiKey === Heartbeat.key) return Number(request.memberId);
  // The record's value is followed only by its header count.
  const batch: Uint8Array = request.topicData[0].partitionData[0].records;
  return new DataView(batch.buffer, batch.byteOffset).getInt32(batch.length - 5);
}

/** Returns the token in a request frame, or `undefined` for the cluster's own requests. */
export function readFrameToken(apiKey: number, frame: Uint8Array): number | undefined {
  const api = SERVER_APIS.find(({ key }) => key === apiKey);
  return api && readToken(apiKey, decodeRequestFrame(api, frame).body);
}

/** Returns the error code of a response, and the token if the response repeats it. */
export function readResult(
  apiKey: number,
  response: AnyMessage,
): { token?: number; errorCode: number } {
  if (apiKey === Heartbeat.key) return { errorCode: response.errorCode };
  if (apiKey === Produce.key) {
    return { errorCode: response.responses[0].partitionResponses[0].errorCode };
  }
  const [{ name, resourceName, errorCode }] = response.results ?? response.topics;
  const bytes = response.unknownTaggedFields?.[0]?.data;
  const token = Number(bytes ? new TextDecoder().decode(bytes) : name ?? resourceName);
  return { token, errorCode };
}

// These lists are independent of the library's on purpose.
const LEADER_ERRORS = [3, 5, 6, 9, 13, 56, 72, 74, 80, 83, 84, 100, 103];
const COORDINATOR_ERRORS = [14, 15, 16];
const NOT_CONTROLLER = 41;

/** Returns whether an error code proves that a request had no effect. */
export function provesNoEffect(apiKey: number, code: number, usesControllers: boolean): boolean {
  if (code === 13 || code === 56 || code === 6 && apiKey === Produce.key) return false;
  if (code === NOT_CONTROLLER) return !usesControllers;
  return LEADER_ERRORS.includes(code) || COORDINATOR_ERRORS.includes(code);
}

/** Returns whether the cluster must retry a call that receives this error code. */
export function requiresRetry(
  { route, idempotent, api }: CallCommand,
  code: number,
  usesControllers: boolean,
): boolean {
  if (!idempotent && !provesNoEffect(api.key, code, usesControllers)) return false;
  if (code === NOT_CONTROLLER) return true;
  if (typeof route !== "object") return false;
  return "coordinator" in route
    ? COORDINATOR_ERRORS.includes(code)
    : "leader" in route && LEADER_ERRORS.includes(code);
}
