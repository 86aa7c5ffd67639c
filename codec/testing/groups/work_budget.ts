/** The steps that one request may take. They last well under a second. */
const MAX_STEPS = 10_000_000;
const STEPS_PER_BYTE = 4;

/** Limits the time that one request spends on matching names and assigning partitions. */
export class WorkBudget {
  #remaining = MAX_STEPS;

  /**
   * Accounts for steps that are each about as long as a map lookup.
   *
   * @throws {RangeError} If the budget is used up, which closes the client's connection.
   */
  spend(steps: number): void {
    this.#remaining -= steps;
    if (this.#remaining >= 0) return;
    throw new RangeError(
      "The request is too large for the fake cluster. Use a simpler regular expression, or " +
        "fewer members, topics, partitions or prefixed ACLs.",
    );
  }

  /** Accounts for decoding subscriptions or assignments, which the limits on a request miss. */
  spendOnDecoding(messages: readonly Uint8Array[]): void {
    for (const { length } of messages) this.spend(STEPS_PER_BYTE * length);
  }
}
