// Reads the brokers and the topics. The cluster client's cache could be out of date, so each
// operation sends a request of its own.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import {
  Metadata,
  type MetadataResponse,
  type MetadataResponseTopic,
} from "../../protocol/messages/metadata.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import type { Route } from "../cluster/inputs.ts";
import { toPartitions } from "../cluster/metadata_messages.ts";
import type { ClusterNode, ClusterPartition } from "../cluster/view.ts";
import { ClientError } from "../errors/client_error.ts";
import { requireEntry, throwOnError } from "../errors/response_errors.ts";
import { type Caller, compareText, type Operation } from "./operation.ts";
import type { TopicDescription } from "./types.ts";

/** How long a broker may take to respond before it counts as unreachable. */
const REACHABLE_MS = 3_000;
const POLL_INTERVAL_MS = 20;
const MAX_POLL_INTERVAL_MS = 500;

/**
 * Sends a Metadata request that does not create missing topics.
 *
 * @param names The topics, or `null` for all.
 */
export function fetchMetadata(
  caller: Caller,
  names: readonly string[] | null,
): Promise<MetadataResponse> {
  const topics = names && [...new Set(names)].map((name) => ({ name }));
  return caller.call(Metadata, { topics, allowAutoTopicCreation: false });
}

export function listNodes({ brokers }: MetadataResponse): ClusterNode[] {
  return brokers.map(({ nodeId, host, port, rack, pod }) => ({ nodeId, host, port, rack, pod }))
    .sort((a, b) => a.nodeId - b.nodeId);
}

export async function describeTopics(
  caller: Caller,
  names?: readonly string[],
): Promise<TopicDescription[]> {
  const { topics } = await fetchMetadata(caller, names ?? null);
  if (!names) {
    return topics.filter(({ isInternal }) => !isInternal).map(toDescription)
      .sort((a, b) => compareText(a.name, b.name));
  }
  throwOnTopicError(topics);
  return requireTopics(names, topics).map(toDescription);
}

/** Returns the entries of these topics in a Metadata response, or throws if one is left out. */
export function requireTopics(
  names: readonly string[],
  topics: readonly MetadataResponseTopic[],
): MetadataResponseTopic[] {
  const byName = new Map(topics.map((topic) => [topic.name, topic]));
  return names.map((name) => requireEntry(byName.get(name), `topic "${name}"`));
}

/**
 * Throws if a topic in a Metadata response has an error. The errors of its partitions are ignored,
 * because a partition without a leader has an error code but can still be described.
 */
export function throwOnTopicError(topics: readonly MetadataResponseTopic[]): void {
  throwOnError({ topics: topics.map(({ name, errorCode }) => ({ name, errorCode })) });
}

export function toDescription(topic: MetadataResponseTopic): TopicDescription {
  return {
    name: topic.name!,
    topicId: topic.topicId === ZERO_UUID ? undefined : topic.topicId,
    partitions: toPartitions(topic.partitions, true),
  };
}

/**
 * Throws a transient error if a partition has no leader. The message names the brokers that have
 * its replicas.
 */
export function requireLeader(
  topic: string,
  { partition, leaderId, replicas }: ClusterPartition,
): void {
  if (leaderId >= 0) return;
  const nodes = `node${replicas.length === 1 ? "" : "s"} ${replicas.join(", ")}`;
  throw new ClientError(`partition ${topic}-${partition} has no leader. It is stored on ${nodes}`, {
    reason: "ERROR_RESPONSE",
    errorCode: ErrorCode.LEADER_NOT_AVAILABLE,
    advice: "Start the brokers that are down.",
    topic,
    partition,
  });
}

/**
 * Polls every reachable broker until it shows a change that we have just made. The controller
 * responds before the brokers have learned of the change, so without this wait the application's
 * next request could still find the old state.
 *
 * @param isVisible Returns whether one broker shows the change. Its argument sends every request to
 *   that broker.
 * @param timeoutMs How long to wait. It is short by default, because the change will never show if
 *   another client has undone it meanwhile.
 * @returns The IDs of the brokers that still show the old state when the time is up.
 */
export async function awaitBrokers(
  operation: Operation,
  isVisible: (broker: Caller) => Promise<boolean>,
  timeoutMs: number = REACHABLE_MS,
): Promise<number[]> {
  const { clock, tasks, cluster } = operation.context;
  const deadlineMs = Math.min(clock.nowMs() + timeoutMs, operation.deadlineMs);
  const ignore = (error: unknown) => {
    if (!(error instanceof ClientError) || error.reason === "CLOSED") throw error;
  };
  const at = (defaultRoute: Route): Caller => ({
    remainingMs: REACHABLE_MS,
    call: (api, request, route = defaultRoute) => operation.call(api, request, route, REACHABLE_MS),
  });
  const metadata = await fetchMetadata(at("any"), []).catch(ignore);
  const behind: number[] = [];
  await Promise.all((metadata?.brokers ?? cluster.view.nodes).map(async ({ nodeId }) => {
    for (let delayMs = POLL_INTERVAL_MS;; delayMs = Math.min(2 * delayMs, MAX_POLL_INTERVAL_MS)) {
      const isBehind = await isVisible(at({ node: nodeId })).catch(ignore) === false;
      if (!isBehind) return;
      if (clock.nowMs() + 2 * delayMs >= deadlineMs) return behind.push(nodeId);
      await tasks.sleep(delayMs);
    }
  }));
  return behind.sort((a, b) => a - b);
}
