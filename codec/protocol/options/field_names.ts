// An encoder reads only the fields that it knows, so a misspelt field silently gets its default.
// For example, CreateTopics with `validate_only: true` would create the topic.

import type { FieldNames } from "../wire/api.ts";
import { EncodeError, type Path } from "../wire/errors.ts";
import { quote } from "../wire/escape.ts";
import { suggestNames } from "./suggest.ts";
import { isRecord } from "./validate.ts";

/** What decoders add to the fields of a schema. A decoded request can be sent as it is. */
const DECODER_FIELDS: readonly string[] = ["unknownTaggedFields", "invalidText"];

/**
 * Throws an `EncodeError` if `struct` has a field, at any depth, that is not in `fields`. Values of
 * the wrong type are left for the encoder to reject.
 *
 * @param subject What is being encoded, such as `MetadataRequest`.
 */
export function checkFieldNames(subject: string, struct: unknown, fields: FieldNames): void {
  const unknown = findUnknownField(struct, fields);
  if (unknown) throw new EncodeError(subject, unknown.path, unknown.problem);
}

/**
 * Returns the first unknown field, if there is one.
 *
 * @param parent The struct that has `struct` in one of its arrays.
 * @param accepted The names, by position, that earlier elements of the same array had. Elements
 *   usually have the same fields, and looking each name up made `encodeBatch` a fifth slower.
 */
function findUnknownField(
  struct: unknown,
  fields: FieldNames,
  parent: { readonly [name: string]: unknown } = {},
  accepted: string[] = [],
): { path: Path; problem: string } | undefined {
  if (!isRecord(struct)) return undefined;
  let position = -1;
  for (const name in struct) {
    if (accepted[++position] === name) continue;
    const nested = fields[name];
    if (typeof nested === "boolean") {
      accepted[position] = name;
      continue;
    }
    if (!Object.hasOwn(struct, name)) continue;
    if (!Object.hasOwn(fields, name)) {
      if (DECODER_FIELDS.includes(name)) continue;
      // A partition may repeat the name of its topic, as in the result of `groupByLeader`.
      if (Object.hasOwn(parent, name) && parent[name] === struct[name]) continue;
      return { path: [], problem: describeUnknownField(name, fields) };
    }
    const value = struct[name];
    if (!Array.isArray(nested)) {
      const found = findUnknownField(value, nested!);
      if (found) return { ...found, path: [name, ...found.path] };
    } else if (Array.isArray(value)) {
      const names: string[] = [];
      // Stop at a hole, as the encoder does, because a sparse array can have any length.
      for (let i = 0; i < value.length && value[i] !== undefined; i++) {
        if (i > 0 && hasOnlyNames(value[i], names)) continue;
        const found = findUnknownField(value[i], nested[0], struct, names);
        if (found) return { ...found, path: [name, i, ...found.path] };
      }
    }
  }
  return undefined;
}

/** A shortcut for the elements of an array. Unlike `findUnknownField`, V8 can inline it. */
function hasOnlyNames(struct: unknown, accepted: readonly string[]): boolean {
  // For a string or bytes in place of a struct, `for…in` would first list every index.
  if (typeof struct !== "object" || ArrayBuffer.isView(struct)) return false;
  let position = 0;
  for (const name in struct) if (accepted[position++] !== name) return false;
  return true;
}

function describeUnknownField(name: string, fields: FieldNames): string {
  const known = Object.keys(fields).filter((field) => fields[field]);
  // Kafka's spellings differ from ours only in their case and their underscores.
  const [nearest] = suggestNames(name.replaceAll("_", ""), known);
  const hint = nearest
    ? `Did you mean "${nearest}"?`
    : `Known fields: ${known.join(", ") || "none"}.`;
  return `unknown field ${quote(name)}. ${hint}`;
}
