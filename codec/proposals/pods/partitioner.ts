import { type Partitioner, partitionForKey } from "../../client/producer/partitioner.ts";
import { type CanaryOptions, isCanary, validateCanaryOptions } from "./canary.ts";
import { MAX_PARTITIONS } from "./cluster.ts";

/**
 * Returns a `partitioner` for a producer. It sends the records of a canary producer to canary
 * partitions, and those of any other producer to the remaining partitions. If a topic has none of
 * the producer's kind, it uses all partitions, so that the producer can always write.
 *
 * If a topic has canaries, **keys map to different partitions than with Kafka's default
 * partitioner**. To keep the records of a key in order, every producer must partition this way.
 *
 * For a record without a key, the partitioner returns all eligible partitions. It throws a
 * `RangeError` unless the partition count is from 1 to 1,000,000.
 *
 * @throws {OptionsError} If an option is missing, unknown or out of range.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { canaryPartitioner } from "kafka-wire/pods";
 *
 * const partitioner = canaryPartitioner({ interval: 5, canary: true });
 * assert.deepEqual(partitioner({ topic: "orders", key: null, value: null }, 12), [4, 9]);
 * ```
 *
 * @experimental
 */
export function canaryPartitioner(options: CanaryOptions): Partitioner {
  validateCanaryOptions(options);
  const { interval, canary } = options;
  const eligibleByCount = new Map<number, readonly number[]>();

  return ({ topic, key }, partitionCount) => {
    let eligible = eligibleByCount.get(partitionCount);
    if (eligible === undefined) {
      if (
        !Number.isInteger(partitionCount) || partitionCount < 1 || partitionCount > MAX_PARTITIONS
      ) {
        throw new RangeError(
          `Invalid partition count of topic "${topic}": expected an integer from 1 to ` +
            `${MAX_PARTITIONS}, found ${partitionCount}`,
        );
      }
      const all = Array.from({ length: partitionCount }, (_, partition) => partition);
      const own = all.filter((partition) => isCanary(partition, interval) === canary);
      eligible = own.length > 0 ? own : all;
      eligibleByCount.set(partitionCount, eligible);
    }
    return key === null ? eligible : eligible[partitionForKey(key, eligible.length)]!;
  };
}
