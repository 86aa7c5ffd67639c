import { describe, expect, it } from "vitest";
import { INCIDENTS } from "./incidents.ts";
import { type Invariant, INVARIANTS, type Report } from "./report.ts";
import { simulateHours, simulateSeeds } from "./simulation.ts";

const SEEDS = 150;

/** The events, disconnect reasons, call failures and rebootstrap causes that the seeds must reach. */
const EXPECTED = `
  allNodesDown drained metadataRefreshed misrouteSuspected nodesChanged podChanged redirectCollapse
  throttled NO_RESPONSE postponeTimeouts
  CLUSTER_MISMATCH CONNECT_REFUSED CONNECT_TIMEOUT DNS_FAILED IDLE_EXPIRED INVALIDATED PEER_CLOSED
  PEER_IDLE_CLOSE PEER_RESET PROTOCOL_ERROR REQUEST_TIMEOUT SETUP_TIMEOUT
  ABORTED CALL_TIMEOUT CLOSED NODE_GONE OUTCOME_UNKNOWN RETRIES_EXHAUSTED
  error-129 no-node trigger
`.trim().split(/\s+/);

describe(`Cluster simulation with ${SEEDS} seeds`, () => {
  let report: Report | undefined;
  const getReport = () => report ??= simulateSeeds(1, SEEDS);

  it("violates no invariant", () => {
    expect(getReport().violations).toEqual([]);
  });

  it("repeats a run exactly for the same seed", () => {
    expect(simulateSeeds(3, 3)).toEqual(simulateSeeds(3, 3));
  });

  it("checks every invariant often enough to find a violation", () => {
    const rare = Object.entries(INVARIANTS).flatMap(([name, minimum]) => {
      const count = getReport().checkCounts.get(name as Invariant) ?? 0;
      return count < minimum * SEEDS / 100 ? `${name}: ${count}` : [];
    });
    expect(rare).toEqual([]);
  });

  it("reaches every incident, event and kind of failure", () => {
    expect([...EXPECTED, ...Object.keys(INCIDENTS)].filter((name) => !getReport().seen.has(name)))
      .toEqual([]);
  });
});

describe("Cluster simulation with the default timeouts", () => {
  it("violates no invariant in two hours of virtual time", () => {
    const { violations, checkCounts } = simulateHours(1, 2);
    expect(violations).toEqual([]);
    expect(checkCounts.get("a call ends exactly once")).toBeGreaterThan(650);
  });
});
