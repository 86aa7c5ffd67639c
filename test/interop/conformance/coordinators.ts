// Scenarios for group coordinators, on three brokers.

import { expect } from "vitest";
import { CreateTopics } from "../../../codec/protocol/messages/create-topics.ts";
import { DeleteGroups } from "../../../codec/protocol/messages/delete-groups.ts";
import { DescribeGroups } from "../../../codec/protocol/messages/describe-groups.ts";
import { Heartbeat } from "../../../codec/protocol/messages/heartbeat.ts";
import { OffsetCommit } from "../../../codec/protocol/messages/offset-commit.ts";
import { eventually } from "../../support/eventually.ts";
import { ClassicGroup } from "./helpers/classic_group.ts";
import { Topic } from "./helpers/topic.ts";
import { findErrors, listVersions, type Scenarios, type Side } from "./side.ts";

export const coordinatorScenarios: Scenarios = {
  async "rejects group requests to another broker in every version"(side) {
    const groupId = side.name("group");
    const { nodeId } = await side.coordinator(groupId);
    const client = await side.broker(nodeId % 3 + 1).connect();
    for (
      const [api, request] of [
        [Heartbeat, { groupId, memberId: "m", generationId: 1 }],
        [DescribeGroups, { groups: [groupId] }],
        [DeleteGroups, { groupsNames: [groupId] }],
      ] as const
    ) {
      for (const version of listVersions(api)) {
        await side.fails("NOT_COORDINATOR", side.call(api as never, request, version, client));
      }
    }
  },

  async "keeps a stable group and its offsets when its coordinator stops"(side) {
    const name = side.name("topic");
    const assignments = [{ partitionIndex: 0, brokerIds: [1, 2, 3] }];
    const { topics } = await side.call(CreateTopics, {
      topics: [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }],
    });
    const topic = new Topic(side, name, topics[0]!.topicId);
    const groupId = side.name("group");
    const first = await side.coordinator(groupId);
    const inTopic = (broker: Side) => new Topic(broker, topic.name, topic.topicId);
    const group = new ClassicGroup(first, topic);
    const { memberId } = await group.join({}, 3);
    await group.sync(memberId, 1);
    await eventually(async () => {
      const request = {
        groupId,
        memberId,
        generationIdOrMemberEpoch: 1,
        topics: topic.toOffsets(1n),
      };
      expect(findErrors(await first.probe(OffsetCommit, request))).toEqual([]);
    });

    const other = side.broker(first.nodeId % 3 + 1);
    await side.target.stop(first.nodeId);
    try {
      const second = await eventually(async () => {
        const coordinator = await other.coordinator(groupId);
        expect(coordinator.nodeId).not.toBe(first.nodeId);
        return coordinator;
      });
      const moved = new ClassicGroup(second, topic);
      await moved.heartbeat(memberId, 1);
      await moved.describe();
      await inTopic(second).fetchOffsets();
    } finally {
      await side.target.start(first.nodeId);
    }
  },
};
