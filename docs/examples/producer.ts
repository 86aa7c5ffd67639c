// An idempotent producer. It writes each line of its input, KEY:VALUE or just VALUE, exactly once,
// even if brokers fail while it runs.
//
//   echo "order-1:paid" | deno run --allow-net --allow-sys docs/examples/producer.ts localhost:9092 orders

import process from "node:process";
import { createInterface } from "node:readline";
import { callWithRetries, connectCluster } from "kafka-wire";
import { partitionForKey } from "kafka-wire/client";
import { InitProducerId, Produce } from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";

const [bootstrapServers, topic] = process.argv.slice(2);
if (!bootstrapServers || !topic) throw new Error("Usage: producer.ts HOST:PORT,… TOPIC");
const client = await connectCluster({ bootstrapServers, topics: [topic] });
const init = { transactionalId: null, transactionTimeoutMs: 0 };
const { producerId, producerEpoch } = await callWithRetries(client, InitProducerId, init);
const sequences = new Map<number, number>();
const encoder = new TextEncoder();

for await (const line of createInterface({ input: process.stdin })) {
  const colon = line.indexOf(":");
  const key = colon < 0 ? null : encoder.encode(line.slice(0, colon));
  const value = encoder.encode(line.slice(colon + 1));
  const count = client.view().partitionsOf(topic).length;
  if (count === 0) throw new Error(`Cannot find topic "${topic}"`);
  const partition = key ? partitionForKey(key, count) : Math.floor(Math.random() * count);

  // The leader recognizes a resent batch by its producer ID and sequence number, and drops it.
  const baseSequence = sequences.get(partition) ?? 0;
  const records = [{ timestamp: BigInt(Date.now()), key, value }];
  const batch = encodePlainBatch({ producerId, producerEpoch, baseSequence, records });
  const topicData = [{ name: topic, partitionData: [{ index: partition, records: batch }] }];
  const request = { acks: -1, timeoutMs: 10_000, topicData };
  const route = { leader: topic, partition };
  const { responses } = await callWithRetries(client, Produce, request, { route });
  sequences.set(partition, (baseSequence + records.length) % 2 ** 31);
  console.log(`${partition}/${responses[0]!.partitionResponses[0]!.baseOffset}`);
}
await client.close();
