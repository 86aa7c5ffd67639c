// Generated from schemas/clients/DescribeLogDirs{Request,Response}.json. Do not edit.

/**
 * The DescribeLogDirs API (key 35), versions 0-5.
 *
 * Lists the log directories of one broker, with the replicas in them and their sizes (KIP-113).
 * An admin client sends it to each broker of interest, and needs the `DESCRIBE` permission on the
 * cluster.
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
  MINUS_ONE,
  putBool,
  putInt32,
  putInt64,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readNullableCount,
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
  writeInt16,
  writeInt32,
  writeInt32s,
  writeNullableCount,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a DescribeLogDirsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeLogDirsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeLogDirsRequest {
  return runDecode(
    "DescribeLogDirsRequest",
    0,
    5,
    readDescribeLogDirsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeLogDirsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 5.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeLogDirsRequest(
  message: DescribeLogDirsRequestInit,
  version: number,
): Bytes {
  return runEncode("DescribeLogDirsRequest", 0, 5, writeDescribeLogDirsRequest, message, version);
}

/** The codec of DescribeLogDirsRequest, for registries and tracing. */
export const DescribeLogDirsRequestCodec: MessageCodec<
  DescribeLogDirsRequest,
  DescribeLogDirsRequestInit
> = {
  name: "DescribeLogDirsRequest",
  type: "request",
  module: "clients",
  apiKey: 35,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 2,
  decode: decodeDescribeLogDirsRequest,
  encode: encodeDescribeLogDirsRequest,
};

/** A struct in DescribeLogDirsRequest, versions 0-5. */
export interface DescribeLogDirsRequestDescribableLogDirTopic {
  /**
   * The name of a topic to report. If the broker hosts none of its replicas, it is left out of the
   * response without an error.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeLogDirsRequest.json DescribableLogDirTopic.Topic
   */
  topic: string;
  /**
   * The numbers of the partitions to report. Those that the broker does not host are ignored, and
   * an empty list selects none.
   *
   * Type []int32, versions 0+.
   *
   * @generated from DescribeLogDirsRequest.json DescribableLogDirTopic.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeLogDirsRequestDescribableLogDirTopic. Omitted fields get their default value.
 */
export interface DescribeLogDirsRequestDescribableLogDirTopicInit {
  /**
   * The name of a topic to report. If the broker hosts none of its replicas, it is left out of the
   * response without an error.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DescribeLogDirsRequestDescribableLogDirTopic.topic}.
   */
  topic: string;
  /**
   * The numbers of the partitions to report. Those that the broker does not host are ignored, and
   * an empty list selects none.
   *
   * Type []int32, versions 0+.
   * See {@linkcode DescribeLogDirsRequestDescribableLogDirTopic.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Lists the log directories of one broker, with the replicas in them and their sizes (KIP-113).
 * An admin client sends it to each broker of interest, and needs the `DESCRIBE` permission on the
 * cluster.
 *
 * A request with API key 35. Versions: 0-5. Flexible versions: 2+.
 */
export interface DescribeLogDirsRequest {
  /**
   * The partitions to report, or null for all that the broker hosts. An empty list returns the
   * directories without any replicas.
   *
   * Type []DescribableLogDirTopic, versions 0+, nullable in 0+.
   *
   * @generated from DescribeLogDirsRequest.json Topics
   */
  topics: readonly DescribeLogDirsRequestDescribableLogDirTopic[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Lists the log directories of one broker, with the replicas in them and their sizes (KIP-113).
 * An admin client sends it to each broker of interest, and needs the `DESCRIBE` permission on the
 * cluster.
 *
 * The input for encoding DescribeLogDirsRequest. Omitted fields get their default value.
 */
export interface DescribeLogDirsRequestInit {
  /**
   * The partitions to report, or null for all that the broker hosts. An empty list returns the
   * directories without any replicas.
   *
   * Type []DescribableLogDirTopic, versions 0+, nullable in 0+.
   * See {@linkcode DescribeLogDirsRequest.topics}. Default: null.
   */
  topics?: readonly DescribeLogDirsRequestDescribableLogDirTopicInit[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeLogDirsRequestDescribableLogDirTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeLogDirsRequestDescribableLogDirTopic[] {
  const flexible = version >= 2;
  const list = allocateList<DescribeLogDirsRequestDescribableLogDirTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeLogDirsRequestDescribableLogDirTopic = {
      topic: readString(r, "topic", flexible, decodeCachedText),
      partitions: readInt32s(r, "partitions", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeLogDirsRequest(r: Reader, version: number): DescribeLogDirsRequest {
  const flexible = version >= 2;
  const m: DescribeLogDirsRequest = {
    topics: readDescribeLogDirsRequestDescribableLogDirTopicList(
      r,
      readNullableCount(r, "topics", flexible, version >= 2 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeLogDirsRequestDescribableLogDirTopicList(
  w: Writer,
  list: readonly DescribeLogDirsRequestDescribableLogDirTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic, partitions, unknownTaggedFields } = m;
    writeString(w, "topic", topic, flexible);
    writeInt32s(w, "partitions", partitions, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeLogDirsRequest(
  w: Writer,
  m: DescribeLogDirsRequestInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { topics = null, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.Topics !== undefined) checkSpelling(w, m, "topics");
  writeDescribeLogDirsRequestDescribableLogDirTopicList(
    w,
    topics,
    writeNullableCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a DescribeLogDirsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeLogDirsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeLogDirsResponse {
  return runDecode(
    "DescribeLogDirsResponse",
    0,
    5,
    readDescribeLogDirsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeLogDirsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 5.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeLogDirsResponse(
  message: DescribeLogDirsResponseInit,
  version: number,
): Bytes {
  return runEncode("DescribeLogDirsResponse", 0, 5, writeDescribeLogDirsResponse, message, version);
}

/** The codec of DescribeLogDirsResponse, for registries and tracing. */
export const DescribeLogDirsResponseCodec: MessageCodec<
  DescribeLogDirsResponse,
  DescribeLogDirsResponseInit
> = {
  name: "DescribeLogDirsResponse",
  type: "response",
  module: "clients",
  apiKey: 35,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 2,
  decode: decodeDescribeLogDirsResponse,
  encode: encodeDescribeLogDirsResponse,
};

/** A struct in DescribeLogDirsResponse, versions 0-5. */
export interface DescribeLogDirsResponsePartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The total size of the replica's local log segments, in bytes. Indexes and segments that exist
   * only in remote storage are not counted.
   *
   * Type int64, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsPartition.PartitionSize
   */
  partitionSize: bigint;
  /**
   * How many offsets the end of this log is behind the high watermark or, if `isFutureKey` is true,
   * behind the end of the current log. It is -1 if the replica is not available.
   *
   * Type int64, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsPartition.OffsetLag
   */
  offsetLag: bigint;
  /**
   * True for the temporary copy of a replica that is moving into this directory. Until the move
   * finishes, the partition is also listed under its old directory, with false.
   *
   * Type bool, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsPartition.IsFutureKey
   */
  isFutureKey: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeLogDirsResponsePartition. Omitted fields get their default value.
 */
export interface DescribeLogDirsResponsePartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeLogDirsResponsePartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The total size of the replica's local log segments, in bytes. Indexes and segments that exist
   * only in remote storage are not counted.
   *
   * Type int64, versions 0+.
   * See {@linkcode DescribeLogDirsResponsePartition.partitionSize}.
   */
  partitionSize: bigint;
  /**
   * How many offsets the end of this log is behind the high watermark or, if `isFutureKey` is true,
   * behind the end of the current log. It is -1 if the replica is not available.
   *
   * Type int64, versions 0+.
   * See {@linkcode DescribeLogDirsResponsePartition.offsetLag}.
   */
  offsetLag: bigint;
  /**
   * True for the temporary copy of a replica that is moving into this directory. Until the move
   * finishes, the partition is also listed under its old directory, with false.
   *
   * Type bool, versions 0+.
   * See {@linkcode DescribeLogDirsResponsePartition.isFutureKey}.
   */
  isFutureKey: boolean;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeLogDirsResponse, versions 0-5. */
export interface DescribeLogDirsResponseTopic {
  /**
   * The topic that these replicas belong to. A topic can appear under several directories.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsTopic.Name
   */
  name: string;
  /**
   * One entry for each log in this directory. A replica that is being moved appears under both
   * directories, and `isFutureKey` distinguishes them.
   *
   * Type []DescribeLogDirsPartition, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsTopic.Partitions
   */
  partitions: readonly DescribeLogDirsResponsePartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeLogDirsResponseTopic. Omitted fields get their default value.
 */
export interface DescribeLogDirsResponseTopicInit {
  /**
   * The topic that these replicas belong to. A topic can appear under several directories.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DescribeLogDirsResponseTopic.name}.
   */
  name: string;
  /**
   * One entry for each log in this directory. A replica that is being moved appears under both
   * directories, and `isFutureKey` distinguishes them.
   *
   * Type []DescribeLogDirsPartition, versions 0+.
   * See {@linkcode DescribeLogDirsResponseTopic.partitions}.
   */
  partitions: readonly DescribeLogDirsResponsePartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeLogDirsResponse, versions 0-5. */
export interface DescribeLogDirsResponseResult {
  /**
   * 0 if the directory is online, or KAFKA_STORAGE_ERROR (56) if it is offline, as after a disk
   * failure.
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsResult.ErrorCode
   */
  errorCode: number;
  /**
   * The absolute path of the directory on the broker, in the form that AlterReplicaLogDirs accepts.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsResult.LogDir
   */
  logDir: string;
  /**
   * The requested replicas that are stored in this directory, grouped by topic. It is empty if the
   * directory has an error.
   *
   * Type []DescribeLogDirsTopic, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsResult.Topics
   */
  topics: readonly DescribeLogDirsResponseTopic[];
  /**
   * The capacity of the file system that contains the directory, in bytes, or -1 on an error
   * (KIP-827). Directories on one file system report the same capacity.
   *
   * Type int64, versions 4+, default -1, ignorable.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsResult.TotalBytes
   */
  totalBytes: bigint;
  /**
   * The free space that the broker can use on the directory's file system, in bytes, or -1 on an
   * error (KIP-827).
   *
   * Type int64, versions 4+, default -1, ignorable.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsResult.UsableBytes
   */
  usableBytes: bigint;
  /**
   * Whether the broker's `cordoned.log.dirs` config covers the directory, so that it keeps its
   * replicas but receives no new ones (KIP-1066).
   *
   * Type bool, versions 5+, default false, ignorable.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsResult.IsCordoned
   */
  isCordoned: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeLogDirsResponseResult. Omitted fields get their default value.
 */
export interface DescribeLogDirsResponseResultInit {
  /**
   * 0 if the directory is online, or KAFKA_STORAGE_ERROR (56) if it is offline, as after a disk
   * failure.
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeLogDirsResponseResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The absolute path of the directory on the broker, in the form that AlterReplicaLogDirs accepts.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeLogDirsResponseResult.logDir}.
   */
  logDir: string;
  /**
   * The requested replicas that are stored in this directory, grouped by topic. It is empty if the
   * directory has an error.
   *
   * Type []DescribeLogDirsTopic, versions 0+.
   * See {@linkcode DescribeLogDirsResponseResult.topics}.
   */
  topics: readonly DescribeLogDirsResponseTopicInit[];
  /**
   * The capacity of the file system that contains the directory, in bytes, or -1 on an error
   * (KIP-827). Directories on one file system report the same capacity.
   *
   * Type int64, versions 4+, default -1, ignorable.
   * See {@linkcode DescribeLogDirsResponseResult.totalBytes}.
   */
  totalBytes?: bigint | undefined;
  /**
   * The free space that the broker can use on the directory's file system, in bytes, or -1 on an
   * error (KIP-827).
   *
   * Type int64, versions 4+, default -1, ignorable.
   * See {@linkcode DescribeLogDirsResponseResult.usableBytes}.
   */
  usableBytes?: bigint | undefined;
  /**
   * Whether the broker's `cordoned.log.dirs` config covers the directory, so that it keeps its
   * replicas but receives no new ones (KIP-1066).
   *
   * Type bool, versions 5+, default false, ignorable.
   * See {@linkcode DescribeLogDirsResponseResult.isCordoned}.
   */
  isCordoned?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the state and disk usage of each log directory of the broker. An offline directory has
 * KAFKA_STORAGE_ERROR (56). Before version 3, a client without permission receives empty
 * `results` and no error.
 *
 * A response with API key 35. Versions: 0-5. Flexible versions: 2+.
 */
export interface DescribeLogDirsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error for the whole request, or 0. It is CLUSTER_AUTHORIZATION_FAILED (31) if the client
   * lacks the `DESCRIBE` permission on the cluster.
   *
   * Type int16, versions 3+, ignorable.
   *
   * @generated from DescribeLogDirsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * One entry for each configured log directory, including those that are offline or hold none of
   * the requested partitions.
   *
   * Type []DescribeLogDirsResult, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json Results
   */
  results: readonly DescribeLogDirsResponseResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the state and disk usage of each log directory of the broker. An offline directory has
 * KAFKA_STORAGE_ERROR (56). Before version 3, a client without permission receives empty
 * `results` and no error.
 *
 * The input for encoding DescribeLogDirsResponse. Omitted fields get their default value.
 */
export interface DescribeLogDirsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeLogDirsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error for the whole request, or 0. It is CLUSTER_AUTHORIZATION_FAILED (31) if the client
   * lacks the `DESCRIBE` permission on the cluster.
   *
   * Type int16, versions 3+, ignorable.
   * See {@linkcode DescribeLogDirsResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * One entry for each configured log directory, including those that are offline or hold none of
   * the requested partitions.
   *
   * Type []DescribeLogDirsResult, versions 0+.
   * See {@linkcode DescribeLogDirsResponse.results}.
   */
  results: readonly DescribeLogDirsResponseResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeLogDirsResponsePartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeLogDirsResponsePartition[] {
  const flexible = version >= 2;
  const list = allocateList<DescribeLogDirsResponsePartition>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeLogDirsResponsePartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      partitionSize: readInt64(r, "partitionSize"),
      offsetLag: readInt64(r, "offsetLag"),
      isFutureKey: readBool(r, "isFutureKey"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeLogDirsResponseTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeLogDirsResponseTopic[] {
  const flexible = version >= 2;
  const list = allocateList<DescribeLogDirsResponseTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeLogDirsResponseTopic = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitions: readDescribeLogDirsResponsePartitionList(
        r,
        readCount(r, "partitions", flexible, version >= 2 ? 22 : 21),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeLogDirsResponseResultList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeLogDirsResponseResult[] {
  const flexible = version >= 2;
  const list = allocateList<DescribeLogDirsResponseResult>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeLogDirsResponseResult = {
      errorCode: readInt16(r, "errorCode"),
      logDir: readString(r, "logDir", flexible),
      topics: readDescribeLogDirsResponseTopicList(
        r,
        readCount(r, "topics", flexible, version >= 2 ? 3 : 6),
        version,
      ),
      totalBytes: version >= 4 ? readInt64(r, "totalBytes") : MINUS_ONE,
      usableBytes: version >= 4 ? readInt64(r, "usableBytes") : MINUS_ONE,
      isCordoned: version >= 5 ? readBool(r, "isCordoned") : false,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeLogDirsResponse(r: Reader, version: number): DescribeLogDirsResponse {
  const flexible = version >= 2;
  const m: DescribeLogDirsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: version >= 3 ? readInt16(r, "errorCode") : 0,
    results: readDescribeLogDirsResponseResultList(
      r,
      readCount(
        r,
        "results",
        flexible,
        version >= 5 ? 22 : version >= 4 ? 21 : version >= 2 ? 5 : 8,
      ),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeLogDirsResponsePartitionList(
  w: Writer,
  list: readonly DescribeLogDirsResponsePartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, partitionSize, offsetLag, isFutureKey, unknownTaggedFields } = m;
    let p = w.reserve(21);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt64(w, p, "partitionSize", partitionSize);
    p = putInt64(w, p, "offsetLag", offsetLag);
    putBool(w, p, "isFutureKey", isFutureKey);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeLogDirsResponseTopicList(
  w: Writer,
  list: readonly DescribeLogDirsResponseTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeDescribeLogDirsResponsePartitionList(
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

function writeDescribeLogDirsResponseResultList(
  w: Writer,
  list: readonly DescribeLogDirsResponseResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      errorCode = 0,
      logDir,
      topics,
      totalBytes = MINUS_ONE,
      usableBytes = MINUS_ONE,
      isCordoned = false,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.TotalBytes !== undefined || raw.total_bytes !== undefined) {
      checkSpelling(w, m, "totalBytes");
    }
    if (raw.UsableBytes !== undefined || raw.usable_bytes !== undefined) {
      checkSpelling(w, m, "usableBytes");
    }
    if (raw.IsCordoned !== undefined || raw.is_cordoned !== undefined) {
      checkSpelling(w, m, "isCordoned");
    }
    writeInt16(w, "errorCode", errorCode);
    writeString(w, "logDir", logDir, flexible);
    writeDescribeLogDirsResponseTopicList(
      w,
      topics,
      writeCount(w, "topics", topics, flexible),
      version,
    );
    let p = w.reserve(17);
    if (version >= 4) p = putInt64(w, p, "totalBytes", totalBytes);
    if (version >= 4) p = putInt64(w, p, "usableBytes", usableBytes);
    if (version >= 5) p = putBool(w, p, "isCordoned", isCordoned);
    w.position = p;
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeLogDirsResponse(
  w: Writer,
  m: DescribeLogDirsResponseInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { throttleTimeMs = 0, errorCode = 0, results, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (version >= 3) writeInt16(w, "errorCode", errorCode);
  writeDescribeLogDirsResponseResultList(
    w,
    results,
    writeCount(w, "results", results, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The DescribeLogDirs API for clients: encodes requests and decodes responses.
 *
 * Lists the log directories of one broker, with the replicas in them and their sizes (KIP-113).
 * An admin client sends it to each broker of interest, and needs the `DESCRIBE` permission on the
 * cluster.
 *
 * Returns the state and disk usage of each log directory of the broker. An offline directory has
 * KAFKA_STORAGE_ERROR (56). Before version 3, a client without permission receives empty
 * `results` and no error.
 *
 * See {@linkcode DescribeLogDirsRequest} and {@linkcode DescribeLogDirsResponse} for the fields.
 */
export const DescribeLogDirs: Api<DescribeLogDirsRequestInit, DescribeLogDirsResponse> = {
  name: "DescribeLogDirs",
  key: 35,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 2,
  throttlesFrom: 1,
  requestFields: {
    topics: [{
      topic: true,
      partitions: true,
    }],
  },
  encodeRequest: encodeDescribeLogDirsRequest,
  decodeResponse: decodeDescribeLogDirsResponse,
  requestWriter: [encodeDescribeLogDirsRequest, 0, 5, writeDescribeLogDirsRequest],
  responseReader: [decodeDescribeLogDirsResponse, 0, 5, readDescribeLogDirsResponse],
};

/** The DescribeLogDirs API for servers: decodes requests and encodes responses. */
export const DescribeLogDirsServer: ServerApi<
  DescribeLogDirsRequest,
  DescribeLogDirsResponseInit
> = {
  name: "DescribeLogDirs",
  key: 35,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 2,
  decodeRequest: decodeDescribeLogDirsRequest,
  encodeResponse: encodeDescribeLogDirsResponse,
  responseWriter: [encodeDescribeLogDirsResponse, 0, 5, writeDescribeLogDirsResponse],
  requestReader: [decodeDescribeLogDirsRequest, 0, 5, readDescribeLogDirsRequest],
};

const describeLogDirsRequestDescribableLogDirTopicShape: StructShape = {
  fields: [
    {
      name: "topic",
      type: "string",
      versions: [0, 32767],
      entityType: "topicName",
      required: true,
    },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

/** Describes DescribeLogDirsRequest for `formatJson` and `parseJson`. */
export const describeLogDirsRequestShape: Shape<DescribeLogDirsRequest> = {
  name: "DescribeLogDirsRequest",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      struct: describeLogDirsRequestDescribableLogDirTopicShape,
    },
  ],
};

const describeLogDirsResponsePartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "partitionSize", type: "int64", versions: [0, 32767] },
    { name: "offsetLag", type: "int64", versions: [0, 32767] },
    { name: "isFutureKey", type: "bool", versions: [0, 32767] },
  ],
};

const describeLogDirsResponseTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeLogDirsResponsePartitionShape,
    },
  ],
};

const describeLogDirsResponseResultShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "logDir", type: "string", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeLogDirsResponseTopicShape,
    },
    { name: "totalBytes", type: "int64", versions: [4, 32767], default: -1n, ignorable: true },
    { name: "usableBytes", type: "int64", versions: [4, 32767], default: -1n, ignorable: true },
    { name: "isCordoned", type: "bool", versions: [5, 32767], ignorable: true },
  ],
};

/** Describes DescribeLogDirsResponse for `formatJson` and `parseJson`. */
export const describeLogDirsResponseShape: Shape<DescribeLogDirsResponse> = {
  name: "DescribeLogDirsResponse",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [3, 32767], ignorable: true },
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeLogDirsResponseResultShape,
    },
  ],
};
