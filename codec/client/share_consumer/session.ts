import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AcknowledgeType } from "../../protocol/enums.ts";
import { ShareAcknowledge } from "../../protocol/messages/share-acknowledge.ts";
import {
  ShareFetch,
  type ShareFetchRequest,
  type ShareFetchResponse,
} from "../../protocol/messages/share-fetch.ts";
import { MAX_INT32 } from "../../protocol/options/validate.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import { isStaleMetadataError } from "../cluster/error_codes.ts";
import { describePartition } from "../cluster/partitions.ts";
import { groupBy } from "../../protocol/group_by.ts";
import type { Wait, Work } from "../context/status.ts";
import { addContext, toClientError } from "../errors/causes.ts";
import { type ClientError, hasErrorCode, isTransient } from "../errors/client_error.ts";
import { createResponseError } from "../errors/response_errors.ts";
import type { Lock } from "./lock.ts";
import type { ShareContext } from "./options.ts";
import {
  type Acknowledgements,
  type AcquiredBatch,
  createLossError,
  SharePartition,
} from "./partition.ts";
import type { Queue } from "./queue.ts";

/** What the sessions of one consumer share. */
export interface SessionParts {
  readonly context: ShareContext;
  readonly queue: Queue;
  readonly memberId: string;
  /** Returns how many records a session should request now. */
  countRecords(session: ShareSession): number;
  /** Is called when a session fetches, and puts it behind the others. */
  markFetching(session: ShareSession): void;
  /** Returns how long a request may wait for records now. */
  getMaxWaitMs(): number;
  /** Returns how many bytes a session may request now. */
  countBytes(): number;
  /** Called if the acceptance or rejection of a record has failed. */
  onFailure(error: ClientError): void;
}

type Sent = Map<SharePartition, Acknowledgements>;
type Member = Pick<ShareFetchRequest, "groupId" | "memberId" | "shareSessionEpoch">;
type Response<Entry> =
  & Pick<ShareFetchResponse, "errorCode" | "errorMessage" | "acquisitionLockTimeoutMs">
  & { readonly responses: readonly { topicId: string; partitions: readonly Entry[] }[] };

/** What a ShareFetch request asks for. */
interface Plan {
  readonly maxRecords: number;
  readonly targets: readonly SharePartition[];
}

const OPEN_EPOCH = 0;
const CLOSE_EPOCH = -1;
const MAX_EPOCH = 2 ** 31 - 1;
/** The `ShareAcquireMode` in which a broker locks at most `maxRecords`, and not whole batches. */
const RECORD_LIMIT_MODE = 1;
/** How long acknowledgements wait for a ShareFetch request, before they are sent alone. */
const LINGER_MS = 50;
/** The `maxWaitMs` of a request that keeps the other sessions from fetching. */
const BUSY_WAIT_MS = 20;
/** The `maxWaitMs` of a request that acknowledgements, and thereby `close`, may have to wait for. */
const LOCKED_WAIT_MS = 500;
/** For how long the records requested from a busy broker are not requested from the others. */
const RESERVATION_MS = 500;
/**
 * The longer reservation for when a redelivery could be wasted. It includes the time to connect.
 */
const REDELIVERY_RESERVATION_MS = 2_000;
/** In serial fetching, how often the partitions without a backlog are asked for records. */
export const ROUND_MS = 150;
const MISSING = "the response lacks the partition";

/**
 * The share session with one broker. It has one request in flight, because they are numbered.
 *
 * A broker takes back a session's records when its connection ends. So after a request has
 * failed, all locks count as lost.
 */
export class ShareSession {
  readonly nodeId: number;
  readonly #running: Promise<void>;
  readonly #parts: SessionParts;
  /** The session's partitions, by `getKey`. */
  readonly #partitions = new Map<string, SharePartition>();
  #assignedCount = 0;
  /** The partitions that had records when they were last fetched, in the order of those fetches. */
  readonly #backlog = new Set<SharePartition>();
  /** When a fetch of the partitions without a backlog last returned no records. */
  #emptyMs = -Infinity;
  /** The locks that the session's last fetch has acquired. It is `undefined` during a fetch. */
  #acquired: readonly Lock[] | undefined = [];
  /** How many offsets the latest fetches have acquired, as long as all of them were gaps. */
  #gapCount = 0;
  /**
   * How many responses in a row have had only first deliveries. An empty one counts as infinite. A new
   * streak replaces the object, so that the response to an earlier request does not count for it.
   */
  #freshStreak = { count: 0 };
  #epoch = OPEN_EPOCH;
  /** How long a lock lasts. This is a guess until the first response reports the real value. */
  #lockTimeoutMs = 4 * LOCKED_WAIT_MS;
  /** Since when there have been unsent acknowledgements. */
  #settledMs = Infinity;
  #hasRenewals = false;
  /** Whether the session neither waits for a response, nor backs off. */
  #isIdle = false;
  #isClosing = false;
  #wait: Wait | undefined;

  constructor(parts: SessionParts, nodeId: number) {
    this.nodeId = nodeId;
    this.#parts = parts;
    this.#running = this.#run().catch((error) => {
      if (!parts.context.tasks.isClosed) parts.context.tasks.fail(error);
    });
  }

  get waiting(): (Work & Wait)[] {
    const work = { action: "fetch or acknowledge records", route: { node: this.nodeId } };
    return this.#wait ? [{ ...work, ...this.#wait }] : [];
  }

  get isAssigned(): boolean {
    return this.#assignedCount > 0;
  }

  get hasBacklog(): boolean {
    return this.#backlog.size > 0;
  }

  /** Whether the partitions without a backlog are worth a request that delays those with one. */
  get mayHaveNewRecords(): boolean {
    return this.#parts.context.clock.nowMs() >= this.#emptyMs + ROUND_MS;
  }

  /** Whether it is worth waiting for the session's next fetch. */
  get canFetchSoon(): boolean {
    return this.isAssigned && (this.#isIdle || this.#isResponsive);
  }

  get isFetching(): boolean {
    return this.#acquired === undefined;
  }

  /** Whether the session's next fetch is likely to return at once. */
  get isBusy(): boolean {
    return this.hasBacklog || this.expectsRedeliveries;
  }

  /**
   * Whether the session's broker may have records that were delivered before. A broker returns
   * those of a partition first, and begins each response with another partition. So they are over
   * after an empty response, or once every partition has had its turn. A broker that fails holds up
   * no other.
   */
  get expectsRedeliveries(): boolean {
    return this.#freshStreak.count < 2 * this.#assignedCount && this.#isResponsive;
  }

  get #isResponsive(): boolean {
    if (!this.#wait) return true;
    const nowMs = this.#parts.context.clock.nowMs();
    return !this.#wait.error && nowMs < this.#wait.sinceMs + REDELIVERY_RESERVATION_MS;
  }

  /** Replaces the partitions to fetch. */
  assign(targets: readonly Pick<SharePartition, "topic" | "topicId" | "partition">[]): void {
    const { context, onFailure } = this.#parts;
    const onSettled = ({ outcome }: Lock) => {
      if (outcome === AcknowledgeType.RELEASE) this.#freshStreak = { count: 0 };
      if (this.#settledMs < Infinity) return;
      this.#settledMs = context.clock.nowMs();
      context.tasks.notify();
    };
    const hasNew = targets.some((it) => !this.#partitions.get(getKey(it))?.isAssigned);
    if (hasNew) this.#freshStreak = { count: 0 };
    for (const partition of this.#partitions.values()) partition.isAssigned = false;
    for (const target of targets) {
      const key = getKey(target);
      const partition = this.#partitions.get(key) ??
        new SharePartition(context, target, { onSettled, onFailure });
      partition.isAssigned = true;
      this.#partitions.set(key, partition);
    }
    this.#assignedCount = targets.length;
    for (const partition of this.#backlog) {
      if (!partition.isAssigned) this.#backlog.delete(partition);
    }
  }

  /** Loses the locks that have expired, and requests a renewal of those that are half over. */
  checkLocks(nowMs: number): void {
    const { maxPollIntervalMs } = this.#parts.context.settings;
    for (const partition of this.#partitions.values()) {
      partition.expire(partition.locks, nowMs);
      for (const lock of partition.locks) {
        const isDue = lock.isOpen && lock.renewal === "none" &&
          nowMs >= lock.expiresMs - this.#lockTimeoutMs / 2 &&
          nowMs < lock.sinceMs + maxPollIntervalMs;
        if (isDue) lock.renewal = "requested";
        this.#hasRenewals ||= isDue;
      }
    }
  }

  /** Loses all locks. The next request opens a new session. */
  reset(cause: ClientError): void {
    this.#epoch = OPEN_EPOCH;
    this.#settledMs = Infinity;
    this.#hasRenewals = false;
    this.#acquired &&= [];
    this.#backlog.clear();
    this.#freshStreak = { count: 0 };
    for (const partition of this.#partitions.values()) partition.loseAll(cause);
  }

  /** Sends the last acknowledgements. The broker then releases the other records. */
  close(): Promise<void> {
    this.#isClosing = true;
    this.#parts.context.tasks.notify();
    return this.#running;
  }

  async #run(): Promise<void> {
    const { context, queue } = this.#parts;
    const { clock, tasks } = context;
    const countRecords = () => this.isAssigned ? this.#parts.countRecords(this) : 0;
    // While other sessions fetch, this session keeps its last error, so that repeated failures
    // count as a stall.
    const waitsForOthers = () => this.isAssigned && queue.isSerial && queue.countWanted(false) > 0;
    // A failed session is opened again even if no record is wanted. Otherwise an outage of its broker
    // would go unreported while other brokers keep the handlers busy.
    const wantsFetch = () =>
      countRecords() > 0 ||
      this.isAssigned && this.#epoch === OPEN_EPOCH && this.#wait !== undefined &&
        !waitsForOthers();
    const isUrgent = () =>
      this.#isClosing || this.#hasRenewals || wantsFetch() ||
      this.#wait !== undefined && !waitsForOthers();
    for (let failures = 0; !this.#isClosing;) {
      if (!wantsFetch() && !waitsForOthers()) this.#wait = undefined;
      this.#isIdle = true;
      await tasks.waitUntil(() => isUrgent() || this.#settledMs < Infinity);
      if (this.#settledMs < Infinity) await tasks.waitUntil(isUrgent, this.#settledMs + LINGER_MS);
      this.#isIdle = false;
      if (this.#isClosing) break;
      const maxWaitMs = this.#chooseMaxWaitMs();
      const { sinceMs } = this.#wait ??= { sinceMs: clock.nowMs() + maxWaitMs };
      try {
        if (this.#hasRenewals) await this.#renew();
        else if (wantsFetch()) await this.#fetch(countRecords(), maxWaitMs);
        else await this.#acknowledge(this.#takeAcknowledgements());
        this.#wait = undefined;
        failures = 0;
      } catch (thrown) {
        if (tasks.isClosed) return;
        const error = toClientError(thrown);
        if (!isRetriable(error)) tasks.fail(error);
        this.#wait = { sinceMs, error };
        context.emit({ type: "retrying", level: "debug", error });
        context.cluster.refreshMetadata().catch(() => {});
        const backoffMs = this.hasBacklog ? 0 : context.getBackoffMs(failures++);
        await tasks.waitUntil(() => this.#isClosing, clock.nowMs() + backoffMs);
      }
    }
    for (const partition of this.#partitions.values()) {
      const unfinished = [...partition.locks].filter((it) => it.isOpen && it.isDelivered);
      partition.lose(unfinished, createLossError("the consumer has closed"));
    }
    if (this.#epoch === OPEN_EPOCH) return;
    this.#epoch = CLOSE_EPOCH;
    await this.#acknowledge(this.#takeAcknowledgements()).catch(toClientError);
  }

  /**
   * Returns the `maxWaitMs` of the next fetch. The time of a lock is counted from the request, so a
   * long poll must not take much of it.
   */
  #chooseMaxWaitMs(): number {
    const hasLocks = [...this.#partitions.values()].some(({ locks }) => locks.size > 0);
    const limitMs = this.isBusy ? BUSY_WAIT_MS : hasLocks ? LOCKED_WAIT_MS : Infinity;
    const { fetchMaxWaitMs } = this.#parts.context.settings;
    return Math.min(limitMs, this.#parts.getMaxWaitMs(), fetchMaxWaitMs, this.#lockTimeoutMs >> 2);
  }

  /**
   * Counts the gaps of the latest fetches. Every offset counts towards `maxRecords`, so that limit
   * doubles while compaction has left only gaps.
   */
  #countGaps(): void {
    const acquired = this.#acquired!;
    const hasOnlyGaps = acquired.every(({ outcome }) => outcome === AcknowledgeType.GAP);
    this.#gapCount = this.hasBacklog && hasOnlyGaps ? this.#gapCount + acquired.length : 0;
  }

  #planFetch(wanted: number): Plan {
    const { context, queue } = this.#parts;
    const gapCount = wanted === 0 || this.expectsRedeliveries ? 0 : this.#gapCount;
    const count = Math.max(wanted, Math.min(gapCount, context.settings.maxPollRecords));
    const maxRecords = Math.min(count, MAX_INT32);
    const assigned = [...this.#partitions.values()].filter((it) => it.isAssigned);
    // Connecting can take longer than the other sessions wait, so that request acquires nothing.
    const shouldOpen = queue.isSerial && this.#epoch === OPEN_EPOCH && !this.#wait?.error;
    if (shouldOpen) return { maxRecords: 0, targets: assigned };
    if (!queue.isSerial || maxRecords <= 1) return { maxRecords, targets: assigned };
    // Each partition with a backlog has a request of its own. The others share a request for one
    // record. If its response is empty, a backlog comes next, however long a round trip takes.
    const [next] = this.#backlog;
    const others = assigned.filter((it) => !this.#backlog.has(it));
    const shouldPoll = others.length > 0 && this.mayHaveNewRecords && this.#acquired!.length > 0;
    if (next && !shouldPoll) return { maxRecords, targets: [next] };
    return { maxRecords: others.length > 1 ? 1 : maxRecords, targets: others };
  }

  async #fetch(wanted: number, maxWaitMs: number): Promise<void> {
    const { context, queue } = this.#parts;
    const sentMs = context.clock.nowMs();
    this.#countGaps();
    const { maxRecords, targets } = this.#planFetch(wanted);
    const reservedMs = queue.isSerial || this.expectsRedeliveries
      ? REDELIVERY_RESERVATION_MS
      : this.isBusy
      ? RESERVATION_MS
      : 0;
    const fetch = { maxRecords, reservedUntilMs: sentMs + reservedMs };
    const streak = this.#freshStreak;
    const sent = this.#takeAcknowledgements();
    const isPoll = maxRecords > 0 && targets.some((it) => !this.#backlog.has(it));
    const forgotten = new Set(this.#partitions.values());
    for (const it of targets) {
      forgotten.delete(it);
      this.#backlog.delete(it);
    }
    for (const it of forgotten) {
      if (!it.isAssigned && it.locks.size === 0) this.#partitions.delete(getKey(it));
    }
    // A broker takes the acknowledgements of a forgotten partition, and does not fetch it.
    const listed = [...new Set([...targets, ...sent.keys()])];
    const request = {
      maxWaitMs,
      minBytes: 1,
      maxBytes: Math.min(this.#parts.countBytes(), context.settings.receiveMaxFrameBytes >> 1),
      maxRecords,
      batchSize: maxRecords,
      shareAcquireMode: RECORD_LIMIT_MODE,
      topics: toTopics(listed, (it) => describeAcknowledgements(it, sent)),
      forgottenTopicsData: toTopics([...forgotten], (it) => it.partition),
    };
    let locks: Lock[] = [];
    let batches: AcquiredBatch[] = [];
    this.#acquired = undefined;
    this.#parts.markFetching(this);
    queue.beginFetch(fetch);
    try {
      const results = await this.#call(ShareFetch, request, maxWaitMs);
      for (const [partition, { handleResult }] of sent) {
        const { acknowledgeErrorCode: errorCode = -1, acknowledgeErrorMessage = MISSING } =
          results.get(getKey(partition)) ?? {};
        handleResult(checkResult(partition, errorCode, acknowledgeErrorMessage));
      }
      let failure: ClientError | undefined;
      for (const it of targets) {
        const result = results.get(getKey(it));
        const error = result && checkResult(it, result.errorCode, result.errorMessage);
        if (error && (!failure || isRetriable(failure))) {
          const { topic, partition } = it;
          failure = addContext(`read ${describePartition(it)}`, error, { topic, partition });
        }
        if (error || !result?.acquiredRecords.length) continue;
        const acquired = it.acquire(result, sentMs + this.#lockTimeoutMs);
        if (it.isAssigned) this.#backlog.add(it);
        locks = locks.concat(acquired);
        batches = batches.concat(it.findBatches(result, acquired));
      }
      if (locks.some(({ isRedelivery }) => isRedelivery)) streak.count = 0;
      else if (locks.length > 0) streak.count++;
      else if (maxRecords > 0 && !failure) streak.count = Infinity;
      if (isPoll && locks.length === 0) this.#emptyMs = context.clock.nowMs();
      if (failure) throw failure;
    } finally {
      this.#acquired = locks;
      queue.endFetch(fetch, batches);
    }
  }

  /**
   * Renews the locks that are due. Renewals have their own request, because a group can forbid
   * renewals, and then the outcomes would fail too.
   */
  #renew(): Promise<void> {
    const nowMs = this.#parts.context.clock.nowMs();
    this.checkLocks(nowMs);
    this.#hasRenewals = false;
    const renewals = this.#take((it) => it.takeRenewals(nowMs + this.#lockTimeoutMs));
    return this.#acknowledge(renewals, true);
  }

  async #acknowledge(sent: Sent, isRenewAck = false): Promise<void> {
    if (sent.size === 0 && this.#epoch !== CLOSE_EPOCH) return;
    const topics = toTopics([...sent.keys()], (it) => describeAcknowledgements(it, sent));
    const results = await this.#call(ShareAcknowledge, { topics, isRenewAck });
    for (const [partition, { handleResult }] of sent) {
      const { errorCode = -1, errorMessage = MISSING } = results.get(getKey(partition)) ?? {};
      handleResult(checkResult(partition, errorCode, errorMessage));
    }
  }

  /** Sends the next request of the session, and returns the partitions of the response by `getKey`. */
  async #call<Request, Entry extends { readonly partitionIndex: number }>(
    api: Api<Request & Member, Response<Entry>>,
    fields: Request,
    maxWaitMs = 0,
  ): Promise<Map<string, Entry>> {
    const { context, memberId } = this.#parts;
    const { groupId, requestTimeoutMs } = context.settings;
    const request = { ...fields, groupId, memberId, shareSessionEpoch: this.#epoch };
    try {
      const { errorCode, errorMessage, acquisitionLockTimeoutMs, responses } = await context
        .call(api, request, { node: this.nodeId }, requestTimeoutMs + maxWaitMs);
      if (errorCode) throw createResponseError(errorCode, errorMessage);
      this.#epoch = request.shareSessionEpoch % MAX_EPOCH + 1;
      if (acquisitionLockTimeoutMs > 0) this.#lockTimeoutMs = acquisitionLockTimeoutMs;
      return new Map(
        responses.flatMap(({ topicId, partitions }) =>
          partitions.map((it) => [getKey({ topicId, partition: it.partitionIndex }), it])
        ),
      );
    } catch (error) {
      this.reset(toClientError(error));
      throw error;
    }
  }

  #takeAcknowledgements(): Sent {
    const nowMs = this.#parts.context.clock.nowMs();
    this.#settledMs = Infinity;
    return this.#take((it) => it.takeAcknowledgements(nowMs));
  }

  #take(takeFrom: (partition: SharePartition) => Acknowledgements): Sent {
    const all = Array.from(this.#partitions.values(), (it) => [it, takeFrom(it)] as const);
    return new Map(all.filter(([, { ranges }]) => ranges.length > 0));
  }
}

/** Returns the error of a partition, if any. A former leader has lost all its locks there. */
function checkResult(partition: SharePartition, errorCode: number, message: string | null) {
  if (!errorCode) return undefined;
  const error = createResponseError(errorCode, message);
  if (isStaleMetadataError(errorCode)) partition.loseAll(error);
  return error;
}

function isRetriable(error: unknown): boolean {
  const { FENCED_STATE_EPOCH, UNKNOWN_MEMBER_ID, GROUP_ID_NOT_FOUND } = ErrorCode;
  return hasErrorCode(error, FENCED_STATE_EPOCH, UNKNOWN_MEMBER_ID, GROUP_ID_NOT_FOUND) ||
    isTransient(error);
}

function getKey({ topicId, partition }: Pick<SharePartition, "topicId" | "partition">): string {
  return `${topicId}:${partition}`;
}

function toTopics<Entry>(all: readonly SharePartition[], toEntry: (it: SharePartition) => Entry) {
  return Array.from(groupBy(all, (it) => it.topicId), ([topicId, partitions]) => (
    { topicId, partitions: partitions.map(toEntry) }
  ));
}

function describeAcknowledgements(it: SharePartition, sent: Sent) {
  return { partitionIndex: it.partition, acknowledgementBatches: sent.get(it)?.ranges ?? [] };
}
