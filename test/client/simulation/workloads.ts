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
import { isSamePartition, type Partition, select } from "../history/history.ts";
import { Seeker } from "./seeks.ts";
import { Subscriber } from "./subscriber.ts";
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
    input?: {
      readonly records: ConsumerRecord | readonly ConsumerRecord[];
      /** Is awaited while the transaction is open. */
      readonly interrupt?: (() => Promise<void>) | undefined;
      finish(): void;
      handleUnknownOutcome(): void;
    },
  ): Promise<boolean> {
    const world = this.#world;
    const process = this.#process;
    const { random } = world;
    const name = world.createId("t");
    const end = (outcome: "committed" | "aborted" | "unknown", details = "") => {
      process.record({ type: "transactionEnded", transaction: name, outcome });
      world.note(`transaction:${outcome}`, details);
      if (outcome === "unknown") input?.handleUnknownOutcome();
      if (input && outcome !== "committed") {
        process.record({ type: "rewound", client: process.name });
      }
      return outcome === "committed";
    };
    try {
      await this.producer.transaction(async ({ send }) => {
        for (const source of sources) {
          await this.producer.ready();
          const sending = this.send(topic, source, { send, name });
          if (random.chance(20)) await sending;
        }
        if (input?.interrupt) await input.interrupt();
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
  // The next loop may be of another kind, and the application may seek before it starts that one.
  const isSeeking = process.role === "consumer" && world.hasHabit("seeks");
  if (random.chance(isSeeking ? 12 : 4)) throw new ApplicationError();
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

/** A consumer, and the parts of its application that seek and that change its topics. */
export interface Connected {
  readonly consumer: Consumer;
  readonly seeker: Seeker;
  readonly subscriber: Subscriber | undefined;
}

/** Connects a member of the group, and records the changes of its assignment. */
export async function connectMember(
  world: World,
  process: Process,
  own: Partial<ConsumerOptions>,
  limits: Partial<Limits> = {},
): Promise<Connected & { readonly options: Partial<ConsumerOptions> }> {
  const { random } = world;
  const member = { client: process.name, group: GROUP };
  let seeker: Seeker | undefined;
  const getSeeker = (consumer: Consumer) =>
    seeker ??= new Seeker(world, process, consumer, own.acknowledgementMode === "explicit");
  let subscriber: Subscriber | undefined;
  const dawdle = async (listener: string) => {
    // Few members that change their topics also lose partitions.
    if (subscriber) await subscriber.maybeSubscribe(listener, listener === "lost" ? 60 : 15);
    if (random.chance(20)) await process.sleep(random.one([10, 2_000]));
  };
  const onPartitionsAssigned: RebalanceListener = (partitions, consumer) =>
    getSeeker(consumer).duringAssignment(partitions, async () => {
      checkCommitted(world, process, consumer, partitions);
      process.record({ type: "assigned", ...member, partitions });
      await dawdle("assigned");
      for (const it of partitions) getSeeker(consumer).maybeSeek("assigned", it, 60);
    });
  const onPartitionsLost: RebalanceListener = (partitions) => {
    process.record({ type: "lost", ...member, partitions });
    return dawdle("lost");
  };
  const onPartitionsRevoked: RebalanceListener = async (partitions, consumer, { signal }) => {
    if (signal.aborted) {
      world.note("revoked:lost");
      return await onPartitionsLost(partitions, consumer, { signal });
    }
    // A copier's loop can pass records that its transactions have yet to finish.
    if (process.role === "consumer") recordPositions(process, consumer, partitions, true);
    process.record({ type: "revoked", ...member, partitions });
    await dawdle("revoked");
    if (!world.hasHabit("seeks")) return;
    // The end of a loop or a transaction can have let this listener start, and not have been seen yet.
    await process.sleep(1);
    for (const it of partitions) getSeeker(consumer).maybeSeek("revoked", it, 30);
  };
  const options: Partial<ConsumerOptions> = {
    ...!own.partitions && { topics: [INPUT] },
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
    onPartitionsAssigned,
    onPartitionsRevoked,
    ...random.chance(70) && { onPartitionsLost },
    ...world.chooseLists() && { commitFinishedOffsets: true },
    ...own,
  };
  world.trace(() => `${process.name} connects with ${toJson({ ...options, ...limits })}`);
  process.usesLists = options.commitFinishedOffsets ?? false;
  const consumer = await process.connect((common) =>
    connectWithLimits({ ...common, ...options }, limits)
  );
  void getSeeker(consumer).runTimer();
  if (world.changesTopics) {
    const record = (topics: string[]) => process.record({ type: "subscribed", ...member, topics });
    subscriber = new Subscriber(world, process, consumer, record);
    void subscriber.runTimer(options.topics!);
  }
  return { consumer, seeker: getSeeker(consumer), subscriber, options };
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
  for (const { topic, partition, committed } of consumer.assignment()) {
    const isHere = (it: Partition) => isSamePartition(it, { topic, partition });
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
    const found = `${committed} instead of ${offsets.at(-1)} in ${topic}-${partition}`;
    world.reportProblem(`${name} is assigned with the wrong offset: ${found}`);
  }
}

/** Records the positions of partitions, if they have any. */
export function recordPositions(
  process: Process,
  consumer: Consumer,
  partitions: readonly Partition[],
  isFinal: boolean,
): void {
  for (const { topic, partition, position } of consumer.assignment()) {
    const isListed = partitions.some((it) => isSamePartition(it, { topic, partition }));
    if (position === undefined || !isListed) continue;
    const place = { topic, partition, offset: Number(position) };
    process.record({ type: "position", client: process.name, group: GROUP, ...place, isFinal });
  }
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

/** Returns the options of a dynamic member that has the default timeouts. */
export function toGroupOptions(protocol: typeof PROTOCOLS[number]): Partial<ConsumerOptions> {
  return protocol === "consumer"
    ? { groupId: GROUP, groupProtocol: protocol }
    : { groupId: GROUP, partitionAssignmentStrategy: [protocol] };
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
  if (records.some((it) => !isSamePartition(it, records[0]!))) {
    world.seen.add("batch:spanning");
  }
  if (world.random.chance(50)) batch.reverse().splice(world.random.below(2));
  return records;
}
