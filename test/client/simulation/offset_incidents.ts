// What can make the finished offsets in a commit's metadata wrong, or lose them. A member may then
// repeat records, but must skip none that nobody has finished. These need a run with uneven work.

import {
  encodeFinishedOffsets,
  MAX_METADATA_LENGTH,
} from "../../../codec/client/consumer/group/finished_offsets.ts";
import { ConfigResourceType } from "../../../codec/protocol/enums.ts";
import { OffsetCommitServer } from "../../../codec/protocol/messages/offset-commit.ts";
import { OffsetFetchServer } from "../../../codec/protocol/messages/offset-fetch.ts";
import type { CommittedOffset } from "../../../codec/testing/groups/offset_store.ts";
import { truncate } from "./incidents.ts";
import { GROUP, INPUT, type World } from "./world.ts";

/** What a tool has committed. If it copied such metadata again, that could become valid again. */
const writtenByTool = new WeakSet<CommittedOffset>();

/** Stops all members in the middle of a backlog, and calls `change` before any starts again. */
async function whileStopped(world: World, change: () => void): Promise<void> {
  if (world.isGroupStopped) return;
  world.unevenWork!.appendBacklog();
  await world.sleep(500 + world.random.below(2_000));
  if (world.isGroupStopped) return;
  world.isGroupStopped = true;
  await Promise.all(world.listMembers().map((it) => it.close(world.random.one([2_000, 20_000]))));
  while (world.listMembers().length > 0) await world.sleep(100);
  change();
  world.isGroupStopped = false;
}

/** Makes a change either between two owners, or under the eyes of one. */
function atAnyTime(world: World, change: () => void): unknown {
  return world.random.chance(60) ? whileStopped(world, change) : change();
}

/** Returns each partition that has a leader, with its committed offset and its end. */
function listProgress({ cluster }: World) {
  const partitions = cluster.topic(INPUT)?.partitions ?? [];
  return partitions.filter(({ leaderId }) => leaderId >= 0).map(({ index, log }) => {
    const [start, end] = [Number(log.startOffset), Number(log.endOffset)];
    const committed = cluster.offsets.get(GROUP, INPUT, index);
    const offset = Math.min(Math.max(Number(committed?.offset ?? 0), start), end);
    return { partition: index, start, offset, end, committed };
  });
}

/** Commits as an admin tool does. Kafka allows that only while the group has no members. */
function resetOffset(world: World, partition: number, offset: number, from?: CommittedOffset) {
  if (world.cluster.groups.peek(GROUP)?.members.length !== 0) return;
  const metadata = from && !writtenByTool.has(from) ? from.metadata : "";
  const committed = { topic: INPUT, partition, offset: BigInt(offset), leaderEpoch: -1, metadata };
  writtenByTool.add(committed);
  world.note(metadata ? "reset:withMetadata" : "reset:plain");
  world.record({ type: "reset", group: GROUP, topic: INPUT, partition, offset });
  world.cluster.offsets.commit(GROUP, committed);
}

/** Replaces the metadata that some members commit for a while, and hides the group's from them. */
async function replaceMetadata(
  world: World,
  metadata: string,
  isAffected: (id: string) => boolean,
) {
  let isActive = true;
  const applies = (clientId: string | null) => isActive && isAffected(clientId ?? "");
  const edit = <Topic extends { partitions: readonly object[] }>(
    topics: readonly Topic[],
    fields: object,
  ) =>
    topics.map((it) => ({ ...it, partitions: it.partitions.map((it) => ({ ...it, ...fields })) }));
  for (const broker of world.cluster.brokers) {
    broker.on(OffsetCommitServer, (request, context) => {
      if (!applies(context.clientId)) return context.next(request);
      const topics = edit(request.topics, { committedMetadata: metadata });
      return context.next({ ...request, topics });
    });
    broker.on(OffsetFetchServer, (request, context) => {
      const response = context.next(request);
      if (!response?.groups || !applies(context.clientId)) return response;
      world.record({ type: "listsIgnored", client: context.clientId!, group: GROUP });
      const groups = response.groups
        .map((it) => ({ ...it, topics: edit(it.topics ?? [], { metadata: "" }) }));
      return { ...response, groups };
    });
  }
  await world.sleep(15_000);
  isActive = false;
}

export const OFFSET_INCIDENTS: Readonly<Record<string, (world: World) => unknown>> = {
  /** After an unclean election, new records get the offsets of finished ones. */
  replacedRecords: (world) =>
    atAnyTime(world, () => {
      for (const { partition, offset, end } of listProgress(world)) {
        // It keeps the records before the committed offset, so that the metadata still applies.
        const wanted = offset + world.random.below(end - offset);
        const first = world.cluster.topic(INPUT)!.partitions[partition]!.log.batches
          .find(({ baseOffset }) => baseOffset >= wanted);
        if (!first || !truncate(world, partition, Number(first.baseOffset))) continue;
        world.unevenWork!.append(partition, Math.min(end - Number(first.baseOffset), 40));
      }
    }),
  /** A tool moves the group, or not even that. It may keep or mix up the partitions' metadata. */
  resetOffsets: (world) =>
    whileStopped(world, () => {
      const { random } = world;
      const all = listProgress(world);
      for (const { partition, start, offset, end, committed } of all) {
        const target = Math.min(Math.max(offset + random.one([0, 0, -3, -1, 1]), start), end);
        const from = random.chance(60) ? committed : random.one(all).committed;
        const isUnchanged = from === committed && from?.offset === BigInt(target);
        resetOffset(world, partition, target, isUnchanged ? undefined : from);
      }
    }),
  /** The topic is created again, and a tool restores the group's offsets with their metadata. */
  restoredOffsets: (world) =>
    whileStopped(world, () => {
      const before = listProgress(world);
      if (before.length === 0 || !world.mayDeleteInput) return;
      const { length } = world.cluster.topic(INPUT)!.partitions;
      world.deleteTopic(INPUT);
      world.createTopic(INPUT, length);
      for (const { partition, offset, end, committed } of before) {
        world.unevenWork!.append(partition, Math.min(end, offset + 30));
        if (committed) resetOffset(world, partition, offset, committed);
      }
    }),
  /** Retention deletes the oldest unfinished record, and some of the finished ones after it. */
  expiredRecords: (world) =>
    atAnyTime(world, () => {
      for (const { partition, offset, end } of listProgress(world)) {
        if (offset + 1 < end) {
          world.expire(partition, offset + 1 + world.random.below(end - offset - 1));
        }
      }
    }),
  /** Someone lists the unfinished records as finished, and those that have yet to be written. */
  forgedLists: (world) =>
    whileStopped(world, () => {
      const { cluster, random } = world;
      for (const { partition, offset, end, committed: previous } of listProgress(world)) {
        const { topicId, partitions } = cluster.topic(INPUT)!;
        const first = BigInt(offset + random.below(end - offset + 1));
        const { log, leaderEpoch: currentEpoch } = partitions[partition]!;
        const leaderEpoch = log.findEpoch(first) ?? currentEpoch;
        // The log must not reach the end of the list before a member has compared the two.
        const range = { first, last: BigInt(end + random.one([100_000, 2 ** 50])), leaderEpoch };
        const place = { topic: INPUT, partition, offset: BigInt(offset) };
        const subject = { ...place, groupId: GROUP, topicId };
        const metadata = encodeFinishedOffsets(subject, [range], MAX_METADATA_LENGTH);
        // Without the commit's own epoch, no client could notice a truncation before its offset.
        const isNewOffset = !previous || previous.offset < offset;
        const committed = {
          ...place,
          leaderEpoch: isNewOffset ? -1 : previous.leaderEpoch,
          metadata,
        };
        writtenByTool.add(committed);
        world.forgedCommits.add(committed);
        world.note("list:forged");
        cluster.offsets.commit(GROUP, committed);
      }
    }),
  /** Another client library neither reads the metadata nor keeps it. */
  foreignMember(world) {
    const metadata = world.random.one(["", "flushed", "AgAAAZQ3kR8AAAAAAA=="]);
    const isForeign = new Map<string, boolean>();
    return replaceMetadata(world, metadata, (clientId) => {
      if (!isForeign.has(clientId)) isForeign.set(clientId, world.random.chance(50));
      return isForeign.get(clientId)!;
    });
  },
  droppedMetadata: (world) => replaceMetadata(world, "", () => true),
  async rejectedMetadata(world) {
    const limit = (length: number) =>
      world.cluster.configs.set(ConfigResourceType.BROKER, "", {
        "offset.metadata.max.bytes": `${length}`,
      });
    // The metadata of a foreign member fits, but few finished offsets or none.
    limit(world.random.one([20, 62]));
    await world.sleep(15_000);
    limit(4_096);
  },
};
