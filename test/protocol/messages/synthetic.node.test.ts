// The codecs in test/support/synthetic are what the generator makes of their schemas today.

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { madeUpFiles } from "../../support/synthetic/files.ts";

const FOLDER = "test/support/synthetic";
const WRITTEN_BY_HAND = ["files.ts", "generate.ts"];

describe("made-up codecs", () => {
  const files = madeUpFiles((file) => readFileSync(file, "utf8"));

  it("are up to date: else run test/support/synthetic/generate.ts", () => {
    const stale = [...files].filter(([file, text]) => readFileSync(file, "utf8") !== text);
    expect(stale.map(([file]) => file)).toEqual([]);
  });

  it("are all that is there", () => {
    const there = readdirSync(FOLDER).filter((name) => {
      return name.endsWith(".ts") && !WRITTEN_BY_HAND.includes(name);
    });
    expect(there.map((name) => `${FOLDER}/${name}`).sort()).toEqual([...files.keys()].sort());
  });
});
