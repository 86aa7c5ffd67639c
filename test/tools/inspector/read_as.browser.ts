/// <reference lib="dom" />

import { expect } from "vitest";
import { ApiKey } from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { utf8 } from "../../support/bytes.ts";
import { eventually } from "../../support/eventually.ts";
import { fromHex } from "../../support/hex.ts";
import { response } from "../cli/frames.ts";
import { browserTest, openInspector, REGISTRATION_CAPTURE } from "./inspector_page.ts";
import { createProduceRequest } from "./record_capture.ts";

/** It fits Heartbeat and several other responses. */
const SHORT_RESPONSE = "0000000a 00000007 00000000 001b";
const NO_MESSAGE = `0000005a ${"c8".repeat(20)}`;

browserTest('"Read as" chooses a reading, and clearing it brings the guesses back', async () => {
  const inspector = await openInspector();
  await inspector.paste(SHORT_RESPONSE);
  await inspector.waitForText("#events", '"Read as"');
  const guesses = await inspector.getRows();
  expect(guesses.join()).not.toContain("--as");
  expect(await inspector.getText("#read-as-form")).toContain("may reveal a secret");

  await inspector.submit("#read-as", " HeartbeatResponse:3 ");
  await inspector.waitForText("#details-title", "Heartbeat v3 response");
  expect(await inspector.getRows()).toHaveLength(2);
  expect(await inspector.field("errorCode").innerText()).toContain("REBALANCE_IN_PROGRESS");
  await inspector.applyFilter("message.errorCode==27");
  expect(await inspector.getRows()).toEqual([expect.stringContaining("Heartbeat v3")]);

  await inspector.submit("#read-as", "");
  await inspector.waitForText("#events", '"Read as"');
  expect(await inspector.getRows()).toEqual(guesses);
});

browserTest('"Read as" reports an unknown name or version, and keeps the readings', async () => {
  const inspector = await openInspector();
  await inspector.paste(SHORT_RESPONSE);
  const guesses = await inspector.getRows();
  await inspector.submit("#read-as", "HeartbeatRespones");
  await inspector.waitForText("#read-as-error", /Invalid "Read as".*such as HeartbeatResponse/);
  await inspector.submit("#read-as", "HeartbeatResponse:99");
  await inspector.waitForText("#read-as-error", "with a version from 0 to");
  expect(await inspector.getRows()).toEqual(guesses);

  await inspector.submit("#read-as", "HeartbeatResponse");
  await inspector.page.locator("#read-as-error").waitFor({ state: "hidden" });
});

browserTest("A body alone has no header, and its guess says how to see the fields", async () => {
  const inspector = await openInspector();
  await inspector.paste("00000001 00000001 0007 6b61666b612d31 00002384 ffff 00000001 00000000");
  await inspector.waitForText("#notices", 'type MetadataResponse:1 into "Read as"');
  expect(await inspector.getText("#details")).not.toMatch(/correlation ID|v-1|Show everything/);
});

browserTest('A masked guess advises "Read as" only if that shows its body', async () => {
  const batch = encodePlainBatch({ records: [{ timestamp: 1n, value: utf8("order-paid") }] });
  const brokers = [1, 2].map((nodeId) => ({ nodeId, host: `kafka-${nodeId}`, port: 9092 }));
  const cases = [
    [createProduceRequest(1, 1, batch).subarray(0, -10), "ProduceRequest:9", false],
    [response(ApiKey.Metadata, 12, 7, { brokers }).subarray(0, -2), "MetadataResponse:12", true],
  ] as const;
  for (const [bytes, name, helps] of cases) {
    const inspector = await openInspector();
    await inspector.paste(Buffer.from(bytes).toString("hex"));
    await inspector.waitForText("#notices", "The body is masked");
    expect(await inspector.getText("#notices")).toContain(helps ? "Read as" : "Show everything");
    await inspector.submit("#read-as", name);
    await inspector.waitForText("#notices", /^(?!.*This is a guess).*is masked/);
    expect((await inspector.getText("#notices")).includes("The body is masked")).toBe(!helps);
  }
});

browserTest("Each paste keeps its selected row, field and bytes", async () => {
  const inspector = await openInspector();
  const { page } = inspector;
  await inspector.paste(SHORT_RESPONSE);
  await inspector.selectRow("Heartbeat");
  await inspector.field("errorCode").click();
  await page.click("#toggle-start");
  await inspector.paste("0000000b 0012 0000 00000007 0001 61");
  await inspector.selectRow("ApiVersions");
  for (const [index, title] of ["Heartbeat", "ApiVersions", "Heartbeat"].entries()) {
    await page.selectOption("#source", { index: index % 2 });
    await inspector.waitForText("#events [aria-selected=true]", title);
    await inspector.waitForText("#details-title", title);
  }
  expect(await inspector.getText("#tree [aria-selected=true]")).toContain("errorCode");
  await eventually(async () => expect(await inspector.getSelectedBytes()).toEqual([12, 13]));
});

browserTest("A masked size prefix is not shown as a number", async () => {
  const inspector = await openInspector();
  await inspector.paste(
    "00000027 00000007 00000001 00000001 0007 6b61666b612d31 00002384 ffff 00000001 00000000",
  );
  await inspector.waitForText("#notices", "the size prefix is 39, not 35");
  expect(await inspector.field("length").innerText()).toContain("redacted");
});

browserTest("Bytes that fit no message stay open, so that they can be named", async () => {
  const inspector = await openInspector();
  await inspector.paste(NO_MESSAGE);
  await inspector.waitForText("#alert", /No Kafka message fits.*"Read as"/);
  await inspector.page.keyboard.type("MetadataResponse:1\n");
  await inspector.waitForText("#details-title", "Metadata v1 response");
  expect(await inspector.getText("#notices")).toContain("Cannot decode brokers");
  expect(await inspector.getText("#alert")).toBe("");
});

browserTest("Each source has its own name, and a capture has none", async () => {
  const inspector = await openInspector();
  const { page } = inspector;
  await inspector.drop({ name: "response.bin", bytes: fromHex(SHORT_RESPONSE) });
  await inspector.submit("#read-as", "HeartbeatResponse:3");
  await inspector.waitForText("#details-title", "Heartbeat v3 response");
  await inspector.open(REGISTRATION_CAPTURE);
  expect(await page.isVisible("#read-as")).toBe(false);

  await page.click("#toggle-start");
  await page.click("#reload");
  await inspector.waitUntilRead();
  expect(await inspector.getText("#alert")).toBe("");
  await page.selectOption("#source", { label: "response.bin" });
  await inspector.waitForText("#events", "Heartbeat v3");
  expect(await inspector.getRows()).toHaveLength(1);
  expect(await page.inputValue("#read-as")).toBe("HeartbeatResponse:3");
});
