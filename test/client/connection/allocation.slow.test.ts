import { build } from "esbuild";
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { describe, expect, it } from "vitest";

const TICKS = 100_000;
const NOISE = 32_768; // Bytes. One object per tick would add more than a million.

// The ticks run in a worker with a bundled library, so that nothing else uses the heap. Times are
// integers, because V8 may allocate a number for a fraction.
const SCRIPT = `
  import { setFlagsFromString } from "node:v8";
  import { runInNewContext } from "node:vm";
  import { parentPort } from "node:worker_threads";
  import { dial, ConnectionHarness, readyConnection } from "../../support/connection_harness.ts";
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc");
  const tick = { type: "tick" };
  const tickAll = (machine) => {
    for (let i = 1; i <= ${TICKS}; i++) machine.handle(tick, i);
  };
  const grown = (machine) => {
    collect();
    const before = process.memoryUsage().heapUsed;
    tickAll(machine);
    return process.memoryUsage().heapUsed - before;
  };
  const NEVER = { connectionsMaxIdleMs: -1, requestTimeoutMs: 2 ** 31 - 1 };
  const busy = readyConnection(NEVER);
  for (let id = 1; id <= 5; id++) {
    busy.sendAndFlush(id);
  }
  const connections = {
    ready: readyConnection(NEVER),
    "five in flight": busy,
    opening: dial(new ConnectionHarness({ connectTimeoutMs: 2 ** 31 - 1 })),
  };
  const minimums = Object.entries(connections).map(([name, { machine }]) => {
    const rounds = Array.from({ length: 16 }, () => grown(machine)); // Later rounds run optimized code.
    return [name, Math.min(...rounds)];
  });
  parentPort.postMessage(Object.fromEntries(minimums));`;

describe("Connection", () => {
  it("allocates no memory for a tick before its deadline", async () => {
    const bytes = await measureHeapGrowth();
    expect(Object.keys(bytes).length).toBe(3);
    for (const [name, growth] of Object.entries(bytes)) expect(growth, name).toBeLessThan(NOISE);
  });
});

/** Returns the smallest heap growth over several rounds of ticks, for each state. */
async function measureHeapGrowth(): Promise<{ readonly [name: string]: number }> {
  const { outputFiles } = await build({
    stdin: { contents: SCRIPT, resolveDir: import.meta.dirname, loader: "ts" },
    bundle: true,
    write: false,
    platform: "node",
    format: "cjs",
  });
  const worker = new Worker(outputFiles[0]!.text, { eval: true });
  const [bytes] = await once(worker, "message");
  await worker.terminate();
  return bytes;
}
