// Runs docs/examples/mirror.ts between two real brokers, and compares what kcat reads from them.

import { expect, it } from "vitest";
import { connectAdmin, connectBroker, connectProducer, throwOnError } from "kafka-wire";
import { DeleteRecords } from "kafka-wire/messages";
import { readBatches } from "kafka-wire/records";
import { Program } from "../support/program.ts";
import { Broker } from "./broker.ts";
import { eventually } from "../support/eventually.ts";
import { fetchRecords } from "./topics.ts";

const CODECS = ["none", "gzip", "snappy", "lz4", "zstd"] as const;
const TOPICS = {
  codecs: {},
  transactions: {},
  compacted: { "cleanup.policy": "compact", "min.cleanable.dirty.ratio": "0", "segment.ms": "1" },
  appended: { "message.timestamp.type": "LogAppendTime" },
  large: {},
  restarts: { "retention.ms": "-1" },
};
type Topic = keyof typeof TOPICS;
const TARGET_CONFIGS = { large: { "max.message.bytes": "2000" }, restarts: TOPICS.restarts };
/** A broker does not keep the state of a producer whose last timestamp is this old. */
const LONG_AGO = 1_700_000_000_000;

const [source, target] = await Promise.all([
  Broker.start({ KAFKA_EXTRA: "log.cleaner.backoff.ms=100" }),
  Broker.start(),
]);
const getAddress = ({ port }: Broker) => `127.0.0.1:${port}`;
const bootstrapServers = getAddress(source);

async function createTopics(
  broker: Broker,
  configs: { [topic in Topic]?: Record<string, string> },
) {
  const admin = await connectAdmin({ bootstrapServers: getAddress(broker) });
  const topics = (Object.keys(TOPICS) as Topic[])
    .map((name) => ({ name, partitions: 1, configs: configs[name] ?? {} }));
  await admin.createTopics(topics).finally(() => admin.close());
}
await Promise.all([createTopics(source, TOPICS), createTopics(target, TARGET_CONFIGS)]);

/** Writes one batch with kcat, with a record for each key. */
async function write(topic: Topic, keys: string, codec = "lz4"): Promise<void> {
  const args = ["-P", "-b", bootstrapServers, "-t", topic, "-z", codec, "-K:", "-H", `by=${codec}`];
  const lines = [...keys].map((key, i) => `${key}:${`${codec} ${i} `.repeat(50)}`);
  await new Program("kcat", [...args, "-X", "linger.ms=100"]).write(lines).finish();
}

/** Returns the key, timestamp, headers and value of each committed record. */
function read(broker: Broker, topic: Topic): Promise<string[]> {
  const args = ["-C", "-b", getAddress(broker), "-t", topic, "-eqZ", "-f", "%k %T %h %s\n"];
  return new Program("kcat", [...args, "-X", "check.crcs=true", "-X", "fetch.wait.max.ms=10"])
    .finish();
}

const toKeys = (lines: readonly string[]) => lines.map((line) => line.split(" ")[0]).join("");

async function listBatches({ port }: Broker, topic: Topic) {
  const client = await connectBroker({ host: "127.0.0.1", port });
  return [...readBatches(await fetchRecords(client, topic).finally(() => client.close()))];
}

const startMirror = (topic: Topic) =>
  Program.startExample("mirror.ts", bootstrapServers, getAddress(target), topic);

/** Stops the mirror once it has reached `offset`, and returns the keys of the equal records. */
async function compare(topic: Topic, offset: number, mirror = startMirror(topic)): Promise<string> {
  await eventually(
    () => expect(mirror.lines.at(-1), mirror.stderr).toContain(` ${offset}@`),
    60_000,
  )
    .finally(() => mirror.kill("SIGKILL"));
  const [originals, copies] = await Promise.all([read(source, topic), read(target, topic)]);
  expect(copies).toEqual(originals);
  return toKeys(copies);
}

it("the mirror passes on batches of all five codecs as they are", async () => {
  for (const codec of CODECS) await write("codecs", "abc", codec);
  expect(await compare("codecs", 15)).toBe("abc".repeat(5));
  const copies = await listBatches(target, "codecs");
  expect([...new Set(copies.map(({ codec }) => codec))]).toEqual(CODECS);
  expect(copies.map(({ block }) => block))
    .toEqual((await listBatches(source, "codecs")).map(({ block }) => block));
});

it("the mirror skips an aborted transaction, and deleted records at the start of a batch", async () => {
  const topic = "transactions";
  const producer = await connectProducer({ bootstrapServers, transactionalId: "writer" });
  const transact = (keys: string, error?: Error) =>
    producer.transaction(async (transaction) => {
      await Promise.all([...keys].map((key) => transaction.send({ topic, key, value: key })));
      if (error) throw error;
    });
  await transact("abc");
  await expect(transact("xy", new Error("Abort"))).rejects.toThrow("Abort");
  await transact("de");
  await producer.close();
  const admin = await connectAdmin({ bootstrapServers });
  const topics = [{ name: topic, partitions: [{ partitionIndex: 0, offset: 1n }] }];
  throwOnError(await admin.call(DeleteRecords, { topics, timeoutMs: 30_000 }));
  await admin.close();
  expect(await compare(topic, 10)).toBe("bcde");
});

it("the mirror copies what compaction has left, with its tombstones", async () => {
  const topic = "compacted";
  const producer = await connectProducer({ bootstrapServers, compressionType: "gzip" });
  // A later timestamp starts a new segment, and only closed segments are compacted.
  for (const keys of ["abcd", "bd", "T", "e"]) {
    const timestamp = keys === "e" ? Date.now() : LONG_AGO;
    const toRecord = (key: string) => ({ topic, key, value: key === "T" ? null : key, timestamp });
    await producer.sendAll([...keys].map(toRecord));
  }
  await producer.close();
  await eventually(async () => {
    const batches = await listBatches(source, topic);
    expect(batches.slice(0, 3).map(({ count }) => count)).toEqual([2, 2, 1]);
    expect(batches[2]!.deleteHorizonMs).not.toBeNull();
  });
  expect(await compare(topic, 8)).toBe("acbdTe");
});

it("the mirror keeps the source's append times", async () => {
  for (const codec of ["none", "zstd"]) await write("appended", "abc", codec);
  expect((await listBatches(source, "appended"))[0]!.timestampType).toBe("logAppend");
  expect(await compare("appended", 6)).toBe("abcabc");
});

it("the mirror splits a batch that is too large for the target", async () => {
  await write("large", "abcdefghijklm", "none");
  expect((await listBatches(source, "large"))[0]!.bytes.length).toBeGreaterThan(2_000);
  expect(await compare("large", 13)).toBe("abcdefghijklm");
});

it("the mirror copies each record once while the target is killed and the source restarts", async () => {
  const topic = "restarts";
  const producer = await connectProducer({
    bootstrapServers,
    compressionType: "lz4",
    onEvent() {},
  });
  // Each record is a batch, so that the mirror is busy when a broker goes down.
  for (let i = 0; i < 1_500; i++) {
    await producer.send({ topic, key: `${i},`, value: `${i}`, timestamp: LONG_AGO + i });
  }
  await producer.close();
  const mirror = startMirror(topic);
  await eventually(() => expect(mirror.lines.length).toBeGreaterThan(10));
  await target.kill();
  expect(parseInt(mirror.lines.at(-1)!.split(" ")[1]!)).toBeLessThan(1_500);
  await source.shutDown();
  await Promise.all([source.restart(), target.restart()]);
  await write(topic, "z");
  const keys = Array.from({ length: 1_500 }, (_, i) => `${i},`).join("");
  expect(await compare(topic, 1_501, mirror)).toBe(`${keys}z`);
});

it("each test broker shuts down", async () => {
  const leftOver = await Program.killAll();
  await Promise.all([source.stop(), target.stop()]);
  expect(leftOver).toBe(0);
});
