// protocol.md 8.3: every kind of tagged field, known and unknown.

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
import { decodeError, encodeError } from "./refusals.ts";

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

const KNOWN: readonly [id: string, fields: Partial<AllTags>, hex: string, version?: number][] = [
  ["G1", {}, "0000"],
  ["G2", { t0: "" }, "0001000101"],
  ["G3", { t0: "x" }, "000100020278"],
  ["G4", { t1: 0 }, "0001010400000000"],
  ["G5", { t2: [1] }, "000102050200000001", 1],
  ["G6", { t3: { x: 1 } }, "0001030401000100"],
  ["G7", { t3: { x: 0 } }, "0001030401000000"],
  ["G8", { t4: { x: 0 } }, "0000"],
  ["G9", { t4: { x: 1 } }, "00010403000100"],
  ["G10", { t5: null }, "0001050100"],
  ["G11", { t5: "q" }, "000105020271"],
  ["G12", { t6: false }, "0001060100"],
  ["G13", { t7: null }, "0001070100"],
  ["G14", { t7: { x: 2 } }, "0001070401000200"],
  ["G16", { t8: 1 }, "000108083ff0000000000000"],
  ["G17", { t9: null }, "0001090100"],
  ["G18", { t9: Uint8Array.of(0) }, "000109020200"],
  ["G19", { t10: ID }, "00010a10000102030405060708090a0b0c0d0e0f"],
  [
    "G20",
    { t0: "ab", t1: 5, t10: ID },
    "000300030361620104000000050a10000102030405060708090a0b0c0d0e0f",
  ],
  ["G21", { t0: "a".repeat(126) }, `0001007f7f${"61".repeat(126)}`],
  ["G22", { t0: "a".repeat(127) }, `00010081018001${"61".repeat(127)}`],
];

describe("protocol 8.3: known tagged fields", () => {
  for (const [id, fields, hex, version = 0] of KNOWN) {
    it(`protocol ${id}: ${Object.keys(fields).join(" ") || "all defaults"}`, () => {
      expect(toHex(encodeAllTags({ a: 0, ...fields }, version))).toBe(hex);
      expect(decodeAllTags(fromHex(hex), version)).toEqual({ ...DEFAULTS, ...fields });
    });
  }

  it("protocol G15: T8 -0.0 equals its default and is lost", () => {
    expect(toHex(encodeAllTags({ a: 0, t8: -0 }, 0))).toBe("0000");
    expect(decodeAllTags(fromHex("0000"), 0).t8).toBe(0);
  });

  it("protocol 2.7: NaN is never the default", () => {
    const bytes = fromHex("000108087ff8000000000000");
    expect(toHex(encodeAllTags({ a: 0, t8: NaN }, 0))).toBe(toHex(bytes));
    expect(decodeAllTags(bytes, 0).t8).toBeNaN();
  });

  it("protocol 2.7: a default struct with unknown tagged fields is not the default", () => {
    const t4 = { x: 0, unknownTaggedFields: [{ tag: 1, data: Uint8Array.of(0xaa) }] };
    const bytes = fromHex("00 01 04 06 0000 01 01 01 aa");
    expect(toHex(encodeAllTags({ a: 0, t4 }, 0))).toBe(toHex(bytes));
    expect(decodeAllTags(bytes, 0).t4).toEqual(t4);
  });

  it("protocol 8.3: T2 [1] cannot be said in version 0", () => {
    expect(encodeError(() => encodeAllTags({ a: 0, t2: [1] }, 0)).path).toEqual(["t2"]);
  });
});

type Reencoded = readonly [
  id: string,
  what: string,
  hex: string,
  fields: Partial<AllTags>,
  again?: string,
];

const U = (...fields: [tag: number, hex: string][]) => ({
  unknownTaggedFields: fields.map(([tag, hex]) => ({ tag, data: fromHex(hex) })),
});

/** All have A = 5; `again` is there where the bytes do not come out as they went in. */
const ACCEPTED: readonly Reencoded[] = [
  ["H1", "an unknown tag", "05 01 0b 02 aabb", U([11, "aabb"])],
  ["H2", "two of them", "05 02 0b 01 aa 14 01 bb", U([11, "aa"], [20, "bb"])],
  ["H3", "one without bytes", "05 01 0b 00", U([11, ""])],
  [
    "H4",
    "unknown tags descending",
    "05 02 14 01 bb 0b 01 aa",
    U([20, "bb"], [11, "aa"]),
    "05 02 0b 01 aa 14 01 bb",
  ],
  [
    "H6",
    "known tags descending",
    "05 02 01 04 00000005 00 02 0278",
    { t0: "x", t1: 5 },
    "05 02 00 02 0278 01 04 00000005",
  ],
  ["H11", "a tag of a later version", "05 01 02 05 02 00000001", U([2, "02 00000001"])],
  ["H12", "a default sent explicitly", "05 01 00 01 00", {}, "05 00"],
  ["H13", "another one", "05 01 06 01 01", {}, "05 00"],
];

describe("protocol 8.3: what is read and written again", () => {
  for (const [id, what, hex, fields, again = hex] of ACCEPTED) {
    it(`protocol ${id}: ${what}`, () => {
      const message = decodeAllTags(fromHex(hex), 0);
      expect(message).toEqual({ ...DEFAULTS, a: 5, ...fields });
      expect(toHex(encodeAllTags(message, 0))).toBe(toHex(fromHex(again)));
    });
  }

  it("protocol H5: an unknown tag twice is read, and cannot be written", () => {
    const message = decodeAllTags(fromHex("05 02 0b 01 aa 0b 01 bb"), 0);
    expect(message).toEqual({ ...DEFAULTS, a: 5, ...U([11, "aa"], [11, "bb"]) });
    expect(encodeError(() => encodeAllTags(message, 0))).toMatchObject({
      expected: "tag 11 once",
      found: "tag 11 twice",
    });
  });

  it("protocol H11: what was kept from version 0 cannot be said in version 1, which knows it", () => {
    const message = decodeAllTags(fromHex("05 01 02 05 02 00000001"), 0);
    const { path } = encodeError(() => encodeAllTags(message, 1));
    expect(path[0]).toBe("unknownTaggedFields");
  });

  it("protocol H18: bytes after the message, where they are allowed", () => {
    const message = decodeAllTags(fromHex("05 00 ffff"), 0, { allowTrailingBytes: true });
    expect(message).toEqual({ ...DEFAULTS, a: 5 });
  });
});

interface Refused {
  readonly id: string;
  readonly what: string;
  readonly hex: string;
  readonly error: object;
}

const REFUSED: readonly Refused[] = [
  {
    id: "H7",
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
    id: "H8",
    what: "a known tag whose size is beyond the end",
    hex: "05 01 01 06 00000005",
    error: {
      reason: "length-out-of-range",
      path: ["taggedFields"],
      offset: 3,
      expected: "at most 4 bytes",
      found: "6",
    },
  },
  {
    id: "H8",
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
    id: "H9",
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
    id: "H10",
    what: "an unknown tag whose size is beyond the end",
    hex: "05 01 0b 05 aa",
    error: { reason: "length-out-of-range", path: ["taggedFields"], offset: 3, found: "5" },
  },
  {
    id: "H11",
    what: "a tag of a later version whose size is beyond the end",
    hex: "05 01 02 06 02 00000001",
    error: {
      reason: "length-out-of-range",
      path: ["taggedFields"],
      offset: 3,
      expected: "at most 5 bytes",
      found: "6",
    },
  },
  {
    id: "H14",
    what: "a number of tags above 2147483647",
    hex: "05 ff ff ff ff 0f",
    error: { reason: "varint-range", path: ["taggedFields"], offset: 1 },
  },
  {
    id: "H15",
    what: "fewer tags than announced",
    hex: "05 03 06 01 00",
    error: { reason: "length-out-of-range", path: ["taggedFields"], offset: 1, found: "3" },
  },
  {
    id: "H16",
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
    id: "H16",
    what: "the length of a string of 32768 bytes, and nothing behind it",
    hex: "05 01 00 03 818002",
    error: { reason: "length-out-of-range", path: ["t0"], offset: 4, found: "32768" },
  },
  {
    id: "H17",
    what: "bytes beyond the end",
    hex: "05 01 09 01 05",
    error: { reason: "length-out-of-range", path: ["t9"], offset: 4, found: "4" },
  },
  {
    id: "H18",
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

describe("protocol 8.3: what is refused", () => {
  for (const { id, what, hex, error } of REFUSED) {
    it(`protocol ${id}: ${what}`, () => {
      expect(decodeError(() => decodeAllTags(fromHex(hex), 0))).toMatchObject(error);
    });
  }
});

const SIZES = [
  [124, "01 00 7f 01 7d"],
  [125, "01 00 8001 01 7e"], // body 127, payload 128: Kafka before 4.0 fails here
  [126, "01 00 8101 01 7f"],
] as const;

describe("protocol 8.3: a nullable tagged struct around the size that fits one byte", () => {
  for (const [length, head] of SIZES) {
    it(`protocol 8.3: X = ${length} x "a"`, () => {
      const message = { s: { x: "a".repeat(length) } };
      const bytes = fromHex(`${head} ${"61".repeat(length)} 00`);
      expect(toHex(encodeNullableTagged(message, 0))).toBe(toHex(bytes));
      expect(decodeNullableTagged(bytes, 0)).toEqual(message);
    });
  }

  it("protocol 8.3: the one of 125 takes 132 bytes", () => {
    expect(encodeNullableTagged({ s: { x: "a".repeat(125) } }, 0).length).toBe(132);
  });

  it("protocol 2.6: null is the default and is not sent", () => {
    expect(toHex(encodeNullableTagged({}, 0))).toBe("00");
    expect(decodeNullableTagged(fromHex("01 00 01 00"), 0)).toEqual({ s: null });
  });
});

describe("protocol 2.8: unknown tagged fields on the way out", () => {
  const field = (tag: number, data: Uint8Array = Uint8Array.of(0xaa)) => ({ tag, data });
  const encode = (...unknownTaggedFields: { tag: number; data: Uint8Array }[]) =>
    encodeAllTags({ a: 5, unknownTaggedFields }, 0);

  it("protocol 2.8: they are sorted, and merged with the known ones", () => {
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

  it("protocol 2.8: one with the number of a known tag is refused, sent or not", () => {
    for (const tag of [0, 1, 3, 10]) {
      expect(encodeError(() => encode(field(tag))).path[0]).toBe("unknownTaggedFields");
    }
  });

  it("protocol 2.8: numbers that are no tag are refused", () => {
    for (const tag of [-1, 1.5, NaN, 2147483647, 4294967296]) {
      expect(encodeError(() => encode(field(tag))).path).toEqual(["unknownTaggedFields", 0, "tag"]);
    }
  });

  it("protocol 2.10: an empty list is the same as none", () => {
    expect(toHex(encode())).toBe("0500");
  });
});

const ID_HEX = "000102030405060708090a0b0c0d0e0f";
