// Checks how each kind of fault appears to a client.

import { describe, expect, it } from "vitest";
import { type BrokerClient, ClientError, connectBroker } from "kafka-wire";
import { DeleteTopics, DescribeCluster, Metadata } from "kafka-wire/messages";
import { FakeBroker, type Fault, memoryDial, VirtualClock } from "kafka-wire/testing";
import { toHex } from "../support/hex.ts";
import { call, send } from "./requests.ts";

const REQUEST_TIMEOUT_MS = 5_000;
const CONNECT_TIMEOUT_MS = 2_000;

interface Setup {
  readonly broker: FakeBroker;
  readonly clock: VirtualClock;
  connect(): Promise<BrokerClient>;
}

function setUp(): Setup {
  const broker = new FakeBroker({ topics: [{ name: "orders" }] });
  const clock = new VirtualClock();
  const dial = memoryDial(broker, { clock });
  const connect = () =>
    connectBroker({
      dialer: dial,
      host: "localhost",
      port: 9092,
      clock,
      seed: 1,
      requestTimeoutMs: REQUEST_TIMEOUT_MS,
      connectTimeoutMs: CONNECT_TIMEOUT_MS,
    });
  return { broker, clock, connect };
}

/** Returns "ok" or the details of the error, and the virtual time that the call took. */
async function getOutcome(call: Promise<unknown>, clock: VirtualClock): Promise<[string, number]> {
  const startMs = clock.nowMs();
  const [outcome] = await Promise.allSettled([clock.run(call)]);
  const tookMs = clock.nowMs() - startMs;
  if (outcome!.status === "fulfilled") return ["ok", tookMs];
  const error = outcome!.reason;
  if (!(error instanceof ClientError)) throw error;
  return [
    [error.reason, error.lastFailure ?? error.code ?? error.errorCode, error.sent].filter(Boolean)
      .join(" "),
    tookMs,
  ];
}

describe("A response fault", () => {
  const rows: [fault: Fault, outcome: string, tookMs: number][] = [
    [{ kind: "slow", delayMs: 200 }, "ok", 200],
    [{ kind: "slow", delayMs: 60_000 }, "REQUEST_TIMEOUT maybe", REQUEST_TIMEOUT_MS],
    [{ kind: "silence" }, "REQUEST_TIMEOUT maybe", REQUEST_TIMEOUT_MS],
    [{ kind: "truncate" }, "PEER_CLOSED maybe", 0],
    [{ kind: "truncate", bytes: 0 }, "PEER_CLOSED maybe", 0],
    [{ kind: "close" }, "PEER_CLOSED maybe", 0],
    [{ kind: "reset" }, "PEER_RESET ECONNRESET maybe", 0],
    [{ kind: "garbage" }, "CONNECTION_LOST TOO_LARGE maybe", 0],
    [{ kind: "wrongCorrelationId" }, "CONNECTION_LOST CORRELATION_MISMATCH maybe", 0],
    [{ kind: "throttle", throttleTimeMs: 300 }, "ok", 0],
  ];
  for (const [fault, outcome, tookMs] of rows) {
    it(`${JSON.stringify(fault)} ends one call with "${outcome}" after ${tookMs} ms`, async () => {
      const { broker, clock, connect } = setUp();
      const client = await clock.run(connect());
      broker.injectFault({ ...fault, api: "Metadata" } as Fault);
      const { brokers } = await clock.run(
        client.call(DescribeCluster, { includeClusterAuthorizedOperations: false }),
      );
      expect(brokers.length).toBe(1);
      expect(await getOutcome(client.call(Metadata, { topics: null }), clock)).toEqual([
        outcome,
        tookMs,
      ]);
      expect((await getOutcome(client.call(Metadata, { topics: null }), clock))[0]).toBe("ok");
      await clock.run(client.close());
      expect([broker.openConnections, clock.pending]).toEqual([0, 0]);
    });
  }
  it("does not stop the broker from processing the request", () => {
    const { broker } = setUp();
    broker.injectFault({ kind: "close" });
    const actions = send(broker, DeleteTopics, { topicNames: ["orders"], timeoutMs: 1 }, 5);
    expect([actions, broker.cluster.topics]).toEqual([[{ type: "close", afterMs: 0 }], []]);
  });
});

describe("A fault during connection setup", () => {
  const rows: [fault: Fault, outcome: string, tookMs: number][] = [
    [{ kind: "refuse" }, "CONNECT_REFUSED ECONNREFUSED no", 0],
    [{ kind: "blackHole" }, "CONNECT_TIMEOUT no", CONNECT_TIMEOUT_MS],
    [{ kind: "hangUp" }, "PEER_CLOSED no", 0],
    [{ kind: "silence", api: "ApiVersions" }, "REQUEST_TIMEOUT no", REQUEST_TIMEOUT_MS],
    [{ kind: "garbage", api: "ApiVersions" }, "PROTOCOL_ERROR PEER_SPEAKS_HTTP no", 0],
    [{ kind: "unsupportedVersion" }, "ok", 0],
    [{ kind: "unsupportedVersion", times: 9 }, "NEGOTIATION_FAILED 35 no", 0],
  ];
  for (const [fault, outcome, tookMs] of rows) {
    it(`${JSON.stringify(fault)} ends the attempt with "${outcome}" after ${tookMs} ms`, async () => {
      const { broker, clock, connect } = setUp();
      broker.injectFault(fault);
      const connecting = connect();
      expect(await getOutcome(connecting, clock)).toEqual([outcome, tookMs]);
      await connecting.then((client) => clock.run(client.close()), () => {});
      await clock.advance(10_000);
      expect([broker.openConnections, clock.pending]).toEqual([0, 0]);
    });
  }
});

describe("FakeBroker.injectFault()", () => {
  it("applies faults in order, each as many times as specified", () => {
    const broker = new FakeBroker({ clusterId: "ZmFrZS1jbHVzdGVyLTAwMQ" });
    broker.injectFault({ kind: "throttle", throttleTimeMs: 1, times: 2 });
    broker.injectFault({ kind: "throttle", throttleTimeMs: 2, api: "Metadata" });
    const throttles = ([Metadata, Metadata, Metadata, Metadata] as const)
      .map((api) => call(broker, api, { topics: [] }).throttleTimeMs);
    expect(throttles).toEqual([1, 1, 2, 0]);
  });
  it("returns a function that removes the fault", () => {
    const broker = new FakeBroker({ clusterId: "ZmFrZS1jbHVzdGVyLTAwMQ" });
    const remove = broker.injectFault({ kind: "close", times: Infinity });
    expect(send(broker, Metadata, { topics: [] })).toEqual([{
      type: "close",
      afterMs: 0,
    }]);
    remove();
    remove();
    expect(call(broker, Metadata, { topics: [] }).brokers.length).toBe(1);
  });
  it("accepts the same fault object twice", () => {
    const broker = new FakeBroker({ clusterId: "ZmFrZS1jbHVzdGVyLTAwMQ" });
    const fault: Fault = { kind: "throttle", throttleTimeMs: 5 };
    broker.injectFault(fault);
    broker.injectFault(fault);
    const throttles = [1, 2, 3].map(() => call(broker, Metadata, { topics: [] }).throttleTimeMs);
    expect(throttles).toEqual([5, 5, 0]);
  });
});

describe("Faults that change the response bytes", () => {
  const sendWithFault = (fault: Fault) => {
    const broker = new FakeBroker({ clusterId: "test" });
    broker.injectFault(fault);
    return send(broker, Metadata, { topics: [] })
      .map((action) => action.type === "send" ? toHex(action.bytes) : action.type);
  };
  const [intact] = sendWithFault({ kind: "slow", delayMs: 1 }) as [string];
  it("truncate sends half or the specified number of bytes, but never all", () => {
    const half = intact.slice(0, 2 * (intact.length >> 2));
    expect(sendWithFault({ kind: "truncate" })).toEqual([half, "close"]);
    expect(sendWithFault({ kind: "truncate", bytes: 3 })).toEqual([intact.slice(0, 6), "close"]);
    expect(sendWithFault({ kind: "truncate", bytes: 1 << 30 })).toEqual([
      intact.slice(0, -2),
      "close",
    ]);
  });
  it("garbage sends an HTTP response or the specified bytes", () => {
    const http = new TextEncoder().encode("HTTP/1.1 400 Bad Request\r\n\r\n");
    expect(sendWithFault({ kind: "garbage" })).toEqual([toHex(http)]);
    expect(sendWithFault({ kind: "garbage", bytes: Uint8Array.of(1, 2) })).toEqual(["0102"]);
  });
  it("wrongCorrelationId adds one to the correlation ID", () => {
    expect(sendWithFault({ kind: "wrongCorrelationId" })).toEqual([
      `${intact.slice(0, 8)}00000008${intact.slice(16)}`,
    ]);
  });
});
