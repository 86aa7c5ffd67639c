// The clients of the fault tests, which record what they observe for the history checker.

import { setTimeout as sleep } from "node:timers/promises";
import {
  ClientError,
  type ClientEvent,
  connectConsumer,
  connectProducer,
  type Consumer,
  type ConsumerRecord,
  type RecordMetadata,
} from "../../../mod.ts";
import { receiveRepeats } from "../../../codec/client/cluster_client/repeated_events.ts";
import type { Observation, Partition } from "../../client/history/history.ts";
import type { Note, Workload } from "./workloads.ts";

const RETRY_DELAY_MS = 300;
/** Their number shares no factor with that of the partitions, so each partition gets them all. */
const KEYS = ["a", "a", "b", "a", null, "c", "b"];

/** What the clients of one worker or scenario share. */
export interface Context {
  readonly options: {
    readonly bootstrapServers: string;
    readonly requestTimeoutMs: number;
    readonly connectTimeoutMs?: number;
    readonly retryConnect?: boolean;
  };
  /** Is part of the names of the clients in the history. */
  readonly name: string;
  /** Is part of the transactional IDs. */
  readonly slot: string;
  /** The partitions of each topic. */
  readonly partitions: readonly number[];
  record(event: Observation | Omit<Note, "atMs">): void;
  /** Stands for the application's work. */
  work(client: string, durationMs: number): Promise<void>;
}

/** Sends records to all partitions of a topic until the signal aborts. */
export async function produce(context: Context, topic: string, signal: AbortSignal): Promise<void> {
  const { name, partitions, record } = context;
  const onEvent = recordErrors(context, name);
  const producer = await connectProducer({ ...context.options, compressionType: "gzip", onEvent });
  for (let count = 0; !signal.aborted; await sleep(250)) {
    for (const partition of [...partitions, ...partitions]) {
      const key = KEYS[count % KEYS.length]!;
      const id = `${count++}`;
      record({ type: "send", client: name, id, key });
      recordResult(context, id, producer.send({ topic, partition, key, value: id }));
    }
  }
  await producer.close();
}

/** Runs a member of a group until the signal aborts. */
export async function consume(
  context: Context,
  workload: Workload,
  signal: AbortSignal,
): Promise<void> {
  const { name, slot, record } = context;
  const { name: group, topics, options, copiesTo } = workload;
  const client = `${group}/${name}`;
  const listen = (type: "assigned" | "revoked" | "lost") => (partitions: readonly Partition[]) =>
    record({ type, client, group, partitions });
  const observe = (type: "delivered" | "finished", it: ConsumerRecord) => {
    const { topic, partition, offset } = it;
    record({ type, client, group, topic, partition, offset: Number(offset), id: it.text() });
  };
  const consumer = await connectConsumer({
    ...context.options,
    groupId: group,
    topics,
    enableAutoCommit: copiesTo === undefined,
    autoCommitIntervalMs: 1_000,
    ...options,
    onPartitionsAssigned: listen("assigned"),
    onPartitionsRevoked: listen("revoked"),
    onPartitionsLost: listen("lost"),
    onEvent: recordErrors(context, client),
    signal,
  });
  if (copiesTo !== undefined) {
    return await copy(context, consumer, `${group}-${slot}`, client, copiesTo, observe);
  }
  await processRecords(context, consumer, workload, client);
}

/** Works on records for varying times, so that they finish out of order, and retries some. */
async function processRecords(
  { record, work }: Context,
  consumer: Consumer,
  { name: group, options, ordering }: Workload,
  client: string,
): Promise<void> {
  const isExplicit = options.acknowledgementMode === "explicit";
  let count = 0;
  const handle = async (it: ConsumerRecord) => {
    const { topic, partition, deliveryCount } = it;
    const entry = { topic, partition, offset: Number(it.offset), id: it.text() };
    const common = { client, group, ...entry, delivery: count++ };
    record({ type: "delivered", ...common, deliveryCount });
    await work(client, entry.offset % 5 === 0 ? 40 : 1);
    if (entry.offset % 23 === 0 && deliveryCount === 1) {
      record({ type: "retried", ...common, delayMs: RETRY_DELAY_MS });
      consumer.retry(it, { delayMs: RETRY_DELAY_MS });
    } else {
      record({ type: "finished", ...common });
      if (isExplicit) consumer.acknowledge(it);
    }
    record({ type: "handlerEnded", ...common, hasFailed: false });
  };
  if (isExplicit && !ordering) {
    record({ type: "loopStarted", client, group, ordering: "delivery" });
    for await (const it of consumer) void handle(it);
  } else {
    const concurrency = 8;
    record({ type: "loopStarted", client, group, ordering: ordering ?? "partition", concurrency });
    await consumer.forEach(handle, { concurrency, ordering });
  }
}

/** Copies each batch to two partitions in a transaction, and aborts every tenth on purpose. */
async function copy(
  context: Context,
  consumer: Consumer,
  transactionalId: string,
  client: string,
  topic: string,
  observe: (type: "delivered" | "finished", record: ConsumerRecord) => void,
): Promise<void> {
  const { partitions, record, work } = context;
  const connect = () =>
    connectProducer({
      ...context.options,
      transactionalId,
      transactionTimeoutMs: 20_000,
      onEvent: recordErrors(context, `${client}/producer`),
    });
  const onPurpose = new Error("Aborted on purpose.");
  let producer = await connect();
  let count = 0;
  for await (const batch of consumer.batches()) {
    const transaction = `${client}/${++count}`;
    for (const it of batch.records) observe("delivered", it);
    try {
      await producer.transaction(async (open) => {
        await Promise.all(batch.records.map((it, i) => {
          const id = `${transaction}/${i}`;
          record({ type: "send", client, id, transaction });
          const partition = (it.partition + i % 2) % partitions.length;
          return recordResult(
            context,
            id,
            open.send({ topic, partition, value: `${id} ${it.text()}` }),
          );
        }));
        await work(client, 250);
        if (count % 10 === 0) throw onPurpose;
        for (const it of batch.records) observe("finished", it);
      }, { input: batch });
      record({ type: "transactionEnded", transaction, outcome: "committed" });
    } catch (error) {
      const isUnknown = error instanceof ClientError && error.sent === "maybe";
      record({ type: "transactionEnded", transaction, outcome: isUnknown ? "unknown" : "aborted" });
      record({ type: "rewound", client });
      if (error === onPurpose) {
        consumer.retry(batch, { delayMs: RETRY_DELAY_MS });
        continue;
      }
      if (!(error instanceof ClientError)) throw error;
      record({ type: "note", client, what: "transactionFailed", message: error.message });
      // The coordinator fences a producer whose transaction has timed out.
      if (error.reason !== "PRODUCER_FENCED") continue;
      await producer.close();
      producer = await connect();
    }
  }
  await producer.close();
}

function recordErrors({ record }: Context, client: string): (event: ClientEvent) => void {
  return receiveRepeats(({ type, message }: ClientEvent) => {
    if (type !== "retrying" && type !== "commitFailed") return;
    record({ type: "note", client, what: type, message });
  });
}

function recordResult(
  { record }: Context,
  id: string,
  sending: Promise<RecordMetadata>,
): Promise<void> {
  return sending.then(
    ({ topic, partition, offset }) =>
      record({ type: "acknowledged", id, topic, partition, offset: Number(offset) }),
    ({ sent }: ClientError) => record({ type: "failed", id, sent }),
  );
}
