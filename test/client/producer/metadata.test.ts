// What the producer does with metadata that is late, stale, unusual or denied.

import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { type MetadataRequest, MetadataServer } from "kafka-wire/messages/metadata";
import { FakeCluster } from "kafka-wire/testing";
import { storedZstd } from "../../interop/stored_zstd.ts";
import { intervals } from "../../support/cluster_harness.ts";
import { range } from "../../support/lists.ts";
import { catchClientError } from "../../support/promises.ts";
import {
  AUTO_CREATION,
  findPartitions,
  NO_CREATION,
  ORDER,
  placeOn,
  type ProducerDeployment,
  runRelease,
  summarize,
  withProducer,
} from "./fixtures.ts";

/** Overrides fields of each topic in Metadata responses, for a while. */
function editTopics(
  t: ProducerDeployment,
  durationMs: number,
  edit: (partitions: readonly object[], mayCreate: boolean) => object | false,
): void {
  const endMs = t.clock.nowMs() + durationMs;
  for (const broker of t.cluster.brokers) {
    broker.on(MetadataServer, (request, context) => {
      const response = context.next(request)!;
      for (const topic of t.clock.nowMs() < endMs ? response.topics : []) {
        Object.assign(topic, edit(topic.partitions!, request.allowAutoTopicCreation));
      }
      return response;
    });
  }
}

const KEYS = range(12).map((i) => ({ key: String(i) }));
const NO_KEYS = range(30).map(() => ({}));

describe("a record that waits for metadata", () => {
  it("has all of maxBlockMs for a topic that has never existed", () =>
    withProducer({ cluster: NO_CREATION }, async (t) => {
      t.clock.schedule(20_000, () => t.cluster.createTopic({ name: "new" }));
      expect(await t.send("a", { topic: "new" })).toEqual([0]);
    }));

  it("does not create its topic without allowAutoCreateTopics, and waits only briefly for it", () =>
    withProducer({ cluster: AUTO_CREATION, allowAutoCreateTopics: false }, async (t) => {
      const sending = t.send("a", { topic: "new" });
      expect(await t.measure(sending)).toBeLessThan(15_000);
      expect(await sending).toEqual(["UNKNOWN_TOPIC_OR_PARTITION no"]);
      expect(t.cluster.topic("new")).toBeUndefined();
      t.clock.schedule(3_000, () => t.cluster.createTopic({ name: "new" }));
      expect(await t.send("a", { topic: "new" })).toEqual([0]);
    }));

  it("has all of maxBlockMs for a known topic whose lookup fails with another error", () =>
    withProducer({ cluster: placeOn(1) }, async (t) => {
      await t.send("a");
      t.cluster.addPartitions({ name: "orders", partitions: 2 }, false);
      t.clock.schedule(20_000, t.fail("Metadata", "LEADER_NOT_AVAILABLE", { times: Infinity }));
      expect(await t.send("b", { partition: 1 })).toEqual([0]);
    }));

  it("fails at its own deadline, and its error has its topic and partition", () =>
    withProducer({ cluster: NO_CREATION, maxBlockMs: 1_000, retryBackoffMs: 5_000 }, async (t) => {
      const failures = range(3).map(async (partition) => {
        await t.sleep(1 + 300 * partition);
        const failing = catchClientError(t.producer.send({ topic: "new", partition, value: "" }));
        expect(await t.measure(failing)).toBe(1_000);
        expect(await failing).toMatchObject({ topic: "new", partition, sent: "no" });
      });
      await Promise.all(failures);
    }));

  it("fails at its own deadline if its topic shares a lookup", () =>
    withProducer({ cluster: NO_CREATION, maxBlockMs: 1_000, retryBackoffMs: 5_000 }, async (t) => {
      const waits = ["x", "y"].map(async (topic, i) => {
        t.send("a", { topic });
        await t.sleep(300 * (i + 1));
        return t.measure(t.send("b", { topic }));
      });
      expect(await Promise.all(waits)).toEqual([1_000, 1_000]);
    }));

  it("has that wait counted against deliveryTimeoutMs", () =>
    withProducer({ cluster: NO_CREATION, deliveryTimeoutMs: 3_000 }, async (t) => {
      t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times: Infinity });
      t.clock.schedule(1_000, () => t.cluster.createTopic({ name: "new" }));
      const sending = t.send("a", { topic: "new" });
      expect([await t.measure(sending), await sending]).toEqual([3_000, ["DELIVERY_TIMEOUT no"]]);
    }));

  it("counts against bufferMemory even if it is empty, and frees it when it fails", () =>
    withProducer({ cluster: NO_CREATION, bufferMemory: 2_000, maxBlockMs: 500 }, async (t) => {
      const sending = t.send(range(20).map(() => ""), { topic: "new" });
      expect(await t.measure(t.producer.ready())).toBe(500);
      expect((await sending).slice(10)).toEqual(range(10).map(() => "QUEUE_FULL no"));
    }));

  it("does not delay an earlier flush", () =>
    withProducer({ cluster: NO_CREATION }, async (t) => {
      t.send("a");
      const flushing = t.producer.flush();
      t.send("b", { topic: "new" });
      expect([await t.measure(flushing) < 500, await t.readLog()]).toEqual([true, "a"]);
    }));

  it("backs off while its topic has no partitions", () =>
    withProducer({}, async (t) => {
      const endMs = t.clock.nowMs() + 3_000;
      editTopics(t, 3_000, () => ({ partitions: [] }));
      expect(await t.send("a")).toEqual([0]);
      expect(t.clock.nowMs()).toBeLessThan(endMs + 3_000);
      expect(t.listRequests("Metadata").length).toBeLessThan(15);
    }));

  it("is not rejected for a new partition by a refresh that was already in flight", () =>
    withProducer({ cluster: { brokers: 1, ...placeOn(1) }, metadataMaxAgeMs: 5_000 }, async (t) => {
      await t.send("a");
      const count = t.listRequests("Metadata").length;
      t.network.listener("broker-1:9092").latencyMs = 1_000;
      await t.until(() => t.listRequests("Metadata").length > count);
      t.cluster.addPartitions({ name: "orders", partitions: 2 }, false);
      expect(await t.send("b", { partition: 1 })).toEqual([0]);
    }));

  it("fails after maxBlockMs if it joins a refresh whose other records have expired", () =>
    withProducer({ maxBlockMs: 1_000 }, async (t) => {
      t.network.held.add("Metadata");
      await t.send("a");
      await t.sleep(100);
      const sending = t.send("b");
      expect(await t.measure(sending)).toBeLessThan(1_100);
      expect(await sending).toEqual(["CALL_TIMEOUT no"]);
      t.network.release();
    }));

  it("waits for no backoff if its partition has just been added", () =>
    withProducer({ retryBackoffMs: 1_000 }, async (t) => {
      await t.send("a");
      t.cluster.addPartitions({ name: "orders", partitions: 2 }, false);
      expect(await t.measure(t.send("b", { partition: 1 }))).toBeLessThan(500);
    }));

  it("leaves room for Produce requests during a stream of new topics", () =>
    withProducer({
      cluster: { brokers: 1, ...NO_CREATION, ...placeOn(1) },
      maxInFlightRequestsPerConnection: 1,
      maxBlockMs: 1_000,
    }, async (t) => {
      await t.send("a");
      t.network.setLink({ latencyMs: 20 });
      const stream = range(200).map((i) =>
        t.sleep(1 + 7 * i).then(() => t.send("x", { topic: `new-${i}` }))
      );
      await t.sleep(100);
      expect(await t.measure(t.send("b"))).toBeLessThan(300);
      await Promise.all(stream);
    }));

  it("waits for no backoff after the refresh for another new topic", () =>
    withProducer({
      cluster: { topics: [{ name: "orders" }, { name: "other" }] },
      retryBackoffMs: 1_000,
    }, async (t) => {
      t.network.setLink({ latencyMs: 20 });
      t.send("a");
      await t.sleep(5);
      expect(await t.measure(t.send("b", { topic: "other" }))).toBeLessThan(500);
    }));
});

describe("the creation of a missing topic", () => {
  const cluster = AUTO_CREATION;
  const listCreations = (t: ProducerDeployment) =>
    t.listRequests("Metadata").map(({ body }) => body as MetadataRequest)
      .filter((it) => it.allowAutoTopicCreation).map((it) => it.topics!.map(({ name }) => name));
  const refuseCreation = (t: ProducerDeployment, durationMs: number) =>
    editTopics(t, durationMs, (_, mayCreate) => ({
      errorCode: ErrorCode[mayCreate ? "TOPIC_AUTHORIZATION_FAILED" : "UNKNOWN_TOPIC_OR_PARTITION"],
      partitions: [],
    }));

  it("is requested for at most 100 topics at a time, without a backoff in between", () =>
    withProducer({ cluster }, async (t) => {
      const sending = Promise.all(range(250).map((i) => t.send("a", { topic: `new-${i}` })));
      expect(await t.measure(sending)).toBeLessThan(250);
      expect(new Set((await sending).flat())).toEqual(new Set([0]));
      expect(listCreations(t).map(({ length }) => length)).toEqual([100, 100, 50]);
    }));

  it("is requested for a deleted topic only when a record needs it", () =>
    withProducer({ cluster, metadataMaxAgeMs: 100 }, async (t) => {
      await t.send("a", { topic: "first" });
      t.cluster.deleteTopic("first");
      await t.send("b", { topic: "second" });
      await t.sleep(5_000);
      expect(listCreations(t)).toEqual([["first"], ["second"]]);
      expect(await t.send("c", { topic: "first" })).toEqual([0]);
    }));

  it("is not requested again when the topic gets a new partition", () =>
    withProducer({ cluster }, async (t) => {
      await t.send("a", { topic: "first" });
      t.cluster.addPartitions({ name: "first", partitions: 2 }, false);
      expect(await t.send("b", { topic: "first", partition: 1 })).toEqual([0]);
      expect(listCreations(t)).toEqual([["first"]]);
    }));

  const INTERRUPTIONS = {
    "a failed refresh": { brokers: [] },
    "a rebootstrap": { errorCode: ErrorCode.REBOOTSTRAP_REQUIRED },
  };
  for (const [interruption, fields] of Object.entries(INTERRUPTIONS)) {
    it(`is not resumed after ${interruption} if the records have expired`, () =>
      withProducer({ cluster: { ...cluster, brokers: 1 }, maxBlockMs: 1_000 }, async (t) => {
        t.cluster.broker(1).on(MetadataServer, (request, context) => {
          return { ...context.next(request)!, ...request.allowAutoTopicCreation && fields };
        });
        t.network.setLink({ latencyMs: 600 });
        await Promise.all(range(101).map((i) => t.send("a", { topic: `new-${i}` })));
        await t.sleep(10_000);
        expect(listCreations(t)).toHaveLength(1);
      }));
  }

  it("is not resumed after an outage in which the records have failed", () =>
    withProducer({ cluster, maxBlockMs: 1_000 }, async (t) => {
      editTopics(t, 100, (_, mayCreate) => {
        if (mayCreate) { for (const id of [1, 2, 3]) t.cluster.stop(id); }
        return false;
      });
      await Promise.all(range(250).map((i) => t.send("a", { topic: `new-${i}` })));
      for (const id of [1, 2, 3]) t.cluster.start(id);
      await t.sleep(30_000);
      expect(listCreations(t)).toHaveLength(1);
    }));

  it("fails the waiting records at once if the broker refuses it", () =>
    withProducer({}, async (t) => {
      refuseCreation(t, Infinity);
      const sending = t.send("a");
      expect(await t.measure(sending)).toBeLessThan(500);
      expect(await sending).toEqual(["TOPIC_AUTHORIZATION_FAILED no"]);
    }));

  it("fails no queued record if it is refused by a broker that lags behind", () =>
    withProducer({ metadataMaxAgeMs: 500, lingerMs: 2_000 }, async (t) => {
      const sending = t.send("a");
      await t.sleep(200);
      refuseCreation(t, 3_000);
      expect(await sending).toEqual([0]);
    }));
});

describe("the first records to many topics", () => {
  const names = range(150).map((i) => `topic-${i}`);
  const cluster = { ...NO_CREATION, topics: names.map((name) => ({ name })) };
  const countTopics = (t: ProducerDeployment) =>
    t.listRequests("Metadata").map(({ body }) => (body as MetadataRequest).topics!.length);

  it("share one Metadata request if they are sent together", () =>
    withProducer({ cluster }, async (t) => {
      const outcomes = await Promise.all(names.map((topic) => t.send("ab", { topic })));
      expect(outcomes).toEqual(names.map(() => [0, 1]));
      expect(countTopics(t)).toEqual([0, 150]);
    }));

  it("request only the new topic if they are sent one after the other", () =>
    withProducer({ cluster }, async (t) => {
      for (const topic of names.slice(0, 20)) await t.send("a", { topic });
      expect(Math.max(...countTopics(t))).toBe(1);
    }));

  it("request only a topic that has grown", () =>
    withProducer({ cluster }, async (t) => {
      for (const topic of names.slice(0, 2)) await t.send("a", { topic });
      t.cluster.addPartitions({ name: names[0]!, partitions: 2 }, false);
      expect(await t.send("b", { topic: names[0]!, partition: 1 })).toEqual([0]);
      expect(Math.max(...countTopics(t))).toBe(1);
    }));

  it("share their retries while the topics are missing, and delay no other topic", () =>
    withProducer({ cluster, maxBlockMs: 3_000 }, async (t) => {
      const missing = range(50).map((i) => t.send("a", { topic: `missing-${i}` }));
      expect(await t.measure(t.send("a", { topic: names[0]! }))).toBeLessThan(500);
      t.cluster.createTopic({ name: "missing-49" });
      expect((await Promise.all(missing)).flat())
        .toEqual([...range(49).map(() => "UNKNOWN_TOPIC_OR_PARTITION no"), 0]);
      expect(countTopics(t).length).toBeLessThan(30);
    }));

  it("do not wait for a topic that a lagging broker does not report yet", () =>
    withProducer({ cluster, maxBlockMs: 500 }, async (t) => {
      const [late, denied, healthy] = names as [string, string, string];
      for (const broker of t.cluster.brokers) {
        broker.on(MetadataServer, (request, context) => {
          const response = context.next(request)!;
          for (const topic of response.topics) {
            const fail = (errorCode: number) => Object.assign(topic, { errorCode, partitions: [] });
            if (topic.name === denied) fail(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
            if (topic.name === late) fail(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
          }
          return response;
        });
      }
      const sends = [late, denied, "in valid", healthy].map((topic) => t.send("a", { topic }));
      expect((await Promise.all(sends)).flat()).toEqual([
        "UNKNOWN_TOPIC_OR_PARTITION no",
        "TOPIC_AUTHORIZATION_FAILED no",
        "INVALID_TOPIC_EXCEPTION no",
        0,
      ]);
    }));
});

describe("a change of a topic's metadata", () => {
  const options = { cluster: placeOn(1, 2, 3), metadataMaxAgeMs: 500, batchSize: 0 };

  it("moves no key and fails no record if a broker reports too few partitions for a while", () =>
    withProducer(options, async (t) => {
      const before = await findPartitions(t, KEYS);
      editTopics(t, 2_000, (all) => ({ partitions: all.slice(1, 2) }));
      await t.sleep(1_000);
      expect(await findPartitions(t, KEYS)).toEqual(before);
    }));

  for (const release of [undefined, "2.1.1"] as const) {
    it(`moves records off the partitions that a recreated topic lacks, on Kafka ${release ?? 4}`, () =>
      withProducer({
        cluster: { ...placeOn(1, 2), ...release && runRelease(release) },
        metadataMaxAgeMs: 500,
      }, async (t) => {
        t.cluster.stop(1);
        await t.sleep(1_000);
        expect(await findPartitions(t, [{}])).toEqual([1]);
        t.cluster.deleteTopic("orders");
        t.cluster.createTopic({ name: "orders", assignments: [[2]] });
        await t.sleep(1_000);
        expect(new Set(await findPartitions(t, [{}, ...KEYS]))).toEqual(new Set([0]));
      }));
  }

  it("fails the queued records at once if the topic is denied", () =>
    withProducer({ ...options, batchSize: 1_000, lingerMs: 60_000 }, async (t) => {
      const sending = t.send("a");
      await t.sleep(200);
      t.fail("Metadata", "TOPIC_AUTHORIZATION_FAILED", { times: Infinity });
      expect(await t.measure(sending)).toBeLessThan(2_000);
      expect(await sending).toEqual(["TOPIC_AUTHORIZATION_FAILED no"]);
    }));

  it("fails no queued record if the topic has a temporary error", () =>
    withProducer({ ...options, batchSize: 1_000, lingerMs: 2_000 }, async (t) => {
      const sending = t.send("a");
      await t.sleep(200);
      t.clock.schedule(15_000, t.fail("Metadata", "LEADER_NOT_AVAILABLE", { times: Infinity }));
      expect(await sending).toEqual([0]);
    }));

  it("is followed for a topic that is idle but has records", () =>
    withProducer({ ...options, metadataMaxIdleMs: 5_000 }, async (t) => {
      t.cluster.stop(1);
      t.clock.schedule(15_000, () => t.cluster.start(1));
      expect(await t.send("a", { partition: 0 })).toEqual([0]);
    }));

  it("is followed while the topic is used, and no longer after metadataMaxIdleMs", () =>
    withProducer({ metadataMaxAgeMs: 4_000, metadataMaxIdleMs: 8_000 }, async (t) => {
      for (const _ of range(8)) await Promise.all([t.send("a"), t.sleep(3_000)]);
      const listBodies = () => t.listRequests("Metadata").map((it) => it.body as MetadataRequest);
      // The first request is sent while connecting, and the second for the first record.
      const [, ...timesMs] = t.listRequests("Metadata").map(({ atMs }) => atMs);
      expect(Math.min(...intervals(timesMs))).toBeGreaterThan(3_900);
      expect(listBodies().slice(1).filter(({ topics }) => topics!.length === 0)).toEqual([]);
      await t.sleep(30_000);
      expect(listBodies().at(-1)!.topics).toEqual([]);
    }));

  for (
    const [lag, release, fields] of [
      ["before the topic grew, on Kafka 2.1.1", runRelease("2.1.1"), {}],
      ["before the topic was recreated", {}, { topicId: "CCCCCCCCCCCCCCCCCCCCCQ" }],
    ] as const
  ) {
    it(`fails no queued record if a broker briefly reports the partitions from ${lag}`, () =>
      withProducer({
        cluster: { ...placeOn(1, 2), ...release },
        metadataMaxAgeMs: 500,
        lingerMs: 2_000,
      }, async (t) => {
        const sending = t.send("a", { partition: 1 });
        await t.sleep(200);
        editTopics(t, 3_000, (all) => ({ ...fields, partitions: all.slice(0, 1) }));
        expect(await sending).toEqual([0]);
      }));
  }

  it("is awaited for a topic that is being created after its deletion has failed a record", () =>
    withProducer({ cluster: NO_CREATION }, async (t) => {
      await t.send("a");
      t.cluster.deleteTopic("orders");
      expect(await t.send("b")).toEqual(["UNKNOWN_TOPIC_OR_PARTITION no"]);
      const creating = t.sleep(500).then(() => t.cluster.createTopic({ name: "orders" }));
      expect((await Promise.all([t.send("c"), creating]))[0]).toEqual([0]);
    }));
});

describe("a topic that is no longer used", () => {
  const listNames = (count: number) => range(count).map((i) => `topic-${i}`);
  const options = {
    cluster: { topics: ["orders", ...listNames(150)].map((name) => ({ name })) },
    metadataMaxIdleMs: 5_000,
  };
  const createRecords = (count: number) => listNames(count).map((topic) => ({ topic, value: "" }));

  /** Returns whether the producer fails a record early, as it does only for a topic that it knows. */
  async function isRemembered(t: ProducerDeployment, send: () => Promise<unknown>) {
    await (await t.connectAdmin()).deleteTopics(["orders"]);
    return await t.measure(catchClientError(send())) < 20_000;
  }

  for (const enableIdempotence of [true, false]) {
    it(`is forgotten if there are many, with enableIdempotence ${enableIdempotence}`, () =>
      withProducer({ ...options, enableIdempotence }, async (t) => {
        await t.producer.sendAll([ORDER, ...createRecords(150)]);
        await t.sleep(30_000);
        expect(await isRemembered(t, () => t.producer.send(ORDER))).toBe(false);
      }));
  }

  it("is looked up again for its next record, and its leader is followed", () =>
    withProducer({ metadataMaxIdleMs: 5_000 }, async (t) => {
      await t.send("a");
      await t.sleep(30_000);
      t.moveLeader();
      expect(await t.send("b")).toEqual([1]);
    }));

  it("is looked up again even if a late response has described it meanwhile", () =>
    withProducer({ metadataMaxIdleMs: 5_000, metadataMaxAgeMs: 1_000 }, async (t) => {
      await t.send("a");
      t.moveLeader();
      t.network.held.add("Metadata");
      await t.sleep(20_000);
      t.network.release();
      await t.sleep(100);
      t.moveLeader();
      expect(await t.send("b")).toEqual([1]);
    }));

  it("is no longer requested as soon as its records have failed because it is missing", () =>
    withProducer({ cluster: NO_CREATION, maxBlockMs: 500, metadataMaxAgeMs: 500 }, async (t) => {
      await t.send("a", { topic: "new" });
      await t.sleep(2_500);
      expect(t.listRequests("Metadata").at(-1)!.body).toMatchObject({ topics: [] });
    }));

  it("keeps its sequence numbers and the producer's epoch if there are few", () =>
    withProducer(options, async (t) => {
      await t.producer.sendAll([ORDER, ...createRecords(20)]);
      await t.sleep(30_000);
      await t.send("b");
      expect(t.listSequences()).toMatch(/ 0:1$/);
    }));

  it("is looked up again for its next record, so it follows a rolling restart", () =>
    withProducer(options, async (t) => {
      const sendToBusyTopic = () => t.send("x", { topic: "topic-0" });
      await t.send("a");
      const oldLeaderId = t.cluster.findLeader("orders", 0);
      for (const nodeId of [1, 2, 3]) {
        for (let i = 0; i < 10; i++) await Promise.all([sendToBusyTopic(), t.sleep(2_000)]);
        t.cluster.stop(nodeId);
        await sendToBusyTopic();
        t.cluster.start(nodeId);
      }
      t.cluster.setLeader("orders", 0, oldLeaderId % 3 + 1);
      expect(await sendToBusyTopic()).toEqual([33]);
      expect([await t.send("b"), await t.readLog()]).toEqual([[1], "ab"]);
    }));

  it("starts in a new epoch after it was forgotten, so its record is no duplicate", () =>
    withProducer(options, async (t) => {
      await t.producer.sendAll([ORDER, ...createRecords(150)]);
      await t.sleep(30_000);
      expect([await t.send("b"), await t.readLog()]).toEqual([[1], "ab"]);
      expect(t.listSequences()).toMatch(/ 0:0 1:0$/);
    }));

  // A lookup starts one microtask after `send`, and the check for unused topics can run in between.
  // If the check dropped the topic then, the record would time out.
  // The check runs every 10 s. The one at 20 s drops 149 topics, when `orders` is already unused
  // and `topic-149` has never been used.
  for (const microtasks of range(6)) {
    it(`is kept if it gets a record in microtask ${microtasks} after the check's timer`, () =>
      withProducer(options, async (t) => {
        await t.send("a");
        await t.sleep(11_000);
        await t.producer.sendAll(createRecords(149));
        await t.sleep(8_000);
        // Unlike `sleep`, `step` runs no microtasks after a timer.
        const untilMs = t.clock.nowMs() + 2_000;
        while (t.clock.step(untilMs));
        for (const _ of range(microtasks)) await undefined;
        const sendToBoth = (value: string) =>
          Promise.all([t.send(value), t.send(value, { topic: "topic-149" })]);
        expect(await sendToBoth("b")).toEqual([[1], [0]]);
        expect(await sendToBoth("c")).toEqual([[2], [1]]);
      }));
  }

  it("does not make another topic's uncertain batch a duplicate when it is forgotten", () =>
    withProducer(options, async (t) => {
      await t.producer.sendAll(createRecords(150));
      const recover = t.fail("Produce", "REQUEST_TIMED_OUT", { times: Infinity, applied: true });
      const sending = t.send("a");
      await t.sleep(30_000);
      recover();
      expect([await sending, await t.send("b"), await t.readLog()]).toEqual([[0], [1], "ab"]);
    }));

  for (const [name, release] of [["with", {}], ["without", runRelease("3.3.2")]] as const) {
    const transactional = {
      ...options,
      transactionalId: "t",
      cluster: { ...options.cluster, ...release },
    };

    it(`can be used again in the same or a later transaction, ${name} KIP-890`, () =>
      withProducer(transactional, async (t) => {
        await t.producer.transaction(async (transaction) => {
          await transaction.sendAll([ORDER, ...createRecords(150)]);
          await t.sleep(30_000);
          await transaction.send({ ...ORDER, value: "b" });
        });
        await t.sleep(30_000);
        await t.producer.transaction((it) => it.send({ ...ORDER, value: "c" }));
        expect(await t.readLog()).toBe("abc");
      }));
  }

  it("is forgotten by a transactional producer once its epoch has ended", () =>
    withProducer({ ...options, transactionalId: "t" }, async (t) => {
      await t.producer.transaction((it) => it.sendAll([ORDER, ...createRecords(150)]));
      await t.sleep(30_000);
      expect(await isRemembered(t, () => t.producer.transaction((it) => it.send(ORDER))))
        .toBe(false);
    }));
});

describe("records without a key", () => {
  const cluster = { ...placeOn(0, 1), brokers: [{ nodeId: 0 }, { nodeId: 1 }] };

  it("use the broker with node ID 0, also while they linger", () =>
    withProducer({ cluster, batchSize: 200, lingerMs: 5_000 }, async (t) => {
      const sending = t.send("a", { partition: 0 });
      await t.sleep(3_000);
      expect(new Set(await findPartitions(t, range(300).map(() => ({}))))).toEqual(new Set([0, 1]));
      expect(await sending).toEqual([0]);
    }));

  for (const isStalled of [false, true]) {
    it(`avoid an empty partition without a leader if the other is ${isStalled ? "slow" : "fine"}`, () =>
      withProducer({ cluster, batchSize: 0 }, async (t) => {
        t.cluster.stop(1);
        if (isStalled) t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times: 6 });
        t.send("a", { partition: 0 });
        await t.sleep(2_000);
        expect(new Set(await findPartitions(t, NO_KEYS))).toEqual(new Set([0]));
      }));
  }

  it("prefer the partition with the shorter queue", () =>
    withProducer({ cluster, batchSize: 0 }, async (t) => {
      t.send("x".repeat(50), { partition: 0 });
      expect((await findPartitions(t, NO_KEYS)).filter((it) => it === 0).length).toBeLessThan(5);
    }));

  it("spread over many partitions", () =>
    withProducer({ cluster: placeOn(...range(20).map(() => 1)), batchSize: 0 }, async (t) => {
      expect(new Set(await findPartitions(t, range(200).map(() => ({})))).size).toBe(20);
    }));

  it("count their headers towards the bytes after which they move on", () =>
    withProducer({ cluster: placeOn(...range(12).map(() => 1)) }, async (t) => {
      const record = { topic: "orders", value: "v", headers: { trace: "x".repeat(4_000) } };
      const sent = await Promise.all(range(100).map(() => t.producer.send(record)));
      expect(new Set(sent.map(({ partition }) => partition)).size).toBeGreaterThanOrEqual(8);
    }));

  it("move on from a partition even if they have no value", () =>
    withProducer({ cluster, batchSize: 20 }, async (t) => {
      const sends = range(60).map(() => t.producer.send({ topic: "orders", value: null }));
      const chosen = (await Promise.all(sends)).map(({ partition }) => partition);
      expect(new Set(chosen).size).toBe(2);
      expect(chosen).toEqual(chosen.map((_, i) => chosen[i - i % 3]));
    }));
});

describe("a batch whose leader cannot be reached", () => {
  const cluster = { topics: [{ name: "orders", assignments: [[2, 3]] }] };

  it("goes to the next leader if that broker leaves the cluster", () =>
    withProducer({ cluster }, async (t) => {
      // The broker leaves after the batch has been chosen for it.
      const zstd = (bytes: Uint8Array) => {
        if (t.cluster.findLeader("orders", 0) === 2) t.cluster.stop(2);
        return t.sleep(10).then(() => storedZstd(bytes));
      };
      t.producer = await t.connectProducer({ compressionType: "zstd", compressors: { zstd } });
      expect(await t.send("a")).toEqual([0]);
    }));
});

describe("a replaced cluster", () => {
  it("fails the queued records at once and all later ones, and receives none", () =>
    withProducer({ cluster: { brokers: 1 }, lingerMs: 60_000 }, async (t) => {
      const sending = t.send("a");
      await t.sleep(500);
      const other = new FakeCluster({ clusterId: "other", topics: [{ name: "orders" }] });
      t.network.listener("broker-1:9092").broker = other.broker(1);
      t.cluster.broker(1).disconnect();
      const lookup = t.send("b", { topic: "new" });
      expect(await t.measure(sending)).toBeLessThan(50_000);
      expect([await sending, await lookup, await t.send("c")].flat())
        .toEqual(range(3).map(() => "CLUSTER_MISMATCH no"));
      expect(summarize(await catchClientError(t.producer.ready()))).toBe("CLUSTER_MISMATCH no");
      expect(await other.readRecords("orders")).toEqual([]);
    }));

  it("fails the running transaction at once, and starts none that waits", () =>
    withProducer({ cluster: { brokers: 1 }, transactionalId: "t" }, async (t) => {
      let count = 0;
      const outcomes = Promise.all(
        range(2).map(() =>
          t.producer.transaction((it) => {
            count++;
            t.sleep(1_000).then(() => it.send(ORDER)).catch(() => {});
            return new Promise(() => {});
          }).catch(summarize)
        ),
      );
      await t.sleep(500);
      const other = new FakeCluster({ clusterId: "other", topics: [{ name: "orders" }] });
      t.network.listener("broker-1:9092").broker = other.broker(1);
      t.cluster.broker(1).disconnect();
      expect(await t.measure(outcomes)).toBeLessThan(30_000);
      expect([await outcomes, count]).toEqual([range(2).map(() => "CLUSTER_MISMATCH no"), 1]);
    }));
});

describe("a delivery timeout", () => {
  const options = { cluster: placeOn(1, 2), deliveryTimeoutMs: 900 };

  it("has the last error as its cause, unless a batch has succeeded since", () =>
    withProducer(options, async (t) => {
      const errorCode = ErrorCode.NOT_ENOUGH_REPLICAS;
      const send = () => catchClientError(t.producer.send({ ...ORDER, partition: 0 }));
      const heal = t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times: Infinity });
      expect(await send()).toMatchObject({ errorCode, cause: { errorCode } });
      heal();
      await t.sleep(2_000);
      await t.send("a", { partition: 0 });
      t.network.held.add("Produce");
      const error = await send();
      expect(error.errorCode).toBeUndefined();
      expect(error.message).toMatch(/node 1 at .* has not responded. It may have been written/);
    }));

  for (const [which, nodeId] of [["an earlier", 2], ["another broker's", 1]] as const) {
    it(`does not blame ${which} connection failure`, () =>
      withProducer(options, async (t) => {
        for (const partition of [0, 1]) await t.send("a", { partition });
        const cut = () => t.listRequests("Produce")[nodeId - 1]!.socket.cut("ECONNRESET");
        if (nodeId === 1) t.clock.schedule(300, cut);
        else cut();
        await t.sleep(100);
        t.network.held.add("Produce");
        const error = await catchClientError(t.producer.send({ ...ORDER, partition: 1 }));
        expect([error.reason, error.lastFailure]).toEqual(["DELIVERY_TIMEOUT", undefined]);
      }));
  }
});

describe("a record whose leader cannot take it yet", () => {
  it("follows a new leader while the idle connection to the old one is checked", () =>
    withProducer(
      { cluster: { topics: [{ name: "orders", assignments: [[1, 2]] }] } },
      async (t) => {
        await t.send("a");
        await t.sleep(60_000);
        t.network.listener(`${t.leader.host}:${t.leader.port}`).isPartitioned = true;
        t.moveLeader();
        expect(await t.measure(t.send("b"))).toBeLessThan(15_000);
        expect(await t.readLog()).toBe("ab");
      },
    ));

  it("waits for a leader during a rebootstrap of a cluster without an ID", () =>
    withProducer({
      bootstrapServers: "broker-2:9092",
      cluster: { ...placeOn(1), versions: { Metadata: { min: 0, max: 1 } } },
    }, async (t) => {
      await t.send("a");
      t.cluster.stop(1);
      const sending = t.send("b");
      await t.sleep(5_000);
      for (const nodeId of [2, 3]) t.cluster.stop(nodeId);
      await t.sleep(5_000);
      t.network.held.add("Metadata");
      for (const nodeId of [1, 2, 3]) t.cluster.start(nodeId);
      await t.sleep(10_000);
      t.network.release();
      expect(await sending).toEqual([1]);
    }));
});
