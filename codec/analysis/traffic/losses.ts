// Remembers when the capture lacks messages of a group, such as its commits and assignments.
//
// A busy capture has holes at all times, so a hole counts only against the group whose requests
// use that connection. Most holes are among the records, which have connections of their own.

import type { ByteRange } from "../../capture/event.ts";
import type { MemoryBudget } from "../summary/counting.ts";
import { type Connection, type Request, Table } from "./evidence.ts";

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
  readonly #groupIds = new WeakMap<Connection, string>();
  readonly #groups: Table<string, Period[]>;

  constructor(budget: MemoryBudget) {
    this.#groups = new Table(budget, 10_000);
  }

  /** Adds a gap, or a frame with a hole. It has held up the frames behind it until `now`. */
  add(
    connection: Connection,
    { range }: { readonly range: ByteRange },
    time: number,
    now: number,
  ): void {
    const start = Math.min(time, connection.pending[0]?.time ?? connection.lastActive);
    const group = this.#groupIds.get(connection);
    const period = range.missing > 0 ? { start, end: now } : undefined;
    this.hasAny ||= period !== undefined;
    this.#connections.set(connection, group === undefined ? period : undefined);
    if (period && group !== undefined) this.#addPeriod(group, period);
  }

  addRequest({ connection, group }: Request): void {
    if (group === undefined) return;
    this.#groupIds.set(connection, group);
    const earlier = this.#connections.get(connection);
    if (earlier === undefined) return;
    this.#connections.set(connection, undefined);
    this.#addPeriod(group, earlier);
  }

  hasGap(connection: Connection): boolean {
    return this.#connections.has(connection);
  }

  /** Returns whether a group, given by its quoted ID, may lack a message around a period. */
  affects(group: string, { start, end }: Period): boolean {
    return this.#groups.get(group)?.some((loss) =>
      loss.start - MARGIN_SECONDS <= end && start <= loss.end + MARGIN_SECONDS
    ) ?? false;
  }

  #addPeriod(group: string, period: Period): void {
    const periods = this.#groups.getOrAdd(group, () => []);
    const last = periods.at(-1);
    const isNear = last && period.start >= last.start && period.start <= last.end + MARGIN_SECONDS;
    if (isNear || periods.length === MAX_PERIODS) last!.end = Math.max(last!.end, period.end);
    else periods.push(period);
  }
}
