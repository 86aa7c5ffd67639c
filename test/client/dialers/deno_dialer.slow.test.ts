import { describe, expect, it } from "vitest";
import { readPem } from "../../support/pem.ts";
import { startServers } from "./loopback.ts";
import { failed, untrusted } from "./outcomes.ts";
import { MB } from "./probe.ts";
import { runDeno } from "./run.ts";

const { ports, stop } = await startServers();
const input = JSON.stringify([ports, readPem("ca")]);
const results = JSON.parse(
  await runDeno("test/client/dialers/deno_program.ts", input).finally(stop),
);

/** EAI_AGAIN occurs on machines without a DNS server. */
const UNKNOWN_HOST = expect.stringMatching(/^(ENOTFOUND|EAI_AGAIN)$/);

describe("socketDialer", () => {
  it("opens a TCP connection", () => {
    expect(results.echo).toBe("hello");
  });

  it("rejects with a code for a refused connection or an unknown host", () => {
    expect(results.cannotOpen).toEqual([failed("ECONNREFUSED"), failed(UNKNOWN_HOST)]);
  });

  it("sends an SNI name for a host name but not for an IP address", () => {
    expect(results.tls)
      .toEqual([{ text: "secret", serverName: "localhost" }, { text: "secret", serverName: null }]);
  });

  it("sends an SNI name that differs from the name to verify", () => {
    expect(results.twoNames).toEqual({ text: "secret", serverName: "router.example" });
  });

  it("reports a certificate with the wrong name, issuer or date as untrusted", () => {
    const codes = [
      "ERR_TLS_CERT_ALTNAME_INVALID",
      "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
      "UNABLE_TO_VERIFY_LEAF_SIGNATURE", // Deno has no code for an expired certificate.
    ];
    expect(results.badCertificates).toEqual(codes.map(untrusted));
  });

  it("does not report a certificate error when the server does not use TLS", () => {
    const codes = ["ERR_SSL_WRONG_VERSION_NUMBER", "ECONNRESET", "ECONNRESET"];
    expect(results.notTls).toEqual(codes.map(failed));
  });

  it("closes the socket if the signal aborts before it is open, but not afterwards", () => {
    expect(results.aborts)
      .toEqual(["before", "while opening", "still open", "during the handshake", 0]);
  });

  it("can still write after the server has closed its side", () => {
    expect(results.halfClose).toEqual({ text: "bye", received: 1000 });
  });

  it("fails reads and writes after a reset", () => {
    expect(results.reset).toEqual({ read: failed("ECONNRESET"), wrote: false });
  });

  it("applies backpressure to reads and writes", () => {
    expect(results.write.early).toBeLessThan(32 * MB);
    expect(results.write.received).toBe(64 * MB);
    expect(results.read.early).toBeLessThan(32 * MB);
    expect(results.read).toMatchObject({ read: 64 * MB, intact: true });
  });

  it("applies backpressure to reads over TLS, which Deno itself does not", () => {
    for (const result of results.readTls) {
      expect(result.early).toBeLessThan(32 * MB);
      expect(result).toMatchObject({ read: 64 * MB, intact: true });
    }
  });

  it("settles a blocked write on close, and flushes it on a graceful close", () => {
    expect(results.close).toEqual([0, 8 * MB]);
  });

  it("lets connectBroker distinguish DNS, TCP, certificate and handshake failures", () => {
    expect(results.connectFailures).toEqual([
      ["CONNECT_REFUSED", "ECONNREFUSED"],
      ["DNS_FAILED", UNKNOWN_HOST],
      ["TLS_IDENTITY", "UNABLE_TO_VERIFY_LEAF_SIGNATURE"],
      ["TLS_IDENTITY", "ERR_TLS_CERT_ALTNAME_INVALID"],
      "TLS_HANDSHAKE",
    ]);
    expect(results.open).toBe(0);
  });
});
