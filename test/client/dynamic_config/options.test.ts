import { describe, expect, it } from "vitest";
import {
  DynamicConfig,
  type DynamicConfigOptions,
  parseDynamicConfigProperties,
} from "../../../codec/client/dynamic_config/mod.ts";
import { resolveOptions } from "../../../codec/client/dynamic_config/options.ts";
import { type OptionIssue, OptionsError } from "../../../codec/protocol/options/options_error.ts";
import { OPTIONS } from "./harness.ts";

const MAX_INT32 = 2_147_483_647;
const NON_INTEGERS: readonly unknown[] = [1.5, NaN, Infinity, "1", true, {}, null];

type Row = readonly [
  setting: string,
  option: string,
  defaultValue: unknown,
  valid: readonly unknown[],
  invalid: readonly unknown[],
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
    ...NON_INTEGERS,
  ]],
  ["dynamic.config.gate.ms", "gateMs", 3_000, [0, 1, MAX_INT32], [
    -1,
    MAX_INT32 + 1,
    ...NON_INTEGERS,
  ]],
  ["dynamic.acks.lock", "acksLock", "effective", ["effective", "explicit"], ["none", true, null]],
  ["request.timeout.ms", "requestTimeoutMs", 30_000, [1, MAX_INT32], [
    0,
    -1,
    MAX_INT32 + 1,
    ...NON_INTEGERS,
  ]],
  ["metadata.max.age.ms", "metadataMaxAgeMs", 300_000, [0, MAX_INT32], [
    -1,
    MAX_INT32 + 1,
    ...NON_INTEGERS,
  ]],
  ["retry.backoff.ms", "retryBackoffMs", 100, [0, MAX_INT32], [-1, MAX_INT32 + 1, ...NON_INTEGERS]],
  ["retry.backoff.max.ms", "retryBackoffMaxMs", 1_000, [0, MAX_INT32], [
    -1,
    MAX_INT32 + 1,
    ...NON_INTEGERS,
  ]],
  ["seed", "seed", undefined, [0, -1, 2 ** 40], [1.5, NaN, "1", undefined, null]],
  ["clientIdGenerated", "clientIdGenerated", false, [true, false], ["true", 0, null]],
];

/** Returns the issues of the `OptionsError` that `create` throws, if any. */
function issues(create: () => unknown): readonly OptionIssue[] {
  try {
    create();
  } catch (error) {
    if (error instanceof OptionsError) return error.issues;
    throw error;
  }
  return [];
}

function findIssues(options: object): readonly OptionIssue[] {
  return issues(() => new DynamicConfig({ ...OPTIONS, ...options } as DynamicConfigOptions));
}

describe("DynamicConfig options", () => {
  for (const [setting, option, defaultValue, valid, invalid] of ROWS) {
    it(`has the default and range of ${setting}`, () => {
      const settings = resolveOptions(OPTIONS) as unknown as Record<string, unknown>;
      if (defaultValue !== undefined) expect(settings[option]).toBe(defaultValue);
      for (const value of valid) expect(findIssues({ [option]: value })).toEqual([]);
      for (const value of invalid) {
        expect(findIssues({ [option]: value })).toMatchObject([
          { level: "error", code: "RANGE", setting: option },
        ]);
      }
    });
  }
});

describe("parseDynamicConfigProperties", () => {
  it("converts every known property", () => {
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
  it("omits unknown properties and an empty client.id, and parses booleans in any case", () => {
    expect(parseDynamicConfigProperties({ "client.id": "", seed: "1", gateMs: "2" })).toEqual({});
    expect(parseDynamicConfigProperties({ "enable.dynamic.config": "true" })).toEqual({
      enabled: true,
    });
    expect(parseDynamicConfigProperties({ "enable.dynamic.config": "False" }))
      .toEqual({ enabled: false });
  });
  it(`trims values and keeps a client.id of "null" as a string`, () => {
    expect(parseDynamicConfigProperties({ "client.id": " null " })).toEqual({ clientId: "null" });
    expect(parseDynamicConfigProperties({ "client.id": " " })).toEqual({});
  });
  it("ignores inherited properties", () => {
    expect(parseDynamicConfigProperties(Object.create({ "dynamic.config.gate.ms": "x" }))).toEqual(
      {},
    );
  });
  it("reports all invalid properties in one error", () => {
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
});
