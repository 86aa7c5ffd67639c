import { describe, expect, it } from "vitest";
import { checkNames } from "../../schemas/generate/names.ts";
import { parseAll, schemaError } from "./schema_texts.ts";

describe("checkNames()", () => {
  const struct = (name: string) => `{ "name": "${name}", "versions": "0" }`;
  const data = (
    name: string,
    ...structs: string[]
  ) => `{ "name": "${name}", "type": "data", "validVersions": "0", "flexibleVersions": "none",
       "commonStructs": [ ${structs.map(struct).join()} ] }`;
  const request = (name: string, ...structs: string[]) =>
    data(name, ...structs).replace('"data"', '"request", "apiKey": 1');
  const errorFor = (...texts: string[]) =>
    schemaError(() =>
      checkNames(parseAll(...texts.map((t): ["clients", string] => ["clients", t])))
    );

  it("rejects two structs with the same generated type name", () => {
    expect(errorFor(request("FetchRequest", "FetchTopic", "Topic"))).toBe(
      "schemas/clients/FetchRequest.json:1: Invalid FetchRequest: FetchRequest.FetchTopic and FetchRequest.Topic would both generate type FetchRequestTopic",
    );
  });

  it("rejects a struct whose generated name is another struct's Init type", () => {
    expect(errorFor(data("A", "B", "BInit"))).toBe(
      "schemas/clients/A.json:1: Invalid A: A.B and A.BInit would both generate type ABInit",
    );
  });

  it("rejects two messages with the same generated file name", () => {
    expect(errorFor(data("FOO"), data("FOo"))).toBe(
      "schemas/clients/FOo.json:1: Invalid FOo: FOO and FOo would both generate foo.ts",
    );
  });

  it("rejects a field named UnknownTaggedFields", () => {
    const text = `{ "name": "A", "type": "data", "validVersions": "0", "flexibleVersions": "none",
      "fields": [{ "name": "UnknownTaggedFields", "type": "int8", "versions": "0" }] }`;
    expect(errorFor(text)).toBe(
      'schemas/clients/A.json:2: Invalid field "UnknownTaggedFields": the name is reserved; another name has the same encoding',
    );
  });
});
