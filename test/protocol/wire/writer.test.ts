import { EncodeError } from "kafka-wire";
import { decodeProduceRequest, encodeProduceRequest } from "kafka-wire/messages/produce";
import {
  COMPACT,
  endTag,
  runEncode,
  startTag,
  writeBytes,
  writeInt32s,
  Writer,
  writeRecords,
} from "kafka-wire/runtime";
import { BufferFull } from "../../../codec/protocol/wire/writer.ts";
import { describe, expect, it } from "vitest";
import { decodeKitchen, encodeKitchen, type KitchenInit } from "../../support/synthetic/kitchen.ts";
import { detached } from "../../support/detached.ts";
import { sameBytes } from "../../support/same.ts";
import { MINIMAL } from "./kitchen.ts";
import { errorMessage } from "../../support/codec_errors.ts";

describe("encoding a value of the wrong type", () => {
  it("rejects a message that is not an object", () => {
    for (const x of [undefined, null, true, 1, 1n, "x", Symbol("x"), () => 1]) {
      expect(errorMessage(() => encodeKitchen(x as never, 1))).toMatch(
        /^Cannot encode Kitchen: expected /,
      );
    }
  });
  it("describes the kind of value in the error", () => {
    const kinds: readonly [field: keyof KitchenInit, x: unknown, expected: string][] = [
      ["i8", 128, "expected int8, found integer out of range"],
      ["i16", 1.5, "expected int16, found fraction"],
      ["u16", -1, "expected uint16, found integer out of range"],
      ["i32", NaN, "expected int32, found NaN"],
      ["u32", Infinity, "expected uint32, found Infinity"],
      ["i32", 1n, "expected int32, found bigint"],
      ["i64", "1", "expected int64 (bigint), found string"],
      ["f64", undefined, "expected float64, found undefined"],
      ["s", null, "expected string, found null"],
      ["s", ["x"], "expected string, found array"],
      ["s", "\ud800", "expected well-formed string, found string with a lone surrogate"],
      ["s", "x".repeat(32_768), "the string is longer than 32767 bytes"],
      ["b", new ArrayBuffer(1), "expected Uint8Array, found ArrayBuffer"],
      ["aI", new Uint8Array(1), "expected array, found Uint8Array"],
      ["st", "x", "expected struct, found string"],
      ["flag", Symbol("x"), "expected bool, found symbol"],
    ];
    for (const [field, x, expected] of kinds) {
      expect(errorMessage(() => encodeKitchen({ ...MINIMAL, [field]: x }, 1)))
        .toBe(`Cannot encode Kitchen.${field}: ${expected}`);
    }
  });
});

describe("encodeKitchen()", () => {
  const good: KitchenInit = { ...MINIMAL, s: "kafka", b: Uint8Array.of(1, 2), aI: [1, 2, 3] };
  const expected = encodeKitchen(good, 1);

  it("propagates an error thrown by a getter, and still works afterwards", () => {
    for (const field of Object.keys(good)) {
      const message = Object.defineProperty({ ...good }, field, {
        get() {
          throw new RangeError("getter failed");
        },
      });
      expect(() => encodeKitchen(message, 1)).toThrow(new RangeError("getter failed"));
      expect(encodeKitchen(good, 1)).toEqual(expected);
    }
  });
  it("reads every field once", () => {
    const reads = new Map<PropertyKey, number>();
    const message = new Proxy(good, {
      get(target, key) {
        reads.set(key, (reads.get(key) ?? 0) + 1);
        return Reflect.get(target, key);
      },
    });
    expect(encodeKitchen(message, 1)).toEqual(expected);
    expect([...reads].filter(([, count]) => count > 1)).toEqual([]);
  });
  it("produces a consistent message when getters return changing values", () => {
    let turn = 0;
    const changing = (values: readonly unknown[]) => ({
      get: () => values[turn++ % values.length],
    });
    const texts = ["a", "abc", "x".repeat(200), "é"];
    const lists = [[], [1], [1, 2, 3, 4, 5, 6, 7]];
    for (let i = 0; i < 200; i++) {
      const message = Object.defineProperties(
        { ...good },
        {
          s: changing(texts),
          aI: changing(lists),
          b: changing([new Uint8Array(0), new Uint8Array(300)]),
          nSt: changing([null, { y: 1 }]),
        },
      );
      const bytes = encodeKitchen(message, 1);
      const { s, aI } = decodeKitchen(bytes, 1);
      expect(texts).toContain(s);
      expect(lists).toContainEqual(aI);
    }
  });
  it("throws or produces valid output when an array reports a false length", () => {
    for (
      const lengths of [[0, 1, 2, 3], [3, 2, 1, 0], [5, 5, 5, 1], [2 ** 32, 1], [-1, 1], [1.5, 2]]
    ) {
      let turn = 0;
      const aI = new Proxy([7, 7, 7], {
        get: (list, key) =>
          key === "length" ? lengths[turn++ % lengths.length] : Reflect.get(list, key),
      });
      expect(isTypedOrDecoded({ ...good, aI })).toBe(true);
    }
  });
  it("never leaks a previous message when a Uint8Array reports a false length", () => {
    const secret = "of-another-message";
    for (const length of [-1, 0, 1, 1.5, 3, 50, 200, NaN, 2 ** 31, "9"]) {
      encodeKitchen({ ...good, s: secret.repeat(20) }, 1);
      const b = Object.defineProperty(Uint8Array.of(7, 7), "length", { value: length });
      let bytes = new Uint8Array(0);
      const message = errorMessage(() => bytes = encodeKitchen({ ...good, b }, 1));
      expect(message).toMatch(/^no error$|^Cannot encode Kitchen/);
      expect(String.fromCharCode(...bytes)).not.toContain(secret.slice(0, 6));
    }
  });
  it("does not overrun its buffer when a Uint8Array understates its length", () => {
    const b = Object.defineProperty(new Uint8Array(1_000_000), "length", { value: 1 });
    expect(errorMessage(() => encodeKitchen({ ...good, b }, 1))).toMatch(
      /^no error$|^Cannot encode /,
    );
    expect(encodeKitchen(good, 1)).toEqual(expected);
  });
  it("throws or produces valid output when an array changes during encoding", () => {
    for (
      const change of [(list: unknown[]) => list.push("x"), (list: unknown[]) => list.length = 1]
    ) {
      const nAS: string[] = ["a", "b", "c"];
      Object.defineProperty(nAS, 0, {
        get() {
          change(nAS);
          return "a";
        },
      });
      expect(isTypedOrDecoded({ ...good, nAS })).toBe(true);
    }
  });
  it("can be called from a getter of the message being encoded", () => {
    const inner = { ...good, s: "inner", b: new Uint8Array(40_000) };
    const innerBytes = encodeKitchen(inner, 1);
    const seen: boolean[] = [];
    const message = Object.defineProperty({ ...good }, "st", {
      get() {
        seen.push(sameBytes(encodeKitchen(inner, 1), innerBytes));
        errorMessage(() => encodeKitchen({ ...inner, i8: 1000 }, 1));
        return {
          get x() {
            seen.push(sameBytes(encodeKitchen(inner, 1), innerBytes));
            return 0;
          },
        };
      },
    });
    expect(encodeKitchen(message, 1)).toEqual(expected);
    expect(seen).toEqual([true, true]);
  });
  it("returns a new array that later calls do not overwrite", () => {
    const first = encodeKitchen(good, 1);
    encodeKitchen({ ...good, s: "something else entirely", aI: [9, 9, 9] }, 1);
    expect(first).toEqual(expected);
    expect(first.byteOffset).toBe(0);
    expect(first.buffer.byteLength).toBe(first.length);
  });
  it("accepts frozen objects and objects without a prototype", () => {
    expect(encodeKitchen(Object.freeze({ ...good }), 1)).toEqual(expected);
    expect(encodeKitchen(Object.assign(Object.create(null), good), 1)).toEqual(expected);
  });
});

/** Returns whether encoding either throws an `EncodeError` or produces decodable bytes. */
function isTypedOrDecoded(message: KitchenInit): boolean {
  let bytes: Uint8Array;
  try {
    bytes = encodeKitchen(message, 1);
  } catch (error) {
    return error instanceof EncodeError;
  }
  decodeKitchen(bytes, 1);
  return true;
}

describe("encoding a bytes field", () => {
  const encoded = (b: Uint8Array) => decodeKitchen(encodeKitchen({ ...MINIMAL, b }, 1), 1).b;

  it("accepts views of shared and resizable buffers", () => {
    const { buffer } = new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true });
    new Uint8Array(buffer).set([1, 2, 3, 4]);
    expect(encoded(new Uint8Array(buffer, 1, 2))).toEqual(Uint8Array.of(2, 3));
    const resizable = new ArrayBuffer(4, { maxByteLength: 8 });
    const bytes = new Uint8Array(resizable);
    bytes.set([5, 6, 7, 8]);
    resizable.resize(2);
    expect(encoded(bytes)).toEqual(Uint8Array.of(5, 6));
  });
  it("rejects a detached or out-of-bounds view", () => {
    const buffer = new ArrayBuffer(4, { maxByteLength: 8 });
    const beyond = new Uint8Array(buffer, 0, 4);
    buffer.resize(2);
    for (const b of [detached(Uint8Array.of(1, 2, 3)), beyond]) {
      expect(errorMessage(() => encodeKitchen({ ...MINIMAL, b }, 1)))
        .toBe("Cannot encode Kitchen.b: expected Uint8Array, found detached Uint8Array");
    }
  });
});

describe("encoding large records, which skip the pooled buffer", () => {
  const createRecords = (length: number) => Uint8Array.from({ length }, (_, i) => i + length);
  const createRequest = (...partitionData: { index: number; records: Uint8Array | null }[]) => ({
    acks: 1,
    timeoutMs: 5,
    topicData: [{ name: "t", partitionData }],
  });

  it("round-trips them between smaller ones", () => {
    const all = [4_096, 0, 70_000, 4_095, 5_000].map(createRecords);
    const request = createRequest(...all.map((records, index) => ({ index, records })));
    for (const version of [8, 12]) {
      const body = encodeProduceRequest(request, version);
      const { partitionData } = decodeProduceRequest(body, version).topicData[0]!;
      expect(partitionData.map(({ index, records }) => sameBytes(records!, all[index]!)))
        .toEqual(all.map(() => true));
    }
  });
  it("moves them with the tagged field that contains them", () => {
    const [deferred, copied] = [writeRecords, writeBytes].map((write) => {
      const w = new Writer(6_000);
      const start = startTag(w, 0);
      write(w, "records", createRecords(5_000), COMPACT);
      endTag(w, start);
      return w.toBytes();
    });
    expect(sameBytes(deferred!, copied!)).toBe(true);
  });
  it("rejects records that a later getter shrinks", () => {
    const buffer = new ArrayBuffer(5_000, { maxByteLength: 5_000 });
    const write = (w: Writer) => {
      writeRecords(w, "records", new Uint8Array(buffer), COMPACT);
      buffer.resize(1);
    };
    expect(() => runEncode("Shrinking", 0, 0, write, {}, 0)).toThrow(/detached or resized/);
  });
  it("leaves nothing of a failed message in the next one", () => {
    const small = createRequest({ index: 0, records: null });
    const expected = encodeProduceRequest(small, 12);
    const records = createRecords(5_000);
    const invalid = createRequest({ index: 0, records }, { index: 0.5, records });
    expect(() => encodeProduceRequest(invalid, 12)).toThrow(EncodeError);
    expect(encodeProduceRequest(small, 12)).toEqual(expected);
  });
});

describe("writeInt32s()", () => {
  it("fills the buffer exactly, and throws BufferFull if it is one byte short", () => {
    for (const n of [0, 1, 3, 63, 64, 126, 127]) {
      const list = new Array<number>(n).fill(-1);
      const bytes = [...n < 127 ? [n + 1] : [128, 1], ...new Array<number>(4 * n).fill(255)];
      const w = new Writer(bytes.length);
      writeInt32s(w, "list", list, COMPACT);
      expect([...w.toBytes()]).toEqual(bytes);
      expect(() => writeInt32s(new Writer(bytes.length - 1), "list", list, COMPACT)).toThrow(
        BufferFull,
      );
    }
  });
});

describe("encoding a large message", () => {
  it("round-trips 20 MB of bytes [slow]", () => {
    const b = new Uint8Array(20_000_000).fill(7);
    b[19_999_999] = 8;
    for (const version of [0, 1]) {
      const bytes = encodeKitchen({ ...MINIMAL, b }, version);
      expect(sameBytes(decodeKitchen(bytes, version).b, b)).toBe(true);
    }
  });
  it("round-trips strings that cross the end of the initial buffer", () => {
    const nAS = Array.from({ length: 10_000 }, (_, i) => i % 3 ? `topic-${i}-of-many` : `é-${i}`);
    expect(decodeKitchen(encodeKitchen({ ...MINIMAL, nAS }, 1), 1).nAS).toEqual(nAS);
    for (let size = 16_200; size < 16_500; size++) {
      const s = "x".repeat(size);
      const message = { ...MINIMAL, s, nAS: ["é".repeat(30), "end"] };
      expect(decodeKitchen(encodeKitchen(message, 1), 1)).toMatchObject({ s, nAS: message.nAS });
    }
  });
  it("round-trips a tagged section that outgrows the buffer", () => {
    const unknownTaggedFields = Array.from({ length: 500 }, (_, tag) => ({
      tag,
      data: new Uint8Array(100).fill(tag),
    }));
    const bytes = encodeKitchen({ ...MINIMAL, unknownTaggedFields }, 1);
    expect(decodeKitchen(bytes, 1).unknownTaggedFields).toEqual(unknownTaggedFields);
  });
  it("reports the path of an invalid field, and still works afterwards", () => {
    const message = { ...MINIMAL, b: new Uint8Array(300_000), st: { x: 40_000 } };
    expect(errorMessage(() => encodeKitchen(message, 1))).toBe(
      "Cannot encode Kitchen.st.x: expected int16, found integer out of range",
    );
    expect(encodeKitchen(MINIMAL, 1)).toEqual(encodeKitchen(structuredClone(MINIMAL), 1));
  });
});
