// Generated from schemas/clients/DescribeConfigs{Request,Response}.json. Do not edit.

/**
 * The DescribeConfigs API (key 32), versions 0-4.
 *
 * Reads the configs of topics, brokers, broker loggers, client metrics subscriptions or groups
 * (KIP-133, KIP-226). An admin client sends it to any broker, except that the configs and loggers
 * of one broker must be requested from that broker. It needs the `DESCRIBE_CONFIGS` permission.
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
  putBool,
  putInt8,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt8,
  readList,
  readNullableCount,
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
  writeBool,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt8,
  writeList,
  writeNullableCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a DescribeConfigsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeConfigsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeConfigsRequest {
  return runDecode(
    "DescribeConfigsRequest",
    0,
    4,
    readDescribeConfigsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeConfigsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 4.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeConfigsRequest(
  message: DescribeConfigsRequestInit,
  version: number,
): Bytes {
  return runEncode("DescribeConfigsRequest", 0, 4, writeDescribeConfigsRequest, message, version);
}

/** The codec of DescribeConfigsRequest, for registries and tracing. */
export const DescribeConfigsRequestCodec: MessageCodec<
  DescribeConfigsRequest,
  DescribeConfigsRequestInit
> = {
  name: "DescribeConfigsRequest",
  type: "request",
  module: "clients",
  apiKey: 32,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decode: decodeDescribeConfigsRequest,
  encode: encodeDescribeConfigsRequest,
};

/** A struct in DescribeConfigsRequest, versions 0-4. */
export interface DescribeConfigsRequestResource {
  /**
   * The kind of resource to describe: 2 for a topic, 4 for a broker, 8 for a broker's loggers, 16
   * for a client metrics subscription or 32 for a group.
   *
   * Type int8, versions 0+.
   *
   * @generated from DescribeConfigsRequest.json DescribeConfigsResource.ResourceType
   */
  resourceType: number;
  /**
   * The name of the topic, group or metrics subscription, or the broker ID in decimal, which must
   * be that of the receiving broker. For resource type 4, an empty string selects the dynamic
   * defaults of all brokers.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeConfigsRequest.json DescribeConfigsResource.ResourceName
   */
  resourceName: string;
  /**
   * The names of the settings to return. Null or an empty list returns all settings. Unknown names
   * are ignored.
   *
   * Type []string, versions 0+, nullable in 0+.
   *
   * @generated from DescribeConfigsRequest.json DescribeConfigsResource.ConfigurationKeys
   */
  configurationKeys: readonly string[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeConfigsRequestResource. Omitted fields get their default value.
 */
export interface DescribeConfigsRequestResourceInit {
  /**
   * The kind of resource to describe: 2 for a topic, 4 for a broker, 8 for a broker's loggers, 16
   * for a client metrics subscription or 32 for a group.
   *
   * Type int8, versions 0+.
   * See {@linkcode DescribeConfigsRequestResource.resourceType}.
   */
  resourceType: number;
  /**
   * The name of the topic, group or metrics subscription, or the broker ID in decimal, which must
   * be that of the receiving broker. For resource type 4, an empty string selects the dynamic
   * defaults of all brokers.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeConfigsRequestResource.resourceName}.
   */
  resourceName: string;
  /**
   * The names of the settings to return. Null or an empty list returns all settings. Unknown names
   * are ignored.
   *
   * Type []string, versions 0+, nullable in 0+.
   * See {@linkcode DescribeConfigsRequestResource.configurationKeys}. Default: null.
   */
  configurationKeys?: readonly string[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Reads the configs of topics, brokers, broker loggers, client metrics subscriptions or groups
 * (KIP-133, KIP-226). An admin client sends it to any broker, except that the configs and loggers
 * of one broker must be requested from that broker. It needs the `DESCRIBE_CONFIGS` permission.
 *
 * A request with API key 32. Versions: 0-4. Flexible versions: 4+.
 */
export interface DescribeConfigsRequest {
  /**
   * The resources to return settings for. An empty list produces an empty response.
   *
   * Type []DescribeConfigsResource, versions 0+.
   *
   * @generated from DescribeConfigsRequest.json Resources
   */
  resources: readonly DescribeConfigsRequestResource[];
  /**
   * Set this to true to receive the `synonyms` of each setting. Otherwise those lists are empty.
   *
   * Type bool, versions 1+, default false.
   *
   * @generated from DescribeConfigsRequest.json IncludeSynonyms
   */
  includeSynonyms: boolean;
  /**
   * Set this to true to receive the help text of each setting. This makes the response much larger.
   *
   * Type bool, versions 3+, default false.
   *
   * @generated from DescribeConfigsRequest.json IncludeDocumentation
   */
  includeDocumentation: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reads the configs of topics, brokers, broker loggers, client metrics subscriptions or groups
 * (KIP-133, KIP-226). An admin client sends it to any broker, except that the configs and loggers
 * of one broker must be requested from that broker. It needs the `DESCRIBE_CONFIGS` permission.
 *
 * The input for encoding DescribeConfigsRequest. Omitted fields get their default value.
 */
export interface DescribeConfigsRequestInit {
  /**
   * The resources to return settings for. An empty list produces an empty response.
   *
   * Type []DescribeConfigsResource, versions 0+.
   * See {@linkcode DescribeConfigsRequest.resources}.
   */
  resources: readonly DescribeConfigsRequestResourceInit[];
  /**
   * Set this to true to receive the `synonyms` of each setting. Otherwise those lists are empty.
   *
   * Type bool, versions 1+, default false.
   * See {@linkcode DescribeConfigsRequest.includeSynonyms}.
   */
  includeSynonyms?: boolean | undefined;
  /**
   * Set this to true to receive the help text of each setting. This makes the response much larger.
   *
   * Type bool, versions 3+, default false.
   * See {@linkcode DescribeConfigsRequest.includeDocumentation}.
   */
  includeDocumentation?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeConfigsRequestResourceList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeConfigsRequestResource[] {
  const flexible = version >= 4;
  const list = allocateList<DescribeConfigsRequestResource>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeConfigsRequestResource = {
      resourceType: readInt8(r, "resourceType"),
      resourceName: readString(r, "resourceName", flexible, decodeCachedText),
      configurationKeys: readList(
        r,
        readNullableCount(r, "configurationKeys", flexible, version >= 4 ? 1 : 2),
        (r, i) => readString(r, i, flexible, decodeCachedText),
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeConfigsRequest(r: Reader, version: number): DescribeConfigsRequest {
  const flexible = version >= 4;
  const m: DescribeConfigsRequest = {
    resources: readDescribeConfigsRequestResourceList(
      r,
      readCount(r, "resources", flexible, version >= 4 ? 4 : 7),
      version,
    ),
    includeSynonyms: version >= 1 ? readBool(r, "includeSynonyms") : false,
    includeDocumentation: version >= 3 ? readBool(r, "includeDocumentation") : false,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeConfigsRequestResourceList(
  w: Writer,
  list: readonly DescribeConfigsRequestResourceInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { resourceType, resourceName, configurationKeys = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ConfigurationKeys !== undefined || raw.configuration_keys !== undefined) {
      checkSpelling(w, m, "configurationKeys");
    }
    writeInt8(w, "resourceType", resourceType);
    writeString(w, "resourceName", resourceName, flexible);
    writeList(
      w,
      configurationKeys,
      writeNullableCount(w, "configurationKeys", configurationKeys, flexible),
      (w, i, x) => writeString(w, i, x, flexible),
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeConfigsRequest(
  w: Writer,
  m: DescribeConfigsRequestInit,
  version: number,
): void {
  const flexible = version >= 4;
  const {
    resources,
    includeSynonyms = false,
    includeDocumentation = false,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.IncludeSynonyms !== undefined || raw.include_synonyms !== undefined) {
    checkSpelling(w, m, "includeSynonyms");
  }
  if (raw.IncludeDocumentation !== undefined || raw.include_documentation !== undefined) {
    checkSpelling(w, m, "includeDocumentation");
  }
  writeDescribeConfigsRequestResourceList(
    w,
    resources,
    writeCount(w, "resources", resources, flexible),
    version,
  );
  if (version >= 1) writeBool(w, "includeSynonyms", includeSynonyms);
  else requireDefault(w, "includeSynonyms", includeSynonyms === false, "1+");
  if (version >= 3) writeBool(w, "includeDocumentation", includeDocumentation);
  else requireDefault(w, "includeDocumentation", includeDocumentation === false, "3+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a DescribeConfigsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeConfigsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeConfigsResponse {
  return runDecode(
    "DescribeConfigsResponse",
    0,
    4,
    readDescribeConfigsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeConfigsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 4.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeConfigsResponse(
  message: DescribeConfigsResponseInit,
  version: number,
): Bytes {
  return runEncode("DescribeConfigsResponse", 0, 4, writeDescribeConfigsResponse, message, version);
}

/** The codec of DescribeConfigsResponse, for registries and tracing. */
export const DescribeConfigsResponseCodec: MessageCodec<
  DescribeConfigsResponse,
  DescribeConfigsResponseInit
> = {
  name: "DescribeConfigsResponse",
  type: "response",
  module: "clients",
  apiKey: 32,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decode: decodeDescribeConfigsResponse,
  encode: encodeDescribeConfigsResponse,
};

/** A struct in DescribeConfigsResponse, versions 1-4. */
export interface DescribeConfigsResponseSynonym {
  /**
   * The key of the setting in this source. It can differ from the requested key, for example
   * `log.retention.ms` for `retention.ms`.
   *
   * Type string, versions 1+.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsSynonym.Name
   */
  name: string;
  /**
   * The value in this source, as a string. It is null if there is no value or the setting is
   * sensitive.
   *
   * Type string, versions 1+, nullable in 0+, secret.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsSynonym.Value
   */
  value: string | null;
  /**
   * Where this value comes from, with the same codes as `configSource`.
   *
   * Type int8, versions 1+.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsSynonym.Source
   */
  source: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeConfigsResponseSynonym. Omitted fields get their default value.
 */
export interface DescribeConfigsResponseSynonymInit {
  /**
   * The key of the setting in this source. It can differ from the requested key, for example
   * `log.retention.ms` for `retention.ms`.
   *
   * Type string, versions 1+.
   * See {@linkcode DescribeConfigsResponseSynonym.name}.
   */
  name: string;
  /**
   * The value in this source, as a string. It is null if there is no value or the setting is
   * sensitive.
   *
   * Type string, versions 1+, nullable in 0+, secret.
   * See {@linkcode DescribeConfigsResponseSynonym.value}.
   */
  value: string | null;
  /**
   * Where this value comes from, with the same codes as `configSource`.
   *
   * Type int8, versions 1+.
   * See {@linkcode DescribeConfigsResponseSynonym.source}.
   */
  source: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeConfigsResponse, versions 0-4. */
export interface DescribeConfigsResponseResourceResult {
  /**
   * The key of the setting, such as `retention.ms`.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResourceResult.Name
   */
  name: string;
  /**
   * The value in effect, as a string. It is null if the setting has no value or `isSensitive` is
   * true.
   *
   * Type string, versions 0+, nullable in 0+, secret.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResourceResult.Value
   */
  value: string | null;
  /**
   * Whether the setting is fixed for as long as the broker runs.
   *
   * Type bool, versions 0+.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResourceResult.ReadOnly
   */
  readOnly: boolean;
  /**
   * Whether the setting has its default value because none was configured. From version 1,
   * `configSource` replaces this field.
   *
   * Type bool, versions 0.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResourceResult.IsDefault
   */
  isDefault: boolean;
  /**
   * Where the value comes from, such as 1 for the topic's configuration, 4 for the broker's
   * properties file or 5 for the built-in default. It is -1 in version 0.
   *
   * Type int8, versions 1+, default -1, ignorable.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResourceResult.ConfigSource
   */
  configSource: number;
  /**
   * Whether the broker withholds the value, as it does for passwords and for any setting whose type
   * it does not know, such as that of a plugin.
   *
   * Type bool, versions 0+.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResourceResult.IsSensitive
   */
  isSensitive: boolean;
  /**
   * The setting's value in each source that defines it, highest precedence first. It is empty
   * unless the request sets `includeSynonyms`.
   *
   * Type []DescribeConfigsSynonym, versions 1+, ignorable.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResourceResult.Synonyms
   */
  synonyms: readonly DescribeConfigsResponseSynonym[];
  /**
   * How to interpret `value`: 1 boolean, 2 string, 3 int, 4 short, 5 long, 6 double, 7 list, 8
   * class or 9 password.
   *
   * Type int8, versions 3+, default 0, ignorable.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResourceResult.ConfigType
   */
  configType: number;
  /**
   * The help text of the setting, which may contain HTML. It is null or empty if it was not
   * requested or does not exist.
   *
   * Type string, versions 3+, nullable in 0+, ignorable.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResourceResult.Documentation
   */
  documentation: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeConfigsResponseResourceResult. Omitted fields get their default value.
 */
export interface DescribeConfigsResponseResourceResultInit {
  /**
   * The key of the setting, such as `retention.ms`.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeConfigsResponseResourceResult.name}.
   */
  name: string;
  /**
   * The value in effect, as a string. It is null if the setting has no value or `isSensitive` is
   * true.
   *
   * Type string, versions 0+, nullable in 0+, secret.
   * See {@linkcode DescribeConfigsResponseResourceResult.value}.
   */
  value: string | null;
  /**
   * Whether the setting is fixed for as long as the broker runs.
   *
   * Type bool, versions 0+.
   * See {@linkcode DescribeConfigsResponseResourceResult.readOnly}.
   */
  readOnly: boolean;
  /**
   * Whether the setting has its default value because none was configured. From version 1,
   * `configSource` replaces this field.
   *
   * Type bool, versions 0.
   * See {@linkcode DescribeConfigsResponseResourceResult.isDefault}.
   */
  isDefault?: boolean | undefined;
  /**
   * Where the value comes from, such as 1 for the topic's configuration, 4 for the broker's
   * properties file or 5 for the built-in default. It is -1 in version 0.
   *
   * Type int8, versions 1+, default -1, ignorable.
   * See {@linkcode DescribeConfigsResponseResourceResult.configSource}.
   */
  configSource?: number | undefined;
  /**
   * Whether the broker withholds the value, as it does for passwords and for any setting whose type
   * it does not know, such as that of a plugin.
   *
   * Type bool, versions 0+.
   * See {@linkcode DescribeConfigsResponseResourceResult.isSensitive}.
   */
  isSensitive: boolean;
  /**
   * The setting's value in each source that defines it, highest precedence first. It is empty
   * unless the request sets `includeSynonyms`.
   *
   * Type []DescribeConfigsSynonym, versions 1+, ignorable.
   * See {@linkcode DescribeConfigsResponseResourceResult.synonyms}.
   */
  synonyms?: readonly DescribeConfigsResponseSynonymInit[] | undefined;
  /**
   * How to interpret `value`: 1 boolean, 2 string, 3 int, 4 short, 5 long, 6 double, 7 list, 8
   * class or 9 password.
   *
   * Type int8, versions 3+, default 0, ignorable.
   * See {@linkcode DescribeConfigsResponseResourceResult.configType}.
   */
  configType?: number | undefined;
  /**
   * The help text of the setting, which may contain HTML. It is null or empty if it was not
   * requested or does not exist.
   *
   * Type string, versions 3+, nullable in 0+, ignorable.
   * See {@linkcode DescribeConfigsResponseResourceResult.documentation}.
   */
  documentation?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeConfigsResponse, versions 0-4. */
export interface DescribeConfigsResponseResult {
  /**
   * 0 if this resource was described. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), and
   * INVALID_REQUEST (42) for an invalid resource type or name.
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResult.ErrorCode
   */
  errorCode: number;
  /**
   * A human-readable explanation of `errorCode`. It is null or empty if there is none.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The kind of resource, copied from the request: 2 for a topic, 4 for a broker, 8 for a broker's
   * loggers, 16 for a client metrics subscription or 32 for a group.
   *
   * Type int8, versions 0+.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResult.ResourceType
   */
  resourceType: number;
  /**
   * The name from the request. Together with `resourceType`, it identifies the resource.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResult.ResourceName
   */
  resourceName: string;
  /**
   * The resource's settings with their current values. It is empty on an error.
   *
   * Type []DescribeConfigsResourceResult, versions 0+.
   *
   * @generated from DescribeConfigsResponse.json DescribeConfigsResult.Configs
   */
  configs: readonly DescribeConfigsResponseResourceResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeConfigsResponseResult. Omitted fields get their default value.
 */
export interface DescribeConfigsResponseResultInit {
  /**
   * 0 if this resource was described. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), and
   * INVALID_REQUEST (42) for an invalid resource type or name.
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeConfigsResponseResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * A human-readable explanation of `errorCode`. It is null or empty if there is none.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DescribeConfigsResponseResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The kind of resource, copied from the request: 2 for a topic, 4 for a broker, 8 for a broker's
   * loggers, 16 for a client metrics subscription or 32 for a group.
   *
   * Type int8, versions 0+.
   * See {@linkcode DescribeConfigsResponseResult.resourceType}.
   */
  resourceType: number;
  /**
   * The name from the request. Together with `resourceType`, it identifies the resource.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeConfigsResponseResult.resourceName}.
   */
  resourceName: string;
  /**
   * The resource's settings with their current values. It is empty on an error.
   *
   * Type []DescribeConfigsResourceResult, versions 0+.
   * See {@linkcode DescribeConfigsResponseResult.configs}.
   */
  configs: readonly DescribeConfigsResponseResourceResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the configs of each resource, with their values and sources. Each resource has its own
 * error, such as TOPIC_AUTHORIZATION_FAILED (29), or UNKNOWN_TOPIC_OR_PARTITION (3), which can be
 * temporary just after a topic was created.
 *
 * A response with API key 32. Versions: 0-4. Flexible versions: 4+.
 */
export interface DescribeConfigsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeConfigsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each requested resource, including those that failed.
   *
   * Type []DescribeConfigsResult, versions 0+.
   *
   * @generated from DescribeConfigsResponse.json Results
   */
  results: readonly DescribeConfigsResponseResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the configs of each resource, with their values and sources. Each resource has its own
 * error, such as TOPIC_AUTHORIZATION_FAILED (29), or UNKNOWN_TOPIC_OR_PARTITION (3), which can be
 * temporary just after a topic was created.
 *
 * The input for encoding DescribeConfigsResponse. Omitted fields get their default value.
 */
export interface DescribeConfigsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeConfigsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each requested resource, including those that failed.
   *
   * Type []DescribeConfigsResult, versions 0+.
   * See {@linkcode DescribeConfigsResponse.results}.
   */
  results: readonly DescribeConfigsResponseResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeConfigsResponseSynonymList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeConfigsResponseSynonym[] {
  const flexible = version >= 4;
  const list = allocateList<DescribeConfigsResponseSynonym>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeConfigsResponseSynonym = {
      name: readString(r, "name", flexible, decodeCachedText),
      value: readNullableString(r, "value", flexible),
      source: readInt8(r, "source"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeConfigsResponseResourceResultList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeConfigsResponseResourceResult[] {
  const flexible = version >= 4;
  const list = allocateList<DescribeConfigsResponseResourceResult>(r, n, 104);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeConfigsResponseResourceResult = {
      name: readString(r, "name", flexible, decodeCachedText),
      value: readNullableString(r, "value", flexible),
      readOnly: readBool(r, "readOnly"),
      isDefault: version >= 1 ? false : readBool(r, "isDefault"),
      configSource: version >= 1 ? readInt8(r, "configSource") : -1,
      isSensitive: readBool(r, "isSensitive"),
      synonyms: version >= 1 ? readDescribeConfigsResponseSynonymList(
        r,
        readCount(r, "synonyms", flexible, version >= 4 ? 4 : 5),
        version,
      )
        : EMPTY,
      configType: version >= 3 ? readInt8(r, "configType") : 0,
      documentation: version >= 3 ? readNullableString(r, "documentation", flexible) : "",
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeConfigsResponseResultList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeConfigsResponseResult[] {
  const flexible = version >= 4;
  const list = allocateList<DescribeConfigsResponseResult>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeConfigsResponseResult = {
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", flexible),
      resourceType: readInt8(r, "resourceType"),
      resourceName: readString(r, "resourceName", flexible, decodeCachedText),
      configs: readDescribeConfigsResponseResourceResultList(
        r,
        readCount(
          r,
          "configs",
          flexible,
          version >= 4 ? 9 : version >= 3 ? 14 : version >= 1 ? 11 : 7,
        ),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeConfigsResponse(r: Reader, version: number): DescribeConfigsResponse {
  const flexible = version >= 4;
  const m: DescribeConfigsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    results: readDescribeConfigsResponseResultList(
      r,
      readCount(r, "results", flexible, version >= 4 ? 7 : 11),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeConfigsResponseSynonymList(
  w: Writer,
  list: readonly DescribeConfigsResponseSynonymInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, value, source, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeNullableString(w, "value", value, flexible);
    writeInt8(w, "source", source);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeConfigsResponseResourceResultList(
  w: Writer,
  list: readonly DescribeConfigsResponseResourceResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      name,
      value,
      readOnly,
      isDefault = false,
      configSource = -1,
      isSensitive,
      synonyms = EMPTY,
      configType = 0,
      documentation = "",
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.IsDefault !== undefined || raw.is_default !== undefined) {
      checkSpelling(w, m, "isDefault");
    }
    if (raw.ConfigSource !== undefined || raw.config_source !== undefined) {
      checkSpelling(w, m, "configSource");
    }
    if (raw.Synonyms !== undefined) checkSpelling(w, m, "synonyms");
    if (raw.ConfigType !== undefined || raw.config_type !== undefined) {
      checkSpelling(w, m, "configType");
    }
    if (raw.Documentation !== undefined) checkSpelling(w, m, "documentation");
    writeString(w, "name", name, flexible);
    writeNullableString(w, "value", value, flexible);
    let p = w.reserve(4);
    p = putBool(w, p, "readOnly", readOnly);
    if (version >= 1) requireDefault(w, "isDefault", isDefault === false, "0");
    else p = putBool(w, p, "isDefault", isDefault);
    if (version >= 1) p = putInt8(w, p, "configSource", configSource);
    p = putBool(w, p, "isSensitive", isSensitive);
    w.position = p;
    if (version >= 1) {
      writeDescribeConfigsResponseSynonymList(
        w,
        synonyms,
        writeCount(w, "synonyms", synonyms, flexible),
        version,
      );
    }
    if (version >= 3) writeInt8(w, "configType", configType);
    if (version >= 3) writeNullableString(w, "documentation", documentation, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeConfigsResponseResultList(
  w: Writer,
  list: readonly DescribeConfigsResponseResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      errorCode = 0,
      errorMessage = "",
      resourceType,
      resourceName,
      configs,
      unknownTaggedFields,
    } = m;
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
    writeDescribeConfigsResponseResourceResultList(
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

function writeDescribeConfigsResponse(
  w: Writer,
  m: DescribeConfigsResponseInit,
  version: number,
): void {
  const flexible = version >= 4;
  const { throttleTimeMs = 0, results, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeDescribeConfigsResponseResultList(
    w,
    results,
    writeCount(w, "results", results, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The DescribeConfigs API for clients: encodes requests and decodes responses.
 *
 * Reads the configs of topics, brokers, broker loggers, client metrics subscriptions or groups
 * (KIP-133, KIP-226). An admin client sends it to any broker, except that the configs and loggers
 * of one broker must be requested from that broker. It needs the `DESCRIBE_CONFIGS` permission.
 *
 * Returns the configs of each resource, with their values and sources. Each resource has its own
 * error, such as TOPIC_AUTHORIZATION_FAILED (29), or UNKNOWN_TOPIC_OR_PARTITION (3), which can be
 * temporary just after a topic was created.
 *
 * See {@linkcode DescribeConfigsRequest} and {@linkcode DescribeConfigsResponse} for the fields.
 */
export const DescribeConfigs: Api<DescribeConfigsRequestInit, DescribeConfigsResponse> = {
  name: "DescribeConfigs",
  key: 32,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  throttlesFrom: 2,
  requestFields: {
    resources: [{
      resourceType: true,
      resourceName: true,
      configurationKeys: true,
    }],
    includeSynonyms: true,
    includeDocumentation: true,
  },
  encodeRequest: encodeDescribeConfigsRequest,
  decodeResponse: decodeDescribeConfigsResponse,
  requestWriter: [encodeDescribeConfigsRequest, 0, 4, writeDescribeConfigsRequest],
  responseReader: [decodeDescribeConfigsResponse, 0, 4, readDescribeConfigsResponse],
};

/** The DescribeConfigs API for servers: decodes requests and encodes responses. */
export const DescribeConfigsServer: ServerApi<
  DescribeConfigsRequest,
  DescribeConfigsResponseInit
> = {
  name: "DescribeConfigs",
  key: 32,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decodeRequest: decodeDescribeConfigsRequest,
  encodeResponse: encodeDescribeConfigsResponse,
  responseWriter: [encodeDescribeConfigsResponse, 0, 4, writeDescribeConfigsResponse],
  requestReader: [decodeDescribeConfigsRequest, 0, 4, readDescribeConfigsRequest],
};

const describeConfigsRequestResourceShape: StructShape = {
  fields: [
    { name: "resourceType", type: "int8", versions: [0, 32767], required: true },
    { name: "resourceName", type: "string", versions: [0, 32767], required: true },
    {
      name: "configurationKeys",
      type: "string",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
    },
  ],
};

/** Describes DescribeConfigsRequest for `formatJson` and `parseJson`. */
export const describeConfigsRequestShape: Shape<DescribeConfigsRequest> = {
  name: "DescribeConfigsRequest",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    {
      name: "resources",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeConfigsRequestResourceShape,
      required: true,
    },
    { name: "includeSynonyms", type: "bool", versions: [1, 32767] },
    { name: "includeDocumentation", type: "bool", versions: [3, 32767] },
  ],
};

const describeConfigsResponseSynonymShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [1, 32767] },
    { name: "value", type: "string", versions: [1, 32767], nullable: [0, 32767] },
    { name: "source", type: "int8", versions: [1, 32767] },
  ],
};

const describeConfigsResponseResourceResultShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "value", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "readOnly", type: "bool", versions: [0, 32767] },
    { name: "isDefault", type: "bool", versions: [0, 0] },
    { name: "configSource", type: "int8", versions: [1, 32767], default: -1, ignorable: true },
    { name: "isSensitive", type: "bool", versions: [0, 32767] },
    {
      name: "synonyms",
      type: "struct",
      array: true,
      versions: [1, 32767],
      ignorable: true,
      struct: describeConfigsResponseSynonymShape,
    },
    { name: "configType", type: "int8", versions: [3, 32767], ignorable: true },
    {
      name: "documentation",
      type: "string",
      versions: [3, 32767],
      nullable: [0, 32767],
      ignorable: true,
    },
  ],
};

const describeConfigsResponseResultShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "resourceType", type: "int8", versions: [0, 32767] },
    { name: "resourceName", type: "string", versions: [0, 32767] },
    {
      name: "configs",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeConfigsResponseResourceResultShape,
    },
  ],
};

/** Describes DescribeConfigsResponse for `formatJson` and `parseJson`. */
export const describeConfigsResponseShape: Shape<DescribeConfigsResponse> = {
  name: "DescribeConfigsResponse",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeConfigsResponseResultShape,
    },
  ],
};
