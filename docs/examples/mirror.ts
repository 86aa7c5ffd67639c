// Copies the committed records of a topic to another cluster, once each and in order, even if a
// cluster restarts. The target needs the same topic and partitions, and no other producer for them.
//
//   deno run --allow-net --allow-sys mirror.ts source:9092 target:9092 orders [ID OFFSET@EPOCH…]
//
// The mirror stores nothing, but prints its progress: the topic's ID, and each partition's next
// offset and last leader epoch. To start it again, pass the last line. That may repeat one batch of
// each partition. Otherwise it starts at the beginning, and rejects a target that has had records.
//
// It stops if the source topic is recreated, gains partitions or loses records that were copied.

import { setTimeout as sleep } from "node:timers/promises";
import { ClientError, connectCluster, ErrorCode, throwOnError } from "kafka-wire";
import * as api from "kafka-wire/messages";
import { type Batch, encodeBatch, type LogRecord, openBatch } from "kafka-wire/records";
import { readBatches, readFetchedBatches, rewriteBatch } from "kafka-wire/records";

const [from = "", to = "", topic = "", givenId, ...given] = Deno.args;
if (!topic) throw new Error("Usage: mirror.ts SOURCE TARGET TOPIC [ID OFFSET@EPOCH…]");
const source = await connectCluster({ bootstrapServers: from });
const target = await connectCluster({ bootstrapServers: to });
const init = { transactionalId: null, transactionTimeoutMs: 0 };
const { producerId, producerEpoch } = await retry(() => target.call(api.InitProducerId, init));
const lookup = { topics: [{ name: topic }], allowAutoTopicCreation: false };
const describeSource = async () =>
  (await retry(() => source.call(api.Metadata, lookup))).topics[0]!;
const { topicId, partitions } = await describeSource();
if (givenId !== undefined && givenId !== topicId) {
  throw new Error(`The source topic has the ID ${topicId}, not ${givenId}. Was it recreated?`);
}
if ((await target.call(api.Metadata, lookup)).topics[0]!.partitions.length < partitions.length) {
  throw new Error(
    `The target must have "${topic}" with ${partitions.length} partitions, and allow access.`,
  );
}
/** The leader epoch of the last batch that was fetched, even if that was skipped. */
const epochs = partitions.map((_, partition) => Number(given[partition]?.split("@")[1] ?? -1));
const offsets = await Promise.all(partitions.map(async (_, partition) => {
  if (given[partition]) return BigInt(given[partition].split("@")[0]!);
  const isUnused = await findTargetEnd(partition) === 0n;
  if (isUnused) return (await findOffset(source, partition, "EARLIEST")).offset;
  throw new Error(`Partition ${partition} of the target has had records. Pass offsets to go on.`);
}));
const printProgress = () =>
  console.log(topicId, offsets.map((it, i) => `${it}@${epochs[i]}`).join(" "));
printProgress();
await Promise.all([watchSource(), ...offsets.map((_, partition) => copyPartition(partition))]);

async function watchSource(): Promise<never> {
  for (;; await sleep(1_000)) {
    const current = await describeSource();
    if (current.topicId !== topicId) throw new Error("The source topic has been recreated.");
    if (current.partitions.length > partitions.length) {
      throw new Error("The source topic has gained partitions. Start again with the last line.");
    }
  }
}

async function copyPartition(partition: number): Promise<never> {
  const route = { leader: topic, partition };
  const targetStart = await findTargetEnd(partition);
  let targetEnd = targetStart;
  for (;;) {
    const [fetchOffset, lastEpoch] = [offsets[partition]!, epochs[partition]!];
    const partitions = [{ partition, fetchOffset, partitionMaxBytes: 1 << 20 }];
    const topics = [{ topic, topicId, partitions }];
    const isolationLevel = api.IsolationLevel.READ_COMMITTED;
    // A Fetch that waited for records would hold up the other partitions on its connection.
    const request = { maxWaitMs: 0, minBytes: 1, isolationLevel, topics };
    const { responses } = await retry(() => source.call(api.Fetch, request, { route }));
    const data = responses[0]?.partitions[0] ?? { records: null }; // A quota can empty a response.
    if (lastEpoch >= 0) {
      // After an unclean election, other records can have the offsets that were copied (KIP-320).
      // Compare only the offset. A replica that has copied a compacted log can lack the epoch.
      if ((await findEpochEnd(source, partition, lastEpoch)).endOffset < fetchOffset) {
        throw new Error(`Partition ${partition} of the source was truncated below ${fetchOffset}.`);
      }
    }
    const fetched = readFetchedBatches(data, fetchOffset);
    for (const batch of fetched) {
      epochs[partition] = batch.partitionLeaderEpoch;
      const { baseOffset, lastOffset, count, deleteHorizonMs, magic, timestampType } = batch;
      const isCompacted = count !== Number(lastOffset - baseOffset) + 1 || deleteHorizonMs !== null;
      if (baseOffset < fetchOffset || isCompacted || timestampType !== "create" || magic < 2) {
        await sendRecords(batch, (await openBatch(batch)).filter((it) => it.offset >= fetchOffset));
      } else await sendBatch(batch);
    }
    if (fetched.nextOffset === fetchOffset) await sleep(100);
    if (fetched.nextOffset === offsets[partition]) continue;
    // The response ends with batches that were skipped, such as a transaction's marker.
    epochs[partition] =
      [...readBatches(data.records, { crc: "skip" })].at(-1)!.partitionLeaderEpoch;
    offsets[partition] = fetched.nextOffset;
    printProgress();
  }

  async function sendRecords({ codec }: Batch, opened: readonly LogRecord[]): Promise<void> {
    const records = opened.map((record) => ({ ...record, offset: undefined }));
    const [batch] = readBatches(await encodeBatch({ codec, records }));
    if (records.length > 0) await sendBatch(batch!, opened);
  }

  /** Writes a batch, in halves if it is too large. `opened` has the records it was encoded from. */
  async function sendBatch(batch: Batch, opened?: readonly LogRecord[]): Promise<void> {
    const baseSequence = Number((targetEnd - targetStart) % 2n ** 31n);
    const producer = { producerId, producerEpoch, baseSequence, isTransactional: false };
    const records = rewriteBatch(batch, { ...producer, baseOffset: 0n, partitionLeaderEpoch: -1 });
    const topicData = [{ name: topic, partitionData: [{ index: partition, records }] }];
    const nextEnd = targetEnd + BigInt(batch.count!);
    try {
      await retry(async (isRetry) => {
        // Sequence numbers alone do not prevent a duplicate. A broker forgets a producer whose last
        // timestamp is older than producer.id.expiration.ms, and copies keep their timestamps.
        if (isRetry && await findTargetEnd(partition) === nextEnd) return {};
        const request = { acks: -1, timeoutMs: 10_000, topicData };
        const response = throwOnError(await target.call(api.Produce, request, { route }));
        if (response.responses[0]!.partitionResponses[0]!.baseOffset === targetEnd) return response;
        throw new Error(`Partition ${partition} of the target has gained or lost records.`);
      });
    } catch (error) {
      const code = error instanceof ClientError && error.errorCode;
      if (code !== ErrorCode.MESSAGE_TOO_LARGE || batch.count === 1) throw error;
      const all = opened ?? await openBatch(batch);
      await sendRecords(batch, all.slice(0, all.length >> 1));
      return sendRecords(batch, all.slice(all.length >> 1));
    }
    targetEnd = nextEnd;
    offsets[partition] = (opened?.at(-1)?.offset ?? batch.lastOffset) + 1n;
    printProgress();
  }
}

/** Returns the end offset of a partition of the target, once all its records are replicated. */
async function findTargetEnd(partition: number): Promise<bigint> {
  for (;; await sleep(250)) {
    // "LATEST" is the high watermark. A batch beyond that may yet be either replicated or lost.
    const { offset, leaderEpoch } = await findOffset(target, partition, "LATEST");
    if ((await findEpochEnd(target, partition, leaderEpoch)).endOffset === offset) return offset;
    console.warn(`Waiting for the target to replicate partition ${partition}.`);
  }
}

/** Returns where a leader epoch ends. The current epoch ends where the leader's log does. */
async function findEpochEnd(client: typeof source, partition: number, leaderEpoch: number) {
  const request = { topics: [{ topic, partitions: [{ partition, leaderEpoch }] }] };
  const route = { leader: topic, partition };
  const { topics } = await retry(() => client.call(api.OffsetForLeaderEpoch, request, { route }));
  return topics[0]!.partitions[0]!;
}

async function findOffset(client: typeof source, partition: number, spec: "EARLIEST" | "LATEST") {
  const partitions = [{ partitionIndex: partition, timestamp: api.OffsetSpec[spec] }];
  const request = { topics: [{ name: topic, partitions }] };
  const route = { leader: topic, partition };
  const { topics } = await retry(() => client.call(api.ListOffsets, request, { route }));
  return topics[0]!.partitions[0]!;
}

/** Repeats a call until it succeeds, or fails with an error code that is not retriable. */
async function retry<T extends object>(call: (isRetry: boolean) => Promise<T>): Promise<T> {
  for (let isRetry = false;; isRetry = true) {
    try {
      return throwOnError(await call(isRetry));
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      const isRetriable = error.errors?.every(({ retriable }) => retriable);
      if (error.reason === "ERROR_RESPONSE" && !isRetriable) throw error;
      console.warn(error.message);
      await sleep(250);
    }
  }
}
