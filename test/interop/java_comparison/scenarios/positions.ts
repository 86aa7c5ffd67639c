// Where a consumer starts and continues: seeks, positions, pauses and resets.

import { type Difference, type Scenario, START_TIME, type Step } from "../steps.ts";
import { BATCHES, join, withBothConsumers } from "./consumers.ts";

const SEEKS: readonly Scenario[] = [
  {
    name: "the position follows the records",
    records: [5],
    steps: [
      ...join(),
      { do: "position" },
      { do: "take" },
      { do: "position" },
      { do: "take" },
      { do: "finish" },
      { do: "position" },
      { do: "read" },
      { do: "position" },
      { do: "lag" },
    ],
  },
  {
    name: "the position passes a whole batch",
    records: [10],
    steps: [
      ...join(BATCHES),
      { do: "take" },
      { do: "position" },
      { do: "take" },
      { do: "position" },
      { do: "read" },
    ],
  },
  {
    name: "the lag while a record is in progress",
    records: [5],
    steps: [
      ...join(),
      { do: "take" },
      {
        do: "lag",
        differs: { row: "`lag` counts from the oldest unfinished", java: "4", ours: "5" },
      },
      { do: "finish" },
      { do: "lag" },
    ],
  },
  {
    name: "a seek before the first record",
    records: [6],
    steps: [...join(), { do: "seek", to: 4 }, { do: "position" }, { do: "read" }],
  },
  {
    name: "seeks forward and back between records",
    records: [10],
    steps: [
      ...join(),
      { do: "read", count: 3 },
      { do: "seek", to: 7 },
      { do: "position" },
      { do: "read", count: 2 },
      { do: "seek", to: 1 },
      { do: "position" },
      { do: "read" },
      { do: "seek", to: 9 },
      { do: "read" },
    ],
  },
  {
    name: "seeks to the record in progress, and around it",
    records: [8],
    steps: [
      ...join(),
      { do: "read", count: 2 },
      { do: "take" },
      { do: "seek", to: 2 },
      { do: "position" },
      { do: "take" },
      { do: "seek", to: 3 },
      { do: "take" },
      { do: "seek", to: 5 },
      { do: "take" },
      { do: "seek", to: 4 },
      { do: "read" },
    ],
  },
  {
    name: "seeks into the batch in progress, and past it",
    records: [12],
    steps: [
      ...join(BATCHES),
      { do: "take" },
      { do: "seek", to: 2 },
      { do: "position" },
      { do: "take" },
      { do: "seek", to: 6 },
      { do: "take" },
      { do: "seek", to: 11 },
      { do: "read" },
    ],
  },
  {
    name: "a seek past a batch that has failed",
    records: [6],
    steps: [
      ...join(BATCHES),
      { do: "take" },
      { do: "fail" },
      { do: "seek", to: 4 },
      { do: "position" },
      { do: "read" },
    ],
  },
  {
    name: "a seek into a batch that has failed",
    records: [6],
    steps: [
      ...join(BATCHES),
      { do: "take" },
      { do: "fail" },
      { do: "seek", to: 2 },
      { do: "read" },
    ],
  },
  {
    name: "reading on after an exception, without a seek",
    records: [3],
    steps: [
      ...join(),
      { do: "take" },
      { do: "fail" },
      {
        do: "position",
        differs: { row: "After an exception, the records in progress", java: "1", ours: "0" },
      },
      {
        do: "read",
        differs: {
          row: "After an exception, the records in progress",
          java: "orders-0: 1 2",
          ours: "orders-0: 0 1 2",
        },
      },
    ],
  },
  {
    name: "the last seek wins",
    records: [8],
    steps: [
      ...join(),
      { do: "take" },
      { do: "seek", to: 0 },
      { do: "seek", to: 6 },
      { do: "take" },
      { do: "seek", to: "end" },
      { do: "seek", to: 3 },
      { do: "take" },
      { do: "seek", to: 7 },
      { do: "seek", to: "start" },
      { do: "read" },
    ],
  },
  {
    name: "seeks to either end",
    records: [5],
    steps: [
      { do: "deleteRecords", before: 2 },
      ...join(),
      { do: "seek", to: "end" },
      { do: "position" },
      { do: "write", count: 2 },
      { do: "read" },
      { do: "seek", to: "start" },
      { do: "position" },
      { do: "read" },
      { do: "seek", to: 7 },
      { do: "write", count: 1 },
      { do: "read" },
    ],
  },
  {
    name: "seeks to a time",
    records: [5],
    steps: [
      ...join(),
      { do: "seek", to: { time: START_TIME + 3_000 } },
      { do: "position" },
      { do: "seek", to: { time: START_TIME + 1_001 } },
      { do: "read" },
      { do: "seek", to: { time: 0 } },
      { do: "position" },
      { do: "seek", to: { time: START_TIME + 60_000 } },
      { do: "position" },
    ],
  },
  {
    name: "a seek moves only its partition",
    records: [4, 4],
    steps: [
      ...join(),
      { do: "read" },
      { do: "seek", partition: 1, to: 2 },
      { do: "position", partition: 0 },
      { do: "position", partition: 1 },
      { do: "read" },
    ],
  },
  {
    name: "invalid seeks change nothing",
    records: [3],
    steps: [
      ...join(),
      { do: "read", count: 1 },
      { do: "seek", to: -1, mayFail: true },
      { do: "seek", partition: 1, to: 0, mayFail: true },
      { do: "seek", topic: "~other", to: "start", mayFail: true },
      { do: "position", partition: 1, mayFail: true },
      { do: "read" },
      { do: "close" },
      { do: "seek", to: 0, mayFail: true },
    ],
  },
  {
    name: "a consumer without a group reads and seeks in its partitions",
    records: [3, 3, 3],
    steps: [
      { do: "openConsumer", partitions: [0, 2], properties: { "group.id": null } },
      { do: "assignment" },
      { do: "seek", partition: 2, to: 1 },
      { do: "read" },
      { do: "seek", to: "start" },
      { do: "read" },
      { do: "commit", mayFail: true },
    ],
  },
];

const PAUSES: readonly Scenario[] = [
  {
    name: "a paused partition delivers nothing until it is resumed",
    records: [3, 3],
    steps: [
      ...join(),
      { do: "pause" },
      { do: "pause" },
      { do: "assignment" },
      { do: "read" },
      { do: "position" },
      { do: "resume" },
      { do: "resume", partition: 1 },
      { do: "assignment" },
      { do: "read" },
    ],
  },
  {
    name: "pause holds back records that have been fetched",
    records: [5],
    steps: [
      ...join(),
      { do: "take" },
      { do: "pause" },
      { do: "read" },
      { do: "position" },
      { do: "resume" },
      { do: "read" },
    ],
  },
  {
    name: "a seek keeps a partition paused",
    records: [5],
    steps: [
      ...join(),
      { do: "read", count: 3 },
      { do: "pause" },
      { do: "seek", to: 1 },
      { do: "read" },
      { do: "position" },
      { do: "seek", to: "start" },
      { do: "position" },
      { do: "resume" },
      { do: "read" },
    ],
  },
  {
    name: "pausing a partition that is not assigned",
    steps: [...join(), {
      do: "pause",
      partition: 1,
      differs: { row: "`pause` outlasts a rebalance", java: "error NOT_ASSIGNED", ours: "ok" },
    }, {
      do: "resume",
      partition: 1,
      differs: { row: "`pause` outlasts a rebalance", java: "error NOT_ASSIGNED", ours: "ok" },
    }],
  },
];

const NO_RESET = "`autoOffsetReset` does not choose where to continue after a seek";
const EXPIRED: { readonly [policy: string]: Difference } = {
  latest: {
    row: 'With `"latest"`, an offset below the start',
    java: "nothing",
    ours: "orders-0: 3 4",
  },
};
const BEFORE_START: { readonly [policy: string]: Difference } = {
  latest: { row: NO_RESET, java: "nothing", ours: "orders-0: 3 4" },
};
const PAST_END: { readonly [policy: string]: Difference } = {
  earliest: { row: NO_RESET, java: "orders-0: 3 4", ours: "error NO_OFFSET" },
  latest: { row: NO_RESET, java: "nothing", ours: "error NO_OFFSET" },
};

const RESETS: readonly Scenario[] = [
  {
    name: "earliest starts at the first record that is left",
    records: [5],
    steps: [{ do: "deleteRecords", before: 2 }, ...join(), { do: "position" }, { do: "read" }],
  },
  {
    name: "latest starts at the end",
    records: [3],
    steps: [
      ...join({ "auto.offset.reset": "latest" }),
      { do: "position" },
      { do: "write", count: 2 },
      { do: "read" },
    ],
  },
  {
    name: "latest, with records that are written during the join",
    records: [3],
    steps: [
      { do: "openConsumer", properties: { "auto.offset.reset": "latest" } },
      { do: "write", count: 2 },
      {
        do: "read",
        differs: {
          row: '`"latest"` means the end at the time of connecting',
          java: "nothing",
          ours: "orders-0: 3 4",
        },
      },
    ],
  },
  {
    name: "latest, with a partition that is added later",
    isDeep: true,
    steps: [
      ...join({ "auto.offset.reset": "latest", "metadata.max.age.ms": 500 }),
      { do: "position" },
      { do: "addPartition" },
      { do: "write", partition: 1, count: 2 },
      { do: "rebalance" },
      {
        do: "read",
        differs: {
          row: '`"latest"` means the end at the time of connecting',
          java: "nothing",
          ours: "orders-1: 0 1",
        },
      },
    ],
  },
  {
    name: "latest, with a partition that returns before the first commit",
    steps: [
      ...join({ "auto.offset.reset": "latest" }),
      { do: "position" },
      { do: "write", count: 2 },
      { do: "removeMember" },
      { do: "rebalance" },
      {
        do: "read",
        differs: {
          row: 'With `"latest"`, a partition that returns',
          java: "nothing",
          ours: "orders-0: 0 1",
        },
      },
    ],
  },
  {
    name: "latest, with a partition that returns after another has been committed",
    records: [1, 0],
    isDeep: true,
    steps: [
      ...join({ "auto.offset.reset": "latest" }),
      { do: "position" },
      { do: "write", count: 2 },
      { do: "read" },
      { do: "commitOffset", partition: 1, offset: 0 },
      { do: "removeMember" },
      { do: "rebalance" },
      {
        do: "read",
        differs: {
          row: 'With `"latest"`, a partition that returns',
          java: "nothing",
          ours: "orders-0: 1 2",
        },
      },
    ],
  },
  {
    name: "the default of auto.offset.reset",
    records: [2],
    steps: [...join({ "auto.offset.reset": null }), {
      do: "read",
      differs: { row: "The defaults are", java: "nothing", ours: "orders-0: 0 1" },
    }],
  },
  {
    name: "auto.offset.reset in capitals",
    steps: [{
      do: "openConsumer",
      properties: { "auto.offset.reset": "EARLIEST" },
      differs: { row: "The keywords in properties", java: "error CONFIG", ours: "ok" },
    }],
  },
  {
    name: "the position in the listener, without a committed offset",
    records: [3],
    isDeep: true,
    steps: [
      {
        do: "openConsumer",
        listeners: { assigned: [{ do: "position", isSingleCall: true }, { do: "position" }] },
      },
      { do: "rebalance" },
      {
        do: "listenerCalls",
        differs: {
          row: "`position` is `undefined`",
          java: "assigned(orders-0) 0 0",
          ours: "assigned(orders-0) ok 0",
        },
      },
    ],
  },
  ...[2, 5].map((count): Scenario => ({
    name: `latest, with a topic that is recreated with ${count} records`,
    isDeep: true,
    steps: [
      {
        do: "openConsumer",
        partitions: [0],
        properties: { "auto.offset.reset": "latest", "allow.auto.create.topics": false },
      },
      { do: "position" },
      { do: "write", count: 3 },
      { do: "read" },
      { do: "deleteTopic" },
      { do: "createTopic" },
      { do: "write", count },
      {
        do: "read",
        differs: {
          row: "A topic that is deleted and created again",
          java: count < 3 ? "nothing" : "orders-0: 3 4",
          ours: count < 3 ? "orders-0: 0 1" : "orders-0: 0 1 2 3 4",
        },
      },
    ],
  })),
  {
    name: "by_duration",
    steps: [{
      do: "openConsumer",
      properties: { "auto.offset.reset": "by_duration:PT1H" },
      differs: { row: "`auto.offset.reset=by_duration`", java: "ok", ours: "error CONFIG" },
    }],
  },
  {
    name: "none fails without a committed offset",
    records: [3],
    steps: [
      { do: "openConsumer", properties: { "auto.offset.reset": "none" } },
      { do: "read", mayFail: true },
      { do: "seek", to: 1 },
      { do: "read" },
    ],
  },
  {
    name: "none accepts a seek in the listener",
    records: [3],
    steps: [
      {
        do: "openConsumer",
        properties: { "auto.offset.reset": "none" },
        listeners: { assigned: [{ do: "seek", to: 1 }] },
      },
      { do: "read" },
    ],
  },
  ...["earliest", "latest", "none"].flatMap((policy): Scenario[] => {
    const properties = { "auto.offset.reset": policy };
    const commit = (offset: number): Step[] => [
      { do: "openConsumer", by: "first" },
      { do: "rebalance" },
      { do: "commitOffset", by: "first", offset },
      { do: "close", by: "first" },
    ];
    const seek = (to: number): Step[] => [
      { do: "deleteRecords", before: 3 },
      { do: "openConsumer", properties, listeners: { assigned: [{ do: "seek", to }] } },
    ];
    return [
      {
        name: `${policy}, with a committed offset that has been deleted`,
        records: [5],
        steps: [
          ...commit(1),
          { do: "deleteRecords", before: 3 },
          { do: "openConsumer", properties },
          { do: "read", mayFail: true, differs: EXPIRED[policy] },
        ],
      },
      {
        name: `${policy}, with a committed offset past the end`,
        records: [3],
        steps: [...commit(9), { do: "openConsumer", properties }, { do: "read", mayFail: true }],
      },
      {
        name: `${policy}, with a seek before the start`,
        records: [5],
        steps: [...seek(1), { do: "read", mayFail: true, differs: BEFORE_START[policy] }],
      },
      {
        name: `${policy}, with a seek past the end`,
        records: [5],
        steps: [
          ...seek(9),
          { do: "read", mayFail: true, differs: PAST_END[policy] },
          { do: "seek", to: 4 },
          { do: "read" },
        ],
      },
    ];
  }),
];

export const POSITION_SCENARIOS: readonly Scenario[] = [...SEEKS, ...PAUSES, ...RESETS]
  .flatMap(withBothConsumers);
