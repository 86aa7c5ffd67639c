// `subscribe` on a consumer that is running.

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

const BOTH = ["~orders", "~refunds"];
const LATEST = { "auto.offset.reset": "latest" };
const PROMISE_ROW = "`subscribe` returns a promise";

/** Returns the steps that replace the topics, and wait until the group has assigned them. */
function change(topics: readonly string[], by = "consumer"): Step[] {
  return [{ do: "subscribe", by, topics }, { do: "rebalance", topic: topics[0]! }];
}

/** The scenarios whose outcome depends on how the group rebalances. */
const HANDOVERS: readonly Scenario[] = [
  {
    name: "a topic is added, and another is removed",
    records: [2],
    steps: [
      ...createTopic("~refunds", 2),
      { do: "openConsumer", properties: AUTO_COMMIT, listeners: ALL_LISTENERS },
      { do: "read" },
      ...change(BOTH),
      { do: "listenerCalls" },
      { do: "write", count: 1 },
      { do: "read" },
      ...change(["~refunds"]),
      { do: "listenerCalls" },
      { do: "assignment" },
      { do: "groupOffsets" },
      { do: "write", count: 1 },
      { do: "write", topic: "~refunds", count: 1 },
      { do: "read" },
    ],
  },
  {
    name: "a topic is replaced while one of its records is in progress",
    records: [3],
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      { do: "openConsumer", properties: AUTO_COMMIT, listeners: ALL_LISTENERS },
      { do: "take" },
      { do: "subscribe", topics: ["~refunds"] },
      { do: "take" },
      { do: "listenerCalls" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "the record in progress of a removed topic can be committed",
    records: [3],
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      ...join(),
      { do: "take" },
      { do: "subscribe", topics: ["~refunds"] },
      { do: "commitRecords" },
      { do: "take" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "the record in progress of a removed topic can be the input of a transaction",
    records: [3],
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      { do: "openProducer", properties: { "transactional.id": "~id" } },
      ...join(),
      { do: "take" },
      { do: "subscribe", topics: ["~refunds"] },
      { do: "beginTransaction", input: "consumer" },
      { do: "commitTransaction" },
      { do: "take" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "the listener can read the position of a removed topic, and commit it",
    records: [3],
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      {
        do: "openConsumer",
        listeners: { revoked: [{ do: "assignment" }, { do: "position" }, { do: "commit" }] },
      },
      { do: "read", count: 2 },
      ...change(["~refunds"]),
      { do: "listenerCalls" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "a commit after a topic is removed, and before the next poll",
    records: [2],
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      ...join(),
      { do: "read" },
      { do: "subscribe", topics: ["~refunds"] },
      { do: "write", count: 1 },
      { do: "commit" },
      {
        do: "groupOffsets",
        differs: { row: "`subscribe` starts to hand over", java: "orders-0 at 2", ours: "none" },
      },
    ],
  },
  {
    name: "the same topics again cause no rebalance",
    records: [1],
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      { do: "openConsumer", topics: BOTH, listeners: ALL_LISTENERS },
      { do: "rebalance" },
      { do: "read" },
      { do: "listenerCalls" },
      ...change(["~refunds", "~orders", "~refunds"]),
      { do: "write", count: 1 },
      { do: "read" },
      { do: "listenerCalls", includeEmpty: true },
    ],
  },
  {
    name: "another member takes over the removed topic",
    records: [3],
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      ...join(AUTO_COMMIT, "a"),
      { do: "read", by: "a", count: 2 },
      // The only partition stays with the first member.
      ...join(AUTO_COMMIT, "b"),
      { do: "assignment", by: "b" },
      ...change(["~refunds"], "a"),
      { do: "read", by: "a" },
      { do: "read", by: "b" },
    ],
  },
  {
    name: "a member that is not the leader adds a topic",
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      ...join({}, "a"),
      ...join({}, "b"),
      ...change(["~refunds"], "b"),
      { do: "assignment", by: "a" },
      { do: "read", by: "b" },
    ],
  },
  {
    name: "a static member replaces its topic",
    records: [1],
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      ...join({ ...AUTO_COMMIT, "group.instance.id": "pod-0" }),
      { do: "read" },
      ...change(["~refunds"]),
      { do: "groupOffsets" },
      { do: "read" },
    ],
  },
  {
    name: "a topic that is added again continues at its committed offset",
    records: [4],
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      ...join(),
      { do: "read", count: 1 },
      { do: "commit" },
      { do: "read", count: 2 },
      ...change(["~refunds"]),
      ...change(["~orders"]),
      { do: "read" },
    ],
  },
  {
    name: "a topic is added again before the group has noticed its removal",
    records: [4],
    isDeep: true,
    steps: [
      { do: "createTopic", topic: "~refunds" },
      ...join(AUTO_COMMIT),
      { do: "take" },
      { do: "subscribe", topics: ["~refunds"] },
      { do: "subscribe", topics: ["~orders"] },
      { do: "read", count: 3 },
      { do: "rebalance" },
      { do: "read" },
    ],
  },
];

const ARGUMENTS: readonly Scenario[] = [
  {
    name: "a pattern replaces another",
    records: [1],
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      { do: "openConsumer", pattern: "^~ord.*$", properties: AUTO_COMMIT },
      { do: "read" },
      { do: "subscribe", pattern: "^~ref.*$" },
      { do: "rebalance", topic: "~refunds" },
      { do: "assignment" },
      { do: "groupOffsets" },
      { do: "read" },
    ],
  },
  {
    name: "a pattern replaces names, and names replace it",
    records: [1],
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      ...join(),
      { do: "read" },
      { do: "commit" },
      {
        do: "subscribe",
        pattern: "^~.*$",
        differs: { row: "`subscribe` can change between", java: "error CONFIG", ours: "ok" },
      },
      { do: "subscribe", pattern: "^~.*$", unsubscribesFirst: true },
      { do: "rebalance", topic: "~refunds" },
      { do: "read" },
      { do: "commit" },
      {
        do: "subscribe",
        topics: ["~refunds"],
        differs: { row: "`subscribe` can change between", java: "error CONFIG", ours: "ok" },
      },
      { do: "subscribe", topics: ["~refunds"], unsubscribesFirst: true },
      { do: "rebalance", topic: "~refunds" },
      { do: "write", count: 1 },
      { do: "write", topic: "~refunds", count: 1 },
      { do: "read" },
    ],
  },
  {
    name: "a listener adds a topic",
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      { do: "openConsumer", listeners: { assigned: [{ do: "subscribe", topics: BOTH }] } },
      { do: "take" },
      { do: "assignment" },
    ],
  },
  {
    name: "latest, for an added topic",
    isDeep: true,
    steps: [
      ...join(LATEST),
      ...createTopic("~refunds", 3),
      { do: "subscribe", topics: BOTH },
      { do: "write", topic: "~refunds", count: 2 },
      { do: "rebalance" },
      {
        do: "read",
        differs: { row: '`"latest"` means the end', java: "nothing", ours: "refunds-0: 3 4" },
      },
    ],
  },
  {
    name: "latest, for a topic that is added again without a commit",
    records: [1],
    isDeep: true,
    steps: [
      { do: "createTopic", topic: "~refunds" },
      ...join(LATEST),
      { do: "position" },
      ...change(["~refunds"]),
      { do: "write", count: 2 },
      ...change(["~orders"]),
      { do: "position" },
      { do: "write", count: 1 },
      { do: "read" },
    ],
  },
  {
    name: "one of the new topics does not exist",
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      ...join({ "allow.auto.create.topics": false }),
      {
        do: "subscribe",
        topics: ["~refunds", "~missing"],
        differs: { row: PROMISE_ROW, java: "ok", ours: "error UNKNOWN_TOPIC_OR_PARTITION" },
      },
      { do: "write", count: 1 },
      { do: "take", differs: { row: PROMISE_ROW, java: "refunds-0: 0", ours: "orders-0: 0" } },
    ],
  },
  {
    name: "a new topic is denied",
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      { do: "deny", resource: "TOPIC", topic: "~refunds" },
      ...join(LOGIN),
      {
        do: "subscribe",
        topics: ["~refunds"],
        differs: { row: PROMISE_ROW, java: "ok", ours: "error TOPIC_AUTHORIZATION_FAILED" },
      },
      { do: "write", count: 1 },
      {
        do: "take",
        differs: {
          row: PROMISE_ROW,
          java: "error TOPIC_AUTHORIZATION_FAILED",
          ours: "orders-0: 0",
        },
      },
    ],
  },
  {
    name: "an empty list of topics",
    isDeep: true,
    steps: [
      ...join(),
      {
        do: "subscribe",
        topics: [],
        differs: { row: "`unsubscribe`", java: "ok", ours: "error CONFIG" },
      },
      { do: "assignment", differs: { row: "`unsubscribe`", java: "nothing", ours: "orders-0" } },
    ],
  },
  {
    name: "subscribe with assigned partitions, and after close",
    records: [1],
    isDeep: true,
    steps: [
      { do: "openConsumer", by: "assigned", partitions: [0] },
      { do: "subscribe", by: "assigned", topics: ["~orders"], mayFail: true },
      { do: "read", by: "assigned" },
      { do: "openConsumer" },
      { do: "close" },
      { do: "subscribe", topics: ["~orders"], mayFail: true },
    ],
  },
  {
    name: "subscribe without a group",
    records: [1],
    isDeep: true,
    steps: [
      ...createTopic("~refunds"),
      {
        do: "openConsumer",
        properties: { "group.id": null },
        differs: { row: "`topics` and `subscribe` also work", java: "error CONFIG", ours: "ok" },
      },
      {
        do: "subscribe",
        topics: ["~refunds"],
        differs: { row: "`topics` and `subscribe` also work", java: "error CONFIG", ours: "ok" },
      },
      {
        do: "take",
        differs: {
          row: "`topics` and `subscribe` also work",
          java: "error ILLEGAL_STATE",
          ours: "refunds-0: 0",
        },
      },
      { do: "close" },
    ],
  },
];

function listHandovers(protocol: Protocol): Scenario[] {
  return HANDOVERS.map((scenario) => withProtocol(protocol, scenario));
}

export const SUBSCRIBE_SCENARIOS: readonly Scenario[] = [
  ...listHandovers("eager"),
  ...listHandovers("KIP-848"),
  ...listHandovers("cooperative").map((scenario) => ({ ...scenario, isDeep: true })),
  ...ARGUMENTS.flatMap(withBothConsumers),
];
