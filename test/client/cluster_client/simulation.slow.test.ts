import { describe, expect, it } from "vitest";
import { simulateAll } from "./simulation.ts";

const SEEDS = 250;

/** The failures that the seeds must reach. */
const FAILURES = `
  ABORTED ALL_NODES_DOWN CALL_TIMEOUT CLOSED CONNECTION_LOST CONNECT_REFUSED LOCAL_CLOSE
  OUTCOME_UNKNOWN PEER_CLOSED PEER_RESET PROTOCOL_ERROR REQUEST_TIMEOUT SETUP_TIMEOUT
`.trim().split(/\s+/);

describe("A broker client or cluster client under random faults", () => {
  it(`settles each call in time, sends nothing twice and leaks nothing (${SEEDS} seeds)`, async () => {
    const { violations, counts } = await simulateAll(1, SEEDS);
    expect(violations).toEqual([]);
    expect(FAILURES.filter((reason) => !counts.has(reason))).toEqual([]);
    expect(counts.get("success")).toBeGreaterThan(SEEDS);
  });
});
