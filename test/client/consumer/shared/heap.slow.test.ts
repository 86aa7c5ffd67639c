// Runs a consumer with its default options in a process with a small heap. `bufferedBytes` is only
// the consumer's own estimate, so a test of that number cannot show that the records fit.

import { spawn } from "node:child_process";
import { once } from "node:events";
import process from "node:process";
import { describe, expect, it } from "vitest";
import type { Result, Workload } from "./heap_workloads.ts";

/** The heap that Node chooses in a container of 512 MB. */
const CONTAINER_HEAP_MIB = 256;
/** Buffered batches are bytes outside the heap, so most applications fit into much less. */
const SMALL_HEAP_MIB = 64;

/** Each batch has about 1 MB before compression, as those of a busy producer do. */
const BACKLOG = { partitionCount: 100, batchCount: 3, batchLength: 8_000, headerCount: 0 };

async function consume(heapMib: number, workload: Workload): Promise<Result> {
  const child = spawn(process.execPath, [
    `--max-old-space-size=${heapMib}`,
    "--import=./test/support/register_hooks.mjs",
    "test/client/consumer/shared/heap_workloads.ts",
    JSON.stringify(workload),
  ], { timeout: 300_000 });
  let out = "";
  let err = "";
  child.stdout.on("data", (text) => out += text);
  child.stderr.on("data", (text) => err += text);
  const [status, signal] = await once(child, "close");
  expect(signal ?? status, /FATAL ERROR.*/.exec(err)?.[0] ?? err).toBe(0);
  return JSON.parse(out);
}

describe(`A consumer of small compressed records fits a heap of ${SMALL_HEAP_MIB} MiB`, () => {
  it("with 100 handlers, if the records have keys", async () => {
    const result = await consume(SMALL_HEAP_MIB, { ...BACKLOG, application: "handlers" });
    expect(result.partitionCount).toBe(BACKLOG.partitionCount);
  });

  it("with 100 handlers, if the records also have headers", async () => {
    const backlog = { ...BACKLOG, batchLength: 6_000, headerCount: 3 };
    const result = await consume(SMALL_HEAP_MIB, { ...backlog, application: "handlers" });
    expect(result.partitionCount).toBe(BACKLOG.partitionCount);
  });

  it("with a plain loop that retries every record during an outage", async () => {
    const result = await consume(SMALL_HEAP_MIB, { ...BACKLOG, application: "retryingLoop" });
    expect(result.partitionCount).toBe(BACKLOG.partitionCount);
  });
});

// Unfinished records are objects, so these need more. If the consumer counts too little for each,
// an outage overflows the heap. If it counts too much, the sink stalls.
describe(`With a heap of ${CONTAINER_HEAP_MIB} MiB, a consumer`, () => {
  it('delays the records of many keys during an outage, with ordering "key"', async () => {
    const result = await consume(CONTAINER_HEAP_MIB, { ...BACKLOG, application: "retryingByKey" });
    expect(result.recordCount).toBeGreaterThan(10_000);
  });

  it("holds the tiny records that wait behind a few keys during an outage", async () => {
    const backlog = { ...BACKLOG, keyCount: 5, valueBytes: 20 };
    const result = await consume(CONTAINER_HEAP_MIB, { ...backlog, application: "retryingByKey" });
    expect(result.recordCount).toBe(5 * BACKLOG.partitionCount);
  });

  it("does not stall a sink that acknowledges only every 150,000 records", async () => {
    const backlog = { partitionCount: 60, batchCount: 6, batchLength: 1_000, headerCount: 0 };
    const result = await consume(CONTAINER_HEAP_MIB, { ...backlog, application: "sink" });
    expect(result.recordCount).toBe(60 * 6 * 1_000);
  });
});
