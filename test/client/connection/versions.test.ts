import { describe, expect, it } from "vitest";
import { ApiVersionsServer } from "../../../codec/protocol/messages/api-versions.ts";
import {
  BROKER_VERSIONS,
  connectionIn,
  effectTypes,
  Harness,
  int32At,
  NO_JITTER,
  openingConnection,
  readyConnection,
  reconnect,
} from "../../support/connection_harness.ts";
import { fromHex } from "../../support/hex.ts";

function negotiating(options: ConstructorParameters<typeof Harness>[0] = {}): Harness {
  return connectionIn("negotiating", options);
}

function requestedVersion(conn: Harness): number {
  return conn.lastRequest(ApiVersionsServer).header.requestApiVersion;
}

describe("Connection version negotiation", () => {
  it("sends the latest ApiVersions with the client's software name and version", () => {
    const { header, body } = negotiating({ clientId: "c1" }).lastRequest(ApiVersionsServer);
    expect(header).toMatchObject({
      requestApiKey: 18,
      requestApiVersion: 5,
      correlationId: 0,
      clientId: "c1",
    });
    expect(body).toMatchObject({
      clientSoftwareName: "kafka-wire",
      clientSoftwareVersion: "0.1.0",
      clusterId: null,
      nodeId: -1,
    });
  });
  it("retries at a lower version after the UNSUPPORTED_VERSION response of a Kafka 4.4 broker", () => {
    const conn = negotiating();
    const effects = conn.receive(fromHex("00000010 00000000 0023 00000001 0012 0000 0003"));
    expect(effectTypes(effects)).toEqual(["write"]);
    expect(requestedVersion(conn)).toBe(3);
    expect(int32At(conn.lastAction("write").bytes, 8)).toBe(1);
    expect(effectTypes(conn.replyVersions())).toEqual(["negotiating>ready", "ready"]);
    expect(conn.lastEvent("ready").versions).toEqual(BROKER_VERSIONS);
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
      const conn = negotiating();
      conn.replyVersions(range ? { 18: range } : {}, 35, 0);
      expect(requestedVersion(conn)).toBe(version);
      expect(conn.state).toBe("negotiating");
    });
  }
  it("fails after a second UNSUPPORTED_VERSION", () => {
    const conn = negotiating();
    conn.replyVersions({ 18: { min: 0, max: 3 } }, 35, 0);
    conn.replyVersions({ 18: { min: 0, max: 2 } }, 35, 0);
    expect(conn.lastEvent("disconnected")).toMatchObject({
      reason: "NEGOTIATION_FAILED",
      phase: "negotiating",
      detail: { code: "ERROR_35" },
    });
  });
  it("allows one retry in each attempt", () => {
    const conn = negotiating();
    conn.replyVersions({}, 35, 0);
    conn.report("peerClosed", {});
    reconnect(conn);
    expect(requestedVersion(conn)).toBe(5);
    expect(effectTypes(conn.replyVersions({}, 35, 0))).toEqual(["write"]);
    expect(conn.state).toBe("negotiating");
  });
  for (const errorCode of [1, 42, -1]) {
    it(`fails with NEGOTIATION_FAILED for error code ${errorCode}`, () => {
      const conn = negotiating();
      conn.replyVersions({}, errorCode);
      expect(conn.lastEvent("disconnected")).toMatchObject({
        reason: "NEGOTIATION_FAILED",
        detail: { code: `ERROR_${errorCode}` },
      });
    });
  }
  it("replaces the supported versions after reconnecting", () => {
    const conn = readyConnection(NO_JITTER, { 3: { min: 0, max: 4 } });
    conn.report("peerClosed", {});
    reconnect(conn);
    conn.replyVersions({ 3: { min: 5, max: 9 } });
    expect(conn.lastEvent("ready").versions).toEqual({ 3: { min: 5, max: 9 } });
    expect(conn.send(1, { apiVersion: 4 })).toEqual({
      ok: false,
      reason: "UNSUPPORTED_VERSION",
      min: 5,
      max: 9,
    });
    expect(conn.send(1, { apiVersion: 5 }).ok).toBe(true);
  });
  it("reports PEER_CLOSED if the broker disconnects instead of responding", () => {
    const conn = negotiating();
    conn.report("peerClosed", {});
    expect(conn.lastEvent("disconnected")).toMatchObject({
      reason: "PEER_CLOSED",
      phase: "negotiating",
    });
  });
  it("uses staticVersions and sends nothing if negotiation is skipped", () => {
    const staticVersions = { 3: { min: 1, max: 2 } };
    const conn = openingConnection({ negotiation: "skip", staticVersions });
    expect(effectTypes(conn.opened())).toEqual(["tcp>ready", "ready"]);
    expect(conn.lastEvent("ready")).toMatchObject({
      versions: staticVersions,
      identity: { nodeId: null, clusterId: null, verified: false },
    });
    expect(conn.send(1, { apiVersion: 3 })).toEqual({
      ok: false,
      reason: "UNSUPPORTED_VERSION",
      min: 1,
      max: 2,
    });
    expect(conn.send(1)).toEqual({ ok: true, correlationId: 0 });
  });
  it("reports the time spent in each phase", () => {
    const conn = new Harness();
    conn.step({ type: "connect" }, 100);
    conn.now = 103;
    conn.report("resolved", { addresses: ["10.0.0.1"] });
    conn.now = 108;
    conn.opened();
    conn.now = 120;
    conn.replyVersions();
    expect(conn.lastEvent("ready").timings).toEqual({ resolve: 3, tcp: 5, negotiating: 12 });
  });
});

describe("Connection cluster and node check (KIP-1242)", () => {
  const KNOWN = { expectClusterId: "c-1", nodeId: 3 };
  it("sends both IDs and reports the broker as verified", () => {
    const conn = negotiating(KNOWN);
    expect(conn.lastRequest(ApiVersionsServer).body).toMatchObject({ clusterId: "c-1", nodeId: 3 });
    conn.replyVersions();
    expect(conn.lastEvent("ready").identity).toEqual({
      nodeId: 3,
      clusterId: "c-1",
      verified: true,
    });
  });
  it("prefers expectNodeId to nodeId", () => {
    const conn = negotiating({ ...KNOWN, expectNodeId: 0 });
    expect(conn.lastRequest(ApiVersionsServer).body).toMatchObject({ clusterId: "c-1", nodeId: 0 });
  });
  const UNKNOWN: readonly object[] = [
    { expectClusterId: "c-1" },
    { expectClusterId: "c-1", nodeId: -1 },
    { nodeId: 3 },
    { expectNodeId: 3 },
  ];
  for (const options of UNKNOWN) {
    it(`sends no IDs with only ${JSON.stringify(options)}`, () => {
      const conn = negotiating(options);
      expect(conn.lastRequest(ApiVersionsServer).body).toMatchObject({
        clusterId: null,
        nodeId: -1,
      });
      conn.replyVersions();
      expect(conn.lastEvent("ready").identity.verified).toBe(false);
    });
  }
  it("does not report a broker before ApiVersions v5 as verified", () => {
    const conn = negotiating(KNOWN);
    conn.replyVersions({ 18: { min: 0, max: 4 } }, 35, 0);
    expect(requestedVersion(conn)).toBe(4);
    expect(effectTypes(conn.replyVersions())).toEqual(["negotiating>ready", "ready"]);
    expect(conn.lastEvent("ready").identity).toEqual({
      nodeId: 3,
      clusterId: "c-1",
      verified: false,
    });
  });
  it("reports CLUSTER_MISMATCH for the REBOOTSTRAP_REQUIRED response of a Kafka 4.4 broker", () => {
    const conn = negotiating(KNOWN);
    const effects = conn.receive(fromHex("0000000c 00000000 0081 01 00000000 00"));
    expect(effectTypes(effects)).toEqual([
      "abort",
      "negotiating>backoff",
      "disconnected",
      "hint",
      "hint",
    ]);
    expect(conn.lastEvent("disconnected")).toMatchObject({
      reason: "CLUSTER_MISMATCH",
      phase: "negotiating",
      failedAttempts: 1,
      setupFailures: 0,
    });
    expect(conn.allOf("hint").map(({ kind, urgent }) => [kind, urgent])).toEqual([
      ["requestMetadata", false],
      ["misrouted", true],
    ]);
  });
});
