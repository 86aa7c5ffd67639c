// A healthy recording is damaged in the ways in which capturing damages it. Neither the client nor
// the broker may be blamed for the result.

import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { Diagnosis, Summary } from "kafka-wire/analysis";
import { type CaptureEvent, decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { type Captured, pcapFile } from "../support/capture_writer.ts";
import { readRepoFile } from "../support/read_file.ts";
import { readItems, selectPackets } from "./files/read_items.ts";
import { describeEvent, selectFrames } from "./support/events.ts";

const BROKER_PORT = 24_092;
const recording = selectPackets(
  readItems(gunzipSync(await readRepoFile("test/fixtures/captures/incidents/too-large.pcap.gz"))),
);
const original = await decode(recording);

const readPort = ({ data }: Captured, at: number) => data[at]! << 8 | data[at + 1]!;
const isToBroker = (packet: Captured) => readPort(packet, 36) === BROKER_PORT;
const hasPayload = ({ data }: Captured) => data.length > 80;
const snap = (length: number) =>
  recording.map((packet) => ({ ...packet, data: packet.data.subarray(0, length) }));

async function decode(...files: (readonly Captured[])[]) {
  const sources = files.map((packets) => packets.length > 0 ? pcapFile(packets) : new Uint8Array());
  const reading = decodeCapture(sources, registry);
  const summary = new Summary(reading);
  const events: CaptureEvent[] = [];
  for await (const event of reading) events.push(event);
  return { events, frames: selectFrames(events), summary: summary.read() };
}

/** Returns what would make a reader suspect the client or the broker. */
function findBlame({ events, summary }: Awaited<ReturnType<typeof decode>>): string[] {
  const blamed = events.filter((event) =>
    event.kind === "undecodable" && ["malformed", "short-header"].includes(event.reason) ||
    event.kind === "gap" && ["bad-length", "stream-end"].includes(event.cause) ||
    event.kind === "warning" && event.code === "unanswered" ||
    event.kind === "connection" && ["not-kafka", "unanswered"].includes(event.state)
  ).map(describeEvent);
  const { requests } = summary.unanswered;
  return requests > 0 ? [...blamed, `${requests} unanswered`] : blamed;
}

describe("artefacts of capturing", () => {
  it("finds no fault in the complete recording", () => {
    expect(original.frames.length).toBeGreaterThan(20);
    expect(findBlame(original)).toEqual([]);
  });

  for (const length of [80, 96, 128]) {
    it(`reports each frame that a snap length of ${length} truncates`, async () => {
      const result = await decode(snap(length));
      expect(findBlame(result)).toEqual([]);
      const truncated = result.frames.filter(({ range }) => range.missing > 0);
      expect(truncated.length).toBeGreaterThan(10);
      for (const frame of truncated) {
        expect(frame).toMatchObject({ kind: "undecodable", reason: "snaplen" });
        expect(frame).not.toHaveProperty("failedAt");
      }
      const inGaps = result.summary.gaps.count;
      expect(result.frames.length).toBeGreaterThanOrEqual(original.frames.length - 2 * inGaps);
    });
  }

  it("reports no client or broker fault for any single lost packet [slow]", async () => {
    for (const lost of recording.filter(hasPayload)) {
      const result = await decode(recording.filter((packet) => packet !== lost));
      expect([lost.number, findBlame(result)]).toEqual([lost.number, []]);
      expect(result.summary.gaps.missing).toBeGreaterThan(0);
    }
  });

  it("ignores and counts the duplicates of tcpdump -i any", async () => {
    const { events, summary } = await decode(recording.flatMap((packet) => [packet, packet]));
    expect(events.map(describeEvent)).toEqual(original.events.map(describeEvent));
    expect(summary.skipped.duplicateBytes)
      .toBe(original.frames.reduce((sum, { range }) => sum + range.length, 0));
  });

  it("reports the responses as missing if only the requests were captured", async () => {
    const result = await decode(recording.filter(isToBroker));
    expect(findBlame(result)).toEqual([]);
    expect(result.summary.warnings).toEqual([
      { code: "responses-missing", count: original.frames.length / 2 },
    ]);
  });

  it("reports no client or broker fault if only the responses were captured", async () => {
    const result = await decode(recording.filter((packet) => !isToBroker(packet)));
    expect(findBlame(result)).toEqual([]);
    const { apis, otherFrames } = result.summary;
    expect(apis.reduce((sum, { responses }) => sum + responses, otherFrames))
      .toBe(original.frames.length / 2);
  });

  it("reports a capture that ends in the middle of a frame", async () => {
    const end = recording.findIndex(({ data }) => data.length > 10_000);
    const { t, data } = recording[end]!;
    const firstSegment = data.slice(0, 1_514);
    new DataView(firstSegment.buffer).setUint16(16, 1_500); // The IP packet's length.
    const result = await decode([...recording.slice(0, end), { t: t!, data: firstSegment }]);
    expect(findBlame(result)).toEqual([]);
    expect(result.events.filter(({ kind }) => kind === "gap")).toMatchObject([{
      cause: "capture-end",
    }]);
  });
});

describe("decodeCapture with several files", () => {
  const describeAll = ({ events }: typeof original) =>
    events.map((event) => [describeEvent(event), "packets" in event && event.packets]);

  it("reads rotated files in time order, whatever their order in the array", async () => {
    const parts = [recording.slice(20), recording.slice(0, 7), recording.slice(7, 20)];
    expect(describeAll(await decode(...parts))).toEqual(describeAll(original));
  });

  it("merges files that cover the same time", async () => {
    const parts = [recording.filter((packet) => !isToBroker(packet)), recording.filter(isToBroker)];
    expect(describeAll(await decode(...parts))).toEqual(describeAll(original));
  });

  it("warns about an empty file, and names it", async () => {
    const { events, frames } = await decode(recording, []);
    expect(events[0]).toMatchObject({ kind: "warning", text: "File 2: The file is empty" });
    expect(frames).toHaveLength(original.frames.length);
  });

  it("names the file that is not a capture", async () => {
    const reading = decodeCapture([pcapFile(recording), new Uint8Array(99)], registry);
    await expect(reading[Symbol.asyncIterator]().next()).rejects.toThrow("File 2: expected pcap");
  });
});

describe("The diagnosis of a damaged recording", () => {
  async function readAdvice(packets: readonly Captured[]): Promise<string[]> {
    const events = decodeCapture(pcapFile(packets), registry);
    const diagnosis = new Diagnosis(events);
    for await (const _event of events);
    return diagnosis.read().flatMap(({ kind, advice }) =>
      kind === "incomplete-capture" ? advice : []
    );
  }

  it("advises on the snap length only if packets were truncated", async () => {
    expect(await readAdvice(snap(96))).toEqual([
      "Capture whole packets (tcpdump -s 0). Cut packets can hide a problem.",
    ]);
  });

  it("advises on the buffer only if packets were lost", async () => {
    const lost = recording.filter(hasPayload)[12];
    expect(await readAdvice(recording.filter((packet) => packet !== lost)))
      .toEqual(["Give tcpdump a larger buffer (-B) or a narrower filter."]);
  });

  it("advises where to capture if NAT gives the two directions different addresses", async () => {
    const translated = recording.map((packet) => {
      const data = Uint8Array.from(packet.data);
      if (isToBroker(packet)) data.set([172, 17, 0, 2], 30);
      return { ...packet, data };
    });
    const [advice] = await readAdvice(translated);
    expect(advice).toContain("network namespace");
    expect(advice).not.toContain("buffer");
  });
});
