import { bind, formatDefault, formatTsType, type Imports, literal, mapTypeNames } from "./code.ts";
import type { Lines } from "./lines.ts";
import { findProposal, isFlexible, type StructModel, versionsIn } from "./model.ts";
import { fieldName } from "./names.ts";
import type { Default, FieldSpec, MessageSpec } from "./spec.ts";
import { formatType } from "./types.ts";
import { contains, formatVersions, isEmpty } from "./versions.ts";
import { WIDTH } from "./wrap.ts";

/** Emits the interfaces `X` and `XInit` for each struct of a message. */
export function emitTypes(out: Lines, structs: readonly StructModel[], imports: Imports): void {
  for (const struct of structs) {
    emitDecoded(out, struct, structs, imports);
    emitInit(out, struct, structs, imports);
  }
}

function emitDecoded(
  out: Lines,
  struct: StructModel,
  structs: readonly StructModel[],
  imports: Imports,
): void {
  const names = mapTypeNames(structs);
  out.doc(...wrapDescription(getAbout(struct)), describeStruct(struct));
  out.block(`export interface ${struct.type} {`, "}", () => {
    for (const field of struct.spec.fields) {
      out.doc(...describeField(struct, field));
      out.add(`${fieldName(field.name)}: ${formatTsType(field, names)};`);
    }
    if (hasTags(struct)) {
      out.doc(
        "Tagged fields that the schema does not define, as views of the input, if there are any.",
      );
      out.add(`unknownTaggedFields?: readonly ${imports.type("TaggedField")}[];`);
    }
    if (struct.spec === struct.message) {
      out.doc(
        "The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property.",
      );
      out.add(`invalidText?: readonly ${imports.type("InvalidText")}[];`);
    }
  });
  out.add("");
}

function emitInit(
  out: Lines,
  struct: StructModel,
  structs: readonly StructModel[],
  imports: Imports,
): void {
  const names = mapTypeNames(structs);
  out.doc(
    ...wrapDescription(getAbout(struct)),
    `The input for encoding ${struct.type}. Omitted fields get their default value.`,
  );
  out.block(`export interface ${struct.type}Init {`, "}", () => {
    for (const field of struct.spec.fields) {
      const name = fieldName(field.name);
      const type = formatTsType(field, names, "Init");
      const fallback = field.whenOmitted ? ` Default: ${describeDefault(field.whenOmitted)}.` : "";
      // Editors do not follow the link, and this is the type that people see as they write.
      out.doc(
        ...wrapDescription(field.about),
        `${formatFieldDetails(field.whenOmitted ? { ...field, hasDefault: false } : field)}.`,
        `See {@linkcode ${struct.type}.${name}}.${fallback}`,
        ...findProposal(field) ? ["", "@experimental"] : [],
      );
      out.add(isRequired(struct, field) ? `${name}: ${type};` : `${name}?: ${type} | undefined;`);
    }
    if (hasTags(struct)) {
      out.doc(
        "Additional tagged fields, in any order. Their tags must not be defined in the version.",
      );
      out.add(`unknownTaggedFields?: readonly ${imports.type("TaggedField")}[] | undefined;`);
    } else {
      out.doc("Must be empty, because no version supports tagged fields.");
      out.add("unknownTaggedFields?: readonly never[] | undefined;");
    }
  });
  out.add("");
}

/**
 * These report a problem, so a response without one may omit them. Otherwise that would depend on
 * whether each API has had them since its first version.
 */
const PROBLEM_FIELDS = ["ThrottleTimeMs", "ErrorCode", "ErrorMessage"];

/**
 * Returns whether callers must set a field: it exists in all versions, has no default or tag, and
 * does not report a problem.
 */
export function isRequired({ message, lifetime }: StructModel, field: FieldSpec): boolean {
  if (message.type === "response" && PROBLEM_FIELDS.includes(field.name)) return false;
  return contains(field.versions, lifetime) && !field.hasDefault && !field.whenOmitted &&
    field.tag === null;
}

/** Returns whether the struct is flexible in any version. */
export function hasTags({ message, context }: StructModel): boolean {
  return versionsIn(context).some((version) => isFlexible(message, version));
}

/** Emits `newX()`, which returns the struct with all fields at their defaults. */
export function emitDefaultFactory(
  out: Lines,
  struct: StructModel,
  structs: readonly StructModel[],
  imports: Imports,
): void {
  const names = mapTypeNames(structs);
  const fields = struct.spec.fields.map((field) =>
    `${fieldName(field.name)}: ${formatDefault(field, names, imports)}`
  );
  out.block(`function new${struct.type}(): ${struct.type} {`, "}", () => {
    out.block("return {", "};", () => out.add(...fields.map((field) => `${field},`)));
  });
  out.add("");
}

/** Returns the destructuring bindings that read each field once and fill in defaults. */
export function formatBindings(
  struct: StructModel,
  structs: readonly StructModel[],
  imports: Imports,
): string[] {
  const names = mapTypeNames(structs);
  const fields = struct.spec.fields.map((field) =>
    isRequired(struct, field)
      ? bind(struct, field)
      : `${bind(struct, field)} = ${
        formatDefault({ ...field, default: field.whenOmitted ?? field.default }, names, imports)
      }`
  );
  return [...fields, "unknownTaggedFields"];
}

/** Only a message has a description. A nested struct is described by the field that holds it. */
function getAbout({ message, spec }: StructModel): string {
  return spec === message ? message.about : "";
}

function describeStruct({ message, spec, context }: StructModel): string {
  const versions = formatVersions(context);
  if (spec !== message) return `A struct in ${message.name}, versions ${versions}.`;
  const { type, apiKey, flexibleVersions } = message;
  const key = apiKey === null || type === "data" || type === "header" ? "" : ` ${apiKey}`;
  const flexible = formatVersions(flexibleVersions);
  return `${TITLES[type]}${key}. Versions: ${versions}. Flexible versions: ${flexible}.`;
}

const TITLES: { readonly [Type in MessageSpec["type"]]: string } = {
  "request": "A request with API key",
  "response": "A response with API key",
  "header": "A frame header",
  "data": "A message without an API key",
  "metadata": "A metadata record of type",
  "coordinator-key": "The key of a coordinator record of type",
  "coordinator-value": "The value of a coordinator record of type",
};

function describeField({ spec, message }: StructModel, field: FieldSpec): string[] {
  const lines = [...wrapDescription(field.about), `${formatFieldDetails(field)}.`];
  const kip = findProposal(field);
  if (kip) {
    lines.push("", `Proposed in ${kip}. No Kafka release up to 4.4.0 has this field.`);
    if (field.tag !== null) {
      lines.push("If its tag holds a value of another type, that stays in `unknownTaggedFields`.");
    }
  }
  const origin = spec === message ? field.name : `${spec.name}.${field.name}`;
  lines.push("", ...kip ? ["@experimental"] : [], `@generated from ${message.name}.json ${origin}`);
  return lines;
}

/** Returns a description as a paragraph of a docstring, followed by a blank line, or nothing. */
export function wrapDescription(text: string): string[] {
  if (text === "") return [];
  const width = WIDTH - "   * ".length;
  const lines: string[] = [];
  for (const word of text.trim().split(/\s+/)) {
    const last = lines.at(-1);
    if (last === undefined || last.length + 1 + word.length > width) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return [...lines, ""];
}

function formatFieldDetails(field: FieldSpec): string {
  const details = [`Type ${formatType(field.type)}`, `versions ${formatVersions(field.versions)}`];
  if (!isEmpty(field.nullableVersions)) {
    details.push(`nullable in ${formatVersions(field.nullableVersions)}`);
  }
  if (field.tag !== null) {
    details.push(`tag ${field.tag} in ${formatVersions(field.taggedVersions)}`);
  }
  if (field.hasDefault) details.push(`default ${describeDefault(field.default)}`);
  if (field.ignorable) details.push("ignorable");
  if (field.entityType !== "unknown") details.push(`entity type ${field.entityType}`);
  if (field.secret) details.push("secret");
  return details.join(", ");
}

/** Returns a default value as people read it, such as `-1`, `"text"`, `null` or `empty`. */
export function describeDefault(given: Default): string {
  if (given.kind !== "value") return given.kind;
  const { value } = given;
  if (typeof value === "string") return JSON.stringify(value);
  return typeof value === "bigint" ? String(value) : literal(value);
}
