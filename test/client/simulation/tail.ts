// An application that keeps up with a topic of many partitions, most of which are idle. It must receive
// every record once, in order and promptly. The fetcher looks at each partition every few seconds, so
// a change that it has missed, or has not told a fetch session, shows only as such a delay.

import { connectConsumer, type Consumer, type ConsumerRecord } from "../../../mod.ts";
import { chooseFetching } from "./workloads.ts";
import { INPUT, parseValue, Process, toJson, type World } from "./world.ts";

const FETCH_MAX_WAIT_MS = 400;
/** A partition can wait for a Fetch in flight to its leader, and then for one to its follower. */
const MAX_DELAY_MS = 2 * FETCH_MAX_WAIT_MS + 200;
/** With this `fetchMaxBytes`, any one response exceeds the ceiling for all buffers. */
const TINY_BYTES = 300;

interface Progress {
  readonly records: { readonly id: string; readonly appendedMs: number }[];
  position: number;
  /** Since when the application has been ready for the record at `position`. */
  readyMs: number;
}

export class Tail {
  readonly #world: World;
  readonly #process: Process;
  #partitions: Progress[];
  /** The IDs of the records of deleted topics, which may still be on their way. */
  readonly #deleted = new Set<string>();
  /** When the handler has last returned from slow work. */
  #idleMs = 0;

  constructor(world: World) {
    this.#world = world;
    this.#process = new Process(world, "consumer", 5);
    this.#partitions = world.cluster.topic(INPUT)!.partitions
      .map(() => ({ records: [], position: 0, readyMs: Infinity }));
  }

  /** Describes a partition whose last record has not arrived. */
  findUnconsumed(): string | undefined {
    const index = this.#partitions.findIndex(({ records, position }) => position < records.length);
    return index < 0 ? undefined : `${INPUT}-${index} is not consumed`;
  }

  /** Resolves when the process has been closed. */
  async run(hasGroup: boolean): Promise<void> {
    const world = this.#world;
    const { random, clock } = world;
    const options = {
      topics: [INPUT],
      ...hasGroup && { groupId: "tail" },
      ...chooseFetching(world),
      fetchMaxWaitMs: FETCH_MAX_WAIT_MS,
      maxPartitionFetchBytes: random.one([100, 1 << 20]),
      fetchMaxBytes: random.one([TINY_BYTES, 1 << 20, 1 << 20]),
      requestTimeoutMs: 10_000,
      retryBackoffMs: 100,
    };
    world.trace(() => `${this.#process.name} connects with ${toJson(options)}`);
    const onPartitionsAssigned = () => {
      for (const it of this.#partitions) it.readyMs = clock.nowMs();
    };
    const consumer = await this.#process.connect((common) =>
      connectConsumer({ ...common, ...options, onPartitionsAssigned })
    );
    const loop = consumer.forEach((it) => this.#receive(it));
    await Promise.all([loop, this.#act(consumer, options.fetchMaxBytes)]);
    await this.#process.exit();
  }

  async #act(consumer: Consumer, fetchMaxBytes: number): Promise<void> {
    const world = this.#world;
    const { random, clock } = world;
    // After a seek, it could not tell which topic an offset refers to.
    const rareAction = random.one(["seek", "seek", "seek", "recreate"] as const);
    const paused = new Set<number>();
    const resume = (partition: number) => {
      consumer.resume({ topic: INPUT, partition });
      paused.delete(partition);
      this.#partitions[partition]!.readyMs = clock.nowMs();
    };
    while (world.phase === "faults") {
      await world.sleep(random.one([5, 100, 400, 1_500]));
      const partition = random.below(random.one([2, this.#partitions.length]));
      const progress = this.#partitions[partition]!;
      const target = { topic: INPUT, partition };
      if (random.chance(75)) this.#append(partition);
      else if (random.chance(60)) {
        if (paused.has(partition)) continue;
        world.note("tail:pause", `${partition}`);
        consumer.pause(target);
        paused.add(partition);
        const pauseMs = random.one([1, 600, 3_000, 7_000]);
        // At the ceiling, the others wait until this partition resumes or loses its buffer.
        if (fetchMaxBytes === TINY_BYTES) world.allowDelay(pauseMs)();
        void world.sleep(pauseMs).then(() => resume(partition));
      } else if (rareAction === "recreate") {
        if (random.chance(40)) this.#recreate();
      } else if (consumer.assignment().length > 0) {
        progress.position = Math.max(progress.records.length - random.one([0, 0, 1, 5]), 0);
        progress.readyMs = clock.nowMs();
        world.note("tail:seek", `${partition} ${progress.position}`);
        consumer.seek(target, progress.position === 0 ? "start" : BigInt(progress.position));
      }
    }
    // Each partition must still be in a session when all has been quiet for a while.
    await world.sleep(1_000);
    for (const partition of this.#partitions.keys()) this.#append(partition);
  }

  #append(partition: number): void {
    const world = this.#world;
    if (world.cluster.findLeader(INPUT, partition) < 0) return;
    const appendedMs = world.clock.nowMs();
    for (const id of world.append(partition, world.random.one([1, 1, 3, 20]))) {
      this.#partitions[partition]!.records.push({ id, appendedMs });
    }
  }

  #recreate(): void {
    const world = this.#world;
    if (world.cluster.liveNodes.length === 0) return;
    world.note("tail:recreate");
    world.deleteTopic(INPUT);
    world.createTopic(INPUT, this.#partitions.length);
    world.allowDelay(2_000)();
    this.#partitions = this.#partitions.map(({ records, readyMs }) => {
      for (const { id } of records) this.#deleted.add(id);
      return { records: [], position: 0, readyMs };
    });
  }

  async #receive({ partition, offset, value }: ConsumerRecord): Promise<void> {
    const world = this.#world;
    const { clock, random } = world;
    const { id } = parseValue(value);
    const place = `offset ${offset} of ${INPUT}-${partition}`;
    world.trace(() => `${this.#process.name} receives ${place}`);
    if (this.#deleted.has(id)) return;
    const progress = this.#partitions[partition]!;
    const expected = progress.records[progress.position];
    if (id !== expected?.id) {
      world.reportProblem(`${place} is out of order: offset ${progress.position} is next`);
    } else {
      const sinceMs = Math.max(expected.appendedMs, progress.readyMs, this.#idleMs);
      const delayMs = clock.nowMs() - sinceMs;
      if (delayMs > MAX_DELAY_MS + world.getAllowedDelayMs(sinceMs)) {
        world.reportProblem(`${place} is late by ${delayMs} ms`);
      }
    }
    progress.position = Number(offset) + 1;
    progress.readyMs = clock.nowMs();
    if (world.phase !== "faults" || !random.chance(2)) return;
    // The buffers fill up meanwhile.
    await world.sleep(random.one([50, 1_500]));
    this.#idleMs = clock.nowMs();
  }
}
