// Retention costs a consumer only the records that it has deleted before they were fetched. A
// truncated log gives the same error, but its lost offsets must not be committed.

import { describe, expect } from "vitest";
import type { Consumer, ConsumerOptions, ConsumerRecord } from "kafka-wire";
import { FetchServer, ListOffsetsServer } from "kafka-wire/messages";
import { type Deployment, ONE_PARTITION, P0, P1, scenario } from "../../../support/kit.ts";
import { catchClientError } from "../../../support/promises.ts";
import { EAGER, LOADING, MANUAL, RARE_COMMITS } from "../fixtures.ts";

const NO_OFFSET = { reason: "NO_OFFSET" };
const NONE = { autoOffsetReset: "none" } as const;
const LATEST = { ...EAGER, autoOffsetReset: "latest" } as const;
const NO_EPOCHS = { ...ONE_PARTITION, versions: { OffsetForLeaderEpoch: null } };
const ALWAYS = { times: Infinity };

type Commit = (t: Deployment, consumer: Consumer, input: ConsumerRecord[]) => Promise<void>;

const COMMITS = {
  "commit()": (_, consumer) => consumer.commit(),
  "commit(records)": (_, consumer, input) => consumer.commit(input),
  async "a transaction"(t, _, input) {
    const producer = await t.connectProducer({
      transactionalId: "copy",
      transactionTimeoutMs: 20_000,
    });
    await producer.transaction(() => {}, { input });
  },
} satisfies Record<string, Commit>;

function expire(t: Deployment): void {
  t.append(10);
  t.log().deleteBefore(15n);
}

const truncate = (t: Deployment) => t.cluster.truncate("orders", 0, 5n);

/** Starts a consumer with "none" at offset 0, and waits until it has finished ten records. */
async function readTen(t: Deployment, options: Partial<ConsumerOptions>) {
  t.append(10);
  t.setCommitted(0);
  const reader = await t.connect({ ...NONE, ...options });
  const reading = reader.read();
  await t.untilEqual(() => reader.offsets().length, 10, 4_000);
  /** Changes the log between two Fetch requests, and waits for the loop's error. */
  const failAfter = async (change: (t: Deployment) => void) => {
    reader.consumer.pause(P0);
    await t.sleep(600);
    change(t);
    reader.consumer.resume(P0);
    await expect(reading).rejects.toMatchObject({ ...NO_OFFSET, offset: 10n });
  };
  return { reader, consumer: reader.consumer, failAfter };
}

function test(name: string, body: (t: Deployment) => Promise<void>): void {
  scenario(name, body, NO_EPOCHS);
}

describe('with "none", the records that retention has deleted since their delivery', () => {
  for (const [name, commit] of Object.entries<Commit>(COMMITS)) {
    test(`are committed by ${name}, also if the first lookups fail`, async (t) => {
      const { reader, consumer, failAfter } = await readTen(t, MANUAL);
      await failAfter(expire);
      t.fail("ListOffsets", "LEADER_NOT_AVAILABLE", { times: 2 });
      await commit(t, consumer, reader.records);
      expect(t.committed()).toBe(10);
    });

    test(`are committed by ${name} while a new loop's Fetch is in flight`, async (t) => {
      const { reader, consumer, failAfter } = await readTen(t, MANUAL);
      await failAfter(expire);
      await t.sleep(2_000);
      t.cluster.injectFault({ kind: "slow", api: "Fetch", delayMs: 3_000 });
      const reading = reader.read().catch(() => {});
      await t.sleep(100);
      await commit(t, consumer, reader.records);
      expect(t.committed()).toBe(10);
      await reading;
    });

    test(`are withheld by ${name} only while the lookup is denied`, async (t) => {
      const { reader, consumer, failAfter } = await readTen(t, MANUAL);
      await failAfter(expire);
      t.fail("ListOffsets", "TOPIC_AUTHORIZATION_FAILED");
      const { message } = await catchClientError(commit(t, consumer, reader.records));
      expect([t.committed(), message]).toEqual([0, expect.stringContaining("TOPIC_AUTHORIZ")]);
      if (name === "a transaction") return; // Its abort has moved the consumer back.
      await commit(t, consumer, reader.records);
      expect(t.committed()).toBe(10);
    });

    test(`are not committed by ${name} while the leader gives no answer`, async (t) => {
      const { reader, consumer, failAfter } = await readTen(t, MANUAL);
      await failAfter(expire);
      t.fail("ListOffsets", "LEADER_NOT_AVAILABLE", ALWAYS);
      const { message } = await catchClientError(commit(t, consumer, reader.records));
      expect([t.committed(), message]).toEqual([0, expect.stringContaining("in time")]);
    });
  }

  test("are committed automatically", async (t) => {
    const { failAfter } = await readTen(t, EAGER);
    await failAfter(expire);
    expect(t.committed()).toBe(0);
    await t.untilEqual(() => t.committed(), 10, 6_000);
  });

  test("are committed by close, also if the first lookups have failed", async (t) => {
    const { consumer, failAfter } = await readTen(t, { ...EAGER, ...RARE_COMMITS });
    t.fail("ListOffsets", "LEADER_NOT_AVAILABLE", { times: 3 });
    await failAfter(expire);
    await t.sleep(2_000);
    await consumer.close();
    expect(t.committed()).toBe(10);
  });

  test("are committed by a commit that was being retried", async (t) => {
    const { reader, consumer, failAfter } = await readTen(t, MANUAL);
    const recover = t.fail("OffsetCommit", LOADING, ALWAYS);
    const committing = consumer.commit(reader.records);
    await failAfter(expire);
    recover();
    await committing;
    expect(t.committed()).toBe(10);
  });

  test("need one lookup, however often the loop fails", async (t) => {
    const { reader, failAfter } = await readTen(t, { ...EAGER, ...RARE_COMMITS });
    const before = t.count("ListOffsets");
    await failAfter(expire);
    for (const _ of [1, 2, 3]) await expect(reader.read()).rejects.toMatchObject(NO_OFFSET);
    expect(t.count("ListOffsets") - before).toBe(1);
  });
});

describe('with "none", the records that a broker without epochs has lost', () => {
  for (const [name, commit] of Object.entries<Commit>(COMMITS)) {
    const expected = name === "commit()" ? undefined : "NO_OFFSET"; // The loop has reported it.

    test(`are not committed by ${name}`, async (t) => {
      const { reader, consumer, failAfter } = await readTen(t, MANUAL);
      await failAfter(truncate);
      const error = await commit(t, consumer, reader.records).catch((error) => error);
      expect([t.committed(), error?.reason]).toEqual([0, expected]);
    });

    test(`are not committed when ${name} is retried`, async (t) => {
      const { reader, consumer, failAfter } = await readTen(t, MANUAL);
      const faults = ["OffsetCommit", "TxnOffsetCommit"].map((it) => t.fail(it, LOADING, ALWAYS));
      const committing = commit(t, consumer, reader.records).catch((error) => error);
      await failAfter(truncate);
      for (const recover of faults) recover();
      expect([(await committing)?.reason, t.committed()]).toEqual([expected, 0]);
    });
  }

  test("are not committed after a seek to the end that the log once had", async (t) => {
    const { consumer, failAfter } = await readTen(t, MANUAL);
    await failAfter(truncate);
    consumer.seek(P0, 10n);
    await expect(consumer.commit()).rejects.toMatchObject(NO_OFFSET);
    expect(t.committed()).toBe(0);
  });

  for (const times of [1, Infinity]) {
    test(`are not committed automatically or by close after ${times} failed lookups`, async (t) => {
      const { consumer, failAfter } = await readTen(t, EAGER);
      t.fail("ListOffsets", "LEADER_NOT_AVAILABLE", { times });
      await failAfter(truncate);
      await t.sleep(11_000);
      await consumer.close().catch(() => {});
      expect(t.committed()).toBe(0);
    });
  }
});

describe("the lookup of the start of the log", () => {
  const ONE_BROKER = { brokers: 1 };

  scenario("is not repeated for automatic commits", async (t) => {
    t.setCommitted(0, 1);
    const { reader, failAfter } = await readTen(t, EAGER);
    t.fail("ListOffsets", "LEADER_NOT_AVAILABLE", ALWAYS);
    await failAfter(expire);
    await t.sleep(30_000);
    const lookups = reader.requests("ListOffsets")
      .filter(({ topics }) => topics[0].partitions[0].timestamp === -2n);
    expect(lookups).toHaveLength(1);
  }, ONE_BROKER);

  test("is not made if there is nothing to commit", async (t) => {
    t.setCommitted(3);
    t.append(10);
    expire(t);
    const reader = await t.connect({ ...EAGER, ...NONE });
    await expect(reader.read()).rejects.toMatchObject(NO_OFFSET);
    await reader.consumer.close();
    expect(t.count("ListOffsets")).toBe(0);
  });

  scenario('lets other partitions fetch before "latest" looks up the end', async (t) => {
    t.append(10);
    t.setCommitted(50);
    t.setCommitted(0, 1);
    const requests: string[] = [];
    t.on(FetchServer, (request, next) => (requests.push("Fetch"), next(request)));
    t.on(ListOffsetsServer, (request, next) => (requests.push("ListOffsets"), next(request)));
    await t.start(LATEST);
    await t.untilEqual(() => t.committed(), 10);
    expect(requests.join()).toMatch(/Fetch,ListOffsets,(Fetch,)+ListOffsets,Fetch/);
  }, ONE_BROKER);

  scenario("delays no Fetch for longer than one slow response", async (t) => {
    t.append(10);
    t.setCommitted(50);
    t.setCommitted(0, 1);
    const reader = await t.connect(LATEST);
    reader.consumer.pause(P0);
    reader.read();
    await t.sleep(5_000);
    const fetchedMs = [t.clock.nowMs()];
    t.on(FetchServer, (request, next) => (fetchedMs.push(t.clock.nowMs()), next(request)));
    t.cluster.injectFault({ kind: "slow", api: "ListOffsets", delayMs: 3_000, ...ALWAYS });
    reader.consumer.resume(P0);
    await t.untilEqual(() => t.committed(), 10);
    await t.sleep(10_000);
    const gaps = [...fetchedMs.slice(1), t.clock.nowMs()].map((it, i) => it - fetchedMs[i]!);
    expect(Math.max(...gaps)).toBeLessThan(4_000);
  }, ONE_BROKER);

  scenario('holds up no other partition if it fails for "latest"', async (t) => {
    t.append(10);
    expire(t);
    for (const partition of [0, 1]) t.setCommitted(0, partition);
    const reader = await t.connect(LATEST);
    t.fail("ListOffsets", "LEADER_NOT_AVAILABLE", ALWAYS);
    reader.read();
    await t.sleep(8_000);
    t.append(1, P1.partition);
    await t.untilEqual(() => reader.offsets(1).length, 1, 600);
  }, ONE_BROKER);
});

test('"latest" skips no record if the log grows past the offset during the reset', async (t) => {
  t.append(10);
  t.setCommitted(12);
  const reader = await t.connect(LATEST);
  const recover = t.fail("ListOffsets", "LEADER_NOT_AVAILABLE", ALWAYS);
  reader.read();
  await t.sleep(8_000);
  t.append(5);
  recover();
  await t.untilEqual(() => reader.offsets().join(), "12,13,14");
});

test("an application can skip to the end at the offsetReset event", async (t) => {
  t.append(10);
  t.setCommitted(3);
  expire(t);
  const reader = await t.start({
    ...LATEST,
    onEvent(event) {
      if (event.type === "offsetReset") reader.consumer.seek(event, "end");
    },
  });
  await t.untilEqual(() => t.committed(), 20);
  expect(reader.offsets()).toEqual([]);
});

describe("close blames a leader that is down", () => {
  const cases: [string, (consumer: Consumer) => void][] = [
    ["a seek beyond the known end", (consumer) => consumer.seek(P0, 140n)],
    ["a seek to the end", (consumer) => consumer.seek(P0, "end")],
  ];
  for (const [name, seek] of cases) {
    for (const timeoutMs of [2_000, 10_000]) {
      scenario(`for ${name}, with a timeout of ${timeoutMs} ms`, async (t) => {
        const leader = t.cluster.findLeader("orders", 0);
        t.cluster.setCoordinator("g", leader % 3 + 1);
        const { consumer } = await readTen(t, EAGER);
        await t.untilEqual(() => t.committed(), 10);
        t.cluster.freeze(leader);
        seek(consumer);
        const { message, nodeId } = await catchClientError(consumer.close({ timeoutMs }));
        expect([nodeId, message]).toEqual([leader, expect.stringContaining(`node ${leader}`)]);
      }, ONE_PARTITION);
    }
  }
});

describe("close does not blame the revocation", () => {
  test("if the lookup of the log's start is denied", async (t) => {
    const { consumer, failAfter } = await readTen(t, { ...EAGER, ...RARE_COMMITS });
    t.fail("ListOffsets", "TOPIC_AUTHORIZATION_FAILED", ALWAYS);
    await failAfter(expire);
    const { message } = await catchClientError(consumer.close());
    expect([t.committed(), message]).toEqual([0, expect.stringContaining("TOPIC_AUTHORIZ")]);
    expect(message).not.toMatch(/revoked|delivered again/);
  });

  scenario("if the commit that follows a reset keeps failing", async (t) => {
    const options = { ...EAGER, ...RARE_COMMITS, autoOffsetReset: "earliest" } as const;
    const { reader, consumer } = await readTen(t, options);
    t.fail("OffsetCommit", "COORDINATOR_LOAD_IN_PROGRESS", ALWAYS);
    consumer.pause(P0);
    await t.sleep(600);
    expire(t);
    consumer.resume(P0);
    await t.untilEqual(() => reader.offsets().at(-1), 19);
    const { message } = await catchClientError(consumer.close());
    expect(message).toContain("COORDINATOR_LOAD_IN_PROGRESS");
  });

  scenario("if retention passes the consumer during its last commit", async (t) => {
    const options = { ...EAGER, ...RARE_COMMITS, autoOffsetReset: "earliest" } as const;
    const { consumer } = await readTen(t, options);
    t.append(1, 1); // The commit of this partition is still in flight when the lookup ends.
    consumer.pause(P0);
    await t.sleep(600);
    expire(t);
    t.cluster.injectFault({ kind: "slow", api: "ListOffsets", delayMs: 500 });
    t.cluster.injectFault({ kind: "slow", api: "OffsetCommit", delayMs: 2_000 });
    consumer.resume(P0);
    await t.sleep(300);
    const { reason, message } = await catchClientError(consumer.close());
    expect([reason, message]).toEqual(["NO_OFFSET", expect.stringMatching(/has no offset 10\b/)]);
    expect(message).not.toMatch(/revoked|delivered again/);
  });
});
