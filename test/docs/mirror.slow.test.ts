// Runs docs/examples/mirror.ts between two fake clusters on real sockets.

import { describe, expect, it, onTestFinished } from "vitest";
import { connectAdmin, ErrorCode } from "kafka-wire";
import { ListOffsetsServer, OffsetForLeaderEpochServer } from "kafka-wire/messages";
import { type BatchInit, encodeBatch, readBatches } from "kafka-wire/records";
import { type FakeCluster, type FakeTopicInit, startCluster } from "kafka-wire/testing";
import { eventually } from "../support/eventually.ts";
import { readSingleBatch, V1_GZIP } from "../protocol/records/reference_batches.ts";
import { utf8 } from "../support/bytes.ts";
import { Program } from "../support/program.ts";

type Configs = NonNullable<FakeTopicInit["configs"]>;

const TRANSACTION = { producerId: 9n, producerEpoch: 0, baseSequence: 0, isTransactional: true };

const getLog = (kafka: FakeCluster, partition = 0) =>
  kafka.topic("orders")!.partitions[partition]!.log;
const listBatches = (kafka: FakeCluster) => [...readBatches(getLog(kafka).read(0n))];

async function start(configs: Configs = {}, topic: Partial<FakeTopicInit> = {}) {
  const topics = [{ name: "orders", partitions: 2, configs, ...topic }];
  const kafka = await startCluster({ brokers: 1, topics });
  onTestFinished(() => kafka.close());
  return kafka;
}

function startMirror(source: FakeCluster, target: FakeCluster, ...offsets: string[]): Program {
  const args = [source.bootstrapServers, target.bootstrapServers, "orders", ...offsets];
  const mirror = Program.startExample("mirror.ts", ...args);
  onTestFinished(() => mirror.kill("SIGKILL"));
  return mirror;
}

/** Appends one batch to partition 0, with a record for each key. */
async function append(kafka: FakeCluster, keys: string, init: Partial<BatchInit> = {}) {
  const records = [...keys].map((key, i) => ({
    timestamp: BigInt(1_000 + i),
    key: utf8(key),
    value: utf8(key.repeat(100)),
    headers: [{ key: "trace", value: utf8(key) }],
  }));
  const batch = await encodeBatch({ codec: "lz4", records, ...init });
  getLog(kafka).append(batch, kafka.topic("orders")!.partitions[0]!.leaderEpoch);
}

function appendMarker(kafka: FakeCluster, producerId: bigint, type: number): Promise<void> {
  const records = [{ timestamp: 0n, key: Uint8Array.of(0, 0, 0, type), value: new Uint8Array(6) }];
  const marker = { ...TRANSACTION, producerId, baseSequence: -1, isControl: true };
  return append(kafka, "", { ...marker, codec: "none", records });
}

async function readContent(kafka: FakeCluster) {
  const records = await kafka.readRecords("orders");
  return records.map(({ offset: _, raw, ...content }) => ({ ...content, time: raw.timestamp }));
}

const readKeys = async (kafka: FakeCluster) =>
  (await kafka.readRecords("orders")).map(({ key }) => key).join("");

/** Returns the lines without the topic's ID and the epochs. */
const listOffsets = ({ lines }: Program) => lines.map((line) => line.replace(/^\S+ |@\S+/g, ""));
const getId = (kafka: FakeCluster) => kafka.topic("orders")!.topicId;

function waitForLine(mirror: Program, offsets: string): Promise<void> {
  return eventually(() => expect(listOffsets(mirror), mirror.stderr).toContain(offsets));
}

/** Starts two clusters and a mirror, and waits until it has copied the keys "ab". */
async function startCopying() {
  const [source, target] = [await start(), await start()];
  await append(source, "ab");
  const mirror = startMirror(source, target);
  await waitForLine(mirror, "2 0");
  return { source, target, mirror };
}

async function connect({ bootstrapServers }: FakeCluster) {
  const admin = await connectAdmin({ bootstrapServers });
  onTestFinished(() => admin.close());
  return admin;
}

describe("mirror.ts", () => {
  it("opens only the batches that it cannot pass on, and numbers all without gaps", async () => {
    const [source, target] = [await start(), await start()];
    const log = getLog(source);
    await append(source, "abc");
    log.deleteBefore(1n);
    await append(source, "de", TRANSACTION);
    await append(source, "xx", { ...TRANSACTION, producerId: 8n });
    await appendMarker(source, 8n, 0);
    await appendMarker(source, 9n, 1);
    await append(source, "fg", { timestampType: "logAppend", maxTimestamp: 5_000n });
    await append(source, "hi", { deleteHorizonMs: 6_000n });
    await append(source, "jkl");
    await append(source, "mn");
    const thinned = [{ offset: 14n, timestamp: 1n, key: utf8("k") }];
    log.replaceBatches(
      new Map([
        [13n, await encodeBatch({ baseOffset: 13n, lastOffset: 15n, records: thinned })],
        [16n, await encodeBatch({ baseOffset: 16n, lastOffset: 17n, records: [] })],
      ]),
    );
    await append(source, "-".repeat(85));
    log.replaceBatches(new Map([[18n, V1_GZIP]])); // It has the offsets 100 to 102.
    // Encoding again would choose another base timestamp.
    await append(source, "op", { baseTimestamp: 1n });
    source.appendRecords("orders", [{ partition: 1, key: "q", value: null }]);

    await waitForLine(startMirror(source, target), "105 1");
    expect(await readContent(target)).toEqual(await readContent(source));
    const copies = listBatches(target);
    expect(copies.map(({ baseSequence }) => baseSequence)).toEqual([0, 2, 4, 6, 8, 9, 12]);
    expect(new Set(copies.map(({ producerId }) => producerId)).size).toBe(1);
    expect(copies[0]!.producerId).toBeGreaterThanOrEqual(0n);
    expect(copies.map(({ deleteHorizonMs }) => deleteHorizonMs)).toEqual(Array(7).fill(null));
    expect(copies.at(-1)).toMatchObject({
      baseTimestamp: 1n,
      block: readSingleBatch(log.read(103n)).block,
    });
  });

  it("writes each record once when responses are lost and clusters restart", async () => {
    const [source, target] = [await start(), await start()];
    const mirror = startMirror(source, target);
    const produce = { api: "Produce", kind: "error" } as const;
    const faults = [
      () => target.injectFault({ api: "Produce", kind: "reset" }),
      () => target.injectFault({ ...produce, errorCode: ErrorCode.NOT_ENOUGH_REPLICAS }),
      () =>
        target.injectFault({ ...produce, errorCode: ErrorCode.REQUEST_TIMED_OUT, applied: true }),
      () => source.injectFault({ api: "Fetch", kind: "truncate" }),
      () => source.start(1),
    ];
    for (const [i, injectFault] of faults.entries()) {
      injectFault();
      await append(source, `${i}${i}`);
      await waitForLine(mirror, `${2 * i + 2} 0`);
    }
    // The target writes a batch, and restarts without a response and without the producer's state.
    target.injectFault({ api: "Produce", kind: "silence" });
    await append(source, "ab");
    await eventually(() => expect(getLog(target).endOffset).toBe(12n));
    target.expireProducers("orders", 0);
    target.start(1);
    await append(source, "c");
    await waitForLine(mirror, "13 0");
    expect(await readKeys(target)).toBe("0011223344abc");
  });

  it("gets past an aborted transaction that fills a whole Fetch", async () => {
    const [source, target] = [await start(), await start()];
    const records = [{ timestamp: 0n, value: new Uint8Array(600_000) }];
    for (const baseSequence of [0, 1]) {
      await append(source, "", { ...TRANSACTION, baseSequence, codec: "none", records });
    }
    await appendMarker(source, TRANSACTION.producerId, 0);
    await append(source, "a");
    await waitForLine(startMirror(source, target), "4 0");
    expect(await readKeys(target)).toBe("a");
  });

  it("does not take another producer's records for a batch that has failed", async () => {
    const [source, target] = [await start(), await start()];
    await append(source, "a");
    const mirror = startMirror(source, target);
    await waitForLine(mirror, "1 0");
    await append(target, "xyz");
    target.injectFault({ api: "Produce", kind: "error", errorCode: ErrorCode.NOT_ENOUGH_REPLICAS });
    await append(source, "b");
    await eventually(() => expect(mirror.stderr).toContain("gained or lost records"));
    expect(listOffsets(mirror).at(-1)).toBe("1 0");
  });

  it("splits a batch that is too large, and stops at a record that is", async () => {
    const [source, target] = [await start(), await start({ "max.message.bytes": "350" })];
    await append(source, "abcdefg", { codec: "none" });
    const records = [1, 400, 1].map((size) => ({
      timestamp: 0n,
      key: utf8("h"),
      value: new Uint8Array(size),
    }));
    await append(source, "", { codec: "none", records });
    const mirror = startMirror(source, target);
    await expect(mirror.finish()).rejects.toThrow("MESSAGE_TOO_LARGE");
    expect([await readKeys(target), listOffsets(mirror).at(-1)]).toEqual(["abcdefgh", "8 0"]);
  });

  it("continues at given offsets, but stops where it would repeat or lose records", async () => {
    const [source, target] = [await start(), await start()];
    await append(source, "abcd");
    await append(target, "ab");
    await expect(startMirror(source, target).finish()).rejects.toThrow("has had records");
    await expect(startMirror(source, target, getId(source), "9", "0").finish()).rejects.toThrow(
      "OUT_OF_RANGE",
    );
    const mirror = startMirror(source, target, getId(source), "2", "0");
    await waitForLine(mirror, "4 0");
    expect(await readKeys(target)).toBe("abcd");

    target.truncate("orders", 0, 0n);
    await append(source, "e");
    await expect(mirror.finish()).rejects.toThrow("gained or lost records");
  });

  for (const keys of ["WX", "WXYZ"]) {
    it(`stops if the source is truncated and grows by ${keys}`, async () => {
      const { source, target, mirror } = await startCopying();
      source.truncate("orders", 0, 0n);
      source.appendRecords("orders", [...keys].map((key) => ({ partition: 0, key, value: null })));
      await expect(mirror.finish()).rejects.toThrow("0 of the source was truncated below 2");
      expect(await readKeys(target)).toBe("ab");
    });
  }

  it("continues after an election that loses nothing, even if a marker is all that follows", async () => {
    const { source, target, mirror } = await startCopying();
    source.truncate("orders", 0, 2n);
    const records = [{ timestamp: 0n, key: Uint8Array.of(0, 0, 0, 1), value: new Uint8Array(6) }];
    const producer = { producerId: 9n, producerEpoch: 0, isTransactional: true };
    await append(source, "", { ...producer, codec: "none", isControl: true, records });
    source.appendRecords("orders", [{ partition: 1, key: "q", value: null }]);
    await eventually(() => expect(getLog(target, 1).endOffset).toBe(1n));
    source.appendRecords("orders", [{ partition: 1, key: "r", value: null }]);
    await waitForLine(mirror, "3 2");
    await append(source, "c");
    await waitForLine(mirror, "4 2");
    expect(await readKeys(target)).toBe("abcqr");
  });

  it("continues if compaction has left a new leader without the last epoch", async () => {
    const { source, target, mirror } = await startCopying();
    source.truncate("orders", 0, 2n);
    await append(source, "c");
    await waitForLine(mirror, "3 0");
    // Such a leader answers with an earlier epoch, which ends where its next one starts.
    let count = 0;
    source.brokers[0]!.on(OffsetForLeaderEpochServer, () => {
      count++;
      const partitions = [{ partition: 0, errorCode: 0, leaderEpoch: 0, endOffset: 3n }];
      return { topics: [{ topic: "orders", partitions }] };
    });
    await eventually(() => expect(count, mirror.stderr).toBeGreaterThan(1));
    await append(source, "d");
    await waitForLine(mirror, "4 0");
    expect(await readKeys(target)).toBe("abcd");
  });

  for (const fate of ["replicated", "lost"]) {
    it(`waits until a batch beyond the high watermark is ${fate}`, async () => {
      const { source, target, mirror } = await startCopying();
      let isLagging = true;
      target.brokers[0]!.on(ListOffsetsServer, (request, { next }) => {
        if (!isLagging) return next(request);
        target.expireProducers("orders", 0);
        const partitions = [{ partitionIndex: 0, errorCode: 0, offset: 2n, leaderEpoch: 0 }];
        return { topics: [{ name: "orders", partitions }] };
      });
      const errorCode = ErrorCode.REQUEST_TIMED_OUT;
      target.injectFault({ api: "Produce", kind: "error", errorCode, applied: true });
      await append(source, "cd");
      await eventually(() =>
        expect(mirror.stderr).toContain("Waiting for the target to replicate")
      );
      expect([await readKeys(target), listOffsets(mirror).at(-1)]).toEqual(["abcd", "2 0"]);

      if (fate === "lost") target.truncate("orders", 0, 2n);
      isLagging = false;
      await waitForLine(mirror, "4 0");
      expect(await readKeys(target)).toBe("abcd");
    });
  }

  it("stops if the source gains a partition, and copies that when started again", async () => {
    const [source, target] = [await start({}, { partitions: 1 }), await start()];
    await append(source, "ab");
    const mirror = startMirror(source, target);
    await waitForLine(mirror, "2");
    await (await connect(source)).createPartitions([{ name: "orders", partitions: 2 }]);
    source.appendRecords("orders", [{ partition: 1, key: "q", value: null }]);
    await expect(mirror.finish()).rejects.toThrow("has gained partitions");
    await waitForLine(startMirror(source, target, getId(source), "2"), "2 1");
    expect(await readKeys(target)).toBe("abq");
  });

  it("stops if the source topic is recreated", async () => {
    const { source, target, mirror } = await startCopying();
    const admin = await connect(source);
    await admin.deleteTopics(["orders"]);
    await admin.createTopics([{ name: "orders", partitions: 2 }]);
    await append(source, "WXYZ");
    await expect(mirror.finish()).rejects.toThrow("has been recreated");
    expect(await readKeys(target)).toBe("ab");
  });

  for (
    const [change, problem] of [
      ["truncated", "truncated below 2"],
      ["recreated", "Was it recreated?"],
    ]
  ) {
    it(`does not continue in a topic that was ${change} while it was stopped`, async () => {
      const { source, target, mirror } = await startCopying();
      await mirror.kill("SIGKILL");
      if (change === "truncated") source.truncate("orders", 0, 0n);
      else {
        const admin = await connect(source);
        await admin.deleteTopics(["orders"]);
        await admin.createTopics([{ name: "orders", partitions: 2 }]);
      }
      await append(source, "WXYZ");
      const restarted = startMirror(source, target, ...mirror.lines.at(-1)!.split(" "));
      await expect(restarted.finish()).rejects.toThrow(problem!);
      expect(await readKeys(target)).toBe("ab");
    });
  }

  it("prints its progress after a marker, and continues from that line", async () => {
    const { source, target, mirror } = await startCopying();
    source.truncate("orders", 0, 2n);
    await appendMarker(source, 9n, 1);
    await waitForLine(mirror, "3 0");
    await mirror.kill("SIGKILL");
    expect(mirror.lines.at(-1)).toBe(`${getId(source)} 3@1 0@-1`);
    await append(source, "c");
    await waitForLine(startMirror(source, target, ...mirror.lines.at(-1)!.split(" ")), "4 0");
    expect(await readKeys(target)).toBe("abc");
  });

  for (const topic of [{ name: "other" }, { partitions: 1 }]) {
    it(`refuses a target whose topic has ${JSON.stringify(topic)}`, async () => {
      const mirror = startMirror(await start(), await start({}, topic));
      await expect(mirror.finish()).rejects.toThrow('must have "orders" with 2 partitions');
    });
  }
});
