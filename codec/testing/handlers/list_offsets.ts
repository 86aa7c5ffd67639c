import { OffsetSpec } from "../../protocol/enums.ts";
import { ListOffsetsServer } from "../../protocol/messages/list-offsets.ts";
import { type ApiHandler, defineHandler } from "../handler.ts";
import type { PartitionLog } from "../partition_log.ts";
import { findLeaderPartition } from "./shared.ts";

const FIRST_LEADER_EPOCH_VERSION = 4;

export const listOffsetsHandler: ApiHandler = defineHandler(
  ListOffsetsServer,
  (request, context) => ({
    topics: request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, currentLeaderEpoch, timestamp }) => {
        const { errorCode, partition } = findLeaderPartition(
          context,
          { name },
          partitionIndex,
          currentLeaderEpoch,
        );
        if (!partition) return { partitionIndex, errorCode };
        const result = findOffset(partition.log, timestamp);
        const hasEpoch = context.apiVersion >= FIRST_LEADER_EPOCH_VERSION && result.offset >= 0n;
        const leaderEpoch = hasEpoch ? partition.leaderEpoch : -1;
        return { partitionIndex, errorCode, ...result, leaderEpoch };
      }),
    })),
  }),
);

function findOffset(log: PartitionLog, timestamp: bigint): { offset: bigint; timestamp: bigint } {
  if (timestamp === OffsetSpec.LATEST) return { offset: log.endOffset, timestamp: -1n };
  if (timestamp === OffsetSpec.EARLIEST) return { offset: log.startOffset, timestamp: -1n };
  if (timestamp === OffsetSpec.MAX_TIMESTAMP) return log.findMaxTimestamp();
  // The other negative timestamps refer to tiered storage, which the fake does not have.
  return timestamp < 0n ? { offset: -1n, timestamp: -1n } : log.findByTimestamp(timestamp);
}
