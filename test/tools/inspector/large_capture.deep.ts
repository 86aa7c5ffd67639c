/// <reference lib="dom" />

import { expect } from "vitest";
import { browserTest, type InspectorPage } from "./inspector_page.ts";
import { getLargeCapture, openPatientInspector } from "./large_capture.ts";

browserTest(
  "A 200 MB capture shows rows while it is read, and needs less than 300 MB of heap",
  async () => {
    const inspector = await openPatientInspector();
    const { page } = inspector;
    const file = getLargeCapture(200_000_000);
    await page.setInputFiles("#file", file);
    await inspector.waitForText("#events [data-index='1'] .title", /./);
    expect(await inspector.getText("#progress-text")).toMatch(/^Reading/);
    await inspector.waitUntilRead();
    await inspector.waitForText("#examined", "Examined");
    await inspector.waitForText("#legend", "10.0.1.1");
    // The capture has no errors and no lag.
    expect(await page.locator("#charts canvas").count()).toBe(2);
    expect(await measureHeap(inspector)).toBeLessThan(300e6);

    await page.locator("#events").press("End");
    await inspector.waitForText("#events [aria-selected=true]", "connection closed");
    await inspector.waitForDetails();
    await page.locator("#events").press("PageUp");
    await inspector.waitForDetails();
    await inspector.applyFilter("describeconfigs 10.0.");
    expect(await inspector.getText("#progress-text")).toMatch(/^[\d,]+ events, [\d,]{3,} shown$/);
    await inspector.applyFilter("DescribeConfigs && response && connection>15000");
    expect(await inspector.getText("#progress-text")).toMatch(/^[\d,]+ events, \d+ shown$/);
    await inspector.selectRow("DescribeConfigs");
    expect(await inspector.field("results").innerText()).toContain("element");
  },
);

/** Returns the bytes used by the page and its worker, including typed arrays. */
async function measureHeap({ page }: InspectorPage): Promise<number> {
  const session = await page.context().newCDPSession(page);
  const pageHeap = await session.send("Runtime.getHeapUsage") as Heap;
  const workerHeap = new Promise<Heap>((resolve) => {
    session.on("Target.receivedMessageFromTarget", ({ message }) => {
      const { id, result } = JSON.parse(message);
      if (id === 1) resolve(result);
    });
    session.on("Target.attachedToTarget", ({ sessionId }) => {
      const message = JSON.stringify({ id: 1, method: "Runtime.getHeapUsage" });
      void session.send("Target.sendMessageToTarget", { sessionId, message });
    });
  });
  const attach = { autoAttach: true, waitForDebuggerOnStart: false, flatten: false };
  await session.send("Target.setAutoAttach", attach);
  return getTotalSize(pageHeap) + getTotalSize(await workerHeap);
}

interface Heap {
  readonly usedSize: number;
  /** The memory of array buffers. Older versions of Chromium omit it. */
  readonly backingStorageSize?: number;
}

function getTotalSize({ usedSize, backingStorageSize = 0 }: Heap): number {
  return usedSize + backingStorageSize;
}
