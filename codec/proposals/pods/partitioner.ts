import { murmur2 } from "../../client/toolkit/partitioner.ts";
import { aBoolean, anInteger, required, validateOptions } from "../../protocol/options/validate.ts";
import { isBytes } from "../../protocol/wire/mod.ts";
import { anInterval, countCanaries } from "./canary.ts";
import { MAX_INT32 } from "./cluster.ts";

/**
 * Returns a partitioner for one topic. It sends the records of a canary producer to canary
 * partitions, and those of any other producer to the remaining partitions. If either set is empty,
 * it uses all partitions, so that the producer can always write.
 *
 * If the topic has canaries, **keys map to different partitions than with Kafka's default
 * partitioner**. To keep the records of a key in order, every producer must partition this way.
 *
 * The partitioner takes the key's bytes, or an int32 such as your own hash or a counter for records
 * without a key. It throws a `TypeError` for any other value. It returns the `partition`, the set
 * that it chose `among`, and the `defaultPartition` that Kafka's default partitioner would use.
 *
 * @param options `partitions` is the topic's partition count, `interval` is
 *   `canary.partition.interval`, and `canary` is whether this producer is a canary.
 * @throws {OptionsError} If an option is missing, unknown or out of range.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { createPartitioner } from "kafka-wire/pods";
 *
 * const partitioner = createPartitioner({ partitions: 12, interval: 5, canary: true });
 * const { partition } = partitioner(new TextEncoder().encode("order-1"));
 * assert.ok(partition === 4 || partition === 9);
 * ```
 */
export function createPartitioner(
  options: { readonly partitions: number; readonly interval: number; readonly canary: boolean },
): (key: Uint8Array | number) => {
  readonly partition: number;
  readonly among: "canary" | "main" | "all";
  readonly defaultPartition: number;
} {
  validateOptions(options, {
    partitions: required(anInteger(1)),
    interval: anInterval(),
    canary: required(aBoolean),
  });
  const { partitions, interval, canary } = options;
  const canaryCount = countCanaries(partitions, interval);
  const mainCount = partitions - canaryCount;

  return (key) => {
    const hash = hashKey(key) & MAX_INT32; // Kafka's Utils.toPositive
    const defaultPartition = hash % partitions;
    if (canaryCount === 0 || mainCount === 0) {
      return { partition: defaultPartition, among: "all", defaultPartition };
    }
    if (canary) {
      const partition = (hash % canaryCount + 1) * interval - 1;
      return { partition, among: "canary", defaultPartition };
    }
    // Skip one canary after every `interval - 1` regular partitions.
    const index = hash % mainCount;
    const partition = index + Math.floor(index / (interval - 1));
    return { partition, among: "main", defaultPartition };
  };
}

function hashKey(key: Uint8Array | number): number {
  if (isBytes(key)) return murmur2(key);
  if (Number.isInteger(key)) return key;
  // The key may be sensitive, so report only its type.
  throw new TypeError(`Invalid key: expected a Uint8Array or an integer, found ${typeof key}`);
}
