// Formats the values that appear in findings.

import { formatCount, formatNumber } from "../../capture/format.ts";
import type { MemberIdentity } from "../groups/types.ts";
import type { PartitionLog } from "../offsets/types.ts";
import { formatName, quoteName } from "../text/strings.ts";

const MAX_EXAMPLES = 3;
/** A classic member ID is the client ID or instance ID, followed by a UUID. */
const MEMBER_ID_SUFFIX = /-[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/;

/** Formats a duration, such as `7.0 s` or `40 ms`. */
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

/** Returns the escaped name of a partition, such as `orders-0`. */
export function formatPartition(
  { topic, partition }: Pick<PartitionLog, "topic" | "partition">,
): string {
  return `${formatName(topic)}-${partition}`;
}

/** Returns the quoted name by which an operator knows a member. */
export function formatMember({ instanceId, clientId, memberId }: MemberIdentity): string {
  return quoteName(instanceId ?? clientId ?? memberId.replace(MEMBER_ID_SUFFIX, ""));
}

/** Returns the first few sentences, and then how many similar ones were left out. */
export function listExamples(sentences: readonly string[], noun: string): string {
  const omitted = sentences.length - MAX_EXAMPLES;
  return joinSentences(
    ...sentences.slice(0, MAX_EXAMPLES),
    omitted > 0 && `It is similar for ${formatCount(omitted, `more ${noun}`)}.`,
  );
}
