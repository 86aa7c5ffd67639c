import { describe, expect, it } from "vitest";
import { formatJson } from "kafka-wire/json";
import { defaultTags, FETCH_SHAPE, KITCHEN_JSON, KITCHEN_VALUE } from "./kitchen.ts";
import { allTagsShape } from "../../support/synthetic/all_tags.ts";
import { kitchenShape } from "../../support/synthetic/kitchen.ts";
import { catchEncodeError, errorMessage } from "../../support/codec_errors.ts";

const formatKitchenWith = (change: object, version = 0) =>
  formatJson(kitchenShape, { ...KITCHEN_VALUE, ...change }, version);

describe("formatJson()", () => {
  it("formats a field of every type as Kafka does", () => {
    expect(formatJson(kitchenShape, KITCHEN_VALUE, 0)).toBe(KITCHEN_JSON);
    expect(formatJson(kitchenShape, KITCHEN_VALUE, 1)).toBe(KITCHEN_JSON);
  });
  it("includes the fields that a later version adds", () => {
    expect(formatJson(kitchenShape, KITCHEN_VALUE, 2)).toBe(
      KITCHEN_JSON.replace(/}$/, ',"late":7,"lateIgn":8}'),
    );
  });
  it("rejects a value in a field that the version lacks, unless the field is ignorable", () => {
    for (const version of [0, 1]) {
      expect(errorMessage(() => formatKitchenWith({ late: 9 }, version))).toBe(
        "Cannot encode Kitchen.late: the field exists only in versions 2+ and must have its default value in this one",
      );
      expect(formatKitchenWith({ lateIgn: 99 }, version)).toBe(KITCHEN_JSON);
    }
  });
  it("uses the default for an undefined field", () => {
    expect(formatJson(kitchenShape, {}, 2)).toBe(
      '{"flag":false,"i8":0,"i16":0,"u16":0,"i32":0,"u32":0,"i64":0,"f64":0.0,' +
        '"id":"AAAAAAAAAAAAAAAAAAAAAA","s":"","nS":"","oldS":"","b":"","nB":"","aI":[],"nAS":[],' +
        '"st":{"x":0},"nSt":{"y":0},"late":7,"lateIgn":8}',
    );
    expect(formatJson(allTagsShape, {}, 1)).toBe('{"a":0}');
    expect(formatJson(FETCH_SHAPE, { topics: [{ name: "t", partitions: [{}] }] }, 4)).toBe(
      '{"topics":[{"name":"t","partitions":[{"offset":-1,"records":null}]}]}',
    );
  });
  it("ignores properties that are not in the schema", () => {
    expect(formatKitchenWith({ more: 1, unknownTaggedFields: [] })).toBe(KITCHEN_JSON);
  });
});

describe("formatJson() with tagged fields", () => {
  const rows: [value: object, json: string, version?: number][] = [
    [{}, ""],
    [{ t0: "" }, ',"t0":""'],
    [{ t0: "x" }, ',"t0":"x"'],
    [{ t1: 0 }, ',"t1":0'],
    [{ t2: [1] }, ',"t2":[1]', 1],
    [{ t3: { x: 1 } }, ',"t3":{"x":1}'],
    [{ t3: { x: 0 } }, ',"t3":{"x":0}'],
    [{ t4: { x: 0 } }, ""],
    [{ t4: { x: 1 } }, ',"t4":{"x":1}'],
    [{ t5: null }, ',"t5":null'],
    [{ t5: "q" }, ',"t5":"q"'],
    [{ t6: false }, ',"t6":false'],
    [{ t7: null }, ',"t7":null'],
    [{ t7: { x: 2 } }, ',"t7":{"x":2}'],
    [{ t8: -0 }, ""],
    [{ t8: 1 }, ',"t8":1.0'],
    [{ t9: null }, ',"t9":null'],
    [{ t9: Uint8Array.of(0) }, ',"t9":"AA=="'],
    [{ t10: "AAECAwQFBgcICQoLDA0ODw" }, ',"t10":"AAECAwQFBgcICQoLDA0ODw"'],
    [{ t8: NaN }, ',"t8":"NaN"'],
  ];
  for (const [value, json, version = 0] of rows) {
    it(`writes ${json.slice(1) || "no member"} for ${Object.keys(value)[0] ?? "an empty message"}`, () => {
      expect(formatJson(allTagsShape, { ...defaultTags, ...value }, version)).toBe(
        `{"a":0${json}}`,
      );
      expect(formatJson(allTagsShape, value, version)).toBe(`{"a":0${json}}`);
    });
  }
  it("rejects a tagged field that the version lacks", () => {
    expect(errorMessage(() => formatJson(allTagsShape, { t2: [1] }, 0))).toBe(
      "Cannot encode AllTags.t2: the field exists only in versions 1+ and must have its default value in this one",
    );
  });
  it("treats a struct with unknown tags as non-default, but omits the tags", () => {
    const unknownTaggedFields = [{ tag: 11, data: Uint8Array.of(0xaa) }];
    expect(formatJson(allTagsShape, { unknownTaggedFields, t4: { x: 0, unknownTaggedFields } }, 0))
      .toBe('{"a":0,"t4":{"x":0}}');
    expect(formatJson(allTagsShape, { t4: { x: 0, unknownTaggedFields: [] } }, 0)).toBe('{"a":0}');
  });
  it("rejects a tagged field of the wrong type", () => {
    for (const wrong of [{ t2: "" }, { t9: "" }, { t10: ["A".repeat(22)] }]) {
      expect(errorMessage(() => formatJson(allTagsShape, wrong, 1))).toContain(": expected ");
    }
    expect(errorMessage(() => formatJson(allTagsShape, { t1: "-1" }, 0))).toBe(
      "Cannot encode AllTags.t1: expected int32, found string",
    );
    expect(errorMessage(() => formatJson(allTagsShape, { t4: 5 }, 0))).toBe(
      "Cannot encode AllTags.t4: expected struct, found number",
    );
    expect(errorMessage(() => formatJson(allTagsShape, { t1: null }, 0))).toBe(
      "Cannot encode AllTags.t1: expected int32, found null",
    );
  });
});

describe("formatJson() field types", () => {
  it("writes records as empty bytes, or their size", () => {
    const partition = { offset: 0n, records: new Uint8Array(61) };
    const message = { topics: [{ name: "t", partitions: [partition, { records: null }] }] };
    expect(formatJson(FETCH_SHAPE, message, 3)).toBe(
      '{"topics":[{"name":"t","partitions":[{"offset":0,"records":""},' +
        '{"offset":-1,"records":null}]}],"only":false}',
    );
    expect(formatJson(FETCH_SHAPE, message, 3, { records: "empty" })).toContain('"records":""}');
    expect(formatJson(FETCH_SHAPE, message, 3, { records: "size" })).toBe(
      '{"topics":[{"name":"t","partitions":[{"offset":0,"recordsSizeInBytes":61},' +
        '{"offset":-1,"records":null}]}],"only":false}',
    );
  });
  it("opens an object at whichever field is written first, or writes an empty object", () => {
    const fields = [
      { name: "a", type: "int8", versions: [0, 0] },
      { name: "b", type: "records", versions: [0, 1] },
    ] as const;
    const shape = { name: "Two", minVersion: 0, maxVersion: 2, fields };
    const b = new Uint8Array(3);
    expect(formatJson(shape, { b }, 0)).toBe('{"a":0,"b":""}');
    expect(formatJson(shape, { b }, 1)).toBe('{"b":""}');
    expect(formatJson(shape, { b }, 1, { records: "size" })).toBe('{"bSizeInBytes":3}');
    expect(formatJson(shape, {}, 2)).toBe("{}");
  });
  it("writes null in the first field and in a later one", () => {
    const field = { type: "string", versions: [0, 0], nullable: [0, 0] } as const;
    const fields = [{ ...field, name: "a" }, { ...field, name: "b" }];
    const shape = { name: "Two", minVersion: 0, maxVersion: 0, fields };
    expect(formatJson(shape, { a: null, b: null }, 0)).toBe('{"a":null,"b":null}');
  });
  it("includes an untagged field at its default, and omits the fields of other versions", () => {
    expect(formatJson(FETCH_SHAPE, { topics: [], old: [] }, 2)).toBe('{"topics":[],"old":[]}');
    expect(formatJson(FETCH_SHAPE, { topics: [], old: [] }, 4)).toBe('{"topics":[]}');
    expect(errorMessage(() => formatJson(FETCH_SHAPE, { old: [Uint8Array.of(1)] }, 4))).toBe(
      "Cannot encode Fetched.old: the field exists only in versions 0-2 and must have its default value in this one",
    );
    expect(errorMessage(() => formatJson(FETCH_SHAPE, { only: true }, 4))).toBe(
      "Cannot encode Fetched.only: the field exists only in version 3 and must have its default value in this one",
    );
  });

  const wrong: [change: object, expectedMessage: string][] = [
    [{ flag: 1 }, "flag: expected bool, found number"],
    [{ flag: null }, "flag: expected bool, found null"],
    [{ i8: 128 }, "i8: expected int8, found integer out of range"],
    [{ i8: -129 }, "i8: expected int8, found integer out of range"],
    [{ i16: 32768 }, "i16: expected int16, found integer out of range"],
    [{ u16: -1 }, "u16: expected uint16, found integer out of range"],
    [{ i32: 0.5 }, "i32: expected int32, found fraction"],
    [{ i32: NaN }, "i32: expected int32, found NaN"],
    [{ i32: 5n }, "i32: expected int32, found bigint"],
    [{ i32: "5" }, "i32: expected int32, found string"],
    [{ u32: 4294967296 }, "u32: expected uint32, found integer out of range"],
    [{ i64: 5 }, "i64: expected int64 (bigint), found number"],
    [{ i64: 1n << 63n }, "i64: expected int64 (bigint), found bigint out of range"],
    [{ f64: "NaN" }, "f64: expected float64, found string"],
    [{ f64: 1n }, "f64: expected float64, found bigint"],
    [
      { id: "EBESExQVFhcYGRobHB0eH" },
      "id: expected uuid (22 characters of base64url), found string",
    ],
    [
      { id: "EBESExQVFhcYGRobHB0eHx" },
      "id: expected uuid (22 characters of base64url), found string",
    ],
    [{ s: null }, "s: expected string, found null"],
    [{ s: 5 }, "s: expected string, found number"],
    [{ s: "a\ud800" }, "s: expected well-formed string, found string with a lone surrogate"],
    [{ s: '"\udc00"' }, "s: expected well-formed string, found string with a lone surrogate"],
    [{ b: [1] }, "b: expected Uint8Array, found array"],
    [{ nB: new Uint16Array(1) }, "nB: expected Uint8Array, found Uint16Array"],
    [{ aI: new Uint8Array(1) }, "aI: expected array, found Uint8Array"],
    [{ aI: null }, "aI: expected array, found null"],
    [{ aI: [0, null] }, "aI[1]: expected int32, found null"],
    [{ nAS: ["", undefined] }, "nAS[1]: expected string, found undefined"],
    [{ st: null }, "st: expected struct, found null"],
    [{ st: [] }, "st: expected struct, found array"],
    [{ st: { x: 40000 } }, "st.x: expected int16, found integer out of range"],
    [{ nSt: () => {} }, "nSt: expected struct, found function"],
  ];
  for (const [change, expectedMessage] of wrong) {
    it(`reports the error ${expectedMessage}`, () => {
      expect(errorMessage(() => formatKitchenWith(change))).toBe(
        `Cannot encode Kitchen.${expectedMessage}`,
      );
    });
  }
  it("rejects null for records in a version where they are not nullable", () => {
    const message = { topics: [{}, { partitions: [{ records: null }] }] };
    expect(errorMessage(() => formatJson(FETCH_SHAPE, message, 5))).toBe(
      "Cannot encode Fetched.topics[1].partitions[0].records: " +
        "expected Uint8Array, found null",
    );
  });
  it("rejects a message that is not a struct, and an invalid version", () => {
    expect(errorMessage(() => formatJson(kitchenShape, [], 0))).toBe(
      "Cannot encode Kitchen: expected struct, found array",
    );
    expect(errorMessage(() => formatJson(FETCH_SHAPE, {}, 1))).toBe(
      "Cannot encode Fetched: expected version 2 to 5, found version 1",
    );
    for (const version of [-1, 6, 2.5, NaN]) {
      expect(errorMessage(() => formatJson(FETCH_SHAPE, {}, version))).toContain(
        `found version ${version}`,
      );
    }
    expect(errorMessage(() => formatJson(FETCH_SHAPE, {}, "2" as unknown as number))).toContain(
      "expected version 2 to 5, found version string",
    );
  });
  it("reports the path of the first invalid field", () => {
    const message = { topics: [{ name: "a" }, { name: "b", partitions: [{}, { offset: 1 }] }] };
    const { path } = catchEncodeError(() => formatJson(FETCH_SHAPE, message, 2));
    expect(path).toEqual(["topics", 1, "partitions", 1, "offset"]);
  });
  it("never includes a field's value in an error", () => {
    for (const f of kitchenShape.fields) {
      const text = errorMessage(() =>
        formatKitchenWith({ [f.name]: { [f.name]: "se-cret" }, s: "\ud800se-cret" })
      );
      expect(text).not.toContain("cret");
      expect(text).toContain("Cannot encode Kitchen.");
    }
  });
});
