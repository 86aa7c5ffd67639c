import { describe, expect, it } from "vitest";
import type { StaticConfig } from "kafka-wire/dynamic-config";
import {
  ACKS_0,
  applied,
  ConfigHarness,
  HEARTBEAT,
  ignored,
  LOCKED,
  MANAGED,
  rejected,
  REJOIN,
  SESSION,
  startActive,
  STATIC,
  times,
  type Values,
} from "./config_harness.ts";

/** Passes the first response and returns its events. */
function respondOnce(
  role: "producer" | "consumer",
  client: Values,
  defaults: Values = {},
  config: StaticConfig = STATIC,
): { readonly events: object[]; readonly harness: ConfigHarness } {
  const harness = new ConfigHarness(role, config);
  const events = harness.respond(client, defaults);
  return { events, harness };
}

describe("EffectiveConfig with an invalid value", () => {
  it("ignores an invalid acks and keeps the current value", () => {
    const later = startActive("producer", { acks: 0 });
    expect(later.respond({ acks: 2 })).toEqual([ignored("acks", "parse")]);
    expect(later.effective).toEqual({ acks: 0 });
  });
  it("rejects a heartbeat interval equal to the session timeout", () => {
    const { events } = respondOnce("consumer", times(undefined, 45_000));
    expect(events).toEqual([rejected("heartbeat-not-below-session", 45_000, 45_000)]);
  });
});

describe("EffectiveConfig keys", () => {
  it("applies acks only to producers and the timeouts only to consumers", () => {
    const all = { acks: 0, ...times(10_000, 1_000) };
    expect(respondOnce("producer", all).events)
      .toEqual([applied(["acks", 1, 0, "client"]), ACKS_0]);
    expect(respondOnce("consumer", all).events).toEqual([
      applied([SESSION, 45_000, 10_000, "client"], [HEARTBEAT, 3_000, 1_000, "client"]),
      REJOIN,
    ]);
  });
  it("does not re-evaluate a response in which only the other role's keys changed", () => {
    const harness = startActive("consumer", { acks: 0, ...times(3_000) });
    expect(harness.respond({ acks: 1, ...times(3_000) })).toEqual([]);
  });
  it("does not enforce the broker's session timeout limits", () => {
    expect(respondOnce("consumer", times(2, 1)).harness.effective).toEqual(times(2, 1));
    expect(respondOnce("consumer", times(2_147_483_647, 2_147_483_646)).harness.effective)
      .toEqual(times(2_147_483_647, 2_147_483_646));
  });
});

describe("EffectiveConfig precedence", () => {
  const entry = (name: string, source: number, value: string | null = `${source}000`) => ({
    name,
    value,
    isSensitive: false,
    configSource: source,
  });
  it("prefers the client ID's value to the default in either order", () => {
    for (const sources of [[7, 8], [8, 7]]) {
      const harness = new ConfigHarness("consumer");
      harness.respondEntries(sources.map((source) => entry(SESSION, source)));
      expect(harness.emitted("applied")).toEqual([applied([SESSION, 45_000, 7_000, "client"])]);
    }
  });
  it("resolves the precedence of each key separately", () => {
    const { events } = respondOnce("consumer", times(10_000), times(20_000, 4_000));
    expect(events).toEqual([
      applied([SESSION, 45_000, 10_000, "client"], [HEARTBEAT, 3_000, 4_000, "default"]),
      REJOIN,
    ]);
  });
  it("uses the default if the client ID's value is null", () => {
    const { events } = respondOnce("consumer", { [SESSION]: null }, times(20_000));
    expect(events)
      .toEqual([ignored(SESSION, "null"), applied([SESSION, 45_000, 20_000, "default"]), REJOIN]);
  });
  it("uses the first of two entries from the same source", () => {
    const harness = new ConfigHarness("consumer");
    harness.respondEntries([entry(SESSION, 8, "20000"), entry(SESSION, 8, "30000")]);
    expect(harness.effective).toEqual(times(20_000, 3_000));
  });
  it("ignores entries whose source is not a client config", () => {
    for (const source of [-1, 0, 1, 4, 5, 6, 9, 127]) {
      const harness = new ConfigHarness("consumer");
      expect(harness.respondEntries([entry(SESSION, source, "20000")]))
        .toEqual([ignored(SESSION, "source")]);
      expect(harness.effective).toEqual(times(45_000, 3_000));
    }
  });
});

describe("EffectiveConfig response evaluation", () => {
  it("reports unknown, sensitive and null entries as ignored", () => {
    const harness = new ConfigHarness("producer");
    expect(harness.respondEntries([
      { name: "linger.ms", value: "5", isSensitive: false, configSource: 7 },
      { name: "acks", value: "0", isSensitive: true, configSource: 7 },
      { name: SESSION, value: null, isSensitive: false, configSource: 8 },
    ])).toEqual([
      ignored("linger.ms", "unknown"),
      ignored("acks", "sensitive"),
      ignored(SESSION, "null"),
    ]);
  });
  it("reports an ignored entry only if the previous response did not contain it", () => {
    const harness = startActive("producer", { "linger.ms": 5 });
    expect(harness.respond({ "linger.ms": 6 })).toEqual([]);
    expect(harness.respond({ "linger.ms": 6, acks: null })).toEqual([ignored("acks", "null")]);
    expect(harness.respond({ acks: 0 })).toEqual([applied(["acks", 1, 0, "client"]), ACKS_0]);
    expect(harness.respond({ acks: 0, "linger.ms": 6 })).toEqual([ignored("linger.ms", "unknown")]);
  });
  it("reports at most 100 ignored keys and truncates names longer than 99 characters", () => {
    const many = Object.fromEntries(Array.from({ length: 5_000 }, (_, i) => [`key.${i}`, i]));
    const harness = new ConfigHarness("producer");
    expect(harness.respond(many)).toHaveLength(100);
    const long = startActive("producer", { ["k".repeat(100)]: 1, ["n".repeat(99)]: 1 });
    expect(long.events).toEqual(
      [ignored(`${"k".repeat(12)}…`, "unknown"), ignored("n".repeat(99), "unknown")],
    );
  });
  it("returns a missing key to its static value", () => {
    const harness = startActive("producer", { acks: "all" });
    expect(harness.respond({})).toEqual([applied(["acks", -1, 1, "static"])]);
    const consumer = startActive("consumer", times(10_000, 1_000));
    expect(consumer.respond(times(10_000))).toEqual([applied([HEARTBEAT, 1_000, 3_000, "static"])]);
    expect(consumer.respond({})).toEqual([applied([SESSION, 10_000, 45_000, "static"]), REJOIN]);
  });
  it("emits nothing for values that are already in effect", () => {
    expect(respondOnce("producer", { acks: 1 }).events).toEqual([]);
    expect(respondOnce("producer", {}).events).toEqual([]);
    expect(respondOnce("consumer", times(45_000, 3_000)).events).toEqual([]);
    expect(respondOnce("producer", { acks: "all" }, {}, LOCKED).events).toEqual([]);
  });
  it("rejects both timeouts if one cannot be parsed", () => {
    expect(respondOnce("consumer", times("10s", 1_000)).events)
      .toEqual([rejected("parse", "10s", 1_000)]);
    expect(respondOnce("consumer", times(10_000, "")).events)
      .toEqual([rejected("parse", 10_000, "")]);
    const long = respondOnce("consumer", times("9".repeat(500)));
    expect(long.events).toEqual([rejected("parse", `${"9".repeat(12)}…`, 3_000)]);
  });
  it("rejects a heartbeat interval that is not positive", () => {
    expect(respondOnce("consumer", times(10_000, 0)).events)
      .toEqual([rejected("heartbeat-not-positive", 10_000, 0)]);
    expect(respondOnce("consumer", times(-5, -9)).events)
      .toEqual([rejected("heartbeat-not-positive", -5, -9)]);
    expect(respondOnce("consumer", times(2, 1)).events).toHaveLength(2);
  });
});

describe("EffectiveConfig acks lock", () => {
  it("reports a locked value once per change", () => {
    const harness = startActive("producer", { acks: 1 }, LOCKED);
    expect(harness.respond({ acks: 1 })).toEqual([]);
    expect(harness.respond({ acks: 0 })).toEqual([ignored("acks", "locked")]);
  });
  it("throws if the static acks of a producer conflicts with the lock", () => {
    expect(() => new ConfigHarness("producer", { ...LOCKED, acks: 1 })).toThrow(
      new RangeError("Invalid acks 1: it must be -1 (all) when acksLocked is set"),
    );
    expect(new ConfigHarness("consumer", { ...LOCKED, acks: 1 }).events).toEqual([]);
  });
});

describe("EffectiveConfig consumer timeouts", () => {
  it("applies the session timeout and heartbeat interval together or not at all", () => {
    const harness = startActive("consumer", times(10_000, 1_000));
    expect(harness.emitted("applied")).toHaveLength(1);
    expect(harness.respond(times(500, 1_000)))
      .toEqual([rejected("heartbeat-not-below-session", 500, 1_000)]);
    expect(harness.effective).toEqual(times(10_000, 1_000));
    expect(harness.respond(times(500, 499))).toEqual([
      applied([SESSION, 10_000, 500, "client"], [HEARTBEAT, 1_000, 499, "client"]),
      REJOIN,
    ]);
  });
  for (const [session, heartbeat] of [[3_000, 3_000], [3_000, 4_000], [3_000, 0], [3_000, -1]]) {
    it(`throws for a static session timeout of ${session} with a heartbeat interval of ${heartbeat}`, () => {
      const config = { ...STATIC, sessionTimeoutMs: session!, heartbeatIntervalMs: heartbeat! };
      expect(() => new ConfigHarness("consumer", config)).toThrow(
        new RangeError(
          `Invalid heartbeatIntervalMs ${heartbeat}: it must be positive and less than ` +
            `sessionTimeoutMs (${session})`,
        ),
      );
      expect(new ConfigHarness("producer", config).events).toEqual([]);
    });
  }
});

describe("EffectiveConfig value parsing", () => {
  it("parses acks as all, -1, 0 or 1, and nothing else", () => {
    const parse = (acks: string) => {
      const harness = startActive(
        "producer",
        { acks },
        { ...STATIC, acks: /1/.test(acks) ? 0 : 1 },
      );
      return harness.emitted("ignored")[0] ?? harness.effective["acks"];
    };
    expect(["all", "All", "\tALL\n", "-1", "0", " 1 "].map(parse)).toEqual([-1, -1, -1, -1, 0, 1]);
    for (const text of ["+1", "01", "-0", "1.0", "2", "-2", "", "a ll", "all,1", "none"]) {
      expect(parse(text), text).toEqual(ignored("acks", "parse"));
    }
  });
  it("parses a timeout as a decimal 32-bit integer, and nothing else", () => {
    const parse = (text: string) => respondOnce("consumer", times(text));
    for (const text of ["10000", "+10000", `${"0".repeat(300)}10000`, "2147483647"]) {
      expect(parse(text).harness.effective).toEqual(times(Number(text), 3_000));
    }
    const outOfRange = ["2147483648", "-2147483649", "4294967296", "9".repeat(400)];
    const notDecimal = ["10000.0", "1e4", "0x2710", "10_000", "10,000", "NaN", "Infinity"];
    const malformed = ["", " ", " 10000", "10000\n", "+", "--1", "١٠٠٠٠", "１００００"];
    for (const text of [...outOfRange, ...notDecimal, ...malformed]) {
      expect(parse(text).events, text).toMatchObject([{ type: "rejected", reason: "parse" }]);
    }
  });
  it("parses -0 as 0", () => {
    const harness = startActive("consumer", times("10000", "-0"));
    expect(harness.emitted("rejected")).toEqual([rejected("heartbeat-not-positive", 10_000, 0)]);
  });
  it("treats different spellings of a value as equal", () => {
    const harness = startActive("producer", { acks: "all" });
    expect(harness.respond({ acks: " -1" })).toEqual([]);
  });
});

describe("EffectiveConfig after a rejected response", () => {
  it("evaluates each response that differs from the previous one", () => {
    const harness = startActive("consumer", times(3_000));
    expect(harness.respond(times(3_000, 4_000))).toHaveLength(1);
    expect(harness.respond(times(3_000, 4_000))).toEqual([]);
    expect(harness.respond(times(3_000))).toHaveLength(1);
    expect(harness.emitted("rejected")).toHaveLength(3);
    expect(harness.effective).toEqual(times(45_000, 3_000));
  });
});

describe("EffectiveConfig with acks=0", () => {
  it("warns each time acks changes to 0", () => {
    const harness = startActive("producer", { acks: 0 });
    expect(harness.respond({}, { acks: 0 })).toEqual([]);
    expect(harness.respond({ acks: 1 })).toEqual([applied(["acks", 0, 1, "client"])]);
    expect(harness.respond({ acks: 0 })).toEqual([applied(["acks", 1, 0, "client"]), ACKS_0]);
  });
  it("does not warn about a static acks of 0", () => {
    const harness = startActive("producer", {}, { ...STATIC, acks: 0 });
    expect(harness.emitted("warning")).toEqual([]);
  });
});

describe("EffectiveConfig after INVALID_SESSION_TIMEOUT from JoinGroup", () => {
  const reject = (config: ConfigHarness["config"]) => config.rollBackSessionTimeout();
  it("restores the previous timeouts and does not reapply the rejected ones", () => {
    const harness = startActive("consumer", times(10_000, 1_000));
    harness.respond({}, times(7_000));
    expect(harness.run(reject)).toEqual([
      rejected("join-rejected", 7_000, 3_000),
      applied([SESSION, 7_000, 10_000, "client"], [HEARTBEAT, 3_000, 1_000, "client"]),
      REJOIN,
    ]);
    expect(harness.respond({}, times(7_000))).toEqual([]);
    expect(harness.effective).toEqual(times(10_000, 1_000));
  });
  it("rolls back only once, and applies a different response later", () => {
    const harness = startActive("consumer", times(10_000));
    harness.run(reject);
    expect(harness.run(reject)).toEqual([]);
    expect(harness.effective).toEqual(times(45_000, 3_000));
    expect(harness.respond(times(12_000)))
      .toEqual([applied([SESSION, 45_000, 12_000, "client"]), REJOIN]);
  });
  it("also rolls back a heartbeat interval that was applied afterwards", () => {
    const harness = startActive("consumer", times(10_000, 1_000));
    harness.respond(times(10_000, 2_000));
    expect(harness.run(reject)).toEqual([
      rejected("join-rejected", 10_000, 2_000),
      applied([SESSION, 10_000, 45_000, "static"], [HEARTBEAT, 2_000, 3_000, "static"]),
      REJOIN,
    ]);
  });
  it("does nothing if no session timeout was applied", () => {
    expect(startActive("consumer").run(reject)).toEqual([]);
    expect(startActive("consumer", times(undefined, 1_000)).run(reject)).toEqual([]);
    expect(startActive("producer", { acks: 0 }).run(reject)).toEqual([]);
  });
});

describe("EffectiveConfig with group.protocol=consumer", () => {
  it("ignores both timeouts", () => {
    const harness = new ConfigHarness("consumer", MANAGED);
    expect(harness.respond(times(10_000), times(undefined, 1_000)))
      .toEqual([ignored(SESSION, "broker-managed"), ignored(HEARTBEAT, "broker-managed")]);
    expect(harness.respond(times(10_000), times(undefined, 1_000))).toEqual([]);
    expect(harness.respond(times(3_000))).toEqual([ignored(SESSION, "broker-managed")]);
    expect(harness.respond({})).toEqual([]);
    expect(harness.effective).toEqual(times(45_000, 3_000));
  });
});

describe("EffectiveConfig.revert", () => {
  const revert = (harness: ConfigHarness) => harness.run((config) => config.revert());
  it("requests a rejoin only if the session timeout changes", () => {
    expect(revert(startActive("consumer", times(10_000, 1_000))))
      .toEqual([{ type: "reverted", keys: [SESSION, HEARTBEAT] }, REJOIN]);
    expect(revert(startActive("consumer", times(undefined, 1_000))))
      .toEqual([{ type: "reverted", keys: [HEARTBEAT] }]);
    expect(revert(startActive("producer", { acks: 1 }))).toEqual([]);
  });
});
