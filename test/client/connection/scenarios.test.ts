// Situations that commonly cause trouble for Kafka clients in production.

import { describe, expect, it } from "vitest";
import {
  type ConnectionEffect,
  type ConnectionOptions,
  timerDelayMs,
} from "../../../codec/client/connection/mod.ts";
import { parseRedirector, type RedirectDecision } from "../../../codec/client/redirect/mod.ts";
import { Driver, type FaultKind } from "../../support/driver.ts";
import {
  backoffConnection,
  concat,
  connectionIn,
  effectTypes,
  Harness,
  inFlight,
  NO_JITTER,
  openingConnection,
  PLAIN,
  plainConnection,
  readyConnection,
  responseFrame,
  SCRAM,
  sizePrefix,
} from "../../support/connection_harness.ts";

function dial(options: Partial<ConnectionOptions>): Harness {
  const conn = new Harness({ ...NO_JITTER, ...options });
  conn.step({ type: "connect" });
  return conn;
}

function resolveHost(conn: Harness, addresses: readonly string[] = ["10.0.0.1"]): Harness {
  if (conn.state === "resolving") conn.report("resolved", { addresses });
  return conn;
}

function retry(conn: Harness): Harness {
  if (conn.state === "backoff") conn.tickAtDeadline();
  conn.step({ type: "connect" });
  return conn;
}

describe("Connection to an unresponsive broker", () => {
  it("times out an unacknowledged SYN after the default 5 seconds", () => {
    const conn = openingConnection();
    expect(conn.tickAt(4_999)).toEqual([]);
    expect(effectTypes(conn.tickAt(5_000))).toEqual([
      "abort",
      "tcp>backoff",
      "disconnected",
      "hint",
    ]);
    const { reason, backoffUntilMs } = conn.lastEvent("disconnected");
    expect(reason).toBe("CONNECT_TIMEOUT");
    expect(backoffUntilMs).toBeGreaterThanOrEqual(5_040);
    expect(backoffUntilMs).toBeLessThanOrEqual(5_060);
  });
  it("disconnects after the request timeout if ApiVersions gets no response", () => {
    const conn = openingConnection();
    conn.now = 700;
    conn.opened();
    expect(conn.tickAt(30_699)).toEqual([]);
    conn.tickAt(30_700);
    expect(conn.lastEvent("disconnected")).toMatchObject({
      reason: "REQUEST_TIMEOUT",
      phase: "negotiating",
    });
  });
  it("reports one failure if a reset is followed by a close", () => {
    for (const state of ["tcp", "tls", "sasl"] as const) {
      const conn = connectionIn(state);
      conn.report("peerClosed", { code: "ECONNRESET" });
      conn.step({ type: "peerClosed", attempt: conn.attempt });
      expect(conn.allOf("disconnected").map(({ reason, phase }) => [reason, phase])).toEqual([
        ["PEER_RESET", state],
      ]);
    }
  });
  it("follows a changed redirect after a half-open connection times out", () => {
    let host = "10.0.0.1";
    const redirector = (): RedirectDecision => ({ type: "to", host });
    const conn = readyConnection({ ...NO_JITTER, redirector });
    conn.send(1);
    conn.pollAll();
    expect(conn.tickAt(29_999)).toEqual([]);
    conn.tickAt(30_000);
    expect(conn.lastEvent("requestFailed")).toMatchObject({ id: 1, reason: "REQUEST_TIMEOUT" });
    host = "10.0.0.2";
    retry(conn);
    expect(conn.lastAction("open").address).toBe("10.0.0.2");
  });
});

describe("Connection to an advertised address that is unreachable", () => {
  it("redirects before DNS, and otherwise names the host that failed to resolve", () => {
    const redirector = parseRedirector(".svc.cluster.local => tunnel.example.com");
    const host = "kafka-0.kafka.svc.cluster.local";
    const conn = dial({ host, redirector });
    expect(conn.allOf("resolve").map((resolve) => resolve.host)).toEqual(["tunnel.example.com"]);
    const direct = dial({ host });
    direct.report("resolveFailed", { code: "ENOTFOUND" });
    expect(direct.lastEvent("disconnected")).toMatchObject({
      reason: "DNS_FAILED",
      detail: {
        code: "ENOTFOUND",
        message: expect.stringContaining(host),
        advertised: { host, port: 9092 },
      },
    });
  });
  it("reports every DNS failure as an event", () => {
    const conn = dial({});
    for (let n = 1; n <= 3; n++) {
      expect(conn.handle({ type: "resolveFailed", attempt: conn.attempt, code: "ENOTFOUND" }))
        .toEqual({
          ok: true,
        });
      conn.pollAll();
      expect(conn.lastEvent("disconnected")).toMatchObject({
        reason: "DNS_FAILED",
        failedAttempts: n,
      });
      retry(conn);
    }
    expect(conn.state).toBe("resolving");
  });
  it("names both addresses in a failure if only their ports differ", () => {
    const conn = dial({ host: "10.0.0.1", redirector: () => ({ type: "to", port: 19_092 }) });
    conn.report("openFailed", { code: "ECONNREFUSED" });
    expect(conn.lastEvent("disconnected").detail.message)
      .toBe("advertised 10.0.0.1:9092, dialled 10.0.0.1:19092: cannot connect: ECONNREFUSED");
  });
  it("verifies the certificate against the advertised host after a redirect", () => {
    const redirector = (): RedirectDecision => ({ type: "to", host: "gw.example.com" });
    const upgraded = resolveHost(dial({ redirector, tls: true }));
    upgraded.opened();
    expect(upgraded.lastAction("secure")).toMatchObject({
      serverName: "b1.internal",
      verifyName: "b1.internal",
    });
    const withOpen = resolveHost(
      dial({ redirector, tls: true, transport: { tls: "with-open" } }),
    );
    expect(withOpen.lastAction("open").tls).toMatchObject({
      serverName: "b1.internal",
      verifyName: "b1.internal",
    });
  });
  const RULES = parseRedirector([
    "b1.internal:9092 => 127.0.0.1:19092",
    ".kafka.svc => {label}.example.com:+10000 tls=original",
    "10.0.0.0/8 & purpose:broker => gw.example.com:{nodeId}+30000",
    "purpose:bootstrap => keep",
    '* => reject "not reachable from here"',
  ].join("\n"));
  const VECTORS: readonly (readonly [Partial<ConnectionOptions>, object | string])[] = [
    [
      { nodeId: 1, host: "B1.Internal." },
      { host: "127.0.0.1", port: 19_092, serverName: "b1.internal", verifyName: "b1.internal" },
    ],
    [{ nodeId: 1, host: "b1.internal", port: 9093 }, "REDIRECT_REJECTED"],
    [
      { nodeId: 2, host: "kafka-2.kafka.svc" },
      {
        host: "kafka-2.example.com",
        port: 19_092,
        serverName: "kafka-2.kafka.svc",
        verifyName: "kafka-2.kafka.svc",
      },
    ],
    [{ nodeId: 2, host: "kafka.svc" }, "REDIRECT_REJECTED"],
    [{ nodeId: 2, host: "xkafka.svc" }, "REDIRECT_REJECTED"],
    [{ nodeId: 2, host: "kafka-2.kafka.svc", port: 60_000 }, "PORT_RANGE"],
    [
      { nodeId: 7, host: "10.9.8.7" },
      { host: "gw.example.com", port: 30_007, serverName: null, verifyName: "10.9.8.7" },
    ],
    [
      { nodeId: 7, host: "::ffff:10.9.8.7" },
      { host: "gw.example.com", port: 30_007, serverName: null },
    ],
    [{ nodeId: 7, host: "11.0.0.1" }, "REDIRECT_REJECTED"],
    [{ purpose: "bootstrap", host: "seed.example.com" }, { host: "seed.example.com", port: 9092 }],
    [{ nodeId: 9, host: "010.0.0.1" }, "BAD_IPV4"],
  ];
  for (const [options, result] of VECTORS) {
    it(`applies a realistic rule set to ${options.host}:${options.port ?? 9092}`, () => {
      const conn = resolveHost(dial({ ...options, redirector: RULES, tls: true }));
      if (typeof result === "string") {
        expect(conn.allOf("open")).toEqual([]);
        expect(conn.allOf("resolve")).toEqual([]);
        const { reason, detail } = conn.lastEvent("disconnected");
        expect([reason, detail.code]).toContain(result);
        return;
      }
      conn.opened();
      const { host, port } = conn.lastAction("open");
      const { serverName, verifyName } = conn.lastAction("secure");
      expect({ host, port, serverName, verifyName }).toMatchObject(result);
    });
  }
  it("sends the advertised host as SNI even if another name is verified", () => {
    const redirector = (): RedirectDecision => ({
      type: "to",
      host: "127.0.0.1",
      tls: { verifyName: "anything.example.com" },
    });
    const conn = resolveHost(dial({ redirector, tls: true }));
    conn.opened();
    expect(conn.lastAction("secure")).toMatchObject({
      serverName: "b1.internal",
      verifyName: "anything.example.com",
    });
  });
  it("maps node IDs to host names or ports", () => {
    const byName = parseRedirector("node:0-5 => broker-{nodeId}.example.com");
    const byPort = parseRedirector("node:0-5 => gw.example.com:{nodeId}+9000");
    for (let nodeId = 0; nodeId <= 5; nodeId++) {
      expect(dial({ nodeId, redirector: byName }).lastAction("resolve").host).toBe(
        `broker-${nodeId}.example.com`,
      );
      const { target } = dial({ nodeId, redirector: byPort }).lastEvent("redirectDecided");
      expect(target).toEqual({ host: "gw.example.com", port: 9_000 + nodeId });
    }
  });
  it("resolves a bootstrap host again after each reset", () => {
    const conn = dial({ purpose: "bootstrap" });
    for (let n = 1; n <= 2; n++) {
      conn.report("resolved", { addresses: [`10.0.0.${n}`] });
      conn.opened();
      conn.replyVersions();
      conn.step({ type: "reset", reason: "rebootstrap" });
      conn.step({ type: "connect" });
    }
    expect(conn.allOf("resolve").length).toBe(3);
    expect(conn.allOf("open").map(({ address }) => address)).toEqual(["10.0.0.1", "10.0.0.2"]);
  });
  const HOSTS: readonly (readonly [string, string])[] = [
    ["::1", "::1"],
    ["[::1]", "::1"],
    ["fe80::1%2", "fe80::1%2"],
    ["2001:db8::9092", "2001:db8::9092"],
    ["::ffff:10.0.0.1", "::ffff:10.0.0.1"],
    ["10.0.0.1", "10.0.0.1"],
  ];
  for (const [host, address] of HOSTS) {
    it(`dials the IP address ${host} without splitting it at a colon`, () => {
      const conn = dial({ host, port: 9_093 });
      expect(conn.allOf("resolve")).toEqual([]);
      expect(conn.lastAction("open")).toMatchObject({ host: address, address, port: 9_093 });
    });
  }
});

describe("Connection under repeated calls", () => {
  it("starts one attempt after 100 connect commands during the backoff", () => {
    const conn = backoffConnection();
    const before = conn.effects.length;
    for (let i = 0; i < 100; i++) {
      expect(conn.handle({ type: "connect" })).toEqual({
        ok: false,
        reason: "BACKOFF",
        untilMs: 50,
      });
      expect(conn.handle({ type: "connect", asap: true })).toEqual({ ok: true });
    }
    expect(conn.pollAll()).toEqual([]);
    conn.tickAt(50);
    const begun = conn.effects.slice(before).filter(({ type }) =>
      type === "resolve" || type === "open"
    );
    expect(begun.length).toBe(1);
  });
  it("does not spin if the clock has a coarse resolution", () => {
    for (const grainMs of [1, 16, 1_000, 60_000]) {
      const conn = dial({ reconnectBackoffMaxMs: 1_000 });
      const coarse = (nowMs: number) => Math.floor(nowMs / grainMs) * grainMs;
      let wakeUps = 0;
      for (let nowMs = 0; conn.machine.deadlineMs !== undefined && wakeUps < 50; wakeUps++) {
        const delayMs = timerDelayMs(conn.machine.deadlineMs, coarse(nowMs));
        expect(delayMs).toBeGreaterThanOrEqual(1);
        expect(delayMs).toBeLessThanOrEqual(2_147_483_647);
        nowMs += Math.max(delayMs, grainMs);
        conn.tickAt(coarse(nowMs));
        if (conn.state === "idle" && wakeUps < 20) conn.step({ type: "connect" });
      }
      expect(wakeUps).toBeLessThan(50);
    }
  });
});

describe("Connection with a clock that steps back", () => {
  it("fires a timeout exactly once", () => {
    const conn = inFlight(0);
    conn.tickAt(1_000);
    conn.send(1);
    conn.pollAll();
    for (const nowMs of [500, 1_001, 3, 1_001]) {
      expect(conn.machine.handle({ type: "tick" }, nowMs)).toEqual({ ok: true });
      expect(conn.machine.deadlineMs).toBe(31_000);
    }
    expect(conn.tickAt(30_999)).toEqual([]);
    conn.tickAt(31_000);
    expect(conn.lastEvent("requestFailed").timedOut).toBe(true);
  });
});

describe("Connection with a fault at each action in turn", () => {
  const CONFIGURATIONS: readonly (readonly [string, Partial<ConnectionOptions>])[] = [
    ["plaintext", NO_JITTER],
    ["TLS", { ...NO_JITTER, tls: true }],
    ["PLAIN over TLS", { ...NO_JITTER, ...PLAIN, tls: true }],
    ["an external SASL mechanism", { ...NO_JITTER, ...SCRAM }],
    ["a redirector in the driver", { ...NO_JITTER, redirector: "ask-driver" }],
  ];
  /** Connects, sends three requests and drains, with a fault in one action. Returns the number of actions. */
  function runSession(options: Partial<ConnectionOptions>, at: number, kind: FaultKind): number {
    const conn = new Harness(options);
    const driver = new Driver(conn, { at, kind });
    const accepted: number[] = [];
    let next = 1;
    for (let round = 0; round < 9 && accepted.length < 3; round++) {
      conn.step({ type: "connect" });
      driver.perform();
      tickUntil(conn, driver, (state) => state === "ready" || state === "idle");
      while (conn.state === "ready" && accepted.length < 3) {
        const id = next++;
        if (conn.send(id).ok) accepted.push(id);
        driver.perform();
        tickUntil(conn, driver, () => conn.state !== "ready" || settledIds(conn).includes(id));
      }
    }
    expect(accepted.length).toBe(3);
    conn.handle({ type: "drain" });
    driver.perform();
    tickUntil(conn, driver, (state) => state === "closed");
    expect(conn.allOf("closed").length).toBe(1);
    expect(settledIds(conn).toSorted()).toEqual(accepted.toSorted());
    expect([...driver.transports]).toEqual([]);
    expect(conn.machine.deadlineMs).toBeUndefined();
    for (const { detail } of conn.allOf("disconnected")) expect(detail.message).toMatch(/./);
    return driver.actions;
  }
  function tickUntil(conn: Harness, driver: Driver, until: (state: string) => boolean): void {
    for (let n = 0; !until(conn.state); n++) {
      if (n > 50) throw new Error(`The connection is stuck in state ${conn.state}`);
      conn.tickAtDeadline();
      driver.perform();
    }
  }
  function settledIds(conn: Harness): number[] {
    return [...conn.allOf("response"), ...conn.allOf("requestFailed")].map(({ id }) => id);
  }
  for (const [name, options] of CONFIGURATIONS) {
    for (const kind of ["throws", "closes", "stalls"] as const) {
      it(`settles every request and leaks no socket with ${name} if the transport ${kind}`, () => {
        const actions = runSession(options, Infinity, kind);
        expect(actions).toBeGreaterThan(5);
        for (let at = 1; at <= actions; at++) runSession(options, at, kind);
      });
    }
  }
});

describe("Connection with unusual times", () => {
  const YEAR = 365 * 86_400_000;
  it("fires a timeout if the clock jumps forwards, but not if it jumps back", () => {
    for (const jumpMs of [3_600_000, -3_600_000, 10 * YEAR, -10 * YEAR]) {
      const conn = inFlight(1);
      conn.tickAt(29_999);
      conn.machine.handle({ type: "tick" }, 29_999 + jumpMs);
      if (jumpMs > 0) conn.machine.handle({ type: "tick" }, 29_999 + jumpMs + 50); // The grace period ends.
      const fired = conn.pollAll().some(({ type }) => type === "requestFailed");
      expect(fired).toBe(jumpMs > 0);
      if (jumpMs < 0) expect(effectTypes(conn.tickAt(30_000))).toContain("requestFailed");
    }
  });
  it("ignores a tick that is 1 ms early, and acts on one that is 10 minutes late", () => {
    for (const state of ["tcp", "negotiating", "draining", "backoff"] as const) {
      const conn = connectionIn(state);
      const { deadlineMs } = conn.machine;
      expect(conn.tickAt(deadlineMs! - 1)).toEqual([]);
      expect(conn.tickAt(deadlineMs! + 600_000)).not.toEqual([]);
    }
  });
  it("ignores a repeated tick and a tick for a cancelled timer", () => {
    const conn = connectionIn("tcp");
    const before = conn.effects.length;
    conn.tickAt(5_000);
    conn.tickAt(5_000);
    const failures = conn.effects.slice(before).filter(({ type }) => type === "disconnected");
    expect(failures.length).toBe(1);
    const cancelled = connectionIn("tcp");
    cancelled.opened();
    expect(cancelled.tickAt(5_000)).toEqual([]);
  });
  for (const timeoutMs of [NaN, Infinity, -Infinity]) {
    it(`throws for a request timeout of ${timeoutMs}`, () => {
      const conn = inFlight(0);
      expect(() => conn.send(1, { timeoutMs })).toThrow(TypeError);
      expect(conn.pollAll()).toEqual([]);
    });
  }
  it("waits in several steps for a deadline beyond the range of setTimeout", () => {
    const conn = inFlight(0, { connectionsMaxIdleMs: -1 });
    const timeoutMs = 2 ** 31 + 5;
    conn.send(1, { timeoutMs });
    conn.pollAll();
    let nowMs = 0;
    let wakeUps = 0;
    while (conn.state === "ready") {
      nowMs += timerDelayMs(conn.machine.deadlineMs!, nowMs);
      conn.tickAt(nowMs);
      wakeUps++;
    }
    expect([nowMs, wakeUps]).toEqual([timeoutMs, 2]);
  });
});

describe("Connection edge cases", () => {
  it("settles every request if it is closed exactly when they time out", () => {
    for (const type of ["close", "drain"] as const) {
      const conn = inFlight(3, { drainTimeoutMs: 30_000 });
      conn.step({ type }, 30_000);
      expect(conn.allOf("requestFailed").map(({ id }) => id)).toEqual([1, 2, 3]);
      expect(conn.effects.at(-1)?.type).toBe("closed");
    }
  });
  it("never matches a response from an earlier socket to a new request", () => {
    const conn = inFlight(1);
    conn.tickAt(30_000);
    const late = conn.step({ type: "received", attempt: 1, bytes: responseFrame(1) });
    expect(late).toEqual([]);
    resolveHost(retry(conn));
    conn.opened();
    conn.replyVersions();
    expect(conn.send(1)).toEqual({ ok: true, correlationId: 3 });
    conn.pollAll();
    conn.respond(1);
    expect(conn.lastEvent("disconnected").detail.code).toBe("CORRELATION_MISMATCH");
    expect(conn.allOf("response")).toEqual([]);
  });
  for (const limitMs of [2 ** 53, 2 ** 63 - 1, Number.MAX_VALUE]) {
    it(`handles a timeout and a throttle of ${limitMs} ms without overflow`, () => {
      const conn = inFlight(0, {});
      conn.send(1, { timeoutMs: limitMs });
      conn.step({ type: "throttle", throttleMs: limitMs });
      conn.step({ type: "throttle", throttleMs: limitMs });
      conn.pollAll();
      expect(conn.tickAt(1.5 * 86_400_000).filter(({ type }) => type === "requestFailed")).toEqual(
        [],
      );
      expect(effectTypes(conn.respond(1))).toEqual(["response"]);
      const drained = inFlight(1);
      drained.step({ type: "drain", timeoutMs: limitMs });
      expect(drained.state).toBe("draining");
    });
  }
  it("does not renew a SASL session with the maximum lifetime", () => {
    const conn = plainConnection(NO_JITTER, 2n ** 63n - 1n);
    expect(conn.tickAt(1.5 * 86_400_000).map(({ type }) => type)).not.toContain("write");
  });
  it("passes binary bodies through unchanged", () => {
    const blob = Uint8Array.from({ length: 999 }, (_, i) => (i * 197 + 13) % 256);
    const conn = inFlight(0);
    conn.send(1, { body: blob });
    const [write] = conn.pollAll() as (ConnectionEffect & { bytes: Uint8Array })[];
    expect(write!.bytes.subarray(-999)).toEqual(blob);
    const [response] = conn.receive(concat(sizePrefix(1_003), [0, 0, 0, 1], blob));
    expect(response).toMatchObject({ type: "response", body: blob });
  });
});
