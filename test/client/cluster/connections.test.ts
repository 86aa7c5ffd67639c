import { describe, expect, it } from "vitest";
import type { ClusterInput } from "kafka-wire/client-parts";
import {
  BOOTSTRAP,
  ClusterHarness,
  COORDINATOR,
  expectAbout,
  intervals,
  startCluster,
} from "../../support/cluster_harness.ts";
import { range } from "../../support/lists.ts";

describe("Cluster connections", () => {
  it("are opened only when a call or a refresh needs them", () => {
    const h = new ClusterHarness().start().runTo(200_000);
    expect([h.timeline("open"), h.openSockets]).toEqual([["b:-1/main open"], []]);
  });

  it("are not reopened after an idle close by either side, until the next call", () => {
    const h = startCluster({ connectionsMaxIdleMs: 10_000 }).connect(1, 2);
    h.run(5_000).kill(1, "normal").run(60_000);
    expect(h.disconnects).toEqual(["n:1/main PEER_IDLE_CLOSE", "n:2/main IDLE_EXPIRED"]);
    expect([h.openSockets, h.refreshes.length, h.events("allNodesDown")]).toEqual([[], 1, []]);
    expect(h.servedBy(h.call({ node: 1 }))).toBe(1);
  });

  it("are separate for nodes that advertise the same address", () => {
    const h = new ClusterHarness({ metadataClusterCheckEnable: false });
    h.fake.nodes.get(2)!.host = "b1.test";
    expect(h.start().connect(1, 2).dials)
      .toEqual(["n:1/main b1.test:9092", "n:2/main b1.test:9092"]);
  });

  it("make one attempt per reconnect backoff, however many calls wait", () => {
    const h = startCluster({ reconnectBackoffMs: 1_000 }).connect(2).setMode("down", 1);
    for (const _ of range(1, 101)) h.run(0).call({ node: 1 });
    const delays = intervals(h.run(3_600).times("open", "n:1/main"));
    expect(delays).toHaveLength(3);
    for (const delay of delays) expectAbout(delay, 1_000);
  });

  it("make one attempt per millisecond if the reconnect backoff is 0", () => {
    for (const route of ["any", { node: 1 }] as const) {
      const h = startCluster({ reconnectBackoffMs: 0 }, [1]);
      Object.assign(h.listener(1), { mode: "down", latencyMs: 0 });
      const id = h.call(route);
      expect(h.run(5).setMode("normal").servedBy(id)).toBe(1);
      expect(new Set(intervals(h.times("open", "n:1/main")))).toEqual(new Set([1]));
    }
  });

  it("make no further attempt if the backoff ends just as the last call times out", () => {
    const h = startCluster().connect(1).setMode("down", 2);
    h.call({ node: 2 }, { timeoutMs: 51 });
    expect(h.run(500).times("open", "n:2/main")).toHaveLength(1);
  });

  it("to bootstrap addresses finish their calls and close once metadata has arrived", () => {
    const h = new ClusterHarness().hold("ListGroups", BOOTSTRAP).handle({ type: "tick" }).run(2);
    const id = h.call("bootstrap");
    expect(h.run(500).states.get("b:-1/main")).toBe("draining");
    expect([h.release(BOOTSTRAP).servedBy(id), h.states.get("b:-1/main")])
      .toEqual([null, "closed"]);
  });
});

describe("A cluster connection that has been idle", () => {
  for (const route of ["any", { node: 1 }] as const) {
    it(`is probed before a call for ${JSON.stringify(route)}, which survives if it was dropped`, () => {
      const h = startCluster({ connectTimeoutMs: 1_000 }).connect(1, 2);
      h.network.idleTimeoutMs = 15_000;
      expect(h.run(12_000).servedBy(h.call({ node: 1 }), 10)).toBe(1);
      expect(h.run(20_000).finish(h.call(route, { retries: 0 }), 2_500))
        .toMatchObject({ type: "callCompleted" });
      expect(h.run(1_000).disconnects.sort())
        .toEqual(["n:1/main PEER_IDLE_CLOSE", "n:2/main PEER_IDLE_CLOSE"]);
    });
  }
});

describe("When a node changes its address", () => {
  it("the old connection finishes its requests, and new calls use a new connection", () => {
    const h = startCluster().connect(1, 2).hold("ListGroups", 1);
    const old = h.call({ node: 1 });
    expect(h.moveNode(1, "two.test").refresh().servedBy(h.call({ node: 1 }))).toBe(1);
    expect(h.states.get("n:1/main")).toBe("draining");
    expect([h.release(1).summarize(old), h.states.get("n:1/main")]).toEqual(["node 1", "closed"]);
    expect(h.moveNode(1, "three.test").refresh().connect(1).dials.slice(2))
      .toEqual(["n:1/main.2 two.test:9092", "n:1/main.3 three.test:9092"]);
  });

  it("a new port alone is a move, even if the old port still answers", () => {
    const h = startCluster().connect(1, 2).moveNode(1, "b1.test", 9093).refresh();
    expect(h.events("nodesChanged").at(-1)).toMatchObject({ moved: [1] });
    expect(h.servedBy(h.call({ node: 1 }))).toBe(1);
    expect(h.dials.slice(2)).toEqual(["n:1/main.2 b1.test:9093"]);
  });

  it("requests on the old connection fail after requestTimeoutMs, even if they have more time", () => {
    const h = startCluster({ requestTimeoutMs: 700 }).connect(1, 2).hold("ListGroups", 1);
    const id = h.call({ node: 1 }, { timeoutMs: 5_000 });
    expect(h.moveNode(1, "two.test").requestRefresh().finish(id, 710)).toMatchObject({
      reason: "OUTCOME_UNKNOWN",
      lastFailure: "DRAIN_TIMEOUT",
      detail: expect.stringContaining("the request to node 1 failed with DRAIN_TIMEOUT"),
    });
  });

  for (const [host, port] of [["two.test", 9092], ["b1.test", 9093]] as const) {
    it(`a connection in backoff tries the new address ${host}:${port} without waiting`, () => {
      const h = startCluster({ reconnectBackoffMs: 60_000 }).connect(2).setMode("down", 1);
      const id = h.call({ node: 1 });
      expect(h.run(10).moveNode(1, host, port).requestRefresh().servedBy(id, 300)).toBe(1);
      expect(h.dials.at(-1)).toBe(`n:1/main ${host}:${port}`);
    });
  }
});

describe("When a node leaves the cluster", () => {
  it("its connections finish their requests and receive no new calls", () => {
    const h = startCluster().connect(1, 2).hold("ListGroups", 2);
    const old = h.call({ node: 2 });
    h.fake.nodes.delete(2);
    expect(h.refresh().sampleNodes("any", 8)).toEqual([1]);
    expect([h.release(2).servedBy(old), h.states.get("n:2/main")]).toEqual([2, "closed"]);
  });
});

describe("The allNodesDown event", () => {
  const OPTIONS = { metadataRecoveryStrategy: "none", reconnectBackoffMs: 5_000 } as const;

  it("is emitted once per outage, and calls keep waiting", () => {
    const h = startCluster(OPTIONS).setMode("down");
    const id = h.call("any");
    expect(h.run(20_000).events("allNodesDown")).toHaveLength(1);
    expect(h.setMode("normal", 2).servedBy(id)).toBe(2);
    h.kill(2).call("any");
    expect(h.run(20_000).events("allNodesDown")).toHaveLength(2);
  });

  it("is not emitted while a node is connected", () => {
    const h = startCluster(OPTIONS).connect(2).setMode("down");
    h.call({ node: 1 });
    expect(h.run(10_000).events("allNodesDown")).toEqual([]);
  });

  it("is not emitted while a coordinator connection is ready", () => {
    const h = startCluster(OPTIONS, [1]);
    h.servedBy(h.call(COORDINATOR));
    h.setMode("down").call({ node: 1 });
    h.handle({ type: "peerClosed", ...h.socketId("n:1/main"), code: "ECONNRESET" }).run(500);
    expect([h.disconnects, h.events("allNodesDown")]).toEqual([["n:1/main PEER_RESET"], []]);
  });

  it("is not emitted while a retry has reached a server that used to refuse", () => {
    const h = new ClusterHarness({ bootstrapServers: "b1.test:9092,b2.test:9092" });
    h.setMode("down", 1).setMode("blackHole", 2).handle({ type: "tick" });
    h.runUntil(() => h.disconnects.length > 0).setMode("normal", 1).hold("ApiVersions", 1);
    h.runUntil(() => h.disconnects.some((it) => it.endsWith("CONNECT_TIMEOUT")));
    expect([h.states.get("b:-1/main"), h.events("allNodesDown")]).toEqual(["negotiating", []]);
  });

  it("is not emitted during the TLS handshake of such a retry", () => {
    const h = new class extends ClusterHarness {
      override submit(input: ClusterInput, nowMs?: number) {
        return input.type === "secured" ? { ok: true } as const : super.submit(input, nowMs);
      }
    }({ bootstrapServers: "b1.test:9092,b2.test:9092", tls: true });
    h.setMode("down", 1).setMode("blackHole", 2).handle({ type: "tick" });
    h.runUntil(() => h.disconnects.length > 0).setMode("normal", 1);
    h.runUntil(() => h.disconnects.some((it) => it.endsWith("CONNECT_TIMEOUT")));
    expect([h.states.get("b:-1/main"), h.events("allNodesDown")]).toEqual(["tls", []]);
  });

  it("is emitted if no bootstrap address resolves, and the cluster recovers later", () => {
    const h = new ClusterHarness({ bootstrapServers: `x.test:1,${BOOTSTRAP}` });
    h.network.dns.set("boot.test", null).set("x.test", null);
    const id = h.call("any");
    expect(h.run(10_000).events("allNodesDown")).toHaveLength(1);
    h.network.dns.delete("boot.test");
    expect(h.finish(id)).toMatchObject({ type: "callCompleted" });
  });

  it("is emitted if all bootstrap servers turn out to be controllers", () => {
    const nodes = [1, 2].map((nodeId) => ({ nodeId, versions: { Metadata: null } }));
    const h = new ClusterHarness({ bootstrapServers: "b1.test:9092,b2.test:9092" }, { nodes });
    h.handle({ type: "tick" }).runUntilNext("allNodesDown", 1_000);
    expect(h.disconnects.sort())
      .toEqual(["b:-1/main CLUSTER_MISMATCH", "b:-2/main CLUSTER_MISMATCH"]);
    expect(h.effects("disconnected")[0]!.detail.message).toContain(
      "list controllers as bootstrap controllers",
    );
  });
});

describe("Cluster's reconnect backoff", () => {
  it("grows for a bootstrap server that is a controller, as for a closed port", () => {
    const options = { bootstrapServers: "b1.test:9092" };
    const nodes = [{ nodeId: 1, versions: { Metadata: null } }];
    const countDials = (h: ClusterHarness) =>
      h.handle({ type: "tick" }).run(6_000).effects("open").length;
    const toClosedPort = countDials(new ClusterHarness(options, { nodes }).setMode("down", 1));
    expect(countDials(new ClusterHarness(options, { nodes }))).toBeLessThan(1.5 * toClosedPort);
  });
});
