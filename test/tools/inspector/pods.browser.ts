/// <reference lib="dom" />

import { expect } from "vitest";
import {
  type BrokerResponse,
  captureResponses,
  metadataLog,
  metadataTopic,
  node,
  registerBroker,
} from "../cli/pod_fixtures.ts";
import { runCli } from "../cli/run_cli.ts";
import {
  browserTest,
  CAPTURES,
  type InspectorPage,
  openInspector,
  SNAPSHOT,
} from "./inspector_page.ts";

/** Returns the lines of the Pods tab, without the last, which is about the CLI. */
async function readPods(inspector: InspectorPage): Promise<string[]> {
  await inspector.page.click("#tab-pods");
  await inspector.waitForText("#panel-pods", "kafka-wire pods --canary-interval");
  const sections = await inspector.page.locator("#panel-pods pre").allTextContents();
  return sections.slice(0, -1).join("\n\n").split("\n");
}

async function runPods(bytes: Uint8Array): Promise<string[]> {
  const { out } = await runCli(["pods", "f"], { f: bytes });
  return out.replace(/^f: /gm, "").trimEnd().split("\n");
}

browserTest("The Pods tab shows the CLI's report of a metadata log", async () => {
  const bytes = metadataLog(registerBroker(1, "main", "r1"), registerBroker(2, "canary-broker"));
  const inspector = await openInspector();
  await inspector.drop({ name: "log", bytes });
  expect(await readPods(inspector)).toEqual(await runPods(bytes));
});

browserTest("The Pods tab has each cluster of a capture, and is hidden without pods", async () => {
  const topics = [metadataTopic("t", [1, 2])];
  const brokers = [node(1, "main"), node(2, "canary-broker"), node(3, "main")];
  const createResponse = (server: number, clusterId: string): BrokerResponse => ({
    server,
    apiKey: 3,
    version: 13,
    message: { clusterId, controllerId: 1, brokers, topics, throttleTimeMs: 0, errorCode: 0 },
  });
  const bytes = captureResponses(createResponse(1, "one"), createResponse(2, "two"));
  const inspector = await openInspector();
  await inspector.drop({ name: "two.pcap", bytes });
  const lines = await readPods(inspector);
  expect(lines).toEqual(await runPods(bytes));
  expect(lines).toContain("cluster two, 3 brokers in 2 pods, 1 topic, 1 partition");

  for (const file of [`${CAPTURES}/describe.pcap`, SNAPSHOT]) {
    await inspector.open(file);
    expect(await inspector.page.isVisible("#tab-pods")).toBe(false);
  }
});

browserTest("The Pods tab shows the pods of a capture's accepted registrations", async () => {
  const inspector = await openInspector();
  await inspector.open(`${CAPTURES}/pod-registration.pcap`);
  const text = (await readPods(inspector)).join("\n");
  expect(text).toMatch(/^blue +51-52 /m);
  expect(text).toContain("later reported none: 51-52");
});

/** Holds back the calls of a method for the first file, until the returned function is called. */
async function delayCalls({ page }: InspectorPage, method: string): Promise<() => Promise<void>> {
  const release = await page.evaluateHandle((method) => {
    const { postMessage } = Worker.prototype;
    const delayed: (() => Promise<void>)[] = [];
    Worker.prototype.postMessage = function (message) {
      if (message.method !== method || message.sourceId !== 1) {
        return postMessage.call(this, message);
      }
      delayed.push(() =>
        new Promise((resolve) => {
          this.addEventListener("message", ({ data }) => {
            if (data.callId === message.callId) resolve();
          });
          postMessage.call(this, message);
        })
      );
    };
    return () => Promise.all(delayed.map((send) => send()));
  }, method);
  return async () => void await release.evaluate((release) => release());
}

for (const [tab, method] of [["pods", "getPods"], ["summary", "getSummary"]] as const) {
  browserTest(`The ${tab} tab says that it is loading, and drops a late result`, async () => {
    const inspector = await openInspector();
    const { page } = inspector;
    await inspector.open(`${CAPTURES}/pod-registration.pcap`);
    await inspector.drop({ name: "log", bytes: metadataLog(registerBroker(1, "second")) });
    await inspector.waitForText("#progress-text", /^2 events/);
    await page.selectOption("#source", { label: "pod-registration.pcap" });
    const release = await delayCalls(inspector, method);
    await page.click(`#tab-${tab}`);
    const whileLoading = await inspector.getText(`#panel-${tab}`);
    await page.selectOption("#source", { label: "log" });
    await inspector.waitForText(`#panel-${tab}`, /second|1 record batch/);
    const report = await inspector.getText(`#panel-${tab}`);
    await release();
    expect([whileLoading, await inspector.getText(`#panel-${tab}`)]).toEqual(["Loading…", report]);
  });
}

browserTest("The late error of a filter does not appear under another file", async () => {
  const inspector = await openInspector();
  const { page } = inspector;
  await inspector.open(`${CAPTURES}/pod-registration.pcap`);
  await inspector.open(SNAPSHOT);
  await page.selectOption("#source", { index: 0 });
  const release = await delayCalls(inspector, "setQuery");
  await inspector.submit("#filter", "api==");
  await page.selectOption("#source", { index: 1 });
  await release();
  expect(await page.locator("#filter-error").textContent()).toBe("");
});
