// Generated from test/support/synthetic/AllTags.json. Do not edit.

/**
 * The AllTags message, versions 0-1.
 *
 * @module
 */
import {
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  type DecodeOptions,
  EMPTY,
  emptyBytes,
  endTag,
  hasNoTags,
  type InvalidText,
  isEmptyBytes,
  isEmptyList,
  isStruct,
  type Key,
  type MessageCodec,
  readBool,
  type Reader,
  readFloat64,
  readInt16,
  readInt32,
  readInt32s,
  readInt8,
  readNullableBytes,
  readNullableString,
  readTaggedPresence,
  readTags,
  readUuid,
  requireDefault,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeBool,
  writeFloat64,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeInt8,
  writeNullableBytes,
  writeNullableString,
  type Writer,
  writeTagCount,
  writeTaggedPresence,
  writeTagsBefore,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../../../codec/protocol/wire/mod.ts";

/**
 * Decodes an AllTags.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAllTags(body: Uint8Array, version: number, options?: DecodeOptions): AllTags {
  return runDecode("AllTags", 0, 1, readAllTags, body, version, options);
}

/**
 * Encodes an AllTags into a new array.
 *
 * @param version The message version, from 0 to 1.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAllTags(message: AllTagsInit, version: number): Bytes {
  return runEncode("AllTags", 0, 1, writeAllTags, message, version);
}

/** The codec of AllTags, for registries and tracing. */
export const AllTagsCodec: MessageCodec<AllTags, AllTagsInit> = {
  name: "AllTags",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeAllTags,
  encode: encodeAllTags,
};

/** A struct in AllTags, versions 0-1. */
export interface AllTagsIn3 {
  /**
   * Type int16, versions 0+.
   *
   * @generated from AllTags.json In3.X
   */
  x: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding AllTagsIn3. Omitted fields get their default value. */
export interface AllTagsIn3Init {
  /**
   * Type int16, versions 0+.
   * See {@linkcode AllTagsIn3.x}.
   */
  x: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AllTags, versions 0-1. */
export interface AllTagsIn4 {
  /**
   * Type int16, versions 0+.
   *
   * @generated from AllTags.json In4.X
   */
  x: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding AllTagsIn4. Omitted fields get their default value. */
export interface AllTagsIn4Init {
  /**
   * Type int16, versions 0+.
   * See {@linkcode AllTagsIn4.x}.
   */
  x: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AllTags, versions 0-1. */
export interface AllTagsIn7 {
  /**
   * Type int16, versions 0+.
   *
   * @generated from AllTags.json In7.X
   */
  x: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding AllTagsIn7. Omitted fields get their default value. */
export interface AllTagsIn7Init {
  /**
   * Type int16, versions 0+.
   * See {@linkcode AllTagsIn7.x}.
   */
  x: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A message without an API key. Versions: 0-1. Flexible versions: 0+. */
export interface AllTags {
  /**
   * Type int8, versions 0+.
   *
   * @generated from AllTags.json A
   */
  a: number;
  /**
   * Type string, versions 0+, nullable in 0+, tag 0 in 0+, default null.
   *
   * @generated from AllTags.json T0
   */
  t0: string | null;
  /**
   * Type int32, versions 0+, tag 1 in 0+, default -1.
   *
   * @generated from AllTags.json T1
   */
  t1: number;
  /**
   * Type []int32, versions 1+, tag 2 in 1+.
   *
   * @generated from AllTags.json T2
   */
  t2: readonly number[];
  /**
   * Type In3, versions 0+, nullable in 0+, tag 3 in 0+, default null.
   *
   * @generated from AllTags.json T3
   */
  t3: AllTagsIn3 | null;
  /**
   * Type In4, versions 0+, tag 4 in 0+.
   *
   * @generated from AllTags.json T4
   */
  t4: AllTagsIn4;
  /**
   * Type string, versions 0+, nullable in 0+, tag 5 in 0+.
   *
   * @generated from AllTags.json T5
   */
  t5: string | null;
  /**
   * Type bool, versions 0+, tag 6 in 0+, default true.
   *
   * @generated from AllTags.json T6
   */
  t6: boolean;
  /**
   * Type In7, versions 0+, nullable in 0+, tag 7 in 0+.
   *
   * @generated from AllTags.json T7
   */
  t7: AllTagsIn7 | null;
  /**
   * Type float64, versions 0+, tag 8 in 0+.
   *
   * @generated from AllTags.json T8
   */
  t8: number;
  /**
   * Type bytes, versions 0+, nullable in 0+, tag 9 in 0+.
   *
   * @generated from AllTags.json T9
   */
  t9: Uint8Array | null;
  /**
   * Type uuid, versions 0+, tag 10 in 0+.
   *
   * @generated from AllTags.json T10
   */
  t10: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding AllTags. Omitted fields get their default value. */
export interface AllTagsInit {
  /**
   * Type int8, versions 0+.
   * See {@linkcode AllTags.a}.
   */
  a: number;
  /**
   * Type string, versions 0+, nullable in 0+, tag 0 in 0+, default null.
   * See {@linkcode AllTags.t0}.
   */
  t0?: string | null | undefined;
  /**
   * Type int32, versions 0+, tag 1 in 0+, default -1.
   * See {@linkcode AllTags.t1}.
   */
  t1?: number | undefined;
  /**
   * Type []int32, versions 1+, tag 2 in 1+.
   * See {@linkcode AllTags.t2}.
   */
  t2?: readonly number[] | undefined;
  /**
   * Type In3, versions 0+, nullable in 0+, tag 3 in 0+, default null.
   * See {@linkcode AllTags.t3}.
   */
  t3?: AllTagsIn3Init | null | undefined;
  /**
   * Type In4, versions 0+, tag 4 in 0+.
   * See {@linkcode AllTags.t4}.
   */
  t4?: AllTagsIn4Init | undefined;
  /**
   * Type string, versions 0+, nullable in 0+, tag 5 in 0+.
   * See {@linkcode AllTags.t5}.
   */
  t5?: string | null | undefined;
  /**
   * Type bool, versions 0+, tag 6 in 0+, default true.
   * See {@linkcode AllTags.t6}.
   */
  t6?: boolean | undefined;
  /**
   * Type In7, versions 0+, nullable in 0+, tag 7 in 0+.
   * See {@linkcode AllTags.t7}.
   */
  t7?: AllTagsIn7Init | null | undefined;
  /**
   * Type float64, versions 0+, tag 8 in 0+.
   * See {@linkcode AllTags.t8}.
   */
  t8?: number | undefined;
  /**
   * Type bytes, versions 0+, nullable in 0+, tag 9 in 0+.
   * See {@linkcode AllTags.t9}.
   */
  t9?: Uint8Array | null | undefined;
  /**
   * Type uuid, versions 0+, tag 10 in 0+.
   * See {@linkcode AllTags.t10}.
   */
  t10?: string | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAllTagsIn3(r: Reader, key: Key): AllTagsIn3 {
  r.down(key);
  const m: AllTagsIn3 = {
    x: readInt16(r, "x"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readAllTagsIn4(r: Reader, key: Key): AllTagsIn4 {
  r.down(key);
  const m: AllTagsIn4 = {
    x: readInt16(r, "x"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readAllTagsIn7(r: Reader, key: Key): AllTagsIn7 {
  r.down(key);
  const m: AllTagsIn7 = {
    x: readInt16(r, "x"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readAllTagsTag(r: Reader, m: AllTags, tag: number, version: number): boolean {
  switch (tag) {
    case 0:
      m.t0 = readNullableString(r, "t0", COMPACT);
      return true;
    case 1:
      m.t1 = readInt32(r, "t1");
      return true;
    case 2:
      if (version <= 0) return false;
      m.t2 = readInt32s(r, "t2", COMPACT);
      return true;
    case 3:
      m.t3 = readTaggedPresence(r, "t3") ? readAllTagsIn3(r, "t3") : null;
      return true;
    case 4:
      m.t4 = readAllTagsIn4(r, "t4");
      return true;
    case 5:
      m.t5 = readNullableString(r, "t5", COMPACT);
      return true;
    case 6:
      m.t6 = readBool(r, "t6");
      return true;
    case 7:
      m.t7 = readTaggedPresence(r, "t7") ? readAllTagsIn7(r, "t7") : null;
      return true;
    case 8:
      m.t8 = readFloat64(r, "t8");
      return true;
    case 9:
      m.t9 = readNullableBytes(r, "t9", COMPACT);
      return true;
    case 10:
      m.t10 = readUuid(r, "t10");
      return true;
  }
  return false;
}

function readAllTags(r: Reader, version: number): AllTags {
  const m: AllTags = {
    a: readInt8(r, "a"),
    t0: null,
    t1: -1,
    t2: EMPTY,
    t3: null,
    t4: { x: 0 },
    t5: "",
    t6: true,
    t7: { x: 0 },
    t8: 0,
    t9: emptyBytes(r),
    t10: ZERO_UUID,
  };
  readTags(r, m, readAllTagsTag, version);
  return m;
}

function writeAllTagsIn3(w: Writer, key: Key, m: AllTagsIn3Init): void {
  w.enterStruct(key, m);
  const { x: x_, unknownTaggedFields } = m;
  writeInt16(w, "x", x_);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function isDefaultAllTagsIn4(m: AllTagsIn4Init | null): boolean {
  if (!isStruct(m)) return false;
  const { x: x_, unknownTaggedFields } = m;
  return x_ === 0 && hasNoTags(unknownTaggedFields);
}

function writeAllTagsIn4(w: Writer, key: Key, m: AllTagsIn4Init): void {
  w.enterStruct(key, m);
  const { x: x_, unknownTaggedFields } = m;
  writeInt16(w, "x", x_);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function isDefaultAllTagsIn7(m: AllTagsIn7Init | null): boolean {
  if (!isStruct(m)) return false;
  const { x: x_, unknownTaggedFields } = m;
  return x_ === 0 && hasNoTags(unknownTaggedFields);
}

function writeAllTagsIn7(w: Writer, key: Key, m: AllTagsIn7Init): void {
  w.enterStruct(key, m);
  const { x: x_, unknownTaggedFields } = m;
  writeInt16(w, "x", x_);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeAllTags(w: Writer, m: AllTagsInit, version: number): void {
  const {
    a,
    t0 = null,
    t1 = -1,
    t2 = EMPTY,
    t3 = null,
    t4 = newAllTagsIn4(),
    t5 = "",
    t6 = true,
    t7 = newAllTagsIn7(),
    t8 = 0,
    t9 = new Uint8Array(0),
    t10 = ZERO_UUID,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.T0 !== undefined) checkSpelling(w, m, "t0");
  if (raw.T1 !== undefined) checkSpelling(w, m, "t1");
  if (raw.T2 !== undefined) checkSpelling(w, m, "t2");
  if (raw.T3 !== undefined) checkSpelling(w, m, "t3");
  if (raw.T4 !== undefined) checkSpelling(w, m, "t4");
  if (raw.T5 !== undefined) checkSpelling(w, m, "t5");
  if (raw.T6 !== undefined) checkSpelling(w, m, "t6");
  if (raw.T7 !== undefined) checkSpelling(w, m, "t7");
  if (raw.T8 !== undefined) checkSpelling(w, m, "t8");
  if (raw.T9 !== undefined) checkSpelling(w, m, "t9");
  if (raw.T10 !== undefined) checkSpelling(w, m, "t10");
  writeInt8(w, "a", a);
  if (version <= 0) requireDefault(w, "t2", isEmptyList(t2), "1+");
  const hasT0 = t0 !== null;
  const hasT1 = t1 !== -1;
  const hasT2 = version >= 1 && !isEmptyList(t2);
  const hasT3 = t3 !== null;
  const hasT4 = !isDefaultAllTagsIn4(t4);
  const hasT5 = t5 !== "";
  const hasT6 = t6 !== true;
  const hasT7 = !isDefaultAllTagsIn7(t7);
  const hasT8 = t8 !== 0;
  const hasT9 = !isEmptyBytes(t9);
  const hasT10 = t10 !== ZERO_UUID;
  let unknown = writeTagCount(
    w,
    unknownTaggedFields,
    (hasT0 ? 1 : 0) +
      (hasT1 ? 1 : 0) +
      (hasT2 ? 1 : 0) +
      (hasT3 ? 1 : 0) +
      (hasT4 ? 1 : 0) +
      (hasT5 ? 1 : 0) +
      (hasT6 ? 1 : 0) +
      (hasT7 ? 1 : 0) +
      (hasT8 ? 1 : 0) +
      (hasT9 ? 1 : 0) +
      (hasT10 ? 1 : 0),
  );
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasT0) {
    const p = startTag(w, 0);
    writeNullableString(w, "t0", t0, COMPACT);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 1);
  if (hasT1) {
    const p = startTag(w, 1);
    writeInt32(w, "t1", t1);
    endTag(w, p);
  }
  if (version >= 1) unknown = writeTagsBefore(w, unknown, 2);
  if (hasT2) {
    const p = startTag(w, 2);
    writeInt32s(w, "t2", t2, COMPACT);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 3);
  if (hasT3) {
    const p = startTag(w, 3);
    if (writeTaggedPresence(w, t3)) writeAllTagsIn3(w, "t3", t3);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 4);
  if (hasT4) {
    const p = startTag(w, 4);
    writeAllTagsIn4(w, "t4", t4);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 5);
  if (hasT5) {
    const p = startTag(w, 5);
    writeNullableString(w, "t5", t5, COMPACT);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 6);
  if (hasT6) {
    const p = startTag(w, 6);
    writeBool(w, "t6", t6);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 7);
  if (hasT7) {
    const p = startTag(w, 7);
    if (writeTaggedPresence(w, t7)) writeAllTagsIn7(w, "t7", t7);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 8);
  if (hasT8) {
    const p = startTag(w, 8);
    writeFloat64(w, "t8", t8);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 9);
  if (hasT9) {
    const p = startTag(w, 9);
    writeNullableBytes(w, "t9", t9, COMPACT);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 10);
  if (hasT10) {
    const p = startTag(w, 10);
    writeUuid(w, "t10", t10);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

function newAllTagsIn4(): AllTagsIn4 {
  return {
    x: 0,
  };
}

function newAllTagsIn7(): AllTagsIn7 {
  return {
    x: 0,
  };
}

const allTagsIn3Shape: StructShape = {
  fields: [
    { name: "x", type: "int16", versions: [0, 32767] },
  ],
};

const allTagsIn4Shape: StructShape = {
  fields: [
    { name: "x", type: "int16", versions: [0, 32767] },
  ],
};

const allTagsIn7Shape: StructShape = {
  fields: [
    { name: "x", type: "int16", versions: [0, 32767] },
  ],
};

/** Describes AllTags for `formatJson` and `parseJson`. */
export const allTagsShape: Shape<AllTags> = {
  name: "AllTags",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "a", type: "int8", versions: [0, 32767] },
    {
      name: "t0",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
    },
    { name: "t1", type: "int32", versions: [0, 32767], tagged: [0, 32767], default: -1 },
    { name: "t2", type: "int32", array: true, versions: [1, 32767], tagged: [1, 32767] },
    {
      name: "t3",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
      struct: allTagsIn3Shape,
    },
    {
      name: "t4",
      type: "struct",
      versions: [0, 32767],
      tagged: [0, 32767],
      struct: allTagsIn4Shape,
    },
    { name: "t5", type: "string", versions: [0, 32767], nullable: [0, 32767], tagged: [0, 32767] },
    { name: "t6", type: "bool", versions: [0, 32767], tagged: [0, 32767], default: true },
    {
      name: "t7",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      struct: allTagsIn7Shape,
    },
    { name: "t8", type: "float64", versions: [0, 32767], tagged: [0, 32767] },
    { name: "t9", type: "bytes", versions: [0, 32767], nullable: [0, 32767], tagged: [0, 32767] },
    { name: "t10", type: "uuid", versions: [0, 32767], tagged: [0, 32767] },
  ],
};
