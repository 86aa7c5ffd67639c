import { describe, expect, it } from "vitest";
import {
  DeleteGroups,
  ErrorCode,
  ListGroups,
  OffsetDelete,
  OffsetFetch,
} from "kafka-wire/messages";
import { FakeCluster } from "kafka-wire/testing";
import { GroupHarness, groupId, ORDERS } from "./group_harness.ts";

const staged = { topic: "orders", partition: 0, offset: 9n, leaderEpoch: -1, metadata: "" };

function fetchOffset(group: GroupHarness, requireStable = false) {
  const topics = [{ name: "orders", partitionIndexes: [0] }];
  const response = group.call(OffsetFetch, { groupId, topics, requireStable }, 7);
  const partition = response.topics[0]?.partitions[0];
  return response.errorCode || partition?.errorCode || partition?.committedOffset;
}

describe("Committed offsets", () => {
  it("are accepted only from the current generation of a group that has members", () => {
    const group = new GroupHarness();
    const [memberId] = group.formPair();
    expect(group.commit()).toBe(ErrorCode.UNKNOWN_MEMBER_ID);
    expect(group.commit({ memberId, generationIdOrMemberEpoch: 1 })).toBe(
      ErrorCode.ILLEGAL_GENERATION,
    );
    expect(fetchOffset(group)).toBe(-1n);
    group.commit({ memberId, generationIdOrMemberEpoch: 2 });
    expect(fetchOffset(group)).toBe(5n);
  });
  for (const [isCommitted, expected] of [[true, 9n], [false, 5n]] as const) {
    it(`are unstable until a transaction ${isCommitted ? "commits" : "aborts"}`, () => {
      const group = new GroupHarness();
      const { offsets } = group.broker.cluster;
      group.commit();
      offsets.commit(groupId, staged, 1n);
      expect([fetchOffset(group), fetchOffset(group, true)]).toEqual([
        5n,
        ErrorCode.UNSTABLE_OFFSET_COMMIT,
      ]);
      offsets.endTransaction(1n, isCommitted);
      expect(fetchOffset(group, true)).toBe(expected);
    });
  }
  it("are not overwritten by an older offset of a transaction", () => {
    const group = new GroupHarness();
    group.broker.cluster.offsets.commit(groupId, staged, 1n);
    group.commit();
    group.broker.cluster.offsets.endTransaction(1n, true);
    expect(fetchOffset(group)).toBe(5n);
  });
  it("are deleted with their topic", () => {
    const group = new GroupHarness();
    group.commit();
    group.broker.cluster.deleteTopic("orders");
    group.broker.cluster.createTopic(ORDERS);
    expect(fetchOffset(group)).toBe(-1n);
  });
  it("can be deleted only while no member uses them", () => {
    const group = new GroupHarness();
    const topics = [{ name: "orders", partitions: [{ partitionIndex: 0 }] }];
    const deleteOffset = () =>
      group.call(OffsetDelete, { groupId, topics }).topics[0]?.partitions[0]?.errorCode;
    const deleteGroup = () =>
      group.call(DeleteGroups, { groupsNames: [groupId] }).results[0]?.errorCode;
    group.commit();
    group.join();
    expect([deleteOffset(), deleteGroup(), fetchOffset(group)])
      .toEqual([ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC, ErrorCode.NON_EMPTY_GROUP, 5n]);
    group.nowMs = 60_000;
    expect([deleteOffset(), fetchOffset(group)]).toEqual([ErrorCode.NONE, -1n]);
    group.commit();
    expect([deleteGroup(), fetchOffset(group), group.state]).toEqual([
      ErrorCode.NONE,
      -1n,
      undefined,
    ]);
  });
});

describe("The group coordinator", () => {
  it("moves with its groups and offsets when its broker stops", () => {
    const cluster = new FakeCluster({ brokers: 2, topics: [ORDERS] });
    const first = cluster.findCoordinator(groupId)!.nodeId;
    const group = new GroupHarness(cluster.broker(first));
    group.commit();
    const [memberId] = group.formPair();
    group.broker = cluster.broker(3 - first);
    expect([group.heartbeat(memberId, 2), fetchOffset(group), group.state])
      .toEqual([ErrorCode.NOT_COORDINATOR, ErrorCode.NOT_COORDINATOR, undefined]);
    cluster.stop(first);
    expect([group.heartbeat(memberId, 2), fetchOffset(group)]).toEqual([ErrorCode.NONE, 5n]);
    const joining = group.join();
    cluster.start(first);
    expect(joining()?.errorCode).toBe(ErrorCode.NOT_COORDINATOR);
  });
  it("filters groups by state and type, ignoring case", () => {
    const group = new GroupHarness();
    group.commit({ groupId: "simple" });
    group.beat("a", 0);
    const list = (filters: object) =>
      group.call(ListGroups, filters).groups.map((it) => it.groupId);
    expect(list({ statesFilter: ["EMPTY"] })).toEqual(["simple"]);
    expect(list({ typesFilter: ["Consumer"] })).toEqual([groupId]);
    expect(list({ statesFilter: ["Empty"], typesFilter: ["consumer"] })).toEqual([]);
  });
});
