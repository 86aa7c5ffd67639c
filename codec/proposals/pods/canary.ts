import {
  aBoolean,
  anInteger,
  type Check,
  required,
  validateOptions,
} from "../../protocol/options/validate.ts";
import { MAX_INT32 } from "./cluster.ts";
import type { PlacementRules } from "./isolation.ts";

/** Accepts a valid `canary.pod.name`. */
export const aPodName: Check = {
  expected: "a non-empty string",
  test: (value) => typeof value === "string" && value !== "",
};

/**
 * The options of {@linkcode canaryPartitioner} and {@linkcode canaryAssignor}.
 *
 * @experimental
 */
export interface CanaryOptions {
  /** `canary.partition.interval`. Below 1, no partition is a canary. */
  readonly interval: number;
  /** Whether this producer or consumer is a canary. */
  readonly canary: boolean;
}

/** Throws an `OptionsError` if an option is missing, unknown or out of range. */
export function validateCanaryOptions(options: CanaryOptions): void {
  const interval = required(anInteger(-MAX_INT32 - 1)); // Any int32. Below 1, it disables canaries.
  validateOptions(options, { interval, canary: required(aBoolean) });
}

/**
 * Returns whether a partition is a canary. With an interval of 5, the canaries are 4, 9, 14 and so
 * on.
 *
 * @param interval `canary.partition.interval`. With 1, every partition is a canary; below 1, none is.
 * @experimental
 */
export function isCanary(partition: number, interval: number): boolean {
  return interval > 0 && partition % interval === interval - 1;
}

/**
 * Returns the placement rules that confine canary partitions to the canary pod. Pass them to
 * {@linkcode placePartitions}, {@linkcode auditPlacement} or {@linkcode planReassignment}.
 *
 * @param options `interval` is `canary.partition.interval`, where 0 disables canaries. `pod` is
 *   `canary.pod.name` and defaults to `"canary-broker"`.
 * @throws {OptionsError} If the interval is negative or not an int32, or the pod name is empty.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { canaryRules } from "kafka-wire/pods";
 *
 * const belongsToPod = canaryRules({ interval: 5 }).get("canary-broker")!;
 * assert.equal(belongsToPod(9), true);
 * ```
 *
 * @experimental
 */
export function canaryRules(
  options: { readonly interval: number; readonly pod?: string | undefined },
): PlacementRules {
  validateOptions(options, {
    interval: required(anInteger(0)),
    pod: aPodName,
  });
  const { interval, pod = "canary-broker" } = options;
  return new Map(interval === 0 ? [] : [[pod, (partition) => isCanary(partition, interval)]]);
}
