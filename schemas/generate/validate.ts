// The rules that Kafka's generator applies to a single schema (MessageSpec, StructSpec and FieldSpec).
// Structs are checked in structs.ts, defaults in defaults.ts, and rules across files in check.ts.

import { quote } from "../../codec/protocol/wire/escape.ts";
import { fieldName, isReservedProperty } from "./names.ts";
import type { HeaderVersion, RawField, RawMessage } from "./raw.ts";
import type { SchemaObject } from "./schema_object.ts";
import type { Structs } from "./structs.ts";
import { canBeNull, formatType, getElementType } from "./types.ts";
import {
  contains,
  formatVersions,
  intersect,
  isEmpty,
  isOpen,
  isSame,
  OPEN,
  versions,
} from "./versions.ts";

/** Fetch has 19 versions. The emitters examine every field in every version. */
const MAX_VERSIONS = 128;

const LISTENERS = ["zkBroker", "broker", "controller"];

/** Kafka's entity types, and the type that a field needs for each. */
const ENTITY_FIELD_TYPES = new Map([
  ["transactionalId", "string"],
  ["producerId", "int64"],
  ["groupId", "string"],
  ["topicName", "string"],
  ["brokerId", "int32"],
]);

/**
 * Validates a message and all of its fields.
 *
 * @param allowExtensions See `ParseOptions`.
 * @throws {SchemaError} For the first rule that is broken.
 */
export function validateMessage(
  message: RawMessage,
  structs: Structs,
  allowExtensions: boolean,
): void {
  validateTopLevel(message);
  if (message.headerVersions !== null) validateHeaderVersions(message, message.headerVersions);
  for (const { fields } of [message, ...structs.byName.values()]) {
    for (const field of fields) {
      validateType(field, message);
      validateTag(field, message);
    }
    validateSiblings(fields);
  }
  if (!allowExtensions) rejectExtensions(message, structs);
  const mapKey = message.fields.find((field) => field.mapKey);
  if (mapKey) throw mapKey.source.error("mapKey", "a top-level field cannot be a mapKey");
}

function validateTopLevel(message: RawMessage): void {
  const { source, type, validVersions, flexibleVersions } = message;
  const [valid, flexible] = [formatVersions(validVersions), formatVersions(flexibleVersions)];
  if (isOpen(validVersions)) throw source.mismatch("validVersions", "a closed range", valid);
  if (validVersions.highest - validVersions.lowest >= MAX_VERSIONS) {
    throw source.mismatch("validVersions", `a range of at most ${MAX_VERSIONS} versions`, valid);
  }
  if (!isEmpty(flexibleVersions) && !isOpen(flexibleVersions)) {
    throw source.mismatch("flexibleVersions", "none or open-ended", flexible);
  }
  if (type !== "request" && message.listeners.length > 0) {
    throw source.error("listeners", "only requests can have listeners");
  }
  if (type !== "request" && message.latestVersionUnstable) {
    throw source.error("latestVersionUnstable", "only requests can have latestVersionUnstable");
  }
  if (type.startsWith("coordinator-")) source.require("apiKey", message.apiKey);
  if (type !== "coordinator-key") return;
  if (!isSame(validVersions, versions(0, 0))) {
    throw source.mismatch("validVersions", "0 for a coordinator-key", valid);
  }
  if (!isEmpty(flexibleVersions)) {
    throw source.mismatch("flexibleVersions", "none for a coordinator-key", flexible);
  }
}

function validateHeaderVersions(
  { source, type, name }: RawMessage,
  ranges: readonly HeaderVersion[],
): void {
  const fail = (problem: string) => source.error("headerVersions", problem);
  if (type !== "request" && type !== "response") {
    throw fail("only requests and responses can have headerVersions");
  }
  let nextVersion = 0;
  let lastHeader = 0;
  for (const { versions: { lowest, highest }, header } of ranges) {
    if (lowest !== nextVersion) {
      throw fail(`expected a range that starts at ${nextVersion}, found ${lowest}`);
    }
    if (header < lastHeader) {
      throw fail(`the header version decreases from ${lastHeader} to ${header}`);
    }
    nextVersion = highest + 1;
    lastHeader = header;
  }
  if (nextVersion <= OPEN) throw fail("the last range of headerVersions must be open-ended");
  // A client must be able to read this response before it knows the broker's versions (KIP-511).
  if (name === "ApiVersionsResponse" && lastHeader !== 0) {
    throw fail(`the header version must always be 0, found ${lastHeader}`);
  }
}

/** Checks that the field's type allows each of its other keys. */
function validateType(field: RawField, message: RawMessage): void {
  const { source, type, flexibleVersions, entityType } = field;
  const notAllowed = (key: string) =>
    source.error(key, `type ${formatType(type)} cannot have ${key}`);
  if (!isEmpty(field.nullableVersions) && !canBeNull(type)) throw notAllowed("nullableVersions");
  // Kafka ignores `fields` on an array of primitives instead of rejecting it.
  if (field.fields !== null && type.kind !== "array" && type.kind !== "struct") {
    throw notAllowed("fields");
  }
  if (field.zeroCopy && type.kind !== "bytes") throw notAllowed("zeroCopy");
  if (type.kind === "array" && type.element.kind === "records") {
    throw source.error("type", "an array cannot hold records");
  }
  if (flexibleVersions !== null) {
    if (type.kind !== "string" && type.kind !== "bytes") throw notAllowed("flexibleVersions");
    if (!contains(message.flexibleVersions, flexibleVersions)) {
      const expected = `within the message's (${formatVersions(message.flexibleVersions)})`;
      throw source.mismatch("flexibleVersions", expected, formatVersions(flexibleVersions));
    }
  }
  const entityFieldType = ENTITY_FIELD_TYPES.get(entityType);
  if (entityFieldType && getElementType(type).kind !== entityFieldType) {
    const problem = `${entityType} needs type ${entityFieldType}`;
    throw source.error("entityType", `${problem}, found ${formatType(type)}`);
  }
}

function validateTag(field: RawField, message: RawMessage): void {
  const { source, taggedVersions, nullableVersions } = field;
  if (field.tag === null) {
    if (isEmpty(taggedVersions)) return;
    throw source.error("taggedVersions", "taggedVersions requires a tag");
  }
  if (isEmpty(taggedVersions)) throw source.error("tag", "a tag requires taggedVersions");
  if (field.mapKey) throw source.error("mapKey", "a mapKey cannot be tagged");
  if (field.type.kind === "records") throw source.error("tag", "records cannot be tagged");
  // Kafka's generator accepts this, but produces Java that does not compile.
  if (field.zeroCopy) throw source.error("zeroCopy", "a zeroCopy field cannot be tagged");

  const tagged = formatVersions(taggedVersions);
  if (!isOpen(taggedVersions)) throw source.mismatch("taggedVersions", "open-ended", tagged);
  const flexibleVersions = field.flexibleVersions ?? message.flexibleVersions;
  for (const [key, outer] of Object.entries({ versions: field.versions, flexibleVersions })) {
    if (contains(outer, taggedVersions)) continue;
    throw source.mismatch("taggedVersions", `within ${key} ${formatVersions(outer)}`, tagged);
  }
  const both = intersect(taggedVersions, nullableVersions);
  if (!isEmpty(both) && !isSame(both, taggedVersions)) {
    const problem = `nullableVersions must include all or none of taggedVersions ${tagged}`;
    throw source.error("nullableVersions", `${problem}, found ${formatVersions(nullableVersions)}`);
  }
}

/** Checks the names and tags of one struct's fields, regardless of their versions. */
function validateSiblings(fields: readonly RawField[]): void {
  const names = new Map<string, string>();
  const tags = new Map<number, string>();
  for (const { source, name, tag } of fields) {
    if (isReservedProperty(fieldName(name))) {
      throw source.error("name", "the name is reserved; another name has the same encoding");
    }
    // Stricter than Kafka, because `Name` and `name` would be the same property.
    const sameName = names.get(fieldName(name));
    if (sameName) throw source.error("name", `the name is already used by ${sameName}`);
    names.set(fieldName(name), name);
    if (tag === null) continue;
    if (tags.has(tag)) throw source.error("tag", `tag ${tag} is already used by ${tags.get(tag)}`);
    tags.set(tag, name);
  }
}

/** Rejects what only a fork has. In Kafka's own schemas, it would be a mistake. */
function rejectExtensions(message: RawMessage, structs: Structs): void {
  const requireKnown = (source: SchemaObject, key: string, value: string, known: string[]) => {
    if (known.includes(value)) return;
    throw source.mismatch(key, `one of ${known.join(", ")}`, quote(value));
  };
  for (const name of message.listeners) requireKnown(message.source, "listeners", name, LISTENERS);
  const entityTypes = ["unknown", ...ENTITY_FIELD_TYPES.keys()];
  for (const { fields } of [message, ...structs.byName.values()]) {
    for (const { source, entityType } of fields) {
      requireKnown(source, "entityType", entityType, entityTypes);
    }
    const tagged = fields.filter(({ tag }) => tag !== null).sort((a, b) => a.tag! - b.tag!);
    tagged.forEach(({ source, tag }, i) => {
      if (tag === i) return;
      throw source.error("tag", `tags must have no gaps: expected ${i}, found ${tag}`);
    });
  }
}
