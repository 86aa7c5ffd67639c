import { describe, expect, it } from "vitest";
import {
  apiName,
  checkNames,
  fieldName,
  kebabCase,
  moduleName,
  nestedTypeName,
} from "../../schemas/generate/names.ts";
import type { MessageSpec } from "../../schemas/generate/spec.ts";
import { parseAll, schemaError } from "./helpers.ts";

describe("fieldName()", () => {
  it("lowercases only the first letter", () => {
    const names = ["TopicId", "EndPoints", "KRaftVersion", "LastKnownELR", "NSt", "group", "X"];
    expect(names.map(fieldName)).toEqual(
      ["topicId", "endPoints", "kRaftVersion", "lastKnownELR", "nSt", "group", "x"],
    );
  });
});

describe("kebabCase()", () => {
  it("starts a word at each capital that does not follow another capital", () => {
    const names = ["KRaftVersionRecord", "FORTRAN", "DescribeAcls", "V0Host", "AbortedTxn", "a"];
    expect(names.map(kebabCase)).toEqual(
      ["kraft-version-record", "fortran", "describe-acls", "v0-host", "aborted-txn", "a"],
    );
  });
});

describe("apiName()", () => {
  it("removes a Request or Response suffix unless it is the whole name", () => {
    const names = [
      "MetadataRequest",
      "MetadataResponse",
      "VotersRecord",
      "Request",
      "RequestHeader",
    ];
    expect(names.map(apiName)).toEqual(
      ["Metadata", "Metadata", "VotersRecord", "Request", "RequestHeader"],
    );
  });
});

describe("nestedTypeName()", () => {
  it("keeps a name that starts with the message name", () => {
    expect(nestedTypeName("MetadataResponse", "MetadataResponseTopic")).toBe(
      "MetadataResponseTopic",
    );
  });

  it("replaces a leading API name with the message name", () => {
    expect(nestedTypeName("DescribeConfigsResponse", "DescribeConfigsResourceResult"))
      .toBe("DescribeConfigsResponseResourceResult");
  });

  it("prefixes any other name with the message name", () => {
    expect(nestedTypeName("VoteRequest", "PartitionData")).toBe("VoteRequestPartitionData");
    expect(nestedTypeName("VotersRecord", "Voter")).toBe("VotersRecordVoter");
  });

  it("matches a prefix only at a word boundary", () => {
    expect(nestedTypeName("FetchResponse", "FetchableTopicResponse"))
      .toBe("FetchResponseFetchableTopicResponse");
    expect(nestedTypeName("FetchResponse", "FetchResponses")).toBe("FetchResponseResponses");
    expect(nestedTypeName("FetchResponse", "Fetch")).toBe("FetchResponse");
  });
});

describe("checkNames()", () => {
  const struct = (name: string) => `{ "name": "${name}", "versions": "0" }`;
  const data = (name: string, ...structs: string[]) =>
    `{ "name": "${name}", "type": "data", "validVersions": "0", "flexibleVersions": "none",
       "commonStructs": [ ${structs.map(struct).join()} ] }`;
  const request = (name: string, ...structs: string[]) =>
    data(name, ...structs).replace('"data"', '"request", "apiKey": 1');
  const errorFor = (...texts: string[]) =>
    schemaError(() =>
      checkNames(parseAll(...texts.map((t): ["clients", string] => ["clients", t])))
    );

  it("accepts names that do not collide", () => {
    expect(errorFor(data("A", "B", "C"), data("D", "B", "C"))).toBe("valid");
  });

  it("rejects two structs with the same generated type name", () => {
    expect(errorFor(request("FetchRequest", "FetchTopic", "Topic"))).toBe(
      "schemas/clients/FetchRequest.json:1: Invalid FetchRequest: FetchRequest.FetchTopic and FetchRequest.Topic would both generate type FetchRequestTopic",
    );
  });

  it("rejects a struct whose generated name is that of its message", () => {
    expect(errorFor(request("FetchRequest", "Fetch"))).toBe(
      "schemas/clients/FetchRequest.json:1: Invalid FetchRequest: FetchRequest and FetchRequest.Fetch would both generate type FetchRequest",
    );
  });

  it("rejects a struct whose generated name is that of another message", () => {
    expect(errorFor(data("AB"), data("A", "B"))).toBe(
      "schemas/clients/A.json:1: Invalid A: AB and A.B would both generate type AB",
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

  it("allows a request and its response to share a file", () => {
    const specs = parseAll(
      ["clients", request("FetchRequest")],
      ["clients", request("FetchResponse").replace('"request"', '"response"')],
    ) as [MessageSpec, MessageSpec];
    expect(specs.map(moduleName)).toEqual(["fetch", "fetch"]);
    expect(schemaError(() => checkNames(specs))).toBe("valid");
  });
});
