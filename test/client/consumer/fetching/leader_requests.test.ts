import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import { FetchServer } from "kafka-wire/messages/fetch";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { type Deployment, ONE_BROKER, P0, P1, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { hang } from "../../../support/promises.ts";
import { EAGER, encodeOffsets } from "../fixtures.ts";

const ONLY_P0 = { partitions: [P0] };

/** Changes the topic `orders` in Metadata responses. */
function editMetadata(t: Deployment, edit: (topic: { partitions?: readonly object[] }) => object) {
  t.on(MetadataServer, (request, next) => {
    const response = next(request);
    for (const topic of response?.topics ?? []) Object.assign(topic, edit(topic));
    return response;
  });
}

describe("requests to a leader", () => {
  scenario("are those of a consumer, with the epoch that fences a former leader", async (t) => {
    t.append(1);
    t.moveLeader();
    const reader = await t.start(ONLY_P0);
    await t.sleep(1_000);
    t.moveLeader();
    await t.sleep(2_000);
    reader.consumer.pause();
    await t.sleep(7_000);
    const inEpoch = (currentLeaderEpoch: number) => (
      { topics: [{ partitions: [{ currentLeaderEpoch }] }] }
    );
    const common = { replicaId: -1, isolationLevel: 1, timeoutMs: 30_000 };
    expect(reader.requests("ListOffsets"))
      .toMatchObject([{ ...common, ...inEpoch(1) }, { ...common, ...inEpoch(2) }]);
    expect(reader.requests("OffsetForLeaderEpoch"))
      .toMatchObject([{ replicaId: -1, ...inEpoch(2) }]);
    expect(reader.requests("Fetch").findLast(({ topics }) => topics[0])).toMatchObject(inEpoch(2));
  });

  scenario("are only long polls while the log is idle", async (t) => {
    t.append(1);
    const reader = await t.start({ ...ONLY_P0, fetchMaxWaitMs: 3_000, requestTimeoutMs: 1_000 });
    await t.sleep(12_000);
    const apis = ["ListOffsets", "OffsetForLeaderEpoch"];
    expect(apis.map((api) => reader.requests(api).length)).toEqual([1, 0]);
    expect(reader.requests("Fetch").length).toBeLessThan(7);
    expect(reader.events("retrying")).toEqual([]);
  });

  scenario("work with a broker whose ID is 0", async (t) => {
    t.cluster.addBroker({ nodeId: 0 });
    t.cluster.createTopic({ name: "refunds", assignments: [[0]] });
    t.append(1, 0, { topic: "refunds" });
    const reader = await t.start({ topics: ["refunds"] });
    await t.untilEqual(() => reader.records.length, 1, 1_000);
  });

  scenario("end when the consumer starts to close", async (t) => {
    t.append(1);
    const reader = await t.start(ONLY_P0, hang);
    await t.sleep(100);
    const { length } = reader.requests("Fetch");
    await reader.consumer.close();
    expect(reader.requests("Fetch")).toHaveLength(length);
  });

  scenario("back off while its high watermark is below the position", async (t) => {
    t.append(3);
    let count = 0;
    const { topicId } = t.cluster.topic("orders")!;
    const partitions = [{
      partitionIndex: 0,
      errorCode: 0,
      records: null,
      highWatermark: 1n,
      lastStableOffset: 1n,
    }];
    t.on(
      FetchServer,
      (request, next) => ++count < 100 ? { responses: [{ topicId, partitions }] } : next(request),
    );
    await t.start({ ...ONLY_P0, from: 3n });
    await t.sleep(3_000);
    expect(count).toBeLessThan(10);
  });

  scenario("start with a short backoff again after a success", async (t) => {
    const reader = await t.start({ ...ONLY_P0, retryBackoffMaxMs: 60_000 });
    for (const count of range(1, 7)) {
      t.fail("Fetch", ErrorCode.KAFKA_STORAGE_ERROR);
      await t.sleep(1_500);
      t.append(1);
      await t.untilEqual(() => reader.records.length, count, 100);
    }
  });

  scenario("do not wait out the backoff of the former leader", async (t) => {
    t.append(1);
    t.fail("Fetch", ErrorCode.KAFKA_STORAGE_ERROR, { times: 8 });
    const options = { ...ONLY_P0, retryBackoffMaxMs: 60_000, metadataMaxAgeMs: 1_000 };
    const reader = await t.start(options);
    await t.untilEqual(() => reader.requests("Fetch").length, 8, 30_000);
    t.moveLeader();
    await t.untilEqual(() => reader.records.length, 1, 3_000);
  });
});

describe("a Fetch response", () => {
  const oddities = {
    "an error for the whole request": [{ errorCode: ErrorCode.UNKNOWN_SERVER_ERROR }, /SERVER_ERR/],
    "no partitions": [{}, /does not mention/],
  } as const;
  for (const [name, [fields, message]] of Object.entries(oddities)) {
    scenario(`with ${name} is reported, and repeated with backoff`, async (t) => {
      t.append(1);
      const isOdd = () => t.clock.nowMs() < 1_000;
      t.on(FetchServer, (request, next) => isOdd() ? { ...fields, responses: [] } : next(request));
      const reader = await t.start(ONLY_P0);
      await t.untilEqual(() => reader.records.length, 1, 3_000);
      expect(reader.requests("Fetch").length).toBeLessThan(10);
      expect(Object(reader.events("retrying")[0]).error.message).toMatch(message);
    });
  }

  scenario("with a throttle time and records is used", async (t) => {
    t.append(1);
    for (const broker of t.cluster.brokers) broker.throttleTimeMs = 10;
    const reader = await t.start(ONLY_P0);
    await t.untilEqual(() => reader.records.length, 1, 1_000);
  });

  for (const name of ["CORRUPT_MESSAGE", "TOPIC_AUTHORIZATION_FAILED"] as const) {
    scenario(`with ${name} makes the loop throw after the buffered records`, async (t) => {
      t.append(5);
      const reader = await t.connect(ONLY_P0);
      await t.sleep(100);
      t.fail("Fetch", ErrorCode[name], { times: Infinity });
      await t.sleep(2_000);
      const reading = Promise.race([reader.read(), t.sleep(5_000)]);
      await expect(reading).rejects.toMatchObject({ errorCode: ErrorCode[name], offset: 5n });
      expect(reader.offsets()).toEqual(range(0, 5));
    });
  }

  scenario("with a permanent error is not reported as being retried", async (t) => {
    t.fail("Fetch", ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    const reader = await t.connect(ONLY_P0);
    await expect(reader.read()).rejects.toMatchObject(P0);
    expect(reader.events("retrying")).toEqual([]);
  });

  scenario("from a former leader is dropped", async (t) => {
    t.append(3);
    // The metadata comes from the coordinator, which has no Fetch to hold it up.
    t.cluster.setCoordinator("g", 3);
    const reader = await t.start({ ...EAGER, metadataMaxAgeMs: 500 });
    reader.network.listener("broker-1:9092").held.add("Fetch");
    await t.until(() => reader.requests("Fetch").length > 0);
    t.cluster.truncate("orders", 0, 1n);
    await t.until(() => reader.records.length > 0, 3_000);
    t.append(1, 0, { bytes: 2 });
    reader.network.release();
    await t.sleep(1_000);
    expect(reader.records.map(({ value }) => value!.length)).toEqual([1, 2]);
  }, { topics: [{ name: "orders", assignments: [[1, 2]] }] });
});

describe("the buffer of a partition", () => {
  scenario("is filled up to maxPartitionFetchBytes while the handler is busy", async (t) => {
    t.append(1);
    const reader = await t.start({ ...ONLY_P0, maxPartitionFetchBytes: 30_000 }, hang);
    for (const _ of range(0, 10)) await t.sleep(100), t.append(1, 0, { bytes: 10_000 });
    const { fetchOffset } = reader.requests("Fetch").at(-1).topics[0].partitions[0];
    expect(fetchOffset).toBeGreaterThanOrEqual(2n);
    expect(fetchOffset).toBeLessThanOrEqual(4n);
  });

  scenario("that is full does not keep a new record from an idle partition", async (t) => {
    t.append(20, 0, { bytes: 1_000 });
    const handle = ({ partition }: { partition: number }) => partition === 0 && hang();
    const reader = await t.start({ maxPartitionFetchBytes: 2_000 }, handle, 2);
    await t.sleep(1_200);
    expect(reader.requests("Fetch").length).toBeLessThan(10);
    t.append(30, 1, { bytes: 1_000 });
    await t.untilEqual(() => reader.offsets(1).length, 30, 1_000);
  }, { ...ONE_BROKER, topics: [{ name: "orders", partitions: 3 }] });

  scenario("that is full is refilled without waiting for the poll of an idle one", async (t) => {
    t.append(10, 0, { bytes: 1_000 });
    const options = { maxPartitionFetchBytes: 2_000, fetchMaxWaitMs: 1_000 };
    const reader = await t.start(options, ({ offset }) => offset === 0n && t.sleep(700));
    await t.untilEqual(() => reader.records.length, 10, 900);
  }, ONE_BROKER);

  scenario("that is paused is kept while there is room", async (t) => {
    t.append(5);
    const reader = await t.connect(ONLY_P0);
    await t.sleep(100);
    reader.consumer.pause();
    await t.sleep(1_000);
    reader.isolate();
    reader.consumer.resume();
    reader.read();
    await t.untilEqual(() => reader.records.length, 5, 100);
  });

  scenario("that is paused does not take the room of the others", async (t) => {
    t.append(20, 0, { bytes: 1_000 });
    const reader = await t.connect({ fetchMaxBytes: 20_000 });
    await t.sleep(1_000);
    reader.consumer.pause(P0);
    t.append(5, 1);
    await t.sleep(1_000);
    reader.isolate();
    reader.read();
    await t.untilEqual(() => reader.offsets(1).length, 5, 100);
  });
});

describe("a partition without a leader", () => {
  for (const [name, options] of Object.entries({ group: EAGER, reader: { partitions: [P1] } })) {
    scenario(`is awaited by a ${name}, with few requests`, async (t) => {
      t.cluster.setCoordinator("g", 1);
      const reader = await t.start(options);
      await t.sleep(100);
      t.cluster.stop(2);
      await t.sleep(15_000);
      expect(reader.requests("Metadata").length).toBeLessThan(100);
      t.cluster.start(2);
      t.append(1, 1);
      await t.untilEqual(() => reader.records.length, 1, 3_000);
    }, { topics: [{ name: "orders", assignments: [[1], [2]] }] });
  }

  scenario("that is listed may be missing from a few Metadata responses", async (t) => {
    const reader = await t.start({ partitions: [P1] });
    await t.sleep(100);
    let count = 0;
    editMetadata(t, ({ partitions }) => count++ < 4 ? { partitions: partitions!.slice(0, 1) } : {});
    t.fail("Fetch", ErrorCode.NOT_LEADER_OR_FOLLOWER);
    await t.until(() => count > 4);
    t.append(1, 1);
    await t.untilEqual(() => reader.records.length, 1, 3_000);
  });

  for (const [name, options] of Object.entries({ listed: ONLY_P0, "not listed": {} })) {
    scenario(`that is ${name} is read again when its topic returns`, async (t) => {
      const reader = await t.start(options);
      await t.sleep(100);
      t.cluster.deleteTopic("orders");
      await t.sleep(8_000);
      t.cluster.createTopic({ name: "orders" });
      await t.sleep(8_000);
      t.append(1);
      await t.untilEqual(() => reader.records.length, 1, 3_000);
    });
  }
});

describe("the lag of a partition", () => {
  for (const [isolationLevel, lag] of [["read_committed", 0n], ["read_uncommitted", 2n]] as const) {
    scenario(`is ${lag} with ${isolationLevel} if the log is one open transaction`, async (t) => {
      const producer = { producerId: 7n, producerEpoch: 0, baseSequence: 0, isTransactional: true };
      t.log().append(encodeOffsets([0, 1], producer));
      const { consumer } = await t.connect({ isolationLevel });
      await t.sleep(1_000);
      expect(consumer.assignment()[0]!.lag).toBe(lag);
    });
  }

  scenario("is 0 beyond the known end, and unknown during a lookup", async (t) => {
    t.append(2);
    const { consumer } = await t.connect();
    await t.sleep(1_000);
    const lags = ([9n, "start"] as const).map((position) => {
      consumer.seek(P0, position);
      return consumer.assignment()[0]!.lag;
    });
    expect(lags).toEqual([0n, undefined]);
  });
});
