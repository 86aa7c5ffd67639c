// Generated from schemas/clients/AlterClientQuotas{Request,Response}.json. Do not edit.

/**
 * The AlterClientQuotas API (key 49), versions 0-1.
 *
 * Sets or removes quotas for users, client IDs or IP addresses (KIP-546). An admin client sends
 * it to any broker, which forwards it to the active controller, and needs the `ALTER_CONFIGS`
 * permission on the cluster.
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
  putBool,
  putFloat64,
  readBool,
  readCount,
  type Reader,
  readFloat64,
  readInt16,
  readInt32,
  readNullableString,
  readString,
  readTags,
  requireNoTags,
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
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an AlterClientQuotasRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterClientQuotasRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterClientQuotasRequest {
  return runDecode(
    "AlterClientQuotasRequest",
    0,
    1,
    readAlterClientQuotasRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AlterClientQuotasRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterClientQuotasRequest(
  message: AlterClientQuotasRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "AlterClientQuotasRequest",
    0,
    1,
    writeAlterClientQuotasRequest,
    message,
    version,
  );
}

/** The codec of AlterClientQuotasRequest, for registries and tracing. */
export const AlterClientQuotasRequestCodec: MessageCodec<
  AlterClientQuotasRequest,
  AlterClientQuotasRequestInit
> = {
  name: "AlterClientQuotasRequest",
  type: "request",
  module: "clients",
  apiKey: 49,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decode: decodeAlterClientQuotasRequest,
  encode: encodeAlterClientQuotasRequest,
};

/** A struct in AlterClientQuotasRequest, versions 0-1. */
export interface AlterClientQuotasRequestEntityData {
  /**
   * What `entityName` refers to: `user`, `client-id` or `ip`. Combining `ip` with either of the
   * others fails with INVALID_REQUEST (42).
   *
   * Type string, versions 0+.
   *
   * @generated from AlterClientQuotasRequest.json EntityData.EntityType
   */
  entityType: string;
  /**
   * The user name, client ID or IP address, which must not be empty. Null selects the default
   * entity, whose quotas apply where no more specific one is set.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from AlterClientQuotasRequest.json EntityData.EntityName
   */
  entityName: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterClientQuotasRequestEntityData. Omitted fields get their default value.
 */
export interface AlterClientQuotasRequestEntityDataInit {
  /**
   * What `entityName` refers to: `user`, `client-id` or `ip`. Combining `ip` with either of the
   * others fails with INVALID_REQUEST (42).
   *
   * Type string, versions 0+.
   * See {@linkcode AlterClientQuotasRequestEntityData.entityType}.
   */
  entityType: string;
  /**
   * The user name, client ID or IP address, which must not be empty. Null selects the default
   * entity, whose quotas apply where no more specific one is set.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode AlterClientQuotasRequestEntityData.entityName}.
   */
  entityName: string | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterClientQuotasRequest, versions 0-1. */
export interface AlterClientQuotasRequestOpData {
  /**
   * The kind of quota: `producer_byte_rate`, `consumer_byte_rate`, `request_percentage`,
   * `controller_mutation_rate` or, for an IP address, `connection_creation_rate`.
   *
   * Type string, versions 0+.
   *
   * @generated from AlterClientQuotasRequest.json OpData.Key
   */
  key: string;
  /**
   * The new limit for each broker, in bytes, partition mutations or connections per second, or as a
   * percentage of one thread's time. It must be positive, and a whole number for byte and
   * connection rates.
   *
   * Type float64, versions 0+.
   *
   * @generated from AlterClientQuotasRequest.json OpData.Value
   */
  value: number;
  /**
   * Set this to true to delete the quota, so that a less specific one applies if there is any.
   * `value` is then ignored.
   *
   * Type bool, versions 0+.
   *
   * @generated from AlterClientQuotasRequest.json OpData.Remove
   */
  remove: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterClientQuotasRequestOpData. Omitted fields get their default value.
 */
export interface AlterClientQuotasRequestOpDataInit {
  /**
   * The kind of quota: `producer_byte_rate`, `consumer_byte_rate`, `request_percentage`,
   * `controller_mutation_rate` or, for an IP address, `connection_creation_rate`.
   *
   * Type string, versions 0+.
   * See {@linkcode AlterClientQuotasRequestOpData.key}.
   */
  key: string;
  /**
   * The new limit for each broker, in bytes, partition mutations or connections per second, or as a
   * percentage of one thread's time. It must be positive, and a whole number for byte and
   * connection rates.
   *
   * Type float64, versions 0+.
   * See {@linkcode AlterClientQuotasRequestOpData.value}.
   */
  value: number;
  /**
   * Set this to true to delete the quota, so that a less specific one applies if there is any.
   * `value` is then ignored.
   *
   * Type bool, versions 0+.
   * See {@linkcode AlterClientQuotasRequestOpData.remove}. Default: false.
   */
  remove?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterClientQuotasRequest, versions 0-1. */
export interface AlterClientQuotasRequestEntryData {
  /**
   * Whom the quotas apply to: one part for a user, a client ID or an IP address, or two for a user
   * combined with a client ID. It must not be empty.
   *
   * Type []EntityData, versions 0+.
   *
   * @generated from AlterClientQuotasRequest.json EntryData.Entity
   */
  entity: readonly AlterClientQuotasRequestEntityData[];
  /**
   * The changes to this entity's quotas, with at most one for each key. Quotas that are not listed
   * keep their values.
   *
   * Type []OpData, versions 0+.
   *
   * @generated from AlterClientQuotasRequest.json EntryData.Ops
   */
  ops: readonly AlterClientQuotasRequestOpData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterClientQuotasRequestEntryData. Omitted fields get their default value.
 */
export interface AlterClientQuotasRequestEntryDataInit {
  /**
   * Whom the quotas apply to: one part for a user, a client ID or an IP address, or two for a user
   * combined with a client ID. It must not be empty.
   *
   * Type []EntityData, versions 0+.
   * See {@linkcode AlterClientQuotasRequestEntryData.entity}.
   */
  entity: readonly AlterClientQuotasRequestEntityDataInit[];
  /**
   * The changes to this entity's quotas, with at most one for each key. Quotas that are not listed
   * keep their values.
   *
   * Type []OpData, versions 0+.
   * See {@linkcode AlterClientQuotasRequestEntryData.ops}.
   */
  ops: readonly AlterClientQuotasRequestOpDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Sets or removes quotas for users, client IDs or IP addresses (KIP-546). An admin client sends
 * it to any broker, which forwards it to the active controller, and needs the `ALTER_CONFIGS`
 * permission on the cluster.
 *
 * A request with API key 49. Versions: 0-1. Flexible versions: 1+.
 */
export interface AlterClientQuotasRequest {
  /**
   * One entry for each entity to change, which succeeds or fails separately. An entity that is
   * listed twice fails with INVALID_REQUEST (42).
   *
   * Type []EntryData, versions 0+.
   *
   * @generated from AlterClientQuotasRequest.json Entries
   */
  entries: readonly AlterClientQuotasRequestEntryData[];
  /**
   * Set this to true to check the changes and receive any errors without applying them.
   *
   * Type bool, versions 0+.
   *
   * @generated from AlterClientQuotasRequest.json ValidateOnly
   */
  validateOnly: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Sets or removes quotas for users, client IDs or IP addresses (KIP-546). An admin client sends
 * it to any broker, which forwards it to the active controller, and needs the `ALTER_CONFIGS`
 * permission on the cluster.
 *
 * The input for encoding AlterClientQuotasRequest. Omitted fields get their default value.
 */
export interface AlterClientQuotasRequestInit {
  /**
   * One entry for each entity to change, which succeeds or fails separately. An entity that is
   * listed twice fails with INVALID_REQUEST (42).
   *
   * Type []EntryData, versions 0+.
   * See {@linkcode AlterClientQuotasRequest.entries}.
   */
  entries: readonly AlterClientQuotasRequestEntryDataInit[];
  /**
   * Set this to true to check the changes and receive any errors without applying them.
   *
   * Type bool, versions 0+.
   * See {@linkcode AlterClientQuotasRequest.validateOnly}. Default: false.
   */
  validateOnly?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterClientQuotasRequestEntityDataList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterClientQuotasRequestEntityData[] {
  const flexible = version >= 1;
  const list = allocateList<AlterClientQuotasRequestEntityData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterClientQuotasRequestEntityData = {
      entityType: readString(r, "entityType", flexible, decodeCachedText),
      entityName: readNullableString(r, "entityName", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterClientQuotasRequestOpDataList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterClientQuotasRequestOpData[] {
  const flexible = version >= 1;
  const list = allocateList<AlterClientQuotasRequestOpData>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterClientQuotasRequestOpData = {
      key: readString(r, "key", flexible, decodeCachedText),
      value: readFloat64(r, "value"),
      remove: readBool(r, "remove"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterClientQuotasRequestEntryDataList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterClientQuotasRequestEntryData[] {
  const flexible = version >= 1;
  const list = allocateList<AlterClientQuotasRequestEntryData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterClientQuotasRequestEntryData = {
      entity: readAlterClientQuotasRequestEntityDataList(
        r,
        readCount(r, "entity", flexible, version >= 1 ? 3 : 4),
        version,
      ),
      ops: readAlterClientQuotasRequestOpDataList(r, readCount(r, "ops", flexible, 11), version),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterClientQuotasRequest(r: Reader, version: number): AlterClientQuotasRequest {
  const flexible = version >= 1;
  const m: AlterClientQuotasRequest = {
    entries: readAlterClientQuotasRequestEntryDataList(
      r,
      readCount(r, "entries", flexible, version >= 1 ? 3 : 8),
      version,
    ),
    validateOnly: readBool(r, "validateOnly"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeAlterClientQuotasRequestEntityDataList(
  w: Writer,
  list: readonly AlterClientQuotasRequestEntityDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { entityType, entityName, unknownTaggedFields } = m;
    writeString(w, "entityType", entityType, flexible);
    writeNullableString(w, "entityName", entityName, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterClientQuotasRequestOpDataList(
  w: Writer,
  list: readonly AlterClientQuotasRequestOpDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { key: key_, value, remove = false, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Remove !== undefined) checkSpelling(w, m, "remove");
    writeString(w, "key", key_, flexible);
    let p = w.reserve(9);
    p = putFloat64(w, p, "value", value);
    putBool(w, p, "remove", remove);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterClientQuotasRequestEntryDataList(
  w: Writer,
  list: readonly AlterClientQuotasRequestEntryDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { entity, ops, unknownTaggedFields } = m;
    writeAlterClientQuotasRequestEntityDataList(
      w,
      entity,
      writeCount(w, "entity", entity, flexible),
      version,
    );
    writeAlterClientQuotasRequestOpDataList(w, ops, writeCount(w, "ops", ops, flexible), version);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterClientQuotasRequest(
  w: Writer,
  m: AlterClientQuotasRequestInit,
  version: number,
): void {
  const flexible = version >= 1;
  const { entries, validateOnly = false, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ValidateOnly !== undefined || raw.validate_only !== undefined) {
    checkSpelling(w, m, "validateOnly");
  }
  writeAlterClientQuotasRequestEntryDataList(
    w,
    entries,
    writeCount(w, "entries", entries, flexible),
    version,
  );
  writeBool(w, "validateOnly", validateOnly);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an AlterClientQuotasResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterClientQuotasResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterClientQuotasResponse {
  return runDecode(
    "AlterClientQuotasResponse",
    0,
    1,
    readAlterClientQuotasResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AlterClientQuotasResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterClientQuotasResponse(
  message: AlterClientQuotasResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "AlterClientQuotasResponse",
    0,
    1,
    writeAlterClientQuotasResponse,
    message,
    version,
  );
}

/** The codec of AlterClientQuotasResponse, for registries and tracing. */
export const AlterClientQuotasResponseCodec: MessageCodec<
  AlterClientQuotasResponse,
  AlterClientQuotasResponseInit
> = {
  name: "AlterClientQuotasResponse",
  type: "response",
  module: "clients",
  apiKey: 49,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decode: decodeAlterClientQuotasResponse,
  encode: encodeAlterClientQuotasResponse,
};

/** A struct in AlterClientQuotasResponse, versions 0-1. */
export interface AlterClientQuotasResponseEntityData {
  /**
   * What `entityName` refers to, as in the request: `user`, `client-id` or `ip`.
   *
   * Type string, versions 0+.
   *
   * @generated from AlterClientQuotasResponse.json EntityData.EntityType
   */
  entityType: string;
  /**
   * The user name, client ID or IP address from the request, or null for the default entity.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from AlterClientQuotasResponse.json EntityData.EntityName
   */
  entityName: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterClientQuotasResponseEntityData. Omitted fields get their default value.
 */
export interface AlterClientQuotasResponseEntityDataInit {
  /**
   * What `entityName` refers to, as in the request: `user`, `client-id` or `ip`.
   *
   * Type string, versions 0+.
   * See {@linkcode AlterClientQuotasResponseEntityData.entityType}.
   */
  entityType: string;
  /**
   * The user name, client ID or IP address from the request, or null for the default entity.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode AlterClientQuotasResponseEntityData.entityName}.
   */
  entityName: string | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterClientQuotasResponse, versions 0-1. */
export interface AlterClientQuotasResponseEntryData {
  /**
   * 0 if the changes were accepted. Errors include CLUSTER_AUTHORIZATION_FAILED (31), and
   * INVALID_REQUEST (42) for an invalid entity, key or value.
   *
   * Type int16, versions 0+.
   *
   * @generated from AlterClientQuotasResponse.json EntryData.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from AlterClientQuotasResponse.json EntryData.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The entity from the request that this result is for. Its parts can be in a different order.
   *
   * Type []EntityData, versions 0+.
   *
   * @generated from AlterClientQuotasResponse.json EntryData.Entity
   */
  entity: readonly AlterClientQuotasResponseEntityData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterClientQuotasResponseEntryData. Omitted fields get their default value.
 */
export interface AlterClientQuotasResponseEntryDataInit {
  /**
   * 0 if the changes were accepted. Errors include CLUSTER_AUTHORIZATION_FAILED (31), and
   * INVALID_REQUEST (42) for an invalid entity, key or value.
   *
   * Type int16, versions 0+.
   * See {@linkcode AlterClientQuotasResponseEntryData.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode AlterClientQuotasResponseEntryData.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The entity from the request that this result is for. Its parts can be in a different order.
   *
   * Type []EntityData, versions 0+.
   * See {@linkcode AlterClientQuotasResponseEntryData.entity}.
   */
  entity: readonly AlterClientQuotasResponseEntityDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns whether the quotas of each entity were changed. Brokers apply them asynchronously.
 * After INVALID_REQUEST (42), correct the entity, key or value instead of retrying.
 *
 * A response with API key 49. Versions: 0-1. Flexible versions: 1+.
 */
export interface AlterClientQuotasResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterClientQuotasResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One result for each distinct entity in the request, in no particular order. Match them by
   * `entity`.
   *
   * Type []EntryData, versions 0+.
   *
   * @generated from AlterClientQuotasResponse.json Entries
   */
  entries: readonly AlterClientQuotasResponseEntryData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns whether the quotas of each entity were changed. Brokers apply them asynchronously.
 * After INVALID_REQUEST (42), correct the entity, key or value instead of retrying.
 *
 * The input for encoding AlterClientQuotasResponse. Omitted fields get their default value.
 */
export interface AlterClientQuotasResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterClientQuotasResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One result for each distinct entity in the request, in no particular order. Match them by
   * `entity`.
   *
   * Type []EntryData, versions 0+.
   * See {@linkcode AlterClientQuotasResponse.entries}.
   */
  entries: readonly AlterClientQuotasResponseEntryDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterClientQuotasResponseEntityDataList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterClientQuotasResponseEntityData[] {
  const flexible = version >= 1;
  const list = allocateList<AlterClientQuotasResponseEntityData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterClientQuotasResponseEntityData = {
      entityType: readString(r, "entityType", flexible, decodeCachedText),
      entityName: readNullableString(r, "entityName", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterClientQuotasResponseEntryDataList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterClientQuotasResponseEntryData[] {
  const flexible = version >= 1;
  const list = allocateList<AlterClientQuotasResponseEntryData>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterClientQuotasResponseEntryData = {
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", flexible),
      entity: readAlterClientQuotasResponseEntityDataList(
        r,
        readCount(r, "entity", flexible, version >= 1 ? 3 : 4),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterClientQuotasResponse(r: Reader, version: number): AlterClientQuotasResponse {
  const flexible = version >= 1;
  const m: AlterClientQuotasResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    entries: readAlterClientQuotasResponseEntryDataList(
      r,
      readCount(r, "entries", flexible, version >= 1 ? 5 : 8),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeAlterClientQuotasResponseEntityDataList(
  w: Writer,
  list: readonly AlterClientQuotasResponseEntityDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { entityType, entityName, unknownTaggedFields } = m;
    writeString(w, "entityType", entityType, flexible);
    writeNullableString(w, "entityName", entityName, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterClientQuotasResponseEntryDataList(
  w: Writer,
  list: readonly AlterClientQuotasResponseEntryDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { errorCode = 0, errorMessage = "", entity, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, flexible);
    writeAlterClientQuotasResponseEntityDataList(
      w,
      entity,
      writeCount(w, "entity", entity, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterClientQuotasResponse(
  w: Writer,
  m: AlterClientQuotasResponseInit,
  version: number,
): void {
  const flexible = version >= 1;
  const { throttleTimeMs = 0, entries, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeAlterClientQuotasResponseEntryDataList(
    w,
    entries,
    writeCount(w, "entries", entries, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The AlterClientQuotas API for clients: encodes requests and decodes responses.
 *
 * Sets or removes quotas for users, client IDs or IP addresses (KIP-546). An admin client sends
 * it to any broker, which forwards it to the active controller, and needs the `ALTER_CONFIGS`
 * permission on the cluster.
 *
 * Returns whether the quotas of each entity were changed. Brokers apply them asynchronously.
 * After INVALID_REQUEST (42), correct the entity, key or value instead of retrying.
 *
 * See {@linkcode AlterClientQuotasRequest} and {@linkcode AlterClientQuotasResponse} for the fields.
 */
export const AlterClientQuotas: Api<AlterClientQuotasRequestInit, AlterClientQuotasResponse> = {
  name: "AlterClientQuotas",
  key: 49,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  throttlesFrom: 0,
  requestFields: {
    entries: [{
      entity: [{
        entityType: true,
        entityName: true,
      }],
      ops: [{
        key: true,
        value: true,
        remove: true,
      }],
    }],
    validateOnly: true,
  },
  encodeRequest: encodeAlterClientQuotasRequest,
  decodeResponse: decodeAlterClientQuotasResponse,
  requestWriter: [encodeAlterClientQuotasRequest, 0, 1, writeAlterClientQuotasRequest],
  responseReader: [decodeAlterClientQuotasResponse, 0, 1, readAlterClientQuotasResponse],
};

/** The AlterClientQuotas API for servers: decodes requests and encodes responses. */
export const AlterClientQuotasServer: ServerApi<
  AlterClientQuotasRequest,
  AlterClientQuotasResponseInit
> = {
  name: "AlterClientQuotas",
  key: 49,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decodeRequest: decodeAlterClientQuotasRequest,
  encodeResponse: encodeAlterClientQuotasResponse,
  responseWriter: [encodeAlterClientQuotasResponse, 0, 1, writeAlterClientQuotasResponse],
  requestReader: [decodeAlterClientQuotasRequest, 0, 1, readAlterClientQuotasRequest],
};

const alterClientQuotasRequestEntityDataShape: StructShape = {
  fields: [
    { name: "entityType", type: "string", versions: [0, 32767], required: true },
    {
      name: "entityName",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      required: true,
    },
  ],
};

const alterClientQuotasRequestOpDataShape: StructShape = {
  fields: [
    { name: "key", type: "string", versions: [0, 32767], required: true },
    { name: "value", type: "float64", versions: [0, 32767], required: true },
    { name: "remove", type: "bool", versions: [0, 32767] },
  ],
};

const alterClientQuotasRequestEntryDataShape: StructShape = {
  fields: [
    {
      name: "entity",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterClientQuotasRequestEntityDataShape,
      required: true,
    },
    {
      name: "ops",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterClientQuotasRequestOpDataShape,
      required: true,
    },
  ],
};

/** Describes AlterClientQuotasRequest for `formatJson` and `parseJson`. */
export const alterClientQuotasRequestShape: Shape<AlterClientQuotasRequest> = {
  name: "AlterClientQuotasRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "entries",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterClientQuotasRequestEntryDataShape,
      required: true,
    },
    { name: "validateOnly", type: "bool", versions: [0, 32767] },
  ],
};

const alterClientQuotasResponseEntityDataShape: StructShape = {
  fields: [
    { name: "entityType", type: "string", versions: [0, 32767] },
    { name: "entityName", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

const alterClientQuotasResponseEntryDataShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    {
      name: "entity",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterClientQuotasResponseEntityDataShape,
    },
  ],
};

/** Describes AlterClientQuotasResponse for `formatJson` and `parseJson`. */
export const alterClientQuotasResponseShape: Shape<AlterClientQuotasResponse> = {
  name: "AlterClientQuotasResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "entries",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterClientQuotasResponseEntryDataShape,
    },
  ],
};
