// Blocks the event loop for real, because the order of timers and I/O afterwards is the runtime's.

import process from "node:process";
import { setImmediate } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import { connectBroker, connectCluster, type Dialer } from "kafka-wire";
import { socketDialer } from "kafka-wire/client-parts";
import { followConfig } from "kafka-wire/dynamic-config";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { type RunningCluster, startCluster } from "kafka-wire/testing";
import { catchClientError } from "../../support/promises.ts";

async function start() {
  const kafka = await startCluster({ brokers: 1 });
  onTestFinished(() => kafka.close());
  return kafka;
}

const CLIENTS = {
  connectBroker: ({ bootstrapServers }: RunningCluster, options: object) =>
    connectBroker({ host: "127.0.0.1", port: Number(bootstrapServers.split(":")[1]), ...options }),
  connectCluster: ({ bootstrapServers }: RunningCluster, options: object) =>
    connectCluster({ bootstrapServers, ...options }),
};

function pause(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

/** Returns a dialer that pauses the process once, just after it has asked the kernel to connect. */
function pauseAfterDial(ms: number): Dialer {
  const { open } = socketDialer();
  return {
    open(target, signal) {
      const opening = open(target, signal);
      process.nextTick(pause, ms);
      ms = 0;
      return opening;
    },
  };
}

for (const [name, connect] of Object.entries(CLIENTS)) {
  describe(`${name} in a process that is paused`, () => {
    for (const timeout of ["connectTimeoutMs", "socketConnectionSetupTimeoutMs"]) {
      it(`connects although ${timeout} has passed`, async () => {
        const kafka = await start();
        await setImmediate(); // From here, the event loop runs timers before it reads sockets.
        const client = await connect(kafka, { dialer: pauseAfterDial(700), [timeout]: 300 });
        expect((await client.call(ListGroups, {})).errorCode).toBe(0);
        await client.close();
      });
    }

    it("receives the response to a request that was in flight, although its timeouts have passed", async () => {
      const kafka = await start();
      const client = await connect(kafka, { requestTimeoutMs: 300 });
      await client.call(ListGroups, {});
      await setImmediate();
      const call = client.call(ListGroups, {}, { timeoutMs: 300 });
      pause(700);
      expect((await call).errorCode).toBe(0);
      await client.close();
    });

    it("does not send a call whose timeout has passed", async () => {
      const kafka = await start();
      const client = await connect(kafka, { maxInFlightRequestsPerConnection: 1 });
      await client.call(ListGroups, {});
      const calls = [
        client.call(ListGroups, {}),
        catchClientError(client.call(ListGroups, {}, { timeoutMs: 100 })),
      ];
      pause(400);
      expect((await Promise.all(calls))[1]).toMatchObject({ reason: "CALL_TIMEOUT", sent: "no" });
      await client.close();
    });

    it("does not use a connection that has been idle for longer than its limit", async () => {
      const kafka = await start();
      const client = await connect(kafka, { connectionsMaxIdleMs: 100 });
      await client.call(ListGroups, {});
      pause(200);
      kafka.broker(1).disconnect("silence");
      expect((await client.call(ListGroups, {}, { timeoutMs: 5_000 })).errorCode).toBe(0);
      await client.close();
    });
  });
}

it("a config follower reads the response that arrived during a pause before it opens its gate", async () => {
  const client = await CLIENTS.connectBroker(await start(), {});
  await setImmediate();
  const events: unknown[] = [];
  const follower = followConfig(client, {
    onEvent: (event) => events.push(event),
    role: "consumer",
    config: {},
    clientId: "a",
    enabled: true,
    requestTimeoutMs: 300,
  });
  pause(700);
  await follower.gate;
  follower.stop();
  await setImmediate();
  expect(events).toMatchObject([{ detail: { type: "warning" } }, { detail: { type: "disabled" } }]);
  await client.close();
});
