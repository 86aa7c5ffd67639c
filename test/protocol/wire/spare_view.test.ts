import { describe, expect, it } from "vitest";
import { DecodeError, decodeRequestFrame, decodeResponseFrame } from "kafka-wire";
import { Heartbeat, HeartbeatServer } from "kafka-wire/messages/heartbeat";
import { type Reader, readInt32, runDecode } from "kafka-wire/runtime";
import { splitRequestFrame } from "../../../codec/protocol/frame/frames.ts";

const ERASED = new Uint8Array(64);
const REQUEST = Uint8Array.fromHex(
  "00000015" + "000c000000000007000163" + "00016700000005" + "00016d",
);
const RESPONSE = Uint8Array.fromHex("0000000a" + "00000007" + "000000190010");

function decode<T extends object>(bytes: Uint8Array, read: (r: Reader) => T): T {
  return runDecode("Test", 0, 0, read, bytes, 0, { allowTrailingBytes: true });
}

/** Returns what is in the spare memory, and fails if a decoder has not given that back. */
function readSpare(): Uint8Array {
  const input = new Uint8Array(0);
  return decode(input, ({ view }) => {
    expect(view.buffer).not.toBe(input.buffer);
    return new Uint8Array(view.buffer).slice();
  });
}

/** Returns a frame that has lost its last bytes, with a size that matches. */
function shorten(frame: Uint8Array, length: number): Uint8Array {
  return frame.slice(0, length).fill(length - 4, 3, 4);
}

describe("the copy of a small input", () => {
  it("is erased after decoding, whatever its length", () => {
    for (let length = 4; length <= 65; length++) {
      const bytes = new Uint8Array(length).fill(0xff);
      expect(decode(bytes, ({ view }) => [view.byteLength, view.getInt32(length - 4)]))
        .toEqual([length, -1]);
      expect(readSpare()).toEqual(ERASED);
    }
  });

  it("is erased after an error, and ends where the input does", () => {
    const bytes = Uint8Array.of(1, 2, 3);
    expect(() => decode(bytes, (r) => [readInt32(r, "id")])).toThrow(DecodeError);
    expect(readSpare()).toEqual(ERASED);
    expect(() => decode(bytes, () => JSON.parse("{"))).toThrow(SyntaxError);
    expect(readSpare()).toEqual(ERASED);
  });

  it("is neither overwritten nor erased by a nested decoder", () => {
    const values = decode(Uint8Array.of(0, 0, 0, 1, 0, 0, 0, 2), (r) => {
      const first = readInt32(r, "first");
      expect(() => decodeResponseFrame(Heartbeat, RESPONSE, 0)).toThrow(DecodeError);
      const { errorCode } = decodeResponseFrame(Heartbeat, RESPONSE, 1).body;
      return [first, errorCode, readInt32(r, "second")];
    });
    expect(values).toEqual([1, 16, 2]);
    expect(readSpare()).toEqual(ERASED);
  });

  const decoders = [
    [
      "decodeRequestFrame",
      REQUEST,
      [14, 20],
      (it: Uint8Array) => decodeRequestFrame(HeartbeatServer, it),
    ],
    [
      "decodeResponseFrame",
      RESPONSE,
      [6, 12],
      (it: Uint8Array) => decodeResponseFrame(Heartbeat, it, 1),
    ],
    ["splitRequestFrame", REQUEST, [14], splitRequestFrame],
  ] as const;
  for (const [name, frame, badLengths, decodeFrame] of decoders) {
    it(`is erased by ${name}, also if the frame is invalid`, () => {
      expect(decodeFrame(frame).header.correlationId).toBe(7);
      expect(readSpare()).toEqual(ERASED);
      for (const length of badLengths) {
        expect(() => decodeFrame(shorten(frame, length))).toThrow(DecodeError);
        expect(readSpare()).toEqual(ERASED);
      }
    });
  }
});
