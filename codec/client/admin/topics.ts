// Creates topics, adds partitions to them, and deletes them.

import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { CreatePartitions } from "../../protocol/messages/create-partitions.ts";
import { CreateTopics } from "../../protocol/messages/create-topics.ts";
import { DeleteTopics } from "../../protocol/messages/delete-topics.ts";
import type { MetadataResponseTopic } from "../../protocol/messages/metadata.ts";
import { ClientError } from "../errors/client_error.ts";
import { requireEntry, throwOnError } from "../errors/response_errors.ts";
import { describeConfigs } from "./configs.ts";
import { awaitBrokers, fetchMetadata } from "./metadata.ts";
import type { Operation } from "./operation.ts";
import type { NewTopic } from "./types.ts";

/** The first version of CreateTopics in which -1 selects the broker's default (KIP-464). */
const FIRST_DEFAULTS_VERSION = 4;

interface TopicResult {
  readonly name: string | null;
  readonly errorCode: number;
  readonly errorMessage: string | null;
  /** Set to retry the topic although its error code, such as TOPIC_ALREADY_EXISTS, is final. */
  readonly isPostponed?: boolean;
}

export async function createTopics(
  operation: Operation,
  topics: readonly NewTopic[],
  ifNotExists: boolean,
): Promise<void> {
  const names = topics.map(({ name }) => name);
  const existing = new Set<string | null>();
  if (ifNotExists) {
    // Leave the existing topics out of the request. A service can then start even if its user is
    // not authorised to create topics, as long as they all exist.
    const metadata = await operation.retry(() => fetchMetadata(operation, names));
    for (const { name, errorCode } of metadata.topics) if (!errorCode) existing.add(name);
  }
  await changeTopics(operation, topics.filter(({ name }) => !existing.has(name)), async (some) => {
    const defaults = await operation.retry(() => findDefaults(operation, some));
    const metadata = await operation.retry(() => fetchMetadata(operation, names));
    const unknown = new Set(metadata.topics.filter(isUnknown).map(({ name }) => name));
    const response = await operation.change(CreateTopics, {
      timeoutMs: operation.remainingMs,
      topics: some.map(({ name, partitions, replicationFactor, configs = {} }) => ({
        name,
        numPartitions: partitions ?? defaults.partitions,
        replicationFactor: replicationFactor ?? defaults.replicationFactor,
        configs: Object.entries(configs).map(([name, value]) => ({ name, value })),
      })),
    }, "controller");
    return response.topics.map(({ name, errorCode, errorMessage }) => {
      const exists = errorCode === ErrorCode.TOPIC_ALREADY_EXISTS;
      // With ZooKeeper, the name of a deleted topic stays in use for a moment. If the controller
      // says that a topic exists but the metadata did not have it, try again.
      const isPostponed = exists && unknown.has(name);
      const isAccepted = exists && !isPostponed && ifNotExists;
      return {
        name,
        errorCode: isAccepted ? ErrorCode.NONE : errorCode,
        errorMessage,
        isPostponed,
      };
    });
  });
  const isVisible = (topic: MetadataResponseTopic | undefined) =>
    !!topic && (existing.has(topic.name) ? !topic.errorCode : hasLeaders(topic, 1));
  const behind = await awaitTopics(operation, names, isVisible, Infinity);
  if (behind.length === 0) return;
  const problem = `node ${behind[0]} has not learned of the leaders in time`;
  throw new ClientError(problem, { reason: "CALL_TIMEOUT", sent: "maybe", nodeId: behind[0] });
}

/**
 * Returns the partition count and the replication factor to send for topics that do not specify
 * them. That is -1, which selects the broker's default. A broker before Kafka 2.4 does not accept
 * -1, so we read the defaults from its configs.
 */
async function findDefaults(
  operation: Operation,
  topics: readonly NewTopic[],
): Promise<{ partitions: number; replicationFactor: number }> {
  const { client } = operation.context;
  const { nodeId, versions } = await client.ready("any", { timeoutMs: operation.limitMs });
  const isComplete = topics.every((topic) => topic.partitions && topic.replicationFactor);
  if (isComplete || (versions[ApiKey.CreateTopics]?.max ?? Infinity) >= FIRST_DEFAULTS_VERSION) {
    return { partitions: -1, replicationFactor: -1 };
  }
  const broker = nodeId >= 0 ? nodeId : operation.context.cluster.view.controllerId;
  const configs = await describeConfigs(operation, { broker });
  return {
    partitions: Number(configs["num.partitions"]?.value ?? 1),
    replicationFactor: Number(configs["default.replication.factor"]?.value ?? 1),
  };
}

export async function createPartitions(
  operation: Operation,
  topics: readonly { readonly name: string; readonly partitions: number }[],
): Promise<void> {
  await changeTopics(operation, topics, async (some) => {
    const { results } = await operation.change(CreatePartitions, {
      timeoutMs: operation.remainingMs,
      topics: some.map(({ name, partitions }) => ({ name, count: partitions, assignments: null })),
    }, "controller");
    return results;
  });
  const counts = new Map(topics.map(({ name, partitions }) => [name, partitions]));
  const isVisible = (it?: MetadataResponseTopic) => !!it && hasLeaders(it, counts.get(it.name!)!);
  operation.warnIfBehind(await awaitTopics(operation, [...counts.keys()], isVisible));
}

export async function deleteTopics(operation: Operation, names: readonly string[]): Promise<void> {
  await changeTopics(operation, names.map((name) => ({ name })), async (some) => {
    const topicNames = some.map(({ name }) => name);
    const request = { timeoutMs: operation.remainingMs, topicNames };
    return (await operation.change(DeleteTopics, request, "controller")).responses;
  });
  operation.warnIfBehind(await awaitTopics(operation, names, (it) => !it || isUnknown(it)));
}

/**
 * Calls `send` with the topics, and then again, while there is time, with those that the controller
 * has rejected for a temporary reason. At the end, it throws if any topic has failed.
 */
async function changeTopics<Topic extends { readonly name: string }>(
  operation: Operation,
  topics: readonly Topic[],
  send: (topics: readonly Topic[]) => Promise<readonly TopicResult[]>,
): Promise<void> {
  const { context } = operation;
  // These errors are safe to retry: the controller has certainly not made the change, and may
  // accept it later.
  const postponing: number[] = [ErrorCode.THROTTLING_QUOTA_EXCEEDED, ErrorCode.NOT_CONTROLLER];
  const failures: TopicResult[] = [];
  for (let pending = topics, attempts = 0; pending.length > 0; attempts++) {
    const results = new Map((await send(pending)).map((result) => [result.name, result]));
    const delayMs = context.getBackoffMs(attempts);
    const hasTime = 2 * delayMs < operation.remainingMs;
    const postponed: Topic[] = [];
    for (const topic of pending) {
      const result = requireEntry(results.get(topic.name), `topic "${topic.name}"`);
      const isPostponed = result.isPostponed || postponing.includes(result.errorCode);
      if (!result.errorCode) operation.succeeded.add(topic.name);
      else if (hasTime && isPostponed) postponed.push(topic);
      else failures.push(result);
    }
    pending = postponed;
    if (pending.length > 0) await context.tasks.sleep(delayMs);
  }
  throwOnError({ topics: failures });
}

/** @param isVisible Receives `undefined` for a topic that a broker's response leaves out. */
function awaitTopics(
  operation: Operation,
  names: readonly string[],
  isVisible: (topic: MetadataResponseTopic | undefined) => boolean,
  timeoutMs?: number,
): Promise<number[]> {
  return awaitBrokers(operation, async (broker) => {
    const { topics } = await fetchMetadata(broker, names);
    const byName = new Map(topics.map((topic) => [topic.name, topic]));
    // A user may be authorised to create a topic but not to describe it. We then cannot see the
    // change, so do not wait for it.
    return names.map((name) => byName.get(name)).every((topic) =>
      topic?.errorCode === ErrorCode.TOPIC_AUTHORIZATION_FAILED || isVisible(topic)
    );
  }, timeoutMs);
}

function isUnknown({ errorCode }: MetadataResponseTopic): boolean {
  return errorCode === ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
}

function hasLeaders({ partitions }: MetadataResponseTopic, minCount: number): boolean {
  return partitions.length >= minCount && partitions.every(({ leaderId }) => leaderId >= 0);
}
