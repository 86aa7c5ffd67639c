import { describe, expect, it } from "vitest";
import type { MessageSpec } from "../../schemas/generate/spec.ts";
import { dataText, messageText, parse, parseError, parseField } from "./schema_texts.ts";

const NONE = { lowest: 0, highest: -1 };

describe("parseMessage()", () => {
  it("parses every key of a field", () => {
    const field = `{ "name": "F", "type": " string ", "versions": "0+", "nullableVersions": "1+",
      "taggedVersions": "1+", "tag": 0, "default": "x", "ignorable": true, "entityType": "groupId",
      "about": "Its \\"group\\"." }`;
    expect(parse(dataText(field)).fields).toEqual([{
      name: "F",
      type: { kind: "string" },
      versions: { lowest: 0, highest: 32767 },
      nullableVersions: { lowest: 1, highest: 32767 },
      taggedVersions: { lowest: 1, highest: 32767 },
      tag: 0,
      flexibleVersions: { lowest: 1, highest: 32767 },
      default: { kind: "value", value: "x" },
      hasDefault: true,
      ignorable: true,
      mapKey: false,
      entityType: "groupId",
      zeroCopy: false,
      about: 'Its "group".',
      overlay: "",
      secret: false,
      repeating: false,
      whenOmitted: null,
    }]);
  });

  it("converts between scalar types as Kafka does", () => {
    const text = `{ "name": "M", "type": "data", "apiKey": "5", "validVersions": 0,
      "flexibleVersions": "0+", "latestVersionUnstable": "false", "fields": [
      { "name": "F", "type": "int8", "versions": "0+", "taggedVersions": "0+", "tag": "0",
        "ignorable": "true", "default": -1 },
      { "name": "G", "type": "int8", "versions": 0, "ignorable": 2, "about": 3 },
      { "name": "H", "type": "int8", "versions": "0", "ignorable": 0 } ] }`;
    const spec = parse(text);
    expect(spec).toMatchObject({ apiKey: 5, validVersions: { lowest: 0, highest: 0 } });
    expect(spec.fields).toMatchObject([
      { tag: 0, ignorable: true, default: { value: -1 } },
      { versions: { lowest: 0, highest: 0 }, ignorable: true, about: "3" },
      { ignorable: false },
    ]);
  });

  it("rejects values that cannot be converted to the key's type", () => {
    const prefix = 'line 2: Invalid field "F":';
    const field = (keys: string) =>
      parseError(dataText(`{ "name": "F", "type": "int8", ${keys} }`));
    expect(field('"versions": {}')).toBe(`${prefix} versions must be a string, found an object`);
    expect(field('"versions": ["0+"]')).toBe(`${prefix} versions must be a string, found an array`);
    expect(field('"versions": "0", "ignorable": "yes"')).toBe(
      `${prefix} ignorable must be true or false, found "yes"`,
    );
    for (const tag of ["1.0", '"0x0"', '""', "true", "[0]"]) {
      expect(field(`"versions": "0", "tag": ${tag}`)).toBe(
        `${prefix} tag must be an integer from 0 to 2147483647, found ${
          tag === "[0]" ? "an array" : tag
        }`,
      );
    }
    expect(parseError('{ "name": "M", "type": ["data"] }')).toContain(
      "type must be one of request,",
    );
    expect(parseError('{ "name": "M", "type": "data", "apiKey": 32768 }')).toBe(
      'line 1: Invalid message "M": apiKey must be an integer from 0 to 32767, found 32768',
    );
    expect(parseError(dataText("3"))).toBe(
      "line 2: Invalid field: expected an object, found 3",
    );
    expect(parseError(dataText("null"))).toBe(
      "line 2: Invalid field: expected an object, found null",
    );
    expect(parseError("[]")).toBe('line 1: Invalid JSON: expected an object, found "["');
  });

  it("treats null as an absent key", () => {
    const keys = '"type": "data", "validVersions": "0", "flexibleVersions": "none"';
    const text = messageText(`${keys}, "apiKey": null, "listeners": null, "headerVersions": null`);
    expect(parse(text)).toEqual(parse(messageText(keys)));
    const nulls = '"nullableVersions": null, "tag": null, "ignorable": null, "fields": null';
    expect(parseField(`"type": "int8", ${nulls}, "default": null`)).toEqual(
      parseField('"type": "int8"'),
    );
  });

  it("treats a single value as an array of one", () => {
    const text =
      `{ "name": "M", "type": "request", "validVersions": "0", "flexibleVersions": "none",
      "listeners": "broker", "commonStructs": { "name": "S", "versions": "0", "fields":
        { "name": "G", "type": "int8", "versions": "0" } },
      "fields": { "name": "F", "type": "S", "versions": "0" } }`;
    expect(parse(text)).toMatchObject({ listeners: ["broker"], fields: [{ name: "F" }] });
    expect(parse(text).structs.get("S")!.fields).toMatchObject([{ name: "G" }]);
  });

  it("keeps the key of a removed API and ignores the rest", () => {
    const text = `{ "name": "FooRequest", "type": "request", "apiKey": 4, "validVersions": "none",
      "listeners": ["broker"], "latestVersionUnstable": true, "fields": [
      { "name": "F", "type": "Undefined", "versions": "0-1" } ] }`;
    const expected: Partial<MessageSpec> = {
      apiKey: 4,
      validVersions: NONE,
      flexibleVersions: NONE,
      listeners: [],
      latestVersionUnstable: false,
      fields: [],
      structs: new Map(),
    };
    expect(parse(text)).toMatchObject(expected);
    expect(parse(text.replace('"none"', '"none", "flexibleVersions": "0-1"'))).toEqual(parse(text));
    expect(parseError(text.replace('"type": "Undefined"', '"kind": 1'))).toContain(
      'unknown key "kind"',
    );
  });

  it("handles names that exist on Object.prototype", () => {
    for (const name of ["constructor", "ToString", "hasOwnProperty"]) {
      expect(parseError(dataText(`{ "name": "${name}", "type": "int8", "versions": "0+" }`)))
        .toBe(
          `line 2: Invalid field "${name}": the name is reserved; another name has the same encoding`,
        );
    }
    const prefix = 'line 1: Invalid message "M": unknown key';
    for (const key of ["__proto__", "constructor", "toString"]) {
      expect(parseError(`{ "name": "M", "${key}": {} }`)).toBe(`${prefix} "${key}"`);
    }
    expect(parseError('{ "__proto__": { "name": "M" } }')).toBe(
      'line 1: Invalid message: unknown key "__proto__"',
    );
  });
});

describe("headerVersions", () => {
  const read = (headers: string, keys = '"type": "request", "name": "FooRequest"') =>
    `{ ${keys}, "validVersions": "0-3", "flexibleVersions": "2+", "apiKey": 1,\n"headerVersions": ${headers} }`;
  const errorFor = (headers: string) => parseError(read(headers));
  const prefix = 'line 2: Invalid message "FooRequest":';

  it("accepts strings or numbers, with ranges in any order", () => {
    const expected = [
      { versions: { lowest: 0, highest: 1 }, header: 1 },
      { versions: { lowest: 2, highest: 32767 }, header: 2 },
    ];
    expect(parse(read('{ "0-1": "1", "2+": "2" }')).headerVersions).toEqual(expected);
    expect(parse(read('{ "2+": 2, " 0-1": 1, "9": null }')).headerVersions).toEqual(expected);
    expect(parse(read("null")).headerVersions).toBe(null);
  });

  it("must cover all versions from 0 without gaps or overlaps", () => {
    expect(errorFor('{ "1+": 1 }')).toBe(`${prefix} expected a range that starts at 0, found 1`);
    expect(errorFor('{ "0-1": 1, "3+": 2 }')).toBe(
      `${prefix} expected a range that starts at 2, found 3`,
    );
    expect(errorFor('{ "0-2": 1, "2+": 2 }')).toBe(
      `${prefix} expected a range that starts at 3, found 2`,
    );
    expect(errorFor('{ "0+": 1, " 0+": 2 }')).toBe(
      `${prefix} expected a range that starts at 32768, found 0`,
    );
    expect(errorFor('{ "0-3": 1 }')).toBe(
      `${prefix} the last range of headerVersions must be open-ended`,
    );
    expect(errorFor("{}")).toBe(`${prefix} the last range of headerVersions must be open-ended`);
  });

  it("must not decrease", () => {
    expect(errorFor('{ "0": 2, "1+": 1 }')).toBe(
      `${prefix} the header version decreases from 2 to 1`,
    );
  });

  it("must always be 0 for ApiVersionsResponse", () => {
    const keys = '"type": "response", "name": "ApiVersionsResponse"';
    expect(parseError(read('{ "0+": 0 }', keys))).toBe("valid");
    expect(parseError(read('{ "0-2": 0, "3+": 1 }', keys))).toBe(
      'line 2: Invalid message "ApiVersionsResponse": the header version must always be 0, found 1',
    );
  });

  it("is allowed only in requests and responses", () => {
    expect(parseError(read('{ "0+": 1 }', '"type": "data", "name": "M"'))).toBe(
      'line 2: Invalid message "M": only requests and responses can have headerVersions',
    );
  });

  it("rejects malformed ranges and header versions", () => {
    const headers = "line 2: Invalid headerVersions:";
    for (const range of ["", "none", "2-1", "x", "__proto__"]) {
      expect(errorFor(`{ "${range}": 1 }`)).toBe(
        `${headers} expected a range of versions, found "${range}"`,
      );
    }
    for (const header of ["-1", '"x"', "1.5", "32768", "true"]) {
      expect(errorFor(`{ "0+": ${header} }`)).toBe(
        `${headers} expected a header version, found ${header}`,
      );
    }
    expect(errorFor("[1]")).toBe(`${prefix} headerVersions must be an object, found an array`);
    expect(errorFor('"1"')).toBe(`${prefix} headerVersions must be an object, found "1"`);
  });
});
