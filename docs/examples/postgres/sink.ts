// Copies each record of a topic to Postgres exactly once.

import process from "node:process";
import { connectAdmin, connectConsumer, type Consumer, type ConsumerRecord } from "kafka-wire";
import { readClientProperties } from "kafka-wire/client-parts";
import type { PoolClient } from "pg";
import { inTransaction, pool } from "./database.ts";

const { KAFKA_CONFIG = "client.properties", GROUP_ID = "ledger", TOPIC = "payments" } = process.env;
const WHERE = "WHERE group_id = $1 AND topic = $2 AND partition = $3";

/** Replace this with your own writes. They must all use `db`. */
async function insertRows(db: PoolClient, records: ConsumerRecord[]): Promise<void> {
  const payments = records.map((record) => record.json());
  await db.query(
    "INSERT INTO payments (account, cents) SELECT * FROM unnest($1::text[], $2::bigint[])",
    [payments.map((it) => it.account), payments.map((it) => it.cents)],
  );
}

/** The offset at which this process expects each partition to continue. */
const positions = new Map<number, bigint>();
/** An offset belongs to one log. A topic that is created again has another ID. */
let topicId: string | undefined;

async function findTopicId(): Promise<string | undefined> {
  await using admin = await connectAdmin(readClientProperties(KAFKA_CONFIG));
  return (await admin.describeTopics([TOPIC]))[0]!.topicId;
}

function seek(consumer: Consumer, partition: number, offset: bigint): void {
  consumer.seek({ topic: TOPIC, partition }, offset === 0n ? "start" : offset);
  positions.set(partition, offset);
}

/** Stores those records of one partition that the database does not have yet. */
async function store(records: ConsumerRecord[]): Promise<void> {
  const { partition, offset: first, signal } = records[0]!;
  const next = records.at(-1)!.offset + 1n;
  const key = [GROUP_ID, TOPIC, partition];
  const isStored = await inTransaction(async (db) => {
    // The lock makes other members wait, and a former owner's late commit is visible after it.
    await db.query("INSERT INTO kafka_offsets VALUES ($1, $2, $3, 0) ON CONFLICT DO NOTHING", key);
    const { rows } = await db.query(`SELECT * FROM kafka_offsets ${WHERE} FOR UPDATE`, key);
    const stored = BigInt(rows[0].next_offset);
    if (signal.aborted) return false; // The partition is lost.
    const position = positions.get(partition)!;
    if (stored < position) {
      seek(consumer, partition, stored); // The database has lost commits, as in a failover.
      return false;
    }
    if (first < position) throw new Error(`The log has gone back from ${position} to ${first}.`);
    if (next > stored) {
      await insertRows(db, records.filter(({ offset }) => offset >= stored));
      const update = `UPDATE kafka_offsets SET next_offset = $4, topic_id = $5 ${WHERE}`;
      await db.query(update, [...key, next, topicId]);
    }
    return true;
  });
  if (isStored && !signal.aborted) positions.set(partition, next);
}

const consumer = await connectConsumer({
  ...readClientProperties(KAFKA_CONFIG),
  groupId: GROUP_ID,
  topics: [TOPIC],
  async onPartitionsAssigned(partitions, consumer) {
    topicId = await findTopicId();
    for (const { partition } of partitions) {
      const key = [GROUP_ID, TOPIC, partition];
      const { rows } = await pool.query(`SELECT * FROM kafka_offsets ${WHERE}`, key);
      if (rows[0]?.topic_id && rows[0].topic_id !== topicId) {
        throw new Error(`${TOPIC} was created again. Delete its rows in kafka_offsets.`);
      }
      seek(consumer, partition, BigInt(rows[0]?.next_offset ?? 0));
    }
  },
});
for (const signal of ["SIGTERM", "SIGINT"]) process.once(signal, () => consumer.close());

try {
  await consumer.forEachBatch(async (batch) => {
    for (const partition of new Set(batch.map((record) => record.partition))) {
      const records = batch.filter((record) => record.partition === partition);
      try {
        await store(records);
      } catch (error) {
        console.warn(`Retrying ${TOPIC}-${partition} from offset ${records[0]!.offset}: ${error}`);
        consumer.retry(records, { delayMs: 1_000 });
      }
    }
  }, { maxWaitMs: 200 });
} finally {
  await consumer.close().finally(() => pool.end());
}
