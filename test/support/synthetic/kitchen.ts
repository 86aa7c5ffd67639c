// Generated from test/support/synthetic/Kitchen.json. Do not edit.

/**
 * The Kitchen message, versions 0-2.
 *
 * @module
 */
import {
  type AnyStruct,
  type Bytes,
  checkSpelling,
  CLASSIC,
  type DecodeOptions,
  type InvalidText,
  type Key,
  type MessageCodec,
  putBool,
  putFloat64,
  putInt16,
  putInt32,
  putInt64,
  putInt8,
  putUint16,
  putUint32,
  putUuid,
  readBool,
  readBytes,
  type Reader,
  readFloat64,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readInt8,
  readList,
  readNullableBytes,
  readNullableCount,
  readNullableString,
  readPresence,
  readString,
  readTags,
  readUint16,
  readUint32,
  readUuid,
  requireDefault,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  writeBytes,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeList,
  writeNullableBytes,
  writeNullableCount,
  writeNullableString,
  writePresence,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../../../codec/protocol/wire/mod.ts";

/**
 * Decodes a Kitchen.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeKitchen(body: Uint8Array, version: number, options?: DecodeOptions): Kitchen {
  return runDecode("Kitchen", 0, 2, readKitchen, body, version, options);
}

/**
 * Encodes a Kitchen into a new array.
 *
 * @param version The message version, from 0 to 2.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeKitchen(message: KitchenInit, version: number): Bytes {
  return runEncode("Kitchen", 0, 2, writeKitchen, message, version);
}

/** The codec of Kitchen, for registries and tracing. */
export const KitchenCodec: MessageCodec<Kitchen, KitchenInit> = {
  name: "Kitchen",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 1,
  decode: decodeKitchen,
  encode: encodeKitchen,
};

/** A struct in Kitchen, versions 0-2. */
export interface KitchenInner {
  /**
   * Type int16, versions 0+.
   *
   * @generated from Kitchen.json Inner.X
   */
  x: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding KitchenInner. Omitted fields get their default value. */
export interface KitchenInnerInit {
  /**
   * Type int16, versions 0+.
   * See {@linkcode KitchenInner.x}.
   */
  x: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in Kitchen, versions 0-2. */
export interface KitchenInner2 {
  /**
   * Type int16, versions 0+.
   *
   * @generated from Kitchen.json Inner2.Y
   */
  y: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding KitchenInner2. Omitted fields get their default value. */
export interface KitchenInner2Init {
  /**
   * Type int16, versions 0+.
   * See {@linkcode KitchenInner2.y}.
   */
  y: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A message without an API key. Versions: 0-2. Flexible versions: 1+. */
export interface Kitchen {
  /**
   * Type bool, versions 0+.
   *
   * @generated from Kitchen.json Flag
   */
  flag: boolean;
  /**
   * Type int8, versions 0+.
   *
   * @generated from Kitchen.json I8
   */
  i8: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from Kitchen.json I16
   */
  i16: number;
  /**
   * Type uint16, versions 0+.
   *
   * @generated from Kitchen.json U16
   */
  u16: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from Kitchen.json I32
   */
  i32: number;
  /**
   * Type uint32, versions 0+.
   *
   * @generated from Kitchen.json U32
   */
  u32: number;
  /**
   * Type int64, versions 0+.
   *
   * @generated from Kitchen.json I64
   */
  i64: bigint;
  /**
   * Type float64, versions 0+.
   *
   * @generated from Kitchen.json F64
   */
  f64: number;
  /**
   * Type uuid, versions 0+.
   *
   * @generated from Kitchen.json Id
   */
  id: string;
  /**
   * Type string, versions 0+.
   *
   * @generated from Kitchen.json S
   */
  s: string;
  /**
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from Kitchen.json NS
   */
  nS: string | null;
  /**
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from Kitchen.json OldS
   */
  oldS: string | null;
  /**
   * Type bytes, versions 0+.
   *
   * @generated from Kitchen.json B
   */
  b: Uint8Array;
  /**
   * Type bytes, versions 0+, nullable in 0+.
   *
   * @generated from Kitchen.json NB
   */
  nB: Uint8Array | null;
  /**
   * Type []int32, versions 0+.
   *
   * @generated from Kitchen.json AI
   */
  aI: readonly number[];
  /**
   * Type []string, versions 0+, nullable in 0+.
   *
   * @generated from Kitchen.json NAS
   */
  nAS: readonly string[] | null;
  /**
   * Type Inner, versions 0+.
   *
   * @generated from Kitchen.json St
   */
  st: KitchenInner;
  /**
   * Type Inner2, versions 0+, nullable in 0+.
   *
   * @generated from Kitchen.json NSt
   */
  nSt: KitchenInner2 | null;
  /**
   * Type int32, versions 2+, default 7.
   *
   * @generated from Kitchen.json Late
   */
  late: number;
  /**
   * Type int32, versions 2+, default 8, ignorable.
   *
   * @generated from Kitchen.json LateIgn
   */
  lateIgn: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding Kitchen. Omitted fields get their default value. */
export interface KitchenInit {
  /**
   * Type bool, versions 0+.
   * See {@linkcode Kitchen.flag}.
   */
  flag: boolean;
  /**
   * Type int8, versions 0+.
   * See {@linkcode Kitchen.i8}.
   */
  i8: number;
  /**
   * Type int16, versions 0+.
   * See {@linkcode Kitchen.i16}.
   */
  i16: number;
  /**
   * Type uint16, versions 0+.
   * See {@linkcode Kitchen.u16}.
   */
  u16: number;
  /**
   * Type int32, versions 0+.
   * See {@linkcode Kitchen.i32}.
   */
  i32: number;
  /**
   * Type uint32, versions 0+.
   * See {@linkcode Kitchen.u32}.
   */
  u32: number;
  /**
   * Type int64, versions 0+.
   * See {@linkcode Kitchen.i64}.
   */
  i64: bigint;
  /**
   * Type float64, versions 0+.
   * See {@linkcode Kitchen.f64}.
   */
  f64: number;
  /**
   * Type uuid, versions 0+.
   * See {@linkcode Kitchen.id}.
   */
  id: string;
  /**
   * Type string, versions 0+.
   * See {@linkcode Kitchen.s}.
   */
  s: string;
  /**
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode Kitchen.nS}.
   */
  nS: string | null;
  /**
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode Kitchen.oldS}.
   */
  oldS: string | null;
  /**
   * Type bytes, versions 0+.
   * See {@linkcode Kitchen.b}.
   */
  b: Uint8Array;
  /**
   * Type bytes, versions 0+, nullable in 0+.
   * See {@linkcode Kitchen.nB}.
   */
  nB: Uint8Array | null;
  /**
   * Type []int32, versions 0+.
   * See {@linkcode Kitchen.aI}.
   */
  aI: readonly number[];
  /**
   * Type []string, versions 0+, nullable in 0+.
   * See {@linkcode Kitchen.nAS}.
   */
  nAS: readonly string[] | null;
  /**
   * Type Inner, versions 0+.
   * See {@linkcode Kitchen.st}.
   */
  st: KitchenInnerInit;
  /**
   * Type Inner2, versions 0+, nullable in 0+.
   * See {@linkcode Kitchen.nSt}.
   */
  nSt: KitchenInner2Init | null;
  /**
   * Type int32, versions 2+, default 7.
   * See {@linkcode Kitchen.late}.
   */
  late?: number | undefined;
  /**
   * Type int32, versions 2+, default 8, ignorable.
   * See {@linkcode Kitchen.lateIgn}.
   */
  lateIgn?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readKitchenInner(r: Reader, key: Key, version: number): KitchenInner {
  const flexible = version >= 1;
  r.down(key);
  const m: KitchenInner = {
    x: readInt16(r, "x"),
  };
  if (flexible) readTags(r, m);
  r.up();
  return m;
}

function readKitchenInner2(r: Reader, key: Key, version: number): KitchenInner2 {
  const flexible = version >= 1;
  r.down(key);
  const m: KitchenInner2 = {
    y: readInt16(r, "y"),
  };
  if (flexible) readTags(r, m);
  r.up();
  return m;
}

function readKitchen(r: Reader, version: number): Kitchen {
  const flexible = version >= 1;
  const m: Kitchen = {
    flag: readBool(r, "flag"),
    i8: readInt8(r, "i8"),
    i16: readInt16(r, "i16"),
    u16: readUint16(r, "u16"),
    i32: readInt32(r, "i32"),
    u32: readUint32(r, "u32"),
    i64: readInt64(r, "i64"),
    f64: readFloat64(r, "f64"),
    id: readUuid(r, "id"),
    s: readString(r, "s", flexible),
    nS: readNullableString(r, "nS", flexible),
    oldS: readNullableString(r, "oldS", CLASSIC),
    b: readBytes(r, "b", flexible),
    nB: readNullableBytes(r, "nB", flexible),
    aI: readInt32s(r, "aI", flexible),
    nAS: readList(
      r,
      readNullableCount(r, "nAS", flexible, version >= 1 ? 1 : 2),
      (r, i) => readString(r, i, flexible),
    ),
    st: readKitchenInner(r, "st", version),
    nSt: readPresence(r, "nSt") ? readKitchenInner2(r, "nSt", version) : null,
    late: version >= 2 ? readInt32(r, "late") : 7,
    lateIgn: version >= 2 ? readInt32(r, "lateIgn") : 8,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeKitchenInner(w: Writer, key: Key, m: KitchenInnerInit, version: number): void {
  const flexible = version >= 1;
  w.enterStruct(key, m);
  const { x: x_, unknownTaggedFields } = m;
  writeInt16(w, "x", x_);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
  w.up();
}

function writeKitchenInner2(w: Writer, key: Key, m: KitchenInner2Init, version: number): void {
  const flexible = version >= 1;
  w.enterStruct(key, m);
  const { y, unknownTaggedFields } = m;
  writeInt16(w, "y", y);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
  w.up();
}

function writeKitchen(w: Writer, m: KitchenInit, version: number): void {
  const flexible = version >= 1;
  const {
    flag,
    i8,
    i16,
    u16,
    i32,
    u32,
    i64,
    f64,
    id,
    s,
    nS,
    oldS,
    b,
    nB,
    aI,
    nAS,
    st,
    nSt,
    late = 7,
    lateIgn = 8,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.Late !== undefined) checkSpelling(w, m, "late");
  if (raw.LateIgn !== undefined || raw.late_ign !== undefined) checkSpelling(w, m, "lateIgn");
  let p = w.reserve(46);
  p = putBool(w, p, "flag", flag);
  p = putInt8(w, p, "i8", i8);
  p = putInt16(w, p, "i16", i16);
  p = putUint16(w, p, "u16", u16);
  p = putInt32(w, p, "i32", i32);
  p = putUint32(w, p, "u32", u32);
  p = putInt64(w, p, "i64", i64);
  p = putFloat64(w, p, "f64", f64);
  putUuid(w, p, "id", id);
  writeString(w, "s", s, flexible);
  writeNullableString(w, "nS", nS, flexible);
  writeNullableString(w, "oldS", oldS, CLASSIC);
  writeBytes(w, "b", b, flexible);
  writeNullableBytes(w, "nB", nB, flexible);
  writeInt32s(w, "aI", aI, flexible);
  writeList(
    w,
    nAS,
    writeNullableCount(w, "nAS", nAS, flexible),
    (w, i, x) => writeString(w, i, x, flexible),
  );
  writeKitchenInner(w, "st", st, version);
  if (writePresence(w, nSt)) writeKitchenInner2(w, "nSt", nSt, version);
  if (version >= 2) writeInt32(w, "late", late);
  else requireDefault(w, "late", late === 7, "2+");
  if (version >= 2) writeInt32(w, "lateIgn", lateIgn);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

const kitchenInnerShape: StructShape = {
  fields: [
    { name: "x", type: "int16", versions: [0, 32767] },
  ],
};

const kitchenInner2Shape: StructShape = {
  fields: [
    { name: "y", type: "int16", versions: [0, 32767] },
  ],
};

/** Describes Kitchen for `formatJson` and `parseJson`. */
export const kitchenShape: Shape<Kitchen> = {
  name: "Kitchen",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "flag", type: "bool", versions: [0, 32767] },
    { name: "i8", type: "int8", versions: [0, 32767] },
    { name: "i16", type: "int16", versions: [0, 32767] },
    { name: "u16", type: "uint16", versions: [0, 32767] },
    { name: "i32", type: "int32", versions: [0, 32767] },
    { name: "u32", type: "uint32", versions: [0, 32767] },
    { name: "i64", type: "int64", versions: [0, 32767] },
    { name: "f64", type: "float64", versions: [0, 32767] },
    { name: "id", type: "uuid", versions: [0, 32767] },
    { name: "s", type: "string", versions: [0, 32767] },
    { name: "nS", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "oldS", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "b", type: "bytes", versions: [0, 32767] },
    { name: "nB", type: "bytes", versions: [0, 32767], nullable: [0, 32767] },
    { name: "aI", type: "int32", array: true, versions: [0, 32767] },
    { name: "nAS", type: "string", array: true, versions: [0, 32767], nullable: [0, 32767] },
    { name: "st", type: "struct", versions: [0, 32767], struct: kitchenInnerShape },
    {
      name: "nSt",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      struct: kitchenInner2Shape,
    },
    { name: "late", type: "int32", versions: [2, 32767], default: 7 },
    { name: "lateIgn", type: "int32", versions: [2, 32767], default: 8, ignorable: true },
  ],
};
