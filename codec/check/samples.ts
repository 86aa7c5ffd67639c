// What the check knows about a group at one time, and how its findings put that into words.

import { quoteName } from "../analysis/text/strings.ts";
import { formatNumber } from "../capture/format.ts";
import type { Group, Member } from "../client/admin/groups.ts";
import { formatPartition } from "../client/cluster/partitions.ts";
import { formatList } from "../protocol/format_list.ts";

/** A group at one time. The samples of a check have the same partitions, in the same order. */
export interface Sample extends Group {
  readonly atMs: number;
  /** The partitions whose offsets can be read. */
  readonly partitions: readonly Progress[];
  /** The names of all partitions of the group's topics. */
  readonly names: readonly string[];
}

export interface Progress {
  /** The topic and partition, such as `orders-0`. */
  readonly name: string;
  readonly start: bigint;
  /** The last stable offset at the start of the check. An open transaction can hide the rest. */
  readonly goal: bigint;
  readonly committed: bigint | undefined;
  readonly end: bigint;
}

/** The lag to tolerate, because many clients never commit past a final transaction marker. */
export const MARKER = 1n;

export function isStable({ state }: Group): boolean {
  return state === "Stable";
}

export function findAssigned(members: readonly Member[]): Set<string> {
  return new Set(members.flatMap(({ partitions }) => partitions.map(formatPartition)));
}

/** Returns the lag of a partition. It counts only the offsets that are still in the log. */
export function getLag({ start, committed = start, end }: Progress): bigint {
  const position = committed > start ? committed : start;
  return end > position ? end - position : 0n;
}

export function sumLag(partitions: readonly Progress[]): bigint {
  return partitions.reduce((sum, partition) => sum + getLag(partition), 0n);
}

/** Returns text such as `a lag of 5`, which says if it leaves out a partition. */
export function formatLag({ partitions, names }: Sample): string {
  if (partitions.length === 0) return "an unknown lag";
  return `a lag of ${formatNumber(sumLag(partitions))}` +
    formatScope(partitions.length, names.length);
}

/** Returns the words that limit a result to the partitions that could be read, if not all could. */
export function formatScope(read: number, all: number): string {
  if (read === all) return "";
  return ` in the ${formatNumber(read)} of ${formatNumber(all)} partitions that could be read`;
}

export function listNames(partitions: readonly Pick<Progress, "name">[]): string {
  return formatList(partitions.map(({ name }) => name));
}

export function describeMember({ clientId, host }: Member): string {
  return `client ${quoteName(clientId)} at ${host}`;
}

export function formatSeconds(ms: number): string {
  return `${Math.round(ms / 1000)} s`;
}

export function getSpanMs(samples: readonly Sample[]): number {
  return samples.at(-1)!.atMs - samples[0]!.atMs;
}
