// The consumer rebalance protocol (KIP-848). A change of members, subscriptions or topics raises the
// group epoch, and the coordinator computes a target assignment for it. Each member then converges
// on its own, one heartbeat at a time: it revokes what it must give up, moves to the new epoch, and
// receives its new partitions once their previous owners have revoked them.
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
import { AclOperation, MemberEpoch } from "../../protocol/enums.ts";
import type { ConsumerGroupDescribeResponseDescribedGroupInit } from "../../protocol/messages/consumer-group-describe.ts";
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
import { ASSIGNORS, groupByTopic, type PartitionKey, toPartitionKey } from "./assignors.ts";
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
  findMostCommon,
  getMaxSize,
  type Identity,
  measure,
  type Migration,
  truncate,
} from "./group.ts";
import { TopicRegex } from "./topic_regex.ts";
import { WorkBudget } from "./work_budget.ts";

/** The first version of OffsetCommit that carries a member epoch. */
const FIRST_MEMBER_EPOCH_VERSION = 9;
/** The `memberType` of KIP-1099. */
const MemberType = { CLASSIC: 0, CONSUMER: 1 };
const LATEST_ASSIGNMENT_VERSION = 3;

/** The permissions of a client, if the broker has an authorizer. */
interface Access {
  readonly sizeBytes: number;
  /** Returns an error code, which is 0 if the operation is allowed. */
  checkTopic(operation: number, name: string): number;
}

class Member {
  memberId = "";
  instanceId: string | null = null;
  rackId: string | null = null;
  client = { clientId: "", clientHost: "" };
  epoch: number = MemberEpoch.JOIN_GROUP;
  previousEpoch = -1;
  topicNames: ReadonlySet<string> = new Set();
  regex: TopicRegex | undefined;
  /** A regular expression matches only the topics that the member is authorized to describe. */
  access: Access | undefined;
  /** Set if the member uses the classic protocol. `version` is that of its subscription. */
  classic:
    | { readonly protocols: ReadonlyMap<string, Uint8Array>; readonly version: number }
    | undefined;
  assignor: string | null = null;
  rebalanceTimeoutMs = -1;
  sessionTimeoutMs: number = Infinity;
  lastHeartbeatMs = 0;
  /** When the member must have revoked its partitions, or have sent JoinGroup or SyncGroup. */
  rebalanceDeadlineMs: number = Infinity;
  target: ReadonlySet<PartitionKey> = new Set();
  /** The member's partitions, each with the epoch at which it was assigned. */
  readonly assigned: Map<PartitionKey, number> = new Map();
  /** The partitions that the member must revoke and may still be consuming. */
  readonly revoking: Map<PartitionKey, number> = new Map();

  get sizeBytes(): number {
    const { memberId, instanceId, rackId, client, classic, regex, target, assigned } = this;
    return measure([memberId, instanceId, rackId, client.clientId]) + measure(this.topicNames) +
      measure(classic?.protocols.keys() ?? []) + measure(classic?.protocols.values() ?? []) +
      (regex?.sizeBytes ?? 0) + (this.access?.sizeBytes ?? 0) +
      ENTRY_BYTES * (target.size + assigned.size);
  }

  isSubscribedTo(topic: string, budget: WorkBudget): boolean {
    budget.spend(1);
    return this.topicNames.has(topic) ||
      !!this.regex?.matches(topic, budget) &&
        !this.access?.checkTopic(AclOperation.DESCRIBE, topic);
  }
}

export class ConsumerGroup {
  readonly type = "consumer";
  readonly protocolType: string = CONSUMER_PROTOCOL_TYPE;
  readonly #groupId: string;
  readonly #members = new Map<string, Member>();
  #epoch = 1;
  #assignmentEpoch = 1;
  /** The IDs and partition counts of the subscribed topics at the last heartbeat. */
  #topicSummary = "";
  /** The names of those topics, keyed by ID. */
  #topicNames = new Map<string, string>();
  #hasNewSubscription = false;

  constructor(groupId: string) {
    this.#groupId = groupId;
  }

  /** Takes over the members of a classic group, or returns why that is impossible. */
  upgrade({ generationId, members }: Migration, { cluster, nowMs }: Caller): string | undefined {
    this.#epoch = this.#assignmentEpoch = generationId;
    const budget = new WorkBudget();
    for (const { groupInstanceId: instanceId, protocols, assignment, ...settings } of members) {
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
        ...{ memberId, instanceId, client, sessionTimeoutMs, rebalanceTimeoutMs },
        ...{ epoch: generationId, previousEpoch: generationId, lastHeartbeatMs: nowMs },
        rackId: subscription.rackId,
        topicNames: new Set(subscription.topics),
        classic: { protocols, version: subscription.version },
        target: new Set(toKeys(assigned.assignedPartitions, cluster)),
      });
      for (const key of member.target) member.assigned.set(key, generationId);
      this.#members.set(memberId, member);
    }
  }

  /** Returns the members for a classic group, if all of them use the classic protocol. */
  findDowngrade(): Migration | undefined {
    const { members } = this;
    if (members.length === 0 || members.some(({ classic }) => !classic)) return undefined;
    return {
      generationId: this.#assignmentEpoch,
      members: members.map((member) => ({
        memberId: member.memberId,
        groupInstanceId: member.instanceId,
        client: member.client,
        protocols: member.classic!.protocols,
        sessionTimeoutMs: member.sessionTimeoutMs,
        rebalanceTimeoutMs: member.rebalanceTimeoutMs,
        assignment: this.#encodeAssignment(member, member.target),
      })),
    };
  }

  get members(): readonly Member[] {
    return [...this.#members.values()];
  }

  /** Whether every member has received its assignment. */
  get isSettled(): boolean {
    return this.state === "Stable" &&
      this.members.every(({ rebalanceDeadlineMs }) => rebalanceDeadlineMs === Infinity);
  }

  get sizeBytes(): number {
    const topicBytes = ENTRY_BYTES * this.#topicNames.size;
    return this.members.reduce((total, { sizeBytes }) => total + sizeBytes, topicBytes);
  }

  get state(): string {
    if (this.#members.size === 0) return "Empty";
    if (this.#epoch > this.#assignmentEpoch) return "Assigning";
    const isStable = this.members
      .every(({ epoch, assigned, target }) =>
        epoch === this.#epoch && assigned.size === target.size
      );
    return isStable ? "Stable" : "Reconciling";
  }

  /** Removes the members whose session timeout or rebalance timeout has expired. */
  advance(nowMs: number): void {
    for (const member of this.#members.values()) {
      const sessionDeadlineMs = member.lastHeartbeatMs + member.sessionTimeoutMs;
      if (Math.min(sessionDeadlineMs, member.rebalanceDeadlineMs) <= nowMs) this.#remove([member]);
    }
  }

  /** Restarts the timeouts, as a new coordinator does. Kafka stores all the other state. */
  reload(nowMs: number): void {
    for (const member of this.#members.values()) {
      member.lastHeartbeatMs = nowMs;
      if (member.revoking.size > 0) member.rebalanceDeadlineMs = nowMs + member.rebalanceTimeoutMs;
    }
  }

  consumerHeartbeat(
    request: HeartbeatRequest,
    caller: Caller,
    access: Access,
  ): HeartbeatResponse {
    const { memberEpoch, subscribedTopicNames, subscribedTopicRegex, topicPartitions } = request;
    const owned = topicPartitions?.flatMap(({ topicId, partitions }) =>
      partitions.map((partition) => toPartitionKey(topicId, partition))
    );
    const isJoining = memberEpoch === MemberEpoch.JOIN_GROUP;
    const known = this.#findMember(request.memberId, request.instanceId);
    const error = this.#validateMember(request, known) ?? validateEpoch(memberEpoch, known, owned);
    if (error) return error;
    if (memberEpoch < 0) return this.#leave(known!, memberEpoch);
    const maxSize = getMaxSize(caller, "group.consumer.max.size");
    if (!known && this.#members.size >= maxSize) {
      const message = `The consumer group has reached its maximum capacity of ${maxSize} members.`;
      return createHeartbeatError(ErrorCode.GROUP_MAX_SIZE_REACHED, message);
    }

    const member = known ?? this.#members.get(request.memberId) ?? new Member();
    const regexError = this.#subscribe(member, subscribedTopicNames, subscribedTopicRegex);
    if (regexError) return regexError;
    const assignor = this.#selectAssignor(caller);
    // In v0, the coordinator generates the ID (KIP-1082).
    if (isJoining) this.#admit(member, request.memberId || randomUuid(), request.instanceId);
    const configs = caller.cluster.configs.group(this.#groupId, caller.node.nodeId);
    member.classic = undefined;
    member.client = describeClient(caller);
    member.access = member.regex && access;
    member.rackId = request.rackId ?? member.rackId;
    member.assignor = request.serverAssignor ?? member.assignor;
    member.sessionTimeoutMs = configs.getNumber("consumer.session.timeout.ms");
    member.lastHeartbeatMs = caller.nowMs;
    if (request.rebalanceTimeoutMs !== -1) member.rebalanceTimeoutMs = request.rebalanceTimeoutMs;
    if (this.#selectAssignor(caller) !== assignor) this.#hasNewSubscription = true;
    this.#updateTargets(caller);
    const hasChanged = this.#reconcile(member, owned, caller.nowMs);

    // A client sends every field after an error, when it may have missed an assignment.
    const isFullRequest = request.rebalanceTimeoutMs !== -1 && owned !== undefined &&
      (subscribedTopicNames ?? subscribedTopicRegex) !== null;
    return {
      throttleTimeMs: 0,
      errorCode: ErrorCode.NONE,
      memberId: member.memberId,
      memberEpoch: member.epoch,
      heartbeatIntervalMs: configs.getNumber("consumer.heartbeat.interval.ms"),
      assignment: hasChanged || isFullRequest
        ? { topicPartitions: groupByTopic(member.assigned.keys()) }
        : null,
    };
  }

  join(request: JoinGroupRequest, caller: Caller): JoinGroupResponseInit {
    const { groupInstanceId, protocols } = request;
    const fail = (errorCode: number) => createJoinError(errorCode, "");
    const known = this.#findMember(request.memberId, groupInstanceId);
    if (!known && this.#members.size >= getMaxSize(caller, "group.consumer.max.size")) {
      return fail(ErrorCode.GROUP_MAX_SIZE_REACHED);
    }
    const common = findCommonProtocols(this.members.flatMap(({ classic }) => classic ?? []));
    const isSupported = request.protocolType === CONSUMER_PROTOCOL_TYPE &&
      protocols.some(({ name }) => common?.has(name) ?? true);
    if (!isSupported) return fail(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    const memberId = request.memberId || randomUuid();
    if (groupInstanceId !== null && request.memberId !== "") {
      if (!known) return fail(ErrorCode.UNKNOWN_MEMBER_ID);
      if (known.memberId !== memberId) return fail(ErrorCode.FENCED_INSTANCE_ID);
    }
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
    if (member.epoch < this.#assignmentEpoch && member.revoking.size === 0) {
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
    const mustJoin = member.epoch < this.#epoch || member.revoking.size > 0 ||
      missingCount > 0 && this.#findReleased(member).length === missingCount;
    return mustJoin ? requireJoin(member, nowMs) : ErrorCode.NONE;
  }

  /** Removes members of either protocol, and returns an error code for each. */
  leave(identities: readonly Identity[]): number[] {
    const byInstanceId = new Map(this.members.map((member) => [member.instanceId, member]));
    const leaving = new Set<Member>();
    const errorCodes = identities.map(({ memberId, groupInstanceId }) => {
      const member = groupInstanceId === null
        ? this.#members.get(memberId)
        : byInstanceId.get(groupInstanceId);
      if (!member) return ErrorCode.UNKNOWN_MEMBER_ID;
      if (memberId !== "" && memberId !== member.memberId) return ErrorCode.FENCED_INSTANCE_ID;
      leaving.add(member);
      return ErrorCode.NONE;
    });
    if (leaving.size > 0) this.#remove([...leaving]);
    return errorCodes;
  }

  validateCommit(committer: Committer): number {
    const { memberId, generationId: epoch, isTransactional, partitions } = committer;
    if (epoch < 0 && this.#members.size === 0) return ErrorCode.NONE;
    const isAnonymous = epoch === -1 && memberId === "" && committer.groupInstanceId === null;
    if (isAnonymous && isTransactional) return ErrorCode.NONE;
    const member = this.#members.get(memberId);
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
    const member = this.#members.get(memberId ?? "");
    if (!member) return ErrorCode.UNKNOWN_MEMBER_ID;
    return epoch === member.epoch ? ErrorCode.NONE : getEpochError(member);
  }

  /** Returns those of `topics` that a member subscribes to. */
  filterSubscribed(topics: readonly string[], budget: WorkBudget = new WorkBudget()): string[] {
    const { members } = this;
    return topics.filter((topic) => members.some((it) => it.isSubscribedTo(topic, budget)));
  }

  describe(
    caller: Caller,
  ): Omit<ConsumerGroupDescribeResponseDescribedGroupInit, "groupId" | "errorCode"> {
    const { cluster } = caller;
    return {
      groupState: this.state,
      groupEpoch: this.#epoch,
      assignmentEpoch: this.#assignmentEpoch,
      assignorName: this.#selectAssignor(caller),
      members: this.members.map((member) => ({
        memberId: member.memberId,
        instanceId: member.instanceId,
        rackId: member.rackId,
        memberEpoch: member.epoch,
        ...member.client,
        subscribedTopicNames: [...member.topicNames],
        subscribedTopicRegex: member.regex?.pattern ?? "",
        assignment: describeAssignment(
          [...member.assigned.keys(), ...member.revoking.keys()],
          cluster,
        ),
        targetAssignment: describeAssignment(member.target, cluster),
        memberType: member.classic ? MemberType.CLASSIC : MemberType.CONSUMER,
      })),
    };
  }

  #findMember(memberId: string, instanceId: string | null): Member | undefined {
    if (instanceId === null) return this.#members.get(memberId);
    return this.members.find((member) => member.instanceId === instanceId);
  }

  /** Checks the sender of a SyncGroup or Heartbeat request. Has `member` on success. */
  #findClassicMember(
    { memberId, groupInstanceId, generationId }: Identity & { generationId: number },
  ): { errorCode: number; member?: Member } {
    const member = this.#findMember(memberId, groupInstanceId);
    if (member && member.memberId !== memberId) return { errorCode: ErrorCode.FENCED_INSTANCE_ID };
    if (!member?.classic) return { errorCode: ErrorCode.UNKNOWN_MEMBER_ID };
    if (generationId !== member.epoch) return { errorCode: ErrorCode.ILLEGAL_GENERATION };
    return { errorCode: ErrorCode.NONE, member };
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
    if (!member) {
      return createHeartbeatError(
        ErrorCode.UNKNOWN_MEMBER_ID,
        instanceId === null
          ? `Member ${memberId} is not a member of group ${this.#groupId}.`
          : `Instance id ${instanceId} is unknown.`,
      );
    }
    if (member.memberId === memberId) return undefined;
    const message = `${sender} was fenced by member ${member.memberId}.`;
    return createHeartbeatError(ErrorCode.FENCED_INSTANCE_ID, message);
  }

  /** Adds a member. A static member that returns has a new member ID and keeps its partitions. */
  #admit(member: Member, memberId: string, instanceId: string | null): void {
    if (member.epoch === MemberEpoch.LEAVE_GROUP_STATIC) member.epoch = MemberEpoch.JOIN_GROUP;
    this.#members.delete(member.memberId);
    member.memberId = memberId;
    member.instanceId = instanceId ?? member.instanceId;
    this.#members.set(memberId, member);
  }

  #leave(member: Member, memberEpoch: number): HeartbeatResponse {
    if (memberEpoch === MemberEpoch.LEAVE_GROUP_STATIC) {
      member.epoch = memberEpoch;
      member.revoking.clear();
      member.rebalanceDeadlineMs = Infinity;
    } else this.#remove([member]);
    const { memberId } = member;
    return { ...createHeartbeatError(ErrorCode.NONE), memberId, memberEpoch };
  }

  #remove(members: readonly Member[]): void {
    for (const { memberId } of members) this.#members.delete(memberId);
    this.#epoch++;
    if (this.#members.size === 0) this.#assignmentEpoch = this.#epoch;
  }

  /** Updates a member's subscription. Returns an error if its regular expression is invalid. */
  #subscribe(
    member: Member,
    topicNames: readonly string[] | null,
    regex: string | null,
  ): HeartbeatResponse | undefined {
    const current = member.regex?.pattern ?? "";
    regex ??= current;
    const names = new Set(topicNames ?? member.topicNames);
    const hasSameNames = names.size === member.topicNames.size &&
      [...names].every((name) => member.topicNames.has(name));
    if (regex === current && hasSameNames) return undefined;
    try {
      member.regex = regex === "" ? undefined : new TopicRegex(regex);
    } catch (error) {
      const { message } = error as SyntaxError;
      return createHeartbeatError(
        ErrorCode.INVALID_REGULAR_EXPRESSION,
        `SubscribedTopicRegex \`${regex}\` is not a valid regular expression: ${message}.`,
      );
    }
    member.topicNames = names;
    this.#hasNewSubscription = true;
  }

  /** Raises the group epoch if the subscribed topics have changed, and assigns for a new epoch. */
  #updateTargets(caller: Caller): void {
    const { cluster } = caller;
    const budget = new WorkBudget();
    const subscribed = this.filterSubscribed(cluster.topics.map(({ name }) => name), budget)
      .map((name) => cluster.topic(name)!);
    this.#topicNames = new Map(subscribed.map(({ topicId, name }) => [topicId, name]));
    const summary = subscribed.map((topic) => [topic.topicId, topic.partitions.length]).join();
    if (this.#hasNewSubscription || summary !== this.#topicSummary) this.#epoch++;
    this.#hasNewSubscription = false;
    this.#topicSummary = summary;
    if (this.#assignmentEpoch === this.#epoch) return;

    const { members } = this;
    const subscribers = members.map((member) => ({
      ...member,
      topics: new Set(subscribed.filter(({ name }) => {
        budget.spend(5); // Most of the time goes into the set.
        return member.isSubscribedTo(name, budget);
      })),
    }));
    const targets = ASSIGNORS.get(this.#selectAssignor(caller))!(subscribers, budget);
    for (const [i, member] of members.entries()) member.target = targets[i]!;
    this.#assignmentEpoch = this.#epoch;
  }

  /** Returns the assignor that the most members request. */
  #selectAssignor({ cluster, node }: Caller): string {
    const names = this.members.flatMap(({ assignor }) => assignor ?? []);
    return findMostCommon(names) ??
      cluster.configs.broker(node.nodeId).getList("group.consumer.assignors")[0]!;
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
    for (const key of released) assigned.set(key, this.#epoch);
    if (hasChanged || member.epoch !== this.#epoch) member.previousEpoch = member.epoch;
    member.epoch = this.#epoch;
    return hasChanged;
  }
}

export function createHeartbeatError(errorCode: number, message?: string): HeartbeatResponse {
  const errorMessage = message === undefined ? null : truncate(message);
  return { throttleTimeMs: 0, errorCode, errorMessage, memberEpoch: 0, heartbeatIntervalMs: 0 };
}

/** Returns partitions as the describe APIs list them, without those of deleted topics. */
export function describeAssignment(
  keys: Iterable<PartitionKey>,
  cluster: Caller["cluster"],
): { topicPartitions: { topicId: string; topicName: string; partitions: number[] }[] } {
  const topicPartitions = groupByTopic(keys).flatMap((entry) => {
    const topic = cluster.topicById(entry.topicId);
    return topic ? { ...entry, topicName: topic.name } : [];
  });
  return { topicPartitions };
}

function validateEpoch(
  epoch: number,
  member: Member | undefined,
  owned: PartitionKey[] | undefined,
): HeartbeatResponse | undefined {
  if (!member || epoch <= MemberEpoch.JOIN_GROUP || epoch === member.epoch) return undefined;
  // The response that raised the member's epoch may have been lost.
  const isRetry = epoch === member.previousEpoch && epoch < member.epoch;
  if (isRetry && owned?.every((key) => member.assigned.has(key))) return undefined;
  return createHeartbeatError(
    ErrorCode.FENCED_MEMBER_EPOCH,
    `The consumer group member has a ${
      epoch > member.epoch ? "greater" : "smaller"
    } member epoch ` +
      `(${epoch}) than the one known by the group coordinator (${member.epoch}). ` +
      "The member must abandon all its partitions and rejoin.",
  );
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

function toKeys(
  topics: Subscription["ownedPartitions"],
  cluster: Caller["cluster"],
): PartitionKey[] {
  return topics.flatMap(({ topic, partitions }) => {
    const topicId = cluster.topic(topic)?.topicId;
    return topicId ? partitions.map((partition) => toPartitionKey(topicId, partition)) : [];
  });
}
