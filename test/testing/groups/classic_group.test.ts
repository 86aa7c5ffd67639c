import { describe, expect, it } from "vitest";
import { DescribeGroups, ErrorCode, LeaveGroup } from "kafka-wire/messages";
import { LONGEST_STRING } from "../requests.ts";
import {
  createProtocols,
  GroupHarness,
  groupId,
  REBALANCE_TIMEOUT_MS,
  SESSION_TIMEOUT_MS,
} from "./group_harness.ts";

describe("A classic group", () => {
  it("requires a member ID from JoinGroup v4, and waits for members that have received one", () => {
    const group = new GroupHarness();
    const [a, b] = [group.join({}, 4)()!, group.join({}, 4)()!];
    expect(a.errorCode).toBe(ErrorCode.MEMBER_ID_REQUIRED);
    expect(group.join({ memberId: a.memberId })()).toMatchObject({
      generationId: 1,
      leader: a.memberId,
    });
    const joining = group.join();
    group.join({ memberId: a.memberId });
    expect(joining()).toBeUndefined();
    group.nowMs = SESSION_TIMEOUT_MS;
    expect(joining()?.generationId).toBe(2);
    expect(group.join({ memberId: b.memberId })()?.errorCode).toBe(ErrorCode.UNKNOWN_MEMBER_ID);
  });
  it("holds JoinGroup until all members have joined, and SyncGroup until the leader assigns", () => {
    const group = new GroupHarness();
    const a = group.join()()!.memberId;
    const joining = group.join();
    expect(joining()).toBeUndefined();
    expect(group.heartbeat(a, 1)).toBe(ErrorCode.REBALANCE_IN_PROGRESS);
    expect(group.join({ memberId: a })()?.members).toHaveLength(2);
    expect(joining()).toMatchObject({ generationId: 2, leader: a, members: [] });
    const b = joining()!.memberId;
    const syncing = group.sync(b, 2);
    expect([syncing(), group.state]).toEqual([undefined, "CompletingRebalance"]);
    expect(group.sync(a, 2, { [b]: 7 })()?.assignment).toHaveLength(0);
    expect([syncing()?.assignment[0], group.state]).toEqual([7, "Stable"]);
    expect(group.heartbeat(a, 1)).toBe(ErrorCode.ILLEGAL_GENERATION);
  });
  it("fails a waiting SyncGroup when another rebalance starts", () => {
    const group = new GroupHarness();
    const [a, b] = group.formPair();
    group.join({ memberId: a });
    group.join({ memberId: b });
    const syncing = group.sync(b, 3);
    group.join();
    expect(syncing()?.errorCode).toBe(ErrorCode.REBALANCE_IN_PROGRESS);
  });
  it("rebalances for a follower only if its metadata changed, as after a cooperative revocation", () => {
    const group = new GroupHarness();
    const [a, b] = group.formPair();
    expect([group.join({ memberId: b })()?.generationId, group.state]).toEqual([2, "Stable"]);
    group.join({ memberId: b, protocols: [{ name: "range", metadata: Uint8Array.of(9) }] });
    expect(group.join({ memberId: a })()?.members[1]?.metadata[0]).toBe(9);
  });
  it("selects the common protocol with the most votes, and rejects a member without one", () => {
    const group = new GroupHarness();
    const protocols = createProtocols("own", "range", "sticky");
    const { memberId } = group.join({ protocols })()!;
    group.join({ protocols: createProtocols("sticky", "range") });
    group.join({ protocols: createProtocols("sticky", "range") });
    expect(group.join({ memberId, protocols })()?.protocolName).toBe("sticky");
    for (const request of [{ protocols: createProtocols("own") }, { protocolType: "connect" }]) {
      expect(group.join(request)()?.errorCode).toBe(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    }
  });
  it("expires a session that neither heartbeats nor commits renew", () => {
    const group = new GroupHarness();
    const [a, b] = group.formPair();
    group.nowMs = SESSION_TIMEOUT_MS - 1;
    expect(group.commit({ memberId: a, generationIdOrMemberEpoch: 2 })).toBe(ErrorCode.NONE);
    expect(group.state).toBe("Stable");
    group.nowMs++;
    expect(group.heartbeat(a, 2)).toBe(ErrorCode.REBALANCE_IN_PROGRESS);
    expect(group.heartbeat(b, 2)).toBe(ErrorCode.UNKNOWN_MEMBER_ID);
  });
  it("removes a member that sends heartbeats but does not rejoin within the rebalance timeout", () => {
    const group = new GroupHarness();
    const a = group.join({ sessionTimeoutMs: 60_000 })()!.memberId;
    const joining = group.join();
    expect(joining.session.deadlineMs).toBe(REBALANCE_TIMEOUT_MS);
    group.nowMs = REBALANCE_TIMEOUT_MS;
    expect(joining()?.members).toHaveLength(1);
    expect(group.heartbeat(a, 1)).toBe(ErrorCode.UNKNOWN_MEMBER_ID);
  });
  it("removes a leader that does not send SyncGroup within the rebalance timeout", () => {
    const group = new GroupHarness();
    group.join({ sessionTimeoutMs: 60_000 });
    group.nowMs = REBALANCE_TIMEOUT_MS;
    expect(group.state).toBe("Empty");
  });
  it("elects another leader when the leader leaves", () => {
    const group = new GroupHarness();
    const [a, b] = group.formPair();
    const { members } = group.call(LeaveGroup, {
      groupId,
      members: [{ memberId: a }, { memberId: a }],
    });
    expect(members.map(({ errorCode }) => errorCode)).toEqual([0, ErrorCode.UNKNOWN_MEMBER_ID]);
    expect(group.join({ memberId: b })()).toMatchObject({ generationId: 3, leader: b });
  });
  it("returns the assignment to a restarted static member without a rebalance, and fences the old ID", () => {
    const group = new GroupHarness();
    const [a, old] = group.formPair({ groupInstanceId: "b" });
    const { memberId, generationId } = group.join({ groupInstanceId: "b" })()!;
    expect(group.sync(memberId, generationId)()?.assignment[0]).toBe(2);
    expect(group.heartbeat(a, 2)).toBe(ErrorCode.NONE);
    expect(group.heartbeat(old, 2, "b")).toBe(ErrorCode.FENCED_INSTANCE_ID);
  });
  it("stops a restarted static leader from computing an assignment", () => {
    const group = new GroupHarness();
    group.sync(group.join({ groupInstanceId: "a" })()!.memberId, 1);
    const { memberId, leader, skipAssignment } = group.join({ groupInstanceId: "a" })()!;
    expect([leader, skipAssignment]).toEqual([memberId, true]);
    expect(group.join({ groupInstanceId: "a" }, 8)()).toMatchObject({ leader, members: [] });
  });
  it("keeps an absent static member through a rebalance", () => {
    const group = new GroupHarness();
    const [a] = group.formPair({ groupInstanceId: "b", sessionTimeoutMs: 600_000 });
    group.call(LeaveGroup, { groupId, members: [{ memberId: a }] });
    group.nowMs = 2 * REBALANCE_TIMEOUT_MS;
    const joining = group.join({ groupInstanceId: "c" });
    group.nowMs += REBALANCE_TIMEOUT_MS;
    expect(joining()?.members.map((member) => member.groupInstanceId)).toEqual(["b", "c"]);
  });
  it("is described with its members", () => {
    const group = new GroupHarness();
    const [memberId] = group.formPair();
    const [described] = group.call(DescribeGroups, { groups: [groupId] }).groups;
    expect(described).toMatchObject({ groupState: "Stable", protocolData: "range" });
    expect(described?.members[0]).toMatchObject({
      memberId,
      clientId: "test",
      clientHost: "/127.0.0.1",
    });
  });
  it("handles extreme timeouts and IDs", () => {
    const group = new GroupHarness();
    for (const sessionTimeoutMs of [-1, 5999, 2 ** 31 - 1]) {
      expect(group.join({ sessionTimeoutMs })()?.errorCode).toBe(ErrorCode.INVALID_SESSION_TIMEOUT);
    }
    expect(group.join({ groupId: "" })()?.errorCode).toBe(ErrorCode.INVALID_GROUP_ID);
    const request = { groupInstanceId: LONGEST_STRING, rebalanceTimeoutMs: -(2 ** 31) };
    expect(group.join(request)()?.errorCode).toBe(ErrorCode.NONE);
    expect(group.state).toBe("Empty");
  });
});
