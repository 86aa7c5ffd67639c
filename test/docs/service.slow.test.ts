// Runs the service of docs/guide/service.md in its own process.

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import process from "node:process";
import { text } from "node:stream/consumers";
import { startCluster } from "kafka-wire/testing";
import { expect, it, onTestFinished } from "vitest";
import { eventually } from "../support/eventually.ts";
import { findFreePort } from "../support/ports.ts";
import { Program } from "../support/program.ts";

const MAIN = "docs/examples/service/main.ts";
const SENDER_SPAN = "00f067aa0ba902b7";

it("the guide to running a service has the whole example", () => {
  expect(readFileSync("docs/guide/service.md", "utf8")).toContain(readFileSync(MAIN, "utf8"));
});

it("the service waits for Kafka, retries, gives up, reports and shuts down", async () => {
  const topics = ["orders", "invoices", "orders-dead"].map((name) => ({ name }));
  const kafka = await startCluster({ brokers: 1, topics });
  const charges: string[] = [];
  let release = () => {};
  const billing = createServer(async (request, response) => {
    const order = JSON.parse(await text(request));
    const isFirst = !charges.includes(order);
    charges.push(order);
    if (order === "slow") await new Promise<void>((resolve) => release = resolve);
    response.writeHead(order === "flaky" && isFirst ? 503 : 200).end(`invoice for ${order}`);
  });
  await once(billing.listen(0, "127.0.0.1"), "listening");
  const billingPort = (billing.address() as AddressInfo).port;
  const port = await findFreePort();
  onTestFinished(async () => {
    await Program.killAll();
    billing.close().closeAllConnections();
    await kafka.close();
  });
  const get = (path: string) => fetch(`http://127.0.0.1:${port}${path}`);
  const probe = async () => [(await get("/ready")).status, (await get("/live")).status];

  kafka.stop(1);
  const imports = ["./test/support/register_hooks.mjs", "./test/docs/print_spans.ts"];
  const service = new Program(process.execPath, [...imports.map((it) => `--import=${it}`), MAIN], {
    KAFKA_BROKERS: kafka.bootstrapServers,
    BILLING_URL: `http://127.0.0.1:${billingPort}`,
    PORT: `${port}`,
  });
  await eventually(() => expect(service.lines.join() + service.stderr).toMatch(/ECONNREFUSED/));
  expect(await probe()).toEqual([503, 200]);

  kafka.start(1);
  const headers = { traceparent: `00-4bf92f3577b34da6a3ce929d0e0e4736-${SENDER_SPAN}-01` };
  kafka.appendRecords("orders", [
    { key: "a", value: '"flaky"' },
    { key: "a", value: '"next"', headers },
    { key: "b", value: "not JSON" },
    { key: "c", value: '"slow"' },
  ]);
  await eventually(async () => expect(await kafka.readRecords("invoices")).toHaveLength(2));
  expect(charges.filter((it) => it !== "slow")).toEqual(["flaky", "flaky", "next"]);
  expect(await kafka.readRecords("orders-dead")).toMatchObject([{ key: "b", value: "not JSON" }]);
  expect(await probe()).toEqual([200, 200]);
  expect(await (await get("/metrics")).text()).toMatch(
    /^kafka_consumer_record_retries_total{.*} 1$/m,
  );

  service.signal("SIGTERM");
  await eventually(async () => expect(await probe()).toEqual([503, 200]));
  release();
  const lines = (await service.finish()).map((line) => JSON.parse(line));
  expect(lines).toContainEqual({ span: "process orders", parent: SENDER_SPAN });
  expect(await kafka.readRecords("invoices")).toHaveLength(3);
  expect(kafka.offsets.get("billing", "orders", 0)?.offset).toBe(4n);
});
