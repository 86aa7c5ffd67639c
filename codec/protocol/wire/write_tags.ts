// Writers for the tagged fields (KIP-482) at the end of a struct. Known and unknown fields are
// merged, because the protocol requires ascending tags.

import type { TagReader } from "./read_tags.ts";
import { Reader, type TaggedField } from "./reader.ts";
import { writeUvarint } from "./write.ts";
import { isEmptyList } from "./write_list.ts";
import { append, byteCount, isBytes, type Writer } from "./writer.ts";

const MAX_TAG = 2_147_483_646;

type Tags = readonly TaggedField[] | undefined;

/** Appends the tagged fields of a struct whose schema defines none. */
export function writeUnknownTags(w: Writer, unknown: Tags): void {
  if (unknown === undefined) w.bytes[w.reserve(1)] = 0;
  else writeUnknownTagSection(w, unknown);
}

// A separate function, so that `writeUnknownTags` stays small enough for V8 to inline.
function writeUnknownTagSection(w: Writer, unknown: Tags): void {
  writeTagsBefore(w, writeTagCount(w, unknown, 0));
}

/** Throws if a struct has unknown tagged fields in a version that is not flexible. */
export function requireNoTags(w: Writer, unknown: Tags): void {
  if (hasNoTags(unknown)) return;
  w.at("unknownTaggedFields");
  if (!Array.isArray(unknown)) throw w.typeError("array", unknown);
  throw w.error("this version does not support tagged fields");
}

/** Returns whether `unknownTaggedFields` is absent or empty. */
export function hasNoTags(unknown: unknown): boolean {
  return unknown === undefined || isEmptyList(unknown);
}

/**
 * Appends the total number of tagged fields, of which `known` are defined by the schema. Returns
 * the unknown ones sorted by tag, for `writeTagsBefore`.
 */
export function writeTagCount(w: Writer, unknown: Tags, known: number): Tags {
  if (unknown === undefined) {
    writeUvarint(w, known);
    return undefined;
  }
  const sorted = sortTags(w, unknown);
  writeUvarint(w, known + sorted.length);
  return sorted;
}

/** Appends the unknown fields whose tag is below `next`, by default all, and returns the rest. */
export function writeTagsBefore(w: Writer, sorted: Tags, next?: number): Tags {
  return sorted && writeSortedTags(w, sorted, next);
}

// A separate function, so that `writeTagsBefore` stays small enough for V8 to inline.
function writeSortedTags(w: Writer, sorted: readonly TaggedField[], next = MAX_TAG + 1): Tags {
  let i = 0;
  for (; i < sorted.length && sorted[i]!.tag < next; i++) writeUnknownTag(w, sorted[i]!);
  if (i === sorted.length) return undefined;
  if (sorted[i]!.tag !== next) return sorted.slice(i);
  w.at("unknownTaggedFields");
  throw w.error(`tag ${next} belongs to a known field in this version; set that field instead`);
}

/**
 * Like `writeTagsBefore`, for a tag that only a proposal defines. An unknown field may have that tag
 * if the proposed field is not set, and if a decoder would not take the one for the other.
 */
export function writeTagsBeforeProposed<T>(
  w: Writer,
  sorted: readonly TaggedField[],
  tag: number,
  isSet: boolean,
  read: TagReader<T>,
  version?: number, // The generator passes it if `read` needs it.
): Tags {
  const data = sorted.find((field) => field.tag === tag)?.data;
  if (!data || read(new Reader(data), {} as T, tag, version!, data.length)) {
    return writeSortedTags(w, sorted, tag);
  }
  if (!isSet) return sorted;
  w.at("unknownTaggedFields");
  throw w.error(`tag ${tag} belongs to a known field that is set; omit one of them`);
}

/** Starts a known tagged field. Returns the offset of its size, for `endTag`. */
export function startTag(w: Writer, tag: number): number {
  writeUvarint(w, tag);
  return w.reserve(1); // Most sizes fit in one byte.
}

/**
 * Fills in the size of a tagged field, and moves the value if the size needs more than one byte.
 */
export function endTag(w: Writer, start: number): void {
  const from = start + 1;
  const size = w.position - from;
  if (size < 128) {
    w.bytes[start] = size;
    return;
  }
  const extra = size < 16_384 ? 1 : size < 2_097_152 ? 2 : size < 268_435_456 ? 3 : 4;
  w.reserve(extra);
  w.copyDeferred();
  const end = w.position;
  w.bytes.copyWithin(from + extra, from, from + size);
  w.position = start;
  writeUvarint(w, size);
  w.position = end;
}

function sortTags(w: Writer, unknown: readonly TaggedField[]): readonly TaggedField[] {
  w.at("unknownTaggedFields");
  if (!Array.isArray(unknown)) throw w.typeError("array", unknown);
  // Decoded fields are in order, and `Array.from` and `sort` would take longer than writing them.
  const list: TaggedField[] = [];
  let isSorted = true;
  for (let i = 0; i < unknown.length; i++) {
    list[i] = checkTag(w, unknown[i], i);
    isSorted &&= i === 0 || list[i - 1]!.tag < list[i]!.tag;
  }
  if (isSorted) return list;
  list.sort((a, b) => a.tag - b.tag);
  for (let i = 1; i < list.length; i++) {
    const { tag } = list[i]!;
    if (tag === list[i - 1]!.tag) throw w.error(`tag ${tag} appears twice`);
  }
  return list;
}

function checkTag(w: Writer, field: TaggedField, i: number): TaggedField {
  w.enterStruct(i, field);
  const { tag, data } = field; // Read once, since a getter could return another value later.
  if (!Number.isInteger(tag) || tag < 0 || tag > MAX_TAG) {
    throw w.typeErrorAt("tag", `integer from 0 to ${MAX_TAG}`, tag);
  }
  if (!isBytes(data)) throw w.typeErrorAt("data", "Uint8Array", data);
  w.up();
  return { tag, data };
}

function writeUnknownTag(w: Writer, { tag, data }: TaggedField): void {
  writeUvarint(w, tag);
  writeUvarint(w, byteCount(data));
  append(w, data);
}
