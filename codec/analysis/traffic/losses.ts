// Remembers when the capture lacks messages of a group, such as its commits and assignments, and its
// blackouts: the losses during which a broker was not seen to respond for as long as a stall takes.
//
// A busy capture has holes at all times, so a hole counts only against the group whose requests
// use that connection. Most holes are among the records, which have connections of their own. A
// blackout counts against all groups, because it can remove a connection's end without a trace.

import type { GapEvent } from "../../capture/event.ts";
import type { FrameEvent } from "../event_fields.ts";
import type { MemoryBudget } from "../summary/counting.ts";
import { type Closure, findSilences } from "./connections.ts";
import { type Connection, type Request, type Server, Table } from "./evidence.ts";
import { MIN_STALL_SECONDS } from "./holdups.ts";

/** A hole is noticed only when the next bytes arrive, and its effects may appear later still. */
const MARGIN_SECONDS = 5;
/** Further losses extend the last period. */
const MAX_PERIODS = 20;

interface Period {
  readonly start: number;
  end: number;
}

export class Losses {
  /** Whether any connection lacks bytes. */
  hasAny: boolean = false;
  /** The connections with a gap or a hole, and the latest loss while their group is unknown. */
  readonly #connections = new WeakMap<Connection, Period | undefined>();
  /** The time of each connection's latest complete frame, and of a gap that has followed it. */
  readonly #completeAt = new WeakMap<Connection, number>();
  readonly #lostAt = new WeakMap<Connection, number>();
  readonly #groupIds = new WeakMap<Connection, string>();
  readonly #groups: Table<string, Period[]>;
  readonly #blackouts: Period[] = [];
  readonly #serversWithBlackout = new WeakSet<Server>();

  constructor(budget: MemoryBudget) {
    this.#groups = new Table(budget, 10_000);
  }

  /** Adds a gap, or a frame with a hole. It has held up the frames behind it until `now`. */
  add(
    connection: Connection,
    { range, direction }: FrameEvent | GapEvent,
    time: number,
    now: number,
  ): void {
    const start = Math.min(time, connection.pending[0]?.time ?? connection.lastActive);
    const group = this.#groupIds.get(connection);
    const period = range.missing > 0 ? { start, end: now } : undefined;
    this.#connections.set(connection, group === undefined ? period : undefined);
    // A response that the end of its file cuts off may have stalled too.
    if (period || direction === "response") this.#lostAt.set(connection, time);
    if (period === undefined) return;
    this.hasAny = true;
    const since = Math.min(start, this.#completeAt.get(connection) ?? start);
    this.#addBlackouts(connection, since, time);
    if (group !== undefined) addPeriod(this.#groups.getOrAdd(group, () => []), period);
  }

  addCompleteFrame(
    connection: Connection,
    { direction, pairedWith }: FrameEvent,
    time: number,
  ): void {
    // A response without its request does not show for how long that request has waited.
    if (direction === "response" && pairedWith === undefined) return;
    this.#completeAt.set(connection, time);
    this.#lostAt.delete(connection);
  }

  addRequest({ connection, group }: Request): void {
    if (group === undefined) return;
    this.#groupIds.set(connection, group);
    const earlier = this.#connections.get(connection);
    if (earlier === undefined) return;
    this.#connections.set(connection, undefined);
    addPeriod(this.#groups.getOrAdd(group, () => []), earlier);
  }

  /**
   * Counts the time since a connection's last gap as lost, if no complete frame has followed. If its
   * file ends before the others that were merged, its pending requests may have waited until `now`.
   */
  addClosure({ connection, time, closedBy }: Closure, now: number): void {
    const since = this.#lostAt.get(connection) ?? (connection.pending.length > 0 ? time : now);
    this.#addBlackouts(connection, since, closedBy ? time : now);
  }

  hasGap(connection: Connection): boolean {
    return this.#connections.has(connection);
  }

  /** Returns whether a broker may have stalled while the capture lacks its packets. */
  hasBlackout(server: Server): boolean {
    return this.#serversWithBlackout.has(server);
  }

  /** Returns whether a blackout, or a loss of the group with this quoted ID, is near a period. */
  affects({ start, end }: Period, group = ""): boolean {
    return [...this.#blackouts, ...this.#groups.get(group) ?? []].some((loss) =>
      loss.start - MARGIN_SECONDS <= end && start <= loss.end + MARGIN_SECONDS
    );
  }

  /** Adds the long parts of a loss in which no other connection has shown the broker to respond. */
  #addBlackouts({ server, unacknowledged }: Connection, from: number, to: number): void {
    // With acks=0, it is normal for a broker to send nothing.
    for (const { after, until } of unacknowledged ? [] : findSilences(server, from, to)) {
      const [start, end] = [Math.max(from, after?.time ?? 0), Math.min(to, until?.time ?? to)];
      if (end - start < MIN_STALL_SECONDS) continue;
      this.#serversWithBlackout.add(server);
      addPeriod(this.#blackouts, { start, end });
    }
  }
}

function addPeriod(periods: Period[], period: Period): void {
  const last = periods.at(-1);
  const isNear = last && period.start >= last.start && period.start <= last.end + MARGIN_SECONDS;
  if (isNear || periods.length === MAX_PERIODS) last!.end = Math.max(last!.end, period.end);
  else periods.push(period);
}
