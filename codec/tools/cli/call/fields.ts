// The output of `kafka-wire call --fields`.

import { formatTable } from "../../../analysis/text/table.ts";
import type { FieldShape, Shape, StructShape } from "../../../protocol/json/shape.ts";
import type { Api } from "../../../protocol/wire/mod.ts";

/** Returns a table of APIs with their keys and versions. */
export function formatApiList(apis: readonly Api<never, unknown>[]): string[] {
  const rows = apis.map(({ name, key, minVersion, maxVersion }) => [
    name,
    `${key}`,
    formatRange(minVersion, maxVersion),
  ]);
  return formatTable(rows, "lrl", ["API", "key", "versions"]);
}

/** Returns a table of the fields of a request. Nested fields are indented. */
export function formatFields(shape: Shape): string[] {
  const listRows = ({ fields }: StructShape, indent: string): string[][] =>
    fields.flatMap((field) => [
      [
        indent + field.name,
        formatType(field),
        formatRange(field.versions[0], Math.min(field.versions[1], shape.maxVersion)),
        field.required ? "required" : field.default === undefined ? "" : `default ${field.default}`,
      ],
      ...field.struct ? listRows(field.struct, `${indent}  `) : [],
    ]);
  return formatTable(listRows(shape, ""), "llll", ["field", "type", "versions", "notes"]);
}

function formatType({ type, array, nullable }: FieldShape): string {
  return `${type === "struct" ? "object" : type}${array ? "[]" : ""}${nullable ? " or null" : ""}`;
}

function formatRange(lowest: number, highest: number): string {
  return lowest === highest ? `${lowest}` : `${lowest}-${highest}`;
}
