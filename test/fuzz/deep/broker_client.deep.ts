import { describe, expect, it } from "vitest";
import { simulateAll } from "../../client/cluster_client/simulation.ts";
import { Progress } from "../../support/progress.ts";

const SEEDS = 10_000;

describe("A broker client or cluster client under random faults", () => {
  it(`settles each call in time, sends nothing twice and leaks nothing (${SEEDS} seeds)`, async () => {
    const progress = new Progress("BrokerClient");
    const { violations, counts } = await simulateAll(1, SEEDS, (seed) => progress.at(seed));
    const total = [...counts.values()].reduce((a, b) => a + b);
    progress.end(`of ${total} outcomes ${counts.get("success")} successes;`);
    expect(violations).toEqual([]);
  });
});
