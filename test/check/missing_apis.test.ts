import { describe, expect } from "vitest";
import { KIP_848 } from "../client/consumer/fixtures.ts";
import { type Deployment, scenario } from "../support/kit.ts";
import { check } from "./run_check.ts";

const OPTIONS = { groupId: "g", topics: ["orders"], sessionTimeoutMs: 10_000 };

async function createGroup(site: Deployment): Promise<void> {
  const admin = await site.connectAdmin();
  await admin.resetOffsets("g", { topic: "orders", to: "end" });
}

function removeApi(site: Deployment, api: string): void {
  site.cluster.stop(1);
  site.cluster.start(1, { versions: { [api]: null } });
}

describe("checkCluster on a broker that lacks an API", () => {
  for (
    const [api, ...subjects] of [
      [
        "DescribeConfigs",
        "session.timeout.ms",
        'min.insync.replicas and the size limit of "orders"',
      ],
      ["FindCoordinator", "The coordinator of groups"],
      ["DescribeGroups", 'The permission to join group "g"', 'Group "g"'],
      ["OffsetFetch", 'Group "g"'],
      ["ListOffsets", "Open transactions in orders-0, orders-1"],
    ] as const
  ) {
    scenario(`names ${api} for each step that needs it`, async (site) => {
      await createGroup(site);
      removeApi(site, api);
      const { text, kinds } = await check(site, OPTIONS);
      for (const subject of subjects) {
        expect(text).toMatch(new RegExp(`not checked ${subject}: .* does not support ${api}\\.`));
      }
      expect(text).not.toContain("lacks the permission");
      // No consumer can work without a coordinator.
      expect(kinds).toEqual(api === "FindCoordinator" ? ["error incomplete-check"] : []);
    }, { brokers: 1 });
  }

  for (const api of ["Fetch", "ListGroups", "ConsumerGroupDescribe"]) {
    scenario(`takes every step for a classic group without ${api}`, async (site) => {
      await createGroup(site);
      const before = await check(site, OPTIONS);
      removeApi(site, api);
      const { text, kinds, steps } = await check(site, OPTIONS);
      expect(steps.map(({ result }) => result)).toEqual(before.steps.map(({ result }) => result));
      expect(text).toMatch(/^passed Group "g"/m);
      expect(text).not.toMatch(new RegExp(`does not support ${api}|lacks the permission`));
      expect(kinds).toEqual([]);
    }, { brokers: 1 });
  }

  for (
    const [options, expected] of [
      [{}, ["warning rejected-setting"]],
      [{ enableIdempotence: true }, ["error rejected-setting"]],
      [{ transactionalId: "x" }, ["error rejected-setting"]],
      [{ enableIdempotence: false }, []],
    ] as const
  ) {
    scenario(`judges a missing InitProducerId for ${JSON.stringify(options)}`, async (site) => {
      const { text, kinds } = await check(site, options);
      expect(kinds).toEqual(expected);
      if (kinds.length > 0) expect(text).toContain("does not support InitProducerId");
    }, { versions: { InitProducerId: null } });
  }

  scenario("names the version that the group protocol consumer lacks", async (site) => {
    const { text } = await check(site, { groupId: "g", groupProtocol: "consumer" });
    expect(text).toMatch(/^error .* group.protocol=consumer \| .* needs Metadata version 10/m);
  }, { versions: { Metadata: { max: 8 } } });

  scenario("says since when Kafka reports the permission to join a group", async (site) => {
    expect((await check(site, { groupId: "g" })).text)
      .toContain('join group "g": the broker does not report it. Kafka does since 2.3');
  }, { versions: { DescribeGroups: { max: 2 } } });

  scenario("does not call a group unknown that it cannot describe", async (site) => {
    await site.start(KIP_848);
    await site.sleep(5_000);
    expect((await check(site, { groupId: "g" })).text)
      .toMatch(/not checked Group "g": .* does not support ConsumerGroupDescribe/);
  }, { versions: { ConsumerGroupDescribe: null } });
});
