import { describe, expect, it } from "vitest";
import { handshake, type SegmentInit, toBytes, track, Tracked } from "../../support/segments.ts";

/** Returns the segment from `from` to `to` of a stream with fixed content. */
const ALPHABET = "abcdefghijklmnopqrstuvwxyz";
function part(from: number, to: number, first = 1): SegmentInit {
  return { seq: first + from, data: ALPHABET.slice(from, to) };
}

/** Returns the chunks between open and close, for segments that follow a handshake. */
function trackAfterHandshake(...inits: SegmentInit[]): string[] {
  const all = track([...handshake(), ...inits]);
  expect([all[0], all.at(-1)]).toEqual(["#0 open", "#0 close end"]);
  return all.slice(1, -1);
}

describe("TcpTracker.push()", () => {
  it("reorders every permutation of five segments", () => {
    for (const order of permutations([0, 1, 2, 3, 4])) {
      const segments = order.map((i) => part(2 * i, 2 * i + 2));
      expect(trackAfterHandshake(...segments).join()).toBe(
        "#0.0 ab,#0.0 cd,#0.0 ef,#0.0 gh,#0.0 ij",
      );
    }
  });

  it("handles wrapping sequence numbers in any order", () => {
    const first = 2 ** 32 - 10;
    for (const order of permutations([0, 1, 2, 3])) {
      const segments = order.map((i) => part(5 * i, 5 * i + 5, first + 1));
      const all = track([...handshake(first), ...segments]);
      expect(all.slice(1, -1).join()).toBe("#0.0 abcde,#0.0 fghij,#0.0 klmno,#0.0 pqrst");
    }
  });

  it("handles a stream that wraps more than twice", () => {
    const tracked = new Tracked();
    tracked.push(...handshake());
    const step = 2 ** 29;
    let seq = 1;
    for (let i = 0; i < 20; i++, seq += step) {
      expect(tracked.push({ seq, data: "x", hole: step - 1 })).toEqual([
        "#0.0 x",
        `#0.0 hole ${step - 1} snaplen`,
      ]);
    }
    expect(tracked.push({ seq, data: "y" }, { seq: seq + 2, data: "?" })).toEqual(["#0.0 y"]);
    expect(tracked.push({ seq: seq + 1, data: "z" })).toEqual(["#0.0 z", "#0.0 ?"]);
  });

  it("counts one sequence number for SYN and FIN, and accepts data on a SYN", () => {
    const segments = [
      { seq: 100, flags: "S", data: "ab" },
      { side: 1, seq: 500, ack: 103, flags: "S" },
      { seq: 103, data: "cd", flags: "F" },
      { side: 1, seq: 501, ack: 106, flags: "F" },
    ] as const;
    expect(track(segments)).toEqual(["#0 open", "#0.0 ab", "#0.0 cd", "#0 close fin by 0"]);
  });

  it("places a FIN after the uncaptured bytes of its segment", () => {
    const segments = [...handshake(), part(2, 4), { ...part(0, 6), flags: "F" }, part(0, 1)];
    const tracked = new Tracked();
    tracked.push(...handshake(), part(3, 4), { ...part(2, 6), flags: "F" });
    expect(tracked.push(part(0, 2))).toEqual(["#0.0 ab", "#0.0 c*", "#0.0 d", "#0.0 ef*"]);
    expect(tracked.end()).toEqual(["#0 close fin by 0"]);
    expect(track(segments).slice(1)).toEqual([
      "#0.0 ab*",
      "#0.0 cd",
      "#0.0 ef*",
      "#0 close fin by 0",
    ]);
  });

  it("emits retransmitted SYN data once", () => {
    const segments: SegmentInit[] = [
      { seq: 100, flags: "S", data: "ab" },
      { side: 1, seq: 500, ack: 101, flags: "S" },
      { seq: 101, data: "abc" },
    ];
    expect(track(segments)).toEqual(["#0 open", "#0.0 ab", "#0.0 c*", "#0 close end"]);
  });

  it("ignores the payload of a reset", () => {
    const segments = [...handshake(), { side: 1, seq: 1, flags: "R", data: "why" } as const];
    expect(track(segments)).toEqual(["#0 open", "#0 close reset by 1"]);
  });

  it("ignores keep-alives of 0 and 1 bytes, including during a gap", () => {
    const alive = { seq: 2, data: "?" };
    expect(trackAfterHandshake(part(0, 2), alive, { seq: 2 }, part(3, 4), alive, part(2, 3)))
      .toEqual([
        "#0.0 ab",
        "#0.0 c",
        "#0.0 d",
      ]);
  });

  it("ignores keep-alives after a FIN", () => {
    expect(track([...handshake(), { seq: 1, flags: "F" }, { seq: 1, data: "?" }, { seq: 1 }]))
      .toEqual(["#0 open", "#0 close fin by 0"]);
  });

  it("starts a stream without a SYN at its first data, not at an ACK", () => {
    const segments: SegmentInit[] = [
      { seq: 50, ack: 9 },
      { seq: 70, data: "a" },
      { seq: 71, data: "b" },
    ];
    const tracked = new Tracked();
    expect([...tracked.push(...segments), ...tracked.end()]).toEqual([
      "#0 open",
      "#0.0 a",
      "#0.0 b",
      "#0 close end",
    ]);
    expect(tracked.chunks[0]!.connection.opener).toBeUndefined();
  });

  it("reports once that data before the first segment is dropped", () => {
    const segments: SegmentInit[] = [part(4, 6), part(0, 2), part(2, 4), part(3, 8)];
    expect(track(segments)).toEqual([
      "#0 open",
      "#0.0 ef",
      "#0 data-left-out",
      "#0.0 gh*",
      "#0 close end",
    ]);
  });

  it("accepts earlier data after a FIN that arrived first", () => {
    const segments = [{ seq: 5, flags: "F" }, part(2, 4), part(0, 1)] as const;
    expect(track(segments)).toEqual([
      "#0 open",
      "#0.0 cd",
      "#0 data-left-out",
      "#0 close fin by 0",
    ]);
    expect(track([{ seq: 5, flags: "F" }, part(0, 3), part(3, 4)])).toEqual([
      "#0 open",
      "#0.0 abc",
      "#0.0 d",
      "#0 close fin by 0",
    ]);
  });

  it("orders each direction independently when a response precedes its request", () => {
    const tracked = new Tracked();
    const [syn, synAck, ack] = handshake(10, 20);
    const flip = (init: SegmentInit): SegmentInit => ({ ...init, side: init.side === 1 ? 0 : 1 });
    const swapped = [synAck!, syn!, { side: 1, seq: 21, data: "reply" } as const, ack!, {
      seq: 11,
      data: "request",
    }].map(flip);
    expect(tracked.push(...swapped)).toEqual(["#0 open", "#0.0 reply", "#0.1 request"]);
    expect(tracked.chunks[0]!.connection).toEqual({
      number: 0,
      ends: [{ address: "10.0.0.1", port: 40000 }, { address: "10.0.0.2", port: 9092 }],
      opener: 1,
      hasSyn: [true, true],
    });
  });
});

describe("TcpTracker with retransmissions", () => {
  it("drops duplicates of emitted data, buffered data or both", () => {
    const segments = [part(0, 4), part(0, 4), part(2, 6), part(8, 10), part(8, 10), part(5, 12)];
    expect(trackAfterHandshake(...segments)).toEqual([
      "#0.0 abcd",
      "#0.0 ef*",
      "#0.0 gh*",
      "#0.0 ij",
      "#0.0 kl*",
    ]);
  });
});

describe("TcpTracker with segments truncated by the snap length", () => {
  it("emits the holes of buffered segments", () => {
    const cut = { ...part(2, 4), hole: 6 };
    expect(trackAfterHandshake(cut, part(0, 1), part(9, 12), part(1, 2))).toEqual([
      "#0.0 a",
      "#0.0 b",
      "#0.0 cd",
      "#0.0 hole 6 snaplen",
      "#0.0 kl*",
    ]);
    expect(trackAfterHandshake(part(0, 3), part(7, 8), { ...part(2, 4), hole: 5 })).toEqual([
      "#0.0 abc",
      "#0.0 d*",
      "#0.0 hole 3 snaplen",
      "#0.0 h",
      "#0.0 hole 1 snaplen",
    ]);
    expect(trackAfterHandshake(part(0, 5), { ...part(2, 4), hole: 5 })).toEqual([
      "#0.0 abcde",
      "#0.0 hole 4 snaplen",
    ]);
  });

  it("does not fill a hole from a later retransmission", () => {
    const cut = { ...part(0, 2), hole: 4 };
    expect(trackAfterHandshake(cut, part(0, 6), part(6, 7))).toEqual([
      "#0.0 ab",
      "#0.0 hole 4 snaplen",
      "#0.0 g",
    ]);
    expect(trackAfterHandshake({ ...part(1, 2), hole: 4 }, part(1, 6), part(0, 1))).toEqual([
      "#0.0 a",
      "#0.0 b",
      "#0.0 hole 4 snaplen",
    ]);
  });
});

describe("TcpTracker chunks", () => {
  it("keep their packet number, time and file offset after slicing and buffering", () => {
    const tracked = new Tracked();
    tracked.push(
      ...handshake(),
      { ...part(4, 8), fileOffset: 1_000, ms: 50 },
      { ...part(0, 6), fileOffset: 2_000, ms: 60 },
      { ...part(7, 9), fileOffset: 3_000, ms: 70 },
    );
    const { connection } = tracked.chunks[0]!;
    const t = (ms: number) => ({ seconds: 1_700_000_000, nanoseconds: ms * 1e6 });
    expect(tracked.chunks.slice(1)).toEqual([
      {
        kind: "bytes",
        connection,
        side: 0,
        t: t(60),
        bytes: toBytes("abcd"),
        packet: 5,
        fileOffset: 2_000,
        retransmitted: true,
      },
      {
        kind: "bytes",
        connection,
        side: 0,
        t: t(50),
        bytes: toBytes("efgh"),
        packet: 4,
        fileOffset: 1_000,
      },
      {
        kind: "bytes",
        connection,
        side: 0,
        t: t(70),
        bytes: toBytes("i"),
        packet: 6,
        fileOffset: 3_001,
        retransmitted: true,
      },
    ]);
    expect(tracked.chunks.every((chunk) => chunk.connection === connection)).toBe(true);
  });

  it("are views for in-order data and copies for small buffered segments", () => {
    const file = new Uint8Array(1_000);
    const tracked = new Tracked();
    const push = (seq: number) => tracked.push({ seq, data: file.subarray(seq, seq + 10) });
    [5, 25, 15].forEach(push);
    const buffers = tracked.chunks.flatMap((chunk) =>
      chunk.kind === "bytes" ? [[chunk.bytes.buffer === file.buffer, chunk.bytes.byteOffset]] : []
    );
    expect(buffers).toEqual([[true, 5], [true, 15], [false, 0]]);
  });
});

function permutations(items: readonly number[]): number[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((item) =>
    permutations(items.filter((other) => other !== item)).map((rest) => [item, ...rest])
  );
}
