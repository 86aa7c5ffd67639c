import { describe, expect, it } from "vitest";
import { readPem, startServers } from "./loopback.ts";
import { failed, MB, untrusted } from "./probe.ts";
import { runDeno } from "./run.ts";

const { ports, stop } = await startServers();
const input = JSON.stringify([ports, readPem("ca")]);
const results = JSON.parse(
  await runDeno("test/client/dialers/deno_program.ts", input).finally(stop),
);

describe("denoDialer", () => {
  it("opens a TCP connection", () => {
    expect(results.echo).toBe("hello");
  });

  it("rejects with a code for a refused connection or an unknown host", () => {
    expect(results.cannotOpen).toEqual(["ECONNREFUSED", "NameOrServiceNotKnown"].map(failed));
  });

  it("sends an SNI name for a host name but not for an IP address", () => {
    expect(results.tls).toEqual([
      { text: "secret", serverName: "localhost" },
      { text: "secret", serverName: null },
    ]);
  });

  it("rejects an SNI name that differs from the name to verify", () => {
    expect(results.twoNames).toEqual(failed("TLS_NAMES_DIFFER"));
  });

  it("reports a certificate with the wrong name, issuer or date as untrusted", () => {
    const codes = ["certificateNotValidForName", "UnknownIssuer", "certificateExpired"];
    expect(results.badCertificates).toEqual(codes.map(untrusted));
  });

  it("does not report a certificate error when the server does not use TLS", () => {
    const codes = ["InvalidContentType", "UnexpectedEof", "ECONNRESET"];
    expect(results.notTls).toEqual(codes.map(failed));
  });

  it("closes the socket if the signal aborts before it is open, but not afterwards", () => {
    expect(results.aborts)
      .toEqual(["before", "while opening", "still open", "during the handshake", 0]);
  });

  it("closes both sides when the server closes its side", () => {
    expect(results.halfClose).toEqual({ text: "bye", received: 0 });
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

  it("settles a blocked write on close, and flushes it on a graceful close", () => {
    expect(results.close).toEqual([0, 8 * MB]);
  });

  it("lets connectBroker distinguish DNS, TCP, certificate and handshake failures", () => {
    expect(results.connectFailures).toEqual([
      ["CONNECT_REFUSED", "ECONNREFUSED"],
      ["UNREACHABLE", "NameOrServiceNotKnown"],
      ["TLS_IDENTITY", "UnknownIssuer"],
      ["TLS_IDENTITY", "certificateNotValidForName"],
      "TLS_HANDSHAKE",
    ]);
    expect(results.open).toBe(0);
  });
});
