// When a cluster must be woken, and what for.

import type { Context, Lane } from "./context.ts";

/** When the cluster must be woken; Infinity: it need not be. */
export function deadlineOf(c: Context): number {
  if (c.data.state === "closed") return Infinity;
  return Math.min(c.engine.timers.deadlineMs, firstLane(c)?.deadlineMs ?? Infinity);
}

/** The lane that is due first. */
export function firstLane(
  c: Context,
): { readonly lane: Lane; readonly deadlineMs: number } | undefined {
  let first;
  for (const [key, { deadlineMs }] of c.machines) {
    if (deadlineMs === undefined || first && deadlineMs >= first.deadlineMs) continue;
    first = { lane: c.lanes.get(key)!, deadlineMs };
  }
  return first;
}
