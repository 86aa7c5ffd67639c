// The programs of the guide to servers, gateways and brokers, against the fake cluster.

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect } from "node:net";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import * as kafka from "kafka-wire";
import type { StructShape } from "kafka-wire/json";
import * as messages from "kafka-wire/messages";
import { startCluster } from "kafka-wire/testing";
import { MAX_VERSIONS, rewrite } from "../../docs/examples/gateway/rewrite.ts";
import { eventually } from "../support/eventually.ts";
import { findFreePort } from "../support/ports.ts";
import { DENO, Program } from "../support/program.ts";
import { readSections, runCode } from "./guide_runner.ts";
import { runExample } from "./run_example.ts";
import { startGateway } from "./start_gateway.ts";

const GUIDE = "docs/guide/gateways.md";
const { ApiKey, ApiVersions, ConfigResourceType, registry } = messages;

const topics = ["acme.orders", "acme-2.refunds", "rival.orders", "secret"].map((name) => ({
  name,
  partitions: 2,
}));
const cluster = await startCluster({ brokers: 2, topics });
const upstream = cluster.bootstrapServers.split(",")[0]!;
const acme = await startGateway("acme", upstream, "2=canary");

afterAll(async () => {
  await Program.killAll();
  await cluster.close();
});

async function connectTo(port: number) {
  const client = await kafka.connectBroker({ host: "127.0.0.1", port });
  onTestFinished(() => client.close());
  return client;
}

/** Returns the first response to these frames, or `undefined` if the connection is closed. */
async function exchange(port: number, ...frames: Uint8Array[]): Promise<Uint8Array | undefined> {
  const socket = connect(port, "127.0.0.1").on("error", () => {});
  for (const frame of frames) socket.write(frame);
  const [bytes] = await Promise.race([once(socket, "data"), once(socket, "end")]);
  socket.destroy();
  return bytes;
}

/** Opens connections, and resets each at once. Some are gone before the server accepts them. */
async function resetConnections(port: number): Promise<void> {
  for (let i = 0; i < 100; i++) {
    const socket = connect(port, "127.0.0.1").on("error", () => {});
    await once(socket, "connect");
    socket.resetAndDestroy();
  }
}

async function expectOlderApiVersions(port: number): Promise<void> {
  const software = { clientSoftwareName: "a", clientSoftwareVersion: "1" };
  const frame = kafka.encodeRequestFrame(ApiVersions, { correlationId: 1 }, software, 4);
  frame[7] = 99;
  const { body, version } = kafka.decodeResponseFrame(
    ApiVersions,
    (await exchange(port, frame))!,
    4,
  );
  expect([version, body.errorCode]).toEqual([0, kafka.ErrorCode.UNSUPPORTED_VERSION]);
}

it("the guide's server lists its broker, and negotiates with a newer client", async () => {
  const port = await findFreePort();
  const code = /```ts ignore\n(.*?)```/s.exec(readFileSync(GUIDE, "utf8"))![1]!;
  new Program(DENO, ["eval", "--ext=ts", code.replace("9092", `${port}`)]);
  const client = await eventually(() => connectTo(port), 30_000);
  const { brokers, topics } = await client.call(kafka.Metadata, { topics: [{ name: "a" }] });
  expect(brokers).toMatchObject([{ nodeId: 1, port, pod: "canary" }]);
  expect(topics).toMatchObject([{ name: "a", errorCode: 3 }]);
  await resetConnections(port);
  await expectOlderApiVersions(port);
});

describe("the example gateway", () => {
  it("prefixes topics, groups and transactional IDs", async () => {
    const { bootstrapServers } = acme;
    const producer = await kafka.connectProducer({ bootstrapServers, transactionalId: "t" });
    onTestFinished(() => producer.close());
    const ids = new Set<string | null>();
    for (const broker of cluster.brokers) {
      broker.on(messages.ProduceServer, (request, { next }) => {
        ids.add(request.transactionalId);
        return next(request);
      });
    }
    const records = [0, 1].map((partition) => ({ topic: "orders", partition, value: "a" }));
    await producer.transaction((transaction) => transaction.sendAll(records));
    const consumer = await kafka.connectConsumer({
      bootstrapServers,
      groupId: "g",
      topics: [/.*/],
    });
    const seen: string[] = [];
    await consumer.forEach(({ topic }) => void (seen.push(topic) === 2 && consumer.close()));
    await consumer.close();
    expect([seen, [...ids]]).toEqual([["orders", "orders"], ["acme.t"]]);
    expect(cluster.offsets.get("acme.g", "acme.orders", 1)?.offset).toBeGreaterThan(0n);
  });

  it("lists only the tenant's topics, and brokers with its own ports and pods", async () => {
    const client = await connectTo(acme.port);
    const { brokers, topics } = await client.call(kafka.Metadata, { topics: null });
    expect(topics.map(({ name }) => name)).toEqual(["orders"]);
    expect(Object.fromEntries(brokers.map((it) => [it.nodeId, it.pod])))
      .toEqual({ 1: null, 2: "canary" });
    const ports = brokers.map(({ port }) => port).sort();
    expect(ports.filter((port) => cluster.brokers.some((it) => it.port === port))).toEqual([]);
    const described = await client.call(kafka.DescribeCluster, {});
    expect(described.brokers.map(({ port }) => port).sort()).toEqual(ports);
    expect(described.brokers.find(({ brokerId }) => brokerId === 2)!.pod).toBe("canary");
    for (const version of [3, 6]) {
      const request = version < 4 ? { key: "g" } : { coordinatorKeys: ["g"] };
      const found = await client.call(messages.FindCoordinator, request, { version });
      expect(ports).toContain((found.coordinators[0] ?? found).port);
    }
  });

  it("reads and changes only the configs of the tenant's topics", async () => {
    const client = await connectTo(acme.port);
    const names = ["orders", "rival.orders", "secret"]
      .map((resourceName) => ({ resourceType: ConfigResourceType.TOPIC, resourceName }));
    const { results } = await client.call(kafka.DescribeConfigs, {
      resources: names.map((it) => ({ ...it, configurationKeys: null })),
    });
    const configs = [{ name: "retention.ms", configOperation: 0, value: "86400000" }];
    const { responses } = await client.call(messages.IncrementalAlterConfigs, {
      resources: names.map((it) => ({ ...it, configs })),
    });
    const unknown = kafka.ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    for (const outcomes of [results, responses]) {
      expect(Object.fromEntries(outcomes.map((it) => [it.resourceName, it.errorCode])))
        .toEqual({ "orders": 0, "rival.orders": unknown, "secret": unknown });
    }
  });

  it("finds the coordinator of the group with the prefix", async () => {
    cluster.setCoordinator("acme.moved", 1);
    cluster.setCoordinator("moved", 2);
    const client = await connectTo(acme.port);
    const old = await client.call(messages.FindCoordinator, { key: "moved" }, { version: 3 });
    const found = await client.call(messages.FindCoordinator, { coordinatorKeys: ["moved"] });
    expect([old, ...found.coordinators]).toMatchObject([
      { nodeId: 1 },
      { key: "moved", nodeId: 1 },
    ]);
  });

  it("prefixes the topics in a member's subscription and assignment", async () => {
    const { bootstrapServers, port } = acme;
    const options = { bootstrapServers, groupId: "members", topics: ["orders"] };
    cluster.setCoordinator("acme.members", 1);
    const consumer = await kafka.connectConsumer(options);
    onTestFinished(() => consumer.close());
    consumer.forEach(() => {}).catch(() => {});
    await eventually(() => expect(consumer.assignment()).toHaveLength(2));
    const listTopics = async (port: number, group: string) => {
      const client = await connectTo(port);
      const { groups } = await client.call(messages.DescribeGroups, { groups: [group] });
      const { memberMetadata, memberAssignment } = groups[0]!.members[0]!;
      return [memberMetadata, memberAssignment]
        .map((bytes) => /[\w.]*orders/.exec(new TextDecoder().decode(bytes))?.[0]);
    };
    const { brokers } = await (await connectTo(port)).call(kafka.Metadata, { topics: [] });
    const relayed = brokers.find(({ nodeId }) => nodeId === 1)!;
    expect(await listTopics(relayed.port, "members")).toEqual(["orders", "orders"]);
    expect(await listTopics(cluster.broker(1).port, "acme.members"))
      .toEqual(["acme.orders", "acme.orders"]);
  });

  it("passes unknown tags in both directions", async () => {
    const unknownTaggedFields = [{ tag: 77, data: Uint8Array.of(1, 2) }];
    for (const broker of cluster.brokers) {
      broker.on(messages.ListGroupsServer, (request, { next }) => (
        { ...next(request)!, unknownTaggedFields: request.unknownTaggedFields ?? [] }
      ));
    }
    const client = await connectTo(acme.port);
    const response = await client.call(messages.ListGroups, { unknownTaggedFields });
    expect(response.unknownTaggedFields?.map(({ tag, data }) => [tag, ...data]))
      .toEqual([[77, 1, 2]]);
  });

  it("expects no response to a Produce request without acknowledgements", async () => {
    const produce = { acks: 0, timeoutMs: 1, topicData: [] };
    const response = await exchange(
      acme.port,
      kafka.encodeRequestFrame(messages.Produce, { correlationId: 1 }, produce, 9),
      kafka.encodeRequestFrame(kafka.Metadata, { correlationId: 2 }, { topics: null }, 9),
    );
    const { topics } = kafka.decodeResponseFrame(kafka.Metadata, response!, 9).body;
    expect(topics.map(({ name }) => name)).toEqual(["orders"]);
  });

  it("outlives connections that are reset", async () => {
    await resetConnections(acme.port);
    await expectOlderApiVersions(acme.port);
  });

  it("adds no pod to a broker that has another field under its tag", async () => {
    const other = await startCluster({ brokers: 1 });
    onTestFinished(() => other.close());
    const unknownTaggedFields = [{ tag: 0, data: Uint8Array.of(0, 0, 0, 5) }];
    other.broker(1).on(kafka.MetadataServer, (request, { next }) => {
      const response = next(request)!;
      return {
        ...response,
        brokers: response.brokers.map((it) => ({ ...it, unknownTaggedFields })),
      };
    });
    const client = await connectTo((await startGateway("a", other.bootstrapServers, "1=b")).port);
    const { brokers } = await client.call(kafka.Metadata, { topics: [] });
    expect(brokers).toMatchObject([{ pod: null, unknownTaggedFields: [{ tag: 0 }] }]);
  });

  it("rewrites a subscription of a newer version as the newest known one", () => {
    const encode = (version: number, topic: string, ...more: number[]) => {
      const body = messages.encodeConsumerProtocolSubscription({ topics: [topic] }, 3);
      return { name: "range", metadata: Uint8Array.of(0, version, ...body, ...more) };
    };
    const request = { ...join, protocolType: "consumer", protocols: [encode(9, "a", 7)] };
    const frame = messages.encodeJoinGroupRequest(request, 9);
    const rename = (name: string) => `x.${name}`;
    expect(rewrite("JoinGroupRequest", messages.decodeJoinGroupRequest(frame, 9), 9, { rename }))
      .toMatchObject({ groupId: "x.g", protocols: [encode(3, "x.a")] });
  });

  it("advertises only what it allows", async () => {
    const software = { clientSoftwareName: "a", clientSoftwareVersion: "1" };
    const { apiKeys } = await (await connectTo(acme.port)).call(ApiVersions, software);
    const excess = apiKeys.filter(({ apiKey, maxVersion }) =>
      maxVersion > (MAX_VERSIONS[registry.api(apiKey)!.name] ?? -1)
    );
    expect(excess).toEqual([]);
    expect(apiKeys.find(({ apiKey }) => apiKey === ApiKey.Fetch)!.maxVersion).toBe(12);
    await expectOlderApiVersions(acme.port);
  });

  const { topicId } = cluster.topic("rival.orders")!;
  const resources = [{
    resourceType: ConfigResourceType.BROKER,
    resourceName: "1",
    configurationKeys: null,
  }];
  const topic = { ...resources[0], resourceType: ConfigResourceType.TOPIC, resourceName: "orders" };
  const changes = [{ resourceType: ConfigResourceType.GROUP, resourceName: "g", configs: [] }];
  const join = { groupId: "g", sessionTimeoutMs: 1e4, memberId: "", protocols: [] };
  const refused: [string, kafka.Api<never, unknown>, object, number][] = [
    ["a topic ID in Metadata", kafka.Metadata, { topics: [{ topicId, name: null }] }, 12],
    ["a topic ID in DeleteTopics", messages.DeleteTopics, { topics: [{ topicId }] }, 6],
    ["another API", messages.DescribeTopicPartitions, { topics: [] }, 0],
    ["a broker's configs", kafka.DescribeConfigs, { resources }, 4],
    ["mixed config resources", kafka.DescribeConfigs, { resources: [topic, ...resources] }, 4],
    ["a change of a group's configs", messages.IncrementalAlterConfigs, { resources: changes }, 1],
    ["a group of another protocol", messages.JoinGroup, { ...join, protocolType: "connect" }, 9],
  ];
  for (const [name, api, body, version] of refused) {
    it(`closes the connection at ${name}`, async () => {
      const frame = kafka.encodeRequestFrame(api, { correlationId: 1 }, body as never, version);
      expect(await exchange(acme.port, frame)).toBeUndefined();
      expect(cluster.topic("rival.orders")).toBeDefined();
    });
  }

  it("allows no version whose request has a regular expression or only a topic's ID", () => {
    const list = ({ fields }: StructShape, version: number, path: string): string[] =>
      fields.filter(({ versions: [min, max] }) => version >= min && version <= max)
        .flatMap(({ name, struct }) =>
          struct ? list(struct, version, `${path}.${name}`) : `${path}.${name}`
        );
    const fields = Object.entries(MAX_VERSIONS)
      .flatMap(([api, version]) => list(messages.findShape(`${api}Request`)!, version, api));
    // Kafka rejects the first before version 12. The second reports what a member owns already.
    expect(fields.filter((path) => /topicId|regex|pattern|cursor/i.test(path)))
      .toEqual(["Metadata.topics.topicId", "ConsumerGroupHeartbeat.topicPartitions.topicId"]);
  });
});

describe("the example broker", () => {
  it("registers with a pod, is unfenced and leaves", async () => {
    expect(await runExample("broker.ts", cluster.bootstrapControllers, "50", "canary")).toBe(
      "Registered broker 50\nThe log has broker 50, with the pod canary\nUnfenced\nUnregistered\n",
    );
  });

  it("does not remove a live broker with its ID", async () => {
    await expect(runExample("broker.ts", cluster.bootstrapControllers, "1"))
      .rejects.toThrow("DUPLICATE_BROKER_REGISTRATION");
    const { brokers } = await (await connectTo(acme.port)).call(kafka.Metadata, { topics: [] });
    expect(brokers).toHaveLength(2);
  });

  it("connects as the guide shows", async () => {
    const [code] = readSections(GUIDE).flatMap(({ examples }) => examples);
    const lines: string[] = [];
    await runCode(
      code!.replace("localhost:9093", cluster.bootstrapControllers),
      { "kafka-wire": kafka, "kafka-wire/messages": messages },
      { console: { log: (line: string) => lines.push(line) } },
    );
    expect(lines).toEqual([cluster.clusterId]);
  });
});
