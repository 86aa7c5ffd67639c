// The data for the Connections tab.

import type { ExportConnectionOptions } from "../../../analysis/export/pcapng.ts";
import { CONNECTION_STATES } from "../../../analysis/text/event_formatter.ts";
import type { CaptureEvent } from "../../../capture/event.ts";
import { formatEndpoint } from "../../../capture/format.ts";
import type { CaptureTime, TcpEndpoint } from "../../../capture/packet.ts";
import { elapsedMs } from "../../../capture/time.ts";
import type { ConnectionRow, Timeline, TimelineRequest } from "../protocol.ts";
import { ABSENT } from "./columns.ts";
import type { EventIndex } from "./event_index.ts";
import { formatFrameTitle } from "./rows.ts";

const MAX_CONNECTIONS = 100_000;
/** More bars than this would be narrower than a pixel. */
const MAX_TIMELINE_REQUESTS = 2_000;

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
        totals.state = CONNECTION_STATES[event.state] + (event.detail ? `: ${event.detail}` : "");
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

/** Returns the timeline of a connection. It is empty if the source has no timestamps. */
export function buildTimeline(index: EventIndex, connection: number): Timeline {
  const { columns } = index;
  const requests: TimelineRequest[] = [];
  const trackEndsMs: number[] = [];
  let origin: CaptureTime | undefined;
  let omitted = 0;
  for (let row = 0; row < index.length; row++) {
    if (columns.connection.get(row) !== connection) continue;
    const time = index.getTime(row);
    const isRequest = index.isFrame(row) && index.getDirection(row) === "request";
    if (!time || !isRequest || index.isNested(row)) continue;
    if (requests.length === MAX_TIMELINE_REQUESTS) {
      omitted++;
      continue;
    }
    origin ??= time;
    const responseRow = columns.pairedRow.get(row);
    const responseTime = responseRow === ABSENT ? undefined : index.getTime(responseRow);
    const startMs = elapsedMs(origin, time);
    const endMs = responseTime ? elapsedMs(origin, responseTime) : null;
    const freeTrack = trackEndsMs.findIndex((trackEndMs) => trackEndMs <= startMs);
    const track = freeTrack < 0 ? trackEndsMs.length : freeTrack;
    trackEndsMs[track] = endMs ?? startMs;
    const title = formatFrameTitle(index, row);
    requests.push({ id: columns.id.get(row), title, startMs, endMs, track });
  }
  const durationMs = Math.max(0, ...requests.map(({ startMs, endMs }) => endMs ?? startMs));
  return { durationMs, requests, omitted };
}
