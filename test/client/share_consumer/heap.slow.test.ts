import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { Worker } from "node:worker_threads";
import { build } from "esbuild";
import { describe, expect, it } from "vitest";

const BATCH_COUNT = 60;
const HEAP_MB = 256;

/** It runs in a worker, where running out of memory does not end the test process. */
const SCRIPT = `
  import { setTimeout as sleep } from "node:timers/promises";
  import { parentPort, workerData } from "node:worker_threads";
  import { connectShareConsumer } from "../../../mod.ts";
  import { ConfigResourceType } from "../../../codec/protocol/enums.ts";
  import { encodeBatch } from "../../../codec/protocol/records/mod.ts";
  import { FakeCluster, memoryDial } from "../../../codec/testing/mod.ts";

  const cluster = new FakeCluster({ topics: [{ name: "in" }] });
  cluster.configs.set(ConfigResourceType.GROUP, "g", { "share.auto.offset.reset": "earliest" });
  // After these quick records, the consumer requests many at a time.
  cluster.appendRecords("in", Array(500).fill("quick"));
  const headers = Array(250_000).fill({ key: "", value: null });
  const batch = await encodeBatch({ codec: "gzip", records: [{ timestamp: 0n, headers }] });
  for (let i = 0; i < ${BATCH_COUNT}; i++) cluster.topic("in").partitions[0].log.append(batch);

  const consumer = await connectShareConsumer({
    bootstrapServers: cluster.bootstrapServers,
    dialer: memoryDial(cluster.brokers),
    groupId: "g",
    topics: ["in"],
    acknowledgementMode: workerData.acknowledgementMode,
  });
  let count = 0;
  const handle = async (record) => {
    if (record.headers.length > 0) await sleep(workerData.handlerMs);
    consumer.acknowledge(record);
    if (record.headers.length > 0 && ++count === ${BATCH_COUNT}) consumer.close();
  };
  const isExplicit = workerData.acknowledgementMode === "explicit";
  await consumer.forEach((record) => isExplicit ? void handle(record) : handle(record));
  parentPort.postMessage(count);
`;

describe("A share consumer reads tiny batches with 250,000 headers each in a small heap", () => {
  for (const [acknowledgementMode, handlerMs] of [["implicit", 0], ["explicit", 500]]) {
    it(`in ${acknowledgementMode} mode`, async () => {
      const workerData = { acknowledgementMode, handlerMs };
      const { outputFiles } = await build({
        stdin: { contents: SCRIPT, resolveDir: fileURLToPath(new URL(".", import.meta.url)) },
        bundle: true,
        write: false,
        format: "esm",
        platform: "node",
        footer: { js: "//# sourceURL=heap.js" },
      });
      const url = new URL(`data:text/javascript,${encodeURIComponent(outputFiles[0]!.text)}`);
      const resourceLimits = { maxOldGenerationSizeMb: HEAP_MB };
      const worker = new Worker(url, { workerData, resourceLimits });
      expect(await once(worker, "message").finally(() => worker.terminate())).toEqual([
        BATCH_COUNT,
      ]);
    });
  }
});
