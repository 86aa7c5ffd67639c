import { describe, expect, it } from "vitest";
import { Summary } from "kafka-wire/analysis";
import { decodeCapture, type UndecodableEvent } from "kafka-wire/capture";
import { registry, TopicRecordCodec } from "kafka-wire/messages";
import { encodeMetadataRecord, encodePlainBatch } from "kafka-wire/records";
import { isLogFile } from "../../codec/capture/source.ts";
import { concat } from "../support/bytes.ts";
import { ascii, conversation, pack, pcapFile, timeAt } from "../support/capture_writer.ts";
import { fromHex, toHex } from "../support/hex.ts";
import { nextTurn } from "../support/promises.ts";
import { recordingBytes } from "./recordings.ts";
import {
  createCapture,
  decodeAll,
  describeCapture,
  describeEvent,
  selectFrames,
  selectMessages,
} from "./support/events.ts";
import {
  apiVersionsRequest,
  apiVersionsResponse,
  createBatch,
  heartbeatRequest,
  metadataRequest,
  metadataResponse,
  topicId,
} from "./support/frames.ts";
import { decodePackets, readPackets } from "./support/invariants.ts";
import { ManualSource, times, TWO_EXCHANGES, TWO_EXCHANGES_EVENTS } from "./support/scenarios.ts";

function controlBatch(baseOffset: bigint, type: number, value: Uint8Array): Uint8Array {
  const key = pack([[2, 0], [2, type]]);
  return encodePlainBatch({
    baseOffset,
    isControl: true,
    records: [{ timestamp: 1n, key, value }],
  });
}

describe("decodeCapture with imperfect packet captures", () => {
  const requests = [1, 2, 3].map((id) => metadataRequest(id));
  const responses = [1, 2, 3].map((id) => metadataResponse(id));

  it("ignores a retransmission, and warns about one with different bytes", async () => {
    const options = { ...TWO_EXCHANGES, segmentBytes: 40 };
    const packets = conversation(options);
    const last = packets.map(({ what }) => what).lastIndexOf("data");
    const again = packets[last]!;
    const same = { ...again, t: again.t };
    const other = {
      ...same,
      data: again.data.map((byte, i) => i === again.data.length - 1 ? byte ^ 1 : byte),
    };
    const source = pcapFile([
      ...packets.slice(0, last + 1),
      same,
      other,
      ...packets.slice(last + 1),
    ]);
    expect(await describeCapture(source)).toEqual([
      ...TWO_EXCHANGES_EVENTS.slice(0, 5),
      "6 0 closed fin by client",
    ]);
  });

  it("truncates only the frame that a lost segment belongs to", async () => {
    const options = { ...TWO_EXCHANGES, segmentBytes: 64 };
    const packets = conversation(options);
    const ofServer = packets.filter(({ what, from }) => what === "data" && from === "server");
    const events = await decodeAll(pcapFile(packets.filter((packet) => packet !== ofServer[1])));
    const damaged = events.find(({ kind }) => kind === "undecodable") as UndecodableEvent;
    expect(damaged).toMatchObject({
      direction: "response",
      pairedWith: 2,
      reason: "lost-segment",
      flags: ["truncated"],
      range: { missing: 64 },
    });
    expect(damaged.partial).toMatchObject({
      brokers: [{ host: "broker-1" }, { host: "broker-2" }],
    });
    expect(events.filter(({ kind }) => kind === "message").length).toBe(3);
  });

  it("reports lost frames as gaps, and decodes the frames after them", async () => {
    const packets = conversation({ requests, responses }).filter((_, i) => i !== 4 && i !== 5);
    const reading = decodeCapture(pcapFile(packets), registry);
    const summary = new Summary(reading);
    const lines: string[] = [];
    for await (const event of reading) lines.push(describeEvent(event));
    const [requestBytes, responseBytes] = [requests[1]!.length, responses[0]!.length];
    expect(lines).toEqual([
      "1 0 open",
      "2 0 > Metadata 12 #1",
      `3 0 > gap lost-segment ${requestBytes} (${requestBytes} missing), found after 0`,
      "4 0 > Metadata 12 #3",
      `5 0 < gap lost-segment ${responseBytes} (${responseBytes} missing), found after 0`,
      "6 0 < Metadata 12 #2, inferred",
      "7 0 < Metadata 12 #3 of 4",
      "8 warning responses-missing 1",
      "9 0 closed fin by client",
    ]);
    const { gaps, unanswered } = summary.read();
    expect(gaps.missing).toBe(requestBytes + responseBytes);
    expect(unanswered.requests).toBe(0);
  });

  it("starts a new connection when a SYN reuses the same ports", async () => {
    const first = conversation({ ...TWO_EXCHANGES, fin: false });
    const again = conversation({
      ...TWO_EXCHANGES,
      clientSeq: 90_000,
      serverSeq: 95_000,
      start: timeAt(1e6),
    });
    expect(await describeCapture(pcapFile([...first, ...again]))).toEqual([
      ...TWO_EXCHANGES_EVENTS.slice(0, 5),
      "6 0 closed ports reused",
      "7 1 open",
      "8 1 > Metadata 12 #1",
      "9 1 < Metadata 12 #1 of 8",
      "10 1 > Metadata 12 #2",
      "11 1 < Metadata 12 #2 of 10",
      "12 1 closed fin by client",
    ]);
  });

  it("starts a new connection when ports are reused and the SYN was not captured", async () => {
    const first = conversation(TWO_EXCHANGES);
    const again = conversation({
      requests: [apiVersionsRequest(1)],
      responses: [apiVersionsResponse(1)],
      handshake: false,
      clientSeq: 2_000_000_000,
      serverSeq: 3_000_000_000,
      start: timeAt(1e6),
    });
    expect(await describeCapture(pcapFile([...first, ...again]))).toEqual([
      ...TWO_EXCHANGES_EVENTS,
      "7 1 midstream",
      "8 1 > ApiVersions 3 #1",
      "9 1 < ApiVersions 3 #1 of 8",
      "10 1 closed fin by client",
    ]);
  });

  it("gives the same events for a late SYN, however the file is divided into chunks", async () => {
    const [syn, synAck, ack, request, ...rest] = conversation(TWO_EXCHANGES);
    const file = pcapFile([ack!, request!, syn!, synAck!, ...rest]);
    const chunks = ReadableStream.from(times(file.length, (i) => file.slice(i, i + 1)));
    expect(await describeCapture(file)).toEqual(await describeCapture(chunks));
  });

  it("decodes a file up to a truncated last packet, and warns once", async () => {
    const whole = createCapture({ ...TWO_EXCHANGES, fin: false });
    const lines = await describeCapture(whole.subarray(0, whole.length - 30));
    expect(lines.slice(0, 4)).toEqual(TWO_EXCHANGES_EVENTS.slice(0, 4));
    expect(lines.filter((line) => line.includes("capture-truncated")).length).toBe(1);
    expect(lines.at(-1)).toMatch(/closed end of capture$/);
  });

  it("emits the frames of all connections in timestamp order", async () => {
    const events = decodePackets(readPackets(await recordingBytes("startup.pcap")));
    const times = selectFrames(events).map(({ time }) => time!.seconds * 1e9 + time!.nanoseconds);
    expect(times.length).toBeGreaterThan(250);
    expect(new Set(selectFrames(events).map(({ connection }) => connection)).size).toBeGreaterThan(
      5,
    );
    expect(times).toEqual([...times].sort((a, b) => a - b));
  });
});

describe("decodeCapture with log segments", () => {
  const createLogBatch = (baseOffset: bigint, ...values: string[]) =>
    encodePlainBatch({
      baseOffset,
      records: values.map((value) => ({ timestamp: 1n, value: ascii(value) })),
    });

  it("accepts any base offset, gaps between offsets and preallocated zeros", async () => {
    const log = concat(
      createLogBatch(40n, "a", "b"),
      createLogBatch(50n, "c"),
      new Uint8Array(400),
    );
    expect(await describeCapture(log)).toEqual([
      "1 batch 40",
      "2 record 40",
      "3 record 41",
      "4 batch 50",
      "5 record 50",
      "6 warning preallocated 1",
    ]);
  });

  it("recognises a segment with any one field of its first header damaged", async () => {
    // The first batch is too large for its checksum or its successor to be seen in advance.
    const records = [{ timestamp: 1_700_000_000_000n, value: new Uint8Array(5_000) }];
    const log = concat(encodePlainBatch({ records }), createLogBatch(1n, "b"));
    for (const at of [0, 8, 16, 17, 21, 23, 57]) {
      const damaged = log.slice().fill(0x7f, at, at + 1);
      expect((await describeCapture(damaged)).join()).toMatch(/batch 1,\d+ record 1$/);
    }
  });

  it("recognises a segment with a destroyed header by the next batch", async () => {
    const log = concat(createLogBatch(0n, "a"), createLogBatch(1n, "b"));
    log.fill(0x7f, 0, 16).fill(0x7f, 17, 61);
    expect((await describeCapture(log)).join()).toMatch(/batch 1,\d+ record 1$/);
  });

  it("recognises a segment with a bad magic byte by the batch that its length leads to", async () => {
    const log = concat(createLogBatch(0n, "a"), createLogBatch(1n, "b")).fill(0x7f, 16, 17);
    expect((await describeCapture(log)).join()).toMatch(/batch 1,\d+ record 1$/);
  });

  it("does not take other bytes for a segment because they contain a batch", () => {
    // The body of a Fetch response starts like an offset and a length.
    const start = fromHex("00000000 0000 00000000 02 77777777777777777777777777777777");
    expect(isLogFile(concat(start, createLogBatch(0n, "a")))).toBe(false);
  });

  it("does not take the start of a file in another format for a segment", () => {
    const starts = {
      sqlite: "53514c69746520666f726d61742033000200010100402020",
      zip: "504b03040a000008000000002100000000000000020000000000",
      javaClass: "cafebabe0000003d001d0a000200030700040c00050006",
      icon: "000001000200202000000100200028100000260000001010",
      cursor: "586375721000000000000100050000000200fdff18000000",
    };
    for (const [name, hex] of Object.entries(starts)) {
      expect([name, isLogFile(concat(fromHex(hex), new Uint8Array(100)))]).toEqual([name, false]);
    }
  });

  it("returns the type and version of an unknown metadata record, and masks its bytes", async () => {
    const topic = encodeMetadataRecord(TopicRecordCodec, { name: "foo", topicId: topicId(0) }, 0);
    const unknown = Uint8Array.of(1, 99, 3, 7, 7);
    const values = [topic, unknown].map((value) => ({ timestamp: 1n, value }));
    const log = concat(
      controlBatch(0n, 3, fromHex("0000000000000000000100")),
      encodePlainBatch({
        baseOffset: 1n,
        records: values,
      }),
      controlBatch(3n, 4, fromHex("000000")),
    );
    const records = (await decodeAll(log)).filter(({ kind }) => kind === "record");
    expect(records).toMatchObject([
      { control: { name: "SNAPSHOT_HEADER" } },
      { metadata: { name: "TopicRecord", data: { name: "foo" } } },
      {
        metadata: { type: 99, version: 3, body: new TextEncoder().encode("**") },
        issues: [{ path: ["value", "type"] }],
      },
      { control: { name: "SNAPSHOT_FOOTER" } },
    ]);
  });
});

describe("decodeCapture with an unknown format", () => {
  for (const bytes of [[], [255, 255, 255, 255]]) {
    it(`lists the supported formats in the error for ${bytes.length} unrecognised bytes`, async () => {
      await expect(decodeAll(Uint8Array.from(bytes))).rejects.toThrow(
        "expected a packet capture, Kafka frames, a log segment or text",
      );
    });
  }
});

describe("decodeCapture with text", () => {
  it("reports the detected format, and decodes a string and a text file alike", async () => {
    const text = `# A request\n${toHex(metadataRequest(1))}`;
    for (const source of [text, ascii(text)]) {
      expect(await decodeAll(source)).toMatchObject([
        { text: "Read the text as hexadecimal. Line 1: skipped a comment or shell command" },
        { state: "midstream" },
        { apiName: "Metadata" },
        { state: "closed" },
      ]);
    }
  });

  it("reads UTF-16 with a byte order mark, as Windows PowerShell writes it", async () => {
    const text = `\ufeff${metadataRequest(1).join("\r\n")}\r\n`;
    const units = Array.from(text, (character) => character.charCodeAt(0));
    const littleEndian = Uint8Array.from(units.flatMap((unit) => [unit & 0xff, unit >> 8]));
    for (const file of [littleEndian, littleEndian.map((_, i) => littleEndian[i ^ 1]!)]) {
      expect(selectMessages(await decodeAll(file))).toMatchObject([{ apiName: "Metadata" }]);
    }
  });

  it("reassembles the packets in tcpdump output", async () => {
    const text = conversation(TWO_EXCHANGES).map(({ data }) => `\t0x0000:  ${toHex(data)}`).join(
      "\n",
    );
    expect(selectMessages(await decodeAll(text)).map(({ packets }) => packets))
      .toEqual([[4], [5], [6], [7]]);
  });
});

describe("The iterator of decodeCapture", () => {
  it("resolves concurrent next() calls in the order of the calls", async () => {
    const frames = concat(...times(40, (i) => heartbeatRequest(i + 1)));
    const events = decodeCapture(frames, registry)[Symbol.asyncIterator]();
    const first = [events.next(), events.next()];
    for (let i = 0; i < 200 && first.length < 30; i++) {
      await null;
      first.push(events.next());
    }
    const ids = (await Promise.all(first)).map(({ value }) => value?.id);
    expect(ids).toEqual(times(30, (i) => i + 1));
  });

  it("returns without waiting for a source that is idle", async () => {
    const live = new ManualSource();
    live.controller.enqueue(heartbeatRequest(1).subarray(0, 4));
    const events = decodeCapture(live.stream, registry)[Symbol.asyncIterator]();
    const pending = events.next();
    await nextTurn();
    expect(await events.return!()).toEqual({ value: undefined, done: true });
    live.controller.enqueue(heartbeatRequest(1).subarray(4));
    await pending;
  });

  it("throws if it is requested a second time", async () => {
    const reading = decodeCapture(heartbeatRequest(1), registry);
    for await (const _ of reading) break;
    expect(() => reading[Symbol.asyncIterator]()).toThrow(
      "A capture can be iterated only once",
    );
  });
});

it("The observers of a log segment receive what was decoded before its source failed", async () => {
  async function* fail() {
    for (let i = 0; i < 100; i++) yield createBatch("a");
    await Promise.reject(new Error("The disk is gone"));
  }
  const reading = decodeCapture(fail(), registry);
  let batches = 0;
  reading.observe(({ kind }) => batches += Number(kind === "batch"));
  await expect(Array.fromAsync(reading)).rejects.toThrow("The disk is gone");
  expect(batches).toBeGreaterThan(90);
});

describe("An observer of decodeCapture", () => {
  it("sees a connection close before the statistics include later packets", async () => {
    const later = conversation({ ...TWO_EXCHANGES, start: timeAt(60_000_000) });
    const reading = decodeCapture(pcapFile([...conversation(TWO_EXCHANGES), ...later]), registry);
    const ends: number[] = [];
    reading.observe((event) => {
      if (event.kind === "connection" && event.state === "closed") {
        ends.push(reading.statistics.end!.seconds);
      }
    });
    await Array.fromAsync(reading);
    expect(ends[0]).toBeLessThan(later[0]!.t.seconds);
  });

  it("is only a few large batches ahead of the iteration", async () => {
    const batch = createBatch("x".repeat(100_000));
    const segment = concat(...times(10, () => batch));
    const reading = decodeCapture(segment, registry, { records: "batches" });
    let observed = 0;
    reading.observe(({ kind }) => observed += kind === "batch" ? 1 : 0);
    for await (const _ of reading) break;
    expect(observed).toBeLessThan(5);
  });
});
