// Generated from schemas/clients/AlterConfigs{Request,Response}.json. Do not edit.

/**
 * The AlterConfigs API (key 33), versions 0-2.
 *
 * Replaces all dynamic configs of each resource, so that any config that is left out loses its
 * override (KIP-133). An admin client sends it to any broker, or to the broker whose own configs
 * it changes, and that broker forwards it to the active controller. Prefer
 * IncrementalAlterConfigs (KIP-339), which changes only the configs that it names.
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
 * Decodes an AlterConfigsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterConfigsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterConfigsRequest {
  return runDecode("AlterConfigsRequest", 0, 2, readAlterConfigsRequest, body, version, options);
}

/**
 * Encodes an AlterConfigsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterConfigsRequest(
  message: AlterConfigsRequestInit,
  version: number,
): Bytes {
  return runEncode("AlterConfigsRequest", 0, 2, writeAlterConfigsRequest, message, version);
}

/** The codec of AlterConfigsRequest, for registries and tracing. */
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
};

/** A struct in AlterConfigsRequest, versions 0-2. */
export interface AlterConfigsRequestAlterableConfig {
  /**
   * The key of the config, such as `retention.ms`. A key that appears twice for one resource fails
   * with INVALID_REQUEST (42).
   *
   * Type string, versions 0+.
   *
   * @generated from AlterConfigsRequest.json AlterableConfig.Name
   */
  name: string;
  /**
   * The new value as a string, with commas between the items of a list. Null fails with
   * INVALID_REQUEST (42): to delete an override, leave the config out.
   *
   * Type string, versions 0+, nullable in 0+, secret.
   *
   * @generated from AlterConfigsRequest.json AlterableConfig.Value
   */
  value: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterConfigsRequestAlterableConfig. Omitted fields get their default value.
 */
export interface AlterConfigsRequestAlterableConfigInit {
  /**
   * The key of the config, such as `retention.ms`. A key that appears twice for one resource fails
   * with INVALID_REQUEST (42).
   *
   * Type string, versions 0+.
   * See {@linkcode AlterConfigsRequestAlterableConfig.name}.
   */
  name: string;
  /**
   * The new value as a string, with commas between the items of a list. Null fails with
   * INVALID_REQUEST (42): to delete an override, leave the config out.
   *
   * Type string, versions 0+, nullable in 0+, secret.
   * See {@linkcode AlterConfigsRequestAlterableConfig.value}.
   */
  value: string | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterConfigsRequest, versions 0-2. */
export interface AlterConfigsRequestResource {
  /**
   * A `ConfigResourceType`: 2 for a topic, 4 for a broker, 16 for a client metrics subscription or
   * 32 for a group. Broker loggers (8) can be changed only with IncrementalAlterConfigs.
   *
   * Type int8, versions 0+.
   *
   * @generated from AlterConfigsRequest.json AlterConfigsResource.ResourceType
   */
  resourceType: number;
  /**
   * The name of the topic, group or metrics subscription, or the broker ID in decimal, which must
   * be that of the receiving broker. For resource type 4, an empty string selects the defaults of
   * all brokers.
   *
   * Type string, versions 0+.
   *
   * @generated from AlterConfigsRequest.json AlterConfigsResource.ResourceName
   */
  resourceName: string;
  /**
   * The complete new set of overrides. Existing overrides that are not listed are deleted, so an
   * empty list deletes all of them.
   *
   * Type []AlterableConfig, versions 0+.
   *
   * @generated from AlterConfigsRequest.json AlterConfigsResource.Configs
   */
  configs: readonly AlterConfigsRequestAlterableConfig[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterConfigsRequestResource. Omitted fields get their default value.
 */
export interface AlterConfigsRequestResourceInit {
  /**
   * A `ConfigResourceType`: 2 for a topic, 4 for a broker, 16 for a client metrics subscription or
   * 32 for a group. Broker loggers (8) can be changed only with IncrementalAlterConfigs.
   *
   * Type int8, versions 0+.
   * See {@linkcode AlterConfigsRequestResource.resourceType}.
   */
  resourceType: number;
  /**
   * The name of the topic, group or metrics subscription, or the broker ID in decimal, which must
   * be that of the receiving broker. For resource type 4, an empty string selects the defaults of
   * all brokers.
   *
   * Type string, versions 0+.
   * See {@linkcode AlterConfigsRequestResource.resourceName}.
   */
  resourceName: string;
  /**
   * The complete new set of overrides. Existing overrides that are not listed are deleted, so an
   * empty list deletes all of them.
   *
   * Type []AlterableConfig, versions 0+.
   * See {@linkcode AlterConfigsRequestResource.configs}.
   */
  configs: readonly AlterConfigsRequestAlterableConfigInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Replaces all dynamic configs of each resource, so that any config that is left out loses its
 * override (KIP-133). An admin client sends it to any broker, or to the broker whose own configs
 * it changes, and that broker forwards it to the active controller. Prefer
 * IncrementalAlterConfigs (KIP-339), which changes only the configs that it names.
 *
 * A request with API key 33. Versions: 0-2. Flexible versions: 2+.
 */
export interface AlterConfigsRequest {
  /**
   * The resources to reconfigure, each of which succeeds or fails as a whole. A resource that is
   * listed twice fails with INVALID_REQUEST (42).
   *
   * Type []AlterConfigsResource, versions 0+.
   *
   * @generated from AlterConfigsRequest.json Resources
   */
  resources: readonly AlterConfigsRequestResource[];
  /**
   * Set this to true to check the configs and receive any errors without changing anything.
   *
   * Type bool, versions 0+.
   *
   * @generated from AlterConfigsRequest.json ValidateOnly
   */
  validateOnly: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Replaces all dynamic configs of each resource, so that any config that is left out loses its
 * override (KIP-133). An admin client sends it to any broker, or to the broker whose own configs
 * it changes, and that broker forwards it to the active controller. Prefer
 * IncrementalAlterConfigs (KIP-339), which changes only the configs that it names.
 *
 * The input for encoding AlterConfigsRequest. Omitted fields get their default value.
 */
export interface AlterConfigsRequestInit {
  /**
   * The resources to reconfigure, each of which succeeds or fails as a whole. A resource that is
   * listed twice fails with INVALID_REQUEST (42).
   *
   * Type []AlterConfigsResource, versions 0+.
   * See {@linkcode AlterConfigsRequest.resources}.
   */
  resources: readonly AlterConfigsRequestResourceInit[];
  /**
   * Set this to true to check the configs and receive any errors without changing anything.
   *
   * Type bool, versions 0+.
   * See {@linkcode AlterConfigsRequest.validateOnly}. Default: false.
   */
  validateOnly?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    w.enterElement(i, m);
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
    w.enterElement(i, m);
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
  const { resources, validateOnly = false, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ValidateOnly !== undefined || raw.validate_only !== undefined) {
    checkSpelling(w, m, "validateOnly");
  }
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
 * Decodes an AlterConfigsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterConfigsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterConfigsResponse {
  return runDecode("AlterConfigsResponse", 0, 2, readAlterConfigsResponse, body, version, options);
}

/**
 * Encodes an AlterConfigsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterConfigsResponse(
  message: AlterConfigsResponseInit,
  version: number,
): Bytes {
  return runEncode("AlterConfigsResponse", 0, 2, writeAlterConfigsResponse, message, version);
}

/** The codec of AlterConfigsResponse, for registries and tracing. */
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
};

/** A struct in AlterConfigsResponse, versions 0-2. */
export interface AlterConfigsResponseResourceResponse {
  /**
   * 0 if the changes were accepted. Errors include INVALID_CONFIG (40), POLICY_VIOLATION (44),
   * UNKNOWN_TOPIC_OR_PARTITION (3), TOPIC_AUTHORIZATION_FAILED (29), and INVALID_REQUEST (42) for a
   * duplicate or a null value.
   *
   * Type int16, versions 0+.
   *
   * @generated from AlterConfigsResponse.json AlterConfigsResourceResponse.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from AlterConfigsResponse.json AlterConfigsResourceResponse.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The `ConfigResourceType` from the request, such as 2 for a topic or 4 for a broker.
   *
   * Type int8, versions 0+.
   *
   * @generated from AlterConfigsResponse.json AlterConfigsResourceResponse.ResourceType
   */
  resourceType: number;
  /**
   * The name from the request. Together with `resourceType`, it identifies the resource that this
   * result is for.
   *
   * Type string, versions 0+.
   *
   * @generated from AlterConfigsResponse.json AlterConfigsResourceResponse.ResourceName
   */
  resourceName: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterConfigsResponseResourceResponse. Omitted fields get their default value.
 */
export interface AlterConfigsResponseResourceResponseInit {
  /**
   * 0 if the changes were accepted. Errors include INVALID_CONFIG (40), POLICY_VIOLATION (44),
   * UNKNOWN_TOPIC_OR_PARTITION (3), TOPIC_AUTHORIZATION_FAILED (29), and INVALID_REQUEST (42) for a
   * duplicate or a null value.
   *
   * Type int16, versions 0+.
   * See {@linkcode AlterConfigsResponseResourceResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode AlterConfigsResponseResourceResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The `ConfigResourceType` from the request, such as 2 for a topic or 4 for a broker.
   *
   * Type int8, versions 0+.
   * See {@linkcode AlterConfigsResponseResourceResponse.resourceType}.
   */
  resourceType: number;
  /**
   * The name from the request. Together with `resourceType`, it identifies the resource that this
   * result is for.
   *
   * Type string, versions 0+.
   * See {@linkcode AlterConfigsResponseResourceResponse.resourceName}.
   */
  resourceName: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns whether the configs of each resource were replaced. Brokers apply changes
 * asynchronously, so DescribeConfigs can briefly return the old values. After INVALID_CONFIG (40)
 * or POLICY_VIOLATION (44), correct the request instead of retrying it.
 *
 * A response with API key 33. Versions: 0-2. Flexible versions: 2+.
 */
export interface AlterConfigsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterConfigsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each requested resource, including those that failed. Match them to the request
   * by `resourceType` and `resourceName`.
   *
   * Type []AlterConfigsResourceResponse, versions 0+.
   *
   * @generated from AlterConfigsResponse.json Responses
   */
  responses: readonly AlterConfigsResponseResourceResponse[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns whether the configs of each resource were replaced. Brokers apply changes
 * asynchronously, so DescribeConfigs can briefly return the old values. After INVALID_CONFIG (40)
 * or POLICY_VIOLATION (44), correct the request instead of retrying it.
 *
 * The input for encoding AlterConfigsResponse. Omitted fields get their default value.
 */
export interface AlterConfigsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterConfigsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each requested resource, including those that failed. Match them to the request
   * by `resourceType` and `resourceName`.
   *
   * Type []AlterConfigsResourceResponse, versions 0+.
   * See {@linkcode AlterConfigsResponse.responses}.
   */
  responses: readonly AlterConfigsResponseResourceResponseInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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

function writeAlterConfigsResponse(w: Writer, m: AlterConfigsResponseInit, version: number): void {
  const flexible = version >= 2;
  const { throttleTimeMs = 0, responses, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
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

/**
 * The AlterConfigs API for clients: encodes requests and decodes responses.
 *
 * Replaces all dynamic configs of each resource, so that any config that is left out loses its
 * override (KIP-133). An admin client sends it to any broker, or to the broker whose own configs
 * it changes, and that broker forwards it to the active controller. Prefer
 * IncrementalAlterConfigs (KIP-339), which changes only the configs that it names.
 *
 * Returns whether the configs of each resource were replaced. Brokers apply changes
 * asynchronously, so DescribeConfigs can briefly return the old values. After INVALID_CONFIG (40)
 * or POLICY_VIOLATION (44), correct the request instead of retrying it.
 *
 * See {@linkcode AlterConfigsRequest} and {@linkcode AlterConfigsResponse} for the fields.
 */
export const AlterConfigs: Api<AlterConfigsRequestInit, AlterConfigsResponse> = {
  name: "AlterConfigs",
  key: 33,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  throttlesFrom: 1,
  requestFields: {
    resources: [{
      resourceType: true,
      resourceName: true,
      configs: [{
        name: true,
        value: true,
      }],
    }],
    validateOnly: true,
  },
  encodeRequest: encodeAlterConfigsRequest,
  decodeResponse: decodeAlterConfigsResponse,
  requestWriter: [encodeAlterConfigsRequest, 0, 2, writeAlterConfigsRequest],
  responseReader: [decodeAlterConfigsResponse, 0, 2, readAlterConfigsResponse],
};

/** The AlterConfigs API for servers: decodes requests and encodes responses. */
export const AlterConfigsServer: ServerApi<AlterConfigsRequest, AlterConfigsResponseInit> = {
  name: "AlterConfigs",
  key: 33,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decodeRequest: decodeAlterConfigsRequest,
  encodeResponse: encodeAlterConfigsResponse,
  responseWriter: [encodeAlterConfigsResponse, 0, 2, writeAlterConfigsResponse],
  requestReader: [decodeAlterConfigsRequest, 0, 2, readAlterConfigsRequest],
};

const alterConfigsRequestAlterableConfigShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "value", type: "string", versions: [0, 32767], nullable: [0, 32767], required: true },
  ],
};

const alterConfigsRequestResourceShape: StructShape = {
  fields: [
    { name: "resourceType", type: "int8", versions: [0, 32767], required: true },
    { name: "resourceName", type: "string", versions: [0, 32767], required: true },
    {
      name: "configs",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterConfigsRequestAlterableConfigShape,
      required: true,
    },
  ],
};

/** Describes AlterConfigsRequest for `formatJson` and `parseJson`. */
export const alterConfigsRequestShape: Shape<AlterConfigsRequest> = {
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
      required: true,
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

/** Describes AlterConfigsResponse for `formatJson` and `parseJson`. */
export const alterConfigsResponseShape: Shape<AlterConfigsResponse> = {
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
