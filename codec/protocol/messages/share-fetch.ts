// Generated from schemas/clients/ShareFetch{Request,Response}.json. Do not edit.

/**
 * The ShareFetch API (key 78), versions 0-2.
 *
 * A share consumer sends this to the leader of its partitions to acquire records, and optionally
 * to acknowledge records from earlier fetches (KIP-932). It has no fetch offsets: the broker
 * selects available records and locks them for this member for a limited time. Requests belong to
 * a share session, which remembers the partitions and ends if the connection closes.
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
  type Key,
  type MessageCodec,
  putInt16,
  putInt32,
  putInt64,
  readBool,
  readBytes,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readInt8,
  readList,
  readNullableBytes,
  readNullableString,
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
  writeBool,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeInt8,
  writeList,
  writeNullableRecords,
  writeNullableString,
  type Writer,
  writeRecords,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a ShareFetchRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareFetchRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareFetchRequest {
  return runDecode("ShareFetchRequest", 0, 2, readShareFetchRequest, body, version, options);
}

/**
 * Encodes a ShareFetchRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareFetchRequest(message: ShareFetchRequestInit, version: number): Bytes {
  return runEncode("ShareFetchRequest", 0, 2, writeShareFetchRequest, message, version);
}

/** The codec of ShareFetchRequest, for registries and tracing. */
export const ShareFetchRequestCodec: MessageCodec<ShareFetchRequest, ShareFetchRequestInit> = {
  name: "ShareFetchRequest",
  type: "request",
  module: "clients",
  apiKey: 78,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeShareFetchRequest,
  encode: encodeShareFetchRequest,
};

/** A struct in ShareFetchRequest, versions 0-2. */
export interface ShareFetchRequestAcknowledgementBatch {
  /**
   * The offset at which the acknowledged range starts, inclusive. It must not be greater than
   * `lastOffset`.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareFetchRequest.json AcknowledgementBatch.FirstOffset
   */
  firstOffset: bigint;
  /**
   * The offset at which the acknowledged range ends, inclusive. It equals `firstOffset` for a
   * single record.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareFetchRequest.json AcknowledgementBatch.LastOffset
   */
  lastOffset: bigint;
  /**
   * One value for the whole range, or one for each offset in it: 0 for a gap with no record, 1 to
   * accept, 2 to release for redelivery, 3 to reject for good, and, from version 2, 4 to renew the
   * acquisition lock.
   *
   * Type []int8, versions 0+.
   *
   * @generated from ShareFetchRequest.json AcknowledgementBatch.AcknowledgeTypes
   */
  acknowledgeTypes: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchRequestAcknowledgementBatch. Omitted fields get their default value.
 */
export interface ShareFetchRequestAcknowledgementBatchInit {
  /**
   * The offset at which the acknowledged range starts, inclusive. It must not be greater than
   * `lastOffset`.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareFetchRequestAcknowledgementBatch.firstOffset}.
   */
  firstOffset: bigint;
  /**
   * The offset at which the acknowledged range ends, inclusive. It equals `firstOffset` for a
   * single record.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareFetchRequestAcknowledgementBatch.lastOffset}.
   */
  lastOffset: bigint;
  /**
   * One value for the whole range, or one for each offset in it: 0 for a gap with no record, 1 to
   * accept, 2 to release for redelivery, 3 to reject for good, and, from version 2, 4 to renew the
   * acquisition lock.
   *
   * Type []int8, versions 0+.
   * See {@linkcode ShareFetchRequestAcknowledgementBatch.acknowledgeTypes}.
   */
  acknowledgeTypes: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchRequest, versions 0-2. */
export interface ShareFetchRequestFetchPartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json FetchPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The limit on record data from this partition, in bytes, in the early access protocol of Kafka
   * 4.0. In later versions, the broker divides `maxBytes` among the partitions.
   *
   * Type int32, versions 0.
   *
   * @generated from ShareFetchRequest.json FetchPartition.PartitionMaxBytes
   */
  partitionMaxBytes: number;
  /**
   * The outcomes of records that the member acquired earlier, as ranges in ascending order that do
   * not overlap. Leave it empty to only fetch. Failures are reported in `acknowledgeErrorCode`.
   *
   * Type []AcknowledgementBatch, versions 0+.
   *
   * @generated from ShareFetchRequest.json FetchPartition.AcknowledgementBatches
   */
  acknowledgementBatches: readonly ShareFetchRequestAcknowledgementBatch[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchRequestFetchPartition. Omitted fields get their default value.
 */
export interface ShareFetchRequestFetchPartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareFetchRequestFetchPartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The limit on record data from this partition, in bytes, in the early access protocol of Kafka
   * 4.0. In later versions, the broker divides `maxBytes` among the partitions.
   *
   * Type int32, versions 0.
   * See {@linkcode ShareFetchRequestFetchPartition.partitionMaxBytes}.
   */
  partitionMaxBytes?: number | undefined;
  /**
   * The outcomes of records that the member acquired earlier, as ranges in ascending order that do
   * not overlap. Leave it empty to only fetch. Failures are reported in `acknowledgeErrorCode`.
   *
   * Type []AcknowledgementBatch, versions 0+.
   * See {@linkcode ShareFetchRequestFetchPartition.acknowledgementBatches}. Default: empty.
   */
  acknowledgementBatches?: readonly ShareFetchRequestAcknowledgementBatchInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchRequest, versions 0-2. */
export interface ShareFetchRequestFetchTopic {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ShareFetchRequest.json FetchTopic.TopicId
   */
  topicId: string;
  /**
   * The partitions of this topic to add to the session or to acknowledge records in. The broker
   * must be their leader.
   *
   * Type []FetchPartition, versions 0+.
   *
   * @generated from ShareFetchRequest.json FetchTopic.Partitions
   */
  partitions: readonly ShareFetchRequestFetchPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchRequestFetchTopic. Omitted fields get their default value.
 */
export interface ShareFetchRequestFetchTopicInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ShareFetchRequestFetchTopic.topicId}.
   */
  topicId: string;
  /**
   * The partitions of this topic to add to the session or to acknowledge records in. The broker
   * must be their leader.
   *
   * Type []FetchPartition, versions 0+.
   * See {@linkcode ShareFetchRequestFetchTopic.partitions}.
   */
  partitions: readonly ShareFetchRequestFetchPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchRequest, versions 0-2. */
export interface ShareFetchRequestForgottenTopic {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ShareFetchRequest.json ForgottenTopic.TopicId
   */
  topicId: string;
  /**
   * The numbers of this topic's partitions that the broker should drop from the session.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json ForgottenTopic.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchRequestForgottenTopic. Omitted fields get their default value.
 */
export interface ShareFetchRequestForgottenTopicInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ShareFetchRequestForgottenTopic.topicId}.
   */
  topicId: string;
  /**
   * The numbers of this topic's partitions that the broker should drop from the session.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ShareFetchRequestForgottenTopic.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A share consumer sends this to the leader of its partitions to acquire records, and optionally
 * to acknowledge records from earlier fetches (KIP-932). It has no fetch offsets: the broker
 * selects available records and locks them for this member for a limited time. Requests belong to
 * a share session, which remembers the partitions and ends if the connection closes.
 *
 * A request with API key 78. Versions: 0-2. Flexible versions: 0+.
 */
export interface ShareFetchRequest {
  /**
   * The share group of the consumer, from its `group.id` config. Although the type allows null, the
   * broker rejects it with INVALID_REQUEST (42).
   *
   * Type string, versions 0+, nullable in 0+, default null, entity type groupId.
   *
   * @generated from ShareFetchRequest.json GroupId
   */
  groupId: string | null;
  /**
   * The ID that the consumer uses in ShareGroupHeartbeat. With `groupId`, it identifies the share
   * session and the holder of acquired records. It must have 1 to 36 characters.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ShareFetchRequest.json MemberId
   */
  memberId: string | null;
  /**
   * 0 opens a share session, and -1 closes it and releases the records that the member still holds.
   * Otherwise it is one more than in the last ShareFetch or ShareAcknowledge to this broker. A
   * request with 0 cannot have acknowledgements.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json ShareSessionEpoch
   */
  shareSessionEpoch: number;
  /**
   * How long the broker may hold the request while fewer than `minBytes` are available, in
   * milliseconds. It comes from `fetch.max.wait.ms`.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json MaxWaitMs
   */
  maxWaitMs: number;
  /**
   * How much data must be available for the broker to respond before `maxWaitMs` has passed, in
   * bytes. It comes from `fetch.min.bytes`.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json MinBytes
   */
  minBytes: number;
  /**
   * The limit on record data across all partitions, in bytes, from `fetch.max.bytes`. The broker
   * can exceed it to return at least one batch.
   *
   * Type int32, versions 0+, default 2147483647.
   *
   * @generated from ShareFetchRequest.json MaxBytes
   */
  maxBytes: number;
  /**
   * How many records to acquire at most, from `max.poll.records`. Unless `shareAcquireMode` is 1,
   * the broker can exceed it to reach the end of a record batch.
   *
   * Type int32, versions 1+.
   *
   * @generated from ShareFetchRequest.json MaxRecords
   */
  maxRecords: number;
  /**
   * The preferred number of records in each range of `acquiredRecords`. The broker splits ranges
   * only between record batches. The Java consumer sends `max.poll.records`.
   *
   * Type int32, versions 1+.
   *
   * @generated from ShareFetchRequest.json BatchSize
   */
  batchSize: number;
  /**
   * The consumer's `share.acquire.mode` config (KIP-1206): 0 for `batch_optimized`, which acquires
   * whole record batches, or 1 for `record_limit`, which never acquires more than `maxRecords`.
   *
   * Type int8, versions 2+, default 0, ignorable.
   *
   * @generated from ShareFetchRequest.json ShareAcquireMode
   */
  shareAcquireMode: number;
  /**
   * Must be true if any acknowledgement renews a lock (KIP-1222). The broker then fetches nothing,
   * and `maxWaitMs`, `minBytes`, `maxBytes` and `maxRecords` must all be 0.
   *
   * Type bool, versions 2+, default false.
   *
   * @generated from ShareFetchRequest.json IsRenewAck
   */
  isRenewAck: boolean;
  /**
   * The partitions to add to the share session, and those with acknowledgements, grouped by topic.
   * The broker fetches from all partitions in the session, even if they are not repeated here.
   *
   * Type []FetchTopic, versions 0+.
   *
   * @generated from ShareFetchRequest.json Topics
   */
  topics: readonly ShareFetchRequestFetchTopic[];
  /**
   * The partitions to stop fetching from in this share session, such as those that are no longer
   * assigned or have a new leader, grouped by topic.
   *
   * Type []ForgottenTopic, versions 0+.
   *
   * @generated from ShareFetchRequest.json ForgottenTopicsData
   */
  forgottenTopicsData: readonly ShareFetchRequestForgottenTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A share consumer sends this to the leader of its partitions to acquire records, and optionally
 * to acknowledge records from earlier fetches (KIP-932). It has no fetch offsets: the broker
 * selects available records and locks them for this member for a limited time. Requests belong to
 * a share session, which remembers the partitions and ends if the connection closes.
 *
 * The input for encoding ShareFetchRequest. Omitted fields get their default value.
 */
export interface ShareFetchRequestInit {
  /**
   * The share group of the consumer, from its `group.id` config. Although the type allows null, the
   * broker rejects it with INVALID_REQUEST (42).
   *
   * Type string, versions 0+, nullable in 0+, default null, entity type groupId.
   * See {@linkcode ShareFetchRequest.groupId}.
   */
  groupId?: string | null | undefined;
  /**
   * The ID that the consumer uses in ShareGroupHeartbeat. With `groupId`, it identifies the share
   * session and the holder of acquired records. It must have 1 to 36 characters.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode ShareFetchRequest.memberId}.
   */
  memberId: string | null;
  /**
   * 0 opens a share session, and -1 closes it and releases the records that the member still holds.
   * Otherwise it is one more than in the last ShareFetch or ShareAcknowledge to this broker. A
   * request with 0 cannot have acknowledgements.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareFetchRequest.shareSessionEpoch}.
   */
  shareSessionEpoch: number;
  /**
   * How long the broker may hold the request while fewer than `minBytes` are available, in
   * milliseconds. It comes from `fetch.max.wait.ms`.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareFetchRequest.maxWaitMs}.
   */
  maxWaitMs: number;
  /**
   * How much data must be available for the broker to respond before `maxWaitMs` has passed, in
   * bytes. It comes from `fetch.min.bytes`.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareFetchRequest.minBytes}.
   */
  minBytes: number;
  /**
   * The limit on record data across all partitions, in bytes, from `fetch.max.bytes`. The broker
   * can exceed it to return at least one batch.
   *
   * Type int32, versions 0+, default 2147483647.
   * See {@linkcode ShareFetchRequest.maxBytes}.
   */
  maxBytes?: number | undefined;
  /**
   * How many records to acquire at most, from `max.poll.records`. Unless `shareAcquireMode` is 1,
   * the broker can exceed it to reach the end of a record batch.
   *
   * Type int32, versions 1+.
   * See {@linkcode ShareFetchRequest.maxRecords}.
   */
  maxRecords?: number | undefined;
  /**
   * The preferred number of records in each range of `acquiredRecords`. The broker splits ranges
   * only between record batches. The Java consumer sends `max.poll.records`.
   *
   * Type int32, versions 1+.
   * See {@linkcode ShareFetchRequest.batchSize}.
   */
  batchSize?: number | undefined;
  /**
   * The consumer's `share.acquire.mode` config (KIP-1206): 0 for `batch_optimized`, which acquires
   * whole record batches, or 1 for `record_limit`, which never acquires more than `maxRecords`.
   *
   * Type int8, versions 2+, default 0, ignorable.
   * See {@linkcode ShareFetchRequest.shareAcquireMode}.
   */
  shareAcquireMode?: number | undefined;
  /**
   * Must be true if any acknowledgement renews a lock (KIP-1222). The broker then fetches nothing,
   * and `maxWaitMs`, `minBytes`, `maxBytes` and `maxRecords` must all be 0.
   *
   * Type bool, versions 2+, default false.
   * See {@linkcode ShareFetchRequest.isRenewAck}.
   */
  isRenewAck?: boolean | undefined;
  /**
   * The partitions to add to the share session, and those with acknowledgements, grouped by topic.
   * The broker fetches from all partitions in the session, even if they are not repeated here.
   *
   * Type []FetchTopic, versions 0+.
   * See {@linkcode ShareFetchRequest.topics}.
   */
  topics: readonly ShareFetchRequestFetchTopicInit[];
  /**
   * The partitions to stop fetching from in this share session, such as those that are no longer
   * assigned or have a new leader, grouped by topic.
   *
   * Type []ForgottenTopic, versions 0+.
   * See {@linkcode ShareFetchRequest.forgottenTopicsData}. Default: empty.
   */
  forgottenTopicsData?: readonly ShareFetchRequestForgottenTopicInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareFetchRequestAcknowledgementBatchList(
  r: Reader,
  n: number,
): readonly ShareFetchRequestAcknowledgementBatch[] {
  const list = allocateList<ShareFetchRequestAcknowledgementBatch>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchRequestAcknowledgementBatch = {
      firstOffset: readInt64(r, "firstOffset"),
      lastOffset: readInt64(r, "lastOffset"),
      acknowledgeTypes: readList(r, readCount(r, "acknowledgeTypes", COMPACT, 1), readInt8),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchRequestFetchPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly ShareFetchRequestFetchPartition[] {
  const list = allocateList<ShareFetchRequestFetchPartition>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchRequestFetchPartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      partitionMaxBytes: version >= 1 ? 0 : readInt32(r, "partitionMaxBytes"),
      acknowledgementBatches: readShareFetchRequestAcknowledgementBatchList(
        r,
        readCount(r, "acknowledgementBatches", COMPACT, 18),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchRequestFetchTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly ShareFetchRequestFetchTopic[] {
  const list = allocateList<ShareFetchRequestFetchTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchRequestFetchTopic = {
      topicId: readUuid(r, "topicId"),
      partitions: readShareFetchRequestFetchPartitionList(
        r,
        readCount(r, "partitions", COMPACT, version >= 1 ? 6 : 10),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchRequestForgottenTopicList(
  r: Reader,
  n: number,
): readonly ShareFetchRequestForgottenTopic[] {
  const list = allocateList<ShareFetchRequestForgottenTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchRequestForgottenTopic = {
      topicId: readUuid(r, "topicId"),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchRequest(r: Reader, version: number): ShareFetchRequest {
  const m: ShareFetchRequest = {
    groupId: readNullableString(r, "groupId", COMPACT, decodeCachedText),
    memberId: readNullableString(r, "memberId", COMPACT),
    shareSessionEpoch: readInt32(r, "shareSessionEpoch"),
    maxWaitMs: readInt32(r, "maxWaitMs"),
    minBytes: readInt32(r, "minBytes"),
    maxBytes: readInt32(r, "maxBytes"),
    maxRecords: version >= 1 ? readInt32(r, "maxRecords") : 0,
    batchSize: version >= 1 ? readInt32(r, "batchSize") : 0,
    shareAcquireMode: version >= 2 ? readInt8(r, "shareAcquireMode") : 0,
    isRenewAck: version >= 2 ? readBool(r, "isRenewAck") : false,
    topics: readShareFetchRequestFetchTopicList(r, readCount(r, "topics", COMPACT, 18), version),
    forgottenTopicsData: readShareFetchRequestForgottenTopicList(
      r,
      readCount(r, "forgottenTopicsData", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeShareFetchRequestAcknowledgementBatchList(
  w: Writer,
  list: readonly ShareFetchRequestAcknowledgementBatchInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { firstOffset, lastOffset, acknowledgeTypes, unknownTaggedFields } = m;
    let p = w.reserve(16);
    p = putInt64(w, p, "firstOffset", firstOffset);
    putInt64(w, p, "lastOffset", lastOffset);
    writeList(
      w,
      acknowledgeTypes,
      writeCount(w, "acknowledgeTypes", acknowledgeTypes, COMPACT),
      writeInt8,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchRequestFetchPartitionList(
  w: Writer,
  list: readonly ShareFetchRequestFetchPartitionInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      partitionMaxBytes = 0,
      acknowledgementBatches = EMPTY,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.PartitionMaxBytes !== undefined || raw.partition_max_bytes !== undefined) {
      checkSpelling(w, m, "partitionMaxBytes");
    }
    if (raw.AcknowledgementBatches !== undefined || raw.acknowledgement_batches !== undefined) {
      checkSpelling(w, m, "acknowledgementBatches");
    }
    let p = w.reserve(8);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    if (version >= 1) requireDefault(w, "partitionMaxBytes", partitionMaxBytes === 0, "0");
    else p = putInt32(w, p, "partitionMaxBytes", partitionMaxBytes);
    w.position = p;
    writeShareFetchRequestAcknowledgementBatchList(
      w,
      acknowledgementBatches,
      writeCount(w, "acknowledgementBatches", acknowledgementBatches, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchRequestFetchTopicList(
  w: Writer,
  list: readonly ShareFetchRequestFetchTopicInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeShareFetchRequestFetchPartitionList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchRequestForgottenTopicList(
  w: Writer,
  list: readonly ShareFetchRequestForgottenTopicInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeInt32s(w, "partitions", partitions, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchRequest(w: Writer, m: ShareFetchRequestInit, version: number): void {
  const {
    groupId = null,
    memberId,
    shareSessionEpoch,
    maxWaitMs,
    minBytes,
    maxBytes = 2147483647,
    maxRecords = 0,
    batchSize = 0,
    shareAcquireMode = 0,
    isRenewAck = false,
    topics,
    forgottenTopicsData = EMPTY,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.GroupId !== undefined || raw.group_id !== undefined) checkSpelling(w, m, "groupId");
  if (raw.MaxBytes !== undefined || raw.max_bytes !== undefined) checkSpelling(w, m, "maxBytes");
  if (raw.MaxRecords !== undefined || raw.max_records !== undefined) {
    checkSpelling(w, m, "maxRecords");
  }
  if (raw.BatchSize !== undefined || raw.batch_size !== undefined) checkSpelling(w, m, "batchSize");
  if (raw.ShareAcquireMode !== undefined || raw.share_acquire_mode !== undefined) {
    checkSpelling(w, m, "shareAcquireMode");
  }
  if (raw.IsRenewAck !== undefined || raw.is_renew_ack !== undefined) {
    checkSpelling(w, m, "isRenewAck");
  }
  if (raw.ForgottenTopicsData !== undefined || raw.forgotten_topics_data !== undefined) {
    checkSpelling(w, m, "forgottenTopicsData");
  }
  writeNullableString(w, "groupId", groupId, COMPACT);
  writeNullableString(w, "memberId", memberId, COMPACT);
  let p = w.reserve(16);
  p = putInt32(w, p, "shareSessionEpoch", shareSessionEpoch);
  p = putInt32(w, p, "maxWaitMs", maxWaitMs);
  p = putInt32(w, p, "minBytes", minBytes);
  putInt32(w, p, "maxBytes", maxBytes);
  if (version >= 1) writeInt32(w, "maxRecords", maxRecords);
  else requireDefault(w, "maxRecords", maxRecords === 0, "1+");
  if (version >= 1) writeInt32(w, "batchSize", batchSize);
  else requireDefault(w, "batchSize", batchSize === 0, "1+");
  if (version >= 2) writeInt8(w, "shareAcquireMode", shareAcquireMode);
  if (version >= 2) writeBool(w, "isRenewAck", isRenewAck);
  else requireDefault(w, "isRenewAck", isRenewAck === false, "2+");
  writeShareFetchRequestFetchTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
    version,
  );
  writeShareFetchRequestForgottenTopicList(
    w,
    forgottenTopicsData,
    writeCount(w, "forgottenTopicsData", forgottenTopicsData, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a ShareFetchResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareFetchResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareFetchResponse {
  return runDecode("ShareFetchResponse", 0, 2, readShareFetchResponse, body, version, options);
}

/**
 * Encodes a ShareFetchResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareFetchResponse(message: ShareFetchResponseInit, version: number): Bytes {
  return runEncode("ShareFetchResponse", 0, 2, writeShareFetchResponse, message, version);
}

/** The codec of ShareFetchResponse, for registries and tracing. */
export const ShareFetchResponseCodec: MessageCodec<ShareFetchResponse, ShareFetchResponseInit> = {
  name: "ShareFetchResponse",
  type: "response",
  module: "clients",
  apiKey: 78,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeShareFetchResponse,
  encode: encodeShareFetchResponse,
};

/** A struct in ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponseLeaderIdAndEpoch {
  /**
   * The node ID of the new leader, whose address is in `nodeEndpoints`, or -1 if the broker does
   * not know it.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json LeaderIdAndEpoch.LeaderId
   */
  leaderId: number;
  /**
   * The epoch of that leader, or -1 if it is not known. A client should ignore the leader if it
   * already knows a later epoch.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json LeaderIdAndEpoch.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchResponseLeaderIdAndEpoch. Omitted fields get their default value.
 */
export interface ShareFetchResponseLeaderIdAndEpochInit {
  /**
   * The node ID of the new leader, whose address is in `nodeEndpoints`, or -1 if the broker does
   * not know it.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareFetchResponseLeaderIdAndEpoch.leaderId}.
   */
  leaderId: number;
  /**
   * The epoch of that leader, or -1 if it is not known. A client should ignore the leader if it
   * already knows a later epoch.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareFetchResponseLeaderIdAndEpoch.leaderEpoch}.
   */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponseAcquiredRecords {
  /**
   * The offset at which the acquired range starts, inclusive. It can be in the middle of a record
   * batch.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareFetchResponse.json AcquiredRecords.FirstOffset
   */
  firstOffset: bigint;
  /**
   * The offset at which the acquired range ends, inclusive. A range can span several record
   * batches.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareFetchResponse.json AcquiredRecords.LastOffset
   */
  lastOffset: bigint;
  /**
   * Which delivery attempt this is for the records in the range, starting at 1. They are not
   * delivered again after `group.share.delivery.count.limit` attempts, or the group's own limit.
   *
   * Type int16, versions 0+.
   *
   * @generated from ShareFetchResponse.json AcquiredRecords.DeliveryCount
   */
  deliveryCount: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchResponseAcquiredRecords. Omitted fields get their default value.
 */
export interface ShareFetchResponseAcquiredRecordsInit {
  /**
   * The offset at which the acquired range starts, inclusive. It can be in the middle of a record
   * batch.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareFetchResponseAcquiredRecords.firstOffset}.
   */
  firstOffset: bigint;
  /**
   * The offset at which the acquired range ends, inclusive. A range can span several record
   * batches.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareFetchResponseAcquiredRecords.lastOffset}.
   */
  lastOffset: bigint;
  /**
   * Which delivery attempt this is for the records in the range, starting at 1. They are not
   * delivered again after `group.share.delivery.count.limit` attempts, or the group's own limit.
   *
   * Type int16, versions 0+.
   * See {@linkcode ShareFetchResponseAcquiredRecords.deliveryCount}.
   */
  deliveryCount: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponsePartitionData {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The outcome of the fetch, or 0. Errors include UNKNOWN_TOPIC_OR_PARTITION (3),
   * NOT_LEADER_OR_FOLLOWER (6), TOPIC_AUTHORIZATION_FAILED (29) and UNKNOWN_TOPIC_ID (100).
   *
   * Type int16, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareFetchResponse.json PartitionData.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The outcome of the partition's acknowledgements, or 0 if they succeeded or there were none.
   * INVALID_RECORD_STATE (121) means that the member does not hold a record, for example because
   * its lock expired.
   *
   * Type int16, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.AcknowledgeErrorCode
   */
  acknowledgeErrorCode: number;
  /**
   * Details of `acknowledgeErrorCode`, for people to read. It can be null even if there is an
   * error, and its wording is not stable.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareFetchResponse.json PartitionData.AcknowledgeErrorMessage
   */
  acknowledgeErrorMessage: string | null;
  /**
   * Where the partition's leader is now, so that the client can switch without a Metadata request.
   * It is meaningful only if `errorCode` is NOT_LEADER_OR_FOLLOWER (6) or FENCED_LEADER_EPOCH (74).
   *
   * Type LeaderIdAndEpoch, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.CurrentLeader
   */
  currentLeader: ShareFetchResponseLeaderIdAndEpoch;
  /**
   * Whole record batches, as they are stored in the log. They can contain records that this member
   * did not acquire, so process only the offsets in `acquiredRecords`.
   *
   * Type records, versions 0+, nullable in 0.
   *
   * @generated from ShareFetchResponse.json PartitionData.Records
   */
  records: Uint8Array | null;
  /**
   * The ranges of offsets that are now locked for this member, in ascending order. An offset in a
   * range can lack a record, as after compaction, and the consumer acknowledges it as a gap.
   *
   * Type []AcquiredRecords, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.AcquiredRecords
   */
  acquiredRecords: readonly ShareFetchResponseAcquiredRecords[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchResponsePartitionData. Omitted fields get their default value.
 */
export interface ShareFetchResponsePartitionDataInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareFetchResponsePartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The outcome of the fetch, or 0. Errors include UNKNOWN_TOPIC_OR_PARTITION (3),
   * NOT_LEADER_OR_FOLLOWER (6), TOPIC_AUTHORIZATION_FAILED (29) and UNKNOWN_TOPIC_ID (100).
   *
   * Type int16, versions 0+.
   * See {@linkcode ShareFetchResponsePartitionData.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ShareFetchResponsePartitionData.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The outcome of the partition's acknowledgements, or 0 if they succeeded or there were none.
   * INVALID_RECORD_STATE (121) means that the member does not hold a record, for example because
   * its lock expired.
   *
   * Type int16, versions 0+.
   * See {@linkcode ShareFetchResponsePartitionData.acknowledgeErrorCode}.
   */
  acknowledgeErrorCode: number;
  /**
   * Details of `acknowledgeErrorCode`, for people to read. It can be null even if there is an
   * error, and its wording is not stable.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ShareFetchResponsePartitionData.acknowledgeErrorMessage}.
   */
  acknowledgeErrorMessage?: string | null | undefined;
  /**
   * Where the partition's leader is now, so that the client can switch without a Metadata request.
   * It is meaningful only if `errorCode` is NOT_LEADER_OR_FOLLOWER (6) or FENCED_LEADER_EPOCH (74).
   *
   * Type LeaderIdAndEpoch, versions 0+.
   * See {@linkcode ShareFetchResponsePartitionData.currentLeader}.
   */
  currentLeader: ShareFetchResponseLeaderIdAndEpochInit;
  /**
   * Whole record batches, as they are stored in the log. They can contain records that this member
   * did not acquire, so process only the offsets in `acquiredRecords`.
   *
   * Type records, versions 0+, nullable in 0.
   * See {@linkcode ShareFetchResponsePartitionData.records}.
   */
  records: Uint8Array | null;
  /**
   * The ranges of offsets that are now locked for this member, in ascending order. An offset in a
   * range can lack a record, as after compaction, and the consumer acknowledges it as a gap.
   *
   * Type []AcquiredRecords, versions 0+.
   * See {@linkcode ShareFetchResponsePartitionData.acquiredRecords}.
   */
  acquiredRecords: readonly ShareFetchResponseAcquiredRecordsInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponseShareFetchableTopicResponse {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ShareFetchResponse.json ShareFetchableTopicResponse.TopicId
   */
  topicId: string;
  /**
   * The fetch and acknowledgement results for this topic's partitions. The two succeed or fail
   * independently.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from ShareFetchResponse.json ShareFetchableTopicResponse.Partitions
   */
  partitions: readonly ShareFetchResponsePartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchResponseShareFetchableTopicResponse. Omitted fields get their default value.
 */
export interface ShareFetchResponseShareFetchableTopicResponseInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ShareFetchResponseShareFetchableTopicResponse.topicId}.
   */
  topicId: string;
  /**
   * The fetch and acknowledgement results for this topic's partitions. The two succeed or fail
   * independently.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode ShareFetchResponseShareFetchableTopicResponse.partitions}.
   */
  partitions: readonly ShareFetchResponsePartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponseNodeEndpoint {
  /**
   * The ID by which `currentLeader.leaderId` refers to this broker.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from ShareFetchResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareFetchResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json NodeEndpoint.Port
   */
  port: number;
  /**
   * The node's `broker.rack` config, or null if it is not set.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareFetchResponse.json NodeEndpoint.Rack
   */
  rack: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchResponseNodeEndpoint. Omitted fields get their default value.
 */
export interface ShareFetchResponseNodeEndpointInit {
  /**
   * The ID by which `currentLeader.leaderId` refers to this broker.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode ShareFetchResponseNodeEndpoint.nodeId}.
   */
  nodeId: number;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareFetchResponseNodeEndpoint.host}.
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareFetchResponseNodeEndpoint.port}.
   */
  port: number;
  /**
   * The node's `broker.rack` config, or null if it is not set.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ShareFetchResponseNodeEndpoint.rack}.
   */
  rack?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns record batches, the offsets in them that the member acquired, and the outcome of its
 * acknowledgements. After SHARE_SESSION_NOT_FOUND (122) or INVALID_SHARE_SESSION_EPOCH (123),
 * open a new session with epoch 0. After NOT_LEADER_OR_FOLLOWER (6) for a partition, fetch from
 * its new leader.
 *
 * A response with API key 78. Versions: 0-2. Flexible versions: 0+.
 */
export interface ShareFetchResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error that applies to the whole request, or 0. Errors include GROUP_AUTHORIZATION_FAILED
   * (30), SHARE_SESSION_NOT_FOUND (122), INVALID_SHARE_SESSION_EPOCH (123) and
   * SHARE_SESSION_LIMIT_REACHED (133).
   *
   * Type int16, versions 0+.
   *
   * @generated from ShareFetchResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareFetchResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * How long the member has to acknowledge the acquired records before they can be delivered again,
   * in milliseconds. It comes from the group's `share.record.lock.duration.ms` config, or else the
   * broker's `group.share.record.lock.duration.ms`.
   *
   * Type int32, versions 1+.
   *
   * @generated from ShareFetchResponse.json AcquisitionLockTimeoutMs
   */
  acquisitionLockTimeoutMs: number;
  /**
   * The results, grouped by topic ID. Partitions with no records, errors or acknowledgement results
   * can be omitted.
   *
   * Type []ShareFetchableTopicResponse, versions 0+.
   *
   * @generated from ShareFetchResponse.json Responses
   */
  responses: readonly ShareFetchResponseShareFetchableTopicResponse[];
  /**
   * The addresses of the brokers named in `currentLeader` fields, for the listener that received
   * the request. It is empty if no partition failed because of a leader change.
   *
   * Type []NodeEndpoint, versions 0+.
   *
   * @generated from ShareFetchResponse.json NodeEndpoints
   */
  nodeEndpoints: readonly ShareFetchResponseNodeEndpoint[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns record batches, the offsets in them that the member acquired, and the outcome of its
 * acknowledgements. After SHARE_SESSION_NOT_FOUND (122) or INVALID_SHARE_SESSION_EPOCH (123),
 * open a new session with epoch 0. After NOT_LEADER_OR_FOLLOWER (6) for a partition, fetch from
 * its new leader.
 *
 * The input for encoding ShareFetchResponse. Omitted fields get their default value.
 */
export interface ShareFetchResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareFetchResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error that applies to the whole request, or 0. Errors include GROUP_AUTHORIZATION_FAILED
   * (30), SHARE_SESSION_NOT_FOUND (122), INVALID_SHARE_SESSION_EPOCH (123) and
   * SHARE_SESSION_LIMIT_REACHED (133).
   *
   * Type int16, versions 0+.
   * See {@linkcode ShareFetchResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ShareFetchResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * How long the member has to acknowledge the acquired records before they can be delivered again,
   * in milliseconds. It comes from the group's `share.record.lock.duration.ms` config, or else the
   * broker's `group.share.record.lock.duration.ms`.
   *
   * Type int32, versions 1+.
   * See {@linkcode ShareFetchResponse.acquisitionLockTimeoutMs}.
   */
  acquisitionLockTimeoutMs?: number | undefined;
  /**
   * The results, grouped by topic ID. Partitions with no records, errors or acknowledgement results
   * can be omitted.
   *
   * Type []ShareFetchableTopicResponse, versions 0+.
   * See {@linkcode ShareFetchResponse.responses}.
   */
  responses: readonly ShareFetchResponseShareFetchableTopicResponseInit[];
  /**
   * The addresses of the brokers named in `currentLeader` fields, for the listener that received
   * the request. It is empty if no partition failed because of a leader change.
   *
   * Type []NodeEndpoint, versions 0+.
   * See {@linkcode ShareFetchResponse.nodeEndpoints}.
   */
  nodeEndpoints: readonly ShareFetchResponseNodeEndpointInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareFetchResponseLeaderIdAndEpoch(
  r: Reader,
  key: Key,
): ShareFetchResponseLeaderIdAndEpoch {
  r.down(key);
  const m: ShareFetchResponseLeaderIdAndEpoch = {
    leaderId: readInt32(r, "leaderId"),
    leaderEpoch: readInt32(r, "leaderEpoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readShareFetchResponseAcquiredRecordsList(
  r: Reader,
  n: number,
): readonly ShareFetchResponseAcquiredRecords[] {
  const list = allocateList<ShareFetchResponseAcquiredRecords>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchResponseAcquiredRecords = {
      firstOffset: readInt64(r, "firstOffset"),
      lastOffset: readInt64(r, "lastOffset"),
      deliveryCount: readInt16(r, "deliveryCount"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchResponsePartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly ShareFetchResponsePartitionData[] {
  const list = allocateList<ShareFetchResponsePartitionData>(r, n, 136);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchResponsePartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
      acknowledgeErrorCode: readInt16(r, "acknowledgeErrorCode"),
      acknowledgeErrorMessage: readNullableString(r, "acknowledgeErrorMessage", COMPACT),
      currentLeader: readShareFetchResponseLeaderIdAndEpoch(r, "currentLeader"),
      records: version >= 1 ? readBytes(r, "records", COMPACT, "records")
        : readNullableBytes(r, "records", COMPACT, "records"),
      acquiredRecords: readShareFetchResponseAcquiredRecordsList(
        r,
        readCount(r, "acquiredRecords", COMPACT, 19),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchResponseShareFetchableTopicResponseList(
  r: Reader,
  n: number,
  version: number,
): readonly ShareFetchResponseShareFetchableTopicResponse[] {
  const list = allocateList<ShareFetchResponseShareFetchableTopicResponse>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchResponseShareFetchableTopicResponse = {
      topicId: readUuid(r, "topicId"),
      partitions: readShareFetchResponsePartitionDataList(
        r,
        readCount(r, "partitions", COMPACT, 22),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchResponseNodeEndpointList(
  r: Reader,
  n: number,
): readonly ShareFetchResponseNodeEndpoint[] {
  const list = allocateList<ShareFetchResponseNodeEndpoint>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchResponseNodeEndpoint = {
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

function readShareFetchResponse(r: Reader, version: number): ShareFetchResponse {
  const m: ShareFetchResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    acquisitionLockTimeoutMs: version >= 1 ? readInt32(r, "acquisitionLockTimeoutMs") : 0,
    responses: readShareFetchResponseShareFetchableTopicResponseList(
      r,
      readCount(r, "responses", COMPACT, 18),
      version,
    ),
    nodeEndpoints: readShareFetchResponseNodeEndpointList(
      r,
      readCount(r, "nodeEndpoints", COMPACT, 11),
    ),
  };
  readTags(r, m);
  return m;
}

function writeShareFetchResponseLeaderIdAndEpoch(
  w: Writer,
  key: Key,
  m: ShareFetchResponseLeaderIdAndEpochInit,
): void {
  w.enterStruct(key, m);
  const { leaderId, leaderEpoch, unknownTaggedFields } = m;
  let p = w.reserve(8);
  p = putInt32(w, p, "leaderId", leaderId);
  putInt32(w, p, "leaderEpoch", leaderEpoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeShareFetchResponseAcquiredRecordsList(
  w: Writer,
  list: readonly ShareFetchResponseAcquiredRecordsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { firstOffset, lastOffset, deliveryCount, unknownTaggedFields } = m;
    let p = w.reserve(18);
    p = putInt64(w, p, "firstOffset", firstOffset);
    p = putInt64(w, p, "lastOffset", lastOffset);
    putInt16(w, p, "deliveryCount", deliveryCount);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchResponsePartitionDataList(
  w: Writer,
  list: readonly ShareFetchResponsePartitionDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      errorCode = 0,
      errorMessage = null,
      acknowledgeErrorCode,
      acknowledgeErrorMessage = null,
      currentLeader,
      records,
      acquiredRecords,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    if (raw.AcknowledgeErrorMessage !== undefined || raw.acknowledge_error_message !== undefined) {
      checkSpelling(w, m, "acknowledgeErrorMessage");
    }
    let p = w.reserve(6);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    putInt16(w, p, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeInt16(w, "acknowledgeErrorCode", acknowledgeErrorCode);
    writeNullableString(w, "acknowledgeErrorMessage", acknowledgeErrorMessage, COMPACT);
    writeShareFetchResponseLeaderIdAndEpoch(w, "currentLeader", currentLeader);
    if (version >= 1) writeRecords(w, "records", records, COMPACT);
    else writeNullableRecords(w, "records", records, COMPACT);
    writeShareFetchResponseAcquiredRecordsList(
      w,
      acquiredRecords,
      writeCount(w, "acquiredRecords", acquiredRecords, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchResponseShareFetchableTopicResponseList(
  w: Writer,
  list: readonly ShareFetchResponseShareFetchableTopicResponseInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeShareFetchResponsePartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchResponseNodeEndpointList(
  w: Writer,
  list: readonly ShareFetchResponseNodeEndpointInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { nodeId, host, port, rack = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Rack !== undefined) checkSpelling(w, m, "rack");
    writeInt32(w, "nodeId", nodeId);
    writeString(w, "host", host, COMPACT);
    writeInt32(w, "port", port);
    writeNullableString(w, "rack", rack, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchResponse(w: Writer, m: ShareFetchResponseInit, version: number): void {
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    errorMessage = null,
    acquisitionLockTimeoutMs = 0,
    responses,
    nodeEndpoints,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
  if (raw.AcquisitionLockTimeoutMs !== undefined || raw.acquisition_lock_timeout_ms !== undefined) {
    checkSpelling(w, m, "acquisitionLockTimeoutMs");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  if (version >= 1) writeInt32(w, "acquisitionLockTimeoutMs", acquisitionLockTimeoutMs);
  else requireDefault(w, "acquisitionLockTimeoutMs", acquisitionLockTimeoutMs === 0, "1+");
  writeShareFetchResponseShareFetchableTopicResponseList(
    w,
    responses,
    writeCount(w, "responses", responses, COMPACT),
    version,
  );
  writeShareFetchResponseNodeEndpointList(
    w,
    nodeEndpoints,
    writeCount(w, "nodeEndpoints", nodeEndpoints, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The ShareFetch API for clients: encodes requests and decodes responses.
 *
 * A share consumer sends this to the leader of its partitions to acquire records, and optionally
 * to acknowledge records from earlier fetches (KIP-932). It has no fetch offsets: the broker
 * selects available records and locks them for this member for a limited time. Requests belong to
 * a share session, which remembers the partitions and ends if the connection closes.
 *
 * Returns record batches, the offsets in them that the member acquired, and the outcome of its
 * acknowledgements. After SHARE_SESSION_NOT_FOUND (122) or INVALID_SHARE_SESSION_EPOCH (123),
 * open a new session with epoch 0. After NOT_LEADER_OR_FOLLOWER (6) for a partition, fetch from
 * its new leader.
 *
 * See {@linkcode ShareFetchRequest} and {@linkcode ShareFetchResponse} for the fields.
 */
export const ShareFetch: Api<ShareFetchRequestInit, ShareFetchResponse> = {
  name: "ShareFetch",
  key: 78,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  throttlesFrom: 1,
  requestFields: {
    groupId: true,
    memberId: true,
    shareSessionEpoch: true,
    maxWaitMs: true,
    minBytes: true,
    maxBytes: true,
    maxRecords: true,
    batchSize: true,
    shareAcquireMode: true,
    isRenewAck: true,
    topics: [{
      topicId: true,
      partitions: [{
        partitionIndex: true,
        partitionMaxBytes: true,
        acknowledgementBatches: [{
          firstOffset: true,
          lastOffset: true,
          acknowledgeTypes: true,
        }],
      }],
    }],
    forgottenTopicsData: [{
      topicId: true,
      partitions: true,
    }],
  },
  encodeRequest: encodeShareFetchRequest,
  decodeResponse: decodeShareFetchResponse,
  requestWriter: [encodeShareFetchRequest, 0, 2, writeShareFetchRequest],
  responseReader: [decodeShareFetchResponse, 0, 2, readShareFetchResponse],
};

/** The ShareFetch API for servers: decodes requests and encodes responses. */
export const ShareFetchServer: ServerApi<ShareFetchRequest, ShareFetchResponseInit> = {
  name: "ShareFetch",
  key: 78,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decodeRequest: decodeShareFetchRequest,
  encodeResponse: encodeShareFetchResponse,
  responseWriter: [encodeShareFetchResponse, 0, 2, writeShareFetchResponse],
  requestReader: [decodeShareFetchRequest, 0, 2, readShareFetchRequest],
};

const shareFetchRequestAcknowledgementBatchShape: StructShape = {
  fields: [
    { name: "firstOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "lastOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "acknowledgeTypes", type: "int8", array: true, versions: [0, 32767], required: true },
  ],
};

const shareFetchRequestFetchPartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    { name: "partitionMaxBytes", type: "int32", versions: [0, 0] },
    {
      name: "acknowledgementBatches",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchRequestAcknowledgementBatchShape,
    },
  ],
};

const shareFetchRequestFetchTopicShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchRequestFetchPartitionShape,
      required: true,
    },
  ],
};

const shareFetchRequestForgottenTopicShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

/** Describes ShareFetchRequest for `formatJson` and `parseJson`. */
export const shareFetchRequestShape: Shape<ShareFetchRequest> = {
  name: "ShareFetchRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    {
      name: "groupId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      entityType: "groupId",
    },
    {
      name: "memberId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      required: true,
    },
    { name: "shareSessionEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "maxWaitMs", type: "int32", versions: [0, 32767], required: true },
    { name: "minBytes", type: "int32", versions: [0, 32767], required: true },
    { name: "maxBytes", type: "int32", versions: [0, 32767], default: 2147483647 },
    { name: "maxRecords", type: "int32", versions: [1, 32767] },
    { name: "batchSize", type: "int32", versions: [1, 32767] },
    { name: "shareAcquireMode", type: "int8", versions: [2, 32767], ignorable: true },
    { name: "isRenewAck", type: "bool", versions: [2, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchRequestFetchTopicShape,
      required: true,
    },
    {
      name: "forgottenTopicsData",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchRequestForgottenTopicShape,
    },
  ],
};

const shareFetchResponseLeaderIdAndEpochShape: StructShape = {
  fields: [
    { name: "leaderId", type: "int32", versions: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
  ],
};

const shareFetchResponseAcquiredRecordsShape: StructShape = {
  fields: [
    { name: "firstOffset", type: "int64", versions: [0, 32767] },
    { name: "lastOffset", type: "int64", versions: [0, 32767] },
    { name: "deliveryCount", type: "int16", versions: [0, 32767] },
  ],
};

const shareFetchResponsePartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "acknowledgeErrorCode", type: "int16", versions: [0, 32767] },
    {
      name: "acknowledgeErrorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    {
      name: "currentLeader",
      type: "struct",
      versions: [0, 32767],
      struct: shareFetchResponseLeaderIdAndEpochShape,
    },
    { name: "records", type: "records", versions: [0, 32767], nullable: [0, 0] },
    {
      name: "acquiredRecords",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchResponseAcquiredRecordsShape,
    },
  ],
};

const shareFetchResponseShareFetchableTopicResponseShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchResponsePartitionDataShape,
    },
  ],
};

const shareFetchResponseNodeEndpointShape: StructShape = {
  fields: [
    { name: "nodeId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "int32", versions: [0, 32767] },
    { name: "rack", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
  ],
};

/** Describes ShareFetchResponse for `formatJson` and `parseJson`. */
export const shareFetchResponseShape: Shape<ShareFetchResponse> = {
  name: "ShareFetchResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "acquisitionLockTimeoutMs", type: "int32", versions: [1, 32767] },
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchResponseShareFetchableTopicResponseShape,
    },
    {
      name: "nodeEndpoints",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchResponseNodeEndpointShape,
    },
  ],
};
