/// <reference lib="dom" />

import { readFileSync } from "node:fs";
import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { type AddressInfo, createServer } from "node:net";
import { gzipSync } from "node:zlib";
import { expect } from "vitest";
import { ApiKey } from "kafka-wire/messages";
import { conversation, pcapFile } from "../../support/capture_writer.ts";
import { fromHex } from "../../support/hex.ts";
import { request, response } from "../cli/frames.ts";
import {
  browserTest,
  CAPTURES,
  JUNK_FILE,
  openInspector,
  ORDERS_LOG,
  PAGE_FILE,
  REGISTRATION_CAPTURE,
} from "./inspector_page.ts";

browserTest("A dropped capture is listed event by event", async () => {
  const inspector = await openInspector();
  expect(await inspector.getText(".privacy")).toContain("Nothing is uploaded");
  await inspector.drop(REGISTRATION_CAPTURE);
  await inspector.waitUntilRead();
  await inspector.showEvents();
  const rows = await inspector.getRows();
  expect(rows[4]).toMatch(
    /^5 [\d:.]{12} 0\.\d{6} pod-probe → \S+ BrokerRegistration v4 1 287 brokerId=\d+ listeners=/,
  );
  expect(await inspector.getText("#progress-text")).toBe("62 events");
});

browserTest("Each open file keeps its own filter", async () => {
  const inspector = await openInspector();
  await inspector.drop(REGISTRATION_CAPTURE, `${CAPTURES}/fenced.pcap`);
  await inspector.waitUntilRead();
  const names = await inspector.page.locator("#source option").allInnerTexts();
  expect(names).toEqual(["pod-registration.pcap", "fenced.pcap"]);
  await inspector.page.selectOption("#source", { label: "fenced.pcap" });
  await inspector.waitForText("#progress-text", /^92 events$/);
  await inspector.applyFilter("DescribeCluster");
  await inspector.page.selectOption("#source", { label: "pod-registration.pcap" });
  expect(await inspector.page.inputValue("#filter")).toBe("");
  await inspector.page.click("#close-source");
  expect(await inspector.page.inputValue("#filter")).toBe("DescribeCluster");
});

browserTest("The example button opens the embedded capture", async () => {
  const inspector = await openInspector();
  await inspector.page.click("#example");
  await inspector.waitUntilRead();
  await inspector.selectRow("BrokerRegistration v4");
  expect(await inspector.getText("#details-title")).toBe("BrokerRegistration v4 request");
});

browserTest("Pasted hex is decoded, including a null client ID and a null array", async () => {
  const inspector = await openInspector();
  await inspector.paste("00 00 00 0e 00 03 00 01 # Metadata v1\n00 00 00 07 ff ff ff ff ff ff");
  await inspector.waitUntilRead();
  expect((await inspector.getRows()).join("\n")).toContain("Read the text as hexadecimal");
  await inspector.selectRow("Metadata v1");
  expect(await inspector.field("topics").innerText()).toContain("null");
  expect(await inspector.getText("#properties")).toContain("client ID null");
});

browserTest(
  "Unrecognised files, empty files and unrecognised text each show an error",
  async () => {
    const inspector = await openInspector();
    const junk = Uint8Array.from({ length: 3_000 }, (_, i) => (i * i * 31 + 7 * i + 131) % 256);
    await inspector.drop({ name: "picture.bin", bytes: junk });
    await inspector.waitForText("#alert", /./);
    expect(await inspector.getText("#alert")).toMatch(
      /^picture\.bin: expected a packet capture.+/,
    );
    await inspector.drop({ name: "nothing.pcap", bytes: new Uint8Array(0) });
    await inspector.waitForText("#alert", /nothing/);
    expect(await inspector.getText("#alert")).toBe("nothing.pcap: The file is empty.");
    await inspector.paste("what is this?");
    await inspector.waitForText("#alert", /pasted/);
    expect(await inspector.getText("#alert")).toMatch(/^pasted text: (line 1|it is text)/);
  },
);

browserTest("A truncated capture is shown with a warning", async () => {
  const inspector = await openInspector();
  const whole = readFileSync(REGISTRATION_CAPTURE);
  await inspector.drop({ name: "truncated.pcap", bytes: whole.subarray(0, 6_000) });
  await inspector.waitUntilRead();
  await inspector.applyFilter("warning");
  expect((await inspector.getRows()).join("\n")).toMatch(/warning The file is truncated/);
});

browserTest("A gzipped capture is decompressed, even if it is truncated", async () => {
  const inspector = await openInspector();
  const gzipped = gzipSync(readFileSync(`${CAPTURES}/fenced.pcap`));
  await inspector.drop({ name: "fenced.pcap.gz", bytes: gzipped });
  await inspector.waitUntilRead();
  expect(await inspector.getText("#progress-text")).toBe("92 events");
  await inspector.drop({ name: "half.pcap.gz", bytes: gzipped.subarray(0, gzipped.length / 2) });
  await inspector.page.waitForFunction(() => {
    const text = document.querySelector("#progress-text")!.textContent!;
    return /^\d+ events$/.test(text) && text !== "92 events";
  });
});

browserTest("SASL secrets are redacted by default and again after a page reload", async () => {
  const inspector = await openInspector();
  await inspector.open(`${CAPTURES}/sasl.pcap`);
  const selectSaslRequest = async () => {
    await inspector.applyFilter("SaslAuthenticate && request");
    await inspector.selectRow("SaslAuthenticate");
    return await inspector.page.content();
  };
  const redactedHtml = await selectSaslRequest();
  expect(await inspector.field("authBytes").innerText()).toMatch(/«\d+ bytes»/);
  expect(await inspector.page.locator("#hex").innerText()).toContain("**");
  await inspector.page.click("#toggle-start");
  await inspector.page.check("#show-secrets");
  await inspector.page.click("#reload");
  await inspector.waitUntilRead();
  await selectSaslRequest();
  const [, secret] = /([0-9a-f]{2}(?: [0-9a-f]{2}){7})/.exec(
    await inspector.field("authBytes").innerText(),
  )!;
  expect(redactedHtml).not.toContain(secret);
  await inspector.page.reload();
  expect(await inspector.page.isChecked("#show-secrets")).toBe(false);
});

browserTest("Record data is redacted in both the field tree and the hex view", async () => {
  const inspector = await openInspector();
  await inspector.open(ORDERS_LOG);
  await inspector.page.locator("#events [data-index='1']").click();
  await inspector.waitForDetails();
  expect(await inspector.field("value").innerText()).toMatch(/«\d+ bytes»/);
  const bytes = await inspector.page.locator("#hex .pairs").allInnerTexts();
  expect(bytes.slice(4).join("").replace(/[*\s]/g, "")).toBe("");
});

browserTest("Record contents can be shown while credentials stay masked", async () => {
  const inspector = await openInspector();
  await inspector.page.check("#show-records");
  await inspector.open(ORDERS_LOG);
  await inspector.page.locator("#events [data-index='1']").click();
  await inspector.waitForDetails();
  expect(await inspector.field("value").innerText()).not.toMatch(/«\d+ bytes»/);

  // A PLAIN token with the password hunter2-hunter2, sent where a request is due.
  await inspector.page.click("#toggle-start");
  const bytes = fromHex(
    "0000000b00120000000000000001630000001200110001000000010001630005504c41494e" +
      "000000160041646d696e0068756e746572322d68756e74657232",
  );
  await inspector.drop({ name: "stream.bin", bytes });
  await inspector.selectRow("not a request header");
  await inspector.waitForText("#hex", "**");
  const text = await inspector.getText("#workspace");
  expect(text).toContain("The body is masked because it could contain a secret.");
  expect(text).not.toMatch(/hunter|68 ?75 ?6e/);
});

browserTest("A raw TCP stream of requests is decoded", async () => {
  const inspector = await openInspector();
  const request = [0, 0, 0, 14, 0, 3, 0, 1, 0, 0, 0, 7, 255, 255, 255, 255, 255, 255];
  await inspector.drop({ name: "stream.bin", bytes: Uint8Array.from([...request, ...request]) });
  await inspector.waitUntilRead();
  await inspector.selectRow("Metadata v1");
  await inspector.field("topics").click();
  expect(await inspector.getSelectedBytes()).toEqual([14, 15, 16, 17]);
});

browserTest("An unreadable file does not affect files that are dropped with it", async () => {
  const inspector = await openInspector();
  await inspector.drop(
    JUNK_FILE,
    REGISTRATION_CAPTURE,
  );
  await inspector.waitForText("#alert", /./);
  await inspector.waitUntilRead();
  expect(await inspector.getText("#alert")).toMatch(/^junk\.bin: expected a packet capture/);
  expect(await inspector.getText("#progress-text")).toBe("62 events");
  expect(await inspector.page.locator("#source option").allInnerTexts()).toEqual([
    "pod-registration.pcap",
  ]);
});

browserTest(
  "The content security policy blocks network access from the page and the worker",
  async () => {
    const connections: unknown[] = [];
    const server = createServer((socket) => connections.push(socket.destroy())).listen(
      0,
      "127.0.0.1",
    );
    await once(server, "listening");
    const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    const inspector = await openInspector();
    await inspector.open(REGISTRATION_CAPTURE);
    const connect = async (address: string) => {
      await fetch(`http://${address}/`).catch(() => {});
      await new Promise((done) => {
        const socket = new WebSocket(`ws://${address}/`);
        socket.onopen = socket.onerror = done;
      }).catch(() => {});
    };
    await inspector.page.evaluate(connect, address);
    await inspector.page.workers()[0]!.evaluate(connect, address);
    await inspector.page.evaluate((address) => {
      const image = new Image();
      image.src = `http://${address}/a.png`;
      document.body.append(image);
    }, address);
    await inspector.page.waitForTimeout(200);
    expect(connections).toEqual([]);
    expect(inspector.errors.filter((text) => /Content Security Policy/.test(text)).length)
      .toBeGreaterThan(2);
    server.close();
  },
  { allowErrors: true },
);

browserTest(
  "Invisible characters from a capture or a file name are escaped everywhere",
  async () => {
    const name = "a\u001b[2J\u202e\nb";
    const escaped = "a\\u001b[2J\\u202e\\u000ab";
    const metadata = { clusterId: name, brokers: [{ host: name, rack: name }], topics: [{ name }] };
    const bytes = pcapFile(conversation({
      requests: [
        request(ApiKey.Metadata, 12, 1, { topics: [{ name }] }, name),
        request(ApiKey.JoinGroup, 9, 2, { groupId: name, protocolType: name }, name),
        request(ApiKey.Heartbeat, 4, 3, { groupId: name, memberId: name }, name),
      ],
      responses: [
        response(ApiKey.Metadata, 12, 1, metadata),
        response(ApiKey.JoinGroup, 9, 2, { generationId: 1, memberId: name, protocolName: name }),
      ],
    }));
    const inspector = await openInspector();
    const { page } = inspector;
    await inspector.drop({ name, bytes }, { ...JUNK_FILE, name });
    await inspector.waitForText("#alert", escaped);
    await inspector.selectRow("Metadata");
    await inspector.field("header").dblclick();
    await inspector.field("clientId").hover();
    await page.selectOption("#grouping", "client");
    await inspector.waitForText("#legend", escaped);
    await page.click("#legend button");
    await inspector.waitUntilFiltered();
    expect((await inspector.getRows()).filter((row) => row.includes("→ "))).not.toEqual([]);
    expect(await page.inputValue("#filter")).toBe(`client=="${escaped}"`);
    await page.press("#events", "f");
    await inspector.waitForText("#menu", "connection==");
    await page.keyboard.press("Escape");
    await inspector.waitForText(".member-line", "\\u202e");
    await page.click("#tab-summary");
    await inspector.waitForText("#panel-summary", "\\u202e");
    const html = await page.locator("body > :not(script)")
      .evaluateAll((elements) => elements.map(({ outerHTML }) => outerHTML).join(""));
    expect(["\u001b", "\u202e"].filter((character) => html.includes(character))).toEqual([]);
  },
);

browserTest("The inspector works when served over HTTP", async () => {
  const server = createHttpServer((_, response) => {
    response.setHeader("content-type", "text/html").end(readFileSync(PAGE_FILE));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  try {
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    const inspector = await openInspector({ url });
    await inspector.open(REGISTRATION_CAPTURE);
    expect(await inspector.getText("#progress-text")).toBe("62 events");
  } finally {
    server.close();
  }
});

browserTest("Pasted bytes are listed by their readings, and a click shows one", async () => {
  const inspector = await openInspector();
  // A Metadata v1 request without a size prefix, under a header that says version 4.
  await inspector.paste("[0, 3, 0, 4, 0, 0, 0, 7, 0, 1, 97, 0, 0, 0, 1, 0, 2, 111, 107]");
  await inspector.waitForText("#details-title", "Metadata v4 request");
  expect(await inspector.getText("#notices"))
    .toMatch(/the size prefix is missing.*allowAutoTopicCreation at byte 19/s);
  await inspector.selectRow("Metadata v0-3");
  expect(await inspector.getText("#notices")).toContain("the header's API version is 4");
  expect(await inspector.getText("#details-title")).toContain("Metadata v0-3 request");
  // Without a size prefix, the text of another version is masked.
  expect(await inspector.getText("#tree")).toContain("name=«2 bytes»");
});

browserTest("The hex view tells a masked byte from a real asterisk", async () => {
  const inspector = await openInspector();
  // The strings are masked because of the last byte, and the first partition is 42.
  await inspector.paste(
    "0009 0001 00000007 0001 61 0001 67 00000001 0001 61 00000002 0000002a 00000001 ff",
  );
  await inspector.waitForText("#details-title", "OffsetFetch v1 request");
  await inspector.waitForText("#hex", "**");
  expect(await inspector.getText("#hex")).toContain("0001**000000020000002a");
  expect(await inspector.getText("#notices")).toContain("the end of the message at byte 33");
});
