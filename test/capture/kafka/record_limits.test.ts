import { describe, expect, it } from "vitest";
import { type CaptureOptions, KafkaTracker } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { encodeBatch, type RecordInit } from "kafka-wire/records";
import { concat } from "../../support/bytes.ts";
import { runCli } from "../../tools/cli/run_cli.ts";
import { decodeAll, selectMessages } from "../support/events.ts";
import { createBatch, heartbeatResponse, produceRecordsRequest } from "../support/frames.ts";
import { withChecksum } from "../../protocol/records/reference_batches.ts";

function compress(count: number, record: Partial<RecordInit> = {}): Promise<Uint8Array> {
  const records = Array.from({ length: count }, () => ({ timestamp: 1n, ...record }));
  return encodeBatch({ codec: "gzip", records });
}

function produce(batch: Uint8Array, copies: number): Uint8Array {
  return produceRecordsRequest(1, 9, concat(...Array.from({ length: copies }, () => batch)));
}

/** Decodes a request with five copies of a batch. */
async function open(batch: Uint8Array, limits: NonNullable<CaptureOptions["limits"]>) {
  const [event] = selectMessages(await decodeAll(produce(batch, 5), { limits }));
  return {
    counts: event!.records![0]!.batches.map(({ records }) => records?.length),
    issues: event!.issues.map(({ path, what }) => `${path.at(-1)}: ${what}`),
  };
}

describe("The limits on the records of one message", () => {
  const twoOfFive = [10, 10, undefined, undefined, undefined];

  it("allow a message that reaches them exactly", async () => {
    expect(await open(await compress(10), { messageRecords: 50, decompressedBytes: 350 }))
      .toEqual({ counts: [10, 10, 10, 10, 10], issues: [] });
  });

  it("count the records of all batches", async () => {
    expect(await open(await compress(10), { messageRecords: 29 })).toEqual({
      counts: twoOfFive,
      issues: [
        "2: the message has more than 29 records and record headers (limits.messageRecords), " +
        "so this batch and those after it were not opened",
      ],
    });
  });

  it("count record headers", async () => {
    const batch = await compress(10, { headers: [{ key: "", value: null }] });
    expect(await open(batch, { messageRecords: 55 }))
      .toEqual({ counts: twoOfFive, issues: [expect.stringContaining("limits.messageRecords")] });
  });

  it("count the decompressed bytes of all batches", async () => {
    const batch = await compress(10, { value: new Uint8Array(1_000) });
    expect(await open(batch, { decompressedBytes: 25_000 })).toEqual({
      counts: twoOfFive,
      issues: [expect.stringContaining("more than 25,000 bytes (limits.decompressedBytes)")],
    });
  });

  it("count a decompression that fails", async () => {
    const batch = await compress(1, { value: new Uint8Array(1_000_000) });
    batch[batch.length - 5]! ^= 1; // The checksum in the gzip trailer.
    expect((await open(withChecksum(batch), { decompressedBytes: 1_500_000 })).issues).toEqual([
      expect.stringMatching(/^1: .* may decompress to more than 1,500,000 bytes \(limits.decomp/),
    ]);
  });

  it("count what was decoded before a corrupt record", async () => {
    const batch = await compress(1, { headers: Array(4_000).fill({ key: "abcd", value: null }) });
    new DataView(batch.buffer).setInt32(57, 2); // The record count.
    const many = produce(withChecksum(batch), 100);
    const [event] = selectMessages(await decodeAll(many, { limits: { messageRecords: 5_000 } }));
    expect(event!.issues).toMatchObject([{ what: expect.stringContaining("messageRecords") }]);
  });

  it("count the batches", async () => {
    expect(await open(createBatch("a"), { messageRecords: 3 })).toEqual({
      counts: [1, 1, 1],
      issues: [expect.stringMatching(/^3: .*too many batches \(limits.messageRecords\)/)],
    });
  });

  it("apply to each batch of a log segment", async () => {
    const log = concat(await compress(10), await compress(2));
    const events = await decodeAll(log, { limits: { messageRecords: 9 } });
    expect(events.map(({ kind }) => kind)).toEqual(["batch", "batch", "record", "record"]);
    expect(events[0]).toMatchObject({
      issues: [{ what: expect.stringContaining("(limits.messageRecords)") }],
    });
  });

  it("are reached in the CLI only by the formats that print records", async () => {
    const batch = await compress(1);
    new DataView(batch.buffer).setInt32(57, 100_001); // The record count.
    new DataView(batch.buffer).setInt32(23, 100_000); // The last offset delta.
    const files = { a: produce(withChecksum(batch), 1) };
    const reports = async (...args: string[]) =>
      (await runCli(["decode", ...args, "a"], files)).out.includes("limits.messageRecords");
    expect([await reports(), await reports("--details", "all")]).toEqual([false, true]);
  });
});

describe("Events that wait behind a response without a request", () => {
  it("are emitted once their frames take 16 MiB", () => {
    const tracker = new KafkaTracker(registry, { decode: "headers" });
    tracker.open(0, undefined, {});
    tracker.push(0, "response", undefined, heartbeatResponse(99));
    const frame = produceRecordsRequest(1, 9, new Uint8Array(6_000_000));
    const counts = [1, 2, 3].map(() => tracker.push(0, "request", undefined, frame).length);
    expect(counts).toEqual([0, 0, 4]);
  });
});
