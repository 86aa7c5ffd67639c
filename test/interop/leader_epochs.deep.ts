// Java's consumer checks the leader epoch of our commits, and has to be able to continue from them.

import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { connectAdmin, connectConsumer, connectProducer } from "../../mod.ts";
import { Broker } from "./broker.ts";
import { eventually } from "../support/eventually.ts";

const broker = await Broker.start({ KAFKA_EXTRA: "log.cleaner.backoff.ms=200" });
const bootstrapServers = `127.0.0.1:${broker.port}`;

async function createTopic(name: string, configs: Record<string, string> = {}): Promise<void> {
  await using admin = await connectAdmin({ bootstrapServers });
  await admin.createTopics([{ name, configs }]);
}

/** Sends a batch for each key, with the key as its value. */
async function send(topic: string, keys: string): Promise<void> {
  await using producer = await connectProducer({ bootstrapServers, enableIdempotence: false });
  for (const key of keys) await producer.send({ topic, key, value: key });
}

/** Lets the group of the same name read a topic, until its handler fails at the value `last`. */
async function readUntil(topic: string, last: string, options: object = {}): Promise<string> {
  const topics = [topic];
  await using consumer = await connectConsumer({
    bootstrapServers,
    groupId: topic,
    topics,
    ...options,
  });
  let values = "";
  await expect(consumer.forEach((record) => {
    if (record.text() === last) throw new Error("The handler has failed.");
    values += record.text();
  })).rejects.toThrow("The handler has failed.");
  return values;
}

/** Without a reset policy, Java's consumer fails if it sees a truncation. */
async function readWithJava(topic: string, count: number): Promise<string> {
  const output = await broker.tool(
    "console-consumer",
    ...["--bootstrap-server", bootstrapServers, "--topic", topic, "--group", topic],
    ...["--max-messages", `${count}`, "--timeout-ms", "60000"],
    ...["--command-property", "auto.offset.reset=none"],
  );
  return output.split("\n").filter((line) => line.length === 1).join("");
}

it("Java continues from a commit after compaction has removed the start of an epoch", async () => {
  const topic = "compacted";
  const configs = { "segment.ms": "100", "min.cleanable.dirty.ratio": "0" };
  await createTopic(topic, { "cleanup.policy": "compact", ...configs });
  await send(topic, "abc");
  await broker.shutDown();
  await broker.restart();
  await send(topic, "kkkkkz");
  await eventually(async () => {
    await send(topic, "y"); // Only a closed segment is compacted.
    const consumer = await connectConsumer({ bootstrapServers, topics: [topic], until: "end" });
    const offsets: bigint[] = [];
    await consumer.forEach(({ offset }) => offsets.push(offset));
    expect(offsets.slice(0, 5)).toEqual([0n, 1n, 2n, 7n, 8n]);
  }, 60_000);
  expect(await readUntil(topic, "k")).toBe("abc");
  expect(await readWithJava(topic, 2)).toBe("kz");
});

it("Java continues from a commit after a position from another log", async () => {
  const topic = "restored";
  await createTopic(topic);
  await send(topic, "abcde");
  const partitions = [{ topic, partition: 0 }];
  const options = { bootstrapServers, groupId: topic, partitions, enableAutoCommit: false };
  await using tool = await connectConsumer(options);
  await tool.commitOffsets([{ ...partitions[0]!, offset: 4n, leaderEpoch: 7 }]);
  await tool.close();
  expect(await readUntil(topic, "c", { defaultApiTimeoutMs: 5_000 })).toBe("ab");
  expect(await readWithJava(topic, 3)).toBe("cde");
});

it("the broker shuts down and its directory is removed", async () => {
  await broker.stop();
  expect(existsSync(broker.directory)).toBe(false);
});
