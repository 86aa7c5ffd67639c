import { OffsetForLeaderEpochServer } from "../../protocol/messages/offset-for-leader-epoch.ts";
import type { FakePartition } from "../cluster_state.ts";
import { type ApiHandler, defineHandler } from "../handler.ts";
import { findLeaderPartition } from "./shared.ts";

/** Consumers send this after a leader change, to check that the log was not truncated (KIP-320). */
export const offsetForLeaderEpochHandler: ApiHandler = defineHandler(
  OffsetForLeaderEpochServer,
  (request, context) => ({
    topics: request.topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ partition: index, currentLeaderEpoch, leaderEpoch }) => {
        const key = { name: topic };
        const { errorCode, partition } = findLeaderPartition(
          context,
          key,
          index,
          currentLeaderEpoch,
        );
        return { partition: index, errorCode, ...partition && findEnd(partition, leaderEpoch) };
      }),
    })),
  }),
);

function findEnd(
  { log, leaderEpoch: currentEpoch }: FakePartition,
  leaderEpoch: number,
): { leaderEpoch: number; endOffset: bigint } {
  if (leaderEpoch < 0 || leaderEpoch > currentEpoch) return { leaderEpoch: -1, endOffset: -1n };
  if (leaderEpoch === currentEpoch) return { leaderEpoch, endOffset: log.endOffset };
  const end = log.findEpochEnd(leaderEpoch);
  return end && end.endOffset > log.startOffset
    ? { leaderEpoch: end.epoch, endOffset: end.endOffset }
    : { leaderEpoch, endOffset: log.startOffset };
}
