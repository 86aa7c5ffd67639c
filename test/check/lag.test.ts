import { describe, expect } from "vitest";
import { EAGER, MANUAL } from "../client/consumer/fixtures.ts";
import { type Deployment, scenario } from "../support/kit.ts";
import { hang } from "../support/promises.ts";
import { slowUnless } from "../support/slow.ts";
import { check, produce } from "./run_check.ts";

const GROUP = { groupId: "g" };
const LONG = { durationMs: 200_000 };
const ONE_BROKER = { brokers: 1 };
/** Fewer fetches keep the long scenarios quick. */
const CALM = { ...EAGER, fetchMaxWaitMs: 2_000 };

function appendOld(site: Deployment, count: number): void {
  const record = { partition: 0, value: "a", timestamp: Date.now() - 3_600_000 };
  for (let i = 0; i < count; i++) site.cluster.appendRecords("orders", [record]);
}

describe("checkCluster with a healthy consumer", () => {
  for (const autoCommitIntervalMs of [30_000, 60_000]) {
    for (const phase of [0.02, 0.5, 0.98, 1.1]) {
      const name = `passes ${phase} intervals after its start, if it commits every`;
      scenario(
        `${name} ${autoCommitIntervalMs} ms${
          slowUnless(phase === 0.02 && autoCommitIntervalMs === 30_000)
        }`,
        async (site) => {
          const reader = await site.start({ ...CALM, autoCommitIntervalMs });
          await site.until(() => reader.owned.length > 0);
          void produce(site, 1_000, LONG);
          site.append(5);
          await site.sleep(phase * autoCommitIntervalMs);
          const { kinds, text, elapsedMs } = await check(site, GROUP);
          expect(kinds).toEqual([]);
          expect(text).toContain('passed The members of group "g" keep up');
          expect(elapsedMs).toBeLessThan(autoCommitIntervalMs + 2_000);
        },
        ONE_BROKER,
      );
    }
  }

  scenario(
    "passes if it commits rarely while it reduces a backlog of old records [slow]",
    async (site) => {
      appendOld(site, 300);
      await site.start({ ...CALM, autoCommitIntervalMs: 30_000 }, () => site.sleep(500));
      void produce(site, 1_000, LONG);
      await site.sleep(25_000);
      const { kinds, text } = await check(site, GROUP);
      expect([kinds, /passed Group "g" is catching up/.test(text)]).toEqual([[], true]);
    },
    ONE_BROKER,
  );

  for (const [busyMs, expected] of [[40_000, "passed"], [100_000, "not checked"]] as const) {
    scenario(`is ${expected} if it commits when idle, after ${busyMs} ms`, async (site) => {
      const { consumer } = await site.start({ ...CALM, ...MANUAL });
      void produce(site, 1_000, { durationMs: busyMs }).then(() => consumer.commit());
      await site.sleep(10_000);
      const { kinds, steps, reasons } = await check(site, GROUP);
      expect([kinds, steps.at(-1)!.result]).toEqual([[], expected]);
      expect(reasons.includes("undecided")).toBe(expected === "not checked");
    }, ONE_BROKER);
  }

  scenario("waits for as long as its auto.commit.interval.ms", async (site) => {
    const options = { ...GROUP, autoCommitIntervalMs: 90_000 };
    site.append(9);
    await site.start({ ...CALM, ...options });
    await site.sleep(5_000);
    expect((await check(site, options)).text).toContain('passed The members of group "g" keep up');
  }, ONE_BROKER);

  scenario("ignores that interval without automatic commits", async (site) => {
    site.append(9);
    const { consumer } = await site.start({ ...CALM, ...MANUAL });
    void site.sleep(30_000).then(() => consumer.commit());
    await site.sleep(5_000);
    const options = { ...GROUP, enableAutoCommit: false, autoCommitIntervalMs: 5_000 };
    expect((await check(site, options)).kinds).toEqual([]);
  }, ONE_BROKER);

  scenario("does not warn of a partition that waits for the backlog of another", async (site) => {
    site.append(200, 0);
    site.append(200, 1);
    const { consumer } = await site.start(CALM, () => site.sleep(500));
    await site.until(() => consumer.assignment().length > 0);
    consumer.pause([{ topic: "orders", partition: 1 }]);
    const { kinds, text } = await check(site, { ...GROUP, autoCommitIntervalMs: 5_000 });
    expect(kinds).toEqual([]);
    expect(text).toMatch(
      /catching up: its lag in orders-0 .*\nnot checked .* progress in orders-1/,
    );
  }, ONE_BROKER);

  scenario("keeps to a time limit on a slow link, and leaves the lag undecided", async (site) => {
    site.append(9);
    await site.start({ ...CALM, autoCommitIntervalMs: 60_000 });
    await site.sleep(5_000);
    const { kinds, reasons } = await check(site, { ...GROUP, timeoutMs: 20_000 }, (network) => {
      network.setLink({ latencyMs: 300 });
    });
    expect([kinds, reasons.at(-1)]).toEqual([[], "undecided"]);
  }, ONE_BROKER);
});

describe("checkCluster with a consumer that is not healthy", () => {
  const STUCK = ["warning stuck-consumer"];

  scenario("says that it waits, and then warns of a hang", async (site) => {
    site.append(9);
    await site.start(CALM, hang);
    await site.sleep(5_000);
    const { kinds, waits, text } = await check(site, GROUP);
    expect(kinds).toEqual(STUCK);
    expect(text).toMatch(/If its commits are normally over \d+ s apart/);
    expect(waits.join()).toMatch(/Waiting for its commits in orders-0, up to 66 s/);
    expect(text).toContain("there for 66 s");
  }, ONE_BROKER);

  scenario("stops waiting as soon as one of two partitions is overdue [slow]", async (site) => {
    for (const partition of [0, 1]) site.append(9, partition);
    const { consumer } = await site.start({ ...CALM, ...MANUAL }, hang);
    await site.sleep(5_000);
    const offsets = [{ topic: "orders", partition: 1, offset: 2n }];
    void site.sleep(30_000).then(() => consumer.commitOffsets(offsets));
    const { kinds, elapsedMs } = await check(site, GROUP);
    expect(kinds).toEqual(STUCK);
    expect(elapsedMs).toBeLessThan(70_000);
  }, ONE_BROKER);

  scenario("does not pass a new hang while records arrive [slow]", async (site) => {
    await site.start(CALM, hang);
    void produce(site, 1_000, LONG);
    await site.sleep(10_000);
    expect((await check(site, GROUP)).steps.at(-1)).toMatchObject({ reason: "undecided" });
    const { kinds, waits } = await check(site, { ...GROUP, autoCommitIntervalMs: 5_000 });
    expect([kinds, waits]).toEqual([STUCK, []]);
  }, ONE_BROKER);

  scenario("warns of an old hang while records arrive [slow]", async (site) => {
    appendOld(site, 5);
    await site.start(CALM, hang);
    void produce(site, 1_000, LONG);
    await site.sleep(10_000);
    expect((await check(site, GROUP)).kinds).toEqual(STUCK);
  }, ONE_BROKER);

  scenario(
    "warns of an old hang while records arrive only in another partition [slow]",
    async (site) => {
      appendOld(site, 5);
      await site.start(CALM, hang);
      void produce(site, 1_000, { ...LONG, partition: 1 });
      await site.sleep(10_000);
      expect((await check(site, GROUP)).text).toMatch(/warning .* no progress in orders-0, and/);
    },
    ONE_BROKER,
  );

  scenario("warns of a new hang in one partition, if another has commits [slow]", async (site) => {
    await site.start(CALM, ({ partition }) => partition === 0 && hang(), 2);
    for (const partition of [0, 1]) void produce(site, 1_000, { ...LONG, partition });
    await site.sleep(10_000);
    expect((await check(site, GROUP)).text).toMatch(/warning .* no progress in orders-0, and/);
  }, ONE_BROKER);

  scenario("warns if it commits rarely and falls behind", async (site) => {
    site.append(100);
    await site.start({ ...CALM, autoCommitIntervalMs: 30_000 }, () => site.sleep(2_000));
    void produce(site, 1_000, LONG);
    await site.sleep(20_000);
    expect((await check(site, GROUP)).text).toContain('warning Group "g" is falling behind');
  }, ONE_BROKER);

  scenario("warns if it leaves the group during the wait", async (site) => {
    site.append(9);
    const { consumer } = await site.start({ ...CALM, ...MANUAL });
    void site.sleep(25_000).then(() => consumer.close());
    await site.sleep(5_000);
    expect((await check(site, GROUP)).text).toContain('warning Group "g" has no members');
  }, ONE_BROKER);
});
