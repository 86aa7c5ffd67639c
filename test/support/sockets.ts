// TCP sockets that a test drives frame by frame, to play a client or a broker.

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { FrameReader } from "../../codec/protocol/frame/mod.ts";
import type { Endpoint } from "../../codec/client/redirect/mod.ts";

/** One end of a TCP connection. */
export class Peer {
  readonly socket: Socket;
  /** Whether the other side has sent a FIN. */
  ended = false;
  readonly #reader = new FrameReader();
  #wake: () => void = () => {};

  constructor(socket: Socket) {
    this.socket = socket;
    socket.on("data", (bytes: Uint8Array) => {
      this.#reader.push(bytes);
      this.#wake();
    });
    socket.on("end", () => {
      this.ended = true;
      this.#wake();
    });
    socket.on("error", () => {});
    socket.on("close", () => this.#wake());
  }

  static async connect({ host, port }: Endpoint): Promise<Peer> {
    const socket = connect({ host, port, allowHalfOpen: true, noDelay: true });
    const peer = new Peer(socket);
    await once(socket, "connect");
    return peer;
  }

  send(...frames: readonly Uint8Array[]): void {
    this.socket.write(Buffer.concat(frames));
  }

  /** Returns the next frame, or `undefined` if the connection ends first. */
  async readFrame(): Promise<Uint8Array | undefined> {
    for (;;) {
      const frame = this.#reader.next();
      if (frame || this.ended || this.socket.closed) return frame;
      await new Promise<void>((resolve) => this.#wake = resolve);
    }
  }

  /** Waits until the other side has sent a FIN or the socket has closed. */
  async waitForEnd(): Promise<void> {
    while (!this.ended && !this.socket.closed) {
      await new Promise<void>((resolve) => this.#wake = resolve);
    }
  }
}

/** A server on a loopback port, by default a free one. */
export class Listener {
  readonly endpoint: Endpoint;
  readonly #peers: Peer[] = [];
  readonly #server: Server;
  readonly #waiting: ((peer: Peer) => void)[] = [];
  #next = 0;

  private constructor(server: Server) {
    this.#server = server;
    this.endpoint = { host: "127.0.0.1", port: (server.address() as AddressInfo).port };
    server.on("connection", (socket) => {
      this.#peers.push(new Peer(socket));
      this.#waiting.shift()?.(this.#peers[this.#next++]!);
    });
  }

  static async start(port = 0): Promise<Listener> {
    const server = createServer({ allowHalfOpen: true, noDelay: true });
    server.listen(port, "127.0.0.1");
    await once(server, "listening");
    return new Listener(server);
  }

  /** Returns the next incoming connection. */
  accept(): Promise<Peer> {
    const peer = this.#peers[this.#next];
    if (!peer) return new Promise((resolve) => this.#waiting.push(resolve));
    this.#next++;
    return Promise.resolve(peer);
  }

  async stop(): Promise<void> {
    for (const { socket } of this.#peers) socket.destroy();
    await new Promise((done) => this.#server.close(done));
  }
}
