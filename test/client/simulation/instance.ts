// One instance of the service in deployments.ts, and the rules for what it receives and commits.

import { hasErrorCode } from "../../../codec/client/errors/client_error.ts";
import { ErrorCode } from "../../../codec/protocol/catalog/constants.ts";
import type { OffsetCommitRequest } from "../../../codec/protocol/messages/offset-commit.ts";
import {
  ClientError,
  connectConsumer,
  type Consumer,
  type ConsumerOptions,
  type ConsumerRecord,
} from "../../../mod.ts";
import { formatPlace, isSamePartition, type Partition, select } from "../history/history.ts";
import type { Service } from "./deployments.ts";
import { type Application, LOOPS } from "./guide_loops.ts";
import { ApplicationError, chooseMember, Writer } from "./workloads.ts";
import { GROUP, INPUT, OTHER, OUTPUT, parseValue, Process, toJson, type World } from "./world.ts";

/** What all instances together have done with a partition, and what they have to do. */
export interface PartitionOutcome {
  /** Every record from this offset on must be processed. */
  dueFrom: number;
  /** Whether the service itself has caused repetitions, for example with a seek. */
  mayRepeat: boolean;
  readonly handled: Set<number>;
}

/** What one instance knows of a partition since its last `onPartitionsAssigned`. */
interface Progress {
  nextOffset: number;
  readonly isSought: boolean;
}

/** Kafka has no conditional commit, so another commit can come between reading and writing. */
const RACE_MS = 500;
/** By then, a new process has sent its first JoinGroup. */
const JOIN_MS = 2_000;

export class Instance implements Application {
  /** Its transactional ID. A replacement with the same ID also takes over a static membership. */
  readonly id: string;
  readonly #world: World;
  readonly #service: Service;
  readonly #outcomes: readonly PartitionOutcome[];
  readonly #process: Process;
  readonly #progress = new Map<number, Progress>();
  /** The group's offset of each partition when this instance began to read it. */
  readonly #groupOffsets = new Map<number, number | undefined>();
  readonly #committedInStandby = new Set<number>();
  /** The end of each partition when the consumer had connected. */
  #ends: number[] | undefined;
  #membership: Partial<ConsumerOptions> = {};
  #consumer!: Consumer;
  #writer: Writer | undefined;
  #loop: Promise<void> | undefined;
  #hasLoopFailed = false;
  /** Whether it keeps its consumer while another instance is active. */
  #isDeposed = false;
  #isFenced = false;
  #isStopping = false;
  #hasAborted = false;
  #topics = [INPUT];

  constructor(world: World, service: Service, outcomes: readonly PartitionOutcome[], id: string) {
    this.id = id;
    this.#world = world;
    this.#service = service;
    this.#outcomes = outcomes;
    this.#process = new Process(world, "consumer");
    const { network } = this.#process;
    const { onRequest } = network;
    network.onRequest = (request) => {
      onRequest?.(request);
      if (request.apiName !== "OffsetCommit" || !this.#isStandby) return;
      for (const it of (request.body as OffsetCommitRequest).topics[0]!.partitions) {
        this.#checkStandbyCommit(it.partitionIndex);
      }
    };
  }

  /** Whether it has `partitions` and no loop, so that another instance may be reading them. */
  get #isStandby(): boolean {
    return this.#service.kind === "partitions" && !this.#loop;
  }

  get isOpen(): boolean {
    return this.#process.isRunning && this.#consumer.status().state !== "closed";
  }

  /** Connects the consumer. The replacement of an `old` instance may connect its producer first. */
  async connect(old?: Instance): Promise<this> {
    const world = this.#world;
    const { kind, loop, autoOffsetReset, copies } = this.#service;
    if (old && copies && world.choose("connectFirst", ["producer", "consumer"]) === "producer") {
      await this.#connectProducer(old);
    }
    if (kind === "partitions") this.#membership = { partitions: world.inputPartitions };
    else if (old?.id !== this.id) {
      this.#membership = { topics: [INPUT], ...chooseMember(world, kind) };
    } else {
      this.#membership = old.#membership;
      // With the consumer protocol, the new static member waits for the old one instead.
      if (this.#membership.groupInstanceId && kind !== "consumer") {
        // The member that joins last fences the other, so the old one needs a head start.
        await world.sleep(old.#process.startMs + JOIN_MS - world.clock.nowMs());
        old.#isFenced = true;
      }
    }
    const seeks = autoOffsetReset === "none" || world.random.chance(5);
    const options: Partial<ConsumerOptions> = {
      ...this.#membership,
      groupId: GROUP,
      autoOffsetReset,
      enableAutoCommit: loop === "autoCommit",
      acknowledgementMode: "implicit",
      fetchMaxWaitMs: 5_000,
      onPartitionsAssigned: (added, consumer) => this.#handleAssigned(added, consumer, seeks),
    };
    world.trace(() => `${this.#process.name} (${this.id}) connects with ${toJson(options)}`);
    this.#consumer = await this.#process.connect((it) => connectConsumer({ ...it, ...options }));
    this.#ends = this.#listEnds();
    if (this.#isStandby && !copies && world.random.chance(50)) void this.#commitInStandby();
    return this;
  }

  async startLoop(old?: Instance): Promise<void> {
    const { name } = this.#process;
    if (this.#service.copies && !this.#writer) await this.#connectProducer(old);
    this.#world.trace(() => `${name} starts its loop`);
    if (this.#isStandby) { for (const it of this.#outcomes.keys()) this.#beginReading(it); }
    this.#hasLoopFailed = false;
    this.#loop = LOOPS[this.#service.loop](this.#consumer, this).catch(async (error) => {
      this.#hasLoopFailed = true;
      this.#checkError(error);
      // If the loop's body has thrown, `close` is the first to report the consumer's own failure.
      if (!this.isOpen) await this.#consumer.close().catch((error) => this.#checkError(error));
      if (!this.#isDeposed) await this.#process.close();
    });
  }

  /** Keeps the consumer, against the guide's advice. Its loop pauses, or runs until it is fenced. */
  depose(): void {
    this.#isDeposed = true;
    const pauses = this.#world.choose("deposed", ["paused", "unaware"]) === "paused";
    if (pauses && this.isOpen) this.#consumer.pause();
  }

  /** Continues with the old consumer and a new producer. */
  async takeOverAgain(old: Instance): Promise<void> {
    this.#world.note("tookOverAgain", this.#process.name);
    await this.#connectProducer(old);
    this.#isDeposed = false;
    if (!this.isOpen) return;
    this.#consumer.resume();
    if (this.#hasLoopFailed) await this.startLoop();
  }

  /** Causes a rebalance in which the group keeps its members. */
  async changeTopics(): Promise<void> {
    this.#topics = this.#topics.includes(OTHER) ? [INPUT] : [INPUT, OTHER];
    if (this.#process.isRunning) await this.#consumer.subscribe(this.#topics);
  }

  async stop(): Promise<void> {
    this.#world.trace(() => `${this.#process.name} stops`);
    this.#isStopping = true;
    if (this.#membership.groupInstanceId) this.#world.note("stopped:static");
    await this.#consumer.close().catch((error) => this.#checkError(error));
    await this.#loop;
    if (this.#isStandby && this.#service.loop === "autoCommit") this.#checkStartIsStored();
    await this.#process.exit();
  }

  async handle(records: readonly ConsumerRecord[]): Promise<void> {
    for (const record of records) {
      const { partition } = record;
      const offset = Number(record.offset);
      const progress = this.#progress.get(partition)!;
      const outcome = this.#outcomes[partition]!;
      const what = `receives ${formatPlace(record, offset)}`;
      this.#world.trace(() => `${this.#process.name} ${what}`);
      // Only a transaction that fails may move a partition, and only back.
      const isRepeated = offset < progress.nextOffset && this.#hasAborted;
      if (offset !== progress.nextOffset && !isRepeated) {
        this.#report(`${what} out of order: offset ${progress.nextOffset} is next`);
      }
      if (offset < (this.#groupOffsets.get(partition) ?? 0) && !outcome.mayRepeat) {
        this.#report(`${what}, which was committed before it began to read`);
      }
      progress.nextOffset = offset + 1;
      outcome.handled.add(offset);
    }
    await this.sleep(this.#world.random.one([1, 10, 200]));
  }

  async copy(input: readonly ConsumerRecord[], { mayAbort = false } = {}): Promise<void> {
    const world = this.#world;
    const name = world.createId("t");
    await this.#writer!.producer.transaction(({ send }) => {
      for (const it of input) {
        void this.#writer!.send(OUTPUT, parseValue(it.value).id, { send, name }, 0);
      }
      if (mayAbort && world.phase === "faults" && world.random.chance(60)) {
        throw new ApplicationError();
      }
    }, { input }).catch((error) => {
      world.note(`aborted:${error.reason ?? "planned"}`, `${this.#process.name} ${error}`);
      this.#hasAborted = true;
      throw error;
    });
  }

  sleep(ms: number): Promise<void> {
    return this.#process.sleep(ms);
  }

  async #connectProducer(old: Instance | undefined): Promise<void> {
    if (old?.id === this.id) old.#isFenced = true;
    this.#writer = await Writer.create(this.#world, this.#process, { transactionalId: this.id });
  }

  #checkError(error: unknown): void {
    const world = this.#world;
    if (`${error}`.includes("another instance has taken over")) world.note("overtaken");
    if (this.#isFenced && error instanceof ClientError) return world.note("fenced");
    // A static member does not leave when it closes, so a rebalance waits for its session to expire.
    // A cooperative member's commit may have to wait for that rebalance, but `close` has a deadline.
    const isHeldUp = this.#isStopping && this.#service.kind === "cooperative-sticky" &&
      world.seen.has("stopped:static") &&
      hasErrorCode(error, ErrorCode.ILLEGAL_GENERATION, ErrorCode.REBALANCE_IN_PROGRESS);
    if (isHeldUp) world.note("closedDuringRebalance");
    else this.#report(`has thrown without a fault: ${error}`);
  }

  /** @param seeks Whether it chooses where a new group starts, as the guide shows. */
  #handleAssigned(added: readonly Partition[], consumer: Consumer, seeks: boolean): void {
    for (const it of consumer.assignment()) {
      if (!added.some((other) => isSamePartition(it, other))) continue;
      this.#world.trace(() => `${this.#process.name} is assigned ${toJson(it)}`);
      const isSought = seeks && it.committed === undefined;
      if (isSought) consumer.seek(it, this.#world.random.one([0n, "start"] as const));
      if (it.topic !== INPUT) continue;
      // An application would load its state for this offset.
      const nextOffset = isSought ? 0 : Number(it.committed ?? it.position ?? 0);
      this.#progress.set(it.partition, { nextOffset, isSought });
      if (this.#service.kind !== "partitions") this.#beginReading(it.partition);
    }
  }

  /** From now on, the group's offset counts. Without one, `"latest"` skips the older records. */
  #beginReading(partition: number): void {
    const committed = this.#world.cluster.offsets.get(GROUP, INPUT, partition);
    this.#groupOffsets.set(partition, committed && Number(committed.offset));
    if (this.#progress.get(partition)?.isSought) {
      this.#outcomes[partition]!.mayRepeat ||= committed !== undefined;
    } else if (!committed) this.#allowSkipToEnd(partition);
  }

  #allowSkipToEnd(partition: number): void {
    if (this.#service.autoOffsetReset !== "latest") return;
    const outcome = this.#outcomes[partition]!;
    outcome.dueFrom = Math.max(outcome.dueFrom, (this.#ends ?? this.#listEnds())[partition]!);
  }

  async #commitInStandby(): Promise<void> {
    for (;;) {
      await this.sleep(this.#world.random.below(6_000));
      if (!this.#isStandby || this.#isStopping) return;
      this.#world.note("standby:commit", this.#process.name);
      await this.#consumer.commit();
      this.#checkStartIsStored();
    }
  }

  /** A standby stores only a seek, or the start of `"latest"` in a new group, and each only once. */
  #checkStandbyCommit(partition: number): void {
    const { events, clock } = this.#world;
    const commits = select(events, "committed").filter((it) => it.partition === partition);
    const isFirstPosition = this.#service.autoOffsetReset === "latest" &&
      commits[0]!.atMs > Math.max(clock.nowMs() - RACE_MS, 0);
    const isSought = this.#progress.get(partition)?.isSought;
    if (this.#committedInStandby.has(partition) || !isSought && !isFirstPosition) {
      const offsets = commits.slice(-2).map(({ offset }) => offset).join(" to ");
      return this.#report(`commits without a loop, and sets ${INPUT}-${partition} from ${offsets}`);
    }
    this.#committedInStandby.add(partition);
    this.#world.note(isSought ? "standby:seekStored" : "standby:endStored");
    this.#outcomes[partition]!.mayRepeat ||= commits.length > 1;
    if (!isSought) this.#allowSkipToEnd(partition);
  }

  /** Otherwise the next instance would start somewhere else, such as at a later end. */
  #checkStartIsStored(): void {
    for (const [partition, { isSought }] of this.#progress) {
      if (!isSought && this.#service.autoOffsetReset !== "latest") continue;
      if (this.#world.cluster.offsets.get(GROUP, INPUT, partition)) continue;
      this.#report(`has not stored where ${INPUT}-${partition} starts`);
    }
  }

  #listEnds(): number[] {
    return this.#world.cluster.topic(INPUT)!.partitions.map(({ log }) => Number(log.endOffset));
  }

  #report(problem: string): void {
    this.#world.reportProblem(`${this.#process.name} ${problem}`);
  }
}
