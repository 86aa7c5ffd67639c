import { exponentialBackoff } from "../machine/backoff.ts";
import { Engine } from "../machine/engine.ts";
import type { ClusterEffect } from "./effects.ts";
import type { ClusterSettings } from "./options.ts";

/** The timers of a cluster. Timers with the same deadline fire in the order of this list. */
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

/**
 * What all the components of a `Cluster` share: the settings, the current time, the timers, the
 * random numbers, and the queue of effects that `Cluster.poll` returns.
 */
export class ClusterEngine extends Engine<ClusterEffect, Timer> {
  readonly settings: ClusterSettings;

  constructor(settings: ClusterSettings) {
    super(TIMERS, settings.seed);
    this.settings = settings;
  }

  /** Returns the delay before a call or a metadata refresh is tried again. */
  getRetryBackoffMs(attempts: number): number {
    const { retryBackoffMs, retryBackoffMaxMs } = this.settings;
    return exponentialBackoff(attempts, retryBackoffMs, retryBackoffMaxMs, this.random);
  }

  /** Makes `timer` fire at `deadlineMs`, unless it is already set to fire earlier. */
  wakeBy(timer: Timer, deadlineMs: number): void {
    this.timers.set(timer, Math.min(this.timers.at(timer), deadlineMs));
  }
}
