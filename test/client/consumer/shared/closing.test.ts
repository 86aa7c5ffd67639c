// The time limits of close() and maxPollIntervalMs, and what a consumer reports when it stops.

import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import { P0, P1, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { hang } from "../../../support/promises.ts";
import { slowUnless } from "../../../support/slow.ts";
import { describeGroups, EAGER, KIP_848, LOADING } from "../fixtures.ts";

const RARE_COMMITS = { ...EAGER, autoCommitIntervalMs: 100_000 };

describe("close", () => {
  for (const [timeoutMs, graceMs] of [[4_000, 2_000], [undefined, 5_000], [20_000, 15_000]]) {
    for (const [verb, extraMs] of [["commits", -200], ["abandons", 200]] as const) {
      const ms = graceMs! + extraMs;
      scenario(`with timeoutMs ${timeoutMs} ${verb} a record that takes ${ms} ms`, async (t) => {
        t.append(1);
        const reader = await t.start(RARE_COMMITS, () => t.sleep(ms));
        await t.untilEqual(() => reader.records.length, 1, 1_000);
        await reader.consumer.close(timeoutMs ? { timeoutMs } : {});
        expect(t.committed()).toBe(verb === "commits" ? 1 : 0);
        expect([reader.events("lost"), t.cluster.groups.peek("g")!.members]).toEqual([[], []]);
      });
    }
  }

  scenario("gives a slow onPartitionsRevoked most of its time", async (t) => {
    t.append(1);
    const reader = await t.start({ ...RARE_COMMITS, onPartitionsRevoked: () => t.sleep(8_000) });
    await t.untilEqual(() => reader.records.length, 1);
    await reader.consumer.close();
    expect(t.committed()).toBe(1);
  });

  scenario(
    "with a shorter limit cuts an earlier call short, and still commits and leaves",
    async (t) => {
      t.append(2, 1);
      const reader = await t.start(RARE_COMMITS, ({ offset }) => offset === 1n && hang());
      await t.untilEqual(() => reader.records.length, 2);
      void reader.consumer.close({ timeoutMs: 60_000 });
      await t.sleep(1_000);
      expect(await t.measure(reader.consumer.close({ timeoutMs: 100 }))).toBeLessThanOrEqual(100);
      expect([t.committed(1), t.cluster.groups.peek("g")!.members]).toEqual([1, []]);
      expect([reader.owned, reader.records[1]!.signal.aborted]).toEqual([[], true]);
    },
  );

  for (const interruption of ["a call without a limit", "an aborted signal"]) {
    scenario(`keeps its longer limit after ${interruption}`, async (t) => {
      t.append(1);
      const controller = new AbortController();
      const options = { ...RARE_COMMITS, signal: controller.signal };
      const reader = await t.start(options, () => t.sleep(15_000));
      await t.untilEqual(() => reader.records.length, 1);
      const closing = reader.consumer.close({ timeoutMs: 25_000 });
      if (interruption === "an aborted signal") controller.abort();
      else await reader.consumer.close();
      await closing;
      expect([t.committed(), t.cluster.groups.peek("g")!.members]).toEqual([1, []]);
    });
  }

  scenario("reports no earlier loss, and no records that are never committed", async (t) => {
    t.append(1);
    for (const enableAutoCommit of [false, true]) {
      const reader = await t.start({ ...RARE_COMMITS, enableAutoCommit });
      await t.untilEqual(() => reader.records.length, 1);
      t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
      await t.untilEqual(() => reader.records.length, 2);
      await expect(reader.consumer.close()).resolves.toBeUndefined();
    }
  });

  scenario("leaves its error to a loop that continues afterwards", async (t) => {
    t.append(2);
    t.fail("OffsetCommit", LOADING, { times: Infinity });
    const consumer = await t.connectConsumer(RARE_COMMITS);
    const loop = consumer[Symbol.asyncIterator]();
    await loop.next();
    await loop.next();
    void consumer.close({ timeoutMs: 1_000 });
    await t.sleep(2_000);
    await expect(consumer.close()).rejects.toMatchObject({ ...P0, errorCode: LOADING });
    await expect(loop.next()).rejects.toMatchObject({ ...P0, errorCode: LOADING });
  });

  scenario("throws the error that has stopped a consumer without a loop", async (t) => {
    const errorCode = ErrorCode.GROUP_AUTHORIZATION_FAILED;
    t.fail("JoinGroup", errorCode);
    const consumer = await t.connectConsumer(EAGER);
    await t.sleep(1_000);
    await expect(consumer.close()).rejects.toMatchObject({ errorCode });
  });

  scenario("at the end of the topics waits for the last record of every partition", async (t) => {
    for (const partition of [0, 1]) t.append(1, partition);
    const reader = await t.connect({ until: "end" });
    const aborted: boolean[] = [];
    await reader.read(async ({ partition, signal }) => {
      await t.sleep(partition ? 12_000 : 1);
      aborted.push(signal.aborted);
    }, 2);
    expect(aborted).toEqual([false, false]);
  });
});

describeGroups("maxPollIntervalMs", (group) => {
  const options = { ...group, autoCommitIntervalMs: 100_000, maxPollIntervalMs: 2_000 };

  scenario("may be exceeded once by each of many records, which are not skipped", async (t) => {
    t.append(4);
    const seen = new Set<bigint>();
    const reader = await t.start(
      options,
      ({ offset }) => !seen.has(offset) && seen.add(offset) && t.sleep(3_000),
    );
    await t.untilEqual(() => reader.records.length, 8);
    expect(reader.offsets()).toEqual([0, 0, 1, 1, 2, 2, 3, 3]);
  });

  scenario("may be exceeded by many pauses between loops", async (t) => {
    t.append(1);
    const reader = await t.connect({ ...options, acknowledgementMode: "implicit" });
    for (const _ of range(0, 4)) {
      for await (const _ of reader.consumer) break;
      await t.sleep(3_000);
    }
    const error = { message: expect.stringContaining("the application has requested no record") };
    expect(reader.events("lost")).toMatchObject(range(0, 4).map(() => ({ error })));
    await reader.consumer.close();
  });

  scenario("commits nothing if onPartitionsRevoked exceeds it", async (t) => {
    for (const partition of [0, 1]) t.append(1, partition);
    const reader = await t.start({ ...options, onPartitionsRevoked: hang });
    await t.untilEqual(() => reader.records.length, 2, 1_000);
    await t.start({ ...options, enableAutoCommit: false });
    await t.untilEqual(() => reader.events("lost").length, 1, 4_000);
    expect(reader.requests("OffsetCommit")).toEqual([]);
  });

  scenario("makes the member leave although its commit and its first attempt fail", async (t) => {
    t.append(2);
    t.fail("OffsetCommit", LOADING, { times: Infinity });
    t.fail("LeaveGroup", LOADING);
    const reader = await t.start(options, ({ offset }) => offset === 1n && hang());
    await t.sleep(9_000);
    expect([reader.owned, t.cluster.groups.peek("g")!.members]).toEqual([[], []]);
  });

  scenario("does not cut short the wait of close() for a record", async (t) => {
    t.append(1);
    const reader = await t.start(options, () => t.sleep(4_000));
    await t.untilEqual(() => reader.records.length, 1, 1_000);
    await reader.consumer.close();
    expect([reader.events("lost"), t.committed()]).toEqual([[], 1]);
  });

  scenario("does not let a member that is closing join again", async (t) => {
    t.append(1);
    const reader = await t.start(options, () => t.sleep(4_000));
    await t.sleep(3_500);
    const api = group === KIP_848 ? "ConsumerGroupHeartbeat" : "JoinGroup";
    const count = reader.requests(api).length;
    await reader.consumer.close();
    expect([reader.requests(api).length, t.cluster.groups.peek("g")!.members]).toEqual([count, []]);
  });
});

describe("a consumer's methods", () => {
  scenario("say what is wrong with an argument", async (t) => {
    const consumer = await t.connectConsumer(EAGER);
    const other = { topic: "refunds", partition: 3 };
    expect(() => consumer.seek(other, 0n))
      .toThrow(expect.objectContaining({ ...other, reason: "NOT_ASSIGNED" }));
    await expect(consumer.forEach(undefined as never)).rejects.toThrow(/handler/);
    await expect(consumer.commit({ records: [P0] } as never)).rejects.toThrow(/pass records/);
  });

  scenario("resume a partition at once, in an idle consumer", async (t) => {
    const reader = await t.start();
    reader.consumer.pause();
    await t.sleep(1_000);
    for (const partition of [0, 1]) t.append(1, partition);
    reader.consumer.resume(P1);
    await t.sleep(100);
    expect(reader.records).toMatchObject([P1]);
    reader.consumer.pause();
    expect(reader.consumer.assignment()).toMatchObject([{ isPaused: true }, { isPaused: true }]);
  });

  scenario("resume a list with a topic and a partition that is not assigned", async (t) => {
    t.append(1);
    const reader = await t.connect();
    await t.until(() => reader.consumer.metrics().bufferedBytes > 0);
    const other = { topic: "refunds", partition: 3 };
    reader.consumer.pause();
    reader.consumer.resume(other);
    reader.read();
    await t.sleep(1_000);
    reader.consumer.resume([other, { topic: "orders" }]);
    await t.untilEqual(() => reader.records.length, 1, 100);
  });
});

describe("a request that ends its connection", () => {
  for (const kind of ["close", "reset", "wrongCorrelationId"] as const) {
    scenario(
      `by ${kind} every time fails after defaultApiTimeoutMs, and no sooner${
        slowUnless(kind !== "reset")
      }`,
      async (t) => {
        t.cluster.injectFault({ kind, api: "Fetch", times: Infinity });
        const reader = await t.connect({ partitions: [P0], defaultApiTimeoutMs: 30_000 });
        const failing = reader.read().catch((error) => error);
        expect(Math.floor(await t.measure(failing) / 10_000)).toBe(3);
        expect(await failing).toMatchObject({ reason: "CONNECTION_LOST" });
      },
    );
  }

  scenario("now and then is repeated without a limit", async (t) => {
    const reader = await t.start({ partitions: [P0], defaultApiTimeoutMs: 1_000 });
    for (const count of range(1, 7)) {
      t.cluster.injectFault({ kind: "close", api: "Fetch", times: 4 });
      await t.sleep(4_000);
      t.append(1);
      await t.untilEqual(() => reader.records.length, count);
    }
  });

  scenario("to one broker fails although the others respond", async (t) => {
    const broker = t.cluster.broker(t.cluster.findLeader("orders", 0));
    broker.injectFault({ kind: "close", api: "Fetch", times: Infinity });
    const reading = (await t.connect({ defaultApiTimeoutMs: 5_000 })).read();
    await expect(reading).rejects.toMatchObject({ reason: "CONNECTION_LOST" });
  });

  scenario("by a timeout is repeated without a limit", async (t) => {
    const repair = t.cluster.injectFault({ kind: "silence", api: "Fetch", times: Infinity });
    const timeouts = { defaultApiTimeoutMs: 2_000, requestTimeoutMs: 1_000 };
    const reader = await t.start({ partitions: [P0], ...timeouts });
    await t.sleep(40_000);
    repair();
    t.append(1);
    await t.untilEqual(() => reader.records.length, 1);
  });

  scenario("once, by text in place of a response, is repeated", async (t) => {
    const bytes = new TextEncoder().encode("HTTP/1.1 502 Bad Gateway\r\n\r\n");
    t.cluster.injectFault({ kind: "garbage", api: "Fetch", bytes });
    t.append(1);
    expect(await t.readAll({ partitions: [P0] })).toEqual([0]);
  });

  scenario("because its response is too large fails at once, among idle partitions", async (t) => {
    t.append(1, 0, { bytes: 200_000 });
    const reader = await t.connect({ receiveMaxFrameBytes: 100_000 });
    await expect(Promise.race([reader.read(), t.sleep(1_000)]))
      .rejects.toMatchObject({ reason: "FRAME_TOO_LARGE" });
  }, { brokers: 1, topics: [{ name: "orders", partitions: 6 }] });
});

describe("close without a group", () => {
  scenario("warns if it abandons a handler", async (t) => {
    t.append(1);
    const { consumer, records, events } = await t.start({}, () => t.sleep(60_000));
    await t.untilEqual(() => records.length, 1);
    await consumer.close();
    expect(events("abandoned")).toMatchObject([
      { level: "warn", message: "Offset 0 of orders-0 was not finished in time." },
    ]);
  });

  scenario("does not warn after a loop that has ended early", async (t) => {
    t.append(3);
    const { consumer, read, events } = await t.connect();
    for await (const _ of consumer) break;
    await expect(read(() => Promise.reject(new Error("Mistake")))).rejects.toThrow("Mistake");
    await consumer.close();
    expect(events("abandoned")).toEqual([]);
  });
});
