// Formats the values that appear in findings.

import { formatNumber } from "../../capture/format.ts";
import { escapeControls } from "../text/strings.ts";

/** Long enough for any topic name or host name. */
const MAX_LENGTH = 255;
const PLAIN_NAME = /^[\w.:/@+-]+$/;

/** Returns untrusted text escaped, limited in length, and quoted unless it is one word. */
export function quote(text: string): string {
  if (text.length <= MAX_LENGTH && PLAIN_NAME.test(text)) return text;
  let kept = text.slice(0, MAX_LENGTH);
  for (;;) {
    const quoted = escapeControls(JSON.stringify(kept));
    if (quoted.length <= MAX_LENGTH + 2) return kept === text ? quoted : `${quoted}…`;
    kept = kept.slice(0, kept.length / 2);
  }
}

/** Formats a duration or a time since the first packet, such as `7.0 s` or `40 ms`. */
export function formatDuration(seconds: number): string {
  return seconds > 0 && seconds < 0.1
    ? `${Math.ceil(seconds * 1_000)} ms`
    : `${seconds.toFixed(1)} s`;
}

/** Returns `once` or text such as `3 times`. */
export function formatTimes(count: number): string {
  return count === 1 ? "once" : `${formatNumber(count)} times`;
}

/** Joins the sentences that are present into a paragraph, and capitalises each. */
export function joinSentences(...sentences: (string | false | undefined)[]): string {
  return sentences.flatMap((text) => text ? text[0]!.toUpperCase() + text.slice(1) : []).join(" ");
}
