import { describe, expect, it } from "vitest";
import { ErrorCode, SyncGroup } from "kafka-wire/messages";
import { FakeCluster, VirtualClock } from "kafka-wire/testing";
import {
  decodeAssignment,
  encodeAssignment,
} from "../../../codec/protocol/consumer/consumer_protocol.ts";
import { GroupHarness, groupId, ORDERS, topicId } from "./group_harness.ts";

/** Starts to wait. `getOutcome` returns "stable", the error message, or "waiting". */
function setUp(members?: number) {
  const clock = new VirtualClock();
  const cluster = new FakeCluster({ topics: [ORDERS] });
  let outcome = "waiting";
  cluster.waitForStableGroup(groupId, { clock, ...members && { members } })
    .then(() => outcome = "stable", ({ message }) => outcome = message);
  const getOutcome = (afterMs = 0) => clock.advance(afterMs).then(() => outcome);
  return { clock, group: new GroupHarness(cluster.broker(1)), getOutcome };
}

describe("FakeCluster.waitForStableGroup", () => {
  it("waits until every classic member has its assignment", async () => {
    const { clock, group, getOutcome } = setUp();
    const a = group.join()()!.memberId;
    const joining = group.join();
    group.join({ memberId: a });
    group.sync(a, 2);
    expect([group.state, await getOutcome()]).toEqual(["Stable", "waiting"]);
    group.sync(joining()!.memberId, 2);
    expect([await getOutcome(), clock.pending]).toEqual(["stable", 0]);
  });

  it("waits until the given number of KIP-848 members have their partitions", async () => {
    const { group, getOutcome } = setUp(2);
    group.beat("a", 0);
    group.beat("b", 0);
    group.beat("a", 2, { topicPartitions: [{ topicId, partitions: [0, 1] }] });
    expect(await getOutcome()).toBe("waiting");
    group.beat("b", 3);
    expect(await getOutcome()).toBe("stable");
  });

  it("waits for a classic member while its group is upgraded", async () => {
    const { group, getOutcome } = setUp(2);
    const { memberId } = group.join()()!;
    const assignment = encodeAssignment({
      assignedPartitions: [{ topic: "orders", partitions: [0, 1, 2, 3] }],
    });
    group.call(SyncGroup, {
      groupId,
      memberId,
      generationId: 1,
      assignments: [{ memberId, assignment }],
    }, 4);
    expect(group.beat("b", 0).assignment?.topicPartitions).toEqual([]);
    expect(group.heartbeat(memberId, 1)).toBe(ErrorCode.REBALANCE_IN_PROGRESS);
    expect(group.join({ memberId })()?.generationId).toBe(2);
    expect(group.beat("b", 2).assignment?.topicPartitions).toEqual([{
      topicId,
      partitions: [2, 3],
    }]);
    expect(await getOutcome()).toBe("waiting");
    expect(decodeAssignment(group.sync(memberId, 2)()!.assignment).assignedPartitions)
      .toEqual([{ topic: "orders", partitions: [0, 1] }]);
    expect(await getOutcome()).toBe("stable");
  });

  it("lists the other groups if no consumer has joined", async () => {
    const { group, getOutcome } = setUp();
    group.join({ groupId: "biling" });
    expect(await getOutcome(4000)).toBe(
      'Group "billing" is not stable after 4000 ms. No consumer has joined it. The groups are ["biling"].',
    );
  });

  it("describes the group if it has another number of members", async () => {
    const { group, getOutcome } = setUp(2);
    group.beat("a", 0);
    expect(await getOutcome(4000)).toContain(
      'with 2 member(s) after 4000 ms. It is Stable, with 1 member(s) whose client IDs are ["test"].',
    );
  });
});
