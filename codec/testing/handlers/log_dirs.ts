// The directories of `log.dirs` exist only as names, so a replica moves immediately (KIP-113).

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { groupBy } from "../../protocol/group_by.ts";
import { AlterReplicaLogDirsServer } from "../../protocol/messages/alter-replica-log-dirs.ts";
import { DescribeLogDirsServer } from "../../protocol/messages/describe-log-dirs.ts";
import type { FakePartition } from "../metadata/cluster_state.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";
import { selectPartitions } from "./shared.ts";

/** The first version that has an error code for the whole request. */
const FIRST_ERROR_CODE_VERSION = 3;

export const describeLogDirsHandler: ApiHandler = defineHandler(
  DescribeLogDirsServer,
  (request, context) => {
    const { apiVersion, cluster, node: { nodeId } } = context;
    const logDirs = getLogDirs(context);
    const findLogDir = ({ index, logDirs: chosen }: FakePartition) =>
      chosen.get(nodeId) ?? logDirs[index % logDirs.length];
    const requested = selectPartitions(
      cluster,
      request.topics?.map((it) => [it.topic, it.partitions]),
    );
    const usedBytes = cluster.topics.flatMap(({ partitions }) => partitions).reduce(
      (sum, { log }) => sum + log.sizeBytes,
      0,
    );
    const totalBytes = BigInt(
      Math.floor(Math.min(cluster.maxLogBytes, Number.MAX_SAFE_INTEGER)),
    );
    const results = logDirs.map((logDir) => ({
      errorCode: ErrorCode.NONE,
      logDir,
      topics: requested.map(({ name, partitions }) => ({
        name,
        partitions: partitions
          .filter((partition) =>
            partition.replicas.includes(nodeId) && findLogDir(partition) === logDir
          )
          .map(({ index, log }) => ({
            partitionIndex: index,
            partitionSize: BigInt(log.batchBytes),
            offsetLag: 0n,
            isFutureKey: false,
          })),
      })).filter(({ partitions }) => partitions.length > 0),
      totalBytes,
      usableBytes: totalBytes - BigInt(usedBytes),
    }));
    const error = apiVersion >= FIRST_ERROR_CODE_VERSION && { errorCode: ErrorCode.NONE };
    return { throttleTimeMs: 0, ...error, results };
  },
);

export const alterReplicaLogDirsHandler: ApiHandler = defineHandler(
  AlterReplicaLogDirsServer,
  ({ dirs }, context) => {
    const { cluster, node: { nodeId } } = context;
    const logDirs = getLogDirs(context);
    function move(partition: FakePartition | undefined, path: string): number {
      if (!logDirs.includes(path)) return ErrorCode.LOG_DIR_NOT_FOUND;
      if (!partition) return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
      // The choice also applies to a replica that the broker receives later.
      partition.logDirs.set(nodeId, path);
      return partition.replicas.includes(nodeId) ? ErrorCode.NONE : ErrorCode.REPLICA_NOT_AVAILABLE;
    }
    const moves = dirs.flatMap(({ path, topics }) => topics.map((topic) => ({ ...topic, path })));
    const results = [...groupBy(moves, ({ name }) => name)].map(([topicName, moves]) => ({
      topicName,
      partitions: moves.flatMap(({ partitions, path }) =>
        partitions.map((index) => ({
          partitionIndex: index,
          errorCode: move(cluster.topic(topicName)?.partitions[index], path),
        }))
      ),
    }));
    return { throttleTimeMs: 0, results };
  },
);

function getLogDirs({ cluster, node }: RequestContext): string[] {
  const configs = cluster.configs.broker(node.nodeId);
  return configs.getList(configs.getString("log.dirs") ? "log.dirs" : "log.dir");
}
