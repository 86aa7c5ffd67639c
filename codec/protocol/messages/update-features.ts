// Generated from schemas/clients/UpdateFeatures{Request,Response}.json. Do not edit.

/**
 * The UpdateFeatures API (key 57), versions 0-2.
 *
 * Changes the finalized levels of cluster-wide features, such as `metadata.version` after a
 * rolling upgrade (KIP-584, KIP-778). An admin client sends it to any broker, which forwards it
 * to the active controller, and needs the `ALTER` permission on the cluster. ApiVersions returns
 * the supported and finalized levels.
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
  type MessageCodec,
  putBool,
  putInt16,
  putInt32,
  putInt8,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt8,
  readNullableString,
  readString,
  readTags,
  requireDefault,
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
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an UpdateFeaturesRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUpdateFeaturesRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UpdateFeaturesRequest {
  return runDecode(
    "UpdateFeaturesRequest",
    0,
    2,
    readUpdateFeaturesRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UpdateFeaturesRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUpdateFeaturesRequest(
  message: UpdateFeaturesRequestInit,
  version: number,
): Bytes {
  return runEncode("UpdateFeaturesRequest", 0, 2, writeUpdateFeaturesRequest, message, version);
}

/** The codec of UpdateFeaturesRequest, for registries and tracing. */
export const UpdateFeaturesRequestCodec: MessageCodec<
  UpdateFeaturesRequest,
  UpdateFeaturesRequestInit
> = {
  name: "UpdateFeaturesRequest",
  type: "request",
  module: "clients",
  apiKey: 57,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeUpdateFeaturesRequest,
  encode: encodeUpdateFeaturesRequest,
};

/** A struct in UpdateFeaturesRequest, versions 0-2. */
export interface UpdateFeaturesRequestFeatureUpdateKey {
  /**
   * Identifies the feature, such as `metadata.version`, `kraft.version`, `group.version` or
   * `transaction.version`.
   *
   * Type string, versions 0+.
   *
   * @generated from UpdateFeaturesRequest.json FeatureUpdateKey.Feature
   */
  feature: string;
  /**
   * The level to finalize, which all registered brokers and controllers must support. 0 disables
   * the feature, which counts as a downgrade.
   *
   * Type int16, versions 0+.
   *
   * @generated from UpdateFeaturesRequest.json FeatureUpdateKey.MaxVersionLevel
   */
  maxVersionLevel: number;
  /**
   * Set this to true to permit a level below the current one. From version 1, `upgradeType`
   * replaces this field, and the KRaft controller reads only that one.
   *
   * Type bool, versions 0.
   *
   * @generated from UpdateFeaturesRequest.json FeatureUpdateKey.AllowDowngrade
   */
  allowDowngrade: boolean;
  /**
   * 1 for an upgrade, 2 for a downgrade that loses no metadata, or 3 for one that may lose some,
   * which Kafka does not implement for `metadata.version`. The wrong direction fails with
   * INVALID_UPDATE_VERSION (95).
   *
   * Type int8, versions 1+, default 1.
   *
   * @generated from UpdateFeaturesRequest.json FeatureUpdateKey.UpgradeType
   */
  upgradeType: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding UpdateFeaturesRequestFeatureUpdateKey. Omitted fields get their default value.
 */
export interface UpdateFeaturesRequestFeatureUpdateKeyInit {
  /**
   * Identifies the feature, such as `metadata.version`, `kraft.version`, `group.version` or
   * `transaction.version`.
   *
   * Type string, versions 0+.
   * See {@linkcode UpdateFeaturesRequestFeatureUpdateKey.feature}.
   */
  feature: string;
  /**
   * The level to finalize, which all registered brokers and controllers must support. 0 disables
   * the feature, which counts as a downgrade.
   *
   * Type int16, versions 0+.
   * See {@linkcode UpdateFeaturesRequestFeatureUpdateKey.maxVersionLevel}.
   */
  maxVersionLevel: number;
  /**
   * Set this to true to permit a level below the current one. From version 1, `upgradeType`
   * replaces this field, and the KRaft controller reads only that one.
   *
   * Type bool, versions 0.
   * See {@linkcode UpdateFeaturesRequestFeatureUpdateKey.allowDowngrade}.
   */
  allowDowngrade?: boolean | undefined;
  /**
   * 1 for an upgrade, 2 for a downgrade that loses no metadata, or 3 for one that may lose some,
   * which Kafka does not implement for `metadata.version`. The wrong direction fails with
   * INVALID_UPDATE_VERSION (95).
   *
   * Type int8, versions 1+, default 1.
   * See {@linkcode UpdateFeaturesRequestFeatureUpdateKey.upgradeType}.
   */
  upgradeType?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Changes the finalized levels of cluster-wide features, such as `metadata.version` after a
 * rolling upgrade (KIP-584, KIP-778). An admin client sends it to any broker, which forwards it
 * to the active controller, and needs the `ALTER` permission on the cluster. ApiVersions returns
 * the supported and finalized levels.
 *
 * A request with API key 57. Versions: 0-2. Flexible versions: 0+.
 */
export interface UpdateFeaturesRequest {
  /**
   * How long the client is prepared to wait, in milliseconds. The KRaft controller does not use it.
   *
   * Type int32, versions 0+, default 60000.
   *
   * @generated from UpdateFeaturesRequest.json timeoutMs
   */
  timeoutMs: number;
  /**
   * One entry for each feature to change. From Kafka 4.0, if any update is invalid, none is
   * applied.
   *
   * Type []FeatureUpdateKey, versions 0+.
   *
   * @generated from UpdateFeaturesRequest.json FeatureUpdates
   */
  featureUpdates: readonly UpdateFeaturesRequestFeatureUpdateKey[];
  /**
   * Set this to true to check the updates and receive any error without changing a level.
   *
   * Type bool, versions 1+, default false.
   *
   * @generated from UpdateFeaturesRequest.json ValidateOnly
   */
  validateOnly: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Changes the finalized levels of cluster-wide features, such as `metadata.version` after a
 * rolling upgrade (KIP-584, KIP-778). An admin client sends it to any broker, which forwards it
 * to the active controller, and needs the `ALTER` permission on the cluster. ApiVersions returns
 * the supported and finalized levels.
 *
 * The input for encoding UpdateFeaturesRequest. Omitted fields get their default value.
 */
export interface UpdateFeaturesRequestInit {
  /**
   * How long the client is prepared to wait, in milliseconds. The KRaft controller does not use it.
   *
   * Type int32, versions 0+, default 60000.
   * See {@linkcode UpdateFeaturesRequest.timeoutMs}.
   */
  timeoutMs?: number | undefined;
  /**
   * One entry for each feature to change. From Kafka 4.0, if any update is invalid, none is
   * applied.
   *
   * Type []FeatureUpdateKey, versions 0+.
   * See {@linkcode UpdateFeaturesRequest.featureUpdates}.
   */
  featureUpdates: readonly UpdateFeaturesRequestFeatureUpdateKeyInit[];
  /**
   * Set this to true to check the updates and receive any error without changing a level.
   *
   * Type bool, versions 1+, default false.
   * See {@linkcode UpdateFeaturesRequest.validateOnly}.
   */
  validateOnly?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUpdateFeaturesRequestFeatureUpdateKeyList(
  r: Reader,
  n: number,
  version: number,
): readonly UpdateFeaturesRequestFeatureUpdateKey[] {
  const list = allocateList<UpdateFeaturesRequestFeatureUpdateKey>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: UpdateFeaturesRequestFeatureUpdateKey = {
      feature: readString(r, "feature", COMPACT, decodeCachedText),
      maxVersionLevel: readInt16(r, "maxVersionLevel"),
      allowDowngrade: version >= 1 ? false : readBool(r, "allowDowngrade"),
      upgradeType: version >= 1 ? readInt8(r, "upgradeType") : 1,
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readUpdateFeaturesRequest(r: Reader, version: number): UpdateFeaturesRequest {
  const m: UpdateFeaturesRequest = {
    timeoutMs: readInt32(r, "timeoutMs"),
    featureUpdates: readUpdateFeaturesRequestFeatureUpdateKeyList(
      r,
      readCount(r, "featureUpdates", COMPACT, 5),
      version,
    ),
    validateOnly: version >= 1 ? readBool(r, "validateOnly") : false,
  };
  readTags(r, m);
  return m;
}

function writeUpdateFeaturesRequestFeatureUpdateKeyList(
  w: Writer,
  list: readonly UpdateFeaturesRequestFeatureUpdateKeyInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      feature,
      maxVersionLevel,
      allowDowngrade = false,
      upgradeType = 1,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.AllowDowngrade !== undefined || raw.allow_downgrade !== undefined) {
      checkSpelling(w, m, "allowDowngrade");
    }
    if (raw.UpgradeType !== undefined || raw.upgrade_type !== undefined) {
      checkSpelling(w, m, "upgradeType");
    }
    writeString(w, "feature", feature, COMPACT);
    let p = w.reserve(4);
    p = putInt16(w, p, "maxVersionLevel", maxVersionLevel);
    if (version >= 1) requireDefault(w, "allowDowngrade", allowDowngrade === false, "0");
    else p = putBool(w, p, "allowDowngrade", allowDowngrade);
    if (version >= 1) p = putInt8(w, p, "upgradeType", upgradeType);
    else requireDefault(w, "upgradeType", upgradeType === 1, "1+");
    w.position = p;
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeUpdateFeaturesRequest(
  w: Writer,
  m: UpdateFeaturesRequestInit,
  version: number,
): void {
  const { timeoutMs = 60000, featureUpdates, validateOnly = false, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.TimeoutMs !== undefined || raw.timeout_ms !== undefined) checkSpelling(w, m, "timeoutMs");
  if (raw.ValidateOnly !== undefined || raw.validate_only !== undefined) {
    checkSpelling(w, m, "validateOnly");
  }
  writeInt32(w, "timeoutMs", timeoutMs);
  writeUpdateFeaturesRequestFeatureUpdateKeyList(
    w,
    featureUpdates,
    writeCount(w, "featureUpdates", featureUpdates, COMPACT),
    version,
  );
  if (version >= 1) writeBool(w, "validateOnly", validateOnly);
  else requireDefault(w, "validateOnly", validateOnly === false, "1+");
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an UpdateFeaturesResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUpdateFeaturesResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UpdateFeaturesResponse {
  return runDecode(
    "UpdateFeaturesResponse",
    0,
    2,
    readUpdateFeaturesResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UpdateFeaturesResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUpdateFeaturesResponse(
  message: UpdateFeaturesResponseInit,
  version: number,
): Bytes {
  return runEncode("UpdateFeaturesResponse", 0, 2, writeUpdateFeaturesResponse, message, version);
}

/** The codec of UpdateFeaturesResponse, for registries and tracing. */
export const UpdateFeaturesResponseCodec: MessageCodec<
  UpdateFeaturesResponse,
  UpdateFeaturesResponseInit
> = {
  name: "UpdateFeaturesResponse",
  type: "response",
  module: "clients",
  apiKey: 57,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeUpdateFeaturesResponse,
  encode: encodeUpdateFeaturesResponse,
};

/** A struct in UpdateFeaturesResponse, versions 0-1. */
export interface UpdateFeaturesResponseUpdatableFeatureResult {
  /**
   * The feature name from the request, by which the client matches this result.
   *
   * Type string, versions 0+.
   *
   * @generated from UpdateFeaturesResponse.json UpdatableFeatureResult.Feature
   */
  feature: string;
  /**
   * 0 if this feature was updated. Before Kafka 4.0, updates can fail separately, for example with
   * INVALID_UPDATE_VERSION (95).
   *
   * Type int16, versions 0+.
   *
   * @generated from UpdateFeaturesResponse.json UpdatableFeatureResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from UpdateFeaturesResponse.json UpdatableFeatureResult.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding UpdateFeaturesResponseUpdatableFeatureResult. Omitted fields get their default value.
 */
export interface UpdateFeaturesResponseUpdatableFeatureResultInit {
  /**
   * The feature name from the request, by which the client matches this result.
   *
   * Type string, versions 0+.
   * See {@linkcode UpdateFeaturesResponseUpdatableFeatureResult.feature}.
   */
  feature: string;
  /**
   * 0 if this feature was updated. Before Kafka 4.0, updates can fail separately, for example with
   * INVALID_UPDATE_VERSION (95).
   *
   * Type int16, versions 0+.
   * See {@linkcode UpdateFeaturesResponseUpdatableFeatureResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode UpdateFeaturesResponseUpdatableFeatureResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns whether the feature levels were changed. INVALID_UPDATE_VERSION (95) means that a level
 * is not supported or the change is not permitted, and `errorMessage` has the reason. After
 * NOT_CONTROLLER (41), refresh the metadata and retry.
 *
 * A response with API key 57. Versions: 0-2. Flexible versions: 0+.
 */
export interface UpdateFeaturesResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from UpdateFeaturesResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error for the whole request, such as CLUSTER_AUTHORIZATION_FAILED (31) or NOT_CONTROLLER
   * (41). From Kafka 4.0, the failure of any one update, usually INVALID_UPDATE_VERSION (95), is
   * reported here too.
   *
   * Type int16, versions 0+.
   *
   * @generated from UpdateFeaturesResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from UpdateFeaturesResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * One entry for each requested feature. It can be empty if the top-level `errorCode` is not 0.
   * From version 2, that code is the only result.
   *
   * Type []UpdatableFeatureResult, versions 0-1, ignorable.
   *
   * @generated from UpdateFeaturesResponse.json Results
   */
  results: readonly UpdateFeaturesResponseUpdatableFeatureResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns whether the feature levels were changed. INVALID_UPDATE_VERSION (95) means that a level
 * is not supported or the change is not permitted, and `errorMessage` has the reason. After
 * NOT_CONTROLLER (41), refresh the metadata and retry.
 *
 * The input for encoding UpdateFeaturesResponse. Omitted fields get their default value.
 */
export interface UpdateFeaturesResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode UpdateFeaturesResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error for the whole request, such as CLUSTER_AUTHORIZATION_FAILED (31) or NOT_CONTROLLER
   * (41). From Kafka 4.0, the failure of any one update, usually INVALID_UPDATE_VERSION (95), is
   * reported here too.
   *
   * Type int16, versions 0+.
   * See {@linkcode UpdateFeaturesResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode UpdateFeaturesResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * One entry for each requested feature. It can be empty if the top-level `errorCode` is not 0.
   * From version 2, that code is the only result.
   *
   * Type []UpdatableFeatureResult, versions 0-1, ignorable.
   * See {@linkcode UpdateFeaturesResponse.results}.
   */
  results?: readonly UpdateFeaturesResponseUpdatableFeatureResultInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUpdateFeaturesResponseUpdatableFeatureResultList(
  r: Reader,
  n: number,
): readonly UpdateFeaturesResponseUpdatableFeatureResult[] {
  const list = allocateList<UpdateFeaturesResponseUpdatableFeatureResult>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: UpdateFeaturesResponseUpdatableFeatureResult = {
      feature: readString(r, "feature", COMPACT, decodeCachedText),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readUpdateFeaturesResponse(r: Reader, version: number): UpdateFeaturesResponse {
  const m: UpdateFeaturesResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    results: version >= 2 ? EMPTY
      : readUpdateFeaturesResponseUpdatableFeatureResultList(
        r,
        readCount(r, "results", COMPACT, 5),
      ),
  };
  readTags(r, m);
  return m;
}

function writeUpdateFeaturesResponseUpdatableFeatureResultList(
  w: Writer,
  list: readonly UpdateFeaturesResponseUpdatableFeatureResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { feature, errorCode = 0, errorMessage = "", unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    writeString(w, "feature", feature, COMPACT);
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeUpdateFeaturesResponse(
  w: Writer,
  m: UpdateFeaturesResponseInit,
  version: number,
): void {
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    errorMessage = "",
    results = EMPTY,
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
  if (raw.Results !== undefined) checkSpelling(w, m, "results");
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  if (version <= 1) {
    writeUpdateFeaturesResponseUpdatableFeatureResultList(
      w,
      results,
      writeCount(w, "results", results, COMPACT),
    );
  }
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The UpdateFeatures API for clients: encodes requests and decodes responses.
 *
 * Changes the finalized levels of cluster-wide features, such as `metadata.version` after a
 * rolling upgrade (KIP-584, KIP-778). An admin client sends it to any broker, which forwards it
 * to the active controller, and needs the `ALTER` permission on the cluster. ApiVersions returns
 * the supported and finalized levels.
 *
 * Returns whether the feature levels were changed. INVALID_UPDATE_VERSION (95) means that a level
 * is not supported or the change is not permitted, and `errorMessage` has the reason. After
 * NOT_CONTROLLER (41), refresh the metadata and retry.
 *
 * See {@linkcode UpdateFeaturesRequest} and {@linkcode UpdateFeaturesResponse} for the fields.
 */
export const UpdateFeatures: Api<UpdateFeaturesRequestInit, UpdateFeaturesResponse> = {
  name: "UpdateFeatures",
  key: 57,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    timeoutMs: true,
    featureUpdates: [{
      feature: true,
      maxVersionLevel: true,
      allowDowngrade: true,
      upgradeType: true,
    }],
    validateOnly: true,
  },
  encodeRequest: encodeUpdateFeaturesRequest,
  decodeResponse: decodeUpdateFeaturesResponse,
  requestWriter: [encodeUpdateFeaturesRequest, 0, 2, writeUpdateFeaturesRequest],
  responseReader: [decodeUpdateFeaturesResponse, 0, 2, readUpdateFeaturesResponse],
};

/** The UpdateFeatures API for servers: decodes requests and encodes responses. */
export const UpdateFeaturesServer: ServerApi<UpdateFeaturesRequest, UpdateFeaturesResponseInit> = {
  name: "UpdateFeatures",
  key: 57,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decodeRequest: decodeUpdateFeaturesRequest,
  encodeResponse: encodeUpdateFeaturesResponse,
  responseWriter: [encodeUpdateFeaturesResponse, 0, 2, writeUpdateFeaturesResponse],
  requestReader: [decodeUpdateFeaturesRequest, 0, 2, readUpdateFeaturesRequest],
};

const updateFeaturesRequestFeatureUpdateKeyShape: StructShape = {
  fields: [
    { name: "feature", type: "string", versions: [0, 32767], required: true },
    { name: "maxVersionLevel", type: "int16", versions: [0, 32767], required: true },
    { name: "allowDowngrade", type: "bool", versions: [0, 0] },
    { name: "upgradeType", type: "int8", versions: [1, 32767], default: 1 },
  ],
};

/** Describes UpdateFeaturesRequest for `formatJson` and `parseJson`. */
export const updateFeaturesRequestShape: Shape<UpdateFeaturesRequest> = {
  name: "UpdateFeaturesRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "timeoutMs", type: "int32", versions: [0, 32767], default: 60000 },
    {
      name: "featureUpdates",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: updateFeaturesRequestFeatureUpdateKeyShape,
      required: true,
    },
    { name: "validateOnly", type: "bool", versions: [1, 32767] },
  ],
};

const updateFeaturesResponseUpdatableFeatureResultShape: StructShape = {
  fields: [
    { name: "feature", type: "string", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

/** Describes UpdateFeaturesResponse for `formatJson` and `parseJson`. */
export const updateFeaturesResponseShape: Shape<UpdateFeaturesResponse> = {
  name: "UpdateFeaturesResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 1],
      ignorable: true,
      struct: updateFeaturesResponseUpdatableFeatureResultShape,
    },
  ],
};
