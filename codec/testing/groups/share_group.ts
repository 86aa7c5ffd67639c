// The membership of a share group (KIP-932). Members can have the same partitions, so nothing is
// revoked: each member moves to the group's epoch and to its target at its next heartbeat.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { MemberEpoch } from "../../protocol/enums.ts";
import type {
  ShareGroupHeartbeatRequest,
  ShareGroupHeartbeatResponseInit,
} from "../../protocol/messages/share-group-heartbeat.ts";
import type { FakePartition, FakeTopic } from "../metadata/topic.ts";
import { parsePartitionKey, type PartitionKey, toPartitionKey } from "./assignors.ts";
import { type Caller, ENTRY_BYTES, hasSameItems } from "./group.ts";
import { Member, ModernGroup } from "./modern_group.ts";
import { SharePartition } from "./share_partition.ts";
import { WorkBudget } from "./work_budget.ts";

export class ShareGroup extends ModernGroup {
  readonly type = "share";
  /** The partitions that members have subscribed to, or that have been given a start offset. */
  readonly partitions: Map<PartitionKey, SharePartition> = new Map();
  #hasNewPartitions = false;

  get state(): string {
    return this.membersById.size === 0 ? "Empty" : "Stable";
  }

  /** Whether every member has received its assignment. */
  get isSettled(): boolean {
    return this.membersById.size > 0 && !this.#hasNewPartitions &&
      this.members.every(({ epoch }) => epoch === this.epoch);
  }

  override get sizeBytes(): number {
    return super.sizeBytes + ENTRY_BYTES * this.partitions.size;
  }

  /** Also expires locks. The end of a member's session does not release its records. */
  override advance(nowMs: number): void {
    super.advance(nowMs);
    for (const partition of this.partitions.values()) partition.advance(nowMs);
  }

  validateCommit(): number {
    return ErrorCode.GROUP_ID_NOT_FOUND;
  }

  heartbeat(request: ShareGroupHeartbeatRequest, caller: Caller): ShareGroupHeartbeatResponseInit {
    const { memberId, memberEpoch, subscribedTopicNames } = request;
    const error = this.#validateMember(request, caller);
    if (error) return error;
    const member = this.membersById.get(memberId) ?? Object.assign(new Member(), { memberId });
    if (memberEpoch === MemberEpoch.LEAVE_GROUP) return this.leaveGroup(member, memberEpoch);

    this.membersById.set(memberId, member);
    this.renewSession(member, request.rackId, caller);
    this.subscribe(member, subscribedTopicNames);
    this.#updateTargets(caller);
    if (member.epoch !== this.epoch) member.previousEpoch = member.epoch;
    member.epoch = this.epoch;
    const hasChanged = !hasSameItems(member.target, member.assigned);
    member.assigned.clear();
    for (const key of member.target) member.assigned.set(key, this.epoch);
    return this.createResponse(member, caller, hasChanged || subscribedTopicNames !== null);
  }

  /** Starts a partition afresh. Without an offset, `share.auto.offset.reset` decides where. */
  reset(cluster: Caller["cluster"], topic: FakeTopic, index: number, startOffset?: bigint): void {
    const partition = topic.partitions[index]!;
    const configs = cluster.configs.group(this.groupId, partition.leaderId);
    const key = toPartitionKey(topic.topicId, index);
    this.partitions.set(key, new SharePartition(partition, configs, startOffset));
  }

  protected selectAssignor(): string {
    return "simple";
  }

  #validateMember({ memberId, memberEpoch: epoch }: ShareGroupHeartbeatRequest, caller: Caller) {
    const member = this.membersById.get(memberId);
    if (!member) {
      const capacityError = epoch >= 0 && this.checkCapacity(caller);
      if (capacityError || epoch === MemberEpoch.JOIN_GROUP) return capacityError;
      return this.createUnknownMemberError(memberId, null);
    }
    // Accept the previous epoch, because the response that raised the epoch may have been lost.
    if (epoch <= 0 || epoch === member.epoch || epoch === member.previousEpoch) return undefined;
    return this.createFencedError(epoch, member);
  }

  /**
   * Updates the target assignments. As in Kafka, one heartbeat creates the state of a new
   * partition, and the next assigns it.
   */
  #updateTargets(caller: Caller): void {
    const { cluster } = caller;
    for (const key of this.partitions.keys()) {
      if (!cluster.topicById(parsePartitionKey(key).topicId)) this.partitions.delete(key);
    }
    const names = new Set(this.members.flatMap(({ topicNames }) => [...topicNames]));
    this.#hasNewPartitions = false;
    const assignable = cluster.topics.filter(({ name }) => names.has(name)).map((topic) => {
      const isKnown = ({ index }: FakePartition) =>
        this.partitions.has(toPartitionKey(topic.topicId, index));
      const partitions = topic.partitions.filter(isKnown);
      for (const { index } of topic.partitions.filter((partition) => !isKnown(partition))) {
        // Kafka starts the new partition of a known topic at 0, whatever the config says.
        this.reset(cluster, topic, index, partitions.length > 0 ? 0n : undefined);
        this.#hasNewPartitions = true;
      }
      return { ...topic, partitions };
    });
    // Kafka raises the group epoch both when it creates a partition's state and when it assigns it.
    this.hasNewSubscription ||= this.#hasNewPartitions;
    this.assign(assignable, caller, new WorkBudget());
  }
}
