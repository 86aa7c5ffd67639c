// Reading the tagged section at the end of a struct.

import { TAG_COST, VIEW_COST } from "./costs.ts";
import type { DecodeLimits } from "./limits.ts";
import { createLengthError, emptyBytes, readUvarintOf } from "./read.ts";
import { formatByteCount, overLimit, type Reader, type TaggedField } from "./reader.ts";

/** Reads one known tagged field into its struct; false if `tag` is not known in this version. */
export type TagReader<T> = (r: Reader, m: T, tag: number, version: number) => boolean;

/** A struct that may carry unknown tagged fields. */
interface Tagged {
  unknownTaggedFields?: readonly TaggedField[];
}

/** Reads the section: known fields go through `read` into `m`, the others are kept beside them. */
export function readTags<T extends Tagged>(
  r: Reader,
  m: T,
  read?: TagReader<T>,
  version?: number,
): void {
  if (r.bytes[r.position] === 0) r.position++;
  else someTags(r, m, read, version!); // given wherever `read` takes one
}

function someTags<T extends Tagged>(
  r: Reader,
  m: T,
  read: TagReader<T> | undefined,
  version: number,
): void {
  r.at("taggedFields");
  const start = r.position;
  const n = readUvarintOf(r, 31);
  if (n * 2 > r.end - r.position) throw createLengthError(r, start, n, "array", 2);
  const known: number[] = [];
  for (let i = 0; i < n; i++) {
    const at = r.position;
    const tag = readUvarintOf(r, 31);
    const sizeAt = r.position;
    const size = readUvarintOf(r, 32);
    const p = r.position;
    if (size > r.end - r.position) throw createLengthError(r, sizeAt, size, "bytes");
    if (known.includes(tag)) {
      throw r.error("tag-duplicate", at, `tag ${tag} once`, `tag ${tag} twice`);
    }
    if (read?.(r, m, tag, version)) known.push(tag);
    else keepUnknown(r, tag, size, (m.unknownTaggedFields ??= []) as TaggedField[]);
    if (r.position - p !== size) {
      throw r.error("tag-size", sizeAt, formatByteCount(r.position - p), formatByteCount(size));
    }
    r.at("taggedFields");
  }
}

function keepUnknown(r: Reader, tag: number, size: number, kept: TaggedField[]): void {
  checkLimit(r, "unknownTagsPerStruct", 1_024, kept.length + 1);
  checkLimit(r, "unknownTags", 4_096, ++r.unknownTags);
  checkLimit(r, "unknownTagSize", 2 ** 17, size);
  checkLimit(r, "unknownTagBytes", 2 ** 20, r.unknownTagBytes += size);
  r.charge(size === 0 ? TAG_COST : TAG_COST + VIEW_COST, 1);
  const p = r.take(size, "unknown");
  kept.push({ tag, data: size === 0 ? emptyBytes(r) : r.bytes.subarray(p, p + size) });
}

function checkLimit(r: Reader, limit: keyof DecodeLimits, byDefault: number, n: number): void {
  const { [limit]: most = byDefault } = r.limits;
  if (!(n <= most)) throw overLimit(r, limit);
}
