import { describe, expect, it } from "vitest";
import { decodeMetadataRequest, encodeMetadataRequest } from "kafka-wire/messages/metadata";
import { fromHex } from "../../support/hex.ts";
import { decodeKitchen, encodeKitchen } from "../../support/synthetic/kitchen.ts";
import { MINIMAL, roundTrip } from "./kitchen.ts";
import { errorReason } from "../../support/codec_errors.ts";
import { slowUnless } from "../../support/slow.ts";

const utf8 = new TextEncoder();

/** Returns a Kitchen v1 body whose `oldS` field holds the given bytes. */
function bodyWith(bytes: Uint8Array): Uint8Array {
  const body = encodeKitchen({ ...MINIMAL, oldS: "x".repeat(bytes.length) }, 1);
  const at = body.indexOf(120);
  const filled = body.slice();
  filled.set(bytes, bytes.length > 0 ? at : 0);
  return filled;
}

function decoded(bytes: Uint8Array, options = {}): string | null {
  return decodeKitchen(bodyWith(bytes), 1, options).oldS;
}

const TEXTS: readonly string[] = [
  "",
  "a",
  "\0",
  "\u007f",
  "\u0080",
  "\u07ff",
  "\u0800",
  "\ud7ff",
  "\ue000",
  "\ufeff",
  "\ufeffa",
  "a\ufeff",
  "\ufeff\ufeff",
  "\ufffd",
  "\uffff",
  "\u{10000}",
  "\u{1f431}",
  "\u{10ffff}",
  "e\u0301 and é",
];

describe("strings", () => {
  it("round-trip without normalization, including U+0000, U+FEFF and U+FFFD", () => {
    for (const text of TEXTS) {
      for (const version of [0, 1]) {
        expect(roundTrip({ s: text, nS: text, oldS: text, nAS: [text] }, version))
          .toMatchObject({ s: text, nS: text, oldS: text, nAS: [text] });
      }
    }
  });
  it("round-trip at lengths around the fast-path limits and near 32,767 bytes", () => {
    for (let n = 0; n < 140; n++) {
      for (const end of ["", "a", "é", "中", "\u{1f431}"]) {
        const text = "x".repeat(n) + end;
        expect(roundTrip({ s: text }, 1).s).toBe(text);
      }
    }
    for (const text of ["中".repeat(10_922), "\u{1f431}".repeat(8191), "é".repeat(16_383)]) {
      expect(roundTrip({ s: text, nAS: [text, text] }, 0)).toMatchObject({
        s: text,
        nAS: [text, text],
      });
    }
  });
  it("round-trip every BMP code point and a sample of supplementary ones", () => {
    for (let first = 0; first < 0x11000; first += 0x100) {
      let text = "";
      for (let i = 0; i < 0x100; i++) text += String.fromCodePoint(wellFormed(first + i));
      expect(roundTrip({ s: text }, 1).s).toBe(text);
    }
  });
});

function wellFormed(point: number): number {
  return point >= 0xd800 && point < 0xe000 ? 0x20 : point;
}

describe("invalid UTF-8", () => {
  it("is detected for the lowest byte that is not ASCII, at every position of a short string", () => {
    for (let length = 1; length <= 10; length++) {
      for (let at = 0; at < length; at++) {
        const bytes = utf8.encode("a".repeat(length)).with(at, 0x80);
        expect(errorReason(() => decoded(bytes))).toMatch(/^invalid-utf8/);
      }
    }
  });
  it("is detected for every truncated 2-, 3- and 4-byte character", () => {
    for (
      const text of [
        "\u0080",
        "é",
        "\u0800",
        "中",
        "\uffff",
        "\u{10000}",
        "\u{1f431}",
        "\u{10ffff}",
      ]
    ) {
      const whole = utf8.encode(text);
      for (let n = 1; n < whole.length; n++) {
        for (const around of ["", "a", "x".repeat(70)]) {
          const cut = Uint8Array.from([...utf8.encode(around), ...whole.subarray(0, n)]);
          const inside = Uint8Array.from([...whole.subarray(0, n), ...utf8.encode(`${around}b`)]);
          const rejected = /^invalid-utf8 at 5[0-9]$/;
          expect(errorReason(() => decoded(cut))).toMatch(rejected);
          expect(errorReason(() => decoded(inside))).toMatch(rejected);
        }
      }
    }
  });
});

describe("DecodeOptions.replaceInvalidUtf8", () => {
  const replace = { replaceInvalidUtf8: true };

  it("inserts U+FFFD and lists the original bytes in invalidText", () => {
    const bytes = fromHex("fffe");
    const body = bodyWith(bytes);
    const message = decodeKitchen(body, 1, replace);
    expect(message.oldS).toBe("\ufffd\ufffd");
    expect(message.invalidText).toEqual([{ path: ["oldS"], data: bytes }]);
    expect(message.invalidText![0]!.data.buffer).toBe(body.buffer);
  });
  it("preserves a leading U+FEFF", () => {
    expect(decoded(fromHex("efbbbf ff"), replace)).toBe("\ufeff\ufffd");
  });
  it("lists the path of every replaced string in order, including array elements", () => {
    const topics = ["good", "bad1", "é..", "bad2"].map((name) => ({ name }));
    const body = encodeMetadataRequest({ topics }, 9);
    const bad = body.map((byte) => byte === 0x62 ? 0xff : byte); // Corrupts every "b".
    const message = decodeMetadataRequest(bad, 9, replace);
    expect(message.topics!.map(({ name }) => name)).toEqual(
      ["good", "\ufffdad1", "é..", "\ufffdad2"],
    );
    expect(message.invalidText!.map(({ path }) => path)).toEqual(
      [["topics", 1, "name"], ["topics", 3, "name"]],
    );
  });
  it("counts replacements against the limits", () => {
    const nAS = new Array(2000).fill("x");
    const body = encodeKitchen({ ...MINIMAL, nAS }, 1).map((byte) => byte === 120 ? 255 : byte);
    expect(decodeKitchen(body, 1, { replaceInvalidUtf8: true, limits: { budget: 2 ** 30 } }))
      .toMatchObject({ nAS: new Array(2000).fill("\ufffd") });
    for (const limits of [{ budget: 100_000 }, { elements: 2100 }]) {
      expect(errorReason(() => decodeKitchen(body, 1, { ...replace, limits }))).toMatch(/^limit/);
    }
  });
});

describe("the string cache", () => {
  /** Round-trips the names as the topics of a Metadata request. */
  function names(list: readonly string[]): (string | null)[] {
    const topics = list.map((name) => ({ name }));
    return decodeMetadataRequest(encodeMetadataRequest({ topics }, 9), 9).topics!
      .map(({ name }) => name);
  }

  it("distinguishes names that differ in one byte, at every position and length", () => {
    for (let length = 1; length <= 130; length++) {
      const list: string[] = [];
      for (let at = 0; at < length; at++) {
        for (const letter of "abz") {
          list.push("m".repeat(at) + letter + "m".repeat(length - at - 1));
        }
      }
      const twice = [...list, ...list, ...list];
      expect(names(twice)).toEqual(twice);
    }
  });
  it("distinguishes names that hash to the same slot", () => {
    const head = Array.from({ length: 3000 }, (_, i) => `${i + 1000}-of-the-same-name`);
    const middle = head.map((name) => `the-same${name.slice(0, 4)}name-again`);
    const end = head.map((name) => `of-the-same-name${name.slice(0, 4)}`);
    for (const list of [head, middle, end]) {
      for (let i = 0; i < 3; i++) expect(names(list)).toEqual(list);
      const twice = list.flatMap((name) => [name, name]); // A name is cached on its second occurrence.
      for (let i = 0; i < 2; i++) expect(names([...twice, ...list])).toEqual([...twice, ...list]);
    }
  });
  for (const length of [10_000, 30_000]) {
    it(`distinguishes a name from a longer one with the same prefix in the same slot${slowUnless(length === 10_000)}`, () => {
      // About one pair in 4,096 shares a slot. With "é", the longer name has as many characters as
      // the shorter one has bytes.
      for (const end of ["abcd", "éé"]) {
        const list = Array.from({ length }, (_, i) => i.toString(36).padStart(4) + end)
          .flatMap((name) => [name + end, name + end, name]);
        expect(names(list).filter((name, i) => name !== list[i])).toEqual([]);
      }
    });
  }
  it("distinguishes ASCII names from non-ASCII names of the same length", () => {
    const list = [
      "abcdefgh",
      "abcdéfg",
      "abcdéfgh",
      "ébcdefg",
      "\u00e9\u00e9\u00e9\u00e9",
      "aaaaaaaa",
    ];
    for (let i = 0; i < 4; i++) expect(names(list)).toEqual(list);
  });
  it("distinguishes names that repeat one letter, at every length", () => {
    for (const letter of ["\0", "a", "é"]) {
      const list = Array.from({ length: 130 }, (_, length) => letter.repeat(length))
        .flatMap((name) => [name, name, name]);
      for (let i = 0; i < 2; i++) expect(names(list)).toEqual(list);
    }
  });
  it("is not affected when the input buffer is overwritten", () => {
    const body = encodeMetadataRequest({ topics: [{ name: "overwritten-1" }] }, 9);
    for (let i = 0; i < 3; i++) decodeMetadataRequest(body, 9);
    const { topics } = decodeMetadataRequest(body, 9);
    body.fill(0x61, 3, 10);
    expect(topics![0]!.name).toBe("overwritten-1");
    expect(decodeMetadataRequest(body, 9).topics![0]!.name).not.toBe("overwritten-1");
    expect(names(["overwritten-1"])).toEqual(["overwritten-1"]);
  });
  it("rejects invalid UTF-8 on every occurrence", () => {
    const body = encodeMetadataRequest({ topics: [{ name: "repeated-x" }] }, 9);
    body[body.indexOf(0x78)] = 0xff;
    for (let i = 0; i < 4; i++) {
      expect(errorReason(() => decodeMetadataRequest(body, 9))).toBe("invalid-utf8 at 2");
    }
  });
});
