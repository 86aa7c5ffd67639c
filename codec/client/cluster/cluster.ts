import { type Connection, type ConnectionEffect } from "../connection/mod.ts";
import { OK } from "../machine/engine.ts";
import type { CommandResult, Machine, RejectionReason } from "../machine/machine.ts";
import type { Redirector } from "../redirect/mod.ts";
import { checkInput } from "./check.ts";
import { type Context, tell, type Timer, TIMERS, type Untold, wakeBy } from "./context.ts";
import { dispatch } from "./dispatch.ts";
import type { ClusterEffect } from "./effects.ts";
import { dropOwn, hearAll, OWN } from "./hear.ts";
import type { CallCommand, ClusterInput } from "./inputs.ts";
import { command } from "./lanes.ts";
import { refresh } from "./metadata.ts";
import { newContext } from "./new_context.ts";
import type { ClusterOptions } from "./options.ts";
import { end, expire, fail } from "./outcomes.ts";
import { begin, endRests, lookAfterWaiting, placeAll, wakeForWaiting } from "./placing.ts";
import { forgetStale } from "./pods.ts";
import { replaceMoved } from "./redirects.ts";
import { insist, useTopics } from "./refresh.ts";
import { clusterSettingsOf } from "./settings.ts";
import type { ClusterView } from "./view.ts";
import { viewOf } from "./view_of.ts";
import { deadlineOf, firstLane } from "./wait.ts";

/**
 * Many brokers as one: knows which there are and which of them leads what, keeps a connection to each that is needed,
 * asks another one when one does not answer, and tells of each call exactly once what has become of it.
 *
 * It has no socket and no clock: give it commands and reports with `handle`, perform what `poll` gives, and wake it at
 * `deadlineMs`. Effects with a `connection` are those of a lane, the connection to one node; reports carry the same.
 *
 * @example
 * ```ts
 * import { Cluster } from "kafka-wire/client";
 * import { DescribeCluster } from "kafka-wire/messages/describe-cluster";
 * const cluster = new Cluster({
 *   bootstrapServers: "b1:9092, b2:9092",
 *   seed: 1,
 *   transport: { resolve: false },
 * });
 * const message = { includeClusterAuthorizedOperations: false };
 * cluster.handle({ type: "call", id: 1, api: DescribeCluster, message, route: "any", idempotent: true }, 0);
 * const first = cluster.poll();
 * if (first?.type !== "open" || !first.connection.startsWith("b:-")) throw new Error("Cannot match: expected open");
 * cluster.handle({ type: "close" }, 1);
 * const types: string[] = [];
 * for (let effect; (effect = cluster.poll()) !== undefined;) types.push(effect.type);
 * if (!types.join().endsWith("callFailed,closed")) throw new Error(`Cannot match ${types}`);
 * ```
 */
export class Cluster implements Machine<ClusterInput, ClusterEffect> {
  readonly #context: Context;

  /**
   * A cluster of which nothing but the bootstrap list is known. It begins with its first input.
   *
   * @throws {OptionsError} If the options cannot work; it lists every finding.
   */
  constructor(options: ClusterOptions) {
    this.#context = newContext(options);
  }

  /** {@inheritDoc Machine.handle} */
  handle(input: ClusterInput, nowMs: number): CommandResult {
    const c = this.#context;
    checkInput(input);
    const redirector = input.type === "setRedirector" ? input.redirector : c.redirector;
    if (redirector !== c.redirector) checkRedirector(c, redirector);
    c.engine.advance(nowMs, input.type);
    if (c.data.state === "closed") {
      return "connection" in input || input.type === "tick" ? OK : CLOSED;
    }
    c.engine.detectStall(deadlineOf(c), HELD, "graceEnd");
    const answer = apply(c, input);
    run(c);
    return answer;
  }

  /** {@inheritDoc Machine.poll} */
  poll(): ClusterEffect | undefined {
    const c = this.#context;
    for (let next; (next = takeOut(c)) !== undefined;) {
      const effect = typeof next === "string" ? effectOf(c, next) : next;
      if (effect) return Object.assign(effect, { seq: c.data.seq++ }) as ClusterEffect;
    }
    return undefined;
  }

  /** {@inheritDoc Machine.deadlineMs} */
  get deadlineMs(): number | undefined {
    const deadlineMs = deadlineOf(this.#context);
    return deadlineMs === Infinity ? undefined : deadlineMs;
  }

  /** Returns a copy of the current metadata. */
  view(): ClusterView {
    return viewOf(this.#context);
  }

  /** Always `null`: a cluster cannot be restored. */
  snapshot(): null {
    return null;
  }
}

// ---- inputs ----

const HELD: readonly Timer[] = ["callDeadline", "drainTimeout"];
const CLOSED: CommandResult = /* @__PURE__ */ refused("CLOSED");

/** The answer to a command that is not taken. */
function refused(reason: RejectionReason): CommandResult {
  return { ok: false, reason };
}

/** Rules that this transport cannot follow must not come in. */
function checkRedirector(c: Context, redirector: Redirector | null): void {
  clusterSettingsOf({ ...c.options, redirector });
}

function apply(c: Context, input: ClusterInput): CommandResult {
  if ("connection" in input) {
    const { connection, ...report } = input;
    const lane = c.lanes.get(connection);
    if (lane) command(c, lane, report as never);
    else c.data.staleInputs++;
    return OK;
  }
  if (input.type === "call") return call(c, input);
  if (input.type !== "tick") obey(c, input);
  return OK;
}

function call(c: Context, input: CallCommand): CommandResult {
  const { id } = input;
  if (c.data.state === "draining") return refused("DRAINING");
  if (c.calls.has(id)) return refused("DUPLICATE_ID");
  begin(c, input);
  return OK;
}

function obey(
  c: Context,
  input: Exclude<ClusterInput, CallCommand | { connection: string }>,
): void {
  switch (input.type) {
    case "useTopics":
      return useTopics(c, input.topics);
    case "refreshMetadata":
      c.data.schedule.commandId = input.id ?? c.data.schedule.commandId;
      return insist(c);
    case "abortCall": {
      const call = c.calls.get(input.id);
      return call && fail(c, call, "ABORTED", "the call was aborted");
    }
    case "setRedirector":
      c.redirector = input.redirector;
      return replaceMoved(c);
    case "refreshRedirects":
      return replaceMoved(c);
    case "drain":
      return drain(c, input.timeoutMs ?? c.settings.drainTimeoutMs);
    case "close":
      return close(c);
  }
}

function drain(c: Context, timeoutMs: number): void {
  if (c.data.state === "draining") return;
  c.data.state = "draining";
  wakeBy(c, "drainTimeout", c.engine.nowMs + timeoutMs);
}

// ---- time ----

/** The input first, then what is due, then what has become possible; until nothing more happens (connection M3). */
function run(c: Context): void {
  for (;;) {
    hearAll(c);
    if (c.data.state === "closed") return;
    if (c.data.state === "draining" && isQuiet(c)) return drained(c);
    if (fireDue(c)) continue;
    forgetWaits(c);
    placeAll(c);
    refresh(c);
    dispatch(c);
    wakeForWaiting(c);
    if (c.unheard.size + c.unplaced.size === 0 && deadlineOf(c) > c.engine.nowMs) break;
  }
}

/** Timers that what follows sets again, if there is still a reason: a quiet cluster sleeps. */
function forgetWaits({ calls, engine: { timers } }: Context): void {
  timers.clear("hedge", "recovery");
  if (calls.size === 0) timers.clear("callDeadline", "retry");
}

/** Every call has its outcome: connections end in good order. */
function drained(c: Context): void {
  tell(c, { type: "drained" });
  for (const lane of c.lanes.values()) command(c, lane, { type: "drain" });
  close(c);
}

function isQuiet({ calls }: Context): boolean {
  for (const id of calls.keys()) if (id >= 0) return false;
  return true;
}

function close(c: Context): void {
  c.data.state = "closed";
  for (const lane of c.lanes.values()) command(c, lane, { type: "close" });
  hearAll(c);
  for (const call of [...c.calls.values()]) end(c, call);
  c.engine.timers.clear(...TIMERS);
  tell(c, { type: "closed" });
}

/** Wakes the lane that is due first, or does what the first timer is for; false if nothing is due. */
function fireDue(c: Context): boolean {
  const { nowMs, timers } = c.engine;
  const first = firstLane(c);
  if (first && first.deadlineMs <= Math.min(nowMs, timers.deadlineMs)) {
    command(c, first.lane, { type: "tick" });
    return true;
  }
  const timer = timers.due(nowMs);
  if (timer) DUTIES[timer]?.(c);
  return timer !== undefined;
}

/** What timers are for; the others only let the machine look again. */
const DUTIES: { readonly [timer in Timer]?: (c: Context) => void } = {
  callDeadline: expire,
  drainTimeout: close,
  retry: endRests,
  laneWait: lookAfterWaiting,
  podStale: forgetStale,
};

/** The oldest of what `poll` gives. */
function takeOut(c: Context): Untold | string | undefined {
  const next = c.out[c.taken++];
  if (c.taken < c.out.length) return next;
  c.out = [];
  c.taken = 0;
  return next;
}

/** The next effect of a lane that is not the cluster's own; none if it was withdrawn. */
function effectOf(c: Context, key: string): object | undefined {
  const lane = c.lanes.get(key);
  if (!lane) return undefined;
  lane.told--;
  const effect = takeFrom(c.machines.get(key)!);
  dropOwn(c, lane);
  if (effect?.type === "closed") {
    c.machines.delete(key);
    c.lanes.delete(key);
  }
  return effect && Object.assign(effect, { connection: key });
}

function takeFrom(machine: Connection): ConnectionEffect | undefined {
  let effect;
  do effect = machine.poll(); while (effect && OWN.has(effect.type));
  return effect;
}
