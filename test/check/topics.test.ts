import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { allowOnly, OPEN_BY_DEFAULT } from "../client/admin/grants.ts";
import { runRelease } from "../client/producer/fixtures.ts";
import { scenario } from "../support/kit.ts";
import { check } from "./run_check.ts";

const ORDERS = { topics: ["orders"] };
const MIN_2 = { "min.insync.replicas": "2" };

describe("checkCluster's topic steps", () => {
  scenario("suggest a close name, and create no topic", async (site) => {
    const { text, findings } = await check(site, { topics: ["payments", "ordres", "a b"] });
    expect(findings.map(({ severity }) => severity)).toEqual(["error", "error", "warning"]);
    expect(text).toMatch(/error Topic "ordres" does not exist.*Did you mean "orders"\?/);
    expect(text).toContain('error "a b" is not a valid name');
    expect(text).toMatch(/warning Topic "payments" does not exist.*first producer would create it/);
    expect([site.cluster.topic("ordres"), site.cluster.topic("payments")])
      .toEqual([undefined, undefined]);
  }, { defaultConfigs: { "auto.create.topics.enable": "true" } });

  scenario("grade the partitions of a broker that is down", async (site) => {
    site.cluster.stop(3);
    const bootstrapServers = "broker-1:9092";
    const { text } = await check(site, { bootstrapServers });
    expect(text).toMatch(/error 1 partition has no leader: one-0 .*Start broker 3/);
    expect(text).toMatch(/error 1 partition has too few replicas in sync: two-0 .*It needs 2/);
    expect(text).toMatch(/warning 1 partition has a replica that is not in sync: three-0 /);
    expect((await check(site, { bootstrapServers, topics: ["other"] })).kinds).toEqual([]);
  }, {
    topics: [
      { name: "one", assignments: [[3]] },
      { name: "two", assignments: [[1, 3]], configs: MIN_2 },
      { name: "three", assignments: [[1, 2, 3]], configs: MIN_2 },
      { name: "other", assignments: [[1, 2]] },
    ],
  });

  for (
    const [release, kinds] of [[undefined, []], ["3.3.2", ["error under-replicated"]]] as const
  ) {
    scenario(
      `judge min.insync.replicas above the replicas on ${release ?? "4.4"}`,
      async (site) => {
        const result = await check(site, ORDERS);
        expect(result.kinds).toEqual(kinds);
        expect(result.text.match(/Add replicas|\blower/gi)).toEqual(
          release ? ["Add replicas"] : null,
        );
      },
      {
        ...release && runRelease(release),
        brokers: 1,
        topics: [{ name: "orders", configs: MIN_2 }],
      },
    );
  }

  scenario("claim no cause for an error that they do not know", async (site) => {
    site.fail("FindCoordinator", ErrorCode.INVALID_REQUEST);
    const errorCode = ErrorCode.LEADER_NOT_AVAILABLE;
    site.cluster.injectFault({ kind: "error", api: "Metadata", topic: "orders", errorCode });
    const { text, kinds } = await check(site, { ...ORDERS, groupId: "g" });
    expect(text).toMatch(/not checked .*INVALID_REQUEST[^]*not checked .*LEADER_NOT_AVAILABLE/);
    expect(kinds).toEqual(["error incomplete-check"]);
  });

  scenario("show the limits of a topic", async (site) => {
    const { text, kinds } = await check(site, { ...ORDERS, maxRequestSize: 2_001 });
    expect(text).toMatch(/passed .*up to 2,000 bytes.*rejects records without a key/);
    expect(kinds).toEqual(["warning message-too-large"]);
    expect((await check(site, { ...ORDERS, maxRequestSize: 2_000 })).kinds).toEqual([]);
  }, {
    topics: [{
      name: "orders",
      configs: { "max.message.bytes": "2000", "cleanup.policy": "compact" },
    }],
  });

  for (
    const [operations, groupId, severity] of [
      [[], undefined, "error"],
      [["DESCRIBE"], undefined, "error"],
      [["READ"], undefined, "warning"],
      [["WRITE"], undefined, "info"],
      [["WRITE"], "g", "error"],
      [["READ"], "g", undefined],
    ] as const
  ) {
    const client = groupId ? "a consumer" : "any client";
    scenario(`give ${severity} for ${client} with [${operations}]`, async (site) => {
      allowOnly(site.cluster, "TOPIC", "orders", ...operations);
      const { findings, text } = await check(site, { ...ORDERS, ...groupId && { groupId } });
      expect(findings.find(({ kind }) => kind === "authorization-failure")?.severity).toBe(
        severity,
      );
      expect(/not checked min.insync.replicas .* lacks the permission/.test(text)).toBe(
        !!operations[0],
      );
    }, OPEN_BY_DEFAULT);
  }

  scenario(
    "give an error if the settings are those of a producer that may not write",
    async (site) => {
      allowOnly(site.cluster, "TOPIC", "orders", "READ");
      expect((await check(site, { ...ORDERS, acks: 0 })).kinds).toEqual([
        "error authorization-failure",
      ]);
    },
    OPEN_BY_DEFAULT,
  );

  scenario("do not claim permissions that an old broker cannot report", async (site) => {
    const { text, kinds } = await check(site, ORDERS);
    expect([kinds, /not checked The permissions on topic "orders"/.test(text)]).toEqual([[], true]);
  }, runRelease("2.1.1"));

  scenario("do not believe permissions that a broker has left at 0", async (site) => {
    site.on(MetadataServer, (request, next) => {
      const response = next(request)!;
      const topics = response.topics.map((topic) => ({ ...topic, topicAuthorizedOperations: 0 }));
      return request.includeTopicAuthorizedOperations ? { ...response, topics } : response;
    });
    const { text, kinds } = await check(site, ORDERS);
    expect(kinds).toEqual([]);
    expect(text).toContain('not checked The permissions on topic "orders"');
  });

  scenario("name the producer of a transaction that stays open", async (site) => {
    const producer = await site.connectProducer({ transactionalId: "payments-1" });
    const transact = (durationMs: number) =>
      producer.transaction(async (transaction) => {
        await transaction.send({ topic: "orders", partition: 1, value: "a" });
        await site.sleep(durationMs);
      });
    const short = transact(3_000);
    await site.sleep(500);
    expect((await check(site, ORDERS)).text).toContain("passed No open transaction");
    await short;
    const long = transact(30_000);
    await site.sleep(500);
    const { text, kinds } = await check(site, ORDERS);
    expect(kinds).toEqual(["warning open-transaction"]);
    expect(text).toMatch(/of orders-1 .*not passed 2 for 11 s.*transactional.id "payments-1"/);
    await long;
  });

  scenario("find a long transaction behind one that ends", async (site) => {
    const transactions: Promise<unknown>[] = [];
    for (const [i, durationMs] of [5_000, 20_000].entries()) {
      const producer = await site.connectProducer({ transactionalId: `t-${i}` });
      transactions.push(producer.transaction(async (transaction) => {
        await transaction.send({ topic: "orders", partition: 1, value: "a" });
        await site.sleep(durationMs);
      }));
      await site.sleep(1_000);
    }
    expect((await check(site, ORDERS)).text).toMatch(/warning An open .*transactional.id "t-1"/);
    await Promise.all(transactions);
  });
});
