import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { stateKey } from "../../support/machine_state.ts";
import {
  type DynamicConfigInput,
  toDescribedReport,
} from "../../../codec/client/dynamic_config/mod.ts";
import {
  decodeDescribeConfigsResponse,
  encodeDescribeConfigsResponse,
} from "../../../codec/protocol/messages/describe-configs.ts";
import { leaks, SECRET } from "../../fuzz/hostile/secrets.ts";
import {
  type Entry,
  HEARTBEAT,
  SESSION,
  startActive,
  startProbing,
  times,
  toEntries,
} from "./harness.ts";

const NAMES = ["acks", SESSION, HEARTBEAT, "__proto__", "constructor", "toString", "", "base64"];

const anyEntry: fc.Arbitrary<Entry> = fc.record({
  name: fc.oneof(fc.constantFrom(...NAMES), fc.string()),
  value: fc.oneof(
    fc.constant(null),
    fc.string({ unit: "binary" }),
    fc.integer().map(String),
    fc.constantFrom("all", "0", "__proto__", "9".repeat(400), "-", "NaN", "null"),
  ),
  isSensitive: fc.boolean(),
  source: fc.oneof(fc.constantFrom(7, 8), fc.integer({ min: -128, max: 127 })),
});

const anyReport: fc.Arbitrary<DynamicConfigInput> = fc.oneof(
  fc.record({
    type: fc.constant("described" as const),
    errorCode: fc.oneof(fc.constant(0), fc.integer({ min: -32_768, max: 32_767 })),
    resourceType: fc.oneof(fc.constant(9), fc.integer({ min: -128, max: 127 })),
    resourceName: fc.oneof(fc.constant("shop"), fc.string({ unit: "binary" })),
    entries: fc.array(anyEntry, { maxLength: 12 }),
  }),
  fc.record({ type: fc.constant("describeFailed" as const), reason: fc.string() }),
  fc.record({ type: fc.constant("joinRejected" as const), errorCode: fc.integer() }),
);

describe("DynamicConfig with hostile responses", () => {
  it("never throws and keeps valid values for random reports", () => {
    fc.assert(
      fc.property(
        fc.constantFrom("producer" as const, "consumer" as const),
        fc.array(anyReport, { maxLength: 8 }),
        (role, reports) => {
          const harness = startProbing(role);
          for (const report of reports) {
            expect(harness.handle(report)).toEqual({ ok: true });
            harness.drain();
            const { acks = 1, [SESSION]: session = 2, [HEARTBEAT]: heartbeat = 1 } =
              harness.effective;
            expect([-1, 0, 1]).toContain(acks);
            expect(heartbeat).toBeGreaterThan(0);
            expect(heartbeat).toBeLessThan(session);
            if (harness.machine.deadlineMs !== undefined) harness.tickAtDeadline();
          }
        },
      ),
      { numRuns: 150 },
    );
  });
  it("accepts every response that still decodes after a bit flip", () => {
    const model = encodeDescribeConfigsResponse({
      throttleTimeMs: 0,
      results: [{
        errorCode: 0,
        errorMessage: null,
        resourceType: 9,
        resourceName: "shop",
        configs: toEntries({ acks: "all", ...times(10_000, 1_000) }).map(
          ({ name, value, isSensitive, source }) => ({
            name,
            value,
            isSensitive,
            configSource: source,
            readOnly: false,
          }),
        ),
      }],
    }, 4);
    let decoded = 0;
    for (let at = 0; at < model.length; at++) {
      for (const bit of [0, 3, 7]) {
        const body = model.slice();
        body[at] = body[at]! ^ 1 << bit;
        const report = tryDecode(body);
        if (report === undefined) continue;
        decoded++;
        expect(startProbing("consumer").handle(report)).toEqual({ ok: true });
      }
    }
    expect(decoded).toBeGreaterThan(100);
  });
  it("bounds its events and state for a response with 100,000 entries", () => {
    const entries = Array.from({ length: 100_000 }, (_, i) => ({
      name: i % 2 === 0 ? `key.${i}` : "acks",
      value: "x".repeat(200),
      isSensitive: false,
      source: 7 + i % 2,
    }));
    const harness = startProbing("producer");
    const effects = harness.respondEntries(entries);
    expect(effects).toHaveLength(101);
    expect(stateKey(harness.machine).length).toBeLessThan(5_000);
    expect(harness.respondNext({})).toEqual([]);
  });
  it("keeps only the start of a huge name or value", () => {
    const huge = "7".repeat(3_000_000);
    const harness = startProbing("consumer");
    harness.respond({ [huge]: huge, [SESSION]: huge });
    expect(JSON.stringify(harness.effects).length).toBeLessThan(600);
    expect(stateKey(harness.machine).length).toBeLessThan(1_500);
  });
  it("treats the names of Object.prototype members as unknown keys", () => {
    const names = ["__proto__", "constructor", "toString", "hasOwnProperty", "valueOf"];
    const harness = startProbing("producer");
    const entries = names.map((name) => ({ name, value: "0", isSensitive: false, source: 7 }));
    expect(harness.respondEntries(entries)).toEqual(
      names.map((key) => ({ type: "ignored", key, reason: "unknown" })),
    );
    expect(harness.effective).toEqual({ acks: 1 });
    expect(({} as { acks?: unknown }).acks).toBeUndefined();
    expect(harness.respondNext({})).toEqual([]);
  });
});

function tryDecode(body: Uint8Array): DynamicConfigInput | undefined {
  try {
    return toDescribedReport(decodeDescribeConfigsResponse(body, 4));
  } catch {
    return undefined;
  }
}

describe("DynamicConfig with sensitive entries", () => {
  const entries = NAMES.map((name) => ({ name, value: SECRET, isSensitive: true, source: 7 }));
  it("keeps their values out of its effects and state", () => {
    for (const role of ["producer", "consumer"] as const) {
      const harness = startProbing(role);
      harness.respondEntries(entries);
      harness.respondEntries(entries.map((entry) => ({ ...entry, source: 5 })));
      expect(leaks(JSON.stringify(harness.effects))).toBe(false);
      expect(leaks(stateKey(harness.machine))).toBe(false);
      expect(harness.emitted("ignored").length).toBe(NAMES.length);
    }
  });
  it("keeps their values out of the error for a malformed entry", () => {
    const harness = startActive("producer");
    const wrong = [{ name: SECRET, value: SECRET, isSensitive: "yes", source: 7 }];
    let error: unknown;
    try {
      harness.machine.handle(harness.createReport({ entries: wrong as never }), 0);
    } catch (thrown) {
      error = thrown;
    }
    expect(error).toBeInstanceOf(TypeError);
    expect(leaks(String(error))).toBe(false);
  });
});
