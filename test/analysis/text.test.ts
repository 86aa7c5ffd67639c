import { describe, expect, it } from "vitest";
import type { DecodeError } from "kafka-wire";
import { EventFormatter, type EventFormatterOptions } from "kafka-wire/analysis";
import type { CaptureEvent, UndecodableEvent } from "kafka-wire/capture";
import { decodeMetadataResponse, encodeMetadataResponse } from "kafka-wire/messages/metadata";
import type { CoordinatorRecord } from "../../codec/protocol/records/mod.ts";
import {
  batch,
  byteRange,
  connectionEvent,
  gap,
  metadataRecord,
  record,
  request,
  response,
  sasl,
  timeAt,
  undecodable,
} from "./events.ts";

const brokers = [
  { nodeId: 1, host: "b1", port: 9092, rack: null },
  { nodeId: 2, host: "b2", port: 9092, rack: null },
];
const topics = [0, 3, 3].map((errorCode, i) => ({
  errorCode,
  name: `topic-${i}`,
  topicId: "AAAAAAAAAAAAAAAAAAAAAA",
  isInternal: false,
  partitions: [{ errorCode: 5, partitionIndex: 0, leaderId: -1, leaderEpoch: -1 }],
  topicAuthorizedOperations: -2_147_483_648,
}));
const metadataRequest = request({ topics: null, allowAutoTopicCreation: true, other: null });
const metadataResponse = response({
  throttleTimeMs: 0,
  brokers,
  clusterId: "c",
  topics,
  errorCode: 0,
});
const issue = { path: ["topics", 0, "tag 1"], offset: 3, what: "tag 1 is not valid at version 12" };

describe("EventFormatter", () => {
  it("rejects unknown and invalid options", () => {
    expect(() => new EventFormatter({ widht: 80 } as never)).toThrow('Did you mean "width"?');
    expect(() => new EventFormatter({ details: "some" } as never)).toThrow("Invalid details");
  });

  it("prints one line for each event", () => {
    expect(
      formatEvents([
        connectionEvent(),
        metadataRequest,
        metadataResponse,
        sasl(),
        gap(),
        connectionEvent({ id: 9, state: "reset" }),
      ]),
    )
      .toEqual([
        "   1    0.000000  c0   10.0.0.1:40000 → 10.0.0.2:9092  opened",
        "   2    0.000100  c0 → Metadata v12              #1      41 B  client etl  all topics allowAutoTopicCreation=true",
        "   3    0.000400  c0 ← Metadata v12              #1     344 B  client etl  0.300 ms  LEADER_NOT_AVAILABLE for topic-0-0, topic-1-0, topic-2-0  UNKNOWN_TOPIC_OR_PARTITION for topic-1, topic-2  brokers=[1@b1:9092, 2@b2:9092]",
        "   7    3.000000  c0 → SASL SCRAM-SHA-256 token 1  «32 bytes»",
        "   6    2.000000  c0 ← gap of 1,448 bytes (1,428 not captured): a TCP segment is missing from the capture; resumed after 20 bytes",
        "   9    0.000000  c0   10.0.0.1:40000 → 10.0.0.2:9092  reset",
      ]);
  });

  it("prints every field below the line with details set to all", () => {
    const fetch = request(
      { topics: [{ topicId: "AAAAAAAAAAAAAAAAAAAABQ", partitions: [1, 2] }] },
      { topicNames: { AAAAAAAAAAAAAAAAAAAABQ: "orders" } },
    );
    const long = response({
      hosts: Array.from({ length: 20 }, (_, i) => `host-${i}`),
      items: Array.from({ length: 9 }, (_, i) => ({ id: i, text: "x".repeat(36), more: [{}, {}] })),
      text: "y".repeat(50),
      "unknownTaggedFields": [{ tag: 10_000, data: Uint8Array.of(6, 112, 111, 100, 45, 49) }],
    });
    expect(formatEvents([metadataResponse, fetch, long], { details: "all", width: 80 })).toEqual([
      "   3    0.000000  c0 ← Metadata v12              #1     344 B  client etl  0.300 ms  LEADER_NOT_AVAILABLE for topic-0-0, topic-1-0, topic-2-0  UNKNOWN_TOPIC_OR_PARTITION for topic-1, topic-2  brokers=[1@b1:9092, 2@b2:9092]",
      "      clusterId=c",
      "      brokers (nodeId host port): 1 b1 9092, 2 b2 9092",
      "      topics[0]  name=topic-0",
      "        partitions[0]  errorCode=LEADER_NOT_AVAILABLE partitionIndex=0",
      "          leaderId=-1",
      "      topics[1]  errorCode=UNKNOWN_TOPIC_OR_PARTITION name=topic-1",
      "        partitions[0]  errorCode=LEADER_NOT_AVAILABLE partitionIndex=0",
      "          leaderId=-1",
      "      topics[2]  errorCode=UNKNOWN_TOPIC_OR_PARTITION name=topic-2",
      "        partitions[0]  errorCode=LEADER_NOT_AVAILABLE partitionIndex=0",
      "          leaderId=-1",
      "   2   -0.000300  c0 → Metadata v12              #1      41 B  client etl  orders[1-2]",
      "      topics=[{topicId=AAAAAAAAAAAAAAAAAAAABQ(orders) partitions=[1,2]}]",
      '   3    0.000000  c0 ← Metadata v12              #1     344 B  client etl  0.300 ms  items=[{id=0 text=xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx} … 8 more] unknownTaggedFields=[tag 10000 06706f642d31 ".pod-1"] …',
      "      hosts=[host-0,host-1,host-2,host-3,host-4,host-5 … 14 more]",
      `        text="${"y".repeat(40)}"…`,
      `        unknownTaggedFields=[tag 10000 06706f642d31 ".pod-1"]`,
      `      items[0]  id=0 text=${"x".repeat(36)} more=[{} {}]`,
      `      items[1]  id=1 text=${"x".repeat(36)} more=[{} {}]`,
      `      items[2]  id=2 text=${"x".repeat(36)} more=[{} {}]`,
      `      items[3]  id=3 text=${"x".repeat(36)} more=[{} {}]`,
      `      items[4]  id=4 text=${"x".repeat(36)} more=[{} {}]`,
      "      items … 4 more",
    ]);
  });

  it("omits fields that are at their default or absent from the version", () => {
    const message = {
      topics: [],
      allowAutoTopicCreation: true,
      includeClusterAuthorizedOperations: true,
    };
    expect(new EventFormatter({ details: "all" }).format(request(message))).toEqual([
      "   2    0.000000  c0 → Metadata v12              #1      41 B  client etl  topics=[]",
      "      topics=[]",
    ]);
  });

  it("prints wall-clock times on request, and no time for events without one", () => {
    const readTime = (time: "utc" | "local") =>
      formatEvents([metadataResponse], { time })[0]!.split(/ +/)[2]!;
    expect(readTime("utc")).toBe("2023-11-14T22:13:20.000400Z");
    expect(readTime("local")).toMatch(/:20\.000400$/);
    expect(Date.parse(readTime("local"))).toBe(1_700_000_000_000);
    const { time: _time, ...withoutTime } = metadataRequest;
    expect(formatEvents([withoutTime, sasl(), withoutTime]).map((line) => line.slice(0, 24)))
      .toEqual([
        "   2  c0 → Metadata v12 ",
        "   7    0.000000  c0 → S",
        "   2              c0 → M",
      ]);
  });

  it("prints flags, missing bytes, fallback versions and issue counts", () => {
    const lines = formatEvents([
      response({}, { flags: ["truncated", "late-pair"], range: byteRange(100, 40), enclosedBy: 7 }),
      response(
        {},
        { apiKey: 18, apiName: "ApiVersions", version: 0, requestedVersion: 4, trailingBytes: 4 },
      ),
      response({}, { issues: [issue, issue] as never }),
    ], { details: "none" });
    expect(lines).toEqual([
      "   3    0.000000  c0 ← Metadata v12              #1     100 B  client etl  0.300 ms  forwarded in event 7  [truncated, late-pair]  40 bytes missing",
      "   3    0.000000  c0 ← ApiVersions v0 (requested v4) #1     344 B  client etl  0.300 ms  4 bytes after the last field",
      "   3    0.000000  c0 ← Metadata v12              #1     344 B  client etl  0.300 ms  ! 2 issues",
    ]);
  });

  it("does not call the trailing bytes of a captured message a mistake", () => {
    expect(formatEvents([response({}, { trailingBytes: 4 })]).join()).not.toContain("✗");
  });

  it("lists the first six issues of a decoded message", () => {
    const manyIssues = Array.from({ length: 8 }, () => issue);
    expect(formatEvents([response({}, { issues: [issue] as never })])[1]).toBe(
      "      ! topics[0].tag 1: tag 1 is not valid at version 12",
    );
    expect(formatEvents([response({}, { issues: manyIssues as never })]).slice(6)).toEqual([
      "      ! topics[0].tag 1: tag 1 is not valid at version 12",
      "      … 2 more issues",
    ]);
  });

  it("counts the records of a message, and lists them with details set to all", () => {
    const { kind: _kind, id: _id, ...header } = batch({ count: 8, lastOffset: 7n, codec: "gzip" });
    const records = Array.from({ length: 8 }, (_, i) => {
      const { kind: _kind, id: _id, batch: _batch, ...rest } = record({ offset: BigInt(i) });
      return rest;
    });
    const set = { path: ["responses", 0], topic: "orders", partition: 4 };
    const fetch = response(
      { responses: [{ topic: "orders" }] },
      {
        records: [
          { ...set, batches: [{ ...header, records }] },
          { ...set, partition: 5, batches: [] },
        ],
      },
    );
    expect(formatEvents([fetch], { details: "all" })).toEqual([
      "   3    0.000000  c0 ← Metadata v12              #1     344 B  client etl  0.300 ms  8 records: orders",
      "      responses=[{topic=orders}]",
      "      orders-4",
      "        offsets 0-7  8 records, 100 bytes, gzip, leader epoch 1, 2023-11-14T22:13:20.000Z",
      ...[0, 1, 2, 3, 4, 5].map((i) => `          #${i}  key=null value=«12 bytes»`),
      "          … 2 more records",
      "      orders-5: no records",
    ]);
  });

  it("prints the state and endpoints of a connection, and wraps its advice", () => {
    const advice =
      'Export the decrypted bytes with tshark -r FILE -U "OSI layer 7" -w OUT and read that.';
    const tls = connectionEvent({ state: "not-kafka", detail: "tls 1.3, SNI b.example", advice });
    expect(formatEvents([tls], { width: 80 })).toEqual([
      "   1    0.000000  c0   10.0.0.1:40000 → 10.0.0.2:9092  not Kafka: tls 1.3, SNI b.example",
      '      Export the decrypted bytes with tshark -r FILE -U "OSI layer 7" -w OUT and',
      "        read that.",
    ]);
    const { client: _client, server: _server, ...unknown } = connectionEvent({
      state: "midstream",
    });
    expect(formatEvents([unknown, connectionEvent({ server: { address: "::1", port: 1 } })]))
      .toEqual([
        "   1    0.000000  c0   ? → ?  opened before the capture started",
        "   1    0.000000  c0   10.0.0.1:40000 → [::1]:1  opened",
      ]);
  });

  it("prints the count and file offset of a warning", () => {
    const warning = { kind: "warning", id: 4, code: "x", text: "The file ends inside a packet" };
    expect(formatEvents([
      { ...warning, count: 1, fileOffset: 12_345 },
      { ...warning, count: 12, bytes: 1_000, fileOffset: 0 },
      { ...warning, count: 1, connection: 2, time: timeAt(1_700_000_009) },
    ] as CaptureEvent[])).toEqual([
      "   4  ! The file ends inside a packet (at file offset 12,345)",
      "   4  ! The file ends inside a packet (×12, 1,000 bytes, at file offset 0)",
      "   4    0.000000  c2    ! The file ends inside a packet",
    ]);
  });

  it("prints an unredacted SASL token as text if it is UTF-8, and otherwise as hex", () => {
    const token = (bytes: Uint8Array) =>
      formatEvents([sasl({ mechanism: "PLAIN", bytes })])[0]!.slice(24);
    expect(token(new TextEncoder().encode("\0user\0secret"))).toBe(
      `SASL PLAIN token 1  "\\u0000user\\u0000secret"`.slice(1),
    );
    expect(token(Uint8Array.of(0x60, 0x82, 0xff))).toContain("token 1  6082ff");
  });

  it("prints a null client ID and null array elements", () => {
    const anonymous = { ...metadataRequest.header, clientId: null };
    expect(formatEvents([request({ topics: [null, null] }, { header: anonymous })])[0]).toContain(
      "no client ID  topics=[null,null]",
    );
  });
});

describe("EventFormatter with an undecodable frame", () => {
  it("prints the decoded fields, the failed field, the sender and a hex dump", () => {
    const { partial, failedAt, rawBytes } = malformedMetadata();
    const event = undecodable({ partial, failedAt, rawBytes, range: byteRange(rawBytes.length) });
    expect(formatEvents([connectionEvent(), event]).slice(1)).toEqual([
      "   5    1.000000  c0 ← Metadata v12              #9     116 B  client etl  1.250 ms  ✗ malformed at brokers[4].host  throttled 7 ms",
      "      throttleTimeMs=7",
      "      brokers … 2 earlier items",
      "      brokers[2]  nodeId=2 host=broker-2 port=9092",
      "      brokers[3]  nodeId=3 host=broker-3 port=9092",
      "      brokers[4]",
      "        nodeId=4",
      "        ✗ brokers[4].host: expected string, found null",
      "      at body offset 85 (frame offset 94), sent by the server 10.0.0.2:9092",
      "      0030  23 84 00 00 00 00 00 02  09 62 72 6f 6b 65 72 2d  #........broker-",
      "      0040  32 00 00 23 84 00 00 00  00 00 03 09 62 72 6f 6b  2..#........brok",
      "      0050  65 72 2d 33 00 00 23 84  00 00 00 00 00 04 00 62  er-3..#........b",
      "                                                       ^^                   ^",
      "      0060  72 6f 6b 65 72 2d 34 00  00 23 84 00 00 00 ff ff  roker-4..#......",
    ]);
  });

  it("follows the path of a failure through nested arrays", () => {
    const path = ["topics", 3, "partitions", 1, "leaderId"];
    const failedAt = {
      reason: "truncated",
      path,
      offset: 4,
      expected: "int32 (4 bytes)",
      found: "2 bytes",
    } as const;
    const partitions = [{ partitionIndex: 0, leaderId: 1 }, { partitionIndex: 1 }];
    const partial = {
      topics: [{ name: "a" }, { name: "b" }, { name: "c" }, { name: "d", partitions }],
    };
    expect(formatEvents([undecodable({ failedAt, partial })]).slice(1)).toEqual([
      "      topics … 1 earlier item",
      "      topics[1]  name=b",
      "      topics[2]  name=c",
      "      topics[3]",
      "        name=d",
      "        partitions[0]  partitionIndex=0 leaderId=1",
      "        partitions[1]",
      "          partitionIndex=1",
      "          ✗ topics[3].partitions[1].leaderId: expected int32 (4 bytes), found 2 bytes",
      "      at body offset 4 (frame offset 13), sent by the server",
    ]);
  });

  it("puts the caret after the last captured byte of a truncated frame", () => {
    const failedAt = {
      reason: "truncated",
      path: ["a", 2],
      offset: 7,
      expected: "int32 (4 bytes)",
      found: "0 bytes",
    } as const;
    const truncated = {
      failedAt,
      rawBytes: new Uint8Array(16).fill(0x41),
      range: byteRange(40, 24),
    };
    expect(formatEvents([undecodable(truncated)]).slice(1)).toEqual([
      "      ✗ a[2]: expected int32 (4 bytes), found 0 bytes",
      "      at body offset 7 (frame offset 16), 24 bytes not captured, sent by the server",
      "      0000  41 41 41 41 41 41 41 41  41 41 41 41 41 41 41 41  AAAAAAAAAAAAAAAA",
      "      0010",
      "            ^                                                 ^",
    ]);
  });

  it("dumps only the bytes that the event contains, so redacted bytes stay hidden", () => {
    const rawBytes = new Uint8Array(40).fill(0x2a);
    const failedAt = {
      reason: "truncated",
      path: [],
      offset: 0,
      expected: "a",
      found: "b",
    } as const;
    expect(formatEvents([undecodable({ rawBytes, failedAt })]).slice(3, 5)).toEqual([
      "      0000  2a 2a 2a 2a 2a 2a 2a 2a  2a 2a 2a 2a 2a 2a 2a 2a  ****************",
      "                                        ^^                             ^",
    ]);
    expect(formatEvents([undecodable({ failedAt })]).slice(1)).toEqual([
      "      ✗ expected a, found b",
      "      at body offset 0 (frame offset 9), sent by the server",
    ]);
    expect(formatEvents([undecodable({ rawBytes, failedAt })], { details: "none" }).length).toBe(1);
  });

  it("describes each reason, and dumps the first bytes with details set to all", () => {
    const header = { correlationId: 9, headerVersion: 0 };
    const orphan = {
      header,
      apiKey: undefined,
      apiName: undefined,
      version: undefined,
    } as never as UndecodableEvent;
    const unknown = {
      header: { ...header, guessed: true, clientId: "x" },
      apiKey: 95,
      apiName: undefined,
      version: 2,
    } as never as UndecodableEvent;
    const rawBytes = new Uint8Array(70);
    const lines = formatEvents([
      undecodable({ ...orphan, reason: "orphan", rawBytes }),
      undecodable({ ...unknown, reason: "unknown-api", direction: "request" }),
      undecodable({ reason: "unsupported-version", version: 14 }),
      undecodable({ header: {}, reason: "short-header" }),
      undecodable({ reason: "malformed" }),
    ], { details: "all" });
    expect(lines).toEqual([
      "   5    0.000000  c0 ← unknown API               #9      64 B  1.250 ms  ✗ orphan response: the request was not captured",
      ...["0000", "0010", "0020", "0030"].map((offset) =>
        `      ${offset}  00 00 00 00 00 00 00 00  00 00 00 00 00 00 00 00  ................`
      ),
      "      … 6 more bytes",
      "   5    0.000000  c0 → API 95 v2                 #9      64 B  client x  header version guessed  ✗ unknown API key 95",
      "   5    0.000000  c0 ← Metadata v14              #9      64 B  client etl  1.250 ms  ✗ unsupported version 14",
      "   5    0.000000  c0 ← Metadata v12                      64 B  1.250 ms  ✗ incomplete header",
      "   5    0.000000  c0 ← Metadata v12              #9      64 B  client etl  1.250 ms  ✗ malformed",
    ]);
  });
});

describe("EventFormatter with a log segment", () => {
  const noOp = (id: number, offset: bigint) => metadataRecord("NoOpRecord", {}, { id, offset });
  const noOpBatch = (id: number, offset: bigint): CaptureEvent[] => [
    batch({ id, count: 1, baseOffset: offset, lastOffset: offset }),
    noOp(id + 1, offset),
  ];

  it("collapses consecutive NoOpRecords into one line", () => {
    const events = [
      ...noOpBatch(1, 0n),
      ...noOpBatch(3, 1n),
      ...noOpBatch(5, 2n),
      batch({ id: 7, baseOffset: 3n, lastOffset: 5n, count: 3, partitionLeaderEpoch: -1 }),
      noOp(8, 3n),
      metadataRecord("TopicRecord", { name: "orders", topicId: "x" }, { id: 9, offset: 4n }),
      noOp(10, 5n),
      ...noOpBatch(11, 6n),
    ];
    const formatter = new EventFormatter({ findShape: () => undefined });
    expect(events.map((event) => formatter.format(event).length)).toEqual(
      [0, 0, 0, 0, 0, 0, 0, 0, 3, 0, 0, 0],
    );
    expect(formatEvents([...events, connectionEvent({ id: 20 })])).toEqual([
      "   2  NoOp × 4 (offsets 0-3)",
      "   7  offsets 3-5  3 records, 100 bytes, 2023-11-14T22:13:20.000Z",
      "   9    #4  TopicRecord v0  name=orders topicId=x",
      "  10  NoOp × 2 (offsets 5-6)",
      "  20    0.000000  c0   10.0.0.1:40000 → 10.0.0.2:9092  opened",
    ]);
    expect(formatEvents(noOpBatch(1, 7n))).toEqual(["   2  NoOp (offset 7)"]);
  });

  it("prints a batch that was not opened or has issues", () => {
    const zstd = batch({ codec: "zstd", maxTimestamp: -1n });
    const broken = batch({
      id: 2,
      crcValid: false,
      issues: [{ ...issue, path: ["crc"], what: "wrong" }] as never,
    });
    expect(formatEvents([zstd, ...noOpBatch(3, 0n), broken])).toEqual([
      "   1  offsets 0-1  2 records, 100 bytes, zstd, leader epoch 1, no timestamp",
      "   4  NoOp (offset 0)",
      "   2  offsets 0-1  2 records, 100 bytes, leader epoch 1, 2023-11-14T22:13:20.000Z, ✗ CRC mismatch",
      "      ! crc: wrong",
    ]);
  });

  it("prints batch attributes and control, coordinator and application records", () => {
    const controlBatch = batch({
      baseOffset: 4n,
      lastOffset: 4n,
      count: null,
      magic: 1,
      isControl: true,
      isTransactional: true,
      producerId: 7n,
      producerEpoch: 2,
      size: 1_234,
    });
    const control = {
      type: 1,
      name: "COMMIT",
      message: "EndTxnMarker",
      version: 0,
      data: { coordinatorEpoch: 3 },
    } as const;
    const offsets = {
      type: 1,
      name: "OffsetCommit",
      key: { group: "g", partition: 0 },
      version: 4,
    };
    const headers = [{ key: "trace", value: "«2 bytes»" }, { key: "empty", value: null }];
    expect(formatEvents([
      controlBatch,
      record({ control }),
      record({ coordinator: { ...offsets, value: { offset: 126n } } as CoordinatorRecord }),
      record({ coordinator: { ...offsets, value: null, version: null } as CoordinatorRecord }),
      record({ metadata: { type: 99, version: 0, body: Uint8Array.of(1, 2, 255) } }),
      record({ key: "«5 bytes»", value: null, headers }),
      record({
        key: new TextEncoder().encode("key 1"),
        value: Uint8Array.of(255),
        issues: [issue] as never,
      }),
    ])).toEqual([
      "   1  offsets up to 4  legacy message set, 1,234 bytes, magic 1, control, transactional, producer 7 epoch 2, leader epoch 1, 2023-11-14T22:13:20.000Z",
      "   2    #0  COMMIT  coordinatorEpoch=3",
      "   2    #0  OffsetCommit v4  group=g partition=0 →  offset=126",
      "   2    #0  OffsetCommit  group=g partition=0 deleted",
      "   2    #0  type 99 v0  0102ff",
      "   2    #0  key=«5 bytes» value=null headers: trace=«2 bytes» empty=null",
      `   2    #0  key="key 1" value=0xff`,
      "        ! topics[0].tag 1: tag 1 is not valid at version 12",
    ]);
  });

  it("shortens a long record, or wraps it with details set to all", () => {
    const long = metadataRecord("RegisterBrokerRecord", {
      host: "h".repeat(24),
      rack: "r".repeat(30),
      end: [{ port: 1 }],
    });
    expect(formatEvents([long], { width: 70 })).toEqual([
      "   2    #0  RegisterBrokerRecord v0  end=[{port=1}] …",
    ]);
    expect(formatEvents([long], { width: 70, details: "all" })).toEqual([
      "   2    #0  RegisterBrokerRecord v0",
      `        host=${"h".repeat(24)}`,
      `          rack=${"r".repeat(30)}`,
      "        end[0]  port=1",
    ]);
  });
});

describe("EventFormatter output", () => {
  it("escapes control characters in every string of every event", () => {
    const issues = [{ ...issue, path: [HOSTILE], what: HOSTILE }] as never;
    const failedAt = {
      reason: "corrupt",
      path: [HOSTILE],
      offset: 0,
      expected: HOSTILE,
      found: HOSTILE,
    } as const;
    const header = { ...metadataRequest.header, clientId: HOSTILE };
    const data = { [HOSTILE]: HOSTILE, list: [HOSTILE], structs: [{ [HOSTILE]: 1 }] };
    const end = { address: HOSTILE, port: 1 };
    const events: CaptureEvent[] = [
      connectionEvent({ client: end, server: end, detail: HOSTILE, advice: HOSTILE }),
      request(data, { header, issues, apiName: HOSTILE, topicNames: { [HOSTILE]: HOSTILE } }),
      undecodable({ header, failedAt, partial: data, apiName: HOSTILE }),
      sasl({ mechanism: HOSTILE, bytes: HOSTILE }),
      { kind: "warning", id: 1, code: HOSTILE, text: HOSTILE, count: 1 },
      batch({ issues }),
      metadataRecord(HOSTILE, data),
      record({ key: HOSTILE, value: HOSTILE, headers: [{ key: HOSTILE, value: HOSTILE }], issues }),
    ];
    for (const details of ["errors", "all"] as const) {
      const lines = formatEvents(events, { details });
      expect(lines.filter((line) => /[\p{Cc}\p{Cf}\p{Cs}\u2028]/u.test(line))).toEqual([]);
      expect(lines.join("\n")).toContain("\\u202e");
    }
  });

  it("leaves out a field that does not fit, unless it is a key field", () => {
    const name = { clientSoftwareName: "apache-kafka-java", nodeId: -1 };
    const number = { transactionTimeoutMs: 2_147_483_647, producerId: 7n };
    expect(
      formatEvents([request(name), request(number)], { width: 104 }).map((line) => line.slice(75)),
    )
      .toEqual(["clientSoftwareName=apache-kafka-java …", "producerId=7 …"]);
  });

  it("stays within the configured width without key fields", () => {
    const message = {
      one: "x".repeat(9),
      three: [1, 2],
      four: "y".repeat(7),
      five: 5,
    };
    for (let width = 90; width < 140; width++) {
      for (const details of ["none", "all"] as const) {
        const lines = formatEvents([response(message)], { width, details });
        expect(lines.filter((line) => line.length > width)).toEqual([]);
      }
    }
  });

  it("stays short for a message with thousands of elements", () => {
    const partitions = Array.from(
      { length: 300 },
      (_, i) => ({ partitionIndex: i, leaderId: i, isrNodes: [i, i, i] }),
    );
    const topics = Array.from({ length: 300 }, (_, i) => ({ name: `t${i}`, partitions }));
    const text = "x".repeat(100_000);
    const lines = formatEvents([response({ topics, text, texts: [text, text] })], {
      details: "all",
    });
    expect(lines.length).toBeLessThan(12);
    expect(lines[0]).toMatch(
      / ms {2}t0 \(leaders=\[0,1,2,3,4,5 … 294 more\]\), t1 .* … 298 more …$/,
    );
    expect(lines.slice(1).filter((line) => line.length > 120)).toEqual([]);
  });
});

/** Returns a Metadata v12 response whose fifth broker has a null host. */
function malformedMetadata(): Required<
  Pick<UndecodableEvent, "partial" | "rawBytes" | "failedAt">
> {
  const brokers = [0, 1, 2, 3, 4].map((nodeId) => ({
    nodeId,
    host: `broker-${nodeId}`,
    port: 9_092,
  }));
  const body = encodeMetadataResponse({ throttleTimeMs: 7, brokers, topics: [] }, 12);
  body[85] = 0;
  const rawBytes = new Uint8Array(9 + body.length);
  rawBytes.set([0, 0, 0, 5 + body.length, 0, 0, 0, 9, 0]);
  rawBytes.set(body, 9);
  const partial = { throttleTimeMs: 7, brokers: [...brokers.slice(0, 4), { nodeId: 4 }] };
  return { partial, rawBytes, failedAt: captureFailure(() => decodeMetadataResponse(body, 12)) };
}

function captureFailure(decode: () => unknown) {
  try {
    decode();
  } catch (error) {
    const { reason, path, offset, expected, found } = error as DecodeError;
    return { reason, path, offset, expected, found };
  }
  throw new Error("Expected a DecodeError, but decoding succeeded");
}

const HOSTILE = "a\u001b[2J\u009b\u202e\u200b\r\n\ud800b";

/** The synthetic messages do not match the real schemas, so shapes are off by default. */
function formatEvents(
  events: readonly CaptureEvent[],
  options: EventFormatterOptions = {},
): string[] {
  const formatter = new EventFormatter({ findShape: () => undefined, width: 120, ...options });
  return [...events.flatMap((event) => formatter.format(event)), ...formatter.flush()];
}
