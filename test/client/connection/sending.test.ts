import { describe, expect, it } from "vitest";
import {
  connectionIn,
  effectTypes,
  type Harness,
  inFlight,
  int32At,
  NO_JITTER,
  plainConnection,
  readyConnection,
  reconnect,
  responseFrame,
  withoutSeq,
} from "../../support/connection_harness.ts";

const UNSUPPORTED = { apiKey: 99 };

function withCorrelationId(next: number): Harness {
  const conn = readyConnection({ maxInFlightRequestsPerConnection: 100 });
  conn.machine["requests"]["nextCorrelationId"] = next;
  return conn;
}

describe("Connection with a large request", () => {
  const body = new Uint8Array(65_536);
  const pollWrites = (conn: Harness) => conn.pollAll().filter((effect) => effect.type === "write");

  it("writes the size and header, and then the body without copying it", () => {
    const conn = readyConnection();
    conn.send(1, { body });
    const [first, second, ...rest] = pollWrites(conn);
    expect(int32At(first!.bytes, 0)).toBe(first!.bytes.length - 4 + body.length);
    expect(second!.bytes).toBe(body);
    expect(rest).toEqual([]);
  });
  it("completes a request without a response only when its body is flushed", () => {
    const conn = readyConnection();
    conn.send(1, { body, expectResponse: false });
    const results = pollWrites(conn).map(({ attempt, writeSeq }) => {
      conn.handle({ type: "flushed", attempt, writeSeq });
      return effectTypes(conn.pollAll());
    });
    expect(results).toEqual([[], ["completed"]]);
  });
  it("reports the request as possibly sent only if its body was polled", () => {
    const results = [0, 1, 2].map((polls) => {
      const conn = readyConnection();
      conn.send(1, { body });
      for (let i = 0; i < polls; i++) conn.machine.poll();
      conn.handle({ type: "close" });
      const effects = conn.pollAll();
      expect(effectTypes(effects)).not.toContain("write");
      return effects.find((effect) => effect.type === "requestFailed")?.sent;
    });
    expect(results).toEqual(["no", "no", "maybe"]);
  });
});

describe("Connection send checks", () => {
  it("report the state before any other reason", () => {
    for (
      const [state, reason] of [
        ["closed", "CLOSED"],
        ["draining", "DRAINING"],
        ["negotiating", "NOT_READY"],
      ] as const
    ) {
      const conn = connectionIn(state);
      if (state !== "closed") conn.step({ type: "throttle", throttleMs: 99 });
      expect(conn.send(1, UNSUPPORTED)).toEqual({ ok: false, reason });
    }
  });
  it("report DUPLICATE_ID, THROTTLED and REAUTHENTICATING in that order", () => {
    const conn = plainConnection({ maxInFlightRequestsPerConnection: 1 }, 10_000n);
    conn.send(1);
    conn.pollAll();
    conn.tickAt(9_500); // Reauthentication is due and waits for request 1.
    conn.step({ type: "throttle", throttleMs: 100 });
    expect(conn.send(1, UNSUPPORTED)).toEqual({ ok: false, reason: "DUPLICATE_ID" });
    expect(conn.send(2, UNSUPPORTED)).toEqual({ ok: false, reason: "THROTTLED", untilMs: 9_600 });
    conn.tickAt(9_600);
    expect(conn.send(2, UNSUPPORTED)).toEqual({ ok: false, reason: "REAUTHENTICATING" });
  });
  it("report UNSUPPORTED_VERSION, IN_FLIGHT_FULL, WRITE_PENDING and FRAME_TOO_LARGE in that order", () => {
    const full = readyConnection({ maxInFlightRequestsPerConnection: 1 });
    full.send(1);
    expect(full.send(2, UNSUPPORTED)).toEqual({ ok: false, reason: "UNSUPPORTED_VERSION" });
    expect(full.send(2)).toEqual({ ok: false, reason: "IN_FLIGHT_FULL" });
    const conn = readyConnection({ receiveMaxFrameBytes: 200 });
    conn.send(1);
    conn.pollAll();
    const body = new Uint8Array(200);
    expect(conn.send(2, { body })).toEqual({ ok: false, reason: "WRITE_PENDING" });
    conn.flush();
    expect(conn.send(2, { body })).toEqual({ ok: false, reason: "FRAME_TOO_LARGE" });
  });
  it("allow an ID to be reused after its response", () => {
    const conn = readyConnection();
    conn.send(1);
    conn.pollAll();
    conn.flush();
    expect(conn.send(1)).toEqual({ ok: false, reason: "DUPLICATE_ID" });
    conn.respond(1);
    expect(conn.send(1)).toEqual({ ok: true, correlationId: 2 });
  });
  it("accept a request exactly when the throttle ends", () => {
    const conn = readyConnection();
    conn.step({ type: "throttle", throttleMs: 10 });
    conn.now = 9;
    expect(conn.send(1)).toEqual({ ok: false, reason: "THROTTLED", untilMs: 10 });
    conn.now = 10;
    expect(conn.send(1)).toEqual({ ok: true, correlationId: 1 });
  });
  it("accept both ends of the broker's version range and nothing beyond", () => {
    const conn = readyConnection({}, { 3: { min: 2, max: 4 } });
    const results = [1, 2, 4, 5].map((apiVersion, id) => conn.sendAndFlush(id, { apiVersion }));
    const rejected = { ok: false, reason: "UNSUPPORTED_VERSION", min: 2, max: 4 };
    expect(results).toEqual([
      rejected,
      { ok: true, correlationId: 1 },
      { ok: true, correlationId: 2 },
      rejected,
    ]);
  });
  it("write nothing for a rejected request and do not affect other requests", () => {
    const conn = readyConnection();
    conn.send(1);
    conn.pollAll();
    conn.send(2, { apiKey: 1_000 });
    expect(conn.pollAll()).toEqual([]);
    expect(effectTypes(conn.respond(1))).toEqual(["response"]);
  });
  it("enforce maxInFlightRequestsPerConnection", () => {
    const conn = inFlight(2, { maxInFlightRequestsPerConnection: 2 });
    expect(conn.send(3)).toEqual({ ok: false, reason: "IN_FLIGHT_FULL" });
    conn.respond(1);
    expect(conn.send(3).ok).toBe(true);
  });
  it("require the previous write to be flushed", () => {
    const conn = readyConnection();
    conn.send(1);
    conn.pollAll();
    expect(conn.send(2)).toEqual({ ok: false, reason: "WRITE_PENDING" });
    const first = conn.lastAction("write").writeSeq;
    conn.report("flushed", { writeSeq: first - 1 });
    expect(conn.send(2)).toEqual({ ok: false, reason: "WRITE_PENDING" });
    conn.report("flushed", { writeSeq: first });
    expect(conn.send(2).ok).toBe(true);
  });
  it("require no flush if nothing is in flight", () => {
    const conn = readyConnection();
    conn.send(1);
    conn.pollAll();
    conn.respond(1);
    expect(conn.send(2).ok).toBe(true);
  });
  it("accept a frame exactly at the size limit and reject a larger one", () => {
    const header = 10; // Header v1 with a null client ID.
    const conn = readyConnection({ receiveMaxFrameBytes: 200 });
    const sized = (size: number) => ({ body: new Uint8Array(size - header) });
    expect(conn.send(1, sized(201))).toEqual({ ok: false, reason: "FRAME_TOO_LARGE" });
    expect(conn.send(1, sized(200)).ok).toBe(true);
  });
  it("use no correlation ID for a rejected request", () => {
    const conn = readyConnection();
    conn.send(1, UNSUPPORTED);
    expect(conn.send(1)).toEqual({ ok: true, correlationId: 1 });
  });
});

describe("Connection request encoding and tracking", () => {
  it("writes the size, header v1 and the body", () => {
    const conn = readyConnection({ clientId: "c1" });
    conn.send(1, { apiKey: 3, apiVersion: 1, body: new Uint8Array([7, 8]) });
    conn.pollAll();
    expect([...conn.lastAction("write").bytes]).toEqual([
      ...[0, 0, 0, 14],
      ...[0, 3, 0, 1, 0, 0, 0, 1, 0, 2, 0x63, 0x31],
      ...[7, 8],
    ]);
  });
  it("uses request header v2 and response header v1 for a flexible version", () => {
    const conn = readyConnection();
    conn.send(1, { apiKey: 3, apiVersion: 12, flexible: true, body: new Uint8Array([7]) });
    conn.pollAll();
    expect([...conn.lastAction("write").bytes]).toEqual([
      ...[0, 0, 0, 12],
      ...[0, 3, 0, 12, 0, 0, 0, 1, 0xff, 0xff, 0],
      ...[7],
    ]);
    const [response] = conn.receive(responseFrame(1, [1, 9, 2, 5, 5, 42]));
    expect(response).toMatchObject({ type: "response", body: new Uint8Array([42]) });
  });
  it("uses request header v0 for ControlledShutdown v0", () => {
    const conn = readyConnection({ clientId: "c1" }, { 7: { min: 0, max: 3 } });
    conn.send(1, { apiKey: 7, apiVersion: 0, body: new Uint8Array([7]) });
    conn.pollAll();
    expect([...conn.lastAction("write").bytes]).toEqual([0, 0, 0, 9, 0, 7, 0, 0, 0, 0, 0, 1, 7]);
  });
  it("expects response header v0 for a flexible ApiVersions request", () => {
    const conn = readyConnection();
    conn.send(1, { apiKey: 18, apiVersion: 3, flexible: true });
    conn.pollAll();
    const [response] = conn.respond(1, [0, 0, 1]);
    expect(response).toMatchObject({ type: "response", body: new Uint8Array([0, 0, 1]) });
  });
  it("uses the request's own timeout, or else requestTimeoutMs", () => {
    const conn = readyConnection({ requestTimeoutMs: 700 });
    conn.now = 5;
    conn.sendAndFlush(1);
    expect(conn.machine.deadlineMs).toBe(705);
    conn.sendAndFlush(2, { timeoutMs: 30 });
    expect(conn.machine.deadlineMs).toBe(35);
  });
  it("continues the correlation IDs across attempts", () => {
    const conn = readyConnection({ ...NO_JITTER });
    conn.send(1);
    conn.pollAll();
    conn.report("peerClosed", {});
    reconnect(conn);
    expect(int32At(conn.lastAction("write").bytes, 8)).toBe(2);
    conn.flush();
    conn.replyVersions();
    expect(conn.send(2)).toEqual({ ok: true, correlationId: 3 });
  });
  it("skips the correlation IDs that SASL reserves and wraps to negative numbers", () => {
    const conn = withCorrelationId(2_147_483_638);
    expect([1, 2, 3].map((id) => conn.sendAndFlush(id))).toEqual([
      { ok: true, correlationId: 2_147_483_638 },
      { ok: true, correlationId: 2_147_483_639 },
      { ok: true, correlationId: -2_147_483_648 },
    ]);
    const negative = withCorrelationId(-1);
    expect([1, 2].map((id) => negative.sendAndFlush(id))).toEqual([
      { ok: true, correlationId: -1 },
      { ok: true, correlationId: 0 },
    ]);
  });
  it("matches a negative correlation ID", () => {
    const conn = withCorrelationId(-5);
    conn.send(1);
    conn.pollAll();
    expect(conn.respond(-5)[0]).toMatchObject({ type: "response", id: 1, correlationId: -5 });
  });
  it("completes a request with acks=0 when it is flushed", () => {
    const conn = readyConnection({ maxInFlightRequestsPerConnection: 1 });
    conn.send(1, { apiKey: 0, apiVersion: 3, expectResponse: false });
    conn.pollAll();
    expect(conn.machine.deadlineMs).toBe(30_000);
    expect(conn.send(2)).toEqual({ ok: false, reason: "IN_FLIGHT_FULL" });
    expect(withoutSeq(conn.flush())).toEqual([{ type: "completed", id: 1 }]);
    expect(conn.machine.deadlineMs).toBe(540_000);
    expect(conn.send(2).ok).toBe(true);
  });
  it("times out a request with acks=0 that is never flushed", () => {
    const conn = readyConnection();
    conn.send(1, { expectResponse: false, timeoutMs: 10 });
    conn.pollAll();
    conn.tickAt(10);
    expect(withoutSeq([conn.lastEvent("requestFailed")])).toEqual([{
      type: "requestFailed",
      id: 1,
      reason: "REQUEST_TIMEOUT",
      sent: "maybe",
      flushed: false,
      timedOut: true,
    }]);
  });
  it("numbers writes consecutively in the order of the requests", () => {
    const conn = readyConnection();
    for (const id of [1, 2, 3]) conn.sendAndFlush(id);
    expect(conn.allOf("write").map(({ writeSeq }) => writeSeq)).toEqual([0, 1, 2, 3]);
    expect(conn.allOf("write").slice(1).map(({ bytes }) => int32At(bytes, 8))).toEqual([1, 2, 3]);
  });
});

describe("Connection sent flag of a failed request", () => {
  it("is 'no' if the write was never polled, and the write is withdrawn", () => {
    const conn = readyConnection(NO_JITTER);
    conn.send(1);
    conn.handle({ type: "peerClosed", attempt: conn.attempt });
    const effects = conn.pollAll();
    expect(effectTypes(effects)).toEqual([
      "ready>backoff",
      "requestFailed",
      "disconnected",
      "hint",
    ]);
    expect(conn.lastEvent("requestFailed")).toMatchObject({ id: 1, sent: "no", flushed: false });
  });
  it("is 'maybe' if the write was polled, whether or not it was flushed", () => {
    for (const flushes of [false, true]) {
      const conn = readyConnection();
      conn.send(1);
      conn.pollAll();
      if (flushes) conn.flush();
      conn.report("peerClosed", {});
      expect(conn.lastEvent("requestFailed")).toMatchObject({ sent: "maybe", flushed: flushes });
    }
  });
  it("is set separately for each request", () => {
    const conn = readyConnection();
    for (const id of [1, 2]) conn.sendAndFlush(id);
    conn.send(3);
    conn.report("peerClosed", {});
    expect(conn.allOf("requestFailed").map(({ id, sent }) => [id, sent])).toEqual([
      [1, "maybe"],
      [2, "maybe"],
      [3, "no"],
    ]);
  });
  const ENDS: readonly (readonly [string, (conn: Harness) => void])[] = [
    ["close", (conn) => conn.handle({ type: "close" })],
    ["reset", (conn) => conn.handle({ type: "reset", reason: "moved" })],
    ["drain timeout", (conn) => conn.handle({ type: "drain", timeoutMs: 0 })],
    ["request timeout", (conn) => conn.handle({ type: "tick" }, 30_000)],
    ["halfClosed", (conn) => conn.handle({ type: "halfClosed", attempt: conn.attempt })],
    ["a driver error", (conn) => conn.handle({ type: "secured", attempt: conn.attempt })],
    ["fail", (conn) => conn.handle({ type: "fail", id: 0, detail: "x" })],
  ];
  for (const [name, end] of ENDS) {
    it(`is 'no' for an unpolled write after ${name}`, () => {
      const conn = readyConnection();
      conn.send(1);
      end(conn);
      expect(effectTypes(conn.pollAll())).not.toContain("write");
      expect(conn.lastEvent("requestFailed")).toMatchObject({ id: 1, sent: "no" });
    });
  }
  it("lets the next write reuse the number of a withdrawn one", () => {
    const conn = readyConnection(NO_JITTER);
    const { writeSeq } = conn.lastAction("write");
    conn.send(1);
    conn.report("peerClosed", {});
    reconnect(conn);
    expect(conn.lastAction("write").writeSeq).toBe(writeSeq + 1);
  });
  it("does not apply to an unpolled ApiVersions write, which is withdrawn silently", () => {
    const conn = connectionIn("tcp");
    conn.handle({ type: "opened", attempt: 1, remote: "10.0.0.1:9092" });
    conn.handle({ type: "peerClosed", attempt: 1 });
    expect(effectTypes(conn.pollAll())).toEqual([
      "tcp>negotiating",
      "negotiating>backoff",
      "disconnected",
      "hint",
    ]);
  });
});
