// Builds the messages that need the most heap per input byte: one array is filled with the smallest
// possible elements.

import { DecodeError, type DecodeLimits } from "../../../codec/protocol/wire/mod.ts";
import type { MessageVersion, Plan, PlannedField } from "../../support/plan.ts";
import type { Message } from "../../support/same.ts";
import { scan } from "../../support/scan.ts";
import { createMinimalElement, createMinimalMessage } from "../../support/values.ts";
import { varint } from "../../support/varint.ts";

/** One mebibyte. */
export const MIB = 1_048_576;

/** One array field in one message version. */
export interface ArrayField {
  readonly target: MessageVersion;
  /** The fields from the root of the message to the array, inclusive. */
  readonly path: readonly PlannedField[];
}

/** Specifies how to fill an array field. */
export interface Filling {
  readonly field: ArrayField;
  /** The length of the closest enclosing array, or 1 if the field is one long array. */
  readonly outer: number;
  /** The length of the array itself. */
  readonly inner: number;
  /** The length of each bytes field, 0 or 1. Empty views are shared, and others are not. */
  readonly bytes: number;
}

/** Returns every array field of these versions, including nested ones. */
export function findArrayFields(targets: readonly MessageVersion[]): ArrayField[] {
  return targets.flatMap((target) => findArrayPaths(target.plan).map((path) => ({ target, path })));
}

function findArrayPaths({ body, tagged }: Plan): PlannedField[][] {
  return [...body, ...tagged].flatMap((f) => {
    const below = f.struct ? findArrayPaths(f.struct).map((path) => [f, ...path]) : [];
    return f.list ? [[f], ...below] : below;
  });
}

/** Returns the fillings of a field that may be worst, each sized to retain about 9 MiB. */
export function createFillings(field: ArrayField): Filling[] {
  const heap = 9 * MIB;
  const isNested = field.path.filter((f) => f.list).length > 1;
  const fillings: Filling[] = [];
  for (const bytes of containsType(field.path.at(-1)!, ["bytes", "records"]) ? [0, 1] : [0]) {
    fillings.push(scaleToHeapSize({ field, outer: 1, inner: 0, bytes }, heap));
    if (!isNested) continue;
    for (const inner of [1, 5]) { // V8 grows an array of five to a capacity of 17.
      fillings.push(scaleToHeapSize({ field, outer: 2, inner, bytes }, heap));
    }
  }
  return fillings;
}

/** Scales a filling so that the decoded message retains about `heap` bytes. */
export function scaleToHeapSize(filling: Filling, heap: number): Filling {
  return scaleToCount(filling, heap / estimateElementSize(filling)[1], 300_000);
}

/** Scales a filling so that the encoded message has about `bytes` bytes. */
export function scaleToWireSize(filling: Filling, bytes: number): Filling {
  return scaleToCount(filling, bytes / estimateElementSize(filling)[0], 900_000); // The limit is 1,000,000.
}

function scaleToCount(filling: Filling, wanted: number, max: number): Filling {
  const { outer, inner } = filling;
  const count = Math.ceil(Math.min(wanted, outer === 1 ? max : max / (inner + 1)));
  return outer === 1 ? { ...filling, inner: count } : { ...filling, outer: count };
}

/** Sorts fillings by estimated ratio, worst first, and keeps one version of each. */
export function rankFillings(fillings: readonly Filling[]): Filling[] {
  const sorted = fillings.map((filling) => ({ filling, estimate: estimateRatio(filling) }))
    .sort((a, b) => b.estimate - a.estimate);
  const kinds = new Map<string, Filling>();
  for (const { filling } of sorted) {
    const kind = formatFilling(filling).replace(/ v[0-9]+| [0-9]{2,}/g, "");
    if (!kinds.has(kind)) kinds.set(kind, filling);
  }
  return [...kinds.values()];
}

function containsType(f: PlannedField, types: readonly string[]): boolean {
  return types.includes(f.type) || (f.struct?.body.some((g) => containsType(g, types)) ?? false);
}

/** Returns a name such as "MetadataResponse v12 brokers, 1 x 1000". */
export function formatFilling({ field, outer, inner, bytes }: Filling): string {
  const path = field.path.map((f) => f.name).join(".");
  return `${field.target.name} ${path}, ${outer} x ${inner}${bytes > 0 ? ", bytes" : ""}`;
}

/** Encodes the message that a filling specifies. */
export function encodeFilling(filling: Filling): Uint8Array {
  const { target, path } = filling.field;
  return target.codec.encode(fillStruct(target.plan, path, filling), target.version);
}

function fillStruct(plan: Plan, path: readonly PlannedField[], filling: Filling): Message {
  const [f, ...rest] = path as [PlannedField, ...PlannedField[]];
  const lists = rest.filter((g) => g.list).length;
  const count = lists === 0 ? filling.inner : lists === 1 ? filling.outer : 1;
  const element = rest.length > 0
    ? fillStruct(f.struct!, rest, filling)
    : createWorstElement(f, filling.bytes);
  return {
    ...createMinimalMessage(plan),
    [f.name]: f.list ? new Array(count).fill(element) : element,
  };
}

/** Returns the element that retains the most heap among those with the shortest encoding. */
function createWorstElement(f: PlannedField, bytes: number): unknown {
  if (f.type === "int64") return 1n;
  if (f.type === "bytes" || f.type === "records") return new Uint8Array(bytes);
  if (f.type !== "struct") return createMinimalElement(f);
  const struct: Record<string, unknown> = {};
  for (const g of f.struct!.body) {
    struct[g.name] = g.list ? (g.nullable ? null : []) : createWorstField(g, bytes);
  }
  return struct;
}

function createWorstField(f: PlannedField, bytes: number): unknown {
  const isBytes = f.type === "bytes" || f.type === "records";
  return f.nullable && !(isBytes && bytes > 0) ? null : createWorstElement(f, bytes);
}

/** Estimates V8's heap bytes per input byte, accurately enough to rank fillings. */
export function estimateRatio(filling: Filling): number {
  const [wire, heap] = estimateElementSize(filling);
  return heap / wire;
}

/** Estimates the size of one element of the array that is scaled. */
function estimateElementSize(
  { field, outer, inner, bytes }: Filling,
): [wire: number, heap: number] {
  const [wire, heap] = estimateFieldSize(field.path.at(-1)!, bytes);
  if (outer === 1) return [wire, heap + 8];
  const parent = field.path.filter((f) => f.list).at(-2)!.struct!;
  const capacity = inner > 4 ? 17 : inner;
  const [parentWire, parentHeap] = estimateStructSize(parent, bytes);
  return [parentWire + inner * wire, parentHeap + 56 + 8 * capacity + inner * heap];
}

function estimateFieldSize(f: PlannedField, bytes: number): [wire: number, heap: number] {
  switch (f.type) {
    case "struct":
      return estimateStructSize(f.struct!, bytes);
    case "int64":
      return [8, 24];
    case "uuid":
      return [16, 40];
    case "bytes":
    case "records":
      return [f.compact ? 1 + bytes : 4 + bytes, bytes * 104];
    default:
      return [f.min || 1, 0];
  }
}

function estimateStructSize(plan: Plan, bytes: number): [wire: number, heap: number] {
  let heap = 24 + 8 * plan.fields.length;
  let wire = plan.min;
  for (const g of plan.body) {
    if (g.list || g.type === "struct") continue;
    const isBytes = g.type === "bytes" || g.type === "records";
    if (g.nullable && !isBytes) continue;
    heap += estimateFieldSize(g, bytes)[1];
    if (isBytes) wire += bytes;
  }
  return [wire, heap];
}

/** Finds the smallest `limits.budget` that a body needs, by binary search. */
export function findMinBudget(target: MessageVersion, body: Uint8Array): number {
  let [rejected, accepted] = [0, 64 * MIB];
  while (accepted - rejected > 1) {
    const budget = Math.floor((rejected + accepted) / 2);
    if (findExceededLimit(target, body, { budget }) !== "limit-memory") accepted = budget;
    else rejected = budget;
  }
  return accepted;
}

/** Returns whether a body decodes with the default limits. */
export function isWithinLimits(target: MessageVersion, body: Uint8Array): boolean {
  return findExceededLimit(target, body, {}) === "";
}

function findExceededLimit(
  { codec, version }: MessageVersion,
  body: Uint8Array,
  limits: DecodeLimits,
) {
  try {
    codec.decode(body, version, { limits });
    return "";
  } catch (error) {
    if (error instanceof DecodeError && error.reason.startsWith("limit")) return error.reason;
    throw error;
  }
}

/**
 * Fills the first `sections` tagged sections of a body with 1,024 unknown fields of
 * `size` bytes each. All have the same one-byte tag, which decoders accept.
 */
export function withTags(
  target: MessageVersion,
  body: Uint8Array,
  sections: number,
  size: number,
): Uint8Array {
  const counts = scan(target.plan, body, true).sites.filter(({ kind }) => kind === "tag count");
  const tagged = [100, size, ...new Array(size).fill(1)];
  const section = [...varint(1024), ...new Array(1024).fill(tagged).flat()];
  const bytes = [...body];
  for (const { offset } of counts.slice(0, sections).reverse()) bytes.splice(offset, 1, ...section);
  return Uint8Array.from(bytes);
}
