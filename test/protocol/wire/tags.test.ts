import { describe, expect, it } from "vitest";
import type { TaggedField } from "kafka-wire";
import { decodeFetchRequest, encodeFetchRequest } from "kafka-wire/messages/fetch";
import { decodeRequestHeader, encodeRequestHeader } from "kafka-wire/messages/request-header";
import { fromHex, toHex } from "../../support/hex.ts";
import { sameBytes } from "../../support/same.ts";
import { varint } from "../../support/varint.ts";
import { errorMessage } from "../../support/codec_errors.ts";

const HEADER = "0003 000d 00000001 ffff";

function read(section: string): readonly TaggedField[] | undefined {
  return decodeRequestHeader(fromHex(`${HEADER} ${section}`), 2).unknownTaggedFields;
}

function writeToHex(unknownTaggedFields: readonly TaggedField[] | undefined): string {
  const header = { requestApiKey: 3, requestApiVersion: 13, correlationId: 1, clientId: null };
  return toHex(encodeRequestHeader({ ...header, unknownTaggedFields }, 2)).slice(20);
}

function field(tag: number, ...data: number[]): TaggedField {
  return { tag, data: Uint8Array.from(data) };
}

describe("decoding unknownTaggedFields", () => {
  it("omits the property if there are no unknown tags", () => {
    const header = decodeRequestHeader(fromHex(`${HEADER} 00`), 2);
    expect("unknownTaggedFields" in header).toBe(false);
    expect("unknownTaggedFields" in decodeRequestHeader(fromHex(HEADER), 1)).toBe(false);
  });
  it("preserves order, duplicates, empty values and large tags", () => {
    expect(read("01 00 00")).toEqual([field(0)]);
    expect(read("03 09 01 aa 02 00 09 02 bbcc")).toEqual(
      [field(9, 0xaa), field(2), field(9, 0xbb, 0xcc)],
    );
    expect(read("03 7f 00 8001 00 ffffffff07 01 01")).toEqual(
      [field(127), field(128), field(2_147_483_647, 1)],
    );
  });
  it("returns views of the input", () => {
    const bytes = fromHex(`${HEADER} 01 05 02 0102`);
    const [only] = decodeRequestHeader(bytes, 2).unknownTaggedFields!;
    expect(only!.data.buffer).toBe(bytes.buffer);
  });
  it("treats a tag from a later version as unknown and preserves its bytes", () => {
    const request = {
      maxWaitMs: 0,
      minBytes: 0,
      topics: [],
      forgottenTopicsData: [],
      unknownTaggedFields: [field(1, 1, 2, 3)],
    };
    const bytes = encodeFetchRequest(request, 12);
    const decoded = decodeFetchRequest(bytes, 12);
    expect(decoded.unknownTaggedFields).toEqual([field(1, 1, 2, 3)]);
    expect(encodeFetchRequest(decoded, 12)).toEqual(bytes);
    expect(errorMessage(() => encodeFetchRequest(request, 15))).toBe(
      "Cannot encode FetchRequest.unknownTaggedFields: " +
        "tag 1 belongs to a known field in this version; set that field instead",
    );
  });
});

const READ_ERRORS: readonly [section: string, expected: string][] = [
  ["", ".taggedFields at byte 10: expected uvarint (1 byte), found 0 bytes"],
  ["80", ".taggedFields at byte 10: expected uvarint (2 bytes), found 1 byte"],
  ["01", ".taggedFields at byte 10: expected at most 0 elements in the remaining 0 bytes, found 1"],
  [
    "02 05 00 05",
    ".taggedFields at byte 10: expected at most 1 element in the remaining 3 bytes, found 2",
  ],
  ["01 05 80", ".taggedFields at byte 12: expected uvarint (2 bytes), found 1 byte"],
  ["01 05 02 00", ".taggedFields at byte 12: expected at most the remaining 1 byte, found 2"],
  [
    "01 05 8080808008 00",
    ".taggedFields at byte 12: expected at most the remaining 1 byte, found 2147483648",
  ],
  ["01 808080808000 00", ".taggedFields at byte 11: the varint has more than 31 bits"],
  ["ffffffff1f", ".taggedFields at byte 10: the varint has more than 31 bits"],
  ["00 00", " at byte 11: expected end of message, found 1 byte"],
];

describe("decoding a malformed tagged section", () => {
  for (const [section, expected] of READ_ERRORS) {
    it(`rejects the bytes "${section}"`, () => {
      expect(errorMessage(() => read(section))).toBe(`Cannot decode RequestHeader${expected}`);
    });
  }
});

describe("encoding unknownTaggedFields", () => {
  it("sorts by tag without modifying the caller's array", () => {
    const list = [field(300, 3), field(2, 1), field(9)];
    expect(writeToHex(list)).toBe("03 02 01 01 09 00 ac02 01 03".replaceAll(" ", ""));
    expect(list.map(({ tag }) => tag)).toEqual([300, 2, 9]);
  });
  it("sorts a list in which only the first two fields are out of order", () => {
    expect(writeToHex([field(2), field(1), field(3)])).toBe("03010002000300");
  });
  it("handles sizes on both sides of each varint boundary", () => {
    for (const size of [0, 127, 128, 16_383, 16_384, 131_072, 2_097_152]) {
      const data = new Uint8Array(size).fill(3);
      const header = { requestApiKey: 3, requestApiVersion: 13, correlationId: 1, clientId: null };
      const bytes = encodeRequestHeader({ ...header, unknownTaggedFields: [{ tag: 1, data }] }, 2);
      const [only] = decodeRequestHeader(bytes, 2).unknownTaggedFields!;
      expect(sameBytes(only!.data, data)).toBe(true);
      expect(bytes.length).toBe(12 + varint(size).length + size);
    }
  });
});

const U = "Cannot encode RequestHeader.unknownTaggedFields";
const TAG = "integer from 0 to 2147483646";
const INVALID_TAGS: readonly [what: string, list: unknown, expected: string][] = [
  ["a string", "x", `${U}: expected array, found string`],
  ["null", null, `${U}: expected array, found null`],
  ["an object", { length: 0 }, `${U}: expected array, found object`],
  ["a hole", new Array(1), `${U}[0]: expected struct, found undefined`],
  ["null in the list", [field(1), null], `${U}[1]: expected struct, found null`],
  ["a number in the list", [7], `${U}[0]: expected struct, found number`],
  ["a missing tag", [{ data: new Uint8Array(0) }], `${U}[0].tag: expected ${TAG}, found undefined`],
  ["tag -1", [field(-1)], `${U}[0].tag: expected ${TAG}, found integer out of range`],
  [
    "tag 2147483647",
    [field(2 ** 31 - 1)],
    `${U}[0].tag: expected ${TAG}, found integer out of range`,
  ],
  ["tag 1.5", [field(1.5)], `${U}[0].tag: expected ${TAG}, found fraction`],
  ["tag NaN", [field(NaN)], `${U}[0].tag: expected ${TAG}, found NaN`],
  ["tag 1n", [{ tag: 1n, data: new Uint8Array(0) }], `${U}[0].tag: expected ${TAG}, found bigint`],
  ["missing data", [{ tag: 1 }], `${U}[0].data: expected Uint8Array, found undefined`],
  ["an array as data", [{ tag: 1, data: [1] }], `${U}[0].data: expected Uint8Array, found array`],
  [
    "a Uint16Array as data",
    [{ tag: 1, data: new Uint16Array(1) }],
    `${U}[0].data: expected Uint8Array, found Uint16Array`,
  ],
  [
    "a tag twice",
    [field(5), field(4), field(5)],
    `${U}[2]: tag 5 appears twice`,
  ],
  [
    "a tag twice in a list that is in order",
    [field(4), field(5), field(5)],
    `${U}[2]: tag 5 appears twice`,
  ],
];

describe("encoding invalid unknownTaggedFields", () => {
  for (const [what, list, expected] of INVALID_TAGS) {
    it(`rejects ${what}`, () => {
      expect(errorMessage(() => writeToHex(list as TaggedField[]))).toBe(expected);
    });
  }
});
