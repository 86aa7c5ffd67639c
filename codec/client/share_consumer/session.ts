import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AcknowledgeType } from "../../protocol/enums.ts";
import { ShareAcknowledge } from "../../protocol/messages/share-acknowledge.ts";
import {
  ShareFetch,
  type ShareFetchRequest,
  type ShareFetchResponse,
} from "../../protocol/messages/share-fetch.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import { isStaleMetadataError } from "../cluster/error_codes.ts";
import { describePartition } from "../cluster/partitions.ts";
import { groupBy } from "../../protocol/group_by.ts";
import type { BrokerTask, Wait } from "../context/status.ts";
import { addContext, toClientError } from "../errors/causes.ts";
import { type ClientError, hasErrorCode, isTransient } from "../errors/client_error.ts";
import { createEmptiedError } from "../errors/quota.ts";
import { createResponseError } from "../errors/response_errors.ts";
import type { Lock } from "./lock.ts";
import type { ShareContext } from "./options.ts";
import { type FetchPlan, INITIAL_PLAN, planNextFetch } from "./fetch_plan.ts";
import {
  type Acknowledgements,
  type AcquiredBatch,
  createLossError,
  SharePartition,
} from "./partition.ts";
import type { Queue } from "./queue.ts";

/** What the sessions of one consumer share. */
export interface SessionOwner {
  readonly context: ShareContext;
  readonly queue: Queue;
  readonly memberId: string;
  /** Returns how many records a session should request now. */
  countRecords(session: ShareSession): number;
  /** Returns how many bytes a session may request now. */
  countBytes(): number;
  /** Called if the acceptance or rejection of a record has failed. */
  onFailure(error: ClientError): void;
}

type Sent = Map<SharePartition, Acknowledgements>;
type Member = Pick<ShareFetchRequest, "groupId" | "memberId" | "shareSessionEpoch">;
type Response<Entry> =
  & Pick<ShareFetchResponse, "errorCode" | "errorMessage">
  & Pick<ShareFetchResponse, "acquisitionLockTimeoutMs" | "throttleTimeMs">
  & { readonly responses: readonly { topicId: string; partitions: readonly Entry[] }[] };

const OPEN_EPOCH = 0;
const CLOSE_EPOCH = -1;
const MAX_EPOCH = 2 ** 31 - 1;
/** The `ShareAcquireMode` in which a broker locks at most `maxRecords`, and not whole batches. */
const RECORD_LIMIT_MODE = 1;
/** How long acknowledgements wait for a ShareFetch request, before they are sent alone. */
const LINGER_MS = 50;
/** The `maxWaitMs` of a request that acknowledgements, and thereby `close`, may have to wait for. */
const MAX_WAIT_WITH_LOCKS_MS = 500;
/**
 * For how long a broker with a backlog keeps the others from fetching. It responds at once, unless
 * it has frozen.
 */
const MAX_BACKLOG_FETCH_MS = 1_000;
/**
 * After two emptied responses in a row, a pause has a random length of up to this many locks. Members
 * that share a quota would otherwise return together, and use up the deliveries of the same records.
 */
const MAX_PAUSE_IN_LOCK_DURATIONS = 4;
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
  readonly #owner: SessionOwner;
  /** The session's partitions, by `getKey`. */
  readonly #partitions = new Map<string, SharePartition>();
  #assignedCount = 0;
  #plan = INITIAL_PLAN;
  /** When the request for records that is in flight should have had its response. */
  #fetchDueMs: number | undefined;
  #epoch = OPEN_EPOCH;
  /** How long a lock lasts. This is a guess until the first response reports the real value. */
  #lockTimeoutMs = 4 * MAX_WAIT_WITH_LOCKS_MS;
  /** Since when there have been unsent acknowledgements. */
  #settledMs = Infinity;
  #hasRenewals = false;
  #isClosing = false;
  #wait: Wait | undefined;

  constructor(owner: SessionOwner, nodeId: number) {
    this.nodeId = nodeId;
    this.#owner = owner;
    this.#running = this.#run().catch((error) => {
      if (!owner.context.tasks.isClosed) owner.context.tasks.fail(error);
    });
  }

  get waiting(): (BrokerTask & Wait)[] {
    const work = { action: "fetch or acknowledge records", route: { node: this.nodeId } };
    const wait = this.#isPaused ? this.#plan.pause : this.#wait;
    return wait ? [{ ...work, ...wait }] : [];
  }

  get isAssigned(): boolean {
    return this.#assignedCount > 0;
  }

  get plan(): FetchPlan {
    return this.#plan;
  }

  /** Whether a request in flight is about to return all the records that are wanted. */
  get isFetchingBacklog(): boolean {
    const endMs = (this.#fetchDueMs ?? -Infinity) + MAX_BACKLOG_FETCH_MS;
    return this.#plan.supply === "backlog" && this.#owner.context.clock.nowMs() < endMs;
  }

  get #remainingThrottleMs(): number {
    const { client, clock } = this.#owner.context;
    const endMs = client.machine.findThrottleEndMs({ node: this.nodeId }, this.nodeId);
    return Math.max(Math.ceil(endMs - clock.nowMs()), 0);
  }

  get #isPaused(): boolean {
    return this.#owner.context.clock.nowMs() < (this.#plan.pause?.untilMs ?? -Infinity);
  }

  /** Replaces the partitions to fetch. */
  assign(targets: readonly Pick<SharePartition, "topic" | "topicId" | "partition">[]): void {
    const { context, queue, onFailure } = this.#owner;
    const onSettled = ({ outcome }: Lock) => {
      if (outcome === AcknowledgeType.GAP) queue.handleGap();
      if (this.#settledMs < Infinity) return;
      this.#settledMs = context.clock.nowMs();
      context.tasks.notify();
    };
    for (const partition of this.#partitions.values()) partition.isAssigned = false;
    for (const target of targets) {
      const key = getKey(target);
      const partition = this.#partitions.get(key) ??
        new SharePartition(context, target, { onSettled, onFailure });
      partition.isAssigned = true;
      this.#partitions.set(key, partition);
    }
    this.#assignedCount = targets.length;
  }

  /** Loses the locks that have expired, and requests a renewal of those that are half over. */
  checkLocks(nowMs: number): void {
    const { context: { settings }, queue } = this.#owner;
    for (const partition of this.#partitions.values()) {
      partition.expire(partition.locks, nowMs);
      for (const lock of partition.locks) {
        // A record may wait for as long as the handlers make progress.
        const activeMs = Math.max(lock.sinceMs, lock.isDelivered ? -Infinity : queue.lastActiveMs);
        const isDue = lock.isOpen && lock.renewal === "none" &&
          nowMs >= lock.expiresMs - this.#lockTimeoutMs / 2 &&
          nowMs < activeMs + settings.maxPollIntervalMs;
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
    this.#plan = { ...this.#plan, supply: "none" };
    for (const partition of this.#partitions.values()) partition.loseAll(cause);
  }

  /** Sends the last acknowledgements. The broker then releases the other records. */
  close(): Promise<void> {
    this.#isClosing = true;
    this.#owner.context.tasks.notify();
    return this.#running;
  }

  /** Reports what has not been sent or received when the time to close is up. */
  abandon(): void {
    if ((this.#fetchDueMs ?? Infinity) < this.#owner.context.clock.nowMs()) {
      this.#warnOfLostResponse("has not arrived in time to close", "Give close() more time.");
    }
    this.reset(createLossError("the consumer has closed before the broker responded"));
  }

  async #run(): Promise<void> {
    const { context } = this.#owner;
    const { clock, tasks } = context;
    const mayFetch = () => this.isAssigned && !this.#isPaused;
    const countRecords = () => mayFetch() ? this.#owner.countRecords(this) : 0;
    // A failed session is opened again even if no record is wanted. Otherwise an outage of its broker
    // would go unreported while other brokers keep the handlers busy.
    const wantsFetch = () =>
      countRecords() > 0 || mayFetch() && this.#epoch === OPEN_EPOCH && !!this.#wait?.error;
    const isUrgent = () => this.#isClosing || this.#hasRenewals || wantsFetch();
    for (let failures = 0; !this.#isClosing;) {
      if (!wantsFetch()) this.#wait = undefined;
      await tasks.waitUntil(() => isUrgent() || this.#settledMs < Infinity);
      if (this.#settledMs < Infinity) await tasks.waitUntil(isUrgent, this.#settledMs + LINGER_MS);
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
        // Other partitions of the same response may have had records.
        const backoffMs = this.#plan.supply === "none" ? context.getBackoffMs(failures++) : 0;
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
    const limitMs = this.#plan.supply === "backlog"
      ? 0
      : hasLocks
      ? MAX_WAIT_WITH_LOCKS_MS
      : Infinity;
    const { fetchMaxWaitMs } = this.#owner.context.settings;
    return Math.min(limitMs, fetchMaxWaitMs, this.#lockTimeoutMs >> 2);
  }

  async #fetch(maxRecords: number, maxWaitMs: number): Promise<void> {
    const { context, queue } = this.#owner;
    const sentMs = context.clock.nowMs();
    const sent = this.#takeAcknowledgements();
    const targets = [...this.#partitions.values()].filter((it) => it.isAssigned);
    const forgotten = [...this.#partitions.values()].filter((it) => !it.isAssigned);
    for (const it of forgotten) if (it.locks.size === 0) this.#partitions.delete(getKey(it));
    // A broker takes the acknowledgements of a forgotten partition, and does not fetch it.
    const listed = [...new Set([...targets, ...sent.keys()])];
    const { minRecords, maxBytes } = this.#plan;
    const request = {
      maxWaitMs,
      minBytes: 1,
      // Each further partition could add a large batch, and a last delivery that `close` must start.
      maxBytes: maxRecords <= minRecords ? 1 : Math.min(maxBytes, this.#owner.countBytes()),
      maxRecords,
      batchSize: maxRecords,
      shareAcquireMode: RECORD_LIMIT_MODE,
      topics: toTopics(listed, (it) => describeAcknowledgements(it, sent)),
      forgottenTopicsData: toTopics(forgotten, (it) => it.partition),
    };
    let batches: AcquiredBatch[] = [];
    if (maxRecords > 0) this.#fetchDueMs = sentMs + maxWaitMs;
    queue.beginFetch();
    try {
      const { results, throttleTimeMs } = await this.#call(ShareFetch, request, maxWaitMs);
      for (const [partition, { handleResult }] of sent) {
        const { acknowledgeErrorCode: errorCode = -1, acknowledgeErrorMessage = MISSING } =
          results.get(getKey(partition)) ?? {};
        handleResult(checkResult(partition, errorCode, acknowledgeErrorMessage));
      }
      let failure: ClientError | undefined;
      let count = 0;
      for (const it of targets) {
        const result = results.get(getKey(it));
        const error = result && checkResult(it, result.errorCode, result.errorMessage);
        if (error && (!failure || isRetriable(failure))) {
          const { topic, partition } = it;
          failure = addContext(`read ${describePartition(it)}`, error, { topic, partition });
        }
        if (error || !result?.acquiredRecords.length) continue;
        const acquired = it.acquire(result, sentMs + this.#lockTimeoutMs);
        count += acquired.length;
        batches = batches.concat(it.findBatches(result, acquired));
      }
      if (maxRecords > 0 && count === 0 && throttleTimeMs > 0) this.#pauseForQuota();
      else this.#plan = planNextFetch(this.#plan, maxRecords, count, batches);
      if (failure) throw failure;
    } catch (error) {
      if (maxRecords > 0 && isResponseTimeout(toClientError(error))) {
        this.#warnOfLostResponse("has timed out", "The link may be too slow for its batches.");
      }
      throw error;
    } finally {
      this.#fetchDueMs = undefined;
      queue.endFetch(batches);
    }
  }

  /**
   * Stops fetching until the records of an emptied response are available again. By then the quota
   * has recovered too. An earlier fetch would only use up the deliveries of further records.
   */
  #pauseForQuota(): void {
    const { clock, random } = this.#owner.context;
    const error = createEmptiedError(this.nodeId);
    const previous = this.#plan.pause;
    const lockCount = previous ? 1 + random.draw() * (MAX_PAUSE_IN_LOCK_DURATIONS - 1) : 1;
    const pauseMs = Math.max(Math.ceil(lockCount * this.#lockTimeoutMs), this.#remainingThrottleMs);
    const untilMs = clock.nowMs() + pauseMs;
    // The consumer is stalled only if the next response is emptied too.
    const pause = { untilMs, sinceMs: previous?.sinceMs ?? untilMs, error };
    this.#plan = { ...this.#plan, maxBytes: 1, pause };
    const problem = `was emptied by a quota, so fetching pauses for ${pauseMs} ms`;
    this.#warnOfLostResponse(problem, error.advice!);
  }

  #warnOfLostResponse(problem: string, advice: string): void {
    const message =
      `A response of node ${this.nodeId} ${problem}. Any records in it have used up ` +
      `a delivery without reaching a handler, and Kafka drops them after the last. ${advice}`;
    const partitions = [...this.#partitions.values()].filter((it) => it.isAssigned)
      .map(({ topic, partition }) => ({ topic, partition }));
    this.#owner.context.emit({ type: "abandoned", level: "warn", message, partitions });
  }

  /**
   * Renews the locks that are due. Renewals have their own request, because a group can forbid
   * renewals, and then the outcomes would fail too.
   */
  #renew(): Promise<void> {
    const nowMs = this.#owner.context.clock.nowMs();
    this.checkLocks(nowMs);
    this.#hasRenewals = false;
    const onRejected = () => this.#owner.queue.handleRejectedRenewal(this.#lockTimeoutMs);
    const renewals = this.#take((it) => it.takeRenewals(nowMs + this.#lockTimeoutMs, onRejected));
    return this.#acknowledge(renewals, true);
  }

  async #acknowledge(sent: Sent, isRenewAck = false): Promise<void> {
    if (sent.size === 0 && this.#epoch !== CLOSE_EPOCH) return;
    const topics = toTopics([...sent.keys()], (it) => describeAcknowledgements(it, sent));
    const { results } = await this.#call(ShareAcknowledge, { topics, isRenewAck });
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
  ): Promise<{ results: Map<string, Entry>; throttleTimeMs: number }> {
    const { context, memberId } = this.#owner;
    const { groupId, requestTimeoutMs } = context.settings;
    const request = { ...fields, groupId, memberId, shareSessionEpoch: this.#epoch };
    // A timeout loses all locks, which may well outlast a throttle.
    const timeoutMs = requestTimeoutMs + maxWaitMs + this.#remainingThrottleMs;
    try {
      const { errorCode, errorMessage, acquisitionLockTimeoutMs, throttleTimeMs, responses } =
        await context.call(api, request, { node: this.nodeId }, timeoutMs);
      if (errorCode) throw createResponseError(errorCode, errorMessage);
      this.#epoch = request.shareSessionEpoch % MAX_EPOCH + 1;
      if (acquisitionLockTimeoutMs > 0) this.#lockTimeoutMs = acquisitionLockTimeoutMs;
      const results = new Map(
        responses.flatMap(({ topicId, partitions }) =>
          partitions.map((it) => [getKey({ topicId, partition: it.partitionIndex }), it])
        ),
      );
      return { results, throttleTimeMs };
    } catch (error) {
      this.reset(toClientError(error));
      throw error;
    }
  }

  #takeAcknowledgements(): Sent {
    const nowMs = this.#owner.context.clock.nowMs();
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

function isResponseTimeout({ sent, reason, lastFailure }: ClientError): boolean {
  return sent === "maybe" && (reason === "CALL_TIMEOUT" || lastFailure === "REQUEST_TIMEOUT");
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
