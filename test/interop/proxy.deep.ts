// Runs unmodified clients through `kafka-wire proxy`, in front of real brokers. The tests of each
// `describe` are the steps of one run.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import { type ClusterClient, connectBroker, connectCluster } from "../../mod.ts";
import { webSocketDialer } from "../../codec/client/mod.ts";
import { elapsedMs } from "../../codec/capture/time.ts";
import { ElectLeaders, Fetch, Metadata, Produce } from "../../codec/protocol/catalog/mod.ts";
import { encodeBatch } from "../../codec/protocol/records/mod.ts";
import { Program } from "../support/program.ts";
import { Broker, Cluster, CLUSTER_ID } from "./broker.ts";
import { java, kafkajs, kafkaWire, kcat, type Target } from "./clients.ts";
import { eventually } from "../support/eventually.ts";
import { Application, createTopics, TIMEOUT_MS } from "./proxy/applications.ts";
import {
  parseRequestLog,
  ProxyProcess,
  startCommand,
  waitUntilListening,
} from "./proxy/proxy_process.ts";

const CLIENTS = [java("consumer"), kcat, kafkajs, kafkaWire("consumer")];
/** The client ID of the test's own requests, which do not go through the proxy. */
const ADMIN = "admin";
const SESSION_MS = 4_000;

const [cluster, broker] = await Promise.all([
  Cluster.start({
    KAFKA_HOST: "kafka.invalid",
    KAFKA_JVM_ARGS: `-Djdk.net.hosts.file=${resolve("test/interop/proxy/hosts")}`,
    KAFKA_EXTRA: "auto.leader.rebalance.enable=false",
    KAFKA_REQUEST_LOG: "1",
  }),
  Broker.start({ KAFKA_EXTRA: `connections.max.reauth.ms=${SESSION_MS}`, KAFKA_REQUEST_LOG: "1" }),
]);

/** Starts an application for each client. Their topics are named after `prefix`. */
async function startApplications(
  admin: ClusterClient,
  prefix: string,
  target: Omit<Target, "topic">,
): Promise<Application[]> {
  const topics = CLIENTS.map(({ consumerId }) => `${prefix}-${consumerId}`);
  await createTopics(admin, topics, admin.view().nodes.length);
  return CLIENTS.map((client, i) => new Application(client, { ...target, topic: topics[i]! }));
}

/** Checks that a client's request reached a broker only on a connection that a proxy recorded. */
async function expectNoDirectRequests(log: string, ...proxies: readonly ProxyProcess[]) {
  const connections = await Promise.all(proxies.map((proxy) => proxy.readConnections()));
  const recorded = new Set(connections.flat().map(({ ports }) => ports));
  const requests = parseRequestLog(log);
  const listClientIds = (isRecorded: boolean) => [
    ...new Set(
      requests.filter((it) => recorded.has(it.ports) === isRecorded).map((it) => it.clientId),
    ),
  ];
  expect(listClientIds(true)).toEqual(expect.arrayContaining(CLIENTS.map((it) => it.consumerId)));
  const ofNodes = /^(\d|(raft|AddPartitionsManager)-client-\d|broker-\d-.*)$/;
  expect(listClientIds(false).filter((id) => !ofNodes.test(id))).toEqual([ADMIN]);
}

describe("through the proxy on Node, to three brokers whose name does not resolve,", () => {
  const redirector = "kafka.invalid => 127.0.0.1";
  let admin: ClusterClient;
  let proxy: ProxyProcess;
  let applications: Application[];
  /** The log of node 1 before its restart. */
  let earlierLog = "";

  const exchange = (prefix: string) => Promise.all(applications.map((it) => it.exchange(prefix)));
  const listPartitions = async () =>
    (await admin.call(Metadata, { topics: null })).topics.flatMap(({ partitions }) => partitions);

  it("each client produces, consumes in a group and commits a transaction", async () => {
    const servers = cluster.ports.map((port) => `kafka.invalid:${port}`).join();
    admin = await connectCluster({ bootstrapServers: servers, redirector, clientId: ADMIN });
    const args = ["--bootstrap-server", servers, "--redirect", redirector];
    proxy = await ProxyProcess.start("Node", join(cluster.directory, "proxy.pcapng"), ...args);
    applications = await startApplications(admin, "redirected", proxy);
    await exchange("first");
    await Promise.all(applications.map((it) => it.runTransaction()));
    expect(proxy.program.stderr).toMatch(/^Forwarding to .*\n$/);
  });

  it("each client continues while a broker is down, and after its restart", async () => {
    await cluster.shutDown(1);
    earlierLog = cluster.readOutput(1);
    await Promise.all([exchange("down"), cluster.restart(1)]);
    await eventually(async () => {
      for (const { isrNodes } of await listPartitions()) expect(isrNodes).toHaveLength(3);
    }, TIMEOUT_MS);
    await exchange("restarted");
  });

  it("each client follows the leaders back to that broker", async () => {
    await eventually(async () => {
      const request = { topicPartitions: null, timeoutMs: 30_000 };
      await admin.call(ElectLeaders, request, { route: "controller" });
      for (const it of await listPartitions()) expect(it.leaderId).toBe(it.replicaNodes[0]);
    }, TIMEOUT_MS);
    await exchange("moved");
    const responses = (await proxy.readConnections()).flatMap(({ messages }) => messages);
    expect(responses.some(({ message }) => Object(message).nodeEndpoints?.length > 0)).toBe(true);
  });

  it("a former leader reports the proxy's address for the new one (KIP-951)", async () => {
    const client = await connectCluster({ bootstrapServers: proxy.bootstrapServers });
    const name = applications[0]!.target.topic;
    await eventually(async () => {
      const { brokers, topics: [topic] } = await client.call(Metadata, { topics: [{ name }] });
      const { topicId, partitions } = topic!;
      const { partitionIndex: index } = partitions.find(({ leaderId }) => leaderId === 1)!;
      const options = { route: { node: 2 } };
      const partitionData = [{
        index,
        records: await encodeBatch({ records: [{ timestamp: 0n }] }),
      }];
      // A follower would serve this, but for the old epoch.
      const fetched = [{
        partition: index,
        currentLeaderEpoch: 0,
        fetchOffset: 0n,
        partitionMaxBytes: 1,
      }];
      const responses = await Promise.all([
        client.call(Produce, {
          acks: -1,
          timeoutMs: 1_000,
          topicData: [{ topicId, partitionData }],
        }, options),
        client.call(Fetch, {
          maxWaitMs: 0,
          minBytes: 0,
          topics: [{ topicId, partitions: fetched }],
        }, options),
      ]);
      const { port } = brokers.find(({ nodeId }) => nodeId === 1)!;
      expect(cluster.ports).not.toContain(port);
      for (const { nodeEndpoints } of responses) {
        expect(nodeEndpoints).toMatchObject([{ nodeId: 1, host: "127.0.0.1", port }]);
      }
    }).finally(() => client.close());
  });

  it("no client has connected directly", async () => {
    await Promise.all(applications.map((it) => it.close()));
    const [diagnosis] = await Promise.all([proxy.stop(), admin.close()]);
    expect(diagnosis.join("\n")).not.toContain("unreachable-advertised-listener");
    const logs = [earlierLog, ...[1, 2, 3].map((node) => cluster.readOutput(node))];
    await expectNoDirectRequests(logs.join("\n"), proxy);
  });

  it("the cluster shuts down", async () => {
    await cluster.stop();
    expect(existsSync(cluster.directory)).toBe(false);
  });
});

describe("to a broker with TLS and SASL,", () => {
  const login = { username: "alice", password: "alice-secret" };
  let earlierLog = "";

  /** Writes a `client.properties` file, with a login if there is a mechanism. */
  function writeConfig(mechanism?: "PLAIN" | "SCRAM-SHA-512", password = login.password): string {
    const module = mechanism === "PLAIN" ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
    const path = join(broker.directory, `${mechanism}-${password}.properties`);
    const lines = [
      `security.protocol=${mechanism ? "SASL_SSL" : "SSL"}`,
      `ssl.truststore.location=${join(broker.directory, "tls", "trust.p12")}`,
      "ssl.truststore.password=changeit",
      ...!mechanism ? [] : [
        `sasl.mechanism=${mechanism}`,
        `sasl.jaas.config=org.apache.kafka.common.security.${module} required ` +
        `username="${login.username}" password="${password}";`,
      ],
    ];
    writeFileSync(path, lines.join("\n"));
    return path;
  }

  describe("through the proxy on Deno,", () => {
    /** The first one logs in itself, and the second passes logins through. */
    let proxies: [ProxyProcess, ProxyProcess];
    let applications: Application[];

    const exchange = (prefix: string) => Promise.all(applications.map((it) => it.exchange(prefix)));

    /** Returns the clients that have fetched on a connection whose first login had long expired. */
    async function listRenewedClients(proxy: ProxyProcess): Promise<Set<unknown>> {
      const fetches = (await proxy.readConnections()).flatMap(({ messages }) => {
        const firstLogin = messages.find(({ apiName }) => apiName === "SaslAuthenticate");
        const answered = new Set(messages.map(({ pairedWith }) => pairedWith));
        return messages.filter(({ id, apiName, direction, time }) =>
          apiName === "Fetch" && direction === "request" && answered.has(id) &&
          elapsedMs(firstLogin!.time!, time!) > 2 * SESSION_MS
        );
      });
      return new Set(fetches.map(({ header }) => header.clientId));
    }

    async function waitForRenewals(proxy: ProxyProcess, clients: typeof CLIENTS): Promise<void> {
      await eventually(async () => {
        await sleep(500);
        expect([...await listRenewedClients(proxy)])
          .toEqual(expect.arrayContaining(clients.map(({ consumerId }) => consumerId)));
      }, TIMEOUT_MS);
    }

    it("each client produces, consumes in a group and commits a transaction", async () => {
      // With PLAIN, the password itself is in the traffic.
      const start = (name: string, config: string) =>
        ProxyProcess.start(
          "Deno",
          join(broker.directory, `${name}.pcapng`),
          ...[
            "--bootstrap-server",
            `localhost:${broker.ports.saslSsl}`,
            "--command-config",
            config,
          ],
          ...["--log", "--details", "all", "--show-records"],
        );
      proxies = await Promise.all([
        start("own", writeConfig("PLAIN")),
        start("passed", writeConfig()),
      ]);
      const bootstrapServers = `127.0.0.1:${broker.port}`;
      const admin = await connectCluster({ bootstrapServers, clientId: ADMIN });
      applications = [
        ...await startApplications(admin, "own", proxies[0]),
        ...await startApplications(admin, "passed", { ...proxies[1], login }),
      ];
      await admin.close();
      await exchange("first");
      await Promise.all(applications.map((it) => it.runTransaction()));
      for (const { program } of proxies) expect(program.stderr).toMatch(/^Forwarding to .*\n$/);
    });

    it("each client keeps its connection while the proxy renews its own login", async () => {
      await waitForRenewals(proxies[0], CLIENTS);
    });

    // Before version 2.2, librdkafka cannot renew a login. It reconnects, as it does without a proxy.
    it("each client but kcat keeps its connection while it renews its login itself", async () => {
      await waitForRenewals(proxies[1], CLIENTS.filter((client) => client !== kcat));
      await exchange("renewed");
    });

    it("each client continues after a restart of the broker", async () => {
      // When its only broker restarts, a kafkajs consumer stalls or stops, even without a proxy.
      const starters = await Promise.all(
        applications.filter(({ client }) => client === kafkajs).map((it) => it.stopConsumer()),
      );
      await broker.shutDown();
      earlierLog = broker.readOutput();
      await broker.restart();
      for (const start of starters) start();
      await exchange("restarted");
      for (const { program } of proxies) {
        const attempts = program.lines.filter((line) => line.endsWith(" refused"));
        expect(new Set(attempts.map((line) => / ([\d.]+):\d+ → /.exec(line)![1])))
          .toEqual(new Set(["127.0.0.1"]));
      }
    });

    it("no client has connected directly", async () => {
      await Promise.all(applications.map((it) => it.close()));
      await Promise.all(proxies.map((proxy) => proxy.stop()));
      const log = earlierLog + broker.readOutput();
      await expectNoDirectRequests(log, ...proxies);
      // The clients have no TLS, so this is all that a direct connection would leave.
      expect(log).not.toContain("SSL handshake failed");
    });

    it("the log and the recording have the logins and the records, but no password", () => {
      for (const { program, file } of proxies) {
        for (
          const text of [program.lines.join("\n") + program.stderr, readFileSync(file, "latin1")]
        ) {
          const found = ["PLAIN", "restarted-29", login.password].map((it) => text.includes(it));
          expect(found).toEqual([true, true, false]);
        }
      }
    });
  });

  // A tcpdump capture of each incident has the same finding, where it is not encrypted.
  describe.concurrent("the proxy's diagnosis, and that of its recording, report", () => {
    const port = broker.ports.saslSsl;
    const cases = {
      "a wrong password": [
        'Client "kafka-wire" failed to authenticate with SASL PLAIN',
        "--command-config",
        writeConfig("PLAIN", "wrong-secret"),
      ],
      "a missing login": [
        `Protocol mismatch at broker 127.0.0.1:${port}: a client without SASL on a SASL port`,
        "--command-config",
        writeConfig(),
      ],
      "missing TLS": [
        `Protocol mismatch at broker 127.0.0.1:${port}: a plaintext client on a TLS port`,
      ],
    };
    for (const [incident, [title, ...args]] of Object.entries(cases)) {
      it(incident, async () => {
        const file = join(broker.directory, `${incident}.pcapng`);
        const proxy = await ProxyProcess.start(
          "Node",
          file,
          "--bootstrap-server",
          `127.0.0.1:${port}`,
          ...args,
        );
        const client = new Program("kcat", [
          "-b",
          proxy.bootstrapServers,
          "-ECt",
          "orders",
          "-m",
          "600",
        ]);
        await eventually(async () => {
          await sleep(200);
          expect((await proxy.readConnections()).length).toBeGreaterThan(3);
        }, TIMEOUT_MS);
        await client.kill("SIGKILL");
        const diagnoses = [
          await proxy.stop(),
          await startCommand("Node", "diagnose", file).finish(),
        ];
        for (const lines of diagnoses) {
          expect(lines.filter((line) => line.startsWith("ERROR"))).toEqual([`ERROR     ${title}`]);
        }
      });
    }
  });

  describe.concurrent("the tunnel", () => {
    const cases = [
      ["adds TLS", "ssl", undefined, "Deno"],
      ["adds TLS and a login, and renews it", "saslSsl", "SCRAM-SHA-512", "Node"],
    ] as const;
    for (const [behaviour, listener, mechanism, runtime] of cases) {
      it(`${behaviour} on ${runtime}`, async () => {
        const target = { host: "127.0.0.1", port: broker.ports[listener] };
        const tunnel = startCommand(
          runtime,
          ...["tunnel", "--listen", "0", "--allow-origin", "none"],
          ...["--allow-broker", `${target.host}:${target.port}`],
          ...["--command-config", writeConfig(mechanism)],
        );
        const [url] = /ws:\S+/.exec(await waitUntilListening(tunnel))!;
        let connectionCount = 0;
        const dialer = webSocketDialer(WebSocket, ({ host, port }) => {
          connectionCount++;
          return `${url}/${host}:${port}`;
        });
        const client = await connectBroker({ ...target, dialer });
        const endMs = performance.now() + (mechanism ? 2 * SESSION_MS : 0);
        do {
          const calls = [1, 2, 3].map(() => client.call(Metadata, { topics: [] }));
          for (const { clusterId } of await Promise.all(calls)) expect(clusterId).toBe(CLUSTER_ID);
          await sleep(20);
        } while (performance.now() < endMs);
        await client.close();
        await tunnel.interrupt();
        expect([connectionCount, tunnel.stderr]).toEqual([1, ""]);
      });
    }
  });
});

it("the broker shuts down, and no program is left running", async () => {
  const killed = await Program.killAll();
  await broker.stop();
  expect(killed).toBe(0);
});
