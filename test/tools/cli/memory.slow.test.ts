// Runs `consume` and `produce` with a small heap, on input that is small until it is decoded.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { describe, expect, it } from "vitest";
import { encodeBatch, type RecordInit } from "kafka-wire/records";
import { buildCommand } from "../../../codec/tools/build/modules.ts";
import { startCluster } from "./socket_cluster.ts";

const BUNDLE = "build/cli-memory/kafka-wire.mjs";
const MANY_HEADERS = {
  value: Uint8Array.of(0x61),
  headers: Array(250_000).fill({ key: "", value: null }),
};
/** JSON and a terminal need six characters for each of these bytes. */
const ZEROS = { value: new Uint8Array(60 << 20) };

await buildCommand(BUNDLE);

/** Consumes `count` gzip batches of one record. It returns only the size of the output. */
async function consume(record: Partial<RecordInit>, count: number, options: string) {
  const { cluster, address } = await startCluster(1);
  const batch = await encodeBatch({ codec: "gzip", records: [{ timestamp: 0n, ...record }] });
  for (let i = 0; i < count; i++) cluster.topic("orders")!.partitions[0]!.log.append(batch);
  return await run(`consume -b ${address} -t orders ${options}`);
}

async function run(command: string, input = "") {
  const child = spawn(process.execPath, [
    "--max-old-space-size=256",
    BUNDLE,
    ...command.split(" "),
  ]);
  child.stdin.end(input);
  let bytes = 0;
  let err = "";
  child.stdout.on("data", (chunk) => bytes += chunk.length);
  child.stderr.on("data", (text) => err += text);
  const [status] = await once(child, "close");
  return { status, bytes, err };
}

describe("kafka-wire consume, with a heap of 256 MB", () => {
  it("keeps no headers for --tail that it does not print", async () => {
    expect(await consume(MANY_HEADERS, 60, "--tail 50")).toMatchObject({ status: 0, bytes: 100 });
  });

  it("names the limit if the lines of --tail exceed it", async () => {
    expect(await consume(ZEROS, 6, "--tail 6")).toMatchObject({
      status: 1,
      bytes: 0,
      err: expect.stringContaining("--tail 6 needs more than 256 MiB of memory"),
    });
  });

  it("does not count the lines that --tail has dropped", async () => {
    expect(await consume(ZEROS, 6, "--tail 3"))
      .toMatchObject({ status: 0, bytes: 3 * (ZEROS.value.length + 1) });
  });

  it("prints a record whose JSON is larger than the heap", async () => {
    const { status, bytes } = await consume(ZEROS, 1, "--until-end --ndjson");
    expect(status).toBe(0);
    expect(bytes).toBeGreaterThan(6 * ZEROS.value.length);
  });
});

describe("kafka-wire produce --ndjson, with a heap of 256 MB", () => {
  async function produce(header: string, count: number) {
    const { address } = await startCluster(1);
    const line = `{"value":"a","headers":[${Array(count).fill(header).join()}]}\n`;
    return await run(`produce -b ${address} -t orders --ndjson`, line);
  }

  for (const header of ['{"key":"","value":""}', "{}", "[[]]"]) {
    it(`refuses a line of 15 MB in which each header is ${header}`, async () => {
      expect(await produce(header, Math.floor(15e6 / (header.length + 1))))
        .toMatchObject({
          status: 1,
          err: expect.stringMatching(/^Line 1: It has too many headers/),
        });
    });
  }

  it("sends nearly 100,000 headers, and counts nothing inside a string", async () => {
    expect(await produce('{"key":"\\",{","value":"["}', 99_000)).toMatchObject({ status: 0 });
  });
});
