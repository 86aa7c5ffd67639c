// Runs the job in its argument with one library's producer or consumer, and prints the outcome.

import { readFileSync } from "node:fs";
import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { createKey, createValue, list, readId } from "./data.ts";
import type { Library, Sample } from "./measure.ts";
import { CLIENTS, type Handler, type OutgoingRecord } from "./peers/clients.ts";

/** A topic whose values have the IDs from 0 to `count - 1`. */
interface Backlog {
  readonly topic: string;
  readonly count: number;
}

export type Workload =
  | { kind: "produce"; recordsPerCall: number; concurrency: number }
  | { kind: "consume"; count: number }
  | { kind: "latency" };

export interface Job {
  readonly library: Library;
  readonly brokers: string[];
  readonly workload: Workload;
  /** An empty topic to write to. */
  readonly topic: string;
  /** What a consumer reads to warm up, and then to be measured. */
  readonly backlogs: readonly Backlog[];
  readonly valueBytes: number;
  readonly warmUpMs: number;
  readonly sampleMs: number;
}

export interface Outcome {
  readonly sample: Sample;
  /** The duration of the measurement. */
  readonly elapsedMs: number;
  /** The number of records that were sent, including those of the warm-up. */
  readonly sent: number;
}

const job: Job = JSON.parse(process.argv[2]!);
const { library, brokers, workload, topic, backlogs, valueBytes, warmUpMs, sampleMs } = job;
const client = await CLIENTS[library]();
let sent = 0;
let elapsedMs = 0;

/** Verifies that each record arrives once and with its size. */
class Receiver {
  readonly #seen: Uint8Array;
  readonly #onRecord: ((id: number) => void) | undefined;
  #count = 0;
  #waiter = { count: -1, resolve() {} };

  constructor(capacity: number, onRecord?: (id: number) => void) {
    this.#seen = new Uint8Array(capacity);
    this.#onRecord = onRecord;
  }

  readonly handle: Handler = (key, value) => {
    const id = value?.length === valueBytes ? readId(value) : -1;
    if (!key?.length || this.#seen[id] !== 0) {
      // Some consumers would catch an exception and retry.
      console.error(`Record ${id} is damaged or was delivered twice`);
      process.exit(1);
    }
    this.#seen[id] = 1;
    this.#onRecord?.(id);
    if (++this.#count === this.#waiter.count) this.#waiter.resolve();
  };

  /** Waits until `count` records have arrived. If one is missing, the process times out. */
  async waitFor(count: number): Promise<void> {
    if (this.#count < count) {
      await new Promise<void>((resolve) => this.#waiter = { count, resolve });
    }
  }
}

const sample = { ...await run(), peakBytes: readPeakRss() };
const outcome: Outcome = { sample, elapsedMs, sent };
process.stdout.write(`\n${JSON.stringify(outcome)}`, () => process.exit());

function run(): Promise<Sample> {
  switch (workload.kind) {
    case "produce":
      return measureProducer(workload.recordsPerCall, workload.concurrency);
    case "consume":
      return measureConsumer(backlogs[0]!, backlogs[1]!);
    case "latency":
      return measureLatency();
  }
}

async function measureProducer(perCall: number, concurrency: number) {
  const producer = await client.connectProducer(brokers);
  const sendOne = concurrency > 1 && producer.enqueue || producer.send;
  const keys = list(1_000, createKey);
  const values = list(1_000, (id) => createValue(id, valueBytes));
  // Each record is a new object, because some libraries modify it.
  function createRecord(): OutgoingRecord {
    const index = sent++ % keys.length;
    return { topic, key: keys[index]!, value: values[index]! };
  }
  const send = perCall === 1
    ? () => sendOne(createRecord())
    : () => producer.sendAll(list(perCall, createRecord));

  /** Starts calls for `ms`, waits for all of them, and returns the number of records. */
  async function sendFor(ms: number, loops: number): Promise<number> {
    const start = sent;
    let isRunning = true;
    setTimeout(() => isRunning = false, ms);
    await Promise.all(list(loops, async () => {
      while (isRunning) await send();
    }));
    return sent - start;
  }

  await send();
  // The concurrency rises in steps, because some libraries need seconds for 5,000 calls.
  let loops = 1;
  await repeatFor(warmUpMs, () => sendFor(50, loops = Math.min(loops * 8, concurrency)));
  return await measure(() => sendFor(sampleMs, concurrency));
}

/** Measures whole backlogs, because some libraries decode 50 MB before they deliver a record. */
async function measureConsumer(warmUp: Backlog, backlog: Backlog) {
  async function read({ topic, count }: Backlog): Promise<number> {
    const receiver = new Receiver(count);
    const groupId = crypto.randomUUID();
    const close = await client.consume({ brokers, topics: [topic], groupId }, receiver.handle);
    await receiver.waitFor(count);
    void close(); // Some consumers first wait 5 s for the response to their last fetch.
    return count;
  }
  await repeatFor(warmUpMs, () => read(warmUp));
  return await measure(() => repeatFor(sampleMs, () => read(backlog)));
}

async function measureLatency(): Promise<Sample> {
  const producer = await client.connectProducer(brokers);
  const sendOne = producer.enqueue ?? producer.send;
  const sentAt: number[] = [];
  const latencies: number[] = [];
  const receiver = new Receiver(100_000, (id) => latencies.push(performance.now() - sentAt[id]!));
  await client.consume({ brokers, topics: [topic], groupId: crypto.randomUUID() }, receiver.handle);
  function send(): Promise<unknown> {
    const record = { topic, key: createKey(sent), value: createValue(sent, valueBytes) };
    sentAt[sent++] = performance.now();
    return sendOne(record);
  }

  /** Sends one record per millisecond, and waits until all have arrived. */
  async function sendAtRate(count: number): Promise<number> {
    const sends = [];
    for (const start = performance.now(); sends.length < count; await sleep(1)) {
      while (sends.length < Math.min(count, performance.now() - start)) sends.push(send());
    }
    await Promise.all([...sends, receiver.waitFor(sent)]);
    return count;
  }

  await sendAtRate(1);
  await sendAtRate(2 * warmUpMs);
  latencies.length = 0;
  const { cpuMicros } = await measure(() => sendAtRate(2 * sampleMs));
  latencies.sort((a, b) => a - b);
  const findPercentile = (rank: number) => latencies[Math.ceil(rank * latencies.length) - 1]! * 1e3;
  return { cpuMicros, p50Micros: findPercentile(0.5), p99Micros: findPercentile(0.99) };
}

/** Repeats `work` until `ms` have passed, and returns the sum of its results. */
async function repeatFor(ms: number, work: () => Promise<number>): Promise<number> {
  let count = 0;
  for (const end = performance.now() + ms; performance.now() < end;) count += await work();
  return count;
}

/** Returns the time per record of `work`, which returns its number of records. */
async function measure(work: () => Promise<number>) {
  const start = performance.now();
  const startUsage = process.cpuUsage();
  const count = await work();
  const { user, system } = process.cpuUsage(startUsage);
  elapsedMs = performance.now() - start;
  return { cpuMicros: (user + system) / count, wallMicros: elapsedMs * 1_000 / count };
}

function readPeakRss(): number {
  // On Linux, maxRSS would include the peak of the parent process.
  const kibibytes = process.platform === "linux"
    ? Number(/VmHWM:\s*(\d+)/.exec(readFileSync("/proc/self/status", "utf8"))![1])
    : process.resourceUsage?.().maxRSS;
  return kibibytes * 1_024 || process.memoryUsage().rss;
}
