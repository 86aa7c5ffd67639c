import type { Engine } from "../machine/engine.ts";
import type { ConnectionEffect } from "./effects.ts";

/** The timers of a connection. If several have the same deadline, they fire in this order. */
export const TIMERS = [
  "connectTimeout",
  "setupTimeout",
  "drainTimeout",
  "requestTimeout",
  "reauthentication",
  "throttleEnd",
  "idleExpiry",
  "backoffEnd",
] as const;

export type Timer = typeof TIMERS[number];

/** The clock, timers and effect queue that a `Connection` shares with its components. */
export type ConnectionEngine = Engine<ConnectionEffect, Timer>;
