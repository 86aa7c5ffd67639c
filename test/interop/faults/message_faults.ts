// Makes one request or response fail with `startProxy`, while a producer and a group are at work. Each
// scenario has its own proxy and topics, so they all run at the same time.

import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import { type ClusterClient, connectCluster, ErrorCode } from "../../../mod.ts";
import { CreateTopics, OffsetCommit, OffsetFetch } from "../../../codec/protocol/catalog/mod.ts";
import { type ProxyAction, type ProxyExchange, startProxy } from "../../../codec/proxy/mod.ts";
import type { History, HistoryEvent } from "../../client/history/history.ts";
import type { Cluster } from "../broker.ts";
import { eventually } from "../../support/eventually.ts";
import { readLogs } from "./observer.ts";
import { consume, type Context, produce } from "./recording_clients.ts";
import { nowMs, type Workload } from "./workloads.ts";
import { callUntilSuccess } from "../../support/until_success.ts";

type ErrorName = keyof typeof ErrorCode;
type Role = "producer" | "copy" | "classic" | "consumer";

interface Scenario {
  readonly name: string;
  readonly role: Role;
  readonly api: string;
  /** The fault hits this request of the API, counted from 1. */
  readonly occurrence: number;
  /** An error code replaces the result of a request that the broker has carried out. */
  readonly fault: "lost request" | "lost response" | "delayed request" | ErrorName;
}

const PARTITIONS = [0, 1];
const REQUEST_TIMEOUT_MS = 2_000;
const WAIT_LIMIT_MS = 120_000;
/** A delayed request holds up one other message for at most this long. JoinGroup can block. */
const OVERTAKING_LIMIT_MS = 1_000;

const SUBJECTS: Readonly<Record<Role, string>> = {
  producer: "an idempotent producer",
  copy: "a transactional copy",
  classic: "a classic group",
  consumer: "a KIP-848 group",
};

const POINTS: readonly [Role, api: string, occurrence: number, ...errors: ErrorName[]][] = [
  ["producer", "InitProducerId", 1, "COORDINATOR_LOAD_IN_PROGRESS"],
  ["producer", "Produce", 1, "NOT_LEADER_OR_FOLLOWER"],
  ["producer", "Produce", 4, "NOT_ENOUGH_REPLICAS_AFTER_APPEND"],
  ["copy", "InitProducerId", 1, "NOT_COORDINATOR"],
  ["copy", "Produce", 3, "REQUEST_TIMED_OUT"],
  ["copy", "TxnOffsetCommit", 2, "COORDINATOR_NOT_AVAILABLE", "ILLEGAL_GENERATION"],
  ["copy", "EndTxn", 2, "NOT_COORDINATOR", "UNKNOWN_SERVER_ERROR"],
  // The first JoinGroup request only obtains a member ID.
  ["classic", "JoinGroup", 2, "NOT_COORDINATOR"],
  ["classic", "SyncGroup", 1, "REBALANCE_IN_PROGRESS"],
  ["classic", "OffsetCommit", 2, "REQUEST_TIMED_OUT", "ILLEGAL_GENERATION"],
  ["classic", "Fetch", 4, "NOT_LEADER_OR_FOLLOWER"],
  ["consumer", "ConsumerGroupHeartbeat", 1, "COORDINATOR_NOT_AVAILABLE"],
  ["consumer", "ConsumerGroupHeartbeat", 2, "NOT_COORDINATOR", "FENCED_MEMBER_EPOCH"],
  ["consumer", "OffsetCommit", 2, "STALE_MEMBER_EPOCH"],
];

/** @param isKafka4 Kafka 3 has no KIP-848, and applies a delayed EndTxn to the next transaction. */
export function listScenarios(isKafka4: boolean): Scenario[] {
  return POINTS.flatMap(([role, api, occurrence, ...errors]) =>
    (["lost request", "lost response", "delayed request", ...errors] as const).map((fault) => {
      const name = `${SUBJECTS[role]} meets ${
        fault.replace(/^[a-z]/, "a $&")
      } at ${api} ${occurrence}`;
      return { name, role, api, occurrence, fault };
    })
  ).filter(({ role, fault }) =>
    isKafka4 || role !== "consumer" && !(role === "copy" && fault === "delayed request")
  );
}

/** Runs the scenarios, and returns the history of each. One fails unless its fault has happened. */
export async function runScenarios(
  cluster: Cluster,
  scenarios: readonly Scenario[],
): Promise<PromiseSettledResult<History>[]> {
  const bootstrapServers = cluster.ports.map((port) => `127.0.0.1:${port}`).join();
  const groups = scenarios.map(({ role }, i) => createWorkload(role, `scenario-${i}`));
  const listTopics = ({ topics, copiesTo }: Workload) => [...topics, ...copiesTo ? [copiesTo] : []];
  const names = groups.flatMap(listTopics);
  const admin = await connectCluster({ bootstrapServers });
  const configs = [{ name: "min.insync.replicas", value: "1" }];
  const sizes = { numPartitions: PARTITIONS.length, replicationFactor: 1, configs };
  const topics = names.map((name) => ({ name, ...sizes }));
  await callUntilSuccess(admin, CreateTopics, { topics, timeoutMs: 60_000 });
  const outcomes = await Promise.allSettled(
    scenarios.map((scenario, i) => runScenario(scenario, groups[i]!, bootstrapServers, admin)),
  );
  await admin.close();
  const allLogs = await readLogs(cluster, names);
  return outcomes.map((outcome, i) => {
    if (outcome.status === "rejected") return outcome;
    const logs = allLogs.filter(({ topic }) => listTopics(groups[i]!).includes(topic));
    return { ...outcome, value: { events: outcome.value, logs, groups: [groups[i]!] } };
  });
}

function createWorkload(role: Role, name: string): Workload {
  // The timeout of JoinGroup follows from these.
  const classic = { sessionTimeoutMs: 6_000, heartbeatIntervalMs: 500, maxPollIntervalMs: 6_000 };
  const options = {
    ...role === "consumer" ? { groupProtocol: role } : role === "classic" && classic,
    autoCommitIntervalMs: 250,
  };
  return { name, topics: [name], options, ...role === "copy" && { copiesTo: `${name}-output` } };
}

async function runScenario(
  scenario: Scenario,
  group: Workload,
  bootstrapServers: string,
  admin: ClusterClient,
): Promise<HistoryEvent[]> {
  const { name } = group;
  const events: HistoryEvent[] = [];
  const record: Context["record"] = (event) => {
    if (event.type !== "note") events.push({ ...event, atMs: nowMs() });
  };
  const fault = new Fault(scenario);
  const proxy = await startProxy({
    bootstrapServers,
    intercept(exchange) {
      if (exchange.is(OffsetCommit)) {
        exchange.response?.topics[0]?.partitions.forEach(
          ({ partitionIndex: partition, errorCode }) => {
            const { committedOffset } = exchange.request.topics[0]!.partitions
              .find(({ partitionIndex }) => partitionIndex === partition)!;
            const offset = Number(committedOffset);
            if (!errorCode) {
              record({ type: "committed", group: name, topic: name, partition, offset });
            }
          },
        );
      }
      return fault.intercept(exchange);
    },
  });
  const createContext = (hasFault: boolean): Context => ({
    options: hasFault
      ? {
        bootstrapServers: proxy.bootstrapServers,
        requestTimeoutMs: REQUEST_TIMEOUT_MS,
        retryConnect: true,
      }
      : { bootstrapServers, requestTimeoutMs: 30_000 },
    name,
    slot: "a",
    partitions: PARTITIONS,
    record,
    work: (_, durationMs) => sleep(durationMs / 10),
  });
  const [producing, consuming] = [new AbortController(), new AbortController()];
  const producer = produce(createContext(scenario.role === "producer"), name, producing.signal);
  const consumer = consume(createContext(scenario.role !== "producer"), group, consuming.signal);
  const listAcknowledged = () =>
    events.flatMap((it) => it.type === "acknowledged" && it.topic === name ? [it] : []);

  const control = async () => {
    await eventually(
      () => expect(fault.isOver, "the fault has happened").toBe(true),
      WAIT_LIMIT_MS,
    );
    const count = listAcknowledged().length + 4 * PARTITIONS.length;
    await eventually(() => expect(listAcknowledged().length).toBeGreaterThan(count), WAIT_LIMIT_MS);
    producing.abort();
    await producer;
    const ends = PARTITIONS.map((index) =>
      listAcknowledged().filter((it) => it.partition === index).length
    );
    const request = { groupId: name, topics: [{ name, partitionIndexes: PARTITIONS }] };
    await eventually(async () => {
      await sleep(250);
      const { topics } = await admin.call(OffsetFetch, request, {
        route: { coordinator: "group", key: name },
      });
      const offsets = topics[0]!.partitions.map(({ committedOffset }) => Number(committedOffset));
      expect(offsets, "the committed offsets").toEqual(ends);
    }, WAIT_LIMIT_MS);
    consuming.abort();
  };
  try {
    await Promise.all([producer, consumer, control()]);
    return events;
  } finally {
    producing.abort();
    consuming.abort();
    await proxy.close();
  }
}

/**
 * Injects the fault of a scenario once. A delayed request is held until the client has timed out and
 * repeated it. It then reaches the broker in the middle of later work, such as the next transaction.
 */
class Fault {
  #state: "waiting" | "sent" | "held" | "repeated" | "over" = "waiting";
  readonly #scenario: Scenario;
  /** The requests of the API so far. */
  readonly #requests: ProxyExchange[] = [];
  /** The connection of each response of the API so far. */
  readonly #responses: number[] = [];
  #release = () => {};
  #onResponse = () => {};

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
  }

  get isOver(): boolean {
    return this.#state === "over";
  }

  intercept(exchange: ProxyExchange): ProxyAction | Promise<ProxyAction> {
    const { role, api, occurrence, fault } = this.#scenario;
    const laterApi = role === "producer" || role === "copy"
      ? "Produce"
      : api === "OffsetCommit"
      ? api
      : "Fetch";
    if (this.#state === "repeated" && exchange.api === laterApi && exchange.response) {
      this.#state = "sent";
      this.#release();
      const response = new Promise<void>((resolve) => this.#onResponse = resolve);
      return Promise.race([response, sleep(OVERTAKING_LIMIT_MS)]);
    }
    if (exchange.api !== api || this.isOver) return;
    if (exchange.response) return this.#interceptResponse(exchange);
    if (this.#requests.push(exchange) !== occurrence) return;
    if (fault === "lost request") {
      this.#state = "over";
      return "close";
    }
    this.#state = fault === "delayed request" ? "held" : "sent";
    if (this.#state === "held") return new Promise<void>((resolve) => this.#release = resolve);
  }

  #interceptResponse({ connection, nodeId, response }: ProxyExchange): ProxyAction {
    const { api, occurrence, fault } = this.#scenario;
    this.#responses.push(connection);
    const target = this.#requests[occurrence - 1];
    if (!target) return;
    if (connection !== target.connection) {
      // Any broker can respond to InitProducerId.
      const isRepeated = nodeId === target.nodeId || api === "InitProducerId";
      if (this.#state === "held" && isRepeated) this.#state = "repeated";
      return;
    }
    const sent = this.#requests.slice(0, occurrence).filter((it) => it.connection === connection);
    if (this.#responses.filter((it) => it === connection).length < sent.length) return;
    this.#state = "over";
    if (fault === "lost response") return "close";
    if (fault === "delayed request") return this.#onResponse();
    expect(setErrorCodes(response!, ErrorCode[fault as ErrorName])).toBe(true);
  }
}

/** Sets the innermost `errorCode` fields of a response, and returns whether it has any. */
function setErrorCodes(struct: object, errorCode: number): boolean {
  const children = Object.values(struct).filter(Array.isArray).flat().filter((it) =>
    Object(it) === it
  );
  if (children.map((child) => setErrorCodes(child, errorCode)).includes(true)) return true;
  if ("errorCode" in struct) struct.errorCode = errorCode;
  return "errorCode" in struct;
}
