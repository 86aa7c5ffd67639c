// Measures printing a capture with `kafka-wire decode` and with tshark.

import assert from "node:assert/strict";
import { execFile, spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { promisify } from "node:util";
import {
  DescribeConfigs,
  DescribeConfigsServer,
  encodeRequestFrame,
  encodeResponseFrame,
  Metadata,
  MetadataServer,
} from "kafka-wire";
import { ConfigResourceType, ConfigSource } from "kafka-wire/messages";
import { concat } from "../support/bytes.ts";
import { conversation, pcapFile, timeAt } from "../support/capture_writer.ts";
import { type ClusterSize, createMetadata, getTopicName, list } from "./data.ts";
import { APPLICATION, type Row, type Sample, type Settings, takeTurns } from "./measure.ts";

const EFFORT = { full: { rounds: 5, megabytes: 50 }, quick: { rounds: 1, megabytes: 5 } };

/** Returns the frames of a request and its response. */
type Exchange = (correlationId: number) => [request: Uint8Array, response: Uint8Array];

/** The exchanges that each connection repeats. */
const CAPTURES: Record<string, readonly Exchange[]> = {
  "print a capture of large messages": [metadata("medium"), configs(1), configs(10)],
  "print a capture of small messages": [...list(8, () => metadata("small")), configs(1)],
};
const CONNECTIONS = 8;
const PCAP_HEADER_BYTES = 24;

/** The quickest way that we found to a line for each message. `-Y kafka` and `-T fields` are slower. */
const TSHARK = [
  ["tshark", "-n"],
  ["-o", "gui.column.format:Info,%i"],
  ["-o", "tcp.analyze_sequence_numbers:FALSE"],
  ["-o", "tcp.calculate_timestamps:FALSE"],
].flat();

/** The lines of the messages that were decoded. A failure has another text after the message's name. */
const OWN_LINE = /[→←] (Metadata|DescribeConfigs) v.* (all topics|brokers=|resources=|\(configs=)/g;
const TSHARK_LINE = /Kafka (Metadata|DescribeConfigs) v\d+ (Request|Response) *$/gm;

/** Measures the selected captures on every runtime, and throws unless every message was decoded. */
export async function measureCaptures(settings: Settings): Promise<void> {
  const cases = Object.entries(CAPTURES).filter(([name]) => settings.isSelected(name));
  if (cases.length === 0) return;
  const tshark = `tshark ${findTsharkVersion()}`;
  const { rounds, megabytes } = EFFORT[settings.effort];
  const decode = ["node_modules/kafka-wire/dist/kafka-wire.js", "decode", "traffic.pcap"];
  for (const [name, exchanges] of cases) {
    const count = writeCapture(`${APPLICATION}/traffic.pcap`, exchanges, megabytes * 1e6);
    const rows: Row[] = [];
    for (const runtime of settings.runtimes) {
      const samplers = new Map([
        ["kafka-wire", () => print([...runtime.command, ...decode], OWN_LINE, count)],
        [tshark, () => print([...TSHARK, "-r", "traffic.pcap"], TSHARK_LINE, count)],
      ]);
      const results = await takeTurns(rounds, samplers);
      rows.push({ section: "captures", name, runtime: runtime.name, results });
    }
    settings.report(name, rows);
  }
}

function findTsharkVersion(): string {
  const version = /^TShark \D*([\d.]+\d)/m.exec(`${spawnSync("tshark", ["--version"]).stdout}`)
    ?.[1];
  if (version) return version;
  throw new Error(
    "The cases that print a capture need tshark 4.0 or later on the PATH. Install it, " +
      "for example with `apt-get install tshark`, or select other cases with --only.",
  );
}

/** Returns the CPU time of a command, which must print one matching line for each message. */
async function print(command: readonly string[], line: RegExp, count: number): Promise<Sample> {
  // JavaScript cannot read the CPU time of a child process, so the shell reports it.
  const script = 'LC_NUMERIC=C TIMEFORMAT="%U %S"; time "$@" >traffic.txt';
  const { stderr } = await run(["bash", "-c", script, "bash", ...command]);
  const decoded = readFileSync(`${APPLICATION}/traffic.txt`, "utf8").match(line)?.length ?? 0;
  assert.equal(decoded, count, `${command.join(" ")} decoded ${decoded} of ${count} messages`);
  const [user, system] = stderr.trim().split(/\s/).slice(-2).map(Number);
  return { cpuMicros: (user! + system!) * 1e6 };
}

function run([program, ...args]: readonly string[]): Promise<{ stdout: string; stderr: string }> {
  return promisify(execFile)(program!, args, { cwd: APPLICATION });
}

/** Writes a capture of about `size` bytes, and returns the number of its messages. */
function writeCapture(path: string, exchanges: readonly Exchange[], size: number): number {
  const createConnection = (index: number, turns: number) => {
    const frames = list(turns * exchanges.length, (id) => exchanges[id % exchanges.length]!(id));
    return pcapFile(conversation({
      client: { address: "10.0.0.1", port: 40_000 + index },
      start: timeAt(index * 10e6),
      requests: frames.map(([request]) => request),
      responses: frames.map(([, response]) => response),
    }));
  };
  const turns = Math.ceil(size / CONNECTIONS / (createConnection(0, 10).length / 10));
  const files = list(CONNECTIONS, (index) => createConnection(index, turns));
  writeFileSync(path, concat(...files.map((it, i) => it.subarray(i > 0 ? PCAP_HEADER_BYTES : 0))));
  return 2 * CONNECTIONS * turns * exchanges.length;
}

/** Version 9 is the newest that tshark 4.0 decodes. */
function metadata(size: ClusterSize): Exchange {
  const response = createMetadata(size);
  return (correlationId) => [
    encodeRequestFrame(Metadata, { correlationId, clientId: "bench" }, { topics: null }, 9),
    encodeResponseFrame(MetadataServer, { correlationId }, response, 9),
  ];
}

/** Describes 60 configs of each topic. Version 2 is the newest that tshark 4.0 decodes. */
function configs(topics: number): Exchange {
  const resources = list(topics, (index) => ({
    resourceType: ConfigResourceType.TOPIC,
    resourceName: getTopicName(index),
    configurationKeys: null,
  }));
  const source = ConfigSource.DEFAULT_CONFIG;
  const entries = list(60, (index) => {
    const [name, value] = [`segment.setting.${index}.ms`, `${index * 86_400}`];
    const synonyms = index % 2 ? [{ name: `log.${name}`, value, source }] : [];
    return { name, value, readOnly: false, configSource: source, isSensitive: false, synonyms };
  });
  const results = resources.map((it) => ({ ...it, errorCode: 0, configs: entries }));
  const request = { resources, includeSynonyms: true };
  return (correlationId) => [
    encodeRequestFrame(DescribeConfigs, { correlationId, clientId: "bench" }, request, 2),
    encodeResponseFrame(DescribeConfigsServer, { correlationId }, { results }, 2),
  ];
}
