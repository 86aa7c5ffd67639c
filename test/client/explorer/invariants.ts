// The properties that are checked on every transition. docs/reference/state_connection.md lists
// them.

import {
  type CommandResult,
  type Connection,
  type ConnectionEffect,
  type ConnectionInput,
  type ConnectionReport,
  type ConnectionState,
  type FailureReason,
  isRetriable,
} from "kafka-wire/client-parts";
import { ApiKey } from "kafka-wire/messages";
import type { ConnectionSettings } from "../../../codec/client/connection/options.ts";
import { exponentialBackoff } from "../../../codec/client/machine/backoff.ts";
import { listTimers } from "../../support/machine_state.ts";
import { APPLICATION_API, BROKER_VERSIONS, readFrame, responseBody } from "./broker.ts";
import { EXTREMES } from "./fixed_random.ts";
import { type Delivery, liveAttempts, type Observed } from "./observer.ts";
import { createStateKey } from "./state_key.ts";

/** A connection, which must not be changed, and what has been observed of it. */
export interface ConnectionModelState {
  readonly machine: Connection;
  readonly seen: Observed;
  readonly nowMs: number;
  readonly key: string;
}

/** An input, with what had been observed before it. */
export interface Call {
  readonly input: ConnectionInput;
  readonly result: CommandResult;
  readonly delivery: Delivery | undefined;
  readonly seen: Observed;
}

/** An effect, with what had been observed before it. */
export interface Polled<Effect = ConnectionEffect> {
  readonly effect: Effect;
  readonly seen: Observed;
}

/** One or two inputs at the same time, and the effects that were polled after them. */
export interface Transition {
  readonly options: ConnectionSettings;
  readonly nowMs: number;
  readonly before: ConnectionModelState;
  readonly calls: readonly Call[];
  readonly effects: readonly Polled[];
  readonly after: ConnectionModelState;
}

const DISCONNECTED: readonly ConnectionState[] = ["idle", "backoff", "closed"];
const SETUP: readonly ConnectionState[] = ["redirecting", "resolving", "tcp", "tls", "sasl"];
const UNCOUNTED: readonly FailureReason[] = ["PEER_IDLE_CLOSE", "IDLE_EXPIRED", "INVALIDATED"];

const TRAFFIC: readonly ConnectionState[] = ["sasl", "negotiating", "ready", "draining"];
const TIMEOUTS = ["CONNECT_TIMEOUT", "SETUP_TIMEOUT", "REQUEST_TIMEOUT", "DRAIN_TIMEOUT"];

/** The states in which each report is expected, as on the reference page. */
const REPORT_STATES: Record<ConnectionReport["type"], readonly ConnectionState[]> = {
  redirected: ["redirecting"],
  redirectFailed: ["redirecting"],
  resolved: ["resolving"],
  resolveFailed: ["resolving"],
  opened: ["tcp"],
  openFailed: ["tcp"],
  unsupported: ["resolving", "tcp", "tls"],
  secured: ["tls"],
  secureFailed: ["tls"],
  saslToken: ["sasl", "ready"],
  saslFailed: ["sasl", "ready"],
  received: TRAFFIC,
  flushed: TRAFFIC,
  halfClosed: ["tls", ...TRAFFIC],
  peerClosed: ["tcp", "tls", ...TRAFFIC],
};

/** The states in which a timer may run. The throttle timer may run in any but `closed`. */
const TIMER_STATES: Record<string, readonly ConnectionState[]> = {
  connectTimeout: ["tcp"],
  setupTimeout: [...SETUP, "ready"],
  drainTimeout: ["draining"],
  requestTimeout: ["negotiating", "ready", "draining"],
  reauthentication: ["ready"],
  idleExpiry: ["ready"],
  backoffEnd: ["backoff"],
};

/** The effects that may come directly before an event. */
const PREDECESSORS: Record<string, readonly string[]> = {
  requestFailed: ["stateChanged", "requestFailed"],
  disconnected: ["stateChanged", "requestFailed"],
  hint: ["disconnected", "hint"],
  drained: ["stateChanged"],
  closed: ["stateChanged", "requestFailed", "drained", "disconnected", "hint"],
  available: ["stateChanged"],
  ready: ["stateChanged"],
};

/** Each function returns whether its invariant holds. */
export const INVARIANTS: Record<string, (transition: Transition) => boolean> = {
  "Every accepted request stays in flight until it has exactly one outcome": ({ calls, after }) =>
    calls.every(({ input, result, seen }) =>
      input.type !== "send" || !result.ok || !seen.requests.some(({ id }) => id === input.id)
    ) &&
    after.machine["requests"]["queue"].flatMap(({ id }) => id ?? []).join() ===
      after.seen.requests.map(({ id }) => id).join(),

  "Only a request in flight gets an outcome": (t) =>
    ofType(t, "response", "completed", "requestFailed")
      .every(({ effect, seen }) => seen.requests.some(({ id }) => id === effect.id)),

  "A response belongs to the oldest request that expects one": (t) =>
    ofType(t, "response").every(({ effect, seen }) => {
      const oldest = seen.requests.find(({ expectsResponse }) => expectsResponse)!;
      return effect.id === oldest.id && effect.correlationId === oldest.correlationId &&
        effect.body.join() === responseBody(oldest.correlationId).join();
    }),

  "Requests fail in the order in which they were accepted": (t) =>
    ofType(t, "requestFailed").every(({ effect, seen }) => effect.id === seen.requests[0]!.id),

  "A failed request is reported as not sent exactly if its write was never polled": (t) =>
    ofType(t, "requestFailed")
      .every(({ effect, seen }) => (effect.sent === "maybe") === seen.requests[0]!.polled),

  "No more requests are in flight than the configured maximum": ({ after, options }) =>
    after.seen.requests.length <= options.maxInFlightRequestsPerConnection,

  "Requests are sent only while ready, and not while throttled, authenticating, probing or overdue":
    (t) =>
      t.calls.every(({ input, result, seen }) =>
        input.type !== "send" || !result.ok || maySend(seen, t.nowMs)
      ) &&
      applicationWrites(t).every(({ seen }) => maySend(seen, t.nowMs)),

  "A request is rejected as unconfirmed only during a probe or behind an overdue request": (t) =>
    t.calls.every(({ result, seen }) =>
      result.ok || result.reason !== "UNCONFIRMED" || isUnconfirmed(seen, t.nowMs)
    ),

  "A response to a request with acks=0 is ignored": (t) =>
    !t.calls[0]!.delivery?.isOneWay || isTimerDue(t) || t.effects.length === 0,

  "A probe is accepted exactly if a request could be sent and none is in flight": (t) => {
    const [{ input, result, seen }] = t.calls as [Call];
    if (input.type !== "probe") return true;
    const isFree = maySend(seen, t.nowMs) && seen.requests.length === 0;
    return result.ok ? isFree : !isFree || isTimerDue(t); // Reauthentication may have become due.
  },

  "A probe is alone on the socket until it ends, within the connect timeout": (
    { after: { seen }, nowMs },
  ) =>
    !seen.probe ||
    seen.awaitingResponse.map(({ apiKey }) => apiKey).join() === `${ApiKey.ApiVersions}` &&
      nowMs < Math.max(seen.probe.dueMs, seen.graceUntilMs),

  "A connection that is lost during a probe counts as closed while idle": (t) =>
    !t.before.seen.probe || t.calls[0]!.delivery?.responses === 1 ||
    ofType(t, "disconnected").every(({ effect }) =>
      ["PEER_IDLE_CLOSE", "INVALIDATED", "PROTOCOL_ERROR"].includes(effect.reason)
    ),

  "A failed reauthentication is never fatal": (t) =>
    ofType(t, "disconnected")
      .every(({ effect }) => effect.phase !== "ready" || isRetriable(effect.reason)),

  "Requests use only versions that the broker supports": (t) =>
    applicationWrites(t).every(({ frame: { apiKey, apiVersion } }) =>
      apiVersion >= BROKER_VERSIONS[apiKey]!.min && apiVersion <= BROKER_VERSIONS[apiKey]!.max
    ),

  "Writes go to the open socket, in order and numbered without gaps": (t) =>
    ofType(t, "write").every(({ effect, seen }) =>
      effect.writeSeq === seen.writeSeq && seen.state !== "draining" &&
      seen.transports.some(({ open, attempt }) => open && attempt === effect.attempt)
    ) &&
    applicationWrites(t).every(({ frame, seen }) =>
      frame.correlationId === seen.requests.find(({ polled }) => !polled)?.correlationId
    ) && t.after.machine["requests"]["nextWriteSeq"] === t.after.seen.writeSeq,

  "There is one socket from tcp to draining, and none in any other state": (
    { after: { seen } },
  ) => {
    const hasSocket = ![...DISCONNECTED, "redirecting", "resolving"].includes(seen.state);
    return seen.transports.length === (hasSocket ? 1 : 0);
  },

  "A socket is closed at most once, and one that opens too late is aborted": (t) => {
    const late = t.calls.flatMap((call) =>
      call.input.type === "opened" && isStale(call) && call.seen.state !== "closed"
        ? `abort ${call.input.attempt}`
        : []
    );
    const extra = ofType(t, "close", "abort")
      .filter(({ effect, seen }) =>
        !seen.transports.some(({ attempt }) => attempt === effect.attempt)
      );
    return extra.map(({ effect }) => `${effect.type} ${effect.attempt}`).join() === late.join();
  },

  "Attempt numbers are never reused": (t) =>
    ofType(t, "open").every(({ effect, seen }) => effect.attempt > seen.openedAttempt),

  "Nothing is in flight in idle, backoff or closed": ({ after: { seen, machine } }) =>
    !DISCONNECTED.includes(seen.state) || machine["requests"].isEmpty,

  "A closed connection emits nothing, sets no timer and rejects every command": (
    { before, after, calls, effects },
  ) =>
    (after.seen.state !== "closed" || after.machine.deadlineMs === undefined) &&
    (before.seen.state !== "closed" ||
      effects.length === 0 && !calls.some(({ input, result }) => isCommand(input) && result.ok)),

  "Reports and ticks are never rejected": ({ calls }) =>
    calls.every(({ input, result }) => isCommand(input) || result.ok),

  "A command is accepted or rejected according to the state": ({ calls }) => {
    const [{ input, result, seen }] = calls as [Call];
    const expected = isCommand(input) ? findRejection(input, seen.state) : undefined;
    if (expected) return !result.ok && result.reason === expected;
    return result.ok || input.type === "send" || input.type === "probe";
  },

  "A report in the wrong state ends the attempt as an error of the driver": (t) => {
    const [call] = t.calls as [Call];
    const { input, seen } = call;
    if (!("attempt" in input) || isStale(call)) return true;
    if (REPORT_STATES[input.type].includes(seen.state)) return true;
    // The broker's rejection of an OAuth token is reported in place of whatever follows it.
    const isRejected = t.before.machine["session"]["exchange"]?.rejection !== undefined;
    return ofType(t, "disconnected")[0]?.effect.detail.code ===
      (isRejected ? "MECHANISM" : "DRIVER");
  },

  "A failure of the redirector, dialer or SASL mechanism ends the attempt with its own reason": (
    t,
  ) => {
    const [call] = t.calls as [Call];
    const expected = isStale(call) ? undefined : findFailure(call);
    return !expected || ofType(t, "disconnected")[0]?.effect.reason === expected;
  },

  "An early tick, a stale report or a rejected command changes nothing": (t) => {
    const { before, after, calls, effects } = t;
    const [call] = calls as [Call];
    if (calls.length > 1 || isTimerDue(t)) return true;
    if (call.input.type !== "tick" && !isStale(call) && call.result.ok) return true;
    return effects.length <= (call.input.type === "opened" ? 1 : 0) &&
      before.key === createStateKey(after.machine, after.seen, before.nowMs);
  },

  "The deadline is always in the future": ({ after, nowMs }) =>
    (after.machine.deadlineMs ?? Infinity) > nowMs,

  "A timer runs only in the states that it applies to": ({ after: { machine, seen } }) =>
    Object.keys(listTimers(machine["engine"].timers))
      .every((timer) => TIMER_STATES[timer]?.includes(seen.state) ?? true),

  "Setup and opening the socket always have a deadline within their limits": (
    { after: { machine, seen }, options },
  ) => {
    const { timers } = machine["engine"];
    if (!SETUP.includes(seen.state)) return true;
    return timers.at("setupTimeout") <=
        seen.attemptMs! + options.socketConnectionSetupTimeoutMaxMs &&
      (seen.state !== "tcp" ||
        timers.at("connectTimeout") <= seen.transports[0]!.openMs + options.connectTimeoutMaxMs);
  },

  "An attempt ends within the setup timeout plus two request timeouts": (
    { after: { seen }, options, nowMs },
  ) =>
    seen.attemptMs === null || nowMs < seen.graceUntilMs ||
    nowMs <
      seen.attemptMs + options.socketConnectionSetupTimeoutMaxMs + 2 * options.requestTimeoutMs +
        seen.slackMs,

  "A request ends within its timeout or that of an earlier request, plus throttle time and any grace period":
    (
      { after: { seen }, nowMs },
    ) => nowMs < seen.graceUntilMs || seen.requests.every(({ dueMs }) => nowMs < dueMs),

  "A request does not time out before its timeout plus throttle time": (t) =>
    ofType(t, "requestFailed").every(({ effect }) =>
      !effect.timedOut ||
      !t.before.seen.requests.some(({ id, dueMs }) => id === effect.id && t.nowMs < dueMs)
    ),

  "A drain ends within its timeout, and a close ends immediately": (
    { after: { seen }, calls, nowMs },
  ) => {
    if (calls.some(({ input }) => input.type === "close")) return seen.state === "closed";
    return seen.state !== "draining" || nowMs < Math.max(seen.drainDueMs!, seen.graceUntilMs);
  },

  "The idle timeout never closes a connection with requests in flight": (t) =>
    ofType(t, "requestFailed").every(({ effect }) => effect.reason !== "IDLE_EXPIRED"),

  "No timeout fires while timeouts are postponed": (t) =>
    t.nowMs >= t.after.seen.graceUntilMs ||
    ofType(t, "requestFailed", "disconnected").every(({ effect }) =>
      !TIMEOUTS.includes(effect.reason) &&
      !(effect.type === "disconnected" && effect.detail.code === "NO_RESPONSE")
    ),

  "Postponing timeouts delays no other timer": ({ after: { machine } }) => {
    const { timers } = machine["engine"];
    return (["reauthentication", "throttleEnd", "idleExpiry", "backoffEnd"] as const)
      .every((timer) => timers.deadlineMs <= timers.at(timer));
  },

  "A throttle is reported accurately, and is only shortened by a change of address": (
    { before, after, calls, nowMs },
  ) =>
    calls.every(({ result, seen }) =>
      result.ok || result.reason !== "THROTTLED" ||
      result.untilMs === seen.throttleUntilMs && nowMs < seen.throttleUntilMs
    ) &&
    (calls.some(({ input, result }) => input.type === "retarget" && result.ok) ||
      after.machine["requests"].throttledUntilMs >= before.machine["requests"].throttledUntilMs),

  "Failures are counted until a request is accepted, and determine the backoff": (t) =>
    ofType(t, "disconnected").every(({ effect, seen }) => {
      const isCounted = !UNCOUNTED.includes(effect.reason);
      const isSetup = !["negotiating", "ready", "draining"].includes(effect.phase);
      const setupFailures = !isCounted ? seen.setupFailures : isSetup ? seen.setupFailures + 1 : 0;
      const { reconnectBackoffMs: baseMs, reconnectBackoffMaxMs: maxMs } = t.options;
      const [min, max] = EXTREMES.map((value) =>
        t.nowMs +
        exponentialBackoff(isCounted ? seen.failedAttempts : 0, baseMs, maxMs, {
          draw: () => value,
        })
      );
      const { backoffUntilMs } = effect;
      return effect.failedAttempts === seen.failedAttempts + (isCounted ? 1 : 0) &&
        effect.setupFailures === setupFailures &&
        (backoffUntilMs === null || backoffUntilMs >= min! && backoffUntilMs <= max!);
    }),

  "No more bytes are buffered than have arrived, or than one frame and one chunk": (
    { before, after, calls, options },
  ) => {
    const [was, is] = [before, after].map(({ machine }) =>
      machine["requests"]["reader"]?.buffered ?? 0
    );
    const chunk = Math.max(
      ...calls.map(({ input }) => input.type === "received" ? input.bytes.length : 0),
    );
    return is! <= Math.min(was!, options.receiveMaxFrameBytes) + chunk;
  },

  "Effects are numbered in increasing order": ({ effects }) =>
    effects.every(({ effect, seen }) => effect.seq >= seen.seq),

  "A failure emits the socket action, stateChanged, requestFailed, disconnected and hint in that order":
    ({ effects }) =>
      effects.every(({ effect, seen }, i) => {
        const previous = effects[i - 1]?.effect.type ?? "";
        if (effect.type === "stateChanged") return effect.from === seen.state;
        return PREDECESSORS[effect.type]?.includes(previous) ?? previous !== "requestFailed";
      }),
};

function ofType<Type extends ConnectionEffect["type"]>(
  { effects }: Transition,
  ...types: readonly Type[]
): readonly Polled<Extract<ConnectionEffect, { type: Type }>>[] {
  return effects.filter(({ effect }) => types.includes(effect.type as Type)) as never;
}

function applicationWrites(transition: Transition) {
  return ofType(transition, "write")
    .map(({ effect, seen }) => ({ frame: readFrame(effect.bytes, seen.raw), seen }))
    .filter(({ frame }) => frame.apiKey === APPLICATION_API);
}

function maySend(seen: Observed, nowMs: number): boolean {
  const isAuthenticating = seen.raw || seen.round !== null ||
    seen.awaitingResponse.some(({ apiKey }) => apiKey !== APPLICATION_API);
  return seen.state === "ready" && nowMs >= seen.throttleUntilMs && !isAuthenticating &&
    !isUnconfirmed(seen, nowMs);
}

function isUnconfirmed({ probe, requests }: Observed, nowMs: number): boolean {
  return probe !== null || requests.some(({ dueMs }) => dueMs < nowMs);
}

function isTimerDue({ before, nowMs }: Transition): boolean {
  return nowMs >= (before.machine.deadlineMs ?? Infinity);
}

/** Returns why the state alone rules out a command, as on the reference page. */
function findRejection(input: ConnectionInput, state: ConnectionState): string | undefined {
  if (state === "closed") return "CLOSED";
  const unlessIn = (...states: ConnectionState[]) =>
    states.includes(state) ? undefined : "WRONG_STATE";
  switch (input.type) {
    case "connect":
      return state === "backoff" && !input.asap ? "BACKOFF" : unlessIn("idle", "backoff");
    case "send":
      return state === "draining" ? "DRAINING" : unlessIn("ready") && "NOT_READY";
    case "probe":
      return unlessIn("ready");
    case "fail":
      return unlessIn("ready", "draining");
    case "retarget":
      return unlessIn("idle", "backoff");
  }
  return undefined;
}

/** Returns the reason that an expected report of a failure in the driver must lead to. */
function findFailure({ input, seen: { state, round } }: Call): FailureReason | undefined {
  if (!("attempt" in input) || !REPORT_STATES[input.type].includes(state)) return undefined;
  if (input.type === "redirectFailed") return "REDIRECT_FAILED";
  if (input.type === "unsupported") return "DIALER_UNSUPPORTED";
  if (input.type !== "saslFailed" || input.round !== round) return undefined;
  if (input.retriable) return "TOKEN_UNAVAILABLE";
  return state === "ready" ? "INVALIDATED" : "AUTH_FAILED";
}

function isCommand(input: ConnectionInput): boolean {
  return input.type !== "tick" && !("attempt" in input);
}

function isStale({ input, seen }: Call): boolean {
  return "attempt" in input && !liveAttempts(seen).includes(input.attempt);
}
