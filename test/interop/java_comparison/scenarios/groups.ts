// Subscriptions, rebalances and their listeners.

import { LOGIN, type Scenario, type Step } from "../steps.ts";
import {
  ALL_LISTENERS,
  AUTO_COMMIT,
  createTopic,
  join,
  type Protocol,
  withBothConsumers,
  withProtocol,
} from "./consumers.ts";

const STATIC = { "group.instance.id": "pod-0" };

/** Returns the scenarios whose outcome depends on how the group rebalances. */
function listRebalances(protocol: Protocol): Scenario[] {
  const scenarios: Scenario[] = [
    {
      name: "the listeners follow a member that joins and leaves",
      records: [0, 0],
      steps: [
        { do: "openConsumer", by: "a", listeners: ALL_LISTENERS },
        { do: "rebalance" },
        { do: "listenerCalls", by: "a" },
        { do: "openConsumer", by: "b", listeners: ALL_LISTENERS },
        { do: "rebalance" },
        { do: "listenerCalls", by: "a" },
        { do: "assignment", by: "a" },
        { do: "close", by: "b" },
        { do: "listenerCalls", by: "b" },
        { do: "rebalance" },
        { do: "close", by: "a" },
        { do: "listenerCalls", by: "a" },
      ],
    },
    {
      name: "a rebalance hands over after an automatic commit",
      records: [2, 2],
      steps: [
        ...join(AUTO_COMMIT, "a"),
        { do: "read", by: "a" },
        ...join(AUTO_COMMIT, "b"),
        { do: "write", partition: 0, count: 1 },
        { do: "write", partition: 1, count: 1 },
        { do: "read", by: "a" },
        { do: "read", by: "b" },
      ],
    },
    {
      name: "a rebalance repeats what was not committed",
      records: [2, 2],
      steps: [
        ...join({}, "a"),
        { do: "read", by: "a" },
        ...join({}, "b"),
        { do: "groupOffsets" },
        { do: "read", by: "a" },
        { do: "read", by: "b" },
      ],
    },
    {
      name: "the listener can read the position and commit before a partition is revoked",
      records: [2, 3],
      steps: [
        {
          do: "openConsumer",
          by: "a",
          listeners: {
            revoked: [{ do: "assignment" }, { do: "position", partition: 1 }, { do: "commit" }],
          },
        },
        { do: "read", by: "a" },
        ...join({}, "b"),
        { do: "listenerCalls", by: "a" },
        { do: "groupOffsets" },
        { do: "read", by: "b" },
      ],
    },
    {
      name: "a paused partition and a rebalance",
      records: [1, 1],
      steps: [
        ...join({}, "a"),
        { do: "pause", by: "a", partition: 0 },
        { do: "pause", by: "a", partition: 1 },
        ...join({}, "b"),
        { do: "close", by: "b" },
        { do: "rebalance" },
        {
          do: "assignment",
          by: "a",
          differs: {
            row: "`pause` outlasts a rebalance",
            java: protocol === "eager" ? "orders-0, orders-1" : "orders-0 paused, orders-1",
            ours: "orders-0 paused, orders-1 paused",
          },
        },
      ],
    },
    {
      name: "a member that is removed loses its partitions, and repeats their records",
      records: [3],
      steps: [
        {
          do: "openConsumer",
          properties: AUTO_COMMIT,
          listeners: { ...ALL_LISTENERS, lost: [{ do: "assignment" }] },
        },
        { do: "read" },
        { do: "removeMember" },
        { do: "rebalance" },
        {
          do: "listenerCalls",
          differs: {
            row: "Lost partitions are absent from `assignment()`",
            java: "assigned(orders-0), lost(orders-0) [orders-0], assigned(orders-0)",
            ours: "assigned(orders-0), lost(orders-0) [nothing], assigned(orders-0)",
          },
        },
        { do: "groupOffsets" },
        { do: "read" },
      ],
    },
    {
      name: "onPartitionsRevoked stands in for a missing onPartitionsLost",
      steps: [
        { do: "openConsumer", listeners: { assigned: [], revoked: [] } },
        { do: "rebalance" },
        { do: "removeMember" },
        { do: "rebalance" },
        { do: "listenerCalls" },
      ],
    },
    {
      name: "a record that takes longer than max.poll.interval.ms",
      records: [3],
      isDeep: true,
      steps: [
        {
          do: "openConsumer",
          properties: { "max.poll.interval.ms": 6_000 },
          listeners: ALL_LISTENERS,
        },
        { do: "take" },
        { do: "commitRecords" },
        { do: "take" },
        { do: "awaitEmptyGroup" },
        { do: "groupOffsets" },
        { do: "take" },
        { do: "listenerCalls" },
        { do: "read" },
      ],
    },
    {
      name: "a commit after max.poll.interval.ms",
      records: [1],
      isDeep: true,
      steps: [
        { do: "openConsumer", properties: { "max.poll.interval.ms": 6_000 } },
        { do: "take" },
        { do: "awaitEmptyGroup" },
        {
          do: "commitRecords",
          mayFail: true,
          differs: protocol === "KIP-848"
            ? { row: "`commit(record)` rejects a record", java: "ok", ours: "error NOT_ASSIGNED" }
            : undefined,
        },
      ],
    },
    {
      name: "a static member stays in its group after close",
      records: [3],
      steps: [
        ...join({ ...AUTO_COMMIT, ...STATIC }),
        { do: "read", count: 1 },
        { do: "close" },
        { do: "members" },
        ...join(STATIC),
        { do: "read" },
      ],
    },
  ];
  return scenarios.map((scenario) => withProtocol(protocol, scenario));
}

const FREQUENT_METADATA = { "metadata.max.age.ms": 300 };

const SUBSCRIPTIONS: readonly Scenario[] = [
  {
    name: "onPartitionsAssigned sees the committed offset, and can seek",
    records: [5],
    steps: [
      ...join({}, "first"),
      { do: "commitOffset", by: "first", offset: 1 },
      { do: "close", by: "first" },
      {
        do: "openConsumer",
        listeners: {
          assigned: [
            { do: "assignment" },
            { do: "committed" },
            { do: "position" },
            { do: "seek", to: 3 },
            { do: "position" },
          ],
        },
      },
      { do: "read" },
      { do: "listenerCalls" },
    ],
  },
  {
    name: "onPartitionsAssigned can pause, and wait for a position",
    records: [2, 2],
    steps: [
      { do: "openConsumer", listeners: { assigned: [{ do: "pause" }, { do: "position" }] } },
      { do: "read" },
      { do: "listenerCalls" },
      { do: "resume" },
      { do: "read" },
    ],
  },
  {
    name: "a seek in onPartitionsRevoked decides what close commits",
    records: [4],
    steps: [
      {
        do: "openConsumer",
        properties: AUTO_COMMIT,
        listeners: { revoked: [{ do: "seek", to: 1 }] },
      },
      { do: "read" },
      { do: "close" },
      { do: "listenerCalls" },
      {
        do: "groupOffsets",
        differs: {
          row: "The automatic commit comes after `onPartitionsRevoked`",
          java: "orders-0 at 4",
          ours: "orders-0 at 1",
        },
      },
    ],
  },
  {
    name: "onPartitionsAssigned throws",
    records: [2],
    steps: [
      { do: "openConsumer", listeners: { assigned: [{ do: "throw" }] } },
      { do: "read", mayFail: true },
      {
        do: "take",
        differs: {
          row: "A listener that throws stops the consumer",
          java: "orders-0: 0",
          ours: "error APPLICATION",
        },
      },
    ],
  },
  {
    name: "onPartitionsRevoked throws during close",
    records: [2],
    steps: [
      { do: "openConsumer", properties: AUTO_COMMIT, listeners: { revoked: [{ do: "throw" }] } },
      { do: "read" },
      { do: "close", mayFail: true },
      {
        do: "groupOffsets",
        differs: {
          row: "The automatic commit comes after `onPartitionsRevoked`",
          java: "orders-0 at 2",
          ours: "none",
        },
      },
    ],
  },
  {
    name: "a member that gets no partition",
    isDeep: true,
    steps: [
      ...join({}, "a"),
      { do: "openConsumer", by: "b", listeners: ALL_LISTENERS },
      { do: "rebalance" },
      { do: "poll", by: "b", timeoutMs: 3_000 },
      { do: "assignment", by: "b" },
      {
        do: "listenerCalls",
        by: "b",
        includeEmpty: true,
        differs: {
          row: "Calls of a listener without partitions",
          java: "assigned()",
          ours: "none",
        },
      },
    ],
  },
  {
    name: "a consumer reads several topics",
    records: [2],
    steps: [
      ...createTopic("~refunds"),
      { do: "openConsumer", topics: ["~orders", "~refunds", "~orders"] },
      { do: "rebalance" },
      { do: "read" },
    ],
  },
  {
    name: "a pattern matches existing and new topics",
    records: [1],
    steps: [
      ...createTopic("~refunds"),
      { do: "openConsumer", pattern: "^~orders.*$", properties: FREQUENT_METADATA },
      { do: "rebalance" },
      { do: "read" },
      { do: "commit" },
      ...createTopic("~orders-eu"),
      { do: "rebalance", topic: "~orders-eu" },
      { do: "read" },
    ],
  },
  {
    name: "a pattern that matches a part of a name",
    steps: [
      { do: "createTopic", topic: "~orders-dead" },
      { do: "openConsumer", pattern: "~orders" },
      { do: "rebalance" },
      {
        do: "assignment",
        differs: {
          row: "A pattern can match a part",
          java: "orders-0",
          ours: "orders-0, orders-dead-0",
        },
      },
    ],
  },
  {
    name: "a pattern leaves out internal topics",
    steps: [
      { do: "openConsumer", pattern: "^(~orders|__consumer_offsets)$" },
      { do: "rebalance" },
      { do: "assignment" },
    ],
  },
  {
    name: "a new partition is assigned",
    records: [1],
    steps: [
      ...join({ ...FREQUENT_METADATA, ...AUTO_COMMIT }),
      { do: "read" },
      { do: "addPartition" },
      { do: "write", partition: 1, count: 2 },
      { do: "rebalance" },
      { do: "read" },
    ],
  },
  {
    name: "a topic that does not exist",
    isDeep: true,
    steps: [{
      do: "openConsumer",
      topic: "~missing",
      differs: {
        row: "Connecting fails if a topic",
        java: "ok",
        ours: "error UNKNOWN_TOPIC_OR_PARTITION",
      },
    }],
  },
  {
    name: "a denied topic",
    records: [1],
    steps: [
      { do: "deny", resource: "TOPIC" },
      {
        do: "openConsumer",
        properties: LOGIN,
        differs: {
          row: "Connecting fails if a topic",
          java: "ok",
          ours: "error TOPIC_AUTHORIZATION_FAILED",
        },
      },
    ],
  },
  {
    name: "a topic that is denied later",
    steps: [
      ...join(LOGIN),
      { do: "read" },
      { do: "deny", resource: "TOPIC" },
      { do: "take", mayFail: true },
    ],
  },
  {
    name: "a denied group",
    records: [1],
    steps: [
      { do: "deny", resource: "GROUP" },
      { do: "openConsumer", properties: LOGIN },
      { do: "take", mayFail: true },
    ],
  },
  {
    name: "a batch above the limits of a fetch is still delivered",
    records: [50],
    steps: [
      ...join({ "max.partition.fetch.bytes": 1, "fetch.max.bytes": 1, "max.poll.records": 500 }),
      { do: "write", count: 2 },
      { do: "read" },
    ],
  },
];

const PROPERTIES: readonly Scenario[] = [
  {
    name: "a second static member with the same ID fences the first",
    records: [1],
    isDeep: true,
    steps: [
      ...join(STATIC, "a"),
      { do: "read", by: "a" },
      { do: "openConsumer", by: "b", properties: STATIC },
      { do: "take", by: "b" },
      { do: "take", by: "a", mayFail: true },
    ],
  },
  withProtocol("KIP-848", {
    name: "a second static member with the same ID is refused",
    records: [1],
    isDeep: true,
    steps: [
      ...join(STATIC, "a"),
      { do: "openConsumer", by: "b", properties: STATIC },
      {
        do: "poll",
        by: "b",
        timeoutMs: 8_000,
        differs: {
          row: "With KIP-848, a static member waits",
          java: "error UNRELEASED_INSTANCE_ID",
          ours: "nothing",
        },
      },
      { do: "read", by: "a" },
    ],
  }),
  {
    name: "properties of the other group protocol",
    steps: [
      { do: "openConsumer", properties: { "group.remote.assignor": "range" }, mayFail: true },
      {
        do: "openConsumer",
        properties: { "group.protocol": "consumer", "session.timeout.ms": 10_000 },
        mayFail: true,
      },
      {
        do: "openConsumer",
        properties: { "share.acknowledgement.mode": "explicit" },
        differs: {
          row: "A client ignores the properties of another kind",
          java: "error CONFIG",
          ours: "ok",
        },
      },
    ],
  },
  {
    name: "a session timeout that the broker does not allow",
    steps: [
      { do: "openConsumer", properties: { "session.timeout.ms": 1_000 } },
      { do: "take", mayFail: true },
    ],
  },
  {
    name: "an assignor that the broker does not have",
    steps: [
      {
        do: "openConsumer",
        properties: { "group.protocol": "consumer", "group.remote.assignor": "missing" },
      },
      { do: "take", mayFail: true },
    ],
  },
  {
    name: "a fetch that does not wait",
    steps: [
      {
        do: "openConsumer",
        by: "a",
        properties: { "fetch.max.wait.ms": 0 },
      },
      {
        do: "openConsumer",
        by: "b",
        properties: { "fetch.min.bytes": 0 },
      },
    ],
  },
  ...["Range", "RoundRobin"].map((name): Scenario => {
    const assignor = `org.apache.kafka.clients.consumer.${name}Assignor`;
    const open = (by: string): Step => ({
      do: "openConsumer",
      by,
      topics: ["~orders", "~refunds"],
      properties: { "partition.assignment.strategy": assignor },
    });
    return {
      name: `the ${name}Assignor divides two topics`,
      records: [0, 0, 0],
      isDeep: true,
      steps: [
        { do: "createTopic", topic: "~refunds", partitions: 3 },
        open("a"),
        open("b"),
        { do: "rebalance" },
        { do: "assignment", by: "a" },
        { do: "assignment", by: "b" },
      ],
    };
  }),
];

export const GROUP_SCENARIOS: readonly Scenario[] = [
  ...listRebalances("eager"),
  ...listRebalances("KIP-848"),
  ...listRebalances("cooperative").map((scenario) => ({ ...scenario, isDeep: true })),
  ...SUBSCRIPTIONS.flatMap(withBothConsumers),
  ...PROPERTIES,
];
