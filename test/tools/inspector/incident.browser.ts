// The findings, the timeline and the reports, which must show the same results as the CLI.

/// <reference lib="dom" />

import { readFileSync } from "node:fs";
import { expect } from "vitest";
import type { Finding } from "kafka-wire/analysis";
import { runCli } from "../cli/run_cli.ts";
import { browserTest, type InspectorPage, openInspector, ORDERS_LOG } from "./inspector_page.ts";
import { createErrorCapture, createRecordCapture } from "./record_capture.ts";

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

/** Returns the period of the timeline in seconds, once it is zoomed. */
async function readPeriod(inspector: InspectorPage): Promise<number[]> {
  await inspector.waitForText("#period", " s to ");
  return (await inspector.getText("#period")).split(" to ").map(Number.parseFloat);
}

async function expectListedPeriod(inspector: InspectorPage, condition = ""): Promise<void> {
  const [from, to] = await readPeriod(inspector);
  const filter = `time>=${from} && time<=${to}${condition}`;
  const { length } = await run(LEADER_KILLED, "decode", "--ndjson", "--filter", filter);
  await inspector.waitUntilFiltered();
  expect(await inspector.getText("#progress-text")).toContain(`, ${length} shown`);
}

browserTest("A capture opens on its finding, with the evidence selected", async () => {
  const inspector = await openInspector();
  const { page } = inspector;
  await page.click("#incident");
  const { findings } = await runJson<{ findings: Finding[] }>(
    LEADER_KILLED,
    "diagnose",
    "--json",
  );
  const { advice, start, end, events } = findings[0]!;
  const evidence = page.locator("#events .evidence[aria-selected=true] .id", {
    hasText: `${events[0]}`,
  });
  await evidence.waitFor();
  expect(await page.locator(".finding-title").allTextContents())
    .toEqual(findings.map(({ title }) => title));
  expect(await page.locator(".finding h3:visible").allTextContents())
    .toEqual(["What happened", "Related", "Why it matters", "What to do", "Evidence"]);
  expect(await inspector.getText("#findings")).toContain(advice);
  const list = (await page.locator("#events").boundingBox())!;
  expect(list.y + list.height).toBeLessThanOrEqual(page.viewportSize()!.height);

  await page.click("text=Zoom in on");
  const [from, to] = await readPeriod(inspector);
  expect([from! < start, from! > start - 2, to! > end, to! < end + 2]).not.toContain(false);
  await expectListedPeriod(inspector);
  await page.click(`text=List ${events.length} events`);
  await inspector.waitForText("#progress-text", `${events.length} shown`);
  await inspector.applyFilter("ApiVersions");
  await page.click(".finding > button");
  await evidence.waitFor();
});

browserTest(
  "A finding that names a record opens that record, in the middle of its batch",
  async () => {
    const inspector = await openInspector();
    await inspector.open(`${INCIDENTS}/poison-pill-in-batch.pcap.gz`);
    await inspector.waitForText("#tree [aria-selected=true]", "offset 17");
    expect(await inspector.getText(".finding code")).toContain("poison-pill-in-batch.pcap.gz");
    await inspector.page.click("text=View offset 17");
    await inspector.waitForText("#record-description", "invoices-0 · offset 17");
  },
);

browserTest(
  "An inconclusive diagnosis gives the command, and lists what was not checked",
  async () => {
    const path = `${INCIDENTS}/standing-backlog.pcap.gz`;
    const inspector = await openInspector();
    await inspector.open(path);
    expect(await inspector.getText("#verdict")).toMatch(/^Inconclusive\b.* group "jindexer"/);
    expect(await inspector.getText("#commands")).toMatch(/^kafka-wire check .*--group jindexer/);
    const printed = (await run(path, "diagnose")).join(" ").replace(/\s+/g, " ");
    const read = async (name: string) =>
      (await inspector.page.locator(`.${name} li`).allTextContents()).join(" ");
    expect(printed.slice(printed.indexOf("Checked: ")))
      .toBe(`Checked: ${await read("checked")} Not checked: ${await read("unchecked")}`);
  },
);

browserTest("The lists of checks are closed at first, and show their lengths", async () => {
  const inspector = await openInspector();
  const { page } = inspector;
  await inspector.open(`${INCIDENTS}/healthy-replication.pcap.gz`);
  expect(await inspector.getText("#verdict")).toContain("seen for less than 15 s");
  for (const [name, heading] of [["unchecked", "Not checked"], ["checked", "Checked"]]) {
    expect(await page.locator(`.${name} li:visible`).count()).toBe(0);
    await page.press(`.${name} summary`, "Enter");
    const count = await page.locator(`.${name} li:visible`).count();
    expect(await page.textContent(`.${name} summary`)).toBe(`${heading} (${count})`);
  }
});

browserTest(
  "Dragging across the timeline zooms it and lists the events of that period",
  async () => {
    const inspector = await openInspector();
    const { page } = inspector;
    await inspector.open(LEADER_KILLED);
    await inspector.waitForText("#legend", "broker 2");
    const chart = page.locator("[aria-label='Requests per second'] .u-over");
    await chart.hover();
    const { x, y, width } = (await chart.boundingBox())!;
    await page.mouse.move(x + width / 4, y + 20);
    await inspector.waitForText("#tooltip", /^7 s to 8 s.*broker 2: 0/);
    await page.mouse.down();
    await page.mouse.move(x + width / 2, y + 20, { steps: 4 });
    await page.mouse.up();

    // The capture lasts 31 s.
    expect(await readPeriod(inspector)).toEqual([expect.closeTo(7.75, 0), expect.closeTo(15.5, 0)]);
    await expectListedPeriod(inspector);
    await page.mouse.move(x + 2, y + 20);
    await inspector.waitForText("#tooltip", /^7\.\d+ s to /);
    await page.click("#legend >> text=broker 2");
    await expectListedPeriod(inspector, " && server==127.0.0.1:24112");
    await page.click("#filter-clear");
    await chart.dblclick();
    await inspector.waitForText("#progress-text", /^\d+ events$/);
  },
);

browserTest("The period can be chosen with the keyboard, and stays in the capture", async () => {
  const inspector = await openInspector();
  const { page } = inspector;
  await inspector.open(LEADER_KILLED);
  // The capture lasts 31 s.
  const steps = [
    ["in", 7.75, 23.26],
    ["later", 15.51, 31.02],
    ["in", 19.38, 27.14],
    ["earlier", 15.51, 23.26],
    ["out", 11.63, 27.14],
    ["earlier", 3.87, 19.38],
    ["earlier", 0, 15.51],
  ] as const;
  for (const [button, from, to] of steps) {
    const before = await inspector.getText("#period");
    await page.press(`#zoom-${button}`, "Enter");
    await page.locator("#period", { hasNotText: before }).waitFor();
    expect(await readPeriod(inspector)).toEqual([expect.closeTo(from, 1), expect.closeTo(to, 1)]);
    await expectListedPeriod(inspector);
  }
  await page.press("#zoom-reset", "Enter");
  await inspector.waitForText("#progress-text", /^\d+ events$/);
});

browserTest("The timeline groups by client, API or topic, and its legend filters", async () => {
  const inspector = await openInspector();
  const { page } = inspector;
  await inspector.open(LEADER_KILLED);
  const filters: string[] = [];
  for (
    const [grouping, name] of [["client", "checkout"], ["api", "Produce"], ["topic", "orders"]]
  ) {
    await page.selectOption("#grouping", grouping!);
    await page.click(`#legend >> text="${name}"`);
    await inspector.waitUntilFiltered();
    filters.push(await page.inputValue("#filter"));
  }
  expect(filters).toEqual(['client=="checkout"', 'api=="Produce"', 'topic=="orders"']);
});

browserTest("A row has its broker and the time of day in the browser's zone", async () => {
  const inspector = await openInspector({ timezoneId: "Asia/Kolkata" });
  await inspector.open(LEADER_KILLED);
  await inspector.showEvents();
  await inspector.applyFilter("id==54");
  expect(await inspector.getText("#events .grid-header .clock")).toBe("UTC+5:30");
  expect((await inspector.getRows())[0])
    .toMatch(/^54 07:14:16\.9\d\d 4\.021404 checkout → broker 2 Produce v10 .* no response/);
  await inspector.selectRow("Produce");
  expect(await inspector.getText("#properties"))
    .toMatch(/T01:44:16\.9\d{5}Z \(4\.021404 s\) broker 127\.0\.0\.1:24112/);
});

browserTest(
  "Fatal, retriable and routine errors look different, and the switch omits the last",
  async () => {
    const inspector = await openInspector();
    const { page } = inspector;
    await inspector.drop({ name: "errors.pcap", bytes: createErrorCapture() });
    await inspector.waitForText("#events", "TOPIC_AUTHORIZATION_FAILED");
    const looks = await page.locator("#events [data-index]", { hasText: "←" }).evaluateAll((rows) =>
      rows.map((row) => [
        getComputedStyle(row.querySelector(".notes")!).color,
        getComputedStyle(row.querySelector(".title")!, "::before").content,
      ])
    );
    expect(new Set(looks.map(([color]) => color)).size).toBe(4);
    expect(looks.map(([, symbol]) => symbol)).toEqual(["none", "none", '"▲ "', '"✖ "']);
    await page.check("#errors-only");
    await inspector.waitForText("#progress-text", "2 shown");
    await inspector.applyFilter("not_leader");
    expect(await inspector.getRows()).toEqual([expect.stringContaining("NOT_LEADER_OR_FOLLOWER")]);
  },
);

browserTest(
  "The summary is the CLI's, and charts and tabs that would be empty are hidden",
  async () => {
    const inspector = await openInspector();
    const { page } = inspector;
    const listTabs = () => page.locator("[role=tab]:visible").allInnerTexts();
    await inspector.open(REBALANCE_STORM);
    await inspector.waitForText("#charts .chart-legend", /^Lag.*group billing/);
    expect(await page.locator(".member-line").count()).toBe(3);
    expect(await listTabs()).toEqual(["Diagnosis", "Events", "Summary"]);
    await page.click("#tab-summary");
    await inspector.waitForText("#panel-summary", "Generation 3");
    expect((await page.locator("#panel-summary pre").allTextContents()).join("\n\n"))
      .toBe((await run(REBALANCE_STORM, "decode", "--summary")).join("\n"));

    await inspector.drop({ name: "quiet.pcap", bytes: await createRecordCapture() });
    await inspector.waitForText("#verdict", /^No diagnosis is possible/);
    await page.waitForFunction(() => document.querySelectorAll("#charts h2").length < 3);
    expect(await inspector.getText("#charts")).not.toMatch(/Errors|Lag|members/);
    expect(await listTabs()).toEqual(["Diagnosis", "Events", "Summary"]);

    await inspector.drop(ORDERS_LOG);
    await inspector.waitForText("#details-title", /batch/);
    expect(await page.locator("#timeline:visible, .findings:visible").count()).toBe(0);
    expect(await listTabs()).toEqual(["Events", "Summary"]);
  },
);
