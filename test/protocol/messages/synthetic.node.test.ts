import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { generateSyntheticFiles } from "../../support/synthetic/files.ts";

const FOLDER = "test/support/synthetic";
const WRITTEN_BY_HAND = ["files.ts", "generate.ts"];

describe("the codecs in test/support/synthetic", () => {
  const files = generateSyntheticFiles((file) => readFileSync(file, "utf8"));

  it("are up to date (run test/support/synthetic/generate.ts to update them)", () => {
    const stale = [...files].filter(([file, text]) => readFileSync(file, "utf8") !== text);
    expect(stale.map(([file]) => file)).toEqual([]);
  });

  it("include no leftover files", () => {
    const there = readdirSync(FOLDER).filter((name) => {
      return name.endsWith(".ts") && !WRITTEN_BY_HAND.includes(name);
    });
    expect(there.map((name) => `${FOLDER}/${name}`).sort()).toEqual([...files.keys()].sort());
  });
});
