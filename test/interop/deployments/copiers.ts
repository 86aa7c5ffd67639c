// Instances of the exactly-once loop in docs/guide/transactions.md, which copy numbers.

import { expect } from "vitest";
import {
  connectAdmin,
  connectConsumer,
  connectProducer,
  type Consumer,
  type ConsumerOptions,
  type Producer,
} from "../../../mod.ts";
import { eventually } from "../../support/eventually.ts";

/** Writes to a topic, and runs the instances of the group that has the same name. */
export class Copiers {
  readonly #bootstrapServers: string;
  readonly #name: string;
  readonly #output: string;
  readonly #partitions: number;
  readonly #consumers: Consumer[] = [];
  /** The loops that are running. */
  readonly #loops = new Map<Consumer, Promise<unknown>>();
  /** The end of each partition that has records. */
  readonly #ends = new Map<number, bigint>();
  readonly #errors: string[] = [];

  static async create(bootstrapServers: string, name: string, partitions: number) {
    const copiers = new Copiers(bootstrapServers, name, partitions);
    await using admin = await connectAdmin({ bootstrapServers });
    await admin.createTopics([{ name, partitions }, { name: copiers.#output, partitions: 1 }]);
    return copiers;
  }

  private constructor(bootstrapServers: string, name: string, partitions: number) {
    this.#bootstrapServers = bootstrapServers;
    this.#name = name;
    this.#output = `${name}-output`;
    this.#partitions = partitions;
  }

  async write(numbers: readonly number[]): Promise<void> {
    await using producer = await connectProducer({ bootstrapServers: this.#bootstrapServers });
    const sends = numbers.map((it) =>
      producer.send({ topic: this.#name, partition: it % this.#partitions, value: `${it}` })
    );
    for (const sent of await Promise.all(sends)) this.#ends.set(sent.partition, sent.offset + 1n);
  }

  async connect(options: Partial<ConsumerOptions>): Promise<Consumer> {
    const consumer = await connectConsumer({
      ...options,
      bootstrapServers: this.#bootstrapServers,
      groupId: this.#name,
      enableAutoCommit: false,
    });
    this.#consumers.push(consumer);
    return consumer;
  }

  /** Connects the instance's producer, and starts to copy. `signal` leaves the consumer open. */
  async startLoop(
    consumer: Consumer,
    transactionalId: string,
    signal?: AbortSignal,
  ): Promise<void> {
    const bootstrapServers = this.#bootstrapServers;
    const producer = await connectProducer({ bootstrapServers, transactionalId });
    const loop = this.#copy(consumer, producer, signal)
      .catch((error) => this.#errors.push(error.reason ?? `${error}`))
      .finally(() => this.#loops.delete(consumer));
    this.#loops.set(consumer, loop);
  }

  /** Waits until an instance has committed all records, or its loop has ended. */
  async awaitCommits(consumer: Consumer): Promise<void> {
    await eventually(() => {
      if (!this.#loops.has(consumer)) return;
      const commits = new Map(consumer.assignment().map((it) => [it.partition, it.committed]));
      for (const [partition, end] of this.#ends) expect(commits.get(partition)).toBe(end);
    }, 120_000);
  }

  async awaitEnd(consumer: Consumer): Promise<void> {
    await this.#loops.get(consumer);
  }

  /** Stops all instances. Returns the sorted output, and the reasons why loops have thrown. */
  async finish(): Promise<{ copies: number[]; errors: string[] }> {
    await this[Symbol.asyncDispose]();
    const bootstrapServers = this.#bootstrapServers;
    // The marker of the last transaction can follow its commit. A reader receives this tombstone
    // only after that marker.
    await using producer = await connectProducer({ bootstrapServers });
    await producer.send({ topic: this.#output, value: null });
    await using reader = await connectConsumer({ bootstrapServers, topics: [this.#output] });
    const copies: number[] = [];
    for await (const record of reader) {
      if (record.value === null) break;
      copies.push(record.json());
    }
    console.log(`${this.#name}: ${copies.length} copies of ${new Set(copies).size} records.`);
    return { copies: copies.sort((a, b) => a - b), errors: this.#errors };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#consumers.splice(0).map((consumer) => consumer.close()));
    await Promise.all(this.#loops.values());
  }

  async #copy(consumer: Consumer, producer: Producer, signal?: AbortSignal): Promise<void> {
    try {
      await consumer.forEachBatch(async (input) => {
        const copies = input.map(({ value }) => ({ topic: this.#output, value }));
        await producer.transaction((transaction) => transaction.sendAll(copies), { input });
      }, { maxWaitMs: 200, ...signal && { signal } });
    } finally {
      if (!signal?.aborted) await consumer.close();
      await producer.close();
    }
  }
}
