// Generated from test/support/synthetic/Prim.json. Do not edit.

/**
 * The Prim message, versions 0-1.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type Key,
  type MessageCodec,
  readBool,
  readBytes,
  type Reader,
  readInt32,
  readInt8,
  readList,
  readNullableCount,
  readNullableString,
  readPresence,
  readString,
  readTags,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  writeBool,
  writeBytes,
  writeInt32,
  writeInt8,
  writeList,
  writeNullableCount,
  writeNullableString,
  writePresence,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../../../codec/protocol/wire/mod.ts";

/**
 * Decodes a Prim.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodePrim(body: Uint8Array, version: number, options?: DecodeOptions): Prim {
  return runDecode("Prim", 0, 1, readPrim, body, version, options);
}

/**
 * Encodes a Prim into a new array.
 *
 * @param version The message version, from 0 to 1.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodePrim(message: PrimInit, version: number): Bytes {
  return runEncode("Prim", 0, 1, writePrim, message, version);
}

/** The codec of Prim, for registries and tracing. */
export const PrimCodec: MessageCodec<Prim, PrimInit> = {
  name: "Prim",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decode: decodePrim,
  encode: encodePrim,
};

/** A struct in Prim, versions 0-1. */
export interface PrimPoint {
  /**
   * Type int8, versions 0+.
   *
   * @generated from Prim.json Point.X
   */
  x: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding PrimPoint. Omitted fields get their default value. */
export interface PrimPointInit {
  /**
   * Type int8, versions 0+.
   * See {@linkcode PrimPoint.x}.
   */
  x: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A message without an API key. Versions: 0-1. Flexible versions: 1+. */
export interface Prim {
  /**
   * Type bool, versions 0+.
   *
   * @generated from Prim.json Flag
   */
  flag: boolean;
  /**
   * Type string, versions 0+.
   *
   * @generated from Prim.json S
   */
  s: string;
  /**
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from Prim.json N
   */
  n: string | null;
  /**
   * Type bytes, versions 0+.
   *
   * @generated from Prim.json B
   */
  b: Uint8Array;
  /**
   * Type []int32, versions 0+, nullable in 0+.
   *
   * @generated from Prim.json L
   */
  l: readonly number[] | null;
  /**
   * Type Point, versions 0+, nullable in 0+.
   *
   * @generated from Prim.json P
   */
  p: PrimPoint | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding Prim. Omitted fields get their default value. */
export interface PrimInit {
  /**
   * Type bool, versions 0+.
   * See {@linkcode Prim.flag}.
   */
  flag: boolean;
  /**
   * Type string, versions 0+.
   * See {@linkcode Prim.s}.
   */
  s: string;
  /**
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode Prim.n}.
   */
  n: string | null;
  /**
   * Type bytes, versions 0+.
   * See {@linkcode Prim.b}.
   */
  b: Uint8Array;
  /**
   * Type []int32, versions 0+, nullable in 0+.
   * See {@linkcode Prim.l}.
   */
  l: readonly number[] | null;
  /**
   * Type Point, versions 0+, nullable in 0+.
   * See {@linkcode Prim.p}.
   */
  p: PrimPointInit | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readPrimPoint(r: Reader, key: Key, version: number): PrimPoint {
  const flexible = version >= 1;
  r.down(key);
  const m: PrimPoint = {
    x: readInt8(r, "x"),
  };
  if (flexible) readTags(r, m);
  r.up();
  return m;
}

function readPrim(r: Reader, version: number): Prim {
  const flexible = version >= 1;
  const m: Prim = {
    flag: readBool(r, "flag"),
    s: readString(r, "s", flexible),
    n: readNullableString(r, "n", flexible),
    b: readBytes(r, "b", flexible),
    l: readList(r, readNullableCount(r, "l", flexible, 4), readInt32),
    p: readPresence(r, "p") ? readPrimPoint(r, "p", version) : null,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writePrimPoint(w: Writer, key: Key, m: PrimPointInit, version: number): void {
  const flexible = version >= 1;
  w.enterStruct(key, m);
  const { x: x_, unknownTaggedFields } = m;
  writeInt8(w, "x", x_);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
  w.up();
}

function writePrim(w: Writer, m: PrimInit, version: number): void {
  const flexible = version >= 1;
  const { flag, s, n: n_, b, l, p: p_, unknownTaggedFields } = m;
  writeBool(w, "flag", flag);
  writeString(w, "s", s, flexible);
  writeNullableString(w, "n", n_, flexible);
  writeBytes(w, "b", b, flexible);
  writeList(w, l, writeNullableCount(w, "l", l, flexible), writeInt32);
  if (writePresence(w, p_)) writePrimPoint(w, "p", p_, version);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

const primPointShape: StructShape = {
  fields: [
    { name: "x", type: "int8", versions: [0, 32767] },
  ],
};

/** Describes Prim for `formatJson` and `parseJson`. */
export const primShape: Shape<Prim> = {
  name: "Prim",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "flag", type: "bool", versions: [0, 32767] },
    { name: "s", type: "string", versions: [0, 32767] },
    { name: "n", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "b", type: "bytes", versions: [0, 32767] },
    { name: "l", type: "int32", array: true, versions: [0, 32767], nullable: [0, 32767] },
    {
      name: "p",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      struct: primPointShape,
    },
  ],
};
