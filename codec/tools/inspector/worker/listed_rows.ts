import { explainEmptyFilter } from "../../../analysis/summary/skipped.ts";
import { formatCount } from "../../../capture/format.ts";
import { ALL_EVENTS, type EventRow, type Query } from "../protocol.ts";
import type { EventIndex } from "./event_index.ts";
import { suggestSearch } from "./filter.ts";
import { formatRow, isError } from "./rows.ts";
import { isInPeriod } from "./timeline.ts";

/** Shared by all lists, so that reopening a source also invalidates the page's cached rows. */
let lastGeneration = 0;

/** The rows of an index that meet the user's query, in the user's order. */
export class ListedRows {
  #index: EventIndex;
  #query = ALL_EVENTS;
  /** The rows that match the whole query, unless it matches all. */
  #filteredRows: number[] | undefined;
  /** The number of rows that "Errors only" hides although they have an error code. */
  #routineErrors = 0;
  /** Created on demand, and discarded when the rows change. */
  #sortedRows: number[] | undefined;
  #generation = ++lastGeneration;
  readonly #isGrowing: () => boolean;

  /** @param isGrowing Returns whether rows are still being found. A sorted list waits for all. */
  constructor(index: EventIndex, isGrowing: () => boolean) {
    this.#index = index;
    this.#isGrowing = isGrowing;
  }

  get query(): Query {
    return this.#query;
  }

  /** Changes whenever rows that were returned earlier may be out of date. */
  get generation(): number {
    return this.#generation;
  }

  /** Whether the query can hide rows, including those that show what could not be read. */
  get isFiltered(): boolean {
    return this.#filteredRows !== undefined;
  }

  get length(): number {
    return (this.#rows ?? this.#index).length;
  }

  /** The row at each position, unless every position equals its row. */
  get #rows(): readonly number[] | undefined {
    if (!this.#query.isSlowestFirst) return this.#filteredRows;
    if (this.#isGrowing()) return [];
    const { length, columns: { latencyMs } } = this.#index;
    return this.#sortedRows ??= [...this.#filteredRows ?? Array(length).keys()]
      .sort((a, b) => latencyMs.get(b) - latencyMs.get(a));
  }

  /** Returns up to `count` formatted rows, starting at `position`. */
  slice(position: number, count: number): EventRow[] {
    const [rows, start] = [this.#rows, Math.max(0, position)];
    const length = Math.min(position + count, this.length) - start;
    return Array.from({ length }, (_, i) => formatRow(this.#index, rows?.[start + i] ?? start + i));
  }

  /** Returns the position of a row, or -1. In row order, the nearest one before it will do. */
  findPosition(row: number): number {
    if (this.#query.isSlowestFirst) return this.#rows!.indexOf(row);
    return this.#filteredRows?.findLastIndex((listed) => listed <= row) ?? row;
  }

  /** Starts over with a new index, and keeps the query. */
  setIndex(index: EventIndex): void {
    this.#index = index;
    this.#invalidate();
  }

  /** @param matches The rows that match the query's filter so far, if it has one. */
  setQuery(query: Query, matches: readonly number[] | undefined): void {
    this.#query = query;
    this.#routineErrors = 0;
    const isFiltered = matches || query.period || query.isErrorsOnly;
    this.#filteredRows = isFiltered ? [] : undefined;
    const count = isFiltered ? (matches ?? this.#index).length : 0;
    for (let i = 0; i < count; i++) this.addMatch(matches?.[i] ?? i);
    this.#invalidate();
  }

  /** Lists a match of the filter if it also meets the other conditions of the query. */
  addMatch(row: number): void {
    const { period, isErrorsOnly } = this.#query;
    if (period && !isInPeriod(this.#index, row, period)) return;
    if (!isErrorsOnly || isError(this.#index, row)) this.#filteredRows!.push(row);
    else if (this.#index.columns.errorCode.get(row) !== 0) this.#routineErrors++;
  }

  /** Returns a note if "Errors only" hides error codes. */
  explainRoutineErrors(): string[] {
    return this.#routineErrors === 0 ? [] : [
      `This list leaves out ${
        formatCount(this.#routineErrors, "response")
      } with error codes that ` +
      'also occur in normal operation. To see all codes, clear "Errors only" and filter by error.',
    ];
  }

  /** Returns the reasons if the query hides every event. `matches` is as for `setQuery`. */
  explainEmpty(
    matches: readonly number[] | undefined,
    hasSkippedBodies: boolean,
    showsRecords: boolean,
  ): string[] {
    const events = this.#index.length;
    const { filter, period, isErrorsOnly } = this.#query;
    if (this.#filteredRows?.length !== 0 || events === 0) return [];
    if (matches?.length === 0) {
      return [explainEmptyFilter(events, showsRecords), ...suggestSearch(this.#index, filter)];
    }
    const [matching, when] = [matches ? "matching " : "", period ? " in this period" : ""];
    if (!isErrorsOnly) return [`There are no ${matching}events${when}.`];
    if (hasSkippedBodies) return []; // Without error codes, it is unknown.
    // The diagnosis may have found an error all the same, such as a consumer that is stuck.
    const what = this.#index.startTime ? "request or connection failed" : "event shows a failure";
    return [`No ${matching}${what}${when}.`];
  }

  #invalidate(): void {
    this.#sortedRows = undefined;
    this.#generation = ++lastGeneration;
  }
}
