// Computes and formats each producer's downtime, errors and lost records.

import type { ProducerReport } from "./producer_process.ts";

/** The timeline of a round. Timestamps are Unix milliseconds. */
export interface Times {
  readonly frozenAt: number;
  readonly resumedAt: number;
  /** The time from the freeze until every partition had a new leader. */
  readonly electedMs: number;
}

/** One producer's results for one round. */
export interface Row {
  /** The time from the freeze to the next acknowledgement, or Infinity if none arrived. */
  readonly downtimeMs: number;
  /** The messages of the errors that occurred while the leader was frozen. */
  readonly errors: readonly string[];
  /** The messages of the errors that occurred after it resumed. */
  readonly laterErrors: readonly string[];
  readonly acknowledged: number;
  /** Records that were acknowledged but not stored. */
  readonly lost: number;
  /** Records that were stored more than once. */
  readonly duplicated: number;
  /** Records that were stored although the producer reported an error. */
  readonly stored: number;
  /** Records that neither succeeded nor failed. */
  readonly unsettled: number;
}

/** Acknowledgements this soon after the freeze were already in transit from the old leader. */
const IN_TRANSIT_MS = 500;

/** Compares a producer's report with the records that the cluster stored. */
export function createRow(
  { outcomes, unsettled }: ProducerReport,
  values: readonly string[],
  { frozenAt, resumedAt }: Times,
): Row {
  const stored = countOccurrences(values.map((value) => Number(value.split(" ")[1])));
  const acknowledged = outcomes.filter(({ error }) => error === null);
  const failed = outcomes.filter(({ error }) => error !== null);
  const later = acknowledged.map(({ at }) => at).filter((at) => at > frozenAt + IN_TRANSIT_MS);
  const errorsIf = (isIncluded: (at: number) => boolean) =>
    failed.filter(({ at }) => isIncluded(at)).map(({ error }) => error!);
  return {
    downtimeMs: Math.min(...later) - frozenAt,
    errors: errorsIf((at) => at <= resumedAt),
    laterErrors: errorsIf((at) => at > resumedAt),
    acknowledged: acknowledged.length,
    lost: acknowledged.filter(({ number }) => !stored.has(number)).length,
    duplicated: [...stored.values()].filter((count) => count > 1).length,
    stored: failed.filter(({ number }) => stored.has(number)).length,
    unsettled,
  };
}

function countOccurrences(numbers: readonly number[]): Map<number, number> {
  const counts = new Map<number, number>();
  for (const number of numbers) counts.set(number, (counts.get(number) ?? 0) + 1);
  return counts;
}

/** The title, width and content of each column. */
const COLUMNS:
  readonly (readonly [title: string, width: number, cell: (rows: readonly Row[]) => string])[] = [
    ["downtime s: first frozen", 26, (rows) => formatDowntime(rows, 0)],
    ["last frozen", 18, (rows) => formatDowntime(rows, 1)],
    ["errors", 8, (rows) => formatSum(rows, ({ errors }) => errors.length)],
    ["later", 7, (rows) => formatSum(rows, ({ laterErrors }) => laterErrors.length)],
    ["acknowledged", 14, (rows) => formatSum(rows, ({ acknowledged }) => acknowledged)],
    ["lost", 6, (rows) => formatSum(rows, ({ lost }) => lost)],
    ["duplicated", 12, (rows) => formatSum(rows, ({ duplicated }) => duplicated)],
    ["failed but stored", 19, (rows) => formatSum(rows, ({ stored }) => stored)],
    ["unsettled", 17, (rows) => formatSum(rows, ({ unsettled }) => unsettled)],
  ];
const TITLE_WIDTH = 32;
const MAX_ERROR_LENGTH = 100;

/** Formats the column titles. */
export function formatHeader(): string {
  return " ".repeat(TITLE_WIDTH) + COLUMNS.map(([title, width]) => title.padStart(width)).join("");
}

/** Formats one line for all rounds of a producer, followed by its distinct errors. */
export function formatRows(title: string, rows: readonly Row[]): string {
  const cells = COLUMNS.map(([, width, cell]) => cell(rows).padStart(width));
  const errors = rows.flatMap(({ errors, laterErrors }) => [...errors, ...laterErrors]);
  const kinds = [...new Set(errors.map((text) => text.slice(0, MAX_ERROR_LENGTH)))];
  return [title.padEnd(TITLE_WIDTH) + cells.join(""), ...kinds.map((kind) => `    ${kind}`)].join(
    "\n",
  );
}

/**
 * Formats the downtime of every second round: those that froze the first or last bootstrap server.
 */
function formatDowntime(rows: readonly Row[], first: 0 | 1): string {
  return rows.filter((_, i) => i % 2 === first)
    .map(({ downtimeMs }) => (downtimeMs / 1000).toFixed(1)).join(" ");
}

function formatSum(rows: readonly Row[], of: (row: Row) => number): string {
  return `${rows.reduce((total, row) => total + of(row), 0)}`;
}
