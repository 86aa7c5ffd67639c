// Tracks a connection from its inputs and effects alone, as an independent check on the machine.

import type {
  CommandResult,
  ConnectionEffect,
  ConnectionInput,
  ConnectionReport,
  ConnectionState,
  SendCommand,
} from "kafka-wire/client-parts";
import { ApiKey } from "kafka-wire/messages";
import type { InputOf } from "../../../codec/client/connection/inputs.ts";
import type { ConnectionSettings } from "../../../codec/client/connection/options.ts";
import { type Frame, readFrame } from "./broker.ts";

export interface AcceptedRequest {
  readonly id: number;
  readonly correlationId: number;
  readonly expectsResponse: boolean;
  /** When the request must have an outcome. */
  readonly dueMs: number;
  /** A throttle has extended `dueMs`. */
  readonly extended: boolean;
  /** The request's write action has been polled. */
  readonly polled: boolean;
}

/** A socket that is opening or open. */
export interface Transport {
  readonly attempt: number;
  readonly open: boolean;
  readonly openMs: number;
}

/** Describes the bytes of a `received` report. */
export interface Delivery {
  /** The number of responses that the bytes complete. */
  readonly responses: number;
  /** The remainder of a frame that was split. */
  readonly rest?: Uint8Array;
  /** The throttle time in the response. */
  readonly throttleMs?: number;
  /** The bytes are a response to a request that expects none. */
  readonly isOneWay?: boolean;
}

export interface Observed {
  readonly state: ConnectionState;
  readonly host: string;
  /** When the current attempt started, or `null` once it is ready or over. */
  readonly attemptMs: number | null;
  /** How far throttles, grace periods and late ticks may have delayed the end of the attempt. */
  readonly slackMs: number;
  readonly throttledInSetup: boolean;
  /** The highest attempt number in any action. */
  readonly attempt: number;
  readonly openedAttempt: number;
  /** The pending action, for which the driver has not sent a report yet. */
  readonly pendingAction: "redirect" | "resolve" | null;
  readonly round: number | null;
  readonly transports: readonly Transport[];
  readonly requests: readonly AcceptedRequest[];
  /** The probe that has been accepted and has no response yet. */
  readonly probe: Pick<AcceptedRequest, "dueMs" | "extended"> | null;
  /** The correlation ID of the socket's latest request that expects no response. */
  readonly oneWayId: number | null;
  /** The frames that the broker has received and not responded to. */
  readonly awaitingResponse: readonly Frame[];
  /** A response of which only the first part has been delivered. */
  readonly rest: Delivery | null;
  readonly restBytes: Uint8Array | null;
  /** The next write is a SASL token without a header. */
  readonly raw: boolean;
  readonly writeSeq: number;
  readonly seq: number;
  readonly throttleUntilMs: number;
  readonly drainDueMs: number | null;
  readonly failedAttempts: number;
  readonly setupFailures: number;
  /** Until when timeouts are postponed. */
  readonly graceUntilMs: number;
}

export const INITIAL: Observed = {
  state: "idle",
  host: "",
  attemptMs: null,
  slackMs: 0,
  throttledInSetup: false,
  attempt: 0,
  openedAttempt: 0,
  pendingAction: null,
  round: null,
  transports: [],
  requests: [],
  probe: null,
  oneWayId: null,
  awaitingResponse: [],
  rest: null,
  restBytes: null,
  raw: false,
  writeSeq: 0,
  seq: 0,
  throttleUntilMs: -Infinity,
  drainDueMs: null,
  failedAttempts: 0,
  setupFailures: 0,
  graceUntilMs: -Infinity,
};

/** Returns the attempts whose reports the connection must act on. */
export function liveAttempts({ transports, pendingAction, attempt }: Observed): readonly number[] {
  const open = transports.find((transport) => transport.open);
  if (open) return [open.attempt];
  return pendingAction ? [attempt] : transports.map((transport) => transport.attempt);
}

/** Records how late an input is, relative to the connection's deadline. */
export function atTime(
  seen: Observed,
  nowMs: number,
  deadlineMs: number | undefined,
): Observed {
  const lateMs = nowMs - (deadlineMs ?? nowMs);
  return lateMs > 0 ? { ...seen, slackMs: seen.slackMs + lateMs } : seen;
}

export function afterInput(
  seen: Observed,
  input: ConnectionInput,
  result: CommandResult,
  nowMs: number,
  { requestTimeoutMs, connectTimeoutMs }: ConnectionSettings,
  delivery?: Delivery,
): Observed {
  if (!result.ok) return seen;
  switch (input.type) {
    case "send":
      return accept(seen, input, result.correlationId!, nowMs, requestTimeoutMs);
    case "probe": {
      const dueMs = nowMs + Math.min(connectTimeoutMs!, requestTimeoutMs);
      return { ...seen, probe: { dueMs, extended: false } };
    }
    case "postponeTimeouts":
      return {
        ...seen,
        graceUntilMs: nowMs + input.delayMs,
        slackMs: seen.slackMs + input.delayMs,
      };
    case "throttle":
      return seen.state === "closed" ? seen : extend(seen, input.throttleMs, nowMs);
    case "drain":
      if (seen.state !== "ready") return seen;
      return { ...seen, drainDueMs: nowMs + (input.timeoutMs ?? requestTimeoutMs) };
    case "reset":
      return seen.state === "backoff" ? { ...seen, state: "idle" } : seen;
    case "retarget":
      if (input.host === seen.host) return seen;
      return {
        ...seen,
        host: input.host,
        failedAttempts: 0,
        setupFailures: 0,
        throttleUntilMs: -Infinity,
      };
  }
  if (!("attempt" in input) || !liveAttempts(seen).includes(input.attempt)) return seen;
  return afterReport(seen, input, nowMs, delivery);
}

function accept(
  seen: Observed,
  { id, expectResponse = true, timeoutMs }: SendCommand,
  correlationId: number,
  nowMs: number,
  requestTimeoutMs: number,
): Observed {
  const request: AcceptedRequest = {
    id,
    correlationId,
    expectsResponse: expectResponse,
    dueMs: nowMs + (timeoutMs ?? requestTimeoutMs),
    extended: false,
    polled: false,
  };
  return { ...seen, requests: [...seen.requests, request], failedAttempts: 0 };
}

/** Applies a throttle, which extends every timeout. */
function extend(seen: Observed, throttleMs: number, nowMs: number): Observed {
  const later = <T extends { dueMs: number }>(request: T) => ({
    ...request,
    dueMs: request.dueMs + throttleMs,
    extended: true,
  });
  return {
    ...seen,
    slackMs: seen.slackMs + throttleMs,
    throttledInSetup: seen.attemptMs !== null,
    requests: seen.requests.map(later),
    probe: seen.probe && later(seen.probe),
    throttleUntilMs: Math.max(seen.throttleUntilMs, nowMs + throttleMs),
  };
}

function afterReport(
  seen: Observed,
  input: ConnectionReport,
  nowMs: number,
  delivery?: Delivery,
): Observed {
  const { attempt } = input;
  const isOpen = seen.transports.some((transport) => transport.open);
  switch (input.type) {
    case "redirected":
    case "redirectFailed":
    case "resolved":
    case "resolveFailed":
      return { ...seen, pendingAction: null };
    case "saslToken":
    case "saslFailed":
      return { ...seen, round: null };
    case "opened":
      return isOpen ? seen : { ...seen, transports: markOpen(seen, input, nowMs) };
    case "openFailed":
      return isOpen ? seen : { ...seen, transports: without(seen.transports, attempt) };
    case "peerClosed":
      return { ...seen, transports: without(seen.transports, attempt) };
    case "received":
      return isOpen && delivery ? afterBytes(seen, delivery, nowMs) : seen;
  }
  return seen;
}

function markOpen(
  { transports }: Observed,
  { attempt }: InputOf<"opened">,
  openMs: number,
): readonly Transport[] {
  return transports.map((transport) =>
    transport.attempt === attempt ? { attempt, open: true, openMs } : transport
  );
}

function without(transports: readonly Transport[], attempt: number): readonly Transport[] {
  return transports.filter((transport) => transport.attempt !== attempt);
}

function afterBytes(seen: Observed, delivery: Delivery, nowMs: number): Observed {
  const { responses, rest = null, throttleMs = 0 } = delivery;
  const completed = seen.awaitingResponse.slice(0, responses);
  const after: Observed = {
    ...seen,
    awaitingResponse: seen.awaitingResponse.slice(responses),
    probe: responses > 0 ? null : seen.probe,
    rest: rest && delivery,
    restBytes: rest,
    raw: seen.raw ||
      completed.some(({ apiKey, apiVersion }) =>
        apiKey === ApiKey.SaslHandshake && apiVersion === 0
      ),
  };
  // The response to a probe is not decoded.
  return throttleMs > 0 && !seen.probe ? extend(after, throttleMs, nowMs) : after;
}

export function afterEffect(
  seen: Observed,
  effect: ConnectionEffect,
  nowMs: number,
): Observed {
  return apply({ ...seen, seq: effect.seq + 1 }, effect, nowMs);
}

function apply(seen: Observed, effect: ConnectionEffect, nowMs: number): Observed {
  switch (effect.type) {
    case "redirect":
    case "resolve":
      return { ...attemptStarted(seen, effect.attempt, nowMs), pendingAction: effect.type };
    case "open":
      return {
        ...attemptStarted(seen, effect.attempt, nowMs),
        openedAttempt: effect.attempt,
        transports: [...seen.transports, { attempt: effect.attempt, open: false, openMs: nowMs }],
      };
    case "close":
    case "abort":
      return { ...seen, transports: without(seen.transports, effect.attempt) };
    case "write":
      return afterWrite(seen, effect.bytes);
    case "evaluateChallenge":
      return { ...seen, round: effect.round };
    case "stateChanged":
      return afterStateChange(seen, effect.to);
    case "ready":
      return {
        ...seen,
        attemptMs: null,
        throttledInSetup: false,
        setupFailures: 0,
      };
    case "response":
    case "completed":
    case "requestFailed":
      return withoutRequest(seen, effect.id);
    case "disconnected": {
      const { failedAttempts, setupFailures } = effect;
      return { ...seen, failedAttempts, setupFailures };
    }
    case "throttled":
      return { ...seen, throttleUntilMs: effect.untilMs };
  }
  return seen;
}

function attemptStarted(seen: Observed, attempt: number, nowMs: number): Observed {
  if (seen.attemptMs !== null) return { ...seen, attempt };
  return { ...seen, attempt, attemptMs: nowMs, slackMs: 0 };
}

function afterWrite(seen: Observed, bytes: Uint8Array): Observed {
  const frame = readFrame(bytes, seen.raw);
  const request = seen.requests.find((request) => carries(request, frame));
  const needsNoResponse = request !== undefined && !request.expectsResponse;
  const isOpen = seen.transports.some(({ open }) => open);
  return {
    ...seen,
    raw: false,
    writeSeq: seen.writeSeq + 1,
    oneWayId: needsNoResponse && isOpen ? frame.correlationId : seen.oneWayId,
    awaitingResponse: needsNoResponse || !isOpen
      ? seen.awaitingResponse
      : [...seen.awaitingResponse, frame],
    requests: request
      ? seen.requests.map((one) => one === request ? { ...one, polled: true } : one)
      : seen.requests,
  };
}

function carries(request: AcceptedRequest, frame: Frame): boolean {
  return frame.apiKey >= 0 && frame.correlationId === request.correlationId;
}

const ENDS: readonly ConnectionState[] = ["idle", "backoff", "closed"];

function afterStateChange(seen: Observed, state: ConnectionState): Observed {
  if (!ENDS.includes(state)) return { ...seen, state };
  return {
    ...seen,
    state,
    attemptMs: null,
    throttledInSetup: false,
    pendingAction: null,
    round: null,
    probe: null,
    oneWayId: null,
    awaitingResponse: [],
    rest: null,
    restBytes: null,
    raw: false,
    drainDueMs: null,
  };
}

function withoutRequest(seen: Observed, id: number): Observed {
  return { ...seen, requests: seen.requests.filter((request) => request.id !== id) };
}
