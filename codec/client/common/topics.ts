import { groupBy } from "../../protocol/group_by.ts";
import type { TopicPartition } from "../toolkit/group_by_leader.ts";

/** Nests a list of partitions under their topics, as every request does. */
export function nestByTopic<Item extends TopicPartition, Partition, Topic>(
  items: Iterable<Item>,
  toPartition: (item: Item) => Partition,
  toTopic: (name: string, partitions: Partition[]) => Topic,
): Topic[] {
  return Array.from(
    groupBy(items, ({ topic }) => topic),
    ([name, ofTopic]) => toTopic(name, ofTopic.map(toPartition)),
  );
}

/** Returns the `topics` of an OffsetCommit or TxnOffsetCommit request. */
export function toCommitTopics(
  offsets: Iterable<TopicPartition & { readonly offset: bigint; readonly leaderEpoch: number }>,
): {
  name: string;
  partitions: {
    partitionIndex: number;
    committedOffset: bigint;
    committedLeaderEpoch: number;
    committedMetadata: string;
  }[];
}[] {
  return nestByTopic(offsets, ({ partition, offset, leaderEpoch }) => ({
    partitionIndex: partition,
    committedOffset: offset,
    committedLeaderEpoch: leaderEpoch,
    committedMetadata: "",
  }), (name, partitions) => ({ name, partitions }));
}
