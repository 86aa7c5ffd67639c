import { describe, expect, it } from "vitest";
import { concat, utf8 } from "../../support/bytes.ts";
import {
  type ConnectionHarness,
  dial,
  effectTypes,
  inFlight,
  int32,
  openConnection,
  responseFrame,
  withoutSeq,
} from "../../support/connection_harness.ts";
import { stateKey } from "../../support/machine_state.ts";

function expectProtocolError(conn: ConnectionHarness, code: string): void {
  expect(conn.allOf("disconnected")).toMatchObject([{
    reason: "PROTOCOL_ERROR",
    detail: { code },
  }]);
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
  for (const size of [3_000, 30_000]) {
    it(`keeps a response of ${size} bytes intact in a reused read buffer`, () => {
      const conn = inFlight(1);
      const body = Uint8Array.from({ length: size }, (_, i) => i % 251);
      const frame = responseFrame(1, [...body]);
      const buffer = new Uint8Array(8_192);
      for (let i = 0; i < frame.length; i += buffer.length) {
        const chunk = frame.subarray(i, i + buffer.length);
        buffer.set(chunk);
        conn.receive(buffer.subarray(0, chunk.length));
      }
      buffer.fill(0);
      expect(conn.last("response").body).toEqual(body);
    });
  }
  it("discards the bytes after a frame that ends the connection", () => {
    const conn = inFlight(1);
    const effects = conn.receive(concat(responseFrame(9), responseFrame(1)));
    expect(effectTypes(effects)).toBe("abort ready>backoff requestFailed disconnected hint");
  });
  it("discards a partial frame when the socket closes", () => {
    const conn = inFlight(1);
    conn.receive(concat(int32(400), [0, 0]));
    conn.report("peerClosed", {});
    dial(conn).opened();
    expect(effectTypes(conn.replyVersions())).toBe("negotiating>ready ready");
  });
  it("allocates memory for the bytes received, not for the announced size", () => {
    const conn = inFlight(1);
    conn.receive(concat(int32(100_000_000), [0, 0, 0, 1]));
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
      conn.receive(int32(size));
      expectProtocolError(conn, code);
    });
  }
  it("accept a frame of 4 bytes and a frame exactly at the limit", () => {
    const conn = inFlight(2, { receiveMaxFrameBytes: 1_000 });
    expect(effectTypes(conn.respond(1))).toBe("response");
    expect(effectTypes(conn.respond(2, Array(996).fill(0)))).toBe("response");
  });
  const reconnected = () => {
    const conn = inFlight(1);
    conn.report("peerClosed", {});
    dial(conn).opened();
    return conn;
  };
  const LIMITS: readonly (readonly [number, string, () => ConnectionHarness])[] = [
    [524_288, "before the first response", openConnection],
    [524_288, "again on a new socket", reconnected],
    [104_857_600, "by default after the first response", () => inFlight(1)],
    [
      600,
      "from the start if that is the option",
      () => openConnection({ receiveMaxFrameBytes: 600 }),
    ],
  ];
  for (const [limit, when, create] of LIMITS) {
    it(`allow ${limit} bytes ${when}`, () => {
      expect(create().receive(int32(limit))).toEqual([]);
      const conn = create();
      conn.receive(int32(limit + 1));
      expect(conn.last("disconnected").detail.code).toBe("TOO_LARGE");
    });
  }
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
        const conn = openConnection();
        conn.receive(new Uint8Array(bytes.slice(0, at)));
        conn.receive(new Uint8Array(bytes.slice(at)));
        expect(conn.last("disconnected")).toMatchObject({
          reason: "PROTOCOL_ERROR",
          phase: "negotiating",
          detail: { code },
        });
      }
    });
  }
  it("identifies another protocol only at the start of each socket's stream", () => {
    const conn = inFlight(1);
    for (const code of ["TOO_LARGE", "PEER_SPEAKS_TLS"]) {
      conn.receive(new Uint8Array([0x16, 0x03, 0x01, 0x00]));
      expect(conn.last("disconnected").detail.code).toBe(code);
      dial(conn).opened();
    }
  });
  it("identifies TLS even if the frame limit would allow the size", () => {
    const conn = openConnection({ receiveMaxFrameBytes: 2_147_483_647 });
    conn.receive(new Uint8Array([0x15, 0x03, 0x03, 0x00]));
    expect(conn.last("disconnected").detail.code).toBe("PEER_SPEAKS_TLS");
  });
});

describe("Connection response matching", () => {
  for (
    const [count, id, code] of [[3, 2, "CORRELATION_MISMATCH"], [0, 1, "UNSOLICITED"]] as const
  ) {
    it(`reports ${code} for response ${id} with ${count} requests in flight`, () => {
      const conn = inFlight(count);
      conn.respond(id);
      expectProtocolError(conn, code);
    });
  }
  it("drops a response to acks=0, but not one that overtakes another", () => {
    const conn = inFlight(2);
    conn.sendAndFlush(3, { expectResponse: false });
    expect(conn.respond(3)).toEqual([]);
    conn.respond(2);
    expectProtocolError(conn, "CORRELATION_MISMATCH");
  });
  it("does not drop a response to acks=0 from an earlier socket", () => {
    const conn = inFlight(0);
    conn.sendAndFlush(1, { expectResponse: false });
    conn.report("peerClosed", {});
    dial(conn).opened();
    conn.respond(1);
    expect(conn.last("disconnected").detail.code).toBe("CORRELATION_MISMATCH");
  });
  it("fails a request with DECODE if its response header is malformed", () => {
    const conn = inFlight(0);
    conn.sendAndFlush(1, { apiVersion: 12, flexible: true });
    conn.sendAndFlush(2);
    conn.respond(1, [0xff]);
    expectProtocolError(conn, "DECODE");
    expect(conn.allOf("requestFailed").map(({ reason }) => reason))
      .toEqual(["DECODE", "CONNECTION_LOST"]);
  });
  it("reports DECODE with the detail of a fail command", () => {
    const conn = inFlight(3);
    conn.respond(1, [255]);
    conn.step({ type: "fail", id: 1, detail: "no brokers" });
    expectProtocolError(conn, "DECODE");
    expect(conn.last("disconnected").detail.message).toMatch(/no brokers/);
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
    expect(effectTypes(effects)).toBe("abort ready>backoff requestFailed disconnected hint");
    const { reason, detail } = conn.last("disconnected");
    expect(reason).toBe("CLUSTER_MISMATCH");
    expect(detail.code).toBeUndefined();
    expect(detail.message).toMatch(/: of cluster c2, not c1$/);
  });
  it("tolerates trailing bytes in the ApiVersions response", () => {
    const conn = openConnection();
    // An empty ApiVersions v3 response, followed by two extra bytes.
    const effects = conn.respond(0, [0, 0, 1, 0, 0, 0, 0, 0, 42, 42]);
    expect(effectTypes(effects)).toBe("negotiating>ready ready");
  });
  it("lets a request without a response complete before an earlier request", () => {
    const conn = inFlight(1);
    conn.send(2, { expectResponse: false });
    conn.pollAll();
    expect(withoutSeq(conn.flush())).toEqual([{ type: "completed", id: 2 }]);
    expect(effectTypes(conn.respond(1))).toBe("response");
  });
  it("gives advice that fits the protocol of a server that is not Kafka", () => {
    const problems = ["\x15\x03\x03\x00\x02\x02\x50", "HTTP/1.1 400"].map((text) => {
      const conn = openConnection();
      conn.receive(utf8(text));
      return conn.last("disconnected").detail.connectionProblem;
    });
    expect(problems).toEqual([
      "the server responded with TLS; the client does not use TLS",
      "the server responded with HTTP; check the host and port",
    ]);
  });
});
