import { describe, expect, it } from "vitest";
import { CLUSTER_ID, ClusterHarness, startCluster } from "../../support/cluster_harness.ts";
import { range } from "../../support/lists.ts";

describe("Cluster.view", () => {
  it("is empty at first, and then contains the nodes sorted by ID", () => {
    const h = new ClusterHarness(
      {},
      { nodes: [{ nodeId: 2, rack: "a", pod: "blue" }, { nodeId: 1, port: 9095 }] },
    );
    expect(h.view)
      .toMatchObject({ clusterId: null, controllerId: -1, generation: 0, nodes: [], topics: [] });
    expect(h.start().view).toMatchObject({ clusterId: CLUSTER_ID, controllerId: 1, generation: 1 });
    expect(h.view.nodes).toEqual([
      { nodeId: 1, host: "b1.test", port: 9095, rack: null, pod: null },
      { nodeId: 2, host: "b2.test", port: 9092, rack: "a", pod: "blue" },
    ]);
  });

  it("contains the partitions and the ID of each topic", () => {
    const { view, fake } = startCluster();
    expect(view.partitionsOf("t"))
      .toEqual([{ partition: 0, leaderId: 1, leaderEpoch: 0, replicas: [1, 2], isr: [1, 2] }]);
    expect(view.topicIdOf("t")).toBe(fake.topic("t")!.topicId);
    expect([view.partitionsOf("u"), view.topicIdOf("u")]).toEqual([[], undefined]);
  });

  it("returns a copy that later refreshes do not change", () => {
    const h = startCluster();
    const { view } = h;
    h.moveNode(1, "new.test").setLeader(2).refresh();
    expect([view.generation, view.nodes[0]!.host, view.partitionsOf("t")[0]!.leaderId])
      .toEqual([1, "b1.test", 1]);
  });

  it("keeps the topics of each moment while they are added and dropped one by one", () => {
    const names = [..."abcdefghij"];
    const h = new ClusterHarness({}, { topics: names.map((name) => ({ name })) }).start();
    const views = names.map((_, i) => h.useTopics(names.slice(0, i + 1)).run(20).view);
    h.fake.deleteTopic("a");
    const { view } = h.useTopics(names.slice(1)).useTopics(names).run(20);
    expect([view.topics, view.partitionsOf("a")]).toEqual([names.slice(1), []]);
    for (const [i, { topics, topicIdOf, topicNameOf }] of views.entries()) {
      expect(topics).toEqual(names.slice(0, i + 1));
      expect(names.flatMap((name) => topicNameOf(topicIdOf(name) ?? "") ?? [])).toEqual(topics);
    }
  });

  it("omits nodes that cannot be connected to, and duplicates", () => {
    const ports = [[2, "x", 0], [3, "x", 1], [4, "x", 65_535], [5, "x", 65_536]] as const;
    const extra = [...ports, [6, "", 1], [-1, "x", 1], [3, "y", 2]] as const;
    const h = new ClusterHarness({}, { nodes: [1] }).patchMetadata(({ brokers }) => ({
      brokers: [...brokers, ...extra.map(([nodeId, host, port]) => ({ nodeId, host, port }))],
    }));
    expect(h.start().nodeIds).toEqual([1, 3, 4]);
  });

  it("drops a deleted topic after a full refresh", () => {
    const h = startCluster().useTopics(null).run(150);
    h.fake.deleteTopic("t");
    expect(h.refresh().view.topics).toEqual([]);
  });

  it("takes the nodes from a partial refresh, but changes only the topics that it lists", () => {
    const h = new ClusterHarness({}, { topics: [{ name: "a" }, { name: "b" }] });
    h.useTopics(["a", "b"]).start().addBroker(4);
    h.fake.deleteTopic("b");
    h.useTopics(["a"]).useTopics(["a", "b"]).run(20);
    expect([h.refreshes.at(-1)!.topics, h.view.topics, h.nodeIds])
      .toEqual([["b"], ["a"], [1, 2, 3, 4]]);
  });
});

describe("The nodesChanged event", () => {
  it("is emitted only when nodes are added, moved or removed", () => {
    const h = new ClusterHarness().start().refresh();
    h.addBroker(4);
    h.fake.nodes.delete(2);
    expect(h.moveNode(3, "new.test").refresh().events("nodesChanged")).toEqual([
      { generation: 1, added: [1, 2, 3], moved: [], removed: [] },
      { generation: 3, added: [4], moved: [3], removed: [2] },
    ]);
  });

  it("is not emitted for a new rack or pod, or another spelling of the host", () => {
    const h = startCluster().connect(1);
    Object.assign(h.fake.nodes.get(1)!, { host: "B1.Test.", rack: "b", pod: "green" });
    expect(h.refresh().connect(1).view.nodes[0]).toMatchObject({ rack: "b", pod: "green" });
    expect([h.events("nodesChanged").length, h.dials.length]).toEqual([1, 1]);
  });
});

describe("The topicsChanged event", () => {
  const getTopic = (h: ClusterHarness) => h.fake.topic("t")!;
  const patchTopic = (h: ClusterHarness, fields: object) =>
    h.patchMetadata(({ topics }) => ({ topics: topics!.map((it) => ({ ...it, ...fields })) }));
  const CHANGES: Record<string, (h: ClusterHarness) => unknown> = {
    "a new leader": (h) => h.setLeader(2, 0),
    "a new leader epoch": (h) => h.setLeader(1, 1),
    "a new partition count": (h) => patchTopic(h, { partitions: [] }),
    "a new topic ID": (h) => patchTopic(h, { topicId: "AAAAAAAAAAAAAAAAAAAABw" }),
    "an error code": (h) => patchTopic(h, { errorCode: 29 }),
    "a topic that is no longer in use": (h) => h.useTopics([]),
  };
  for (const [name, change] of Object.entries(CHANGES)) {
    it(`is emitted once for ${name}`, () => {
      const h = startCluster();
      change(h);
      expect(h.refresh().refresh().events("topicsChanged").slice(1)).toEqual([{ topics: ["t"] }]);
    });
  }

  it("lists only the topics that have changed, and ignores the in-sync replicas", () => {
    const h = startCluster();
    Object.assign(getTopic(h).partitions[0]!, { isr: [1] });
    h.useTopics(["t", "missing"]).run(1_000);
    expect(h.events("topicsChanged")).toEqual([{ topics: ["t"] }, { topics: ["missing"] }]);
  });

  it("lists the unchanged and the vanished topics after a rebootstrap", () => {
    const h = startCluster().useTopics(["t", "missing"]).run(10).useTopics(["t"]);
    h.kill(1).kill(2).requestRefresh().runUntilNext("rebootstrapped").runUntilNext("topicsChanged");
    expect(h.events("topicsChanged").at(-1)).toEqual({ topics: ["missing", "t"] });
    expect(h.view.topics).toEqual(["t"]);
  });
});

describe("Leader epochs in cluster metadata (KIP-320)", () => {
  const getLeader = (h: ClusterHarness) => h.view.partitionsOf("t")[0]?.leaderId;

  it("an older epoch is ignored, and an equal, newer or unknown one is accepted", () => {
    const h = startCluster({}, [1, 2, 3]);
    const updates = [[2, 1], [3, 0], [3, 1], [1, 2], [2, -1]] as const;
    expect(updates.map(([id, epoch]) => getLeader(h.setLeader(id, epoch).refresh())))
      .toEqual([2, 2, 3, 1, 2]);
  });

  for (const [max, responses] of [[8, 1], [9, 4], [13, 30]] as const) {
    it(`an older epoch is believed after ${responses} Metadata v${max} responses in a row`, () => {
      const h = startCluster(
        {},
        [1, 2].map((nodeId) => ({ nodeId, versions: { Metadata: { max } } })),
      );
      h.setLeader(1, 5).refresh().setLeader(2, 0);
      expect(range(1, responses + 1).map(() => getLeader(h.refresh())).indexOf(2)).toBe(
        responses - 1,
      );
    });
  }

  for (const [staysInUse, leader] of [[true, 1], [false, 2]] as const) {
    it(`an error for a topic ${staysInUse ? "does not reset its epoch" : "that is no longer used resets its epoch"}`, () => {
      let errorCode = 3;
      const h = startCluster().setLeader(1, 5).refresh();
      h.patchMetadata(({ topics }) => ({
        topics: topics.map((topic) => ({ ...topic, errorCode })),
      }));
      expect(getLeader(h.refresh())).toBe(undefined);
      if (!staysInUse) h.useTopics([]).refresh().useTopics(["t"]);
      errorCode = 0;
      expect(getLeader(h.setLeader(2, 4).refresh())).toBe(leader);
    });
  }
});
