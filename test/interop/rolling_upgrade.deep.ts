// Upgrades three brokers with ZooKeeper while a producer and consumers keep running. As Kafka's
// documentation prescribes, each broker restarts twice: first with the new release, and then with
// the new inter.broker.protocol.version. The second round gives the topics IDs (KIP-516), which a
// client must not take for a sign that they were recreated.

import { expect, it } from "vitest";
import {
  type Admin,
  connectAdmin,
  connectConsumer,
  connectProducer,
  type ConsumerOptions,
} from "../../mod.ts";
import { range } from "../support/lists.ts";
import { eventually } from "../support/eventually.ts";
import { OldCluster } from "./old_broker.ts";

const [OLD_RELEASE, NEW_RELEASE] = ["2.1.1", "3.9.2"];
const TOPIC = "orders";
const PARTITIONS = range(6);
/** The records that each partition has before the consumers connect. */
const EARLIER_COUNT = 100;
const SEND_INTERVAL_MS = 20;
const WAIT_LIMIT_MS = 180_000;
const TEST_TIMEOUT_MS = 1_800_000;

/** The values that a consumer or a group has received from each partition. */
class Received {
  /** Runs of consecutive values. A lost, repeated or reordered record starts another run. */
  readonly runs = PARTITIONS.map((): { first: number; last: number }[] => []);

  add(partition: number, value: number): void {
    const run = this.runs[partition]!.at(-1);
    if (run?.last === value - 1) run.last = value;
    else this.runs[partition]!.push({ first: value, last: value });
  }

  /** The value that all partitions have reached. */
  get progress(): number {
    return Math.min(...this.runs.map((runs) => runs.at(-1)?.last ?? -1));
  }
}

/** Writes 0, 1, 2 and so on to each partition, without waiting for the acknowledgements. */
async function startLoad(bootstrapServers: string, errors: unknown[]) {
  const producer = await connectProducer({ bootstrapServers });
  let count = 0;
  const sendRound = () => {
    const value = `${count++}`;
    for (const partition of PARTITIONS) {
      producer.send({ topic: TOPIC, partition, value }).catch((error) => errors.push(error));
    }
  };
  while (count < EARLIER_COUNT) sendRound();
  await producer.flush();
  let timer: ReturnType<typeof setInterval> | undefined;
  const stop = () => {
    clearInterval(timer);
    return producer.close();
  };
  return {
    get count() {
      return count;
    },
    resume() {
      timer = setInterval(sendRound, SEND_INTERVAL_MS);
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

function waitUntilEqual(read: () => unknown, expected: unknown): Promise<void> {
  return eventually(async () => expect(await read()).toEqual(expected), WAIT_LIMIT_MS);
}

/** It includes the offsets topic, so that the next restart leaves the groups a coordinator. */
async function countInSyncReplicas(admin: Admin): Promise<number> {
  const topics = await admin.describeTopics([TOPIC, "__consumer_offsets"]);
  return Math.min(...topics.flatMap(({ partitions }) => partitions.map(({ isr }) => isr.length)));
}

it(
  `no record is lost or repeated in an upgrade from Kafka ${OLD_RELEASE} to ${NEW_RELEASE}`,
  async () => {
    await using cluster = await OldCluster.start(OLD_RELEASE, 3);
    const { bootstrapServers, nodes } = cluster;
    await using admin = await connectAdmin({ bootstrapServers });
    await waitUntilEqual(async () => (await admin.describeCluster()).nodes.length, nodes.length);
    const configs = { "min.insync.replicas": "2" };
    await admin.createTopics([{
      name: TOPIC,
      partitions: PARTITIONS.length,
      replicationFactor: 3,
      configs,
    }]);
    const findTopicId = async () => (await admin.describeTopics([TOPIC]))[0]!.topicId;

    const errors: unknown[] = [];
    const consume = async (received: Received, options: Partial<ConsumerOptions> = {}) => {
      const consumer = await connectConsumer({ bootstrapServers, topics: [TOPIC], ...options });
      consumer.forEach((record) => received.add(record.partition, Number(record.text())))
        .catch((error) => errors.push(error));
      return consumer;
    };
    const [alone, committing, latest] = [new Received(), new Received(), new Received()];
    const neverCommitting = {
      groupId: "latest",
      autoOffsetReset: "latest",
      enableAutoCommit: false,
    } as const;
    await using load = await startLoad(bootstrapServers, errors);
    await using _withoutGroup = await consume(alone);
    await using staying = await consume(committing, { groupId: "committing" });
    await using leaving = await consume(committing, { groupId: "committing" });
    await using stayingLatest = await consume(latest, neverCommitting);
    // Its records are not counted. It commits nothing, so the member that stays must read them too.
    await using leavingLatest = await consume(new Received(), neverCommitting);
    const members = [staying, leaving, stayingLatest, leavingLatest];
    const waitForEvenShares = () =>
      waitUntilEqual(() => members.map((it) => it.assignment().length), [3, 3, 3, 3]);
    const waitForValue = async (value: number, ...readers: Received[]) => {
      const getProgress = () =>
        errors.length > 0 ? Infinity : Math.min(...readers.map((it) => it.progress));
      await eventually(() => expect(getProgress()).toBeGreaterThanOrEqual(value), WAIT_LIMIT_MS);
      expect(errors).toEqual([]);
    };
    const restartAll = async (protocolVersion: string) => {
      for (const node of nodes) {
        await cluster.restart(
          node,
          NEW_RELEASE,
          `inter.broker.protocol.version=${protocolVersion}`,
        );
        await waitUntilEqual(() => countInSyncReplicas(admin), nodes.length);
        await waitForValue(load.count, alone, committing);
      }
    };

    await waitForEvenShares();
    load.resume();
    await restartAll(OLD_RELEASE);
    expect(await findTopicId()).toBeUndefined();
    await restartAll(NEW_RELEASE);
    await waitUntilEqual(findTopicId, expect.any(String));

    // The members that stay get partitions that they last looked at when the topic had no ID.
    await waitForEvenShares();
    await Promise.all([leaving.close(), leavingLatest.close()]);
    await waitForValue(load.count, alone, committing, latest);
    await load.stop();
    const last = load.count - 1;
    await waitForValue(last, alone, committing, latest);

    const { offsets } = await admin.describeGroup("latest");
    expect(offsets.filter(({ committed }) => committed !== undefined)).toEqual([]);
    const ends = await admin.listOffsets(TOPIC, "end");
    expect(ends.map(({ offset }) => Number(offset))).toEqual(PARTITIONS.map(() => load.count));
    const onceFrom = (first: number) => PARTITIONS.map(() => [{ first, last }]);
    expect({ alone: alone.runs, committing: committing.runs, latest: latest.runs })
      .toEqual({ alone: onceFrom(0), committing: onceFrom(0), latest: onceFrom(EARLIER_COUNT) });
  },
  TEST_TIMEOUT_MS,
);
