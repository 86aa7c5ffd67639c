import { ApiKey, ErrorCode } from "../../../protocol/catalog/constants.ts";
import { ApiVersions } from "../../../protocol/messages/api-versions.ts";
import { DescribeGroups } from "../../../protocol/messages/describe-groups.ts";
import { Heartbeat } from "../../../protocol/messages/heartbeat.ts";
import { JoinGroup, type JoinGroupResponse } from "../../../protocol/messages/join-group.ts";
import { LeaveGroup } from "../../../protocol/messages/leave-group.ts";
import { SyncGroup } from "../../../protocol/messages/sync-group.ts";
import { quote } from "../../../protocol/wire/escape.ts";
import { formatPartition } from "../../cluster/partitions.ts";
import { aTopicName } from "../../cluster/validate_input.ts";
import { SOFTWARE } from "../../connection/version_negotiator.ts";
import { followDynamicConfig } from "../../context/dynamic_config.ts";
import type { ConfigFollower } from "../../dynamic_config/follow_config.ts";
import { ADVICE } from "../../errors/advice.ts";
import { ClientError, hasErrorCode, isTransient } from "../../errors/client_error.ts";
import { createResponseError, throwOnError } from "../../errors/response_errors.ts";
import { listPartitions } from "../assignment.ts";
import {
  assignPartitions,
  decodeMembers,
  encodeMetadata,
  listAssigned,
  type Protocol,
  toProtocol,
} from "./group_leader.ts";
import { Membership, type MembershipParts } from "./membership.ts";

/** Added to the wait for a JoinGroup response, which can come just as a session expires. */
const JOIN_MARGIN_MS = 5_000;
/** How often a member checks that the coordinator is alive while a rebalance goes on. */
const PROBE_INTERVAL_MS = 5_000;
/** How long a member that leaves waits for the response to its first JoinGroup. */
const MEMBER_ID_WAIT_MS = 1_000;
/** The first version of JoinGroup with static members (KIP-345). */
const FIRST_STATIC_VERSION = 5;

/**
 * A member of a classic group, in which every change makes all members join again. An eager member
 * first releases all its partitions, and a cooperative one keeps working with them (KIP-429).
 */
export class ClassicMembership extends Membership {
  readonly #protocols: readonly Protocol[];
  readonly #isEager: boolean;
  readonly #config: ConfigFollower;
  #memberId = "";
  /**
   * The generation of the last JoinGroup response. As in Java, heartbeats use it at once, because
   * SyncGroup can take a whole session if the group's leader has stopped.
   *
   * Commits and the next JoinGroup use `identity`, which changes only when SyncGroup has succeeded.
   * Kafka does not store a generation before then, so a new coordinator can use its number again.
   */
  #generationId = -1;
  #needsJoin = true;
  #lastJoin: Promise<void> = Promise.resolve();
  /** Whether the first join will return an assignment that was made for other topics or partitions. */
  #hasOldAssignment = false;
  /** What the member last joined with. */
  #joined: { readonly topics: readonly string[]; readonly sessionTimeoutMs: number } | undefined;
  /** For the leader, the partition counts that it has assigned from. */
  #assignedCounts: ReadonlyMap<string, number> = new Map();

  constructor(parts: MembershipParts) {
    super(parts);
    const { partitionAssignmentStrategy, sessionTimeoutMs, heartbeatIntervalMs } =
      parts.context.settings;
    this.#protocols = partitionAssignmentStrategy.map(toProtocol);
    this.#isEager = this.#protocols.some(({ isCooperative }) => !isCooperative);
    this.#config = followDynamicConfig(parts.context, {
      role: "consumer",
      config: { sessionTimeoutMs, heartbeatIntervalMs },
    }, () => this.handleMetadata());
  }

  /** @throws {ClientError} If the member is static, and the brokers do not support that. */
  static async checkSupport({ client, settings }: MembershipParts["context"]): Promise<void> {
    if (settings.groupInstanceId === undefined) return;
    const { versions } = await client.ready("any");
    if ((versions[ApiKey.JoinGroup]?.max ?? 0) >= FIRST_STATIC_VERSION) return;
    throw new ClientError("the broker does not support that (KIP-345)", {
      reason: "UNSUPPORTED_VERSION",
      action: "join as a static member",
      advice: ADVICE.removeInstanceId,
    });
  }

  protected override get sessionTimeoutMs(): number {
    return (this.#joined ?? this.#config.values).sessionTimeoutMs;
  }

  /**
   * The configured interval. Until a rebalance has applied a new session timeout, it is at most a
   * third of the old one, because a new interval may suit only the new timeout.
   */
  protected override get heartbeatIntervalMs(): number {
    const { heartbeatIntervalMs, sessionTimeoutMs } = this.#config.values;
    if (sessionTimeoutMs === this.sessionTimeoutMs) return heartbeatIntervalMs;
    return Math.min(heartbeatIntervalMs, this.sessionTimeoutMs / 3);
  }

  protected override get isRebalancing(): boolean {
    return this.#needsJoin;
  }

  /**
   * The coordinator keeps a member that is joining, so such a member sends heartbeats only to renew
   * the lease of its partitions.
   */
  protected override get canSendHeartbeat(): boolean {
    return this.identity !== undefined && (!this.isJoining || this.parts.assignment.size > 0);
  }

  override start(): void {
    super.start();
    this.parts.context.tasks.spawn(() => this.#joinWhenNeeded());
  }

  /**
   * Drops a dynamic member's ID, so that a late LeaveGroup cannot remove it after it has rejoined.
   */
  override resume(): void {
    if (this.groupInstanceId === null) this.#memberId = "";
    super.resume();
  }

  override handleMetadata(): void {
    const { context, subscription, rebalancer } = this.parts;
    // A topic that `subscribe` has removed stops at once, even if the member cannot join yet.
    const { target } = rebalancer;
    if (target.some(({ topic }) => !subscription.includes(topic))) {
      rebalancer.setTarget(this.#isEager ? [] : target);
    }
    const isOutdated = this.#joined?.topics !== subscription.topics ||
      this.#joined.sessionTimeoutMs !== this.#config.values.sessionTimeoutMs ||
      [...this.#assignedCounts].some(([topic, count]) => this.#countPartitions(topic) !== count);
    if (!isOutdated || this.isJoining) return;
    this.#needsJoin = true;
    context.tasks.notify();
  }

  /** Wakes a join that is due, which waits until the rebalancer has settled. */
  override handleSettled(): void {
    this.parts.context.tasks.notify();
  }

  protected override handleLoss(): void {
    this.setIdentity(undefined);
    this.#needsJoin = true;
  }

  protected override async sendHeartbeat(timeoutMs: number): Promise<boolean> {
    const { identity, coordinator } = this;
    if (!identity) return false;
    const { groupId, groupInstanceId, memberId } = identity;
    const generationId = this.#generationId;
    const request = { groupId, groupInstanceId, memberId, generationId };
    const { errorCode } = await this.parts.context.call(Heartbeat, request, coordinator, timeoutMs);
    if (identity !== this.identity) return false;
    switch (errorCode) {
      case ErrorCode.NONE:
        return true;
      case ErrorCode.REBALANCE_IN_PROGRESS:
        this.#needsJoin ||= !this.isJoining;
        return true;
      case ErrorCode.ILLEGAL_GENERATION:
      case ErrorCode.UNKNOWN_MEMBER_ID:
        // While the member joins, the group reaches the next generation before it does.
        if (!this.isJoining || errorCode === ErrorCode.UNKNOWN_MEMBER_ID) {
          this.lose("the group has continued without it", createResponseError(errorCode));
        }
        return false;
      default:
        throw createResponseError(errorCode);
    }
  }

  /** A static member does not leave, so that it finds its partitions again after a restart. */
  protected override async sendLeave(timeoutMs: number): Promise<void> {
    this.#needsJoin = true;
    if (this.groupInstanceId !== null) return;
    const { context } = this.parts;
    // Wait for a member ID that is on its way. Unless the member leaves with it, that ID holds up
    // the group's next rebalance until it expires.
    const deadlineMs = context.clock.nowMs() + Math.min(timeoutMs, MEMBER_ID_WAIT_MS);
    if (this.#memberId === "") {
      await context.tasks.waitFor(this.#lastJoin, deadlineMs).catch(() => {});
    }
    if (this.#memberId === "") return;
    const request = { groupId: this.groupId, memberId: this.#memberId };
    throwOnError(await context.call(LeaveGroup, request, this.coordinator, timeoutMs));
  }

  async #joinWhenNeeded(): Promise<never> {
    const { context, rebalancer, assignment } = this.parts;
    await context.tasks.waitFor(this.#config.gate);
    for (let failures = 0;;) {
      // A member normally joins only after its listeners have returned and its commits have ended.
      // But one that starts to close in the middle of a join has to complete that join first,
      // because it cannot commit its partitions without the new generation.
      const canJoin = () =>
        this.#needsJoin && this.isActive &&
        (rebalancer.isSettled || this.isJoining && assignment.size > 0);
      do await context.tasks.waitUntil(canJoin); while (!canJoin());
      if (this.#isEager && assignment.size > 0) {
        rebalancer.setTarget([]);
        continue;
      }
      const { term } = this;
      const hadId = this.#memberId !== "";
      this.isJoining = true;
      try {
        const joining = this.#join();
        this.#lastJoin = joining;
        this.#probeDuring(joining).catch(() => {});
        await joining;
        this.endWait();
        failures = 0;
      } catch (error) {
        if (term !== this.term) continue;
        // Join again at once, because the new member ID could expire during a backoff.
        if (hasErrorCode(error, ErrorCode.MEMBER_ID_REQUIRED) && !hadId && this.#memberId) continue;
        if (this.#handleJoinError(error)) {
          this.endWait();
          await context.tasks.sleep(failures++ && context.getBackoffMs(failures));
        } else await this.backOff(error, failures++);
      }
    }
  }

  /**
   * Sends ApiVersions to the coordinator while a join is pending. A coordinator holds a JoinGroup
   * until all members have sent theirs, which can take minutes, so only another request shows
   * whether it is waiting or frozen.
   */
  async #probeDuring(joining: Promise<void>): Promise<void> {
    const { context } = this.parts;
    const { tasks, clock } = context;
    // The coordinator may never be found, so the wait starts with the join.
    this.startWait(clock.nowMs());
    while (!await tasks.waitFor(joining, clock.nowMs() + PROBE_INTERVAL_MS)) {
      this.startWait(clock.nowMs());
      await context.call(ApiVersions, SOFTWARE, this.coordinator).then(
        () => this.endWait(),
        () => {},
      );
    }
  }

  /** Returns whether the error is a normal part of the protocol, which another attempt resolves. */
  #handleJoinError(error: unknown): boolean {
    if (hasErrorCode(error, ErrorCode.UNKNOWN_MEMBER_ID, ErrorCode.ILLEGAL_GENERATION)) {
      if (error.errorCode === ErrorCode.UNKNOWN_MEMBER_ID) this.#memberId = "";
      this.lose("the group has continued without it", error);
      return true;
    }
    if (hasErrorCode(error, ErrorCode.INVALID_SESSION_TIMEOUT)) {
      // If the cluster has set that timeout, the previous one applies again.
      const rejectedMs = this.#config.values.sessionTimeoutMs;
      this.#config.joinRejected(ErrorCode.INVALID_SESSION_TIMEOUT);
      return this.#config.values.sessionTimeoutMs !== rejectedMs;
    }
    return hasErrorCode(error, ErrorCode.MEMBER_ID_REQUIRED, ErrorCode.REBALANCE_IN_PROGRESS);
  }

  async #join(): Promise<void> {
    const { context, subscription, assignment, rebalancer } = this.parts;
    const { groupId, groupInstanceId, coordinator, term } = this;
    const { maxPollIntervalMs, requestTimeoutMs, clientRack } = context.settings;
    // Each attempt checks, because a new coordinator may know nothing of a rebalance that had begun.
    this.#hasOldAssignment ||= !this.#joined && groupInstanceId !== null &&
      await this.#isOldAssignmentOutdated();
    if (term !== this.term) return;
    const { topics } = subscription;
    const { sessionTimeoutMs } = this.#config.values;
    const claimed = listPartitions(assignment);
    const oldGeneration = this.identity?.generationIdOrMemberEpoch ?? -1;
    // A rebalance can take longer than this timeout. But a member that has an ID can repeat its
    // request without harm, and would otherwise wait for minutes if the response is never going to
    // come.
    const timeoutMs = JOIN_MARGIN_MS +
      Math.max(sessionTimeoutMs, requestTimeoutMs, this.#memberId === "" ? maxPollIntervalMs : 0);
    const group = { groupId, groupInstanceId, protocolType: "consumer" };
    const join = {
      ...group,
      memberId: this.#memberId,
      sessionTimeoutMs,
      rebalanceTimeoutMs: maxPollIntervalMs,
      protocols: this.#protocols.map((protocol) => ({
        name: protocol.name,
        metadata: encodeMetadata(protocol, topics, claimed, oldGeneration, clientRack || null),
      })),
    };
    const joined = await context.call(JoinGroup, join, coordinator, timeoutMs);
    const { errorCode, memberId, generationId, protocolName } = joined;
    if (errorCode === ErrorCode.NONE || errorCode === ErrorCode.MEMBER_ID_REQUIRED) {
      this.#memberId = memberId;
    }
    if (term !== this.term) return;
    throwOnError(joined);
    this.#generationId = generationId;

    const assignments = await this.#lead(joined);
    const sentMs = context.clock.nowMs();
    const sync = { ...group, memberId, generationId, protocolName, assignments };
    const synced = await context.call(SyncGroup, sync, coordinator, timeoutMs);
    if (term !== this.term) return;
    const assigned = listAssigned(throwOnError(synced).assignment);
    if (!assigned) {
      const problem = `the assignment from its leader, ${quote(joined.leader)}, is malformed`;
      throw new ClientError(problem, { reason: "ASSIGNOR_FAILED" });
    }
    const isOutdated = this.#hasOldAssignment;
    // Topics outside the subscription are dropped: a kafkajs leader assigns its topics to every
    // member.
    const subscribed = new Set(isOutdated ? [] : topics);
    const target = assigned.filter(({ topic }) => subscribed.has(topic));
    this.#hasOldAssignment = false;

    // The leader withholds a claimed partition from its next owner until the next rebalance, even if
    // this member has lost it in the meantime.
    const kept = new Set(target.map(formatPartition));
    this.#needsJoin = isOutdated || claimed.some((it) => !kept.has(formatPartition(it)));
    this.isJoining = false;
    this.#joined = { topics, sessionTimeoutMs };
    this.setIdentity({ memberId, generation: generationId });
    this.renewLease(sentMs, true);
    this.parts.context.counters.rebalances++;
    rebalancer.setTarget(target);
    this.handleMetadata();
  }

  /**
   * Returns whether this static member has restarted with other topics, or some of their partitions
   * have no owner: new ones, or those that it was releasing. The coordinator would return its old
   * partitions without a rebalance, and the others would stay unassigned. Likewise, members would
   * keep the partitions that a recreated topic no longer has.
   */
  async #isOldAssignmentOutdated(): Promise<boolean> {
    const { context, subscription } = this.parts;
    const request = { groups: [this.groupId], includeAuthorizedOperations: false };
    const response = await context.call(DescribeGroups, request, this.coordinator)
      .then(throwOnError).catch((error) => {
        // The group may be new, or the broker may lack this API. Other clients never check.
        if (isTransient(error)) throw error;
      });
    // A group that is rebalancing does not report subscriptions, and will use the new one.
    const members = response?.groups[0]?.members ?? [];
    const [previous] = decodeMembers(
      members
        .filter((it) => it.groupInstanceId === this.groupInstanceId && it.memberMetadata.length > 0)
        .map((it) => ({ ...it, metadata: it.memberMetadata })),
    );
    if (!previous) return false;
    const owned = new Set(
      members.flatMap((it) => listAssigned(it.memberAssignment) ?? [])
        .filter(({ topic }) => this.#countPartitions(topic) > 0 && previous.topics.includes(topic))
        .map(formatPartition),
    );
    const existing = subscription.listPartitions();
    return [...previous.topics].sort().join() !== subscription.topics.join() ||
      owned.size > existing.length || existing.some((it) => !owned.has(formatPartition(it)));
  }

  /** Returns the assignments of all members if this one is the leader, and otherwise none. */
  async #lead(joined: JoinGroupResponse): Promise<ReturnType<typeof assignPartitions>> {
    const { context, subscription } = this.parts;
    const reportInvalid = (memberId: string, cause: Error) => {
      const error = new ClientError(`its subscription is malformed. ${cause.message}`, {
        reason: "PROTOCOL_ERROR",
        action: `assign partitions to member ${quote(memberId)} of group ${quote(this.groupId)}`,
        cause,
      });
      context.emit({ type: "memberIgnored", level: "warn", error });
    };
    const isLeader = joined.leader === joined.memberId;
    const members = isLeader ? decodeMembers(joined.members, reportInvalid) : [];
    const topics = [...new Set(members.flatMap(({ topics }) => topics))].filter(aTopicName.test);
    subscription.watch("group", topics);
    // A refresh can wait behind a long Fetch. If it changes a known count, another rebalance follows.
    if (topics.some((topic) => this.#countPartitions(topic) === 0)) {
      await context.cluster.refreshMetadata();
    } else if (isLeader) context.cluster.refreshMetadata().catch(() => {});
    this.#assignedCounts = new Map(topics.map((topic) => [topic, this.#countPartitions(topic)]));
    // A static leader that has restarted keeps the assignment of the group (KIP-814).
    if (!isLeader || joined.skipAssignment) return [];
    const protocol = this.#protocols.find(({ name }) => name === joined.protocolName);
    if (!protocol) throw createResponseError(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    return assignPartitions(protocol, members, (topic) => this.#assignedCounts.get(topic) ?? 0);
  }

  #countPartitions(topic: string): number {
    return this.parts.context.cluster.view.partitionsOf(topic).length;
  }
}
