import { describe, expect, it } from "vitest";
import { TopicRegex } from "../../../codec/testing/groups/topic_regex.ts";
import { WorkBudget } from "../../../codec/testing/groups/work_budget.ts";

function compileTopicRegex(pattern: string): (topic: string) => boolean {
  const regex = new TopicRegex(pattern);
  return (topic) => regex.matches(topic, new WorkBudget());
}

const NAMES = ["a", "aa", "aaa", "ab", "abab", "b", "A", "a.b", "a-1", "a-12", "a_b"];

describe("TopicRegex", () => {
  const patterns = String.raw`.* a a+ a*b a?b a{2} a{2,} a{1,2} a+? (ab)+ (?:a|b)* a|b| ^a$ a^b a\.b
    a-\d+ [^b]+ [a-b_]+ \w{3} (a*)* (|a)+b (?<name>a)b a{x}`.split(/\s+/);
  for (const pattern of patterns) {
    it(`matches the same names as RegExp for ${pattern}`, () => {
      const expected = new RegExp(`^(?:${pattern})$`);
      expect(NAMES.filter(compileTopicRegex(pattern))).toEqual(
        NAMES.filter((name) => expected.test(name)),
      );
    });
  }
  it("ignores case after (?i)", () => {
    expect(NAMES.filter(compileTopicRegex("(?i)a"))).toEqual(["a", "A"]);
  });
  it("finishes on patterns that make RegExp backtrack", () => {
    for (const pattern of ["(a*)*b", "(a|a)+b", `${".*".repeat(100)}b`]) {
      expect(compileTopicRegex(pattern)("a".repeat(249))).toBe(false);
    }
  });
  for (
    const pattern of String
      .raw`[ (a a) *a a** a{2,1} a{1001} \1 (?=a) [b-a] ((){999}){999} a{99999999999}`
      .split(" ")
  ) {
    it(`rejects ${pattern}`, () => {
      expect(() => compileTopicRegex(pattern)).toThrow(SyntaxError);
    });
  }
});
