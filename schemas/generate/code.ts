// Fragments of TypeScript that several emitters share.

import { ZERO_UUID } from "../../codec/protocol/wire/uuid.ts";
import type { Lines } from "./lines.ts";
import { fieldName } from "./names.ts";
import {
  flexibleTest,
  formatVersionTest,
  isCompact,
  mayBeNull,
  type StructModel,
} from "./model.ts";
import type { SecretPath } from "./overlay.ts";
import type { ElementType, FieldSpec } from "./spec.ts";

/** Collects the names that a generated file imports from the runtime. */
export class Imports {
  readonly #values = new Set<string>();
  readonly #types = new Set<string>();

  /** Records an imported function or constant and returns its name. */
  value(name: string): string {
    this.#values.add(name);
    return name;
  }

  /** Records an imported type and returns its name. */
  type(name: string): string {
    this.#types.add(name);
    return name;
  }

  /** Returns whether anything with this name is imported. */
  has(name: string): boolean {
    return this.#values.has(name) || this.#types.has(name);
  }

  /** Returns the import statement, with its names sorted. */
  format(from: string): string {
    const names = [
      ...[...this.#values].map((name) => ({ name, text: name })),
      ...[...this.#types].filter((name) => !this.#values.has(name))
        .map((name) => ({ name, text: `type ${name}` })),
    ].sort((a, b) => compare(a.name.toLowerCase(), b.name.toLowerCase())).map(({ text }) => text);
    return `import { ${names.join(", ")} } from "${from}";`;
  }
}

/** Compares strings by code unit, so that the output does not depend on the locale. */
export function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

// Keywords, parameters and imports that a field's local variable must not shadow.
const RESERVED_NAMES = new Set(
  ("r w m n i p x raw checkSpelling findMisspelling key list tag version unknown unknownTaggedFields undefined " +
    "flexible emptyBytes endTag hasNoTags requireDefault requireNoTags isEmptyBytes isEmptyList isStruct decodeCachedText runDecode runEncode allocateList startTag " +
    "arguments await break case catch class const continue debugger default delete do else enum " +
    "eval export extends false finally for function if implements import in instanceof interface " +
    "let new null package private protected public return static super switch this throw true try " +
    "typeof var void while with yield").split(" "),
);

// Matches runtime functions such as `readInt32`, but not ordinary field names such as `readOnly`.
const RUNTIME_FUNCTION =
  /^(read|write)(Nullable)?(Bool|Bytes|Count|Float64|Int|List|String|Tag|Presence|U|Records)|^put(Bool|Float64|Int|U)/;

/** Returns the name of the local variable that holds a field in a generated function. */
export function localName({ spec, message }: StructModel, field: FieldSpec): string {
  const name = fieldName(field.name);
  // Writers call functions such as `writeFetchRequestTopic`, and declare `hasRack`.
  const type = /^(?:write|new|isDefault)(.+)/.exec(name)?.[1];
  const sibling = /^has(.+)/.exec(name)?.[1];
  const isTaken = RESERVED_NAMES.has(name) || RUNTIME_FUNCTION.test(name) ||
    type?.startsWith(message.name) || spec.fields.some((other) => other.name === sibling);
  return isTaken ? `${name}_` : name; // No name in a schema has an underscore.
}

/** Returns the destructuring pattern that binds a field to its local variable. */
export function bind(struct: StructModel, field: FieldSpec): string {
  const name = fieldName(field.name);
  const local = localName(struct, field);
  return local === name ? name : `${name}: ${local}`;
}

const PRIMITIVES: { readonly [kind: string]: string } = {
  bool: "boolean",
  int64: "bigint",
  uuid: "string",
  string: "string",
  bytes: "Uint8Array",
  records: "Uint8Array",
};

/** Returns the TypeScript type of a field. `suffix` is "Init" for the encoder's input. */
export function formatTsType(
  field: FieldSpec,
  typeNames: ReadonlyMap<string, string>,
  suffix = "",
): string {
  const held = (type: ElementType): string =>
    type.kind === "struct" ? typeNames.get(type.name)! + suffix : PRIMITIVES[type.kind] ?? "number";
  const { type } = field;
  const plain = type.kind === "array" ? `readonly ${held(type.element)}[]` : held(type);
  return mayBeNull(field) ? `${plain} | null` : plain;
}

/** Returns an expression for the default value of a field. */
export function formatDefault(
  field: FieldSpec,
  typeNames: ReadonlyMap<string, string>,
  imports: Imports,
): string {
  const { type } = field;
  const given = field.default;
  if (given.kind === "null" || type.kind === "records") return "null";
  if (given.kind === "value" && type.kind === "uuid" && given.value === ZERO_UUID) {
    return imports.value("ZERO_UUID");
  }
  if (given.kind === "value") {
    return given.value === -1n ? imports.value("MINUS_ONE") : literal(given.value);
  }
  if (type.kind === "array") return imports.value("EMPTY");
  if (type.kind === "struct") return `new${typeNames.get(type.name)}()`;
  if (type.kind === "bytes") return "new Uint8Array(0)";
  throw new Error(`The field ${field.name} has no default value`);
}

/** Formats a value as a TypeScript literal. */
export function literal(value: boolean | number | bigint | string): string {
  if (typeof value === "bigint") return `${value}n`;
  // The line wrapper would mistake quotes, brackets and operators for code.
  if (typeof value === "string") return `"${value.replace(/[^\w ./-]/g, escapeCodeUnit)}"`;
  return Object.is(value, -0) ? "-0" : String(value);
}

function escapeCodeUnit(char: string): string {
  return `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/** Formats the names of nested fields as an array of property names. */
export function formatPath(path: readonly string[]): string {
  return `[${path.map((name) => literal(fieldName(name))).join(", ")}]`;
}

/** Formats a secret as a `SecretField`. */
export function formatSecret({ message, path, when }: SecretPath): string {
  return `{ message: "${message}", path: ${formatPath(path)}, when: ${when && formatPath(when)} }`;
}

/** Maps the struct names in a schema to their TypeScript names. */
export function mapTypeNames(structs: readonly StructModel[]): ReadonlyMap<string, string> {
  return new Map(structs.map(({ spec, type }) => [spec.name, type]));
}

/**
 * Returns the name of a runtime function, such as `readInt32`. Records are read like bytes.
 */
export function functionName(
  verb: "read" | "write" | "put",
  kind: string,
  nullable = false,
): string {
  const isReadAsBytes = verb === "read" && kind === "records";
  const what = isReadAsBytes ? "Bytes" : kind[0]!.toUpperCase() + kind.slice(1);
  return `${verb}${nullable ? "Nullable" : ""}${what}`;
}

/** Returns a field's property name as a string literal. */
export function formatKey(field: FieldSpec): string {
  return JSON.stringify(fieldName(field.name));
}

/** Returns whether values of this type start with a length. */
export function hasLength({ kind }: ElementType): boolean {
  return kind === "string" || kind === "bytes" || kind === "records";
}

/** What is needed to emit the reader or writer of one struct. */
export interface StructContext {
  /** All structs of the message. */
  readonly structs: readonly StructModel[];
  readonly out: Lines;
  readonly struct: StructModel;
  readonly imports: Imports;
  readonly names: ReadonlyMap<string, string>;
  /** The structs whose functions have a `version` parameter. */
  readonly versioned: ReadonlySet<string>;
}

/**
 * Emits a reader or writer, with a `version` parameter and a `flexible` constant if it needs them.
 */
export function emitFunction(
  { out, struct, versioned }: StructContext,
  name: string,
  parameters: string,
  result: string,
  body: () => void,
): void {
  const version = versioned.has(struct.spec.name) ? ", version: number" : "";
  const flexible = flexibleTest(struct);
  out.block(`function ${name}(${parameters}${version}): ${result} {`, "}", () => {
    if (flexible) out.add(`const flexible = ${flexible};`);
    body();
  });
  out.add("");
}

/** Returns ", version" if the struct's functions have that parameter. */
export function versionArgument({ versioned }: StructContext, struct: string): string {
  return versioned.has(struct) ? ", version" : "";
}

/**
 * Returns the argument that selects compact or classic lengths. A field can override its message.
 */
export function formatCompactFlag(struct: StructModel, field: FieldSpec, imports: Imports): string {
  const test = formatVersionTest(struct.context, (v) => isCompact(field, v));
  if (!test) return imports.value(test === "" ? "COMPACT" : "CLASSIC");
  return test === flexibleTest(struct) ? "flexible" : test;
}
