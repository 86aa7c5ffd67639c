import { describe, expect, it } from "vitest";
import type { VersionTable } from "kafka-wire/client-parts";
import { ApiVersionsServer } from "kafka-wire/messages/api-versions";
import { SaslAuthenticateServer } from "kafka-wire/messages/sasl-authenticate";
import { SaslHandshakeServer } from "kafka-wire/messages/sasl-handshake";
import { concat, utf8 } from "../../support/bytes.ts";
import { fromHex } from "../../support/hex.ts";
import {
  BROKER_VERSIONS,
  ConnectionHarness,
  dial,
  effectTypes,
  int32,
  openConnection,
  PLAIN,
  plainConnection,
  readyConnection,
  saslConnection,
  SCRAM,
  withoutSeq,
} from "../../support/connection_harness.ts";

const HANDSHAKE_V0: VersionTable = { ...BROKER_VERSIONS, 17: { min: 0, max: 0 } };

describe("Connection SASL handshake", () => {
  it("sends ApiVersions, SaslHandshake, SaslAuthenticate and ApiVersions again", () => {
    const conn = dial(new ConnectionHarness(PLAIN));
    expect(effectTypes(conn.opened())).toBe("write tcp>sasl");
    expect(conn.lastRequest(ApiVersionsServer).header.requestApiVersion).toBe(3);
    expect(effectTypes(conn.replyVersions())).toBe("write");
    const handshake = conn.lastRequest(SaslHandshakeServer);
    expect(handshake.header).toMatchObject({ requestApiVersion: 1, correlationId: 1 });
    expect(handshake.body).toMatchObject({ mechanism: "PLAIN" });
    expect(effectTypes(conn.replyHandshake())).toBe("write");
    const authenticate = conn.lastRequest(SaslAuthenticateServer);
    expect(authenticate.header).toMatchObject({ requestApiVersion: 2, correlationId: 2 });
    expect(authenticate.body.authBytes).toEqual(utf8("\0alice\0alice-secret"));
    expect(effectTypes(conn.replyToken())).toBe("write sasl>negotiating");
    expect(conn.lastRequest(ApiVersionsServer).header)
      .toMatchObject({ requestApiVersion: 3, correlationId: 3 });
    expect(effectTypes(conn.replyVersions())).toBe("negotiating>ready ready");
  });
  it("accepts the SaslAuthenticate response of a Kafka 4.4 broker", () => {
    const conn = readyConnection(PLAIN);
    conn.replyHandshake(0, ["PLAIN", "SCRAM-SHA-512", "SCRAM-SHA-256"]);
    const response = fromHex("00000012 00000002 00 0000 00 01 0000000000000000 00");
    expect(effectTypes(conn.receive(response))).toBe("write sasl>negotiating");
  });
  it("marks only the writes that contain tokens as secret", () => {
    const conn = plainConnection();
    expect(conn.allOf("write").map(({ secret }) => secret))
      .toEqual([undefined, undefined, true, undefined]);
  });
  it("can retry ApiVersions at a lower version again after authenticating", () => {
    const conn = openConnection(PLAIN);
    conn.replyVersions({ 18: { min: 0, max: 3 } }, 35, 0);
    conn.replyVersions();
    conn.replyHandshake();
    conn.replyToken();
    expect(effectTypes(conn.replyVersions({ 18: { min: 0, max: 3 } }, 35, 0))).toBe("write");
    expect(effectTypes(conn.replyVersions())).toBe("negotiating>ready ready");
  });
  for (const [max, version] of [[0, 0], [1, 1], [2, 2], [7, 2]] as const) {
    it(`uses SaslAuthenticate v${version} if the broker supports up to v${max}`, () => {
      const conn = readyConnection(PLAIN, { ...BROKER_VERSIONS, 36: { min: 0, max } });
      conn.replyHandshake();
      expect(conn.lastRequest(SaslAuthenticateServer).header.requestApiVersion).toBe(version);
    });
  }
});

describe("Connection SASL failures", () => {
  const HANDSHAKE_ERRORS = [
    [33, "SASL_UNSUPPORTED", "enabled mechanisms: GSSAPI, OAUTHBEARER"],
    [34, "AUTH_FAILED", "the listener does not use SASL"],
  ] as const;
  for (const [errorCode, reason, advice] of HANDSHAKE_ERRORS) {
    it(`report ${reason} with advice for SaslHandshake error ${errorCode}`, () => {
      const conn = readyConnection(PLAIN);
      conn.replyHandshake(errorCode, ["GSSAPI", "OAUTHBEARER"]);
      expect(conn.last("disconnected"))
        .toMatchObject({ reason, detail: { errorCode, message: expect.stringContaining(advice) } });
    });
  }
  it("truncate the broker's message and escape its control characters", () => {
    const conn = saslConnection(PLAIN);
    conn.replyToken({ errorCode: 58, errorMessage: `a\nb\x1b${"x".repeat(999)}` });
    expect(conn.last("disconnected").detail.message).toMatch(
      /: a\\u000ab\\u001bx{996} \(error 58\)$/,
    );
  });
  it("report DECODE for a malformed SaslAuthenticate response", () => {
    const conn = saslConnection(PLAIN);
    conn.respond(2, [0]);
    expect(conn.last("disconnected")).toMatchObject({
      reason: "PROTOCOL_ERROR",
      phase: "sasl",
      detail: { code: "DECODE" },
    });
  });
});

describe("Connection with a broker other than Apache Kafka", () => {
  const V1 = { ...BROKER_VERSIONS, 36: { min: 0, max: 1 } };
  const respond = (hex: string, versions = BROKER_VERSIONS) => {
    const conn = readyConnection(PLAIN, versions);
    conn.replyHandshake();
    const body = fromHex(`00000002 ${hex}`);
    conn.receive(concat(int32(body.length), body));
    return conn;
  };
  it("accepts null auth bytes and trailing bytes", () => {
    expect(respond("00 0000 00 00 0000000000000000 00").state).toBe("negotiating");
    expect(respond("0000 ffff ffffffff 0000000000000000 abcd", V1).state).toBe("negotiating");
  });
  it("reports a rejection whose message is missing, empty, truncated or not UTF-8", () => {
    const rest = "ffffffff 0000000000000000";
    for (
      const [hex, utf8] of [
        [`ffff ${rest}`, "authentication failed"],
        [`0000 ${rest}`, "authentication failed"],
        ["", "authentication failed"],
        [`0003 6e6fff ${rest}`, "no\ufffd"],
      ]
    ) {
      expect(respond(`003a ${hex}`, V1).last("disconnected")).toMatchObject({
        reason: "AUTH_FAILED",
        detail: { message: expect.stringContaining(`: ${utf8} (error 58)`) },
      });
    }
  });
  it("accepts ApiVersions version 0 in response to a newer version", () => {
    const conn = openConnection();
    conn.replyVersions(BROKER_VERSIONS, 0, 0);
    expect(conn.last("ready").versions).toEqual(BROKER_VERSIONS);
  });
  it("removes the password from a message that quotes it", () => {
    const conn = saslConnection(PLAIN);
    conn.replyToken({ errorCode: 58, errorMessage: "alice-secret is wrong" });
    expect(conn.last("disconnected").detail.message).toContain(": [redacted] is wrong");
  });
  it("leaves no gap in Kafka's fixed message, which would spell out the password", () => {
    const fixed = "Authentication failed: Invalid username or password";
    for (
      const [errorMessage, shown] of [[fixed, fixed], [`${fixed}: user`, ": [redacted] (error"]]
    ) {
      const sasl = { mechanism: "PLAIN", username: "alice", password: "user" } as const;
      const conn = saslConnection({ sasl });
      conn.replyToken({ errorCode: 58, errorMessage: errorMessage! });
      expect(conn.last("disconnected").detail.message).toContain(shown);
    }
  });
  it("keeps a session lifetime from an earlier round", () => {
    const conn = saslConnection();
    for (const [round, sessionLifetimeMs] of [10_000n, 0n].entries()) {
      conn.report("saslToken", { round, token: utf8("t") });
      conn.replyToken({ sessionLifetimeMs });
    }
    conn.report("saslToken", { round: 2, token: utf8(""), done: true });
    conn.replyVersions();
    expect(effectTypes(conn.tickAt(9_500))).toBe("write");
  });
  it("ends an exchange that never finishes", () => {
    const conn = saslConnection();
    for (let round = 0; round <= 100; round++) {
      conn.report("saslToken", { round, token: utf8("t") });
      conn.replyToken();
    }
    expect(conn.last("disconnected").detail.message).toContain("more than 100 rounds");
  });
});

describe("Connection after an OAUTHBEARER error challenge", () => {
  const endings: Record<string, (conn: ConnectionHarness) => unknown> = {
    "returns an error": (conn) => conn.replyToken({ errorCode: 58 }),
    "reports success": (conn) => conn.replyToken(),
    "disconnects": (conn) => conn.report("peerClosed", {}),
    "stops responding": (conn) => conn.tickAtDeadline(),
  };
  for (const [ending, end] of Object.entries(endings)) {
    it(`reports the challenge without the token if the broker ${ending}`, () => {
      const conn = saslConnection({ sasl: { mechanism: "OAUTHBEARER" } });
      conn.report("saslToken", { round: 0, token: utf8("n,,\x01auth=Bearer a.b.c\x01\x01") });
      conn.replyToken({ authBytes: utf8('{"status":"invalid_token","token":"a.b.c"}') });
      expect(conn.lastRequest(SaslAuthenticateServer).body.authBytes).toEqual(Uint8Array.of(1));
      end(conn);
      const { reason, detail } = conn.last("disconnected");
      expect(reason).toBe("AUTH_FAILED");
      expect(detail.message).toContain('{"status":"invalid_token","token":"[redacted]"}');
    });
  }
});

describe("Connection after a TLS alert", () => {
  const secured = () => openConnection({ tls: true });
  for (
    const [code, alert] of [
      ["ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED", "certificate_required"],
      ["ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE", "bad_certificate"],
      ["ERR_SSL_SSL/TLS_ALERT_HANDSHAKE_FAILURE", "handshake_failure"],
      ["ERR_SSL_TLSV1_UNRECOGNIZED_NAME", "unrecognized_name"],
    ] as const
  ) {
    it(`reports ${alert} as AUTH_FAILED during and after the handshake`, () => {
      const [during, after] = [secured(), secured()];
      during.report("secureFailed", { code });
      after.report("secured", {});
      after.report("peerClosed", { code });
      for (const conn of [during, after]) {
        expect(conn.last("disconnected")).toMatchObject({
          reason: "AUTH_FAILED",
          detail: {
            code,
            tlsProblem: "rejected",
            message: expect.stringContaining(`TLS alert ${alert};`),
          },
        });
      }
    });
  }
  it("does not report internal_error as a rejection", () => {
    const conn = secured();
    conn.report("secureFailed", { code: "ERR_SSL_TLSV1_ALERT_INTERNAL_ERROR" });
    expect(conn.last("disconnected").reason).toBe("TLS_HANDSHAKE");
  });
});

describe("Connection with an external SASL mechanism", () => {
  it("emits one evaluateChallenge per round until the mechanism is done", () => {
    const conn = saslConnection();
    for (const round of [0, 1]) {
      conn.report("saslToken", { round, token: utf8(`client ${round}`) });
      expect(conn.lastRequest(SaslAuthenticateServer).body.authBytes).toEqual(
        utf8(`client ${round}`),
      );
      conn.replyToken({ authBytes: utf8(`server ${round}`) });
    }
    const action = { type: "evaluateChallenge", attempt: 1, mechanism: "SCRAM-SHA-256" };
    const challenges = [null, utf8("server 0"), utf8("server 1")];
    expect(withoutSeq(conn.allOf("evaluateChallenge")))
      .toEqual(challenges.map((challenge, round) => ({ ...action, round, challenge })));
    const effects = conn.report("saslToken", { round: 2, token: utf8(""), done: true });
    expect(effectTypes(effects)).toBe("write sasl>negotiating");
    expect(conn.allOf("write").filter(({ secret }) => secret).length).toBe(2);
  });
  it("sends an empty token", () => {
    const conn = saslConnection();
    conn.report("saslToken", { round: 0, token: new Uint8Array(0) });
    expect(conn.lastRequest(SaslAuthenticateServer).body.authBytes).toEqual(new Uint8Array(0));
  });
  for (const round of [-1, 1]) {
    it(`treats a token for round ${round} as a driver error in round 0`, () => {
      const conn = saslConnection();
      conn.report("saslToken", { round, token: new Uint8Array(0) });
      expect(conn.last("disconnected").detail.code).toBe("DRIVER");
    });
  }
});

describe("Connection with raw SASL tokens", () => {
  it("sends PLAIN without a header after SaslHandshake v0, and accepts an empty reply", () => {
    const conn = readyConnection(PLAIN, HANDSHAKE_V0);
    expect(conn.lastRequest(SaslHandshakeServer).header.requestApiVersion).toBe(0);
    conn.replyHandshake();
    const token = utf8("\0alice\0alice-secret");
    expect(withoutSeq([conn.last("write")])).toEqual([{
      type: "write",
      attempt: 1,
      writeSeq: 2,
      bytes: concat(int32(token.length), token),
      secret: true,
    }]);
    expect(effectTypes(conn.receive(int32(0)))).toBe("write sasl>negotiating");
    expect(effectTypes(conn.replyVersions())).toBe("negotiating>ready ready");
  });
  it("uses SaslHandshake v0 if the broker lacks SaslAuthenticate", () => {
    const { 36: _, ...without } = BROKER_VERSIONS as { [key: number]: never };
    const conn = readyConnection(PLAIN, without);
    expect(conn.lastRequest(SaslHandshakeServer).header.requestApiVersion).toBe(0);
  });
  it("passes short, empty and fragmented tokens to an external mechanism", () => {
    const conn = readyConnection(SCRAM, HANDSHAKE_V0);
    conn.replyHandshake();
    conn.report("saslToken", { round: 0, token: utf8("client-first") });
    const challenge = utf8("s");
    for (const byte of concat(int32(1), challenge)) conn.receive(new Uint8Array([byte]));
    expect(conn.last("evaluateChallenge")).toMatchObject({ round: 1, challenge });
    conn.report("saslToken", { round: 1, token: utf8("client-final") });
    expect(conn.last("write").bytes).toEqual(concat(int32(12), utf8("client-final")));
    conn.receive(int32(0));
    expect(conn.last("evaluateChallenge"))
      .toMatchObject({ round: 2, challenge: new Uint8Array(0) });
    expect(effectTypes(conn.report("saslToken", { round: 2, token: utf8(""), done: true })))
      .toBe("write sasl>negotiating");
  });
  it("rejects a token with a negative or excessive size", () => {
    for (const [size, code] of [[-1, "NEGATIVE_SIZE"], [104_857_601, "TOO_LARGE"]] as const) {
      const conn = readyConnection(PLAIN, HANDSHAKE_V0);
      conn.replyHandshake();
      conn.receive(int32(size));
      expect(conn.last("disconnected")).toMatchObject({ phase: "sasl", detail: { code } });
    }
  });
  it("rejects an empty frame again after authenticating", () => {
    const conn = readyConnection(PLAIN, HANDSHAKE_V0);
    conn.replyHandshake();
    conn.receive(concat(int32(0), int32(0)));
    expect(conn.last("disconnected")).toMatchObject({
      phase: "negotiating",
      detail: { code: "TOO_SMALL" },
    });
  });
});

describe("Connection reauthentication (KIP-368)", () => {
  const due = (conn: ConnectionHarness) => conn.machine.deadlineMs! - conn.now;
  it("is due after 85 to 95 % of the session lifetime", () => {
    for (let seed = 1; seed <= 16; seed++) {
      const delayMs = due(plainConnection({ seed }, 100_000n));
      expect(delayMs).toBeGreaterThanOrEqual(85_000);
      expect(delayMs).toBeLessThan(95_000);
    }
  });
  it("starts at once on an idle connection, which stays ready", () => {
    const conn = plainConnection({}, 10_000n);
    expect(effectTypes(conn.tickAtDeadline())).toBe("write");
    expect(conn.lastRequest(SaslHandshakeServer).body.mechanism).toBe("PLAIN");
    expect(effectTypes(conn.replyHandshake())).toBe("write");
    expect(conn.last("write").secret).toBe(true);
    expect(conn.replyToken({ sessionLifetimeMs: 10_000n })).toEqual([]);
    expect(conn.state).toBe("ready");
    conn.flush();
    expect(conn.send(1).ok).toBe(true);
    conn.pollAll();
    conn.respond(6);
    expect(due(conn)).toBeGreaterThanOrEqual(8_500);
    expect(due(conn)).toBeLessThan(9_500);
  });
  it("starts no sooner than after a second and no later than a timer allows", () => {
    for (const lifetimeMs of [1n, 999n, 2_000n]) {
      expect(due(plainConnection({}, lifetimeMs))).toBe(1_000);
    }
    const conn = plainConnection({ connectionsMaxIdleMs: -1 }, 2n ** 63n - 1n);
    expect(due(conn)).toBeLessThan(2 ** 31);
  });
  it("rejects a request after a pause in which the session has expired", () => {
    const conn = plainConnection({}, 10_000n);
    conn.now = 20_000;
    expect(conn.send(1)).toEqual({ ok: false, reason: "REAUTHENTICATING" });
  });
  it("waits for the requests in flight, and rejects new ones until it completes", () => {
    const conn = plainConnection({}, 10_000n);
    conn.sendAndFlush(1);
    expect(conn.tickAt(9_500)).toEqual([]);
    const rejected = { ok: false, reason: "REAUTHENTICATING" };
    expect(conn.send(2)).toEqual(rejected);
    expect(effectTypes(conn.respond(4))).toBe("response write");
    expect(conn.send(2)).toEqual(rejected);
    conn.replyHandshake();
    expect(conn.send(2)).toEqual(rejected);
    conn.replyToken({ sessionLifetimeMs: 10_000n });
    expect(conn.send(2).ok).toBe(true);
  });
  it("reconnects after the last response if the session expires first", () => {
    const conn = plainConnection({}, 10_000n);
    conn.sendAndFlush(1);
    conn.tickAt(9_500);
    expect(conn.tickAt(10_000)).toEqual([]);
    expect(conn.send(2)).toEqual({ ok: false, reason: "REAUTHENTICATING" });
    const effects = conn.respond(4);
    expect(effectTypes(effects))
      .toBe("response close ready>idle disconnected resolve idle>resolving");
    expect(conn.last("disconnected")).toMatchObject({
      reason: "INVALIDATED",
      phase: "ready",
      failedAttempts: 0,
      setupFailures: 0,
      backoffUntilMs: null,
    });
  });
  it("is limited by the setup timeout, not by the request timeout", () => {
    const options = { socketConnectionSetupTimeoutMaxMs: 2_000, requestTimeoutMs: 10 };
    const conn = plainConnection(options, 10_000n);
    conn.tickAtDeadline();
    expect(due(conn)).toBe(2_000);
    conn.tickAtDeadline();
    expect(conn.last("disconnected")).toMatchObject({ reason: "SETUP_TIMEOUT", phase: "ready" });
    expect(conn.last("disconnected").detail.message).toContain("reauthentication timed out");
  });
  it("counts a disconnect during the exchange as a failure", () => {
    const conn = plainConnection({}, 10_000n);
    conn.tickAt(9_500);
    conn.step({ type: "peerClosed", attempt: conn.last("open").attempt });
    expect(conn.last("disconnected")).toMatchObject({ reason: "PEER_CLOSED", phase: "ready" });
  });
  it("keeps the connection from expiring as idle while the mechanism is working", () => {
    const conn = saslConnection({
      socketConnectionSetupTimeoutMs: 30_000,
      connectionsMaxIdleMs: 10_000,
    });
    conn.report("saslToken", { round: 0, token: utf8("first") });
    conn.replyToken({ authBytes: utf8("final"), sessionLifetimeMs: 10_000n });
    conn.report("saslToken", { round: 1, token: utf8(""), done: true });
    conn.replyVersions();
    conn.tickAt(9_500);
    conn.replyHandshake(0, ["SCRAM-SHA-256"]);
    expect(conn.tickAt(30_000)).toEqual([]);
    expect(conn.state).toBe("ready");
  });
  it("leaves it to a new login, without a backoff, to decide whether a rejection is fatal", () => {
    const conn = plainConnection({}, 10_000n);
    conn.tickAtDeadline();
    conn.replyHandshake();
    expect(effectTypes(conn.replyToken({ errorCode: 58 }))).toBe("abort ready>idle disconnected");
    expect(conn.last("disconnected")).toMatchObject({
      reason: "INVALIDATED",
      detail: { errorCode: 58 },
    });
  });
  it("is not scheduled again if the new session has no lifetime", () => {
    const conn = plainConnection({ connectionsMaxIdleMs: -1 }, 10_000n);
    conn.tickAtDeadline();
    conn.replyHandshake();
    conn.replyToken();
    expect(conn.machine.deadlineMs).toBeUndefined();
  });
  it("starts as soon as the connection is ready if it became due earlier", () => {
    const conn = saslConnection(PLAIN);
    conn.replyToken({ sessionLifetimeMs: 1_000n });
    expect(conn.tickAt(1_960)).toEqual([]);
    expect(conn.state).toBe("negotiating");
    expect(effectTypes(conn.replyVersions())).toBe("negotiating>ready ready write");
    expect(conn.lastRequest(SaslHandshakeServer).body.mechanism).toBe("PLAIN");
    expect(conn.send(1)).toEqual({ ok: false, reason: "REAUTHENTICATING" });
  });
  it("is repeated at once if its response is read too late, but not twice in a row", () => {
    const conn = plainConnection({}, 5_000n);
    conn.tickAtDeadline();
    const accepted = [1, 2].map((id) => {
      conn.replyHandshake();
      conn.now += 6_000;
      conn.replyToken({ sessionLifetimeMs: 5_000n });
      return conn.send(id).ok;
    });
    expect(accepted).toEqual([false, true]);
  });
  it("leaves nothing behind after a disconnect, so that a rejected login is fatal again", () => {
    const conn = plainConnection({}, 10_000n);
    conn.tickAtDeadline();
    conn.report("peerClosed", {});
    dial(conn).opened();
    conn.replyVersions();
    conn.replyHandshake();
    conn.replyToken({ errorCode: 58 });
    expect([conn.last("disconnected").reason, conn.allOf("requestFailed")]).toEqual([
      "AUTH_FAILED",
      [],
    ]);
  });
  it("is cancelled by a drain while it is waiting", () => {
    const conn = plainConnection({}, 10_000n);
    conn.sendAndFlush(1);
    conn.tickAt(9_500);
    conn.step({ type: "drain" });
    expect(conn.tickAt(10_000)).toEqual([]);
    expect(effectTypes(conn.respond(4))).toBe("response close draining>closed drained closed");
  });
  it("is abandoned by a drain while it is running", () => {
    const conn = plainConnection({}, 10_000n);
    conn.tickAt(9_500);
    expect(effectTypes(conn.step({ type: "drain" }))).toBe("close ready>closed drained closed");
  });
});

it("Connection reports both of a broker's reasons for rejecting a token, without repetition", () => {
  const problems = ["wrong audience", "invalid_token", null].map((errorMessage) => {
    const conn = saslConnection({ sasl: { mechanism: "OAUTHBEARER" } });
    conn.report("saslToken", { round: 0, token: utf8("first") });
    conn.replyToken({ authBytes: utf8("invalid_token") });
    conn.replyToken({ errorCode: 58, errorMessage });
    return conn.last("disconnected").detail.connectionProblem;
  });
  expect(problems).toEqual(
    ["; wrong audience", "", ""].map((it) =>
      `the broker rejected the token: invalid_token${it} (error 58)`
    ),
  );
});

it("Connection asks the driver for the token of PLAIN if it has no password", () => {
  const conn = saslConnection({ sasl: { mechanism: "PLAIN" } });
  expect(conn.last("evaluateChallenge")).toMatchObject({ mechanism: "PLAIN", round: 0 });
});
