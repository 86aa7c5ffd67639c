// Encodes the metadata records that the controller writes, in the versions that Kafka 4.4 uses.

import { ConfigResourceType } from "../../protocol/enums.ts";
import { BeginTransactionRecordCodec } from "../../protocol/messages/begin-transaction-record.ts";
import {
  type BrokerRegistrationChangeRecord,
  BrokerRegistrationChangeRecordCodec,
} from "../../protocol/messages/broker-registration-change-record.ts";
import { ConfigRecordCodec } from "../../protocol/messages/config-record.ts";
import { EndTransactionRecordCodec } from "../../protocol/messages/end-transaction-record.ts";
import { FeatureLevelRecordCodec } from "../../protocol/messages/feature-level-record.ts";
import {
  type PartitionChangeRecord,
  PartitionChangeRecordCodec,
} from "../../protocol/messages/partition-change-record.ts";
import { PartitionRecordCodec } from "../../protocol/messages/partition-record.ts";
import { TopicRecordCodec } from "../../protocol/messages/topic-record.ts";
import { encodeMetadataRecord } from "../../protocol/records/metadata_record.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import { FEATURES, KRAFT_VERSION, METADATA_VERSION } from "../metadata/features.ts";
import type { FakeTopicInit } from "../metadata/topic.ts";
import { isActive, type Registration, type Registrations } from "./registration.ts";

/** The `leader` of a PartitionChangeRecord that keeps the current leader. */
export const NO_LEADER_CHANGE = -2;

// Kafka's reserved `DirectoryId` values (KIP-858).
const MIGRATING_DIRECTORY = ZERO_UUID;
const UNASSIGNED_DIRECTORY = "AAAAAAAAAAAAAAAAAAAAAQ";

/** Returns the transaction that sets a new cluster's features, starting with `metadata.version`. */
export function encodeBootstrapRecords(): Uint8Array[] {
  // The level of kraft.version is stored in a control record instead.
  const features = [
    ...FEATURES.filter(({ name }) => name === METADATA_VERSION),
    ...FEATURES.filter(({ name }) => name !== METADATA_VERSION && name !== KRAFT_VERSION),
  ];
  return [
    encodeMetadataRecord(BeginTransactionRecordCodec, { name: "Bootstrap records" }, 0),
    ...features.map(({ name, level }) =>
      encodeMetadataRecord(FeatureLevelRecordCodec, { name, featureLevel: level }, 0)
    ),
    encodeMetadataRecord(EndTransactionRecordCodec, {}, 0),
  ];
}

/** Encodes a BrokerRegistrationChangeRecord in the lowest version that has the changed fields. */
export function encodeBrokerChange(
  { node, brokerEpoch }: Registration,
  change: Partial<BrokerRegistrationChangeRecord>,
): Uint8Array {
  const unchanged = { fenced: 0, inControlledShutdown: 0, logDirs: [], cordonedLogDirs: null };
  const record = { brokerId: node.nodeId, brokerEpoch, ...unchanged, ...change };
  const version = change.cordonedLogDirs ? 3 : change.inControlledShutdown ? 1 : 0;
  return encodeMetadataRecord(BrokerRegistrationChangeRecordCodec, record, version);
}

export function encodePartitionChange(
  topicId: string,
  partitionId: number,
  change: Partial<PartitionChangeRecord>,
): Uint8Array {
  return encodeMetadataRecord(PartitionChangeRecordCodec, {
    topicId,
    partitionId,
    isr: null,
    leader: NO_LEADER_CHANGE,
    replicas: null,
    removingReplicas: null,
    addingReplicas: null,
    leaderRecoveryState: -1,
    directories: null,
    eligibleLeaderReplicas: null,
    lastKnownElr: null,
    ...change,
  }, 2);
}

/** Returns the records for a new topic, its configs and its partitions. */
export function encodeTopicRecords(
  { name, topicId, configs = {} }: FakeTopicInit & { readonly topicId: string },
  assignments: readonly (readonly number[])[],
  registrations: Registrations,
): Uint8Array[] {
  const resource = { resourceType: ConfigResourceType.TOPIC, resourceName: name };
  return [
    encodeMetadataRecord(TopicRecordCodec, { name, topicId }, 0),
    ...Object.entries(configs).map(([name, value]) =>
      encodeMetadataRecord(ConfigRecordCodec, { ...resource, name, value }, 0)
    ),
    ...encodePartitionRecords(topicId, assignments, registrations),
  ];
}

/** Returns the records for new partitions, of which the first has the index `start`. */
export function encodePartitionRecords(
  topicId: string,
  assignments: readonly (readonly number[])[],
  registrations: Registrations,
  start = 0,
): Uint8Array[] {
  return assignments.map((replicas, i) => {
    const isr = replicas.filter((id) => isActive(registrations.get(id)));
    return encodeMetadataRecord(PartitionRecordCodec, {
      partitionId: start + i,
      topicId,
      replicas,
      isr,
      removingReplicas: [],
      addingReplicas: [],
      leader: isr[0] ?? -1,
      leaderRecoveryState: 0,
      leaderEpoch: 0,
      partitionEpoch: 0,
      directories: replicas.map((id) => getDefaultDirectory(registrations.get(id))),
      eligibleLeaderReplicas: null,
      lastKnownElr: null,
    }, 2);
  });
}

/** Returns the log directory of a new replica. It is assigned only if the broker has just one. */
export function getDefaultDirectory(registration: Registration | undefined): string {
  if (!registration || registration.logDirs.length > 1) return UNASSIGNED_DIRECTORY;
  return registration.logDirs[0] ?? MIGRATING_DIRECTORY;
}
