// Generated from schemas/clients/AlterPartition{Request,Response}.json. Do not edit.

/**
 * The AlterPartition API (key 56), versions 0-3.
 *
 * Proposes a change to the in-sync replicas (ISR) of partitions, or reports that a leader has
 * recovered from an unclean election (KIP-497, KIP-704). A partition leader sends it to the
 * active controller when a follower falls behind or catches up. It was formerly named AlterIsr.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  MINUS_ONE,
  putInt16,
  putInt32,
  putInt64,
  putInt8,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readInt8,
  readString,
  readTags,
  readUuid,
  requireDefault,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32s,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes an AlterPartitionRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterPartitionRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterPartitionRequest {
  return runDecode(
    "AlterPartitionRequest",
    0,
    3,
    readAlterPartitionRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AlterPartitionRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 3.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterPartitionRequest(
  message: AlterPartitionRequestInit,
  version: number,
): Bytes {
  return runEncode("AlterPartitionRequest", 0, 3, writeAlterPartitionRequest, message, version);
}

/** The codec of AlterPartitionRequest, for registries and tracing. */
export const AlterPartitionRequestCodec: MessageCodec<
  AlterPartitionRequest,
  AlterPartitionRequestInit
> = {
  name: "AlterPartitionRequest",
  type: "request",
  module: "clients",
  apiKey: 56,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 0,
  decode: decodeAlterPartitionRequest,
  encode: encodeAlterPartitionRequest,
};

/** A struct in AlterPartitionRequest, versions 3. */
export interface AlterPartitionRequestBrokerState {
  /**
   * The node ID of an assigned replica. If that broker is fenced, shutting down or not registered,
   * the partition fails with INELIGIBLE_REPLICA (107).
   *
   * Type int32, versions 3+, entity type brokerId.
   *
   * @generated from AlterPartitionRequest.json BrokerState.BrokerId
   */
  brokerId: number;
  /**
   * That broker's epoch as the leader knows it, or -1 to skip the check. If it differs from the
   * current registration, the partition fails with INELIGIBLE_REPLICA (107).
   *
   * Type int64, versions 3+, default -1.
   *
   * @generated from AlterPartitionRequest.json BrokerState.BrokerEpoch
   */
  brokerEpoch: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterPartitionRequestBrokerState. Omitted fields get their default value.
 */
export interface AlterPartitionRequestBrokerStateInit {
  /**
   * The node ID of an assigned replica. If that broker is fenced, shutting down or not registered,
   * the partition fails with INELIGIBLE_REPLICA (107).
   *
   * Type int32, versions 3+, entity type brokerId.
   * See {@linkcode AlterPartitionRequestBrokerState.brokerId}.
   */
  brokerId: number;
  /**
   * That broker's epoch as the leader knows it, or -1 to skip the check. If it differs from the
   * current registration, the partition fails with INELIGIBLE_REPLICA (107).
   *
   * Type int64, versions 3+, default -1.
   * See {@linkcode AlterPartitionRequestBrokerState.brokerEpoch}.
   */
  brokerEpoch?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterPartitionRequest, versions 0-3. */
export interface AlterPartitionRequestPartitionData {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionRequest.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The epoch in which the sender leads the partition. If the controller has a newer one, the
   * partition fails with FENCED_LEADER_EPOCH (74).
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionRequest.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The node IDs of the whole proposed ISR, which must include the leader. From version 3,
   * `newIsrWithEpochs` replaces this field.
   *
   * Type []int32, versions 0-2, entity type brokerId.
   *
   * @generated from AlterPartitionRequest.json PartitionData.NewIsr
   */
  newIsr: readonly number[];
  /**
   * The whole proposed ISR, which must include the leader. The broker epochs keep out a replica
   * that has restarted, and may have lost data, since it caught up (KIP-903).
   *
   * Type []BrokerState, versions 3+.
   *
   * @generated from AlterPartitionRequest.json PartitionData.NewIsrWithEpochs
   */
  newIsrWithEpochs: readonly AlterPartitionRequestBrokerState[];
  /**
   * 0 if the leader has recovered, or 1 if it is still recovering from an unclean election
   * (KIP-704). With 1, the ISR must contain only the leader. The state cannot be changed from 0 to
   * 1.
   *
   * Type int8, versions 1+, default 0.
   *
   * @generated from AlterPartitionRequest.json PartitionData.LeaderRecoveryState
   */
  leaderRecoveryState: number;
  /**
   * The version of the partition's state on which the proposal is based. If the controller has
   * changed the partition since, it fails with INVALID_UPDATE_VERSION (95).
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionRequest.json PartitionData.PartitionEpoch
   */
  partitionEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterPartitionRequestPartitionData. Omitted fields get their default value.
 */
export interface AlterPartitionRequestPartitionDataInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterPartitionRequestPartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The epoch in which the sender leads the partition. If the controller has a newer one, the
   * partition fails with FENCED_LEADER_EPOCH (74).
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterPartitionRequestPartitionData.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * The node IDs of the whole proposed ISR, which must include the leader. From version 3,
   * `newIsrWithEpochs` replaces this field.
   *
   * Type []int32, versions 0-2, entity type brokerId.
   * See {@linkcode AlterPartitionRequestPartitionData.newIsr}.
   */
  newIsr?: readonly number[] | undefined;
  /**
   * The whole proposed ISR, which must include the leader. The broker epochs keep out a replica
   * that has restarted, and may have lost data, since it caught up (KIP-903).
   *
   * Type []BrokerState, versions 3+.
   * See {@linkcode AlterPartitionRequestPartitionData.newIsrWithEpochs}.
   */
  newIsrWithEpochs?: readonly AlterPartitionRequestBrokerStateInit[] | undefined;
  /**
   * 0 if the leader has recovered, or 1 if it is still recovering from an unclean election
   * (KIP-704). With 1, the ISR must contain only the leader. The state cannot be changed from 0 to
   * 1.
   *
   * Type int8, versions 1+, default 0.
   * See {@linkcode AlterPartitionRequestPartitionData.leaderRecoveryState}.
   */
  leaderRecoveryState?: number | undefined;
  /**
   * The version of the partition's state on which the proposal is based. If the controller has
   * changed the partition since, it fails with INVALID_UPDATE_VERSION (95).
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterPartitionRequestPartitionData.partitionEpoch}.
   */
  partitionEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterPartitionRequest, versions 0-3. */
export interface AlterPartitionRequestTopicData {
  /**
   * The topic that the partitions belong to. From version 2, `topicId` replaces this field.
   *
   * Type string, versions 0-1, ignorable, entity type topicName.
   *
   * @generated from AlterPartitionRequest.json TopicData.TopicName
   */
  topicName: string;
  /**
   * Identifies the topic in place of its name (KIP-841). If the controller does not know it, the
   * partitions fail with UNKNOWN_TOPIC_ID (100).
   *
   * Type uuid, versions 2+, ignorable.
   *
   * @generated from AlterPartitionRequest.json TopicData.TopicId
   */
  topicId: string;
  /**
   * One proposal for each partition, which the controller accepts or rejects separately.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from AlterPartitionRequest.json TopicData.Partitions
   */
  partitions: readonly AlterPartitionRequestPartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterPartitionRequestTopicData. Omitted fields get their default value.
 */
export interface AlterPartitionRequestTopicDataInit {
  /**
   * The topic that the partitions belong to. From version 2, `topicId` replaces this field.
   *
   * Type string, versions 0-1, ignorable, entity type topicName.
   * See {@linkcode AlterPartitionRequestTopicData.topicName}.
   */
  topicName?: string | undefined;
  /**
   * Identifies the topic in place of its name (KIP-841). If the controller does not know it, the
   * partitions fail with UNKNOWN_TOPIC_ID (100).
   *
   * Type uuid, versions 2+, ignorable.
   * See {@linkcode AlterPartitionRequestTopicData.topicId}.
   */
  topicId?: string | undefined;
  /**
   * One proposal for each partition, which the controller accepts or rejects separately.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode AlterPartitionRequestTopicData.partitions}.
   */
  partitions: readonly AlterPartitionRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Proposes a change to the in-sync replicas (ISR) of partitions, or reports that a leader has
 * recovered from an unclean election (KIP-497, KIP-704). A partition leader sends it to the
 * active controller when a follower falls behind or catches up. It was formerly named AlterIsr.
 *
 * A request with API key 56. Versions: 0-3. Flexible versions: 0+.
 */
export interface AlterPartitionRequest {
  /**
   * The node ID of the sender. Any listed partition that it does not lead fails.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from AlterPartitionRequest.json BrokerId
   */
  brokerId: number;
  /**
   * The epoch that the sender received when it registered. If it is not that of the current
   * registration, the request fails with STALE_BROKER_EPOCH (77).
   *
   * Type int64, versions 0+, default -1.
   *
   * @generated from AlterPartitionRequest.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /**
   * The proposed changes, grouped by topic. A broker batches the pending changes of all its
   * partitions into one request.
   *
   * Type []TopicData, versions 0+.
   *
   * @generated from AlterPartitionRequest.json Topics
   */
  topics: readonly AlterPartitionRequestTopicData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Proposes a change to the in-sync replicas (ISR) of partitions, or reports that a leader has
 * recovered from an unclean election (KIP-497, KIP-704). A partition leader sends it to the
 * active controller when a follower falls behind or catches up. It was formerly named AlterIsr.
 *
 * The input for encoding AlterPartitionRequest. Omitted fields get their default value.
 */
export interface AlterPartitionRequestInit {
  /**
   * The node ID of the sender. Any listed partition that it does not lead fails.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode AlterPartitionRequest.brokerId}.
   */
  brokerId: number;
  /**
   * The epoch that the sender received when it registered. If it is not that of the current
   * registration, the request fails with STALE_BROKER_EPOCH (77).
   *
   * Type int64, versions 0+, default -1.
   * See {@linkcode AlterPartitionRequest.brokerEpoch}.
   */
  brokerEpoch?: bigint | undefined;
  /**
   * The proposed changes, grouped by topic. A broker batches the pending changes of all its
   * partitions into one request.
   *
   * Type []TopicData, versions 0+.
   * See {@linkcode AlterPartitionRequest.topics}.
   */
  topics: readonly AlterPartitionRequestTopicDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterPartitionRequestBrokerStateList(
  r: Reader,
  n: number,
): readonly AlterPartitionRequestBrokerState[] {
  const list = allocateList<AlterPartitionRequestBrokerState>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterPartitionRequestBrokerState = {
      brokerId: readInt32(r, "brokerId"),
      brokerEpoch: readInt64(r, "brokerEpoch"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterPartitionRequestPartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterPartitionRequestPartitionData[] {
  const list = allocateList<AlterPartitionRequestPartitionData>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterPartitionRequestPartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      newIsr: version >= 3 ? EMPTY : readInt32s(r, "newIsr", COMPACT),
      newIsrWithEpochs: version >= 3 ? readAlterPartitionRequestBrokerStateList(
        r,
        readCount(r, "newIsrWithEpochs", COMPACT, 13),
      )
        : EMPTY,
      leaderRecoveryState: version >= 1 ? readInt8(r, "leaderRecoveryState") : 0,
      partitionEpoch: readInt32(r, "partitionEpoch"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterPartitionRequestTopicDataList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterPartitionRequestTopicData[] {
  const list = allocateList<AlterPartitionRequestTopicData>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterPartitionRequestTopicData = {
      topicName: version >= 2 ? "" : readString(r, "topicName", COMPACT, decodeCachedText),
      topicId: version >= 2 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readAlterPartitionRequestPartitionDataList(
        r,
        readCount(r, "partitions", COMPACT, version >= 1 ? 15 : 14),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterPartitionRequest(r: Reader, version: number): AlterPartitionRequest {
  const m: AlterPartitionRequest = {
    brokerId: readInt32(r, "brokerId"),
    brokerEpoch: readInt64(r, "brokerEpoch"),
    topics: readAlterPartitionRequestTopicDataList(
      r,
      readCount(r, "topics", COMPACT, version >= 2 ? 18 : 3),
      version,
    ),
  };
  readTags(r, m);
  return m;
}

function writeAlterPartitionRequestBrokerStateList(
  w: Writer,
  list: readonly AlterPartitionRequestBrokerStateInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { brokerId, brokerEpoch = MINUS_ONE, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.BrokerEpoch !== undefined || raw.broker_epoch !== undefined) {
      checkSpelling(w, m, "brokerEpoch");
    }
    let p = w.reserve(12);
    p = putInt32(w, p, "brokerId", brokerId);
    putInt64(w, p, "brokerEpoch", brokerEpoch);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterPartitionRequestPartitionDataList(
  w: Writer,
  list: readonly AlterPartitionRequestPartitionDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      leaderEpoch,
      newIsr = EMPTY,
      newIsrWithEpochs = EMPTY,
      leaderRecoveryState = 0,
      partitionEpoch,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.NewIsr !== undefined || raw.new_isr !== undefined) checkSpelling(w, m, "newIsr");
    if (raw.NewIsrWithEpochs !== undefined || raw.new_isr_with_epochs !== undefined) {
      checkSpelling(w, m, "newIsrWithEpochs");
    }
    if (raw.LeaderRecoveryState !== undefined || raw.leader_recovery_state !== undefined) {
      checkSpelling(w, m, "leaderRecoveryState");
    }
    let p = w.reserve(8);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    putInt32(w, p, "leaderEpoch", leaderEpoch);
    if (version >= 3) requireDefault(w, "newIsr", isEmptyList(newIsr), "0-2");
    else writeInt32s(w, "newIsr", newIsr, COMPACT);
    if (version >= 3) {
      writeAlterPartitionRequestBrokerStateList(
        w,
        newIsrWithEpochs,
        writeCount(w, "newIsrWithEpochs", newIsrWithEpochs, COMPACT),
      );
    }
    else requireDefault(w, "newIsrWithEpochs", isEmptyList(newIsrWithEpochs), "3+");
    p = w.reserve(5);
    if (version >= 1) p = putInt8(w, p, "leaderRecoveryState", leaderRecoveryState);
    else requireDefault(w, "leaderRecoveryState", leaderRecoveryState === 0, "1+");
    p = putInt32(w, p, "partitionEpoch", partitionEpoch);
    w.position = p;
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterPartitionRequestTopicDataList(
  w: Writer,
  list: readonly AlterPartitionRequestTopicDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.TopicName !== undefined || raw.topic_name !== undefined) {
      checkSpelling(w, m, "topicName");
    }
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (version <= 1) writeString(w, "topicName", topicName, COMPACT);
    if (version >= 2) writeUuid(w, "topicId", topicId);
    writeAlterPartitionRequestPartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterPartitionRequest(
  w: Writer,
  m: AlterPartitionRequestInit,
  version: number,
): void {
  const { brokerId, brokerEpoch = MINUS_ONE, topics, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.BrokerEpoch !== undefined || raw.broker_epoch !== undefined) {
    checkSpelling(w, m, "brokerEpoch");
  }
  let p = w.reserve(12);
  p = putInt32(w, p, "brokerId", brokerId);
  putInt64(w, p, "brokerEpoch", brokerEpoch);
  writeAlterPartitionRequestTopicDataList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
    version,
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an AlterPartitionResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterPartitionResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterPartitionResponse {
  return runDecode(
    "AlterPartitionResponse",
    0,
    3,
    readAlterPartitionResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AlterPartitionResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 3.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterPartitionResponse(
  message: AlterPartitionResponseInit,
  version: number,
): Bytes {
  return runEncode("AlterPartitionResponse", 0, 3, writeAlterPartitionResponse, message, version);
}

/** The codec of AlterPartitionResponse, for registries and tracing. */
export const AlterPartitionResponseCodec: MessageCodec<
  AlterPartitionResponse,
  AlterPartitionResponseInit
> = {
  name: "AlterPartitionResponse",
  type: "response",
  module: "clients",
  apiKey: 56,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 0,
  decode: decodeAlterPartitionResponse,
  encode: encodeAlterPartitionResponse,
};

/** A struct in AlterPartitionResponse, versions 0-3. */
export interface AlterPartitionResponsePartitionData {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the change was committed. Errors include FENCED_LEADER_EPOCH (74), INVALID_UPDATE_VERSION
   * (95) and INELIGIBLE_REPLICA (107). NEW_LEADER_ELECTED (108) means that the change completed a
   * reassignment that replaced the leader.
   *
   * Type int16, versions 0+.
   *
   * @generated from AlterPartitionResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /**
   * The node ID of the leader after the change, which on success is the sender of the request.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from AlterPartitionResponse.json PartitionData.LeaderId
   */
  leaderId: number;
  /**
   * The leader epoch that the controller has recorded for the partition after the change.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionResponse.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The node IDs of the in-sync replicas that the controller committed. They can differ from the
   * proposal if it completed a reassignment that removes replicas.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from AlterPartitionResponse.json PartitionData.Isr
   */
  isr: readonly number[];
  /**
   * The committed state: 0 if the leader has recovered, or 1 if it is still recovering from an
   * unclean election (KIP-704).
   *
   * Type int8, versions 1+, default 0, ignorable.
   *
   * @generated from AlterPartitionResponse.json PartitionData.LeaderRecoveryState
   */
  leaderRecoveryState: number;
  /**
   * The version of the partition's state after the change, which the leader must send with its next
   * proposal.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionResponse.json PartitionData.PartitionEpoch
   */
  partitionEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterPartitionResponsePartitionData. Omitted fields get their default value.
 */
export interface AlterPartitionResponsePartitionDataInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterPartitionResponsePartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the change was committed. Errors include FENCED_LEADER_EPOCH (74), INVALID_UPDATE_VERSION
   * (95) and INELIGIBLE_REPLICA (107). NEW_LEADER_ELECTED (108) means that the change completed a
   * reassignment that replaced the leader.
   *
   * Type int16, versions 0+.
   * See {@linkcode AlterPartitionResponsePartitionData.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The node ID of the leader after the change, which on success is the sender of the request.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode AlterPartitionResponsePartitionData.leaderId}.
   */
  leaderId: number;
  /**
   * The leader epoch that the controller has recorded for the partition after the change.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterPartitionResponsePartitionData.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * The node IDs of the in-sync replicas that the controller committed. They can differ from the
   * proposal if it completed a reassignment that removes replicas.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode AlterPartitionResponsePartitionData.isr}.
   */
  isr: readonly number[];
  /**
   * The committed state: 0 if the leader has recovered, or 1 if it is still recovering from an
   * unclean election (KIP-704).
   *
   * Type int8, versions 1+, default 0, ignorable.
   * See {@linkcode AlterPartitionResponsePartitionData.leaderRecoveryState}.
   */
  leaderRecoveryState?: number | undefined;
  /**
   * The version of the partition's state after the change, which the leader must send with its next
   * proposal.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterPartitionResponsePartitionData.partitionEpoch}.
   */
  partitionEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterPartitionResponse, versions 0-3. */
export interface AlterPartitionResponseTopicData {
  /**
   * The topic name from the request. From version 2, `topicId` replaces this field.
   *
   * Type string, versions 0-1, ignorable, entity type topicName.
   *
   * @generated from AlterPartitionResponse.json TopicData.TopicName
   */
  topicName: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 2+, ignorable.
   *
   * @generated from AlterPartitionResponse.json TopicData.TopicId
   */
  topicId: string;
  /**
   * One entry for each proposal. The state in an entry is meaningful only if its `errorCode` is 0.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from AlterPartitionResponse.json TopicData.Partitions
   */
  partitions: readonly AlterPartitionResponsePartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterPartitionResponseTopicData. Omitted fields get their default value.
 */
export interface AlterPartitionResponseTopicDataInit {
  /**
   * The topic name from the request. From version 2, `topicId` replaces this field.
   *
   * Type string, versions 0-1, ignorable, entity type topicName.
   * See {@linkcode AlterPartitionResponseTopicData.topicName}.
   */
  topicName?: string | undefined;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 2+, ignorable.
   * See {@linkcode AlterPartitionResponseTopicData.topicId}.
   */
  topicId?: string | undefined;
  /**
   * One entry for each proposal. The state in an entry is meaningful only if its `errorCode` is 0.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode AlterPartitionResponseTopicData.partitions}.
   */
  partitions: readonly AlterPartitionResponsePartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the committed state of each partition, which the leader then adopts. After
 * FENCED_LEADER_EPOCH (74) or INVALID_UPDATE_VERSION (95), the leader waits for newer metadata.
 * After INELIGIBLE_REPLICA (107), it returns to the last committed ISR.
 *
 * A response with API key 56. Versions: 0-3. Flexible versions: 0+.
 */
export interface AlterPartitionResponse {
  /**
   * A delay imposed by a quota, in milliseconds. The KRaft controller does not throttle this API,
   * so it is 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error for the whole request, such as STALE_BROKER_EPOCH (77), NOT_CONTROLLER (41) or
   * CLUSTER_AUTHORIZATION_FAILED (31). If it is 0, individual partitions can still have failed.
   *
   * Type int16, versions 0+.
   *
   * @generated from AlterPartitionResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The outcome of every proposal, grouped by topic. It is empty if the top-level `errorCode` is
   * not 0.
   *
   * Type []TopicData, versions 0+.
   *
   * @generated from AlterPartitionResponse.json Topics
   */
  topics: readonly AlterPartitionResponseTopicData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the committed state of each partition, which the leader then adopts. After
 * FENCED_LEADER_EPOCH (74) or INVALID_UPDATE_VERSION (95), the leader waits for newer metadata.
 * After INELIGIBLE_REPLICA (107), it returns to the last committed ISR.
 *
 * The input for encoding AlterPartitionResponse. Omitted fields get their default value.
 */
export interface AlterPartitionResponseInit {
  /**
   * A delay imposed by a quota, in milliseconds. The KRaft controller does not throttle this API,
   * so it is 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterPartitionResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error for the whole request, such as STALE_BROKER_EPOCH (77), NOT_CONTROLLER (41) or
   * CLUSTER_AUTHORIZATION_FAILED (31). If it is 0, individual partitions can still have failed.
   *
   * Type int16, versions 0+.
   * See {@linkcode AlterPartitionResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The outcome of every proposal, grouped by topic. It is empty if the top-level `errorCode` is
   * not 0.
   *
   * Type []TopicData, versions 0+.
   * See {@linkcode AlterPartitionResponse.topics}.
   */
  topics: readonly AlterPartitionResponseTopicDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterPartitionResponsePartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterPartitionResponsePartitionData[] {
  const list = allocateList<AlterPartitionResponsePartitionData>(r, n, 88);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterPartitionResponsePartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
      leaderId: readInt32(r, "leaderId"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      isr: readInt32s(r, "isr", COMPACT),
      leaderRecoveryState: version >= 1 ? readInt8(r, "leaderRecoveryState") : 0,
      partitionEpoch: readInt32(r, "partitionEpoch"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterPartitionResponseTopicDataList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterPartitionResponseTopicData[] {
  const list = allocateList<AlterPartitionResponseTopicData>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterPartitionResponseTopicData = {
      topicName: version >= 2 ? "" : readString(r, "topicName", COMPACT, decodeCachedText),
      topicId: version >= 2 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readAlterPartitionResponsePartitionDataList(
        r,
        readCount(r, "partitions", COMPACT, version >= 1 ? 21 : 20),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterPartitionResponse(r: Reader, version: number): AlterPartitionResponse {
  const m: AlterPartitionResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    topics: readAlterPartitionResponseTopicDataList(
      r,
      readCount(r, "topics", COMPACT, version >= 2 ? 18 : 3),
      version,
    ),
  };
  readTags(r, m);
  return m;
}

function writeAlterPartitionResponsePartitionDataList(
  w: Writer,
  list: readonly AlterPartitionResponsePartitionDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      errorCode = 0,
      leaderId,
      leaderEpoch,
      isr,
      leaderRecoveryState = 0,
      partitionEpoch,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.LeaderRecoveryState !== undefined || raw.leader_recovery_state !== undefined) {
      checkSpelling(w, m, "leaderRecoveryState");
    }
    let p = w.reserve(14);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt16(w, p, "errorCode", errorCode);
    p = putInt32(w, p, "leaderId", leaderId);
    putInt32(w, p, "leaderEpoch", leaderEpoch);
    writeInt32s(w, "isr", isr, COMPACT);
    p = w.reserve(5);
    if (version >= 1) p = putInt8(w, p, "leaderRecoveryState", leaderRecoveryState);
    p = putInt32(w, p, "partitionEpoch", partitionEpoch);
    w.position = p;
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterPartitionResponseTopicDataList(
  w: Writer,
  list: readonly AlterPartitionResponseTopicDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.TopicName !== undefined || raw.topic_name !== undefined) {
      checkSpelling(w, m, "topicName");
    }
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (version <= 1) writeString(w, "topicName", topicName, COMPACT);
    if (version >= 2) writeUuid(w, "topicId", topicId);
    writeAlterPartitionResponsePartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterPartitionResponse(
  w: Writer,
  m: AlterPartitionResponseInit,
  version: number,
): void {
  const { throttleTimeMs = 0, errorCode = 0, topics, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeAlterPartitionResponseTopicDataList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
    version,
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The AlterPartition API for clients: encodes requests and decodes responses.
 *
 * Proposes a change to the in-sync replicas (ISR) of partitions, or reports that a leader has
 * recovered from an unclean election (KIP-497, KIP-704). A partition leader sends it to the
 * active controller when a follower falls behind or catches up. It was formerly named AlterIsr.
 *
 * Returns the committed state of each partition, which the leader then adopts. After
 * FENCED_LEADER_EPOCH (74) or INVALID_UPDATE_VERSION (95), the leader waits for newer metadata.
 * After INELIGIBLE_REPLICA (107), it returns to the last committed ISR.
 *
 * See {@linkcode AlterPartitionRequest} and {@linkcode AlterPartitionResponse} for the fields.
 */
export const AlterPartition: Api<AlterPartitionRequestInit, AlterPartitionResponse> = {
  name: "AlterPartition",
  key: 56,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 0,
  throttlesFrom: 2,
  topicIds: {
    from: 2,
    request: [
      { path: ["topics"], nameField: "topicName" },
    ],
    response: [
      { path: ["topics"], nameField: "topicName" },
    ],
  },
  requestFields: {
    brokerId: true,
    brokerEpoch: true,
    topics: [{
      topicName: true,
      topicId: true,
      partitions: [{
        partitionIndex: true,
        leaderEpoch: true,
        newIsr: true,
        newIsrWithEpochs: [{
          brokerId: true,
          brokerEpoch: true,
        }],
        leaderRecoveryState: true,
        partitionEpoch: true,
      }],
    }],
  },
  encodeRequest: encodeAlterPartitionRequest,
  decodeResponse: decodeAlterPartitionResponse,
  requestWriter: [encodeAlterPartitionRequest, 0, 3, writeAlterPartitionRequest],
  responseReader: [decodeAlterPartitionResponse, 0, 3, readAlterPartitionResponse],
};

/** The AlterPartition API for servers: decodes requests and encodes responses. */
export const AlterPartitionServer: ServerApi<AlterPartitionRequest, AlterPartitionResponseInit> = {
  name: "AlterPartition",
  key: 56,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 0,
  decodeRequest: decodeAlterPartitionRequest,
  encodeResponse: encodeAlterPartitionResponse,
  responseWriter: [encodeAlterPartitionResponse, 0, 3, writeAlterPartitionResponse],
  requestReader: [decodeAlterPartitionRequest, 0, 3, readAlterPartitionRequest],
};

const alterPartitionRequestBrokerStateShape: StructShape = {
  fields: [
    {
      name: "brokerId",
      type: "int32",
      versions: [3, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "brokerEpoch", type: "int64", versions: [3, 32767], default: -1n },
  ],
};

const alterPartitionRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "newIsr", type: "int32", array: true, versions: [0, 2], entityType: "brokerId" },
    {
      name: "newIsrWithEpochs",
      type: "struct",
      array: true,
      versions: [3, 32767],
      struct: alterPartitionRequestBrokerStateShape,
    },
    { name: "leaderRecoveryState", type: "int8", versions: [1, 32767] },
    { name: "partitionEpoch", type: "int32", versions: [0, 32767], required: true },
  ],
};

const alterPartitionRequestTopicDataShape: StructShape = {
  fields: [
    {
      name: "topicName",
      type: "string",
      versions: [0, 1],
      entityType: "topicName",
      ignorable: true,
    },
    { name: "topicId", type: "uuid", versions: [2, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterPartitionRequestPartitionDataShape,
      required: true,
    },
  ],
};

/** Describes AlterPartitionRequest for `formatJson` and `parseJson`. */
export const alterPartitionRequestShape: Shape<AlterPartitionRequest> = {
  name: "AlterPartitionRequest",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    {
      name: "brokerId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "brokerEpoch", type: "int64", versions: [0, 32767], default: -1n },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterPartitionRequestTopicDataShape,
      required: true,
    },
  ],
};

const alterPartitionResponsePartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "leaderId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
    { name: "isr", type: "int32", array: true, versions: [0, 32767], entityType: "brokerId" },
    { name: "leaderRecoveryState", type: "int8", versions: [1, 32767], ignorable: true },
    { name: "partitionEpoch", type: "int32", versions: [0, 32767] },
  ],
};

const alterPartitionResponseTopicDataShape: StructShape = {
  fields: [
    {
      name: "topicName",
      type: "string",
      versions: [0, 1],
      entityType: "topicName",
      ignorable: true,
    },
    { name: "topicId", type: "uuid", versions: [2, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterPartitionResponsePartitionDataShape,
    },
  ],
};

/** Describes AlterPartitionResponse for `formatJson` and `parseJson`. */
export const alterPartitionResponseShape: Shape<AlterPartitionResponse> = {
  name: "AlterPartitionResponse",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterPartitionResponseTopicDataShape,
    },
  ],
};
