// The outcome of these tests depends on real time.

import { describe, expect, it } from "vitest";
import { FrameReader } from "kafka-wire";
import { createFrame, METADATA } from "./bytes.ts";
import { drain } from "./drain.ts";

describe("FrameReader takes linear time for", () => {
  // Measured 40 to 180 ms each on two busy cores; quadratic work would take minutes.
  it("10 MB in chunks of 100", () => {
    const frame = createFrame(10_000_000);
    const reader = new FrameReader();
    const got = timed(() => {
      for (let i = 0; i < frame.length; i += 100) {
        reader.push(frame.subarray(i, i + 100));
        const next = reader.next();
        if (next) return next;
      }
      return undefined;
    });
    expect(got?.length).toBe(frame.length);
    for (let i = 4; i < frame.length; i += 4_999) expect(got![i]).toBe(frame[i]);
  });

  it("100,000 small frames in one chunk", () => {
    const reader = new FrameReader();
    reader.push(new Uint8Array(4 * 100_000));
    expect(timed(() => drain(reader)).length).toBe(100_000);
  });

  it("100,000 queued chunks", () => {
    const reader = new FrameReader();
    const count = timed(() => {
      for (let i = 0; i < 100_000; i++) reader.push(METADATA);
      return drain(reader).length;
    });
    expect(count).toBe(100_000);
  });
});

function timed<T>(run: () => T): T {
  const start = performance.now();
  const result = run();
  expect(performance.now() - start).toBeLessThan(2_000);
  return result;
}
