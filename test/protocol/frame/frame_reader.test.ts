import { describe, expect, it } from "vitest";
import { DecodeError, FrameReader, OptionsError } from "kafka-wire";
import { concat, utf8 } from "../../support/bytes.ts";
import { detached } from "../../support/detached.ts";
import { range, sum } from "../../support/lists.ts";
import { createFrame, createPrefix, METADATA, REQUEST, RESPONSE, UNSUPPORTED } from "./bytes.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { catchDecodeError, catchError, errorReason } from "../../support/codec_errors.ts";
import { splitSweep } from "../../support/slow.ts";
import { drain } from "./drain.ts";

const MIB = 1_048_576;
const DEFAULT = 104_857_600;

describe("FrameReader", () => {
  it("returns complete frames in order, including their size prefix", () => {
    const reader = new FrameReader();
    reader.push(concat(REQUEST, METADATA, UNSUPPORTED));
    expect(drain(reader).map(toHex)).toEqual([REQUEST, METADATA, UNSUPPORTED].map(toHex));
    reader.end();
  });

  it("accepts frames of size 0", () => {
    for (const cut of [1, 2, 3, 4, 5, 7, 8]) {
      const reader = new FrameReader();
      const stream = concat(createPrefix(0), createPrefix(0), METADATA);
      expect(read(reader, [stream.subarray(0, cut), stream.subarray(cut)])).toEqual({
        frames: ["00000000", "00000000", toHex(METADATA)],
        end: "",
      });
    }
  });

  it("returns each frame in a buffer of its own, from a chunk at any offset", () => {
    for (let offset = 0; offset < 8; offset++) {
      const buffer = concat(new Uint8Array(offset), REQUEST, METADATA, Uint8Array.of(9, 9));
      const reader = new FrameReader();
      reader.push(buffer.subarray(offset, -2));
      const buffers = drain(reader).map((frame) => new Uint8Array(frame.buffer));
      expect(buffers).toEqual([REQUEST, METADATA]);
    }
  });

  it("returns plain Uint8Arrays for chunks of a subclass", () => {
    class Special extends Uint8Array {}
    const reader = new FrameReader();
    reader.push(Special.from(concat(REQUEST, METADATA)));
    for (const frame of drain(reader)) expect(frame.constructor).toBe(Uint8Array);
  });

  it("queues any number of chunks between calls to next()", () => {
    const reader = new FrameReader();
    const stream = concat(...Array.from({ length: 50 }, () => concat(REQUEST, METADATA)));
    for (const byte of stream) reader.push(Uint8Array.of(byte));
    expect(reader.buffered).toBe(stream.length);
    expect(drain(reader).length).toBe(100);
    for (const behind of [1, 2, 5]) {
      for (let i = 0; i < 50; i++) {
        reader.push(createFrame(i));
        if (i >= behind) expect(toHex(reader.next()!)).toBe(toHex(createFrame(i - behind)));
      }
      expect(drain(reader).length).toBe(behind);
    }
  });

  for (const [mark, seeds] of splitSweep(range(1, 21), 10)) {
    it(`reassembles a frame from chunks of random sizes${mark}`, () => {
      const frame = createFrame(400_000);
      for (let i = 0; i < frame.length; i++) frame[i] ||= i >> 8;
      frame.set(createPrefix(400_000));
      for (const seed of seeds) {
        const reader = new FrameReader();
        let random = seed;
        let got: Uint8Array | undefined;
        for (let i = 0; i < frame.length;) {
          random = random * 48_271 % 2_147_483_647;
          const length = random % 2 ? random % 50 : random % 30_000;
          const chunk = frame.slice(i, i += length);
          reader.push(chunk);
          got = reader.next();
        }
        expect(got?.length).toBe(frame.length);
        expect(got!.every((byte, i) => byte === frame[i])).toBe(true);
      }
    });
  }

  it("reports the number of buffered bytes", () => {
    const reader = new FrameReader();
    const seen: number[] = [reader.buffered];
    for (
      const chunk of [
        REQUEST.subarray(0, 3),
        REQUEST.subarray(3, 19),
        concat(REQUEST.subarray(19), METADATA),
      ]
    ) {
      reader.push(chunk);
      seen.push(reader.buffered);
      while (reader.next()) seen.push(reader.buffered);
    }
    expect(seen).toEqual([0, 3, 19, 20 + METADATA.length, METADATA.length, 0]);
  });

  it("rejects a chunk that is not a Uint8Array", () => {
    const reader = new FrameReader();
    const wrong: [unknown, string][] = [
      ["00000000", "string"],
      [undefined, "undefined"],
      [[0, 0, 0, 0], "array"],
      [new ArrayBuffer(4), "ArrayBuffer. Pass new Uint8Array(buffer)."],
      [new Uint8ClampedArray(4), "Uint8ClampedArray"],
      [new DataView(new ArrayBuffer(4)), "DataView"],
    ];
    for (const [chunk, found] of wrong) {
      const error = new TypeError(`Cannot read frames: expected Uint8Array, found ${found}`);
      expect(() => reader.push(chunk as Uint8Array)).toThrow(error);
    }
    reader.push(REQUEST);
    expect(drain(reader).length).toBe(1);
  });
});

describe("FrameReader returns the same result for every split of a stream with", () => {
  for (const [name, stream, end] of streams()) {
    it(name, () => {
      const whole = read(new FrameReader(), [stream]);
      expect(whole.end).toBe(end);
      const expected = JSON.stringify(whole);
      let runs = 0;
      const same = (chunks: Uint8Array[]) => {
        runs++;
        if (JSON.stringify(read(new FrameReader(), chunks)) === expected) return;
        throw new Error(`The result differs with chunks of ${chunks.map((chunk) => chunk.length)}`);
      };
      const empty = new Uint8Array(0);
      const n = stream.length;
      for (let i = 0; i <= n; i++) {
        same([stream.subarray(0, i), stream.subarray(i)]);
        same([stream.subarray(0, i), empty, stream.subarray(i), empty]);
        for (let j = i; j <= n; j++) {
          same([stream.subarray(0, i), stream.subarray(i, j), stream.subarray(j)]);
        }
      }
      const single = Array.from(stream, (_, i) => stream.subarray(i, i + 1));
      same(single);
      same(single.flatMap((chunk) => [empty, chunk]));
      expect(runs).toBe(2 * (n + 1) + (n + 1) * (n + 2) / 2 + 2);
      expect(JSON.stringify(readLate(new FrameReader(), single))).toBe(expected);
    });
  }
});

describe("FrameReader size check", () => {
  it("rejects negative sizes and sizes above the default limit on the fourth byte", () => {
    expect(sizeError(-1)).toBe(
      "Cannot decode frame at byte 0: expected frame size of at least 0, found -1",
    );
    expect(sizeError(-(2 ** 31))).toBe(
      "Cannot decode frame at byte 0: expected frame size of at least 0, found -2147483648",
    );
    expect(sizeError(0)).toBe("");
    expect(sizeError(DEFAULT - 1)).toBe("");
    expect(sizeError(DEFAULT)).toBe("");
    expect(sizeError(DEFAULT + 1)).toBe(
      "Cannot decode frame at byte 0: expected frame of at most 104857600 bytes, found 104857601",
    );
    expect(sizeError(2 ** 31 - 1)).toBe(
      "Cannot decode frame at byte 0: expected frame of at most 104857600 bytes, found 2147483647",
    );
  });

  it("enforces maxSize exactly, and defaults it to 100 MiB", () => {
    for (const limit of [0, 1, 2, 255, 256, 65_535, 65_536, 16 * MIB]) {
      expect(sizeError(Math.max(0, limit - 1), limit)).toBe("");
      expect(sizeError(limit, limit)).toBe("");
      expect(sizeError(limit + 1, limit)).toMatch(/^Cannot decode frame at byte 0: expected frame/);
    }
    expect(new FrameReader().maxSize).toBe(DEFAULT);
    expect(new FrameReader({}).maxSize).toBe(DEFAULT);
    const frame = createFrame(64);
    expect(read(new FrameReader({ maxSize: 64 }), [frame]).frames).toEqual([toHex(frame)]);
    expect(read(new FrameReader({ maxSize: 63 }), [frame]).end).toMatch(/^limit 0 /);
  });

  it("accepts size 2^31 - 1 without allocating it if maxSize allows it", () => {
    const reader = new FrameReader({ maxSize: 2 ** 31 - 1 });
    const prefix = createPrefix(2 ** 31 - 1);
    const allocated = allocations(() => {
      reader.push(prefix);
      expect(reader.next()).toBe(undefined);
    });
    expect(sum(allocated)).toBeLessThanOrEqual(16 * prefix.length);
    reader.push(REQUEST);
    expect([reader.next(), reader.buffered]).toEqual([undefined, 4 + REQUEST.length]);
  });

  it("applies a changed maxSize to the next frame of the same chunk", () => {
    const reader = new FrameReader({ maxSize: 16 });
    reader.push(concat(REQUEST, RESPONSE, REQUEST, RESPONSE));
    expect(toHex(reader.next()!)).toBe(toHex(REQUEST));
    reader.maxSize = 39;
    expect(toHex(reader.next()!)).toBe(toHex(RESPONSE));
    reader.maxSize = 16;
    expect(toHex(reader.next()!)).toBe(toHex(REQUEST));
    expect(reader.maxSize).toBe(16);
    expect(catchDecodeError(() => reader.next())).toMatchObject({ reason: "limit", offset: 83 });
  });

  it("does not apply a changed maxSize to a frame whose prefix has been read", () => {
    const reader = new FrameReader();
    reader.push(RESPONSE.subarray(0, 4));
    expect(reader.next()).toBe(undefined);
    reader.maxSize = 0;
    reader.push(RESPONSE.subarray(4));
    expect(toHex(reader.next()!)).toBe(toHex(RESPONSE));
  });

  it("rejects a size below minSize", () => {
    const reader = new FrameReader();
    reader.minSize = 4;
    reader.push(concat(createFrame(4), createPrefix(3)));
    expect(reader.next()).toEqual(createFrame(4));
    expect(errorReason(() => reader.next())).toBe("truncated at 8");
  });

  it("throws an OptionsError for an invalid maxSize", () => {
    for (const maxSize of [-1, 2 ** 31, 1.5, NaN, Infinity]) {
      const error = `Invalid maxSize: expected an integer from 0 to 2147483647, found ${maxSize}`;
      expect(() => new FrameReader({ maxSize })).toThrow(error);
      expect(() => new FrameReader({ maxSize })).toThrow(OptionsError);
      const reader = new FrameReader();
      expect(() => reader.maxSize = maxSize).toThrow(error);
      expect(reader.maxSize).toBe(DEFAULT);
    }
    expect(new FrameReader({ maxSize: 2 ** 31 - 1 }).maxSize).toBe(2 ** 31 - 1);
  });

  it("returns the valid frames first, and then keeps throwing the same error", () => {
    const reader = new FrameReader();
    reader.push(concat(REQUEST, METADATA, createPrefix(-1), REQUEST));
    expect([toHex(reader.next()!), toHex(reader.next()!)]).toEqual([
      toHex(REQUEST),
      toHex(METADATA),
    ]);
    const error = catchDecodeError(() => reader.next());
    expect(error).toMatchObject({
      reason: "length-out-of-range",
      offset: REQUEST.length + METADATA.length,
    });
    reader.push(REQUEST);
    expect(catchError(() => reader.next())).toBe(error);
    expect(catchError(() => reader.end())).toBe(error);
    expect(reader.buffered).toBe(0);
  });

  it("reports offsets relative to the stream, even beyond 2^32", () => {
    const reader = new FrameReader();
    const frame = concat(createPrefix(MIB - 4), new Uint8Array(MIB - 4));
    for (let i = 0; i < 4_100; i++) {
      reader.push(frame);
      expect(reader.next()?.length).toBe(MIB);
    }
    reader.push(createPrefix(-1));
    expect(catchDecodeError(() => reader.next()).offset).toBe(4_100 * MIB);
  });
});

const otherProtocols: [name: string, bytes: Uint8Array, found: string][] = [
  ["a TLS alert", fromHex("15 03 03 00 02 02 28"), "a TLS record"],
  ["a TLS 1.0 alert", fromHex("15 03 01 00 02 02 46"), "a TLS record"],
  ["an SSL 3.0 alert", fromHex("15 03 00 00 02 02 28"), "a TLS record"],
  ["a TLS client hello", fromHex("16 03 01 02 00 01 00 01 fc"), "a TLS record"],
  ["a TLS server hello", fromHex("16 03 03 00 7a 02"), "a TLS record"],
  ["an HTTP response", utf8("HTTP/1.1 400 Bad Request\r\n"), "an HTTP response"],
  ["SSH", utf8("SSH-2.0-OpenSSH_9.6\r\n"), "an SSH greeting"],
  ["GET", utf8("GET / HTTP/1.1\r\n"), "an HTTP request"],
  ["HEAD", utf8("HEAD / HTTP/1.1\r\n"), "an HTTP request"],
  ["POST", utf8("POST / HTTP/1.1\r\n"), "an HTTP request"],
  ["PUT", utf8("PUT / HTTP/1.1\r\n"), "an HTTP request"],
  ["PATCH", utf8("PATCH / HTTP/1.1\r\n"), "an HTTP request"],
  ["DELETE", utf8("DELETE / HTTP/1.1\r\n"), "an HTTP request"],
  ["OPTIONS", utf8("OPTIONS * HTTP/1.1\r\n"), "an HTTP request"],
  ["CONNECT", utf8("CONNECT b:9092 HTTP/1.1\r\n"), "an HTTP request"],
  ["HTTP/2", utf8("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"), "an HTTP request"],
  ["PROXY v1", utf8("PROXY TCP4 10.0.0.1 10.0.0.2 1 9092\r\n"), "a PROXY protocol header"],
  ["PROXY v2", fromHex("0d0a0d0a000d0a515549540a 21 11 000c"), "a PROXY protocol header"],
];

describe("FrameReader detection of other protocols", () => {
  for (const [name, stream, found] of otherProtocols) {
    it(`recognizes ${name}`, () => {
      const allocated = allocations(() => {
        const reader = new FrameReader();
        reader.push(stream.subarray(0, 3));
        expect(reader.next()).toBe(undefined);
        reader.push(stream.subarray(3, 4));
        const error = catchDecodeError(() => reader.next());
        expect(error.reason).toBe("not-kafka");
        expect(error.message).toBe(
          `Cannot decode frame at byte 0: expected size of a Kafka frame, found ${found}`,
        );
      });
      expect(allocated).toEqual([]);
      expect(errorAfter(concat(REQUEST, stream))).toMatchObject({
        reason: "not-kafka",
        offset: 20,
      });
    });
  }

  it("applies at the start of a stream regardless of maxSize", () => {
    for (const [, stream] of otherProtocols) {
      const reader = new FrameReader({ maxSize: 2 ** 31 - 1 });
      reader.push(stream);
      expect(catchDecodeError(() => reader.next()).reason).toBe("not-kafka");
    }
  });

  it("does not apply later in the stream to a size within maxSize", () => {
    for (const [, stream] of otherProtocols) {
      const reader = new FrameReader({ maxSize: 2 ** 31 - 1 });
      reader.push(concat(REQUEST, stream));
      expect(drain(reader).length).toBe(1);
    }
    const exact = new FrameReader({ maxSize: 0x15030300 });
    exact.push(concat(REQUEST, fromHex("15030300 020228")));
    expect(drain(exact).length).toBe(1);
  });

  it("does not mistake sizes close to a TLS header for TLS", () => {
    for (const hex of ["14030300", "15020300", "15031000", "16040100", "17030300"]) {
      expect(errorAfter(fromHex(hex)).reason).toBe("limit");
    }
  });
});

describe("FrameReader.end()", () => {
  it("succeeds on an empty stream and at a frame boundary", () => {
    new FrameReader().end();
    const reader = new FrameReader();
    reader.push(REQUEST);
    expect(drain(reader).length).toBe(1);
    reader.end();
    reader.end();
    expect(reader.next()).toBe(undefined);
  });

  it("throws if the stream ends inside a frame", () => {
    for (let n = 1; n < REQUEST.length; n++) {
      const reader = new FrameReader();
      reader.push(concat(METADATA, REQUEST.subarray(0, n)));
      expect(drain(reader).length).toBe(1);
      const error = catchDecodeError(() => reader.end());
      const details = n < 4
        ? `frame size (4 bytes), found ${n} byte${n === 1 ? "" : "s"}`
        : `16 bytes after the frame size, found ${n - 4} byte${n === 5 ? "" : "s"}`;
      expect(error.message).toBe(`Cannot decode frame at byte 18: expected ${details}`);
      expect(error).toMatchObject({ reason: "truncated", offset: 18 });
      expect(catchError(() => reader.next())).toBe(error);
      expect(catchError(() => reader.end())).toBe(error);
    }
  });

  it("detects truncation after an empty chunk", () => {
    const reader = new FrameReader();
    reader.push(REQUEST.subarray(0, 5));
    expect(reader.next()).toBe(undefined);
    reader.push(new Uint8Array(0));
    expect(catchDecodeError(() => reader.end()).found).toBe("1 byte");
  });

  it("defers the truncation error until next() has returned the complete frames", () => {
    const reader = new FrameReader();
    reader.push(concat(REQUEST, METADATA.subarray(0, 9)));
    reader.push(Uint8Array.of(1));
    reader.end();
    expect(toHex(reader.next()!)).toBe(toHex(REQUEST));
    expect(catchDecodeError(() => reader.next())).toMatchObject({
      reason: "truncated",
      found: "6 bytes",
    });
  });

  it("makes further calls to push() throw", () => {
    const reader = new FrameReader();
    reader.end();
    const error = new TypeError("Cannot push a chunk after end()");
    expect(() => reader.push(REQUEST)).toThrow(error);
  });
});

describe("FrameReader memory", () => {
  it("never exceeds 16 times the received bytes or the frame's length", () => {
    for (const step of [1, 2, 3, 7, 64, 100, 1_000]) {
      const frame = createFrame(20_000);
      const reader = new FrameReader();
      let got: Uint8Array | undefined;
      for (let i = 0; i < frame.length; i += step) {
        const chunk = frame.subarray(i, i + step);
        const [capacity = 0] = allocations(() => {
          reader.push(chunk);
          got = reader.next();
        });
        if (capacity > Math.min(16 * (i + step), frame.length)) {
          throw new Error(`Allocated ${capacity} bytes at byte ${i}, in steps of ${step}`);
        }
      }
      expect(toHex(got!)).toBe(toHex(frame));
    }
  });

  it("does not depend on the size that a prefix declares", () => {
    const chunks = Array.from(
      { length: 1_000 },
      (_, i) => concat(createPrefix(DEFAULT), new Uint8Array(i % 100)),
    );
    const received = sum(chunks.map((chunk) => chunk.length));
    const readers: FrameReader[] = [];
    const grown = allocations(() => {
      for (const chunk of chunks) {
        const reader = new FrameReader();
        reader.push(chunk);
        expect(reader.next()).toBe(undefined);
        readers.push(reader);
      }
    });
    expect(sum(grown)).toBeLessThanOrEqual(16 * received);
    expect(sum(readers.map((reader) => reader.buffered))).toBe(received);
  });

  it("is little more in total than a large frame that arrives in 64 KiB chunks", () => {
    const frame = createFrame(8 * MIB);
    const reader = new FrameReader();
    const chunks: Uint8Array[] = [];
    for (let i = 0; i < frame.length; i += 65_536) chunks.push(frame.slice(i, i + 65_536));
    let got: Uint8Array | undefined;
    const grown = allocations(() => {
      for (const chunk of chunks) {
        reader.push(chunk);
        got = reader.next();
      }
    });
    expect(got?.length).toBe(frame.length);
    expect(sum(grown)).toBeLessThanOrEqual(1.1 * frame.length);
  });
});

describe("FrameReader with a reused read buffer", () => {
  const readBuffer = new Uint8Array(MIB);

  /** Passes bytes through the read buffer, overwrites it, and returns the completed frames. */
  function read(reader: FrameReader, bytes: Uint8Array): Uint8Array[] {
    const chunk = readBuffer.subarray(0, bytes.length);
    chunk.set(bytes);
    reader.push(chunk);
    const frames = [];
    for (let frame; (frame = reader.next());) frames.push(frame);
    chunk.fill(0xee);
    return frames;
  }

  for (const step of [999, 65_536, 100_001, MIB]) {
    it(`returns frames that own their buffers while two readers alternate every ${step} bytes`, () => {
      const streams = [1, 2].map((n) => {
        const sizes = [10, 200_000, 0, MIB + n, 5_000, 70_000];
        const sent = sizes.map((size, i) => createFrame(size).fill(10 * n + i, 4));
        const received: Uint8Array[] = [];
        return { reader: new FrameReader(), sent, bytes: concat(...sent), received };
      });
      for (let i = 0; i < 2 * MIB; i += step) {
        for (const { reader, bytes, received } of streams) {
          received.push(...read(reader, bytes.subarray(i, i + step)));
        }
      }
      for (const { sent, received } of streams) {
        expect(received.map(({ buffer }) => buffer.byteLength)).toEqual(
          sent.map((it) => it.length),
        );
        expect(received.findIndex((frame, i) => frame.some((byte, j) => byte !== sent[i]![j])))
          .toBe(-1);
      }
    });
  }

  it("allocates nothing for a size above the limit", () => {
    const reader = new FrameReader({ maxSize: MIB });
    const start = concat(createPrefix(MIB + 1), REQUEST);
    expect(allocations(() => catchDecodeError(() => read(reader, start)))).toEqual([]);
  });
});

describe("FrameReader", () => {
  it("throws a TypeError when a detached chunk is pushed", () => {
    expect(() => new FrameReader().push(detached(REQUEST.slice())))
      .toThrow(new TypeError("Cannot read frames: expected Uint8Array, found detached Uint8Array"));
  });

  it("stays usable after a frame is transferred", () => {
    const reader = new FrameReader();
    reader.push(concat(REQUEST, METADATA));
    detached(reader.next()!);
    expect(drain(reader).map(toHex)).toEqual([toHex(METADATA)]);
  });

  it("rejects a number in place of the options", () => {
    expect(() => new FrameReader(1024 as never))
      .toThrow("Invalid options: expected an object, found 1024");
  });

  it("throws a TypeError instead of returning a corrupt frame if a chunk is detached later", () => {
    const message =
      "Cannot read frames: the buffer of a pushed chunk was detached or shrunk. Push a copy instead.";
    const cases: ((reader: FrameReader) => void)[] = [
      (reader) => { // A queued chunk.
        const chunk = concat(REQUEST);
        reader.push(chunk);
        reader.push(REQUEST);
        detached(chunk);
      },
      (reader) => { // A partly consumed chunk.
        const chunk = concat(REQUEST, REQUEST);
        reader.push(chunk);
        reader.next();
        detached(chunk);
      },
    ];
    for (const prepare of cases) {
      const reader = new FrameReader();
      prepare(reader);
      const error = catchError(() => reader.next());
      expect(error).toEqual(new TypeError(message));
      reader.push(REQUEST);
      expect(catchError(() => reader.next())).toBe(error);
    }
  });
});

/** Returns test streams, each with "" or the reason, offset and message of its expected error. */
function streams(): [name: string, stream: Uint8Array, end: string][] {
  const short = (offset: number, details: string) =>
    `truncated ${offset} Cannot decode frame at byte ${offset}: expected ${details}`;
  const size = (offset: number, found: number) =>
    `length-out-of-range ${offset} Cannot decode frame at byte ${offset}: ` +
    `expected frame size of at least 0, found ${found}`;
  const limit = (offset: number, found: number) =>
    `limit ${offset} Cannot decode frame at byte ${offset}: ` +
    `expected frame of at most 104857600 bytes, found ${found}`;
  const notKafka = (offset: number, found: string) =>
    `not-kafka ${offset} Cannot decode frame at byte ${offset}: ` +
    `expected size of a Kafka frame, found ${found}`;
  const zero = createPrefix(0);
  return [
    ["no bytes", new Uint8Array(0), ""],
    ["one request", REQUEST, ""],
    ["one response", RESPONSE, ""],
    ["two frames", concat(REQUEST, METADATA), ""],
    ["four frames", concat(REQUEST, RESPONSE, METADATA, UNSUPPORTED), ""],
    ["size 0", zero, ""],
    ["six sizes of 0", concat(zero, zero, zero, zero, zero, zero), ""],
    ["sizes of 0 between frames", concat(zero, METADATA, zero, zero, REQUEST, zero), ""],
    ["sizes 1, 2, 3, 4, 5", concat(...[1, 2, 3, 4, 5].map(createFrame)), ""],
    [
      "a frame of prefixes",
      concat(createPrefix(16), zero, zero, METADATA.subarray(0, 8), METADATA),
      "",
    ],
    ["a frame of size 70", createFrame(70), ""],
    ["one byte", fromHex("00"), short(0, "frame size (4 bytes), found 1 byte")],
    ["three bytes", fromHex("000000"), short(0, "frame size (4 bytes), found 3 bytes")],
    [
      "half a prefix after a frame",
      concat(REQUEST, METADATA.subarray(0, 2)),
      short(20, "frame size (4 bytes), found 2 bytes"),
    ],
    [
      "a prefix after a frame",
      concat(REQUEST, METADATA.subarray(0, 4)),
      short(20, "14 bytes after the frame size, found 0 bytes"),
    ],
    [
      "half a frame after frames",
      concat(REQUEST, METADATA, RESPONSE.subarray(0, 30)),
      short(38, "39 bytes after the frame size, found 26 bytes"),
    ],
    ["size -1", concat(createPrefix(-1), REQUEST), size(0, -1)],
    [
      "size -2^31 after frames",
      concat(REQUEST, METADATA, createPrefix(-(2 ** 31)), REQUEST),
      size(38, -(2 ** 31)),
    ],
    ["aa aa aa aa after size 0", concat(zero, fromHex("aaaaaaaaaaaa")), size(4, -1431655766)],
    ["size 2^31 - 1", concat(createPrefix(2 ** 31 - 1), REQUEST), limit(0, 2 ** 31 - 1)],
    ["a size above the limit", concat(METADATA, createPrefix(DEFAULT + 1)), limit(18, DEFAULT + 1)],
    ["a TLS alert", fromHex("15030300020228"), notKafka(0, "a TLS record")],
    ["HTTP", utf8("HTTP/1.1 400 Bad Request\r\n\r\n"), notKafka(0, "an HTTP response")],
    [
      "HTTP after a frame",
      concat(REQUEST, utf8("HTTP/1.1 400")),
      notKafka(20, "an HTTP response"),
    ],
  ];
}

interface Outcome {
  frames: string[];
  end: string;
}

function read(reader: FrameReader, chunks: Uint8Array[]): Outcome {
  const frames: string[] = [];
  try {
    for (const chunk of chunks) {
      reader.push(chunk);
      for (let frame; (frame = reader.next()) !== undefined;) frames.push(toHex(frame));
    }
    reader.end();
    return { frames, end: "" };
  } catch (error) {
    return { frames, end: describeEnd(error) };
  }
}

/** Like `read`, but pushes all chunks before the first call to `next`. */
function readLate(reader: FrameReader, chunks: Uint8Array[]): Outcome {
  const frames: string[] = [];
  try {
    for (const chunk of chunks) reader.push(chunk);
    if (chunks.length > 0) reader.end();
    for (let frame; (frame = reader.next()) !== undefined;) frames.push(toHex(frame));
    return { frames, end: "" };
  } catch (error) {
    return { frames, end: describeEnd(error) };
  }
}

function describeEnd(error: unknown): string {
  if (!(error instanceof DecodeError)) throw error;
  return `${error.reason} ${error.offset} ${error.message}`;
}

function errorAfter(stream: Uint8Array): DecodeError {
  const reader = new FrameReader();
  reader.push(stream);
  return catchDecodeError(() => drain(reader));
}

/** Returns the error message for a size, after checking that three bytes do not trigger it. */
function sizeError(size: number, maxSize?: number): string {
  const reader = maxSize === undefined ? new FrameReader() : new FrameReader({ maxSize });
  const prefix = createPrefix(size);
  reader.push(prefix.subarray(0, 3));
  expect(reader.next()).toBe(undefined);
  reader.push(prefix.subarray(3));
  try {
    reader.next();
    return "";
  } catch (error) {
    return (error as Error).message;
  }
}

/** Returns the lengths of the byte arrays that `run` allocates. */
function allocations(run: () => void): number[] {
  const Original = globalThis.Uint8Array;
  const lengths: number[] = [];
  globalThis.Uint8Array = new Proxy(Original, {
    construct(target, args, newTarget) {
      if (args[0] > 0) lengths.push(args[0]);
      return Reflect.construct(
        target,
        args,
        newTarget === globalThis.Uint8Array ? target : newTarget,
      );
    },
  });
  try {
    run();
  } finally {
    globalThis.Uint8Array = Original;
  }
  return lengths;
}
