// Generated from schemas/metadata/ClientQuotaRecord.json. Do not edit.

/**
 * ClientQuotaRecord (metadata, key 14), versions 0.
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
 * Decodes the body of a ClientQuotaRecord.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after frame version, api key and version.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeClientQuotaRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ClientQuotaRecord {
  return runDecode("ClientQuotaRecord", 0, 0, readClientQuotaRecord, body, version, options);
}

/**
 * Encodes the body of a ClientQuotaRecord into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeClientQuotaRecord(message: ClientQuotaRecordInit, version: number): Bytes {
  return runEncode("ClientQuotaRecord", 0, 0, writeClientQuotaRecord, message, version);
}

/** Both directions of ClientQuotaRecord, for registries. */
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
  write: writeClientQuotaRecord,
};

/** Part of ClientQuotaRecord, versions 0. */
export interface ClientQuotaRecordEntityData {
  /**
   * string, versions 0+.
   *
   * @generated from ClientQuotaRecord.json EntityData.EntityType
   */
  entityType: string;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from ClientQuotaRecord.json EntityData.EntityName
   */
  entityName: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ClientQuotaRecordEntityData; fields with a default may be left out.
 */
export interface ClientQuotaRecordEntityDataInit {
  /** See {@linkcode ClientQuotaRecordEntityData.entityType}. */
  entityType: string;
  /** See {@linkcode ClientQuotaRecordEntityData.entityName}. */
  entityName: string | null;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** ClientQuotaRecord: a record, key 14, versions 0, flexible versions 0+. */
export interface ClientQuotaRecord {
  /**
   * []EntityData, versions 0+.
   *
   * @generated from ClientQuotaRecord.json Entity
   */
  entity: readonly ClientQuotaRecordEntityData[];
  /**
   * string, versions 0+.
   *
   * @generated from ClientQuotaRecord.json Key
   */
  key: string;
  /**
   * float64, versions 0+.
   *
   * @generated from ClientQuotaRecord.json Value
   */
  value: number;
  /**
   * bool, versions 0+.
   *
   * @generated from ClientQuotaRecord.json Remove
   */
  remove: boolean;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for ClientQuotaRecord; fields with a default may be left out. */
export interface ClientQuotaRecordInit {
  /** See {@linkcode ClientQuotaRecord.entity}. */
  entity: readonly ClientQuotaRecordEntityDataInit[];
  /** See {@linkcode ClientQuotaRecord.key}. */
  key: string;
  /** See {@linkcode ClientQuotaRecord.value}. */
  value: number;
  /** See {@linkcode ClientQuotaRecord.remove}. */
  remove: boolean;
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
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
  const atValue = w.reserve(9);
  putFloat64(w, atValue, "value", value);
  putBool(w, atValue + 8, "remove", remove);
  writeUnknownTags(w, unknownTaggedFields);
}

const clientQuotaRecordEntityDataShape: StructShape = {
  fields: [
    { name: "entityType", type: "string", versions: [0, 32767] },
    { name: "entityName", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

/** The shape of ClientQuotaRecord. */
export const clientQuotaRecordShape: Shape = {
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
