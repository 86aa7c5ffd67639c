// `parseJson` rejects unknown keys, so it has to know each key that Kafka's own tools write.

import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parseJson } from "kafka-wire/json";
import { findShape, registry } from "kafka-wire/messages";
import { requestHeaderShape } from "kafka-wire/messages/request-header";
import { connectAdmin, connectConsumer, connectProducer } from "../../mod.ts";
import { Broker } from "./broker.ts";

const broker = await Broker.start({ KAFKA_REQUEST_LOG: "1" });
const bootstrapServers = `127.0.0.1:${broker.port}`;

/** Parses JSON so that it can be written again with the same numbers. */
function parseExactly(text: string) {
  const { rawJSON } = JSON as unknown as { rawJSON(text: string): unknown };
  const keepNumber = (_: string, value: unknown, context?: { source: string }) =>
    typeof value === "number" ? rawJSON(context!.source) : value;
  return JSON.parse(text, keepNumber);
}

it("parseJson reads the requests and responses in a broker's request log", async () => {
  await using admin = await connectAdmin({ bootstrapServers });
  await admin.createTopics([{ name: "orders", configs: { "retention.ms": "600000" } }]);
  await using producer = await connectProducer({ bootstrapServers, transactionalId: "t" });
  await producer.transaction((it) => it.send({ topic: "orders", value: "a" }));
  for (const groupProtocol of ["classic", "consumer"] as const) {
    const options = { bootstrapServers, groupProtocol, groupId: groupProtocol, topics: ["orders"] };
    const consumer = await connectConsumer(options);
    await consumer.forEach(() => void consumer.close());
    await admin.describeGroup(groupProtocol);
  }
  const names = new Set<string>();
  for (const [, line] of broker.readOutput().matchAll(/Completed request: ?(\{.*\})$/gm)) {
    const { requestHeader, request, response } = parseExactly(line!);
    const header = JSON.stringify(requestHeader);
    const { requestApiKey, requestApiVersion } = parseJson(requestHeaderShape, header, 2, {
      unknownKeys: "ignore",
    });
    const api = registry.api(requestApiKey)!;
    for (const [{ name }, body] of [[api.request, request], [api.response, response]]) {
      if (!body) continue;
      // The log has only the size of record batches, which parseJson does not read.
      const text = JSON.stringify(body).replace(/"recordsSizeInBytes":\d+/g, '"records":""');
      parseJson(findShape(name)!, text, requestApiVersion);
      names.add(name);
    }
  }
  expect([...names]).toEqual(
    expect.arrayContaining(["ProduceRequest", "FetchResponse", "JoinGroupRequest"]),
  );
});

it("parseJson reads the records in a dump of the metadata log", async () => {
  const file = join(broker.logDir, "__cluster_metadata-0", `${"0".repeat(20)}.log`);
  const output = await broker.tool("dump-log", "--cluster-metadata-decoder", "--files", file);
  const names = new Set<string>();
  for (const [, payload] of output.matchAll(/ payload: (\{.*\})$/gm)) {
    const { type, version, data } = parseExactly(payload!);
    const name = type.toLowerCase().replace(
      /(?:^|_)(.)/g,
      (_: string, it: string) => it.toUpperCase(),
    );
    parseJson(findShape(name)!, JSON.stringify(data), Number(version.rawJSON));
    names.add(name);
  }
  expect([...names]).toEqual(
    expect.arrayContaining(["RegisterBrokerRecord", "PartitionRecord", "ConfigRecord"]),
  );
});

it("the broker shuts down and its directory is removed", async () => {
  await broker.stop();
  expect(existsSync(broker.directory)).toBe(false);
});
