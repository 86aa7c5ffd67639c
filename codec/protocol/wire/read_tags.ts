// Readers for the tagged fields (KIP-482) at the end of a struct.
//
// A tag that only a proposal defines is still free in Kafka, so a later release or a vendor may give
// it to a field of another type. Its bytes are therefore examined before they are read. If they are
// not a value of the proposed type, they stay an unknown tagged field, as they do in Java's client.

import { EMPTY_TAG_COST, MAX_STRING, STRING_COST, TAG_COST, TAG_LIST_COST } from "./constants.ts";
import type { Key } from "./cursor.ts";
import { DecodeError, isOverLimit } from "./errors.ts";
import { createLengthError, emptyBytes, readUvarintBits } from "./read.ts";
import { formatByteCount, Reader, type TaggedField } from "./reader.ts";
import { type DecodeText, decodeText } from "./text.ts";

/**
 * Reads a known tagged field of `size` bytes into `m`. Returns `false`, and reads nothing, if this
 * version does not define `tag`, or if the tag is only proposed and holds something else.
 */
export type TagReader<T> = (r: Reader, m: T, tag: number, version: number, size: number) => boolean;

interface TaggedStruct {
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * Reads the tagged fields of the struct `m`. Known ones are passed to `read`, and the rest are
 * stored in `m.unknownTaggedFields`. The usual empty section takes a fast path that V8 can inline.
 */
export function readTags<T extends TaggedStruct>(
  r: Reader,
  m: T,
  read?: TagReader<T>,
  version?: number,
): void {
  if (r.bytes[r.position] === 0) r.position++;
  else readTagSection(r, m, read, version!); // The generator passes `version` if `read` needs it.
}

function readTagSection<T extends TaggedStruct>(
  r: Reader,
  m: T,
  read: TagReader<T> | undefined,
  version: number,
): void {
  r.at("taggedFields");
  const start = r.position;
  const n = readUvarintBits(r, 31);
  if (n * 2 > r.end - r.position) throw createLengthError(r, start, n, "array", 2);
  const known: number[] = [];
  for (let i = 0; i < n; i++) {
    const tagAt = r.position;
    const tag = readUvarintBits(r, 31);
    const sizeAt = r.position;
    const size = readUvarintBits(r, 32);
    const p = r.position;
    if (size > r.end - r.position) throw createLengthError(r, sizeAt, size, "bytes");
    if (known.includes(tag)) {
      const problem = `tag ${tag} appears twice`;
      throw r.error("tag-duplicate", tagAt, `tag ${tag} once`, `tag ${tag} twice`, problem);
    }
    if (read?.(r, m, tag, version, size)) known.push(tag);
    else readUnknownTag(r, tag, size, (m.unknownTaggedFields ??= []) as TaggedField[]);
    if (r.position - p !== size) {
      const [actual, declared] = [formatByteCount(r.position - p), formatByteCount(size)];
      const problem = `the tagged field declares ${declared}, but its value takes ${actual}`;
      throw r.error("tag-size", sizeAt, actual, declared, problem);
    }
    r.at("taggedFields");
  }
  // Copy the array to free V8's spare capacity of 16 elements. A vendor may add a field to every
  // partition, and that capacity would then be a third of the fields' memory.
  m.unknownTaggedFields &&= m.unknownTaggedFields.slice();
}

function readUnknownTag(r: Reader, tag: number, size: number, fields: TaggedField[]): void {
  if (fields.length === 0) r.charge(TAG_LIST_COST, 0);
  r.charge(size === 0 ? EMPTY_TAG_COST : TAG_COST, 1);
  const p = r.take(size, "unknown");
  fields.push({ tag, data: size === 0 ? emptyBytes(r) : r.bytes.subarray(p, p + size) });
}

/**
 * Reads a proposed field of `size` bytes that is a compact string. Returns `undefined`, and reads
 * nothing, unless encoding that string would give the same bytes.
 *
 * Unlike `isProposedValue`, this needs no second reader and decodes the text once. That matters
 * because every broker in a Metadata response can have a pod.
 */
export function readProposedString(
  r: Reader,
  key: Key,
  size: number,
  decode: DecodeText = decodeText,
): string | undefined {
  // `readUvarint` would throw for some foreign values, and a tracing reader would record it.
  let p = r.position;
  let n = -1;
  let byte = 128;
  for (let scale = 1; byte > 127; scale *= 128) {
    byte = r.bytes[p++] ?? 0;
    n += (byte & 127) * scale;
  }
  // A length that ends in 0 is either null or longer than it needs to be.
  if (byte === 0 || n > MAX_STRING || p + n !== r.position + size) return undefined;
  // In a truncated capture, `r.end` lies beyond the bytes. `take` then reports what is missing.
  const text = p + n > r.bytes.length ? "" : decode(r, p, n);
  if (text !== undefined) {
    r.at(key, "string");
    r.position = p;
    r.charge(STRING_COST + n, 0);
    r.take(n, "string");
  }
  return text;
}

/**
 * Returns whether the next `size` bytes are exactly one value of a proposed field, without reading
 * them. It tries `read` on a separate reader, so that a failure leaves no trace in `r`.
 *
 * @param acceptsNull Whether encoders write null, which they do unless it is the default.
 */
export function isProposedValue(
  r: Reader,
  size: number,
  acceptsNull: boolean,
  read: (r: Reader) => unknown,
): boolean {
  const bytes = r.bytes.subarray(r.position, r.position + size);
  const trial = new Reader(bytes, { limits: { budget: r.budget, elements: r.elements } }, "trial");
  try {
    return (read(trial) !== null || acceptsNull) && trial.position === size;
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    return isOverLimit(error.reason); // Reading the value with `r` then reports the limit.
  }
}
