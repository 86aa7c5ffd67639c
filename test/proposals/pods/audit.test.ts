import { describe, expect, it } from "vitest";
import { auditPlacement, canaryRules, type PodBroker, type PodFinding } from "kafka-wire/pods";
import type { PodPartition } from "../../../codec/proposals/pods/cluster.ts";

type AuditOptions = Parameters<typeof auditPlacement>[0];

const CANARY = "canary-broker";
const brokers: readonly PodBroker[] = [
  ...[0, 1, 2].map((id) => ({ id, rack: `r${id}`, pod: "main" })),
  ...[3, 4, 5].map((id) => ({ id, rack: `r${id - 3}`, pod: CANARY })),
];
const rules = canaryRules({ interval: 2 });

/** Numbers the partitions from 0, so the odd ones are canaries. */
function createTopic(...partitions: Omit<PodPartition, "partition">[]) {
  return { name: "t", partitions: partitions.map((one, partition) => ({ partition, ...one })) };
}

const wellPlaced = createTopic({ replicas: [0, 1] }, { replicas: [3, 4] });

function findings(request: Partial<AuditOptions>): readonly PodFinding[] {
  return auditPlacement({ brokers, topics: [wellPlaced], rules, ...request }).findings;
}

function at(partition: number) {
  return { topic: "t", partition };
}

type Expected = Omit<PodFinding, "severity">;

describe("auditPlacement", () => {
  it("reports no findings for a correct placement and describes the pods", () => {
    const { findings, pods } = auditPlacement({ brokers, topics: [wellPlaced], rules });
    expect(findings).toEqual([]);
    expect(pods.map(({ pod, leaders, replicas }) => [pod, leaders, replicas]))
      .toEqual([[CANARY, 1, 2], ["main", 1, 2]]);
  });

  it("names a topic once in UNDERSIZED, however many of its partitions do not fit", () => {
    const wide = { replicas: [0, 1, 2, 3] };
    const found = findings({ topics: [createTopic(wide, { replicas: [4] }, wide)] });
    expect(found.find(({ code }) => code === "UNDERSIZED")?.topics).toEqual(["t"]);
  });

  it("reports NO_CANARY for a user's topic that starts with __, but not for Kafka's", () => {
    const topics = ["__consumer_offsets", "__remote_log_metadata", "__mine"]
      .map((name) => ({ ...createTopic({ replicas: [0] }), name }));
    expect(findings({ topics }).filter(({ code }) => code === "NO_CANARY"))
      .toMatchObject([{ topic: "__mine" }]);
  });

  const rows: readonly [title: string, request: Partial<AuditOptions>, expected: Expected[]][] = [
    ["reports LEAK for canary replicas outside the canary pod", {
      topics: [createTopic({ replicas: [0] }, { replicas: [3, 1, 2] })],
    }, [{ code: "LEAK", ...at(1), brokers: [1, 2], pods: [CANARY] }]],
    ["reports SPILL for a regular replica in the canary pod", {
      topics: [createTopic({ replicas: [0, 4] }, { replicas: [3] })],
    }, [{ code: "SPILL", ...at(0), brokers: [4], pods: [CANARY] }]],
    ["reports UNLABELLED for canary and regular replicas on a broker without a pod", {
      brokers: [...brokers, { id: 6, rack: "r0" }],
      topics: [createTopic({ replicas: [0, 6] }, { replicas: [6, 3], leader: 3 })],
    }, [
      { code: "UNLABELLED", ...at(0), brokers: [6], pods: [] },
      { code: "UNLABELLED", ...at(1), brokers: [6], pods: [] },
    ]],
    ["reports UNDERSIZED if a pod has fewer unfenced brokers than the largest replication factor", {
      brokers: brokers.map((broker) => ({ ...broker, isFenced: broker.id === 3 })),
      topics: [createTopic({ replicas: [0, 1, 2] }, { replicas: [4, 5, 3] }), {
        ...wellPlaced,
        name: "u",
      }],
    }, [{ code: "UNDERSIZED", brokers: [4, 5], pods: [CANARY], expected: 3, topics: ["t"] }]],
    ["asks nothing of the canary pod for regular partitions", {
      brokers: brokers.map((broker) => ({ ...broker, isFenced: broker.id === 3 })),
      topics: [createTopic({ replicas: [0, 1, 2] }, { replicas: [4, 5] })],
    }, []],
    ["asks nothing of the canary pod for an internal topic", {
      brokers: brokers.map((broker) => ({ ...broker, isFenced: broker.id === 3 })),
      topics: [{
        ...createTopic({ replicas: [0, 1, 2] }, { replicas: [1, 2, 0] }),
        name: "__consumer_offsets",
      }],
    }, []],
    ["reports no NO_CANARY for an internal topic", {
      topics: [wellPlaced, { ...createTopic({ replicas: [2] }), name: "__transaction_state" }],
    }, []],
    ["reports UNDERSIZED for both pods if expectedReplicationFactor is too large", {
      expectedReplicationFactor: 4,
    }, [
      { code: "UNDERSIZED", brokers: [3, 4, 5], pods: [CANARY], expected: 4, topics: [] },
      { code: "UNDERSIZED", brokers: [0, 1, 2], pods: ["main"], expected: 4, topics: [] },
    ]],
    ["reports UNDERSIZED for the brokers without a pod", {
      brokers: [{ id: 0 }, { id: 3, pod: CANARY }, { id: 4, pod: CANARY }],
      topics: [createTopic({ replicas: [] }, { replicas: [3, 4] })],
      expectedReplicationFactor: 2,
    }, [{ code: "UNDERSIZED", brokers: [0], pods: [], expected: 2, topics: [] }]],
    ["reports RACK_NARROW if the canary pod spans fewer racks than the other brokers", {
      brokers: brokers.map((broker) => broker.id < 3 ? broker : { ...broker, rack: "r0" }),
    }, [{ code: "RACK_NARROW", brokers: [3, 4, 5], pods: [CANARY], expected: 3 }]],
    ["reports RACK_NARROW if the regular brokers span fewer racks than the canary pod", {
      brokers: brokers.map((broker) => broker.id === 2 ? { ...broker, rack: "r0" } : broker),
    }, [{ code: "RACK_NARROW", brokers: [0, 1, 2], pods: ["main"], expected: 3 }]],
    ["allows no canary in tiered storage's topic", {
      topics: [{ ...wellPlaced, name: "__remote_log_metadata" }],
    }, [{
      code: "SPILL",
      topic: "__remote_log_metadata",
      partition: 1,
      brokers: [3, 4],
      pods: [CANARY],
    }]],
    ["reports NO_CANARY for a topic with fewer partitions than the interval", {
      topics: [wellPlaced, { name: "small", partitions: [{ partition: 0, replicas: [0] }] }],
    }, [{ code: "NO_CANARY", topic: "small", brokers: [], pods: [CANARY] }]],
    ["reports only DEAD_RULE if all canary brokers are fenced", {
      brokers: brokers.map((broker) => ({ ...broker, isFenced: broker.id >= 3 })),
      topics: [createTopic({ replicas: [4] }, { replicas: [0] })],
    }, [{ code: "DEAD_RULE", brokers: [3, 4, 5], pods: [CANARY] }]],
    ["reports DEAD_RULE if the canary pod has no brokers", {
      brokers: brokers.slice(0, 3),
      topics: [createTopic({ replicas: [1] }, { replicas: [0] })],
    }, [{ code: "DEAD_RULE", brokers: [], pods: [CANARY] }]],
    ["reports only OVERLAP for a partition that two rules claim", {
      rules: new Map([...rules, ["main", (partition: number) => partition === 1]]),
      topics: [createTopic({ replicas: [] }, { replicas: [0, 3] })],
    }, [{ code: "OVERLAP", ...at(1), brokers: [], pods: [CANARY, "main"] }]],
    ["reports LEADER_OUTSIDE if a replica inside the pod is in sync", {
      topics: [createTopic({ replicas: [1] }, { replicas: [3, 0], leader: 0, isr: [0, 3] })],
    }, [
      { code: "LEAK", ...at(1), brokers: [0], pods: [CANARY] },
      { code: "LEADER_OUTSIDE", ...at(1), brokers: [0], pods: [CANARY] },
    ]],
    ["does not report LEADER_OUTSIDE without a leader or an in-sync replica inside the pod", {
      topics: [createTopic(
        { replicas: [1] },
        { replicas: [3, 0], leader: 0, isr: [0] },
        { replicas: [1] },
        { replicas: [4], leader: -1 },
      )],
    }, [{ code: "LEAK", ...at(1), brokers: [0], pods: [CANARY] }]],
    ["reports LEADER_OUTSIDE for a leader without a pod", {
      brokers: [...brokers, { id: 6 }],
      topics: [createTopic({ replicas: [0] }, { replicas: [6, 3] })],
    }, [
      { code: "UNLABELLED", ...at(1), brokers: [6], pods: [] },
      { code: "LEADER_OUTSIDE", ...at(1), brokers: [6], pods: [CANARY] },
    ]],
    ["reports SKEW if the load within a pod is uneven", {
      topics: [createTopic(...[0, 3, 0, 4, 0, 5, 1, 3].map((id) => ({ replicas: [id] })))],
    }, [{ code: "SKEW", brokers: [0, 1, 2], pods: ["main"] }]],
    ["does not report SKEW within a larger skewLimit", {
      topics: [createTopic(...[0, 3, 0, 4, 0, 5, 1, 3].map((id) => ({ replicas: [id] })))],
      skewLimit: 2.5,
    }, []],
    ["never reports SKEW for a difference of two", {
      topics: [
        createTopic({ replicas: [0] }, { replicas: [3] }, { replicas: [0] }, { replicas: [3] }),
      ],
      skewLimit: 0,
    }, []],
    ["reports POD_UNKNOWN if no broker has a pod", {
      brokers: brokers.map(({ id }) => ({ id })),
      topics: [],
    }, [
      { code: "POD_UNKNOWN", brokers: [0, 1, 2, 3, 4, 5], pods: [] },
      { code: "DEAD_RULE", brokers: [], pods: [CANARY] },
    ]],
    ["reports POD_UNKNOWN for stale pods and unlisted brokers", {
      brokers: brokers.map((broker) => ({
        ...broker,
        confidence: broker.id === 4 ? "stale" as const : "seen" as const,
      })),
      topics: [createTopic({ replicas: [0, 42] }, { replicas: [3, 7, 42] })],
    }, [{ code: "POD_UNKNOWN", brokers: [4, 7, 42], pods: [] }]],
    ["reports MIXED_CASE for pod names that differ only in case or whitespace", {
      brokers: [
        { id: 0, pod: "Main" },
        { id: 1, pod: "main" },
        { id: 3, pod: "Canary-Broker" },
        { id: 4, pod: CANARY },
        { id: 5, pod: " main" },
      ],
      topics: [],
    }, [
      { code: "MIXED_CASE", brokers: [3, 4], pods: [CANARY, "Canary-Broker"] },
      { code: "MIXED_CASE", brokers: [0, 1, 5], pods: ["Main", "main", " main"] },
    ]],
    ["skips the checks that need a rule if there are no rules", {
      rules: new Map(),
      brokers: [{ id: 0, pod: "a" }, { id: 1, pod: "A" }, { id: 2 }],
      topics: [createTopic({ replicas: [0, 2, 9] }, { replicas: [0] })],
    }, [{ code: "MIXED_CASE", brokers: [0, 1], pods: ["a", "A"] }]],
  ];
  for (const [title, request, expected] of rows) {
    it(title, () => {
      const found = findings(request).map(({ severity: _, ...rest }) => rest);
      expect(found).toEqual(expected);
    });
  }

  it("assigns a fixed severity to each code", () => {
    const severities: Record<PodFinding["code"], PodFinding["severity"]> = {
      POD_UNKNOWN: "warning",
      MIXED_CASE: "warning",
      DEAD_RULE: "error",
      UNDERSIZED: "error",
      RACK_NARROW: "warning",
      SKEW: "warning",
      NO_CANARY: "info",
      OVERLAP: "error",
      LEAK: "error",
      SPILL: "error",
      UNLABELLED: "warning",
      LEADER_OUTSIDE: "warning",
    };
    const all = rows.flatMap(([, request]) => findings(request));
    expect(all.filter(({ code, severity }) => severities[code] !== severity)).toEqual([]);
    expect(new Set(all.map(({ code }) => code)).size).toBe(Object.keys(severities).length);
  });
  it("rejects a duplicate broker ID", () => {
    expect(() => findings({ brokers: [{ id: 7 }, { id: 7 }] })).toThrow(
      "Invalid brokers: 7 is listed twice",
    );
  });
});
