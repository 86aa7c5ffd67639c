// Formats counts and untrusted strings for a terminal or a web page.

import { formatNumber } from "../../capture/format.ts";
import { escapeControls } from "../../protocol/wire/escape.ts";

export { escapeControls };

const PLAIN_WORD = /^[\w.:/@+*-]+$/;
const REDACTION_PLACEHOLDER = /^«\d{1,15} bytes»$/;
const MAX_STRING_LENGTH = 40;

/**
 * Returns an untrusted string escaped, limited to 40 characters, and quoted unless it is one word.
 */
export function formatString(text: string): string {
  const isPlain = text.length <= MAX_STRING_LENGTH && PLAIN_WORD.test(text);
  if (isPlain || REDACTION_PLACEHOLDER.test(text)) return text;
  // A character takes at most two UTF-16 code units.
  const characters = [...text.slice(0, 2 * (MAX_STRING_LENGTH + 1))];
  const quoted = escapeControls(JSON.stringify(characters.slice(0, MAX_STRING_LENGTH).join("")));
  return characters.length > MAX_STRING_LENGTH ? `${quoted}…` : quoted;
}

/** Returns a number with its noun, such as `1 batch` or `2,000 records`. */
export function formatCount(count: number, noun: string, pluralSuffix = "s"): string {
  return `${formatNumber(count)} ${noun}${count === 1 ? "" : pluralSuffix}`;
}

/** Returns the first `max` items separated by commas, such as `a, b, 3 more`. */
export function formatFirst(items: readonly string[], max: number): string {
  const omitted = items.length - max;
  return [...items.slice(0, max), ...omitted > 0 ? [`${formatNumber(omitted)} more`] : []].join(
    ", ",
  );
}
