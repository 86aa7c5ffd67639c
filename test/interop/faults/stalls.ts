import type { HistoryEvent } from "../../client/history/history.ts";
import { INPUT } from "./workloads.ts";

/** The time from the start of a fault until all clients had recovered. */
export interface Period {
  readonly name: string;
  readonly startMs: number;
  readonly endMs: number;
  /** How long the cluster took to move the leaders away from a failed node. */
  readonly failoverMs?: number;
}

/**
 * Returns a table with the longest time in each period, in seconds, for which the producer or a
 * group made no progress in some partition.
 */
export function formatStalls(events: readonly HistoryEvent[], periods: readonly Period[]): string {
  const lastMs = new Map<string, number>();
  const stalls = periods.map(() => new Map<string, number>());
  for (const event of [...events].sort((a, b) => a.atMs - b.atMs)) {
    if (event.type !== "acknowledged" && event.type !== "finished") continue;
    if (event.topic !== INPUT) continue;
    const workload = "group" in event ? event.group : "producer";
    const key = `${workload} ${event.partition}`;
    const sinceMs = lastMs.get(key) ?? event.atMs;
    lastMs.set(key, event.atMs);
    for (const [i, { startMs, endMs }] of periods.entries()) {
      const stallMs = Math.min(event.atMs, endMs) - Math.max(sinceMs, startMs);
      stalls[i]!.set(workload, Math.max(stalls[i]!.get(workload) ?? 0, stallMs));
    }
  }
  const workloads = [...stalls[0]!.keys()].sort();
  const format = (ms: number | undefined) => ms === undefined ? "-" : (ms / 1000).toFixed(1);
  const rows = periods.map(({ name, failoverMs }, i) => [
    name,
    ...[failoverMs, ...workloads.map((workload) => stalls[i]!.get(workload))].map(format),
  ]);
  return [["", "failover", ...workloads], ...rows]
    .map(([name, ...cells]) => name!.padEnd(28) + cells.map((it) => it.padStart(14)).join(""))
    .join("\n");
}
