import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { DescribeLogDirsServer } from "../../protocol/messages/describe-log-dirs.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { selectPartitions } from "./partition_lookup.ts";

/** The first version that has an error code for the whole request. */
const FIRST_ERROR_CODE_VERSION = 3;

/** Reports every replica in the first of `log.dirs`. Kafka's reassignment tool needs this API. */
export const describeLogDirsHandler: ApiHandler = defineHandler(
  DescribeLogDirsServer,
  (request, { access, apiVersion, cluster, node: { nodeId } }) => {
    const errorCode = access.checkCluster(AclOperation.DESCRIBE);
    if (errorCode) return { throttleTimeMs: 0, errorCode, results: [] };
    const configs = cluster.configs.broker(nodeId);
    const [logDir = ""] = [...configs.getList("log.dirs"), ...configs.getList("log.dir")];
    const requested = request.topics?.map((it) => ({
      name: it.topic,
      partitionIndexes: it.partitions,
    }));
    const topics = selectPartitions(cluster, requested).map(({ name, partitions }) => ({
      name,
      partitions: partitions.filter(({ replicas }) => replicas.includes(nodeId)).map((
        { index, log },
      ) => ({
        partitionIndex: index,
        partitionSize: BigInt(log.batchBytes),
        offsetLag: 0n,
        isFutureKey: false,
      })),
    })).filter(({ partitions }) => partitions.length > 0);
    const totalBytes = BigInt(Math.floor(Math.min(cluster.maxLogBytes, Number.MAX_SAFE_INTEGER)));
    const usableBytes = cluster.topics.flatMap(({ partitions }) => partitions)
      .reduce((free, { log }) => free - BigInt(log.sizeBytes), totalBytes);
    return {
      throttleTimeMs: 0,
      ...apiVersion >= FIRST_ERROR_CODE_VERSION && { errorCode },
      results: [{ errorCode: ErrorCode.NONE, logDir, topics, totalBytes, usableBytes }],
    };
  },
);
