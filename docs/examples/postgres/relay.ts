// Moves the rows of the outbox to Kafka: each at least once, and in order for its key.

import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { connectProducer } from "kafka-wire";
import { readClientProperties } from "kafka-wire/client-parts";
import pg from "pg";

const { KAFKA_CONFIG = "client.properties", DATABASE_URL } = process.env;
/** All relays of one outbox must have the same ID, and no other producer may have it. */
const TRANSACTIONAL_ID = "shop-outbox";

let isStopping = false;
for (const signal of ["SIGTERM", "SIGINT"]) process.once(signal, () => isStopping = true);

// This is not a pool, because the queries must fail once the session that has the lock has ended.
const db = new pg.Client({
  connectionString: DATABASE_URL,
  connectionTimeoutMillis: 10_000,
  query_timeout: 20_000,
});
db.on("error", (error) => console.warn(`The connection has failed: ${error}`));

/** Waits for Kafka, with a query every 5 seconds so that Postgres does not end the idle session. */
async function keepSessionDuring<T>(work: Promise<T>): Promise<T> {
  const done = work.then(() => true);
  while (!await Promise.race([done, sleep(5_000, false, { ref: false })])) {
    await db.query("SELECT 1");
  }
  return work;
}

async function relay(): Promise<void> {
  // Connecting fences the previous relay, so that it cannot write old rows after newer ones.
  const producer = await keepSessionDuring(connectProducer({
    ...readClientProperties(KAFKA_CONFIG),
    transactionalId: TRANSACTIONAL_ID,
  }));
  try {
    while (!isStopping) {
      // A lower ID can be committed later, so do not continue after the last ID that was sent.
      const { rows } = await db.query("SELECT * FROM outbox ORDER BY id LIMIT 500");
      if (rows.length === 0) {
        await sleep(200);
        continue;
      }
      const records = rows.map(({ id, topic, key, value, headers }) => (
        { topic, key, value, headers: { ...headers, "outbox-id": String(id) } }
      ));
      // If one record fails, the transaction also takes back the later ones.
      await keepSessionDuring(producer.transaction((transaction) => transaction.sendAll(records)));
      await db.query("DELETE FROM outbox WHERE id = ANY($1)", [rows.map(({ id }) => id)]);
    }
  } finally {
    await producer.close({ timeoutMs: 5_000 });
  }
}

await db.connect();
try {
  // If this process freezes or is cut off, Postgres ends the session and releases its lock.
  await db.query("SET idle_session_timeout = '20s'; SET tcp_user_timeout = '20s'");
  while (!isStopping) {
    const { rows } = await db.query(
      "SELECT pg_try_advisory_lock('outbox'::regclass::int, 0) AS ok",
    );
    if (rows[0].ok) await relay();
    else await sleep(1_000);
  }
} finally {
  await db.end();
}
