import { describe, expect, it } from "vitest";
import { ErrorCode, Metadata } from "kafka-wire/messages";
import { FakeCluster, type FakeConfigs } from "kafka-wire/testing";
import { call } from "./requests.ts";

const createCluster = (defaultConfigs: FakeConfigs = {}) =>
  new FakeCluster({ brokers: 3, topics: [{ name: "orders", partitions: 3 }], defaultConfigs });

describe("FakeCluster.appendRecords and readRecords", () => {
  it("convert text, and keep bytes, headers, timestamps and tombstones", async () => {
    const cluster = createCluster();
    cluster.appendRecords("orders", [
      { partition: 2, value: Uint8Array.of(0xff), timestamp: 5 },
      "größe",
      { partition: 0, key: "k", headers: { trace: "abc", empty: null } },
    ]);
    expect(await cluster.readRecords("orders")).toMatchObject([
      { partition: 0, offset: 0n, key: null, value: "größe", headers: {} },
      { partition: 0, offset: 1n, key: "k", value: null, headers: { trace: "abc", empty: null } },
      { partition: 2, offset: 0n, raw: { timestamp: 5n, value: Uint8Array.of(0xff) } },
    ]);
  });

  it("select the same partition for a key as the Java producer", async () => {
    const cluster = createCluster();
    // The numbers are the hashes that Kafka's Utils.murmur2() returns for these keys.
    cluster.appendRecords("orders", [{ key: "21" }, { key: "abc" }, { key: "foobar" }]);
    const records = await cluster.readRecords("orders");
    expect(Object.fromEntries(records.map(({ key, partition }) => [key, partition]))).toEqual({
      21: (-973_932_308 & 0x7fffffff) % 3,
      abc: 479_470_107 % 3,
      foobar: (-790_332_482 & 0x7fffffff) % 3,
    });
  });

  it("append nothing if a record is invalid", async () => {
    const cluster = createCluster();
    const append = (record: object) => () => cluster.appendRecords("orders", ["valid", record]);
    expect(append({ partition: 3 })).toThrow("Partition orders-3 does not exist.");
    expect(append({ vaule: "x" })).toThrow('Did you mean "records[1].value"?');
    expect(append({ value: { id: 1 } })).toThrow("expected a string, a Uint8Array or null");
    expect(append({ partition: 1, headers: { id: 1 } })).toThrow(
      "Invalid records[1].headers.id: expected a string",
    );
    expect(await cluster.readRecords("orders")).toEqual([]);
  });

  it("reject an unknown topic", async () => {
    const message = 'Topic "other" does not exist. List it in the `topics` option';
    expect(() => createCluster().appendRecords("other", [])).toThrow(message);
    await expect(createCluster().readRecords("other")).rejects.toThrow(message);
  });
});

describe("Topic auto-creation", () => {
  const enabled = { "auto.create.topics.enable": "true" };
  const describeNew = (cluster: FakeCluster, allowAutoTopicCreation = true) =>
    call(cluster.broker(1), Metadata, { topics: [{ name: "new" }], allowAutoTopicCreation })
      .topics[0]!;

  it("needs the broker's config and the client's permission", () => {
    const unknown = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    const describeTwice = (cluster: FakeCluster, isAllowed: boolean) =>
      [1, 2].map(() => describeNew(cluster, isAllowed).errorCode);
    expect(describeTwice(createCluster(), true)).toEqual([unknown, unknown]);
    expect(describeTwice(createCluster(enabled), false)).toEqual([unknown, unknown]);
    expect(describeTwice(createCluster(enabled), true)).toEqual([unknown, ErrorCode.NONE]);
  });

  it("uses num.partitions and default.replication.factor", () => {
    const create = (factor: string) =>
      createCluster({ ...enabled, "num.partitions": "3", "default.replication.factor": factor });
    const cluster = create("2");
    describeNew(cluster);
    const { partitions } = describeNew(cluster);
    expect(partitions.map(({ replicaNodes }) => replicaNodes.length)).toEqual([2, 2, 2]);
    expect(describeNew(create("4")).errorCode).toBe(ErrorCode.INVALID_REPLICATION_FACTOR);
  });
});
