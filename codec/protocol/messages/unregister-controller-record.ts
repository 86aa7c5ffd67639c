// Generated from schemas/metadata/UnregisterControllerRecord.json. Do not edit.

/**
 * The UnregisterControllerRecord message, versions 0.
 *
 * A record in the KRaft metadata log that removes the registration that a
 * RegisterControllerRecord created. The active controller writes it when an operator unregisters
 * a controller, which is possible from Kafka 4.4. It does not change the set of voters.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readInt32,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeInt32,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an UnregisterControllerRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUnregisterControllerRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UnregisterControllerRecord {
  return runDecode(
    "UnregisterControllerRecord",
    0,
    0,
    readUnregisterControllerRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UnregisterControllerRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUnregisterControllerRecord(
  message: UnregisterControllerRecordInit,
  version: number,
): Bytes {
  return runEncode(
    "UnregisterControllerRecord",
    0,
    0,
    writeUnregisterControllerRecord,
    message,
    version,
  );
}

/** The codec of UnregisterControllerRecord, for registries and tracing. */
export const UnregisterControllerRecordCodec: MessageCodec<
  UnregisterControllerRecord,
  UnregisterControllerRecordInit
> = {
  name: "UnregisterControllerRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 29,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeUnregisterControllerRecord,
  encode: encodeUnregisterControllerRecord,
};

/**
 * A record in the KRaft metadata log that removes the registration that a
 * RegisterControllerRecord created. The active controller writes it when an operator unregisters
 * a controller, which is possible from Kafka 4.4. It does not change the set of voters.
 *
 * A metadata record of type 29. Versions: 0. Flexible versions: 0+.
 */
export interface UnregisterControllerRecord {
  /**
   * The node ID of the retired controller, as in its RegisterControllerRecord.
   *
   * Type int32, versions 0+.
   *
   * @generated from UnregisterControllerRecord.json ControllerId
   */
  controllerId: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that removes the registration that a
 * RegisterControllerRecord created. The active controller writes it when an operator unregisters
 * a controller, which is possible from Kafka 4.4. It does not change the set of voters.
 *
 * The input for encoding UnregisterControllerRecord. Omitted fields get their default value.
 */
export interface UnregisterControllerRecordInit {
  /**
   * The node ID of the retired controller, as in its RegisterControllerRecord.
   *
   * Type int32, versions 0+.
   * See {@linkcode UnregisterControllerRecord.controllerId}.
   */
  controllerId: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUnregisterControllerRecord(r: Reader): UnregisterControllerRecord {
  const m: UnregisterControllerRecord = {
    controllerId: readInt32(r, "controllerId"),
  };
  readTags(r, m);
  return m;
}

function writeUnregisterControllerRecord(w: Writer, m: UnregisterControllerRecordInit): void {
  const { controllerId, unknownTaggedFields } = m;
  writeInt32(w, "controllerId", controllerId);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes UnregisterControllerRecord for `formatJson` and `parseJson`. */
export const unregisterControllerRecordShape: Shape<UnregisterControllerRecord> = {
  name: "UnregisterControllerRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "controllerId", type: "int32", versions: [0, 32767] },
  ],
};
