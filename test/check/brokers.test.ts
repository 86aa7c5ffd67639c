import { describe, expect, it } from "vitest";
import { ErrorCode, OptionsError } from "kafka-wire";
import { checkCluster } from "kafka-wire/check";
import { FakeCluster } from "kafka-wire/testing";
import { allowOnly, OPEN_BY_DEFAULT } from "../client/admin/grants.ts";
import { runRelease } from "../client/producer/fixtures.ts";
import { scenario } from "../support/kit.ts";
import { check } from "./run_check.ts";

const FIRST = { bootstrapServers: "broker-1:9092" };
const SASL = { sasl: { users: { alice: "alice-secret" } } };
const login = (password: string, mechanism: "PLAIN" | "SCRAM-SHA-256" = "PLAIN") =>
  ({ ...FIRST, tls: false, sasl: { mechanism, username: "alice", password } }) as const;

describe("checkCluster's bootstrap steps", () => {
  scenario("pass on a single broker, at once and in order", async (site) => {
    const seen: string[] = [];
    const { text, kinds, elapsedMs } = await check(site, { onStep: (it) => seen.push(it.result) });
    expect(text.split("\n")).toEqual([
      "passed broker-1 has a DNS entry",
      "passed broker-1:9092 accepts connections",
      "passed broker-1:9092 speaks Kafka's protocol with PLAINTEXT",
      `passed Cluster ${site.cluster.clusterId} has 1 broker`,
      "passed Broker 1 at broker-1:9092 responds, and confirms its ID",
      "passed Groups have a coordinator",
      "passed All 2 partitions have a leader, and every replica is in sync",
      expect.stringMatching(/^not checked Quotas: .* does not support DescribeClientQuotas/),
      "not checked Permissions and transactions: no topic was named",
      "not checked Members and lag: no group was named",
    ]);
    expect([kinds, seen.length]).toEqual([[], 10]);
    expect(elapsedMs).toBeLessThan(1_000);
  }, { brokers: 1 });

  for (
    const [mode, expected] of [
      ["down", /DNS entry\nerror broker-1:9092 refuses connections/],
      ["blackHole", /DNS entry\nerror broker-1:9092 cannot be reached/],
      ["silent", /accepts connections\nerror .* but does not respond/],
      [
        "hangUp",
        /accepts connections\nerror .* does not respond like a Kafka broker.*older than Kafka 0.10/,
      ],
    ] as const
  ) {
    scenario(`stop at a server that is ${mode}`, async (site) => {
      const { text } = await check(site, FIRST, (it) => it.listener("broker-1:9092").mode = mode);
      expect(text).toMatch(expected);
      expect(text).toMatch(/\nnot checked Brokers, topics, quotas and groups: [^\n]*$/);
    });
  }

  for (const [part, rest] of [["header", []], ["body", [0]]] as const) {
    const bytes = Uint8Array.of(0, 0, 0, 4 + rest.length, 0, 0, 0, 1, ...rest);
    for (const nodeId of [1, 2]) {
      scenario(
        `name the version of Metadata if broker ${nodeId} cuts its ${part}`,
        async (site) => {
          site.cluster.broker(nodeId).injectFault({ kind: "garbage", api: "Metadata", bytes });
          const { text, kinds } = await check(site, FIRST);
          expect(kinds).toContain("error malformed-message");
          expect(text).toMatch(
            /cannot be decoded \|.*Metadata\w* v(ersion )?\d+.*max.api.versions/,
          );
        },
      );
    }
  }

  scenario("send the brokers no ApiVersions that the first has ruled out", async (site) => {
    const { kinds } = await check(site, FIRST);
    const versions = site.cluster.brokers.flatMap(({ requests }) => requests)
      .flatMap(({ apiName, apiVersion }) => apiName === "ApiVersions" ? apiVersion : []);
    expect([kinds, Math.max(...versions)]).toEqual([[], 4]);
  }, { versions: { ApiVersions: { min: 0, max: 4 } } });

  scenario("stop at a name that does not resolve", async (site) => {
    const { text } = await check(site, FIRST, ({ dns }) => dns.set("broker-1", null));
    expect(text).toMatch(/^error broker-1:9092 has no DNS entry here \| Cannot resolve/);
  });

  scenario("do not take a later malformed header for a broker that has stopped", async (site) => {
    const bytes = Uint8Array.of(0, 0, 0, 4, 0, 0, 0, 3);
    site.cluster.injectFault({ kind: "garbage", api: "FindCoordinator", bytes });
    const { text, kinds } = await check(site, FIRST);
    expect(text).toContain("invalid response to FindCoordinator version");
    expect(kinds).not.toContain("error unresponsive-broker");
  }, { brokers: 1 });

  scenario("only warn of a server that is down if another works", async (site) => {
    const bootstrapServers = "old:9092,broker-2:9092";
    const result = await check(site, { bootstrapServers, topics: ["orders"] }, (network) => {
      network.listener("old:9092").mode = "blackHole";
    });
    expect(result.kinds).toEqual(["warning unreachable-bootstrap-server"]);
    expect(result.text).toContain("passed No open transaction");
  });

  scenario("find servers of different clusters", async (site) => {
    const other = new FakeCluster({
      brokers: [{ host: "other" }],
      clusterId: "c2\x1b[2J",
      clock: site.clock,
    });
    const bootstrapServers = "broker-1:9092,other:9092";
    const { kinds, text } = await check(site, { bootstrapServers }, (it) => {
      it.listener("other:9092").broker = other.broker(1);
    });
    expect(kinds).toEqual(["error mixed-clusters"]);
    expect(text).not.toContain("\x1b");
  });

  scenario("name the login that a listener expects, and no password", async (site) => {
    expect((await check(site, FIRST)).text).toMatch(
      /expects SASL_PLAINTEXT, but the client uses PLAINTEXT.*\(PLAIN, SCRAM-SHA/,
    );
    const { text } = await check(site, login("wrong-secret"));
    expect(text).toMatch(/with SASL_PLAINTEXT\nerror The login at broker-1:9092 has failed/);
    expect(text).not.toContain("-secret");
    expect((await check(site, login("alice-secret"))).kinds).toEqual([]);
  }, SASL);

  scenario("name a mechanism that the listener lacks", async (site) => {
    expect((await check(site, login("x"))).text).toMatch(/another SASL mechanism.*: GSSAPI/);
  }, { sasl: { mechanisms: { GSSAPI: () => () => ({ error: "no" }) } } });

  scenario("find a listener without SASL, and a controller's", async (site) => {
    expect((await check(site, login("x"))).text)
      .toContain("expects PLAINTEXT, but the client uses SASL_PLAINTEXT");
    const { text } = await check(site, { bootstrapServers: "other:9093" }, (network) => {
      network.listener("other:9093").broker = site.cluster.controller;
    });
    expect(text).toContain("is the listener of a KRaft controller");
  });

  it("reject an invalid option", async () => {
    const options = { bootstrapServers: "a:1", topic: "orders" };
    expect(await checkCluster(options).catch((error) => error)).toBeInstanceOf(OptionsError);
  });
});

describe("checkCluster's broker steps", () => {
  const KAFKA = { advertised: { host: "kafka", port: 9092 } };

  for (const [name, options] of [["Kafka 4", {}], ["Kafka 2.1", runRelease("2.1.1")]] as const) {
    scenario(`give a redirect rule that works on ${name}`, async (site) => {
      const hide = ({ dns }: { dns: Map<string, unknown> }) => dns.set("kafka", null);
      const bootstrapServers = "broker-1:9092,broker-2:9092";
      const { findings, kinds, text } = await check(site, { bootstrapServers }, hide);
      expect(kinds).toEqual(["error unreachable-advertised-listener"]);
      expect(text).toContain("Broker 2 advertises kafka:9092, but that address has no DNS entry");
      expect(text).toContain("Change kafka:9092 to broker-2:9092 in the advertised.listeners");
      const redirector = /--redirect "(.*)"$/.exec(findings[0]!.command!)![1]!;
      expect(text).toContain(`broker.redirector to "${redirector}"`);
      expect((await check(site, { bootstrapServers, redirector }, hide)).kinds).toEqual([]);
    }, { ...options, brokers: [{}, KAFKA] });

    scenario(`find an address that leads to another broker on ${name}`, async (site) => {
      const { text } = await check(site, FIRST);
      expect(text).toMatch(/error Broker 2 advertises broker-1:9092, but that address leads to/);
      expect(text).toContain('"node:2 => HOST:PORT" with the broker\'s real address');
    }, { ...options, brokers: [{}, { advertised: { host: "broker-1", port: 9092 } }] });
  }

  scenario("ask to check a redirect rule that has matched, instead of giving one", async (site) => {
    const hide = ({ dns }: { dns: Map<string, unknown> }) => dns.set("typo", null);
    const { text } = await check(site, { ...FIRST, redirector: "kafka => typo" }, hide);
    expect(text).toContain("advertises kafka:9092, but that address is redirected to a target");
    expect(text).toContain("Check the redirect rule");
    expect(text).not.toContain("broker.redirector");
  }, { brokers: [{}, KAFKA] });

  for (
    const [mode, expected] of [
      ["down", /^error alias:9092 is redirected to a target that cannot be reached/],
      ["silent", /accepts connections\nerror .* but does not respond/],
    ] as const
  ) {
    scenario(`blame a redirect only if its target is unreachable: ${mode}`, async (site) => {
      const options = { bootstrapServers: "alias:9092", redirector: "alias => broker-1" };
      const { text } = await check(site, options, (it) => it.listener("broker-1:9092").mode = mode);
      expect(text).toMatch(expected);
    });
  }

  scenario("give one workaround for all brokers that need one", async (site) => {
    const hide = ({ dns }: { dns: Map<string, unknown> }) => dns.set("kafka", null);
    const bootstrapServers = "broker-1:9092,broker-2:9092";
    const { findings, text } = await check(site, { bootstrapServers }, hide);
    const redirector = "kafka:9092 => broker-1:9092; kafka:9093 => broker-2:9092";
    expect(findings.map(({ command }) => command?.split('"')[1])).toEqual([redirector, redirector]);
    expect(text).toContain(`broker.redirector to "${redirector}"`);
    expect((await check(site, { bootstrapServers, redirector }, hide)).kinds).toEqual([]);
  }, { brokers: [KAFKA, { advertised: { host: "kafka", port: 9093 } }] });

  scenario("find an old broker of another cluster that has the same node ID", async (site) => {
    const other = new FakeCluster({
      ...runRelease("3.3.2"),
      brokers: 2,
      clusterId: "c2\x1b[2J",
      clock: site.clock,
    });
    const { text } = await check(site, FIRST, (network) => {
      network.listener("broker-2:9092").broker = other.broker(2);
    });
    expect(text).toMatch(/error Broker 2 .* leads to another broker .*in cluster c2/);
  }, runRelease("3.3.2"));

  scenario("find a shared address even if no broker confirms its ID", async (site) => {
    allowOnly(site.cluster, "CLUSTER", "kafka-cluster");
    expect((await check(site, FIRST)).text).toMatch(/error .*advertises broker-1:9092, but/);
  }, {
    ...runRelease("3.3.2"),
    ...OPEN_BY_DEFAULT,
    brokers: [{}, { advertised: { host: "broker-1", port: 9092 } }],
  });

  scenario("put nothing that a broker advertises into a command or a terminal", async (site) => {
    const { findings, text } = await check(site, FIRST);
    expect([findings.length, findings[0]!.command]).toEqual([1, undefined]);
    expect(text).not.toContain("\x1b");
  }, { brokers: [{}, { advertised: { host: "a'; rm x \x1b[2J", port: 1 } }] });

  scenario("check what they can although a broker is frozen", async (site) => {
    site.cluster.setCoordinator("g", 1);
    const { text } = await check(site, { topics: ["orders"], groupId: "g" }, (network) => {
      network.listener("broker-2:9092").mode = "silent";
    });
    expect(text).toMatch(/error Broker 2 advertises broker-2:9092, but .* does not respond/);
    expect(text).toContain('passed Topic "orders" has 2 partitions');
    expect(text).toMatch(/not checked .*orders-1/);
  }, { topics: [{ name: "orders", assignments: [[1], [2]] }] });

  scenario("end in time if every broker falls silent after the first response", async (site) => {
    const { text } = await check(site, { topics: ["orders"], groupId: "g" }, (network) => {
      network.onRequest = ({ apiName }) => {
        if (apiName === "DescribeConfigs") site.cluster.injectFault({ kind: "silence", times: 99 });
      };
    });
    expect(text).toMatch(/error .*stopped responding/);
    expect(text).not.toMatch(/passed .*(coordinat|orders)/);
  });
});

describe("checkCluster's coordinator steps", () => {
  const UNAVAILABLE = ErrorCode.COORDINATOR_NOT_AVAILABLE;

  scenario("wait for a new cluster to create the topic for offsets", async (site) => {
    site.fail("FindCoordinator", UNAVAILABLE, { times: 4 });
    expect((await check(site)).kinds).toEqual([]);
  }, { brokers: 1, defaultConfigs: { "offsets.topic.replication.factor": "1" } });

  scenario("name a replication factor that exceeds the brokers", async (site) => {
    site.fail("FindCoordinator", UNAVAILABLE, { times: Infinity });
    const { text, kinds } = await check(site, { groupId: "g", transactionalId: "t" });
    expect(kinds).toEqual(["error no-coordinator", "error no-coordinator"]);
    expect(text).toContain("offsets.topic.replication.factor is 3 and the cluster has 1 live");
    expect(text).toContain('no coordinator for transactional ID "t"');
  }, { brokers: 1, defaultConfigs: { "offsets.topic.replication.factor": "3" } });

  scenario("do not pass the permission to write with a transactional ID", async (site) => {
    allowOnly(site.cluster, "TRANSACTIONAL_ID", "t", "DESCRIBE");
    const { text, kinds } = await check(site, { transactionalId: "t" });
    expect(text).toContain('not checked The permission to write with transactional ID "t"');
    expect(kinds).toEqual([]);
  }, OPEN_BY_DEFAULT);

  scenario("name a group or a transactional ID that is denied", async (site) => {
    allowOnly(site.cluster, "GROUP", "*");
    allowOnly(site.cluster, "TRANSACTIONAL_ID", "t");
    const { text } = await check(site, { groupId: "g", transactionalId: "t" });
    expect(text).toContain('error This user may not use group "g"');
    expect(text).toContain('error This user may not use transactional ID "t"');
    expect((await check(site)).kinds).toEqual([]);
  }, OPEN_BY_DEFAULT);
});
