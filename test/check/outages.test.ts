import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import { EAGER } from "../client/consumer/fixtures.ts";
import { type Deployment, scenario } from "../support/kit.ts";
import { hang } from "../support/promises.ts";
import { slowUnless } from "../support/slow.ts";
import { check, produce } from "./run_check.ts";

const GROUP = { groupId: "g" };
const SPREAD = { topics: [{ name: "orders", assignments: [[1], [2], [3]] }] };
const PARTIAL = /passed The members of group "g" keep up .* in the 2 of 3 partitions that could be/;

/** Starts a group whose coordinator is broker 2. */
async function start(site: Deployment, autoCommitIntervalMs = 5_000): Promise<void> {
  site.cluster.setCoordinator("g", 2);
  await site.start({ ...EAGER, autoCommitIntervalMs });
  void produce(site, 200, { partition: 1 });
  await site.sleep(6_000);
}

describe("checkCluster during an outage", () => {
  for (const mode of ["down", "silent", "blackHole"] as const) {
    scenario(
      `judges the other partitions while a leader is ${mode}${slowUnless(mode === "down")}`,
      async (site) => {
        await start(site);
        const { text, elapsedMs } = await check(site, GROUP, (network) => {
          network.listener("broker-1:9092").mode = mode;
        });
        expect(text).toMatch(PARTIAL);
        expect(text).toContain('not checked The lag of group "g" in orders-0: broker 1 cannot be');
        expect(text).toMatch(/passed No open transaction .* in the 2 of 3 partitions/);
        expect(text).not.toContain("every replica is in sync");
        expect(elapsedMs).toBeLessThan(10_000);
      },
      SPREAD,
    );

    scenario(
      `checks the topics while the coordinator is ${mode}${slowUnless(mode === "silent")}`,
      async (site) => {
        await start(site);
        const { text, elapsedMs } = await check(
          site,
          { ...GROUP, topics: ["orders"] },
          (network) => {
            network.listener("broker-2:9092").mode = mode;
          },
        );
        expect(text).toMatch(
          /not checked The coordinator of group "g": broker 2[^]*passed Topic "orders"/,
        );
        expect(text).toContain("not checked Members and lag");
        expect(elapsedMs).toBeLessThan(7_000);
      },
      SPREAD,
    );
  }

  scenario("judges the other partitions while one has no leader", async (site) => {
    await start(site);
    site.cluster.stop(3);
    const { text } = await check(site, GROUP);
    expect(text).toMatch(PARTIAL);
    expect(text).toContain('not checked The lag of group "g" in orders-2: there is no leader');
  }, SPREAD);

  scenario("shows the members if no partition has a leader", async (site) => {
    await start(site);
    site.cluster.stop(3);
    const { text } = await check(site, GROUP);
    expect(text).toContain('passed Group "g" is stable with 1 member');
    expect(text).not.toMatch(/keep up|No open transaction/);
  }, { topics: [{ name: "orders", assignments: [[3], [3]] }] });

  scenario("does not wait for a rare commit [slow]", async (site) => {
    site.append(9);
    await site.start(EAGER, hang);
    site.cluster.setCoordinator("g", 2);
    await site.sleep(6_000);
    site.cluster.stop(3);
    const { waits, reasons } = await check(site, GROUP);
    expect([waits, reasons.at(-1)]).toEqual([[], "undecided"]);
  }, SPREAD);

  for (const fault of ["stops", "freezes"]) {
    scenario(
      `goes on if its first broker ${fault} while it watches${slowUnless(fault === "stops")}`,
      async (site) => {
        await start(site, 10_000);
        const { text, kinds } = await check(site, GROUP, (network) => {
          void site.sleep(1_000).then(() => {
            if (fault === "stops") site.cluster.stop(1);
            else network.listener("broker-1:9092").isPartitioned = true;
          });
        });
        expect(kinds).toEqual(["error unresponsive-broker"]);
        expect(text).toMatch(PARTIAL);
      },
      SPREAD,
    );
  }

  scenario("has an error if only one partition's offsets cannot be read", async (site) => {
    await start(site);
    const fault = { api: "ListOffsets", topic: "orders", partition: 0, times: Infinity };
    site.cluster.injectFault({ ...fault, kind: "error", errorCode: ErrorCode.KAFKA_STORAGE_ERROR });
    const { text, kinds } = await check(site, GROUP);
    expect(kinds).toEqual(["error incomplete-check"]);
    expect(text).toMatch(PARTIAL);
  }, { topics: [{ name: "orders", assignments: [[1], [1], [1]] }] });

  scenario("is complete if a leader and the coordinator only move [slow]", async (site) => {
    await start(site, 10_000);
    void site.sleep(1_000).then(() => {
      site.cluster.setLeader("orders", 1, 3);
      site.moveCoordinator();
    });
    const { text, kinds } = await check(site, GROUP);
    expect([kinds, /keep up .* a lag of \d+$/.test(text)]).toEqual([[], true]);
  }, { topics: [{ name: "orders", assignments: [[1, 2], [2, 3]] }] });
});
