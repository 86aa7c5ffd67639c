import { describe, expect, it } from "vitest";
import type { GroupMember } from "kafka-wire/client-parts";
import { canaryAssignor, isCanary } from "kafka-wire/pods";
import { Random } from "../../support/random.ts";

function member(memberId: string, topics = ["t"]): GroupMember {
  const { userData } = canaryAssignor({ interval: 5, canary: memberId.startsWith("canary") });
  return { memberId, topics, userData: userData! };
}

/** Returns each member's assignment in the form "t:0,1 u:2". */
function assign(members: GroupMember[], interval = 5): string[] {
  return canaryAssignor({ interval, canary: false })(
    members,
    (topic) => ({ t: 10, u: 5 })[topic] ?? 0,
  )
    .map(({ assignedPartitions }) =>
      assignedPartitions.map(({ topic, partitions }) => `${topic}:${partitions}`).join(" ")
    );
}

describe("canaryAssignor", () => {
  it("is a cooperative protocol named canary, whose user data marks canary members", () => {
    for (const canary of [false, true]) {
      const { name, isCooperative, userData } = canaryAssignor({ interval: 5, canary });
      expect([name, isCooperative, userData]).toEqual([
        "canary",
        true,
        Uint8Array.of(canary ? 1 : 0),
      ]);
    }
  });
  it("assigns canary partitions to canary members and the rest to the other members", () => {
    expect(assign([member("a"), member("canary-1"), { memberId: "b", topics: ["t"] }]))
      .toEqual(["t:0,2,5,7", "t:4,9", "t:1,3,6,8"]);
    expect(assign([member("canary-2"), member("a"), member("canary-1")]))
      .toEqual(["t:9", "t:0,1,2,3,5,6,7,8", "t:4"]);
  });
  it("assigns all partitions to one kind of member if the group has no other", () => {
    expect(assign([member("a"), member("b")])).toEqual(["t:0,2,4,5,7", "t:1,3,6,8,9"]);
    expect(assign([member("canary-1")])).toEqual(["t:0,1,2,3,4,5,6,7,8,9"]);
  });
  it("decides for each topic whether to fall back to the other kind of member", () => {
    expect(assign([member("a", ["t", "u"]), member("canary-1", ["u"])]))
      .toEqual(["t:0,1,2,3,4,5,6,7,8,9 u:0,1,2,3", "u:4"]);
  });
  it("moves only the canary partitions when a canary member joins", () => {
    const owner = (id: string, partitions: number[]) => (
      { ...member(id), ownedPartitions: [{ topic: "t", partitions }] }
    );
    expect(assign([owner("a", [5, 6, 7, 8, 9]), owner("b", [0, 1, 2, 3, 4]), member("canary-1")]))
      .toEqual(["t:5,6,7,8", "t:0,1,2,3", "t:4,9"]);
  });
  it("treats all members alike if the interval is 0", () => {
    expect(assign([member("a"), member("canary-1")], 0)).toEqual(["t:0,2,4,6,8", "t:1,3,5,7,9"]);
  });
  it("skips subscriptions to unknown topics", () => {
    expect(assign([member("a", ["x", "x"])])).toEqual([""]);
    expect(assign([])).toEqual([]);
  });
  it("assigns each partition once, to the right kind of member and evenly, in random groups", () => {
    for (let seed = 0; seed < 200; seed++) {
      const [random, label] = [new Random(seed), `seed ${seed}`];
      const [count, interval] = [random.below(30), 1 + random.below(5)];
      const kinds = [
        true,
        false,
        ...Array.from({ length: random.below(7) }, () => random.chance(30)),
      ];
      const members = kinds.map((kind, i) => member(`${kind ? "canary" : "main"}-${i}`));
      const assigned = canaryAssignor({ interval, canary: true })(members, () => count)
        .map(({ assignedPartitions }) => assignedPartitions[0]?.partitions ?? []);
      for (const kind of [true, false]) {
        const own = assigned.filter((_, i) => kinds[i] === kind);
        expect(own.flat().sort((a, b) => a - b), label)
          .toEqual([...Array(count).keys()].filter((index) => isCanary(index, interval) === kind));
        const loads = own.map(({ length }) => length);
        expect(Math.max(...loads) - Math.min(...loads), label).toBeLessThanOrEqual(1);
      }
    }
  });
  it("warns a canary member of a regular partition only if the topic has a canary", () => {
    const check = (interval: number, partitionCount: number) =>
      canaryAssignor({ interval, canary: true })
        .checkAssignment!([{ topic: "t", partition: 0 }], () => partitionCount);
    expect(check(5, 5)).toContain("regular partitions t-0.");
    expect(check(5, 4)).toBeUndefined();
    expect(check(0, 5)).toBeUndefined();
  });
  it("rejects an invalid interval or canary flag", () => {
    expect(() => canaryAssignor({ interval: 2.5, canary: true })).toThrow("Invalid interval:");
    expect(() => canaryAssignor({ interval: 5, canary: "no" as never })).toThrow("Invalid canary:");
  });
});
