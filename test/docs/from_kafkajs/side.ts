import * as library from "kafka-wire";
import { OffsetFetch } from "kafka-wire/messages";
import kafkajs from "kafkajs";
import { expect } from "vitest";
import { eventually } from "../../support/eventually.ts";
import { readSections, runCode } from "../guide_runner.ts";

export const GUIDE = "docs/guide/from-kafkajs.md";

/** Short intervals let a rebalance and a shutdown end quickly. */
const INTERVAL_MS = 200;
/** The default timeouts for a connection are too short for a busy machine. */
const CONNECT_TIMEOUT_MS = 30_000;

/** The cluster, with the clients that prepare and inspect it for both libraries. */
export interface Environment {
  readonly bootstrapServers: string;
  readonly admin: library.Admin;
  readonly producer: library.Producer;
}

/** One library's run of a comparison. It has its own topics and group, and closes its clients. */
export class Side {
  readonly topic: string;
  readonly otherTopic: string;
  readonly groupId: string;
  /** The offsets that `note` has been called with, for each partition. */
  readonly delivered: number[][] = [];
  readonly #library: "kafkajs" | "kafka-wire";
  readonly #environment: Environment;
  readonly #kafka: kafkajs.Kafka;
  readonly #closers: (() => Promise<unknown>)[] = [];
  readonly #loops: Promise<unknown>[] = [];

  constructor(name: "kafkajs" | "kafka-wire", environment: Environment) {
    this.topic = this.groupId = `${name}-${crypto.randomUUID()}`;
    this.otherTopic = `${this.topic}-other`;
    this.#library = name;
    this.#environment = environment;
    this.#kafka = new kafkajs.Kafka({
      brokers: environment.bootstrapServers.split(","),
      connectionTimeout: CONNECT_TIMEOUT_MS,
      logLevel: kafkajs.logLevel.NOTHING,
    });
  }

  get admin(): library.Admin {
    return this.#environment.admin;
  }

  get #options() {
    const { bootstrapServers } = this.#environment;
    return { bootstrapServers, connectTimeoutMs: CONNECT_TIMEOUT_MS, onEvent() {} };
  }

  /** Creates a topic with `count` records in each partition. */
  async createTopic(partitions: number, count = 0, topic = this.topic): Promise<void> {
    await this.admin.createTopics([{ name: topic, partitions }]);
    await this.append(count, { topic });
  }

  /** Adds `count` records to each partition, one batch each, and returns the new ends. */
  async append(count: number, fields: Partial<library.ProducerRecord> = {}): Promise<number[]> {
    const record = { topic: this.topic, key: "key", value: "value", ...fields };
    const ends = await this.admin.listOffsets(record.topic, "end");
    await Promise.all(ends.map(async ({ partition }) => {
      for (let i = 0; i < count; i++) {
        await this.#environment.producer.send({ ...record, partition });
      }
    }));
    return ends.map(({ offset }) => Number(offset) + count);
  }

  /** Returns each partition's records, with the size of the value and the header `id`. */
  async readLog(topic = this.topic) {
    const consumer = await library
      .connectConsumer({ ...this.#options, topics: [topic], until: "end" });
    const log: { key?: string; id?: string; size?: number; timestamp: number }[][] = [];
    for await (const record of consumer) {
      const { partition, key, value, timestamp } = record;
      (log[partition] ??= []).push({
        ...key && { key: `${key}` },
        ...value && { size: value.length },
        ...record.headers.length > 0 && { id: record.header("id")! },
        timestamp,
      });
    }
    return log;
  }

  /** Returns the group's commit for each partition. The offset is -1 if there is none. */
  async readCommits(name = this.topic): Promise<{ offset: number; metadata: string }[]> {
    const { admin, groupId } = this;
    const [topic] = await admin.describeTopics([name]);
    const topics = [{ name, partitionIndexes: [...topic!.partitions.keys()] }];
    const response = await eventually(async () =>
      library.throwOnError(
        await admin.call(
          OffsetFetch,
          { groupId, topics, requireStable: true },
          { route: { coordinator: "group", key: groupId } },
        ),
      )
    );
    return [...response.topics[0]!.partitions]
      .sort((a, b) => a.partitionIndex - b.partitionIndex)
      .map((it) => ({ offset: Number(it.committedOffset), metadata: it.metadata ?? "" }));
  }

  async readCommitted(topic = this.topic): Promise<number[]> {
    return (await this.readCommits(topic)).map(({ offset }) => offset);
  }

  async waitForCommitted(offsets: number[]): Promise<void> {
    await eventually(async () => expect(await this.readCommitted()).toEqual(offsets));
  }

  /** Adds a delivery to `delivered`. */
  note({ partition, offset }: { partition: number; offset: string | bigint }): void {
    (this.delivered[partition] ??= []).push(Number(offset));
  }

  /** An `eachMessage` handler that only notes its message. */
  readonly eachMessage = ({ partition, message }: kafkajs.EachMessagePayload): Promise<void> =>
    Promise.resolve(this.note({ partition, offset: message.offset }));

  /** Waits until the latest delivery of each partition is the record before its end. */
  async waitForEnds(ends: readonly number[]): Promise<void> {
    await eventually(() => expect(this.delivered.map((it) => it.at(-1)! + 1)).toEqual(ends));
  }

  async connectKafkajsProducer(config?: kafkajs.ProducerConfig): Promise<kafkajs.Producer> {
    const { DefaultPartitioner: createPartitioner } = kafkajs.Partitioners;
    const producer = this.#kafka.producer({ createPartitioner, ...config });
    this.#closers.push(() => producer.disconnect());
    await producer.connect();
    return producer;
  }

  /** By default, it subscribes to `topic` from the beginning. */
  async connectKafkajsConsumer(
    config?: Partial<kafkajs.ConsumerConfig>,
    subscriptions: kafkajs.ConsumerSubscribeTopics[] = [
      { topics: [this.topic], fromBeginning: true },
    ],
  ): Promise<kafkajs.Consumer> {
    const intervals = { heartbeatInterval: INTERVAL_MS, maxWaitTimeInMs: INTERVAL_MS };
    const consumer = this.#kafka.consumer({ groupId: this.groupId, ...intervals, ...config });
    this.#closers.push(() => consumer.disconnect());
    await consumer.connect();
    for (const subscription of subscriptions) await consumer.subscribe(subscription);
    return consumer;
  }

  async connectKafkajsAdmin(): Promise<kafkajs.Admin> {
    const admin = this.#kafka.admin();
    this.#closers.push(() => admin.disconnect());
    await admin.connect();
    return admin;
  }

  async connectProducer(options?: Partial<library.ProducerOptions>): Promise<library.Producer> {
    const producer = await library.connectProducer({ ...this.#options, ...options });
    this.#closers.push(() => producer.close());
    return producer;
  }

  async connectConsumer(options?: Partial<library.ConsumerOptions>): Promise<library.Consumer> {
    const consumer = await library.connectConsumer({
      groupId: this.groupId,
      topics: [this.topic],
      heartbeatIntervalMs: INTERVAL_MS,
      ...options,
      ...this.#options,
    });
    this.#closers.push(() => consumer.close());
    return consumer;
  }

  /** Lets a loop run in the background. If it fails, so does `stop`. */
  start(loop: Promise<unknown>): void {
    loop.catch(() => {});
    this.#loops.push(loop);
  }

  /** Runs a section's example on this side's topic and group, and returns the consumer it connects. */
  async runExample(heading: string, variables: object = {}): Promise<library.Consumer | undefined> {
    const code = readSections(GUIDE).find((it) => it.heading === heading)!.examples[0]!
      .replace('"orders"', `"${this.topic}"`).replace('"billing"', `"${this.groupId}"`);
    let consumer: library.Consumer | undefined;
    const connectConsumer = async (options: library.ConsumerOptions) =>
      consumer = await this.connectConsumer(options);
    await runCode(code, { "kafka-wire": { connectConsumer } }, variables);
    return consumer;
  }

  /** Adds a member of this side's library to the group, and returns a function that removes it. */
  async join(): Promise<() => Promise<void>> {
    if (this.#library === "kafkajs") {
      const consumer = await this.connectKafkajsConsumer();
      await consumer.run({ eachMessage: this.eachMessage });
      return () => consumer.disconnect();
    }
    const consumer = await this.connectConsumer();
    this.start(consumer.forEach((record) => this.note(record)));
    await eventually(() => expect(consumer.status().state).toBe("running"));
    return () => consumer.close();
  }

  /** Lets a second member join the group and leave it. */
  async rebalance(): Promise<void> {
    const leave = await this.join();
    await leave();
  }

  /** Stops the clients, and returns the existing records that a new member then receives. */
  async restart(): Promise<number[][]> {
    await this.stop();
    const earlier = this.delivered.splice(0);
    // A last record shows that no other will come.
    const ends = await this.append(1);
    await this.join();
    await this.waitForEnds(ends);
    await this.stop();
    return this.delivered.splice(0, Infinity, ...earlier).map((it) => it.slice(0, -1));
  }

  /** Closes the clients gracefully, and waits for their loops. */
  async stop(): Promise<void> {
    await Promise.all(this.#closers.splice(0).map((close) => close()));
    await Promise.all(this.#loops.splice(0));
  }
}
