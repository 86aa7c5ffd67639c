import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { EndpointType } from "../../protocol/enums.ts";
import type { PodBroker, PodCluster, PodTopic } from "./cluster.ts";

/**
 * Returns the brokers and topics of a Metadata response. Topics with an error or without a name are
 * omitted.
 *
 * Metadata carries pods from version 11 and does not list fenced brokers.
 *
 * @param response A `MetadataResponse`, or any object with these fields of it.
 */
export function clusterFromMetadata(response: {
  readonly brokers: readonly {
    readonly nodeId: number;
    readonly rack: string | null;
    readonly pod: string | null;
  }[];
  readonly topics: readonly {
    readonly errorCode: number;
    readonly name: string | null;
    readonly partitions: readonly {
      readonly partitionIndex: number;
      readonly leaderId: number;
      readonly replicaNodes: readonly number[];
      readonly isrNodes: readonly number[];
    }[];
  }[];
}): PodCluster {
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
 * @param response A `DescribeClusterResponse`, or any object with these fields of it.
 */
export function brokersFromDescribeCluster(response: {
  readonly endpointType: number;
  readonly brokers: readonly {
    readonly brokerId: number;
    readonly rack: string | null;
    readonly pod: string | null;
    readonly isFenced: boolean;
  }[];
}): readonly PodBroker[] {
  const { endpointType, brokers } = response;
  if (endpointType !== EndpointType.BROKER) return [];
  return brokers.map(({ brokerId: id, rack, pod, isFenced }) => ({ id, rack, pod, isFenced }));
}
