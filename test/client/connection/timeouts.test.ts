import { describe, expect, it } from "vitest";
import { timerDelayMs } from "kafka-wire/client-parts";
import {
  ConnectionHarness,
  dial,
  effectTypes,
  inFlight,
  openConnection,
  type Options,
  plainConnection,
  readyConnection,
  saslConnection,
} from "../../support/connection_harness.ts";

/** Lets time pass until the connection is lost, and returns the reason and how long that took. */
function waitForFailure(conn: ConnectionHarness): [string, number] {
  const [startMs, count] = [conn.now, conn.allOf("disconnected").length];
  while (conn.allOf("disconnected").length === count) conn.tickAtDeadline();
  return [conn.last("disconnected").reason, conn.now - startMs];
}

function resolving(options: Options): ConnectionHarness {
  const conn = new ConnectionHarness(options);
  conn.step({ type: "connect" });
  return conn;
}

/** Fixes the setup timeout at 10 s. */
const NO_JITTER = { socketConnectionSetupTimeoutMaxMs: 10_000 };

describe("Connection connect and setup timeouts", () => {
  const CASES: readonly (readonly [number, string, number])[] = [
    [100, "CONNECT_TIMEOUT", 5_000],
    [5_000, "CONNECT_TIMEOUT", 5_000],
    [6_000, "SETUP_TIMEOUT", 4_000],
  ];
  for (const [dnsMs, reason, leftMs] of CASES) {
    const opening = () => {
      const conn = resolving(NO_JITTER);
      conn.now += dnsMs;
      conn.report("resolved", { addresses: ["10.0.0.1"] });
      return conn;
    };
    it(`end in ${reason} if DNS takes ${dnsMs} ms and the socket does not open, also after a pause`, () => {
      expect(waitForFailure(opening())).toEqual([reason, leftMs]);
      const paused = opening();
      paused.step({ type: "postponeTimeouts", delayMs: 50 }, 60_000);
      expect(waitForFailure(paused)).toEqual([reason, 50]);
    });
  }
  for (const connectTimeoutMs of [9_000, 20_000, 60_000, 2 ** 31 - 1]) {
    it(`allow a connect timeout of ${connectTimeoutMs} ms without any other option`, () => {
      for (let seed = 1; seed <= 16; seed++) {
        const conn = dial(new ConnectionHarness({ connectTimeoutMs, seed }));
        expect(waitForFailure(conn)).toEqual(["CONNECT_TIMEOUT", connectTimeoutMs]);
      }
    });
  }
  it("keep a setup timeout or a maximum that is set below the connect timeout", () => {
    for (const options of [{ socketConnectionSetupTimeoutMs: 8_000 }, NO_JITTER]) {
      const conn = dial(new ConnectionHarness({ ...options, connectTimeoutMs: 20_000 }));
      const [reason, ms] = waitForFailure(conn);
      expect(reason).toBe("SETUP_TIMEOUT");
      expect(ms).toBeLessThanOrEqual(10_000);
    }
  });
  it("leave only the setup timeout if connectTimeoutMs is null", () => {
    const conn = dial(new ConnectionHarness({ ...NO_JITTER, connectTimeoutMs: null }));
    expect(waitForFailure(conn)).toEqual(["SETUP_TIMEOUT", 10_000]);
  });
  it("report how long the latest attempt has taken, and where it was", () => {
    const conn = dial(new ConnectionHarness({ ...NO_JITTER, connectTimeoutMs: null }));
    waitForFailure(conn);
    waitForFailure(dial(conn));
    expect(conn.last("disconnected").detail.connectionProblem).toBe(
      'connection setup timed out after 10000 ms in state "tcp"',
    );
  });
  it("limit SASL in place of the request timeout", () => {
    const conn = saslConnection({ ...NO_JITTER, requestTimeoutMs: 10 });
    conn.report("saslToken", { round: 0, token: new Uint8Array(1) });
    expect(waitForFailure(conn)).toEqual(["SETUP_TIMEOUT", 10_000]);
  });
  it("give way to a full request timeout for ApiVersions and for its retry", () => {
    const conn = openConnection();
    conn.now = conn.machine.deadlineMs! - 1;
    conn.replyVersions({}, 35, 0);
    expect(waitForFailure(conn)).toEqual(["REQUEST_TIMEOUT", 30_000]);
  });
});

describe("Connection after repeated failures", () => {
  const backoff = (conn: ConnectionHarness) => {
    waitForFailure(conn);
    return conn.last("disconnected").backoffUntilMs! - conn.now;
  };
  const timeout = (conn: ConnectionHarness) => waitForFailure(conn)[1];
  /** What is measured, and its bounds in each attempt. */
  const GROWTH: readonly (readonly [string, Options, typeof timeout, number[][]])[] = [
    ["keeps the connect timeout", {}, timeout, Array(3).fill([5_000, 5_000])],
    [
      "doubles the connect timeout up to connectTimeoutMaxMs",
      { connectTimeoutMs: 1_000, connectTimeoutMaxMs: 4_000 },
      timeout,
      [[800, 1_200], [1_600, 2_400], [3_200, 4_000], [3_200, 4_000]],
    ],
    [
      "lets the connect timeout grow beyond 30 seconds",
      { connectTimeoutMs: 10_000, connectTimeoutMaxMs: 80_000 },
      timeout,
      [[8_000, 12_000], [16_000, 24_000], [32_000, 48_000], [64_000, 80_000]],
    ],
    [
      "keeps a setup timeout of more than 30 seconds",
      { connectTimeoutMs: null, socketConnectionSetupTimeoutMs: 60_000 },
      timeout,
      Array(2).fill([60_000, 60_000]),
    ],
    [
      "doubles the setup timeout (KIP-601)",
      { connectTimeoutMs: null },
      timeout,
      [[8_000, 12_000], [16_000, 24_000], [24_000, 30_000], [24_000, 30_000]],
    ],
    [
      "doubles the backoff (KIP-144)",
      {},
      backoff,
      [[40, 60], [80, 120], [160, 240], [320, 480], [640, 960], [800, 1_000], [800, 1_000]],
    ],
    [
      "uses the maximum backoff without jitter if it is below the base",
      { reconnectBackoffMs: 5_000, reconnectBackoffMaxMs: 1_000 },
      backoff,
      [[1_000, 1_000]],
    ],
  ];
  for (const [name, options, measure, bounds] of GROWTH) {
    it(name, () => {
      for (let seed = 1; seed <= 16; seed++) {
        const conn = new ConnectionHarness({ ...options, seed });
        for (const [min, max] of bounds) {
          const ms = measure(dial(conn));
          expect(ms).toBeGreaterThanOrEqual(min!);
          expect(ms).toBeLessThanOrEqual(max!);
        }
      }
    });
  }
  it("does not lengthen the connect timeout because a request has timed out", () => {
    const conn = inFlight(1, { connectTimeoutMs: 1_000, connectTimeoutMaxMs: 4_000 });
    expect(waitForFailure(conn)[0]).toBe("REQUEST_TIMEOUT");
    const [reason, ms] = waitForFailure(dial(conn));
    expect(reason).toBe("CONNECT_TIMEOUT");
    expect(ms).toBeLessThanOrEqual(1_200);
  });
  it("starts with the shortest backoff again once it has sent a request", () => {
    const conn = new ConnectionHarness();
    for (let i = 0; i < 5; i++) backoff(dial(conn));
    dial(conn).opened();
    conn.replyVersions();
    conn.sendAndFlush(1);
    expect(backoff(conn)).toBeLessThanOrEqual(60);
  });
  for (const end of ["has started", "was cancelled"]) {
    it(`does not connect by itself after a queued attempt that ${end}`, () => {
      const conn = dial(new ConnectionHarness({ host: "10.0.0.1" }));
      waitForFailure(conn);
      conn.step({ type: "connect", asap: true });
      if (end === "was cancelled") {
        conn.step({ type: "reset", reason: "test" });
        dial(conn);
      }
      waitForFailure(conn);
      conn.tickAtDeadline();
      expect([conn.state, conn.attempt]).toEqual(["idle", 2]);
    });
  }
  it("backs off for different times with different seeds", () => {
    const waits = Array.from(
      { length: 20 },
      (_, seed) => backoff(dial(new ConnectionHarness({ seed }))),
    );
    expect(new Set(waits).size).toBeGreaterThan(5);
  });
  it("rejects connect during the backoff, or queues one attempt with asap", () => {
    const conn = dial(new ConnectionHarness());
    const untilMs = backoff(conn) + conn.now;
    expect(conn.handle({ type: "connect" })).toEqual({ ok: false, reason: "BACKOFF", untilMs });
    for (let i = 0; i < 3; i++) expect(conn.step({ type: "connect", asap: true })).toEqual([]);
    expect(effectTypes(conn.tickAt(untilMs))).toBe("backoff>idle available resolve idle>resolving");
  });
  it("drops the backoff and a queued attempt silently on reset", () => {
    const conn = dial(new ConnectionHarness());
    backoff(conn);
    conn.step({ type: "connect", asap: true });
    expect(conn.step({ type: "reset", reason: "moved" })).toEqual([]);
    expect([conn.state, conn.machine.deadlineMs]).toEqual(["idle", undefined]);
  });
});

describe("Connection request timeout", () => {
  it("fails the expired request with REQUEST_TIMEOUT and the others with CONNECTION_LOST", () => {
    const conn = inFlight(1);
    conn.sendAndFlush(2, { timeoutMs: 10 });
    expect(waitForFailure(conn)).toEqual(["REQUEST_TIMEOUT", 10]);
    expect(conn.allOf("requestFailed")).toMatchObject([
      { id: 1, reason: "CONNECTION_LOST", cause: "REQUEST_TIMEOUT", timedOut: false },
      { id: 2, reason: "REQUEST_TIMEOUT", timedOut: true },
    ]);
  });
  it("that is postponed holds back new requests until the overdue one has its response", () => {
    const conn = inFlight(1);
    expect(conn.step({ type: "postponeTimeouts", delayMs: 50 }, 90_000)).toEqual([]);
    expect(conn.send(2)).toEqual({ ok: false, reason: "UNCONFIRMED" });
    expect(effectTypes(conn.respond(1))).toBe("response");
    expect(conn.send(2).ok).toBe(true);
  });
  it("starts again when the request with the longer timeout has its response", () => {
    const conn = inFlight(0);
    conn.sendAndFlush(1, { timeoutMs: 900_000 });
    for (const id of [2, 3]) conn.sendAndFlush(id, { timeoutMs: 40_000 });
    for (const id of [1, 2]) {
      conn.tickAt(conn.now + 35_000);
      expect(effectTypes(conn.respond(id))).toBe("response");
    }
    expect(waitForFailure(conn)).toEqual(["REQUEST_TIMEOUT", 40_000]);
  });
  it("fails a request as not sent if it is zero or less", () => {
    for (const timeoutMs of [0, -5]) {
      const conn = inFlight(0);
      expect(conn.send(1, { timeoutMs }).ok).toBe(true);
      expect(effectTypes(conn.pollAll()))
        .toBe("abort ready>backoff requestFailed disconnected hint");
      expect(conn.last("requestFailed")).toMatchObject({ sent: "no", timedOut: true });
    }
  });
  it("does not overflow with huge timeouts and throttle times", () => {
    for (const limitMs of [2 ** 53, Number.MAX_VALUE]) {
      const conn = inFlight(0);
      conn.send(1, { timeoutMs: limitMs });
      conn.step({ type: "throttle", throttleMs: limitMs });
      conn.step({ type: "drain", timeoutMs: limitMs });
      expect(conn.tickAt(10 ** 12)).toEqual([]);
    }
  });
});

describe("Connection with two things due at once", () => {
  it("applies an input before a timer", () => {
    const conn = inFlight(1);
    conn.now = conn.machine.deadlineMs!;
    expect(effectTypes(conn.respond(1))).toBe("response");
    conn.now = conn.machine.deadlineMs!;
    conn.send(2);
    expect(effectTypes(conn.pollAll())).toBe("write");
  });
  it("prefers the drain timeout to a request timeout", () => {
    const conn = inFlight(1);
    conn.step({ type: "drain" });
    conn.tickAtDeadline();
    expect(conn.last("requestFailed").reason).toBe("DRAIN_TIMEOUT");
  });
  it("prefers reauthentication to the idle timeout", () => {
    const connectionsMaxIdleMs = plainConnection({}, 10_000n).machine.deadlineMs!;
    const conn = plainConnection({ connectionsMaxIdleMs }, 10_000n);
    expect(effectTypes(conn.tickAtDeadline())).toBe("write");
  });
});

describe("Connection probe command", () => {
  const probing = (options?: Options) => {
    const conn = readyConnection(options);
    expect(effectTypes(conn.step({ type: "probe" }))).toBe("write");
    return conn;
  };
  it("is due after ten seconds without traffic, and holds back requests until its response", () => {
    const conn = readyConnection();
    const statusAt = (nowMs: number) => conn.machine.load(nowMs).probe;
    expect([statusAt(9_999), statusAt(10_000)]).toEqual(["none", "due"]);
    conn.step({ type: "probe" }, 10_000);
    expect(statusAt(conn.now)).toBe("running");
    expect(conn.send(1)).toEqual({ ok: false, reason: "UNCONFIRMED" });
    expect(conn.replyVersions()).toEqual([]);
    expect(statusAt(conn.now)).toBe("none");
    expect(conn.send(1).ok).toBe(true);
  });
  it("fails after the connect timeout, or the request timeout if that is shorter", () => {
    expect(waitForFailure(probing())).toEqual(["PEER_IDLE_CLOSE", 5_000]);
    expect(waitForFailure(probing({ requestTimeoutMs: 70 }))).toEqual(["PEER_IDLE_CLOSE", 70]);
    expect(waitForFailure(probing({ connectTimeoutMs: null })))
      .toEqual(["PEER_IDLE_CLOSE", 30_000]);
  });
  it("does not delay a drain", () => {
    expect(effectTypes(probing().step({ type: "drain" })))
      .toBe("close ready>closed drained closed");
  });
});

describe("Connection idle timeout", () => {
  const IDLE = { connectionsMaxIdleMs: 100 };
  it("closes the socket gracefully, without a backoff or a hint", () => {
    const conn = readyConnection(IDLE);
    expect(effectTypes(conn.tickAt(100))).toBe("close ready>idle disconnected");
    expect(conn.last("disconnected").reason).toBe("IDLE_EXPIRED");
  });
  it("is disabled if connectionsMaxIdleMs is -1", () => {
    expect(readyConnection({ connectionsMaxIdleMs: -1 }).machine.deadlineMs).toBeUndefined();
  });
  const INPUTS: readonly (readonly [string, (conn: ConnectionHarness) => unknown, boolean])[] = [
    ["received bytes", (conn) => conn.receive(new Uint8Array(1)), true],
    ["a flush", (conn) => conn.flush(), true],
    ["a request", (conn) => conn.send(1), true],
    ["a probe", (conn) => conn.step({ type: "probe" }), true],
    ["a rejected request", (conn) => conn.send(1, { apiKey: 99 }), false],
    ["an empty chunk", (conn) => conn.receive(new Uint8Array(0)), false],
    ["a throttle", (conn) => conn.step({ type: "throttle", throttleMs: 1_000 }), false],
  ];
  for (const [what, act, restarts] of INPUTS) {
    it(`${restarts ? "restarts" : "does not restart"} after ${what}`, () => {
      const conn = readyConnection(IDLE);
      conn.now = 60;
      act(conn);
      expect(conn.machine.deadlineMs! > IDLE.connectionsMaxIdleMs).toBe(restarts);
    });
  }
});

describe("timerDelayMs", () => {
  it("rounds up and stays within the range of setTimeout", () => {
    const delays = [[1_500, 1_000], [1_000, 1_000], [5, 1_000], [0.5, 0], [1.2, 0], [2 ** 53, 0]]
      .map(([deadlineMs, nowMs]) => timerDelayMs(deadlineMs!, nowMs!));
    expect(delays).toEqual([500, 1, 1, 1, 2, 2_147_483_647]);
  });
});

describe("Connection with a socket that opens before the broker has been reached", () => {
  const transport = { confirmsConnect: false };
  const sasl = { mechanism: "PLAIN", username: "alice", password: "secret" };

  it("applies the connect timeout while the broker is silent, with or without SASL", () => {
    for (const login of [{}, { sasl, tls: false }]) {
      const conn = openConnection({ transport, ...login });
      expect(waitForFailure(conn)).toEqual(["CONNECT_TIMEOUT", 5_000]);
      expect(conn.last("disconnected")).toMatchObject({ phase: "tcp", setupFailures: 1 });
    }
  });

  it("stops the connect timeout at the broker's first byte", () => {
    const conn = openConnection({ transport });
    conn.report("received", { bytes: new Uint8Array(1) });
    expect(waitForFailure(conn)[0]).toBe("REQUEST_TIMEOUT");
  });

  it("reports a socket error as a failure to connect only before that byte", () => {
    for (const [length, reason] of [[0, "UNREACHABLE"], [1, "PEER_CLOSED"]] as const) {
      const conn = openConnection({ transport });
      conn.report("received", { bytes: new Uint8Array(length) });
      conn.report("peerClosed", { code: "CLOSE_1011" });
      expect(conn.last("disconnected").reason).toBe(reason);
    }
  });

  it("does not report a later attempt's failed lookup as a failure of tcp", () => {
    const conn = openConnection({ transport });
    waitForFailure(conn);
    conn.tickAtDeadline();
    conn.step({ type: "connect" });
    conn.report("resolveFailed", { code: "ENOTFOUND" });
    expect(conn.last("disconnected")).toMatchObject({ reason: "DNS_FAILED", phase: "resolve" });
  });

  it("stops the connect timeout after a TLS handshake with the broker", () => {
    const conn = openConnection({ transport, tls: true });
    conn.report("secured", {});
    expect(waitForFailure(conn)[0]).toBe("REQUEST_TIMEOUT");
  });
});
