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

/**
 * Makes an `onEvent` listener receive every repetition of a failure at once, instead of a summary
 * once a minute. The CLI needs that to know whether a failure is still happening.
 */
export function receiveRepeats<Listener extends (event: ClientEvent) => unknown>(
  listener: Listener,
): Listener {
  unlimitedListeners.add(listener);
  return listener;
}

export interface LimitedEmitter {
  /**
   * Reports an event, or counts it as a repetition.
   *
   * @param repeatKey Events with the same key count as repetitions of each other. The default is
   *   `findRepeatKey(event)`.
   */
  emit(event: NewEvent, repeatKey?: string): void;
  /** Reports the repetitions that are still being counted, and stops their timers. */
  close(): void;
}

/** Like `createEmitter`, but `onEvent` gets the repetitions of a failure only once a minute. */
export function createLimitedEmitter(settings: ClientSettings): LimitedEmitter {
  const { onEvent, clock } = settings;
  const report = createEmitter(settings);
  // Without `onEvent`, events go to the console, which `createEmitter` already limits more
  // strictly.
  if (!onEvent || unlimitedListeners.has(onEvent)) {
    return { emit: (event) => report(event), close() {} };
  }
  const limiter = new RepeatLimiter(clock, REMINDER_MS, report);
  return {
    emit(event, repeatKey = findRepeatKey(event)) {
      if (repeatKey !== undefined) return limiter.add(repeatKey, event);
      // Report the failures that were held back before reporting the recovery. If they came after
      // it, they would look like a new problem.
      if (event.type === "connected" || event.type === "recovered") limiter.flush();
      report(event);
    },
    close: () => limiter.close(),
  };
}

/**
 * Returns the key that an event shares with its repetitions, or `undefined` if the event must never
 * be held back. Changes of state and events about particular records are never held back, because
 * an application may need to act on every one.
 */
function findRepeatKey(event: NewEvent): string | undefined {
  switch (event.type) {
    case "retrying":
    case "commitFailed":
    case "memberIgnored": {
      // The key leaves out the message, whose offsets and durations differ each time.
      const { reason, errorCode, sent, nodeId, topic } = event.error;
      return [event.type, event.level, reason, errorCode, sent, nodeId, topic].join();
    }
    case "throttled":
      return event.type;
    case "misrouted":
      return event.message;
  }
}

/**
 * Returns the key under which failed attempts to connect count as repetitions: the reason and the
 * address. The loss of a working connection has no key, so it is always reported.
 */
export function findAttemptKey(event: MachineEvent): string | undefined {
  if (event.type !== "disconnected") return undefined;
  const { phase, reason, detail: { advertised } } = event;
  if (phase === "ready" || phase === "draining") return undefined;
  return `${reason} ${formatAddress(advertised)}`;
}
