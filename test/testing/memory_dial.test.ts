import { describe, expect, it } from "vitest";
import { connectBroker } from "kafka-wire";
import { Metadata } from "kafka-wire/messages";
import { FakeBroker, FakeCluster, memoryDial, VirtualClock } from "kafka-wire/testing";

const target = { host: "localhost", address: null, port: 9092 };
const local = { host: "localhost", port: 9092 };
const never = new AbortController().signal;

describe("memoryDial()", () => {
  it("connects to each broker at its own address", async () => {
    const cluster = new FakeCluster({ brokers: 0, controllers: 0 });
    const brokers = [1, 2].map((nodeId) =>
      new FakeBroker({ cluster, nodeId, port: 9091 + nodeId })
    );
    const dial = memoryDial(brokers);
    for (const broker of brokers) {
      const client = await connectBroker({ dialer: dial, host: "localhost", port: broker.port });
      await client.call(Metadata, { topics: [] });
      expect(broker.requests.map(({ apiName }) => apiName)).toEqual(["ApiVersions", "Metadata"]);
      expect(broker.openConnections).toBe(1);
      await client.close();
      expect(broker.openConnections).toBe(0);
    }
  });
  it("reaches a broker that was added to the array later", async () => {
    const brokers: FakeBroker[] = [];
    const dial = memoryDial(brokers);
    await expect(dial(target, never)).rejects.toMatchObject({ code: "ECONNREFUSED" });
    brokers.push(new FakeBroker());
    (await dial(target, never)).close?.();
  });
  it("refuses a connection to an unknown host or port", async () => {
    const dial = memoryDial(new FakeBroker());
    for (const other of [{ host: "elsewhere" }, { port: 9093 }]) {
      await expect(dial({ ...target, ...other }, never)).rejects.toMatchObject({
        code: "ECONNREFUSED",
      });
    }
  });
  it("rejects when the signal is aborted before or during the dial", async () => {
    const broker = new FakeBroker();
    const dial = memoryDial(broker);
    const reason = new Error("given up");
    await expect(dial(target, AbortSignal.abort(reason))).rejects.toBe(reason);
    broker.injectFault({ kind: "blackHole" });
    const controller = new AbortController();
    const opening = dial(target, controller.signal);
    controller.abort(reason);
    await expect(opening).rejects.toBe(reason);
    expect(broker.openConnections).toBe(0);
  });
  it("rejects a client that is configured for TLS", async () => {
    const dialer = memoryDial(new FakeBroker());
    await expect(connectBroker({ dialer, ...local, tls: true })).rejects.toMatchObject({
      reason: "DIALER_UNSUPPORTED",
      message: expect.stringContaining("startCluster({ tls })"),
    });
  });
  it("sends delayed responses in order, each after the previous one", async () => {
    const clock = new VirtualClock();
    const broker = new FakeBroker();
    const client = await connectBroker({ dialer: memoryDial(broker, { clock }), ...local, clock });
    broker.injectFault({ kind: "slow", delayMs: 100, times: 2 });
    const responseTimes: number[] = [];
    const calls = [1, 2, 3].map(() =>
      client.call(Metadata, { topics: [] }).then(() => responseTimes.push(clock.nowMs()))
    );
    await clock.run(Promise.all(calls));
    expect(responseTimes).toEqual([100, 200, 200]);
    await clock.run(client.close());
  });
  it("cancels delayed responses when the client disconnects", async () => {
    const clock = new VirtualClock();
    const broker = new FakeBroker();
    const client = await connectBroker({ dialer: memoryDial(broker, { clock }), ...local, clock });
    broker.injectFault({ kind: "slow", delayMs: 100 });
    const call = client.call(Metadata, { topics: [] }).catch((error) => error);
    await clock.advance(50);
    await clock.run(client.close());
    expect((await call).reason).toBe("LOCAL_CLOSE");
    expect([broker.openConnections, clock.pending]).toEqual([0, 0]);
  });
});
