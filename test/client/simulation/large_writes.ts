// Producers with enough data for large batches. Each scenario has its own producer, and leaves the
// cluster healthy.

import { ErrorCode } from "../../../codec/protocol/catalog/constants.ts";
import type { ProducerOptions } from "../../../mod.ts";
import { checkQuotaIsBlamed, QUOTA_WINDOW_SECONDS } from "./quotas.ts";
import { Writer } from "./workloads.ts";
import { OTHER, OUTPUT, Process, type World } from "./world.ts";

/** Kafka's default `max.message.bytes`. */
export const DEFAULT_MAX_MESSAGE_BYTES = 1_048_588;
export const DISTANT_LINK = { latencyMs: 80, kbps: 50_000 };

/** A smaller record can share a batch, and then a fault leaves that whole batch in doubt. */
const SMALL_BATCH_BYTES = 16_384;
/** Share groups and small quotas cope with batches up to this size. */
const MAX_LOCAL_BATCH_BYTES = 100_000;
/** Covers a record's ID, key and encoding, and the header of its batch. */
const RECORD_OVERHEAD = 100;
/** A call of `sendAll` to a healthy topic needs about ten round trips. */
const MAX_SEND_ALL_MS = 10_000;

export const LARGE_WRITES: Readonly<Record<string, (world: World) => Promise<void>>> = {
  /** Small batches keep a local network busy, so the default producer needs no large ones. */
  async localBurst(world) {
    const { process, writer } = await connect(world, "local");
    await sendBurst(writer, OTHER, 40, 5_000);
    await writer.send(OUTPUT);
    const { log } = world.cluster.topic(OUTPUT)!.partitions[0]!;
    const earlierCount = log.batches.length;
    await sendBurst(writer, OUTPUT, world.random.one([60, 180]), 5_000);
    const bytes = Math.max(...log.batches.slice(earlierCount).map((it) => it.bytes.length));
    if (bytes > MAX_LOCAL_BATCH_BYTES) {
      world.reportProblem(
        `${process.name} has written a batch of ${bytes} bytes on a local network`,
      );
    }
    await process.exit();
  },

  /** A record that exceeds its topic's limit fails alone, even if its request has to be repeated. */
  async oversizedRecord(world) {
    const { random, cluster } = world;
    const limit = world.choose("sizeLimit", [2_000, 20_000, 100_000, 300_000]);
    const fault = limit < SMALL_BATCH_BYTES
      ? "none"
      : world.choose("oversizedFault", ["none", "leaderMove", "brokerStop", "brokerStop"]);
    world.limit(OUTPUT, limit);
    const { process, writer } = await connect(world, random.one(["local", "distant", "distant"]));
    const padding = limit / 100;
    // A batch that may be in the log cannot be split. So with a fault, the valid records must not
    // be able to exceed the limit among themselves.
    const validBytes = fault === "none" ? 3 * limit : limit;
    const count = Math.floor(validBytes / (padding + RECORD_OVERHEAD));
    await sendBurst(writer, OUTPUT, count >> 1, padding);

    const { leaderId, isr } = cluster.topic(OUTPUT)!.partitions[0]!;
    if (fault === "leaderMove") {
      cluster.setLeader(
        OUTPUT,
        0,
        isr.find((id) => id !== leaderId) ?? leaderId,
      );
    }
    const countBefore = random.one([0, 0, random.below(count)]);
    const sending = Promise.all([
      sendBurst(writer, OUTPUT, countBefore, padding),
      writer.send(OUTPUT, "", undefined, 1.3 * limit),
      sendBurst(writer, OUTPUT, count - countBefore, padding),
    ]);
    if (fault === "brokerStop") {
      await world.sleep(random.below(100));
      cluster.stop(leaderId);
      await world.sleep(3_000);
      cluster.start(leaderId);
    }
    const [failedBefore, , failedAfter] = await sending;
    if (failedBefore + failedAfter > 0) {
      world.reportProblem(
        `${failedBefore + failedAfter} records have failed beside an oversized one`,
      );
    }
    await process.exit();
  },

  /** One call of `sendAll` waits for a topic that accepts nothing, and must not hold up others. */
  async stuckSendAll(world) {
    const { random, clock, cluster } = world;
    const bufferMemory = random.one([200_000, 1_000_000]);
    const link = random.one(["local", "distant"] as const);
    const { process, writer } = await connect(world, link, { bufferMemory });
    const padding = bufferMemory / 200;
    const errorCode = ErrorCode.NOT_ENOUGH_REPLICAS;
    const heal = cluster.injectFault({
      kind: "error",
      api: "Produce",
      topic: OTHER,
      errorCode,
      times: Infinity,
    });
    const calls = [sendAll(world, process, writer, OTHER, 150, padding)];
    for (let round = 0; round < 2; round++) {
      await world.sleep(random.one([1, 1_000, 10_000]));
      const startMs = clock.nowMs();
      const healthy = Array.from(
        { length: random.one([1, 3]) },
        () => sendAll(world, process, writer, OUTPUT, random.one([1, 30]), padding),
      );
      calls.push(...healthy);
      await Promise.race([Promise.all(healthy), world.sleep(MAX_SEND_ALL_MS)]);
      if (clock.nowMs() - startMs < MAX_SEND_ALL_MS) continue;
      world.reportProblem(`A sendAll of ${process.name} is held up by another`);
      break;
    }
    heal();
    await Promise.all(calls);
    await process.exit();
  },

  /** A broker that enforces a quota is as silent as one that cannot be reached. */
  async throttledProducer(world) {
    const { random, cluster } = world;
    const { process, writer } = await connect(world, random.one(["local", "distant"]));
    const producerByteRate = random.one([2_000, 20_000]);
    cluster.setQuota(process.name, { producerByteRate });
    // A single large record causes one long throttle, and many small ones cause short throttles.
    const bytes = (QUOTA_WINDOW_SECONDS + random.one([5, 25])) * producerByteRate;
    const count = random.one([1, 1, 50]);
    const failedCount = await sendBurst(writer, OUTPUT, count, bytes / count) +
      await sendBurst(writer, OUTPUT, 5, 100);
    if (failedCount > 0) {
      world.reportProblem(`${failedCount} records have failed at a healthy cluster`);
    }
    checkQuotaIsBlamed(world, process);
    await process.exit();
  },
};

/** Connects a producer with the default batching, which writes only to partition 0. */
async function connect(
  world: World,
  link: "local" | "distant",
  options?: Partial<ProducerOptions>,
) {
  const process = new Process(world, "producer", 1);
  if (link === "distant") process.network.setLink(DISTANT_LINK);
  const common = { deliveryTimeoutMs: 120_000, maxBlockMs: 60_000, partitioner: () => 0 };
  return { process, writer: await Writer.create(world, process, { ...common, ...options }) };
}

/** Sends records without waiting between them, and returns how many have failed. */
async function sendBurst(writer: Writer, topic: string, count: number, padding: number) {
  const sends = Array.from({ length: count }, () => writer.send(topic, "", undefined, padding));
  return (await Promise.all(sends)).filter((isSent) => !isSent).length;
}

/** Calls `sendAll`, which must write every record. The checker looks for duplicates. */
async function sendAll(
  world: World,
  process: Process,
  { producer }: Writer,
  topic: string,
  count: number,
  padding: number,
): Promise<void> {
  const ids = Array.from({ length: count }, () => world.createId("r"));
  function* createRecords() {
    for (const id of ids) {
      process.record({ type: "send", client: process.name, id, key: null, isIdempotent: true });
      yield { topic, value: `${id}  ${".".repeat(padding)}`, timestamp: world.clock.nowMs() };
    }
  }
  await producer.sendAll(createRecords()).catch((error) => process.checkError(error));
  const written = new Set(world.readLog({ topic, partition: 0 }).records.map(({ id }) => id));
  const missing = ids.find((id) => !written.has(id));
  if (missing) world.reportProblem(`A sendAll of ${process.name} has not written ${missing}`);
}
