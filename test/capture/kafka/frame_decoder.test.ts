import { describe, expect, it } from "vitest";
import { encodeRequestFrame, encodeResponseFrame } from "kafka-wire";
import { EventFormatter, formatEventAsJson, Summary } from "kafka-wire/analysis";
import { formatSummary } from "../../../codec/analysis/summary/format_summary.ts";
import {
  type CaptureEvent,
  decodeCapture,
  KafkaTracker,
  type MessageEvent,
} from "kafka-wire/capture";
import { traceMessage } from "kafka-wire/inspect";
import {
  createRegistry,
  Fetch,
  FetchServer,
  findShape,
  Metadata,
  MetadataRequestCodec,
  MetadataResponseCodec,
  registry,
  TopicRecordCodec,
} from "kafka-wire/messages";
import { encodeBatch, encodeMetadataRecord, encodePlainBatch } from "kafka-wire/records";
import { apis } from "../../../codec/protocol/frame/apis.ts";
import { formatRequestLog } from "../../../codec/analysis/request_log.ts";
import { concat } from "../../support/bytes.ts";
import { ascii, conversation, pack, pcapFile, timeAt } from "../../support/capture_writer.ts";
import { fromHex } from "../../support/hex.ts";
import {
  createCapture,
  decodeAll,
  describeCapture,
  selectFrames,
  selectMessages,
} from "../support/events.ts";
import {
  apiVersionsRequest,
  apiVersionsResponse,
  createBatch,
  fetchRequest,
  fetchResponse,
  framed,
  heartbeatRequest,
  heartbeatResponse,
  metadataRequest,
  metadataResponse,
  produceRecordsRequest,
  produceRecordsResponse,
  registrationRequest,
  registrationResponse,
  request,
  response,
  topicId,
} from "../support/frames.ts";
import { countKind, createCaptureOnOtherPort } from "../support/scenarios.ts";
import { withoutBuiltins } from "../../support/builtins.ts";

/** Encodes raw snappy, without xerial framing, as a single literal. */
function rawSnappy(bytes: Uint8Array): Uint8Array {
  const length = bytes.length;
  return concat(
    Uint8Array.of(length & 127 | 128, length >> 7, 61 << 2, (length - 1) & 255, (length - 1) >> 8),
    bytes,
  );
}

describe("Decoding a frame", () => {
  it("decodes an UNSUPPORTED_VERSION response to ApiVersions as version 0", async () => {
    const requests = [apiVersionsRequest(1, 4)];
    const responses = [apiVersionsResponse(1, 0, 35)];
    const lines = await describeCapture(createCapture({ requests, responses }));
    expect(lines[2]).toBe("3 0 < ApiVersions 0 (requested 4) #1 of 2, fallback");
  });

  it("reports trailing bytes", async () => {
    const body = heartbeatResponse(1);
    const longer = response(1, concat(body.subarray(8), pack([[4, 7]])));
    const requests = [heartbeatRequest(1)];
    const lines = await describeCapture(createCapture({ requests, responses: [longer] }));
    expect(lines[2]).toBe("3 0 < Heartbeat 0 #1 of 2, trailing-bytes 4");
  });

  it("produces printable events for a null client ID and null topics", async () => {
    const header = { correlationId: 1, clientId: null };
    const requestFrame = encodeRequestFrame(Metadata, header, { topics: null }, 12);
    const reading = decodeCapture(
      createCapture({ requests: [requestFrame], responses: [metadataResponse(1)] }),
      registry,
    );
    const summary = new Summary(reading);
    const events: CaptureEvent[] = [];
    for await (const event of reading) events.push(event);
    const text = new EventFormatter({ details: "all" });
    const lines = events.flatMap((event) => text.format(event)).join("\n");
    expect(lines).toContain("no client ID");
    expect(events.map(formatEventAsJson).join()).toContain('"clientId":null');
    const [first, second] = selectMessages(events);
    expect(formatRequestLog(second!, findShape, { pairedWith: first! })).toContain('"topics":null');
    expect(formatSummary(summary.read()).join("\n")).toContain("(null)");
  });
});

describe("An undecodable frame", () => {
  const unknownKey = apis.at(-1)!.key + 1;
  const unknown = [1, 2].map((id) => request(unknownKey, 0, id, pack([[1, 0]])));
  const topic = { topic: "orders" };
  const requestFrame = fetchRequest(1, 12, topic);
  const responseFrame = fetchResponse(1, 12, topic, createBatch("a", "b"));
  const bad = metadataResponse(1);
  const { spans } = traceMessage(MetadataResponseCodec, bad.subarray(9), 12);
  const offset =
    spans.find(({ path, role }) => path.join() === "topics" && role === "count")!.start;
  bad[9 + offset] = 0;

  it("keeps its bytes and is still paired if the registry lacks the version", async () => {
    const upToV12 = createRegistry([
      { ...MetadataRequestCodec, maxVersion: 12 },
      { ...MetadataResponseCodec, maxVersion: 12 },
    ]);
    const options = { requests: [metadataRequest(1, 13)], responses: [metadataResponse(1, 13)] };
    expect((await describeCapture(createCapture(options))).slice(1, 3)).toEqual([
      "2 0 > Metadata 13 #1",
      "3 0 < Metadata 13 #1 of 2",
    ]);
    const events = await decodeAll(createCapture(options), { redact: false }, upToV12);
    expect(events[2]).toMatchObject({
      kind: "undecodable",
      reason: "unsupported-version",
      pairedWith: 2,
      rawBytes: metadataResponse(1, 13),
    });
  });

  it("has its header fields if the API is unknown", async () => {
    const [requestEvent] = selectFrames(
      await decodeAll(createCaptureOnOtherPort({ requests: unknown, responses: [] })),
    );
    expect(requestEvent).toMatchObject({
      kind: "undecodable",
      reason: "unknown-api",
      apiKey: unknownKey,
      version: 0,
      header: { correlationId: 1, clientId: "made", guessed: true },
    });
  });

  it("is counted in the summary under its API and version", async () => {
    const emptyRegistry = createRegistry([]);
    const requests = [registrationRequest(1)];
    const reading = decodeCapture(
      createCapture({ requests, responses: [registrationResponse(1)] }),
      emptyRegistry,
    );
    const summary = new Summary(reading);
    const events: CaptureEvent[] = [];
    for await (const event of reading) events.push(event);
    expect(selectFrames(events)).toMatchObject([
      { reason: "unknown-api", apiKey: 62 },
      { reason: "unknown-api", apiKey: 62, pairedWith: 2 },
    ]);
    const [row] = summary.read().apis;
    expect(row).toMatchObject({
      apiKey: 62,
      apiName: "BrokerRegistration",
      version: 4,
      requests: 1,
      responses: 1,
      undecodable: 2,
      latencyMs: { count: 1 },
    });
  });

  it("does not affect the next frame, wherever its body ends [slow]", () => {
    for (let kept = 8; kept < responseFrame.length; kept++) {
      const tracker = new KafkaTracker(registry);
      const shorter = framed(responseFrame.subarray(4, kept));
      const events = [
        ...tracker.push(0, "request", undefined, concat(requestFrame, heartbeatRequest(2))),
        ...tracker.push(0, "response", undefined, concat(shorter, heartbeatResponse(2))),
      ];
      const [, , truncated, next] = selectFrames(events);
      expect(truncated, `${kept}`).toMatchObject({
        kind: "undecodable",
        reason: kept === 8 ? "short-header" : "malformed",
      });
      expect(next, `${kept}`).toMatchObject({ kind: "message", apiName: "Heartbeat" });
    }
  });

  it("reports the field, offset and sender of an invalid null", async () => {
    const requests = [metadataRequest(1), metadataRequest(2)];
    const events = await decodeAll(
      createCapture({ requests, responses: [bad, metadataResponse(2)] }),
    );
    const [, broken, , next] = selectFrames(events);
    expect(broken).toMatchObject({
      kind: "undecodable",
      direction: "response",
      reason: "malformed",
      masked: "text",
      partial: { brokers: [{ host: "«8 bytes»", port: 9092 }, { nodeId: 2 }], controllerId: 1 },
      failedAt: { reason: "null-not-allowed", path: ["topics"], offset },
    });
    expect(next).toMatchObject({ kind: "message", pairedWith: 4 });
    const capture = createCapture({ requests, responses: [bad] });
    expect(selectFrames(await decodeAll(capture, { redact: false }))[1]).toMatchObject({
      partial: { brokers: [{ host: "broker-1" }, { host: "broker-2" }], controllerId: 1 },
    });
    const text = new EventFormatter();
    const lines = events.flatMap((event) => text.format(event)).join("\n");
    expect(lines).toMatch(
      /✗ topics: expected .*\n.*body offset \d+.* sent by the server 10\.0\.0\.2:9092/,
    );
  });

  it("is suppressed after ten equal errors, but still counted in the summary", async () => {
    const n = 300;
    const bad = Array.from({ length: n }, (_, i) => request(3, 8, i, fromHex("7fffffff")));
    const source = createCapture({ requests: [concat(...bad)], segmentBytes: 60_000 });
    const reading = decodeCapture(source, registry);
    const summary = new Summary(reading);
    const events: CaptureEvent[] = [];
    for await (const event of reading) events.push(event);
    expect(countKind(events, "undecodable")).toBe(10);
    expect(events.length).toBe(14);
    expect(events.filter(({ kind }) => kind === "warning")).toMatchObject([
      { code: "folded", count: n - 10, bytes: (n - 10) * bad[0]!.length },
      { code: "unanswered", count: n },
    ]);
    const [row] = summary.read().apis;
    expect(row).toMatchObject({ apiName: "Metadata", requests: n, undecodable: n });
  });
});

describe("Topic IDs", () => {
  const topic = { topicId: topicId(1) };
  const fetched = {
    requests: [fetchRequest(1, 13, topic)],
    responses: [fetchResponse(1, 13, topic, createBatch("a"))],
  };

  it("are resolved from a Metadata response on another connection", async () => {
    const first = { requests: [metadataRequest(1)], responses: [metadataResponse(1)], fin: false };
    const client = { address: "10.0.0.1", port: 40_001 };
    const second = { ...fetched, client, start: timeAt(10_000) };
    const events = await decodeAll(pcapFile([...conversation(first), ...conversation(second)]));
    const [requestEvent, responseEvent] = selectMessages(events).filter(({ apiKey }) =>
      apiKey === 1
    );
    expect(requestEvent!.topicNames).toEqual({ [topicId(1)]: "topic-1" });
    expect(responseEvent!.topicNames).toEqual({ [topicId(1)]: "topic-1" });
    expect(responseEvent!.records![0]).toMatchObject({ topic: "topic-1", partition: 0 });
    const [{ topicId: id }] =
      (responseEvent!.message as object as { responses: [{ topicId: string }] }).responses;
    expect(id).toBe(topicId(1));
  });

  it("are resolved from a TopicRecord in a fetched metadata log", async () => {
    const value = encodeMetadataRecord(TopicRecordCodec, { name: "events", ...topic }, 0);
    const records = encodePlainBatch({ records: [{ timestamp: 1n, value }] });
    const metadataLog = { topicId: "AAAAAAAAAAAAAAAAAAAAAQ" };
    const requests = [fetchRequest(8, 17, metadataLog), ...fetched.requests];
    const responses = [fetchResponse(8, 17, metadataLog, records), ...fetched.responses];
    const events = selectMessages(await decodeAll(createCapture({ requests, responses })));
    expect(events.map(({ topicNames }) => topicNames)).toEqual([
      { [metadataLog.topicId]: "__cluster_metadata" },
      { [metadataLog.topicId]: "__cluster_metadata" },
      { [topicId(1)]: "events" },
      { [topicId(1)]: "events" },
    ]);
  });
});

describe("Record batches in messages", () => {
  const records = [{ timestamp: 1n, value: ascii("snappy ".repeat(20)) }];

  it("have their topic, partition and offsets", async () => {
    const [requestEvent, responseEvent] = selectMessages(
      await decodeAll(createCapture({
        requests: [produceRecordsRequest(77, 9, createBatch("a", "b"))],
        responses: [produceRecordsResponse(77, 9)],
      })),
    );
    expect(requestEvent).toMatchObject({
      apiKey: 0,
      header: { correlationId: 77, clientId: "made" },
      records: [{ topic: "orders", partition: 3, batches: [{ baseOffset: 0n, count: 2 }] }],
    });
    expect(responseEvent).toMatchObject({
      header: { correlationId: 77 },
      message: { responses: [{ partitionResponses: [{ index: 3, baseOffset: 40n }] }] },
    });
  });

  it("contain decoded metadata records in a Fetch of the metadata log", async () => {
    const topic = { name: "foo", topicId: "AAAAAAAAAAAAAAAAAAAAAg" };
    const value = encodeMetadataRecord(TopicRecordCodec, topic, 0);
    const records = encodePlainBatch({ records: [{ timestamp: 1n, value }] });
    const header = { correlationId: 1, clientId: "raft" };
    const fetched = {
      topic: "__cluster_metadata",
      partitions: [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1 }],
    };
    const requestFrame = encodeRequestFrame(Fetch, header, {
      maxWaitMs: 0,
      minBytes: 0,
      topics: [fetched],
    }, 12);
    const partition = { partitionIndex: 0, errorCode: 0, highWatermark: 1n, records };
    const message = { responses: [{ topic: "__cluster_metadata", partitions: [partition] }] };
    const responseFrame = encodeResponseFrame(FetchServer, header, message, 12);
    const [, , event] = await decodeAll(
      createCapture({ requests: [requestFrame], responses: [responseFrame] }),
    );
    expect((event as MessageEvent).records?.[0]).toMatchObject({
      topic: "__cluster_metadata",
      partition: 0,
      batches: [{ records: [{ metadata: { name: "TopicRecord", version: 0, data: topic } }] }],
    });
  });

  for (const [framing, compressors] of [["xerial", {}], ["raw", { snappy: rawSnappy }]] as const) {
    it(`are decompressed from ${framing} snappy`, async () => {
      const batch = await encodeBatch({ codec: "snappy", records }, { compressors });
      const [requestEvent] = selectMessages(
        await decodeAll(createCapture({ requests: [produceRecordsRequest(1, 9, batch)] })),
      );
      const [shown] = requestEvent!.records![0]!.batches;
      expect(shown).toMatchObject({
        codec: "snappy",
        issues: [],
        records: [{ value: "«140 bytes»" }],
      });
    });
  }

  it("keep their header and bytes if there is no zstd decompressor", async () => {
    const compressors = { zstd: (bytes: Uint8Array) => concat(fromHex("28b52ffd"), bytes) };
    const batch = await encodeBatch({ codec: "zstd", records }, { compressors });
    const source = createCapture({ requests: [produceRecordsRequest(1, 9, batch)] });
    const [requestEvent] = selectMessages(
      await withoutBuiltins(() => decodeAll(source, { redact: false })),
    );
    const [shown] = requestEvent!.records![0]!.batches;
    expect(shown).toMatchObject({ codec: "zstd", count: 1, attributes: 4, crcValid: true });
    expect(shown!.block).toEqual(batch.subarray(61));
    expect(shown!.issues).toMatchObject([{ path: ["block"] }]);
  });
});
