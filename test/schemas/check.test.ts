import { describe, expect, it } from "vitest";
import { checkMessages } from "../../schemas/generate/check.ts";
import { parseOverlays } from "../../schemas/generate/overlay.ts";
import type { Module } from "../../schemas/generate/spec.ts";
import { parseAll, schemaError } from "./schema_texts.ts";

type Source = [module: Module, text: string];

function message(name: string, type: string, apiKey: number | null, more = ""): Source {
  const key = apiKey === null ? "" : `"apiKey": ${apiKey}, `;
  const versions = type === "coordinator-key"
    ? '"validVersions": "0", "flexibleVersions": "none"'
    : '"validVersions": "0-3", "flexibleVersions": "2+"';
  return ["clients", `{ "name": "${name}", "type": "${type}", ${key}${versions}${more} }`];
}

const inModule = (module: Module, [, text]: Source): Source => [module, text];

function errorFor(...sources: Source[]): string {
  return schemaError(() => checkMessages(parseAll(...sources))).replace("schemas/", "");
}

const request = message("FooRequest", "request", 1);
const response = message("FooResponse", "response", 1);

describe("checkMessages()", () => {
  it("accepts a response whose versions differ from the request's", () => {
    const text = response[1].replace("0-3", "1-2").replace("2+", "none");
    expect(errorFor(request, ["clients", text])).toBe("valid");
  });

  it("accepts a removed API and keeps its key reserved", () => {
    const removed = (source: Source): Source => ["clients", source[1].replace("0-3", "none")];
    expect(errorFor(removed(request), removed(response))).toBe("valid");
    expect(errorFor(removed(request), removed(response), message("BarRequest", "request", 1))).toBe(
      "clients/BarRequest.json:1: Invalid BarRequest: apiKey 1 is already used by FooRequest",
    );
  });

  it("rejects two requests or two responses with one apiKey", () => {
    expect(errorFor(request, response, message("BarRequest", "request", 1))).toBe(
      "clients/BarRequest.json:1: Invalid BarRequest: apiKey 1 is already used by FooRequest",
    );
    expect(errorFor(request, response, message("BarResponse", "response", 1))).toBe(
      "clients/BarResponse.json:1: Invalid BarResponse: apiKey 1 is already used by FooResponse",
    );
  });

  it("rejects a request without response, and a response without request", () => {
    expect(errorFor(request)).toBe(
      "clients/FooRequest.json:1: Invalid FooRequest: there is no response with apiKey 1",
    );
    expect(errorFor(response, message("FooRequest", "request", 2))).toBe(
      "clients/FooResponse.json:1: Invalid FooResponse: there is no request with apiKey 1",
    );
    expect(errorFor(request, message("BarResponse", "response", 1))).toBe(
      "clients/FooRequest.json:1: Invalid FooRequest: its response must be named FooResponse, found BarResponse",
    );
  });

  it("rejects requests, responses and metadata records without apiKey", () => {
    expect(errorFor(message("FooRequest", "request", null), response)).toBe(
      "clients/FooRequest.json:1: Invalid FooRequest: apiKey is required for type request",
    );
    expect(errorFor(request, message("FooResponse", "response", null))).toBe(
      "clients/FooResponse.json:1: Invalid FooResponse: apiKey is required for type response",
    );
    expect(errorFor(message("FooRecord", "metadata", null))).toBe(
      "clients/FooRecord.json:1: Invalid FooRecord: apiKey is required for type metadata",
    );
  });

  it("rejects names without the suffix of their type", () => {
    expect(errorFor(message("FooResponse", "request", 1))).toBe(
      "clients/FooResponse.json:1: Invalid FooResponse: the name of a request must be <Api>Request",
    );
    expect(errorFor(message("Response", "response", 1))).toBe(
      "clients/Response.json:1: Invalid Response: the name of a response must be <Api>Response",
    );
  });

  const key = message("FooKey", "coordinator-key", 1);
  const value = message("FooValue", "coordinator-value", 1);

  it("rejects a coordinator key without value, and a value without key", () => {
    expect(errorFor(key, value)).toBe("valid");
    expect(errorFor(key)).toBe(
      "clients/FooKey.json:1: Invalid FooKey: there is no coordinator-value with apiKey 1",
    );
    expect(errorFor(value)).toBe(
      "clients/FooValue.json:1: Invalid FooValue: there is no coordinator-key with apiKey 1",
    );
    expect(errorFor(inModule("group", key), inModule("share", value))).toBe(
      "group/FooKey.json:1: Invalid FooKey: there is no coordinator-value with apiKey 1",
    );
  });

  it("rejects two coordinator keys or values with one apiKey in one module", () => {
    expect(errorFor(key, value, message("BarValue", "coordinator-value", 1))).toBe(
      "clients/BarValue.json:1: Invalid BarValue: apiKey 1 is already used by FooValue",
    );
    const other: Source[] = [
      message("BarKey", "coordinator-key", 1),
      message("BarValue", "coordinator-value", 1),
    ];
    expect(errorFor(key, value, ...other.map((source) => inModule("group", source)))).toBe(
      "valid",
    );
  });

  it("numbers metadata records separately in each module", () => {
    const foo = message("FooRecord", "metadata", 0);
    const bar = message("BarRecord", "metadata", 0);
    expect(errorFor(inModule("metadata", foo), inModule("storage", bar))).toBe("valid");
    expect(errorFor(foo, bar)).toBe(
      "clients/BarRecord.json:1: Invalid BarRecord: apiKey 0 is already used by FooRecord",
    );
  });

  it("rejects the same name in two modules", () => {
    const foo = message("Foo", "data", null);
    expect(errorFor(foo, inModule("raft", foo))).toBe(
      "raft/Foo.json:1: Invalid Foo: the name is already used by schemas/clients/Foo.json",
    );
  });

  const header: Source = [
    "clients",
    '{ "name": "RequestHeader", "type": "header", "validVersions": "1-2", "flexibleVersions": "2+" }',
  ];
  const withHeaders = (headers: string) =>
    message("FooRequest", "request", 1, `, "headerVersions": ${headers}`);

  it("rejects a header version that does not exist", () => {
    expect(errorFor(header, withHeaders('{ "0-1": 1, "2+": 2 }'), response)).toBe("valid");
    const found = (header: number) =>
      `clients/FooRequest.json:1: Invalid FooRequest: RequestHeader has no version ${header}`;
    expect(errorFor(header, withHeaders('{ "0-1": 0, "2+": 2 }'), response)).toBe(found(0));
    expect(errorFor(header, withHeaders('{ "0-1": 1, "2+": 3 }'), response)).toBe(found(3));
  });

  it("requires a flexible header for a flexible body", () => {
    expect(errorFor(header, withHeaders('{ "0-2": 1, "3+": 2 }'), response)).toBe(
      "clients/FooRequest.json:1: Invalid FooRequest: flexible versions 2 need a flexible RequestHeader, found version 1",
    );
    expect(errorFor(header, withHeaders('{ "0": 1, "1+": 2 }'), response)).toBe("valid");
  });

  it("allows header version 0 for all versions of ApiVersionsResponse", () => {
    const responseHeader: Source = [
      "clients",
      '{ "name": "ResponseHeader", "type": "header", "validVersions": "0-1", "flexibleVersions": "1+" }',
    ];
    const sources: Source[] = [
      message("ApiVersionsRequest", "request", 18),
      message("ApiVersionsResponse", "response", 18, ', "headerVersions": { "0+": 0 }'),
      responseHeader,
    ];
    expect(errorFor(...sources)).toBe("valid");
  });

  it("rejects names that would collide in generated code", () => {
    const structs = ', "commonStructs": [ { "name": "Foo", "versions": "0" } ]';
    expect(errorFor(message("FooRequest", "request", 1, structs), response)).toBe(
      "clients/FooRequest.json:1: Invalid FooRequest: FooRequest and FooRequest.Foo would both generate type FooRequest",
    );
  });

  it("rejects an overlay for an unknown message", () => {
    const text = '{ "message": "BarRequest", "fields": [] }';
    const overlays = parseOverlays([{ file: "schemas/overlays/kip-1/BarRequest.json", text }]);
    expect(schemaError(() => checkMessages(parseAll(request, response), overlays))).toBe(
      'schemas/overlays/kip-1/BarRequest.json:1: Invalid overlay: unknown message "BarRequest"',
    );
  });
});
