import { describe, expect, it } from "vitest";
import { ADVICE } from "../../../codec/client/errors/advice.ts";
import { describeError } from "../../../codec/tools/cli/client/errors.ts";
import { ClientError } from "../../../mod.ts";

describe("The CLI's wording of the library's errors", () => {
  it("names no option or method in any advice", () => {
    for (const advice of Object.values(ADVICE)) {
      expect(describeError(new ClientError("it failed", { reason: "CALL_TIMEOUT", advice })))
        .not.toMatch(/[a-z][A-Z]|\boptions?\b|\(\)|\btls\.|idempotent|a redirect|the timeout| $/);
    }
  });

  it("changes only the advice, also if the problem contains the same words", () => {
    const error = new ClientError(`the broker returned "${ADVICE.seek}"`, {
      reason: "NO_OFFSET",
      action: "read groupId",
      outcome: "Nothing was read.",
      advice: ADVICE.seek,
    });
    expect(describeError(error)).toBe(
      'Cannot read groupId (NO_OFFSET): the broker returned "Call seek() to continue.". ' +
        "Nothing was read. Use --partition and --offset to continue.",
    );
  });

  it("explains a closed client with the interruption of the command", () => {
    const error = new ClientError("the producer is closed", { reason: "CLOSED", action: "send" });
    expect(describeError(error))
      .toBe("Cannot send (CLOSED): the command was stopped before that succeeded.");
  });
});
