// The Overview, Groups and Summary tabs must show the same results as the CLI.

/// <reference lib="dom" />

import { readFileSync } from "node:fs";
import { expect } from "vitest";
import type { CaptureSummary, Finding } from "../../../codec/analysis/mod.ts";
import { runCli } from "../cli/run_cli.ts";
import { browserTest, type InspectorPage, openInspector, ORDERS_LOG } from "./inspector_page.ts";

const INCIDENTS = "test/fixtures/captures/incidents";
const LEADER_KILLED = `${INCIDENTS}/leader-killed.pcap.gz`;
const REBALANCE_STORM = `${INCIDENTS}/rebalance-storm.pcap.gz`;

/** Runs the CLI on a file and returns its lines. */
async function run(path: string, ...args: string[]): Promise<string[]> {
  const { out } = await runCli([...args, "file"], { file: new Uint8Array(readFileSync(path)) });
  return out.trimEnd().split("\n");
}

async function runJson<T>(path: string, ...args: string[]): Promise<T> {
  return JSON.parse((await run(path, ...args)).join(""));
}

/** Returns the cells of the table rows that match `selector`. */
function readRows({ page }: InspectorPage, selector: string): Promise<string[][]> {
  return page.locator(selector).evaluateAll((rows) =>
    rows.map((row) => [...row.children].map((cell) => cell.textContent!))
  );
}

browserTest("The example incident opens on the findings and numbers of the CLI", async () => {
  const inspector = await openInspector({ showsOverview: true });
  const { page } = inspector;
  await page.click("#incident");
  await page.locator(".finding").first().waitFor();

  const { findings } = await runJson<{ findings: Finding[] }>(LEADER_KILLED, "diagnose", "--json");
  expect(await page.locator(".finding-title").allTextContents())
    .toEqual(findings.map(({ title }) => title));
  expect(await inspector.getText(".finding[open]")).toContain(findings[0]!.detail);

  const { brokers } = await runJson<CaptureSummary>(
    LEADER_KILLED,
    "decode",
    "--summary",
    "--ndjson",
  );
  const legend = await readRows(inspector, "#legend tr");
  expect(legend.map(([name, ...cells]) => [name, ...cells.map((text) => +text.replace(",", ""))]))
    .toEqual(
      [...brokers].sort((a, b) => a.nodeId! - b.nodeId!).map((broker) => [
        `${broker.address} (broker ${broker.nodeId})`,
        broker.requests,
        Math.round(broker.latencyMs!.max),
        broker.errors.reduce((sum, { count }) => sum + count, broker.failedConnections),
      ]),
    );

  await page.getByRole("button", { name: /^Show \d+ events/ }).first().click();
  await inspector.waitForText("#progress-text", `${findings[0]!.events.length} shown`);
  expect((await inspector.getRows())[0]).toMatch(new RegExp(`^${findings[0]!.events[0]} `));
});

browserTest("Dragging across the timeline lists the events of that period", async () => {
  const inspector = await openInspector({ showsOverview: true });
  const { page } = inspector;
  await inspector.open(LEADER_KILLED);
  await page.locator(".finding").first().waitFor();
  const chart = page.locator("#charts .u-over").first();
  await chart.hover();
  const { x, y, width } = (await chart.boundingBox())!;
  await page.mouse.move(x + width / 4, y + 20);
  await inspector.waitForText("#legend-period", "7 s to 8 s");
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + 20, { steps: 4 });
  await page.mouse.up();
  await inspector.waitForText("#progress-text", "shown");

  // The capture lasts 31 s.
  const filter = await page.inputValue("#filter");
  const bounds = /^time>=(.+) && time<=(.+)$/.exec(filter)!.slice(1).map(Number);
  expect(bounds).toEqual([expect.closeTo(7.75, 0), expect.closeTo(15.5, 0)]);
  const lines = await run(LEADER_KILLED, "decode", "--ndjson", "--filter", filter);
  expect(await inspector.getText("#progress-text")).toContain(`, ${lines.length} shown`);

  await page.click("#tab-overview");
  await page.waitForFunction((expected) => {
    const selection = document.querySelector("#charts .u-select");
    return selection !== null && Math.abs(selection.clientWidth - expected) < 5;
  }, width / 4);
});

browserTest("The Groups and Summary tabs show the history and the totals of the CLI", async () => {
  const inspector = await openInspector({ showsOverview: true });
  const { page } = inspector;
  await inspector.open(REBALANCE_STORM);
  const { groups: [group], topics: [topic] } = await runJson<CaptureSummary>(
    REBALANCE_STORM,
    ...["decode", "--summary", "--ndjson"],
  );

  await page.click("#tab-groups");
  await inspector.waitForText("#panel-groups caption", "billing: classic group, 9 generations");
  const history = await readRows(inspector, "#panel-groups tbody tr");
  expect(history.length).toBe(group!.changes.length + group!.generations.length);
  expect(history.find((cells) => cells[2] === "Generation 3 (range)")!.slice(3))
    .toEqual(["payments[0-2]", "payments[3-5]", ""]);

  await page.click("#tab-summary");
  await inspector.waitForText("#panel-summary caption", "Partitions");
  const partitions = await readRows(inspector, "[aria-label=Partitions] tbody tr");
  expect(partitions.map((cells) => +cells[2]!))
    .toEqual(topic!.partitions.map(({ produced }) => produced.records));
});

browserTest(
  "A healthy capture has no findings, and a log segment opens on its events",
  async () => {
    const inspector = await openInspector({ showsOverview: true });
    await inspector.open(`${INCIDENTS}/healthy.pcap.gz`);
    await inspector.waitForText("#verdict", /^No problems found\. Examined/);
    await inspector.drop(ORDERS_LOG);
    await inspector.waitForText("#events [data-index='0']", /batch/i);
    expect(await inspector.page.getAttribute("#tab-events", "aria-selected")).toBe("true");
  },
);
