import { describe, expect, it } from "vitest";
import { InvariantError, Space, type Step, type Subject } from "./explorer.ts";

/** Counts modulo `limit` in steps of 1 and 2, or restarts. Reaching an `isBad` number is a violation. */
class Counter implements Subject<number> {
  readonly first = 0;
  readonly #limit: number;
  readonly #isBad: (n: number) => boolean;

  constructor(limit: number, isBad: (n: number) => boolean = () => false) {
    this.#limit = limit;
    this.#isBad = isBad;
  }

  key(n: number): string {
    return String(n);
  }

  steps(n: number): Step<number>[] {
    return [
      { label: "one", silent: n < this.#limit - 1, take: () => [this.#checked(n + 1)] },
      { label: "two or restart", friendly: true, take: () => [this.#checked(n + 2), 0] },
    ];
  }

  #checked(n: number): number {
    if (this.#isBad(n)) throw new Error(`${n} is bad`);
    return n % this.#limit;
  }
}

function exploring(subject: Subject<number>, limit = 100): Space<number> {
  const space = new Space(subject, 1);
  space.explore(limit);
  return space;
}

describe("Space", () => {
  it("visits every state once and counts the transitions", () => {
    expect(exploring(new Counter(9)).size).toEqual({ states: 9, transitions: 27, depth: 4 });
  });
  it("reports a shortest path to a violation", () => {
    const broken = new InvariantError("5 is bad", ["one", "two or restart", "two or restart"]);
    expect(() => exploring(new Counter(9, (n) => n === 5))).toThrow(broken);
  });
  it("throws if there are more states than the limit", () => {
    expect(() => exploring(new Counter(9), 8))
      .toThrow(new Error("There are more than 8 states"));
  });
  it("returns the longest path to a goal state on which only time passes", () => {
    expect(exploring(new Counter(9)).longestSilentPath((n) => n === 8)).toBe(8);
    expect(exploring(new Counter(9)).longestSilentPath((n) => n === 8 || n === 2)).toBe(5);
  });
  it("reports a state from which no goal state is reachable", () => {
    const lost = new InvariantError("The machine never reaches the goal if only time passes", [
      "one",
      "two or restart",
    ]);
    expect(() => exploring(new Counter(4)).longestSilentPath((n) => n === 2)).toThrow(lost);
  });
  it("requires a goal state to be reachable for every random outcome", () => {
    const lost = new InvariantError(
      "The machine never reaches the goal in a healthy environment",
      [],
    );
    expect(() => exploring(new Counter(4)).longestFriendlyPath((n) => n === 2)).toThrow(lost);
  });
});
