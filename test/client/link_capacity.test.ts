import { describe, expect, it } from "vitest";
import { ClientError } from "kafka-wire";
import { LinkCapacity } from "../../codec/client/context/link_capacity.ts";

const TIMEOUT = new ClientError("no response", { reason: "CALL_TIMEOUT", sent: "maybe" });

/** Sends the limit again and again, and returns the duration of each request. */
function measure(link: LinkCapacity, latencyMs: number, kbps: number, count = 30): number[] {
  return Array.from({ length: count }, () => {
    const bytes = link.getMaxBytes(1);
    const durationMs = latencyMs + bytes * 8 / kbps;
    link.handleResponse(bytes, durationMs);
    return durationMs;
  });
}

describe("LinkCapacity", () => {
  for (const timeoutMs of [3_000, 30_000, 600_000]) {
    it(`fills any link, within a timeout of ${timeoutMs} ms and without a stall`, () => {
      for (const kbps of [128, 256, 2_000, 50_000]) {
        const durationsMs = measure(new LinkCapacity(timeoutMs, 128), 100, kbps);
        expect(Math.max(...durationsMs)).toBeLessThan(Math.min(timeoutMs * 0.85, 10_000));
        expect(durationsMs.at(-1)).toBeGreaterThan(900);
      }
    });
  }

  for (const [timeoutMs, latencyMs] of [[30_000, 6_000], [30_000, 15_000], [3_000, 2_000]]) {
    it(`grows although a broker needs ${latencyMs} of ${timeoutMs} ms for any request`, () => {
      const link = new LinkCapacity(timeoutMs!, 128);
      expect(Math.max(...measure(link, latencyMs!, 50_000, 40))).toBeLessThan(timeoutMs!);
      expect(link.getMaxBytes(1)).toBeGreaterThan(1_000_000);
    });
  }

  it("extends the timeout up to four times, and returns to it once requests are fast", () => {
    const link = new LinkCapacity(30_000, 128);
    const timeoutsMs = [0, 1, 2].map(() => {
      link.handleFailure(TIMEOUT, link.extendedTimeoutMs);
      return link.extendedTimeoutMs;
    });
    expect(timeoutsMs).toEqual([60_000, 120_000, 120_000]);
    measure(link, 1, 50_000);
    expect(link.extendedTimeoutMs).toBe(30_000);
  });

  it("learns nothing from a request that was not sent, or that has failed quickly", () => {
    const link = new LinkCapacity(30_000, 128);
    link.handleFailure(new ClientError("no connection", { reason: "CALL_TIMEOUT" }), 30_000);
    link.handleFailure(TIMEOUT, 100);
    expect([link.getMaxBytes(1), link.extendedTimeoutMs]).toEqual([80_000, 30_000]);
  });
});
