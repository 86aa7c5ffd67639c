import { fetchMetadata, throwOnTopicError } from "../../../client/admin/metadata.ts";
import { type Caller, compareText } from "../../../client/admin/operation.ts";
import { addContext, toClientError } from "../../../client/errors/causes.ts";
import { throwOnError } from "../../../client/errors/response_errors.ts";
import {
  brokersFromDescribeCluster,
  clusterFromMetadata,
  type PodBroker,
} from "../../../proposals/pods/mod.ts";
import { DescribeCluster } from "../../../protocol/messages/describe-cluster.ts";
import { DescribeLogDirs } from "../../../protocol/messages/describe-log-dirs.ts";
import { ListPartitionReassignments } from "../../../protocol/messages/list-partition-reassignments.ts";
import type { Arguments } from "../arguments.ts";
import { queryCluster } from "../client/run_admin.ts";
import type { CliIo } from "../io.ts";
import type { Output } from "../output.ts";
import type { KnownCluster } from "./cluster_collector.ts";
import { formatMoving } from "./format.ts";
import type { PlanLimits } from "./plan.ts";

/**
 * Returns the brokers and topics of the cluster that the arguments name. With `--canary-interval`,
 * it also finds the replicas that are being removed, the cordoned brokers, and any `obstacle` to a plan.
 */
export function readLiveCluster(
  args: Arguments,
  io: CliIo,
  output: Output,
): Promise<PlanLimits & { readonly cluster: KnownCluster }> {
  return queryCluster(args, io, output, async (_admin, reader) => {
    const names = args.has("topic") ? [...new Set(args.getAll("topic"))] : null;
    const read = () =>
      reader.retry(() => fetchCluster(reader, names)).catch((error) => {
        throw addContext("read the pods", error);
      });
    if (!args.has("canary-interval")) return { cluster: await read() };
    let obstacle: string | undefined;
    const ask = <Result>(question: string, attempt: () => Promise<Result>) =>
      reader.retry(attempt).catch((error) => {
        obstacle ??= addContext(`find out ${question}`, error).message;
      });
    const askForMoves = async () =>
      !obstacle && await ask("whether a reassignment is running", () => listMoves(reader)) || [];
    // Ask on both sides, because a reassignment can end or begin while the replicas are being read.
    const earlier = await askForMoves();
    const cluster = await read();
    const removals = new Map([...earlier, ...await askForMoves()]);
    const moving = formatMoving([...removals.keys()]);
    const topics = cluster.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map((it) => ({
        ...it,
        removingReplicas: removals.get(`${name}-${it.partition}`),
      })),
    }));
    const brokers = await Promise.all(cluster.brokers.map(async (broker) => {
      if (moving || obstacle || broker.isFenced || args.has("ndjson")) return broker;
      const question = `whether broker ${broker.id} is cordoned`;
      return { ...broker, isCordoned: !!await ask(question, () => isCordoned(reader, broker.id)) };
    }));
    return { cluster: { ...cluster, brokers, topics }, moving, obstacle };
  });
}

/** Returns each partition that is being reassigned, with the replicas that it will lose. */
async function listMoves(caller: Caller): Promise<(readonly [string, readonly number[]])[]> {
  const request = { timeoutMs: caller.remainingMs, topics: null };
  const { topics } = throwOnError(
    await caller.call(ListPartitionReassignments, request, "controller"),
  );
  return topics.flatMap(({ name, partitions }) =>
    partitions.map((it) => [`${name}-${it.partitionIndex}`, it.removingReplicas] as const)
  );
}

/** A log directory with an error is offline, and takes no replica either. */
async function isCordoned(caller: Caller, node: number): Promise<boolean> {
  const { errorCode, results } = await caller.call(DescribeLogDirs, { topics: [] }, { node });
  throwOnError({ errorCode });
  return results.length > 0 && results.every((it) => it.isCordoned || it.errorCode);
}

export async function fetchCluster(
  caller: Caller,
  names: readonly string[] | null = null,
): Promise<KnownCluster> {
  const registered = await fetchRegisteredBrokers(caller);
  // Without that list, only the replicas of all topics show the brokers that are down.
  const metadata = await fetchMetadata(caller, registered.length > 0 ? names : null);
  // Otherwise an audit could pass without having seen every topic.
  throwOnTopicError(metadata.topics);
  const { brokers, topics } = clusterFromMetadata(metadata);
  const unlisted = registered.filter(({ id }) => !brokers.some((broker) => broker.id === id));
  // Brokers respond in any order, but the same cluster must get the same plan.
  return {
    clusterId: metadata.clusterId,
    brokers: [...brokers, ...unlisted].sort((a, b) => a.id - b.id),
    topics: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.toSorted((a, b) => a.partition - b.partition),
    })).sort((a, b) => compareText(a.name, b.name)),
  };
}

/** Unlike Metadata, it includes fenced brokers (KIP-1073). Before Kafka 4.0, it returns nothing. */
async function fetchRegisteredBrokers(caller: Caller): Promise<readonly PodBroker[]> {
  try {
    const response = await caller.call(DescribeCluster, { includeFencedBrokers: true });
    throwOnError(response);
    return brokersFromDescribeCluster(response);
  } catch (error) {
    if (toClientError(error).reason === "UNSUPPORTED_VERSION") return [];
    throw error;
  }
}
