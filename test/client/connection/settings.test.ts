import { describe, expect, it } from "vitest";
import { Connection, parseConnectionProperties } from "../../../codec/client/connection/mod.ts";
import { CONNECTION_SETTINGS, resolveOptions } from "../../../codec/client/connection/settings.ts";
import { parseRedirector } from "../../../codec/client/redirect/mod.ts";
import { type OptionIssue, OptionsError } from "../../../codec/protocol/options/options_error.ts";
import { Harness, OPTIONS, type Options } from "../../support/connection_harness.ts";

const MAX_INT32 = 2_147_483_647;

function catchIssues(run: () => unknown): readonly OptionIssue[] {
  try {
    run();
  } catch (error) {
    if (error instanceof OptionsError) return error.issues;
    throw error;
  }
  return [];
}

const findIssues = (options: object) =>
  catchIssues(() => new Connection({ ...OPTIONS, ...options }));
const invalidOptions = (options: object) => findIssues(options).map(({ setting }) => setting);
const resolve = (options: Options) => resolveOptions({ ...OPTIONS, ...options });

const NOT_INT32 = [1.5, NaN, Infinity, "1", true, {}, MAX_INT32 + 1];
const NOT_POSITIVE = [-1, 0, ...NOT_INT32];

/** The Kafka property, its default, valid values and invalid values. */
const SETTINGS: readonly (readonly [string, unknown, readonly unknown[], readonly unknown[]])[] = [
  ["connect.timeout.ms", 5_000, [null, 1, 5_000], NOT_POSITIVE],
  ["connect.timeout.max.ms", 5_000, [5_000, MAX_INT32], [4_999, 1.5, "1", MAX_INT32 + 1]],
  ["socket.connection.setup.timeout.ms", 10_000, [1, MAX_INT32], [null, ...NOT_POSITIVE]],
  ["socket.connection.setup.timeout.max.ms", 30_000, [1, MAX_INT32], [null, ...NOT_POSITIVE]],
  ["request.timeout.ms", 30_000, [1, MAX_INT32], [null, ...NOT_POSITIVE]],
  ["connections.max.idle.ms", 540_000, [-1, 1, MAX_INT32], [null, -2, 0, ...NOT_INT32]],
  ["reconnect.backoff.ms", 50, [0, MAX_INT32], [null, -1, ...NOT_INT32]],
  ["reconnect.backoff.max.ms", 1_000, [0, MAX_INT32], [null, -1, ...NOT_INT32]],
  ["max.in.flight.requests.per.connection", 5, [1, MAX_INT32], [null, ...NOT_POSITIVE]],
  ["receive.max.frame.bytes", 104_857_600, [4, MAX_INT32], [null, 3, ...NOT_POSITIVE]],
  ["address.family", "any", ["first", 4, 6], [5, "4", null]],
];

function toCamelCase(property: string): string {
  return property.replace(/\.(\w)/g, (_, letter: string) => letter.toUpperCase());
}

describe("Connection settings", () => {
  it("are all covered by the table in this file", () => {
    expect(Object.keys(CONNECTION_SETTINGS)).toEqual(SETTINGS.map(([name]) => toCamelCase(name)));
  });
  for (const [property, defaultValue, valid, invalid] of SETTINGS) {
    const option = toCamelCase(property);
    it(`default ${option} to ${defaultValue}`, () => {
      expect(resolve({})).toHaveProperty(option, defaultValue);
      expect(resolve({ [option]: undefined })).toHaveProperty(option, defaultValue);
    });
    it(`accept the valid values of ${option} and reject the others`, () => {
      for (const value of valid) {
        expect(findIssues({ [option]: value })).toEqual([]);
      }
      for (const value of invalid) {
        expect([value, ...new Set(invalidOptions({ [option]: value }))]).toEqual([value, option]);
      }
    });
    it(`read ${option} from the property ${property}`, () => {
      for (const value of valid) {
        expect(parseConnectionProperties({ [property]: ` ${value} ` })).toEqual({
          [option]: value,
        });
      }
    });
  }
  it("default connectTimeoutMaxMs to connectTimeoutMs, and reject a lower value", () => {
    expect(resolve({ connectTimeoutMs: 7_000 }).connectTimeoutMaxMs).toBe(7_000);
    expect(findIssues({ connectTimeoutMs: 2, connectTimeoutMaxMs: 1 })).toMatchObject([
      {
        setting: "connectTimeoutMaxMs",
        message: "expected at least connectTimeoutMs (2), found 1",
      },
    ]);
    expect(findIssues({ connectTimeoutMs: null, connectTimeoutMaxMs: 10 })).toEqual([]);
  });
  it("default reconnectBackoffMaxMs to reconnectBackoffMs if only that is set", () => {
    expect(resolve({ reconnectBackoffMs: 2_000 }).reconnectBackoffMaxMs).toBe(2_000);
    expect(resolve({ reconnectBackoffMs: 0 }).reconnectBackoffMaxMs).toBe(0);
    expect(resolve({ reconnectBackoffMs: 2_000, reconnectBackoffMaxMs: 500 }).reconnectBackoffMaxMs)
      .toBe(500);
  });
});

describe("Connection option validation", () => {
  it("suggests the nearest name for an unknown option", () => {
    expect(() => new Harness({ conectTimeoutMs: 1 } as object))
      .toThrow('Unknown option "conectTimeoutMs". Did you mean "connectTimeoutMs"?');
  });
  it("throws an OptionsError if the options are missing", () => {
    expect(() => new Connection(undefined as never)).toThrow(OptionsError);
  });
  it("accepts any mechanism by name, but only with the tls option", () => {
    const sasl = { mechanism: "X" };
    expect(invalidOptions({ sasl })).toEqual(["tls"]);
    expect(invalidOptions({ sasl, tls: false })).toEqual([]);
    expect(invalidOptions({ sasl: { mechanism: "" }, tls: true })).toEqual(["sasl.mechanism"]);
  });
  it("rejects an invalid host, port or seed", () => {
    for (const host of ["", 7]) expect(invalidOptions({ host })).toEqual(["host"]);
    for (const port of [0, 65_536, 1.5, "9092"]) expect(invalidOptions({ port })).toEqual(["port"]);
    for (const port of [1, 65_535]) expect(invalidOptions({ port })).toEqual([]);
    for (const seed of [0.5, NaN, undefined, "1"]) {
      expect(invalidOptions({ seed })).toEqual(["seed"]);
    }
  });
  it("rejects strings that cannot be encoded in a request", () => {
    for (const clientId of ["x".repeat(32_767), "é".repeat(16_383)]) {
      expect(invalidOptions({ clientId })).toEqual([]);
    }
    for (const text of ["\ud800", "x".repeat(32_768), "é".repeat(16_384), 7]) {
      expect(
        invalidOptions({
          clusterId: text,
          clientId: text,
          tls: true,
          sasl: { mechanism: text },
        }),
      )
        .toEqual(["clusterId", "clientId", "sasl.mechanism"]);
    }
  });
  it("accepts parsed rules, a function or null as the redirector", () => {
    for (const redirector of [null, () => null, parseRedirector("* => keep")]) {
      expect(invalidOptions({ redirector })).toEqual([]);
    }
    for (const redirector of ["* => keep", {}, 7, { evaluate: () => null }]) {
      expect(invalidOptions({ redirector })).toEqual(["redirector"]);
    }
  });
  it("lists every problem in one error", () => {
    const options = {
      port: 0,
      connectTimeoutMs: 0,
      sasl: { mechanism: "X" },
    };
    expect(invalidOptions(options)).toEqual([
      "port",
      "connectTimeoutMs",
      "tls",
    ]);
  });
  it("keeps credentials out of its messages", () => {
    const plain = { mechanism: "PLAIN", username: "alice", password: "alice-\0secret" };
    for (const sasl of [plain, "alice:secret"]) {
      const issues = findIssues({ tls: true, sasl });
      expect(issues.length).toBe(1);
      expect(JSON.stringify(issues)).not.toMatch(/alice|secret/);
    }
  });
});

describe("parseConnectionProperties", () => {
  it("ignores unknown and inherited properties", () => {
    expect(parseConnectionProperties({ "group.id": "g", "bootstrap.servers": "b" })).toEqual({});
    expect(parseConnectionProperties(Object.create({ "connect.timeout.ms": "3000" }))).toEqual({});
  });
  it("reads client.id", () => {
    expect(parseConnectionProperties({ "client.id": "c1" })).toEqual({ clientId: "c1" });
  });
  it("parses the rules in broker.redirector", () => {
    const conn = new Harness(parseConnectionProperties({ "broker.redirector": "* => 127.0.0.1" }));
    conn.step({ type: "connect" });
    expect(conn.last("open").address).toBe("127.0.0.1");
  });
  it("lists every invalid value under its property name", () => {
    const issues = catchIssues(() =>
      parseConnectionProperties({
        "connect.timeout.ms": "5s",
        "request.timeout.ms": "null",
        "receive.max.frame.bytes": "3",
        "broker.redirector": "nonsense",
      })
    );
    expect(issues).toMatchObject([
      {
        setting: "connect.timeout.ms",
        message: 'expected an integer from 1 to 2147483647, or null, found "5s"',
      },
      { setting: "request.timeout.ms" },
      { setting: "receive.max.frame.bytes" },
      { setting: "broker.redirector" },
    ]);
  });
});
