import { describe, expect, it } from "vitest";
import { decodeBrokerRegistrationRequest } from "../../../codec/protocol/messages/broker-registration.ts";
import { decodeMetadataResponse } from "../../../codec/protocol/messages/metadata.ts";
import { type DecodeOptions, Reader } from "../../../codec/protocol/wire/mod.ts";
import { detached } from "../../support/detached.ts";
import { decodeKitchen, encodeKitchen } from "../../support/synthetic/kitchen.ts";
import { allMessageVersions, type MessageVersion } from "../../support/plan.ts";
import { difference, type Message } from "../../support/same.ts";
import { createFullMessage } from "../../support/values.ts";
import { MINIMAL, roundTrip } from "./kitchen.ts";
import { errorMessage, errorReason } from "../../support/codec_errors.ts";

const BOUNDS: readonly [field: string, values: readonly unknown[]][] = [
  ["flag", [false, true]],
  ["i8", [-128, -1, 0, 1, 127]],
  ["i16", [-32_768, -129, -1, 0, 255, 256, 32_767]],
  ["u16", [0, 1, 32_767, 32_768, 65_535]],
  ["i32", [-2_147_483_648, -1, 0, 1, 65_536, 2_147_483_647]],
  ["u32", [0, 1, 2_147_483_647, 2_147_483_648, 4_294_967_295]],
  ["i64", [-(2n ** 63n), -(2n ** 53n) - 1n, -1n, 0n, 73_314_510_714_175_488n, 2n ** 63n - 1n]],
  ["f64", [0, -0, 1.5, -Infinity, Infinity, NaN, Number.MIN_VALUE, -Number.MAX_VALUE]],
  ["id", ["AAAAAAAAAAAAAAAAAAAAAA", "_____________________w", "AQIDBAUGBwgJCgsMDQ4PEA"]],
  ["s", ["", "a", "x".repeat(126), "x".repeat(127), "x".repeat(128), "x".repeat(32_767)]],
  ["nS", [null, "", "a"]],
  ["oldS", [null, "", "é"]],
  ["b", [0, 1, 126, 127, 128, 16_383, 16_384].map((n) => new Uint8Array(n).fill(n))],
  ["nB", [null, new Uint8Array(0), Uint8Array.of(0, 255)]],
  ["aI", [[], [0], [1, 2, 3, 4], [1, 2, 3, 4, 5], new Array(127).fill(-1), [-2_147_483_648]]],
  ["nAS", [null, [], [""], ["a", "b", "c", "d", "e"]]],
  ["st", [{ x: -32_768 }, { x: 32_767 }]],
  ["nSt", [null, { y: 1 }]],
];

describe("decodeKitchen()", () => {
  for (const [field, values] of BOUNDS) {
    it(`decodes the boundary values of field ${field}`, () => {
      for (const version of [0, 1, 2]) {
        for (const value of values) {
          const decoded = roundTrip({ [field]: value }, version) as unknown as Message;
          expect(decoded[field]).toEqual(value);
        }
      }
    });
  }
  it("decodes arrays whose lengths cross varint and preallocation boundaries", () => {
    for (const n of [0, 1, 3, 4, 5, 6, 16, 17, 18, 126, 127, 128, 1023, 1024, 1025, 65_537]) {
      const aI = Array.from({ length: n }, (_, i) => i * 7 - 9);
      for (const version of [0, 1]) expect(roundTrip({ aI }, version).aI).toEqual(aI);
    }
  });
  it("shares one frozen empty array globally, and one empty Uint8Array per message", () => {
    const a = roundTrip({ nAS: [], nB: new Uint8Array(0) }, 1);
    const b = roundTrip({}, 0);
    expect(a.aI).toBe(b.aI);
    expect(a.nAS).toBe(b.aI);
    expect(a.nB).toBe(a.b);
    expect(Object.isFrozen(a.aI)).toBe(true);
  });
  it("keeps empty bytes usable after those of another message are transferred", () => {
    const before = roundTrip({}, 1);
    detached(roundTrip({}, 1).b);
    for (const { b } of [before, roundTrip({}, 1)]) expect(b.slice()).toEqual(new Uint8Array(0));
  });
  it("returns bytes as views of the input", () => {
    const body = encodeKitchen({ ...MINIMAL, b: Uint8Array.of(1, 2, 3) }, 1);
    const { b } = decodeKitchen(body, 1);
    expect(b.buffer).toBe(body.buffer);
    body[b.byteOffset] = 9;
    expect(b).toEqual(Uint8Array.of(9, 2, 3));
  });
});

describe("decoding a view into a larger buffer", () => {
  const vectors = allMessageVersions().filter(({ version, codec }) => version === codec.maxVersion);

  it("returns the same message at byte offsets 0 to 7", () => {
    const failures = vectors.flatMap((model) =>
      [0, 1, 2, 3, 4, 5, 6, 7].flatMap((offset) => {
        const where = differenceAt(model, offset);
        return where === "" ? [] : [`${model.name} at ${offset} differs at ${where}`];
      })
    );
    expect(failures).toEqual([]);
  });
  it("never reads past the end of the view", () => {
    const failures = vectors.flatMap((model) => {
      const body = encodeFullMessage(model);
      const larger = new Uint8Array(body.length + 16);
      larger.set(body, 3);
      const short = larger.subarray(3, 3 + body.length - 1);
      const reason = errorReason(() => model.codec.decode(short, model.version));
      return /^(truncated|length-out-of-range) at/.test(reason) ? [] : [`${model.name}: ${reason}`];
    });
    expect(failures).toEqual([]);
  });
});

function encodeFullMessage({ plan, codec, version }: MessageVersion): Uint8Array {
  return codec.encode(createFullMessage(plan), version);
}

function differenceAt(model: MessageVersion, offset: number): string {
  const body = encodeFullMessage(model);
  const larger = new Uint8Array(body.length + 16).fill(255);
  larger.set(body, offset);
  const part = larger.subarray(offset, offset + body.length);
  const decoded = model.codec.decode(part, model.version) as Message;
  return difference(model.plan, createFullMessage(model.plan), decoded);
}

describe("decoding unusual buffers", () => {
  const body = encodeKitchen({ ...MINIMAL, s: "kafka é", b: Uint8Array.of(1, 2), aI: [1, 2] }, 1);
  const expected = decodeKitchen(body, 1);
  const noBytes = (found: string) =>
    new TypeError(`Cannot decode message: expected readable Uint8Array, found ${found}`);

  it("reads from shared memory", () => {
    // Browsers expose SharedArrayBuffer only to isolated pages, but WebAssembly memory works
    // everywhere.
    const { buffer } = new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true });
    const shared = new Uint8Array(buffer).subarray(8, 8 + body.length);
    shared.set(body);
    expect(decodeKitchen(shared, 1)).toEqual(expected);
  });
  it("reads a resizable buffer, and reports truncation after it shrinks", () => {
    const buffer = new ArrayBuffer(body.length, { maxByteLength: 2 * body.length });
    const bytes = new Uint8Array(buffer);
    bytes.set(body);
    expect(decodeKitchen(bytes, 1)).toEqual(expected);
    buffer.resize(body.length - 1);
    expect(errorMessage(() => decodeKitchen(bytes, 1))).toMatch(
      /^Cannot decode Kitchen\.taggedFields /,
    );
    const fixed = new Uint8Array(buffer, 0, 10);
    buffer.resize(5);
    expect(errorReason(() => decodeKitchen(fixed, 1))).toBe("truncated at 0");
  });
  it("throws a TypeError for a detached buffer", () => {
    expect(() => decodeKitchen(detached(body.slice()), 1)).toThrow(noBytes("object"));
  });
  it("throws a TypeError for input that is not a typed array", () => {
    for (const input of [undefined, null, "", 7, [], {}, [0, 0], new ArrayBuffer(4)]) {
      expect(() => decodeMetadataResponse(input as never, 0)).toThrow(noBytes(typeof input));
    }
  });
});

/** A reader that counts the fields, structs and bytes reported to it. */
class CountingReader extends Reader {
  fields = 0;
  structs = 0;
  bytesTaken = 0;

  override at(key: string | number): void {
    this.fields++;
    super.at(key);
  }

  override down(key: string | number): void {
    this.structs++;
    super.down(key);
  }

  override take(n: number, kind: string): number {
    this.bytesTaken += n;
    return super.take(n, kind);
  }
}

describe("DecodeOptions.reader", () => {
  const body = encodeKitchen({ ...MINIMAL, s: "abc", aI: [1, 2, 3, 4, 5, 6], nSt: { y: 1 } }, 0);
  const watched = (bytes: Uint8Array) => {
    const readers: CountingReader[] = [];
    const reader = (input: Uint8Array, options: DecodeOptions) => {
      readers.push(new CountingReader(input, options, "Kitchen"));
      return readers[0]!;
    };
    return { readers, run: () => decodeKitchen(bytes, 0, { reader }) };
  };

  it("observes every field, struct and byte of a message", () => {
    const { readers, run } = watched(body);
    expect(run()).toEqual(decodeKitchen(body, 0));
    expect(readers.length).toBe(1);
    expect(readers[0]!.fields).toBeGreaterThanOrEqual(18);
    expect(readers[0]!.structs).toBeGreaterThanOrEqual(2);
    expect(readers[0]!.bytesTaken).toBe(body.length);
  });
  it("passes the strings that the custom reader replaced on to invalidText", () => {
    const message = decodeKitchen(body.map((byte) => byte === 0x62 ? 0xff : byte), 0, {
      replaceInvalidUtf8: true,
      reader: (input, options) => new Reader(input, options, "Kitchen"),
    });
    expect(message.invalidText).toEqual([{ path: ["s"], data: Uint8Array.of(0x61, 0xff, 0x63) }]);
  });
  it("preserves the path in errors", () => {
    const { run } = watched(body.subarray(0, 20));
    expect(errorMessage(run)).toBe(
      "Cannot decode Kitchen.i64 at byte 14: expected int64 (8 bytes), found 6 bytes",
    );
  });
  it("is called only once even if decoding fails", () => {
    const { readers, run } = watched(body.subarray(0, 3));
    expect(run).toThrow();
    expect(readers.length).toBe(1);
  });
  it("propagates its own errors", () => {
    const reader = () => {
      throw new RangeError("not today");
    };
    expect(() => decodeKitchen(body, 0, { reader })).toThrow(new RangeError("not today"));
  });
});

describe("DecodeOptions.allowTrailingBytes", () => {
  const whole = encodeKitchen(MINIMAL, 0);

  it("ignores bytes after the message", () => {
    const more = Uint8Array.from([...whole, ...whole]);
    expect(decodeKitchen(more, 0, { allowTrailingBytes: true })).toEqual(decodeKitchen(whole, 0));
    expect(errorMessage(() => decodeKitchen(more, 0))).toBe(
      `Cannot decode Kitchen at byte ${whole.length}: expected end of message, found ${whole.length} bytes`,
    );
  });
  it("still rejects a truncated message", () => {
    const options = { allowTrailingBytes: true };
    for (let n = 0; n < whole.length; n++) {
      expect(errorReason(() => decodeKitchen(whole.subarray(0, n), 0, options)))
        .toMatch(/^(truncated|length-out-of-range) at/);
    }
  });
  it("leaves the reader's position at the end of the message", () => {
    let reader: Reader | undefined;
    const options: DecodeOptions = {
      allowTrailingBytes: true,
      reader: (bytes, given) => reader = new Reader(bytes, given),
    };
    decodeKitchen(Uint8Array.from([...whole, 1, 2, 3]), 0, options);
    expect(reader?.position).toBe(whole.length);
  });
});

describe("the version argument of a decoder", () => {
  it("is checked before any byte is read", () => {
    for (const version of [-1, 5, 0.5, NaN, Infinity, 2 ** 31]) {
      expect(errorMessage(() => decodeBrokerRegistrationRequest(new Uint8Array(0), version))).toBe(
        `Cannot decode BrokerRegistrationRequest at byte 0: expected version 0 to 4, ` +
          `found version ${version}`,
      );
    }
  });
});
