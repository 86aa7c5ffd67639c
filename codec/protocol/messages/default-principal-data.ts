// Generated from schemas/clients/DefaultPrincipalData.json. Do not edit.

/**
 * The DefaultPrincipalData message, versions 0.
 *
 * A client's identity, as Kafka's default principal builder serializes it after an int16 version.
 * A broker puts it in an Envelope request, so that the controller can authorize a forwarded
 * request as the original client (KIP-590).
 *
 * @module
 */
import {
  type Bytes,
  COMPACT,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  readBool,
  type Reader,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeBool,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a DefaultPrincipalData.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDefaultPrincipalData(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DefaultPrincipalData {
  return runDecode("DefaultPrincipalData", 0, 0, readDefaultPrincipalData, body, version, options);
}

/**
 * Encodes a DefaultPrincipalData into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDefaultPrincipalData(
  message: DefaultPrincipalDataInit,
  version: number,
): Bytes {
  return runEncode("DefaultPrincipalData", 0, 0, writeDefaultPrincipalData, message, version);
}

/** The codec of DefaultPrincipalData, for registries and tracing. */
export const DefaultPrincipalDataCodec: MessageCodec<
  DefaultPrincipalData,
  DefaultPrincipalDataInit
> = {
  name: "DefaultPrincipalData",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDefaultPrincipalData,
  encode: encodeDefaultPrincipalData,
};

/**
 * A client's identity, as Kafka's default principal builder serializes it after an int16 version.
 * A broker puts it in an Envelope request, so that the controller can authorize a forwarded
 * request as the original client (KIP-590).
 *
 * A message without an API key. Versions: 0. Flexible versions: 0+.
 */
export interface DefaultPrincipalData {
  /**
   * The part of the principal before the colon, which is `User` for the default principal builder.
   *
   * Type string, versions 0+.
   *
   * @generated from DefaultPrincipalData.json Type
   */
  type: string;
  /**
   * The part of the principal after the colon, such as a SASL user name, the distinguished name of
   * a TLS certificate, or `ANONYMOUS`.
   *
   * Type string, versions 0+.
   *
   * @generated from DefaultPrincipalData.json Name
   */
  name: string;
  /**
   * Whether the client authenticated with a delegation token. Such a client is not allowed to
   * create, renew or expire tokens.
   *
   * Type bool, versions 0+.
   *
   * @generated from DefaultPrincipalData.json TokenAuthenticated
   */
  tokenAuthenticated: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A client's identity, as Kafka's default principal builder serializes it after an int16 version.
 * A broker puts it in an Envelope request, so that the controller can authorize a forwarded
 * request as the original client (KIP-590).
 *
 * The input for encoding DefaultPrincipalData. Omitted fields get their default value.
 */
export interface DefaultPrincipalDataInit {
  /**
   * The part of the principal before the colon, which is `User` for the default principal builder.
   *
   * Type string, versions 0+.
   * See {@linkcode DefaultPrincipalData.type}.
   */
  type: string;
  /**
   * The part of the principal after the colon, such as a SASL user name, the distinguished name of
   * a TLS certificate, or `ANONYMOUS`.
   *
   * Type string, versions 0+.
   * See {@linkcode DefaultPrincipalData.name}.
   */
  name: string;
  /**
   * Whether the client authenticated with a delegation token. Such a client is not allowed to
   * create, renew or expire tokens.
   *
   * Type bool, versions 0+.
   * See {@linkcode DefaultPrincipalData.tokenAuthenticated}.
   */
  tokenAuthenticated: boolean;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDefaultPrincipalData(r: Reader): DefaultPrincipalData {
  const m: DefaultPrincipalData = {
    type: readString(r, "type", COMPACT),
    name: readString(r, "name", COMPACT),
    tokenAuthenticated: readBool(r, "tokenAuthenticated"),
  };
  readTags(r, m);
  return m;
}

function writeDefaultPrincipalData(w: Writer, m: DefaultPrincipalDataInit): void {
  const { type, name, tokenAuthenticated, unknownTaggedFields } = m;
  writeString(w, "type", type, COMPACT);
  writeString(w, "name", name, COMPACT);
  writeBool(w, "tokenAuthenticated", tokenAuthenticated);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes DefaultPrincipalData for `formatJson` and `parseJson`. */
export const defaultPrincipalDataShape: Shape<DefaultPrincipalData> = {
  name: "DefaultPrincipalData",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "type", type: "string", versions: [0, 32767] },
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "tokenAuthenticated", type: "bool", versions: [0, 32767] },
  ],
};
