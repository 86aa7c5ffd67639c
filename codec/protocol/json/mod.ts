/**
 * Converts messages to and from the JSON that Kafka's own tools use, without rounding int64 values.
 *
 * Both functions take the message's shape, such as `metadataResponseShape`, which is exported next
 * to its codec. `findShape` in `kafka-wire/messages` finds a shape by name.
 *
 * @module
 */

// Convert messages to and from Kafka's JSON
export { formatJson } from "./format.ts";
export { parseJson } from "./parse.ts";
export type { FieldShape, Shape, StructShape } from "./shape.ts";
