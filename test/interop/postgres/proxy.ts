// A TCP proxy between one program and Postgres, which can hold back a reply.

import { connect, createServer, type Socket } from "node:net";
import { expect } from "vitest";
import { listen } from "../../client/dialers/loopback.ts";
import { eventually } from "../../support/eventually.ts";

/** A reply to a statement that Postgres has run. The program is still waiting for it. */
export interface HeldReply {
  deliver(): void;
  /** Closes the connection instead. */
  drop(): void;
}

export class PostgresProxy {
  readonly #server = createServer({ noDelay: true }, (client) => this.#accept(client));
  readonly #sockets = new Set<Socket>();
  readonly #targetPort: number;
  #trap: { statement: string; onReply(reply: HeldReply): void } | undefined;

  constructor(targetPort: number) {
    this.#targetPort = targetPort;
  }

  listen(): Promise<number> {
    return listen(this.#server);
  }

  /** Waits until Postgres replies to the next statement that has this text. */
  holdReply(statement: string): Promise<HeldReply> {
    let held: HeldReply | undefined;
    this.#trap = { statement, onReply: (reply) => held = reply };
    return eventually(() => {
      expect(held, `a reply to ${statement}`).toBeDefined();
      return held!;
    }, 60_000);
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #accept(client: Socket): void {
    const server = connect({ host: "127.0.0.1", port: this.#targetPort, noDelay: true });
    this.#sockets.add(client).add(server);
    client.on("error", () => {}).on("close", () => server.destroy());
    server.on("error", () => client.destroy());
    client.pipe(server).pipe(client);
    client.on("data", (request: Buffer) => {
      const trap = this.#trap;
      // pg writes a statement at once, and it is too short to be split on the loopback interface.
      if (!trap || !request.includes(trap.statement)) return;
      this.#trap = undefined;
      server.unpipe(client).once("readable", () => {
        trap.onReply({ deliver: () => server.pipe(client), drop: () => client.destroy() });
      });
    });
  }
}
