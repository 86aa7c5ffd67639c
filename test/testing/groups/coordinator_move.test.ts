import { describe, expect, it } from "vitest";
import { CoordinatorType, ErrorCode, FindCoordinator } from "kafka-wire/messages";
import { FakeCluster } from "kafka-wire/testing";
import { call } from "../requests.ts";
import { GroupHarness, groupId, ORDERS, SESSION_TIMEOUT_MS } from "./group_harness.ts";

const { NONE, NOT_COORDINATOR, UNKNOWN_MEMBER_ID } = ErrorCode;

function setUp() {
  const cluster = new FakeCluster({ brokers: 2, topics: [ORDERS] });
  cluster.setCoordinator(groupId, 1);
  const group = new GroupHarness(cluster.broker(1));
  const move = () => {
    cluster.setCoordinator(groupId, 2);
    group.broker = cluster.broker(2);
  };
  return { cluster, group, move };
}

it("A broker that stops loses only its own groups", () => {
  const cluster = new FakeCluster({ brokers: 3 });
  const find = () => [..."abcdef"].map((key) => cluster.findCoordinator(key)?.nodeId);
  const before = find();
  cluster.stop(2);
  expect(find()).toEqual(before.map((nodeId) => nodeId === 2 ? 3 : nodeId));
});

describe("A coordinator", () => {
  const hasCoordinators = (cluster: FakeCluster) =>
    [CoordinatorType.GROUP, CoordinatorType.TRANSACTION].map((keyType) => {
      const request = { keyType, coordinatorKeys: ["b"] };
      const [found] = call(cluster.broker(1), FindCoordinator, request).coordinators;
      return found!.errorCode === NONE;
    });

  it("needs as many brokers as the replication factor of its topic", () => {
    const defaultConfigs = {
      "offsets.topic.replication.factor": "2",
      "transaction.state.log.replication.factor": "3",
    };
    expect(
      [1, 2, 3].map((brokers) => hasCoordinators(new FakeCluster({ brokers, defaultConfigs }))),
    )
      .toEqual([[false, false], [true, false], [true, true]]);
  });

  it("does not move without a second replica, or work below transaction.state.log.min.isr", () => {
    const defaultConfigs = {
      "offsets.topic.replication.factor": "1",
      "transaction.state.log.min.isr": "3",
    };
    const cluster = new FakeCluster({ brokers: 3, defaultConfigs });
    expect(hasCoordinators(cluster)).toEqual([true, true]);
    cluster.stop(cluster.findCoordinator("b")!.nodeId);
    expect(hasCoordinators(cluster)).toEqual([false, false]);
  });
});

describe("FakeCluster.setCoordinator", () => {
  it("applies while the broker is not fenced", () => {
    const { cluster } = setUp();
    cluster.stop(1);
    expect(cluster.findCoordinator(groupId)?.nodeId).toBe(2);
    cluster.start(1);
    expect(cluster.findCoordinator(groupId)?.nodeId).toBe(1);
    expect(() => cluster.setCoordinator(groupId, 9)).toThrow(RangeError);
  });

  it("fails a waiting JoinGroup, and restores the last stable generation", () => {
    const { group, move } = setUp();
    const [a, b] = group.formPair();
    const joining = group.join();
    move();
    expect(joining()?.errorCode).toBe(NOT_COORDINATOR);
    expect([group.heartbeat(a, 2), group.sync(b, 2)()?.assignment[0]]).toEqual([NONE, 2]);
  });

  it("fails a waiting SyncGroup, and forgets a generation without an assignment", () => {
    const { group, move } = setUp();
    const a = group.join()()!.memberId;
    const joining = group.join();
    group.join({ memberId: a });
    const syncing = group.sync(joining()!.memberId, 2);
    move();
    expect([group.heartbeat(a, 2), syncing()?.errorCode]).toEqual([
      UNKNOWN_MEMBER_ID,
      NOT_COORDINATOR,
    ]);
  });

  it("restarts the sessions of a classic group", () => {
    const { group, move } = setUp();
    const [a, b] = group.formPair();
    group.nowMs = SESSION_TIMEOUT_MS - 1;
    move();
    group.heartbeat(a, 2);
    group.nowMs *= 2;
    expect(group.heartbeat(a, 2)).toBe(NONE);
    group.nowMs++;
    expect(group.heartbeat(b, 2)).toBe(UNKNOWN_MEMBER_ID);
  });

  it("restarts the sessions of a KIP-848 group, and keeps its epochs", () => {
    const { group, move } = setUp();
    group.beat("a", 0);
    group.nowMs = 44_000;
    move();
    expect(group.state).toBe("Stable");
    group.nowMs *= 2;
    expect(group.beat("a", 2)).toMatchObject({ errorCode: NONE, memberEpoch: 2 });
  });
});
