import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { OffsetSpec } from "../../protocol/enums.ts";
import { groupBy } from "../../protocol/group_by.ts";
import { ZERO_UUID } from "../../protocol/wire/mod.ts";
import { ClientError, isTransient } from "../errors/client_error.ts";
import { toClientError } from "../errors/causes.ts";
import { coalesce } from "../context/coalesce.ts";
import type { Wait, Work } from "../context/status.ts";
import { describePartition } from "../cluster/partitions.ts";
import { DeadlineTimer } from "../driver/clock.ts";
import { createResponseError } from "../errors/response_errors.ts";
import type { Assignment } from "./assignment.ts";
import type { ConsumerContext } from "./context.ts";
import type { Delivery } from "./delivery.ts";
import {
  describeReadError,
  fetchRecords,
  type FetchResult,
  findEpochEnds,
  getResult,
  listOffsets,
  type Results,
} from "./leader_requests.ts";
import type { AssignedPartition } from "./partition.ts";
import type { Positions } from "./positions.ts";

/** How old the end offset of a partition can get while it is not fetched. Its lag depends on that. */
const MAX_END_OFFSET_AGE_MS = 5_000;
/**
 * How often to look for a leader that is as recent as the committed offset. There may be none, if the
 * offset was copied from another cluster.
 */
const MAX_STALE_LEADER_RETRIES = 10;
/** How often to look for a partition that is missing. One broker's metadata can lag behind. */
const MAX_MISSING_RETRIES = 5;

/**
 * Fills the buffers of the assigned partitions, with one request in flight to each leader. A
 * partition first gets a position, then has it confirmed by any new leader, and is then fetched
 * while its buffer is not full, whatever the application is doing.
 */
export class Fetcher {
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment;
  readonly #positions: Positions;
  readonly #delivery: Delivery;
  readonly #timer: DeadlineTimer;
  /** The leaders with a request in flight, and when its response is due. */
  readonly #busyNodes = new Map<number, number>();
  /** Since when each partition has been waiting for a request to succeed. */
  readonly #waits = new WeakMap<AssignedPartition, Wait>();
  readonly #lastFetchMs = new Map<number, number>();
  #isStopped = false;
  /** Whether a full buffer has kept a partition from being fetched. */
  #isHeldBack = false;
  /** Whether it has stopped fetching altogether, because the loops have enough to do. */
  #isSuspended = false;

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
    this.#timer = new DeadlineTimer(context.clock, () => this.#run());
    context.watch(() => this.#listWaiting());
  }

  /** Looks for work once the current code has finished. */
  readonly wake: () => void = coalesce(() => this.#run());

  handleBufferSpace(): void {
    if (this.#isHeldBack) this.wake();
  }

  handleWaitingLoop(): void {
    if (this.#isSuspended) this.wake();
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
    this.wake();
  }

  #run(): void {
    if (this.#isStopped || this.#context.tasks.isClosed) return;
    const nowMs = this.#context.clock.nowMs();
    const hasSpace = this.#freeSpace();
    const mayFetch = hasSpace || this.#isLoopStarved();
    this.#isHeldBack = !hasSpace;
    this.#isSuspended = !mayFetch;
    const { groupId } = this.#context.settings;
    let wakeMs = Infinity;
    const due = [...this.#assignment].filter((partition) => {
      // This lookup remains after `NO_OFFSET`, and without a group there is no committer to do it.
      if (groupId === undefined && partition.lookup?.type === "committed" && !partition.error) {
        this.#positions.startWithoutOffset(partition);
      }
      if (partition.error || partition.buffer?.error) this.#assignment.readable.add(partition);
      else if (partition.retryAtMs > nowMs) wakeMs = Math.min(wakeMs, partition.retryAtMs);
      else return partition.status !== "revoking";
    });
    for (const [nodeId, partitions] of groupBy(due, ({ leaderId }) => leaderId)) {
      if (this.#busyNodes.has(nodeId)) continue;
      const unknown = partitions.filter(({ lookup }) => lookup && lookup.type !== "committed");
      const unconfirmed = partitions.filter(({ needsValidation }) => needsValidation);
      if (nodeId < 0) this.#findLeaders(nodeId, partitions);
      else if (unknown.length > 0) this.#lookUp(nodeId, unknown);
      else if (unconfirmed.length > 0) this.#validate(nodeId, unconfirmed);
      else {
        wakeMs = Math.min(wakeMs, this.#maybeRefreshEnds(nodeId, partitions, nowMs, hasSpace));
        if (!mayFetch || this.#busyNodes.has(nodeId)) continue;
        wakeMs = Math.min(wakeMs, this.#maybeFetch(nodeId, partitions, nowMs, hasSpace));
      }
    }
    this.#timer.set(wakeMs);
    this.#assignment.revision++;
    this.#context.tasks.notify();
  }

  /** Lists the partitions whose last request has failed, or whose leader has yet to respond. */
  *#listWaiting(): Iterable<Work & Wait> {
    for (const partition of this.#assignment) {
      const { status, leaderId, lookup } = partition;
      const isIdle = status === "revoking" || partition.error || partition.isFetched ||
        lookup?.type === "committed" || this.#assignment.isPaused(partition);
      if (isIdle || this.#isStopped || leaderId < 0 && !this.#isExpected(partition)) {
        this.#waits.delete(partition);
        continue;
      }
      const wait = this.#waits.get(partition);
      const dueMs = this.#busyNodes.get(leaderId) ?? Infinity;
      const sinceMs = Math.min(wait?.sinceMs ?? Infinity, dueMs);
      const action = `read ${describePartition(partition)}`;
      yield { action, route: { node: leaderId }, sinceMs, error: wait?.error };
    }
  }

  /** Notes that a request for these partitions is in flight, which a broker may hold for `maxWaitMs`. */
  #startRequest(nodeId: number, partitions: readonly AssignedPartition[], maxWaitMs: number): void {
    const sinceMs = this.#context.clock.nowMs() + maxWaitMs;
    this.#busyNodes.set(nodeId, sinceMs);
    for (const it of partitions) if (!this.#waits.has(it)) this.#waits.set(it, { sinceMs });
  }

  /** Returns whether the buffers are below `fetchMaxBytes`, after dropping paused ones if needed. */
  #freeSpace(): boolean {
    const getSize = ({ buffer }: AssignedPartition) =>
      buffer ? buffer.bytes + buffer.decodedBytes : 0;
    let bytes = 0;
    for (const partition of this.#assignment) bytes += getSize(partition);
    const { fetchMaxBytes } = this.#context.settings;
    for (const partition of this.#assignment) {
      if (bytes < fetchMaxBytes) break;
      if (getSize(partition) === 0 || !this.#assignment.isPaused(partition)) continue;
      bytes -= getSize(partition);
      partition.refetch(partition.position!);
    }
    return bytes < fetchMaxBytes;
  }

  /** Returns whether a loop has nothing to do, because all the buffered records have to wait. */
  #isLoopStarved(): boolean {
    return this.#delivery.isWaiting &&
      [...this.#assignment].every((it) =>
        it.buffer?.isEmpty !== false || this.#delivery.isBlocked(it)
      );
  }

  /** Requests the ends of the partitions that are paused or full, or returns when to check again. */
  #maybeRefreshEnds(
    nodeId: number,
    partitions: readonly AssignedPartition[],
    nowMs: number,
    hasSpace: boolean,
  ): number {
    const outdated: AssignedPartition[] = [];
    let wakeMs = Infinity;
    for (const partition of partitions) {
      if (!partition.buffer) continue;
      const dueMs = partition.refreshEndAtMs ??= nowMs + MAX_END_OFFSET_AGE_MS;
      if (dueMs > nowMs) wakeMs = Math.min(wakeMs, dueMs);
      else outdated.push(partition);
    }
    if (outdated.length === 0) return wakeMs;
    // If this request fails, the next must be a Fetch.
    for (const partition of outdated) partition.refreshEndAtMs = undefined;
    const queries = outdated.map(({ topic, partition, leaderEpoch }) => (
      { topic, partition, leaderEpoch, timestamp: OffsetSpec.LATEST }
    ));
    const sending = listOffsets(this.#context, { node: nodeId }, queries);
    // The end is no progress for a partition whose Fetch has failed and will be repeated.
    const { maxPartitionFetchBytes } = this.#context.settings;
    const isProgress = (it: AssignedPartition) =>
      !this.#waits.get(it)?.error || !hasSpace || (it.buffer?.bytes ?? 0) >= maxPartitionFetchBytes;
    this.#handleResponse(nodeId, outdated, sending, (partition, { offset }) => {
      // Unlike that of a Fetch, this end goes back only if records are gone (KIP-207).
      if (offset < (partition.stopOffset ?? -1n)) partition.stopOffset = offset;
      partition.endOffset = offset;
      partition.endOffsetMs = this.#context.clock.nowMs();
    }, { isProgress });
    return wakeMs;
  }

  /**
   * Sends a Fetch, or returns when to consider one again. If the buffers have no space, each
   * partition without records gets only its share of `fetchMaxBytes`.
   */
  #maybeFetch(
    nodeId: number,
    partitions: readonly AssignedPartition[],
    nowMs: number,
    hasSpace: boolean,
  ): number {
    const { maxPartitionFetchBytes, fetchMaxBytes, fetchMaxWaitMs } = this.#context.settings;
    const wanted = partitions.filter((it) =>
      it.buffer && !it.isFetched && !this.#assignment.isPaused(it)
    );
    const open = wanted.filter(({ buffer }) =>
      hasSpace ? buffer!.bytes < maxPartitionFetchBytes : buffer!.isEmpty
    );
    const hasFull = open.length < wanted.length;
    this.#isHeldBack ||= hasFull;
    if (open.length === 0) return Infinity;
    if (hasFull) {
      // A long poll for the idle partitions would delay the next Fetch for the busy one. They are
      // polled just as often, but the waiting happens here.
      const pollMs = (this.#lastFetchMs.get(nodeId) ?? -Infinity) + fetchMaxWaitMs;
      const isBehind = open.some(({ buffer, endOffset }) =>
        buffer!.fetchOffset < (endOffset ?? 0n)
      );
      if (!isBehind && pollMs > nowMs) return pollMs;
    }
    this.#lastFetchMs.set(nodeId, nowMs);
    const share = hasSpace ? Infinity : Math.ceil(fetchMaxBytes / this.#assignment.size);
    this.#fetch(
      nodeId,
      open,
      hasFull ? 0 : fetchMaxWaitMs,
      Math.min(maxPartitionFetchBytes, share),
    );
    return Infinity;
  }

  #fetch(
    nodeId: number,
    partitions: readonly AssignedPartition[],
    maxWaitMs: number,
    maxBytes: number,
  ): void {
    const isCommittedOnly = this.#context.settings.isolationLevel === "read_committed";
    for (const partition of partitions) partition.validatedEpoch = partition.leaderEpoch;
    const sending = fetchRecords(this.#context, { node: nodeId }, partitions, maxWaitMs, maxBytes);
    this.#handleResponse(nodeId, partitions, sending, (partition, result, results) => {
      const { highWatermark, lastStableOffset, records } = result;
      const buffer = partition.buffer!;
      const { fetchOffset } = buffer;
      partition.endOffset = isCommittedOnly && lastStableOffset >= 0n
        ? lastStableOffset
        : highWatermark;
      partition.endOffsetMs = partition.confirmedMs = this.#context.clock.nowMs();
      // A new leader may have lost the end of a reader's range, or only have a low high watermark.
      if (partition.endOffset >= (partition.stopOffset ?? -1n)) {
        partition.refreshEndAtMs = undefined;
      }
      partition.isSought = false;
      partition.hasUsedOffset = true;
      if (records?.length) {
        buffer.add(result, ({ partitionLeaderEpoch, baseOffset, bytes }) => {
          this.#context.counters.bytesReceived += bytes.length;
          partition.recordEpoch(partitionLeaderEpoch, baseOffset);
        });
        this.#assignment.readable.add(partition);
        // A broker fills its response in the order of the request.
        this.#assignment.moveToEnd(partition);
      } else if (result.preferredReadReplica >= 0) {
        const problem = `its leader refers to broker ${result.preferredReadReplica}, but this ` +
          "consumer reads only from leaders";
        const advice = "Check the broker's replica.selector.class.";
        return new ClientError(problem, { reason: "PROTOCOL_ERROR", advice });
      }
      // After compaction, a broker can have nothing new for an offset that is before the end. The
      // same request would follow at once, and return at once.
      const isStuck = records?.length
        ? buffer.fetchOffset === fetchOffset && !buffer.error
        : maxWaitMs === 0 && fetchOffset < partition.endOffset && !hasRecords(results);
      if (isStuck) this.#backOff(partition);
      else partition.failures = 0;
    }, { maxWaitMs });
  }

  /** Refreshes the metadata, which would otherwise show a new leader only after `metadataMaxAgeMs`. */
  #findLeaders(nodeId: number, partitions: readonly AssignedPartition[]): void {
    const context = this.#context;
    const expected = partitions.filter((it) => this.#isExpected(it));
    if (expected.length === 0) return;
    this.#startRequest(nodeId, expected, 0);
    context.tasks.spawn(async () => {
      const error = await context.cluster.refreshMetadata().catch(toClientError);
      for (const partition of expected.filter(({ leaderId }) => leaderId < 0)) {
        this.#backOff(partition);
        if (!error) this.#checkExists(partition);
      }
      this.#busyNodes.delete(nodeId);
      this.wake();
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
  }

  #lookUp(nodeId: number, partitions: readonly AssignedPartition[]): void {
    const queries = partitions.map(({ topic, partition, leaderEpoch, lookup }) => (
      { topic, partition, leaderEpoch, timestamp: this.#positions.getTimestamp(lookup!) }
    ));
    const sending = listOffsets(this.#context, { node: nodeId }, queries);
    this.#handleResponse(nodeId, partitions, sending, (partition, result) => {
      this.#positions.handleLookupResult(partition, result);
    });
  }

  #validate(nodeId: number, partitions: readonly AssignedPartition[]): void {
    const sending = findEpochEnds(this.#context, { node: nodeId }, partitions);
    this.#handleResponse(nodeId, partitions, sending, (partition, { endOffset, leaderEpoch }) => {
      const readEpoch = partition.describeOffset(partition.buffer!.fetchOffset).leaderEpoch;
      // A former leader would report the offset as out of range, and cause a reset.
      if (readEpoch > partition.leaderEpoch && partition.failures < MAX_STALE_LEADER_RETRIES) {
        this.#context.cluster.refreshMetadata().catch(() => {});
        this.#backOff(partition);
      } else this.#positions.handleEpochEnd(partition, { offset: endOffset, leaderEpoch });
    });
  }

  /**
   * Passes each partition's result to `apply`, unless it has moved or changed leaders meanwhile.
   * `apply` can return an error in its place.
   */
  #handleResponse<Result>(
    nodeId: number,
    partitions: readonly AssignedPartition[],
    sending: Promise<Results<Result> | undefined>,
    apply: (
      partition: AssignedPartition,
      result: Result,
      results: Results<Result>,
    ) => ClientError | void,
    { maxWaitMs = 0, isProgress = (_: AssignedPartition): boolean => true } = {},
  ): void {
    const context = this.#context;
    const states = partitions.map(({ lookup, buffer, leaderEpoch }) => (
      { lookup, buffer, leaderEpoch }
    ));
    this.#startRequest(nodeId, partitions, maxWaitMs);
    context.tasks.spawn(async () => {
      const results = await sending.catch(toClientError);
      const nowMs = context.clock.nowMs();
      let retriedError: ClientError | undefined;
      for (const [i, partition] of partitions.entries()) {
        const { lookup, buffer, leaderEpoch } = states[i]!;
        const hasMoved = partition.lookup !== lookup || partition.buffer !== buffer;
        const result = results && getResult(results, partition);
        if (isTransient(result)) {
          const sinceMs = Math.min(this.#waits.get(partition)?.sinceMs ?? nowMs, nowMs);
          this.#waits.set(partition, { sinceMs, error: result });
        } else if (isProgress(partition)) this.#waits.delete(partition);
        if (!result || hasMoved || partition.leaderEpoch !== leaderEpoch) continue;
        const error = result instanceof ClientError
          ? result
          : apply(partition, result, results as Results<Result>);
        if (error && this.#handleError(partition, error)) {
          retriedError ??= describeReadError(partition, error);
        }
      }
      if (retriedError) context.emit({ type: "retrying", level: "debug", error: retriedError });
      this.#busyNodes.delete(nodeId);
      this.wake();
    });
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

function hasRecords(results: Results<FetchResult>): boolean {
  for (const { records } of results.values()) if (records?.length) return true;
  return false;
}
