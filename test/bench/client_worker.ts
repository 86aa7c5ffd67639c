// Runs the job in its argument with one library's producer or consumer, and prints the outcome.

import { readFileSync } from "node:fs";
import { Socket } from "node:net";
import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { createKey, createValue, list, readId } from "./data.ts";
import type { Sample } from "./measure.ts";
import type { Acks, Handler, OutgoingRecord, Subscription, Target, Usage } from "./peers/client.ts";
import { loadClient } from "./peers/load.ts";

/** A topic whose values have the IDs from 0 to `count - 1`. */
interface Backlog {
  readonly topic: string;
  readonly count: number;
}

/** Records to send or read over a simulated link, until all are done or `limitMs` has passed. */
interface Transfer {
  readonly count: number;
  readonly limitMs: number;
}

/** How far a transfer got. The times are those of `Date.now()`, and include connecting. */
interface Progress {
  /** The records that were acknowledged or received. */
  readonly done: number;
  readonly startedAtMs: number;
  /** When the last of those records was. */
  readonly endedAtMs: number;
}

export type Workload =
  | { kind: "produce" }
  | { kind: "await" }
  | { kind: "manyTopics" }
  | { kind: "consume"; count: number }
  | { kind: "trickle" }
  | { kind: "latency" }
  | { kind: "sendBacklog"; acks: Acks } & Transfer
  | { kind: "readBacklog" } & Transfer;

export interface Job {
  readonly usage: Usage;
  readonly target: Target;
  readonly workload: Workload;
  /** The topics to use. Only `manyTopics` has more than one. */
  readonly topics: readonly string[];
  readonly partitions: number;
  /** What a consumer reads to warm up, and then to be measured. */
  readonly backlogs: readonly Backlog[];
  readonly valueBytes: number;
  readonly warmUpMs: number;
  readonly sampleMs: number;
  /** How many of its first records count as cold. */
  readonly coldCount: number;
}

export interface Outcome {
  /** One sample, or a cold and a warm one. A transfer has `progress` instead. */
  readonly samples: readonly Sample[];
  readonly progress?: Progress;
  /** The number of records that were sent, including those of the warm-up. */
  readonly sent: number;
}

/** With a request for each record, the compiler needs this many times as long to finish. */
const SLOW_WARM_UP = 2;

const job: Job = JSON.parse(process.argv[2]!);
const { usage, target, workload, backlogs, valueBytes, warmUpMs, sampleMs, coldCount } = job;
const topic = job.topics[0]!;
const client = await loadClient(target, usage);
let sent = 0;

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

  hasAll(firstId: number, count: number): boolean {
    return !this.#seen.subarray(firstId, firstId + count).includes(0);
  }

  /** Waits until `count` records have arrived. If one is missing, the process times out. */
  async waitFor(count: number): Promise<void> {
    if (this.#count < count) {
      await new Promise<void>((resolve) => this.#waiter = { count, resolve });
    }
  }
}

process.on("uncaughtException", (error) => {
  console.error(error);
  console.error(error.message.split("\n")[0]); // The last line is reported as the reason.
  process.exit(1);
});
const result = await run();
const outcome: Outcome = "done" in result
  ? { samples: [], progress: result, sent }
  : { samples: [result].flat(), sent };
process.stdout.write(`\n${JSON.stringify(outcome)}`, () => process.exit());

function run(): Promise<Sample | Sample[] | Progress> {
  switch (workload.kind) {
    case "produce":
      return measureProducer(...usage.calls!);
    case "await":
      return measureAwaitedSends();
    case "manyTopics":
      return measureManyTopics();
    case "consume":
      return measureConsumer(backlogs[0]!, backlogs[1]!);
    case "trickle":
      return measureTrickle();
    case "latency":
      return measureLatency();
    case "sendBacklog":
      return measureTransfer(workload, (onDone) => sendBacklog(workload, onDone));
    case "readBacklog":
      return measureTransfer(
        workload,
        (onDone) => consume(topic, "earliest", new Receiver(workload.count, () => onDone(1))),
      );
  }
}

/** Returns a function that creates a new record each time, because some libraries modify it. */
function prepareRecords(): () => OutgoingRecord {
  // With fewer keys, some partitions would get none.
  const keys = list(Math.max(1_000, 10 * job.partitions), String);
  const values = list(1_000, (id) => createValue(id, valueBytes));
  return () => ({ topic, key: keys[sent % keys.length]!, value: values[sent++ % values.length]! });
}

function consume(topic: string, from: Subscription["from"], { handle }: Receiver) {
  return client.consume({ topics: [topic], groupId: crypto.randomUUID(), from }, handle);
}

async function measureProducer(concurrency: number, perCall: number) {
  const producer = await client.connectProducer("all");
  const createRecord = prepareRecords();
  const send = perCall === 1
    ? () => producer.send(createRecord())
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

async function measureAwaitedSends(): Promise<Sample[]> {
  const producer = await client.connectProducer("all");
  const createRecord = prepareRecords();
  async function send(count: number): Promise<number> {
    for (let i = 0; i < count; i++) await producer.send(createRecord());
    return count;
  }
  await send(1); // Some libraries connect only now.
  const cold = await measure(() => send(coldCount));
  await repeatFor(SLOW_WARM_UP * warmUpMs, () => send(100));
  return [cold, await measure(() => repeatFor(sampleMs, () => send(100)))];
}

/** Sends one record to each topic, all at once. */
async function measureManyTopics(): Promise<Sample> {
  const producer = await client.connectProducer("all");
  const createRecord = prepareRecords();
  await producer.send(createRecord());
  const records = job.topics.map((topic) => ({ ...createRecord(), topic }));
  const send = producer.sendToTopics ?? producer.sendAll;
  return await measure(() => send(records).then(() => job.topics.length));
}

/** Measures whole backlogs, because some libraries decode 50 MB before they deliver a record. */
async function measureConsumer(warmUp: Backlog, backlog: Backlog) {
  async function read({ topic, count }: Backlog): Promise<number> {
    const receiver = new Receiver(count);
    const close = await consume(topic, "earliest", receiver);
    await receiver.waitFor(count);
    void close(); // Some consumers first wait 5 s for the response to their last fetch.
    return count;
  }
  await repeatFor(warmUpMs, () => read(warmUp));
  return await measure(() => repeatFor(sampleMs, () => read(backlog)));
}

/** Reads the records that another process is sending. */
async function measureTrickle(): Promise<Sample> {
  const sockets = trackSockets();
  const countBytes = () => sockets.reduce((sum, it) => sum + it.bytesRead + it.bytesWritten, 0);
  let highestId = 0;
  const receiver = new Receiver(100_000, (id) => highestId = Math.max(highestId, id));
  await consume(topic, "latest", receiver);
  await receiver.waitFor(1);
  await sleep(warmUpMs);
  const [firstId, count, startBytes] = [highestId + 1, Math.ceil(sampleMs / 4), countBytes()];
  const { cpuMicros, peakBytes } = await measure(async () => {
    await sleep(11 * count);
    while (!receiver.hasAll(firstId, count)) await sleep(20);
    return highestId + 1 - firstId;
  });
  const networkBytes = (countBytes() - startBytes) / (highestId + 1 - firstId);
  return { cpuMicros, peakBytes, networkBytes };
}

/** Returns a list to which every socket is added when it connects. */
function trackSockets(): Socket[] {
  const sockets: Socket[] = [];
  Socket.prototype.connect = new Proxy(Socket.prototype.connect, {
    apply(connect, socket, args) {
      if (!sockets.includes(socket)) sockets.push(socket);
      return Reflect.apply(connect, socket, args);
    },
  });
  return sockets;
}

async function measureLatency(): Promise<Sample[]> {
  const producer = await client.connectProducer("all");
  const sentAt: number[] = [];
  const latencies: number[] = [];
  const receiver = new Receiver(100_000, (id) => latencies.push(performance.now() - sentAt[id]!));
  await consume(topic, "earliest", receiver);
  function send(): Promise<unknown> {
    const record = { topic, key: createKey(sent), value: createValue(sent, valueBytes) };
    sentAt[sent++] = performance.now();
    return producer.send(record);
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

  async function measureAtRate(count: number): Promise<Sample> {
    latencies.length = 0;
    const { cpuMicros, peakBytes } = await measure(() => sendAtRate(count));
    latencies.sort((a, b) => a - b);
    const findMicros = (rank: number) => latencies[Math.ceil(rank * latencies.length) - 1]! * 1e3;
    return { cpuMicros, peakBytes, p50Micros: findMicros(0.5), p99Micros: findMicros(0.99) };
  }

  await sendAtRate(1);
  const cold = await measureAtRate(coldCount);
  // Without pauses, the same code warms up sooner.
  await repeatFor(SLOW_WARM_UP * warmUpMs, async () => {
    await Promise.all([send(), receiver.waitFor(sent)]);
    return 1;
  });
  return [cold, await measureAtRate(2 * sampleMs)];
}

/** Times `start`, which connects a client and reports the records that are done. */
function measureTransfer(
  { count, limitMs }: Transfer,
  start: (onDone: (count: number) => void) => Promise<unknown>,
): Promise<Progress> {
  const startedAtMs = Date.now();
  let endedAtMs = startedAtMs;
  let done = 0;
  return new Promise((resolve, reject) => {
    const end = () => resolve({ done, startedAtMs, endedAtMs });
    setTimeout(end, limitMs);
    start((records) => {
      done += records;
      endedAtMs = Date.now();
      if (done === count) end();
    }).catch(reject);
  });
}

/** Sends as fast as the library accepts records. One that fails or expires ends the process. */
async function sendBacklog(
  { acks, count }: Extract<Workload, { kind: "sendBacklog" }>,
  onDone: (count: number) => void,
): Promise<void> {
  const { ready, send, sendAll } = await client.connectProducer(acks);
  const createRecord = prepareRecords();
  if (ready && !usage.calls) {
    while (sent < count) {
      await ready();
      void send(createRecord()).then(() => onDone(1));
    }
    return;
  }
  const [calls, recordsPerCall] = usage.calls ?? [1, 1];
  await Promise.all(list(calls, async () => {
    while (sent < count) {
      const size = Math.min(recordsPerCall, count - sent);
      await sendAll(list(size, createRecord));
      onDone(size);
    }
  }));
}

/** Repeats `work` until `ms` have passed, and returns the sum of its results. */
async function repeatFor(ms: number, work: () => Promise<number>): Promise<number> {
  let count = 0;
  for (const end = performance.now() + ms; performance.now() < end;) count += await work();
  return count;
}

/** Returns the time per record of `work`, which returns its number of records, and the memory. */
async function measure(work: () => Promise<number>) {
  const start = performance.now();
  const startUsage = process.cpuUsage();
  const count = await work();
  const { user, system } = process.cpuUsage(startUsage);
  const wallMicros = (performance.now() - start) * 1_000 / count;
  return { cpuMicros: (user + system) / count, wallMicros, peakBytes: readPeakRss() };
}

function readPeakRss(): number {
  // On Linux, maxRSS would include the peak of the parent process.
  const kibibytes = process.platform === "linux"
    ? Number(/VmHWM:\s*(\d+)/.exec(readFileSync("/proc/self/status", "utf8"))![1])
    : process.resourceUsage?.().maxRSS;
  return kibibytes * 1_024 || process.memoryUsage().rss;
}
