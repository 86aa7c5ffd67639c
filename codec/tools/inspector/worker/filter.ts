// Evaluates filters against the index, and suggests filters for the selection.

import type { FrameEvent } from "../../../analysis/event_fields.ts";
import { parseFilter } from "../../../analysis/filter/filter.ts";
import { formatCount } from "../../../capture/format.ts";
import { findErrorCode } from "../../../protocol/catalog/error_codes.ts";
import { OptionsError } from "../../../protocol/options/options_error.ts";
import type { Path } from "../../../protocol/wire/errors.ts";
import { ABSENT } from "./columns.ts";
import type { EventIndex } from "./event_index.ts";
import { findApiName, formatFieldNames, quoteFilterValue } from "./format.ts";
import { getSearchText } from "./rows.ts";
import type { NodeSpec } from "./tree.ts";

/** The properties of a frame that a filter can read, but that the index does not have. */
const UNINDEXED = ["message", "partial", "failedAt", "topicNames", "records", "packets"];

/**
 * Returns the words and quoted phrases to search for, or `undefined` if the text is a filter
 * expression.
 *
 * @throws {OptionsError} If the text has an operator but is not a valid expression.
 */
export function parseSearch(text: string): string[] | undefined {
  try {
    parseFilter(text);
    return undefined;
  } catch (error) {
    if (/[&|=!<>~()]/.test(text.replace(/"[^"]*"/g, ""))) throw error;
    return [...text.toLowerCase().matchAll(/"([^"]*)"|\S+/g)].map(([word, phrase]) =>
      phrase ?? word
    );
  }
}

/**
 * Returns the rows that match a filter. Returns `undefined` if the filter needs data that is not
 * in the index, such as a message body, so that the caller has to read the file again.
 */
export function filterIndex(index: EventIndex, expression: string): number[] | undefined {
  const words = parseSearch(expression);
  if (words) return searchIndex(index, words);
  const filter = parseFilter(expression, {
    statistics: index.startTime && { start: index.startTime },
  });
  let needsFile = false;
  // Every frame inherits from this object, which notices when the filter reads what is missing.
  const unindexed = {};
  for (const name of UNINDEXED) {
    const get = () => {
      needsFile = true;
      return name === "packets" ? [] : undefined;
    };
    Object.defineProperty(unindexed, name, { get });
  }
  const matches: number[] = [];
  for (let row = 0; row < index.length; row++) {
    const event = index.isFrame(row)
      ? Object.assign(Object.create(unindexed), rebuildFrame(index, row))
      : index.storedEvents.get(row);
    if (event === undefined) return undefined; // The records of a log segment are not indexed.
    if (filter(event)) matches.push(row);
    if (needsFile) return undefined;
  }
  return matches;
}

/** Returns a hint if a filter is one word that rows contain, but that was read as an expression. */
export function suggestSearch(index: EventIndex, filter: string): string[] {
  const word = filter.trim();
  if (!/^[\w-]+$/.test(word) || parseSearch(word)) return [];
  const { length } = searchIndex(index, [word.toLowerCase()]);
  const advice = `To list the ${formatCount(length, "row")} with it, type "${word}" in quotes.`;
  return length === 0 ? [] : [`The word ${word} was read as a field, keyword or API. ${advice}`];
}

function searchIndex(index: EventIndex, words: readonly string[]): number[] {
  const matches: number[] = [];
  for (let row = 0; row < index.length; row++) {
    const text = getSearchText(index, row).toLowerCase();
    if (words.every((word) => text.includes(word))) matches.push(row);
  }
  return matches;
}

/** Returns the properties of a frame's event that the index has. */
function rebuildFrame(index: EventIndex, row: number): object {
  const { columns } = index;
  const apiKey = columns.apiKey.get(row);
  const latencyMs = columns.latencyMs.get(row);
  return {
    kind: columns.kind.get(row),
    id: columns.id.get(row),
    connection: columns.connection.get(row),
    time: index.getTime(row),
    direction: columns.direction.get(row),
    header: { correlationId: columns.correlationId.get(row), clientId: columns.name.get(row) },
    apiKey: apiKey < 0 ? undefined : apiKey,
    apiName: findApiName(apiKey),
    version: apiKey < 0 ? undefined : columns.version.get(row),
    range: { length: columns.size.get(row) },
    flags: columns.flags.get(row),
    latencyMs: latencyMs < 0 ? undefined : latencyMs,
    reason: columns.reason.get(row),
  };
}

/** Returns filters that match an event and similar ones. */
export function suggestEventFilters(index: EventIndex, row: number): string[] {
  const { columns } = index;
  const kind = columns.kind.get(row);
  const name = columns.name.get(row);
  const apiKey = columns.apiKey.get(row);
  const connection = columns.connection.get(row);
  const errorCode = columns.errorCode.get(row);
  const filters: string[] = [];
  if (apiKey >= 0) {
    const api = `api==${findApiName(apiKey) ?? apiKey}`;
    filters.push(api, `${api} && version==${columns.version.get(row)}`);
  }
  if (connection !== ABSENT) filters.push(`connection==${connection}`);
  if (index.isFrame(row)) {
    filters.push(`connection==${connection} && correlation==${columns.correlationId.get(row)}`);
    if (typeof name === "string") filters.push(`client==${quoteFilterValue(name)}`);
    if (errorCode !== 0) filters.push(`error==${findErrorCode(errorCode)?.name ?? errorCode}`);
    filters.push(...columns.flags.get(row).map((flag) => `flag==${flag}`));
  }
  if (kind === "record" && name) filters.push(`record==${quoteFilterValue(name)}`);
  return [...filters, `kind==${kind}`];
}

/** Returns filters for messages that have the same value in a field, and that have the field. */
export function suggestFieldFilters(
  event: FrameEvent,
  path: Path,
  { value = "", type = "" }: NodeSpec,
): string[] {
  const field = `message.${formatFieldNames(path)}`;
  const literal = toLiteral(value, type);
  // The tree also shows what a filter cannot select, such as an empty array or the number of tags.
  return [...literal === undefined ? [] : [`${field}==${literal}`], field].filter((filter) => {
    try {
      return parseFilter(filter)(event);
    } catch (error) {
      if (error instanceof OptionsError) return false;
      throw error;
    }
  });
}

/** Converts a displayed value to filter syntax. Structs, bytes and redacted values have none. */
function toLiteral(value: string, type: string): string | undefined {
  if (value === "null" || value === "true" || value === "false") return value;
  if (type.includes("string")) {
    return value.startsWith('"') ? quoteFilterValue(JSON.parse(value)) : undefined;
  }
  if (type === "uuid") return quoteFilterValue(value.split(" ")[0]!);
  return /int|float/.test(type) ? /^-?\d+(?:\.\d+)?/.exec(value)?.[0] : undefined;
}
