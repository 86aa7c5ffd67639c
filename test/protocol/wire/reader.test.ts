import { describe, expect, it } from "vitest";
import { decodeFetchResponse, encodeFetchResponse } from "kafka-wire/messages/fetch";
import { decodeMetadataResponse } from "kafka-wire/messages/metadata";
import { orNull } from "kafka-wire/runtime";
import { detached } from "../../support/detached.ts";
import { decodeKitchen, encodeKitchen } from "../../support/synthetic/kitchen.ts";
import { allMessageVersions, type MessageVersion } from "../../support/plan.ts";
import { difference, type Message } from "../../support/same.ts";
import { createFullMessage } from "../../support/values.ts";
import { MINIMAL, roundTrip } from "./kitchen.ts";
import { errorMessage, errorReason } from "../../support/codec_errors.ts";

describe("decodeKitchen()", () => {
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
    new TypeError(`Cannot decode message: expected Uint8Array, found ${found}`);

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
    expect(() => decodeKitchen(fixed, 1)).toThrow(noBytes("detached Uint8Array"));
  });
  it("throws a TypeError for a detached buffer", () => {
    expect(() => decodeKitchen(detached(body.slice()), 1)).toThrow(noBytes("detached Uint8Array"));
  });
  it("throws a TypeError for input that is not a Uint8Array", () => {
    const inputs = {
      undefined,
      null: null,
      string: "",
      number: 7,
      array: [0, 0],
      object: { buffer: new ArrayBuffer(8) },
      DataView: new DataView(new ArrayBuffer(8)),
      Uint16Array: new Uint16Array(4),
      "ArrayBuffer. Pass new Uint8Array(buffer).": new ArrayBuffer(8),
    };
    for (const [found, input] of Object.entries(inputs)) {
      expect(() => decodeMetadataResponse(input as never, 0)).toThrow(noBytes(found));
    }
  });
});

it("DecodeOptions.reader propagates its own errors", () => {
  const reader = () => {
    throw new RangeError("not today");
  };
  expect(() => decodeKitchen(encodeKitchen(MINIMAL, 0), 0, { reader }))
    .toThrow(new RangeError("not today"));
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
});

describe("decodeFetchResponse()", () => {
  it("gives each partition its own default structs, so changing one affects no other", () => {
    const partitions = [0, 1].map((partitionIndex) => ({
      partitionIndex,
      highWatermark: 0n,
      records: null,
    }));
    const body = encodeFetchResponse({ responses: [{ topic: "orders", partitions }] }, 12);
    const structs = [body, body]
      .flatMap((bytes) => decodeFetchResponse(bytes, 12).responses[0]!.partitions)
      .flatMap((it) => [it.divergingEpoch, it.currentLeader, it.snapshotId]);
    expect(new Set(structs).size).toBe(12);
  });
});

describe("orNull(), which code from an earlier generator calls", () => {
  it("distinguishes a null array from an empty one", () => {
    const read = (n: number) => new Array(n).fill("a");
    expect([-1, 0, 1].map((n) => orNull(n, read))).toEqual([null, [], ["a"]]);
  });
});
