// Connects a producer or a consumer, and reports its events on standard error.

import { formatPartition } from "../../../client/cluster/partitions.ts";
import type { DynamicConfigEvent } from "../../../client/dynamic_config/events.ts";
import type { ConsumerEvent } from "../../../client/consumer/types.ts";
import type { CliIo } from "../io.ts";
import type { Output } from "../output.ts";
import { describeError, rethrowAsCliError } from "./errors.ts";

/** The time that a command has to finish its work after it was stopped. */
export const CLOSE_TIMEOUT_MS = 10_000;

/** Retries for less than this are routine, as when a leader moves. */
const OUTAGE_MS = 5_000;
/** An outage is reported again after this long. A pause of this length in the retries ends it. */
const REMINDER_MS = 30_000;

/** Returns the client, or `undefined` if `signal` is aborted first. Later, the signal has no effect. */
export async function connectUnlessStopped<Client>(
  connect: (signal: AbortSignal) => Promise<Client>,
  signal: AbortSignal,
): Promise<Client | undefined> {
  const connecting = new AbortController();
  const abort = () => connecting.abort();
  signal.addEventListener("abort", abort);
  try {
    return await connect(connecting.signal);
  } catch (error) {
    return signal.aborted ? undefined : rethrowAsCliError(error);
  } finally {
    signal.removeEventListener("abort", abort);
  }
}

/** Prints the events that a user has to know about, until the client is closed. */
export async function reportEvents(
  events: AsyncIterable<ConsumerEvent>,
  io: CliIo,
  output: Output,
): Promise<void> {
  let nextReportMs = 0;
  let lastRetryMs = -Infinity;
  let isDown = false;
  let lastFailure = "none";
  for await (const event of events) {
    const nowMs = io.nowMs();
    if (event.type === "retrying") {
      // A request that has timed out has been waiting for long enough already.
      const delayMs = event.error.reason === "CALL_TIMEOUT" ? 0 : OUTAGE_MS;
      if (nowMs - lastRetryMs > REMINDER_MS) nextReportMs = nowMs + delayMs;
      lastRetryMs = nowMs;
      if (nowMs < nextReportMs) continue;
      nextReportMs = nowMs + REMINDER_MS;
      output.printError(`Still retrying: ${describeError(event.error)}`);
    } else if (event.type === "disconnected") {
      lastFailure = event.detail.message;
    } else if (event.type === "allNodesDown" && !isDown) {
      isDown = true;
      output.printError(`No broker is reachable. Retrying. Last failure: ${lastFailure}.`);
    } else if (event.type === "ready" && isDown && event.identity.nodeId !== null) {
      // A bootstrap server has no ID. It may respond while the advertised addresses do not.
      isDown = false;
      output.printError(`Connected to ${event.remote}.`);
    } else for (const line of describeEvent(event)) output.printError(line);
  }
}

function describeEvent(event: ConsumerEvent): string[] {
  switch (event.type) {
    case "lost":
      return [
        `Lost ${event.partitions.map(formatPartition).join(", ")}, so records may be printed ` +
        `again. ${describeError(event.error)}`,
      ];
    case "commitFailed":
      return [`${describeError(event.error)} Records may be printed again.`];
    case "truncated":
      return [
        `${formatPartition(event)} was truncated: its new leader lacks the records from offset ` +
        `${event.to} to ${event.from - 1n}. Continuing at offset ${event.to}.`,
      ];
    case "offsetReset":
      return [
        `${formatPartition(event)} has no offset ${event.from}. Continuing at offset ${event.to}.`,
      ];
    case "dynamicConfig":
      return describeConfigEvent(event.detail);
    default:
      return [];
  }
}

function describeConfigEvent(event: DynamicConfigEvent): string[] {
  switch (event.type) {
    case "applied":
      return event.changes.map(({ key, oldValue, newValue }) => {
        const [from, to] = [oldValue, newValue].map((value) => value === -1 ? "all" : value);
        return `Dynamic configuration: ${key} has changed from ${from} to ${to}.`;
      });
    case "ignored":
      return event.reason !== "locked" ? [] : [
        `Dynamic configuration: ${event.key} is ignored, because enable.idempotence is true.`,
      ];
    case "rejected": {
      const values = Object.entries(event.candidate).map((entry) => entry.join("="));
      return [`Dynamic configuration: ${values.join(" with ")} was rejected.`];
    }
    case "warning":
      return [`Dynamic configuration: ${event.detail}.`];
    default:
      return [];
  }
}
