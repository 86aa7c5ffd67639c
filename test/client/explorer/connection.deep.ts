import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { CONFIGURATIONS } from "./configurations.ts";
import { explore, SAMPLED_INVARIANTS } from "./connection_model.ts";
import { INVARIANTS } from "./invariants.ts";

describe("Connection", () => {
  const stateChanges = new Set<string>();
  for (const configuration of CONFIGURATIONS) {
    it(`satisfies its invariants in every state with ${configuration.name}`, () => {
      expect(explore(configuration, stateChanges)).toBe(configuration.states);
    });
  }
  it("makes exactly the state changes in the table of the reference page", () => {
    const page = readFileSync("docs/reference/state_connection.md", "utf8");
    const listed = page.split("## All transitions")[1]!.match(/^\| `.+/gm)!.flatMap((row) => {
      const [from, ...targets] = row.match(/\w+/g)!;
      return targets.map((to) => `${from} --> ${to}`);
    });
    expect([...stateChanges].toSorted()).toEqual(listed.toSorted());
  });
  it("makes each state change in the diagram of the reference page", () => {
    const page = readFileSync("docs/reference/state_connection.md", "utf8");
    const arrows = page.match(/\w+ -\.?->.+/g)!.map((line) => line.replace(/-.+\|/, "-->"));
    expect(arrows.filter((arrow) => !stateChanges.has(arrow))).toEqual([]);
  });
  it("has each of its invariants listed on the reference page", () => {
    const page = readFileSync("docs/reference/state_connection.md", "utf8").replace(/\s+/g, " ");
    const names = Object.keys({ ...INVARIANTS, ...SAMPLED_INVARIANTS });
    expect(names.filter((name) => !page.includes(name))).toEqual([]);
  });
});
