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
/** A batch is full after an outage, and otherwise waits for the records of several partitions. */
const BATCHING = { maxRecords: 100, maxWaitMs: 100 };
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
  const { name, record } = context;
  const { name: group, topics, options, copiesTo } = workload;
  const client = `${group}/${name}`;
  const listen = (type: "assigned" | "revoked" | "lost") => (partitions: readonly Partition[]) =>
    record({ type, client, group, partitions });
  const consumer = await connectConsumer({
    ...context.options,
    groupId: group,
    topics,
    enableAutoCommit: copiesTo === undefined,
    autoCommitIntervalMs: 1_000,
    acknowledgementMode: "implicit",
    commitFinishedOffsets: true,
    ...options,
    onPartitionsAssigned: listen("assigned"),
    onPartitionsRevoked: listen("revoked"),
    onPartitionsLost: listen("lost"),
    onEvent: recordErrors(context, client),
    signal,
  });
  await (copiesTo === undefined ? processRecords : copy)(context, consumer, workload, client);
}

/** Works on records for varying times, so that they finish out of order, and retries some. */
async function processRecords(
  context: Context,
  consumer: Consumer,
  workload: Workload,
  client: string,
): Promise<void> {
  const { record, work } = context;
  const { name: group, options, ordering, concurrentBatches } = workload;
  const isExplicit = options.acknowledgementMode === "explicit";
  let count = 0;
  const handle = async (records: readonly ConsumerRecord[], batch?: number) => {
    const deliveries = records.map((it) => {
      const common = { client, group, ...describeRecord(it), delivery: count++ };
      record({ type: "delivered", ...common, deliveryCount: it.deliveryCount, batch });
      return [it, common] as const;
    });
    await work(client, records.some(({ offset }) => offset % 5n === 0n) ? 40 : 1);
    for (const [it, common] of deliveries) {
      if (common.offset % 23 === 0 && it.deliveryCount === 1) {
        record({ type: "retried", ...common, delayMs: RETRY_DELAY_MS });
        consumer.retry(it, { delayMs: RETRY_DELAY_MS });
      } else {
        record({ type: "finished", ...common });
        if (isExplicit) consumer.acknowledge(it);
      }
      record({ type: "handlerEnded", ...common, hasFailed: false });
    }
  };
  const loop = { type: "loopStarted", client, group } as const;
  if (concurrentBatches) {
    record({ ...loop, ordering: "delivery", concurrency: concurrentBatches });
    await readBatches(context, consumer, workload, client, handle);
  } else if (isExplicit && !ordering) {
    record({ ...loop, ordering: "delivery" });
    for await (const it of consumer) void handle([it]);
  } else {
    const concurrency = 8;
    record({ ...loop, ordering: ordering ?? "partition", concurrency });
    await consumer.forEach((it) => handle([it]), { concurrency, ordering });
  }
}

/** Calls `handle` with each batch and its number, until the consumer is closed. */
async function readBatches(
  { record }: Context,
  consumer: Consumer,
  { name: group, concurrentBatches }: Workload,
  client: string,
  handle: (records: readonly ConsumerRecord[], batch: number) => Promise<void>,
): Promise<void> {
  const options = { ...BATCHING, concurrency: concurrentBatches ?? 1 };
  let count = 0;
  const run = async (records: readonly ConsumerRecord[]) => {
    const subject = { client, group, batch: ++count };
    record({ type: "batchStarted", ...subject, size: records.length, ...options });
    await handle(records, subject.batch);
    record({ type: "batchEnded", ...subject });
  };
  if (concurrentBatches) return await consumer.forEachBatch(run, options);
  for await (const records of consumer.batches(BATCHING)) await run(records);
}

/** Copies each batch in a transaction, and aborts every tenth on purpose. */
async function copy(
  context: Context,
  consumer: Consumer,
  workload: Workload,
  client: string,
): Promise<void> {
  const { slot, partitions, record, work } = context;
  const { name: group, copiesTo } = workload;
  const connect = () =>
    connectProducer({
      ...context.options,
      transactionalId: `${group}-${slot}`,
      transactionTimeoutMs: 20_000,
      onEvent: recordErrors(context, `${client}/producer`),
    });
  const onPurpose = new Error("Aborted on purpose.");
  let producer = await connect();
  let replacing: Promise<void> | undefined;
  const replaceProducer = async () => {
    await producer.close();
    producer = await connect();
    replacing = undefined;
  };
  await readBatches(context, consumer, workload, client, async (records, batch) => {
    const transaction = `${client}/${batch}`;
    const entries = records.map((it) => ({ client, group, ...describeRecord(it) }));
    for (const it of entries) record({ type: "delivered", ...it, batch });
    await replacing;
    const used = producer;
    try {
      await used.transaction(async (open) => {
        await Promise.all(records.map((it, i) => {
          const id = `${transaction}/${i}`;
          record({ type: "send", client, id, transaction });
          const partition = (it.partition + i % 2) % partitions.length;
          const value = `${id} ${it.text()}`;
          return recordResult(context, id, open.send({ topic: copiesTo!, partition, value }));
        }));
        await work(client, 250);
        if (batch % 10 === 0) throw onPurpose;
        for (const it of entries) record({ type: "finished", ...it });
      }, { input: records });
      record({ type: "transactionEnded", transaction, outcome: "committed" });
    } catch (error) {
      const isUnknown = error instanceof ClientError && error.sent === "maybe";
      record({ type: "transactionEnded", transaction, outcome: isUnknown ? "unknown" : "aborted" });
      record({ type: "rewound", client });
      if (error === onPurpose) return consumer.retry(records, { delayMs: RETRY_DELAY_MS });
      if (!(error instanceof ClientError)) throw error;
      record({ type: "note", client, what: "transactionFailed", message: error.message });
      // The coordinator fences a producer whose transaction has timed out.
      if (error.reason !== "PRODUCER_FENCED" || used !== producer) return;
      await (replacing ??= replaceProducer());
    }
  });
  await producer.close();
}

function describeRecord(record: ConsumerRecord) {
  const { topic, partition, offset } = record;
  return { topic, partition, offset: Number(offset), id: record.text() };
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
