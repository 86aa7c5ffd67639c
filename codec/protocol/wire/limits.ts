/**
 * Limits on what one decode call may allocate, as a defence against hostile input.
 *
 * Exceeding `budget` throws a `DecodeError` with reason `"limit-memory"`. The other limits use
 * reason `"limit"`. A limit of `NaN` behaves like 0.
 */
export interface DecodeLimits {
  /**
   * The estimated heap size of the decoded message, in bytes. The default is 64 KiB plus 64 times
   * the input size, where the second term is capped at 256 MiB. Values above 1 GiB are treated as 1
   * GiB.
   */
  readonly budget?: number | undefined;
  /**
   * The total number of array elements and unknown tagged fields. The default is 1,000,000. Values
   * above 16,000,000 are treated as 16,000,000.
   */
  readonly elements?: number | undefined;
  /** The number of unknown tagged fields in one struct. The default is 1,024. */
  readonly unknownTagsPerStruct?: number | undefined;
  /** The number of unknown tagged fields in the message. The default is 4,096. */
  readonly unknownTags?: number | undefined;
  /** The size of one unknown tagged field, in bytes. The default is 131,072. */
  readonly unknownTagSize?: number | undefined;
  /** The total size of unknown tagged fields, in bytes. The default is 1,048,576. */
  readonly unknownTagBytes?: number | undefined;
}

/** Returns the default of `limits.budget` for an input of `length` bytes. */
export function defaultBudget(length: number): number {
  return 65_536 + Math.min(64 * length, 2 ** 28);
}

/** Returns the value of `limits.elements` that is in effect. */
export function getMaxElements({ elements = 1_000_000 }: DecodeLimits): number {
  return Math.min(elements, 16_000_000) || 0;
}
