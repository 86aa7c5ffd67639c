// Generated from schemas/clients/ApiVersions{Request,Response}.json. Do not edit.

/**
 * The ApiVersions API (key 18), versions 0-5.
 *
 * A client sends this first on each connection to a broker or controller to discover which
 * versions of each API it supports (KIP-35). It is allowed before SASL authentication. Later
 * versions also report the client's software (KIP-511) and return the cluster's feature levels
 * (KIP-584).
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
  endTag,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  MINUS_ONE,
  putInt16,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readNullableString,
  readString,
  readTags,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeBool,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt64,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an ApiVersionsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeApiVersionsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ApiVersionsRequest {
  return runDecode("ApiVersionsRequest", 0, 5, readApiVersionsRequest, body, version, options);
}

/**
 * Encodes an ApiVersionsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 5.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeApiVersionsRequest(message: ApiVersionsRequestInit, version: number): Bytes {
  return runEncode("ApiVersionsRequest", 0, 5, writeApiVersionsRequest, message, version);
}

/** The codec of ApiVersionsRequest, for registries and tracing. */
export const ApiVersionsRequestCodec: MessageCodec<ApiVersionsRequest, ApiVersionsRequestInit> = {
  name: "ApiVersionsRequest",
  type: "request",
  module: "clients",
  apiKey: 18,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decode: decodeApiVersionsRequest,
  encode: encodeApiVersionsRequest,
};

/**
 * A client sends this first on each connection to a broker or controller to discover which
 * versions of each API it supports (KIP-35). It is allowed before SASL authentication. Later
 * versions also report the client's software (KIP-511) and return the cluster's feature levels
 * (KIP-584).
 *
 * A request with API key 18. Versions: 0-5. Flexible versions: 3+.
 */
export interface ApiVersionsRequest {
  /**
   * Identifies the client library in the broker's metrics. It must start and end with a letter or
   * digit, and can also contain dots and hyphens. Anything else, including an empty string, fails
   * with INVALID_REQUEST (42).
   *
   * Type string, versions 3+, ignorable.
   *
   * @generated from ApiVersionsRequest.json ClientSoftwareName
   */
  clientSoftwareName: string;
  /**
   * Identifies the release of the client library in the broker's metrics. It must have the same
   * form as `clientSoftwareName`, so it cannot be empty.
   *
   * Type string, versions 3+, ignorable.
   *
   * @generated from ApiVersionsRequest.json ClientSoftwareVersion
   */
  clientSoftwareVersion: string;
  /**
   * The cluster that the client expects to reach, or null to skip the check. A broker of another
   * cluster returns REBOOTSTRAP_REQUIRED (129). Setting only one of this and `nodeId` fails with
   * INVALID_REQUEST (42).
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   *
   * @generated from ApiVersionsRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * The node that the client expects to reach, or -1 to skip the check. Any other node returns
   * REBOOTSTRAP_REQUIRED (129). It must be -1 exactly if `clusterId` is null.
   *
   * Type int32, versions 5+, default -1, ignorable.
   *
   * @generated from ApiVersionsRequest.json NodeId
   */
  nodeId: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A client sends this first on each connection to a broker or controller to discover which
 * versions of each API it supports (KIP-35). It is allowed before SASL authentication. Later
 * versions also report the client's software (KIP-511) and return the cluster's feature levels
 * (KIP-584).
 *
 * The input for encoding ApiVersionsRequest. Omitted fields get their default value.
 */
export interface ApiVersionsRequestInit {
  /**
   * Identifies the client library in the broker's metrics. It must start and end with a letter or
   * digit, and can also contain dots and hyphens. Anything else, including an empty string, fails
   * with INVALID_REQUEST (42).
   *
   * Type string, versions 3+, ignorable.
   * See {@linkcode ApiVersionsRequest.clientSoftwareName}.
   */
  clientSoftwareName?: string | undefined;
  /**
   * Identifies the release of the client library in the broker's metrics. It must have the same
   * form as `clientSoftwareName`, so it cannot be empty.
   *
   * Type string, versions 3+, ignorable.
   * See {@linkcode ApiVersionsRequest.clientSoftwareVersion}.
   */
  clientSoftwareVersion?: string | undefined;
  /**
   * The cluster that the client expects to reach, or null to skip the check. A broker of another
   * cluster returns REBOOTSTRAP_REQUIRED (129). Setting only one of this and `nodeId` fails with
   * INVALID_REQUEST (42).
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   * See {@linkcode ApiVersionsRequest.clusterId}.
   */
  clusterId?: string | null | undefined;
  /**
   * The node that the client expects to reach, or -1 to skip the check. Any other node returns
   * REBOOTSTRAP_REQUIRED (129). It must be -1 exactly if `clusterId` is null.
   *
   * Type int32, versions 5+, default -1, ignorable.
   * See {@linkcode ApiVersionsRequest.nodeId}.
   */
  nodeId?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readApiVersionsRequest(r: Reader, version: number): ApiVersionsRequest {
  const flexible = version >= 3;
  const m: ApiVersionsRequest = {
    clientSoftwareName: version >= 3 ? readString(
      r,
      "clientSoftwareName",
      flexible,
      decodeCachedText,
    )
      : "",
    clientSoftwareVersion: version >= 3 ? readString(
      r,
      "clientSoftwareVersion",
      flexible,
      decodeCachedText,
    )
      : "",
    clusterId: version >= 5 ? readNullableString(r, "clusterId", flexible, decodeCachedText) : null,
    nodeId: version >= 5 ? readInt32(r, "nodeId") : -1,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeApiVersionsRequest(w: Writer, m: ApiVersionsRequestInit, version: number): void {
  const flexible = version >= 3;
  const {
    clientSoftwareName = "",
    clientSoftwareVersion = "",
    clusterId = null,
    nodeId = -1,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ClientSoftwareName !== undefined || raw.client_software_name !== undefined) {
    checkSpelling(w, m, "clientSoftwareName");
  }
  if (raw.ClientSoftwareVersion !== undefined || raw.client_software_version !== undefined) {
    checkSpelling(w, m, "clientSoftwareVersion");
  }
  if (raw.ClusterId !== undefined || raw.cluster_id !== undefined) checkSpelling(w, m, "clusterId");
  if (raw.NodeId !== undefined || raw.node_id !== undefined) checkSpelling(w, m, "nodeId");
  if (version >= 3) writeString(w, "clientSoftwareName", clientSoftwareName, flexible);
  if (version >= 3) writeString(w, "clientSoftwareVersion", clientSoftwareVersion, flexible);
  if (version >= 5) writeNullableString(w, "clusterId", clusterId, flexible);
  if (version >= 5) writeInt32(w, "nodeId", nodeId);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an ApiVersionsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeApiVersionsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ApiVersionsResponse {
  return runDecode("ApiVersionsResponse", 0, 5, readApiVersionsResponse, body, version, options);
}

/**
 * Encodes an ApiVersionsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 5.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeApiVersionsResponse(
  message: ApiVersionsResponseInit,
  version: number,
): Bytes {
  return runEncode("ApiVersionsResponse", 0, 5, writeApiVersionsResponse, message, version);
}

/** The codec of ApiVersionsResponse, for registries and tracing. */
export const ApiVersionsResponseCodec: MessageCodec<
  ApiVersionsResponse,
  ApiVersionsResponseInit
> = {
  name: "ApiVersionsResponse",
  type: "response",
  module: "clients",
  apiKey: 18,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decode: decodeApiVersionsResponse,
  encode: encodeApiVersionsResponse,
};

/** A struct in ApiVersionsResponse, versions 0-5. */
export interface ApiVersionsResponseApiVersion {
  /**
   * The number that identifies the API, such as 3 for Metadata.
   *
   * Type int16, versions 0+.
   *
   * @generated from ApiVersionsResponse.json ApiVersion.ApiKey
   */
  apiKey: number;
  /**
   * The oldest version of this API that the node accepts. For Produce, Kafka 4 reports 0 although
   * it requires at least 3.
   *
   * Type int16, versions 0+.
   *
   * @generated from ApiVersionsResponse.json ApiVersion.MinVersion
   */
  minVersion: number;
  /**
   * The newest version of this API that the node accepts. By default, unstable versions are not
   * reported.
   *
   * Type int16, versions 0+.
   *
   * @generated from ApiVersionsResponse.json ApiVersion.MaxVersion
   */
  maxVersion: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ApiVersionsResponseApiVersion. Omitted fields get their default value.
 */
export interface ApiVersionsResponseApiVersionInit {
  /**
   * The number that identifies the API, such as 3 for Metadata.
   *
   * Type int16, versions 0+.
   * See {@linkcode ApiVersionsResponseApiVersion.apiKey}.
   */
  apiKey: number;
  /**
   * The oldest version of this API that the node accepts. For Produce, Kafka 4 reports 0 although
   * it requires at least 3.
   *
   * Type int16, versions 0+.
   * See {@linkcode ApiVersionsResponseApiVersion.minVersion}.
   */
  minVersion: number;
  /**
   * The newest version of this API that the node accepts. By default, unstable versions are not
   * reported.
   *
   * Type int16, versions 0+.
   * See {@linkcode ApiVersionsResponseApiVersion.maxVersion}.
   */
  maxVersion: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ApiVersionsResponse, versions 3-5. */
export interface ApiVersionsResponseSupportedFeatureKey {
  /**
   * Identifies the feature, for example `metadata.version`.
   *
   * Type string, versions 3+.
   *
   * @generated from ApiVersionsResponse.json SupportedFeatureKey.Name
   */
  name: string;
  /**
   * The lowest level of the feature that this node can run. 0 means that it can also run with the
   * feature disabled.
   *
   * Type int16, versions 3+.
   *
   * @generated from ApiVersionsResponse.json SupportedFeatureKey.MinVersion
   */
  minVersion: number;
  /**
   * The highest level of the feature that this node can run, inclusive. UpdateFeatures cannot
   * finalize a higher level while the node is registered.
   *
   * Type int16, versions 3+.
   *
   * @generated from ApiVersionsResponse.json SupportedFeatureKey.MaxVersion
   */
  maxVersion: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ApiVersionsResponseSupportedFeatureKey. Omitted fields get their default value.
 */
export interface ApiVersionsResponseSupportedFeatureKeyInit {
  /**
   * Identifies the feature, for example `metadata.version`.
   *
   * Type string, versions 3+.
   * See {@linkcode ApiVersionsResponseSupportedFeatureKey.name}.
   */
  name: string;
  /**
   * The lowest level of the feature that this node can run. 0 means that it can also run with the
   * feature disabled.
   *
   * Type int16, versions 3+.
   * See {@linkcode ApiVersionsResponseSupportedFeatureKey.minVersion}.
   */
  minVersion: number;
  /**
   * The highest level of the feature that this node can run, inclusive. UpdateFeatures cannot
   * finalize a higher level while the node is registered.
   *
   * Type int16, versions 3+.
   * See {@linkcode ApiVersionsResponseSupportedFeatureKey.maxVersion}.
   */
  maxVersion: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ApiVersionsResponse, versions 3-5. */
export interface ApiVersionsResponseFinalizedFeatureKey {
  /**
   * Identifies the feature, for example `metadata.version`.
   *
   * Type string, versions 3+.
   *
   * @generated from ApiVersionsResponse.json FinalizedFeatureKey.Name
   */
  name: string;
  /**
   * The upper end of the range of levels in effect. KRaft nodes send the same level for both ends.
   *
   * Type int16, versions 3+.
   *
   * @generated from ApiVersionsResponse.json FinalizedFeatureKey.MaxVersionLevel
   */
  maxVersionLevel: number;
  /**
   * The lower end of the range of levels in effect. KRaft nodes send the same level for both ends.
   *
   * Type int16, versions 3+.
   *
   * @generated from ApiVersionsResponse.json FinalizedFeatureKey.MinVersionLevel
   */
  minVersionLevel: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ApiVersionsResponseFinalizedFeatureKey. Omitted fields get their default value.
 */
export interface ApiVersionsResponseFinalizedFeatureKeyInit {
  /**
   * Identifies the feature, for example `metadata.version`.
   *
   * Type string, versions 3+.
   * See {@linkcode ApiVersionsResponseFinalizedFeatureKey.name}.
   */
  name: string;
  /**
   * The upper end of the range of levels in effect. KRaft nodes send the same level for both ends.
   *
   * Type int16, versions 3+.
   * See {@linkcode ApiVersionsResponseFinalizedFeatureKey.maxVersionLevel}.
   */
  maxVersionLevel: number;
  /**
   * The lower end of the range of levels in effect. KRaft nodes send the same level for both ends.
   *
   * Type int16, versions 3+.
   * See {@linkcode ApiVersionsResponseFinalizedFeatureKey.minVersionLevel}.
   */
  minVersionLevel: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the range of versions of each API, from which the client uses the highest that both
 * sides support. After UNSUPPORTED_VERSION (35), the client retries with an older version of
 * ApiVersions. This response always has header version 0, without tagged fields, so that any
 * client can decode the error.
 *
 * A response with API key 18. Versions: 0-5. Flexible versions: 3+.
 */
export interface ApiVersionsResponse {
  /**
   * 0 on success. Errors include UNSUPPORTED_VERSION (35), which is sent in the layout of version
   * 0, INVALID_REQUEST (42) for an invalid software name, and REBOOTSTRAP_REQUIRED (129) if the
   * client reached the wrong node.
   *
   * Type int16, versions 0+.
   *
   * @generated from ApiVersionsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * One entry for each API that this listener serves. With UNSUPPORTED_VERSION (35), at most the
   * entry for ApiVersions is present.
   *
   * Type []ApiVersion, versions 0+.
   *
   * @generated from ApiVersionsResponse.json ApiKeys
   */
  apiKeys: readonly ApiVersionsResponseApiVersion[];
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   *
   * @generated from ApiVersionsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * The range of levels that this node can run for each feature. Before version 4, features whose
   * minimum level is 0 are omitted.
   *
   * Type []SupportedFeatureKey, versions 3+, tag 0 in 3+, ignorable.
   *
   * @generated from ApiVersionsResponse.json SupportedFeatures
   */
  supportedFeatures: readonly ApiVersionsResponseSupportedFeatureKey[];
  /**
   * Increases over time, so that a client can recognize outdated `finalizedFeatures`. It is -1 if
   * the node does not know them.
   *
   * Type int64, versions 3+, tag 1 in 3+, default -1, ignorable.
   *
   * @generated from ApiVersionsResponse.json FinalizedFeaturesEpoch
   */
  finalizedFeaturesEpoch: bigint;
  /**
   * The feature levels in effect across the cluster. Ignore them if `finalizedFeaturesEpoch` is -1.
   *
   * Type []FinalizedFeatureKey, versions 3+, tag 2 in 3+, ignorable.
   *
   * @generated from ApiVersionsResponse.json FinalizedFeatures
   */
  finalizedFeatures: readonly ApiVersionsResponseFinalizedFeatureKey[];
  /**
   * Whether this controller is configured to migrate a cluster from ZooKeeper (KIP-866). Kafka 4
   * always returns false.
   *
   * Type bool, versions 3+, tag 3 in 3+, default false, ignorable.
   *
   * @generated from ApiVersionsResponse.json ZkMigrationReady
   */
  zkMigrationReady: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the range of versions of each API, from which the client uses the highest that both
 * sides support. After UNSUPPORTED_VERSION (35), the client retries with an older version of
 * ApiVersions. This response always has header version 0, without tagged fields, so that any
 * client can decode the error.
 *
 * The input for encoding ApiVersionsResponse. Omitted fields get their default value.
 */
export interface ApiVersionsResponseInit {
  /**
   * 0 on success. Errors include UNSUPPORTED_VERSION (35), which is sent in the layout of version
   * 0, INVALID_REQUEST (42) for an invalid software name, and REBOOTSTRAP_REQUIRED (129) if the
   * client reached the wrong node.
   *
   * Type int16, versions 0+.
   * See {@linkcode ApiVersionsResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * One entry for each API that this listener serves. With UNSUPPORTED_VERSION (35), at most the
   * entry for ApiVersions is present.
   *
   * Type []ApiVersion, versions 0+.
   * See {@linkcode ApiVersionsResponse.apiKeys}.
   */
  apiKeys: readonly ApiVersionsResponseApiVersionInit[];
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   * See {@linkcode ApiVersionsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * The range of levels that this node can run for each feature. Before version 4, features whose
   * minimum level is 0 are omitted.
   *
   * Type []SupportedFeatureKey, versions 3+, tag 0 in 3+, ignorable.
   * See {@linkcode ApiVersionsResponse.supportedFeatures}.
   */
  supportedFeatures?: readonly ApiVersionsResponseSupportedFeatureKeyInit[] | undefined;
  /**
   * Increases over time, so that a client can recognize outdated `finalizedFeatures`. It is -1 if
   * the node does not know them.
   *
   * Type int64, versions 3+, tag 1 in 3+, default -1, ignorable.
   * See {@linkcode ApiVersionsResponse.finalizedFeaturesEpoch}.
   */
  finalizedFeaturesEpoch?: bigint | undefined;
  /**
   * The feature levels in effect across the cluster. Ignore them if `finalizedFeaturesEpoch` is -1.
   *
   * Type []FinalizedFeatureKey, versions 3+, tag 2 in 3+, ignorable.
   * See {@linkcode ApiVersionsResponse.finalizedFeatures}.
   */
  finalizedFeatures?: readonly ApiVersionsResponseFinalizedFeatureKeyInit[] | undefined;
  /**
   * Whether this controller is configured to migrate a cluster from ZooKeeper (KIP-866). Kafka 4
   * always returns false.
   *
   * Type bool, versions 3+, tag 3 in 3+, default false, ignorable.
   * See {@linkcode ApiVersionsResponse.zkMigrationReady}.
   */
  zkMigrationReady?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readApiVersionsResponseApiVersionList(
  r: Reader,
  n: number,
  version: number,
): readonly ApiVersionsResponseApiVersion[] {
  const flexible = version >= 3;
  const list = allocateList<ApiVersionsResponseApiVersion>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ApiVersionsResponseApiVersion = {
      apiKey: readInt16(r, "apiKey"),
      minVersion: readInt16(r, "minVersion"),
      maxVersion: readInt16(r, "maxVersion"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readApiVersionsResponseSupportedFeatureKeyList(
  r: Reader,
  n: number,
): readonly ApiVersionsResponseSupportedFeatureKey[] {
  const list = allocateList<ApiVersionsResponseSupportedFeatureKey>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ApiVersionsResponseSupportedFeatureKey = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      minVersion: readInt16(r, "minVersion"),
      maxVersion: readInt16(r, "maxVersion"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readApiVersionsResponseFinalizedFeatureKeyList(
  r: Reader,
  n: number,
): readonly ApiVersionsResponseFinalizedFeatureKey[] {
  const list = allocateList<ApiVersionsResponseFinalizedFeatureKey>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ApiVersionsResponseFinalizedFeatureKey = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      maxVersionLevel: readInt16(r, "maxVersionLevel"),
      minVersionLevel: readInt16(r, "minVersionLevel"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readApiVersionsResponseTag(r: Reader, m: ApiVersionsResponse, tag: number): boolean {
  switch (tag) {
    case 0:
      m.supportedFeatures = readApiVersionsResponseSupportedFeatureKeyList(
        r,
        readCount(r, "supportedFeatures", COMPACT, 6),
      );
      return true;
    case 1:
      m.finalizedFeaturesEpoch = readInt64(r, "finalizedFeaturesEpoch");
      return true;
    case 2:
      m.finalizedFeatures = readApiVersionsResponseFinalizedFeatureKeyList(
        r,
        readCount(r, "finalizedFeatures", COMPACT, 6),
      );
      return true;
    case 3:
      m.zkMigrationReady = readBool(r, "zkMigrationReady");
      return true;
  }
  return false;
}

function readApiVersionsResponse(r: Reader, version: number): ApiVersionsResponse {
  const flexible = version >= 3;
  const m: ApiVersionsResponse = {
    errorCode: readInt16(r, "errorCode"),
    apiKeys: readApiVersionsResponseApiVersionList(
      r,
      readCount(r, "apiKeys", flexible, version >= 3 ? 7 : 6),
      version,
    ),
    throttleTimeMs: version >= 1 ? readInt32(r, "throttleTimeMs") : 0,
    supportedFeatures: EMPTY,
    finalizedFeaturesEpoch: MINUS_ONE,
    finalizedFeatures: EMPTY,
    zkMigrationReady: false,
  };
  if (flexible) readTags(r, m, readApiVersionsResponseTag);
  return m;
}

function writeApiVersionsResponseApiVersionList(
  w: Writer,
  list: readonly ApiVersionsResponseApiVersionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { apiKey, minVersion, maxVersion, unknownTaggedFields } = m;
    let p = w.reserve(6);
    p = putInt16(w, p, "apiKey", apiKey);
    p = putInt16(w, p, "minVersion", minVersion);
    putInt16(w, p, "maxVersion", maxVersion);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeApiVersionsResponseSupportedFeatureKeyList(
  w: Writer,
  list: readonly ApiVersionsResponseSupportedFeatureKeyInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, minVersion, maxVersion, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    let p = w.reserve(4);
    p = putInt16(w, p, "minVersion", minVersion);
    putInt16(w, p, "maxVersion", maxVersion);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeApiVersionsResponseFinalizedFeatureKeyList(
  w: Writer,
  list: readonly ApiVersionsResponseFinalizedFeatureKeyInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, maxVersionLevel, minVersionLevel, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    let p = w.reserve(4);
    p = putInt16(w, p, "maxVersionLevel", maxVersionLevel);
    putInt16(w, p, "minVersionLevel", minVersionLevel);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeApiVersionsResponse(w: Writer, m: ApiVersionsResponseInit, version: number): void {
  const flexible = version >= 3;
  const {
    errorCode = 0,
    apiKeys,
    throttleTimeMs = 0,
    supportedFeatures = EMPTY,
    finalizedFeaturesEpoch = MINUS_ONE,
    finalizedFeatures = EMPTY,
    zkMigrationReady = false,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.SupportedFeatures !== undefined || raw.supported_features !== undefined) {
    checkSpelling(w, m, "supportedFeatures");
  }
  if (raw.FinalizedFeaturesEpoch !== undefined || raw.finalized_features_epoch !== undefined) {
    checkSpelling(w, m, "finalizedFeaturesEpoch");
  }
  if (raw.FinalizedFeatures !== undefined || raw.finalized_features !== undefined) {
    checkSpelling(w, m, "finalizedFeatures");
  }
  if (raw.ZkMigrationReady !== undefined || raw.zk_migration_ready !== undefined) {
    checkSpelling(w, m, "zkMigrationReady");
  }
  writeInt16(w, "errorCode", errorCode);
  writeApiVersionsResponseApiVersionList(
    w,
    apiKeys,
    writeCount(w, "apiKeys", apiKeys, flexible),
    version,
  );
  if (version >= 1) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (flexible) {
    const hasSupportedFeatures = !isEmptyList(supportedFeatures);
    const hasFinalizedFeaturesEpoch = finalizedFeaturesEpoch !== MINUS_ONE;
    const hasFinalizedFeatures = !isEmptyList(finalizedFeatures);
    const hasZkMigrationReady = zkMigrationReady !== false;
    let unknown = writeTagCount(
      w,
      unknownTaggedFields,
      (hasSupportedFeatures ? 1 : 0) +
        (hasFinalizedFeaturesEpoch ? 1 : 0) +
        (hasFinalizedFeatures ? 1 : 0) +
        (hasZkMigrationReady ? 1 : 0),
    );
    unknown = writeTagsBefore(w, unknown, 0);
    if (hasSupportedFeatures) {
      const p = startTag(w, 0);
      writeApiVersionsResponseSupportedFeatureKeyList(
        w,
        supportedFeatures,
        writeCount(w, "supportedFeatures", supportedFeatures, flexible),
      );
      endTag(w, p);
    }
    unknown = writeTagsBefore(w, unknown, 1);
    if (hasFinalizedFeaturesEpoch) {
      const p = startTag(w, 1);
      writeInt64(w, "finalizedFeaturesEpoch", finalizedFeaturesEpoch);
      endTag(w, p);
    }
    unknown = writeTagsBefore(w, unknown, 2);
    if (hasFinalizedFeatures) {
      const p = startTag(w, 2);
      writeApiVersionsResponseFinalizedFeatureKeyList(
        w,
        finalizedFeatures,
        writeCount(w, "finalizedFeatures", finalizedFeatures, flexible),
      );
      endTag(w, p);
    }
    unknown = writeTagsBefore(w, unknown, 3);
    if (hasZkMigrationReady) {
      const p = startTag(w, 3);
      writeBool(w, "zkMigrationReady", zkMigrationReady);
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
  } else requireNoTags(w, unknownTaggedFields);
}

/**
 * The ApiVersions API for clients: encodes requests and decodes responses.
 *
 * A client sends this first on each connection to a broker or controller to discover which
 * versions of each API it supports (KIP-35). It is allowed before SASL authentication. Later
 * versions also report the client's software (KIP-511) and return the cluster's feature levels
 * (KIP-584).
 *
 * Returns the range of versions of each API, from which the client uses the highest that both
 * sides support. After UNSUPPORTED_VERSION (35), the client retries with an older version of
 * ApiVersions. This response always has header version 0, without tagged fields, so that any
 * client can decode the error.
 *
 * See {@linkcode ApiVersionsRequest} and {@linkcode ApiVersionsResponse} for the fields.
 */
export const ApiVersions: Api<ApiVersionsRequestInit, ApiVersionsResponse> = {
  name: "ApiVersions",
  key: 18,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  throttlesFrom: 2,
  requestFields: {
    clientSoftwareName: true,
    clientSoftwareVersion: true,
    clusterId: true,
    nodeId: true,
  },
  encodeRequest: encodeApiVersionsRequest,
  decodeResponse: decodeApiVersionsResponse,
  requestWriter: [encodeApiVersionsRequest, 0, 5, writeApiVersionsRequest],
  responseReader: [decodeApiVersionsResponse, 0, 5, readApiVersionsResponse],
};

/** The ApiVersions API for servers: decodes requests and encodes responses. */
export const ApiVersionsServer: ServerApi<ApiVersionsRequest, ApiVersionsResponseInit> = {
  name: "ApiVersions",
  key: 18,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decodeRequest: decodeApiVersionsRequest,
  encodeResponse: encodeApiVersionsResponse,
  responseWriter: [encodeApiVersionsResponse, 0, 5, writeApiVersionsResponse],
  requestReader: [decodeApiVersionsRequest, 0, 5, readApiVersionsRequest],
};

/** Describes ApiVersionsRequest for `formatJson` and `parseJson`. */
export const apiVersionsRequestShape: Shape<ApiVersionsRequest> = {
  name: "ApiVersionsRequest",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    { name: "clientSoftwareName", type: "string", versions: [3, 32767], ignorable: true },
    { name: "clientSoftwareVersion", type: "string", versions: [3, 32767], ignorable: true },
    {
      name: "clusterId",
      type: "string",
      versions: [5, 32767],
      nullable: [5, 32767],
      default: null,
      ignorable: true,
    },
    { name: "nodeId", type: "int32", versions: [5, 32767], default: -1, ignorable: true },
  ],
};

const apiVersionsResponseApiVersionShape: StructShape = {
  fields: [
    { name: "apiKey", type: "int16", versions: [0, 32767] },
    { name: "minVersion", type: "int16", versions: [0, 32767] },
    { name: "maxVersion", type: "int16", versions: [0, 32767] },
  ],
};

const apiVersionsResponseSupportedFeatureKeyShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [3, 32767] },
    { name: "minVersion", type: "int16", versions: [3, 32767] },
    { name: "maxVersion", type: "int16", versions: [3, 32767] },
  ],
};

const apiVersionsResponseFinalizedFeatureKeyShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [3, 32767] },
    { name: "maxVersionLevel", type: "int16", versions: [3, 32767] },
    { name: "minVersionLevel", type: "int16", versions: [3, 32767] },
  ],
};

/** Describes ApiVersionsResponse for `formatJson` and `parseJson`. */
export const apiVersionsResponseShape: Shape<ApiVersionsResponse> = {
  name: "ApiVersionsResponse",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "apiKeys",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: apiVersionsResponseApiVersionShape,
    },
    { name: "throttleTimeMs", type: "int32", versions: [1, 32767], ignorable: true },
    {
      name: "supportedFeatures",
      type: "struct",
      array: true,
      versions: [3, 32767],
      tagged: [3, 32767],
      ignorable: true,
      struct: apiVersionsResponseSupportedFeatureKeyShape,
    },
    {
      name: "finalizedFeaturesEpoch",
      type: "int64",
      versions: [3, 32767],
      tagged: [3, 32767],
      default: -1n,
      ignorable: true,
    },
    {
      name: "finalizedFeatures",
      type: "struct",
      array: true,
      versions: [3, 32767],
      tagged: [3, 32767],
      ignorable: true,
      struct: apiVersionsResponseFinalizedFeatureKeyShape,
    },
    {
      name: "zkMigrationReady",
      type: "bool",
      versions: [3, 32767],
      tagged: [3, 32767],
      ignorable: true,
    },
  ],
};
