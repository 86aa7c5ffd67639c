import {
  ConnectionTable,
  isFinalState,
  type KnownConnection,
} from "../../analysis/connection_table.ts";
import { type FrameEvent, getClientSoftware } from "../../analysis/event_fields.ts";
import type { CaptureEvent } from "../../capture/event.ts";
import { getHeapBytes, MAX_WAITING_HEAP_BYTES } from "../../capture/kafka/heap_budget.ts";
import { findShape } from "../../protocol/catalog/shapes.ts";
import { formatRequestLog } from "../../analysis/request_log.ts";

/** A connection of the table, with what the log adds to it. */
interface TrackedConnection extends KnownConnection {
  software?: { name: string; version: string };
  /** The event IDs of its unpaired frames. */
  unpaired?: Set<number>;
}

interface UnpairedFrame {
  readonly frame: FrameEvent;
  readonly matchesFilter: boolean;
  readonly connection: TrackedConnection;
}

const MAX_UNPAIRED_FRAMES = 10_000;
const MAX_UNPAIRED_BYTES = 33_554_432;

/**
 * Joins each request with its response into one line of Kafka's request log (KIP-673).
 *
 * A frame is buffered until its counterpart arrives. It is printed alone if its connection closes,
 * the buffer is full, or the input ends.
 */
export class RequestLog {
  readonly #connections = new ConnectionTable();
  readonly #unpaired = new Map<number, UnpairedFrame>();
  #unpairedBytes = 0;
  #heapBytes = 0;

  /**
   * Returns the lines that an event completes. A pair is printed if either frame matches the
   * filter.
   */
  format(event: CaptureEvent, matchesFilter: boolean): string[] {
    const connection: TrackedConnection = this.#connections.update(event);
    if (event.kind === "connection" && isFinalState(event.state)) {
      return [...connection.unpaired ?? []].flatMap((id) => this.#evict(id));
    }
    if (event.kind !== "message" && event.kind !== "undecodable") return [];
    const software = getClientSoftware(event);
    if (software) connection.software = software;
    if (event.pairedWith === undefined) {
      // The log shows no records, and they may have been decompressed for the filter.
      const frame = event.kind === "message" && event.records ? { ...event, records: [] } : event;
      return this.#buffer({ frame, matchesFilter, connection });
    }
    const other = this.#remove(event.pairedWith);
    return matchesFilter || other?.matchesFilter ? formatLine(connection, event, other?.frame) : [];
  }

  /** Returns the lines of all frames that are still unpaired. */
  flush(): string[] {
    return [...this.#unpaired.keys()].flatMap((id) => this.#evict(id));
  }

  #buffer(entry: UnpairedFrame): string[] {
    const { id, range } = entry.frame;
    this.#unpaired.set(id, entry);
    entry.connection.unpaired ??= new Set();
    entry.connection.unpaired.add(id);
    this.#unpairedBytes += range.length;
    this.#heapBytes += getHeapBytes(entry.frame);
    const lines: string[] = [];
    while (
      this.#unpaired.size > MAX_UNPAIRED_FRAMES || this.#unpairedBytes > MAX_UNPAIRED_BYTES ||
      this.#heapBytes > MAX_WAITING_HEAP_BYTES
    ) {
      const [oldest] = this.#unpaired.keys();
      lines.push(...this.#evict(oldest!));
    }
    return lines;
  }

  #remove(id: number): UnpairedFrame | undefined {
    const entry = this.#unpaired.get(id);
    if (entry === undefined) return undefined;
    this.#unpaired.delete(id);
    entry.connection.unpaired!.delete(id);
    this.#unpairedBytes -= entry.frame.range.length;
    this.#heapBytes -= getHeapBytes(entry.frame);
    return entry;
  }

  #evict(id: number): string[] {
    const entry = this.#remove(id);
    return entry?.matchesFilter ? formatLine(entry.connection, entry.frame) : [];
  }
}

function formatLine(
  connection: TrackedConnection,
  frame: FrameEvent,
  pairedWith?: FrameEvent,
): string[] {
  const context = { ...connection, ...(pairedWith && { pairedWith }) };
  const line = formatRequestLog(frame, findShape, context);
  return line === undefined ? [] : [line];
}
