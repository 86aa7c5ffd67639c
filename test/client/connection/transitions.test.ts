import { describe, expect, it } from "vitest";
import type {
  ConnectionInput,
  ConnectionReport,
  ConnectionState,
} from "../../../codec/client/connection/mod.ts";
import type { CommandResult } from "../../../codec/client/connection/mod.ts";
import type { RedirectDecision } from "../../../codec/client/redirect/mod.ts";
import {
  connectionIn,
  effectTypes,
  type Harness,
  NO_JITTER,
  PLAIN,
  responseFrame,
  withoutSeq,
} from "../../support/connection_harness.ts";
import { stateKey } from "../../support/machine_state.ts";

/** An input and the types of the effects that it causes. A state change is written `from>to`. */
type Row = readonly [what: string, does: (conn: Harness) => unknown, effects: string];

const SEND: ConnectionInput = {
  type: "send",
  id: 9,
  apiKey: 3,
  apiVersion: 1,
  flexible: false,
  body: new Uint8Array(0),
};
const MOVED: ConnectionInput = { type: "retarget", host: "b2.internal", port: 9092 };
const STAYED: ConnectionInput = { type: "retarget", host: "b1.internal", port: 9092, rack: "r2" };

type WithoutAttempt<R> = R extends unknown ? Omit<R, "attempt"> : never;

const command = (input: ConnectionInput) => (conn: Harness): CommandResult => conn.handle(input);
const report = (fields: WithoutAttempt<ConnectionReport>) => (conn: Harness): CommandResult =>
  conn.handle({ attempt: conn.attempt, ...fields } as ConnectionReport);
const timer = (name: string) => (conn: Harness): void => {
  for (let i = 0; i < 9; i++) {
    if (conn.tickAtDeadline().length > 0) return;
  }
  throw new Error(`The ${name} timer emitted no effect`);
};
const reply = (bytes: (conn: Harness) => Uint8Array) => (conn: Harness) =>
  conn.handle({ type: "received", attempt: conn.attempt, bytes: bytes(conn) });

/** Returns the rows that apply in every state. */
function common(state: ConnectionState): Row[] {
  const rows: Row[] = [
    ["throttle", command({ type: "throttle", throttleMs: 10 }), "throttled"],
    ["a throttle of 0 ms", command({ type: "throttle", throttleMs: 0 }), ""],
    ["tick", command({ type: "tick" }), ""],
  ];
  const hasTransport = !["idle", "backoff", "redirecting", "resolving"].includes(state);
  const abort = hasTransport ? "abort " : "";
  const ends = state === "draining" ? "requestFailed closed" : "closed";
  return [...rows, ["close", command({ type: "close" }), `${abort}${state}>closed ${ends}`]];
}

function drainsAsClose(state: ConnectionState): Row[] {
  const [, , effects] = common(state).at(-1)!;
  return [["drain", command({ type: "drain" }), effects]];
}

function resets(state: ConnectionState, abort = "abort "): Row[] {
  const reset = command({ type: "reset", reason: "moved" });
  return [["reset", reset, `${abort}${state}>idle disconnected`]];
}

function live(state: ConnectionState): Row[] {
  const gone = `${state}>backoff disconnected hint`;
  return [
    ["peerClosed", report({ type: "peerClosed" }), gone],
    ["halfClosed", report({ type: "halfClosed" }), `close ${gone}`],
  ];
}

const REDIRECTED = (decision: RedirectDecision | null) => report({ type: "redirected", decision });

const TABLE: Partial<Record<ConnectionState, readonly Row[]>> = {
  idle: [
    ...common("idle"),
    ...drainsAsClose("idle"),
    ["connect", command({ type: "connect" }), "resolve idle>resolving"],
    ["connect asap", command({ type: "connect", asap: true }), "resolve idle>resolving"],
    ["reset", command({ type: "reset", reason: "moved" }), ""],
    ["retarget", command(MOVED), ""],
    ["retarget to the same host", command(STAYED), ""],
  ],
  backoff: [
    ...common("backoff"),
    ...drainsAsClose("backoff"),
    ["connect asap", command({ type: "connect", asap: true }), ""],
    ["the backoff timer", timer("backoff"), "backoff>idle available"],
    ["reset", command({ type: "reset", reason: "moved" }), ""],
    ["retarget", command(MOVED), "backoff>idle"],
    ["retarget to the same host", command(STAYED), ""],
  ],
  redirecting: [
    ...common("redirecting"),
    ...drainsAsClose("redirecting"),
    ...resets("redirecting", ""),
    [
      "redirected keep",
      REDIRECTED({ type: "keep" }),
      "resolve redirecting>resolving redirectDecided",
    ],
    ["redirected null", REDIRECTED(null), "resolve redirecting>resolving redirectDecided"],
    [
      "redirected to a name",
      REDIRECTED({ type: "to", host: "gw.internal" }),
      "resolve redirecting>resolving redirectDecided",
    ],
    [
      "redirected to an address",
      REDIRECTED({ type: "to", host: "127.0.0.1" }),
      "open redirecting>tcp redirectDecided",
    ],
    [
      "redirected to candidates",
      REDIRECTED({ type: "candidates", candidates: [{ port: 1 }, { port: 2 }] }),
      "resolve redirecting>resolving redirectDecided",
    ],
    [
      "redirected reject",
      REDIRECTED({ type: "reject", message: "no" }),
      "redirectDecided redirectRejected redirecting>backoff disconnected hint",
    ],
    [
      "an invalid redirect",
      REDIRECTED({ type: "to", port: 0 }),
      "redirectInvalid redirecting>backoff disconnected",
    ],
    [
      "redirectFailed",
      report({ type: "redirectFailed", message: "threw" }),
      "redirectInvalid redirecting>backoff disconnected",
    ],
    ["the setup timer", timer("setup"), "redirecting>backoff disconnected hint"],
  ],
  resolving: [
    ...common("resolving"),
    ...drainsAsClose("resolving"),
    ...resets("resolving", ""),
    [
      "resolved",
      report({ type: "resolved", addresses: ["10.0.0.1"] }),
      "open resolving>tcp",
    ],
    [
      "an empty DNS result",
      report({ type: "resolved", addresses: [] }),
      "resolving>backoff disconnected hint",
    ],
    [
      "resolveFailed",
      report({ type: "resolveFailed", code: "ENOTFOUND" }),
      "resolving>backoff disconnected hint",
    ],
    ["the setup timer", timer("setup"), "resolving>backoff disconnected hint"],
  ],
  tcp: [
    ...common("tcp"),
    ...drainsAsClose("tcp"),
    ...resets("tcp"),
    ["opened", (conn) => conn.opened(), "write tcp>negotiating"],
    [
      "openFailed",
      report({ type: "openFailed", code: "ECONNREFUSED" }),
      "tcp>backoff disconnected hint",
    ],
    ["peerClosed", report({ type: "peerClosed" }), "tcp>backoff disconnected hint"],
    ["the connect timer", timer("connect"), "abort tcp>backoff disconnected hint"],
  ],
  tls: [
    ...common("tls"),
    ...drainsAsClose("tls"),
    ...resets("tls"),
    ...live("tls"),
    ["secured", report({ type: "secured" }), "write tls>negotiating"],
    [
      "secureFailed",
      report({ type: "secureFailed", code: "EPROTO" }),
      "abort tls>backoff disconnected hint",
    ],
    [
      "a rejected certificate",
      report({ type: "secureFailed", code: "X", authentication: true }),
      "abort tls>backoff disconnected",
    ],
    ["the setup timer", timer("setup"), "abort tls>backoff disconnected hint"],
  ],
  sasl: [
    ...common("sasl"),
    ...drainsAsClose("sasl"),
    ...resets("sasl"),
    ...live("sasl"),
    ["saslToken", saslToken({}), "write"],
    ["saslToken with done", saslToken({ done: true }), "write sasl>negotiating"],
    [
      "saslFailed",
      report({ type: "saslFailed", round: 0, message: "no password" }),
      "abort sasl>backoff disconnected",
    ],
    ["flushed", (conn) => conn.flush(), ""],
    ["a partial frame", reply(() => new Uint8Array(3)), ""],
    ["the setup timer", timer("setup"), "abort sasl>backoff disconnected hint"],
  ],
  negotiating: [
    ...common("negotiating"),
    ...drainsAsClose("negotiating"),
    ...resets("negotiating"),
    ...live("negotiating"),
    ["the ApiVersions response", (conn) => conn.replyVersions(), "negotiating>ready ready"],
    ["UNSUPPORTED_VERSION", (conn) => conn.replyVersions({}, 35, 0), "write"],
    [
      "UNSUPPORTED_VERSION twice",
      (conn) => (conn.replyVersions({}, 35, 0), conn.replyVersions({}, 35, 0)),
      "write abort negotiating>backoff disconnected hint",
    ],
    [
      "another ApiVersions error",
      (conn) => conn.replyVersions({}, 42),
      "abort negotiating>backoff disconnected hint",
    ],
    ["flushed", (conn) => conn.flush(), ""],
    ["the request timer", timer("request"), "abort negotiating>backoff disconnected hint"],
  ],
  ready: [
    ...common("ready"),
    ...resets("ready"),
    ["send", command(SEND), "write"],
    ["a response", (conn) => (conn.send(1), conn.pollAll(), conn.respond(1)), "write response"],
    ["the idle timer with no request in flight", timer("idle"), "close ready>idle disconnected"],
    [
      "drain with no request in flight",
      command({ type: "drain" }),
      "close ready>closed drained closed",
    ],
    [
      "drain with a request in flight",
      (conn) => (conn.send(1), conn.pollAll(), conn.handle({ type: "drain" })),
      "write ready>draining",
    ],
    [
      "peerClosed with no request in flight",
      report({ type: "peerClosed" }),
      "ready>backoff disconnected",
    ],
    [
      "halfClosed with no request in flight",
      report({ type: "halfClosed" }),
      "close ready>backoff disconnected",
    ],
    [
      "peerClosed with a request in flight",
      (conn) => (conn.send(1), conn.pollAll(), conn.report("peerClosed", {})),
      "write ready>backoff requestFailed disconnected hint",
    ],
    [
      "halfClosed with a request in flight",
      (conn) => (conn.send(1), conn.pollAll(), conn.report("halfClosed", {})),
      "write close ready>backoff requestFailed disconnected hint",
    ],
    [
      "fail",
      command({ type: "fail", id: 1, detail: "undecodable" }),
      "abort ready>backoff disconnected hint",
    ],
    [
      "the request timer",
      (conn) => (conn.send(1), conn.pollAll(), timer("request")(conn)),
      "write abort ready>backoff requestFailed disconnected hint",
    ],
    ["flushed", (conn) => conn.flush(), ""],
  ],
  draining: [
    ...common("draining"),
    [
      "the last response",
      (conn) => conn.respond(1),
      "response close draining>closed drained closed",
    ],
    ["the drain timer", timer("drain"), "abort draining>closed requestFailed closed"],
    ["drain again", command({ type: "drain", timeoutMs: 1 }), ""],
    [
      "peerClosed",
      report({ type: "peerClosed" }),
      "draining>closed requestFailed disconnected hint closed",
    ],
    [
      "halfClosed",
      report({ type: "halfClosed" }),
      "close draining>closed requestFailed disconnected hint closed",
    ],
    [
      "fail",
      command({ type: "fail", id: 0, detail: "undecodable" }),
      "abort draining>closed requestFailed disconnected hint closed",
    ],
    [
      "reset",
      command({ type: "reset", reason: "moved" }),
      "abort draining>closed requestFailed disconnected closed",
    ],
    ["flushed", (conn) => conn.flush(), ""],
  ],
};

function saslToken(more: { done?: boolean }): (conn: Harness) => CommandResult {
  return report({ type: "saslToken", round: 0, token: new Uint8Array(3), ...more });
}

describe("Connection transitions", () => {
  for (const [state, rows] of Object.entries(TABLE)) {
    for (const [what, does, effects] of rows) {
      it(`in state ${state}, ${what} emits: ${effects || "nothing"}`, () => {
        const conn = connectionIn(state as ConnectionState);
        expect(conn.state).toBe(state);
        const before = conn.effects.length;
        const result = does(conn);
        conn.pollAll();
        expect(effectTypes(conn.effects.slice(before)).join(" ")).toBe(effects);
        if (result && typeof result === "object" && "ok" in result) expect(result.ok).toBe(true);
      });
    }
  }
});

/** One input of each type. */
const INPUTS: { readonly [type: string]: ConnectionInput } = {
  connect: { type: "connect" },
  send: SEND,
  drain: { type: "drain" },
  close: { type: "close" },
  reset: { type: "reset", reason: "moved" },
  fail: { type: "fail", id: 1, detail: "undecodable" },
  throttle: { type: "throttle", throttleMs: 10 },
  retarget: MOVED,
};

const REPORTS: readonly ConnectionReport[] = [
  { type: "redirected", attempt: 0, decision: null },
  { type: "redirectFailed", attempt: 0, message: "threw" },
  { type: "resolved", attempt: 0, addresses: ["10.0.0.9"] },
  { type: "resolveFailed", attempt: 0, code: "ENOTFOUND" },
  { type: "opened", attempt: 0, remote: "10.0.0.9:9092" },
  { type: "openFailed", attempt: 0, code: "ECONNREFUSED" },
  { type: "secured", attempt: 0 },
  { type: "secureFailed", attempt: 0, code: "EPROTO" },
  { type: "saslToken", attempt: 0, round: 7, token: new Uint8Array(1) },
  { type: "saslFailed", attempt: 0, round: 7, message: "no" },
  { type: "received", attempt: 0, bytes: new Uint8Array(1) },
  { type: "flushed", attempt: 0, writeSeq: 99 },
  { type: "halfClosed", attempt: 0 },
  { type: "peerClosed", attempt: 0 },
];

/**
 * The report types that are valid in each state. The sample SASL round and write number are always
 * invalid.
 */
const EXPECTED: { readonly [state in ConnectionState]?: readonly string[] } = {
  redirecting: ["redirected", "redirectFailed"],
  resolving: ["resolved", "resolveFailed"],
  tcp: ["opened", "openFailed", "peerClosed"],
  tls: ["secured", "secureFailed", "halfClosed", "peerClosed"],
  sasl: ["received", "halfClosed", "peerClosed"],
  negotiating: ["received", "halfClosed", "peerClosed"],
  ready: ["received", "halfClosed", "peerClosed"],
  draining: ["received", "halfClosed", "peerClosed"],
};

const STATES: readonly ConnectionState[] = [
  "idle",
  "backoff",
  "redirecting",
  "resolving",
  "tcp",
  "tls",
  "sasl",
  "negotiating",
  "ready",
  "draining",
  "closed",
];

describe("Connection commands in the wrong state", () => {
  const wrongStates: { readonly [type: string]: readonly ConnectionState[] } = {
    connect: ["redirecting", "resolving", "tcp", "tls", "sasl", "negotiating", "ready", "draining"],
    fail: ["idle", "backoff", "redirecting", "resolving", "tcp", "tls", "sasl", "negotiating"],
    retarget: [
      "redirecting",
      "resolving",
      "tcp",
      "tls",
      "sasl",
      "negotiating",
      "ready",
      "draining",
    ],
  };
  for (const [type, states] of Object.entries(wrongStates)) {
    for (const state of states) {
      it(`rejects ${type} in state ${state} with WRONG_STATE`, () => {
        const conn = connectionIn(state);
        conn.tickAt(0);
        const before = stateKey(conn.machine);
        expect(conn.handle(INPUTS[type]!)).toEqual({ ok: false, reason: "WRONG_STATE" });
        expect(conn.pollAll()).toEqual([]);
        expect(stateKey(conn.machine)).toEqual(before);
      });
    }
  }
  for (const state of STATES.filter((name) => !["ready", "draining", "closed"].includes(name))) {
    it(`rejects send in state ${state} with NOT_READY`, () => {
      const conn = connectionIn(state);
      conn.tickAt(0);
      const before = stateKey(conn.machine);
      expect(conn.handle(SEND)).toEqual({ ok: false, reason: "NOT_READY" });
      expect(stateKey(conn.machine)).toEqual(before);
    });
  }
  it("rejects connect during the backoff and returns when it ends", () => {
    const conn = connectionIn("backoff");
    expect(conn.handle(INPUTS["connect"]!, 49)).toEqual({
      ok: false,
      reason: "BACKOFF",
      untilMs: 50,
    });
    expect(conn.pollAll()).toEqual([]);
  });
  it("rejects send while draining", () => {
    expect(connectionIn("draining").handle(SEND)).toEqual({ ok: false, reason: "DRAINING" });
  });
  for (const type of Object.keys(INPUTS)) {
    it(`rejects ${type} after closing`, () => {
      const conn = connectionIn("closed");
      const before = stateKey(conn.machine);
      expect(conn.handle(INPUTS[type]!)).toEqual({ ok: false, reason: "CLOSED" });
      expect(conn.pollAll()).toEqual([]);
      expect(stateKey(conn.machine)).toEqual(before);
    });
  }
});

describe("Connection unexpected reports", () => {
  for (const [state, expected] of Object.entries(EXPECTED)) {
    for (const input of REPORTS.filter(({ type }) => !expected.includes(type))) {
      it(`treats ${input.type} in state ${state} as a driver error`, () => {
        const conn = connectionIn(state as ConnectionState);
        const effects = conn.step({ ...input, attempt: conn.attempt });
        const abort = ["redirecting", "resolving"].includes(state) ? [] : ["abort"];
        const end = state === "draining"
          ? ["draining>closed", "requestFailed", "disconnected", "hint", "closed"]
          : [`${state}>backoff`, "disconnected", "hint"];
        expect(effectTypes(effects)).toEqual([...abort, ...end]);
        expect(conn.lastEvent("disconnected")).toMatchObject({
          reason: "PROTOCOL_ERROR",
          detail: { code: "DRIVER" },
        });
      });
    }
  }
  it("treats the flush of an unknown write as a driver error", () => {
    const conn = connectionIn("ready");
    conn.report("flushed", { writeSeq: conn.lastAction("write").writeSeq + 1 });
    expect(conn.lastEvent("disconnected").detail.code).toBe("DRIVER");
  });
  it("treats an unrequested SASL token as a driver error", () => {
    const conn = connectionIn("sasl");
    conn.report("saslToken", { round: 1, token: new Uint8Array(0) });
    expect(conn.lastEvent("disconnected").detail.code).toBe("DRIVER");
  });
});

describe("Connection stale reports", () => {
  for (const state of ["idle", "backoff", "closed"] as const) {
    for (const input of REPORTS.filter(({ type }) => type !== "opened")) {
      it(`ignores ${input.type} in state ${state}`, () => {
        const conn = connectionIn(state);
        const attempt = state === "backoff" ? conn.attempt : 1;
        expectStale(conn, { ...input, attempt });
        expect(conn.pollAll()).toEqual([]);
      });
    }
  }
  for (const state of STATES.filter((name) => name !== "closed")) {
    for (const input of REPORTS) {
      it(`keeps state ${state} after ${input.type} from another attempt`, () => {
        const conn = connectionIn(state);
        expectStale(conn, { ...input, attempt: 77 });
        const abort = input.type === "opened" ? [{ type: "abort", attempt: 77 }] : [];
        expect(withoutSeq(conn.pollAll())).toEqual(abort);
      });
    }
  }
  it("emits nothing for a socket that opens after closing", () => {
    const conn = connectionIn("tcp");
    const { attempt } = conn;
    conn.step({ type: "close" });
    expect(conn.step({ type: "opened", attempt, remote: "10.0.0.1:9092" })).toEqual([]);
  });
  it("aborts a socket that opens after its connect timeout", () => {
    const conn = connectionIn("tcp");
    const { attempt } = conn;
    conn.tickAtDeadline();
    expect(withoutSeq(conn.step({ type: "opened", attempt, remote: "10.0.0.1:9092" }))).toEqual([
      { type: "abort", attempt },
    ]);
    expect(conn.state).toBe("backoff");
  });
});

function expectStale(conn: Harness, input: ConnectionReport): void {
  const before = conn.stateWithoutClock;
  expect(conn.handle(input)).toEqual({ ok: true });
  expect(conn.stateWithoutClock).toBe(before);
}

describe("Connection state changes", () => {
  it("starts an attempt when the backoff ends after connect with asap", () => {
    const conn = connectionIn("backoff");
    expect(conn.step({ type: "connect", asap: true }, 10)).toEqual([]);
    expect(withoutSeq(conn.tickAt(50))).toEqual([
      { type: "stateChanged", from: "backoff", to: "idle", cause: expect.any(String) },
      { type: "available" },
      { type: "resolve", attempt: 2, host: "b1.internal", family: "any" },
      { type: "stateChanged", from: "idle", to: "resolving", cause: expect.any(String) },
    ]);
  });
  it("numbers attempts consecutively", () => {
    const conn = connectionIn("backoff");
    conn.tickAtDeadline();
    conn.step({ type: "connect" });
    expect(conn.attempt).toBe(2);
  });
  it("cancels the backoff silently on reset and keeps the failure counts", () => {
    const conn = connectionIn("backoff");
    expect(conn.step({ type: "reset", reason: "moved" })).toEqual([]);
    expect(conn.machine.deadlineMs).toBeUndefined();
    expect(effectTypes(conn.step({ type: "connect" }))).toEqual(["resolve", "idle>resolving"]);
    conn.report("resolveFailed", { code: "ENOTFOUND" });
    expect(conn.lastEvent("disconnected")).toMatchObject({ failedAttempts: 2, setupFailures: 2 });
  });
  it("cancels a queued connect on reset", () => {
    const conn = connectionIn("backoff");
    conn.step({ type: "connect", asap: true });
    conn.step({ type: "reset", reason: "moved" });
    expect(conn.tickAt(1000)).toEqual([]);
  });
  it("fails the requests and returns to idle on reset", () => {
    const conn = connectionIn("ready");
    conn.send(1);
    conn.pollAll();
    expect(withoutSeq(conn.step({ type: "reset", reason: "moved" }))).toEqual([
      { type: "abort", attempt: 1 },
      { type: "stateChanged", from: "ready", to: "idle", cause: expect.any(String) },
      {
        type: "requestFailed",
        id: 1,
        reason: "INVALIDATED",
        sent: "maybe",
        flushed: false,
        timedOut: false,
      },
      {
        type: "disconnected",
        reason: "INVALIDATED",
        phase: "ready",
        detail: {
          message: expect.stringContaining("moved"),
          advertised: { host: "b1.internal", port: 9092 },
          dialled: { host: "10.0.0.1", port: 9092 },
        },
        failedAttempts: 0,
        setupFailures: 0,
        backoffUntilMs: null,
      },
    ]);
    expect(conn.machine.deadlineMs).toBeUndefined();
  });
  it("restarts the idle timer while requests are in flight", () => {
    const conn = connectionIn("ready", { connectionsMaxIdleMs: 100, requestTimeoutMs: 250 });
    conn.send(1);
    conn.pollAll();
    expect(conn.machine.deadlineMs).toBe(100);
    expect(conn.tickAt(100)).toEqual([]);
    expect(conn.machine.deadlineMs).toBe(200);
    expect(conn.tickAt(200)).toEqual([]);
    expect(conn.machine.deadlineMs).toBe(250);
  });
  it("skips the tls state if the socket opens already secured", () => {
    const conn = connectionIn("tcp", { tls: true });
    expect(effectTypes(conn.opened({ secured: true }))).toEqual(["write", "tcp>negotiating"]);
  });
  it("enters sasl when the socket opens with SASL_PLAINTEXT", () => {
    const conn = connectionIn("tcp", { ...NO_JITTER, ...PLAIN });
    expect(effectTypes(conn.opened())).toEqual(["write", "tcp>sasl"]);
  });
  it("delivers a response that arrives just before the broker closes", () => {
    const conn = connectionIn("ready");
    conn.send(1);
    conn.pollAll();
    const whole = responseFrame(1, [5]);
    const part = new Uint8Array([...whole, 0, 0]);
    expect(effectTypes(conn.receive(part))).toEqual(["response"]);
    expect(effectTypes(conn.report("halfClosed", {}))).toEqual([
      "close",
      "ready>backoff",
      "disconnected",
    ]);
  });
});
