// Tests fetch sessions (KIP-227) and fetching from followers (KIP-392) on three nodes with racks. One
// producer and one consumer run through all the tests, and a capture shows where the consumer reads.

import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import {
  type ClientEvent,
  connectCluster,
  connectConsumer,
  connectProducer,
  type ConsumerOptions,
  throwOnError,
} from "../../mod.ts";
import { decodeSubscription } from "../../codec/client/mod.ts";
import { ConsumerGroupDescribe } from "../../codec/protocol/messages/consumer-group-describe.ts";
import { CreateTopics } from "../../codec/protocol/messages/create-topics.ts";
import { DeleteTopics } from "../../codec/protocol/messages/delete-topics.ts";
import { DescribeGroups } from "../../codec/protocol/messages/describe-groups.ts";
import { Cluster } from "./broker.ts";
import { eventually } from "../support/eventually.ts";
import { type CapturedFetch, Recorder } from "./followers/recorder.ts";

const FOLLOWER = 3;
const clientRack = `r${FOLLOWER}`;
/** The follower comes last, so that it never becomes a leader. Only two partitions get records. */
const REPLICAS = Array.from({ length: 12 }, (_, i) => i % 2 === 0 ? [1, 2, 3] : [2, 1, 3]);
const SAMPLE_MS = 5_000;

const cluster = await Cluster.start({
  KAFKA_EXTRA: "min.insync.replicas=2\n" +
    "replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector",
});
const bootstrapServers = cluster.ports.map((port) => `127.0.0.1:${port}`);
const common = { bootstrapServers, onEvent() {}, retryConnect: true };
const admin = await connectCluster({ bootstrapServers, onEvent() {} });
const producer = await connectProducer(common);

const getNode = ({ port }: CapturedFetch) => cluster.ports.indexOf(port) + 1;
const countRecords = (fetches: CapturedFetch[]) => fetches.reduce((n, it) => n + it.recordCount, 0);
const countPartitions = ({ request }: CapturedFetch) =>
  request.topics.flatMap(({ partitions }) => partitions).length;

/** Creates a topic with a partition for each list of replicas. */
async function createTopic(name: string, replicas: number[][]): Promise<void> {
  const assignments = replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }));
  const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments }];
  throwOnError(
    await admin.call(CreateTopics, { topics, timeoutMs: 30_000 }, { route: "controller" }),
  );
}

/** Starts a consumer whose traffic is recorded. */
async function read(options: Partial<ConsumerOptions>) {
  const recorder = new Recorder();
  const events: ClientEvent[] = [];
  const values: string[] = [];
  const onEvent = (event: ClientEvent) => events.push(event);
  const consumer = await eventually(() =>
    connectConsumer({ ...common, dialer: recorder.dial, onEvent, ...options })
  );
  const loop = consumer.forEach((record) => values.push(record.text()!));
  return {
    recorder,
    events,
    values,
    /** Returns the requests of the next few seconds. */
    async sample(): Promise<CapturedFetch[]> {
      const startMs = Date.now();
      await sleep(SAMPLE_MS);
      return await recorder.readFetches(startMs);
    },
    close: () => Promise.all([consumer.close(), loop]),
  };
}

/** Returns the most requests in one second that have returned no records. */
function findPeakOfEmpty(fetches: CapturedFetch[]): number {
  const times = fetches.filter(({ recordCount }) => recordCount === 0).map(({ atMs }) => atMs);
  return Math.max(...times.map((startMs, i) => {
    const end = times.findIndex((atMs) => atMs >= startMs + 1_000);
    return (end < 0 ? times.length : end) - i;
  }));
}

await createTopic("steady", REPLICAS);
const reader = await read({ topics: ["steady"], clientRack });
const sends: Promise<unknown>[] = [];
const timer = setInterval(() => {
  const { length } = sends;
  sends.push(producer.send({ topic: "steady", partition: length % 2, value: `${length}` }));
}, 50);

/** Waits until the records come from these nodes, and only through sessions. */
async function waitForSources(nodes: number[]): Promise<CapturedFetch[]> {
  const startMs = Date.now();
  const fetches = await eventually(async () => {
    const fetches = await reader.sample();
    expect(new Set(fetches.map(getNode))).toEqual(new Set(nodes));
    expect(fetches.filter(({ request }) => request.sessionEpoch <= 0)).toEqual([]);
    // Until a failed follower has left the ISR, the leaders have few new records to return.
    expect(countRecords(fetches)).toBeGreaterThan(20);
    return fetches;
  }, 120_000);
  const bytes = Math.max(...fetches.map(({ requestBytes }) => requestBytes));
  console.log(
    `After ${Date.now() - startMs - SAMPLE_MS} ms, nodes ${nodes} return ` +
      `${countRecords(fetches)} records for ${fetches.length} requests of up to ${bytes} bytes.`,
  );
  return fetches;
}

/** Waits for the records that have been sent so far, and checks all that have arrived. */
async function expectEveryRecordOnce(): Promise<void> {
  const { length } = await Promise.all(sends);
  for (const partition of [0, 1]) {
    const list = () => reader.values.map(Number).filter((it) => it % 2 === partition);
    await eventually(() => expect(list().at(-1)).toBeGreaterThanOrEqual(length - 2));
    expect(list()).toEqual(list().map((_, i) => 2 * i + partition));
  }
  expect(reader.events.filter(({ type }) => type === "offsetReset")).toEqual([]);
}

describe("a consumer with a rack", () => {
  it("sends incremental requests to the follower in its rack, and none to the leaders", async () => {
    const fetches = await waitForSources([FOLLOWER]);
    expect(new Set(fetches.map(({ request }) => request.sessionId)).size).toBe(1);
    expect(fetches.map(({ request }) => request.sessionEpoch))
      .toEqual(fetches.map((_, i) => fetches[0]!.request.sessionEpoch + i));
    expect(fetches.every(({ request }) => request.rackId === clientRack)).toBe(true);
    expect(Math.max(...fetches.map(countPartitions))).toBeLessThanOrEqual(2);
  });

  it("loses and repeats nothing when that follower is killed, and returns to it", async () => {
    await cluster.kill(FOLLOWER);
    await waitForSources([1, 2]);
    await expectEveryRecordOnce();
    await cluster.restart(FOLLOWER);
    await waitForSources([FOLLOWER]);
    await expectEveryRecordOnce();
  });

  it("reads from the leaders while that follower is frozen, and returns to it", async () => {
    await cluster.freeze(FOLLOWER);
    try {
      await waitForSources([1, 2]);
      await expectEveryRecordOnce();
    } finally {
      await cluster.thaw(FOLLOWER);
    }
    await waitForSources([FOLLOWER]);
  });

  it("shows its rack in groups of both protocols", async () => {
    await createTopic("grouped", [[1, 2]]);
    const members = await Promise.all(
      (["classic", "consumer"] as const).map((groupProtocol) =>
        read({ topics: ["grouped"], groupId: groupProtocol, groupProtocol, clientRack })
      ),
    );
    await eventually(async () => {
      const classic = await admin.call(
        DescribeGroups,
        { groups: ["classic"] },
        { route: { coordinator: "group", key: "classic" } },
      );
      const { memberMetadata } = classic.groups[0]!.members[0]!;
      expect(decodeSubscription(memberMetadata).rackId).toBe(clientRack);
      const { groups } = await admin.call(
        ConsumerGroupDescribe,
        { groupIds: ["consumer"] },
        { route: { coordinator: "group", key: "consumer" } },
      );
      expect(groups[0]!.members).toMatchObject([{ rackId: clientRack }]);
    }, 90_000);
    await Promise.all(members.map((it) => it.close()));
  });

  it("continues in a session after a topic is recreated and its leader is restarted", async () => {
    const topics = ["kept", "recreated"];
    for (const topic of topics) await createTopic(topic, [[1], [1]]);
    const own = await read({ topics });
    const expected: string[] = [];
    const check = async (step: string) => {
      for (const topic of topics) {
        expected.push(`${topic} ${step}`);
        await producer.send({ topic, partition: 0, value: expected.at(-1)! });
        await eventually(() => expect(own.values).toEqual(expected));
      }
      await sleep(2_000);
      // An idle consumer sends two requests a second, which list no partitions.
      const fetches = await own.sample();
      expect(fetches.length).toBeLessThanOrEqual(SAMPLE_MS / 500 + 1);
      expect(fetches.at(-1)!.request).toMatchObject({ topics: [], forgottenTopicsData: [] });
      expect(fetches.at(-1)!.request.sessionEpoch).toBeGreaterThan(0);
      console.log(`${step}, an idle consumer sends ${fetches.length} requests in ${SAMPLE_MS} ms.`);
    };
    await check("At first");
    const request = { topics: [{ name: "recreated" }], timeoutMs: 30_000 };
    throwOnError(await admin.call(DeleteTopics, request, { route: "controller" }));
    await createTopic("recreated", [[1], [1]]);
    await check("With the new topic");
    await cluster.shutDown(1);
    await cluster.restart(1);
    await check("After the restart");
    await own.close();
    const peak = findPeakOfEmpty(await own.recorder.readFetches());
    console.log(`At most ${peak} requests in a second have returned no records.`);
    expect(peak).toBeLessThan(30);
  });

  it("has received every record once, and has never fetched in a hot loop", async () => {
    clearInterval(timer);
    await expectEveryRecordOnce();
    await reader.close();
    expect(reader.values).toHaveLength(sends.length);
    const fetches = await reader.recorder.readFetches();
    const peak = findPeakOfEmpty(fetches);
    for (const node of [1, 2, 3]) {
      const own = fetches.filter((it) => getNode(it) === node);
      const { length } = own.filter(({ request }) => request.sessionEpoch > 0);
      console.log(
        `Node ${node}: ${own.length} requests, ${length} incremental, ${
          countRecords(own)
        } records.`,
      );
    }
    console.log(`Of ${sends.length} records, the capture has ${countRecords(fetches)}.`);
    console.log(`At most ${peak} requests in a second have returned no records.`);
    expect(peak).toBeLessThan(30);
  });
});

it("the test cluster shuts down and its directory is removed", async () => {
  clearInterval(timer);
  await Promise.allSettled([reader, producer, admin].map((client) => client.close()));
  await cluster.stop();
  expect(existsSync(cluster.directory)).toBe(false);
});
