/// <reference lib="dom" />

import { expect } from "vitest";
import { ApiKey } from "../../../codec/protocol/catalog/constants.ts";
import { conversation, pcapFile } from "../../support/capture_writer.ts";
import { request, response } from "../cli/frames.ts";
import { browserTest, type InspectorPage, openInspector } from "./inspector_page.ts";
import { createRecordCapture, ORDER_JSON } from "./record_capture.ts";

const INCIDENTS = "test/fixtures/captures/incidents";

/** Returns the words in table cells that are broken across lines. */
function findBrokenWords({ page }: InspectorPage): Promise<string[]> {
  return page.locator("table:visible").evaluateAll((tables) =>
    tables.flatMap((table) => {
      const broken: string[] = [];
      const walker = document.createTreeWalker(table.querySelector("tbody")!, NodeFilter.SHOW_TEXT);
      while (walker.nextNode()) {
        for (const { 0: word, index } of walker.currentNode.textContent!.matchAll(/\S+/g)) {
          const range = new Range();
          range.setStart(walker.currentNode, index);
          range.setEnd(walker.currentNode, index + word.length);
          const lines = new Set([...range.getClientRects()].map(({ top }) => top));
          if (lines.size > 1) broken.push(word);
        }
      }
      return broken;
    })
  );
}

browserTest(
  "The waterfall marks unanswered requests and errors, and opens their frames",
  async () => {
    const inspector = await openInspector();
    const { page } = inspector;
    await inspector.open(`${INCIDENTS}/frozen-broker.pcap.gz`);
    await inspector.applyFilter("connection==0");
    await page.click("#tab-connections");
    await page.click("#connections [data-index='3']");
    await inspector.waitForText(
      "#waterfall-title",
      /^Connection 3: .* up to 11 in flight, 10 without/,
    );
    await page.press("#waterfall", "End");
    await inspector.waitForText("#waterfall [aria-selected=true]", "no response");
    expect(await page.locator("#waterfall .unanswered").count()).toBe(10);
    await page.click("#waterfall [aria-selected=true]");
    await page.locator("#events:focus").waitFor();
    await inspector.waitForText("#events [aria-selected=true]", /^126/);
    await page.click("#tab-connections");
    await inspector.waitForText("#waterfall [aria-selected=true]", /^126/);

    await inspector.drop(`${INCIDENTS}/too-large.pcap.gz`);
    await inspector.waitForText("#waterfall-title", /^Connection 0: /);
    await inspector.waitUntilRead();
    await page.click("#connections .sort:text-is('Bytes')");
    await page.locator("#waterfall .error", { hasText: "MESSAGE_TOO_LARGE" }).first().click();
    await inspector.waitForText("#tree [aria-selected=true]", /errorCode.*MESSAGE_TOO_LARGE/);
    expect(await inspector.getSelectedBytes()).toHaveLength(2);
  },
);

browserTest("The waterfall scrolls through 100,000 requests", async () => {
  // Each packet has 20 frames.
  const repeat = (frame: Uint8Array, idOffset: number) =>
    Array.from({ length: 5_000 }, (_, n) => {
      const chunk = Buffer.concat(Array.from({ length: 20 }, () => frame));
      for (let i = 0; i < 20; i++) chunk.writeInt32BE(n * 20 + i, i * frame.length + idOffset);
      return chunk;
    });
  const buffer = Buffer.from(pcapFile(conversation({
    requests: repeat(request(ApiKey.Heartbeat, 4, 0, {}), 8),
    responses: repeat(response(ApiKey.Heartbeat, 4, 0, {}), 4),
  })));
  const inspector = await openInspector();
  const { page } = inspector;
  page.setDefaultTimeout(100_000);
  await page.setInputFiles("#file", { name: "long.pcap", mimeType: "", buffer });
  await inspector.waitUntilRead();
  await page.click("#tab-connections");
  await inspector.waitForText(
    "#waterfall-title",
    "100,000 requests in 1.000 s, up to 20 in flight",
  );
  await page.press("#waterfall", "End");
  const bar = page.locator("#waterfall [data-index='99999'] .bar");
  await bar.waitFor();
  expect((await bar.boundingBox())!.width).toBeGreaterThan(100);
  expect(await page.locator("#waterfall [data-index]").count()).toBeLessThan(50);
});

browserTest("Lists and tables can be sorted, and no table breaks a name or number", async () => {
  const inspector = await openInspector({ viewport: { width: 1_440, height: 900 } });
  const { page } = inspector;
  await inspector.open(`${INCIDENTS}/frozen-broker.pcap.gz`);
  await page.locator("#events .sort").first().focus();
  for (let i = 0; i < 8; i++) await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await inspector.waitForText("#events [aria-sort=descending]", "Latency");
  await inspector.waitForText("#events [data-index='0'][aria-selected=true] .latency", /^\d{4}\./);
  await page.keyboard.press("Space");
  await inspector.waitForText("#events [aria-sort=ascending]", "Latency");
  await inspector.waitForText("#events [data-index='0'] .latency", /^0\./);
  await inspector.waitForDetails();
  const selected = await inspector.getText("#events [aria-selected=true]");
  await page.keyboard.press("Enter");
  await inspector.waitForText("#events [aria-selected=true]:not([data-index='0'])", "ms");
  expect(await inspector.getText("#events [aria-selected=true]")).toBe(selected);
  expect(await page.locator("#events [aria-sort]").count()).toBe(0);

  const expectDescending = async (selector: string) => {
    const texts = await page.locator(selector).allInnerTexts();
    const numbers = texts.filter(Boolean).map((text) => Number(text.replaceAll(",", "")));
    expect(texts.join(" ")).toMatch(/\d,\d{3}/);
    expect(numbers).toEqual(numbers.toSorted((a, b) => b - a));
  };
  await page.click("#tab-connections");
  await page.locator("#connections [data-index='0']").waitFor();
  await page.click("#connections .sort:text-is('Bytes')");
  await expectDescending("#connections [data-index] > :nth-child(8)");
  await page.click("#tab-summary");
  await page.click("#panel-summary .sort:text-is('Max (ms)')");
  await expectDescending("[aria-label='APIs and versions'] td:nth-child(8)");

  for (const width of [1_440, 420]) {
    await page.setViewportSize({ width, height: 900 });
    for (const tab of ["overview", "groups", "summary"]) {
      await page.click(`#tab-${tab}`);
      await page.locator(`#panel-${tab} td`).first().waitFor();
      expect([width, tab, ...await findBrokenWords(inspector)]).toEqual([width, tab]);
    }
  }
});

browserTest(
  "Panes can be resized, and the record viewer shows and copies a whole value",
  async () => {
    const inspector = await openInspector({ permissions: ["clipboard-read", "clipboard-write"] });
    const { page } = inspector;
    await inspector.drop({ name: "records.pcap", bytes: await createRecordCapture() });
    await inspector.selectRow("Produce v9");

    const measure = async (selector: string) => (await page.locator(selector).boundingBox())!;
    const { x, y } = await measure("[aria-controls=details]");
    await page.mouse.move(x + 3, y + 50);
    await page.mouse.down();
    await page.mouse.move(403, y + 50);
    await page.mouse.up();
    expect((await measure("#details")).width).toBeCloseTo(400, -1);
    const { height } = await measure("#events");
    await page.press("[aria-controls=events]", "Home");
    await page.keyboard.press("ArrowDown");
    await page.locator("[aria-controls=events][aria-valuenow='15']").waitFor();
    await page.keyboard.press("Enter");
    expect((await measure("#events")).height).toBe(height);

    await page.click("text=View records…");
    await inspector.waitForText("#record-parts", /«\d+ bytes»/);
    expect(await page.content()).not.toContain("order-1");
    await page.click("#record-reveal");
    const value = page.locator("textarea[aria-label=Value]");
    expect(await value.inputValue()).toMatch(/^\{\n {2}"id": 9007199254740993,\n.* end",\n/);
    expect(await page.isChecked("#show-records")).toBe(true);
    await page.uncheck("#record-indent");
    await inspector.waitForText("#record-parts textarea", /^\{"id"/);
    await page.click("[aria-label='Copy Value']");
    await inspector.waitForText("#record-parts", "Copied.");
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(ORDER_JSON);
    await page.click("#record-next");
    await inspector.waitForText("#record-parts", "binary, schema ID 7, 45 bytes");
    await page.keyboard.press("Escape");
    await page.locator("#record-dialog").waitFor({ state: "hidden" });
    await page.locator("#tree:focus").waitFor();
  },
);
