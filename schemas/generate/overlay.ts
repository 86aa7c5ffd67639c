import { quote } from "../../codec/protocol/wire/escape.ts";
import { readDefault } from "./defaults.ts";
import { type Location, SchemaError } from "./errors.ts";
import { type JsonObject, type JsonValue, parseJson } from "./json.ts";
import { buildStructModels, listFields } from "./model.ts";
import { fieldName } from "./names.ts";
import { describe, SchemaObject } from "./schema_object.ts";
import { type RawField, type RawMessage, readFields } from "./raw.ts";
import type { Default, FieldSpec, MessageSpec, StructSpec } from "./spec.ts";
import { formatType, getElementType, isFieldName, structName } from "./types.ts";
import { contains, isEmpty } from "./versions.ts";

/** A file in `schemas/overlays`, which extends Kafka's schemas without modifying them. */
export interface Overlay {
  readonly file: string;
  readonly additions: readonly Addition[];
  readonly secrets: readonly SecretMark[];
  readonly repeating: readonly Mark[];
  readonly optional: readonly OptionalMark[];
  readonly outline: readonly OutlineMark[];
}

/** An overlay that changes nothing. */
export const NO_OVERLAY: Overlay = {
  file: "",
  additions: [],
  secrets: [],
  repeating: [],
  optional: [],
  outline: [],
};

/** Fields to append to a struct. */
export interface Addition {
  readonly source: SchemaObject;
  /** The name of the overlay's folder, such as "kip-1095". */
  readonly name: string;
  readonly message: string;
  /** The struct to extend, or `null` for the message itself. */
  readonly struct: string | null;
  /**
   * The fields in schema syntax. They are parsed on each use, since later overlays may extend them.
   */
  readonly fields: readonly JsonValue[];
}

/** An annotation on a field. */
export interface Mark {
  readonly location: Location;
  readonly message: string;
  /** The field names from the top of the message, as spelled in the schema. */
  readonly path: readonly string[];
}

/**
 * Marks a field as secret. With `when`, it is secret only if that bool field is true. The name is
 * looked up in the same struct first, and then in the enclosing ones.
 */
export interface SecretMark extends Mark {
  readonly when: string | null;
}

/** Lets callers omit a field that has no default in Kafka's schema. */
interface OptionalMark extends Mark {
  readonly source: SchemaObject;
}

/** What each list of the `outline` overlay means for the one-line outline of a message. */
export const OUTLINE_ROLES = {
  key: "Printed even if the line is full, like the arrays of structs.",
  minor: "Printed last at the top level, and left out of the elements of an array.",
  label: "Can be the label of an element, in order of preference.",
  nodeId: "Can identify the node at an address, in order of preference.",
  topicLabel: "Already shown by the label of a topic or partition.",
  unnamed: "Arrays of topics that are printed without their name, which adds no information.",
};

/** Gives a role to the fields of all messages that have this property name. */
export interface OutlineMark {
  readonly location: Location;
  readonly role: string;
  readonly name: string;
}

/**
 * Parses overlay files, each of which has one of five forms:
 *
 * - `{ "message", "struct", "fields" }` appends fields, without `struct` to the message itself.
 * - `{ "secrets": [{ "path", "when" }] }` marks fields whose values must be masked.
 * - `{ "repeating": ["Message.Field"] }` marks strings whose values recur.
 * - `{ "optional": [{ "path", "default" }] }` lets callers omit fields. `default` is written as in
 *   a schema, and without it the default of the type applies. This is a list and not a rule, because
 *   a default can be destructive: in AlterConfigs, an empty array resets every setting.
 * - `{ "outline": { "key": ["field"] } }` lists property names for each of `OUTLINE_ROLES`.
 */
export function parseOverlays(files: readonly OverlaySource[]): Overlay[] {
  return files.map(({ file, text }) => parseOverlay(file, parseJson(file, text)));
}

/** The path and contents of an overlay file. */
export interface OverlaySource {
  readonly file: string;
  readonly text: string;
}

/** Reads one overlay file. */
export function parseOverlay(file: string, object: JsonObject): Overlay {
  const nothing = { ...NO_OVERLAY, file };
  if (object.members.has("secrets")) return { ...nothing, secrets: readSecrets(file, object) };
  if (object.members.has("optional")) return { ...nothing, optional: readOptional(file, object) };
  if (object.members.has("outline")) return { ...nothing, outline: readOutline(file, object) };
  if (object.members.has("repeating")) {
    return { ...nothing, repeating: readRepeating(file, object) };
  }
  return { ...nothing, additions: [readAddition(file, object)] };
}

function readAddition(file: string, object: JsonObject): Addition {
  const source = new SchemaObject(file, "overlay", object, ["message", "struct", "fields"]);
  const fields = source.require("fields", source.list("fields"));
  return {
    source,
    name: file.split("/").at(-2) ?? "",
    message: source.requiredText("message"),
    struct: source.text("struct"),
    fields,
  };
}

function readSecrets(file: string, object: JsonObject): SecretMark[] {
  const list = new SchemaObject(file, "overlay", object, ["secrets"]).list("secrets") ?? [];
  return checkUnique(list.map((value) => readSecret(file, value)));
}

function readSecret(file: string, value: JsonValue): SecretMark {
  const source = new SchemaObject(file, "secret", value, ["path", "when"]);
  return {
    ...readPath(source.locate("path"), source.requiredText("path")),
    when: source.text("when"),
  };
}

function readOptional(file: string, object: JsonObject): OptionalMark[] {
  const list = new SchemaObject(file, "overlay", object, ["optional"]).list("optional") ?? [];
  return checkUnique(list.map((value) => {
    const source = new SchemaObject(file, "optional field", value, ["path", "default"]);
    return { ...readPath(source.locate("path"), source.requiredText("path")), source };
  }));
}

function readOutline(file: string, object: JsonObject): OutlineMark[] {
  const overlay = new SchemaObject(file, "overlay", object, ["outline"]);
  const roles = Object.keys(OUTLINE_ROLES);
  const lists = overlay.require("outline", overlay.value("outline"));
  const source = new SchemaObject(file, "outline", lists, roles);
  return roles.flatMap((role) =>
    (source.list(role) ?? []).map((value) => {
      const location = { file, line: value.line };
      if (value.kind === "string") return { location, role, name: value.text };
      throw new SchemaError(location, "outline", `expected a field name, found ${describe(value)}`);
    })
  );
}

function readRepeating(file: string, object: JsonObject): Mark[] {
  const list = new SchemaObject(file, "overlay", object, ["repeating"]).list("repeating") ?? [];
  return checkUnique(list.map((value) => readRepeatingPath(file, value)));
}

function readRepeatingPath(file: string, value: JsonValue): Mark {
  const location = { file, line: value.line };
  if (value.kind === "string") return readPath(location, value.text);
  throw new SchemaError(location, "overlay", `expected a path, found ${describe(value)}`);
}

function readPath(location: Location, text: string): Mark {
  const [message, ...path] = text.split(".");
  if (path.length > 0) return { location, message: message!, path };
  throw new SchemaError(location, "overlay", `expected Message.Field, found ${quote(text)}`);
}

/** Returns the marks, or throws if two of them have the same path. */
export function checkUnique<M extends Mark>(marks: M[]): M[] {
  const seen = new Set<string>();
  for (const mark of marks) {
    const path = formatPath(mark);
    if (seen.has(path)) throw createMarkError(mark, "it is listed twice");
    seen.add(path);
  }
  return marks;
}

/** Appends the overlays' fields to a message and its structs. */
export function appendFields(message: RawMessage, overlays: readonly Overlay[]): void {
  const additions = overlays.flatMap((overlay) => overlay.additions);
  for (const addition of additions.filter((addition) => addition.message === message.name)) {
    const { source, fields, name } = addition;
    getTargetFields(message, addition).push(...readFields(source.file, fields, name));
  }
}

function getTargetFields(message: RawMessage, { source, struct }: Addition): RawField[] {
  const fields = struct === null
    ? message.fields
    : message.commonStructs.find((common) => common.name === struct)?.fields ??
      findInlineFields(message.fields, struct);
  if (fields) return fields;
  const hint = "omit struct to add fields to the message itself";
  throw source.error("struct", `${message.name} has no struct ${quote(struct!)}; ${hint}`);
}

function findInlineFields(fields: readonly RawField[], struct: string): RawField[] | null {
  for (const field of fields) {
    if (field.fields === null) continue;
    if (structName(field.type) === struct) return field.fields;
    const found = findInlineFields(field.fields, struct);
    if (found) return found;
  }
  return null;
}

/** Returns the message with the annotations of the overlays set on its fields. */
export function markFields(spec: MessageSpec, overlays: readonly Overlay[]): MessageSpec {
  const secret = resolveMarks(spec, overlays.flatMap((overlay) => overlay.secrets), checkSecret);
  checkAllPathsMarked(spec, overlays);
  const repeating = resolveMarks(
    spec,
    overlays.flatMap((overlay) => overlay.repeating),
    (mark, field) => checkRepeating(mark, field, secret),
  );
  const whenOmitted = new Map<FieldSpec, Default>();
  resolveMarks(spec, overlays.flatMap((overlay) => overlay.optional), (mark, field) => {
    if (field.hasDefault) throw createMarkError(mark, "the schema already has a default for it");
    const { source } = mark;
    const text = source.text("default");
    if (text !== null && !field.ignorable && !isInAllVersions(spec, field)) {
      throw createMarkError(mark, "the versions that lack the field could not encode this default");
    }
    // Null need not be valid in every version. In the others, the field remains required.
    const versions = isEmpty(field.nullableVersions) ? field.versions : field.nullableVersions;
    whenOmitted.set(field, readDefault({ ...field, versions, default: text, source }));
  });
  if (secret.size + repeating.size + whenOmitted.size === 0) return spec;
  const mark = (field: FieldSpec): FieldSpec => ({
    ...field,
    secret: secret.has(field),
    repeating: repeating.has(field),
    whenOmitted: whenOmitted.get(field) ?? null,
  });
  const structs = [...spec.structs].map(([name, struct]): [string, StructSpec] => [
    name,
    { ...struct, fields: struct.fields.map(mark) },
  ]);
  return { ...spec, fields: spec.fields.map(mark), structs: new Map(structs) };
}

function isInAllVersions(spec: MessageSpec, field: FieldSpec): boolean {
  const struct = buildStructModels(spec).find(({ spec }) => spec.fields.includes(field))!;
  return contains(field.versions, struct.context);
}

function resolveMarks<M extends Mark>(
  spec: MessageSpec,
  marks: readonly M[],
  check: (mark: M, field: FieldSpec, spec: MessageSpec) => void,
): Set<FieldSpec> {
  const marked = new Set<FieldSpec>();
  for (const mark of marks.filter((mark) => mark.message === spec.name)) {
    const field = findField(spec, mark.path);
    if (!field) throw createMarkError(mark, `${spec.name} has no such field`);
    check(mark, field, spec);
    marked.add(field);
  }
  return marked;
}

function checkSecret(mark: SecretMark, { type }: FieldSpec, spec: MessageSpec): void {
  if (type.kind !== "string" && type.kind !== "bytes") {
    throw createMarkError(mark, `expected string or bytes, found ${formatType(type)}`);
  }
  if (mark.when !== null && findCondition(spec, mark) === null) {
    throw createMarkError(mark, `when must name a bool field, found ${quote(mark.when)}`);
  }
}

function checkRepeating(mark: Mark, field: FieldSpec, secret: ReadonlySet<FieldSpec>): void {
  if (getElementType(field.type).kind !== "string") {
    throw createMarkError(mark, `expected string or []string, found ${formatType(field.type)}`);
  }
  // The string cache outlives the message, so it must never hold a secret.
  if (secret.has(field)) throw createMarkError(mark, "a secret cannot be marked as repeating");
}

/**
 * Masking works by path, so a secret in a common struct must be marked at every use of the struct.
 */
function checkAllPathsMarked(spec: MessageSpec, overlays: readonly Overlay[]): void {
  const marks = overlays.flatMap(({ secrets }) => secrets.filter((m) => m.message === spec.name));
  const paths = new Set(marks.map(formatPath));
  for (const mark of marks) {
    const field = findField(spec, mark.path)!;
    const other = listFields(spec).filter((it) => it.field === field)
      .map(({ path }) => formatPath({ ...mark, path })).find((path) => !paths.has(path));
    if (other !== undefined) {
      throw createMarkError(mark, `${quote(other)} is the same field and must be marked too`);
    }
  }
}

/** The location of a secret. Paths are field names as spelled in the schema. */
export interface SecretPath {
  readonly message: string;
  readonly path: readonly string[];
  /** The path of the bool field that marks the value as secret, or `null` if it always is. */
  readonly when: readonly string[] | null;
}

/** Lists the secrets of the given messages, in overlay order. */
export function secretPaths(
  specs: readonly MessageSpec[],
  overlays: readonly Overlay[],
): SecretPath[] {
  const byName = new Map(specs.map((spec) => [spec.name, spec]));
  return overlays.flatMap(({ secrets }) =>
    secrets.filter(({ message }) => byName.has(message)).map((mark) => ({
      message: mark.message,
      path: mark.path,
      when: findCondition(byName.get(mark.message)!, mark),
    }))
  );
}

/** Throws if an overlay refers to a message or a field name that does not exist. */
export function checkOverlays(specs: readonly MessageSpec[], overlays: readonly Overlay[]): void {
  const names = new Set(specs.map((spec) => spec.name));
  const places = overlays.flatMap(({ additions, secrets, repeating, optional }) => [
    ...additions.map(({ message, source }) => ({ message, location: source.locate("message") })),
    ...secrets,
    ...repeating,
    ...optional,
  ]);
  for (const { message, location } of places) {
    if (names.has(message)) continue;
    throw new SchemaError(location, "overlay", `unknown message ${quote(message)}`);
  }
  const fields = specs.flatMap((spec) => listFields(spec));
  const fieldNames = new Set(fields.map(({ field }) => fieldName(field.name)));
  for (const { name, location } of overlays.flatMap(({ outline }) => outline)) {
    if (fieldNames.has(name)) continue;
    throw new SchemaError(location, "outline", `no message has a field named ${quote(name)}`);
  }
}

function findField(spec: MessageSpec, path: readonly string[]): FieldSpec | undefined {
  return listFields(spec).find((it) => it.path.join(".") === path.join("."))?.field;
}

function findCondition(spec: MessageSpec, { path, when }: SecretMark): readonly string[] | null {
  if (when === null || !isFieldName(when)) return null;
  for (let depth = path.length - 1; depth >= 0; depth--) {
    const condition = [...path.slice(0, depth), when];
    const field = findField(spec, condition);
    if (field) return field.type.kind === "bool" ? condition : null;
  }
  return null;
}

function formatPath({ message, path }: Mark): string {
  return [message, ...path].join(".");
}

function createMarkError(mark: Mark, problem: string): SchemaError {
  return new SchemaError(mark.location, `path ${quote(formatPath(mark))}`, problem);
}
