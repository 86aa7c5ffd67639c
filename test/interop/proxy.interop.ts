// Runs Kafka's tools and kafkajs through the example proxy, in front of three real nodes.

import { CompressionTypes, type EachMessagePayload, Kafka, logLevel, Partitioners } from "kafkajs";
import { existsSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { startProxy } from "../../docs/examples/proxy.ts";
import { Listener } from "../docs/sockets.ts";
import { Cluster } from "./broker.ts";
import { eventually } from "./eventually.ts";
import { parseRequestLog, ProxyTraffic } from "./proxy_traffic.ts";

const LINES = Array.from({ length: 1_000 }, (_, i) => `line ${i} ${"ä".repeat(i % 50)}`);

const cluster = await Cluster.start({ KAFKA_REQUEST_LOG: "1" });
const nodePorts = [...cluster.ports, ...cluster.controllerPorts];
const proxyPorts = await findFreePorts(nodePorts.length);
const traffic = new ProxyTraffic();
const proxy = await startProxy({
  routes: nodePorts.map((port, i) => ({
    listen: { host: "127.0.0.1", port: proxyPorts[i]! },
    broker: { host: "127.0.0.1", port },
  })),
  rules: nodePorts.map((port, i) => `127.0.0.1:${port} => localhost:${proxyPorts[i]}`).join("\n"),
  onEvent: traffic.onEvent,
});
const proxyBrokerPorts = proxyPorts.slice(0, 3);
const proxyControllerPorts = proxyPorts.slice(3);
const bootstrap = ["--bootstrap-server", `127.0.0.1:${proxyBrokerPorts[0]}`];
const directBootstrap = ["--bootstrap-server", `127.0.0.1:${cluster.ports[0]}`];
const kafka = new Kafka({
  clientId: "kafkajs",
  brokers: [`127.0.0.1:${proxyBrokerPorts[1]}`],
  logLevel: logLevel.NOTHING,
});

async function findFreePorts(count: number): Promise<number[]> {
  const listeners = await Promise.all(Array.from({ length: count }, () => Listener.start()));
  await Promise.all(listeners.map((listener) => listener.stop()));
  return listeners.map(({ endpoint }) => endpoint.port);
}

/** Each tool with the arguments that go before and after `--bootstrap-server`. */
const TOOLS: readonly [name: string, before: readonly string[], after: readonly string[]][] = [
  ["topics", [], ["--describe"]],
  ["configs", [], ["--entity-type", "brokers", "--entity-name", "2", "--describe", "--all"]],
  ["cluster", ["list-endpoints"], ["--include-fenced-brokers"]],
  ["broker-api-versions", [], []],
  ["consumer-groups", [], ["--describe", "--all-groups"]],
];
/** The output of each tool when it runs through the proxy. */
const proxiedOutput = new Map<string, string>();

describe("through the example proxy", () => {
  it("kafka-topics creates a topic", async () => {
    const topic = ["--topic", "console", "--partitions", "6", "--replication-factor", "3"];
    const output = await cluster.tool("topics", ...bootstrap, "--create", ...topic);
    expect(output).toBe("Created topic console.\n");
  });

  it("the console consumer receives every line from the console producer", async () => {
    const to = [...bootstrap, "--topic", "console"];
    const input = LINES.map((line) => `${line}\n`).join("");
    await cluster.toolWithInput(input, "console-producer", ...to, "--compression-codec", "zstd");
    const all = ["--group", "console", "--from-beginning", "--max-messages", `${LINES.length}`];
    const output = await cluster.tool("console-consumer", ...to, ...all);
    expect(output.split("\n").sort()).toEqual(["", ...LINES].sort());
  });

  it("a producer sends with acks=0 and a share group consumes", async () => {
    const load = ["--num-records", "500", "--record-size", "1000", "--throughput", "-1"];
    const withoutAcks = [...load, "--command-property", "acks=0"];
    const sent = await cluster.tool(
      "producer-perf-test",
      ...bootstrap,
      "--topic",
      "console",
      ...withoutAcks,
    );
    expect(sent).toMatch(/^500 records sent/m); // Progress lines may precede the total.
    const earliest = ["--alter", "--add-config", "share.auto.offset.reset=earliest"];
    await cluster.tool("configs", ...bootstrap, "--group", "share", ...earliest);
    const some = ["--topic", "console", "--group", "share", "--max-messages", "300"];
    const output = await cluster.tool("console-share-consumer", ...bootstrap, ...some);
    expect(output.split("\n").length).toBe(301);
  });

  it("kafkajs produces and consumes gzip-compressed records", async () => {
    const [topic, values] = ["kafkajs", [] as string[]];
    const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    const consumer = kafka.consumer({ groupId: "kafkajs" });
    await Promise.all([producer.connect(), consumer.connect()]);
    await withAdmin((admin) => createTopic(admin, topic));
    const messages = LINES.map((value) => ({ key: "one", value }));
    await producer.send({ topic, compression: CompressionTypes.GZIP, messages });
    await consumer.subscribe({ topic, fromBeginning: true });
    await new Promise<void>((done, failed) => {
      const eachMessage = ({ message }: EachMessagePayload) => {
        if (values.push(`${message.value}`) === LINES.length) done();
        return Promise.resolve();
      };
      consumer.on(consumer.events.CRASH, ({ payload }) => failed(payload.error));
      consumer.run({ eachMessage }).catch(failed);
    });
    await Promise.all([producer.disconnect(), consumer.disconnect()]);
    expect(values).toEqual(LINES); // They share a key, so their order is preserved.
  });

  it("kafkajs sees the proxy's addresses as the brokers' addresses", async () => {
    const [described, { topics }, { groups }] = await withAdmin((admin) =>
      Promise.all([
        admin.describeCluster(),
        admin.fetchTopicMetadata({ topics: ["console"] }),
        admin.describeGroups(["kafkajs"]),
      ])
    );
    const nodes = proxyBrokerPorts.map((port, i) => ({ nodeId: i + 1, host: "localhost", port }));
    expect(described.brokers).toEqual(nodes);
    expect(topics.map(({ name, partitions }) => [name, partitions.length])).toEqual([[
      "console",
      6,
    ]]);
    expect(groups.map(({ groupId, state }) => [groupId, state])).toEqual([["kafkajs", "Empty"]]);
  });

  it("Kafka's tools see the proxy's addresses as the controllers' addresses", async () => {
    for (const [name, before, after] of TOOLS) {
      proxiedOutput.set(name, await cluster.tool(name, ...before, ...bootstrap, ...after));
    }
    const controller = ["--bootstrap-controller", `127.0.0.1:${proxyControllerPorts[0]}`];
    const endpoints = await cluster.tool("cluster", "list-endpoints", ...controller);
    const quorum = await cluster.tool("metadata-quorum", ...bootstrap, "describe", "--status");
    for (const port of proxyControllerPorts) {
      expect(endpoints).toMatch(new RegExp(`\\blocalhost +${port} `));
      expect(quorum).toContain(`"CONTROLLER://localhost:${port}"`);
    }
    for (const port of nodePorts) expect(endpoints + quorum).not.toContain(`${port}`);
  });
});

type Admin = ReturnType<typeof kafka.admin>;

/** Avoids `waitForLeaders`, which fails if it reaches a broker that does not know the topic yet. */
async function createTopic(admin: Admin, topic: string): Promise<void> {
  await admin.createTopics({ topics: [{ topic, numPartitions: 3 }], waitForLeaders: false });
  await eventually(async () => expect(await admin.fetchTopicOffsets(topic)).toHaveLength(3));
}

async function withAdmin<T>(action: (admin: Admin) => Promise<T>): Promise<T> {
  const admin = kafka.admin();
  await admin.connect();
  try {
    return await action(admin);
  } finally {
    await admin.disconnect();
  }
}

describe("the example proxy, after that traffic,", () => {
  it("has changed only the hosts and ports in responses", () => {
    expect(traffic.changedRequests).toBe(0);
    expect(traffic.getChangedResponseFields()).toEqual({
      DescribeCluster: ["brokers[].host", "brokers[].port"],
      DescribeQuorum: ["nodes[].listeners[].host", "nodes[].listeners[].port"],
      FindCoordinator: ["coordinators[].host", "coordinators[].port", "host", "port"],
      Metadata: ["brokers[].host", "brokers[].port"],
    });
    const counts = [...proxy.counts];
    const notReencoded = counts.filter(([, { opaque, different }]) => opaque + different > 0);
    expect(notReencoded).toEqual([]);
    expect(counts.length).toBeGreaterThanOrEqual(20);
  });

  it("has carried every client request that the brokers logged", () => {
    const proxied = new Map<string, number>();
    const directClientIds = new Set<string>();
    const logged = [1, 2, 3].flatMap((id) => parseRequestLog(cluster.readOutput(id)));
    for (const { api, clientId, connection } of logged) {
      if (traffic.connections.has(connection)) proxied.set(api, (proxied.get(api) ?? 0) + 1);
      else directClientIds.add(clientId.replace(/\d/, "N"));
    }
    const requests = [...proxy.counts].map(([api, { requests }]) => [api, requests] as const);
    expect(proxied).toEqual(new Map(requests));
    // Only the nodes connect directly. N is a node ID, and the Persister stores share group state.
    const internalClientIds = ["N", "Persister-client-N", "broker-N-fetcher-0", "raft-client-N"];
    expect(internalClientIds).toEqual(expect.arrayContaining([...directClientIds]));
  });

  it("has not affected the output of Kafka's tools, apart from addresses", async () => {
    for (const [name, before, after] of TOOLS) {
      const output = await cluster.tool(name, ...before, ...directBootstrap, ...after);
      // The proxy does not rewrite config values such as advertised.listeners.
      const expected = name === "configs" ? output : toProxyAddresses(output);
      expect(normalizeOutput(proxiedOutput.get(name)!)).toEqual(normalizeOutput(expected));
    }
  });

  it("shuts down together with the test cluster", async () => {
    await proxy.close();
    await cluster.stop();
    expect(existsSync(cluster.directory)).toBe(false);
  });
});

/** Replaces the nodes' addresses in a tool's output with the proxy's. */
function toProxyAddresses(text: string): string {
  return text.replace(/127\.0\.0\.1([: ]+)(\d+)/g, (address, separator, port) => {
    const i = nodePorts.indexOf(Number(port));
    return i < 0 ? address : `localhost${separator}${proxyPorts[i]}`;
  });
}

/** Collapses column padding and sorts the top-level sections, whose order varies between runs. */
function normalizeOutput(text: string): string[] {
  return text.replace(/ +/g, " ").split(/\n(?=\S)/).sort();
}
