import { expect, it } from "vitest";
import { createSeries } from "./sweep_inputs.ts";

it("The sweep compares strings that repeat with strings that do not", () => {
  const series = [...createSeries((name) => /^decode MetadataResponse body: repeats/.test(name))];
  expect(series.map(({ steps }) => steps.map(({ label }) => label))).toEqual([
    ["true", "false"],
    ["true", "false"],
  ]);
});
