import { describe, expect, it } from "vitest";
import { findAdvice } from "../../../codec/client/errors/advice.ts";

describe("findAdvice()", () => {
  it("names kafka-wire check before the log of a broker that keeps closing connections", () => {
    for (const lastFailure of ["PEER_CLOSED", "PEER_RESET"] as const) {
      expect(findAdvice({ action: "call Metadata", reason: "CALL_TIMEOUT", lastFailure }))
        .toMatch(/^Run kafka-wire check .* its log/);
    }
  });
});
