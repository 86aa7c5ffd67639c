import { describe, expect, it } from "vitest";
import { ApiVersionsServer } from "kafka-wire/messages/api-versions";
import {
  dial,
  effectTypes,
  inFlight,
  openConnection,
  PLAIN,
  readyConnection,
} from "../../support/connection_harness.ts";

describe("Connection throttling (KIP-219)", () => {
  it("rejects requests until the throttle ends, and sets a deadline for that time", () => {
    const conn = readyConnection();
    expect(conn.step({ type: "throttle", throttleMs: 30 })).toMatchObject([{ untilMs: 30 }]);
    expect(conn.send(1)).toEqual({ ok: false, reason: "THROTTLED", untilMs: 30 });
    expect(conn.tickAtDeadline()).toEqual([]);
    expect(conn.send(1).ok).toBe(true);
  });
  it("emits an event only if the throttle gets longer, up to five minutes", () => {
    const conn = readyConnection();
    for (const throttleMs of [0, -1, 100, 50, 100, 101, 10 ** 9]) {
      conn.step({ type: "throttle", throttleMs });
    }
    expect(conn.allOf("throttled").map(({ untilMs }) => untilMs)).toEqual([100, 101, 300_000]);
  });
  for (const [host, isAccepted] of [["b1.internal", false], ["b2.internal", true]] as const) {
    it(`${isAccepted ? "ends" : "continues"} after reconnecting to ${host}`, () => {
      const conn = readyConnection();
      conn.step({ type: "throttle", throttleMs: 5_000 });
      conn.report("peerClosed", {});
      conn.step({ type: "retarget", host, port: 9092 });
      dial(conn).opened();
      conn.replyVersions();
      expect(conn.send(1).ok).toBe(isAccepted);
    });
  }
  it("extends the timeouts of requests in flight by every throttle time", () => {
    const conn = inFlight(1, { requestTimeoutMs: 100 });
    for (const throttleMs of [50, 20]) conn.step({ type: "throttle", throttleMs });
    expect(conn.tickAt(100 + 50 + 20 - 1)).toEqual([]);
    expect(effectTypes(conn.tickAt(conn.now + 1))).toContain("requestFailed");
  });
  it("starts the next request's timeout when the throttle ends, not at the previous response", () => {
    const conn = inFlight(2, { requestTimeoutMs: 100 });
    conn.step({ type: "throttle", throttleMs: 500 });
    conn.respond(1);
    expect(conn.tickAt(500 + 100 - 1)).toEqual([]);
    expect(effectTypes(conn.tickAt(500 + 100))).toContain("requestFailed");
  });
  it("applies the throttle time of an ApiVersions response from version 2, also before SASL", () => {
    for (const options of [{}, PLAIN]) {
      const counts = [1, 2, 3].map((max) => {
        const conn = openConnection(options);
        conn.replyVersions({ 18: { min: 0, max } }, 35, 0);
        conn.reply(ApiVersionsServer, { errorCode: 0, apiKeys: [], throttleTimeMs: 70 });
        return conn.allOf("throttled").length;
      });
      expect(counts).toEqual([0, 1, 1]);
    }
  });
  it("keeps the deadline for the end of a throttle after reconnecting", () => {
    const conn = readyConnection();
    conn.step({ type: "throttle", throttleMs: 5_000 });
    conn.report("peerClosed", {});
    dial(conn).opened();
    conn.replyVersions();
    expect(conn.machine.deadlineMs).toBe(5_000);
  });
});
