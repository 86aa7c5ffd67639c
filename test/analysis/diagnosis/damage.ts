// Damages captures as a busy host or a careless tcpdump command does, and lists what the analysis
// then shows that the intact capture does not.

import { gunzipSync } from "node:zlib";
import { Diagnosis, type Finding } from "../../../codec/analysis/mod.ts";
import { SegmentReader } from "../../../codec/capture/link/segment_reader.ts";
import { decodeCapture } from "../../../codec/capture/mod.ts";
import type { Packet } from "../../../codec/capture/packet.ts";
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
type CreateValue = (random: Random) => Uint8Array;

const BATCH_BYTES = 16_000;
const SEGMENT_BYTES = 1_448;

const FEW_DROPS = "drops of 1 %";
const ONLY_REQUESTS = "only requests";
const ONLY_RESPONSES = "only responses";

const DAMAGES: Readonly<Record<string, Damage>> = {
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
  "a late start": (packets, random) => packets.slice(1 + random.below(0.6 * packets.length)),
  "a short snap length": (packets, random) => {
    const bytes = random.one([80, 96, 128, 200, 256, 512, 1_024]);
    return packets.map((packet) => ({ ...packet, data: packet.data.subarray(0, bytes) }));
  },
  [ONLY_REQUESTS]: (packets, random) => keepDirection(packets, random, true),
  [ONLY_RESPONSES]: (packets, random) => keepDirection(packets, random, false),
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
    writer.call(time + 0.3, "Produce", 7, {
      acks: -1,
      timeoutMs: 30_000,
      topicData: [{ name: "orders", partitionData }],
    }, { responses: [{ name: "orders", partitionResponses }] }).send(time + 0.31, "client");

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
  const intact = await examine(packets);
  const inventions: string[] = [];
  let framesKept = 0;
  for (const [damage, apply] of Object.entries(DAMAGES)) {
    for (const seed of range(seeds)) {
      const shown = await examine(apply(packets, new Random(hashSeed(damage + name) + seed)));
      const isOneWay = damage === ONLY_REQUESTS || damage === ONLY_RESPONSES;
      const added = [
        ...listMissing(intact.findings, shown.findings).map((one) => `finding ${one}`),
        ...listMissing(intact.frames, shown.frames).map((one) => `frame ${one}`),
        ...listMissing(intact.clientIds, shown.clientIds).map((one) => `client ID ${one}`),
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

/** Keeps one direction, from the start or from a later packet. */
function keepDirection(packets: readonly Packet[], random: Random, isToBroker: boolean): Packet[] {
  const reader = new SegmentReader();
  return packets.slice(random.chance(50) ? 0 : random.below(packets.length / 2)).filter(
    (packet) => {
      const segment = reader.push(packet);
      // The brokers' ports are lower than the clients'.
      return segment?.kind === "segment" &&
        segment.flow.destination.port < segment.flow.source.port === isToBroker;
    },
  );
}

async function examine(packets: readonly Packet[]) {
  const events = decodeCapture(toFile(packets), registry, { records: "batches", keepRaw: "never" });
  const diagnosis = new Diagnosis(events);
  const ports = new Map<number, number>();
  const [frames, clientIds] = [new Set<string>(), new Set<string>()];
  for await (const event of events) {
    if (event.kind === "connection" && event.client) ports.set(event.connection, event.client.port);
    if (event.kind !== "message" && event.kind !== "undecodable") continue;
    const { connection, direction, header: { correlationId, clientId }, range: { length } } = event;
    // The snap length can cut a header short.
    if (correlationId === undefined) continue;
    frames.add(`${ports.get(connection)} ${direction} #${correlationId} of ${length} bytes`);
    if (typeof clientId === "string") clientIds.add(JSON.stringify(clientId));
  }
  const claims = diagnosis.read().filter(claimsEvent);
  const findings = new Set(claims.map(({ severity, kind }) => `${severity} ${kind}`));
  return { verdict: diagnosis.verdict, findings, frames, clientIds };
}

/** Returns false for a note on what was not seen, and for a rate, which a sample can distort. */
function claimsEvent({ kind, severity, detail }: Finding): boolean {
  // A connection whose end is missing looks exactly like one that has stopped for good.
  if (detail.includes("was not seen to recover")) return false;
  if (kind === "consumer-lag" || kind === "stuck-consumer") return severity !== "info";
  return kind !== "incomplete-capture" && kind !== "hot-partition" && kind !== "high-latency";
}

/** Returns the `wanted` values that `set` lacks. */
function listMissing(set: ReadonlySet<string>, wanted: ReadonlySet<string>): string[] {
  return [...wanted].filter((value) => !set.has(value));
}
