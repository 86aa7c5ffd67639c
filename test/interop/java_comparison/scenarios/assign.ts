// Java's `assign` with a `group.id`, which is `partitions` with a `groupId`.

import { type Difference, LOGIN, type Properties, type Scenario, type Step } from "../steps.ts";
import { AUTO_COMMIT, join, withBothConsumers } from "./consumers.ts";

const OPEN_PRODUCER: Step = { do: "openProducer", properties: { "transactional.id": "~id" } };

const HAS_MEMBERS: Difference = {
  row: "With `partitions`, a commit to a group that has members",
  java: "error NOT_ASSIGNED",
  ours: "error NON_EMPTY_GROUP",
};

const BEFORE_LOOP = "With `partitions`, automatic commits and `commit()` before the first loop";

function assign(properties: Properties = {}, by = "consumer"): Step {
  return { do: "openConsumer", by, partitions: [0], properties };
}

const ALONE: readonly Scenario[] = [
  {
    name: "it starts at the group's offsets, and commits without joining",
    records: [4, 2, 2],
    steps: [
      assign({}, "first"),
      { do: "commitOffset", by: "first", offset: 1, metadata: "flushed" },
      { do: "openConsumer", partitions: [0, 2] },
      { do: "assignment" },
      { do: "committed" },
      { do: "metadata" },
      { do: "committed", partition: 2 },
      { do: "read" },
      { do: "commit" },
      { do: "groupOffsets", epochs: true },
      { do: "members" },
      { do: "groupState" },
    ],
  },
  {
    name: "it continues after a member, and a member continues after it",
    records: [5],
    isDeep: true,
    steps: [
      ...join(AUTO_COMMIT, "before"),
      { do: "read", by: "before", count: 1 },
      { do: "close", by: "before" },
      { do: "awaitEmptyGroup" },
      assign(),
      { do: "take" },
      { do: "commitRecords" },
      { do: "take" },
      { do: "close" },
      ...join({}, "after"),
      { do: "read", by: "after" },
    ],
  },
  {
    name: "a seek right after connecting overrides the group's offset",
    records: [5],
    isDeep: true,
    steps: [
      assign({}, "first"),
      { do: "commitOffset", by: "first", offset: 4 },
      assign(),
      { do: "seek", to: 2 },
      { do: "commit" },
      { do: "groupOffsets" },
      { do: "read" },
    ],
  },
  {
    name: "the group's offset changes between a call of position and the first poll",
    records: [5],
    isDeep: true,
    steps: [
      assign({}, "first"),
      { do: "commitOffset", by: "first", offset: 1 },
      { do: "openConsumer", partitions: [0], listeners: { assigned: [{ do: "committed" }] } },
      { do: "position" },
      { do: "commitOffset", by: "first", offset: 3 },
      {
        do: "take",
        differs: {
          row: "With `partitions` and a `groupId`, a position is provisional",
          java: "orders-0: 1",
          ours: "orders-0: 3",
        },
      },
      {
        do: "listenerCalls",
        differs: {
          row: "With `partitions`, `onPartitionsAssigned`",
          java: "none",
          ours: "assigned(orders-0) 1, assigned(orders-0) 3",
        },
      },
    ],
  },
  {
    name: "a seek is committed twice before the first poll",
    records: [5],
    isDeep: true,
    steps: [
      assign(),
      { do: "seek", to: 1 },
      { do: "commit" },
      { do: "groupOffsets" },
      assign({}, "other"),
      { do: "commitOffset", by: "other", offset: 3 },
      { do: "commit" },
      {
        do: "groupOffsets",
        differs: { row: BEFORE_LOOP, java: "orders-0 at 1", ours: "orders-0 at 3" },
      },
      { do: "read", count: 1 },
      { do: "commit" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "latest, with a commit before the first poll",
    records: [3],
    isDeep: true,
    steps: [
      assign({ "auto.offset.reset": "latest" }),
      { do: "commit" },
      { do: "groupOffsets", differs: { row: BEFORE_LOOP, java: "none", ours: "orders-0 at 3" } },
    ],
  },
  {
    name: "it closes after its loop has ended and another consumer has committed",
    records: [5],
    isDeep: true,
    steps: [
      assign(AUTO_COMMIT),
      { do: "read", count: 1 },
      { do: "commit" },
      assign({}, "other"),
      { do: "commitOffset", by: "other", offset: 3 },
      { do: "close" },
      {
        do: "groupOffsets",
        differs: {
          row: "With `partitions`, an offset that has not changed",
          java: "orders-0 at 1",
          ours: "orders-0 at 3",
        },
      },
    ],
  },
  {
    name: "close commits automatically",
    records: [3],
    isDeep: true,
    steps: [assign(AUTO_COMMIT), { do: "read", count: 2 }, { do: "close" }, { do: "groupOffsets" }],
  },
  {
    name: "it commits periodically",
    records: [3],
    isDeep: true,
    steps: [
      assign({ ...AUTO_COMMIT, "auto.commit.interval.ms": 100 }),
      { do: "read" },
      { do: "poll", timeoutMs: 5_000 },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "auto.offset.reset applies where the group has no offset",
    records: [3],
    isDeep: true,
    steps: [
      assign({ "auto.offset.reset": "latest" }, "latest"),
      { do: "position", by: "latest" },
      assign({ "auto.offset.reset": "none" }, "none"),
      { do: "take", by: "none", mayFail: true },
    ],
  },
  {
    name: "two consumers commit different partitions of one group",
    records: [1, 2],
    isDeep: true,
    steps: [
      assign({}, "a"),
      { do: "openConsumer", by: "b", partitions: [1] },
      { do: "read", by: "a" },
      { do: "read", by: "b" },
      { do: "commit", by: "a" },
      { do: "commit", by: "b" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "another consumer commits the same partition",
    records: [3],
    isDeep: true,
    steps: [
      assign(),
      { do: "commitOffset", offset: 1, metadata: "own" },
      { do: "openConsumer", by: "other", partitions: [0], isFromOtherSide: true },
      { do: "metadata", by: "other" },
      { do: "commitOffset", by: "other", offset: 2, metadata: "other" },
      { do: "committed", differs: { row: "`committed` and `metadata`", java: "2", ours: "1" } },
      {
        do: "metadata",
        differs: { row: "`committed` and `metadata`", java: "'other'", ours: "'own'" },
      },
    ],
  },
  {
    name: "max.poll.interval.ms does not apply",
    records: [2],
    isDeep: true,
    steps: [
      assign({ "max.poll.interval.ms": 1_000 }),
      { do: "take" },
      { do: "sleep", ms: 2_000 },
      { do: "commitRecords" },
      { do: "read" },
    ],
  },
  {
    name: "its records are the input of a transaction",
    records: [3],
    isDeep: true,
    steps: [
      OPEN_PRODUCER,
      assign(),
      { do: "take" },
      { do: "beginTransaction", input: "consumer" },
      { do: "commitTransaction" },
      { do: "take" },
      { do: "beginTransaction", input: "consumer" },
      { do: "abortTransaction" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "a denied group",
    isDeep: true,
    steps: [
      { do: "deny", resource: "GROUP" },
      {
        ...assign(LOGIN),
        differs: {
          row: "With `partitions` and a `groupId`, connecting",
          java: "ok",
          ours: "error GROUP_AUTHORIZATION_FAILED",
        },
      },
    ],
  },
  {
    name: "a group.instance.id",
    isDeep: true,
    steps: [{
      ...assign({ "group.instance.id": "pod-0" }),
      differs: { row: "`partitions` cannot be combined", java: "ok", ours: "error CONFIG" },
    }],
  },
];

/** The copies with KIP-848 also give the group that protocol. */
const WITH_MEMBERS: readonly Scenario[] = [
  {
    name: "a commit fails while the group has a member",
    records: [2],
    steps: [
      ...join({}, "member"),
      assign(),
      { do: "take" },
      { do: "commitRecords", differs: HAS_MEMBERS },
      { do: "read" },
      { do: "commit", differs: HAS_MEMBERS },
      { do: "commitOffset", offset: 1, differs: HAS_MEMBERS },
      { do: "members" },
      { do: "groupOffsets" },
      { do: "close", by: "member" },
      { do: "awaitEmptyGroup" },
      { do: "commit" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "a commit fails while the group is rebalancing",
    // With KIP-848, only a record of the partition that moves holds up the rebalance.
    records: [0, 1],
    isDeep: true,
    steps: [
      ...join({}, "a"),
      { do: "take", by: "a" },
      { do: "openConsumer", by: "b" },
      { do: "beginRebalance", by: "b" },
      assign(),
      { do: "commitOffset", offset: 0, differs: HAS_MEMBERS },
      { do: "groupState" },
    ],
  },
  {
    name: "automatic commits fail while the group has a member",
    records: [2],
    isDeep: true,
    steps: [
      ...join({}, "member"),
      assign({ ...AUTO_COMMIT, "auto.commit.interval.ms": 100 }),
      { do: "read" },
      { do: "awaitCommitFailure", differs: { ...HAS_MEMBERS, java: "ok" } },
      { do: "write", count: 1 },
      { do: "read" },
      { do: "close", differs: { ...HAS_MEMBERS, java: "ok" } },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "a transaction commits its input although the group has a member",
    records: [2],
    isDeep: true,
    steps: [
      OPEN_PRODUCER,
      ...join({}, "member"),
      assign(),
      { do: "take" },
      { do: "beginTransaction", input: "consumer" },
      { do: "commitTransaction" },
      { do: "groupOffsets" },
    ],
  },
];

export const ASSIGN_SCENARIOS: readonly Scenario[] = [...ALONE, ...WITH_MEMBERS].flatMap(
  withBothConsumers,
);
