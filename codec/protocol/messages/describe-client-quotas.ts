// Generated from schemas/clients/DescribeClientQuotas{Request,Response}.json. Do not edit.

/**
 * The DescribeClientQuotas API (key 48), versions 0-1.
 *
 * Lists the quotas that are configured for users, client IDs or IP addresses (KIP-546). An admin
 * client sends it to any broker, and needs the `DESCRIBE_CONFIGS` permission on the cluster. It
 * reports what is stored, and does not resolve which quota applies to a particular client.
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
  EMPTY,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  readBool,
  readCount,
  type Reader,
  readFloat64,
  readInt16,
  readInt32,
  readInt8,
  readNullableCount,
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
  writeFloat64,
  writeInt8,
  writeNullableCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a DescribeClientQuotasRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeClientQuotasRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeClientQuotasRequest {
  return runDecode(
    "DescribeClientQuotasRequest",
    0,
    1,
    readDescribeClientQuotasRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeClientQuotasRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeClientQuotasRequest(
  message: DescribeClientQuotasRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeClientQuotasRequest",
    0,
    1,
    writeDescribeClientQuotasRequest,
    message,
    version,
  );
}

/** The codec of DescribeClientQuotasRequest, for registries and tracing. */
export const DescribeClientQuotasRequestCodec: MessageCodec<
  DescribeClientQuotasRequest,
  DescribeClientQuotasRequestInit
> = {
  name: "DescribeClientQuotasRequest",
  type: "request",
  module: "clients",
  apiKey: 48,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decode: decodeDescribeClientQuotasRequest,
  encode: encodeDescribeClientQuotasRequest,
};

/** A struct in DescribeClientQuotasRequest, versions 0-1. */
export interface DescribeClientQuotasRequestComponentData {
  /**
   * The part of the entity to test: `user`, `client-id` or `ip`. Combining `ip` with either of the
   * others fails with INVALID_REQUEST (42).
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeClientQuotasRequest.json ComponentData.EntityType
   */
  entityType: string;
  /**
   * Which names of this type match: 0 for exactly the name in `match`, 1 for only the default
   * entity, or 2 for any name, including the default.
   *
   * Type int8, versions 0+.
   *
   * @generated from DescribeClientQuotasRequest.json ComponentData.MatchType
   */
  matchType: number;
  /**
   * The user name, client ID or IP address to look for if `matchType` is 0. It must be null for the
   * other match types.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DescribeClientQuotasRequest.json ComponentData.Match
   */
  match: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeClientQuotasRequestComponentData. Omitted fields get their default value.
 */
export interface DescribeClientQuotasRequestComponentDataInit {
  /**
   * The part of the entity to test: `user`, `client-id` or `ip`. Combining `ip` with either of the
   * others fails with INVALID_REQUEST (42).
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeClientQuotasRequestComponentData.entityType}.
   */
  entityType: string;
  /**
   * Which names of this type match: 0 for exactly the name in `match`, 1 for only the default
   * entity, or 2 for any name, including the default.
   *
   * Type int8, versions 0+.
   * See {@linkcode DescribeClientQuotasRequestComponentData.matchType}.
   */
  matchType: number;
  /**
   * The user name, client ID or IP address to look for if `matchType` is 0. It must be null for the
   * other match types.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DescribeClientQuotasRequestComponentData.match}. Default: null.
   */
  match?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Lists the quotas that are configured for users, client IDs or IP addresses (KIP-546). An admin
 * client sends it to any broker, and needs the `DESCRIBE_CONFIGS` permission on the cluster. It
 * reports what is stored, and does not resolve which quota applies to a particular client.
 *
 * A request with API key 48. Versions: 0-1. Flexible versions: 1+.
 */
export interface DescribeClientQuotasRequest {
  /**
   * The conditions that an entity must all meet, with at most one for each entity type. An empty
   * list matches all entities unless `strict` is true.
   *
   * Type []ComponentData, versions 0+.
   *
   * @generated from DescribeClientQuotasRequest.json Components
   */
  components: readonly DescribeClientQuotasRequestComponentData[];
  /**
   * Set this to true to match only entities that have no parts besides those in `components`. If it
   * is false, a filter on a user also matches that user combined with any client ID.
   *
   * Type bool, versions 0+.
   *
   * @generated from DescribeClientQuotasRequest.json Strict
   */
  strict: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Lists the quotas that are configured for users, client IDs or IP addresses (KIP-546). An admin
 * client sends it to any broker, and needs the `DESCRIBE_CONFIGS` permission on the cluster. It
 * reports what is stored, and does not resolve which quota applies to a particular client.
 *
 * The input for encoding DescribeClientQuotasRequest. Omitted fields get their default value.
 */
export interface DescribeClientQuotasRequestInit {
  /**
   * The conditions that an entity must all meet, with at most one for each entity type. An empty
   * list matches all entities unless `strict` is true.
   *
   * Type []ComponentData, versions 0+.
   * See {@linkcode DescribeClientQuotasRequest.components}. Default: empty.
   */
  components?: readonly DescribeClientQuotasRequestComponentDataInit[] | undefined;
  /**
   * Set this to true to match only entities that have no parts besides those in `components`. If it
   * is false, a filter on a user also matches that user combined with any client ID.
   *
   * Type bool, versions 0+.
   * See {@linkcode DescribeClientQuotasRequest.strict}. Default: false.
   */
  strict?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeClientQuotasRequestComponentDataList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeClientQuotasRequestComponentData[] {
  const flexible = version >= 1;
  const list = allocateList<DescribeClientQuotasRequestComponentData>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeClientQuotasRequestComponentData = {
      entityType: readString(r, "entityType", flexible, decodeCachedText),
      matchType: readInt8(r, "matchType"),
      match: readNullableString(r, "match", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeClientQuotasRequest(r: Reader, version: number): DescribeClientQuotasRequest {
  const flexible = version >= 1;
  const m: DescribeClientQuotasRequest = {
    components: readDescribeClientQuotasRequestComponentDataList(
      r,
      readCount(r, "components", flexible, version >= 1 ? 4 : 5),
      version,
    ),
    strict: readBool(r, "strict"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeClientQuotasRequestComponentDataList(
  w: Writer,
  list: readonly DescribeClientQuotasRequestComponentDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { entityType, matchType, match = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Match !== undefined) checkSpelling(w, m, "match");
    writeString(w, "entityType", entityType, flexible);
    writeInt8(w, "matchType", matchType);
    writeNullableString(w, "match", match, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeClientQuotasRequest(
  w: Writer,
  m: DescribeClientQuotasRequestInit,
  version: number,
): void {
  const flexible = version >= 1;
  const { components = EMPTY, strict = false, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.Components !== undefined) checkSpelling(w, m, "components");
  if (raw.Strict !== undefined) checkSpelling(w, m, "strict");
  writeDescribeClientQuotasRequestComponentDataList(
    w,
    components,
    writeCount(w, "components", components, flexible),
    version,
  );
  writeBool(w, "strict", strict);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a DescribeClientQuotasResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeClientQuotasResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeClientQuotasResponse {
  return runDecode(
    "DescribeClientQuotasResponse",
    0,
    1,
    readDescribeClientQuotasResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeClientQuotasResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeClientQuotasResponse(
  message: DescribeClientQuotasResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeClientQuotasResponse",
    0,
    1,
    writeDescribeClientQuotasResponse,
    message,
    version,
  );
}

/** The codec of DescribeClientQuotasResponse, for registries and tracing. */
export const DescribeClientQuotasResponseCodec: MessageCodec<
  DescribeClientQuotasResponse,
  DescribeClientQuotasResponseInit
> = {
  name: "DescribeClientQuotasResponse",
  type: "response",
  module: "clients",
  apiKey: 48,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decode: decodeDescribeClientQuotasResponse,
  encode: encodeDescribeClientQuotasResponse,
};

/** A struct in DescribeClientQuotasResponse, versions 0-1. */
export interface DescribeClientQuotasResponseEntityData {
  /**
   * What `entityName` refers to: `user`, `client-id` or `ip`.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeClientQuotasResponse.json EntityData.EntityType
   */
  entityType: string;
  /**
   * The user name, client ID or IP address. Null is the default entity, whose quotas apply where no
   * more specific one is set.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DescribeClientQuotasResponse.json EntityData.EntityName
   */
  entityName: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeClientQuotasResponseEntityData. Omitted fields get their default value.
 */
export interface DescribeClientQuotasResponseEntityDataInit {
  /**
   * What `entityName` refers to: `user`, `client-id` or `ip`.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeClientQuotasResponseEntityData.entityType}.
   */
  entityType: string;
  /**
   * The user name, client ID or IP address. Null is the default entity, whose quotas apply where no
   * more specific one is set.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DescribeClientQuotasResponseEntityData.entityName}.
   */
  entityName: string | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeClientQuotasResponse, versions 0-1. */
export interface DescribeClientQuotasResponseValueData {
  /**
   * The kind of quota: `producer_byte_rate`, `consumer_byte_rate`, `request_percentage`,
   * `controller_mutation_rate` or, for an IP address, `connection_creation_rate`.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeClientQuotasResponse.json ValueData.Key
   */
  key: string;
  /**
   * The limit, which each broker enforces separately. Depending on `key`, it is in bytes, partition
   * mutations or connections per second, or a percentage of one thread's time.
   *
   * Type float64, versions 0+.
   *
   * @generated from DescribeClientQuotasResponse.json ValueData.Value
   */
  value: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeClientQuotasResponseValueData. Omitted fields get their default value.
 */
export interface DescribeClientQuotasResponseValueDataInit {
  /**
   * The kind of quota: `producer_byte_rate`, `consumer_byte_rate`, `request_percentage`,
   * `controller_mutation_rate` or, for an IP address, `connection_creation_rate`.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeClientQuotasResponseValueData.key}.
   */
  key: string;
  /**
   * The limit, which each broker enforces separately. Depending on `key`, it is in bytes, partition
   * mutations or connections per second, or a percentage of one thread's time.
   *
   * Type float64, versions 0+.
   * See {@linkcode DescribeClientQuotasResponseValueData.value}.
   */
  value: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeClientQuotasResponse, versions 0-1. */
export interface DescribeClientQuotasResponseEntryData {
  /**
   * Whom the quotas apply to: one part for a user, a client ID or an IP address, or two for a user
   * combined with a client ID.
   *
   * Type []EntityData, versions 0+.
   *
   * @generated from DescribeClientQuotasResponse.json EntryData.Entity
   */
  entity: readonly DescribeClientQuotasResponseEntityData[];
  /**
   * The quotas that are set directly on this entity. Those that it inherits from a default are not
   * included.
   *
   * Type []ValueData, versions 0+.
   *
   * @generated from DescribeClientQuotasResponse.json EntryData.Values
   */
  values: readonly DescribeClientQuotasResponseValueData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeClientQuotasResponseEntryData. Omitted fields get their default value.
 */
export interface DescribeClientQuotasResponseEntryDataInit {
  /**
   * Whom the quotas apply to: one part for a user, a client ID or an IP address, or two for a user
   * combined with a client ID.
   *
   * Type []EntityData, versions 0+.
   * See {@linkcode DescribeClientQuotasResponseEntryData.entity}.
   */
  entity: readonly DescribeClientQuotasResponseEntityDataInit[];
  /**
   * The quotas that are set directly on this entity. Those that it inherits from a default are not
   * included.
   *
   * Type []ValueData, versions 0+.
   * See {@linkcode DescribeClientQuotasResponseEntryData.values}.
   */
  values: readonly DescribeClientQuotasResponseValueDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns each matching entity with the quotas that are set on it. INVALID_REQUEST (42) means
 * that the filter is malformed, so retrying does not help.
 *
 * A response with API key 48. Versions: 0-1. Flexible versions: 1+.
 */
export interface DescribeClientQuotasResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeClientQuotasResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 on success, even if nothing matched. Errors include CLUSTER_AUTHORIZATION_FAILED (31),
   * INVALID_REQUEST (42), and UNSUPPORTED_VERSION (35) for an unknown entity type.
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeClientQuotasResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DescribeClientQuotasResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * One entry for each matching entity that has a quota, in no particular order. It is null on an
   * error.
   *
   * Type []EntryData, versions 0+, nullable in 0+.
   *
   * @generated from DescribeClientQuotasResponse.json Entries
   */
  entries: readonly DescribeClientQuotasResponseEntryData[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns each matching entity with the quotas that are set on it. INVALID_REQUEST (42) means
 * that the filter is malformed, so retrying does not help.
 *
 * The input for encoding DescribeClientQuotasResponse. Omitted fields get their default value.
 */
export interface DescribeClientQuotasResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeClientQuotasResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 on success, even if nothing matched. Errors include CLUSTER_AUTHORIZATION_FAILED (31),
   * INVALID_REQUEST (42), and UNSUPPORTED_VERSION (35) for an unknown entity type.
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeClientQuotasResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DescribeClientQuotasResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * One entry for each matching entity that has a quota, in no particular order. It is null on an
   * error.
   *
   * Type []EntryData, versions 0+, nullable in 0+.
   * See {@linkcode DescribeClientQuotasResponse.entries}.
   */
  entries: readonly DescribeClientQuotasResponseEntryDataInit[] | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeClientQuotasResponseEntityDataList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeClientQuotasResponseEntityData[] {
  const flexible = version >= 1;
  const list = allocateList<DescribeClientQuotasResponseEntityData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeClientQuotasResponseEntityData = {
      entityType: readString(r, "entityType", flexible, decodeCachedText),
      entityName: readNullableString(r, "entityName", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeClientQuotasResponseValueDataList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeClientQuotasResponseValueData[] {
  const flexible = version >= 1;
  const list = allocateList<DescribeClientQuotasResponseValueData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeClientQuotasResponseValueData = {
      key: readString(r, "key", flexible, decodeCachedText),
      value: readFloat64(r, "value"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeClientQuotasResponseEntryDataList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeClientQuotasResponseEntryData[] {
  const flexible = version >= 1;
  const list = allocateList<DescribeClientQuotasResponseEntryData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeClientQuotasResponseEntryData = {
      entity: readDescribeClientQuotasResponseEntityDataList(
        r,
        readCount(r, "entity", flexible, version >= 1 ? 3 : 4),
        version,
      ),
      values: readDescribeClientQuotasResponseValueDataList(
        r,
        readCount(r, "values", flexible, 10),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeClientQuotasResponse(
  r: Reader,
  version: number,
): DescribeClientQuotasResponse {
  const flexible = version >= 1;
  const m: DescribeClientQuotasResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", flexible),
    entries: readDescribeClientQuotasResponseEntryDataList(
      r,
      readNullableCount(r, "entries", flexible, version >= 1 ? 3 : 8),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeClientQuotasResponseEntityDataList(
  w: Writer,
  list: readonly DescribeClientQuotasResponseEntityDataInit[] | null,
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

function writeDescribeClientQuotasResponseValueDataList(
  w: Writer,
  list: readonly DescribeClientQuotasResponseValueDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { key: key_, value, unknownTaggedFields } = m;
    writeString(w, "key", key_, flexible);
    writeFloat64(w, "value", value);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeClientQuotasResponseEntryDataList(
  w: Writer,
  list: readonly DescribeClientQuotasResponseEntryDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { entity, values, unknownTaggedFields } = m;
    writeDescribeClientQuotasResponseEntityDataList(
      w,
      entity,
      writeCount(w, "entity", entity, flexible),
      version,
    );
    writeDescribeClientQuotasResponseValueDataList(
      w,
      values,
      writeCount(w, "values", values, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeClientQuotasResponse(
  w: Writer,
  m: DescribeClientQuotasResponseInit,
  version: number,
): void {
  const flexible = version >= 1;
  const { throttleTimeMs = 0, errorCode = 0, errorMessage = "", entries, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, flexible);
  writeDescribeClientQuotasResponseEntryDataList(
    w,
    entries,
    writeNullableCount(w, "entries", entries, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The DescribeClientQuotas API for clients: encodes requests and decodes responses.
 *
 * Lists the quotas that are configured for users, client IDs or IP addresses (KIP-546). An admin
 * client sends it to any broker, and needs the `DESCRIBE_CONFIGS` permission on the cluster. It
 * reports what is stored, and does not resolve which quota applies to a particular client.
 *
 * Returns each matching entity with the quotas that are set on it. INVALID_REQUEST (42) means
 * that the filter is malformed, so retrying does not help.
 *
 * See {@linkcode DescribeClientQuotasRequest} and {@linkcode DescribeClientQuotasResponse} for the fields.
 */
export const DescribeClientQuotas: Api<
  DescribeClientQuotasRequestInit,
  DescribeClientQuotasResponse
> = {
  name: "DescribeClientQuotas",
  key: 48,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  throttlesFrom: 0,
  requestFields: {
    components: [{
      entityType: true,
      matchType: true,
      match: true,
    }],
    strict: true,
  },
  encodeRequest: encodeDescribeClientQuotasRequest,
  decodeResponse: decodeDescribeClientQuotasResponse,
  requestWriter: [encodeDescribeClientQuotasRequest, 0, 1, writeDescribeClientQuotasRequest],
  responseReader: [decodeDescribeClientQuotasResponse, 0, 1, readDescribeClientQuotasResponse],
};

/** The DescribeClientQuotas API for servers: decodes requests and encodes responses. */
export const DescribeClientQuotasServer: ServerApi<
  DescribeClientQuotasRequest,
  DescribeClientQuotasResponseInit
> = {
  name: "DescribeClientQuotas",
  key: 48,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decodeRequest: decodeDescribeClientQuotasRequest,
  encodeResponse: encodeDescribeClientQuotasResponse,
  responseWriter: [encodeDescribeClientQuotasResponse, 0, 1, writeDescribeClientQuotasResponse],
  requestReader: [decodeDescribeClientQuotasRequest, 0, 1, readDescribeClientQuotasRequest],
};

const describeClientQuotasRequestComponentDataShape: StructShape = {
  fields: [
    { name: "entityType", type: "string", versions: [0, 32767], required: true },
    { name: "matchType", type: "int8", versions: [0, 32767], required: true },
    { name: "match", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

/** Describes DescribeClientQuotasRequest for `formatJson` and `parseJson`. */
export const describeClientQuotasRequestShape: Shape<DescribeClientQuotasRequest> = {
  name: "DescribeClientQuotasRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "components",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeClientQuotasRequestComponentDataShape,
    },
    { name: "strict", type: "bool", versions: [0, 32767] },
  ],
};

const describeClientQuotasResponseEntityDataShape: StructShape = {
  fields: [
    { name: "entityType", type: "string", versions: [0, 32767] },
    { name: "entityName", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

const describeClientQuotasResponseValueDataShape: StructShape = {
  fields: [
    { name: "key", type: "string", versions: [0, 32767] },
    { name: "value", type: "float64", versions: [0, 32767] },
  ],
};

const describeClientQuotasResponseEntryDataShape: StructShape = {
  fields: [
    {
      name: "entity",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeClientQuotasResponseEntityDataShape,
    },
    {
      name: "values",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeClientQuotasResponseValueDataShape,
    },
  ],
};

/** Describes DescribeClientQuotasResponse for `formatJson` and `parseJson`. */
export const describeClientQuotasResponseShape: Shape<DescribeClientQuotasResponse> = {
  name: "DescribeClientQuotasResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    {
      name: "entries",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      struct: describeClientQuotasResponseEntryDataShape,
    },
  ],
};
