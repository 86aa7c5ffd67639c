import { describe, expect, it } from "vitest";
import fc from "fast-check";
import {
  type CommandResult,
  Connection,
  type ConnectionInput,
  type ConnectionOptions,
} from "../../../codec/client/connection/mod.ts";
import { parseRedirector } from "../../../codec/client/redirect/mod.ts";
import {
  concat,
  connectionIn,
  effectTypes,
  Harness,
  inFlight,
  NO_JITTER,
  PLAIN,
  plainConnection,
  pollAll,
  readyConnection,
  responseFrame,
  saslConnection,
  SCRAM,
  sizePrefix,
  withoutSeq,
} from "../../support/connection_harness.ts";
import { cloneMachine, stateKey } from "../../support/machine_state.ts";

interface RecordedInput {
  readonly input: ConnectionInput;
  readonly nowMs: number;
}

class Recorder extends Harness {
  readonly calls: RecordedInput[] = [];
  override handle(input: ConnectionInput, nowMs: number = this.now): CommandResult {
    this.calls.push({ input, nowMs });
    return super.handle(input, nowMs);
  }
}

/** Records a session with redirects, retries, TLS, SASL, requests, a throttle, a stall and a drain. */
function recordSession(): Recorder {
  const conn = new Recorder({
    ...PLAIN,
    tls: true,
    seed: 7,
    clientId: "c",
    nodeId: 1,
    redirector: parseRedirector("b1.internal => gw.example.com | 127.0.0.1:19092"),
  });
  conn.step({ type: "connect" }, 100);
  conn.report("resolveFailed", { code: "ENOTFOUND" });
  conn.step({ type: "connect", asap: true });
  conn.tickAtDeadline();
  conn.opened();
  conn.report("secured", {});
  conn.replyVersions({ 18: { min: 0, max: 4 } }, 35, 0);
  conn.replyVersions();
  conn.replyHandshake();
  conn.replyToken({ sessionLifetimeMs: 100_000n });
  conn.replyVersions();
  for (const id of [1, 2, 3]) conn.sendAndFlush(id);
  conn.receive(concat(responseFrame(5, [1, 2, 3]), sizePrefix(9), [0, 0]));
  conn.step({ type: "throttle", throttleMs: 700 });
  conn.tickAtDeadline();
  conn.receive(new Uint8Array([0, 6, 1, 2, 3, 4, 5]));
  conn.respond(7);
  conn.tickAt(99_000);
  conn.report("peerClosed", { code: "ECONNRESET" });
  conn.step({ type: "retarget", host: "10.0.0.9", port: 9_093 });
  conn.step({ type: "connect" });
  conn.opened();
  conn.step({ type: "drain" });
  expect(conn.allOf("response").length).toBe(3);
  return conn;
}

/** Replays the session, and returns every result, deadline and effect, and the final state. */
function replay(afterEachInput = (machine: Connection) => machine): unknown[] {
  let machine = new Connection(SESSION.options);
  const log: unknown[] = [];
  for (const { input, nowMs } of SESSION.calls) {
    log.push(machine.handle(input, nowMs), machine.deadlineMs);
    machine = afterEachInput(machine);
    log.push(...pollAll(machine));
  }
  return [...log, stateKey(machine)];
}

const SESSION = recordSession();

describe("Connection time handling", () => {
  for (const nowMs of [NaN, Infinity, -Infinity, undefined, "1", null]) {
    it(`throws for the time ${nowMs} and leaves the state unchanged`, () => {
      const conn = readyConnection();
      const before = stateKey(conn.machine);
      expect(() => conn.machine.handle({ type: "close" }, nowMs as number)).toThrow();
      expect(stateKey(conn.machine)).toEqual(before);
      expect(conn.pollAll()).toEqual([]);
    });
  }
  it("treats a time in the past as the previous time", () => {
    const back = connectionIn("ready");
    back.tickAt(1_000);
    back.machine.handle({ type: "throttle", throttleMs: 10 }, 400);
    const same = connectionIn("ready");
    same.tickAt(1_000);
    same.machine.handle({ type: "throttle", throttleMs: 10 }, 1_000);
    expect(stateKey(back.machine)).toEqual(stateKey(same.machine));
    expect(back.machine.deadlineMs).toBe(1_010);
  });
  it("behaves the same if all times are shifted by a constant", () => {
    const shifted = (byMs: number) => {
      const { machine } = new Harness(SESSION.options);
      return SESSION.calls.map(({ input, nowMs }) => {
        const result = machine.handle(input, nowMs + byMs);
        const { deadlineMs } = machine;
        const effects = pollAll(machine);
        const times = JSON.stringify(
          [result, effects],
          (name, value) => /untilMs/i.test(name) && value !== null ? value - byMs : value,
        );
        return [times, deadlineMs === undefined ? null : deadlineMs - byMs];
      });
    };
    const here = shifted(0);
    for (const byMs of [1, -5_000, 10 ** 12]) expect(shifted(byMs)).toEqual(here);
  });
  it("accepts the largest safe integer as a time, and nothing above it", () => {
    const conn = new Harness({
      reconnectBackoffMs: 0,
      redirector: () => ({ type: "reject", message: "no" }),
    });
    for (let i = 0; i < 3; i++) conn.step({ type: "connect", asap: true }, Number.MAX_SAFE_INTEGER);
    expect(conn.machine.deadlineMs ?? Infinity).toBeGreaterThan(Number.MAX_SAFE_INTEGER);
    expect(() => conn.tickAt(Number.MAX_SAFE_INTEGER + 1)).toThrow(RangeError);
  });
  it("accepts negative times", () => {
    const conn = new Harness(NO_JITTER);
    conn.now = -1_000;
    conn.step({ type: "connect" }, -1_000);
    expect(conn.machine.deadlineMs).toBe(9_000);
  });
});

describe("Connection input order", () => {
  it("applies an input before a timer with the same deadline", () => {
    const conn = connectionIn("tcp");
    conn.now = 5_000;
    expect(effectTypes(conn.opened())).toEqual(["write", "tcp>negotiating"]);
    const late = connectionIn("negotiating");
    late.now = 30_000;
    expect(effectTypes(late.replyVersions())).toEqual(["negotiating>ready", "ready"]);
  });
  it("starts the backoff from the current time if a timeout is handled late", () => {
    const conn = connectionIn("ready", { connectionsMaxIdleMs: 540_000 });
    conn.send(1);
    conn.pollAll();
    expect(effectTypes(conn.tickAt(30_999))).toEqual([
      "abort",
      "ready>backoff",
      "requestFailed",
      "disconnected",
      "hint",
    ]);
    expect(conn.machine.deadlineMs).toBe(31_049);
  });
});

describe("Connection deadline", () => {
  it("is always in the future after an input", () => {
    const { machine } = new Harness(SESSION.options);
    for (const { input, nowMs } of SESSION.calls) {
      machine.handle(input, nowMs);
      expect(machine.deadlineMs ?? Infinity).toBeGreaterThan(nowMs);
    }
  });
  it("fails a request with a timeout of zero or less in the same call", () => {
    const conn = readyConnection({ ...NO_JITTER });
    expect(conn.send(1, { timeoutMs: 0 })).toEqual({ ok: true, correlationId: 1 });
    expect(effectTypes(conn.pollAll())).toEqual(
      ["abort", "ready>backoff", "requestFailed", "disconnected", "hint"],
    );
    expect(conn.lastEvent("requestFailed")).toMatchObject({ id: 1, sent: "no", timedOut: true });
    const negative = readyConnection({ ...NO_JITTER });
    negative.send(1, { timeoutMs: -5 });
    expect(negative.machine.deadlineMs).toBe(50);
  });
  it("is not affected by an early tick", () => {
    for (
      const state of ["tcp", "tls", "sasl", "negotiating", "ready", "draining", "backoff"] as const
    ) {
      const conn = connectionIn(state);
      const before = conn.stateWithoutClock;
      expect(conn.tickAt(conn.machine.deadlineMs! - 1)).toEqual([]);
      expect(conn.stateWithoutClock).toBe(before);
    }
  });
  it("disappears after at most three ticks if the broker is silent", () => {
    for (
      const state of [
        "redirecting",
        "resolving",
        "tcp",
        "tls",
        "sasl",
        "negotiating",
        "ready",
        "draining",
        "backoff",
      ] as const
    ) {
      const conn = connectionIn(state);
      let ticks = 0;
      while (conn.machine.deadlineMs !== undefined && ticks < 9) {
        conn.tickAtDeadline();
        ticks++;
      }
      expect(ticks).toBeLessThan(4);
      expect(["idle", "closed"]).toContain(conn.state);
    }
  });
});

describe("Connection effects", () => {
  it("are numbered consecutively across attempts", () => {
    const { machine } = new Harness(SESSION.options);
    const numbers: number[] = [];
    for (const { input, nowMs } of SESSION.calls) {
      machine.handle(input, nowMs);
      for (let effect; (effect = machine.poll());) numbers.push(effect.seq);
    }
    expect(numbers).toEqual(numbers.map((_, i) => i));
  });
  it("accumulate in order if they are not polled", () => {
    const conn = new Harness(NO_JITTER);
    conn.handle({ type: "connect" });
    conn.handle({ type: "resolved", attempt: 1, addresses: ["10.0.0.1"] });
    conn.handle({ type: "opened", attempt: 1, remote: "10.0.0.1:9092" });
    expect(effectTypes(conn.pollAll())).toEqual([
      "resolve",
      "idle>resolving",
      "open",
      "resolving>tcp",
      "write",
      "tcp>negotiating",
    ]);
  });
  it("are plain objects without functions or undefined values", () => {
    const { machine } = new Harness(SESSION.options);
    for (const { input, nowMs } of SESSION.calls) {
      machine.handle(input, nowMs);
      for (let effect; (effect = machine.poll());) {
        expect(Object.getPrototypeOf(effect)).toBe(Object.prototype);
        for (const value of Object.values(effect)) {
          expect(typeof value).not.toMatch(/function|undefined/);
        }
      }
    }
  });
});

describe("Connection input validation", () => {
  const INVALID_INPUTS: readonly (readonly [string, unknown])[] = [
    ["null", null],
    ["undefined", undefined],
    ["a string", "connect"],
    ["no type", {}],
    ["an unknown type", { type: "explode" }],
    ["toString", { type: "toString" }],
    ["constructor", { type: "constructor" }],
    ["__proto__", { type: "__proto__" }],
    ["connect with asap as a string", { type: "connect", asap: "yes" }],
    ["send without id", {
      type: "send",
      apiKey: 3,
      apiVersion: 1,
      flexible: false,
      body: new Uint8Array(0),
    }],
    ["send with id NaN", { ...validSend(), id: NaN }],
    ["send with body as an array", { ...validSend(), body: [1] }],
    ["send with body as a DataView", { ...validSend(), body: new DataView(new ArrayBuffer(1)) }],
    ["send with body of 16 bits", { ...validSend(), body: new Uint16Array(1) }],
    ["send with flexible missing", { ...validSend(), flexible: undefined }],
    ["send with timeout Infinity", { ...validSend(), timeoutMs: Infinity }],
    ["send with timeout null", { ...validSend(), timeoutMs: null }],
    ["send with expectResponse 0", { ...validSend(), expectResponse: 0 }],
    ["drain with timeout NaN", { type: "drain", timeoutMs: NaN }],
    ["reset without reason", { type: "reset" }],
    ["fail without detail", { type: "fail", id: 1 }],
    ["fail with a mismatch that is not a boolean", {
      type: "fail",
      id: 1,
      detail: "",
      mismatch: 1,
    }],
    ["throttle with a string", { type: "throttle", throttleMs: "5" }],
    ["throttle with Infinity", { type: "throttle", throttleMs: Infinity }],
    ["retarget with port 0", { type: "retarget", host: "b2", port: 0 }],
    ["retarget with port 65536", { type: "retarget", host: "b2", port: 65_536 }],
    ["retarget without port", { type: "retarget", host: "b2" }],
    ["retarget with rack as a number", { type: "retarget", host: "b2", port: 1, rack: 7 }],
    ["received without attempt", { type: "received", bytes: new Uint8Array(1) }],
    ["received with attempt as a string", {
      type: "received",
      attempt: "1",
      bytes: new Uint8Array(1),
    }],
    ["received with bytes as a string", { type: "received", attempt: 1, bytes: "x" }],
    ["received with bytes of 16 bits", { type: "received", attempt: 1, bytes: new Uint16Array(1) }],
    ["received with an ArrayBuffer", { type: "received", attempt: 1, bytes: new ArrayBuffer(1) }],
    ["resolved with addresses as a string", {
      type: "resolved",
      attempt: 1,
      addresses: "10.0.0.1",
    }],
    ["resolved with an address null", { type: "resolved", attempt: 1, addresses: [null] }],
    ["resolveFailed without code", { type: "resolveFailed", attempt: 1 }],
    ["opened without remote", { type: "opened", attempt: 1 }],
    ["openFailed without code", { type: "openFailed", attempt: 1 }],
    ["secureFailed with code as a number", { type: "secureFailed", attempt: 1, code: 5 }],
    ["saslToken without token", { type: "saslToken", attempt: 1, round: 0 }],
    ["saslFailed without message", { type: "saslFailed", attempt: 1, round: 0 }],
    ["flushed without number", { type: "flushed", attempt: 1 }],
    ["peerClosed with code as a number", { type: "peerClosed", attempt: 1, code: 5 }],
    ["redirectFailed without message", { type: "redirectFailed", attempt: 1 }],
  ];
  for (const [what, input] of INVALID_INPUTS) {
    it(`throws a TypeError and leaves the state unchanged for: ${what}`, () => {
      const conn = readyConnection();
      const before = stateKey(conn.machine);
      expect(() => conn.machine.handle(input as ConnectionInput, 99)).toThrow(TypeError);
      expect(stateKey(conn.machine)).toEqual(before);
      expect(conn.pollAll()).toEqual([]);
    });
  }
  const NUMBERS: readonly object[] = [
    { apiVersion: 1.5 },
    { apiKey: 3.5 },
    { apiVersion: 40_000 },
    { apiKey: -1 },
  ];
  for (const numbers of NUMBERS) {
    it(`does not accept a send with ${JSON.stringify(numbers)}`, () => {
      const conn = readyConnection();
      conn.tickAt(99);
      const before = stateKey(conn.machine);
      let ok = false;
      try {
        ({ ok } = conn.machine.handle({ ...validSend(), ...numbers } as ConnectionInput, 99));
      } catch (error) {
        expect(error).toBeInstanceOf(TypeError);
      }
      expect(ok).toBe(false);
      expect(stateKey(conn.machine)).toEqual(before);
    });
  }
  it("names the invalid field without revealing a SASL token", () => {
    const input = { type: "saslToken", attempt: 1, round: 0, token: "secret" };
    expect(() => new Harness().handle(input as never))
      .toThrow('Invalid token in the "saslToken" input: expected a Uint8Array, found a string');
  });
  it("throws for an unknown input even after closing", () => {
    const conn = connectionIn("closed");
    expect(() => conn.machine.handle({ type: "explode" } as never, 0)).toThrow(TypeError);
  });
  it("never rejects a report or a tick", () => {
    for (const state of ["idle", "tcp", "ready", "closed"] as const) {
      const conn = connectionIn(state);
      const attempt = state === "idle" || state === "closed" ? 1 : conn.attempt;
      expect(conn.handle({ type: "secured", attempt })).toEqual({ ok: true });
      expect(conn.handle({ type: "tick" })).toEqual({ ok: true });
    }
  });
  it("never throws for arbitrary bytes from the broker", () => {
    fc.assert(
      fc.property(
        fc.constantFrom("sasl", "negotiating", "ready", "draining" as const),
        fc.array(fc.uint8Array({ maxLength: 40 }), { maxLength: 4 }),
        fc.boolean(),
        (state, chunks, framed) => {
          const conn = connectionIn(state as "ready");
          for (const chunk of chunks) {
            conn.receive(framed ? concat(sizePrefix(chunk.length), chunk) : chunk);
          }
          expect(conn.machine.deadlineMs ?? Infinity).toBeGreaterThan(conn.now);
        },
      ),
      { numRuns: 100 },
    );
  });
  it("never throws for arbitrary responses to ApiVersions and SASL requests", () => {
    fc.assert(
      fc.property(
        fc.constantFrom("versions", "handshake", "authenticate", "raw", "reauthentication"),
        fc.uint8Array({ maxLength: 60 }),
        (step, body) => {
          const conn = waitingFor(step);
          const id = new DataView(conn.lastAction("write").bytes.buffer).getInt32(8);
          conn.receive(responseFrame(id, [...body]));
          while (conn.machine.deadlineMs !== undefined) conn.tickAtDeadline();
          expect(["idle", "closed"]).toContain(conn.state);
        },
      ),
      { numRuns: 200 },
    );
  });
});

function validSend(): object {
  return {
    type: "send",
    id: 1,
    apiKey: 3,
    apiVersion: 1,
    flexible: false,
    body: new Uint8Array(0),
  };
}

/** Returns a connection that is waiting for the response to one of its own requests. */
function waitingFor(step: string): Harness {
  if (step === "versions") return connectionIn("negotiating");
  if (step === "reauthentication") {
    const conn = plainConnection({ ...NO_JITTER, connectionsMaxIdleMs: 50_000 }, 10_000n);
    conn.tickAt(9_500);
    return conn;
  }
  if (step === "authenticate") return saslConnection({ ...NO_JITTER, ...PLAIN });
  const conn = connectionIn("tcp", SCRAM);
  conn.opened();
  conn.replyVersions({ 17: { min: 0, max: step === "raw" ? 0 : 1 }, 36: { min: 0, max: 2 } });
  if (step === "raw") {
    conn.replyHandshake(0, ["SCRAM-SHA-256"]);
    conn.report("saslToken", { round: 0, token: new Uint8Array(9) });
  }
  return conn;
}

describe("Connection randomness", () => {
  it("produces the same effects and state for the same seed and inputs", () => {
    expect(replay()).toEqual(replay());
  });
  it("produces different backoffs for different seeds", () => {
    const waits = new Set(Array.from({ length: 20 }, (_, seed) => {
      const conn = connectionIn("resolving", {
        seed,
        reconnectBackoffMaxMs: 100_000,
        reconnectBackoffMs: 10_000,
      });
      conn.report("resolveFailed", { code: "ENOTFOUND" });
      return conn.lastEvent("disconnected").backoffUntilMs;
    }));
    expect(waits.size).toBeGreaterThan(15);
  });
  it("draws no random number if the backoff and timeouts are fixed", () => {
    const draws = (options: Partial<ConnectionOptions>) => {
      const conn = new Harness(options);
      const before = randomState(conn);
      conn.step({ type: "connect" });
      conn.report("resolveFailed", { code: "ENOTFOUND" });
      return randomState(conn) !== before;
    };
    expect(draws(NO_JITTER)).toBe(false);
    expect(draws({})).toBe(true);
  });
});

function randomState(conn: Harness): number {
  return conn.machine["engine"].random.state;
}

describe("Connection after closing", () => {
  it("emits no effects and sets no timers", () => {
    for (
      const state of [
        "idle",
        "backoff",
        "tcp",
        "tls",
        "sasl",
        "negotiating",
        "ready",
        "draining",
      ] as const
    ) {
      const conn = connectionIn(state);
      const attempt = state === "idle" ? 1 : conn.attempt;
      conn.step({ type: "close" });
      for (const input of AFTERWARDS) {
        conn.handle("attempt" in input ? { ...input, attempt } : input, conn.now + 1_000);
        expect(conn.machine.deadlineMs).toBeUndefined();
      }
      expect(conn.pollAll()).toEqual([]);
      expect(conn.state).toBe("closed");
    }
  });
  const AFTERWARDS: readonly ConnectionInput[] = [
    { type: "tick" },
    { type: "connect", asap: true },
    { type: "throttle", throttleMs: 9 },
    { type: "retarget", host: "b2", port: 1 },
    { type: "reset", reason: "x" },
    { type: "opened", attempt: 1, remote: "r" },
    { type: "received", attempt: 1, bytes: responseFrame(1) },
    { type: "flushed", attempt: 1, writeSeq: 0 },
    { type: "peerClosed", attempt: 1 },
    { type: "drain" },
    { type: "close" },
  ];
});

describe("Connection copied with cloneMachine", () => {
  it("continues identically if it is cloned after every input", () => {
    expect(replay(cloneMachine)).toEqual(replay());
  });
  it("keeps pending writes and a partly received frame", () => {
    const conn = readyConnection();
    conn.send(1, { body: new Uint8Array([1, 2, 255]) });
    conn.handle({ type: "received", attempt: 1, bytes: concat(sizePrefix(9), [0, 0]) });
    conn.machine = cloneMachine(conn.machine);
    const [write] = conn.pollAll();
    expect(write).toMatchObject({ type: "write" });
    expect([...(write as { bytes: Uint8Array }).bytes.slice(-3)]).toEqual([1, 2, 255]);
    expect(effectTypes(conn.receive(new Uint8Array([0, 1, 1, 2, 3, 4, 5])))).toEqual(["response"]);
  });
});

describe("Connection after a stall", () => {
  const stalled = (options: Partial<ConnectionOptions> = {}) => inFlight(1, options);
  it("postpones a request timeout by 50 ms if the tick is a second late", () => {
    const conn = stalled();
    expect(withoutSeq(conn.tickAt(31_000))).toEqual([{ type: "stalled", gapMs: 1_000 }]);
    expect(conn.machine.deadlineMs).toBe(31_050);
    expect(conn.tickAt(31_049)).toEqual([]);
    expect(effectTypes(conn.respond(1))).toEqual(["response"]);
    expect(conn.state).toBe("ready");
  });
  it("fires the postponed timeouts when the grace period ends", () => {
    const conn = stalled();
    conn.tickAt(31_000);
    expect(effectTypes(conn.tickAt(31_050))).toEqual([
      "abort",
      "ready>backoff",
      "requestFailed",
      "disconnected",
      "hint",
    ]);
  });
  it("grants no grace period if the tick is less than a second late", () => {
    expect(effectTypes(stalled().tickAt(30_999))).not.toContain("stalled");
  });
  it("delivers a response that arrives with the late input", () => {
    const conn = stalled();
    conn.now = 50_000;
    expect(effectTypes(conn.respond(1))).toEqual(["stalled", "response"]);
  });
  it("grants no second grace period until a tick has been on time", () => {
    const conn = stalled({ requestTimeoutMs: 10_000 });
    conn.tickAt(11_000);
    expect(effectTypes(conn.tickAt(12_050))).toContain("disconnected");
    expect(conn.allOf("stalled").length).toBe(1);
  });
  it("grants another grace period after a tick that was on time", () => {
    const conn = stalled({ requestTimeoutMs: 10_000 });
    conn.tickAt(11_000);
    conn.respond(1);
    conn.tickAt(11_050); // This tick is on time.
    conn.send(2);
    conn.pollAll();
    expect(effectTypes(conn.tickAt(30_000))).toEqual(["stalled"]);
    expect(conn.allOf("stalled").length).toBe(2);
  });
  it("postpones the idle and drain timeouts", () => {
    const idle = readyConnection({ ...NO_JITTER, connectionsMaxIdleMs: 100 });
    expect(effectTypes(idle.tickAt(1_100))).toEqual(["stalled"]);
    expect(effectTypes(idle.tickAt(1_150))).toEqual(["close", "ready>idle", "disconnected"]);
    const drain = stalled();
    drain.step({ type: "drain", timeoutMs: 100 });
    expect(effectTypes(drain.tickAt(1_100))).toEqual(["stalled"]);
    expect(effectTypes(drain.respond(1))).toEqual([
      "response",
      "close",
      "draining>closed",
      "drained",
      "closed",
    ]);
  });
  it("does not postpone the connect timeout, the setup timeout or the backoff", () => {
    for (const state of ["resolving", "tcp", "backoff"] as const) {
      const conn = connectionIn(state, {});
      const types = effectTypes(conn.tickAt(100_000));
      expect(types[0]).toBe("stalled");
      expect(types.length).toBeGreaterThan(1);
    }
  });
  it("fails a request after its timeout plus the throttle time and one grace period", () => {
    const conn = stalled();
    conn.step({ type: "throttle", throttleMs: 500 });
    conn.tickAt(31_500);
    conn.tickAt(31_550);
    expect(conn.lastEvent("requestFailed")).toMatchObject({ id: 1, timedOut: true });
  });
});
