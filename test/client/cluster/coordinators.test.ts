import { describe, expect, it } from "vitest";
import { Fetch } from "kafka-wire/messages/fetch";
import { FindCoordinatorServer } from "kafka-wire/messages/find-coordinator";
import { JoinGroup } from "kafka-wire/messages/join-group";

import {
  type ClusterHarness,
  COORDINATOR,
  intervals,
  startCluster,
} from "../../support/cluster_harness.ts";
import { range } from "../../support/lists.ts";

const countLookups = (h: ClusterHarness) => h.requests("FindCoordinator").length;

describe("Cluster coordinator lookup", () => {
  for (const [coordinator, keyType] of [["group", 0], ["transaction", 1], ["share", 2]] as const) {
    it(`finds a ${coordinator} coordinator once and caches it`, () => {
      const h = startCluster();
      expect(h.sampleNodes({ coordinator, key: "k" }, 3))
        .toEqual([h.fake.findCoordinator("k")!.nodeId]);
      expect(h.requests("FindCoordinator"))
        .toMatchObject([{ body: { keyType, coordinatorKeys: ["k"] } }]);
    });
  }

  for (const [max, body] of [[3, { key: "g" }], [4, { coordinatorKeys: ["g"] }]] as const) {
    it(`uses the field ${Object.keys(body)} in FindCoordinator v${max}`, () => {
      const h = startCluster({}, [{ nodeId: 1, versions: { FindCoordinator: { max } } }]);
      expect(h.servedBy(h.call(COORDINATOR))).toBe(1);
      expect(h.requests("FindCoordinator")).toMatchObject([{ body }]);
    });
  }

  it("is shared by concurrent calls with the same type and key", () => {
    const h = startCluster();
    const others = [
      { ...COORDINATOR, key: "h" },
      { coordinator: "transaction", key: "g" },
    ] as const;
    const routes = [COORDINATOR, COORDINATOR, ...others];
    for (const id of routes.map((route) => h.call(route))) h.servedBy(id);
    expect(countLookups(h)).toBe(3);
  });

  for (const result of [{ errorCode: -1 }, { errorCode: 14 }, { errorCode: 15 }, { nodeId: -1 }]) {
    it(`is retried with backoff after the result ${JSON.stringify(result)}`, () => {
      const h = startCluster().connect(1);
      let failures = 2;
      h.patchCoordinator(() => failures-- > 0 ? result : { nodeId: 2 });
      expect(h.servedBy(h.call(COORDINATOR))).toBe(2);
      const delays = intervals(h.requests("FindCoordinator").map(({ atMs }) => atMs));
      expect(delays.map((ms) => ms >= 100)).toEqual([true, true]);
    });
  }

  it("is retried after a response that is empty or cannot be decoded", () => {
    const h = startCluster({}, [1]).connect(1).hold("FindCoordinator", 1);
    let isFirst = true;
    h.broker(1).on(
      FindCoordinatorServer,
      (request, context) => isFirst ? { coordinators: [] } : context.next(request),
    );
    const id = h.call(COORDINATOR);
    expect(h.release(1).run(50).results.get(id)).toBeUndefined();
    isFirst = false;
    h.hold("FindCoordinator", 1).runUntil(() => countLookups(h) === 2).listener(1).held.clear();
    const { correlationId, socket } = h.requests("FindCoordinator")[1]!;
    socket.send(Uint8Array.of(0, 0, 0, 5, 0, 0, 0, correlationId, 0));
    expect([countLookups(h.run(150)), h.disconnects]).toEqual([3, []]);
  });

  it("refreshes the metadata if the coordinator is a node that it does not list", () => {
    const h = startCluster({}, [1]);
    h.addBroker(2);
    expect(h.patchCoordinator(() => ({ nodeId: 2 })).servedBy(h.call(COORDINATOR), 2_000)).toBe(2);
  });

  it("fails all waiting calls after an error that is not retriable", () => {
    const h = startCluster({}, [1]).patchCoordinator(() => ({ errorCode: 30 }));
    for (const id of range(1, 3).map(() => h.call(COORDINATOR))) {
      expect(h.finish(id)).toMatchObject({
        reason: "ERROR_RESPONSE",
        sent: "no",
        errorCode: 30,
        detail: expect.stringContaining("GROUP_AUTHORIZATION_FAILED"),
      });
    }
    expect(countLookups(h)).toBe(1);
  });

  it("fails all waiting calls if the broker does not support FindCoordinator", () => {
    const h = startCluster({}, [{ nodeId: 1, versions: { FindCoordinator: null } }]);
    for (const id of range(1, 3).map(() => h.call(COORDINATOR))) {
      expect(h.summarize(id)).toBe("UNSUPPORTED_VERSION, sent no");
    }
  });

  it("fails each waiting call once when the cluster closes", () => {
    const h = startCluster().hold("FindCoordinator", 1, 2);
    for (const _ of range(1, 4)) h.call(COORDINATOR);
    expect(h.run(10).handle({ type: "close" }).timeline("callFailed"))
      .toEqual(Array(3).fill("callFailed CLOSED"));
  });

  it("continues for other calls after the first call has timed out", () => {
    const h = startCluster().connect(1, 2).hold("FindCoordinator", 1, 2);
    const [short, long] = [h.call(COORDINATOR, { timeoutMs: 100 }), h.call(COORDINATOR)];
    expect(h.summarize(short)).toBe("CALL_TIMEOUT, sent no");
    expect(h.release(1, 2).finish(long, 1_000)).toMatchObject({ type: "callCompleted" });
  });
});

describe("A cluster call to a coordinator", () => {
  /** Returns a cluster that has completed one call on its coordinator, node 2. */
  function connect(): ClusterHarness {
    const h = startCluster().connect(1).patchCoordinator(() => ({ nodeId: 2 }));
    h.servedBy(h.call(COORDINATOR));
    return h;
  }

  it("has its own connection, so it does not wait behind other requests to the node", () => {
    const h = connect().connect(2).hold("ListGroups", 2);
    const blocked = h.call({ node: 2 });
    h.listener(2).held.clear();
    expect(h.servedBy(h.call(COORDINATOR), 10)).toBe(2);
    expect(h.results.get(blocked)).toBeUndefined();
    expect(h.dials.slice(1)).toEqual(["n:2/coordinator b2.test:9092", "n:2/main b2.test:9092"]);
  });

  for (const [code, lookups] of [[14, 1], [15, 2], [16, 2]] as const) {
    it(`is retried ${lookups > 1 ? "with" : "without"} a new lookup after error ${code}`, () => {
      const h = connect().respondWith(2, code, 0);
      expect(h.finish(h.call(COORDINATOR), 110)).toMatchObject({ response: { errorCode: 0 } });
      expect([countLookups(h), h.refreshes.length]).toEqual([lookups, lookups]);
    });
  }

  it("looks up the coordinator again after its connection has failed", () => {
    const h = connect().kill(2).patchCoordinator(() => ({ nodeId: 1 }));
    expect(h.servedBy(h.call(COORDINATOR), 1_000)).toBe(1);
  });

  it("looks up the coordinator again if its connection is not ready within requestTimeoutMs", () => {
    const h = startCluster({ requestTimeoutMs: 3_000, connectTimeoutMs: null }).connect(1);
    const id = h.setMode("blackHole", 2).patchCoordinator(() => ({ nodeId: 2 })).call(COORDINATOR);
    expect(h.run(1_000).patchCoordinator(() => ({ nodeId: 1 })).servedBy(id, 2_200)).toBe(1);
  });
});

describe("Cluster opens no spare connection", () => {
  for (const route of [{ node: 1 }, "any"] as const) {
    it(`for a call to ${JSON.stringify(route)} behind a Fetch`, () => {
      const h = startCluster({}, [1]).connect(1).hold("Fetch", 1);
      h.call({ node: 1 }, { api: Fetch, message: { maxWaitMs: 0, minBytes: 1, topics: [] } });
      h.run(10).call(route);
      expect(h.run(100).requestLog().slice(-2)).toEqual(["n:1/main Fetch", "n:1/main ListGroups"]);
    });
  }

  it("for a second JoinGroup, which would block that one too", () => {
    const h = startCluster({}, [1]).hold("JoinGroup", 1);
    const message = {
      groupId: "g",
      sessionTimeoutMs: 10_000,
      memberId: "",
      protocolType: "consumer",
      protocols: [],
    };
    for (const _ of range(0, 2)) h.run(100).call(COORDINATOR, { api: JoinGroup, message });
    expect(h.run(100).requests("JoinGroup").map(({ connection }) => connection))
      .toEqual(["n:1/coordinator", "n:1/coordinator"]);
  });
});
