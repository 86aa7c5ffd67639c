import { AclOperation } from "../../protocol/enums.ts";
import { OffsetForLeaderEpochServer } from "../../protocol/messages/offset-for-leader-epoch.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { findEpochEnd, findLeaderPartition } from "./partition_lookup.ts";

/** Consumers send this after a leader change, to check that the log was not truncated (KIP-320). */
export const offsetForLeaderEpochHandler: ApiHandler = defineHandler(
  OffsetForLeaderEpochServer,
  (request, context) => ({
    topics: request.topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ partition: index, currentLeaderEpoch, leaderEpoch }) => {
        const denial = context.access.checkCluster(AclOperation.CLUSTER_ACTION) &&
          context.access.checkTopic(AclOperation.DESCRIBE, topic);
        if (denial) return { partition: index, errorCode: denial };
        const key = { name: topic };
        const { errorCode, partition } = findLeaderPartition(
          context,
          key,
          index,
          currentLeaderEpoch,
        );
        return {
          partition: index,
          errorCode,
          ...partition && findEpochEnd(partition, leaderEpoch),
        };
      }),
    })),
  }),
);
