/// <reference lib="dom" />

import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { expect } from "vitest";
import { eventually } from "../../support/eventually.ts";
import { browserTest, LOGS, openInspector, REGISTRATION_CAPTURE } from "./inspector_page.ts";

browserTest("An empty list explains itself", async () => {
  const inspector = await openInspector();
  await inspector.drop("test/fixtures/captures/tunnels/pktmon-raw.pcap");
  await inspector.waitForText("#empty-notice", /Found no Kafka messages.*not IP/s);
  await inspector.drop(REGISTRATION_CAPTURE);
  await inspector.waitForText("#progress-text", /^62 events$/);
  expect(await inspector.getText("#empty-notice")).toBe("");
  await inspector.submit("#filter", "refused");
  await inspector.waitForText("#empty-notice", "The filter matched none of the 62 events.");
});

browserTest("A truncated gzip file is reported", async () => {
  const inspector = await openInspector();
  const bytes = gzipSync(readFileSync(REGISTRATION_CAPTURE)).subarray(0, -100);
  await inspector.drop({ name: "cut.pcap.gz", bytes });
  await inspector.waitForText("#alert", "truncated");
  expect(await inspector.getText("#alert")).toContain(
    "cut.pcap.gz: The rest of the file is unread",
  );
});

browserTest("A gzip file with several members gets the advice to use gunzip", async () => {
  const inspector = await openInspector();
  const whole = readFileSync(REGISTRATION_CAPTURE);
  const halves = [whole.subarray(0, whole.length >> 1), whole.subarray(whole.length >> 1)];
  const bytes = Buffer.concat(halves.map((half) => gzipSync(half)));
  await inspector.drop({ name: "joined.pcap.gz", bytes });
  await inspector.waitForText("#alert", "gunzip");
  expect(await inspector.getText("#alert")).toContain("The rest of the file is unread");
});

browserTest("A file of which nothing can be read is called damaged", async () => {
  const inspector = await openInspector();
  const whole = readFileSync(REGISTRATION_CAPTURE);
  const files = { "cut.pcap": whole.subarray(0, 50), "cut.gz": gzipSync(whole).subarray(0, 12) };
  for (const [name, bytes] of Object.entries(files)) {
    await inspector.drop({ name, bytes });
    await inspector.waitForText("#alert", `${name}: The file is damaged, and nothing of it`);
  }
});

browserTest("A text file in UTF-16 is read", async () => {
  const inspector = await openInspector();
  const bytes = Buffer.from("\ufeff0000000b 0012 0000 00000001 0001 61\r\n", "utf16le");
  await inspector.drop({ name: "request.hex", bytes });
  await inspector.waitUntilRead();
  expect((await inspector.getRows()).join("\n")).toContain("ApiVersions");
});

browserTest("Limits can be changed", async () => {
  const inspector = await openInspector();
  await inspector.page.fill("#limits", "frameByte=100");
  await inspector.page.focus("#ports");
  expect(await inspector.getText("#limits-error")).toContain("Did you mean frameBytes?");
  await inspector.page.fill("#limits", "frameBytes=100");
  await inspector.page.focus("#ports");
  await inspector.drop(REGISTRATION_CAPTURE);
  await inspector.showEvents();
  await inspector.waitForText("#events", "limits.frameBytes");
});

browserTest("The topic of a log segment is detected, and can be overridden", async () => {
  const inspector = await openInspector();
  await inspector.drop(`${LOGS}/__consumer_offsets-1/00000000000000000000.log`);
  await inspector.waitForText("#events", /OffsetCommit|Group/);
  await inspector.page.click("#toggle-start");
  await inspector.page.selectOption("#topic", "application");
  await inspector.page.click("#reload");
  await inspector.waitForText("#events .title", /^record$/);
  expect(await inspector.getText("#events")).not.toMatch(/OffsetCommit|Group/);
});

browserTest("A filter or search by name points out a topic that is known only by ID", async () => {
  const id = "be2iomf1TyiKH1V2TFv_UA";
  const inspector = await openInspector();
  await inspector.open("test/fixtures/captures/incidents/write-denied-topic-id.pcap.gz");
  const readNotice = () => inspector.getText("#empty-notice");
  for (const filter of ["topic==orders", "orders"]) {
    await inspector.applyFilter(filter);
    await eventually(async () =>
      expect(await readNotice()).toMatch(new RegExp(`known only by ID.*${id}`))
    );
    await inspector.applyFilter(`topic==${id}`);
    await eventually(async () => expect(await readNotice()).toBe(""));
  }
});
