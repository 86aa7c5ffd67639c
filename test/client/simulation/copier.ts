// The application that copies the input topic to the output topic, exactly once.

import type { Consumer, ConsumerOptions, ConsumerRecord } from "../../../mod.ts";
import {
  ApplicationError,
  chooseBatching,
  connectMember,
  describeRecord,
  maybeSeek,
  supervise,
  takeBatch,
  Writer,
} from "./workloads.ts";
import { GROUP, OUTPUT, parseValue, type Process, type World } from "./world.ts";

type Records = readonly ConsumerRecord[];

export function copy(
  world: World,
  options: Partial<ConsumerOptions>,
  transactionalId: string,
): Promise<void> {
  return supervise(world, "copier", async (process) => {
    const writer = await Writer.connect(world, process, "transactional", transactionalId);
    const acknowledgementMode = world.choose("copy", ["implicit", "explicit"]);
    const own = { ...options, enableAutoCommit: false, acknowledgementMode };
    const consumer = await connectMember(world, process, own);
    if (!process.isRunning || world.phase === "end") return;
    const copier = new Copier(world, process, consumer, writer);
    const loop = world.choose("copyLoop", [
      "batches",
      "batches",
      "forEachBatch",
      "forEachBatch",
      "forEach",
    ]);
    if (loop === "batches") return await copier.iterate(acknowledgementMode === "explicit");
    while (process.isRunning && !process.hasGivenUp) {
      await copier[loop]().catch((error) => {
        if (!(error instanceof ApplicationError)) throw error;
      });
    }
  });
}

class Copier {
  readonly #world: World;
  readonly #process: Process;
  readonly #consumer: Consumer;
  readonly #writer: Writer;
  readonly #batching: ReturnType<typeof chooseBatching>;
  #batchCount = 0;

  constructor(world: World, process: Process, consumer: Consumer, writer: Writer) {
    this.#world = world;
    this.#process = process;
    this.#consumer = consumer;
    this.#writer = writer;
    this.#batching = chooseBatching(world, [3, 10, 25]);
  }

  /** Copies one batch at a time, or two in one transaction. */
  async iterate(isExplicit: boolean): Promise<void> {
    const world = this.#world;
    const process = this.#process;
    const { random } = world;
    const loop = this.#consumer.batches(this.#batching)[Symbol.asyncIterator]();
    const joinsBatches = random.chance(isExplicit ? 70 : 35);
    const request = async () => {
      const { done, value } = await loop.next();
      return done ? undefined : this.#receive(value).records;
    };
    // A request for a second batch that takes too long provides the next transaction's first.
    let requested: Promise<Records | undefined> | undefined;
    while (!process.hasGivenUp) {
      const first = await (requested ?? request());
      if (!first) return;
      requested = joinsBatches && random.chance(70) ? request() : undefined;
      const second = requested && await Promise.race([requested, process.sleep(300)]);
      if (second) {
        requested = undefined;
        const overlaps = second.some((a) => first.some((b) => a.partition === b.partition));
        world.note(overlaps ? "inputs:samePartition" : "inputs:two");
      }
      // The first batch is unfinished then, so a second with one of its partitions must be rejected.
      const isSwapped = second && isExplicit && random.chance(60);
      if (isSwapped) {
        world.note("inputs:swapped");
        await this.#transact(second);
      }
      const isCommitted = await this.#transact(
        second && !isSwapped ? [...first, ...second] : first,
      );
      if (isCommitted && !requested) maybeSeek(world, process, this.#consumer, first[0]!, 20);
    }
  }

  /** The handlers share the producer, which runs their transactions one after another. */
  forEachBatch(): Promise<void> {
    const concurrency = this.#world.random.one([1, 3, 3, 8]);
    return this.#consumer.forEachBatch(async (given) => {
      const { records, ...batch } = this.#receive(given, concurrency);
      await this.#handle(records).finally(() =>
        this.#process.record({ type: "batchEnded", ...batch })
      );
    }, { ...this.#batching, concurrency });
  }

  forEach(): Promise<void> {
    return this.#consumer.forEach((record) => {
      this.#process.record({ type: "delivered", ...describeRecord(this.#process, record) });
      return this.#handle(record);
    }, { concurrency: this.#world.random.one([1, 3]) });
  }

  async #handle(input: ConsumerRecord | Records): Promise<void> {
    const world = this.#world;
    const process = this.#process;
    if (await this.#transact(input)) {
      maybeSeek(world, process, this.#consumer, world.random.one([input].flat()), 20);
    } else if (process.hasGivenUp || world.random.chance(20)) throw new ApplicationError();
  }

  #receive(given: ConsumerRecord[], concurrency?: number) {
    const process = this.#process;
    const records = takeBatch(this.#world, given);
    const subject = { client: process.name, group: GROUP, batch: this.#batchCount++ };
    const size = records.length;
    process.record({ type: "batchStarted", ...subject, size, ...this.#batching, concurrency });
    for (const it of records) {
      process.record({ type: "delivered", ...describeRecord(process, it), ...subject });
    }
    return { ...subject, records };
  }

  /** Returns whether the transaction is known to be committed. */
  async #transact(input: ConsumerRecord | Records): Promise<boolean> {
    const world = this.#world;
    const process = this.#process;
    const { random } = world;
    const all = [input].flat();
    const sources = all.map(({ value }) => parseValue(value).id);
    const finish = () => {
      for (const it of all) process.record({ type: "finished", ...describeRecord(process, it) });
    };
    // The order of the input must not matter.
    const records = all.length > 1 && random.chance(30) ? all.toReversed() : input;
    if (await this.#writer.transact(OUTPUT, sources, { records, finish })) return true;
    process.record({ type: "rewound", client: process.name });
    if (random.chance(50)) await process.sleep(500);
    else {
      world.note("retry:input");
      this.#consumer.retry(input, { delayMs: random.one([200, 2_000]) });
    }
    return false;
  }
}
