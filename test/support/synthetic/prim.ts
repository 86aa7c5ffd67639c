// Generated from test/support/synthetic/Prim.json. Do not edit.

/**
 * Prim (data), versions 0-1.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type Key,
  type MessageCodec,
  orNull,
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
 * Decodes the body of a Prim.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes of the message, without anything that says its version.
 * @param version The version of the message, 0 to 1.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 1.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodePrim(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): Prim {
  return runDecode("Prim", 0, 1, readPrim, body, version, options);
}

/**
 * Encodes the body of a Prim into an array of its own.
 *
 * @param version The version of the message, 0 to 1.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodePrim(message: PrimInit, version: number): Bytes {
  return runEncode("Prim", 0, 1, writePrim, message, version);
}

/** Both directions of Prim, for registries. */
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
  write: writePrim,
};

/** Part of Prim, versions 0-1. */
export interface PrimPoint {
  /**
   * int8, versions 0+.
   *
   * @generated from Prim.json Point.X
   */
  x: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/** What encoders take for PrimPoint; fields with a default may be left out. */
export interface PrimPointInit {
  /** See {@linkcode PrimPoint.x}. */
  x: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Prim: a message without a number of its own, versions 0-1, flexible versions 1+. */
export interface Prim {
  /**
   * bool, versions 0+.
   *
   * @generated from Prim.json Flag
   */
  flag: boolean;
  /**
   * string, versions 0+.
   *
   * @generated from Prim.json S
   */
  s: string;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from Prim.json N
   */
  n: string | null;
  /**
   * bytes, versions 0+.
   *
   * @generated from Prim.json B
   */
  b: Uint8Array;
  /**
   * []int32, versions 0+, nullable 0+.
   *
   * @generated from Prim.json L
   */
  l: readonly number[] | null;
  /**
   * Point, versions 0+, nullable 0+.
   *
   * @generated from Prim.json P
   */
  p: PrimPoint | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for Prim; fields with a default may be left out. */
export interface PrimInit {
  /** See {@linkcode Prim.flag}. */
  flag: boolean;
  /** See {@linkcode Prim.s}. */
  s: string;
  /** See {@linkcode Prim.n}. */
  n: string | null;
  /** See {@linkcode Prim.b}. */
  b: Uint8Array;
  /** See {@linkcode Prim.l}. */
  l: readonly number[] | null;
  /** See {@linkcode Prim.p}. */
  p: PrimPointInit | null;
  /** Further tagged fields, in any order; none of them known to the version. */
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
    l: orNull(readNullableCount(r, "l", flexible, 4), (n) => readList(r, n, readInt32)),
    p: readPresence(r, "p") ? readPrimPoint(r, "p", version) : null,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writePrimPoint(w: Writer, key: Key, m: PrimPointInit, version: number): void {
  const flexible = version >= 1;
  w.into(key, m);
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

/** The shape of Prim. */
export const primShape: Shape = {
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
