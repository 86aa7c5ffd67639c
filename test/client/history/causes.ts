// Checks why records have failed. A record fails only for its own cause, at its own deadline, or with
// its transaction. The cause is what the test did to the cluster or to that record.

import { ErrorCode } from "../../../codec/protocol/catalog/constants.ts";
import {
  type EventOf,
  type Failure,
  type HistoryEvent,
  type Operation,
  type Report,
  select,
} from "./history.ts";

/** How long after an obstacle has ended a client can still get a delayed response from that time. */
const MAX_RESPONSE_DELAY_MS = 60_000;
/** What a batch with one record takes, besides its key and value. */
const BATCH_OVERHEAD_BYTES = 75;

/** The reasons and error codes that blame the record itself. */
const DEFECTS: readonly (string | number | undefined)[] = [
  "INVALID_RECORD",
  "RECORD_TOO_LARGE",
  ErrorCode.INVALID_RECORD,
  ErrorCode.INVALID_TIMESTAMP,
  ErrorCode.MESSAGE_TOO_LARGE,
];

/** Something that a client has tried to do, and the error that it got. */
export interface Attempt {
  readonly client: string;
  readonly operation: Operation;
  /** Without one, an obstacle for any topic can be the cause. */
  readonly topic?: string | undefined;
  readonly startMs: number;
  readonly endMs: number;
  readonly error: Failure;
}

/** Returns the obstacles that an error names, and that the client can have met at that time. */
export function findObstacles(events: readonly HistoryEvent[], attempt: Attempt) {
  const { client, operation, topic, startMs, endMs, error } = attempt;
  const ends = new Map(select(events, "unblocked").map(({ id, atMs }) => [id, atMs]));
  return select(events, "blocked").filter((it) => {
    const untilMs = Math.min(ends.get(it.id) ?? Infinity, endMs);
    const hasLasted = untilMs - it.atMs >= (it.graceMs?.[operation] ?? 0);
    return it.clients.some((prefix) => client.startsWith(prefix)) &&
      (it.topic ?? topic) === (topic ?? it.topic) &&
      hasLasted && startMs <= untilMs + MAX_RESPONSE_DELAY_MS &&
      error.causes.some((cause) => it.causes.includes(cause));
  });
}

/** Checks the sends that have recorded their `details`. */
export function checkCauses(events: readonly HistoryEvent[], report: Report): void {
  const sends = new Map(select(events, "send").map((send) => [send.id, send]));
  for (const failed of select(events, "failed")) {
    const send = sends.get(failed.id);
    if (!send?.details || !failed.error || hasOwnCause(events, send, failed)) continue;
    const afterMs = failed.atMs - send.atMs;
    report("wrongCause", `${send.id} has failed after ${afterMs} ms: ${failed.error.message}`);
  }
}

function hasOwnCause(
  events: readonly HistoryEvent[],
  send: EventOf<"send">,
  failed: EventOf<"failed">,
): boolean {
  const { client, atMs: startMs } = send;
  const { topic, bytes, isInvalid, deliveryTimeoutMs, maxBlockMs, hasFewRetries } = send.details!;
  const { reason, errorCode, isRetriable } = failed.error!;
  const elapsedMs = failed.atMs - startMs;
  const earlier = events.filter(({ atMs }) => atMs <= failed.atMs);

  if (reason === "TRANSACTION_ABORTED") return send.transaction !== undefined;
  if (reason === "DELIVERY_TIMEOUT") return elapsedMs >= deliveryTimeoutMs;
  if (reason === "QUEUE_FULL") return elapsedMs === 0;
  if (reason === "CLOSED") {
    return select(earlier, "closed", "crashed").some((it) => it.client === client);
  }
  if (errorCode === ErrorCode.MESSAGE_TOO_LARGE) {
    // A batch that may be in the log cannot be split.
    return failed.sent === "maybe" || select(earlier, "limited")
      .some((it) => it.topic === topic && bytes + BATCH_OVERHEAD_BYTES > it.maxMessageBytes);
  }
  if (DEFECTS.includes(reason) || DEFECTS.includes(errorCode)) return isInvalid;
  // Whatever else a broker or the coordinator rejects ends the whole transaction.
  if (send.transaction !== undefined) return true;
  if (errorCode === ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER) {
    return followsGap(earlier, send, failed);
  }
  // Otherwise it has run out of retries, or of time while it waited for its topic's metadata.
  const isOverdue = elapsedMs >= Math.min(maxBlockMs, deliveryTimeoutMs);
  if (isRetriable && (hasFewRetries || isOverdue)) return true;
  const attempt = { client, topic, startMs, endMs: failed.atMs, error: failed.error! };
  return findObstacles(events, { ...attempt, operation: "send" }).length > 0;
}

/**
 * A batch that may be in the log cannot be renumbered after a gap in its sequence. The batches ahead
 * of it fail too, or they could end up behind it. Only a record that has failed for another cause, or
 * that the log has lost, leaves a gap. So does a batch that a new size limit has split. A broker that
 * has lost the producer's state accepts any batch, and one that has been overtaken must fail too.
 */
function followsGap(
  earlier: readonly HistoryEvent[],
  { client, details, atMs: startMs }: EventOf<"send">,
  failed: EventOf<"failed">,
): boolean {
  const sends = select(earlier, "send")
    .filter((it) => it.client === client && it.details?.topic === details!.topic);
  const own = select(earlier, "failed")
    .filter(({ id, error }) => error?.reason !== "QUEUE_FULL" && sends.some((it) => it.id === id));
  const hasSameCause = (it: EventOf<"failed">) => it.error?.errorCode === failed.error!.errorCode;
  const isUncertain =
    own.some((it) => it.atMs === failed.atMs && it.sent === "maybe" && hasSameCause(it)) ||
    select(earlier, "interrupted").some((it) => it.client === client && it.atMs >= startMs);
  const later = sends.slice(sends.findIndex(({ id }) => id === failed.id) + 1);
  const isOvertaken = select(earlier, "acknowledged").some(({ id, atMs, topic, partition }) =>
    atMs === failed.atMs && later.some((it) => it.id === id) &&
    select(earlier, "truncated", "deleted")
      .some((it) => it.topic === topic && (it.type === "deleted" || it.partition === partition))
  );
  if (isOvertaken) return true;
  return isUncertain && (
    !own.every(hasSameCause) || select(earlier, "truncated", "deleted").length > 0 ||
    select(earlier, "limited").some(({ atMs }) => atMs >= startMs)
  );
}
