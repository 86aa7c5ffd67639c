// The seeks of one member. It knows from its own loops, listeners and transactions which of them the
// consumer has to refuse, and reports each seek that is refused or accepted against those rules.

import { ClientError, type Consumer, type ConsumerRecord, type Position } from "../../../mod.ts";
import { isSamePartition, type Ordering, type Partition } from "../history/history.ts";
import { GROUP, INPUT, type Process, type World } from "./world.ts";

type Records = readonly ConsumerRecord[];

/** Why a seek would skip records by accident. */
type Hazard =
  | "record"
  | "transaction"
  | "concurrentLoop"
  | "explicitLoop"
  | "thrownHandler"
  | "lostRecord"
  | "unknownOutcome";

interface Target {
  readonly position: Position;
  /** For `"end"`, the lowest offset that the lookup can find. */
  readonly offset: number;
}

export class Seeker {
  readonly #world: World;
  readonly #process: Process;
  readonly #consumer: Consumer;
  readonly #isExplicit: boolean;
  /** The running loop, or else the last one. */
  #loop = { isRunning: false, isConcurrent: false, thrown: [] as ConsumerRecord[] };
  /** The partitions whose `onPartitionsAssigned` has not returned. */
  #starting: readonly Partition[] = [];
  readonly #openInputs = new Set<Records>();
  /** The records that a handler has, or the body of a loop. */
  readonly #held = new Set<Records>();
  /** The inputs of the transactions whose outcome is unknown, and when those have ended. */
  readonly #undecided = new Map<ConsumerRecord, number>();

  constructor(world: World, process: Process, consumer: Consumer, isExplicit: boolean) {
    this.#world = world;
    this.#process = process;
    this.#consumer = consumer;
    this.#isExplicit = isExplicit;
  }

  // What the application is doing

  async duringLoop(ordering: Ordering, run: () => Promise<void>): Promise<void> {
    const isConcurrent = ordering === "key" || ordering === "unordered";
    // Once the consumer is closing, a new loop gets no records, so the last one's rules still apply.
    this.#loop = this.#consumer.status().state === "closed"
      ? { ...this.#loop, isRunning: true }
      : { isRunning: true, isConcurrent, thrown: [] };
    await run().finally(() => this.#loop.isRunning = false);
  }

  async duringAssignment(partitions: readonly Partition[], run: () => Promise<void>) {
    this.#starting = partitions;
    await run().finally(() => this.#starting = []);
  }

  async duringTransaction<Result>(input: Records, run: () => Promise<Result>): Promise<Result> {
    this.#openInputs.add(input);
    return await run().finally(() => this.#openInputs.delete(input));
  }

  /** Notes that the application has records. Call the result when it returns to the loop. */
  hold(records: Records): () => void {
    this.#held.add(records);
    return () => this.#held.delete(records);
  }

  handleUnknownOutcome(input: Records): void {
    for (const it of input) this.#undecided.set(it, this.#world.clock.nowMs());
  }

  handleThrow(records: Records): void {
    this.#loop.thrown.push(...records);
  }

  /** Returns a signal for the running loop, which aborts now and then if the application seeks. */
  createLoopSignal(): AbortSignal | undefined {
    const world = this.#world;
    const process = this.#process;
    if (!world.changes.includes("seeks") || world.phase !== "faults") return undefined;
    const controller = new AbortController();
    const loop = this.#loop;
    void (async () => {
      while (loop.isRunning && world.phase === "faults") {
        await process.sleep(world.random.below(3_000));
        if (loop.isRunning && world.hasHabit("seeks")) return controller.abort();
      }
    })();
    return controller.signal;
  }

  // Seeking

  /** Seeks now and then, whatever the loop is doing. */
  async runTimer(): Promise<void> {
    const world = this.#world;
    while (world.changes.includes("seeks") && world.phase === "faults" && this.#process.isRunning) {
      await this.#process.sleep(world.random.below(2_000));
      const partition = world.random.one(this.#consumer.assignment());
      if (partition) this.maybeSeek("timer", partition, 40);
    }
  }

  async seekBetweenLoops(): Promise<void> {
    const world = this.#world;
    if (!world.hasHabit("seeks")) return;
    // In explicit mode, a record can still be on its way to the loop that has ended.
    if (this.#isExplicit || world.random.chance(50)) {
      await this.#process.sleep(world.random.one([1, 300]));
    }
    for (const it of this.#consumer.assignment()) this.maybeSeek("betweenLoops", it, 50);
  }

  /**
   * Tries to go back or forward with a probability of `percent` %, and returns the lowest offset at
   * which the partition can continue if it has moved. Given a record, it sometimes passes that on.
   */
  maybeSeek(caller: string, subject: Partition, percent: number): number | undefined {
    const world = this.#world;
    const { random } = world;
    if (!world.hasHabit("seeks") || world.hasReplacedRecords || !random.chance(percent)) return;
    const { topic, partition } = subject;
    if (topic !== INPUT) return;
    const target = this.#chooseTarget(partition);
    const passesRecord = "signal" in subject && random.chance(10);
    if (!this.#seek(passesRecord ? subject : { topic, partition }, target)) return;
    world.note(`seekFrom:${caller}`);
    // The last seek wins, even over one whose lookup has begun.
    return this.maybeSeek(caller, { topic, partition }, 15) ?? target.offset;
  }

  /** Returns whether the partition has moved. */
  seekTo({ topic, partition }: Partition, offset: bigint): boolean {
    return this.#seek({ topic, partition }, { position: offset, offset: Number(offset) });
  }

  #chooseTarget(partition: number): Target {
    const { random, clock, cluster } = this.#world;
    const { log } = cluster.topic(INPUT)!.partitions[partition]!;
    const stableEnd = Number(log.lastStableOffset);
    const kind = random.one(["offset", "offset", "offset", "offset", "start", "end", "time"]);
    if (kind === "start") return { position: random.one(["start", 0n] as const), offset: 0 };
    if (kind === "end") return { position: "end", offset: stableEnd };
    if (kind === "time") {
      const timeMs = Math.max(Math.floor(clock.nowMs()) - random.below(10_000), 0);
      const offset = Number(log.findByTimestamp(BigInt(timeMs)).offset);
      // Otherwise the result would depend on when the lookup arrives.
      if (offset >= 0 && offset < stableEnd) return { position: new Date(timeMs), offset };
    }
    const offset = Math.max(Number(log.endOffset) - random.below(20), 0);
    return { position: BigInt(offset), offset };
  }

  #seek(subject: Partition, { position, offset }: Target): boolean {
    const world = this.#world;
    const process = this.#process;
    const { topic, partition } = subject;
    const before = this.#findProgress(partition);
    if (!before) return false;
    const undecidedMs = [...this.#undecided]
      .findLast(([it]) => isSamePartition(it, subject) && !it.signal.aborted)?.[1];
    // The consumer looks the outcome up, and the application cannot tell if that has failed.
    const mayBeUndecided = undecidedMs !== undefined && before.position === undefined;
    const hazard = this.#findHazard(subject) ??
      (undecidedMs === world.clock.nowMs() && mayBeUndecided ? "unknownOutcome" : undefined);
    const report = (what: string) =>
      world.reportProblem(`${process.name} seeks to ${position} in ${topic}-${partition}, ${what}`);
    try {
      this.#consumer.seek(subject, position);
    } catch (error) {
      world.note(`seekRefused:${hazard ?? "unknownOutcome"}`);
      const isExpected = hazard === "record"
        ? error instanceof TypeError
        : (hazard || mayBeUndecided) && error instanceof ClientError &&
          error.reason === "UNSAFE_SEEK";
      if (!isExpected) report(`which is refused wrongly: ${error}`);
      if (this.#findProgress(partition)?.position !== before.position) {
        report("which throws but moves");
      }
      return false;
    }
    if (hazard) report(`which is not refused despite the hazard "${hazard}"`);
    const reached = this.#findProgress(partition)!.position;
    if (reached !== (typeof position === "bigint" ? position : undefined)) {
      report(`but is at ${reached} after the seek`);
    }
    for (const it of this.#undecided.keys()) {
      if (isSamePartition(it, subject)) this.#undecided.delete(it);
    }
    world.hasSought = true;
    if (typeof position === "bigint") {
      world.note(offset < (before.position ?? 0) ? "seek:back" : "seek:forward");
    } else world.note(position instanceof Date ? "seek:time" : `seek:${position}`);
    const target = { topic, partition, offset, isToEnd: position === "end" };
    process.record({ type: "sought", client: process.name, group: GROUP, ...target });
    return true;
  }

  #findProgress(partition: number) {
    return this.#consumer.assignment().find((it) =>
      it.topic === INPUT && it.partition === partition
    );
  }

  #findHazard(subject: Partition): Hazard | undefined {
    const { isRunning, isConcurrent, thrown } = this.#loop;
    const isHere = (it: Partition) => isSamePartition(it, subject);
    // A record of an earlier assignment does not count.
    const hasOwn = (records: Records) => records.some((it) => isHere(it) && !it.signal.aborted);
    if ("signal" in subject) return "record";
    if ([...this.#openInputs].some(hasOwn)) return "transaction";
    if (this.#starting.some(isHere)) return undefined;
    if (isRunning && isConcurrent) return "concurrentLoop";
    if (isRunning && this.#isExplicit) return "explicitLoop";
    if (isConcurrent && hasOwn(thrown)) return "thrownHandler";
    // In explicit mode, the application can have records after their loop has ended.
    const held = this.#isExplicit ? [] : [...this.#held].flat();
    return held.some((it) => isHere(it) && it.signal.aborted) ? "lostRecord" : undefined;
  }
}
