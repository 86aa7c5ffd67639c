// What a creation is charged, in bytes of heap: about what V8 spends without pointer compression. Structs are
// charged with the list they are in, by a figure of the generator. Views and tagged fields are charged twice what
// they take: since the budget is 64 times the input, many of a byte or two end within 32 times.
//
// This file imports nothing, so that bundlers put the numbers where they are used.

/** A string, without its characters. */
export const STRING_COST = 24;
/** The entry of `invalidText` for a string that is not UTF-8. */
export const REPLACED_COST = 256;
/** The text of a uuid. */
export const UUID_COST = 48;
/** An int64. */
export const BIGINT_COST = 24;
/** A view of the input. */
export const VIEW_COST = 208;
/** An unknown tagged field, without its view. */
export const TAG_COST = 84;
/** A list, without its elements. */
export const LIST_COST = 48;
/** The place of an element in its list. */
export const SLOT_COST = 8;
/** A list that grows to five elements has room for seventeen. */
export const GROWTH_COST = 96;
