// Groups with the protocol of KIP-848.

import { expect } from "vitest";
import { MemberEpoch } from "../../../codec/protocol/enums.ts";
import {
  ConsumerGroupDescribe,
  type ConsumerGroupDescribeResponse,
} from "../../../codec/protocol/messages/consumer-group-describe.ts";
import {
  ConsumerGroupHeartbeat,
  type ConsumerGroupHeartbeatRequestInit,
  type ConsumerGroupHeartbeatResponse,
} from "../../../codec/protocol/messages/consumer-group-heartbeat.ts";
import { DeleteGroups } from "../../../codec/protocol/messages/delete-groups.ts";
import { ListGroups } from "../../../codec/protocol/messages/list-groups.ts";
import { eventually } from "../../support/eventually.ts";
import { ClassicGroup } from "./helpers/classic_group.ts";
import { Producer } from "./helpers/producer.ts";
import { listVersions, type Scenarios, type Side } from "./side.ts";
import { Topic } from "./helpers/topic.ts";

/** Sends the requests of the members of the scenario's group. */
export class ConsumerGroup {
  readonly groupId: string;
  readonly #side: Side;
  readonly #topic: Topic;

  constructor(side: Side, topic: Topic) {
    this.#side = side;
    this.#topic = topic;
    this.groupId = side.name("group");
  }

  join(
    memberId: string,
    fields: Partial<ConsumerGroupHeartbeatRequestInit> = {},
    version?: number,
  ): Promise<ConsumerGroupHeartbeatResponse> {
    return this.heartbeat(memberId, MemberEpoch.JOIN_GROUP, {
      rebalanceTimeoutMs: 300_000,
      subscribedTopicNames: [this.#topic.name],
      topicPartitions: [],
      ...fields,
    }, version);
  }

  heartbeat(
    memberId: string,
    memberEpoch: number,
    fields: Partial<ConsumerGroupHeartbeatRequestInit> = {},
    version?: number,
  ): Promise<ConsumerGroupHeartbeatResponse> {
    const request = { groupId: this.groupId, memberId, memberEpoch, ...fields };
    return this.#side.call(ConsumerGroupHeartbeat, request, version);
  }

  /** Sends a heartbeat with the partitions that the member owns. */
  acknowledge(memberId: string, memberEpoch: number, partitions: number[]) {
    const topicPartitions = [{ topicId: this.#topic.topicId, partitions }];
    return this.heartbeat(memberId, memberEpoch, { topicPartitions });
  }

  describe(version?: number): Promise<ConsumerGroupDescribeResponse> {
    const request = { groupIds: [this.groupId], includeAuthorizedOperations: true };
    return this.#side.call(ConsumerGroupDescribe, request, version);
  }
}

/** Creates a topic and waits until the group coordinator, which learns of it last, knows it. */
export async function createTopic(side: Side, partitions: number): Promise<Topic> {
  const topic = await Topic.create(side, partitions);
  let attempt = 0;
  await eventually(async () => {
    const { assignment } = await side.probe(ConsumerGroupHeartbeat, {
      groupId: `probe-${side.name(`${attempt++}`)}`,
      memberId: "probe",
      memberEpoch: MemberEpoch.JOIN_GROUP,
      rebalanceTimeoutMs: 300_000,
      subscribedTopicNames: [topic.name],
      topicPartitions: [],
    });
    expect(assignment?.topicPartitions).toHaveLength(1);
  });
  return topic;
}

export const consumerGroupScenarios: Scenarios = {
  async "moves partitions between the members of a consumer group"(side) {
    const group = new ConsumerGroup(side, await createTopic(side, 4));
    await group.join("a", { serverAssignor: "range" });
    await group.acknowledge("a", 2, [0, 1, 2, 3]);
    await group.join("b", { rackId: "rack" }, 0);
    await group.describe();
    await group.heartbeat("a", 2);
    await group.acknowledge("a", 2, [0, 1, 2, 3]);
    await group.heartbeat("b", 3);
    await group.acknowledge("a", 2, [0, 1]);
    await group.acknowledge("a", 2, [0, 1]); // The member retries after a lost response.
    await group.describe();
    const { assignment } = await group.heartbeat("b", 3);
    expect(assignment?.topicPartitions).toMatchObject([{ partitions: [2, 3] }]);
    for (const version of listVersions(ConsumerGroupDescribe)) await group.describe(version);
    await side.call(ListGroups, { typesFilter: ["consumer"] });
    await side.fails("NON_EMPTY_GROUP", side.call(DeleteGroups, { groupsNames: [group.groupId] }));

    await group.heartbeat("a", MemberEpoch.LEAVE_GROUP);
    await group.describe();
    await group.heartbeat("b", 3);
    await group.heartbeat("b", 4, { subscribedTopicNames: [] });
    await group.heartbeat("b", MemberEpoch.LEAVE_GROUP);
    await group.describe();
    await side.call(DeleteGroups, { groupsNames: [group.groupId] });
    await side.fails("GROUP_ID_NOT_FOUND", group.describe());
  },

  async "repeats a lost assignment, and fences a member that does not revoke in time"(side) {
    const topic = await createTopic(side, 2);
    const group = new ConsumerGroup(side, topic);
    const { memberEpoch: first } = await group.join("a", {
      subscribedTopicNames: [],
      serverAssignor: "range",
    });
    const full = { rebalanceTimeoutMs: 1, subscribedTopicNames: [topic.name], topicPartitions: [] };
    await group.heartbeat("a", first, full);
    await group.heartbeat("a", first, { topicPartitions: [] });
    await side.fails("FENCED_MEMBER_EPOCH", group.heartbeat("a", first));
    const { assignment } = await group.heartbeat("a", first, full);
    expect(assignment?.topicPartitions).toMatchObject([{ partitions: [0, 1] }]);
    await group.join("b");
    await group.heartbeat("a", first + 1);
    await eventually(async () => {
      const { groups } = await side.probe(ConsumerGroupDescribe, { groupIds: [group.groupId] });
      expect(groups[0]!.members).toHaveLength(1);
    });
    await side.fails("UNKNOWN_MEMBER_ID", group.heartbeat("a", first + 1));
    await group.heartbeat("b", first + 2);
  },

  async "fences member epochs in a consumer group"(side) {
    const topic = await createTopic(side, 1);
    const group = new ConsumerGroup(side, topic);
    const producer = await Producer.start(side, topic, 2);
    const member = (generationIdOrMemberEpoch: number, memberId = "a") => ({
      memberId,
      generationIdOrMemberEpoch,
    });
    await group.join("a");
    await side.fails("FENCED_MEMBER_EPOCH", group.heartbeat("a", 1));
    await side.fails("FENCED_MEMBER_EPOCH", group.heartbeat("a", 3));
    await side.fails("UNKNOWN_MEMBER_ID", group.heartbeat("unknown", 2));
    await side.fails("UNKNOWN_MEMBER_ID", group.heartbeat("unknown", MemberEpoch.LEAVE_GROUP));

    await topic.commitOffset(1n, member(2));
    await side.fails("STALE_MEMBER_EPOCH", topic.commitOffset(2n, member(1)));
    await side.fails("STALE_MEMBER_EPOCH", topic.commitOffset(2n, member(3)));
    await side.fails("UNKNOWN_MEMBER_ID", topic.commitOffset(2n, member(2, "unknown")));
    await side.fails("UNKNOWN_MEMBER_ID", topic.commitOffset(2n));
    await side.fails("UNSUPPORTED_VERSION", topic.commitOffset(2n, member(2), 8));
    await producer.commitOffset(2n, member(2));
    await producer.commitOffset(2n);
    await side.fails("ILLEGAL_GENERATION", producer.commitOffset(2n, member(1), 5));
    await side.fails("STALE_MEMBER_EPOCH", producer.commitOffset(2n, member(1), 6));
    await side.fails("UNKNOWN_MEMBER_ID", producer.commitOffset(2n, member(2, "unknown")));
    await topic.fetchOffsets({ memberId: "a", memberEpoch: 2 });
    await side.fails("STALE_MEMBER_EPOCH", topic.fetchOffsets({ memberId: "a", memberEpoch: 1 }));
    await side.fails("UNKNOWN_MEMBER_ID", topic.fetchOffsets({ memberId: "b", memberEpoch: 2 }));
    await group.join("a");
  },

  async "replaces and fences a static member of a consumer group"(side) {
    const group = new ConsumerGroup(side, await createTopic(side, 2));
    const instance = { instanceId: "instance" };
    await group.join("a", instance);
    await side.fails("UNRELEASED_INSTANCE_ID", group.join("b", instance));
    await side.fails("FENCED_INSTANCE_ID", group.heartbeat("b", 2, instance));
    await side.fails("UNKNOWN_MEMBER_ID", group.heartbeat("b", 2, { instanceId: "other" }));
    await group.heartbeat("a", MemberEpoch.LEAVE_GROUP_STATIC, instance);
    await group.describe();
    await group.join("b", instance);
    await side.fails("FENCED_INSTANCE_ID", group.heartbeat("a", 2, instance));
    await group.describe();
    await group.heartbeat("b", MemberEpoch.LEAVE_GROUP, instance);
    await group.describe();
  },

  async "rejects invalid consumer group heartbeats"(side) {
    const group = new ConsumerGroup(side, Topic.unknown(side));
    await side.fails("INVALID_REQUEST", group.join(""));
    await side.fails("INVALID_REQUEST", group.join("a", { groupId: "" }));
    await side.fails("INVALID_REQUEST", group.join("a", { rebalanceTimeoutMs: -1 }));
    await side.fails("INVALID_REQUEST", group.join("a", { topicPartitions: null }));
    await side.fails("INVALID_REQUEST", group.join("a", { subscribedTopicNames: null }));
    await side.fails("INVALID_REQUEST", group.heartbeat("a", -3));
    await side.fails("INVALID_REQUEST", group.heartbeat("a", MemberEpoch.LEAVE_GROUP_STATIC));
    await side.fails("UNSUPPORTED_ASSIGNOR", group.join("a", { serverAssignor: "other" }));
    await side.fails("INVALID_REGULAR_EXPRESSION", group.join("a", { subscribedTopicRegex: "(" }));
    const repeated = { subscribedTopicRegex: "(.*){2400}" };
    await side.fails("INVALID_REGULAR_EXPRESSION", group.join("a", repeated));
    await side.fails("GROUP_ID_NOT_FOUND", group.heartbeat("a", 1));
  },

  async "handles classic requests to a consumer group"(side) {
    const topic = Topic.unknown(side);
    await new ConsumerGroup(side, topic).join("a");
    const classic = new ClassicGroup(side, topic);
    await classic.describe(5);
    await side.fails("GROUP_ID_NOT_FOUND", classic.describe());
    await side.fails("UNKNOWN_MEMBER_ID", classic.heartbeat("a", 2));
    await side.fails("UNKNOWN_MEMBER_ID", classic.sync("a", 2));
    await side.fails("UNKNOWN_MEMBER_ID", classic.leave("unknown"));
    await classic.leave("a"); // This is how an administrator removes a member.
  },
};
