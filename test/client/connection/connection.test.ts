import { describe, expect, it } from "vitest";
import { createSendCommand, readResponse } from "kafka-wire/client-parts";
import { DescribeCluster, DescribeClusterServer } from "kafka-wire/messages/describe-cluster";
import { Metadata } from "kafka-wire/messages/metadata";
import { OffsetFetch } from "kafka-wire/messages/offset-fetch";
import {
  ConnectionHarness,
  effectTypes,
  readyConnection,
} from "../../support/connection_harness.ts";

describe("Connection", () => {
  it("emits the expected effects from connect to ready", () => {
    const conn = new ConnectionHarness({ nodeId: 1 });
    expect(conn.step({ type: "connect" }, 100)).toEqual([
      { type: "resolve", attempt: 1, host: "b1.internal", family: "any", seq: 0 },
      { type: "stateChanged", from: "idle", to: "resolving", cause: "connect", seq: 1 },
    ]);
    expect(conn.step({ type: "resolved", attempt: 1, addresses: ["10.0.0.1"] }, 101)).toEqual([
      { type: "open", attempt: 1, host: "b1.internal", address: "10.0.0.1", port: 9092, seq: 2 },
      { type: "stateChanged", from: "resolving", to: "tcp", cause: "resolved", seq: 3 },
    ]);
    conn.now = 105;
    expect(effectTypes(conn.opened())).toBe("write tcp>negotiating");
    conn.flush();
    conn.now = 107;
    const [changed, ready] = conn.replyVersions();
    expect(changed).toMatchObject({ type: "stateChanged", from: "negotiating", to: "ready" });
    expect(ready).toMatchObject({
      type: "ready",
      remote: "10.0.0.1:9092",
      identity: { nodeId: 1, clusterId: null, verified: false },
      timings: { resolve: 1, tcp: 4, negotiating: 2 },
    });
  });
  it("sends a request and delivers its response", () => {
    const conn = readyConnection();
    const { versions } = conn.last("ready");
    const command = createSendCommand(DescribeCluster, {
      id: 7,
      message: { includeClusterAuthorizedOperations: false },
      versions,
    });
    expect(conn.handle(command)).toEqual({ ok: true, correlationId: 1 });
    expect(effectTypes(conn.pollAll())).toBe("write");
    conn.now += 3;
    const [response] = conn.reply(DescribeClusterServer, {
      throttleTimeMs: 0,
      errorCode: 0,
      clusterId: "c",
      controllerId: 1,
      brokers: [],
    });
    if (response?.type !== "response") throw new Error("Expected a response event");
    expect(response)
      .toMatchObject({ id: 7, apiKey: 60, apiVersion: 2, correlationId: 1, latencyMs: 3 });
    expect(readResponse(DescribeCluster, response).clusterId).toBe("c");
  });
});

describe("createSendCommand", () => {
  const create = (min: number, max: number, extra = {}) =>
    createSendCommand(Metadata, {
      id: 1,
      message: { topics: [] },
      versions: { 3: { min, max } },
      ...extra,
    });

  it("sets flexible from the first flexible version on", () => {
    expect([8, 9, 10].map((max) => create(0, max).flexible)).toEqual([false, true, true]);
  });
  it("finds the version if the two ranges overlap in only one", () => {
    expect(create(Metadata.maxVersion, 99).apiVersion).toBe(Metadata.maxVersion);
    expect(create(-1, 0).apiVersion).toBe(0);
  });
  it("steps down to the last version that has a field which the request sets", () => {
    const message = { groupId: "g", topics: null };
    const create = (min: number) =>
      createSendCommand(OffsetFetch, { id: 1, message, versions: { 9: { min, max: 9 } } });
    expect(create(1).apiVersion).toBe(7);
    expect(() => create(8)).toThrow("groupId");
  });
  it("throws with both ranges if they do not overlap", () => {
    expect(() => create(Metadata.maxVersion + 1, 99)).toThrow(
      `the broker supports Metadata versions ${
        Metadata.maxVersion + 1
      } to 99, but the request needs one of 0 to ${Metadata.maxVersion}`,
    );
  });
  it("throws if the broker does not support the API", () => {
    expect(() => create(0, 0, { versions: {} })).toThrow(
      "the broker does not support Metadata",
    );
  });
  it("includes a timeout only if one is passed", () => {
    const { body } = create(0, 13);
    const command = { type: "send", id: 1, apiKey: 3, apiVersion: 13, flexible: true, body };
    expect(create(0, 13)).toStrictEqual(command);
    expect(create(0, 13, { timeoutMs: 0 })).toStrictEqual({ ...command, timeoutMs: 0 });
  });
});

describe("readResponse", () => {
  it("throws for a response of another API", () => {
    const event = { apiKey: 3, apiVersion: 1, body: new Uint8Array(0) };
    expect(() => readResponse(DescribeCluster, event)).toThrow("a response with API key 60");
  });
});
