import {
  compactOf,
  defaultOf,
  emitFunction,
  functionName,
  hasLength,
  type Imports,
  keyOf,
  type StructEmit as Emit,
  typeNamesOf,
  versionFor,
} from "./code.ts";
import { Lines } from "./lines.ts";
import {
  choose,
  elementCost,
  flexibleTest,
  hasKnownTags,
  isInt32s,
  isMandatory,
  isNullable,
  isTagged,
  minElementSize,
  type StructModel,
  testFor,
  versionedStructs,
  versionsIn,
  within,
} from "./model.ts";
import { fieldName } from "./names.ts";
import type { ElementType, FieldSpec, Versions } from "./spec.ts";
import { intersect } from "./versions.ts";

/** Writes the readers of a message's structs: `readX`, `readXList` and `readXTag`, each where it is needed. */
export function emitReaders(out: Lines, structs: readonly StructModel[], imports: Imports): void {
  imports.type("Reader");
  const names = typeNamesOf(structs);
  const versioned = versionedStructs(structs);
  for (const struct of structs) {
    const emit = { out, struct, imports, names, versioned };
    const tags = hasKnownTags(struct) ? emitTagReader(emit) ? "version" : "plain" : "none";
    if (struct.spec === struct.message) emitMessageReader(emit, tags);
    if (struct.isField) emitStructReader(emit, tags);
    if (struct.isElement) emitListReader(emit, tags);
  }
}

/** What the known tagged fields of a struct need: no reader, one, or one that takes the version. */
type Tags = "none" | "plain" | "version";

const TAG_ARGUMENTS: { readonly [T in Tags]: (type: string) => string } = {
  none: () => "",
  plain: (type) => `, read${type}Tag`,
  version: (type) => `, read${type}Tag, version`,
};

function emitMessageReader(emit: Emit, tags: Tags): void {
  const { out, struct } = emit;
  emitFunction(emit, `read${struct.type}`, "r: Reader", struct.type, () => {
    emitFields(emit, tags);
    out.add("return m;");
  });
}

function emitStructReader(emit: Emit, tags: Tags): void {
  const { out, struct, imports } = emit;
  const parameters = `r: Reader, key: ${imports.type("Key")}`;
  emitFunction(emit, `read${struct.type}`, parameters, struct.type, () => {
    out.add("r.down(key);");
    emitFields(emit, tags);
    out.add("r.up();", "return m;");
  });
}

/** The fields are read in the loop itself: a call for each element is larger and slower. */
function emitListReader(emit: Emit, tags: Tags): void {
  const { out, struct: { spec, type, message }, imports } = emit;
  emitFunction(emit, `read${type}List`, "r: Reader, n: number", `readonly ${type}[]`, () => {
    out.add(
      `const list = ${imports.value("allocateList")}<${type}>(r, n, ${
        elementCost(message, spec)
      });`,
    );
    out.block("for (let i = 0; i < n; i++) {", "}", () => {
      out.add("r.down(i);");
      emitFields(emit, tags);
      out.add("r.up();", "list[i] = m;");
    });
    out.add("return list;");
  });
}

/** Reads a struct into `m`: a literal with a line for each field, then the tagged section. */
function emitFields(emit: Emit, known: Tags): void {
  const { out, struct, imports } = emit;
  out.block(`const m: ${struct.type} = {`, "};", () => {
    for (const field of struct.spec.fields) {
      out.add(`${fieldName(field.name)}: ${valueOf(emit, field)},`);
    }
  });
  const flexible = flexibleTest(struct);
  if (flexible === null) return;
  const tags = `${imports.value("readTags")}(r, m${TAG_ARGUMENTS[known](struct.type)});`;
  out.add(flexible === "" ? tags : `if (flexible) ${tags}`);
}

/** A field is read in the versions in which it is mandatory, and at its default in the others. */
function valueOf(emit: Emit, field: FieldSpec): string {
  const { context } = emit.struct;
  const mandatory = within(context, (v) => isMandatory(field, v));
  return choose(
    context,
    (v) => isMandatory(field, v) ? readOf(emit, field, v, mandatory) : unreadOf(emit, field),
  );
}

/** The default of a field. Empty bytes are the reader's: a view for each would be charged to nobody. */
function unreadOf({ names, imports }: Emit, field: FieldSpec): string {
  const isEmpty = field.type.kind === "bytes" && field.default.kind !== "null";
  return isEmpty ? `${imports.value("emptyBytes")}(r)` : defaultOf(field, names, imports);
}

/** Reads a field in version `v`. A list has one expression for all its `versions`. */
function readOf(emit: Emit, field: FieldSpec, v: number, versions: Versions): string {
  const { type } = field;
  const nullable = isNullable(field, v);
  const key = keyOf(field);
  if (type.kind === "array") return readList(emit, field, type.element, versions);
  if (type.kind !== "struct") return readPrimitive(emit, field, type, nullable, key);
  const read = `read${emit.names.get(type.name)}(r, ${key}${versionFor(emit, type.name)})`;
  if (!nullable) return read;
  const present = isTagged(field, v) ? "readTaggedPresence" : "readPresence";
  return `${emit.imports.value(present)}(r, ${key}) ? ${read} : null`;
}

function readList(emit: Emit, field: FieldSpec, element: ElementType, versions: Versions): string {
  const { struct, imports } = emit;
  if (isInt32s(field)) {
    return `${imports.value("readInt32s")}(r, ${keyOf(field)}, ${
      compactOf(struct, field, imports)
    })`;
  }
  const n = choose(versions, (v) => readCount(emit, field, isNullable(field, v), versions));
  if (!versionsIn(versions).some((v) => isNullable(field, v))) {
    return readElements(emit, field, element, n);
  }
  return `${imports.value("orNull")}(${n}, (n) => ${readElements(emit, field, element, "n")})`;
}

function readCount(
  { struct, imports }: Emit,
  field: FieldSpec,
  nullable: boolean,
  versions: Versions,
): string {
  const count = imports.value(functionName("read", "count", nullable));
  const alike = within(versions, (v) => isNullable(field, v) === nullable);
  const min = choose(alike, (v) => `${minElementSize(struct.message, field, v)}`);
  return `${count}(r, ${keyOf(field)}, ${compactOf(struct, field, imports)}, ${min})`;
}

function readElements(emit: Emit, field: FieldSpec, element: ElementType, n: string): string {
  const { names, imports } = emit;
  if (element.kind === "struct") {
    return `read${names.get(element.name)}List(r, ${n}${versionFor(emit, element.name)})`;
  }
  const read = hasLength(element)
    ? `(r, i) => ${readPrimitive(emit, field, element, false, "i")}`
    : imports.value(functionName("read", element.kind));
  return `${imports.value("readList")}(r, ${n}, ${read})`;
}

function readPrimitive(
  { struct, imports }: Emit,
  field: FieldSpec,
  type: ElementType,
  nullable: boolean,
  key: string,
): string {
  const given = ["r", key];
  if (hasLength(type)) given.push(compactOf(struct, field, imports));
  if (type.kind === "string" && field.repeating) given.push(imports.value("decodeCachedText"));
  if (type.kind === "records") given.push(`"records"`);
  return `${imports.value(functionName("read", type.kind, nullable))}(${given.join(", ")})`;
}

/** Writes `readXTag` and says whether it takes the version. */
function emitTagReader(emit: Emit): boolean {
  const { out, struct: { spec, type, context, message } } = emit;
  const struct = { ...emit.struct, context: intersect(context, message.flexibleVersions) };
  const cases = new Lines();
  for (const field of spec.fields) emitTagCase({ ...emit, struct, out: cases }, field);
  const usesVersion = /(?<![."])\bversion\b/.test(`${cases}`); // not a field of that name
  const version = usesVersion ? ", version: number" : "";
  const open = `function read${type}Tag(r: Reader, m: ${type}, tag: number${version}): boolean {`;
  out.block(open, "}", () => {
    out.block("switch (tag) {", "}", () => out.add(...`${cases}`.trimEnd().split("\n")));
    out.add("return false;");
  });
  out.add("");
  return usesVersion;
}

function emitTagCase(emit: Emit, field: FieldSpec): void {
  const { out, struct: { context } } = emit;
  const otherwise = testFor(context, (v) => !isTagged(field, v));
  if (otherwise === "") return;
  const known = within(context, (v) => isTagged(field, v));
  out.add(`case ${field.tag}:`);
  out.indented(() => {
    if (otherwise !== null) out.add(`if (${otherwise}) return false;`);
    const value = choose(known, (v) => readOf(emit, field, v, known));
    out.add(`m.${fieldName(field.name)} = ${value};`);
    out.add("return true;");
  });
}
