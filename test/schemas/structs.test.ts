import { describe, expect, it } from "vitest";
import { dataText, messageText, parse, parseError } from "./schema_texts.ts";

/** Returns a message with versions 0-3, its common structs from line 2 on, and then its fields. */
function withCommon(structs: string[], fields: string[] = []): string {
  const keys = '"type": "data", "validVersions": "0-3", "flexibleVersions": "none"';
  return messageText(`${keys}, "commonStructs": [\n${structs.join(",\n")}]`, fields);
}

const struct = (name: string, fields = "", versions = "0+") =>
  `{ "name": "${name}", "versions": "${versions}", "fields": [${fields}] }`;
const field = (name: string, type: string, more = "", versions = "0+") =>
  `{ "name": "${name}", "type": "${type}", "versions": "${versions}"${more} }`;
const inline = (name: string, type: string, fields = "", versions = "0+") =>
  field(name, type, `, "fields": [${fields}]`, versions);

describe("collectStructs()", () => {
  it("takes an inline struct's versions from its field, and a common struct's from its declaration", () => {
    const { structs } = parse(
      withCommon([struct("B", "", "1+")], [inline("F", "A", "", "2-7"), field("G", "B", "", "2")]),
    );
    expect(structs.get("A")!.versions).toEqual({ lowest: 2, highest: 7 });
    expect(structs.get("B")!.versions).toEqual({ lowest: 1, highest: 32767 });
  });

  it("accepts an unused common struct with any versions", () => {
    expect(parseError(withCommon([struct("A", field("X", "B"), "7+"), struct("B")]))).toBe("valid");
    expect(parseError(withCommon(['{ "name": "A", "versions": "0+" }']))).toBe("valid");
  });

  it("rejects an inline struct that is used twice", () => {
    const twice = (second: string) => parseError(dataText(inline("F", "S"), second));
    const found = 'line 3: Invalid field "G": S must be in commonStructs because it is used twice';
    expect(twice(inline("G", "S"))).toBe(found);
    expect(twice(field("G", "[]S"))).toBe(found);
    expect(
      parseError(
        dataText(inline("F", "A", inline("X", "S")), inline("G", "B", `\n${inline("Y", "S")}`)),
      ),
    )
      .toBe(
        'line 4: Invalid field "Y": S must be in commonStructs because it is used twice',
      );
  });

  it("rejects a common struct that is defined twice or has a lowercase name", () => {
    expect(parseError(withCommon([struct("A"), struct("A")]))).toBe(
      'line 3: Invalid struct "A": the struct is defined twice',
    );
    expect(parseError(withCommon([struct("A")], [inline("F", "A")]))).toBe(
      'line 3: Invalid field "F": A is already defined in commonStructs',
    );
    expect(parseError(withCommon([struct("a")]))).toBe(
      'line 2: Invalid struct "a": name must be alphanumeric and start with a capital, found "a"',
    );
  });

  it("rejects an undefined struct", () => {
    expect(parseError(dataText(field("F", "[]S")))).toBe(
      'line 2: Invalid field "F": struct S is not defined',
    );
    expect(parseError(dataText(field("F", "S", ', "fields": null')))).toBe(
      'line 2: Invalid field "F": struct S is not defined',
    );
  });

  it("rejects an inline struct within a common one", () => {
    const found =
      'line 2: Invalid field "X": B must be in commonStructs because a common struct uses it';
    expect(parseError(withCommon([struct("A", inline("X", "B"))]))).toBe(found);
    expect(parseError(withCommon([struct("A", field("X", "B"))], [inline("F", "B")]))).toBe(found);
  });

  it("rejects a common struct without a name or versions", () => {
    expect(parseError(withCommon(['{ "versions": "0+" }']))).toBe(
      "line 2: Invalid struct: name is required",
    );
    expect(parseError(withCommon(['{ "name": "A" }']))).toBe(
      'line 2: Invalid struct "A": versions is required',
    );
  });

  it("rejects an inline struct that has only taggedVersions", () => {
    const text = dataText(
      '{ "name": "F", "type": "S", "taggedVersions": "1+", "tag": 0, "fields": [] }',
    );
    expect(parseError(text)).toBe(
      'line 2: Invalid field "F": an inline struct requires versions, even if it is tagged',
    );
  });

  it("rejects a recursive struct", () => {
    expect(parseError(withCommon([struct("A", field("X", "[]A"))]))).toBe(
      'line 2: Invalid field "X": struct A contains itself',
    );
    const mutual = [struct("A", field("X", "B")), struct("B", field("Y", "A"))];
    expect(parseError(withCommon(mutual, [field("F", "A")]))).toBe(
      'line 3: Invalid field "Y": struct A contains itself',
    );
    expect(parseError(dataText(field("F", "M")))).toBe(
      'line 2: Invalid field "F": struct M contains itself',
    );
  });

  it("rejects a common struct in versions that it does not have", () => {
    expect(parseError(withCommon([struct("A", "", "1+")], [field("F", "A")]))).toBe(
      'line 3: Invalid field "F": struct A has versions 1+ but is used in 0-3',
    );
    const nested = [struct("A", field("X", "B")), struct("B", "", "0-2")];
    expect(parseError(withCommon(nested, [field("F", "A")]))).toBe(
      'line 2: Invalid field "X": struct B has versions 0-2 but is used in 0-3',
    );
    // Versions that the message itself does not have do not matter.
    expect(parseError(withCommon([struct("A", "", "0-3")], [field("F", "A")]))).toBe("valid");
  });

  it("rejects a struct whose versions do not overlap its parent's", () => {
    expect(parseError(dataText(inline("F", "A", "", "4+")))).toBe(
      `line 2: Invalid field "F": versions must overlap the parent's (0-3), found 4+`,
    );
    const nested = inline("F", "A", `\n${inline("G", "[]B", "", "0-1")}`, "2+");
    expect(parseError(dataText(nested))).toBe(
      `line 3: Invalid field "G": versions must overlap the parent's (2-3), found 0-1`,
    );
    expect(
      parseError(
        withCommon([struct("A", field("X", "B", "", "0")), struct("B")], [field("F", "A")]),
      ),
    ).toBe("valid");
    expect(
      parseError(
        withCommon(
          [struct("A", field("X", "B", "", "0"), "1+"), struct("B")],
          [field("F", "A", "", "1+")],
        ),
      ),
    ).toBe(
      `line 2: Invalid field "X": versions must overlap the parent's (1-3), found 0`,
    );
  });

  it("limits nesting to 16 levels", () => {
    const nest = (depth: number): string =>
      depth === 0 ? "" : inline("F", `S${depth}`, nest(depth - 1));
    expect(parseError(dataText(nest(16)))).toBe("valid");
    expect(parseError(dataText(nest(17)))).toBe(
      'line 2: Invalid field "F": structs are nested more than 16 levels deep',
    );
  });

  it("checks nesting quickly even if structs are shared many times", () => {
    const chain = (length: number) =>
      Array.from({ length }, (_, i) => {
        const next = `S${i + 1}`;
        const uses = Array.from({ length: 8 }, (_, use) => field(`X${use}`, next));
        return struct(`S${i}`, i + 1 < length ? uses.join() : "");
      });
    expect(parseError(withCommon(chain(16), [field("F", "S0")]))).toContain("1000 fields");
    expect(parseError(withCommon(chain(16)))).toBe("valid");
    expect(parseError(withCommon(chain(17), [field("F", "S0")]))).toContain("more than 16 levels");
    // Leaves first, so that no single descent is long.
    expect(parseError(withCommon(chain(5000).reverse()))).toContain("more than 16 levels");
  });
});
