// Opens each kind of pasted bytes under each masking option.

/// <reference lib="dom" />

import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { ApiKey } from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { eventually } from "../../support/eventually.ts";
import { concat, utf8 } from "../../support/bytes.ts";
import { request, response } from "../cli/frames.ts";
import { browserTest, type InspectorPage, openInspector } from "./inspector_page.ts";
import { createProduceRequest } from "./record_capture.ts";

const VALUE = "order-paid";
const PASSWORD = "hunter2";
const BATCH = encodePlainBatch({ records: [{ timestamp: 1n, value: utf8(VALUE) }] });
const PRODUCE = createProduceRequest(1, 1, BATCH);
const FETCH = response(ApiKey.Fetch, 12, 1, {
  responses: [{ topic: "orders", partitions: [{ records: BATCH }] }],
});
const LOGIN = request(ApiKey.SaslAuthenticate, 1, 1, { authBytes: utf8(`\0a\0${PASSWORD}`) });

const toHex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");

interface Paste {
  readonly bytes: Uint8Array;
  /** Matches the row to select. */
  readonly row: RegExp;
  readonly readAs?: string;
}

const WITH_RECORDS: Record<string, Paste> = {
  "a valid request": { bytes: PRODUCE, row: /Produce v9/ },
  "a request without its size prefix": { bytes: PRODUCE.subarray(4), row: /Produce v9/ },
  "a guessed response": { bytes: FETCH, row: /Fetch v12/ },
  "a named response": { bytes: FETCH, row: /Fetch v12/, readAs: "FetchResponse:12" },
  "a named body": { bytes: FETCH.subarray(9), row: /Fetch v12/, readAs: "FetchResponse:12" },
  "two responses": { bytes: concat(FETCH, FETCH), row: /Fetch v12/ },
  "a record batch": { bytes: BATCH, row: /1 record/ },
};

/** Only "Show everything" shows the text, because it is a secret or its frame is in doubt. */
const DOUBTFUL: Record<string, Paste & { readonly text: string }> = {
  "a guessed body": { bytes: FETCH.subarray(9), row: /Fetch v12/, text: VALUE },
  "a cut request": { bytes: PRODUCE.subarray(0, -2), row: /Produce v9/, text: VALUE },
  "a login without its size prefix": {
    bytes: LOGIN.subarray(4),
    row: /SaslAuthenticate v1/,
    text: PASSWORD,
  },
};

async function select(inspector: InspectorPage, { bytes, row, readAs }: Paste): Promise<void> {
  const { page } = inspector;
  const count = await page.locator("#source option").count();
  if (count > 0) await page.click("#toggle-start");
  await inspector.paste(toHex(bytes));
  await page.locator("#source option").nth(count).waitFor({ state: "attached" });
  await inspector.waitUntilFiltered();
  if (readAs) {
    await inspector.submit("#read-as", readAs);
    await eventually(async () => expect((await inspector.getRows()).join()).not.toMatch(/Read as/));
  }
  await page.locator("#events [data-index]", { hasText: row, hasNotText: "Read as" })
    .first().click();
  await inspector.waitForDetails();
  expect(await inspector.getText("#alert")).toBe("");
}

function expectInBytes({ page }: InspectorPage, text: string, isShown: boolean, name = text) {
  return eventually(async () => {
    const hex = (await page.locator("#hex .pairs [data-offset]").allTextContents()).join("");
    expect(hex).not.toBe("");
    expect(hex.replace(/\s/g, "").includes(toHex(utf8(text))), name).toBe(isShown);
  });
}

async function openViewer({ page }: InspectorPage): Promise<void> {
  await page.getByRole("button", { name: /^View record/ }).click();
  await page.locator("#record-parts .record-part").first().waitFor();
}

const readValues = ({ page }: InspectorPage) =>
  page.locator("#record-parts textarea").allTextContents();

for (const option of [undefined, "#show-records", "#show-secrets"]) {
  browserTest(`Each kind of pasted bytes opens with ${option ?? "everything masked"}`, async () => {
    const inspector = await openInspector();
    const { page } = inspector;
    if (option) await page.check(option);
    for (const [name, paste] of Object.entries(DOUBTFUL)) {
      await select(inspector, paste);
      await expectInBytes(inspector, paste.text, option === "#show-secrets", name);
    }
    for (const [name, paste] of Object.entries(WITH_RECORDS)) {
      await select(inspector, paste);
      await expectInBytes(inspector, VALUE, option !== undefined, name);
      await openViewer(inspector);
      expect(await readValues(inspector), name).toEqual(option ? [VALUE] : []);
      await page.keyboard.press("Escape");
    }
  });
}

browserTest("The viewer's button shows the records of a reading", async () => {
  const inspector = await openInspector();
  await select(inspector, WITH_RECORDS["a guessed response"]!);
  await openViewer(inspector);
  await inspector.page.click("#record-reveal");
  await eventually(async () => expect(await readValues(inspector)).toEqual([VALUE]));
  await expectInBytes(inspector, VALUE, true);
});

browserTest("The kept selection of another paste follows the masking options", async () => {
  const inspector = await openInspector();
  const { page } = inspector;
  await select(inspector, WITH_RECORDS["a valid request"]!);
  await select(inspector, WITH_RECORDS["a guessed response"]!);
  await openViewer(inspector);
  await page.click("#record-reveal");
  await page.click("#record-close");
  await page.selectOption("#source", { index: 0 });
  await inspector.waitForText("#details-title", "Produce");
  await expectInBytes(inspector, VALUE, true);

  await page.click("#toggle-start");
  await page.uncheck("#show-records");
  await page.click("#toggle-start");
  await page.selectOption("#source", { index: 1 });
  await inspector.waitForText("#details-title", "Fetch");
  await expectInBytes(inspector, VALUE, false);
  await openViewer(inspector);
  expect(await readValues(inspector)).toEqual([]);
});

browserTest("A Fetch response that was exported with its records opens with them", async () => {
  const inspector = await openInspector();
  await inspector.page.check("#show-records");
  await inspector.open("test/fixtures/captures/incidents/poison-pill.pcap.gz");
  await inspector.waitForDetails();
  const exported = readFileSync(await (await inspector.export("hex")).path());
  await openViewer(inspector);
  const total = await inspector.getText("#record-count");
  await inspector.page.click("#record-close");

  await inspector.drop({ name: "fetch.hex.txt", bytes: exported });
  await inspector.waitForText("#notices", "This is a guess");
  await openViewer(inspector);
  expect(await inspector.getText("#record-count")).toBe(total);
  expect(await readValues(inspector)).not.toEqual([]);
  await inspector.page.click("#record-close");
  expect(readFileSync(await (await inspector.export("hex")).path())).toEqual(exported);
});

browserTest("Pasted bytes have no connection to export", async () => {
  const inspector = await openInspector();
  for (const bytes of [PRODUCE, PRODUCE.subarray(0, -2)]) {
    await select(inspector, { bytes, row: /Produce v9/ });
    await inspector.page.click("#export");
    await inspector.page.getByRole("menuitem", { name: "pcapng" }).click();
    await inspector.waitForText("#alert", "no connection to export");
  }
});
