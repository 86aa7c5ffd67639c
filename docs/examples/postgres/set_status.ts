// Changes an order, and adds a record about that to the outbox: node set_status.ts 42 paid

import process from "node:process";
import { inTransaction, pool } from "./database.ts";

const [id, status] = process.argv.slice(2);

await inTransaction(async (db) => {
  await db.query(
    "INSERT INTO orders (id, status) VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET status = $2",
    [id, status],
  );
  await db.query(
    "INSERT INTO outbox (topic, key, value) VALUES ('orders', $1, $2)",
    [id, JSON.stringify({ id, status })],
  );
}).finally(() => pool.end());
