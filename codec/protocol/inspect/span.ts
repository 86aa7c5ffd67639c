import type { Path } from "../wire/errors.ts";

/**
 * A range of bytes and its meaning. Spans form a tree: a struct contains its fields, and a field
 * contains its parts, such as the length and data of a string.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { traceMessage } from "kafka-wire/inspect";
 * import { HeartbeatResponseCodec } from "kafka-wire/messages/heartbeat";
 *
 * const { spans } = traceMessage(HeartbeatResponseCodec, Uint8Array.of(0, 0, 0, 0, 0, 27), 1);
 * const { start, end, path, type, value } = spans.at(-1)!;
 * assert.deepEqual([start, end, path, type, value], [4, 6, ["errorCode"], "int16", 27]);
 * ```
 *
 * @experimental
 */
export interface Span {
  /** The offset of the first byte, relative to the traced input. */
  readonly start: number;
  /** The offset after the last byte. */
  readonly end: number;
  /**
   * The field within the header or body, as a `DecodeError` would report it. The parts of a field
   * share its path. A struct's tagged section ends in `taggedFields`, and an unknown tagged field
   * ends in `unknownTaggedFields` and an index.
   */
  readonly path: Path;
  /** The wire type. A span with role `"data"` has the type of its field. */
  readonly type:
    | "bool"
    | "int8"
    | "int16"
    | "uint16"
    | "int32"
    | "uint32"
    | "int64"
    | "float64"
    | "uuid"
    | "uvarint"
    | "string"
    | "compact string"
    | "bytes"
    | "compact bytes"
    | "records"
    | "compact records"
    | "array"
    | "compact array"
    | "struct"
    | "tagged fields"
    | "unknown tagged field"
    | "frame";
  /**
   * The purpose of the bytes.
   *
   * - `field`: a whole field, element, struct or frame, including its parts
   * - `length`: the length of a string, bytes field or frame
   * - `count`: the number of array elements or tagged fields
   * - `presence`: the marker before a nullable struct
   * - `tag`, `size`: the two varints before a tagged field
   * - `data`: the value that follows a length, or a tag and size
   */
  readonly role: "field" | "length" | "count" | "presence" | "tag" | "size" | "data";
  /** The section of the frame. `"frame"` covers the frame itself and its size prefix. */
  readonly part: "frame" | "header" | "body";
  /** The index of the enclosing span, or -1 for the root. */
  readonly parent: number;
  /**
   * The decoded value, or the number in a length, count, tag or size. Structs, arrays and bytes have
   * no value unless they are `null`. Secrets are not masked.
   */
  readonly value?: number | bigint | boolean | string | null;
}
