import type { TcpConnectionEvent } from "../../capture/event.ts";
import { formatEndpoint } from "../../capture/format.ts";
import type { CaptureTime } from "../../capture/packet.ts";
import { elapsedMs } from "../../capture/time.ts";
import { isFinalState } from "../connection_table.ts";
import type { FrameEvent } from "../event_fields.ts";
import { expectsResponse, getRequestVersion } from "./api_statistics.ts";
import type { SupportedVersions } from "./broker_versions.ts";
import { increment, type MemoryBudget, sortByCount } from "./counting.ts";
import type { CaptureSummary, UnansweredRequest } from "./types.ts";

const MAX_OPEN_CONNECTIONS = 100_000;
const MAX_PROTOCOLS = 100;
/** Beyond these limits newer requests are not tracked, because the oldest ones wait longest. */
const MAX_PENDING_PER_CONNECTION = 64;
const MAX_PENDING = 50_000;
const MAX_REPORTED_REQUESTS = 10;

/** Every request gets one, so absent fields are `undefined`, which makes it cheap to create. */
type PendingRequest = { readonly [K in keyof UnansweredRequest]: UnansweredRequest[K] | undefined };

/** What a summary knows about an open connection. */
export interface OpenConnection {
  clientAddress?: string;
  /** The broker's address and port. */
  server?: string;
  /** The versions in the latest ApiVersions response on this connection. */
  brokerVersions?: SupportedVersions;
  hasKafkaTraffic: boolean;
  /** The connection uses TLS and is not decrypted. */
  isEncrypted?: boolean;
  /** Requests that are waiting for a response, by event ID. */
  readonly pending: Map<number, PendingRequest>;
}

/** Counts connections by protocol, and tracks the requests that are pending on them. */
export class ConnectionStatistics {
  readonly #budget: MemoryBudget;
  readonly #open = new Map<number, OpenConnection>();
  readonly #otherProtocols = new Map<string, number>();
  #total = 0;
  #kafka = 0;
  readonly #failed = { refused: 0, unanswered: 0 };
  #pendingCount = 0;
  /** The longest waits on connections that have ended. */
  #longestWaits: UnansweredRequest[] = [];

  constructor(budget: MemoryBudget) {
    this.#budget = budget;
  }

  /** Applies a change in the state of a connection. */
  update({ connection: id, state, client, server, detail, time, tls }: TcpConnectionEvent): void {
    if (!isFinalState(state)) {
      const connection = this.#getOrAdd(id);
      if (client) connection.clientAddress = client.address;
      if (server) connection.server = formatEndpoint(server);
      // A second event for the same connection means that its keys arrived late.
      const change = Number(tls?.decrypted === false) - Number(connection.isEncrypted ?? false);
      connection.isEncrypted = tls?.decrypted === false;
      const count = (this.#otherProtocols.get("tls") ?? 0) + change;
      if (count > 0) this.#otherProtocols.set("tls", count);
      else this.#otherProtocols.delete("tls");
    } else if (state === "refused" || state === "unanswered") {
      this.#total++;
      this.#failed[state]++;
    } else if (state === "not-kafka") {
      if (!this.#open.delete(id)) this.#total++;
      const protocol = (detail ?? "unknown").split(/[ ,]/, 1)[0]!;
      const counts = this.#otherProtocols;
      if (counts.has(protocol) || counts.size < MAX_PROTOCOLS) increment(counts, protocol);
      else this.#budget.noteOmission();
    } else {
      const connection = this.#open.get(id);
      if (connection === undefined) return;
      this.#open.delete(id);
      this.#pendingCount -= connection.pending.size;
      // The responses on a connection that the decoder stopped following may still have come.
      if (connection.pending.size === 0 || detail?.includes("limits.connections")) return;
      this.#longestWaits = this.#rankWaits([connection], time, detail ?? state);
    }
  }

  /** Counts the connection as one with Kafka traffic, and returns it. */
  markAsKafka(id: number): OpenConnection {
    const connection = this.#getOrAdd(id);
    if (!connection.hasKafkaTraffic) this.#kafka++;
    connection.hasKafkaTraffic = true;
    return connection;
  }

  /** Starts tracking a request, or stops tracking the request that a response belongs to. */
  trackFrame({ pending }: OpenConnection, frame: FrameEvent): void {
    if (frame.pairedWith !== undefined) {
      if (pending.delete(frame.pairedWith)) this.#pendingCount--;
      return;
    }
    if (frame.direction !== "request" || !expectsResponse(frame)) return;
    if (pending.size >= MAX_PENDING_PER_CONNECTION || this.#pendingCount >= MAX_PENDING) return;
    const { id, connection, apiKey, apiName, header: { correlationId, clientId }, time } = frame;
    const version = getRequestVersion(frame);
    if (apiKey === undefined || version === undefined) return;
    this.#pendingCount++;
    pending.set(id, { id, connection, apiKey, apiName, version, correlationId, clientId, time });
  }

  /** Stops tracking the requests of a connection whose responses may not have been captured. */
  forgetPending(id: number): void {
    const pending = this.#open.get(id)?.pending;
    this.#pendingCount -= pending?.size ?? 0;
    pending?.clear();
  }

  /**
   * Returns the counts. `captured` is the decoder's total, which includes connections without
   * events.
   */
  read(captured: number): CaptureSummary["connections"] {
    const notKafka = sortByCount(this.#otherProtocols)
      .map(([protocol, connections]) => ({ protocol, connections }));
    return {
      total: Math.max(captured, this.#total),
      kafka: this.#kafka,
      ...this.#failed,
      notKafka,
    };
  }

  /**
   * Returns the unanswered requests that waited longest. Those on open connections wait until
   * `now`.
   */
  readLongestWaits(now: CaptureTime | undefined): UnansweredRequest[] {
    return this.#rankWaits(this.#open.values(), now);
  }

  #rankWaits(
    connections: Iterable<OpenConnection>,
    until: CaptureTime | undefined,
    ended?: string,
  ): UnansweredRequest[] {
    const waits = [...this.#longestWaits];
    for (const { pending } of connections) {
      for (const request of pending.values()) {
        const { time } = request;
        const waitedMs = until && time && Math.max(0, elapsedMs(time, until));
        const last = waits[MAX_REPORTED_REQUESTS - 1];
        if (last && (waitedMs ?? 0) <= (last.waitedMs ?? 0)) continue;
        const fields = Object.entries({ ...request, waitedMs, ended })
          .filter(([, value]) => value !== undefined);
        waits.push(Object.fromEntries(fields) as unknown as UnansweredRequest);
        waits.sort((a, b) => (b.waitedMs ?? 0) - (a.waitedMs ?? 0)).splice(MAX_REPORTED_REQUESTS);
      }
    }
    return waits;
  }

  #getOrAdd(id: number): OpenConnection {
    let connection = this.#open.get(id);
    if (connection !== undefined) return connection;
    if (this.#open.size >= MAX_OPEN_CONNECTIONS) {
      const [oldest] = this.#open.keys();
      this.#open.delete(oldest!);
      this.#budget.noteOmission();
    }
    this.#total++;
    connection = { hasKafkaTraffic: false, pending: new Map() };
    this.#open.set(id, connection);
    return connection;
  }
}
