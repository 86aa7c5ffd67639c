import { describe, expect, it } from "vitest";
import type {
  ConnectionOptions,
  ConnectionPhase,
  FailureReason,
} from "../../../codec/client/connection/mod.ts";
import { isRetriable } from "../../../codec/client/connection/mod.ts";
import { parseRedirector } from "../../../codec/client/redirect/mod.ts";
import {
  connectionIn,
  effectTypes,
  type Event,
  Harness,
  NO_JITTER,
  PLAIN,
  readyConnection,
  reconnect,
  SCRAM,
  withoutSeq,
} from "../../support/connection_harness.ts";

const ADDRESSES = ["10.0.0.1", "10.0.0.2", "10.0.0.3"];

/** Returns a connection that is opening the second of three addresses, after one failure. */
function secondAttempt(options: Partial<ConnectionOptions> = {}): Harness {
  const conn = new Harness({ ...NO_JITTER, ...options });
  conn.step({ type: "connect" });
  conn.report("resolved", { addresses: ADDRESSES });
  conn.report("openFailed", { code: "EHOSTUNREACH" });
  conn.tickAtDeadline();
  if (conn.state === "idle") conn.step({ type: "connect" });
  return conn;
}

/** Continues that second attempt up to `state`. */
function secondAttemptIn(state: "tls" | "sasl" | "negotiating" | "ready", options = {}): Harness {
  const more = {
    tls: { tls: true },
    sasl: SCRAM,
    negotiating: {},
    ready: {},
  }[state] as Partial<ConnectionOptions>;
  const conn = secondAttempt({ ...more, ...options });
  conn.opened();
  if (state === "sasl") {
    conn.replyVersions();
    conn.replyHandshake(0, ["SCRAM-SHA-256"]);
  }
  if (state === "ready") conn.replyVersions();
  return conn;
}

function busy(options = {}): Harness {
  const conn = secondAttemptIn("ready", options);
  conn.send(1);
  conn.pollAll();
  return conn;
}

const throwingRedirector = () => {
  throw new Error("threw");
};

/**
 * A way to fail. `traits` lists what follows from it: `retriable`, `counts` as a failed attempt, counts as a
 * `setup` failure, `moves` to the next address, and emits a metadata `hint`.
 */
interface Row {
  readonly what: string;
  readonly reason: FailureReason;
  readonly phase: ConnectionPhase;
  readonly traits: string;
  readonly fails: (options: Partial<ConnectionOptions>) => Harness;
  readonly code?: string;
}

const opening = (code: string) => (options: Partial<ConnectionOptions>) => {
  const conn = secondAttempt(options);
  conn.report("openFailed", { code });
  return conn;
};

const ROWS: readonly Row[] = [
  {
    what: "a rejecting rule",
    reason: "REDIRECT_REJECTED",
    phase: "redirect",
    traits: "retriable counts setup hint",
    fails: (options) => {
      const conn = new Harness({
        ...NO_JITTER,
        ...options,
        redirector: parseRedirector("* => reject"),
      });
      conn.step({ type: "connect" });
      return conn;
    },
  },
  {
    what: "a redirector that throws",
    reason: "REDIRECT_INVALID",
    phase: "redirect",
    traits: "counts setup",
    code: "THREW",
    fails: (options) => {
      const conn = new Harness({ ...NO_JITTER, ...options, redirector: throwingRedirector });
      conn.step({ type: "connect" });
      return conn;
    },
  },
  ...["ENOTFOUND", "EAI_AGAIN"].map((code): Row => ({
    what: `resolveFailed ${code}`,
    reason: "DNS_FAILED",
    phase: "resolve",
    traits: "retriable counts setup hint",
    code,
    fails: (options) => {
      const conn = connectionIn("resolving", options);
      conn.report("resolveFailed", { code, temporary: code === "EAI_AGAIN" });
      return conn;
    },
  })),
  ...(
    [
      ["ECONNREFUSED", "CONNECT_REFUSED"],
      ["ConnectionRefused", "CONNECT_REFUSED"],
      ["ECONNRESET", "PEER_RESET"],
      ["ConnectionReset", "PEER_RESET"],
      ["EHOSTUNREACH", "UNREACHABLE"],
      ["ETIMEDOUT", "UNREACHABLE"],
      ["EPIPE", "UNREACHABLE"],
      ["whatever", "UNREACHABLE"],
    ] as const
  ).map(([code, reason]): Row => ({
    what: `openFailed ${code}`,
    reason,
    phase: "tcp",
    traits: "retriable counts setup moves hint",
    code,
    fails: opening(code),
  })),
  ...(
    [
      [undefined, "PEER_CLOSED"],
      ["ECONNRESET", "PEER_RESET"],
      ["ConnectionReset", "PEER_RESET"],
      ["EPIPE", "PEER_RESET"],
      ["whatever", "PEER_CLOSED"],
    ] as const
  ).flatMap(([code, reason]): Row[] => [
    {
      what: `peerClosed (${code ?? "no code"}) while opening`,
      reason,
      phase: "tcp",
      traits: "retriable counts setup moves hint",
      ...(code !== undefined && { code }),
      fails: (options) => {
        const conn = secondAttempt(options);
        conn.report("peerClosed", code === undefined ? {} : { code });
        return conn;
      },
    },
    {
      what: `peerClosed (${code ?? "no code"}) in sasl`,
      reason,
      phase: "sasl",
      traits: "retriable counts setup moves hint",
      ...(code !== undefined && { code }),
      fails: (options) => {
        const conn = secondAttemptIn("sasl", options);
        conn.report("peerClosed", code === undefined ? {} : { code });
        return conn;
      },
    },
    {
      what: `peerClosed (${code ?? "no code"}) in negotiating`,
      reason,
      phase: "negotiating",
      traits: "retriable counts hint",
      ...(code !== undefined && { code }),
      fails: (options) => {
        const conn = secondAttemptIn("negotiating", options);
        conn.report("peerClosed", code === undefined ? {} : { code });
        return conn;
      },
    },
    {
      what: `peerClosed (${code ?? "no code"}) in ready`,
      reason,
      phase: "ready",
      traits: "retriable counts hint",
      ...(code !== undefined && { code }),
      fails: (options) => {
        const conn = busy(options);
        conn.report("peerClosed", code === undefined ? {} : { code });
        return conn;
      },
    },
  ]),
  {
    what: "a connect timeout",
    reason: "CONNECT_TIMEOUT",
    phase: "tcp",
    traits: "retriable counts setup moves hint",
    fails: (options) => {
      const conn = secondAttempt(options);
      conn.tickAtDeadline();
      return conn;
    },
  },
  {
    what: "a setup timeout in tcp",
    reason: "SETUP_TIMEOUT",
    phase: "tcp",
    traits: "retriable counts setup moves hint",
    fails: (options) => {
      const conn = secondAttempt({ ...options, connectTimeoutMs: null });
      conn.tickAtDeadline();
      return conn;
    },
  },
  {
    what: "a setup timeout in tls",
    reason: "SETUP_TIMEOUT",
    phase: "tls",
    traits: "retriable counts setup moves hint",
    fails: (options) => {
      const conn = secondAttemptIn("tls", options);
      conn.tickAtDeadline();
      return conn;
    },
  },
  {
    what: "secureFailed",
    reason: "TLS_HANDSHAKE",
    phase: "tls",
    traits: "retriable counts setup moves hint",
    code: "EPROTO",
    fails: (options) => {
      const conn = secondAttemptIn("tls", options);
      conn.report("secureFailed", { code: "EPROTO" });
      return conn;
    },
  },
  {
    what: "a rejected certificate",
    reason: "TLS_IDENTITY",
    phase: "tls",
    traits: "counts setup",
    code: "CERT",
    fails: (options) => {
      const conn = secondAttemptIn("tls", options);
      conn.report("secureFailed", { code: "CERT", authentication: true });
      return conn;
    },
  },
  {
    what: "an unsupported SASL mechanism",
    reason: "SASL_UNSUPPORTED",
    phase: "sasl",
    traits: "counts setup",
    code: "ERROR_33",
    fails: (options) => {
      const conn = secondAttempt({ ...options, ...PLAIN });
      conn.opened();
      conn.replyVersions();
      conn.replyHandshake(33, []);
      return conn;
    },
  },
  {
    what: "wrong credentials",
    reason: "AUTH_FAILED",
    phase: "sasl",
    traits: "counts setup",
    code: "ERROR_58",
    fails: (options) => {
      const conn = secondAttempt({ ...options, ...PLAIN });
      conn.opened();
      conn.replyVersions();
      conn.replyHandshake();
      conn.replyToken({ errorCode: 58 });
      return conn;
    },
  },
  {
    what: "an ApiVersions error",
    reason: "NEGOTIATION_FAILED",
    phase: "negotiating",
    traits: "retriable counts hint",
    code: "ERROR_42",
    fails: (options) => {
      const conn = secondAttemptIn("negotiating", options);
      conn.replyVersions({}, 42);
      return conn;
    },
  },
  {
    what: "a request timeout",
    reason: "REQUEST_TIMEOUT",
    phase: "ready",
    traits: "retriable counts hint",
    fails: (options) => {
      const conn = busy(options);
      conn.tickAtDeadline();
      return conn;
    },
  },
  {
    what: "an ApiVersions timeout",
    reason: "REQUEST_TIMEOUT",
    phase: "negotiating",
    traits: "retriable counts hint",
    fails: (options) => {
      const conn = secondAttemptIn("negotiating", options);
      conn.tickAtDeadline();
      return conn;
    },
  },
  {
    what: "the broker closing an idle connection",
    reason: "PEER_IDLE_CLOSE",
    phase: "ready",
    traits: "retriable",
    fails: (options) => {
      const conn = secondAttemptIn("ready", options);
      conn.report("peerClosed", {});
      return conn;
    },
  },
  {
    what: "an unsolicited response",
    reason: "PROTOCOL_ERROR",
    phase: "ready",
    traits: "retriable counts hint",
    code: "UNSOLICITED",
    fails: (options) => {
      const conn = secondAttemptIn("ready", options);
      conn.respond(77);
      return conn;
    },
  },
  {
    what: "an unsolicited response during SASL",
    reason: "PROTOCOL_ERROR",
    phase: "sasl",
    traits: "retriable counts setup hint",
    code: "UNSOLICITED",
    fails: (options) => {
      const conn = secondAttemptIn("sasl", options);
      conn.respond(77);
      return conn;
    },
  },
];

const has = (row: Row, trait: string) => row.traits.split(" ").includes(trait);
const earlierFailures = (conn: Harness) => conn.allOf("disconnected").length - 1;

describe("Connection failure handling", () => {
  for (const row of ROWS) {
    const { what, reason, phase, code, fails } = row;
    it(`reports ${reason} for ${what}`, () => {
      const conn = fails({});
      const lost = conn.lastEvent("disconnected");
      const earlier = phase === "ready" ? 0 : earlierFailures(conn);
      const failedAttempts = earlier + (has(row, "counts") ? 1 : 0);
      const setupFailures = has(row, "setup") ? earlier + 1 : 0;
      expect(lost).toMatchObject({
        reason,
        phase,
        failedAttempts,
        setupFailures,
        backoffUntilMs: conn.now + 50,
        detail: { advertised: { host: "b1.internal", port: 9092 } },
      });
      expect(lost.detail.code).toBe(code);
      expect(lost.detail.message).toMatch(
        /^advertised b1\.internal:9092(, dialled 10\.0\.0\.[12]:9092)?: ./,
      );
      expect(conn.state).toBe("backoff");
    });
    it(`${has(row, "hint") ? "suggests" : "does not suggest"} a metadata refresh after ${what}`, () => {
      const conn = fails({});
      const after = conn.effects.slice(
        conn.effects.lastIndexOf(conn.lastEvent("disconnected")) + 1,
      );
      const hint = { type: "hint", kind: "requestMetadata", urgent: phase === "ready" };
      expect(withoutSeq(after)).toEqual(has(row, "hint") ? [hint] : []);
    });
    it(`${has(row, "retriable") ? "can" : "cannot"} be retried after ${what}`, () => {
      expect(isRetriable(reason)).toBe(has(row, "retriable"));
    });
    if (phase !== "redirect" && phase !== "resolve") {
      it(`${has(row, "moves") ? "moves" : "does not move"} to the next address after ${what}`, () => {
        const conn = fails({});
        conn.tickAtDeadline();
        conn.step({ type: "connect" });
        const past = phase === "ready" || phase === "negotiating";
        if (past) {
          // After setup, a failure discards the resolved addresses.
          expect(conn.state).toBe("resolving");
        } else {
          const address = has(row, "moves") ? "10.0.0.3" : "10.0.0.2";
          expect(conn.lastAction("open").address).toBe(address);
        }
      });
    }
  }
  it("reports CLUSTER_MISMATCH with both hints for REBOOTSTRAP_REQUIRED", () => {
    const conn = secondAttemptIn("negotiating");
    conn.replyVersions({}, 129);
    expect(conn.lastEvent("disconnected")).toMatchObject({
      reason: "CLUSTER_MISMATCH",
      phase: "negotiating",
      failedAttempts: 2,
      setupFailures: 0,
    });
    expect(conn.allOf("hint").slice(-2).map(({ kind, urgent }) => [kind, urgent])).toEqual([
      ["requestMetadata", false],
      ["misrouted", true],
    ]);
  });
  it("does not count a reset command or an idle timeout as a failure, and does not back off", () => {
    const reset = secondAttemptIn("negotiating");
    reset.step({ type: "reset", reason: "moved" });
    expect(reset.lastEvent("disconnected")).toMatchObject({
      reason: "INVALIDATED",
      failedAttempts: 1,
      setupFailures: 1,
      backoffUntilMs: null,
    });
    const idle = secondAttemptIn("ready");
    idle.tickAtDeadline();
    expect(idle.lastEvent("disconnected")).toMatchObject({
      reason: "IDLE_EXPIRED",
      failedAttempts: 0,
      setupFailures: 0,
      backoffUntilMs: null,
    });
  });
});

describe("Connection effects of a failure", () => {
  it("are ordered as action, state change, failed requests, disconnected and hint", () => {
    const conn = readyConnection({ ...NO_JITTER });
    for (const id of [5, 3, 4]) conn.sendAndFlush(id);
    const effects = conn.tickAtDeadline();
    expect(effectTypes(effects)).toEqual([
      "abort",
      "ready>backoff",
      "requestFailed",
      "requestFailed",
      "requestFailed",
      "disconnected",
      "hint",
    ]);
    expect(conn.allOf("requestFailed").map(({ id }) => id)).toEqual([5, 3, 4]);
    const numbers = effects.map(({ seq }) => seq);
    expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
  });
  for (const state of ["tls", "sasl", "negotiating", "ready"] as const) {
    it(`begin with aborting the socket in state ${state}`, () => {
      const conn = connectionIn(state);
      const [first] = conn.report("opened", { remote: "10.0.0.1:9092" });
      expect(withoutSeq([first!])).toEqual([{ type: "abort", attempt: 1 }]);
    });
  }
  it("include no requestFailed for the connection's own requests", () => {
    for (const state of ["tcp", "tls", "sasl", "negotiating"] as const) {
      const conn = connectionIn(state);
      conn.report("peerClosed", {});
      expect(conn.allOf("requestFailed")).toEqual([]);
      expect(conn.allOf("disconnected").length).toBe(1);
    }
  });
});

describe("Connection requests in flight", () => {
  const ENDS:
    readonly (readonly [string, (conn: Harness) => void, Partial<Event<"requestFailed">>])[] = [
      ["peerClosed", (conn) => conn.report("peerClosed", {}), { reason: "PEER_CLOSED" }],
      ["EPIPE", (conn) => conn.report("peerClosed", { code: "EPIPE" }), { reason: "PEER_RESET" }],
      ["halfClosed", (conn) => conn.report("halfClosed", {}), { reason: "PEER_CLOSED" }],
      [
        "a wrong correlation ID",
        (conn) => conn.respond(77),
        { reason: "CONNECTION_LOST", cause: "PROTOCOL_ERROR" },
      ],
      [
        "fail",
        (conn) => conn.step({ type: "fail", id: 0, detail: "x" }),
        { reason: "CONNECTION_LOST", cause: "PROTOCOL_ERROR" },
      ],
      [
        "a driver error",
        (conn) => conn.report("secured", {}),
        { reason: "CONNECTION_LOST", cause: "PROTOCOL_ERROR" },
      ],
      ["close", (conn) => conn.step({ type: "close" }), { reason: "LOCAL_CLOSE" }],
      ["reset", (conn) => conn.step({ type: "reset", reason: "x" }), { reason: "INVALIDATED" }],
      ["drain", (conn) => conn.step({ type: "drain", timeoutMs: 0 }), { reason: "DRAIN_TIMEOUT" }],
    ];
  for (const [what, ends, outcome] of ENDS) {
    it(`fail in order with ${outcome.reason} after ${what}`, () => {
      const conn = readyConnection({ ...NO_JITTER });
      for (const id of [3, 1, 2]) conn.sendAndFlush(id);
      ends(conn);
      expect(withoutSeq(conn.allOf("requestFailed"))).toEqual([3, 1, 2].map((id) => ({
        type: "requestFailed",
        id,
        sent: "maybe",
        flushed: true,
        timedOut: false,
        ...outcome,
      })));
    });
  }
  it("have exactly one outcome each, however the connection ends", () => {
    for (const [, ends] of ENDS) {
      const conn = readyConnection({ ...NO_JITTER });
      for (const id of [1, 2, 3]) conn.sendAndFlush(id);
      conn.respond(1);
      ends(conn);
      while (conn.machine.deadlineMs !== undefined) conn.tickAtDeadline();
      const settled = [...conn.allOf("response"), ...conn.allOf("requestFailed")];
      expect(settled.map(({ id }) => id)).toEqual([1, 2, 3]);
    }
  });
});

describe("Connection recovery", () => {
  it("ignores bytes that arrive after a reset, a disconnect or a close", () => {
    const ends: readonly ((conn: Harness) => void)[] = [
      (conn) => conn.step({ type: "reset", reason: "x" }),
      (conn) => conn.report("peerClosed", {}),
      (conn) => conn.step({ type: "close" }),
    ];
    const states = ends.map((end) => {
      const conn = readyConnection(NO_JITTER);
      conn.send(1);
      conn.pollAll();
      end(conn);
      const before = conn.effects.length;
      conn.report("received", { bytes: new Uint8Array(9) });
      expect(conn.effects.length).toBe(before);
      expect(conn.allOf("requestFailed").length).toBe(1);
      return conn.state;
    });
    expect(states).toEqual(["idle", "backoff", "closed"]);
  });
  it("becomes ready when the broker returns after twelve refused attempts", () => {
    const conn = new Harness({});
    conn.step({ type: "connect", asap: true });
    for (let n = 0; n < 12; n++) {
      if (conn.state === "resolving") conn.report("resolved", { addresses: ADDRESSES });
      conn.report("openFailed", { code: "ECONNREFUSED" });
      expect(conn.handle({ type: "connect", asap: true })).toEqual({ ok: true });
      conn.tickAtDeadline();
    }
    if (conn.state === "resolving") conn.report("resolved", { addresses: ADDRESSES });
    conn.opened();
    conn.replyVersions();
    expect(conn.state).toBe("ready");
  });
});

describe("Connection after a disconnect", () => {
  it("rejects requests although it still knows the broker's versions", () => {
    const conn = readyConnection(NO_JITTER);
    conn.report("peerClosed", {});
    expect(conn.send(1)).toEqual({ ok: false, reason: "NOT_READY" });
  });
  it("stops the idle timer", () => {
    const conn = readyConnection({ ...NO_JITTER, connectionsMaxIdleMs: 20 });
    conn.report("peerClosed", {});
    expect(conn.machine.deadlineMs).toBe(50);
    expect(effectTypes(conn.tickAt(100))).toEqual(["backoff>idle", "available"]);
    expect(conn.machine.deadlineMs).toBeUndefined();
  });
  it("continues the numbering of effects and writes", () => {
    const conn = readyConnection(NO_JITTER);
    conn.report("peerClosed", {});
    reconnect(conn);
    expect(conn.effects.map(({ seq }) => seq)).toEqual(conn.effects.map((_, i) => i));
    expect(conn.lastAction("write").writeSeq).toBe(1);
  });
});
