import { describe, expect, it } from "vitest";
import { ConsumerGroupDescribe, CreatePartitions, ErrorCode } from "kafka-wire/messages";
import { LONGEST_STRING } from "../requests.ts";
import { GroupHarness, groupId, REBALANCE_TIMEOUT_MS, topicId } from "./group_harness.ts";

const own = (...partitions: number[]) => ({ topicPartitions: [{ topicId, partitions }] });

/** Returns a stable group at epoch 3, in which "a" owns partitions 0 and 1, and "b" 2 and 3. */
function formPair(instanceId: string | null = null): GroupHarness {
  const group = new GroupHarness();
  group.beat("a", 0);
  group.beat("b", 0, { instanceId });
  group.beat("a", 2, own(0, 1));
  group.beat("b", 3);
  return group;
}

function listTargets(group: GroupHarness): number[][] {
  const request = { groupIds: [groupId], includeAuthorizedOperations: false };
  return group.call(ConsumerGroupDescribe, request).groups[0]!.members
    .map((member) => member.targetAssignment.topicPartitions.flatMap((topic) => topic.partitions));
}

describe("A KIP-848 group", () => {
  it("assigns a partition only after its previous owner has revoked it", () => {
    const group = new GroupHarness();
    expect(group.beat("a", 0)).toMatchObject({ memberEpoch: 2, assignment: own(0, 1, 2, 3) });
    expect(group.beat("b", 0)).toMatchObject({
      memberEpoch: 3,
      assignment: { topicPartitions: [] },
    });
    expect(group.beat("a", 2)).toMatchObject({ memberEpoch: 2, assignment: own(0, 1) });
    expect(group.beat("a", 2, own(0, 1, 2))).toMatchObject({ memberEpoch: 2, assignment: null });
    expect([group.beat("b", 3).assignment, group.state]).toEqual([null, "Reconciling"]);
    expect(group.beat("a", 2, own(0, 1))).toMatchObject({ memberEpoch: 3, assignment: null });
    expect(group.beat("b", 3).assignment).toMatchObject(own(2, 3));
    expect(group.state).toBe("Stable");
  });
  it("fences other epochs, except the previous one from a member that lost a response", () => {
    const group = formPair();
    expect(group.beat("a", 2, own(0, 1)).memberEpoch).toBe(3);
    for (const response of [group.beat("a", 2, own(2)), group.beat("a", 1), group.beat("a", 4)]) {
      expect(response.errorCode).toBe(ErrorCode.FENCED_MEMBER_EPOCH);
    }
    expect(group.beat("a", 0)).toMatchObject({ memberEpoch: 3, assignment: own(0, 1) });
  });
  it("reassigns the partitions of a member that leaves", () => {
    const group = formPair();
    expect([group.beat("b", -1).memberEpoch, group.state]).toEqual([-1, "Assigning"]);
    expect(group.beat("a", 3)).toMatchObject({ memberEpoch: 4, assignment: own(0, 1, 2, 3) });
  });
  it("assigns the partitions that CreatePartitions adds", () => {
    const group = formPair();
    const topics = [{ name: "orders", count: 6, assignments: null }];
    group.call(CreatePartitions, { topics, timeoutMs: 0, validateOnly: false });
    expect(group.beat("a", 3)).toMatchObject({ memberEpoch: 4, assignment: own(0, 1, 4) });
    expect(group.beat("b", 3)).toMatchObject({ memberEpoch: 4, assignment: own(2, 3, 5) });
  });
  it("revokes the partitions of a topic that was created again before it assigns the new ones", () => {
    const group = formPair();
    group.broker.cluster.deleteTopic("orders");
    const { topicId } = group.broker.cluster.createTopic({ name: "orders" });
    expect(group.beat("a", 3).assignment).toEqual({ topicPartitions: [] });
    expect(group.beat("a", 3, { topicPartitions: [] }).assignment)
      .toEqual({ topicPartitions: [{ topicId, partitions: [0] }] });
  });
  it("expires a session after 45 seconds", () => {
    const group = formPair();
    group.nowMs = 44_999;
    expect(group.beat("a", 3).assignment).toBeNull();
    group.nowMs++;
    expect(group.beat("a", 3).assignment).toMatchObject(own(0, 1, 2, 3));
    expect(group.beat("b", 3).errorCode).toBe(ErrorCode.UNKNOWN_MEMBER_ID);
  });
  it("removes a member that does not revoke within its rebalance timeout", () => {
    const group = new GroupHarness();
    group.beat("a", 0);
    group.beat("b", 0);
    group.beat("a", 2);
    group.nowMs = REBALANCE_TIMEOUT_MS;
    expect(group.beat("b", 3).assignment).toMatchObject(own(0, 1, 2, 3));
  });
  it("keeps the partitions of a static member until it returns", () => {
    const group = formPair("i");
    const instance = { instanceId: "i" };
    expect(group.beat("c", 0, instance).errorCode).toBe(ErrorCode.UNRELEASED_INSTANCE_ID);
    group.beat("b", -2, instance);
    expect(group.beat("a", 3)).toMatchObject({ memberEpoch: 3, assignment: null });
    expect(group.beat("c", 0, instance)).toMatchObject({ memberEpoch: 3, assignment: own(2, 3) });
    expect(group.beat("b", 3, instance).errorCode).toBe(ErrorCode.FENCED_INSTANCE_ID);
  });
  it("follows the topics that match a regular expression as they are created and deleted", () => {
    const group = new GroupHarness();
    group.beat("a", 0, { subscribedTopicNames: [], subscribedTopicRegex: "audit-.*" });
    const created = group.broker.cluster.createTopic({ name: "audit-1" });
    expect(group.beat("a", 2).assignment?.topicPartitions)
      .toMatchObject([{ topicId: created.topicId, partitions: [0] }]);
    group.broker.cluster.deleteTopic("audit-1");
    expect(group.beat("a", 3).assignment?.topicPartitions).toEqual([]);
  });
  it("moves as few partitions as possible with the uniform assignor", () => {
    const group = formPair();
    group.beat("c", 0);
    expect(listTargets(group)).toEqual([[0, 1], [2], [3]]);
  });
  it("balances members that have different subscriptions", () => {
    const group = new GroupHarness();
    group.broker.cluster.createTopic({ name: "audit", partitions: 4 });
    group.beat("a", 0, { subscribedTopicNames: ["orders", "audit"] });
    group.beat("b", 0);
    expect(listTargets(group)).toEqual([[0, 1, 2, 3], [0, 1, 2, 3]]);
  });
  it("uses the range assignor on request", () => {
    const group = new GroupHarness();
    for (const id of ["c", "b", "a"]) group.beat(id, 0, { serverAssignor: "range" });
    expect(listTargets(group)).toEqual([[3], [2], [0, 1]]);
  });
  it("starts a new epoch when the members prefer another assignor", () => {
    expect(formPair().beat("a", 3, { serverAssignor: "range" }).memberEpoch).toBe(4);
  });
  it("accepts a commit with an older epoch only for partitions that the member had then", () => {
    const group = formPair();
    const commit = (epoch: number, partition: number) =>
      group.commit({ memberId: "a", generationIdOrMemberEpoch: epoch }, partition);
    expect([commit(3, 2), commit(2, 0)]).toEqual([ErrorCode.NONE, ErrorCode.NONE]);
    expect([commit(2, 2), commit(1, 0), commit(4, 0)]).toEqual(
      Array(3).fill(ErrorCode.STALE_MEMBER_EPOCH),
    );
  });
  it("is not created by an invalid request", () => {
    const group = new GroupHarness();
    const responses = [
      group.beat("", 0),
      group.beat("a", -3),
      group.beat("a", 1, { groupId: LONGEST_STRING }),
      group.beat("a", 0, { serverAssignor: "constructor" }),
      group.beat("a", 0, { subscribedTopicRegex: LONGEST_STRING }),
    ];
    expect(responses.map(({ errorCode }) => errorCode)).toEqual([
      ErrorCode.INVALID_REQUEST,
      ErrorCode.INVALID_REQUEST,
      ErrorCode.GROUP_ID_NOT_FOUND,
      ErrorCode.UNSUPPORTED_ASSIGNOR,
      ErrorCode.INVALID_REGULAR_EXPRESSION,
    ]);
    expect(group.state).toBeUndefined();
  });
});
