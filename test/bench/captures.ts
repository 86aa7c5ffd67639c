// Decodes captures with the CLI and with tshark.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { encodeRequestFrame, encodeResponseFrame } from "kafka-wire";
import { Metadata, MetadataServer } from "kafka-wire/messages/metadata";
import { conversation, pcapFile } from "../support/capture_writer.ts";
import { createSampler } from "./command.ts";
import { type ClusterSize, createMetadata, list } from "./data.ts";
import {
  alternate,
  compare,
  isSelected,
  type Row,
  type Sample,
  type Section,
  type Settings,
  summarize,
} from "./measure.ts";
import { APPLICATION } from "./suite.ts";

const CLI = "node_modules/kafka-wire/dist/kafka-wire.js";
const VERSION = 9; // The newest version of Metadata that tshark 4.0 decodes.

const MEGABYTES = 16;
const TSHARK_JSON_MEGABYTES = 2;

/** One way to decode a capture. */
interface Job {
  readonly args: readonly string[];
  /** Matches one line of the output for each response. */
  readonly pattern: RegExp;
  readonly megabytes?: number;
}

const FORMATS: Record<string, { own: Job; tshark: Job }> = {
  text: {
    own: { args: [CLI, "decode"], pattern: /← Metadata v9/ },
    tshark: { args: ["-r"], pattern: /Metadata v9 Response/ },
  },
  JSON: {
    own: { args: [CLI, "decode", "--ndjson"], pattern: /"clusterId":"x7F/ },
    tshark: {
      args: ["-T", "json", "-r"],
      pattern: /"kafka.cluster_id": "x7F/,
      megabytes: TSHARK_JSON_MEGABYTES,
    },
  },
};

const section: Section = {
  title: "Captures",
  description:
    `CPU time per MB of a capture of Metadata v${VERSION} exchanges, net of the same command
    on a capture without messages. The responses describe the small or the medium cluster. The
    captures have ${MEGABYTES} MB, except that \`tshark -T json\` reads ${TSHARK_JSON_MEGABYTES} MB to
    keep the run short. The outputs differ: \`kafka-wire decode\` prints a line for each message, as
    text or with \`--ndjson\`. tshark prints a summary line for each packet, or with \`-T json\` every
    field of every protocol layer.`,
};

/** Returns the version of tshark, or `undefined` if it is not installed. */
export function findTsharkVersion(): string | undefined {
  return /\d+\.\d+\.\d+/.exec(`${spawnSync("tshark", ["--version"]).stdout}`)?.[0];
}

export async function* measureCaptures(settings: Settings): AsyncGenerator<Row> {
  for (const [format, { own, tshark }] of Object.entries(FORMATS)) {
    for (const size of ["small", "medium"] as const) {
      const name = `decode as ${format}, ${size} responses`;
      if (!isSelected(settings, section, name)) continue;
      const samplers = new Map();
      for (const { name, command } of settings.runtimes) {
        samplers.set(name, await prepareJob(command, own, size, settings));
      }
      if (findTsharkVersion()) {
        samplers.set("tshark", await prepareJob(["tshark"], tshark, size, settings));
      }
      const samples = await alternate(settings.isQuick ? 1 : 3, samplers);
      for (const { name: runtime } of settings.runtimes) {
        const [own, peer] = [samples.get(runtime)!, samples.get("tshark")];
        const peers = { tshark: peer ? compare(peer, own) : "is not installed" };
        yield { section, name, runtime, own: summarize(own), peers };
      }
    }
  }
}

/** Writes the job's capture, verifies its output, and returns a function that times it. */
async function prepareJob(
  program: readonly string[],
  { args, pattern, megabytes = MEGABYTES }: Job,
  size: ClusterSize,
  { isQuick }: Settings,
): Promise<() => Promise<Sample>> {
  const exchangeBytes = createCapture(size, 2).length - createCapture(size, 1).length;
  const count = Math.ceil(megabytes * 1e6 / exchangeBytes / (isQuick ? 4 : 1));
  const capture = createCapture(size, count);
  const file = `${size}-${count}.pcap`;
  writeFileSync(`${APPLICATION}/${file}`, capture);
  writeFileSync(`${APPLICATION}/empty.pcap`, createCapture(size, 0));

  const command = [...program, ...args, file];
  assert.equal(await countLines(command, pattern), count, `Wrong output: ${command.join(" ")}`);
  return createSampler(command, [...program, ...args, "empty.pcap"], capture.length / 1e6);
}

function createCapture(size: ClusterSize, exchanges: number): Uint8Array {
  const response = createMetadata(size);
  const headers = list(exchanges, (correlationId) => ({ correlationId, clientId: "bench" }));
  const requests = headers.map((it) => encodeRequestFrame(Metadata, it, { topics: null }, VERSION));
  const responses = headers.map(({ correlationId }) =>
    encodeResponseFrame(MetadataServer, { correlationId }, response, VERSION)
  );
  return pcapFile(conversation({ requests, responses }));
}

async function countLines([program, ...args]: readonly string[], pattern: RegExp): Promise<number> {
  const child = spawn(program!, args, { cwd: APPLICATION, stdio: ["ignore", "pipe", "ignore"] });
  let count = 0;
  for await (const line of createInterface({ input: child.stdout })) {
    if (pattern.test(line)) count++;
  }
  return count;
}
