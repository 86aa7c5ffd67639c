import { describe, expect, it } from "vitest";
import {
  canaryRules,
  createStripedPlacer,
  type Placement,
  PlacementError,
  type PlacementRequest,
  placePartitions,
  type PodBroker,
} from "kafka-wire/pods";
import { catchError } from "../../support/codec_errors.ts";

const CANARY = "canary-broker";
const main: readonly PodBroker[] = [0, 1, 2].map((id) => ({ id, rack: null, pod: "main" }));
const canary: readonly PodBroker[] = [3, 4].map((id) => ({ id, rack: null, pod: CANARY }));
const allBrokers = [...main, ...canary];
const podless: PodBroker = { id: 5, rack: null, pod: null };
const rules = canaryRules({ interval: 5 });

function place(request: Partial<PlacementRequest>): Placement {
  const all = { brokers: allBrokers, rules, replicationFactor: 1, count: 10, ...request };
  return placePartitions(all, createStripedPlacer(7));
}

/** Formats each range as its partitions, pod and brokers, such as "0-3 none 0,1,2". */
function formatRanges({ ranges }: Placement): string[] {
  return ranges.map(({ start, count, pod, brokers }) => {
    const partitions = count === 1 ? `${start}` : `${start}-${start + count - 1}`;
    return `${partitions} ${pod === null ? "none" : "canary"} ${brokers.join()}`;
  });
}

function every(n: number): (partition: number) => boolean {
  return (partition) => partition % n === n - 1;
}

describe("placePartitions", () => {
  const rows: readonly [title: string, request: Partial<PlacementRequest>, ranges: string[]][] = [
    ["splits a topic into ranges at each canary", {}, [
      "0-3 none 0,1,2",
      "4 canary 3,4",
      "5-8 none 0,1,2",
      "9 canary 3,4",
    ]],
    ["uses absolute indexes for partitions added to a topic", { start: 8, count: 4 }, [
      "8 none 0,1,2",
      "9 canary 3,4",
      "10-11 none 0,1,2",
    ]],
    ["returns one range for a topic without canaries", { count: 4 }, ["0-3 none 0,1,2"]],
    ["places all partitions in the canary pod if the interval is 1", {
      rules: canaryRules({ interval: 1 }),
      count: 3,
    }, ["0-2 canary 3,4"]],
    ["uses all brokers if there are no rules", { rules: new Map(), count: 6 }, [
      "0-5 none 0,1,2,3,4",
    ]],
    ["lets a broker without a pod host any partition", { brokers: [...allBrokers, podless] }, [
      "0-3 none 0,1,2,5",
      "4 canary 3,4,5",
      "5-8 none 0,1,2,5",
      "9 canary 3,4,5",
    ]],
    [
      "ignores the canary rule if the only canary broker is fenced",
      { brokers: [...main, { ...canary[0]!, isFenced: true }] },
      ["0-9 none 0,1,2,3"],
    ],
    ["ignores the canary rule if only a broker without a pod could host canaries", {
      brokers: [...main, podless],
    }, ["0-9 none 0,1,2,5"]],
    ["ignores an overlap with the rule of a pod that has no brokers", {
      rules: new Map([[CANARY, every(3)], ["gone", every(2)]]),
      count: 6,
    }, ["0-1 none 0,1,2", "2 canary 3,4", "3-4 none 0,1,2", "5 canary 3,4"]],
    ["treats the empty string and a name in another case as other pods", {
      brokers: [...allBrokers, { id: 5, pod: "" }, { id: 6, pod: "Canary-Broker" }],
      count: 5,
    }, ["0-3 none 0,1,2,5,6", "4 canary 3,4"]],
  ];
  for (const [title, request, ranges] of rows) {
    it(title, () => {
      const found = place(request);
      expect(formatRanges(found)).toEqual(ranges);
      const start = request.start ?? 0;
      const partitions = found.assignments.map(({ partition }) => partition);
      expect(partitions).toEqual(
        Array.from({ length: request.count ?? 10 }, (_, i) => start + i),
      );
      for (const { start, count, brokers } of found.ranges) {
        const own = found.assignments.filter(({ partition }) =>
          partition >= start && partition < start + count
        );
        expect(own.flatMap(({ replicas }) => replicas).every((id) => brokers.includes(id)))
          .toBe(true);
      }
    });
  }

  const failures: readonly [
    title: string,
    request: Partial<PlacementRequest>,
    reason: string,
    details: PlacementError["details"],
    message: string,
  ][] = [
    [
      "only canary brokers exist",
      { brokers: canary },
      "INVALID_REPLICATION_FACTOR",
      { partition: 0, pods: [CANARY], replicationFactor: 1, brokers: 0 },
      'Cannot place partition 0 outside pod "canary-broker": no unfenced broker is eligible',
    ],
    [
      "two rules claim a partition",
      { rules: new Map([[CANARY, every(3)], ["main", every(2)]]) },
      "PLACEMENT_OVERLAP",
      { partition: 5, pods: [CANARY, "main"] },
      'Cannot place partition 5: the rules of pods "canary-broker" and "main" overlap',
    ],
    [
      "the canary pod has fewer brokers than the replication factor",
      { replicationFactor: 3 },
      "INVALID_REPLICATION_FACTOR",
      { partition: 4, pods: [CANARY], replicationFactor: 3, brokers: 2 },
      'Cannot place partition 4 in pod "canary-broker": replication factor 3 exceeds the number of eligible brokers (2)',
    ],
    [
      "the replication factor is 0",
      { replicationFactor: 0 },
      "INVALID_REPLICATION_FACTOR",
      { partition: 0, pods: [CANARY], replicationFactor: 0, brokers: 3 },
      'Cannot place partition 0 outside pod "canary-broker": replication factor 0 is less than 1',
    ],
    [
      "all brokers are fenced",
      { brokers: allBrokers.map((broker) => ({ ...broker, isFenced: true })), start: 2 },
      "INVALID_REPLICATION_FACTOR",
      { partition: 2, pods: [], replicationFactor: 1, brokers: 5 },
      "Cannot place partition 2: no unfenced broker is eligible",
    ],
    [
      "there are no brokers",
      { brokers: [], rules: new Map() },
      "INVALID_REPLICATION_FACTOR",
      { partition: 0, pods: [], replicationFactor: 1, brokers: 0 },
      "Cannot place partition 0: no unfenced broker is eligible",
    ],
  ];
  for (const [title, request, reason, details, message] of failures) {
    it(`throws ${reason} if ${title}`, () => {
      const error = catchError(() => place(request));
      expect(error).toBeInstanceOf(PlacementError);
      expect(error).toMatchObject({ name: "PlacementError", reason, details, message });
    });
  }
  it("counts fenced brokers towards the replication factor", () => {
    const brokers = [...main, canary[0]!, { ...canary[1]!, isFenced: true }];
    const { assignments } = place({ brokers, replicationFactor: 2 });
    expect(assignments[4]).toEqual({ partition: 4, replicas: [3, 4] });
  });
  it("returns exactly the placer's result if there are no rules", () => {
    const alone = createStripedPlacer(7);
    const next = alone({
      start: 0,
      replicationFactor: 2,
      brokers: allBrokers,
      pods: [],
      location: "",
    });
    const expected = Array.from({ length: 10 }, () => next());
    const without = allBrokers.map(({ id }) => ({ id }));
    for (const request of [{ rules: new Map() }, { brokers: without, rules: new Map() }]) {
      const { assignments } = place({ ...request, replicationFactor: 2 });
      expect(assignments.map(({ replicas }) => replicas)).toEqual(expected);
    }
  });
  it("places each range like a separate call of the placer without carryState", () => {
    const placer = createStripedPlacer(7);
    const expected = [4, 1, 4, 1].flatMap((length) => {
      const brokers = length === 1 ? canary : main;
      const next = placer({ start: 0, replicationFactor: 2, brokers, pods: [], location: "" });
      return Array.from({ length }, () => next());
    });
    expect(place({ replicationFactor: 2 }).assignments.map((it) => it.replicas)).toEqual(expected);
  });
  it("restarts the placer at each later range unless carryState is set", () => {
    const listRestarts = (carryState: boolean) => {
      const request = { brokers: allBrokers, rules, count: 10, replicationFactor: 1, carryState };
      const { assignments } = placePartitions(request, () => (restart) => [restart ? 1 : 0]);
      return assignments.filter(({ replicas }) => replicas[0] === 1).map((it) => it.partition);
    };
    expect(listRestarts(false)).toEqual([5, 9]);
    expect(listRestarts(true)).toEqual([]);
  });
  it("returns an empty placement for a count of 0", () => {
    expect(place({ count: 0 })).toMatchObject({ assignments: [], ranges: [] });
  });
});

describe("the validation of placePartitions", () => {
  const rows: readonly [request: Partial<PlacementRequest>, message: string][] = [
    [{ count: -1 }, "Invalid count: expected an integer from 0 to 1000000, found -1"],
    [{ count: 1_000_001 }, "Invalid count: expected an integer from 0 to 1000000, found 1000001"],
    [{ count: NaN }, "Invalid count: expected an integer from 0 to 1000000, found NaN"],
    [{ start: -1 }, "Invalid start: expected an integer from 0 to 2147483647, found -1"],
    [
      { start: 2_147_483_638 },
      "Invalid start: expected an integer from 0 to 2147483637, found 2147483638",
    ],
    [
      { replicationFactor: 1.5 },
      "Invalid replicationFactor: expected an integer from -2147483647 to 2147483647, found 1.5",
    ],
    [{ brokers: [...allBrokers, { id: 3 }] }, "Invalid brokers: 3 is listed twice"],
    [
      { brokers: [{ id: -1 }] },
      "Invalid broker ID: expected an integer from 0 to 2147483647, found -1",
    ],
    [
      { brokers: Array.from({ length: 20_000 }, (_, id) => ({ id })), count: 1_000 },
      "Cannot place 1000 partitions on 20000 brokers",
    ],
    [{ rules: { interval: 5 } as never }, "Invalid rules: expected a Map"],
  ];
  for (const [request, message] of rows) {
    it(`throws: ${message}`, () => {
      expect(() => place(request)).toThrow(message);
    });
  }
});
