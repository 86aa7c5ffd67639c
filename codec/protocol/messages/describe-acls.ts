// Generated from schemas/clients/DescribeAcls{Request,Response}.json. Do not edit.

/**
 * DescribeAcls (API, key 29), versions 0-3.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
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
 * Decodes the body of a DescribeAcls request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 3.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 3.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeDescribeAclsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeAclsRequest {
  return runDecode("DescribeAclsRequest", 0, 3, readDescribeAclsRequest, body, version, options);
}

/**
 * Encodes the body of a DescribeAcls request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 3.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeDescribeAclsRequest(
  message: DescribeAclsRequestInit,
  version: number,
): Bytes {
  return runEncode("DescribeAclsRequest", 0, 3, writeDescribeAclsRequest, message, version);
}

/** Both directions of DescribeAclsRequest, for registries. */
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
  write: writeDescribeAclsRequest,
};

/** DescribeAclsRequest: a request, key 29, versions 0-3, flexible versions 2+. */
export interface DescribeAclsRequest {
  /**
   * int8, versions 0+.
   *
   * @generated from DescribeAclsRequest.json ResourceTypeFilter
   */
  resourceTypeFilter: number;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from DescribeAclsRequest.json ResourceNameFilter
   */
  resourceNameFilter: string | null;
  /**
   * int8, versions 1+, default 3.
   *
   * @generated from DescribeAclsRequest.json PatternTypeFilter
   */
  patternTypeFilter: number;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from DescribeAclsRequest.json PrincipalFilter
   */
  principalFilter: string | null;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from DescribeAclsRequest.json HostFilter
   */
  hostFilter: string | null;
  /**
   * int8, versions 0+.
   *
   * @generated from DescribeAclsRequest.json Operation
   */
  operation: number;
  /**
   * int8, versions 0+.
   *
   * @generated from DescribeAclsRequest.json PermissionType
   */
  permissionType: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for DescribeAclsRequest; fields with a default may be left out. */
export interface DescribeAclsRequestInit {
  /** See {@linkcode DescribeAclsRequest.resourceTypeFilter}. */
  resourceTypeFilter: number;
  /** See {@linkcode DescribeAclsRequest.resourceNameFilter}. */
  resourceNameFilter: string | null;
  /** See {@linkcode DescribeAclsRequest.patternTypeFilter}. */
  patternTypeFilter?: number | undefined;
  /** See {@linkcode DescribeAclsRequest.principalFilter}. */
  principalFilter: string | null;
  /** See {@linkcode DescribeAclsRequest.hostFilter}. */
  hostFilter: string | null;
  /** See {@linkcode DescribeAclsRequest.operation}. */
  operation: number;
  /** See {@linkcode DescribeAclsRequest.permissionType}. */
  permissionType: number;
  /** Further tagged fields, in any order; none of them known to the version. */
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
    resourceNameFilter,
    patternTypeFilter = 3,
    principalFilter,
    hostFilter,
    operation,
    permissionType,
    unknownTaggedFields,
  } = m;
  writeInt8(w, "resourceTypeFilter", resourceTypeFilter);
  writeNullableString(w, "resourceNameFilter", resourceNameFilter, flexible);
  if (version >= 1) writeInt8(w, "patternTypeFilter", patternTypeFilter);
  else requireDefault(w, "patternTypeFilter", patternTypeFilter === 3, "1+");
  writeNullableString(w, "principalFilter", principalFilter, flexible);
  writeNullableString(w, "hostFilter", hostFilter, flexible);
  const atOperation = w.reserve(2);
  putInt8(w, atOperation, "operation", operation);
  putInt8(w, atOperation + 1, "permissionType", permissionType);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a DescribeAcls response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 3.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 3.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeDescribeAclsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeAclsResponse {
  return runDecode("DescribeAclsResponse", 0, 3, readDescribeAclsResponse, body, version, options);
}

/**
 * Encodes the body of a DescribeAcls response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 3.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeDescribeAclsResponse(
  message: DescribeAclsResponseInit,
  version: number,
): Bytes {
  return runEncode("DescribeAclsResponse", 0, 3, writeDescribeAclsResponse, message, version);
}

/** Both directions of DescribeAclsResponse, for registries. */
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
  write: writeDescribeAclsResponse,
};

/** Part of DescribeAclsResponse, versions 0-3. */
export interface DescribeAclsResponseAclDescription {
  /**
   * string, versions 0+.
   *
   * @generated from DescribeAclsResponse.json AclDescription.Principal
   */
  principal: string;
  /**
   * string, versions 0+.
   *
   * @generated from DescribeAclsResponse.json AclDescription.Host
   */
  host: string;
  /**
   * int8, versions 0+.
   *
   * @generated from DescribeAclsResponse.json AclDescription.Operation
   */
  operation: number;
  /**
   * int8, versions 0+.
   *
   * @generated from DescribeAclsResponse.json AclDescription.PermissionType
   */
  permissionType: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DescribeAclsResponseAclDescription; fields with a default may be left out.
 */
export interface DescribeAclsResponseAclDescriptionInit {
  /** See {@linkcode DescribeAclsResponseAclDescription.principal}. */
  principal: string;
  /** See {@linkcode DescribeAclsResponseAclDescription.host}. */
  host: string;
  /** See {@linkcode DescribeAclsResponseAclDescription.operation}. */
  operation: number;
  /** See {@linkcode DescribeAclsResponseAclDescription.permissionType}. */
  permissionType: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of DescribeAclsResponse, versions 0-3. */
export interface DescribeAclsResponseResource {
  /**
   * int8, versions 0+.
   *
   * @generated from DescribeAclsResponse.json DescribeAclsResource.ResourceType
   */
  resourceType: number;
  /**
   * string, versions 0+.
   *
   * @generated from DescribeAclsResponse.json DescribeAclsResource.ResourceName
   */
  resourceName: string;
  /**
   * int8, versions 1+, default 3.
   *
   * @generated from DescribeAclsResponse.json DescribeAclsResource.PatternType
   */
  patternType: number;
  /**
   * []AclDescription, versions 0+.
   *
   * @generated from DescribeAclsResponse.json DescribeAclsResource.Acls
   */
  acls: readonly DescribeAclsResponseAclDescription[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DescribeAclsResponseResource; fields with a default may be left out.
 */
export interface DescribeAclsResponseResourceInit {
  /** See {@linkcode DescribeAclsResponseResource.resourceType}. */
  resourceType: number;
  /** See {@linkcode DescribeAclsResponseResource.resourceName}. */
  resourceName: string;
  /** See {@linkcode DescribeAclsResponseResource.patternType}. */
  patternType?: number | undefined;
  /** See {@linkcode DescribeAclsResponseResource.acls}. */
  acls: readonly DescribeAclsResponseAclDescriptionInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** DescribeAclsResponse: a response, key 29, versions 0-3, flexible versions 2+. */
export interface DescribeAclsResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from DescribeAclsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from DescribeAclsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from DescribeAclsResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * []DescribeAclsResource, versions 0+.
   *
   * @generated from DescribeAclsResponse.json Resources
   */
  resources: readonly DescribeAclsResponseResource[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for DescribeAclsResponse; fields with a default may be left out. */
export interface DescribeAclsResponseInit {
  /** See {@linkcode DescribeAclsResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode DescribeAclsResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode DescribeAclsResponse.errorMessage}. */
  errorMessage: string | null;
  /** See {@linkcode DescribeAclsResponse.resources}. */
  resources: readonly DescribeAclsResponseResourceInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
    const { principal, host, operation, permissionType, unknownTaggedFields } = m;
    writeString(w, "principal", principal, flexible);
    writeString(w, "host", host, flexible);
    const atOperation = w.reserve(2);
    putInt8(w, atOperation, "operation", operation);
    putInt8(w, atOperation + 1, "permissionType", permissionType);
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
    w.intoElement(i, m);
    const { resourceType, resourceName, patternType = 3, acls, unknownTaggedFields } = m;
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
  const { throttleTimeMs, errorCode, errorMessage, resources, unknownTaggedFields } = m;
  const atThrottleTimeMs = w.reserve(6);
  putInt32(w, atThrottleTimeMs, "throttleTimeMs", throttleTimeMs);
  putInt16(w, atThrottleTimeMs + 4, "errorCode", errorCode);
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

/** The client's half of DescribeAcls. */
export const DescribeAcls: Api<DescribeAclsRequestInit, DescribeAclsResponse> = {
  name: "DescribeAcls",
  key: 29,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  throttlesFrom: 1,
  encodeRequest: encodeDescribeAclsRequest,
  decodeResponse: decodeDescribeAclsResponse,
};

/** The broker's half of DescribeAcls. */
export const DescribeAclsServer: ServerApi<DescribeAclsRequest, DescribeAclsResponseInit> = {
  name: "DescribeAcls",
  key: 29,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decodeRequest: decodeDescribeAclsRequest,
  encodeResponse: encodeDescribeAclsResponse,
};

/** The shape of DescribeAclsRequest. */
export const describeAclsRequestShape: Shape = {
  name: "DescribeAclsRequest",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "resourceTypeFilter", type: "int8", versions: [0, 32767] },
    { name: "resourceNameFilter", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "patternTypeFilter", type: "int8", versions: [1, 32767], default: 3 },
    { name: "principalFilter", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "hostFilter", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "operation", type: "int8", versions: [0, 32767] },
    { name: "permissionType", type: "int8", versions: [0, 32767] },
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

/** The shape of DescribeAclsResponse. */
export const describeAclsResponseShape: Shape = {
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
