// Tests that clearing an option which reveals data hides that data at once.

/// <reference lib="dom" />

import { readFileSync } from "node:fs";
import { expect } from "vitest";
import type { ExportFormat } from "../../../codec/tools/inspector/protocol.ts";
import { ApiKey } from "../../../codec/protocol/catalog/mod.ts";
import { utf8 } from "../../support/bytes.ts";
import { conversation, pcapFile } from "../../support/capture_writer.ts";
import { request } from "../cli/frames.ts";
import { browserTest, type InspectorPage, openInspector } from "./inspector_page.ts";
import { getLargeCapture, openPatientInspector } from "./large_capture.ts";
import { createRecordCapture } from "./record_capture.ts";

const PASSWORD = "hunter2";
const PASSWORD_HEX = "68 75 6e 74 65 72 32";
const LOGIN = pcapFile(conversation({
  requests: [request(ApiKey.SaslAuthenticate, 1, 1, { authBytes: utf8(`\0a\0${PASSWORD}`) })],
}));

/** Matches the password as text, or as hex with any separators. */
const SECRET = new RegExp(`${PASSWORD}|${PASSWORD_HEX.replaceAll(" ", "(?:\\s*|,\\s*0x)")}`);

/** Returns all text of the page, including that of hidden elements. */
function getAllText({ page }: InspectorPage): Promise<string> {
  return page.locator("main, dialog").allTextContents().then((texts) => texts.join());
}

async function selectLogin(inspector: InspectorPage): Promise<void> {
  await inspector.waitUntilFiltered();
  await inspector.selectRow("SaslAuthenticate");
  await inspector.field("authBytes").waitFor();
}

async function openLoginWithSecrets(): Promise<InspectorPage> {
  const inspector = await openInspector();
  await inspector.page.check("#show-secrets");
  await inspector.drop({ name: "login.pcap", bytes: LOGIN });
  await selectLogin(inspector);
  expect(await getAllText(inspector)).toMatch(SECRET);
  return inspector;
}

/** Clears an option, and goes back without applying the options. */
async function clearOption({ page }: InspectorPage, selector: string): Promise<void> {
  await page.click("#toggle-start");
  await page.uncheck(selector);
  await page.click("#toggle-start");
}

async function exportEvent(inspector: InspectorPage, format: ExportFormat): Promise<string> {
  return readFileSync(await (await inspector.export(format)).path(), "latin1");
}

browserTest("Clearing Show everything hides a secret in the page and in every export", async () => {
  const inspector = await openLoginWithSecrets();
  const formats = ["hex", "c", "typescript", "pcapng"] as const;
  for (const format of formats) expect(await exportEvent(inspector, format)).toMatch(SECRET);
  await clearOption(inspector, "#show-secrets");
  expect(await getAllText(inspector)).not.toMatch(SECRET);
  await selectLogin(inspector);
  expect(await getAllText(inspector)).not.toMatch(SECRET);
  for (const format of formats) expect(await exportEvent(inspector, format)).not.toMatch(SECRET);
});

browserTest("Clearing Show everything keeps a search from finding a secret", async () => {
  const inspector = await openInspector();
  const { page } = inspector;
  const configs = [{ name: "ssl.key.password", value: PASSWORD }];
  const requests = [request(ApiKey.IncrementalAlterConfigs, 1, 1, { resources: [{ configs }] })];
  const filter = `message.resources.configs.value=="${PASSWORD}"`;
  await page.check("#show-secrets");
  await inspector.drop({ name: "configs.pcap", bytes: pcapFile(conversation({ requests })) });
  await inspector.waitUntilRead();
  await inspector.applyFilter(filter);
  expect(await inspector.getRows()).toHaveLength(1);
  await clearOption(inspector, "#show-secrets");
  expect(await page.inputValue("#filter")).toBe("");
  await inspector.waitUntilRead();
  await inspector.applyFilter(filter);
  expect(await inspector.getRows()).toEqual([]);
});

browserTest("Clearing Show everything covers every file, whatever else is invalid", async () => {
  const inspector = await openLoginWithSecrets();
  const { page } = inspector;
  await inspector.drop({ name: "second.pcap", bytes: LOGIN });
  await page.locator("#source :checked", { hasText: "second" }).waitFor({ state: "attached" });
  await page.click("#toggle-start");
  await page.fill("#ports", "x");
  await page.fill("#limits", "y");
  await page.selectOption("#decode", "headers"); // It is not applied, so the fields stay.
  await page.uncheck("#show-secrets");
  await page.click("#toggle-start");
  for (const label of ["second.pcap", "login.pcap"]) {
    await page.selectOption("#source", { label });
    await selectLogin(inspector);
    expect(await getAllText(inspector)).not.toMatch(SECRET);
    expect(await inspector.getText("#verdict")).not.toContain("Only headers");
  }
});

browserTest(
  "Clearing Show everything waits for no worker, and drops a pending export",
  async () => {
    const inspector = await openLoginWithSecrets();
    const downloads: unknown[] = [];
    inspector.page.on("download", (download) => downloads.push(download));
    const text = await inspector.page.evaluate(async () => {
      document.querySelector<HTMLElement>("#export")!.click();
      document.querySelector<HTMLElement>("#menu [role=menuitem]")!.click();
      document.querySelector<HTMLElement>("#show-secrets")!.click();
      await Promise.resolve(); // The page has rendered, but no message of the worker has arrived.
      return document.querySelector("main")!.textContent;
    });
    expect(text).not.toMatch(SECRET);
    expect(text).not.toContain("SaslAuthenticate");
    await selectLogin(inspector);
    expect(await exportEvent(inspector, "c")).not.toMatch(SECRET);
    expect(downloads).toHaveLength(1);
  },
);

browserTest("Clearing Show everything covers a file that is still being read", async () => {
  const inspector = await openPatientInspector();
  const { page } = inspector;
  await page.check("#show-secrets");
  await page.setInputFiles("#file", getLargeCapture(200_000_000));
  await inspector.waitForText("#events [data-index='1'] .title", /./);
  await inspector.drop({ name: "login.pcap", bytes: LOGIN });
  await page.locator("#source :checked", { hasText: "login" }).waitFor({ state: "attached" });
  await page.selectOption("#source", { index: 0 });
  await inspector.waitForText("#progress-text", /^Reading/);
  expect(await page.isVisible("#secrets-sign")).toBe(true);
  await clearOption(inspector, "#show-secrets");
  expect(await page.isVisible("#secrets-sign")).toBe(false);
  await page.selectOption("#source", { label: "login.pcap" });
  await selectLogin(inspector);
  expect(await getAllText(inspector)).not.toMatch(SECRET);
});

for (const option of ["#show-records", "#show-secrets", "#record-reveal"]) {
  browserTest(`Clearing Show record contents hides what ${option} has shown`, async () => {
    const inspector = await openInspector();
    const { page } = inspector;
    const viewRecord = async () => {
      await inspector.selectRow("Produce v9");
      await page.click("text=View records…");
    };
    if (option !== "#record-reveal") await page.check(option);
    await inspector.drop({ name: "records.pcap", bytes: await createRecordCapture() });
    await viewRecord();
    if (option === "#record-reveal") await page.click(option);
    await inspector.waitForText("#record-parts", "order-1");
    expect(await page.isVisible("#record-secrets-sign")).toBe(option === "#show-secrets");
    await page.click("#record-close");
    expect(await page.isChecked("#show-records")).toBe(true);

    await clearOption(inspector, "#show-records");
    expect(await page.isChecked("#show-secrets")).toBe(false);
    await viewRecord();
    await inspector.waitForText("#record-parts", /«\d+ bytes»/);
    expect(await getAllText(inspector)).not.toContain("order-1");
  });
}

browserTest("A sign is in view for as long as an open file shows secrets", async () => {
  const inspector = await openInspector({ viewport: { width: 420, height: 700 } });
  const { page } = inspector;
  const sign = page.locator("#secrets-sign");
  await inspector.drop({ name: "login.pcap", bytes: LOGIN });
  await selectLogin(inspector);
  await page.click("#toggle-start");
  await page.check("#show-secrets");
  expect(await sign.isVisible()).toBe(false);
  await page.click("#reload");
  await selectLogin(inspector);
  await page.locator("#hex").scrollIntoViewIfNeeded();
  expect(await page.evaluate(() => scrollY)).toBeGreaterThan(0);
  expect(await sign.boundingBox({ timeout: 1_000 })).toMatchObject({ y: 0 });
  await page.click("#close-source");
  expect(await sign.isVisible()).toBe(false);
});
