import { describe, expect, it } from "vitest";
import { ApiVersionsServer } from "kafka-wire/messages/api-versions";
import { VERSION } from "../../../codec/platform/version.ts";
import {
  BROKER_VERSIONS,
  type ConnectionHarness,
  dial,
  effectTypes,
  openConnection,
  readyConnection,
} from "../../support/connection_harness.ts";
import { fromHex } from "../../support/hex.ts";

const KNOWN = { clusterId: "c-1", nodeId: 3 };

function requestedVersion(conn: ConnectionHarness): number {
  return conn.lastRequest(ApiVersionsServer).header.requestApiVersion;
}

describe("Connection version negotiation", () => {
  it("sends ApiVersions v3 with the client's software name and version", () => {
    const { header, body } = openConnection({ clientId: "c1" }).lastRequest(ApiVersionsServer);
    expect(header)
      .toMatchObject({ requestApiKey: 18, requestApiVersion: 3, correlationId: 0, clientId: "c1" });
    expect(body).toMatchObject({
      clientSoftwareName: "kafka-wire",
      clientSoftwareVersion: VERSION,
      clusterId: null,
      nodeId: -1,
    });
  });
  it("retries at a lower version after the UNSUPPORTED_VERSION response of a Kafka 4.4 broker", () => {
    const conn = openConnection(KNOWN);
    const effects = conn.receive(fromHex("00000010 00000000 0023 00000001 0012 0000 0003"));
    expect(effectTypes(effects)).toBe("write");
    expect(requestedVersion(conn)).toBe(3);
    expect(effectTypes(conn.replyVersions())).toBe("negotiating>ready ready");
    expect(conn.last("ready").versions).toEqual(BROKER_VERSIONS);
  });
  it("retries at version 0 after the unreadable UNSUPPORTED_VERSION response of librdkafka's mock", () => {
    const conn = openConnection();
    conn.receive(fromHex("00000011 00000000 0023 01 0012 0000 0002 00000000"));
    expect(requestedVersion(conn)).toBe(0);
    expect(effectTypes(conn.replyVersions())).toBe("negotiating>ready ready");
  });
  const RETRIES: readonly (readonly [string, { min: number; max: number } | undefined, number])[] =
    [
      ["lists 0 to 3", { min: 0, max: 3 }, 3],
      ["lists 0 to 5", { min: 0, max: 5 }, 5],
      ["lists 0 to 9", { min: 0, max: 9 }, 5],
      ["lists 0 only", { min: 0, max: 0 }, 0],
      ["lists no versions", undefined, 0],
    ];
  for (const [what, range, version] of RETRIES) {
    it(`retries at version ${version} if the UNSUPPORTED_VERSION response ${what}`, () => {
      const conn = openConnection(KNOWN);
      conn.replyVersions(range ? { 18: range } : {}, 35, 0);
      expect(requestedVersion(conn)).toBe(version);
      expect(conn.state).toBe("negotiating");
    });
  }
  it("fails after a second UNSUPPORTED_VERSION", () => {
    const conn = openConnection();
    conn.replyVersions({ 18: { min: 0, max: 3 } }, 35, 0);
    conn.replyVersions({ 18: { min: 0, max: 2 } }, 35, 0);
    expect(conn.last("disconnected")).toMatchObject({
      reason: "NEGOTIATION_FAILED",
      phase: "negotiating",
      detail: { errorCode: 35 },
    });
  });
  it("allows one retry in each attempt", () => {
    const conn = openConnection();
    conn.replyVersions({ 18: { min: 0, max: 2 } }, 35, 0);
    conn.report("peerClosed", {});
    dial(conn).opened();
    expect(requestedVersion(conn)).toBe(2);
    expect(effectTypes(conn.replyVersions({}, 35, 0))).toBe("write");
    expect(conn.state).toBe("negotiating");
  });
  it("names a rejection only in the failure that follows it", () => {
    const conn = openConnection();
    const hangUp = () => {
      conn.report("peerClosed", {});
      return conn.last("disconnected").detail.message;
    };
    conn.replyVersions({ 18: { min: 0, max: 2 } }, 35, 0);
    expect(hangUp()).toContain("rejected ApiVersions version 3, so the client tried version 2");
    dial(conn).opened();
    expect(hangUp()).not.toContain("rejected");
  });
  it("does not name a rejection once the retry has succeeded", () => {
    const conn = openConnection();
    conn.replyVersions({ 18: { min: 0, max: 2 } }, 35, 0);
    conn.replyVersions();
    conn.receive(fromHex("ffffffff")); // No frame has a negative size.
    expect(conn.last("disconnected").detail.message).not.toContain("rejected");
  });
  it("starts with a version that the broker listed last time, unless it has moved", () => {
    const conn = openConnection(KNOWN);
    const reconnect = (max: number, host?: string) => {
      conn.replyVersions({ 18: { min: 0, max } });
      conn.report("peerClosed", {});
      if (host) conn.step({ type: "retarget", host, port: 9092 });
      dial(conn).opened();
      return requestedVersion(conn);
    };
    expect([reconnect(2), reconnect(9), reconnect(2, "10.0.0.9")]).toEqual([2, 5, 5]);
  });
  it("probes with the version that the broker has accepted", () => {
    const conn = openConnection(KNOWN);
    conn.replyVersions({ 18: { min: 0, max: 2 } }, 35, 0);
    conn.replyVersions();
    expect(effectTypes(conn.step({ type: "probe" }))).toBe("write");
    expect(requestedVersion(conn)).toBe(2);
  });
  it("replaces the supported versions after reconnecting", () => {
    const conn = readyConnection({}, { 3: { min: 0, max: 4 } });
    conn.report("peerClosed", {});
    dial(conn).opened();
    conn.replyVersions({ 3: { min: 5, max: 9 } });
    expect(conn.last("ready").versions).toEqual({ 3: { min: 5, max: 9 } });
    expect(conn.send(1, { apiVersion: 4 }))
      .toEqual({ ok: false, reason: "UNSUPPORTED_VERSION", min: 5, max: 9 });
    expect(conn.send(1, { apiVersion: 5 }).ok).toBe(true);
  });
  it("retries with the broker's version of ApiVersions, even if other APIs are listed first", () => {
    const conn = openConnection();
    conn.replyVersions({ 0: { min: 0, max: 7 }, 18: { min: 0, max: 2 } }, 35, 0);
    expect(requestedVersion(conn)).toBe(2);
  });
});

describe("Connection cluster and node check (KIP-1242)", () => {
  it("sends both IDs and reports the broker as verified", () => {
    const conn = openConnection(KNOWN);
    expect(conn.lastRequest(ApiVersionsServer).body).toMatchObject({ clusterId: "c-1", nodeId: 3 });
    conn.replyVersions();
    expect(conn.last("ready").identity).toEqual({ nodeId: 3, clusterId: "c-1", verified: true });
  });
  const UNKNOWN: readonly object[] = [
    { clusterId: "c-1" },
    { clusterId: "c-1", nodeId: -1 },
    { nodeId: 3 },
  ];
  for (const options of UNKNOWN) {
    it(`sends no IDs with only ${JSON.stringify(options)}`, () => {
      const conn = openConnection(options);
      expect(conn.lastRequest(ApiVersionsServer).body)
        .toMatchObject({ clusterId: null, nodeId: -1 });
      conn.replyVersions();
      expect(conn.last("ready").identity.verified).toBe(false);
    });
  }
  it("does not report a broker before ApiVersions v5 as verified", () => {
    const conn = openConnection(KNOWN);
    conn.replyVersions({ 18: { min: 0, max: 4 } }, 35, 0);
    expect(requestedVersion(conn)).toBe(4);
    expect(effectTypes(conn.replyVersions())).toBe("negotiating>ready ready");
    expect(conn.last("ready").identity).toEqual({ nodeId: 3, clusterId: "c-1", verified: false });
  });
  it("reports CLUSTER_MISMATCH for the REBOOTSTRAP_REQUIRED response of a Kafka 4.4 broker", () => {
    const conn = openConnection(KNOWN);
    const effects = conn.receive(fromHex("0000000c 00000000 0081 01 00000000 00"));
    expect(effectTypes(effects)).toBe("abort negotiating>backoff disconnected hint");
    expect(conn.last("disconnected")).toMatchObject({
      reason: "CLUSTER_MISMATCH",
      phase: "negotiating",
      failedAttempts: 1,
      setupFailures: 0,
    });
    expect(conn.allOf("hint")).toHaveLength(1);
  });
});
