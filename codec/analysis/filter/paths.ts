// Checks a path such as `message.topics[0].name` against the schemas, and reads it from an event.

import type { CaptureEvent } from "../../capture/event.ts";
import type { FieldShape, StructShape } from "../../protocol/json/shape.ts";
import { consumerProtocolAssignmentShape } from "../../protocol/messages/consumer-protocol-assignment.ts";
import { consumerProtocolSubscriptionShape } from "../../protocol/messages/consumer-protocol-subscription.ts";
import { CONSUMER_PROTOCOL_FIELDS } from "../../capture/kafka/consumer_protocol.ts";
import { getBodies, isStruct, listRecordEvents } from "../event_fields.ts";
import { filterError, resolveName, type Token, unexpected } from "./tokenizer.ts";

/** A path that at least one schema has. */
export interface FieldPath {
  /** Each step is an array index, or the spellings of a field name, which may differ in case. */
  readonly steps: readonly (number | readonly string[])[];
  /** The fields that the path leads to in the various schemas. */
  readonly fields: readonly FieldShape[];
}

const versions = [0, 32_767] as const;

/** The field for unknown tagged fields, which every struct can have. */
const UNKNOWN_TAGGED_FIELDS: FieldShape = {
  name: "unknownTaggedFields",
  type: "struct",
  array: true,
  versions,
  struct: {
    fields: [{ name: "tag", type: "uint32", versions }, { name: "data", type: "bytes", versions }],
  },
};

const CONSUMER_PROTOCOL_SHAPES: Readonly<Record<string, StructShape>> = {
  consumerSubscription: consumerProtocolSubscriptionShape,
  consumerAssignment: consumerProtocolAssignmentShape,
};

/**
 * Parses a word that starts with `message.`, and returns `undefined` for any other word.
 *
 * @throws {OptionsError} If the path is malformed, or none of `shapes` has it.
 */
export function parsePath(token: Token, shapes: readonly StructShape[]): FieldPath | undefined {
  const [root, ...segments] = token.text.split(".");
  if (segments.length === 0 || root!.toLowerCase() !== "message") return undefined;
  const steps: FieldPath["steps"][number][] = [];
  let structs = shapes;
  let fields: readonly FieldShape[] = [];
  let column = token.column + root!.length + 1;
  for (const segment of segments) {
    const [, text, index] = /^(\w+)(?:\[(\d{1,9})\])?$/.exec(segment) ?? [];
    if (text === undefined) throw unexpected(token, "a path such as message.topics[0].name");
    const candidates = structs.flatMap(listFields);
    const names = candidates.map(({ name }) => name);
    const name = resolveName({ kind: "word", text, column }, "message field", names).toLowerCase();
    fields = candidates.filter((field) =>
      field.name.toLowerCase() === name && (index === undefined || field.array)
    );
    if (fields.length === 0) throw filterError(column, `"${text}" is not an array`);
    steps.push([...new Set(fields.map(({ name }) => name))]);
    if (index !== undefined) steps.push(Number(index));
    structs = fields.flatMap(({ struct }) => struct ?? []);
    column += segment.length + 1;
  }
  return { steps, fields };
}

/** Returns the fields of a schema, and those that decoding adds. */
function listFields({ fields }: StructShape): FieldShape[] {
  const decoded = fields.flatMap(({ name, type }): FieldShape[] => {
    const target = type === "bytes" ? CONSUMER_PROTOCOL_FIELDS.get(name)?.name : undefined;
    if (target === undefined) return [];
    const version: FieldShape = { name: "version", type: "int16", versions };
    const struct = { fields: [version, ...CONSUMER_PROTOCOL_SHAPES[target]!.fields] };
    return [{ name: target, type: "struct", versions, struct }];
  });
  return [...fields, ...decoded, UNKNOWN_TAGGED_FIELDS];
}

/** Returns the values at a path in an event. An array without an index matches every element. */
export function readPath(event: CaptureEvent, { steps }: FieldPath): unknown[] {
  let values: readonly unknown[] = [event, ...listRecordEvents(event)].flatMap(getBodies);
  for (const step of steps) {
    values = typeof step === "number"
      ? values.flatMap((value) => Array.isArray(value) ? value.slice(step, step + 1) : [])
      : values.flat().filter(isStruct).flatMap((struct) =>
        step.filter((name) => Object.hasOwn(struct, name)).map((name) => struct[name])
      );
  }
  return values.flat();
}
