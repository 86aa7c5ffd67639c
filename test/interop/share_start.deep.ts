// Where a new share group starts, on a broker that has never had one.

import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import {
  type ClientEvent,
  connectAdmin,
  connectProducer,
  connectShareConsumer,
  type ShareConsumerOptions,
} from "../../mod.ts";
import { range } from "../support/lists.ts";
import { Broker } from "./broker.ts";
import { eventually } from "./eventually.ts";

const PARTITIONS = 6;

const broker = await Broker.start();
const bootstrapServers = `127.0.0.1:${broker.port}`;
const ALICE = {
  bootstrapServers: `127.0.0.1:${broker.ports.saslPlaintext}`,
  tls: false,
  sasl: { mechanism: "PLAIN", username: "alice", password: "alice-secret" },
} as const;

/** Creates a topic with 60 jobs. Alice may only read it, and the group of the same name. */
async function createQueue(name: string): Promise<void> {
  await using admin = await connectAdmin({ bootstrapServers });
  await admin.createTopics([{ name, partitions: PARTITIONS }]);
  const grant = ["--add", "--allow-principal", "User:alice", "--operation", "Read"];
  const resources = ["--topic", name, "--group", name];
  await broker.tool("acls", "--bootstrap-server", bootstrapServers, ...grant, ...resources);
  await send(name, range(60));
}

async function send(topic: string, jobs: readonly number[]): Promise<void> {
  await using producer = await connectProducer({ bootstrapServers });
  await producer.sendAll(jobs.map((it) => ({ topic, partition: it % PARTITIONS, value: `${it}` })));
}

/** Starts twelve workers at once. */
async function startWorkers(name: string, options: Partial<ShareConsumerOptions>) {
  const [jobs, warnings] = [new Set<number>(), new Set<string>()];
  const onEvent = ({ level, type }: ClientEvent) => level === "warn" && warnings.add(type);
  const all = { bootstrapServers, groupId: name, topics: [name], onEvent, ...options };
  const workers = await Promise.all(range(12).map(() => connectShareConsumer(all)));
  const loops = workers.map((it) => it.forEach((record) => void jobs.add(Number(record.text()))));
  const close = () => Promise.all([...workers.map((it) => it.close()), ...loops]);
  return { jobs, warnings, close };
}

const CASES = {
  "by default": {},
  "with only READ and earliest": { ...ALICE, autoOffsetReset: "earliest" },
} as const;

for (const [i, [how, options]] of Object.entries(CASES).entries()) {
  it(`twelve workers that start at once get every job ${how}`, async () => {
    const name = `jobs-${i}`;
    await createQueue(name);
    const { jobs, warnings, close } = await startWorkers(name, options);
    await send(name, range(60, 120));
    await eventually(() => expect(jobs).toEqual(new Set(range(120))), 60_000);
    await close();
    expect(warnings).toEqual(new Set());

    await send(name, range(120, 180));
    const next = await startWorkers(name, options);
    await eventually(() => expect(next.jobs).toEqual(new Set(range(120, 180))), 60_000);
    await next.close();
  });
}

it("workers with only READ override no config by default, and warn", async () => {
  await createQueue("unread");
  const { jobs, warnings, close } = await startWorkers("unread", ALICE);
  await eventually(() => expect(warnings).toEqual(new Set(["noStartOffset"])), 60_000);
  await close();
  expect(jobs.size).toBe(0);
});

it("the broker shuts down and its directory is removed", async () => {
  await broker.stop();
  expect(existsSync(broker.directory)).toBe(false);
});
