import { describe, expect, it } from "vitest";
import { OptionsError, parseRedirector, type RedirectTarget } from "kafka-wire";
import {
  dial,
  effectTypes,
  Harness,
  openConnection,
  type Options,
  PLAIN,
  SCRAM,
  withoutSeq,
} from "../../support/connection_harness.ts";

const TLS: Options = { tls: true };

/** Returns the TLS names of a connection that is redirected to another host. */
function namesFor(host: string, tls?: RedirectTarget["tls"]): object {
  const conn = new Harness({
    ...TLS,
    host,
    redirector: () => ({ type: "to", host: "gw.example.com", ...(tls !== undefined && { tls }) }),
  });
  dial(conn).opened();
  const { serverName, verifyName } = conn.last("secure");
  return { serverName, verifyName };
}

describe("Connection TLS", () => {
  it("emits a secure action once the socket is open", () => {
    const conn = dial(new Harness(TLS));
    expect("tls" in conn.last("open")).toBe(false);
    expect(withoutSeq(conn.opened())).toEqual([
      {
        type: "secure",
        attempt: 1,
        serverName: "b1.internal",
        verifyName: "b1.internal",
      },
      { type: "stateChanged", from: "tcp", to: "tls", cause: expect.any(String) },
    ]);
    expect(effectTypes(conn.report("secured", {}))).toBe("write tls>negotiating");
  });
  it("passes the TLS names with the open action to a with-open transport", () => {
    const conn = dial(new Harness({ ...TLS, transport: { tls: "with-open" } }));
    expect(conn.last("open"))
      .toMatchObject({ tls: { serverName: "b1.internal", verifyName: "b1.internal" } });
    expect(effectTypes(conn.opened({ secured: true }))).toBe("write tcp>negotiating");
  });
  it("reports a driver error if a with-open transport opens without TLS", () => {
    const conn = openConnection({ ...TLS, transport: { tls: "with-open" } });
    expect(conn.last("disconnected").detail.code).toBe("DRIVER");
  });
  it("passes no TLS names for PLAINTEXT", () => {
    const conn = dial(new Harness({ transport: { tls: "with-open" } }));
    expect("tls" in conn.last("open")).toBe(false);
    expect(effectTypes(conn.opened())).toBe("write tcp>negotiating");
  });
  it("accepts a secured socket for PLAINTEXT", () => {
    expect(effectTypes(dial(new Harness()).opened({ secured: true })))
      .toBe("write tcp>negotiating");
  });
  it("comes before SASL with SASL_SSL", () => {
    const conn = dial(new Harness({ ...SCRAM, tls: true }));
    expect(effectTypes(conn.opened())).toBe("secure tcp>tls");
    expect(effectTypes(conn.report("secured", {}))).toBe("write tls>sasl");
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
  it("reports PEER_SPEAKS_TLS if a plaintext client reaches a TLS listener", () => {
    for (const options of [{}, PLAIN]) {
      const conn = openConnection(options);
      // A TLS alert, as a broker sends it.
      conn.receive(new Uint8Array([0x15, 0x03, 0x03, 0x00, 0x02, 0x02, 0x50]));
      expect(conn.last("disconnected").detail.code).toBe("PEER_SPEAKS_TLS");
    }
  });
});

describe("Connection TLS names", () => {
  it("default to the advertised host in canonical form", () => {
    expect(namesFor("B1.Internal."))
      .toEqual({ serverName: "b1.internal", verifyName: "b1.internal" });
  });
  it("follow the tls policy of a redirect", () => {
    const advertised = { serverName: "b1.internal", verifyName: "b1.internal" };
    expect(namesFor("b1.internal", "original")).toEqual(advertised);
    expect(namesFor("b1.internal", "target"))
      .toEqual({ serverName: "gw.example.com", verifyName: "gw.example.com" });
    expect(namesFor("b1.internal", { serverName: "sni.example.com" }))
      .toEqual({ serverName: "sni.example.com", verifyName: "b1.internal" });
    expect(namesFor("b1.internal", { verifyName: "cert.example.com" }))
      .toEqual({ serverName: "b1.internal", verifyName: "cert.example.com" });
  });
  it("omit SNI for an IP address but verify the certificate against it", () => {
    expect(namesFor("10.9.8.7")).toEqual({ serverName: null, verifyName: "10.9.8.7" });
    expect(namesFor("[FD00::0:1]")).toEqual({ serverName: null, verifyName: "fd00::1" });
    expect(namesFor("b1.internal", { serverName: "b2.internal.", verifyName: "10.0.0.9" }))
      .toEqual({ serverName: "b2.internal", verifyName: "10.0.0.9" });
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
    dial(conn).opened();
    expect(conn.last("secure")).toMatchObject({ serverName: "gw.example.com" });
    expect(conn.last("redirectDecided"))
      .toMatchObject({ candidate: 1, serverName: "gw.example.com", verifyName: "gw.example.com" });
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
