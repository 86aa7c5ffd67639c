import { ErrorCode } from "../../../protocol/catalog/constants.ts";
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
import { ClientError, hasErrorCode, isTransient } from "../../errors/client_error.ts";
import {
  createInferredError,
  createResponseError,
  throwOnError,
} from "../../errors/response_errors.ts";
import { listPartitions } from "../assignment.ts";
import {
  assignPartitions,
  callAssignor,
  decodeMembers,
  encodeMetadata,
  listAssigned,
  type Protocol,
  toProtocol,
} from "./group_leader.ts";
import { Membership, type MembershipComponents } from "./membership.ts";

/**
 * Added to the timeout of JoinGroup. The coordinator waits for a crashed member until that member's
 * session expires, so a normal response can take slightly longer than a session timeout.
 */
const JOIN_MARGIN_MS = 5_000;
/** How often a member checks that the coordinator is alive while a rebalance goes on. */
const PROBE_INTERVAL_MS = 5_000;
/** How long a member that is leaving waits for a JoinGroup response to learn its member ID. */
const MEMBER_ID_WAIT_MS = 1_000;

/**
 * A member of a group with the `classic` protocol, in which every change makes all members join
 * again with JoinGroup and SyncGroup. An eager member first releases all its partitions, and a
 * cooperative member keeps processing them (KIP-429).
 */
export class ClassicMembership extends Membership {
  readonly #protocols: readonly Protocol[];
  readonly #isEager: boolean;
  readonly #config: ConfigFollower;
  #memberId = "";
  /**
   * The generation of the last JoinGroup response. As in Java, heartbeats use it without waiting
   * for SyncGroup. If the group's leader has stopped, SyncGroup can take a whole session, and
   * heartbeats with the old generation would be rejected all that time.
   *
   * Commits and the next JoinGroup use the generation in `identity` instead, which changes only
   * when SyncGroup has succeeded. Kafka does not store a generation before then, so after a
   * failover the new coordinator would not know this number, and could give it to a later
   * generation.
   */
  #generationId = -1;
  #needsJoin = true;
  #lastJoin: Promise<void> = Promise.resolve();
  /**
   * Whether this static member's next join will return an assignment that is out of date (see
   * `#isOldAssignmentOutdated`). The member then ignores that assignment and joins again, which
   * starts a rebalance.
   */
  #hasOldAssignment = false;
  /** The topics and the session timeout of the last successful join. */
  #joined: { readonly topics: readonly string[]; readonly sessionTimeoutMs: number } | undefined;
  /**
   * If this member is the group's leader, the number of partitions that each topic had in the last
   * rebalance. When a number changes, the leader starts another rebalance.
   */
  #assignedCounts: ReadonlyMap<string, number> = new Map();

  constructor(components: MembershipComponents) {
    super(components);
    const { partitionAssignmentStrategy, sessionTimeoutMs, heartbeatIntervalMs } =
      components.context.settings;
    this.#protocols = partitionAssignmentStrategy.map(toProtocol);
    this.#isEager = this.#protocols.some(({ isCooperative }) => !isCooperative);
    this.#config = followDynamicConfig(components.context, {
      role: "consumer",
      config: { sessionTimeoutMs, heartbeatIntervalMs },
    }, () => this.handleMetadata());
  }

  protected override get sessionTimeoutMs(): number {
    return (this.#joined ?? this.#config.values).sessionTimeoutMs;
  }

  /**
   * The configured interval, unless dynamic configuration has just changed the session timeout. The
   * coordinator applies the old timeout until the member has joined again, and the new interval
   * could be too long for it. So until then, the interval is at most a third of the old timeout.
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
   * A member needs no heartbeats to stay in the group while it is joining. It still sends them if
   * it has kept partitions, because `Delivery` holds their records back once no heartbeat has
   * succeeded for a session timeout.
   */
  protected override get canSendHeartbeat(): boolean {
    return this.identity !== undefined && (!this.isJoining || this.components.assignment.size > 0);
  }

  override start(): void {
    super.start();
    this.components.context.tasks.spawn(() => this.#joinWhenNeeded());
  }

  /**
   * Joins with a new member ID, unless the member is static. A delayed LeaveGroup with the old ID
   * could otherwise remove the member after it has joined again.
   */
  override resume(): void {
    if (this.groupInstanceId === null) this.#memberId = "";
    super.resume();
  }

  override handleMetadata(): void {
    const { context, subscription, rebalancer } = this.components;
    // If `subscribe` has removed a topic, release its partitions now, even if the member cannot
    // join yet. Setting the same target again is enough, because `setTarget` filters it by the
    // subscription. An eager member releases everything, as it does before any join.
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

  /** Wakes `#joinWhenNeeded`, which does not join while `Rebalancer` is busy. */
  override handleSettled(): void {
    this.components.context.tasks.notify();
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
    const { errorCode } = await this.components.context.call(
      Heartbeat,
      request,
      coordinator,
      timeoutMs,
    );
    if (identity !== this.identity) return false;
    switch (errorCode) {
      case ErrorCode.NONE:
        return true;
      case ErrorCode.REBALANCE_IN_PROGRESS:
        this.#needsJoin ||= !this.isJoining;
        return true;
      case ErrorCode.ILLEGAL_GENERATION:
      case ErrorCode.UNKNOWN_MEMBER_ID:
        // ILLEGAL_GENERATION is harmless during a join: the group has moved to the next generation,
        // and the JoinGroup response that says so has not arrived yet.
        if (!this.isJoining || errorCode === ErrorCode.UNKNOWN_MEMBER_ID) {
          this.lose("the group has continued without it", createResponseError(errorCode));
        }
        return false;
      default:
        throw createResponseError(errorCode);
    }
  }

  /**
   * Sends LeaveGroup. A static member sends none, so that it gets the same partitions back after a
   * restart.
   */
  protected override async sendLeave(timeoutMs: number): Promise<void> {
    this.#needsJoin = true;
    if (this.groupInstanceId !== null) return;
    const { context } = this.components;
    // If the first JoinGroup is in flight, wait briefly for the member ID in its response, because
    // LeaveGroup needs it. An ID that is just abandoned holds up the group's next rebalance until
    // it expires.
    const deadlineMs = context.clock.nowMs() + Math.min(timeoutMs, MEMBER_ID_WAIT_MS);
    if (this.#memberId === "") {
      await context.tasks.waitFor(this.#lastJoin, deadlineMs).catch(() => {});
    }
    if (this.#memberId === "") return;
    const request = { groupId: this.groupId, memberId: this.#memberId };
    throwOnError(await context.call(LeaveGroup, request, this.coordinator, timeoutMs));
  }

  async #joinWhenNeeded(): Promise<never> {
    const { context, rebalancer, assignment } = this.components;
    await context.tasks.waitFor(this.#config.gate);
    for (let failures = 0;;) {
      // A member normally joins only when `Rebalancer` is idle, that is, after its listeners have
      // returned and its commits have ended. But a member that still has partitions retries a
      // failed join without waiting, to avoid a deadlock: if the consumer is closing, `Rebalancer`
      // may be waiting to commit, and that commit needs the generation from this join.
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
        // The first JoinGroup only assigns a member ID (KIP-394). Join with it at once, because it
        // could expire during a backoff.
        if (hasErrorCode(error, ErrorCode.MEMBER_ID_REQUIRED) && !hadId && this.#memberId) continue;
        if (this.#handleJoinError(error)) {
          this.endWait();
          await context.tasks.sleep(failures++ && context.getBackoffMs(failures));
        } else await this.backOff(error, failures++);
      }
    }
  }

  /**
   * Sends ApiVersions to the coordinator while a join is pending, so that `status()` can tell a
   * slow rebalance from a frozen coordinator. A healthy coordinator does not respond to JoinGroup
   * until all members have joined, which can take minutes. But it responds at once to ApiVersions,
   * which goes over another connection.
   */
  async #probeDuring(joining: Promise<void>): Promise<void> {
    const { context } = this.components;
    const { tasks, clock } = context;
    // Start the clock for reporting a stall now, and not only at the first ApiVersions request,
    // because the join can already get stuck while it looks for the coordinator.
    this.startWait(clock.nowMs());
    while (!await tasks.waitFor(joining, clock.nowMs() + PROBE_INTERVAL_MS)) {
      this.startWait(clock.nowMs());
      await context.call(ApiVersions, SOFTWARE, this.coordinator).then(
        () => this.endWait(),
        () => {},
      );
    }
  }

  /**
   * Handles an error of JoinGroup or SyncGroup. Returns whether it is a normal event in the
   * protocol, after which the member just joins again.
   */
  #handleJoinError(error: unknown): boolean {
    if (hasErrorCode(error, ErrorCode.UNKNOWN_MEMBER_ID, ErrorCode.ILLEGAL_GENERATION)) {
      if (error.errorCode === ErrorCode.UNKNOWN_MEMBER_ID) this.#memberId = "";
      this.lose("the group has continued without it", error);
      return true;
    }
    if (hasErrorCode(error, ErrorCode.INVALID_SESSION_TIMEOUT)) {
      // If the rejected timeout came from dynamic configuration, go back to the previous timeout
      // and try again. If it is the application's setting, nothing changes, and the consumer fails.
      const rejectedMs = this.#config.values.sessionTimeoutMs;
      this.#config.joinRejected(ErrorCode.INVALID_SESSION_TIMEOUT);
      return this.#config.values.sessionTimeoutMs !== rejectedMs;
    }
    return hasErrorCode(error, ErrorCode.MEMBER_ID_REQUIRED, ErrorCode.REBALANCE_IN_PROGRESS);
  }

  async #join(): Promise<void> {
    const { context, subscription, assignment, rebalancer } = this.components;
    const { groupId, groupInstanceId, coordinator, term } = this;
    const { maxPollIntervalMs, requestTimeoutMs, clientRack } = context.settings;
    // A static member that has restarted, or has lost its member ID, gets its old assignment back,
    // so check whether that is still right. Check before every attempt. An earlier check may have
    // passed only because a rebalance was under way, and after a failover the new coordinator may
    // know nothing of that rebalance.
    const isReturning = groupInstanceId !== null && (!this.#joined || this.#memberId === "");
    this.#hasOldAssignment ||= isReturning && await this.#isOldAssignmentOutdated();
    if (term !== this.term) return;
    const { topics } = subscription;
    const { sessionTimeoutMs } = this.#config.values;
    const claimed = listPartitions(assignment);
    const oldGeneration = this.identity?.generationIdOrMemberEpoch ?? -1;
    // The coordinator may hold a JoinGroup for up to `maxPollIntervalMs`, or lose it in a failover.
    // A member with an ID can repeat the request without harm, so it times out sooner, and a lost
    // request does not cost it minutes. A member without an ID waits for the full time, because
    // each repetition would be given another member ID.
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
    // Drop the topics that this member has not subscribed to. If the group's leader is a kafkajs
    // client, it assigns the topics of its own subscription to every member. An assignment that is
    // out of date is dropped completely.
    const subscribed = new Set(isOutdated ? [] : topics);
    const target = assigned.filter(({ topic }) => subscribed.has(topic));
    this.#hasOldAssignment = false;

    // If we reported a partition as owned in JoinGroup, and it is not in our new assignment, the
    // leader has left it unassigned so that we can release it first. We must then join again, so
    // that it gets an owner (KIP-429). We must do so even if we have lost the partition during the
    // join, so this checks the partitions that we reported (`claimed`), and not those that we own
    // now.
    const kept = new Set(target.map(formatPartition));
    this.#needsJoin = isOutdated || claimed.some((it) => !kept.has(formatPartition(it)));
    this.isJoining = false;
    // The next heartbeat was scheduled for the old session, and may be too late for a shorter one.
    if (sessionTimeoutMs < this.sessionTimeoutMs) this.requestHeartbeat();
    this.#joined = { topics, sessionTimeoutMs };
    this.setIdentity({ memberId, generation: generationId });
    this.renewLease(sentMs, true);
    this.components.context.counters.rebalances++;
    for (const { name, assign } of this.#protocols) {
      const check = () => assign.checkAssignment?.(target, (it) => this.#countPartitions(it));
      const warning = callAssignor(name, check);
      if (!warning) continue;
      context.emit({ type: "unexpectedAssignment", level: "warn", message: String(warning) });
    }
    rebalancer.setTarget(target);
    this.handleMetadata();
  }

  /**
   * Returns whether the assignment that this static member had under its last ID is out of date.
   * The coordinator returns that assignment without a rebalance, so the member checks for itself,
   * with DescribeGroups. The assignment is out of date in these cases:
   *
   * - The member now subscribes to other topics.
   * - A partition has no owner, because it is new, or because the member was releasing it.
   * - Members own partitions that no longer exist, because a topic was recreated with fewer.
   */
  async #isOldAssignmentOutdated(): Promise<boolean> {
    const { context, subscription } = this.components;
    const request = { groups: [this.groupId], includeAuthorizedOperations: false };
    const response = await context.call(DescribeGroups, request, this.coordinator)
      .then(throwOnError).catch((error) => {
        // Skip the check after a permanent error: the group may be new, or the broker may lack this
        // API. Other clients join without any such check.
        if (isTransient(error)) throw error;
      });
    // During a rebalance, DescribeGroups reports no subscriptions, so `previous` is undefined.
    // Nothing is out of date then, because that rebalance will use our new subscription.
    const members = response?.groups[0]?.members ?? [];
    const [previous] = decodeMembers(
      members
        .filter((it) => it.groupInstanceId === this.groupInstanceId && it.memberMetadata.length > 0)
        .map((it) => ({ ...it, metadata: it.memberMetadata })),
    );
    if (!previous) return false;
    const previousTopics = new Set(previous.topics);
    const owned = new Set(
      members.flatMap((it) => listAssigned(it.memberAssignment) ?? [])
        .filter(({ topic }) => this.#countPartitions(topic) > 0 && previousTopics.has(topic))
        .map(formatPartition),
    );
    const existing = subscription.listPartitions();
    return previous.topics.toSorted().join() !== subscription.topics.join() ||
      owned.size > existing.length || existing.some((it) => !owned.has(formatPartition(it)));
  }

  /**
   * Runs the assignor if this member is the group's leader, and returns the `assignments` for
   * SyncGroup. They are empty for any other member.
   */
  async #lead(joined: JoinGroupResponse): Promise<ReturnType<typeof assignPartitions>> {
    const { context, subscription } = this.components;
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
    // The leader needs the partition counts of all members' topics. Wait for new metadata only if a
    // topic is unknown, because the request can be stuck behind a long Fetch. Otherwise assign from
    // the cached metadata and refresh it in the background. If a count turns out to have changed,
    // `handleMetadata` starts another rebalance.
    if (topics.some((topic) => this.#countPartitions(topic) === 0)) {
      await context.cluster.refreshMetadata();
    } else if (isLeader) context.cluster.refreshMetadata().catch(() => {});
    this.#assignedCounts = new Map(topics.map((topic) => [topic, this.#countPartitions(topic)]));
    // The coordinator sets `skipAssignment` for a static leader that has restarted, because the
    // group keeps its current assignment (KIP-814).
    if (!isLeader || joined.skipAssignment) return [];
    const protocol = this.#protocols.find(({ name }) => name === joined.protocolName);
    if (!protocol) {
      const problem = "the coordinator has chosen an assignor that this consumer has not offered";
      throw createInferredError(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, problem);
    }
    return assignPartitions(protocol, members, (topic) => this.#assignedCounts.get(topic) ?? 0);
  }

  #countPartitions(topic: string): number {
    return this.components.context.cluster.view.partitionsOf(topic).length;
  }
}
