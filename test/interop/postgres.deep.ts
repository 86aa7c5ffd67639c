// The sink and the outbox of docs/guide/postgres.md under faults, with a real broker and a real
// Postgres server. postgres.interop.ts has the short round.

import { setTimeout as sleep } from "node:timers/promises";
import process from "node:process";
import { describe, expect, it, onTestFinished } from "vitest";
import { AlterClientQuotas } from "../../codec/protocol/messages/alter-client-quotas.ts";
import { DeleteRecords } from "../../codec/protocol/messages/delete-records.ts";
import { range } from "../support/lists.ts";
import { OutboxTest } from "./postgres/outbox.ts";
import { SinkTest } from "./postgres/sink.ts";
import { type Instance, Stage, stop, stopServers, until, untilFailed } from "./postgres/stage.ts";

/** The statements at whose reply a member of the sink is frozen. */
const FREEZING_POINTS = {
  "in its listener": "SELECT * FROM kafka_offsets",
  "before it locks its offset": "BEGIN",
  "with its rows written and its offset locked": "UPDATE kafka_offsets",
  "before it learns of its commit": "COMMIT",
};

/** Makes a relay that wakes act on its last reply, as if it had frozen just after reading it. */
const WITHOUT_QUERY_TIMEOUT = { parameters: { query_timeout: "600000" } };

/** Repeats `step` in the background. The returned function ends that. */
function repeat(step: () => Promise<unknown>): () => Promise<void> {
  let isRunning = true;
  const running = (async () => {
    while (isRunning) await step().then(() => sleep(20));
  })();
  const end = () => {
    isRunning = false;
    return running;
  };
  onTestFinished(end);
  return end;
}

/** Starts a relay with 600 rows, and a quota that makes its first transaction take over 20 seconds. */
async function startThrottledRelay(t: OutboxTest, ...properties: string[]): Promise<Instance> {
  const relay = await t.stage.start("relay.ts", { properties });
  const entity = [{ entityType: "client-id", entityName: relay.name }];
  const ops = [{ key: "producer_byte_rate", value: 100_000, remove: false }];
  await t.stage.admin.call(AlterClientQuotas, { entries: [{ entity, ops }] });
  (await relay.proxy.holdReply("FROM outbox ORDER BY")).deliver();
  await t.add(...range(600).map((it) => `a${it}`.padEnd(12_000)));
  return relay;
}

for (const protocol of ["classic", "consumer"] as const) {
  describe(`with the ${protocol} protocol, the sink stores each record once`, () => {
    it("while members join, leave, lose replies and are killed under load", async () => {
      const t = await SinkTest.create(protocol, 4);
      const endLoad = repeat(() => t.produce(20).then(() => t.produceAborted()));
      let member = await t.start();
      for (const statement of ["INSERT INTO payments", "UPDATE kafka_offsets", "COMMIT"]) {
        const next = await t.start();
        await t.untilOwners(member, next);
        (await next.proxy.holdReply(statement)).drop();
        await until(() => expect(next.program.stderr).toMatch(/Retrying .* Connection terminated/));
        await member.proxy.holdReply(statement);
        await member.program.kill("SIGKILL");
        await t.untilOwners(next);
        member = next;
      }
      const last = await t.start();
      await t.untilOwners(member, last);
      await stop(member);
      await endLoad();
      await t.expectExactlyOnce();
      await stop(last);
    });

    for (const [when, statement] of Object.entries(FREEZING_POINTS)) {
      it(`if a member freezes ${when}, and wakes without its partition`, async () => {
        const t = await SinkTest.create(protocol);
        await t.produce();
        const frozen = await t.start();
        const reply = await frozen.proxy.holdReply(statement);
        frozen.program.signal("SIGSTOP");
        reply.deliver();
        const next = await t.start();
        await t.untilOwners(next);
        await t.produce();
        await t.expectExactlyOnce();

        frozen.program.signal("SIGCONT");
        await until(() => expect(frozen.program.stderr).toMatch(/lost/i));
        await stop(next);
        await t.untilOwners(frozen);
        await t.produce();
        await t.expectExactlyOnce();
        await stop(frozen);
      });
    }

    it("if a killed member's commit completes after the next owner has started", async () => {
      const t = await SinkTest.create(protocol);
      const killed = await t.start();
      await t.produce();
      await t.expectExactlyOnce();
      // This trigger runs during COMMIT, and waits for the test.
      await t.stage.query(`
      CREATE FUNCTION wait() RETURNS trigger LANGUAGE plpgsql
        AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NULL; END';
      CREATE CONSTRAINT TRIGGER wait AFTER INSERT ON payments INITIALLY DEFERRED
        FOR EACH ROW EXECUTE FUNCTION wait()`);
      const blocker = await t.stage.begin();
      await blocker.query("SELECT pg_advisory_xact_lock(1)");
      await t.produce();
      await t.stage.untilBlocked(killed.name);
      await killed.program.kill("SIGKILL");
      await t.produce();
      const next = await t.start();
      await t.stage.untilBlocked(next.name);
      expect(await t.readAmounts()).toHaveLength(10);
      await blocker.query("COMMIT");
      await t.expectExactlyOnce();
      await stop(next);
      // The killed member's transaction has committed.
      expect(await t.stage.query("SELECT DISTINCT xmin::text FROM payments")).toHaveLength(3);
    });
  });
}

describe("the sink", () => {
  it("makes a second writer wait between reading an offset and updating it", async () => {
    const t = await SinkTest.create("consumer");
    const member = await t.start();
    await t.produce();
    await t.expectExactlyOnce();
    const [reply] = await Promise.all([
      member.proxy.holdReply("INSERT INTO payments"),
      t.produce(),
    ]);
    await expect(t.stage.query("SELECT FROM kafka_offsets FOR UPDATE NOWAIT"))
      .rejects.toThrow("could not obtain lock");
    reply.deliver();
    await t.expectExactlyOnce();
    await stop(member);
  });

  it("continues after a reply that never arrives, and after its idle session ends", async () => {
    const t = await SinkTest.create("consumer");
    await t.produce();
    const member = await t.start();
    await member.proxy.holdReply("COMMIT");
    await t.produce();
    await t.expectExactlyOnce();
    expect(member.program.stderr).toMatch(/Retrying .* Query read timeout/);

    await t.stage.disconnect(member);
    await until(() => expect(member.program.stderr).toMatch(/An idle connection has failed/));
    await t.produce();
    await t.expectExactlyOnce();
    await stop(member);
  });

  it("ignores the group's offsets, and repeats what the database has lost", async () => {
    const t = await SinkTest.create("consumer");
    const { admin, name } = t.stage;
    await t.produce();
    await admin.resetOffsets(name, [{ topic: name, partition: 0, offset: 5n }]);
    const member = await t.start();
    await t.expectExactlyOnce();

    await t.stage.query(
      "DELETE FROM payments WHERE cents >= 3; UPDATE kafka_offsets SET next_offset = 3",
    );
    expect(await t.readAmounts()).toEqual([0, 1, 2]);
    await t.produce();
    await t.expectExactlyOnce();
    await stop(member);
  });

  it("continues if retention has deleted the gap that its offset points to", async () => {
    const t = await SinkTest.create("consumer");
    const { admin, name } = t.stage;
    await t.produce();
    const first = await t.start();
    await t.expectExactlyOnce();
    await stop(first);
    expect(await t.stage.query("SELECT next_offset::int FROM kafka_offsets"))
      .toEqual([{ next_offset: 10 }]);
    const topics = [{ name, partitions: [{ partitionIndex: 0, offset: 11n }] }];
    await admin.call(DeleteRecords, { topics, timeoutMs: 30_000 });
    expect(await admin.listOffsets(name, "start")).toMatchObject([{ offset: 11n }]);

    await t.produce();
    const second = await t.start();
    await t.expectExactlyOnce();
    await stop(second);
  });

  for (const count of [3, 30]) {
    it(`stores ${count} records of a topic that is created again while it runs`, async () => {
      const t = await SinkTest.create("classic");
      await t.produce();
      // With the default session timeout, it keeps its partition and never sees the topic missing.
      const member = await t.stage.start("sink.ts");
      await t.expectExactlyOnce();
      member.program.signal("SIGSTOP");
      await t.recreateTopic();
      await t.producePlain(count);
      member.program.signal("SIGCONT");
      await t.expectExactlyOnce();
      await stop(member);
    });
  }

  it("stores each record of a restored log once, although it restarts twice", async () => {
    const t = await SinkTest.create("classic");
    await t.producePlain(10);
    await t.restoreLog();
    for (const epoch of [-1, expect.any(Number), expect.any(Number)]) {
      const sink = await t.start();
      if (epoch !== -1) await t.producePlain(5);
      await t.expectExactlyOnce();
      const rows = await t.stage.query("SELECT leader_epoch FROM kafka_offsets");
      expect(rows).toEqual([{ leader_epoch: epoch }]);
      await stop(sink);
      expect(sink.program.stderr).not.toMatch(/epoch|truncated/);
    }
  });

  it("continues at a row that has no epoch, in a log with later epochs", async () => {
    const t = await SinkTest.create("consumer");
    await t.producePlain(5);
    await (await t.prepareTruncation())();
    await t.producePlain(5);
    const first = await t.start();
    await t.expectExactlyOnce();
    await stop(first);
    await t.stage.query("ALTER TABLE kafka_offsets DROP leader_epoch");
    await t.stage.query("ALTER TABLE kafka_offsets ADD leader_epoch integer NOT NULL DEFAULT -1");
    await t.producePlain(5);
    const second = await t.start();
    await t.expectExactlyOnce();
    await stop(second);
  });

  for (const [when, signal] of [["runs", "SIGSTOP"], ["is killed", "SIGKILL"]] as const) {
    it(`stores the records that replace others in a truncation while it ${when}`, async () => {
      const t = await SinkTest.create("consumer");
      await t.producePlain(5);
      const truncate = await t.prepareTruncation();
      await t.producePlain(5);
      let member = await t.start();
      await t.expectExactlyOnce();
      if (signal === "SIGKILL") await member.program.kill(signal);
      else member.program.signal(signal);
      await truncate();
      await t.producePlain(8);
      if (signal === "SIGKILL") member = await t.start();
      else member.program.signal("SIGCONT");
      await t.expectExactlyOnce();
      expect(member.program.stderr).toContain("lacks the records from offset 5 to 9");
      await stop(member);
    });
  }
});

describe("the outbox", () => {
  it("keeps the order of each key while writers compete and relays are killed", async () => {
    const t = await OutboxTest.create(3);
    // Each writer takes a key's next number, so that the numbers are in the order of the commits.
    await t.stage.query("CREATE TABLE counts (key text PRIMARY KEY, count int)");
    const endLoads = await Promise.all(
      range(4).map(async (writer) => {
        const db = await t.stage.begin();
        let turn = writer;
        return repeat(async () => {
          const key = "abcde"[turn++ % 5];
          const { rows } = await db.query(
            "INSERT INTO counts VALUES ($1, 1) " +
              "ON CONFLICT (key) DO UPDATE SET count = counts.count + 1 RETURNING count",
            [key],
          );
          await t.addIn(db, `${key}${rows[0].count}`);
          await sleep(writer * 30);
          await db.query(turn % 7 === 0 ? "ROLLBACK AND CHAIN" : "COMMIT AND CHAIN");
        });
      }),
    );
    let active = await t.start();
    for (const delayMs of [0, 5, 10, 20, 40, 80]) {
      await t.untilActive(active);
      const standby = await t.start();
      (await standby.proxy.holdReply("pg_try_advisory_lock")).deliver();
      (await active.proxy.holdReply("DELETE")).deliver();
      (await active.proxy.holdReply("FROM outbox ORDER BY")).deliver();
      await sleep(delayMs);
      active.program.throwIfFailed();
      await active.program.kill("SIGKILL");
      active = standby;
    }
    await t.untilActive(active);
    await Promise.all(endLoads.map((end) => end()));
    await t.untilEmpty();
    await stop(active);

    const counts = await t.stage.query("SELECT * FROM counts");
    expect(counts).toHaveLength(5);
    await until(async () => {
      const records = await t.read();
      for (const { key, count } of counts) {
        const ofKey = records.filter((it) => it.key === key);
        const expected = range(1, count + 1).map((it) => `${key}${it}`);
        // This is how the guide tells a consumer to skip repetitions.
        let highestId = 0;
        const kept = ofKey.filter(({ id }) => id > highestId && (highestId = id));
        expect(kept.map(({ value }) => value)).toEqual(expected);
        expect(ofKey.at(-1)!.value).toBe(expected.at(-1));
      }
    });
  });

  it("gets no old row from a frozen relay that wakes after another has taken over", async () => {
    const t = await OutboxTest.create();
    await t.add("a1", "a2");
    const frozen = await t.stage.start("relay.ts", WITHOUT_QUERY_TIMEOUT);
    const reply = await frozen.proxy.holdReply("FROM outbox ORDER BY");
    frozen.program.signal("SIGSTOP");
    reply.deliver();
    const next = await t.start();
    await t.add("a3");
    await t.expectValues("a1", "a2", "a3");

    frozen.program.signal("SIGCONT");
    await untilFailed(frozen, /exited with 1/);
    await t.add("a4");
    await t.expectValues("a1", "a2", "a3", "a4");
    expect(frozen.program.stderr).toContain("PRODUCER_FENCED");
    await stop(next);
  });

  it("gets no row from a relay that wakes with a lock that has expired", async () => {
    const t = await OutboxTest.create();
    const frozen = await t.stage.start("relay.ts", WITHOUT_QUERY_TIMEOUT);
    const reply = await frozen.proxy.holdReply("pg_try_advisory_lock");
    await t.untilActive(frozen);
    frozen.program.signal("SIGSTOP");
    reply.deliver();
    const next = await t.start();
    await t.add("a1");
    await t.expectValues("a1");

    // The stale relay fences the active one when it connects, so both have to be restarted.
    frozen.program.signal("SIGCONT");
    await untilFailed(frozen, /idle-session timeout/);
    await t.add("a2");
    await untilFailed(next, /PRODUCER_FENCED/);
    const restarted = await t.start();
    await t.expectValues("a1", "a2");
    await stop(restarted);
  });

  it("gets a new relay if the active one stops reading a large result", async () => {
    const t = await OutboxTest.create();
    await t.add(...range(100).map((it) => `a${it}`.padEnd(300_000)));
    const stuck = await t.start();
    await stuck.proxy.holdReply("FROM outbox ORDER BY");
    stuck.program.signal("SIGSTOP");
    const sql = "SELECT wait_event FROM pg_stat_activity WHERE application_name = $1";
    await until(async () => {
      expect(await t.stage.query(sql, stuck.name)).toEqual([{ wait_event: "ClientWrite" }]);
    });
    const next = await t.start();
    await t.untilEmpty();
    await until(async () => expect((await t.read()).map(({ id }) => id)).toEqual(range(1, 101)));
    await stop(next);
  });

  it("gets each row once if a quota makes a transaction outlast idle_session_timeout", async () => {
    const t = await OutboxTest.create();
    const relay = await startThrottledRelay(t, "transaction.timeout.ms=120000");
    await sleep(21_000);
    expect(await t.stage.query("SELECT id FROM outbox")).toHaveLength(600);
    await until(async () =>
      expect(await t.stage.query("SELECT FROM outbox WHERE id = 1")).toEqual([])
    );
    await t.untilEmpty();
    await until(async () => expect((await t.read()).map(({ id }) => id)).toEqual(range(1, 601)));
    await stop(relay);
  });

  it("gets a new relay if the active one freezes during a slow transaction", async () => {
    const t = await OutboxTest.create();
    const frozen = await startThrottledRelay(t);
    (await frozen.proxy.holdReply("SELECT 1")).deliver();
    frozen.program.signal("SIGSTOP");
    const next = await t.start();
    await t.untilActive(next);
    await t.untilEmpty();

    frozen.program.signal("SIGCONT");
    await untilFailed(frozen, /exited with 1/);
    await until(async () => expect((await t.read()).map(({ id }) => id)).toEqual(range(1, 601)));
    await stop(next);
  });

  it("gets a new relay if the active one cannot send its rows within transaction.timeout.ms", async () => {
    const t = await OutboxTest.create();
    const slow = await startThrottledRelay(t, "transaction.timeout.ms=10000");
    const next = await t.start();
    await untilFailed(slow, /transactionTimeoutMs/);
    await t.untilEmpty();
    await until(async () => expect((await t.read()).map(({ id }) => id)).toEqual(range(1, 601)));
    await stop(next);
  });

  it("shows no later row of a key while the broker rejects an earlier one", async () => {
    const t = await OutboxTest.create();
    const setLimit = (bytes: string) =>
      t.stage.admin.alterConfigs({ topic: t.topic }, { "max.message.bytes": bytes });
    await setLimit("1000");
    const large = "a2".padEnd(2_000);
    await t.add("a1", large, "a3");
    await untilFailed(await t.start(), /MESSAGE_TOO_LARGE/);
    expect(await t.read({ isolationLevel: "read_uncommitted" })).not.toEqual([]);
    expect(await t.read()).toEqual([]);

    await setLimit("10000");
    const relay = await t.start();
    await t.expectValues("a1", large, "a3");
    await stop(relay);
  });

  it("has a record for a change whose commit lost its reply, and none for a killed one", async () => {
    const t = await OutboxTest.create(1, "orders");
    const setStatus = (status: string) => t.stage.start("set_status.ts", { args: ["42", status] });
    const relay = await t.start();
    await (await setStatus("placed")).program.finish();

    const killed = await setStatus("cancelled");
    await killed.proxy.holdReply("INSERT INTO outbox");
    await killed.program.kill("SIGKILL");

    const unsure = await setStatus("paid");
    (await unsure.proxy.holdReply("COMMIT")).drop();
    await untilFailed(unsure, /Connection terminated/);
    expect(await t.stage.query("SELECT * FROM orders")).toEqual([{ id: "42", status: "paid" }]);
    await t.expectValues('{"id":"42","status":"placed"}', '{"id":"42","status":"paid"}');
    await stop(relay);
  });
});

it("inTransaction rejects if its callback has caught the error of a statement", async () => {
  const stage = await Stage.create("sink.sql");
  process.env["DATABASE_URL"] = stage.url;
  const { inTransaction, pool } = await import("../../docs/examples/postgres/database.ts");
  onTestFinished(() => pool.end());
  await expect(inTransaction((db) => db.query("SELECT 1 / 0").catch(() => {})))
    .rejects.toThrow("nothing is committed");
});

it("the broker and Postgres shut down, and their directories are removed", stopServers);
