import { describe, expect, it } from "vitest";
import type { ClusterOptions } from "kafka-wire/client-parts";
import { FakeCluster } from "kafka-wire/testing";
import {
  BOOTSTRAP,
  CLUSTER_ID,
  type ClusterHarness,
  COORDINATOR,
  startCluster,
} from "../../support/cluster_harness.ts";

const OTHER_ID = "b3RoZXItY2x1c3Rlci0wMQ";

/** Returns a broker that is too old to verify its identity in ApiVersions. */
const oldBroker = (nodeId: number) => ({ nodeId, versions: { ApiVersions: { max: 4 } } });

describe("Cluster with metadata from another cluster", () => {
  /** Returns a cluster in which the address of node 2 now belongs to another cluster. */
  function start(options: Partial<ClusterOptions> = {}): ClusterHarness {
    const h = startCluster(options, [oldBroker(1), oldBroker(2)]).connect(1);
    h.patchCoordinator(() => ({ nodeId: 2 }));
    const other = new FakeCluster({ brokers: 0, controllers: 0, clusterId: OTHER_ID });
    h.addBroker(oldBroker(2), other);
    return h.connect(2);
  }

  function refreshFromNode2(h: ClusterHarness): ClusterHarness {
    h.hold("ListGroups", 1).call({ node: 1 }, { idempotent: true });
    return h.requestRefresh();
  }

  it("ignores it, closes the connection and refreshes from another node", () => {
    const h = refreshFromNode2(start()).run(50);
    expect([h.view.clusterId, h.view.generation, h.disconnects])
      .toEqual([CLUSTER_ID, 1, ["n:2/main CLUSTER_MISMATCH"]]);
    expect(h.effects("disconnected")[0]!.detail.message).toContain(
      `node 2 belongs to cluster ${OTHER_ID}`,
    );
    expect([h.release(1).run(500).view.generation, h.nodeIds]).toEqual([2, [1, 2]]);
  });

  it("also closes the coordinator connection to that node", () => {
    const h = start();
    h.servedBy(h.call(COORDINATOR));
    expect(refreshFromNode2(h).run(50).disconnects)
      .toEqual(["n:2/main CLUSTER_MISMATCH", "n:2/coordinator CLUSTER_MISMATCH"]);
  });

  it("also abandons a connection attempt to that node", () => {
    const h = start().setMode("blackHole", 2);
    h.call(COORDINATOR);
    expect(refreshFromNode2(h.run(10)).run(50).disconnects.slice(0, 2))
      .toEqual(["n:2/main CLUSTER_MISMATCH", "n:2/coordinator INVALIDATED"]);
  });

  it("sends nothing to a coordinator until new metadata has arrived", () => {
    const h = startCluster({}, [oldBroker(1), oldBroker(2)]).connect(1);
    h.servedBy(h.patchCoordinator(() => ({ nodeId: 1 })).call(COORDINATOR));
    h.addBroker(oldBroker(2), new FakeCluster({ brokers: 0, controllers: 0, clusterId: OTHER_ID }));
    const id = refreshFromNode2(h.connect(2)).run(50).call(COORDINATOR);
    expect(h.run(500).requestLog().filter((it) => it.includes("coordinator"))).toHaveLength(1);
    expect(h.release(1).servedBy(id)).toBe(1);
  });

  it("uses it without metadataClusterCheckEnable", () => {
    const h = refreshFromNode2(start({ metadataClusterCheckEnable: false })).run(50);
    expect([h.view.clusterId, h.nodeIds, h.disconnects]).toEqual([OTHER_ID, [2], []]);
  });

  it("ignores it from the bootstrap address after an outage", () => {
    const h = startCluster({ reconnectBackoffMs: 5_000 }).setMode("down", 1, 2);
    h.listener(BOOTSTRAP).broker = h.addBroker(
      7,
      new FakeCluster({ brokers: 0, controllers: 0, clusterId: OTHER_ID }),
    );
    h.requestRefresh().runUntilNext("rebootstrapped").run(500);
    expect([h.view.clusterId, h.nodeIds]).toEqual([CLUSTER_ID, []]);
  });

  for (
    const [what, patch, cause] of [
      ["a foreign cluster ID", { clusterId: OTHER_ID }, "CLUSTER_MISMATCH"],
      ["REBOOTSTRAP_REQUIRED", { errorCode: 129 }, "INVALIDATED"],
    ] as const
  ) {
    it(`discards responses that arrive in the same chunk after ${what}`, () => {
      const h = startCluster().connect(1).patchMetadata(() => patch).requestRefresh().deliver();
      h.network.faults = { joinChunks: 100 };
      expect(h.summarize(h.call({ node: 1 }))).toBe(`OUTCOME_UNKNOWN ${cause}, sent maybe`);
    });
  }

  it("keeps the known cluster ID if a response has none", () => {
    const h = startCluster().patchMetadata(() => ({ clusterId: null })).refresh();
    expect(h.view).toMatchObject({ clusterId: CLUSTER_ID, generation: 2 });
  });
});

describe("Cluster identity check in ApiVersions (KIP-1242)", () => {
  const UNSET = { body: { clusterId: null, nodeId: -1 } };

  it("sends the cluster ID and node ID to brokers, but not to bootstrap addresses", () => {
    const h = startCluster({}, [0]);
    h.servedBy(h.call(COORDINATOR));
    const expected = { body: { clusterId: CLUSTER_ID, nodeId: 0 } };
    expect(h.requests("ApiVersions")).toMatchObject([UNSET, expected, expected]);
  });

  it("starts to send the IDs once an upgraded broker has listed that version", () => {
    const h = startCluster({}, [oldBroker(1), oldBroker(2)]).connect(2);
    const upgraded = h.addBroker(2, new FakeCluster({ brokers: 0, clusterId: CLUSTER_ID }));
    for (let i = 0; i < 2; i++) {
      for (const socket of h.network.listOpenSockets(h.listener(2))) socket.close();
      h.run(2_000).connect(2);
    }
    expect(upgraded.requests.filter(({ apiName }) => apiName === "ApiVersions"))
      .toMatchObject([UNSET, { body: { clusterId: CLUSTER_ID, nodeId: 2 } }]);
  });

  const OFF = [
    { metadataRecoveryStrategy: "none" },
    { metadataClusterCheckEnable: false },
  ] as const;
  for (const options of OFF) {
    it(`is disabled by ${JSON.stringify(options)}`, () => {
      expect(startCluster(options).connect(2).requests("ApiVersions"))
        .toMatchObject([UNSET, UNSET]);
    });
  }

  it("rebootstraps if an address now belongs to another node", () => {
    const h = startCluster();
    h.listener(2).broker = h.broker(1);
    const id = h.call({ node: 2 });
    expect(h.run(20).timeline("disconnected", "rebootstrapped").slice(0, 2))
      .toEqual(["n:2/main disconnected CLUSTER_MISMATCH", "rebootstrapped error-129"]);
    h.listener(2).broker = h.broker(2);
    expect(h.servedBy(id)).toBe(2);
  });
});
