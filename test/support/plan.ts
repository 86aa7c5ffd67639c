// A model of the wire layout of each message version, derived from its shape and independent of the
// generated codecs. Tests use it to build messages and to predict their bytes.

import { findShape, messages } from "../../codec/protocol/catalog/mod.ts";
import type { Shape, StructShape } from "../../codec/protocol/json/mod.ts";
import type { FieldShape } from "../../codec/protocol/json/shape.ts";
import type { MessageCodec } from "../../codec/protocol/wire/mod.ts";
import { AllTagsCodec } from "./synthetic/all_tags.ts";
import { allTagsShape } from "./synthetic/all_tags.ts";
import { KitchenCodec } from "./synthetic/kitchen.ts";
import { kitchenShape } from "./synthetic/kitchen.ts";
import { NullableTaggedCodec } from "./synthetic/nullable_tagged.ts";
import { nullableTaggedShape } from "./synthetic/nullable_tagged.ts";
import { PrimCodec } from "./synthetic/prim.ts";
import { primShape } from "./synthetic/prim.ts";

/** One version of one message. */
export interface MessageVersion {
  /** For example, "MetadataResponse v12". */
  readonly name: string;
  readonly codec: MessageCodec;
  readonly version: number;
  readonly plan: Plan;
}

/** The layout of a struct in one version. */
export interface Plan {
  /** All fields of all versions, in the order of the schema. */
  readonly fields: readonly PlannedField[];
  /** The untagged fields of this version, in wire order. */
  readonly body: readonly PlannedField[];
  /** The tagged fields of this version, by ascending tag. */
  readonly tagged: readonly PlannedField[];
  /** Whether the struct ends in a tagged section. */
  readonly flexible: boolean;
  /** The minimum encoded size in bytes. */
  readonly min: number;
}

/** The layout of a field in one version. */
export interface PlannedField {
  readonly name: string;
  readonly type: FieldShape["type"];
  readonly list: boolean;
  /** Whether the version has the field. */
  readonly present: boolean;
  readonly nullable: boolean;
  /** Whether its length or count is a varint. */
  readonly compact: boolean;
  /** Its tag, or -1 if it is not tagged. */
  readonly tag: number;
  /** Whether only a proposal defines its tag, so that a value of another type is an unknown field. */
  readonly proposed: boolean;
  /** The default value. */
  readonly default: unknown;
  /** Whether the schema declares a default, so that callers may omit the field. */
  readonly optional: boolean;
  /** Whether any value is dropped silently in versions that lack the field. */
  readonly ignorable: boolean;
  /** The minimum encoded size of an array element in bytes. */
  readonly min: number;
  readonly struct: Plan | undefined;
}

/**
 * Shapes have no tags. These are the ones that differ from the field's index among the tagged
 * fields.
 */
const OUT_OF_ORDER: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  PartitionChangeRecord: { directories: 8, eligibleLeaderReplicas: 6, lastKnownElr: 7 },
  TransactionLogValue: { nextProducerEpoch: 3, clientTransactionVersion: 2 },
};

/** Fields that keep their classic length in flexible versions. */
const NEVER_COMPACT: Readonly<Record<string, string>> = {
  RequestHeader: "clientId",
  Kitchen: "oldS",
};

const SYNTHETIC: readonly [MessageCodec, Shape][] = [
  [AllTagsCodec, allTagsShape],
  [KitchenCodec, kitchenShape],
  [NullableTaggedCodec, nullableTaggedShape],
  [PrimCodec, primShape],
];

const FIXED: Partial<Record<FieldShape["type"], number>> = {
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

let all: readonly MessageVersion[] | undefined;

/** Returns every version of every Kafka message. */
export function allMessageVersions(): readonly MessageVersion[] {
  return all ??= messages.flatMap(listVersions);
}

/** Returns every version of the synthetic messages, which cover cases that Kafka's do not. */
export function syntheticMessageVersions(): MessageVersion[] {
  return SYNTHETIC.flatMap(([codec]) => listVersions(codec));
}

function listVersions(codec: MessageCodec): MessageVersion[] {
  const versions: MessageVersion[] = [];
  for (let version = codec.minVersion; version <= codec.maxVersion; version++) {
    versions.push(getMessageVersion(codec, version));
  }
  return versions;
}

const cache = new Map<string, MessageVersion>();

/** Returns the model of one message version. */
export function getMessageVersion(codec: MessageCodec, version: number): MessageVersion {
  const name = `${codec.name} v${version}`;
  let model = cache.get(name);
  if (!model) {
    model = { name, codec, version, plan: new Planner(codec, version).struct(getShape(codec)) };
    cache.set(name, model);
  }
  return model;
}

function getShape({ name }: MessageCodec): Shape {
  const shape = SYNTHETIC.find(([codec]) => codec.name === name)?.[1] ?? findShape(name);
  if (!shape) throw new Error(`Cannot find the shape of ${name}`);
  return shape;
}

class Planner {
  readonly #message: string;
  readonly #version: number;
  readonly #flexible: boolean;

  constructor({ name, flexibleFrom }: MessageCodec, version: number) {
    this.#message = name;
    this.#version = version;
    this.#flexible = flexibleFrom !== null && version >= flexibleFrom;
  }

  struct({ fields: shapes }: StructShape): Plan {
    const numbered = shapes.filter((f) => f.tagged !== undefined);
    const fields = shapes.map((f) => this.#field(f, numbered.indexOf(f)));
    const body = fields.filter((f) => f.present && f.tag < 0);
    const tagged = fields.filter((f) => f.present && f.tag >= 0).sort((a, b) => a.tag - b.tag);
    const min = body.reduce((sum, f) => sum + minSize(f), this.#flexible ? 1 : 0);
    return { fields, body, tagged, flexible: this.#flexible, min };
  }

  #field(f: FieldShape, index: number): PlannedField {
    const compact = this.#flexible && NEVER_COMPACT[this.#message] !== f.name;
    const struct = f.struct && this.struct(f.struct);
    const element = { type: f.type, list: false, compact, nullable: false, struct };
    return {
      ...element,
      name: f.name,
      list: f.array === true,
      present: isInRange(f.versions, this.#version),
      nullable: isInRange(f.nullable, this.#version),
      tag: isInRange(f.tagged, this.#version) ? findTag(this.#message, f.name, index) : -1,
      proposed: f.name === "pod",
      default: getDefault(f, struct),
      optional: f.default !== undefined,
      ignorable: f.ignorable === true,
      min: f.array ? minSize(element) : 0,
    };
  }
}

/** Returns the tag of a field, given its index among the struct's tagged fields. */
export function findTag(message: string, field: string, index: number): number {
  return OUT_OF_ORDER[message]?.[field] ?? index;
}

function isInRange(range: FieldShape["versions"] | undefined, version: number): boolean {
  return range !== undefined && range[0] <= version && version <= range[1];
}

function getDefault(f: FieldShape, struct: Plan | undefined): unknown {
  if (f.default === null) return null;
  if (f.array) return [];
  if (f.default !== undefined) return f.type === "int64" ? BigInt(f.default) : f.default;
  switch (f.type) {
    case "bool":
      return false;
    case "int64":
      return 0n;
    case "string":
      return "";
    case "uuid":
      return "AAAAAAAAAAAAAAAAAAAAAA";
    case "bytes":
      return new Uint8Array(0);
    case "records":
      return null;
    case "struct":
      return Object.fromEntries(struct!.fields.map((field) => [field.name, field.default]));
    default:
      return 0;
  }
}

type Sized = Pick<PlannedField, "type" | "list" | "compact" | "nullable" | "struct">;

function minSize({ type, list, compact, nullable, struct }: Sized): number {
  if (list) return compact ? 1 : 4;
  if (type === "struct") return nullable ? 1 : struct!.min;
  if (type === "string") return compact ? 1 : 2;
  return FIXED[type] ?? (compact ? 1 : 4);
}

/** Returns the encoded size of a fixed-size type, or 0 for other types. */
export function fixedSize(type: FieldShape["type"]): number {
  return FIXED[type] ?? 0;
}
