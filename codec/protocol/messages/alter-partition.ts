// Generated from schemas/clients/AlterPartition{Request,Response}.json. Do not edit.

/**
 * The AlterPartition API (key 56), versions 0-3.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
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
  writeInt32,
  writeInt32s,
  writeInt8,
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

/** The codec of AlterPartitionRequest, for registries, `encodeInto` and tracing. */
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
  write: writeAlterPartitionRequest,
};

/** A struct in AlterPartitionRequest, versions 3. */
export interface AlterPartitionRequestBrokerState {
  /**
   * Type int32, versions 3+, entity type brokerId.
   *
   * @generated from AlterPartitionRequest.json BrokerState.BrokerId
   */
  brokerId: number;
  /**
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
  /** See {@linkcode AlterPartitionRequestBrokerState.brokerId}. */
  brokerId: number;
  /** See {@linkcode AlterPartitionRequestBrokerState.brokerEpoch}. */
  brokerEpoch?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterPartitionRequest, versions 0-3. */
export interface AlterPartitionRequestPartitionData {
  /**
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionRequest.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionRequest.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Type []int32, versions 0-2, entity type brokerId.
   *
   * @generated from AlterPartitionRequest.json PartitionData.NewIsr
   */
  newIsr: readonly number[];
  /**
   * Type []BrokerState, versions 3+.
   *
   * @generated from AlterPartitionRequest.json PartitionData.NewIsrWithEpochs
   */
  newIsrWithEpochs: readonly AlterPartitionRequestBrokerState[];
  /**
   * Type int8, versions 1+, default 0.
   *
   * @generated from AlterPartitionRequest.json PartitionData.LeaderRecoveryState
   */
  leaderRecoveryState: number;
  /**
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
  /** See {@linkcode AlterPartitionRequestPartitionData.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode AlterPartitionRequestPartitionData.leaderEpoch}. */
  leaderEpoch: number;
  /** See {@linkcode AlterPartitionRequestPartitionData.newIsr}. */
  newIsr?: readonly number[] | undefined;
  /** See {@linkcode AlterPartitionRequestPartitionData.newIsrWithEpochs}. */
  newIsrWithEpochs?: readonly AlterPartitionRequestBrokerStateInit[] | undefined;
  /** See {@linkcode AlterPartitionRequestPartitionData.leaderRecoveryState}. */
  leaderRecoveryState?: number | undefined;
  /** See {@linkcode AlterPartitionRequestPartitionData.partitionEpoch}. */
  partitionEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterPartitionRequest, versions 0-3. */
export interface AlterPartitionRequestTopicData {
  /**
   * Type string, versions 0-1, ignorable, entity type topicName.
   *
   * @generated from AlterPartitionRequest.json TopicData.TopicName
   */
  topicName: string;
  /**
   * Type uuid, versions 2+, ignorable.
   *
   * @generated from AlterPartitionRequest.json TopicData.TopicId
   */
  topicId: string;
  /**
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
  /** See {@linkcode AlterPartitionRequestTopicData.topicName}. */
  topicName?: string | undefined;
  /** See {@linkcode AlterPartitionRequestTopicData.topicId}. */
  topicId?: string | undefined;
  /** See {@linkcode AlterPartitionRequestTopicData.partitions}. */
  partitions: readonly AlterPartitionRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 56. Versions: 0-3. Flexible versions: 0+. */
export interface AlterPartitionRequest {
  /**
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from AlterPartitionRequest.json BrokerId
   */
  brokerId: number;
  /**
   * Type int64, versions 0+, default -1.
   *
   * @generated from AlterPartitionRequest.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /**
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

/** The input for encoding AlterPartitionRequest. Omitted fields get their default value. */
export interface AlterPartitionRequestInit {
  /** See {@linkcode AlterPartitionRequest.brokerId}. */
  brokerId: number;
  /** See {@linkcode AlterPartitionRequest.brokerEpoch}. */
  brokerEpoch?: bigint | undefined;
  /** See {@linkcode AlterPartitionRequest.topics}. */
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
    const atBrokerId = w.reserve(12);
    putInt32(w, atBrokerId, "brokerId", brokerId);
    putInt64(w, atBrokerId + 4, "brokerEpoch", brokerEpoch);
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
    const atPartitionIndex = w.reserve(8);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt32(w, atPartitionIndex + 4, "leaderEpoch", leaderEpoch);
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
    if (version >= 1) writeInt8(w, "leaderRecoveryState", leaderRecoveryState);
    else requireDefault(w, "leaderRecoveryState", leaderRecoveryState === 0, "1+");
    writeInt32(w, "partitionEpoch", partitionEpoch);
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
  const atBrokerId = w.reserve(12);
  putInt32(w, atBrokerId, "brokerId", brokerId);
  putInt64(w, atBrokerId + 4, "brokerEpoch", brokerEpoch);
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

/** The codec of AlterPartitionResponse, for registries, `encodeInto` and tracing. */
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
  write: writeAlterPartitionResponse,
};

/** A struct in AlterPartitionResponse, versions 0-3. */
export interface AlterPartitionResponsePartitionData {
  /**
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from AlterPartitionResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /**
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from AlterPartitionResponse.json PartitionData.LeaderId
   */
  leaderId: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionResponse.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from AlterPartitionResponse.json PartitionData.Isr
   */
  isr: readonly number[];
  /**
   * Type int8, versions 1+, default 0, ignorable.
   *
   * @generated from AlterPartitionResponse.json PartitionData.LeaderRecoveryState
   */
  leaderRecoveryState: number;
  /**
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
  /** See {@linkcode AlterPartitionResponsePartitionData.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode AlterPartitionResponsePartitionData.errorCode}. */
  errorCode: number;
  /** See {@linkcode AlterPartitionResponsePartitionData.leaderId}. */
  leaderId: number;
  /** See {@linkcode AlterPartitionResponsePartitionData.leaderEpoch}. */
  leaderEpoch: number;
  /** See {@linkcode AlterPartitionResponsePartitionData.isr}. */
  isr: readonly number[];
  /** See {@linkcode AlterPartitionResponsePartitionData.leaderRecoveryState}. */
  leaderRecoveryState?: number | undefined;
  /** See {@linkcode AlterPartitionResponsePartitionData.partitionEpoch}. */
  partitionEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterPartitionResponse, versions 0-3. */
export interface AlterPartitionResponseTopicData {
  /**
   * Type string, versions 0-1, ignorable, entity type topicName.
   *
   * @generated from AlterPartitionResponse.json TopicData.TopicName
   */
  topicName: string;
  /**
   * Type uuid, versions 2+, ignorable.
   *
   * @generated from AlterPartitionResponse.json TopicData.TopicId
   */
  topicId: string;
  /**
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
  /** See {@linkcode AlterPartitionResponseTopicData.topicName}. */
  topicName?: string | undefined;
  /** See {@linkcode AlterPartitionResponseTopicData.topicId}. */
  topicId?: string | undefined;
  /** See {@linkcode AlterPartitionResponseTopicData.partitions}. */
  partitions: readonly AlterPartitionResponsePartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 56. Versions: 0-3. Flexible versions: 0+. */
export interface AlterPartitionResponse {
  /**
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from AlterPartitionResponse.json ErrorCode
   */
  errorCode: number;
  /**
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

/** The input for encoding AlterPartitionResponse. Omitted fields get their default value. */
export interface AlterPartitionResponseInit {
  /** See {@linkcode AlterPartitionResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode AlterPartitionResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode AlterPartitionResponse.topics}. */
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
      errorCode,
      leaderId,
      leaderEpoch,
      isr,
      leaderRecoveryState = 0,
      partitionEpoch,
      unknownTaggedFields,
    } = m;
    const atPartitionIndex = w.reserve(14);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt16(w, atPartitionIndex + 4, "errorCode", errorCode);
    putInt32(w, atPartitionIndex + 6, "leaderId", leaderId);
    putInt32(w, atPartitionIndex + 10, "leaderEpoch", leaderEpoch);
    writeInt32s(w, "isr", isr, COMPACT);
    if (version >= 1) writeInt8(w, "leaderRecoveryState", leaderRecoveryState);
    writeInt32(w, "partitionEpoch", partitionEpoch);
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
  const { throttleTimeMs, errorCode, topics, unknownTaggedFields } = m;
  const atThrottleTimeMs = w.reserve(6);
  putInt32(w, atThrottleTimeMs, "throttleTimeMs", throttleTimeMs);
  putInt16(w, atThrottleTimeMs + 4, "errorCode", errorCode);
  writeAlterPartitionResponseTopicDataList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
    version,
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/** The AlterPartition API for clients: encodes requests and decodes responses. */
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
  encodeRequest: encodeAlterPartitionRequest,
  decodeResponse: decodeAlterPartitionResponse,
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
};

const alterPartitionRequestBrokerStateShape: StructShape = {
  fields: [
    { name: "brokerId", type: "int32", versions: [3, 32767], required: true },
    { name: "brokerEpoch", type: "int64", versions: [3, 32767], default: -1n },
  ],
};

const alterPartitionRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "newIsr", type: "int32", array: true, versions: [0, 2] },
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
    { name: "topicName", type: "string", versions: [0, 1], ignorable: true },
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
export const alterPartitionRequestShape: Shape = {
  name: "AlterPartitionRequest",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "brokerId", type: "int32", versions: [0, 32767], required: true },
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
    { name: "leaderId", type: "int32", versions: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
    { name: "isr", type: "int32", array: true, versions: [0, 32767] },
    { name: "leaderRecoveryState", type: "int8", versions: [1, 32767], ignorable: true },
    { name: "partitionEpoch", type: "int32", versions: [0, 32767] },
  ],
};

const alterPartitionResponseTopicDataShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 1], ignorable: true },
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
export const alterPartitionResponseShape: Shape = {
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
