import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { DeleteRecordsServer } from "../../protocol/messages/delete-records.ts";
import { type ApiHandler, defineHandler } from "../handler.ts";
import { findLeaderPartition } from "./shared.ts";

const HIGH_WATERMARK = -1n;

export const deleteRecordsHandler: ApiHandler = defineHandler(
  DeleteRecordsServer,
  (request, context) => ({
    throttleTimeMs: 0,
    topics: request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, offset }) => {
        const { errorCode, partition } = findLeaderPartition(context, { name }, partitionIndex);
        if (!partition) return { partitionIndex, errorCode, lowWatermark: -1n };
        const { log } = partition;
        if (offset < HIGH_WATERMARK || offset > log.endOffset) {
          return { partitionIndex, errorCode: ErrorCode.OFFSET_OUT_OF_RANGE, lowWatermark: -1n };
        }
        log.deleteBefore(offset === HIGH_WATERMARK ? log.endOffset : offset);
        return { partitionIndex, errorCode, lowWatermark: log.startOffset };
      }),
    })),
  }),
);
