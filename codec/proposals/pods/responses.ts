import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { EndpointType } from "../../protocol/enums.ts";
import type { DescribeClusterResponse } from "../../protocol/messages/describe-cluster.ts";
import type { MetadataResponse } from "../../protocol/messages/metadata.ts";
import type { PodBroker, PodCluster, PodTopic } from "./cluster.ts";

/**
 * Returns the brokers and topics of a Metadata response. Topics with an error or without a name are
 * omitted.
 *
 * Metadata carries pods from version 11 and does not list fenced brokers.
 *
 * @experimental
 */
export function clusterFromMetadata(response: MetadataResponse): PodCluster {
  const topics: PodTopic[] = [];
  for (const { errorCode, name, partitions } of response.topics) {
    if (errorCode !== ErrorCode.NONE || name === null) continue;
    topics.push({
      name,
      partitions: partitions.map(({ partitionIndex, leaderId, replicaNodes, isrNodes }) => ({
        partition: partitionIndex,
        replicas: replicaNodes,
        leader: leaderId,
        isr: isrNodes,
      })),
    });
  }
  const brokers = response.brokers.map(({ nodeId: id, rack, pod }) => ({ id, rack, pod }));
  return { brokers, topics };
}

/**
 * Returns the brokers of a DescribeCluster response, or an empty array if it lists controllers.
 * From version 2, the response includes fenced brokers if the request set `includeFencedBrokers`.
 *
 * @experimental
 */
export function brokersFromDescribeCluster(
  response: DescribeClusterResponse,
): readonly PodBroker[] {
  const { endpointType, brokers } = response;
  if (endpointType !== EndpointType.BROKER) return [];
  return brokers.map(({ brokerId: id, rack, pod, isFenced }) => ({ id, rack, pod, isFenced }));
}
