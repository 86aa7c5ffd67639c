// Work as it is in production: one key is busy, a few records take long, a downstream service is down
// for some partitions, and a deployment arrives in the middle. The limits are low, so that a short
// run reaches them.

import type { Limits } from "../../../codec/client/consumer/shared/memory_budget.ts";
import type { Consumer, ConsumerOptions, ConsumerRecord } from "../../../mod.ts";
import type { Plan } from "./simulation.ts";
import { INPUT, parseValue, type Process, type World } from "./world.ts";

const FETCH_MAX_WAIT_MS = 500;
const SLOW_LINK_MS = 300;
/** Covers the latency and the jitter of any other link. */
const ROUND_TRIP_MS = 130;
/** At the ceiling, a buffer is dropped once five seconds of sweeps have seen it blocked. */
const DROP_DELAY_MS = 7_000;
const AMPLE_BYTES = 1 << 20;
const AMPLE_RECORDS = 5_000;
const LONGEST_HANDLER_MS = 8_000;

/** What the consumer counts for a response, and for a decoded record, besides their bytes. */
const RESPONSE_OVERHEAD = 4_096;
const RECORD_OVERHEAD = 200;
/** What it adds for a record that has waited for its key, and has then been retried. */
const WAITING_OVERHEAD = 1_900;
/** Covers a record's ID, key and encoding. */
const MAX_RECORD_BYTES = 30;
/** Covers any batch that the run's producers write. */
const MAX_PRODUCED_BYTES = 20_000;

/** What a handler does with a record. The last two are seeks to its offset, and to the next one. */
export type Outcome = "finish" | "retry" | "repeat" | "skip";

/** The shape of one run's records, and how its handlers fare with them. */
export class UnevenWork {
  /** That of all members, if their links are slow. */
  readonly latencyMs: number | undefined;
  readonly #world: World;
  readonly #keys: "skewed" | "distinct" | "few";
  readonly #durations: "equal" | "thousandfold";
  readonly #poison: "none" | "retried" | "skipped";
  /** Whether a handler takes long to notice an outage. */
  readonly #timesOut: boolean;
  readonly #repeatPercent: number;
  readonly #batchLength: number;
  readonly #padding: string;
  readonly #hasProducers: boolean;
  /** Until when each poison record fails, by its ID. */
  readonly #poisonUntilMs = new Map<string, number>();
  /** Until when all records of each partition fail. */
  readonly #outageUntilMs = new Map<number, number>();
  #isDeploying = false;

  constructor(world: World, { modes, maySeek }: Plan) {
    this.#world = world;
    this.#hasProducers = modes.length > 0;
    this.#keys = world.choose("keys", ["skewed", "skewed", "distinct", "few"]);
    this.#durations = world.choose("durations", ["equal", "thousandfold", "thousandfold"]);
    this.#timesOut = world.random.chance(60);
    const seeks = maySeek && world.random.chance(40);
    this.#poison = world.choose("poison", ["none", "retried", seeks ? "skipped" : "retried"]);
    this.#repeatPercent = seeks ? world.random.one([1, 4]) : 0;
    this.#batchLength = world.choose("batchLength", [1, 8, 8, 60]);
    this.#padding = ".".repeat(world.random.one([0, 0, 400]));
    const isSlow = world.choose("link", ["fast", "fast", "fast", "slow"]) === "slow";
    this.latencyMs = isSlow ? SLOW_LINK_MS : undefined;
  }

  /** Writes records to a partition, if it has a leader. */
  append(partition: number, count: number): void {
    const world = this.#world;
    const { random, clock, cluster } = world;
    if ((cluster.topic(INPUT)?.partitions[partition]?.leaderId ?? -1) < 0) return;
    const content = { chooseKey: () => this.#chooseKey(), padding: this.#padding };
    for (let left = count; left > 0; left -= this.#batchLength) {
      for (const id of world.append(partition, Math.min(left, this.#batchLength), content)) {
        if (this.#poison === "none" || !random.chance(2)) continue;
        this.#poisonUntilMs.set(id, clock.nowMs() + random.one([15_000, 30_000]));
      }
    }
  }

  /** Gives some partitions a backlog. Its size does not depend on how many there are. */
  appendBacklog(partitions: readonly number[] = this.#listPartitions()): void {
    const { random } = this.#world;
    const share = Math.ceil(random.one([20, 20, 100]) / partitions.length);
    for (const it of partitions) this.append(it, share * random.one([0, 1, 1, 2]));
  }

  /** Fails all records of most partitions for a while. The others keep getting new ones. */
  async runOutage(): Promise<void> {
    const world = this.#world;
    const { random, clock } = world;
    if (clock.nowMs() < Math.max(...this.#outageUntilMs.values())) return;
    const partitions = this.#listPartitions();
    const healthy = random.one(partitions);
    const failing = partitions.filter((it) => it !== healthy && random.chance(90));
    const endMs = clock.nowMs() + random.one([3_000, 20_000, 20_000]);
    for (const it of failing) this.#outageUntilMs.set(it, endMs);
    this.appendBacklog(failing);
    while (clock.nowMs() < endMs) {
      await world.sleep(random.below(4_000));
      this.append(healthy ?? 0, random.one([1, 3]));
    }
  }

  /** Restarts one member after another. The next may close before the last has finished that. */
  async deploy(): Promise<void> {
    const world = this.#world;
    const { random } = world;
    if (this.#isDeploying) return;
    this.#isDeploying = true;
    const closings = [];
    for (const process of world.listMembers()) {
      closings.push(process.close(60_000));
      const style = world.choose("deployment", ["plain", "overlapping", "closedTwice", "hurried"]);
      await world.sleep(random.below(500));
      if (style === "closedTwice") closings.push(process.close());
      if (style === "hurried") {
        process.record({ type: "hurried", client: process.name });
        closings.push(process.close(10_000));
      }
      if (style !== "overlapping") await Promise.all(closings).then(() => world.sleep(2_000));
    }
    await Promise.all(closings);
    this.#isDeploying = false;
  }

  chooseDurationMs({ partition }: ConsumerRecord): number {
    const { random, phase } = this.#world;
    if (this.#timesOut && this.#isDown(partition)) return 1_000 + random.below(1_000);
    if (phase !== "faults") return random.one([0, 8]);
    if (this.#durations === "equal") return 100;
    return random.chance(3)
      ? random.one([2_000, LONGEST_HANDLER_MS])
      : random.one([0, 2, 8, 8, 100]);
  }

  chooseOutcome({ partition, value }: ConsumerRecord): Outcome {
    const { random, clock, phase, hasReplacedRecords } = this.#world;
    const isPoison = clock.nowMs() < (this.#poisonUntilMs.get(parseValue(value).id) ?? 0);
    const maySeek = phase === "faults" && !hasReplacedRecords;
    if (isPoison) return this.#poison === "skipped" && maySeek ? "skip" : "retry";
    if (this.#isDown(partition)) return "retry";
    return maySeek && random.chance(this.#repeatPercent) ? "repeat" : "finish";
  }

  /** Returns the options and the limits of one member, and what the checker can expect from it. */
  chooseLimits() {
    const world = this.#world;
    const fetchMaxBytes = world.choose("fetchMaxBytes", [6_000, 30_000, AMPLE_BYTES]);
    const options: Partial<ConsumerOptions> = { fetchMaxBytes, fetchMaxWaitMs: FETCH_MAX_WAIT_MS };
    const limits: Limits = {
      maxRecordsAhead: world.choose("maxRecordsAhead", [5, 30, AMPLE_RECORDS, AMPLE_RECORDS]),
      maxUnfinishedBytes: world.choose("maxUnfinishedBytes", [30_000, AMPLE_BYTES, AMPLE_BYTES]),
    };
    // A topic that is created again has at most 4 partitions, or as many as before.
    const partitionCount = Math.max(this.#listPartitions().length, world.isUndisturbed ? 0 : 4);
    const reservedBytes = limits.maxUnfinishedBytes / 4 / partitionCount;
    // The record that is about to start has not waited yet.
    const reservedCount = (reservedBytes + WAITING_OVERHEAD) /
      (this.#recordBytes + WAITING_OVERHEAD);
    const roundTripMs = this.latencyMs ?? ROUND_TRIP_MS;
    const fetchMs = FETCH_MAX_WAIT_MS + roundTripMs;
    const memoryMs = fetchMaxBytes < AMPLE_BYTES ? DROP_DELAY_MS + partitionCount * fetchMs : 0;
    // If one response fills the buffers, the next is decoded only after the first one's last record.
    const handlerMs = fetchMaxBytes < 2 * RESPONSE_OVERHEAD ? LONGEST_HANDLER_MS : 0;
    // If a batch exceeds `maxPartitionFetchBytes`, a response has no other (KIP-74), so the
    // partitions take turns. One whose lease of a follower ends has to wait for a second turn.
    const turnsMs = 2 * partitionCount * roundTripMs;
    const getExpectation = ({ maxPartitionFetchBytes = Infinity }: Partial<ConsumerOptions>) => ({
      // It may have to connect to a leader, and then to the follower that this one names.
      maxIdleMs: 2 * (fetchMs + 3 * roundTripMs) + memoryMs + handlerMs +
        (maxPartitionFetchBytes < this.#batchLength * this.#recordBytes ? turnsMs : 0),
      minRecordsAhead: Math.min(limits.maxRecordsAhead, Math.floor(reservedCount)),
      hasAmpleMemory: Math.min(fetchMaxBytes, limits.maxUnfinishedBytes) === AMPLE_BYTES &&
        limits.maxRecordsAhead === AMPLE_RECORDS,
    });
    return { options, limits, getExpectation };
  }

  /** Reports a member whose buffers exceed the documented bound. */
  async watchMemory(process: Process, consumer: Consumer, fetchMaxBytes: number): Promise<void> {
    const appendedBytes = this.#batchLength * this.#recordBytes;
    const batchBytes = Math.max(appendedBytes, this.#hasProducers ? MAX_PRODUCED_BYTES : 0);
    const brokerCount = this.#world.cluster.brokers.length;
    const maxBytes = 6 * fetchMaxBytes + brokerCount * batchBytes +
      this.#listPartitions().length * RESPONSE_OVERHEAD;
    for (; process.isRunning; await this.#world.sleep(200)) {
      const { bufferedBytes } = consumer.metrics();
      if (bufferedBytes <= maxBytes) continue;
      const excess = `${bufferedBytes} bytes instead of at most ${maxBytes}`;
      return this.#world.reportProblem(`${process.name} buffers too much: ${excess}`);
    }
  }

  get #recordBytes(): number {
    return RECORD_OVERHEAD + MAX_RECORD_BYTES + this.#padding.length;
  }

  #isDown(partition: number): boolean {
    return this.#world.clock.nowMs() < (this.#outageUntilMs.get(partition) ?? 0);
  }

  #listPartitions(): number[] {
    return this.#world.cluster.topic(INPUT)?.partitions.map(({ index }) => index) ?? [];
  }

  #chooseKey(): string | null {
    const { random } = this.#world;
    if (this.#keys === "few") return this.#world.chooseKey();
    return this.#keys === "skewed" && random.chance(25) ? "busy" : `${random.below(1_000)}`;
  }
}

/** None of these is a fault, so none excuses a repetition or an idle handler. */
export const UNEVEN_INCIDENTS: Readonly<Record<string, (world: World) => unknown>> = {
  backlog: ({ unevenWork }) => unevenWork!.appendBacklog(),
  outage: ({ unevenWork }) => unevenWork!.runOutage(),
  async deployment(world) {
    world.unevenWork!.appendBacklog();
    await world.sleep(world.random.below(2_000));
    await world.unevenWork!.deploy();
  },
};
