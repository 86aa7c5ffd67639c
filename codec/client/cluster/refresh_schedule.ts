import type { ClusterEngine } from "./engine.ts";
import type { NeededTopics, RefreshScope } from "./inputs.ts";

/**
 * The most topics in a request that creates topics. A broker creates all the missing topics of a
 * request together, and refuses to create more than 10,000 partitions at once.
 */
const MAX_TOPICS_TO_CREATE = 100;

/**
 * What a metadata request asks for:
 *
 * - `full`: every topic in use.
 * - `partial`: the topics that are missing from the cache, or that a command has named.
 * - `create`: missing topics that the broker should create. That permission applies to a whole
 *   request, so the other kinds never give it. They would recreate a topic that has been deleted.
 */
export type RefreshKind = "full" | "partial" | "create";

/** A metadata request that is in flight. */
export interface Refresh {
  readonly requestId: number;
  readonly kind: RefreshKind;
  /** The topics that the response should mention. */
  readonly expectedTopics: readonly string[];
}

/**
 * Decides when metadata is refreshed and for which topics, like the Java client's `Metadata` class.
 *
 * At most one refresh is in flight, and the next one waits at least `retryBackoffMs`. That delay
 * grows while refreshes fail or return nothing new (KIP-580). A refresh for a new topic does not
 * wait, and neither does one that creates topics.
 */
export class RefreshSchedule {
  readonly #engine: ClusterEngine;

  /** The topics of `useTopics` and `addTopics`, or `null` for all topics. */
  #explicitTopics: Set<string> | null = new Set();
  /** Which topics the client is interested in while `#explicitTopics` is `null`. */
  #needed: NeededTopics | undefined;
  /** The topics that calls have named in a `{ leader }` route, and when each was last used. */
  readonly #routedTopics = new Map<string, number>();
  /** The topics for the next partial refresh. */
  readonly #newTopics = new Set<string>();
  readonly #topicsToCreate = new Set<string>();

  #needsFull = true;
  #needsPartial = false;
  #inFlight: Refresh | undefined;
  /**
   * Whether another refresh must follow the one in flight. `ifUnchanged` means only if the one in
   * flight turns out to bring nothing new.
   */
  #followUp: "no" | "ifUnchanged" | "always" = "no";
  #endedCount = 0;
  #lastSuccessCount = 0;
  #lastFullSuccessCount = 0;

  #dueSinceMs: number | undefined;
  #lastEndMs = -Infinity;
  /** Whether the next full or partial refresh skips the backoff, also after one in flight. */
  #isUrgent = false;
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

  /** The value that `endedCount` had after the latest full or partial refresh that succeeded. */
  get lastSuccessCount(): number {
    return this.#lastSuccessCount;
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
    if (isRequested && this.#isUrgent || this.#topicsToCreate.size > 0) return -Infinity;
    const requestedMs = isRequested ? this.#lastEndMs + this.#unchangedDelayMs : Infinity;
    return Math.max(this.#lastEndMs + this.#failureDelayMs, Math.min(expiryMs, requestedMs));
  }

  /** Whether a refresh should be sent now. */
  get isDue(): boolean {
    return !this.#inFlight && this.#engine.nowMs >= this.dueMs;
  }

  get nextKind(): RefreshKind {
    if (this.#topicsToCreate.size > 0) return "create";
    return this.#needsFull || !this.#needsPartial || this.#isExpired() ? "full" : "partial";
  }

  #isExpired(): boolean {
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
  useTopics(topics: readonly string[] | null, needed?: NeededTopics): void {
    this.#needed = needed;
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

  /** Applies the scope of a `refreshMetadata` command. */
  addScope({ topics, topicsToCreate, isRetry }: RefreshScope): void {
    if (!isRetry) { for (const topic of topics) this.addTopic(topic); }
    for (const topic of topicsToCreate) this.#topicsToCreate.add(topic);
  }

  /** Records that a call is routed to a partition of `topic`. */
  touchTopic(topic: string): void {
    this.#requestIfNew(topic);
    this.#routedTopics.set(topic, this.#engine.nowMs);
  }

  isInUse(topic: string): boolean {
    return (this.#explicitTopics?.has(topic) ?? true) || this.#routedTopics.has(topic);
  }

  /**
   * Requests another refresh for a topic that a response has left out or reported an error for, if
   * the client needs that topic. A response for all topics also has those of other applications,
   * whose partitions can be offline for days.
   */
  retryTopic(topic: string): void {
    // A response for all topics silently leaves out those that are deleted or denied. Only a
    // request by name tells them apart, and it is also much cheaper to repeat.
    if (this.#needed?.names.has(topic)) return this.requestTopic(topic);
    const isUsed = this.#explicitTopics?.has(topic) ?? this.#needed?.matches(topic);
    if (isUsed || this.#routedTopics.has(topic)) this.requestRefresh();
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
  listTopics(kind: RefreshKind): readonly string[] | null {
    if (kind === "create") return [...this.#topicsToCreate].slice(0, MAX_TOPICS_TO_CREATE);
    if (kind === "partial") return [...this.#newTopics];
    if (this.#explicitTopics === null) return null;
    return [...new Set([...this.#explicitTopics, ...this.#routedTopics.keys()])];
  }

  recordDue(): void {
    this.#dueSinceMs ??= this.#engine.nowMs;
  }

  recordSent(requestId: number, kind: RefreshKind): void {
    const expectedTopics = this.listTopics(kind) ?? [...this.#needed?.names ?? []];
    this.#inFlight = { requestId, kind, expectedTopics };
    if (kind === "create") {
      for (const topic of expectedTopics) this.#topicsToCreate.delete(topic);
      return;
    }
    if (this.#isExpired()) this.#resetUnchanged();
    if (kind === "full") this.#needsFull = false;
    this.#isUrgent = false;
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
    const { kind } = this.#inFlight!;
    const isFull = kind === "full";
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
    // The broker creates topics after it has responded, so that response is expected to bring
    // nothing new. It also says nothing about the other topics that calls are waiting for.
    if (kind === "create") return;
    this.#lastSuccessCount = this.#endedCount;
    if (hasChanged) this.#resetUnchanged();
    else this.#unchangedDelayMs = this.#computeBackoff(this.#unchangedResponses++);
  }

  recordFailure(): void {
    this.#recordEnd();
    this.#resetUnchanged();
    this.#failureDelayMs = this.#computeBackoff(this.#failures++);
    this.#isUrgent = false;
    // The records for these topics may expire during an outage. Otherwise the producer asks again.
    this.#topicsToCreate.clear();
    this.#needsFull = true;
  }

  /** Abandons the refresh in flight and makes a full one due immediately, for a rebootstrap. */
  reset(): void {
    if (this.#inFlight) this.#recordEnd();
    this.#skipBackoff();
    this.#dueSinceMs = this.#engine.nowMs;
    this.#failures = 0;
    this.#topicsToCreate.clear();
    this.#needsFull = true;
  }

  #recordEnd(): void {
    this.#inFlight = undefined;
    this.#followUp = "no";
    this.#lastEndMs = this.#engine.nowMs;
    this.#endedCount++;
  }

  #skipBackoff(): void {
    this.#isUrgent = true;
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
