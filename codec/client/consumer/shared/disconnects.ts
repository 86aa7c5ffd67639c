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
 * Makes the consumer fail if one kind of request breaks its connection every time, because the
 * broker cannot parse the request or the consumer cannot read the response. A lost connection is
 * normally retried, so the consumer would otherwise repeat that request for ever.
 *
 * An outage breaks connections too, but then no metadata arrives either. So a failure counts only
 * if new metadata has arrived since the previous one. The consumer fails after `MIN_ATTEMPTS` such
 * failures of the same API on the same broker, if they have gone on for `defaultApiTimeoutMs`.
 */
export function limitDisconnects(context: Context<ContextSettings>): void {
  const series = new Map<string, { sinceMs: number; generation: number; count: number }>();
  const tooLargeAtMs = new Map<string, number>();
  context.observeResults((api, route, error) => {
    if (!error && series.size === 0) return;
    const nodeId = typeof route === "object" && "node" in route ? route.node : undefined;
    const key = `${api.name} ${nodeId}`;
    const nowMs = context.clock.nowMs();
    // A single frame that seems too large can be stray text, such as a proxy's error page, whose
    // first four bytes were read as a length. So only a second one within `defaultApiTimeoutMs` is
    // fatal. It is fatal even if a request has succeeded in between, because a Fetch for other
    // partitions can succeed while one record batch is always too large.
    if (error?.code === "TOO_LARGE") {
      if (nowMs < (tooLargeAtMs.get(key) ?? -Infinity) + context.settings.defaultApiTimeoutMs) {
        throw new ClientError(error.problem, { ...error, reason: "FRAME_TOO_LARGE" });
      }
      tooLargeAtMs.set(key, nowMs);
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
