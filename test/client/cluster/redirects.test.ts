import { describe, expect, it } from "vitest";
import { type AnyRedirector, parseRedirector, type RedirectInput } from "kafka-wire";
import type { ClusterOptions } from "kafka-wire/client-parts";
import {
  BOOTSTRAP,
  CLUSTER_ID,
  ClusterHarness,
  COORDINATOR,
  LEADER,
} from "../../support/cluster_harness.ts";
import { range } from "../../support/lists.ts";

const toRedirector = (rules: string | AnyRedirector | null) =>
  typeof rules === "string" ? parseRedirector(rules) : rules;

/** Node n is also reachable at gw<n>.test:9092 and tunnel.test:900<n>. tunnel.test:9092 is node 1. */
function start(
  rules: string | AnyRedirector | null,
  options: Partial<ClusterOptions> = {},
): ClusterHarness {
  const h = new ClusterHarness(
    { metadataClusterCheckEnable: false, redirector: toRedirector(rules), ...options },
    {
      nodes: [1, { nodeId: 2, rack: "a", pod: "blue" }, 3],
      topics: [{ name: "t", assignments: [[2]] }],
    },
  );
  for (const [nodeId, broker] of h.brokers) {
    h.listener(`gw${nodeId}.test:9092`).broker = broker;
    h.listener(`tunnel.test:${9000 + nodeId}`).broker = broker;
  }
  h.listener("tunnel.test:9092").broker = h.broker(1);
  return h.useTopics(["t"]).start();
}

function setRules(h: ClusterHarness, rules: string | null): ClusterHarness {
  return h.handle({ type: "setRedirector", redirector: toRedirector(rules) });
}

describe("Cluster with a redirector", () => {
  it("connects to the redirected addresses, and keeps the advertised ones in the view", () => {
    const h = start("purpose:broker => tunnel.test:{nodeId}+9000").connect(1, 2);
    expect(h.dials).toEqual(["n:1/main tunnel.test:9001", "n:2/main tunnel.test:9002"]);
    expect([h.view.nodes[0]!.host, h.events("redirectCollapse")]).toEqual(["b1.test", []]);
  });

  it("applies the rules to bootstrap addresses, and emits redirectDecided for each attempt", () => {
    expect(start("* => gw1.test").connect(1).effects("redirectDecided")).toMatchObject([
      { connection: "b:-1/main", nodeId: null, purpose: "bootstrap", from: { host: "boot.test" } },
      {
        connection: "n:1/main",
        nodeId: 1,
        purpose: "broker",
        target: { host: "gw1.test", port: 9092 },
      },
    ]);
  });

  it("does not connect to rejected nodes, and uses the others", () => {
    const h = start('node:1-2 => reject "not from here"');
    expect(h.servedBy(h.call("any"))).toBe(3);
    expect(h.finish(h.call({ node: 2 }, { timeoutMs: 1_000 }))["detail"]).toContain(
      "not from here",
    );
    expect(h.dials).toEqual(["n:3/main b3.test:9092"]);
  });

  it("passes the node, the cluster and earlier failures to a function", () => {
    const inputs: RedirectInput[] = [];
    const h = start((input) => void inputs.push(input), { reconnectBackoffMs: 500 }).connect(1);
    const id = h.setMode("down", 2).call({ node: 2 });
    h.run(5).fake.nodes.get(2)!.pod = "green";
    h.refresh().setMode("normal").servedBy(id);
    h.patchCoordinator(() => ({ nodeId: 2 })).servedBy(h.call(COORDINATOR));
    expect(inputs).toMatchObject([
      { purpose: "bootstrap", nodeId: null, host: "boot.test", clusterId: null, generation: 0 },
      { nodeId: 1 },
      {
        purpose: "broker",
        nodeId: 2,
        rack: "a",
        pod: "blue",
        clusterId: CLUSTER_ID,
        attempt: 1,
        generation: 1,
      },
      { pod: "green", attempt: 2, setupFailures: 1, lastFailure: "CONNECT_REFUSED", generation: 3 },
      { purpose: "coordinator", nodeId: 2, rack: "a", pod: "green" },
    ]);
  });

  it('uses the purpose "controller" with bootstrapControllers', () => {
    const redirector = parseRedirector("purpose:controller => boot.test:9092");
    const options = {
      bootstrapControllers: BOOTSTRAP,
      metadataClusterCheckEnable: false,
      redirector,
    };
    const h = new ClusterHarness(options, { nodes: [100, 101] }).actAsControllers(101).start();
    expect(h.connect(101).dials).toEqual(["c:101/main boot.test:9092"]);
    expect(h.events("redirectCollapse")).toMatchObject([{ nodeIds: [100, 101] }]);
  });

  it("keeps a connection if its node moves but the redirect target stays the same", () => {
    const h = start("node:1 => gw1.test:9092").connect(1).moveNode(1, "b1.test", 9095).refresh();
    expect([h.connect(1).dials.length, h.view.nodes[0]!.port]).toEqual([1, 9095]);
  });
});

describe("Changing the redirector of a cluster", () => {
  it("keeps connections whose target stays the same", () => {
    const h = setRules(start("b1.test => gw1.test").connect(1, 2), "node:1 => gw1.test:9092");
    expect(h.connect(1, 2).dials).toHaveLength(2);
  });

  it("replaces a connection whose target changes, after its requests have finished", () => {
    const h = start(null).connect(1, 2).hold("ListGroups", 1);
    const old = h.call({ node: 1 });
    setRules(h.deliver(), "b1.test => gw1.test").connect(1, 2);
    expect([h.states.get("n:1/main"), h.release(1).servedBy(old)]).toEqual(["draining", 1]);
    expect(setRules(h, null).connect(1).dials.slice(2))
      .toEqual(["n:1/main.2 gw1.test:9092", "n:1/main.3 b1.test:9092"]);
  });

  it("replaces a connection if the new redirector is asynchronous", () => {
    const h = start(null).connect(1);
    h.handle({ type: "setRedirector", redirector: () => Promise.resolve(null) });
    expect(h.states.get("n:1/main")).toBe("closed");
  });

  it("closes a connection that the new rules reject", () => {
    expect(setRules(start(null).connect(1), "b1.test => reject").states.get("n:1/main")).toBe(
      "closed",
    );
  });

  it("moves queued calls from a connection attempt to the new target", () => {
    const h = start(null).setMode("blackHole", 1);
    const id = h.call({ node: 1 });
    expect(setRules(h.run(100), "b1.test => gw1.test").servedBy(id, 10)).toBe(1);
  });

  it("applies a function's new decision only when it is set again", () => {
    let host = "gw1.test";
    const redirector: AnyRedirector = ({ nodeId }) => nodeId === 1 ? { type: "to", host } : null;
    const h = start(redirector).connect(1, 2);
    host = "tunnel.test";
    expect(h.connect(1).dials).toHaveLength(2);
    for (const _ of range(1, 3)) h.handle({ type: "setRedirector", redirector }).connect(1, 2);
    expect(h.dials.slice(2)).toEqual(["n:1/main.2 tunnel.test:9092"]);
  });
});

describe("The redirectCollapse event", () => {
  const target = { host: "tunnel.test", port: 9092 };

  it("is emitted once for each set of nodes that rules send to one address", () => {
    const h = start("node:1-2 => tunnel.test:9092").refresh().refresh();
    for (const rules of ["* => tunnel.test", null, "* => tunnel.test"]) setRules(h, rules);
    expect(h.events("redirectCollapse"))
      .toEqual([[1, 2], [1, 2, 3], [1, 2, 3]].map((nodeIds) => ({ target, nodeIds })));
  });

  it("is emitted for an object that setRedirector has set, without further calls of it", () => {
    const nodeIds: unknown[] = [];
    const redirector: AnyRedirector = {
      redirect({ nodeId }) {
        nodeIds.push(nodeId);
        return target;
      },
    };
    const h = start(() => null).handle({ type: "setRedirector", redirector }).connect(1, 2);
    expect(h.events("redirectCollapse")).toEqual([{ target, nodeIds: [1, 2] }]);
    expect(nodeIds).not.toContain(3);
  });

  it("is emitted for a function as soon as it sends a second node to an address", () => {
    const h = start(() => ({ type: "to", ...target }));
    expect(h.connect(1).events("redirectCollapse")).toEqual([]);
    expect(h.connect(2).events("redirectCollapse")).toEqual([{ target, nodeIds: [1, 2] }]);
  });
});

describe("The misrouteSuspected event", () => {
  const RULES = "purpose:broker => tunnel.test:9092";
  const EVENT = { nodeId: 2, dialled: { host: "tunnel.test", port: 9092 }, sharedWith: [1] };

  it("is emitted once, after three NOT_LEADER_OR_FOLLOWER errors that fresh metadata contradicts", () => {
    const h = start(RULES).connect(1).respondWith(1, 6);
    h.call(LEADER);
    expect(h.runUntilNext("misrouteSuspected").requests("ListGroups")).toHaveLength(1 + 3);
    expect(h.run(2_000).events("misrouteSuspected")).toEqual([EVENT]);
  });

  it("is not emitted if a success interrupts those errors", () => {
    const h = start(RULES).respondWith(1, 6, 6, 0, 6, 6, 0);
    expect([h.sampleNodes(LEADER, 2), h.events("misrouteSuspected")]).toEqual([[2], []]);
  });

  it("is not emitted if the leader really has moved", () => {
    const h = start(null).respondWith(2, 6);
    const ids = range(1, 6).map(() => h.call(LEADER));
    h.setLeader(3);
    expect([ids.map((id) => h.servedBy(id)), h.events("misrouteSuspected")])
      .toEqual([Array(5).fill(3), []]);
  });

  it("replaces a rebootstrap if a redirected broker rejects the node ID (KIP-1242)", () => {
    const h = start(RULES, { metadataClusterCheckEnable: true }).connect(1);
    h.call({ node: 2 });
    expect([h.run(10).events("misrouteSuspected"), h.events("rebootstrapped")])
      .toEqual([[EVENT], []]);
  });

  it("is not emitted for a connection that was redirected only under earlier rules", () => {
    const h = start("node:2 => gw2.test", { metadataClusterCheckEnable: true }).connect(1, 2);
    setRules(h.kill("gw2.test:9092").run(300), null).listener(2).broker = h.broker(1);
    h.call({ node: 2 });
    expect([h.run(10).events("misrouteSuspected"), h.events("rebootstrapped").length])
      .toEqual([[], 1]);
  });
});
