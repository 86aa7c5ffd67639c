// A consumer does not wait for the response to the Fetch that ends its session, and that request is
// behind a long poll. Only a real broker shows whether it is still read after the socket has closed.

import { existsSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { connectAdmin, connectConsumer, connectProducer, type Consumer } from "../../mod.ts";
import { findFreePort } from "../support/ports.ts";
import { Broker } from "./broker.ts";
import { eventually } from "../support/eventually.ts";

const CONSUMERS = 20;
const METRIC = "kafka.server:type=FetchSessionCache,name=NumIncrementalFetchSessions";

const jmxPort = await findFreePort();
const broker = await Broker.start({
  KAFKA_JVM_ARGS: [`port=${jmxPort}`, "host=127.0.0.1", "authenticate=false", "ssl=false"]
    .map((setting) => `-Dcom.sun.management.jmxremote.${setting}`)
    .concat("-Djava.rmi.server.hostname=127.0.0.1").join(" "),
});
const plaintext = { bootstrapServers: `127.0.0.1:${broker.port}` };
const tls = { bootstrapServers: `127.0.0.1:${broker.ports.ssl}`, tls: { ca: broker.ca } };

const admin = await connectAdmin(plaintext);
await admin.createTopics([{ name: "orders", partitions: 1, replicationFactor: 1 }]);
await admin.close();
const producer = await connectProducer(plaintext);
await producer.send({ topic: "orders", value: "a" });
await producer.close();

async function countSessions(): Promise<number> {
  const output = await broker.tool(
    "org.apache.kafka.tools.JmxTool",
    ...["--jmx-url", `service:jmx:rmi:///jndi/rmi://127.0.0.1:${jmxPort}/jmxrmi`],
    ...["--object-name", METRIC, "--one-time", "true"],
  );
  return Number(output.trim().split(",").at(-1));
}

describe("consumers leave no fetch session open when they close", () => {
  for (const [name, options] of Object.entries({ "without TLS": plaintext, "with TLS": tls })) {
    const durationsMs: number[] = [];

    const readRecord = async () => {
      const consumer = await connectConsumer({ ...options, topics: ["orders"] });
      await new Promise((resolve, reject) => consumer.forEach(resolve).catch(reject));
      return consumer;
    };
    const close = async (consumer: Consumer) => {
      const startMs = performance.now();
      await consumer.close();
      durationsMs.push(Math.round(performance.now() - startMs));
    };
    const expectSessions = (count: number) => {
      console.log(`close() took ${durationsMs.splice(0).join(", ")} ms.`);
      return eventually(async () => expect(await countSessions()).toBe(count), 10_000);
    };

    it(`during a long poll, ${name}`, async () => {
      const before = await countSessions();
      const consumers: Consumer[] = [];
      for (let i = 0; i < CONSUMERS; i++) consumers.push(await readRecord());
      expect(await countSessions()).toBe(before + CONSUMERS);
      for (const consumer of consumers) await close(consumer);
      await expectSessions(before);
    });

    it(`right after their first record, ${name}`, async () => {
      const before = await countSessions();
      for (let i = 0; i < CONSUMERS; i++) await close(await readRecord());
      await expectSessions(before);
    });
  }
});

it("the test broker shuts down and its directory is removed", async () => {
  await broker.stop();
  expect(existsSync(broker.directory)).toBe(false);
});
