import { describe, expect, it } from "vitest";
import { timeAt } from "../../support/capture_writer.ts";
import { handshake, type SegmentInit, Segments, track, Tracked } from "../../support/segments.ts";

/** A connection that both sides close, after two bytes from side 0 and one from side 1. */
const ENDED: readonly SegmentInit[] = [
  ...handshake(),
  { seq: 1, data: "ab", ack: 1 },
  { side: 1, seq: 1, data: "A", ack: 3, flags: "F" },
  { seq: 3, ack: 3, flags: "F" },
  { side: 1, seq: 3, ack: 4 },
];
const CLOSED_CHUNKS = ["#0 open", "#0.0 ab", "#0.1 A", "#0 close fin by 1"];

describe("TcpTracker", () => {
  it("matches segments to a connection by flow key, even if each has a new flow object", () => {
    const { tracker } = new Tracked();
    const segments = Array.from({ length: 6 }, (_, i) => {
      const side = i % 2 === 0 ? 0 : 1;
      return new Segments().of({ side, seq: 1 + Math.floor(i / 2), data: `${i}` });
    });
    const kinds = segments.flatMap((segment) => tracker.push(segment).map(({ kind }) => kind));
    expect(kinds.join(" ")).toBe("open bytes bytes bytes bytes bytes bytes");
  });

  it("distinguishes connections by port if both addresses are equal, and accepts equal ports", () => {
    const local = new Segments("127.0.0.1:40000", "127.0.0.1:9092");
    const both = [{ seq: 1, data: "a" }, { side: 1, seq: 1, data: "A" }, { seq: 2, data: "b" }];
    expect(new Tracked().pushOn(local, ...both as SegmentInit[])).toEqual([
      "#0 open",
      "#0.0 a",
      "#0.1 A",
      "#0.0 b",
    ]);
    const self = new Segments("[::1]:40000", "[::1]:40000");
    const tracked = new Tracked();
    const segments = [
      { seq: 1, flags: "S" },
      { side: 1, seq: 1, ack: 2, flags: "S" },
      { seq: 2, ack: 2, data: "a" },
      { side: 1, seq: 3, data: "b", ack: 2, flags: "F" },
    ];
    expect(tracked.pushOn(self, ...segments as SegmentInit[])).toEqual([
      "#0 open",
      "#0.0 a",
      "#0.0 b",
    ]);
    expect(tracked.end()).toEqual(["#0 close fin by 0"]);
  });
});

describe("TcpTracker determines which side opened a connection", () => {
  const findOpener = (...inits: SegmentInit[]) => {
    const tracked = new Tracked();
    tracked.push(...inits);
    expect(tracked.chunks.filter(({ kind }) => kind === "open")).toHaveLength(1);
    return tracked.chunks[0]!.connection.opener;
  };

  it("from the SYN, or else from the SYN-ACK", () => {
    const [syn, synAck, ack] = handshake() as [SegmentInit, SegmentInit, SegmentInit];
    expect(findOpener(syn)).toBe(0);
    expect(findOpener(synAck)).toBe(1);
    expect(findOpener(syn, synAck, ack)).toBe(0);
    expect(findOpener(synAck, syn)).toBe(1);
    expect(findOpener(ack, synAck)).toBe(0);
    expect(findOpener(ack)).toBeUndefined();
  });

  it("even if the SYN arrives after that side's data or its acknowledgment", () => {
    const first = { seq: 11, data: "a" };
    expect(findOpener(first, { seq: 10, flags: "S" })).toBe(0);
    expect(findOpener({ seq: 13, data: "c" }, first, { seq: 10, flags: "S" })).toBe(0);
    expect(findOpener({ side: 1, seq: 99, ack: 11, data: "x" }, { seq: 10, flags: "S" })).toBe(1);
  });

  it("even if a stale packet of the other side precedes the SYN-ACK", () => {
    const tracked = new Tracked();
    const segments: SegmentInit[] = [
      { seq: 2 ** 31, flags: "S" },
      { side: 1, seq: 5_000, ack: 77 },
      { seq: 77, flags: "R" }, // From the previous connection between these endpoints.
      { seq: 2 ** 31, flags: "S" },
      { side: 1, seq: 2 ** 30, ack: 2 ** 31 + 1, flags: "S" },
      { seq: 2 ** 31 + 1, data: "a" },
      { side: 1, seq: 2 ** 30 + 1, data: "A" },
    ];
    expect(tracked.push(...segments)).toEqual(["#0 open", "#0.0 a", "#0.1 A"]);
  });
});

describe("TcpTracker with reused endpoints", () => {
  it("starts a new connection on a different SYN but not on a retransmitted one", () => {
    const again = handshake(9_000, 8_000);
    expect(track([...handshake(), ...handshake(), { seq: 1, data: "a" }, ...again, ...again]))
      .toEqual(["#0 open", "#0.0 a", "#0 close reused", "#1 open", "#1 close end"]);
    expect(track([...ENDED, ...handshake(), ...again])).toEqual([
      ...CLOSED_CHUNKS,
      "#1 open",
      "#1 close end",
    ]);
  });

  it("flushes buffered data before it starts the new connection", () => {
    const segments = [...handshake(), { seq: 3, data: "c" }, { seq: 900, flags: "S" }];
    expect(track(segments)).toEqual([
      "#0 open",
      "#0.0 hole 2 lost-segment",
      "#0.0 c",
      "#0 close reused",
      "#1 open",
      "#1 close end",
    ]);
  });

  it("starts a new connection on a SYN that is inconsistent with earlier data", () => {
    const seen = [{ seq: 1_000, data: "a" }, { side: 1, seq: 5, ack: 1_001 }] as const;
    const reused = ["#0 open", "#0.0 a", "#0 close reused", "#1 open", "#1 close end"];
    expect(track([...seen, { seq: 1_000, flags: "S" }])).toEqual(reused);
    expect(track([...seen, { side: 1, seq: 5, ack: 999, flags: "S" }])).toEqual(reused);
    expect(track([{ side: 1, seq: 5, ack: 500, data: "a" }, { seq: 500, flags: "S" }])).toEqual(
      reused,
    );
    expect(track([{ flags: "S" }, { side: 1, seq: 5, ack: 2 ** 25, flags: "S" }])).toEqual([
      "#0 open",
      "#0 close reused",
      "#1 open",
      "#1 close end",
    ]);
  });

  it("makes the sender of the new SYN side 0 if the direction is reversed", () => {
    const tracked = new Tracked();
    tracked.push(...ENDED);
    expect(tracked.push({ side: 1, seq: 70, flags: "S" }, { side: 1, seq: 71, data: "x" })).toEqual(
      ["#1 open", "#1.0 x"],
    );
    expect(tracked.chunks.at(-1)!.connection).toMatchObject({
      number: 1,
      ends: [{ port: 9092 }, { port: 40000 }],
      opener: 0,
    });
  });

  it("starts a new connection on data after both FINs, without a SYN", () => {
    const fresh = ["#1 open", "#1.0 x", "#1 close end"];
    for (const seq of [4, 5, 70_000, 2 ** 29, 2 ** 31 + 5, 2 ** 32 - 70_000]) {
      expect(track([...ENDED, { seq, data: "x" }])).toEqual([...CLOSED_CHUNKS, ...fresh]);
    }
    expect(track([...ENDED, { side: 1, seq: 500, data: "x" }])).toEqual([
      ...CLOSED_CHUNKS,
      ...fresh,
    ]);
  });

  it("ignores retransmissions, keep-alives and ACKs after both FINs", () => {
    const late = [
      { seq: 1, data: "ab" },
      { seq: 3, data: "?" },
      { seq: 3, flags: "F" },
      { seq: 4 },
      { side: 1, seq: 1, data: "A" },
      { side: 1, seq: 900, flags: "R" },
    ] as const;
    expect(track([...ENDED, ...late])).toEqual(CLOSED_CHUNKS);
  });

  it("starts a new connection on data after the sender's own FIN", () => {
    const half = [...handshake(), { seq: 1, flags: "F" }];
    expect(track([...half, { side: 1, seq: 1, data: "A" }])).toEqual([
      "#0 open",
      "#0.1 A",
      "#0 close fin by 0",
    ]);
    expect(track([...half, { seq: 2, data: "x" }])).toEqual([
      "#0 open",
      "#0 close fin by 0",
      "#1 open",
      "#1.0 x",
      "#1 close end",
    ]);
  });

  it("starts a new connection on data after the sender's reset, or far after the peer's", () => {
    const reset = [...handshake(), { seq: 1, data: "ab" }, { seq: 3, flags: "R" }];
    const fresh = ["#0 open", "#0.0 ab", "#0 close reset by 0", "#1 open", "#1.0 x"];
    expect(track([...reset, { seq: 3, data: "x" }]).slice(0, -1)).toEqual(fresh);
    expect(track([...reset, { side: 1, seq: 2 + 2 ** 16, data: "x" }]).slice(0, -1)).toEqual(fresh);
    expect(track([...reset, { side: 1, seq: 0, flags: "R" }, { side: 1, seq: 1, data: "x" }]))
      .toEqual([...fresh, "#1 close end"]);
  });

  it("starts a new connection on data from a side that was silent before the reset", () => {
    const segments = [
      { seq: 1, data: "a" },
      { seq: 2, flags: "R" },
      { side: 1, data: "x" },
    ] as const;
    expect(track(segments).slice(2)).toEqual([
      "#0 close reset by 0",
      "#1 open",
      "#1.0 x",
      "#1 close end",
    ]);
  });

  it("starts a new connection on data more than 16 MiB before the current position, but not less", () => {
    const hole = 2 ** 25;
    const long = [...handshake(), { seq: 1, hole }, { seq: 1 + hole, flags: "F" }];
    const ended = [...long, { side: 1, seq: 1, flags: "F" } as const];
    const seq = 2 + hole - 2 ** 24;
    expect(track([...ended, { seq, data: "x" }]).at(-1)).toBe("#0 close fin by 0");
    expect(track([...ended, { seq: seq - 1, data: "x" }]).at(-1)).toBe("#1 close end");
  });

  it("starts a new connection on a SYN after a closed connection that had none", () => {
    const segments = [{ seq: 10, data: "a" }, { seq: 11, flags: "R" }, { seq: 9, flags: "S" }];
    expect(track(segments).slice(2)).toEqual(["#0 close reset by 0", "#1 open", "#1 close end"]);
  });

  it("does not start a new connection for data in flight during the peer's reset", () => {
    const tracked = new Tracked();
    const reset = [...handshake(), { seq: 1, data: "ab" }, { seq: 3, flags: "R" }];
    tracked.push(...reset);
    expect(tracked.push({ side: 1, seq: 900 }, { side: 1, seq: 2, data: "B" }))
      .toEqual(["#0 data-left-out"]);
    expect(tracked.push({ side: 1, seq: 1, data: "ABC" })).toEqual([]);
    expect(tracked.push({ side: 1, seq: 4 + 2 ** 16, data: "far" }, { seq: 1, data: "ab" }))
      .toEqual([]);
    expect(tracked.chunks.at(-1)).toMatchObject({
      text: "Ignored data in packet 7 that lies after the end of its connection",
    });
  });

  it("does not start a new connection for data reordered after the sender's reset", () => {
    const reset = [...handshake(), { seq: 1, data: "ab" }, { seq: 10, flags: "R" }];
    const told0 = ["#0 open", "#0.0 ab", "#0 close reset by 0"];
    expect(track([...reset, { seq: 9, data: "x" }])).toEqual([...told0, "#0 data-left-out"]);
    expect(track([...reset, { seq: 10, data: "x" }])).toEqual([
      ...told0,
      "#1 open",
      "#1.0 x",
      "#1 close end",
    ]);
  });

  it("starts a new connection on a jump of more than 1 GiB in either direction", () => {
    const start = { seq: 0, data: "a" };
    for (const jump of [2 ** 30, -(2 ** 30)]) {
      const near = track([start, { seq: 1 + jump, data: "x" }]);
      const far = track([start, { seq: 1 + jump + Math.sign(jump), data: "x" }]);
      expect(near.join()).not.toContain("#1");
      expect(far).toEqual([
        "#0 open",
        "#0.0 a",
        "#0 close reused",
        "#1 open",
        "#1.0 x",
        "#1 close end",
      ]);
    }
  });

  it("ignores resets and FINs with implausible sequence numbers", () => {
    const far = 2 ** 30 + 10;
    const segments = [
      ...handshake(),
      { seq: 1, data: "a" },
      { seq: far, flags: "R" },
      { seq: far, flags: "F" },
      { seq: 2, data: "b" },
    ];
    expect(track(segments)).toEqual(["#0 open", "#0.0 a", "#0.0 b", "#0 close end"]);
  });
});

describe("TcpTracker at the end of a connection", () => {
  it("lets the other side continue after one FIN", () => {
    const segments = [
      ...handshake(),
      { side: 1, seq: 1, flags: "F" },
      { seq: 1, data: "a" },
      { seq: 2, data: "b" },
      { seq: 3, flags: "F" },
    ] as const;
    expect(track(segments)).toEqual(["#0 open", "#0.0 a", "#0.0 b", "#0 close fin by 1"]);
    expect(track(segments.slice(0, -1)).at(-1)).toBe("#0 close fin by 1");
  });

  it("closes it at a FIN even if nothing else was captured", () => {
    expect(track([{ seq: 5, flags: "F" }])).toEqual(["#0 open", "#0 close fin by 0"]);
    const both = [{ seq: 5, flags: "F" }, { side: 1, seq: 9, flags: "F" }] as const;
    expect(new Tracked().push(...both)).toEqual(["#0 open", "#0 close fin by 0"]);
  });

  it("ignores a FIN that contradicts the sender's data or SYN", () => {
    const early = [
      { seq: 20 },
      { seq: 5, flags: "F" },
      { seq: 11, flags: "S", data: "a" },
    ] as const;
    expect(track(early)).toEqual(["#0 open", "#0.0 a", "#0 close end"]);
    const seqDistance = { seq: 5, data: "ef" };
    expect(track([...handshake(), seqDistance, { seq: 3, flags: "F" }, { seq: 1, data: "abcd" }]))
      .toEqual(
        [
          "#0 open",
          "#0.0 abcd",
          "#0.0 ef",
          "#0 close end",
        ],
      );
  });

  it("drops data that extends past a FIN", () => {
    const segments = [...handshake(), { seq: 3, flags: "F" }, { seq: 1, data: "abcd" }];
    expect(track(segments)).toEqual([
      "#0 open",
      "#0 data-left-out",
      "#0.0 ab",
      "#0 close fin by 0",
    ]);
  });

  it("closes all connections in order of last activity when the capture ends, and resets itself", () => {
    const tracked = new Tracked();
    const other = new Segments("10.0.0.3:1");
    tracked.push({ seq: 1, data: "a" });
    tracked.pushOn(other, { seq: 1, data: "A" });
    tracked.push({ seq: 3, data: "c" });
    expect(tracked.end()).toEqual([
      "#1 close end",
      "#0.0 hole 1 lost-segment",
      "#0.0 c",
      "#0 close end",
    ]);
    expect(tracked.end()).toEqual([]);
    expect(tracked.push({ seq: 4, data: "d" })).toEqual(["#2 open", "#2.0 d"]);
  });
});

describe("TcpTracker's connection limits", () => {
  const createSegments = (i: number) => new Segments(`10.0.0.3:${i}`);

  it("evict the least recently active connection above limits.connections", () => {
    for (const [limit, evicted] of [[2, 1], [3, 0], [4, 0]] as const) {
      const tracked = new Tracked({ connections: limit });
      [1, 2, 1, 3].forEach((i) => tracked.pushOn(createSegments(i), { seq: 1 }));
      const closed = tracked.chunks.filter(({ kind }) => kind === "close");
      expect(closed.map(({ connection }) => connection.number)).toEqual([1].slice(0, evicted));
    }
  });

  it("flush an evicted connection and use the time of its last packet", () => {
    const tracked = new Tracked({ connections: 1 });
    tracked.push({ seq: 1, data: "a" }, { seq: 3, data: "c", ms: 5 });
    expect(tracked.pushOn(createSegments(1), { seq: 1, data: "x", ms: 90 })).toEqual([
      "#0.0 hole 1 lost-segment",
      "#0.0 c",
      "#0 close evicted",
      "#1 open",
      "#1.0 x",
    ]);
    expect(tracked.chunks.find(({ kind }) => kind === "close")).toMatchObject({
      t: { seconds: 1_700_000_000, nanoseconds: 5e6 },
    });
    expect(tracked.push({ seq: 4, data: "d" })).toEqual([
      "#1 close evicted",
      "#2 open",
      "#2.0 d",
    ]);
  });

  it("evict closed connections first", () => {
    const tracked = new Tracked({ connections: 2 });
    tracked.pushOn(createSegments(1), { seq: 1 });
    tracked.push(...ENDED);
    expect(tracked.pushOn(createSegments(2), { seq: 1 })).toEqual(["#2 open"]);
    expect(tracked.pushOn(createSegments(3), { seq: 1 })).toEqual(["#0 close evicted", "#3 open"]);
  });

  it("bound the number of remembered closed connections", () => {
    const tracked = new Tracked();
    const reset = (i: number) =>
      tracked.pushOn(new Segments(`10.0.0.3:${i}`), { seq: 1, flags: "R" }).length;
    const counts = Array.from({ length: 10_002 }, (_, i) => reset(i));
    expect(counts.every((n) => n === 2)).toBe(true);
    expect([reset(2), reset(0)]).toEqual([0, 2]);
  });

  it("close a connection after exactly idleMs", () => {
    for (const [ms, isIdle] of [[299.999999, false], [300, false], [300.000001, true]] as const) {
      const tracked = new Tracked({ idleMs: 200 });
      tracked.push({ seq: 1, data: "a", ms: 50 }, { seq: 2, data: "b", ms: 100 });
      const closed = tracked.pushOn(createSegments(1), { ms });
      expect(closed).toEqual(isIdle ? ["#0 close idle", "#1 open"] : ["#1 open"]);
      const more = tracked.push({ seq: 3, data: "c" });
      expect(more).toEqual(isIdle ? ["#2 open", "#2.0 c"] : ["#0.0 c"]);
    }
  });

  it("record the time at which an idle close was detected", () => {
    const found = (ms: number, how: string) => ({
      kind: "close",
      t: timeAt(50_000),
      found: timeAt(1_000 * ms),
      how,
    });
    const first = { seq: 1, data: "a", ms: 50 };
    for (
      const [limits, how] of [[{ idleMs: 200 }, "idle"], [{ connections: 1 }, "evicted"]] as const
    ) {
      const tracked = new Tracked(limits);
      tracked.push(first);
      tracked.pushOn(createSegments(1), { ms: 900 });
      expect(tracked.chunks[2]).toMatchObject(found(900, how));
    }
    const tracked = new Tracked();
    tracked.push(first, { seq: 77, flags: "S", ms: 950 });
    expect(tracked.chunks[2]).toMatchObject(found(950, "reused"));
    tracked.push({ seq: 78, flags: "R", ms: 999 });
    tracked.end();
    for (const chunk of tracked.chunks.slice(3)) expect("found" in chunk).toBe(false);
  });

  it("do not time out a connection on its own next packet", () => {
    const tracked = new Tracked({ idleMs: 200 });
    tracked.pushOn(createSegments(1), { ms: 10 });
    const two = [{ seq: 1, data: "a", ms: 50 }, { seq: 2, data: "b", ms: 900 }];
    expect(tracked.push(...two)).toEqual(["#1 open", "#1.0 a", "#0 close idle", "#1.0 b"]);
    expect(tracked.push({ seq: 9_999, flags: "S", ms: 1_800 })).toEqual([
      "#1 close idle",
      "#2 open",
    ]);
  });

  it("forget idle closed connections silently", () => {
    const tracked = new Tracked({ idleMs: 200 });
    tracked.push(...ENDED);
    expect(tracked.pushOn(createSegments(1), { ms: 900 })).toEqual(["#1 open"]);
    expect(tracked.push({ seq: 1, data: "ab" })).toEqual(["#2 open", "#2.0 ab"]);
  });

  it("do not time out connections without timestamps", () => {
    const tracked = new Tracked({ idleMs: 0 });
    const none = { ms: null };
    tracked.push({ seq: 1, data: "a", ...none });
    tracked.pushOn(createSegments(1), none, none);
    const more = [{ seq: 2, data: "b", ms: 9_000 }, { seq: 3, data: "c", ms: 9_001 }];
    expect(tracked.push(...more)).toEqual(["#0.0 b", "#1 close idle", "#0.0 c"]);
  });
});
