// Simulates distance between real sockets. For virtual time, see network.ts.

import type { Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

export interface LinkOptions {
  readonly roundTripMs: number;
  /** The bandwidth of each direction. */
  readonly bitsPerSecond: number;
}

/** Connections take turns to send for this long, so a heartbeat does not wait for a whole Fetch. */
const TURN_MS = 10;
/** How far ahead turns are scheduled, so that a late timer does not leave the link idle. */
const LOOKAHEAD_MS = 50;

/**
 * A network link with a delay, and a bandwidth that its connections share. It does not simulate
 * TCP's windows or packet loss. It buffers all that a socket sends, and so notices at once when the
 * socket closes: a request that the client has given up takes no more bandwidth.
 */
export class Link {
  readonly #roundTripMs: number;
  readonly #upstream: Direction;
  readonly #downstream: Direction;

  constructor(options: LinkOptions) {
    this.#roundTripMs = options.roundTripMs;
    this.#upstream = new Direction(options);
    this.#downstream = new Direction(options);
  }

  /** Carries the bytes of a new connection, after one round trip for the TCP handshake. */
  carry(client: Socket, server: Socket, openedAtMs = performance.now()): void {
    const handshake = sleepUntil(openedAtMs + this.#roundTripMs);
    this.#upstream.carry(client, server, handshake);
    this.#downstream.carry(server, client, handshake);
  }
}

class Direction {
  readonly #delayMs: number;
  readonly #bytesPerMs: number;
  /** When the last byte that is scheduled will have been sent. */
  #idleAtMs = 0;

  constructor({ roundTripMs, bitsPerSecond }: LinkOptions) {
    this.#delayMs = roundTripMs / 2;
    this.#bytesPerMs = bitsPerSecond / 8_000;
  }

  carry(from: Socket, to: Socket, handshake: Promise<void>): void {
    const turnBytes = Math.ceil(TURN_MS * this.#bytesPerMs);
    // Each chain of promises keeps the bytes in order.
    let sent = handshake;
    let delivered = handshake;
    const send = async (chunk: Uint8Array) => {
      for (let start = 0; start < chunk.length && !to.destroyed; start += turnBytes) {
        const bytes = chunk.subarray(start, start + turnBytes);
        const durationMs = bytes.length / this.#bytesPerMs;
        const sentAtMs = Math.max(this.#idleAtMs, performance.now()) + durationMs;
        this.#idleAtMs = sentAtMs;
        delivered = delivered.then(async () => {
          await sleepUntil(sentAtMs + this.#delayMs);
          if (!to.destroyed) to.write(bytes);
        });
        await sleepUntil(sentAtMs - LOOKAHEAD_MS);
      }
    };
    from.on("data", (chunk: Uint8Array) => sent = sent.then(() => send(chunk)));
  }
}

async function sleepUntil(timeMs: number): Promise<void> {
  const remainingMs = timeMs - performance.now();
  if (remainingMs > 0) await sleep(remainingMs);
}
