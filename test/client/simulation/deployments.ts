// A service from its first deployment on. Its instances join, stand by, overlap and are replaced, often
// before the first record or the first commit. Nothing fails, so nothing excuses an error.

import { LOOPS } from "./guide_loops.ts";
import { Instance, type PartitionOutcome } from "./instance.ts";
import { PROTOCOLS } from "./workloads.ts";
import { GROUP, INPUT, OUTPUT, toJson, type World } from "./world.ts";

/** Every combination of the choices that decide where a partition starts. */
export const COMBINATIONS = (["latest", "earliest", "none"] as const).flatMap((autoOffsetReset) =>
  [false, true].flatMap((hasOffsets) =>
    ([...PROTOCOLS, "partitions"] as const).flatMap((kind) =>
      (Object.keys(LOOPS) as (keyof typeof LOOPS)[]).map((loop) => (
        { autoOffsetReset, hasOffsets, kind, loop, copies: loop.startsWith("transaction") }
      ))
    )
  )
);

/** The combinations in which a partition changes owners without a rebalance or an offset. */
const RISKY = COMBINATIONS.filter(({ kind, autoOffsetReset, hasOffsets }) =>
  kind === "partitions" || autoOffsetReset === "latest" && !hasOffsets
);

/** The seeds go through this list again and again. */
export const SERVICES = [...COMBINATIONS, ...RISKY, ...RISKY, ...RISKY];

export type Service = typeof SERVICES[number];

const STEP_COUNT = 5;
/** It covers the session of a static member that has left. */
const MAX_CATCH_UP_MS = 120_000;

export class Deployment {
  readonly #world: World;
  readonly #service: Service;
  readonly #outcomes: PartitionOutcome[];
  readonly #running: Instance[] = [];
  /** The instances that have connected their consumer, and have no loop. */
  readonly #standbys: Instance[] = [];

  constructor(world: World, service: Service) {
    const { random, cluster } = this.#world = world;
    this.#service = service;
    this.#outcomes = world.inputPartitions.map((it) => {
      const { length } = world.append(it.partition, random.one([0, 3]));
      const hasOffset = service.hasOffsets && (it.partition === 0 || random.chance(80));
      const dueFrom = hasOffset ? random.below(length + 1) : 0;
      const committed = { ...it, offset: BigInt(dueFrom), leaderEpoch: -1, metadata: "" };
      if (hasOffset) cluster.offsets.commit(GROUP, committed);
      return { dueFrom, mayRepeat: false, handled: new Set() };
    });
  }

  /** Without transactions, an instance that takes over again repeats records, as in Java. */
  get #mayFailBack(): boolean {
    return this.#service.kind === "partitions" && this.#service.copies;
  }

  async run(): Promise<void> {
    const world = this.#world;
    world.trace(() => toJson(this.#service));
    // A rebalance is most dangerous before the first commit, and a standby while others commit.
    const typical = this.#service.kind === "partitions" ? 0 : STEP_COUNT;
    const firstBusyStep = world.random.chance(50) ? typical : world.random.below(STEP_COUNT);
    for (let step = 0; step < STEP_COUNT; step++) {
      if (step === firstBusyStep) void this.#write();
      await this.#takeStep();
      await this.#pause();
    }
    if (this.#running.length === 0) await this.#start(await this.#takeStandby());
    // A member without a loop would keep its partitions from the others.
    if (this.#service.kind !== "partitions") {
      for (const it of this.#standbys.splice(0)) await this.#start(it);
    }
    world.phase = "recovery";
    for (const partition of this.#outcomes.keys()) world.append(partition, 5);
    const deadlineMs = world.clock.nowMs() + MAX_CATCH_UP_MS;
    while (this.#check().length > 0 && world.clock.nowMs() < deadlineMs) {
      await world.sleep(2_000);
      // An instance that has taken over again fails at its next record, and is then restarted.
      if (this.#mayFailBack && !this.#running[0]!.isOpen) await this.#replace(this.#running.pop()!);
    }
    await Promise.all([...this.#running, ...this.#standbys].map((it) => it.stop()));
    for (const problem of this.#check()) world.reportProblem(problem);
  }

  async #write(): Promise<void> {
    const world = this.#world;
    const { random } = world;
    for (; world.phase === "faults"; await world.sleep(random.one([50, 500, 3_000]))) {
      world.append(random.below(this.#outcomes.length), random.one([1, 1, 3]));
    }
  }

  async #takeStep(): Promise<void> {
    const world = this.#world;
    const isMember = this.#service.kind !== "partitions";
    const steps = this.#running.length === 0
      ? ["join", "join", "join", "standBy"] as const
      : isMember
      ? ["join", "join", "standBy", "leave", "replace", "subscribe"] as const
      : this.#mayFailBack
      ? ["standBy", "standBy", "leave", "replace", "replace", "failBack", "failBack"] as const
      : ["standBy", "standBy", "leave", "replace", "replace", "replace"] as const;
    switch (world.choose("step", steps)) {
      case "join":
        return await this.#start(await this.#takeStandby());
      case "standBy":
        this.#standbys.push(await this.#createInstance().connect());
        return;
      case "leave":
        return await (this.#standbys.shift() ?? this.#running.pop()!).stop();
      case "replace":
        return await this.#replace(this.#running.shift()!);
      case "failBack":
        return await this.#takeTurns(this.#running.shift()!);
      case "subscribe":
        return await world.random.one(this.#running).changeTopics();
    }
  }

  async #replace(old: Instance): Promise<void> {
    const world = this.#world;
    const { kind, copies } = this.#service;
    const moment = world.choose("stopOld", ["beforeConnecting", "beforeLoop", "afterLoop"]);
    if (moment === "beforeConnecting") await old.stop();
    const next = kind !== "partitions" && world.random.chance(70)
      ? await this.#createInstance(old.id).connect(old)
      : await this.#takeStandby(old);
    await this.#pause();
    if (moment === "beforeLoop") await old.stop();
    // Without a rebalance or a transaction, nothing keeps two loops from reading the same records.
    if (moment === "afterLoop" && kind === "partitions" && !copies) {
      for (const it of this.#outcomes) it.mayRepeat = true;
    }
    await this.#start(next, old);
    if (moment === "afterLoop") await this.#pause().then(() => old.stop());
  }

  /** Two instances take over from each other several times, and keep their consumers if they can. */
  async #takeTurns(active: Instance): Promise<void> {
    let deposed: Instance | undefined;
    for (let turns = this.#world.random.one([2, 2, 3, 4]); turns > 0; turns--) {
      active.depose();
      let next = deposed;
      if (next?.isOpen) await next.takeOverAgain(active);
      else {
        await deposed?.stop();
        next = await this.#takeStandby(active);
        await next.startLoop(active);
      }
      [active, deposed] = [next, active];
      await this.#pause();
    }
    await deposed!.stop();
    this.#running.push(active);
  }

  /** Returns a standby, or else connects another instance. */
  async #takeStandby(old?: Instance): Promise<Instance> {
    const standby = this.#world.random.chance(60) && this.#standbys.shift();
    return standby || await this.#createInstance().connect(old);
  }

  /** With `partitions`, all instances have the same ones, so they need one transactional ID. */
  #createInstance(id = this.#service.kind === "partitions" ? "pod" : this.#world.createId("pod")) {
    return new Instance(this.#world, this.#service, this.#outcomes, id);
  }

  async #start(instance: Instance, old?: Instance): Promise<void> {
    await instance.startLoop(old);
    this.#running.push(instance);
  }

  #pause(): Promise<void> {
    const { random } = this.#world;
    return this.#world.sleep(random.below(random.one([1, 300, 6_000, 6_000, 12_000])));
  }

  /** Describes the records that the service has not processed, or has copied more than once. */
  #check(): string[] {
    const world = this.#world;
    const output = world.partitions.filter(({ topic }) => topic === OUTPUT)
      .flatMap((it) => world.readLog(it).records).filter(({ isCommitted }) => isCommitted);
    return this.#outcomes.flatMap(({ dueFrom, mayRepeat, handled }, partition) =>
      world.readLog({ topic: INPUT, partition }).records.flatMap(({ id, offset }) => {
        const place = `${INPUT}-${partition}@${offset}`;
        const copyCount = output.filter(({ source }) => source === id).length;
        const isProcessed = this.#service.copies ? copyCount > 0 : handled.has(offset);
        if (!isProcessed && offset >= dueFrom) return `${place} is never processed`;
        return copyCount > 1 && !mayRepeat ? `${place} is copied twice` : [];
      })
    );
  }
}
