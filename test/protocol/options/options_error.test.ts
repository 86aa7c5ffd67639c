import { expect, it } from "vitest";
import { OptionsError } from "kafka-wire";

it("OptionsError names the location of each error in its message, and keeps warnings in issues", () => {
  const issues = [
    {
      level: "error",
      code: "RANGE",
      setting: "request.timeout.ms",
      message: "expected 1, found 0",
    },
    {
      level: "warning",
      code: "SHADOWED",
      setting: "broker.redirector",
      rule: 2,
      message: "never used",
    },
    {
      level: "error",
      code: "BAD_PORT",
      setting: "broker.redirector",
      rule: 1,
      column: 7,
      message: "a port",
    },
  ] as const;
  const error = new OptionsError(issues);
  expect(error).toBeInstanceOf(RangeError);
  expect([error.name, error.issues]).toEqual(["OptionsError", issues]);
  expect(error.message).toBe(
    "Invalid request.timeout.ms: expected 1, found 0\nInvalid broker.redirector rule 1, column 7: a port",
  );
});
