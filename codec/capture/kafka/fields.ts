// Locates fields in decoded messages, using the paths in the generated catalog.

import type { Path } from "../../protocol/wire/mod.ts";

/** A decoded message or one of its nested structs. */
export type Struct = Readonly<Record<string, unknown>>;

/**
 * Receives a field, its full path including array indexes, and the structs that contain it, starting
 * with the message. Both arrays are reused for the next field. Returning `true` ends the search.
 */
type FieldVisitor = (value: unknown, path: Path, parents: readonly Struct[]) => boolean | void;

/**
 * Visits every field at a path of field names, descending into all elements of any arrays. Returns
 * whether the visitor ended the search.
 */
export function visitFieldsAt(
  struct: object,
  names: readonly string[],
  visit: FieldVisitor,
  path: (string | number)[] = [],
  parents: Struct[] = [],
): boolean {
  const name = names[parents.length]!;
  const value = (struct as Struct)[name];
  path.push(name);
  parents.push(struct as Struct);
  if (parents.length === names.length) {
    if (visit(value, path, parents)) return true;
  } else if (Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) {
      path.push(i);
      if (visitFieldsAt(value[i], names, visit, path, parents)) return true;
      path.pop();
    }
  } else if (value && visitFieldsAt(value, names, visit, path, parents)) return true;
  path.pop();
  parents.pop();
  return false;
}
