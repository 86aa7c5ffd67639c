// Readers for the tagged fields (KIP-482) at the end of a struct.

import { EMPTY_TAG_COST, TAG_COST, TAG_LIST_COST } from "./constants.ts";
import { createLengthError, emptyBytes, readUvarintBits } from "./read.ts";
import { formatByteCount, type Reader, type TaggedField } from "./reader.ts";

/** Reads a known tagged field into `m`. Returns `false` if this version does not define `tag`. */
export type TagReader<T> = (r: Reader, m: T, tag: number, version: number) => boolean;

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
    if (read?.(r, m, tag, version)) known.push(tag);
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
