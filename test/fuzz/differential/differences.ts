/** The known differences between this library and Kafka 4.4's generated classes. */
export const DIFFERENCES = {
  trailing: "Kafka ignores trailing bytes",
  highBits: "Kafka ignores the bits above 2^32 in the fifth byte of a varint",
  compactNull: "Kafka reads the compact string length 0xFFFFFFFF as null",
  classicNull: "Kafka reads the string length -2 as null",
  descending: "Kafka cannot re-encode unknown tags in descending order",
  knownTwice: "Kafka accepts a known tag twice, and keeps the last value",
  tagSize: "Kafka ignores the size of a known tagged field",
  earlyTag: "Kafka rejects a known tag in a version that lacks it",
  marker: "Kafka reads a tagged nullable struct as null if its marker is 2^31 or more",
  tagNumber: "Kafka accepts tags of 2^31 or more",
  utf8: "Kafka replaces invalid UTF-8",
  surrogate: "Kafka replaces a surrogate in UTF-8 with one U+FFFD",
  nan: "Kafka preserves the payload of a float64 NaN",
  otherCompactNull: "Kafka reads any other compact length above 2^31 as null",
  otherClassicNull: "Kafka reads any other negative length as null",
  pod: "Kafka 4.4 treats the Pod field of KIP-1095 as an unknown tag",
} as const;

/** One known difference. */
export type Difference = typeof DIFFERENCES[keyof typeof DIFFERENCES];

/** Thrown for a mismatch that no known difference explains. */
export class MismatchError extends Error {}
