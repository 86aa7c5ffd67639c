// What makes a partition hot. Producers show that by what they send, and consumers by how fast the
// ends of the logs advance.

/**
 * A hot partition has this many times the records of the average other partition, and half this
 * many times those of the second busiest.
 */
const MIN_RATIO = 4;

export const HOT_PARTITION_ADVICE: string =
  "Look for a dominant key, and for a producer that sets the partition itself. Choose a key with " +
  "more distinct values; more partitions do not spread one key.";

/**
 * Returns whether a partition's load is far above the `others` of its topic. `partitions` is the
 * number of all of them, including those without any load.
 */
export function isHot(load: number, others: readonly number[], partitions: number): boolean {
  const rest = others.reduce((sum, other) => sum + other, 0);
  return partitions > 1 && load >= MIN_RATIO * rest / (partitions - 1) &&
    others.every((other) => load >= MIN_RATIO / 2 * other);
}
