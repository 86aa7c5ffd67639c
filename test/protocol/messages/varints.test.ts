// Fixed vectors for unsigned varints, each used as the tag of an empty unknown tagged field.

import { describe, expect, it } from "vitest";
import type { TaggedField } from "kafka-wire";
import { decodePrim, encodePrim, type PrimInit } from "../../support/synthetic/prim.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { catchDecodeError, catchEncodeError } from "../../support/codec_errors.ts";

const PRIM: PrimInit = { flag: true, s: "", n: null, b: new Uint8Array(0), l: null, p: null };
const FIELDS = "01 01 00 01 00 ff"; // `PRIM` in version 1, without its tagged section.
const TAG_AT = 7;

describe("unsigned varints", () => {
  it("encode the largest allowed tag, 2147483646", () => {
    const unknownTaggedFields = [{ tag: 2147483646, data: new Uint8Array(0) }];
    const hex = toHex(encodePrim({ ...PRIM, unknownTaggedFields }, 1));
    expect(hex).toBe(toHex(fromHex(`${FIELDS} 01 feffffff07 00`)));
  });

  it("decode tag 2147483647 but do not encode it", () => {
    const unknownTaggedFields = decodeTag("ffffffff07");
    expect(unknownTaggedFields).toEqual([{ tag: 2147483647, data: new Uint8Array(0) }]);
    const { path } = catchEncodeError(() => encodePrim({ ...PRIM, unknownTaggedFields }, 1));
    expect(path).toEqual(["unknownTaggedFields", 0, "tag"]);
  });

  it("reject 4294967295 as a tag", () => {
    expect(catchDecodeError(() => decodeTag("ffffffff0f"))).toMatchObject({
      reason: "varint-range",
      path: ["taggedFields"],
      offset: TAG_AT,
    });
  });

  const TOO_LONG = [
    ["808080808000", "six bytes"],
    ["8080808080", "a fifth byte with its high bit set"],
    ["ffffffff10", "a bit beyond the 32nd"],
    ["ffffffff7f", "three bits beyond the 32nd"],
  ] as const;
  for (const [hex, what] of TOO_LONG) {
    it(`reject ${hex}, which has ${what}`, () => {
      expect(catchDecodeError(() => decodeTag(hex))).toMatchObject({
        reason: "varint-range",
        path: ["taggedFields"],
        offset: TAG_AT,
        expected: "uvarint of 31 bits",
        found: "more bits",
      });
    });
  }

  it("report truncation if the input ends after a continuation bit", () => {
    const bytes = fromHex(`${FIELDS} 01 0b 80`); // the size of tag 11
    expect(catchDecodeError(() => decodePrim(bytes, 1))).toMatchObject({
      reason: "truncated",
      path: ["taggedFields"],
      offset: TAG_AT + 1,
      expected: "uvarint (2 bytes)",
      found: "1 byte",
    });
  });
});

function decodeTag(tag: string): readonly TaggedField[] | undefined {
  return decodePrim(fromHex(`${FIELDS} 01 ${tag} 00`), 1).unknownTaggedFields;
}
