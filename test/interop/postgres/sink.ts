// Runs the sink example, and compares its table with the records that were committed to its topic.

import { readFile, stat, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { PARTITION_LEADER_EPOCH_OFFSET } from "../../../codec/protocol/records/header_offsets.ts";
import { readBatches } from "../../../codec/protocol/records/mod.ts";
import { connectProducer, type Producer } from "../../../mod.ts";
import { range } from "../../support/lists.ts";
import type { GroupProtocol } from "../clients.ts";
import { HEARTBEAT_INTERVAL_MS, type Instance, SESSION_TIMEOUT_MS, Stage, until } from "./stage.ts";

export class SinkTest {
  readonly stage: Stage;
  readonly #protocol: GroupProtocol;
  readonly #partitions: number;
  readonly #producer: Producer;
  /** Each record has another amount, by which its row is recognized. */
  readonly #amounts: number[] = [];

  static async create(protocol: GroupProtocol, partitions = 1): Promise<SinkTest> {
    const stage = await Stage.create("sink.sql");
    const { name, bootstrapServers } = stage;
    await stage.admin.createTopics([{ name, partitions }]);
    const producer = await connectProducer({ bootstrapServers, transactionalId: name });
    onTestFinished(() => producer.close());
    return new SinkTest(stage, protocol, partitions, producer);
  }

  private constructor(
    stage: Stage,
    protocol: GroupProtocol,
    partitions: number,
    producer: Producer,
  ) {
    this.stage = stage;
    this.#protocol = protocol;
    this.#partitions = partitions;
    this.#producer = producer;
  }

  start(): Promise<Instance> {
    const timeouts = [
      `session.timeout.ms=${SESSION_TIMEOUT_MS}`,
      `heartbeat.interval.ms=${HEARTBEAT_INTERVAL_MS}`,
    ];
    const properties = this.#protocol === "classic" ? timeouts : ["group.protocol=consumer"];
    return this.stage.start("sink.ts", { properties });
  }

  /** Commits records to all partitions. The transaction's marker leaves a gap in their offsets. */
  async produce(count = 10): Promise<void> {
    const amounts = range(this.#amounts.length, this.#amounts.length + count);
    await this.#producer.transaction((it) => it.sendAll(amounts.map((it) => this.#toRecord(it))));
    this.#amounts.push(...amounts);
  }

  /** Leaves a wider gap, with records that must not be stored. */
  async produceAborted(): Promise<void> {
    await expect(this.#producer.transaction(async (transaction) => {
      await transaction.sendAll(range(1e9, 1e9 + 10).map((it) => this.#toRecord(it)));
      throw new Error("Aborted on purpose");
    })).rejects.toThrow("Aborted on purpose");
  }

  /** Writes records to partition 0 without a transaction, and so whatever has become of the log. */
  async producePlain(count: number): Promise<void> {
    const amounts = range(this.#amounts.length, this.#amounts.length + count);
    await using producer = await connectProducer({ bootstrapServers: this.stage.bootstrapServers });
    await producer.sendAll(amounts.map((it) => ({ ...this.#toRecord(it), partition: 0 })));
    this.#amounts.push(...amounts);
  }

  async recreateTopic(): Promise<void> {
    const { admin, name } = this.stage;
    await admin.deleteTopics([name]);
    await until(() => admin.createTopics([{ name }]));
  }

  /** Returns a function that kills the broker, and makes it lose what partition 0 gets from now. */
  async prepareTruncation(): Promise<() => Promise<void>> {
    const [{ broker }, segment] = [this.stage, this.#segment];
    const { size } = await stat(segment);
    return async () => {
      await broker.kill();
      await truncate(segment, size);
      await broker.restart();
    };
  }

  /** Gives the batches of partition 0 a higher epoch than its leader has, as a restore would. */
  async restoreLog(): Promise<void> {
    await this.stage.broker.shutDown();
    const bytes = await readFile(this.#segment);
    for (const batch of readBatches(bytes)) {
      const view = new DataView(batch.bytes.buffer, batch.bytes.byteOffset);
      view.setInt32(PARTITION_LEADER_EPOCH_OFFSET, 50);
    }
    await writeFile(this.#segment, bytes);
    await this.stage.broker.restart();
  }

  async readAmounts(): Promise<number[]> {
    const rows = await this.stage.query("SELECT cents::int FROM payments ORDER BY cents");
    return rows.map(({ cents }) => cents);
  }

  /** Waits until no record is missing, and checks that the table has each of them once. */
  async expectExactlyOnce(): Promise<void> {
    await until(async () => {
      const stored = new Set(await this.readAmounts());
      expect(this.#amounts.filter((it) => !stored.has(it)), "missing records").toEqual([]);
    });
    expect(await this.readAmounts()).toEqual(this.#amounts);
  }

  /** Waits until the group has exactly these members, and each of them has a partition. */
  untilOwners(...members: Instance[]): Promise<void> {
    return until(async () => {
      const group = await this.stage.admin.describeGroup(this.stage.name);
      expect(group).toMatchObject({ type: this.#protocol, state: "Stable" });
      expect(group.members.map((it) => [it.clientId, it.partitions.length > 0]).sort())
        .toEqual(members.map(({ name }) => [name, true]).sort());
    });
  }

  get #segment(): string {
    return join(this.stage.broker.logDir, `${this.stage.name}-0`, `${"0".repeat(20)}.log`);
  }

  #toRecord(cents: number) {
    const value = JSON.stringify({ account: `account${cents % 7}`, cents });
    return { topic: this.stage.name, partition: cents % this.#partitions, value };
  }
}
