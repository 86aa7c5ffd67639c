import { describe, expect, it } from "vitest";
import { Connection, OptionsError, parseRedirector } from "kafka-wire";
import { ConnectionHarness, OPTIONS } from "../../support/connection_harness.ts";

function catchIssues(run: () => unknown): OptionsError["issues"] {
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

describe("Connection option validation", () => {
  it("suggests the nearest name for an unknown option", () => {
    expect(() => new ConnectionHarness({ conectTimeoutMs: 1 } as object))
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
  it("accepts rules in any form, a function or null as the redirector", () => {
    const rules = ["* => keep", { "b1:9092": "localhost" }, parseRedirector("* => keep")];
    for (const redirector of [null, () => null, ...rules]) {
      expect(invalidOptions({ redirector })).toEqual([]);
    }
    for (const redirector of [7, true, new Set()]) {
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
