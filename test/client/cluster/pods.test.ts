import { describe, expect, it } from "vitest";
import type { ClusterOptions } from "kafka-wire/client-parts";
import { ClusterHarness, startCluster } from "../../support/cluster_harness.ts";
import { range } from "../../support/lists.ts";

type Pods = { readonly [nodeId: number]: string | undefined };

const PODS: Pods = { 1: "blue", 2: "green", 3: "blue" };

/** Makes all brokers report these pods. */
function setPods(h: ClusterHarness, pods: Pods): ClusterHarness {
  return h.patchMetadata(({ brokers }) => ({
    brokers: brokers.map((node) => ({ ...node, pod: pods[node.nodeId] ?? null })),
  }));
}

/** Starts four brokers in `PODS`. Node n leads partition n - 1. */
function start(options: Partial<ClusterOptions> = {}): ClusterHarness {
  const setup = {
    nodes: range(1, 5),
    topics: [{ name: "t", assignments: range(1, 5).map((id) => [id]) }],
  };
  return setPods(new ClusterHarness(options, setup), PODS).useTopics(["t"]).start();
}

describe("Pods in a cluster view (KIP-1095)", () => {
  it("nodes and partitions are grouped by pod", () => {
    const { view } = start();
    expect(view.nodesByPod()).toEqual(new Map([["blue", [1, 3]], ["green", [2]], [null, [4]]]));
    expect(view.partitionsByPod("t"))
      .toEqual(new Map([["blue", [0, 2]], ["green", [1]], [null, [3]]]));
    expect([0, 1, 3, 4].map((index) => view.podOfLeader("t", index)))
      .toEqual(["blue", "green", null, undefined]);
    expect([view.podOfLeader("u", 0), view.partitionsByPod("u")]).toEqual([undefined, new Map()]);
  });

  it("a partition without a leader is in no pod", () => {
    const { view } = start().setLeader(-1).refresh();
    expect([view.podOfLeader("t", 0), view.partitionsByPod("t").get(null)])
      .toEqual([undefined, [0, 3]]);
  });

  it('a listed pod has the confidence "seen", and other nodes have "none"', () => {
    const h = start();
    const none = { pod: null, confidence: "none" };
    expect([2, 4, 9].map(h.view.podOf)).toEqual([{ pod: "green", confidence: "seen" }, none, none]);
    expect(h.events("podChanged"))
      .toEqual([1, 2, 3].map((nodeId) => ({ nodeId, pod: PODS[nodeId], confidence: "seen" })));
  });

  it("no pods are known from Metadata versions before 11", () => {
    const h = startCluster({}, [{ nodeId: 1, pod: "blue", versions: { Metadata: { max: 10 } } }]);
    expect([h.view.podOf(1).pod, h.events("podChanged")]).toEqual([null, []]);
  });

  const OTHERS = { 1: "blue" };
  for (
    const [behaviour, responses, expected] of [
      [
        "stays stale while brokers report no pods at all",
        [{}, {}, {}, PODS],
        ["green stale", "green seen"],
      ],
      [
        "is dropped when two responses in a row list only other pods",
        [OTHERS, OTHERS],
        ["green stale", "null none"],
      ],
      ["is kept if those responses are not consecutive", [OTHERS, {}, OTHERS], ["green stale"]],
      ["that changes is reported once", [{ 2: "red" }, { 2: "red" }], ["red seen"]],
    ] as const
  ) {
    it(`a pod ${behaviour}`, () => {
      const h = start();
      for (const pods of responses) setPods(h, pods).refresh();
      const changes = h.effects("podChanged").filter(({ nodeId }) => nodeId === 2).slice(1);
      expect(changes.map(({ pod, confidence }) => `${pod} ${confidence}`)).toEqual(expected);
      expect(changes.at(-1)).toMatchObject(h.view.podOf(2));
    });
  }

  it("a stale pod is dropped twice metadataMaxAgeMs after it was last seen", () => {
    const h = setPods(start({ metadataMaxAgeMs: 10_000 }).connect(1), OTHERS).refresh();
    setPods(h, {}).refresh().run(30_000);
    const expiries = h.log.filter(({ effect }) =>
      effect.type === "podChanged" && effect.pod === null
    );
    expect(expiries.map(({ atMs }) => Math.floor(atMs / 100) * 100))
      .toEqual([20_000, 20_000, 20_200]);
  });
});

describe("A cluster call to a pod", () => {
  it("goes only to its members", () => {
    const h = start().connect(1, 2, 3, 4);
    expect(h.sampleNodes({ pod: "blue" }, 30)).toEqual([1, 3]);
    expect(h.sampleNodes({ pod: "green" }, 10)).toEqual([2]);
  });

  it("fails over within the pod, but never leaves it", () => {
    const h = start().connect(2).setMode("blackHole", 1);
    expect(h.servedBy(h.call({ pod: "blue" }))).toBe(3);
    expect(h.kill(3).summarize(h.call({ pod: "blue" }, { timeoutMs: 6_000 })))
      .toMatch(/CALL_TIMEOUT CONNECT_(REFUSED|TIMEOUT), sent no/);
  });

  it("waits until the metadata lists a member", () => {
    const h = start();
    const id = h.call({ pod: "purple" });
    expect(setPods(h.run(500), { 4: "purple" }).servedBy(id)).toBe(4);
  });
});
