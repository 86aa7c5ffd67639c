// The consumers and the producer both need this module, and neither imports the other.

const batches = /* @__PURE__ */ new WeakSet<object>();

/** Returns an array for the application, which may sort or empty it. */
export function createBatch<Item>(records: readonly Item[]): Item[] {
  const batch = records.slice();
  batches.add(batch);
  return batch;
}

/**
 * Rejects a delivered batch that has been emptied. An application that has moved the records out of
 * a batch may still mean all of them, and doing nothing could lose them.
 *
 * @throws {TypeError} If `given` is a batch that is empty now.
 */
export function rejectEmptiedBatch(action: string, given: unknown): void {
  if (!Array.isArray(given) || given.length > 0 || !batches.has(given)) return;
  throw new TypeError(
    `Cannot ${action}: the records have been removed from their batch. Remove them from a copy.`,
  );
}
