// Prints the committed records of a topic without joining a group. If a transaction is open, it
// waits for its outcome. The optional redirect rules are for brokers that cannot be reached at their
// advertised addresses.
//
//   deno run --allow-net --allow-sys docs/examples/read_topic.ts localhost:9092 orders "*.internal => localhost"

import process from "node:process";
import { connectCluster, OffsetSpec } from "kafka-wire";
import { listOffset, poll, print } from "./consuming.ts";

const [bootstrapServers, topic, redirector = null] = process.argv.slice(2);
if (!bootstrapServers || !topic) throw new Error("Usage: read_topic.ts HOST:PORT,… TOPIC [RULES]");
const client = await connectCluster({ bootstrapServers, topics: [topic], redirector });
const partitions = client.view().partitionsOf(topic);
if (partitions.length === 0) throw new Error(`Cannot find topic "${topic}"`);

for (const { partition } of partitions) {
  const start = await listOffset(client, topic, partition, OffsetSpec.EARLIEST);
  const end = await listOffset(client, topic, partition, OffsetSpec.LATEST);
  const positions = new Map([[partition, start]]);
  while (positions.get(partition)! < end) {
    for (const { records } of await poll(client, topic, positions)) print(partition, records);
  }
}
await client.close();
