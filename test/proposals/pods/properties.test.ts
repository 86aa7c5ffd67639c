import { describe, expect, it } from "vitest";
import { checkAudit, checkPlacement, checkPlan, runSeeds } from "./properties.ts";

describe("on 400 random clusters", () => {
  it("placePartitions isolates pods and spans racks, or fails for a valid reason", () => {
    expect(runSeeds(checkPlacement, 0, 400))
      .toEqual(["INVALID_REPLICATION_FACTOR", "PLACEMENT_OVERLAP", "placed"]);
  });
  it("auditPlacement reports exactly the misplaced replicas", () => {
    expect(runSeeds(checkAudit, 0, 400)).toHaveLength(12); // Every finding code occurs.
  });
  it("planReassignment chooses an optimal replica set", () => {
    expect(runSeeds(checkPlan, 0, 400)).toEqual([
      "BROKER_UNAVAILABLE",
      "PLACEMENT_OVERLAP",
      "TOO_FEW_BROKERS",
      "TOO_FEW_RACKS",
      "moved",
    ]);
  });
});
