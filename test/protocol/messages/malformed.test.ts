// Fixed vectors for invalid and non-canonical input. Tagged fields are in tagged_fields.test.ts.

import { describe, expect, it } from "vitest";
import { decodeAllTags, encodeAllTags } from "../../support/synthetic/all_tags.ts";
import { decodePrim, encodePrim, type Prim } from "../../support/synthetic/prim.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { catchDecodeError } from "../../support/codec_errors.ts";

const MINIMAL: Prim = { flag: true, s: "", n: null, b: new Uint8Array(0), l: null, p: null };

interface Accepted {
  readonly what: string;
  readonly version: number;
  readonly hex: string;
  readonly fields: Partial<Prim>;
  /** The canonical encoding, if it differs from `hex`. */
  readonly again?: string;
}

const ACCEPTED: readonly Accepted[] = [
  { what: "nulls", version: 0, hex: "01 0000 ffff 00000000 ffffffff ff", fields: {} },
  { what: "nulls in a flexible version", version: 1, hex: "01 01 00 01 00 ff 00", fields: {} },
  {
    what: "a nullable struct",
    version: 0,
    hex: "01 0000 ffff 00000000 ffffffff 01 07",
    fields: { p: { x: 7 } },
  },
  {
    what: "a nullable struct with its own tagged section",
    version: 1,
    hex: "01 01 00 01 00 01 07 00 00",
    fields: { p: { x: 7 } },
  },
  {
    what: "marker 0 as a present struct",
    version: 0,
    hex: "01 0000 ffff 00000000 ffffffff 00 07",
    fields: { p: { x: 7 } },
    again: "01 0000 ffff 00000000 ffffffff 01 07",
  },
  {
    what: "a byte order mark as part of a string",
    version: 0,
    hex: "01 0004 efbbbf41 ffff 00000000 ffffffff ff",
    fields: { s: "\uFEFFA" },
  },
  {
    what: "a non-minimal varint length",
    version: 1,
    hex: "01 01 8200 61 01 00 ff 00",
    fields: { n: "a" },
    again: "01 01 02 61 01 00 ff 00",
  },
  {
    what: "the byte 2 as true",
    version: 0,
    hex: "02 0000 ffff 00000000 ffffffff ff",
    fields: {},
    again: "01 0000 ffff 00000000 ffffffff ff",
  },
];

describe("decoding valid input", () => {
  for (const { what, version, hex, fields, again = hex } of ACCEPTED) {
    it(`accepts ${what}`, () => {
      const message = decodePrim(fromHex(hex), version);
      expect(message).toEqual({ ...MINIMAL, ...fields });
      expect(toHex(encodePrim(message, version))).toBe(toHex(fromHex(again)));
    });
  }
});

interface InvalidCase {
  readonly what: string;
  readonly version: number;
  readonly hex: string;
  readonly error: object;
}

const length = (field: string, offset: number, expected: string, found: number) => ({
  reason: "length-out-of-range",
  path: [field],
  offset,
  expected,
  found: `${found}`,
});

const INVALID: readonly InvalidCase[] = [
  {
    what: "null for a string that is not nullable",
    version: 0,
    hex: "01 ffff ffff 00000000 ffffffff ff",
    error: {
      reason: "null-not-allowed",
      path: ["s"],
      offset: 1,
      expected: "string",
      found: "null",
    },
  },
  {
    what: "null for a compact string that is not nullable",
    version: 1,
    hex: "01 00 00 01 00 ff 00",
    error: {
      reason: "null-not-allowed",
      path: ["s"],
      offset: 1,
      expected: "string",
      found: "null",
    },
  },
  {
    what: "a length of -2 for a nullable string",
    version: 0,
    hex: "01 0000 fffe 00000000 ffffffff ff",
    error: length("n", 3, "at least -1", -2),
  },
  {
    what: "a string beyond the end",
    version: 0,
    hex: "01 0005 6162",
    error: length("s", 1, "at most the remaining 2 bytes", 5),
  },
  {
    what: "a bytes length of 2 GiB",
    version: 0,
    hex: "01 0000 ffff 7fffffff ffffffff ff",
    error: length("b", 5, "at most the remaining 5 bytes", 2147483647),
  },
  {
    what: "more elements than bytes left",
    version: 0,
    hex: "01 0000 ffff 00000000 00000006 0000000001",
    error: { ...length("l", 9, "", 6), expected: expect.stringMatching(/^at most 1 element/) },
  },
  {
    what: "an int32 count that equals the number of bytes left",
    version: 0,
    hex: "01 0000 ffff 00000000 00000005 0000000001",
    error: { ...length("l", 9, "", 5), expected: expect.stringMatching(/^at most 1 element/) },
  },
  {
    what: "ill-formed UTF-8",
    version: 0,
    hex: "01 0002 c328 ffff 00000000 ffffffff ff",
    error: {
      reason: "invalid-utf8",
      path: ["s"],
      offset: 3,
      expected: "UTF-8",
      found: "invalid bytes",
    },
  },
  {
    what: "a compact string of 32768 bytes",
    version: 1,
    hex: `01 818002 ${"61".repeat(32768)} 00 01 00 ff 00`,
    error: length("s", 1, "at most 32767 bytes", 32768),
  },
  {
    what: "a length of -32768 for a nullable string",
    version: 0,
    hex: "01 0000 8000 00000000 ffffffff ff",
    error: length("n", 3, "at least -1", -32768),
  },
  {
    what: "a count of -2 for a nullable array",
    version: 0,
    hex: "01 0000 ffff 00000000 fffffffe ff",
    error: length("l", 9, "at least -1", -2),
  },
  {
    what: "a compact length of 2^31 + 1 for a nullable string",
    version: 1,
    hex: "01 01 8280808008 01 00 ff 00",
    error: {
      ...length("n", 2, "", 2147483649),
      expected: expect.stringMatching(/^at most the remaining \d+ bytes$/),
    },
  },
  {
    what: "a compact length of 2^31 for a nullable string",
    version: 1,
    hex: "01 01 8080808008 01 00 ff 00",
    error: { reason: "length-out-of-range", path: ["n"], offset: 2 },
  },
  {
    what: "a compact count of 2^32 - 1 for a nullable array",
    version: 1,
    hex: "01 01 00 01 ffffffff0f ff 00",
    error: { reason: "length-out-of-range", path: ["l"], offset: 4 },
  },
  {
    what: "bits beyond the 32nd in a length",
    version: 1,
    hex: "01 01 ffffffff7f 01 00 ff 00",
    error: { reason: "varint-range", path: ["n"], offset: 2 },
  },
  {
    what: "null for bytes that are not nullable",
    version: 0,
    hex: "01 0000 ffff ffffffff ffffffff ff",
    error: { reason: "null-not-allowed", path: ["b"], offset: 5, expected: "bytes", found: "null" },
  },
  {
    what: "a byte after the message",
    version: 1,
    hex: "01 01 00 01 00 ff 00 00",
    error: {
      reason: "trailing-bytes",
      path: [],
      offset: 7,
      expected: "end of message",
      found: "1 byte",
    },
  },
];

describe("decoding invalid input", () => {
  for (const { what, version, hex, error } of INVALID) {
    it(`rejects ${what}`, () => {
      expect(catchDecodeError(() => decodePrim(fromHex(hex), version))).toMatchObject(error);
    });
  }

  it("replaces invalid UTF-8 if replaceInvalidUtf8 is set", () => {
    const bytes = fromHex("01 0002 c328 ffff 00000000 ffffffff ff");
    expect(decodePrim(bytes, 0, { replaceInvalidUtf8: true })).toEqual({
      ...MINIMAL,
      s: "\uFFFD(",
      invalidText: [{ path: ["s"], data: Uint8Array.of(0xc3, 0x28) }],
    });
  });

  it("still accepts a string of exactly 32767 bytes", () => {
    const bytes = fromHex(`01 808002 ${"61".repeat(32767)} 00 01 00 ff 00`);
    const message = decodePrim(bytes, 1);
    expect(message.s.length).toBe(32767);
    expect(toHex(encodePrim(message, 1))).toBe(toHex(bytes));
  });
});

describe("decoding non-canonical values", () => {
  it("treats struct markers 0 to 127 as present and all others as null", () => {
    for (let marker = 0; marker < 256; marker++) {
      const head = `01 0000 ffff 00000000 ffffffff ${marker.toString(16).padStart(2, "0")}`;
      const isPresent = marker < 128;
      const message = decodePrim(fromHex(isPresent ? `${head} 07` : head), 0);
      expect(message.p).toEqual(isPresent ? { x: 7 } : null);
      const again = toHex(encodePrim(message, 0)).slice(26);
      expect(again).toBe(isPresent ? "0107" : "ff");
    }
  });

  it("treats every non-zero marker of a tagged struct as present", () => {
    for (const [marker, size] of [["01", "04"], ["02", "04"], ["7f", "04"], ["ffffffff07", "08"]]) {
      const message = decodeAllTags(fromHex(`05 01 03 ${size} ${marker} 0001 00`), 0);
      expect(message.t3).toEqual({ x: 1 });
      expect(toHex(encodeAllTags(message, 0))).toBe("0501030401000100");
    }
  });

  it("rejects a tagged struct marker above 2147483647", () => {
    const bytes = fromHex("05 01 03 08 8080808008 0001 00");
    expect(catchDecodeError(() => decodeAllTags(bytes, 0))).toMatchObject({
      reason: "varint-range",
      path: ["t3"],
      offset: 4,
    });
  });

  it("treats every non-zero byte as true", () => {
    for (let byte = 0; byte < 256; byte++) {
      const hex = `${byte.toString(16).padStart(2, "0")} 01 00 01 00 ff 00`;
      expect(decodePrim(fromHex(hex), 1).flag).toBe(byte !== 0);
    }
  });

  it("re-encodes every NaN with the same bits", () => {
    for (const nan of ["7ff8000000000001", "7ff0000000000001", "ffffffffffffffff"]) {
      const message = decodeAllTags(fromHex(`05 01 08 08 ${nan}`), 0);
      expect(toHex(encodeAllTags(message, 0))).toBe("050108087ff8000000000000");
    }
  });
});
