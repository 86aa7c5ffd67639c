import { describe, expect, it } from "vitest";
import type { GroupMember, MemberAssignment } from "kafka-wire/client-parts";
import { assignSticky } from "../../../../codec/client/consumer/group/sticky_assignor.ts";
import { fromHex } from "../../../support/hex.ts";
import { range } from "../../../support/lists.ts";
import { Random } from "../../../support/random.ts";
import { splitSweep } from "../../../support/slow.ts";

type Partitions = MemberAssignment["assignedPartitions"];

function member(memberId: string, partitions: number[], rest?: Partial<GroupMember>): GroupMember {
  return { memberId, topics: ["t"], ownedPartitions: [{ topic: "t", partitions }], ...rest };
}

/** Returns each member's partitions of the topic "t". */
function assign(members: GroupMember[], count: number): (readonly number[])[] {
  return assignSticky(members, (topic) => topic === "t" ? count : 0)
    .map(({ assignedPartitions }) => assignedPartitions[0]?.partitions ?? []);
}

function toNames(list: Partitions = []): string[] {
  return list.flatMap(({ topic, partitions }) => partitions.map((index) => `${topic}-${index}`));
}

/** Returns a group in which most partitions have an owner, which may not subscribe to them. */
function createGroup(random: Random, memberCount: number, counts: Map<string, number>) {
  const percent = random.one([100, 70, 40]);
  const members = Array.from({ length: memberCount }, (_, i) => ({
    memberId: `m${i}`,
    topics: [...counts.keys()].filter(() => random.chance(percent)),
    ownedPartitions: [] as { topic: string; partitions: number[] }[],
  }));
  const owners = members.slice(random.below(memberCount));
  for (const [topic, count] of counts) {
    for (let index = 0; index <= count; index++) {
      if (random.chance(80)) {
        random.one(owners).ownedPartitions.push({ topic, partitions: [index] });
      }
    }
  }
  return members;
}

function createTopics(random: Random, length: number, maxPartitions: number): Map<string, number> {
  return new Map(Array.from({ length }, (_, i) => [`t${i}`, random.below(maxPartitions + 1)]));
}

/** Returns a number that is lower for better balance and, after that, for more kept partitions. */
function score(members: GroupMember[], assigned: string[][]): number {
  return assigned.reduce((sum, names, i) => {
    const owned = toNames(members[i]!.ownedPartitions);
    return sum + 1_000 * names.length ** 2 - names.filter((name) => owned.includes(name)).length;
  }, 0);
}

function findBestScore(members: GroupMember[], topics: Map<string, number>): number {
  let candidates = [members.map((): string[] => [])];
  for (const [topic, count] of topics) {
    const subscribers = [...members.keys()].filter((i) => members[i]!.topics.includes(topic));
    for (let index = 0; index < count && subscribers.length > 0; index++) {
      candidates = candidates.flatMap((assigned) =>
        subscribers.map((owner) =>
          assigned.map((names, i) => i === owner ? [...names, `${topic}-${index}`] : names)
        )
      );
    }
  }
  return candidates.reduce((best, assigned) => Math.min(best, score(members, assigned)), Infinity);
}

/** Checks that each partition has one subscribed owner, and that no move improves the balance. */
function checkBalance(members: GroupMember[], topics: Map<string, number>, label: string) {
  const result = assignSticky(members, (topic) => topics.get(topic)!);
  const loads = result.map(({ assignedPartitions }) => toNames(assignedPartitions).length);
  for (const [topic, count] of topics) {
    const subscribers = [...members.keys()].filter((i) => members[i]!.topics.includes(topic));
    const lowest = Math.min(...subscribers.map((i) => loads[i]!));
    const assigned = result.map(({ assignedPartitions }) =>
      assignedPartitions.find((entry) => entry.topic === topic)?.partitions ?? []
    );
    expect(assigned.flat().sort((a, b) => a - b), label)
      .toEqual(subscribers.length > 0 ? [...Array(count).keys()] : []);
    const owners = [...assigned.keys()].filter((i) => assigned[i]!.length > 0);
    expect(owners.filter((i) => !subscribers.includes(i) || loads[i]! > lowest + 1), label)
      .toEqual([]);
  }
  return result;
}

describe("assignSticky", () => {
  it("moves only the partitions that a new member needs", () => {
    expect(assign([member("a", []), member("b", [0, 2, 4]), member("c", [1, 3, 5])], 6))
      .toEqual([[4, 5], [0, 2], [1, 3]]);
  });
  it("spreads each topic over the members, at first and when a member joins", () => {
    const topics = ["t", "u"];
    const all = topics.map((topic) => ({ topic, partitions: [0, 1] }));
    for (const ownedPartitions of [[], all]) {
      const members = [{ memberId: "a", topics, ownedPartitions }, { memberId: "b", topics }];
      expect(assignSticky(members, () => 2).map((it) => toNames(it.assignedPartitions)))
        .toEqual([["t-0", "u-0"], ["t-1", "u-1"]]);
    }
  });
  it("ignores claims that are repeated, or on missing or unsubscribed partitions", () => {
    const unsubscribed = member("c", [0], { topics: ["gone"], generationId: 9 });
    expect(assign([member("a", [-1, 2]), member("b", [0, 0]), unsubscribed], 2))
      .toEqual([[1], [0], []]);
  });
  for (
    const [source, rest] of [
      ["its subscription", { generationId: 5, userData: fromHex("00000001") }],
      ["Java's user data", { generationId: -1, userData: fromHex("ff00000005ff").subarray(1, 5) }],
      ["librdkafka's user data", { userData: fromHex("00000001000174000000010000000000000005") }],
    ] as const
  ) {
    it(`resolves a double claim by a member's generation in ${source}`, () => {
      const against = (generationId: number) =>
        assign([member("a", []), member("b", [0], rest), member("c", [0], { generationId })], 1);
      expect(against(4)).toEqual([[], [0], []]);
      expect(against(5)).toEqual([[0], [], []]);
      expect(against(6)).toEqual([[], [], [0]]);
    });
  }
  it("treats user data that is too short as an unknown generation", () => {
    for (const userData of [null, new Uint8Array(0), fromHex("7f7f7f")]) {
      expect(assign([member("a", [0], { userData }), member("b", [0], { generationId: 0 })], 1))
        .toEqual([[], [0]]);
    }
  });
  it("returns nothing for an empty group, and rejects an invalid partition count", () => {
    expect(assign([], 3)).toEqual([]);
    expect(() => assign([member("a", [])], -1)).toThrow(RangeError);
  });
  for (const [mark, seeds] of splitSweep(range(150), 10)) {
    it(`is as balanced and as sticky as the best of all possible assignments${mark}`, () => {
      for (const seed of seeds) {
        const random = new Random(seed);
        const topics = createTopics(random, 4, 2);
        const members = createGroup(random, 2 + random.below(3), topics);
        const assigned = checkBalance(members, topics, `seed ${seed}`)
          .map(({ assignedPartitions }) => toNames(assignedPartitions));
        expect(score(members, assigned), `seed ${seed}`).toBe(findBestScore(members, topics));
      }
    });
  }
  it("ignores the order of members, and revokes nothing after the first cooperative round [slow]", () => {
    for (let seed = 0; seed < 150; seed++) {
      const [random, label] = [new Random(seed), `seed ${seed}`];
      const topics = createTopics(random, 1 + random.below(8), 15);
      const count = (topic: string) => topics.get(topic)!;
      const members = createGroup(random, 1 + random.below(12), topics);
      const target = checkBalance(members, topics, label);

      const reversed = members.map((it) => ({ ...it, topics: [...it.topics].reverse() })).reverse();
      expect(assignSticky(reversed, count).reverse(), label).toEqual(target);

      const owned = members.map(({ ownedPartitions }) => toNames(ownedPartitions));
      const afterFirst = members.map((it, i) => ({
        ...it,
        ownedPartitions: target[i]!.assignedPartitions.map(({ topic, partitions }) => ({
          topic,
          partitions: partitions.filter((index) =>
            owned.every((names, j) => j === i || !names.includes(`${topic}-${index}`))
          ),
        })),
      }));
      const second = checkBalance(afterFirst, topics, label);
      for (const [i, { ownedPartitions }] of afterFirst.entries()) {
        const assigned = toNames(second[i]!.assignedPartitions);
        expect(toNames(ownedPartitions).filter((name) => !assigned.includes(name)), label)
          .toEqual([]);
      }
      for (const result of [target, second]) {
        const settled = members.map((it, i) => ({
          ...it,
          ownedPartitions: result[i]!.assignedPartitions,
        }));
        expect(assignSticky(settled, count), label).toEqual(result);
      }
    }
  });
  for (const [mark, seeds] of splitSweep(range(3), 3)) {
    it(`balances 10,000 partitions over 500 members${mark}`, () => {
      const topics = new Map(Array.from({ length: 50 }, (_, i) => [`t${i}`, 200]));
      for (const seed of seeds) {
        checkBalance(createGroup(new Random(seed), 500, topics), topics, `seed ${seed}`);
      }
    });
  }
});
