import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import { DescribeClientQuotasServer } from "kafka-wire/messages/describe-client-quotas";
import { EAGER } from "../client/consumer/fixtures.ts";
import { type Deployment, scenario } from "../support/kit.ts";
import { check } from "./run_check.ts";

type Entity = { readonly [type: string]: string | null };

const USERS = { sasl: { users: { alice: "alice-secret" } } };
const ALICE = {
  tls: false,
  sasl: { mechanism: "PLAIN", username: "alice", password: "alice-secret" },
} as const;

function setQuotas(site: Deployment, quotas: (readonly [Entity, number, string?])[]): void {
  const entries = quotas.map(([entity, value, key = "producer_byte_rate"]) => ({
    entity: Object.entries(entity).map(([entityType, entityName]) => ({ entityType, entityName })),
    values: [{ key, value }],
  }));
  const response = { throttleTimeMs: 0, errorCode: 0, errorMessage: null, entries };
  for (const broker of site.cluster.brokers) broker.on(DescribeClientQuotasServer, () => response);
}

describe("checkCluster's quota step", () => {
  scenario("follows Kafka's order of precedence", async (site) => {
    const order: Entity[] = [
      { user: "alice", "client-id": "shop" },
      { user: "alice", "client-id": null },
      { user: "alice" },
      { user: null, "client-id": "shop" },
      { user: null, "client-id": null },
      { user: null },
      { "client-id": "shop" },
      { "client-id": null },
    ];
    const others: Entity[] = [{ user: "bob" }, { user: "alice", "client-id": "x" }, { ip: null }];
    const quotas = [...order, ...others].map((entity, i) => [entity, 100 + i] as const);
    for (let first = 0; first <= order.length; first++) {
      setQuotas(site, quotas.slice(first).reverse());
      const { text } = await check(site, { ...ALICE, clientId: "shop" });
      expect(text).toContain(
        first < order.length
          ? `info Quotas limit user "alice" with client ID "shop" to producer_byte_rate=${
            100 + first
          } `
          : 'passed No quota limits user "alice" with client ID "shop"',
      );
    }
  }, USERS);

  scenario("applies only a user's own quotas to a client without an ID", async (site) => {
    const defaults = [{}, { user: null }, { user: "ANONYMOUS" }]
      .map((entity) => [{ ...entity, "client-id": null } as Entity, 1] as const);
    for (const clientId of [null, ""]) {
      setQuotas(site, defaults);
      expect((await check(site, { clientId })).text).toContain("passed No quota limits");
      setQuotas(site, [...defaults, [{ user: null }, 2]]);
      expect((await check(site, { clientId })).text).toContain("to producer_byte_rate=2 ");
    }
  });

  scenario("resolves each kind of quota by itself", async (site) => {
    setQuotas(site, [[{ user: "ANONYMOUS" }, 1024], [{ user: null }, 0.5, "request_percentage"]]);
    expect((await check(site)).text).toMatch(
      /producer_byte_rate=1,024 and request_percentage=0.5 .*percentage is set for the default user/,
    );
  });

  scenario("looks up the client IDs of the group's members", async (site) => {
    setQuotas(site, [[{ "client-id": "billing" }, 1024, "consumer_byte_rate"]]);
    await site.start({ ...EAGER, clientId: "billing" });
    await site.sleep(5_000);
    const { text, kinds } = await check(site, { groupId: EAGER.groupId });
    expect(kinds).toEqual(["info throttled"]);
    expect(text).toContain('with client ID "billing" to consumer_byte_rate=1,024');
    expect(text).not.toMatch(/not checked .*quota/i);
  });

  scenario("does not pass without the client ID, if a quota depends on it", async (site) => {
    setQuotas(site, [[{ "client-id": "shop" }, 1], [{ user: "bob", "client-id": "x" }, 1]]);
    const { text } = await check(site);
    expect(text).toContain(
      'not checked The quotas of client ID "shop": the settings have no client',
    );
    expect(text).not.toContain("No quota");
  });

  scenario("does not pass without the user, if a quota depends on it", async (site) => {
    setQuotas(site, []);
    expect((await check(site, { tls: true })).text).toContain("passed No quota limits this user");
    setQuotas(site, [[{ user: "CN=shop" }, 1]]);
    const { text } = await check(site, { tls: true });
    expect(text).toContain('not checked The quotas of user "CN=shop"');
    expect(text).not.toContain("No quota");
  });

  scenario("does not pass if a user's quota may apply to one of two members", async (site) => {
    setQuotas(site, [[{ user: "CN=shop", "client-id": "billing" }, 1]]);
    for (const clientId of ["audit", "billing"]) await site.start({ ...EAGER, clientId });
    await site.sleep(5_000);
    expect((await check(site, { groupId: EAGER.groupId, tls: true })).text)
      .toContain('not checked The quotas of user "CN=shop"');
  });

  scenario("names a missing permission", async (site) => {
    const errorCode = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
    const response = { throttleTimeMs: 0, errorCode, errorMessage: null, entries: null };
    site.on(DescribeClientQuotasServer, () => response);
    const { steps, kinds } = await check(site);
    const title = "Quotas: this user lacks the permission (CLUSTER_AUTHORIZATION_FAILED)";
    expect(steps).toContainEqual({ result: "not checked", reason: "denied", title });
    expect(kinds).toEqual([]);
  });
});
