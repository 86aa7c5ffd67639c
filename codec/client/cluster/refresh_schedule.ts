import type { ClusterEngine } from "./engine.ts";

/** A metadata request that is in flight. */
export interface Refresh {
  readonly requestId: number;
  /** Whether the request lists every topic in use, rather than only the new ones. */
  readonly isFull: boolean;
}

/**
 * Decides when metadata is refreshed and for which topics, like the Java client's `Metadata` class.
 *
 * A full refresh asks for every topic in use. A partial refresh asks only for the topics that are
 * missing from the cache, or that an `addTopics` command has named.
 *
 * At most one refresh is in flight, and the next one waits at least `retryBackoffMs`. That delay
 * grows while refreshes fail or return nothing new (KIP-580). A refresh for a new topic does not
 * wait.
 */
export class RefreshSchedule {
  readonly #engine: ClusterEngine;

  /** The topics of `useTopics` and `addTopics`, or `null` for all topics. */
  #explicitTopics: Set<string> | null = new Set();
  /** The topics that calls have named in a `{ leader }` route, and when each was last used. */
  readonly #routedTopics = new Map<string, number>();
  /** The topics for the next partial refresh. */
  readonly #newTopics = new Set<string>();

  #needsFull = true;
  #needsPartial = false;
  #inFlight: Refresh | undefined;
  /**
   * Whether another refresh must follow the one in flight. `ifUnchanged` means only if the one in
   * flight turns out to bring nothing new.
   */
  #followUp: "no" | "ifUnchanged" | "always" = "no";
  #endedCount = 0;
  #lastFullSuccessCount = 0;

  #dueSinceMs: number | undefined;
  #lastEndMs = -Infinity;
  #lastFullSuccessMs = -Infinity;
  #failures = 0;
  #failureDelayMs = 0;
  #unchangedResponses = 0;
  #unchangedDelayMs = 0;

  constructor(engine: ClusterEngine) {
    this.#engine = engine;
  }

  get inFlight(): Refresh | undefined {
    return this.#inFlight;
  }

  /** The number of refreshes that have succeeded or failed. */
  get endedCount(): number {
    return this.#endedCount;
  }

  /**
   * The value that `endedCount` will have when the next refresh has ended. A refresh that is
   * already in flight does not count as the next, because its response may be out of date.
   */
  get nextEndedCount(): number {
    return this.#endedCount + (this.#inFlight ? 2 : 1);
  }

  /** The value that `endedCount` had after the latest full refresh that succeeded. */
  get lastFullSuccessCount(): number {
    return this.#lastFullSuccessCount;
  }

  /**
   * When the client started trying to refresh. Failed attempts do not reset it. It is `undefined`
   * from a successful refresh until the next one is due.
   */
  get dueSinceMs(): number | undefined {
    return this.#dueSinceMs;
  }

  /**
   * How many refreshes in a row have returned nothing new. The count starts again at the periodic
   * refresh after `metadataMaxAgeMs`, which is not expected to bring anything new.
   */
  get unchangedResponses(): number {
    return this.#unchangedResponses;
  }

  /** When the next refresh is due. */
  get dueMs(): number {
    if (this.#engine.settings.onlyNode) return Infinity;
    const expiryMs = this.#lastFullSuccessMs + this.#engine.settings.metadataMaxAgeMs;
    const isRequested = this.#needsFull || this.#needsPartial;
    const requestedMs = isRequested ? this.#lastEndMs + this.#unchangedDelayMs : Infinity;
    return Math.max(this.#lastEndMs + this.#failureDelayMs, Math.min(expiryMs, requestedMs));
  }

  /** Whether a refresh should be sent now. */
  get isDue(): boolean {
    return !this.#inFlight && this.#engine.nowMs >= this.dueMs;
  }

  /** Whether the next refresh must list every topic in use. */
  get isNextFull(): boolean {
    return this.#needsFull || !this.#needsPartial || this.#isExpired;
  }

  get #isExpired(): boolean {
    return this.#engine.nowMs >= this.#lastFullSuccessMs + this.#engine.settings.metadataMaxAgeMs;
  }

  /**
   * Requests a full refresh. If a full refresh is already in flight and returns something new, no
   * further request is sent.
   */
  requestRefresh(): void {
    if (!this.#inFlight) this.#needsFull = true;
    else if (this.#followUp === "no") this.#followUp = "ifUnchanged";
  }

  /**
   * Requests a full refresh for a `refreshMetadata` command. Unlike `requestRefresh`, it always
   * causes a new request, even if one is in flight.
   */
  forceRefresh(): void {
    this.#resetUnchanged();
    if (this.#inFlight) this.#followUp = "always";
    else this.#needsFull = true;
  }

  /** Requests a partial refresh that includes this topic. */
  requestTopic(topic: string): void {
    this.#newTopics.add(topic);
    this.#needsPartial = true;
  }

  /** Applies a `useTopics` command. */
  useTopics(topics: readonly string[] | null): void {
    if (topics !== null) {
      for (const topic of topics) this.#requestIfNew(topic);
    } else if (this.#explicitTopics !== null) {
      this.#skipBackoff();
      this.requestRefresh();
    }
    this.#explicitTopics = topics && new Set(topics);
  }

  /** Applies an `addTopics` command to one of its topics. */
  addTopic(topic: string): void {
    this.#explicitTopics?.add(topic);
    this.requestTopic(topic);
    this.#skipBackoff();
  }

  /** Records that a call is routed to a partition of `topic`. */
  touchTopic(topic: string): void {
    this.#requestIfNew(topic);
    this.#routedTopics.set(topic, this.#engine.nowMs);
  }

  isInUse(topic: string): boolean {
    return (this.#explicitTopics?.has(topic) ?? true) || this.#routedTopics.has(topic);
  }

  #requestIfNew(topic: string): void {
    if (this.isInUse(topic)) return;
    this.requestTopic(topic);
    this.#skipBackoff();
  }

  /**
   * Stops fetching metadata for the topics that no call has been routed to for `metadataMaxIdleMs`.
   * A topic stays if a call to it is still pending.
   */
  expireIdleTopics(listPendingTopics: () => Iterable<string>): void {
    const { nowMs } = this.#engine;
    const countBefore = this.#routedTopics.size;
    for (const [topic, usedMs] of this.#routedTopics) {
      if (usedMs <= nowMs - this.#engine.settings.metadataMaxIdleMs) {
        this.#routedTopics.delete(topic);
      }
    }
    if (this.#routedTopics.size === countBefore) return;
    for (const topic of listPendingTopics()) this.#routedTopics.set(topic, nowMs);
  }

  /** Returns the topics for a refresh, or `null` for all topics. */
  listTopics(isFull: boolean): readonly string[] | null {
    if (!isFull) return [...this.#newTopics];
    if (this.#explicitTopics === null) return null;
    return [...new Set([...this.#explicitTopics, ...this.#routedTopics.keys()])];
  }

  recordDue(): void {
    this.#dueSinceMs ??= this.#engine.nowMs;
  }

  recordSent(requestId: number, isFull: boolean): void {
    if (this.#isExpired) this.#resetUnchanged();
    this.#inFlight = { requestId, isFull };
    if (isFull) this.#needsFull = false;
    this.#needsPartial = false;
    this.#newTopics.clear();
  }

  /**
   * Records that the refresh in flight has succeeded, and decides whether another is needed.
   *
   * @param hasChanged Whether the response had anything new. If not, the backoff grows.
   * @param topics The topics that the response has described.
   */
  recordSuccess(hasChanged: boolean, topics: readonly { readonly name: string }[]): void {
    const { isFull } = this.#inFlight!;
    const needsFollowUp = this.#followUp === "always" ||
      this.#followUp === "ifUnchanged" && !(isFull && hasChanged);
    this.#recordEnd();
    if (isFull) {
      this.#lastFullSuccessMs = this.#engine.nowMs;
      this.#lastFullSuccessCount = this.#endedCount;
    }
    this.#needsFull = needsFollowUp || !isFull && this.#needsFull;
    for (const { name } of topics) this.#newTopics.delete(name);
    this.#needsPartial = this.#newTopics.size > 0;
    this.#dueSinceMs = undefined;
    this.#failures = 0;
    this.#failureDelayMs = this.#computeBackoff(0);
    if (hasChanged) this.#resetUnchanged();
    else this.#unchangedDelayMs = this.#computeBackoff(this.#unchangedResponses++);
  }

  recordFailure(): void {
    this.#recordEnd();
    this.#resetUnchanged();
    this.#failureDelayMs = this.#computeBackoff(this.#failures++);
    this.#needsFull = true;
  }

  /** Abandons the refresh in flight and makes a full one due immediately, for a rebootstrap. */
  reset(): void {
    if (this.#inFlight) this.#recordEnd();
    this.#skipBackoff();
    this.#dueSinceMs = this.#engine.nowMs;
    this.#failures = 0;
    this.#needsFull = true;
  }

  #recordEnd(): void {
    this.#inFlight = undefined;
    this.#followUp = "no";
    this.#lastEndMs = this.#engine.nowMs;
    this.#endedCount++;
  }

  #skipBackoff(): void {
    this.#lastEndMs = -Infinity;
    this.#resetUnchanged();
  }

  #resetUnchanged(): void {
    this.#unchangedResponses = 0;
    this.#unchangedDelayMs = 0;
  }

  /** Returns a backoff of at least 1 ms, so that time advances between two refreshes. */
  #computeBackoff(attempts: number): number {
    return Math.max(this.#engine.getRetryBackoffMs(attempts), 1);
  }
}
