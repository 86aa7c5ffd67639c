import { findTracingChannel, hasSubscribers } from "../../../platform/tracing.ts";
import type { ConsumerRecord, ProcessTrace } from "../types.ts";

/** Returns a handler that publishes its calls on `kafka-wire:process` while that has subscribers. */
export function traceHandler(
  handler: (record: ConsumerRecord) => unknown,
  groupId: string | undefined,
): (record: ConsumerRecord) => unknown {
  const channel = findTracingChannel("kafka-wire:process");
  if (!channel) return handler;
  return (record) => {
    if (!hasSubscribers(channel)) return handler(record);
    const trace: ProcessTrace = { record, groupId, handler };
    // With an async function, every call ends with `asyncEnd`, even if the handler throws at once.
    return channel.tracePromise(async () => await trace.handler(record), trace);
  };
}
