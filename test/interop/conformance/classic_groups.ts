import { ConsumerGroupDescribe } from "../../../codec/protocol/messages/consumer-group-describe.ts";
import { DeleteGroups } from "../../../codec/protocol/messages/delete-groups.ts";
import { DescribeGroups } from "../../../codec/protocol/messages/describe-groups.ts";
import { Heartbeat } from "../../../codec/protocol/messages/heartbeat.ts";
import { JoinGroup } from "../../../codec/protocol/messages/join-group.ts";
import { LeaveGroup } from "../../../codec/protocol/messages/leave-group.ts";
import { ListGroups } from "../../../codec/protocol/messages/list-groups.ts";
import { OffsetCommit } from "../../../codec/protocol/messages/offset-commit.ts";
import { OffsetDelete } from "../../../codec/protocol/messages/offset-delete.ts";
import { OffsetFetch } from "../../../codec/protocol/messages/offset-fetch.ts";
import { SyncGroup } from "../../../codec/protocol/messages/sync-group.ts";
import { ClassicGroup } from "./helpers/classic_group.ts";
import { listVersions, type Scenarios } from "./side.ts";
import { Topic } from "./helpers/topic.ts";

export const classicGroupScenarios: Scenarios = {
  async "joins, describes, leaves and deletes a group in every version"(side) {
    for (const version of listVersions(JoinGroup)) {
      const upTo = (api: { maxVersion: number }) => Math.min(version, api.maxVersion);
      const group = new ClassicGroup(side, Topic.unknown(side), `group-${version}`);
      const requestedId = version < 4 ? "" : await group.requestMemberId(version);
      const { memberId } = await group.join({ memberId: requestedId }, version);
      await group.sync(memberId, 1, {}, upTo(SyncGroup));
      await group.heartbeat(memberId, 1, {}, upTo(Heartbeat));
      await group.describe(upTo(DescribeGroups));
      await side.call(ListGroups, {}, upTo(ListGroups));
      const remove = () =>
        side.call(DeleteGroups, { groupsNames: [group.groupId] }, upTo(DeleteGroups));
      await side.fails("NON_EMPTY_GROUP", remove());
      await group.leave(memberId, null, upTo(LeaveGroup));
      await side.fails("UNKNOWN_MEMBER_ID", group.leave(memberId, null, upTo(LeaveGroup)));
      await group.describe(upTo(DescribeGroups));
      await remove();
      await side.fails("GROUP_ID_NOT_FOUND", remove());
      await side.fails(
        version < 6 ? [] : "GROUP_ID_NOT_FOUND",
        group.describe(upTo(DescribeGroups)),
      );
    }
  },

  async "rebalances a classic group and rejects stale generations"(side) {
    const topic = await Topic.create(side);
    const group = new ClassicGroup(side, topic);
    const commit = (memberId: string, generationIdOrMemberEpoch: number) =>
      topic.commitOffset(1n, { memberId, generationIdOrMemberEpoch });
    const leader = await group.requestMemberId();
    await group.describe();
    await group.join({ memberId: leader });
    await group.describe();
    await group.heartbeat(leader, 1);
    await side.fails("REBALANCE_IN_PROGRESS", commit(leader, 1));
    await group.sync(leader, 1);
    await group.sync(leader, 1);

    const follower = await group.requestMemberId();
    const joining = group.join({ memberId: follower });
    await group.waitForRebalance();
    await side.fails("REBALANCE_IN_PROGRESS", group.heartbeat(leader, 1));
    await side.fails("REBALANCE_IN_PROGRESS", group.sync(leader, 1));
    await commit(leader, 1);
    await group.describe();
    await Promise.all([joining, group.join({ memberId: leader })]);
    const assignments = [{ memberId: follower, assignment: Uint8Array.of(7) }];
    await Promise.all([group.sync(follower, 2), group.sync(leader, 2, { assignments })]);
    await group.describe();
    await group.join({ memberId: follower });

    await side.fails("ILLEGAL_GENERATION", group.heartbeat(leader, 1));
    await side.fails("ILLEGAL_GENERATION", group.sync(leader, 1));
    await side.fails("ILLEGAL_GENERATION", commit(leader, 1));
    await side.fails("UNKNOWN_MEMBER_ID", commit("unknown", 2));
    await side.fails("UNKNOWN_MEMBER_ID", commit("", -1));
    await group.leave(leader);
    await side.fails("REBALANCE_IN_PROGRESS", group.heartbeat(follower, 2));
    await group.join({ memberId: follower });
    await side.call(ListGroups, { statesFilter: ["completingrebalance"] });
    await side.call(ListGroups, { statesFilter: ["Stable"] });
    await side.call(ListGroups, { typesFilter: ["consumer"] });
  },

  async "rejects unknown members and invalid requests in a classic group"(side) {
    const group = new ClassicGroup(side, Topic.unknown(side));
    async function sendAsUnknownMember() {
      await side.fails("UNKNOWN_MEMBER_ID", group.join({ memberId: "unknown" }, 5));
      await side.fails("UNKNOWN_MEMBER_ID", group.join({ memberId: "unknown" }));
      await side.fails("UNKNOWN_MEMBER_ID", group.sync("unknown", 1));
      await side.fails("UNKNOWN_MEMBER_ID", group.heartbeat("unknown", 1));
      await side.fails("UNKNOWN_MEMBER_ID", group.leave("unknown"));
    }
    await sendAsUnknownMember();
    await side.fails("INVALID_GROUP_ID", group.join({ groupId: "" }));
    await side.fails("INVALID_GROUP_ID", group.sync("unknown", 1, { groupId: "" }));
    await side.fails("INVALID_GROUP_ID", group.heartbeat("unknown", 1, { groupId: "" }));
    await side.fails("INVALID_SESSION_TIMEOUT", group.join({ sessionTimeoutMs: 5999 }));
    await side.fails("INVALID_SESSION_TIMEOUT", group.join({ sessionTimeoutMs: 1_800_001 }));
    await side.fails("INCONSISTENT_GROUP_PROTOCOL", group.join({ protocols: [] }));

    const { memberId } = await group.join({}, 3);
    await sendAsUnknownMember();
    const protocols = [{ name: "other", metadata: new Uint8Array(0) }];
    const error = "INCONSISTENT_GROUP_PROTOCOL";
    await side.fails(error, group.join({ protocols }));
    await side.fails(error, group.join({ protocolType: "connect" }));
    await side.fails(error, group.sync(memberId, 1, { protocolName: "other" }));
    await side.fails(error, group.sync(memberId, 1, { protocolName: null }));
    const describe = side.call(ConsumerGroupDescribe, {
      groupIds: [group.groupId],
      includeAuthorizedOperations: false,
    });
    await side.fails("GROUP_ID_NOT_FOUND", describe);
  },

  async "replaces and fences a static member of a classic group"(side) {
    const topic = await Topic.create(side);
    const group = new ClassicGroup(side, topic);
    const instance = { groupInstanceId: "instance" };
    const { memberId: old } = await group.join(instance);
    await group.sync(old, 1, instance);
    const { memberId } = await group.join(instance);
    await group.sync(memberId, 1, instance);
    await group.describe();

    const error = "FENCED_INSTANCE_ID";
    const commit = { ...instance, memberId: old, generationIdOrMemberEpoch: 1 };
    await side.fails(error, group.heartbeat(old, 1, instance));
    await side.fails(error, group.sync(old, 1, instance));
    await side.fails(error, group.join({ ...instance, memberId: old }));
    await side.fails(error, topic.commitOffset(1n, commit));
    await side.fails(error, group.leave(old, "instance"));
    await group.join(instance, 5); // This version has no skipAssignment field.
    await side.fails("UNKNOWN_MEMBER_ID", group.leave("", "other"));
    await group.leave("", "instance");
    await group.describe();
  },

  async "commits and fetches offsets in every version"(side) {
    const topic = await Topic.create(side, 2);
    const unknown = Topic.unknown(side);
    await topic.fetchOffsets();
    for (const version of listVersions(OffsetCommit)) {
      const member = {
        memberId: "unknown",
        generationIdOrMemberEpoch: 1,
        groupId: side.name("no"),
      };
      const groupError = version < 9 ? "ILLEGAL_GENERATION" : "GROUP_ID_NOT_FOUND";
      await side.fails(groupError, topic.commitOffset(1n, member, version));
      const topicError = version < 10 ? "UNKNOWN_TOPIC_OR_PARTITION" : "UNKNOWN_TOPIC_ID";
      await side.fails(topicError, unknown.commitOffset(1n, {}, version));
      await topic.commitOffset(BigInt(version), {}, version);
      await topic.fetchOffsets();
    }
    for (const version of listVersions(OffsetFetch)) {
      await topic.fetchOffsets({}, version);
      await side.fails(version < 10 ? [] : "UNKNOWN_TOPIC_ID", unknown.fetchOffsets({}, version));
      const all = { groupId: side.name("group"), topics: null };
      if (version >= 2) {
        await side.call(OffsetFetch, version < 8 ? all : { groups: [all] }, version);
      }
    }
    const topics = [
      ...topic.toOffsets(1n, 0, "x".repeat(4097)),
      ...topic.toOffsets(1n, 9),
      ...topic.toOffsets(1n, 1, null),
    ];
    await side.fails(
      ["OFFSET_METADATA_TOO_LARGE", "UNKNOWN_TOPIC_OR_PARTITION"],
      topic.commitOffset(1n, { topics }),
    );
    await topic.fetchOffsets();
  },

  async "deletes offsets"(side) {
    const topic = await Topic.create(side, 2);
    const group = new ClassicGroup(side, topic);
    const remove = (partitionIndex: number, groupId = group.groupId) => {
      const topics = [{ name: topic.name, partitions: [{ partitionIndex }] }];
      return side.call(OffsetDelete, { groupId, topics });
    };
    await side.fails("GROUP_ID_NOT_FOUND", remove(0));
    await side.fails("INVALID_GROUP_ID", remove(0, ""));
    for (const i of [0, 1]) await topic.commitOffset(1n, { topics: topic.toOffsets(1n, i) });
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", remove(9));
    await remove(0);
    await topic.fetchOffsets();
    const { memberId } = await group.join({}, 3);
    await side.fails("GROUP_SUBSCRIBED_TO_TOPIC", remove(1));
    await group.leave(memberId);
    await side.call(DeleteGroups, { groupsNames: [group.groupId] });
    await topic.fetchOffsets();
  },
};
