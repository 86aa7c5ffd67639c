import { describe, expect } from "vitest";
import { ErrorCode, type ShareConsumerOptions } from "kafka-wire";
import { DescribeShareGroupOffsetsServer, MetadataServer } from "kafka-wire/messages";
import { type Deployment, ONE_BROKER, P0, P1, scenario, TWO_TOPICS } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";
import { configure, connect } from "./fixtures.ts";

const RESET = "share.auto.offset.reset";
const ALTER = "AlterShareGroupOffsets";

/** Sends two jobs, starts a worker, and waits until the worker has its partitions. */
async function start(site: Deployment, options?: Partial<ShareConsumerOptions>, waitMs = 5_000) {
  site.append(2);
  const worker = await connect(site, options);
  worker.read();
  await site.sleep(waitMs);
  return worker;
}

const listWarnings = (site: Deployment) =>
  [...site.events.values()].flat().filter(({ level }) => level === "warn" || level === "error");

const denyConfigs = (site: Deployment) =>
  site.fail("DescribeConfigs", "GROUP_AUTHORIZATION_FAILED", { times: Infinity });

describe("a new share group", () => {
  scenario("gets the jobs that were sent before it, from the start of each log", async (site) => {
    site.append(3, 1);
    site.log(1).deleteBefore(2n);
    site.append(1, 0, { topic: "refunds" });
    const { offsets, requests } = await start(site, { topics: ["orders", /^ref/] });
    expect([offsets(0), offsets(1), offsets(0, "refunds")]).toEqual([[0, 1], [2], [0]]);
    expect(requests(ALTER)).toMatchObject([{
      topics: [{ partitions: [{ startOffset: 0n }, { startOffset: 2n }] }, {}],
    }]);
    expect(listWarnings(site)).toEqual([]);
  }, TWO_TOPICS);

  scenario("gets the jobs that arrive between its workers, and none twice", async (site) => {
    await (await start(site)).consumer.close();
    site.append(1, 1);
    const next = await start(site);
    expect([next.offsets(0), next.offsets(1)]).toEqual([[2, 3], [0]]);
    expect([next.requests(ALTER), next.requests("DescribeConfigs")]).toEqual([[], []]);
  });

  scenario("gets each job once if twelve workers start together", async (site) => {
    site.append(20, 1);
    const workers = await Promise.all(range(12).map(() => start(site)));
    const jobs = workers.flatMap(({ records }) => records).map((it) =>
      `${it.partition}@${it.offset}`
    );
    expect([jobs.length, new Set(jobs).size, listWarnings(site)]).toEqual([44, 44, []]);
  });

  scenario("gets the jobs of a topic that is subscribed before it has joined", async (site) => {
    site.append(1, 0, { topic: "refunds" });
    site.cluster.injectFault({ kind: "slow", api: ALTER, delayMs: 1_000 });
    const worker = await start(site, {}, 500);
    await worker.consumer.subscribe(["orders", "refunds"]);
    await site.untilEqual(() => worker.records.length, 3);
  }, TWO_TOPICS);

  for (const api of ["DescribeShareGroupOffsets", "DescribeConfigs", "ListOffsets", ALTER]) {
    scenario(`gets them although ${api} fails for a moment`, async (site) => {
      site.fail(api, "REQUEST_TIMED_OUT", { times: 3 });
      expect((await start(site)).offsets()).toEqual([0, 1]);
    });

    scenario(`gets them although ${api} is always slow`, async (site) => {
      site.cluster.injectFault({ kind: "slow", api, delayMs: 2_500, times: Infinity });
      expect((await start(site, {}, 15_000)).offsets()).toEqual([0, 1]);
    });
  }

  scenario("gets them although its coordinator is unavailable for a minute", async (site) => {
    const heal = site.fail("FindCoordinator", "COORDINATOR_NOT_AVAILABLE", { times: Infinity });
    const worker = await start(site, {}, 65_000);
    heal();
    await site.untilEqual(() => worker.records.length, 2);
  });

  scenario("gets them far from its cluster", async (site) => {
    site.link = { latencyMs: 400 };
    expect((await start(site, {}, 30_000)).offsets()).toEqual([0, 1]);
  });

  scenario("gets them although a partition has no leader for a moment", async (site) => {
    const electionMs = site.clock.nowMs() + 3_000;
    site.on(MetadataServer, (request, next) => {
      const response = structuredClone(next(request)!);
      if (site.clock.nowMs() >= electionMs) return response;
      Object.assign(response.topics![0]?.partitions[0] ?? {}, { leaderId: -1 });
      return response;
    });
    expect((await start(site, {}, 15_000)).offsets()).toEqual([0, 1]);
  });

  scenario("gets them although one start offset cannot be read for a moment", async (site) => {
    const loadedMs = site.clock.nowMs() + 2_000;
    site.on(DescribeShareGroupOffsetsServer, (request, next) => {
      const response = next(request)!;
      if (site.clock.nowMs() >= loadedMs) return response;
      const partitions = [ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, ErrorCode.NONE].map(
        (errorCode, partitionIndex) => ({
          partitionIndex,
          startOffset: -1n,
          leaderEpoch: -1,
          errorCode,
        }),
      );
      const { topicId } = site.cluster.topic("orders")!;
      const topics = [{ topicName: "orders", topicId, partitions }];
      return { ...response, groups: [{ groupId: "g", topics, errorCode: ErrorCode.NONE }] };
    });
    expect((await start(site, {}, 10_000)).offsets()).toEqual([0, 1]);
  });

  scenario("is not joined by a worker that closes while it stores the offsets", async (site) => {
    site.cluster.injectFault({ kind: "slow", api: ALTER, delayMs: 1_000 });
    site.cluster.injectFault({ kind: "slow", api: "ShareGroupHeartbeat", delayMs: 2_000 });
    const worker = await start(site, {}, 500);
    await worker.consumer.close();
    expect(worker.requests("ShareGroupHeartbeat").filter((it) => it.memberEpoch === 0)).toEqual([]);
  });

  scenario("gets those of the other partitions while one has no leader", async (site) => {
    site.on(MetadataServer, (request, next) => {
      const response = structuredClone(next(request)!);
      Object.assign(response.topics![0]?.partitions[1] ?? {}, { leaderId: -1 });
      return response;
    });
    const worker = await start(site, {}, 15_000);
    expect(worker.offsets()).toEqual([0, 1]);
    expect(worker.events("noStartOffset")).toMatchObject([{ partitions: [P1] }]);
  });

  for (const autoOffsetReset of [undefined, "earliest"] as const) {
    scenario(`keeps the config latest, with autoOffsetReset ${autoOffsetReset}`, async (site) => {
      await configure(site, { [RESET]: "latest" });
      const worker = await start(site, { autoOffsetReset });
      expect([worker.records, site.count(ALTER), listWarnings(site)]).toEqual([[], 0, []]);
    });
  }

  scenario("leaves the start to the broker with autoOffsetReset latest", async (site) => {
    const worker = await start(site, { autoOffsetReset: "latest" });
    expect([worker.records, site.count(ALTER), listWarnings(site)]).toEqual([[], 0, []]);
  });

  scenario("overrides no config that it cannot read, and warns", async (site) => {
    denyConfigs(site);
    const worker = await start(site);
    expect([worker.records, site.count(ALTER)]).toEqual([[], 0]);
    expect(listWarnings(site)).toMatchObject([{
      partitions: [P0, P1],
      message: expect.stringMatching(/cannot be read.*autoOffsetReset: "earliest"/),
    }]);
  });

  scenario("needs no config with autoOffsetReset earliest", async (site) => {
    denyConfigs(site);
    const worker = await start(site, { autoOffsetReset: "earliest" });
    expect([worker.offsets(), listWarnings(site)]).toEqual([[0, 1], []]);
  });
});

describe("a share group is not rewound", () => {
  scenario("if another worker has done its jobs while the start was looked up", async (site) => {
    site.cluster.injectFault({ kind: "slow", api: "DescribeConfigs", delayMs: 1_900 });
    const slow = await start(site, {}, 100);
    const quick = await start(site, {}, 1_500);
    await quick.consumer.close();
    await site.sleep(5_000);
    expect([quick.offsets(), slow.offsets()]).toEqual([[0, 1, 2, 3], []]);
  });

  scenario("by a worker that was paused after it had read the offsets", async (site) => {
    let isPaused = false;
    site.on(DescribeShareGroupOffsetsServer, (request, next) => {
      if (!isPaused && site.count("ListOffsets") > 0) {
        isPaused = true;
        for (const network of site.networks.values()) network.skewMs += 6_000;
      }
      return next(request);
    });
    const worker = await start(site);
    expect([worker.offsets(), worker.requests("DescribeConfigs").length]).toEqual([[0, 1], 2]);
  });

  scenario("by the repetition of a request whose response was lost", async (site) => {
    site.fail(ALTER, "REQUEST_TIMED_OUT", { applied: true });
    const worker = await start(site);
    expect([worker.offsets(), site.count(ALTER)]).toEqual([[0, 1], 1]);
  });

  scenario("in a partition whose start offset cannot be read", async (site) => {
    await (await start(site)).consumer.close();
    site.on(DescribeShareGroupOffsetsServer, (request, next) => {
      const response = structuredClone(next(request)!);
      const [partition] = response.groups[0]!.topics[0]!.partitions;
      Object.assign(partition!, { errorCode: ErrorCode.INVALID_REQUEST, startOffset: -1n });
      return response;
    });
    expect((await start(site)).offsets()).toEqual([2, 3]);
  });
});

describe("a share consumer whose group has no start offset", () => {
  scenario("warns once of a topic that is added to the running group", async (site) => {
    const worker = await start(site);
    await worker.consumer.subscribe(["orders", "refunds"]);
    await site.sleep(70_000);
    expect(listWarnings(site)).toMatchObject([{
      type: "noStartOffset",
      partitions: [{ topic: "refunds", partition: 0 }],
      message: expect.stringMatching(/"g" has no start offset in refunds-0.*offset\.reset/),
    }]);
  }, TWO_TOPICS);

  scenario("warns although its requests before the first assignment have failed", async (site) => {
    site.fail("DescribeShareGroupOffsets", "INVALID_REQUEST", { times: 2 });
    expect((await start(site)).events("noStartOffset").length).toBe(1);
  });

  for (const api of ["DescribeShareGroupOffsets", "DescribeConfigs", ALTER]) {
    const faults = {
      "is denied": (site: Deployment) =>
        site.fail(api, "GROUP_AUTHORIZATION_FAILED", { times: Infinity }),
      "times out": (site: Deployment) =>
        site.cluster.injectFault({ kind: "silence", api, times: Infinity }),
    };
    for (const [name, inject] of Object.entries(faults)) {
      scenario(`keeps its pace, its locks and its membership if ${api} ${name}`, async (site) => {
        inject(site);
        const worker = await connect(site);
        worker.read(({ offset }) => offset === 0n && site.sleep(70_000), 2);
        await site.sleep(14_000);
        const { rebalances } = worker.consumer.metrics();
        const stalls = worker.events("stalled");
        for (let count = 1; count <= 75; count++) {
          site.append(1);
          await site.sleep(1_000);
          expect(worker.records.length).toBe(count);
        }
        expect(worker.requests(api)).not.toEqual([]);
        expect(worker.requests("ShareGroupHeartbeat").length).toBeGreaterThan(75);
        expect(worker.consumer.metrics()).toMatchObject({ rebalances, locksLost: 0 });
        expect(listWarnings(site).filter(({ type }) => type !== "noStartOffset")).toEqual(stalls);
        expect(worker.consumer.status().state).toBe("running");
      }, ONE_BROKER);
    }
  }
});
