import { type Scenario, START_TIME, type Step } from "../steps.ts";
import { AUTO_COMMIT, BATCHES, join, withBothConsumers } from "./consumers.ts";

const SCENARIOS: readonly Scenario[] = [
  {
    name: "a commit stores the offset after the finished records",
    records: [6],
    steps: [
      ...join(),
      { do: "committed" },
      { do: "read", count: 2 },
      { do: "groupOffsets" },
      { do: "commit" },
      { do: "committed" },
      { do: "groupOffsets" },
      { do: "read", count: 1 },
      { do: "close" },
      { do: "groupOffsets" },
      ...join({}, "next"),
      { do: "position", by: "next" },
      { do: "committed", by: "next" },
      { do: "read", by: "next" },
    ],
  },
  {
    name: "a commit covers all partitions, also paused ones",
    records: [2, 3],
    steps: [...join(), { do: "read" }, { do: "pause" }, { do: "commit" }, { do: "groupOffsets" }],
  },
  {
    name: "a commit before any record is read",
    records: [3, 0],
    steps: [
      ...join(),
      { do: "position" },
      { do: "position", partition: 1 },
      { do: "commit" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "a commit keeps the end at which latest has started",
    records: [3],
    steps: [
      ...join({ "auto.offset.reset": "latest" }),
      { do: "position" },
      { do: "commit" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "a commit without arguments while a batch is in progress",
    records: [8],
    steps: [
      ...join(BATCHES),
      { do: "take" },
      { do: "take" },
      { do: "commit" },
      {
        do: "groupOffsets",
        differs: {
          row: "Inside a loop, `commit()` leaves out",
          java: "orders-0 at 8",
          ours: "orders-0 at 4",
        },
      },
      { do: "finish" },
      { do: "commit" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "a commit of the batch in progress",
    records: [10],
    steps: [
      ...join(BATCHES),
      { do: "take" },
      { do: "commitRecords" },
      { do: "groupOffsets" },
      { do: "take" },
      { do: "commitRecords" },
      { do: "committed" },
      { do: "fail" },
      { do: "read" },
    ],
  },
  {
    name: "a commit follows a seek in either direction",
    records: [8],
    steps: [
      ...join(),
      { do: "read", count: 3 },
      { do: "commit" },
      { do: "seek", to: 6 },
      { do: "commit" },
      { do: "groupOffsets" },
      { do: "seek", to: 1 },
      { do: "commit" },
      { do: "groupOffsets" },
      { do: "take" },
      { do: "seek", to: 5 },
      { do: "commit" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "a commit right after a seek to a time",
    records: [5],
    steps: [
      ...join(),
      { do: "seek", to: { time: START_TIME + 3_000 } },
      { do: "commit" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "a commit right after a seek to the end",
    records: [5],
    steps: [
      ...join(),
      { do: "read", count: 1 },
      { do: "commit" },
      { do: "seek", to: "end" },
      { do: "commit" },
      {
        do: "groupOffsets",
        differs: {
          row: "`commit()` and `close` wait for the offset of a seek",
          java: "orders-0 at 1",
          ours: "orders-0 at 5",
        },
      },
    ],
  },
  {
    name: "a commit of a record after a seek back to it",
    records: [4],
    steps: [
      ...join(),
      { do: "take" },
      { do: "seek", to: 0 },
      {
        do: "commitRecords",
        differs: {
          row: "`commit(record)` rejects a record",
          java: "ok",
          ours: "error STALE_RECORD",
        },
      },
      { do: "read" },
    ],
  },
  {
    name: "an explicit offset is stored with its metadata, and moves no position",
    records: [5],
    steps: [
      ...join(),
      { do: "read", count: 2 },
      { do: "commitOffset", offset: 4, metadata: "flushed" },
      { do: "groupOffsets" },
      { do: "committed" },
      { do: "position" },
      { do: "commitOffset", offset: 1 },
      { do: "groupOffsets" },
      { do: "commitOffset", offset: 99 },
      { do: "groupOffsets" },
      { do: "read" },
      { do: "commit" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "a commit without arguments replaces an explicit offset",
    records: [5],
    steps: [
      ...join(),
      { do: "read", count: 2 },
      { do: "commit" },
      { do: "commitOffset", offset: 4, metadata: "flushed" },
      { do: "commit" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "a commit of a record after that of a later one",
    records: [4],
    steps: [
      ...join(BATCHES),
      { do: "take" },
      { do: "commitRecords" },
      { do: "commitFirstRecord" },
      {
        do: "groupOffsets",
        differs: {
          row: "`commit(record)` does not lower",
          java: "orders-0 at 1",
          ours: "orders-0 at 4",
        },
      },
    ],
  },
  {
    name: "a commit of a record goes below an explicit offset",
    records: [5],
    steps: [
      ...join(),
      { do: "commitOffset", offset: 4 },
      { do: "take" },
      { do: "commitRecords" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "a commit stores the leader epoch of its last record",
    records: [5],
    steps: [
      ...join(),
      { do: "take" },
      { do: "commitRecords" },
      { do: "groupOffsets", epochs: true },
      { do: "read", count: 2 },
      { do: "commit" },
      { do: "groupOffsets", epochs: true },
      { do: "commitOffset", offset: 1 },
      {
        do: "groupOffsets",
        epochs: true,
        differs: {
          row: "A seek to an offset that has been read",
          java: "orders-0 at 1 in epoch -1",
          ours: "orders-0 at 1 in epoch 0",
        },
      },
    ],
  },
  {
    name: "the leader epoch of a commit after a seek back",
    records: [5],
    steps: [
      ...join(),
      { do: "read" },
      { do: "seek", to: 2 },
      { do: "commit" },
      {
        do: "groupOffsets",
        epochs: true,
        differs: {
          row: "A seek to an offset that has been read keeps",
          java: "orders-0 at 2 in epoch -1",
          ours: "orders-0 at 2 in epoch 0",
        },
      },
    ],
  },
  {
    name: "the metadata of a commit, after a member that has read nothing",
    records: [2],
    steps: [
      ...join({}, "first"),
      { do: "commitOffset", by: "first", offset: 2, metadata: "flushed" },
      { do: "close", by: "first" },
      ...join(AUTO_COMMIT),
      { do: "read" },
      { do: "close" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "finished records are committed periodically",
    records: [3],
    isDeep: true,
    steps: [
      ...join({ ...AUTO_COMMIT, "auto.commit.interval.ms": 100 }),
      { do: "read" },
      { do: "poll", timeoutMs: 5_000 },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "invalid explicit offsets",
    steps: [
      ...join(),
      { do: "commitOffset", offset: -1, mayFail: true },
      { do: "commitOffset", offset: 0, metadata: "m".repeat(5_000), mayFail: true },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "an explicit offset for a partition that is not assigned",
    steps: [
      { do: "createTopic", topic: "~other" },
      ...join(),
      {
        do: "commitOffset",
        topic: "~other",
        offset: 0,
        differs: {
          row: "`commitOffsets` rejects a partition",
          java: "ok",
          ours: "error NOT_ASSIGNED",
        },
      },
    ],
  },
  {
    name: "an explicit offset beside automatic commits",
    steps: [...join(AUTO_COMMIT), {
      do: "commitOffset",
      offset: 0,
      differs: { row: "`commitOffsets` rejects a partition", java: "ok", ours: "error CONFIG" },
    }],
  },
  {
    name: "close commits the finished records, and leaves the group",
    records: [5],
    steps: [
      ...join(AUTO_COMMIT),
      { do: "read", count: 2 },
      { do: "members" },
      { do: "close" },
      { do: "groupOffsets" },
      { do: "members" },
      { do: "close" },
      { do: "commit", mayFail: true },
      {
        do: "poll",
        timeoutMs: 100,
        differs: {
          row: "A loop over a closed consumer ends",
          java: "error CLOSED",
          ours: "nothing",
        },
      },
    ],
  },
  {
    name: "close commits a record that finishes meanwhile",
    records: [3],
    steps: [...join(AUTO_COMMIT), { do: "take" }, { do: "close" }, { do: "groupOffsets" }],
  },
  {
    name: "close after an exception",
    records: [8],
    steps: [
      ...join({ ...AUTO_COMMIT, ...BATCHES }),
      { do: "take" },
      { do: "take" },
      { do: "fail" },
      { do: "close" },
      {
        do: "groupOffsets",
        differs: {
          row: "After an exception, the records in progress",
          java: "orders-0 at 8",
          ours: "orders-0 at 4",
        },
      },
    ],
  },
  {
    name: "close commits the target of a seek",
    records: [5],
    steps: [
      ...join(AUTO_COMMIT),
      { do: "read" },
      { do: "seek", to: 2 },
      { do: "close" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "close right after a seek to a time",
    records: [5],
    steps: [
      ...join(AUTO_COMMIT),
      { do: "seek", to: { time: START_TIME + 3_000 } },
      { do: "close" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "the first position of latest, before an automatic commit is due",
    records: [3],
    isDeep: true,
    steps: [
      ...join({ ...AUTO_COMMIT, "auto.offset.reset": "latest" }),
      { do: "position" },
      { do: "poll", timeoutMs: 3_000 },
      {
        do: "groupOffsets",
        differs: {
          row: 'With `"latest"` and automatic commits',
          java: "none",
          ours: "orders-0 at 3",
        },
      },
    ],
  },
  {
    name: "close commits a partition that has delivered nothing",
    records: [3],
    steps: [
      ...join({ ...AUTO_COMMIT, "auto.offset.reset": "latest" }),
      { do: "position" },
      { do: "close" },
      { do: "groupOffsets" },
    ],
  },
  {
    name: "automatic commits need a group",
    steps: [
      {
        do: "openConsumer",
        partitions: [0],
        properties: { ...AUTO_COMMIT, "group.id": null },
        mayFail: true,
      },
    ],
  },
];

/** Returns the steps that show the metadata as a consumer and as an admin client report it. */
function readMetadata(by = "consumer"): Step[] {
  return [{ do: "metadata", by }, { do: "describeOffset" }];
}

/** Only its first word matters here. */
const LIST = "kafka-wire/1 x";
const LIST_ROW = "A list of finished offsets is reported as";

const METADATA: readonly Scenario[] = [
  {
    name: "metadata can be read back until the next commit",
    records: [3],
    steps: [
      { do: "openAdmin" },
      ...join(),
      ...readMetadata(),
      { do: "commitOffset", offset: 1, metadata: "first" },
      ...readMetadata(),
      { do: "commitOffset", offset: 1, metadata: "second" },
      ...readMetadata(),
      { do: "commitOffset", offset: 0, metadata: "m".repeat(5_000), mayFail: true },
      ...readMetadata(),
      { do: "read" },
      { do: "commit" },
      ...readMetadata(),
    ],
  },
  {
    name: "each client reads the metadata that the other has written",
    records: [3],
    isDeep: true,
    steps: [
      { do: "openAdmin" },
      { do: "openConsumer", by: "other", isFromOtherSide: true },
      { do: "rebalance" },
      { do: "commitOffset", by: "other", offset: 1, metadata: '{"file": "größe-📦.csv"}' },
      { do: "close", by: "other" },
      { do: "openConsumer", listeners: { assigned: [{ do: "metadata" }] } },
      { do: "rebalance" },
      { do: "listenerCalls" },
      ...readMetadata(),
      { do: "take" },
      { do: "commitRecords" },
      ...readMetadata(),
    ],
  },
  {
    name: "a transaction replaces the metadata",
    records: [2],
    isDeep: true,
    steps: [
      { do: "openAdmin" },
      { do: "openProducer", properties: { "transactional.id": "~id" } },
      ...join(),
      { do: "commitOffset", offset: 0, metadata: "flushed" },
      { do: "take" },
      { do: "beginTransaction", input: "consumer" },
      { do: "commitTransaction" },
      { do: "groupOffsets" },
      ...readMetadata(),
    ],
  },
  {
    name: "metadata that is a list of finished offsets",
    records: [3],
    isDeep: true,
    steps: [
      { do: "openAdmin" },
      ...join({}, "first"),
      { do: "commitOffset", by: "first", offset: 1, metadata: LIST },
      { do: "close", by: "first" },
      ...join(),
      { do: "metadata", differs: { row: LIST_ROW, java: `'${LIST}'`, ours: "''" } },
      { do: "describeOffset", differs: { row: LIST_ROW, java: `1 '${LIST}'`, ours: "1 ''" } },
    ],
  },
];

export const COMMIT_SCENARIOS: readonly Scenario[] = [...SCENARIOS, ...METADATA].flatMap(
  withBothConsumers,
);
