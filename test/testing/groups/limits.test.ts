import { describe, expect, it } from "vitest";
import { ErrorCode } from "../../../codec/protocol/catalog/constants.ts";
import { ClassicGroup } from "../../../codec/testing/groups/classic_group.ts";
import { GroupHarness } from "./harness.ts";

describe("The group coordinator", () => {
  it("forgets the least recently used empty group when it has 10,000 groups", () => {
    const harness = new GroupHarness();
    const { groups, offsets } = harness.broker.cluster;
    harness.join({ groupId: "live" });
    for (const groupId of ["used", "idle", "used"]) harness.commit({ groupId });
    for (let i = 3; i < 10_000; i++) groups.set(`${i}`, new ClassicGroup(), 0);
    expect(offsets.list("idle")).toHaveLength(1);
    harness.commit({ groupId: "new" });
    expect(groups.groupIds.slice(0, 3)).toEqual(["live", "used", "3"]);
    expect(offsets.list("idle")).toEqual([]);
  });

  it("limits a classic group to 1,000 members, including those that have only an ID", () => {
    const harness = new GroupHarness();
    const errorCodes = Array.from({ length: 1001 }, () => harness.join({}, 4)()!.errorCode);
    expect(errorCodes.indexOf(ErrorCode.GROUP_MAX_SIZE_REACHED)).toBe(1000);
  });

  it("limits a KIP-848 group to 1,000 members", () => {
    const harness = new GroupHarness();
    const join = (i: number) => harness.beat(`${i}`, 0, { subscribedTopicNames: [] }).errorCode;
    const errorCodes = Array.from({ length: 1001 }, (_, i) => join(i));
    expect(errorCodes.indexOf(ErrorCode.GROUP_MAX_SIZE_REACHED)).toBe(1000);
    expect(join(0)).toBe(ErrorCode.NONE);
  });
});
