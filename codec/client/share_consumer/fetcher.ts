import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { groupBy } from "../../protocol/group_by.ts";
import { formatPartition, type TopicPartition } from "../cluster/partitions.ts";
import type { MemoryBudget } from "../consumer/shared/memory_budget.ts";
import { ClientError } from "../errors/client_error.ts";
import type { ShareMembership } from "./membership.ts";
import type { ShareContext } from "./options.ts";
import { createLossError } from "./partition.ts";
import type { Queue } from "./queue.ts";
import { ROUND_MS, type SessionParts, ShareSession } from "./session.ts";

/** How often the locks are checked for expiry, renewal and release. */
const CHECK_INTERVAL_MS = 250;

/** Keeps a share session with the leader of each assigned partition, which share the fetching. */
export class ShareFetcher implements SessionParts {
  readonly context: ShareContext;
  readonly queue: Queue;
  readonly memberId: string;
  readonly onFailure: (error: ClientError) => void;
  readonly #budget: MemoryBudget;
  readonly #membership: ShareMembership;
  /** The sessions by node ID. The session that has fetched last is at the end. */
  readonly #sessions = new Map<number, ShareSession>();
  /** An assigned partition whose topic or leader is not in the metadata. */
  #unplaced: TopicPartition | undefined;

  constructor(
    context: ShareContext,
    queue: Queue,
    budget: MemoryBudget,
    membership: ShareMembership,
    onFailure: (error: ClientError) => void,
  ) {
    this.context = context;
    this.queue = queue;
    this.memberId = membership.memberId;
    this.onFailure = onFailure;
    this.#budget = budget;
    this.#membership = membership;
    context.watch(() => [...this.#sessions.values()].flatMap(({ waiting }) => waiting));
    context.client.observe((event) => {
      // A request in flight fails by itself. Otherwise only the next request would show that the
      // locks are lost.
      if (event.type !== "disconnected" || event.phase !== "ready") return;
      if (event.nodeId === null || event.kind !== "main") return;
      const session = this.#sessions.get(event.nodeId);
      session?.reset(createLossError(`the connection has ended: ${event.detail.message}`));
    });
    context.tasks.spawn(() => this.#checkLocks());
    context.tasks.spawn(() => this.#findLeaders());
  }

  /**
   * Returns how many records a session should request. Brokers with a backlog respond at once, so
   * they share what the queue wants. Any other broker gets a long poll for one record, which shows
   * when it has records again. In serial fetching the sessions take turns.
   */
  countRecords(session: ShareSession): number {
    const sessions = [...this.#sessions.values()];
    const wanted = this.queue.countWanted(!sessions.some((it) => it.expectsRedeliveries));
    if (wanted <= 0) return 0;
    const reserved = this.queue.countReserved(this.context.clock.nowMs());
    if (this.queue.isSerial) {
      const ready = sessions.filter((it) => it.canFetchSoon || it === session);
      const hasBacklog = ready.some((it) => it.hasBacklog);
      const next = ready.find((it) => !hasBacklog || it.hasBacklog || it.mayHaveNewRecords);
      if (reserved > 0 || next !== session) return 0;
      return session.isBusy ? wanted : 1;
    }
    if (!session.isBusy) return 1;
    const sharers = sessions.filter((it) => it.isBusy && !it.isFetching).length;
    return Math.max(Math.ceil((wanted - reserved) / sharers), 0);
  }

  markFetching(session: ShareSession): void {
    this.#sessions.delete(session.nodeId);
    this.#sessions.set(session.nodeId, session);
  }

  /**
   * Returns how long a request may wait for records. In serial fetching, a request that waits for
   * some partitions holds up all other partitions, and any batch that is filling.
   */
  getMaxWaitMs(): number {
    if (!this.queue.isSerial) return Infinity;
    const sessions = [...this.#sessions.values()].filter((it) => it.isAssigned);
    if (sessions.some((it) => it.hasBacklog && it.canFetchSoon)) return 0;
    const shareMs = sessions.length > 1 ? Math.ceil(ROUND_MS / sessions.length) : Infinity;
    return Math.min(shareMs, this.queue.remainingWaitMs);
  }

  /**
   * Returns a session's share of the free memory, and at least 1. A broker returns a whole batch
   * however few bytes are requested, except for 0.
   */
  countBytes(): number {
    return Math.max(Math.floor(this.#budget.fetchableBytes / this.#sessions.size), 1);
  }

  /** Applies the assignment and the metadata. */
  update(): void {
    const { view } = this.context.cluster;
    const targets = this.#membership.assignment.flatMap(({ topicId, partitions }) => {
      const topic = view.topicNameOf(topicId) ?? topicId;
      const leaders = view.partitionsOf(topic);
      return partitions.map((partition) => (
        { topic, topicId, partition, leaderId: leaders[partition]?.leaderId ?? -1 }
      ));
    });
    const byLeader = groupBy(targets, ({ leaderId }) => leaderId);
    [this.#unplaced] = byLeader.get(-1) ?? [];
    for (const nodeId of byLeader.keys()) {
      if (nodeId < 0 || this.#sessions.has(nodeId) || this.queue.isStopped) continue;
      this.#sessions.set(nodeId, new ShareSession(this, nodeId));
    }
    for (const [nodeId, session] of this.#sessions) session.assign(byLeader.get(nodeId) ?? []);
    this.context.tasks.notify();
  }

  async close(): Promise<void> {
    await Promise.all(Array.from(this.#sessions.values(), (session) => session.close()));
  }

  /** Reports whatever the sessions could not send before the deadline. */
  abandon(): void {
    const error = createLossError("the consumer has closed before the broker responded");
    for (const session of this.#sessions.values()) session.reset(error);
  }

  async #checkLocks(): Promise<never> {
    const { tasks, clock } = this.context;
    for (;;) {
      await tasks.sleep(CHECK_INTERVAL_MS);
      for (const session of this.#sessions.values()) session.checkLocks(clock.nowMs());
      this.queue.releaseWaiting();
      this.queue.forgetLost();
      tasks.notify();
    }
  }

  async #findLeaders(): Promise<never> {
    const { context } = this;
    for (;;) {
      await context.tasks.waitUntil(() => this.#unplaced !== undefined);
      await context.retry({ action: "fetch records", route: "any" }, async () => {
        await context.cluster.refreshMetadata();
        if (this.#unplaced === undefined) return;
        const problem = `no leader of ${formatPartition(this.#unplaced)} is known`;
        const errorCode = ErrorCode.LEADER_NOT_AVAILABLE;
        throw new ClientError(problem, { reason: "ERROR_RESPONSE", errorCode });
      });
    }
  }
}
