// Fixed vectors for known and unknown tagged fields (KIP-482).

import { describe, expect, it } from "vitest";
import {
  type AllTags,
  type AllTagsInit,
  decodeAllTags,
  encodeAllTags,
} from "../../support/synthetic/all_tags.ts";
import {
  decodeNullableTagged,
  encodeNullableTagged,
} from "../../support/synthetic/nullable_tagged.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { catchDecodeError, catchEncodeError } from "../../support/codec_errors.ts";

const DEFAULTS: AllTags = {
  a: 0,
  t0: null,
  t1: -1,
  t2: [],
  t3: null,
  t4: { x: 0 },
  t5: "",
  t6: true,
  t7: { x: 0 },
  t8: 0,
  t9: new Uint8Array(0),
  t10: "AAAAAAAAAAAAAAAAAAAAAA",
};

const ID = "AAECAwQFBgcICQoLDA0ODw"; // 00 to 0f

const KNOWN: readonly [fields: Partial<AllTags>, hex: string, version?: number][] = [
  [{}, "0000"],
  [{ t0: "" }, "0001000101"],
  [{ t0: "x" }, "000100020278"],
  [{ t1: 0 }, "0001010400000000"],
  [{ t2: [1] }, "000102050200000001", 1],
  [{ t3: { x: 1 } }, "0001030401000100"],
  [{ t3: { x: 0 } }, "0001030401000000"],
  [{ t4: { x: 0 } }, "0000"],
  [{ t4: { x: 1 } }, "00010403000100"],
  [{ t5: null }, "0001050100"],
  [{ t5: "q" }, "000105020271"],
  [{ t6: false }, "0001060100"],
  [{ t7: null }, "0001070100"],
  [{ t7: { x: 2 } }, "0001070401000200"],
  [{ t8: 1 }, "000108083ff0000000000000"],
  [{ t9: null }, "0001090100"],
  [{ t9: Uint8Array.of(0) }, "000109020200"],
  [{ t10: ID }, "00010a10000102030405060708090a0b0c0d0e0f"],
  [{ t0: "ab", t1: 5, t10: ID }, "000300030361620104000000050a10000102030405060708090a0b0c0d0e0f"],
  [{ t0: "a".repeat(126) }, `0001007f7f${"61".repeat(126)}`],
  [{ t0: "a".repeat(127) }, `00010081018001${"61".repeat(127)}`],
];

describe("known tagged fields", () => {
  for (const [fields, hex, version = 0] of KNOWN) {
    it(`round-trip ${Object.keys(fields).join(", ") || "no fields"} as ${hex.slice(0, 24)}`, () => {
      expect(toHex(encodeAllTags({ a: 0, ...fields }, version))).toBe(hex);
      expect(decodeAllTags(fromHex(hex), version)).toEqual({ ...DEFAULTS, ...fields });
    });
  }

  it("omit -0, which equals the default 0", () => {
    expect(toHex(encodeAllTags({ a: 0, t8: -0 }, 0))).toBe("0000");
    expect(decodeAllTags(fromHex("0000"), 0).t8).toBe(0);
  });

  it("include NaN, which never equals the default", () => {
    const bytes = fromHex("000108087ff8000000000000");
    expect(toHex(encodeAllTags({ a: 0, t8: NaN }, 0))).toBe(toHex(bytes));
    expect(decodeAllTags(bytes, 0).t8).toBeNaN();
  });

  it("include an otherwise default struct that has unknown tagged fields", () => {
    const t4 = { x: 0, unknownTaggedFields: [{ tag: 1, data: Uint8Array.of(0xaa) }] };
    const bytes = fromHex("00 01 04 06 0000 01 01 01 aa");
    expect(toHex(encodeAllTags({ a: 0, t4 }, 0))).toBe(toHex(bytes));
    expect(decodeAllTags(bytes, 0).t4).toEqual(t4);
  });
});

type Reencoded = readonly [
  what: string,
  hex: string,
  fields: Partial<AllTags>,
  again?: string,
];

const U = (...fields: [tag: number, hex: string][]) => ({
  unknownTaggedFields: fields.map(([tag, hex]) => ({ tag, data: fromHex(hex) })),
});

/** Field `a` is always 5. `again` is the canonical encoding, if it differs from the input. */
const ACCEPTED: readonly Reencoded[] = [
  ["an unknown tag", "05 01 0b 02 aabb", U([11, "aabb"])],
  ["two unknown tags", "05 02 0b 01 aa 14 01 bb", U([11, "aa"], [20, "bb"])],
  ["an empty unknown tagged field", "05 01 0b 00", U([11, ""])],
  [
    "unknown tags in descending order",
    "05 02 14 01 bb 0b 01 aa",
    U([20, "bb"], [11, "aa"]),
    "05 02 0b 01 aa 14 01 bb",
  ],
  [
    "known tags in descending order",
    "05 02 01 04 00000005 00 02 0278",
    { t0: "x", t1: 5 },
    "05 02 00 02 0278 01 04 00000005",
  ],
  ["a tag of a later version", "05 01 02 05 02 00000001", U([2, "02 00000001"])],
  ["a default sent explicitly", "05 01 00 01 00", {}, "05 00"],
  ["a bool default sent explicitly", "05 01 06 01 01", {}, "05 00"],
];

describe("decoding and re-encoding tagged fields", () => {
  for (const [what, hex, fields, again = hex] of ACCEPTED) {
    it(`handles ${what}`, () => {
      const message = decodeAllTags(fromHex(hex), 0);
      expect(message).toEqual({ ...DEFAULTS, a: 5, ...fields });
      expect(toHex(encodeAllTags(message, 0))).toBe(toHex(fromHex(again)));
    });
  }

  it("decodes a duplicate unknown tag but does not encode it", () => {
    const message = decodeAllTags(fromHex("05 02 0b 01 aa 0b 01 bb"), 0);
    expect(message).toEqual({ ...DEFAULTS, a: 5, ...U([11, "aa"], [11, "bb"]) });
    expect(catchEncodeError(() => encodeAllTags(message, 0)).problem).toBe("tag 11 appears twice");
  });

  it("does not encode an unknown tag from version 0 in version 1, where it is known", () => {
    const message = decodeAllTags(fromHex("05 01 02 05 02 00000001"), 0);
    const { path } = catchEncodeError(() => encodeAllTags(message, 1));
    expect(path[0]).toBe("unknownTaggedFields");
  });
});

interface InvalidCase {
  readonly what: string;
  readonly hex: string;
  readonly error: object;
}

const INVALID: readonly InvalidCase[] = [
  {
    what: "a known tag twice",
    hex: "05 02 01 04 00000005 01 04 00000006",
    error: {
      reason: "tag-duplicate",
      path: ["taggedFields"],
      offset: 8,
      expected: "tag 1 once",
      found: "tag 1 twice",
    },
  },
  {
    what: "a known tag whose size is beyond the end",
    hex: "05 01 01 06 00000005",
    error: {
      reason: "length-out-of-range",
      path: ["taggedFields"],
      offset: 3,
      expected: "at most the remaining 4 bytes",
      found: "6",
    },
  },
  {
    what: "a known tag whose size is too small",
    hex: "05 01 01 00 00000005",
    error: {
      reason: "tag-size",
      path: ["t1"],
      offset: 3,
      expected: "4 bytes",
      found: "0 bytes",
    },
  },
  {
    what: "a known tag whose size is too large",
    hex: "05 01 00 03 0278 99",
    error: {
      reason: "tag-size",
      path: ["t0"],
      offset: 3,
      expected: "2 bytes",
      found: "3 bytes",
    },
  },
  {
    what: "an unknown tag whose size is beyond the end",
    hex: "05 01 0b 05 aa",
    error: { reason: "length-out-of-range", path: ["taggedFields"], offset: 3, found: "5" },
  },
  {
    what: "a tag of a later version whose size is beyond the end",
    hex: "05 01 02 06 02 00000001",
    error: {
      reason: "length-out-of-range",
      path: ["taggedFields"],
      offset: 3,
      expected: "at most the remaining 5 bytes",
      found: "6",
    },
  },
  {
    what: "a number of tags above 2147483647",
    hex: "05 ff ff ff ff 0f",
    error: { reason: "varint-range", path: ["taggedFields"], offset: 1 },
  },
  {
    what: "fewer tags than announced",
    hex: "05 03 06 01 00",
    error: { reason: "length-out-of-range", path: ["taggedFields"], offset: 1, found: "3" },
  },
  {
    what: "a string of 32768 bytes",
    hex: `05 01 00 838002 818002 ${"61".repeat(32768)}`,
    error: {
      reason: "length-out-of-range",
      path: ["t0"],
      offset: 6,
      expected: "at most 32767 bytes",
      found: "32768",
    },
  },
  {
    what: "the length of a string of 32768 bytes, without the string",
    hex: "05 01 00 03 818002",
    error: { reason: "length-out-of-range", path: ["t0"], offset: 4, found: "32768" },
  },
  {
    what: "bytes beyond the end",
    hex: "05 01 09 01 05",
    error: { reason: "length-out-of-range", path: ["t9"], offset: 4, found: "4" },
  },
  {
    what: "bytes after the message",
    hex: "05 00 ffff",
    error: {
      reason: "trailing-bytes",
      path: [],
      offset: 2,
      expected: "end of message",
      found: "2 bytes",
    },
  },
];

describe("decoding invalid tagged fields", () => {
  for (const { what, hex, error } of INVALID) {
    it(`rejects ${what}`, () => {
      expect(catchDecodeError(() => decodeAllTags(fromHex(hex), 0))).toMatchObject(error);
    });
  }
});

const SIZES = [
  [124, "01 00 7f 01 7d"],
  [125, "01 00 8001 01 7e"], // The size needs two bytes only because of the marker. Kafka before 4.0 fails here.
  [126, "01 00 8101 01 7f"],
] as const;

describe("a nullable tagged struct", () => {
  for (const [length, head] of SIZES) {
    it(`round-trips with a ${length}-byte string, near the one-byte size limit`, () => {
      const message = { s: { x: "a".repeat(length) } };
      const bytes = fromHex(`${head} ${"61".repeat(length)} 00`);
      expect(toHex(encodeNullableTagged(message, 0))).toBe(toHex(bytes));
      expect(decodeNullableTagged(bytes, 0)).toEqual(message);
    });
  }

  it("is omitted if it is null", () => {
    expect(toHex(encodeNullableTagged({}, 0))).toBe("00");
    expect(decodeNullableTagged(fromHex("01 00 01 00"), 0)).toEqual({ s: null });
  });
});

describe("encoding unknown tagged fields", () => {
  const field = (tag: number, data: Uint8Array = Uint8Array.of(0xaa)) => ({ tag, data });
  const encode = (...unknownTaggedFields: { tag: number; data: Uint8Array }[]) =>
    encodeAllTags({ a: 5, unknownTaggedFields }, 0);

  it("sorts them and merges them with the known ones", () => {
    const message: AllTagsInit = {
      a: 5,
      t10: ID,
      t1: 5,
      unknownTaggedFields: [field(11), field(2)],
    };
    expect(toHex(encodeAllTags(message, 0))).toBe(
      toHex(fromHex(`05 04 01 04 00000005 02 01 aa 0a 10 ${ID_HEX} 0b 01 aa`)),
    );
  });

  it("rejects the tag of a known field, even if that field is omitted", () => {
    for (const tag of [0, 1, 3, 10]) {
      expect(catchEncodeError(() => encode(field(tag))).path[0]).toBe("unknownTaggedFields");
    }
  });
});

const ID_HEX = "000102030405060708090a0b0c0d0e0f";
