import type { VirtualClock } from "../../codec/testing/mod.ts";

interface Transmission {
  remainingBytes: number;
  readonly done: () => void;
}

/** One direction of a link. As with TCP, the sockets that have data share its bandwidth evenly. */
export class SimulatedLink {
  readonly #clock: VirtualClock;
  readonly #getKbps: () => number;
  /** What each socket has yet to transmit, oldest first. No list is empty. */
  readonly #queues = new Map<object, Transmission[]>();
  #updatedMs = 0;
  #cancelTimer = () => {};

  constructor(clock: VirtualClock, getKbps: () => number) {
    this.#clock = clock;
    this.#getKbps = getKbps;
  }

  /** Calls `done` when the socket's earlier bytes and these have been transmitted. */
  transmit(socket: object, size: number, done: () => void): void {
    if (!this.#queues.has(socket) && (size === 0 || this.#getKbps() === Infinity)) return done();
    this.#advance();
    const queue = this.#queues.get(socket) ?? [];
    queue.push({ remainingBytes: size, done });
    this.#queues.set(socket, queue);
    this.#setTimer();
  }

  /** Discards what a socket has yet to transmit. */
  clear(socket: object): void {
    if (!this.#queues.has(socket)) return;
    this.#advance();
    this.#queues.delete(socket);
    this.#setTimer();
  }

  get #bytesPerMsAndSocket(): number {
    return this.#getKbps() / 8 / this.#queues.size;
  }

  #advance(): void {
    const elapsedMs = this.#clock.nowMs() - this.#updatedMs;
    this.#updatedMs += elapsedMs;
    if (elapsedMs === 0) return;
    for (const queue of this.#queues.values()) {
      let bytes = elapsedMs * this.#bytesPerMsAndSocket;
      for (const transmission of queue) {
        const sent = Math.min(bytes, transmission.remainingBytes);
        transmission.remainingBytes -= sent;
        bytes -= sent;
      }
    }
  }

  #setTimer(): void {
    this.#cancelTimer();
    if (this.#queues.size === 0) return;
    const bytes = Math.min(...Array.from(this.#queues.values(), ([it]) => it!.remainingBytes));
    // The bandwidth can change meanwhile.
    const delayMs = Math.min(Math.ceil(bytes / this.#bytesPerMsAndSocket) || 1, 100);
    this.#cancelTimer = this.#clock.schedule(delayMs, () => this.#complete());
  }

  #complete(): void {
    this.#advance();
    for (const [socket, queue] of this.#queues) {
      while (this.#queues.get(socket) === queue && queue[0]!.remainingBytes === 0) {
        const { done } = queue.shift()!;
        if (queue.length === 0) this.#queues.delete(socket);
        done();
      }
    }
    this.#setTimer();
  }
}
