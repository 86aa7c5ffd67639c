// Damages captures as a busy host, a careless tcpdump command or a wrong clock does. It lists what the
// analysis then shows that the intact capture does not, and the incidents that it calls healthy.

import { gunzipSync } from "node:zlib";
import { getErrorFamily } from "../../../codec/analysis/error_impact.ts";
import { findErrors } from "../../../codec/analysis/event_fields.ts";
import { Diagnosis, type Finding } from "../../../codec/analysis/mod.ts";
import { SegmentReader } from "../../../codec/capture/link/segment_reader.ts";
import { decodeCapture } from "../../../codec/capture/mod.ts";
import type { Packet } from "../../../codec/capture/packet.ts";
import { addMs, elapsedMs } from "../../../codec/capture/time.ts";
import { registry } from "../../../codec/protocol/catalog/mod.ts";
import { encodePlainBatch } from "../../../codec/protocol/records/mod.ts";
import { readItems, selectPackets } from "../../capture/files/read_items.ts";
import { metadataRequest } from "../../capture/support/frames.ts";
import { concat } from "../../support/bytes.ts";
import { pack, type Part, pcapFile } from "../../support/capture_writer.ts";
import { range } from "../../support/lists.ts";
import { hashSeed, Random } from "../../support/random.ts";
import { readCapture } from "./captures.ts";
import { Consumer } from "./consumer.ts";
import { every, ONE, Scenario } from "./scenario.ts";

type Damage = (packets: readonly Packet[], random: Random) => Packet[];
/** Divides a capture into the files of two hosts, or of a tap's two directions. */
type Division = (packets: readonly Packet[], random: Random, intact: Examined) => Packet[][];
type Examined = Awaited<ReturnType<typeof examine>>;
type CreateValue = (random: Random) => Uint8Array;

const BATCH_BYTES = 16_000;
const SEGMENT_BYTES = 1_448;

const FEW_DROPS = "drops of 1 %";
const ONLY_REQUESTS = "only requests";
const ONLY_RESPONSES = "only responses";

const LOSSES: Readonly<Record<string, Damage>> = {
  [FEW_DROPS]: (packets, random) => drop(packets, random, 1),
  "drops of 5 %": (packets, random) => drop(packets, random, 5),
  "bursts of drops": (packets, random) => {
    let end = 0;
    return packets.filter((_, i) => {
      if (i >= end && random.below(250) === 0) end = i + 3 + random.below(60);
      return i >= end;
    });
  },
  "a blackout": (packets, random) => {
    const start = random.below(0.7 * packets.length);
    const end = start + 0.1 * packets.length + random.below(0.2 * packets.length);
    return packets.filter((_, i) => i < start || i > end);
  },
  "a hole of 4 s": (packets, random) => cutHole(packets, random, 4_000),
  "a hole of 10 s": (packets, random) => cutHole(packets, random, 10_000),
};

const DAMAGES: Readonly<Record<string, Damage>> = {
  ...LOSSES,
  // A host's CPUs each hand over their own packets.
  "reordered connections": (packets, random) => {
    const delays = range(4).map(() => random.below(2_000) / 1_000);
    const ports = listPorts(packets);
    return packets.map((packet, i) => {
      const ms = elapsedMs(packets[0]!.t!, packet.t!) + delays[ports[i]!.client % 4]!;
      return { packet, ms };
    }).sort((a, b) => a.ms - b.ms).map(({ packet }) => packet);
  },
  "reordered neighbours": (packets, random) => {
    const result = [...packets];
    for (let i = 1; i < result.length; i++) {
      const [a, b] = [result[i - 1]!, result[i]!];
      if (elapsedMs(a.t!, b.t!) < 1 && random.chance(10)) result.splice(i++ - 1, 2, b, a);
    }
    return result;
  },
  "a late start": (packets, random) => packets.slice(1 + random.below(0.6 * packets.length)),
  "a short snap length": (packets, random) =>
    cut(packets, random.one([80, 96, 128, 200, 256, 512, 1_024])),
  [ONLY_REQUESTS]: (packets, random) => keepDirection(packets, random, true),
  [ONLY_RESPONSES]: (packets, random) => keepDirection(packets, random, false),
};

const DIVISIONS: Readonly<Record<string, Division>> = {
  "the clocks of two clients": (packets, random, { clientIdsByPort }) => {
    const seed = random.below(1_000);
    const isFirst = ({ client }: Ports) =>
      new Random(hashSeed(`${clientIdsByPort.get(client)}`) + seed).chance(50);
    return divide(packets, isFirst, chooseSkew(packets, random));
  },
  "the clocks of two brokers": (packets, random) => {
    const { broker } = random.one(listPorts(packets));
    // A client's errors come from both brokers, so seconds more can make them seem to last too long.
    return divide(packets, (ports) => ports.broker === broker, chooseSkew(packets, random, 2_000));
  },
  "the clocks of two directions": (packets, random) =>
    divide(packets, ({ isToBroker }) => isToBroker, random.one([-3, -0.2, 0.2, 3])),
  "the clocks of both ends": (packets, random) => [
    [...packets],
    shiftClock(packets, chooseSkew(packets, random)),
  ],
};

/** Record values in which some bytes look like the start of a frame. */
export const VALUES: Readonly<Record<string, CreateValue>> = {
  "64-bit integers": (random) =>
    pack(range(12).map((): Part => [8, random.below(random.one([50, 2_000, 100_000]))])),
  "32-bit integers": (random) =>
    pack(range(24).map((): Part => [4, random.below(random.one([3, 50, 3_000, 60_000]))])),
  // A young connection has these correlation IDs too.
  "integers below 64": (random) => pack(range(24).map((): Part => [4, random.below(64)])),
  // The magic byte and schema ID of Confluent's format, followed by small varints.
  "Avro": (random) => {
    const fields = range(20 + random.below(30)).map(() => random.one([0, 0, 2, random.below(128)]));
    return pack([[1, 0], [4, 7 + random.below(2)], Uint8Array.from(fields)]);
  },
  "zeros": (random) => new Uint8Array(10 + random.below(300)),
  "rows of Kafka frames": (random) => {
    const first = random.below(1_000);
    const ids = range(first, first + 2 + random.below(100));
    return concat(...ids.map((id) => metadataRequest(id, 4, "text-of-a-record")));
  },
};

/** Returns the packets of a file in `test/fixtures/captures`. */
export async function readPackets(name: string): Promise<Packet[]> {
  const file = await readCapture(name);
  return selectPackets(readItems(name.endsWith(".gz") ? gunzipSync(file) : file));
}

export function toFile(packets: readonly Packet[]): Uint8Array {
  return pcapFile(packets, { linkType: packets[0]?.linkType ?? 1 });
}

export function drop(packets: readonly Packet[], random: Random, percent: number): Packet[] {
  return packets.filter(() => !random.chance(percent));
}

/** Returns the packets as `tcpdump -s` records them. */
export function cut(packets: readonly Packet[], snapLength: number): Packet[] {
  return packets.map((packet) => ({ ...packet, data: packet.data.subarray(0, snapLength) }));
}

/** Returns 20 s of a producer, and of a consumer that keeps up with it and commits. */
export function generateTraffic(createValue: CreateValue): Packet[] {
  const random = new Random(1);
  const scenario = new Scenario();
  const [writer, reader] = [scenario.bootstrap(ONE, "writer"), scenario.bootstrap(ONE, "reader")];
  writer.segmentBytes = reader.segmentBytes = SEGMENT_BYTES;
  const member = new Consumer(scenario, { client: "reader" }).join(0.1).fetchOffset(0.2, 0)
    .stay(1, 21);
  let end = 0n;
  for (const [round, time] of every(0.4, 50, 1).entries()) {
    const list = [];
    for (let bytes = 0; bytes < BATCH_BYTES; bytes += 8 + list.at(-1)!.value.length) {
      list.push({ timestamp: BigInt(1.7e12 + 400 * round), value: createValue(random) });
    }
    const baseOffset = end;
    end += BigInt(list.length);

    const partitionData = [{ index: 0, records: encodePlainBatch({ records: list }) }];
    const partitionResponses = [{ index: 0, errorCode: 0, baseOffset }];
    writer.call(
      time + 0.3,
      "Produce",
      7,
      { acks: -1, timeoutMs: 30_000, topicData: [{ name: "orders", partitionData }] },
      { responses: [{ name: "orders", partitionResponses }] },
    ).send(time + 0.31, "client");

    const wanted = { partition: 0, fetchOffset: baseOffset, partitionMaxBytes: 1_048_576 };
    const ends = { logStartOffset: 0n, lastStableOffset: end, highWatermark: end };
    const records = encodePlainBatch({ baseOffset, records: list });
    const partitions = [{ partitionIndex: 0, errorCode: 0, ...ends, records }];
    const topics = [{ topic: "orders", partitions: [wanted] }];
    const response = { responses: [{ topic: "orders", partitions }] };
    reader.call(time, "Fetch", 11, { maxWaitMs: 500, minBytes: 1, topics }, response, 0.302)
      .send(time + 0.31, "client");
    if (round % 7 === 0) member.commit(time + 0.35, Number(end));
  }
  return selectPackets(readItems(scenario.toFile()));
}

/**
 * Damages a capture in each way, once for each seed. Returns what only the damaged copies show, and
 * the share of the real frames that are still found after drops of 1 %.
 */
export async function damageRepeatedly(name: string, packets: readonly Packet[], seeds: number) {
  const intact = await examine([packets]);
  const inventions: string[] = [];
  let framesKept = 0;
  for (const damage of Object.keys({ ...DAMAGES, ...DIVISIONS })) {
    for (const seed of range(seeds)) {
      const shown = await examine(apply(damage, name, seed, packets, intact));
      const isOneWay = damage === ONLY_REQUESTS || damage === ONLY_RESPONSES;
      const added = [
        ...listMissing(intact.findings, shown.findings).map((one) => `finding ${one}`),
        ...listMissing(intact.frames, shown.frames).map((one) => `frame ${one}`),
        ...listMissing(intact.clientIds, shown.clientIds).map((one) => `client ID ${one}`),
        ...shown.isServerBlamed ? ["a flag that blames the server"] : [],
        ...isOneWay && shown.verdict === "healthy" ? ["the verdict healthy"] : [],
      ];
      if (added.length > 0) {
        inventions.push(`${damage}, seed ${seed}: ${added.length}, such as ${added[0]}`);
      }
      if (damage === FEW_DROPS) framesKept += shown.frames.size / intact.frames.size / seeds;
    }
  }
  return { inventions, framesKept };
}

/**
 * Damages an incident in each way that leaves its start and both directions, once for each seed.
 * Returns the copies that are called healthy, although they have a trace of it.
 */
export async function listFalseAllClears(name: string, packets: readonly Packet[], seeds: number) {
  const intact = await examine([packets]);
  const allClears: string[] = [];
  for (const damage of Object.keys({ ...LOSSES, ...DIVISIONS })) {
    for (const seed of range(intact.verdict === "problem" ? seeds : 0)) {
      const shown = await examine(apply(damage, name, seed, packets, intact));
      // Nothing shows a loss that has removed the rest of its connections.
      const isUnnoticed = damage in LOSSES && !shown.hasGap;
      const hasTrace = [...intact.citedFrames].some((frame) => shown.frames.has(frame));
      const hasError = [...intact.fatalErrors].some((error) => shown.fatalErrors.has(error));
      if (shown.verdict === "healthy" && (hasError || hasTrace && !isUnnoticed)) {
        allClears.push(`${damage}, seed ${seed}`);
      }
    }
  }
  return allClears;
}

/** Returns the capture as a host would have recorded it whose clock is `ms` ahead. */
export function shiftClock(packets: readonly Packet[], ms: number): Packet[] {
  return packets.map((packet) => ({ ...packet, t: addMs(packet.t!, ms) }));
}

/** Divides a capture into two files. The clock of the second is `ms` ahead. */
export function divide(packets: readonly Packet[], isFirst: (ports: Ports) => boolean, ms: number) {
  const sides = listPorts(packets).map(isFirst);
  return [packets.filter((_, i) => sides[i]), shiftClock(packets.filter((_, i) => !sides[i]), ms)];
}

function apply(
  damage: string,
  name: string,
  seed: number,
  packets: readonly Packet[],
  intact: Examined,
): Packet[][] {
  const random = new Random(hashSeed(damage + name) + seed);
  return DIVISIONS[damage]?.(packets, random, intact) ?? [DAMAGES[damage]!(packets, random)];
}

/** Returns a difference between clocks that leaves most of a capture to both files. */
function chooseSkew(packets: readonly Packet[], random: Random, maxMs = 5_000): number {
  const limit = elapsedMs(packets[0]!.t!, packets.at(-1)!.t!) / 4;
  return random.one([-1, 1]) * Math.floor(Math.min(limit, random.one([2, 120, maxMs])));
}

/** Removes the packets of all connections for a while, as an overflow of tcpdump's buffer does. */
function cutHole(packets: readonly Packet[], random: Random, ms: number): Packet[] {
  const times = packets.map(({ t }) => elapsedMs(packets[0]!.t!, t!));
  const latestStartMs = times.at(-1)! - ms - 1_000;
  const start = latestStartMs > 0 ? 500 + random.below(latestStartMs) : Infinity;
  return packets.filter((_, i) => times[i]! < start || times[i]! > start + ms);
}

interface Ports {
  readonly client: number;
  readonly broker: number;
  readonly isToBroker: boolean;
}

function listPorts(packets: readonly Packet[]): Ports[] {
  const reader = new SegmentReader();
  return packets.map((packet) => {
    const segment = reader.push(packet);
    const flow = segment?.kind === "segment" ? segment.flow : undefined;
    const [from, to] = [flow?.source.port ?? 0, flow?.destination.port ?? 0];
    // The brokers' ports are lower than the clients'.
    return { client: Math.max(from, to), broker: Math.min(from, to), isToBroker: to < from };
  });
}

/** Keeps one direction, from the start or from a later packet. */
function keepDirection(packets: readonly Packet[], random: Random, isToBroker: boolean): Packet[] {
  const rest = packets.slice(random.chance(50) ? 0 : random.below(packets.length / 2));
  return divide(rest, (ports) => ports.isToBroker === isToBroker, 0)[0]!;
}

async function examine(files: readonly (readonly Packet[])[]) {
  const options = { records: "batches", keepRaw: "never" } as const;
  const events = decodeCapture(files.map(toFile), registry, options);
  const diagnosis = new Diagnosis(events);
  const ports = new Map<number, number>();
  const [framesById, clientIdsByPort] = [new Map<number, string>(), new Map<number, string>()];
  const [clientIds, fatalErrors] = [new Set<string>(), new Set<string>()];
  let [hasGap, isServerBlamed] = [false, false];
  for await (const event of events) {
    if (event.kind === "connection" && event.client) ports.set(event.connection, event.client.port);
    hasGap ||= "range" in event && event.range?.missing! > 0;
    if (event.kind !== "message" && event.kind !== "undecodable") continue;
    const { connection, direction, header: { correlationId, clientId }, range: { length } } = event;
    isServerBlamed ||= event.flags.includes("out-of-order") || event.flags.includes("unrequested");
    // The snap length can cut a header short.
    if (correlationId === undefined) continue;
    const port = ports.get(connection)!;
    framesById.set(event.id, `${port} ${direction} #${correlationId} of ${length} bytes`);
    if (typeof clientId === "string") clientIds.add(JSON.stringify(clientId));
    if (clientId) clientIdsByPort.set(port, clientId);
    for (const { code, name } of findErrors(event)) {
      const isFatal = getErrorFamily(code).impact === "fatal" && event.apiName !== "ApiVersions";
      if (isFatal) fatalErrors.add(name);
    }
  }
  const all = diagnosis.read();
  const cited = all.flatMap(({ severity, events }) => severity === "info" ? [] : events);
  const claims = all.filter((finding) => claimsEvent(finding, diagnosis.examined.seconds));
  return {
    verdict: diagnosis.verdict,
    findings: new Set(claims.map(({ severity, kind }) => `${severity} ${kind}`)),
    frames: new Set(framesById.values()),
    citedFrames: new Set(cited.flatMap((id) => framesById.get(id) ?? [])),
    clientIds,
    clientIdsByPort,
    fatalErrors,
    hasGap,
    isServerBlamed,
  };
}

/** Returns false for a note on what was not seen, and for a rate, which a sample can distort. */
function claimsEvent({ kind, severity, detail, end }: Finding, seconds: number): boolean {
  // A connection whose end is missing looks exactly like one that has stopped for good.
  if (detail.includes("was not seen to recover")) return false;
  if (kind === "slow-rebalance") return end < seconds;
  if (kind === "consumer-lag" || kind === "stuck-consumer") return severity !== "info";
  return !["incomplete-capture", "hot-partition", "high-latency", "producer-lag"].includes(kind);
}

/** Returns the `wanted` values that `set` lacks. */
function listMissing(set: ReadonlySet<string>, wanted: ReadonlySet<string>): string[] {
  return [...wanted].filter((value) => !set.has(value));
}

/** Returns the recordings of a sweep that the slow suite runs. The deep suite runs them all. */
export function sample<Recording>(recordings: readonly Recording[]): Recording[] {
  return recordings.filter((_, i) => i % 5 === 0);
}
