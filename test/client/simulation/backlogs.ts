// Consumers that work through backlogs with slow handlers, while they pause, seek and rebalance.
// Nothing fails. `turns.ts` and `downloads.ts` choose the sizes, and check what the consumers do.

import { encodeBatch } from "../../../codec/protocol/records/encode_batch.ts";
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

const STEP_MS = 100;
/** A compressed batch is about this many times as large when it is decoded. */
const COMPRESSION_RATIO = 4;

export interface Topic {
  readonly name: string;
  readonly partitionCount: number;
  /** The size of a batch as the broker stores it, and its number of records. */
  readonly batchBytes: number;
  readonly batchLength: number;
  /** The backlog of each partition. A quiet topic has none, and gets a batch now and then. */
  readonly backlogBytes: number;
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
  createRule(member: Member): Rule;
}

/** Watches one member, and reports where it breaks a rule. */
export interface Rule {
  /** The partition has been assigned, or has sought. */
  handleStart?(backlog: Backlog): void;
  /** These records are about to reach a handler. */
  handleDelivery(records: readonly Backlog[]): void;
  /** Whether a partition can deliver may have changed. */
  handleChange?(backlog: Backlog): void;
  /** Is called ten times a second. */
  check(): void;
}

/** One partition, and how far the application has read it. */
export class Backlog {
  readonly place: Partition;
  readonly leaderId: number;
  readonly batchBytes: number;
  readonly recordBytes: number;
  position = 0;
  /** How many of its records are in handlers. */
  runningCount = 0;
  readonly #log: PartitionLog;
  readonly #batch: Uint8Array;

  constructor({ cluster }: World, place: Partition, batch: Uint8Array, batchLength: number) {
    const { log, leaderId } = cluster.topic(place.topic)!.partitions[place.partition]!;
    this.place = place;
    this.leaderId = leaderId;
    this.batchBytes = batch.length;
    this.recordBytes = batch.length / batchLength;
    this.#log = log;
    this.#batch = batch;
  }

  get hasRecords(): boolean {
    return this.position < this.#log.endOffset;
  }

  get logBytes(): number {
    return this.#log.batchBytes;
  }

  appendBatch(): void {
    this.#log.append(this.#batch);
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
  const join = () => new Member(world, workload, backlogs, delayMs > 0).start(options);
  const members = [await join()];
  const actions = ["pause", "seek", ...protocol === "none" ? [] : ["rebalance", "rebalance"]];
  const leaving: Promise<void>[] = [];

  const isBusy = (it: Backlog) => it.hasRecords && !quiet.includes(it);
  while (clock.nowMs() < workload.maxDurationMs && world.problems.length === 0) {
    await world.sleep(STEP_MS);
    for (const { rule } of members) rule.check();
    if (!backlogs.some(isBusy)) break;
    if (quiet.length > 0 && random.chance(5)) {
      const backlog = random.one(quiet);
      backlog.appendBatch();
      for (const { rule } of members) rule.handleChange?.(backlog);
    }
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
  const { name, partitionCount, batchBytes, batchLength, backlogBytes } = topic;
  const codec = world.choose("codec", ["none", "none", "lz4"]);
  const records = range(batchLength).map(() => {
    const noise = random.bytes(Math.floor(batchBytes / batchLength));
    const value = new Uint8Array(noise.length * (codec === "none" ? 1 : COMPRESSION_RATIO));
    value.set(noise);
    return { timestamp: 0n, key: null, value };
  });
  const batch = await encodeBatch({ codec, records });
  const assignments = range(partitionCount).map((i) => [i % cluster.brokers.length + 1]);
  cluster.createTopic({ name, assignments });
  return range(partitionCount).map((partition) => {
    const backlog = new Backlog(world, { topic: name, partition }, batch, batchLength);
    while (backlog.logBytes < backlogBytes) backlog.appendBatch();
    return backlog;
  });
}

/** One consumer, and its loop. */
export class Member {
  readonly process: Process;
  readonly rule: Rule;
  /** The ID of the broker that delays its responses, if there is one. */
  readonly slowBrokerId: number | undefined;
  readonly assigned: Set<Backlog> = new Set();
  readonly #world: World;
  readonly #bytesPerMs: number;
  readonly #backlogs: ReadonlyMap<string, Backlog>;
  #paused: readonly Backlog[] = [];
  /** An unordered loop refuses seeks. */
  #maySeek = true;
  #consumer!: Consumer;
  #loop!: Promise<void>;

  constructor(world: World, workload: Workload, backlogs: Backlog[], hasSlowBroker: boolean) {
    this.#world = world;
    this.#bytesPerMs = workload.bytesPerMs;
    this.#backlogs = new Map(backlogs.map((it) => [`${it}`, it]));
    this.process = new Process(world, "consumer", world.random.one([1, 1, 10, 50]));
    this.slowBrokerId = hasSlowBroker ? 1 : undefined;
    this.rule = workload.createRule(this);
  }

  /** Returns whether the partition has records on the broker, and may deliver the next one. */
  mayDeliver(backlog: Backlog): boolean {
    return this.assigned.has(backlog) && backlog.hasRecords && backlog.runningCount === 0 &&
      !this.#paused.includes(backlog) && this.process.isRunning;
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
        autoOffsetReset: "earliest",
        requestTimeoutMs: 30_000,
      })
    );
    if (!listeners) this.#assign([...this.#backlogs.values()]);
    this.#loop = this.#runLoop().catch((error) => this.process.checkError(error));
    return this;
  }

  async stop(): Promise<void> {
    await this.process.exit();
    await this.#loop;
  }

  /** Pauses some partitions, or resumes those that are paused. */
  togglePause(): void {
    const { random } = this.#world;
    const resumed = this.#paused;
    const percent = resumed.length > 0 ? 0 : random.one([10, 50]);
    this.#paused = [...this.assigned].filter(() => random.chance(percent));
    this.#trace(() => `resumes [${resumed}], and pauses [${this.#paused}]`);
    this.#consumer.resume(resumed.map(({ place }) => place));
    this.#consumer.pause(this.#paused.map(({ place }) => place));
    for (const backlog of [...resumed, ...this.#paused]) this.rule.handleChange?.(backlog);
  }

  seekBack(): void {
    const { random } = this.#world;
    const backlog = random.one([...this.assigned]);
    if (!backlog || !this.#maySeek) return;
    backlog.position = Math.max(backlog.position - random.below(50), 0);
    this.#trace(() => `seeks to ${backlog}@${backlog.position}`);
    this.#consumer.seek(backlog.place, BigInt(backlog.position));
    this.rule.handleStart?.(backlog);
  }

  #assign(backlogs: readonly Backlog[]): void {
    for (const backlog of backlogs) {
      const { topic, partition } = backlog.place;
      const committed = this.#world.cluster.offsets.get(GROUP, topic, partition);
      backlog.position = Number(committed?.offset ?? 0n);
      this.assigned.add(backlog);
      this.rule.handleStart?.(backlog);
    }
  }

  #revoke(backlogs: readonly Backlog[]): void {
    for (const backlog of backlogs) {
      this.assigned.delete(backlog);
      this.rule.handleChange?.(backlog);
    }
  }

  async #runLoop(): Promise<void> {
    const world = this.#world;
    const consumer = this.#consumer;
    const loop = world.choose("loop", ["records", "forEach", "forEach", "forEachBatch"]);
    if (loop === "records") {
      for await (const record of consumer) await this.#handle([record], 1);
      return;
    }
    const concurrency = world.choose("concurrency", [1, 4, 8, 100]);
    // A loop that keeps the order has work for only one handler in each partition.
    const orderedCount = Math.min(concurrency, this.#backlogs.size);
    if (loop === "forEach") {
      const ordering = world.choose("ordering", ["partition", "partition", "unordered"]);
      this.#maySeek = ordering === "partition";
      const busyCount = ordering === "partition" ? orderedCount : concurrency;
      const handle = (record: ConsumerRecord) => this.#handle([record], busyCount);
      return await consumer.forEach(handle, { concurrency, ordering });
    }
    const maxWaitMs = world.choose("maxWaitMs", [0, MAX_BATCH_WAIT_MS]);
    const handle = (records: ConsumerRecord[]) => this.#handle(records, orderedCount);
    await consumer.forEachBatch(handle, { concurrency, maxRecords: 10, maxWaitMs });
  }

  /** @param busyCount How many handlers share the member's speed. */
  async #handle(records: readonly ConsumerRecord[], busyCount: number): Promise<void> {
    const backlogs = this.#find(records);
    this.#trace(() => `handles ${records.map(({ offset }, i) => `${backlogs[i]}@${offset}`)}`);
    for (const [i, backlog] of backlogs.entries()) {
      backlog.position = Number(records[i]!.offset) + 1;
      backlog.runningCount++;
      this.rule.handleChange?.(backlog);
    }
    this.rule.handleDelivery(backlogs);
    const bytes = sum(backlogs.map(({ recordBytes }) => recordBytes));
    await this.process.sleep(Math.round(bytes * busyCount / this.#bytesPerMs));
    for (const backlog of backlogs) {
      backlog.runningCount--;
      this.rule.handleChange?.(backlog);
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
