import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { OffsetSpec } from "../../../protocol/enums.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import { ZERO_UUID } from "../../../protocol/wire/mod.ts";
import { ClientError, isTransient } from "../../errors/client_error.ts";
import { toClientError } from "../../errors/causes.ts";
import { coalesce } from "../../context/coalesce.ts";
import type { Wait, Work } from "../../context/status.ts";
import { describePartition } from "../../cluster/partitions.ts";
import { DeadlineTimer } from "../../driver/clock.ts";
import { createResponseError } from "../../errors/response_errors.ts";
import type { Assignment } from "../assignment.ts";
import type { Delivery } from "../delivery/delivery.ts";
import { FetchSession } from "./fetch_session.ts";
import { Followers } from "./followers.ts";
import {
  describeReadError,
  fetchRecords,
  type FetchResult,
  findEpochEnds,
  getResult,
  listOffsets,
  type Outcome,
  type Results,
} from "./leader_requests.ts";
import type { ConsumerContext } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";
import type { Positions } from "./positions.ts";

/** How old the end offset of a partition can get while it is not fetched. Its lag depends on that. */
const MAX_END_OFFSET_AGE_MS = 5_000;
/** How often to look at all partitions. Nothing else visits one that is idle. */
const SWEEP_INTERVAL_MS = 1_000;
/**
 * How often to look for a leader that is as recent as the committed offset. There may be none, if the
 * offset was copied from another cluster.
 */
const MAX_STALE_LEADER_RETRIES = 10;
/** How often to look for a partition that is missing. One broker's metadata can lag behind. */
const MAX_MISSING_RETRIES = 5;

/** The work for one broker, or with the ID -1, for the partitions that have no leader. */
interface Broker {
  readonly nodeId: number;
  readonly session: FetchSession;
  /** The partitions to look at before the next request. The others are idle, or in the session. */
  readonly pending: Set<AssignedPartition>;
  /** When the response to the request in flight is due, or `Infinity` if there is none. */
  dueMs: number;
  /**
   * By how much that response is late, apart from any throttle time. It counts sweeps, which leaves
   * out the time in which the process was paused or blocked, and could not read its sockets.
   */
  silentMs: number;
  lastFetchMs: number;
}

/**
 * Fills the buffers of the assigned partitions, with one request in flight to each broker. A
 * partition first gets a position, then has it confirmed by any new leader, and is then fetched
 * while its buffer is not full, whatever the application is doing.
 *
 * It looks only at the partitions that were passed to `Assignment.markChanged`, so that a Fetch costs
 * the same however many others are idle.
 */
export class Fetcher {
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment;
  readonly #positions: Positions;
  readonly #delivery: Delivery;
  readonly #followers: Followers;
  readonly #timer: DeadlineTimer;
  readonly #brokers = new Map<number, Broker>();
  /** The partitions whose buffers may have records. */
  readonly #filled = new Set<AssignedPartition>();
  /** Since when each partition has been waiting for a request to succeed, if one has failed. */
  readonly #waits = new WeakMap<AssignedPartition, Wait>();
  #sweepMs = -Infinity;
  #isStopped = false;
  /** Whether a full buffer has kept a partition from being fetched. */
  #isHeldBack = false;
  /** Whether it has stopped fetching altogether, because the loops have enough to do. */
  #isSuspended = false;
  /** Whether the buffers had space when it last fetched. That decides the limit of every partition. */
  #hadSpace = true;

  constructor(
    context: ConsumerContext,
    assignment: Assignment,
    positions: Positions,
    delivery: Delivery,
  ) {
    this.#delivery = delivery;
    this.#context = context;
    this.#assignment = assignment;
    this.#positions = positions;
    this.#followers = new Followers(context);
    this.#timer = new DeadlineTimer(context.clock, () => this.#run());
    context.watch(() => this.#listWaiting());
    // It looks for work once the current code has finished.
    const wake = assignment.onChange = coalesce(() => this.#run());
    delivery.onBufferSpace = () => this.#isHeldBack && wake();
    delivery.onWait = () => this.#isSuspended && wake();
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer.set(Infinity);
  }

  /** Returns how far a partition is behind its end, unless no recent response has shown that. */
  getLag({ position, unfinished, endOffset, endOffsetMs }: AssignedPartition): bigint | undefined {
    const { clock, settings } = this.#context;
    const maxAgeMs = 2 * MAX_END_OFFSET_AGE_MS + settings.fetchMaxWaitMs;
    if (position === undefined || clock.nowMs() > endOffsetMs + maxAgeMs) return undefined;
    const { offset = position } =
      [...unfinished].find((it) => it.record && it.state !== "started") ?? {};
    return endOffset! > offset ? endOffset! - offset : 0n;
  }

  /** Copies the leaders from the metadata to these partitions. */
  updateLeaders(partitions: Iterable<AssignedPartition>): void {
    const { view } = this.#context.cluster;
    for (const [topic, ofTopic] of groupBy(partitions, ({ topic }) => topic)) {
      const topicId = view.topicIdOf(topic) ?? ZERO_UUID;
      const leaders = new Map(view.partitionsOf(topic).map((it) => [it.partition, it]));
      for (const partition of ofTopic) {
        const { leaderId = -1, leaderEpoch = -1 } = leaders.get(partition.partition) ?? {};
        if (topicId !== ZERO_UUID) {
          if (topicId !== (partition.topicId ?? topicId)) this.#positions.handleNewTopic(partition);
          partition.topicId = topicId;
          partition.confirmedMs = this.#context.clock.nowMs();
        }
        partition.setLeader(leaderId, leaderEpoch);
      }
    }
    this.#assignment.markChanged(partitions);
  }

  #run(): void {
    const { clock, tasks } = this.#context;
    if (this.#isStopped || tasks.isClosed) return;
    const nowMs = clock.nowMs();
    const { changed } = this.#assignment;
    if (nowMs >= this.#sweepMs) this.#sweep(nowMs);
    const hasSpace = this.#freeSpace();
    this.#isHeldBack = !hasSpace;
    this.#isSuspended = !hasSpace && !this.#isLoopStarved();
    if (!this.#isSuspended && hasSpace !== this.#hadSpace) {
      this.#hadSpace = hasSpace;
      for (const partition of this.#assignment) changed.add(partition);
    }
    for (const partition of changed) this.#distribute(partition);
    tasks.notify();
    changed.clear();
    let wakeMs = this.#sweepMs;
    for (const broker of this.#brokers.values()) {
      if (broker.dueMs === Infinity) {
        wakeMs = Math.min(wakeMs, this.#serve(broker, nowMs, hasSpace));
      }
    }
    this.#timer.set(wakeMs);
  }

  /** Finds the partitions that need attention only because time has passed. */
  #sweep(nowMs: number): void {
    this.#sweepMs = nowMs + SWEEP_INTERVAL_MS;
    for (const broker of this.#brokers.values()) {
      if (broker.dueMs < nowMs) broker.silentMs += SWEEP_INTERVAL_MS;
    }
    for (const partition of this.#assignment) {
      const { follower, refreshEndAtMs = nowMs } = partition;
      if (follower) {
        this.#followers.checkLease(partition, this.#getBroker(follower.nodeId).silentMs, nowMs);
      }
      // This is early enough for a Fetch to confirm the end, which saves asking for it.
      const isDue = refreshEndAtMs < nowMs + 2 * SWEEP_INTERVAL_MS;
      if (isDue || partition.follower !== follower) this.#assignment.changed.add(partition);
    }
  }

  /** Passes a partition that has changed to its leader and its follower. */
  #distribute(partition: AssignedPartition): void {
    const { groupId } = this.#context.settings;
    // This lookup remains after `NO_OFFSET`, and without a group there is no committer to do it.
    if (groupId === undefined && partition.lookup?.type === "committed" && !partition.error) {
      this.#positions.startWithoutOffset(partition);
    }
    if (partition.error || partition.buffer?.error) this.#assignment.readable.add(partition);
    const { leaderId, sourceId, session } = partition;
    if (session?.nodeId !== sourceId) session?.delete(partition);
    this.#getBroker(leaderId).pending.add(partition);
    if (sourceId !== leaderId) this.#getBroker(sourceId).pending.add(partition);
  }

  #getBroker(nodeId: number): Broker {
    let broker = this.#brokers.get(nodeId);
    if (!broker) {
      broker = {
        nodeId,
        // A reader that stops at the end would only take the place of another client's session.
        session: new FetchSession(nodeId, !this.#context.settings.until),
        pending: new Set(),
        dueMs: Infinity,
        silentMs: 0,
        lastFetchMs: -Infinity,
      };
      this.#brokers.set(nodeId, broker);
    }
    return broker;
  }

  /** Sends the most urgent request to a broker that has none in flight. Returns when to look again. */
  #serve(broker: Broker, nowMs: number, hasSpace: boolean): number {
    const { nodeId, session, pending } = broker;
    const ready: AssignedPartition[] = [];
    const unknown: AssignedPartition[] = [];
    const unconfirmed: AssignedPartition[] = [];
    const outdated: AssignedPartition[] = [];
    let wakeMs = Infinity;
    for (const partition of pending) {
      const { status, error, buffer, lookup, leaderId, sourceId, retryAtMs } = partition;
      const isActive = (nodeId === leaderId || nodeId === sourceId) && !error && !buffer?.error &&
        status !== "revoking" && status !== "removed";
      if (!isActive || retryAtMs > nowMs) {
        session.delete(partition);
        if (isActive) wakeMs = Math.min(wakeMs, retryAtMs);
        else pending.delete(partition);
        continue;
      }
      ready.push(partition);
      if (nodeId !== leaderId) continue;
      if (lookup && lookup.type !== "committed") unknown.push(partition);
      else if (partition.needsValidation) unconfirmed.push(partition);
      else if (buffer && (partition.refreshEndAtMs ??= nowMs + MAX_END_OFFSET_AGE_MS) <= nowMs) {
        outdated.push(partition);
      }
    }
    if (nodeId < 0) this.#findLeaders(broker, ready);
    else if (unknown.length > 0) this.#lookUp(broker, unknown);
    else if (unconfirmed.length > 0) this.#validate(broker, unconfirmed);
    else if (outdated.length > 0) this.#refreshEnds(broker, outdated, hasSpace);
    else if (!this.#isSuspended) {
      return Math.min(wakeMs, this.#maybeFetch(broker, ready, nowMs, hasSpace));
    }
    return wakeMs;
  }

  /** Lists the partitions whose last request has failed, or whose broker has yet to respond. */
  *#listWaiting(): Iterable<Work & Wait> {
    const nowMs = this.#context.clock.nowMs();
    for (const partition of this.#assignment) {
      const { status, sourceId, lookup } = partition;
      const wait = this.#waits.get(partition);
      const sinceMs = Math.min(wait?.sinceMs ?? Infinity, this.#getBroker(sourceId).dueMs);
      if (sinceMs > nowMs) continue;
      const isIdle = status === "revoking" || partition.error || partition.isFetched ||
        lookup?.type === "committed" || this.#assignment.isPaused(partition);
      if (isIdle || this.#isStopped || sourceId < 0 && !this.#isExpected(partition)) {
        this.#waits.delete(partition);
        continue;
      }
      const action = `read ${describePartition(partition)}`;
      yield { action, route: { node: sourceId }, sinceMs, error: wait?.error };
    }
  }

  /** Returns whether the buffers are below `fetchMaxBytes`, after dropping paused ones if needed. */
  #freeSpace(): boolean {
    let bytes = 0;
    for (const partition of this.#filled) {
      const size = partition.buffer?.size;
      if (size) bytes += size;
      else this.#filled.delete(partition);
    }
    const { fetchMaxBytes } = this.#context.settings;
    for (const partition of this.#filled) {
      if (bytes < fetchMaxBytes) break;
      if (!this.#assignment.isPaused(partition)) continue;
      bytes -= partition.buffer!.size;
      partition.refetch(partition.position!);
    }
    return bytes < fetchMaxBytes;
  }

  /** Returns whether a loop has nothing to do, because all the buffered records have to wait. */
  #isLoopStarved(): boolean {
    return this.#delivery.isWaiting &&
      [...this.#filled].every((it) => it.buffer!.isEmpty || this.#delivery.isBlocked(it));
  }

  /** Requests the ends of partitions that are paused, full or read from a follower. */
  #refreshEnds(broker: Broker, partitions: readonly AssignedPartition[], hasSpace: boolean): void {
    // If this request fails, the next must be a Fetch.
    for (const partition of partitions) partition.refreshEndAtMs = undefined;
    const queries = partitions.map(({ topic, partition, leaderEpoch }) => (
      { topic, partition, leaderEpoch, timestamp: OffsetSpec.LATEST }
    ));
    const sending = listOffsets(this.#context, { node: broker.nodeId }, queries);
    // The end is no progress for a partition whose Fetch has failed and will be repeated.
    const { maxPartitionFetchBytes } = this.#context.settings;
    const isProgress = (it: AssignedPartition) =>
      !this.#waits.get(it)?.error || !hasSpace || (it.buffer?.bytes ?? 0) >= maxPartitionFetchBytes;
    this.#query(broker, partitions, sending, (partition, { offset }) => {
      // Unlike that of a Fetch, this end goes back only if records are gone (KIP-207).
      if (offset < (partition.stopOffset ?? -1n)) partition.stopOffset = offset;
      partition.endOffset = offset;
      partition.endOffsetMs = this.#context.clock.nowMs();
    }, isProgress);
  }

  /**
   * Updates the session and sends a Fetch, or returns when to consider one again. If the buffers have
   * no space, each partition without records gets only its share of `fetchMaxBytes`.
   */
  #maybeFetch(
    broker: Broker,
    partitions: AssignedPartition[],
    nowMs: number,
    hasSpace: boolean,
  ): number {
    const { nodeId, session, pending } = broker;
    const { maxPartitionFetchBytes, fetchMaxBytes, fetchMaxWaitMs } = this.#context.settings;
    const share = hasSpace ? Infinity : Math.ceil(fetchMaxBytes / this.#assignment.size);
    const open: AssignedPartition[] = [];
    let hasFull = false;
    for (const partition of partitions) {
      const { buffer, sourceId, isFetched } = partition;
      if (!buffer || sourceId !== nodeId || isFetched || this.#assignment.isPaused(partition)) {
        session.delete(partition);
        pending.delete(partition);
      } else if (hasSpace ? buffer.bytes < maxPartitionFetchBytes : buffer.isEmpty) {
        session.set(partition, Math.min(maxPartitionFetchBytes, share));
        open.push(partition);
      } else {
        session.delete(partition);
        this.#isHeldBack = hasFull = true;
      }
    }
    if (session.isEmpty) return Infinity;
    // A long poll for the idle partitions would delay the next Fetch for the busy one. They are
    // polled just as often, but the waiting happens here.
    const pollMs = broker.lastFetchMs + fetchMaxWaitMs;
    if (hasFull && pollMs > nowMs && !open.some(({ isBehind }) => isBehind)) return pollMs;
    broker.lastFetchMs = nowMs;
    this.#fetch(broker, open, hasFull ? 0 : fetchMaxWaitMs, nowMs);
    return Infinity;
  }

  #fetch(broker: Broker, partitions: AssignedPartition[], maxWaitMs: number, nowMs: number): void {
    const context = this.#context;
    const { nodeId, session, pending } = broker;
    for (const partition of partitions) {
      partition.validatedEpoch = partition.leaderEpoch;
      pending.delete(partition);
    }
    const rackId = this.#followers.getRackId(nodeId, nowMs);
    const request = session.createRequest();
    const sending = fetchRecords(context, { node: nodeId }, request, maxWaitMs, rackId);
    this.#send(broker, maxWaitMs, sending, (response, nowMs) => {
      const outcomes = session.handleResponse(response, [...partitions, ...pending], nowMs);
      const isEmptyPoll = maxWaitMs === 0 && !outcomes.some(([, it]) => Object(it).records?.length);
      this.#apply(broker, outcomes, nowMs, (partition, result) => {
        return this.#handleFetchResult(partition, result, isEmptyPoll, nowMs);
      }, (partition, result) => !isReferral(partition, result));
    });
  }

  /** @param isEmptyPoll Whether `maxWaitMs` was 0, and the response has no records at all. */
  #handleFetchResult(
    partition: AssignedPartition,
    result: FetchResult,
    isEmptyPoll: boolean,
    nowMs: number,
  ): ClientError | void {
    const { counters, settings } = this.#context;
    const { highWatermark, lastStableOffset, preferredReadReplica, records } = result;
    const isCommittedOnly = settings.isolationLevel === "read_committed";
    const end = isCommittedOnly && lastStableOffset >= 0n ? lastStableOffset : highWatermark;
    const buffer = partition.buffer!;
    const { fetchOffset } = buffer;
    partition.confirmedMs = nowMs;
    if (records?.length) {
      buffer.add(result, ({ partitionLeaderEpoch, baseOffset, bytes }) => {
        counters.bytesReceived += bytes.length;
        partition.recordEpoch(partitionLeaderEpoch, baseOffset);
      });
      this.#filled.add(partition);
      this.#assignment.readable.add(partition);
      this.#assignment.changed.add(partition);
    }
    const { follower, sourceId } = partition;
    if (follower) {
      const lagError = this.#followers.checkEnd(partition, end, nowMs);
      if (lagError) return lagError;
    } else {
      partition.endOffset = end;
      partition.endOffsetMs = nowMs;
      // A new leader may have lost the end of a reader's range, or only have a low high watermark.
      if (end >= (partition.stopOffset ?? -1n)) {
        partition.refreshEndAtMs = nowMs + MAX_END_OFFSET_AGE_MS;
      }
    }
    if (isReferral(partition, result)) {
      this.#assignment.changed.add(partition);
      return this.#followers.follow(partition, preferredReadReplica, nowMs);
    }
    if (
      preferredReadReplica >= 0 && !records?.length &&
      (partition.isBehind || preferredReadReplica !== sourceId)
    ) {
      const problem = `node ${sourceId} refers to node ${preferredReadReplica} for the records`;
      const advice = "Check the broker's replica.selector.class.";
      return new ClientError(problem, { reason: "PROTOCOL_ERROR", advice });
    }
    partition.isSought = false;
    partition.hasUsedOffset = true;
    if (partition.isBehind) this.#assignment.changed.add(partition);
    // The same request would follow at once, and return at once. After compaction, a broker can have
    // nothing new before the end, and it does not wait at an offset beyond its high watermark.
    const isStuck = records?.length
      ? buffer.fetchOffset === fetchOffset && !buffer.error
      : fetchOffset > end || isEmptyPoll && partition.isBehind;
    if (isStuck) this.#backOff(partition);
    else partition.failures = 0;
  }

  /** Refreshes the metadata, which would otherwise show a new leader only after `metadataMaxAgeMs`. */
  #findLeaders(broker: Broker, partitions: readonly AssignedPartition[]): void {
    const expected = partitions.filter((it) => this.#isExpected(it));
    if (expected.length === 0) return;
    const sinceMs = this.#context.clock.nowMs();
    for (const it of expected) if (!this.#waits.has(it)) this.#waits.set(it, { sinceMs });
    this.#send(broker, 0, this.#context.cluster.refreshMetadata(), (error) => {
      for (const partition of expected.filter(({ leaderId }) => leaderId < 0)) {
        this.#backOff(partition);
        if (!error) this.#checkExists(partition);
      }
      this.#assignment.markChanged(expected);
    });
  }

  /** Without a group, a deleted topic that a pattern has matched stays assigned for ever. */
  #isExpected({ topic }: AssignedPartition): boolean {
    const { cluster: { view }, settings } = this.#context;
    return settings.groupId !== undefined || !!settings.until ||
      view.errorCodeOf(topic) !== undefined || view.topics.includes(topic);
  }

  /** A reader cannot do without a partition that it has listed, or whose end it waits for. */
  #checkExists(partition: AssignedPartition): void {
    const { cluster: { view }, settings } = this.#context;
    const count = view.partitionsOf(partition.topic).length;
    const isNeeded = settings.until ? !partition.isFetched : settings.partitions && count > 0;
    if (!isNeeded || partition.partition < count || partition.failures <= MAX_MISSING_RETRIES) {
      return;
    }
    const error = createResponseError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    partition.error = describeReadError(partition, error, partition.position);
  }

  #backOff(partition: AssignedPartition): void {
    const context = this.#context;
    partition.retryAtMs = context.clock.nowMs() + context.getBackoffMs(partition.failures++);
    this.#assignment.changed.add(partition);
  }

  #lookUp(broker: Broker, partitions: readonly AssignedPartition[]): void {
    const queries = partitions.map(({ topic, partition, leaderEpoch, lookup }) => (
      { topic, partition, leaderEpoch, timestamp: this.#positions.getTimestamp(lookup!) }
    ));
    const sending = listOffsets(this.#context, { node: broker.nodeId }, queries);
    this.#query(broker, partitions, sending, (partition, result) => {
      this.#positions.handleLookupResult(partition, result);
    });
  }

  #validate(broker: Broker, partitions: readonly AssignedPartition[]): void {
    const sending = findEpochEnds(this.#context, { node: broker.nodeId }, partitions);
    this.#query(broker, partitions, sending, (partition, { endOffset, leaderEpoch }) => {
      const readEpoch = partition.describeOffset(partition.buffer!.fetchOffset).leaderEpoch;
      // A former leader would report the offset as out of range, and cause a reset.
      if (readEpoch > partition.leaderEpoch && partition.failures < MAX_STALE_LEADER_RETRIES) {
        this.#context.cluster.refreshMetadata().catch(() => {});
        this.#backOff(partition);
      } else this.#positions.handleEpochEnd(partition, { offset: endOffset, leaderEpoch });
    });
  }

  /** Keeps a broker busy until `handle` has received the response, which it may hold for `maxWaitMs`. */
  #send<Response>(
    broker: Broker,
    maxWaitMs: number,
    sending: Promise<Response>,
    handle: (response: Response | ClientError, nowMs: number) => void,
  ): void {
    const { clock, tasks } = this.#context;
    broker.dueMs = clock.nowMs() + maxWaitMs;
    const finish = (response: Response | ClientError) => {
      handle(response, clock.nowMs());
      broker.dueMs = Infinity;
      broker.silentMs = -(Object(response).throttleTimeMs ?? 0);
      this.#run();
    };
    tasks.spawn(() => sending.then(finish, (error) => finish(toClientError(error))));
  }

  /** Handles a request to a leader whose response has an entry for each of these partitions. */
  #query<Result>(
    broker: Broker,
    partitions: readonly AssignedPartition[],
    sending: Promise<Results<Result>>,
    onResult: (partition: AssignedPartition, result: Result) => void,
    isProgress?: (partition: AssignedPartition) => boolean,
  ): void {
    const snapshots = partitions.map((it) => it.takeSnapshot());
    this.#send(broker, 0, sending, (results, nowMs) => {
      const outcomes = snapshots.map((it) => [it, getResult(results, it.partition)] as const)
        // A leader that fails is no reason to stop reading from its follower.
        .filter(([{ partition }, result]) =>
          !partition.follower || !(result instanceof ClientError)
        );
      this.#apply(broker, outcomes, nowMs, onResult, isProgress);
      this.#assignment.markChanged(partitions);
    });
  }

  /**
   * Passes each partition's result to `onResult`, unless it has moved or changed leaders meanwhile.
   * `onResult` can return an error in its place.
   */
  #apply<Result>(
    { dueMs }: Broker,
    outcomes: readonly Outcome<Result>[],
    nowMs: number,
    onResult: (partition: AssignedPartition, result: Result) => ClientError | void,
    isProgress?: (partition: AssignedPartition, result: Result) => boolean,
  ): void {
    let retriedError: ClientError | undefined;
    for (const [snapshot, result] of outcomes) {
      const { partition } = snapshot;
      if (isTransient(result)) {
        const sinceMs = Math.min(this.#waits.get(partition)?.sinceMs ?? nowMs, dueMs, nowMs);
        this.#waits.set(partition, { sinceMs, error: result });
      } else if (result instanceof ClientError || (isProgress?.(partition, result) ?? true)) {
        this.#waits.delete(partition);
      }
      if (!partition.isUnchangedSince(snapshot)) {
        this.#assignment.changed.add(partition);
        continue;
      }
      const error = result instanceof ClientError ? result : onResult(partition, result);
      if (!error) continue;
      this.#assignment.changed.add(partition);
      if (partition.follower) {
        this.#followers.abandon(partition, error, nowMs);
        this.#backOff(partition);
      } else if (this.#handleError(partition, error)) {
        retriedError ??= describeReadError(partition, error);
      }
    }
    if (retriedError) this.#context.emit({ type: "retrying", level: "debug", error: retriedError });
  }

  /** Returns whether the request will be repeated. */
  #handleError(partition: AssignedPartition, error: ClientError): boolean {
    const { buffer, unfinished } = partition;
    const isOutOfRange = error.errorCode === ErrorCode.OFFSET_OUT_OF_RANGE && buffer !== undefined;
    // The records that are buffered already are delivered first.
    if (isOutOfRange && buffer.isEmpty) {
      this.#positions.handleOutOfRange(partition);
      this.#backOff(partition);
      return false;
    }
    // Kafka marks CORRUPT_MESSAGE as retriable, but in a Fetch it means that the log is damaged.
    const isCorrupt = error.errorCode === ErrorCode.CORRUPT_MESSAGE;
    // The application may seek past the damage, which would drop the unfinished records.
    const hasWork = buffer?.isEmpty === false || isCorrupt && !unfinished.isEmpty;
    if (isOutOfRange || isTransient(error) && !isCorrupt || hasWork) {
      this.#backOff(partition);
      return true;
    }
    partition.error = describeReadError(partition, error, partition.position);
    return false;
  }
}

/** Returns whether a leader sends a partition to a follower, which may yet fail to return records. */
function isReferral({ follower, leaderId }: AssignedPartition, result: FetchResult): boolean {
  return !follower && result.preferredReadReplica >= 0 && result.preferredReadReplica !== leaderId;
}
