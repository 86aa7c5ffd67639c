import type { Versions } from "./spec.ts";

/** The highest version of an open-ended range. */
export const OPEN = 32767;

/** The empty range. The functions in this file return this instance for every empty result. */
export const NONE: Versions = { lowest: 0, highest: -1 };

/**
 * Parses a version range such as `none`, `7`, `0-4` or `3+`.
 *
 * @returns The range, `"unset"` for blank text, or `"malformed"`.
 */
export function parseVersions(text: string): Versions | "unset" | "malformed" {
  const range = trimLikeJava(text);
  if (range === "") return "unset";
  if (range === "none") return NONE;
  const [, lowest, plus, highest] = /^(\d+)(?:(\+)|-(\d+))?$/.exec(range) ?? [];
  if (lowest === undefined) return "malformed";
  const [min, max] = [Number(lowest), plus ? OPEN : Number(highest ?? lowest)];
  return min > OPEN || max > OPEN ? "malformed" : versions(min, max);
}

/** Creates an inclusive range, or returns `NONE` if it would be empty. */
export function versions(lowest: number, highest: number): Versions {
  return lowest > highest ? NONE : { lowest, highest };
}

/** Formats a range in schema syntax. */
export function formatVersions({ lowest, highest }: Versions): string {
  if (lowest > highest) return "none";
  if (highest === OPEN) return `${lowest}+`;
  return lowest === highest ? `${lowest}` : `${lowest}-${highest}`;
}

/** Returns whether the range contains no version. */
export function isEmpty({ lowest, highest }: Versions): boolean {
  return lowest > highest;
}

/** Returns whether the range is open-ended. */
export function isOpen(range: Versions): boolean {
  return !isEmpty(range) && range.highest === OPEN;
}

/** Returns the versions that are in both ranges. */
export function intersect(a: Versions, b: Versions): Versions {
  return versions(Math.max(a.lowest, b.lowest), Math.min(a.highest, b.highest));
}

/** Returns whether `outer` contains all of `inner`, which is always true if `inner` is empty. */
export function contains(outer: Versions, inner: Versions): boolean {
  return isEmpty(inner) || (outer.lowest <= inner.lowest && inner.highest <= outer.highest);
}

/** Returns whether two ranges contain the same versions. */
export function isSame(a: Versions, b: Versions): boolean {
  return contains(a, b) && contains(b, a);
}

/** Returns whether `version` is in the range. */
export function hasVersion({ lowest, highest }: Versions, version: number): boolean {
  return lowest <= version && version <= highest;
}

/**
 * Trims characters up to U+0020 like Java's `String.trim`. JavaScript's also trims Unicode spaces.
 */
export function trimLikeJava(text: string): string {
  return /[!-\uffff](?:.*[!-\uffff])?/s.exec(text)?.[0] ?? "";
}
