// Tests the inspector's worker without a browser.

import { readFileSync } from "node:fs";
import { gunzipSync, gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import type { CaptureSummary } from "kafka-wire/analysis";
import { ApiKey, ConfigRecordCodec, ErrorCode } from "kafka-wire/messages";
import {
  encodeBatch,
  encodeMetadataRecord,
  encodePlainBatch,
} from "../../../codec/protocol/records/mod.ts";
import { createPayloadView } from "../../../codec/tools/inspector/page/payload.ts";
import {
  ALL_EVENTS,
  type Chart,
  type EventDetails,
  type EventRow,
  type MemberLine,
  type MemberMark,
  type Period,
  type Progress,
  type Query,
  type ReadOptions,
  type Timeline,
} from "../../../codec/tools/inspector/protocol.ts";
import { Session } from "../../../codec/tools/inspector/worker/session.ts";
import { Consumer } from "../../analysis/diagnosis/consumer.ts";
import { Scenario } from "../../analysis/diagnosis/scenario.ts";
import { eventually } from "../../support/eventually.ts";
import { concat, utf8 } from "../../support/bytes.ts";
import { conversation, pcapFile } from "../../support/capture_writer.ts";
import { request, response } from "../cli/frames.ts";
import { metadataLog, registerBroker } from "../cli/pod_fixtures.ts";
import { runCli, splitLines } from "../cli/run_cli.ts";
import {
  createErrorCapture,
  createProduceRequest,
  createRecordCapture,
  ORDER_JSON,
} from "./record_capture.ts";

// The build defines this constant.
Object.assign(globalThis, { FIELD_DOCS: {} });

const OPTIONS: ReadOptions = {
  redact: true,
  showRecords: false,
  ports: [],
  decode: "all",
};

async function openSession(bytes: Uint8Array, options?: Partial<ReadOptions>): Promise<Session> {
  const session = new Session({ ...OPTIONS, ...options }, () => {});
  await session.read(new Blob([new Uint8Array(bytes)]));
  return session;
}

function readCapture(name: string): Uint8Array {
  const bytes = readFileSync(`test/fixtures/captures/${name}`);
  return name.endsWith(".gz") ? gunzipSync(bytes) : bytes;
}

function createCapture(requests: Uint8Array[], responses: Uint8Array[]): Uint8Array {
  return pcapFile(conversation({ requests, responses }));
}

/** Returns the event number and time of each line that the CLI prints for a filter. */
async function listCliEvents(bytes: Uint8Array, filter: string) {
  const { out } = await runCli(["decode", "in", "--filter", filter], { in: bytes });
  return splitLines(out).map((line) => {
    const [id, seconds] = line.trim().split(/\s+/).map(Number);
    return { id: id!, seconds: seconds! };
  });
}

/** Returns all rows that match a query. */
function listRows(session: Session, query: Partial<Query> = {}): EventRow[] {
  session.setQuery({ ...ALL_EVENTS, ...query });
  return session.getRows(0, 10_000);
}

describe("A capture with connections that cannot be decrypted", () => {
  const NOTE = "The result may be incomplete. 4 TLS connections could not be decrypted.";

  it("has a note in its reports, and above a list that hides those connections", async () => {
    const encrypted = readCapture("broker-4.4/tls.pcap").subarray(24); // Without the file's header.
    let notice: readonly string[] | undefined;
    const session = new Session(OPTIONS, (progress) => notice = progress.emptyNotice);
    await session.read(new Blob([concat(readCapture("broker-4.4/describe.pcap"), encrypted)]));
    expect(notice).toEqual([]);
    for (const query of [{ filter: "Produce" }, { filter: "payroll" }, { isErrorsOnly: true }]) {
      listRows(session, query);
      expect(notice).toContain(NOTE);
    }
    expect(session.getSummary()).toContain(NOTE);
    expect(await session.getPods()).toContain(NOTE);
  });
});

/** Opens a file or a text, applies a query, and returns what the page is told. */
async function show(
  source: Uint8Array | string,
  query: Partial<Query> = {},
  options: Partial<ReadOptions> = {},
) {
  let progress: Progress | undefined;
  const session = new Session({ ...OPTIONS, ...options }, (latest) => progress = latest);
  await session.read(typeof source === "string" ? source : new Blob([new Uint8Array(source)]));
  const rows = listRows(session, query);
  return { session, rows, error: progress!.error, notice: progress!.emptyNotice!.join(" ") };
}

const SEGMENT = readCapture("logs/orders-none-0/00000000000000000000.log");

describe("A file of the wrong kind", () => {
  const capture = readCapture("broker-4.4/codecs.pcap");
  const createTar = (magic: string) => {
    const header = new Uint8Array(512);
    header.set(utf8("kafka.pcap"));
    header.set(utf8(magic), 257);
    return concat(header, capture);
  };
  const log = utf8("2026-10-01 12:00:01,123 WARN Connection to node 1 failed, retrying\n");
  const CASES = [
    ["a POSIX tar", createTar("ustar\x0000"), "a tar archive. Unpack it"],
    ["a gzipped GNU tar", gzipSync(createTar("ustar  \0")), "a tar archive. Unpack it"],
    ["a ZIP", concat(utf8("PK\x03\x04"), capture), "a ZIP archive. Unpack it"],
    ["a client's log", log, "The text is no capture"],
  ] as const;
  for (const [kind, bytes, description] of CASES) {
    it(`is named if it is ${kind}, also by the CLI`, async () => {
      expect((await show(bytes)).error).toContain(description);
      for (const command of ["decode", "diagnose"]) {
        expect((await runCli([command, "in"], { in: bytes })).err).toContain(description);
      }
    });
  }
});

describe("A file in a partition's directory", () => {
  async function open(name: string, bytes: Uint8Array, options: Partial<ReadOptions> = {}) {
    let progress: Progress | undefined;
    const session = new Session({ ...OPTIONS, ...options }, (latest) => progress = latest);
    await session.read(new File([new Uint8Array(bytes)], name));
    return { session, rows: listRows(session), error: progress!.error };
  }

  for (const [extension, what] of [["timeindex", "time index"], ["snapshot", "producer state"]]) {
    it(`is refused if it is a .${extension}`, async () => {
      const entry = Uint8Array.of(0, 0, 1, 0x99, 0x10, 0x20, 0x30, 0x40, 0, 0, 0, 9);
      const { rows, error } = await open(`00000000000000000000.${extension}`, entry);
      expect([rows, error]).toEqual([[], expect.stringContaining(`It is a ${what}`)]);
    });
  }

  for (
    const [name, options] of [
      ["00000000000000000000.log", {}],
      ["copy", { topic: "application" }],
    ] as const
  ) {
    it(`is a segment despite a destroyed start, as ${name} with ${JSON.stringify(options)}`, async () => {
      const intact = await open(name, SEGMENT, options);
      const damaged = concat(new Uint8Array(5_000).fill(0xff), SEGMENT);
      const { session, rows, error } = await open(name, damaged, options);
      expect([error, rows[0]!.kind, rows.length])
        .toEqual([undefined, "warning", intact.rows.length + 1]);
      expect((await session.selectEvent(rows[1]!.id)).fileOffset).toBe(5_000);
    });
  }

  it("is still a capture if a topic is chosen for log segments", async () => {
    const capture = readCapture("broker-4.4/describe.pcap");
    expect((await open("a", capture, { topic: "application" })).rows)
      .toEqual((await open("a", capture)).rows);
  });

  it("has the details of a batch that would not be recognised alone", async () => {
    const batch = await encodeBatch({ records: [{ value: utf8("a"), timestamp: 0n }] });
    const { session, rows } = await open(
      "a",
      concat(batch, batch.slice().fill(0x7f, 0, 1).fill(0xff, 65, 66)),
    );
    expect((await session.selectEvent(rows.at(-1)!.id)).fileOffset).toBe(batch.length);
  });
});

describe("Pasted bytes with a mistake", () => {
  it("get an error that starts with the problem, and blames no byte, if nothing fits", async () => {
    const { error } = await show("fe dc ba 98 76 54 32 10 fe dc ba 98");
    expect(error).toMatch(/^No Kafka message fits .* The text was read as hexadecimal$/);
  });

  it("have each error once, and that of a header at its byte", async () => {
    const { session } = await show("0000000f 0003 000c 00000007 0004 73686f70");
    const { notices, initialField } = await session.selectEvent(2);
    expect(notices.filter(({ severity }) => severity === "error")).toMatchObject([
      { text: expect.stringContaining("the size prefix is 15"), offset: undefined },
      { text: expect.stringContaining("the header's taggedFields"), offset: 18 },
    ]);
    expect(initialField?.range.start).toBe(18);
  });
});

describe("A list that hides events", () => {
  it("says that a filter does not search record contents, as the CLI does", async () => {
    const hint = "It does not search the keys, values or headers of records.";
    const { notice } = await show(SEGMENT, { filter: "order-1" }, { showRecords: true });
    expect(notice).toContain(hint);
    const args = ["decode", "in", "--show-records", "--filter", "key==7"];
    expect((await runCli(args, { in: SEGMENT })).err).toContain(hint);
  });

  it("counts the routine error codes that Errors only leaves out", async () => {
    const { rows, notice } = await show(createErrorCapture(), { isErrorsOnly: true });
    expect(rows).toHaveLength(2);
    expect(notice).toContain("This list leaves out 1 response with error codes");
    expect((await show(createErrorCapture(), { filter: "error" })).notice).toBe("");
  });

  it("has the cut of a segment as a failure, but not that of a capture", async () => {
    const { rows } = await show(SEGMENT.subarray(0, -20), { isErrorsOnly: true });
    expect(rows).toMatchObject([{ notes: expect.stringContaining("incomplete batch") }]);
    const capture = await show((await createRecordCapture()).subarray(0, -20), {
      isErrorsOnly: true,
    });
    expect(capture.rows.filter(({ kind }) => kind === "warning")).toEqual([]);
    expect(capture.notice).toContain("truncated or corrupt");
  });
});

describe("The selected event", () => {
  it("is the last one chosen, even if an earlier one takes longer to decode", async () => {
    const session = await openSession(await createRecordCapture());
    await Promise.all([session.selectEvent(2), session.selectEvent(1)]);
    expect(session.getBytes(0, 1)).toEqual([]); // Event 1 opens the connection, and has no bytes.
  });
});

describe("A topic that messages identify by its ID", () => {
  const topicId = "be2iomf1TyiKH1V2TFv_UA";

  /** Opens a capture of a rejected Produce, followed by a Metadata response with these topics. */
  function openProduce(topics: { topicId: string; name: string }[]): Promise<Session> {
    const partitionResponses = [{ index: 0, errorCode: ErrorCode.TOPIC_AUTHORIZATION_FAILED }];
    const topicData = [{ topicId, partitionData: [{ index: 0, records: null }] }];
    return openSession(createCapture(
      [
        request(ApiKey.Produce, 13, 1, { acks: -1, topicData }),
        request(ApiKey.Metadata, 12, 2, { topics: null }),
      ],
      [
        response(ApiKey.Produce, 13, 1, { responses: [{ topicId, partitionResponses }] }),
        response(ApiKey.Metadata, 12, 2, { topics }),
      ],
    ));
  }

  async function findTopicIdValue(session: Session, id: number): Promise<string | undefined> {
    const nodes = [...(await session.selectEvent(id)).roots];
    for (const node of nodes) {
      if (node.label === "topicId") return node.value;
      nodes.push(...session.getChildren(node.id));
    }
  }

  const CASES = [
    ["has the name from a later message", [{ topicId, name: "payments" }], "payments"],
    ["is marked as an ID if no message has its name", [], `ID:${topicId}`],
  ] as const;
  for (const [behaviour, topics, label] of CASES) {
    it(behaviour, async () => {
      const session = await openProduce([...topics]);
      const rows = listRows(session, { filter: `produce "${label}"` });
      expect(rows.map(({ notes }) => notes.split(" ").includes(`${label}-0`)))
        .toEqual([true, true]);
      expect(await findTopicIdValue(session, rows[0]!.id))
        .toBe(topics.length > 0 ? `${topicId} (payments)` : topicId);
      expect(session.getSummary().filter((line) => line.startsWith(label))).toHaveLength(1);

      const [series] = session.getTimeline(null, "topic").charts[0]!.series;
      expect(series!.name).toBe(label);
      for (const filter of [series!.filter, `topic=="${topicId}"`]) {
        session.setQuery({ ...ALL_EVENTS, filter: `Produce && ${filter}` });
        await eventually(() => expect(session.getRows(0, 10)).toEqual(rows));
      }
    });
  }

  it("has the name that the diagnosis infers from commits, which its field says", async () => {
    const session = await openSession(readCapture("incidents/wrong-serializer.pcap.gz"));
    const { event, topic } = session.getFindings().findings[0]!.record!;
    expect(listRows(session, { filter: `id==${event}` })[0]!.notes).toContain(`${topic}-`);
    expect(await findTopicIdValue(session, event)).toContain(`(${topic}, inferred)`);
    expect(session.getRecord(0).description).toContain(`${topic}-`);
  });
});

describe("The wait of a request", () => {
  it("lasts until its connection closes if there is no response", async () => {
    const bytes = readCapture("incidents/frozen-broker.pcap.gz");
    const { out } = await runCli(["decode", "in", "--filter", "connection==3"], { in: bytes });
    const rows = listRows(await openSession(bytes), { filter: "connection==3 && request" })
      .filter(({ latency }) => latency === "no response");
    expect(out).toContain(`closed by the client (×${rows.length})`);
    expect(rows[0]).toMatchObject({ latency: "no response", severity: "retriable" });
  });

  it("does not exist for Produce with acks=0", async () => {
    const requests = [1, 2, 3].map((id) => createProduceRequest(id, 0, null));
    const rows = listRows(await openSession(createCapture(requests, [])), { filter: "Produce" });
    expect(rows.map(({ latency }) => latency)).toEqual(["", "", ""]);
  });

  it("ends without an error when a later request has a response", async () => {
    const requests = [1, 2].map((id) => request(ApiKey.Heartbeat, 4, id, {}));
    const responses = [concat(), response(ApiKey.Heartbeat, 4, 2, {})];
    const session = await openSession(createCapture(requests, responses));
    const [first, second] = listRows(session, { filter: "Heartbeat" });
    expect(first).toMatchObject({ severity: "normal", latency: "no response" });
    expect(second!.latency).toBe("");
  });
});

describe("A query", () => {
  const bytes = readCapture("incidents/leader-killed.pcap.gz");

  for (
    const [filter, expression] of [
      ["CHECKOUT apiversions 24102", "client==checkout && ApiVersions && port==24102"],
      ['"broker 2" refused', "refused && port==24112"],
      ['"no response" orders', "id==54"],
      ["refused", "refused"],
    ] as const
  ) {
    it(`searches the rows for ${filter}`, async () => {
      const expected = (await listCliEvents(bytes, expression)).map(({ id }) => id);
      expect(listRows(await openSession(bytes), { filter }).map(({ id }) => id)).toEqual(expected);
    });
  }

  it("does not count the negotiation of versions as an error", async () => {
    const errorCode = ErrorCode.UNSUPPORTED_VERSION;
    const session = await openSession(createCapture(
      [request(ApiKey.ApiVersions, 4, 1, {})],
      [response(ApiKey.ApiVersions, 0, 1, { errorCode })],
    ));
    expect(listRows(session, { filter: "response" })).toMatchObject([{ severity: "routine" }]);
    expect(listRows(session, { isErrorsOnly: true })).toEqual([]);
  });

  it("rejects an invalid expression instead of searching for it", async () => {
    const session = await openSession(bytes);
    expect(() => listRows(session, { filter: "apo==Fetch" })).toThrow("unknown field");
    expect(listRows(session, { filter: '"acks=-1 orders-2"' })).not.toEqual([]);
  });

  it("evaluates a filter again after it was cancelled", async () => {
    const filter = "topic==orders";
    const phases: string[] = [];
    let onDone = () => {};
    const session = new Session(OPTIONS, ({ phase }) => {
      if (phase !== phases.at(-1)) phases.push(phase);
      if (phase === "done") onDone();
    });
    await session.read(new Blob([new Uint8Array(bytes)]));
    listRows(session, { filter });
    session.cancel();
    listRows(session, { filter });
    await new Promise<void>((resolve) => onDone = resolve);
    expect(phases).toEqual(["reading", "done", "filtering", "done", "filtering", "done"]);
    const expected = await listCliEvents(bytes, filter);
    expect(listRows(session, { filter }).map(({ id }) => id)).toEqual(expected.map(({ id }) => id));
  });

  it("changes its period without reading the file again", async () => {
    const filter = "topic==orders";
    let onDone = () => {};
    const session = new Session(OPTIONS, ({ phase }) => phase === "done" && onDone());
    await session.read(new Blob([new Uint8Array(bytes)]));
    listRows(session, { filter, period: { from: 1, to: 2 } });
    await new Promise<void>((resolve) => onDone = resolve);
    const rows = listRows(session, { filter, period: { from: 3, to: 5 } });
    const expected = await listCliEvents(bytes, `${filter} && time>=3 && time<=5`);
    expect(rows.map(({ id }) => id)).toEqual(expected.map(({ id }) => id));
  });
});

describe("The timeline", () => {
  /** Returns the total of each series, or for latency its maximum. */
  function sumUp(
    { boundaries, charts }: Timeline,
    metric: Chart["metric"],
  ): Record<string, number> {
    const { series, values } = charts.find((chart) => chart.metric === metric)!;
    const add = (total: number, value: number | null, i: number) =>
      metric === "latency"
        ? Math.max(total, value ?? 0)
        : total + (value ?? 0) * (metric === "requests" ? boundaries[i + 1]! - boundaries[i]! : 1);
    return Object.fromEntries(
      series.map(({ name }, i) => [name, Math.round(values[i]!.reduce<number>(add, 0))]),
    );
  }

  it("shows a record count as unknown if the batch is not opened", async () => {
    const session = await openSession(readCapture("unusual/legacy-compressed.pcap"));
    expect(session.getSummary().join("\n")).toMatch(/ unknown /);
  });

  it("tells the listeners of one broker apart", async () => {
    const scenario = new Scenario();
    for (const address of ["10.0.0.1:9092", "10.0.0.1:9094"]) {
      scenario.connect(0, address).metadata(1, { brokers: { 1: address } });
    }
    const { charts } = (await openSession(scenario.toFile())).getTimeline(null, "broker");
    expect(charts[0]!.series.map(({ name }) => name))
      .toEqual(["broker 1 at 10.0.0.1:9092", "broker 1 at 10.0.0.1:9094"]);
  });

  it("lists the brokers with a node ID before those with only an address", async () => {
    const scenario = new Scenario();
    scenario.bootstrap();
    scenario.connect(1, "10.0.0.9:9092").ping(2, 0.001);
    const { charts } = (await openSession(scenario.toFile())).getTimeline(null, "broker");
    expect(charts[0]!.series.map(({ name }) => name)).toEqual(["broker 1", "10.0.0.9:9092"]);
  });

  it("has the numbers of the CLI's summary, and the errors of the list", async () => {
    const bytes = readCapture("incidents/leader-killed.pcap.gz");
    const { out } = await runCli(["decode", "in", "--summary", "--ndjson"], { in: bytes });
    const { brokers }: CaptureSummary = JSON.parse(out);
    const session = await openSession(bytes);
    const timeline = session.getTimeline(null, "broker");
    const errors = listRows(session, { isErrorsOnly: true });
    for (const { nodeId, requests, latencyMs } of brokers) {
      const name = `broker ${nodeId}`;
      expect((["requests", "latency", "errors"] as const).map((m) => sumUp(timeline, m)[name]))
        .toEqual([
          requests,
          Math.round(latencyMs!.max),
          errors.filter(({ broker }) => broker === name).length,
        ]);
    }
    const zoomed = session.getTimeline({ from: 2, to: 3.5 }, "api");
    const produced = await listCliEvents(bytes, "Produce && request && time>=2 && time<=3.5");
    expect(sumUp(zoomed, "requests")).toMatchObject({ Produce: produced.length, ApiVersions: 0 });
  });

  it("shows the lag of each consumer or topic over time, however long the capture is", async () => {
    // The high watermark rises by one with each response, and the consumer stays at offset 0.
    const ids = Array.from({ length: 3_000 }, (_, i) => i + 1);
    const topics = [{ topic: "t", partitions: [{ fetchOffset: 0n }] }];
    const responses = ids.map((id) => {
      const partitions = [{ highWatermark: BigInt(id), lastStableOffset: 0n }];
      return response(ApiKey.Fetch, 12, id, { responses: [{ topic: "t", partitions }] });
    });
    const requests = ids.map((id) => request(ApiKey.Fetch, 12, id, { replicaId: -1, topics }));
    const packets = conversation({ requests, responses })
      .map((packet, i) => ({ ...packet, t: { seconds: i, nanoseconds: 0 } }));
    const session = await openSession(pcapFile(packets));
    const { boundaries, charts } = session.getTimeline(null, "broker");
    const { series, values: [lags] } = charts.find(({ metric }) => metric === "lag")!;
    expect(series).toEqual([{ name: "client test", filter: 'client=="test"' }]);
    expect(lags!.at(-1)).toBe(3_000);
    const errors = lags!.map((lag, i) =>
      Math.abs(lag! - 3_000 * boundaries[i + 1]! / boundaries.at(-1)!)
    );
    expect(Math.max(...errors)).toBeLessThan(30);
    expect(session.getTimeline(null, "topic").charts[0]!.series[0]!.name).toBe("topic t");
  });

  async function findChart(scenario: Scenario, metric: Chart["metric"]) {
    const { charts } = (await openSession(scenario.toFile())).getTimeline(null, "broker");
    return charts.find((chart) => chart.metric === metric)?.values[0]?.filter((v) => v !== null);
  }

  for (
    const [outcome, end, errors] of [
      ["is in flight when the capture ends", 1.1, undefined],
      ["is long overdue when the capture ends", 7, [1]],
      ["is in flight when its connection is closed", "close", [1]],
    ] as const
  ) {
    it(`shows ${errors ? "an" : "no"} error for a request that ${outcome}`, async () => {
      const scenario = new Scenario();
      const link = scenario.bootstrap().produce(1, { latency: Infinity });
      if (end === "close") link.close(1.1, "server");
      else scenario.lastUntil(end);
      expect(await findChart(scenario, "errors")).toEqual(errors);
    });
  }

  it("starts a lag only once the partition with most of it has been seen", async () => {
    const scenario = new Scenario().lastUntil(10);
    new Consumer(scenario).fetchOffset(0.5, 5).fetch(1, 5, 5)
      .fetchOffset(4, 100, { partition: 1 }).fetch(5, 100, 110, { partition: 1, end: 400 });
    expect(new Set(await findChart(scenario, "lag"))).toEqual(new Set([300]));
  });

  it("starts a lag only at the first commit, if the consumer has fetched far ahead", async () => {
    const scenario = new Scenario().lastUntil(10);
    new Consumer(scenario).fetch(1, 400, 400).commit(5, 100);
    expect(new Set(await findChart(scenario, "lag"))).toEqual(new Set([300]));
  });

  it("keeps the earlier lag if a partition adds little to it, or a consumer seeks", async () => {
    const group = new Scenario().lastUntil(10);
    new Consumer(group).fetchOffset(0.5, 100).fetch(1, 100, 110, { end: 400 })
      .fetchOffset(4, 0, { partition: 1 }).fetch(5, 0, 5, { partition: 1 });
    expect(new Set(await findChart(group, "lag"))).toEqual(new Set([300, 305]));
    const tool = new Scenario().lastUntil(10);
    new Consumer(tool).fetch(1, 400, 400).fetch(5, 100, 100, { end: 400 });
    expect(new Set(await findChart(tool, "lag"))).toEqual(new Set([0, 300]));
  });

  it("counts an error only for its topic, and combines the topics that have no colour", async () => {
    const topics = [..."abcdefghij"].map((name) => ({
      name,
      errorCode: name === "j" ? ErrorCode.TOPIC_AUTHORIZATION_FAILED : 0,
    }));
    const session = await openSession(createCapture(
      [request(ApiKey.Metadata, 12, 1, { topics: topics.map(({ name }) => ({ name })) })],
      [response(ApiKey.Metadata, 12, 1, { topics })],
    ));
    const timeline = session.getTimeline(null, "topic");
    expect(sumUp(timeline, "errors")).toEqual({
      a: 0,
      b: 0,
      c: 0,
      d: 0,
      e: 0,
      f: 0,
      j: 1,
      other: 0,
    });
    expect(sumUp(timeline, "requests")).toMatchObject({ a: 1, other: 1 });
  });
});

describe("The members of a group in the timeline", () => {
  async function readMembers(name: string, period: Period | null = null) {
    const session = await openSession(readCapture(`incidents/${name}`));
    return session.getTimeline(period, "broker").members;
  }
  const select = ({ marks }: MemberLine, type: MemberMark["type"]) =>
    marks.filter((mark) => mark.type === type);

  it("show how long a member sent no heartbeat before each removal", async () => {
    const members = await readMembers("slow-handler.pcapng.gz");
    expect(members.map(({ name }) => name)).toEqual([
      "emailers: email-worker on 127.0.0.1, session timeout 6 s",
    ]);
    expect(select(members[0]!, "silence").map(({ from, to }) => (to - from).toFixed(1)))
      .toEqual(["9.5", "8.3", "8.2"]);
    expect(select(members[0]!, "removed")).toHaveLength(3);
    const [zoomed] = await readMembers("slow-handler.pcapng.gz", { from: 14, to: 15 });
    expect(zoomed!.marks.map(({ type }) => type)).toEqual(["member", "silence"]);
  });

  it("have the silence that the finding states", async () => {
    const session = await openSession(readCapture("incidents/slow-handler.pcapng.gz"));
    const { from, to } = select(session.getTimeline(null, "broker").members[0]!, "silence")[0]!;
    expect(session.getFindings().findings[0]!.detail).toContain(`${(to - from).toFixed(1)} s`);
  });

  it("do not count the wait for a rebalance as silence", async () => {
    const members = await readMembers("blocked-rebalance.pcap.gz");
    const waits = members.flatMap((line) => select(line, "joining")).map(({ from, to }) =>
      to - from
    );
    expect(Math.max(...waits)).toBeGreaterThan(10);
    expect(members.flatMap((line) => select(line, "silence"))).toEqual([]);
  });

  it("have the heartbeats of both group protocols, and no silence in a healthy group", async () => {
    for (const protocol of ["classic", "kip-848"]) {
      const members = await readMembers(`healthy-scaling-${protocol}.pcap.gz`);
      expect(members.length).toBeGreaterThan(1);
      expect(members.filter((line) => select(line, "heartbeat").length === 0)).toEqual([]);
      expect(members.flatMap((line) => select(line, "silence"))).toEqual([]);
    }
  });
});

describe("Sorting by latency", () => {
  it("applies to a filtered event list, and finds the position of an event", async () => {
    const session = await openSession(readCapture("incidents/frozen-broker.pcap.gz"));
    const filter = "connection==3 && response";
    const rows = listRows(session, { filter, isSlowestFirst: true });
    const latencies = rows.map(({ latency }) => Number.parseFloat(latency));
    expect(latencies[0]).toBe(6926.778);
    expect(latencies).toEqual(latencies.toSorted((a, b) => b - a));
    expect(session.findPosition(rows[5]!.id)).toBe(5);
    expect(listRows(session, { filter })).toEqual(rows.toSorted((a, b) => a.id - b.id));
  });
});

describe("The field tree", () => {
  const findInitialNode = ({ initialField, roots }: EventDetails) =>
    [roots, ...initialField?.ancestors.values() ?? []].flat()
      .find(({ id }) => id === initialField?.nodeId);
  const metadataRequest = request(ApiKey.Metadata, 12, 1, { topics: null });

  it("opens at the first error code, also in a long array", async () => {
    const topics = Array.from({ length: 250 }, (_, i) => ({
      name: `t${i}`,
      errorCode: i < 170 ? ErrorCode.NONE : ErrorCode.TOPIC_AUTHORIZATION_FAILED,
    }));
    const responses = [response(ApiKey.Metadata, 12, 1, { topics })];
    const session = await openSession(createCapture([metadataRequest], responses));
    expect((await session.selectEvent(2)).initialField).toBeUndefined();
    expect(findInitialNode(await session.selectEvent(3)))
      .toMatchObject({ path: "topics[170].errorCode", severity: "error" });
  });

  it("opens at the record that a finding names, even if the frame has only a topic ID", async () => {
    const session = await openSession(readCapture("incidents/wrong-serializer.pcap.gz"));
    const { event, offset } = session.getFindings().findings[0]!.record!;
    expect(findInitialNode(await session.selectEvent(event)))
      .toMatchObject({ type: "record", value: `offset ${offset}` });
  });

  it("opens at the most severe error code", async () => {
    const topics = [ErrorCode.LEADER_NOT_AVAILABLE, ErrorCode.TOPIC_AUTHORIZATION_FAILED]
      .map((errorCode) => ({ name: "t", errorCode }));
    const responses = [response(ApiKey.Metadata, 12, 1, { topics })];
    const session = await openSession(createCapture([metadataRequest], responses));
    expect(findInitialNode(await session.selectEvent(3))!.path).toBe("topics[1].errorCode");
  });

  for (
    const [filter, path] of [
      ["Produce && request", "topicData[0].partitionData[0].records"],
      ["Produce && response", "responses[0].partitionResponses[0].baseOffset"],
      ["Fetch && request && size>130", "topics[0].partitions[0].fetchOffset"],
      ["Fetch && response && size>600", "responses[0].partitions[0].highWatermark"],
    ] as const
  ) {
    it(`opens at a partition for ${filter}`, async () => {
      const session = await openSession(readCapture("broker-4.4/codecs.pcap"));
      const { expanded, initialField } = await session.selectEvent(
        listRows(session, { filter })[0]!.id,
      );
      expect(session.getChildren(initialField!.nodeId!).map((node) => node.path)).toContain(path);
      expect(expanded.flatMap((id) => session.getChildren(id)).map((node) => node.path)).toContain(
        path,
      );
    });
  }

  it("opens where decoding failed, with the last decoded field visible", async () => {
    const topics = [{ name: "t", partitions: [{ replicaNodes: [1] }] }];
    const whole = response(ApiKey.Metadata, 12, 1, { topics });
    for (const missing of [8, 10]) {
      const frame = whole.slice(0, -missing);
      frame[3] = frame.length - 4;
      const session = await openSession(createCapture([metadataRequest], [frame]));
      const details = await session.selectEvent(3);
      const { text, offset } = details.notices[0]!;
      expect(findInitialNode(details)).toMatchObject({ value: text, range: { start: offset } });
      expect([...details.initialField!.ancestors.values()].flat().map(({ path }) => path))
        .toContain("topics[0].partitions[0].replicaNodes");
    }
  });
});

describe("The record viewer", () => {
  it("masks a compressed record until contents are turned on, and then shows all of it", async () => {
    const session = await openSession(await createRecordCapture());
    expect((await session.selectEvent(2)).recordCount).toBe(3);
    expect(session.getRecord(0).maskedAs).toBe("contents");
    expect(session.getRecord(0).parts.map(({ data }) => typeof data))
      .toEqual(["string", "string", "string"]);
    await session.showRecords();
    await session.selectEvent(2);
    const { parts, maskedAs } = session.getRecord(0);
    expect(maskedAs).toBeUndefined();
    expect(parts).toEqual([
      { label: "Key", data: utf8("order-1") },
      { label: "Value", data: utf8(ORDER_JSON) },
      { label: "Header trace-id", data: utf8("abc") },
    ]);
  });

  it("keeps the password of a reading masked when contents are turned on", async () => {
    const login = request(ApiKey.SaslAuthenticate, 1, 1, { authBytes: utf8("\0a\0hunter2") });
    const session = await openSession(login.subarray(4));
    await session.showRecords();
    await session.selectEvent(listRows(session).find(({ title }) => title.includes("Sasl"))!.id);
    const bytes = session.getBytes(0, login.length).map(({ value }) => value);
    expect(String.fromCharCode(...bytes)).toContain("*".repeat("hunter2".length));
  });

  it("opens at the selected record of a log segment", async () => {
    const log = readCapture("logs/orders-zstd-0/00000000000000000000.log");
    const session = await openSession(log, { showRecords: true });
    const { id, time: offset } = session.getRows(0, 100).filter((row) => row.isNested)[1]!;
    await session.selectEvent(id);
    expect(session.findRecord(null)).toBe(1);
    expect(session.getRecord(1).description).toContain(`offset ${offset} `);
  });

  it("names the offsets of a damaged batch from both sides", async () => {
    const record = { key: null, value: utf8("a"), timestamp: 0n };
    const [first, damaged, last] = await Promise.all(
      [0n, 2n, 4n].map((baseOffset) => encodeBatch({ baseOffset, records: [record, record] })),
    );
    damaged!.fill(0xff, 61); // After the header.
    const session = await openSession(concat(first!, damaged!, last!));
    const records = listRows(session).filter((row) => row.isNested);
    const [before, after] = [records[1]!.id, records[2]!.id];
    const damage = "The records between offsets 1 and 4 cannot be read.";
    const { previous, next } = await session.selectEvent(before);
    expect([previous, next]).toEqual([{}, { record: after, damage }]);
    expect((await session.selectEvent(after)).previous).toEqual({ record: before, damage });
  });

  it("indents JSON without changing its numbers, strings or keys", () => {
    const json = '{"b":9007199254740993,"1":[1.10,{ }],"b" : "\\",{ \\\\"}';
    expect(createPayloadView(utf8(json), true).shown).toBe(
      '{\n  "b": 9007199254740993,\n  "1": [\n    1.10,\n    {}\n  ],\n  "b": "\\",{ \\\\"\n}',
    );
    expect(createPayloadView(utf8(json), false).shown).toBe(json);
  });

  it("escapes invisible characters on the screen but not in the clipboard", () => {
    const view = createPayloadView(utf8("a\u202eb\nc"), true);
    expect([view.shown, view.getClipboardText()]).toEqual(["a\\u202eb\nc", "a\u202eb\nc"]);
  });

  it("shows the schema ID and a hex dump of binary data", () => {
    const view = createPayloadView(Uint8Array.of(0, 0, 0, 0, 7, 0xff), true);
    expect(view.description).toBe("binary, schema ID 7, 6 bytes");
    expect(view.shown).toMatch(/^0000 {2}00 00 00 00 07 ff /);
    expect(view.getClipboardText()).toBe("0000000007ff");
  });

  it("copies the whole of a value that is too long to show", () => {
    const view = createPayloadView(new Uint8Array(2_000_001).fill(0x61), true);
    expect([view.isTruncated, view.getClipboardText().length]).toEqual([true, 2_000_001]);
  });
});

describe("Descriptions", () => {
  it("report what is missing when only headers are decoded", async () => {
    const bytes = readCapture("incidents/leader-killed.pcap.gz");
    const session = await openSession(bytes, { decode: "headers" });
    const notice = expect.stringMatching(/^Only headers were decoded/);
    const { headline, findings } = session.getFindings();
    expect(headline).toEqual(notice);
    expect(findings).toEqual([]);
    expect(session.getSummary()).toContainEqual(notice);
  });

  it("do not present the offset of a produced record as its offset in the log", async () => {
    const session = await openSession(await createRecordCapture());
    const { id } = session.getRows(0, 10).find(({ title }) => title.startsWith("Produce"))!;
    await session.selectEvent(id);
    expect(session.getRecord(1).description).toContain("offset 1 in its batch");
  });
});

describe("a corrupt batch in the inspector", () => {
  it("has its place in the segment and one count, which the summary leaves out", async () => {
    const records = Array.from({ length: 40 }, () => ({ value: utf8("a"), timestamp: 0n }));
    const batches = await Promise.all(
      [0n, 40n, 80n].map((baseOffset) => encodeBatch({ baseOffset, records })),
    );
    batches[1]!.fill(0xff, 70, 71);
    const session = await openSession(concat(...batches));
    const [row] = listRows(session, { isErrorsOnly: true });
    const { notices, roots } = await session.selectEvent(row!.id);
    const problem = expect.stringContaining(`batch at byte ${batches[0]!.length},`);
    expect(notices).toMatchObject([{ text: problem }]);
    expect(session.getChildren(roots[0]!.id).at(-1))
      .toMatchObject({ label: "records", value: problem });
    expect(row!.notes).toMatch(/^40 records; ✗/);
    expect(roots[0]!.value).toBe("offsets 40 to 79, 40 records");
    expect(session.getSummary().slice(0, 2)).toEqual([
      "3 record batches, at least 80 records",
      '1 corrupt record batch (see the filter "malformed")',
    ]);
  });

  it("makes its message an error, which the filter finds", async () => {
    const session = await openSession(readCapture("incidents/corrupt-batch.pcap.gz"));
    const errors = listRows(session, { isErrorsOnly: true })
      .filter(({ title }) => title === "Fetch v18");
    expect(errors.map(({ id }) => id)).toEqual([58, 114, 168]);
    expect(errors[0]!.notes).toContain("✗ corrupt batch in payments-0 at offset 3: wrong checksum");
    session.setQuery({ ...ALL_EVENTS, filter: "malformed" });
    await eventually(() => expect(session.getRows(0, 10)).toEqual(errors));
  });
});

it("The pods report includes a response that is decoded only at the end of the file", async () => {
  const brokers = [{ nodeId: 1, host: "a", port: 9092 }];
  const packets = conversation({
    requests: [1, 2].map((id) => request(ApiKey.Metadata, 12, id, {})),
    responses: [
      response(ApiKey.Metadata, 12, 1, {}),
      response(ApiKey.Metadata, 12, 2, { brokers }),
    ],
    fin: false,
  });
  // The second response waits behind the first, which the capture has lost.
  const first = response(ApiKey.Metadata, 12, 1, {});
  const session = await openSession(
    pcapFile(packets.filter((it) => !Buffer.from(it.data).includes(first))),
  );
  expect((await session.getPods()).join()).toContain("1 broker");
});

describe("The pods report of a damaged metadata log", () => {
  const batches = ["old", "middle", "new"].map((pod, offset) => {
    const batch = metadataLog(registerBroker(1, pod));
    batch[7] = offset; // The checksum does not cover the base offset.
    return batch;
  });
  const log = concat(...batches);
  const readReport = async (bytes: Uint8Array) =>
    (await (await openSession(bytes)).getPods()).join("\n");

  it("says that the last registration is cut off", async () => {
    expect(await readReport(log.subarray(0, -5)))
      .toMatch(/^middle +1 .*may be incomplete.*ends with an incomplete batch/ms);
  });

  it("has what follows a corrupt batch, and the place of that batch", async () => {
    const start = batches[0]!.length;
    for (const at of [start + 16, start + 70]) {
      const report = await readReport(log.slice().fill(0x7f, at, at + 1));
      expect(report).toMatch(/^new +1 .*may be incomplete/ms);
      expect(report).toContain(`batch at byte ${start}`);
    }
  });

  it("names a registration that cannot be decoded", async () => {
    const records = [{ value: Uint8Array.of(1, 0, 1, 0), timestamp: 0n }];
    expect(await readReport(concat(log, await encodeBatch({ baseOffset: 3n, records }))))
      .toMatch(/^new +1 .*record at offset 3 /ms);
  });
});

it("A gzipped file without contents gets a message", async () => {
  expect((await show(gzipSync(""))).error).toMatch(/empty/);
});

describe("The bytes of a log segment with showRecords", () => {
  const config = { resourceType: 4, resourceName: "1", name: "ssl.key.password", value: "hunter2" };
  const toBatch = (...values: Uint8Array[]) =>
    encodePlainBatch({ records: values.map((value) => ({ timestamp: 1n, value })) });
  const readBytes = async (segment: Uint8Array, showRecords: boolean) => {
    const session = await openSession(segment, { showRecords });
    await session.selectEvent(listRows(session).at(-1)!.id);
    const bytes = session.getBytes(0, segment.length);
    const text = String.fromCharCode(...bytes.map(({ value }) => value));
    return { hasValue: text.includes("paid"), isMasked: bytes.at(-1)!.isRedacted };
  };
  const MASKED = { hasValue: false, isMasked: true };

  it("show a batch whose records are shown", async () => {
    const segment = toBatch(utf8("paid"));
    expect(await readBytes(segment, true)).toEqual({ hasValue: true, isMasked: false });
    expect(await readBytes(segment, false)).toEqual(MASKED);
  });

  it("show the key of a tombstone, which is masked without that option", async () => {
    const records = [{ timestamp: 1n, key: utf8("paid"), value: null }];
    const segment = encodePlainBatch({ records });
    expect(await readBytes(segment, true)).toEqual({ hasValue: true, isMasked: false });
    expect(await readBytes(segment, false)).toEqual(MASKED);
  });

  it("mask a batch that has a password, or is corrupt", async () => {
    const secret = encodeMetadataRecord(ConfigRecordCodec, config, 0);
    expect(await readBytes(toBatch(utf8("paid"), secret), true)).toEqual(MASKED);
    expect(await readBytes(toBatch(utf8("paid")).fill(7, 17, 21), true)).toEqual(MASKED);
  });
});

for (
  const [name, what] of Object.entries({
    "00000000000000000000 (1).timeindex": "a time index",
    "copy.index": "an offset index",
    "copy.index.bak": "an offset index",
    "a.txnindex": "an index of aborted transactions",
    "00000000000000000000.index.old": "an offset index",
    "00000000000000000001 (1).snapshot": "a producer state snapshot",
    "broker-1-00000000000000000001.snapshot.bak": "a producer state snapshot",
  })
) {
  it(`${name} is refused by its extension, as by the CLI`, async () => {
    const bytes = new Uint8Array(12).fill(1, 11);
    let error: string | undefined;
    await new Session(OPTIONS, (progress) => error = progress.error).read(new File([bytes], name));
    expect(error).toContain(`It is ${what}.`);
    expect((await runCli(["decode", name], { [name]: bytes })).err).toContain(`it is ${what}.`);
  });
}

for (const name of ["metadata.snapshot", "search.index.log", "00000000000000000000 (1).log"]) {
  it(`A segment called ${name} is read`, async () => {
    const session = new Session(OPTIONS, () => {});
    await session.read(new File([new Uint8Array(SEGMENT)], name));
    expect(listRows(session).map(({ kind }) => kind)).toContain("record");
  });
}

it("A skip after OFFSET_OUT_OF_RANGE has that response among its evidence", async () => {
  const session = await openSession(readCapture("incidents/offset-out-of-range.pcap.gz"));
  expect(session.getFindings().findings[0]!.evidence).toMatchObject([
    { id: 34, notes: expect.stringContaining("OFFSET_OUT_OF_RANGE") },
    { id: 37 },
  ]);
});

describe("Stop", () => {
  const ids = Array.from({ length: 6_000 }, (_, i) => i);
  const file = createCapture(
    ids.map((id) => request(ApiKey.Metadata, 12, id, { topics: [{ name: "a".repeat(240) }] })),
    ids.map((id) => response(ApiKey.Metadata, 12, id, {})),
  );

  for (const [name, bytes] of [["plain", file], ["gzipped", gzipSync(file)]] as const) {
    for (const minEvents of [0, 1]) {
      it(`blames nothing on a ${name} file that was stopped after ${minEvents} events`, async () => {
        let last: Progress | undefined;
        const session = new Session(OPTIONS, (progress) => {
          const isFirst = (last?.eventCount ?? -1) < minEvents;
          last = progress;
          if (isFirst && progress.eventCount >= minEvents) session.cancel();
        });
        await session.read(new Blob([new Uint8Array(bytes)]));
        const rows = listRows(session, { filter: "request" });
        expect([last!.phase, last!.error, rows.length < ids.length])
          .toEqual(["stopped", undefined, true]);
        const { headline, findings } = session.getFindings();
        expect(headline).toContain("Reading was stopped");
        expect(last!.emptyNotice!.join()).toContain("Reading was stopped");
        expect(session.getSummary().join()).toContain("Reading was stopped");
        const shown = [findings, last!.emptyNotice, session.getSummary()];
        if (rows.length > 0) shown.push(await session.getPods());
        expect(JSON.stringify(shown)).not.toMatch(/truncated|corrupt|interface/);
      });
    }
  }

  it("refuses to export a connection whose end has not been read", async () => {
    const session = new Session(OPTIONS, ({ phase, eventCount }) => {
      if (phase !== "reading" || eventCount === 0 || early) return;
      early = session.exportEvent(2, "pcapng").catch(String);
      session.cancel();
    });
    let early: Promise<unknown> | undefined;
    await session.read(new Blob([new Uint8Array(file)]));
    expect(await early).toMatch(/has not been read. The file is still being read/);
    await expect(session.exportEvent(2, "pcapng")).rejects.toThrow("Reading was stopped");
  });

  it("leaves the summary of a segment's first part, with a note", async () => {
    const session = new Session(OPTIONS, ({ phase }) => phase === "reading" && cancel());
    let cancel = () => {
      if (session.getRows(0, 1).length === 0) return;
      cancel = () => {};
      session.cancel();
    };
    await session.read(new Blob(Array(300).fill(SEGMENT)));
    expect(session.getSummary().join()).toMatch(/batches.*Reading was stopped/);
  });

  it("is no error if a filter is stopped while it waits for the rest of a frame", async () => {
    const large = createProduceRequest(1, 1, new Uint8Array(100_000));
    let last: Progress | undefined;
    const session = new Session(OPTIONS, (progress) => last = progress);
    await session.read(new Blob([pcapFile(conversation({ requests: [large], handshake: false }))]));
    const filter = "message.acks==1";
    listRows(session, { filter });
    session.cancel();
    listRows(session, { filter });
    await eventually(() => expect(last).toMatchObject({ phase: "done", rowCount: 1 }));
    expect(last!.error).toBeUndefined();
  });

  it("says that the result of a filter is partial, until it is applied again", async () => {
    let last: Progress | undefined;
    const session = new Session(OPTIONS, (progress) => last = progress);
    await session.read(new Blob([new Uint8Array(file)]));
    const filter = "message.topics.name";
    listRows(session, { filter });
    session.cancel();
    expect(last!.emptyNotice).toEqual([expect.stringContaining("this list is partial")]);
    listRows(session, { filter });
    await eventually(() => expect(last).toMatchObject({ phase: "done", rowCount: ids.length }));
    expect([last!.emptyNotice, last!.error]).toEqual([[], undefined]);
  });
});

it("The filters that are suggested for a field match its message", async () => {
  const file = createCapture([request(ApiKey.Metadata, 12, 1, { topics: [] })], []);
  const session = await openSession(file);
  const { id, roots } = await session.selectEvent(2);
  const suggested = session.getChildren(roots.at(-1)!.id)
    .flatMap((field) => session.suggestFilters(id, field.id));
  expect(suggested).toContain("message.allowAutoTopicCreation==true");
  for (const filter of new Set(suggested)) {
    expect((await listCliEvents(file, filter)).map((it) => it.id), filter).toContain(id);
  }
});
