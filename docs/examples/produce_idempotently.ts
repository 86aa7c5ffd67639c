// Produces numbered lines to partition 0 of a topic without duplicates, even if brokers restart
// while it runs.
//
//   deno run --allow-net --allow-sys docs/examples/produce_idempotently.ts localhost:9092 orders 100
//
// The leader recognizes a batch by its producer ID and sequence number and drops duplicates, so it
// is safe to resend a request after a lost connection.

import process from "node:process";
import { ErrorCode } from "kafka-wire";
import { connectCluster } from "kafka-wire/node";
import { InitProducerId, type InitProducerIdResponse } from "kafka-wire/messages/init-producer-id";
import { Produce } from "kafka-wire/messages/produce";
import { encodePlainBatch } from "kafka-wire/records";

const PARTITION = 0;

const [bootstrapServers, topic, count = "10"] = process.argv.slice(2);
if (bootstrapServers === undefined || topic === undefined) {
  throw new Error("Usage: produce_idempotently.ts HOST:PORT,… TOPIC [COUNT]");
}
const client = await connectCluster({
  bootstrapServers,
  topics: [topic],
});

const { producerId, producerEpoch } = await initProducerId();
for (let sequence = 0; sequence < Number(count); sequence++) {
  const offset = await produce(`line ${sequence}`, sequence);
  console.log(`line ${sequence} at offset ${offset}`);
}
await client.close();

/** Gets a producer ID. A cluster that has just started may need a moment to assign one. */
async function initProducerId(): Promise<InitProducerIdResponse> {
  const message = { transactionalId: null, transactionTimeoutMs: 0 };
  for (;;) {
    const response = await client.call(InitProducerId, message, { idempotent: true });
    if (response.errorCode === 0) return response;
    if (response.errorCode !== ErrorCode.COORDINATOR_LOAD_IN_PROGRESS) {
      throw new Error(`Cannot get a producer id: error ${response.errorCode}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
}

async function produce(line: string, baseSequence: number): Promise<bigint> {
  const records = encodePlainBatch({
    producerId,
    producerEpoch,
    baseSequence,
    records: [{ timestamp: BigInt(Date.now()), value: new TextEncoder().encode(line) }],
  });
  const topicId = client.view().topicIdOf(topic); // Required from Produce version 13.
  const { responses } = await client.call(
    Produce,
    {
      acks: -1,
      timeoutMs: 10_000,
      topicData: [{ name: topic, topicId, partitionData: [{ index: PARTITION, records }] }],
    },
    { route: { leader: topic, partition: PARTITION }, idempotent: true, timeoutMs: 120_000 },
  );
  const { errorCode, baseOffset } = responses[0]!.partitionResponses[0]!;
  if (errorCode !== 0) throw new Error(`Cannot produce to ${topic}: error ${errorCode}`);
  return baseOffset;
}
