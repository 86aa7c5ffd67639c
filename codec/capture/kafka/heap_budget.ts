// Applies `limits.budget` to the decoded messages that are in memory at the same time. The size of a
// frame says little about them, because a message can take 32 times as much.

import { defaultBudget } from "../../protocol/wire/mod.ts";
import type { DecoderLimits } from "../options.ts";

/**
 * The heap that decoded events may take while they wait for something. With less, a message about
 * 200,000 partitions could not wait. It comes on top of the message that is being decoded.
 */
export const MAX_WAITING_HEAP_BYTES = 67_108_864;

/**
 * Smaller messages count as nothing, since at most 10,000 events wait. Recording the size of every
 * message would slow decoding down.
 */
const MIN_RECORDED_BYTES = 4_096;

const heapSizes = /* @__PURE__ */ new WeakMap<object, number>();

interface EventWithFields {
  readonly kind: string;
  readonly message?: unknown;
  readonly partial?: object;
}

/** Records the heap that an event's fields take. It must be called after they have been masked. */
export function setHeapBytes({ message, partial }: EventWithFields, bytes: number): void {
  const fields = message ?? partial;
  if (fields && bytes >= MIN_RECORDED_BYTES) heapSizes.set(fields, bytes);
}

/** Returns the estimated heap size of an event's decoded fields. */
export function getHeapBytes({ message, partial }: EventWithFields): number {
  const fields = message ?? partial;
  return (fields ? heapSizes.get(fields) : undefined) ?? 0;
}

/**
 * Returns the limits for a frame of `length` bytes. Beyond what may wait, the events that have not
 * been emitted share the budget with it. A small message is always decoded.
 *
 * @param heldBytes The heap of those events.
 * @param copies How many copies of the message are built at once.
 */
export function shareBudget(
  limits: DecoderLimits,
  length: number,
  heldBytes: number,
  copies = 1,
): DecoderLimits {
  const excess = Math.max(0, heldBytes - MAX_WAITING_HEAP_BYTES);
  if (excess === 0 && copies === 1) return limits;
  const share = ((limits.budget ?? defaultBudget(Infinity)) - excess) / copies;
  const own = limits.budget ?? defaultBudget(length);
  return { ...limits, budget: Math.min(own, Math.max(share, defaultBudget(0))) };
}
