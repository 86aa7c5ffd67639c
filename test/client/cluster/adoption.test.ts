// A node adopts the bootstrap connection if it advertises that connection's address.

import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import type { ClusterOptions } from "../../../codec/client/mod.ts";
import type { RedirectInput } from "../../../codec/client/redirect/decision.ts";
import { CLUSTER_ID, ClusterHarness, type NodeSpec } from "../../support/cluster_harness.ts";

const FIRST = "b:-1/main";

function create(options: Partial<ClusterOptions> = {}, nodes: NodeSpec[] = [1, 2]): ClusterHarness {
  return new ClusterHarness({ bootstrapServers: "b1.test:9092", ...options }, { nodes });
}

/** Loads the first metadata, and holds back the response to the identity check. */
function startChecking(h: ClusterHarness): ClusterHarness {
  return h.handle({ type: "tick" }).runUntilNext("ready").hold("ApiVersions", 1).run(200);
}

describe("A bootstrap connection to the address of one node", () => {
  it("becomes that node's connection", () => {
    const h = create().start();
    expect([h.servedBy(h.call({ node: 1 })), h.servedBy(h.call("any"))]).toEqual([1, 1]);
    expect(h.refresh().timeline("open")).toEqual([`${FIRST} open`]);
  });

  it("is adopted if another node has a different port on the same host", () => {
    const h = create({}, [1, { nodeId: 2, host: "b1.test", port: 9093 }]).start();
    expect(h.connect(1).openSockets).toEqual([FIRST]);
  });

  it("fails and reconnects as that node", () => {
    const inputs: RedirectInput[] = [];
    const redirector = (input: RedirectInput) => void inputs.push(input);
    const h = create({}, [{ nodeId: 1, rack: "r1" }]).start().kill(1, "normal");
    expect(h.effects("disconnected")).toMatchObject([{ nodeId: 1 }]);
    expect(h.effects("disconnected")[0]!.detail.message).toContain("node 1 advertised b1.test");
    h.handle({ type: "setRedirector", redirector }).connect(1);
    expect(inputs).toMatchObject([{ purpose: "broker", nodeId: 1, rack: "r1" }]);
    expect(h.effects("ready").at(-1)!.identity)
      .toEqual({ nodeId: 1, clusterId: CLUSTER_ID, verified: true });
  });

  it("is replaced when the node moves", () => {
    const h = create().start().moveNode(1, "new.test").refresh().connect(1);
    expect([h.states.get(FIRST), h.dials]).toEqual(["closed", ["n:1/main new.test:9092"]]);
  });

  it("is adopted again after a rebootstrap, under a new ID", () => {
    const h = create({}, [1]).start().kill(1);
    const id = h.call({ node: 1 });
    h.runUntilNext("rebootstrapped").setMode("normal");
    expect([h.servedBy(id), h.openSockets]).toEqual([1, [`${FIRST}.2`]]);
  });

  it("does not make the node reuse the ID of an earlier connection", () => {
    const h = create({}, [1]).start().moveNode(1, "new.test").refresh().connect(1);
    h.moveNode(1, "b1.test").kill("new.test:9092").refresh();
    h.connect(1).moveNode(1, "last.test").refresh().connect(1);
    expect(h.openSockets).toEqual(["n:1/main.2"]);
  });

  const SHARED = [1, { nodeId: 2, host: "b1.test" }];
  const OBSTACLES = {
    "there is a redirector": () => create({ redirector: () => null }),
    "another node has the same address": () => create({}, SHARED),
  };
  for (const [obstacle, createHarness] of Object.entries(OBSTACLES)) {
    it(`is closed instead if ${obstacle}`, () => {
      expect(createHarness().start().states.get(FIRST)).toBe("closed");
    });
  }
});

describe("The identity check of an adopted connection (KIP-1242)", () => {
  it("holds back the calls for the node or its pod, but not those for any node", () => {
    const h = startChecking(create({}, [{ nodeId: 1, pod: "a" }]));
    const ids = [h.call({ node: 1 }), h.call({ pod: "a" }), h.call("any")];
    expect(h.run(10).effects("write")).toHaveLength(4);
    expect(h.requests("ApiVersions")[1]!.body).toMatchObject({ clusterId: CLUSTER_ID, nodeId: 1 });
    expect(ids.map((id) => h.release(1).servedBy(id))).toEqual([1, 1, 1]);
  });

  it("reports and replaces a connection to another broker, and fails no call", () => {
    const h = create();
    h.listener(1).broker = h.broker(2);
    startChecking(h).listener(1).broker = h.broker(1);
    const ids = [h.call({ node: 1 }), h.call("any")];
    for (const id of ids) h.release(1).servedBy(id);
    expect(h.requests("ListGroups").map((it) => it.connection)).toEqual([FIRST, "n:1/main"]);
    expect(h.events("misrouteSuspected")).toMatchObject([{ nodeId: 1 }]);
    expect(h.openSockets).toEqual(["n:1/main"]);
  });

  it("replaces the connection after any other error, without reporting a misroute", () => {
    const h = create().handle({ type: "tick" }).runUntilNext("ready");
    h.fake.injectFault({ kind: "error", api: "ApiVersions", errorCode: ErrorCode.INVALID_REQUEST });
    expect(h.connect(1).openSockets).toEqual(["n:1/main"]);
    expect(h.events("misrouteSuspected")).toEqual([]);
  });

  it("opens no other connection for a call that has to wait for it", () => {
    const h = startChecking(create({ maxInFlightRequestsPerConnection: 1 }));
    const id = h.call("any");
    expect([h.run(10).release(1).servedBy(id), h.openSockets]).toEqual([1, [FIRST]]);
  });

  it("lets a call on a replaced connection use its whole timeout", () => {
    const h = create();
    h.listener(1).broker = h.broker(2);
    h.hold("ListGroups", 1).handle({ type: "tick" }).runUntilNext("nodesChanged");
    const id = h.call("any", { timeoutMs: 100_000 });
    expect(h.run(90_000).states.get(FIRST)).toBe("draining");
    expect(h.release(1).finish(id)).toMatchObject({ type: "callCompleted" });
  });

  it("waits until a busy connection can take it", () => {
    const h = create().patchMetadata(() => ({ throttleTimeMs: 50 }));
    expect([h.servedBy(h.call({ node: 1 })), h.openSockets]).toEqual([1, [FIRST]]);
    expect(h.requests("ApiVersions")[1]!.atMs).toBeGreaterThan(50);
  });

  it("is left to the next handshake if the connection fails", () => {
    const h = startChecking(create());
    const id = h.call({ node: 1 });
    expect(h.kill(1, "normal").servedBy(id)).toBe(1);
    expect(h.effects("ready").findLast((it) => it.connection === FIRST)!.identity.verified).toBe(
      true,
    );
  });

  const OLD = [{ nodeId: 1, versions: { ApiVersions: { min: 0, max: 4 } } }];
  const WITHOUT_CHECK = {
    "the broker is too old": () => create({}, OLD),
    "metadataClusterCheckEnable is off": () => create({ metadataClusterCheckEnable: false }),
  };
  for (const [reason, createHarness] of Object.entries(WITHOUT_CHECK)) {
    it(`is skipped if ${reason}`, () => {
      expect(createHarness().start().connect(1).requests("ApiVersions")).toHaveLength(1);
    });
  }
});
