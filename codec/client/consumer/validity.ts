/**
 * A position from the group, a lookup or a Fetch is `trusted`. The target of a seek is `sought`
 * until a Fetch succeeds there. If it is beyond the known end, a commit has it checked first:
 *
 *   sought -> checkingSeek -> seekConfirmed
 *                 ^    '----> seekBeyondEnd    The log may grow, so the next commit checks again.
 *                 '---------------'
 *
 * With `autoOffsetReset: "none"`, a position stays where it is after OFFSET_OUT_OF_RANGE. That error
 * does not say on which side of the log the position is, so a commit has that checked too:
 *
 *   outOfRange -> checkingStart -> expired     Retention has passed the position.
 *                      '---------> rejected    The log ends before the position.
 *
 * `checkingStartOnce` is the same check for the automatic commits. Nobody waits for those, so after
 * a failure it goes back to `outOfRange`, and leaves the leader's connection to other partitions.
 */
type State = "trusted" | SeekState | OutOfRangeState | "expired" | "rejected";
type SeekState = typeof SEEK_STATES[number];
type OutOfRangeState = typeof OUT_OF_RANGE_STATES[number];

const SEEK_STATES = [
  "sought",
  "checkingSeek",
  "seekBeyondEnd",
  "seekConfirmed",
  "seekRejected",
] as const;
const OUT_OF_RANGE_STATES = ["outOfRange", "checkingStart", "checkingStartOnce"] as const;

/**
 * What the leader has said about a partition's position, which decides whether it may be committed.
 *
 * If the group stored an offset beyond the end of the log, its next consumer would skip the records
 * that are written up to there. An offset below the start of the log skips nothing that exists.
 */
export class Validity {
  #state: State = "trusted";

  /** Whether the position is the target of a seek, and no Fetch has succeeded there yet. */
  get isSought(): boolean {
    return this.#isIn(...SEEK_STATES);
  }

  /** Whether the leader has yet to accept or reject the target of a seek. */
  get isUnconfirmed(): boolean {
    return this.#isIn("sought", "checkingSeek", "seekBeyondEnd");
  }

  get isCheckingSeek(): boolean {
    return this.#state === "checkingSeek";
  }

  get isBeyondEnd(): boolean {
    return this.#state === "seekBeyondEnd";
  }

  /** Whether the position is not in the log, and it is not known on which side. */
  get isOutOfRange(): boolean {
    return this.#isIn(...OUT_OF_RANGE_STATES);
  }

  get isCheckingStart(): boolean {
    return this.#isIn("checkingStart", "checkingStartOnce");
  }

  /** Whether the position must not be committed, and the loop gets a `NO_OFFSET` error. */
  get isRejected(): boolean {
    return this.#isIn("rejected", "seekRejected");
  }

  /** Is called when the partition has a new position, or a Fetch has succeeded at the old one. */
  trust(): void {
    this.#state = "trusted";
  }

  handleSeek(): void {
    this.#state = "sought";
  }

  reject(): void {
    this.#state = this.isSought ? "seekRejected" : "rejected";
  }

  /**
   * Is called when the leader has answered a Fetch with OFFSET_OUT_OF_RANGE. Each new loop repeats
   * that Fetch, which does not change an earlier result.
   */
  handleOutOfRange(awaitsAutomaticCommit: boolean): void {
    if (this.isSought) this.reject();
    else if (this.#state === "trusted") {
      this.#state = awaitsAutomaticCommit ? "checkingStartOnce" : "outOfRange";
    }
  }

  /** Makes the fetcher ask the leader, until it answers, for a commit that is waiting. */
  requestCheck(): void {
    if (this.isUnconfirmed) this.#state = "checkingSeek";
    else if (this.isOutOfRange) this.#state = "checkingStart";
  }

  handleLogEnd(position: bigint, end: bigint): void {
    if (this.isCheckingSeek) this.#state = position > end ? "seekBeyondEnd" : "seekConfirmed";
  }

  handleLogStart(position: bigint, start: bigint): void {
    if (this.isOutOfRange) this.#state = position < start ? "expired" : "rejected";
  }

  /** Is called when a request has failed for another reason. A later commit can check again. */
  handleFailure(isTransient: boolean): void {
    const isRetried = this.#state === "checkingStart" && isTransient;
    if (this.isCheckingStart && !isRetried) this.#state = "outOfRange";
  }

  #isIn(...states: State[]): boolean {
    return states.includes(this.#state);
  }
}
