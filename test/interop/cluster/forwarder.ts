import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";

/** Passes the bytes of a connection in both directions. */
type Carry = (client: Socket, broker: Socket) => void;

const pipe: Carry = (client, broker) => client.pipe(broker).pipe(client);

/** A TCP port forwarder, which makes a broker reachable at a second address. */
export class Forwarder {
  /** The number of connections accepted so far. */
  accepted = 0;
  readonly #server: Server;
  readonly #sockets: Set<Socket> = new Set();

  static async start(target: number, carry: Carry = pipe, port = 0): Promise<Forwarder> {
    const server = createServer({ noDelay: true });
    const forwarder = new Forwarder(server, target, carry);
    server.listen(port, "127.0.0.1");
    await once(server, "listening");
    return forwarder;
  }

  private constructor(server: Server, target: number, carry: Carry) {
    this.#server = server;
    server.on("connection", (client) => {
      const broker = connect({ host: "127.0.0.1", port: target, noDelay: true });
      this.#track(client, broker);
      carry(client, broker);
    });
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

  #track(client: Socket, broker: Socket): void {
    this.accepted++;
    for (const [from, to] of [[client, broker], [broker, client]] as const) {
      this.#sockets.add(from);
      from.on("error", () => {}).on("close", () => {
        this.#sockets.delete(from);
        to.destroy();
      });
    }
  }
}
