// Generated from schemas/clients/DescribeAcls{Request,Response}.json. Do not edit.

/**
 * The DescribeAcls API (key 29), versions 0-3.
 *
 * Lists the ACLs that match a filter (KIP-140). An admin client sends it to any broker or
 * controller, and needs the `DESCRIBE` permission on the cluster. An ACL is returned only if it
 * matches every field.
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
  putInt16,
  putInt32,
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
  writeInt8,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a DescribeAclsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeAclsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeAclsRequest {
  return runDecode("DescribeAclsRequest", 0, 3, readDescribeAclsRequest, body, version, options);
}

/**
 * Encodes a DescribeAclsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 3.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeAclsRequest(
  message: DescribeAclsRequestInit,
  version: number,
): Bytes {
  return runEncode("DescribeAclsRequest", 0, 3, writeDescribeAclsRequest, message, version);
}

/** The codec of DescribeAclsRequest, for registries and tracing. */
export const DescribeAclsRequestCodec: MessageCodec<
  DescribeAclsRequest,
  DescribeAclsRequestInit
> = {
  name: "DescribeAclsRequest",
  type: "request",
  module: "clients",
  apiKey: 29,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeDescribeAclsRequest,
  encode: encodeDescribeAclsRequest,
};

/**
 * Lists the ACLs that match a filter (KIP-140). An admin client sends it to any broker or
 * controller, and needs the `DESCRIBE` permission on the cluster. An ACL is returned only if it
 * matches every field.
 *
 * A request with API key 29. Versions: 0-3. Flexible versions: 2+.
 */
export interface DescribeAclsRequest {
  /**
   * Matches ACLs on one `AclResourceType`: 2 topic, 3 group, 4 cluster, 5 transactional ID, 6
   * delegation token or, from version 3, 7 user. `ANY` (1) matches all types.
   *
   * Type int8, versions 0+.
   *
   * @generated from DescribeAclsRequest.json ResourceTypeFilter
   */
  resourceTypeFilter: number;
  /**
   * The resource name to match, compared as `patternTypeFilter` specifies, or null for all names.
   * `*` is not a wildcard here: it matches the ACLs that are stored with that name.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DescribeAclsRequest.json ResourceNameFilter
   */
  resourceNameFilter: string | null;
  /**
   * An `AclPatternType`. `LITERAL` (3) and `PREFIXED` (4) match ACLs of that type with exactly the
   * given name, and `ANY` (1) those of both types. `MATCH` (2) matches every ACL that applies to
   * the name, including prefixed and wildcard ACLs.
   *
   * Type int8, versions 1+, default 3.
   *
   * @generated from DescribeAclsRequest.json PatternTypeFilter
   */
  patternTypeFilter: number;
  /**
   * Matches ACLs with exactly this principal, such as `User:alice`, or null for all principals. A
   * filter for one user does not match ACLs for `User:*`.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DescribeAclsRequest.json PrincipalFilter
   */
  principalFilter: string | null;
  /**
   * Matches ACLs whose host is exactly this string, or null for all hosts. `*` matches only the
   * ACLs that are stored with the wildcard host.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DescribeAclsRequest.json HostFilter
   */
  hostFilter: string | null;
  /**
   * Matches ACLs with exactly this `AclOperation`. `ANY` (1) matches every operation, whereas `ALL`
   * (2) matches only ACLs that were created with `ALL`.
   *
   * Type int8, versions 0+.
   *
   * @generated from DescribeAclsRequest.json Operation
   */
  operation: number;
  /**
   * An `AclPermissionType`: `DENY` (2) or `ALLOW` (3) to match only that kind of ACL, or `ANY` (1)
   * to match both.
   *
   * Type int8, versions 0+.
   *
   * @generated from DescribeAclsRequest.json PermissionType
   */
  permissionType: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Lists the ACLs that match a filter (KIP-140). An admin client sends it to any broker or
 * controller, and needs the `DESCRIBE` permission on the cluster. An ACL is returned only if it
 * matches every field.
 *
 * The input for encoding DescribeAclsRequest. Omitted fields get their default value.
 */
export interface DescribeAclsRequestInit {
  /**
   * Matches ACLs on one `AclResourceType`: 2 topic, 3 group, 4 cluster, 5 transactional ID, 6
   * delegation token or, from version 3, 7 user. `ANY` (1) matches all types.
   *
   * Type int8, versions 0+.
   * See {@linkcode DescribeAclsRequest.resourceTypeFilter}.
   */
  resourceTypeFilter: number;
  /**
   * The resource name to match, compared as `patternTypeFilter` specifies, or null for all names.
   * `*` is not a wildcard here: it matches the ACLs that are stored with that name.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DescribeAclsRequest.resourceNameFilter}. Default: null.
   */
  resourceNameFilter?: string | null | undefined;
  /**
   * An `AclPatternType`. `LITERAL` (3) and `PREFIXED` (4) match ACLs of that type with exactly the
   * given name, and `ANY` (1) those of both types. `MATCH` (2) matches every ACL that applies to
   * the name, including prefixed and wildcard ACLs.
   *
   * Type int8, versions 1+, default 3.
   * See {@linkcode DescribeAclsRequest.patternTypeFilter}.
   */
  patternTypeFilter?: number | undefined;
  /**
   * Matches ACLs with exactly this principal, such as `User:alice`, or null for all principals. A
   * filter for one user does not match ACLs for `User:*`.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DescribeAclsRequest.principalFilter}. Default: null.
   */
  principalFilter?: string | null | undefined;
  /**
   * Matches ACLs whose host is exactly this string, or null for all hosts. `*` matches only the
   * ACLs that are stored with the wildcard host.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DescribeAclsRequest.hostFilter}. Default: null.
   */
  hostFilter?: string | null | undefined;
  /**
   * Matches ACLs with exactly this `AclOperation`. `ANY` (1) matches every operation, whereas `ALL`
   * (2) matches only ACLs that were created with `ALL`.
   *
   * Type int8, versions 0+.
   * See {@linkcode DescribeAclsRequest.operation}.
   */
  operation: number;
  /**
   * An `AclPermissionType`: `DENY` (2) or `ALLOW` (3) to match only that kind of ACL, or `ANY` (1)
   * to match both.
   *
   * Type int8, versions 0+.
   * See {@linkcode DescribeAclsRequest.permissionType}.
   */
  permissionType: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeAclsRequest(r: Reader, version: number): DescribeAclsRequest {
  const flexible = version >= 2;
  const m: DescribeAclsRequest = {
    resourceTypeFilter: readInt8(r, "resourceTypeFilter"),
    resourceNameFilter: readNullableString(r, "resourceNameFilter", flexible),
    patternTypeFilter: version >= 1 ? readInt8(r, "patternTypeFilter") : 3,
    principalFilter: readNullableString(r, "principalFilter", flexible),
    hostFilter: readNullableString(r, "hostFilter", flexible),
    operation: readInt8(r, "operation"),
    permissionType: readInt8(r, "permissionType"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeAclsRequest(w: Writer, m: DescribeAclsRequestInit, version: number): void {
  const flexible = version >= 2;
  const {
    resourceTypeFilter,
    resourceNameFilter = null,
    patternTypeFilter = 3,
    principalFilter = null,
    hostFilter = null,
    operation,
    permissionType,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ResourceNameFilter !== undefined || raw.resource_name_filter !== undefined) {
    checkSpelling(w, m, "resourceNameFilter");
  }
  if (raw.PatternTypeFilter !== undefined || raw.pattern_type_filter !== undefined) {
    checkSpelling(w, m, "patternTypeFilter");
  }
  if (raw.PrincipalFilter !== undefined || raw.principal_filter !== undefined) {
    checkSpelling(w, m, "principalFilter");
  }
  if (raw.HostFilter !== undefined || raw.host_filter !== undefined) {
    checkSpelling(w, m, "hostFilter");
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
}

/**
 * Decodes a DescribeAclsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeAclsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeAclsResponse {
  return runDecode("DescribeAclsResponse", 0, 3, readDescribeAclsResponse, body, version, options);
}

/**
 * Encodes a DescribeAclsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 3.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeAclsResponse(
  message: DescribeAclsResponseInit,
  version: number,
): Bytes {
  return runEncode("DescribeAclsResponse", 0, 3, writeDescribeAclsResponse, message, version);
}

/** The codec of DescribeAclsResponse, for registries and tracing. */
export const DescribeAclsResponseCodec: MessageCodec<
  DescribeAclsResponse,
  DescribeAclsResponseInit
> = {
  name: "DescribeAclsResponse",
  type: "response",
  module: "clients",
  apiKey: 29,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeDescribeAclsResponse,
  encode: encodeDescribeAclsResponse,
};

/** A struct in DescribeAclsResponse, versions 0-3. */
export interface DescribeAclsResponseAclDescription {
  /**
   * Whom the ACL applies to, as a type and a name, such as `User:alice`. `User:*` stands for all
   * users.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeAclsResponse.json AclDescription.Principal
   */
  principal: string;
  /**
   * The clients that the ACL applies to: an IP address, `*` for all addresses or, from Kafka 4.4, a
   * CIDR range.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeAclsResponse.json AclDescription.Host
   */
  host: string;
  /**
   * The `AclOperation` that is allowed or denied, such as `READ` (3) or `WRITE` (4). `ALL` (2)
   * covers every operation.
   *
   * Type int8, versions 0+.
   *
   * @generated from DescribeAclsResponse.json AclDescription.Operation
   */
  operation: number;
  /**
   * An `AclPermissionType`: `DENY` (2) or `ALLOW` (3). If ACLs of both kinds apply to a request, it
   * is denied.
   *
   * Type int8, versions 0+.
   *
   * @generated from DescribeAclsResponse.json AclDescription.PermissionType
   */
  permissionType: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeAclsResponseAclDescription. Omitted fields get their default value.
 */
export interface DescribeAclsResponseAclDescriptionInit {
  /**
   * Whom the ACL applies to, as a type and a name, such as `User:alice`. `User:*` stands for all
   * users.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeAclsResponseAclDescription.principal}.
   */
  principal: string;
  /**
   * The clients that the ACL applies to: an IP address, `*` for all addresses or, from Kafka 4.4, a
   * CIDR range.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeAclsResponseAclDescription.host}.
   */
  host: string;
  /**
   * The `AclOperation` that is allowed or denied, such as `READ` (3) or `WRITE` (4). `ALL` (2)
   * covers every operation.
   *
   * Type int8, versions 0+.
   * See {@linkcode DescribeAclsResponseAclDescription.operation}.
   */
  operation: number;
  /**
   * An `AclPermissionType`: `DENY` (2) or `ALLOW` (3). If ACLs of both kinds apply to a request, it
   * is denied.
   *
   * Type int8, versions 0+.
   * See {@linkcode DescribeAclsResponseAclDescription.permissionType}.
   */
  permissionType: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeAclsResponse, versions 0-3. */
export interface DescribeAclsResponseResource {
  /**
   * The kind of resource that is protected, as an `AclResourceType`: 2 topic, 3 group, 4 cluster, 5
   * transactional ID, 6 delegation token or, from version 3, 7 user.
   *
   * Type int8, versions 0+.
   *
   * @generated from DescribeAclsResponse.json DescribeAclsResource.ResourceType
   */
  resourceType: number;
  /**
   * The name of the resource, or a prefix of names, depending on `patternType`. The literal name
   * `*` stands for all resources of the type, and the cluster is named `kafka-cluster`.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeAclsResponse.json DescribeAclsResource.ResourceName
   */
  resourceName: string;
  /**
   * How `resourceName` is compared, as an `AclPatternType`: `LITERAL` (3) for the whole name or
   * `PREFIXED` (4) for its start (KIP-290).
   *
   * Type int8, versions 1+, default 3.
   *
   * @generated from DescribeAclsResponse.json DescribeAclsResource.PatternType
   */
  patternType: number;
  /**
   * The ACLs of this resource pattern that match the filter. The pattern can have others that are
   * not listed.
   *
   * Type []AclDescription, versions 0+.
   *
   * @generated from DescribeAclsResponse.json DescribeAclsResource.Acls
   */
  acls: readonly DescribeAclsResponseAclDescription[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeAclsResponseResource. Omitted fields get their default value.
 */
export interface DescribeAclsResponseResourceInit {
  /**
   * The kind of resource that is protected, as an `AclResourceType`: 2 topic, 3 group, 4 cluster, 5
   * transactional ID, 6 delegation token or, from version 3, 7 user.
   *
   * Type int8, versions 0+.
   * See {@linkcode DescribeAclsResponseResource.resourceType}.
   */
  resourceType: number;
  /**
   * The name of the resource, or a prefix of names, depending on `patternType`. The literal name
   * `*` stands for all resources of the type, and the cluster is named `kafka-cluster`.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeAclsResponseResource.resourceName}.
   */
  resourceName: string;
  /**
   * How `resourceName` is compared, as an `AclPatternType`: `LITERAL` (3) for the whole name or
   * `PREFIXED` (4) for its start (KIP-290).
   *
   * Type int8, versions 1+, default 3.
   * See {@linkcode DescribeAclsResponseResource.patternType}.
   */
  patternType?: number | undefined;
  /**
   * The ACLs of this resource pattern that match the filter. The pattern can have others that are
   * not listed.
   *
   * Type []AclDescription, versions 0+.
   * See {@linkcode DescribeAclsResponseResource.acls}.
   */
  acls: readonly DescribeAclsResponseAclDescriptionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the matching ACLs, grouped by resource pattern. SECURITY_DISABLED (54) means that the
 * node has no authorizer, so retrying does not help.
 *
 * A response with API key 29. Versions: 0-3. Flexible versions: 2+.
 */
export interface DescribeAclsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeAclsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 on success, even if nothing matched. Errors include CLUSTER_AUTHORIZATION_FAILED (31), and
   * SECURITY_DISABLED (54) if `authorizer.class.name` is not set.
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeAclsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DescribeAclsResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * One entry for each combination of resource type, name and pattern type that has a matching ACL,
   * in no particular order.
   *
   * Type []DescribeAclsResource, versions 0+.
   *
   * @generated from DescribeAclsResponse.json Resources
   */
  resources: readonly DescribeAclsResponseResource[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the matching ACLs, grouped by resource pattern. SECURITY_DISABLED (54) means that the
 * node has no authorizer, so retrying does not help.
 *
 * The input for encoding DescribeAclsResponse. Omitted fields get their default value.
 */
export interface DescribeAclsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeAclsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 on success, even if nothing matched. Errors include CLUSTER_AUTHORIZATION_FAILED (31), and
   * SECURITY_DISABLED (54) if `authorizer.class.name` is not set.
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeAclsResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DescribeAclsResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * One entry for each combination of resource type, name and pattern type that has a matching ACL,
   * in no particular order.
   *
   * Type []DescribeAclsResource, versions 0+.
   * See {@linkcode DescribeAclsResponse.resources}.
   */
  resources: readonly DescribeAclsResponseResourceInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeAclsResponseAclDescriptionList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeAclsResponseAclDescription[] {
  const flexible = version >= 2;
  const list = allocateList<DescribeAclsResponseAclDescription>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeAclsResponseAclDescription = {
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

function readDescribeAclsResponseResourceList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeAclsResponseResource[] {
  const flexible = version >= 2;
  const list = allocateList<DescribeAclsResponseResource>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeAclsResponseResource = {
      resourceType: readInt8(r, "resourceType"),
      resourceName: readString(r, "resourceName", flexible, decodeCachedText),
      patternType: version >= 1 ? readInt8(r, "patternType") : 3,
      acls: readDescribeAclsResponseAclDescriptionList(
        r,
        readCount(r, "acls", flexible, version >= 2 ? 5 : 6),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeAclsResponse(r: Reader, version: number): DescribeAclsResponse {
  const flexible = version >= 2;
  const m: DescribeAclsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", flexible),
    resources: readDescribeAclsResponseResourceList(
      r,
      readCount(r, "resources", flexible, version >= 2 ? 5 : version >= 1 ? 8 : 7),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeAclsResponseAclDescriptionList(
  w: Writer,
  list: readonly DescribeAclsResponseAclDescriptionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { principal, host, operation, permissionType, unknownTaggedFields } = m;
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

function writeDescribeAclsResponseResourceList(
  w: Writer,
  list: readonly DescribeAclsResponseResourceInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { resourceType, resourceName, patternType = 3, acls, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.PatternType !== undefined || raw.pattern_type !== undefined) {
      checkSpelling(w, m, "patternType");
    }
    writeInt8(w, "resourceType", resourceType);
    writeString(w, "resourceName", resourceName, flexible);
    if (version >= 1) writeInt8(w, "patternType", patternType);
    else requireDefault(w, "patternType", patternType === 3, "1+");
    writeDescribeAclsResponseAclDescriptionList(
      w,
      acls,
      writeCount(w, "acls", acls, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeAclsResponse(w: Writer, m: DescribeAclsResponseInit, version: number): void {
  const flexible = version >= 2;
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    errorMessage = "",
    resources,
    unknownTaggedFields,
  } = m;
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
  writeDescribeAclsResponseResourceList(
    w,
    resources,
    writeCount(w, "resources", resources, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The DescribeAcls API for clients: encodes requests and decodes responses.
 *
 * Lists the ACLs that match a filter (KIP-140). An admin client sends it to any broker or
 * controller, and needs the `DESCRIBE` permission on the cluster. An ACL is returned only if it
 * matches every field.
 *
 * Returns the matching ACLs, grouped by resource pattern. SECURITY_DISABLED (54) means that the
 * node has no authorizer, so retrying does not help.
 *
 * See {@linkcode DescribeAclsRequest} and {@linkcode DescribeAclsResponse} for the fields.
 */
export const DescribeAcls: Api<DescribeAclsRequestInit, DescribeAclsResponse> = {
  name: "DescribeAcls",
  key: 29,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  throttlesFrom: 1,
  requestFields: {
    resourceTypeFilter: true,
    resourceNameFilter: true,
    patternTypeFilter: true,
    principalFilter: true,
    hostFilter: true,
    operation: true,
    permissionType: true,
  },
  encodeRequest: encodeDescribeAclsRequest,
  decodeResponse: decodeDescribeAclsResponse,
  requestWriter: [encodeDescribeAclsRequest, 0, 3, writeDescribeAclsRequest],
  responseReader: [decodeDescribeAclsResponse, 0, 3, readDescribeAclsResponse],
};

/** The DescribeAcls API for servers: decodes requests and encodes responses. */
export const DescribeAclsServer: ServerApi<DescribeAclsRequest, DescribeAclsResponseInit> = {
  name: "DescribeAcls",
  key: 29,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decodeRequest: decodeDescribeAclsRequest,
  encodeResponse: encodeDescribeAclsResponse,
  responseWriter: [encodeDescribeAclsResponse, 0, 3, writeDescribeAclsResponse],
  requestReader: [decodeDescribeAclsRequest, 0, 3, readDescribeAclsRequest],
};

/** Describes DescribeAclsRequest for `formatJson` and `parseJson`. */
export const describeAclsRequestShape: Shape<DescribeAclsRequest> = {
  name: "DescribeAclsRequest",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "resourceTypeFilter", type: "int8", versions: [0, 32767], required: true },
    { name: "resourceNameFilter", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "patternTypeFilter", type: "int8", versions: [1, 32767], default: 3 },
    { name: "principalFilter", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "hostFilter", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "operation", type: "int8", versions: [0, 32767], required: true },
    { name: "permissionType", type: "int8", versions: [0, 32767], required: true },
  ],
};

const describeAclsResponseAclDescriptionShape: StructShape = {
  fields: [
    { name: "principal", type: "string", versions: [0, 32767] },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "operation", type: "int8", versions: [0, 32767] },
    { name: "permissionType", type: "int8", versions: [0, 32767] },
  ],
};

const describeAclsResponseResourceShape: StructShape = {
  fields: [
    { name: "resourceType", type: "int8", versions: [0, 32767] },
    { name: "resourceName", type: "string", versions: [0, 32767] },
    { name: "patternType", type: "int8", versions: [1, 32767], default: 3 },
    {
      name: "acls",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeAclsResponseAclDescriptionShape,
    },
  ],
};

/** Describes DescribeAclsResponse for `formatJson` and `parseJson`. */
export const describeAclsResponseShape: Shape<DescribeAclsResponse> = {
  name: "DescribeAclsResponse",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    {
      name: "resources",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeAclsResponseResourceShape,
    },
  ],
};
