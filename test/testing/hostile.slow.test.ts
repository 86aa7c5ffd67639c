// Sends requests that can be decoded but contain extreme values, in every version of every API.

import { describe, expect, it } from "vitest";
import {
  CreateTopics,
  DescribeConfigs,
  Fetch,
  IncrementalAlterConfigs,
  ListOffsets,
  Metadata,
} from "kafka-wire/messages";
import { encodePlainBatch, readBatches } from "kafka-wire/records";
import { FakeBroker, FakeCluster } from "kafka-wire/testing";
import { findApi } from "../../codec/protocol/frame/mod.ts";
import { crc32c } from "../../codec/protocol/records/crc32.ts";
import { allMessageVersions, type Plan, type PlannedField } from "../support/plan.ts";
import { hashSeed, Random } from "../support/random.ts";
import { call, LONGEST_STRING, send } from "./requests.ts";

const REQUESTS_PER_VERSION = 25;
const TOPIC_ID = "AAAAAAAAAAAAAAAAAAAAMQ";
const records = [{ timestamp: 1n, value: new Uint8Array(100) }];
const BATCH = encodePlainBatch({ records });
const PRODUCER = { producerId: 0n, producerEpoch: 0, baseSequence: 0 };

/** The first value of each type names something that exists, so that requests get past lookups. */
const VALUES: Record<string, readonly unknown[]> = {
  bool: [false, true],
  int8: [0, 1, 2, 4, -1, 127, -128],
  int16: [0, 1, -1, 32_767, -32_768],
  uint16: [0, 65_535],
  int32: [0, 1, 2, -1, -2, 10_001, 2 ** 31 - 1, -(2 ** 31)],
  int64: [0n, 1n, -1n, -2n, -3n, 2n ** 63n - 1n, -(2n ** 63n)],
  float64: [1, 0, -1, 0.5, NaN, Infinity],
  uuid: [TOPIC_ID, "AAAAAAAAAAAAAAAAAAAAAA"],
  string: ["a", "", "b", "__proto__", "(", LONGEST_STRING],
  bytes: [BATCH, new Uint8Array(0), BATCH.subarray(0, 70)],
  records: [
    BATCH,
    new Uint8Array(0),
    BATCH.subarray(0, 70),
    encodePlainBatch({ records: [] }),
    encodePlainBatch({ records, ...PRODUCER, isTransactional: true }),
    encodePlainBatch({ records, ...PRODUCER, isControl: true }),
  ],
};

function createStruct({ fields }: Plan, random: Random): object {
  const createValue = ({ struct, type }: PlannedField) => {
    if (struct) return createStruct(struct, random);
    return random.chance(60) ? VALUES[type]![0] : random.one(VALUES[type]!);
  };
  const entries = fields.filter(({ present }) => present).map((field) => {
    if (field.nullable && random.chance(20)) return [field.name, null];
    const list = () => Array.from({ length: random.below(3) }, () => createValue(field));
    return [field.name, field.list ? list() : createValue(field)];
  });
  return Object.fromEntries(entries);
}

describe("A fake cluster that receives extreme values", () => {
  for (const { apiKey, minVersion, maxVersion } of new FakeBroker().supportedApis) {
    const api = findApi(apiKey)!;
    it(`responds to ${api.name} and keeps its records`, () => {
      const random = new Random(hashSeed(api.name));
      for (let version = minVersion; version <= maxVersion; version++) {
        const topics = [{ name: "a", topicId: TOPIC_ID }, { name: "untouched" }];
        const cluster = new FakeCluster({ brokers: 1, controllers: version % 2, topics });
        const logs = cluster.topics.map(({ partitions }) => partitions[0]!.log);
        for (const log of logs) log.append(BATCH);
        cluster.transactions.initProducer(
          { ...PRODUCER, transactionalId: "a" },
          { timeoutMs: 1000, abortIntervalMs: 1, expirationMs: Infinity, version: 2 },
        );
        const name = `${api.name}Request v${version}`;
        const { plan, codec } = allMessageVersions().find((model) => model.name === name)!;
        const client = { ...api, encodeRequest: codec.encode, decodeResponse: () => null };
        for (let i = 0; i < REQUESTS_PER_VERSION; i++) {
          const session = cluster.broker(1).accept();
          send(session, client, createStruct(plan, random), version);
          session.resume(2 ** 32);
          expect(session.closeReason ?? "").toMatch(/^$|acks=0|An ACL has an unknown/);
          expect(session.deadlineMs).toBe(Infinity);
        }
        expect(() => [...readBatches(logs[0]!.read(0n))]).not.toThrow();
        expect(logs[1]!.read(0n).length).toBe(BATCH.length);
        // Whatever the requests have stored can still be reported.
        call(cluster.broker(1), Metadata, { topics: null }, 1);
      }
    });
  }
});

describe("A record whose timestamp overflows", () => {
  it("does not break ListOffsets", () => {
    const broker = new FakeBroker({ topics: [{ name: "a" }] });
    const timestamp = 2n ** 63n - 1n;
    const batch = encodePlainBatch({ records: [{ timestamp }] });
    batch[63] = 2; // The timestamp delta, as the zigzag encoding of 1.
    new DataView(batch.buffer, batch.byteOffset).setUint32(17, crc32c(batch.subarray(21)));
    broker.cluster.topic("a")!.partitions[0]!.log.append(batch);
    const topics = [{ name: "a", partitions: [{ partitionIndex: 0, timestamp }] }];
    expect(call(broker, ListOffsets, { replicaId: -1, topics }).topics)
      .toMatchObject([{ partitions: [{ errorCode: 0 }] }]);
  });
});

describe("A request with invalid or very long names", () => {
  it("cannot create a topic", () => {
    const names = ["", "..", "a b", "x".repeat(250), LONGEST_STRING];
    const fields = { numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
    const broker = new FakeBroker();
    const created = call(broker, CreateTopics, {
      topics: names.map((name) => ({ name, ...fields })),
    });
    const listed = call(broker, Metadata, { topics: names.map((name) => ({ name })) });
    expect([...created.topics, ...listed.topics].map(({ errorCode }) => errorCode))
      .toEqual(Array(10).fill(17));
  });
  it("cannot cause an error message or a config value that is too long to encode", () => {
    const broker = new FakeBroker();
    const append = (resourceName: string, value: string) => {
      const resources = [{
        resourceType: 4,
        resourceName,
        configs: [{ name: "metric.reporters", configOperation: 2, value }],
      }];
      return call(broker, IncrementalAlterConfigs, { resources, validateOnly: false }).responses[0]!
        .errorCode;
    };
    const [x, y] = ["x".repeat(32_767), "y"];
    expect([append(LONGEST_STRING, y), append("1", x.slice(50)), append("1", y.repeat(50))])
      .toEqual([
        42,
        0,
        40,
      ]);
  });
});

describe("A small request that asks for a lot", () => {
  it("gets a repeated topic only once from Metadata", () => {
    const broker = new FakeBroker({ topics: [{ name: "a" }] });
    expect(call(broker, Metadata, { topics: Array(100).fill({ name: "a" }) }).topics.length).toBe(
      1,
    );
  });
  it("cannot repeat a resource without limit in DescribeConfigs", () => {
    const resource = { resourceType: 4, resourceName: "1", configurationKeys: null };
    const request = { resources: Array(1000).fill(resource) };
    expect(() => send(new FakeBroker(), DescribeConfigs, request)).toThrow("50000 configs");
  });
  it("gets INVALID_REQUEST for a repeated partition from ListOffsets", () => {
    const broker = new FakeBroker({ topics: [{ name: "a", partitions: 2 }] });
    const topics = [[0], [0, 1]].map((indexes) => ({
      name: "a",
      partitions: indexes.map((partitionIndex) => ({ partitionIndex, timestamp: -1n })),
    }));
    expect(call(broker, ListOffsets, { replicaId: -1, topics }).topics)
      .toMatchObject([{ partitions: [{ errorCode: 42 }, { errorCode: 0 }] }]);
  });
  it("cannot create more than 10,000 partitions", () => {
    const topic = { numPartitions: 6000, replicationFactor: 1, assignments: [], configs: [] };
    const topics = ["a", "b"].map((name) => ({ name, ...topic }));
    expect(
      call(new FakeBroker(), CreateTopics, { topics }).topics.map(({ errorCode }) => errorCode),
    )
      .toEqual([44, 44]);
  });
  it("cannot take a cluster beyond 50,000 partitions", () => {
    const cluster = new FakeCluster({ brokers: 1, topics: [{ name: "a" }] });
    const validate = (partitions: number) => cluster.validatePlacement({ name: "b", partitions });
    expect(validate(50_000)?.errorCode).toBe(44);
    cluster.deleteTopic("a");
    expect(validate(50_000)).toBeUndefined();
  });
  it("gets at most fetch.max.bytes from Fetch", () => {
    const broker = new FakeBroker({ topics: [{ name: "a" }] });
    const value = new Uint8Array(1_000_000);
    const batch = encodePlainBatch({ records: [{ timestamp: 1n, value }] });
    for (let i = 0; i < 60; i++) broker.cluster.topic("a")!.partitions[0]!.log.append(batch);
    const partitions = Array(100).fill({ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1e8 });
    const request = { maxWaitMs: 0, minBytes: 0, topics: [{ topic: "a", partitions }] };
    const { responses } = call(broker, Fetch, request, 12);
    expect(responses[0]!.partitions.reduce((sum, { records }) => sum + records!.length, 0))
      .toBe(57_671_680);
  });
});
