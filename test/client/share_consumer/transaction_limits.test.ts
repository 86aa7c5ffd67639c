// How far a share consumer trusts what it knows of a transaction, and how long jobs wait for one.

import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import { FetchServer } from "kafka-wire/messages/fetch";
import { ONE_BROKER, ONE_PARTITION, scenario } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";
import { catchClientError } from "../../support/promises.ts";
import { configure, connect, redeliver } from "./fixtures.ts";
import { begin, editFetches, listStates, start, write } from "./transaction_fixtures.ts";

describe("an aborted job", () => {
  scenario("does not run after a committed job of its partition has", async (site) => {
    await write(site, ["first"], "commit");
    const { jobs } = await start(site);
    await write(site, ["aborted"], "abort");
    await write(site, ["last"], "commit");
    await site.sleep(2_000);
    expect(jobs()).toBe("first,last");
  }, ONE_PARTITION);

  scenario("does not run at the offset of a committed job that was truncated", async (site) => {
    await write(site, ["first", "lost"], "commit");
    const { read, records } = await connect(site);
    read(() => site.sleep(5_000));
    await site.untilEqual(() => records.length, 1, 2_000);
    site.cluster.truncate("orders", 0, 0n);
    await write(site, ["aborted", "aborted"], "abort");
    await write(site, ["last"], "commit");
    await site.sleep(15_000);
    expect(records.map((it) => it.text())).toEqual(["first", "last"]);
  }, ONE_BROKER);
});

describe("a waiting job", () => {
  scenario("keeps its lock while Fetch fails for longer than maxPollIntervalMs", async (site) => {
    await write(site, ["job"], "commit");
    const heal = editFetches(site, { errorCode: ErrorCode.KAFKA_STORAGE_ERROR, records: null });
    const { deliveries } = await start(site, { maxPollIntervalMs: 5_000 });
    await site.sleep(40_000);
    heal();
    await site.untilEqual(() => deliveries().join(), "0#1");
  }, ONE_PARTITION);

  for (
    const [when, cluster] of [["alone", ONE_PARTITION], ["beside a long poll", ONE_BROKER]] as const
  ) {
    scenario(
      `starts soon after a commit that the first Fetch has missed, ${when}`,
      async (site) => {
        const { records } = await start(site);
        // Several rounds, because the periodic check of the locks could start one job in time by chance.
        for (const count of range(1, 5)) {
          const end = await begin(site, ["job"]);
          await site.sleep(120);
          await end("commit");
          await site.untilEqual(() => records.length, count, 100);
        }
      },
      cluster,
    );
  }

  scenario("does not delay a plain job of the same response", async (site) => {
    await begin(site, ["open"]);
    site.append(1);
    const { read, records } = await connect(site);
    read(undefined, 10);
    await site.until(() => listStates(site).length > 0, 500);
    await site.sleep(50);
    expect(records.length).toBe(1);
  }, ONE_PARTITION);

  scenario("delays the batch of a slow handler by less than a second", async (site) => {
    for (const value of ["a", "b", "c"]) await write(site, [value], "commit");
    await begin(site, ["open", "open"]);
    const sizes: number[] = [];
    void (await site.connectShareConsumer()).forEachBatch(({ length }) => {
      sizes.push(length);
      return site.sleep(12_000);
    }, { maxRecords: 4 });
    await site.untilEqual(() => sizes.join(), "2", 2_000);
    await site.untilEqual(() => sizes.join(), "2,1", 13_000);
  }, ONE_PARTITION);

  scenario("gets no warning of an open transaction if that has committed", async (site) => {
    await write(site, ["job"], "commit");
    const heal = editFetches(site, { records: null });
    const { jobs, listWarnings } = await start(site, { maxPollIntervalMs: 2_000 });
    heal();
    await site.untilEqual(jobs, "job");
    expect(listWarnings()).toEqual([]);
  }, ONE_PARTITION);
});

describe("a Fetch for the outcome of a transaction", () => {
  scenario("fails the loop with the error of its whole response", async (site) => {
    await write(site, ["job"], "commit");
    const errorCode = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
    site.edit(FetchServer, { errorCode, responses: [] });
    const { loop, consumer } = await start(site);
    expect(consumer.status().state).not.toBe("running");
    expect((await catchClientError(loop)).errorCode).toBe(errorCode);
  }, ONE_PARTITION);

  scenario("decides many batches at once again after a quota has emptied one", async (site) => {
    await write(site, ["first"], "commit");
    site.on(
      FetchServer,
      (request, next) =>
        site.count("Fetch") === 1 ? { throttleTimeMs: 100, responses: [] } : next(request),
    );
    const { records } = await start(site);
    await site.untilEqual(() => records.length, 1);
    const count = site.count("Fetch");
    const end = await begin(site, ["job"], range(8));
    await end("commit");
    await site.untilEqual(() => records.length, 9);
    expect(site.count("Fetch") - count).toBeLessThan(5);
  }, { brokers: 1, topics: [{ name: "orders", partitions: 8 }] });
});

scenario("a third delivery does not join the batch of a second that came alone", async (site) => {
  redeliver(site, [0]);
  redeliver(site, [0, 0, 1, 1], 1);
  site.append(1);
  site.append(2, 1);
  const batches: string[] = [];
  void (await site.connectShareConsumer()).forEachBatch((records) => {
    batches.push(records.map((it) => it.deliveryCount).join());
  });
  await site.sleep(3_000);
  expect(batches).toEqual(["2", "3", "3"]);
}, ONE_BROKER);

describe("a worker that waits for a transaction", () => {
  const SIX_PARTITIONS = { topics: [{ name: "orders", partitions: 6 }] };

  scenario("locks a single job of each further partition", async (site) => {
    await begin(site, range(20).map(String), range(6));
    await start(site, {}, 20);
    const states = site.cluster.listDeliveries("g", "orders");
    expect(states.filter(({ state }) => state === "acquired")).toHaveLength(20 + 5);
  }, SIX_PARTITIONS);

  for (const how of ["commit", "abort"] as const) {
    scenario(`reads another partition's backlog in bulk after its ${how}`, async (site) => {
      await begin(site, ["open"]);
      const { requests, jobs } = await start(site, {}, 50);
      await (await begin(site, range(500).map(String), [1]))(how);
      site.cluster.appendRecords("orders", [{ partition: 1, value: "last" }]);
      const before = requests("ShareFetch").length;
      await site.until(() => jobs().includes("last"), 2_000);
      expect(requests("ShareFetch").length - before).toBeLessThan(50);
    }, SIX_PARTITIONS);
  }

  scenario("downloads less than 100 bytes per second for each partition", async (site) => {
    await begin(site, ["job"], range(30));
    await start(site);
    let bytes = 0;
    site.on(FetchServer, (request, next) => {
      const response = next(request);
      if (response) bytes += FetchServer.encodeResponse(response, FetchServer.maxVersion).length;
      return response;
    });
    await site.sleep(10_000);
    expect(bytes).toBeGreaterThan(0);
    expect(bytes / 10 / 30).toBeLessThan(100);
  }, { brokers: 1, topics: [{ name: "orders", partitions: 30 }] });

  scenario("drops no job in restarts, if close has time for a job per partition", async (site) => {
    const BATCH_MS = 3_000;
    const end = await begin(site, range(100).map(String), range(6));
    const deliveryCounts = new Set<number>();
    for (let restart = 0; restart < 15; restart++) {
      const consumer = await site.connectShareConsumer();
      const loop = consumer.forEachBatch((records) => {
        for (const it of records) deliveryCounts.add(it.deliveryCount);
        return site.sleep(BATCH_MS);
      }, { maxRecords: 100 });
      await site.sleep(10_000);
      await Promise.all([consumer.close({ timeoutMs: (1 + 6) * BATCH_MS + 5_000 }), loop]);
      if (restart === 2) await end("commit");
    }
    expect(deliveryCounts).toContain(5);
    // The restarts have left a backlog, which a fast worker finishes.
    await start(site, {}, 100);
    await site.until(() => listStates(site).every((it) => !/^(available|acquired)/.test(it)));
    expect(listStates(site).filter((it) => it.startsWith("exhausted"))).toEqual([]);
    expect(listStates(site).filter((it) => it.startsWith("accepted"))).toHaveLength(6 * 100);
  }, { brokers: 1, ...SIX_PARTITIONS });

  scenario("starts no job on a lock that it could not renew", async (site) => {
    await configure(site, { "share.renew.acknowledge.enable": "false" });
    const end = await begin(site, ["job"]);
    const { read, deliveries } = await connect(site);
    read(() => site.sleep(8_000), 2);
    await site.sleep(25_000);
    await end("commit");
    await site.sleep(60_000);
    expect(deliveries()).toEqual(["0#2"]);
  }, ONE_PARTITION);
});
