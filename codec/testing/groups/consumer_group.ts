// The consumer rebalance protocol (KIP-848). A change of members, subscriptions or topics raises the
// group epoch, and the coordinator computes a target assignment for it. Each member then converges
// on its own, one heartbeat at a time: it revokes what it must give up, moves to the new epoch, and
// receives its new partitions once their previous owners have revoked them.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { MemberEpoch } from "../../protocol/enums.ts";
import { groupBy } from "../../protocol/group_by.ts";
import type { ConsumerGroupDescribeResponseDescribedGroupInit } from "../../protocol/messages/consumer-group-describe.ts";
import type {
  ConsumerGroupHeartbeatRequest as HeartbeatRequest,
  ConsumerGroupHeartbeatResponseInit as HeartbeatResponse,
} from "../../protocol/messages/consumer-group-heartbeat.ts";
import { randomUuid } from "../../protocol/uuids.ts";
import {
  ASSIGNORS,
  DEFAULT_ASSIGNOR,
  type PartitionKey,
  toPartitionKey,
  type Topic,
} from "./assignors.ts";
import {
  type Caller,
  type Committer,
  CONSUMER_PROTOCOL_TYPE,
  describeClient,
  findMostCommon,
  MAX_GROUP_SIZE,
  truncate,
} from "./group.ts";
import { compileTopicRegex } from "./topic_regex.ts";

/** Kafka's `group.consumer.session.timeout.ms`. */
const SESSION_TIMEOUT_MS = 45_000;
/** Kafka's default is 5 seconds. A rebalance takes a few heartbeats, which tests would wait for. */
const HEARTBEAT_INTERVAL_MS = 100;
/** The first version of OffsetCommit that carries a member epoch. */
const FIRST_MEMBER_EPOCH_VERSION = 9;
/** The `memberType` of a member that uses this protocol (KIP-1099). */
const CONSUMER_MEMBER_TYPE = 1;

class Member {
  memberId = "";
  instanceId: string | null = null;
  rackId: string | null = null;
  client = { clientId: "", clientHost: "" };
  epoch: number = MemberEpoch.JOIN_GROUP;
  previousEpoch = -1;
  topicNames: ReadonlySet<string> = new Set();
  regex = "";
  matchesRegex: (topic: string) => boolean = () => false;
  /** A regular expression matches only the topics that the member is authorized to describe. */
  canDescribe: (topic: string) => boolean = () => true;
  assignor: string | null = null;
  rebalanceTimeoutMs = -1;
  sessionDeadlineMs = Infinity;
  revocationDeadlineMs = Infinity;
  target: ReadonlySet<PartitionKey> = new Set();
  /** The member's partitions, each with the epoch at which it was assigned. */
  readonly assigned = new Map<PartitionKey, number>();
  /** The partitions that the member must revoke and may still be consuming. */
  readonly revoking = new Map<PartitionKey, number>();

  isSubscribedTo(topic: string): boolean {
    return this.topicNames.has(topic) || this.matchesRegex(topic) && this.canDescribe(topic);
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
  #hasNewSubscription = false;

  constructor(groupId: string) {
    this.#groupId = groupId;
  }

  get state(): string {
    if (this.#members.size === 0) return "Empty";
    if (this.#epoch > this.#assignmentEpoch) return "Assigning";
    const isStable = [...this.#members.values()]
      .every(({ epoch, assigned, target }) =>
        epoch === this.#epoch && assigned.size === target.size
      );
    return isStable ? "Stable" : "Reconciling";
  }

  /** Removes the members whose session timeout or rebalance timeout has expired. */
  advance(nowMs: number): void {
    for (const member of this.#members.values()) {
      const deadlineMs = Math.min(member.sessionDeadlineMs, member.revocationDeadlineMs);
      if (deadlineMs <= nowMs) this.#remove(member);
    }
  }

  /** Restarts the timeouts, as a new coordinator does. Kafka stores all the other state. */
  reload(nowMs: number): void {
    for (const member of this.#members.values()) {
      member.sessionDeadlineMs = nowMs + SESSION_TIMEOUT_MS;
      if (member.revoking.size > 0) member.revocationDeadlineMs = nowMs + member.rebalanceTimeoutMs;
    }
  }

  heartbeat(
    request: HeartbeatRequest,
    caller: Caller,
    topics: readonly Topic[],
    canDescribe: (topic: string) => boolean,
  ): HeartbeatResponse {
    const { memberEpoch, subscribedTopicNames, subscribedTopicRegex, topicPartitions } = request;
    const owned = topicPartitions?.flatMap(({ topicId, partitions }) =>
      partitions.map((partition) => toPartitionKey(topicId, partition))
    );
    const isJoining = memberEpoch === MemberEpoch.JOIN_GROUP;
    const known = request.instanceId === null
      ? this.#members.get(request.memberId)
      : [...this.#members.values()].find(({ instanceId }) => instanceId === request.instanceId);
    const error = this.#validateMember(request, known) ?? validateEpoch(memberEpoch, known, owned);
    if (error) return error;
    if (memberEpoch < 0) return this.#leave(known!, memberEpoch);
    if (!known && this.#members.size >= MAX_GROUP_SIZE) {
      const message = `The group already has the maximum of ${MAX_GROUP_SIZE} members.`;
      return createHeartbeatError(ErrorCode.GROUP_MAX_SIZE_REACHED, message);
    }

    const member = known ?? this.#members.get(request.memberId) ?? new Member();
    const regexError = this.#subscribe(member, request);
    if (regexError) return regexError;
    const assignor = this.#selectAssignor();
    if (isJoining) this.#admit(member, request);
    member.client = describeClient(caller);
    member.canDescribe = canDescribe;
    member.rackId = request.rackId ?? member.rackId;
    member.assignor = request.serverAssignor ?? member.assignor;
    member.sessionDeadlineMs = caller.nowMs + SESSION_TIMEOUT_MS;
    if (request.rebalanceTimeoutMs !== -1) member.rebalanceTimeoutMs = request.rebalanceTimeoutMs;
    if (this.#selectAssignor() !== assignor) this.#hasNewSubscription = true;
    this.#updateTargets(topics);
    const hasChanged = this.#reconcile(member, owned, caller.nowMs);

    // A client sends every field after an error, when it may have missed an assignment.
    const isFullRequest = request.rebalanceTimeoutMs !== -1 && owned !== undefined &&
      (subscribedTopicNames ?? subscribedTopicRegex) !== null;
    return {
      throttleTimeMs: 0,
      errorCode: ErrorCode.NONE,
      memberId: member.memberId,
      memberEpoch: member.epoch,
      heartbeatIntervalMs: HEARTBEAT_INTERVAL_MS,
      assignment: hasChanged || isFullRequest
        ? { topicPartitions: groupByTopic(member.assigned.keys()) }
        : null,
    };
  }

  validateCommit(committer: Committer): number {
    const { memberId, generationId: epoch, isTransactional, partitions } = committer;
    if (epoch < 0 && this.#members.size === 0) return ErrorCode.NONE;
    const isAnonymous = epoch === -1 && memberId === "" && committer.groupInstanceId === null;
    if (isAnonymous && isTransactional) return ErrorCode.NONE;
    const member = this.#members.get(memberId);
    if (!member) return ErrorCode.UNKNOWN_MEMBER_ID;
    if (!isTransactional && committer.apiVersion < FIRST_MEMBER_EPOCH_VERSION) {
      return ErrorCode.UNSUPPORTED_VERSION;
    }
    if (epoch === member.epoch) return ErrorCode.NONE;
    const ownsAll = epoch < member.epoch && partitions?.every(({ topicId, partition }) => {
      const key = toPartitionKey(topicId, partition);
      return epoch >= (member.assigned.get(key) ?? member.revoking.get(key) ?? Infinity);
    });
    return ownsAll ? ErrorCode.NONE : ErrorCode.STALE_MEMBER_EPOCH;
  }

  validateOffsetFetch(memberId: string | null, epoch: number): number {
    if (memberId === null && epoch < 0) return ErrorCode.NONE;
    const member = this.#members.get(memberId ?? "");
    if (!member) return ErrorCode.UNKNOWN_MEMBER_ID;
    return epoch === member.epoch ? ErrorCode.NONE : ErrorCode.STALE_MEMBER_EPOCH;
  }

  isSubscribedTo(topic: string): boolean {
    return [...this.#members.values()].some((member) => member.isSubscribedTo(topic));
  }

  describe(
    topics: readonly Topic[],
  ): Omit<ConsumerGroupDescribeResponseDescribedGroupInit, "groupId" | "errorCode"> {
    const describeAssignment = (keys: Iterable<PartitionKey>) => ({
      topicPartitions: groupByTopic(keys).flatMap((entry) => {
        const topic = topics.find(({ topicId }) => topicId === entry.topicId);
        return topic ? { ...entry, topicName: topic.name } : [];
      }),
    });
    return {
      groupState: this.state,
      groupEpoch: this.#epoch,
      assignmentEpoch: this.#assignmentEpoch,
      assignorName: this.#selectAssignor(),
      members: [...this.#members.values()].map((member) => ({
        memberId: member.memberId,
        instanceId: member.instanceId,
        rackId: member.rackId,
        memberEpoch: member.epoch,
        ...member.client,
        subscribedTopicNames: [...member.topicNames],
        subscribedTopicRegex: member.regex,
        assignment: describeAssignment([...member.assigned.keys(), ...member.revoking.keys()]),
        targetAssignment: describeAssignment(member.target),
        memberType: CONSUMER_MEMBER_TYPE,
      })),
    };
  }

  #validateMember(request: HeartbeatRequest, member?: Member): HeartbeatResponse | undefined {
    const { memberId, memberEpoch, instanceId } = request;
    const sender = `Static member ${memberId} with instance id ${instanceId}`;
    if (memberEpoch === MemberEpoch.JOIN_GROUP) {
      const isTaken = member && member.epoch !== MemberEpoch.LEAVE_GROUP_STATIC;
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
  #admit(member: Member, { memberId, instanceId }: HeartbeatRequest): void {
    if (member.epoch === MemberEpoch.LEAVE_GROUP_STATIC) member.epoch = MemberEpoch.JOIN_GROUP;
    this.#members.delete(member.memberId);
    // In v0, the coordinator generates the ID (KIP-1082).
    member.memberId = memberId || randomUuid();
    member.instanceId = instanceId ?? member.instanceId;
    this.#members.set(member.memberId, member);
  }

  #leave(member: Member, memberEpoch: number): HeartbeatResponse {
    if (memberEpoch === MemberEpoch.LEAVE_GROUP_STATIC) {
      member.epoch = memberEpoch;
      member.revoking.clear();
      member.revocationDeadlineMs = Infinity;
    } else this.#remove(member);
    const { memberId } = member;
    return { ...createHeartbeatError(ErrorCode.NONE, null), memberId, memberEpoch };
  }

  #remove(member: Member): void {
    this.#members.delete(member.memberId);
    this.#epoch++;
    if (this.#members.size === 0) this.#assignmentEpoch = this.#epoch;
  }

  /** Updates a member's subscription. Returns an error if its regular expression is invalid. */
  #subscribe(member: Member, request: HeartbeatRequest): HeartbeatResponse | undefined {
    const regex = request.subscribedTopicRegex ?? member.regex;
    const names = new Set(request.subscribedTopicNames ?? member.topicNames);
    const hasSameNames = names.size === member.topicNames.size &&
      [...names].every((name) => member.topicNames.has(name));
    if (regex === member.regex && hasSameNames) return undefined;
    try {
      member.matchesRegex = compileTopicRegex(regex);
    } catch (error) {
      const { message } = error as SyntaxError;
      return createHeartbeatError(
        ErrorCode.INVALID_REGULAR_EXPRESSION,
        `SubscribedTopicRegex \`${regex}\` is not a valid regular expression: ${message}.`,
      );
    }
    member.regex = regex;
    member.topicNames = names;
    this.#hasNewSubscription = true;
  }

  /** Raises the group epoch if the subscribed topics have changed, and assigns for a new epoch. */
  #updateTargets(topics: readonly Topic[]): void {
    const subscribed = topics.filter(({ name }) => this.isSubscribedTo(name));
    const summary = subscribed.map((topic) => [topic.topicId, topic.partitions.length]).join();
    if (this.#hasNewSubscription || summary !== this.#topicSummary) this.#epoch++;
    this.#hasNewSubscription = false;
    this.#topicSummary = summary;
    if (this.#assignmentEpoch === this.#epoch) return;

    const members = [...this.#members.values()];
    const targets = ASSIGNORS.get(this.#selectAssignor())!(members.map((member) => ({
      ...member,
      topics: new Set(subscribed.filter(({ name }) => member.isSubscribedTo(name))),
    })));
    for (const [i, member] of members.entries()) member.target = targets[i]!;
    this.#assignmentEpoch = this.#epoch;
  }

  /** Returns the assignor that the most members request. */
  #selectAssignor(): string {
    const names = [...this.#members.values()].flatMap(({ assignor }) => assignor ?? []);
    return findMostCommon(names) ?? DEFAULT_ASSIGNOR;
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
    member.revocationDeadlineMs = Infinity;
    for (const [key, epoch] of assigned) {
      if (target.has(key)) continue;
      assigned.delete(key);
      revoking.set(key, epoch);
    }
    if (isRevoking()) {
      member.previousEpoch = member.epoch;
      member.revocationDeadlineMs = nowMs + member.rebalanceTimeoutMs;
      return true;
    }
    const members = [...this.#members.values()];
    const released = [...target].filter((key) =>
      !assigned.has(key) && !members.some((m) => m.assigned.has(key) || m.revoking.has(key))
    );
    const hasChanged = revoking.size > 0 || released.length > 0;
    revoking.clear();
    for (const key of released) assigned.set(key, this.#epoch);
    if (hasChanged || member.epoch !== this.#epoch) member.previousEpoch = member.epoch;
    member.epoch = this.#epoch;
    return hasChanged;
  }
}

export function createHeartbeatError(errorCode: number, message: string | null): HeartbeatResponse {
  const errorMessage = message && truncate(message);
  return { throttleTimeMs: 0, errorCode, errorMessage, memberEpoch: 0, heartbeatIntervalMs: 0 };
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

function groupByTopic(keys: Iterable<PartitionKey>): { topicId: string; partitions: number[] }[] {
  const pairs = [...keys].map((key) => key.split(":"));
  return [...groupBy(pairs, ([topicId]) => topicId!)].map(([topicId, entries]) => ({
    topicId,
    partitions: entries.map(([, partition]) => Number(partition)).sort((a, b) => a - b),
  }));
}
