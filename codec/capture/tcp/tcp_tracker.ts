// TCP reassembly for all the connections of a capture.

import { captureLimits, type LimitOverrides } from "../options.ts";
import type { CaptureTime, CloseCause, Segment, TcpChunk, Unreachable } from "../packet.ts";
import { createSkipCounters, type SkipCounters } from "../statistics.ts";
import { addMs, elapsedMs } from "../time.ts";
import { TcpConnectionState } from "./connection.ts";
import { LruList } from "./lru_list.ts";
import { ReassemblyContext, type TcpStream } from "./stream.ts";

type Stream = TcpStream<TcpConnectionState>;

/**
 * The number of closed connections that are remembered so that their late packets are recognised.
 */
const MAX_CLOSED = 10_000;

/**
 * Takes segments in capture order and returns what each side sent: in order, each byte once, and
 * with holes of known size where the capture lacks data.
 *
 * - Retransmissions are dropped. If one differs from the original, the original wins.
 * - If both ends of a connection were captured, each direction is timed by the clock that is behind.
 * - Data after a gap is buffered until the gap is filled, a limit is reached, or the receiver's
 *   acknowledgment shows that the capture lost the missing data.
 * - Without a SYN, a stream starts at its first data. Earlier data, and data after a reset, is
 *   dropped with one `data-left-out` problem.
 * - The first FIN or RST determines how and when a connection closed.
 * - A connection times out only when a packet of another connection advances the clock.
 * - The same endpoints start a new connection on a SYN with a new sequence number, on data after
 *   the end of the old connection, or on a jump of more than 1 GiB.
 *
 * A chunk has the time of its segment, a hole that of the segment after it, and a close that of the
 * first FIN or RST. A packet without a timestamp inherits the previous one.
 */
export class TcpTracker {
  readonly #context: ReassemblyContext;
  readonly #byKey: Map<string, Stream> = new Map();
  readonly #open = new LruList<TcpConnectionState>();
  readonly #closed = new LruList<TcpConnectionState>();
  readonly #onClose = (tracked: TcpConnectionState): void => {
    this.#open.remove(tracked);
    this.#closed.add(tracked);
    this.#attempts.delete(tracked);
  };
  /** The connections that began with a SYN. Those that got a response are removed lazily. */
  readonly #attempts = new Set<TcpConnectionState>();
  /** The second of capture time in which the attempts were last checked. */
  #attemptsCheckedAt = -Infinity;
  /** The latest timestamp of each clock. */
  readonly #clocks: CaptureTime[] = [];
  #count = 0;

  constructor(
    options: { readonly limits?: LimitOverrides | undefined } = {},
    skipped: SkipCounters = createSkipCounters(),
  ) {
    this.#context = new ReassemblyContext(captureLimits(options.limits), skipped);
  }

  /** Processes the next segment and returns the chunks that are now complete. */
  push(segment: Segment): readonly TcpChunk[] {
    const context = this.#context;
    if (segment.t) context.now = this.#clocks[segment.t.clock ?? 0] = segment.t;
    const known = this.#findStream(segment);
    if (known?.isCopy(segment)) {
      known.owner.lastCopy = segment.t;
      context.skipped.duplicateBytes += segment.payload.length + segment.hole;
      return [];
    }
    if (known) {
      // Update this before the timeouts run, so that a connection's own packet never finds it idle.
      known.owner.last = context.now;
      (known.owner.isClosed ? this.#closed : this.#open).touch(known.owner);
    }
    this.#expire(known?.owner);
    const { owner, side } = known ?? this.#openConnection(segment);
    owner.take(segment, side);
    if (owner.attempt) this.#attempts.add(owner);
    // Nearly every segment yields at most one chunk, for which `splice` is slow.
    const { chunks } = context;
    if (chunks.length > 1) return chunks.splice(0);
    return chunks.length === 1 ? [chunks.pop()!] : [];
  }

  /** Returns the time of the previous packet on a segment's connection, if there was one. */
  findLastTime(segment: Segment): CaptureTime | undefined {
    return this.#findStream(segment)?.owner.last;
  }

  /** Processes an ICMP error, which may end a connection attempt. */
  pushUnreachable(error: Unreachable, t: CaptureTime | undefined): readonly TcpChunk[] {
    if (t) this.#context.now = t;
    this.#byKey.get(error.flow.key)?.owner.takeUnreachable(error);
    return this.#context.chunks.splice(0);
  }

  /** Flushes the buffered data and closes all connections at the end of the capture. */
  *end(t?: CaptureTime): Generator<TcpChunk> {
    if (t) this.#clocks[t.clock ?? 0] = t;
    for (let next; (next = this.#open.oldest);) {
      this.#context.now = this.#findEnd(next) ?? t;
      this.#closeAndForget(next, "end");
      yield* this.#context.chunks.splice(0);
    }
    for (let next; (next = this.#closed.oldest);) this.#forget(next);
  }

  /** Returns until when a connection was captured. One host's capture may stop before another's. */
  #findEnd({ last, lastCopy }: TcpConnectionState): CaptureTime | undefined {
    const getEnd = (t: CaptureTime) => this.#clocks[t.clock ?? 0] ?? t;
    if (!last || !lastCopy) return last && getEnd(last);
    // The other host may have watched for longer. Its clock is off, so take only the duration.
    const watchedMs = Math.min(...[last, lastCopy].map((t) => elapsedMs(t, getEnd(lastCopy))));
    return addMs(last, Math.max(watchedMs, elapsedMs(last, getEnd(last))));
  }

  /** Expires old gaps, abandoned attempts and idle connections. */
  #expire(current: TcpConnectionState | undefined): void {
    const { now, limits: { idleMs }, waiting } = this.#context;
    if (!now) return;
    if (waiting.size > 0) {
      for (const stream of waiting) if (!stream.skipOverdueGaps()) break;
    }
    if (now.seconds > this.#attemptsCheckedAt) this.#expireAttempts(now, current);
    while (this.#open.oldest?.isIdle(now, idleMs)) this.#closeAndForget(this.#open.oldest, "idle");
    while (this.#closed.oldest?.isIdle(now, idleMs)) this.#forget(this.#closed.oldest);
  }

  #expireAttempts(now: CaptureTime, current: TcpConnectionState | undefined): void {
    this.#attemptsCheckedAt = now.seconds;
    for (const tracked of this.#attempts) {
      if (!tracked.attempt) this.#attempts.delete(tracked);
      else if (tracked !== current && tracked.attempt.isAbandoned(now)) tracked.close("idle");
    }
  }

  /** Returns the stream that a segment belongs to, or `undefined` if it starts a new connection. */
  #findStream(segment: Segment): Stream | undefined {
    const stream = this.#byKey.get(segment.flow.key);
    return stream?.owner.owns(segment, stream.side) ? stream : undefined;
  }

  /** Opens a connection and returns the stream of its first segment. */
  #openConnection({ flow, t }: Segment): Stream {
    const context = this.#context;
    const old = this.#byKey.get(flow.key);
    if (old) this.#closeAndForget(old.owner, "reused");
    this.#evict();
    const tracked = new TcpConnectionState(context, this.#count++, flow, this.#onClose);
    const { info: connection, streams: [first, second] } = tracked;
    this.#open.add(tracked);
    this.#byKey.set(second.key, second).set(first.key, first); // The two keys are equal if both endpoints are.
    context.chunks.push({ kind: "open", connection, ...(t && { t }) });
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

  #closeAndForget(tracked: TcpConnectionState, how: CloseCause): void {
    tracked.close(how);
    this.#forget(tracked);
  }

  /** Removes a closed connection. */
  #forget(tracked: TcpConnectionState): void {
    this.#closed.remove(tracked);
    for (const { key } of tracked.streams) this.#byKey.delete(key);
  }
}
