// Decides whether the path, the client or the broker held up an exchange. No rule does that itself.
//
// - The path, or the host at its end, holds up bytes that are not acknowledged or do not arrive.
// - The client holds up responses while its window is closed.
// - The broker holds up a request from when the response is due until its first byte. It handles
//   one request per connection at a time, and does not read meanwhile or while it throttles. So its
//   closed window counts only after that, and before the next request is complete.
// - A sender holds up a frame that it leaves unfinished. But if the first full-size packet never
//   appears, that suggests the path.
//
// The last two count only where the first two do not apply. All of them may be a proxy's doing.

import type { Direction, Stall } from "../../capture/event.ts";
import { ApiKey } from "../../protocol/catalog/constants.ts";
import { type FrameEvent, getThrottleTimeMs, isLongPoll } from "../event_fields.ts";
import { IMMEDIATE_APIS } from "./connections.ts";
import type { Connection, Moment, Request } from "./evidence.ts";

/** Anything smaller than this fits into one packet on any path. */
export const MIN_SEGMENT_BYTES = 1_200;
/** The default of `offsets.commit.timeout.ms`, for which a coordinator waits for its replicas. */
const COORDINATOR_WRITE_SECONDS = 5;
/** Shorter waits do not count, for example those of a client that is shutting down. */
export const MIN_WAIT_SECONDS = 0.9;
/** The shortest stall that is reported. Shorter ones are common on a loaded machine. */
export const MIN_STALL_SECONDS = 3;

/** A stall, or the wait for a response. Times are in seconds from the first packet. */
export interface Period {
  readonly direction: Direction;
  readonly cause: Stall["cause"] | "unanswered";
  readonly start: number;
  readonly end: number;
  readonly isOngoing?: boolean;
  /** The size of the frame, as far as it has arrived. */
  readonly bytes?: number | undefined;
}

/** A period, and who is responsible for it. */
export interface Holdup extends Period {
  readonly by: "path" | "client" | "broker";
  readonly connection: Connection;
  /** The oldest request that was waiting, if it was complete. */
  readonly request: Request | undefined;
  /** The response or the end of the connection that reported it. */
  readonly id: number;
}

/** The time on a connection from one response to the next, or to its end. */
export interface Exchange {
  readonly id: number;
  readonly connection: Connection;
  readonly request: Request | undefined;
  /** When the previous response and its throttling ended. */
  readonly readyAt: number;
  readonly isReadyAtKnown: boolean;
  /** When the response began or the connection ended. */
  readonly startedAt: number;
  readonly event?: FrameEvent;
}

/** Returns the exchange that is still waiting for its response at some moment. */
export function toOpenExchange(connection: Connection, { id, time }: Moment): Exchange {
  const { pending: [request], readyAt, isReadyAtKnown = false } = connection;
  return { id, connection, request, readyAt, isReadyAtKnown, startedAt: time };
}

/** Returns what has held up an exchange, given the stalls that its last event reports. */
export function findHoldups(exchange: Exchange, stalls: readonly Period[]): Holdup[] {
  const { id, connection, request } = exchange;
  const wait = findWait(exchange);
  if (!wait && stalls.length === 0) return [];
  const certain: Holdup[] = [];
  const possible: Holdup[] = [];
  const blame = (by: Holdup["by"], period: Period) => ({ ...period, by, connection, request, id });

  if (wait) possible.push(blame("broker", wait));
  for (const stall of stalls) {
    const { cause, direction, start, end, bytes = 0, isOngoing } = stall;
    const isResponse = direction === "response";
    switch (cause) {
      case "unacknowledged":
        certain.push(blame("path", stall));
        break;
      case "missing": {
        // A hole may show long after its bytes were sent, and then explains the wait before it too.
        const isLasting = isOngoing || end - start >= MIN_WAIT_SECONDS;
        const starts = isResponse && isLasting ? possible.map((holdup) => holdup.start) : [];
        certain.push(blame("path", { ...stall, start: Math.min(start, ...starts) }));
        break;
      }
      case "window-closed":
        if (isResponse) certain.push(blame("client", stall));
        else if (exchange.isReadyAtKnown && !mayHideThrottling(connection)) {
          const from = Math.max(start, exchange.readyAt);
          const until = Math.min(end, request?.time ?? end);
          possible.push(blame("broker", { ...stall, start: from, end: until }));
        }
        break;
      case "unsent": {
        // A broker also stops after the start of a Fetch response, to read the records from disk.
        // A path that drops large packets does not recover as a slow disk does.
        const isDropped = isOngoing && bytes < MIN_SEGMENT_BYTES;
        possible.push(blame(isDropped ? "path" : isResponse ? "broker" : "client", stall));
      }
    }
  }
  const remaining = possible.map((holdup) => certain.reduce(subtract, holdup));
  return [...certain, ...remaining.filter(({ start, end }) => end - start >= MIN_WAIT_SECONDS)];
}

/** Returns the time from when a response was due until it began, if that is long enough to count. */
function findWait(exchange: Exchange): Period | undefined {
  const { connection, request, readyAt, startedAt: end, event } = exchange;
  if (!request || mayHideThrottling(connection)) return undefined;
  const start = Math.max(request.time, readyAt) + getAllowance(request);
  // Before KIP-219, a broker throttled a client by delaying the response itself.
  if (end - start < MIN_WAIT_SECONDS || event && getThrottleTimeMs(event) > 0) return undefined;
  const bytes = event?.range.length;
  return { cause: "unanswered", direction: "response", start, end, bytes, isOngoing: !event };
}

/** With acks=0, the broker may throttle a connection without any response that shows it. */
function mayHideThrottling(connection: Connection): boolean {
  return connection.unacknowledged !== undefined;
}

/** Returns the longer of the parts of a holdup before and after another one. */
function subtract(holdup: Holdup, other: Holdup): Holdup {
  const end = Math.min(holdup.end, other.start);
  const start = Math.max(holdup.start, other.isOngoing ? Infinity : other.end);
  return end - holdup.start > holdup.end - start ? { ...holdup, end } : { ...holdup, start };
}

/** Returns the seconds for which a healthy broker may hold a request. */
function getAllowance(request: Request): number {
  const { apiKey, timeout } = request;
  if (apiKey === ApiKey.Produce || IMMEDIATE_APIS.has(apiKey)) return 0;
  if (isLongPoll(request)) return timeout ?? Infinity;
  return Math.max(timeout ?? 0, COORDINATOR_WRITE_SECONDS);
}
