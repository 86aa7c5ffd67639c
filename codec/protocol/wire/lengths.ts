// How a string, bytes or an array say how long they are.

/** The length is a uvarint, one more than it is, 0 for null: the form of flexible versions. */
export const COMPACT = true;
/** The length is an int16 for a string and an int32 otherwise, −1 for null. */
export const CLASSIC = false;
/** The most bytes of a string, in either form. */
export const MAX_STRING = 32_767;
