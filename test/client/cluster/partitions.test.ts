import { describe, expect, it } from "vitest";
import { groupByLeader, partitionForKey } from "kafka-wire/client-parts";
import { assignRange } from "../../../codec/client/consumer/group/assignors.ts";
import { readKafkaVectors } from "../../proposals/pods/kafka_vectors.ts";
import { fromHex } from "../../support/hex.ts";

describe("partitionForKey", () => {
  it("chooses the same partition as Kafka 4.4.0 for 209 keys", async () => {
    const vectors = await readKafkaVectors("murmur2");
    expect(vectors).toHaveLength(209);
    expect(vectors.map(({ hex }) => partitionForKey(fromHex(hex), 7)))
      .toEqual(vectors.map(({ positive }) => positive % 7));
  });

  it("rejects a key that is not bytes, and a topic without partitions", () => {
    expect(() => partitionForKey("secret" as never, 3)).toThrow("a Uint8Array, found string");
    expect(() => partitionForKey(new Uint8Array(1), 0)).toThrow("Check that the topic exists");
  });
});

describe("groupByLeader", () => {
  it("groups by leader and topic, and lists partitions without a known leader under -1", () => {
    const leaders: Record<string, number[]> = { a: [1, 2, 1, -1], b: [2] };
    const partitionsOf = (topic: string) =>
      (leaders[topic] ?? []).map((leaderId, partition) => (
        { partition, leaderId, leaderEpoch: 0, replicas: [], isr: [] }
      ));
    const [a2, b0, a1, a0, a3, a9, c0] = ["a2", "b0", "a1", "a0", "a3", "a9", "c0"]
      .map((name) => ({ topic: name[0]!, partition: Number(name[1]), name }));
    expect(groupByLeader({ partitionsOf }, [a2!, b0!, a1!, a0!, a3!, a9!, c0!])).toEqual([{
      leaderId: 1,
      route: { leader: "a", partition: 2 },
      topics: [{ topic: "a", partitions: [a2, a0] }],
    }, {
      leaderId: 2,
      route: { leader: "a", partition: 1 },
      topics: [{ topic: "a", partitions: [a1] }, { topic: "b", partitions: [b0] }],
    }, {
      leaderId: -1,
      route: { leader: "a", partition: 3 },
      topics: [{ topic: "a", partitions: [a3, a9] }, { topic: "c", partitions: [c0] }],
    }]);
  });
});

describe("assignRange", () => {
  it("counts a member once although it lists a topic twice", () => {
    const members = [{ memberId: "a", topics: ["t", "t"] }, { memberId: "b", topics: ["t"] }];
    expect(assignRange(members, () => 6).map((it) => it.assignedPartitions[0]!.partitions))
      .toEqual([[0, 1, 2], [3, 4, 5]]);
  });

  it("rejects an invalid partition count", () => {
    expect(() => assignRange([{ memberId: "a", topics: ["t"] }], () => undefined as never))
      .toThrow("countPartitions must return a non-negative integer");
  });
});
