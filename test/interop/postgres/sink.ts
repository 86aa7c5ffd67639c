// Runs the sink example, and compares its table with the records that were committed to its topic.

import { expect, onTestFinished } from "vitest";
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

  #toRecord(cents: number) {
    const value = JSON.stringify({ account: `account${cents % 7}`, cents });
    return { topic: this.stage.name, partition: cents % this.#partitions, value };
  }
}
