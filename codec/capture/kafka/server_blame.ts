// Decides whether a response that does not match the requests is the server's fault.
//
// It is only if every frame before it is known. Otherwise the capture may lack a request or a
// response. What happens after the response does not excuse the server, with one exception: the loss
// of a request can show later, because TLS notices it only when it decrypts the next record.

import type { Direction } from "../event.ts";
import type { Chunk } from "./chunk.ts";

export class ServerBlame {
  #isEveryFrameKnown: boolean;
  #requestHoles = 0;

  /** @param hasStart Whether the capture has the first bytes of both directions. */
  constructor(hasStart: boolean) {
    this.#isEveryFrameKnown = hasStart;
  }

  /** Whether the server is to blame for a mismatch in the latest response. */
  get isCertain(): boolean {
    return this.#isEveryFrameKnown;
  }

  /** Notes that a frame is missing or unreadable, or that a pair may be wrong. */
  addDoubt(): void {
    this.#isEveryFrameKnown = false;
  }

  addChunk(direction: Direction, { bytes }: Chunk): void {
    if (bytes) return;
    this.addDoubt();
    if (direction === "request") this.#requestHoles++;
  }

  /**
   * Notes a response that has no request yet. If none comes, call the result to learn whether the
   * server is to blame.
   *
   * @param mayLackRequest Whether TCP allows that the request was sent, but has not been captured.
   */
  addEarlyResponse(mayLackRequest: boolean): () => boolean {
    const { isCertain } = this;
    const holes = this.#requestHoles;
    return () => {
      if (mayLackRequest) this.addDoubt();
      return isCertain && !mayLackRequest && holes === this.#requestHoles;
    };
  }
}
