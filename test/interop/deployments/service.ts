// A consumer group with uneven work. Its members share one process, so that the order of their
// handlers is known without comparing clocks.

import { setTimeout as sleep } from "node:timers/promises";
import {
  connectConsumer,
  connectProducer,
  type Consumer,
  type ConsumerOptions,
  type ConsumerRecord,
  type Producer,
} from "../../../mod.ts";

const KEYS = 500;
const RETRY_DELAY_MS = 200;
/** A stuck record fails until this many more members have been closed. */
const STUCK_CLOSES = 3;

const BATCHING = { maxRecords: 200, maxWaitMs: 200, concurrency: 3 };

/** How the members read. `"copy"` copies batches to the topic `output` in transactions. */
export type Loop = "forEach" | "forEachBatch" | "copy";

/** What the handler does with a record. */
export interface Work {
  readonly durationMs: number;
  readonly failure?: "once" | "stuck";
}

interface Job extends Work {
  /** Counts the records of its key, from 0. */
  readonly sequence: number;
}

/** Durations differ a thousandfold. The divisors are primes, so that the busy key gets each kind. */
export function chooseUnevenWork(index: number): Work {
  const durationMs = index % 199 === 198 ? 1_000 : index % 11 === 0 ? 50 : 1 + index % 7;
  if (index % 997 === 3) return { durationMs, failure: "stuck" };
  return index % 53 === 0 ? { durationMs, failure: "once" } : { durationMs };
}

/** Writes to a topic, and runs the members of the group that has the same name. */
export class Service {
  readonly name: string;
  /** The acknowledged records, as `PARTITION/OFFSET`. */
  readonly produced: string[] = [];
  /** The records whose handlers have succeeded, in that order and with repetitions. */
  readonly finished: string[] = [];
  /** The records that have finished, but not right after their key's previous one. */
  readonly reordered: string[] = [];
  /** The records that have started while a handler was running for their key. */
  readonly overlapping: string[] = [];
  /** The errors of loops and of commits, and lost partitions. */
  readonly errors: string[] = [];
  readonly closeDurationsMs: number[] = [];
  /** The open members, oldest first. */
  readonly members: Consumer[] = [];
  retries = 0;
  /** The number of partitions in each batch. */
  readonly batchSpans: number[] = [];

  readonly #options: ConsumerOptions;
  readonly #loop: Loop;
  readonly #chooseWork: (index: number) => Work;
  readonly #sentByKey = new Map<string, number>();
  readonly #lastSequences = new Map<string, number>();
  readonly #runningKeys = new Set<string>();
  /** For each record that has failed, how many members had been closed at its first failure. */
  readonly #firstFailures = new Map<string, number>();
  /** The loop of each member. It resolves when its producer has closed too. */
  readonly #loops = new Map<Consumer, Promise<unknown>>();
  #sent = 0;
  #hasOutage = true;

  constructor(
    name: string,
    options: ConsumerOptions,
    loop: Loop = "forEach",
    chooseWork = chooseUnevenWork,
  ) {
    this.name = name;
    this.#options = options;
    this.#loop = loop;
    this.#chooseWork = chooseWork;
  }

  get output(): string {
    return `${this.name}-output`;
  }

  /** How many records have finished again. */
  get repeated(): number {
    return this.finished.length - new Set(this.finished).size;
  }

  listUnfinished(): string[] {
    const finished = new Set(this.finished);
    return this.produced.filter((id) => !finished.has(id));
  }

  /** Writes records, of which every tenth has the same key. */
  async produce(producer: Producer, count: number): Promise<void> {
    const results = await Promise.all(Array.from({ length: count }, () => {
      const index = this.#sent++;
      const key = index % 10 === 0 ? "busy" : `key-${index % KEYS}`;
      const sequence = this.#sentByKey.get(key) ?? 0;
      this.#sentByKey.set(key, sequence + 1);
      const value = JSON.stringify({ ...this.#chooseWork(index), sequence } satisfies Job);
      return producer.send({ topic: this.name, key, value });
    }));
    for (const { partition, offset } of results) this.produced.push(`${partition}/${offset}`);
  }

  /** Lets the stuck records succeed from now on. */
  endOutage(): void {
    this.#hasOutage = false;
  }

  async startMember(): Promise<Consumer> {
    const consumer = await connectConsumer({
      ...this.#options,
      groupId: this.name,
      topics: [this.name],
      enableAutoCommit: this.#loop !== "copy",
      commitFinishedOffsets: true,
      onPartitionsLost: (partitions) => void this.errors.push(`Lost ${partitions.length}`),
    });
    this.members.push(consumer);
    this.#loops.set(consumer, this.#run(consumer).catch((error) => this.errors.push(`${error}`)));
    return consumer;
  }

  async closeOldestMember(): Promise<void> {
    const consumer = this.members.shift()!;
    const startMs = performance.now();
    await consumer.close().catch((error) => this.errors.push(`${error}`));
    this.closeDurationsMs.push(Math.round(performance.now() - startMs));
    await this.#loops.get(consumer);
    const { commitErrors } = consumer.metrics();
    if (commitErrors > 0) this.errors.push(`${commitErrors} commits have failed`);
  }

  async closeAll(): Promise<void> {
    await Promise.all([...this.members].map(() => this.closeOldestMember()));
  }

  formatCounts(): string {
    const batches = this.#loop === "forEach" ? "" : ` in ${this.batchSpans.length} batches`;
    return `${this.name}: ${this.produced.length} records${batches}, ${this.retries} retries, ` +
      `${this.repeated} repeated. close() took ${this.closeDurationsMs.join(", ")} ms.`;
  }

  async #run(consumer: Consumer): Promise<void> {
    if (this.#loop === "forEach") {
      const options = { concurrency: 200, ordering: "key" } as const;
      return await consumer.forEach((record) => this.#handle([record], consumer), options);
    }
    if (this.#loop === "forEachBatch") {
      return await consumer.forEachBatch((records) => this.#handle(records, consumer), BATCHING);
    }
    await using producer = await connectProducer({
      bootstrapServers: this.#options.bootstrapServers!,
      transactionalId: `${this.name}-${this.#loops.size}`,
    });
    await consumer.forEachBatch((records) => this.#copy(records, consumer, producer), BATCHING);
  }

  /** Retries a record that fails, and with it the later ones that have its key. */
  async #handle(records: readonly ConsumerRecord[], consumer: Consumer): Promise<void> {
    await this.#work(records);
    const failedKeys = new Set<string>();
    for (const record of records) {
      const key = `${record.key}`;
      if (this.#attemptFails(record)) failedKeys.add(key);
      if (failedKeys.has(key)) this.#retry([record], consumer);
      else this.#finish(record);
    }
  }

  /** Aborts the transaction if any record fails. */
  async #copy(records: readonly ConsumerRecord[], consumer: Consumer, producer: Producer) {
    await this.#work(records);
    const failure = new Error("Failed on purpose.");
    try {
      await producer.transaction(async (transaction) => {
        await Promise.all(
          records.map((it) => transaction.send({ topic: this.output, value: formatId(it) })),
        );
        if (records.filter((it) => this.#attemptFails(it)).length > 0) throw failure;
      }, { input: records });
      for (const record of records) this.#finish(record);
    } catch (error) {
      if (error !== failure) throw error;
      this.#retry(records, consumer);
    }
  }

  /** A batch takes as long as its slowest record. */
  async #work(records: readonly ConsumerRecord[]): Promise<void> {
    const keys = new Set(records.map(({ key }) => `${key}`));
    this.batchSpans.push(new Set(records.map(({ partition }) => partition)).size);
    this.overlapping.push(
      ...records.filter((it) => this.#runningKeys.has(`${it.key}`)).map(formatId),
    );
    for (const key of keys) this.#runningKeys.add(key);
    await sleep(Math.max(...records.map((it) => readJob(it).durationMs)));
    for (const key of keys) this.#runningKeys.delete(key);
  }

  #retry(records: readonly ConsumerRecord[], consumer: Consumer): void {
    this.retries += records.length;
    consumer.retry(records, { delayMs: RETRY_DELAY_MS });
  }

  #finish(record: ConsumerRecord): void {
    const key = `${record.key}`;
    const { sequence } = readJob(record);
    if (sequence !== (this.#lastSequences.get(key) ?? -1) + 1) {
      this.reordered.push(formatId(record));
    }
    this.#lastSequences.set(key, sequence);
    this.finished.push(formatId(record));
  }

  #attemptFails(record: ConsumerRecord): boolean {
    const { failure } = readJob(record);
    if (!failure) return false;
    const id = formatId(record);
    const closes = this.closeDurationsMs.length;
    const first = this.#firstFailures.get(id);
    this.#firstFailures.set(id, first ?? closes);
    return first === undefined ||
      failure === "stuck" && this.#hasOutage && closes < first + STUCK_CLOSES;
  }
}

function formatId({ partition, offset }: ConsumerRecord): string {
  return `${partition}/${offset}`;
}

function readJob(record: ConsumerRecord): Job {
  return record.json();
}
