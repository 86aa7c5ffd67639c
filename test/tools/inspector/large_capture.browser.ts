/// <reference lib="dom" />

import { existsSync, mkdirSync } from "node:fs";
import { expect, it } from "vitest";
import { writeBigCapture } from "./large_capture.ts";
import { BIG_FOLDER } from "./build_page.ts";
import { CAPTURES, type Inspector, inspector } from "./inspector_page.ts";

const BIG = `${BIG_FOLDER}/200-MB.pcap`;
const SIZE = 200_000_000;

/** The capture, made once; `build_page.ts` takes it away. */
function bigFile(): string {
  if (existsSync(BIG)) return BIG;
  mkdirSync(BIG_FOLDER, { recursive: true });
  writeBigCapture(BIG, `${CAPTURES}/tools.pcap`, SIZE);
  return BIG;
}

// Goals: first rows 0.5 s, index 10 s, heap 300 MB. A machine that is busy may take three times as long.
const LATE = 3;

it("U-30: 200 MB: rows at once, an index soon, little memory, all of it within reach", async () => {
  const it = await inspector();
  const { page } = it;
  const file = bigFile();
  const start = performance.now();
  await page.setInputFiles("#file", file);
  await page.waitForFunction(() =>
    document.querySelector("#frames [data-index='1'] .title")?.textContent !== ""
  );
  const first = performance.now() - start;
  await it.isRead();
  const indexed = performance.now() - start;
  const heap = await heapOf(it);
  console.log(
    `first rows ${(first / 1e3).toFixed(2)} s, index ${(indexed / 1e3).toFixed(1)} s, ` +
      `heap ${(heap / 1e6).toFixed(0)} MB, ${await it.text("#progress-text")}`,
  );
  expect(first).toBeLessThan(500 * LATE);
  expect(indexed).toBeLessThan(10_000 * LATE);
  expect(heap).toBeLessThan(300e6);

  await page.locator("#frames").press("End");
  await it.settled();
  expect(await it.text("#frames [aria-selected=true]")).toContain("connection closed");
  await page.locator("#frames").press("PageUp");
  await it.settled();
  await it.filter("DescribeConfigs && response && connection>15000");
  expect(await it.text("#progress-text")).toMatch(/^[\d,]+ events, \d+ shown$/);
  await it.choose("DescribeConfigs");
  expect(await it.field("results").innerText()).toContain("element");
  await it.end();
});

it("U-30: reading can be stopped, and what was read stays", async () => {
  const it = await inspector();
  const { page } = it;
  await page.setInputFiles("#file", bigFile());
  await page.waitForFunction(() =>
    document.querySelector("#frames [data-index='1'] .title")?.textContent !== ""
  );
  await page.click("#cancel");
  await it.isRead();
  const text = await it.text("#progress-text");
  const events = Number(/^Stopped: ([\d,]+) events/.exec(text)?.[1]?.replaceAll(",", ""));
  expect(events).toBeLessThan(400_000); // of 560,446
  await it.filter("ApiVersions && response");
  await it.choose("ApiVersions");
  expect(await it.field("apiKeys").innerText()).toContain("elements");
  await it.end();
});

it("U-30: a filter that reads the file again can be stopped, or replaced", async () => {
  const it = await inspector();
  const { page } = it;
  await page.setInputFiles("#file", bigFile());
  await it.isRead();
  await page.fill("#filter", 'message.results.configs.name=="log.dirs"');
  await page.press("#filter", "Enter");
  await page.waitForFunction(() =>
    document.querySelector("#progress-text")!.textContent!.startsWith("Filtering")
  );
  await it.filter("api==ApiVersions && response && id<100");
  expect(await it.text("#progress-text")).toMatch(/, \d{1,2} shown$/);
  await it.end();
});

/** What the page and its worker hold, objects and arrays, in bytes. */
async function heapOf({ page }: Inspector): Promise<number> {
  const session = await page.context().newCDPSession(page);
  const own = await session.send("Runtime.getHeapUsage") as Heap;
  const worker = new Promise<Heap>((resolve) => {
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
  return sizeOf(own) + sizeOf(await worker);
}

interface Heap {
  readonly usedSize: number;
  /** Memory of arrays, where the browser says it. */
  readonly backingStorageSize?: number;
}

function sizeOf({ usedSize, backingStorageSize = 0 }: Heap): number {
  return usedSize + backingStorageSize;
}
