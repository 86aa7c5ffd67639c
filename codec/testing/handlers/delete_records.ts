import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { DeleteRecordsServer } from "../../protocol/messages/delete-records.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import type { PartitionLog } from "../log/partition_log.ts";
import { findLeaderPartition } from "./partition_lookup.ts";

const HIGH_WATERMARK = -1n;

export const deleteRecordsHandler: ApiHandler = defineHandler(
  DeleteRecordsServer,
  (request, context) => {
    const logs = new Set<PartitionLog>();
    const topics = request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, offset }) => {
        const fail = (errorCode: number) => ({ partitionIndex, errorCode, lowWatermark: -1n });
        const denial = context.access.checkTopic(AclOperation.DELETE, name);
        if (denial) return fail(denial);
        const { errorCode, partition, topic } = findLeaderPartition(
          context,
          { name },
          partitionIndex,
        );
        if (!partition) return fail(errorCode);
        if (topic!.isInternal) return fail(ErrorCode.INVALID_TOPIC_EXCEPTION);
        const { log } = partition;
        if (logs.has(log)) return fail(ErrorCode.INVALID_REQUEST);
        logs.add(log);
        const configs = context.cluster.configs.topic(name, context.node.nodeId);
        if (configs.getString("cleanup.policy") === "compact") {
          return fail(ErrorCode.POLICY_VIOLATION);
        }
        if (offset < HIGH_WATERMARK || offset > log.highWatermark) {
          return fail(ErrorCode.OFFSET_OUT_OF_RANGE);
        }
        log.deleteBefore(offset === HIGH_WATERMARK ? log.highWatermark : offset);
        return { partitionIndex, errorCode, lowWatermark: log.startOffset };
      }),
    }));
    return { throttleTimeMs: 0, topics };
  },
);
