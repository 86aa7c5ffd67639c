// Groups that change between the classic protocol and that of KIP-848 while they have members.

import {
  encodeAssignment,
  encodeSubscription,
} from "../../../codec/protocol/consumer/consumer_protocol.ts";
import { MemberEpoch } from "../../../codec/protocol/enums.ts";
import { JoinGroup } from "../../../codec/protocol/messages/join-group.ts";
import { ListGroups } from "../../../codec/protocol/messages/list-groups.ts";
import { ConsumerGroup, createTopic } from "./consumer_groups.ts";
import { ClassicGroup } from "./helpers/classic_group.ts";
import { listVersions, type Scenarios } from "./side.ts";

/** With this assignor, the order of the member IDs decides. This ID is after every generated one. */
const LAST = "~";
const RANGE = { serverAssignor: "range" };

export const groupMigrationScenarios: Scenarios = {
  async "upgrades a classic group, and downgrades it when the new member leaves"(side) {
    const topic = await createTopic(side, 4);
    const [classic, group] = [new ClassicGroup(side, topic), new ConsumerGroup(side, topic)];
    const toPartitions = (...partitions: number[]) => [{ topic: topic.name, partitions }];
    const { memberId } = await classic.join({}, 3);
    const rejoin = (...owned: number[]) => {
      const subscription = { topics: [topic.name], ownedPartitions: toPartitions(...owned) };
      const protocols = [{ name: "range", metadata: encodeSubscription(subscription) }];
      return classic.join({ memberId, protocols });
    };
    const commit = (generationIdOrMemberEpoch: number) =>
      topic.commitOffset(1n, { memberId, generationIdOrMemberEpoch }, 8);
    const assignment = encodeAssignment({ assignedPartitions: toPartitions(0, 1, 2, 3) });
    await classic.sync(memberId, 1, { assignments: [{ memberId, assignment }] });

    await group.join(LAST, RANGE);
    await group.describe();
    await side.fails("REBALANCE_IN_PROGRESS", classic.heartbeat(memberId, 1));
    await side.fails("REBALANCE_IN_PROGRESS", classic.sync(memberId, 1));
    await commit(1);
    await side.fails("ILLEGAL_GENERATION", commit(2));
    await rejoin(0, 1, 2, 3); // A cooperative member revokes after its first rebalance.
    await classic.sync(memberId, 1);
    await side.fails("REBALANCE_IN_PROGRESS", classic.heartbeat(memberId, 1));
    await rejoin(0, 1);
    await side.fails("ILLEGAL_GENERATION", classic.heartbeat(memberId, 1));
    await side.fails(
      "INCONSISTENT_GROUP_PROTOCOL",
      classic.sync(memberId, 2, { protocolName: "x" }),
    );
    await classic.sync(memberId, 2);
    await classic.heartbeat(memberId, 2);
    await group.heartbeat(LAST, 2);
    await group.describe();

    await group.heartbeat(LAST, MemberEpoch.LEAVE_GROUP);
    await side.call(ListGroups, {});
    await side.fails("REBALANCE_IN_PROGRESS", classic.heartbeat(memberId, 2));
    await classic.describe();
    await rejoin(0, 1);
  },

  async "lets a classic member join a consumer group in every version"(side) {
    const topic = await createTopic(side, 2);
    const [classic, group] = [new ClassicGroup(side, topic), new ConsumerGroup(side, topic)];
    await group.join(LAST, RANGE);
    await side.fails("INCONSISTENT_GROUP_PROTOCOL", classic.join({ protocolType: "connect" }));
    const protocols = [{ name: "range", metadata: Uint8Array.of(0) }];
    await side.fails("INCONSISTENT_GROUP_PROTOCOL", classic.join({ memberId: "a", protocols }));
    for (const version of listVersions(JoinGroup)) {
      const requestedId = version < 4 ? "" : await classic.requestMemberId(version);
      const { memberId, generationId } = await classic.join({ memberId: requestedId }, version);
      await classic.sync(memberId, generationId, {}, Math.min(version, 5));
      await classic.heartbeat(memberId, generationId);
      await classic.leave(memberId, null, Math.min(version, 5));
    }

    const { memberId, generationId } = await classic.join({}, 3);
    await group.acknowledge(LAST, 2, [1]);
    await side.fails("REBALANCE_IN_PROGRESS", classic.heartbeat(memberId, generationId));
    await classic.join({ memberId });
    await classic.sync(memberId, generationId);
    await classic.heartbeat(memberId, generationId);
  },

  async "replaces a static member with one of the other protocol"(side) {
    const topic = await createTopic(side, 2);
    const [classic, group] = [new ClassicGroup(side, topic), new ConsumerGroup(side, topic)];
    await group.join(LAST, RANGE);
    const { memberId, generationId } = await classic.join({ groupInstanceId: "a" });
    const instance = { groupInstanceId: "a" };
    await side.fails("FENCED_INSTANCE_ID", classic.join({ ...instance, memberId: "other" }));
    await side.fails("FENCED_INSTANCE_ID", classic.leave("other", "a"));
    await group.join("new", { instanceId: "a" });
    await side.fails("FENCED_INSTANCE_ID", classic.heartbeat(memberId, generationId, instance));
    await classic.join(instance);
    await group.describe();
    await classic.leave("", "a");
  },

  async "does not upgrade a group whose assignments it cannot take over"(side) {
    const topic = await createTopic(side, 1);
    const custom = encodeAssignment({ assignedPartitions: [], userData: Uint8Array.of(1) });
    for (
      const [i, [protocolType, assignment]] of ([
        ["connect", custom],
        ["consumer", custom],
        ["consumer", Uint8Array.of(1)],
      ] as const).entries()
    ) {
      const classic = new ClassicGroup(side, topic, `${i}`);
      const { memberId } = await classic.join({ protocolType }, 3);
      await classic.sync(memberId, 1, { protocolType, assignments: [{ memberId, assignment }] });
      const joining = new ConsumerGroup(side, topic).join("a", { groupId: classic.groupId });
      await side.fails("GROUP_ID_NOT_FOUND", joining);
    }
  },
};
