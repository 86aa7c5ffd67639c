import type { RawField, RawMessage, RawStruct } from "./raw.ts";
import type { Versions } from "./spec.ts";
import { structName } from "./types.ts";
import { contains, formatVersions, intersect, isEmpty } from "./versions.ts";

/** Kafka's schemas nest five levels deep. The limit keeps generated code from overflowing the stack. */
const MAX_DEPTH = 16;

/** Kafka's largest message has 100 fields. */
const MAX_FIELDS = 1000;

/** The structs of one message. They share a namespace, however deeply they are nested. */
export interface Structs {
  /** All structs in order of first use, followed by the unused ones. */
  readonly byName: ReadonlyMap<string, RawStruct>;
  /** The structs declared in `commonStructs`. */
  readonly common: ReadonlyMap<string, RawStruct>;
}

/**
 * Finds the common and inline structs of a message.
 *
 * @throws {SchemaError} If a struct is undefined, defined twice, recursive, or used in versions that
 *   it does not have.
 */
export function collectStructs(message: RawMessage): Structs {
  const common = new Map<string, RawStruct>();
  for (const struct of message.commonStructs) {
    if (common.has(struct.name)) throw struct.source.error("name", "the struct is defined twice");
    common.set(struct.name, struct);
  }
  checkNesting(message, common);
  checkFieldCount(message, common);

  const byName = new Map<string, RawStruct>();
  const addStruct = (struct: RawStruct): void => {
    if (byName.has(struct.name)) return;
    byName.set(struct.name, struct);
    addFields(struct.fields, common.has(struct.name));
  };
  const addFields = (fields: readonly RawField[], isInCommon: boolean): void => {
    for (const field of fields) {
      const name = structName(field.type);
      if (name === null) continue;
      const { source } = field;
      if (common.has(name)) {
        if (field.fields) {
          throw source.error("fields", `${name} is already defined in commonStructs`);
        }
      } else if (isInCommon) {
        throw source.error(
          "type",
          `${name} must be in commonStructs because a common struct uses it`,
        );
      } else if (byName.has(name)) {
        throw source.error("type", `${name} must be in commonStructs because it is used twice`);
      }
      addStruct(common.get(name) ?? toInlineStruct(field, name));
    }
  };
  addFields(message.fields, false);
  common.forEach(addStruct);

  if (!isEmpty(message.validVersions)) {
    checkVersions(message.fields, message.validVersions, common);
    for (const { versions, fields } of common.values()) {
      const valid = intersect(message.validVersions, versions);
      checkVersions(fields, isEmpty(valid) ? versions : valid, common);
    }
  }
  return { byName, common };
}

function toInlineStruct({ source, versions, fields }: RawField, name: string): RawStruct {
  // Kafka treats an undefined name as a struct without fields, but it is almost certainly a typo.
  if (fields === null) throw source.error("type", `struct ${name} is not defined`);
  // Kafka's generator does not pass versions derived from `taggedVersions` on to the struct.
  if (source.versions("versions") === null) {
    throw source.error("fields", "an inline struct requires versions, even if it is tagged");
  }
  return { source, name, versions, fields };
}

/** Rejects recursive structs and excessive nesting. */
function checkNesting(message: RawMessage, common: Structs["common"]): void {
  // Revisit a struct only at a greater depth. Otherwise shared structs would take exponential time.
  const depths = new Map<string, number>();
  const visit = (fields: readonly RawField[], path: readonly string[]): void => {
    for (const { source, type, fields: inlineFields } of fields) {
      const name = structName(type);
      if (name === null) continue;
      if (path.includes(name)) throw source.error("type", `struct ${name} contains itself`);
      if (path.length > MAX_DEPTH) {
        throw source.error("type", `structs are nested more than ${MAX_DEPTH} levels deep`);
      }
      if ((depths.get(name) ?? 0) > path.length) continue;
      depths.set(name, path.length + 1);
      visit(common.get(name)?.fields ?? inlineFields ?? [], [...path, name]);
    }
  };
  visit(message.fields, [message.name]);
  for (const { name, fields } of common.values()) visit(fields, [message.name, name]);
}

/**
 * Limits the fields of a message, counting those of a common struct at each use. A few structs that
 * each use the next several times would otherwise describe billions of fields.
 */
function checkFieldCount(message: RawMessage, common: Structs["common"]): void {
  let count = 0;
  const visit = (fields: readonly RawField[]): void => {
    count += fields.length;
    if (count > MAX_FIELDS) {
      const problem = `it has more than ${MAX_FIELDS} fields, counting each use of a common struct`;
      throw message.source.error("fields", problem);
    }
    for (const { type, fields: inlineFields } of fields) {
      const name = structName(type);
      if (name !== null) visit(common.get(name)?.fields ?? inlineFields ?? []);
    }
  };
  visit(message.fields);
}

/** Checks that each struct is used in at least one version, and only in versions that it has. */
function checkVersions(
  fields: readonly RawField[],
  parent: Versions,
  common: Structs["common"],
): void {
  for (const field of fields) {
    const name = structName(field.type);
    if (name === null) continue;
    const used = intersect(parent, field.versions);
    if (isEmpty(used)) {
      const problem = `versions must overlap the parent's (${formatVersions(parent)})`;
      throw field.source.error("versions", `${problem}, found ${formatVersions(field.versions)}`);
    }
    const struct = common.get(name);
    if (!struct) checkVersions(field.fields ?? [], used, common);
    else if (!contains(struct.versions, used)) {
      const problem = `struct ${name} has versions ${formatVersions(struct.versions)}`;
      throw field.source.error("versions", `${problem} but is used in ${formatVersions(used)}`);
    }
  }
}
