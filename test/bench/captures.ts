// Measures printing a capture with `kafka-wire decode` and with tshark.

import assert from "node:assert/strict";
import { execFile, spawnSync } from "node:child_process";
import { createReadStream, rmSync, statSync, writeFileSync } from "node:fs";
import { promisify } from "node:util";
import {
  DescribeConfigs,
  DescribeConfigsServer,
  encodeRequestFrame,
  encodeResponseFrame,
  Metadata,
  MetadataServer,
} from "kafka-wire";
import { ConfigResourceType, ConfigSource, Heartbeat } from "kafka-wire/messages";
import { concat } from "../support/bytes.ts";
import { conversation, pcapFile, timeAt } from "../support/capture_writer.ts";
import { type ClusterSize, createMetadata, getTopicName, list } from "./data.ts";
import {
  APPLICATION,
  type Row,
  type Runtime,
  type Sample,
  type Settings,
  takeTurns,
} from "./measure.ts";
import { recordTraffic } from "./traffic.ts";

/** `scale` multiplies the sizes of the captures. */
const EFFORT = { full: { rounds: 3, scale: 1 }, quick: { rounds: 1, scale: 0.1 } };

/** One way to print a capture. */
interface Output {
  readonly args: readonly string[];
  /** Matches once for each message that is counted, unless the program could not decode it. */
  readonly pattern: RegExp;
}

interface Case {
  readonly name: string;
  readonly own: Output;
  readonly tshark: Output;
}

/** What is known about the file that the cases print. */
interface Capture {
  readonly port: number;
  /** Returns how often the patterns of a case must match. */
  readonly getCount: (it: Case) => number;
  /** The fraction by which tshark's count may differ. */
  readonly tolerance: number;
}

/** Returns the frames of a request and its response. */
type Exchange = (correlationId: number) => [request: Uint8Array, response: Uint8Array];

/** The exchanges that each connection repeats. */
const GENERATED: Record<string, readonly Exchange[]> = {
  "print a capture of large messages": [metadata("medium"), configs(1), configs(10)],
  "print a capture of small messages": [...list(8, () => metadata("small")), configs(1)],
};
const GENERATED_BYTES = 50e6;
const CONNECTIONS = 8;
const PCAP_HEADER_BYTES = 24;
const INPUT = "traffic.pcap";
const OUTPUT = "traffic.txt";

/** The quickest way that we found to a line for each message. `-Y kafka` is slower. */
const TSHARK = [
  ["tshark", "-n"],
  ["-o", "gui.column.format:Info,%i"],
  ["-o", "tcp.analyze_sequence_numbers:FALSE"],
  ["-o", "tcp.calculate_timestamps:FALSE"],
].flat();

/** A failure has another text after the message's name. */
const GENERATED_OUTPUTS = {
  own: {
    args: [],
    pattern: /[→←] (Metadata|DescribeConfigs) v.* (all topics|brokers=|resources=|\(configs=)/g,
  },
  tshark: { args: [], pattern: /Kafka (Metadata|DescribeConfigs) v\d+ (Request|Response) *$/gm },
};

/**
 * The fields of tshark that come closest to our lines for Produce and Fetch. As custom columns,
 * they take about 0.6 of the time of `-T fields`.
 */
const LIKE_COLUMNS = [
  "kafka.response_key",
  "kafka.request_key",
  "frame.time_relative",
  "tcp.stream",
  "kafka.api_version",
  "kafka.correlation_id",
  "kafka.len",
  "kafka.client_id",
  "kafka.topic_name",
  "kafka.partition_id",
  "kafka.offset",
  "kafka.batch_size",
  "kafka.error",
].map((field) => `${field},%Cus:${field}`).join();

// In real traffic, the patterns count responses. A packet often has several requests, which the
// Info column does not all name. A response has no API key, so its request was decoded too.
const LINES = { args: [], pattern: /← (Produce|Fetch) v/g };
const INFO = { args: [], pattern: /Kafka (Produce|Fetch) v\d+ Response(?! *\[(Mal|Unsup))/g };
const FILTERED: Case = {
  name: "real traffic, filter by API",
  own: { args: ["--filter", "api==Heartbeat"], pattern: /← Heartbeat v/g },
  tshark: { args: ["-Y", `kafka.api_key==${Heartbeat.key}`], pattern: /Heartbeat v\d+ Response/g },
};
const REAL_CASES: readonly Case[] = [
  { name: "real traffic, against the Info column", own: LINES, tshark: INFO },
  {
    name: "real traffic, against like fields",
    own: LINES,
    tshark: {
      args: ["-Y", "kafka", "-o", `gui.column.format:${LIKE_COLUMNS}`],
      pattern: /^(Produce|Fetch)\b/gm,
    },
  },
  { name: "real traffic, headers only", own: { ...LINES, args: ["--headers"] }, tshark: INFO },
  FILTERED,
  {
    name: "real traffic, JSON",
    // tshark's JSON has the keys and values of the records, so ours must have them too.
    own: {
      args: ["--ndjson", "--show-records"],
      pattern: /^(?=.*?"direction":"response").*?"apiName":"(Produce|Fetch)"/gm,
    },
    tshark: {
      args: ["-Y", "kafka", "-T", "ek", "-J", "kafka"],
      pattern: /kafka_response_key":"[01]"/g,
    },
  },
];
/**
 * Even loopback has some retransmissions, which tshark decodes twice without its sequence analysis,
 * and some packets with two responses, for which it prints one line.
 */
const REAL_TOLERANCE = 0.01;

/** Measures the selected cases on every runtime, and throws unless the messages were decoded. */
export async function measureCaptures(settings: Settings): Promise<void> {
  const { scale } = EFFORT[settings.effort];
  await measureCapture(settings, REAL_CASES, () => recordCapture(settings.runtimes[0]!, scale));
  for (const [name, exchanges] of Object.entries(GENERATED)) {
    await measureCapture(settings, [{ name, ...GENERATED_OUTPUTS }], () => {
      const count = writeCapture(`${APPLICATION}/${INPUT}`, exchanges, GENERATED_BYTES * scale);
      return { port: 9092, getCount: () => count, tolerance: 0 };
    });
  }
}

async function measureCapture(
  { isSelected, runtimes, effort, report }: Settings,
  allCases: readonly Case[],
  createCapture: () => Capture | Promise<Capture>,
): Promise<void> {
  const cases = allCases.filter(({ name }) => isSelected(name));
  if (cases.length === 0 || runtimes.length === 0) return;
  const tshark = `tshark ${findTsharkVersion()}`;
  const { port, getCount, tolerance } = await createCapture();
  const inputBytes = statSync(`${APPLICATION}/${INPUT}`).size;

  // A command that several rows share runs only once in each round.
  const samplers = new Map<string, () => Promise<Sample>>();
  function addSampler(command: string[], pattern: RegExp, count: number, tolerance = 0): void {
    samplers.set(command.join(" "), async () => {
      const sample = await print(command);
      checkCount(command, await countInOutput(pattern), count, tolerance);
      return sample;
    });
  }
  for (const it of cases) {
    for (const runtime of runtimes) {
      addSampler(toOwnCommand(runtime, it.own.args), it.own.pattern, getCount(it));
    }
    addSampler(toTsharkCommand(port, it.tshark.args), it.tshark.pattern, getCount(it), tolerance);
  }
  const results = await takeTurns(EFFORT[effort].rounds, samplers);
  rmSync(`${APPLICATION}/${OUTPUT}`);

  const getSamples = (command: string[]) =>
    results.find(({ library }) => library === command.join(" "))!.samples;
  for (const it of cases) {
    const rows = runtimes.map((runtime): Row => ({
      section: "captures",
      name: it.name,
      runtime: runtime.name,
      inputBytes,
      results: [
        { library: "kafka-wire", samples: getSamples(toOwnCommand(runtime, it.own.args)) },
        { library: tshark, samples: getSamples(toTsharkCommand(port, it.tshark.args)) },
      ],
    }));
    report(it.name, rows);
  }
}

/** Records real traffic, and throws unless both programs find the records of the broker's log. */
async function recordCapture(runtime: Runtime, scale: number): Promise<Capture> {
  const { port, records } = await recordTraffic(`${APPLICATION}/${INPUT}`, scale);
  async function checkRecords(command: string[], pattern: RegExp) {
    await print(command);
    const found = await countInOutput(pattern, Number);
    // Each record is in a Produce request and in a Fetch response. kcat may repeat a few.
    checkCount(command, found, 2 * records, REAL_TOLERANCE);
  }
  const batchSizes = toTsharkCommand(port, ["-T", "fields", "-e", "kafka.batch_size"]);
  await checkRecords(batchSizes, /\d+/g);
  await checkRecords(toOwnCommand(runtime, ["--ndjson"]), /(?<="recordCount":)\d+/g);

  await print(toOwnCommand(runtime, []));
  const transfers = await countInOutput(LINES.pattern);
  const heartbeats = await countInOutput(FILTERED.own.pattern);
  const getCount = (it: Case) => it === FILTERED ? heartbeats : transfers;
  return { port, getCount, tolerance: REAL_TOLERANCE };
}

function toOwnCommand({ command }: Runtime, args: readonly string[]): string[] {
  return [...command, "node_modules/kafka-wire/dist/kafka-wire.js", "decode", ...args, INPUT];
}

function toTsharkCommand(port: number, args: readonly string[]): string[] {
  return [...TSHARK, "-d", `tcp.port==${port},kafka`, ...args, "-r", INPUT];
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

/** Runs a command with its output in a file, and returns its CPU time. */
async function print(command: readonly string[]): Promise<Sample> {
  // JavaScript cannot read the CPU time of a child process, so the shell reports it.
  const script = `exec >${OUTPUT}; LC_NUMERIC=C TIMEFORMAT="%U %S"; time "$@"`;
  const args = ["-c", script, "bash", ...command];
  const { stderr } = await promisify(execFile)("bash", args, { cwd: APPLICATION });
  const [user, system] = stderr.trim().split(/\s/).slice(-2).map(Number);
  return { cpuMicros: (user! + system!) * 1e6 };
}

/** Adds up the matches in the last output, which can be too long for one string. */
async function countInOutput(pattern: RegExp, weigh = (_match: string) => 1): Promise<number> {
  const options = { encoding: "utf8", highWaterMark: 1 << 20 } as const;
  let count = 0;
  let rest = "";
  for await (const chunk of createReadStream(`${APPLICATION}/${OUTPUT}`, options)) {
    const text = rest + chunk;
    const end = text.lastIndexOf("\n") + 1;
    for (const match of text.slice(0, end).match(pattern) ?? []) count += weigh(match);
    rest = text.slice(end);
  }
  return count;
}

function checkCount(command: string[], found: number, expected: number, tolerance: number): void {
  assert(
    found > 0 && Math.abs(found - expected) <= tolerance * expected,
    `${command.join(" ")} decoded ${found} of ${expected} messages or records`,
  );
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
