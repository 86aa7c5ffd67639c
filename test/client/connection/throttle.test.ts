import { describe, expect, it } from "vitest";
import { ApiVersionsServer } from "../../../codec/protocol/messages/api-versions.ts";
import {
  connectionIn,
  effectTypes,
  type Harness,
  NO_JITTER,
  openingConnection,
  PLAIN,
  readyConnection,
  reconnect,
  withoutSeq,
} from "../../support/connection_harness.ts";

/** Responds to ApiVersions with a throttle time. */
function replyThrottled(conn: Harness, throttleTimeMs: number, version = 5): string[] {
  const message = { errorCode: 0, apiKeys: [], throttleTimeMs };
  return effectTypes(conn.reply(ApiVersionsServer, message, version));
}

describe("Connection throttling (KIP-219)", () => {
  it("rejects requests until the throttle ends, and sets a deadline for that time", () => {
    const conn = readyConnection();
    expect(withoutSeq(conn.step({ type: "throttle", throttleMs: 30 }, 10))).toEqual([
      { type: "throttled", untilMs: 40 },
    ]);
    expect(conn.machine.deadlineMs).toBe(40);
    expect(conn.send(1)).toEqual({ ok: false, reason: "THROTTLED", untilMs: 40 });
    expect(conn.tickAt(40)).toEqual([]);
    expect(conn.send(1).ok).toBe(true);
  });
  it("never shortens a throttle", () => {
    const conn = readyConnection();
    conn.step({ type: "throttle", throttleMs: 100 }, 0);
    expect(conn.step({ type: "throttle", throttleMs: 50 }, 10)).toEqual([]);
    expect(conn.step({ type: "throttle", throttleMs: 90 }, 10)).toEqual([]);
    expect(withoutSeq(conn.step({ type: "throttle", throttleMs: 91 }, 10))).toEqual([
      { type: "throttled", untilMs: 101 },
    ]);
  });
  it("ignores a throttle time of zero or less", () => {
    const conn = readyConnection();
    for (const throttleMs of [0, -1]) {
      expect(conn.step({ type: "throttle", throttleMs })).toEqual([]);
    }
    expect(conn.send(1).ok).toBe(true);
  });
  it("continues after reconnecting to the same host", () => {
    const conn = readyConnection(NO_JITTER);
    conn.step({ type: "throttle", throttleMs: 5_000 });
    conn.report("peerClosed", {});
    reconnect(conn);
    conn.replyVersions();
    expect(conn.send(1)).toEqual({ ok: false, reason: "THROTTLED", untilMs: 5_000 });
  });
  it("ends when the host changes", () => {
    const conn = connectionIn("backoff");
    conn.step({ type: "throttle", throttleMs: 5_000 });
    conn.step({ type: "retarget", host: "b2.internal", port: 9092 });
    expect(conn.machine.deadlineMs).toBeUndefined();
    conn.step({ type: "connect" });
    conn.report("resolved", { addresses: ["10.0.0.1"] });
    conn.opened();
    conn.replyVersions();
    expect(conn.send(1).ok).toBe(true);
  });
  it("extends the timeouts of requests in flight by every throttle time", () => {
    const conn = readyConnection();
    conn.sendAndFlush(1, { timeoutMs: 100 });
    conn.send(2, { timeoutMs: 200, expectResponse: false });
    conn.pollAll();
    conn.step({ type: "throttle", throttleMs: 50 });
    conn.step({ type: "throttle", throttleMs: 20 });
    expect(conn.tickAt(169)).toEqual([]);
    expect(conn.nextTimer).toMatchObject({ timer: "requestTimeout", deadlineMs: 170 });
    conn.tickAt(170);
    expect(conn.allOf("requestFailed").map(({ id, timedOut }) => [id, timedOut])).toEqual([
      [1, true],
      [2, false],
    ]);
  });
  it("extends the timeout of ApiVersions", () => {
    const conn = connectionIn("negotiating", { requestTimeoutMs: 100 });
    conn.step({ type: "throttle", throttleMs: 50 });
    expect(conn.tickAt(149)).toEqual([]);
    conn.tickAt(150);
    expect(conn.lastEvent("disconnected").reason).toBe("REQUEST_TIMEOUT");
  });
  it("does not extend the setup timeout", () => {
    const conn = connectionIn("tls");
    conn.step({ type: "throttle", throttleMs: 50_000 });
    expect(conn.machine.deadlineMs).toBe(10_000);
  });
  it("does not prevent the idle timeout", () => {
    const conn = readyConnection({ connectionsMaxIdleMs: 100 });
    conn.step({ type: "throttle", throttleMs: 1_000 });
    expect(effectTypes(conn.tickAt(100))).toEqual(["close", "ready>idle", "disconnected"]);
  });
  it("caps the throttle and the extension of timeouts at throttleMaxMs", () => {
    const conn = readyConnection({ throttleMaxMs: 40 });
    conn.send(1, { timeoutMs: 100 });
    conn.pollAll();
    expect(withoutSeq(conn.step({ type: "throttle", throttleMs: 1_000_000 }))).toEqual([
      { type: "throttled", untilMs: 40 },
    ]);
    conn.tickAt(40);
    expect(conn.machine.deadlineMs).toBe(140);
  });
  it("applies the throttle time of an ApiVersions response from version 2", () => {
    const results = [5, 4, 3, 2].map((version) => {
      const conn = connectionIn("negotiating");
      if (version < 5) conn.replyVersions({ 18: { min: 0, max: version } }, 35, 0);
      return replyThrottled(conn, 70, version);
    });
    const throttled = ["throttled", "negotiating>ready", "ready"];
    for (const types of results) expect(types.toSorted()).toEqual(throttled.toSorted());
    const old = connectionIn("negotiating");
    old.replyVersions({ 18: { min: 0, max: 1 } }, 35, 0);
    expect(replyThrottled(old, 70, 1)).toEqual(["negotiating>ready", "ready"]);
  });
  it("applies the throttle time of the ApiVersions response before SASL", () => {
    const conn = openingConnection({ ...NO_JITTER, ...PLAIN });
    conn.opened();
    replyThrottled(conn, 70);
    expect(conn.lastEvent("throttled").untilMs).toBe(70);
    expect(conn.state).toBe("sasl");
  });
  it("accepts the throttle command in every state except closed", () => {
    for (
      const state of [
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
      ] as const
    ) {
      const conn = connectionIn(state);
      expect(withoutSeq(conn.step({ type: "throttle", throttleMs: 1 }))).toEqual([
        { type: "throttled", untilMs: 1 },
      ]);
      expect(conn.machine.deadlineMs).toBe(1);
    }
    expect(connectionIn("closed").handle({ type: "throttle", throttleMs: 1 })).toEqual({
      ok: false,
      reason: "CLOSED",
    });
  });
});
