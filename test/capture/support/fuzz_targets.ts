// One fuzz target for each way in which untrusted bytes reach the capture decoder.

import { EventFormatter, formatEventAsJson, Summary } from "../../../codec/analysis/mod.ts";
import { type CaptureEvent, decodeCapture, KafkaTracker } from "../../../codec/capture/mod.ts";
import type { Segment } from "../../../codec/capture/packet.ts";
import { TcpTracker } from "../../../codec/capture/tcp/tcp_tracker.ts";
import { registry } from "../../../codec/protocol/catalog/mod.ts";
import { TopicRecordCodec } from "../../../codec/protocol/messages/topic-record.ts";
import {
  type ByteSource,
  encodeMetadataRecord,
  encodePlainBatch,
} from "../../../codec/protocol/records/mod.ts";
import { concat } from "../../support/bytes.ts";
import {
  ascii,
  conversation,
  enhancedPacket,
  interfaceBlock,
  obsoletePacket,
  pcapFile,
  pcapngFile,
  secretsBlock,
  section,
  simplePacket,
  sll2,
  statistics,
  timeAt,
} from "../../support/capture_writer.ts";
import { toHex } from "../../support/hex.ts";
import { encodeLegacyMessage } from "../../support/legacy_message.ts";
import type { Random } from "../../support/random.ts";
import { Segments } from "../../support/segments.ts";
import { mutateBytes, mutateText } from "./corruption.ts";
import {
  apiVersionsRequest,
  apiVersionsResponse,
  createBatch,
  fetchRequest,
  fetchResponse,
  framed,
  handshakeRequest,
  handshakeResponse,
  metadataRequest,
  metadataResponse,
  produceRecordsRequest,
  produceRecordsResponse,
  registrationRequest,
  registrationResponse,
  topicId,
} from "./frames.ts";
import { findOrderViolations } from "./invariants.ts";

/** Generates a random input and decodes it. It throws if an invariant is violated. */
export interface FuzzTarget {
  readonly name: string;
  run(random: Random): Promise<void> | void;
}

const topic = { topic: "t" };
const requests: readonly Uint8Array[] = [
  apiVersionsRequest(1),
  handshakeRequest(2, "PLAIN"),
  framed(ascii("\0u\0p")),
  metadataRequest(3),
  produceRecordsRequest(4, 9, createBatch("a")),
  fetchRequest(5, 12, topic),
  registrationRequest(6),
];
const responses: readonly Uint8Array[] = [
  apiVersionsResponse(1),
  handshakeResponse(2),
  framed(),
  metadataResponse(3),
  produceRecordsResponse(4, 9),
  fetchResponse(5, 12, topic, createBatch("b")),
  registrationResponse(6),
];

function selectExchanges(from: number, count = 1) {
  return {
    requests: requests.slice(from, from + count),
    responses: responses.slice(from, from + count),
    handshake: from % 2 === 0,
    fin: false,
  };
}

const pcaps: readonly Uint8Array[] = [
  pcapFile(conversation(selectExchanges(0))),
  pcapFile(conversation(selectExchanges(1, 2)), { bigEndian: true, nanoseconds: true }),
  pcapFile(conversation({ ...selectExchanges(4), link: sll2 }), { linkType: 276 }),
];

const pcapngs: readonly Uint8Array[] = [0, 3, 4].map((from) => {
  const [first, second, third, ...rest] = conversation({ ...selectExchanges(from), fin: true });
  return pcapngFile(
    section({ bigEndian: from === 3 }),
    interfaceBlock({ resolution: 9, offset: 1 }),
    statistics({ ifDrop: 3 }),
    secretsBlock("CLIENT_RANDOM 00 00\n"),
    simplePacket(first!),
    obsoletePacket(second!),
    enhancedPacket({ ...third!, drops: 2, flags: 1 }),
    ...rest.map((packet) => enhancedPacket(packet)),
  );
});

const topicRecord = encodeMetadataRecord(TopicRecordCodec, { name: "t", topicId: topicId(1) }, 0);
const logs: readonly Uint8Array[] = [
  concat(createBatch("a", "b"), createBatch("c")),
  encodePlainBatch({ records: [{ timestamp: 1n, value: topicRecord }] }),
  encodeLegacyMessage(1, ascii("old")),
];

const texts: readonly string[] = formatAsTexts(metadataRequest(3));

function formatAsTexts(bytes: Uint8Array): string[] {
  const pairs = toHex(bytes).match(/../g)!;
  const row = pairs.slice(0, 16);
  return [
    pairs.join(" "),
    `00000000: ${row.join(" ")}\n00000010: ${pairs.slice(16).join(" ")}\n`,
    `${"=".repeat(67)}\nFollow: tcp,raw\nFilter: tcp.stream eq 0\nNode 0: 1.2.3.4:1\n` +
    `Node 1: 1.2.3.5:2\n${pairs.join("")}\n\t00000004\n${"=".repeat(67)}\n`,
    btoa(String.fromCharCode(...bytes)),
  ];
}

export const fuzzTargets: readonly FuzzTarget[] = [
  { name: "pcap", run: (random) => readSource(mutateBytes(random.one(pcaps), random), random) },
  { name: "pcapng", run: (random) => readSource(mutateBytes(random.one(pcapngs), random), random) },
  { name: "TCP", run: readSegments },
  { name: "text", run: (random) => readSource(mutateText(random.one(texts), random), random) },
  {
    name: "log segment",
    run: (random) => readSource(mutateBytes(random.one(logs), random), random),
  },
  { name: "push", run: readPushes },
];

async function readSource(source: ByteSource | string, random: Random): Promise<void> {
  const events: CaptureEvent[] = [];
  const reading = decodeCapture(source, registry);
  const summary = new Summary(reading);
  try {
    for await (const event of reading) events.push(event);
  } catch (error) {
    if ((error as Error).name !== "DecodeError" || events.length > 0) throw error;
  }
  summary.read();
  checkEvents(events, random);
}

/** Checks the order of the events. Formatting is slow, so only some inputs are also formatted. */
function checkEvents(events: readonly CaptureEvent[], random: Random): void {
  const [problem] = findOrderViolations(events);
  if (problem !== undefined) throw new Error(problem);
  if (!random.chance(FORMAT_PERCENT)) return;
  const text = new EventFormatter({ details: "all" });
  for (const event of events) {
    JSON.parse(formatEventAsJson(event));
    text.format(event);
  }
  text.flush();
}

const FORMAT_PERCENT = 10;

/** Decodes random, mostly consecutive TCP segments that carry parts of valid frames. */
function readSegments(random: Random): void {
  const tracker = new KafkaTracker(registry);
  const tcp = new TcpTracker();
  const segments = new Segments();
  const streams = [concat(...requests), concat(...responses)] as const;
  const events: CaptureEvent[] = [];
  for (let i = 0; i < 8; i++) {
    const segment = createSegment(random, segments, streams);
    for (const chunk of tcp.push(segment)) events.push(...tracker.pushTcp(chunk));
  }
  for (const chunk of tcp.end()) events.push(...tracker.pushTcp(chunk));
  checkEvents([...events, ...tracker.end()], random);
}

function createSegment(
  random: Random,
  segments: Segments,
  streams: readonly [Uint8Array, Uint8Array],
): Segment {
  const side = random.one([0, 1] as const);
  const at = random.chance(90) ? 20 * random.below(16) : random.uint32();
  const data = streams[side].subarray(at, at + random.below(60));
  const flags = random.one(["", "", "", "", "P", "S", "F", "R", "SF"]);
  const hole = random.chance(10) ? random.below(100) : 0;
  const ack = random.chance(70) ? 20 * random.below(16) : undefined;
  return segments.of({ side, seq: at, data, flags, hole, ...(ack !== undefined && { ack }) });
}

/** Pushes partly corrupt frames in two chunks each, sometimes with a hole in between. */
function readPushes(random: Random): void {
  const tracker = new KafkaTracker(registry);
  const namesDirection = random.chance(50);
  const from = random.below(requests.length);
  const events: CaptureEvent[] = [];
  for (let i = from; i < Math.min(from + 2, requests.length); i++) {
    for (const side of [0, 1] as const) {
      const whole = [requests, responses][side]![i]!;
      const bytes = random.chance(40) ? mutateBytes(whole, random) : whole;
      const direction = namesDirection ? (["request", "response"] as const)[side] : side;
      const cut = random.below(bytes.length + 1);
      const t = random.chance(90) ? timeAt(1_000 * i) : undefined;
      events.push(...tracker.push(0, direction, t, bytes.subarray(0, cut)));
      if (random.chance(5)) events.push(...tracker.hole(0, direction, t, 5, "lost-segment"));
      events.push(...tracker.push(0, direction, t, bytes.subarray(cut)));
    }
  }
  checkEvents([...events, ...tracker.end()], random);
}
