// The membership of a share group (KIP-932). Members can have the same partitions, so nothing is
// revoked: each member moves to the group's epoch and to its target at its next heartbeat.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { MemberEpoch } from "../../protocol/enums.ts";
import type { ConsumerGroupDescribeResponseDescribedGroupInit } from "../../protocol/messages/consumer-group-describe.ts";
import type {
  ShareGroupHeartbeatRequest as HeartbeatRequest,
  ShareGroupHeartbeatResponseInit as HeartbeatResponse,
} from "../../protocol/messages/share-group-heartbeat.ts";
import {
  assignShared,
  groupByTopic,
  parsePartitionKey,
  type PartitionKey,
  toPartitionKey,
  type Topic,
} from "./assignors.ts";
import { createHeartbeatError, describeAssignment } from "./consumer_group.ts";
import { type Caller, describeClient, ENTRY_BYTES, getMaxSize, measure } from "./group.ts";
import { type Partition, SharePartition } from "./share_partition.ts";
import { WorkBudget } from "./work_budget.ts";

type LogTopic = Omit<Topic, "partitions"> & { readonly partitions: readonly Partition[] };
type Cluster = Omit<Caller["cluster"], "topics"> & { readonly topics: readonly LogTopic[] };
type ShareCaller = Caller & { readonly cluster: Cluster };

class Member {
  rackId: string | null = null;
  client = { clientId: "", clientHost: "" };
  epoch: number = MemberEpoch.JOIN_GROUP;
  previousEpoch = -1;
  topicNames: ReadonlySet<string> = new Set();
  sessionTimeoutMs: number = Infinity;
  lastHeartbeatMs = 0;
  target: ReadonlySet<PartitionKey> = new Set();
  assigned: ReadonlySet<PartitionKey> = new Set();
}

export class ShareGroup {
  readonly type = "share";
  readonly protocolType = "share";
  /** The partitions that members have subscribed to, or that have been given a start offset. */
  readonly partitions: Map<PartitionKey, SharePartition> = new Map();
  readonly #groupId: string;
  readonly #members = new Map<string, Member>();
  #epoch = 1;
  #assignmentEpoch = 1;
  /** The subscribed topics and the number of their assignable partitions at the last heartbeat. */
  #topicSummary = "";
  #hasNewPartitions = false;

  constructor(groupId: string) {
    this.#groupId = groupId;
  }

  get members(): readonly Member[] {
    return [...this.#members.values()];
  }

  get state(): string {
    return this.#members.size === 0 ? "Empty" : "Stable";
  }

  /** Whether every member has received its assignment. */
  get isSettled(): boolean {
    return this.#members.size > 0 && !this.#hasNewPartitions &&
      this.members.every(({ epoch }) => epoch === this.#epoch);
  }

  get sizeBytes(): number {
    return this.members.reduce(
      (total, { rackId, client, topicNames, target }) =>
        total + measure([rackId, client.clientId, ...topicNames]) + ENTRY_BYTES * target.size,
      ENTRY_BYTES * this.partitions.size,
    );
  }

  /** Removes the members whose session has expired, which does not release their records. */
  advance(nowMs: number): void {
    for (const [memberId, { lastHeartbeatMs, sessionTimeoutMs }] of this.#members) {
      if (lastHeartbeatMs + sessionTimeoutMs <= nowMs) this.#remove(memberId);
    }
    for (const partition of this.partitions.values()) partition.advance(nowMs);
  }

  /** Restarts the timeouts, as a new coordinator does. */
  reload(nowMs: number): void {
    for (const member of this.#members.values()) member.lastHeartbeatMs = nowMs;
  }

  validateCommit(): number {
    return ErrorCode.GROUP_ID_NOT_FOUND;
  }

  heartbeat(request: HeartbeatRequest, caller: ShareCaller): HeartbeatResponse {
    const { memberId, memberEpoch, subscribedTopicNames } = request;
    const error = this.#validateMember(request, caller);
    if (error) return error;
    const success = { ...createHeartbeatError(ErrorCode.NONE), memberId, memberEpoch };
    if (memberEpoch === MemberEpoch.LEAVE_GROUP) {
      this.#remove(memberId);
      return success;
    }

    const member = this.#members.get(memberId) ?? new Member();
    this.#members.set(memberId, member);
    const configs = caller.cluster.configs.group(this.#groupId, caller.node.nodeId);
    const { topicNames, assigned } = member;
    member.client = describeClient(caller);
    member.rackId = request.rackId ?? member.rackId;
    member.topicNames = new Set(subscribedTopicNames ?? topicNames);
    member.sessionTimeoutMs = configs.getNumber("share.session.timeout.ms");
    member.lastHeartbeatMs = caller.nowMs;
    this.#updateTargets(caller.cluster, !hasSameItems(topicNames, member.topicNames));
    if (member.epoch !== this.#epoch) member.previousEpoch = member.epoch;
    member.epoch = this.#epoch;
    member.assigned = member.target;
    const sendsAssignment = subscribedTopicNames !== null || !hasSameItems(assigned, member.target);
    return {
      ...success,
      memberEpoch: member.epoch,
      heartbeatIntervalMs: configs.getNumber("share.heartbeat.interval.ms"),
      assignment: sendsAssignment ? { topicPartitions: groupByTopic(member.assigned) } : null,
    };
  }

  /** Starts a partition afresh. Without an offset, `share.auto.offset.reset` decides where. */
  reset(cluster: Cluster, topic: LogTopic, index: number, startOffset?: bigint): void {
    const partition = topic.partitions[index]!;
    const configs = cluster.configs.group(this.#groupId, partition.leaderId);
    const key = toPartitionKey(topic.topicId, index);
    this.partitions.set(key, new SharePartition(partition, configs, startOffset));
  }

  describe(
    { cluster }: Caller,
  ): Omit<ConsumerGroupDescribeResponseDescribedGroupInit, "groupId" | "errorCode"> {
    return {
      groupState: this.state,
      groupEpoch: this.#epoch,
      assignmentEpoch: this.#assignmentEpoch,
      assignorName: "simple",
      members: [...this.#members].map(([memberId, member]) => ({
        memberId,
        rackId: member.rackId,
        memberEpoch: member.epoch,
        ...member.client,
        subscribedTopicNames: [...member.topicNames],
        assignment: describeAssignment(member.assigned, cluster),
        targetAssignment: describeAssignment(member.assigned, cluster),
      })),
    };
  }

  #validateMember(
    { memberId, memberEpoch }: HeartbeatRequest,
    caller: Caller,
  ): HeartbeatResponse | undefined {
    const member = this.#members.get(memberId);
    const maxSize = getMaxSize(caller, "group.share.max.size");
    if (!member && memberEpoch >= 0 && this.#members.size >= maxSize) {
      const message = `The share group has reached its maximum capacity of ${maxSize} members.`;
      return createHeartbeatError(ErrorCode.GROUP_MAX_SIZE_REACHED, message);
    }
    if (!member && memberEpoch !== MemberEpoch.JOIN_GROUP) {
      const message = `Member ${memberId} is not a member of group ${this.#groupId}.`;
      return createHeartbeatError(ErrorCode.UNKNOWN_MEMBER_ID, message);
    }
    if (!member || memberEpoch <= 0) return undefined;
    // The response that raised the member's epoch may have been lost.
    const { epoch, previousEpoch } = member;
    if (memberEpoch === epoch || memberEpoch === previousEpoch) return undefined;
    const [comparison, detail] = memberEpoch > epoch
      ? ["greater", ""]
      : ["smaller", `, and it does not match the previous member epoch (${previousEpoch})`];
    return createHeartbeatError(
      ErrorCode.FENCED_MEMBER_EPOCH,
      `The share group member has a ${comparison} member epoch (${memberEpoch}) than the one ` +
        `known by the group coordinator (${epoch})${detail}. ` +
        "The member must abandon all its partitions and rejoin.",
    );
  }

  #remove(memberId: string): void {
    this.#members.delete(memberId);
    this.#epoch++;
    if (this.#members.size === 0) this.#assignmentEpoch = this.#epoch;
  }

  /** As in Kafka, one heartbeat creates the state of a new partition, and the next assigns it. */
  #updateTargets(cluster: Cluster, hasNewSubscription: boolean): void {
    for (const key of this.partitions.keys()) {
      if (!cluster.topicById(parsePartitionKey(key).topicId)) this.partitions.delete(key);
    }
    const names = new Set(this.members.flatMap(({ topicNames }) => [...topicNames]));
    const subscribed = cluster.topics.filter(({ name }) => names.has(name));
    this.#hasNewPartitions = false;
    const assignable = subscribed.map((topic) => {
      const isKnown = ({ index }: { index: number }) =>
        this.partitions.has(toPartitionKey(topic.topicId, index));
      const partitions = topic.partitions.filter(isKnown);
      for (const { index } of topic.partitions.filter((partition) => !isKnown(partition))) {
        this.reset(cluster, topic, index);
        this.#hasNewPartitions = true;
      }
      return { ...topic, partitions, count: topic.partitions.length };
    });
    const summary = assignable.map((it) => [it.topicId, it.count, it.partitions.length]).join();
    if (hasNewSubscription || summary !== this.#topicSummary) this.#epoch++;
    this.#topicSummary = summary;
    if (this.#assignmentEpoch === this.#epoch) return;

    const subscribers = [...this.#members].map(([memberId, { topicNames, target }]) => {
      const topics = new Set(assignable.filter(({ name }) => topicNames.has(name)));
      return { memberId, instanceId: null, topics, target };
    });
    const targets = assignShared(subscribers, new WorkBudget());
    for (const [i, member] of this.members.entries()) member.target = targets[i]!;
    this.#assignmentEpoch = this.#epoch;
  }
}

function hasSameItems<T>(a: ReadonlySet<T>, b: ReadonlySet<T>): boolean {
  return a.size === b.size && [...a].every((item) => b.has(item));
}
