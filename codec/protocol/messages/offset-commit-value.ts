// Generated from schemas/group/OffsetCommitValue.json. Do not edit.

/**
 * The OffsetCommitValue message, versions 0-4.
 *
 * A group's committed position in one partition. The group coordinator writes it to
 * `__consumer_offsets` for OffsetCommit, and for TxnOffsetCommit, where it takes effect only if
 * the transaction commits. A tombstone means that the offset expired, or that it, its group or
 * its topic was deleted.
 *
 * @module
 */
import {
  type AnyStruct,
  type Bytes,
  checkSpelling,
  type DecodeOptions,
  endTag,
  type InvalidText,
  type MessageCodec,
  MINUS_ONE,
  type Reader,
  readInt32,
  readInt64,
  readString,
  readTags,
  readUuid,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type TaggedField,
  writeInt32,
  writeInt64,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes an OffsetCommitValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetCommitValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetCommitValue {
  return runDecode("OffsetCommitValue", 0, 4, readOffsetCommitValue, body, version, options);
}

/**
 * Encodes an OffsetCommitValue into a new array.
 *
 * @param version The message version, from 0 to 4.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetCommitValue(message: OffsetCommitValueInit, version: number): Bytes {
  return runEncode("OffsetCommitValue", 0, 4, writeOffsetCommitValue, message, version);
}

/** The codec of OffsetCommitValue, for registries and tracing. */
export const OffsetCommitValueCodec: MessageCodec<OffsetCommitValue, OffsetCommitValueInit> = {
  name: "OffsetCommitValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 1,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decode: decodeOffsetCommitValue,
  encode: encodeOffsetCommitValue,
};

/**
 * A group's committed position in one partition. The group coordinator writes it to
 * `__consumer_offsets` for OffsetCommit, and for TxnOffsetCommit, where it takes effect only if
 * the transaction commits. A tombstone means that the offset expired, or that it, its group or
 * its topic was deleted.
 *
 * The value of a coordinator record of type 1. Versions: 0-4. Flexible versions: 4+.
 */
export interface OffsetCommitValue {
  /**
   * Where the group resumes: the offset of the next record to consume, which is usually one more
   * than that of the last one processed.
   *
   * Type int64, versions 0+.
   *
   * @generated from OffsetCommitValue.json offset
   */
  offset: bigint;
  /**
   * The partition leader epoch under which the record before `offset` was written, or -1 if it is
   * not known. A consumer that resumes here uses it to detect log truncation (KIP-320).
   *
   * Type int32, versions 3+, default -1, ignorable.
   *
   * @generated from OffsetCommitValue.json leaderEpoch
   */
  leaderEpoch: number;
  /**
   * Text that the client attached to the commit, or empty. OffsetFetch returns it unchanged, and
   * `offset.metadata.max.bytes` limits its size.
   *
   * Type string, versions 0+.
   *
   * @generated from OffsetCommitValue.json metadata
   */
  metadata: string;
  /**
   * When the coordinator received the commit, in milliseconds since the Unix epoch. For a
   * standalone consumer or an unsubscribed topic, `offsets.retention.minutes` counts from this
   * time.
   *
   * Type int64, versions 0+.
   *
   * @generated from OffsetCommitValue.json commitTimestamp
   */
  commitTimestamp: bigint;
  /**
   * When the offset expires, in milliseconds since the Unix epoch, or -1 for the usual retention.
   * Current brokers write it only for an old OffsetCommit request that sets `retentionTimeMs`.
   *
   * Type int64, versions 1, default -1, ignorable.
   *
   * @generated from OffsetCommitValue.json expireTimestamp
   */
  expireTimestamp: bigint;
  /**
   * The ID of the topic at the time of the commit, or the zero UUID if it is not known. It
   * distinguishes the topic from a later one with the same name.
   *
   * Type uuid, versions 4+, tag 0 in 4+, ignorable.
   *
   * @generated from OffsetCommitValue.json topicId
   */
  topicId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A group's committed position in one partition. The group coordinator writes it to
 * `__consumer_offsets` for OffsetCommit, and for TxnOffsetCommit, where it takes effect only if
 * the transaction commits. A tombstone means that the offset expired, or that it, its group or
 * its topic was deleted.
 *
 * The input for encoding OffsetCommitValue. Omitted fields get their default value.
 */
export interface OffsetCommitValueInit {
  /**
   * Where the group resumes: the offset of the next record to consume, which is usually one more
   * than that of the last one processed.
   *
   * Type int64, versions 0+.
   * See {@linkcode OffsetCommitValue.offset}.
   */
  offset: bigint;
  /**
   * The partition leader epoch under which the record before `offset` was written, or -1 if it is
   * not known. A consumer that resumes here uses it to detect log truncation (KIP-320).
   *
   * Type int32, versions 3+, default -1, ignorable.
   * See {@linkcode OffsetCommitValue.leaderEpoch}.
   */
  leaderEpoch?: number | undefined;
  /**
   * Text that the client attached to the commit, or empty. OffsetFetch returns it unchanged, and
   * `offset.metadata.max.bytes` limits its size.
   *
   * Type string, versions 0+.
   * See {@linkcode OffsetCommitValue.metadata}.
   */
  metadata: string;
  /**
   * When the coordinator received the commit, in milliseconds since the Unix epoch. For a
   * standalone consumer or an unsubscribed topic, `offsets.retention.minutes` counts from this
   * time.
   *
   * Type int64, versions 0+.
   * See {@linkcode OffsetCommitValue.commitTimestamp}.
   */
  commitTimestamp: bigint;
  /**
   * When the offset expires, in milliseconds since the Unix epoch, or -1 for the usual retention.
   * Current brokers write it only for an old OffsetCommit request that sets `retentionTimeMs`.
   *
   * Type int64, versions 1, default -1, ignorable.
   * See {@linkcode OffsetCommitValue.expireTimestamp}.
   */
  expireTimestamp?: bigint | undefined;
  /**
   * The ID of the topic at the time of the commit, or the zero UUID if it is not known. It
   * distinguishes the topic from a later one with the same name.
   *
   * Type uuid, versions 4+, tag 0 in 4+, ignorable.
   * See {@linkcode OffsetCommitValue.topicId}.
   */
  topicId?: string | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readOffsetCommitValueTag(r: Reader, m: OffsetCommitValue, tag: number): boolean {
  switch (tag) {
    case 0:
      m.topicId = readUuid(r, "topicId");
      return true;
  }
  return false;
}

function readOffsetCommitValue(r: Reader, version: number): OffsetCommitValue {
  const flexible = version >= 4;
  const m: OffsetCommitValue = {
    offset: readInt64(r, "offset"),
    leaderEpoch: version >= 3 ? readInt32(r, "leaderEpoch") : -1,
    metadata: readString(r, "metadata", flexible),
    commitTimestamp: readInt64(r, "commitTimestamp"),
    expireTimestamp: version === 1 ? readInt64(r, "expireTimestamp") : MINUS_ONE,
    topicId: ZERO_UUID,
  };
  if (flexible) readTags(r, m, readOffsetCommitValueTag);
  return m;
}

function writeOffsetCommitValue(w: Writer, m: OffsetCommitValueInit, version: number): void {
  const flexible = version >= 4;
  const {
    offset,
    leaderEpoch = -1,
    metadata,
    commitTimestamp,
    expireTimestamp = MINUS_ONE,
    topicId = ZERO_UUID,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
    checkSpelling(w, m, "leaderEpoch");
  }
  if (raw.ExpireTimestamp !== undefined || raw.expire_timestamp !== undefined) {
    checkSpelling(w, m, "expireTimestamp");
  }
  if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
  writeInt64(w, "offset", offset);
  if (version >= 3) writeInt32(w, "leaderEpoch", leaderEpoch);
  writeString(w, "metadata", metadata, flexible);
  writeInt64(w, "commitTimestamp", commitTimestamp);
  if (version === 1) writeInt64(w, "expireTimestamp", expireTimestamp);
  if (flexible) {
    const hastopicId = topicId !== ZERO_UUID;
    let unknown = writeTagCount(w, unknownTaggedFields, hastopicId ? 1 : 0);
    unknown = writeTagsBefore(w, unknown, 0);
    if (hastopicId) {
      const p = startTag(w, 0);
      writeUuid(w, "topicId", topicId);
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
  } else requireNoTags(w, unknownTaggedFields);
}

/** Describes OffsetCommitValue for `formatJson` and `parseJson`. */
export const offsetCommitValueShape: Shape<OffsetCommitValue> = {
  name: "OffsetCommitValue",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    { name: "offset", type: "int64", versions: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [3, 32767], default: -1, ignorable: true },
    { name: "metadata", type: "string", versions: [0, 32767] },
    { name: "commitTimestamp", type: "int64", versions: [0, 32767] },
    { name: "expireTimestamp", type: "int64", versions: [1, 1], default: -1n, ignorable: true },
    { name: "topicId", type: "uuid", versions: [4, 32767], tagged: [4, 32767], ignorable: true },
  ],
};
