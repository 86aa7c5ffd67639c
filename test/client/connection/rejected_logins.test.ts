import { describe, expect, it } from "vitest";
import {
  type Disconnected,
  RejectedLogins,
} from "../../../codec/client/connection/rejected_logins.ts";

/** Returns a function that records a failure and says whether it is final. Node 1 has worked. */
function setUp() {
  const logins = new RejectedLogins();
  logins.recordReady(1);
  return (nodeId: number, reason: Disconnected["reason"], phase: Disconnected["phase"] = "sasl") =>
    logins.recordFailure(nodeId, { reason, phase } as Disconnected, 0);
}

describe("RejectedLogins", () => {
  it("retries a certificate or a mechanism only at a node where it has worked", () => {
    for (const reason of ["TLS_IDENTITY", "SASL_UNSUPPORTED"] as const) {
      const isFinal = setUp();
      expect([isFinal(1, reason), isFinal(2, reason)]).toEqual([false, true]);
    }
  });
  it("retries credentials that have worked at another node, but not a denial by an ACL", () => {
    const isFinal = setUp();
    expect([isFinal(2, "AUTH_FAILED"), isFinal(1, "AUTH_FAILED", "ready")]).toEqual([false, true]);
  });
  it("does not retry credentials that have never worked", () => {
    const event = { reason: "AUTH_FAILED", phase: "sasl" } as Disconnected;
    expect(new RejectedLogins().recordFailure(1, event, 0)).toBe(true);
  });
  it("does not give up because many connections are rejected at the same time", () => {
    const isFinal = setUp();
    for (let i = 0; i < 10; i++) expect(isFinal(1, "AUTH_FAILED")).toBe(false);
  });
  it("never gives up after a network failure", () => {
    expect(setUp()(2, "CONNECT_REFUSED", "tcp")).toBe(false);
  });
});
