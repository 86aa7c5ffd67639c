import { findTracingChannel, hasSubscribers } from "../../../platform/tracing.ts";
import type { ConsumerRecord, ProcessTrace } from "../types.ts";

/**
 * Returns a handler that publishes its calls on `kafka-wire:process` while that has subscribers. It
 * takes what `handler` takes: one record, or the records of a batch.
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
    // With an async function, every call ends with `asyncEnd`, even if the handler throws at once.
    return channel.tracePromise(async () => await trace.handler(), trace);
  };
}
