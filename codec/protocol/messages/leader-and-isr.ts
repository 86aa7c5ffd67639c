// Generated from schemas/clients/LeaderAndIsr{Request,Response}.json. Do not edit.

/**
 * LeaderAndIsr (API, key 4), versions 0-7.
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
  putInt16,
  putInt32,
  readBool,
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
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeBool,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeInt64,
  writeInt8,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes the body of a LeaderAndIsr request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 7.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 7.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeLeaderAndIsrRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): LeaderAndIsrRequest {
  return runDecode("LeaderAndIsrRequest", 0, 7, readLeaderAndIsrRequest, body, version, options);
}

/**
 * Encodes the body of a LeaderAndIsr request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 7.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeLeaderAndIsrRequest(
  message: LeaderAndIsrRequestInit,
  version: number,
): Bytes {
  return runEncode("LeaderAndIsrRequest", 0, 7, writeLeaderAndIsrRequest, message, version);
}

/** Both directions of LeaderAndIsrRequest, for registries. */
export const LeaderAndIsrRequestCodec: MessageCodec<
  LeaderAndIsrRequest,
  LeaderAndIsrRequestInit
> = {
  name: "LeaderAndIsrRequest",
  type: "request",
  module: "clients",
  apiKey: 4,
  minVersion: 0,
  maxVersion: 7,
  flexibleFrom: 4,
  decode: decodeLeaderAndIsrRequest,
  encode: encodeLeaderAndIsrRequest,
  write: writeLeaderAndIsrRequest,
};

/** Part of LeaderAndIsrRequest, versions 0-7. */
export interface LeaderAndIsrRequestPartitionState {
  /**
   * string, versions 0-1, ignorable, topicName.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.TopicName
   */
  topicName: string;
  /**
   * int32, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.PartitionIndex
   */
  partitionIndex: number;
  /**
   * int32, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.ControllerEpoch
   */
  controllerEpoch: number;
  /**
   * int32, versions 0+, brokerId.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.Leader
   */
  leader: number;
  /**
   * int32, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * []int32, versions 0+, brokerId.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.Isr
   */
  isr: readonly number[];
  /**
   * int32, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.PartitionEpoch
   */
  partitionEpoch: number;
  /**
   * []int32, versions 0+, brokerId.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.Replicas
   */
  replicas: readonly number[];
  /**
   * []int32, versions 3+, ignorable, brokerId.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.AddingReplicas
   */
  addingReplicas: readonly number[];
  /**
   * []int32, versions 3+, ignorable, brokerId.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.RemovingReplicas
   */
  removingReplicas: readonly number[];
  /**
   * bool, versions 1+, default false, ignorable.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.IsNew
   */
  isNew: boolean;
  /**
   * int8, versions 6+, default 0.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.LeaderRecoveryState
   */
  leaderRecoveryState: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for LeaderAndIsrRequestPartitionState; fields with a default may be left out.
 */
export interface LeaderAndIsrRequestPartitionStateInit {
  /** See {@linkcode LeaderAndIsrRequestPartitionState.topicName}. */
  topicName?: string | undefined;
  /** See {@linkcode LeaderAndIsrRequestPartitionState.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode LeaderAndIsrRequestPartitionState.controllerEpoch}. */
  controllerEpoch: number;
  /** See {@linkcode LeaderAndIsrRequestPartitionState.leader}. */
  leader: number;
  /** See {@linkcode LeaderAndIsrRequestPartitionState.leaderEpoch}. */
  leaderEpoch: number;
  /** See {@linkcode LeaderAndIsrRequestPartitionState.isr}. */
  isr: readonly number[];
  /** See {@linkcode LeaderAndIsrRequestPartitionState.partitionEpoch}. */
  partitionEpoch: number;
  /** See {@linkcode LeaderAndIsrRequestPartitionState.replicas}. */
  replicas: readonly number[];
  /** See {@linkcode LeaderAndIsrRequestPartitionState.addingReplicas}. */
  addingReplicas?: readonly number[] | undefined;
  /** See {@linkcode LeaderAndIsrRequestPartitionState.removingReplicas}. */
  removingReplicas?: readonly number[] | undefined;
  /** See {@linkcode LeaderAndIsrRequestPartitionState.isNew}. */
  isNew?: boolean | undefined;
  /** See {@linkcode LeaderAndIsrRequestPartitionState.leaderRecoveryState}. */
  leaderRecoveryState?: number | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of LeaderAndIsrRequest, versions 2-7. */
export interface LeaderAndIsrRequestTopicState {
  /**
   * string, versions 2+, topicName.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrTopicState.TopicName
   */
  topicName: string;
  /**
   * uuid, versions 5+, ignorable.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrTopicState.TopicId
   */
  topicId: string;
  /**
   * []LeaderAndIsrPartitionState, versions 2+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrTopicState.PartitionStates
   */
  partitionStates: readonly LeaderAndIsrRequestPartitionState[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for LeaderAndIsrRequestTopicState; fields with a default may be left out.
 */
export interface LeaderAndIsrRequestTopicStateInit {
  /** See {@linkcode LeaderAndIsrRequestTopicState.topicName}. */
  topicName: string;
  /** See {@linkcode LeaderAndIsrRequestTopicState.topicId}. */
  topicId?: string | undefined;
  /** See {@linkcode LeaderAndIsrRequestTopicState.partitionStates}. */
  partitionStates: readonly LeaderAndIsrRequestPartitionStateInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of LeaderAndIsrRequest, versions 0-7. */
export interface LeaderAndIsrRequestLiveLeader {
  /**
   * int32, versions 0+, brokerId.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrLiveLeader.BrokerId
   */
  brokerId: number;
  /**
   * string, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrLiveLeader.HostName
   */
  hostName: string;
  /**
   * int32, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrLiveLeader.Port
   */
  port: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for LeaderAndIsrRequestLiveLeader; fields with a default may be left out.
 */
export interface LeaderAndIsrRequestLiveLeaderInit {
  /** See {@linkcode LeaderAndIsrRequestLiveLeader.brokerId}. */
  brokerId: number;
  /** See {@linkcode LeaderAndIsrRequestLiveLeader.hostName}. */
  hostName: string;
  /** See {@linkcode LeaderAndIsrRequestLiveLeader.port}. */
  port: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** LeaderAndIsrRequest: a request, key 4, versions 0-7, flexible versions 4+. */
export interface LeaderAndIsrRequest {
  /**
   * int32, versions 0+, brokerId.
   *
   * @generated from LeaderAndIsrRequest.json ControllerId
   */
  controllerId: number;
  /**
   * bool, versions 7+, default false.
   *
   * @generated from LeaderAndIsrRequest.json isKRaftController
   */
  isKRaftController: boolean;
  /**
   * int32, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json ControllerEpoch
   */
  controllerEpoch: number;
  /**
   * int64, versions 2+, default -1, ignorable.
   *
   * @generated from LeaderAndIsrRequest.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /**
   * int8, versions 5+.
   *
   * @generated from LeaderAndIsrRequest.json Type
   */
  type: number;
  /**
   * []LeaderAndIsrPartitionState, versions 0-1.
   *
   * @generated from LeaderAndIsrRequest.json UngroupedPartitionStates
   */
  ungroupedPartitionStates: readonly LeaderAndIsrRequestPartitionState[];
  /**
   * []LeaderAndIsrTopicState, versions 2+.
   *
   * @generated from LeaderAndIsrRequest.json TopicStates
   */
  topicStates: readonly LeaderAndIsrRequestTopicState[];
  /**
   * []LeaderAndIsrLiveLeader, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LiveLeaders
   */
  liveLeaders: readonly LeaderAndIsrRequestLiveLeader[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for LeaderAndIsrRequest; fields with a default may be left out. */
export interface LeaderAndIsrRequestInit {
  /** See {@linkcode LeaderAndIsrRequest.controllerId}. */
  controllerId: number;
  /** See {@linkcode LeaderAndIsrRequest.isKRaftController}. */
  isKRaftController?: boolean | undefined;
  /** See {@linkcode LeaderAndIsrRequest.controllerEpoch}. */
  controllerEpoch: number;
  /** See {@linkcode LeaderAndIsrRequest.brokerEpoch}. */
  brokerEpoch?: bigint | undefined;
  /** See {@linkcode LeaderAndIsrRequest.type}. */
  type?: number | undefined;
  /** See {@linkcode LeaderAndIsrRequest.ungroupedPartitionStates}. */
  ungroupedPartitionStates?: readonly LeaderAndIsrRequestPartitionStateInit[] | undefined;
  /** See {@linkcode LeaderAndIsrRequest.topicStates}. */
  topicStates?: readonly LeaderAndIsrRequestTopicStateInit[] | undefined;
  /** See {@linkcode LeaderAndIsrRequest.liveLeaders}. */
  liveLeaders: readonly LeaderAndIsrRequestLiveLeaderInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readLeaderAndIsrRequestPartitionStateList(
  r: Reader,
  n: number,
  version: number,
): readonly LeaderAndIsrRequestPartitionState[] {
  const flexible = version >= 4;
  const list = allocateList<LeaderAndIsrRequestPartitionState>(r, n, 128);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: LeaderAndIsrRequestPartitionState = {
      topicName: version >= 2 ? "" : readString(r, "topicName", flexible, decodeCachedText),
      partitionIndex: readInt32(r, "partitionIndex"),
      controllerEpoch: readInt32(r, "controllerEpoch"),
      leader: readInt32(r, "leader"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      isr: readInt32s(r, "isr", flexible),
      partitionEpoch: readInt32(r, "partitionEpoch"),
      replicas: readInt32s(r, "replicas", flexible),
      addingReplicas: version >= 3 ? readInt32s(r, "addingReplicas", flexible) : EMPTY,
      removingReplicas: version >= 3 ? readInt32s(r, "removingReplicas", flexible) : EMPTY,
      isNew: version >= 1 ? readBool(r, "isNew") : false,
      leaderRecoveryState: version >= 6 ? readInt8(r, "leaderRecoveryState") : 0,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readLeaderAndIsrRequestTopicStateList(
  r: Reader,
  n: number,
  version: number,
): readonly LeaderAndIsrRequestTopicState[] {
  const flexible = version >= 4;
  const list = allocateList<LeaderAndIsrRequestTopicState>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: LeaderAndIsrRequestTopicState = {
      topicName: readString(r, "topicName", flexible, decodeCachedText),
      topicId: version >= 5 ? readUuid(r, "topicId") : ZERO_UUID,
      partitionStates: readLeaderAndIsrRequestPartitionStateList(
        r,
        readCount(
          r,
          "partitionStates",
          flexible,
          version >= 6 ? 27 : version >= 4 ? 26 : version >= 3 ? 37 : 29,
        ),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readLeaderAndIsrRequestLiveLeaderList(
  r: Reader,
  n: number,
  version: number,
): readonly LeaderAndIsrRequestLiveLeader[] {
  const flexible = version >= 4;
  const list = allocateList<LeaderAndIsrRequestLiveLeader>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: LeaderAndIsrRequestLiveLeader = {
      brokerId: readInt32(r, "brokerId"),
      hostName: readString(r, "hostName", flexible, decodeCachedText),
      port: readInt32(r, "port"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readLeaderAndIsrRequest(r: Reader, version: number): LeaderAndIsrRequest {
  const flexible = version >= 4;
  const m: LeaderAndIsrRequest = {
    controllerId: readInt32(r, "controllerId"),
    isKRaftController: version >= 7 ? readBool(r, "isKRaftController") : false,
    controllerEpoch: readInt32(r, "controllerEpoch"),
    brokerEpoch: version >= 2 ? readInt64(r, "brokerEpoch") : -1n,
    type: version >= 5 ? readInt8(r, "type") : 0,
    ungroupedPartitionStates: version >= 2 ? EMPTY
      : readLeaderAndIsrRequestPartitionStateList(
        r,
        readCount(r, "ungroupedPartitionStates", flexible, version >= 1 ? 31 : 30),
        version,
      ),
    topicStates: version >= 2 ? readLeaderAndIsrRequestTopicStateList(
      r,
      readCount(r, "topicStates", flexible, version >= 5 ? 19 : version >= 4 ? 3 : 6),
      version,
    )
      : EMPTY,
    liveLeaders: readLeaderAndIsrRequestLiveLeaderList(
      r,
      readCount(r, "liveLeaders", flexible, 10),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeLeaderAndIsrRequestPartitionStateList(
  w: Writer,
  list: readonly LeaderAndIsrRequestPartitionStateInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const {
      topicName = "",
      partitionIndex,
      controllerEpoch,
      leader,
      leaderEpoch,
      isr,
      partitionEpoch,
      replicas,
      addingReplicas = EMPTY,
      removingReplicas = EMPTY,
      isNew = false,
      leaderRecoveryState = 0,
      unknownTaggedFields,
    } = m;
    if (version <= 1) writeString(w, "topicName", topicName, flexible);
    const atPartitionIndex = w.reserve(16);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt32(w, atPartitionIndex + 4, "controllerEpoch", controllerEpoch);
    putInt32(w, atPartitionIndex + 8, "leader", leader);
    putInt32(w, atPartitionIndex + 12, "leaderEpoch", leaderEpoch);
    writeInt32s(w, "isr", isr, flexible);
    writeInt32(w, "partitionEpoch", partitionEpoch);
    writeInt32s(w, "replicas", replicas, flexible);
    if (version >= 3) writeInt32s(w, "addingReplicas", addingReplicas, flexible);
    if (version >= 3) writeInt32s(w, "removingReplicas", removingReplicas, flexible);
    if (version >= 1) writeBool(w, "isNew", isNew);
    if (version >= 6) writeInt8(w, "leaderRecoveryState", leaderRecoveryState);
    else requireDefault(w, "leaderRecoveryState", leaderRecoveryState === 0, "6+");
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaderAndIsrRequestTopicStateList(
  w: Writer,
  list: readonly LeaderAndIsrRequestTopicStateInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { topicName, topicId = ZERO_UUID, partitionStates, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, flexible);
    if (version >= 5) writeUuid(w, "topicId", topicId);
    writeLeaderAndIsrRequestPartitionStateList(
      w,
      partitionStates,
      writeCount(w, "partitionStates", partitionStates, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaderAndIsrRequestLiveLeaderList(
  w: Writer,
  list: readonly LeaderAndIsrRequestLiveLeaderInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { brokerId, hostName, port, unknownTaggedFields } = m;
    writeInt32(w, "brokerId", brokerId);
    writeString(w, "hostName", hostName, flexible);
    writeInt32(w, "port", port);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaderAndIsrRequest(w: Writer, m: LeaderAndIsrRequestInit, version: number): void {
  const flexible = version >= 4;
  const {
    controllerId,
    isKRaftController = false,
    controllerEpoch,
    brokerEpoch = -1n,
    type = 0,
    ungroupedPartitionStates = EMPTY,
    topicStates = EMPTY,
    liveLeaders,
    unknownTaggedFields,
  } = m;
  writeInt32(w, "controllerId", controllerId);
  if (version >= 7) writeBool(w, "isKRaftController", isKRaftController);
  else requireDefault(w, "isKRaftController", isKRaftController === false, "7+");
  writeInt32(w, "controllerEpoch", controllerEpoch);
  if (version >= 2) writeInt64(w, "brokerEpoch", brokerEpoch);
  if (version >= 5) writeInt8(w, "type", type);
  else requireDefault(w, "type", type === 0, "5+");
  if (version >= 2) {
    requireDefault(w, "ungroupedPartitionStates", isEmptyList(ungroupedPartitionStates), "0-1");
  }
  else {
    writeLeaderAndIsrRequestPartitionStateList(
      w,
      ungroupedPartitionStates,
      writeCount(w, "ungroupedPartitionStates", ungroupedPartitionStates, flexible),
      version,
    );
  }
  if (version >= 2) {
    writeLeaderAndIsrRequestTopicStateList(
      w,
      topicStates,
      writeCount(w, "topicStates", topicStates, flexible),
      version,
    );
  }
  else requireDefault(w, "topicStates", isEmptyList(topicStates), "2+");
  writeLeaderAndIsrRequestLiveLeaderList(
    w,
    liveLeaders,
    writeCount(w, "liveLeaders", liveLeaders, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a LeaderAndIsr response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 7.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 7.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeLeaderAndIsrResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): LeaderAndIsrResponse {
  return runDecode("LeaderAndIsrResponse", 0, 7, readLeaderAndIsrResponse, body, version, options);
}

/**
 * Encodes the body of a LeaderAndIsr response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 7.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeLeaderAndIsrResponse(
  message: LeaderAndIsrResponseInit,
  version: number,
): Bytes {
  return runEncode("LeaderAndIsrResponse", 0, 7, writeLeaderAndIsrResponse, message, version);
}

/** Both directions of LeaderAndIsrResponse, for registries. */
export const LeaderAndIsrResponseCodec: MessageCodec<
  LeaderAndIsrResponse,
  LeaderAndIsrResponseInit
> = {
  name: "LeaderAndIsrResponse",
  type: "response",
  module: "clients",
  apiKey: 4,
  minVersion: 0,
  maxVersion: 7,
  flexibleFrom: 4,
  decode: decodeLeaderAndIsrResponse,
  encode: encodeLeaderAndIsrResponse,
  write: writeLeaderAndIsrResponse,
};

/** Part of LeaderAndIsrResponse, versions 0-7. */
export interface LeaderAndIsrResponsePartitionError {
  /**
   * string, versions 0-4, ignorable, topicName.
   *
   * @generated from LeaderAndIsrResponse.json LeaderAndIsrPartitionError.TopicName
   */
  topicName: string;
  /**
   * int32, versions 0+.
   *
   * @generated from LeaderAndIsrResponse.json LeaderAndIsrPartitionError.PartitionIndex
   */
  partitionIndex: number;
  /**
   * int16, versions 0+.
   *
   * @generated from LeaderAndIsrResponse.json LeaderAndIsrPartitionError.ErrorCode
   */
  errorCode: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for LeaderAndIsrResponsePartitionError; fields with a default may be left out.
 */
export interface LeaderAndIsrResponsePartitionErrorInit {
  /** See {@linkcode LeaderAndIsrResponsePartitionError.topicName}. */
  topicName?: string | undefined;
  /** See {@linkcode LeaderAndIsrResponsePartitionError.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode LeaderAndIsrResponsePartitionError.errorCode}. */
  errorCode: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of LeaderAndIsrResponse, versions 5-7. */
export interface LeaderAndIsrResponseTopicError {
  /**
   * uuid, versions 5+.
   *
   * @generated from LeaderAndIsrResponse.json LeaderAndIsrTopicError.TopicId
   */
  topicId: string;
  /**
   * []LeaderAndIsrPartitionError, versions 5+.
   *
   * @generated from LeaderAndIsrResponse.json LeaderAndIsrTopicError.PartitionErrors
   */
  partitionErrors: readonly LeaderAndIsrResponsePartitionError[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for LeaderAndIsrResponseTopicError; fields with a default may be left out.
 */
export interface LeaderAndIsrResponseTopicErrorInit {
  /** See {@linkcode LeaderAndIsrResponseTopicError.topicId}. */
  topicId: string;
  /** See {@linkcode LeaderAndIsrResponseTopicError.partitionErrors}. */
  partitionErrors: readonly LeaderAndIsrResponsePartitionErrorInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** LeaderAndIsrResponse: a response, key 4, versions 0-7, flexible versions 4+. */
export interface LeaderAndIsrResponse {
  /**
   * int16, versions 0+.
   *
   * @generated from LeaderAndIsrResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * []LeaderAndIsrPartitionError, versions 0-4.
   *
   * @generated from LeaderAndIsrResponse.json PartitionErrors
   */
  partitionErrors: readonly LeaderAndIsrResponsePartitionError[];
  /**
   * []LeaderAndIsrTopicError, versions 5+.
   *
   * @generated from LeaderAndIsrResponse.json Topics
   */
  topics: readonly LeaderAndIsrResponseTopicError[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for LeaderAndIsrResponse; fields with a default may be left out. */
export interface LeaderAndIsrResponseInit {
  /** See {@linkcode LeaderAndIsrResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode LeaderAndIsrResponse.partitionErrors}. */
  partitionErrors?: readonly LeaderAndIsrResponsePartitionErrorInit[] | undefined;
  /** See {@linkcode LeaderAndIsrResponse.topics}. */
  topics?: readonly LeaderAndIsrResponseTopicErrorInit[] | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readLeaderAndIsrResponsePartitionErrorList(
  r: Reader,
  n: number,
  version: number,
): readonly LeaderAndIsrResponsePartitionError[] {
  const flexible = version >= 4;
  const list = allocateList<LeaderAndIsrResponsePartitionError>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: LeaderAndIsrResponsePartitionError = {
      topicName: version >= 5 ? "" : readString(r, "topicName", flexible, decodeCachedText),
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readLeaderAndIsrResponseTopicErrorList(
  r: Reader,
  n: number,
  version: number,
): readonly LeaderAndIsrResponseTopicError[] {
  const list = allocateList<LeaderAndIsrResponseTopicError>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: LeaderAndIsrResponseTopicError = {
      topicId: readUuid(r, "topicId"),
      partitionErrors: readLeaderAndIsrResponsePartitionErrorList(
        r,
        readCount(r, "partitionErrors", COMPACT, 7),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readLeaderAndIsrResponse(r: Reader, version: number): LeaderAndIsrResponse {
  const flexible = version >= 4;
  const m: LeaderAndIsrResponse = {
    errorCode: readInt16(r, "errorCode"),
    partitionErrors: version >= 5 ? EMPTY
      : readLeaderAndIsrResponsePartitionErrorList(
        r,
        readCount(r, "partitionErrors", flexible, 8),
        version,
      ),
    topics: version >= 5 ? readLeaderAndIsrResponseTopicErrorList(
      r,
      readCount(r, "topics", flexible, 18),
      version,
    )
      : EMPTY,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeLeaderAndIsrResponsePartitionErrorList(
  w: Writer,
  list: readonly LeaderAndIsrResponsePartitionErrorInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { topicName = "", partitionIndex, errorCode, unknownTaggedFields } = m;
    if (version <= 4) writeString(w, "topicName", topicName, flexible);
    const atPartitionIndex = w.reserve(6);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt16(w, atPartitionIndex + 4, "errorCode", errorCode);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaderAndIsrResponseTopicErrorList(
  w: Writer,
  list: readonly LeaderAndIsrResponseTopicErrorInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { topicId, partitionErrors, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeLeaderAndIsrResponsePartitionErrorList(
      w,
      partitionErrors,
      writeCount(w, "partitionErrors", partitionErrors, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaderAndIsrResponse(w: Writer, m: LeaderAndIsrResponseInit, version: number): void {
  const flexible = version >= 4;
  const { errorCode, partitionErrors = EMPTY, topics = EMPTY, unknownTaggedFields } = m;
  writeInt16(w, "errorCode", errorCode);
  if (version >= 5) requireDefault(w, "partitionErrors", isEmptyList(partitionErrors), "0-4");
  else {
    writeLeaderAndIsrResponsePartitionErrorList(
      w,
      partitionErrors,
      writeCount(w, "partitionErrors", partitionErrors, flexible),
      version,
    );
  }
  if (version >= 5) {
    writeLeaderAndIsrResponseTopicErrorList(
      w,
      topics,
      writeCount(w, "topics", topics, flexible),
      version,
    );
  }
  else requireDefault(w, "topics", isEmptyList(topics), "5+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The client's half of LeaderAndIsr. */
export const LeaderAndIsr: Api<LeaderAndIsrRequestInit, LeaderAndIsrResponse> = {
  name: "LeaderAndIsr",
  key: 4,
  minVersion: 0,
  maxVersion: 7,
  flexibleFrom: 4,
  encodeRequest: encodeLeaderAndIsrRequest,
  decodeResponse: decodeLeaderAndIsrResponse,
};

/** The broker's half of LeaderAndIsr. */
export const LeaderAndIsrServer: ServerApi<LeaderAndIsrRequest, LeaderAndIsrResponseInit> = {
  name: "LeaderAndIsr",
  key: 4,
  minVersion: 0,
  maxVersion: 7,
  flexibleFrom: 4,
  decodeRequest: decodeLeaderAndIsrRequest,
  encodeResponse: encodeLeaderAndIsrResponse,
};

const leaderAndIsrRequestPartitionStateShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 1], ignorable: true },
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "controllerEpoch", type: "int32", versions: [0, 32767] },
    { name: "leader", type: "int32", versions: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
    { name: "isr", type: "int32", array: true, versions: [0, 32767] },
    { name: "partitionEpoch", type: "int32", versions: [0, 32767] },
    { name: "replicas", type: "int32", array: true, versions: [0, 32767] },
    { name: "addingReplicas", type: "int32", array: true, versions: [3, 32767], ignorable: true },
    { name: "removingReplicas", type: "int32", array: true, versions: [3, 32767], ignorable: true },
    { name: "isNew", type: "bool", versions: [1, 32767], ignorable: true },
    { name: "leaderRecoveryState", type: "int8", versions: [6, 32767] },
  ],
};

const leaderAndIsrRequestTopicStateShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [2, 32767] },
    { name: "topicId", type: "uuid", versions: [5, 32767], ignorable: true },
    {
      name: "partitionStates",
      type: "struct",
      array: true,
      versions: [2, 32767],
      struct: leaderAndIsrRequestPartitionStateShape,
    },
  ],
};

const leaderAndIsrRequestLiveLeaderShape: StructShape = {
  fields: [
    { name: "brokerId", type: "int32", versions: [0, 32767] },
    { name: "hostName", type: "string", versions: [0, 32767] },
    { name: "port", type: "int32", versions: [0, 32767] },
  ],
};

/** The shape of LeaderAndIsrRequest. */
export const leaderAndIsrRequestShape: Shape = {
  name: "LeaderAndIsrRequest",
  minVersion: 0,
  maxVersion: 7,
  fields: [
    { name: "controllerId", type: "int32", versions: [0, 32767] },
    { name: "isKRaftController", type: "bool", versions: [7, 32767] },
    { name: "controllerEpoch", type: "int32", versions: [0, 32767] },
    { name: "brokerEpoch", type: "int64", versions: [2, 32767], default: -1n, ignorable: true },
    { name: "type", type: "int8", versions: [5, 32767] },
    {
      name: "ungroupedPartitionStates",
      type: "struct",
      array: true,
      versions: [0, 1],
      struct: leaderAndIsrRequestPartitionStateShape,
    },
    {
      name: "topicStates",
      type: "struct",
      array: true,
      versions: [2, 32767],
      struct: leaderAndIsrRequestTopicStateShape,
    },
    {
      name: "liveLeaders",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: leaderAndIsrRequestLiveLeaderShape,
    },
  ],
};

const leaderAndIsrResponsePartitionErrorShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 4], ignorable: true },
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};

const leaderAndIsrResponseTopicErrorShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [5, 32767] },
    {
      name: "partitionErrors",
      type: "struct",
      array: true,
      versions: [5, 32767],
      struct: leaderAndIsrResponsePartitionErrorShape,
    },
  ],
};

/** The shape of LeaderAndIsrResponse. */
export const leaderAndIsrResponseShape: Shape = {
  name: "LeaderAndIsrResponse",
  minVersion: 0,
  maxVersion: 7,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "partitionErrors",
      type: "struct",
      array: true,
      versions: [0, 4],
      struct: leaderAndIsrResponsePartitionErrorShape,
    },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [5, 32767],
      struct: leaderAndIsrResponseTopicErrorShape,
    },
  ],
};
