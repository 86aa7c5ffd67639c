import { describe, expect, it } from "vitest";
import type { ConnectionEffect } from "../../../codec/client/connection/mod.ts";
import {
  concat,
  connectionIn,
  effectTypes,
  inFlight,
  openingConnection,
  reconnect,
  responseFrame,
  sizePrefix,
  withoutSeq,
} from "../../support/connection_harness.ts";
import { stateKey } from "../../support/machine_state.ts";

const LOST = {
  type: "requestFailed",
  reason: "CONNECTION_LOST",
  sent: "maybe",
  flushed: true,
  timedOut: false,
  cause: "PROTOCOL_ERROR",
} as const;

/** Returns the effects of a protocol error on a ready connection. */
function protocolErrorEffects(code: string, lost: readonly object[]): object[] {
  return [
    { type: "abort", attempt: 1 },
    { type: "stateChanged", from: "ready", to: "backoff", cause: expect.any(String) },
    ...lost,
    {
      type: "disconnected",
      reason: "PROTOCOL_ERROR",
      phase: "ready",
      detail: {
        code,
        message: expect.any(String),
        advertised: { host: "b1.internal", port: 9092 },
        dialled: { host: "10.0.0.1", port: 9092 },
      },
      failedAttempts: 1,
      setupFailures: 0,
      backoffUntilMs: 50,
    },
    { type: "hint", kind: "requestMetadata", urgent: true },
  ];
}

describe("Connection response framing", () => {
  it("emits a response with the request's details and latency", () => {
    const conn = inFlight(1);
    conn.now = 12;
    expect(withoutSeq(conn.respond(1, [7, 8]))).toEqual([{
      type: "response",
      id: 1,
      apiKey: 3,
      apiVersion: 1,
      correlationId: 1,
      body: new Uint8Array([7, 8]),
      latencyMs: 12,
    }]);
  });
  it("returns the body as a view of the received chunk", () => {
    const conn = inFlight(1);
    const bytes = responseFrame(1, [1, 2, 3]);
    conn.receive(bytes);
    expect(conn.lastEvent("response").body.buffer).toBe(bytes.buffer);
  });
  it("accepts an empty body", () => {
    expect(inFlight(1).respond(1)[0]).toMatchObject({ body: new Uint8Array(0) });
  });
  it("emits the same responses wherever the stream is split in two", () => {
    const stream = concat(responseFrame(1, [1]), responseFrame(2), responseFrame(3, [3, 3, 3]));
    const whole = withoutSeq(inFlight(3).receive(stream));
    expect(whole.length).toBe(3);
    for (let at = 0; at <= stream.length; at++) {
      const conn = inFlight(3);
      const effects = [
        ...conn.receive(stream.subarray(0, at)),
        ...conn.receive(stream.subarray(at)),
      ];
      expect(withoutSeq(effects)).toEqual(whole);
    }
  });
  it("emits the same responses for every chunk size", () => {
    const stream = concat(responseFrame(1, [1]), responseFrame(2, [2, 2]), responseFrame(3));
    const whole = withoutSeq(inFlight(3).receive(stream));
    for (let size = 1; size < stream.length; size++) {
      const conn = inFlight(3);
      const effects: ConnectionEffect[] = [];
      for (let at = 0; at < stream.length; at += size) {
        effects.push(...conn.receive(stream.subarray(at, at + size)));
      }
      expect(withoutSeq(effects)).toEqual(whole);
    }
  });
  it("detects a wrong correlation ID wherever the stream is split", () => {
    const stream = concat(responseFrame(1, [1]), responseFrame(3));
    const whole = withoutSeq(inFlight(2).receive(stream));
    for (let at = 1; at < stream.length; at++) {
      const conn = inFlight(2);
      const effects = [
        ...conn.receive(stream.subarray(0, at)),
        ...conn.receive(stream.subarray(at)),
      ];
      expect(withoutSeq(effects)).toEqual(whole);
    }
  });
  it("discards the bytes after a frame that ends the connection", () => {
    const conn = inFlight(1);
    const effects = conn.receive(concat(responseFrame(9), responseFrame(1)));
    expect(effectTypes(effects)).toEqual([
      "abort",
      "ready>backoff",
      "requestFailed",
      "disconnected",
      "hint",
    ]);
  });
  it("discards a partial frame when the socket closes", () => {
    const conn = inFlight(1);
    conn.receive(concat(sizePrefix(400), [0, 0]));
    conn.report("peerClosed", {});
    reconnect(conn);
    expect(effectTypes(conn.replyVersions())).toEqual(["negotiating>ready", "ready"]);
  });
  it("allocates memory for the bytes received, not for the announced size", () => {
    const conn = inFlight(1);
    conn.receive(concat(sizePrefix(100_000_000), [0, 0, 0, 1]));
    conn.receive(new Uint8Array(1_000));
    expect(stateKey(conn.machine).length).toBeLessThan(10_000);
  });
});

describe("Connection frame size checks", () => {
  const BAD: readonly (readonly [number, string])[] = [
    [-1, "NEGATIVE_SIZE"],
    [-2_147_483_648, "NEGATIVE_SIZE"],
    [0, "TOO_SMALL"],
    [3, "TOO_SMALL"],
    [1_001, "TOO_LARGE"],
    [2_147_483_647, "TOO_LARGE"],
  ];
  for (const [size, code] of BAD) {
    it(`report ${code} for size ${size}`, () => {
      const conn = inFlight(2, { receiveMaxFrameBytes: 1_000 });
      expect(withoutSeq(conn.receive(sizePrefix(size)))).toEqual(
        protocolErrorEffects(code, [{ ...LOST, id: 1 }, { ...LOST, id: 2 }]),
      );
    });
  }
  it("accept a frame of 4 bytes and a frame exactly at the limit", () => {
    const conn = inFlight(2, { receiveMaxFrameBytes: 1_000 });
    expect(effectTypes(conn.respond(1))).toEqual(["response"]);
    expect(effectTypes(conn.respond(2, Array(996).fill(0)))).toEqual(["response"]);
  });
  for (const [size, code] of [[524_288, undefined], [524_289, "TOO_LARGE"]] as const) {
    it(`${code ? "reject" : "accept"} size ${size} before the first response`, () => {
      const conn = connectionIn("negotiating");
      conn.receive(sizePrefix(size));
      const codes = conn.allOf("disconnected").map(({ detail }) => detail.code);
      expect(codes).toEqual(code === undefined ? [] : [code]);
    });
  }
  it("allow 100 MiB by default after the first response", () => {
    const conn = inFlight(1);
    expect(conn.receive(sizePrefix(104_857_600))).toEqual([]);
    const over = inFlight(1);
    over.receive(sizePrefix(104_857_601));
    expect(over.lastEvent("disconnected").detail.code).toBe("TOO_LARGE");
  });
  it("apply the 512 KiB limit again on a new socket", () => {
    const conn = inFlight(1);
    conn.report("peerClosed", {});
    reconnect(conn);
    conn.receive(sizePrefix(524_289));
    expect(conn.lastEvent("disconnected").detail.code).toBe("TOO_LARGE");
  });
  it("apply a smaller receiveMaxFrameBytes from the start", () => {
    const conn = connectionIn("negotiating", { receiveMaxFrameBytes: 600 });
    conn.receive(sizePrefix(601));
    expect(conn.lastEvent("disconnected").detail.code).toBe("TOO_LARGE");
  });
});

describe("Connection to a server that is not Kafka", () => {
  const FIRST: readonly (readonly [readonly number[], string])[] = [
    [[0x16, 0x03, 0x01, 0x00], "PEER_SPEAKS_TLS"],
    [[0x16, 0x03, 0x03, 0xff], "PEER_SPEAKS_TLS"],
    [[0x15, 0x03, 0x03, 0x00], "PEER_SPEAKS_TLS"],
    [[0x48, 0x54, 0x54, 0x50], "PEER_SPEAKS_HTTP"],
    [[0x53, 0x53, 0x48, 0x2d], "PEER_SPEAKS_SSH"],
    [[0x53, 0x53, 0x48, 0x2e], "TOO_LARGE"],
    [[0x17, 0x03, 0x03, 0x00], "TOO_LARGE"],
  ];
  for (const [bytes, code] of FIRST) {
    it(`reports ${code} for the first bytes ${bytes.map((byte) => byte.toString(16)).join(" ")}`, () => {
      for (const at of [0, 1, 2, 3]) {
        const conn = connectionIn("negotiating");
        conn.receive(new Uint8Array(bytes.slice(0, at)));
        conn.receive(new Uint8Array(bytes.slice(at)));
        expect(conn.lastEvent("disconnected")).toMatchObject({
          reason: "PROTOCOL_ERROR",
          phase: "negotiating",
          detail: { code },
        });
      }
    });
  }
  it("identifies another protocol only at the start of the stream", () => {
    const conn = inFlight(1);
    conn.receive(new Uint8Array([0x16, 0x03, 0x01, 0x00]));
    expect(conn.lastEvent("disconnected").detail.code).toBe("TOO_LARGE");
  });
  it("identifies another protocol on each new socket", () => {
    const conn = inFlight(1);
    conn.report("peerClosed", {});
    reconnect(conn);
    conn.receive(new Uint8Array([0x48, 0x54, 0x54, 0x50]));
    expect(conn.lastEvent("disconnected").detail.code).toBe("PEER_SPEAKS_HTTP");
  });
  it("identifies TLS even if the frame limit would allow the size", () => {
    const conn = connectionIn("negotiating", { receiveMaxFrameBytes: 2_147_483_647 });
    conn.receive(new Uint8Array([0x15, 0x03, 0x03, 0x00]));
    expect(conn.lastEvent("disconnected").detail.code).toBe("PEER_SPEAKS_TLS");
  });
});

describe("Connection response matching", () => {
  it("fails all requests if a response has the wrong correlation ID", () => {
    expect(withoutSeq(inFlight(3).respond(2, [1]))).toEqual(
      protocolErrorEffects("CORRELATION_MISMATCH", [1, 2, 3].map((id) => ({ ...LOST, id }))),
    );
  });
  it("delivers the responses that precede a wrong correlation ID", () => {
    const conn = inFlight(3);
    const effects = conn.receive(concat(responseFrame(1), responseFrame(3)));
    expect(effectTypes(effects)[0]).toBe("response");
    expect(conn.allOf("requestFailed").map(({ id }) => id)).toEqual([2, 3]);
  });
  it("reports UNSOLICITED for a response with no request in flight", () => {
    expect(withoutSeq(inFlight(0).respond(1))).toEqual(protocolErrorEffects("UNSOLICITED", []));
  });
  it("reports UNSOLICITED for a response to a request that expects none", () => {
    const conn = inFlight(0);
    conn.send(1, { expectResponse: false });
    conn.pollAll();
    expect(withoutSeq(conn.respond(1))).toEqual(
      protocolErrorEffects("UNSOLICITED", [{ ...LOST, id: 1, flushed: false }]),
    );
  });
  it("fails a request with DECODE if its response header is malformed", () => {
    const conn = inFlight(0);
    conn.sendAndFlush(1, { apiVersion: 12, flexible: true });
    conn.sendAndFlush(2);
    expect(withoutSeq(conn.receive(responseFrame(1, [0xff])))).toEqual(
      protocolErrorEffects("DECODE", [
        { ...LOST, id: 1, reason: "DECODE" },
        { ...LOST, id: 2 },
      ]),
    );
  });
  it("passes on the application's response bodies without decoding them", () => {
    const conn = inFlight(2);
    expect(effectTypes(conn.respond(1, [255, 255, 255]))).toEqual(["response"]);
    expect(effectTypes(conn.respond(2))).toEqual(["response"]);
  });
  it("fails the other requests after a fail command", () => {
    const conn = inFlight(3);
    conn.respond(1, [255]);
    expect(withoutSeq(conn.step({ type: "fail", id: 1, detail: "no brokers" }))).toEqual(
      protocolErrorEffects("DECODE", [{ ...LOST, id: 2 }, { ...LOST, id: 3 }]),
    );
    expect(conn.lastEvent("disconnected").detail.message).toMatch(/no brokers/);
  });
  it("reports CLUSTER_MISMATCH for a fail command with mismatch", () => {
    const conn = inFlight(2);
    conn.respond(1);
    const effects = conn.step({
      type: "fail",
      id: 1,
      detail: "of cluster c2, not c1",
      mismatch: true,
    });
    expect(effectTypes(effects)).toEqual([
      "abort",
      "ready>backoff",
      "requestFailed",
      "disconnected",
      "hint",
      "hint",
    ]);
    const { reason, detail } = conn.lastEvent("disconnected");
    expect(reason).toBe("CLUSTER_MISMATCH");
    expect(detail.code).toBeUndefined();
    expect(detail.message).toMatch(/: of cluster c2, not c1$/);
  });
  it("fails the attempt if the ApiVersions response is malformed", () => {
    const conn = connectionIn("negotiating");
    conn.respond(0, [0, 0, 9]);
    expect(conn.lastEvent("disconnected")).toMatchObject({
      reason: "PROTOCOL_ERROR",
      phase: "negotiating",
      detail: { code: "DECODE" },
    });
    expect(conn.allOf("requestFailed")).toEqual([]);
  });
  it("tolerates trailing bytes in the ApiVersions response and emits a warning", () => {
    const conn = openingConnection();
    conn.opened();
    // An empty ApiVersions v5 response, followed by two extra bytes.
    const effects = conn.respond(0, [0, 0, 1, 0, 0, 0, 0, 0, 42, 42]);
    expect(effectTypes(effects).sort()).toEqual(["negotiating>ready", "protocolWarning", "ready"]);
    expect(conn.lastEvent("protocolWarning").code).toBe("TRAILING_BYTES");
  });
  it("does not mistake unknown tagged fields for trailing bytes", () => {
    const conn = openingConnection();
    conn.opened();
    const effects = conn.respond(0, [0, 0, 1, 0, 0, 0, 0, 1, 99, 2, 42, 42]);
    expect(effectTypes(effects)).toEqual(["negotiating>ready", "ready"]);
  });
});

describe("Connection completion order", () => {
  it("follows the order of the requests, whatever their IDs", () => {
    const conn = inFlight(0);
    for (const id of [7, -3, 5]) conn.sendAndFlush(id);
    conn.receive(concat(responseFrame(1), responseFrame(2), responseFrame(3)));
    expect(conn.allOf("response").map(({ id }) => id)).toEqual([7, -3, 5]);
  });
  it("lets a request without a response complete before an earlier request", () => {
    const conn = inFlight(1);
    conn.send(2, { expectResponse: false });
    conn.pollAll();
    expect(withoutSeq(conn.flush())).toEqual([{ type: "completed", id: 2 }]);
    expect(effectTypes(conn.respond(1))).toEqual(["response"]);
  });
});

describe("Connection request timeout", () => {
  it("fails the expired request with REQUEST_TIMEOUT and the others with CONNECTION_LOST", () => {
    const conn = inFlight(1);
    conn.now = 10;
    conn.sendAndFlush(2);
    conn.sendAndFlush(3);
    const effects = conn.tickAt(30_000);
    expect(effectTypes(effects)).toEqual([
      "abort",
      "ready>backoff",
      "requestFailed",
      "requestFailed",
      "requestFailed",
      "disconnected",
      "hint",
    ]);
    const lost = { ...LOST, cause: "REQUEST_TIMEOUT" };
    expect(withoutSeq(effects).slice(2, 5)).toEqual([
      {
        type: "requestFailed",
        id: 1,
        reason: "REQUEST_TIMEOUT",
        sent: "maybe",
        flushed: true,
        timedOut: true,
      },
      { ...lost, id: 2 },
      { ...lost, id: 3 },
    ]);
  });
  it("can expire for a later request before an earlier one", () => {
    const conn = inFlight(1);
    conn.send(2, { timeoutMs: 10 });
    conn.pollAll();
    conn.tickAt(10);
    expect(conn.allOf("requestFailed").map(({ id, reason }) => [id, reason])).toEqual([
      [1, "CONNECTION_LOST"],
      [2, "REQUEST_TIMEOUT"],
    ]);
  });
  it("marks every request that is due as timed out", () => {
    const conn = inFlight(3);
    conn.tickAt(30_000);
    expect(conn.allOf("requestFailed").map(({ timedOut }) => timedOut)).toEqual([true, true, true]);
  });
  it("does not fire if the response arrives exactly at the deadline", () => {
    const conn = inFlight(1);
    conn.now = 30_000;
    expect(effectTypes(conn.respond(1))).toEqual(["response"]);
    expect(conn.state).toBe("ready");
  });
});
