import { encodeRequestFrame } from "kafka-wire";
import {
  type CaptureOptions,
  KafkaTracker,
  type MessageEvent,
  openBatches,
} from "kafka-wire/capture";
import { ApiKey, ConfigRecordCodec, Produce, registry } from "kafka-wire/messages";
import { encodeMetadataRecord, encodePlainBatch } from "kafka-wire/records";
import { describe, expect, it } from "vitest";
import { redactCredentials } from "../../../codec/capture/kafka/redaction.ts";
import { Scenario } from "../../analysis/diagnosis/scenario.ts";
import { concat } from "../../support/bytes.ts";
import { conversation, pcapFile } from "../../support/capture_writer.ts";
import { request, response } from "../../tools/cli/frames.ts";
import { decodeAll, selectMessages } from "../support/events.ts";
import {
  createBatch,
  fetchRequest,
  fetchResponse,
  produceRecordsRequest,
} from "../support/frames.ts";

describe("the bytes after the last whole batch", () => {
  const batch = createBatch("a", "b");

  function decodeLast(request: Uint8Array, response: Uint8Array = concat()) {
    const tracker = new KafkaTracker(registry);
    const { records, issues } = selectMessages([
      ...tracker.push(0, "request", undefined, request),
      ...tracker.push(0, "response", undefined, response),
    ]).at(-1)!;
    const { batches, partialBytes, unreadBytes } = records![0]!;
    const reasons = issues.map(({ error }) => error.reason);
    return { batches: batches.length, partialBytes, unreadBytes, reasons };
  }
  const fetch = (records: Uint8Array) =>
    decodeLast(fetchRequest(1, 4, { topic: "t" }), fetchResponse(1, 4, { topic: "t" }, records));
  const produce = (records: Uint8Array) => decodeLast(produceRecordsRequest(1, 3, records));

  it("are a partial batch, which is an issue only in Produce", () => {
    for (const [batches, bytes] of [[0, 5], [0, 65], [1, 20]] as const) {
      const records = concat(...Array(batches).fill(batch), batch.subarray(0, bytes));
      expect(fetch(records)).toEqual({ batches, partialBytes: bytes, reasons: [] });
      expect(produce(records)).toEqual({ batches, partialBytes: bytes, reasons: ["truncated"] });
    }
  });

  it("count as masked by an export only if all the bytes are asterisks", () => {
    expect(produce(new Uint8Array(batch.length).fill(0x2a))).toMatchObject({
      batches: 0,
      reasons: [],
    });
    expect(produce(createBatch("*"))).toEqual({ batches: 1, reasons: [] });
  });

  it("are an issue if they are zeros or invalid", () => {
    for (const byte of [0, 255]) {
      const records = concat(batch, new Uint8Array(30).fill(byte));
      expect(fetch(records)).toEqual({ batches: 1, unreadBytes: 30, reasons: ["corrupt"] });
      expect(produce(records)).toEqual({ batches: 1, unreadBytes: 30, reasons: ["corrupt"] });
    }
  });
});

describe("a record set", () => {
  const frame = produceRecordsRequest(1, 9, createBatch("a"));
  const open = async (event: MessageEvent) =>
    (await openBatches(event, registry)).records![0]!.batches[0]!.records;

  it("keeps the ID of a topic whose name is known", async () => {
    const scenario = new Scenario();
    scenario.bootstrap().produce(1);
    const sets = selectMessages(await decodeAll(scenario.toFile())).flatMap((it) =>
      it.records ?? []
    );
    expect(sets).toMatchObject([{ topic: "orders", topicId: "AAECAwQFBgcICQoLDA0ODw" }]);
  });

  it("is a plain object that can be opened, although no property or clone has its bytes", async () => {
    const [event] = selectMessages(await decodeAll(frame, { records: "batches" }));
    const set = event!.records![0]!;
    expect(Object.getPrototypeOf(set)).toBe(Object.prototype);
    expect(Reflect.ownKeys(set)).toEqual(["path", "topic", "partition", "batches"]);
    expect(await open(event!)).toHaveLength(1);
    expect(await open(structuredClone(event!))).toBeUndefined();
  });

  it('of an ordinary topic does not keep its bytes with records: "internal"', async () => {
    const [event] = selectMessages(await decodeAll(frame, { records: "internal" }));
    expect(await open(event!)).toBeUndefined();
  });
});

describe("a Fetch response with the metadata log beside an ordinary topic", () => {
  const config = { resourceType: 4, resourceName: "1", name: "ssl.key.password", value: "hunter2" };
  const value = encodeMetadataRecord(ConfigRecordCodec, config, 0);
  const records = encodePlainBatch({ records: [{ timestamp: 1n, value }] });
  const responses = [
    { topic: "orders", partitions: [{ partitionIndex: 0, records: createBatch("a") }] },
    { topic: "__cluster_metadata", partitions: [{ partitionIndex: 0, records }] },
  ];
  const file = pcapFile(conversation({
    requests: [request(ApiKey.Fetch, 12, 1, {})],
    responses: [response(ApiKey.Fetch, 12, 1, { responses })],
  }));
  const decode = async (options: CaptureOptions) =>
    selectMessages(await decodeAll(file, options)).at(-1)!;

  it('has only the metadata opened with records: "internal"', async () => {
    const event = await decode({ records: "internal" });
    expect(event.records!.map(({ batches }) => batches[0]!.records?.length)).toEqual([
      undefined,
      1,
    ]);
  });

  it("stays masked in a recording that keeps records", async () => {
    const frame = redactCredentials(await decode({ keepRaw: "always" }), registry);
    expect(new TextDecoder().decode(frame)).not.toContain(config.value);
  });
});

describe("openBatches", () => {
  it("reveals record values only if redact is exactly false", async () => {
    const value = Uint8Array.of(1, 2, 3);
    const records = encodePlainBatch({ records: [{ value, timestamp: 0n }] });
    const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
    const request = { acks: 1, timeoutMs: 1_000, topicData };
    const frame = encodeRequestFrame(Produce, { correlationId: 1, clientId: "app" }, request, 9);
    const tracker = new KafkaTracker(registry);
    const events = [...tracker.push(0, "request", undefined, frame), ...tracker.end()];
    const event = events.find((event) => event.kind === "message")!;

    const readValue = async (redact: unknown) => {
      const opened = await openBatches(event, registry, { redact: redact as boolean });
      return opened.records?.[0]?.batches[0]?.records?.[0]?.value;
    };
    expect(await readValue(false)).toEqual(value);
    for (const redact of [undefined, true, null, 0, ""]) {
      expect(await readValue(redact)).toBe("«3 bytes»");
    }
  });
});
