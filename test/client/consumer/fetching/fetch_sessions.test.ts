import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import { FetchServer } from "kafka-wire/messages/fetch";
import { ONE_BROKER, P0, P1, type Reader, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { hang } from "../../../support/promises.ts";
import { COOPERATIVE, EAGER, replaceTopic } from "../fixtures.ts";

const WIDE = { ...ONE_BROKER, topics: [{ name: "orders", partitions: 50 }] };

/** Returns the epoch of each Fetch from `start` on, and the partitions that it lists and forgets. */
function listFetches(reader: Reader, start = 0) {
  type Topic<Partition> = { partitions: Partition[] };
  return reader.requests("Fetch").slice(start).map((request) => ({
    epoch: request.sessionEpoch as number,
    listed: (request.topics as Topic<{ partition: number }>[])
      .flatMap(({ partitions }) => partitions.map(({ partition }) => partition)),
    forgotten: (request.forgottenTopicsData as Topic<number>[]).flatMap((it) => it.partitions),
  }));
}

function countFull(reader: Reader): number {
  return listFetches(reader).filter(({ epoch }) => epoch === 0).length;
}

describe("a fetch session", () => {
  scenario("is closed by close()", async (t) => {
    t.append(3, 0, { bytes: 1_000 });
    const reader = await t.connect({ partitions: [P0], maxPartitionFetchBytes: 1_000 });
    await t.sleep(1_000);
    await reader.consumer.close();
    await t.sleep(100);
    expect(reader.requests("Fetch").at(-1)).toMatchObject({ sessionId: 1, sessionEpoch: -1 });
  }, ONE_BROKER);

  scenario("is closed behind a long poll, for which close() does not wait", async (t) => {
    const reader = await t.start({ fetchMaxWaitMs: 5_000 });
    t.append(1);
    await t.sleep(1_000);
    expect(await t.measure(reader.consumer.close())).toBeLessThan(100);
    await t.sleep(100);
    for (const { requests } of t.cluster.brokers) {
      const last = requests.filter(({ apiName }) => apiName === "Fetch").at(-1);
      expect(last?.body).toMatchObject({ sessionEpoch: -1 });
    }
  }, ONE_BROKER);

  scenario("lists only the partitions that have moved", async (t) => {
    const reader = await t.start();
    await t.sleep(1_000);
    const { length } = reader.requests("Fetch");
    for (const partition of [7, 30, 7]) t.append(1, partition), await t.sleep(4_000);
    expect(reader.records.map(({ partition }) => partition)).toEqual([7, 30, 7]);
    expect(listFetches(reader)[0]).toEqual({ epoch: 0, listed: range(0, 50), forgotten: [] });
    expect(listFetches(reader, length).flatMap(({ listed }) => listed)).toEqual([7, 30, 7]);
    expect(listFetches(reader).map(({ epoch }) => epoch))
      .toEqual(range(0, reader.requests("Fetch").length));
  }, WIDE);

  scenario("keeps idle partitions current without other requests", async (t) => {
    const reader = await t.start(EAGER);
    await t.sleep(2_000);
    const count = () => ["ListOffsets", "Metadata"].map((api) => reader.requests(api).length);
    const before = count();
    await t.sleep(40_000);
    expect(count()).toEqual(before);
    expect(reader.consumer.assignment().map(({ lag }) => lag)).toEqual(Array(50).fill(0n));
    expect(reader.consumer.status().state).toBe("running");
  }, WIDE);

  // https://github.com/platformatic/kafka/pull/321
  scenario("forgets a partition while it is paused", async (t) => {
    const reader = await t.start();
    await t.sleep(1_000);
    reader.consumer.pause(P1);
    await t.sleep(1_000);
    t.append(2, 1);
    await t.sleep(3_000);
    expect(reader.consumer.metrics().bytesReceived).toBe(0);
    expect(reader.requests("Fetch").length).toBeLessThan(15);
    reader.consumer.resume(P1);
    await t.untilEqual(() => reader.records.length, 2, 600);
    expect(listFetches(reader).flatMap(({ forgotten }) => forgotten)).toEqual([1]);
    expect(countFull(reader)).toBe(1);
  }, ONE_BROKER);

  scenario("forgets a partition whose buffer is full", async (t) => {
    t.append(20, 0, { bytes: 1_000 });
    const reader = await t.start({ maxPartitionFetchBytes: 2_000 }, hang);
    await t.sleep(3_000);
    expect(listFetches(reader).flatMap(({ forgotten }) => forgotten)).toContain(0);
    expect(reader.requests("Fetch").length).toBeLessThan(12);
    expect(countFull(reader)).toBe(1);
  }, ONE_BROKER);

  scenario("forgets a revoked partition, and resumes it where the group is", async (t) => {
    const first = await t.start(COOPERATIVE);
    await t.untilEqual(() => first.owned.length, 2);
    const second = await t.start(COOPERATIVE);
    await t.untilEqual(() => second.owned.length, 1);
    const [moved] = second.owned;
    await t.sleep(1_000);
    t.append(3, moved);
    await t.untilEqual(() => second.records.length, 3);
    expect(listFetches(first).flatMap(({ forgotten }) => forgotten)).toEqual([moved]);
    await second.consumer.close();
    t.append(1, moved);
    await t.until(() => first.records.length > 0);
    expect(first.offsets(moved)).toEqual([3]);
    expect(countFull(first)).toBe(1);
  }, ONE_BROKER);

  scenario("continues a partition that an eager rebalance has taken and returned", async (t) => {
    const reader = await t.start(EAGER);
    await t.sleep(1_000);
    reader.network.held.add("Fetch");
    await (await t.start(EAGER)).consumer.close();
    await t.until(() => reader.events("assigned").length > 1 && reader.owned.length === 2);
    reader.network.release();
    await t.sleep(1_000);
    for (const partition of [0, 1]) t.append(1, partition);
    await t.untilEqual(() => reader.records.length, 2, 100);
  }, { brokers: 2, topics: [{ name: "orders", assignments: [[1], [1]] }] });

  scenario("forgets a partition whose leader has moved, and takes it back", async (t) => {
    const reader = await t.start();
    for (const count of range(1, 4)) {
      await t.sleep(1_000);
      t.cluster.setLeader("orders", 0, count % 2 + 1);
      t.append(1);
      await t.untilEqual(() => reader.records.length, count, 2_000);
    }
    expect(reader.offsets()).toEqual([0, 1, 2]);
    expect(listFetches(reader).flatMap(({ forgotten }) => forgotten)).toEqual([0, 0, 0]);
    expect(countFull(reader)).toBe(2);
  }, { topics: [{ name: "orders", assignments: [[1, 2], [1, 2], [2, 1]] }] });

  scenario("tells a broker that was elected again about its new leader epoch", async (t) => {
    const reader = await t.start({ partitions: [P0] });
    await t.sleep(1_200);
    for (const nodeId of [2, 1]) t.cluster.setLeader("orders", 0, nodeId);
    await t.sleep(2_000);
    t.append(1);
    await t.untilEqual(() => reader.records.length, 1, 100);
  }, { topics: [{ name: "orders", assignments: [[1, 2]] }] });

  scenario("does not list an idle partition again when the buffers fill and empty", async (t) => {
    const options = { fetchMaxBytes: 10_000, maxPartitionFetchBytes: 8_000 };
    const reader = await t.start(options, () => t.sleep(1_000), 2);
    await t.sleep(1_000);
    t.append(3, 0, { bytes: 12_000 });
    await t.sleep(5_000);
    const limits = reader.requests("Fetch").flatMap(({ topics }) => topics[0]?.partitions ?? [])
      .filter(({ partition }) => partition === 1).map((it) => it.partitionMaxBytes);
    expect(limits).toEqual([8_000]);
  }, ONE_BROKER);

  scenario("follows a seek, also to an offset that the broker has no news for", async (t) => {
    t.append(3);
    const reader = await t.start({ autoOffsetReset: "latest", from: "start" });
    await t.sleep(1_000);
    reader.consumer.seek(P0, 1n);
    await t.untilEqual(() => reader.records.length, 5, 600);
    // The detour drops the leader epochs, with which the consumer would report a truncation.
    for (const target of ["start", 3n] as const) reader.consumer.seek(P0, target);
    await t.sleep(1_500);
    // Once a Fetch has confirmed the offset, it is no longer the application's mistake if it is gone.
    t.cluster.truncate("orders", 0, 0n);
    await t.until(() => reader.events("offsetReset").length > 0);
    expect(reader.offsets()).toEqual([0, 1, 2, 1, 2]);
  }, ONE_BROKER);

  scenario("that was evicted is replaced at once, and is not reported", async (t) => {
    const reader = await t.start({ retryBackoffMs: 1_000 });
    await t.sleep(1_200);
    t.cluster.broker(1).evictFetchSessions();
    t.append(1);
    await t.sleep(10);
    t.append(1, 1);
    await t.untilEqual(() => reader.records.length, 2, 100);
    expect(countFull(reader)).toBe(2);
    expect(reader.events("retrying")).toEqual([]);
  }, ONE_BROKER);

  for (const name of ["INVALID_FETCH_SESSION_EPOCH", "FETCH_SESSION_TOPIC_ID_ERROR"] as const) {
    scenario(`is closed and replaced after ${name}`, async (t) => {
      const reader = await t.start();
      await t.sleep(1_200);
      const { sessionId } = reader.requests("Fetch").at(-1);
      t.fail("Fetch", ErrorCode[name]);
      await t.sleep(1_000);
      t.append(1);
      await t.untilEqual(() => reader.records.length, 1, 100);
      expect(reader.requests("Fetch").filter(({ sessionEpoch }) => sessionEpoch === 0))
        .toMatchObject([{ sessionId: 0 }, { sessionId }]);
      expect(reader.events("retrying")).toEqual([]);
    }, ONE_BROKER);
  }

  scenario("that a broker rejects even in a full request is retried with backoff", async (t) => {
    t.fail("Fetch", ErrorCode.FETCH_SESSION_ID_NOT_FOUND, { times: 200 });
    const reader = await t.start();
    await t.sleep(3_000);
    expect(reader.requests("Fetch").length).toBeGreaterThan(2);
    expect(reader.requests("Fetch").length).toBeLessThan(20);
  }, ONE_BROKER);

  scenario("is requested again each time while the broker's cache is full", async (t) => {
    const reader = await t.start();
    for (const partition of [0, 1, 0]) t.append(1, partition), await t.sleep(700);
    expect([reader.offsets(0), reader.offsets(1)]).toEqual([[0, 1], [0]]);
    for (const { epoch, listed } of listFetches(reader)) {
      expect([epoch, listed.length]).toEqual([0, 2]);
    }
    expect(reader.requests("Fetch").length).toBeLessThan(10);
  }, { ...ONE_BROKER, defaultConfigs: { "max.incremental.fetch.session.cache.slots": "0" } });

  scenario("whose response was lost starts again, and loses no record", async (t) => {
    const reader = await t.start({ requestTimeoutMs: 2_000 });
    await t.sleep(1_200);
    reader.network.held.add("Fetch");
    t.append(2);
    await t.sleep(100);
    reader.network.held.clear();
    await t.untilEqual(() => reader.records.length, 2, 5_000);
    expect(countFull(reader)).toBe(2);
    expect(reader.events("retrying")).toHaveLength(1);
  }, ONE_BROKER);

  scenario("continues after a throttled response, which has no partitions", async (t) => {
    const reader = await t.start();
    reader.consumer.pause(P1);
    await t.sleep(1_200);
    t.cluster.injectFault({ kind: "throttle", api: "Fetch", throttleTimeMs: 500, times: 2 });
    reader.consumer.resume(P1);
    t.append(1, 1);
    await t.untilEqual(() => reader.records.length, 1, 3_000);
    expect(countFull(reader)).toBe(1);
    expect(reader.events("retrying")).toEqual([]);
  }, ONE_BROKER);

  // https://github.com/apache/kafka/pull/11331
  for (const metadataMaxAgeMs of [100, 300_000]) {
    scenario(
      `reads a recreated topic, with metadata up to ${metadataMaxAgeMs} ms old`,
      async (t) => {
        const reader = await t.start({ topics: ["orders", "refunds"], metadataMaxAgeMs });
        await t.sleep(1_200);
        replaceTopic(t, 2);
        await t.untilEqual(() => reader.records.length, 2, 3_000);
        const { length } = reader.requests("Fetch");
        await t.sleep(2_000);
        expect(reader.requests("Fetch").length).toBeLessThan(length + 7);
        t.append(1, 0, { topic: "refunds" });
        await t.untilEqual(() => reader.records.length, 3, 100);
      },
      { ...ONE_BROKER, topics: [{ name: "orders" }, { name: "refunds" }] },
    );
  }

  scenario(
    "starts again if the broker returns a partition that it should have forgotten",
    async (t) => {
      const reader = await t.start({ partitions: [P0] });
      await t.sleep(1_200);
      let count = 0;
      t.on(FetchServer, (request, next) => {
        const response = next(request);
        const [topic] = response?.responses ?? [];
        if (!topic || count++ > 0) return response;
        const partitions = [...topic.partitions!, { ...topic.partitions![0]!, partitionIndex: 1 }];
        return { ...response, sessionId: request.sessionId, responses: [{ ...topic, partitions }] };
      });
      t.append(1);
      await t.sleep(1_000);
      expect(reader.records).toMatchObject([P0]);
      expect(countFull(reader)).toBe(2);
    },
    ONE_BROKER,
  );

  for (const max of [6, 7, 12]) {
    scenario(`is ${max < 7 ? "not " : ""}used with Fetch version ${max}`, async (t) => {
      t.cluster.stop(1);
      t.cluster.start(1, { versions: { Fetch: { min: 4, max } } });
      const reader = await t.start({ clientRack: "a" });
      await t.sleep(1_000);
      reader.consumer.pause(P0);
      await t.sleep(1_000);
      t.append(1, 0);
      t.append(1, 1);
      await t.sleep(1_000);
      expect(reader.records).toMatchObject([P1]);
      expect(listFetches(reader).at(-1)!.listed).toEqual(max < 7 ? [1] : []);
    }, ONE_BROKER);
  }
});
