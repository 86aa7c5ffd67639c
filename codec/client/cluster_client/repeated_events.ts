// Decides which events are repetitions, so that an outage does not flood the application's log.

import type { Cluster } from "../cluster/cluster.ts";
import { formatAddress } from "../machine/address.ts";
import type { Endpoint } from "../redirect/decision.ts";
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
   * @param attempted The advertised address, if the event is a failed attempt to connect.
   */
  emit(event: NewEvent, attempted?: Endpoint): void;
  /** Reports the repetitions that are still being counted, and stops their timers. */
  close(): void;
}

/** Like `createEmitter`, but `onEvent` gets the repetitions of a failure only once a minute. */
export function createLimitedEmitter(settings: ClientSettings, machine: Cluster): LimitedEmitter {
  const { onEvent, clock } = settings;
  const report = createEmitter(settings);
  // Without `onEvent`, events go to the console, which `createEmitter` already limits more
  // strictly.
  if (!onEvent || unlimitedListeners.has(onEvent)) {
    return { emit: (event) => report(event), close() {} };
  }
  const limiter = new RepeatLimiter<{ event: NewEvent; address: Endpoint | undefined }>(
    clock,
    REMINDER_MS,
    ({ event }, repeats) => report(event, repeats),
  );
  const isFailing = ({ host, port }: Endpoint) =>
    machine.listFailures().some(({ connectionFailure: { advertised } }) =>
      advertised.host === host && advertised.port === port
    );
  return {
    emit(event, attempted) {
      const key = findRepeatKey(event, attempted);
      const address = "error" in event ? event.error.advertised : attempted;
      if (key !== undefined) return limiter.add(key, { event, address });
      // Report the failures that were held back before reporting the recovery. If they came after
      // it, they would look like a new problem. An address that still fails has not recovered.
      if (event.type === "recovered") limiter.flush();
      if (event.type === "connected") {
        limiter.flush(({ address }) => !address || !isFailing(address));
      }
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
function findRepeatKey(event: NewEvent, attempted: Endpoint | undefined): string | undefined {
  switch (event.type) {
    case "disconnected":
      return attempted && `${event.reason} ${formatAddress(attempted)}`;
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
  return undefined;
}

/**
 * Returns the advertised address of a failed attempt to connect. The loss of a working connection
 * is not such an attempt, so it is always reported.
 */
export function findAttemptedAddress(event: MachineEvent): Endpoint | undefined {
  if (event.type !== "disconnected") return undefined;
  return event.phase === "ready" || event.phase === "draining"
    ? undefined
    : event.detail.advertised;
}
