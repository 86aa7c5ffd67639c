// Other people's Kafka clients, and this project's, behind one interface.

import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import process from "node:process";
import { Kafka, logLevel, Partitioners } from "kafkajs";
import { connectConsumer, connectProducer } from "../../../mod.ts";
import { Program } from "../../support/program.ts";

export type GroupProtocol = "classic" | "consumer";

/** A topic of a running cluster. Its consumers use the topic's name as their group ID. */
export interface Target {
  readonly bootstrapServers: string;
  readonly topic: string;
  /** Another group ID, for kafka-wire's consumer only. */
  readonly groupId?: string;
}

export interface Producer {
  /** Sends `KEY:VALUE` lines. They may still be on their way when this returns. */
  send(lines: readonly string[]): unknown;
  close?(): Promise<unknown>;
}

export interface Consumer {
  /** The values that it has received so far. */
  readonly lines: readonly string[];
  /** Leaves the group. */
  close(): Promise<void>;
}

export interface Client {
  readonly name: string;
  readonly protocol: GroupProtocol;
  startProducer(target: Target): Producer;
  /** Starts a member that commits often, and begins at the earliest offset if there is no commit. */
  startConsumer(target: Target): Consumer;
}

/** Makes clients notice a rebalance, and commit, sooner than their defaults do. */
const INTERVAL_MS = 200;

/** Starts one of Kafka's command-line tools, or a Java source file. */
export function startTool(name: string, ...args: readonly string[]): Program {
  return startScript("tool", name, ...args);
}

/** Downloads Kafka's jars if they are missing. */
export async function downloadKafka(): Promise<void> {
  await startScript("jars").finish();
}

function startScript(...args: readonly string[]): Program {
  const { KAFKA_LIB = "build/kafka-lib" } = process.env;
  const env = { ...process.env, KAFKA_LIB: resolve(KAFKA_LIB), KAFKA_STATE: "build/kafka-tools" };
  return new Program("bash", ["test/interop/broker.sh", ...args], env);
}

export function createKafkajs(bootstrapServers: string): Kafka {
  return new Kafka({ brokers: bootstrapServers.split(","), logLevel: logLevel.NOTHING });
}

/** Returns a producer that runs a program for each call. */
function runForEachSend(start: () => Program): Producer {
  return { send: (lines) => start().write(lines).finish() };
}

function toConsumer(program: Program): Consumer {
  return { lines: program.lines, close: () => program.interrupt() };
}

export const kafkajs: Client = {
  name: "kafkajs",
  protocol: "classic",
  startProducer({ bootstrapServers, topic }) {
    const producer = createKafkajs(bootstrapServers)
      .producer({ createPartitioner: Partitioners.DefaultPartitioner });
    return {
      async send(lines) {
        await producer.connect();
        const messages = lines.map((line) => line.split(":"))
          .map(([key, value]) => ({ key: key!, value: value! }));
        await producer.send({ topic, messages });
      },
      close: () => producer.disconnect(),
    };
  },
  startConsumer({ bootstrapServers, topic }) {
    const lines: string[] = [];
    const consumer = createKafkajs(bootstrapServers)
      .consumer({ groupId: topic, heartbeatInterval: INTERVAL_MS, maxWaitTimeInMs: INTERVAL_MS });
    const started = (async () => {
      await consumer.connect();
      await consumer.subscribe({ topic, fromBeginning: true });
      await consumer.run({
        eachMessage: ({ message }) => Promise.resolve(void lines.push(`${message.value}`)),
      });
    })();
    return { lines, close: () => started.then(() => consumer.disconnect()) };
  },
};

export const kcat: Client = {
  name: "kcat",
  protocol: "classic",
  startProducer: ({ bootstrapServers, topic }) =>
    runForEachSend(() =>
      new Program("kcat", ["-b", bootstrapServers, "-P", "-t", topic, "-K:", "-z", "lz4"])
    ),
  startConsumer: ({ bootstrapServers, topic }) =>
    toConsumer(
      new Program("kcat", [
        ...["-b", bootstrapServers, "-u", "-X", "auto.offset.reset=earliest"],
        ...["-X", `heartbeat.interval.ms=${INTERVAL_MS}`],
        ...["-X", `auto.commit.interval.ms=${INTERVAL_MS}`],
        ...["-G", topic, topic],
      ]),
    ),
};

export function platformatic(protocol: GroupProtocol): Client {
  const start = (...args: readonly string[]) =>
    new Program(findRecentNode(), ["test/bench/peers/platformatic_client.mjs", ...args]);
  return {
    name: "@platformatic/kafka",
    protocol,
    startProducer: ({ bootstrapServers, topic }) =>
      runForEachSend(() => start(bootstrapServers, topic)),
    startConsumer: ({ bootstrapServers, topic }) =>
      toConsumer(start(bootstrapServers, topic, topic, protocol)),
  };
}

function findRecentNode(): string {
  const node = process.env["NODE_24"] || process.execPath;
  const version = execFileSync(node, ["--version"], { encoding: "utf8" }).trim();
  if (parseInt(version.slice(1)) >= 22) return node;
  throw new Error(
    `@platformatic/kafka needs Node 22 or later, but ${node} is ${version}. ` +
      "Set NODE_24 to the path of a newer node executable.",
  );
}

export function java(protocol: GroupProtocol): Client {
  return {
    name: "Kafka's console clients",
    protocol,
    startProducer({ bootstrapServers, topic }) {
      const program = startTool(
        "console-producer",
        ...["--bootstrap-server", bootstrapServers, "--topic", topic],
        ...["--command-property", "linger.ms=5"],
        ...["--reader-property", "parse.key=true", "--reader-property", "key.separator=:"],
      );
      return { send: (lines) => program.write(lines), close: () => program.finish() };
    },
    startConsumer({ bootstrapServers, topic }) {
      const properties = [
        `group.protocol=${protocol}`,
        `auto.commit.interval.ms=${INTERVAL_MS}`,
        ...protocol === "classic" ? [`heartbeat.interval.ms=${INTERVAL_MS}`] : [],
      ];
      const program = startTool(
        "console-consumer",
        ...["--bootstrap-server", bootstrapServers, "--topic", topic],
        ...["--group", topic, "--from-beginning"],
        ...properties.flatMap((property) => ["--command-property", property]),
      );
      // The JVM leaves the group in a shutdown hook, and then exits with the signal's status.
      return { lines: program.lines, close: () => program.kill("SIGTERM") };
    },
  };
}

export function kafkaWire(protocol: GroupProtocol): Client {
  return {
    name: "kafka-wire",
    protocol,
    startProducer({ bootstrapServers, topic }) {
      const connecting = connectProducer({ bootstrapServers });
      return {
        async send(lines) {
          const producer = await connecting;
          const records = lines.map((line) => line.split(":"))
            .map(([key, value]) => ({ topic, key, value: value! }));
          await Promise.all(records.map((record) => producer.send(record)));
        },
        close: async () => await (await connecting).close(),
      };
    },
    startConsumer({ bootstrapServers, topic, groupId = topic }) {
      const lines: string[] = [];
      const connecting = connectConsumer({
        bootstrapServers,
        topics: [topic],
        groupId,
        groupProtocol: protocol,
        autoCommitIntervalMs: INTERVAL_MS,
        ...protocol === "classic" && { heartbeatIntervalMs: INTERVAL_MS },
      });
      const running = connecting.then((it) => it.forEach((record) => lines.push(record.text())));
      return { lines, close: () => connecting.then((it) => it.close()).then(() => running) };
    },
  };
}
