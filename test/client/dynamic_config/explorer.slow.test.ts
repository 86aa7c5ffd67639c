// Explores every reachable state of `DynamicConfig` with very short timeouts, and checks invariants
// on each transition against what an application could know from the inputs and effects alone.

import { describe, expect, it } from "vitest";
import {
  DynamicConfig,
  type DynamicConfigEffect,
  type DynamicConfigInput,
  type DynamicConfigOptions,
  type StaticConfig,
} from "../../../codec/client/dynamic_config/mod.ts";
import { Space, type Step, type Subject } from "../../client/explorer/explorer.ts";
import { EXTREMES, FixedRandom } from "../../client/explorer/fixed_random.ts";
import { cloneMachine, listTimers, stateKey } from "../../support/machine_state.ts";
import {
  type Entry,
  HEARTBEAT,
  LOCKED,
  MANAGED,
  readValues,
  type Role,
  SESSION,
  STATIC,
  times,
  toEntries,
} from "./harness.ts";

const SHORT_TIMEOUTS = {
  seed: 1,
  clientId: "shop",
  gateMs: 2,
  requestTimeoutMs: 3,
  metadataMaxAgeMs: 3,
  retryBackoffMs: 1,
  retryBackoffMaxMs: 2,
};

const RESPONSES: Record<Role, Entry[][]> = {
  producer: [
    toEntries({ acks: "all" }, { acks: 1 }),
    toEntries({ acks: 2, x: 1 }),
    toEntries({}, { acks: 0 }),
  ],
  consumer: [
    toEntries(times(20_000), times(7_000, 1_000)),
    toEntries(times(3_000), { x: 1 }),
    toEntries(times(10_000)),
  ],
};

/** What the application knows. */
interface Observed {
  isStarted: boolean;
  isStopped: boolean;
  isOn: boolean;
  isDisabled: boolean;
  isNodeReady: boolean;
  isInFlight: boolean;
  /** When the gate must open at the latest, or `null` if it is not closed. */
  gateDeadlineMs: number | null;
  values: Record<string, number>;
}

interface State {
  readonly machine: DynamicConfig;
  readonly observed: Readonly<Observed>;
  readonly nowMs: number;
}

function check(condition: boolean, violation: string): void {
  if (!condition) throw new Error(violation);
}

class Model implements Subject<State> {
  readonly random = new FixedRandom();
  readonly first: State;
  readonly #options: typeof SHORT_TIMEOUTS & DynamicConfigOptions;
  readonly #config: Required<StaticConfig>;
  readonly #role: Role;
  readonly #staticValues: Record<string, number>;
  readonly #inputs: Record<string, DynamicConfigInput>;

  constructor(role: Role, config: Required<StaticConfig>, options: Partial<DynamicConfigOptions>) {
    this.#role = role;
    this.#config = config;
    this.#options = { ...SHORT_TIMEOUTS, ...options };
    this.#staticValues = role === "producer"
      ? { acks: config.acks }
      : { [SESSION]: config.sessionTimeoutMs, [HEARTBEAT]: config.heartbeatIntervalMs };
    const resourceName = options.clientIdGenerated ? "" : "shop";
    const empty = {
      type: "described",
      errorCode: 0,
      resourceType: 9,
      resourceName,
      entries: [],
    } as const;
    this.#inputs = {
      tick: { type: "tick" },
      start: { type: "start", role, config },
      stop: { type: "stop" },
      on: { type: "enable", enabled: true },
      off: { type: "enable", enabled: false },
      nodeReady: { type: "nodeReady" },
      rebootstrapped: { type: "rebootstrapped" },
      describeFailed: { type: "describeFailed", reason: "test" },
      invalidSessionTimeout: { type: "joinRejected", errorCode: 26 },
      otherJoinError: { type: "joinRejected", errorCode: 25 },
      empty,
      unauthorized: { ...empty, errorCode: 31 },
      unsupported: { ...empty, errorCode: 42 },
      otherResource: { ...empty, resourceType: 10, entries: RESPONSES[role][0]! },
      ...Object.fromEntries(
        RESPONSES[role].map((entries, i) => [`values${i}`, { ...empty, entries }]),
      ),
    };
    const observed = {
      isStarted: false,
      isStopped: false,
      isOn: false,
      isDisabled: false,
      isNodeReady: false,
      isInFlight: false,
      gateDeadlineMs: null,
      values: {},
    };
    this.first = { machine: new DynamicConfig(this.#options), observed, nowMs: 0 };
  }

  /** Omits absolute times, effect numbers and failure counts beyond the maximum backoff. */
  key({ machine, observed, nowMs }: State): string {
    if (observed.isStopped) return "stopped";
    const config = { ...machine["config"], engine: null };
    const consecutiveFailures = Math.min(machine["consecutiveFailures"], 3);
    return JSON.stringify([
      { ...machine, options: null, engine: null, config, consecutiveFailures },
      [...machine["config"]?.["lastIgnored"] ?? []],
      Object.entries(listTimers(machine["engine"].timers)).map(([name, at]) => [name, at - nowMs]),
      { ...observed, gateDeadlineMs: (observed.gateDeadlineMs ?? NaN) - nowMs },
    ]);
  }

  steps(state: State): Step<State>[] {
    const { machine: { deadlineMs }, nowMs } = state;
    const untilDeadline = deadlineMs === undefined ? [] : [deadlineMs - nowMs];
    return Object.entries(this.#inputs).flatMap(([name, input]) => {
      const delays = new Set([0, ...name === "tick" ? [1, 1_000] : [], ...untilDeadline]);
      return Array.from(delays, (delayMs) => {
        const silent = name === "tick" && delayMs === untilDeadline[0];
        const isHealthy = name === chooseHealthyInput(state.observed);
        return {
          label: `+${delayMs} ${name}`,
          silent,
          friendly: isHealthy && (name === "tick" ? silent : delayMs === 0),
          take: () => this.#branchOnJitter(() => this.#apply(state, input, nowMs + delayMs)),
        };
      });
    });
  }

  #branchOnJitter(run: () => State): State[] {
    this.random.drew = false;
    this.random.value = EXTREMES[0]!;
    const first = run();
    this.random.value = EXTREMES[1]!;
    return this.random.drew ? [first, run()] : [first];
  }

  #apply(before: State, input: DynamicConfigInput, nowMs: number): State {
    const machine = cloneMachine(before.machine);
    const observed = { ...before.observed };
    const { ok } = machine.handle(input, nowMs);
    if (ok && !observed.isStopped) this.#observeInput(observed, input, nowMs);
    const types: string[] = [];
    for (let effect; (effect = machine.poll()) !== undefined;) {
      this.#observeEffect(observed, effect);
      types.push(effect.type);
    }

    const isDue = nowMs >= (before.machine.deadlineMs ?? Infinity);
    check(ok || ["start", "enable", "stop"].includes(input.type), "a report was rejected");
    if (before.observed.isStopped || !isDue && (!ok || input.type === "tick")) {
      const describeState = (it: DynamicConfig) =>
        stateKey([
          { ...it, engine: null, config: { ...it["config"], engine: null } },
          it.deadlineMs,
        ]);
      const isUnchanged = describeState(machine) === describeState(before.machine);
      check(isUnchanged && types.length === 0, "an input that should be ignored had an effect");
    }
    const mayChangeValues = input.type === "stop" || input.type === "enable" && !input.enabled ||
      input.type === "joinRejected" && input.errorCode === 26 ||
      input.type === "described" && input.errorCode === 0 && input.resourceType === 9;
    const hasChangedValues = types.includes("applied") || types.includes("reverted");
    check(mayChangeValues || !hasChangedValues, `${input.type} changed a value`);
    const oldTimeout = before.observed.values[SESSION] ?? observed.values[SESSION];
    const rejoins = types.filter((type) => type === "rejoin").length;
    check(rejoins === Number(oldTimeout !== observed.values[SESSION]), "wrong number of rejoins");

    const after = { machine, observed, nowMs };
    this.#checkState(after);
    return after;
  }

  #observeInput(observed: Observed, input: DynamicConfigInput, nowMs: number): void {
    if (input.type === "start") {
      const { enabled, gateMs, requestTimeoutMs } = this.#options;
      observed.isStarted = true;
      observed.isOn = enabled !== false;
      observed.values = this.#staticValues;
      if (this.#role === "consumer") {
        observed.gateDeadlineMs = nowMs + Math.min(gateMs, requestTimeoutMs);
      }
    }
    if (input.type === "enable") observed.isOn = input.enabled;
    if (input.type === "rebootstrapped" || !observed.isOn) observed.isDisabled = false;
    if (input.type === "stop") observed.isStopped = true;
    if (input.type === "nodeReady") observed.isNodeReady = true;
    if (input.type === "described" || input.type === "describeFailed") observed.isInFlight = false;
  }

  #observeEffect(observed: Observed, effect: DynamicConfigEffect): void {
    if (effect.type === "describe") {
      check(shouldPoll(observed) && !observed.isInFlight, "unexpected request");
      observed.isInFlight = true;
    } else if (effect.type === "gateOpened") {
      check(observed.gateDeadlineMs !== null, "the gate opened although it was not closed");
      observed.gateDeadlineMs = null;
    } else if (effect.type === "applied") {
      const changes = effect.changes.map(({ key, newValue }) => [key, newValue]);
      observed.values = { ...observed.values, ...Object.fromEntries(changes) };
    } else if (effect.type === "reverted") {
      observed.values = this.#staticValues;
    } else if (effect.type === "disabled") {
      observed.isDisabled = true;
    }
  }

  #checkState({ machine, observed, nowMs }: State): void {
    const { values, isOn, isStopped, gateDeadlineMs } = observed;
    const equals = (other: object) => JSON.stringify(values) === JSON.stringify(other);
    check((machine.deadlineMs ?? Infinity) > nowMs, "the deadline is not in the future");
    check(!isStopped || machine.deadlineMs === undefined, "a timer is running after stop");
    check(equals(readValues(machine)), "the events do not match the values in effect");
    check(gateDeadlineMs === null || nowMs < gateDeadlineMs && !isStopped, "the gate is overdue");
    const isScheduled = machine["engine"].timers.at("nextRequest") < Infinity;
    check(!shouldPoll(observed) || observed.isInFlight || isScheduled, "polling has stalled");
    if (!observed.isStarted) return;
    check(isOn && !isStopped || equals(this.#staticValues), "the static config was not restored");
    const isValid = this.#role === "consumer"
      ? values[HEARTBEAT]! > 0 && values[HEARTBEAT]! < values[SESSION]!
      : (this.#config.acksLocked.effective ? [-1] : [-1, 0, 1]).includes(values["acks"]!);
    check(isValid, `invalid values are in effect: ${JSON.stringify(values)}`);
  }
}

function shouldPoll({ isOn, isNodeReady, isDisabled, isStopped }: Observed): boolean {
  return isOn && isNodeReady && !isDisabled && !isStopped;
}

/** Returns the input that brings the machine closer to a successful response. */
function chooseHealthyInput(observed: Observed): string {
  if (!observed.isStarted) return "start";
  if (!observed.isOn) return "on";
  if (!observed.isNodeReady) return "nodeReady";
  if (observed.isDisabled) return "rebootstrapped";
  return observed.isInFlight ? "empty" : "tick";
}

const NO_DELAYS = { gateMs: 0, metadataMaxAgeMs: 0, retryBackoffMs: 0, retryBackoffMaxMs: 0 };
const SCENARIOS: [name: string, Role, Required<StaticConfig>, Partial<DynamicConfigOptions>][] = [
  ["a producer", "producer", STATIC, {}],
  ["a producer with a generated ID", "producer", STATIC, {
    enabled: true,
    clientIdGenerated: true,
  }],
  ["an idempotent producer", "producer", LOCKED, {}],
  ["a consumer", "consumer", STATIC, {}],
  ["a consumer that starts switched off", "consumer", STATIC, { enabled: false }],
  ["a consumer with a short request timeout", "consumer", STATIC, {
    gateMs: 9,
    requestTimeoutMs: 1,
  }],
  ["a consumer with all delays set to 0", "consumer", STATIC, NO_DELAYS],
  ["a consumer with group.protocol=consumer", "consumer", MANAGED, {}],
];

describe("DynamicConfig keeps its invariants in every reachable state", () => {
  for (const [name, role, config, options] of SCENARIOS) {
    it(`of ${name}`, () => {
      const model = new Model(role, config, options);
      const space = new Space(model, 500);
      model.random.during(() => space.explore(20_000));
      expect(space.size.states).toBeGreaterThan(100);
      // Without further inputs the timers run out, and a healthy broker is soon reached.
      expect(space.longestSilentPath(({ machine }) => machine.deadlineMs === undefined)).toBe(1);
      const isSettled = ({ machine }: State) => ["active", "closed"].includes(machine["state"]);
      expect(space.longestFriendlyPath(isSettled)).toBeLessThanOrEqual(4);
    });
  }
});
