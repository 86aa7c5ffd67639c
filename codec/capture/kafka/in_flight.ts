// Tracks the requests of one connection that have not received a response.

import type { CaptureTime } from "../packet.ts";
import type { Slot } from "./event_queue.ts";
import type { ApiHeader } from "./header.ts";

/** The parts of a request that are needed to decode and pair its response. */
export interface InFlightRequest {
  readonly slot: Slot;
  readonly header: ApiHeader;
  readonly t: CaptureTime | undefined;
  /** False for Produce with `acks=0`. If a response arrives anyway, it is still paired. */
  readonly expectsResponse: boolean;
  /** The number of requests up to and including this one that expect a response. */
  readonly ordinal: number;
  /** For an Envelope request (KIP-590), the request that it forwards. */
  enclosed?: InFlightRequest | undefined;
  /** For a SaslAuthenticate request, the credentials that its response may quote. */
  secrets?: readonly string[];
  /** Set if a request of another API had the same correlation ID while this one was in flight. */
  hasRival?: boolean;
  /** Set for a Produce request whose event has no body, because of the `decode` option. */
  hasHiddenAcks?: boolean;
}

/**
 * Returns whether to warn if a request gets no response. The warnings must agree with a summary,
 * which can only count the requests whose events show that they expect one.
 */
export function isAwaited({ expectsResponse, hasHiddenAcks }: InFlightRequest): boolean {
  return expectsResponse && !hasHiddenAcks;
}

/** Beyond this many, the oldest requests are dropped: their responses were probably not captured. */
const MAX_IN_FLIGHT = 10_000;

export class PendingRequests {
  /** Some clients reuse correlation IDs, so each ID has a queue. */
  readonly #byCorrelationId = new Map<number, InFlightRequest[]>();
  #size = 0;

  has(correlationId: number): boolean {
    return this.#byCorrelationId.has(correlationId);
  }

  /** Returns the latest request with this correlation ID. */
  find(correlationId: number): InFlightRequest | undefined {
    return this.#byCorrelationId.get(correlationId)?.at(-1);
  }

  /** Adds a request. Returns the oldest one if it had to be dropped. */
  add(request: InFlightRequest): InFlightRequest | undefined {
    const { correlationId } = request.header;
    const queue = this.#byCorrelationId.get(correlationId);
    if (queue && (queue[0]!.hasRival || queue[0]!.header.apiKey !== request.header.apiKey)) {
      if (!queue[0]!.hasRival) { for (const earlier of queue) earlier.hasRival = true; }
      request.hasRival = true;
    }
    if (queue) queue.push(request);
    else this.#byCorrelationId.set(correlationId, [request]);
    if (++this.#size <= MAX_IN_FLIGHT) return undefined;
    return this.take(this.#byCorrelationId.keys().next().value!);
  }

  /** Removes and returns the oldest request with this correlation ID. */
  take(correlationId: number): InFlightRequest | undefined {
    const queue = this.#byCorrelationId.get(correlationId);
    if (!queue) return undefined;
    if (queue.length === 1) this.#byCorrelationId.delete(correlationId);
    this.#size--;
    return queue.shift();
  }

  /** Returns the requests whose responses are still awaited, oldest first. */
  pending(): readonly InFlightRequest[] {
    const pending: InFlightRequest[] = [];
    for (const queue of this.#byCorrelationId.values()) {
      for (const request of queue) if (isAwaited(request)) pending.push(request);
    }
    return pending;
  }
}
