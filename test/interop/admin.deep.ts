// Compares the admin client with Kafka's own tools on three nodes, and then takes one down.

import { existsSync } from "node:fs";
import { describe, expect, it } from "vitest";
import {
  ClientError,
  connectAdmin,
  connectConsumer,
  connectProducer,
  connectShareConsumer,
} from "../../mod.ts";
import { checkCluster } from "../../codec/check/mod.ts";
import { Cluster, CLUSTER_ID } from "./broker.ts";
import { eventually } from "../support/eventually.ts";

const cluster = await Cluster.start({ KAFKA_EXTRA: "auto.create.topics.enable=true" });
const bootstrapServers = cluster.ports.map((port) => `127.0.0.1:${port}`);
const options = { bootstrapServers, onEvent() {} };
const admin = await connectAdmin(options);
const GROUPS = Array.from({ length: 9 }, (_, i) => `group-${i}`);
const START_MS = Date.now() - 60_000;

/** Runs one of Kafka's tools, and returns the lines that it prints. */
async function run(tool: string, args: string): Promise<string[]> {
  const output = await cluster.tool(
    tool,
    "--bootstrap-server",
    bootstrapServers[0]!,
    ...args.split(" "),
  );
  return output.split("\n").map((line) => line.trim().replace(/\s+/g, " ")).filter(Boolean);
}

/** For a moment, a new coordinator can also list a group that was deleted just before. */
function expectAll(groups: readonly { readonly groupId: string }[]): void {
  expect(GROUPS.filter((id) => !groups.some(({ groupId }) => groupId === id))).toEqual([]);
}

describe("the admin client on three brokers", () => {
  it("shows each change in the next request, on whichever broker", async () => {
    for (let i = 0; i < 20; i++) {
      const topic = `brief-${i}`;
      await admin.createTopics([{ name: topic, partitions: 3, replicationFactor: 2 }]);
      expect(await admin.listOffsets(topic, "end")).toHaveLength(3);
      await admin.alterConfigs({ topic }, { "retention.ms": `${i + 1}000` });
      expect((await admin.describeConfigs({ topic }))["retention.ms"]!.value).toBe(`${i + 1}000`);
      await admin.createPartitions([{ name: topic, partitions: 4 }]);
      expect((await admin.describeTopics([topic]))[0]!.partitions).toHaveLength(4);
      await admin.deleteTopics([topic]);
      expect(await admin.listTopics()).toEqual([]);
    }
  });

  it("describes topics, offsets and configs as Kafka's tools do", async () => {
    const configs = { "retention.ms": "3600000" };
    await admin.createTopics([{ name: "orders", partitions: 3, replicationFactor: 3, configs }]);
    await expect(admin.describeTopics(["ordres"])).rejects.toThrow('"ordres"');
    const producer = await connectProducer(options);
    for (const [i, partition] of [0, 1, 0, 0].entries()) {
      await producer.send({ topic: "orders", partition, value: "a", timestamp: START_MS + i });
    }
    await producer.close();

    expect(await admin.listTopics()).toEqual(await run("topics", "--list --exclude-internal"));
    const [summary, ...rows] = await run("topics", "--describe --topic orders");
    const [topic] = await admin.describeTopics(["orders"]);
    expect(summary).toContain(`TopicId: ${topic!.topicId} PartitionCount: 3`);
    expect(
      topic!.partitions.map((it) =>
        `Topic: orders Partition: ${it.partition} Leader: ${it.leaderId} Replicas: ${it.replicas} Isr: ${it.isr}`
      ),
    ).toEqual(rows.map((row) => row.replace(/ Elr:.*/, "")));
    expect(
      (await admin.listOffsets("orders", "end")).map((it) => `orders:${it.partition}:${it.offset}`),
    )
      .toEqual(await run("get-offsets", "--topic orders --time latest"));

    await admin.alterConfigs({ topic: "orders" }, { "retention.ms": null, "segment.ms": "600000" });
    await admin.alterConfigs({ broker: 2 }, { "log.cleaner.threads": "2" });
    await admin.alterConfigs({ group: "modern" }, { "consumer.session.timeout.ms": "50000" });
    for (const resource of [{ topic: "orders" }, { broker: 2 }, { group: "modern" }]) {
      const [type, name] = Object.entries(resource)[0]!;
      const [, ...lines] = await run(
        "configs",
        `--describe --entity-type ${type}s --entity-name ${name}`,
      );
      expect(lines).toHaveLength(1);
      const [key, value] = lines[0]!.split(/[= ]/);
      const configs = await admin.describeConfigs(resource);
      expect(configs[key!]).toMatchObject({ value, isDefault: false });
      expect(Object.keys(configs).filter((name) => configs[name]!.isOverride)).toEqual([key]);
    }
    await expect(admin.alterConfigs({ client: "shop" }, { acks: "1" })).rejects.toThrow("KIP-649");
    await expect(admin.describeConfigs({ client: "shop" })).rejects.toThrow("KIP-649");
    const { clusterId, nodes } = await admin.describeCluster();
    expect([clusterId, ...nodes.map(({ rack }) => rack)]).toEqual([CLUSTER_ID, "r1", "r2", "r3"]);
  });

  it("moves a share group to an offset for each partition, and deletes it", async () => {
    const [groupId, topic] = ["workers", "jobs"];
    await admin.createTopics([{ name: topic, partitions: 2 }]);
    await admin.alterConfigs({ group: groupId }, { "share.auto.offset.reset": "earliest" });
    const producer = await connectProducer(options);
    await producer.sendAll(
      [0, 0, 0, 1, 1, 1].map((partition) => ({ topic, partition, value: "" })),
    );
    await producer.close();
    const expectDeliveries = async (...expected: string[]) => {
      const consumer = await connectShareConsumer({ ...options, groupId, topics: [topic] });
      const seen: string[] = [];
      const loop = consumer.forEach(({ partition, offset }) => seen.push(`${partition}:${offset}`));
      await eventually(() => expect([...seen].sort()).toEqual(expected), 60_000);
      await expect(admin.resetOffsets(groupId, { topic, to: "end" })).rejects.toThrow("Stop its");
      await Promise.all([loop, consumer.close()]);
    };
    await expectDeliveries("0:0", "0:1", "0:2", "1:0", "1:1", "1:2");
    const offsets = [{ topic, partition: 0, offset: 2n }, { topic, partition: 1, offset: 1n }];
    await admin.resetOffsets(groupId, offsets);
    await expectDeliveries("0:2", "1:1", "1:2");
    await admin.deleteGroups([groupId]);
    await admin.deleteTopics([topic]);
  });

  it("lists, describes and resets groups as kafka-consumer-groups does", async () => {
    const to = new Date(START_MS + 2);
    for (const groupId of GROUPS) await admin.resetOffsets(groupId, { topic: "orders", to });
    const time = to.toISOString().slice(0, -1);
    const planned = await run(
      "consumer-groups",
      `--reset-offsets --group group-0 --topic orders --to-datetime ${time} --dry-run`,
    );
    expect(
      (await admin.describeGroup("group-0")).offsets.map((it) =>
        `group-0 orders ${it.partition} ${it.committed}`
      ),
    )
      .toEqual(planned.filter((line) => line.startsWith("group-0")).sort());

    const consumers = await Promise.all(
      [["classic", "classic"] as const, ["modern", "consumer"] as const].map(
        ([groupId, groupProtocol]) =>
          connectConsumer({ ...options, groupId, groupProtocol, topics: ["orders"] }),
      ),
    );
    const loops = consumers.map((consumer) => consumer.forEach(() => {}));
    for (const groupId of ["classic", "modern"]) {
      await eventually(
        async () => expect((await admin.describeGroup(groupId)).offsets[0]?.lag).toBe(0n),
        60_000,
      );
      await expect(admin.resetOffsets(groupId, { topic: "orders", to })).rejects.toThrow(
        "Stop its",
      );
      await expect(admin.deleteGroups([groupId])).rejects.toThrow("Stop its");
    }
    const listed = await admin.listGroups();
    expect(listed.map((it) => `${it.groupId} ${it.type} ${it.state}`.toLowerCase()))
      .toEqual(
        (await run("consumer-groups", "--list --type --state")).slice(1).map((it) =>
          it.toLowerCase()
        ).sort(),
      );
    const groups = await Promise.all(listed.map(({ groupId }) => admin.describeGroup(groupId)));
    const rows = groups.flatMap(({ groupId, members: [member], offsets }) =>
      offsets.map(({ partition, committed = "-", end, lag = "-" }) =>
        `${groupId} orders ${partition} ${committed} ${end} ${lag} ` +
        (member ? `${member.memberId} /${member.host} ${member.clientId}` : "- - -")
      )
    );
    const table = await run("consumer-groups", "--describe --all-groups");
    expect(rows).toEqual(table.filter((line) => line.includes(" orders ")).sort());
    expect((await checkCluster({ bootstrapServers, groupId: "modern" })).findings).toEqual([]);
    const quota = "--alter --add-config consumer_byte_rate=900000 --entity-type users";
    await run("configs", `${quota} --entity-default --entity-type clients --entity-name shop`);
    await eventually(async () => {
      const { findings } = await checkCluster({ bootstrapServers, clientId: "shop" });
      expect(findings[0]?.title).toContain('with client ID "shop" to consumer_byte_rate=900,000');
    });
    await Promise.all([...consumers.map((consumer) => consumer.close()), ...loops]);
    await admin.deleteGroups(["classic", "modern"]);
    expect((await admin.listGroups()).map(({ groupId }) => groupId)).toEqual(GROUPS);
  });

  for (const [fault, recovery] of [["kill", "restart"], ["freeze", "thaw"]] as const) {
    it(`gives a complete result or names the broker after a ${fault}`, async () => {
      await admin.createTopics([{ name: fault, partitions: 3, replicationFactor: 1 }]);
      const impatient = await connectAdmin({ ...options, defaultApiTimeoutMs: 2_000 });
      const before = await admin.describeGroup("group-0");
      await cluster[fault](3);
      const waiting = admin.listGroups();
      const checking = checkCluster({ bootstrapServers: bootstrapServers[0]! });
      for (let successes = 0; successes < 5;) {
        const result = await impatient.listGroups().catch((error: ClientError) => error);
        if (result instanceof ClientError) expect(result.message).toMatch(/node \d/);
        else {
          expectAll(result);
          successes++;
        }
      }
      expectAll(await waiting);
      await eventually(async () => expect(await admin.listGroups()).toHaveLength(GROUPS.length));
      expect((await checking).findings[0]!.title).toMatch(/^Broker 3 advertises/);
      expect(await admin.describeGroup("group-0")).toEqual(before);
      await expect(impatient.listOffsets(fault, "end")).rejects.toThrow("stored on node 3");
      const { findings, steps } = await checkCluster({ bootstrapServers, topics: [fault] });
      expect(steps.at(-1)!.title).toContain("in the 2 of 3 partitions that could be read");
      expect(findings[0]!.advice).toContain("Start broker 3");
      await admin.createTopics([{ name: `after-${fault}`, replicationFactor: 2 }]);
      await impatient.close();
      await cluster[recovery](3);
      await eventually(
        async () => expect((await checkCluster({ bootstrapServers })).findings).toEqual([]),
        90_000,
      );
    });
  }
});

it("the test cluster shuts down and its directory is removed", async () => {
  await admin.close();
  await cluster.stop();
  expect(existsSync(cluster.directory)).toBe(false);
});
