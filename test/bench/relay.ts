// Gives each client a simulated link of its own. The broker advertises the relay's port to all of
// them, so the relay tells them apart by the client ID in the first request of a connection.

import { Buffer } from "node:buffer";
import type { Socket } from "node:net";
import { Fetch, Produce } from "kafka-wire/messages";
import { FrameReader, peekRequestFrame } from "../../codec/protocol/frame/mod.ts";
import { Link, type LinkOptions } from "../support/link.ts";

/** A link, and what has crossed it. */
export class Route {
  readonly clientId: string = crypto.randomUUID().slice(0, 8);
  readonly #link: Link;
  readonly #roundTripMs: number;
  #firstTransferAtMs: number | undefined;

  constructor(options: LinkOptions) {
    this.#link = new Link(options);
    this.#roundTripMs = options.roundTripMs;
  }

  /** When the first Produce or Fetch request began to cross the link, by `Date.now()`. */
  get firstTransferAtMs(): number | undefined {
    return this.#firstTransferAtMs;
  }

  carry(client: Socket, broker: Socket, openedAtMs: number): void {
    this.#link.carry(client, broker, openedAtMs);
    // The local socket connects at once, so a request may still have to wait for the handshake.
    const connectedAtMs = openedAtMs + this.#roundTripMs - performance.now() + Date.now();
    watchRequests(client, (frame, startedAtMs) => {
      const { apiKey } = peekRequestFrame(frame);
      if (apiKey !== Produce.key && apiKey !== Fetch.key) return "continue";
      this.#firstTransferAtMs ??= Math.max(startedAtMs, connectedAtMs);
      return "stop";
    });
  }
}

export class Relay {
  readonly #routes: Route[] = [];

  addRoute(options: LinkOptions): Route {
    const route = new Route(options);
    this.#routes.push(route);
    return route;
  }

  /** Carries a new connection. A client without a route has no delay. */
  carry(client: Socket, broker: Socket): void {
    const openedAtMs = performance.now();
    const chunks: Uint8Array[] = [];
    const keep = (chunk: Uint8Array) => chunks.push(chunk);
    client.on("data", keep);
    watchRequests(client, (frame) => {
      client.off("data", keep).pause();
      for (const chunk of chunks.reverse()) client.unshift(chunk);
      const route = this.#routes.find(({ clientId }) => Buffer.from(frame).includes(clientId));
      if (route) route.carry(client, broker, openedAtMs);
      else client.pipe(broker).pipe(client);
      client.resume();
      return "stop";
    });
  }
}

/** Reports when each request started, because the link carries a large one before it is complete. */
function watchRequests(
  client: Socket,
  onFrame: (frame: Uint8Array, startedAtMs: number) => "continue" | "stop",
): void {
  const reader = new FrameReader();
  let startedAtMs: number | undefined;
  client.on("data", function read(bytes: Uint8Array) {
    startedAtMs ??= Date.now();
    reader.push(bytes);
    for (let frame = reader.next(); frame; frame = reader.next()) {
      if (onFrame(frame, startedAtMs ?? Date.now()) === "stop") {
        client.off("data", read);
        return;
      }
      startedAtMs = undefined;
    }
  });
}
