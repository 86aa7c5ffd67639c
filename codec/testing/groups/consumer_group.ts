// The consumer rebalance protocol (KIP-848). Each member converges to its target on its own, one
// heartbeat at a time: it revokes what it must give up, moves to the new epoch, and receives its
// new partitions once their previous owners have revoked them.
//
// While an application migrates, the group can also have classic members. The coordinator assigns
// their partitions too. Their JoinGroup does the work of a heartbeat, their generation is their
// epoch, and they get REBALANCE_IN_PROGRESS whenever they should send another.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import {
  decodeAssignment,
  decodeSubscription,
  encodeAssignment,
  type Subscription,
} from "../../protocol/consumer/consumer_protocol.ts";
import { MemberEpoch } from "../../protocol/enums.ts";
import type {
  ConsumerGroupHeartbeatRequest as HeartbeatRequest,
  ConsumerGroupHeartbeatResponseInit as HeartbeatResponse,
} from "../../protocol/messages/consumer-group-heartbeat.ts";
import type {
  JoinGroupRequest,
  JoinGroupResponseInit,
} from "../../protocol/messages/join-group.ts";
import type {
  SyncGroupRequest,
  SyncGroupResponseInit,
} from "../../protocol/messages/sync-group.ts";
import { randomUuid } from "../../protocol/uuids.ts";
import { groupByTopic, type PartitionKey, toPartitionKey } from "./assignors.ts";
import {
  createJoinError,
  createSyncError,
  FIRST_MEMBER_ID_REQUIRED_VERSION,
  readSettings,
} from "./classic_group.ts";
import {
  type Caller,
  type Committer,
  CONSUMER_PROTOCOL_TYPE,
  describeClient,
  ENTRY_BYTES,
  findCommonProtocols,
  findMember,
  findMostCommon,
  type Identity,
  type Migration,
  validateMember,
} from "./group.ts";
import { createHeartbeatError, Member, ModernGroup, type TopicAccess } from "./modern_group.ts";
import { TopicRegex } from "./topic_regex.ts";
import { WorkBudget } from "./work_budget.ts";

/** The first version of OffsetCommit that carries a member epoch. */
const FIRST_MEMBER_EPOCH_VERSION = 9;
const LATEST_ASSIGNMENT_VERSION = 3;

export class ConsumerGroup extends ModernGroup {
  readonly type = "consumer";
  /** The names of the subscribed topics at the last heartbeat, keyed by ID. */
  #topicNames = new Map<string, string>();

  /** Takes over the members of a classic group, or returns why that is impossible. */
  upgrade({ generationId, members }: Migration, { cluster, nowMs }: Caller): string | undefined {
    this.epoch = this.assignmentEpoch = generationId;
    const budget = new WorkBudget();
    for (const { groupInstanceId, protocols, assignment, ...settings } of members) {
      const [metadata] = protocols.values();
      budget.spendOnDecoding([metadata!, assignment]);
      const subscription = tryDecode(decodeSubscription, metadata!);
      const assigned = tryDecode(decodeAssignment, assignment);
      if (!subscription || !assigned) return "the embedded consumer protocol is malformed";
      if (assigned.userData?.length) {
        return "an unsupported custom assignor is in use. Please refer to the documentation or " +
          "switch to a default assignor before re-attempting the upgrade";
      }
      const { memberId, client, sessionTimeoutMs, rebalanceTimeoutMs } = settings;
      const member = Object.assign(new Member(), {
        ...{ memberId, groupInstanceId, client, sessionTimeoutMs, rebalanceTimeoutMs },
        ...{ epoch: generationId, previousEpoch: generationId, lastHeartbeatMs: nowMs },
        rackId: subscription.rackId,
        topicNames: new Set(subscription.topics),
        classic: { protocols, version: subscription.version },
        target: new Set(toKeys(assigned.assignedPartitions, cluster)),
      });
      for (const key of member.target) member.assigned.set(key, generationId);
      this.membersById.set(memberId, member);
    }
    return undefined;
  }

  /** Returns the members for a classic group, if all of them use the classic protocol. */
  findDowngrade(): Migration | undefined {
    const { members } = this;
    if (members.length === 0 || members.some(({ classic }) => !classic)) return undefined;
    return {
      generationId: this.assignmentEpoch,
      members: members.map((member) => ({
        memberId: member.memberId,
        groupInstanceId: member.groupInstanceId,
        client: member.client,
        protocols: member.classic!.protocols,
        sessionTimeoutMs: member.sessionTimeoutMs,
        rebalanceTimeoutMs: member.rebalanceTimeoutMs,
        assignment: this.#encodeAssignment(member, member.target),
      })),
    };
  }

  /** Whether every member has received its assignment. */
  get isSettled(): boolean {
    return this.state === "Stable" &&
      this.members.every(({ rebalanceDeadlineMs }) => rebalanceDeadlineMs === Infinity);
  }

  override get sizeBytes(): number {
    return super.sizeBytes + ENTRY_BYTES * this.#topicNames.size;
  }

  get state(): string {
    if (this.membersById.size === 0) return "Empty";
    if (this.epoch > this.assignmentEpoch) return "Assigning";
    const isStable = this.members.every(({ epoch, assigned, target }) =>
      epoch === this.epoch && assigned.size === target.size
    );
    return isStable ? "Stable" : "Reconciling";
  }

  consumerHeartbeat(
    request: HeartbeatRequest,
    caller: Caller,
    access: TopicAccess,
  ): HeartbeatResponse {
    const { memberEpoch, subscribedTopicNames, subscribedTopicRegex, topicPartitions } = request;
    const owned = topicPartitions?.flatMap(({ topicId, partitions }) =>
      partitions.map((partition) => toPartitionKey(topicId, partition))
    );
    const isJoining = memberEpoch === MemberEpoch.JOIN_GROUP;
    const known = findMember(this.membersById, { ...request, groupInstanceId: request.instanceId });
    const error = this.#validateMember(request, known) ??
      this.#validateEpoch(memberEpoch, known, owned) ??
      (known ? undefined : this.checkCapacity(caller));
    if (error) return error;
    if (memberEpoch < 0) return this.leaveGroup(known!, memberEpoch);

    const member = known ?? this.membersById.get(request.memberId) ?? new Member();
    const regexError = this.#subscribe(member, subscribedTopicNames, subscribedTopicRegex);
    if (regexError) return regexError;
    const assignor = this.selectAssignor(caller);
    // In v0, the coordinator generates the ID (KIP-1082).
    if (isJoining) this.#admit(member, request.memberId || randomUuid(), request.instanceId);
    member.classic = undefined;
    this.renewSession(member, request.rackId, caller);
    member.access = member.regex && access;
    member.assignor = request.serverAssignor ?? member.assignor;
    if (request.rebalanceTimeoutMs !== -1) member.rebalanceTimeoutMs = request.rebalanceTimeoutMs;
    if (this.selectAssignor(caller) !== assignor) this.hasNewSubscription = true;
    this.#updateTargets(caller);
    const hasChanged = this.#reconcile(member, owned, caller.nowMs);

    // Resend the assignment if the request has every field. A client sends such a request after an
    // error, when it may have missed an assignment.
    const isFullRequest = request.rebalanceTimeoutMs !== -1 && owned !== undefined &&
      (subscribedTopicNames ?? subscribedTopicRegex) !== null;
    return this.createResponse(member, caller, hasChanged || isFullRequest);
  }

  join(request: JoinGroupRequest, caller: Caller): JoinGroupResponseInit {
    const { groupInstanceId, protocols } = request;
    const fail = (errorCode: number) => createJoinError(errorCode, "");
    const known = findMember(this.membersById, request);
    if (!known && this.checkCapacity(caller)) return fail(ErrorCode.GROUP_MAX_SIZE_REACHED);
    const common = findCommonProtocols(this.members.flatMap(({ classic }) => classic ?? []));
    const isSupported = request.protocolType === CONSUMER_PROTOCOL_TYPE &&
      protocols.some(({ name }) => common?.has(name) ?? true);
    if (!isSupported) return fail(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    const memberId = request.memberId || randomUuid();
    const errorCode = validateMember(known, memberId);
    if (errorCode && groupInstanceId !== null && request.memberId !== "") return fail(errorCode);
    const needsId = groupInstanceId === null &&
      caller.apiVersion >= FIRST_MEMBER_ID_REQUIRED_VERSION;
    if (needsId && !request.memberId) {
      return createJoinError(ErrorCode.MEMBER_ID_REQUIRED, memberId);
    }
    new WorkBudget().spendOnDecoding([protocols[0]!.metadata]);
    const subscription = tryDecode(decodeSubscription, protocols[0]!.metadata);
    if (!subscription) return fail(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);

    const member = known ?? new Member();
    this.#subscribe(member, subscription.topics, "");
    if (member.memberId !== memberId) this.#admit(member, memberId, groupInstanceId);
    const { protocols: copies, ...timeouts } = readSettings(request, caller);
    Object.assign(member, timeouts, { client: describeClient(caller), assignor: null });
    member.rackId = subscription.rackId ?? member.rackId;
    member.classic = { protocols: copies, version: subscription.version };
    this.#updateTargets(caller);
    this.#reconcile(member, toKeys(subscription.ownedPartitions, caller.cluster), caller.nowMs);
    member.rebalanceDeadlineMs = caller.nowMs + member.rebalanceTimeoutMs;
    return {
      ...createJoinError(ErrorCode.NONE, memberId),
      generationId: member.epoch,
      protocolType: CONSUMER_PROTOCOL_TYPE,
      protocolName: protocols[0]!.name,
    };
  }

  sync(request: SyncGroupRequest, nowMs: number): SyncGroupResponseInit {
    const { errorCode, member } = this.#findClassicMember(request);
    if (!member) return createSyncError(errorCode);
    const { protocolType, protocolName } = request;
    const [expectedName] = member.classic!.protocols.keys();
    const isConsistent = (protocolType ?? CONSUMER_PROTOCOL_TYPE) === CONSUMER_PROTOCOL_TYPE &&
      (protocolName ?? expectedName) === expectedName;
    if (!isConsistent) return createSyncError(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    if (member.epoch < this.assignmentEpoch && member.revoking.size === 0) {
      return createSyncError(requireJoin(member, nowMs));
    }
    member.lastHeartbeatMs = nowMs;
    member.rebalanceDeadlineMs = Infinity;
    const assignment = this.#encodeAssignment(member, member.assigned.keys());
    return { errorCode, protocolType, protocolName, assignment };
  }

  heartbeat(request: Identity & { generationId: number }, nowMs: number): number {
    const { errorCode, member } = this.#findClassicMember(request);
    if (!member) return errorCode;
    member.lastHeartbeatMs = nowMs;
    const missingCount = member.target.size - member.assigned.size;
    const mustJoin = member.epoch < this.epoch || member.revoking.size > 0 ||
      missingCount > 0 && this.#findReleased(member).length === missingCount;
    return mustJoin ? requireJoin(member, nowMs) : ErrorCode.NONE;
  }

  /** Removes members of either protocol, and returns an error code for each. */
  leave(identities: readonly Identity[]): number[] {
    const leaving = new Set<Member>();
    const errorCodes = identities.map((identity) => {
      const member = findMember(this.membersById, identity);
      const errorCode = validateMember(member, identity.memberId || member?.memberId);
      if (!errorCode) leaving.add(member!);
      return errorCode;
    });
    if (leaving.size > 0) this.remove([...leaving]);
    return errorCodes;
  }

  validateCommit(committer: Committer): number {
    const { memberId, generationId: epoch, isTransactional, partitions } = committer;
    if (epoch < 0 && this.membersById.size === 0) return ErrorCode.NONE;
    const isAnonymous = epoch === -1 && memberId === "" && committer.groupInstanceId === null;
    if (isAnonymous && isTransactional) return ErrorCode.NONE;
    const member = this.membersById.get(memberId);
    if (!member) return ErrorCode.UNKNOWN_MEMBER_ID;
    if (!isTransactional && !member.classic && committer.apiVersion < FIRST_MEMBER_EPOCH_VERSION) {
      return ErrorCode.UNSUPPORTED_VERSION;
    }
    if (epoch === member.epoch) return ErrorCode.NONE;
    const ownsAll = epoch < member.epoch &&
      partitions.every((key) =>
        epoch >= (member.assigned.get(key) ?? member.revoking.get(key) ?? Infinity)
      );
    return ownsAll ? ErrorCode.NONE : getEpochError(member);
  }

  validateOffsetFetch(memberId: string | null, epoch: number): number {
    if (memberId === null && epoch < 0) return ErrorCode.NONE;
    const member = this.membersById.get(memberId ?? "");
    if (!member) return ErrorCode.UNKNOWN_MEMBER_ID;
    return epoch === member.epoch ? ErrorCode.NONE : getEpochError(member);
  }

  /** Returns those of `topics` that a member subscribes to. */
  filterSubscribed(topics: readonly string[], budget: WorkBudget = new WorkBudget()): string[] {
    const { members } = this;
    return topics.filter((topic) => members.some((it) => it.isSubscribedTo(topic, budget)));
  }

  /** Returns the assignor that the most members request. */
  protected selectAssignor({ configs }: Caller): string {
    const names = this.members.flatMap(({ assignor }) => assignor ?? []);
    return findMostCommon(names) ?? configs.getList("group.consumer.assignors")[0]!;
  }

  /** Checks the sender of a SyncGroup or Heartbeat request. The result has `member` on success. */
  #findClassicMember(request: Identity & { generationId: number }) {
    const member = findMember(this.membersById, request);
    const errorCode = validateMember(member, request.memberId);
    if (!member?.classic || errorCode) {
      return { errorCode: errorCode || ErrorCode.UNKNOWN_MEMBER_ID };
    }
    if (request.generationId !== member.epoch) return { errorCode: ErrorCode.ILLEGAL_GENERATION };
    return { errorCode, member };
  }

  #encodeAssignment({ classic }: Member, keys: Iterable<PartitionKey>): Uint8Array {
    const assignedPartitions = groupByTopic(keys).flatMap(({ topicId, partitions }) => {
      const topic = this.#topicNames.get(topicId);
      return topic === undefined ? [] : { topic, partitions };
    });
    const version = Math.min(classic!.version, LATEST_ASSIGNMENT_VERSION);
    return encodeAssignment({ assignedPartitions }, version);
  }

  #validateMember(request: HeartbeatRequest, member?: Member): HeartbeatResponse | undefined {
    const { memberId, memberEpoch, instanceId } = request;
    const sender = `Static member ${memberId} with instance id ${instanceId}`;
    if (memberEpoch === MemberEpoch.JOIN_GROUP) {
      const isTaken = member && !member.classic && member.epoch !== MemberEpoch.LEAVE_GROUP_STATIC;
      if (instanceId === null || !isTaken) return undefined;
      return createHeartbeatError(
        ErrorCode.UNRELEASED_INSTANCE_ID,
        `${sender} cannot join the group because the instance id is owned by ${member.memberId} member.`,
      );
    }
    if (!member) return this.createUnknownMemberError(memberId, instanceId);
    if (member.memberId === memberId) return undefined;
    const message = `${sender} was fenced by member ${member.memberId}.`;
    return createHeartbeatError(ErrorCode.FENCED_INSTANCE_ID, message);
  }

  #validateEpoch(epoch: number, member?: Member, owned?: PartitionKey[]) {
    if (!member || epoch <= MemberEpoch.JOIN_GROUP || epoch === member.epoch) return undefined;
    // Accept the previous epoch, because the response that raised the epoch may have been lost.
    const isRetry = epoch === member.previousEpoch && epoch < member.epoch;
    if (isRetry && owned?.every((key) => member.assigned.has(key))) return undefined;
    return this.createFencedError(epoch, member);
  }

  /** Adds a member. A static member that returns has a new member ID and keeps its partitions. */
  #admit(member: Member, memberId: string, instanceId: string | null): void {
    if (member.epoch === MemberEpoch.LEAVE_GROUP_STATIC) member.epoch = MemberEpoch.JOIN_GROUP;
    this.membersById.delete(member.memberId);
    member.memberId = memberId;
    member.groupInstanceId = instanceId ?? member.groupInstanceId;
    this.membersById.set(memberId, member);
  }

  /** Updates a member's subscription. Returns an error if its regular expression is invalid. */
  #subscribe(member: Member, topicNames: readonly string[] | null, regex: string | null) {
    try {
      if (regex !== null && regex !== (member.regex?.pattern ?? "")) {
        member.regex = regex === "" ? undefined : new TopicRegex(regex);
        this.hasNewSubscription = true;
      }
    } catch (error) {
      const { message } = error as SyntaxError;
      return createHeartbeatError(
        ErrorCode.INVALID_REGULAR_EXPRESSION,
        `SubscribedTopicRegex \`${regex}\` is not a valid regular expression: ${message}.`,
      );
    }
    this.subscribe(member, topicNames);
    return undefined;
  }

  /** Finds the topics that the members subscribe to, and assigns them. */
  #updateTargets(caller: Caller): void {
    const { cluster } = caller;
    const budget = new WorkBudget();
    const subscribed = this.filterSubscribed(cluster.topics.map(({ name }) => name), budget)
      .map((name) => cluster.topic(name)!);
    this.#topicNames = new Map(subscribed.map(({ topicId, name }) => [topicId, name]));
    this.assign(subscribed, caller, budget);
  }

  /** Returns the partitions of a member's target that no member has. */
  #findReleased({ target, assigned }: Member): PartitionKey[] {
    const missing = new Set([...target].filter((key) => !assigned.has(key)));
    for (const { assigned, revoking } of missing.size > 0 ? this.members : []) {
      for (const key of [...assigned.keys(), ...revoking.keys()]) missing.delete(key);
    }
    return [...missing];
  }

  /**
   * Moves a member towards its target, and returns whether its assignment changed.
   *
   * @param owned The partitions that the member reports, or `undefined` if they are unchanged.
   */
  #reconcile(member: Member, owned: PartitionKey[] | undefined, nowMs: number): boolean {
    const { assigned, revoking, target } = member;
    const isRevoking = () => revoking.size > 0 && (owned?.some((key) => revoking.has(key)) ?? true);
    if (isRevoking()) return false;
    revoking.clear();
    member.rebalanceDeadlineMs = Infinity;
    for (const [key, epoch] of assigned) {
      if (target.has(key)) continue;
      assigned.delete(key);
      revoking.set(key, epoch);
    }
    if (isRevoking()) {
      member.previousEpoch = member.epoch;
      member.rebalanceDeadlineMs = nowMs + member.rebalanceTimeoutMs;
      return true;
    }
    const released = this.#findReleased(member);
    const hasChanged = revoking.size > 0 || released.length > 0;
    revoking.clear();
    for (const key of released) assigned.set(key, this.epoch);
    if (hasChanged || member.epoch !== this.epoch) member.previousEpoch = member.epoch;
    member.epoch = this.epoch;
    return hasChanged;
  }
}

function getEpochError({ classic }: Member): number {
  return classic ? ErrorCode.ILLEGAL_GENERATION : ErrorCode.STALE_MEMBER_EPOCH;
}

/** Starts the rebalance timeout of a classic member, and returns the error that makes it rejoin. */
function requireJoin(member: Member, nowMs: number): number {
  const deadlineMs = nowMs + member.rebalanceTimeoutMs;
  member.rebalanceDeadlineMs = Math.min(member.rebalanceDeadlineMs, deadlineMs);
  return ErrorCode.REBALANCE_IN_PROGRESS;
}

function tryDecode<T>(decode: (bytes: Uint8Array) => T, bytes: Uint8Array): T | undefined {
  try {
    return decode(bytes);
  } catch {
    return undefined;
  }
}

function toKeys(topics: Subscription["ownedPartitions"], cluster: Caller["cluster"]) {
  return topics.flatMap(({ topic, partitions }) => {
    const topicId = cluster.topic(topic)?.topicId;
    return topicId ? partitions.map((partition) => toPartitionKey(topicId, partition)) : [];
  });
}
