import { describe, expect, it } from "vitest";
import {
  decodeConsumerProtocolAssignment,
  encodeConsumerProtocolAssignment,
} from "../../../codec/protocol/messages/consumer-protocol-assignment.ts";
import { assignMembers, isCanary, type PodMember } from "../../../codec/proposals/pods/mod.ts";
import { Random } from "../../support/random.ts";

function member(memberId: string, ...topics: string[]): PodMember {
  return { memberId, clientId: memberId, topics: topics.length === 0 ? ["t"] : topics };
}

/** Returns each member's assignment in the form "t:0,1 u:2". */
function assign(request: Omit<Parameters<typeof assignMembers>[0], "isCanary">): string[] {
  const isCanary = ({ clientId }: PodMember) => clientId!.startsWith("canary");
  return assignMembers({ ...request, isCanary }).map(({ assignedPartitions }) =>
    assignedPartitions.map(({ topic, partitions }) => `${topic}:${partitions}`).join(" ")
  );
}

const topics = [{ name: "t", partitions: 10 }];

describe("assignMembers", () => {
  it("assigns canary partitions to canary members and the rest to the other members", () => {
    const members = [member("a"), member("canary-1"), member("b")];
    expect(assign({ members, topics, interval: 5 })).toEqual(["t:0,2,5,7", "t:4,9", "t:1,3,6,8"]);
    const two = [member("canary-2"), member("a"), member("canary-1")];
    expect(assign({ members: two, topics, interval: 5 }))
      .toEqual(["t:9", "t:0,1,2,3,5,6,7,8", "t:4"]);
  });
  it("assigns canary partitions to regular members if the group has no canary member", () => {
    const members = [member("a"), member("b")];
    expect(assign({ members, topics, interval: 5 })).toEqual(["t:0,2,4,5,7", "t:1,3,6,8,9"]);
  });
  it("assigns all partitions to canary members if the group has no other member", () => {
    expect(assign({ members: [member("canary-1")], topics, interval: 5 }))
      .toEqual(["t:0,1,2,3,4,5,6,7,8,9"]);
  });
  it("decides for each topic whether to fall back to the other kind of member", () => {
    const members = [member("a", "t", "u"), member("canary-1", "u")];
    const both = [...topics, { name: "u", partitions: 5 }];
    expect(assign({ members, topics: both, interval: 5 }))
      .toEqual(["t:0,1,2,3,4,5,6,7,8,9 u:0,1,2,3", "u:4"]);
  });
  it("treats all members alike if the interval is 0", () => {
    const members = [member("a"), member("canary-1")];
    expect(assign({ members, topics, interval: 0 })).toEqual(["t:0,2,4,6,8", "t:1,3,5,7,9"]);
  });
  it("skips topics without subscribers and subscriptions to unknown topics", () => {
    expect(assign({ members: [member("a", "x", "x")], topics, interval: 5 })).toEqual([""]);
    expect(assign({ members: [], topics, interval: 5 })).toEqual([]);
  });
  it("returns assignments that ConsumerProtocolAssignment can encode", () => {
    const [{ assignedPartitions } = { assignedPartitions: [] }] = assignMembers({
      members: [member("a")],
      topics,
      interval: 5,
      isCanary: () => false,
    });
    const bytes = encodeConsumerProtocolAssignment({ assignedPartitions }, 3);
    expect(decodeConsumerProtocolAssignment(bytes, 3).assignedPartitions)
      .toEqual(assignedPartitions);
  });
  it("assigns each partition once, to the right kind of member and evenly, in random groups", () => {
    for (let n = 0; n < 200; n++) checkRandomGroup(new Random(n));
  });
  for (
    const [request, message] of [
      [{ members: [member("a"), member("a")] }, 'members: "a" is listed twice'],
      [{ topics: [...topics, ...topics] }, 'topics: "t" is listed twice'],
      [
        { topics: [{ name: "t", partitions: -1 }] },
        "partitions: expected an integer from 0 to 1000000, found -1",
      ],
      [{ interval: 2.5 }, "interval: expected an integer"],
      [
        { topics: ["a", "b"].map((name) => ({ name, partitions: 600_000 })) },
        "partition total: expected an integer from 0 to 1000000, found 1200000",
      ],
      [
        { members: ["a", "b"].map((memberId) => ({ memberId, topics: Array(600_000).fill("t") })) },
        "subscription total: expected an integer from 0 to 1000000, found 1200000",
      ],
    ] as const
  ) {
    it(`rejects invalid ${message}`, () => {
      const all = { members: [member("a")], topics, interval: 5, ...request };
      expect(() => assign(all)).toThrow(`Invalid ${message}`);
    });
  }
});

function checkRandomGroup(random: Random): void {
  const names = ["t", "u", "v"].slice(0, 1 + random.below(3));
  const topics = names.map((name) => ({ name, partitions: random.below(30) }));
  const hasEqualSubscriptions = random.chance(50);
  const members = Array.from({ length: 1 + random.below(8) }, (_, i) => {
    const read = hasEqualSubscriptions ? names : names.filter(() => random.chance(60));
    return member(`${random.chance(30) ? "canary" : "main"}-${i}`, ...read, names[0]!);
  });
  const interval = random.below(6);
  const isCanaryMember = ({ clientId }: PodMember) => clientId!.startsWith("canary");
  const found = assignMembers({ members, topics, interval, isCanary: isCanaryMember });
  const owners = new Map<string, PodMember>();
  for (const [i, { memberId, assignedPartitions }] of found.entries()) {
    expect(memberId).toBe(members[i]!.memberId);
    for (const { topic, partitions } of assignedPartitions) {
      expect(members[i]!.topics).toContain(topic);
      for (const partition of partitions) {
        expect(owners.has(`${topic} ${partition}`)).toBe(false);
        owners.set(`${topic} ${partition}`, members[i]!);
      }
    }
  }
  for (const { name, partitions } of topics) {
    const subscribers = members.filter(({ topics }) => topics.includes(name));
    const sides = [true, false].map((side) =>
      subscribers.filter((m) => isCanaryMember(m) === side)
    );
    for (let i = 0; i < partitions; i++) {
      const owner = owners.get(`${name} ${i}`);
      if (subscribers.length === 0) expect(owner).toBeUndefined();
      else if (interval > 0 && sides.every(({ length }) => length > 0)) {
        expect(isCanaryMember(owner!)).toBe(isCanary(i, interval));
      } else expect(owner).toBeDefined();
    }
  }
  if (!hasEqualSubscriptions) return;
  const loads = (side: boolean) =>
    found.filter((_, i) => interval === 0 || isCanaryMember(members[i]!) === side).map((one) =>
      one.assignedPartitions.reduce((sum, { partitions }) => sum + partitions.length, 0)
    );
  for (const side of [loads(true), loads(false)]) {
    if (side.length > 0) expect(Math.max(...side) - Math.min(...side)).toBeLessThanOrEqual(1);
  }
}
