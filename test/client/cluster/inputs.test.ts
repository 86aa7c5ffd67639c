import { describe, expect, it } from "vitest";
import { DecodeError, Metadata, OptionsError, parseRedirector } from "kafka-wire";
import { Cluster, readResponse } from "kafka-wire/client-parts";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { ClusterHarness, startCluster } from "../../support/cluster_harness.ts";

const CALL = { type: "call", id: 50, api: ListGroups, message: {}, route: "any" } as const;

describe("A call", () => {
  it("has the request type of its API", () => {
    const cluster = new Cluster({ bootstrapServers: "b1:9092", seed: 1 });
    const call = { ...CALL, api: Metadata };
    expect(cluster.handle({ ...call, message: { topics: [] } }, 0)).toEqual({ ok: true });
    // @ts-expect-error: Metadata has no such field.
    expect(() => cluster.handle({ ...call, message: { topix: 3 } }, 0)).toThrow("unknown field");
    // @ts-expect-error: Valid fields do not hide a misspelt one.
    expect(() => cluster.handle({ ...call, message: { topics: [], allowAutoCreation: true } }, 0))
      .toThrow("unknown field");
  });

  it("has a response that readResponse returns only for the same API", () => {
    const cluster = startCluster();
    cluster.handle(CALL).finish(CALL.id);
    const event = cluster.effects("callCompleted").at(-1)!;
    expect(readResponse(ListGroups, event).groups).toEqual([]);
    expect(() => readResponse(Metadata, event)).toThrow(DecodeError);
  });
});

describe("Cluster.handle with malformed input", () => {
  const REPORT = { attempt: 1, connection: "b:-1/main" };
  const toCalls = (field: string, values: unknown[]) =>
    values.map((value) => ({ ...CALL, [field]: value }));
  const INVALID: { readonly [what: string]: readonly unknown[] } = {
    "an unknown input type": [
      undefined,
      null,
      "tick",
      {},
      { type: "connect" },
      { type: "constructor" },
    ],
    "an invalid call ID": [...toCalls("id", [undefined, -1, 1.5, "1"]), { type: "abortCall" }],
    "an invalid API": toCalls("api", [undefined, 16, { key: 16 }]),
    "an invalid route": toCalls("route", [
      undefined,
      "all",
      {},
      { node: "1" },
      { node: -1 },
      { node: 1, pod: "p" },
      { leader: "t" },
      { leader: "t", partition: 0.5 },
      { coordinator: "x", key: "g" },
      { coordinator: "group" },
      { pod: null },
    ]),
    "invalid retry options": [...toCalls("idempotent", [1]), ...toCalls("retries", [-1, NaN])],
    "an invalid timeout": [...toCalls("timeoutMs", [-1, 0, NaN, Infinity]), {
      type: "drain",
      timeoutMs: "1",
    }],
    "an invalid topic list": [undefined, "t", [1], [""], ["\ud800"], ["x".repeat(10_001)]]
      .flatMap((topics) => ["useTopics", "addTopics"].map((type) => ({ type, topics }))),
    "an invalid redirector": [
      { type: "setRedirector" },
      { type: "setRedirector", redirector: "rules" },
    ],
    "an invalid report": [
      { type: "peerClosed", connection: "b:-1/main" },
      { type: "peerClosed", attempt: 1 },
      { ...REPORT, type: "peerClosed", connection: 1 },
      { ...REPORT, type: "connect" },
      { ...REPORT, type: "received", bytes: "x" },
    ],
  };

  for (const [what, inputs] of Object.entries(INVALID)) {
    it(`throws a TypeError for ${what}, and does not start`, () => {
      const { machine } = new ClusterHarness();
      for (const input of inputs) {
        expect(() => machine.handle(input as never, 1)).toThrow(TypeError);
      }
      expect([machine.poll(), machine.deadlineMs]).toEqual([undefined, undefined]);
    });
  }

  it("names the invalid field and its value in the error", () => {
    const handle = (input: object) => () => new ClusterHarness().submit(input as never);
    expect(handle({ ...CALL, id: "1" }))
      .toThrow('Invalid id in "call" command: expected a non-negative integer, found "1"');
    expect(handle({ ...CALL, route: { leader: "t", partition: -1 } }))
      .toThrow('or { pod }, found { leader: "t", partition: -1 }');
    expect(handle({ type: "peerClosed", attempt: 1 })).toThrow(
      "A report needs the connection field",
    );
  });

  it("throws a RangeError for an invalid time, and does not accept the call", () => {
    const h = new ClusterHarness();
    for (const nowMs of [NaN, Infinity, -Infinity, undefined, "1"]) {
      expect(() => h.machine.handle(CALL, nowMs as number)).toThrow(RangeError);
    }
    expect(h.submit(CALL)).toEqual({ ok: true });
  });

  it("throws an OptionsError for rules that the transport cannot apply, and keeps the old ones", () => {
    const h = startCluster({ transport: { tlsNames: false }, tls: true });
    const redirector = parseRedirector("b1.test => gw.test tls=original");
    expect(() => h.submit({ type: "setRedirector", redirector })).toThrow(OptionsError);
    expect(h.connect(1).dials).toEqual(["n:1/main b1.test:9092"]);
  });
});

describe("Cluster.handle with unexpected input", () => {
  it("rejects a call whose ID is in use", () => {
    const h = startCluster();
    expect([h.submit(CALL), h.submit(CALL)])
      .toEqual([{ ok: true }, { ok: false, reason: "DUPLICATE_ID" }]);
  });

  it("aborts a socket that opens for an old attempt, and ignores other stale reports", () => {
    const h = startCluster().connect(1);
    const stale = { connection: "n:1/main", attempt: 0 };
    h.submit({ ...stale, type: "peerClosed" });
    h.submit({ ...stale, type: "received", bytes: new Uint8Array(9) });
    h.submit({ ...stale, type: "opened", remote: "10.0.0.1:9092" });
    expect(h.poll()).toMatchObject([{ type: "abort", ...stale }]);
    expect(h.servedBy(h.call({ node: 1 }))).toBe(1);
  });

  it("ignores reports for connections that are closed or never existed", () => {
    const h = startCluster();
    for (const connection of ["b:-1/main", "n:99/main", "", "constructor"]) {
      expect(h.submit({ type: "opened", connection, attempt: 1, remote: "x" }))
        .toEqual({ ok: true });
    }
    expect(h.poll()).toEqual([]);
  });

  it("copies the topic list of useTopics", () => {
    const topics = ["t"];
    const h = startCluster().useTopics(topics);
    topics.push("u");
    expect(h.refresh().refreshes.at(-1)!.topics).toEqual(["t"]);
  });
});
