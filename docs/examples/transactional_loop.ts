// A read-process-write loop. It copies one topic to another in upper case, exactly once: each
// transaction commits the output together with the input's offsets. It stops on Ctrl-C.
//
//   deno run --allow-net --allow-sys docs/examples/transactional_loop.ts localhost:9092 orders loud-orders shouter
//
// After a crash or an error, start it again with the same ID. That aborts the open transaction and
// fences the old process. It needs transaction.version=2 (KIP-890), the default since Kafka 4.0.

import process from "node:process";
import { callWithRetries, connectCluster } from "kafka-wire";
import { ApiVersions, EndTxn, InitProducerId, Produce, TxnOffsetCommit } from "kafka-wire/messages";
import { encodePlainBatch, type LogRecord, type RecordInit } from "kafka-wire/records";
import { fetchCommitted, poll } from "./consuming.ts";

const RECORDS_PER_BATCH = 100; // A batch must fit the output topic's max.message.bytes.

const [bootstrapServers, input, output, id] = process.argv.slice(2);
if (!bootstrapServers || !input || !output || !id) {
  throw new Error("Usage: transactional_loop.ts HOST:PORT,… INPUT OUTPUT ID");
}
const client = await connectCluster({ bootstrapServers, topics: [input, output] });
// Without KIP-890, a broker may accept the writes below and leave their transaction open for ever.
const software = { clientSoftwareName: "transactional-loop", clientSoftwareVersion: "1" };
const { finalizedFeatures } = await client.call(ApiVersions, software);
if (!finalizedFeatures.some((it) => it.name === "transaction.version" && it.maxVersionLevel >= 2)) {
  throw new Error("The cluster needs transaction.version=2, from Kafka 4.0 or later");
}
const inputs = client.view().partitionsOf(input).map(({ partition }) => partition);
if (inputs.length === 0 || inputs.length !== client.view().partitionsOf(output).length) {
  throw new Error("Both topics must exist and have the same number of partitions");
}
const groupCoordinator = { route: { coordinator: "group", key: id } } as const;
const coordinator = { route: { coordinator: "transaction", key: id } } as const;
let isRunning = true;
process.once("SIGINT", () => isRunning = false);

// This ends the previous process's transaction, so it must come before reading the offsets.
const init = { transactionalId: id, transactionTimeoutMs: 60_000 };
let { producerId, producerEpoch } = await callWithRetries(
  client,
  InitProducerId,
  init,
  coordinator,
);
const positions = await fetchCommitted(client, id, input, inputs);

while (isRunning) {
  const partitions = await poll(client, input, positions);
  if (partitions.length === 0) continue;
  // The first write to a partition adds it to the transaction.
  await Promise.all(partitions.map((it) => write(it.partitionIndex, it.records.map(transform))));
  const producer = { transactionalId: id, producerId, producerEpoch };
  const offsets = { ...producer, groupId: id, topics: [{ name: input, partitions }] };
  await callWithRetries(client, TxnOffsetCommit, offsets, groupCoordinator);
  // Each transaction has a new epoch, in which sequence numbers start at 0.
  const end = { ...producer, committed: true };
  ({ producerId, producerEpoch } = await callWithRetries(client, EndTxn, end, coordinator));
}
await client.close();

function transform({ timestamp, key, value, headers }: LogRecord): RecordInit {
  const upperCase = value &&
    new TextEncoder().encode(new TextDecoder().decode(value).toUpperCase());
  return { timestamp, key, value: upperCase, headers };
}

async function write(partition: number, records: readonly RecordInit[]): Promise<void> {
  for (let baseSequence = 0; baseSequence < records.length; baseSequence += RECORDS_PER_BATCH) {
    const batch = encodePlainBatch({
      producerId,
      producerEpoch,
      baseSequence,
      isTransactional: true,
      records: records.slice(baseSequence, baseSequence + RECORDS_PER_BATCH),
    });
    const topicData = [{ name: output, partitionData: [{ index: partition, records: batch }] }];
    const request = { transactionalId: id, acks: -1, timeoutMs: 10_000, topicData };
    await callWithRetries(client, Produce, request, { route: { leader: output, partition } });
  }
}
