import type { CaptureEvent, TcpConnectionEvent } from "../capture/event.ts";
import type { TcpEndpoint } from "../capture/packet.ts";

/** The endpoints and client ID of a connection, as reported by its events so far. */
export interface KnownConnection {
  client?: TcpEndpoint;
  server?: TcpEndpoint;
  /** The client ID in the most recent request header. */
  clientId?: string | null;
}

/** Returns whether a connection in this state has no further events. */
export function isFinalState(state: TcpConnectionEvent["state"]): boolean {
  return state !== "open" && state !== "midstream" && state !== "tls";
}

/**
 * The table's size limit. It is above the default of the capture decoder's `limits.connections`.
 */
const MAX_CONNECTIONS = 100_000;

/**
 * Tracks the endpoints and client ID of each open connection. Only `connection` events contain the
 * endpoints, but filters and error reports need them for frames too.
 */
export class ConnectionTable {
  readonly #connections = new Map<number, KnownConnection>();

  /** Updates the event's connection and returns it. A connection is removed when it closes. */
  update(event: CaptureEvent): KnownConnection {
    if (!("connection" in event) || event.connection === undefined) return {};
    const info = this.#connections.get(event.connection) ?? this.#add(event.connection);
    if (event.kind === "connection") {
      const { client, server, state, connection } = event;
      if (client) info.client = client;
      if (server) info.server = server;
      if (isFinalState(state)) this.#connections.delete(connection);
    } else if ("header" in event && event.header.clientId !== undefined) {
      info.clientId = event.header.clientId;
    }
    return info;
  }

  #add(connection: number): KnownConnection {
    if (this.#connections.size >= MAX_CONNECTIONS) {
      const [oldest] = this.#connections.keys();
      this.#connections.delete(oldest!);
    }
    const info = {};
    this.#connections.set(connection, info);
    return info;
  }
}
