// Runs a `Cluster` in virtual time while brokers stop, move and misbehave on an unreliable network.
// A run has three phases: random calls and incidents; a recovery, after which every route must work
// again; and a shutdown. The seed determines everything, so a failing seed reproduces its bug.

import {
  type CallCommand,
  Cluster,
  type ClusterInput,
  type Route,
  timerDelayMs,
} from "kafka-wire/client-parts";
import {
  type ClusterSettings,
  resolveClusterOptions,
} from "../../../../codec/client/cluster/options.ts";
import { ActionRunner, type SocketId, type SocketReport } from "../../../support/action_runner.ts";
import type { Network } from "../../../support/network.ts";
import { Random } from "../../../support/random.ts";
import { withReusedBuffer } from "../../../support/reused_buffer.ts";
import { INCIDENTS } from "./incidents.ts";
import { InvariantChecker } from "./invariants.ts";
import { createRequest } from "./messages.ts";
import { type Check, Report } from "./report.ts";
import { createScenario, PODS, type Scenario } from "./scenario.ts";
import { World } from "./world.ts";

type TimerName = "tick" | "poll" | "command" | "incident";

const INPUTS_PER_SEED = 300;
const MAX_INPUTS_TO_SETTLE = 30_000;
/** Refreshes share their IDs with calls, which use the lowest ones. */
const FIRST_REFRESH_ID = 1_000_000;
const MAX_REBOOTSTRAP_BACKOFF_MS = 36_000;
const DRAIN_TIMEOUT_MS = 400;
const MAX_GRACE_MS = 1_000;
const CLOCK_JUMPS_MS = [1, 1, 50, 50, 999, 7_000, 7_000, 3_600_000, 315_576_000_000];
const TIMER_ERRORS_MS = [-1, -1, -500, 1, 20, 1_500, 600_000];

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
  readonly #network: Network;
  readonly #runner: ActionRunner;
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
  #maxSkewMs: number;
  #lastReports: SocketReport[] = [];
  /** The functions that cancel the pending timers. */
  readonly #timers = new Map<TimerName, () => void>();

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
    this.#network = world.network;
    this.#runner = new ActionRunner(world.network);
    this.#maxSkewMs = world.network.skewMs = scenario.startMs;
    this.#machine = new Cluster(options);
    this.#settings = resolveClusterOptions(options);
    this.#checker = new InvariantChecker(scenario, this.#settings, world, this.#check);
    this.#incidents = [...Object.keys(INCIDENTS), "startNode", "healNetwork", "resetDns"]
      .flatMap((name) => random.chance(60) ? Array(1 + random.below(4)).fill(name) : []);
  }

  get #nowMs(): number {
    return this.#network.clock.nowMs();
  }

  run(maxInputs: number, endMs: number): void {
    this.#handle({ type: "tick" });
    this.#scheduleCommand(0);
    if (!this.#scenario.isHealthy) this.#scheduleIncident();
    while (this.#nowMs < endMs && this.#inputCount < maxInputs) this.#step();
    this.#recover();
    this.#probeRoutes();
    this.#shutDown();
  }

  #recover(): void {
    this.#isRecovered = true;
    this.#timers.get("command")?.();
    this.#timers.get("incident")?.();
    this.#network.skewMs = this.#maxSkewMs;
    while (this.#nowMs < this.#network.readableAtMs && this.#step()) continue;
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
      const endMs = Math.max(this.#nowMs, this.#checker.abortedUntilMs) + limitMs;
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
    const startMs = this.#nowMs;
    this.#checker.isHealthy = false;
    for (const listener of this.#network.listeners.values()) {
      listener.isPartitioned = seed % 4 === 0;
    }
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
    this.#runUntil(() => false);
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
        { type: "refreshMetadata", id: FIRST_REFRESH_ID + this.#inputCount },
      ]);
    }
    const route = this.#pickRoute();
    const isOrdered = typeof route === "object" && "node" in route && this.#inputCount % 2 === 0;
    return {
      ...this.#createCall(route),
      ...isOrdered && { retries: 0 },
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

  #scheduleCommand(delayMs: number = this.#random.one(this.#scenario.commandIntervals)): void {
    this.#setTimer("command", delayMs, () => {
      this.#scheduleCommand();
      this.#handle(this.#createCommand());
    });
  }

  #scheduleIncident(delayMs: number = this.#random.one(this.#scenario.incidentIntervals)): void {
    this.#setTimer("incident", delayMs, () => {
      const name = this.#random.one(this.#incidents);
      this.#report.seen.add(name);
      this.#scheduleIncident();
      INCIDENTS[name]!(this.#world, this.#random, {
        handle: (input) => this.#handle(input),
        idle: (ms) => this.#scheduleCommand(ms),
      });
    });
  }

  // The driver

  /** Returns whether a fault with this probability occurs now. */
  #occurs(percent: number): boolean {
    return !this.#isRecovered && this.#random.chance(percent);
  }

  /** Passes an input to the machine. Like `Driver`, it postpones the timeouts if it is late. */
  #handle(input: ClusterInput): void {
    const random = this.#random;
    const network = this.#network;
    if (this.#occurs(this.#scenario.clockJumps)) {
      network.skewMs += random.one(CLOCK_JUMPS_MS) * random.one([1, -1]);
      this.#maxSkewMs = Math.max(this.#maxSkewMs, network.skewMs);
    }
    const nowMs = network.clientClock.nowMs();
    const { deadlineMs: dueMs = Infinity } = this.#machine;
    const delayMs = Math.min(Math.max(nowMs - dueMs, 5), MAX_GRACE_MS);
    const { graceEndMs } = this.#checker;
    const isLate = nowMs > dueMs && (dueMs > graceEndMs || nowMs > graceEndMs + MAX_GRACE_MS);
    for (const next of isLate ? [{ type: "postponeTimeouts", delayMs } as const, input] : [input]) {
      this.#report.seen.add(next.type);
      const result = withReusedBuffer(next, (input) => this.#machine.handle(input, nowMs));
      this.#checker.recordInput(next, nowMs, result, this.#machine);
      this.#poll();
    }
    this.#inputCount++;
    const { deadlineMs } = this.#machine;
    if (deadlineMs === undefined) return this.#timers.get("tick")?.();
    const errorMs = this.#occurs(this.#scenario.timerErrors) ? random.one(TIMER_ERRORS_MS) : 0;
    this.#setTimer("tick", timerDelayMs(deadlineMs + errorMs, nowMs), () => {
      this.#checker.recordWake(this.#nowMs);
      this.#handle({ type: "tick" });
    });
  }

  /** Polls all effects, or sometimes only a few of them. */
  #poll(): void {
    const isLazy = this.#occurs(this.#scenario.lazyPolls);
    for (let left = isLazy ? this.#random.below(4) : Infinity; left > 0; left--) {
      const effect = this.#machine.poll();
      if (!effect) return this.#checker.checkState();
      this.#checker.recordEffect(effect);
      this.#runner.perform(effect);
      const { seen } = this.#report;
      seen.add(effect.type);
      if (effect.type === "rebootstrapped") seen.add(effect.cause);
      if (effect.type === "disconnected") seen.add(effect.reason).add(`${effect.detail.code}`);
      if (effect.type === "callFailed") seen.add(effect.reason);
      if (effect.type === "callCompleted" || effect.type === "callFailed") {
        this.#results.set(effect.id, effect.type === "callCompleted");
      }
      if (effect.type === "abort" || effect.type === "close") this.#addStaleReport(effect);
    }
    this.#checker.isCaughtUp = false;
    this.#setTimer("poll", this.#random.below(30), () => this.#poll());
  }

  /** Later repeats a report about a socket that the client has closed, or reports that it opened. */
  #addStaleReport({ connection, attempt }: SocketId): void {
    if (!this.#occurs(this.#scenario.staleReports)) return;
    const report = this.#random.one<SocketReport>([
      { type: "opened", remote: "late", connection, attempt },
      ...this.#lastReports.filter((it) => it.connection === connection && it.attempt === attempt),
    ]);
    const delayMs = this.#random.one([1, 60, 2_000]);
    this.#network.clientClock.schedule(delayMs, () => this.#handle(report));
  }

  #setTimer(name: TimerName, delayMs: number, callback: () => void): void {
    this.#timers.get(name)?.();
    this.#timers.set(name, this.#network.clientClock.schedule(Math.max(delayMs, 1), callback));
  }

  #runUntil(condition: () => boolean): boolean {
    const limit = this.#inputCount + MAX_INPUTS_TO_SETTLE;
    while (!condition() && this.#inputCount < limit && this.#step()) continue;
    return condition();
  }

  /** Handles the next report or timer. Returns `false` if there is none. */
  #step(): boolean {
    const report = this.#runner.reports.shift();
    if (report) {
      this.#lastReports = [...this.#lastReports.slice(-15), report];
      this.#handle(report);
    } else if (this.#occurs(this.#scenario.pauses)) {
      this.#network.pause(this.#random.one([500, 1_500, 1_500, 60_000]));
    } else return this.#network.clock.step(Infinity);
    return true;
  }
}
