/// <reference lib="dom" />

import { expect } from "vitest";
import { eventually } from "../../support/eventually.ts";
import { captureResponses, metadataLog, node, registerBroker } from "../cli/pod_fixtures.ts";
import { browserTest, openInspector, ORDERS_LOG, REGISTRATION_CAPTURE } from "./inspector_page.ts";

const LAPTOP = { viewport: { width: 1366, height: 768 } };

browserTest("Each option is on the same line as its label", async () => {
  const { page } = await openInspector(LAPTOP);
  const separated = await page.locator("#options label").evaluateAll((labels: HTMLLabelElement[]) =>
    labels.filter((label) =>
      label.control!.getBoundingClientRect().top >= label.getBoundingClientRect().bottom
    ).map((label) => label.textContent)
  );
  expect(separated).toEqual([]);
});

browserTest("A narrow window has no empty timeline above pasted bytes", async () => {
  const inspector = await openInspector({ viewport: { width: 380, height: 700 } });
  await inspector.paste("0000000a 00000007 00000000 001b");
  await inspector.waitForText("#events", "Heartbeat");
  expect(await inspector.page.isVisible("#timeline")).toBe(false);
});

for (const path of ["test/fixtures/captures/incidents/slow-handler.pcapng.gz", ORDERS_LOG]) {
  browserTest(`In a narrow window, the focus is visible after opening ${path}`, async () => {
    const inspector = await openInspector({ viewport: { width: 420, height: 700 } });
    await inspector.open(path);
    await inspector.waitUntilFiltered();
    const { y, height } = (await inspector.page.locator(":focus").boundingBox())!;
    expect(y).toBeGreaterThanOrEqual(0);
    expect(y + height).toBeLessThanOrEqual(700);
  });
}

browserTest("A pod is shown without expanding the tagged fields", async () => {
  const inspector = await openInspector(LAPTOP);
  await inspector.open(REGISTRATION_CAPTURE);
  await inspector.applyFilter("message.pod");
  await inspector.selectRow("BrokerRegistration");
  expect(await inspector.field("body").innerText()).toContain('pod="blue"');

  const brokers = [node(1, "main")];
  const message = {
    clusterId: "c",
    controllerId: 1,
    brokers,
    topics: [],
    throttleTimeMs: 0,
    errorCode: 0,
  };
  const bytes = captureResponses({ server: 1, apiKey: 3, version: 13, message });
  await inspector.drop({ name: "metadata.pcap", bytes });
  await inspector.selectRow(/←.*Metadata v13/);
  expect(await inspector.field("[0]").innerText()).toContain('pod="main"');
});

browserTest("A low chart has a number above 0 on its axis", async () => {
  const inspector = await openInspector(LAPTOP);
  // Text cannot be read from a canvas, so each one notes the last number on its vertical axis.
  await inspector.page.evaluate(() => {
    const { prototype } = CanvasRenderingContext2D;
    const { fillText } = prototype;
    prototype.fillText = function (text, x, y) {
      if (this.textAlign === "right") this.canvas.dataset["top"] = text;
      fillText.call(this, text, x, y);
    };
  });
  await inspector.open("test/fixtures/captures/incidents/rebalance-storm.pcap.gz");
  const readTops = () =>
    inspector.page.locator("canvas[data-top]")
      .evaluateAll((all) => all.map(({ dataset }) => dataset["top"]));
  await eventually(async () =>
    expect(await readTops()).toEqual(Array(4).fill(expect.stringMatching(/^[1-9]/)))
  );
});

browserTest("The filter says that it needs Enter until its text is applied", async () => {
  const inspector = await openInspector(LAPTOP);
  await inspector.open(REGISTRATION_CAPTURE);
  const hint = inspector.page.getByText("Press Enter to apply");
  expect(await hint.isVisible()).toBe(false);
  await inspector.page.fill("#filter", "error");
  expect(await hint.isVisible()).toBe(true);
  await inspector.page.press("#filter", "Enter");
  await hint.waitFor({ state: "hidden" });
});

browserTest("In a narrow window, the notes of a report wrap and its tables do not", async () => {
  const inspector = await openInspector({ viewport: { width: 380, height: 700 } });
  await inspector.drop({ name: "log", bytes: metadataLog(registerBroker(1, "canary-broker")) });
  await inspector.page.click("#tab-pods");
  const measure = async (hasText: string) =>
    (await inspector.page.locator("#panel-pods pre", { hasText }).boundingBox())!.width;
  expect(await measure("To audit canary placement")).toBeLessThan(380);
  expect(await measure("leaders")).toBeGreaterThan(380);
});
