import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import type { Route } from "../../cluster/inputs.ts";
import type { BrokerTask, Wait } from "../../context/status.ts";
import type { CommitAuthority, MemberIdentity } from "../../context/transaction_input.ts";
import { addContext, describeCause, toClientError } from "../../errors/causes.ts";
import {
  ClientError,
  type ErrorDetails,
  hasErrorCode,
  isTransient,
} from "../../errors/client_error.ts";
import type { Assignment } from "../assignment.ts";
import type { Delivery } from "../delivery/delivery.ts";
import type { ConsumerContext } from "../options.ts";
import type { ReadonlyPartition } from "../partition_access.ts";
import type { Subscription } from "../shared/subscription.ts";
import type { Rebalancer } from "./rebalancer.ts";

/** The components of a consumer that a group protocol uses. */
export interface MembershipComponents {
  readonly context: ConsumerContext;
  readonly subscription: Subscription;
  readonly assignment: Assignment<ReadonlyPartition>;
  readonly delivery: Delivery;
  readonly rebalancer: Rebalancer;
}

/** The shortest timeout for a heartbeat request, even if the session is about to expire. */
const MIN_HEARTBEAT_TIMEOUT_MS = 1_000;

/**
 * Keeps the consumer in its group. This base class has what both group protocols share: the
 * heartbeat loop, and the identity (member ID and generation or epoch) that commits carry.
 *
 * It also works out how long the consumer can be sure that it still owns its partitions. We call
 * that time the lease. The coordinator keeps a member for one session timeout after each heartbeat,
 * so a successful heartbeat extends the lease to one session timeout after it was sent. Once the
 * lease has ended, for example because the process was paused, `Delivery` holds all records back.
 * The next heartbeat then either renews the lease, or fails, and the partitions are lost.
 *
 * The lease has a second limit. In a rebalance, a member has `maxPollIntervalMs` to join again or
 * to release its partitions. After that, the coordinator removes it even if its heartbeats arrive.
 * So the lease never reaches more than `maxPollIntervalMs` beyond `#stableAtMs`, the last time at
 * which no rebalance was waiting for this member.
 */
export abstract class Membership implements CommitAuthority {
  protected readonly coordinator: Route;
  protected readonly components: MembershipComponents;
  protected readonly groupId: string;
  protected readonly groupInstanceId: string | null;
  /**
   * Counts how often the member has left the group. Code that awaits a response compares it before
   * and after, and ignores the response if the member has left in between.
   */
  protected term = 0;
  /**
   * Whether a classic member is joining, so that its identity is about to change. It is true from
   * the first JoinGroup until a SyncGroup has succeeded, including any retries.
   */
  protected isJoining = false;
  #isActive = false;
  #identity: MemberIdentity | undefined;
  #heartbeatDueMs = -Infinity;
  /**
   * The last time at which we know that no rebalance was waiting for this member. It is the send
   * time of the request whose response showed that. The coordinator's rebalance timeout cannot have
   * started before then.
   */
  #stableAtMs = -Infinity;
  #sentCount = 0;
  /** The value of `#sentCount` for the last heartbeat that the coordinator has responded to. */
  #respondedCount = 0;
  /** Since when the member has been waiting for the coordinator to accept a request. */
  #wait: Wait | undefined;

  constructor(components: MembershipComponents) {
    const { groupId, groupInstanceId = null } = components.context.settings;
    this.components = components;
    this.groupId = groupId!;
    this.groupInstanceId = groupInstanceId;
    this.coordinator = { coordinator: "group", key: groupId! };
  }

  protected abstract get sessionTimeoutMs(): number;
  protected abstract get heartbeatIntervalMs(): number;
  /** Whether the coordinator may be waiting for the member to join or to release partitions. */
  protected abstract get isRebalancing(): boolean;
  protected abstract get canSendHeartbeat(): boolean;
  /** Sends a heartbeat and applies its response. Returns whether it has renewed the session. */
  protected abstract sendHeartbeat(timeoutMs: number): Promise<boolean>;
  /** Leaves the group, and prepares to join it again. */
  protected abstract sendLeave(timeoutMs: number): Promise<void>;
  /** Called when the partitions are lost, so that the subclass gets a new assignment. */
  protected abstract handleLoss(): void;
  /** Called when the subscription or the metadata has changed. */
  abstract handleMetadata(): void;
  /** Called when `Rebalancer` has finished releasing and adding partitions. */
  abstract handleSettled(): void;

  /** Whether the consumer is a member, and is not in the middle of a rebalance. */
  get isSettled(): boolean {
    return this.#identity !== undefined && !this.isRebalancing &&
      this.components.rebalancer.isSettled;
  }

  /** Whether the consumer is, or is trying to become, a member. */
  protected get isActive(): boolean {
    return this.#isActive;
  }

  protected get identity(): MemberIdentity | undefined {
    return this.#identity;
  }

  /** Starts the background tasks, and joins the group. */
  start(): void {
    this.components.context.tasks.spawn(() => this.#sendHeartbeats());
    const work = this.#describeWork("consume in");
    this.components.context.watch(() =>
      this.#isActive && this.#wait ? [{ ...work, ...this.#wait }] : []
    );
    this.resume();
  }

  /** Joins the group again after `leave`. */
  resume(): void {
    this.#isActive = true;
    this.endWait();
    this.requestHeartbeat();
  }

  /**
   * Leaves the group. A failure is ignored, because the coordinator then removes the member when
   * its session expires.
   */
  async leave(deadlineMs: number): Promise<void> {
    const { context } = this.components;
    if (!this.#isActive) return;
    this.#isActive = false;
    this.term++;
    this.setIdentity(undefined);
    const work = this.#describeWork("leave");
    await context.retry(work, (timeoutMs) => this.sendLeave(timeoutMs), deadlineMs).catch(() => {});
  }

  /** Drops the partitions without a commit. */
  lose(
    why: string,
    cause?: ClientError,
    overrides?: Pick<ErrorDetails, "reason" | "advice">,
  ): void {
    const problem =
      `the consumer has lost its partitions in group ${JSON.stringify(this.groupId)}, ` +
      `because ${why}${cause ? `: ${describeCause(cause)}` : ""}`;
    const { advice, errorCode } = cause ?? {};
    const details = { reason: "MEMBERSHIP_LOST", advice, errorCode, cause, ...overrides } as const;
    this.handleLoss();
    this.components.rebalancer.lose(new ClientError(problem, details));
  }

  async commitAsMember(
    commit: (member: MemberIdentity, timeoutMs: number) => Promise<unknown>,
    deadlineMs: number,
  ): Promise<void> {
    const work = this.#describeWork("commit offsets for");
    for (;;) {
      let used: MemberIdentity | undefined;
      try {
        await this.components.context.retry(work, (timeoutMs) => {
          used = this.#identity;
          if (used) return commit(used, timeoutMs);
          const problem = "the consumer is no longer a member of its group";
          throw new ClientError(problem, { reason: "NOT_ASSIGNED" });
        }, deadlineMs);
        return;
      } catch (error) {
        if (!isIdentityError(error) || !await this.#hasNewIdentity(used, deadlineMs)) throw error;
      }
    }
  }

  protected requestHeartbeat(): void {
    this.#heartbeatDueMs = -Infinity;
    this.components.context.tasks.notify();
  }

  protected setIdentity(member: { memberId: string; generation: number } | undefined): void {
    const { memberId, generation } = member ?? {};
    const old = this.#identity;
    if (memberId === old?.memberId && generation === old?.generationIdOrMemberEpoch) return;
    const { groupId, groupInstanceId } = this;
    this.#identity = member &&
      { groupId, groupInstanceId, memberId: memberId!, generationIdOrMemberEpoch: generation! };
    this.components.context.tasks.notify();
  }

  /**
   * Extends the time for which `Delivery` may deliver records (the lease), because the coordinator
   * has accepted a request and so still counts the consumer as a member.
   *
   * @param sentMs When that request was sent.
   * @param isStable Whether the response has shown that no rebalance is waiting for this member.
   */
  protected renewLease(sentMs: number, isStable: boolean): void {
    const { context, delivery } = this.components;
    if (isStable) this.#stableAtMs = sentMs;
    const rebalanceEndMs = this.#stableAtMs + context.settings.maxPollIntervalMs;
    delivery.renewLease(Math.min(sentMs + this.sessionTimeoutMs, rebalanceEndMs));
  }

  /**
   * Notes that the member has been waiting for the coordinator since `sinceMs`. If `endWait` does
   * not follow within about ten seconds, `status()` reports the consumer as stalled.
   */
  protected startWait(sinceMs: number, error: ClientError | undefined = this.#wait?.error): void {
    this.#wait = { sinceMs: Math.min(sinceMs, this.#wait?.sinceMs ?? Infinity), error };
  }

  protected endWait(): void {
    this.#wait = undefined;
  }

  /** Reports a failed request and waits before the next. It throws if a retry cannot help. */
  protected async backOff(thrown: unknown, failures: number): Promise<void> {
    const { context } = this.components;
    const error = addContext(this.#describeWork("consume in").action, toClientError(thrown));
    if (!this.isRetriable(error)) throw error;
    this.startWait(context.clock.nowMs(), error);
    context.emit({ type: "retrying", level: "debug", error });
    await context.tasks.sleep(context.getBackoffMs(failures));
  }

  protected isRetriable(error: ClientError): boolean {
    return isTransient(error);
  }

  #describeWork(verb: string): BrokerTask {
    return { action: `${verb} group ${JSON.stringify(this.groupId)}`, route: this.coordinator };
  }

  async #sendHeartbeats(): Promise<never> {
    const { context, delivery, assignment } = this.components;
    const { clock, settings } = context;
    for (let failures = 0;;) {
      const dueMs = this.#heartbeatDueMs;
      await context.tasks.waitUntil(() => this.#heartbeatDueMs < dueMs, dueMs);
      // Check again after the wait. The member may have left between the condition becoming true
      // and this task resuming, and a heartbeat would then make it join again.
      const canSend = () => this.#isActive && this.canSendHeartbeat;
      do await context.tasks.waitUntil(canSend); while (!canSend());
      const sentMs = clock.nowMs();
      const number = ++this.#sentCount;
      const { term } = this;
      this.#heartbeatDueMs = Infinity;
      // Wait for a third of the session at most. If the coordinator has frozen, that leaves time to
      // find the new coordinator and send it a heartbeat before the session expires.
      const remainingMs = assignment.size > 0 ? delivery.leaseEndMs - sentMs : Infinity;
      const limitMs = Math.min(this.sessionTimeoutMs / 3, remainingMs, settings.requestTimeoutMs);
      this.startWait(sentMs);
      try {
        if (await this.sendHeartbeat(Math.max(limitMs, MIN_HEARTBEAT_TIMEOUT_MS))) {
          this.renewLease(sentMs, !this.isRebalancing);
        }
        this.endWait();
        failures = 0;
        this.#respondedCount = number;
        // A successful heartbeat allows records to be delivered for at most another
        // `maxPollIntervalMs` (see `renewLease`). If that option is low, send heartbeats more
        // often, or delivery would stop between them.
        const intervalMs = Math.min(this.heartbeatIntervalMs, settings.maxPollIntervalMs / 3);
        this.#heartbeatDueMs = Math.min(this.#heartbeatDueMs, sentMs + intervalMs);
        context.tasks.notify();
      } catch (error) {
        this.#heartbeatDueMs = -Infinity;
        if (term !== this.term) continue;
        if (assignment.size > 0 && !isTransient(error)) {
          this.lose("the coordinator has rejected it", toClientError(error));
        } else if (assignment.size > 0 && clock.nowMs() >= delivery.leaseEndMs) {
          this.lose("no heartbeat has succeeded within the session timeout", toClientError(error));
        }
        await this.backOff(error, failures++);
      }
    }
  }

  /**
   * Is called when the coordinator has rejected the member ID, generation or epoch that a commit
   * was sent with (`used`). Returns whether the member has a newer generation or epoch by now. If
   * so, the commit has only raced with a rebalance, and can be repeated. To find out, this waits
   * for a join that is under way, or for the response to a new heartbeat.
   */
  async #hasNewIdentity(used: MemberIdentity | undefined, deadlineMs: number): Promise<boolean> {
    const sentCount = this.#sentCount;
    if (this.#identity === used) this.requestHeartbeat();
    await this.components.context.tasks.waitUntil(
      () => this.#identity !== used || !this.isJoining && this.#respondedCount > sentCount,
      deadlineMs,
    );
    return this.#identity !== used && this.#identity !== undefined;
  }
}

/**
 * Returns whether the coordinator has rejected a request for its member ID, generation or epoch.
 */
export function isIdentityError(error: unknown): boolean {
  return hasErrorCode(
    error,
    ErrorCode.ILLEGAL_GENERATION,
    ErrorCode.REBALANCE_IN_PROGRESS,
    ErrorCode.UNKNOWN_MEMBER_ID,
    ErrorCode.STALE_MEMBER_EPOCH,
    ErrorCode.FENCED_MEMBER_EPOCH,
  );
}
