import { mkdirSync, writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { connectAdmin, ErrorCode } from "kafka-wire";
import { type FakeClusterOptions, startCluster } from "kafka-wire/testing";
import { eventually } from "../support/eventually.ts";
import type { Program } from "../support/program.ts";
import { readResults, startClusterTest } from "./command.ts";
import { STEPS } from "./steps.ts";

const SASL = { mechanism: "PLAIN", username: "alice", password: "pass-1234" } as const;
const PREFIX = "kafka-wire-test";
/** What the cluster has before a run. The names that look like a run's must survive too. */
const EXISTING = { topics: [`${PREFIX}-old`, "orders"], groups: ["billing", `${PREFIX}-old`] };

async function setUp(options: FakeClusterOptions = {}) {
  const kafka = await startCluster({
    brokers: 3,
    topics: EXISTING.topics.map((name) => ({ name })),
    sasl: { users: { [SASL.username]: SASL.password } },
    defaultConfigs: {
      "group.consumer.heartbeat.interval.ms": "200",
      "group.share.heartbeat.interval.ms": "200",
    },
    ...options,
  });
  kafka.appendRecords("orders", ["private"]);
  const { bootstrapServers } = kafka;
  const admin = await connectAdmin({ bootstrapServers, tls: false, sasl: SASL });
  for (const id of EXISTING.groups) await admin.resetOffsets(id, { topic: "orders", to: "start" });
  return {
    kafka,
    start: (args: string[], ...properties: string[]) =>
      startClusterTest([
        `bootstrap.servers=${bootstrapServers}`,
        "security.protocol=SASL_PLAINTEXT",
        "sasl.mechanisms=PLAIN",
        `sasl.username=${SASL.username}`,
        `sasl.password=${SASL.password}`,
        ...properties,
      ], ...args),
    list: async () => ({
      topics: await admin.listTopics(),
      groups: (await admin.listGroups()).map(({ groupId }) => groupId),
    }),
    async [Symbol.asyncDispose]() {
      await admin.close();
      await kafka.close();
    },
  };
}

function only(...names: string[]): string[] {
  return ["--skip", STEPS.map(({ name }) => name).filter((it) => !names.includes(it)).join()];
}

function findRow({ lines }: Program, step: string): string | undefined {
  return lines.find((line) => line.startsWith(`${step} `));
}

describe.concurrent("npm run test:cluster", () => {
  it("passes every step, and uses no name from an application's file", async () => {
    await using site = await setUp();
    const ofApplication = [
      "group.id=billing",
      "group.instance.id=billing",
      "transactional.id=billing",
    ];
    const program = site.start([], ...ofApplication, "session.timeout.ms=45000", "acks=1");
    const before = site.kafka.brokers.flatMap(({ requests }) => requests);
    await program.finish();
    expect(Object.values(readResults(program))).toEqual(Array(STEPS.length + 3).fill("works"));
    expect(await site.list()).toEqual(EXISTING);
    const bodies = site.kafka.brokers.flatMap(({ requests }) => requests)
      .filter((it) => !before.includes(it)).map(({ body }) => Object(body));
    for (const field of ["groupId", "groupInstanceId", "transactionalId"]) {
      expect(bodies.map((body) => body[field])).not.toContain("billing");
    }
  });

  it("explains failures, continues after them, cleans up and exits with 1", async () => {
    await using site = await setUp();
    const errorCode = ErrorCode.GROUP_AUTHORIZATION_FAILED;
    site.kafka.injectFault({ kind: "error", api: "ConsumerGroupHeartbeat", errorCode, times: 9 });
    site.kafka.injectFault({ kind: "close", api: "DescribeConfigs", times: Infinity });
    const steps = only("consumer-group", "share-group", "admin-groups", "admin-configs");
    const program = site.start([...steps, "--timeout", "4"], "max.api.versions=ShareFetch:1");
    await expect(program.finish()).rejects.toThrow("exited with 1");
    expect(findRow(program, "consumer-group")).toMatch(/failed .*GROUP_AUTHORIZATION_FAILED/);
    expect(findRow(program, "share-group")).toMatch(/failed .*caps it at 1/);
    expect(findRow(program, "admin-configs")).toMatch(/failed +No result within 4 s.*closed/);
    expect(readResults(program)).toMatchObject({ "admin-groups": "works", "clean-up": "works" });
    expect(await site.list()).toEqual(EXISTING);
  });

  it("cleans up after Ctrl-C, even if it is pressed twice", async () => {
    await using site = await setUp();
    site.kafka.injectFault({ kind: "silence", api: "Produce", times: Infinity });
    const program = site.start(only("classic-group", "admin-topics"), "delivery.timeout.ms=2000");
    await eventually(async () => expect((await site.list()).groups).toHaveLength(3));
    program.signal("SIGINT");
    await program.kill("SIGINT");
    expect(findRow(program, "admin-topics")).toMatch(/left out +Interrupted/);
    expect(readResults(program)).toMatchObject({ "clean-up": "works" });
    expect(await site.list()).toEqual(EXISTING);
  });

  it("uses an existing topic on a broker with few APIs, and leaves it as it is", async () => {
    await using site = await setUp({ versions: { CreateTopics: null, ShareFetch: null } });
    const steps = only("consume", "classic-group", "share-group", "admin-changes");
    const program = site.start([...steps, "--topic", "orders"]);
    const withoutTopic = site.start(steps);
    await program.finish();
    expect(readResults(program)).toMatchObject({
      "produce": "left out",
      "consume": "works",
      "classic-group": "works",
      "share-group": "not supported",
      "admin-changes": "left out",
    });
    await expect(withoutTopic.finish()).rejects.toThrow("exited with 1");
    expect(findRow(withoutTopic, "topic")).toMatch(/failed .*Use --topic/);
    expect(await site.list()).toEqual(EXISTING);
  });

  it("names a topic that it could not delete", async () => {
    await using site = await setUp({ versions: { DeleteTopics: null } });
    const program = site.start([...only(), "--prefix", "team.a"]);
    await expect(program.finish()).rejects.toThrow("exited with 1");
    const topic = (await site.list()).topics.find((name) => name.startsWith("team.a-"));
    expect(findRow(program, "clean-up")).toMatch(
      new RegExp(`failed .*The topic ${topic} may be left`),
    );
  });

  it("logs in with a module, and prints no password when that fails", async () => {
    await using site = await setUp();
    mkdirSync("build/cluster", { recursive: true });
    const sasl = { ...SASL, password: "pass-5678" };
    writeFileSync("build/cluster/sasl.mjs", `export default ${JSON.stringify(sasl)};`);
    const program = site.start(["--sasl", "build/cluster/sasl.mjs"]);
    await expect(program.finish()).rejects.toThrow("exited with 1");
    expect(findRow(program, "connect")).toMatch(/failed .*AUTH_FAILED/);
    expect(program.lines.join() + program.stderr).not.toContain("pass-");
  });

  it("rejects a misspelt step before it connects", async () => {
    await expect(startClusterTest([], "--skip", "share-groups").finish())
      .rejects.toThrow(/exited with 2:\nThere is no step "share-groups"/);
  });
});
