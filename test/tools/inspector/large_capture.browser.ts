/// <reference lib="dom" />

import { expect } from "vitest";
import { browserTest } from "./inspector_page.ts";
import { getLargeCapture, openPatientInspector } from "./large_capture.ts";

browserTest(
  "Stopping a large capture keeps the events, and exports only connections that have ended",
  async () => {
    const inspector = await openPatientInspector();
    const { page } = inspector;
    await page.setInputFiles("#file", getLargeCapture(200_000_000));
    await inspector.waitForText("#events [data-index='1'] .title", /./);
    await page.click("#cancel");
    await inspector.waitUntilRead();
    const text = await inspector.getText("#progress-text");
    const events = Number(/^Stopped: ([\d,]+) events/.exec(text)?.[1]?.replaceAll(",", ""));
    expect(events).toBeLessThan(400_000); // The whole file has 560,446.
    await inspector.applyFilter("ApiVersions && response");
    await inspector.selectRow("ApiVersions");
    expect(await inspector.field("apiKeys").innerText()).toContain("elements");

    // That connection has ended, but the third one of the file stays open.
    expect((await inspector.export("pcapng")).suggestedFilename()).toMatch(/^connection-\d+/);
    await inspector.applyFilter("request && connection==3");
    await inspector.selectRow("→");
    await page.click("#export");
    await page.getByRole("menuitem", { name: "pcapng" }).click();
    await inspector.waitForText("#alert", /has not been read\. Reading was stopped/);
  },
);

browserTest("A new filter replaces one that is still reading the file", async () => {
  const inspector = await openPatientInspector();
  const { page } = inspector;
  await page.setInputFiles("#file", getLargeCapture(20_000_000)); // Filtering it takes seconds.
  await inspector.waitUntilRead();
  await page.fill("#filter", 'message.results.configs.name=="log.dirs"');
  await page.press("#filter", "Enter");
  await inspector.waitForText("#progress-text", /^Filtering/);
  await inspector.applyFilter("api==ApiVersions && response && id<100");
  expect(await inspector.getText("#progress-text")).toMatch(/, \d{1,2} shown$/);
});
