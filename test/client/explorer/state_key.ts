// Decides when two states of a connection are equivalent. The key leaves out values that affect
// only the numbering and timing of later effects: absolute times, attempt numbers, correlation IDs
// and counts beyond the point where the backoff stops growing. The explorer checks this by
// sampling.

import type { Connection } from "kafka-wire/client-parts";
import { listTimers } from "../../support/machine_state.ts";
import { isRoutine, rejectReconnect } from "./configurations.ts";
import type { Observed } from "./observer.ts";

/** The environment only reports flushes of the last two writes, so older ones are equivalent. */
const MAX_WRITE_AGE = 2;

export function createStateKey(machine: Connection, seen: Observed, nowMs: number): string {
  if (seen.state === "closed") return `${machine.state} ${machine.deadlineMs}`;
  const { state, options, engine, history, addresses, requests, negotiator, session } = inspect(
    machine,
  );
  const fromNow = (timeMs: number | null) => timeMs === null ? null : Math.ceil(timeMs - nowMs);
  const remaining = (timeMs: number) => Math.max(timeMs - nowMs, 0);
  const writeAge = (writeSeq: number) =>
    Math.min(requests["nextWriteSeq"] - 1 - writeSeq, MAX_WRITE_AGE);
  const position = (id: number) =>
    requests["queue"].findIndex(({ correlationId }) => correlationId === id);
  const maxFailures = 1 + countDoublings(options.reconnectBackoffMs, options.reconnectBackoffMaxMs);
  const maxSetupFailures = Math.max(
    countDoublings(
      options.socketConnectionSetupTimeoutMs,
      options.socketConnectionSetupTimeoutMaxMs,
    ),
    countDoublings(options.connectTimeoutMs!, options.connectTimeoutMaxMs),
  );
  const isHandshake = state === "sasl" || state === "negotiating";

  const key = JSON.stringify([
    state,
    machine["isConnectQueued"],
    machine["isProbing"],
    options.sasl && machine["setupTimeoutMs"],
    Object.entries(listTimers(engine.timers)).map(([name, atMs]) => [name, fromNow(atMs)]),
    remaining(engine.timers["heldUntilMs"]),

    Math.min(history.failedAttempts, maxFailures),
    Math.min(history.setupFailures, maxSetupFailures),
    options.redirector === rejectReconnect && isRoutine(history.lastFailure),

    addresses["candidates"].map(({ host, port }) => [host, port]),
    addresses["candidateIndex"],
    addresses["addresses"],
    addresses["addressIndex"],
    addresses["lastTried"],

    requests["reader"] && [requests["reader"].buffered, writeAge(requests["flushedWriteSeq"])],
    requests["queue"].map((request) => [
      request.id === null,
      request.apiKey,
      request.apiVersion,
      request.expectResponse,
      request.timeoutMs,
      fromNow(request.deadlineMs),
      writeAge(request.writeSeq),
    ]),
    remaining(requests.throttledUntilMs),

    isHandshake && negotiator["rejection"],
    (isHandshake || state === "ready") && negotiator["version"],
    session.renewal,
    session["exchange"],
    isHandshake && fromNow(session["renewAtMs"]),
    session.renewal === "none" && fromNow(session["expiresAtMs"]),

    seen.state,
    state !== "negotiating" && fromNow(seen.attemptMs),
    seen.attemptMs !== null && fromNow(seen.attemptMs + seen.slackMs),
    seen.throttledInSetup,
    seen.transports.map(({ open, openMs }) => open || fromNow(openMs)),
    seen.requests.map(({ dueMs, extended, polled }) => [fromNow(dueMs), extended, polled]),
    seen.awaitingResponse.map(({ apiKey, correlationId }) => [apiKey, position(correlationId)]),
    seen.probe && [fromNow(seen.probe.dueMs), seen.probe.extended],
    seen.oneWayId !== null,
    seen.restBytes?.length,
    seen.raw,
    fromNow(seen.drainDueMs),
  ]);
  // `retarget` alternates between two hosts that behave alike.
  return key.replaceAll(addresses.advertised.host, "host");
}

function inspect(machine: Connection) {
  return {
    state: machine.state,
    options: machine["options"],
    engine: machine["engine"],
    history: machine["history"],
    addresses: machine["addresses"],
    requests: machine["requests"],
    negotiator: machine["negotiator"],
    session: machine["session"],
  };
}

function countDoublings(baseMs: number, maxMs: number): number {
  return maxMs > baseMs ? Math.ceil(Math.log2(maxMs / baseMs)) : 0;
}
