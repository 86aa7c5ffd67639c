// Produces lines to partition 0 of a topic and fetches them back. It connects to one broker, which
// must be the leader of that partition.
//
//   deno run --allow-net --allow-sys docs/examples/produce_consume.ts localhost:9092 orders "first line" "second line"

import process from "node:process";
import { connectBroker } from "kafka-wire/node";
import { Fetch } from "kafka-wire/messages/fetch";
import { Metadata } from "kafka-wire/messages/metadata";
import { Produce } from "kafka-wire/messages/produce";
import { encodeBatch, openBatch, readBatches } from "kafka-wire/records";

const [bootstrap, name, ...lines] = process.argv.slice(2);
if (bootstrap === undefined || name === undefined) {
  throw new Error("Usage: produce_consume.ts HOST:PORT TOPIC LINE…");
}
const { hostname: host, port } = new URL(`kafka://${bootstrap}`);
const client = await connectBroker({ host, port: Number(port) });

// From version 13, Produce and Fetch identify a topic by its ID.
const { topics } = await client.call(Metadata, {
  topics: [{ name }],
  allowAutoTopicCreation: false,
});
const { errorCode: topicError, topicId } = topics[0]!;
if (topicError !== 0) throw new Error(`Cannot find topic ${name}: error ${topicError}`);

const timestamp = BigInt(Date.now());
const records = lines.map((line) => ({ timestamp, value: new TextEncoder().encode(line) }));
const batch = await encodeBatch({ codec: "gzip", records });
const { responses } = await client.call(Produce, {
  acks: -1,
  timeoutMs: 30_000,
  topicData: [{ name, topicId, partitionData: [{ index: 0, records: batch }] }],
});
const { errorCode, baseOffset } = responses[0]!.partitionResponses[0]!;
if (errorCode !== 0) throw new Error(`Cannot produce to ${name}: error ${errorCode}`);
console.log(`${lines.length} records at offset ${baseOffset}`);

const partitions = [{ partition: 0, fetchOffset: baseOffset, partitionMaxBytes: 1 << 20 }];
const fetched = await client.call(Fetch, {
  maxWaitMs: 500,
  minBytes: 1,
  topics: [{ topic: name, topicId, partitions }],
});
const log = fetched.responses[0]!.partitions[0]!.records;
for (const stored of readBatches(log ?? new Uint8Array(0))) {
  for (const { offset, value } of await openBatch(stored)) {
    console.log(`${offset}: ${new TextDecoder().decode(value ?? new Uint8Array(0))}`);
  }
}
await client.close();
