// Decides which events are repetitions, so that an outage does not flood the application's log.

import { formatAddress } from "../machine/address.ts";
import {
  type ClientEvent,
  createEmitter,
  type MachineEvent,
  type NewEvent,
  REMINDER_MS,
} from "./events.ts";
import type { ClientSettings } from "./options.ts";
import { RepeatLimiter } from "./repeat_limiter.ts";

const unlimitedListeners = /* @__PURE__ */ new WeakSet<object>();

/** Marks a listener that gets each repetition at once, to follow whether a failure is still current. */
export function receiveRepeats<Listener extends (event: ClientEvent) => unknown>(
  listener: Listener,
): Listener {
  unlimitedListeners.add(listener);
  return listener;
}

export interface LimitedEmitter {
  /** @param repeatKey Events with the same key are repetitions. By default, it follows from `event`. */
  emit(event: NewEvent, repeatKey?: string): void;
  /** Reports the repetitions that are still being counted, and stops their timers. */
  close(): void;
}

/** Like `createEmitter`, but `onEvent` gets the repetitions of a failure only once a minute. */
export function createLimitedEmitter(settings: ClientSettings): LimitedEmitter {
  const { onEvent, clock } = settings;
  const report = createEmitter(settings);
  // The console has a stricter limit of its own.
  if (!onEvent || unlimitedListeners.has(onEvent)) {
    return { emit: (event) => report(event), close() {} };
  }
  const limiter = new RepeatLimiter(clock, REMINDER_MS, report);
  return {
    emit(event, repeatKey = findRepeatKey(event)) {
      if (repeatKey !== undefined) return limiter.add(repeatKey, event);
      // A failure that was reported after its end would look like a new one.
      if (event.type === "connected" || event.type === "recovered") limiter.flush();
      report(event);
    },
    close: () => limiter.close(),
  };
}

/**
 * Returns the key that an event shares with its repetitions. A change of state or an event about
 * records has no key, because a program needs each of those.
 */
function findRepeatKey(event: NewEvent): string | undefined {
  switch (event.type) {
    case "retrying":
    case "commitFailed":
    case "memberIgnored": {
      // The message can have offsets and durations, which differ each time.
      const { reason, errorCode, sent, nodeId, topic } = event.error;
      return [event.type, event.level, reason, errorCode, sent, nodeId, topic].join();
    }
    case "throttled":
      return event.type;
    case "misrouted":
      return event.message;
  }
}

/** Returns the key of a failed attempt to connect. The end of a ready connection is no repetition. */
export function findAttemptKey(event: MachineEvent): string | undefined {
  if (event.type !== "disconnected") return undefined;
  const { phase, reason, detail: { advertised } } = event;
  if (phase === "ready" || phase === "draining") return undefined;
  return `${reason} ${formatAddress(advertised)}`;
}
