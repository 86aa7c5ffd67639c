// Generated from schemas/clients/CreateAcls{Request,Response}.json. Do not edit.

/**
 * The CreateAcls API (key 30), versions 0-3.
 *
 * Adds ACLs, which allow or deny a principal an operation on a resource (KIP-140). An admin
 * client sends it to any broker, which forwards it to the active controller, and needs the
 * `ALTER` permission on the cluster. Creating an ACL that already exists succeeds and changes
 * nothing.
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
 * Decodes a CreateAclsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeCreateAclsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): CreateAclsRequest {
  return runDecode("CreateAclsRequest", 0, 3, readCreateAclsRequest, body, version, options);
}

/**
 * Encodes a CreateAclsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 3.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeCreateAclsRequest(message: CreateAclsRequestInit, version: number): Bytes {
  return runEncode("CreateAclsRequest", 0, 3, writeCreateAclsRequest, message, version);
}

/** The codec of CreateAclsRequest, for registries and tracing. */
export const CreateAclsRequestCodec: MessageCodec<CreateAclsRequest, CreateAclsRequestInit> = {
  name: "CreateAclsRequest",
  type: "request",
  module: "clients",
  apiKey: 30,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeCreateAclsRequest,
  encode: encodeCreateAclsRequest,
};

/** A struct in CreateAclsRequest, versions 0-3. */
export interface CreateAclsRequestAclCreation {
  /**
   * The kind of resource to protect, as an `AclResourceType`: 2 topic, 3 group, 4 cluster, 5
   * transactional ID, 6 delegation token or, from version 3, 7 user. `ANY` (1) is only for filters.
   *
   * Type int8, versions 0+.
   *
   * @generated from CreateAclsRequest.json AclCreation.ResourceType
   */
  resourceType: number;
  /**
   * The name of the resource, or a prefix of names, which must not be empty. The literal name `*`
   * stands for all resources of the type, and the cluster is named `kafka-cluster`.
   *
   * Type string, versions 0+.
   *
   * @generated from CreateAclsRequest.json AclCreation.ResourceName
   */
  resourceName: string;
  /**
   * How `resourceName` is compared, as an `AclPatternType`: `LITERAL` (3) for the whole name or
   * `PREFIXED` (4) for its start (KIP-290). The other types are only for filters.
   *
   * Type int8, versions 1+, default 3.
   *
   * @generated from CreateAclsRequest.json AclCreation.ResourcePatternType
   */
  resourcePatternType: number;
  /**
   * Whom the ACL applies to, as a type and a name separated by a colon, such as `User:alice`.
   * `User:*` stands for all users.
   *
   * Type string, versions 0+.
   *
   * @generated from CreateAclsRequest.json AclCreation.Principal
   */
  principal: string;
  /**
   * The clients that the ACL applies to: an IP address, `*` for all addresses or, from Kafka 4.4, a
   * CIDR range. The standard authorizer does not resolve host names.
   *
   * Type string, versions 0+.
   *
   * @generated from CreateAclsRequest.json AclCreation.Host
   */
  host: string;
  /**
   * The `AclOperation` to allow or deny, such as `READ` (3) or `WRITE` (4). `ALL` (2) covers every
   * operation, and `ANY` (1) is only for filters.
   *
   * Type int8, versions 0+.
   *
   * @generated from CreateAclsRequest.json AclCreation.Operation
   */
  operation: number;
  /**
   * An `AclPermissionType`: `DENY` (2) or `ALLOW` (3). If ACLs of both kinds apply to a request, it
   * is denied.
   *
   * Type int8, versions 0+.
   *
   * @generated from CreateAclsRequest.json AclCreation.PermissionType
   */
  permissionType: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding CreateAclsRequestAclCreation. Omitted fields get their default value.
 */
export interface CreateAclsRequestAclCreationInit {
  /**
   * The kind of resource to protect, as an `AclResourceType`: 2 topic, 3 group, 4 cluster, 5
   * transactional ID, 6 delegation token or, from version 3, 7 user. `ANY` (1) is only for filters.
   *
   * Type int8, versions 0+.
   * See {@linkcode CreateAclsRequestAclCreation.resourceType}.
   */
  resourceType: number;
  /**
   * The name of the resource, or a prefix of names, which must not be empty. The literal name `*`
   * stands for all resources of the type, and the cluster is named `kafka-cluster`.
   *
   * Type string, versions 0+.
   * See {@linkcode CreateAclsRequestAclCreation.resourceName}.
   */
  resourceName: string;
  /**
   * How `resourceName` is compared, as an `AclPatternType`: `LITERAL` (3) for the whole name or
   * `PREFIXED` (4) for its start (KIP-290). The other types are only for filters.
   *
   * Type int8, versions 1+, default 3.
   * See {@linkcode CreateAclsRequestAclCreation.resourcePatternType}.
   */
  resourcePatternType?: number | undefined;
  /**
   * Whom the ACL applies to, as a type and a name separated by a colon, such as `User:alice`.
   * `User:*` stands for all users.
   *
   * Type string, versions 0+.
   * See {@linkcode CreateAclsRequestAclCreation.principal}.
   */
  principal: string;
  /**
   * The clients that the ACL applies to: an IP address, `*` for all addresses or, from Kafka 4.4, a
   * CIDR range. The standard authorizer does not resolve host names.
   *
   * Type string, versions 0+.
   * See {@linkcode CreateAclsRequestAclCreation.host}.
   */
  host: string;
  /**
   * The `AclOperation` to allow or deny, such as `READ` (3) or `WRITE` (4). `ALL` (2) covers every
   * operation, and `ANY` (1) is only for filters.
   *
   * Type int8, versions 0+.
   * See {@linkcode CreateAclsRequestAclCreation.operation}.
   */
  operation: number;
  /**
   * An `AclPermissionType`: `DENY` (2) or `ALLOW` (3). If ACLs of both kinds apply to a request, it
   * is denied.
   *
   * Type int8, versions 0+.
   * See {@linkcode CreateAclsRequestAclCreation.permissionType}.
   */
  permissionType: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Adds ACLs, which allow or deny a principal an operation on a resource (KIP-140). An admin
 * client sends it to any broker, which forwards it to the active controller, and needs the
 * `ALTER` permission on the cluster. Creating an ACL that already exists succeeds and changes
 * nothing.
 *
 * A request with API key 30. Versions: 0-3. Flexible versions: 2+.
 */
export interface CreateAclsRequest {
  /**
   * The ACLs to add, each for one principal, host and operation. The response has one result for
   * each, in the same order.
   *
   * Type []AclCreation, versions 0+.
   *
   * @generated from CreateAclsRequest.json Creations
   */
  creations: readonly CreateAclsRequestAclCreation[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Adds ACLs, which allow or deny a principal an operation on a resource (KIP-140). An admin
 * client sends it to any broker, which forwards it to the active controller, and needs the
 * `ALTER` permission on the cluster. Creating an ACL that already exists succeeds and changes
 * nothing.
 *
 * The input for encoding CreateAclsRequest. Omitted fields get their default value.
 */
export interface CreateAclsRequestInit {
  /**
   * The ACLs to add, each for one principal, host and operation. The response has one result for
   * each, in the same order.
   *
   * Type []AclCreation, versions 0+.
   * See {@linkcode CreateAclsRequest.creations}.
   */
  creations: readonly CreateAclsRequestAclCreationInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readCreateAclsRequestAclCreationList(
  r: Reader,
  n: number,
  version: number,
): readonly CreateAclsRequestAclCreation[] {
  const flexible = version >= 2;
  const list = allocateList<CreateAclsRequestAclCreation>(r, n, 88);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: CreateAclsRequestAclCreation = {
      resourceType: readInt8(r, "resourceType"),
      resourceName: readString(r, "resourceName", flexible, decodeCachedText),
      resourcePatternType: version >= 1 ? readInt8(r, "resourcePatternType") : 3,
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

function readCreateAclsRequest(r: Reader, version: number): CreateAclsRequest {
  const flexible = version >= 2;
  const m: CreateAclsRequest = {
    creations: readCreateAclsRequestAclCreationList(
      r,
      readCount(r, "creations", flexible, version >= 2 ? 8 : version >= 1 ? 10 : 9),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeCreateAclsRequestAclCreationList(
  w: Writer,
  list: readonly CreateAclsRequestAclCreationInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      resourceType,
      resourceName,
      resourcePatternType = 3,
      principal,
      host,
      operation,
      permissionType,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ResourcePatternType !== undefined || raw.resource_pattern_type !== undefined) {
      checkSpelling(w, m, "resourcePatternType");
    }
    writeInt8(w, "resourceType", resourceType);
    writeString(w, "resourceName", resourceName, flexible);
    if (version >= 1) writeInt8(w, "resourcePatternType", resourcePatternType);
    else requireDefault(w, "resourcePatternType", resourcePatternType === 3, "1+");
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

function writeCreateAclsRequest(w: Writer, m: CreateAclsRequestInit, version: number): void {
  const flexible = version >= 2;
  const { creations, unknownTaggedFields } = m;
  writeCreateAclsRequestAclCreationList(
    w,
    creations,
    writeCount(w, "creations", creations, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a CreateAclsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeCreateAclsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): CreateAclsResponse {
  return runDecode("CreateAclsResponse", 0, 3, readCreateAclsResponse, body, version, options);
}

/**
 * Encodes a CreateAclsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 3.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeCreateAclsResponse(message: CreateAclsResponseInit, version: number): Bytes {
  return runEncode("CreateAclsResponse", 0, 3, writeCreateAclsResponse, message, version);
}

/** The codec of CreateAclsResponse, for registries and tracing. */
export const CreateAclsResponseCodec: MessageCodec<CreateAclsResponse, CreateAclsResponseInit> = {
  name: "CreateAclsResponse",
  type: "response",
  module: "clients",
  apiKey: 30,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeCreateAclsResponse,
  encode: encodeCreateAclsResponse,
};

/** A struct in CreateAclsResponse, versions 0-3. */
export interface CreateAclsResponseAclCreationResult {
  /**
   * 0 if the ACL was created or already existed. Errors include CLUSTER_AUTHORIZATION_FAILED (31),
   * SECURITY_DISABLED (54), and INVALID_REQUEST (42) for a malformed ACL.
   *
   * Type int16, versions 0+.
   *
   * @generated from CreateAclsResponse.json AclCreationResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from CreateAclsResponse.json AclCreationResult.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding CreateAclsResponseAclCreationResult. Omitted fields get their default value.
 */
export interface CreateAclsResponseAclCreationResultInit {
  /**
   * 0 if the ACL was created or already existed. Errors include CLUSTER_AUTHORIZATION_FAILED (31),
   * SECURITY_DISABLED (54), and INVALID_REQUEST (42) for a malformed ACL.
   *
   * Type int16, versions 0+.
   * See {@linkcode CreateAclsResponseAclCreationResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode CreateAclsResponseAclCreationResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns whether each ACL was created. Brokers apply new ACLs asynchronously, so they may not be
 * in effect everywhere yet. SECURITY_DISABLED (54) means that no authorizer is configured, so
 * retrying does not help.
 *
 * A response with API key 30. Versions: 0-3. Flexible versions: 2+.
 */
export interface CreateAclsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from CreateAclsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One result for each entry of `creations`, in the same order. Only its position identifies the
   * ACL.
   *
   * Type []AclCreationResult, versions 0+.
   *
   * @generated from CreateAclsResponse.json Results
   */
  results: readonly CreateAclsResponseAclCreationResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns whether each ACL was created. Brokers apply new ACLs asynchronously, so they may not be
 * in effect everywhere yet. SECURITY_DISABLED (54) means that no authorizer is configured, so
 * retrying does not help.
 *
 * The input for encoding CreateAclsResponse. Omitted fields get their default value.
 */
export interface CreateAclsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode CreateAclsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One result for each entry of `creations`, in the same order. Only its position identifies the
   * ACL.
   *
   * Type []AclCreationResult, versions 0+.
   * See {@linkcode CreateAclsResponse.results}.
   */
  results: readonly CreateAclsResponseAclCreationResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readCreateAclsResponseAclCreationResultList(
  r: Reader,
  n: number,
  version: number,
): readonly CreateAclsResponseAclCreationResult[] {
  const flexible = version >= 2;
  const list = allocateList<CreateAclsResponseAclCreationResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: CreateAclsResponseAclCreationResult = {
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readCreateAclsResponse(r: Reader, version: number): CreateAclsResponse {
  const flexible = version >= 2;
  const m: CreateAclsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    results: readCreateAclsResponseAclCreationResultList(
      r,
      readCount(r, "results", flexible, 4),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeCreateAclsResponseAclCreationResultList(
  w: Writer,
  list: readonly CreateAclsResponseAclCreationResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterStruct(i, m);
    const { errorCode = 0, errorMessage = "", unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeCreateAclsResponse(w: Writer, m: CreateAclsResponseInit, version: number): void {
  const flexible = version >= 2;
  const { throttleTimeMs = 0, results, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeCreateAclsResponseAclCreationResultList(
    w,
    results,
    writeCount(w, "results", results, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The CreateAcls API for clients: encodes requests and decodes responses.
 *
 * Adds ACLs, which allow or deny a principal an operation on a resource (KIP-140). An admin
 * client sends it to any broker, which forwards it to the active controller, and needs the
 * `ALTER` permission on the cluster. Creating an ACL that already exists succeeds and changes
 * nothing.
 *
 * Returns whether each ACL was created. Brokers apply new ACLs asynchronously, so they may not be
 * in effect everywhere yet. SECURITY_DISABLED (54) means that no authorizer is configured, so
 * retrying does not help.
 *
 * See {@linkcode CreateAclsRequest} and {@linkcode CreateAclsResponse} for the fields.
 */
export const CreateAcls: Api<CreateAclsRequestInit, CreateAclsResponse> = {
  name: "CreateAcls",
  key: 30,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  throttlesFrom: 1,
  requestFields: {
    creations: [{
      resourceType: true,
      resourceName: true,
      resourcePatternType: true,
      principal: true,
      host: true,
      operation: true,
      permissionType: true,
    }],
  },
  encodeRequest: encodeCreateAclsRequest,
  decodeResponse: decodeCreateAclsResponse,
  requestWriter: [encodeCreateAclsRequest, 0, 3, writeCreateAclsRequest],
  responseReader: [decodeCreateAclsResponse, 0, 3, readCreateAclsResponse],
};

/** The CreateAcls API for servers: decodes requests and encodes responses. */
export const CreateAclsServer: ServerApi<CreateAclsRequest, CreateAclsResponseInit> = {
  name: "CreateAcls",
  key: 30,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decodeRequest: decodeCreateAclsRequest,
  encodeResponse: encodeCreateAclsResponse,
  responseWriter: [encodeCreateAclsResponse, 0, 3, writeCreateAclsResponse],
  requestReader: [decodeCreateAclsRequest, 0, 3, readCreateAclsRequest],
};

const createAclsRequestAclCreationShape: StructShape = {
  fields: [
    { name: "resourceType", type: "int8", versions: [0, 32767], required: true },
    { name: "resourceName", type: "string", versions: [0, 32767], required: true },
    { name: "resourcePatternType", type: "int8", versions: [1, 32767], default: 3 },
    { name: "principal", type: "string", versions: [0, 32767], required: true },
    { name: "host", type: "string", versions: [0, 32767], required: true },
    { name: "operation", type: "int8", versions: [0, 32767], required: true },
    { name: "permissionType", type: "int8", versions: [0, 32767], required: true },
  ],
};

/** Describes CreateAclsRequest for `formatJson` and `parseJson`. */
export const createAclsRequestShape: Shape<CreateAclsRequest> = {
  name: "CreateAclsRequest",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    {
      name: "creations",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: createAclsRequestAclCreationShape,
      required: true,
    },
  ],
};

const createAclsResponseAclCreationResultShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

/** Describes CreateAclsResponse for `formatJson` and `parseJson`. */
export const createAclsResponseShape: Shape<CreateAclsResponse> = {
  name: "CreateAclsResponse",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: createAclsResponseAclCreationResultShape,
    },
  ],
};
