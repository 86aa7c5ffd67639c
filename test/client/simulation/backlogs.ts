// Consumers that work through backlogs with slow handlers, while they pause, seek and rebalance.
// Nothing fails. `turns.ts`, `downloads.ts` and `memory.ts` choose the sizes, and check what the
// consumers do. Only the limit of the buffers is checked here, because it holds for all of them.

import { encodeBatch, encodePlainBatch } from "../../../codec/protocol/records/mod.ts";
import type { PartitionLog } from "../../../codec/testing/log/partition_log.ts";
import {
  connectConsumer,
  type Consumer,
  type ConsumerOptions,
  type ConsumerRecord,
} from "../../../mod.ts";
import { range, sum } from "../../support/lists.ts";
import type { Partition } from "../history/history.ts";
import { PROTOCOLS, toGroupOptions } from "./workloads.ts";
import { GROUP, Process, toJson, type World } from "./world.ts";

export const MIB = 1 << 20;
/** The longest time for which a batch waits to fill. */
export const MAX_BATCH_WAIT_MS = 300;

export const DEFAULT_FETCH_MAX_BYTES = 50 * MIB;
/** How often the rules are checked. */
export const STEP_MS = 100;
/** A compressed batch is about this many times as large when it is decoded. */
export const COMPRESSION_RATIO = 4;
/** The memory that a decoded batch takes besides its decompressed bytes. */
const BATCH_OVERHEAD = 600;
/** The loop "pausing" pauses a partition while its queue has this many records. */
const MAX_QUEUE_LENGTH = 5;
const HEADERS = ["trace", "tenant", "type"].map((key) => ({ key, value: new Uint8Array(8) }));

export type Loop = "records" | "forEach" | "forEachBatch" | "pausing";

export interface Topic {
  readonly name: string;
  readonly partitionCount: number;
  /** The size of a batch as the broker stores it, and its number of records. */
  readonly batchBytes: number;
  readonly batchLength: number;
  /** The backlog of each partition. A quiet topic has none, and gets a batch now and then. */
  readonly backlogBytes: number;
  /**
   * If it is set, each backlog has a random length from `backlogBytes` up to this, and can end with
   * a smaller batch.
   */
  readonly maxBacklogBytes?: number;
  /** What its records have besides their values. By default, they have nothing. */
  readonly fields?: "none" | "key" | "keyAndHeaders";
  /** By default, it is random. */
  readonly codec?: "none" | "lz4";
  /** Whether its records take no time in a handler. */
  readonly isInstant?: boolean;
}

export interface Workload {
  readonly topics: readonly Topic[];
  readonly options: Pick<ConsumerOptions, "fetchMaxBytes" | "maxPartitionFetchBytes">;
  /** How many stored bytes a member processes in a millisecond, if all its handlers are busy. */
  readonly bytesPerMs: number;
  /** The choices for how long the first broker delays each Fetch response. */
  readonly brokerDelaysMs: readonly number[];
  /** How often the application pauses, seeks or rebalances, on average. */
  readonly intervalMs: number;
  /** The run ends at this time, or when the backlogs have been read. */
  readonly maxDurationMs: number;
  /** The choices for each member's loop, its concurrency, and the ordering of `forEach`. */
  readonly loops?: readonly Loop[];
  readonly concurrencies?: readonly number[];
  readonly orderings?: readonly ("partition" | "unordered")[];
  /** Writes to the partitions that started without a backlog. Is called ten times a second. */
  produce?(quiet: readonly Backlog[]): void;
  createRules(member: Member): Rule[];
}

/** Watches one member, and reports where it breaks a rule. */
export interface Rule {
  /** The partition has been assigned, or has sought. */
  handleStart?(backlog: Backlog): void;
  /** These records are about to reach a handler. */
  handleDelivery?(records: readonly Backlog[]): void;
  /** Whether a partition can deliver may have changed. */
  handleChange?(backlog: Backlog): void;
  /** Is called ten times a second. */
  check(): void;
}

/** The batch that a topic's partitions repeat. */
interface Batch {
  readonly bytes: Uint8Array;
  readonly decompressedBytes: number;
}

/** One partition, and how far the application has read it. */
export class Backlog {
  readonly place: Partition;
  readonly leaderId: number;
  readonly topic: Topic;
  readonly batchBytes: number;
  readonly decodedBatchBytes: number;
  readonly recordBytes: number;
  position = 0;
  /** How many of its records are in handlers, or in the application's queue. */
  runningCount = 0;
  readonly #log: PartitionLog;
  readonly #batch: Uint8Array;

  constructor({ cluster }: World, topic: Topic, partition: number, batch: Batch) {
    const { name, batchLength } = topic;
    const { log, leaderId } = cluster.topic(name)!.partitions[partition]!;
    this.place = { topic: name, partition };
    this.topic = topic;
    this.leaderId = leaderId;
    this.batchBytes = batch.bytes.length;
    this.decodedBatchBytes = batch.decompressedBytes + BATCH_OVERHEAD;
    this.recordBytes = this.batchBytes / batchLength;
    this.#log = log;
    this.#batch = batch.bytes;
  }

  get endOffset(): number {
    return Number(this.#log.endOffset);
  }

  get hasRecords(): boolean {
    return this.position < this.endOffset;
  }

  get logBytes(): number {
    return this.#log.batchBytes;
  }

  /** Only the last batch of a log may differ from the topic's usual one. */
  appendBatch(batch = this.#batch): void {
    this.#log.append(batch);
  }

  /** Returns how many whole batches a response has, if it starts with the batch at this index. */
  countBatches(firstIndex: number, bytes: number): number {
    const count = bytes / this.batchBytes;
    const reachesEnd = firstIndex * this.batchBytes + bytes === this.logBytes;
    return reachesEnd ? Math.ceil(count) : Math.floor(count);
  }

  toString(): string {
    return `${this.place.topic}-${this.place.partition}`;
  }
}

export async function readBacklogs(world: World, workload: Workload): Promise<void> {
  const { random, clock, cluster } = world;
  world.trace(() => toJson(workload));
  const backlogs: Backlog[] = [];
  for (const topic of workload.topics) backlogs.push(...await createBacklogs(world, topic));
  const quiet = backlogs.filter(({ hasRecords }) => !hasRecords);
  const delayMs = world.choose("brokerDelayMs", workload.brokerDelaysMs);
  if (delayMs > 0) {
    world.note("broker:slow");
    cluster.broker(1).injectFault({ kind: "slow", api: "Fetch", delayMs, times: Infinity });
  }
  const protocol = world.choose("group", ["none", "none", "none", ...PROTOCOLS]);
  const options = {
    ...workload.options,
    topics: workload.topics.map(({ name }) => name),
    ...protocol !== "none" && toGroupOptions(protocol),
  };
  const join = () => new Member(world, workload, backlogs, delayMs).start(options);
  const members = [await join()];
  const actions = ["pause", "seek", ...protocol === "none" ? [] : ["rebalance", "rebalance"]];
  const leaving: Promise<void>[] = [];

  const isBusy = (it: Backlog) => it.hasRecords && !quiet.includes(it);
  while (clock.nowMs() < workload.maxDurationMs && world.problems.length === 0) {
    await world.sleep(STEP_MS);
    if (workload.produce) workload.produce(quiet);
    else if (quiet.length > 0 && random.chance(5)) random.one(quiet).appendBatch();
    for (const member of members) {
      for (const backlog of quiet) member.handleChange(backlog);
      member.check();
    }
    if (!backlogs.some(isBusy)) break;
    if (random.below(workload.intervalMs) >= STEP_MS) continue;
    const action = world.choose("action", actions);
    if (action === "pause") random.one(members).togglePause();
    else if (action === "seek") random.one(members).seekBack();
    else if (members.length === 1) members.push(await join());
    else leaving.push(members.splice(random.below(2), 1)[0]!.stop());
  }
  await Promise.all([...leaving, ...members.map((it) => it.stop())]);
  // The checker of the history would take long to read these logs, and has no rule for them.
  for (const { name } of workload.topics) cluster.deleteTopic(name);
}

async function createBacklogs(world: World, topic: Topic): Promise<Backlog[]> {
  const { random, cluster } = world;
  const { name, partitionCount, batchBytes, batchLength, backlogBytes, maxBacklogBytes } = topic;
  const codec = topic.codec ?? world.choose("codec", ["none", "none", "lz4"]);
  const { fields = "none" } = topic;
  const headers = fields === "keyAndHeaders" ? HEADERS : [];
  const records = range(batchLength).map((i) => {
    const noise = random.bytes(Math.floor(batchBytes / batchLength));
    const value = new Uint8Array(noise.length * (codec === "none" ? 1 : COMPRESSION_RATIO));
    value.set(noise);
    return { timestamp: 0n, key: fields === "none" ? null : Uint8Array.of(i), value, headers };
  });
  const batch = {
    bytes: await encodeBatch({ codec, records }),
    decompressedBytes: encodePlainBatch({ records }).length,
  };
  const assignments = range(partitionCount).map((i) => [i % cluster.brokers.length + 1]);
  cluster.createTopic({ name, assignments });
  return await Promise.all(
    range(partitionCount).map(async (partition) => {
      const backlog = new Backlog(world, { ...topic, codec }, partition, batch);
      while (backlog.logBytes < backlogBytes) backlog.appendBatch();
      if (maxBacklogBytes !== undefined) {
        const count = random.below((maxBacklogBytes - backlogBytes) / backlog.recordBytes);
        for (const _ of range(Math.floor(count / batchLength))) backlog.appendBatch();
        const rest = records.slice(0, count % batchLength);
        if (rest.length > 0) backlog.appendBatch(await encodeBatch({ codec, records: rest }));
      }
      return backlog;
    }),
  );
}

/** One consumer, and its loop. */
export class Member {
  readonly process: Process;
  /** The ID of the broker that delays its responses, if there is one. */
  readonly slowBrokerId: number | undefined;
  readonly assigned: Set<Backlog> = new Set();
  /** The longest time that a Fetch takes if its broker has records. */
  readonly fetchMs: number;
  /** How many handlers its loop has, how many are running, and the longest that one has taken. */
  readonly handlers = { count: 1, runningCount: 0, longestMs: 0 };
  readonly #world: World;
  readonly #workload: Workload;
  readonly #rules: readonly Rule[];
  /** How far the buffers may exceed a limit, because each broker returns at least one batch. */
  readonly #excessBytes: number;
  readonly #backlogs: ReadonlyMap<string, Backlog>;
  readonly #paused = new Set<Backlog>();
  #hasPaused = false;
  #hasBatchLoop = false;
  /** The work of each partition's queue. Only the loop "pausing" has queues. */
  #queues: Map<Backlog, Promise<void>> | undefined;
  /** An unordered loop refuses seeks. */
  #maySeek = true;
  #consumer!: Consumer;
  #loop!: Promise<void>;

  constructor(world: World, workload: Workload, backlogs: Backlog[], brokerDelayMs: number) {
    const latencyMs = world.random.one([1, 1, 10, 50]);
    this.#world = world;
    this.#workload = workload;
    this.#backlogs = new Map(backlogs.map((it) => [`${it}`, it]));
    this.process = new Process(world, "consumer", latencyMs);
    this.slowBrokerId = brokerDelayMs > 0 ? 1 : undefined;
    this.fetchMs = 2 * latencyMs + brokerDelayMs;
    this.#excessBytes = world.cluster.brokers.length *
      Math.max(...backlogs.map(({ decodedBatchBytes }) => decodedBatchBytes));
    this.#rules = workload.createRules(this);
  }

  get bufferedBytes(): number {
    return this.#consumer?.metrics().bufferedBytes ?? 0;
  }

  isPaused(backlog: Backlog): boolean {
    return this.#paused.has(backlog);
  }

  /** Returns whether the partition has records on the broker, and may deliver the next one. */
  mayDeliver(backlog: Backlog): boolean {
    return this.assigned.has(backlog) && backlog.hasRecords && backlog.runningCount === 0 &&
      !this.isPaused(backlog) && this.process.isRunning;
  }

  async start(options: Partial<ConsumerOptions>): Promise<this> {
    const listeners = options.groupId !== undefined && {
      onPartitionsAssigned: (places: readonly Partition[]) => this.#assign(this.#find(places)),
      onPartitionsRevoked: (places: readonly Partition[]) => this.#revoke(this.#find(places)),
    };
    this.#consumer = await this.process.connect((common) =>
      connectConsumer({
        ...common,
        ...options,
        ...listeners,
        acknowledgementMode: "implicit",
        autoOffsetReset: "earliest",
        requestTimeoutMs: 30_000,
      })
    );
    if (!listeners) this.#assign([...this.#backlogs.values()]);
    this.#loop = this.#runLoop().catch((error) => {
      // A slow handler can outlast the time for closing, and finish during the last commit.
      if (!/before closing \(NOT_ASSIGNED/.test(error.message)) this.process.checkError(error);
    });
    return this;
  }

  async stop(): Promise<void> {
    await this.process.exit();
    await this.#loop;
    await Promise.all(this.#queues?.values() ?? []);
  }

  check(): void {
    this.#checkBuffers();
    for (const rule of this.#rules) rule.check();
  }

  handleChange(backlog: Backlog): void {
    for (const rule of this.#rules) rule.handleChange?.(backlog);
  }

  /** Pauses some partitions, or resumes those that are paused. */
  togglePause(): void {
    const { random } = this.#world;
    // This would undo what the queues have paused.
    if (this.#queues) return;
    const resumed = [...this.#paused];
    const percent = resumed.length > 0 ? 0 : random.one([10, 50]);
    const paused = [...this.assigned].filter(() => random.chance(percent));
    for (const backlog of resumed) this.#setPaused(backlog, false);
    for (const backlog of paused) this.#setPaused(backlog, true);
  }

  seekBack(): void {
    const { random } = this.#world;
    const backlog = random.one([...this.assigned]);
    if (!backlog || !this.#maySeek) return;
    backlog.position = Math.max(backlog.position - random.below(50), 0);
    this.#trace(() => `seeks to ${backlog}@${backlog.position}`);
    this.#consumer.seek(backlog.place, BigInt(backlog.position));
    for (const rule of this.#rules) rule.handleStart?.(backlog);
  }

  #setPaused(backlog: Backlog, isPaused: boolean): void {
    this.#trace(() => `${isPaused ? "pauses" : "resumes"} ${backlog}`);
    if (isPaused) {
      this.#hasPaused = true;
      this.#paused.add(backlog);
      this.#consumer.pause(backlog.place);
    } else {
      this.#paused.delete(backlog);
      this.#consumer.resume(backlog.place);
    }
    this.handleChange(backlog);
  }

  /** Only concurrent handlers and paused partitions need much more than `fetchMaxBytes`. */
  #checkBuffers(): void {
    const { fetchMaxBytes = DEFAULT_FETCH_MAX_BYTES } = this.#workload.options;
    const isPlain = this.handlers.count === 1 && !this.#hasPaused;
    // A batch stays in its buffers while it is handled, and the consumer reads ahead meanwhile.
    const plainFactor = this.#hasBatchLoop ? 1.6 : 1.1;
    const maxBytes = (isPlain ? plainFactor : 6) * fetchMaxBytes + this.#excessBytes;
    const { bufferedBytes } = this;
    if (bufferedBytes <= maxBytes) return;
    this.#world.reportProblem(
      `${this.process.name} buffers too much: ${formatBytes(bufferedBytes)}, and the limit ` +
        `${isPlain ? "for a plain loop " : ""}is ${formatBytes(maxBytes)}`,
    );
  }

  #assign(backlogs: readonly Backlog[]): void {
    for (const backlog of backlogs) {
      const { topic, partition } = backlog.place;
      const committed = this.#world.cluster.offsets.get(GROUP, topic, partition);
      backlog.position = Number(committed?.offset ?? 0n);
      this.assigned.add(backlog);
      for (const rule of this.#rules) rule.handleStart?.(backlog);
    }
  }

  #revoke(backlogs: readonly Backlog[]): void {
    for (const backlog of backlogs) {
      this.assigned.delete(backlog);
      this.handleChange(backlog);
    }
  }

  async #runLoop(): Promise<void> {
    const world = this.#world;
    const consumer = this.#consumer;
    const {
      loops = ["records", "forEach", "forEach", "forEachBatch"],
      concurrencies = [1, 4, 8, 100],
      orderings = ["partition", "partition", "unordered"],
    } = this.#workload;
    const loop = world.choose("loop", loops);
    this.#hasBatchLoop = loop === "forEachBatch";
    if (loop === "pausing") return await this.#runQueues();
    if (loop === "records") {
      for await (const record of consumer) await this.#handle([record], 1);
      return;
    }
    const concurrency = this.handlers.count = world.choose("concurrency", concurrencies);
    // A loop that keeps the order has work for only one handler in each partition.
    const orderedCount = Math.min(concurrency, this.#backlogs.size);
    if (loop === "forEach") {
      const ordering = world.choose("ordering", orderings);
      this.#maySeek = ordering === "partition";
      const busyCount = ordering === "partition" ? orderedCount : concurrency;
      const handle = (record: ConsumerRecord) => this.#handle([record], busyCount);
      return await consumer.forEach(handle, { concurrency, ordering });
    }
    const maxWaitMs = world.choose("maxWaitMs", [0, MAX_BATCH_WAIT_MS]);
    const handle = (records: ConsumerRecord[]) => this.#handle(records, orderedCount);
    await consumer.forEachBatch(handle, { concurrency, maxRecords: 10, maxWaitMs });
  }

  /** Gives each partition a queue and a worker, as applications of Java's consumer do. */
  async #runQueues(): Promise<void> {
    const queues = this.#queues = new Map<Backlog, Promise<void>>();
    const workerCount = this.handlers.count = this.#backlogs.size;
    const work = async (backlog: Backlog, previous: Promise<void> | undefined) => {
      await previous;
      await this.#work([backlog], workerCount);
      const mayResume = this.isPaused(backlog) && this.process.isRunning;
      if (mayResume && backlog.runningCount <= 1) this.#setPaused(backlog, false);
    };
    for await (const record of this.#consumer) {
      const backlog = this.#receive([record])[0]!;
      queues.set(backlog, work(backlog, queues.get(backlog)));
      const isFull = backlog.runningCount >= MAX_QUEUE_LENGTH && !backlog.topic.isInstant;
      if (isFull) this.#setPaused(backlog, true);
    }
  }

  #handle(records: readonly ConsumerRecord[], busyCount: number): Promise<void> {
    return this.#work(this.#receive(records), busyCount);
  }

  /** Notes that the application has received these records, and returns the partition of each. */
  #receive(records: readonly ConsumerRecord[]): Backlog[] {
    const backlogs = this.#find(records);
    this.#trace(() => `handles ${records.map(({ offset }, i) => `${backlogs[i]}@${offset}`)}`);
    for (const [i, backlog] of backlogs.entries()) {
      backlog.position = Number(records[i]!.offset) + 1;
      backlog.runningCount++;
      this.handleChange(backlog);
    }
    this.#checkBuffers();
    for (const rule of this.#rules) rule.handleDelivery?.(backlogs);
    return backlogs;
  }

  /** @param busyCount How many handlers share the member's speed. */
  async #work(backlogs: readonly Backlog[], busyCount: number): Promise<void> {
    const bytes = sum(backlogs.map(({ topic, recordBytes }) => topic.isInstant ? 0 : recordBytes));
    const durationMs = Math.round(bytes * busyCount / this.#workload.bytesPerMs);
    this.handlers.longestMs = Math.max(this.handlers.longestMs, durationMs);
    this.handlers.runningCount++;
    if (bytes > 0) await this.process.sleep(durationMs);
    this.handlers.runningCount--;
    for (const backlog of backlogs) {
      backlog.runningCount--;
      this.handleChange(backlog);
    }
  }

  #find(places: readonly Partition[]): Backlog[] {
    return places.map(({ topic, partition }) => this.#backlogs.get(`${topic}-${partition}`)!);
  }

  #trace(describe: () => string): void {
    this.#world.trace(() => `${this.process.name} ${describe()}`);
  }
}

export function formatBytes(bytes: number): string {
  return `${(bytes / MIB).toFixed(2)} MiB`;
}
