import { findApi, isRemoved } from "../../protocol/frame/mod.ts";
import type { ResponseError } from "../../protocol/response/find_errors.ts";
import {
  expectsResponse,
  type FrameEvent,
  getThrottleTimeMs,
  isLongPoll,
} from "../event_fields.ts";
import { ErrorCounts, type MemoryBudget } from "./counting.ts";
import { Histogram } from "./histogram.ts";
import type { ApiSummary, TrafficSummary } from "./types.ts";

/** Accumulates the requests, latencies and errors of an API, a broker or a client. */
export class TrafficStatistics {
  readonly #errors: ErrorCounts;
  readonly #latencies: Histogram;
  #requests = 0;
  #responses = 0;
  #requestBytes = 0;
  #responseBytes = 0;
  #throttledMs = 0;

  constructor(budget: MemoryBudget) {
    this.#errors = new ErrorCounts(budget);
    this.#latencies = new Histogram(budget);
  }

  /** Counts a request or response, with the `errors` that it contains. */
  add(
    frame: FrameEvent,
    errors: readonly ResponseError[],
    countsLatency: boolean = !isLongPoll(frame),
  ): void {
    const { direction, latencyMs, range } = frame;
    // The latency is negative if the packets were recorded out of order.
    if (countsLatency && latencyMs !== undefined && latencyMs >= 0) this.#latencies.add(latencyMs);
    if (direction === "request") {
      this.#requests++;
      this.#requestBytes += range.length;
      return;
    }
    this.#responses++;
    this.#responseBytes += range.length;
    this.#throttledMs += getThrottleTimeMs(frame);
    for (const { code } of errors) this.#errors.add(code);
  }

  /** Returns the statistics so far. */
  read(): TrafficSummary {
    const latencyMs = this.#latencies.read();
    return {
      requests: this.#requests,
      responses: this.#responses,
      requestBytes: this.#requestBytes,
      responseBytes: this.#responseBytes,
      errors: this.#errors.read(),
      ...(latencyMs && { latencyMs }),
      throttledMs: this.#throttledMs,
    };
  }
}

/** Accumulates the traffic of one broker address. */
export class BrokerStatistics extends TrafficStatistics {
  #failedConnections = 0;

  /** The connection attempts that were refused or got no response. */
  get failedConnections(): number {
    return this.#failedConnections;
  }

  addFailedConnection(): void {
    this.#failedConnections++;
  }
}

/** Accumulates the traffic of one version of one API. */
export class ApiStatistics extends TrafficStatistics {
  readonly #api: Pick<ApiSummary, "apiKey" | "apiName" | "version">;
  #undecodable = 0;
  #unanswered = 0;

  constructor(apiKey: number, apiName: string | undefined, version: number, budget: MemoryBudget) {
    super(budget);
    this.#api = { apiKey, ...(apiName !== undefined && { apiName }), version };
  }

  override add(frame: FrameEvent, errors: readonly ResponseError[]): void {
    super.add(frame, errors, true);
    if (frame.kind === "undecodable") this.#undecodable++;
    if (frame.direction === "request" && expectsResponse(frame)) this.#unanswered++;
  }

  /** Stops counting requests as unanswered, because they have a response or the capture lacks it. */
  settleRequests(count: number): void {
    this.#unanswered -= count;
  }

  override read(): ApiSummary {
    return {
      ...this.#api,
      ...super.read(),
      undecodable: this.#undecodable,
      unanswered: Math.max(0, this.#unanswered),
      removed: isRemovedVersion(this.#api.apiKey, this.#api.version),
    };
  }
}

/** Returns whether Kafka 4 removed this version of an API. */
export function isRemovedVersion(apiKey: number, version: number): boolean {
  const api = findApi(apiKey);
  return api !== undefined && isRemoved(api, version);
}
