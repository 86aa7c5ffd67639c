/** The follower that a partition is read from. `Followers` keeps it up to date. */
export interface Follower {
  readonly nodeId: number;
  /** When to let the leader choose again. */
  readonly leaseEndMs: number;
  /** The end that the follower has last reported, or -1. */
  end: bigint;
  /** The leader's end when the follower last caught up, and when that was. */
  expectedEnd: bigint;
  caughtUpMs: number;
}

/** Which broker receives the requests of one partition, and when the next one may be sent. */
export class Replicas {
  #leaderId = -1;
  #leaderEpoch = -1;
  /** The epoch of the leader that is known to have the same records up to the position (KIP-320). */
  #validatedEpoch = -1;
  #follower: Follower | undefined;
  #failures = 0;
  #retryAtMs = -Infinity;

  get leaderId(): number {
    return this.#leaderId;
  }

  get leaderEpoch(): number {
    return this.#leaderEpoch;
  }

  /** The follower that the leader has chosen for this position (KIP-392). */
  get follower(): Follower | undefined {
    return this.#follower;
  }

  /** The broker to fetch from. */
  get sourceId(): number {
    return this.#follower?.nodeId ?? this.#leaderId;
  }

  /** Whether the leader has yet to confirm the position. */
  get hasNewLeader(): boolean {
    return this.#leaderEpoch > this.#validatedEpoch;
  }

  /** How many requests have failed in a row. */
  get failures(): number {
    return this.#failures;
  }

  get retryAtMs(): number {
    return this.#retryAtMs;
  }

  setLeader(leaderId: number, leaderEpoch: number): void {
    if (leaderId === this.#leaderId && leaderEpoch === this.#leaderEpoch) return;
    this.#leaderId = leaderId;
    this.#leaderEpoch = leaderEpoch;
    this.#follower = undefined;
    this.#retryAtMs = -Infinity;
  }

  setFollower(follower: Follower | undefined): void {
    this.#follower = follower;
  }

  confirmPosition(): void {
    this.#validatedEpoch = this.#leaderEpoch;
  }

  /** Forgets whatever applied only to the previous position. */
  handleMove(): void {
    this.#follower = undefined;
    this.#validatedEpoch = -1;
    this.#retryAtMs = -Infinity;
  }

  handleFailure(retryAtMs: number): void {
    this.#failures++;
    this.#retryAtMs = retryAtMs;
  }

  handleSuccess(): void {
    this.#failures = 0;
  }
}
