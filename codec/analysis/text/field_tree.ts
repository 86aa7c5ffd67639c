// Converts a decoded message into a tree of the fields to print.

import { formatNumber } from "../../capture/format.ts";
import { CONSUMER_PROTOCOL_FIELDS } from "../../capture/kafka/consumer_protocol.ts";
import { findErrorCode } from "../../protocol/catalog/error_codes.ts";
import type { FieldShape, StructShape } from "../../protocol/json/shape.ts";
import { ZERO_UUID } from "../../protocol/wire/mod.ts";
import { isErrorCodeField, isStruct, MAX_DEPTH, type Struct } from "../event_fields.ts";
import { formatBytes, formatToken } from "./bytes.ts";
import { formatName, formatString } from "./strings.ts";

/** The fields of a struct, in schema order. */
export type FieldTree = readonly (Leaf | Branch)[];

/** A field that holds a primitive or an array of primitives. */
export interface Leaf {
  readonly name: string;
  readonly text: string;
}

/** A field that holds a struct or an array of structs. */
export interface Branch {
  readonly name: string;
  /** The struct, or the first elements of the array. */
  readonly items: readonly FieldTree[];
  /** The length of the array. Absent for a single struct. */
  readonly total?: number;
}

/** What is known about a message apart from its fields. */
export interface MessageContext {
  readonly version?: number | undefined;
  /**
   * Without a shape, field names and values are used to guess which fields are at their default.
   */
  readonly shape?: StructShape | undefined;
  /** Topic names by topic ID. */
  readonly topicNames?: Readonly<Record<string, string>> | undefined;
}

/** The maximum number of array elements to keep. More would never fit on a line. */
const MAX_ELEMENTS = 12;
const MAX_UNABBREVIATED_ELEMENTS = 8;
const ABBREVIATED_ELEMENTS = 6;

/** Properties that decoders add to the fields of the schema. */
const DECODER_PROPERTIES = ["unknownTaggedFields", "invalidText"];

/** The value of an authorized operations field that the client did not request. */
const AUTHORIZED_OPERATIONS_OMITTED = -2_147_483_648;

/** The fields that are printed in full, because they often differ only at the end. */
const NAME_FIELD =
  /^(?:name|host|key|leader|reason|groups?|(?:group|member|transactional)Ids?)$|[tT]opic(?:Names?|s)?$|Name$/;

/** The booleans that hold a decision, so that `false` says as much as `true`. */
const DECISION_FIELD = /^(?:committed|transactionResult|voteGranted)$/;

// Used when there is no shape: arrays for which null means "all", and a message's main array.
const NULL_MEANS_ALL = /^(?:topics|users|owners)$/;
const MAIN_ARRAY =
  /^(?:topics|groups|responses|results|brokers|resources|members|listeners|entries)$/;

/** Returns the fields of a message, without those that are at their default or are empty. */
export function buildFieldTree(message: object, context: MessageContext): FieldTree {
  return buildStruct(message as Struct, context.shape, context, 0);
}

function buildStruct(
  struct: Struct,
  shape: StructShape | undefined,
  context: MessageContext,
  depth: number,
): FieldTree {
  const tree: (Leaf | Branch)[] = [];
  for (const [name, field] of listFields(struct, shape, context.version)) {
    const value = struct[name];
    if (!isWorthPrinting(name, value, field, depth)) continue;
    const buildChild = (child: Struct) => buildStruct(child, field?.struct, context, depth + 1);
    if (Array.isArray(value)) {
      const elements: unknown[] = value.slice(0, MAX_ELEMENTS);
      if (elements.length > 0 && elements.every(isStruct) && depth < MAX_DEPTH) {
        tree.push({ name, items: elements.map(buildChild), total: value.length });
      } else {
        const texts = elements.map((element) => formatPrimitive(name, element, context));
        tree.push({ name, text: formatList(texts, value.length, ",") });
      }
    } else if (isStruct(value)) {
      const child = depth < MAX_DEPTH ? buildChild(value) : [];
      if (child.length > 0) tree.push({ name, items: [child] });
    } else if (value instanceof Uint8Array && field?.type === "bytes") {
      tree.push({ name, text: formatToken(value) });
    } else {
      tree.push({ name, text: formatPrimitive(name, value, context) });
    }
  }

  const tags = formatTaggedFields(struct);
  if (tags !== undefined) tree.push({ name: "unknownTaggedFields", text: tags });
  return tree;
}

/** Returns the fields that a struct has in a version. Decoded contents replace their bytes. */
export function listFields(
  struct: Struct,
  shape: StructShape | undefined,
  version = 0,
): (readonly [name: string, field?: FieldShape])[] {
  const fields: (readonly [string, FieldShape?])[] = [];
  const add = (name: string, field?: FieldShape) => {
    const decoded = CONSUMER_PROTOCOL_FIELDS.get(name)?.name;
    if (decoded === undefined || !(decoded in struct)) fields.push(field ? [name, field] : [name]);
  };
  if (shape === undefined) {
    for (const name in struct) if (!DECODER_PROPERTIES.includes(name)) add(name);
    return fields;
  }
  for (const field of shape.fields) {
    if (field.versions[0] <= version && version <= field.versions[1]) add(field.name, field);
  }
  if ("consumerSubscription" in struct) add("consumerSubscription");
  if ("consumerAssignment" in struct) add("consumerAssignment");
  return fields;
}

/** Returns the unknown tagged fields of a struct, or `undefined` if it has none. */
export function formatTaggedFields({ unknownTaggedFields: tags }: Struct): string | undefined {
  if (!Array.isArray(tags) || tags.length === 0) return undefined;
  return formatList(tags.slice(0, MAX_ELEMENTS).map(formatTaggedField), tags.length, ", ");
}

/** Returns whether a field differs from its default, or is empty in a way that carries meaning. */
export function isWorthPrinting(
  name: string,
  value: unknown,
  field: FieldShape | undefined,
  depth: number,
): boolean {
  if (value === undefined) return false;
  if (value === null) {
    // A null array can carry meaning, such as "all topics".
    if (field) return field.array === true && field.default !== null;
    return depth === 0 && NULL_MEANS_ALL.test(name);
  }
  if (Array.isArray(value)) {
    if (value.length > 0) return true;
    // An empty array can carry meaning at the top level ("no groups") or if the default is null.
    if (field) return field.default === null || depth === 0 && field.tagged === undefined;
    return depth === 0 && MAIN_ARRAY.test(name);
  }
  if (isErrorCodeField(name) || name === "throttleTimeMs") return value !== 0;
  if (value === false && DECISION_FIELD.test(name)) return true;
  const defaultValue = field?.default;
  if (defaultValue !== undefined) {
    // A shape may give the default of an int64 as a number.
    return value !== (typeof value === "bigint" ? BigInt(defaultValue!) : defaultValue);
  }
  if (!field && value === AUTHORIZED_OPERATIONS_OMITTED) return false;
  if (!field && /epoch$|^generationId$/i.test(name) && (value === -1 || value === -1n)) {
    return false;
  }
  if (value instanceof Uint8Array) return value.length > 0;
  // 0 is printed, because it is a valid ID, index or offset.
  return value !== false && value !== "" && value !== ZERO_UUID;
}

/** Returns the value of a field that is not a struct or an array. */
export function formatPrimitive(
  name: string,
  value: unknown,
  { topicNames }: MessageContext,
): string {
  if (typeof value === "number" && isErrorCodeField(name)) {
    return findErrorCode(value)?.name ?? `${value}`;
  }
  if (value instanceof Uint8Array) return `(${formatNumber(value.length)} bytes)`;
  if (typeof value === "object" && value !== null) return "{…}";
  if (typeof value !== "string") return `${value}`;
  if (NAME_FIELD.test(name)) return formatName(value);
  const hasName = topicNames && /^topicIds?$/.test(name) && Object.hasOwn(topicNames, value);
  return hasName ? `${value}(${formatString(topicNames[value]!)})` : formatString(value);
}

function formatTaggedField(field: unknown): string {
  if (!isStruct(field)) return "?";
  const { tag, data } = field;
  return `tag ${tag} ${data instanceof Uint8Array ? formatBytes(data) : formatString(`${data}`)}`;
}

/** Returns `[1,2,3]` for a short array, or `[1,2,3,4,5,6 … 14 more]` for a long one. */
export function formatList(elements: readonly string[], total: number, separator: string): string {
  if (total <= MAX_UNABBREVIATED_ELEMENTS) return `[${elements.join(separator)}]`;
  const shown = elements.slice(0, ABBREVIATED_ELEMENTS);
  return `[${shown.join(separator)} … ${formatNumber(total - shown.length)} more]`;
}
