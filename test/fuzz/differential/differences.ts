// All that may explain a difference from Kafka's classes, by name.

/** The rows of reliability.md 3 in which Kafka and the library part, and the few other explanations. */
export const ROWS = {
  trailing: "3: trailing bytes",
  highBits: "3: varint bits above 2^32 in byte 5",
  compactNull: "3: compact length 0xFFFFFFFF on a nullable string",
  classicNull: "3: non-flexible nullable string length -2",
  descending: "3: unknown tags descending",
  knownTwice: "3: known tag twice",
  tagSize: "3: known tag whose size disagrees with the content",
  earlyTag: "3: known tag below its tagged version",
  marker: "3: tagged nullable-struct marker >= 2^31",
  tagNumber: "3: tag number >= 2^31",
  utf8: "3: invalid UTF-8",
  surrogate: "3: surrogate in UTF-8",
  nan: "3: float64 NaN payload",
  // Section 3 gives one number for each of these two, and only strings; protocol.md 7.2 gives the whole rule.
  otherCompactNull: "protocol.md 7.2: another compact length > 2^31 on a nullable field",
  otherClassicNull: "protocol.md 7.2: another negative length on a nullable field",
  limit: "4.4: unknown tags of one struct",
  pod: "protocol.md 9.5: Pod is an unknown tag to Kafka 4.4",
} as const;

/** One explanation. */
export type Row = typeof ROWS[keyof typeof ROWS];

/** A difference that nothing explains. */
export class Unexplained extends Error {}
