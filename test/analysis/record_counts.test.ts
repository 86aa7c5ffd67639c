import { describe, expect, it } from "vitest";
import { EventFormatter, Summary } from "kafka-wire/analysis";
import { formatSummary } from "../../codec/analysis/summary/format_summary.ts";
import { NdjsonFormatter } from "../../codec/analysis/ndjson.ts";
import { type CaptureOptions, decodeCapture } from "kafka-wire/capture";
import { ErrorCode, type Fetch, registry } from "kafka-wire/messages";
import { createCapture, decodeAll, selectMessages } from "../capture/support/events.ts";
import { createBatch, fetchRequest, fetchResponse } from "../capture/support/frames.ts";
import { concat } from "../support/bytes.ts";
import { readCapture } from "./diagnosis/captures.ts";
import { Scenario } from "./diagnosis/scenario.ts";

/** Returns every output for a capture. `line` and `json` describe its last frame. */
async function print(file: Uint8Array, options: CaptureOptions = {}, filter = "") {
  const events = decodeCapture(file, registry, { records: "batches", ...options });
  const summary = new Summary(events, { filter });
  let lines: string[] = [];
  let json: Record<string, unknown> = {};
  for await (const event of events) {
    if (!("header" in event)) continue;
    lines = new EventFormatter({ details: "all" }).format(event);
    json = JSON.parse(new NdjsonFormatter().format(event));
  }
  const report = formatSummary(summary.read()).join("\n");
  return { line: lines[0], details: lines.join("\n"), json, summary: summary.read(), report };
}

function createFetch(records: Uint8Array): Uint8Array {
  const topic = { topic: "t" };
  return createCapture({
    requests: [fetchRequest(1, 4, topic)],
    responses: [fetchResponse(1, 4, topic, records)],
  });
}

describe("the records of a compressed legacy message", () => {
  const readFile = () => readCapture("unusual/legacy-compressed.pcap");

  it("are unknown in every output if it is not opened", async () => {
    const { line, json, report } = await print(await readFile());
    expect(line).toContain("an unknown number of records at offsets up to 772043");
    expect(json["recordCount"]).toBe(null);
    expect(report).toContain("1 record batch, an unknown number of records");
    expect(report).toMatch(/^t +0 +0 +unknown +130$/m);
  });

  it("are counted if it is opened", async () => {
    const { line, json } = await print(await readFile(), { records: "records" });
    expect(line).toContain("3 records at offsets 772041-772043");
    expect(json["recordCount"]).toBe(3);
  });

  it("are counted in a log segment", async () => {
    const { message } = selectMessages(await decodeAll(await readFile(), { redact: false }))[1]!;
    const { responses } = message as ReturnType<typeof Fetch.decodeResponse>;
    const { summary } = await print(responses[0]!.partitions[0]!.records!);
    expect([summary.batches, summary.records, summary.hasUncountedRecords]).toEqual([
      1,
      3,
      undefined,
    ]);
  });
});

describe("records that were not read", () => {
  const batch = createBatch("a", "b");

  it("are not printed as 0 if the body was skipped", async () => {
    const { json, summary } = await print(createFetch(batch), { decode: "headers" });
    expect(json).toMatchObject({ recordCount: null, throttleTimeMs: null });
    expect(summary.hasUncountedRecords).toBe(true);
  });

  it("make the count a lower bound after a malformed batch or a limit", async () => {
    for (
      const { line, json, report } of [
        await print(createFetch(concat(batch, new Uint8Array(30).fill(255)))),
        await print(createFetch(concat(batch, batch)), { limits: { messageRecords: 1 } }),
      ]
    ) {
      expect(line).toContain("at least 2 records");
      expect(json["recordCount"]).toBe(null);
      expect(report).toMatch(/^t +0 +0 +at least 2 /m);
    }
  });

  it("are shown as a partial batch if the broker truncated them", async () => {
    const { line, details } = await print(await readCapture("unusual/partial-batch-fetch.pcap"));
    expect(line).toContain("t-0 (only a partial batch of 100 bytes");
    expect(details).not.toContain("no records");
    expect((await print(createFetch(concat(batch, batch.subarray(0, 20))))).line)
      .toContain("2 records at offsets 0-1 and a partial batch of 20 bytes");
  });
});

describe("the records produced", () => {
  async function count(file: Uint8Array, filter = "") {
    const [topic] = (await print(file, {}, filter)).summary.topics;
    return [topic!.produced.records, topic!.failed?.records];
  }

  it("exclude the attempts that returned an error", async () => {
    const scenario = new Scenario();
    scenario.connect(0, "10.0.0.1:9092")
      .produce(1, { records: 5, errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER })
      .produce(2, { records: 5 });
    expect(await count(scenario.toFile())).toEqual([5, 5]);
    expect(await count(scenario.toFile(), "request")).toEqual([5, 5]);
    expect((await print(scenario.toFile())).report).toContain("5 records in failed attempts");
  });

  it("exclude an attempt whose connection was closed, also if its topic is named later", async () => {
    const scenario = new Scenario();
    scenario.connect(0, "10.0.0.1:9092").produce(1, { records: 5, latency: Infinity })
      .close(30, "client");
    scenario.connect(2, "10.0.0.1:9092").metadata(3, { brokers: { 1: "10.0.0.1:9092" } })
      .produce(31, { records: 5 });
    expect(await count(scenario.toFile())).toEqual([5, 5]);
  });

  it("include the requests whose responses were not captured", async () => {
    const scenario = new Scenario();
    scenario.connect(0, "10.0.0.1:9092").produce(1).produce(2).produce(3).close(4, "client");
    expect(await count(scenario.toFile(({ from }) => from === "client"))).toEqual([3, undefined]);
  });
});
