import { describe, expect, it } from "vitest";
import type { DecoderLimits } from "../../../codec/capture/options.ts";
import { captureLimits } from "../../../codec/capture/options.ts";
import { handshake, type SegmentInit, Segments, Tracked } from "../../support/segments.ts";

/** Returns a tracker that has seen the handshake and byte 1 of side 0. */
function startTracker(limits: Partial<DecoderLimits> = {}): Tracked {
  const tracked = new Tracked(limits);
  tracked.push(...handshake(), { seq: 1, data: "a", ack: 1, ms: 0 });
  return tracked;
}

const AHEAD = { seq: 5, data: "efgh" } as const;
const GAP_SKIPPED = ["#0.0 hole 3 lost-segment", "#0.0 efgh"];

describe("TcpTracker reports a gap as lost", () => {
  it("and then continues in order, dropping the missing data if it arrives later", () => {
    const tracked = startTracker({ pendingSegments: 0 });
    expect(tracked.push(AHEAD)).toEqual(GAP_SKIPPED);
    expect(tracked.push({ seq: 9, data: "i" }, { seq: 2, data: "bcd" })).toEqual(["#0.0 i"]);
    expect(tracked.end()).toEqual(["#0 close end"]);
  });

  it("with the timestamp of the segment that follows it", () => {
    const tracked = startTracker();
    tracked.push({ ...AHEAD, ms: 25 }, { seq: 2, ms: 1_500 });
    tracked.end();
    const hole = tracked.chunks.find(({ kind }) => kind === "hole");
    expect(hole).toMatchObject({ t: { seconds: 1_700_000_000, nanoseconds: 25e6 } });
  });

  it("at a reset, in both directions", () => {
    const tracked = startTracker();
    tracked.push(AHEAD, { side: 1, seq: 4, data: "D" }, { side: 1, seq: 1, data: "A" });
    expect(tracked.push({ side: 1, seq: 5, flags: "R" })).toEqual([
      ...GAP_SKIPPED,
      "#0.1 hole 2 lost-segment",
      "#0.1 D",
      "#0 close reset by 1",
    ]);
  });

  it("but not when a FIN arrives before the gap is filled", () => {
    const tracked = startTracker();
    expect(tracked.push({ seq: 9, flags: "F" }, { seq: 4, data: "defgh" })).toEqual([]);
    expect(tracked.push({ seq: 2, data: "bc" })).toEqual(["#0.0 bc", "#0.0 defgh"]);
    expect(tracked.push({ side: 1, seq: 1, ack: 10, flags: "F" })).toEqual(["#0 close fin by 0"]);
  });

  it("before a FIN, once the wait has timed out", () => {
    const tracked = startTracker();
    tracked.push({ seq: 9, flags: "F", ms: 10 }, { side: 1, seq: 1, flags: "F" });
    const others = new Segments("10.0.0.3:1", "10.0.0.4:2");
    expect(tracked.pushOn(others, { ms: 2_010.001 })).toEqual([
      "#0.0 hole 7 lost-segment",
      "#0 close fin by 0",
      "#1 open",
    ]);
  });
});

describe("TcpTracker buffers data after a gap", () => {
  it("up to exactly pendingBytes", () => {
    for (const [limit, isLost] of [[3, true], [4, false], [5, false]] as const) {
      const tracked = startTracker({ pendingBytes: limit });
      expect(tracked.push(AHEAD)).toEqual(isLost ? GAP_SKIPPED : []);
    }
    const tracked = startTracker({ pendingBytes: 6 });
    const more = tracked.push(AHEAD, { side: 1, seq: 9, data: "IJ" }, { seq: 12, data: "lm" });
    expect(more).toEqual([]);
    expect(tracked.push({ seq: 14, data: "n" })).toEqual(GAP_SKIPPED);
  });

  it("without counting uncaptured bytes", () => {
    expect(startTracker({ pendingBytes: 4 }).push({ ...AHEAD, hole: 1_000 })).toEqual([]);
  });

  it("up to exactly pendingSegments", () => {
    for (const [limit, isLost] of [[2, true], [3, false], [4, false]] as const) {
      const tracked = startTracker({ pendingSegments: limit });
      const segments = [AHEAD, { seq: 20, data: "t" }, { seq: 22, data: "v", flags: "F" }];
      expect(tracked.push(...segments)).toEqual(isLost ? GAP_SKIPPED : []);
    }
  });

  it("for exactly pendingMs of capture time", () => {
    const nanosecond = 1e-6;
    for (
      const [ms, isLost] of [[299 - nanosecond, false], [299, false], [299.001, true]] as const
    ) {
      const tracked = startTracker({ pendingMs: 200 });
      tracked.push({ ...AHEAD, ms: 99 });
      expect(tracked.push({ side: 1, seq: 1, ms })).toEqual(isLost ? GAP_SKIPPED : []);
    }
  });

  it("without extending the timeout when more data arrives", () => {
    const tracked = startTracker({ pendingMs: 200 });
    tracked.push({ ...AHEAD, ms: 99 }, { seq: 11, data: "k", ms: 150 });
    expect(tracked.push({ seq: 14, data: "n", ms: 300 })).toEqual(GAP_SKIPPED);
    expect(tracked.push({ seq: 15, data: "o", ms: 350 })).toEqual([]);
    expect(tracked.push({ seq: 16, data: "p", ms: 351 })).toEqual([
      "#0.0 hole 2 lost-segment",
      "#0.0 k",
    ]);
  });

  it("with a new timeout for the next gap once the first is filled", () => {
    const tracked = startTracker({ pendingMs: 200 });
    tracked.push({ ...AHEAD, ms: 99 }, { seq: 11, data: "k", ms: 150 });
    expect(tracked.push({ seq: 2, data: "bcd", ms: 299 })).toEqual(["#0.0 bcd", "#0.0 efgh"]);
    expect(tracked.push({ side: 1, seq: 1, ms: 350 })).toEqual([]);
    expect(tracked.push({ side: 1, seq: 1, ms: 350.1 })).toEqual([
      "#0.0 hole 2 lost-segment",
      "#0.0 k",
    ]);
  });

  it("until packets of other connections advance the clock past the timeout", () => {
    const tracked = startTracker({ pendingMs: 200 });
    const [second, third] = [new Segments("10.0.0.3:1", "10.0.0.4:2"), new Segments("10.0.0.5:3")];
    tracked.push({ ...AHEAD, ms: 100 });
    tracked.pushOn(second, { seq: 1, data: "A", ms: 150 }, { seq: 3, data: "C" });
    expect(tracked.pushOn(third, { ms: 300 })).toEqual(["#2 open"]);
    expect(tracked.pushOn(third, { ms: 300.1 })).toEqual(GAP_SKIPPED);
    expect(tracked.pushOn(third, { ms: 350.1 })).toEqual([]);
    expect(tracked.pushOn(third, { ms: 350.2 })).toEqual([
      "#1.0 hole 1 lost-segment",
      "#1.0 C",
    ]);
  });

  it("and applies the timeout at the latest on the connection's own next packet", () => {
    const tracked = startTracker({ pendingMs: 200 });
    const [second, third, clock] = [3, 4, 5].map((i) => new Segments(`10.0.0.${i}:1`));
    tracked.push({ ...AHEAD, ms: 0 }, { seq: 11, data: "k", ms: 90 });
    tracked.pushOn(second!, { seq: 1, data: "A", ms: 50 }, { seq: 3, data: "C" });
    tracked.push({ seq: 2, data: "bcd", ms: 100 });
    tracked.pushOn(third!, { seq: 1, data: "A", ms: 150 }, { seq: 3, data: "C" });
    // The first gap is filled. The second has waited since 90 ms and delays no other connection.
    expect(tracked.pushOn(clock!, { ms: 210 })).toEqual(["#3 open"]);
    expect(tracked.pushOn(clock!, { ms: 260 })).toEqual(["#1.0 hole 1 lost-segment", "#1.0 C"]);
    // Checks the stream that has waited since 150 ms.
    expect(tracked.pushOn(clock!, { ms: 295 })).toEqual([]);
    expect(tracked.push({ seq: 9, data: "ij", ms: 296 })).toEqual([
      "#0.0 hole 2 lost-segment",
      "#0.0 k",
    ]);
  });

  it("indefinitely if packets have no timestamps", () => {
    const tracked = new Tracked({ pendingMs: 0 });
    const inits = [
      { seq: 1, data: "a" },
      AHEAD,
      ...Array.from({ length: 200 }, () => ({ seq: 2 })),
    ];
    expect(tracked.push(...inits.map((init) => ({ ...init, ms: null })))).toEqual([
      "#0 open",
      "#0.0 a",
    ]);
    expect(tracked.end().slice(0, 2)).toEqual(GAP_SKIPPED);
  });

  it("and starts the timeout at the first timestamp if earlier packets had none", () => {
    const tracked = new Tracked({ pendingMs: 200 });
    tracked.push({ seq: 1, data: "a", ms: null }, { ...AHEAD, ms: null });
    expect(tracked.push({ seq: 9, ms: 5_000 }, { seq: 9, ms: 5_200 })).toEqual([]);
    expect(tracked.push({ seq: 9, ms: 5_200.1 })).toEqual(GAP_SKIPPED);
  });

  it("up to the default limits", () => {
    const limits = captureLimits();
    expect(limits.pendingBytes).toBe(4 * 2 ** 20);
    const data = new Uint8Array(limits.pendingBytes / 4);
    const tracked = startTracker();
    const inits = [0, 1, 2, 3].map((i) => ({ seq: 5 + i * data.length, data }));
    expect(tracked.push(...inits)).toEqual([]);
    const more = tracked.push({ seq: 5 + 4 * data.length, data: "x" });
    expect(more[0]).toBe("#0.0 hole 3 lost-segment");
    const few = startTracker();
    for (let i = 0; i < 1_024; i++) expect(few.push({ seq: 5 + 2 * i, data: "x" })).toEqual([]);
    expect(few.push({ seq: 5 + 2 * 1_024, data: "x" })).toEqual([
      "#0.0 hole 3 lost-segment",
      "#0.0 x",
    ]);
  });
});

describe("TcpTracker skips a gap that the receiver acknowledged", () => {
  const acknowledge = { side: 1, seq: 1, ack: 9 } as const;
  const nothing = { side: 1, seq: 1 } as const;
  const some = (n: number, init: SegmentInit) => Array.from({ length: n }, () => init);

  it("after 64 more packets of the connection", () => {
    const tracked = startTracker();
    expect(tracked.push(AHEAD, acknowledge, ...some(63, nothing))).toEqual([]);
    expect(tracked.push(nothing)).toEqual(GAP_SKIPPED);
  });

  it("whether those packets are duplicate ACKs or come from the sender", () => {
    const tracked = startTracker();
    expect(tracked.push(AHEAD, ...some(32, acknowledge), ...some(32, { seq: 9 }))).toEqual([]);
    expect(tracked.push({ seq: 9, data: "i" })).toEqual([...GAP_SKIPPED, "#0.0 i"]);
  });

  it("unless the 64th packet fills it", () => {
    const tracked = startTracker();
    tracked.push(AHEAD, acknowledge, ...some(63, nothing));
    expect(tracked.push({ seq: 2, data: "bcd" })).toEqual(["#0.0 bcd", "#0.0 efgh"]);
  });

  it("after 100 ms", () => {
    const tracked = startTracker();
    tracked.push(AHEAD, { ...acknowledge, ms: 40 });
    expect(tracked.push({ ...nothing, ms: 139.999 })).toEqual([]);
    expect(tracked.push({ ...nothing, ms: 140 })).toEqual(GAP_SKIPPED);
  });

  it("without counting the packets of other connections", () => {
    const tracked = startTracker();
    const others = new Segments("10.0.0.3:1", "10.0.0.4:2");
    tracked.push(AHEAD, acknowledge);
    expect(tracked.pushOn(others, ...some(100, { ms: 200 }))).toEqual(["#1 open"]);
  });

  it("unless only part of the gap was acknowledged", () => {
    const tracked = startTracker();
    expect(tracked.push(AHEAD, { ...acknowledge, ack: 4 }, ...some(100, nothing))).toEqual([]);
    expect(tracked.push({ ...acknowledge, ack: 5 }, ...some(63, nothing))).toEqual([]);
    expect(tracked.push(nothing)).toEqual(GAP_SKIPPED);
  });

  it("and starts counting when data follows the gap, if that is later than the ACK", () => {
    const tracked = startTracker();
    expect(tracked.push(acknowledge, ...some(100, nothing), AHEAD, ...some(63, nothing))).toEqual(
      [],
    );
    expect(tracked.push(nothing)).toEqual(GAP_SKIPPED);
  });

  it("and starts counting at the first ACK, regardless of later ones", () => {
    const tracked = startTracker();
    tracked.push({ ...acknowledge, data: "A" }, { side: 1, seq: 2, ack: 9, data: "B" });
    tracked.push(AHEAD, ...some(30, nothing), { ...acknowledge, ack: 12 }, ...some(32, nothing));
    expect(tracked.push(nothing)).toEqual(GAP_SKIPPED);
  });

  it("even after many buffered segments have been emitted", () => {
    const tracked = startTracker();
    for (let seq = 3; seq < 203; seq++) tracked.push({ seq, data: "x" });
    tracked.push({ seq: 210, data: "y" }, { ...acknowledge, ack: 211 });
    expect(tracked.push({ seq: 2, data: "x" })).toHaveLength(201);
    expect(tracked.push({ seq: 220, data: "z" }, ...some(61, nothing))).toEqual([]);
    expect(tracked.push(nothing)).toEqual(["#0.0 hole 7 lost-segment", "#0.0 y"]);
    expect(tracked.push(...some(100, nothing))).toEqual([]);
  });

  it("and counts packets separately for each gap", () => {
    const tracked = startTracker();
    const second = { seq: 11, data: "k" };
    const segments = [AHEAD, second, acknowledge, ...some(30, nothing)];
    expect(tracked.push(...segments, { ...acknowledge, ack: 12 }, ...some(32, nothing))).toEqual(
      [],
    );
    expect(tracked.push(nothing)).toEqual(GAP_SKIPPED);
    expect(tracked.push(...some(30, nothing))).toEqual([]);
    expect(tracked.push(nothing)).toEqual(["#0.0 hole 2 lost-segment", "#0.0 k"]);
  });

  it("without restarting the count when a late segment shrinks the gap", () => {
    const tracked = startTracker();
    tracked.push(AHEAD, acknowledge, ...some(60, nothing));
    expect(tracked.push({ seq: 3, data: "c" }, ...some(2, nothing))).toEqual([]);
    expect(tracked.push(nothing)).toEqual([
      "#0.0 hole 1 lost-segment",
      "#0.0 c",
      "#0.0 hole 1 lost-segment",
      "#0.0 efgh",
    ]);
  });

  it("unless the acknowledgment number is implausible", () => {
    const tracked = startTracker();
    const wild = { ...acknowledge, ack: 2 + 2 ** 30 + 1 };
    expect(tracked.push(AHEAD, wild, ...some(100, nothing))).toEqual([]);
    expect(tracked.push({ ...wild, ack: 2 + 2 ** 30 }, ...some(64, nothing))).toEqual(GAP_SKIPPED);
  });
});

describe("TcpTracker's buffer limit for all connections", () => {
  /** Creates two connections with a one-byte gap each, followed by four and three bytes. */
  function two(limits: Partial<DecoderLimits>): string[] {
    const tracked = new Tracked(limits);
    const other = new Segments("10.0.0.3:1", "10.0.0.4:2");
    tracked.push({ seq: 1, data: "a" }, { seq: 3, data: "cdef" });
    return tracked.pushOn(other, { seq: 1, data: "A" }, { seq: 3, data: "CDE" }).slice(2);
  }

  it("allows exactly totalPendingBytes and then flushes the oldest gap", () => {
    const oldest = ["#0.0 hole 1 lost-segment", "#0.0 cdef"];
    expect(two({ totalPendingBytes: 6 })).toEqual(oldest);
    expect(two({ totalPendingBytes: 7 })).toEqual([]);
    expect(two({ totalPendingBytes: 8 })).toEqual([]);
  });

  it("flushes further gaps if one is not enough", () => {
    const tracked = new Tracked({ totalPendingBytes: 2 });
    tracked.push({ seq: 1, data: "a" }, { seq: 3, data: "c" }, { seq: 5, data: "e" });
    const other = new Segments("10.0.0.3:1", "10.0.0.4:2");
    expect(tracked.pushOn(other, { seq: 1, data: "A" }, { seq: 3, data: "CDE" })).toEqual([
      "#1 open",
      "#1.0 A",
      "#0.0 hole 1 lost-segment",
      "#0.0 c",
      "#0.0 hole 1 lost-segment",
      "#0.0 e",
      "#1.0 hole 1 lost-segment",
      "#1.0 CDE",
    ]);
  });

  it("no longer counts data that has been emitted", () => {
    const tracked = new Tracked({ totalPendingBytes: 3 });
    tracked.push({ seq: 1, data: "a" });
    for (let seq = 2; seq < 100; seq += 4) {
      expect(tracked.push({ seq: seq + 1, data: "345" }, { seq, data: "2" })).toEqual([
        "#0.0 2",
        "#0.0 345",
      ]);
    }
  });

  it("also bounds the number of small segments", () => {
    const tracked = new Tracked({ totalPendingBytes: 1_024 * 256 + 255 });
    let lost = 0;
    for (let i = 0; i < 1_030; i++) {
      const segments = new Segments("10.0.0.3:9", `10.0.0.4:${1 + i}`);
      const texts = tracked.pushOn(segments, { seq: 1, data: "a" }, { seq: 3, data: "c" });
      lost += texts.filter((text) => text.endsWith("lost-segment")).length;
      expect(lost).toBe(Math.max(0, i + 1 - 1_024));
    }
  });
});
