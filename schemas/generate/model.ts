// Analysis for the emitters: the versions in which each struct occurs, the conditions that
// distinguish those versions, and the sizes of structs on the wire and on the heap.

import { createMessageError } from "./errors.ts";
import { nestedTypeName } from "./names.ts";
import type { FieldSpec, MessageSpec, StructSpec, Versions } from "./spec.ts";
import { getElementType, structName } from "./types.ts";
import { hasVersion, intersect, isEmpty, NONE } from "./versions.ts";

/** A struct together with the context that its generated code depends on. */
export interface StructModel {
  readonly spec: StructSpec;
  readonly message: MessageSpec;
  /** The name of its TypeScript interface. */
  readonly type: string;
  /** The valid versions of the message in which the struct can occur. */
  readonly context: Versions;
  /**
   * Like `context`, but including removed versions. A field is required only if it spans this
   * range.
   */
  readonly lifetime: Versions;
  /** Whether it is used as an array element. */
  readonly isElement: boolean;
  /**
   * Whether it is used directly as a field. A common struct can be both, and a message is neither.
   */
  readonly isField: boolean;
}

/**
 * Returns the structs of a message in dependency order, ending with the message itself.
 *
 * @throws {SchemaError} If a common struct is used, but never in a version that has one of its
 *   nested structs.
 */
export function buildStructModels(message: MessageSpec): readonly StructModel[] {
  const valid = message.validVersions;
  const contexts = findStructVersions(message, valid);
  const lifetimes = findStructVersions(message, { lowest: 0, highest: valid.highest });
  const types = [message, ...message.structs.values()]
    .filter(({ name }) => contexts.has(name))
    .flatMap(({ fields }) => fields.map(({ type }) => type));
  const ordered = new Map<string, StructModel>();
  const visit = (spec: StructSpec): void => {
    for (const field of spec.fields) {
      const name = structName(field.type);
      if (name === null || ordered.has(name)) continue;
      if (!contexts.has(name)) {
        const problem = `${spec.name} is not used in any version of its field ${field.name}`;
        throw createMessageError(message, problem);
      }
      visit(message.structs.get(name)!);
    }
    const type = spec === message ? message.name : nestedTypeName(message.name, spec.name);
    const uses = types.filter((used) => structName(used) === spec.name).map(({ kind }) => kind);
    ordered.set(spec.name, {
      spec,
      message,
      type,
      context: contexts.get(spec.name)!,
      lifetime: lifetimes.get(spec.name)!,
      isElement: uses.includes("array"),
      isField: uses.includes("struct"),
    });
  };
  visit(message);
  return [...ordered.values()];
}

/** Returns the struct that a field holds, by itself or in an array, if any. */
export function findFieldStruct(message: MessageSpec, field: FieldSpec): StructSpec | undefined {
  return message.structs.get(structName(field.type) ?? "");
}

/** Lists the fields of a message and its structs, each with its path as spelled in the schema. */
export function listFields(
  message: MessageSpec,
  struct: StructSpec = message,
  parentPath: readonly string[] = [],
): { field: FieldSpec; path: readonly string[] }[] {
  return struct.fields.flatMap((field) => {
    const path = [...parentPath, field.name];
    const inner = findFieldStruct(message, field);
    return [{ field, path }, ...inner ? listFields(message, inner, path) : []];
  });
}

function findStructVersions(message: MessageSpec, whole: Versions): Map<string, Versions> {
  const contexts = new Map<string, Versions>();
  const visit = (spec: StructSpec, context: Versions): void => {
    const known = contexts.get(spec.name);
    contexts.set(spec.name, known === undefined ? context : spanRanges(known, context));
    for (const field of spec.fields) {
      const name = structName(field.type);
      const inner = intersect(context, field.versions);
      if (name !== null && !isEmpty(inner)) visit(message.structs.get(name)!, inner);
    }
  };
  visit(message, whole);
  return contexts;
}

/** Returns the smallest range that contains both ranges. */
function spanRanges(a: Versions, b: Versions): Versions {
  return { lowest: Math.min(a.lowest, b.lowest), highest: Math.max(a.highest, b.highest) };
}

/** Returns the condition under which a struct is flexible: "" if always, and `null` if never. */
export function flexibleTest({ context, message }: StructModel): string | null {
  return formatVersionTest(context, (v) => isFlexible(message, v));
}

/**
 * Returns the structs whose functions need a `version` parameter, for themselves or a nested
 * struct.
 */
export function versionedStructs(structs: readonly StructModel[]): ReadonlySet<string> {
  const versioned = new Set<string>();
  for (const struct of structs) { // Nested structs come first.
    const { spec, context } = struct;
    const differs = spec.fields.some((field) => {
      const held = getElementType(field.type);
      if (held.kind === "struct" && versioned.has(held.name)) return true;
      return formatVersionTest(
        context,
        (v) => layout(field, v) === layout(field, context.lowest),
      ) !== "";
    });
    if (differs || flexibleTest(struct)) versioned.add(spec.name);
  }
  return versioned;
}

function layout(field: FieldSpec, v: number): string {
  return [isPresent, isTagged, isNullable, isCompact].map((is) => is(field, v)).join();
}

/**
 * Calls `render` only once for all versions that encode a field alike. The code for one version of
 * an array depends on all the others, so without this the time is cubic in the number of versions.
 */
export function cacheByLayout(
  field: FieldSpec,
  render: (version: number) => string,
): (version: number) => string {
  const texts = new Map<string, string>();
  return (version) => {
    const key = layout(field, version);
    if (!texts.has(key)) texts.set(key, render(version));
    return texts.get(key)!;
  };
}

/** Returns whether the struct defines a tagged field in any version. */
export function hasKnownTags({ spec, context }: StructModel): boolean {
  return spec.fields.some((field) => versionsIn(context).some((v) => isTagged(field, v)));
}

/** Returns the KIP that proposes a field, such as `KIP-1095`, or `undefined` for any other field. */
export function findProposal(field: FieldSpec): string | undefined {
  return /^kip-\d+$/.exec(field.overlay)?.[0].toUpperCase();
}

/** Returns whether a field exists in a version. */
export function isPresent(field: FieldSpec, version: number): boolean {
  return hasVersion(field.versions, version);
}

/** Returns whether a field is tagged in a version. */
export function isTagged(field: FieldSpec, version: number): boolean {
  return isPresent(field, version) && hasVersion(field.taggedVersions, version);
}

/**
 * Returns whether a field exists and is not tagged in a version, so that it is always on the wire.
 */
export function isMandatory(field: FieldSpec, version: number): boolean {
  return isPresent(field, version) && !isTagged(field, version);
}

/** Returns whether a field's length is a varint in a version. */
export function isCompact(field: FieldSpec, version: number): boolean {
  return hasVersion(field.flexibleVersions, version);
}

/** Returns whether a field is nullable in a version. */
export function isNullable(field: FieldSpec, version: number): boolean {
  return hasVersion(field.nullableVersions, version);
}

/** Returns whether a version of the message is flexible. */
export function isFlexible(message: MessageSpec, version: number): boolean {
  return hasVersion(message.flexibleVersions, version);
}

/** Returns the header version that clients use for a version of a request or response. */
export function findUsualHeader(message: MessageSpec, version: number): number {
  if (message.name === "ApiVersionsResponse") return 0;
  if (message.name === "ControlledShutdownRequest" && version === 0) return 0;
  return (message.type === "request" ? 1 : 0) + (isFlexible(message, version) ? 1 : 0);
}

/** Returns whether a field's TypeScript type includes `null`. */
export function mayBeNull(field: FieldSpec): boolean {
  return !isEmpty(field.nullableVersions) || field.default.kind === "null" ||
    field.type.kind === "records";
}

/** Returns whether a field is a non-nullable int32 array, for which the runtime has a fast path. */
export function isInt32Array({ type, nullableVersions }: FieldSpec): boolean {
  return type.kind === "array" && type.element.kind === "int32" && isEmpty(nullableVersions);
}

/** Lists the versions in a range. */
export function versionsIn({ lowest, highest }: Versions): readonly number[] {
  return Array.from({ length: highest - lowest + 1 }, (_, i) => lowest + i);
}

/** Returns the smallest range that contains every version for which `holds` is true. */
export function findRange(context: Versions, holds: (v: number) => boolean): Versions {
  const found = versionsIn(context).filter(holds);
  return { lowest: found[0]!, highest: found.at(-1)! };
}

/** Consecutive versions that need the same code. */
export interface VersionRun {
  readonly lowest: number;
  readonly highest: number;
  readonly text: string;
}

/** Groups consecutive versions for which `render` returns the same code, highest versions first. */
function splitIntoRuns(
  context: Versions,
  render: (version: number) => string,
): VersionRun[] {
  const found: VersionRun[] = [];
  for (const version of versionsIn(context)) {
    const text = render(version);
    const last = found[0];
    if (last?.text === text) found[0] = { ...last, highest: version };
    else found.unshift({ lowest: version, highest: version, text });
  }
  return found;
}

/** One branch of a version check. `test` is "" for the final, unconditional branch. */
export interface Case {
  readonly test: string;
  readonly text: string;
}

/**
 * Returns the branches for a range of versions, with the simplest conditions that separate them.
 */
function splitIntoCases(context: Versions, render: (version: number) => string): Case[] {
  const found = splitIntoRuns(context, render);
  const [high, middle, low] = found;
  if (found.length === 3 && high!.text === low!.text) {
    return [
      { test: formatRangeTest(middle!, context), text: middle!.text },
      { test: "", text: low!.text },
    ];
  }
  return found.map(({ lowest, text }, i) => ({
    test: i === found.length - 1 ? "" : `version >= ${lowest}`,
    text,
  }));
}

/** Like `splitIntoCases`, but omits versions without code, so a condition may need both bounds. */
export function splitIntoStatements(
  context: Versions,
  render: (version: number) => string,
): Case[] {
  const found = splitIntoCases(context, render);
  if (found.slice(0, -1).every(({ text }) => text !== "")) {
    return found.filter(({ text }) => text !== "");
  }
  return splitIntoRuns(context, render).filter(({ text }) => text !== "")
    .map((run) => ({ test: formatRangeTest(run, context), text: run.text }));
}

/** Returns a conditional expression that selects the right code for each version. */
export function formatConditional(context: Versions, render: (version: number) => string): string {
  return splitIntoCases(context, render)
    .map(({ test, text }) => test === "" ? text : `${test} ? ${text} : `).join("");
}

/**
 * Returns the condition on `version` under which `holds` is true: "" if always, and `null` if
 * never.
 */
export function formatVersionTest(
  context: Versions,
  holds: (version: number) => boolean,
): string | null {
  const found = splitIntoRuns(context, (version) => String(holds(version)));
  const matching = found.filter(({ text }) => text === "true");
  if (matching.length === 0) return null;
  if (found.length === 1) return "";
  const tests = matching.map((run) => formatRangeTest(run, context));
  return tests.length === 1 ? tests[0]! : tests.map((test) => `(${test})`).join(" || ");
}

function formatRangeTest({ lowest, highest }: VersionRun, context: Versions): string {
  const inside = lowest > context.lowest && highest < context.highest;
  if (inside && lowest === highest) return `version === ${lowest}`;
  const tests = [];
  if (lowest > context.lowest) tests.push(`version >= ${lowest}`);
  if (highest < context.highest) tests.push(`version <= ${highest}`);
  return tests.join(" && ");
}

/** Returns the minimum encoded size of a struct in a version. */
export function minSize(message: MessageSpec, spec: StructSpec, version: number): number {
  let size = isFlexible(message, version) ? 1 : 0;
  for (const field of spec.fields) {
    if (isMandatory(field, version)) size += minFieldSize(message, field, version);
  }
  return size;
}

const FIXED_SIZES: { readonly [kind: string]: number } = {
  bool: 1,
  int8: 1,
  int16: 2,
  uint16: 2,
  int32: 4,
  uint32: 4,
  int64: 8,
  float64: 8,
  uuid: 16,
};

/** Returns the encoded size of a fixed-size field, or `null` for other types. */
export function fixedSize({ type }: FieldSpec): number | null {
  return FIXED_SIZES[type.kind] ?? null;
}

function minFieldSize(message: MessageSpec, field: FieldSpec, version: number): number {
  const { type } = field;
  if (type.kind === "struct") {
    if (isNullable(field, version)) return 1;
    return minSize(message, message.structs.get(type.name)!, version);
  }
  return FIXED_SIZES[type.kind] ?? (isCompact(field, version) ? 1 : type.kind === "string" ? 2 : 4);
}

/** Returns the minimum encoded size of an array's element, which is at least 1. */
export function minElementSize(message: MessageSpec, field: FieldSpec, version: number): number {
  const element = { ...field, type: getElementType(field.type), nullableVersions: NONE };
  return Math.max(1, minFieldSize(message, element, version));
}

const OBJECT_COST = 24;
const SLOT_COST = 8;

/**
 * Estimates the heap bytes of a struct and its nested structs. Arrays and strings are charged
 * separately.
 */
function heapCost(message: MessageSpec, spec: StructSpec): number {
  return spec.fields.reduce((cost, { type }) => {
    const inner = type.kind === "struct" ? heapCost(message, message.structs.get(type.name)!) : 0;
    return cost + SLOT_COST + inner;
  }, OBJECT_COST);
}

/** Estimates the heap bytes of a struct in an array, including its slot. */
export function elementCost(message: MessageSpec, spec: StructSpec): number {
  return SLOT_COST + heapCost(message, spec);
}
