import type { RawField, RawMessage, RawStruct } from "../generate/raw.ts";
import type { Versions } from "../generate/spec.ts";
import { formatType } from "../generate/types.ts";
import { formatVersions, isEmpty } from "../generate/versions.ts";

/** JSON members in output order. Those that are `null` or `false` have no effect and are omitted. */
type Members = Readonly<Record<string, unknown>>;

/** Formats a message like the files in `schemas/`, with one field per line. */
export function formatSchema(message: RawMessage): string {
  const { listeners, headerVersions, commonStructs, fields } = message;
  const lines = formatMembers(omitUnset({
    apiKey: message.apiKey,
    type: message.type,
    listeners: listeners.length > 0 && listeners,
    name: message.name,
    validVersions: formatVersions(message.validVersions),
    flexibleVersions: formatVersions(message.flexibleVersions),
    latestVersionUnstable: message.latestVersionUnstable,
    headerVersions: headerVersions &&
      Object.fromEntries(headerVersions.map((h) => [formatVersions(h.versions), `${h.header}`])),
    about: message.about !== "" && message.about,
  }));
  if (commonStructs.length > 0) {
    lines.push(`"commonStructs": ${formatBlock(commonStructs.map(formatStruct))}`);
  }
  lines.push(`"fields": ${formatBlock(fields.map(formatField))}`);
  return `${formatBlock(lines, "{}")}\n`;
}

/** Formats named tables like `codes.json`, with one row per line. */
export function formatTables(tables: Readonly<Record<string, readonly object[]>>): string {
  const lines = Object.entries(tables)
    .map(([name, rows]) => `"${name}": ${formatBlock(rows.map(formatValue))}`);
  return `${formatBlock(lines, "{}")}\n`;
}

function formatStruct({ name, versions, fields }: RawStruct): string {
  const head = formatMembers({ name, versions: formatVersions(versions) }).join(", ");
  return `{ ${head}, "fields": ${formatBlock(fields.map(formatField))} }`;
}

function formatField(field: RawField): string {
  const members = formatMembers(omitUnset({
    name: field.name,
    type: formatType(field.type),
    // If a schema omits `versions`, the parser reuses the `taggedVersions` object.
    versions: (field.tag === null || field.versions !== field.taggedVersions) &&
      formatVersions(field.versions),
    nullableVersions: formatUnlessEmpty(field.nullableVersions),
    taggedVersions: formatUnlessEmpty(field.taggedVersions),
    tag: field.tag,
    flexibleVersions: field.flexibleVersions && formatVersions(field.flexibleVersions),
    default: field.default,
    ignorable: field.ignorable,
    mapKey: field.mapKey,
    entityType: field.entityType !== "unknown" && field.entityType,
    zeroCopy: field.zeroCopy,
  }));
  if (field.fields) members.push(`"fields": ${formatBlock(field.fields.map(formatField))}`);
  if (field.about) members.push(`"about": ${formatValue(field.about)}`);
  return `{ ${members.join(", ")} }`;
}

function formatUnlessEmpty(range: Versions): string | null {
  return isEmpty(range) ? null : formatVersions(range);
}

function omitUnset(members: Members): Members {
  return Object.fromEntries(
    Object.entries(members).filter(([, value]) => value !== null && value !== false),
  );
}

function formatMembers(members: object): string[] {
  return Object.entries(members).filter(([, value]) => value !== undefined)
    .map(([key, value]) => `"${key}": ${formatValue(value)}`);
}

function formatValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(", ")}]`;
  if (typeof value === "object" && value) return `{ ${formatMembers(value).join(", ")} }`;
  return JSON.stringify(value);
}

function formatBlock(items: readonly string[], brackets = "[]"): string {
  if (items.length === 0) return brackets;
  return `${brackets[0]}\n  ${items.join(",\n").replaceAll("\n", "\n  ")}\n${brackets[1]}`;
}
