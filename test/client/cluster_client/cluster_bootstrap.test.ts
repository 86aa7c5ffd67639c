import { expect, it } from "vitest";
import type { FailureReason } from "../../../codec/client/connection/mod.ts";
import { BootstrapFailures } from "../../../codec/client/cluster_client/bootstrap_failures.ts";
import type { ClusterClientEvent } from "../../../codec/client/cluster_client/cluster_client.ts";

function after(...events: object[]): BootstrapFailures {
  const failures = new BootstrapFailures();
  for (const event of events) failures.handleEvent(event as ClusterClientEvent);
  return failures;
}

function disconnected(host: string, reason: FailureReason): object {
  const advertised = { host, port: 9092 };
  return { type: "disconnected", reason, detail: { advertised, message: `${host}: ${reason}` } };
}

const DOWN = { type: "allNodesDown" };
const READY = { type: "ready" };

it("BootstrapFailures stops only after every server has failed", () => {
  for (const retry of [false, true]) {
    expect(after(disconnected("a", "AUTH_FAILED")).shouldGiveUp(retry)).toBe(false);
    expect(after(disconnected("a", "AUTH_FAILED"), DOWN).shouldGiveUp(retry)).toBe(true);
  }
});

it("BootstrapFailures keeps retrying while one failure is retriable", () => {
  const mixed = [disconnected("a", "AUTH_FAILED"), disconnected("b", "CONNECT_REFUSED"), DOWN];
  expect(after(...mixed).shouldGiveUp(false)).toBe(true);
  expect(after(...mixed).shouldGiveUp(true)).toBe(false);
  expect(after(...mixed, disconnected("b", "TLS_IDENTITY")).shouldGiveUp(true)).toBe(true);
});

it("BootstrapFailures keeps retrying after a server has become ready", () => {
  const events = [
    disconnected("a", "AUTH_FAILED"),
    disconnected("b", "CONNECT_REFUSED"),
    DOWN,
    READY,
  ];
  expect(after(...events, disconnected("b", "AUTH_FAILED")).shouldGiveUp(true)).toBe(false);
});

it("BootstrapFailures lists each server's latest failure in chronological order", () => {
  const failures = after(
    disconnected("a", "CONNECT_REFUSED"),
    disconnected("b", "CONNECT_TIMEOUT"),
    disconnected("a", "AUTH_FAILED"),
  );
  const failure = { reason: "ALL_NODES_DOWN", why: "down" } as const;
  expect(failures.addTo(failure)).toMatchObject({
    why: "down. Connection failures: b: CONNECT_TIMEOUT; a: AUTH_FAILED",
    reason: "AUTH_FAILED",
  });
  expect(after().addTo(failure)).toBe(failure);
});
