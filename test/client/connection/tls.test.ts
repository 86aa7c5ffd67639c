import { describe, expect, it } from "vitest";
import { parseRedirector } from "kafka-wire";
import {
  ConnectionHarness,
  dial,
  effectTypes,
  openConnection,
  type Options,
} from "../../support/connection_harness.ts";

const TLS: Options = { tls: true };

describe("Connection TLS", () => {
  it("passes the TLS names with the open action to a with-open transport", () => {
    const conn = dial(new ConnectionHarness({ ...TLS, transport: { tls: "with-open" } }));
    expect(conn.last("open"))
      .toMatchObject({ tls: { serverName: "b1.internal", verifyName: "b1.internal" } });
    expect(effectTypes(conn.opened({ secured: true }))).toBe("write tcp>negotiating");
  });
  it("reports a driver error if a with-open transport opens without TLS", () => {
    const conn = openConnection({ ...TLS, transport: { tls: "with-open" } });
    expect(conn.last("disconnected").detail.code).toBe("DRIVER");
  });
  it("passes no TLS names for PLAINTEXT", () => {
    const conn = dial(new ConnectionHarness({ transport: { tls: "with-open" } }));
    expect("tls" in conn.last("open")).toBe(false);
    expect(effectTypes(conn.opened())).toBe("write tcp>negotiating");
  });
  it("accepts a secured socket for PLAINTEXT", () => {
    expect(effectTypes(dial(new ConnectionHarness()).opened({ secured: true })))
      .toBe("write tcp>negotiating");
  });
  it("distinguishes an untrusted certificate from one for another host", () => {
    const messages = ["CERT_HAS_EXPIRED", "ERR_TLS_CERT_ALTNAME_INVALID"].map((code) => {
      const conn = openConnection(TLS);
      conn.report("secureFailed", { code, authentication: true });
      return conn.last("disconnected").detail.message;
    });
    expect(messages[0]).toContain("the certificate of b1.internal is not trusted");
    expect(messages[1]).toContain("the certificate is not valid for b1.internal");
  });
  it("reports PEER_NOT_TLS for a plaintext listener", () => {
    for (const code of ["ERR_SSL_WRONG_VERSION_NUMBER", "InvalidContentType"]) { // Node, Deno
      const failed = openConnection(TLS);
      failed.report("secureFailed", { code });
      expect(failed.last("disconnected")).toMatchObject({
        reason: "TLS_HANDSHAKE",
        detail: { code: "PEER_NOT_TLS" },
      });
    }
    const closed = openConnection(TLS);
    closed.report("peerClosed", {});
    expect(closed.last("disconnected")).toMatchObject({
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
});

describe("Connection TLS names", () => {
  it("are chosen separately for each candidate", () => {
    const conn = new ConnectionHarness({
      ...TLS,
      redirector: () => ({
        type: "candidates",
        candidates: ["127.0.0.1", "gw.example.com"].map((host) => ({ host, tls: "target" })),
      }),
    });
    conn.step({ type: "connect" });
    conn.report("openFailed", { code: "ECONNREFUSED" });
    dial(conn).opened();
    expect(conn.last("secure")).toMatchObject({ serverName: "gw.example.com" });
    expect(conn.last("redirectDecided"))
      .toMatchObject({ candidate: 1, serverName: "gw.example.com", verifyName: "gw.example.com" });
  });
  it("cause an OptionsError if a rule needs them and the transport cannot set them", () => {
    const make = (rules: string, tlsNames: boolean) =>
      new ConnectionHarness({
        ...TLS,
        redirector: parseRedirector(rules),
        transport: { tlsNames },
      });
    const needs = "b1.internal => gw.example.com tls=original";
    expect(() => make(needs, true)).not.toThrow();
    expect(() => make("b1.internal => gw.example.com tls=target", false)).not.toThrow();
    const issues = [expect.objectContaining({ code: "TLS_NAMES_UNSUPPORTED", rule: 0 })];
    expect(() => make(needs, false))
      .toThrow(expect.objectContaining({ name: "OptionsError", issues }));
  });
});

describe("Connection TLS errors", () => {
  const CERTIFICATE_ERRORS = {
    CERT_HAS_EXPIRED: "expired",
    CERT_NOT_YET_VALID: "notYetValid",
    SELF_SIGNED_CERT_IN_CHAIN: "untrusted",
  };
  for (const [code, tlsProblem] of Object.entries(CERTIFICATE_ERRORS)) {
    it(`classify ${code} as ${tlsProblem}`, () => {
      const conn = openConnection(TLS);
      conn.report("secureFailed", { code, authentication: true });
      expect(conn.last("disconnected").detail.tlsProblem).toBe(tlsProblem);
    });
  }
  const ALERTS = {
    ERR_SSL_TLSV1_ALERT_PROTOCOL_VERSION: "TLS versions",
    ERR_SSL_TLSV1_UNRECOGNIZED_NAME: "server name",
    ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE: "client certificate",
  };
  for (const [code, hint] of Object.entries(ALERTS)) {
    it(`point to the ${hint} after ${code}`, () => {
      const conn = openConnection(TLS);
      conn.report("secureFailed", { code });
      expect(conn.last("disconnected").detail.message).toContain(hint);
    });
  }
});
