/** Bounds on what one decode may build. The error for one that is exceeded names it. NaN allows nothing. */
export interface DecodeLimits {
  /**
   * Bytes of heap the decoded message may take, by the reader's own arithmetic.
   * Default 64 KiB + min(64 × input, 256 MiB); more than 1 GiB counts as that. Exceeded: `limit-memory`.
   */
  readonly budget: number;
  /** Array elements and unknown tagged fields together. Default 1,000,000; more than 16,000,000 counts as that. */
  readonly elements: number;
  /** Unknown tagged fields of one struct. Default 1,024. */
  readonly unknownTagsPerStruct: number;
  /** Unknown tagged fields of the whole message. Default 4,096. */
  readonly unknownTags: number;
  /** Bytes of one unknown tagged field. Default 131,072. */
  readonly unknownTagSize: number;
  /** Bytes of all unknown tagged fields of the message. Default 1,048,576. */
  readonly unknownTagBytes: number;
}

/** The budget for an input of `length` bytes where none is given. */
export function defaultBudget(length: number): number {
  return 65_536 + Math.min(64 * length, 2 ** 28);
}
