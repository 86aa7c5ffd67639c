import { ApiKey } from "../../protocol/catalog/constants.ts";
import { findApi, isRemoved } from "../../protocol/frame/mod.ts";
import {
  type FrameEvent,
  getFrameBody,
  isErrorCodeField,
  isStruct,
  type Struct,
} from "../event_fields.ts";
import { increment, type MemoryBudget, sortByCount } from "./counting.ts";
import { Histogram } from "./histogram.ts";
import type { ApiSummary } from "./types.ts";

/**
 * Returns the version of the request. An ApiVersions response can be encoded in another version.
 */
export function getRequestVersion(frame: FrameEvent): number | undefined {
  return frame.requestedVersion ?? frame.version ?? frame.header.apiVersion;
}

/** Returns `false` for Produce with `acks=0`, and for Produce whose body was not decoded. */
export function expectsResponse(request: FrameEvent): boolean {
  return request.apiKey !== ApiKey.Produce || (getFrameBody(request)?.["acks"] ?? 0) !== 0;
}

/** Returns whether Kafka 4.0 removed this version of an API. */
export function isRemovedVersion(apiKey: number, version: number): boolean {
  const api = findApi(apiKey);
  return api !== undefined && isRemoved(api, version);
}

/** Accumulates the statistics for one version of one API. */
export class ApiStatistics {
  readonly #api: Pick<ApiSummary, "apiKey" | "apiName" | "version">;
  readonly #budget: MemoryBudget;
  readonly #errors = new Map<number, number>();
  readonly #latencies = new Histogram();
  #requests = 0;
  #responses = 0;
  #undecodable = 0;
  #expectedResponses = 0;
  #pairs = 0;
  #throttledMs = 0;

  constructor(apiKey: number, apiName: string | undefined, version: number, budget: MemoryBudget) {
    this.#api = { apiKey, ...(apiName !== undefined && { apiName }), version };
    this.#budget = budget;
  }

  /** Counts a request or response. */
  add(frame: FrameEvent): void {
    const { kind, direction, pairedWith, latencyMs } = frame;
    if (kind === "undecodable") this.#undecodable++;
    if (pairedWith !== undefined) this.#pairs++;
    // The latency is negative if the packets were recorded out of order.
    if (latencyMs !== undefined && latencyMs >= 0) this.#latencies.add(latencyMs);
    if (direction === "request") {
      this.#requests++;
      if (expectsResponse(frame)) this.#expectedResponses++;
      return;
    }
    this.#responses++;
    const body = getFrameBody(frame);
    if (body === undefined) return;
    const throttleTimeMs = body["throttleTimeMs"];
    if (typeof throttleTimeMs === "number" && throttleTimeMs > 0) {
      this.#throttledMs += throttleTimeMs;
    }
    this.#countErrors(body);
  }

  /**
   * Runs for every response, and takes a third of the time of the more general `countErrorCodes`.
   */
  #countErrors(struct: Struct): void {
    for (const name in struct) {
      const value = struct[name];
      if (typeof value === "number") {
        const isError = value !== 0 && isErrorCodeField(name);
        if (isError && this.#budget.admit(this.#errors, value)) increment(this.#errors, value);
      } else if (isStruct(value)) {
        this.#countErrors(value);
      } else if (Array.isArray(value) && typeof value[0] === "object") {
        for (const element of value) if (isStruct(element)) this.#countErrors(element);
      }
    }
  }

  /** Returns the statistics so far. */
  read(): ApiSummary {
    const latencyMs = this.#latencies.read();
    return {
      ...this.#api,
      requests: this.#requests,
      responses: this.#responses,
      undecodable: this.#undecodable,
      unanswered: Math.max(0, this.#expectedResponses - this.#pairs),
      errors: sortByCount(this.#errors).map(([code, count]) => ({ code, count })),
      ...(latencyMs && { latencyMs }),
      throttledMs: this.#throttledMs,
      removed: isRemovedVersion(this.#api.apiKey, this.#api.version),
    };
  }
}
