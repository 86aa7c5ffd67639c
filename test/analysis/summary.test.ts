import { Summary } from "kafka-wire/analysis";
import { type CaptureEvent, decodeCapture, type MessageEventBase } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { createStatistics } from "../../codec/capture/statistics.ts";
import { describe, expect, it } from "vitest";
import { counting, enhancedPacket, interfaceBlock, pcapngFile } from "../support/capture_writer.ts";
import {
  batch,
  connectionEvent,
  gap,
  record,
  request,
  response,
  sasl,
  timeAt,
  undecodable,
} from "./events.ts";

/** Feeds events to a summary and numbers them consecutively. */
class Recorder {
  readonly statistics = createStatistics();
  readonly summary = new Summary({ statistics: this.statistics, observe() {} });
  #id = 0;

  /** Adds an event and returns its ID. */
  add(event: CaptureEvent): number {
    this.summary.add({ ...event, id: ++this.#id });
    return this.#id;
  }

  /** Adds a request and its response. */
  exchange(
    fields: Partial<MessageEventBase>,
    requestBody: object,
    responseBody: object,
    latencyMs = 1,
  ): void {
    const header = { ...request({}, fields).header, ...fields.header };
    const pairedWith = this.add(request(requestBody, { ...fields, header }));
    this.add(response(responseBody, { ...fields, header, pairedWith, latencyMs }));
  }

  /** Adds an ApiVersions exchange in which the broker reports `ranges`. */
  apiVersions(clientId: string | null, ranges: [key: number, min: number, max: number][]) {
    const apiKeys = ranges.map(([apiKey, minVersion, maxVersion]) => ({
      apiKey,
      minVersion,
      maxVersion,
    }));
    const requestBody = { clientSoftwareName: "librdkafka", clientSoftwareVersion: "2.0.2" };
    const fields = {
      apiKey: 18,
      apiName: "ApiVersions",
      version: 3,
      header: createHeader(18, 3, clientId),
    };
    this.exchange(fields, requestBody, { errorCode: 0, apiKeys });
  }
}

function createHeader(apiKey: number, apiVersion: number, clientId: string | null = "etl") {
  return { apiKey, apiVersion, correlationId: 1, clientId, headerVersion: 1 };
}

const produce = (version: number, clientId: string | null = "etl"): Partial<MessageEventBase> => ({
  apiKey: 0,
  apiName: "Produce",
  version,
  header: createHeader(0, version, clientId),
});
const fetch = (version: number, clientId: string | null = "etl"): Partial<MessageEventBase> => ({
  apiKey: 1,
  apiName: "Fetch",
  version,
  header: createHeader(1, version, clientId),
});
const metadata = (version: number, clientId: string | null = "etl"): Partial<MessageEventBase> => ({
  version,
  header: createHeader(3, version, clientId),
});

describe("Summary", () => {
  it("reports packets, dropped packets and skipped link types", () => {
    const { summary, statistics } = new Recorder();
    Object.assign(statistics, { packets: 2, bytes: 1_574, lostPackets: 7 });
    for (const [linkType, count] of [[9, 1], [105, 3_412], [9, 1]] as const) {
      summary.add({ kind: "warning", id: 1, code: "link-type", text: "", linkType, count });
    }
    const { packets, bytes, lostPackets, skippedLinkTypes } = summary.read();
    expect([packets, bytes, lostPackets]).toEqual([2, 1_574, 7]);
    expect(skippedLinkTypes).toEqual([
      { linkType: 105, packets: 3_412 },
      { linkType: 9, packets: 2 },
    ]);
  });
  it("counts the skipped packets of a capture that it observes", async () => {
    const source = pcapngFile(
      ...[9, 1, 105].map((linkType) => interfaceBlock({ linkType })),
      ...[0, 1, 2, 2, 0, 2, 1].map((iface) => enhancedPacket({ data: counting(60), iface })),
    );
    const reading = decodeCapture(source, registry);
    const counts = new Summary(reading);
    for await (const event of reading) expect(event.kind).toBe("warning");
    const { packets, skippedLinkTypes, warnings } = counts.read();
    expect(packets).toBe(7);
    expect(skippedLinkTypes).toEqual([
      { linkType: 105, packets: 3 },
      { linkType: 9, packets: 2 },
    ]);
    expect(warnings).toEqual([{ code: "link-type", count: 5 }]);
  });
  it("counts all connections, Kafka connections and other protocols", () => {
    const recorder = new Recorder();
    recorder.statistics.connections = 7;
    recorder.add(connectionEvent());
    recorder.exchange({}, {}, {});
    recorder.add(connectionEvent({ connection: 1 }));
    recorder.add(connectionEvent({ connection: 2, state: "tls" }));
    recorder.add(connectionEvent({ connection: 3, state: "tls" }));
    recorder.add(connectionEvent({ connection: 4, state: "not-kafka", protocol: "http" }));
    recorder.add(sasl({ connection: 5 }));
    expect(recorder.summary.read().connections).toEqual({
      total: 7,
      refused: 0,
      unanswered: 0,
      kafka: 2,
      notKafka: [{ protocol: "tls", connections: 2 }, { protocol: "http", connections: 1 }],
    });
  });
  it("counts connections from events when it has no decoder statistics", () => {
    const recorder = new Recorder();
    recorder.add(connectionEvent());
    recorder.add(connectionEvent({ state: "not-kafka" }));
    recorder.add(connectionEvent({ connection: 1, state: "midstream" }));
    recorder.add(connectionEvent({ connection: 1, state: "closed" }));
    expect(recorder.summary.read().connections).toEqual({
      total: 2,
      refused: 0,
      unanswered: 0,
      kafka: 0,
      notKafka: [{ protocol: "unknown", connections: 1 }],
    });
  });
  it("finds the earliest and latest time in events that are out of order", () => {
    const recorder = new Recorder();
    for (const time of [timeAt(100, 5), timeAt(99, 7), timeAt(100, 6)]) recorder.add(gap({ time }));
    const { start, end } = recorder.summary.read();
    expect([start, end]).toEqual([timeAt(99, 7), timeAt(100, 6)]);
  });
  it("counts batches and records in messages and logs", () => {
    const recorder = new Recorder();
    const batches = [batch(), batch({ count: 5 }), batch({ count: null })];
    recorder.add(request({}, { ...produce(9), records: [{ path: ["records"], batches }] }));
    recorder.add(batch({ count: 40 }));
    recorder.add(record());
    const { batches: n, records, hasUncountedRecords, start } = recorder.summary.read();
    expect([n, records, hasUncountedRecords, start]).toEqual([4, 47, true, request({}).time]);
  });
  it("counts warnings by code", () => {
    const recorder = new Recorder();
    const warning = { kind: "warning", id: 0, text: "" } as const;
    recorder.add({ ...warning, code: "a", count: 1 });
    recorder.add({ ...warning, code: "b", count: 7 });
    recorder.add({ ...warning, code: "a", count: 2 });
    expect(recorder.summary.read().warnings).toEqual([
      { code: "b", count: 7 },
      { code: "a", count: 3 },
    ]);
  });
  it("totals the gaps", () => {
    const recorder = new Recorder();
    for (let bytes = 1; bytes <= 30; bytes++) {
      const range = { stream: 0, length: bytes, missing: bytes - 1, file: [] };
      recorder.add(gap({ bytes: bytes === 30 ? 5 : bytes, range, connection: bytes }));
    }
    const { count, bytes, missing } = recorder.summary.read().gaps;
    expect([count, bytes, missing]).toEqual([30, 29 * 30 / 2 + 5, 29 * 30 / 2]);
  });
});

describe("Summary API statistics", () => {
  it("counts requests, errors, latency and throttling by API and version", () => {
    const recorder = new Recorder();
    const partition = (errorCode: number) => ({ errorCode });
    for (let i = 1; i <= 100; i++) {
      const topics = [
        { errorCode: 0, partitions: [partition(0), partition(i % 2 ? 5 : 0)] },
        { errorCode: i === 1 ? 3 : 0, partitions: [] },
      ];
      recorder.exchange(
        metadata(12),
        {},
        { throttleTimeMs: i === 7 ? 250 : 0, topics, errorCode: 0 },
        i,
      );
    }
    recorder.exchange(metadata(9), {}, { throttleTimeMs: 1, topics: [], errorCode: -1 }, 2);
    recorder.exchange(fetch(12), {}, { throttleTimeMs: 0, responses: [] }, 501);
    const [first, second, third, ...more] = recorder.summary.read().apis;
    expect(more).toEqual([]);
    expect(first).toEqual({
      requestBytes: 41,
      responseBytes: 344,
      apiKey: 1,
      apiName: "Fetch",
      version: 12,
      requests: 1,
      responses: 1,
      undecodable: 0,
      unanswered: 0,
      errors: [],
      latencyMs: { count: 1, p50: 501, p95: 501, p99: 501, max: 501 },
      throttledMs: 0,
      removed: false,
    });
    expect([second!.version, second!.throttledMs, second!.errors]).toEqual([9, 1, [
      { code: -1, count: 1 },
    ]]);
    expect([third!.version, third!.requests, third!.responses]).toEqual([12, 100, 100]);
    expect(third!.throttledMs).toBe(250);
    expect(third!.errors).toEqual([{ code: 5, count: 50 }, { code: 3, count: 1 }]);
    const { count, p50, p95, p99, max } = third!.latencyMs!;
    expect([count, max]).toEqual([100, 100]);
    [[p50, 50], [p95, 95], [p99, 99]].forEach(([actual, exact]) => {
      expect(Math.abs(actual! - exact!)).toBeLessThanOrEqual(exact! / 100);
    });
  });
  it("counts nested and prefixed error code fields in responses only", () => {
    const recorder = new Recorder();
    const responseBody = {
      acknowledgeErrorCode: 7,
      terrorCode: 9,
      errorCode: 0,
      nested: { partitionErrorCode: 8 },
      none: null,
      bytes: Uint8Array.of(1),
      codes: [1, 2],
      list: [null, { errorCode: 8 }],
    };
    recorder.exchange(metadata(12), { errorCode: 3 }, responseBody);
    expect(recorder.summary.read().apis[0]!.errors).toEqual([
      { code: 8, count: 2 },
      { code: 7, count: 1 },
    ]);
  });
  it("counts undecodable frames by the API key and version in their header", () => {
    const recorder = new Recorder();
    const { latencyMs: _, ...fields } = undecodable({
      apiKey: 62,
      apiName: "BrokerRegistration",
      version: 4,
      header: createHeader(62, 4),
      reason: "unknown-api",
    });
    const pairedWith = recorder.add({ ...fields, direction: "request" });
    recorder.add({ ...fields, pairedWith, latencyMs: 3 });
    const { apiName: _name, version: _version, ...unnamed } = fields;
    recorder.add({ ...unnamed, apiKey: 200, header: createHeader(200, 7) });
    const [known, unknown] = recorder.summary.read().apis;
    expect(known).toMatchObject({
      apiKey: 62,
      version: 4,
      requests: 1,
      responses: 1,
      undecodable: 2,
      unanswered: 0,
      latencyMs: { count: 1, max: 3 },
    });
    expect(unknown).toMatchObject({ apiKey: 200, version: 7, responses: 1, undecodable: 1 });
    expect(unknown).not.toHaveProperty("apiName");
  });
  it("counts a frame without an API key in otherFrames", () => {
    const recorder = new Recorder();
    const orphan = undecodable({ reason: "orphan", header: { correlationId: 7 } });
    const { apiKey: _key, version: _version, ...rest } = orphan;
    recorder.add(rest);
    expect(recorder.summary.read()).toMatchObject({ apis: [], otherFrames: 1 });
  });
  it("counts an ApiVersions fallback response under the requested version", () => {
    const recorder = new Recorder();
    const fields = { apiKey: 18, apiName: "ApiVersions", header: createHeader(18, 4) };
    const pairedWith = recorder.add(request({}, { ...fields, version: 4 }));
    const fallback = { ...fields, version: 0, requestedVersion: 4, pairedWith };
    recorder.add(response({ errorCode: 35, apiKeys: [] }, fallback));
    const { apis } = recorder.summary.read();
    expect(apis.map(({ version, responses }) => [version, responses])).toEqual([[4, 1]]);
    expect(apis[0]!.errors).toEqual([{ code: 35, count: 1 }]);
  });
  it("marks the versions that Kafka 4 removed", () => {
    const recorder = new Recorder();
    for (const fields of [produce(2), produce(3), fetch(3), fetch(4), metadata(0)]) {
      recorder.exchange(fields, { acks: 1 }, {});
    }
    recorder.exchange(
      { apiKey: 4, apiName: "LeaderAndIsr", version: 1, header: createHeader(4, 1) },
      {},
      {},
    );
    expect(recorder.summary.read().apis.map(({ removed }) => removed)).toEqual([
      true,
      false,
      true,
      false,
      false,
      true,
    ]);
  });
  it("keeps at most 500 combinations of API and version", () => {
    const recorder = new Recorder();
    for (let i = 0; i < 600; i++) recorder.add(undecodable({ apiKey: i, version: i % 7 }));
    const { apis, otherFrames, cut } = recorder.summary.read();
    expect([apis.length, otherFrames, cut]).toEqual([500, 100, true]);
  });
});

describe("Summary unanswered requests", () => {
  const countUnanswered = (recorder: Recorder) => {
    const { apis, unanswered } = recorder.summary.read();
    return [unanswered.requests, ...apis.map((api) => api.unanswered)];
  };

  it("does not expect a response to Produce with acks=0", () => {
    const recorder = new Recorder();
    recorder.add(request({ acks: 0 }, produce(9)));
    recorder.add(request({ acks: -1 }, produce(9)));
    expect(countUnanswered(recorder)).toEqual([1, 1]);
    recorder.exchange(produce(9), { acks: 0 }, {});
    expect(countUnanswered(recorder)).toEqual([0, 0]);
  });
  it("ignores a negative latency caused by packet reordering", () => {
    const recorder = new Recorder();
    recorder.exchange(metadata(12), {}, {}, -0.1);
    expect(recorder.summary.read().apis[0]).not.toHaveProperty("latencyMs");
  });
  it("counts all unanswered requests on a connection", () => {
    const recorder = new Recorder();
    for (let i = 0; i < 1_000; i++) recorder.add(request({}, { time: timeAt(i) }));
    expect(recorder.summary.read().unanswered.requests).toBe(1_000);
  });
});

describe("Summary client statistics", () => {
  it("lists each client's addresses, software, versions and removed versions", () => {
    const recorder = new Recorder();
    recorder.add(connectionEvent());
    recorder.apiVersions("legacy", []);
    recorder.exchange(produce(0, "legacy"), { acks: 1 }, {});
    recorder.exchange(fetch(3, "legacy"), {}, {});
    recorder.exchange(metadata(12, "legacy"), {}, {});
    recorder.exchange(metadata(9, "legacy"), {}, {});
    recorder.add(connectionEvent({ connection: 1, client: { address: "10.0.0.9", port: 1 } }));
    recorder.exchange({ ...metadata(12, "modern"), connection: 1 }, {}, {});
    const [legacy, modern] = recorder.summary.read().clients;
    const defaults = { removed: [], offered: [], outside: [] };
    expect(legacy).toEqual({
      clientId: "legacy",
      requests: 5,
      responses: 5,
      requestBytes: 205,
      responseBytes: 1_720,
      errors: [],
      latencyMs: { count: 4, p50: 1, p95: 1, p99: 1, max: 1 },
      throttledMs: 0,
      addresses: ["10.0.0.1"],
      software: [{ name: "librdkafka", version: "2.0.2" }],
      apis: [
        { ...defaults, apiKey: 0, apiName: "Produce", versions: [0], removed: [0], outside: [0] },
        { ...defaults, apiKey: 1, apiName: "Fetch", versions: [3], removed: [3], outside: [3] },
        { ...defaults, apiKey: 3, apiName: "Metadata", versions: [9, 12], outside: [9, 12] },
        { ...defaults, apiKey: 18, apiName: "ApiVersions", versions: [3] },
      ],
    });
    expect([modern!.clientId, modern!.addresses]).toEqual(["modern", ["10.0.0.9"]]);
  });
  it("flags versions outside the ranges in the broker's ApiVersions response", () => {
    const recorder = new Recorder();
    recorder.add(connectionEvent());
    recorder.exchange(metadata(13), {}, {}); // Sent before ApiVersions, so it is not flagged.
    recorder.apiVersions("etl", [[3, 0, 12], [18, 0, 4]]);
    recorder.exchange(metadata(12), {}, {});
    recorder.exchange(fetch(0), {}, {});
    recorder.add(connectionEvent({ connection: 1 }));
    recorder.exchange({ ...metadata(13), connection: 1 }, {}, {}); // The same broker.
    const [client] = recorder.summary.read().clients;
    const fields = client!.apis.map(({ apiKey, versions, offered, outside }) => [
      apiKey,
      versions,
      offered,
      outside,
    ]);
    expect(fields).toEqual([
      [1, [0], [], [0]],
      [3, [12, 13], [[0, 12]], [13]],
      [18, [3], [[0, 4]], []],
    ]);
  });
  it("tracks version ranges separately for each broker", () => {
    const recorder = new Recorder();
    const server = (connection: number) => ({ address: "10.0.0.2", port: 9_092 + connection });
    for (const connection of [0, 1, 2]) {
      recorder.add(connectionEvent({ connection, server: server(connection) }));
    }
    const reportVersions = (connection: number, max: number) => {
      const apiKeys = [{ apiKey: 3, minVersion: 0, maxVersion: max }];
      const fields = {
        apiKey: 18,
        apiName: "ApiVersions",
        version: 0,
        header: createHeader(18, 0),
      };
      recorder.exchange({ ...fields, connection }, {}, { errorCode: 0, apiKeys });
    };
    reportVersions(0, 12);
    reportVersions(1, 9);
    for (const connection of [0, 1, 2]) recorder.exchange({ ...metadata(10), connection }, {}, {});
    const { offered, outside } = recorder.summary.read().clients[0]!.apis[0]!;
    expect([offered, outside]).toEqual([[[0, 9], [0, 12]], [10]]);
  });
  it("ignores the ranges in an ApiVersions error response", () => {
    const recorder = new Recorder();
    recorder.add(connectionEvent());
    const fields = { apiKey: 18, apiName: "ApiVersions", version: 4, header: createHeader(18, 4) };
    const apiKeys = [{ apiKey: 18, minVersion: 0, maxVersion: 3 }];
    recorder.exchange(fields, {}, { errorCode: 35, apiKeys });
    recorder.exchange(metadata(12), {}, {});
    const [client] = recorder.summary.read().clients;
    expect(client!.apis.map(({ outside }) => outside)).toEqual([[], []]);
  });
  it("counts null and empty client IDs, but not a header without one", () => {
    const recorder = new Recorder();
    recorder.exchange(metadata(12, null), { topics: null }, { topics: null });
    const header = { apiKey: 3, apiVersion: 12, correlationId: 1, headerVersion: 1 };
    recorder.add(undecodable({ direction: "request", header, reason: "short-header" }));
    recorder.exchange(metadata(12, ""), {}, {});
    const { clients } = recorder.summary.read();
    expect(clients.map(({ clientId, requests }) => [clientId, requests])).toEqual([
      [null, 1],
      ["", 1],
    ]);
  });
  it("does not count a forwarded request for the client that first sent it", () => {
    const recorder = new Recorder();
    recorder.add(connectionEvent());
    recorder.apiVersions("broker", [[3, 0, 9]]);
    recorder.add(request({}, { ...metadata(12, "far"), enclosedBy: 1 }));
    expect(recorder.summary.read().clients.map(({ clientId }) => clientId)).toEqual(["broker"]);
  });
  it("keeps at most 10,000 clients, 20 addresses and 10 software versions", () => {
    const recorder = new Recorder();
    for (let i = 0; i < 10_005; i++) recorder.add(request({}, metadata(i % 3, `client ${i}`)));
    for (let i = 0; i < 30; i++) {
      recorder.add(connectionEvent({ connection: i, client: { address: `10.0.0.${i}`, port: 1 } }));
      const fields = { apiKey: 18, apiName: "ApiVersions", version: 3 };
      const message = { clientSoftwareName: "a", clientSoftwareVersion: `${i}` };
      const header = createHeader(18, 3, "client 0");
      recorder.add(request(message, { ...fields, header, connection: i }));
    }
    const { clients, otherClients, cut } = recorder.summary.read();
    expect([clients.length, otherClients!.requests, cut]).toEqual([10_000, 5, true]);
    expect(otherClients!.apis[0]!.versions).toEqual([0, 1, 2]);
    expect([clients[0]!.addresses.length, clients[0]!.software.length]).toEqual([20, 10]);
  });
  it("limits the total length of the client IDs that it keeps", () => {
    const recorder = new Recorder();
    for (let i = 0; i < 200; i++) {
      recorder.add(request({}, metadata(12, `${i}`.padEnd(32_767, "x"))));
    }
    const { clients, otherClients, cut } = recorder.summary.read();
    expect([clients.length, otherClients!.requests, cut]).toEqual([128, 72, true]);
  });
});

it("Summary.read returns JSON-compatible data and can be called repeatedly", () => {
  const recorder = new Recorder();
  recorder.add(connectionEvent());
  recorder.apiVersions("etl", [[3, 0, 12]]);
  recorder.exchange(metadata(12), {}, { errorCode: 3 }, 0.25);
  recorder.add(request({}, fetch(3)));
  const first = recorder.summary.read();
  expect(JSON.parse(JSON.stringify(first))).toEqual(first);
  expect(recorder.summary.read()).toEqual(first);
});
