// Generated from schemas/group/ShareGroupMemberMetadataValue.json. Do not edit.

/**
 * The ShareGroupMemberMetadataValue message, versions 0.
 *
 * The subscription and client details of one member of a share group (KIP-932). The group
 * coordinator writes it to `__consumer_offsets` when the member joins or changes them. A
 * tombstone means that the member left or its session expired.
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
  readCount,
  type Reader,
  readList,
  readNullableString,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeCount,
  writeList,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ShareGroupMemberMetadataValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupMemberMetadataValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupMemberMetadataValue {
  return runDecode(
    "ShareGroupMemberMetadataValue",
    0,
    0,
    readShareGroupMemberMetadataValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupMemberMetadataValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupMemberMetadataValue(
  message: ShareGroupMemberMetadataValueInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupMemberMetadataValue",
    0,
    0,
    writeShareGroupMemberMetadataValue,
    message,
    version,
  );
}

/** The codec of ShareGroupMemberMetadataValue, for registries and tracing. */
export const ShareGroupMemberMetadataValueCodec: MessageCodec<
  ShareGroupMemberMetadataValue,
  ShareGroupMemberMetadataValueInit
> = {
  name: "ShareGroupMemberMetadataValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 10,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeShareGroupMemberMetadataValue,
  encode: encodeShareGroupMemberMetadataValue,
};

/**
 * The subscription and client details of one member of a share group (KIP-932). The group
 * coordinator writes it to `__consumer_offsets` when the member joins or changes them. A
 * tombstone means that the member left or its session expired.
 *
 * The value of a coordinator record of type 10. Versions: 0. Flexible versions: 0+.
 */
export interface ShareGroupMemberMetadataValue {
  /**
   * The share consumer's `client.rack` config, or null if it is not set.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ShareGroupMemberMetadataValue.json RackId
   */
  rackId: string | null;
  /**
   * The `client.id` from the header of the member's request. It is reported when the group is
   * described, and need not be unique.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareGroupMemberMetadataValue.json ClientId
   */
  clientId: string;
  /**
   * The IP address from which the member connected, in Java's format, such as `/10.0.0.7`.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareGroupMemberMetadataValue.json ClientHost
   */
  clientHost: string;
  /**
   * The topics that the member subscribes to, sorted. They need not exist. Share groups do not
   * support patterns.
   *
   * Type []string, versions 0+.
   *
   * @generated from ShareGroupMemberMetadataValue.json SubscribedTopicNames
   */
  subscribedTopicNames: readonly string[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The subscription and client details of one member of a share group (KIP-932). The group
 * coordinator writes it to `__consumer_offsets` when the member joins or changes them. A
 * tombstone means that the member left or its session expired.
 *
 * The input for encoding ShareGroupMemberMetadataValue. Omitted fields get their default value.
 */
export interface ShareGroupMemberMetadataValueInit {
  /**
   * The share consumer's `client.rack` config, or null if it is not set.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode ShareGroupMemberMetadataValue.rackId}.
   */
  rackId: string | null;
  /**
   * The `client.id` from the header of the member's request. It is reported when the group is
   * described, and need not be unique.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareGroupMemberMetadataValue.clientId}.
   */
  clientId: string;
  /**
   * The IP address from which the member connected, in Java's format, such as `/10.0.0.7`.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareGroupMemberMetadataValue.clientHost}.
   */
  clientHost: string;
  /**
   * The topics that the member subscribes to, sorted. They need not exist. Share groups do not
   * support patterns.
   *
   * Type []string, versions 0+.
   * See {@linkcode ShareGroupMemberMetadataValue.subscribedTopicNames}.
   */
  subscribedTopicNames: readonly string[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareGroupMemberMetadataValue(r: Reader): ShareGroupMemberMetadataValue {
  const m: ShareGroupMemberMetadataValue = {
    rackId: readNullableString(r, "rackId", COMPACT, decodeCachedText),
    clientId: readString(r, "clientId", COMPACT),
    clientHost: readString(r, "clientHost", COMPACT, decodeCachedText),
    subscribedTopicNames: readList(
      r,
      readCount(r, "subscribedTopicNames", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
  };
  readTags(r, m);
  return m;
}

function writeShareGroupMemberMetadataValue(w: Writer, m: ShareGroupMemberMetadataValueInit): void {
  const { rackId, clientId, clientHost, subscribedTopicNames, unknownTaggedFields } = m;
  writeNullableString(w, "rackId", rackId, COMPACT);
  writeString(w, "clientId", clientId, COMPACT);
  writeString(w, "clientHost", clientHost, COMPACT);
  writeList(
    w,
    subscribedTopicNames,
    writeCount(w, "subscribedTopicNames", subscribedTopicNames, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes ShareGroupMemberMetadataValue for `formatJson` and `parseJson`. */
export const shareGroupMemberMetadataValueShape: Shape<ShareGroupMemberMetadataValue> = {
  name: "ShareGroupMemberMetadataValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "rackId", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "clientId", type: "string", versions: [0, 32767] },
    { name: "clientHost", type: "string", versions: [0, 32767] },
    { name: "subscribedTopicNames", type: "string", array: true, versions: [0, 32767] },
  ],
};
