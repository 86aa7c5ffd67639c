// The applications. Each uses only the public API, records what it observes, and is started again
// after it has closed or crashed.

import {
  ClientError,
  connectProducer,
  type Consumer,
  type ConsumerOptions,
  type ConsumerRecord,
  type Producer,
  type ProducerOptions,
  type Transaction,
} from "../../../mod.ts";
import { connectWithLimits } from "../../../codec/client/consumer/consumer.ts";
import type { Limits } from "../../../codec/client/consumer/shared/memory_budget.ts";
import type { RebalanceListener } from "../../../codec/client/consumer/options.ts";
import {
  compressSnappy,
  decompressSnappy,
} from "../../../codec/protocol/records/compression/snappy.ts";
import { type Partition, select } from "../history/history.ts";
import {
  GROUP,
  INPUT,
  MIN_POLL_INTERVAL_MS,
  OTHER,
  parseValue,
  Process,
  type Role,
  toFailure,
  toJson,
  type World,
} from "./world.ts";

export const MODES = ["idempotent", "plain", "transactional"] as const;
export const PROTOCOLS = ["range", "roundrobin", "cooperative-sticky", "consumer"] as const;

/** Brokers reject a timestamp that is more than an hour ahead. */
const FAR_FUTURE_MS = Date.UTC(3000, 0);

export class ApplicationError extends Error {}

/**
 * Runs an application again and again, until it returns `true`, it has reported the permanent
 * obstacle or the run ends.
 */
export async function supervise(
  world: World,
  role: Role,
  run: (process: Process) => Promise<boolean | void>,
): Promise<void> {
  for (let isDone = false; !isDone && world.phase !== "end";) {
    while (role === "consumer" && world.isGroupStopped) await world.sleep(100);
    const process = new Process(world, role, world.unevenWork?.latencyMs);
    try {
      isDone = await run(process) === true;
    } catch (error) {
      if (process.isRunning) process.checkError(error);
    }
    await process.exit();
    isDone ||= process.hasGivenUp;
    await world.sleep(world.random.one([10, 1_000, 10_000]));
  }
}

/** A producer whose sends and transactions go into the history. */
export class Writer {
  readonly producer: Producer;
  readonly #world: World;
  readonly #process: Process;
  readonly #options: Partial<ProducerOptions>;
  readonly #connectedMs: number;

  static async connect(world: World, process: Process, mode: typeof MODES[number], name: string) {
    const { random } = world;
    const options: Partial<ProducerOptions> = {
      ...random.chance(60) && { lingerMs: random.one([0, 5, 100]) },
      ...random.chance(75) && { batchSize: random.one([0, 150, 1_000]) },
      bufferMemory: random.one([3_000, 1 << 20, 1 << 20]),
      deliveryTimeoutMs: random.one([world.link ? 4_000 : 1_000, 4_000, 15_000, 120_000]),
      maxBlockMs: random.one([1_000, 5_000, 60_000]),
      ...random.chance(15) && { retries: 2 },
      // One partition then has as many batches in flight as the producer allows.
      ...mode === "idempotent" && random.chance(25) &&
        { batchSize: 0, maxInFlightRequestsPerConnection: 10, partitioner: () => 0 },
      ...mode === "plain" && { enableIdempotence: false, acks: random.one(["all", 1, 0] as const) },
      ...mode === "transactional" &&
        { transactionalId: name, transactionTimeoutMs: random.one([10_000, 60_000]) },
      // The runtime's compressors would finish in real time.
      ...world.choose("compression", ["none", "none", "slow"]) === "slow" && {
        compressionType: "snappy",
        compressors: {
          snappy: (bytes) => process.sleep(random.below(30)).then(() => compressSnappy(bytes)),
        },
      },
    };
    return await Writer.create(world, process, options);
  }

  static async create(world: World, process: Process, options: Partial<ProducerOptions>) {
    world.trace(() => `${process.name} connects with ${toJson(options)}`);
    const producer = await process.connect((common) => connectProducer({ ...common, ...options }));
    return new Writer(world, process, producer, options);
  }

  constructor(
    world: World,
    process: Process,
    producer: Producer,
    options: Partial<ProducerOptions>,
  ) {
    this.producer = producer;
    this.#world = world;
    this.#process = process;
    this.#options = options;
    this.#connectedMs = world.clock.nowMs();
  }

  /** Sends a record, and returns whether it was acknowledged. */
  async send(
    topic: string,
    source = "",
    transaction?: Pick<Transaction, "send"> & { readonly name: string },
    padding?: number,
  ): Promise<boolean> {
    const world = this.#world;
    const process = this.#process;
    const id = world.createId("r");
    const { isInvalid, ...record } = createRecord(world, id, source, padding);
    const { deliveryTimeoutMs, maxBlockMs, retries } = this.#options as Required<ProducerOptions>;
    const bytes = record.value.length + (record.key?.length ?? 0);
    const hasFewRetries = retries !== undefined;
    process.record({
      type: "send",
      client: process.name,
      id,
      key: record.key,
      isIdempotent: this.#options.enableIdempotence ?? true,
      ...transaction && { transaction: transaction.name },
      details: { topic, bytes, isInvalid, deliveryTimeoutMs, maxBlockMs, hasFewRetries },
    });
    world.unsettledCount++;
    try {
      const { partition, offset } = await (transaction ?? this.producer).send({ topic, ...record });
      if (this.#options.acks === 0) return true;
      process.record({ type: "acknowledged", id, topic, partition, offset: Number(offset) });
      return true;
    } catch (error) {
      const { sent, reason } = error as ClientError;
      process.record({ type: "failed", id, sent, error: toFailure(error as ClientError) });
      world.note(`sent:${sent}`, `${error}`);
      world.seen.add(`send:${reason}`);
      if (!(error instanceof ClientError)) world.reportProblem(`${id} has failed: ${error}`);
      if (!transaction && topic === INPUT) process.explain(error, "send", topic);
      return false;
    } finally {
      world.unsettledCount--;
    }
  }

  /** Writes a record for each source in a transaction. Returns whether it is known to be committed. */
  async transact(
    topic: string,
    sources: readonly string[],
    input?: { readonly records: ConsumerRecord | readonly ConsumerRecord[]; finish(): void },
  ): Promise<boolean> {
    const world = this.#world;
    const process = this.#process;
    const { random } = world;
    const name = world.createId("t");
    const end = (outcome: "committed" | "aborted" | "unknown", details = "") => {
      process.record({ type: "transactionEnded", transaction: name, outcome });
      world.note(`transaction:${outcome}`, details);
      return outcome === "committed";
    };
    try {
      await this.producer.transaction(async ({ send }) => {
        for (const source of sources) {
          await this.producer.ready();
          const sending = this.send(topic, source, { send, name });
          if (random.chance(20)) await sending;
        }
        await work(world, process);
        input?.finish();
      }, { input: input?.records ?? [] });
      return end("committed");
    } catch (error) {
      if (error instanceof ApplicationError) return end("aborted");
      if (!(error instanceof ClientError)) throw error;
      end(error.sent === "no" ? "aborted" : "unknown", error.message);
      process.explain(error, "send");
      if (error.reason !== "PRODUCER_FENCED") return false;
      if (world.fencedMs < this.#connectedMs - 1_000 && process.isRunning) throw error;
      world.note("fenced");
      void process.close(0);
      return false;
    }
  }
}

/** Returns the fields of a record. Some are invalid for the client, and some for the broker. */
function createRecord(world: World, id: string, source: string, padding?: number) {
  const { random, clock, isCompacted } = world;
  const key = world.chooseKey();
  // In the end, records must fit the lowest size limit.
  padding ??= random.one(world.phase === "faults" ? [0, 0, 20, 120] : [0, 20]);
  const value = `${id} ${source} ${".".repeat(padding)}`;
  const valid = { key, value, timestamp: clock.nowMs() };
  if (!world.hasHabit("invalidRecords") || !random.chance(12)) {
    return { ...valid, isInvalid: false };
  }
  const defects = {
    key: isCompacted ? { key: null } : { timestamp: FAR_FUTURE_MS },
    timestamp: { timestamp: FAR_FUTURE_MS },
    type: { timestamp: 0.5 },
    size: { value: value + ".".repeat(random.one([400, 4_000])) },
  };
  const defect = world.choose("defect", ["key", "timestamp", "type", "size"]);
  return { ...valid, ...defects[defect], isInvalid: true };
}

/** Takes no time, some time or far too long, and sometimes throws. */
export async function work(world: World, process: Process): Promise<void> {
  const { random } = world;
  const pauseMs = world.phase === "faults" ? world.nextPauseMs : 0;
  world.nextPauseMs = 0;
  if (pauseMs > 0) process.network.pause(pauseMs);
  if (pauseMs > 0 || random.chance(50)) await process.sleep(random.one([1, 10, 300]));
  if (world.phase !== "faults") return;
  // A rebalance then finds records in progress.
  if (world.isUndisturbed) return await process.sleep(random.below(200));
  if (world.hasHabit("slowReaders")) {
    // A reader's buffer then has several responses, with aborted transactions in them.
    if (process.role !== "producer") await process.sleep(random.one([300, 6_000, 10_000]));
    else if (random.chance(40)) throw await process.sleep(300).then(() => new ApplicationError());
  }
  if (random.below(100) === 0) await process.sleep(random.one([3_000, 3_000, 25_000]));
  if (random.chance(4)) throw new ApplicationError();
}

/** Writes bursts of records to the input topic. Once the faults have ended, a write must succeed. */
export function produce(world: World, mode: typeof MODES[number]): Promise<void> {
  const { random } = world;
  const transactionalId = world.createId("writer");
  if (mode === "transactional") world.transactionalIds.push(transactionalId);
  return supervise(world, "producer", async (process) => {
    const writer = await Writer.connect(world, process, mode, transactionalId);
    const write = (count: number) =>
      mode === "transactional" ? writer.transact(INPUT, Array(count).fill("")) : writer.send(INPUT);
    while (process.isRunning && world.phase === "faults") {
      const count = world.isQuiet ? 0 : random.one([1, 2, 5, 12]);
      if (mode === "transactional") await write(count);
      else {
        for (let i = 0; i < count && process.isRunning && !world.isQuiet; i++) {
          if (random.chance(80)) await writer.producer.ready();
          void write(1);
          if (world.changes.length > 0 && random.chance(10)) void writer.send(OTHER);
          if (random.chance(30)) await process.sleep(random.below(20));
        }
        if (random.chance(10)) await writer.producer.flush();
      }
      await process.sleep(
        world.hasHabit("slowReaders") ? 1_000 : random.one([20, 500, 3_000, 8_000]),
      );
    }
    while (process.isRunning && !process.hasGivenUp && world.phase !== "end") {
      if (await write(1)) return true;
      await process.sleep(2_000);
    }
  });
}

/** Returns a consumer's rack, which is mostly that of the last broker, and its lease on a follower. */
export function chooseFetching(world: World): Partial<ConsumerOptions> {
  const { random, cluster } = world;
  if (world.choose("rack", ["none", "own", "own", "own"]) === "none") return {};
  return {
    clientRack: `r${random.chance(80) ? cluster.brokers.length : 1 + random.below(4)}`,
    ...world.choose("lease", ["short", "long", "long"]) === "short" &&
      { metadataMaxAgeMs: random.one(world.reader === "tail" ? [2_000, 10_000] : [10_000]) },
  };
}

/** Connects a member of the group, and records the changes of its assignment. */
export function connectMember(
  world: World,
  process: Process,
  own: Partial<ConsumerOptions>,
  limits: Partial<Limits> = {},
): Promise<Consumer> {
  const { random } = world;
  const listen =
    (type: "assigned" | "revoked" | "lost"): RebalanceListener => async (partitions, consumer) => {
      if (type === "assigned") checkCommitted(world, process, consumer, partitions);
      process.record({ type, client: process.name, group: GROUP, partitions });
      if (random.chance(20)) await process.sleep(random.one([10, 2_000]));
      if (type !== "assigned") return;
      for (const partition of partitions) maybeSeek(world, process, consumer, partition, 60);
    };
  const options: Partial<ConsumerOptions> = {
    topics: [INPUT],
    groupId: GROUP,
    maxPollIntervalMs: world.isUndisturbed ? 60_000 : random.one([MIN_POLL_INTERVAL_MS, 60_000]),
    maxPollRecords: random.one([2, 500]),
    autoCommitIntervalMs: random.one([200, 5_000]),
    ...chooseFetching(world),
    fetchMaxWaitMs: 5_000,
    // Far from the cluster, the lowest limits would let hardly anything through.
    ...random.one([world.link ? {} : { maxPartitionFetchBytes: 200 }, {}]),
    fetchMaxBytes: random.one([world.link ? 50 << 20 : 5_000, 1 << 20]),
    ...world.changes.includes("slowReaders") && random.chance(80) &&
      { maxPartitionFetchBytes: 1 << 20, fetchMaxBytes: 1 << 20 },
    decompressors: {
      snappy: (bytes) => process.sleep(random.below(30)).then(() => decompressSnappy(bytes)),
    },
    onPartitionsAssigned: listen("assigned"),
    onPartitionsRevoked: listen("revoked"),
    onPartitionsLost: listen("lost"),
    ...own,
  };
  world.trace(() => `${process.name} connects with ${toJson({ ...options, ...limits })}`);
  return process.connect((common) => connectWithLimits({ ...common, ...options }, limits));
}

/** Reports a new partition whose `committed` is not what the group has, or had when it was read. */
function checkCommitted(
  world: World,
  { name, startMs, isRunning }: Process,
  consumer: Consumer,
  partitions: readonly Partition[],
): void {
  // The deletion of a topic also deletes its offsets.
  if (!isRunning || world.hasDeleted(INPUT)) return;
  const releases = select(world.events, "revoked", "lost").filter(({ client }) => client === name);
  for (const { partition, committed } of consumer.assignment()) {
    const isHere = (it: Partition) => it.partition === partition;
    if (!partitions.some(isHere)) continue;
    // After a fault, a late commit or another owner can have changed it since.
    const sinceMs = world.isUndisturbed
      ? Infinity
      : releases.findLast((it) => it.partitions.some(isHere))?.atMs ?? startMs;
    const commits = select(world.events, "committed").filter(isHere);
    const offsets = [undefined, ...commits.map(({ offset }) => BigInt(offset))]
      .slice(commits.filter(({ atMs }) => atMs < sinceMs).length);
    if (committed !== undefined) world.seen.add("assigned:committed");
    if (offsets.includes(committed)) continue;
    const found = `${committed} instead of ${offsets.at(-1)} in ${INPUT}-${partition}`;
    world.reportProblem(`${name} is assigned with the wrong offset: ${found}`);
  }
}

/** Goes back or forward to any offset in the log, with a probability of `percent` %, and returns it. */
export function maybeSeek(
  world: World,
  process: Process,
  consumer: Consumer,
  { topic, partition }: Partition,
  percent: number,
): number | undefined {
  const { random, cluster } = world;
  if (!world.hasHabit("seeks") || world.hasReplacedRecords || !random.chance(percent)) return;
  const current = consumer.assignment().find((it) => it.partition === partition);
  if (!current) return;
  const endOffset = Number(cluster.topic(topic)!.partitions[partition]!.log.endOffset);
  const offset = random.chance(20) ? 0 : Math.max(endOffset - random.below(20), 0);
  const direction = findDirection(world, process, partition, current.position, offset);
  if (!direction) return;
  world.hasSought = true;
  if (current.position === undefined) world.note("seek:first");
  else world.note(offset < current.position ? "seek:back" : "seek:forward");
  const target = { topic, partition, offset, isBack: direction === "back" };
  process.record({ type: "sought", client: process.name, group: GROUP, ...target });
  consumer.seek({ topic, partition }, offset === 0 && random.chance(50) ? "start" : BigInt(offset));
  return offset;
}

/**
 * Returns whether a seek keeps the unfinished records before its target (`"back"`) or drops them. It
 * returns `undefined` if that depends on which records the consumer takes to be in progress.
 */
function findDirection(
  { events }: World,
  { name }: Process,
  partition: number,
  position: bigint | undefined,
  target: number,
): "back" | "forward" | undefined {
  const unfinished = new Set<number>();
  // The offsets after the highest delivered record, and after the highest since the last seek.
  let [end, recentEnd] = [-1, -1];
  for (const it of select(events, "assigned", "sought", "rewound", "delivered", "finished")) {
    if (it.client !== name || "partition" in it && it.partition !== partition) continue;
    if (it.type === "delivered") {
      unfinished.add(it.offset);
      [end, recentEnd] = [Math.max(end, it.offset + 1), Math.max(recentEnd, it.offset + 1)];
    } else if (it.type === "finished") unfinished.delete(it.offset);
    else if (it.type !== "assigned") recentEnd = -1;
    else if (it.partitions.some((it) => it.partition === partition)) {
      unfinished.clear();
      end = recentEnd = -1;
    }
  }
  // Such a seek gives up the record before its target, unless that is in progress.
  if (target >= recentEnd && unfinished.has(target - 1)) return undefined;
  if (target <= Math.max(Number(position ?? -1), recentEnd)) return "back";
  return target > end ? "forward" : undefined;
}

/** Returns the options of one member, which it keeps when it restarts. */
export function chooseMember(
  world: World,
  protocol: typeof PROTOCOLS[number],
): Partial<ConsumerOptions> {
  const isStatic = world.choose("member", ["dynamic", "dynamic", "static"]) === "static";
  return {
    ...isStatic && { groupInstanceId: world.createId("instance") },
    ...protocol === "consumer" ? { groupProtocol: protocol } : {
      partitionAssignmentStrategy: [protocol],
      sessionTimeoutMs: world.random.one([6_000, 12_000]),
    },
  };
}

export function describeRecord({ name }: Process, record: ConsumerRecord) {
  const { topic, partition, offset, value } = record;
  const { id } = parseValue(value);
  return { client: name, group: GROUP, topic, partition, offset: Number(offset), id };
}

/** Returns the options of a loop over batches. */
export function chooseBatching(world: World, sizes: readonly number[] = [1, 3, 10, 40, 500]) {
  const maxWaitMs = world.choose("maxWaitMs", [0, 0, 20, 300, 1_500, 5_000]);
  return { maxRecords: world.random.one(sizes), maxWaitMs };
}

/** Returns the records of a batch, and then changes the array as an application may. */
export function takeBatch(world: World, batch: ConsumerRecord[]): readonly ConsumerRecord[] {
  const records = [...batch];
  if (records.some((it) => it.partition !== records[0]!.partition)) {
    world.seen.add("batch:spanning");
  }
  if (world.random.chance(50)) batch.reverse().splice(world.random.below(2));
  return records;
}
