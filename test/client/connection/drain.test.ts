import { describe, expect, it } from "vitest";
import {
  ConnectionHarness,
  dial,
  effectTypes,
  inFlight,
} from "../../support/connection_harness.ts";

describe("Connection drain command", () => {
  const FAILED = "draining>closed requestFailed";
  const ENDS: readonly (readonly [
    string,
    (conn: ConnectionHarness) => ReturnType<ConnectionHarness["step"]>,
    string,
  ])[] = [
    ["the last response", (c) => c.respond(2), "response close draining>closed drained closed"],
    ["its timeout", (c) => c.tickAtDeadline(), `abort ${FAILED} closed`],
    ["a close command", (c) => c.step({ type: "close" }), `abort ${FAILED} closed`],
    [
      "a reset",
      (c) => c.step({ type: "reset", reason: "" }),
      `abort ${FAILED} disconnected closed`,
    ],
    ["a disconnect", (c) => c.report("peerClosed", {}), `${FAILED} disconnected hint closed`],
  ];
  for (const [what, end, effects] of ENDS) {
    it(`ends with ${what}`, () => {
      const conn = inFlight(2);
      expect(effectTypes(conn.step({ type: "drain" }))).toBe("ready>draining");
      expect(effectTypes(conn.respond(1))).toBe("response");
      expect(effectTypes(end(conn))).toBe(effects);
    });
  }
  it("closes at once if no request is in flight", () => {
    expect(effectTypes(inFlight(0).step({ type: "drain" })))
      .toBe("close ready>closed drained closed");
  });
  it("waits for the first command's timeout, or else for requestTimeoutMs", () => {
    const limits = [{ timeoutMs: 70 }, {}].map((fields) => {
      const conn = inFlight(0, { requestTimeoutMs: 900 });
      conn.send(1, { timeoutMs: 100_000 });
      conn.step({ type: "drain", ...fields });
      conn.step({ type: "drain", timeoutMs: 1 });
      return conn.machine.deadlineMs;
    });
    expect(limits).toEqual([70, 900]);
  });
  it("still writes an accepted request with acks=0, and finishes when it is flushed", () => {
    const conn = inFlight(0);
    conn.send(1, { expectResponse: false });
    expect(effectTypes(conn.step({ type: "drain" }))).toBe("write ready>draining");
    expect(effectTypes(conn.flush())).toBe("completed close draining>closed drained closed");
  });
  it("closes a connection that is not ready at once", () => {
    const conn = dial(new ConnectionHarness());
    expect(effectTypes(conn.step({ type: "drain" }))).toBe("abort tcp>closed closed");
  });
});
