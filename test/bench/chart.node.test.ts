import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { readHighlights } from "./ratios.ts";

const page = readFileSync("docs/reference/performance.md", "utf8");
const cases = readHighlights(page);

describe("the README", () => {
  it("repeats the performance page's table of well-known clients", () => {
    const [table] = /^\| Case \| kafkajs \|.*?\n\n/ms.exec(page)!;
    expect(readFileSync("README.md", "utf8")).toContain(table);
  });
});

describe("the chart of the benchmarks", () => {
  it("shows every case of the performance page's first table, with its ratios", () => {
    const svg = readFileSync("docs/reference/performance.svg", "utf8");
    const labels = [...svg.matchAll(/>([^<]+)<\/text>/g)].map(([, text]) =>
      text!.replaceAll("&#39;", "'")
    );
    expect(cases.length).toBeGreaterThan(10);
    expect(cases.length).toBeLessThanOrEqual(15);
    expect(labels.filter((label) => cases.some(({ name }) => name === label)))
      .toEqual(cases.map(({ name }) => name));
    expect(labels.filter((label) => /^≈?\d+\.\d\d?×/.test(label)).slice(0, cases.length))
      .toEqual(cases.map(({ label }) => label));
  });
});
