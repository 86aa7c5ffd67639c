// Interleaves the two directions of a stored connection, which have no timestamps to order them.

import type { Direction } from "./event.ts";

interface DirectedBytes {
  readonly direction: Direction;
  readonly bytes: Uint8Array;
}

/** The requests to read ahead before any responses. It is well below the tracker's in-flight limit. */
const MAX_REQUEST_LEAD = 4_096;
/** A response has at least 8 bytes, so one read contains at most `MAX_REQUEST_LEAD` of them. */
const READ_BYTES = MAX_REQUEST_LEAD * 8;
/** Enough for a few responses, which show whether their requests have been read yet. */
const PROBE_BYTES = 64;

/**
 * Reads requests before their responses, but switches to the responses before the tracker would
 * drop old requests. The order depends only on the data, never on which source is faster.
 */
export class StreamInterleaver {
  readonly #requests: DirectionReader;
  readonly #responses: DirectionReader;
  #wasProbe = false;

  constructor(requests: AsyncIterable<Uint8Array>, responses: AsyncIterable<Uint8Array>) {
    this.#requests = new DirectionReader(requests, "request");
    this.#responses = new DirectionReader(responses, "response");
  }

  /**
   * Returns the next bytes, or `undefined` when both directions have ended.
   *
   * @param requestLead The value of `KafkaTracker.getRequestLead()`.
   */
  async next(requestLead: number): Promise<DirectedBytes | undefined> {
    // A large lead may also mean that responses were lost, so probe before reading many of them.
    const probeSucceeded = this.#wasProbe && requestLead >= 0;
    const isProbe = this.#wasProbe = !this.#wasProbe && requestLead >= MAX_REQUEST_LEAD;
    const [first, second] = probeSucceeded || isProbe
      ? [this.#responses, this.#requests]
      : [this.#requests, this.#responses];
    return await first.read(isProbe ? PROBE_BYTES : READ_BYTES) ?? await second.read(READ_BYTES);
  }

  /** Releases both sources. Errors are ignored, because they cannot affect the data already read. */
  async close(): Promise<void> {
    await Promise.allSettled([this.#requests.close(), this.#responses.close()]);
  }
}

class DirectionReader {
  readonly #direction: Direction;
  readonly #chunks: AsyncIterator<Uint8Array>;
  #buffered: Uint8Array = new Uint8Array(0);
  #hasEnded = false;

  constructor(chunks: AsyncIterable<Uint8Array>, direction: Direction) {
    this.#direction = direction;
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  async read(maxBytes: number): Promise<DirectedBytes | undefined> {
    while (this.#buffered.length === 0) {
      if (this.#hasEnded) return undefined;
      this.#hasEnded = true; // This stays set if the source throws.
      const { done = false, value } = await this.#chunks.next();
      this.#hasEnded = done;
      if (!done) this.#buffered = value;
    }
    const bytes = this.#buffered.subarray(0, maxBytes);
    this.#buffered = this.#buffered.subarray(maxBytes);
    return { direction: this.#direction, bytes };
  }

  async close(): Promise<void> {
    if (!this.#hasEnded) await this.#chunks.return?.();
  }
}
