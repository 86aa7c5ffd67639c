// The application that copies the input topic to the output topic, exactly once.

import type { Consumer, ConsumerOptions, ConsumerRecord } from "../../../mod.ts";
import { isSamePartition } from "../history/history.ts";
import type { Seeker } from "./seeks.ts";
import type { Subscriber } from "./subscriber.ts";
import {
  ApplicationError,
  chooseBatching,
  type Connected,
  connectMember,
  describeRecord,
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
    const connected = await connectMember(world, process, own);
    const { seeker } = connected;
    if (!process.isRunning || world.phase === "end") return;
    const copier = new Copier(world, process, connected, writer);
    const loop = world.choose("copyLoop", [
      "batches",
      "batches",
      "forEachBatch",
      "forEachBatch",
      "forEach",
    ]);
    if (loop === "batches") {
      const isExplicit = acknowledgementMode === "explicit";
      return await seeker.duringLoop("delivery", () => copier.iterate(isExplicit));
    }
    void copier.commitPeriodically(true);
    while (process.isRunning && !process.hasGivenUp) {
      await seeker.duringLoop("delivery", () => copier[loop]()).catch((error) => {
        if (!(error instanceof ApplicationError)) throw error;
      });
      await seeker.seekBetweenLoops();
    }
  });
}

class Copier {
  readonly #world: World;
  readonly #process: Process;
  readonly #consumer: Consumer;
  readonly #seeker: Seeker;
  readonly #subscriber: Subscriber | undefined;
  readonly #writer: Writer;
  readonly #batching: ReturnType<typeof chooseBatching>;
  /** Whether it also calls `commit`, which must not undo or precede what its transactions commit. */
  readonly #commits: boolean;
  /** The records whose transactions have committed. */
  readonly #copied: ConsumerRecord[] = [];
  #batchCount = 0;

  constructor(world: World, process: Process, connected: Connected, writer: Writer) {
    this.#world = world;
    this.#process = process;
    this.#consumer = connected.consumer;
    this.#seeker = connected.seeker;
    this.#subscriber = connected.subscriber;
    this.#writer = writer;
    this.#commits = world.random.chance(60);
    this.#batching = chooseBatching(world, [3, 10, 25]);
  }

  /** @param mayCommitAll Whether the loop passes only records that a transaction has committed. */
  async commitPeriodically(mayCommitAll: boolean): Promise<void> {
    const { random } = this.#world;
    while (this.#commits && this.#process.isRunning) {
      const isBusy = this.#world.phase === "faults";
      await this.#process.sleep(isBusy ? random.one([5, 50, 300, 2_000]) : 4_000);
      const committing = this.#commit("timer", mayCommitAll && random.chance(60));
      if (random.chance(80)) await committing;
    }
  }

  /** Copies one batch at a time, or two in one transaction. */
  async iterate(isExplicit: boolean): Promise<void> {
    const world = this.#world;
    const process = this.#process;
    const { random } = world;
    const loop = this.#consumer.batches(this.#batching)[Symbol.asyncIterator]();
    const joinsBatches = random.chance(isExplicit ? 70 : 35);
    // In implicit mode, the request for a second batch finishes the first.
    void this.commitPeriodically(isExplicit || !joinsBatches);
    let release = () => {};
    const request = async () => {
      release();
      const { done, value } = await loop.next();
      if (done) return undefined;
      const { records } = this.#receive(value);
      release = this.#seeker.hold(records);
      return records;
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
        const overlaps = second.some((a) => first.some((b) => isSamePartition(a, b)));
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
      if (isCommitted && !requested) this.#seeker.maybeSeek("afterTransaction", first[0]!, 30);
    }
  }

  /** The handlers share the producer, which runs their transactions one after another. */
  forEachBatch(): Promise<void> {
    const concurrency = this.#world.random.one([1, 3, 3, 8]);
    return this.#consumer.forEachBatch(async (given) => {
      const { records, ...batch } = this.#receive(given, concurrency);
      await this.#handle(records).finally(this.#seeker.hold(records)).finally(() =>
        this.#process.record({ type: "batchEnded", ...batch })
      );
    }, { ...this.#batching, concurrency, signal: this.#seeker.createLoopSignal() });
  }

  forEach(): Promise<void> {
    return this.#consumer.forEach((record) => {
      this.#process.record({ type: "delivered", ...describeRecord(this.#process, record) });
      return this.#handle(record).finally(this.#seeker.hold([record]));
    }, { concurrency: this.#world.random.one([1, 3]), signal: this.#seeker.createLoopSignal() });
  }

  async #handle(input: ConsumerRecord | Records): Promise<void> {
    const world = this.#world;
    const process = this.#process;
    const isCommitted = await this.#transact(input);
    if (!isCommitted && (process.hasGivenUp || world.random.chance(20))) {
      throw new ApplicationError();
    }
    this.#seeker.maybeSeek("afterTransaction", world.random.one([input].flat()), 30);
    // The transactions of the other handlers are open meanwhile.
    if (this.#commits && world.random.chance(20)) {
      await this.#commit("handler", world.random.chance(50));
    }
  }

  /** Commits all finished records, or else one that has been copied a while ago. */
  async #commit(caller: string, isAll: boolean): Promise<void> {
    const world = this.#world;
    const record = isAll ? undefined : world.random.one(this.#copied.slice(-30));
    if (!isAll && !record) return;
    world.note(`copierCommit:${caller}:${isAll ? "all" : "record"}`);
    await this.#consumer.commit(record).catch((error) => this.#process.checkCommitError(error));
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
      this.#seeker.maybeSeek("inTransaction", random.one(all), 30);
    };
    // The order of the input must not matter.
    const records = all.length > 1 && random.chance(30) ? all.toReversed() : input;
    const handleUnknownOutcome = () => this.#seeker.handleUnknownOutcome(all);
    const subscriber = this.#subscriber;
    const interrupt = subscriber && (() => subscriber.maybeSubscribe("transaction", 8));
    const transact = () =>
      this.#writer.transact(OUTPUT, sources, { records, interrupt, finish, handleUnknownOutcome });
    if (await this.#seeker.duringTransaction(all, transact)) {
      this.#copied.push(...all);
      return true;
    }
    if (random.chance(50)) await process.sleep(500);
    else {
      world.note("retry:input");
      this.#consumer.retry(input, { delayMs: random.one([200, 2_000]) });
    }
    return false;
  }
}
