import { once } from "node:events";
import { connect, type Socket } from "node:net";
import {
  decodeResponseFrame,
  encodeRequestFrame,
  FrameReader,
} from "../../codec/protocol/frame/mod.ts";
import type { Api } from "../../codec/protocol/wire/mod.ts";

/** The connection ended before the response arrived. */
export class ConnectionClosedError extends Error {}

/** A plain socket that sends one request at a time, with no version negotiation or SASL. */
export class RawClient {
  clientId = "kafka-wire-test";
  readonly #socket: Socket;
  readonly #chunks: AsyncIterator<Uint8Array>;
  readonly #reader = new FrameReader();
  #correlationId = 0;

  /** Connects to a broker on the loopback interface. */
  static async connect(port: number): Promise<RawClient> {
    const socket = connect(port, "127.0.0.1");
    await once(socket, "connect");
    return new RawClient(socket);
  }

  private constructor(socket: Socket) {
    this.#socket = socket;
    this.#chunks = socket[Symbol.asyncIterator]();
  }

  /** Sends a request and returns its response. */
  async call<Req, Res>(api: Api<Req, Res>, request: Req, version: number): Promise<Res> {
    const header = { correlationId: ++this.#correlationId, clientId: this.clientId };
    this.#socket.write(encodeRequestFrame<Req>(api, header, request as never, version));
    return decodeResponseFrame(api as Api<never, Res>, await this.#readFrame(), version).body;
  }

  close(): void {
    this.#socket.destroy();
  }

  async #readFrame(): Promise<Uint8Array> {
    for (;;) {
      const frame = this.#reader.next();
      if (frame) return frame;
      const { done, value } = await this.#chunks.next().catch((cause) => {
        throw new ConnectionClosedError("The connection failed.", { cause });
      });
      if (done) throw new ConnectionClosedError("The broker closed the connection.");
      this.#reader.push(value);
    }
  }
}
