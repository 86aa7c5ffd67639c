import { describe, expect, it } from "vitest";
import {
  DynamicConfig,
  type DynamicConfigOptions,
  type OptionIssue,
  OptionsError,
  parseDynamicConfigProperties,
} from "../../../codec/proposals/dynamic_config/mod.ts";
import { settingsOf } from "../../../codec/proposals/dynamic_config/settings.ts";
import { OPTIONS } from "./follower.ts";

const MOST = 2_147_483_647;
const NO_NUMBERS: readonly unknown[] = [1.5, NaN, Infinity, "1", true, {}, null];

/** A setting, its option, its default, good values and bad ones. */
type Row = readonly [
  setting: string,
  option: string,
  byDefault: unknown,
  good: readonly unknown[],
  bad: readonly unknown[],
];

const ROWS: readonly Row[] = [
  ["client.id", "clientId", undefined, ["", "x", "é", "k".repeat(32_767)], [
    null,
    7,
    "\ud800",
    "k".repeat(32_768),
    "é".repeat(16_384),
  ]],
  ["enable.dynamic.config", "enabled", "auto", ["auto", true, false], ["yes", 1, null, {}]],
  ["dynamic.config.resource.type", "resourceType", 9, [1, 3, 5, 9, 33, 127], [
    0,
    -1,
    2,
    4,
    8,
    16,
    32,
    128,
    ...NO_NUMBERS,
  ]],
  ["dynamic.config.gate.ms", "gateMs", 3_000, [0, 1, MOST], [-1, MOST + 1, ...NO_NUMBERS]],
  ["dynamic.acks.lock", "acksLock", "effective", ["effective", "explicit"], ["none", true, null]],
  ["request.timeout.ms", "requestTimeoutMs", 30_000, [1, MOST], [0, -1, MOST + 1, ...NO_NUMBERS]],
  ["metadata.max.age.ms", "metadataMaxAgeMs", 300_000, [0, MOST], [-1, MOST + 1, ...NO_NUMBERS]],
  ["retry.backoff.ms", "retryBackoffMs", 100, [0, MOST], [-1, MOST + 1, ...NO_NUMBERS]],
  ["retry.backoff.max.ms", "retryBackoffMaxMs", 1_000, [0, MOST], [-1, MOST + 1, ...NO_NUMBERS]],
  ["seed", "seed", undefined, [0, -1, 2 ** 40], [1.5, NaN, "1", undefined, null]],
  ["clientIdGenerated", "clientIdGenerated", false, [true, false], ["true", 0, null]],
];

/** What is wrong with these options. */
function issues(create: () => unknown): readonly OptionIssue[] {
  try {
    create();
  } catch (error) {
    if (error instanceof OptionsError) return error.issues;
    throw error;
  }
  return [];
}

function wrongWith(options: object): readonly OptionIssue[] {
  return issues(() => new DynamicConfig({ ...OPTIONS, ...options } as DynamicConfigOptions));
}

describe("settings", () => {
  for (const [setting, option, byDefault, good, bad] of ROWS) {
    it(`connection D.2: ${setting}`, () => {
      const settings = settingsOf(OPTIONS) as unknown as Record<string, unknown>;
      if (byDefault !== undefined) expect(settings[option]).toBe(byDefault);
      for (const value of good) expect(wrongWith({ [option]: value })).toEqual([]);
      for (const value of bad) {
        expect(wrongWith({ [option]: value })).toMatchObject([
          { level: "error", code: "RANGE", setting: option },
        ]);
      }
    });
  }
  it("say every finding at once", () => {
    const bad = { gateMs: -1, resourceType: 16, acksLock: "x", seed: "s", clientId: "\ud800" };
    expect(() => new DynamicConfig(bad as unknown as DynamicConfigOptions)).toThrow(
      new OptionsError(
        [
          ["seed", 'expected an integer, found "s"'],
          ["clientId", 'expected a well-formed string of at most 32767 bytes, found "\\ud800"'],
          [
            "resourceType",
            "expected an integer from 1 to 127 other than 2, 4, 8, 16 and 32, found 16",
          ],
          ["gateMs", "expected an integer from 0 to 2147483647, found -1"],
          ["acksLock", 'expected one of "effective", "explicit", found "x"'],
        ].map(([setting, message]) => ({
          level: "error",
          code: "RANGE",
          setting: setting!,
          message: message!,
        })),
      ),
    );
  });
});

describe("parseDynamicConfigProperties()", () => {
  it("reads every property", () => {
    expect(parseDynamicConfigProperties({
      "client.id": "Shop 1",
      "enable.dynamic.config": "AUTO",
      "dynamic.config.resource.type": " 77 ",
      "dynamic.config.gate.ms": "0",
      "dynamic.acks.lock": "Explicit",
      "request.timeout.ms": "5000",
      "metadata.max.age.ms": "60000",
      "retry.backoff.ms": "10",
      "retry.backoff.max.ms": "20",
      "group.id": "g",
    })).toEqual({
      clientId: "Shop 1",
      enabled: "auto",
      resourceType: 77,
      gateMs: 0,
      acksLock: "explicit",
      requestTimeoutMs: 5_000,
      metadataMaxAgeMs: 60_000,
      retryBackoffMs: 10,
      retryBackoffMaxMs: 20,
    });
  });
  it("leaves out what is not given, and an empty client.id", () => {
    expect(parseDynamicConfigProperties({ "client.id": "", seed: "1", gateMs: "2" })).toEqual({});
    expect(parseDynamicConfigProperties({ "enable.dynamic.config": "true" })).toEqual({
      enabled: true,
    });
    expect(parseDynamicConfigProperties({ "enable.dynamic.config": "False" }))
      .toEqual({ enabled: false });
  });
  it("takes texts without the space around them, and a client.id of null as it stands", () => {
    expect(parseDynamicConfigProperties({ "client.id": " null " })).toEqual({ clientId: "null" });
    expect(parseDynamicConfigProperties({ "client.id": " " })).toEqual({});
  });
  it("does not take what is inherited", () => {
    expect(parseDynamicConfigProperties(Object.create({ "dynamic.config.gate.ms": "x" }))).toEqual(
      {},
    );
  });
  it("throws with every finding", () => {
    const properties = {
      "enable.dynamic.config": "yes",
      "dynamic.config.resource.type": "32",
      "dynamic.config.gate.ms": "3s",
      "request.timeout.ms": "0",
      "retry.backoff.ms": "",
    };
    const found = issues(() => parseDynamicConfigProperties(properties));
    expect(found.map(({ setting, message }) => `${setting}: ${message}`)).toEqual([
      'enable.dynamic.config: expected one of "auto", true, false, found "yes"',
      'dynamic.config.resource.type: expected an integer from 1 to 127 other than 2, 4, 8, 16 and 32, found "32"',
      'dynamic.config.gate.ms: expected an integer from 0 to 2147483647, found "3s"',
      'request.timeout.ms: expected an integer from 1 to 2147483647, found "0"',
      'retry.backoff.ms: expected an integer from 0 to 2147483647, found ""',
    ]);
  });
  it("shows of a long text the beginning", () => {
    const [finding] = issues(() =>
      parseDynamicConfigProperties({ "dynamic.acks.lock": "x".repeat(500) })
    );
    expect(finding!.message).toBe(
      `expected one of "effective", "explicit", found "${"x".repeat(99)}"`,
    );
  });
});
