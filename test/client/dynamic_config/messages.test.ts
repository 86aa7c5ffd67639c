import { describe, expect, it } from "vitest";
import {
  createDescribeRequest,
  toDescribedReport,
} from "../../../codec/client/dynamic_config/mod.ts";
import {
  decodeDescribeConfigsRequest,
  decodeDescribeConfigsResponse,
  encodeDescribeConfigsRequest,
  encodeDescribeConfigsResponse,
} from "../../../codec/protocol/messages/describe-configs.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { Harness, startActive, startProbing } from "./harness.ts";

const DESCRIBE = {
  type: "describe",
  seq: 3,
  resourceType: 9,
  resourceName: "x",
  keys: null,
} as const;

describe("createDescribeRequest", () => {
  it("requests all keys of a single resource", () => {
    expect(createDescribeRequest(DESCRIBE)).toEqual({
      resources: [{ resourceType: 9, resourceName: "x", configurationKeys: null }],
    });
  });
  it("can be encoded in every version", () => {
    for (const version of [0, 1, 2, 3, 4]) {
      const body = encodeDescribeConfigsRequest(createDescribeRequest(DESCRIBE), version);
      expect(decodeDescribeConfigsRequest(body, version).resources[0]).toEqual({
        resourceType: 9,
        resourceName: "x",
        configurationKeys: null,
      });
    }
  });
  it("encodes the resource as in a request sent to Kafka 4.4", () => {
    // The request sent to Kafka 4.4 ended in 01 01 00, because it also set both include flags.
    expect(toHex(encodeDescribeConfigsRequest(createDescribeRequest(DESCRIBE), 4)))
      .toBe("020902780000000000");
  });
});

describe("toDescribedReport", () => {
  it("converts Kafka 4.4's INVALID_REQUEST response, which disables polling", () => {
    // Error 42, the requested resource type and name, and no configs.
    const body = fromHex("00000000 02 002a 05 54657874 09 05 73686f70 01 00 00");
    const report = toDescribedReport(decodeDescribeConfigsResponse(body, 4));
    expect(report).toEqual({
      type: "described",
      errorCode: 42,
      resourceType: 9,
      resourceName: "shop",
      entries: [],
    });
    const harness = startProbing("producer");
    expect(harness.send(report)).toEqual([{ type: "disabled", reason: "invalid-request" }]);
    expect(harness.machine.deadlineMs).toBeUndefined();
  });
  it("keeps the names, values and sources in order", () => {
    const body = encodeDescribeConfigsResponse({
      throttleTimeMs: 0,
      results: [{
        errorCode: 0,
        errorMessage: null,
        resourceType: 9,
        resourceName: "shop",
        configs: [
          { name: "b", value: "1", readOnly: false, isSensitive: false, configSource: 8 },
          { name: "a", value: null, readOnly: true, isSensitive: false, configSource: 7 },
        ],
      }],
    }, 4);
    expect(toDescribedReport(decodeDescribeConfigsResponse(body, 4)).entries).toEqual([
      { name: "b", value: "1", isSensitive: false, source: 8 },
      { name: "a", value: null, isSensitive: false, source: 7 },
    ]);
  });
  it("omits the value of a sensitive entry", () => {
    const config = {
      name: "acks",
      value: "secret",
      readOnly: false,
      isDefault: false,
      isSensitive: true,
      configSource: 7,
      synonyms: [],
      configType: 9,
      documentation: null,
    };
    const result = { errorCode: 0, errorMessage: null, resourceType: 9, resourceName: "shop" };
    const report = toDescribedReport({ results: [{ ...result, configs: [config] }] });
    expect(report.entries).toEqual([{ name: "acks", value: null, isSensitive: true, source: 7 }]);
  });
  it("converts a response without results to UNKNOWN_SERVER_ERROR", () => {
    const harness = new Harness();
    harness.start("producer");
    harness.send({ type: "nodeReady" });
    expect(harness.send(toDescribedReport({ results: [] }))).toEqual([{
      type: "warning",
      code: "DESCRIBE_ERROR",
      detail: "DescribeConfigs failed with error code -1",
    }]);
    expect(harness.machine.deadlineMs).toBeGreaterThanOrEqual(270_000);
  });
  it("uses only the first result", () => {
    const result = { errorMessage: null, resourceName: "shop", configs: [] };
    const results = [
      { ...result, errorCode: 0, resourceType: 16 },
      { ...result, errorCode: 0, resourceType: 9 },
    ];
    const harness = startActive("producer");
    harness.tickAtDeadline();
    expect(harness.send(toDescribedReport({ results })))
      .toEqual([{ type: "disabled", reason: "other-resource" }]);
  });
  it("yields entries that are ignored for version 0, which has no config source", () => {
    const body = encodeDescribeConfigsResponse({
      throttleTimeMs: 0,
      results: [{
        errorCode: 0,
        errorMessage: null,
        resourceType: 9,
        resourceName: "shop",
        configs: [{ name: "acks", value: "0", readOnly: false, isSensitive: false }],
      }],
    }, 0);
    const harness = startProbing("producer");
    expect(harness.send(toDescribedReport(decodeDescribeConfigsResponse(body, 0))))
      .toEqual([{ type: "ignored", key: "acks", reason: "source" }]);
  });
});
