// The totals of a capture, to which every layer adds.

import type { CaptureStatistics, SkippedCounts } from "./event.ts";
import type { CaptureTime, Mutable } from "./packet.ts";
import { elapsedMs } from "./time.ts";

export type SkipCounters = Mutable<SkippedCounts>;

export interface StatisticsCounters extends Mutable<CaptureStatistics> {
  readonly skipped: SkipCounters;
}

export function createSkipCounters(): SkipCounters {
  return {
    unsupportedLinkPackets: 0,
    unreadablePackets: 0,
    ipFragments: 0,
    nonIpPackets: 0,
    nonTcpPackets: 0,
    otherPortConnections: 0,
    idleConnections: 0,
    undecidedAttempts: 0,
    otherProtocolBytes: 0,
    duplicateBytes: 0,
    outOfStreamBytes: 0,
  };
}

export function createStatistics(): StatisticsCounters {
  return { packets: 0, bytes: 0, lostPackets: 0, connections: 0, skipped: createSkipCounters() };
}

/** Extends the capture's time span to include `t`. */
export function recordTime(statistics: StatisticsCounters, t: CaptureTime): void {
  statistics.start ??= t;
  if (!statistics.end || elapsedMs(statistics.end, t) > 0) statistics.end = t;
}
