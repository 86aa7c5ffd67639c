import { describe, expect, it } from "vitest";
import type { Route } from "kafka-wire/client-parts";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { EncodeError } from "kafka-wire/runtime";
import {
  ClusterHarness,
  COORDINATOR,
  expectAbout,
  LEADER,
  startCluster,
} from "../../support/cluster_harness.ts";
import { range } from "../../support/lists.ts";

describe("Cluster call results", () => {
  it("calls keep their IDs if the application reuses the command object", () => {
    const h = startCluster();
    const command = { type: "call" as const, id: 0, api: ListGroups, message: {} };
    for (const id of [1, 2]) h.handle(Object.assign(command, { id, route: { node: id } }));
    expect([h.servedBy(1, 100), h.servedBy(2, 100)]).toEqual([1, 2]);
  });

  it("callCompleted carries the response, which is decoded only once", () => {
    const h = startCluster();
    let decodes = 0;
    const decodeResponse = (body: Uint8Array, version: number) => {
      decodes++;
      return ListGroups.decodeResponse(body, version);
    };
    expect(h.finish(h.call({ node: 2 }, { api: { ...ListGroups, decodeResponse } }))).toEqual({
      type: "callCompleted",
      id: 1,
      nodeId: 2,
      apiKey: 16,
      apiVersion: 5,
      response: { throttleTimeMs: 0, errorCode: 0, groups: [] },
      latencyMs: expect.any(Number),
    });
    expect(decodes).toBe(1);
  });

  it("each connection uses the highest version that its broker supports", () => {
    const h = startCluster(
      {},
      [2, 4].map((max) => ({ nodeId: max, versions: { ListGroups: { max } } })),
    );
    expect(h.connect(2, 4).requests("ListGroups"))
      .toMatchObject([{ apiVersion: 2 }, { apiVersion: 4 }]);
  });

  for (
    const [supported, detail] of [
      [
        null,
        "node 1 does not support ListGroups. It is too old, or does not offer this API on this listener.",
      ],
      [
        { max: 3 },
        "node 1 supports ListGroups versions 0 to 3, but the request needs one of 4 to 5",
      ],
    ] as const
  ) {
    it(`a call fails with UNSUPPORTED_VERSION if ${detail}`, () => {
      const h = startCluster({}, [{ nodeId: 1, versions: { ListGroups: supported } }]);
      expect(h.finish(h.call({ node: 1 }, { api: { ...ListGroups, minVersion: 4 } })))
        .toEqual({
          type: "callFailed",
          id: 1,
          reason: "UNSUPPORTED_VERSION",
          error: expect.objectContaining({ name: "EncodeError", problem: detail }),
          sent: "no",
          nodeId: 1,
          detail,
        });
    });
  }

  const thrown = new Error("corrupt");
  const decodeResponse = () => {
    throw thrown;
  };
  for (
    const [what, options, expected] of [
      [
        "cannot be encoded",
        { message: { statesFilter: 7 } },
        {
          reason: "ENCODE",
          sent: "no",
          detail: expect.stringContaining("statesFilter"),
          error: expect.any(EncodeError),
        },
      ],
      [
        "is too large",
        { message: { statesFilter: ["x".repeat(1_000)] } },
        { reason: "FRAME_TOO_LARGE", sent: "no" },
      ],
      [
        "gets a response that cannot be decoded",
        { api: { ...ListGroups, decodeResponse } },
        { reason: "DECODE", sent: "maybe", error: thrown },
      ],
    ] as const
  ) {
    it(`a request that ${what} fails without affecting its connection`, () => {
      const h = startCluster({ receiveMaxFrameBytes: 1_000 }).connect(1);
      expect(h.finish(h.call({ node: 1 }, options))).toMatchObject(expected);
      expect([h.servedBy(h.call({ node: 1 })), h.disconnects]).toEqual([1, []]);
    });
  }

  it("calls to one node share a connection and complete in order", () => {
    const h = startCluster({ maxInFlightRequestsPerConnection: 2 }).hold("ListGroups", 1);
    const ids = range(1, 31).map(() => h.call({ node: 1 }));
    expect(h.run(10).requests("ListGroups")).toHaveLength(2);
    expect(h.release(1).run(100).effects("callCompleted").map(({ id }) => id)).toEqual(ids);
    expect(h.dials).toHaveLength(1);
  });
});

describe("Cluster call timeouts", () => {
  it("calls on every route fail by their deadline while the brokers are silent", () => {
    const h = startCluster().setMode("silent");
    const routes = ["any", "bootstrap", "controller", { node: 1 }, { node: 9 }] as const;
    for (const route of [...routes, LEADER, COORDINATOR, { pod: "p" }]) {
      h.call(route, { timeoutMs: 6_000, idempotent: true });
    }
    expect(h.run(6_000).effects("callFailed")).toHaveLength(8);
  });

  it("a short timeoutMs does not close the connection before requestTimeoutMs", () => {
    const h = startCluster({ requestTimeoutMs: 4_000 }).connect(1).hold("ListGroups", 1);
    h.call({ node: 1 }, { timeoutMs: 1_000 });
    expect(h.run(3_900).disconnects).toEqual([]);
    expect(h.run(200).disconnects).toEqual(["n:1/main REQUEST_TIMEOUT"]);
  });

  it("requestTimeoutMs fails all calls in flight on the connection", () => {
    const h = startCluster({ requestTimeoutMs: 4_000 }).connect(1).hold("ListGroups", 1);
    const ids = [h.call({ node: 1 }), h.run(1_000).call({ node: 1 })];
    expect(ids.map((id) => h.summarize(id))).toEqual([
      "OUTCOME_UNKNOWN REQUEST_TIMEOUT, sent maybe",
      "OUTCOME_UNKNOWN CONNECTION_LOST, sent maybe",
    ]);
  });

  it("a call whose timeoutMs exceeds requestTimeoutMs times out before its connection does", () => {
    const h = startCluster({ requestTimeoutMs: 4_000 }).hold("ListGroups", 1);
    h.call({ node: 1 }, { timeoutMs: 10_000 });
    expect(h.run(11_000).timeline("callFailed", "disconnected"))
      .toEqual(["callFailed CALL_TIMEOUT", "n:1/main disconnected REQUEST_TIMEOUT"]);
  });

  for (const ending of ["response", "disconnect"]) {
    it(`the late ${ending} of a timed-out call does not affect a new call with the same ID`, () => {
      const h = startCluster().connect(1, 2).hold("ListGroups", 1, 2);
      const id = h.call({ node: 1 }, { timeoutMs: 100 });
      h.finish(id);
      h.call({ node: 2 }, { id });
      if (ending === "response") h.release(1);
      else h.kill(1);
      expect(h.run(10).results.get(id)).toBeUndefined();
      expect(h.release(2).servedBy(id)).toBe(2);
    });
  }
});

describe("Cluster abortCall", () => {
  it("fails a queued call, which is then never sent", () => {
    const h = startCluster();
    const id = h.call({ node: 1 });
    expect(h.handle({ type: "abortCall", id }).summarize(id)).toBe("ABORTED, sent no");
    expect(h.run(100).requests("ListGroups")).toEqual([]);
  });

  it("fails a call in flight once, and drops its response", () => {
    const h = startCluster().connect(1);
    const id = h.call({ node: 1 });
    h.handle({ type: "abortCall", id }).handle({ type: "abortCall", id }).run(100);
    expect([h.summarize(id), h.disconnects]).toEqual(["ABORTED, sent maybe", []]);
  });
});

describe("Cluster throttling (KIP-219)", () => {
  for (
    const [api, max, delayMs] of [
      ["ListGroups", 1, 0],
      ["ListGroups", 2, 700],
      ["Metadata", 5, 0],
      ["Metadata", 6, 700],
    ] as const
  ) {
    it(`a throttled ${api} v${max} response delays the next request by ${delayMs} ms`, () => {
      const h = startCluster({}, [{ nodeId: 1, versions: { [api]: { max } } }]).connect(1);
      h.broker(1).injectFault({ kind: "throttle", throttleTimeMs: 700, api });
      expectAbout(h.measure(() => h.requestRefresh().connect(1, 1)), delayMs);
    });
  }
});

describe("The detail of a failed cluster call", () => {
  const explain = (h: ClusterHarness, route: Route) =>
    h.finish(h.call(route, { timeoutMs: 100, retries: 0 }))["detail"];

  it("includes the node's last connection failure with both addresses", () => {
    const h = startCluster().setMode("down", 2);
    const message = expect.stringContaining("b2.test:9092");
    expect(h.finish(h.call({ node: 2 }, { timeoutMs: 1_000 }))).toMatchObject({
      reason: "CALL_TIMEOUT",
      nodeId: 2,
      detail: message,
      connectionFailure: {
        code: "ECONNREFUSED",
        message,
        advertised: { host: "b2.test", port: 9092 },
        dialled: { host: expect.stringMatching(/^10\./), port: 9092 },
      },
    });
  });

  it("describes the state of the connection that the call waited for", () => {
    const h = startCluster({}, [0, 1, 2]).setMode("blackHole", 0).setMode("silent", 1);
    expect(explain(h, LEADER)).toBe(
      'the client is still connecting to node 0 at b0.test:9092, in state "tcp"',
    );
    expect(explain(h, { node: 1 })).toBe("node 1 at b1.test:9092 has not responded to ApiVersions");
    expect(explain(startCluster().setMode("silent"), "any")).toMatch(
      /^node \d .* has not responded to ApiVersions$/,
    );
    expect(explain(h.hold("ListGroups", 2), { node: 2 })).toBe(
      "node 2 at b2.test:9092 has not responded",
    );
  });

  it("lists the connection failures of a pod's members", () => {
    const h = startCluster({}, [1, { nodeId: 2, pod: "blue" }]).setMode("down", 2);
    expect(explain(h, { pod: "blue" })).toContain("b2.test:9092");
  });

  it("includes the error code that the broker returned", () => {
    expect(explain(startCluster().respondWith(1, 6), LEADER))
      .toBe(
        "the last error was NOT_LEADER_OR_FOLLOWER",
      );
  });

  it("names what is missing from the metadata", () => {
    const h = startCluster({}, [1, { nodeId: 2, pod: "blue" }]);
    expect(explain(h, { node: 7 })).toBe("node 7 is not in the metadata, which lists nodes 1, 2");
    expect(explain(h, { leader: "u", partition: 0 })).toContain("topic u is not in the metadata");
    expect(explain(h, { leader: "t", partition: 4 }))
      .toContain("partition t-4 is not in the metadata");
    expect(explain(h, { pod: "red" })).toBe("no broker is in pod red (known pods: blue)");
    expect(explain(new ClusterHarness().setMode("down"), "any"))
      .toMatch(/^the client has no connection.*bootstrap server/);
  });

  it("states whether the coordinator was found", () => {
    const h = startCluster({}, [1]).connect(1).hold("FindCoordinator", 1);
    expect(explain(h, COORDINATOR)).toBe(
      "the coordinator of group g is unknown; node 1 at b1.test:9092 has not responded",
    );
    expect(explain(h.release(1).setMode("blackHole", 1), COORDINATOR))
      .toBe('the client is still connecting to node 1 at b1.test:9092, in state "tcp"');
  });
});
