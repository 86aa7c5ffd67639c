// The requests of one connection over time.

import { formatErrorCode } from "../../../analysis/text/frames.ts";
import { elapsedMsIfKnown } from "../../../capture/time.ts";
import type { WaterfallRow, WaterfallTotals } from "../protocol.ts";
import { ABSENT } from "./columns.ts";
import { type EventIndex, RowFlag } from "./event_index.ts";
import { formatFrameTitle, formatLatency } from "./rows.ts";

/** Keeps two numbers for each request, and formats rows on demand. */
export class Waterfall {
  readonly #index: EventIndex;
  /** The row of each request in the index. */
  readonly #requests: number[] = [];
  /** When each request stopped being in flight, in milliseconds since the first packet. */
  readonly #endsMs: Float64Array;

  /** @param captureEndMs The time of the last packet, which ends a connection that stays open. */
  constructor(index: EventIndex, connection: number, captureEndMs: number) {
    this.#index = index;
    let closedMs: number | undefined;
    for (let row = 0; row < index.length; row++) {
      if (index.columns.connection.get(row) !== connection || index.isNested(row)) continue;
      if (index.isFrame(row)) {
        if (index.getDirection(row) === "request") this.#requests.push(row);
        continue;
      }
      const event = index.storedEvents.get(row);
      const state = event?.kind === "connection" && event.state;
      if (state === "closed" || state === "reset") closedMs ??= this.#getTimeMs(row);
    }

    // A request without a response waits until the connection ends. Brokers respond in order, so
    // if a later request has a response, the capture only lacks this one, and the wait ends there.
    let waitEndMs = closedMs ?? captureEndMs;
    this.#endsMs = new Float64Array(this.#requests.length);
    for (let i = this.#requests.length - 1; i >= 0; i--) {
      const row = this.#requests[i]!;
      const responseRow = index.columns.pairedRow.get(row);
      const startMs = this.#getTimeMs(row);
      if (responseRow !== ABSENT) waitEndMs = this.#getTimeMs(responseRow);
      const hasWaited = responseRow !== ABSENT || this.#isUnanswered(row);
      this.#endsMs[i] = hasWaited ? Math.max(startMs, waitEndMs) : startMs;
    }
  }

  getTotals(): WaterfallTotals {
    const requests = this.#requests;
    const startsMs = Float64Array.from(requests, (row) => this.#getTimeMs(row)).sort();
    const endsMs = this.#endsMs.toSorted();
    let maxInFlight = 0;
    let ended = 0;
    for (const [i, startMs] of startsMs.entries()) {
      while (ended < i && endsMs[ended]! <= startMs) ended++;
      maxInFlight = Math.max(maxInFlight, i + 1 - ended);
    }
    const hasTimes = requests.length > 0 && this.#index.startTime !== undefined;
    return {
      requests: requests.length,
      errors: requests.filter((row) => this.#getErrorCode(row) !== 0).length,
      unanswered: requests.filter((row) => this.#isUnanswered(row)).length,
      timing: hasTimes ? { durationMs: endsMs.at(-1)! - startsMs[0]!, maxInFlight } : undefined,
    };
  }

  /** Returns up to `count` requests, starting at `position`. */
  slice(position: number, count: number): WaterfallRow[] {
    const index = this.#index;
    const { id, pairedRow } = index.columns;
    return this.#requests.slice(position, position + count).map((row, i) => {
      const responseRow = pairedRow.get(row);
      const errorCode = this.#getErrorCode(row);
      return {
        id: id.get(row),
        responseId: responseRow === ABSENT ? undefined : id.get(responseRow),
        title: formatFrameTitle(index, row),
        startMs: this.#getTimeMs(row),
        endMs: this.#endsMs[position + i]!,
        latency: responseRow === ABSENT ? "" : formatLatency(index, responseRow),
        error: errorCode === 0 ? "" : formatErrorCode(errorCode),
        isUnanswered: this.#isUnanswered(row),
      };
    });
  }

  #getTimeMs(row: number): number {
    return elapsedMsIfKnown(this.#index.startTime, this.#index.getTime(row)) ?? 0;
  }

  #getErrorCode(requestRow: number): number {
    const { pairedRow, firstErrorCode } = this.#index.columns;
    const responseRow = pairedRow.get(requestRow);
    return responseRow === ABSENT ? 0 : firstErrorCode.get(responseRow);
  }

  #isUnanswered(requestRow: number): boolean {
    return this.#index.columns.pairedRow.get(requestRow) === ABSENT &&
      !this.#index.hasFlag(requestRow, RowFlag.EXPECTS_NO_RESPONSE);
  }
}
