// A consumer group with uneven work. Its members share one process, so that the order of their
// handlers is known without comparing clocks.

import { setTimeout as sleep } from "node:timers/promises";
import {
  connectConsumer,
  type Consumer,
  type ConsumerOptions,
  type ConsumerRecord,
  type Producer,
} from "../../../mod.ts";

const KEYS = 500;
const RETRY_DELAY_MS = 200;
/** A stuck record fails until this many more members have been closed. */
const STUCK_CLOSES = 3;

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

  readonly #options: ConsumerOptions;
  readonly #chooseWork: (index: number) => Work;
  readonly #sentByKey = new Map<string, number>();
  readonly #lastSequences = new Map<string, number>();
  readonly #runningKeys = new Set<string>();
  /** For each record that has failed, how many members had been closed at its first failure. */
  readonly #firstFailures = new Map<string, number>();
  #sent = 0;
  #hasOutage = true;

  constructor(name: string, options: ConsumerOptions, chooseWork = chooseUnevenWork) {
    this.name = name;
    this.#options = options;
    this.#chooseWork = chooseWork;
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
      onPartitionsLost: (partitions) => void this.errors.push(`Lost ${partitions.length}`),
    });
    this.members.push(consumer);
    consumer.forEach((record) => this.#handle(record, consumer), {
      concurrency: 200,
      ordering: "key",
    }).catch((error) => this.errors.push(`${error}`));
    return consumer;
  }

  async closeOldestMember(): Promise<void> {
    const consumer = this.members.shift()!;
    const startMs = performance.now();
    await consumer.close().catch((error) => this.errors.push(`${error}`));
    this.closeDurationsMs.push(Math.round(performance.now() - startMs));
    const { commitErrors } = consumer.metrics();
    if (commitErrors > 0) this.errors.push(`${commitErrors} commits have failed`);
  }

  async closeAll(): Promise<void> {
    await Promise.all([...this.members].map(() => this.closeOldestMember()));
  }

  formatCounts(): string {
    return `${this.name}: ${this.produced.length} records, ${this.retries} retries, ` +
      `${this.repeated} repeated. close() took ${this.closeDurationsMs.join(", ")} ms.`;
  }

  async #handle(record: ConsumerRecord, consumer: Consumer): Promise<void> {
    const id = `${record.partition}/${record.offset}`;
    const key = `${record.key}`;
    const job: Job = record.json();
    if (this.#runningKeys.has(key)) this.overlapping.push(id);
    this.#runningKeys.add(key);
    await sleep(job.durationMs);
    this.#runningKeys.delete(key);
    if (this.#attemptFails(id, job)) {
      this.retries++;
      return consumer.retry(record, { delayMs: RETRY_DELAY_MS });
    }
    if (job.sequence !== (this.#lastSequences.get(key) ?? -1) + 1) this.reordered.push(id);
    this.#lastSequences.set(key, job.sequence);
    this.finished.push(id);
  }

  #attemptFails(id: string, { failure }: Job): boolean {
    if (!failure) return false;
    const closes = this.closeDurationsMs.length;
    const first = this.#firstFailures.get(id);
    this.#firstFailures.set(id, first ?? closes);
    return first === undefined ||
      failure === "stuck" && this.#hasOutage && closes < first + STUCK_CLOSES;
  }
}
