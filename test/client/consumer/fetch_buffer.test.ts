import { describe, expect, it } from "vitest";
import { encodeBatch, encodePlainBatch } from "kafka-wire/records";
import { FetchBuffer } from "../../../codec/client/consumer/fetching/fetch_buffer.ts";
import { MemoryBudget } from "../../../codec/client/consumer/shared/memory_budget.ts";
import type { FetchedRecord } from "../../../codec/client/consumer/shared/record.ts";
import { concatBytes } from "../../../codec/protocol/records/concat_bytes.ts";
import { encodeOffsets, P0, range } from "./harness.ts";

const origin = { owner: P0, signal: new AbortController().signal };

function add(buffer: FetchBuffer, ...batches: Uint8Array[]): void {
  buffer.add({ records: concatBytes(batches) }, () => {});
}

/** Decodes one batch at a time, and takes all records. */
async function drain(buffer: FetchBuffer): Promise<FetchedRecord[]> {
  const records = [];
  while (buffer.hasBatches) {
    await buffer.decode(origin, { count: 1, maxBytes: Infinity, endOffset: undefined }, {});
    while (buffer.decodedCount > 0) records.push(buffer.take());
  }
  return records;
}

async function drainOffsets(buffer: FetchBuffer): Promise<number[]> {
  return (await drain(buffer)).map(({ offset }) => Number(offset));
}

describe("FetchBuffer", () => {
  it("returns each record once if responses overlap, and then counts no bytes", async () => {
    const buffer = new FetchBuffer(3n, new MemoryBudget(1).open());
    const [a, b, c, d] = [0, 2, 4, 6].map((first) => encodeOffsets([first, first + 1]));
    add(buffer, a!, b!, c!.subarray(0, 30));
    add(buffer, a!);
    add(buffer, a!, b!, c!, d!, c!);
    expect(buffer.fetchOffset).toBe(8n);
    expect(await drainOffsets(buffer)).toEqual(range(3, 8));
    expect(buffer).toMatchObject({ position: 8n, bytes: 0, error: undefined });
  });

  it("drops what follows a batch that it cannot decode, and then counts no bytes", async () => {
    const buffer = new FetchBuffer(0n, new MemoryBudget(1).open());
    const records = [{ timestamp: 0n }];
    const compressors = { gzip: () => Uint8Array.of(1) };
    const damaged = await encodeBatch({ baseOffset: 1n, records, codec: "gzip" }, { compressors });
    add(buffer, encodeOffsets([0]), damaged, encodeOffsets([2]));
    add(buffer, encodeOffsets([3]));
    expect(await drainOffsets(buffer)).toEqual([0]);
    expect(buffer).toMatchObject({ position: 1n, bytes: 0, error: expect.any(Object) });
  });

  it("does not keep a large response alive for each of a slow partition's records", async () => {
    const buffer = new FetchBuffer(0n, new MemoryBudget(1).open());
    const responseBytes = 100_000;
    for (const i of range(0, 50)) {
      const records = [{ timestamp: 0n, value: Uint8Array.of(i) }];
      const batch = encodePlainBatch({ baseOffset: BigInt(i), records });
      const response = new Uint8Array(responseBytes);
      response.set(batch);
      buffer.add({ records: response.subarray(0, batch.length) }, () => {});
    }
    const values = (await drain(buffer)).map(({ value }) => value!);
    expect(values.map(([byte]) => byte)).toEqual(range(0, 50));
    const retainedBytes = values.reduce((sum, { buffer }) => sum + buffer.byteLength, 0);
    expect(retainedBytes).toBeLessThan(3 * responseBytes);
  });
});
