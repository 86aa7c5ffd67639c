// Explores the real `Connection`. Each transition runs on a clone of the machine.

import { Connection, type ConnectionInput } from "kafka-wire/client-parts";
import { pollAll } from "../../support/connection_harness.ts";
import { cloneMachine, stateKey } from "../../support/machine_state.ts";
import { withReusedBuffer } from "../../support/reused_buffer.ts";
import {
  type Configuration,
  DEFAULT_OPTIONS,
  DEFAULT_TIMING,
  DEFAULT_TRAITS,
  type Timing,
} from "./configurations.ts";
import { Environment, type Move, type Traits } from "./environment.ts";
import { Space, type Step, type Subject } from "./explorer.ts";
import { EXTREMES, FixedRandom } from "./fixed_random.ts";
import {
  type Call,
  type ConnectionModelState,
  INVARIANTS,
  type Polled,
  type Transition,
} from "./invariants.ts";
import { afterEffect, afterInput, atTime, INITIAL } from "./observer.ts";
import { createStateKey } from "./state_key.ts";

const MAX_STATES = 10_000;
const COMPARE_KEYS_EVERY = 2_000;
const REPEAT_EVERY = 32;

/**
 * Explores a configuration and returns its number of states. Also checks that from every state the
 * timers stop if the broker is silent, and the connection becomes ready if the broker is healthy.
 *
 * @param stateChanges Collects every `stateChanged` event as `from --> to`.
 * @throws {InvariantError} If an invariant is violated.
 */
export function explore(
  configuration: Configuration,
  stateChanges: Set<string> = new Set(),
): number {
  const model = new ConnectionModel(configuration, stateChanges);
  const space = new Space(model, COMPARE_KEYS_EVERY);
  model.random.during(() => space.explore(MAX_STATES));
  space.longestSilentPath(({ machine }) => machine.deadlineMs === undefined);
  space.longestFriendlyPath(({ seen }) => ["ready", "draining", "closed"].includes(seen.state));
  return space.size.states;
}

class ConnectionModel implements Subject<ConnectionModelState> {
  readonly first: ConnectionModelState;
  readonly random = new FixedRandom();
  readonly #timing: Timing;
  readonly #traits: Traits;
  readonly #environment: Environment;
  readonly #stateChanges: Set<string>;
  #transitions = 0;

  constructor(configuration: Configuration, stateChanges: Set<string>) {
    const options = { ...DEFAULT_OPTIONS, ...configuration.options };
    this.#timing = { ...DEFAULT_TIMING, ...configuration.timing };
    this.#traits = { ...DEFAULT_TRAITS, ...configuration.traits };
    this.#environment = new Environment(options, this.#traits);
    this.#stateChanges = stateChanges;
    const machine = new Connection(options);
    machine["session"]["marginMs"] = 0; // Allows sessions of a few milliseconds.
    const seen = { ...INITIAL, host: options.host };
    this.first = { machine, seen, nowMs: 0, key: createStateKey(machine, seen, 0) };
  }

  key({ key }: ConnectionModelState): string {
    return key;
  }

  steps(state: ConnectionModelState): readonly Step<ConnectionModelState>[] {
    const moves = this.#environment.moves(state.seen, state.nowMs);
    const steps = moves.flatMap((move) =>
      this.#delays(state, move).map((delayMs) => this.#step(state, [move], delayMs))
    );
    if (!this.#timing.delaysPolling) return steps;
    const unpolled = moves.filter(({ label }) => ["send", "probe", "connect"].includes(label));
    return [
      ...steps,
      ...unpolled.flatMap((first) => moves.map((second) => this.#step(state, [first, second], 0))),
    ];
  }

  /** Returns the delays after which a move is tried. */
  #delays({ machine: { deadlineMs }, nowMs }: ConnectionModelState, move: Move): readonly number[] {
    if (move.timeless) return [0];
    const { tickDelaysMs, tickLatenessMs, inputLatenessMs, longDelayMs } = this.#timing;
    const isTick = move.input.type === "tick";
    const early = isTick ? [...tickDelaysMs, longDelayMs] : [0];
    if (deadlineMs === undefined) return early;
    const late = (isTick ? tickLatenessMs : inputLatenessMs).map((ms) => deadlineMs - nowMs + ms);
    return [...new Set([...early, ...late, longDelayMs])];
  }

  #step(
    state: ConnectionModelState,
    moves: readonly Move[],
    delayMs: number,
  ): Step<ConnectionModelState> {
    const { input, friendly = false } = moves.at(-1)!;
    const nowMs = state.nowMs + delayMs;
    const silent = input.type === "tick" && nowMs === state.machine.deadlineMs;
    return {
      label: `${delayMs > 0 ? `+${delayMs} ` : ""}${
        moves.map(({ label }) => label).join(", then ")
      }`,
      silent,
      friendly: silent && state.seen.state === "backoff" ||
        friendly && moves.length === 1 && delayMs === 0,
      take: () => {
        this.random.drew = false;
        const lowest = this.#take(state, moves, nowMs, EXTREMES[0]!);
        return this.random.drew
          ? [lowest, this.#take(state, moves, nowMs, EXTREMES[1]!)]
          : [lowest];
      },
    };
  }

  #take(
    before: ConnectionModelState,
    moves: readonly Move[],
    nowMs: number,
    draw: number,
  ): ConnectionModelState {
    this.random.value = draw;
    const machine = cloneMachine(before.machine);
    const options = machine["options"];
    let seen = atTime(before.seen, nowMs, machine.deadlineMs);
    const calls: Call[] = [];
    for (const { input, delivery } of moves) {
      const result = withReusedBuffer(input, (it) => machine.handle(it, nowMs));
      calls.push({ input, result, seen, delivery });
      seen = afterInput(seen, input, result, nowMs, options, delivery);
    }
    const effects: Polled[] = [];
    for (const effect of pollAll(machine)) {
      effects.push({ effect, seen });
      seen = afterEffect(seen, effect, nowMs);
      if (effect.type === "stateChanged") this.#stateChanges.add(`${effect.from} --> ${effect.to}`);
    }
    if (!this.#traits.respondsToAcksZero) seen = { ...seen, oneWayId: null };
    const after = { machine, seen, nowMs, key: createStateKey(machine, seen, nowMs) };
    const transition = { options, nowMs, before, calls, effects, after };
    check(INVARIANTS, transition);
    if (this.#transitions++ % REPEAT_EVERY === 0) check(SAMPLED_INVARIANTS, transition);
    return after;
  }
}

function check(invariants: typeof INVARIANTS, transition: Transition): void {
  for (const name in invariants) {
    if (invariants[name]!(transition)) continue;
    const effects = transition.effects.map(({ effect }) => JSON.stringify(effect));
    throw new Error([`Violated at ${transition.nowMs} ms: ${name}`, ...effects].join("\n    "));
  }
}

/** These repeat a transition in another way, so they are checked on a sample only. */
export const SAMPLED_INVARIANTS: typeof INVARIANTS = {
  "The same inputs produce the same effects and state": (t) =>
    repeatsAs(t, t.calls.map(({ input }) => input), t.nowMs, stateKey),

  "A time in the past is treated as the previous time": (t) =>
    t.nowMs !== t.before.machine["engine"].nowMs ||
    repeatsAs(t, t.calls.map(({ input }) => input), t.nowMs - 5, stateKey),

  "How received bytes are split into chunks makes no difference": (t) => {
    const [{ input }] = t.calls as [Call];
    // At the deadline, a timer would fire between the bytes.
    if (input.type !== "received" || t.nowMs >= (t.before.machine.deadlineMs ?? Infinity)) {
      return true;
    }
    const inputs = [...input.bytes].map((byte) => ({ ...input, bytes: Uint8Array.of(byte) }));
    return repeatsAs(
      t,
      inputs,
      t.nowMs,
      (machine) => createStateKey(machine, t.after.seen, t.nowMs),
    );
  },
};

/** Returns whether `inputs` lead to the same effects as the transition, and to an equal state. */
function repeatsAs(
  { before, effects, after }: Transition,
  inputs: readonly ConnectionInput[],
  nowMs: number,
  describe: (machine: Connection) => string,
): boolean {
  const machine = cloneMachine(before.machine);
  for (const input of inputs) machine.handle(input, nowMs);
  return JSON.stringify(pollAll(machine)) === JSON.stringify(effects.map(({ effect }) => effect)) &&
    describe(machine) === describe(after.machine);
}
