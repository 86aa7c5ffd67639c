import { describe, expect, it } from "vitest";
import {
  checkAudit,
  checkPlacement,
  checkPlan,
  runSeeds,
} from "../../proposals/pods/properties.ts";

describe("on 100,000 random clusters", () => {
  it("placePartitions isolates pods and spans racks, or fails for a valid reason", () => {
    expect(runSeeds(checkPlacement, 1_000, 100_000))
      .toEqual(["INVALID_REPLICATION_FACTOR", "PLACEMENT_OVERLAP", "placed"]);
  });
  it("auditPlacement reports exactly the misplaced replicas", () => {
    expect(runSeeds(checkAudit, 1_000, 100_000)).toHaveLength(12); // Every finding code occurs.
  });
  it("planReassignment chooses an optimal replica set", () => {
    expect(runSeeds(checkPlan, 1_000, 100_000)).toEqual([
      "BROKER_UNAVAILABLE",
      "PLACEMENT_OVERLAP",
      "TOO_FEW_BROKERS",
      "TOO_FEW_RACKS",
      "moved",
    ]);
  });
});
