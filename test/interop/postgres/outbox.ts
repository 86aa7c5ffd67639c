// Runs the relay example, and reads what it has committed to Kafka.

import type pg from "pg";
import { expect } from "vitest";
import { connectConsumer, type ConsumerOptions } from "../../../mod.ts";
import { type Instance, Stage, until } from "./stage.ts";

const INSERT = "INSERT INTO outbox (topic, key, value) VALUES ($1, $2, $3)";

export class OutboxTest {
  readonly stage: Stage;
  readonly topic: string;

  static async create(partitions = 1, topic?: string): Promise<OutboxTest> {
    const stage = await Stage.create("outbox.sql");
    const test = new OutboxTest(stage, topic ?? stage.name);
    await stage.admin.createTopics([{ name: test.topic, partitions }]);
    return test;
  }

  private constructor(stage: Stage, topic: string) {
    this.stage = stage;
    this.topic = topic;
  }

  start(): Promise<Instance> {
    return this.stage.start("relay.ts");
  }

  /** Commits rows together. The first letter of a value is its key. */
  async add(...values: string[]): Promise<void> {
    const sql = "INSERT INTO outbox (topic, key, value) SELECT $1, left(v, 1), v " +
      "FROM unnest($2::text[]) AS v";
    await this.stage.query(sql, this.topic, values);
  }

  /** Adds a row in an open transaction, and returns its ID. */
  async addIn(transaction: pg.Client, value: string): Promise<number> {
    const { rows } = await transaction.query(`${INSERT} RETURNING id`, [
      this.topic,
      value[0],
      value,
    ]);
    return Number(rows[0].id);
  }

  /** Waits until the relay has deleted all committed rows. */
  untilEmpty(): Promise<void> {
    return until(async () => expect(await this.stage.query("SELECT id FROM outbox")).toEqual([]));
  }

  /** Waits until this relay is the one that has the lock. */
  untilActive({ name }: Instance): Promise<void> {
    const sql = "SELECT application_name AS name FROM pg_locks JOIN pg_stat_activity USING (pid) " +
      "WHERE locktype = 'advisory' AND objsubid = 2 AND datname = current_database()";
    return until(async () => expect(await this.stage.query(sql)).toEqual([{ name }]));
  }

  async read(options: Pick<ConsumerOptions, "isolationLevel"> = {}) {
    const { bootstrapServers } = this.stage;
    const topics = [this.topic];
    const consumer = await connectConsumer({ bootstrapServers, topics, until: "end", ...options });
    const records: { key: string; value: string; id: number; traceparent: string | undefined }[] =
      [];
    await consumer.forEach((it) => {
      const id = Number(it.header("outbox-id"));
      records.push({
        key: `${it.key}`,
        value: it.text(),
        id,
        traceparent: it.header("traceparent"),
      });
    });
    return records;
  }

  /** Waits until the outbox is empty, and compares the values in the topic. */
  async expectValues(...values: string[]): Promise<void> {
    await this.untilEmpty();
    // The broker writes a transaction's markers after it has confirmed the commit.
    await until(async () => expect((await this.read()).map((it) => it.value)).toEqual(values));
  }
}
