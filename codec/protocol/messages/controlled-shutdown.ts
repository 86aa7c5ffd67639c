// Generated from schemas/clients/ControlledShutdown{Request,Response}.json. Do not edit.

/**
 * The ControlledShutdown API (key 7), versions 0-3.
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
  MINUS_ONE,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readString,
  readTags,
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
  writeInt64,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ControlledShutdownRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeControlledShutdownRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ControlledShutdownRequest {
  return runDecode(
    "ControlledShutdownRequest",
    0,
    3,
    readControlledShutdownRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ControlledShutdownRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 3.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeControlledShutdownRequest(
  message: ControlledShutdownRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ControlledShutdownRequest",
    0,
    3,
    writeControlledShutdownRequest,
    message,
    version,
  );
}

/** The codec of ControlledShutdownRequest, for registries, `encodeInto` and tracing. */
export const ControlledShutdownRequestCodec: MessageCodec<
  ControlledShutdownRequest,
  ControlledShutdownRequestInit
> = {
  name: "ControlledShutdownRequest",
  type: "request",
  module: "clients",
  apiKey: 7,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 3,
  decode: decodeControlledShutdownRequest,
  encode: encodeControlledShutdownRequest,
  write: writeControlledShutdownRequest,
};

/** A request with API key 7. Versions: 0-3. Flexible versions: 3+. */
export interface ControlledShutdownRequest {
  /**
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from ControlledShutdownRequest.json BrokerId
   */
  brokerId: number;
  /**
   * Type int64, versions 2+, default -1, ignorable.
   *
   * @generated from ControlledShutdownRequest.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding ControlledShutdownRequest. Omitted fields get their default value.
 */
export interface ControlledShutdownRequestInit {
  /** See {@linkcode ControlledShutdownRequest.brokerId}. */
  brokerId: number;
  /** See {@linkcode ControlledShutdownRequest.brokerEpoch}. */
  brokerEpoch?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readControlledShutdownRequest(r: Reader, version: number): ControlledShutdownRequest {
  const flexible = version >= 3;
  const m: ControlledShutdownRequest = {
    brokerId: readInt32(r, "brokerId"),
    brokerEpoch: version >= 2 ? readInt64(r, "brokerEpoch") : MINUS_ONE,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeControlledShutdownRequest(
  w: Writer,
  m: ControlledShutdownRequestInit,
  version: number,
): void {
  const flexible = version >= 3;
  const { brokerId, brokerEpoch = MINUS_ONE, unknownTaggedFields } = m;
  writeInt32(w, "brokerId", brokerId);
  if (version >= 2) writeInt64(w, "brokerEpoch", brokerEpoch);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a ControlledShutdownResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeControlledShutdownResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ControlledShutdownResponse {
  return runDecode(
    "ControlledShutdownResponse",
    0,
    3,
    readControlledShutdownResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ControlledShutdownResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 3.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeControlledShutdownResponse(
  message: ControlledShutdownResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ControlledShutdownResponse",
    0,
    3,
    writeControlledShutdownResponse,
    message,
    version,
  );
}

/** The codec of ControlledShutdownResponse, for registries, `encodeInto` and tracing. */
export const ControlledShutdownResponseCodec: MessageCodec<
  ControlledShutdownResponse,
  ControlledShutdownResponseInit
> = {
  name: "ControlledShutdownResponse",
  type: "response",
  module: "clients",
  apiKey: 7,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 3,
  decode: decodeControlledShutdownResponse,
  encode: encodeControlledShutdownResponse,
  write: writeControlledShutdownResponse,
};

/** A struct in ControlledShutdownResponse, versions 0-3. */
export interface ControlledShutdownResponseRemainingPartition {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ControlledShutdownResponse.json RemainingPartition.TopicName
   */
  topicName: string;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ControlledShutdownResponse.json RemainingPartition.PartitionIndex
   */
  partitionIndex: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ControlledShutdownResponseRemainingPartition. Omitted fields get their default value.
 */
export interface ControlledShutdownResponseRemainingPartitionInit {
  /** See {@linkcode ControlledShutdownResponseRemainingPartition.topicName}. */
  topicName: string;
  /** See {@linkcode ControlledShutdownResponseRemainingPartition.partitionIndex}. */
  partitionIndex: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 7. Versions: 0-3. Flexible versions: 3+. */
export interface ControlledShutdownResponse {
  /**
   * Type int16, versions 0+.
   *
   * @generated from ControlledShutdownResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Type []RemainingPartition, versions 0+.
   *
   * @generated from ControlledShutdownResponse.json RemainingPartitions
   */
  remainingPartitions: readonly ControlledShutdownResponseRemainingPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding ControlledShutdownResponse. Omitted fields get their default value.
 */
export interface ControlledShutdownResponseInit {
  /** See {@linkcode ControlledShutdownResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode ControlledShutdownResponse.remainingPartitions}. */
  remainingPartitions: readonly ControlledShutdownResponseRemainingPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readControlledShutdownResponseRemainingPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly ControlledShutdownResponseRemainingPartition[] {
  const flexible = version >= 3;
  const list = allocateList<ControlledShutdownResponseRemainingPartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ControlledShutdownResponseRemainingPartition = {
      topicName: readString(r, "topicName", flexible, decodeCachedText),
      partitionIndex: readInt32(r, "partitionIndex"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readControlledShutdownResponse(r: Reader, version: number): ControlledShutdownResponse {
  const flexible = version >= 3;
  const m: ControlledShutdownResponse = {
    errorCode: readInt16(r, "errorCode"),
    remainingPartitions: readControlledShutdownResponseRemainingPartitionList(
      r,
      readCount(r, "remainingPartitions", flexible, 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeControlledShutdownResponseRemainingPartitionList(
  w: Writer,
  list: readonly ControlledShutdownResponseRemainingPartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitionIndex, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, flexible);
    writeInt32(w, "partitionIndex", partitionIndex);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeControlledShutdownResponse(
  w: Writer,
  m: ControlledShutdownResponseInit,
  version: number,
): void {
  const flexible = version >= 3;
  const { errorCode, remainingPartitions, unknownTaggedFields } = m;
  writeInt16(w, "errorCode", errorCode);
  writeControlledShutdownResponseRemainingPartitionList(
    w,
    remainingPartitions,
    writeCount(w, "remainingPartitions", remainingPartitions, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The ControlledShutdown API for clients: encodes requests and decodes responses. */
export const ControlledShutdown: Api<ControlledShutdownRequestInit, ControlledShutdownResponse> = {
  name: "ControlledShutdown",
  key: 7,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 3,
  encodeRequest: encodeControlledShutdownRequest,
  decodeResponse: decodeControlledShutdownResponse,
};

/** The ControlledShutdown API for servers: decodes requests and encodes responses. */
export const ControlledShutdownServer: ServerApi<
  ControlledShutdownRequest,
  ControlledShutdownResponseInit
> = {
  name: "ControlledShutdown",
  key: 7,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 3,
  decodeRequest: decodeControlledShutdownRequest,
  encodeResponse: encodeControlledShutdownResponse,
};

/** Describes ControlledShutdownRequest for `formatJson` and `parseJson`. */
export const controlledShutdownRequestShape: Shape = {
  name: "ControlledShutdownRequest",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "brokerId", type: "int32", versions: [0, 32767], required: true },
    { name: "brokerEpoch", type: "int64", versions: [2, 32767], default: -1n, ignorable: true },
  ],
};

const controlledShutdownResponseRemainingPartitionShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767] },
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
  ],
};

/** Describes ControlledShutdownResponse for `formatJson` and `parseJson`. */
export const controlledShutdownResponseShape: Shape = {
  name: "ControlledShutdownResponse",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "remainingPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: controlledShutdownResponseRemainingPartitionShape,
    },
  ],
};
