import { describe, expect, it } from "vitest";
import {
  canaryRules,
  planReassignment,
  type PodBroker,
  type ReassignmentPlan,
} from "kafka-wire/pods";
import type { PodPartition } from "../../../codec/proposals/pods/cluster.ts";
import { readKafkaVectors } from "./kafka_vectors.ts";

type PlanOptions = Parameters<typeof planReassignment>[0];

const CANARY = "canary-broker";
const brokers: readonly PodBroker[] = [
  ...[0, 1, 2].map((id) => ({ id, rack: `r${id}`, pod: "main" })),
  ...[3, 4, 5].map((id) => ({ id, rack: `r${id - 3}`, pod: CANARY })),
];
const rules = canaryRules({ interval: 2 });

/** Plans a topic that has only partition 1, a canary. */
function planCanary(one: Omit<PodPartition, "partition">, request: Partial<PlanOptions> = {}) {
  const topics = [{ name: "t", partitions: [{ partition: 1, ...one }] }];
  return planReassignment({ brokers, topics, rules, ...request });
}

function getReplicas({ reassignment }: ReassignmentPlan): readonly number[] | undefined {
  return reassignment.partitions[0]?.replicas;
}

describe("planReassignment", () => {
  it("returns an empty plan for a correct placement", () => {
    expect(planCanary({ replicas: [3, 4] })).toEqual({
      reassignment: { version: 1, partitions: [] },
      rollback: { version: 1, partitions: [] },
      moves: [],
      impossible: [],
    });
  });
  it("moves only the leaked replica and returns the rollback", () => {
    expect(planCanary({ replicas: [3, 1, 5] })).toEqual({
      reassignment: { version: 1, partitions: [{ topic: "t", partition: 1, replicas: [3, 4, 5] }] },
      rollback: { version: 1, partitions: [{ topic: "t", partition: 1, replicas: [3, 1, 5] }] },
      moves: [{ topic: "t", partition: 1, removed: [1], added: [4] }],
      impossible: [],
    });
  });
  it("moves a regular replica out of the canary pod", () => {
    const topics = [{ name: "t", partitions: [{ partition: 0, replicas: [4, 2] }] }];
    const plan = planReassignment({ brokers, topics, rules });
    expect(plan.moves).toEqual([{ topic: "t", partition: 0, removed: [4], added: [1] }]);
    expect(getReplicas(plan)).toEqual([2, 1]);
  });

  const leaders: readonly [title: string, one: Omit<PodPartition, "partition">, after: number[]][] =
    [
      ["keeps the preferred leader if it stays", {
        replicas: [3, 0],
        leader: 0,
      }, [3, 4]],
      ["puts the current leader first if the preferred leader moves", {
        replicas: [0, 3, 4],
        leader: 4,
        isr: [0, 3, 4],
      }, [4, 5, 3]],
      ["puts an in-sync replica first if the leader moves", {
        replicas: [0, 3, 4],
        leader: 0,
        isr: [0, 4],
      }, [4, 5, 3]],
      ["puts a remaining replica first if all in-sync replicas move", {
        replicas: [0, 3, 4],
        leader: 0,
        isr: [0],
      }, [3, 5, 4]],
      ["keeps positions if all replicas move", { replicas: [0, 1], leader: 0 }, [3, 4]],
      ["keeps each replica in its rack", { replicas: [2, 0, 1] }, [5, 3, 4]],
    ];
  for (const [title, one, after] of leaders) {
    it(`${title}: ${one.replicas} becomes ${after}`, () => {
      expect(getReplicas(planCanary(one))).toEqual(after);
    });
  }

  it("prefers the racks being left", () => {
    expect(getReplicas(planCanary({ replicas: [2, 0] }))).toEqual([5, 3]);
  });
  it("takes a rack from a partition only with disableRackAware", () => {
    const narrow = brokers.map((broker) => broker.id === 5 ? { ...broker, rack: "r0" } : broker);
    const all = { replicas: [0, 1, 2] };
    expect(planCanary(all, { brokers: narrow })).toMatchObject({
      moves: [],
      impossible: [{ reason: "TOO_FEW_RACKS", pods: [CANARY] }],
    });
    expect(planCanary(all, { brokers: narrow, disableRackAware: true }).moves).toHaveLength(1);
    expect(planCanary({ replicas: [1, 2] }, { brokers: narrow }).moves).toHaveLength(1);
  });
  it("uses a broker without a pod only if too few have the right pod", () => {
    const some = [...brokers.slice(0, 4), { id: 6, rack: "r1", pod: null }];
    expect(getReplicas(planCanary({ replicas: [0, 3] }, { brokers: some }))).toEqual([3, 6]);
    const enough = [...some, { id: 5, rack: "r0", pod: CANARY }];
    expect(getReplicas(planCanary({ replicas: [0, 3] }, { brokers: enough }))).toEqual([3, 5]);
  });
  for (const state of ["isFenced", "isCordoned"]) {
    it(`moves replicas only away from a broker that ${state}, and keeps none there`, () => {
      const some = { brokers: brokers.map((it) => ({ ...it, [state]: it.id % 3 === 1 })) };
      expect(getReplicas(planCanary({ replicas: [3, 1] }, some))).toEqual([3, 5]);
      expect(planCanary({ replicas: [4, 0] }, some))
        .toMatchObject({ moves: [], impossible: [{ reason: "BROKER_UNAVAILABLE" }] });
    });
  }
  it("leaves a partition that has a replica on an unlisted broker", () => {
    expect(planCanary({ replicas: [42, 1] }))
      .toMatchObject({ moves: [], impossible: [{ reason: "BROKER_UNAVAILABLE" }] });
  });
  it("spreads replicas evenly over the brokers of an empty pod", () => {
    const many = Array.from({ length: 14 }, (_, id) => ({ id, pod: id < 4 ? "main" : CANARY }));
    const partitions = Array.from({ length: 200 }, (_, partition) => ({
      partition,
      replicas: [partition % 4, (partition + 1) % 4],
    }));
    const plan = planReassignment({ brokers: many, topics: [{ name: "t", partitions }], rules });
    const counts = new Map<number, number>();
    for (const id of plan.moves.flatMap(({ added }) => added)) {
      counts.set(id, (counts.get(id) ?? 0) + 1);
    }
    expect([...counts.values()]).toEqual(Array(10).fill(20));
  });
  it("takes earlier moves into account when it compares load", () => {
    const topics = [{
      name: "t",
      partitions: [
        { partition: 0, replicas: [3] },
        { partition: 3, replicas: [4] },
        { partition: 1, replicas: [0] },
      ],
    }];
    const some = brokers.filter(({ id }) => id !== 5).map(({ id, pod }) => ({ id, pod: pod! }));
    for (let seed = 0; seed < 10; seed++) {
      const { moves } = planReassignment({ brokers: some, topics, rules, seed });
      expect(moves[1]).toEqual({ topic: "t", partition: 1, removed: [0], added: [3] });
    }
  });
  it("breaks ties deterministically by the seed", () => {
    const many = Array.from({ length: 30 }, (_, id) => ({ id, pod: id === 0 ? "main" : CANARY }));
    const chosen = [1, 2, 3, 4].map((seed) =>
      getReplicas(planCanary({ replicas: [0] }, { brokers: many, seed }))
    );
    expect(new Set(chosen.map(String)).size).toBeGreaterThan(1);
    expect(chosen).toEqual(
      [1, 2, 3, 4].map((seed) =>
        getReplicas(planCanary({ replicas: [0] }, { brokers: many, seed }))
      ),
    );
  });

  it("lists the partitions with too few eligible brokers and plans the others", () => {
    const topics = [{
      name: "t",
      partitions: [
        { partition: 0, replicas: [3, 4, 1] },
        { partition: 1, replicas: [0, 1, 2] },
        { partition: 3, replicas: [0] },
      ],
    }];
    const some = brokers.filter(({ id }) => id !== 5)
      .map((broker) => ({ ...broker, isFenced: broker.id === 0 }));
    const plan = planReassignment({ brokers: some, topics, rules });
    const detail = "needs 3, has 2";
    expect(plan.impossible).toEqual([
      { topic: "t", partition: 0, reason: "TOO_FEW_BROKERS", pods: ["main"], detail },
      { topic: "t", partition: 1, reason: "TOO_FEW_BROKERS", pods: [CANARY], detail },
    ]);
    expect(plan.moves.map(({ partition }) => partition)).toEqual([3]);
  });
  it("lists a partition that two rules claim as impossible", () => {
    const two = new Map([...rules, ["main", () => true]]);
    expect(planCanary({ replicas: [0, 3] }, { rules: two }).impossible).toEqual([
      { topic: "t", partition: 1, reason: "PLACEMENT_OVERLAP", pods: [CANARY, "main"] },
    ]);
  });
  it("ignores the rule of a pod that is not live", () => {
    expect(planCanary({ replicas: [0] }, { brokers: brokers.slice(0, 3) }).moves).toEqual([]);
  });
  it("rejects a duplicate broker ID and a cluster that needs too many comparisons", () => {
    expect(() => planCanary({ replicas: [0] }, { brokers: [{ id: 7 }, { id: 7 }] })).toThrow(
      "Invalid brokers: 7 is listed twice",
    );
    const many = Array.from({ length: 30_000 }, (_, id) => ({
      id,
      pod: id < 15_000 ? "main" : CANARY,
    }));
    const replicas = many.slice(0, 14_000).map(({ id }) => id);
    const topics = [{ name: "t", partitions: [{ partition: 1, replicas }] }];
    expect(() => planReassignment({ brokers: many, topics, rules })).toThrow(
      "it needs more than 200000000 comparisons",
    );
  });
});

describe("the JSON of a reassignment", () => {
  it("matches the output of Kafka 4.4.0's reassignment tool, including log directories", async () => {
    const [line] = await readKafkaVectors("reassignment");
    const topics = [
      { name: "__consumer_offsets", partitions: [partition(0, [0, 1, 5], ["any", "any", "/x"])] },
      {
        name: "orders",
        partitions: [partition(4, [3, 0], ["/data/a", "/b"]), partition(9, [4, 3], undefined)],
      },
    ];
    const plan = planReassignment({
      brokers: brokers.slice(0, 5).concat({ id: 5, rack: "r2", pod: CANARY, isFenced: true }),
      topics,
      rules: new Map([[CANARY, (partition) => partition >= 4]]),
    });
    const expected = JSON.parse(line!.text).partitions;
    expect(JSON.stringify({ version: 1, partitions: expected })).toBe(line!.text);
    expect(JSON.stringify(plan.reassignment))
      .toBe(JSON.stringify({ version: 1, partitions: expected.slice(0, 2) }));
  });
  it("lets a new replica use any log directory", () => {
    const { reassignment } = planCanary({ replicas: [0, 1], logDirs: ["/a", "/b"] });
    expect(JSON.parse(JSON.stringify(reassignment))).toEqual(reassignment);
    expect(reassignment.partitions[0]!.log_dirs).toEqual(["any", "any"]);
  });
});

function partition(partition: number, replicas: number[], logDirs?: string[]): PodPartition {
  return { partition, replicas, ...logDirs && { logDirs } };
}
