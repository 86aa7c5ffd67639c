// Measures the lag of one group, or of all groups. If some brokers are down, the result has the lag
// of the other partitions, and an error for each partition that is unavailable.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { IsolationLevel, OffsetSpec } from "../../protocol/enums.ts";
import { OffsetFetch } from "../../protocol/messages/offset-fetch.ts";
import { quote } from "../../protocol/wire/escape.ts";
import { EncodeError } from "../../protocol/wire/mod.ts";
import { formatPartition, type TopicPartition } from "../cluster/partitions.ts";
import { addContext, toClientError } from "../errors/causes.ts";
import { ClientError } from "../errors/client_error.ts";
import {
  createInferredError,
  createOmissionError,
  createResponseError,
} from "../errors/response_errors.ts";
import { findAssignments } from "./assignments.ts";
import {
  comparePartitions,
  describeMembers,
  fetchOffsets,
  fetchProgress,
  fetchShareOffsets,
  findCoordinators,
  type Group,
  listCommitted,
  listGroupsOf,
  listUnique,
  mergeGroups,
  OFFSETS_TOPIC,
  type Progress,
} from "./groups.ts";
import { fetchMetadata } from "./metadata.ts";
import { describeOffline, type FoundOffsets } from "./offsets.ts";
import { shouldRetry } from "./operation.ts";
import { PartialGroupError } from "./partial_group_error.ts";
import type { BestEffortReader } from "./best_effort_reader.ts";
import type { GroupDescription, GroupListing } from "./types.ts";

/**
 * The most groups whose offsets one request asks for, so that the response is small enough to
 * arrive within the few seconds that a `BestEffortReader` waits.
 */
const GROUPS_PER_REQUEST = 200;
/**
 * Before Kafka 3.0, OffsetFetch takes only one group. This many such requests are sent at once,
 * which is the default limit of requests in flight on a connection.
 */
const PARALLEL_REQUESTS = 5;
/** The last version of OffsetFetch that returns topic names. Later ones return topic IDs. */
const LAST_VERSION_WITH_NAMES = 9;

interface Lag {
  readonly offsets: GroupDescription["offsets"];
  readonly unavailable: PartialGroupError["unavailable"];
}

/** The result of `listGroupsWithLag`. */
export interface GroupList {
  /** The groups. If a group's offsets could not be read, its `lag` is that error. */
  readonly groups: readonly (GroupListing & {
    readonly lag: Lag | ClientError;
    /** Without the assignment, `lag` lacks any topic in which the group has not committed yet. */
    readonly isAssignmentKnown: boolean;
  })[];
  /**
   * Why groups may be missing from `groups`. Each entry names a broker that has not listed its
   * groups, such as `node 2`, or a partition of `__consumer_offsets` whose leader is missing or has
   * changed.
   */
  readonly unlisted: readonly { readonly name: string; readonly error: ClientError }[];
}

/** What is known about the logs of the topics that some groups read. */
interface Logs {
  /** All partitions, by topic. */
  readonly partitions: ReadonlyMap<string, readonly TopicPartition[]>;
  readonly ends: FoundOffsets;
  /** Only for the partitions in which a group has no offset, unless they end at 0. */
  readonly starts: FoundOffsets;
}

/** A group's offsets as its coordinator has stored them, or why they could not be read. */
type OffsetsOrError = Progress[] | ClientError;

export async function describeGroup(
  reader: BestEffortReader,
  groupId: string,
): Promise<GroupDescription> {
  const read = async () => {
    const { group, progress } = await reader.askCoordinator(groupId, async (coordinator) => {
      const group = await describeMembers(coordinator, groupId);
      const fetching = group.type === "share"
        ? fetchShareProgress(reader, group)
        : fetchProgress(coordinator, group);
      return { group, progress: await fetching };
    }, ({ progress }) => listErrors(progress));
    return { group, ...toLag(progress, await readLogs(reader, [progress])) };
  };
  const { group, offsets, unavailable } = await read().catch((error) => {
    throw addContext(`describe group ${quote(groupId)}`, toClientError(error));
  });
  if (unavailable.length > 0) throw new PartialGroupError({ ...group, offsets }, unavailable);
  return { ...group, offsets };
}

/**
 * Fetches the offsets of a share group. After a transient error, it returns the members' partitions
 * with that error, so that the members can still be described.
 *
 * The coordinator responds only when it has heard from the leader of every partition, so one frozen
 * leader blocks this request, and all later requests on its connection. We therefore send it by the
 * `coordinator` route, which has a separate connection, instead of addressing the broker by its ID.
 */
async function fetchShareProgress(reader: BestEffortReader, group: Group): Promise<Progress[]> {
  try {
    return await fetchProgress(reader, group);
  } catch (error) {
    const assigned = group.members.flatMap(({ partitions }) => partitions);
    if (!shouldRetry(error) || assigned.length === 0) throw error;
    return listUnique(assigned).sort(comparePartitions).map((it) => ({ ...it, error }));
  }
}

/**
 * Like `listGroups`, but with each group's lag. It asks for the offsets of many groups in each
 * request, and for the end offsets of all their partitions together, so it needs few requests even
 * for many groups.
 */
export async function listGroupsWithLag(reader: BestEffortReader): Promise<GroupList> {
  const { groups, unlisted } = await reader.retry(
    () => listGroupsWithOffsets(reader),
    ({ groups, unlisted }) => [
      ...unlisted.map(({ error }) => error),
      ...groups.flatMap(({ stored }) => listErrors(stored)),
    ],
  );
  const all = groups.flatMap(({ stored }) => stored instanceof ClientError ? [] : [stored]);
  const logs = await readLogs(reader, all);
  return {
    groups: groups.map(({ stored, ...group }) => (
      { ...group, lag: stored instanceof ClientError ? stored : toLag(stored, logs) }
    )),
    unlisted,
  };
}

/** Makes one attempt to list the groups of each broker with their offsets. */
async function listGroupsWithOffsets(reader: BestEffortReader) {
  const { nodeIds, partitions } = await findCoordinators(reader);
  const unlisted: GroupList["unlisted"][number][] = [];
  const lists = await Promise.all(nodeIds.map(async (nodeId) => {
    const groups = await listGroupsOf(reader, nodeId).catch(toClientError);
    if (!(groups instanceof ClientError)) return await addOffsets(reader, nodeId, groups);
    unlisted.push({ name: `node ${nodeId}`, error: groups });
    return [];
  }));
  // A broker lists only the groups in the partitions of `__consumer_offsets` that it leads at that
  // moment. So groups may be missing if a partition has no leader, or has moved since we started.
  for (const partition of (await findCoordinators(reader)).partitions) {
    const name = `${OFFSETS_TOPIC}-${partition.partition}`;
    const { leaderId } = partitions[partition.partition] ?? partition;
    if (partition.leaderId < 0) unlisted.push({ name, error: describeOffline(partition) });
    else if (partition.leaderId !== leaderId) {
      const problem = "its leader has changed while the groups were being listed";
      unlisted.push({ name, error: createInferredError(ErrorCode.NOT_COORDINATOR, problem) });
    }
  }
  return { groups: mergeGroups(lists.flat()), unlisted };
}

/**
 * Fetches the offsets of the groups that the broker `node` has listed, and adds them as `stored`.
 * As in `fetchProgress`, that includes the assigned partitions without an offset.
 */
async function addOffsets(
  reader: BestEffortReader,
  node: number,
  groups: readonly GroupListing[],
): Promise<(GroupListing & { stored: OffsetsOrError; isAssignmentKnown: boolean })[]> {
  const found = new Map<string, OffsetsOrError>();
  for (const isShare of [false, true]) {
    const groupIds = groups.filter(({ type }) => isShare === (type === "share"))
      .map(({ groupId }) => groupId);
    for (const some of split(groupIds, GROUPS_PER_REQUEST)) {
      const fetching = isShare ? fetchShareOffsets(reader, some) : fetchBatch(reader, node, some);
      const results = await fetching.catch(toClientError);
      for (const groupId of some) {
        const stored = results instanceof ClientError ? results : results.get(groupId);
        found.set(groupId, stored ?? createOmissionError("the group"));
      }
    }
  }
  const assignments = await findAssignments(reader, node, groups);
  return groups.map((group) => {
    const [offsets, assigned] = [found.get(group.groupId)!, assignments.get(group.groupId)];
    const stored = offsets instanceof ClientError
      ? offsets
      : listUnique([...assigned ?? [], ...offsets]);
    return { ...group, stored, isAssignmentKnown: assigned !== undefined };
  });
}

/**
 * Returns the committed offsets of groups that the broker `node` coordinates. From Kafka 3.0 on,
 * that takes one request (KIP-709). For an older broker, encoding such a request throws an
 * `EncodeError`, and we then send one request for each group.
 */
async function fetchBatch(
  reader: BestEffortReader,
  node: number,
  groupIds: readonly string[],
): Promise<Map<string, OffsetsOrError>> {
  const found = new Map<string, OffsetsOrError>();
  try {
    const api = { ...OffsetFetch, maxVersion: LAST_VERSION_WITH_NAMES };
    const request = { groups: groupIds.map((groupId) => ({ groupId, topics: null })) };
    const { groups } = await reader.call(api, request, { node });
    for (const { groupId, errorCode, topics } of groups) {
      found.set(groupId, errorCode ? createResponseError(errorCode) : listCommitted(topics));
    }
  } catch (error) {
    if (!(error instanceof EncodeError)) throw error;
    for (const some of split(groupIds, PARALLEL_REQUESTS)) {
      await Promise.all(some.map(async (groupId) => {
        found.set(groupId, await fetchOffsets(reader, groupId, { node }).catch(toClientError));
      }));
    }
  }
  return found;
}

/**
 * Reads the logs of the topics in the progress of these groups. Call it after reading their offsets.
 * In the other order, a group could commit past the end that we had read, and get a negative lag.
 */
async function readLogs(reader: BestEffortReader, groups: readonly Progress[][]): Promise<Logs> {
  const names = [...new Set(groups.flat().map(({ topic }) => topic))];
  const topics = names.length > 0
    ? (await reader.retry(() => fetchMetadata(reader, names))).topics
    : [];
  const partitions = new Map(topics.map(({ name, partitions }) => [
    name!,
    partitions.map((it) => ({ topic: name!, partition: it.partitionIndex })),
  ]));
  const find = (wanted: readonly Progress[], timestamp: bigint) =>
    reader.findOffsets(listUnique(wanted), timestamp, IsolationLevel.READ_UNCOMMITTED, topics);
  const all = groups.flatMap((progress) => addOtherPartitions(progress, partitions));
  const ends = await find(all, OffsetSpec.LATEST);
  const mayBeEmpty = all.filter((it) => {
    const end = ends.get(formatPartition(it));
    return it.committed === undefined && typeof end === "bigint" && end > 0n;
  });
  return { partitions, ends, starts: await find(mayBeEmpty, OffsetSpec.EARLIEST) };
}

/** A group can be far behind in a partition of its topics for which it has committed nothing. */
function addOtherPartitions(
  progress: readonly Progress[],
  partitions: Logs["partitions"],
): Progress[] {
  const names = [...new Set(progress.map(({ topic }) => topic))];
  return listUnique([...names.flatMap((name) => partitions.get(name) ?? []), ...progress]);
}

/** Computes the lag in each partition of a group's topics, except those that have been deleted. */
function toLag(progress: readonly Progress[], { partitions, ends, starts }: Logs): Lag {
  const offsets: Lag["offsets"][number][] = [];
  const unavailable: Lag["unavailable"][number][] = [];
  const all = addOtherPartitions(progress, partitions).sort(comparePartitions);
  for (const { topic, partition, committed, metadata, shareLag, error } of all) {
    const key = formatPartition({ topic, partition });
    const [start = 0n, end] = [starts.get(key), ends.get(key)];
    if (end === undefined) continue;
    if (end instanceof ClientError) unavailable.push({ topic, partition, committed, error: end });
    else if (error) unavailable.push({ topic, partition, committed, error });
    else {
      // In an empty partition, it does not matter where the group will start.
      const position = committed ?? (start === end ? end : undefined);
      const lag = shareLag ?? (position === undefined ? undefined : end - position);
      offsets.push({ topic, partition, committed, metadata, end, lag });
    }
  }
  return { offsets, unavailable };
}

function listErrors(stored: OffsetsOrError): ClientError[] {
  return stored instanceof ClientError ? [stored] : stored.flatMap(({ error }) => error ?? []);
}

function split<Item>(items: readonly Item[], size: number): Item[][] {
  return Array.from(
    { length: Math.ceil(items.length / size) },
    (_, i) => items.slice(i * size, (i + 1) * size),
  );
}
