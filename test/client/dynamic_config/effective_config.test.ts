import { describe, expect, it } from "vitest";
import { stateKey } from "../../support/machine_state.ts";
import type { StaticConfig } from "../../../codec/client/dynamic_config/mod.ts";
import {
  ACKS_0,
  applied,
  GATE_OPENED,
  Harness,
  HEARTBEAT,
  ignored,
  LOCKED,
  MANAGED,
  rejected,
  REJOIN,
  SESSION,
  startActive,
  startProbing,
  STATIC,
  times,
  type Values,
} from "./harness.ts";

/** Sends the first response and returns its effects, except for the opening of the gate. */
function respondOnce(
  role: "producer" | "consumer",
  client: Values,
  defaults: Values = {},
  config: StaticConfig = STATIC,
): { readonly effects: object[]; readonly harness: Harness } {
  const harness = startProbing(role, config);
  const effects = harness.respond(client, defaults)
    .filter((effect) => JSON.stringify(effect) !== JSON.stringify(GATE_OPENED));
  return { effects, harness };
}

describe("DynamicConfig with a first response", () => {
  it("applies acks=0 from the default and warns", () => {
    const { effects, harness } = respondOnce("producer", {}, { acks: 0 });
    expect(effects).toEqual([applied(["acks", 1, 0, "default"]), ACKS_0]);
    expect(harness.effective).toEqual({ acks: 0 });
  });
  it("prefers the client ID's acks to the default", () => {
    const { effects } = respondOnce("producer", { acks: "all" }, { acks: 0 });
    expect(effects).toEqual([applied(["acks", 1, -1, "client"])]);
  });
  it("ignores acks=1 for an idempotent producer", () => {
    const { effects, harness } = respondOnce("producer", { acks: 1 }, {}, LOCKED);
    expect(effects).toEqual([ignored("acks", "locked")]);
    expect(harness.effective).toEqual({ acks: -1 });
  });
  it("ignores an invalid acks and keeps the current value", () => {
    const { effects, harness } = respondOnce("producer", { acks: 2 });
    expect(effects).toEqual([ignored("acks", "parse")]);
    expect(harness.effective).toEqual({ acks: 1 });
    const later = startActive("producer", { acks: 0 });
    expect(later.respondNext({ acks: 2 })).toEqual([ignored("acks", "parse")]);
    expect(later.effective).toEqual({ acks: 0 });
  });
  it("applies a session timeout and requests a rejoin", () => {
    const { effects, harness } = respondOnce("consumer", times(10_000));
    expect(effects).toEqual([applied([SESSION, 45_000, 10_000, "client"]), REJOIN]);
    expect(harness.effective).toEqual(times(10_000, 3_000));
  });
  it("rejects a session timeout equal to the heartbeat interval", () => {
    const { effects, harness } = respondOnce("consumer", times(3_000));
    expect(effects).toEqual([rejected("heartbeat-not-below-session", 3_000, 3_000)]);
    expect(harness.effective).toEqual(times(45_000, 3_000));
  });
  it("rejects a heartbeat interval equal to the session timeout", () => {
    const { effects } = respondOnce("consumer", times(undefined, 45_000));
    expect(effects).toEqual([rejected("heartbeat-not-below-session", 45_000, 45_000)]);
  });
  it("applies and later reverts a heartbeat interval without a rejoin", () => {
    const { effects, harness } = respondOnce("consumer", times(undefined, 5_000));
    expect(effects).toEqual([applied([HEARTBEAT, 3_000, 5_000, "client"])]);
    expect(harness.respondNext({})).toEqual([applied([HEARTBEAT, 5_000, 3_000, "static"])]);
  });
  it("rejects the same invalid timeouts only once", () => {
    const { effects, harness } = respondOnce("consumer", times(10_000, 20_000));
    expect(effects).toEqual([rejected("heartbeat-not-below-session", 10_000, 20_000)]);
    expect(harness.respondNext(times(10_000, 20_000))).toEqual([]);
  });
});

describe("DynamicConfig keys", () => {
  it("applies acks only to producers and the timeouts only to consumers", () => {
    const all = { acks: 0, ...times(10_000, 1_000) };
    expect(respondOnce("producer", all).effects).toEqual([
      applied(["acks", 1, 0, "client"]),
      ACKS_0,
    ]);
    expect(respondOnce("consumer", all).effects).toEqual([
      applied([SESSION, 45_000, 10_000, "client"], [HEARTBEAT, 3_000, 1_000, "client"]),
      REJOIN,
    ]);
  });
  it("does not re-evaluate a response in which only the other role's keys changed", () => {
    const harness = startActive("consumer", { acks: 0, ...times(3_000) });
    expect(harness.respondNext({ acks: 1, ...times(3_000) })).toEqual([]);
  });
  it("does not enforce the broker's session timeout limits", () => {
    expect(respondOnce("consumer", times(2, 1)).harness.effective).toEqual(times(2, 1));
    expect(respondOnce("consumer", times(2_147_483_647, 2_147_483_646)).harness.effective)
      .toEqual(times(2_147_483_647, 2_147_483_646));
  });
});

describe("DynamicConfig precedence", () => {
  const entry = (name: string, source: number, value: string | null = `${source}000`) => ({
    name,
    value,
    isSensitive: false,
    source,
  });
  it("prefers the client ID's value to the default in either order", () => {
    for (const sources of [[7, 8], [8, 7]]) {
      const harness = startProbing("consumer");
      harness.respondEntries(sources.map((source) => entry(SESSION, source)));
      expect(harness.emitted("applied")[0]?.changes).toEqual(
        [{ key: SESSION, oldValue: 45_000, newValue: 7_000, source: "client" }],
      );
    }
  });
  it("resolves the precedence of each key separately", () => {
    const { effects } = respondOnce("consumer", times(10_000), times(20_000, 4_000));
    expect(effects).toEqual([
      applied([SESSION, 45_000, 10_000, "client"], [HEARTBEAT, 3_000, 4_000, "default"]),
      REJOIN,
    ]);
  });
  it("uses the default if the client ID's value is null", () => {
    const { effects } = respondOnce("consumer", { [SESSION]: null }, times(20_000));
    expect(effects).toEqual([
      ignored(SESSION, "null"),
      applied([SESSION, 45_000, 20_000, "default"]),
      REJOIN,
    ]);
  });
  it("uses the first of two entries from the same source", () => {
    const harness = startProbing("consumer");
    harness.respondEntries([entry(SESSION, 8, "20000"), entry(SESSION, 8, "30000")]);
    expect(harness.effective).toEqual(times(20_000, 3_000));
  });
  it("ignores entries whose source is not a client config", () => {
    for (const source of [-1, 0, 1, 4, 5, 6, 9, 127]) {
      const harness = startProbing("consumer");
      expect(harness.respondEntries([entry(SESSION, source, "20000")])).toEqual(
        [ignored(SESSION, "source"), GATE_OPENED],
      );
      expect(harness.effective).toEqual(times(45_000, 3_000));
    }
  });
  it("emits nothing if only the source of a value changes", () => {
    const harness = startActive("producer", { acks: 0 });
    expect(harness.respondNext({}, { acks: 0 })).toEqual([]);
  });
});

describe("DynamicConfig response evaluation", () => {
  it("reports unknown, sensitive and null entries as ignored", () => {
    const harness = startProbing("producer");
    expect(harness.respondEntries([
      { name: "linger.ms", value: "5", isSensitive: false, source: 7 },
      { name: "acks", value: "0", isSensitive: true, source: 7 },
      { name: SESSION, value: null, isSensitive: false, source: 8 },
    ])).toEqual([
      ignored("linger.ms", "unknown"),
      ignored("acks", "sensitive"),
      ignored(SESSION, "null"),
    ]);
  });
  it("reports an ignored entry only if the previous response did not contain it", () => {
    const harness = startActive("producer", { "linger.ms": 5 });
    expect(harness.respondNext({ "linger.ms": 6 })).toEqual([]);
    expect(harness.respondNext({ "linger.ms": 6, acks: null })).toEqual([ignored("acks", "null")]);
    expect(harness.respondNext({ acks: 0 })).toEqual([applied(["acks", 1, 0, "client"]), ACKS_0]);
    expect(harness.respondNext({ acks: 0, "linger.ms": 6 })).toEqual([
      ignored("linger.ms", "unknown"),
    ]);
  });
  it("reports at most 100 ignored keys and truncates names longer than 99 characters", () => {
    const many = Object.fromEntries(Array.from({ length: 5_000 }, (_, i) => [`key.${i}`, i]));
    const harness = startProbing("producer");
    expect(harness.respond(many)).toHaveLength(100);
    const long = startActive("producer", { ["k".repeat(100)]: 1, ["n".repeat(99)]: 1 });
    expect(long.emitted("ignored").map(({ key }) => key)).toEqual(
      [`${"k".repeat(12)}…`, "n".repeat(99)],
    );
  });
  it("emits nothing for a repeated response and schedules the next request", () => {
    const harness = startActive("producer", { acks: 0 });
    const before = harness.machine.deadlineMs!;
    expect(harness.respondNext({ acks: 0 })).toEqual([]);
    expect(harness.machine.deadlineMs!).toBeGreaterThan(before + 260_000);
  });
  it("returns a missing key to its static value", () => {
    const harness = startActive("producer", { acks: "all" });
    expect(harness.respondNext({})).toEqual([applied(["acks", -1, 1, "static"])]);
    const consumer = startActive("consumer", times(10_000, 1_000));
    expect(consumer.respondNext(times(10_000))).toEqual([
      applied([HEARTBEAT, 1_000, 3_000, "static"]),
    ]);
    expect(consumer.respondNext({})).toEqual([
      applied([SESSION, 10_000, 45_000, "static"]),
      REJOIN,
    ]);
  });
  it("emits nothing for values that are already in effect", () => {
    expect(respondOnce("producer", { acks: 1 }).effects).toEqual([]);
    expect(respondOnce("producer", {}).effects).toEqual([]);
    expect(respondOnce("consumer", times(45_000, 3_000)).effects).toEqual([]);
    expect(respondOnce("producer", { acks: "all" }, {}, LOCKED).effects).toEqual([]);
  });
  it("rejects both timeouts if one cannot be parsed", () => {
    expect(respondOnce("consumer", times("10s", 1_000)).effects).toEqual([
      rejected("parse", "10s", 1_000),
    ]);
    expect(respondOnce("consumer", times(10_000, "")).effects).toEqual([
      rejected("parse", 10_000, ""),
    ]);
    const long = respondOnce("consumer", times("9".repeat(500)));
    expect(long.effects).toEqual([rejected("parse", `${"9".repeat(12)}…`, 3_000)]);
  });
  it("rejects a heartbeat interval that is not positive", () => {
    expect(respondOnce("consumer", times(10_000, 0)).effects)
      .toEqual([rejected("heartbeat-not-positive", 10_000, 0)]);
    expect(respondOnce("consumer", times(-5, -9)).effects)
      .toEqual([rejected("heartbeat-not-positive", -5, -9)]);
    expect(respondOnce("consumer", times(2, 1)).effects).toHaveLength(2);
  });
});

describe("DynamicConfig acks lock", () => {
  const config = (effective: boolean, explicit: boolean): StaticConfig => ({
    ...STATIC,
    acks: -1,
    acksLocked: { effective, explicit },
  });
  const ROWS = [
    ["effective", true, false, true],
    ["effective", false, true, false],
    ["explicit", true, false, false],
    ["explicit", false, true, true],
  ] as const;
  for (const [acksLock, effective, explicit, locks] of ROWS) {
    it(`${locks ? "ignores" : "applies"} acks with acksLock=${acksLock}, effective=${effective} and explicit=${explicit}`, () => {
      const harness = startProbing("producer", config(effective, explicit), { acksLock });
      expect(harness.respond({ acks: 1 })).toEqual(
        locks ? [ignored("acks", "locked")] : [applied(["acks", -1, 1, "client"])],
      );
    });
  }
  it("uses the effective flag by default", () => {
    expect(startActive("producer", { acks: 0 }, config(true, false)).effective).toEqual({
      acks: -1,
    });
    expect(startActive("producer", { acks: 0 }, config(false, true)).effective).toEqual({
      acks: 0,
    });
  });
  it("accepts acks=all while locked", () => {
    for (const acks of ["all", "-1", "ALL"]) {
      expect(respondOnce("producer", { acks }, {}, LOCKED).effects).toEqual([]);
    }
  });
  it("reports a locked value once per change", () => {
    const harness = startActive("producer", { acks: 1 }, LOCKED);
    expect(harness.respondNext({ acks: 1 })).toEqual([]);
    expect(harness.respondNext({ acks: 0 })).toEqual([ignored("acks", "locked")]);
  });
  it("throws if the static acks of a producer conflicts with the lock", () => {
    const harness = new Harness();
    const before = stateKey(harness.machine);
    expect(() => harness.start("producer", { ...LOCKED, acks: 1 })).toThrow(
      new RangeError("Invalid acks 1: it must be -1 (all) when acksLocked is set"),
    );
    expect(stateKey(harness.machine)).toEqual(before);
    expect(harness.start("consumer", { ...LOCKED, acks: 1 })).toEqual([]);
  });
});

describe("DynamicConfig consumer timeouts", () => {
  it("applies the session timeout and heartbeat interval together or not at all", () => {
    const harness = startActive("consumer", times(10_000, 1_000));
    expect(harness.emitted("applied").map(({ changes }) => changes.length)).toEqual([2]);
    expect(harness.respondNext(times(500, 1_000))).toEqual(
      [rejected("heartbeat-not-below-session", 500, 1_000)],
    );
    expect(harness.effective).toEqual(times(10_000, 1_000));
    expect(harness.respondNext(times(500, 499))).toEqual([
      applied([SESSION, 10_000, 500, "client"], [HEARTBEAT, 1_000, 499, "client"]),
      REJOIN,
    ]);
  });
  for (const [session, heartbeat] of [[3_000, 3_000], [3_000, 4_000], [3_000, 0], [3_000, -1]]) {
    it(`throws for a static session timeout of ${session} with a heartbeat interval of ${heartbeat}`, () => {
      const harness = new Harness();
      const before = stateKey(harness.machine);
      const config = {
        ...STATIC,
        sessionTimeoutMs: session!,
        heartbeatIntervalMs: heartbeat!,
      };
      expect(() => harness.start("consumer", config)).toThrow(
        new RangeError(
          `Invalid heartbeatIntervalMs ${heartbeat}: it must be positive and less than ` +
            `sessionTimeoutMs (${session})`,
        ),
      );
      expect(stateKey(harness.machine)).toEqual(before);
      expect(harness.start("consumer")).toEqual([]);
      expect(new Harness().start("producer", config)).toEqual([]);
    });
  }
});

describe("DynamicConfig value parsing", () => {
  const ACKS: readonly (readonly [string, number | undefined])[] = [
    ["all", -1],
    ["All", -1],
    ["\tALL\n", -1],
    ["-1", -1],
    ["0", 0],
    [" 1 ", 1],
    ["+1", undefined],
    ["01", undefined],
    ["-0", undefined],
    ["1.0", undefined],
    ["2", undefined],
    ["-2", undefined],
    ["", undefined],
    ["a ll", undefined],
    ["all,1", undefined],
    ["none", undefined],
  ];
  for (const [text, acks] of ACKS) {
    it(`parses acks ${JSON.stringify(text)} as ${acks ?? "invalid"}`, () => {
      const harness = startProbing("producer", { ...STATIC, acks: acks === 1 ? 0 : 1 });
      const effects = harness.respond({ acks: text });
      if (acks === undefined) expect(effects).toEqual([ignored("acks", "parse")]);
      else expect(harness.effective).toEqual({ acks });
    });
  }
  const NUMBERS: readonly (readonly [string, number | undefined])[] = [
    ["10000", 10_000],
    ["+10000", 10_000],
    ["0010000", 10_000],
    [`${"0".repeat(300)}10000`, 10_000],
    ["2147483647", 2_147_483_647],
    ["2147483648", undefined],
    ["-2147483649", undefined],
    ["4294967296", undefined],
    ["9".repeat(400), undefined],
    ["10000.0", undefined],
    ["1e4", undefined],
    ["0x2710", undefined],
    ["10_000", undefined],
    ["10,000", undefined],
    ["", undefined],
    [" ", undefined],
    [" 10000", undefined],
    ["10000\n", undefined],
    ["+", undefined],
    ["--1", undefined],
    ["١٠٠٠٠", undefined],
    ["１００００", undefined],
    ["NaN", undefined],
    ["Infinity", undefined],
  ];
  for (const [text, session] of NUMBERS) {
    const shown = text.length > 20 ? `${text.length} characters` : JSON.stringify(text);
    it(`parses session.timeout.ms ${shown} as ${session ?? "invalid"}`, () => {
      const harness = startProbing("consumer");
      const effects = harness.respond(times(text));
      if (session !== undefined) expect(harness.effective).toEqual(times(session, 3_000));
      else expect(effects).toMatchObject([{ type: "rejected", reason: "parse" }, GATE_OPENED]);
    });
  }
  it("parses -0 as 0", () => {
    const harness = startActive("consumer", times("10000", "-0"));
    expect(harness.emitted("rejected")).toEqual([
      { seq: 1, ...rejected("heartbeat-not-positive", 10_000, 0) },
    ]);
  });
  it("treats different spellings of a value as equal", () => {
    const harness = startActive("producer", { acks: "all" });
    expect(harness.respondNext({ acks: " -1" })).toEqual([]);
  });
});

describe("DynamicConfig after a rejected response", () => {
  it("evaluates each response that differs from the previous one", () => {
    const harness = startActive("consumer", times(3_000));
    expect(harness.respondNext(times(3_000, 4_000))).toHaveLength(1);
    expect(harness.respondNext(times(3_000, 4_000))).toEqual([]);
    expect(harness.respondNext(times(3_000))).toHaveLength(1);
    expect(harness.emitted("rejected")).toHaveLength(3);
    expect(harness.effective).toEqual(times(45_000, 3_000));
  });
  it("does not report the rejection again after an error response", () => {
    const harness = startActive("consumer", times(3_000));
    harness.tickAtDeadline();
    harness.respondError(31);
    expect(harness.respondNext(times(3_000))).toEqual([]);
  });
});

describe("DynamicConfig with acks=0", () => {
  it("warns each time acks changes to 0", () => {
    const harness = startActive("producer", { acks: 0 });
    expect(harness.respondNext({}, { acks: 0 })).toEqual([]);
    expect(harness.respondNext({ acks: 1 })).toEqual([applied(["acks", 0, 1, "client"])]);
    expect(harness.respondNext({ acks: 0 })).toEqual([applied(["acks", 1, 0, "client"]), ACKS_0]);
  });
  it("does not warn about a static acks of 0", () => {
    const harness = startActive("producer", {}, { ...STATIC, acks: 0 });
    expect(harness.emitted("warning")).toEqual([]);
  });
});

describe("DynamicConfig rejoin", () => {
  it("is emitted when the session timeout changes, but not the heartbeat interval", () => {
    const harness = startActive("consumer", times(10_000, 1_000));
    expect(harness.emitted("rejoin")).toHaveLength(1);
    harness.respondNext(times(10_000, 2_000));
    expect(harness.emitted("rejoin")).toHaveLength(1);
    harness.respondNext(times(11_000, 2_000));
    expect(harness.emitted("rejoin")).toHaveLength(2);
  });
});

describe("DynamicConfig after INVALID_SESSION_TIMEOUT from JoinGroup", () => {
  const reject = { type: "joinRejected", errorCode: 26 } as const;
  it("restores the previous timeouts and does not reapply the rejected ones", () => {
    const harness = startActive("consumer", times(10_000, 1_000));
    harness.respondNext({}, times(7_000));
    expect(harness.send(reject)).toEqual([
      rejected("join-rejected", 7_000, 3_000),
      applied([SESSION, 7_000, 10_000, "client"], [HEARTBEAT, 3_000, 1_000, "client"]),
      REJOIN,
    ]);
    expect(harness.respondNext({}, times(7_000))).toEqual([]);
    expect(harness.effective).toEqual(times(10_000, 1_000));
  });
  it("rolls back only once, and applies a different response later", () => {
    const harness = startActive("consumer", times(10_000));
    harness.send(reject);
    expect(harness.send(reject)).toEqual([]);
    expect(harness.effective).toEqual(times(45_000, 3_000));
    expect(harness.respondNext(times(12_000))).toEqual([
      applied([SESSION, 45_000, 12_000, "client"]),
      REJOIN,
    ]);
  });
  it("also rolls back a heartbeat interval that was applied afterwards", () => {
    const harness = startActive("consumer", times(10_000, 1_000));
    harness.respondNext(times(10_000, 2_000));
    expect(harness.send(reject)).toEqual([
      rejected("join-rejected", 10_000, 2_000),
      applied([SESSION, 10_000, 45_000, "static"], [HEARTBEAT, 2_000, 3_000, "static"]),
      REJOIN,
    ]);
  });
  it("does nothing for other error codes or if no session timeout was applied", () => {
    expect(startActive("consumer").send(reject)).toEqual([]);
    expect(startActive("consumer", times(undefined, 1_000)).send(reject)).toEqual([]);
    const harness = startActive("consumer", times(10_000));
    for (const errorCode of [0, 25, 27, -1]) {
      expect(harness.send({ type: "joinRejected", errorCode })).toEqual([]);
    }
    expect(startActive("producer", { acks: 0 }).send(reject)).toEqual([]);
  });
  it("rolls back while disabled, but not while switched off", () => {
    const disabled = startActive("consumer", times(10_000));
    disabled.tickAtDeadline();
    disabled.respondError(42);
    expect(disabled.send(reject)).toHaveLength(3);
    const off = startActive("consumer", times(10_000));
    off.send({ type: "enable", enabled: false });
    expect(off.send(reject)).toEqual([]);
  });
});

describe("DynamicConfig with group.protocol=consumer", () => {
  it("opens the gate immediately and ignores both timeouts", () => {
    const harness = new Harness();
    expect(harness.start("consumer", MANAGED)).toEqual([
      { type: "gateOpened", reason: "broker-managed" },
    ]);
    harness.send({ type: "nodeReady" });
    expect(harness.respond(times(10_000), times(undefined, 1_000))).toEqual([
      ignored(SESSION, "broker-managed"),
      ignored(HEARTBEAT, "broker-managed"),
    ]);
    expect(harness.respondNext(times(10_000), times(undefined, 1_000))).toEqual([]);
    expect(harness.respondNext(times(3_000))).toEqual([ignored(SESSION, "broker-managed")]);
    expect(harness.respondNext({})).toEqual([]);
    expect(harness.effective).toEqual(times(45_000, 3_000));
  });
  it("still applies acks to a producer", () => {
    const harness = startActive("producer", { acks: "all" }, MANAGED);
    expect(harness.effective).toEqual({ acks: -1 });
  });
});
