import { describe, expect, it } from "vitest";
import { simulateAll } from "./simulation.ts";

const SEEDS = 500;

describe("A broker client or cluster client under random faults", () => {
  it(`settles each call in time, sends nothing twice and leaks nothing (${SEEDS} seeds)`, async () => {
    const { violations, counts } = await simulateAll(1, SEEDS);
    expect(violations).toEqual([]);
    expect([...counts.keys()].sort()).toEqual(ALL_OUTCOMES); // The faults must actually occur.
    expect(counts.get("success")).toBeGreaterThan(SEEDS);
  });
});

const ALL_OUTCOMES = [
  "ABORTED",
  "CALL_TIMEOUT",
  "CLOSED",
  "CONNECTION_LOST",
  "CONNECT_REFUSED",
  "CONNECT_TIMEOUT",
  "DRAIN_TIMEOUT",
  "LOCAL_CLOSE",
  "PEER_CLOSED",
  "PEER_RESET",
  "PROTOCOL_ERROR",
  "REQUEST_TIMEOUT",
  "SETUP_TIMEOUT",
  "success",
];
