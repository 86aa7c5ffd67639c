// Decodes public sample captures of other projects, if KAFKA_WIRE_SAMPLES names their directory.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { Summary } from "kafka-wire/analysis";
import { type CaptureEvent, decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { SegmentReader } from "../../codec/capture/link/segment_reader.ts";
import { decodeAll, describeEvent, selectFrames, selectMessages } from "./support/events.ts";
import { decodePackets, findUnaccountedBytes, readPackets } from "./support/invariants.ts";

const samples = process.env["KAFKA_WIRE_SAMPLES"];

function sample(...names: readonly string[]): Uint8Array<ArrayBuffer> {
  return new Uint8Array(readFileSync(join(samples!, ...names)));
}

/** Describes the frames without their event IDs, such as "4 > Produce 3 #2". */
function shortLines(events: readonly CaptureEvent[]): string[] {
  return selectFrames(events).map((event) =>
    describeEvent(event).replace(/^\d+ /, "").replace(/ of \d+/, "")
  );
}

/** The frames in each DeepFlow sample, and the latency in milliseconds. */
const DEEPFLOW_SAMPLES:
  readonly (readonly [file: string, frames: readonly string[], ms: number])[] = [
    ["00-produce-v2", exchange("Produce 2 #1", ", deprecated-version"), 16.107],
    ["00-produce-v7-sw8", exchange("Produce 7 #1"), 28.415],
    ["00-produce-v9", exchange("Produce 9 #47"), 1.619],
    ["01-fetch-v12-ok", exchange("Fetch 12 #15603"), 499.61],
    ["01-fetch-v12-perf", exchange("Fetch 12 #20"), 504.829],
    ["01-fetch-v12-unknown", exchange("Fetch 12 #20"), 13_000],
    ["11-join-group-v7", exchange("JoinGroup 7 #120"), 2.956],
    ["13-leave-group-v4", exchange("LeaveGroup 4 #201"), 2.739],
    ["14-sync-group-v5", exchange("SyncGroup 5 #120"), 2.922],
    ["18-api-versions-v3", exchange("ApiVersions 3 #2"), 4.941],
  ];

function exchange(frame: string, notes = ""): string[] {
  return [`0 > ${frame}${notes}`, `0 < ${frame}${notes}`];
}

if (samples !== undefined) {
  describe("decodeCapture on DeepFlow's Kafka samples", () => {
    for (const [name, frames, ms] of DEEPFLOW_SAMPLES) {
      it(`finds the frames and the latency in ${name}`, async () => {
        const events = await decodeAll(sample("kafka-deepflow", `${name}.pcap`));
        expect(shortLines(events)).toEqual(frames);
        expect(selectMessages(events).at(-1)!.latencyMs).toBeCloseTo(ms, 3);
      });
    }

    it("finds the SkyWalking record header in 00-produce-v7-sw8", async () => {
      const source = sample("kafka-deepflow", "00-produce-v7-sw8.pcap");
      const [requestEvent] = selectMessages(await decodeAll(source, { redact: false }));
      const [record] = requestEvent!.records![0]!.batches[0]!.records!;
      expect(record!.headers.map(({ key }) => key)).toContain("sw8");
    });

    it("separates the sides of 00-produce-v9, which have the same address", async () => {
      const [open] = await decodeAll(sample("kafka-deepflow", "00-produce-v9.pcap"));
      const { client, server } = open as CaptureEvent & { kind: "connection" };
      expect(client!.address).toBe(server!.address);
    });

    it("keeps the unknown error code in 01-fetch-v12-unknown", async () => {
      const events = await decodeAll(sample("kafka-deepflow", "01-fetch-v12-unknown.pcap"));
      expect(selectMessages(events)[1]!.message).toMatchObject({ errorCode: 5120 });
    });

    it("pairs per connection when connections share a correlation ID counter", async () => {
      const events = await decodeAll(sample("kafka-deepflow", "mixed-with-unsupported.pcap"));
      expect(shortLines(events)).toEqual([
        "0 > Fetch 13 #15551976",
        "1 > OffsetCommit 8 #15551977",
        "1 < OffsetCommit 8 #15551977",
        "1 > Heartbeat 4 #15551978",
        "1 < Heartbeat 4 #15551978",
        "0 < Fetch 13 #15551976",
      ]);
      expect(selectMessages(events).at(-1)!.latencyMs).toBeCloseTo(501.156, 3);
    });
  });

  describe("decodeCapture on nDPI's Kafka sample", () => {
    const file = sample("kafka-ndpi", "kafka.pcapng");

    it("finds all frames, and infers three responses without a request", async () => {
      const events = await decodeAll(file);
      expect(shortLines(events)).toEqual([
        "0 > ApiVersions 0 #129, trailing-bytes 4",
        "0 < ApiVersions 0 #129",
        "0 > Metadata 2 #130",
        "0 < Metadata 2 #130",
        "0 < Metadata 2 #131, inferred",
        "1 < ApiVersions 0 #140, inferred",
        "1 < Metadata 2 #141, inferred",
        "1 > Metadata 2 #142",
        "1 < Metadata 2 #142",
        "2 > Metadata 2 #164",
        "2 < Metadata 2 #164",
        "3 > ApiVersions 0 #168, trailing-bytes 4",
        "3 < ApiVersions 0 #168",
        "4 > Produce 3 #2",
        "4 < Produce 3 #2",
        "4 > Produce 3 #3",
        "5 > Metadata 2 #212",
        "4 < Produce 3 #3",
        "6 > ApiVersions 0 #4, trailing-bytes 4",
        "7 > ApiVersions 0 #15, trailing-bytes 4",
        "8 > ApiVersions 3 #3",
        "8 < ApiVersions 3 #3",
        "8 > InitProducerId 4 #4",
        "8 < InitProducerId 4 #4",
        "8 > Metadata 12 #5",
        "8 < Metadata 12 #5",
        "8 > Produce 9 #6",
        "8 < Produce 9 #6",
      ]);
      const inferred = selectMessages(events).filter(({ flags }) => flags.includes("inferred"));
      expect(inferred.map(({ packets }) => packets)).toEqual([[5], [6], [7]]);
      expect(findUnaccountedBytes(readPackets(file), events)).toEqual([]);
    });

    it("uses the timestamp resolution of each interface", async () => {
      const times = selectMessages(await decodeAll(file)).map(({ connection, time }) =>
        [connection, time!.nanoseconds % 1_000 === 0] as const
      );
      expect(times.filter(([, isMicro]) => !isMicro).map(([connection]) => connection))
        .toEqual(Array(8).fill(8));
    });

    it("finds all responses when the requests are removed", () => {
      const segments = new SegmentReader();
      const replies = readPackets(file).filter((item) => {
        const part = item.kind === "packet" ? segments.push(item) : undefined;
        return part?.kind === "segment" && part.flow.source.port === 9092;
      });
      const frames = selectFrames(decodePackets(replies));
      expect(frames.map(({ direction }) => direction)).toEqual(Array(14).fill("response"));
      expect(frames.map(({ header }) => header.correlationId).sort((a, b) => a! - b!)).toEqual(
        [2, 3, 3, 4, 5, 6, 129, 130, 131, 140, 141, 142, 164, 168],
      );
    });
  });

  describe("decodeCapture on samples of other protocols", () => {
    for (const name of readdirSync(join(samples, "reader-negative"))) {
      it(`finds no Kafka in ${name}`, async () => {
        const reading = decodeCapture(sample("reader-negative", name), registry);
        const summary = new Summary(reading);
        const kinds: string[] = [];
        const encrypted = new Set<number>();
        for await (const event of reading) {
          if (event.kind === "connection" && event.tls) encrypted.add(event.connection);
          else if (event.kind === "connection" && encrypted.has(event.connection)) continue;
          kinds.push(event.kind === "connection" ? event.state : event.kind);
        }
        expect(
          kinds.filter((kind) => !["warning", "refused", "not-kafka", "tls"].includes(kind)),
        ).toEqual([]);
        expect(summary.read().connections.kafka).toBe(0);
      });
    }
  });
}
