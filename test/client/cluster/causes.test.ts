import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import type { Route } from "kafka-wire/client-parts";
import {
  BOOTSTRAP,
  ClusterHarness,
  COORDINATOR,
  LEADER,
  startCluster,
} from "../../support/cluster_harness.ts";
import { range } from "../../support/lists.ts";

const timeOut = (h: ClusterHarness, route: Route, timeoutMs = 3_000) =>
  h.finish(h.call(route, { timeoutMs, idempotent: true }));

const CORRECT_LISTENERS = expect.stringMatching(/correct advertised\.listeners.* redirect rule/);

describe("The cause of a cluster call's timeout", () => {
  for (const route of ["any", { node: 1 }, LEADER, COORDINATOR] as const) {
    it(`is a wrong advertised address at any moment, for ${JSON.stringify(route)}`, () => {
      const h = startCluster({}, [1]).setMode("down", 1);
      h.listener(BOOTSTRAP).latencyMs = 100;
      const ids = range(40).map((i) => h.call(route, { timeoutMs: 1_000 + 50 * i }));
      for (const id of ids) {
        expect(h.finish(id)).toMatchObject({
          lastFailure: "CONNECT_REFUSED",
          connectionFailure: { code: "ECONNREFUSED", advertised: { host: "b1.test" } },
          advice: CORRECT_LISTENERS,
        });
      }
      expect(h.events("rebootstrapped").length).toBeGreaterThan(1);
    });
  }

  it("is an advertised address that stays silent, even before the connect timeout", () => {
    const h = startCluster({}, [1]).setMode("blackHole", 1);
    expect(timeOut(h, LEADER, 100)["advice"]).toBeUndefined();
    expect(timeOut(h, LEADER, 2_000)["advice"]).toEqual(CORRECT_LISTENERS);
  });

  for (const mode of ["down", "blackHole"] as const) {
    it(`is a redirect rule whose target is ${mode}, and not the advertised address`, () => {
      const h = startCluster({ redirector: "b1.test => b2.test" }).setMode(mode, 2);
      expect(timeOut(h, { node: 1 }, 2_000)).toMatchObject({
        detail: expect.stringMatching(/the target of the redirect has never worked$/),
        advice: expect.stringMatching(/^Check the redirect rule/),
      });
    });
  }

  it("is an advertised address if only some of the silent nodes are redirected", () => {
    const h = startCluster({ redirector: "b1.test => b2.test" }, [1, 2]).setMode("blackHole", 1, 2);
    h.call({ node: 1 });
    h.call({ node: 2 });
    expect(timeOut(h, "any", 2_000)["advice"]).toEqual(CORRECT_LISTENERS);
  });

  it("may be a crash instead, if another advertised address works", () => {
    const h = startCluster().connect(1).setMode("down", 2);
    expect(timeOut(h, { node: 2 })["advice"]).toMatch(/advertised\.listeners.* check that broker/);
  });

  for (
    const [name, start] of Object.entries({
      "it has worked before": () => startCluster({}, [1]).connect(1).kill(1),
      "an address that has worked fails too": () =>
        startCluster({}, [1, 2]).connect(1).kill(1).kill(2),
      "the bootstrap server fails too": () => startCluster({}, [1]).kill(1).kill(BOOTSTRAP),
    })
  ) {
    it(`is not the advertised address if ${name}`, () => {
      const { lastFailure, advice } = timeOut(start(), "any");
      expect([lastFailure, advice]).toEqual(["CONNECT_REFUSED", undefined]);
    });
  }

  it("is not the failure of another node", () => {
    const h = startCluster().connect(1, 2).kill(2);
    expect(timeOut(h, { node: 2 })["lastFailure"]).toBe("CONNECT_REFUSED");
    expect(timeOut(h, { pod: "red" })).toMatchObject({
      detail: expect.not.stringContaining("ECONNREFUSED"),
      advice: expect.stringContaining("name of the pod"),
    });
  });

  it("is not the failure of an earlier outage", () => {
    const h = startCluster().connect(1).setMode("down", 2);
    expect(timeOut(h, { node: 2 }, 10)["lastFailure"]).toBe("CONNECT_REFUSED");
    h.run(100_000).setMode("blackHole", 2);
    expect(timeOut(h, { node: 2 }, 100)["lastFailure"]).toBeUndefined();
  });

  it("is not the failure of a node's previous address", () => {
    const h = startCluster().connect(1, 2).kill(2);
    timeOut(h, { node: 2 });
    h.moveNode(2, "new.test").setMode("blackHole", "new.test:9092").refresh();
    expect(timeOut(h, { node: 2 }, 2_000)["detail"]).toMatch(/^[^;]* node 2 at new\.test/);
  });

  it("is not the advertised address if the redirector hangs", () => {
    const h = startCluster({
      redirector: ({ host }) => host === "b2.test" ? new Promise(() => {}) : null,
    });
    const { lastFailure, advice } = timeOut(h, { node: 2 }, 15_000);
    expect([lastFailure, advice]).toEqual(["SETUP_TIMEOUT", undefined]);
  });

  it("is a failed metadata refresh, until one succeeds", () => {
    let isBroken = true;
    const h = startCluster().patchMetadata(() => isBroken && { brokers: [] });
    expect(timeOut(h, { pod: "red" })["detail"]).toContain("no usable broker");
    isBroken = false;
    expect(timeOut(h, { pod: "red" })["detail"]).toMatch(/^no broker is in pod red/);
  });

  it("is not a failed metadata refresh if the request has been sent", () => {
    const h = startCluster().connect(1).patchMetadata(() => ({ brokers: [] })).refresh();
    expect(timeOut(h.hold("ListGroups", 1), LEADER)["detail"])
      .toBe("node 1 at b1.test:9092 has not responded");
  });

  it("is a node that disconnects when asked for metadata, even after it has reconnected", () => {
    const h = startCluster({}, [1]).connect(1);
    h.broker(1).injectFault({ kind: "reset", api: "Metadata", times: Infinity });
    h.listener(1).latencyMs = h.listener(BOOTSTRAP).latencyMs = 50;
    const ids = range(40).map((i) => h.call({ pod: "red" }, { timeoutMs: 1_000 + 20 * i }));
    for (const id of ids) expect(h.finish(id)["lastFailure"]).toBe("PEER_RESET");
  });

  it("includes unusable metadata from one bootstrap server while another is down", () => {
    const h = new ClusterHarness({ bootstrapServers: "b1.test:9092,b2.test:9092" });
    h.setMode("down", 2).patchMetadata(() => ({ brokers: [] }));
    expect(timeOut(h, LEADER)["detail"]).toMatch(/no usable broker.*ECONNREFUSED/);
  });

  it("is a quota while the node throttles the client", () => {
    const h = startCluster({}, [1]);
    h.broker(1).injectFault({ kind: "throttle", api: "ListGroups", throttleTimeMs: 9_000 });
    expect(timeOut(h.connect(1), LEADER))
      .toMatchObject({ code: "THROTTLED", advice: expect.stringContaining("quota") });
  });

  it("is not a quota if only one of the nodes that could respond throttles the client", () => {
    const h = startCluster({}, [1, 2]);
    h.broker(1).injectFault({ kind: "throttle", api: "ListGroups", throttleTimeMs: 9_000 });
    h.broker(2).injectFault({ kind: "silence", api: "FindCoordinator" });
    const { detail, code } = timeOut(h.connect(1, 2), COORDINATOR);
    expect([detail, code]).toEqual([expect.stringMatching(/node 2 .* not responded/), undefined]);
  });

  it("names the setting that can keep a transaction from having a coordinator", () => {
    const errorCode = ErrorCode.COORDINATOR_NOT_AVAILABLE;
    const h = startCluster().patchCoordinator(() => ({ errorCode }));
    expect(timeOut(h, { coordinator: "transaction", key: "t" })).toMatchObject({
      errorCode,
      advice: expect.stringContaining("transaction.state.log.replication.factor"),
    });
  });
});
