import {
  emitFunction,
  formatCompactFlag,
  formatDefault,
  formatKey,
  functionName,
  hasLength,
  type Imports,
  mapTypeNames,
  type StructContext as Context,
  versionArgument,
} from "./code.ts";
import { Lines } from "./lines.ts";
import {
  cacheByLayout,
  elementCost,
  findProposal,
  findRange,
  flexibleTest,
  formatConditional,
  formatVersionTest,
  hasKnownTags,
  isInt32Array,
  isMandatory,
  isNullable,
  isTagged,
  minElementSize,
  type StructModel,
  versionedStructs,
  versionsIn,
} from "./model.ts";
import { fieldName } from "./names.ts";
import type { ElementType, FieldSpec, Versions } from "./spec.ts";
import { intersect } from "./versions.ts";

/** Emits `readX`, `readXList` and `readXTag` for each struct that needs them. */
export function emitReaders(out: Lines, structs: readonly StructModel[], imports: Imports): void {
  imports.type("Reader");
  const names = mapTypeNames(structs);
  const versioned = versionedStructs(structs);
  for (const struct of structs) {
    const ctx = { out, struct, structs, imports, names, versioned };
    const tags = hasKnownTags(struct) ? emitTagReader(ctx) ? "version" : "plain" : "none";
    if (struct.spec === struct.message) emitMessageReader(ctx, tags);
    if (struct.isField) emitStructReader(ctx, tags);
    if (struct.isElement) emitListReader(ctx, tags);
  }
}

/** Whether a struct has no tag reader, a plain one, or one that takes the version. */
type Tags = "none" | "plain" | "version";

const TAG_ARGUMENTS: { readonly [T in Tags]: (type: string) => string } = {
  none: () => "",
  plain: (type) => `, read${type}Tag`,
  version: (type) => `, read${type}Tag, version`,
};

function emitMessageReader(ctx: Context, tags: Tags): void {
  const { out, struct } = ctx;
  emitFunction(ctx, `read${struct.type}`, "r: Reader", struct.type, () => {
    emitFields(ctx, tags);
    out.add("return m;");
  });
}

function emitStructReader(ctx: Context, tags: Tags): void {
  const { out, struct, imports } = ctx;
  const parameters = `r: Reader, key: ${imports.type("Key")}`;
  emitFunction(ctx, `read${struct.type}`, parameters, struct.type, () => {
    out.add("r.down(key);");
    emitFields(ctx, tags);
    out.add("r.up();", "return m;");
  });
}

/** Reads the fields inline in the loop, which is smaller and faster than a call per element. */
function emitListReader(ctx: Context, tags: Tags): void {
  const { out, struct: { spec, type, message }, imports } = ctx;
  emitFunction(ctx, `read${type}List`, "r: Reader, n: number", `readonly ${type}[]`, () => {
    out.add(
      `const list = ${imports.value("allocateList")}<${type}>(r, n, ${
        elementCost(message, spec)
      });`,
    );
    out.block("for (let i = 0; i < n; i++) {", "}", () => {
      out.add("r.down(i);");
      emitFields(ctx, tags);
      out.add("r.up();", "list[i] = m;");
    });
    out.add("return list;");
  });
}

/**
 * Emits code that reads a struct into `m`. A single object literal lets all instances share one V8
 * hidden class.
 */
function emitFields(ctx: Context, known: Tags): void {
  const { out, struct, imports } = ctx;
  out.block(`const m: ${struct.type} = {`, "};", () => {
    for (const field of struct.spec.fields) {
      out.add(`${fieldName(field.name)}: ${formatFieldValue(ctx, field)},`);
    }
  });
  const flexible = flexibleTest(struct);
  if (flexible === null) return;
  const tags = `${imports.value("readTags")}(r, m${TAG_ARGUMENTS[known](struct.type)});`;
  out.add(flexible === "" ? tags : `if (flexible) ${tags}`);
}

/**
 * Returns an expression that reads a field in versions where it is untagged, and otherwise is its
 * default.
 */
function formatFieldValue(ctx: Context, field: FieldSpec): string {
  const { context } = ctx.struct;
  const mandatory = findRange(context, (v) => isMandatory(field, v));
  const render = (v: number) =>
    isMandatory(field, v) ? formatRead(ctx, field, v, mandatory) : formatAbsentValue(ctx, field);
  return formatConditional(context, cacheByLayout(field, render));
}

/**
 * Returns a field's default. Empty bytes share one array, since separate ones would escape the
 * memory budget. A struct of plain values is written out, because V8 inlines only so many calls
 * into one function. That saves Fetch up to a tenth of its time.
 */
function formatAbsentValue({ structs, names, imports }: Context, field: FieldSpec): string {
  const { type, default: { kind } } = field;
  if (type.kind === "bytes" && kind !== "null") return `${imports.value("emptyBytes")}(r)`;
  const fields = type.kind === "struct" && kind !== "null" &&
    structs.find(({ spec }) => spec.name === type.name)!.spec.fields;
  if (!fields || fields.some((it) => it.default.kind !== "value")) {
    return formatDefault(field, names, imports);
  }
  const values = fields.map((it) => `${fieldName(it.name)}: ${formatDefault(it, names, imports)}`);
  return `{ ${values.join(", ")} }`;
}

/**
 * Returns an expression that reads a field in version `v`. An array has one expression for all
 * `versions`.
 */
function formatRead(ctx: Context, field: FieldSpec, v: number, versions: Versions): string {
  const { type } = field;
  const nullable = isNullable(field, v);
  const key = formatKey(field);
  if (type.kind === "array") return readList(ctx, field, type.element, versions);
  if (type.kind !== "struct") return readPrimitive(ctx, field, type, nullable, key);
  const read = `read${ctx.names.get(type.name)}(r, ${key}${versionArgument(ctx, type.name)})`;
  if (!nullable) return read;
  const present = isTagged(field, v) ? "readTaggedPresence" : "readPresence";
  return `${ctx.imports.value(present)}(r, ${key}) ? ${read} : null`;
}

function readList(
  ctx: Context,
  field: FieldSpec,
  element: ElementType,
  versions: Versions,
): string {
  const { struct, imports } = ctx;
  if (isInt32Array(field)) {
    return `${imports.value("readInt32s")}(r, ${formatKey(field)}, ${
      formatCompactFlag(struct, field, imports)
    })`;
  }
  const n = formatConditional(
    versions,
    cacheByLayout(field, (v) => readCount(ctx, field, isNullable(field, v), versions)),
  );
  return readElements(ctx, field, element, n);
}

function readCount(
  { struct, imports }: Context,
  field: FieldSpec,
  nullable: boolean,
  versions: Versions,
): string {
  const count = imports.value(functionName("read", "count", nullable));
  const alike = findRange(versions, (v) => isNullable(field, v) === nullable);
  const min = formatConditional(alike, (v) => `${minElementSize(struct.message, field, v)}`);
  return `${count}(r, ${formatKey(field)}, ${formatCompactFlag(struct, field, imports)}, ${min})`;
}

function readElements(ctx: Context, field: FieldSpec, element: ElementType, n: string): string {
  const { names, imports } = ctx;
  if (element.kind === "struct") {
    return `read${names.get(element.name)}List(r, ${n}${versionArgument(ctx, element.name)})`;
  }
  const read = hasLength(element)
    ? `(r, i) => ${readPrimitive(ctx, field, element, false, "i")}`
    : imports.value(functionName("read", element.kind));
  return `${imports.value("readList")}(r, ${n}, ${read})`;
}

function readPrimitive(
  { struct, imports }: Context,
  field: FieldSpec,
  type: ElementType,
  nullable: boolean,
  key: string,
): string {
  const given = ["r", key];
  if (hasLength(type)) given.push(formatCompactFlag(struct, field, imports));
  if (type.kind === "string" && field.repeating) given.push(imports.value("decodeCachedText"));
  if (type.kind === "records") given.push(`"records"`);
  return `${imports.value(functionName("read", type.kind, nullable))}(${given.join(", ")})`;
}

/** Emits `readXTag` and returns whether it has a `version` parameter. */
function emitTagReader(ctx: Context): boolean {
  const { out, struct: { spec, type, context, message } } = ctx;
  const struct = { ...ctx.struct, context: intersect(context, message.flexibleVersions) };
  const cases = new Lines();
  for (const field of spec.fields) emitTagCase({ ...ctx, struct, out: cases }, field);
  const usesVersion = /(?<![."])\bversion\b/.test(`${cases}`); // Ignores a field named "version".
  const usesSize = spec.fields.some((field) =>
    findProposal(field) && versionsIn(struct.context).some((v) => isTagged(field, v))
  );
  const parameters = ["r: Reader", `m: ${type}`, "tag: number"];
  if (usesVersion || usesSize) parameters.push(`${usesVersion ? "" : "_"}version: number`);
  if (usesSize) parameters.push("size: number");
  const open = `function read${type}Tag(${parameters.join(", ")}): boolean {`;
  out.block(open, "}", () => {
    out.block("switch (tag) {", "}", () => out.append(cases));
    out.add("return false;");
  });
  out.add("");
  return usesVersion;
}

function emitTagCase(ctx: Context, field: FieldSpec): void {
  const { out, imports, struct: { context } } = ctx;
  const otherwise = formatVersionTest(context, (v) => !isTagged(field, v));
  if (otherwise === "") return;
  const known = findRange(context, (v) => isTagged(field, v));
  const target = `m.${fieldName(field.name)}`;
  const skipOtherVersions = otherwise === null ? [] : [`if (${otherwise}) return false;`];
  const isProposed = findProposal(field) !== undefined;
  if (isProposed && field.type.kind === "string" && field.default.kind === "null") {
    const given = ["r", formatKey(field), "size"];
    if (field.repeating) given.push(imports.value("decodeCachedText"));
    out.block(`case ${field.tag}: {`, "}", () => {
      out.add(...skipOtherVersions);
      out.add(`const text = ${imports.value("readProposedString")}(${given.join(", ")});`);
      out.add("if (text === undefined) return false;", `${target} = text;`, "return true;");
    });
    return;
  }
  out.add(`case ${field.tag}:`);
  out.indented(() => {
    out.add(...skipOtherVersions);
    const render = cacheByLayout(field, (v) => formatRead(ctx, field, v, known));
    const value = formatConditional(known, render);
    if (isProposed) {
      const given = `r, size, ${field.default.kind !== "null"}, (r) => ${value}`;
      out.add(`if (!${imports.value("isProposedValue")}(${given})) return false;`);
    }
    out.add(`${target} = ${value};`, "return true;");
  });
}
