import { describe, expect } from "vitest";
import { type Deployment, ONE_BROKER, P0, P1, scenario, TWO_TOPICS } from "../../support/kit.ts";
import { configure, connect } from "./fixtures.ts";

const RESET = "share.auto.offset.reset";

/** Starts a worker, sends two jobs at once, and waits until the worker has its partitions. */
async function start(site: Deployment) {
  const worker = await connect(site);
  site.append(2);
  worker.read();
  await site.sleep(5_000);
  return worker;
}

const listWarnings = (site: Deployment) =>
  [...site.events.values()].flat().filter(({ level }) => level === "warn" || level === "error");

describe("a share consumer whose group has no start offset", () => {
  scenario("warns once that the group skips jobs", async (site) => {
    const worker = await start(site);
    await worker.consumer.subscribe(["orders", "refunds"]);
    await site.sleep(70_000);
    expect(worker.records).toEqual([]);
    expect(listWarnings(site)).toMatchObject([{
      type: "noStartOffset",
      partitions: [P0, P1],
      message: expect.stringMatching(
        /"g" has no start offset in orders-0, orders-1.*offset\.reset/,
      ),
    }]);
  }, TWO_TOPICS);

  for (const value of ["earliest", "latest"]) {
    scenario(`does not warn if somebody has chosen ${value}`, async (site) => {
      await configure(site, { [RESET]: value });
      const worker = await start(site);
      expect([worker.records.length, listWarnings(site)]).toEqual([value === "latest" ? 0 : 2, []]);
    });
  }

  scenario("asks for the config only once it has such a partition", async (site) => {
    const admin = await configure(site);
    site.append(1, 1);
    await (await start(site)).consumer.close();
    await admin.alterConfigs({ group: "g" }, { [RESET]: null });
    const worker = await start(site);
    expect([worker.records.length, listWarnings(site)]).toEqual([2, []]);
    expect(worker.requests("DescribeShareGroupOffsets").length).toBe(1);
    expect(worker.requests("DescribeConfigs")).toEqual([]);
    await worker.consumer.subscribe(["orders", "refunds"]);
    await site.sleep(5_000);
    expect(listWarnings(site)).toMatchObject([{
      partitions: [{ topic: "refunds", partition: 0 }],
    }]);
  }, TWO_TOPICS);

  scenario("warns although its request before the first assignment has failed", async (site) => {
    site.fail("DescribeShareGroupOffsets", "UNKNOWN_SERVER_ERROR", { times: 1 });
    expect((await start(site)).events("noStartOffset").length).toBe(1);
  });

  for (const api of ["DescribeShareGroupOffsets", "DescribeConfigs"]) {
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
        await site.sleep(5_000);
        const { rebalances } = worker.consumer.metrics();
        for (let count = 1; count <= 75; count++) {
          site.append(1);
          await site.sleep(1_000);
          expect(worker.records.length).toBe(count);
        }
        expect(worker.requests(api)).not.toEqual([]);
        expect(worker.requests("ShareGroupHeartbeat").length).toBeGreaterThan(75);
        expect(worker.consumer.metrics()).toMatchObject({ rebalances, locksLost: 0 });
        expect(listWarnings(site)).toEqual([]);
      }, ONE_BROKER);
    }
  }
});
