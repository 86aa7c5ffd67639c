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
import type { Arguments } from "../arguments.ts";
import { queryCluster } from "../client/run_admin.ts";
import type { CliIo } from "../io.ts";
import type { Output } from "../output.ts";
import type { KnownCluster } from "./cluster_collector.ts";

/** Returns the brokers and topics of the cluster that the arguments name. */
export function readLiveCluster(args: Arguments, io: CliIo, output: Output): Promise<KnownCluster> {
  return queryCluster(
    args,
    io,
    output,
    (_admin, reader) =>
      reader.retry(() => fetchCluster(reader)).catch((error) => {
        throw addContext("read the pods", error);
      }),
  );
}

export async function fetchCluster(caller: Caller): Promise<KnownCluster> {
  const metadata = await fetchMetadata(caller, null);
  // Otherwise an audit could pass without having seen every topic.
  throwOnTopicError(metadata.topics);
  const { brokers, topics } = clusterFromMetadata(metadata);
  const registered = await fetchRegisteredBrokers(caller);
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
