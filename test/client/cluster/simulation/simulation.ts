// Runs a `Cluster` in virtual time while brokers stop, move and misbehave on an unreliable network.
// A run has three phases: random calls and incidents; a recovery, after which every route must work
// again; and a shutdown. The seed determines everything, so a failing seed reproduces its bug.

import {
  type CallCommand,
  Cluster,
  type ClusterInput,
  type Route,
} from "../../../../codec/client/cluster/mod.ts";
import {
  type ClusterSettings,
  resolveClusterOptions,
} from "../../../../codec/client/cluster/settings.ts";
import { timerDelayMs } from "../../../../codec/client/machine/machine.ts";
import { FaultyClock } from "../../../support/network/faulty_clock.ts";
import { Random } from "../../../support/random.ts";
import { INCIDENTS } from "./incidents.ts";
import { InvariantChecker } from "./invariants.ts";
import { createRequest } from "./messages.ts";
import { type Check, Report } from "./report.ts";
import { createScenario, PODS, type Scenario } from "./scenario.ts";
import { NAMES, World } from "./world.ts";

const INPUTS_PER_SEED = 300;
const MAX_INPUTS_TO_SETTLE = 30_000;
const MAX_REBOOTSTRAP_BACKOFF_MS = 36_000;
const DRAIN_TIMEOUT_MS = 400;
const MAX_GRACE_MS = 1_000;

const CONTROLLER_ROUTES: readonly Route[] = ["any", "controllerQuorum", "controller", {
  node: 100,
}];
const BROKER_ROUTES: readonly Route[] = [
  "any",
  "bootstrap",
  "controller",
  { node: 1 },
  ...[0, 1, 2, 3].map((partition) => ({ leader: "orders", partition })),
  ...["g1", "g2", "g3"].map((key) => ({ coordinator: "group", key }) as const),
];

/** Runs a short simulation for each seed from `first` to `last`, inclusive. */
export function simulateSeeds(first: number, last: number, report: Report = new Report()): Report {
  for (let seed = first; seed <= last; seed++) {
    new Simulation(createScenario(seed), report).run(INPUTS_PER_SEED, Infinity);
  }
  return report;
}

/** Simulates hours of operation with the default timeouts. */
export function simulateHours(seed: number, hours: number): Report {
  const report = new Report();
  new Simulation(createScenario(seed, true), report).run(Infinity, hours * 3_600_000);
  return report;
}

class Simulation {
  readonly #scenario: Scenario;
  readonly #report: Report;
  readonly #check: Check;
  readonly #random: Random;
  readonly #world: World;
  readonly #clock: FaultyClock;
  readonly #settings: ClusterSettings;
  readonly #machine: Cluster;
  readonly #checker: InvariantChecker;
  /** The incidents of this run. More likely ones are listed several times. */
  readonly #incidents: readonly string[];
  /** Whether each call that has ended succeeded, by ID. A pending call has `undefined`. */
  readonly #results = new Map<number, boolean | undefined>();
  #isRecovered = false;
  #inputCount = 0;
  #lastToken = 0;
  #nowMs = 0;
  #timerMs = Infinity;
  #pollMs = Infinity;
  #commandMs = 0;
  #incidentMs: number;

  constructor(scenario: Scenario, report: Report) {
    const { seed } = scenario;
    const random = this.#random = new Random(seed ^ 0x7f4a7c15);
    const world = this.#world = new World(scenario);
    const { bootstrapServers, bootstrapControllers } = world.kafka;
    const options = {
      ...scenario.options,
      ...scenario.usesControllers ? { bootstrapControllers } : { bootstrapServers },
    };
    this.#scenario = scenario;
    this.#report = report;
    this.#check = report.createCheck(seed);
    this.#clock = new FaultyClock(seed ^ 0x3c6ef372, scenario.startMs, scenario.clockFaults);
    this.#machine = new Cluster(options);
    this.#settings = resolveClusterOptions(options);
    this.#checker = new InvariantChecker(scenario, this.#settings, world, this.#check);
    this.#incidents = [...Object.keys(INCIDENTS), "startNode", "healNetwork"]
      .flatMap((name) => random.chance(60) ? Array(1 + random.below(4)).fill(name) : []);
    this.#incidentMs = scenario.isHealthy ? Infinity : random.one(scenario.incidentIntervals);
  }

  run(maxInputs: number, endMs: number): void {
    this.#world.network.advance(0);
    this.#handle({ type: "tick" });
    while (this.#nowMs < endMs && this.#inputCount < maxInputs) this.#step();
    this.#recover();
    this.#probeRoutes();
    this.#shutDown();
  }

  #recover(): void {
    this.#isRecovered = true;
    this.#commandMs = this.#incidentMs = Infinity;
    this.#clock.repair();
    if (!this.#scenario.isHealthy) this.#world.repair();
    this.#handle({ type: "setRedirector", redirector: null });
    const haveEnded = this.#runUntil(() => this.#checker.pendingCount === 0);
    this.#check("a call ends exactly once", haveEnded, () => "calls are still pending");
  }

  /** Checks that every route works again within one lost request, one attempt and one backoff. */
  #probeRoutes(): void {
    const { requestTimeoutMs, socketConnectionSetupTimeoutMaxMs } = this.#settings;
    const limitMs = requestTimeoutMs + 1.2 * socketConnectionSetupTimeoutMaxMs +
      MAX_REBOOTSTRAP_BACKOFF_MS;
    this.#checker.usesAnyNodeOnly = false;
    for (const route of this.#scenario.usesControllers ? CONTROLLER_ROUTES : BROKER_ROUTES) {
      const endMs = this.#nowMs + limitMs;
      let succeeded = false;
      while (!succeeded && this.#nowMs <= endMs) {
        if (!this.#canRecover()) return;
        const call = { ...this.#createCall(route), idempotent: true };
        this.#handle(call);
        if (!this.#runUntil(() => this.#results.get(call.id) !== undefined)) break;
        succeeded = this.#results.get(call.id)!;
        // A call that fails instantly would otherwise be repeated without time advancing.
        if (!succeeded && !this.#step()) break;
      }
      const isInTime = succeeded && this.#nowMs <= endMs;
      this.#check(
        "calls succeed in a healthy cluster, and soon after a recovery",
        isInTime,
        () => JSON.stringify(route),
      );
      if (!isInTime) return;
    }
  }

  /** Returns whether the options allow the client to reconnect to its cluster. */
  #canRecover(): boolean {
    const { metadataRecoveryStrategy, metadataClusterCheckEnable } = this.#settings;
    const { clusterId, nodes } = this.#machine.view();
    const isOwnCluster = clusterId === null || clusterId === this.#world.kafka.clusterId;
    const acceptsAnyCluster = !metadataClusterCheckEnable && nodes.length === 0;
    return metadataRecoveryStrategy === "rebootstrap" && (isOwnCluster || acceptsAnyCluster);
  }

  #shutDown(): void {
    const { seed } = this.#scenario;
    const { network } = this.#world;
    const startMs = this.#nowMs;
    this.#checker.isHealthy = false;
    if (seed % 4 === 0) network.addCondition({ type: "partition", hosts: Object.keys(NAMES) });
    for (let i = 0; i < 3; i++) this.#handle(this.#createCall("any"));
    this.#handle(
      seed % 2 === 0 ? { type: "drain", timeoutMs: DRAIN_TIMEOUT_MS } : { type: "close" },
    );
    const limitMs = seed % 2 === 0 ? DRAIN_TIMEOUT_MS + 1 + MAX_GRACE_MS : 0;
    const isInTime = this.#runUntil(() => this.#checker.isClosed) &&
      this.#nowMs - startMs <= limitMs;
    this.#check("drain and close finish in time", isInTime, () => `${this.#nowMs - startMs} ms`);
    for (
      const input of [
        { type: "tick" },
        { type: "refreshMetadata" },
        this.#createCall("any"),
      ] as const
    ) this.#handle(input);
    this.#runUntil(() => network.deadlineMs === Infinity);
    this.#checker.checkEnd();
  }

  // The application

  /** Reuses the lowest free ID, so that a late response could be mistaken for another call's. */
  #createCall(route: Route): CallCommand {
    let id = 0;
    while (this.#results.has(id) && this.#results.get(id) === undefined) id++;
    this.#results.set(id, undefined);
    return {
      type: "call",
      id,
      route,
      ...createRequest(route, ++this.#lastToken, this.#world.kafka),
    };
  }

  #createCommand(): ClusterInput {
    const random = this.#random;
    if (random.chance(7)) {
      return random.one<ClusterInput>([
        { type: "useTopics", topics: random.one([null, [], ["trades"], ["missing"]]) },
        { type: "abortCall", id: random.below(3) },
        { type: "refreshMetadata" },
        { type: "refreshMetadata", id: this.#inputCount },
      ]);
    }
    return {
      ...this.#createCall(this.#pickRoute()),
      idempotent: random.chance(50),
      ...random.chance(10) && { retries: random.below(4) },
      ...random.chance(20) && { timeoutMs: random.one([1, 20, 300, 2_000, 60_000]) },
    };
  }

  #pickRoute(): Route {
    const random = this.#random;
    if (this.#scenario.usesControllers) return random.one(CONTROLLER_ROUTES);
    if (this.#scenario.usesAnyNodeOnly) return random.one<Route>(["any", "any", "bootstrap"]);
    // The last three may have no destination.
    return random.one<Route>([
      ...BROKER_ROUTES,
      { node: 1 + random.below(6) },
      { leader: "trades", partition: random.below(2) },
      { pod: random.one(PODS) ?? "missing" },
    ]);
  }

  // The driver

  #handle(input: ClusterInput): void {
    this.#inputCount++;
    const clockMs = this.#clock.read(this.#nowMs);
    const { deadlineMs: missedMs = Infinity } = this.#machine;
    if (clockMs > missedMs && missedMs > this.#checker.graceEndMs) {
      const postpone = {
        type: "postponeTimeouts",
        delayMs: Math.min(Math.max(clockMs - missedMs, 5), MAX_GRACE_MS),
      } as const;
      this.#report.seen.add(postpone.type);
      this.#checker.recordInput(
        postpone,
        clockMs,
        this.#machine.handle(postpone, clockMs),
        this.#machine,
      );
      this.#poll();
    }
    this.#checker.recordInput(input, clockMs, this.#machine.handle(input, clockMs), this.#machine);
    this.#poll();
    const { deadlineMs } = this.#machine;
    this.#timerMs = deadlineMs === undefined
      ? Infinity
      : this.#clock.schedule(this.#nowMs, timerDelayMs(deadlineMs, this.#clock.read(this.#nowMs)));
  }

  /** Polls all effects, or sometimes only a few of them. */
  #poll(): void {
    const isLazy = !this.#isRecovered && this.#random.chance(this.#scenario.lazyPolls);
    for (let left = isLazy ? this.#random.below(4) : Infinity; left > 0; left--) {
      const effect = this.#machine.poll();
      if (!effect) {
        this.#pollMs = Infinity;
        return this.#checker.checkState();
      }
      this.#checker.recordEffect(effect);
      this.#world.network.perform(effect);
      this.#report.seen.add(effect.type);
      if (effect.type === "rebootstrapped") this.#report.seen.add(effect.cause);
      if (effect.type === "disconnected" || effect.type === "callFailed") {
        this.#report.seen.add(effect.reason);
      }
      if (effect.type === "disconnected") this.#report.seen.add(`${effect.detail.code}`);
      if (effect.type === "callCompleted" || effect.type === "callFailed") {
        this.#results.set(effect.id, effect.type === "callCompleted");
      }
    }
    this.#checker.isCaughtUp = false;
    this.#pollMs = this.#nowMs + this.#random.below(30);
  }

  #runUntil(condition: () => boolean): boolean {
    const limit = this.#inputCount + MAX_INPUTS_TO_SETTLE;
    while (!condition() && this.#inputCount < limit && this.#step()) continue;
    return condition();
  }

  /** Advances to the next event and handles it. Returns `false` if there is none. */
  #step(): boolean {
    const random = this.#random;
    const { network } = this.#world;
    const events: readonly (readonly [atMs: number, handle: () => void])[] = [
      [network.deadlineMs, () => this.#receive()],
      [this.#timerMs, () => this.#wake()],
      [this.#pollMs, () => this.#poll()],
      [this.#commandMs, () => this.#sendCommand()],
      [this.#incidentMs, () => this.#causeIncident()],
    ];
    const nextMs = Math.min(...events.map(([atMs]) => atMs));
    if (nextMs === Infinity) return false;
    const isPaused = !this.#isRecovered && random.chance(this.#scenario.pauses);
    this.#nowMs = Math.max(this.#nowMs, nextMs) +
      (isPaused ? random.one([500, 1_500, 1_500, 60_000]) : 0);
    network.advance(this.#nowMs);
    random.one(events.filter(([atMs]) => atMs <= this.#nowMs))[1]();
    return true;
  }

  #receive(): void {
    const report = this.#world.network.poll();
    if (report) this.#handle(report);
  }

  #wake(): void {
    this.#checker.recordWake(this.#nowMs);
    this.#handle({ type: "tick" });
    if (this.#clock.firesTwice()) this.#timerMs = Math.min(this.#timerMs, this.#nowMs + 1);
  }

  #sendCommand(): void {
    this.#commandMs = this.#nowMs + this.#random.one(this.#scenario.commandIntervals);
    this.#handle(this.#createCommand());
  }

  #causeIncident(): void {
    this.#incidentMs = this.#nowMs + this.#random.one(this.#scenario.incidentIntervals);
    const name = this.#random.one(this.#incidents);
    this.#report.seen.add(name);
    INCIDENTS[name]!(this.#world, this.#random, {
      clock: this.#clock,
      handle: (input) => this.#handle(input),
      idle: (ms) => this.#commandMs = this.#incidentMs = this.#nowMs + ms,
    });
  }
}
