import { isFinalState } from "../../analysis/connection_table.ts";
import { type FrameEvent, getClientSoftware } from "../../analysis/event_fields.ts";
import type { CaptureEvent, TcpConnectionEvent } from "../../capture/event.ts";
import type { TcpEndpoint } from "../../capture/packet.ts";
import { findShape } from "../../protocol/catalog/shapes.ts";
import { formatRequestLog } from "../../analysis/request_log.ts";

interface TrackedConnection {
  /** What a log line reports about the connection. */
  readonly info: {
    client?: TcpEndpoint;
    server?: TcpEndpoint;
    software?: { name: string; version: string };
  };
  /** The event IDs of its unpaired frames. */
  readonly unpaired: Set<number>;
}

interface UnpairedFrame {
  readonly frame: FrameEvent;
  readonly matchesFilter: boolean;
  readonly connection: TrackedConnection;
}

const MAX_UNPAIRED_FRAMES = 10_000;
const MAX_UNPAIRED_BYTES = 33_554_432;
const MAX_CONNECTIONS = 100_000;

/**
 * Joins each request with its response into one line of Kafka's request log (KIP-673).
 *
 * A frame is buffered until its counterpart arrives. It is printed alone if its connection closes,
 * the buffer is full, or the input ends.
 */
export class RequestLog {
  readonly #connections = new Map<number, TrackedConnection>();
  readonly #unpaired = new Map<number, UnpairedFrame>();
  #unpairedBytes = 0;

  /**
   * Returns the lines that an event completes. A pair is printed if either frame matches the
   * filter.
   */
  format(event: CaptureEvent, matchesFilter: boolean): string[] {
    if (event.kind === "connection") return this.#updateConnection(event);
    if (event.kind !== "message" && event.kind !== "undecodable") return [];
    const connection = this.#getConnection(event.connection);
    const software = getClientSoftware(event);
    if (software) connection.info.software = software;
    if (event.pairedWith === undefined) {
      return this.#buffer({ frame: event, matchesFilter, connection });
    }
    const other = this.#remove(event.pairedWith);
    return matchesFilter || other?.matchesFilter ? formatLine(connection, event, other?.frame) : [];
  }

  /** Returns the lines of all frames that are still unpaired. */
  flush(): string[] {
    return [...this.#unpaired.keys()].flatMap((id) => this.#evict(id));
  }

  #updateConnection({ connection: id, state, client, server }: TcpConnectionEvent): string[] {
    const { info, unpaired } = this.#getConnection(id);
    if (client) info.client = client;
    if (server) info.server = server;
    if (!isFinalState(state)) return [];
    this.#connections.delete(id);
    return [...unpaired].flatMap((id) => this.#evict(id));
  }

  #getConnection(id: number): TrackedConnection {
    const connection = this.#connections.get(id) ?? { info: {}, unpaired: new Set() };
    if (this.#connections.size < MAX_CONNECTIONS) this.#connections.set(id, connection);
    return connection;
  }

  #buffer(entry: UnpairedFrame): string[] {
    const { id, range } = entry.frame;
    this.#unpaired.set(id, entry);
    entry.connection.unpaired.add(id);
    this.#unpairedBytes += range.length;
    const lines: string[] = [];
    while (this.#unpaired.size > MAX_UNPAIRED_FRAMES || this.#unpairedBytes > MAX_UNPAIRED_BYTES) {
      const [oldest] = this.#unpaired.keys();
      lines.push(...this.#evict(oldest!));
    }
    return lines;
  }

  #remove(id: number): UnpairedFrame | undefined {
    const entry = this.#unpaired.get(id);
    if (entry === undefined) return undefined;
    this.#unpaired.delete(id);
    entry.connection.unpaired.delete(id);
    this.#unpairedBytes -= entry.frame.range.length;
    return entry;
  }

  #evict(id: number): string[] {
    const entry = this.#remove(id);
    return entry?.matchesFilter ? formatLine(entry.connection, entry.frame) : [];
  }
}

function formatLine(
  { info }: TrackedConnection,
  frame: FrameEvent,
  pairedWith?: FrameEvent,
): string[] {
  const line = formatRequestLog(frame, findShape, { ...info, ...(pairedWith && { pairedWith }) });
  return line === undefined ? [] : [line];
}
