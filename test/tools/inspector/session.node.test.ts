// Tests the inspector's worker without a browser.

import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { ApiKey, ErrorCode } from "../../../codec/protocol/catalog/constants.ts";
import { createPayloadView } from "../../../codec/tools/inspector/page/payload.ts";
import type { EventDetails, ReadOptions } from "../../../codec/tools/inspector/protocol.ts";
import { sortPositions } from "../../../codec/tools/inspector/sort.ts";
import { Session } from "../../../codec/tools/inspector/worker/session.ts";
import { concat, conversation, pcapFile } from "../../support/capture_writer.ts";
import { request, response } from "../cli/frames.ts";
import { runCli, splitLines, utf8 } from "../cli/run_cli.ts";
import { createProduceRequest, createRecordCapture, ORDER_JSON } from "./record_capture.ts";

// The build defines this constant.
Object.assign(globalThis, { FIELD_DOCS: {} });

const OPTIONS: ReadOptions = {
  redact: true,
  showRecords: false,
  ports: [],
  decode: "all",
  orphans: "infer",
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

describe("The waterfall", () => {
  it("lasts from the first request to the last response that the CLI prints", async () => {
    const bytes = readCapture("incidents/wrong-advertised-listener.pcap");
    const frames = await listCliEvents(bytes, "connection==0 && (request || response)");
    const { durationMs } = (await openSession(bytes)).getWaterfall(0).timing!;
    expect(durationMs / 1_000).toBeCloseTo(frames.at(-1)!.seconds - frames[0]!.seconds, 5);
    expect(Math.round(durationMs)).toBe(226);
  });

  it("counts unanswered requests as in flight until their connection closes", async () => {
    const bytes = readCapture("incidents/frozen-broker.pcap.gz");
    const stalled = await listCliEvents(bytes, "connection==3 && request && time>4");
    const { out } = await runCli(["decode", "in", "--filter", "connection==3"], { in: bytes });
    const session = await openSession(bytes);
    const { requests, unanswered, timing } = session.getWaterfall(3);
    expect([timing!.maxInFlight, stalled.length]).toEqual([11, 11]);
    expect(out).toContain(`closed by the client (×${unanswered})`);
    const rows = session.getWaterfallRows(requests - 11, 11);
    expect(rows.map(({ id }) => id)).toEqual(stalled.map(({ id }) => id));
    const { startMs, endMs } = rows.find(({ isUnanswered }) => isUnanswered)!;
    expect(out).toContain(`No response after ${((endMs - startMs) / 1_000).toFixed(3)} s`);
  });

  it("expects no response to Produce with acks=0", async () => {
    const requests = [1, 2, 3].map((id) => createProduceRequest(id, 0, null));
    const session = await openSession(createCapture(requests, []));
    expect(session.getWaterfall(0))
      .toMatchObject({ requests: 3, unanswered: 0, timing: { maxInFlight: 1 } });
  });

  it("stops waiting for a missing response when a later request has one", async () => {
    const ids = [1, 2, 3, 4];
    const requests = ids.map((id) => request(ApiKey.Heartbeat, 4, id, {}));
    const errorCode = ErrorCode.REBALANCE_IN_PROGRESS;
    const responses = ids
      .map((id) => id % 2 ? concat() : response(ApiKey.Heartbeat, 4, id, { errorCode }));
    const session = await openSession(createCapture(requests, responses));
    expect(session.getWaterfall(0))
      .toMatchObject({ errors: 2, unanswered: 2, timing: { maxInFlight: 2 } });
    expect(session.getWaterfallRows(1, 1)[0]!.error).toBe("REBALANCE_IN_PROGRESS");
  });

  it("lists the requests of a source without timestamps", async () => {
    const session = await openSession(request(ApiKey.Heartbeat, 4, 1, {}));
    expect(session.getWaterfall(session.getConnections()[0]!.id))
      .toMatchObject({ requests: 1, timing: undefined });
  });
});

describe("Sorting", () => {
  it("puts empty cells last in both directions and keeps the order of equal rows", () => {
    const sort = (
      keys: (string | number | undefined)[],
      isDescending: boolean,
    ) => [...sortPositions(keys.length, (i) => keys[i], isDescending)];
    expect(sort([undefined, 10, -9, 10, undefined], false)).toEqual([2, 1, 3, 0, 4]);
    expect(sort([undefined, 10, -9, 10, undefined], true)).toEqual([1, 3, 2, 0, 4]);
    expect(sort(["", "t-10", "t-9", "A"], false)).toEqual([3, 2, 1, 0]);
  });

  it("applies to a filtered event list, and finds the position of an event", async () => {
    const session = await openSession(readCapture("incidents/frozen-broker.pcap.gz"));
    session.setSort({ column: "latency", isDescending: true });
    session.setFilter("connection==3 && response");
    const rows = session.getRows(0, 100);
    const latencies = rows.map(({ latency }) => Number.parseFloat(latency));
    expect(latencies[0]).toBe(6926.778);
    expect(latencies).toEqual(latencies.toSorted((a, b) => b - a));
    expect(session.findPosition(rows[5]!.id)).toBe(5);
    session.setSort(null);
    expect(session.getRows(0, 100)).toEqual(rows.toSorted((a, b) => a.id - b.id));
  });
});

describe("The field tree", () => {
  const findErrorNode = ({ errorField, roots }: EventDetails) =>
    [roots, ...errorField?.ancestors.values() ?? []].flat()
      .find(({ id }) => id === errorField?.nodeId);
  const metadataRequest = request(ApiKey.Metadata, 12, 1, { topics: null });

  it("opens at the first error code, also in a long array", async () => {
    const topics = Array.from({ length: 250 }, (_, i) => ({
      name: `t${i}`,
      errorCode: i < 170 ? ErrorCode.NONE : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
    }));
    const responses = [response(ApiKey.Metadata, 12, 1, { topics })];
    const session = await openSession(createCapture([metadataRequest], responses));
    expect((await session.selectEvent(2)).errorField).toBeUndefined();
    expect(findErrorNode(await session.selectEvent(3)))
      .toMatchObject({ path: "topics[170].errorCode", severity: "error" });
  });

  it("opens where decoding failed, with the last decoded field visible", async () => {
    const topics = [{ name: "t", partitions: [{ replicaNodes: [1] }] }];
    const whole = response(ApiKey.Metadata, 12, 1, { topics });
    for (const missing of [8, 10]) {
      const frame = whole.slice(0, -missing);
      frame[3] = frame.length - 4;
      const session = await openSession(createCapture([metadataRequest], [frame]));
      const details = await session.selectEvent(3);
      const { text, offset } = details.notices[0]!;
      expect(findErrorNode(details)).toMatchObject({ value: text, range: { start: offset } });
      expect([...details.errorField!.ancestors.values()].flat().map(({ path }) => path))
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
    session.showRecords();
    await session.selectEvent(2);
    const { parts, maskedAs } = session.getRecord(0);
    expect(maskedAs).toBeUndefined();
    expect(parts).toEqual([
      { label: "Key", data: utf8("order-1") },
      { label: "Value", data: utf8(ORDER_JSON) },
      { label: "Header trace-id", data: utf8("abc") },
    ]);
  });

  it("opens at the selected record of a log segment", async () => {
    const log = readCapture("logs/orders-zstd-0/00000000000000000000.log");
    const session = await openSession(log, { showRecords: true });
    const { id, time: offset } = session.getRows(0, 100).filter((row) => row.isNested)[1]!;
    await session.selectEvent(id);
    expect(session.findRecord(null)).toBe(1);
    expect(session.getRecord(1).description).toContain(`offset ${offset} `);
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
    const { verdict, findings } = session.getOverview();
    expect(verdict).toEqual([notice]);
    expect(findings.map(({ kind }) => kind)).toEqual(["broker-down"]);
    expect(session.getGroups().totals).toEqual([notice]);
    expect(session.getSummary().totals).toContainEqual(notice);
  });

  it("name the state of a connection once", async () => {
    const session = await openSession(readCapture("incidents/leader-killed.pcap.gz"));
    expect(session.getConnections().slice(2, 5).map(({ state }) => state))
      .toEqual(["closed: fin by client", "reset by server", "refused"]);
  });

  it("do not present the offset of a produced record as its offset in the log", async () => {
    const session = await openSession(await createRecordCapture());
    const { id } = session.getRows(0, 10).find(({ title }) => title.startsWith("Produce"))!;
    await session.selectEvent(id);
    expect(session.getRecord(1).description).toContain("offset 1 in its batch");
  });
});
