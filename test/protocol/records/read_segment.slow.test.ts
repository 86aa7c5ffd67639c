import { describe, expect, it } from "vitest";
import { registry } from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { concat } from "../../support/bytes.ts";
import {
  batchesIn,
  chunked,
  first,
  readEvents,
  recordsIn,
  second,
  third,
  warningsIn,
} from "./segment_events.ts";

const SCAN_LIMIT = 2 ** 28;

/** Reads a log and counts the bytes that it checksums. */
async function readAndCount(log: Uint8Array) {
  let checksummed = 0;
  // Every checksum is computed over `batch.subarray(21)`.
  const { subarray } = Uint8Array.prototype;
  Uint8Array.prototype.subarray = function (start, end) {
    if (start === 21 && end === undefined) checksummed += this.length - start;
    return subarray.call(this, start, end) as Uint8Array<ArrayBuffer>;
  };
  const events = await readEvents(log).finally(() => {
    Reflect.deleteProperty(Uint8Array.prototype, "subarray");
  });
  expect(checksummed).toBeGreaterThan(0);
  return { events, checksummed };
}

describe("readSegment()", () => {
  it("scans many false headers in linear time", async () => {
    const forged = (length: number, baseOffset: bigint) => {
      const header = new Uint8Array(61);
      const view = new DataView(header.buffer);
      view.setBigInt64(0, baseOffset);
      view.setInt32(8, length);
      view.setInt8(16, 2);
      return header;
    };
    const empty = (baseOffset: bigint) => encodePlainBatch({ baseOffset, records: [] });
    const count = 8_000;
    const size = count * 122;
    const log = new Uint8Array(size);
    for (let i = 0; i < count; i++) {
      log.set(empty(BigInt(2 * i)), i * 122);
      log.set(forged(size - i * 122 - 61 - 12 - 5, BigInt(2 * i + 1)), i * 122 + 61);
    }
    const { events, checksummed } = await readAndCount(log);
    expect(checksummed).toBeLessThan(SCAN_LIMIT + 2 * size); // Without a limit, it is 4 GB.
    expect(warningsIn(events).map(({ code }) => code)).toContain("scan-limit");
  });

  it("stops searching when the scan limit is reached", async () => {
    const size = 40_000_000;
    const log = new Uint8Array(size + 1_000);
    const view = new DataView(log.buffer);
    log[0] = 255; // Not a batch.
    log[16] = 2; // The search then ignores legacy headers, whose checksum is not counted.
    for (let i = 1; i < 700; i++) {
      const at = i;
      if (i % 70 !== 1) continue;
      view.setInt32(at + 8, size);
      log[at + 16] = 2;
    }
    const { events, checksummed } = await readAndCount(log);
    const [warning] = warningsIn(events);
    expect(warning).toMatchObject({ code: "scan-limit", fileOffset: 0, bytes: log.length });
    expect(checksummed).toBeGreaterThan(SCAN_LIMIT);
    expect(checksummed).toBeLessThan(SCAN_LIMIT + size);
  });

  it("yields the same events in chunks of 0 to 200 bytes", async () => {
    const log = concat(first, second, new Uint8Array(30).fill(9), third, third.subarray(0, 40));
    const whole = await readEvents(log);
    for (let size = 1; size <= 200; size++) {
      expect(await readEvents(chunked(log, size)), `${size} bytes`).toEqual(whole);
    }
  });

  it("never throws for a flipped bit and loses at most the affected batch", async () => {
    const log = concat(first, second, third);
    for (let bit = 0; bit < log.length * 8; bit++) {
      const flipped = log.slice();
      flipped[bit >> 3]! ^= 1 << (bit & 7);
      const events = await readEvents(flipped, { registry });
      const whole = batchesIn(events).filter(({ crcValid }) => crcValid).length;
      expect(whole, `bit ${bit}`).toBeGreaterThanOrEqual(2);
      expect(recordsIn(events).length).toBe(2 * whole);
    }
  });
});
