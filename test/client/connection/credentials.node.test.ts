import { inspect } from "node:util";
import { describe, expect, it } from "vitest";
import { PLAIN, saslConnection } from "../../support/connection_harness.ts";

describe("Connection credentials", () => {
  it("appear in neither console.log nor JSON.stringify", () => {
    const { machine } = saslConnection(PLAIN);
    expect(inspect(machine, { depth: Infinity })).not.toContain("alice");
    expect(JSON.stringify(machine)).not.toContain("alice");
  });
  it("do not appear as the bytes of a write that has not been polled", () => {
    const conn = saslConnection();
    const token = new Uint8Array(8).fill(251);
    conn.handle({ type: "saslToken", attempt: conn.attempt, round: 0, token });
    expect(inspect(conn.machine, { depth: Infinity })).not.toContain("251");
    expect(JSON.stringify(conn.machine)).not.toContain("251");
  });
});
