// A transactional copier with `partitions` that continues with its old consumer and a new producer.

import { describe, expect } from "vitest";
import type { Consumer, ConsumerOptions, ConsumerRecord, Producer } from "kafka-wire";
import { type Deployment, P0, P1, scenario, TWO_TOPICS } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { catchClientError, catchRejection, hang } from "../../../support/promises.ts";

type Step = (t: Deployment, consumer: Consumer) => unknown;
type Failback = { options?: Partial<ConsumerOptions>; first?: Step; again?: Step };

const CHOSEN = { groupId: "g", partitions: [P0, P1], enableAutoCommit: false };

const connectProducer = (t: Deployment) =>
  t.connectProducer({ transactionalId: "copy", maxBlockMs: 2_000 });

const copy = (producer: Producer, input: ConsumerRecord[]) =>
  producer.transaction(
    (it) => it.sendAll(input.map(({ offset }) => ({ topic: "refunds", value: `${offset}` }))),
    { input },
  );

/** Runs a loop for two seconds. */
function runLoop(t: Deployment, consumer: Consumer, handle: (input: ConsumerRecord[]) => unknown) {
  const lease = new AbortController();
  void t.sleep(2_000).then(() => lease.abort());
  return consumer.forEachBatch(handle, { maxWaitMs: 200, signal: lease.signal });
}

/** Connects a producer, which fences the previous one, and copies the records that there are. */
async function lead(t: Deployment, consumer: Consumer): Promise<void> {
  const producer = await connectProducer(t);
  await runLoop(t, consumer, (input) => copy(producer, input));
}

function seekAndLead(t: Deployment, consumer: Consumer): Promise<void> {
  consumer.seek(P0, 0n);
  return lead(t, consumer);
}

async function runOtherInstance(t: Deployment): Promise<void> {
  const other = await t.connectConsumer(CHOSEN);
  await lead(t, other);
  await other.close();
}

/** Finishes the records that there are without committing them, and returns them. */
async function collect(t: Deployment, consumer: Consumer): Promise<ConsumerRecord[]> {
  const records: ConsumerRecord[] = [];
  await runLoop(t, consumer, (input) => records.push(...input));
  return records;
}

async function readOutput(t: Deployment): Promise<number[]> {
  const records = await t.cluster.readRecords("refunds");
  return records.map(({ value }) => Number(value));
}

/** Makes a commit that the coordinator stores, although the caller sees it fail. */
async function loseResponse(t: Deployment, api: string, commit: () => Promise<unknown>) {
  const heal = t.fail(api, "COORDINATOR_NOT_AVAILABLE", { applied: true, times: Infinity });
  await catchClientError(commit());
  heal();
}

const loseTransaction: Step = (t, consumer) => loseResponse(t, "EndTxn", () => lead(t, consumer));

async function loseCommit(t: Deployment, consumer: Consumer): Promise<void> {
  await collect(t, consumer);
  await loseResponse(t, "OffsetCommit", () => consumer.commit());
}

describe("a copier that takes over again", () => {
  const cases: Record<string, Failback> = {
    "in a new loop": {},
    "after an old seek": { first: seekAndLead },
    "after an unknown outcome": { first: loseTransaction },
    "if its listener commits": {
      options: { onPartitionsRevoked: (_, it) => it.commit() },
      // After a seek, `commit` stores the position even if it has not changed and no loop is running.
      first: seekAndLead,
    },
    "if the offsets are pending at first": {
      again(t, consumer) {
        t.fail("OffsetFetch", "UNSTABLE_OFFSET_COMMIT", { times: 2 });
        return lead(t, consumer);
      },
    },
    "if it ignores errors, and cannot read the offsets in its first transaction": {
      async again(t, consumer) {
        const producer = await connectProducer(t);
        t.fail("OffsetFetch", "GROUP_AUTHORIZATION_FAILED");
        await runLoop(t, consumer, (input) => copy(producer, input).catch(() => {}));
      },
    },
    "if only a part of its input has been copied": {
      async again(t, consumer) {
        const records = await collect(t, consumer);
        await copy(await connectProducer(t), [records.at(-1)!, records[0]!]);
      },
    },
    "if its first transaction has later records, and aborts": {
      async again(t, consumer) {
        const [records, producer] = [await collect(t, consumer), await connectProducer(t)];
        t.fail("TxnOffsetCommit", "GROUP_AUTHORIZATION_FAILED");
        await catchRejection(copy(producer, records.slice(3)));
        await copy(producer, records.slice(0, 3));
      },
    },
  };
  for (const [name, { options, first = lead, again = lead }] of Object.entries(cases)) {
    scenario(`fails, and a new consumer continues, ${name}`, async (t) => {
      const consumer = await t.connectConsumer({ ...CHOSEN, ...options });
      t.append(3);
      await first(t, consumer);
      t.append(3);
      await runOtherInstance(t);
      t.append(3);
      const error = await catchClientError(Promise.resolve(again(t, consumer)));
      expect(error).toMatchObject({ reason: "STALE_RECORD", ...P0 });
      expect(error.message).toMatch(/offset 6 .*another instance.*Connect a new consumer/);
      expect(consumer.status().state).toBe("closed");
      await runOtherInstance(t);
      expect(await readOutput(t)).toEqual(range(9));
    }, TWO_TOPICS);
  }

  scenario("fails at a partition that its first transaction did not have", async (t) => {
    const consumer = await t.connectConsumer(CHOSEN);
    await lead(t, consumer);
    t.append(1, 1);
    await runOtherInstance(t);
    t.append(1);
    const [records, producer] = [await collect(t, consumer), await connectProducer(t)];
    const copyPartition = (index: number) =>
      copy(producer, records.filter(({ partition }) => partition === index));
    await copyPartition(0);
    expect(await catchClientError(copyPartition(1))).toMatchObject({
      reason: "STALE_RECORD",
      ...P1,
    });
  }, TWO_TOPICS);

  scenario("loses no records if it has skipped to the end at an offset reset", async (t) => {
    const consumer: Consumer = await t.connectConsumer({
      ...CHOSEN,
      onEvent: (event) => event.type === "offsetReset" && consumer.seek(event, "end"),
    });
    t.append(3);
    await lead(t, consumer);
    consumer.pause();
    await t.sleep(2_000);
    t.append(3);
    await runOtherInstance(t);
    t.append(2);
    t.log().deleteBefore(5n);
    consumer.resume();
    expect(await collect(t, consumer)).toEqual([]);
    t.append(1);
    expect((await catchClientError(lead(t, consumer))).reason).toBe("STALE_RECORD");
    await runOtherInstance(t);
    expect(await readOutput(t)).toEqual(range(9));
  }, TWO_TOPICS);
});

describe("a copier that has been replaced", () => {
  scenario("does not move the group back to withdraw a list of finished offsets", async (t) => {
    t.append(3);
    const former = await t.start(CHOSEN, ({ offset }) => offset !== 1n && hang(), 3, "unordered");
    await t.sleep(1_000);
    await former.consumer.commit();
    const [consumer, producer] = [await t.connectConsumer(CHOSEN), await connectProducer(t)];
    const records = await collect(t, consumer);
    await runOtherInstance(t);
    expect((await catchClientError(copy(producer, records))).reason).toBe("PRODUCER_FENCED");
    await t.sleep(2_000);
    expect(t.committed()).toBe(3);
  }, TWO_TOPICS);

  scenario("is told to close its consumer once its loop has ended", async (t) => {
    const { consumer, events } = await t.connect(CHOSEN);
    await lead(t, consumer);
    await t.sleep(30_000);
    expect(events("stalled")[0]!.message).toContain("If another instance takes over, close it");
  });
});

describe("a copier that only replaces its producer", () => {
  const seekBack: Step = (_, consumer) => consumer.seek(P0, 1n);
  const deleteGroup: Step = async (t) => (await t.connectAdmin()).deleteGroups(["g"]);
  const cases: [string, Step[], number[] | "STALE_RECORD"][] = [
    ["continues", [lead], range(6)],
    ["continues after an unknown outcome", [loseTransaction], range(6)],
    ["continues after a lost commit", [loseCommit], [3, 4, 5]],
    ["continues after its offset has been deleted", [lead, deleteGroup], range(6)],
    ["replays after a seek back", [lead, seekBack], [0, 1, 2, 1, 2, 3, 4, 5]],
    // The consumer cannot tell whether that commit was stored, or another instance's.
    ["fails after a lost commit and a seek back", [loseCommit, seekBack], "STALE_RECORD"],
  ];
  for (const [name, steps, expected] of cases) {
    scenario(name, async (t) => {
      const consumer = await t.connectConsumer(CHOSEN);
      t.append(3);
      for (const step of steps) await step(t, consumer);
      t.append(3);
      const outcome = await lead(t, consumer).then(() => readOutput(t), (error) => error.reason);
      expect(outcome).toEqual(expected);
    }, TWO_TOPICS);
  }

  scenario("reads the stable offsets of all partitions once for each producer", async (t) => {
    const { consumer, requests } = await t.connect(CHOSEN);
    await collect(t, consumer);
    const { length } = requests("OffsetFetch");
    for (const _ of range(2)) {
      const producer = await connectProducer(t);
      for (const _ of range(3)) {
        for (const partition of [0, 1]) t.append(1, partition);
        await copy(producer, await collect(t, consumer));
      }
    }
    expect(requests("OffsetFetch").slice(length).map((it) => it.requireStable)).toEqual([
      true,
      true,
    ]);
  }, TWO_TOPICS);
});
