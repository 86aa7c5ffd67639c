/// <reference lib="dom" />

import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { connectBroker } from "kafka-wire";
import { CreateTopics } from "kafka-wire/messages/create-topics";
import { FakeBroker, FakeController, memoryDial } from "kafka-wire/testing";
import { type BrokerResponse, captureResponses, metadataTopic, node } from "../cli/pod_fixtures.ts";
import { runCli, splitLines } from "../cli/run_cli.ts";
import {
  browserTest,
  CAPTURES,
  type InspectorPage,
  openInspector,
  ORDERS_LOG,
  SNAPSHOT,
} from "./inspector_page.ts";

/** Returns a metadata log in which two of four partitions violate the canary rules. */
async function createMisplacedLog(): Promise<Uint8Array> {
  const controller = new FakeController();
  const { cluster } = controller;
  const pods = ["main", "main", "canary-broker", "canary-broker"];
  const brokers = pods.map((pod, nodeId) =>
    new FakeBroker({ cluster, nodeId, port: 9100 + nodeId, pod, rack: `r${nodeId % 2}` })
  );
  controller.register(...brokers);
  const dial = memoryDial([controller, ...brokers]);
  const client = await connectBroker({ dialer: dial, host: "localhost", port: 9100 });
  // Regular partition 2 has a replica in the canary pod. Canary partition 3 has one outside it.
  const replicas = [[0, 1], [2, 3], [1, 2], [0, 3]];
  const assignments = replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }));
  const topic = { name: "orders", numPartitions: -1, replicationFactor: -1, assignments };
  const request = { topics: [{ ...topic, configs: [] }], timeoutMs: 1_000 };
  const { topics } = await client.call(CreateTopics, request);
  expect(topics[0]!.errorCode).toBe(0);
  await client.close();
  return controller.log.read(0n);
}

async function showPods(inspector: InspectorPage): Promise<void> {
  await inspector.page.click("#tab-pods");
  await inspector.page.locator("#pods[aria-busy=false]").waitFor();
}

async function audit(
  inspector: InspectorPage,
  interval: string,
  pod = "canary-broker",
): Promise<void> {
  await inspector.page.fill("#canary-interval", interval);
  await inspector.submit("#canary-pod", pod);
  await inspector.page.waitForTimeout(50);
  await inspector.page.locator("#pods[aria-busy=false]").waitFor();
}

/** Returns the caption and the rows of each table. Cells are separated by tabs. */
async function readTables({ page }: InspectorPage): Promise<string[]> {
  return await page.locator("#pods table").evaluateAll((tables) =>
    (tables as HTMLTableElement[]).flatMap((table) => [
      table.caption!.textContent!,
      ...Array.from(
        table.tBodies[0]!.rows,
        (row) => Array.from(row.cells, (cell) => cell.textContent).join("\t"),
      ),
    ])
  );
}

browserTest(
  "The Pods tab shows the same pods, issues and plan for a metadata log as the CLI",
  async () => {
    const log = await createMisplacedLog();
    const inspector = await openInspector();
    await inspector.drop({ name: "log", bytes: log });
    await inspector.waitUntilRead();
    await showPods(inspector);
    expect(await inspector.getText("#pods h2")).toBe("4 brokers in 2 pods, 1 topic, 4 partitions");
    const brokers = [
      "Brokers by pod",
      "canary-broker\t2-3\tr0, r1\t1\t0 to 1\t4\t2",
      "main\t0-1\tr0, r1\t3\t1 to 2\t4\t2",
    ];
    expect(await readTables(inspector)).toEqual(brokers);
    expect(await inspector.page.locator("#pods textarea").count()).toBe(0);

    await audit(inspector, "2");
    expect(await inspector.getText("#pods h3")).toBe(
      "Canary audit (1 in 2 partitions, pod canary-broker): 3 issues",
    );
    const shown = await readTables(inspector);
    expect(shown).toEqual([
      ...brokers,
      "LEAK (1 error): canary partition with replicas outside the canary pod",
      "orders-3\t0",
      "SPILL (1 error): regular partition with replicas in the canary pod",
      "orders-2\t2",
      "LEADER_OUTSIDE (1 warning): canary partition led from outside its pod despite an in-sync replica inside",
      "orders-3\t0",
    ]);
    const args = ["pods", "--canary-interval", "2", "f"];
    const cliLines = splitLines((await runCli(args, { f: log })).out);
    for (const caption of shown.filter((line) => line.includes("): "))) {
      expect(cliLines).toContain(caption);
    }
    const plan = (await runCli([...args, "--plan"], { f: log })).out.trim();
    expect(await inspector.page.inputValue("#pods textarea")).toBe(plan);
    expect(JSON.parse(plan).partitions.length).toBe(2);

    await inspector.page.evaluate(() => {
      const clipboard = {
        writeText: (text: string) => Promise.resolve(void (document.title = text)),
      };
      Object.defineProperty(navigator, "clipboard", { value: clipboard });
    });
    await inspector.page.click("text=Copy");
    await inspector.waitForText(".plan", "Copied.");
    expect(await inspector.page.title()).toBe(plan);
    const [saved] = await Promise.all([
      inspector.page.waitForEvent("download"),
      inspector.page.click("#pods >> text=Save"),
    ]);
    expect(saved.suggestedFilename()).toBe("reassignment.json");
    expect(readFileSync(await saved.path(), "utf8")).toBe(plan);
  },
);

browserTest("Invalid canary settings show errors and do not run an audit", async () => {
  const inspector = await openInspector();
  await inspector.drop({ name: "log", bytes: await createMisplacedLog() });
  await inspector.waitUntilRead();
  await showPods(inspector);
  for (const interval of ["", "0", "two", "1e3", "2147483648"]) {
    await audit(inspector, interval, "");
    expect(await inspector.getText("#canary-interval-error")).toBe(
      "The interval must be an integer from 1 to 2,147,483,647.",
    );
    expect(await inspector.getText("#canary-pod-error")).toBe(
      "Enter the name of the canary pod.",
    );
    expect(await inspector.page.getAttribute("#canary-interval", "aria-invalid")).toBe("true");
    expect(await inspector.page.locator("#pods h3").count()).toBe(0);
  }
  await audit(inspector, " 4 ", "missing");
  expect(await inspector.page.locator("#panel-pods .field-error:not(:empty)").count()).toBe(0);
  expect(await inspector.page.getAttribute("#canary-interval", "aria-invalid")).toBe(null);
  expect(await inspector.getText("#pods h3")).toContain("pod missing): 1 issue");
  expect((await readTables(inspector)).join("\n")).toContain("DEAD_RULE (1 error): ");
  expect(await inspector.getText("#pods .plan-notes")).toBe("There is nothing to reassign");
});

browserTest("Each cluster in a capture gets its own section and plan", async () => {
  const topics = [metadataTopic("t", [1, 2])];
  const brokers = [node(1, "main"), node(2, "canary-broker"), node(3, "main")];
  const createResponse = (server: number, clusterId: string): BrokerResponse => ({
    server,
    apiKey: 3,
    version: 13,
    message: { clusterId, controllerId: 1, brokers, topics, throttleTimeMs: 0, errorCode: 0 },
  });
  const inspector = await openInspector();
  await inspector.drop({
    name: "two.pcap",
    bytes: captureResponses(createResponse(1, "one"), createResponse(2, "two")),
  });
  await inspector.waitUntilRead();
  await showPods(inspector);
  expect(await inspector.page.locator("#pods h2").allInnerTexts()).toEqual([
    "cluster one, 3 brokers in 2 pods, 1 topic, 1 partition",
    "cluster two, 3 brokers in 2 pods, 1 topic, 1 partition",
  ]);
  await audit(inspector, "9");
  expect(await inspector.page.locator("#pods textarea").count()).toBe(2);
});

browserTest(
  "The Pods tab handles clusters without pods, and is hidden for files without brokers",
  async () => {
    const inspector = await openInspector();
    await inspector.page.click("#example");
    await inspector.waitUntilRead();
    await showPods(inspector);
    expect(await inspector.getText("#pods h2")).toBe(
      "3 brokers without pods, 6 topics, 9 partitions",
    );
    await inspector.open(SNAPSHOT);
    const { out } = await runCli(["pods", "f"], { f: readFileSync(SNAPSHOT) });
    await inspector.waitForText("#pods h2", splitLines(out)[0]!.replace("f: ", ""));
    for (const file of [`${CAPTURES}/tls.pcap`, ORDERS_LOG]) {
      await inspector.open(file);
      await inspector.page.locator("#tab-pods").waitFor({ state: "hidden" });
      expect(await inspector.page.isVisible("#events")).toBe(true);
    }
  },
);

browserTest(
  "The audit can be run with the keyboard, and its settings apply to the next file",
  async () => {
    const inspector = await openInspector();
    const { page } = inspector;
    await inspector.drop({ name: "one", bytes: await createMisplacedLog() });
    await inspector.waitUntilRead();
    await page.focus("#tab-events");
    await page.keyboard.press("ArrowLeft"); // Wraps around to the last tab.
    await page.locator("#tab-pods:focus").waitFor();
    for (const key of ["Tab", "Tab"]) await page.keyboard.press(key); // The panel, then the form.
    await page.keyboard.type("2");
    await page.keyboard.press("Enter");
    await page.locator("#pods textarea").waitFor();
    expect(await page.evaluate(() => document.activeElement!.id)).toBe("canary-interval");
    expect(await inspector.getText("#live")).toContain("3 issues");
    await inspector.drop({ name: "two", bytes: await createMisplacedLog() });
    await inspector.waitUntilRead();
    await page.locator("#pods h3").waitFor();
    expect(await inspector.getText("#pods h3")).toContain("3 issues");
  },
);
