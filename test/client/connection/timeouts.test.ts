import { describe, expect, it } from "vitest";
import type { ConnectionOptions, ConnectionPhase } from "../../../codec/client/connection/mod.ts";
import {
  backoffConnection,
  connectionIn,
  effectTypes,
  Harness,
  NO_JITTER,
  openingConnection,
  plainConnection,
  reconnect,
  withoutSeq,
} from "../../support/connection_harness.ts";

/** Returns an idle connection whose last `n` attempts failed in DNS. */
function afterFailures(n: number, options: Partial<ConnectionOptions>): Harness {
  const conn = new Harness(options);
  for (let i = 0; i < n; i++) {
    conn.step({ type: "connect" });
    conn.report("resolveFailed", { code: "ENOTFOUND" });
    conn.tickAtDeadline();
  }
  return conn;
}

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16];

describe("Connection timers", () => {
  it("start the connect timeout when the socket is opened, not before DNS", () => {
    const conn = connectionIn("resolving");
    conn.now = 100;
    conn.report("resolved", { addresses: ["10.0.0.1"] });
    expect(conn.nextTimer).toEqual({ timer: "connectTimeout", deadlineMs: 5_100 });
  });
  it("start the setup timeout when the attempt begins", () => {
    const conn = new Harness(NO_JITTER);
    conn.step({ type: "connect" }, 7);
    expect(conn.nextTimer).toEqual({ timer: "setupTimeout", deadlineMs: 10_007 });
  });
  it("start the drain timeout at the drain command", () => {
    const conn = connectionIn("ready", { drainTimeoutMs: 300 });
    conn.send(1);
    conn.pollAll();
    conn.step({ type: "drain" }, 20);
    expect(conn.nextTimer).toEqual({ timer: "drainTimeout", deadlineMs: 320 });
  });
  it("track the earliest deadline of the requests in flight", () => {
    const conn = connectionIn("ready", {});
    conn.sendAndFlush(1);
    expect(conn.nextTimer).toEqual({ timer: "requestTimeout", deadlineMs: 30_000 });
    conn.now = 10;
    conn.sendAndFlush(2, { timeoutMs: 700 });
    conn.sendAndFlush(3, { timeoutMs: 900 });
    expect(conn.nextTimer).toEqual({ timer: "requestTimeout", deadlineMs: 710 });
    conn.pollAll();
    conn.respond(1);
    conn.respond(2);
    expect(conn.nextTimer).toEqual({ timer: "requestTimeout", deadlineMs: 910 });
  });
  it("apply only the setup timeout during SASL authentication", () => {
    const conn = connectionIn("sasl", { requestTimeoutMs: 10 });
    expect(conn.nextTimer).toEqual({ timer: "setupTimeout", deadlineMs: 10_000 });
    conn.report("saslToken", { round: 0, token: new Uint8Array(1) });
    expect(conn.nextTimer).toEqual({ timer: "setupTimeout", deadlineMs: 10_000 });
  });
  for (const seed of SEEDS) {
    it(`schedule reauthentication at 85 to 95 % of the session lifetime with seed ${seed}`, () => {
      const { timer, deadlineMs } = plainConnection({ seed }, 10_000n).nextTimer;
      expect(timer).toBe("reauthentication");
      expect(deadlineMs).toBeGreaterThanOrEqual(8_500);
      expect(deadlineMs).toBeLessThan(9_500);
    });
  }
  it("wake the driver when a throttle ends, in any state", () => {
    for (const state of ["idle", "backoff", "resolving", "ready"] as const) {
      const conn = connectionIn(state);
      conn.step({ type: "throttle", throttleMs: 30 });
      expect(conn.nextTimer).toEqual({ timer: "throttleEnd", deadlineMs: 30 });
      expect(conn.tickAt(30)).toEqual([]);
    }
  });
  it("default to an idle timeout of nine minutes", () => {
    expect(connectionIn("ready").nextTimer).toEqual({ timer: "idleExpiry", deadlineMs: 540_000 });
  });
  it("wake the driver when the backoff ends", () => {
    expect(connectionIn("backoff").nextTimer).toEqual({ timer: "backoffEnd", deadlineMs: 50 });
  });
  it("fire exactly at their deadline", () => {
    for (
      const state of [
        "resolving",
        "tcp",
        "tls",
        "sasl",
        "negotiating",
        "ready",
        "draining",
      ] as const
    ) {
      const conn = connectionIn(state);
      const { deadlineMs } = conn.machine;
      expect(conn.tickAt(deadlineMs! - 1)).toEqual([]);
      expect(conn.machine.deadlineMs).toBe(deadlineMs);
      expect(conn.tickAt(deadlineMs!)).not.toEqual([]);
    }
  });
  it("prefer the connect timeout to the setup timeout if both are due", () => {
    const conn = openingConnection({ ...NO_JITTER, connectTimeoutMs: 10_000 });
    conn.tickAt(10_000);
    expect(conn.allOf("disconnected").map(({ reason }) => reason)).toEqual(["CONNECT_TIMEOUT"]);
  });
  it("prefer the drain timeout to a request timeout if both are due", () => {
    const conn = connectionIn("draining");
    conn.tickAt(30_000);
    expect(conn.lastEvent("requestFailed").reason).toBe("DRAIN_TIMEOUT");
  });
  it("prefer a request timeout to the idle timeout if both are due", () => {
    const conn = connectionIn("ready", { connectionsMaxIdleMs: 30_000 });
    conn.send(1);
    conn.tickAt(30_000);
    expect(conn.lastEvent("disconnected").reason).toBe("REQUEST_TIMEOUT");
  });
  it("prefer reauthentication to the idle timeout if both are due", () => {
    const { deadlineMs } = plainConnection({}, 10_000n).nextTimer;
    const conn = plainConnection({ connectionsMaxIdleMs: deadlineMs }, 10_000n);
    expect(effectTypes(conn.tickAt(deadlineMs))).toEqual(["write"]);
    expect(conn.state).toBe("ready");
  });
  it("fire in order after a late tick, and give a new attempt its full timeout", () => {
    const conn = connectionIn("ready", { connectionsMaxIdleMs: 20 });
    conn.step({ type: "throttle", throttleMs: 10 });
    expect(effectTypes(conn.tickAt(999))).toEqual(["close", "ready>idle", "disconnected"]);
    const first = backoffConnection();
    first.step({ type: "connect", asap: true });
    expect(effectTypes(first.tickAt(99_999))).toEqual([
      "stalled",
      "backoff>idle",
      "available",
      "resolve",
      "idle>resolving",
    ]);
    first.tickAtDeadline(); // The grace period ends.
    expect(first.machine.deadlineMs).toBe(109_999);
  });
  it("set no deadline if there is nothing to wait for", () => {
    expect(new Harness().machine.deadlineMs).toBeUndefined();
    expect(connectionIn("closed").machine.deadlineMs).toBeUndefined();
    expect(connectionIn("ready", { connectionsMaxIdleMs: -1 }).machine.deadlineMs).toBeUndefined();
  });
});

describe("Connection connect and setup timeouts", () => {
  it("keep the connect timeout fixed after failures by default", () => {
    for (let n = 0; n < 4; n++) {
      const conn = afterFailures(n, NO_JITTER);
      const from = conn.now;
      conn.step({ type: "connect" });
      conn.report("resolved", { addresses: ["10.0.0.1"] });
      expect(conn.nextTimer).toEqual({ timer: "connectTimeout", deadlineMs: from + 5_000 });
    }
  });
  const GROWING = [[0, 800, 1_200], [1, 1_600, 2_400], [2, 3_200, 4_000], [3, 3_200, 4_000]];
  for (const [n, min, max] of GROWING) {
    it(`set the connect timeout to ${min}-${max} ms after ${n} failures with connectTimeoutMaxMs`, () => {
      for (const seed of SEEDS) {
        const options = { ...NO_JITTER, seed, connectTimeoutMs: 1_000, connectTimeoutMaxMs: 4_000 };
        const conn = afterFailures(n!, options);
        const from = conn.now;
        conn.step({ type: "connect" });
        conn.report("resolved", { addresses: ["10.0.0.1"] });
        const { timer, deadlineMs } = conn.nextTimer;
        expect(timer).toBe("connectTimeout");
        expect(deadlineMs - from).toBeGreaterThanOrEqual(min!);
        expect(deadlineMs - from).toBeLessThanOrEqual(max!);
      }
    });
  }
  const SETUP = [[0, 8_000, 12_000], [1, 16_000, 24_000], [2, 24_000, 30_000], [7, 24_000, 30_000]];
  for (const [n, min, max] of SETUP) {
    it(`set the setup timeout to ${min}-${max} ms after ${n} failures`, () => {
      for (const seed of SEEDS) {
        const conn = afterFailures(n!, { seed, reconnectBackoffMs: 50 });
        const from = conn.now;
        conn.step({ type: "connect" });
        const { timer, deadlineMs } = conn.nextTimer;
        expect(timer).toBe("setupTimeout");
        expect(deadlineMs - from).toBeGreaterThanOrEqual(min!);
        expect(deadlineMs - from).toBeLessThanOrEqual(max!);
      }
    });
  }
  it("keep one setup deadline through DNS, TCP and TLS", () => {
    const conn = new Harness({ tls: true, connectTimeoutMs: null });
    conn.step({ type: "connect" });
    const { deadlineMs } = conn.machine;
    conn.now = 100;
    conn.report("resolved", { addresses: ["10.0.0.1"] });
    expect(conn.machine.deadlineMs).toBe(deadlineMs);
    conn.now = 200;
    conn.opened();
    expect(conn.machine.deadlineMs).toBe(deadlineMs);
  });
  it("report whichever of the two expires first", () => {
    const late = connectionIn("resolving");
    late.now = 6_000;
    late.report("resolved", { addresses: ["10.0.0.1"] });
    expect(late.nextTimer).toEqual({ timer: "setupTimeout", deadlineMs: 10_000 });
    late.tickAtDeadline();
    expect(late.lastEvent("disconnected")).toMatchObject({ reason: "SETUP_TIMEOUT", phase: "tcp" });
    const early = connectionIn("resolving");
    early.now = 4_999;
    early.report("resolved", { addresses: ["10.0.0.1"] });
    early.tickAtDeadline();
    expect(early.lastEvent("disconnected")).toMatchObject({
      reason: "CONNECT_TIMEOUT",
      phase: "tcp",
    });
  });
  const PHASES: readonly (readonly [Parameters<typeof connectionIn>[0], ConnectionPhase])[] = [
    ["redirecting", "redirect"],
    ["resolving", "resolve"],
    ["tcp", "tcp"],
    ["tls", "tls"],
    ["sasl", "sasl"],
  ];
  for (const [state, phase] of PHASES) {
    it(`report SETUP_TIMEOUT in state ${state}`, () => {
      const conn = connectionIn(state, { connectTimeoutMs: null });
      expect(conn.tickAt(9_999)).toEqual([]);
      conn.tickAt(10_000);
      expect(conn.state).toBe("backoff");
      expect(conn.lastEvent("disconnected")).toMatchObject({ reason: "SETUP_TIMEOUT", phase });
    });
  }
  it("are replaced by the request timeout during ApiVersions", () => {
    const conn = connectionIn("negotiating");
    expect(conn.nextTimer).toEqual({ timer: "requestTimeout", deadlineMs: 30_000 });
  });
  it("count a timeout in any setup state as a setup failure", () => {
    const counts = PHASES.map(([state]) => {
      const conn = connectionIn(state);
      conn.tickAtDeadline();
      return conn.lastEvent("disconnected").setupFailures;
    });
    expect(counts).toEqual([1, 1, 1, 1, 1]);
  });
  it("stop growing once an attempt has got past setup", () => {
    const conn = backoffConnection();
    expect(conn.lastEvent("disconnected")).toMatchObject({ failedAttempts: 1, setupFailures: 1 });
    reconnect(conn);
    conn.report("peerClosed", {});
    expect(conn.lastEvent("disconnected")).toMatchObject({ failedAttempts: 2, setupFailures: 0 });
  });
  it("allow a retried ApiVersions request a full request timeout", () => {
    const conn = connectionIn("negotiating");
    conn.now = 29_999;
    conn.replyVersions({}, 35, 0);
    expect(conn.nextTimer).toEqual({ timer: "requestTimeout", deadlineMs: 59_999 });
    conn.tickAtDeadline();
    expect(conn.lastEvent("disconnected").reason).toBe("REQUEST_TIMEOUT");
  });
});

describe("Connection reconnect backoff", () => {
  const RECONNECT = [[40, 60], [80, 120], [160, 240], [320, 480], [640, 960], [800, 1_000]];
  for (const [n, [min, max]] of [...RECONNECT, [800, 1_000]].entries()) {
    it(`lasts ${min}-${max} ms after ${n} earlier failures`, () => {
      for (const seed of SEEDS) {
        const conn = afterFailures(n, { seed });
        conn.step({ type: "connect" });
        conn.report("resolveFailed", { code: "ENOTFOUND" });
        const { backoffUntilMs, failedAttempts } = conn.lastEvent("disconnected");
        const waitMs = backoffUntilMs! - conn.now;
        expect(failedAttempts).toBe(n + 1);
        expect(waitMs).toBeGreaterThanOrEqual(min!);
        expect(waitMs).toBeLessThanOrEqual(max!);
        expect(conn.machine.deadlineMs).toBe(backoffUntilMs);
      }
    });
  }
  it("equals the maximum, without jitter, if that is not above the base", () => {
    for (const [base, max] of [[0, 0], [5_000, 1_000]] as const) {
      const conn = connectionIn("resolving", {
        reconnectBackoffMs: base,
        reconnectBackoffMaxMs: max,
      });
      conn.report("resolveFailed", { code: "ENOTFOUND" });
      expect(conn.lastEvent("disconnected")).toMatchObject({ backoffUntilMs: max });
    }
  });
  it("ends in the same call if it is zero", () => {
    const conn = connectionIn("resolving", { reconnectBackoffMs: 0, reconnectBackoffMaxMs: 0 });
    expect(effectTypes(conn.report("resolveFailed", { code: "ENOTFOUND" }))).toEqual([
      "resolving>backoff",
      "disconnected",
      "hint",
      "backoff>idle",
      "available",
    ]);
    expect(conn.machine.deadlineMs).toBeUndefined();
  });
  it("is reset when the connection is ready, not when the socket opens", () => {
    const conn = backoffConnection();
    for (let n = 2; n < 5; n++) {
      reconnect(conn);
      conn.report("peerClosed", {});
      expect(conn.lastEvent("disconnected").failedAttempts).toBe(n);
    }
    reconnect(conn);
    conn.replyVersions();
    conn.send(1);
    conn.pollAll();
    conn.report("peerClosed", {});
    expect(conn.lastEvent("disconnected")).toMatchObject({ failedAttempts: 1, setupFailures: 0 });
  });
});

describe("Connection connect timeout event", () => {
  it("names the advertised address, the dialled address and the timeout", () => {
    const conn = new Harness({
      ...NO_JITTER,
      nodeId: 3,
      host: "b3.internal",
      redirector: () => ({ type: "to", host: "127.0.0.1", port: 19_093 }),
    });
    conn.step({ type: "connect" });
    expect(withoutSeq(conn.tickAt(5_000))).toEqual([
      { type: "abort", attempt: 1 },
      { type: "stateChanged", from: "tcp", to: "backoff", cause: expect.any(String) },
      {
        type: "disconnected",
        reason: "CONNECT_TIMEOUT",
        phase: "tcp",
        detail: {
          message:
            "node 3 advertised b3.internal:9092, dialled 127.0.0.1:19093: connect timed out after 5000 ms",
          advertised: { host: "b3.internal", port: 9092 },
          dialled: { host: "127.0.0.1", port: 19_093 },
        },
        failedAttempts: 1,
        setupFailures: 1,
        backoffUntilMs: 5_050,
      },
      { type: "hint", kind: "requestMetadata", urgent: false },
    ]);
  });
});
