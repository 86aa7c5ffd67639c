// Generated from schemas/metadata/RemoveTopicRecord.json. Do not edit.

/**
 * The RemoveTopicRecord message, versions 0.
 *
 * A record in the KRaft metadata log that deletes a topic with its partitions and configs. The
 * active controller writes it for DeleteTopics, and each broker deletes its replicas when it
 * applies the record.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readTags,
  readUuid,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  type Writer,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a RemoveTopicRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRemoveTopicRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RemoveTopicRecord {
  return runDecode("RemoveTopicRecord", 0, 0, readRemoveTopicRecord, body, version, options);
}

/**
 * Encodes a RemoveTopicRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRemoveTopicRecord(message: RemoveTopicRecordInit, version: number): Bytes {
  return runEncode("RemoveTopicRecord", 0, 0, writeRemoveTopicRecord, message, version);
}

/** The codec of RemoveTopicRecord, for registries and tracing. */
export const RemoveTopicRecordCodec: MessageCodec<RemoveTopicRecord, RemoveTopicRecordInit> = {
  name: "RemoveTopicRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 9,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeRemoveTopicRecord,
  encode: encodeRemoveTopicRecord,
};

/**
 * A record in the KRaft metadata log that deletes a topic with its partitions and configs. The
 * active controller writes it for DeleteTopics, and each broker deletes its replicas when it
 * applies the record.
 *
 * A metadata record of type 9. Versions: 0. Flexible versions: 0+.
 */
export interface RemoveTopicRecord {
  /**
   * The ID from the TopicRecord of the topic to delete. The name becomes free for a new topic,
   * which gets a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from RemoveTopicRecord.json TopicId
   */
  topicId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that deletes a topic with its partitions and configs. The
 * active controller writes it for DeleteTopics, and each broker deletes its replicas when it
 * applies the record.
 *
 * The input for encoding RemoveTopicRecord. Omitted fields get their default value.
 */
export interface RemoveTopicRecordInit {
  /**
   * The ID from the TopicRecord of the topic to delete. The name becomes free for a new topic,
   * which gets a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode RemoveTopicRecord.topicId}.
   */
  topicId: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRemoveTopicRecord(r: Reader): RemoveTopicRecord {
  const m: RemoveTopicRecord = {
    topicId: readUuid(r, "topicId"),
  };
  readTags(r, m);
  return m;
}

function writeRemoveTopicRecord(w: Writer, m: RemoveTopicRecordInit): void {
  const { topicId, unknownTaggedFields } = m;
  writeUuid(w, "topicId", topicId);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes RemoveTopicRecord for `formatJson` and `parseJson`. */
export const removeTopicRecordShape: Shape<RemoveTopicRecord> = {
  name: "RemoveTopicRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
  ],
};
