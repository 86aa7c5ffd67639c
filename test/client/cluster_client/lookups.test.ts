import { describe, expect } from "vitest";
import { ApiVersionsServer, Metadata, OffsetFetch } from "kafka-wire/messages";
import { check } from "../../check/run_check.ts";
import { scenario } from "../../support/kit.ts";

const route = { coordinator: "group", key: "g" } as const;

describe("a request that a client makes for itself", () => {
  scenario("is named by everything that has waited for it", async (site) => {
    const client = await site.connectCluster();
    const call = () => client.call(OffsetFetch, { groupId: "g" }, { route });
    const results = await Promise.allSettled([client.ready(route), call(), call()]);
    const reason = {
      name: "ClientError",
      reason: "UNSUPPORTED_VERSION",
      sent: "no",
      problem: expect.stringMatching(/^FindCoordinator failed: .* not support FindCoordinator/),
    };
    expect(results).toMatchObject([{ reason }, { reason }, { reason }]);
  }, { versions: { FindCoordinator: null } });

  scenario("fails with both ranges if the broker's Metadata is too new", async (site) => {
    site.on(ApiVersionsServer, (request, next) => {
      const response = next(request)!;
      const apiKeys = response.apiKeys.map((it) =>
        it.apiKey === Metadata.key ? { ...it, minVersion: 90, maxVersion: 99 } : it
      );
      return { ...response, apiKeys };
    });
    const { message } = await site.connectCluster().then(() => new Error(), (error) => error);
    expect(message).toMatch(
      /supports Metadata versions 90 to 99, but the request needs one of \d+ to/,
    );
    expect(message).not.toContain("controller");
  });

  for (const range of [{ max: 3 }, { min: 4 }]) {
    scenario(`finds a coordinator with the versions ${JSON.stringify(range)}`, async (site) => {
      const admin = await site.connectAdmin();
      await admin.resetOffsets("g", { topic: "orders", to: "end" });
      expect((await admin.describeGroup("g")).offsets.length).toBe(2);
      expect((await check(site, { groupId: "g" })).text).toMatch(/passed Broker \d coordinates/);
    }, { versions: { FindCoordinator: range } });
  }
});
