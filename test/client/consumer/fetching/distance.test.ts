import { describe, expect } from "vitest";
import type { ConsumerOptions } from "kafka-wire";
import {
  type Deployment,
  ONE_BROKER,
  P0,
  P1,
  type Reader,
  scenario,
} from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { appendBatches } from "../fixtures.ts";
import { hang } from "../../../support/promises.ts";
import { slowUnless } from "../../../support/slow.ts";

const FAR = { latencyMs: 400, kbps: 50_000 };
const NARROW = { latencyMs: 80, kbps: 256 };
/** Each record is a batch of this size. */
const RECORD_BYTES = 50_000;
const MIB = 1 << 20;

const withPartitions = (partitions: number) => ({ topics: [{ name: "orders", partitions }] });

/** Reads until every partition has delivered `count` records, and checks their offsets. */
async function readBacklog(
  t: Deployment,
  counts: readonly number[],
  options: Partial<ConsumerOptions> = {},
  onRecord?: (reader: Reader) => void,
): Promise<Reader> {
  t.limitMs = 2_000_000;
  const reader = await t.connect({ groupId: "g", acknowledgementMode: "implicit", ...options });
  const total = counts.reduce((sum, count) => sum + count);
  for await (const record of reader.consumer) {
    onRecord?.(reader);
    if (reader.records.push(record) === total) break;
  }
  expect(counts.map((_, i) => reader.offsets(i))).toEqual(counts.map((count) => range(0, count)));
  return reader;
}

function appendBacklog(t: Deployment, counts: number[], bytes = RECORD_BYTES): number[] {
  counts.forEach((count, partition) => t.append(count, partition, { bytes }));
  return counts;
}

function listPartitionBytes(reader: Reader): number[] {
  return reader.requests("Fetch").flatMap(({ topics }) => topics)
    .flatMap(({ partitions }) => partitions).map(({ partitionMaxBytes }) => partitionMaxBytes);
}

describe("a consumer that is far from its broker", () => {
  const backlogs = {
    "one partition": [400],
    "six partitions": [70, 70, 70, 70, 60, 60],
    "one of sixty partitions": [400, ...range(1, 60).map(() => 0)],
  };
  for (const [name, counts] of Object.entries(backlogs)) {
    scenario(
      `reads 20 MB from ${name} in a few round trips${slowUnless(counts.length === 6)}`,
      async (t) => {
        t.link = FAR;
        const reader = await readBacklog(t, appendBacklog(t, counts));
        // The last Fetch was sent after the last response. Six partitions need one more, because
        // the first response of each has only 1 MiB.
        expect(reader.requests("Fetch").length).toBeLessThanOrEqual(counts.length === 6 ? 5 : 4);
      },
      { ...ONE_BROKER, ...withPartitions(counts.length) },
    );
  }

  scenario("keeps to maxPartitionFetchBytes, and fetches all partitions together", async (t) => {
    t.link = FAR;
    const counts = appendBacklog(t, range(0, 6).map(() => 60), MIB / 20 - 100);
    const reader = await readBacklog(t, counts, { maxPartitionFetchBytes: MIB / 4 });
    expect(new Set(listPartitionBytes(reader))).toEqual(new Set([MIB / 4]));
    expect(reader.requests("Fetch").flatMap((it) => it.forgottenTopicsData)).toEqual([]);
    expect(reader.requests("Fetch").length).toBeLessThanOrEqual(60 / 5 + 2);
  }, { ...ONE_BROKER, ...withPartitions(6) });

  scenario("buffers no more than fetchMaxBytes for a handler that stops", async (t) => {
    t.link = FAR;
    appendBacklog(t, [400]);
    const reader = await t.start({ fetchMaxBytes: 8 * MIB }, (it) => it.offset === 100n && hang());
    await t.sleep(20_000);
    expect(reader.consumer.metrics().bufferedBytes).toBeGreaterThan(3 * MIB);
    expect(reader.consumer.metrics().bufferedBytes).toBeLessThan(8 * MIB);
  }, ONE_BROKER);

  scenario("keeps a Fetch short if the broker is near, so that a seek is quick", async (t) => {
    t.link = { latencyMs: 10, kbps: 50_000 };
    appendBacklog(t, [500]);
    const reader = await t.start();
    await t.sleep(1_500);
    expect(reader.requests("Fetch").at(-1).maxBytes).toBeLessThan(5 * MIB);
    reader.consumer.seek(P0, 0n);
    const count = reader.records.length;
    await t.until(() => reader.offsets().includes(0, count), 2_000);
  }, ONE_BROKER);

  scenario("buffers little if the broker is near and the link very fast", async (t) => {
    let peakBytes = 0;
    await readBacklog(t, appendBacklog(t, [200]), {}, ({ consumer }) => {
      peakBytes = Math.max(peakBytes, consumer.metrics().bufferedBytes);
    });
    expect(peakBytes).toBeLessThan(4 * MIB);
  }, ONE_BROKER);

  scenario("copes with responses that take no time on its clock", async (t) => {
    t.link = { latencyMs: 0 };
    await readBacklog(t, appendBacklog(t, [40]));
  }, ONE_BROKER);

  const faults: Record<string, (t: Deployment, reader: Reader) => unknown> = {
    "a connection was reset": (t) => t.cluster.injectFault({ kind: "reset", api: "Fetch" }),
    "a long poll was cut off": async (t) => {
      await t.sleep(6_000);
      t.cluster.stop(1);
      t.cluster.start(1);
      t.cluster.setLeader("orders", 0, 1);
    },
    "its broker has refused connections": async (t, { network }) => {
      network.listener("broker-1:9092").mode = "down";
      t.cluster.injectFault({ kind: "reset", api: "Fetch" });
      await t.sleep(15_000);
      t.cluster.setLeader("orders", 0, 2);
      await t.sleep(60_000);
      network.listener("broker-1:9092").mode = "normal";
      t.cluster.setLeader("orders", 0, 1);
    },
  };
  for (const [name, cause] of Object.entries(faults)) {
    scenario(`still fills the link after ${name}`, async (t) => {
      t.link = FAR;
      appendBacklog(t, [40]);
      const reader = await t.start({ fetchMaxWaitMs: 8_000 });
      await t.untilEqual(() => reader.records.length, 40, 5_000);
      await cause(t, reader);
      await t.sleep(20_000);
      const count = reader.requests("Fetch").length;
      appendBacklog(t, [100]);
      await t.untilEqual(() => reader.records.length, 140, 5_000);
      // The long poll returns the first MiB, and the next Fetch all the rest.
      expect(reader.requests("Fetch").length - count).toBeLessThanOrEqual(2);
    }, { topics: [{ name: "orders", assignments: [[1, 2]] }] });
  }

  scenario("divides the memory among the partitions that are behind and not paused", async (t) => {
    t.link = FAR;
    appendBacklog(t, [300, 300, 300, 300]);
    const reader = await t.start({ fetchMaxBytes: 16 * MIB });
    await t.until(() => reader.records.length > 200);
    expect(Math.max(...listPartitionBytes(reader))).toBe(2 * MIB);
    reader.consumer.pause([P0, P1]);
    await t.until(() => listPartitionBytes(reader).includes(4 * MIB));
  }, { ...ONE_BROKER, ...withPartitions(4) });

  scenario("requests at least fetchMinBytes, which a broker would wait for in vain", async (t) => {
    const reader = await readBacklog(t, appendBacklog(t, [40]), { fetchMinBytes: MIB });
    expect(reader.requests("Fetch")[0].maxBytes).toBe(MIB);
  }, ONE_BROKER);

  scenario("keeps the size of a Fetch while its partitions are idle", async (t) => {
    t.link = FAR;
    appendBacklog(t, [100]);
    const reader = await t.start({ fetchMaxWaitMs: 8_000 });
    await t.sleep(30_000);
    expect(reader.requests("Fetch").at(-1).maxBytes).toBeGreaterThan(10 * MIB);
  }, ONE_BROKER);

  scenario("stays with a follower whose large responses take long", async (t) => {
    t.link = { latencyMs: 80, kbps: 2_000 };
    const reader = await readBacklog(t, appendBacklog(t, [100]), { clientRack: "b" });
    expect(reader.events("retrying")).toEqual([]);
    const toFollower = reader.network.sockets.filter((it) => it.listener.address.includes("-2:"));
    expect(toFollower.flatMap(({ bodies }) => bodies).length).toBeGreaterThan(3);
  }, {
    brokers: [{ rack: "a" }, { rack: "b" }],
    topics: [{ name: "orders", assignments: [[1, 2]] }],
    defaultConfigs: {
      "replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector",
    },
  });
});

describe("a consumer with a backlog in six partitions", () => {
  const cluster = { ...ONE_BROKER, ...withPartitions(6) };
  const cases = [
    ["3 MiB from a nearby broker", 1, {}, 3],
    ["1 MiB for each at a round trip of 5 ms", 5, {}, 6],
    ["maxPartitionFetchBytes for each from a nearby broker", 1, { maxPartitionFetchBytes: MIB }, 6],
  ] as const;
  for (const [name, latencyMs, options, mebibytes] of cases) {
    scenario(`requests ${name}`, async (t) => {
      t.link = { latencyMs };
      const reader = await readBacklog(t, appendBacklog(t, range(0, 6).map(() => 20)), options);
      const sizes = reader.requests("Fetch").map(({ maxBytes }) => maxBytes);
      expect(Math.max(...sizes) / MIB).toBeCloseTo(mebibytes, 1);
    }, cluster);
  }

  for (const [latencyMs, mebibytes] of [[12, 3], [20, 6]] as const) {
    scenario(
      `requests ${mebibytes} MiB at ${latencyMs} ms while its handler is busy`,
      async (t) => {
        t.link = { latencyMs };
        appendBacklog(t, range(0, 6).map(() => 40));
        const reader = await t.start({ groupId: "g" }, () => t.sleep(1_000));
        await t.sleep(500);
        // This makes all six partitions need records at once.
        for (const it of reader.consumer.assignment()) reader.consumer.seek(it, 1n);
        const count = reader.requests("Fetch").length;
        await t.until(() => reader.requests("Fetch").length > count);
        expect(reader.requests("Fetch")[count].maxBytes / MIB).toBeCloseTo(mebibytes, 1);
      },
      cluster,
    );
  }

  scenario("requests 1 MiB for each once a nearby broker has become slow", async (t) => {
    const counts = appendBacklog(t, range(0, 6).map(() => 80));
    const reader = await readBacklog(t, counts, {}, ({ consumer }) => {
      t.networks.get(consumer)!.setLink({ latencyMs: 100 });
    });
    const sizes = reader.requests("Fetch").map(({ maxBytes }) => maxBytes);
    expect(Math.max(...sizes)).toBeGreaterThanOrEqual(5 * MIB);
  }, cluster);

  scenario("requests 1 MiB from a nearby broker if decoding multiplies the size", async (t) => {
    const reader = await t.start();
    for (const round of [1, 2]) {
      await appendBatches(t, 1, { codec: "lz4" });
      await t.untilEqual(() => reader.records.length, round * 60);
    }
    const request = reader.requests("Fetch").filter(({ topics }) => topics.length > 0).at(-1);
    expect(request.topics[0].partitions).toHaveLength(6);
    expect(request.maxBytes).toBe(MIB);
  }, cluster);
});

describe("a consumer on a narrow link", () => {
  for (const brokers of [1, 6]) {
    scenario(
      `reads a backlog from ${brokers} brokers without a timeout or a stall${
        slowUnless(brokers === 1)
      }`,
      async (t) => {
        t.link = NARROW;
        const reader = await readBacklog(t, appendBacklog(t, range(0, 6).map(() => 50), 10_000));
        expect([...reader.events("disconnected"), ...reader.events("stalled")]).toEqual([]);
      },
      { brokers, ...withPartitions(6) },
    );
  }

  scenario("has one timeout if the link was fast at first, and then fills it [slow]", async (t) => {
    t.link = FAR;
    const narrow = ({ network }: Reader) => network.kbps = NARROW.kbps;
    const reader = await readBacklog(t, appendBacklog(t, [500], 10_000), {}, narrow);
    expect(reader.events("disconnected").filter(({ level }) => level !== "debug")).toHaveLength(1);
    const transferMs = 5_000_000 * 8 / NARROW.kbps;
    expect(t.clock.nowMs()).toBeLessThan(30_000 + 1.2 * transferMs);
  }, ONE_BROKER);

  scenario("requests less after a slow response, before any has timed out", async (t) => {
    t.link = FAR;
    const slowDown = ({ network, records }: Reader) =>
      network.kbps = records.length < 10 ? 2_000 : 600;
    const reader = await readBacklog(t, appendBacklog(t, [200]), {}, slowDown);
    expect(reader.events("disconnected")).toEqual([]);
  }, ONE_BROKER);

  scenario("does not take a long poll for latency, which would allow slow responses", async (t) => {
    t.link = NARROW;
    const reader = await t.start({ fetchMaxWaitMs: 20_000 });
    await t.sleep(25_000);
    appendBacklog(t, [150], 10_000);
    // The first responses have the size that the consumer has assumed.
    await t.until(() => reader.records.length > 60, 30_000);
    while (reader.records.length < 150) {
      const count = reader.records.length;
      await t.until(() => reader.records.length > count, 7_000);
    }
  }, ONE_BROKER);

  scenario("reads batches that take longer than requestTimeoutMs", async (t) => {
    t.link = NARROW;
    for (const bytes of [1_000_000, 100_000, 1_000_000, 1_000_000]) t.append(1, 0, { bytes });
    const reader = await readBacklog(t, [4]);
    expect(reader.events("disconnected").filter(({ level }) => level !== "debug")).toHaveLength(1);
  }, ONE_BROKER);
});

describe("a consumer whose Fetch gets no response", () => {
  const options = { requestTimeoutMs: 3_000, fetchMaxWaitMs: 100 };

  /** Lets `times` Fetch requests go unanswered, and returns the longest wait for the next one. */
  async function measureSilence(t: Deployment, reader: Reader, times: number): Promise<number> {
    const count = reader.requests("Fetch").length;
    t.cluster.injectFault({ kind: "silence", api: "Fetch", times });
    await t.until(() => reader.requests("Fetch").length > count + times, 100_000);
    const timesMs = reader.network.listRequests("Fetch").slice(count).map(({ atMs }) => atMs);
    return Math.max(...range(times).map((i) => timesMs[i + 1]! - timesMs[i]!));
  }

  scenario(
    "waits four times requestTimeoutMs at most, and less once it has responses",
    async (t) => {
      const reader = await t.start(options);
      expect(await measureSilence(t, reader, 4)).toBeLessThan(5 * 3_000);
      await t.sleep(10_000);
      expect(await measureSilence(t, reader, 1)).toBeLessThan(2 * 3_000);
    },
    ONE_BROKER,
  );

  scenario("does not wait longer because earlier polls were long", async (t) => {
    const reader = await t.start({ ...options, fetchMaxWaitMs: 8_000 });
    await t.sleep(20_000);
    expect(await measureSilence(t, reader, 1)).toBeLessThan(8_000 + 2 * 3_000);
  }, ONE_BROKER);
});
