import { LOGIN, type Scenario, type Step } from "../steps.ts";
import { BATCHES, join, withBothConsumers } from "./consumers.ts";

const TRANSACTIONAL = { "transactional.id": "~id" };
const OPEN: Step = { do: "openProducer", properties: TRANSACTIONAL };

/** Returns the steps that begin a transaction and send these values. */
function begin(...values: readonly string[]): Step[] {
  return [{ do: "beginTransaction" }, { do: "send", records: values.map((value) => ({ value })) }];
}

/** Returns the steps that write a result for the consumer's records in progress. */
function copy(): Step[] {
  return [
    { do: "beginTransaction", input: "consumer" },
    { do: "send", topic: "~results", records: [{ value: "result" }] },
  ];
}

const COMMIT_AND_ABORT: readonly Step[] = [
  OPEN,
  ...begin("a", "b"),
  { do: "commitTransaction" },
  ...begin("c"),
  { do: "abortTransaction" },
  ...begin("d"),
  { do: "commitTransaction" },
  ...begin("e"),
  { do: "abortTransaction" },
  { do: "log" },
];

const PRODUCERS: readonly Scenario[] = [
  {
    name: "a transaction spans partitions, and its commit sends what is lingering",
    records: [0, 0],
    steps: [
      { do: "openProducer", properties: { ...TRANSACTIONAL, "linger.ms": 50_000 } },
      { do: "beginTransaction" },
      { do: "startSending", records: [{ value: "a", partition: 0 }, { value: "b", partition: 1 }] },
      { do: "commitTransaction" },
      { do: "awaitSent" },
      { do: "log", partition: 0 },
      { do: "log", partition: 1 },
    ],
  },
  {
    name: "an abort fails what is lingering",
    steps: [
      { do: "openProducer", properties: { ...TRANSACTIONAL, "linger.ms": 50_000 } },
      { do: "beginTransaction" },
      { do: "startSending", records: [{ value: "a" }] },
      // Let Java's sender thread go idle. It checks for an abort before it collects the batches
      // that are ready, so an abort between those two steps makes it send the lingering batch.
      { do: "sleep", ms: 1_000 },
      { do: "abortTransaction" },
      { do: "awaitSent", mayFail: true },
    ],
  },
  {
    name: "empty transactions write nothing",
    steps: [
      OPEN,
      { do: "beginTransaction" },
      { do: "commitTransaction" },
      { do: "beginTransaction" },
      { do: "abortTransaction" },
      { do: "log" },
    ],
  },
  {
    name: "a transactional producer sends only in a transaction, and only it has them",
    steps: [
      OPEN,
      { do: "send", records: [{ value: "a" }], mayFail: true },
      { do: "openProducer", by: "plain" },
      { do: "beginTransaction", by: "plain", mayFail: true },
      { do: "log" },
    ],
  },
  {
    name: "a record that is too large fails its transaction, and not the next",
    steps: [
      { do: "openProducer", properties: { ...TRANSACTIONAL, "max.request.size": 1_000 } },
      ...begin("a"),
      { do: "send", records: [{ value: "b".repeat(2_000) }], mayFail: true },
      { do: "commitTransaction", mayFail: true },
      ...begin("c"),
      { do: "commitTransaction" },
      { do: "log" },
    ],
  },
  {
    name: "a record with an invalid timestamp in a transaction",
    steps: [
      OPEN,
      ...begin("a"),
      { do: "send", records: [{ value: "b", timestamp: -2 }], mayFail: true },
      {
        do: "commitTransaction",
        differs: {
          row: "Any record that fails aborts its transaction",
          java: "ok",
          ours: "error INVALID_ARGUMENT",
        },
      },
    ],
  },
  {
    name: "a denied topic fails the transaction",
    steps: [
      { do: "createTopic", topic: "~secret" },
      { do: "deny", resource: "TOPIC", topic: "~secret" },
      { do: "openProducer", properties: { ...TRANSACTIONAL, ...LOGIN } },
      ...begin("a"),
      { do: "send", topic: "~secret", records: [{ value: "b" }], mayFail: true },
      { do: "commitTransaction", mayFail: true },
      { do: "log" },
    ],
  },
  {
    name: "a new producer fences the old one, and aborts its transaction",
    steps: [
      OPEN,
      ...begin("a"),
      { ...OPEN, by: "new" },
      { do: "commitTransaction", mayFail: true },
      { do: "beginTransaction", mayFail: true },
      { do: "beginTransaction", by: "new" },
      { do: "send", by: "new", records: [{ value: "b" }] },
      { do: "commitTransaction", by: "new" },
      { do: "log" },
    ],
  },
  {
    name: "a fenced producer cannot send",
    steps: [
      OPEN,
      ...begin("a"),
      { ...OPEN, by: "new" },
      { do: "send", records: [{ value: "b" }], mayFail: true },
      {
        do: "commitTransaction",
        differs: {
          row: "An error has the broker's",
          java: "error INVALID_PRODUCER_EPOCH",
          ours: "error PRODUCER_FENCED",
        },
      },
      { do: "log" },
    ],
  },
  {
    name: "close during a transaction",
    isDeep: true,
    steps: [OPEN, ...begin("a"), { do: "close", by: "producer", timeoutMs: 4_000 }, { do: "log" }],
  },
  {
    name: "a transaction that takes longer than its timeout",
    isDeep: true,
    steps: [
      { do: "openProducer", properties: { ...TRANSACTIONAL, "transaction.timeout.ms": 4_000 } },
      ...begin("a"),
      { do: "sleep", ms: 10_000 },
      {
        do: "commitTransaction",
        differs: {
          row: "The producer aborts a transaction itself",
          java: "error INVALID_TXN_STATE",
          ours: "error TRANSACTION_ABORTED",
        },
      },
      { do: "log" },
    ],
  },
  {
    name: "a timeout that the broker does not allow",
    steps: [{
      do: "openProducer",
      properties: { ...TRANSACTIONAL, "transaction.timeout.ms": 86_400_000 },
      differs: {
        row: "An error has the broker's",
        java: "error KafkaException",
        ours: "error INVALID_TRANSACTION_TIMEOUT",
      },
    }],
  },
];

const CONSUMERS: readonly Scenario[] = [
  ...["read_committed", "read_uncommitted"].map((level): Scenario => ({
    name: `${level} with committed and aborted transactions`,
    steps: [
      ...COMMIT_AND_ABORT,
      ...join({ "isolation.level": level }),
      { do: "read" },
      { do: "position" },
      { do: "commit" },
      { do: "groupOffsets" },
      { do: "seek", to: 2 },
      { do: "read" },
    ],
  })),
  {
    name: "the position after the last record before a marker",
    isDeep: true,
    steps: [
      ...COMMIT_AND_ABORT,
      ...join(),
      { do: "read", count: 2 },
      { do: "position", differs: { row: "`position` can pass", java: "2", ours: "5" } },
      { do: "read" },
    ],
  },
  {
    name: "the default of isolation.level",
    steps: [...COMMIT_AND_ABORT, ...join({ "isolation.level": null }), {
      do: "read",
      differs: { row: "The defaults are", java: "orders-0: 0 1 3 5 7", ours: "orders-0: 0 1 5" },
    }],
  },
  {
    name: "an open transaction holds back later records, and is the end for a seek",
    records: [1],
    steps: [
      OPEN,
      ...begin("a"),
      { do: "write", count: 1 },
      ...join(),
      { do: "read" },
      { do: "lag" },
      { do: "seek", to: "end" },
      { do: "position" },
      { do: "commitTransaction" },
      { do: "read" },
    ],
  },
  {
    name: "latest starts before an open transaction",
    records: [1],
    steps: [
      OPEN,
      ...begin("a"),
      ...join({ "auto.offset.reset": "latest" }),
      { do: "position" },
      { do: "commitTransaction" },
      { do: "read" },
    ],
  },
  {
    name: "a transaction commits the offsets of its input",
    records: [6],
    steps: [
      { do: "createTopic", topic: "~results" },
      OPEN,
      ...join(BATCHES),
      { do: "take" },
      ...copy(),
      { do: "groupOffsets" },
      { do: "commitTransaction" },
      { do: "groupOffsets" },
      { do: "committed" },
      { do: "take" },
      ...copy(),
      { do: "commitTransaction" },
      { do: "close" },
      { do: "groupOffsets" },
      { do: "log", topic: "~results" },
    ],
  },
  {
    name: "the input of an aborted transaction",
    records: [6],
    steps: [
      { do: "createTopic", topic: "~results" },
      OPEN,
      ...join(BATCHES),
      { do: "take" },
      ...copy(),
      { do: "abortTransaction" },
      { do: "groupOffsets" },
      {
        do: "read",
        differs: {
          row: "The `input` of a transaction that aborts",
          java: "orders-0: 4 5",
          ours: "orders-0: 0 1 2 3 4 5",
        },
      },
      { do: "seek", to: 0 },
      { do: "read" },
    ],
  },
  {
    name: "a seek during a transaction",
    records: [6],
    steps: [
      { do: "createTopic", topic: "~results" },
      OPEN,
      ...join(BATCHES),
      { do: "take" },
      ...copy(),
      {
        do: "seek",
        to: 5,
        differs: {
          row: "`seek` throws where it would skip",
          java: "ok",
          ours: "error UNSAFE_SEEK",
        },
      },
      { do: "commitTransaction" },
      { do: "groupOffsets" },
      { do: "seek", to: 5 },
      { do: "read" },
    ],
  },
  {
    name: "a commit during a transaction that aborts",
    records: [6],
    steps: [
      { do: "createTopic", topic: "~results" },
      OPEN,
      ...join(BATCHES),
      { do: "take" },
      ...copy(),
      { do: "commit" },
      { do: "abortTransaction" },
      {
        do: "groupOffsets",
        differs: {
          row: "`commit()` leaves out a partition whose records are in an open",
          java: "orders-0 at 4",
          ours: "none",
        },
      },
    ],
  },
  {
    name: "a transaction with the input of a consumer that commits automatically",
    records: [1],
    steps: [
      OPEN,
      ...join({ "enable.auto.commit": true }),
      { do: "take" },
      {
        do: "beginTransaction",
        input: "consumer",
        differs: {
          row: "The consumer of a transaction's `input` needs",
          java: "ok",
          ours: "error CONFIG",
        },
      },
    ],
  },
];

export const TRANSACTION_SCENARIOS: readonly Scenario[] = [
  ...PRODUCERS,
  ...CONSUMERS.flatMap(withBothConsumers),
];
