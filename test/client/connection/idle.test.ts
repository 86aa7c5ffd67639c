import { describe, expect, it } from "vitest";
import {
  effectTypes,
  type Harness,
  NO_JITTER,
  readyConnection,
  withoutSeq,
} from "../../support/connection_harness.ts";

describe("Connection idle timeout", () => {
  it("closes the socket without a backoff, a failure count or a hint", () => {
    const conn = readyConnection({ ...NO_JITTER, connectionsMaxIdleMs: 100 });
    expect(conn.tickAt(99)).toEqual([]);
    expect(withoutSeq(conn.tickAt(100))).toEqual([
      { type: "close", attempt: 1 },
      { type: "stateChanged", from: "ready", to: "idle", cause: expect.any(String) },
      {
        type: "disconnected",
        reason: "IDLE_EXPIRED",
        phase: "ready",
        detail: {
          message: expect.any(String),
          advertised: { host: "b1.internal", port: 9092 },
          dialled: { host: "10.0.0.1", port: 9092 },
        },
        failedAttempts: 0,
        setupFailures: 0,
        backoffUntilMs: null,
      },
    ]);
    expect(conn.machine.deadlineMs).toBeUndefined();
    expect(effectTypes(conn.step({ type: "connect" }))).toEqual(["resolve", "idle>resolving"]);
  });
  it("is disabled if connectionsMaxIdleMs is -1", () => {
    const conn = readyConnection({ connectionsMaxIdleMs: -1 });
    expect(conn.machine.deadlineMs).toBeUndefined();
    expect(conn.tickAt(10 ** 12)).toEqual([]);
  });
  const ACTIVITY: readonly (readonly [string, (conn: Harness) => void])[] = [
    ["received bytes", (conn) => conn.receive(new Uint8Array(1))],
    ["a flush", (conn) => conn.flush()],
    ["an accepted request", (conn) => (conn.send(1), conn.pollAll(), conn.respond(1))],
  ];
  for (const [what, does] of ACTIVITY) {
    it(`restarts after ${what}`, () => {
      const conn = readyConnection({ connectionsMaxIdleMs: 100 });
      conn.now = 60;
      does(conn);
      expect(conn.machine.deadlineMs).toBe(160);
      expect(conn.nextTimer.timer).toBe("idleExpiry");
    });
  }
  it("does not restart after a rejected send, a tick, an empty chunk or a throttle", () => {
    const conn = readyConnection({ connectionsMaxIdleMs: 100 });
    conn.now = 60;
    conn.send(1, { apiKey: 99 });
    conn.tickAt(60);
    conn.receive(new Uint8Array(0));
    conn.step({ type: "throttle", throttleMs: 1 });
    conn.tickAt(61);
    expect(conn.machine.deadlineMs).toBe(100);
  });
  it("does not expire if a request is sent exactly at the deadline", () => {
    const conn = readyConnection({ connectionsMaxIdleMs: 100 });
    conn.now = 100;
    expect(conn.send(1).ok).toBe(true);
    expect(effectTypes(conn.pollAll())).toEqual(["write"]);
    expect(conn.state).toBe("ready");
  });
  it("does not expire while a request is in flight", () => {
    const conn = readyConnection({
      connectionsMaxIdleMs: 100,
    });
    conn.send(1);
    conn.pollAll();
    for (const nowMs of [100, 200, 300, 350, 400, 500, 600]) conn.tickAt(nowMs);
    expect(conn.state).toBe("ready");
    conn.respond(1);
    conn.tickAt(700);
    expect(conn.lastEvent("disconnected").reason).toBe("IDLE_EXPIRED");
  });
  it("reports PEER_IDLE_CLOSE if the broker closes an idle connection first", () => {
    for (const code of [undefined, "ECONNRESET", "EPIPE"]) {
      const conn = readyConnection({ ...NO_JITTER });
      const effects = conn.report("peerClosed", code === undefined ? {} : { code });
      expect(withoutSeq(effects)).toEqual([
        { type: "stateChanged", from: "ready", to: "backoff", cause: expect.any(String) },
        {
          type: "disconnected",
          reason: "PEER_IDLE_CLOSE",
          phase: "ready",
          detail: {
            ...(code !== undefined && { code }),
            message:
              "advertised b1.internal:9092, dialled 10.0.0.1:9092: the broker closed an idle connection",
            advertised: { host: "b1.internal", port: 9092 },
            dialled: { host: "10.0.0.1", port: 9092 },
          },
          failedAttempts: 0,
          setupFailures: 0,
          backoffUntilMs: 50,
        },
      ]);
      expect(effectTypes(conn.tickAt(50))).toEqual(["backoff>idle", "available"]);
    }
  });
  it("waits one base backoff with jitter after PEER_IDLE_CLOSE", () => {
    const conn = readyConnection();
    conn.report("peerClosed", {});
    const { backoffUntilMs } = conn.lastEvent("disconnected");
    expect(backoffUntilMs).toBeGreaterThanOrEqual(40);
    expect(backoffUntilMs).toBeLessThan(60);
  });
  it("reports PEER_CLOSED instead if a request is in flight", () => {
    const conn = readyConnection(NO_JITTER);
    conn.send(1);
    conn.pollAll();
    conn.report("peerClosed", {});
    expect(conn.lastEvent("disconnected")).toMatchObject({
      reason: "PEER_CLOSED",
      failedAttempts: 1,
    });
  });
});
