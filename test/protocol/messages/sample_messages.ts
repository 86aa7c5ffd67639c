// Sample messages of the five main APIs. sample_vectors.ts has the bytes of some.

import type {
  BrokerRegistrationRequest,
} from "../../../codec/protocol/messages/broker-registration.ts";
import type { DescribeClusterResponse } from "../../../codec/protocol/messages/describe-cluster.ts";
import type { DescribeConfigsResponse } from "../../../codec/protocol/messages/describe-configs.ts";
import type { MetadataResponse } from "../../../codec/protocol/messages/metadata.ts";
import type { RegisterBrokerRecord } from "../../../codec/protocol/messages/register-broker-record.ts";

/** The UUID of bytes 00 to 0f. */
export const ID = "AAECAwQFBgcICQoLDA0ODw";
/** The UUID of bytes 10 to 1f. */
export const DIR = "EBESExQVFhcYGRobHB0eHw";

const listener = { name: "PLAINTEXT", host: "h", port: 9092, securityProtocol: 0 };

/** A registration request without a pod. */
export const REGISTRATION: BrokerRegistrationRequest = {
  brokerId: 1,
  clusterId: "c",
  incarnationId: ID,
  listeners: [listener],
  features: [{ name: "metadata.version", minSupportedVersion: 1, maxSupportedVersion: 20 }],
  rack: null,
  isMigratingZkBroker: false,
  logDirs: [DIR],
  previousBrokerEpoch: -1n,
  pod: null,
};

/** A broker's registration record without a pod. */
export const BROKER_RECORD: RegisterBrokerRecord = {
  brokerId: 1,
  isMigratingZkBroker: false,
  incarnationId: ID,
  brokerEpoch: 7n,
  endPoints: [listener],
  features: [],
  rack: "r1",
  fenced: true,
  inControlledShutdown: false,
  logDirs: [],
  cordonedLogDirs: null,
  pod: null,
};

const broker = { nodeId: 1, host: "h", port: 9092, rack: null };
const partition = {
  errorCode: 0,
  partitionIndex: 0,
  leaderId: 1,
  leaderEpoch: 5,
  replicaNodes: [1],
  isrNodes: [1],
  offlineReplicas: [],
};

/** Returns a Metadata response with one broker and one partition. */
export function metadataResponse(pod: string | null = null): MetadataResponse {
  return {
    throttleTimeMs: 0,
    brokers: [{ ...broker, pod }],
    clusterId: "c",
    controllerId: 1,
    topics: [{
      errorCode: 0,
      name: "t",
      topicId: ID,
      isInternal: false,
      partitions: [partition],
      topicAuthorizedOperations: -2147483648,
    }],
    clusterAuthorizedOperations: -2147483648,
    errorCode: 0,
  };
}

/** Returns a DescribeCluster response with one broker. */
export function clusterResponse(
  isFenced: boolean,
  pod: string | null = null,
): DescribeClusterResponse {
  return {
    throttleTimeMs: 0,
    errorCode: 0,
    errorMessage: null,
    endpointType: 1,
    clusterId: "c",
    controllerId: 1,
    brokers: [{ brokerId: 1, host: "h", port: 9092, rack: "r1", isFenced, pod }],
    clusterAuthorizedOperations: -2147483648,
  };
}

/** A DescribeConfigs response with one entry. */
export const CONFIGS_RESPONSE: DescribeConfigsResponse = configsResponseAt(4);

/** Returns `CONFIGS_RESPONSE` as it decodes in a version. */
function configsResponseAt(version: number): DescribeConfigsResponse {
  return {
    throttleTimeMs: 0,
    results: [{
      errorCode: 0,
      errorMessage: null,
      resourceType: 4,
      resourceName: "1",
      configs: [{
        name: "k",
        value: "v",
        readOnly: false,
        isDefault: false,
        configSource: version >= 1 ? 5 : -1,
        isSensitive: false,
        synonyms: version >= 1 ? [{ name: "k", value: "v", source: 5 }] : [],
        configType: version >= 3 ? 2 : 0,
        documentation: version >= 3 ? null : "",
      }],
    }],
  };
}
