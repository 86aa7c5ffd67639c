// Locates fields in decoded messages, using the paths in the generated catalog.

import type { Path } from "../../protocol/wire/mod.ts";

/** A decoded message or one of its nested structs. */
export type Struct = Readonly<Record<string, unknown>>;

export interface FieldMatch {
  readonly value: unknown;
  /** The full path, including array indexes. */
  readonly path: Path;
  /** The structs that contain the field, starting with the message. */
  readonly parents: readonly Struct[];
}

/** Yields every field at a path of field names, descending into all elements of any arrays. */
export function* findFields(
  struct: object,
  [name, ...rest]: readonly string[],
  prefix: Path = [],
  ancestors: readonly Struct[] = [],
): Generator<FieldMatch> {
  const value = (struct as Struct)[name!];
  const path = [...prefix, name!];
  const parents = [...ancestors, struct as Struct];
  if (rest.length === 0) yield { value, path, parents };
  else if (Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) yield* findFields(value[i], rest, [...path, i], parents);
  } else if (value) yield* findFields(value, rest, path, parents);
}

/** Groups the rows of a catalog table by message name. */
export function groupByMessage<T extends { readonly message: string }>(
  rows: readonly T[],
): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>();
  for (const row of rows) groups.set(row.message, [...groups.get(row.message) ?? [], row]);
  return groups;
}
