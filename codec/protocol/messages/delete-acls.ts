// Generated from schemas/clients/DeleteAcls{Request,Response}.json. Do not edit.

/**
 * The DeleteAcls API (key 31), versions 0-3.
 *
 * Deletes all ACLs that match any of the filters (KIP-140). An admin client sends it to any
 * broker, which forwards it to the active controller, and needs the `ALTER` permission on the
 * cluster. To see what a filter would delete, send it in DescribeAcls first.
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
  putInt8,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt8,
  readNullableString,
  readString,
  readTags,
  requireDefault,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt8,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a DeleteAclsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDeleteAclsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteAclsRequest {
  return runDecode("DeleteAclsRequest", 0, 3, readDeleteAclsRequest, body, version, options);
}

/**
 * Encodes a DeleteAclsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 3.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDeleteAclsRequest(message: DeleteAclsRequestInit, version: number): Bytes {
  return runEncode("DeleteAclsRequest", 0, 3, writeDeleteAclsRequest, message, version);
}

/** The codec of DeleteAclsRequest, for registries and tracing. */
export const DeleteAclsRequestCodec: MessageCodec<DeleteAclsRequest, DeleteAclsRequestInit> = {
  name: "DeleteAclsRequest",
  type: "request",
  module: "clients",
  apiKey: 31,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeDeleteAclsRequest,
  encode: encodeDeleteAclsRequest,
};

/** A struct in DeleteAclsRequest, versions 0-3. */
export interface DeleteAclsRequestFilter {
  /**
   * Matches ACLs on one `AclResourceType`: 2 topic, 3 group, 4 cluster, 5 transactional ID, 6
   * delegation token or, from version 3, 7 user. `ANY` (1) matches all types.
   *
   * Type int8, versions 0+.
   *
   * @generated from DeleteAclsRequest.json DeleteAclsFilter.ResourceTypeFilter
   */
  resourceTypeFilter: number;
  /**
   * The resource name to match, compared as `patternTypeFilter` specifies, or null for all names.
   * `*` is not a wildcard here: it matches the ACLs that are stored with that name.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DeleteAclsRequest.json DeleteAclsFilter.ResourceNameFilter
   */
  resourceNameFilter: string | null;
  /**
   * An `AclPatternType`. `LITERAL` (3) and `PREFIXED` (4) match ACLs of that type with exactly the
   * given name, and `ANY` (1) those of both types. `MATCH` (2) matches every ACL that applies to
   * the name, including prefixed and wildcard ACLs.
   *
   * Type int8, versions 1+, default 3.
   *
   * @generated from DeleteAclsRequest.json DeleteAclsFilter.PatternTypeFilter
   */
  patternTypeFilter: number;
  /**
   * Matches ACLs with exactly this principal, such as `User:alice`, or null for all principals. A
   * filter for one user does not match ACLs for `User:*`.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DeleteAclsRequest.json DeleteAclsFilter.PrincipalFilter
   */
  principalFilter: string | null;
  /**
   * Matches ACLs whose host is exactly this string, or null for all hosts. `*` matches only the
   * ACLs that are stored with the wildcard host.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DeleteAclsRequest.json DeleteAclsFilter.HostFilter
   */
  hostFilter: string | null;
  /**
   * Matches ACLs with exactly this `AclOperation`. `ANY` (1) matches every operation, whereas `ALL`
   * (2) matches only ACLs that were created with `ALL`.
   *
   * Type int8, versions 0+.
   *
   * @generated from DeleteAclsRequest.json DeleteAclsFilter.Operation
   */
  operation: number;
  /**
   * An `AclPermissionType`: `DENY` (2) or `ALLOW` (3) to match only that kind of ACL, or `ANY` (1)
   * to match both.
   *
   * Type int8, versions 0+.
   *
   * @generated from DeleteAclsRequest.json DeleteAclsFilter.PermissionType
   */
  permissionType: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding DeleteAclsRequestFilter. Omitted fields get their default value. */
export interface DeleteAclsRequestFilterInit {
  /**
   * Matches ACLs on one `AclResourceType`: 2 topic, 3 group, 4 cluster, 5 transactional ID, 6
   * delegation token or, from version 3, 7 user. `ANY` (1) matches all types.
   *
   * Type int8, versions 0+.
   * See {@linkcode DeleteAclsRequestFilter.resourceTypeFilter}.
   */
  resourceTypeFilter: number;
  /**
   * The resource name to match, compared as `patternTypeFilter` specifies, or null for all names.
   * `*` is not a wildcard here: it matches the ACLs that are stored with that name.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DeleteAclsRequestFilter.resourceNameFilter}.
   */
  resourceNameFilter: string | null;
  /**
   * An `AclPatternType`. `LITERAL` (3) and `PREFIXED` (4) match ACLs of that type with exactly the
   * given name, and `ANY` (1) those of both types. `MATCH` (2) matches every ACL that applies to
   * the name, including prefixed and wildcard ACLs.
   *
   * Type int8, versions 1+, default 3.
   * See {@linkcode DeleteAclsRequestFilter.patternTypeFilter}.
   */
  patternTypeFilter?: number | undefined;
  /**
   * Matches ACLs with exactly this principal, such as `User:alice`, or null for all principals. A
   * filter for one user does not match ACLs for `User:*`.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DeleteAclsRequestFilter.principalFilter}.
   */
  principalFilter: string | null;
  /**
   * Matches ACLs whose host is exactly this string, or null for all hosts. `*` matches only the
   * ACLs that are stored with the wildcard host.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DeleteAclsRequestFilter.hostFilter}.
   */
  hostFilter: string | null;
  /**
   * Matches ACLs with exactly this `AclOperation`. `ANY` (1) matches every operation, whereas `ALL`
   * (2) matches only ACLs that were created with `ALL`.
   *
   * Type int8, versions 0+.
   * See {@linkcode DeleteAclsRequestFilter.operation}.
   */
  operation: number;
  /**
   * An `AclPermissionType`: `DENY` (2) or `ALLOW` (3) to match only that kind of ACL, or `ANY` (1)
   * to match both.
   *
   * Type int8, versions 0+.
   * See {@linkcode DeleteAclsRequestFilter.permissionType}.
   */
  permissionType: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Deletes all ACLs that match any of the filters (KIP-140). An admin client sends it to any
 * broker, which forwards it to the active controller, and needs the `ALTER` permission on the
 * cluster. To see what a filter would delete, send it in DescribeAcls first.
 *
 * A request with API key 31. Versions: 0-3. Flexible versions: 2+.
 */
export interface DeleteAclsRequest {
  /**
   * An ACL is deleted if it matches every field of at least one filter. A filter with only nulls
   * and `ANY` values matches all ACLs of the cluster.
   *
   * Type []DeleteAclsFilter, versions 0+.
   *
   * @generated from DeleteAclsRequest.json Filters
   */
  filters: readonly DeleteAclsRequestFilter[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Deletes all ACLs that match any of the filters (KIP-140). An admin client sends it to any
 * broker, which forwards it to the active controller, and needs the `ALTER` permission on the
 * cluster. To see what a filter would delete, send it in DescribeAcls first.
 *
 * The input for encoding DeleteAclsRequest. Omitted fields get their default value.
 */
export interface DeleteAclsRequestInit {
  /**
   * An ACL is deleted if it matches every field of at least one filter. A filter with only nulls
   * and `ANY` values matches all ACLs of the cluster.
   *
   * Type []DeleteAclsFilter, versions 0+.
   * See {@linkcode DeleteAclsRequest.filters}.
   */
  filters: readonly DeleteAclsRequestFilterInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteAclsRequestFilterList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteAclsRequestFilter[] {
  const flexible = version >= 2;
  const list = allocateList<DeleteAclsRequestFilter>(r, n, 88);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteAclsRequestFilter = {
      resourceTypeFilter: readInt8(r, "resourceTypeFilter"),
      resourceNameFilter: readNullableString(r, "resourceNameFilter", flexible),
      patternTypeFilter: version >= 1 ? readInt8(r, "patternTypeFilter") : 3,
      principalFilter: readNullableString(r, "principalFilter", flexible),
      hostFilter: readNullableString(r, "hostFilter", flexible),
      operation: readInt8(r, "operation"),
      permissionType: readInt8(r, "permissionType"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteAclsRequest(r: Reader, version: number): DeleteAclsRequest {
  const flexible = version >= 2;
  const m: DeleteAclsRequest = {
    filters: readDeleteAclsRequestFilterList(
      r,
      readCount(r, "filters", flexible, version >= 2 ? 8 : version >= 1 ? 10 : 9),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDeleteAclsRequestFilterList(
  w: Writer,
  list: readonly DeleteAclsRequestFilterInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      resourceTypeFilter,
      resourceNameFilter,
      patternTypeFilter = 3,
      principalFilter,
      hostFilter,
      operation,
      permissionType,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.PatternTypeFilter !== undefined || raw.pattern_type_filter !== undefined) {
      checkSpelling(w, m, "patternTypeFilter");
    }
    writeInt8(w, "resourceTypeFilter", resourceTypeFilter);
    writeNullableString(w, "resourceNameFilter", resourceNameFilter, flexible);
    if (version >= 1) writeInt8(w, "patternTypeFilter", patternTypeFilter);
    else requireDefault(w, "patternTypeFilter", patternTypeFilter === 3, "1+");
    writeNullableString(w, "principalFilter", principalFilter, flexible);
    writeNullableString(w, "hostFilter", hostFilter, flexible);
    let p = w.reserve(2);
    p = putInt8(w, p, "operation", operation);
    putInt8(w, p, "permissionType", permissionType);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteAclsRequest(w: Writer, m: DeleteAclsRequestInit, version: number): void {
  const flexible = version >= 2;
  const { filters, unknownTaggedFields } = m;
  writeDeleteAclsRequestFilterList(
    w,
    filters,
    writeCount(w, "filters", filters, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a DeleteAclsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDeleteAclsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteAclsResponse {
  return runDecode("DeleteAclsResponse", 0, 3, readDeleteAclsResponse, body, version, options);
}

/**
 * Encodes a DeleteAclsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 3.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDeleteAclsResponse(message: DeleteAclsResponseInit, version: number): Bytes {
  return runEncode("DeleteAclsResponse", 0, 3, writeDeleteAclsResponse, message, version);
}

/** The codec of DeleteAclsResponse, for registries and tracing. */
export const DeleteAclsResponseCodec: MessageCodec<DeleteAclsResponse, DeleteAclsResponseInit> = {
  name: "DeleteAclsResponse",
  type: "response",
  module: "clients",
  apiKey: 31,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeDeleteAclsResponse,
  encode: encodeDeleteAclsResponse,
};

/** A struct in DeleteAclsResponse, versions 0-3. */
export interface DeleteAclsResponseMatchingAcl {
  /**
   * 0 if this ACL was deleted. Any other value means that the authorizer found the ACL but failed
   * to delete it.
   *
   * Type int16, versions 0+.
   *
   * @generated from DeleteAclsResponse.json DeleteAclsMatchingAcl.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DeleteAclsResponse.json DeleteAclsMatchingAcl.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The kind of resource that is protected, as an `AclResourceType`: 2 topic, 3 group, 4 cluster, 5
   * transactional ID, 6 delegation token or, from version 3, 7 user.
   *
   * Type int8, versions 0+.
   *
   * @generated from DeleteAclsResponse.json DeleteAclsMatchingAcl.ResourceType
   */
  resourceType: number;
  /**
   * The name of the resource, or a prefix of names, depending on `patternType`. The literal name
   * `*` stands for all resources of the type, and the cluster is named `kafka-cluster`.
   *
   * Type string, versions 0+.
   *
   * @generated from DeleteAclsResponse.json DeleteAclsMatchingAcl.ResourceName
   */
  resourceName: string;
  /**
   * How `resourceName` is compared, as an `AclPatternType`: `LITERAL` (3) for the whole name or
   * `PREFIXED` (4) for its start (KIP-290).
   *
   * Type int8, versions 1+, default 3.
   *
   * @generated from DeleteAclsResponse.json DeleteAclsMatchingAcl.PatternType
   */
  patternType: number;
  /**
   * Whom the ACL applies to, as a type and a name, such as `User:alice`. `User:*` stands for all
   * users.
   *
   * Type string, versions 0+.
   *
   * @generated from DeleteAclsResponse.json DeleteAclsMatchingAcl.Principal
   */
  principal: string;
  /**
   * The clients that the ACL applies to: an IP address, `*` for all addresses or, from Kafka 4.4, a
   * CIDR range.
   *
   * Type string, versions 0+.
   *
   * @generated from DeleteAclsResponse.json DeleteAclsMatchingAcl.Host
   */
  host: string;
  /**
   * The `AclOperation` that is allowed or denied, such as `READ` (3) or `WRITE` (4). `ALL` (2)
   * covers every operation.
   *
   * Type int8, versions 0+.
   *
   * @generated from DeleteAclsResponse.json DeleteAclsMatchingAcl.Operation
   */
  operation: number;
  /**
   * An `AclPermissionType`: `DENY` (2) or `ALLOW` (3). If ACLs of both kinds apply to a request, it
   * is denied.
   *
   * Type int8, versions 0+.
   *
   * @generated from DeleteAclsResponse.json DeleteAclsMatchingAcl.PermissionType
   */
  permissionType: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteAclsResponseMatchingAcl. Omitted fields get their default value.
 */
export interface DeleteAclsResponseMatchingAclInit {
  /**
   * 0 if this ACL was deleted. Any other value means that the authorizer found the ACL but failed
   * to delete it.
   *
   * Type int16, versions 0+.
   * See {@linkcode DeleteAclsResponseMatchingAcl.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DeleteAclsResponseMatchingAcl.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The kind of resource that is protected, as an `AclResourceType`: 2 topic, 3 group, 4 cluster, 5
   * transactional ID, 6 delegation token or, from version 3, 7 user.
   *
   * Type int8, versions 0+.
   * See {@linkcode DeleteAclsResponseMatchingAcl.resourceType}.
   */
  resourceType: number;
  /**
   * The name of the resource, or a prefix of names, depending on `patternType`. The literal name
   * `*` stands for all resources of the type, and the cluster is named `kafka-cluster`.
   *
   * Type string, versions 0+.
   * See {@linkcode DeleteAclsResponseMatchingAcl.resourceName}.
   */
  resourceName: string;
  /**
   * How `resourceName` is compared, as an `AclPatternType`: `LITERAL` (3) for the whole name or
   * `PREFIXED` (4) for its start (KIP-290).
   *
   * Type int8, versions 1+, default 3.
   * See {@linkcode DeleteAclsResponseMatchingAcl.patternType}.
   */
  patternType?: number | undefined;
  /**
   * Whom the ACL applies to, as a type and a name, such as `User:alice`. `User:*` stands for all
   * users.
   *
   * Type string, versions 0+.
   * See {@linkcode DeleteAclsResponseMatchingAcl.principal}.
   */
  principal: string;
  /**
   * The clients that the ACL applies to: an IP address, `*` for all addresses or, from Kafka 4.4, a
   * CIDR range.
   *
   * Type string, versions 0+.
   * See {@linkcode DeleteAclsResponseMatchingAcl.host}.
   */
  host: string;
  /**
   * The `AclOperation` that is allowed or denied, such as `READ` (3) or `WRITE` (4). `ALL` (2)
   * covers every operation.
   *
   * Type int8, versions 0+.
   * See {@linkcode DeleteAclsResponseMatchingAcl.operation}.
   */
  operation: number;
  /**
   * An `AclPermissionType`: `DENY` (2) or `ALLOW` (3). If ACLs of both kinds apply to a request, it
   * is denied.
   *
   * Type int8, versions 0+.
   * See {@linkcode DeleteAclsResponseMatchingAcl.permissionType}.
   */
  permissionType: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DeleteAclsResponse, versions 0-3. */
export interface DeleteAclsResponseFilterResult {
  /**
   * 0 if the filter was applied, even if it matched nothing. Errors include
   * CLUSTER_AUTHORIZATION_FAILED (31), SECURITY_DISABLED (54) and INVALID_REQUEST (42).
   *
   * Type int16, versions 0+.
   *
   * @generated from DeleteAclsResponse.json DeleteAclsFilterResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DeleteAclsResponse.json DeleteAclsFilterResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The ACLs that this filter selected for deletion, each with its own result. It is empty if none
   * matched or the filter failed.
   *
   * Type []DeleteAclsMatchingAcl, versions 0+.
   *
   * @generated from DeleteAclsResponse.json DeleteAclsFilterResult.MatchingAcls
   */
  matchingAcls: readonly DeleteAclsResponseMatchingAcl[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteAclsResponseFilterResult. Omitted fields get their default value.
 */
export interface DeleteAclsResponseFilterResultInit {
  /**
   * 0 if the filter was applied, even if it matched nothing. Errors include
   * CLUSTER_AUTHORIZATION_FAILED (31), SECURITY_DISABLED (54) and INVALID_REQUEST (42).
   *
   * Type int16, versions 0+.
   * See {@linkcode DeleteAclsResponseFilterResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DeleteAclsResponseFilterResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The ACLs that this filter selected for deletion, each with its own result. It is empty if none
   * matched or the filter failed.
   *
   * Type []DeleteAclsMatchingAcl, versions 0+.
   * See {@linkcode DeleteAclsResponseFilterResult.matchingAcls}.
   */
  matchingAcls: readonly DeleteAclsResponseMatchingAclInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the ACLs that each filter deleted. Check the error code of each filter and of each ACL.
 * SECURITY_DISABLED (54) means that no authorizer is configured, so retrying does not help.
 *
 * A response with API key 31. Versions: 0-3. Flexible versions: 2+.
 */
export interface DeleteAclsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from DeleteAclsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One result for each entry of `filters`, in the same order. Only its position identifies the
   * filter.
   *
   * Type []DeleteAclsFilterResult, versions 0+.
   *
   * @generated from DeleteAclsResponse.json FilterResults
   */
  filterResults: readonly DeleteAclsResponseFilterResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the ACLs that each filter deleted. Check the error code of each filter and of each ACL.
 * SECURITY_DISABLED (54) means that no authorizer is configured, so retrying does not help.
 *
 * The input for encoding DeleteAclsResponse. Omitted fields get their default value.
 */
export interface DeleteAclsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode DeleteAclsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One result for each entry of `filters`, in the same order. Only its position identifies the
   * filter.
   *
   * Type []DeleteAclsFilterResult, versions 0+.
   * See {@linkcode DeleteAclsResponse.filterResults}.
   */
  filterResults: readonly DeleteAclsResponseFilterResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteAclsResponseMatchingAclList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteAclsResponseMatchingAcl[] {
  const flexible = version >= 2;
  const list = allocateList<DeleteAclsResponseMatchingAcl>(r, n, 104);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteAclsResponseMatchingAcl = {
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", flexible),
      resourceType: readInt8(r, "resourceType"),
      resourceName: readString(r, "resourceName", flexible, decodeCachedText),
      patternType: version >= 1 ? readInt8(r, "patternType") : 3,
      principal: readString(r, "principal", flexible, decodeCachedText),
      host: readString(r, "host", flexible, decodeCachedText),
      operation: readInt8(r, "operation"),
      permissionType: readInt8(r, "permissionType"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteAclsResponseFilterResultList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteAclsResponseFilterResult[] {
  const flexible = version >= 2;
  const list = allocateList<DeleteAclsResponseFilterResult>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteAclsResponseFilterResult = {
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", flexible),
      matchingAcls: readDeleteAclsResponseMatchingAclList(
        r,
        readCount(r, "matchingAcls", flexible, version >= 2 ? 11 : version >= 1 ? 14 : 13),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteAclsResponse(r: Reader, version: number): DeleteAclsResponse {
  const flexible = version >= 2;
  const m: DeleteAclsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    filterResults: readDeleteAclsResponseFilterResultList(
      r,
      readCount(r, "filterResults", flexible, version >= 2 ? 5 : 8),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDeleteAclsResponseMatchingAclList(
  w: Writer,
  list: readonly DeleteAclsResponseMatchingAclInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      errorCode = 0,
      errorMessage = "",
      resourceType,
      resourceName,
      patternType = 3,
      principal,
      host,
      operation,
      permissionType,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    if (raw.PatternType !== undefined || raw.pattern_type !== undefined) {
      checkSpelling(w, m, "patternType");
    }
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, flexible);
    writeInt8(w, "resourceType", resourceType);
    writeString(w, "resourceName", resourceName, flexible);
    if (version >= 1) writeInt8(w, "patternType", patternType);
    else requireDefault(w, "patternType", patternType === 3, "1+");
    writeString(w, "principal", principal, flexible);
    writeString(w, "host", host, flexible);
    let p = w.reserve(2);
    p = putInt8(w, p, "operation", operation);
    putInt8(w, p, "permissionType", permissionType);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteAclsResponseFilterResultList(
  w: Writer,
  list: readonly DeleteAclsResponseFilterResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { errorCode = 0, errorMessage = "", matchingAcls, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, flexible);
    writeDeleteAclsResponseMatchingAclList(
      w,
      matchingAcls,
      writeCount(w, "matchingAcls", matchingAcls, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteAclsResponse(w: Writer, m: DeleteAclsResponseInit, version: number): void {
  const flexible = version >= 2;
  const { throttleTimeMs = 0, filterResults, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeDeleteAclsResponseFilterResultList(
    w,
    filterResults,
    writeCount(w, "filterResults", filterResults, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The DeleteAcls API for clients: encodes requests and decodes responses.
 *
 * Deletes all ACLs that match any of the filters (KIP-140). An admin client sends it to any
 * broker, which forwards it to the active controller, and needs the `ALTER` permission on the
 * cluster. To see what a filter would delete, send it in DescribeAcls first.
 *
 * Returns the ACLs that each filter deleted. Check the error code of each filter and of each ACL.
 * SECURITY_DISABLED (54) means that no authorizer is configured, so retrying does not help.
 *
 * See {@linkcode DeleteAclsRequest} and {@linkcode DeleteAclsResponse} for the fields.
 */
export const DeleteAcls: Api<DeleteAclsRequestInit, DeleteAclsResponse> = {
  name: "DeleteAcls",
  key: 31,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  throttlesFrom: 1,
  requestFields: {
    filters: [{
      resourceTypeFilter: true,
      resourceNameFilter: true,
      patternTypeFilter: true,
      principalFilter: true,
      hostFilter: true,
      operation: true,
      permissionType: true,
    }],
  },
  encodeRequest: encodeDeleteAclsRequest,
  decodeResponse: decodeDeleteAclsResponse,
  requestWriter: [encodeDeleteAclsRequest, 0, 3, writeDeleteAclsRequest],
  responseReader: [decodeDeleteAclsResponse, 0, 3, readDeleteAclsResponse],
};

/** The DeleteAcls API for servers: decodes requests and encodes responses. */
export const DeleteAclsServer: ServerApi<DeleteAclsRequest, DeleteAclsResponseInit> = {
  name: "DeleteAcls",
  key: 31,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decodeRequest: decodeDeleteAclsRequest,
  encodeResponse: encodeDeleteAclsResponse,
  responseWriter: [encodeDeleteAclsResponse, 0, 3, writeDeleteAclsResponse],
  requestReader: [decodeDeleteAclsRequest, 0, 3, readDeleteAclsRequest],
};

const deleteAclsRequestFilterShape: StructShape = {
  fields: [
    { name: "resourceTypeFilter", type: "int8", versions: [0, 32767], required: true },
    {
      name: "resourceNameFilter",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      required: true,
    },
    { name: "patternTypeFilter", type: "int8", versions: [1, 32767], default: 3 },
    {
      name: "principalFilter",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      required: true,
    },
    {
      name: "hostFilter",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      required: true,
    },
    { name: "operation", type: "int8", versions: [0, 32767], required: true },
    { name: "permissionType", type: "int8", versions: [0, 32767], required: true },
  ],
};

/** Describes DeleteAclsRequest for `formatJson` and `parseJson`. */
export const deleteAclsRequestShape: Shape<DeleteAclsRequest> = {
  name: "DeleteAclsRequest",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    {
      name: "filters",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteAclsRequestFilterShape,
      required: true,
    },
  ],
};

const deleteAclsResponseMatchingAclShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "resourceType", type: "int8", versions: [0, 32767] },
    { name: "resourceName", type: "string", versions: [0, 32767] },
    { name: "patternType", type: "int8", versions: [1, 32767], default: 3 },
    { name: "principal", type: "string", versions: [0, 32767] },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "operation", type: "int8", versions: [0, 32767] },
    { name: "permissionType", type: "int8", versions: [0, 32767] },
  ],
};

const deleteAclsResponseFilterResultShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    {
      name: "matchingAcls",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteAclsResponseMatchingAclShape,
    },
  ],
};

/** Describes DeleteAclsResponse for `formatJson` and `parseJson`. */
export const deleteAclsResponseShape: Shape<DeleteAclsResponse> = {
  name: "DeleteAclsResponse",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "filterResults",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteAclsResponseFilterResultShape,
    },
  ],
};
