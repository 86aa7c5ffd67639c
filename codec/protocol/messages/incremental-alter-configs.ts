// Generated from schemas/clients/IncrementalAlterConfigs{Request,Response}.json. Do not edit.

/**
 * The IncrementalAlterConfigs API (key 44), versions 0-1.
 *
 * Changes individual configs of topics, brokers, broker loggers, client metrics subscriptions or
 * groups, and leaves their other configs unchanged (KIP-339). An admin client sends it to any
 * broker, or to the broker whose own configs or loggers it changes. The broker changes log levels
 * itself (KIP-412) and forwards the rest to the active controller.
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
 * Decodes an IncrementalAlterConfigsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeIncrementalAlterConfigsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): IncrementalAlterConfigsRequest {
  return runDecode(
    "IncrementalAlterConfigsRequest",
    0,
    1,
    readIncrementalAlterConfigsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an IncrementalAlterConfigsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeIncrementalAlterConfigsRequest(
  message: IncrementalAlterConfigsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "IncrementalAlterConfigsRequest",
    0,
    1,
    writeIncrementalAlterConfigsRequest,
    message,
    version,
  );
}

/** The codec of IncrementalAlterConfigsRequest, for registries and tracing. */
export const IncrementalAlterConfigsRequestCodec: MessageCodec<
  IncrementalAlterConfigsRequest,
  IncrementalAlterConfigsRequestInit
> = {
  name: "IncrementalAlterConfigsRequest",
  type: "request",
  module: "clients",
  apiKey: 44,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decode: decodeIncrementalAlterConfigsRequest,
  encode: encodeIncrementalAlterConfigsRequest,
};

/** A struct in IncrementalAlterConfigsRequest, versions 0-1. */
export interface IncrementalAlterConfigsRequestAlterableConfig {
  /**
   * The key of the config, such as `retention.ms`, or the name of the logger for resource type 8.
   *
   * Type string, versions 0+.
   *
   * @generated from IncrementalAlterConfigsRequest.json AlterableConfig.Name
   */
  name: string;
  /**
   * A `ConfigOperation`: `SET` (0) stores the value and `DELETE` (1) removes the override. `APPEND`
   * (2) and `SUBTRACT` (3) add and remove items, and fail with INVALID_CONFIG (40) on a config that
   * is not a list.
   *
   * Type int8, versions 0+.
   *
   * @generated from IncrementalAlterConfigsRequest.json AlterableConfig.ConfigOperation
   */
  configOperation: number;
  /**
   * The new value as a string, or the comma-separated items to append or subtract. `DELETE` ignores
   * it, and is the only operation that accepts null.
   *
   * Type string, versions 0+, nullable in 0+, secret.
   *
   * @generated from IncrementalAlterConfigsRequest.json AlterableConfig.Value
   */
  value: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding IncrementalAlterConfigsRequestAlterableConfig. Omitted fields get their default value.
 */
export interface IncrementalAlterConfigsRequestAlterableConfigInit {
  /**
   * The key of the config, such as `retention.ms`, or the name of the logger for resource type 8.
   *
   * Type string, versions 0+.
   * See {@linkcode IncrementalAlterConfigsRequestAlterableConfig.name}.
   */
  name: string;
  /**
   * A `ConfigOperation`: `SET` (0) stores the value and `DELETE` (1) removes the override. `APPEND`
   * (2) and `SUBTRACT` (3) add and remove items, and fail with INVALID_CONFIG (40) on a config that
   * is not a list.
   *
   * Type int8, versions 0+.
   * See {@linkcode IncrementalAlterConfigsRequestAlterableConfig.configOperation}.
   */
  configOperation: number;
  /**
   * The new value as a string, or the comma-separated items to append or subtract. `DELETE` ignores
   * it, and is the only operation that accepts null.
   *
   * Type string, versions 0+, nullable in 0+, secret.
   * See {@linkcode IncrementalAlterConfigsRequestAlterableConfig.value}.
   */
  value: string | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in IncrementalAlterConfigsRequest, versions 0-1. */
export interface IncrementalAlterConfigsRequestAlterConfigsResource {
  /**
   * A `ConfigResourceType`: 2 for a topic, 4 for a broker, 8 for a broker's loggers, 16 for a
   * client metrics subscription or 32 for a group. Log levels are lost when the broker restarts.
   *
   * Type int8, versions 0+.
   *
   * @generated from IncrementalAlterConfigsRequest.json AlterConfigsResource.ResourceType
   */
  resourceType: number;
  /**
   * The name of the topic, group or metrics subscription, or the broker ID in decimal, which must
   * be that of the receiving broker. For resource type 4, an empty string selects the defaults of
   * all brokers.
   *
   * Type string, versions 0+.
   *
   * @generated from IncrementalAlterConfigsRequest.json AlterConfigsResource.ResourceName
   */
  resourceName: string;
  /**
   * The changes to apply, with at most one for each key. Configs that are not listed keep their
   * values.
   *
   * Type []AlterableConfig, versions 0+.
   *
   * @generated from IncrementalAlterConfigsRequest.json AlterConfigsResource.Configs
   */
  configs: readonly IncrementalAlterConfigsRequestAlterableConfig[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding IncrementalAlterConfigsRequestAlterConfigsResource. Omitted fields get their default value.
 */
export interface IncrementalAlterConfigsRequestAlterConfigsResourceInit {
  /**
   * A `ConfigResourceType`: 2 for a topic, 4 for a broker, 8 for a broker's loggers, 16 for a
   * client metrics subscription or 32 for a group. Log levels are lost when the broker restarts.
   *
   * Type int8, versions 0+.
   * See {@linkcode IncrementalAlterConfigsRequestAlterConfigsResource.resourceType}.
   */
  resourceType: number;
  /**
   * The name of the topic, group or metrics subscription, or the broker ID in decimal, which must
   * be that of the receiving broker. For resource type 4, an empty string selects the defaults of
   * all brokers.
   *
   * Type string, versions 0+.
   * See {@linkcode IncrementalAlterConfigsRequestAlterConfigsResource.resourceName}.
   */
  resourceName: string;
  /**
   * The changes to apply, with at most one for each key. Configs that are not listed keep their
   * values.
   *
   * Type []AlterableConfig, versions 0+.
   * See {@linkcode IncrementalAlterConfigsRequestAlterConfigsResource.configs}.
   */
  configs: readonly IncrementalAlterConfigsRequestAlterableConfigInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Changes individual configs of topics, brokers, broker loggers, client metrics subscriptions or
 * groups, and leaves their other configs unchanged (KIP-339). An admin client sends it to any
 * broker, or to the broker whose own configs or loggers it changes. The broker changes log levels
 * itself (KIP-412) and forwards the rest to the active controller.
 *
 * A request with API key 44. Versions: 0-1. Flexible versions: 1+.
 */
export interface IncrementalAlterConfigsRequest {
  /**
   * The resources to change, each of which succeeds or fails as a whole. A resource that is listed
   * twice fails with INVALID_REQUEST (42).
   *
   * Type []AlterConfigsResource, versions 0+.
   *
   * @generated from IncrementalAlterConfigsRequest.json Resources
   */
  resources: readonly IncrementalAlterConfigsRequestAlterConfigsResource[];
  /**
   * Set this to true to check the changes and receive any errors without applying them.
   *
   * Type bool, versions 0+.
   *
   * @generated from IncrementalAlterConfigsRequest.json ValidateOnly
   */
  validateOnly: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Changes individual configs of topics, brokers, broker loggers, client metrics subscriptions or
 * groups, and leaves their other configs unchanged (KIP-339). An admin client sends it to any
 * broker, or to the broker whose own configs or loggers it changes. The broker changes log levels
 * itself (KIP-412) and forwards the rest to the active controller.
 *
 * The input for encoding IncrementalAlterConfigsRequest. Omitted fields get their default value.
 */
export interface IncrementalAlterConfigsRequestInit {
  /**
   * The resources to change, each of which succeeds or fails as a whole. A resource that is listed
   * twice fails with INVALID_REQUEST (42).
   *
   * Type []AlterConfigsResource, versions 0+.
   * See {@linkcode IncrementalAlterConfigsRequest.resources}.
   */
  resources: readonly IncrementalAlterConfigsRequestAlterConfigsResourceInit[];
  /**
   * Set this to true to check the changes and receive any errors without applying them.
   *
   * Type bool, versions 0+.
   * See {@linkcode IncrementalAlterConfigsRequest.validateOnly}. Default: false.
   */
  validateOnly?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readIncrementalAlterConfigsRequestAlterableConfigList(
  r: Reader,
  n: number,
  version: number,
): readonly IncrementalAlterConfigsRequestAlterableConfig[] {
  const flexible = version >= 1;
  const list = allocateList<IncrementalAlterConfigsRequestAlterableConfig>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: IncrementalAlterConfigsRequestAlterableConfig = {
      name: readString(r, "name", flexible, decodeCachedText),
      configOperation: readInt8(r, "configOperation"),
      value: readNullableString(r, "value", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readIncrementalAlterConfigsRequestAlterConfigsResourceList(
  r: Reader,
  n: number,
  version: number,
): readonly IncrementalAlterConfigsRequestAlterConfigsResource[] {
  const flexible = version >= 1;
  const list = allocateList<IncrementalAlterConfigsRequestAlterConfigsResource>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: IncrementalAlterConfigsRequestAlterConfigsResource = {
      resourceType: readInt8(r, "resourceType"),
      resourceName: readString(r, "resourceName", flexible, decodeCachedText),
      configs: readIncrementalAlterConfigsRequestAlterableConfigList(
        r,
        readCount(r, "configs", flexible, version >= 1 ? 4 : 5),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readIncrementalAlterConfigsRequest(
  r: Reader,
  version: number,
): IncrementalAlterConfigsRequest {
  const flexible = version >= 1;
  const m: IncrementalAlterConfigsRequest = {
    resources: readIncrementalAlterConfigsRequestAlterConfigsResourceList(
      r,
      readCount(r, "resources", flexible, version >= 1 ? 4 : 7),
      version,
    ),
    validateOnly: readBool(r, "validateOnly"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeIncrementalAlterConfigsRequestAlterableConfigList(
  w: Writer,
  list: readonly IncrementalAlterConfigsRequestAlterableConfigInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, configOperation, value, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeInt8(w, "configOperation", configOperation);
    writeNullableString(w, "value", value, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeIncrementalAlterConfigsRequestAlterConfigsResourceList(
  w: Writer,
  list: readonly IncrementalAlterConfigsRequestAlterConfigsResourceInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { resourceType, resourceName, configs, unknownTaggedFields } = m;
    writeInt8(w, "resourceType", resourceType);
    writeString(w, "resourceName", resourceName, flexible);
    writeIncrementalAlterConfigsRequestAlterableConfigList(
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

function writeIncrementalAlterConfigsRequest(
  w: Writer,
  m: IncrementalAlterConfigsRequestInit,
  version: number,
): void {
  const flexible = version >= 1;
  const { resources, validateOnly = false, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ValidateOnly !== undefined || raw.validate_only !== undefined) {
    checkSpelling(w, m, "validateOnly");
  }
  writeIncrementalAlterConfigsRequestAlterConfigsResourceList(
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
 * Decodes an IncrementalAlterConfigsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeIncrementalAlterConfigsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): IncrementalAlterConfigsResponse {
  return runDecode(
    "IncrementalAlterConfigsResponse",
    0,
    1,
    readIncrementalAlterConfigsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an IncrementalAlterConfigsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeIncrementalAlterConfigsResponse(
  message: IncrementalAlterConfigsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "IncrementalAlterConfigsResponse",
    0,
    1,
    writeIncrementalAlterConfigsResponse,
    message,
    version,
  );
}

/** The codec of IncrementalAlterConfigsResponse, for registries and tracing. */
export const IncrementalAlterConfigsResponseCodec: MessageCodec<
  IncrementalAlterConfigsResponse,
  IncrementalAlterConfigsResponseInit
> = {
  name: "IncrementalAlterConfigsResponse",
  type: "response",
  module: "clients",
  apiKey: 44,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decode: decodeIncrementalAlterConfigsResponse,
  encode: encodeIncrementalAlterConfigsResponse,
};

/** A struct in IncrementalAlterConfigsResponse, versions 0-1. */
export interface IncrementalAlterConfigsResponseAlterConfigsResourceResponse {
  /**
   * 0 if the changes were accepted. Errors include INVALID_CONFIG (40), POLICY_VIOLATION (44),
   * UNKNOWN_TOPIC_OR_PARTITION (3), TOPIC_AUTHORIZATION_FAILED (29), and INVALID_REQUEST (42) for a
   * duplicate or a null value.
   *
   * Type int16, versions 0+.
   *
   * @generated from IncrementalAlterConfigsResponse.json AlterConfigsResourceResponse.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from IncrementalAlterConfigsResponse.json AlterConfigsResourceResponse.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The `ConfigResourceType` from the request, such as 2 for a topic or 4 for a broker.
   *
   * Type int8, versions 0+.
   *
   * @generated from IncrementalAlterConfigsResponse.json AlterConfigsResourceResponse.ResourceType
   */
  resourceType: number;
  /**
   * The name from the request. Together with `resourceType`, it identifies the resource that this
   * result is for.
   *
   * Type string, versions 0+.
   *
   * @generated from IncrementalAlterConfigsResponse.json AlterConfigsResourceResponse.ResourceName
   */
  resourceName: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding IncrementalAlterConfigsResponseAlterConfigsResourceResponse. Omitted fields get their default value.
 */
export interface IncrementalAlterConfigsResponseAlterConfigsResourceResponseInit {
  /**
   * 0 if the changes were accepted. Errors include INVALID_CONFIG (40), POLICY_VIOLATION (44),
   * UNKNOWN_TOPIC_OR_PARTITION (3), TOPIC_AUTHORIZATION_FAILED (29), and INVALID_REQUEST (42) for a
   * duplicate or a null value.
   *
   * Type int16, versions 0+.
   * See {@linkcode IncrementalAlterConfigsResponseAlterConfigsResourceResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode IncrementalAlterConfigsResponseAlterConfigsResourceResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The `ConfigResourceType` from the request, such as 2 for a topic or 4 for a broker.
   *
   * Type int8, versions 0+.
   * See {@linkcode IncrementalAlterConfigsResponseAlterConfigsResourceResponse.resourceType}.
   */
  resourceType: number;
  /**
   * The name from the request. Together with `resourceType`, it identifies the resource that this
   * result is for.
   *
   * Type string, versions 0+.
   * See {@linkcode IncrementalAlterConfigsResponseAlterConfigsResourceResponse.resourceName}.
   */
  resourceName: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns whether the changes to each resource were accepted. Brokers apply them asynchronously,
 * so DescribeConfigs can briefly return the old values. After INVALID_CONFIG (40) or
 * POLICY_VIOLATION (44), correct the request instead of retrying it.
 *
 * A response with API key 44. Versions: 0-1. Flexible versions: 1+.
 */
export interface IncrementalAlterConfigsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from IncrementalAlterConfigsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each requested resource, including those that failed. Match them to the request
   * by `resourceType` and `resourceName`.
   *
   * Type []AlterConfigsResourceResponse, versions 0+.
   *
   * @generated from IncrementalAlterConfigsResponse.json Responses
   */
  responses: readonly IncrementalAlterConfigsResponseAlterConfigsResourceResponse[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns whether the changes to each resource were accepted. Brokers apply them asynchronously,
 * so DescribeConfigs can briefly return the old values. After INVALID_CONFIG (40) or
 * POLICY_VIOLATION (44), correct the request instead of retrying it.
 *
 * The input for encoding IncrementalAlterConfigsResponse. Omitted fields get their default value.
 */
export interface IncrementalAlterConfigsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode IncrementalAlterConfigsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each requested resource, including those that failed. Match them to the request
   * by `resourceType` and `resourceName`.
   *
   * Type []AlterConfigsResourceResponse, versions 0+.
   * See {@linkcode IncrementalAlterConfigsResponse.responses}.
   */
  responses: readonly IncrementalAlterConfigsResponseAlterConfigsResourceResponseInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readIncrementalAlterConfigsResponseAlterConfigsResourceResponseList(
  r: Reader,
  n: number,
  version: number,
): readonly IncrementalAlterConfigsResponseAlterConfigsResourceResponse[] {
  const flexible = version >= 1;
  const list = allocateList<IncrementalAlterConfigsResponseAlterConfigsResourceResponse>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: IncrementalAlterConfigsResponseAlterConfigsResourceResponse = {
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

function readIncrementalAlterConfigsResponse(
  r: Reader,
  version: number,
): IncrementalAlterConfigsResponse {
  const flexible = version >= 1;
  const m: IncrementalAlterConfigsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    responses: readIncrementalAlterConfigsResponseAlterConfigsResourceResponseList(
      r,
      readCount(r, "responses", flexible, version >= 1 ? 6 : 7),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeIncrementalAlterConfigsResponseAlterConfigsResourceResponseList(
  w: Writer,
  list: readonly IncrementalAlterConfigsResponseAlterConfigsResourceResponseInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { errorCode = 0, errorMessage = "", resourceType, resourceName, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, flexible);
    writeInt8(w, "resourceType", resourceType);
    writeString(w, "resourceName", resourceName, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeIncrementalAlterConfigsResponse(
  w: Writer,
  m: IncrementalAlterConfigsResponseInit,
  version: number,
): void {
  const flexible = version >= 1;
  const { throttleTimeMs = 0, responses, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeIncrementalAlterConfigsResponseAlterConfigsResourceResponseList(
    w,
    responses,
    writeCount(w, "responses", responses, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The IncrementalAlterConfigs API for clients: encodes requests and decodes responses.
 *
 * Changes individual configs of topics, brokers, broker loggers, client metrics subscriptions or
 * groups, and leaves their other configs unchanged (KIP-339). An admin client sends it to any
 * broker, or to the broker whose own configs or loggers it changes. The broker changes log levels
 * itself (KIP-412) and forwards the rest to the active controller.
 *
 * Returns whether the changes to each resource were accepted. Brokers apply them asynchronously,
 * so DescribeConfigs can briefly return the old values. After INVALID_CONFIG (40) or
 * POLICY_VIOLATION (44), correct the request instead of retrying it.
 *
 * See {@linkcode IncrementalAlterConfigsRequest} and {@linkcode IncrementalAlterConfigsResponse} for the fields.
 */
export const IncrementalAlterConfigs: Api<
  IncrementalAlterConfigsRequestInit,
  IncrementalAlterConfigsResponse
> = {
  name: "IncrementalAlterConfigs",
  key: 44,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  throttlesFrom: 0,
  requestFields: {
    resources: [{
      resourceType: true,
      resourceName: true,
      configs: [{
        name: true,
        configOperation: true,
        value: true,
      }],
    }],
    validateOnly: true,
  },
  encodeRequest: encodeIncrementalAlterConfigsRequest,
  decodeResponse: decodeIncrementalAlterConfigsResponse,
  requestWriter: [encodeIncrementalAlterConfigsRequest, 0, 1, writeIncrementalAlterConfigsRequest],
  responseReader: [
    decodeIncrementalAlterConfigsResponse,
    0,
    1,
    readIncrementalAlterConfigsResponse,
  ],
};

/** The IncrementalAlterConfigs API for servers: decodes requests and encodes responses. */
export const IncrementalAlterConfigsServer: ServerApi<
  IncrementalAlterConfigsRequest,
  IncrementalAlterConfigsResponseInit
> = {
  name: "IncrementalAlterConfigs",
  key: 44,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decodeRequest: decodeIncrementalAlterConfigsRequest,
  encodeResponse: encodeIncrementalAlterConfigsResponse,
  responseWriter: [
    encodeIncrementalAlterConfigsResponse,
    0,
    1,
    writeIncrementalAlterConfigsResponse,
  ],
  requestReader: [decodeIncrementalAlterConfigsRequest, 0, 1, readIncrementalAlterConfigsRequest],
};

const incrementalAlterConfigsRequestAlterableConfigShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "configOperation", type: "int8", versions: [0, 32767], required: true },
    { name: "value", type: "string", versions: [0, 32767], nullable: [0, 32767], required: true },
  ],
};

const incrementalAlterConfigsRequestAlterConfigsResourceShape: StructShape = {
  fields: [
    { name: "resourceType", type: "int8", versions: [0, 32767], required: true },
    { name: "resourceName", type: "string", versions: [0, 32767], required: true },
    {
      name: "configs",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: incrementalAlterConfigsRequestAlterableConfigShape,
      required: true,
    },
  ],
};

/** Describes IncrementalAlterConfigsRequest for `formatJson` and `parseJson`. */
export const incrementalAlterConfigsRequestShape: Shape<IncrementalAlterConfigsRequest> = {
  name: "IncrementalAlterConfigsRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "resources",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: incrementalAlterConfigsRequestAlterConfigsResourceShape,
      required: true,
    },
    { name: "validateOnly", type: "bool", versions: [0, 32767] },
  ],
};

const incrementalAlterConfigsResponseAlterConfigsResourceResponseShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "resourceType", type: "int8", versions: [0, 32767] },
    { name: "resourceName", type: "string", versions: [0, 32767] },
  ],
};

/** Describes IncrementalAlterConfigsResponse for `formatJson` and `parseJson`. */
export const incrementalAlterConfigsResponseShape: Shape<IncrementalAlterConfigsResponse> = {
  name: "IncrementalAlterConfigsResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: incrementalAlterConfigsResponseAlterConfigsResourceResponseShape,
    },
  ],
};
