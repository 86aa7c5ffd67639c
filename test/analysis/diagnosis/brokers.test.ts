import { describe, expect, it } from "vitest";
import { connectCluster, explainRedirect, Metadata, parseRedirector } from "kafka-wire";
import type { Finding } from "kafka-wire/analysis";
import { FakeBroker, memoryDial } from "kafka-wire/testing";
import { FLAG } from "../../support/capture_writer.ts";
import { BROKER, diagnose, every, listProblems, ONE, Scenario } from "./scenario.ts";

const NAMES = { 1: "kafka-1:9092", 2: "kafka-2:9092", 3: "kafka-3:9092" };

function summarise(findings: readonly Finding[]): string[] {
  return findings.map(({ kind, title }) => `${kind}: ${title}`);
}

function readRule({ advice, command = "" }: Finding): string {
  return /node:\d+ => [^"\s]+/.exec(advice + command)![0];
}

describe("unreachable-advertised-listener", () => {
  it("suggests a redirect rule with which a client reaches the broker", async () => {
    const scenario = new Scenario();
    scenario.connect(0, "127.0.0.1:19092", { software: "kafka-wire" }).metadata(0.1, {
      brokers: { 1: "172.17.0.2:9092" },
    });
    scenario.addUnansweredAttempt(0.2, "172.17.0.2:9092");
    const [finding] = await scenario.lastUntil(5).findProblems();
    expect(finding!.title).toBe("Broker 1 advertises 172.17.0.2:9092, which clients cannot reach");
    expect(finding!.advice).toContain("broker.redirector");

    const dial = memoryDial(new FakeBroker({ nodeId: 1, host: "172.17.0.2", port: 9092 }));
    const client = await connectCluster({
      dialer: (target, ...rest) => {
        if (target.host !== "127.0.0.1" || target.port !== 19_092) throw new Error("Unreachable");
        return dial({ ...target, host: "172.17.0.2", port: 9092 }, ...rest);
      },
      bootstrapServers: "127.0.0.1:19092",
      redirector: parseRedirector(readRule(finding!)),
    });
    const { brokers } = await client.call(Metadata, { topics: [] }, { route: { node: 1 } });
    await client.close();
    expect(brokers[0]!.host).toBe("172.17.0.2");
  });

  it("writes a valid rule for any advertised host", async () => {
    const hosts = [
      "kafka",
      "fd00:0:0:0:0:0:0:2",
      "0.0.0.0",
      "node",
      "123456",
      "a; * => evil",
      "\n",
    ];
    for (const host of hosts) {
      const scenario = new Scenario();
      const link = scenario.connect(0, "[fd00::1]:19092");
      for (const time of every(1, 4, 1)) link.metadata(time, { brokers: { 1: `${host}:9092` } });
      const [finding] = (await diagnose(scenario.toFile())).read();
      const rules = parseRedirector(readRule(finding!));
      expect(explainRedirect(rules, { host, port: 9092, nodeId: 1 }).targets, host)
        .toMatchObject([{ host: "fd00::1", port: 19_092 }]);
    }
  });

  it("attributes failed attempts to the host name of the broker that the client needs", async () => {
    const scenario = new Scenario();
    scenario.connect(0, "10.0.0.1:9092").metadata(0.1, { brokers: NAMES, leaders: [1, 3] })
      .produce(0.2);
    for (const time of every(1, 3, 0.3)) scenario.addRefusedAttempt(time, "10.0.0.3:9092");
    const findings = await scenario.findProblems();
    expect(findings).toMatchObject([{
      title: expect.stringContaining("3 advertises kafka-3:9092"),
    }]);
    expect(findings[0]!.detail).toContain("only the port links them");
    expect(findings[0]!.command).toBe("kafka-wire check --bootstrap-server 10.0.0.1:9092");
  });

  it("accepts a name that leads to the broker, also through a forwarded port", async () => {
    for (const advertised of ["kafka:9092", "localhost:29092", "203.0.113.1:9092"]) {
      const scenario = new Scenario();
      const link = scenario.connect(0, "10.0.0.1:9092");
      for (const time of every(1, 4, 1)) link.metadata(time, { brokers: { 1: advertised } });
      link.produce(5);
      expect(await scenario.lastUntil(20).findProblems()).toEqual([]);
    }
  });

  it("accepts an idle client, a monitoring tool and a capture of one broker", async () => {
    const idle = new Scenario();
    idle.connect(0, "10.0.0.1:9092").metadata(0.1, { brokers: { 1: "kafka:9092" } });
    idle.connect(0.2, "10.0.0.1:9092");
    const monitor = new Scenario();
    const link = monitor.connect(0, "10.0.0.1:9092");
    for (const time of every(1, 9, 1)) link.metadata(time, { brokers: NAMES, isProducer: false });
    const oneBroker = new Scenario();
    oneBroker.connect(0, "10.0.0.1:9092")
      .metadata(0.1, { brokers: { ...ONE.brokers, 2: "10.0.0.2:9092" }, leaders: [2] });
    for (const scenario of [idle, monitor, oneBroker]) {
      expect(await scenario.lastUntil(20).findProblems()).toEqual([]);
    }
  });

  it("accepts a client that tries IPv6 before IPv4", async () => {
    for (
      const [name, v6, v4] of [["localhost", "[::1]", "127.0.0.1"], ["k", "[fd00::1]", "10.0.0.1"]]
    ) {
      const scenario = new Scenario();
      for (const time of every(1, 4)) {
        scenario.addRefusedAttempt(time, `${v6}:9092`);
        scenario.connect(time + 0.1, `${v4}:9092`)
          .metadata(time + 0.2, { brokers: { 1: `${name}:9092` } }).produce(time + 0.3);
      }
      expect(await scenario.findProblems()).toEqual([]);
    }
  });
});

describe("broker-down", () => {
  /** Two brokers with host names. The second one stops responding at 2 s. */
  function stageOutage() {
    const scenario = new Scenario();
    const state = { brokers: NAMES, leaders: [1, 2], replicas: [1, 2] };
    const first = scenario.connect(0, "[fd00::1]:9092").metadata(0.1, state).produce(0.2);
    const second = scenario.connect(0.3, "[fd00::2]:9092").produce(1, { partition: 1 });
    first.produce(2, { latency: 9 })
      .metadata(11.1, { brokers: { 1: NAMES[1], 3: NAMES[3] }, leaders: [1, 1] });
    return { scenario: scenario.lastUntil(15), second };
  }

  it("names a black-holed broker and its leaders, and does not blame the waiting one", async () => {
    const { scenario, second } = stageOutage();
    second.produce(2, { partition: 1, latency: Infinity }).close(7, "client");
    scenario.addUnansweredAttempt(7.1, "[fd00::2]:9092");
    const findings = await scenario.findProblems();
    expect(summarise(findings)).toEqual([
      "broker-down: Broker 2 at [fd00::2]:9092 went down",
    ]);
    expect(findings[0]!.detail).toContain("Leadership moved: orders-1 to broker 1.");
  });

  it("reports a broker that leaves the metadata although no client dials it again", async () => {
    const { scenario, second } = stageOutage();
    second.close(2, "server");
    expect(await scenario.findProblems()).toMatchObject([{ kind: "broker-down" }]);
  });

  it("reports a frozen broker as unresponsive even after it has been fenced", async () => {
    const { scenario, second } = stageOutage();
    second.produce(2, { partition: 1, latency: Infinity });
    expect(summarise(await scenario.findProblems()))
      .toContainEqual(expect.stringMatching(/^unresponsive-broker: Broker 2 /));
  });

  it("recognises a forwarded port whose broker has stopped", async () => {
    const scenario = new Scenario();
    scenario.connect(0, "10.0.0.1:9092").metadata(0.1, ONE).close(1, "server");
    for (const time of every(1, 3, 2)) {
      scenario.connect(time, "10.0.0.1:9092", { handshake: false })
        .call(time, "ApiVersions", 0, {}).close(time + 0.01, "server");
    }
    expect(await scenario.findProblems()).toMatchObject([{
      advice: expect.stringContaining("forwarded port"),
    }]);
  });

  it("recognises a broker that died just before the capture by its removal", async () => {
    const scenario = new Scenario();
    scenario.connect(0, "10.0.0.1:9092")
      .metadata(0.1, { brokers: { ...ONE.brokers, 2: "10.0.0.2:9092" }, leaders: [2] })
      .metadata(6, ONE);
    scenario.addRefusedAttempt(1, "10.0.0.2:9092");
    expect(summarise(await scenario.findProblems()))
      .toEqual(["broker-down: Broker 2 at 10.0.0.2:9092 is down"]);
  });

  it("does not take a lone SYN for an outage, because the rest may not have been captured", async () => {
    const findAfter = (...attempts: [time: number, delays: number[]][]) => {
      const scenario = new Scenario();
      scenario.bootstrap().produce(1).close(2, "client");
      for (const [time, delays] of attempts) scenario.addUnansweredAttempt(time, BROKER, delays);
      return scenario.lastUntil(20).findProblems();
    };
    expect(await findAfter([5, []])).toEqual([]);
    expect(await findAfter([5, [1]])).toMatchObject([{ kind: "broker-down" }]);
    expect(await findAfter([5, []], [8, []])).toMatchObject([{ kind: "broker-down" }]);
  });

  it("reports a dead bootstrap server", async () => {
    const scenario = new Scenario();
    for (const time of every(1, 3)) scenario.addRefusedAttempt(time, "10.0.0.1:9092");
    expect(summarise(await scenario.findProblems()))
      .toEqual(["broker-down: The address 10.0.0.1:9092 refuses connections"]);
  });

  it("accepts early clients, idle connections that are closed, and other services", async () => {
    const scenario = new Scenario();
    for (const time of every(1, 4)) scenario.addRefusedAttempt(time, "10.0.0.1:9092");
    for (const time of every(1, 4)) scenario.addRefusedAttempt(time, "10.0.0.1:5432");
    scenario.connect(5, "10.0.0.1:9092").metadata(5.1, ONE).produce(6).close(300, "server");
    expect(await scenario.lastUntil(400).findProblems()).toEqual([]);
  });
});

describe("a bootstrap server that does not answer", () => {
  const DEAD = "10.0.0.3:9092";
  const SYNS = [1, 3, 7];

  /** At each of the times, a client tries `dead`. It connects to `broker` after `delay` seconds. */
  function stage(
    { dead = DEAD, broker = BROKER, times = [0], syns = SYNS, delay = 10, host = "" },
  ) {
    const scenario = new Scenario();
    for (const time of times) {
      scenario.addUnansweredAttempt(time, dead, syns);
      scenario.connect(time + delay, broker, { host })
        .metadata(time + delay + 0.1, { brokers: { 1: broker } }).produce(time + delay + 0.2);
    }
    return scenario.lastUntil(times.at(-1)! + delay + 20);
  }

  for (const [port, brokerPort] of [[9_092, 9_092], [31_234, 31_234], [9_092, 31_234]]) {
    it(`is named after one attempt on port ${port}, if the broker has port ${brokerPort}`, async () => {
      const scenario = stage({ dead: `10.0.0.3:${port}`, broker: `10.0.0.1:${brokerPort}` });
      expect(await scenario.findProblems()).toMatchObject([{
        kind: "broker-down",
        severity: "warning",
        title: `Bootstrap server 10.0.0.3:${port} does not answer`,
        detail: expect.stringMatching(/^1 connection attempt .* at least 7\.0 s/),
      }]);
    });
  }

  it("has advice that names bootstrap.servers and the connect timeout", async () => {
    const [finding] = await stage({}).findProblems();
    expect(finding!.advice).toMatch(/bootstrap\.servers.*socket\.connection\.setup\.timeout/);
  });

  it("costs the sum of the times from each attempt's first SYN to its last", async () => {
    const scenario = stage({ times: [0, 30, 60] });
    scenario.addUnansweredAttempt(2, DEAD, [1]);
    scenario.addUnansweredAttempt(40, DEAD, []);
    expect(await scenario.findProblems()).toMatchObject([{
      detail: expect.stringMatching(/^5 connection attempts .* at least 22\.0 s/),
    }]);
  });

  const NAMED = {
    "after one retransmission": { syns: [1] },
    "if the client connects to another broker at once": { delay: 0.25 },
    "if only another host reaches a broker": { host: "10.0.0.50" },
  };
  for (const [name, options] of Object.entries(NAMED)) {
    it(`is named ${name}`, async () => {
      expect(summarise(await stage(options).findProblems()))
        .toEqual([`broker-down: Bootstrap server ${DEAD} does not answer`]);
    });
  }

  for (const [dead, working] of [["kafka-3", "kafka-1"], ["10.0.0.3", "10.0.0.1"]]) {
    it(`is not reported as well if the cluster advertises it as ${dead}`, async () => {
      const scenario = stage({ times: [1] });
      const brokers = { 1: `${working}:9092`, 3: `${dead}:9092` };
      scenario.bootstrap({ brokers, leaders: [1, 3] }).produce(0.2).metadata(30, { brokers });
      expect(summarise(await scenario.findProblems()).join()).not.toContain("Bootstrap server");
    });
  }

  const HARMLESS = {
    "another service": { dead: "10.0.0.3:5432", times: [0, 30, 60] },
    "another service on a port near Kafka's": { dead: "10.0.0.3:9093" },
    "HTTPS beside a broker on port 443": { dead: "10.0.0.3:443", broker: "10.0.0.1:443" },
    "connections of which only the SYN was captured": { syns: [], times: [0, 30, 60] },
    "a parallel attempt that is cancelled": { syns: [0.3], delay: 0.25 },
    "Happy Eyeballs": { dead: "[fd00::1]:9092", syns: [], delay: 0.25, times: every(1, 4) },
  };
  for (const [name, options] of Object.entries(HARMLESS)) {
    it(`is not inferred from ${name}`, async () => {
      expect(await stage(options).findProblems()).toEqual([]);
    });
  }

  it("is not inferred from a capture of one direction, or one that ends after a SYN", async () => {
    const scenario = stage({ times: [0, 30] });
    expect(await scenario.findProblems(({ from }) => from === "server")).toEqual([]);
    const healthy = new Scenario();
    healthy.bootstrap().produce(1);
    healthy.connect(2, DEAD).ping(3);
    healthy.connect(12, BROKER).ping(13);
    expect(await healthy.findProblems(({ from }) => from === "client")).toEqual([]);
    expect(await healthy.findProblems(({ time, flags }) => time < 2 || flags === FLAG.syn))
      .toEqual([]);
  });
});

describe("unresponsive-broker", () => {
  it("counts a long poll only from the end of its wait", async () => {
    const scenario = new Scenario();
    scenario.connect(0, "10.0.0.1:9092").metadata(0.1, ONE).fetch(1, 10_000, 15);
    expect(await scenario.findProblems())
      .toMatchObject([{ kind: "unresponsive-broker", start: 11, end: 16 }]);
  });

  it("reports a broker that is frozen for the whole capture", async () => {
    const scenario = new Scenario();
    for (const time of every(2, 3)) {
      scenario.connect(time, "10.0.0.1:9092", { handshake: false })
        .call(time, "ApiVersions", 0, {}).close(time + 2, "client");
    }
    expect(summarise(await scenario.findProblems()))
      .toEqual(["unresponsive-broker: Broker 10.0.0.1:9092 did not respond for 6.0 s"]);
  });

  it("accepts long polls and the requests that are queued behind them", async () => {
    const scenario = new Scenario();
    const member = { groupId: "g", memberId: "m", generationId: 1 };
    scenario.connect(0, "10.0.0.1:9092").fetch(1, 20_000)
      .call(2, "Metadata", 1, { topics: [] }, { brokers: [], topics: [] }, 19.01)
      .call(22, "SyncGroup", 1, { ...member, assignments: [] })
      .call(23, "Heartbeat", 1, member);
    expect(await scenario.lastUntil(60).findProblems()).toMatchObject([{ kind: "slow-rebalance" }]);
  });

  it("attributes the delay of a throttled client to its quota", async () => {
    const scenario = new Scenario();
    scenario.connect(0, "10.0.0.1:9092").metadata(0.1, ONE)
      .produce(1, { throttleTimeMs: 8_000 }).produce(1.1, { latency: 8 });
    expect(summarise(await scenario.findProblems()))
      .toEqual(['throttled: Client "app" lost 8.0 s to a quota']);
  });

  it("does not wait for a lost response while the broker serves others and then idles", async () => {
    const scenario = new Scenario();
    scenario.bootstrap().ping(1).lose(1);
    scenario.bootstrap().ping(1.5).ping(2.2).ping(2.9).ping(3.6);
    expect(await scenario.lastUntil(30).findProblems()).toEqual([]);
  });

  it("does not rely on one missing response at the end, if the capture lacks packets", async () => {
    const scenario = new Scenario();
    scenario.lastUntil(30).bootstrap().ping(2).lose(1);
    expect(await scenario.findProblems()).toMatchObject([{ kind: "unresponsive-broker" }]);
    expect(await scenario.addLoss(1).findProblems()).toEqual([]);
  });

  it("does not mistake packets that were not captured for silence", async () => {
    const scenario = new Scenario();
    const links = every(0, 3).map(() => scenario.connect(0, "10.0.0.1:9092"));
    for (const time of every(0.6, 30, 1)) links[0]!.fetch(time, 500);
    for (const time of every(0.6, 10, 1.2)) links[1]!.fetch(time, 500);
    for (const time of every(0.6, 10, 1.2)) links[2]!.fetch(time, 500);
    links[1]!.close(8, "client");
    links[2]!.close(15, "client");
    expect(await scenario.findProblems(({ time }) => time < 5 || time > 12)).toEqual([]);
    const requestsOnly = await diagnose(scenario.toFile(({ from }) => from === "client"));
    expect(listProblems(requestsOnly)).toEqual([]);
    expect(requestsOnly.examined.checked).toEqual([]);
  });
});
