// This file imports nothing, so that bundlers can inline its constants.

/** Selects the compact length of flexible versions: a uvarint of length + 1, or 0 for null. */
export const COMPACT = true;
/** Selects the classic length: an int16 for strings and an int32 otherwise, or -1 for null. */
export const CLASSIC = false;
/** The maximum length of a string in bytes, in either form. */
export const MAX_STRING = 32_767;
/**
 * The longest array of int32 that does not count towards `limits.elements`. Replica lists would
 * use up that limit at 140,000 partitions. A higher limit is no alternative, because clients and
 * tools use much more memory for a struct than the budget charges for it.
 */
export const MAX_UNCOUNTED_INT32S = 8;
/** The default of many int64 fields. V8 allocates a new bigint each time that it evaluates `-1n`. */
export const MINUS_ONE = -1n;

// The heap bytes charged to `limits.budget` for each decoded value. They approximate what V8
// allocates without pointer compression. The generator computes the cost of each struct.
//
// Views and unknown tagged fields are charged at least twice their size. The default budget is 64
// times the input, so input that consists of many tiny ones is rejected below 32 times its size.

/** The cost of a string, excluding its characters. */
export const STRING_COST = 24;
/** The cost of an entry of `invalidText`. */
export const INVALID_TEXT_COST = 256;
/** The cost of a UUID string. */
export const UUID_COST = 48;
/** The cost of an int64. */
export const BIGINT_COST = 24;
/** The cost of a `Uint8Array` view of the input, with a margin for a small struct around it. */
export const VIEW_COST = 256;
/** The cost of an unknown tagged field without data, and with a view of its data. */
export const EMPTY_TAG_COST = 84;
export const TAG_COST = 310;
/** The cost of adding the array `unknownTaggedFields` to a struct, excluding its elements. */
export const TAG_LIST_COST = 256;
/** The cost of an array, excluding its elements. */
export const LIST_COST = 48;
/** The cost of one array slot. */
export const SLOT_COST = 8;
/** The spare capacity that V8 adds when an array grows from four elements to five. */
export const GROWTH_COST = 96;
