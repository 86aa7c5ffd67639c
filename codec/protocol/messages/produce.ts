// Generated from schemas/clients/Produce{Request,Response}.json. Do not edit.

/**
 * Produce (API, key 0), versions 0-13.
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
  endTag,
  hasNoTags,
  type InvalidText,
  isEmptyList,
  isStruct,
  type Key,
  type MessageCodec,
  putInt16,
  putInt32,
  putInt64,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readNullableBytes,
  readNullableString,
  readString,
  readTags,
  readUuid,
  requireDefault,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeInt64,
  writeNullableBytes,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes the body of a Produce request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 13.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 13.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeProduceRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ProduceRequest {
  return runDecode("ProduceRequest", 0, 13, readProduceRequest, body, version, options);
}

/**
 * Encodes the body of a Produce request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 13.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeProduceRequest(message: ProduceRequestInit, version: number): Bytes {
  return runEncode("ProduceRequest", 0, 13, writeProduceRequest, message, version);
}

/** Both directions of ProduceRequest, for registries. */
export const ProduceRequestCodec: MessageCodec<ProduceRequest, ProduceRequestInit> = {
  name: "ProduceRequest",
  type: "request",
  module: "clients",
  apiKey: 0,
  minVersion: 0,
  maxVersion: 13,
  flexibleFrom: 9,
  decode: decodeProduceRequest,
  encode: encodeProduceRequest,
  write: writeProduceRequest,
};

/** Part of ProduceRequest, versions 0-13. */
export interface ProduceRequestPartitionProduceData {
  /**
   * int32, versions 0+.
   *
   * @generated from ProduceRequest.json PartitionProduceData.Index
   */
  index: number;
  /**
   * records, versions 0+, nullable 0+.
   *
   * @generated from ProduceRequest.json PartitionProduceData.Records
   */
  records: Uint8Array | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ProduceRequestPartitionProduceData; fields with a default may be left out.
 */
export interface ProduceRequestPartitionProduceDataInit {
  /** See {@linkcode ProduceRequestPartitionProduceData.index}. */
  index: number;
  /** See {@linkcode ProduceRequestPartitionProduceData.records}. */
  records: Uint8Array | null;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ProduceRequest, versions 0-13. */
export interface ProduceRequestTopicProduceData {
  /**
   * string, versions 0-12, ignorable, topicName.
   *
   * @generated from ProduceRequest.json TopicProduceData.Name
   */
  name: string;
  /**
   * uuid, versions 13+, ignorable.
   *
   * @generated from ProduceRequest.json TopicProduceData.TopicId
   */
  topicId: string;
  /**
   * []PartitionProduceData, versions 0+.
   *
   * @generated from ProduceRequest.json TopicProduceData.PartitionData
   */
  partitionData: readonly ProduceRequestPartitionProduceData[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ProduceRequestTopicProduceData; fields with a default may be left out.
 */
export interface ProduceRequestTopicProduceDataInit {
  /** See {@linkcode ProduceRequestTopicProduceData.name}. */
  name?: string | undefined;
  /** See {@linkcode ProduceRequestTopicProduceData.topicId}. */
  topicId?: string | undefined;
  /** See {@linkcode ProduceRequestTopicProduceData.partitionData}. */
  partitionData: readonly ProduceRequestPartitionProduceDataInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** ProduceRequest: a request, key 0, versions 0-13, flexible versions 9+. */
export interface ProduceRequest {
  /**
   * string, versions 3+, nullable 3+, default null, transactionalId.
   *
   * @generated from ProduceRequest.json TransactionalId
   */
  transactionalId: string | null;
  /**
   * int16, versions 0+.
   *
   * @generated from ProduceRequest.json Acks
   */
  acks: number;
  /**
   * int32, versions 0+.
   *
   * @generated from ProduceRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * []TopicProduceData, versions 0+.
   *
   * @generated from ProduceRequest.json TopicData
   */
  topicData: readonly ProduceRequestTopicProduceData[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for ProduceRequest; fields with a default may be left out. */
export interface ProduceRequestInit {
  /** See {@linkcode ProduceRequest.transactionalId}. */
  transactionalId?: string | null | undefined;
  /** See {@linkcode ProduceRequest.acks}. */
  acks: number;
  /** See {@linkcode ProduceRequest.timeoutMs}. */
  timeoutMs: number;
  /** See {@linkcode ProduceRequest.topicData}. */
  topicData: readonly ProduceRequestTopicProduceDataInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readProduceRequestPartitionProduceDataList(
  r: Reader,
  n: number,
  version: number,
): readonly ProduceRequestPartitionProduceData[] {
  const flexible = version >= 9;
  const list = allocateList<ProduceRequestPartitionProduceData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ProduceRequestPartitionProduceData = {
      index: readInt32(r, "index"),
      records: readNullableBytes(r, "records", flexible, "records"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readProduceRequestTopicProduceDataList(
  r: Reader,
  n: number,
  version: number,
): readonly ProduceRequestTopicProduceData[] {
  const flexible = version >= 9;
  const list = allocateList<ProduceRequestTopicProduceData>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ProduceRequestTopicProduceData = {
      name: version >= 13 ? "" : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 13 ? readUuid(r, "topicId") : ZERO_UUID,
      partitionData: readProduceRequestPartitionProduceDataList(
        r,
        readCount(r, "partitionData", flexible, version >= 9 ? 6 : 8),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readProduceRequest(r: Reader, version: number): ProduceRequest {
  const flexible = version >= 9;
  const m: ProduceRequest = {
    transactionalId: version >= 3 ? readNullableString(r, "transactionalId", flexible) : null,
    acks: readInt16(r, "acks"),
    timeoutMs: readInt32(r, "timeoutMs"),
    topicData: readProduceRequestTopicProduceDataList(
      r,
      readCount(r, "topicData", flexible, version >= 13 ? 18 : version >= 9 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeProduceRequestPartitionProduceDataList(
  w: Writer,
  list: readonly ProduceRequestPartitionProduceDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { index, records, unknownTaggedFields } = m;
    writeInt32(w, "index", index);
    writeNullableBytes(w, "records", records, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeProduceRequestTopicProduceDataList(
  w: Writer,
  list: readonly ProduceRequestTopicProduceDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitionData, unknownTaggedFields } = m;
    if (version <= 12) writeString(w, "name", name, flexible);
    if (version >= 13) writeUuid(w, "topicId", topicId);
    writeProduceRequestPartitionProduceDataList(
      w,
      partitionData,
      writeCount(w, "partitionData", partitionData, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeProduceRequest(w: Writer, m: ProduceRequestInit, version: number): void {
  const flexible = version >= 9;
  const { transactionalId = null, acks, timeoutMs, topicData, unknownTaggedFields } = m;
  if (version >= 3) writeNullableString(w, "transactionalId", transactionalId, flexible);
  else requireDefault(w, "transactionalId", transactionalId === null, "3+");
  const atAcks = w.reserve(6);
  putInt16(w, atAcks, "acks", acks);
  putInt32(w, atAcks + 2, "timeoutMs", timeoutMs);
  writeProduceRequestTopicProduceDataList(
    w,
    topicData,
    writeCount(w, "topicData", topicData, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a Produce response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 13.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 13.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeProduceResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ProduceResponse {
  return runDecode("ProduceResponse", 0, 13, readProduceResponse, body, version, options);
}

/**
 * Encodes the body of a Produce response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 13.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeProduceResponse(message: ProduceResponseInit, version: number): Bytes {
  return runEncode("ProduceResponse", 0, 13, writeProduceResponse, message, version);
}

/** Both directions of ProduceResponse, for registries. */
export const ProduceResponseCodec: MessageCodec<ProduceResponse, ProduceResponseInit> = {
  name: "ProduceResponse",
  type: "response",
  module: "clients",
  apiKey: 0,
  minVersion: 0,
  maxVersion: 13,
  flexibleFrom: 9,
  decode: decodeProduceResponse,
  encode: encodeProduceResponse,
  write: writeProduceResponse,
};

/** Part of ProduceResponse, versions 8-13. */
export interface ProduceResponseBatchIndexAndErrorMessage {
  /**
   * int32, versions 8+.
   *
   * @generated from ProduceResponse.json BatchIndexAndErrorMessage.BatchIndex
   */
  batchIndex: number;
  /**
   * string, versions 8+, nullable 8+, default null.
   *
   * @generated from ProduceResponse.json BatchIndexAndErrorMessage.BatchIndexErrorMessage
   */
  batchIndexErrorMessage: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ProduceResponseBatchIndexAndErrorMessage; fields with a default may be left out.
 */
export interface ProduceResponseBatchIndexAndErrorMessageInit {
  /** See {@linkcode ProduceResponseBatchIndexAndErrorMessage.batchIndex}. */
  batchIndex: number;
  /** See {@linkcode ProduceResponseBatchIndexAndErrorMessage.batchIndexErrorMessage}. */
  batchIndexErrorMessage?: string | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ProduceResponse, versions 10-13. */
export interface ProduceResponseLeaderIdAndEpoch {
  /**
   * int32, versions 10+, default -1, brokerId.
   *
   * @generated from ProduceResponse.json LeaderIdAndEpoch.LeaderId
   */
  leaderId: number;
  /**
   * int32, versions 10+, default -1.
   *
   * @generated from ProduceResponse.json LeaderIdAndEpoch.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ProduceResponseLeaderIdAndEpoch; fields with a default may be left out.
 */
export interface ProduceResponseLeaderIdAndEpochInit {
  /** See {@linkcode ProduceResponseLeaderIdAndEpoch.leaderId}. */
  leaderId?: number | undefined;
  /** See {@linkcode ProduceResponseLeaderIdAndEpoch.leaderEpoch}. */
  leaderEpoch?: number | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ProduceResponse, versions 0-13. */
export interface ProduceResponsePartitionProduceResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.Index
   */
  index: number;
  /**
   * int16, versions 0+.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.ErrorCode
   */
  errorCode: number;
  /**
   * int64, versions 0+.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.BaseOffset
   */
  baseOffset: bigint;
  /**
   * int64, versions 2+, default -1, ignorable.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.LogAppendTimeMs
   */
  logAppendTimeMs: bigint;
  /**
   * int64, versions 5+, default -1, ignorable.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.LogStartOffset
   */
  logStartOffset: bigint;
  /**
   * []BatchIndexAndErrorMessage, versions 8+, ignorable.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.RecordErrors
   */
  recordErrors: readonly ProduceResponseBatchIndexAndErrorMessage[];
  /**
   * string, versions 8+, nullable 8+, default null, ignorable.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * LeaderIdAndEpoch, versions 10+, tag 0 in 10+.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.CurrentLeader
   */
  currentLeader: ProduceResponseLeaderIdAndEpoch;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ProduceResponsePartitionProduceResponse; fields with a default may be left out.
 */
export interface ProduceResponsePartitionProduceResponseInit {
  /** See {@linkcode ProduceResponsePartitionProduceResponse.index}. */
  index: number;
  /** See {@linkcode ProduceResponsePartitionProduceResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode ProduceResponsePartitionProduceResponse.baseOffset}. */
  baseOffset: bigint;
  /** See {@linkcode ProduceResponsePartitionProduceResponse.logAppendTimeMs}. */
  logAppendTimeMs?: bigint | undefined;
  /** See {@linkcode ProduceResponsePartitionProduceResponse.logStartOffset}. */
  logStartOffset?: bigint | undefined;
  /** See {@linkcode ProduceResponsePartitionProduceResponse.recordErrors}. */
  recordErrors?: readonly ProduceResponseBatchIndexAndErrorMessageInit[] | undefined;
  /** See {@linkcode ProduceResponsePartitionProduceResponse.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** See {@linkcode ProduceResponsePartitionProduceResponse.currentLeader}. */
  currentLeader?: ProduceResponseLeaderIdAndEpochInit | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ProduceResponse, versions 0-13. */
export interface ProduceResponseTopicProduceResponse {
  /**
   * string, versions 0-12, ignorable, topicName.
   *
   * @generated from ProduceResponse.json TopicProduceResponse.Name
   */
  name: string;
  /**
   * uuid, versions 13+, ignorable.
   *
   * @generated from ProduceResponse.json TopicProduceResponse.TopicId
   */
  topicId: string;
  /**
   * []PartitionProduceResponse, versions 0+.
   *
   * @generated from ProduceResponse.json TopicProduceResponse.PartitionResponses
   */
  partitionResponses: readonly ProduceResponsePartitionProduceResponse[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ProduceResponseTopicProduceResponse; fields with a default may be left out.
 */
export interface ProduceResponseTopicProduceResponseInit {
  /** See {@linkcode ProduceResponseTopicProduceResponse.name}. */
  name?: string | undefined;
  /** See {@linkcode ProduceResponseTopicProduceResponse.topicId}. */
  topicId?: string | undefined;
  /** See {@linkcode ProduceResponseTopicProduceResponse.partitionResponses}. */
  partitionResponses: readonly ProduceResponsePartitionProduceResponseInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ProduceResponse, versions 10-13. */
export interface ProduceResponseNodeEndpoint {
  /**
   * int32, versions 10+, brokerId.
   *
   * @generated from ProduceResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * string, versions 10+.
   *
   * @generated from ProduceResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * int32, versions 10+.
   *
   * @generated from ProduceResponse.json NodeEndpoint.Port
   */
  port: number;
  /**
   * string, versions 10+, nullable 10+, default null.
   *
   * @generated from ProduceResponse.json NodeEndpoint.Rack
   */
  rack: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ProduceResponseNodeEndpoint; fields with a default may be left out.
 */
export interface ProduceResponseNodeEndpointInit {
  /** See {@linkcode ProduceResponseNodeEndpoint.nodeId}. */
  nodeId: number;
  /** See {@linkcode ProduceResponseNodeEndpoint.host}. */
  host: string;
  /** See {@linkcode ProduceResponseNodeEndpoint.port}. */
  port: number;
  /** See {@linkcode ProduceResponseNodeEndpoint.rack}. */
  rack?: string | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** ProduceResponse: a response, key 0, versions 0-13, flexible versions 9+. */
export interface ProduceResponse {
  /**
   * []TopicProduceResponse, versions 0+.
   *
   * @generated from ProduceResponse.json Responses
   */
  responses: readonly ProduceResponseTopicProduceResponse[];
  /**
   * int32, versions 1+, default 0, ignorable.
   *
   * @generated from ProduceResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * []NodeEndpoint, versions 10+, tag 0 in 10+.
   *
   * @generated from ProduceResponse.json NodeEndpoints
   */
  nodeEndpoints: readonly ProduceResponseNodeEndpoint[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for ProduceResponse; fields with a default may be left out. */
export interface ProduceResponseInit {
  /** See {@linkcode ProduceResponse.responses}. */
  responses: readonly ProduceResponseTopicProduceResponseInit[];
  /** See {@linkcode ProduceResponse.throttleTimeMs}. */
  throttleTimeMs?: number | undefined;
  /** See {@linkcode ProduceResponse.nodeEndpoints}. */
  nodeEndpoints?: readonly ProduceResponseNodeEndpointInit[] | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readProduceResponseBatchIndexAndErrorMessageList(
  r: Reader,
  n: number,
  version: number,
): readonly ProduceResponseBatchIndexAndErrorMessage[] {
  const flexible = version >= 9;
  const list = allocateList<ProduceResponseBatchIndexAndErrorMessage>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ProduceResponseBatchIndexAndErrorMessage = {
      batchIndex: readInt32(r, "batchIndex"),
      batchIndexErrorMessage: readNullableString(r, "batchIndexErrorMessage", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readProduceResponseLeaderIdAndEpoch(r: Reader, key: Key): ProduceResponseLeaderIdAndEpoch {
  r.down(key);
  const m: ProduceResponseLeaderIdAndEpoch = {
    leaderId: readInt32(r, "leaderId"),
    leaderEpoch: readInt32(r, "leaderEpoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readProduceResponsePartitionProduceResponseTag(
  r: Reader,
  m: ProduceResponsePartitionProduceResponse,
  tag: number,
  version: number,
): boolean {
  switch (tag) {
    case 0:
      if (version <= 9) return false;
      m.currentLeader = readProduceResponseLeaderIdAndEpoch(r, "currentLeader");
      return true;
  }
  return false;
}

function readProduceResponsePartitionProduceResponseList(
  r: Reader,
  n: number,
  version: number,
): readonly ProduceResponsePartitionProduceResponse[] {
  const flexible = version >= 9;
  const list = allocateList<ProduceResponsePartitionProduceResponse>(r, n, 136);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ProduceResponsePartitionProduceResponse = {
      index: readInt32(r, "index"),
      errorCode: readInt16(r, "errorCode"),
      baseOffset: readInt64(r, "baseOffset"),
      logAppendTimeMs: version >= 2 ? readInt64(r, "logAppendTimeMs") : -1n,
      logStartOffset: version >= 5 ? readInt64(r, "logStartOffset") : -1n,
      recordErrors: version >= 8 ? readProduceResponseBatchIndexAndErrorMessageList(
        r,
        readCount(r, "recordErrors", flexible, 6),
        version,
      )
        : EMPTY,
      errorMessage: version >= 8 ? readNullableString(r, "errorMessage", flexible) : null,
      currentLeader: newProduceResponseLeaderIdAndEpoch(),
    };
    if (flexible) readTags(r, m, readProduceResponsePartitionProduceResponseTag, version);
    r.up();
    list[i] = m;
  }
  return list;
}

function readProduceResponseTopicProduceResponseList(
  r: Reader,
  n: number,
  version: number,
): readonly ProduceResponseTopicProduceResponse[] {
  const flexible = version >= 9;
  const list = allocateList<ProduceResponseTopicProduceResponse>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ProduceResponseTopicProduceResponse = {
      name: version >= 13 ? "" : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 13 ? readUuid(r, "topicId") : ZERO_UUID,
      partitionResponses: readProduceResponsePartitionProduceResponseList(
        r,
        readCount(
          r,
          "partitionResponses",
          flexible,
          version >= 9 ? 33 : version >= 8 ? 36 : version >= 5 ? 30 : version >= 2 ? 22 : 14,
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

function readProduceResponseNodeEndpointList(
  r: Reader,
  n: number,
): readonly ProduceResponseNodeEndpoint[] {
  const list = allocateList<ProduceResponseNodeEndpoint>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ProduceResponseNodeEndpoint = {
      nodeId: readInt32(r, "nodeId"),
      host: readString(r, "host", COMPACT, decodeCachedText),
      port: readInt32(r, "port"),
      rack: readNullableString(r, "rack", COMPACT, decodeCachedText),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readProduceResponseTag(
  r: Reader,
  m: ProduceResponse,
  tag: number,
  version: number,
): boolean {
  switch (tag) {
    case 0:
      if (version <= 9) return false;
      m.nodeEndpoints = readProduceResponseNodeEndpointList(
        r,
        readCount(r, "nodeEndpoints", COMPACT, 11),
      );
      return true;
  }
  return false;
}

function readProduceResponse(r: Reader, version: number): ProduceResponse {
  const flexible = version >= 9;
  const m: ProduceResponse = {
    responses: readProduceResponseTopicProduceResponseList(
      r,
      readCount(r, "responses", flexible, version >= 13 ? 18 : version >= 9 ? 3 : 6),
      version,
    ),
    throttleTimeMs: version >= 1 ? readInt32(r, "throttleTimeMs") : 0,
    nodeEndpoints: EMPTY,
  };
  if (flexible) readTags(r, m, readProduceResponseTag, version);
  return m;
}

function writeProduceResponseBatchIndexAndErrorMessageList(
  w: Writer,
  list: readonly ProduceResponseBatchIndexAndErrorMessageInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { batchIndex, batchIndexErrorMessage = null, unknownTaggedFields } = m;
    writeInt32(w, "batchIndex", batchIndex);
    writeNullableString(w, "batchIndexErrorMessage", batchIndexErrorMessage, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function isDefaultProduceResponseLeaderIdAndEpoch(
  m: ProduceResponseLeaderIdAndEpochInit | null,
): boolean {
  if (!isStruct(m)) return false;
  const { leaderId = -1, leaderEpoch = -1, unknownTaggedFields } = m;
  return leaderId === -1 && leaderEpoch === -1 && hasNoTags(unknownTaggedFields);
}

function writeProduceResponseLeaderIdAndEpoch(
  w: Writer,
  key: Key,
  m: ProduceResponseLeaderIdAndEpochInit,
): void {
  w.into(key, m);
  const { leaderId = -1, leaderEpoch = -1, unknownTaggedFields } = m;
  const atLeaderId = w.reserve(8);
  putInt32(w, atLeaderId, "leaderId", leaderId);
  putInt32(w, atLeaderId + 4, "leaderEpoch", leaderEpoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeProduceResponsePartitionProduceResponseList(
  w: Writer,
  list: readonly ProduceResponsePartitionProduceResponseInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const {
      index,
      errorCode,
      baseOffset,
      logAppendTimeMs = -1n,
      logStartOffset = -1n,
      recordErrors = EMPTY,
      errorMessage = null,
      currentLeader = newProduceResponseLeaderIdAndEpoch(),
      unknownTaggedFields,
    } = m;
    const atIndex = w.reserve(14);
    putInt32(w, atIndex, "index", index);
    putInt16(w, atIndex + 4, "errorCode", errorCode);
    putInt64(w, atIndex + 6, "baseOffset", baseOffset);
    if (version >= 2) writeInt64(w, "logAppendTimeMs", logAppendTimeMs);
    if (version >= 5) writeInt64(w, "logStartOffset", logStartOffset);
    if (version >= 8) {
      writeProduceResponseBatchIndexAndErrorMessageList(
        w,
        recordErrors,
        writeCount(w, "recordErrors", recordErrors, flexible),
        version,
      );
    }
    if (version >= 8) writeNullableString(w, "errorMessage", errorMessage, flexible);
    if (version <= 9) {
      requireDefault(
        w,
        "currentLeader",
        isDefaultProduceResponseLeaderIdAndEpoch(currentLeader),
        "10+",
      );
    }
    if (flexible) {
      const sendsCurrentLeader = version >= 10 &&
        !isDefaultProduceResponseLeaderIdAndEpoch(currentLeader);
      let unknown = writeTagCount(w, unknownTaggedFields, sendsCurrentLeader ? 1 : 0);
      if (version >= 10) unknown = writeTagsBefore(w, unknown, 0);
      if (sendsCurrentLeader) {
        const p = startTag(w, 0);
        writeProduceResponseLeaderIdAndEpoch(w, "currentLeader", currentLeader);
        endTag(w, p);
      }
      writeTagsBefore(w, unknown);
    } else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeProduceResponseTopicProduceResponseList(
  w: Writer,
  list: readonly ProduceResponseTopicProduceResponseInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitionResponses, unknownTaggedFields } = m;
    if (version <= 12) writeString(w, "name", name, flexible);
    if (version >= 13) writeUuid(w, "topicId", topicId);
    writeProduceResponsePartitionProduceResponseList(
      w,
      partitionResponses,
      writeCount(w, "partitionResponses", partitionResponses, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeProduceResponseNodeEndpointList(
  w: Writer,
  list: readonly ProduceResponseNodeEndpointInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { nodeId, host, port, rack = null, unknownTaggedFields } = m;
    writeInt32(w, "nodeId", nodeId);
    writeString(w, "host", host, COMPACT);
    writeInt32(w, "port", port);
    writeNullableString(w, "rack", rack, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeProduceResponse(w: Writer, m: ProduceResponseInit, version: number): void {
  const flexible = version >= 9;
  const { responses, throttleTimeMs = 0, nodeEndpoints = EMPTY, unknownTaggedFields } = m;
  writeProduceResponseTopicProduceResponseList(
    w,
    responses,
    writeCount(w, "responses", responses, flexible),
    version,
  );
  if (version >= 1) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (version <= 9) requireDefault(w, "nodeEndpoints", isEmptyList(nodeEndpoints), "10+");
  if (flexible) {
    const sendsNodeEndpoints = version >= 10 && !isEmptyList(nodeEndpoints);
    let unknown = writeTagCount(w, unknownTaggedFields, sendsNodeEndpoints ? 1 : 0);
    if (version >= 10) unknown = writeTagsBefore(w, unknown, 0);
    if (sendsNodeEndpoints) {
      const p = startTag(w, 0);
      writeProduceResponseNodeEndpointList(
        w,
        nodeEndpoints,
        writeCount(w, "nodeEndpoints", nodeEndpoints, flexible),
      );
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
  } else requireNoTags(w, unknownTaggedFields);
}

function newProduceResponseLeaderIdAndEpoch(): ProduceResponseLeaderIdAndEpoch {
  return {
    leaderId: -1,
    leaderEpoch: -1,
  };
}

/** The client's half of Produce. */
export const Produce: Api<ProduceRequestInit, ProduceResponse> = {
  name: "Produce",
  key: 0,
  minVersion: 0,
  maxVersion: 13,
  flexibleFrom: 9,
  throttlesFrom: 6,
  encodeRequest: encodeProduceRequest,
  decodeResponse: decodeProduceResponse,
};

/** The broker's half of Produce. */
export const ProduceServer: ServerApi<ProduceRequest, ProduceResponseInit> = {
  name: "Produce",
  key: 0,
  minVersion: 0,
  maxVersion: 13,
  flexibleFrom: 9,
  decodeRequest: decodeProduceRequest,
  encodeResponse: encodeProduceResponse,
};

const produceRequestPartitionProduceDataShape: StructShape = {
  fields: [
    { name: "index", type: "int32", versions: [0, 32767] },
    { name: "records", type: "records", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

const produceRequestTopicProduceDataShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 12], ignorable: true },
    { name: "topicId", type: "uuid", versions: [13, 32767], ignorable: true },
    {
      name: "partitionData",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: produceRequestPartitionProduceDataShape,
    },
  ],
};

/** The shape of ProduceRequest. */
export const produceRequestShape: Shape = {
  name: "ProduceRequest",
  minVersion: 0,
  maxVersion: 13,
  fields: [
    {
      name: "transactionalId",
      type: "string",
      versions: [3, 32767],
      nullable: [3, 32767],
      default: null,
    },
    { name: "acks", type: "int16", versions: [0, 32767] },
    { name: "timeoutMs", type: "int32", versions: [0, 32767] },
    {
      name: "topicData",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: produceRequestTopicProduceDataShape,
    },
  ],
};

const produceResponseBatchIndexAndErrorMessageShape: StructShape = {
  fields: [
    { name: "batchIndex", type: "int32", versions: [8, 32767] },
    {
      name: "batchIndexErrorMessage",
      type: "string",
      versions: [8, 32767],
      nullable: [8, 32767],
      default: null,
    },
  ],
};

const produceResponseLeaderIdAndEpochShape: StructShape = {
  fields: [
    { name: "leaderId", type: "int32", versions: [10, 32767], default: -1 },
    { name: "leaderEpoch", type: "int32", versions: [10, 32767], default: -1 },
  ],
};

const produceResponsePartitionProduceResponseShape: StructShape = {
  fields: [
    { name: "index", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "baseOffset", type: "int64", versions: [0, 32767] },
    { name: "logAppendTimeMs", type: "int64", versions: [2, 32767], default: -1n, ignorable: true },
    { name: "logStartOffset", type: "int64", versions: [5, 32767], default: -1n, ignorable: true },
    {
      name: "recordErrors",
      type: "struct",
      array: true,
      versions: [8, 32767],
      ignorable: true,
      struct: produceResponseBatchIndexAndErrorMessageShape,
    },
    {
      name: "errorMessage",
      type: "string",
      versions: [8, 32767],
      nullable: [8, 32767],
      default: null,
      ignorable: true,
    },
    {
      name: "currentLeader",
      type: "struct",
      versions: [10, 32767],
      tagged: [10, 32767],
      struct: produceResponseLeaderIdAndEpochShape,
    },
  ],
};

const produceResponseTopicProduceResponseShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 12], ignorable: true },
    { name: "topicId", type: "uuid", versions: [13, 32767], ignorable: true },
    {
      name: "partitionResponses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: produceResponsePartitionProduceResponseShape,
    },
  ],
};

const produceResponseNodeEndpointShape: StructShape = {
  fields: [
    { name: "nodeId", type: "int32", versions: [10, 32767] },
    { name: "host", type: "string", versions: [10, 32767] },
    { name: "port", type: "int32", versions: [10, 32767] },
    { name: "rack", type: "string", versions: [10, 32767], nullable: [10, 32767], default: null },
  ],
};

/** The shape of ProduceResponse. */
export const produceResponseShape: Shape = {
  name: "ProduceResponse",
  minVersion: 0,
  maxVersion: 13,
  fields: [
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: produceResponseTopicProduceResponseShape,
    },
    { name: "throttleTimeMs", type: "int32", versions: [1, 32767], ignorable: true },
    {
      name: "nodeEndpoints",
      type: "struct",
      array: true,
      versions: [10, 32767],
      tagged: [10, 32767],
      struct: produceResponseNodeEndpointShape,
    },
  ],
};
