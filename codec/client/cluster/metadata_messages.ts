// Brokers describe the cluster through Metadata, and controllers through DescribeCluster (KIP-919).
// This file presents both as one API.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { EndpointType } from "../../protocol/enums.ts";
import { DescribeCluster } from "../../protocol/messages/describe-cluster.ts";
import { Metadata, type MetadataResponse } from "../../protocol/messages/metadata.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import { LENIENT_DECODING } from "../connection/calls.ts";
import { isStaleMetadataError } from "./error_codes.ts";
import type { ClusterNode, ClusterPartition } from "./view.ts";

/**
 * The first version of Metadata whose leader epochs are trusted. Brokers that are too old for this
 * version can report a stale epoch during a reassignment (KAFKA-9212).
 */
const FIRST_VERSION_WITH_RELIABLE_EPOCHS = 9;

export interface TopicMetadata {
  readonly name: string;
  readonly topicId: string;
  /** Sorted by partition index. */
  readonly partitions: readonly ClusterPartition[];
  /** The error code of each partition that has an error, by partition index. */
  readonly errorCodes: ReadonlyMap<number, number>;
}

/** The contents of a Metadata or DescribeCluster response. */
export interface MetadataUpdate {
  readonly throttleTimeMs: number;
  readonly errorCode: number;
  readonly clusterId: string | null;
  readonly controllerId: number;
  readonly nodes: readonly ClusterNode[];
  readonly topics: readonly TopicMetadata[];
  /** The error code of each topic that has an error, by name. These topics are not in `topics`. */
  readonly failedTopics: ReadonlyMap<string, number>;
  /** The topics that have an error, or a partition with one, that a later refresh may resolve. */
  readonly incompleteTopics: readonly string[];
}

export interface MetadataQuery {
  /** The names of the topics, or `null` for all topics. */
  readonly names: readonly string[] | null;
  readonly mayCreate: boolean;
}

export type MetadataApi = Api<MetadataQuery, MetadataUpdate>;

export const BROKER_METADATA: MetadataApi = /* @__PURE__ */ (() => ({
  ...Metadata,
  encodeRequest({ names, mayCreate }: MetadataQuery, version: number) {
    // Version 0 has no null array. It uses the empty array for "all topics".
    const topics = names?.map((name) => ({ name })) ?? (version === 0 ? [] : null);
    // Versions before 4 cannot turn off automatic topic creation.
    const allowAutoTopicCreation = mayCreate || version < 4;
    return Metadata.encodeRequest({ topics, allowAutoTopicCreation }, version);
  },
  decodeResponse(body: Uint8Array, version: number) {
    const response = Metadata.decodeResponse(body, version, LENIENT_DECODING);
    const hasEpochs = version >= FIRST_VERSION_WITH_RELIABLE_EPOCHS;
    const topics: TopicMetadata[] = [];
    const failedTopics = new Map<string, number>();
    const incompleteTopics: string[] = [];
    for (const { errorCode, name, topicId, partitions } of response.topics) {
      if (name === null) continue;
      const isIncomplete = isStaleMetadataError(errorCode) ||
        partitions.some(({ errorCode }) => isStaleMetadataError(errorCode));
      if (isIncomplete) incompleteTopics.push(name);
      if (errorCode !== ErrorCode.NONE) failedTopics.set(name, errorCode);
      else {
        const failed = partitions.filter(({ errorCode }) => errorCode !== ErrorCode.NONE);
        const errorCodes = new Map(failed.map((it) => [it.partitionIndex, it.errorCode]));
        topics.push({ name, topicId, partitions: toPartitions(partitions, hasEpochs), errorCodes });
      }
    }
    return {
      ...response,
      nodes: filterUsable(response.brokers),
      topics,
      failedTopics,
      incompleteTopics,
    };
  },
}))();

export const CONTROLLER_METADATA: MetadataApi = /* @__PURE__ */ (() => ({
  ...DescribeCluster,
  // Version 0 has no endpoint type.
  minVersion: 1,
  encodeRequest: (_query: MetadataQuery, version: number) =>
    DescribeCluster.encodeRequest(
      { includeClusterAuthorizedOperations: false, endpointType: EndpointType.CONTROLLER },
      version,
    ),
  decodeResponse(body: Uint8Array, version: number) {
    const response = DescribeCluster.decodeResponse(body, version, LENIENT_DECODING);
    const nodes = response.brokers.map((node) => ({ ...node, nodeId: node.brokerId, pod: null }));
    return {
      ...response,
      clusterId: response.clusterId || null,
      nodes: filterUsable(nodes),
      topics: [],
      failedTopics: new Map(),
      incompleteTopics: [],
    };
  },
}))();

export function toPartitions(
  partitions: MetadataResponse["topics"][number]["partitions"],
  hasEpochs: boolean,
): ClusterPartition[] {
  return partitions
    .map(({ partitionIndex, leaderId, leaderEpoch, replicaNodes, isrNodes }) => ({
      partition: partitionIndex,
      leaderId,
      leaderEpoch: hasEpochs ? leaderEpoch : -1,
      replicas: replicaNodes,
      isr: isrNodes,
    }))
    .sort((a, b) => a.partition - b.partition);
}

/** Drops nodes with a negative or repeated ID, an empty host or an invalid port. */
export function filterUsable(nodes: readonly ClusterNode[]): ClusterNode[] {
  const seen = new Set<number>();
  return nodes.filter(({ nodeId, host, port }) => {
    const isUsable = nodeId >= 0 && host !== "" && port > 0 && port < 65_536 && !seen.has(nodeId);
    seen.add(nodeId);
    return isUsable;
  });
}
