import { describe, expect, it } from "vitest";
import { ConfigResourceType, ErrorCode, OffsetCommit } from "kafka-wire/messages";
import { FakeBroker, type FakeConfigs } from "kafka-wire/testing";
import { GroupHarness, groupId, ORDERS, topicId } from "./group_harness.ts";

function createGroup(defaultConfigs: FakeConfigs): GroupHarness {
  return new GroupHarness(new FakeBroker({ topics: [ORDERS], defaultConfigs }));
}

describe("The group coordinator applies", () => {
  it("the limits on the session timeout of a classic member", () => {
    const group = createGroup({
      "group.min.session.timeout.ms": "100",
      "group.max.session.timeout.ms": "200",
    });
    const join = (sessionTimeoutMs: number) => group.join({ sessionTimeoutMs })()?.errorCode;
    const { INVALID_SESSION_TIMEOUT, NONE } = ErrorCode;
    expect([99, 201, 100].map(join)).toEqual([
      INVALID_SESSION_TIMEOUT,
      INVALID_SESSION_TIMEOUT,
      NONE,
    ]);
  });

  it("the timeouts of KIP-848 members, for the broker or for one group", () => {
    const group = createGroup({ "group.consumer.session.timeout.ms": "500" });
    group.broker.cluster.configs.set(ConfigResourceType.GROUP, "slow", {
      "consumer.session.timeout.ms": "900",
      "consumer.heartbeat.interval.ms": "300",
    });
    const beat = (epoch: number) =>
      [groupId, "slow"].map((id) => group.beat("a", epoch, { groupId: id }));
    expect(beat(0)).toMatchObject([{ heartbeatIntervalMs: 100 }, { heartbeatIntervalMs: 300 }]);
    group.nowMs = 500;
    expect(beat(2)).toMatchObject([{ errorCode: ErrorCode.UNKNOWN_MEMBER_ID }, { errorCode: 0 }]);
  });

  it("the initial rebalance delay, again after each delay in which a member has joined", () => {
    const group = createGroup({ "group.initial.rebalance.delay.ms": "3000" });
    const first = group.join();
    group.nowMs = 2999;
    const second = group.join();
    group.nowMs = 5999;
    expect([first(), second()]).toEqual([undefined, undefined]);
    group.nowMs = 6000;
    expect([first(), second()]).toMatchObject([{ generationId: 1 }, { generationId: 1 }]);
  });

  it("the maximum size of each type of group", () => {
    const group = createGroup({ "group.max.size": "1", "group.consumer.max.size": "1" });
    const expected = [ErrorCode.NONE, ErrorCode.GROUP_MAX_SIZE_REACHED];
    expect([1, 2].map(() => group.join({ groupId: "classic" })()?.errorCode)).toEqual(expected);
    expect(["a", "b"].map((id) => group.beat(id, 0).errorCode)).toEqual(expected);
  });

  it("the enabled protocols and assignors", () => {
    const classic = createGroup({ "group.coordinator.rebalance.protocols": "classic" });
    expect(classic.beat("a", 0).errorCode).toBe(ErrorCode.UNSUPPORTED_VERSION);
    const range = createGroup({ "group.consumer.assignors": "range" });
    expect(range.beat("a", 0, { serverAssignor: "uniform" }).errorCode)
      .toBe(ErrorCode.UNSUPPORTED_ASSIGNOR);
    expect(() => createGroup({ "group.consumer.assignors": "com.example.Mine" })).toThrow("one of");
  });

  for (
    const [policy, isUpgraded, stateAfterLeave] of [
      ["bidirectional", true, "PreparingRebalance"],
      ["upgrade", true, "Assigning"],
      ["downgrade", false, "CompletingRebalance"],
      ["disabled", false, "CompletingRebalance"],
    ] as const
  ) {
    it(`the migration policy "${policy}"`, () => {
      const group = createGroup({ "group.consumer.migration.policy": policy });
      group.join();
      expect(group.beat("a", 0).errorCode === ErrorCode.NONE).toBe(isUpgraded);
      group.beat("a", -1);
      expect(group.state).toBe(stateAfterLeave);
    });
  }

  it("the limit on the metadata of an offset", () => {
    const partitions = ["ab", "abc"].map((committedMetadata, partitionIndex) => ({
      partitionIndex,
      committedOffset: 1n,
      committedMetadata,
    }));
    const { topics } = createGroup({ "offset.metadata.max.bytes": "2" })
      .call(OffsetCommit, { groupId, topics: [{ topicId, partitions }] });
    expect(topics[0]?.partitions.map(({ errorCode }) => errorCode))
      .toEqual([ErrorCode.NONE, ErrorCode.OFFSET_METADATA_TOO_LARGE]);
  });

  it("the retention of offsets, from the last commit to an empty group", () => {
    const group = createGroup({ "offsets.retention.minutes": "1" });
    for (group.nowMs of [0, 30_000]) group.commit();
    group.nowMs = 89_999;
    expect(group.state).toBe("Empty");
    group.nowMs = 90_000;
    expect([group.state, group.broker.cluster.offsets.list(groupId)]).toEqual([undefined, []]);
  });
});
