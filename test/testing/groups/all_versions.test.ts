import { describe, expect, it } from "vitest";
import {
  ConsumerGroupDescribe,
  DeleteGroups,
  DescribeGroups,
  ErrorCode,
  Heartbeat,
  LeaveGroup,
  ListGroups,
  OffsetDelete,
  OffsetFetch,
  SyncGroup,
} from "kafka-wire/messages";
import { FakeBroker } from "kafka-wire/testing";
import { GROUP_APIS, GroupHarness, groupId, topicId } from "./group_harness.ts";

const STABLE = { groups: [{ groupId, groupState: "Stable" }] };

/** For each API, a successful exchange in the given version. */
const CHECKS: Record<string, (group: GroupHarness, version: number) => void> = {
  ConsumerGroupDescribe(group, version) {
    group.beat("a", 0);
    const request = { groupIds: [groupId], includeAuthorizedOperations: true };
    expect(group.call(ConsumerGroupDescribe, request, version)).toMatchObject(STABLE);
  },
  ConsumerGroupHeartbeat(group, version) {
    const { memberId } = group.beat(version === 0 ? "" : "a", 0, {}, version);
    expect(group.beat(memberId!, 2, {}, version).errorCode).toBe(ErrorCode.NONE);
  },
  DeleteGroups(group, version) {
    group.commit();
    expect(group.call(DeleteGroups, { groupsNames: [groupId, "absent"] }, version).results)
      .toMatchObject([{ errorCode: ErrorCode.NONE }, { errorCode: ErrorCode.GROUP_ID_NOT_FOUND }]);
  },
  DescribeGroups(group, version) {
    group.formPair({ groupInstanceId: "b" });
    const request = { groups: [groupId, "absent"], includeAuthorizedOperations: version >= 3 };
    expect(group.call(DescribeGroups, request, version).groups).toMatchObject([
      { groupState: "Stable", members: [{}, { groupInstanceId: version < 4 ? null : "b" }] },
      { groupState: "Dead", errorCode: version < 6 ? 0 : ErrorCode.GROUP_ID_NOT_FOUND },
    ]);
  },
  Heartbeat(group, version) {
    const [memberId] = group.formPair();
    expect(group.call(Heartbeat, { groupId, memberId, generationId: 2 }, version).errorCode).toBe(
      0,
    );
  },
  JoinGroup(group, version) {
    const { memberId } = group.join({}, version)()!;
    expect(group.join({ memberId }, version)()).toMatchObject({
      generationId: 1,
      leader: memberId,
    });
    expect(group.join({ memberId: "absent" }, version)()?.protocolName).toBe(
      version < 7 ? "" : null,
    );
  },
  LeaveGroup(group, version) {
    const { memberId } = group.join()()!;
    const request = version < 3 ? { memberId } : { members: [{ memberId }] };
    expect(group.call(LeaveGroup, { groupId, ...request }, version).errorCode).toBe(0);
    expect(group.state).toBe("Empty");
  },
  ListGroups(group, version) {
    group.formPair();
    expect(group.call(ListGroups, {}, version).groups)
      .toMatchObject([{
        groupId,
        protocolType: "consumer",
        groupType: version < 5 ? "" : "classic",
      }]);
  },
  OffsetCommit(group, version) {
    expect(group.commit({}, 4, version)).toBe(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    expect(group.commit({ generationIdOrMemberEpoch: 1 }, 0, version))
      .toBe(version < 9 ? ErrorCode.ILLEGAL_GENERATION : ErrorCode.GROUP_ID_NOT_FOUND);
    expect(group.commit({}, 0, version)).toBe(ErrorCode.NONE);
  },
  OffsetDelete(group, version) {
    group.commit();
    expect(group.call(OffsetDelete, { groupId, topics: [] }, version).errorCode).toBe(0);
  },
  OffsetFetch(group, version) {
    group.commit();
    const key = version < 10 ? { name: "orders" } : { topicId };
    for (
      const topics of [
        [{ name: "orders", topicId, partitionIndexes: [0, 0] }],
        ...version < 2 ? [] : [null],
      ]
    ) {
      const request = version < 8 ? { groupId, topics } : { groups: [{ groupId, topics }] };
      const response = group.call(OffsetFetch, request, version);
      expect((response.groups[0] ?? response).topics)
        .toMatchObject([{ ...key, partitions: [{ committedOffset: 5n, metadata: "" }] }]);
    }
  },
  SyncGroup(group, version) {
    const [, memberId] = group.formPair();
    const protocol = { protocolType: "consumer", protocolName: "range" };
    const request = { groupId, memberId, generationId: 2, ...protocol, assignments: [] };
    expect(group.call(SyncGroup, request, version).assignment[0]).toBe(2);
  },
};

describe("FakeBroker's group APIs", () => {
  const { supportedApis } = new FakeBroker();
  for (const { key, name } of GROUP_APIS) {
    const { minVersion, maxVersion } = supportedApis.find(({ apiKey }) => apiKey === key)!;
    for (let version = minVersion; version <= maxVersion; version++) {
      it(`${name} v${version} returns the expected response`, () => {
        CHECKS[name]!(new GroupHarness(), version);
      });
    }
  }
});
