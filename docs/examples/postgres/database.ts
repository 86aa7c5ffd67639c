// A connection pool and transactions, for the sink and for programs that write to the outbox.

import process from "node:process";
import pg from "pg";

export const pool: pg.Pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  connectionTimeoutMillis: 10_000,
  query_timeout: 20_000, // By default, pg waits for a lost reply for ever.
});
// A broken connection emits "error", which ends the process unless there is a listener. The pool
// listens only while the connection is idle. At other times its query rejects too, so that is enough.
pool.on("error", (error) => console.warn(`An idle connection has failed: ${error}`));
pool.on("connect", (client) => client.on("error", () => {}));

/** Runs `work` in a transaction. If this rejects, the transaction may still have committed. */
export async function inTransaction<T>(work: (db: pg.PoolClient) => Promise<T>): Promise<T> {
  const db = await pool.connect();
  try {
    // If this process freezes, Postgres ends the transaction and releases its locks.
    await db.query("BEGIN; SET LOCAL idle_in_transaction_session_timeout = '10s'");
    const result = await work(db);
    const { command } = await db.query("COMMIT");
    if (command !== "COMMIT") throw new Error("A statement has failed, so nothing is committed.");
    db.release();
    return result;
  } catch (error) {
    db.release(true); // Closing the connection rolls back, and does not wait for a reply.
    throw error;
  }
}
