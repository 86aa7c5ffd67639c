// Generated from test/support/synthetic/NullableTagged.json. Do not edit.

/**
 * The NullableTagged message, versions 0.
 *
 * @module
 */
import {
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  type DecodeOptions,
  endTag,
  type InvalidText,
  type Key,
  type MessageCodec,
  type Reader,
  readString,
  readTaggedPresence,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  type Writer,
  writeString,
  writeTagCount,
  writeTaggedPresence,
  writeTagsBefore,
  writeUnknownTags,
} from "../../../codec/protocol/wire/mod.ts";

/**
 * Decodes a NullableTagged.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeNullableTagged(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): NullableTagged {
  return runDecode("NullableTagged", 0, 0, readNullableTagged, body, version, options);
}

/**
 * Encodes a NullableTagged into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeNullableTagged(message: NullableTaggedInit, version: number): Bytes {
  return runEncode("NullableTagged", 0, 0, writeNullableTagged, message, version);
}

/** The codec of NullableTagged, for registries and tracing. */
export const NullableTaggedCodec: MessageCodec<NullableTagged, NullableTaggedInit> = {
  name: "NullableTagged",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeNullableTagged,
  encode: encodeNullableTagged,
};

/** A struct in NullableTagged, versions 0. */
export interface NullableTaggedHeld {
  /**
   * Type string, versions 0+.
   *
   * @generated from NullableTagged.json Held.X
   */
  x: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding NullableTaggedHeld. Omitted fields get their default value. */
export interface NullableTaggedHeldInit {
  /**
   * Type string, versions 0+.
   * See {@linkcode NullableTaggedHeld.x}.
   */
  x: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A message without an API key. Versions: 0. Flexible versions: 0+. */
export interface NullableTagged {
  /**
   * Type Held, versions 0+, nullable in 0+, tag 0 in 0+, default null.
   *
   * @generated from NullableTagged.json S
   */
  s: NullableTaggedHeld | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding NullableTagged. Omitted fields get their default value. */
export interface NullableTaggedInit {
  /**
   * Type Held, versions 0+, nullable in 0+, tag 0 in 0+, default null.
   * See {@linkcode NullableTagged.s}.
   */
  s?: NullableTaggedHeldInit | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readNullableTaggedHeld(r: Reader, key: Key): NullableTaggedHeld {
  r.down(key);
  const m: NullableTaggedHeld = {
    x: readString(r, "x", COMPACT),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readNullableTaggedTag(r: Reader, m: NullableTagged, tag: number): boolean {
  switch (tag) {
    case 0:
      m.s = readTaggedPresence(r, "s") ? readNullableTaggedHeld(r, "s") : null;
      return true;
  }
  return false;
}

function readNullableTagged(r: Reader): NullableTagged {
  const m: NullableTagged = {
    s: null,
  };
  readTags(r, m, readNullableTaggedTag);
  return m;
}

function writeNullableTaggedHeld(w: Writer, key: Key, m: NullableTaggedHeldInit): void {
  w.enterStruct(key, m);
  const { x: x_, unknownTaggedFields } = m;
  writeString(w, "x", x_, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeNullableTagged(w: Writer, m: NullableTaggedInit): void {
  const { s = null, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.S !== undefined) checkSpelling(w, m, "s");
  const hasS = s !== null;
  let unknown = writeTagCount(w, unknownTaggedFields, hasS ? 1 : 0);
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasS) {
    const p = startTag(w, 0);
    if (writeTaggedPresence(w, s)) writeNullableTaggedHeld(w, "s", s);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

const nullableTaggedHeldShape: StructShape = {
  fields: [
    { name: "x", type: "string", versions: [0, 32767] },
  ],
};

/** Describes NullableTagged for `formatJson` and `parseJson`. */
export const nullableTaggedShape: Shape<NullableTagged> = {
  name: "NullableTagged",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "s",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
      struct: nullableTaggedHeldShape,
    },
  ],
};
