import { LOGIN, type Properties, type Scenario, START_TIME } from "../steps.ts";

const KEYS = ["", "a", "ab", "abc", "abcd", "order-17", "größe", "🙂", "k".repeat(100)];
const WITHOUT_IDEMPOTENCE: readonly Properties[] = [
  { acks: 1 },
  { acks: 0 },
  { retries: 0 },
  { "enable.idempotence": false },
];

export const PRODUCER_SCENARIOS: readonly Scenario[] = [
  {
    name: "records of a partition get consecutive offsets",
    records: [2],
    steps: [
      { do: "openProducer" },
      { do: "send", records: [{ value: "a" }, { value: "b" }, { value: "c" }] },
      { do: "send", records: [{ value: "d" }] },
      { do: "log" },
    ],
  },
  {
    name: "a key chooses the partition",
    records: [0, 0, 0, 0, 0],
    steps: [
      { do: "openProducer" },
      { do: "send", records: KEYS.map((key) => ({ key, value: "v" })) },
      { do: "send", records: KEYS.map((key) => ({ key, value: "v", partition: 3 })) },
    ],
  },
  {
    name: "a key with half a surrogate pair",
    records: [0, 0, 0, 0, 0],
    steps: [
      { do: "openProducer" },
      {
        do: "send",
        records: ["a\ud83d", "a?", "a\ufffd"].map((key) => ({ key, value: "v" })),
        differs: {
          row: "Half a surrogate pair",
          java: "3@0 at now, 3@1 at now, 2@0 at now",
          ours: "2@0 at now, 3@0 at now, 2@1 at now",
        },
      },
    ],
  },
  {
    name: "null and empty keys, values and headers stay distinct",
    steps: [
      { do: "openProducer" },
      {
        do: "send",
        records: [
          { key: "deleted", value: null },
          { key: null, value: null },
          { key: "", value: "" },
          { value: "v", headers: [["b", "1"], ["a", null], ["b", ""], ["", "2"], ["ü", "🙂"]] },
          { key: "\ufeffkey", value: "\ufeffvalue", headers: [["\ufeffh", "\ufeff1"]] },
        ],
      },
      { do: "log" },
      { do: "openConsumer" },
      { do: "read", contents: true },
    ],
  },
  {
    name: "timestamps are kept in any order, and default to now",
    steps: [
      { do: "openProducer" },
      {
        do: "send",
        records: [
          { value: "a", timestamp: START_TIME },
          { value: "b", timestamp: 0 },
          { value: "c" },
          { value: "d", timestamp: START_TIME - 1 },
        ],
      },
      { do: "log" },
    ],
  },
  {
    name: "a negative timestamp",
    steps: [
      { do: "openProducer" },
      { do: "send", records: [{ value: "a", timestamp: -2 }], mayFail: true },
      { do: "send", records: [{ value: "a", timestamp: -1 }], mayFail: true },
    ],
  },
  {
    name: "a timestamp that is far in the future",
    steps: [
      { do: "openProducer" },
      { do: "send", records: [{ value: "a", timestamp: 100 * START_TIME }], mayFail: true },
      { do: "send", records: [{ value: "b" }] },
      { do: "log" },
    ],
  },
  {
    name: "LogAppendTime replaces the timestamp",
    steps: [
      {
        do: "createTopic",
        topic: "~audit",
        configs: { "message.timestamp.type": "LogAppendTime" },
      },
      { do: "openProducer" },
      { do: "send", topic: "~audit", records: [{ value: "a", timestamp: START_TIME }] },
      { do: "openConsumer", topic: "~audit" },
      { do: "read", contents: true },
    ],
  },
  ...["gzip", "snappy", "lz4"].map((codec): Scenario => ({
    name: `records are compressed with ${codec}`,
    isDeep: codec !== "lz4",
    steps: [
      { do: "openProducer", properties: { "compression.type": codec } },
      { do: "send", records: [{ value: "a".repeat(100_000) }, { key: "k", value: null }] },
      { do: "log" },
      { do: "openConsumer" },
      { do: "read", contents: true },
    ],
  })),
  ...WITHOUT_IDEMPOTENCE.map((properties): Scenario => ({
    name: `${JSON.stringify(properties)} turns idempotence off`,
    steps: [
      { do: "openProducer", properties },
      { do: "send", records: [{ value: "a" }, { value: "b", timestamp: START_TIME }] },
      { do: "openConsumer", partitions: [0], properties: { "group.id": null } },
      { do: "read", count: 2 },
      { do: "log" },
    ],
  })),
  {
    name: "properties that contradict each other",
    steps: [
      { do: "openProducer", properties: { "enable.idempotence": true, acks: 1 }, mayFail: true },
      { do: "openProducer", properties: { "enable.idempotence": true, retries: 0 }, mayFail: true },
      { do: "openProducer", properties: { "transactional.id": "~id", acks: 1 }, mayFail: true },
      { do: "openProducer", properties: { "transactional.id": "" }, mayFail: true },
      { do: "openProducer", properties: { acks: 2 }, mayFail: true },
      { do: "openProducer", properties: { "compression.type": "brotli" }, mayFail: true },
    ],
  },
  {
    name: "more than five requests in flight",
    steps: [
      {
        do: "openProducer",
        properties: { "max.in.flight.requests.per.connection": 6 },
        differs: {
          row: "With idempotence, a partition has at most five",
          java: "error CONFIG",
          ours: "ok",
        },
      },
    ],
  },
  {
    name: "a delivery timeout below the request timeout",
    steps: [{
      do: "openProducer",
      properties: { "delivery.timeout.ms": 10_000 },
      differs: { row: "A `deliveryTimeoutMs` below", java: "error CONFIG", ours: "ok" },
    }],
  },
  {
    name: "a record above max.request.size fails alone",
    steps: [
      { do: "openProducer", properties: { "max.request.size": 1_000 } },
      {
        do: "send",
        records: [{ value: "a" }, { value: "b".repeat(1_000) }, { value: "c".repeat(800) }],
        mayFail: true,
      },
      { do: "log" },
    ],
  },
  {
    name: "a record above buffer.memory fails",
    steps: [
      { do: "openProducer", properties: { "buffer.memory": 20_000 } },
      { do: "send", records: [{ value: "a".repeat(20_000) }], mayFail: true },
      { do: "send", records: [{ value: "b" }] },
    ],
  },
  {
    name: "a record above the topic's limit fails, and the next one is written",
    steps: [
      { do: "createTopic", topic: "~small", configs: { "max.message.bytes": "1000" } },
      { do: "openProducer" },
      { do: "send", topic: "~small", records: [{ value: "a".repeat(2_000) }], mayFail: true },
      { do: "send", topic: "~small", records: [{ value: "b" }] },
      { do: "log", topic: "~small" },
    ],
  },
  {
    name: "a compacted topic rejects a record without a key",
    steps: [
      { do: "createTopic", topic: "~table", configs: { "cleanup.policy": "compact" } },
      { do: "openProducer", properties: { "linger.ms": 60_000 } },
      {
        do: "startSending",
        topic: "~table",
        records: [{ key: "a", value: "1" }, { value: "2" }, { key: "c", value: null }],
      },
      { do: "flush" },
      {
        do: "awaitSent",
        differs: {
          row: "Only the invalid records of a batch fail",
          java: "error KafkaException, error INVALID_RECORD, error KafkaException",
          ours: "0@0 at now, error INVALID_RECORD, 0@1 at now",
        },
      },
    ],
  },
  {
    name: "a partition that does not exist",
    steps: [
      { do: "openProducer", properties: { "max.block.ms": 5_000 } },
      { do: "send", records: [{ value: "a", partition: -1 }], mayFail: true },
      {
        do: "send",
        records: [{ value: "a", partition: 1 }],
        differs: {
          row: "A record for a partition that does not exist",
          java: "error TIMEOUT",
          ours: "error INVALID_ARGUMENT",
        },
      },
    ],
    isDeep: true,
  },
  {
    name: "a partition that has just been added",
    steps: [
      { do: "openProducer" },
      { do: "send", records: [{ value: "a" }] },
      { do: "addPartition" },
      { do: "send", records: [{ value: "b", partition: 1 }] },
    ],
  },
  {
    name: "a topic with an invalid name",
    steps: [
      { do: "openProducer" },
      { do: "send", topic: "~no spaces", records: [{ value: "a" }], mayFail: true },
      { do: "send", records: [{ value: "b" }] },
    ],
  },
  {
    name: "an internal topic",
    steps: [
      { do: "openProducer" },
      { do: "send", topic: "__consumer_offsets", records: [{ value: "a" }], mayFail: true },
    ],
  },
  {
    name: "sending creates a missing topic",
    steps: [
      { do: "openProducer" },
      { do: "send", topic: "~new", records: [{ value: "a" }] },
      { do: "log", topic: "~new" },
    ],
  },
  {
    name: "allow.auto.create.topics on a producer",
    isDeep: true,
    steps: [
      { do: "openProducer", properties: { "allow.auto.create.topics": false } },
      {
        do: "send",
        topic: "~new",
        records: [{ value: "a" }],
        differs: {
          row: "`allowAutoCreateTopics` is an option of the producer",
          java: "0@0 at now",
          ours: "error UNKNOWN_TOPIC_OR_PARTITION",
        },
      },
    ],
  },
  {
    name: "a denied topic fails only its own records",
    steps: [
      { do: "createTopic", topic: "~secret" },
      { do: "deny", resource: "TOPIC", topic: "~secret" },
      { do: "openProducer", properties: LOGIN },
      { do: "send", records: [{ topic: "~secret", value: "a" }, { value: "b" }], mayFail: true },
    ],
  },
  {
    name: "flush sends what is lingering",
    steps: [
      { do: "openProducer", properties: { "linger.ms": 80_000 } },
      { do: "startSending", records: [{ value: "a" }, { value: "b" }] },
      { do: "log" },
      { do: "flush" },
      { do: "log" },
      { do: "awaitSent" },
    ],
  },
  {
    name: "close sends what is lingering, and rejects later records",
    steps: [
      { do: "openProducer", properties: { "linger.ms": 80_000 } },
      { do: "startSending", records: [{ value: "a" }, { value: "b" }] },
      { do: "close", by: "producer" },
      { do: "log" },
      { do: "awaitSent" },
      { do: "send", records: [{ value: "c" }], mayFail: true },
      { do: "flush" },
      { do: "close", by: "producer" },
    ],
  },
  {
    name: "a full buffer",
    isDeep: true,
    steps: [
      { do: "openProducer", properties: { "buffer.memory": 50_000, "batch.size": 1_000 } },
      { do: "send", records: [{ value: "first" }] },
      {
        do: "send",
        records: Array(4).fill({ value: "a".repeat(20_000) }),
        differs: {
          row: "`send` rejects with `QUEUE_FULL`",
          java: "0@1 at now, 0@2 at now, 0@3 at now, 0@4 at now",
          ours: "0@1 at now, 0@2 at now, 0@3 at now, error QUEUE_FULL",
        },
      },
    ],
  },
];
