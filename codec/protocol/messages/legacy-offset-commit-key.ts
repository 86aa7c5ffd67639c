// Generated from schemas/group/LegacyOffsetCommitKey.json. Do not edit.

/**
 * LegacyOffsetCommitKey (coordinator-key, key 0), versions 0.
 *
 * @module
 */
import {
  type Bytes,
  CLASSIC,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readInt32,
  readString,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  writeInt32,
  type Writer,
  writeString,
} from "../wire/mod.ts";

/**
 * Decodes the body of a LegacyOffsetCommitKey.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the record type, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeLegacyOffsetCommitKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): LegacyOffsetCommitKey {
  return runDecode(
    "LegacyOffsetCommitKey",
    0,
    0,
    readLegacyOffsetCommitKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a LegacyOffsetCommitKey into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeLegacyOffsetCommitKey(
  message: LegacyOffsetCommitKeyInit,
  version: number,
): Bytes {
  return runEncode("LegacyOffsetCommitKey", 0, 0, writeLegacyOffsetCommitKey, message, version);
}

/** Both directions of LegacyOffsetCommitKey, for registries. */
export const LegacyOffsetCommitKeyCodec: MessageCodec<
  LegacyOffsetCommitKey,
  LegacyOffsetCommitKeyInit
> = {
  name: "LegacyOffsetCommitKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 0,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeLegacyOffsetCommitKey,
  encode: encodeLegacyOffsetCommitKey,
  write: writeLegacyOffsetCommitKey,
};

/**
 * LegacyOffsetCommitKey: the key of a coordinator's record, key 0, versions 0, no flexible version.
 */
export interface LegacyOffsetCommitKey {
  /**
   * string, versions 0.
   *
   * @generated from LegacyOffsetCommitKey.json group
   */
  group: string;
  /**
   * string, versions 0.
   *
   * @generated from LegacyOffsetCommitKey.json topic
   */
  topic: string;
  /**
   * int32, versions 0.
   *
   * @generated from LegacyOffsetCommitKey.json partition
   */
  partition: number;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for LegacyOffsetCommitKey; fields with a default may be left out. */
export interface LegacyOffsetCommitKeyInit {
  /** See {@linkcode LegacyOffsetCommitKey.group}. */
  group: string;
  /** See {@linkcode LegacyOffsetCommitKey.topic}. */
  topic: string;
  /** See {@linkcode LegacyOffsetCommitKey.partition}. */
  partition: number;
  /** No version has tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readLegacyOffsetCommitKey(r: Reader): LegacyOffsetCommitKey {
  const m: LegacyOffsetCommitKey = {
    group: readString(r, "group", CLASSIC, decodeCachedText),
    topic: readString(r, "topic", CLASSIC, decodeCachedText),
    partition: readInt32(r, "partition"),
  };
  return m;
}

function writeLegacyOffsetCommitKey(w: Writer, m: LegacyOffsetCommitKeyInit): void {
  const { group, topic, partition, unknownTaggedFields } = m;
  writeString(w, "group", group, CLASSIC);
  writeString(w, "topic", topic, CLASSIC);
  writeInt32(w, "partition", partition);
  requireNoTags(w, unknownTaggedFields);
}

/** The shape of LegacyOffsetCommitKey. */
export const legacyOffsetCommitKeyShape: Shape = {
  name: "LegacyOffsetCommitKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "group", type: "string", versions: [0, 0] },
    { name: "topic", type: "string", versions: [0, 0] },
    { name: "partition", type: "int32", versions: [0, 0] },
  ],
};
