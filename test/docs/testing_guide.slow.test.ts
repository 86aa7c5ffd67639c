// Runs the examples of the testing guide that need ports.

import { readFileSync } from "node:fs";
import { expect, onTestFinished } from "vitest";
import { describeGuide } from "./guide_runner.ts";

describeGuide("docs/guide/testing.md", {
  async "Test an application"(section) {
    const tests: (() => Promise<void>)[] = [];
    const test = (_name: string, run: () => Promise<void>) => tests.push(run);
    await section.run({}, { vitest: { expect, onTestFinished, test } });
    expect(tests).toHaveLength(1);
    await tests[0]!();
  },

  async "Test a consumer"(section) {
    const consumer = await section.connectConsumer();
    const consume = () => consumer.forEach((record) => expect(record.offset).toBe(0n));
    const variables = { kafka: section.kafka, startBilling: () => consumer, expect };
    await Promise.all([section.run(variables), consume()]);
    expect(section.getCommitted()).toBe(1n);
  },

  "Set broker configs": (section) => section.run(),

  async "Stop brokers and move leaders"(section) {
    const { kafka } = section;
    const leader = kafka.findLeader("orders", 0);
    await section.run({ kafka });
    expect(kafka.findLeader("orders", 0)).toBe(leader);
    expect(kafka.findCoordinator("billing")?.nodeId).toBe(2);
  },

  async "Inject faults"(section) {
    const { kafka } = section;
    await section.run({ kafka });
    await (await section.connectProducer()).send({ topic: "orders", partition: 0, value: "paid" });
    const { requests } = kafka.broker(kafka.findLeader("orders", 0));
    expect(requests.filter(({ apiName }) => apiName === "Produce")).toHaveLength(3);
    await section.run({ kafka });
  },

  "Require TLS and a login"(section) {
    const read = (name: string) => readFileSync(`test/fixtures/tls/${name}.pem`, "utf8");
    return section.run({ ca: read("ca"), cert: read("cert"), key: read("key") });
  },
});
