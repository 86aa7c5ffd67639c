// Generated from schemas/clients/AlterConfigs{Request,Response}.json. Do not edit.

/**
 * AlterConfigs (API, key 33), versions 0-2.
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
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt8,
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
  writeInt8,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of an AlterConfigs request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 2.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 2.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeAlterConfigsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterConfigsRequest {
  return runDecode("AlterConfigsRequest", 0, 2, readAlterConfigsRequest, body, version, options);
}

/**
 * Encodes the body of an AlterConfigs request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 2.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeAlterConfigsRequest(
  message: AlterConfigsRequestInit,
  version: number,
): Bytes {
  return runEncode("AlterConfigsRequest", 0, 2, writeAlterConfigsRequest, message, version);
}

/** Both directions of AlterConfigsRequest, for registries. */
export const AlterConfigsRequestCodec: MessageCodec<
  AlterConfigsRequest,
  AlterConfigsRequestInit
> = {
  name: "AlterConfigsRequest",
  type: "request",
  module: "clients",
  apiKey: 33,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeAlterConfigsRequest,
  encode: encodeAlterConfigsRequest,
  write: writeAlterConfigsRequest,
};

/** Part of AlterConfigsRequest, versions 0-2. */
export interface AlterConfigsRequestAlterableConfig {
  /**
   * string, versions 0+.
   *
   * @generated from AlterConfigsRequest.json AlterableConfig.Name
   */
  name: string;
  /**
   * string, versions 0+, nullable 0+, secret.
   *
   * @generated from AlterConfigsRequest.json AlterableConfig.Value
   */
  value: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for AlterConfigsRequestAlterableConfig; fields with a default may be left out.
 */
export interface AlterConfigsRequestAlterableConfigInit {
  /** See {@linkcode AlterConfigsRequestAlterableConfig.name}. */
  name: string;
  /** See {@linkcode AlterConfigsRequestAlterableConfig.value}. */
  value: string | null;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of AlterConfigsRequest, versions 0-2. */
export interface AlterConfigsRequestResource {
  /**
   * int8, versions 0+.
   *
   * @generated from AlterConfigsRequest.json AlterConfigsResource.ResourceType
   */
  resourceType: number;
  /**
   * string, versions 0+.
   *
   * @generated from AlterConfigsRequest.json AlterConfigsResource.ResourceName
   */
  resourceName: string;
  /**
   * []AlterableConfig, versions 0+.
   *
   * @generated from AlterConfigsRequest.json AlterConfigsResource.Configs
   */
  configs: readonly AlterConfigsRequestAlterableConfig[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for AlterConfigsRequestResource; fields with a default may be left out.
 */
export interface AlterConfigsRequestResourceInit {
  /** See {@linkcode AlterConfigsRequestResource.resourceType}. */
  resourceType: number;
  /** See {@linkcode AlterConfigsRequestResource.resourceName}. */
  resourceName: string;
  /** See {@linkcode AlterConfigsRequestResource.configs}. */
  configs: readonly AlterConfigsRequestAlterableConfigInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** AlterConfigsRequest: a request, key 33, versions 0-2, flexible versions 2+. */
export interface AlterConfigsRequest {
  /**
   * []AlterConfigsResource, versions 0+.
   *
   * @generated from AlterConfigsRequest.json Resources
   */
  resources: readonly AlterConfigsRequestResource[];
  /**
   * bool, versions 0+.
   *
   * @generated from AlterConfigsRequest.json ValidateOnly
   */
  validateOnly: boolean;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for AlterConfigsRequest; fields with a default may be left out. */
export interface AlterConfigsRequestInit {
  /** See {@linkcode AlterConfigsRequest.resources}. */
  resources: readonly AlterConfigsRequestResourceInit[];
  /** See {@linkcode AlterConfigsRequest.validateOnly}. */
  validateOnly: boolean;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterConfigsRequestAlterableConfigList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterConfigsRequestAlterableConfig[] {
  const flexible = version >= 2;
  const list = allocateList<AlterConfigsRequestAlterableConfig>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterConfigsRequestAlterableConfig = {
      name: readString(r, "name", flexible, decodeCachedText),
      value: readNullableString(r, "value", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterConfigsRequestResourceList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterConfigsRequestResource[] {
  const flexible = version >= 2;
  const list = allocateList<AlterConfigsRequestResource>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterConfigsRequestResource = {
      resourceType: readInt8(r, "resourceType"),
      resourceName: readString(r, "resourceName", flexible, decodeCachedText),
      configs: readAlterConfigsRequestAlterableConfigList(
        r,
        readCount(r, "configs", flexible, version >= 2 ? 3 : 4),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterConfigsRequest(r: Reader, version: number): AlterConfigsRequest {
  const flexible = version >= 2;
  const m: AlterConfigsRequest = {
    resources: readAlterConfigsRequestResourceList(
      r,
      readCount(r, "resources", flexible, version >= 2 ? 4 : 7),
      version,
    ),
    validateOnly: readBool(r, "validateOnly"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeAlterConfigsRequestAlterableConfigList(
  w: Writer,
  list: readonly AlterConfigsRequestAlterableConfigInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name, value, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeNullableString(w, "value", value, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterConfigsRequestResourceList(
  w: Writer,
  list: readonly AlterConfigsRequestResourceInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { resourceType, resourceName, configs, unknownTaggedFields } = m;
    writeInt8(w, "resourceType", resourceType);
    writeString(w, "resourceName", resourceName, flexible);
    writeAlterConfigsRequestAlterableConfigList(
      w,
      configs,
      writeCount(w, "configs", configs, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterConfigsRequest(w: Writer, m: AlterConfigsRequestInit, version: number): void {
  const flexible = version >= 2;
  const { resources, validateOnly, unknownTaggedFields } = m;
  writeAlterConfigsRequestResourceList(
    w,
    resources,
    writeCount(w, "resources", resources, flexible),
    version,
  );
  writeBool(w, "validateOnly", validateOnly);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of an AlterConfigs response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 2.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 2.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeAlterConfigsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterConfigsResponse {
  return runDecode("AlterConfigsResponse", 0, 2, readAlterConfigsResponse, body, version, options);
}

/**
 * Encodes the body of an AlterConfigs response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 2.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeAlterConfigsResponse(
  message: AlterConfigsResponseInit,
  version: number,
): Bytes {
  return runEncode("AlterConfigsResponse", 0, 2, writeAlterConfigsResponse, message, version);
}

/** Both directions of AlterConfigsResponse, for registries. */
export const AlterConfigsResponseCodec: MessageCodec<
  AlterConfigsResponse,
  AlterConfigsResponseInit
> = {
  name: "AlterConfigsResponse",
  type: "response",
  module: "clients",
  apiKey: 33,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeAlterConfigsResponse,
  encode: encodeAlterConfigsResponse,
  write: writeAlterConfigsResponse,
};

/** Part of AlterConfigsResponse, versions 0-2. */
export interface AlterConfigsResponseResourceResponse {
  /**
   * int16, versions 0+.
   *
   * @generated from AlterConfigsResponse.json AlterConfigsResourceResponse.ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from AlterConfigsResponse.json AlterConfigsResourceResponse.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * int8, versions 0+.
   *
   * @generated from AlterConfigsResponse.json AlterConfigsResourceResponse.ResourceType
   */
  resourceType: number;
  /**
   * string, versions 0+.
   *
   * @generated from AlterConfigsResponse.json AlterConfigsResourceResponse.ResourceName
   */
  resourceName: string;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for AlterConfigsResponseResourceResponse; fields with a default may be left out.
 */
export interface AlterConfigsResponseResourceResponseInit {
  /** See {@linkcode AlterConfigsResponseResourceResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode AlterConfigsResponseResourceResponse.errorMessage}. */
  errorMessage: string | null;
  /** See {@linkcode AlterConfigsResponseResourceResponse.resourceType}. */
  resourceType: number;
  /** See {@linkcode AlterConfigsResponseResourceResponse.resourceName}. */
  resourceName: string;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** AlterConfigsResponse: a response, key 33, versions 0-2, flexible versions 2+. */
export interface AlterConfigsResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from AlterConfigsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * []AlterConfigsResourceResponse, versions 0+.
   *
   * @generated from AlterConfigsResponse.json Responses
   */
  responses: readonly AlterConfigsResponseResourceResponse[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for AlterConfigsResponse; fields with a default may be left out. */
export interface AlterConfigsResponseInit {
  /** See {@linkcode AlterConfigsResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode AlterConfigsResponse.responses}. */
  responses: readonly AlterConfigsResponseResourceResponseInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterConfigsResponseResourceResponseList(
  r: Reader,
  n: number,
  version: number,
): readonly AlterConfigsResponseResourceResponse[] {
  const flexible = version >= 2;
  const list = allocateList<AlterConfigsResponseResourceResponse>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterConfigsResponseResourceResponse = {
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", flexible),
      resourceType: readInt8(r, "resourceType"),
      resourceName: readString(r, "resourceName", flexible, decodeCachedText),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterConfigsResponse(r: Reader, version: number): AlterConfigsResponse {
  const flexible = version >= 2;
  const m: AlterConfigsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    responses: readAlterConfigsResponseResourceResponseList(
      r,
      readCount(r, "responses", flexible, version >= 2 ? 6 : 7),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeAlterConfigsResponseResourceResponseList(
  w: Writer,
  list: readonly AlterConfigsResponseResourceResponseInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { errorCode, errorMessage, resourceType, resourceName, unknownTaggedFields } = m;
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, flexible);
    writeInt8(w, "resourceType", resourceType);
    writeString(w, "resourceName", resourceName, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterConfigsResponse(w: Writer, m: AlterConfigsResponseInit, version: number): void {
  const flexible = version >= 2;
  const { throttleTimeMs, responses, unknownTaggedFields } = m;
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeAlterConfigsResponseResourceResponseList(
    w,
    responses,
    writeCount(w, "responses", responses, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The client's half of AlterConfigs. */
export const AlterConfigs: Api<AlterConfigsRequestInit, AlterConfigsResponse> = {
  name: "AlterConfigs",
  key: 33,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  throttlesFrom: 1,
  encodeRequest: encodeAlterConfigsRequest,
  decodeResponse: decodeAlterConfigsResponse,
};

/** The broker's half of AlterConfigs. */
export const AlterConfigsServer: ServerApi<AlterConfigsRequest, AlterConfigsResponseInit> = {
  name: "AlterConfigs",
  key: 33,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decodeRequest: decodeAlterConfigsRequest,
  encodeResponse: encodeAlterConfigsResponse,
};

const alterConfigsRequestAlterableConfigShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "value", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

const alterConfigsRequestResourceShape: StructShape = {
  fields: [
    { name: "resourceType", type: "int8", versions: [0, 32767] },
    { name: "resourceName", type: "string", versions: [0, 32767] },
    {
      name: "configs",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterConfigsRequestAlterableConfigShape,
    },
  ],
};

/** The shape of AlterConfigsRequest. */
export const alterConfigsRequestShape: Shape = {
  name: "AlterConfigsRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    {
      name: "resources",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterConfigsRequestResourceShape,
    },
    { name: "validateOnly", type: "bool", versions: [0, 32767] },
  ],
};

const alterConfigsResponseResourceResponseShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "resourceType", type: "int8", versions: [0, 32767] },
    { name: "resourceName", type: "string", versions: [0, 32767] },
  ],
};

/** The shape of AlterConfigsResponse. */
export const alterConfigsResponseShape: Shape = {
  name: "AlterConfigsResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterConfigsResponseResourceResponseShape,
    },
  ],
};
