// The program that `heap.slow.test.ts` runs with a small heap. Its argument is a `Workload` as JSON,
// and it prints a `Result`. The fake cluster is in the same process, but its logs are outside the
// heap.

import process from "node:process";
import { connectConsumer, type Consumer, type ConsumerRecord } from "kafka-wire";
import { encodeBatch } from "kafka-wire/records";
import { FakeCluster, memoryDial, VirtualClock } from "kafka-wire/testing";
import { range } from "../../../support/lists.ts";
import { Random } from "../../../support/random.ts";

export interface Workload {
  readonly application: keyof typeof APPLICATIONS;
  readonly partitionCount: number;
  /** Each partition starts with this many lz4 batches, of `batchLength` records each. */
  readonly batchCount: number;
  readonly batchLength: number;
  readonly headerCount: number;
  /** By default, there are 5,000 keys, and values have 100 bytes. */
  readonly keyCount?: number;
  readonly valueBytes?: number;
}

export interface Result {
  /** How many records the application has received, without the repetitions. */
  readonly recordCount: number;
  /** How many partitions those came from. */
  readonly partitionCount: number;
}

/** How long the application runs, in virtual time. */
const DURATION_MS = 4_000;

const APPLICATIONS = {
  /** Has a slow handler for each partition. */
  handlers(consumer: Consumer): Promise<void> {
    return consumer.forEach((record) => {
      count(record);
      return sleep(50);
    }, { concurrency: workload.partitionCount });
  },

  /** Retries every record, because its database is down. */
  async retryingLoop(consumer: Consumer): Promise<void> {
    for await (const record of consumer) {
      count(record);
      consumer.retry(record, { delayMs: 1_000 });
    }
  },

  /** Does the same, but a delayed record holds back only its key, so many are delayed at once. */
  retryingByKey(consumer: Consumer): Promise<void> {
    return consumer.forEach((record) => {
      count(record);
      consumer.retry(record, { delayMs: 10_000 });
    }, { concurrency: 200, ordering: "key" });
  },

  /** Collects records for a file, and acknowledges them when that file is complete. */
  async sink(consumer: Consumer): Promise<void> {
    let file: ConsumerRecord[] = [];
    for await (const record of consumer) {
      count(record);
      file.push(record);
      if (file.length < 150_000) continue;
      for (const written of file) consumer.acknowledge(written);
      file = [];
    }
  },
};

const workload: Workload = JSON.parse(process.argv[2]!);
const clock = new VirtualClock();
const partitions = new Set<number>();
let recordCount = 0;

function count({ partition, deliveryCount }: ConsumerRecord): void {
  partitions.add(partition);
  if (deliveryCount === 1) recordCount++;
}

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => clock.schedule(ms, resolve));
}

/** Returns a batch of small records with keys. A quarter of each value is random. */
function createBatch(): Promise<Uint8Array> {
  const { batchLength, headerCount, keyCount = 5_000, valueBytes = 100 } = workload;
  const random = new Random(1);
  const headers = range(headerCount).map((i) => ({ key: `header-${i}`, value: random.bytes(8) }));
  const records = range(batchLength).map((i) => {
    const value = new Uint8Array(valueBytes);
    value.set(random.bytes(valueBytes / 4));
    return { timestamp: 0n, key: new TextEncoder().encode(`${i % keyCount}`), value, headers };
  });
  return encodeBatch({ codec: "lz4", records });
}

const topics = [{ name: "orders", partitions: workload.partitionCount }];
const cluster = new FakeCluster({ brokers: 3, topics, clock });
const batch = await createBatch();
for (const { log } of cluster.topic("orders")!.partitions) {
  for (const _ of range(workload.batchCount)) log.append(batch);
}

const consumer = await clock.run(connectConsumer({
  bootstrapServers: cluster.bootstrapServers,
  dialer: memoryDial(cluster.brokers, { clock }),
  clock,
  seed: 1,
  topics: ["orders"],
  acknowledgementMode: workload.application === "sink" ? "explicit" : "implicit",
  // The warnings about an outage are expected.
  onEvent: () => {},
}));
await clock.run(Promise.race([APPLICATIONS[workload.application](consumer), sleep(DURATION_MS)]));
console.log(JSON.stringify({ recordCount, partitionCount: partitions.size } satisfies Result));
await clock.run(consumer.close({ timeoutMs: 0 }));
