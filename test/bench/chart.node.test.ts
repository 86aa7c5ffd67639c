import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { readClientRatios } from "./ratios.ts";

const cases = readClientRatios(readFileSync("docs/reference/performance.md", "utf8"));

describe("the chart of the benchmarks", () => {
  it("shows every case of the performance page, with its ratio", () => {
    const svg = readFileSync("docs/reference/performance.svg", "utf8");
    const labels = [...svg.matchAll(/>([^<]+)<\/text>/g)].map(([, text]) => text!);
    const sorted = cases.toSorted((a, b) => b.ratio - a.ratio);
    expect(sorted.length).toBeGreaterThan(10);
    expect(labels.filter((label) => cases.some(({ name }) => name === label)))
      .toEqual(sorted.map(({ name }) => name));
    expect(labels.filter((label) => /^≈?\d+\.\d\d?×$/.test(label)).slice(-cases.length))
      .toEqual(sorted.map(({ label }) => label));
  });
});
