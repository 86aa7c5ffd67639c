import { quote } from "../../codec/protocol/wire/escape.ts";
import { type Location, SchemaError } from "./errors.ts";
import type { JsonObject, JsonValue } from "./json.ts";
import { describe, SchemaObject, toInteger } from "./schema_object.ts";
import { type FieldType, MESSAGE_TYPES, type MessageType, type Versions } from "./spec.ts";
import { isFieldName, isStructName, parseType, structName } from "./types.ts";
import { NONE, OPEN, parseVersions, trimLikeJava } from "./versions.ts";

/** A message whose keys have been read and type-checked, but not yet validated together. */
export interface RawMessage {
  readonly source: SchemaObject;
  readonly name: string;
  readonly type: MessageType;
  readonly apiKey: number | null;
  readonly validVersions: Versions;
  readonly flexibleVersions: Versions;
  readonly listeners: readonly string[];
  readonly latestVersionUnstable: boolean;
  readonly headerVersions: readonly HeaderVersion[] | null;
  readonly about: string;
  readonly fields: RawField[];
  readonly commonStructs: readonly RawStruct[];
}

/** The header version for a range of body versions. */
export interface HeaderVersion {
  readonly versions: Versions;
  readonly header: number;
}

/** A common struct, or one that a field defines inline. */
export interface RawStruct {
  readonly source: SchemaObject;
  readonly name: string;
  readonly versions: Versions;
  readonly fields: RawField[];
}

/** A field whose keys have been read and type-checked, but not yet validated together. */
export interface RawField {
  readonly source: SchemaObject;
  readonly name: string;
  readonly type: FieldType;
  /** Defaults to `taggedVersions`. */
  readonly versions: Versions;
  /**
   * `null` if the key is absent, which distinguishes a reference to a struct from an empty struct.
   */
  readonly fields: RawField[] | null;
  readonly nullableVersions: Versions;
  readonly taggedVersions: Versions;
  readonly tag: number | null;
  /** `null` if the field uses the message's flexible versions. */
  readonly flexibleVersions: Versions | null;
  /** `null` if the key is absent or is JSON `null`. */
  readonly default: string | null;
  readonly ignorable: boolean;
  readonly mapKey: boolean;
  /** The kind of entity that the field identifies, such as `topicName`, or `unknown`. */
  readonly entityType: string;
  readonly zeroCopy: boolean;
  readonly about: string;
  readonly overlay: string;
}

const MESSAGE_KEYS = [
  "name",
  "type",
  "apiKey",
  "validVersions",
  "deprecatedVersions",
  "flexibleVersions",
  "fields",
  "commonStructs",
  "listeners",
  "latestVersionUnstable",
  "headerVersions",
  "about", // Kafka's own generator accepts this key only in a field.
];

const STRUCT_KEYS = ["name", "versions", "deprecatedVersions", "fields"];

const FIELD_KEYS = [
  "name",
  "type",
  "versions",
  "fields",
  "nullableVersions",
  "default",
  "ignorable",
  "mapKey",
  "tag",
  "taggedVersions",
  "flexibleVersions",
  "entityType",
  "zeroCopy",
  "about",
];

const HIGHEST_TAG = 2 ** 31 - 1;

/** Kafka's longest name has 45 characters. The code for every field repeats its message's name. */
const MAX_NAME_LENGTH = 100;

/** Reads a message with its fields and structs. */
export function readMessage(file: string, object: JsonObject): RawMessage {
  const source = new SchemaObject(file, "message", object, MESSAGE_KEYS);
  source.versions("deprecatedVersions"); // Validated, but otherwise unused.
  return {
    source,
    name: readStructName(source),
    type: source.require("type", source.choice("type", MESSAGE_TYPES)),
    apiKey: source.integer("apiKey", 0, OPEN),
    validVersions: source.requiredVersions("validVersions"),
    flexibleVersions: readMessageFlexibleVersions(source),
    listeners: source.texts("listeners"),
    latestVersionUnstable: source.flag("latestVersionUnstable"),
    headerVersions: readHeaderVersions(source),
    about: source.text("about") ?? "",
    fields: readFields(file, source.list("fields") ?? [], ""),
    commonStructs: (source.list("commonStructs") ?? []).map((value) => readStruct(file, value)),
  };
}

function readStruct(file: string, value: JsonValue): RawStruct {
  const source = new SchemaObject(file, "struct", value, STRUCT_KEYS);
  source.versions("deprecatedVersions"); // Validated, but otherwise unused.
  return {
    source,
    name: readStructName(source),
    versions: source.requiredVersions("versions"),
    fields: readFields(file, source.list("fields") ?? [], ""),
  };
}

/** Reads a list of fields. `overlay` names their overlay, or is "" for Kafka's own fields. */
export function readFields(file: string, list: readonly JsonValue[], overlay: string): RawField[] {
  return list.map((value) => readField(file, value, overlay));
}

function readField(file: string, value: JsonValue, overlay: string): RawField {
  const source = new SchemaObject(file, "field", value, FIELD_KEYS);
  const fields = source.list("fields");
  const taggedVersions = source.versions("taggedVersions") ?? NONE;
  return {
    source,
    name: readFieldName(source),
    type: readType(source),
    versions: readFieldVersions(source, taggedVersions),
    fields: fields && readFields(file, fields, overlay),
    nullableVersions: source.versions("nullableVersions") ?? NONE,
    taggedVersions,
    tag: source.integer("tag", 0, HIGHEST_TAG),
    flexibleVersions: source.versions("flexibleVersions"),
    default: source.text("default"),
    ignorable: source.flag("ignorable"),
    mapKey: source.flag("mapKey"),
    entityType: checkNameLength(source, "entityType", source.text("entityType") ?? "unknown"),
    zeroCopy: source.flag("zeroCopy"),
    about: source.text("about") ?? "",
    overlay,
  };
}

function readStructName(source: SchemaObject): string {
  const name = checkNameLength(source, "name", source.requiredText("name"));
  if (isStructName(name)) return name;
  throw source.mismatch("name", "alphanumeric and start with a capital", quote(name));
}

function readFieldName(source: SchemaObject): string {
  const name = checkNameLength(source, "name", source.requiredText("name"));
  if (isFieldName(name)) return name;
  throw source.mismatch("name", "alphanumeric and start with a letter", quote(name));
}

function readType(source: SchemaObject): FieldType {
  const text = source.requiredText("type");
  const type = parseType(trimLikeJava(text));
  if (type === null) throw source.error("type", `unknown type ${quote(text)}`);
  checkNameLength(source, "type", structName(type) ?? "");
  return type;
}

function checkNameLength(source: SchemaObject, key: string, name: string): string {
  if (name.length <= MAX_NAME_LENGTH) return name;
  throw source.mismatch(key, `at most ${MAX_NAME_LENGTH} characters long`, quote(name));
}

function readFieldVersions(source: SchemaObject, taggedVersions: Versions): Versions {
  const versions = source.versions("versions");
  if (versions !== null) return versions;
  if (taggedVersions !== NONE) return taggedVersions;
  throw source.error("versions", "versions or taggedVersions is required");
}

/** The key is required unless the API has been removed. A blank string means "none". */
function readMessageFlexibleVersions(source: SchemaObject): Versions {
  const isRemoved = source.versions("validVersions") === NONE;
  if (!isRemoved) source.requiredText("flexibleVersions");
  return source.versions("flexibleVersions") ?? NONE;
}

function readHeaderVersions(source: SchemaObject): readonly HeaderVersion[] | null {
  const value = source.value("headerVersions");
  if (value === null) return null;
  if (value.kind !== "object") {
    throw source.mismatch("headerVersions", "an object", describe(value));
  }
  return [...value.members]
    .filter(([, member]) => member.value.kind !== "null")
    .map(([range, { line, value }]) => ({
      versions: readHeaderRange({ file: source.file, line }, range),
      header: readHeaderNumber(source.file, value),
    }))
    .sort((a, b) => a.versions.lowest - b.versions.lowest);
}

function readHeaderRange(location: Location, range: string): Versions {
  const versions = parseVersions(range);
  if (typeof versions !== "string" && versions !== NONE) return versions;
  throw new SchemaError(
    location,
    "headerVersions",
    `expected a range of versions, found ${quote(range)}`,
  );
}

function readHeaderNumber(file: string, value: JsonValue): number {
  const header = toInteger(value);
  if (header !== null && header >= 0 && header <= OPEN) return header;
  const location = { file, line: value.line };
  throw new SchemaError(
    location,
    "headerVersions",
    `expected a header version, found ${describe(value)}`,
  );
}
