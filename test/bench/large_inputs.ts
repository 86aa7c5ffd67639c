// Runs the built CLI on very large inputs with a 512 MB heap, and prints its time and peak memory.
// See README.md for the options.

import { spawnSync } from "node:child_process";
import {
  closeSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import process from "node:process";
import { parseArgs } from "node:util";
import { encodeBatch } from "../../codec/protocol/records/mod.ts";
import { buildCommand } from "../../codec/tools/build/cli.ts";
import {
  createBatch,
  metadataRequest,
  metadataResponse,
  produceRecordsRequest,
  produceRecordsResponse,
} from "../capture/support/frames.ts";
import {
  concat,
  conversation,
  type ConversationOptions,
  pcapFile,
  timeAt,
} from "../support/capture_writer.ts";

const TARGET_MB = 300;
const PCAP_HEADER_BYTES = 24;

interface Input {
  /** Yields the connections of the capture. `scale` is 1 for the full size. */
  create(scale: number): Iterable<ConversationOptions> | AsyncIterable<ConversationOptions>;
  readonly commands: readonly (readonly string[])[];
}

const TEXT_AND_SUMMARY = [["decode"], ["decode", "--summary"]];

const INPUTS: Readonly<Record<string, Input>> = {
  // Ten million records in one Produce request, in gzip batches of 10,000.
  records: {
    async *create(scale) {
      const records = Array.from(
        { length: 10_000 },
        () => ({ timestamp: 1n, value: Uint8Array.of(1) }),
      );
      const batch = await encodeBatch({ codec: "gzip", records });
      const batches = concat(...Array.from({ length: Math.ceil(1_000 * scale) }, () => batch));
      yield { requests: [produceRecordsRequest(1, 9, batches)], segmentBytes: 60_000 };
    },
    commands: [...TEXT_AND_SUMMARY, ["decode", "--details", "all", "--show-records"], [
      "decode",
      "--ndjson",
    ]],
  },
  // 150,000 connections that each send one request and stay open.
  connections: {
    *create(scale) {
      const requests = [metadataRequest(1)];
      for (let i = 0; i < 150_000 * scale; i++) {
        yield {
          client: getClient(i),
          start: timeAt(i * 100),
          requests,
          handshake: false,
          fin: false,
        };
      }
    },
    commands: TEXT_AND_SUMMARY,
  },
  // The same connections, each with a handshake and a close.
  closed: {
    *create(scale) {
      const requests = [metadataRequest(1)];
      for (let i = 0; i < 150_000 * scale; i++) {
        yield { client: getClient(i), start: timeAt(i * 1_000), requests };
      }
    },
    commands: TEXT_AND_SUMMARY,
  },
  // 1 GB of Produce and Metadata exchanges, on connections of about 1 MB.
  gigabyte: {
    *create(scale) {
      const batch = createBatch(...Array.from({ length: 20 }, () => "x".repeat(400)));
      const ids = Array.from({ length: 220 }, (_, i) => i);
      const requests = ids.map((i) =>
        i % 2 ? produceRecordsRequest(i, 9, batch) : metadataRequest(i)
      );
      const responses = ids.map((i) => i % 2 ? produceRecordsResponse(i, 9) : metadataResponse(i));
      for (let i = 0; i < 1_000 * scale; i++) {
        yield { client: getClient(i), start: timeAt(i * 200_000), requests, responses };
      }
    },
    commands: [...TEXT_AND_SUMMARY, ["diagnose"]],
  },
};

function getClient(i: number): { address: string; port: number } {
  return { address: `10.1.0.${1 + Math.floor(i / 20_000)}`, port: 30_000 + i % 20_000 };
}

async function writeCapture(path: string, input: Input, scale: number): Promise<void> {
  const file = openSync(path, "w");
  writeSync(file, pcapFile([]));
  for await (const options of input.create(scale)) {
    writeSync(file, pcapFile(conversation(options)).subarray(PCAP_HEADER_BYTES));
  }
  closeSync(file);
}

const { values } = parseArgs({
  options: { only: { type: "string" }, scale: { type: "string", default: "1" } },
});
const names = Object.keys(INPUTS).filter((name) => name === (values.only ?? name));
if (names.length === 0) throw new Error(`--only must be one of ${Object.keys(INPUTS).join(", ")}`);

const folder = mkdtempSync(join(tmpdir(), "kafka-wire-bench-"));
const [cli, probe, usage, capture] = ["cli.mjs", "probe.cjs", "usage.json", "capture.pcap"]
  .map((name) => join(folder, name)) as [string, string, string, string];
try {
  await buildCommand(cli);
  // Linux carries ru_maxrss over from the parent process, so its own counter is read instead.
  writeFileSync(
    probe,
    `const fs = require("node:fs");
    process.on("exit", () => {
      const usage = process.resourceUsage();
      if (process.platform === "linux") {
        usage.maxRSS = Number(/VmHWM:\\s*(\\d+)/.exec(fs.readFileSync("/proc/self/status"))[1]);
      }
      fs.writeFileSync(${JSON.stringify(usage)}, JSON.stringify(usage));
    });`,
  );
  for (const name of names) {
    await writeCapture(capture, INPUTS[name]!, Number(values.scale));
    console.log(`${name} (${(statSync(capture).size / 1e6).toFixed(1)} MB)`);
    for (const command of INPUTS[name]!.commands) {
      const args = [
        "--max-old-space-size=512",
        "--require",
        probe,
        cli,
        ...command,
        capture,
      ];
      const start = performance.now();
      const { status, signal } = spawnSync("node", args, { stdio: "ignore" });
      const seconds = (performance.now() - start) / 1e3;
      const label = `  ${command.join(" ").padEnd(38)}`;
      if (status !== 0) {
        console.log(`${label}failed with ${signal ?? `status ${status}`}`);
        process.exitCode = 1;
        continue;
      }
      const { maxRSS, userCPUTime, systemCPUTime } = JSON.parse(readFileSync(usage, "utf8"));
      const megabytes = Math.round(maxRSS * 1_024 / 1e6);
      const cpuSeconds = (userCPUTime + systemCPUTime) / 1e6;
      console.log(
        `${label}${seconds.toFixed(1)} s, ${
          cpuSeconds.toFixed(1)
        } s of CPU, ${megabytes} MB resident` +
          (megabytes < TARGET_MB ? "" : ` (target: under ${TARGET_MB} MB)`),
      );
    }
  }
} finally {
  rmSync(folder, { recursive: true });
}
