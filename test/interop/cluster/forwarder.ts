import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";

/** A TCP port forwarder, which makes a broker reachable at a second address. */
export class Forwarder {
  /** The number of connections accepted so far. */
  accepted = 0;
  readonly #server: Server;
  readonly #sockets: Set<Socket> = new Set();

  static async start(target: number): Promise<Forwarder> {
    const server = createServer();
    const forwarder = new Forwarder(server, target);
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
    return forwarder;
  }

  private constructor(server: Server, target: number) {
    this.#server = server;
    server.on("connection", (client) => this.#pipe(client, connect(target, "127.0.0.1")));
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** The number of open connections. */
  get open(): number {
    return this.#sockets.size / 2;
  }

  async stop(): Promise<void> {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
    await once(this.#server, "close");
  }

  #pipe(client: Socket, broker: Socket): void {
    this.accepted++;
    for (const [from, to] of [[client, broker], [broker, client]] as const) {
      this.#sockets.add(from);
      from.on("error", () => {}).on("close", () => {
        this.#sockets.delete(from);
        to.destroy();
      });
      from.pipe(to);
    }
  }
}
