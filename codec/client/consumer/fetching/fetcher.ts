import type { FetchResponse } from "../../../protocol/messages/fetch.ts";
import { coalesce } from "../../context/coalesce.ts";
import { LinkCapacity } from "../../context/link_capacity.ts";
import { DeadlineTimer } from "../../driver/clock.ts";
import { toClientError } from "../../errors/causes.ts";
import { ClientError } from "../../errors/client_error.ts";
import type { Assignment } from "../assignment.ts";
import type { Delivery } from "../delivery/delivery.ts";
import { type ConsumerContext, DEFAULT_PARTITION_BYTES } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";
import { BufferSpace } from "./buffer_space.ts";
import { FetchSession } from "./fetch_session.ts";
import { Followers } from "./followers.ts";
import { fetchRecords } from "./leader_requests.ts";
import { Lookups } from "./lookups.ts";
import type { Positions } from "./positions.ts";
import { type FetchParts, Responses } from "./responses.ts";
import { Waits } from "./waits.ts";

/** How often to check all partitions. Nothing else visits an idle partition. */
const SWEEP_INTERVAL_MS = 1_000;
/**
 * The speed in kbit/s that the first Fetch expects of the link. It is higher than the producer's,
 * because a Fetch that has timed out can be repeated with less.
 */
const ASSUMED_DOWNLOAD_KBPS = 512;

/** The work for one broker, or with the ID -1, for the partitions that have no leader. */
interface Broker {
  readonly nodeId: number;
  readonly session: FetchSession;
  readonly link: LinkCapacity;
  /** The partitions to check before the next request. The others are idle, or in the session. */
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
 * Decides which request each broker receives next, with one in flight to each. A
 * partition first gets a position, then has it confirmed by any new leader, and is then fetched
 * as far as `BufferSpace` and `LinkCapacity` allow.
 *
 * It checks only the partitions that were passed to `Assignment.markChanged`, so that a Fetch costs
 * the same however many others are idle.
 */
export class Fetcher {
  readonly #parts: FetchParts;
  readonly #space: BufferSpace;
  readonly #responses: Responses;
  readonly #lookups: Lookups;
  readonly #timer: DeadlineTimer;
  readonly #brokers = new Map<number, Broker>();
  /** The last session that each partition was added to. */
  readonly #sessions = new WeakMap<AssignedPartition, FetchSession>();
  #sweepMs = -Infinity;
  #isStopped = false;
  /** Whether a full buffer has kept a partition from being fetched. */
  #isHeldBack = false;

  /** Looks for work once the current code has finished. */
  readonly wake: () => void = coalesce(() => this.#run());

  constructor(
    context: ConsumerContext,
    assignment: Assignment,
    positions: Positions,
    delivery: Delivery,
  ) {
    const waits = new Waits(context, assignment);
    this.#parts = { context, assignment, positions, followers: new Followers(context), waits };
    this.#space = new BufferSpace(context, assignment, delivery);
    this.#responses = new Responses(this.#parts);
    this.#lookups = new Lookups(this.#parts, this.#responses);
    this.#timer = new DeadlineTimer(context.clock, () => this.#run());
    context.tasks.onClose(() => this.#timer.set(Infinity));
    context.watch(() => this.#isStopped ? [] : waits.list((it) => this.#getBroker(it)));
  }

  /**
   * Stops fetching, and closes the fetch sessions, of which a broker has only so many. It resolves
   * without their responses, because a long poll may be ahead on the connection.
   */
  async stop(): Promise<void> {
    const { context } = this.#parts;
    this.#isStopped = true;
    this.#space.stop();
    const options = { maxWaitMs: 0, maxBytes: 0, rackId: "" };
    const closing = [...this.#brokers.values()].flatMap(({ nodeId, session }) => {
      const request = session.createFinalRequest();
      return request ? fetchRecords(context, { node: nodeId }, request, options) : [];
    });
    // A request that follows another in the same tick is written only in the next.
    await context.tasks.waitFor(Promise.allSettled(closing), context.clock.nowMs() + 1);
  }

  handleBufferChange(): void {
    this.#space.enforceLimit();
    if (this.#isHeldBack) this.wake();
  }

  handleIdleLoop(): void {
    this.#space.watch();
  }

  /** Returns when the topic of a partition last had its ID for certain. */
  getConfirmedMs(partition: AssignedPartition): number {
    const sessionMs = this.#sessions.get(partition)?.getConfirmedMs(partition) ?? -Infinity;
    return Math.max(partition.confirmedMs, sessionMs);
  }

  #run(): void {
    const { context: { clock, tasks }, assignment } = this.#parts;
    if (tasks.isClosed) return;
    const nowMs = clock.nowMs();
    if (nowMs >= this.#sweepMs) this.#sweep(nowMs);
    this.#isHeldBack = false;
    this.#space.watch();
    assignment.takeChanges((changed) => {
      for (const partition of changed) this.#distribute(partition);
      // The conditions of `Assignment.watch` must see these partitions before they are forgotten.
      tasks.notify();
    });
    let wakeMs = this.#sweepMs;
    for (const broker of this.#brokers.values()) {
      if (broker.dueMs === Infinity) wakeMs = Math.min(wakeMs, this.#serve(broker, nowMs));
    }
    this.#timer.set(wakeMs);
  }

  /** Finds the partitions that need attention only because time has passed. */
  #sweep(nowMs: number): void {
    const { assignment, followers } = this.#parts;
    this.#sweepMs = nowMs + SWEEP_INTERVAL_MS;
    for (const broker of this.#brokers.values()) {
      if (broker.dueMs < nowMs) broker.silentMs += SWEEP_INTERVAL_MS;
    }
    for (const partition of assignment) {
      const { replicas, end } = partition;
      const { follower } = replicas;
      partition.buffer?.detachOld(partition.seekEpoch);
      if (follower) {
        followers.checkLease(partition, this.#getBroker(follower.nodeId).silentMs, nowMs);
      }
      // Two sweeps ahead is early enough for a Fetch to confirm the end, which saves a ListOffsets.
      const isDue = end.needsRefreshBefore(nowMs + 2 * SWEEP_INTERVAL_MS);
      if (isDue || replicas.follower !== follower) assignment.markChangedSilently(partition);
    }
  }

  /** Passes a partition that has changed to its leader and its follower. */
  #distribute(partition: AssignedPartition): void {
    const { context: { settings: { groupId } }, assignment, positions } = this.#parts;
    // The lookup of the committed offset remains after `NO_OFFSET`, and without a group there is no
    // committer to do it.
    if (groupId === undefined && partition.lookup?.type === "committed" && !partition.error) {
      positions.startWithoutOffset(partition);
    }
    if (partition.error || partition.buffer?.error) assignment.roundRobin.add(partition);
    this.#space.handleChange(partition);
    const { leaderId, sourceId } = partition.replicas;
    const session = this.#sessions.get(partition);
    if (session?.nodeId !== sourceId) session?.delete(partition);
    this.#getBroker(leaderId).pending.add(partition);
    if (sourceId !== leaderId) this.#getBroker(sourceId).pending.add(partition);
  }

  #getBroker(nodeId: number): Broker {
    let broker = this.#brokers.get(nodeId);
    if (!broker) {
      const { until, requestTimeoutMs } = this.#parts.context.settings;
      broker = {
        nodeId,
        // With `until`, no session is requested, as it would only displace another client's.
        session: new FetchSession(nodeId, !until),
        link: new LinkCapacity(requestTimeoutMs, ASSUMED_DOWNLOAD_KBPS),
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
  #serve(broker: Broker, nowMs: number): number {
    const { nodeId, session, pending } = broker;
    const lookups = this.#lookups;
    const ready: AssignedPartition[] = [];
    const unknown: AssignedPartition[] = [];
    const unconfirmed: AssignedPartition[] = [];
    const outdated: AssignedPartition[] = [];
    let wakeMs = Infinity;
    for (const partition of pending) {
      const { status, error, buffer, lookup, end } = partition;
      const { leaderId, sourceId, retryAtMs } = partition.replicas;
      // The last commit of a partition needs the offset of its seek.
      const isLeaving = this.#isStopped || status === "revoking" || status === "removed";
      const isActive = (nodeId === leaderId || nodeId === sourceId) && !error && !buffer?.error &&
        (!isLeaving || partition.isSeeking);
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
      else if (partition.commits.needsLogEnd) outdated.push(partition);
      else if (buffer && end.scheduleRefresh(nowMs) <= nowMs) outdated.push(partition);
    }
    if (nodeId < 0) {
      const expected = ready.filter((it) => this.#parts.waits.isLeaderExpected(it));
      if (expected.length > 0) this.#occupy(broker, nowMs, lookups.findLeaders(expected));
    } else if (unknown.length > 0) {
      this.#occupy(broker, nowMs, lookups.findPositions(nodeId, unknown));
    } else if (unconfirmed.length > 0) {
      this.#occupy(broker, nowMs, lookups.validatePositions(nodeId, unconfirmed));
    } else if (outdated.length > 0) {
      const isFull = (it: AssignedPartition) => !!it.buffer && !this.#space.getPartitionBytes(it);
      this.#occupy(broker, nowMs, lookups.refreshEnds(nodeId, outdated, isFull));
    } else return Math.min(wakeMs, this.#maybeFetch(broker, ready, nowMs));
    return wakeMs;
  }

  /** Updates the session and sends a Fetch, or returns when to consider one again. */
  #maybeFetch(broker: Broker, partitions: AssignedPartition[], nowMs: number): number {
    const { context: { settings: { fetchMaxWaitMs } }, assignment } = this.#parts;
    const { nodeId, session, link, pending } = broker;
    const open: AssignedPartition[] = [];
    let hasFull = false;
    for (const partition of partitions) {
      const { buffer, replicas: { sourceId }, isFetched } = partition;
      if (!buffer || sourceId !== nodeId || isFetched || assignment.isPaused(partition)) {
        session.delete(partition);
        pending.delete(partition);
        continue;
      }
      const maxBytes = this.#space.getPartitionBytes(partition);
      if (maxBytes > 0) {
        session.set(partition, maxBytes);
        this.#sessions.set(partition, session);
        open.push(partition);
      } else {
        session.delete(partition);
        this.#isHeldBack = hasFull = true;
      }
    }
    if (session.isEmpty || this.#isStopped) return Infinity;
    // A long poll for the idle partitions would delay the next Fetch for a partition whose buffer
    // is full. The idle ones are polled just as often, but the waiting happens here.
    const pollMs = broker.lastFetchMs + fetchMaxWaitMs;
    const hasBacklog = open.some(({ isBehind }) => isBehind);
    if (hasFull && pollMs > nowMs && !hasBacklog) return pollMs;
    const maxWaitMs = hasFull ? 0 : fetchMaxWaitMs;
    const brokerCount = [...this.#brokers.values()]
      .filter((it) => it.nodeId >= 0 && (it.pending.size > 0 || !it.session.isEmpty)).length;
    const maxBytes = this.#getResponseBytes(link, brokerCount, open.length);
    const dueMs = nowMs + maxWaitMs + (hasBacklog ? link.estimateMs(maxBytes, brokerCount) : 0);
    broker.lastFetchMs = nowMs;
    this.#occupy(broker, dueMs, this.#fetch(broker, open, { maxWaitMs, maxBytes }, nowMs));
    return Infinity;
  }

  #getResponseBytes(link: LinkCapacity, brokerCount: number, partitionCount: number): number {
    const { fetchMinBytes, maxPartitionFetchBytes = DEFAULT_PARTITION_BYTES } =
      this.#parts.context.settings;
    // A seek and the new records of other partitions wait for the response, so its size is limited.
    const usefulBytes = Math.max(
      link.efficientBytes,
      (partitionCount || 1) * maxPartitionFetchBytes,
    );
    const linkBytes = Math.min(usefulBytes, link.getMaxBytes(brokerCount));
    return Math.min(Math.max(linkBytes, fetchMinBytes), this.#space.getResponseBytes(brokerCount));
  }

  /** Sends a Fetch and applies its response. Returns for how long the broker throttles the next. */
  async #fetch(
    broker: Broker,
    partitions: AssignedPartition[],
    { maxWaitMs, maxBytes }: { maxWaitMs: number; maxBytes: number },
    sentMs: number,
  ): Promise<number> {
    const { context, followers } = this.#parts;
    const { nodeId, session, link, pending } = broker;
    for (const partition of partitions) {
      partition.replicas.confirmPosition();
      pending.delete(partition);
    }
    const options = { maxWaitMs, maxBytes, rackId: followers.getRackId(nodeId, sentMs) };
    const request = session.createRequest();
    const mayWait = context.settings.fetchMinBytes > 1 || !partitions.some((it) => it.isBehind);
    const waitMs = mayWait ? maxWaitMs : 0;
    // A broker returns a whole batch, even if that exceeds `maxBytes`.
    const timeoutMs = link.extendedTimeoutMs;
    const response = await fetchRecords(context, { node: nodeId }, request, options, timeoutMs)
      .catch(toClientError);
    const nowMs = context.clock.nowMs();
    if (response instanceof ClientError) link.handleFailure(response, nowMs - sentMs, maxWaitMs);
    else link.handleResponse(countRecordBytes(response), nowMs - sentMs, waitMs);
    const outcomes = session.handleResponse(response, [...partitions, ...pending], nowMs);
    this.#responses.applyFetch(outcomes, sentMs + maxWaitMs, maxWaitMs);
    this.#space.enforceLimit();
    return "throttleTimeMs" in response ? response.throttleTimeMs : 0;
  }

  /**
   * Keeps a broker busy until a request has been applied. `request` can resolve to a throttle time.
   */
  #occupy(broker: Broker, dueMs: number, request: Promise<number | void>): void {
    broker.dueMs = dueMs;
    this.#parts.context.tasks.spawn(async () => {
      const throttleTimeMs = await request ?? 0;
      broker.dueMs = Infinity;
      broker.silentMs = -throttleTimeMs;
      this.#run();
    });
  }
}

function countRecordBytes({ responses }: FetchResponse): number {
  let bytes = 0;
  for (const { partitions } of responses) {
    for (const { records } of partitions) bytes += records?.length ?? 0;
  }
  return bytes;
}
