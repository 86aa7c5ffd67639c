// Generated from schemas/clients/UpdateFeatures{Request,Response}.json. Do not edit.

/**
 * UpdateFeatures (API, key 57), versions 0-2.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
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
  writeInt8,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of an UpdateFeatures request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 2.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 2.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of an UpdateFeatures request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 2.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeUpdateFeaturesRequest(
  message: UpdateFeaturesRequestInit,
  version: number,
): Bytes {
  return runEncode("UpdateFeaturesRequest", 0, 2, writeUpdateFeaturesRequest, message, version);
}

/** Both directions of UpdateFeaturesRequest, for registries. */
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
  write: writeUpdateFeaturesRequest,
};

/** Part of UpdateFeaturesRequest, versions 0-2. */
export interface UpdateFeaturesRequestFeatureUpdateKey {
  /**
   * string, versions 0+.
   *
   * @generated from UpdateFeaturesRequest.json FeatureUpdateKey.Feature
   */
  feature: string;
  /**
   * int16, versions 0+.
   *
   * @generated from UpdateFeaturesRequest.json FeatureUpdateKey.MaxVersionLevel
   */
  maxVersionLevel: number;
  /**
   * bool, versions 0.
   *
   * @generated from UpdateFeaturesRequest.json FeatureUpdateKey.AllowDowngrade
   */
  allowDowngrade: boolean;
  /**
   * int8, versions 1+, default 1.
   *
   * @generated from UpdateFeaturesRequest.json FeatureUpdateKey.UpgradeType
   */
  upgradeType: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for UpdateFeaturesRequestFeatureUpdateKey; fields with a default may be left out.
 */
export interface UpdateFeaturesRequestFeatureUpdateKeyInit {
  /** See {@linkcode UpdateFeaturesRequestFeatureUpdateKey.feature}. */
  feature: string;
  /** See {@linkcode UpdateFeaturesRequestFeatureUpdateKey.maxVersionLevel}. */
  maxVersionLevel: number;
  /** See {@linkcode UpdateFeaturesRequestFeatureUpdateKey.allowDowngrade}. */
  allowDowngrade?: boolean | undefined;
  /** See {@linkcode UpdateFeaturesRequestFeatureUpdateKey.upgradeType}. */
  upgradeType?: number | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** UpdateFeaturesRequest: a request, key 57, versions 0-2, flexible versions 0+. */
export interface UpdateFeaturesRequest {
  /**
   * int32, versions 0+, default 60000.
   *
   * @generated from UpdateFeaturesRequest.json timeoutMs
   */
  timeoutMs: number;
  /**
   * []FeatureUpdateKey, versions 0+.
   *
   * @generated from UpdateFeaturesRequest.json FeatureUpdates
   */
  featureUpdates: readonly UpdateFeaturesRequestFeatureUpdateKey[];
  /**
   * bool, versions 1+, default false.
   *
   * @generated from UpdateFeaturesRequest.json ValidateOnly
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

/** What encoders take for UpdateFeaturesRequest; fields with a default may be left out. */
export interface UpdateFeaturesRequestInit {
  /** See {@linkcode UpdateFeaturesRequest.timeoutMs}. */
  timeoutMs?: number | undefined;
  /** See {@linkcode UpdateFeaturesRequest.featureUpdates}. */
  featureUpdates: readonly UpdateFeaturesRequestFeatureUpdateKeyInit[];
  /** See {@linkcode UpdateFeaturesRequest.validateOnly}. */
  validateOnly?: boolean | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
    const {
      feature,
      maxVersionLevel,
      allowDowngrade = false,
      upgradeType = 1,
      unknownTaggedFields,
    } = m;
    writeString(w, "feature", feature, COMPACT);
    writeInt16(w, "maxVersionLevel", maxVersionLevel);
    if (version >= 1) requireDefault(w, "allowDowngrade", allowDowngrade === false, "0");
    else writeBool(w, "allowDowngrade", allowDowngrade);
    if (version >= 1) writeInt8(w, "upgradeType", upgradeType);
    else requireDefault(w, "upgradeType", upgradeType === 1, "1+");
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
 * Decodes the body of an UpdateFeatures response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 2.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 2.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of an UpdateFeatures response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 2.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeUpdateFeaturesResponse(
  message: UpdateFeaturesResponseInit,
  version: number,
): Bytes {
  return runEncode("UpdateFeaturesResponse", 0, 2, writeUpdateFeaturesResponse, message, version);
}

/** Both directions of UpdateFeaturesResponse, for registries. */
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
  write: writeUpdateFeaturesResponse,
};

/** Part of UpdateFeaturesResponse, versions 0-1. */
export interface UpdateFeaturesResponseUpdatableFeatureResult {
  /**
   * string, versions 0+.
   *
   * @generated from UpdateFeaturesResponse.json UpdatableFeatureResult.Feature
   */
  feature: string;
  /**
   * int16, versions 0+.
   *
   * @generated from UpdateFeaturesResponse.json UpdatableFeatureResult.ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from UpdateFeaturesResponse.json UpdatableFeatureResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for UpdateFeaturesResponseUpdatableFeatureResult; fields with a default may be left out.
 */
export interface UpdateFeaturesResponseUpdatableFeatureResultInit {
  /** See {@linkcode UpdateFeaturesResponseUpdatableFeatureResult.feature}. */
  feature: string;
  /** See {@linkcode UpdateFeaturesResponseUpdatableFeatureResult.errorCode}. */
  errorCode: number;
  /** See {@linkcode UpdateFeaturesResponseUpdatableFeatureResult.errorMessage}. */
  errorMessage: string | null;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** UpdateFeaturesResponse: a response, key 57, versions 0-2, flexible versions 0+. */
export interface UpdateFeaturesResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from UpdateFeaturesResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from UpdateFeaturesResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from UpdateFeaturesResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * []UpdatableFeatureResult, versions 0-1, ignorable.
   *
   * @generated from UpdateFeaturesResponse.json Results
   */
  results: readonly UpdateFeaturesResponseUpdatableFeatureResult[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for UpdateFeaturesResponse; fields with a default may be left out. */
export interface UpdateFeaturesResponseInit {
  /** See {@linkcode UpdateFeaturesResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode UpdateFeaturesResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode UpdateFeaturesResponse.errorMessage}. */
  errorMessage: string | null;
  /** See {@linkcode UpdateFeaturesResponse.results}. */
  results?: readonly UpdateFeaturesResponseUpdatableFeatureResultInit[] | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
    const { feature, errorCode, errorMessage, unknownTaggedFields } = m;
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
  const { throttleTimeMs, errorCode, errorMessage, results = EMPTY, unknownTaggedFields } = m;
  const atThrottleTimeMs = w.reserve(6);
  putInt32(w, atThrottleTimeMs, "throttleTimeMs", throttleTimeMs);
  putInt16(w, atThrottleTimeMs + 4, "errorCode", errorCode);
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

/** The client's half of UpdateFeatures. */
export const UpdateFeatures: Api<UpdateFeaturesRequestInit, UpdateFeaturesResponse> = {
  name: "UpdateFeatures",
  key: 57,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  throttlesFrom: 0,
  encodeRequest: encodeUpdateFeaturesRequest,
  decodeResponse: decodeUpdateFeaturesResponse,
};

/** The broker's half of UpdateFeatures. */
export const UpdateFeaturesServer: ServerApi<UpdateFeaturesRequest, UpdateFeaturesResponseInit> = {
  name: "UpdateFeatures",
  key: 57,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decodeRequest: decodeUpdateFeaturesRequest,
  encodeResponse: encodeUpdateFeaturesResponse,
};

const updateFeaturesRequestFeatureUpdateKeyShape: StructShape = {
  fields: [
    { name: "feature", type: "string", versions: [0, 32767] },
    { name: "maxVersionLevel", type: "int16", versions: [0, 32767] },
    { name: "allowDowngrade", type: "bool", versions: [0, 0] },
    { name: "upgradeType", type: "int8", versions: [1, 32767], default: 1 },
  ],
};

/** The shape of UpdateFeaturesRequest. */
export const updateFeaturesRequestShape: Shape = {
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

/** The shape of UpdateFeaturesResponse. */
export const updateFeaturesResponseShape: Shape = {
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
