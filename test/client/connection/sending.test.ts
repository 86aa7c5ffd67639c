import { describe, expect, it } from "vitest";
import { concat } from "../../support/bytes.ts";
import {
  BROKER_VERSIONS,
  type ConnectionHarness,
  dial,
  effectTypes,
  int32,
  plainConnection,
  readyConnection,
  responseFrame,
  withoutSeq,
} from "../../support/connection_harness.ts";
import { fromHex } from "../../support/hex.ts";

const UNSUPPORTED = { apiKey: 99 };

function withCorrelationId(next: number): ConnectionHarness {
  const conn = readyConnection({ maxInFlightRequestsPerConnection: 100 });
  conn.machine.skipToCorrelationId(next);
  return conn;
}

describe("Connection with a large request", () => {
  const body = new Uint8Array(65_536);
  const pollWrites = (conn: ConnectionHarness) =>
    conn.pollAll().filter((effect) => effect.type === "write");

  it("writes the size and header, and then the body without copying it", () => {
    const conn = readyConnection();
    conn.send(1, { body });
    const [first, second, ...rest] = pollWrites(conn);
    expect(first!.bytes.subarray(0, 4)).toEqual(int32(first!.bytes.length - 4 + body.length));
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
    expect(results).toEqual(["", "completed"]);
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
    conn.sendAndFlush(1);
    expect(conn.send(1)).toEqual({ ok: false, reason: "DUPLICATE_ID" });
    conn.respond(1);
    expect(conn.send(1)).toEqual({ ok: true, correlationId: 2 });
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
  it("require the previous write to be flushed", () => {
    const conn = readyConnection();
    conn.send(1);
    conn.pollAll();
    expect(conn.send(2)).toEqual({ ok: false, reason: "WRITE_PENDING" });
    const first = conn.last("write").writeSeq;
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
    const conn = readyConnection({ clientId: null, receiveMaxFrameBytes: 200 });
    const sized = (size: number) => ({ body: new Uint8Array(size - header) });
    expect(conn.send(1, sized(201))).toEqual({ ok: false, reason: "FRAME_TOO_LARGE" });
    expect(conn.send(1, sized(200)).ok).toBe(true);
  });
});

describe("Connection request encoding and tracking", () => {
  for (
    const [header, clientId, request, hex] of [
      ["v0", "c1", { apiKey: 7, apiVersion: 0 }, "00000009 0007 0000 00000001 07"],
      ["v1", "c1", { apiVersion: 1 }, "0000000d 0003 0001 00000001 0002 6331 07"],
      ["v2", null, { apiVersion: 12, flexible: true }, "0000000c 0003 000c 00000001 ffff 00 07"],
    ] as const
  ) {
    it(`writes the size, header ${header} and the body`, () => {
      const conn = readyConnection({ clientId }, { ...BROKER_VERSIONS, 7: { min: 0, max: 3 } });
      conn.sendAndFlush(1, { ...request, body: Uint8Array.of(7) });
      expect(conn.last("write").bytes).toEqual(fromHex(hex));
    });
  }
  it("expects response header v1 for a flexible version", () => {
    const conn = readyConnection();
    conn.sendAndFlush(1, { apiVersion: 12, flexible: true });
    expect(conn.respond(1, [1, 9, 2, 5, 5, 42])).toMatchObject([{ body: Uint8Array.of(42) }]);
  });
  it("expects response header v0 for a flexible ApiVersions request", () => {
    const conn = readyConnection();
    conn.send(1, { apiKey: 18, apiVersion: 3, flexible: true });
    conn.pollAll();
    const [response] = conn.respond(1, [0, 0, 1]);
    expect(response).toMatchObject({ type: "response", body: new Uint8Array([0, 0, 1]) });
  });
  it("continues the correlation IDs across attempts", () => {
    const conn = readyConnection();
    conn.send(1);
    conn.pollAll();
    conn.report("peerClosed", {});
    dial(conn).opened();
    conn.replyVersions();
    expect(conn.send(2)).toEqual({ ok: true, correlationId: 3 });
  });
  it("skips the correlation IDs that SASL reserves and wraps to negative numbers", () => {
    const conn = withCorrelationId(2_147_483_638);
    const ids = [2_147_483_638, 2_147_483_639, -2_147_483_648];
    expect([1, 2, 3].map((id) => conn.sendAndFlush(id)))
      .toEqual(ids.map((correlationId) => ({ ok: true, correlationId })));
    expect(effectTypes(conn.receive(concat(...ids.map((id) => responseFrame(id)))))).toBe(
      "response response response",
    );
    const negative = withCorrelationId(-1);
    expect([1, 2].map((id) => negative.sendAndFlush(id)))
      .toEqual([{ ok: true, correlationId: -1 }, { ok: true, correlationId: 0 }]);
  });
  it("completes a request with acks=0 when it is flushed", () => {
    const conn = readyConnection({ maxInFlightRequestsPerConnection: 1 });
    conn.send(1, { apiKey: 0, apiVersion: 3, expectResponse: false });
    conn.pollAll();
    expect(conn.send(2)).toEqual({ ok: false, reason: "IN_FLIGHT_FULL" });
    expect(withoutSeq(conn.flush())).toEqual([{ type: "completed", id: 1 }]);
    expect(conn.send(2).ok).toBe(true);
  });
  it("times out a request with acks=0 that is never flushed", () => {
    const conn = readyConnection();
    conn.send(1, { expectResponse: false, timeoutMs: 10 });
    conn.pollAll();
    conn.tickAt(10);
    expect(withoutSeq([conn.last("requestFailed")])).toEqual([{
      type: "requestFailed",
      id: 1,
      reason: "REQUEST_TIMEOUT",
      sent: "maybe",
      flushed: false,
      timedOut: true,
    }]);
  });
  it("writes all four bytes of a correlation ID", () => {
    const conn = withCorrelationId(0x01020304);
    conn.sendAndFlush(1);
    expect([...conn.last("write").bytes.subarray(8, 12)]).toEqual([1, 2, 3, 4]);
  });
  it("drops a response to a request that expects none, but fails for any later ID", () => {
    const conn = readyConnection();
    conn.sendAndFlush(1, { expectResponse: false });
    expect(conn.respond(1)).toEqual([]);
    conn.respond(2);
    expect(conn.last("disconnected").detail.code).toBe("UNSOLICITED");
  });
});
