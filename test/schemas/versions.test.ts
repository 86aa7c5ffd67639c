import { describe, expect, it } from "vitest";
import type { Versions } from "../../schemas/generate/spec.ts";
import {
  contains,
  hasVersion,
  intersect,
  isEmpty,
  isOpen,
  isSame,
  NONE,
  OPEN,
  parseVersions,
} from "../../schemas/generate/versions.ts";

describe("parseVersions()", () => {
  it("parses single versions, closed and open ranges, and none", () => {
    expect(parseVersions("7")).toEqual({ lowest: 7, highest: 7 });
    expect(parseVersions("0-4")).toEqual({ lowest: 0, highest: 4 });
    expect(parseVersions("3-3")).toEqual({ lowest: 3, highest: 3 });
    expect(parseVersions("3+")).toEqual({ lowest: 3, highest: OPEN });
    expect(parseVersions("3-32767")).toEqual(parseVersions("3+"));
    expect(parseVersions("32767")).toEqual({ lowest: OPEN, highest: OPEN });
    expect(parseVersions("none")).toBe(NONE);
  });

  it("trims white space as Java does", () => {
    expect(parseVersions(" \t\n0-4\u0001 ")).toEqual({ lowest: 0, highest: 4 });
    expect(parseVersions("\u00a00-4")).toBe("malformed");
  });

  it('returns "unset" for blank text', () => {
    expect(parseVersions("")).toBe("unset");
    expect(parseVersions(" \t")).toBe("unset");
  });

  it("treats a reversed range as empty", () => {
    expect(parseVersions("4-3")).toBe(NONE);
  });

  it('returns "malformed" for any other text', () => {
    const texts = ["-1", "0-", "+", "-", "+1", "0--1", "0 - 4", "0 +", "0-4+", "1.0", "0x1", "٣"];
    texts.push("32768", "32768+", "0-32768", "99999999999999999999", "None", "all", "1,3", "0-1-2");
    for (const text of texts) expect([text, parseVersions(text)]).toEqual([text, "malformed"]);
  });
});

/** A representative sample of versions, including the open upper bound. */
const SOME = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, OPEN];

function members(range: Versions): Set<number> {
  return new Set(SOME.filter((version) => range.lowest <= version && version <= range.highest));
}

function checkAgainstSets(a: Versions, b: Versions): void {
  const [setA, setB] = [members(a), members(b)];
  const both = [...setA].filter((version) => setB.has(version));
  expect([...members(intersect(a, b))]).toEqual(both);
  expect(contains(a, b)).toBe(both.length === setB.size);
  expect(isSame(a, b)).toBe([...setA].join() === [...setB].join());
  expect(isEmpty(a)).toBe(setA.size === 0);
  expect(isOpen(a)).toBe(setA.has(OPEN));
  for (const version of SOME) expect(hasVersion(a, version)).toBe(setA.has(version));
}

describe("version range operations", () => {
  it("agree with set operations for every pair of small ranges", () => {
    const bounds = [0, 1, 2, 3, OPEN];
    const ranges = bounds.flatMap((lowest) => bounds.map((highest) => ({ lowest, highest })));
    for (const a of ranges) for (const b of ranges) checkAgainstSets(a, b);
  });
});
