// The data for the Connections tab.

import type { ExportConnectionOptions } from "../../../analysis/export/pcapng.ts";
import { CONNECTION_STATES } from "../../../analysis/text/event_formatter.ts";
import type { CaptureEvent } from "../../../capture/event.ts";
import { formatEndpoint } from "../../../capture/format.ts";
import type { TcpEndpoint } from "../../../capture/packet.ts";
import type { ConnectionRow } from "../protocol.ts";

const MAX_CONNECTIONS = 100_000;

class ConnectionTotals {
  client: TcpEndpoint | undefined;
  server: TcpEndpoint | undefined;
  clientId = "";
  state = "open";
  requests = 0;
  responses = 0;
  bytes = 0;
  problems = 0;
  advice = "";
}

/** Accumulates the state and totals of every connection, including closed ones. */
export class ConnectionTracker {
  readonly #connections = new Map<number, ConnectionTotals>();

  add(event: CaptureEvent): void {
    if (!("connection" in event) || event.connection === undefined) return;
    let totals = this.#connections.get(event.connection);
    if (!totals) {
      if (this.#connections.size >= MAX_CONNECTIONS) return;
      totals = new ConnectionTotals();
      this.#connections.set(event.connection, totals);
    }
    switch (event.kind) {
      case "connection":
        totals.client ??= event.client;
        totals.server ??= event.server;
        // How an encrypted connection ended is less important than why it has no messages.
        if (totals.advice && !event.tls) break;
        totals.state = formatState(CONNECTION_STATES[event.state], event.detail);
        if (event.state === "refused" || event.state === "unanswered") totals.problems++;
        totals.advice = event.advice ?? "";
        break;
      case "message":
      case "undecodable":
        if (event.kind === "undecodable") totals.problems++;
        if (event.enclosedBy !== undefined) break; // Its Envelope has been counted.
        if (event.direction === "request") totals.requests++;
        else totals.responses++;
        if (event.header.clientId !== undefined) totals.clientId = event.header.clientId ?? "";
        totals.bytes += event.range.length;
        break;
      case "gap":
        totals.bytes += event.bytes;
        totals.problems++;
        break;
      case "warning":
        totals.problems++;
    }
  }

  getEndpoints(connection: number): ExportConnectionOptions {
    const { client, server } = this.#connections.get(connection) ?? {};
    return { ...client && { client }, ...server && { server } };
  }

  /** Returns all connections, ordered by number. */
  list(): ConnectionRow[] {
    return [...this.#connections].sort(([a], [b]) => a - b).map(([id, totals]) => ({
      ...totals,
      id,
      client: totals.client ? formatEndpoint(totals.client) : "",
      server: totals.server ? formatEndpoint(totals.server) : "",
    }));
  }
}

/** Adds the detail to a state, unless it already names the state, as "reset by server" does. */
function formatState(state: string, detail: string | undefined): string {
  if (!detail) return state;
  return detail.startsWith(`${state} `) ? detail : `${state}: ${detail}`;
}
