// Generated from schemas/clients/AlterReplicaLogDirs{Request,Response}.json. Do not edit.

/**
 * The AlterReplicaLogDirs API (key 34), versions 0-2.
 *
 * Moves replicas between the log directories of one broker (KIP-113). An admin client sends it to
 * the broker that hosts them, and needs the `ALTER` permission on the cluster. The broker copies
 * each log in the background and switches to the copy when it has caught up.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readString,
  readTags,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeInt32s,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an AlterReplicaLogDirsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterReplicaLogDirsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterReplicaLogDirsRequest {
  return runDecode(
    "AlterReplicaLogDirsRequest",
    0,
    2,
    readAlterReplicaLogDirsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AlterReplicaLogDirsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterReplicaLogDirsRequest(
  message: AlterReplicaLogDirsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "AlterReplicaLogDirsRequest",
    0,
    2,
    writeAlterReplicaLogDirsRequest,
    message,
    version,
  );
}

/** The codec of AlterReplicaLogDirsRequest, for registries and tracing. */
export const AlterReplicaLogDirsRequestCodec: MessageCodec<
  AlterReplicaLogDirsRequest,
  AlterReplicaLogDirsRequestInit
> = {
  name: "AlterReplicaLogDirsRequest",
  type: "request",
  module: "clients",
  apiKey: 34,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeAlterReplicaLogDirsRequest,
  encode: encodeAlterReplicaLogDirsRequest,
};

/** A struct in AlterReplicaLogDirsRequest, versions 0-2. */
export interface AlterReplicaLogDirsRequestAlterReplicaLogDirTopic {
  /**
   * The topic whose replicas are moved. A name that is too long for the temporary directory of the
   * copy fails with INVALID_TOPIC_EXCEPTION (17).
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from AlterReplicaLogDirsRequest.json AlterReplicaLogDirTopic.Name
   */
  name: string;
  /**
   * The numbers of the partitions whose replicas on this broker are moved. Naming the directory
   * that a replica is already in cancels any move of it that is in progress.
   *
   * Type []int32, versions 0+.
   *
   * @generated from AlterReplicaLogDirsRequest.json AlterReplicaLogDirTopic.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterReplicaLogDirsRequestAlterReplicaLogDirTopic. Omitted fields get their default value.
 */
export interface AlterReplicaLogDirsRequestAlterReplicaLogDirTopicInit {
  /**
   * The topic whose replicas are moved. A name that is too long for the temporary directory of the
   * copy fails with INVALID_TOPIC_EXCEPTION (17).
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode AlterReplicaLogDirsRequestAlterReplicaLogDirTopic.name}.
   */
  name: string;
  /**
   * The numbers of the partitions whose replicas on this broker are moved. Naming the directory
   * that a replica is already in cancels any move of it that is in progress.
   *
   * Type []int32, versions 0+.
   * See {@linkcode AlterReplicaLogDirsRequestAlterReplicaLogDirTopic.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterReplicaLogDirsRequest, versions 0-2. */
export interface AlterReplicaLogDirsRequestAlterReplicaLogDir {
  /**
   * The absolute path of the destination. It must be one of the broker's `log.dirs`, or the move
   * fails with LOG_DIR_NOT_FOUND (57).
   *
   * Type string, versions 0+.
   *
   * @generated from AlterReplicaLogDirsRequest.json AlterReplicaLogDir.Path
   */
  path: string;
  /**
   * The replicas to move into this directory, grouped by topic.
   *
   * Type []AlterReplicaLogDirTopic, versions 0+.
   *
   * @generated from AlterReplicaLogDirsRequest.json AlterReplicaLogDir.Topics
   */
  topics: readonly AlterReplicaLogDirsRequestAlterReplicaLogDirTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterReplicaLogDirsRequestAlterReplicaLogDir. Omitted fields get their default value.
 */
export interface AlterReplicaLogDirsRequestAlterReplicaLogDirInit {
  /**
   * The absolute path of the destination. It must be one of the broker's `log.dirs`, or the move
   * fails with LOG_DIR_NOT_FOUND (57).
   *
   * Type string, versions 0+.
   * See {@linkcode AlterReplicaLogDirsRequestAlterReplicaLogDir.path}.
   */
  path: string;
  /**
   * The replicas to move into this directory, grouped by topic.
   *
   * Type []AlterReplicaLogDirTopic, versions 0+.
   * See {@linkcode AlterReplicaLogDirsRequestAlterReplicaLogDir.topics}.
   */
  topics: readonly AlterReplicaLogDirsRequestAlterReplicaLogDirTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Moves replicas between the log directories of one broker (KIP-113). An admin client sends it to
 * the broker that hosts them, and needs the `ALTER` permission on the cluster. The broker copies
 * each log in the background and switches to the copy when it has caught up.
 *
 * A request with API key 34. Versions: 0-2. Flexible versions: 2+.
 */
export interface AlterReplicaLogDirsRequest {
  /**
   * The destination directories, each with the replicas to move into it.
   *
   * Type []AlterReplicaLogDir, versions 0+.
   *
   * @generated from AlterReplicaLogDirsRequest.json Dirs
   */
  dirs: readonly AlterReplicaLogDirsRequestAlterReplicaLogDir[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Moves replicas between the log directories of one broker (KIP-113). An admin client sends it to
 * the broker that hosts them, and needs the `ALTER` permission on the cluster. The broker copies
 * each log in the background and switches to the copy when it has caught up.
 *
 * The input for encoding AlterReplicaLogDirsRequest. Omitted fields get their default value.
 */
export interface AlterReplicaLogDirsRequestInit {
  /**
   * The destination directories, each with the replicas to move into it.
   *
   * Type []AlterReplicaLogDir, versions 0+.
   * See {@linkcode AlterReplicaLogDirsRequest.dirs}.
   */
  dirs: readonly AlterReplicaLogDirsRequestAlterReplicaLogDirInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterReplicaLogDirsRequestAlterReplicaLogDirTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterReplicaLogDirsRequestAlterReplicaLogDirTopic[] {
  const flexible = version >= 2;
  const list = allocateList<AlterReplicaLogDirsRequestAlterReplicaLogDirTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterReplicaLogDirsRequestAlterReplicaLogDirTopic = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitions: readInt32s(r, "partitions", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterReplicaLogDirsRequestAlterReplicaLogDirList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterReplicaLogDirsRequestAlterReplicaLogDir[] {
  const flexible = version >= 2;
  const list = allocateList<AlterReplicaLogDirsRequestAlterReplicaLogDir>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterReplicaLogDirsRequestAlterReplicaLogDir = {
      path: readString(r, "path", flexible),
      topics: readAlterReplicaLogDirsRequestAlterReplicaLogDirTopicList(
        r,
        readCount(r, "topics", flexible, version >= 2 ? 3 : 6),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterReplicaLogDirsRequest(r: Reader, version: number): AlterReplicaLogDirsRequest {
  const flexible = version >= 2;
  const m: AlterReplicaLogDirsRequest = {
    dirs: readAlterReplicaLogDirsRequestAlterReplicaLogDirList(
      r,
      readCount(r, "dirs", flexible, version >= 2 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeAlterReplicaLogDirsRequestAlterReplicaLogDirTopicList(
  w: Writer,
  list: readonly AlterReplicaLogDirsRequestAlterReplicaLogDirTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeInt32s(w, "partitions", partitions, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterReplicaLogDirsRequestAlterReplicaLogDirList(
  w: Writer,
  list: readonly AlterReplicaLogDirsRequestAlterReplicaLogDirInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { path, topics, unknownTaggedFields } = m;
    writeString(w, "path", path, flexible);
    writeAlterReplicaLogDirsRequestAlterReplicaLogDirTopicList(
      w,
      topics,
      writeCount(w, "topics", topics, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterReplicaLogDirsRequest(
  w: Writer,
  m: AlterReplicaLogDirsRequestInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { dirs, unknownTaggedFields } = m;
  writeAlterReplicaLogDirsRequestAlterReplicaLogDirList(
    w,
    dirs,
    writeCount(w, "dirs", dirs, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an AlterReplicaLogDirsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterReplicaLogDirsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterReplicaLogDirsResponse {
  return runDecode(
    "AlterReplicaLogDirsResponse",
    0,
    2,
    readAlterReplicaLogDirsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AlterReplicaLogDirsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterReplicaLogDirsResponse(
  message: AlterReplicaLogDirsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "AlterReplicaLogDirsResponse",
    0,
    2,
    writeAlterReplicaLogDirsResponse,
    message,
    version,
  );
}

/** The codec of AlterReplicaLogDirsResponse, for registries and tracing. */
export const AlterReplicaLogDirsResponseCodec: MessageCodec<
  AlterReplicaLogDirsResponse,
  AlterReplicaLogDirsResponseInit
> = {
  name: "AlterReplicaLogDirsResponse",
  type: "response",
  module: "clients",
  apiKey: 34,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeAlterReplicaLogDirsResponse,
  encode: encodeAlterReplicaLogDirsResponse,
};

/** A struct in AlterReplicaLogDirsResponse, versions 0-2. */
export interface AlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResult {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterReplicaLogDirsResponse.json AlterReplicaLogDirPartitionResult.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the move was accepted. Errors include LOG_DIR_NOT_FOUND (57), REPLICA_NOT_AVAILABLE (9) if
   * the broker has no such replica, KAFKA_STORAGE_ERROR (56) for an offline directory, and
   * INVALID_REPLICA_ASSIGNMENT (39) for a cordoned one.
   *
   * Type int16, versions 0+.
   *
   * @generated from AlterReplicaLogDirsResponse.json AlterReplicaLogDirPartitionResult.ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResult. Omitted fields get their default value.
 */
export interface AlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResultInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResult.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the move was accepted. Errors include LOG_DIR_NOT_FOUND (57), REPLICA_NOT_AVAILABLE (9) if
   * the broker has no such replica, KAFKA_STORAGE_ERROR (56) for an offline directory, and
   * INVALID_REPLICA_ASSIGNMENT (39) for a cordoned one.
   *
   * Type int16, versions 0+.
   * See {@linkcode AlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResult.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterReplicaLogDirsResponse, versions 0-2. */
export interface AlterReplicaLogDirsResponseAlterReplicaLogDirTopicResult {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from AlterReplicaLogDirsResponse.json AlterReplicaLogDirTopicResult.TopicName
   */
  topicName: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []AlterReplicaLogDirPartitionResult, versions 0+.
   *
   * @generated from AlterReplicaLogDirsResponse.json AlterReplicaLogDirTopicResult.Partitions
   */
  partitions: readonly AlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterReplicaLogDirsResponseAlterReplicaLogDirTopicResult. Omitted fields get their default value.
 */
export interface AlterReplicaLogDirsResponseAlterReplicaLogDirTopicResultInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode AlterReplicaLogDirsResponseAlterReplicaLogDirTopicResult.topicName}.
   */
  topicName: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []AlterReplicaLogDirPartitionResult, versions 0+.
   * See {@linkcode AlterReplicaLogDirsResponseAlterReplicaLogDirTopicResult.partitions}.
   */
  partitions: readonly AlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns whether each move was started, without waiting for it to finish. Use DescribeLogDirs to
 * follow its progress. After REPLICA_NOT_AVAILABLE (9), the broker remembers the directory and
 * uses it if the replica is created later.
 *
 * A response with API key 34. Versions: 0-2. Flexible versions: 2+.
 */
export interface AlterReplicaLogDirsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterReplicaLogDirsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * The outcome for every requested replica, grouped by topic and not by directory.
   *
   * Type []AlterReplicaLogDirTopicResult, versions 0+.
   *
   * @generated from AlterReplicaLogDirsResponse.json Results
   */
  results: readonly AlterReplicaLogDirsResponseAlterReplicaLogDirTopicResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns whether each move was started, without waiting for it to finish. Use DescribeLogDirs to
 * follow its progress. After REPLICA_NOT_AVAILABLE (9), the broker remembers the directory and
 * uses it if the replica is created later.
 *
 * The input for encoding AlterReplicaLogDirsResponse. Omitted fields get their default value.
 */
export interface AlterReplicaLogDirsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterReplicaLogDirsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * The outcome for every requested replica, grouped by topic and not by directory.
   *
   * Type []AlterReplicaLogDirTopicResult, versions 0+.
   * See {@linkcode AlterReplicaLogDirsResponse.results}.
   */
  results: readonly AlterReplicaLogDirsResponseAlterReplicaLogDirTopicResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResultList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResult[] {
  const flexible = version >= 2;
  const list = allocateList<AlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResult = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterReplicaLogDirsResponseAlterReplicaLogDirTopicResultList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterReplicaLogDirsResponseAlterReplicaLogDirTopicResult[] {
  const flexible = version >= 2;
  const list = allocateList<AlterReplicaLogDirsResponseAlterReplicaLogDirTopicResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterReplicaLogDirsResponseAlterReplicaLogDirTopicResult = {
      topicName: readString(r, "topicName", flexible, decodeCachedText),
      partitions: readAlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResultList(
        r,
        readCount(r, "partitions", flexible, version >= 2 ? 7 : 6),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterReplicaLogDirsResponse(r: Reader, version: number): AlterReplicaLogDirsResponse {
  const flexible = version >= 2;
  const m: AlterReplicaLogDirsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    results: readAlterReplicaLogDirsResponseAlterReplicaLogDirTopicResultList(
      r,
      readCount(r, "results", flexible, version >= 2 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeAlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResultList(
  w: Writer,
  list: readonly AlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, errorCode = 0, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    let p = w.reserve(6);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    putInt16(w, p, "errorCode", errorCode);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterReplicaLogDirsResponseAlterReplicaLogDirTopicResultList(
  w: Writer,
  list: readonly AlterReplicaLogDirsResponseAlterReplicaLogDirTopicResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitions, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, flexible);
    writeAlterReplicaLogDirsResponseAlterReplicaLogDirPartitionResultList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterReplicaLogDirsResponse(
  w: Writer,
  m: AlterReplicaLogDirsResponseInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { throttleTimeMs = 0, results, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeAlterReplicaLogDirsResponseAlterReplicaLogDirTopicResultList(
    w,
    results,
    writeCount(w, "results", results, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The AlterReplicaLogDirs API for clients: encodes requests and decodes responses.
 *
 * Moves replicas between the log directories of one broker (KIP-113). An admin client sends it to
 * the broker that hosts them, and needs the `ALTER` permission on the cluster. The broker copies
 * each log in the background and switches to the copy when it has caught up.
 *
 * Returns whether each move was started, without waiting for it to finish. Use DescribeLogDirs to
 * follow its progress. After REPLICA_NOT_AVAILABLE (9), the broker remembers the directory and
 * uses it if the replica is created later.
 *
 * See {@linkcode AlterReplicaLogDirsRequest} and {@linkcode AlterReplicaLogDirsResponse} for the fields.
 */
export const AlterReplicaLogDirs: Api<
  AlterReplicaLogDirsRequestInit,
  AlterReplicaLogDirsResponse
> = {
  name: "AlterReplicaLogDirs",
  key: 34,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  throttlesFrom: 1,
  requestFields: {
    dirs: [{
      path: true,
      topics: [{
        name: true,
        partitions: true,
      }],
    }],
  },
  encodeRequest: encodeAlterReplicaLogDirsRequest,
  decodeResponse: decodeAlterReplicaLogDirsResponse,
  requestWriter: [encodeAlterReplicaLogDirsRequest, 0, 2, writeAlterReplicaLogDirsRequest],
  responseReader: [decodeAlterReplicaLogDirsResponse, 0, 2, readAlterReplicaLogDirsResponse],
};

/** The AlterReplicaLogDirs API for servers: decodes requests and encodes responses. */
export const AlterReplicaLogDirsServer: ServerApi<
  AlterReplicaLogDirsRequest,
  AlterReplicaLogDirsResponseInit
> = {
  name: "AlterReplicaLogDirs",
  key: 34,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decodeRequest: decodeAlterReplicaLogDirsRequest,
  encodeResponse: encodeAlterReplicaLogDirsResponse,
  responseWriter: [encodeAlterReplicaLogDirsResponse, 0, 2, writeAlterReplicaLogDirsResponse],
  requestReader: [decodeAlterReplicaLogDirsRequest, 0, 2, readAlterReplicaLogDirsRequest],
};

const alterReplicaLogDirsRequestAlterReplicaLogDirTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

const alterReplicaLogDirsRequestAlterReplicaLogDirShape: StructShape = {
  fields: [
    { name: "path", type: "string", versions: [0, 32767], required: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterReplicaLogDirsRequestAlterReplicaLogDirTopicShape,
      required: true,
    },
  ],
};

/** Describes AlterReplicaLogDirsRequest for `formatJson` and `parseJson`. */
export const alterReplicaLogDirsRequestShape: Shape<AlterReplicaLogDirsRequest> = {
  name: "AlterReplicaLogDirsRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    {
      name: "dirs",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterReplicaLogDirsRequestAlterReplicaLogDirShape,
      required: true,
    },
  ],
};

const alterReplicaLogDirsResponseAlterReplicaLogDirPartitionResultShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};

const alterReplicaLogDirsResponseAlterReplicaLogDirTopicResultShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterReplicaLogDirsResponseAlterReplicaLogDirPartitionResultShape,
    },
  ],
};

/** Describes AlterReplicaLogDirsResponse for `formatJson` and `parseJson`. */
export const alterReplicaLogDirsResponseShape: Shape<AlterReplicaLogDirsResponse> = {
  name: "AlterReplicaLogDirsResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterReplicaLogDirsResponseAlterReplicaLogDirTopicResultShape,
    },
  ],
};
