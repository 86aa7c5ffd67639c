// The parts of the `Machine` contract that do not depend on KIP-649.

import { describe, expect, it } from "vitest";
import {
  DynamicConfig,
  type DynamicConfigEffect,
  type DynamicConfigInput,
} from "../../../codec/client/dynamic_config/mod.ts";
import { cloneMachine, stateKey } from "../../support/machine_state.ts";
import {
  Harness,
  OPTIONS,
  startActive,
  startProbing,
  STATIC,
  times,
  toEntries,
} from "./harness.ts";

const START = { type: "start", role: "consumer", config: STATIC } as const;
const STOP = { type: "stop" } as const;
const ON = { type: "enable", enabled: true } as const;
const RESPONSE = new Harness().createReport();

/** A consumer's inputs that cause every type of effect. A tick is sent at the next deadline. */
const SCRIPT: readonly DynamicConfigInput[] = [
  START,
  { type: "nodeReady" },
  { type: "describeFailed", reason: "PEER_CLOSED" },
  { type: "tick" },
  { ...RESPONSE, entries: toEntries({ ...times(10_000, 1_000), x: 1 }) },
  { type: "tick" },
  { ...RESPONSE, errorCode: 31 },
  { type: "tick" },
  { ...RESPONSE, entries: toEntries(times(12_000)) },
  { type: "joinRejected", errorCode: 26 },
  { type: "rebootstrapped" },
  { ...RESPONSE, errorCode: 42 },
  { type: "enable", enabled: false },
  ON,
  STOP,
];

/** Runs the script and returns its effects and deadlines, relative to `startMs`. */
function runScript(startMs = 0, replace = (machine: DynamicConfig) => machine) {
  let machine = new DynamicConfig(OPTIONS);
  let nowMs = startMs;
  const effects: DynamicConfigEffect[] = [];
  const deadlines = SCRIPT.map((input) => {
    if (input.type === "tick") nowMs = machine.deadlineMs!;
    machine.handle(input, nowMs);
    machine = replace(machine);
    for (let effect; (effect = machine.poll());) effects.push(effect);
    return (machine.deadlineMs ?? Infinity) - startMs;
  });
  return { effects, deadlines };
}

function expectUnchanged(harness: Harness, run: () => void): void {
  const before = stateKey(harness.machine);
  run();
  expect(stateKey(harness.machine)).toBe(before);
}

describe("DynamicConfig time handling", () => {
  it("throws for an invalid time and leaves the machine unchanged", () => {
    const harness = startActive("producer", { acks: 0 });
    for (const nowMs of [NaN, Infinity, -Infinity, undefined, "1", null, 2 ** 53]) {
      expectUnchanged(harness, () => {
        expect(() => harness.machine.handle(STOP, nowMs as number)).toThrow(RangeError);
      });
    }
  });
  it("treats an earlier time as equal to the previous one", () => {
    const [earlier, same] = [400, 1_000].map((nowMs) => {
      const harness = startProbing("producer");
      harness.tickAt(1_000);
      harness.handle({ type: "describeFailed", reason: "x" }, nowMs);
      return harness.machine;
    });
    expect(stateKey(earlier)).toBe(stateKey(same));
    expect(earlier!.deadlineMs).toBeGreaterThan(1_000);
  });
  it("behaves the same whatever the origin of the clock", () => {
    for (const startMs of [1, -5_000, 10 ** 12]) expect(runScript(startMs)).toEqual(runScript());
  });
  it("fires a timer at its deadline and not before", () => {
    const harness = startProbing("consumer");
    expect(harness.tickAt(2_999)).toEqual([]);
    expect(harness.machine.deadlineMs).toBe(3_000);
    expect(harness.tickAt(3_000)).toEqual([{ type: "gateOpened", reason: "timeout" }]);
  });
});

describe("DynamicConfig effects", () => {
  it("are plain data, numbered consecutively", () => {
    const { effects } = runScript();
    expect(new Set(effects.map(({ type }) => type)).size).toBe(9);
    expect(effects.map(({ seq }) => seq)).toEqual(effects.map((_, i) => i));
    expect(JSON.parse(JSON.stringify(effects))).toEqual(effects);
  });
  it("queue up in order until they are polled, even after stop", () => {
    const harness = new Harness();
    const response = { ...RESPONSE, entries: toEntries(times(10_000)) };
    for (const input of [START, { type: "nodeReady" } as const, response, STOP]) {
      harness.handle(input);
    }
    harness.drain();
    expect(harness.effects.map(({ type }) => type))
      .toEqual(["describe", "applied", "rejoin", "gateOpened", "reverted", "rejoin"]);
  });
  it("can be modified by the caller without affecting the machine", () => {
    const harness = startActive("consumer", times(10_000));
    expectUnchanged(harness, () => {
      for (const effect of harness.effects) Object.assign(effect, { key: "x", changes: null });
    });
  });
  it("are the same if the machine is replaced by a clone after every input", () => {
    expect(runScript(0, cloneMachine)).toEqual(runScript());
  });
});

describe("DynamicConfig input validation", () => {
  const withConfig = (config: object) => ({ ...START, config: { ...STATIC, ...config } });
  const withEntry = (entry: object) => ({
    ...RESPONSE,
    entries: [{ ...toEntries({ acks: 1 })[0], ...entry }],
  });
  const MALFORMED: Record<string, unknown[]> = {
    "input without a known type": [
      null,
      undefined,
      "start",
      {},
      { type: "toString" },
      { type: "__proto__" },
      { type: "nextRequest" },
    ],
    "start command": [
      { ...START, role: undefined },
      { ...START, role: "admin" },
      { ...START, config: undefined },
      { ...START, config: null },
      ...[2, "1"].map((acks) => withConfig({ acks })),
      ...[null, { effective: true }, { explicit: true }]
        .map((acksLocked) => withConfig({ acksLocked })),
      ...[NaN, 1.5].map((sessionTimeoutMs) => withConfig({ sessionTimeoutMs })),
      withConfig({ heartbeatIntervalMs: "3000" }),
      withConfig({ groupProtocol: "share" }),
    ],
    "enable command": [{ type: "enable" }, { type: "enable", enabled: "true" }],
    "described report": [
      ...[undefined, {}, [null], ["acks"]].map((entries) => ({ ...RESPONSE, entries })),
      { ...RESPONSE, errorCode: "0" },
      { ...RESPONSE, resourceType: undefined },
      { ...RESPONSE, resourceName: null },
      ...[{ name: 1 }, { value: 1 }, { value: undefined }, { isSensitive: 0 }, { source: 1.5 }]
        .map(withEntry),
    ],
    "describeFailed report": [{ type: "describeFailed" }],
    "joinRejected report": [{ type: "joinRejected" }, { type: "joinRejected", errorCode: NaN }],
  };
  for (const [name, inputs] of Object.entries(MALFORMED)) {
    it(`throws a TypeError for a malformed ${name} and leaves the machine unchanged`, () => {
      for (const harness of [new Harness(), startActive("consumer", times(10_000))]) {
        for (const input of inputs) {
          expectUnchanged(harness, () => {
            expect(() => harness.machine.handle(input as never, 99)).toThrow(TypeError);
          });
        }
      }
    });
  }
  it("names the unknown type or the invalid field in the error", () => {
    const handle = (input: object) => () => new Harness().handle(input as never);
    expect(handle({ type: "explode" })).toThrow('Unknown input type "explode"');
    expect(handle(withConfig({ acks: 2 })))
      .toThrow('Invalid config.acks in the "start" input: expected one of -1, 0, 1, found 2');
  });
});

describe("DynamicConfig commands", () => {
  function createStarted(): Harness[] {
    const off = new Harness({ enabled: false });
    off.start("consumer");
    const disabled = startProbing("consumer");
    disabled.respondError(42);
    const retrying = startProbing("consumer");
    retrying.failRequest();
    return [off, disabled, retrying, startProbing("consumer"), startActive("consumer")];
  }

  it("rejects enable before start", () => {
    expect(new Harness().handle(ON)).toEqual({ ok: false, reason: "WRONG_STATE" });
  });
  it("rejects a second start in every state", () => {
    for (const harness of createStarted()) {
      expectUnchanged(harness, () => {
        expect(harness.handle(START)).toEqual({ ok: false, reason: "WRONG_STATE" });
      });
    }
  });
  it("rejects every command and ignores every report after stop", () => {
    for (const harness of [new Harness(), ...createStarted()]) {
      expect(harness.handle(STOP)).toEqual({ ok: true });
      harness.drain();
      expect(harness.machine.deadlineMs).toBeUndefined();
      expectUnchanged(harness, () => {
        for (const input of SCRIPT) {
          const isCommand = ["start", "enable", "stop"].includes(input.type);
          expect(harness.handle(input))
            .toEqual(isCommand ? { ok: false, reason: "CLOSED" } : { ok: true });
        }
      });
    }
  });
});
