// TCP reassembly for all the connections of a capture.

import { captureLimits, type CaptureOptions } from "../options.ts";
import type { Flow, Segment, TcpChunk } from "../packet.ts";
import { type CloseReason, TrackedConnection } from "./connection.ts";
import { LruList } from "./lru_list.ts";
import { ReassemblyContext, type TcpStream } from "./stream.ts";

type Stream = TcpStream<TrackedConnection>;

/**
 * The number of closed connections that are remembered so that their late packets are recognised.
 */
const MAX_CLOSED = 10_000;
const NO_CHUNKS: readonly TcpChunk[] = Object.freeze([]);

/**
 * Takes segments in capture order and returns what each side sent: in order, each byte once, and
 * with holes of known size where the capture lacks data.
 *
 * - Retransmissions are dropped. If one differs from the original, the original wins and the
 *   connection gets one `retransmission-conflict` problem.
 * - Data after a gap is buffered until the gap is filled, a limit is reached, or the receiver's
 *   acknowledgment shows that the capture lost the missing data.
 * - Without a SYN, a stream starts at its first data. Earlier data, and data after a reset, is
 *   dropped with one `data-left-out` problem.
 * - A connection times out only when a packet of another connection advances the clock.
 * - The same endpoints start a new connection on a SYN with a new sequence number, on data after
 *   the end of the old connection, or on a jump of more than 1 GiB.
 *
 * A chunk has the time of its segment, a hole that of the segment after it, and a close that of the
 * connection's last packet. A packet without a timestamp inherits the previous one.
 */
export class TcpTracker {
  readonly #context: ReassemblyContext;
  readonly #byFlow: Map<Flow, Stream> = new Map();
  readonly #byKey: Map<string, Stream> = new Map();
  readonly #open = new LruList<TrackedConnection>();
  readonly #closed = new LruList<TrackedConnection>();
  readonly #onClose = (tracked: TrackedConnection): void => {
    this.#open.remove(tracked);
    this.#closed.add(tracked);
  };
  #count = 0;

  constructor(options: Pick<CaptureOptions, "limits"> = {}) {
    this.#context = new ReassemblyContext(captureLimits(options.limits));
  }

  /** Processes the next segment and returns the chunks that are now complete. */
  push(segment: Segment): readonly TcpChunk[] {
    const context = this.#context;
    if (segment.t) context.now = segment.t;
    const known = this.#findStream(segment);
    if (known) {
      // Update this before the timeouts run, so that a connection's own packet never finds it idle.
      known.owner.last = context.now;
      (known.owner.isClosed ? this.#closed : this.#open).touch(known.owner);
    }
    this.#expire();
    if (known?.isNext(segment) && context.chunks.length === 0) {
      return [known.owner.takeNext(segment, known)];
    }
    const { owner, side } = known ?? this.#openConnection(segment);
    owner.take(segment, side);
    return this.#takeChunks();
  }

  /** Flushes the buffered data and closes all connections at the end of the capture. */
  end(): readonly TcpChunk[] {
    for (let next; (next = this.#open.oldest);) this.#closeAndForget(next, "end");
    for (let next; (next = this.#closed.oldest);) this.#forget(next);
    return this.#takeChunks();
  }

  /** Expires old gaps and idle connections. */
  #expire(): void {
    const { now, limits: { idleMs }, waiting } = this.#context;
    if (!now) return;
    if (waiting.size > 0) {
      for (const stream of waiting) if (!stream.skipOverdueGaps()) break;
    }
    while (this.#open.oldest?.isIdle(now, idleMs)) this.#closeAndForget(this.#open.oldest, "idle");
    while (this.#closed.oldest?.isIdle(now, idleMs)) this.#forget(this.#closed.oldest);
  }

  /** Returns the stream that a segment belongs to, or `undefined` if it starts a new connection. */
  #findStream(segment: Segment): Stream | undefined {
    const stream = this.#lookUp(segment.flow);
    return stream?.owner.owns(segment, stream.side) ? stream : undefined;
  }

  #lookUp(flow: Flow): Stream | undefined {
    const known = this.#byFlow.get(flow);
    if (known) return known;
    const stream = this.#byKey.get(flow.key);
    if (stream) this.#index(flow, stream);
    return stream;
  }

  /** Indexes a stream by flow identity. Only the latest object is kept, which bounds the map. */
  #index(flow: Flow, stream: Stream): void {
    if (stream.flow) this.#byFlow.delete(stream.flow);
    stream.flow = flow;
    this.#byFlow.set(flow, stream);
  }

  /** Opens a connection and returns the stream of its first segment. */
  #openConnection({ flow, t, packet }: Segment): Stream {
    const context = this.#context;
    const old = this.#lookUp(flow);
    if (old) this.#closeAndForget(old.owner, "reused");
    this.#evict();
    const tracked = new TrackedConnection(context, this.#count++, flow, this.#onClose);
    const { info: connection, streams: [first, second] } = tracked;
    this.#open.add(tracked);
    this.#byKey.set(second.key, second).set(first.key, first); // The two keys are equal if both endpoints are.
    this.#index(flow, first);
    context.chunks.push({ kind: "open", connection, ...(t && { t }), packet });
    return first;
  }

  #evict(): void {
    const { connections } = this.#context.limits;
    while (this.#open.size + this.#closed.size >= connections || this.#closed.size > MAX_CLOSED) {
      if (this.#closed.oldest) this.#forget(this.#closed.oldest);
      else if (this.#open.oldest) this.#closeAndForget(this.#open.oldest, "evicted");
      else return;
    }
  }

  #closeAndForget(tracked: TrackedConnection, how: CloseReason): void {
    tracked.close(how);
    this.#forget(tracked);
  }

  /** Removes a closed connection. */
  #forget(tracked: TrackedConnection): void {
    this.#closed.remove(tracked);
    for (const { key, flow } of tracked.streams) {
      this.#byKey.delete(key);
      if (flow) this.#byFlow.delete(flow);
    }
  }

  #takeChunks(): readonly TcpChunk[] {
    const { chunks } = this.#context;
    if (chunks.length === 0) return NO_CHUNKS;
    this.#context.chunks = [];
    return chunks;
  }
}
