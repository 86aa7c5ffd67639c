import type { Context } from "../../context/context.ts";
import type { ContextSettings } from "../../context/options.ts";
import { ClientError, type ClientErrorReason } from "../../errors/client_error.ts";

const CAUSES: readonly (ClientErrorReason | undefined)[] = [
  "PEER_CLOSED",
  "PEER_RESET",
  "PROTOCOL_ERROR",
  "CONNECTION_LOST",
];
const MIN_ATTEMPTS = 10;

/**
 * Ends the retries of a request that is itself what breaks its connection: the broker cannot parse
 * it, or the consumer cannot read the response. Unlike in an outage, metadata keeps arriving then.
 */
export function limitDisconnects(context: Context<ContextSettings>): void {
  const series = new Map<string, { sinceMs: number; generation: number; count: number }>();
  const tooLargeMs = new Map<string, number>();
  context.observeResults((api, route, error) => {
    if (!error && series.size === 0) return;
    const key = `${api.name} ${Object(route).node}`;
    const nowMs = context.clock.nowMs();
    // One oversized frame can be a proxy's error page, so only a second is fatal. It need not be the
    // next response, because a Fetch for other partitions can succeed in between.
    if (error?.code === "TOO_LARGE") {
      if (nowMs < (tooLargeMs.get(key) ?? -Infinity) + context.settings.defaultApiTimeoutMs) {
        throw new ClientError(error.problem, { ...error, reason: "FRAME_TOO_LARGE" });
      }
      tooLargeMs.set(key, nowMs);
    }
    if (error?.sent !== "maybe" || !CAUSES.includes(error.lastFailure ?? error.reason)) {
      series.delete(key);
      return;
    }
    const { generation } = context.client.view();
    const { sinceMs = nowMs, count = 0, generation: previous } = series.get(key) ?? {};
    series.set(key, { sinceMs, generation, count: generation === previous ? count : count + 1 });
    if (count < MIN_ATTEMPTS || nowMs < sinceMs + context.settings.defaultApiTimeoutMs) return;
    const problem =
      `${error.problem}. Every attempt for ${context.settings.defaultApiTimeoutMs} ms has ended in this way`;
    throw new ClientError(problem, { ...error, reason: "CONNECTION_LOST" });
  });
}
