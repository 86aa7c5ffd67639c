import { findTracingChannel, hasSubscribers } from "../../../platform/tracing.ts";
import type { ConsumerRecord, ProcessTrace } from "../types.ts";

/**
 * Wraps a handler, so that each call is published on the tracing channel `kafka-wire:process` while
 * that channel has subscribers. It works for handlers of single records and of batches.
 *
 * The message includes the handler, so that a subscriber can wrap it and run it within a span. A
 * subscriber would normally bind its AsyncLocalStorage to the channel instead, but OpenTelemetry
 * keeps its storage private. Without subscribers, tracing allocates nothing.
 */
export function traceHandler<Input extends ConsumerRecord | readonly ConsumerRecord[]>(
  handler: (input: Input) => unknown,
  { clientId, groupId }: Pick<ProcessTrace, "clientId"> & { readonly groupId?: string | undefined },
): (input: Input) => unknown {
  const channel = findTracingChannel("kafka-wire:process");
  if (!channel) return handler;
  return (input) => {
    if (!hasSubscribers(channel)) return handler(input);
    const isBatch = Array.isArray(input);
    const trace: ProcessTrace = {
      // A copy, because the handler may sort or empty its array.
      records: isBatch ? [...input] : [input as ConsumerRecord],
      isBatch,
      clientId,
      groupId,
      handler: () => handler(input),
    };
    // The async wrapper turns a synchronous exception into a rejection, so that subscribers receive
    // an `asyncEnd` event for every call.
    return channel.tracePromise(async () => await trace.handler(), trace);
  };
}
