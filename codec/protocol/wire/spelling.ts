// Kafka's schemas write a field as `ValidateOnly`, and its protocol guide as `validate_only`. An
// encoder that ignored those would send the default, so generated code reads both for each optional
// field. Listing the keys of each object instead takes 20 to 40 % longer.

import type { Writer } from "./writer.ts";

/** A struct of which any property can be read. */
// deno-lint-ignore no-explicit-any
export type AnyStruct = any;

/** Returns how Kafka spells the field `name`, in Pascal case and in snake case. */
export function listSpellings(name: string): string[] {
  const pascal = name[0]!.toUpperCase() + name.slice(1);
  const snake = pascal.replace(/(?<=[^A-Z])[A-Z]/g, "_$&").toLowerCase();
  return snake === name ? [pascal] : [pascal, snake];
}

/** Returns the key that a struct has in place of the field `name`. */
export function findMisspelling(struct: AnyStruct, name: string): string | undefined {
  if (struct[name] !== undefined) return undefined;
  return listSpellings(name).find((key) => struct[key] !== undefined);
}

/** Throws an `EncodeError` if a struct has the field `name` only in Kafka's spelling. */
export function checkSpelling(w: Writer, struct: AnyStruct, name: string): void {
  const key = findMisspelling(struct, name);
  if (key === undefined) return;
  w.at(key);
  throw w.error(`unknown field. Write it as ${name}`);
}
