// A tunnel between WebSockets and a broker that a test plays.

import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { WebSocket } from "ws";
import { startTunnel, type Tunnel } from "../../../codec/tools/cli/tunnel/server.ts";
import { listen } from "./socket_cluster.ts";

export const ORIGIN = "https://app.example";

/** A tunnel to a TCP server that the test controls, and to a port that is closed. */
export class Fixture {
  readonly server = createServer();
  readonly lines: string[] = [];
  brokerConnections = 0;
  port = 0;
  tunnel!: Tunnel;

  static async run(test: (fixture: Fixture) => Promise<void>): Promise<void> {
    const fixture = new Fixture();
    const { server, lines } = fixture;
    server.on("connection", (socket) => {
      fixture.brokerConnections++;
      socket.on("error", () => {});
    });
    const port = fixture.port = await listen(server);
    fixture.tunnel = await startTunnel({
      listen: { host: "127.0.0.1", port: 0 },
      origins: [ORIGIN],
      brokers: [
        { host: "127.0.0.1", port },
        { host: "localhost", port: 1 },
        { host: "::1", port: 1 },
      ],
      log: (line) => lines.push(line),
    });
    await test(fixture).finally(() => fixture.tunnel.close()).finally(() => server.close());
  }

  async open(): Promise<[client: WebSocket, broker: Socket]> {
    const client = new WebSocket(`${this.tunnel.url}/127.0.0.1:${this.port}`, { origin: ORIGIN });
    const [[broker]] = await Promise.all([once(this.server, "connection"), once(client, "open")]);
    return [client, broker];
  }

  /** Returns the HTTP status with which the tunnel rejects a handshake. */
  async getRejection(target: string, headers: Record<string, string>): Promise<number> {
    const client = new WebSocket(`${this.tunnel.url}/${target}`, { headers });
    const { message } = await once(client, "open").then(() => new Error("opened"), (it) => it);
    return Number(/\d+$/.exec(message));
  }
}
