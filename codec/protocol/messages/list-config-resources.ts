// Generated from schemas/clients/ListConfigResources{Request,Response}.json. Do not edit.

/**
 * The ListConfigResources API (key 74), versions 0-1.
 *
 * An admin client sends this to any broker to list the resources whose configs it can read with
 * DescribeConfigs. Version 0 was named ListClientMetricsResources and lists only client metrics
 * subscriptions (KIP-714), and version 1 adds the other types (KIP-1142). It requires
 * `DESCRIBE_CONFIGS` on the cluster.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  putInt16,
  putInt32,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt8,
  readList,
  readString,
  readTags,
  requireDefault,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt8,
  writeList,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ListConfigResourcesRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeListConfigResourcesRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListConfigResourcesRequest {
  return runDecode(
    "ListConfigResourcesRequest",
    0,
    1,
    readListConfigResourcesRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ListConfigResourcesRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeListConfigResourcesRequest(
  message: ListConfigResourcesRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ListConfigResourcesRequest",
    0,
    1,
    writeListConfigResourcesRequest,
    message,
    version,
  );
}

/** The codec of ListConfigResourcesRequest, for registries and tracing. */
export const ListConfigResourcesRequestCodec: MessageCodec<
  ListConfigResourcesRequest,
  ListConfigResourcesRequestInit
> = {
  name: "ListConfigResourcesRequest",
  type: "request",
  module: "clients",
  apiKey: 74,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeListConfigResourcesRequest,
  encode: encodeListConfigResourcesRequest,
};

/**
 * An admin client sends this to any broker to list the resources whose configs it can read with
 * DescribeConfigs. Version 0 was named ListClientMetricsResources and lists only client metrics
 * subscriptions (KIP-714), and version 1 adds the other types (KIP-1142). It requires
 * `DESCRIBE_CONFIGS` on the cluster.
 *
 * A request with API key 74. Versions: 0-1. Flexible versions: 0+.
 */
export interface ListConfigResourcesRequest {
  /**
   * The `ConfigResourceType` values to list: `TOPIC` (2), `BROKER` (4), `BROKER_LOGGER` (8),
   * `CLIENT_METRICS` (16) or `GROUP` (32). An empty list selects all of them, and any other value
   * fails with UNSUPPORTED_VERSION (35).
   *
   * Type []int8, versions 1+.
   *
   * @generated from ListConfigResourcesRequest.json ResourceTypes
   */
  resourceTypes: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to any broker to list the resources whose configs it can read with
 * DescribeConfigs. Version 0 was named ListClientMetricsResources and lists only client metrics
 * subscriptions (KIP-714), and version 1 adds the other types (KIP-1142). It requires
 * `DESCRIBE_CONFIGS` on the cluster.
 *
 * The input for encoding ListConfigResourcesRequest. Omitted fields get their default value.
 */
export interface ListConfigResourcesRequestInit {
  /**
   * The `ConfigResourceType` values to list: `TOPIC` (2), `BROKER` (4), `BROKER_LOGGER` (8),
   * `CLIENT_METRICS` (16) or `GROUP` (32). An empty list selects all of them, and any other value
   * fails with UNSUPPORTED_VERSION (35).
   *
   * Type []int8, versions 1+.
   * See {@linkcode ListConfigResourcesRequest.resourceTypes}.
   */
  resourceTypes?: readonly number[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readListConfigResourcesRequest(r: Reader, version: number): ListConfigResourcesRequest {
  const m: ListConfigResourcesRequest = {
    resourceTypes: version >= 1 ? readList(r, readCount(r, "resourceTypes", COMPACT, 1), readInt8)
      : EMPTY,
  };
  readTags(r, m);
  return m;
}

function writeListConfigResourcesRequest(
  w: Writer,
  m: ListConfigResourcesRequestInit,
  version: number,
): void {
  const { resourceTypes = EMPTY, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ResourceTypes !== undefined || raw.resource_types !== undefined) {
    checkSpelling(w, m, "resourceTypes");
  }
  if (version >= 1) {
    writeList(w, resourceTypes, writeCount(w, "resourceTypes", resourceTypes, COMPACT), writeInt8);
  }
  else requireDefault(w, "resourceTypes", isEmptyList(resourceTypes), "1+");
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a ListConfigResourcesResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeListConfigResourcesResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListConfigResourcesResponse {
  return runDecode(
    "ListConfigResourcesResponse",
    0,
    1,
    readListConfigResourcesResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ListConfigResourcesResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeListConfigResourcesResponse(
  message: ListConfigResourcesResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ListConfigResourcesResponse",
    0,
    1,
    writeListConfigResourcesResponse,
    message,
    version,
  );
}

/** The codec of ListConfigResourcesResponse, for registries and tracing. */
export const ListConfigResourcesResponseCodec: MessageCodec<
  ListConfigResourcesResponse,
  ListConfigResourcesResponseInit
> = {
  name: "ListConfigResourcesResponse",
  type: "response",
  module: "clients",
  apiKey: 74,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeListConfigResourcesResponse,
  encode: encodeListConfigResourcesResponse,
};

/** A struct in ListConfigResourcesResponse, versions 0-1. */
export interface ListConfigResourcesResponseConfigResource {
  /**
   * The name to pass to DescribeConfigs: a topic name, a group ID, the name of a client metrics
   * subscription, or a node ID in decimal for a broker or its loggers.
   *
   * Type string, versions 0+.
   *
   * @generated from ListConfigResourcesResponse.json ConfigResource.ResourceName
   */
  resourceName: string;
  /**
   * A `ConfigResourceType`: `TOPIC` (2), `BROKER` (4), `BROKER_LOGGER` (8), `CLIENT_METRICS` (16)
   * or `GROUP` (32). In version 0, every resource is `CLIENT_METRICS`.
   *
   * Type int8, versions 1+, default 16, ignorable.
   *
   * @generated from ListConfigResourcesResponse.json ConfigResource.ResourceType
   */
  resourceType: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ListConfigResourcesResponseConfigResource. Omitted fields get their default value.
 */
export interface ListConfigResourcesResponseConfigResourceInit {
  /**
   * The name to pass to DescribeConfigs: a topic name, a group ID, the name of a client metrics
   * subscription, or a node ID in decimal for a broker or its loggers.
   *
   * Type string, versions 0+.
   * See {@linkcode ListConfigResourcesResponseConfigResource.resourceName}.
   */
  resourceName: string;
  /**
   * A `ConfigResourceType`: `TOPIC` (2), `BROKER` (4), `BROKER_LOGGER` (8), `CLIENT_METRICS` (16)
   * or `GROUP` (32). In version 0, every resource is `CLIENT_METRICS`.
   *
   * Type int8, versions 1+, default 16, ignorable.
   * See {@linkcode ListConfigResourcesResponseConfigResource.resourceType}.
   */
  resourceType?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the names and types of config resources, without their configs. It fails with
 * CLUSTER_AUTHORIZATION_FAILED (31) if the client lacks `DESCRIBE_CONFIGS` on the cluster.
 *
 * A response with API key 74. Versions: 0-1. Flexible versions: 0+.
 */
export interface ListConfigResourcesResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from ListConfigResourcesResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 on success, CLUSTER_AUTHORIZATION_FAILED (31) if the client is not authorized, or
   * UNSUPPORTED_VERSION (35) if the broker cannot list one of the requested types.
   *
   * Type int16, versions 0+.
   *
   * @generated from ListConfigResourcesResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The resources of the requested types. Topics and brokers are listed even if they have only
   * default configs, but a group is listed only if configs have been set for it.
   *
   * Type []ConfigResource, versions 0+.
   *
   * @generated from ListConfigResourcesResponse.json ConfigResources
   */
  configResources: readonly ListConfigResourcesResponseConfigResource[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the names and types of config resources, without their configs. It fails with
 * CLUSTER_AUTHORIZATION_FAILED (31) if the client lacks `DESCRIBE_CONFIGS` on the cluster.
 *
 * The input for encoding ListConfigResourcesResponse. Omitted fields get their default value.
 */
export interface ListConfigResourcesResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode ListConfigResourcesResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 on success, CLUSTER_AUTHORIZATION_FAILED (31) if the client is not authorized, or
   * UNSUPPORTED_VERSION (35) if the broker cannot list one of the requested types.
   *
   * Type int16, versions 0+.
   * See {@linkcode ListConfigResourcesResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The resources of the requested types. Topics and brokers are listed even if they have only
   * default configs, but a group is listed only if configs have been set for it.
   *
   * Type []ConfigResource, versions 0+.
   * See {@linkcode ListConfigResourcesResponse.configResources}.
   */
  configResources: readonly ListConfigResourcesResponseConfigResourceInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readListConfigResourcesResponseConfigResourceList(
  r: Reader,
  n: number,
  version: number,
): readonly ListConfigResourcesResponseConfigResource[] {
  const list = allocateList<ListConfigResourcesResponseConfigResource>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ListConfigResourcesResponseConfigResource = {
      resourceName: readString(r, "resourceName", COMPACT, decodeCachedText),
      resourceType: version >= 1 ? readInt8(r, "resourceType") : 16,
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readListConfigResourcesResponse(r: Reader, version: number): ListConfigResourcesResponse {
  const m: ListConfigResourcesResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    configResources: readListConfigResourcesResponseConfigResourceList(
      r,
      readCount(r, "configResources", COMPACT, version >= 1 ? 3 : 2),
      version,
    ),
  };
  readTags(r, m);
  return m;
}

function writeListConfigResourcesResponseConfigResourceList(
  w: Writer,
  list: readonly ListConfigResourcesResponseConfigResourceInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { resourceName, resourceType = 16, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ResourceType !== undefined || raw.resource_type !== undefined) {
      checkSpelling(w, m, "resourceType");
    }
    writeString(w, "resourceName", resourceName, COMPACT);
    if (version >= 1) writeInt8(w, "resourceType", resourceType);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeListConfigResourcesResponse(
  w: Writer,
  m: ListConfigResourcesResponseInit,
  version: number,
): void {
  const { throttleTimeMs = 0, errorCode = 0, configResources, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeListConfigResourcesResponseConfigResourceList(
    w,
    configResources,
    writeCount(w, "configResources", configResources, COMPACT),
    version,
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The ListConfigResources API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to any broker to list the resources whose configs it can read with
 * DescribeConfigs. Version 0 was named ListClientMetricsResources and lists only client metrics
 * subscriptions (KIP-714), and version 1 adds the other types (KIP-1142). It requires
 * `DESCRIBE_CONFIGS` on the cluster.
 *
 * Returns the names and types of config resources, without their configs. It fails with
 * CLUSTER_AUTHORIZATION_FAILED (31) if the client lacks `DESCRIBE_CONFIGS` on the cluster.
 *
 * See {@linkcode ListConfigResourcesRequest} and {@linkcode ListConfigResourcesResponse} for the fields.
 */
export const ListConfigResources: Api<
  ListConfigResourcesRequestInit,
  ListConfigResourcesResponse
> = {
  name: "ListConfigResources",
  key: 74,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    resourceTypes: true,
  },
  encodeRequest: encodeListConfigResourcesRequest,
  decodeResponse: decodeListConfigResourcesResponse,
  requestWriter: [encodeListConfigResourcesRequest, 0, 1, writeListConfigResourcesRequest],
  responseReader: [decodeListConfigResourcesResponse, 0, 1, readListConfigResourcesResponse],
};

/** The ListConfigResources API for servers: decodes requests and encodes responses. */
export const ListConfigResourcesServer: ServerApi<
  ListConfigResourcesRequest,
  ListConfigResourcesResponseInit
> = {
  name: "ListConfigResources",
  key: 74,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeListConfigResourcesRequest,
  encodeResponse: encodeListConfigResourcesResponse,
  responseWriter: [encodeListConfigResourcesResponse, 0, 1, writeListConfigResourcesResponse],
  requestReader: [decodeListConfigResourcesRequest, 0, 1, readListConfigResourcesRequest],
};

/** Describes ListConfigResourcesRequest for `formatJson` and `parseJson`. */
export const listConfigResourcesRequestShape: Shape<ListConfigResourcesRequest> = {
  name: "ListConfigResourcesRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "resourceTypes", type: "int8", array: true, versions: [1, 32767] },
  ],
};

const listConfigResourcesResponseConfigResourceShape: StructShape = {
  fields: [
    { name: "resourceName", type: "string", versions: [0, 32767] },
    { name: "resourceType", type: "int8", versions: [1, 32767], default: 16, ignorable: true },
  ],
};

/** Describes ListConfigResourcesResponse for `formatJson` and `parseJson`. */
export const listConfigResourcesResponseShape: Shape<ListConfigResourcesResponse> = {
  name: "ListConfigResourcesResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "configResources",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: listConfigResourcesResponseConfigResourceShape,
    },
  ],
};
