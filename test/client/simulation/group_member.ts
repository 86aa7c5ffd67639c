// The application that processes records. It uses every kind of loop, ordering and acknowledgement,
// and another one after each failure.

import type { Consumer, ConsumerOptions, ConsumerRecord } from "../../../mod.ts";
import type { Expectation, Ordering } from "../history/history.ts";
import type { UnevenWork } from "./uneven_work.ts";
import {
  ApplicationError,
  connectMember,
  describeRecord,
  maybeSeek,
  supervise,
  work,
} from "./workloads.ts";
import { GROUP, type Process, type World } from "./world.ts";

type Records = readonly ConsumerRecord[];

const RETRY_DELAYS_MS = [0, 0, 5, 200, 200, 1_000, 3_000, 20_000];

/** Processes records, and commits automatically or by hand. */
export function consume(world: World, options: ConsumerOptions): Promise<void> {
  return supervise(world, "consumer", async (process) => {
    const enableAutoCommit = world.isUndisturbed ||
      world.choose("commits", ["auto", "auto", "manual"]) === "auto";
    const acknowledgementMode = world.choose("acknowledgement", ["implicit", "explicit"]);
    const uneven = world.unevenWork?.chooseLimits();
    const own = { ...options, ...uneven?.options, enableAutoCommit, acknowledgementMode };
    const consumer = await connectMember(world, process, own, uneven?.limits);
    const member = new Member(world, process, consumer, own, uneven?.expectation);
    void world.unevenWork?.watchMemory(process, consumer, own.fetchMaxBytes!);
    void (async () => {
      while (!enableAutoCommit && process.isRunning) {
        await process.sleep(4_000).then(() => member.commit());
      }
    })();
    while (process.isRunning && world.phase !== "end") {
      try {
        await member.runLoop();
      } catch (error) {
        if (!(error instanceof ApplicationError)) throw error;
        world.note("handlerThrew");
      }
    }
  });
}

class Member {
  readonly #world: World;
  readonly #process: Process;
  readonly #consumer: Consumer;
  readonly #isExplicit: boolean;
  readonly #commitPercent: number;
  readonly #retryPercent: number;
  readonly #expectation: Expectation | undefined;
  readonly #deliveries = new Map<ConsumerRecord, number>();
  #isReadingAhead = false;
  /** Whether a loop that reads ahead is waiting for its next item, or was when it ended. */
  #isRequesting = false;

  constructor(
    world: World,
    process: Process,
    consumer: Consumer,
    options: ConsumerOptions,
    expectation: Expectation | undefined,
  ) {
    this.#expectation = expectation;
    this.#world = world;
    this.#process = process;
    this.#consumer = consumer;
    this.#isExplicit = options.acknowledgementMode === "explicit";
    this.#commitPercent = options.enableAutoCommit ? 3 : 20;
    this.#retryPercent = world.random.one([0, 3, 15]);
  }

  async runLoop(): Promise<void> {
    const consumer = this.#consumer;
    const prefersForEach = this.#world.unevenWork && this.#world.random.chance(70);
    const loop = prefersForEach ? "forEach" : this.#world.choose("loop", [
      "records",
      "batches",
      "forEach",
      "forEach",
      "forEach",
    ]);
    this.#isReadingAhead = this.#isExplicit && loop !== "forEach";
    if (loop === "forEach") return await this.#forEach();
    this.#recordLoop(loop === "records" && !this.#isExplicit ? "partition" : "delivery");
    const items = loop === "records" ? consumer : consumer.batches();
    const toRecords = (item: ConsumerRecord | { records: Records }) =>
      this.#receive("records" in item ? item.records : [item]);
    if (this.#isReadingAhead) return await this.#readAhead(items, toRecords);
    for await (const item of items) await this.#handle(toRecords(item));
  }

  /** Returns whether it has succeeded. */
  commit(finished?: ConsumerRecord): Promise<boolean> {
    if (finished) this.#process.record({ type: "commitRequested", ...this.#describe(finished) });
    return this.#consumer.commit(finished).then(() => true, (error) => {
      this.#process.checkCommitError(error);
      return false;
    });
  }

  async #forEach(): Promise<void> {
    const world = this.#world;
    const prefersKey = world.unevenWork && world.random.chance(40);
    const name = prefersKey ? "key" : world.choose("ordering", [
      "default",
      "partition",
      "key",
      "key",
      "key",
      "unordered",
    ]);
    const ordering = name === "default" ? undefined : name;
    const concurrency = world.random.one(world.unevenWork ? [3, 8, 50, 200] : [1, 3, 3, 8, 50]);
    const acknowledgesLater = this.#isExplicit && world.random.chance(60);
    this.#recordLoop(ordering ?? (this.#isExplicit ? "delivery" : "partition"), concurrency);
    await this.#consumer.forEach(async (record) => {
      const records = this.#receive([record]);
      let hasFailed = false;
      try {
        if (!acknowledgesLater) return await this.#handle(records);
        this.#handle(records).catch((error) => {
          if (!(error instanceof ApplicationError)) throw error;
          this.#retry(records);
        });
        if (world.random.chance(50)) await work(world, this.#process);
      } catch (error) {
        // `forEach` ignores the error if the partition is lost.
        hasFailed = !record.signal.aborted;
        throw error;
      } finally {
        this.#process.record({ type: "handlerEnded", ...this.#describe(record), hasFailed });
      }
    }, { concurrency, ordering });
  }

  /** Works on several items at once. Like a stream, it ends the loop without waiting if one fails. */
  async #readAhead<Item>(items: AsyncIterable<Item>, toRecords: (item: Item) => Records) {
    const limit = this.#world.random.one([1, 4, 16]);
    const loop = items[Symbol.asyncIterator]();
    const pending = new Set<Promise<unknown>>();
    let fail!: (error: unknown) => void;
    const failure = new Promise<never>((_, reject) => fail = reject);
    const read = async () => {
      for (;;) {
        this.#isRequesting = true;
        const next = await loop.next();
        if (next.done) return;
        this.#isRequesting = false;
        const task = this.#handle(toRecords(next.value));
        task.then(() => pending.delete(task), fail);
        if (pending.add(task).size >= limit) await Promise.race(pending);
      }
    };
    await Promise.race([read(), failure]).finally(() => loop.return!());
  }

  async #handle(records: Records): Promise<void> {
    const world = this.#world;
    const process = this.#process;
    const consumer = this.#consumer;
    const { random } = world;
    const last = records.at(-1)!;
    if (!world.unevenWork) await work(world, process);
    else if (!await this.#workUnevenly(world.unevenWork, records)) return;
    const isRetried = world.phase === "faults" && random.chance(this.#retryPercent);
    // Otherwise a record could be on its way to the loop, and appear to follow the retry or the seek.
    if (this.#isReadingAhead && (isRetried || world.hasHabit("seeks"))) await process.sleep(1);
    const retried = isRetried ? records.filter((it) => it === last || random.chance(50)) : [];
    if (isRetried) this.#retry(retried);
    const finished = records.filter((it) => !retried.includes(it));
    this.#recordFinished(finished);
    // Neither this nor the commit may finish a delivery that `retry` has ended.
    if (this.#isExplicit) consumer.acknowledge(random.chance(50) ? records : finished);
    const isReplayed = (maybeSeek(world, process, consumer, last, 10) ?? Infinity) <= last.offset;
    if (random.chance(isReplayed ? 50 : this.#commitPercent)) {
      const isCommitted = await this.commit(last);
      // The history cannot tell such a commit from one that was on its way before the seek.
      if (isCommitted && isReplayed) world.reportProblem("A commit has passed a seek back");
    }
    // The handler outlasts its delivery.
    if ((isRetried || this.#isExplicit) && random.chance(20)) await process.sleep(30);
    if (world.isUndisturbed || world.phase !== "faults" || !random.chance(3)) return;
    const paused = random.chance(50) ? last : undefined;
    consumer.pause(paused);
    void process.sleep(random.below(5_000)).then(() => consumer.resume(paused));
  }

  /** Returns whether all records have succeeded. Otherwise it has settled them. */
  async #workUnevenly(unevenWork: UnevenWork, records: Records): Promise<boolean> {
    const world = this.#world;
    const process = this.#process;
    const durationMs = unevenWork.chooseDurationMs(records[0]!);
    // Otherwise a record could be on its way to the loop, and appear to follow the retry or the seek.
    if (durationMs > 0 || this.#isReadingAhead) await process.sleep(durationMs);
    if (!world.isUndisturbed && world.random.chance(10)) {
      await work(world, process);
      if (this.#isReadingAhead) await process.sleep(1);
    }
    for (const [i, record] of records.entries()) {
      const outcome = unevenWork.chooseOutcome(record);
      if (outcome === "finish") continue;
      world.seen.add(`outcome:${outcome}`);
      this.#recordFinished(records.slice(0, i));
      if (this.#isExplicit) this.#consumer.acknowledge(records.slice(0, i));
      if (outcome === "retry") {
        this.#retry(records.slice(i), world.random.one([1_000, 4_000, 8_000]));
      } else this.#seekTo(record, outcome);
      return false;
    }
    return true;
  }

  /** Seeks as a handler does that knows only its own record. */
  #seekTo(record: ConsumerRecord, outcome: "repeat" | "skip"): void {
    if (record.signal.aborted) return;
    if (outcome === "skip") this.#recordFinished([record]);
    const { client, group, topic, partition } = this.#describe(record);
    const offset = record.offset + (outcome === "skip" ? 1n : 0n);
    const target = { topic, partition, offset: Number(offset), isBack: true };
    this.#world.hasSought = true;
    this.#process.record({ type: "sought", client, group, ...target });
    this.#consumer.seek(record, offset);
  }

  #recordFinished(records: Records): void {
    for (const it of records) this.#process.record({ type: "finished", ...this.#describe(it) });
  }

  #retry(records: Records, delayMs = this.#world.random.one(RETRY_DELAYS_MS)): void {
    this.#world.note(records.length > 1 ? "retry:batch" : "retry:record");
    for (const it of records) {
      this.#process.record({ type: "retried", ...this.#describe(it), delayMs });
    }
    this.#consumer.retry(records, { delayMs });
  }

  #receive(records: Records): Records {
    for (const record of records) {
      this.#deliveries.set(record, this.#deliveries.size);
      const { deliveryCount } = record;
      this.#process.record({ type: "delivered", ...this.#describe(record), deliveryCount });
    }
    return records;
  }

  #describe(record: ConsumerRecord) {
    return { ...describeRecord(this.#process, record), delivery: this.#deliveries.get(record)! };
  }

  #recordLoop(ordering: Ordering, concurrency?: number): void {
    const client = this.#process.name;
    const expectation = this.#expectation;
    const loop = { ordering, concurrency, expectation, followsCancellation: this.#isRequesting };
    this.#isRequesting = false;
    this.#process.record({ type: "loopStarted", client, group: GROUP, ...loop });
  }
}
