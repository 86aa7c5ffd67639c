// A process of the fault test. Its argument is `WorkerOptions` as JSON. It closes its clients at the
// end of its standard input, and until then follows these commands:
//
//   hold   Never finish the next record of each group. A copy leaves its transaction open.
//   pause  Stop with SIGSTOP. A signal from outside could arrive between the delivery of a record
//          and the recording of its time, which would look like a second owner.

import { openSync, writeSync } from "node:fs";
import process from "node:process";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import {
  ClientError,
  connectConsumer,
  connectProducer,
  type Consumer,
  type ConsumerRecord,
  type Producer,
  type RecordMetadata,
} from "../../../mod.ts";
import type { Observation, Partition } from "../../client/history/history.ts";
import {
  INPUT,
  type Note,
  nowMs,
  PARTITIONS,
  type WorkerOptions,
  type Workload,
} from "./workloads.ts";

const { bootstrapServers, file, name, slot, groups }: WorkerOptions = JSON.parse(process.argv[2]!);
const common = { bootstrapServers, requestTimeoutMs: 5_000, connectTimeoutMs: 2_000 };
const descriptor = openSync(file, "a");
const closing = new AbortController();
let isHolding = false;

/** Writes synchronously, so that the event survives a SIGKILL. */
function record(event: Observation | Omit<Note, "atMs">): void {
  writeSync(descriptor, `${JSON.stringify({ ...event, atMs: nowMs() })}\n`);
}

async function recordErrors(client: string, source: Producer | Consumer): Promise<void> {
  for await (const event of source.events()) {
    if (event.type !== "retrying" && event.type !== "commitFailed") continue;
    record({ type: "note", client, what: event.type, message: event.error.message });
  }
}

function recordResult(id: string, sending: Promise<RecordMetadata>): Promise<void> {
  return sending.then(
    ({ topic, partition, offset }) =>
      record({ type: "acknowledged", id, topic, partition, offset: Number(offset) }),
    ({ sent }: ClientError) => record({ type: "failed", id, sent }),
  );
}

/** Stands for the application's work. */
async function work(client: string, durationMs: number): Promise<void> {
  if (!isHolding) return await sleep(durationMs);
  record({ type: "note", client, what: "holding" });
  await new Promise(() => {});
}

async function produce(): Promise<void> {
  const producer = await connectProducer({ ...common, compressionType: "gzip" });
  recordErrors(name, producer);
  for (let count = 0; !closing.signal.aborted; await sleep(250)) {
    for (const partition of [...PARTITIONS, ...PARTITIONS]) {
      const id = `${count++}`;
      record({ type: "send", client: name, id });
      recordResult(id, producer.send({ topic: INPUT, partition, value: id }));
    }
  }
  await producer.close();
}

async function consume({ name: group, topics, options, copiesTo }: Workload): Promise<void> {
  const client = `${group}/${name}`;
  const listen = (type: "assigned" | "revoked" | "lost") => (partitions: readonly Partition[]) =>
    record({ type, client, group, partitions });
  const observe = (type: "delivered" | "finished", it: ConsumerRecord) => {
    const { topic, partition, offset } = it;
    record({ type, client, group, topic, partition, offset: Number(offset), id: it.text() });
  };
  const consumer = await connectConsumer({
    ...common,
    ...options,
    groupId: group,
    topics,
    enableAutoCommit: copiesTo === undefined,
    autoCommitIntervalMs: 1_000,
    onPartitionsAssigned: listen("assigned"),
    onPartitionsRevoked: listen("revoked"),
    onPartitionsLost: listen("lost"),
    signal: closing.signal,
  });
  recordErrors(client, consumer);
  if (copiesTo !== undefined) {
    return await copy(consumer, `${group}-${slot}`, client, copiesTo, observe);
  }
  await consumer.forEach(async (it) => {
    observe("delivered", it);
    await work(client, 1);
    observe("finished", it);
  }, { concurrency: 2 });
}

/** Copies each batch to two partitions in a transaction, and aborts every tenth on purpose. */
async function copy(
  consumer: Consumer,
  transactionalId: string,
  client: string,
  topic: string,
  observe: (type: "delivered" | "finished", record: ConsumerRecord) => void,
): Promise<void> {
  const connect = async () => {
    const options = { ...common, transactionalId, transactionTimeoutMs: 20_000 };
    const producer = await connectProducer(options);
    recordErrors(`${client}/producer`, producer);
    return producer;
  };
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
          const partition = (it.partition + i % 2) % PARTITIONS.length;
          return recordResult(id, open.send({ topic, partition, value: `${id} ${it.text()}` }));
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
      if (error === onPurpose) continue;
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

createInterface({ input: process.stdin })
  .on("line", (command) => {
    if (command === "hold") isHolding = true;
    else process.kill(process.pid, "SIGSTOP");
  })
  .on("close", () => closing.abort());
await (groups.length === 0 ? produce() : Promise.all(groups.map(consume)));
