// Remembers which arrays a consumer has delivered as batches, to notice when an application passes
// one back after emptying it. It is in this folder because the producer's `transaction` needs the
// check too, and the producer does not import the consumers.

const batches = /* @__PURE__ */ new WeakSet<object>();

/**
 * Returns the array in which a batch is delivered. It is a copy, because the application may sort
 * or empty it.
 */
export function createBatch<Item>(records: readonly Item[]): Item[] {
  const batch = records.slice();
  batches.add(batch);
  return batch;
}

/**
 * Throws if the application passes back a delivered batch that it has emptied, for example with
 * `splice`. It probably means the records that the batch used to have, and treating the batch as an
 * empty list could lose them.
 *
 * @throws {TypeError} If `given` is a delivered batch that is empty now.
 */
export function rejectEmptiedBatch(action: string, given: unknown): void {
  if (!Array.isArray(given) || given.length > 0 || !batches.has(given)) return;
  throw new TypeError(
    `Cannot ${action}: the records have been removed from their batch. Remove them from a copy.`,
  );
}
