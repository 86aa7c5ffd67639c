// The example gateway and the example broker, with other people's clients and a real cluster.

import { afterAll, describe, expect, it } from "vitest";
import { connectAdmin, DescribeCluster } from "kafka-wire";
import { runExample } from "../docs/run_example.ts";
import { startGateway } from "../docs/start_gateway.ts";
import { range } from "../support/lists.ts";
import { Program } from "../support/program.ts";
import { Cluster } from "./broker.ts";
import { java, kcat, TRANSACTION_VALUES } from "./clients.ts";
import { eventually } from "../support/eventually.ts";

const cluster = await Cluster.start({ KAFKA_EXTRA: "group.initial.rebalance.delay.ms=0" });
const direct = `127.0.0.1:${cluster.ports[0]}`;
const admin = await connectAdmin({ bootstrapServers: direct });
const acme = await startGateway("acme", direct);
const rival = await startGateway("rival", direct);

afterAll(async () => {
  await admin.close();
  await Program.killAll();
  await cluster.stop();
});

const runTool = (gateway: typeof acme, name: string, args: string) =>
  cluster.tool(name, "--bootstrap-server", gateway.bootstrapServers, ...args.split(" "));
const runKcat = (gateway: typeof acme, args: string, input: readonly string[] = []) =>
  new Program("kcat", ["-b", gateway.bootstrapServers, ...args.split(" ")]).write(input).finish();

describe("through the example gateway", () => {
  const values = range(20).map((i) => `v${i}`);
  const cases = [
    ["kcat", kcat],
    ["classic", java("classic")],
    ["kip848", java("consumer")],
  ] as const;

  it("Kafka's tools create, configure and describe a topic", async () => {
    await runTool(acme, "topics", "--create --topic orders --replica-assignment 1,2");
    await runTool(acme, "configs", "--alter --topic orders --add-config retention.ms=7654321");
    const described = await runTool(acme, "topics", "--describe --topic orders");
    expect(described).toMatch(/^Topic: orders\t.*PartitionCount: 2.*retention.ms=7654321/);
    expect(await runTool(acme, "configs", "--describe --topic orders")).toContain("=7654321");
    const configs = await admin.describeConfigs({ topic: "acme.orders" });
    expect(configs["retention.ms"]!.value).toBe("7654321");
  });

  for (const [topic, client] of cases) {
    it(`${client.name} produce and consume with the ${client.protocol} protocol`, async () => {
      await admin.createTopics([{ name: `acme.${topic}`, partitions: 2, replicationFactor: 1 }]);
      const target = { bootstrapServers: acme.bootstrapServers, topic };
      const [producer, consumer] = [client.startProducer(target), client.startConsumer(target)];
      await producer.send(values.map((value) => `${value}:${value}`));
      await producer.close?.();
      await client.runTransaction(target);
      const expected = [...values, ...TRANSACTION_VALUES].sort();
      await eventually(() => expect([...consumer.lines].sort()).toEqual(expected), 60_000);

      await eventually(async () => {
        const { members, offsets } = await admin.describeGroup(`acme.${topic}`);
        expect(JSON.stringify(members)).toContain(`"acme.${topic}"`);
        expect(offsets.filter(({ committed }) => committed)).toHaveLength(2);
      });
      const described = await runTool(acme, "consumer-groups", `--describe --group ${topic}`);
      for (const partition of [0, 1]) {
        // A record on each broker has been committed, and the member has that partition.
        expect(described).toMatch(RegExp(`^${topic} +${topic} +${partition} +[1-9].*/127`, "m"));
      }
      await consumer.close();
    });
  }

  it("a client learns no address of a broker", async () => {
    const [json] = await runKcat(acme, "-L -J");
    const ports = JSON.parse(json!).brokers.map(({ name }: { name: string }) =>
      +name.split(":")[1]!
    );
    expect(ports.filter((port: number) => !cluster.ports.includes(port))).toHaveLength(3);
  });

  it("a second tenant cannot list, read or write the first one's topics", async () => {
    expect((await runTool(rival, "topics", "--list")).trim()).toBe("");
    expect((await runTool(rival, "consumer-groups", "--list")).trim()).toBe("");
    for (const topic of ["kcat", "acme.kcat"]) {
      await expect(runKcat(rival, `-C -e -t ${topic}`)).rejects.toThrow(/Unknown topic/);
      const args = `-P -X topic.metadata.propagation.max.ms=1 -t ${topic}`;
      await expect(runKcat(rival, args, ["forged"])).rejects.toThrow(/Unknown topic/);
    }
    await admin.createTopics([{ name: "rival.kcat" }]);
    await runKcat(rival, "-P -t kcat", ["own"]);
    expect(await runKcat(rival, "-C -e -t kcat")).toEqual(["own"]);
    expect(await runKcat(acme, "-C -e -t kcat")).toHaveLength(23);
  });

  it("Kafka's tools list and delete the tenant's groups and topics", async () => {
    await runTool(acme, "consumer-groups", "--delete --group kcat");
    const groups = await runTool(acme, "consumer-groups", "--list");
    expect(groups.trim().split("\n").sort()).toEqual(["classic", "kip848"]);
    await runTool(acme, "topics", "--delete --topic kcat");
    await eventually(async () => {
      const names = JSON.parse((await runKcat(acme, "-L -J"))[0]!).topics
        .map(({ topic }: { topic: string }) => topic);
      expect(names.sort()).toEqual(["classic", "kip848", "orders"]);
    });
    expect(await runKcat(rival, "-C -e -t kcat")).toEqual(["own"]);
  });

  // Its request for all topics has three trailing bytes. kcat's librdkafka is too old to send them.
  it("librdkafka 2.16 subscribes to a pattern, as it does without the gateway", async () => {
    const topics = ["logs-a", "logs-b"];
    await admin.createTopics(topics.map((topic) => ({ name: `rival.${topic}` })));
    for (const topic of topics) await runKcat(rival, `-P -t ${topic}`, ["v"]);
    const consume = async (servers: string, pattern: string) => {
      const args = ["test/interop/pattern_consumer.py", servers, pattern, `${topics.length}`];
      return (await new Program("build/librdkafka/bin/python", args).finish()).sort();
    };
    expect(await consume(direct, "^rival.logs-.*")).toEqual(["rival.logs-a v", "rival.logs-b v"]);
    expect(await consume(rival.bootstrapServers, "^logs-.*")).toEqual(["logs-a v", "logs-b v"]);
  });
});

it("the example broker joins a real quorum, which drops its pod, and leaves again", async () => {
  for (const port of cluster.controllerPorts) {
    expect(await runExample("broker.ts", `127.0.0.1:${port}`, "50", "canary")).toBe(
      "Registered broker 50\nThe log has broker 50, with the pod null\nUnfenced\nUnregistered\n",
    );
  }
  await eventually(async () => {
    const { brokers } = await admin.call(DescribeCluster, { includeFencedBrokers: true });
    expect(brokers.map(({ brokerId }) => brokerId).sort()).toEqual([1, 2, 3]);
  });
});
