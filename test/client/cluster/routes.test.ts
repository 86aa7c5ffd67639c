import { describe, expect, it } from "vitest";
import {
  BOOTSTRAP,
  CLUSTER_ID,
  ClusterHarness,
  COORDINATOR,
  intervals,
  LEADER,
  startCluster,
} from "../../support/cluster_harness.ts";

describe("Cluster routes", () => {
  it('"bootstrap" uses a bootstrap address, before and after the first metadata', () => {
    const h = new ClusterHarness();
    expect([h.servedBy(h.call("bootstrap")), h.run(500).servedBy(h.call("bootstrap"))])
      .toEqual([null, null]);
    expect(h.requests("ListGroups"))
      .toMatchObject([{ connection: "b:-1/main" }, { connection: "b:-1/main.2" }]);
  });

  it('"controller" waits for an election, refreshing the metadata with backoff', () => {
    for (const controllerId of [-1, 9]) {
      const h = startCluster();
      h.fake.controllerId = controllerId;
      const id = h.refresh().call("controller");
      expect(intervals(h.run(350).refreshTimes.slice(2)).map((ms) => ms >= 100))
        .toEqual([true, true, true]);
      h.fake.controllerId = 2;
      expect(h.servedBy(id)).toBe(2);
    }
  });

  it('"controllerQuorum" fails without bootstrapControllers', () => {
    const h = startCluster();
    expect(h.finish(h.call("controllerQuorum"), 0))
      .toMatchObject({
        reason: "NODE_GONE",
        detail: expect.stringContaining("requires bootstrap controllers"),
      });
  });

  it("node ID 0 and call ID 0 are not mistaken for a bootstrap address or an internal call", () => {
    const h = startCluster({}, [0]);
    for (const route of [{ node: 0 }, LEADER, COORDINATOR]) {
      expect(h.servedBy(h.call(route, { id: 0 }))).toBe(0);
    }
    expect(h.hold("ListGroups", 0).finish(h.call({ node: 0 }, { id: 0, timeoutMs: 9 })))
      .toMatchObject({ type: "callFailed", id: 0, nodeId: 0 });
  });
});

describe("A cluster call to a node ID", () => {
  it("fails with NODE_GONE if one refresh does not list the node", () => {
    const h = startCluster().connect(1);
    expect([h.summarize(h.call({ node: 9 })), h.refreshes.length])
      .toEqual(["NODE_GONE, sent no", 2]);
  });

  it("reaches a node that has joined since the last refresh", () => {
    const h = startCluster();
    h.addBroker(9);
    expect(h.servedBy(h.call({ node: 9 }))).toBe(9);
  });

  it("fails with NODE_GONE if the node leaves while the call is queued", () => {
    const h = startCluster().connect(1).setMode("blackHole", 2);
    const id = h.call({ node: 2 });
    h.fake.nodes.delete(2);
    expect(h.requestRefresh().summarize(id, 10)).toBe("NODE_GONE, sent no");
  });

  it("keeps waiting for its node beyond requestTimeoutMs", () => {
    const h = startCluster({ requestTimeoutMs: 2_000 }).setMode("blackHole", 1);
    const id = h.call({ node: 1 });
    expect(h.run(4_000).setMode("normal").servedBy(id)).toBe(1);
  });

  it("reconnects without waiting for a metadata refresh in flight", () => {
    const h = startCluster().connect(1).hold("Metadata", 1).requestRefresh().setMode("down", 2);
    const id = h.call({ node: 2 }, { timeoutMs: 1_000 });
    expect([h.run(10).setMode("normal").servedBy(id), h.view.generation]).toEqual([2, 1]);
  });
});

describe("A cluster call to a partition leader", () => {
  it("is not sent until the partition has a leader", () => {
    const h = startCluster().setLeader(-1, 0).refresh();
    const id = h.call(LEADER);
    expect(h.run(1_000).requests("ListGroups")).toEqual([]);
    expect(h.setLeader(2).servedBy(id)).toBe(2);
  });

  it("waits for its topic or partition to be created", () => {
    const h = startCluster();
    const ids = [h.call({ leader: "u", partition: 0 }), h.call({ leader: "t", partition: 1 })];
    h.run(1_000).fake.createTopic({ name: "u", assignments: [[2]] });
    h.fake.deleteTopic("t");
    h.fake.createTopic({ name: "t", assignments: [[2], [1]] });
    expect(ids.map((id) => h.servedBy(id))).toEqual([2, 1]);
  });

  it("moves to the new leader when a refresh arrives while it is queued", () => {
    const h = startCluster().connect(2).setMode("blackHole", 1);
    const ids = [h.call(LEADER), h.call(LEADER)];
    h.run(50).setLeader(2).requestRefresh();
    expect(ids.map((id) => h.servedBy(id, 10))).toEqual([2, 2]);
  });

  it("finds a new leader after one second, without waiting for the connect timeout", () => {
    const h = startCluster().connect(2).setMode("blackHole", 1);
    const id = h.call(LEADER);
    expect(h.setLeader(2).servedBy(id, 1_010)).toBe(2);
  });
});

describe("Cluster with bootstrapControllers (KIP-919)", () => {
  const OPTIONS = { bootstrapControllers: BOOTSTRAP };
  const start = () =>
    new ClusterHarness(OPTIONS, { nodes: [100, 101] }).actAsControllers(101).start();

  it("loads the controllers with DescribeCluster", () => {
    const h = start();
    expect(h.requests("DescribeCluster"))
      .toMatchObject([{ apiVersion: 2, body: { endpointType: 2 } }]);
    expect([h.view.clusterId, h.view.controllerId, h.nodeIds])
      .toEqual([CLUSTER_ID, 101, [100, 101]]);
  });

  it('routes "controller" to the active controller and "controllerQuorum" to any', () => {
    const h = start();
    expect(h.sampleNodes("controller", 3)).toEqual([101]);
    expect(h.connect(100).sampleNodes("controllerQuorum", 30)).toEqual([100, 101]);
    expect(h.dials).toEqual(["c:101/main b101.test:9092", "c:100/main b100.test:9092"]);
  });

  it("fails routes to leaders, coordinators and pods without a refresh", () => {
    const h = start();
    for (const route of [LEADER, COORDINATOR, { pod: "p" }]) {
      expect(h.finish(h.call(route), 0))
        .toMatchObject({
          reason: "NODE_GONE",
          detail: expect.stringContaining("require brokers to bootstrap from"),
        });
    }
    expect(h.run(1_000).requests("DescribeCluster")).toHaveLength(1);
  });

  for (const max of [0, 2]) {
    it(`reports a broker with DescribeCluster v${max} in the bootstrap list as a mismatch`, () => {
      const h = new ClusterHarness(OPTIONS, {
        nodes: [{ nodeId: 1, versions: { DescribeCluster: { max } } }],
      });
      h.handle({ type: "tick" }).runUntilNext("allNodesDown", 100);
      expect(h.effects("disconnected")).toMatchObject([{
        reason: "CLUSTER_MISMATCH",
        detail: { message: expect.stringContaining("list brokers as bootstrap servers") },
      }]);
    });
  }

  it("keeps the connection to a known node that returns MISMATCHED_ENDPOINT_TYPE", () => {
    const h = new ClusterHarness(OPTIONS, { nodes: [0] }).actAsControllers(0).start();
    h.addBroker(0);
    h.connect(0).requestRefresh().run(50);
    expect([h.requests("DescribeCluster").length, h.view.generation, h.disconnects])
      .toEqual([2, 1, []]);
  });
});
