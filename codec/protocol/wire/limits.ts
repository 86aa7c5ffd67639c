/**
 * Limits on what one decode call may allocate, as a defence against hostile input.
 *
 * Exceeding `budget` throws a `DecodeError` with reason `"limit-memory"`. For `elements`, the
 * reason is `"limit"`. A limit of `NaN` behaves like 0.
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
   * above 16,000,000 are treated as 16,000,000. A non-nullable array of up to eight int32 values,
   * such as a partition's replicas, does not count.
   */
  readonly elements?: number | undefined;
}

/** The highest values that the limits can have. */
export const MAX_LIMITS = { budget: 1_073_741_824, elements: 16_000_000 } as const;

/**
 * The default limits, for a caller whose users cannot change them. With this very object, and not a
 * copy of it, errors name no option.
 */
export const FIXED_LIMITS: DecodeLimits = {};

/** Returns the default of `limits.budget` for an input of `length` bytes. */
export function defaultBudget(length: number): number {
  return 65_536 + Math.min(64 * length, 2 ** 28);
}

/** Returns the value of `limits.elements` that is in effect. */
export function getMaxElements({ elements = 1_000_000 }: DecodeLimits): number {
  return Math.min(elements, MAX_LIMITS.elements) || 0;
}
