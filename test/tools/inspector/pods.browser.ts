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
