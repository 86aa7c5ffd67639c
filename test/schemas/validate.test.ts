import { describe, expect, it } from "vitest";
import { dataText, messageText, parseError } from "./schema_texts.ts";

/** Returns the error for a field F on line 2 with the given keys. */
function fieldError(keys: string): string {
  return parseError(dataText(`{ "name": "F", ${keys} }`));
}

const M = 'line 1: Invalid message "M":';
const F = 'line 2: Invalid field "F":';
const G = 'line 3: Invalid field "G":';

describe("validateMessage() rejects", () => {
  it("unknown keys at every level", () => {
    const data = '"type": "data", "validVersions": "0", "flexibleVersions": "none"';
    expect(parseError(messageText(`${data}, "doc": "x"`))).toBe(`${M} unknown key "doc"`);
    expect(fieldError('"type": "int8", "versions": "0+", "deprecatedVersions": "0"')).toBe(
      `${F} unknown key "deprecatedVersions"`,
    );
    expect(parseError(messageText(`${data}, "commonStructs": [\n{ "name": "S", "about": "" }]`)))
      .toBe('line 2: Invalid struct "S": unknown key "about"');
    expect(fieldError('"type": "S", "versions": "0+", "fields": [\n{ "name": "G", "x": null }]'))
      .toBe(`${G} unknown key "x"`);
  });

  it("a missing name or type", () => {
    expect(parseError('{ "type": "data" }')).toBe(
      "line 1: Invalid message: name is required",
    );
    expect(parseError('{ "name": "M" }')).toBe(`${M} type is required`);
    expect(parseError('{ "name": "M", "type": null }')).toBe(`${M} type is required`);
    expect(parseError(dataText('{ "type": "int8" }'))).toBe(
      "line 2: Invalid field: name is required",
    );
    expect(fieldError('"versions": "0+"')).toBe(`${F} type is required`);
  });

  it("unknown values of type, listeners and entityType", () => {
    expect(parseError('{ "name": "M", "type": "query" }')).toBe(
      `${M} type must be one of request, response, header, data, metadata, coordinator-key, coordinator-value, found "query"`,
    );
    const request = '"type": "request", "validVersions": "0", "flexibleVersions": "none"';
    expect(parseError(messageText(`${request}, "listeners": ["broker",\n"raft"]`))).toBe(
      `${M} listeners must be one of zkBroker, broker, controller, found "raft"`,
    );
    expect(fieldError('"type": "string", "versions": "0+", "entityType": "topic"')).toBe(
      `${F} entityType must be one of unknown, transactionalId, producerId, groupId, topicName, brokerId, found "topic"`,
    );
  });

  it("missing or open-ended validVersions", () => {
    expect(parseError('{ "name": "M", "type": "data", "flexibleVersions": "0+" }')).toBe(
      `${M} validVersions is required`,
    );
    expect(parseError(messageText('"type": "data", "validVersions": " "'))).toBe(
      `${M} validVersions is required`,
    );
    expect(
      parseError(messageText('"type": "data",\n"validVersions": "0+", "flexibleVersions": "none"')),
    ).toBe('line 2: Invalid message "M": validVersions must be a closed range, found 0+');
  });

  it("missing or closed flexibleVersions", () => {
    expect(parseError(messageText('"type": "data", "validVersions": "0"'))).toBe(
      `${M} flexibleVersions is required`,
    );
    const closed = '"type": "data", "validVersions": "0", "flexibleVersions": "0-1"';
    expect(parseError(messageText(closed))).toBe(
      `${M} flexibleVersions must be none or open-ended, found 0-1`,
    );
  });

  it("request-only keys in a response", () => {
    const keys = '"type": "response", "validVersions": "0", "flexibleVersions": "none"';
    expect(parseError(messageText(`${keys}, "listeners": "broker"`))).toBe(
      `${M} only requests can have listeners`,
    );
    expect(parseError(messageText(`${keys}, "latestVersionUnstable": true`))).toBe(
      `${M} only requests can have latestVersionUnstable`,
    );
  });

  it("a field without versions", () => {
    expect(fieldError('"type": "int8"')).toBe(`${F} versions or taggedVersions is required`);
    expect(fieldError('"type": "int8", "versions": "", "taggedVersions": "none"')).toBe(
      `${F} versions or taggedVersions is required`,
    );
  });

  it("invalid field names", () => {
    const names = ["", "1A", "A_B", "a b", "A-B", "Ä", "__proto__", 'a"; evil()', "a\n", "${a}"];
    for (const name of names) {
      const text = JSON.stringify(name);
      expect(parseError(dataText(`{ "name": ${text}, "type": "int8", "versions": "0+" }`))).toBe(
        `line 2: Invalid field ${text}: name must be alphanumeric and start with a letter, found ${text}`,
      );
    }
  });

  it("duplicate field names, even if the case of the first letter differs", () => {
    const two = (name: string) =>
      dataText(
        '{ "name": "Foo", "type": "int8", "versions": "0" }',
        `{ "name": "${name}", "type": "int8", "versions": "1+" }`,
      );
    expect(parseError(two("Foo"))).toBe(
      'line 3: Invalid field "Foo": the name is already used by Foo',
    );
    expect(parseError(two("foo"))).toBe(
      'line 3: Invalid field "foo": the name is already used by Foo',
    );
    expect(parseError(two("FOo"))).toBe("valid");
  });

  it("malformed types", () => {
    const types = ["int", "uint8", "uint64", "varint", "Int32[]", "[]", "[][]int8", "[] int8", "s"];
    for (const type of [...types, "", "S_", "S; evil()", "int32\\n;", "[]__proto__", "S<T>"]) {
      const found = fieldError(`"type": "${type}", "versions": "0+"`);
      const quoted = type === "int32\\n;" ? '"int32\\n;"' : `"${type}"`;
      expect(found).toBe(`${F} unknown type ${quoted}`);
    }
  });

  it("nullableVersions on types that cannot be null", () => {
    const types = [
      "bool",
      "int8",
      "int16",
      "uint16",
      "int32",
      "uint32",
      "int64",
      "float64",
      "uuid",
    ];
    for (const type of types) {
      expect(fieldError(`"type": "${type}", "versions": "0+", "nullableVersions": "0+"`)).toBe(
        `${F} type ${type} cannot have nullableVersions`,
      );
    }
  });

  it("fields on primitives", () => {
    expect(fieldError('"type": "string", "versions": "0+", "fields": []')).toBe(
      `${F} type string cannot have fields`,
    );
  });

  it("mapKey on a top-level or tagged field", () => {
    expect(fieldError('"type": "int8", "versions": "0+", "mapKey": true')).toBe(
      `${F} a top-level field cannot be a mapKey`,
    );
    const inner =
      '{ "name": "G", "type": "int8", "versions": "1+", "mapKey": true, "taggedVersions": "1+", "tag": 0 }';
    expect(fieldError(`"type": "[]S", "versions": "0+", "fields": [\n${inner} ]`)).toBe(
      `${G} a mapKey cannot be tagged`,
    );
  });

  it("a negative tag, or only one of tag and taggedVersions", () => {
    expect(fieldError('"type": "int8", "versions": "1+", "taggedVersions": "1+", "tag": -1'))
      .toBe(`${F} tag must be an integer from 0 to 2147483647, found -1`);
    expect(fieldError('"type": "int8", "versions": "1+", "tag": 0')).toBe(
      `${F} a tag requires taggedVersions`,
    );
    expect(fieldError('"type": "int8", "versions": "1+", "tag": 0, "taggedVersions": "none"'))
      .toBe(`${F} a tag requires taggedVersions`);
    expect(fieldError('"type": "int8", "versions": "1+", "taggedVersions": "1+"')).toBe(
      `${F} taggedVersions requires a tag`,
    );
  });

  const tagged = (name: string, tag: number, versions: string) =>
    `{ "name": "${name}", "type": "int8", "versions": "${versions}", "taggedVersions": "${versions}", "tag": ${tag} }`;

  it("a duplicate tag, regardless of versions", () => {
    const text = dataText(tagged("F", 0, "1+"), tagged("G", 0, "2+"));
    expect(parseError(text)).toBe(`${G} tag 0 is already used by F`);
    expect(parseError(text, { allowExtensions: true })).toBe(
      `${G} tag 0 is already used by F`,
    );
  });

  it("a gap in the tags, regardless of versions", () => {
    const gap = dataText(tagged("F", 0, "1+"), tagged("G", 2, "1+"));
    expect(parseError(gap)).toBe(`${G} tags must have no gaps: expected 1, found 2`);
    expect(parseError(dataText(tagged("F", 1, "1+")))).toBe(
      `${F} tags must have no gaps: expected 0, found 1`,
    );
    expect(parseError(dataText(tagged("F", 1, "1+"), tagged("G", 0, "3+")))).toBe("valid");
  });

  it("taggedVersions that are closed, or outside the field's versions or flexible versions", () => {
    expect(fieldError('"type": "int8", "versions": "0+", "taggedVersions": "1-2", "tag": 0'))
      .toBe(`${F} taggedVersions must be open-ended, found 1-2`);
    expect(fieldError('"type": "int8", "versions": "2+", "taggedVersions": "1+", "tag": 0'))
      .toBe(`${F} taggedVersions must be within versions 2+, found 1+`);
    expect(fieldError('"type": "int8", "versions": "1-3", "taggedVersions": "1+", "tag": 0'))
      .toBe(`${F} taggedVersions must be within versions 1-3, found 1+`);
    expect(fieldError('"type": "int8", "versions": "0+", "taggedVersions": "0+", "tag": 0'))
      .toBe(`${F} taggedVersions must be within flexibleVersions 1+, found 0+`);
    const override = '"taggedVersions": "1+", "tag": 0, "flexibleVersions": "2+"';
    expect(fieldError(`"type": "string", "versions": "0+", ${override}`)).toBe(
      `${F} taggedVersions must be within flexibleVersions 2+, found 1+`,
    );
  });

  it("a field that is nullable in only some of its tagged versions", () => {
    const keys = '"type": "string", "versions": "0+", "taggedVersions": "1+", "tag": 0';
    expect(fieldError(`${keys}, "nullableVersions": "2+"`)).toBe(
      `${F} nullableVersions must include all or none of taggedVersions 1+, found 2+`,
    );
    expect(fieldError(`${keys}, "nullableVersions": "0-1"`)).toBe(
      `${F} nullableVersions must include all or none of taggedVersions 1+, found 0-1`,
    );
    expect(fieldError(`${keys}, "nullableVersions": "0"`)).toBe("valid");
    expect(fieldError(`${keys}, "nullableVersions": "0+"`)).toBe("valid");
  });

  it("records with a tag or in an array", () => {
    const tag = '"taggedVersions": "1+", "tag": 0';
    expect(fieldError(`"type": "records", "versions": "1+", ${tag}`)).toBe(
      `${F} records cannot be tagged`,
    );
    expect(fieldError('"type": "[]records", "versions": "1+"')).toBe(
      `${F} an array cannot hold records`,
    );
  });

  it("flexibleVersions on an unsupported type, or outside the message's", () => {
    for (const type of ["int8", "[]string", "records"]) {
      expect(fieldError(`"type": "${type}", "versions": "0+", "flexibleVersions": "none"`)).toBe(
        `${F} type ${type} cannot have flexibleVersions`,
      );
    }
    expect(fieldError('"type": "bytes", "versions": "0+", "flexibleVersions": "0-2"')).toBe(
      `${F} flexibleVersions must be within the message's (1+), found 0-2`,
    );
  });

  it("zeroCopy on anything but bytes, or with a tag", () => {
    for (const type of ["string", "records", "[]bytes"]) {
      expect(fieldError(`"type": "${type}", "versions": "0+", "zeroCopy": true`)).toBe(
        `${F} type ${type} cannot have zeroCopy`,
      );
    }
    const tag = '"taggedVersions": "1+", "tag": 0';
    expect(fieldError(`"type": "bytes", "versions": "1+", "zeroCopy": true, ${tag}`)).toBe(
      `${F} a zeroCopy field cannot be tagged`,
    );
  });

  it("an entityType that does not match the field's type", () => {
    const types = {
      transactionalId: "string",
      producerId: "int64",
      groupId: "string",
      topicName: "string",
      brokerId: "int32",
    };
    for (const [entity, type] of Object.entries(types)) {
      const keys = (type: string) =>
        `"type": "${type}", "versions": "0+", "entityType": "${entity}"`;
      expect(fieldError(keys(type))).toBe("valid");
      expect(fieldError(keys(`[]${type}`))).toBe("valid");
      expect(fieldError(keys("[]bytes"))).toBe(`${F} ${entity} needs type ${type}, found []bytes`);
    }
  });

  it("coordinator records without an apiKey, and coordinator keys with more than version 0", () => {
    const key = (keys: string) => parseError(messageText(`"type": "coordinator-key", ${keys}`));
    expect(key('"validVersions": "0", "flexibleVersions": "none"')).toBe(
      `${M} apiKey is required`,
    );
    expect(key('"apiKey": 1, "validVersions": "0-1", "flexibleVersions": "none"')).toBe(
      `${M} validVersions must be 0 for a coordinator-key, found 0-1`,
    );
    expect(key('"apiKey": 1, "validVersions": "1", "flexibleVersions": "none"')).toBe(
      `${M} validVersions must be 0 for a coordinator-key, found 1`,
    );
    expect(key('"apiKey": 1, "validVersions": "0", "flexibleVersions": "0+"')).toBe(
      `${M} flexibleVersions must be none for a coordinator-key, found 0+`,
    );
    const value = '"type": "coordinator-value", "validVersions": "0-1", "flexibleVersions": "1+"';
    expect(parseError(messageText(value))).toBe(`${M} apiKey is required`);
    expect(parseError(messageText(`${value}, "apiKey": 1`))).toBe("valid");
  });

  it("malformed version ranges in any key", () => {
    const text = messageText('"type": "data", "validVersions": "0-", "flexibleVersions": "none"');
    expect(parseError(text)).toBe(`${M} validVersions must be a version range, found "0-"`);
    expect(fieldError('"type": "string", "versions": "-1"')).toBe(
      `${F} versions must be a version range, found "-1"`,
    );
    for (const key of ["nullableVersions", "taggedVersions", "flexibleVersions"]) {
      expect(fieldError(`"type": "string", "versions": "0+", "${key}": "-1"`)).toBe(
        `${F} ${key} must be a version range, found "-1"`,
      );
    }
    const struct = '{ "name": "S", "versions": "0+", "deprecatedVersions": "+" }';
    const data = '"type": "data", "validVersions": "0", "flexibleVersions": "none"';
    expect(parseError(messageText(`${data}, "deprecatedVersions": "32768"`))).toBe(
      `${M} deprecatedVersions must be a version range, found "32768"`,
    );
    expect(parseError(messageText(`${data}, "commonStructs": ${struct}`))).toBe(
      'line 1: Invalid struct "S": deprecatedVersions must be a version range, found "+"',
    );
  });

  it("message names that are not valid type names", () => {
    for (const name of ["m", "", "A_B", "__proto__", 'M"; evil()', "1M"]) {
      const text = JSON.stringify(name);
      expect(parseError(`{ "type": "data", "name": ${text} }`)).toBe(
        `line 1: Invalid message ${text}: name must be alphanumeric and start with a capital, found ${text}`,
      );
    }
  });

  it("hostile text with an error that is truncated and on one line", () => {
    const name = JSON.stringify("x\n".repeat(1000));
    expect(parseError(`{ "type": "data", "name": "M", "apiKey": ${name} }`)).toBe(
      `${M} apiKey must be an integer from 0 to 32767, found "${"x\\n".repeat(50)}…"`,
    );
  });
});

describe("validateMessage() accepts", () => {
  const accept = (keys: string) => expect(fieldError(keys)).toBe("valid");

  it("nullableVersions outside versions", () => {
    accept('"type": "string", "versions": "1+", "nullableVersions": "0+"');
  });

  it("versions outside validVersions, on primitives", () => {
    accept('"type": "string", "versions": "7+"');
    accept('"type": "[]int32", "versions": "7-8"');
    accept('"type": "[]int32", "versions": "none"');
    accept('"type": "int32", "versions": "4-3"');
  });

  it("deprecatedVersions outside validVersions", () => {
    const keys = '"validVersions": "0", "flexibleVersions": "none", "deprecatedVersions": "3-7"';
    expect(parseError(messageText(`"type": "data", ${keys}`))).toBe("valid");
  });

  it("fields of a struct with versions wider than the struct's", () => {
    accept(
      '"type": "S", "versions": "2+", "fields": [ { "name": "G", "type": "int8", "versions": "0+" } ]',
    );
  });

  it("an ignored fields key on an array of primitives", () => {
    accept(
      '"type": "[]int8", "versions": "0+", "fields": [ { "name": "G", "type": "T", "versions": "0" } ]',
    );
  });

  it("mapKey in a struct that is not an array element", () => {
    accept(
      '"type": "S", "versions": "0+", "fields": [ { "name": "G", "type": "int8", "versions": "0", "mapKey": true } ]',
    );
  });

  it("a closed flexibleVersions range on a field", () => {
    accept('"type": "string", "versions": "0+", "flexibleVersions": "1-2"');
  });
});
