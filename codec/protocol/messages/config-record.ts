// Generated from schemas/metadata/ConfigRecord.json. Do not edit.

/**
 * The ConfigRecord message, versions 0.
 *
 * A record in the KRaft metadata log that sets or deletes one dynamic config of one resource. The
 * active controller writes it for AlterConfigs and IncrementalAlterConfigs, and for the configs
 * of a new topic.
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
  readInt8,
  readNullableString,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeInt8,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ConfigRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConfigRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConfigRecord {
  return runDecode("ConfigRecord", 0, 0, readConfigRecord, body, version, options);
}

/**
 * Encodes a ConfigRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConfigRecord(message: ConfigRecordInit, version: number): Bytes {
  return runEncode("ConfigRecord", 0, 0, writeConfigRecord, message, version);
}

/** The codec of ConfigRecord, for registries and tracing. */
export const ConfigRecordCodec: MessageCodec<ConfigRecord, ConfigRecordInit> = {
  name: "ConfigRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 4,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeConfigRecord,
  encode: encodeConfigRecord,
};

/**
 * A record in the KRaft metadata log that sets or deletes one dynamic config of one resource. The
 * active controller writes it for AlterConfigs and IncrementalAlterConfigs, and for the configs
 * of a new topic.
 *
 * A metadata record of type 4. Versions: 0. Flexible versions: 0+.
 */
export interface ConfigRecord {
  /**
   * A `ConfigResourceType`: TOPIC (2), BROKER (4), CLIENT_METRICS (16) or GROUP (32). Logger levels
   * are not stored in the log.
   *
   * Type int8, versions 0+.
   *
   * @generated from ConfigRecord.json ResourceType
   */
  resourceType: number;
  /**
   * The topic name, the node ID in decimal, the name of the metrics subscription, or the group ID.
   * For a broker, an empty name sets the default for the whole cluster.
   *
   * Type string, versions 0+.
   *
   * @generated from ConfigRecord.json ResourceName
   */
  resourceName: string;
  /**
   * The key of the config, such as `retention.ms`. A later record for the same resource and key
   * replaces this one.
   *
   * Type string, versions 0+.
   *
   * @generated from ConfigRecord.json Name
   */
  name: string;
  /**
   * The whole new value as text, or null to delete the override so that the default applies.
   * Sensitive values are not encrypted.
   *
   * Type string, versions 0+, nullable in 0+, secret.
   *
   * @generated from ConfigRecord.json Value
   */
  value: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that sets or deletes one dynamic config of one resource. The
 * active controller writes it for AlterConfigs and IncrementalAlterConfigs, and for the configs
 * of a new topic.
 *
 * The input for encoding ConfigRecord. Omitted fields get their default value.
 */
export interface ConfigRecordInit {
  /**
   * A `ConfigResourceType`: TOPIC (2), BROKER (4), CLIENT_METRICS (16) or GROUP (32). Logger levels
   * are not stored in the log.
   *
   * Type int8, versions 0+.
   * See {@linkcode ConfigRecord.resourceType}.
   */
  resourceType: number;
  /**
   * The topic name, the node ID in decimal, the name of the metrics subscription, or the group ID.
   * For a broker, an empty name sets the default for the whole cluster.
   *
   * Type string, versions 0+.
   * See {@linkcode ConfigRecord.resourceName}.
   */
  resourceName: string;
  /**
   * The key of the config, such as `retention.ms`. A later record for the same resource and key
   * replaces this one.
   *
   * Type string, versions 0+.
   * See {@linkcode ConfigRecord.name}.
   */
  name: string;
  /**
   * The whole new value as text, or null to delete the override so that the default applies.
   * Sensitive values are not encrypted.
   *
   * Type string, versions 0+, nullable in 0+, secret.
   * See {@linkcode ConfigRecord.value}.
   */
  value: string | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readConfigRecord(r: Reader): ConfigRecord {
  const m: ConfigRecord = {
    resourceType: readInt8(r, "resourceType"),
    resourceName: readString(r, "resourceName", COMPACT, decodeCachedText),
    name: readString(r, "name", COMPACT, decodeCachedText),
    value: readNullableString(r, "value", COMPACT),
  };
  readTags(r, m);
  return m;
}

function writeConfigRecord(w: Writer, m: ConfigRecordInit): void {
  const { resourceType, resourceName, name, value, unknownTaggedFields } = m;
  writeInt8(w, "resourceType", resourceType);
  writeString(w, "resourceName", resourceName, COMPACT);
  writeString(w, "name", name, COMPACT);
  writeNullableString(w, "value", value, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes ConfigRecord for `formatJson` and `parseJson`. */
export const configRecordShape: Shape<ConfigRecord> = {
  name: "ConfigRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "resourceType", type: "int8", versions: [0, 32767] },
    { name: "resourceName", type: "string", versions: [0, 32767] },
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "value", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};
