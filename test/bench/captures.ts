// Measures reading a capture with `kafka-wire decode` and `diagnose`, and with tshark.

import { rmSync, statSync } from "node:fs";
import { Heartbeat } from "kafka-wire/messages";
import {
  type Command,
  type CommandCase,
  compareCommands,
  countInOutput,
  createPrinter,
  EFFORT,
  findProgram,
  timeCommand,
  toCliArgs,
} from "./commands.ts";
import { GENERATED, writeCapture } from "./generated_traffic.ts";
import { APPLICATION, type Runtime, type Settings } from "./measure.ts";
import { type CaptureFile, type Recording, recordTraffic, type TrafficPlan } from "./traffic.ts";

/** One way to print a capture. */
interface Output {
  readonly args: readonly string[];
  /** Counts the messages, except for those that the program could not decode. */
  readonly pattern: RegExp;
  /** Which messages those are. Defaults to "main". */
  readonly counted?: keyof Capture["counts"];
}

interface Case {
  readonly name: string;
  readonly own: Output;
  readonly tshark: Output;
}

/** What is known about the file that the cases print. */
interface Capture extends CaptureFile {
  /** The main messages are those that the capture was made for. */
  readonly counts: { main: number; heartbeats?: number; responses?: number };
  /** The fraction by which tshark's count may differ. */
  readonly tolerance: number;
}

/** A recording, and the cases that read it. */
interface RealTraffic extends TrafficPlan {
  readonly tolerance: number;
  readonly cases: readonly Case[];
}

const GENERATED_BYTES = 50e6;

/** The quickest way that we found to a line for each message. `-Y kafka` is slower. */
const TSHARK = [
  ["tshark", "-n"],
  ["-o", "gui.column.format:Info,%i"],
  ["-o", "tcp.calculate_timestamps:FALSE"],
].flat();

/** A failure has another text after the message's name. */
const GENERATED_OUTPUTS = {
  own: {
    args: ["decode"],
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
const LINES = { args: ["decode"], pattern: /← (Produce|Fetch) v/g };
const INFO = { args: [], pattern: /Kafka (Produce|Fetch) v\d+ Response(?! *\[(Mal|Unsup))/g };
const HEARTBEATS: Output = {
  args: ["decode", "--filter", "api==Heartbeat"],
  pattern: /← Heartbeat v/g,
  counted: "heartbeats",
};
const DIAGNOSIS: Output = {
  args: ["diagnose"],
  pattern: /^Examined .* and (?<count>[\d,]+) responses/gm,
  counted: "responses",
};
const SUMMARY: Output = {
  args: ["decode", "--summary"],
  pattern: /^[\d,]+ requests, (?<count>[\d,]+) responses/gm,
  counted: "responses",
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
  {
    name: "real traffic, headers only",
    own: { ...LINES, args: ["decode", "--headers"] },
    tshark: INFO,
  },
  {
    name: "real traffic, filter by API",
    own: HEARTBEATS,
    tshark: {
      args: ["-Y", `kafka.api_key==${Heartbeat.key}`],
      pattern: /Heartbeat v\d+ Response/g,
      counted: "heartbeats",
    },
  },
  {
    name: "real traffic, JSON",
    // tshark's JSON has the keys and values of the records, so ours must have them too.
    own: {
      args: ["decode", "--ndjson", "--show-records"],
      pattern: /^(?=.*?"direction":"response").*?"apiName":"(Produce|Fetch)"/gm,
    },
    tshark: {
      args: ["-Y", "kafka", "-T", "ek", "-J", "kafka"],
      pattern: /kafka_response_key":"[01]"/g,
    },
  },
  { name: "real traffic, diagnose", own: DIAGNOSIS, tshark: INFO },
  { name: "real traffic, summary", own: SUMMARY, tshark: INFO },
];
const SMALL_CASES: readonly Case[] = [
  { name: "small capture, decode", own: LINES, tshark: INFO },
  { name: "small capture, diagnose", own: DIAGNOSIS, tshark: INFO },
  { name: "small capture, summary", own: SUMMARY, tshark: INFO },
];

/**
 * Even loopback has some retransmissions, which tshark decodes twice without its sequence analysis,
 * and some packets with two responses, for which it prints one line.
 */
const REAL_TOLERANCE = 0.01;
/** In a small capture, one such packet can have a tenth of the records. */
const SMALL = { scale: 0.005, tolerance: 0.2 };

/** `scale` multiplies the sizes of the large captures. */
function listRealTraffic(scale: number): RealTraffic[] {
  const tolerance = REAL_TOLERANCE;
  const decrypt = (name: string): Case[] => [{ name, own: LINES, tshark: INFO }];
  return [
    { file: "large.pcap", scale, tolerance, cases: REAL_CASES },
    { file: "small.pcap", ...SMALL, cases: SMALL_CASES },
    {
      file: "large-tls.pcap",
      isTls: true,
      scale: scale / 4,
      tolerance,
      cases: decrypt("TLS capture, large"),
    },
    { file: "small-tls.pcap", isTls: true, ...SMALL, cases: decrypt("TLS capture, small") },
  ];
}

/** Measures the selected cases on every runtime, and throws unless the messages were decoded. */
export async function measureCaptures(settings: Settings, node: Runtime): Promise<void> {
  const { isSelected, runtimes: [runtime], effort } = settings;
  if (!runtime) return;
  const { scale } = EFFORT[effort];
  const plans = listRealTraffic(scale)
    .map((it) => ({ ...it, cases: it.cases.filter(({ name }) => isSelected(name)) }))
    .filter(({ cases }) => cases.length > 0);
  for (const [index, recording] of (await recordTraffic(plans, node)).entries()) {
    const { cases, tolerance } = plans[index]!;
    await measureCapture(settings, cases, await inspectRecording(recording, tolerance, runtime));
  }
  for (const [name, exchanges] of Object.entries(GENERATED)) {
    if (!isSelected(name)) continue;
    const file = "generated.pcap";
    const main = writeCapture(`${APPLICATION}/${file}`, exchanges, GENERATED_BYTES * scale);
    const capture: Capture = { file, port: 9092, counts: { main }, tolerance: 0 };
    await measureCapture(settings, [{ name, ...GENERATED_OUTPUTS }], capture);
  }
}

/** Measures the cases, and then deletes the capture. */
async function measureCapture(
  settings: Settings,
  cases: readonly Case[],
  capture: Capture,
): Promise<void> {
  const library = findProgram("tshark", "--version", /^TShark \D*([\d.]+\d)/m);
  const expect = ({ pattern, counted = "main" }: Output) => ({
    pattern,
    count: capture.counts[counted]!,
  });
  const commandCases = cases.map(({ name, own, tshark }): CommandCase<Capture> => ({
    name,
    isCpuBound: true,
    own: (capture, runtime): Command =>
      createPrinter("kafka-wire", toOwnArgs(capture, runtime, own.args), expect(own)),
    rival: (capture): Command =>
      createPrinter(library, toTsharkArgs(capture, tshark.args), {
        ...expect(tshark),
        tolerance: capture.tolerance,
      }),
  }));
  const path = `${APPLICATION}/${capture.file}`;
  const inputBytes = statSync(path).size;
  await compareCommands(settings, commandCases, capture, { section: "captures", inputBytes });
  rmSync(path);
}

/** Counts the messages, and throws unless both programs find the records of the broker's log. */
async function inspectRecording(
  recording: Recording,
  tolerance: number,
  runtime: Runtime,
): Promise<Capture> {
  // Each record is in a Produce request and in a Fetch response. kcat may repeat a few.
  const checkRecords = (args: string[], pattern: RegExp) =>
    createPrinter("", args, { pattern, count: 2 * recording.records, tolerance }).measure();
  const batchSizes = toTsharkArgs(recording, ["-T", "fields", "-e", "kafka.batch_size"]);
  await checkRecords(batchSizes, /(?<count>\d+)/g);
  const events = toOwnArgs(recording, runtime, ["decode", "--ndjson"]);
  await checkRecords(events, /"recordCount":(?<count>\d+)/g);

  await timeCommand(toOwnArgs(recording, runtime, LINES.args));
  const counts = {
    main: await countInOutput(LINES.pattern),
    heartbeats: await countInOutput(HEARTBEATS.pattern),
    responses: await countInOutput(/← \w+ v\d/g),
  };
  return { ...recording, counts, tolerance };
}

function toOwnArgs(
  { file, keyLog }: CaptureFile,
  runtime: Runtime,
  args: readonly string[],
): string[] {
  return toCliArgs(runtime, ...args, ...keyLog ? ["--keylog", keyLog] : [], file);
}

function toTsharkArgs({ file, port, keyLog }: CaptureFile, args: readonly string[]): string[] {
  // A packet that is repeated or out of order would end the decryption of its connection.
  const protocol = keyLog
    ? [
      ["-o", `tls.keylog_file:${keyLog}`, "-o", "tcp.reassemble_out_of_order:TRUE"],
      ["-d", `tcp.port==${port},tls`, "-d", `tls.port==${port},kafka`],
    ].flat()
    : ["-o", "tcp.analyze_sequence_numbers:FALSE", "-d", `tcp.port==${port},kafka`];
  return [...TSHARK, ...protocol, ...args, "-r", file];
}
