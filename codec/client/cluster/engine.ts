import { Engine } from "../machine/engine.ts";
import type { ClusterEffect } from "./effects.ts";

/** The timers of a cluster. Of two timers with the same deadline, the earlier one here fires first. */
export const TIMERS = [
  "callDeadline",
  "drainTimeout",
  "retry",
  "connectionWait",
  "rebootstrap",
  "metadata",
  "slowConnect",
  "podExpiry",
] as const;

export type Timer = typeof TIMERS[number];

/** The clock, timers, random numbers and effects of a cluster. */
export class ClusterEngine extends Engine<ClusterEffect, Timer> {
  constructor(seed: number) {
    super(TIMERS, seed);
  }

  /** Makes `timer` fire at `deadlineMs`, unless it is already set to fire earlier. */
  wakeBy(timer: Timer, deadlineMs: number): void {
    this.timers.set(timer, Math.min(this.timers.at(timer), deadlineMs));
  }
}
