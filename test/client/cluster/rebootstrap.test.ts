import { describe, expect, it } from "vitest";
import type { ClusterOptions } from "kafka-wire/client-parts";
import { Metadata } from "kafka-wire/messages/metadata";
import {
  BOOTSTRAP,
  CLUSTER_ID,
  ClusterHarness,
  COORDINATOR,
  expectAbout,
  intervals,
  LEADER,
  startCluster,
} from "../../support/cluster_harness.ts";
import type { ListenerMode } from "../../support/network.ts";

const HOUR_MS = 3_600_000;

/**
 * Returns a cluster with two connected nodes, and a reconnect backoff long enough for both to be in
 * backoff at once.
 */
function start(options: Partial<ClusterOptions> = {}): ClusterHarness {
  return startCluster({ reconnectBackoffMs: 5_000, ...options }).connect(1, 2);
}

/** Makes both nodes unavailable, and then requests metadata. The bootstrap address still works. */
function loseNodes(h: ClusterHarness, mode: ListenerMode = "down"): ClusterHarness {
  return h.kill(1, mode).kill(2, mode).run(6_000).requestRefresh();
}

function requireRebootstrap(h: ClusterHarness, times = 1): ClusterHarness {
  return h.patchMetadata(() => times-- > 0 && { errorCode: 129, brokers: [], topics: [] });
}

describe("Cluster rebootstrap when no node is available (KIP-899)", () => {
  it("discards the nodes and loads them again from the bootstrap address", () => {
    const h = loseNodes(start()).runUntilNext("rebootstrapped");
    expect([h.events("rebootstrapped"), h.nodeIds]).toEqual([[{ cause: "no-node" }], []]);
    expect([h.run(50).refreshes.at(-1)!.connection, h.nodeIds]).toEqual(["b:-1/main.2", [1, 2]]);
  });

  it('does not happen with metadataRecoveryStrategy "none"', () => {
    const h = loseNodes(start({ metadataRecoveryStrategy: "none" })).run(400_000);
    expect([h.events("rebootstrapped"), h.nodeIds]).toEqual([[], [1, 2]]);
    expect(h.setMode("normal").finish(h.call("any"))).toMatchObject({ type: "callCompleted" });
  });

  it("does not happen while the only connected node is throttled", () => {
    const h = start().kill(2).run(200);
    h.broker(1).injectFault({ kind: "throttle", throttleTimeMs: 20_000, api: "Metadata" });
    expect(h.refresh().requestRefresh().run(10_000).events("rebootstrapped")).toEqual([]);
  });

  for (
    const [reason, connectTimeoutMs, dials] of [
      ["CONNECT_TIMEOUT", 1_000, 2],
      ["SETUP_TIMEOUT", null, 1],
    ] as const
  ) {
    it(`${dials > 1 ? "waits" : "does not wait"} for a node's second address after ${reason}`, () => {
      // Node 2 has one address, and stays in its backoff.
      const redirector = "b1.test => first.test | second.test";
      const h = new ClusterHarness(
        { redirector, connectTimeoutMs, reconnectBackoffMs: 20_000 },
        { nodes: [1, 2] },
      );
      h.setMode("blackHole", "first.test:9092", "second.test:9092").setMode("down", 2);
      h.start().kill(BOOTSTRAP).requestRefresh().runUntilNext("rebootstrapped");
      expect(h.disconnects.filter((it) => it.endsWith(reason))).toHaveLength(dials);
      expect(h.events("rebootstrapped")).toEqual([{ cause: "no-node" }]);
    });
  }

  it("backs off from 1 to 30 seconds while nothing is reachable, and resolves the host each time", () => {
    const h = loseNodes(start().setMode("down")).run(HOUR_MS / 4);
    const delays = intervals(h.times("rebootstrapped"));
    delays.forEach((delay, i) =>
      expect(delay).toBeGreaterThanOrEqual(0.8 * Math.min(1_000 * 2 ** i, 30_000))
    );
    expect(delays.length).toBeGreaterThan(25);
    expect(h.effects("resolve").filter(({ host }) => host === "boot.test").length)
      .toBeGreaterThan(delays.length);
  });

  it("resets its backoff once metadata has arrived", () => {
    const h = loseNodes(start().setMode("down")).run(200_000).setMode("normal");
    const lostMs = h.runUntilNext("nodesChanged").setMode("down", 1, 2).requestRefresh().now;
    expect(h.runUntilNext("rebootstrapped").now - lostMs).toBeLessThanOrEqual(1_000);
  });

  it("starts with short pauses again in the next outage", () => {
    const h = loseNodes(start().setMode("down")).run(200_000).setMode("normal");
    h.runUntilNext("nodesChanged").setMode("down").requestRefresh().runUntilNext("rebootstrapped");
    expect(h.measure(() => h.runUntilNext("rebootstrapped"))).toBeLessThan(10_000);
  });
});

describe("Cluster rebootstrap after metadataRecoveryRebootstrapTriggerMs (KIP-1102)", () => {
  const OPTIONS = { metadataRecoveryRebootstrapTriggerMs: 20_000 };

  it("starts its timer when a refresh becomes due, and restarts it after a success", () => {
    const h = loseNodes(start(OPTIONS), "blackHole").run(15_000).setMode("normal").run(5_500);
    const dueMs = loseNodes(h, "blackHole").now;
    expect(h.run(25_000).events("rebootstrapped")).toEqual([{ cause: "trigger" }]);
    expectAbout(h.times("rebootstrapped")[0], dueMs + 20_000);
  });

  it("does not happen if the response has arrived while the process was paused", () => {
    const h = start(OPTIONS).hold("Metadata", 1, 2).requestRefresh().deliver();
    h.network.clock.step(600_000);
    h.handle({ type: "postponeTimeouts", delayMs: 1_000 }).release(1, 2).run(2_000);
    expect([h.events("rebootstrapped"), h.view.generation]).toEqual([[], 2]);
  });

  it("does not wait for a request that is still in flight", () => {
    const h = start(OPTIONS).hold("Metadata", 1, 2).requestRefresh().run(21_000);
    expect(h.timeline("rebootstrapped")).toEqual(["rebootstrapped trigger"]);
  });

  it("never happens in a healthy cluster, whatever metadataMaxAgeMs is", () => {
    for (const metadataMaxAgeMs of [0, 20_000, 900_000]) {
      const h = startCluster({ ...OPTIONS, metadataMaxAgeMs }).run(5 * metadataMaxAgeMs + 25_000);
      expect([h.events("rebootstrapped"), h.view.generation > 4]).toEqual([[], true]);
    }
  });

  it("does not happen with a trigger of 0 if brokers respond instantly", () => {
    const h = new ClusterHarness({
      metadataRecoveryRebootstrapTriggerMs: 0,
      metadataMaxAgeMs: 1_000,
    });
    for (const listener of h.network.listeners.values()) listener.latencyMs = 0;
    expect([h.start().run(5_000).events("rebootstrapped"), h.view.generation]).toEqual([[], 6]);
  });
});

describe("Cluster rebootstrap on REBOOTSTRAP_REQUIRED (KIP-1102)", () => {
  it("discards leaders, coordinators and the controller", () => {
    const h = start();
    h.servedBy(h.call(COORDINATOR));
    requireRebootstrap(h).requestRefresh().run(1);
    expect(h.events("rebootstrapped")).toEqual([{ cause: "error-129" }]);
    expect(h.view)
      .toMatchObject({ nodes: [], topics: [], controllerId: -1, clusterId: CLUSTER_ID });
    for (const id of [h.call(LEADER), h.call(COORDINATOR)]) h.servedBy(id);
    expect(h.requests("FindCoordinator")).toHaveLength(2);
  });

  it("fails the calls in flight, and retries the idempotent ones", () => {
    const h = start().hold("ListGroups", 2);
    const [plain, idempotent] = [h.call({ node: 2 }), h.call({ node: 2 }, { idempotent: true })];
    h.deliver().listener(2).held.clear();
    requireRebootstrap(h).requestRefresh();
    expect(h.summarize(plain)).toBe("OUTCOME_UNKNOWN INVALIDATED, sent maybe");
    expect(h.servedBy(idempotent)).toBe(2);
  });

  it("restarts a coordinator lookup that is in progress", () => {
    const h = start().hold("FindCoordinator", 1, 2);
    const id = h.call(COORDINATOR);
    requireRebootstrap(h).run(10).requestRefresh().runUntilNext("rebootstrapped").release(1, 2);
    expect(h.finish(id)).toMatchObject({ type: "callCompleted" });
  });

  it("also happens for the application's own Metadata call, but not for a topic-level error", () => {
    const h = start();
    const callMetadata = () =>
      h.servedBy(h.call({ node: 2 }, { api: Metadata, message: { topics: [] } }));
    h.patchMetadata(() => ({ topics: [{ errorCode: 129, name: "t", partitions: [] }] }));
    callMetadata();
    requireRebootstrap(h);
    callMetadata();
    expect(h.timeline("rebootstrapped")).toEqual(["rebootstrapped error-129"]);
  });

  it("happens at most about once per second", () => {
    const h = requireRebootstrap(start(), Infinity).requestRefresh().run(1_500);
    expect(intervals(h.times("rebootstrapped")).map((ms) => ms >= 800)).toEqual([true]);
  });

  it('is treated as a failed refresh with metadataRecoveryStrategy "none"', () => {
    const h = requireRebootstrap(start({ metadataRecoveryStrategy: "none" })).requestRefresh();
    expect([h.run(1).view.generation, h.run(1_000).view.generation, h.events("rebootstrapped")])
      .toEqual([1, 2, []]);
  });
});
