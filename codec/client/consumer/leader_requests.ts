// The requests that a consumer sends to partition leaders. Each function makes one attempt, and
// returns the response's entries by `formatPartition`.

import { IsolationLevel, OffsetSpec } from "../../protocol/enums.ts";
import { Fetch, type FetchResponse } from "../../protocol/messages/fetch.ts";
import { ListOffsets } from "../../protocol/messages/list-offsets.ts";
import { OffsetForLeaderEpoch } from "../../protocol/messages/offset-for-leader-epoch.ts";
import { ZERO_UUID } from "../../protocol/wire/mod.ts";
import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { ClientError } from "../errors/client_error.ts";
import type { Route } from "../cluster/inputs.ts";
import { addContext, toClientError } from "../errors/causes.ts";
import { nestByTopic } from "../context/topics.ts";
import {
  describePartition,
  formatPartition,
  groupByLeader,
  type TopicPartition,
} from "../cluster/partitions.ts";
import { createResponseError } from "../errors/response_errors.ts";
import type { ConsumerContext } from "./context.ts";
import type { AssignedPartition, EpochOffset } from "./partition.ts";

export type Results<Result> = ReadonlyMap<string, Result & { readonly errorCode: number }>;
export type FetchResult = FetchResponse["responses"][number]["partitions"][number];

const CONSUMER_REPLICA_ID = -1;

/** Returns `undefined` if a quota has made the broker hold back its whole response (KIP-219). */
export async function fetchRecords(
  context: ConsumerContext,
  route: Route,
  partitions: readonly AssignedPartition[],
  maxWaitMs: number,
  partitionMaxBytes: number,
): Promise<Results<FetchResult> | undefined> {
  const { fetchMinBytes, fetchMaxBytes, receiveMaxFrameBytes, requestTimeoutMs } = context.settings;
  // The order decides which partitions get records, so as in Java, a topic can occur more than once.
  const runs: AssignedPartition[][] = [];
  for (const [i, partition] of partitions.entries()) {
    if (partition.topic !== partitions[i - 1]?.topic) runs.push([]);
    runs.at(-1)!.push(partition);
  }
  const topics = runs.map((run) => ({
    topic: run[0]!.topic,
    topicId: context.cluster.view.topicIdOf(run[0]!.topic) ?? ZERO_UUID,
    partitions: run.map(({ partition, leaderEpoch, buffer }) => ({
      partition,
      currentLeaderEpoch: leaderEpoch,
      fetchOffset: buffer!.fetchOffset,
      partitionMaxBytes,
    })),
  }));
  const request = {
    maxWaitMs,
    minBytes: fetchMinBytes,
    // The limit counts only records, and a response has other fields too.
    maxBytes: Math.min(fetchMaxBytes, receiveMaxFrameBytes >> 1),
    isolationLevel: getIsolationLevel(context),
    topics,
  };
  const response = await context.call(Fetch, request, route, requestTimeoutMs + maxWaitMs);
  if (response.errorCode !== ErrorCode.NONE) throw createResponseError(response.errorCode);
  if (response.throttleTimeMs > 0 && response.responses.length === 0) return undefined;
  return new Map(
    response.responses.flatMap(({ topic, partitions }) =>
      partitions.map((it) => [formatPartition({ topic, partition: it.partitionIndex }), it])
    ),
  );
}

export async function listOffsets(
  context: ConsumerContext,
  route: Route,
  queries: readonly (TopicPartition & { leaderEpoch: number; timestamp: bigint })[],
  timeoutMs?: number,
): Promise<Results<EpochOffset>> {
  const request = {
    replicaId: CONSUMER_REPLICA_ID,
    isolationLevel: getIsolationLevel(context),
    timeoutMs: context.settings.requestTimeoutMs,
    topics: nestByTopic(queries, ({ partition, leaderEpoch, timestamp }) => (
      { partitionIndex: partition, currentLeaderEpoch: leaderEpoch, timestamp }
    ), (name, partitions) => ({ name, partitions })),
  };
  const { topics } = await context.call(ListOffsets, request, route, timeoutMs);
  // Only the search for a time can find nothing. Every log has a start and an end.
  const searches = new Set(queries.filter(({ timestamp }) => timestamp >= 0n).map(formatPartition));
  return new Map(
    topics.flatMap(({ name: topic, partitions }) =>
      partitions.map((it) => {
        const key = formatPartition({ topic, partition: it.partitionIndex });
        const isMissing = it.errorCode === ErrorCode.NONE && it.offset < 0n && !searches.has(key);
        return [key, isMissing ? { ...it, errorCode: ErrorCode.OFFSET_NOT_AVAILABLE } : it];
      })
    ),
  );
}

/** Requests where the leader's log leaves the epoch of each partition's last record. */
export async function findEpochEnds(
  context: ConsumerContext,
  route: Route,
  partitions: readonly AssignedPartition[],
): Promise<Results<{ readonly leaderEpoch: number; readonly endOffset: bigint }>> {
  const request = {
    replicaId: CONSUMER_REPLICA_ID,
    topics: nestByTopic(partitions, (it) => ({
      partition: it.partition,
      currentLeaderEpoch: it.leaderEpoch,
      leaderEpoch: it.describeOffset(it.buffer!.fetchOffset).leaderEpoch,
    }), (topic, partitions) => ({ topic, partitions })),
  };
  const { versions } = await context.client.ready(route, {
    timeoutMs: context.settings.requestTimeoutMs,
  });
  if (!versions[ApiKey.OffsetForLeaderEpoch]) {
    // Some other implementations of Kafka report epochs, but lack this API.
    const unknown = { errorCode: ErrorCode.NONE, leaderEpoch: -1, endOffset: -1n };
    return new Map(partitions.map(({ key }) => [key, unknown]));
  }
  const { topics } = await context.call(OffsetForLeaderEpoch, request, route);
  return new Map(
    topics.flatMap(({ topic, partitions }) =>
      partitions.map((it) => [formatPartition({ topic, partition: it.partition }), it])
    ),
  );
}

/** Adds the current end of each partition to `ends`, and throws if one is missing at the deadline. */
export async function findEnds(
  context: ConsumerContext,
  partitions: readonly TopicPartition[],
  ends: Map<string, EpochOffset>,
  deadlineMs: number,
): Promise<void> {
  const queries = partitions.map((it) => ({
    ...it,
    leaderEpoch: -1,
    timestamp: OffsetSpec.LATEST,
  }));
  const work = { action: "find the ends of the partitions", route: "any" } as const;
  await context.retry(work, async (timeoutMs) => {
    const remaining = queries.filter((query) => !ends.has(formatPartition(query)));
    const errors: unknown[] = [];
    await Promise.all(
      groupByLeader(context.cluster.view, remaining).map(async ({ route, topics }) => {
        const ofLeader = topics.flatMap(({ partitions }) => partitions);
        const results = await listOffsets(context, route, ofLeader, timeoutMs).catch(toClientError);
        for (const query of ofLeader) {
          const result = getResult(results, query);
          if (result instanceof ClientError) errors.push(describeReadError(query, result));
          else ends.set(formatPartition(query), result);
        }
      }),
    );
    if (errors.length > 0) throw errors[0];
  }, deadlineMs);
}

/** Returns the entry of a partition, or its error. */
export function getResult<Result>(
  results: Results<Result> | ClientError,
  partition: TopicPartition,
): Result | ClientError {
  if (results instanceof ClientError) return results;
  const result = results.get(formatPartition(partition));
  if (result) {
    return result.errorCode === ErrorCode.NONE ? result : createResponseError(result.errorCode);
  }
  const problem = "the broker's response does not mention the partition";
  return new ClientError(problem, { reason: "PROTOCOL_ERROR" });
}

/** Returns a copy of an error that names the partition. */
export function describeReadError(
  { topic, partition }: TopicPartition,
  error: ClientError,
  offset?: bigint,
): ClientError {
  const action = `read ${describePartition({ topic, partition })}` +
    (offset === undefined ? "" : ` at offset ${offset}`);
  return addContext(action, error, { topic, partition, offset });
}

function getIsolationLevel({ settings }: ConsumerContext): 0 | 1 {
  return settings.isolationLevel === "read_committed"
    ? IsolationLevel.READ_COMMITTED
    : IsolationLevel.READ_UNCOMMITTED;
}
