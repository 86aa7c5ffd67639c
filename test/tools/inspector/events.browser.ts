/// <reference lib="dom" />

import { readFileSync } from "node:fs";
import { expect } from "vitest";
import {
  browserTest,
  CAPTURES,
  type InspectorPage,
  LOGS,
  openInspector,
  REGISTRATION_CAPTURE,
} from "./inspector_page.ts";

const METADATA_LOG = `${LOGS}/single/__cluster_metadata-0/00000000000000000000.log`;

async function openRegistration(): Promise<InspectorPage> {
  const inspector = await openInspector();
  await inspector.open(REGISTRATION_CAPTURE);
  await inspector.showEvents();
  await inspector.selectRow("BrokerRegistration v4");
  return inspector;
}

browserTest(
  "Clicking a field highlights its bytes, and clicking a byte selects its field",
  async () => {
    const inspector = await openRegistration();
    await inspector.field("clusterId").click();
    expect(await inspector.getSelectedBytes()).toEqual(
      Array.from({ length: 23 }, (_, i) => 28 + i),
    );
    expect(await inspector.getText("#status")).toMatch(
      /^bytes 28–50 \(23\) · clusterId · compact string/,
    );
    await inspector.page.locator('#hex .pairs [data-offset="24"]').click();
    await inspector.waitForText("#tree [aria-selected=true]", "brokerId");
    expect(await inspector.getSelectedBytes()).toEqual([24, 25, 26, 27]);
    expect(await inspector.getText("#status")).toMatch(/^byte 24 \(0x18\) · body brokerId · int32/);
  },
);

browserTest("Going to a byte expands the ancestors of its field", async () => {
  const inspector = await openRegistration();
  expect(await inspector.field("maxSupportedVersion").count()).toBe(0);
  await inspector.submit("#goto", "0x71");
  const selected = inspector.page.locator("#tree [aria-selected=true]");
  await selected.filter({ hasText: "maxSupportedVersion" }).waitFor();
  expect(await selected.getAttribute("aria-level")).toBe("4");
  expect(await inspector.getText("#status")).toContain("features[0].maxSupportedVersion · int16");
});

browserTest(
  "Hovering over a field describes it, and length bytes are marked differently from values",
  async () => {
    const inspector = await openRegistration();
    await inspector.field("rack").hover();
    expect(await inspector.getText("#status")).toContain("rack · compact string");
    const roles = await inspector.page.locator("#hex .pairs").first().evaluate((row) =>
      [...row.children].map((byte) => byte.className.replace("byte", "").trim())
    );
    expect(roles.slice(0, 8)).toEqual([
      ...Array.from({ length: 4 }, () => "length"),
      ...Array.from({ length: 4 }, () => "value"),
    ]);
  },
);

browserTest("The status bar shows the versions and description of a field", async () => {
  const inspector = await openInspector();
  await inspector.open(`${CAPTURES}/describe.pcap`);
  await inspector.applyFilter("api==DescribeCluster && response");
  await inspector.selectRow("DescribeCluster v2");
  await inspector.field("header").dblclick();
  await inspector.field("correlationId").click();
  expect(await inspector.getText("#status")).toMatch(
    / · correlationId · int32 · \d+ · versions 0\+ · \w/,
  );
  await inspector.field("length").click();
  expect(await inspector.getText("#status")).not.toContain("version");
  await inspector.field("header").dblclick();
  await inspector.field("brokers").dblclick();
  await inspector.field("[0]").dblclick();
  await inspector.field("port").click();
  const port =
    /^bytes (\d+)–\d+ \(4\) · brokers\[0\]\.port · int32 · 19102 · versions 0\+ · The TCP port that the node advertises\./;
  const [, offset] = port.exec(await inspector.getText("#status")) ?? [];
  expect(offset).toBeDefined();
  await inspector.field("isFenced").click();
  expect(await inspector.getText("#status")).toContain(
    "· false · versions 2+ · Whether the broker is registered",
  );
  await inspector.submit("#goto", `${offset}`);
  await inspector.waitForText("#tree [aria-selected=true]", "port");
  expect(await inspector.getText("#status")).toContain("port · int32 · versions 0+ · The TCP port");
});

browserTest("A filter narrows the event list, and an invalid one shows an error", async () => {
  const inspector = await openRegistration();
  await inspector.applyFilter("api==BrokerRegistration && response");
  const rows = await inspector.getRows();
  expect(rows.length).toBeGreaterThan(5);
  expect(rows.filter((row) => !/← .*BrokerRegistration/.test(row))).toEqual([]);
  await inspector.applyFilter("message.errorCode==104");
  expect((await inspector.getRows()).join()).toContain("INCONSISTENT_CLUSTER_ID");
  await inspector.applyFilter("apo==Metadata");
  expect(await inspector.getText("#filter-error")).toMatch(
    /^Invalid filter, column 1: unknown field/,
  );
  expect(await inspector.page.getAttribute("#filter", "aria-invalid")).not.toBeNull();
  await inspector.page.click("#filter-clear");
  await inspector.waitForText("#progress-text", /^62 events$/);
});

browserTest("The context menu suggests filters for a field or an event", async () => {
  const inspector = await openRegistration();
  await inspector.field("rack").click({ button: "right" });
  await inspector.page.locator("#menu [role=menuitem]").first().click();
  expect(await inspector.page.inputValue("#filter")).toBe('message.rack=="r0"');
  await inspector.waitUntilFiltered();
  expect(await inspector.getRows()).toHaveLength(2);
  await inspector.page.click("#filter-clear");
  await inspector.waitUntilFiltered();
  await inspector.page.locator("#events [data-index]").nth(3).click({ button: "right" });
  await inspector.waitForText("#menu", "connection==1");
  await inspector.page.keyboard.press("Escape");
  expect(await inspector.page.isVisible("#menu")).toBe(false);
});

browserTest("The button and the j key jump between a request and its response", async () => {
  const inspector = await openRegistration();
  expect(await inspector.getText("#properties")).toContain("header v2 (flexible from v0)");
  await inspector.page.click("text=Go to response");
  await inspector.waitForText("#details-title", /^BrokerRegistration v4 response$/);
  expect(await inspector.getText("#events [aria-selected=true]")).toContain("←");
  await inspector.page.locator("#events").focus();
  await inspector.page.keyboard.press("j");
  await inspector.waitForText("#details-title", /^BrokerRegistration v4 request$/);
});

/** Returns the registration capture with an oversized length for the first cluster ID. */
function createCorruptCapture(): Uint8Array {
  const bytes = new Uint8Array(readFileSync(REGISTRATION_CAPTURE));
  const text = new TextEncoder().encode("a2Fma2Etd2lyZS10ZXN0MQ");
  const at = bytes.findIndex((_, i) => text.every((byte, n) => bytes[i + n] === byte));
  bytes[at - 1] = 0xff;
  bytes[at] = 0xff;
  return bytes;
}

browserTest(
  "A malformed frame is shown up to the error and does not affect other frames",
  async () => {
    const inspector = await openInspector();
    await inspector.drop({ name: "corrupt.pcap", bytes: createCorruptCapture() });
    await inspector.waitUntilRead();
    expect(await inspector.getText("#progress-text")).toBe("62 events");
    await inspector.selectRow("malformed");
    expect(await inspector.getText("#notices")).toMatch(
      /Cannot decode clusterId at byte \d+: expected .+, found/,
    );
    expect(await inspector.field("brokerId").innerText()).toContain("50");
    await inspector.page.locator("#notices button").first().click();
    await inspector.page.waitForFunction(() => document.querySelector("#hex .cursor") !== null);
    await inspector.page.locator("#events").focus();
    await inspector.page.keyboard.press("j");
    await inspector.waitForText("#details-title", /^BrokerRegistration v4 response$/);
  },
);

browserTest("A metadata log shows its records", async () => {
  const inspector = await openInspector();
  await inspector.open(METADATA_LOG);
  await inspector.selectRow("RegisterBrokerRecord");
  expect(await inspector.getText("#tree")).toMatch(/record offset \d+, RegisterBrokerRecord/);
  await inspector.page.locator("#tree [role=treeitem]", { hasText: "metadata" }).dblclick();
  await inspector.field("data").dblclick();
  await inspector.field("brokerId").click();
  expect(await inspector.getText("#status")).toMatch(
    /^brokerId · \d+ · versions 0\+ · The node ID of the broker/,
  );
  await inspector.applyFilter("record!=NoOpRecord");
  expect(await inspector.getText("#events")).toMatch(/^(?!.*NoOp).*RegisterBrokerRecord/);
});

browserTest(
  "A Produce request opens at its partition, whose records field has the batches",
  async () => {
    const inspector = await openInspector();
    await inspector.open(`${CAPTURES}/codecs.pcap`);
    await inspector.applyFilter("Produce && request && size>600");
    await inspector.selectRow("Produce v13");
    await inspector.field("records").dblclick();
    await inspector.page.locator("#tree [role=treeitem]", { hasText: "batch, magic 2" }).first()
      .dblclick();
    await inspector.field("crc").click();
    expect(await inspector.getText("#status")).toContain("(valid)");
    expect((await inspector.getSelectedBytes()).length).toBe(4);
  },
);

browserTest("A topic ID is shown with the name from an earlier Metadata response", async () => {
  const inspector = await openInspector();
  await inspector.open(`${CAPTURES}/codecs.pcap`);
  await inspector.applyFilter("Produce && request && size>600");
  await inspector.selectRow("Produce v13");
  expect(await inspector.field("topicId").innerText()).toMatch(/[\w-]{22} \([\w.-]+\)/);
});

for (
  const [format, name, content] of [
    ["hex", /\.hex\.txt$/, /^00 00 01 1b 00 3e 00 04/],
    ["c", /\.c$/, /unsigned char/],
    ["typescript", /\.ts$/, /new Uint8Array/],
    ["pcapng", /^connection-1\.pcapng$/, /^\n\r\r\n/],
  ] as const
) {
  browserTest(`The export menu saves a file in the ${format} format`, async () => {
    const inspector = await openRegistration();
    const download = await inspector.export(format);
    expect(download.suggestedFilename()).toMatch(name);
    const path = await download.path();
    expect(readFileSync(path, "latin1")).toMatch(content);
    if (format === "pcapng") {
      await inspector.drop({ name: "exported.pcapng", bytes: readFileSync(path) });
      await inspector.waitForText("#events", /BrokerRegistration/);
    }
  });
}

browserTest("A row shows the CLI's text, and the tree opens a member's assignment", async () => {
  const inspector = await openInspector();
  await inspector.open(`${CAPTURES}/group-classic.pcap`);
  await inspector.applyFilter("SyncGroup && response && group==billing && time<4");
  const rows = await inspector.getRows();
  expect(rows.length).toBe(1);
  expect(rows[0]).toMatch(/member-1.*721\.504 ms.*group=billing generation=1 .*orders-none-0/);
  await inspector.selectRow("SyncGroup v5");
  await inspector.waitForText("#tree", "ConsumerProtocolAssignment");
  await inspector.field("assignedPartitions").dblclick();
  await inspector.field("[0]").dblclick();
  await inspector.waitForText("#tree", '"orders-none"');
});
