import { describe, expect, it } from "vitest";
import { parseRedirector } from "kafka-wire";
import { type FailureReason, isRetriable } from "kafka-wire/client-parts";
import {
  ConnectionHarness,
  dial,
  type Effect,
  inFlight,
  openConnection,
  type Options,
  SCRAM,
  withoutSeq,
} from "../../support/connection_harness.ts";

type ConnectionPhase = Effect<"disconnected">["phase"];

const ADDRESSES = ["10.0.0.1", "10.0.0.2"];
const PHASE_OPTIONS: Partial<Record<ConnectionPhase, Options>> = {
  redirect: { redirector: () => Promise.resolve(null) },
  tls: { tls: true },
  sasl: SCRAM,
};

/** Returns a connection in its first attempt. In `ready`, a request is in flight. */
function connectionIn(phase: ConnectionPhase, options: Options = {}): ConnectionHarness {
  const conn = new ConnectionHarness({ ...PHASE_OPTIONS[phase], ...options });
  conn.step({ type: "connect" });
  if (phase === "redirect" || phase === "resolve") return conn;
  conn.report("resolved", { addresses: ADDRESSES });
  if (phase !== "tcp") conn.opened();
  if (phase === "sasl" || phase === "ready") conn.replyVersions();
  if (phase === "sasl") conn.replyHandshake();
  if (phase === "ready") conn.sendAndFlush(1);
  return conn;
}

type Act = (conn: ConnectionHarness) => unknown;

const waits: Act = (conn) => conn.tickAtDeadline();
const closes = (code?: string): Act => (conn) => conn.report("peerClosed", code ? { code } : {});
const openFails = (code: string): Act => (conn) => conn.report("openFailed", { code });
const halfCloses: Act = (conn) => conn.report("halfClosed", {});
const rejectsToken = (errorCode: number): Act => (conn) => {
  conn.report("saslToken", { round: 0, token: Uint8Array.of(1) });
  conn.replyToken({ errorCode });
};

/**
 * The ways to fail, by phase. The last column has the action on the socket, whether the failure is
 * `fatal`, whether the next attempt `moves` to the next address, and whether there is a metadata `hint`.
 */
const FAILURES: Record<string, readonly (readonly [string, Act, FailureReason, string])[]> = {
  redirect: [
    ["a timeout", waits, "SETUP_TIMEOUT", "hint"],
    [
      "a rejected promise",
      (c) => c.report("redirectFailed", { message: "" }),
      "REDIRECT_FAILED",
      "",
    ],
    [
      "an invalid decision",
      (c) => c.report("redirected", { decision: { type: "to", port: 0 } }),
      "REDIRECT_INVALID",
      "fatal",
    ],
    [
      "a rejection",
      (c) => c.report("redirected", { decision: { type: "reject", message: "" } }),
      "REDIRECT_REJECTED",
      "hint",
    ],
  ],
  resolve: [
    ["a timeout", waits, "SETUP_TIMEOUT", "hint"],
    ["an error", (c) => c.report("resolveFailed", { code: "EAI_AGAIN" }), "DNS_FAILED", "hint"],
    ["no addresses", (c) => c.report("resolved", { addresses: [] }), "DNS_FAILED", "hint"],
  ],
  tcp: [
    ["a timeout", waits, "CONNECT_TIMEOUT", "abort moves hint"],
    ["ECONNREFUSED", openFails("ECONNREFUSED"), "CONNECT_REFUSED", "moves hint"],
    ["ConnectionRefused", openFails("ConnectionRefused"), "CONNECT_REFUSED", "moves hint"],
    ["ECONNRESET", openFails("ECONNRESET"), "PEER_RESET", "moves hint"],
    ["ConnectionReset", openFails("ConnectionReset"), "PEER_RESET", "moves hint"],
    ["ENOTFOUND", openFails("ENOTFOUND"), "DNS_FAILED", "moves hint"],
    ["a tunnel's timeout", openFails("CLOSE_4504"), "CONNECT_TIMEOUT", "moves hint"],
    ["EHOSTUNREACH", openFails("EHOSTUNREACH"), "UNREACHABLE", "moves hint"],
    ["EPIPE", openFails("EPIPE"), "UNREACHABLE", "moves hint"],
    ["a close", closes(), "PEER_CLOSED", "moves hint"],
    [
      "an unsupported action",
      (c) => c.report("unsupported", { code: "NO_TLS", message: "no TLS" }),
      "DIALER_UNSUPPORTED",
      "abort fatal",
    ],
  ],
  tls: [
    ["a timeout", waits, "SETUP_TIMEOUT", "abort moves hint"],
    ["a half close", halfCloses, "PEER_CLOSED", "close moves hint"],
    [
      "EPROTO",
      (c) => c.report("secureFailed", { code: "EPROTO" }),
      "TLS_HANDSHAKE",
      "abort moves hint",
    ],
    [
      "a rejected certificate",
      (c) => c.report("secureFailed", { code: "CERT", authentication: true }),
      "TLS_IDENTITY",
      "abort fatal",
    ],
  ],
  sasl: [
    ["a timeout", waits, "SETUP_TIMEOUT", "abort moves hint"],
    ["a close", closes(), "PEER_CLOSED", "moves hint"],
    ["a reset", closes("ECONNRESET"), "PEER_RESET", "moves hint"],
    ["an unsupported mechanism", rejectsToken(33), "SASL_UNSUPPORTED", "abort fatal"],
    ["wrong credentials", rejectsToken(58), "AUTH_FAILED", "abort fatal"],
    ["an unsolicited response", (c) => c.respond(77), "PROTOCOL_ERROR", "abort hint"],
    [
      "an outage of the token provider",
      (c) => c.report("saslFailed", { round: 0, message: "down", retriable: true }),
      "TOKEN_UNAVAILABLE",
      "abort",
    ],
  ],
  negotiating: [
    ["a timeout", waits, "REQUEST_TIMEOUT", "abort hint"],
    ["a close", closes(), "PEER_CLOSED", "hint"],
    ["an error", (c) => c.replyVersions({}, 42), "NEGOTIATION_FAILED", "abort hint"],
  ],
  ready: [
    ["a timeout", waits, "REQUEST_TIMEOUT", "abort hint"],
    ["a close", closes(), "PEER_CLOSED", "hint"],
    [
      "a close during a probe",
      (c) => (c.respond(1), c.step({ type: "probe" }), closes()(c)),
      "PEER_IDLE_CLOSE",
      "",
    ],
    ["a second opened report", (c) => c.opened(), "PROTOCOL_ERROR", "abort hint"],
    ["an unknown error", closes("whatever"), "PEER_CLOSED", "hint"],
    ["a half close", halfCloses, "PEER_CLOSED", "close hint"],
    ["ConnectionReset", closes("ConnectionReset"), "PEER_RESET", "hint"],
    ["EPIPE", closes("EPIPE"), "PEER_RESET", "hint"],
    ["a close while idle", (c) => (c.respond(1), closes("EPIPE")(c)), "PEER_IDLE_CLOSE", ""],
    ["a half close while idle", (c) => (c.respond(1), halfCloses(c)), "PEER_IDLE_CLOSE", "close"],
    [
      "an unknown flush",
      (c) => c.report("flushed", { writeSeq: 9 }),
      "PROTOCOL_ERROR",
      "abort hint",
    ],
    [
      "denied access",
      (c) => c.step({ type: "fail", id: 1, detail: "denied", errorCode: 31 }),
      "AUTH_FAILED",
      "abort fatal",
    ],
  ],
};

describe("Connection failures", () => {
  for (const [phase, rows] of Object.entries(FAILURES)) {
    for (const [what, act, reason, consequences] of rows) {
      it(`are ${reason} for ${what} in phase ${phase}`, () => {
        const conn = connectionIn(phase as ConnectionPhase);
        act(conn);
        expect(conn.allOf("disconnected")).toMatchObject([{ reason, phase }]);
        expect(conn.last("disconnected").detail.message)
          .toMatch(/^advertised b1\.internal:9092(, dialled 10\.0\.0\.1:9092)?: ./);
        expect(conn.state).toBe("backoff");
        conn.tickAtDeadline();
        conn.step({ type: "connect" });
        const observed = {
          abort: conn.allOf("abort").length > 0,
          close: conn.allOf("close").length > 0,
          fatal: !isRetriable(reason),
          moves: conn.allOf("open")[1]?.address === ADDRESSES[1],
          hint: conn.allOf("hint").length > 0,
        };
        expect(Object.entries(observed).flatMap(([name, isSet]) => isSet ? name : []).join(" "))
          .toBe(consequences);
        // After setup, a failure discards the resolved addresses.
        if (phase === "negotiating" || phase === "ready") expect(conn.state).toBe("resolving");
      });
    }
  }
  it("carry the platform's code or the broker's error code", () => {
    const detailOf = (phase: ConnectionPhase, act: Act) => {
      const conn = connectionIn(phase);
      act(conn);
      const { code, errorCode } = conn.last("disconnected").detail;
      return [code, errorCode];
    };
    expect(detailOf("tcp", openFails("ETIMEDOUT"))).toEqual(["ETIMEDOUT", undefined]);
    expect(detailOf("ready", closes("EPIPE"))).toEqual(["EPIPE", undefined]);
    expect(detailOf("resolve", (c) => c.report("resolveFailed", { code: "X" }))[0]).toBe("X");
    expect(detailOf("tls", (c) => c.report("unsupported", { code: "X", message: "" }))[0]).toBe(
      "X",
    );
    expect(detailOf("sasl", rejectsToken(58))).toEqual([undefined, 58]);
    expect(detailOf("negotiating", (c) => c.replyVersions({}, -1))).toEqual([undefined, -1]);
  });
  it("name the node, the advertised address, the dialled address and the timeout", () => {
    const conn = dial(
      new ConnectionHarness({ nodeId: 3, redirector: parseRedirector("* => 127.0.0.1:1") }),
    );
    conn.tickAtDeadline();
    expect(conn.last("disconnected").detail).toEqual({
      message:
        "node 3 advertised b1.internal:9092, dialled 127.0.0.1:1: connect timed out after 5000 ms",
      isRedirected: true,
      connectionProblem: "connect timed out after 5000 ms",
      advertised: { host: "b1.internal", port: 9092 },
      dialled: { host: "127.0.0.1", port: 1 },
    });
  });
  it("do not call the address of a bootstrap server advertised", () => {
    const conn = new ConnectionHarness({ purpose: "bootstrap", host: "10.0.0.1" });
    openFails("ECONNREFUSED")(dial(conn));
    expect(conn.last("disconnected").detail.message)
      .toBe("bootstrap server 10.0.0.1:9092: cannot connect: ECONNREFUSED");
  });
  it("name both addresses if only their ports differ", () => {
    const conn = new ConnectionHarness({
      host: "10.0.0.1",
      redirector: () => ({ type: "to", port: 19_092 }),
    });
    openFails("ECONNREFUSED")(dial(conn));
    expect(conn.last("disconnected").detail.message)
      .toBe("advertised 10.0.0.1:9092, dialled 10.0.0.1:19092: cannot connect: ECONNREFUSED");
  });
});

describe("Connection requests in flight", () => {
  const LOST = { reason: "CONNECTION_LOST", cause: "PROTOCOL_ERROR" };
  const ENDS: readonly (readonly [string, Act, object])[] = [
    ["peerClosed", closes(), { reason: "PEER_CLOSED" }],
    ["EPIPE", closes("EPIPE"), { reason: "PEER_RESET" }],
    ["a wrong correlation ID", (c) => c.respond(2), LOST],
    ["fail", (c) => c.step({ type: "fail", id: 0, detail: "x" }), LOST],
    ["close", (c) => c.step({ type: "close" }), { reason: "LOCAL_CLOSE" }],
    ["reset", (c) => c.step({ type: "reset", reason: "x" }), { reason: "INVALIDATED" }],
    ["drain", (c) => c.step({ type: "drain", timeoutMs: 0 }), { reason: "DRAIN_TIMEOUT" }],
    ["their timeout", waits, { reason: "REQUEST_TIMEOUT", timedOut: true }],
  ];
  for (const [what, end, outcome] of ENDS) {
    it(`fail in order after ${what}`, () => {
      const conn = inFlight(2);
      conn.send(3);
      conn.pollAll();
      end(conn);
      const failed = { type: "requestFailed", sent: "maybe", timedOut: false, ...outcome };
      expect(withoutSeq(conn.allOf("requestFailed")))
        .toEqual([1, 2, 3].map((id) => ({ ...failed, id, flushed: id < 3 })));
    });
  }
  it("names the timeout that has expired, and not that of an older request", () => {
    const conn = inFlight(1);
    conn.sendAndFlush(2, { timeoutMs: 70 });
    conn.tickAtDeadline();
    expect(conn.last("disconnected").detail.message).toContain("timed out after 70 ms");
  });
});

describe("Connection commands in the wrong state", () => {
  const WRONG_STATE = { ok: false, reason: "WRONG_STATE" };

  it("are rejected while it connects", () => {
    const conn = connectionIn("tcp");
    expect(conn.send(1)).toEqual({ ok: false, reason: "NOT_READY" });
    expect(conn.handle({ type: "connect", asap: true })).toEqual(WRONG_STATE);
    expect(conn.handle({ type: "probe" })).toEqual(WRONG_STATE);
    expect(conn.handle({ type: "retarget", host: "b2", port: 9092 })).toEqual(WRONG_STATE);
    expect(conn.handle({ type: "fail", id: 1, detail: "invalid" })).toEqual(WRONG_STATE);
    expect(conn.pollAll()).toEqual([]);
  });
  it("are rejected while it waits for a response", () => {
    const conn = inFlight(1);
    expect(conn.handle({ type: "probe" })).toEqual(WRONG_STATE);
    conn.step({ type: "drain" });
    expect(conn.send(2)).toEqual({ ok: false, reason: "DRAINING" });
  });
  it("report no disconnect or change of state while it is idle", () => {
    const conn = new ConnectionHarness();
    expect(conn.step({ type: "reset", reason: "test" })).toEqual([]);
    expect(conn.step({ type: "retarget", host: "b2", port: 9092 })).toEqual([]);
  });
});

describe("Connection with the runtime's error code as it is", () => {
  const STARTS = {
    resolveFailed() {
      const conn = new ConnectionHarness({ host: "b1.test" });
      conn.step({ type: "connect" });
      return conn;
    },
    openFailed: () => dial(new ConnectionHarness()),
    secureFailed: () => openConnection({ tls: true }),
    peerClosed: () => inFlight(1),
  };
  for (const type of Object.keys(STARTS) as (keyof typeof STARTS)[]) {
    it(`reports a number in ${type} as a string`, () => {
      const conn = STARTS[type]();
      conn.report(type, { code: 0 });
      expect(conn.last("disconnected").detail.code).toBe("0");
    });
  }

  it("reports an error without a code as UNKNOWN", () => {
    const conn = STARTS.openFailed();
    conn.report("openFailed", { code: undefined });
    expect(conn.last("disconnected").detail.message).toMatch(/cannot connect: UNKNOWN$/);
  });

  it("reports no code for a socket that closes without an error", () => {
    const conn = STARTS.peerClosed();
    conn.report("peerClosed", {});
    expect(conn.last("disconnected").detail.code).toBeUndefined();
  });

  it("ignores the error with which an aborted attempt ends", () => {
    const conn = STARTS.openFailed();
    conn.tickAtDeadline();
    const { code } = new DOMException("Aborted", "AbortError");
    expect(conn.report("openFailed", { code })).toEqual([]);
  });
});
