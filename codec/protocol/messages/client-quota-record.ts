// Generated from schemas/metadata/ClientQuotaRecord.json. Do not edit.

/**
 * The ClientQuotaRecord message, versions 0.
 *
 * A record in the KRaft metadata log that sets or removes one quota of one entity. The active
 * controller writes it for AlterClientQuotas, and each node enforces the quota separately.
 *
 * @module
 */
import {
  allocateList,
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putBool,
  putFloat64,
  readBool,
  readCount,
  type Reader,
  readFloat64,
  readNullableString,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ClientQuotaRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeClientQuotaRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ClientQuotaRecord {
  return runDecode("ClientQuotaRecord", 0, 0, readClientQuotaRecord, body, version, options);
}

/**
 * Encodes a ClientQuotaRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeClientQuotaRecord(message: ClientQuotaRecordInit, version: number): Bytes {
  return runEncode("ClientQuotaRecord", 0, 0, writeClientQuotaRecord, message, version);
}

/** The codec of ClientQuotaRecord, for registries and tracing. */
export const ClientQuotaRecordCodec: MessageCodec<ClientQuotaRecord, ClientQuotaRecordInit> = {
  name: "ClientQuotaRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 14,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeClientQuotaRecord,
  encode: encodeClientQuotaRecord,
};

/** A struct in ClientQuotaRecord, versions 0. */
export interface ClientQuotaRecordEntityData {
  /**
   * What `entityName` identifies: `user`, `client-id` or `ip`.
   *
   * Type string, versions 0+.
   *
   * @generated from ClientQuotaRecord.json EntityData.EntityType
   */
  entityType: string;
  /**
   * The user name, client ID or IP address, or null for the default that applies to entities of
   * this type without their own quota.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ClientQuotaRecord.json EntityData.EntityName
   */
  entityName: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ClientQuotaRecordEntityData. Omitted fields get their default value.
 */
export interface ClientQuotaRecordEntityDataInit {
  /**
   * What `entityName` identifies: `user`, `client-id` or `ip`.
   *
   * Type string, versions 0+.
   * See {@linkcode ClientQuotaRecordEntityData.entityType}.
   */
  entityType: string;
  /**
   * The user name, client ID or IP address, or null for the default that applies to entities of
   * this type without their own quota.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode ClientQuotaRecordEntityData.entityName}.
   */
  entityName: string | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A record in the KRaft metadata log that sets or removes one quota of one entity. The active
 * controller writes it for AlterClientQuotas, and each node enforces the quota separately.
 *
 * A metadata record of type 14. Versions: 0. Flexible versions: 0+.
 */
export interface ClientQuotaRecord {
  /**
   * Whom the quota applies to: one entry for a user, a client ID or an IP address, or two for a
   * combination of user and client ID.
   *
   * Type []EntityData, versions 0+.
   *
   * @generated from ClientQuotaRecord.json Entity
   */
  entity: readonly ClientQuotaRecordEntityData[];
  /**
   * Which quota changes: `producer_byte_rate`, `consumer_byte_rate`, `request_percentage`,
   * `controller_mutation_rate` or, for an IP address, `connection_creation_rate`.
   *
   * Type string, versions 0+.
   *
   * @generated from ClientQuotaRecord.json Key
   */
  key: string;
  /**
   * The limit on each broker, in the unit of `key`, such as bytes per second or percent of one
   * thread's time. It is ignored if `remove` is true.
   *
   * Type float64, versions 0+.
   *
   * @generated from ClientQuotaRecord.json Value
   */
  value: number;
  /**
   * True deletes the quota, so that a less specific one or none applies. False sets it to `value`.
   *
   * Type bool, versions 0+.
   *
   * @generated from ClientQuotaRecord.json Remove
   */
  remove: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that sets or removes one quota of one entity. The active
 * controller writes it for AlterClientQuotas, and each node enforces the quota separately.
 *
 * The input for encoding ClientQuotaRecord. Omitted fields get their default value.
 */
export interface ClientQuotaRecordInit {
  /**
   * Whom the quota applies to: one entry for a user, a client ID or an IP address, or two for a
   * combination of user and client ID.
   *
   * Type []EntityData, versions 0+.
   * See {@linkcode ClientQuotaRecord.entity}.
   */
  entity: readonly ClientQuotaRecordEntityDataInit[];
  /**
   * Which quota changes: `producer_byte_rate`, `consumer_byte_rate`, `request_percentage`,
   * `controller_mutation_rate` or, for an IP address, `connection_creation_rate`.
   *
   * Type string, versions 0+.
   * See {@linkcode ClientQuotaRecord.key}.
   */
  key: string;
  /**
   * The limit on each broker, in the unit of `key`, such as bytes per second or percent of one
   * thread's time. It is ignored if `remove` is true.
   *
   * Type float64, versions 0+.
   * See {@linkcode ClientQuotaRecord.value}.
   */
  value: number;
  /**
   * True deletes the quota, so that a less specific one or none applies. False sets it to `value`.
   *
   * Type bool, versions 0+.
   * See {@linkcode ClientQuotaRecord.remove}.
   */
  remove: boolean;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readClientQuotaRecordEntityDataList(
  r: Reader,
  n: number,
): readonly ClientQuotaRecordEntityData[] {
  const list = allocateList<ClientQuotaRecordEntityData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ClientQuotaRecordEntityData = {
      entityType: readString(r, "entityType", COMPACT, decodeCachedText),
      entityName: readNullableString(r, "entityName", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readClientQuotaRecord(r: Reader): ClientQuotaRecord {
  const m: ClientQuotaRecord = {
    entity: readClientQuotaRecordEntityDataList(r, readCount(r, "entity", COMPACT, 3)),
    key: readString(r, "key", COMPACT, decodeCachedText),
    value: readFloat64(r, "value"),
    remove: readBool(r, "remove"),
  };
  readTags(r, m);
  return m;
}

function writeClientQuotaRecordEntityDataList(
  w: Writer,
  list: readonly ClientQuotaRecordEntityDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { entityType, entityName, unknownTaggedFields } = m;
    writeString(w, "entityType", entityType, COMPACT);
    writeNullableString(w, "entityName", entityName, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeClientQuotaRecord(w: Writer, m: ClientQuotaRecordInit): void {
  const { entity, key: key_, value, remove, unknownTaggedFields } = m;
  writeClientQuotaRecordEntityDataList(w, entity, writeCount(w, "entity", entity, COMPACT));
  writeString(w, "key", key_, COMPACT);
  let p = w.reserve(9);
  p = putFloat64(w, p, "value", value);
  putBool(w, p, "remove", remove);
  writeUnknownTags(w, unknownTaggedFields);
}

const clientQuotaRecordEntityDataShape: StructShape = {
  fields: [
    { name: "entityType", type: "string", versions: [0, 32767] },
    { name: "entityName", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

/** Describes ClientQuotaRecord for `formatJson` and `parseJson`. */
export const clientQuotaRecordShape: Shape<ClientQuotaRecord> = {
  name: "ClientQuotaRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "entity",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: clientQuotaRecordEntityDataShape,
    },
    { name: "key", type: "string", versions: [0, 32767] },
    { name: "value", type: "float64", versions: [0, 32767] },
    { name: "remove", type: "bool", versions: [0, 32767] },
  ],
};
