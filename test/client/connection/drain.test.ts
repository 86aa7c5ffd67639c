import { describe, expect, it } from "vitest";
import type { ConnectionState } from "../../../codec/client/connection/mod.ts";
import {
  connectionIn,
  effectTypes,
  inFlight,
  withoutSeq,
} from "../../support/connection_harness.ts";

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
];

describe("Connection drain command", () => {
  it("delivers the outstanding responses and then closes", () => {
    const conn = inFlight(2);
    expect(withoutSeq(conn.step({ type: "drain" }))).toEqual([
      { type: "stateChanged", from: "ready", to: "draining", cause: expect.any(String) },
    ]);
    expect(effectTypes(conn.respond(1))).toEqual(["response"]);
    expect(withoutSeq(conn.respond(2)).slice(1)).toEqual([
      { type: "close", attempt: 1 },
      { type: "stateChanged", from: "draining", to: "closed", cause: expect.any(String) },
      { type: "drained" },
      { type: "closed" },
    ]);
  });
  it("fails the remaining requests in order when the drain times out", () => {
    const conn = inFlight(2, { drainTimeoutMs: 500 });
    conn.step({ type: "drain" }, 100);
    expect(conn.tickAt(599)).toEqual([]);
    const failed = {
      type: "requestFailed",
      reason: "DRAIN_TIMEOUT",
      sent: "maybe",
      flushed: true,
      timedOut: false,
    };
    expect(withoutSeq(conn.tickAt(600))).toEqual([
      { type: "abort", attempt: 1 },
      { type: "stateChanged", from: "draining", to: "closed", cause: expect.any(String) },
      { ...failed, id: 1 },
      { ...failed, id: 2 },
      { type: "closed" },
    ]);
  });
  it("uses the command's timeout, then drainTimeoutMs, then requestTimeoutMs", () => {
    const limit = (options: object, timeoutMs?: number) => {
      const conn = inFlight(0, options);
      conn.send(1, { timeoutMs: 100_000 });
      conn.pollAll();
      conn.step({ type: "drain", ...(timeoutMs !== undefined && { timeoutMs }) });
      return conn.machine.deadlineMs;
    };
    expect(limit({ drainTimeoutMs: 500 }, 70)).toBe(70);
    expect(limit({ drainTimeoutMs: 500 })).toBe(500);
    expect(limit({ requestTimeoutMs: 900 })).toBe(900);
  });
  it("times out in the same call with a timeout of 0", () => {
    const conn = inFlight(1);
    expect(effectTypes(conn.step({ type: "drain", timeoutMs: 0 }))).toEqual([
      "ready>draining",
      "abort",
      "draining>closed",
      "requestFailed",
      "closed",
    ]);
  });
  it("keeps the first deadline if it is repeated", () => {
    const conn = inFlight(1);
    conn.step({ type: "drain", timeoutMs: 100 });
    expect(conn.handle({ type: "drain", timeoutMs: 9_000 }, 50)).toEqual({ ok: true });
    expect(conn.pollAll()).toEqual([]);
    expect(conn.machine.deadlineMs).toBe(100);
  });
  it("finishes when the last request without a response is flushed", () => {
    const conn = inFlight(0);
    conn.send(1, { expectResponse: false });
    conn.pollAll();
    conn.step({ type: "drain" });
    expect(effectTypes(conn.flush())).toEqual([
      "completed",
      "close",
      "draining>closed",
      "drained",
      "closed",
    ]);
  });
  it("still emits the write of a request that was accepted earlier", () => {
    const conn = inFlight(0);
    conn.send(1);
    conn.handle({ type: "drain" });
    expect(effectTypes(conn.pollAll())).toEqual(["write", "ready>draining"]);
    expect(effectTypes(conn.respond(1))).toContain("response");
  });
  it("closes the connection if a request times out", () => {
    const conn = inFlight(0);
    conn.sendAndFlush(1, { timeoutMs: 10 });
    conn.sendAndFlush(2);
    conn.step({ type: "drain", timeoutMs: 100 });
    expect(effectTypes(conn.tickAt(10))).toEqual([
      "abort",
      "draining>closed",
      "requestFailed",
      "requestFailed",
      "disconnected",
      "hint",
      "closed",
    ]);
    expect(conn.lastEvent("disconnected")).toMatchObject({
      reason: "REQUEST_TIMEOUT",
      phase: "draining",
      backoffUntilMs: null,
    });
    expect(conn.lastEvent("hint").urgent).toBe(true);
  });
  it("stops the idle timer, and does not reconnect if the broker closes", () => {
    const conn = inFlight(1, { connectionsMaxIdleMs: 10 });
    conn.step({ type: "drain", timeoutMs: 100 });
    expect(conn.tickAt(99)).toEqual([]);
    conn.report("peerClosed", {});
    expect(conn.state).toBe("closed");
    expect(conn.tickAt(10_000)).toEqual([]);
  });
});

describe("Connection close command", () => {
  for (const state of STATES) {
    it(`emits closed exactly once and immediately in state ${state}`, () => {
      const conn = connectionIn(state);
      conn.step({ type: "close" });
      expect(conn.effects.at(-1)?.type).toBe("closed");
      expect(conn.allOf("closed").length).toBe(1);
      expect(conn.allOf("disconnected").filter(({ reason }) => reason === "LOCAL_CLOSE")).toEqual(
        [],
      );
      expect(conn.machine.deadlineMs).toBeUndefined();
    });
    it(`has the same final event as a drain in state ${state}`, () => {
      const conn = connectionIn(state);
      conn.step({ type: "drain" });
      while (conn.machine.deadlineMs !== undefined) conn.tickAtDeadline();
      expect(conn.effects.at(-1)?.type).toBe("closed");
      expect(conn.allOf("closed").length).toBe(1);
    });
  }
  it("interrupts a drain", () => {
    const conn = inFlight(2);
    conn.step({ type: "drain" });
    expect(effectTypes(conn.step({ type: "close" }))).toEqual([
      "abort",
      "draining>closed",
      "requestFailed",
      "requestFailed",
      "closed",
    ]);
    expect(conn.allOf("requestFailed").map(({ id, reason }) => [id, reason])).toEqual([
      [1, "LOCAL_CLOSE"],
      [2, "LOCAL_CLOSE"],
    ]);
  });
  it("fails the requests in flight in order", () => {
    const conn = inFlight(3);
    expect(effectTypes(conn.step({ type: "close" }))).toEqual([
      "abort",
      "ready>closed",
      "requestFailed",
      "requestFailed",
      "requestFailed",
      "closed",
    ]);
    expect(conn.allOf("requestFailed").map(({ id }) => id)).toEqual([1, 2, 3]);
  });
  it("stops the throttle timer and the grace timer", () => {
    const conn = inFlight(1, {});
    conn.step({ type: "throttle", throttleMs: 100_000 });
    conn.tickAt(130_000);
    conn.step({ type: "close" });
    expect(conn.machine.deadlineMs).toBeUndefined();
  });
});
