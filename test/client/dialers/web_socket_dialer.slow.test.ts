import { describe, expect, it } from "vitest";
import { startTunnel } from "../../../codec/tools/cli/tunnel/server.ts";
import { startServers } from "./loopback.ts";
import { failed } from "./outcomes.ts";
import { MB } from "./probe.ts";
import { runDeno } from "./run.ts";

const { ports, stop } = await startServers();
const program = "test/client/dialers/web_socket_program.ts";
const tunnel = await startTunnel({
  listen: { host: "127.0.0.1", port: 0 },
  origins: [undefined],
  brokers: Object.values(ports).map((port) => ({ host: "127.0.0.1", port })),
  log() {},
});
const results = JSON.parse(
  await runDeno(program, JSON.stringify(ports), tunnel.url).finally(tunnel.close).finally(stop),
);

describe("webSocketDialer with Deno's WebSocket and a real tunnel", () => {
  it("transfers small and large amounts of data in both directions", () => {
    expect(results.echo).toBe("hello");
    expect(results.write).toBe(16 * MB);
    expect(results.read).toMatchObject({ read: 64 * MB, intact: true });
  });

  it("stops if the signal aborts before the socket is open, but not afterwards", () => {
    expect(results.aborts).toEqual(["before", "while opening", "still open"]);
  });

  it("ends the stream on a clean close, and fails it on a reset or a text message", () => {
    expect(results.halfClose).toBe("bye");
    expect([results.reset, results.text]).toEqual(["CLOSE_4000", "TEXT_FRAME"].map(failed));
  });

  it("lets connectBroker distinguish a broker that refuses from an unencrypted tunnel", () => {
    expect(results.connectFailures).toEqual([
      ["UNREACHABLE", "CLOSE_4502"],
      ["DIALER_UNSUPPORTED", "NOT_ENCRYPTED"],
    ]);
  });

  it("leaves no connection open", () => {
    expect(results.open).toBe(0);
  });
});
