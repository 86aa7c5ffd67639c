import {
  compactOf,
  emitFunction,
  functionName,
  hasLength,
  type Imports,
  keyOf,
  literal,
  localName,
  type StructEmit,
  typeNamesOf,
  versionFor,
} from "./code.ts";
import { hasTags, isRequired, pattern } from "./emit_types.ts";
import type { Lines } from "./lines.ts";
import {
  type Case,
  choose,
  fixedSize,
  flexibleTest,
  hasKnownTags,
  isInt32s,
  isMandatory,
  isNullable,
  isPresent,
  isTagged,
  mayBeNull,
  statementsOf,
  type StructModel,
  testFor,
  versionedStructs,
  versionsIn,
  within,
} from "./model.ts";
import type { ElementType, FieldSpec, Versions } from "./spec.ts";
import { formatVersions, intersect } from "./versions.ts";

interface Emit extends StructEmit {
  readonly structs: readonly StructModel[];
}

/** Writes the writers of a message's structs: `writeX`, `writeXList` and `isDefaultX`, each where it is needed. */
export function emitWriters(out: Lines, structs: readonly StructModel[], imports: Imports): void {
  imports.type("Writer");
  const names = typeNamesOf(structs);
  const versioned = versionedStructs(structs);
  const compared = comparedStructs(structs);
  for (const struct of structs) {
    const emit = { out, struct, structs, imports, names, versioned };
    if (compared.has(struct.spec.name)) emitIsDefault(emit);
    if (struct.spec === struct.message) emitMessageWriter(emit);
    if (struct.isField) emitStructWriter(emit);
    if (struct.isElement) emitListWriter(emit);
  }
}

/** Structs that must be compared with their default: non-null default, tagged or absent in some version. */
function comparedStructs(structs: readonly StructModel[]): ReadonlySet<string> {
  const compared = new Set<string>();
  for (const struct of structs.toReversed()) { // those that use others come first
    for (const field of struct.spec.fields) {
      if (field.type.kind !== "struct" || field.default.kind === "null") continue;
      if (compared.has(struct.spec.name) || isTested(struct, field)) compared.add(field.type.name);
    }
  }
  return compared;
}

function isTested({ context }: StructModel, field: FieldSpec): boolean {
  return testFor(context, (v) => isTagged(field, v) || isRefused(field, v)) !== null;
}

/** A value other than the default cannot be said in that version, and may not be dropped. */
function isRefused(field: FieldSpec, v: number): boolean {
  return !isPresent(field, v) && !field.ignorable;
}

function emitMessageWriter(emit: Emit): void {
  const { type } = emit.struct;
  emitFunction(emit, `write${type}`, `w: Writer, m: ${type}Init`, "void", () => emitFields(emit));
}

function emitStructWriter(emit: Emit): void {
  const { out, struct: { type }, imports } = emit;
  const parameters = `w: Writer, key: ${imports.type("Key")}, m: ${type}Init`;
  emitFunction(emit, `write${type}`, parameters, "void", () => {
    out.add("w.into(key, m);");
    emitFields(emit);
    out.add("w.up();");
  });
}

/** The fields are written in the loop itself, as they are read. */
function emitListWriter(emit: Emit): void {
  const { out, struct, struct: { type, spec } } = emit;
  const into = spec.fields.some((field) => isRequired(struct, field)) ? "intoElement" : "into";
  const parameters = `w: Writer, list: readonly ${type}Init[] | null, n: number`;
  emitFunction(emit, `write${type}List`, parameters, "void", () => {
    out.block("for (let i = 0; i < n; i++) {", "}", () => {
      out.add("const m = list![i]!;", `w.${into}(i, m);`);
      emitFields(emit);
      out.add("w.up();");
    });
  });
}

/** Writes the struct in `m`. */
function emitFields(emit: Emit): void {
  emitPattern(emit);
  for (const run of runsOf(emit)) emitRun(emit, run);
  emitTags(emit);
}

function emitPattern({ out, struct, structs, imports }: Emit): void {
  out.add(`const { ${pattern(struct, structs, imports).join(", ")} } = m;`);
}

/** Fields in order; neighbours of a fixed size that every version has are one run. */
function runsOf({ struct: { spec, context } }: Emit): readonly (readonly FieldSpec[])[] {
  const runs: FieldSpec[][] = [];
  let open = false; // the last run may grow
  for (const field of spec.fields) {
    const fixed = fixedSize(field) !== null &&
      versionsIn(context).every((v) => isMandatory(field, v));
    if (fixed && open) runs.at(-1)!.push(field);
    else runs.push([field]);
    open = fixed;
  }
  return runs;
}

function emitRun(emit: Emit, run: readonly FieldSpec[]): void {
  if (run.length === 1) {
    emitField(emit, run[0]!);
    return;
  }
  const { out, imports } = emit;
  const start = `at${run[0]!.name}`;
  out.add(`const ${start} = w.reserve(${run.reduce((sum, field) => sum + fixedSize(field)!, 0)});`);
  let offset = 0;
  for (const field of run) {
    const put = imports.value(functionName("put", field.type.kind));
    const p = offset === 0 ? start : `${start} + ${offset}`;
    out.add(`${put}(w, ${p}, ${keyOf(field)}, ${localName(field)});`);
    offset += fixedSize(field)!;
  }
}

function emitField(emit: Emit, field: FieldSpec): void {
  const { out, struct: { context } } = emit;
  const mandatory = within(context, (v) => isMandatory(field, v));
  emitCases(out, statementsOf(context, (v) => statementOf(emit, field, v, mandatory)));
}

/** The cases of a statement: `if (version >= 9) …; else …;`. */
function emitCases(out: Lines, cases: readonly Case[]): void {
  cases.forEach(({ test, text }, i) => {
    const open = `${i === 0 ? "" : "else "}${test === "" ? "" : `if (${test}) `}`;
    // An else would go to the inner if.
    if (open !== "" && text.startsWith("if ")) out.block(`${open}{`, "}", () => out.add(text));
    else out.add(open + text);
  });
}

function statementOf(emit: Emit, field: FieldSpec, v: number, mandatory: Versions): string {
  if (isMandatory(field, v)) return writeOf(emit, field, v, mandatory);
  if (!isRefused(field, v)) return "";
  return `${emit.imports.value("requireDefault")}(w, ${keyOf(field)}, ${
    defaultTest(emit, field)
  }, "${formatVersions(field.versions)}");`;
}

/** An expression that is true when the field has its default. */
function defaultTest(emit: Emit, field: FieldSpec): string {
  const { imports, names } = emit;
  const { type } = field;
  const local = localName(field);
  const given = field.default;
  if (given.kind === "null" || type.kind === "records") return `${local} === null`;
  if (given.kind === "value") return `${local} === ${literal(given.value)}`;
  if (type.kind === "struct") return `isDefault${names.get(type.name)}(${local})`;
  return `${imports.value(type.kind === "array" ? "isEmptyList" : "isEmptyBytes")}(${local})`;
}

/** The same, negated. */
function sendTest(emit: Emit, field: FieldSpec): string {
  const test = defaultTest(emit, field);
  return test.includes(" === ") ? test.replace(" === ", " !== ") : `!${test}`;
}

/** Writes a field in version `v`. A list has one statement for all its `versions`. */
function writeOf(emit: Emit, field: FieldSpec, v: number, versions: Versions): string {
  const { type } = field;
  const local = localName(field);
  if (type.kind === "array") return `${writeList(emit, field, type.element, versions)};`;
  if (type.kind !== "struct") {
    return `${writePrimitive(emit, field, type, isNullable(field, v), keyOf(field), local)};`;
  }
  const passed = versionFor(emit, type.name);
  const write = (x: string) =>
    `write${emit.names.get(type.name)}(w, ${keyOf(field)}, ${x}${passed});`;
  if (!isNullable(field, v)) return write(mayBeNull(field) ? `${local}!` : local);
  const presence = isTagged(field, v) ? "writeTaggedPresence" : "writePresence";
  return `if (${emit.imports.value(presence)}(w, ${local})) ${write(local)}`;
}

function writeList(emit: Emit, field: FieldSpec, element: ElementType, versions: Versions): string {
  const { struct, imports, names } = emit;
  const local = localName(field);
  const call = (name: string) =>
    `${imports.value(name)}(w, ${keyOf(field)}, ${local}, ${compactOf(struct, field, imports)})`;
  if (isInt32s(field)) return call("writeInt32s");
  const n = choose(versions, (v) => call(functionName("write", "count", isNullable(field, v))));
  if (element.kind === "struct") {
    const passed = versionFor(emit, element.name);
    return `write${names.get(element.name)}List(w, ${local}, ${n}${passed})`;
  }
  const write = hasLength(element)
    ? `(w, i, x) => ${writePrimitive(emit, field, element, false, "i", "x")}`
    : imports.value(functionName("write", element.kind));
  return `${imports.value("writeList")}(w, ${local}, ${n}, ${write})`;
}

function writePrimitive(
  { struct, imports }: Emit,
  field: FieldSpec,
  type: ElementType,
  nullable: boolean,
  key: string,
  value: string,
): string {
  const compact = hasLength(type) ? `, ${compactOf(struct, field, imports)}` : "";
  return `${
    imports.value(functionName("write", type.kind, nullable))
  }(w, ${key}, ${value}${compact})`;
}

function emitTags(emit: Emit): void {
  const { out, struct, imports } = emit;
  if (!hasTags(struct)) {
    out.add(`${imports.value("requireNoTags")}(w, unknownTaggedFields);`);
    return;
  }
  const flexible = flexibleTest(struct);
  if (hasKnownTags(struct)) {
    if (flexible === "") {
      emitKnownTags(emit);
      return;
    }
    const otherwise = `} else ${imports.value("requireNoTags")}(w, unknownTaggedFields);`;
    out.block("if (flexible) {", otherwise, () => emitKnownTags(emit));
    return;
  }
  const all = `${imports.value("writeUnknownTags")}(w, unknownTaggedFields);`;
  if (flexible === "") out.add(all);
  else {
    const none = `${imports.value("requireNoTags")}(w, unknownTaggedFields);`;
    out.add(`if (flexible) ${all}`, `else ${none}`);
  }
}

/** Known tags ascending, each after the unknown ones that come before it. */
function emitKnownTags(emit: Emit): void {
  const { out, struct: { spec, context, message }, imports } = emit;
  const flexible = intersect(context, message.flexibleVersions);
  const fields = spec.fields
    .map((field) => ({ field, test: testFor(flexible, (v) => isTagged(field, v)) }))
    .filter(({ test }) => test !== null)
    .sort((a, b) => a.field.tag! - b.field.tag!);
  const sent = fields.map(({ field, test }) => {
    const send = sendTest(emit, field);
    const name = `sends${field.name}`;
    out.add(`const ${name} = ${test === "" ? "" : `${test} && `}${send};`);
    return `(${name} ? 1 : 0)`;
  });
  const count = fields.length === 1 ? sent[0]!.slice(1, -1) : sent.join(" + ");
  out.add(`let unknown = ${imports.value("writeTagCount")}(w, unknownTaggedFields, ${count});`);
  for (const { field, test } of fields) {
    const known = `unknown = ${imports.value("writeTagsBefore")}(w, unknown, ${field.tag});`;
    out.add(test === "" ? known : `if (${test}) ${known}`);
    out.block(`if (sends${field.name}) {`, "}", () => {
      out.add(
        `const p = ${imports.value("startTag")}(w, ${field.tag});`,
      );
      const tagged = intersect(flexible, field.taggedVersions);
      emitCases(out, statementsOf(tagged, (v) => writeOf(emit, field, v, tagged)));
      out.add(`${imports.value("endTag")}(w, p);`);
    });
  }
  out.add(`${imports.value("writeTagsBefore")}(w, unknown);`);
}

/** `isDefaultX()`: a struct with every field at its default and no unknown tagged field. */
function emitIsDefault(emit: Emit): void {
  const { out, struct, imports } = emit;
  const { type, spec } = struct;
  const fields = spec.fields.map((field) => defaultTest(emit, field));
  const tests = [...fields, `${imports.value("hasNoTags")}(unknownTaggedFields)`];
  out.block(`function isDefault${type}(m: ${type}Init | null): boolean {`, "}", () => {
    out.add(`if (!${imports.value("isStruct")}(m)) return false;`);
    emitPattern(emit);
    out.add(`return ${tests.join(" && ")};`);
  });
  out.add("");
}
