import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { groupBy } from "../../protocol/group_by.ts";
import {
  type OffsetFetchRequestGroup,
  OffsetFetchServer,
} from "../../protocol/messages/offset-fetch.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import type { CommittedOffset } from "../groups/offset_store.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";
import { findGroup, FIRST_OFFSET_TOPIC_ID_VERSION } from "./group_lookup.ts";

/** The first version that has an error code for the whole group. */
const FIRST_GROUP_ERROR_VERSION = 2;
/** The first version that fetches the offsets of several groups at once (KIP-709). */
const FIRST_BATCH_VERSION = 8;

export const offsetFetchHandler: ApiHandler = defineHandler(
  OffsetFetchServer,
  (request, context) => {
    const { groupId, requireStable } = request;
    if (context.apiVersion >= FIRST_BATCH_VERSION) {
      const groups = new Map(request.groups.map((group) => [group.groupId, group])).values();
      return { groups: [...groups].map((group) => fetchOffsets(context, group, requireStable)) };
    }
    const topics = request.topics?.map((topic) => ({ ...topic, topicId: ZERO_UUID })) ?? null;
    const group = { groupId, memberId: null, memberEpoch: -1, topics };
    const result = fetchOffsets(context, group, requireStable);
    return {
      ...context.apiVersion >= FIRST_GROUP_ERROR_VERSION && { errorCode: result.errorCode },
      topics: result.topics.map(({ name, partitions }) => ({ name, partitions })),
    };
  },
);

function fetchOffsets(
  context: RequestContext,
  { groupId, memberId, memberEpoch, topics }: OffsetFetchRequestGroup,
  requireStable: boolean,
) {
  const { access, apiVersion, cluster } = context;
  const { errorCode: lookupError, group } = findGroup(context, groupId, { allowsEmptyId: true });
  const errorCode = access.checkGroup(AclOperation.DESCRIBE, groupId) ||
    (group?.type === "consumer" ? group.validateOffsetFetch(memberId, memberEpoch) : lookupError);
  if (errorCode && apiVersion >= FIRST_GROUP_ERROR_VERSION) {
    return { groupId, errorCode, topics: [] };
  }

  const pending = requireStable ? cluster.offsets.listPending(groupId) : [];
  const unstable = new Set(pending.map(({ topic, partition }) => `${topic}:${partition}`));
  const fetchOffset = (topic: string | undefined, partition: number) => {
    if (errorCode) return toResult(partition, errorCode);
    if (topic === undefined) return toResult(partition, ErrorCode.UNKNOWN_TOPIC_ID);
    const denial = access.checkTopic(AclOperation.DESCRIBE, topic);
    if (denial) return toResult(partition, denial);
    return unstable.has(`${topic}:${partition}`)
      ? toResult(partition, ErrorCode.UNSTABLE_OFFSET_COMMIT)
      : toResult(partition, ErrorCode.NONE, cluster.offsets.get(groupId, topic, partition));
  };
  const usesIds = apiVersion >= FIRST_OFFSET_TOPIC_ID_VERSION;
  // Repeated entries are merged, so that a small request cannot cause a huge response.
  const requested = groupBy(
    topics ?? listCommittedTopics(context, groupId),
    (topic) => usesIds ? topic.topicId : topic.name,
  );
  const results = [...requested.values()].map((entries) => {
    const { name, topicId } = entries[0]!;
    const indexes = new Set(entries.flatMap(({ partitionIndexes }) => partitionIndexes));
    const topic = usesIds ? cluster.topicById(topicId)?.name : name;
    const partitions = [...indexes].map((index) => fetchOffset(topic, index));
    return { isKnown: topic !== undefined, result: { name, topicId, partitions } };
  });
  // Kafka appends the topics whose IDs it does not know.
  results.sort((a, b) => Number(b.isKnown) - Number(a.isKnown));
  return { groupId, errorCode, topics: results.map(({ result }) => result) };
}

/** Omits the topics that the client cannot describe. */
function listCommittedTopics({ access, cluster }: RequestContext, groupId: string) {
  const byTopic = groupBy(cluster.offsets.list(groupId), ({ topic }) => topic);
  return [...byTopic].filter(([name]) => !access.checkTopic(AclOperation.DESCRIBE, name)).map((
    [name, offsets],
  ) => ({
    name,
    topicId: cluster.topic(name)?.topicId ?? ZERO_UUID,
    partitionIndexes: offsets.map(({ partition }) => partition).sort((a, b) => a - b),
  }));
}

function toResult(partitionIndex: number, errorCode: number, committed?: CommittedOffset) {
  const { offset = -1n, leaderEpoch = -1, metadata = "" } = committed ?? {};
  return {
    partitionIndex,
    committedOffset: offset,
    committedLeaderEpoch: leaderEpoch,
    metadata,
    errorCode,
  };
}
