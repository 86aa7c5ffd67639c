// Generated from schemas/metadata/TopicRecord.json. Do not edit.

/**
 * The TopicRecord message, versions 0.
 *
 * A record in the KRaft metadata log that creates a topic by linking its name to a new ID
 * (KIP-631). The active controller writes it for CreateTopics, together with the topic's
 * ConfigRecords and a PartitionRecord for each partition.
 *
 * @module
 */
import {
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readString,
  readTags,
  readUuid,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a TopicRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeTopicRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): TopicRecord {
  return runDecode("TopicRecord", 0, 0, readTopicRecord, body, version, options);
}

/**
 * Encodes a TopicRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeTopicRecord(message: TopicRecordInit, version: number): Bytes {
  return runEncode("TopicRecord", 0, 0, writeTopicRecord, message, version);
}

/** The codec of TopicRecord, for registries and tracing. */
export const TopicRecordCodec: MessageCodec<TopicRecord, TopicRecordInit> = {
  name: "TopicRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 2,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeTopicRecord,
  encode: encodeTopicRecord,
};

/**
 * A record in the KRaft metadata log that creates a topic by linking its name to a new ID
 * (KIP-631). The active controller writes it for CreateTopics, together with the topic's
 * ConfigRecords and a PartitionRecord for each partition.
 *
 * A metadata record of type 2. Versions: 0. Flexible versions: 0+.
 */
export interface TopicRecord {
  /**
   * The topic's name, which is unique among existing topics and cannot change. Partition records
   * refer to the topic by `topicId` instead.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from TopicRecord.json Name
   */
  name: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from TopicRecord.json TopicId
   */
  topicId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that creates a topic by linking its name to a new ID
 * (KIP-631). The active controller writes it for CreateTopics, together with the topic's
 * ConfigRecords and a PartitionRecord for each partition.
 *
 * The input for encoding TopicRecord. Omitted fields get their default value.
 */
export interface TopicRecordInit {
  /**
   * The topic's name, which is unique among existing topics and cannot change. Partition records
   * refer to the topic by `topicId` instead.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode TopicRecord.name}.
   */
  name: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode TopicRecord.topicId}.
   */
  topicId: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readTopicRecord(r: Reader): TopicRecord {
  const m: TopicRecord = {
    name: readString(r, "name", COMPACT, decodeCachedText),
    topicId: readUuid(r, "topicId"),
  };
  readTags(r, m);
  return m;
}

function writeTopicRecord(w: Writer, m: TopicRecordInit): void {
  const { name, topicId, unknownTaggedFields } = m;
  writeString(w, "name", name, COMPACT);
  writeUuid(w, "topicId", topicId);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes TopicRecord for `formatJson` and `parseJson`. */
export const topicRecordShape: Shape<TopicRecord> = {
  name: "TopicRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "topicId", type: "uuid", versions: [0, 32767] },
  ],
};
