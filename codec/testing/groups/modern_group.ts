// What consumer groups (KIP-848) and share groups (KIP-932) have in common. A change of members,
// subscriptions or topics raises the group epoch, and the coordinator computes a target assignment
// for it. The two differ in how a member gets from its assignment to its target.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation, MemberEpoch } from "../../protocol/enums.ts";
import type { ConsumerGroupHeartbeatResponseInit as HeartbeatResponse } from "../../protocol/messages/consumer-group-heartbeat.ts";
import type { ConsumerGroupDescribeResponseDescribedGroupInit as DescribedGroup } from "../../protocol/messages/consumer-group-describe.ts";
import type { FakeTopic } from "../metadata/topic.ts";
import { ASSIGNORS, groupByTopic, type PartitionKey } from "./assignors.ts";
import {
  type Caller,
  describeClient,
  ENTRY_BYTES,
  getMaxSize,
  hasSameItems,
  measure,
  truncate,
} from "./group.ts";
import type { TopicRegex } from "./topic_regex.ts";
import type { WorkBudget } from "./work_budget.ts";

/** The `memberType` of KIP-1099. */
const MemberType = { CLASSIC: 0, CONSUMER: 1 };

/** The permissions of a client, if the broker has an authorizer. */
export interface TopicAccess {
  readonly sizeBytes: number;
  /** Returns an error code, which is 0 if the operation is allowed. */
  checkTopic(operation: number, name: string): number;
}

/** A member of either type of group. A share group leaves most fields at their defaults. */
export class Member {
  memberId = "";
  groupInstanceId: string | null = null;
  rackId: string | null = null;
  client = { clientId: "", clientHost: "" };
  epoch: number = MemberEpoch.JOIN_GROUP;
  previousEpoch = -1;
  topicNames: ReadonlySet<string> = new Set();
  regex: TopicRegex | undefined;
  /** A regular expression matches only the topics that the member is authorized to describe. */
  access: TopicAccess | undefined;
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
    const { memberId, groupInstanceId, rackId, client, classic, regex, target, assigned } = this;
    return measure([memberId, groupInstanceId, rackId, client.clientId]) +
      measure(this.topicNames) +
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

export abstract class ModernGroup {
  abstract readonly type: "consumer" | "share";
  abstract readonly state: string;
  protected readonly groupId: string;
  protected readonly membersById: Map<string, Member> = new Map();
  protected epoch = 1;
  protected assignmentEpoch = 1;
  protected hasNewSubscription = false;
  /** The IDs and partition counts of the subscribed topics at the last heartbeat. */
  #topicSummary = "";

  constructor(groupId: string) {
    this.groupId = groupId;
  }

  get protocolType(): string {
    return this.type;
  }

  get members(): readonly Member[] {
    return [...this.membersById.values()];
  }

  get sizeBytes(): number {
    return this.members.reduce((total, { sizeBytes }) => total + sizeBytes, 0);
  }

  /** Removes the members whose session timeout or rebalance timeout has expired. */
  advance(nowMs: number): void {
    for (const member of this.membersById.values()) {
      const sessionDeadlineMs = member.lastHeartbeatMs + member.sessionTimeoutMs;
      if (Math.min(sessionDeadlineMs, member.rebalanceDeadlineMs) <= nowMs) this.remove([member]);
    }
  }

  /** Restarts the timeouts, as a new coordinator does. Kafka stores all the other state. */
  reload(nowMs: number): void {
    for (const member of this.membersById.values()) {
      member.lastHeartbeatMs = nowMs;
      if (member.revoking.size > 0) member.rebalanceDeadlineMs = nowMs + member.rebalanceTimeoutMs;
    }
  }

  describe(caller: Caller): Omit<DescribedGroup, "groupId" | "errorCode"> {
    const { cluster } = caller;
    return {
      groupState: this.state,
      groupEpoch: this.epoch,
      assignmentEpoch: this.assignmentEpoch,
      assignorName: this.selectAssignor(caller),
      members: this.members.map((member) => ({
        memberId: member.memberId,
        instanceId: member.groupInstanceId,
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

  protected abstract selectAssignor(caller: Caller): string;

  /** Returns an error if the group cannot take another member. */
  protected checkCapacity(caller: Caller): HeartbeatResponse | undefined {
    const maxSize = getMaxSize(caller, `group.${this.type}.max.size`);
    if (this.membersById.size < maxSize) return undefined;
    const message =
      `The ${this.type} group has reached its maximum capacity of ${maxSize} members.`;
    return createHeartbeatError(ErrorCode.GROUP_MAX_SIZE_REACHED, message);
  }

  protected renewSession(member: Member, rackId: string | null, caller: Caller): void {
    member.client = describeClient(caller);
    member.rackId = rackId ?? member.rackId;
    member.sessionTimeoutMs = this.#getConfig(caller, "session.timeout.ms");
    member.lastHeartbeatMs = caller.nowMs;
  }

  /** Updates the topic names of a member. `null` means that they are unchanged. */
  protected subscribe(member: Member, topicNames: readonly string[] | null): void {
    const names = new Set(topicNames ?? member.topicNames);
    this.hasNewSubscription ||= !hasSameItems(names, member.topicNames);
    member.topicNames = names;
  }

  /** Raises the group epoch if the subscribed topics have changed, and assigns for a new epoch. */
  protected assign(topics: readonly FakeTopic[], caller: Caller, budget: WorkBudget): void {
    const summary = topics.map(({ topicId, partitions }) => [topicId, partitions.length]).join();
    if (this.hasNewSubscription || summary !== this.#topicSummary) this.epoch++;
    this.hasNewSubscription = false;
    this.#topicSummary = summary;
    if (this.assignmentEpoch === this.epoch) return;

    const { members } = this;
    const subscribers = members.map((member) => ({
      ...member,
      topics: new Set(topics.filter(({ name }) => {
        budget.spend(5); // Most of the time goes into the set.
        return member.isSubscribedTo(name, budget);
      })),
    }));
    const targets = ASSIGNORS.get(this.selectAssignor(caller))!(subscribers, budget);
    for (const [i, member] of members.entries()) member.target = targets[i]!;
    this.assignmentEpoch = this.epoch;
  }

  protected leaveGroup(member: Member, memberEpoch: number): HeartbeatResponse {
    if (memberEpoch === MemberEpoch.LEAVE_GROUP_STATIC) {
      member.epoch = memberEpoch;
      member.revoking.clear();
      member.rebalanceDeadlineMs = Infinity;
    } else this.remove([member]);
    const { memberId } = member;
    return { ...createHeartbeatError(ErrorCode.NONE), memberId, memberEpoch };
  }

  protected remove(members: readonly Member[]): void {
    for (const { memberId } of members) this.membersById.delete(memberId);
    this.epoch++;
    if (this.membersById.size === 0) this.assignmentEpoch = this.epoch;
  }

  /** @param assigns Whether the response includes the assignment. */
  protected createResponse(member: Member, caller: Caller, assigns: boolean): HeartbeatResponse {
    return {
      ...createHeartbeatError(ErrorCode.NONE),
      memberId: member.memberId,
      memberEpoch: member.epoch,
      heartbeatIntervalMs: this.#getConfig(caller, "heartbeat.interval.ms"),
      assignment: assigns ? { topicPartitions: groupByTopic(member.assigned.keys()) } : null,
    };
  }

  protected createUnknownMemberError(id: string, instanceId: string | null): HeartbeatResponse {
    const message = instanceId === null
      ? `Member ${id} is not a member of group ${this.groupId}.`
      : `Instance id ${instanceId} is unknown.`;
    return createHeartbeatError(ErrorCode.UNKNOWN_MEMBER_ID, message);
  }

  protected createFencedError(epoch: number, member: Member): HeartbeatResponse {
    const comparison = epoch > member.epoch ? "greater" : "smaller";
    const detail = this.type === "share" && epoch < member.epoch
      ? `, and it does not match the previous member epoch (${member.previousEpoch})`
      : "";
    return createHeartbeatError(
      ErrorCode.FENCED_MEMBER_EPOCH,
      `The ${this.type} group member has a ${comparison} member epoch (${epoch}) than the one ` +
        `known by the group coordinator (${member.epoch})${detail}. ` +
        "The member must abandon all its partitions and rejoin.",
    );
  }

  #getConfig({ cluster, node }: Caller, name: string): number {
    return cluster.configs.group(this.groupId, node.nodeId).getNumber(`${this.type}.${name}`);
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
