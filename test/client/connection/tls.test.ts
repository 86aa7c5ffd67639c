import { describe, expect, it } from "vitest";
import type { ConnectionOptions } from "../../../codec/client/connection/mod.ts";
import { parseRedirector, type RedirectTarget } from "../../../codec/client/redirect/mod.ts";
import { OptionsError } from "../../../codec/protocol/options/options_error.ts";
import {
  connectionIn,
  effectTypes,
  Harness,
  NO_JITTER,
  openingConnection,
  PLAIN,
  reconnect,
  SCRAM,
  withoutSeq,
} from "../../support/connection_harness.ts";

const TLS: Partial<ConnectionOptions> = { ...NO_JITTER, tls: true };

/** Returns the TLS names of a connection that is redirected to another host. */
function namesFor(host: string, tls?: RedirectTarget["tls"]): object {
  const conn = new Harness({
    ...TLS,
    host,
    redirector: () => ({ type: "to", host: "gw.example.com", ...(tls !== undefined && { tls }) }),
  });
  conn.step({ type: "connect" });
  conn.report("resolved", { addresses: ["10.0.0.1"] });
  conn.opened();
  const { serverName, verifyName } = conn.lastAction("secure");
  return { serverName, verifyName };
}

describe("Connection TLS", () => {
  it("emits a secure action once the socket is open", () => {
    const conn = openingConnection(TLS);
    expect("tls" in conn.lastAction("open")).toBe(false);
    expect(withoutSeq(conn.opened())).toEqual([
      {
        type: "secure",
        attempt: 1,
        serverName: "b1.internal",
        verifyName: "b1.internal",
      },
      { type: "stateChanged", from: "tcp", to: "tls", cause: expect.any(String) },
    ]);
    expect(effectTypes(conn.report("secured", { alpn: "kafka" }))).toEqual([
      "write",
      "tls>negotiating",
    ]);
  });
  it("passes the TLS names with the open action to a with-open transport", () => {
    const conn = openingConnection({ ...TLS, transport: { tls: "with-open" } });
    expect(conn.lastAction("open")).toMatchObject({
      tls: { serverName: "b1.internal", verifyName: "b1.internal" },
    });
    expect(conn.machine.deadlineMs).toBe(5_000);
    expect(effectTypes(conn.opened({ secured: true }))).toEqual(["write", "tcp>negotiating"]);
  });
  it("reports a driver error if a with-open transport opens without TLS", () => {
    const conn = openingConnection({ ...TLS, transport: { tls: "with-open" } });
    conn.opened();
    expect(conn.lastEvent("disconnected").detail.code).toBe("DRIVER");
  });
  it("passes no TLS names for PLAINTEXT", () => {
    const conn = openingConnection({ ...NO_JITTER, transport: { tls: "with-open" } });
    expect("tls" in conn.lastAction("open")).toBe(false);
    expect(effectTypes(conn.opened())).toEqual(["write", "tcp>negotiating"]);
  });
  it("accepts a secured socket for PLAINTEXT", () => {
    expect(effectTypes(connectionIn("tcp").opened({ secured: true }))).toEqual([
      "write",
      "tcp>negotiating",
    ]);
  });
  it("comes before SASL with SASL_SSL", () => {
    const conn = openingConnection({ ...NO_JITTER, ...SCRAM, tls: true });
    expect(effectTypes(conn.opened())).toEqual(["secure", "tcp>tls"]);
    expect(effectTypes(conn.report("secured", {}))).toEqual(["write", "tls>sasl"]);
  });
  it("reports TLS_IDENTITY with the expected name if the certificate is rejected", () => {
    const conn = connectionIn("tls", {});
    const effects = conn.report("secureFailed", {
      code: "ERR_TLS_CERT_ALTNAME_INVALID",
      authentication: true,
    });
    expect(withoutSeq(effects).slice(2)).toEqual([{
      type: "disconnected",
      reason: "TLS_IDENTITY",
      phase: "tls",
      detail: {
        code: "ERR_TLS_CERT_ALTNAME_INVALID",
        message: expect.stringContaining("b1.internal"),
        advertised: { host: "b1.internal", port: 9092 },
        dialled: { host: "10.0.0.1", port: 9092 },
      },
      failedAttempts: 1,
      setupFailures: 1,
      backoffUntilMs: 50,
    }]);
    expect(effectTypes(conn.tickAtDeadline())).toEqual(["backoff>idle", "available"]);
  });
  it("distinguishes an untrusted certificate from one for another host", () => {
    const messages = ["CERT_HAS_EXPIRED", "ERR_TLS_CERT_ALTNAME_INVALID"].map((code) => {
      const conn = connectionIn("tls");
      conn.report("secureFailed", { code, authentication: true });
      return conn.lastEvent("disconnected").detail.message;
    });
    expect(messages[0]).toContain("the certificate of b1.internal is not trusted");
    expect(messages[1]).toContain("the certificate is not valid for b1.internal");
  });
  it("reports TLS_HANDSHAKE for any other error", () => {
    const conn = connectionIn("tls");
    conn.report("secureFailed", { code: "EPROTO" });
    expect(conn.lastEvent("disconnected")).toMatchObject({
      reason: "TLS_HANDSHAKE",
      detail: { code: "EPROTO" },
    });
  });
  it("reports PEER_NOT_TLS for a plaintext listener", () => {
    for (const code of ["ERR_SSL_WRONG_VERSION_NUMBER", "InvalidContentType"]) { // Node, Deno
      const failed = connectionIn("tls");
      failed.report("secureFailed", { code });
      expect(failed.lastEvent("disconnected")).toMatchObject({
        reason: "TLS_HANDSHAKE",
        detail: { code: "PEER_NOT_TLS" },
      });
    }
    const closed = connectionIn("tls");
    closed.report("peerClosed", {});
    expect(closed.lastEvent("disconnected")).toMatchObject({
      reason: "PEER_CLOSED",
      phase: "tls",
      detail: {
        code: "PEER_NOT_TLS",
        message: expect.stringMatching(
          /the broker closed the connection during the TLS handshake; check that the listener uses TLS$/,
        ),
      },
    });
  });
  it("reports PEER_SPEAKS_TLS if a plaintext client reaches a TLS listener", () => {
    for (const options of [NO_JITTER, { ...NO_JITTER, ...PLAIN }]) {
      const conn = openingConnection(options);
      conn.opened();
      // A TLS alert, as a broker sends it.
      conn.receive(new Uint8Array([0x15, 0x03, 0x03, 0x00, 0x02, 0x02, 0x50]));
      expect(conn.lastEvent("disconnected").detail.code).toBe("PEER_SPEAKS_TLS");
    }
  });
});

describe("Connection TLS names", () => {
  it("default to the advertised host in canonical form", () => {
    expect(namesFor("B1.Internal.")).toEqual({
      serverName: "b1.internal",
      verifyName: "b1.internal",
    });
  });
  it("follow the tls policy of a redirect", () => {
    const advertised = { serverName: "b1.internal", verifyName: "b1.internal" };
    expect(namesFor("b1.internal", "original")).toEqual(advertised);
    expect(namesFor("b1.internal", "target")).toEqual({
      serverName: "gw.example.com",
      verifyName: "gw.example.com",
    });
    expect(namesFor("b1.internal", { serverName: "sni.example.com" })).toEqual({
      serverName: "sni.example.com",
      verifyName: "b1.internal",
    });
    expect(namesFor("b1.internal", { verifyName: "cert.example.com" })).toEqual({
      serverName: "b1.internal",
      verifyName: "cert.example.com",
    });
  });
  it("omit SNI for an IP address but verify the certificate against it", () => {
    expect(namesFor("10.9.8.7")).toEqual({ serverName: null, verifyName: "10.9.8.7" });
    expect(namesFor("[FD00::0:1]")).toEqual({ serverName: null, verifyName: "fd00::1" });
    expect(namesFor("b1.internal", { serverName: "b2.internal.", verifyName: "10.0.0.9" })).toEqual(
      {
        serverName: "b2.internal",
        verifyName: "10.0.0.9",
      },
    );
  });
  it("are chosen separately for each candidate", () => {
    const conn = new Harness({
      ...TLS,
      redirector: () => ({
        type: "candidates",
        candidates: [{ host: "127.0.0.1", tls: "target" }, {
          host: "gw.example.com",
          tls: "target",
        }],
      }),
    });
    conn.step({ type: "connect" });
    conn.report("openFailed", { code: "ECONNREFUSED" });
    reconnect(conn);
    expect(conn.lastAction("secure")).toMatchObject({ serverName: "gw.example.com" });
    expect(conn.lastEvent("redirectDecided")).toMatchObject({
      candidate: 1,
      serverName: "gw.example.com",
      verifyName: "gw.example.com",
    });
  });
  it("cause an OptionsError if a rule needs them and the transport cannot set them", () => {
    const make = (rules: string, tlsNames: boolean) =>
      new Harness({ ...TLS, redirector: parseRedirector(rules), transport: { tlsNames } });
    const needs = "b1.internal => gw.example.com tls=original";
    expect(() => make(needs, true)).not.toThrow();
    expect(() => make("b1.internal => gw.example.com tls=target", false)).not.toThrow();
    let found: unknown;
    try {
      make(needs, false);
    } catch (error) {
      found = error;
    }
    expect(found).toBeInstanceOf(OptionsError);
    expect((found as OptionsError).issues.map(({ level, code, rule }) => [level, code, rule]))
      .toEqual([["error", "TLS_NAMES_UNSUPPORTED", 0]]);
  });
});
