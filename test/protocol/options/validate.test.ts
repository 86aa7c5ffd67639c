import { describe, expect, it } from "vitest";
import { OptionsError } from "kafka-wire";
import { validateSasl } from "../../../codec/client/connection/sasl_options.ts";
import {
  aBoolean,
  anArrayOf,
  anInteger,
  anObject,
  aString,
  invalidOption,
  nullable,
  oneOf,
  required,
  validateOptions,
} from "../../../codec/protocol/options/validate.ts";

const checks = {
  host: required(aString),
  connectTimeoutMs: nullable(anInteger(1)),
  ports: anArrayOf(anInteger(1, 65_535)),
  crc: oneOf("report", "skip"),
  sasl: anObject({ password: { ...aString, secret: true }, reauthenticate: aBoolean }),
};

function getError(options: unknown): OptionsError {
  try {
    validateOptions(options as { [name: string]: unknown }, checks);
  } catch (error) {
    if (error instanceof OptionsError) return error;
    throw error;
  }
  throw new Error("The options were accepted");
}

describe("validateOptions", () => {
  it("accepts valid options and treats undefined as absent", () => {
    const options = { host: "a", connectTimeoutMs: null, ports: [1], crc: undefined, sasl: {} };
    expect(() => validateOptions(options, checks)).not.toThrow();
  });

  it("suggests the nearest name for an unknown option, also in nested options", () => {
    expect(getError({ host: "a", conectTimeoutMs: 1 }).message)
      .toBe('Unknown option "conectTimeoutMs". Did you mean "connectTimeoutMs"?');
    expect(getError({ host: "a", sasl: { pasword: "x" } }).message)
      .toBe('Unknown option "sasl.pasword". Did you mean "sasl.password"?');
    expect(getError({ host: "a", toString: 1 }).message).toBe('Unknown option "toString".');
  });

  it("reports every missing and invalid option at once", () => {
    expect(getError({ connectTimeoutMs: "5", ports: [0], crc: "no" }).message.split("\n")).toEqual([
      "Invalid host: expected a string, found undefined",
      'Invalid connectTimeoutMs: expected an integer from 1 to 2147483647, or null, found "5"',
      "Invalid ports[0]: expected an integer from 1 to 65535, found 0",
      'Invalid crc: expected one of "report", "skip", found "no"',
    ]);
  });

  it("rejects options that are not an object", () => {
    expect(getError(null).message).toBe("Invalid options: expected an object, found null");
  });

  it("keeps secrets out of the message", () => {
    expect(getError({ host: "a", sasl: { password: 123456 } }).message)
      .toBe("Invalid sasl.password: expected a string, found a number");
  });
});

describe("an error for a value that is not shown", () => {
  it("says whether a user name is empty, or is wrong in another way", () => {
    const login = (username: string) => () =>
      validateSasl({ mechanism: "PLAIN", username, password: "secret" });
    const problem = "Invalid sasl.username: expected a non-empty string without NUL characters";
    expect(login("")).toThrow(new RegExp(`^${problem}, found an empty string$`));
    expect(login("alice\0")).toThrow(new RegExp(`^${problem}, found another string$`));
  });

  const cases: [expected: string, value: unknown, found: string][] = [
    ["a string in PEM format", "secret", "another string"],
    ["an array without duplicates", ["a", "a"], "another array"],
    ["a function, or an object with an open() method", {}, "another object"],
    ["an array in which each element is a string", "secret", "a string"],
  ];
  for (const [expected, value, found] of cases) {
    it(`says "expected ${expected}, found ${found}"`, () => {
      expect(invalidOption("option", expected, value, true).message)
        .toBe(`expected ${expected}, found ${found}`);
    });
  }
});
