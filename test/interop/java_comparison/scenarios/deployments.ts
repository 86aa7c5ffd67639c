// Instances of a service come and go, also before its first record and its first commit. Each
// deployment is played with every start, every way of committing and every kind of group, because a
// bug can need a particular value of all four.

import type { Scenario, Step } from "../steps.ts";
import { AUTO_COMMIT, join, type Protocol, withProtocol } from "./consumers.ts";

/** The partition that every assignor moves to a second member. Only it has old records. */
const MOVING = 1;
const RECORDS = [0, 2];

/** `offset` is where the service starts in the moving partition. */
const STARTS = [
  { policy: "earliest", isCommitted: false, offset: 0 },
  { policy: "latest", isCommitted: false, offset: 2 },
  ...["earliest", "latest", "none"].map((policy) => ({ policy, isCommitted: true, offset: 1 })),
];

/** Each returns the steps that commit the record in progress, which is the one before `offset`. */
const COMMITS = {
  "automatic commits": () => [],
  "commit()": (by) => [{ do: "finish", by }, { do: "commit", by }],
  "commit(records)": (by) => [{ do: "commitRecords", by }],
  "commitOffsets": (by, partition, offset) => [{ do: "commitOffset", by, partition, offset }],
  "transactions": (input) => [
    { do: "beginTransaction", input },
    { do: "commitTransaction" },
  ],
} satisfies Record<string, (by: string, partition: number, offset: number) => Step[]>;

/** An instance that "works" processes and commits one record, by default of the moving partition. */
type Action = readonly [instance: string, verb: "starts" | "works" | "stops", partition?: number];

type Kind = Protocol | "partitions";

interface Deployment {
  readonly name: string;
  readonly kinds: readonly Kind[];
  readonly actions: readonly Action[];
}

const MEMBERS = ["eager", "cooperative", "KIP-848"] as const;
const TWO_START: readonly Action[] = [["a", "starts"], ["b", "starts"]];

const DEPLOYMENTS: readonly Deployment[] = [
  {
    name: "an instance is replaced before the first record",
    kinds: [...MEMBERS, "partitions"],
    actions: [...TWO_START, ["a", "stops"], ["b", "works"], ["b", "works"]],
  },
  {
    name: "an instance comes and goes before the first record",
    kinds: [...MEMBERS, "partitions"],
    actions: [...TWO_START, ["b", "stops"], ["a", "works"], ["a", "works"]],
  },
  {
    name: "two instances share the first records, and one takes over",
    kinds: MEMBERS,
    actions: [...TWO_START, ["a", "works", 0], ["b", "works"], ["b", "stops"], ["a", "works"]],
  },
  {
    name: "an instance keeps working after its replacement has connected",
    kinds: ["partitions"],
    actions: [...TWO_START, ["a", "works"], ["a", "stops"], ["b", "works"]],
  },
  {
    name: "a standby stops without having read",
    kinds: ["partitions"],
    actions: [...TWO_START, ["a", "works"], ["a", "stops"], ["b", "stops"]],
  },
];

/** The combinations that the short round plays. */
const SHORT = [
  /is replaced.*: latest, no offsets, transactions \(eager/,
  /comes and goes.*: latest, no offsets, commit\(records\) \(KIP-848/,
  /keeps working.*: earliest, offsets, transactions/,
  /standby.*: earliest, no offsets, automatic/,
];

function createScenario(
  deployment: Deployment,
  kind: Kind,
  { policy, isCommitted, offset }: typeof STARTS[number],
  way: keyof typeof COMMITS,
): Scenario {
  const isMember = kind !== "partitions";
  const properties = { "auto.offset.reset": policy, ...way === "automatic commits" && AUTO_COMMIT };
  const rebalance: Step[] = isMember ? [{ do: "rebalance" }] : [];
  const offsets = [0, offset];
  const running = new Set<string>();
  const steps = isCommitted ? commitBeforehand(offsets) : [];
  if (way === "transactions") {
    steps.push({ do: "openProducer", properties: { "transactional.id": "~id" } });
  }

  for (const [by, verb, partition = MOVING] of deployment.actions) {
    if (verb === "starts") {
      running.add(by);
      const assigned = !isMember && { partitions: [MOVING] };
      steps.push({ do: "openConsumer", by, properties, ...assigned }, ...rebalance);
    } else if (verb === "stops") {
      running.delete(by);
      if (way === "commit()") steps.push({ do: "commit", by });
      steps.push({ do: "close", by }, ...rebalance);
    } else {
      // Java would skip the first new record if it had not yet looked up the end.
      if (offsets[partition] === RECORDS[partition] && policy === "latest" && !isCommitted) {
        steps.push({ do: "position", by, partition });
      }
      steps.push(
        { do: "write", partition, count: 1 },
        { do: "take", by },
        ...COMMITS[way](by, partition, ++offsets[partition]!),
        { do: "finish", by },
      );
    }
  }
  for (const by of running) steps.push({ do: "read", by }, { do: "close", by });
  steps.push({ do: "groupOffsets" });

  const name = `${deployment.name}: ${policy}, ${isCommitted ? "" : "no "}offsets, ${way}`;
  const scenario = isMember
    ? withProtocol(kind, { name, steps })
    : { name: `${name} (${kind})`, steps };
  return { ...scenario, records: RECORDS, isDeep: !SHORT.some((it) => it.test(scenario.name)) };
}

/** Returns the steps that give the group an offset for each partition. */
function commitBeforehand(offsets: readonly number[]): Step[] {
  const by = "former";
  return [
    { do: "openConsumer", by, partitions: [...offsets.keys()] },
    ...offsets.map((offset, partition): Step => ({ do: "commitOffset", by, partition, offset })),
    { do: "close", by },
  ];
}

const COMBINATIONS = DEPLOYMENTS.flatMap((deployment) =>
  deployment.kinds.flatMap((kind) =>
    STARTS.flatMap((start) =>
      (Object.keys(COMMITS) as (keyof typeof COMMITS)[])
        .map((way) => createScenario(deployment, kind, start, way))
    )
  )
);

const FINISHED_EARLY = MEMBERS.flatMap((protocol) =>
  (["commit()", "commit(records)", "commitOffsets", "transactions"] as const).map((way) =>
    withProtocol(protocol, {
      name:
        `latest does not repeat what was finished before a rebalance and the first commit: ${way}`,
      records: RECORDS,
      isDeep: protocol !== "eager" || way !== "commit()",
      steps: [
        { do: "openProducer", properties: { "transactional.id": "~id" } },
        ...join({ "auto.offset.reset": "latest" }, "a"),
        { do: "position", by: "a", partition: MOVING },
        { do: "write", partition: MOVING, count: 3 },
        { do: "read", by: "a" },
        ...join({ "auto.offset.reset": "latest" }, "b"),
        { do: "assignment", by: "b" },
        { do: "close", by: "b" },
        { do: "rebalance" },
        { do: "groupOffsets" },
        { do: "read", by: "a" },
        { do: "write", partition: MOVING, count: 2 },
        { do: "take", by: "a" },
        ...COMMITS[way]("a", MOVING, 6),
        { do: "read", by: "a" },
        { do: "groupOffsets" },
      ],
    })
  )
);

export const DEPLOYMENT_SCENARIOS: readonly Scenario[] = [...COMBINATIONS, ...FINISHED_EARLY];
